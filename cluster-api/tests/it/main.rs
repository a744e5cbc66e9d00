//! Integration tests, built as one binary.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod common;
mod conformance;
mod definitions;
mod generated;
mod kinds;
mod pools;
mod reading;
mod replaced;
mod template_names;
mod unsupported;
#[path = "../../../tests/support/vendor_specs.rs"]
mod vendor_specs;
mod yaml;
