//! End-to-end tests of the CLI against simulated servers.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

mod api;
mod commands;
mod context;
mod deletion_rules;
mod documented_commands;
mod help;
mod input;
mod metrics;
mod output;
mod repair_states;
mod shell_examples;
mod support;
