//! Request validation and cluster lifecycle in the simulated Palette, over plain HTTP.
//!
//! The tests validate every response against Palette's published specification.
#![allow(clippy::expect_used)] // Clippy does not treat test helpers as test code.

mod answers;
mod api_server;
mod conformance;
mod console;
mod description;
mod gateway;
mod health_check;
mod lifecycle;
mod lifecycle_rules;
mod repave_approval;
mod requests;
mod sdks;
mod second_day;
mod specification;
mod terraform;
mod users;
mod vendor_clients;
