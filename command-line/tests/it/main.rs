//! The command as people run it, on simulated servers.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod api;
mod commands;
mod context;
mod input;
mod manual_examples;
mod metrics;
mod output;
mod shell_examples;
mod support;
