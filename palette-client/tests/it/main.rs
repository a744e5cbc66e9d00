//! Integration tests for the Palette client, built as one binary.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod behaviour;
mod client;
mod contract;
mod wire;
