//! Machine disks and interfaces: validation, side effects and data loss.

#![allow(clippy::expect_used)] // Clippy does not treat test helpers as test code.

mod disks;
pub(crate) mod machine;
mod network;
mod storage;
