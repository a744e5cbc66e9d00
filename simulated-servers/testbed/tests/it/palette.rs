//! The simulated Palette over plain HTTP: what it accepts, and the life of clusters in it.
//!
//! Every answer that these tests see is held against Palette's published specification.
#![allow(clippy::expect_used)] // Helpers of tests lie outside of the test functions.

mod answers;
mod api_server;
mod conformance;
mod console;
mod description;
mod gateway;
mod health_check;
mod lifecycle;
mod requests;
mod sdks;
mod second_day;
mod specification;
mod terraform;
mod users;
mod vendor_clients;
