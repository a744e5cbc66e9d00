//! Integration tests for the shared HTTP infrastructure, built as one binary.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod definition;
mod tls;
mod wire;
