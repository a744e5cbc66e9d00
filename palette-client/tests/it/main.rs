//! Integration tests for the Palette client, built as one binary.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod behaviour;
mod client;
mod contract;
#[path = "../../../tests/support/in_process_transport.rs"]
mod in_process_transport;
mod wire;
