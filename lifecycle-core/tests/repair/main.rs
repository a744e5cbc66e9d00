//! Verification of the repair state machine: an exhaustive search, and examples for inputs that it does not reach.
//!
//! CI searches each scope with a small number of faults. With `PROVE=1`, the number is larger.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod arbitrary_input;
mod controller;
mod disruption_rule;
mod examples;
mod history;
mod invariants;
mod liveness;
mod preemption;
mod scopes;
mod search;
mod server;
mod state_key;
mod stored_history;
mod unknown_sources;
mod world;

const MINUTE_MS: lifecycle_core::Millis = 60_000;
const DAY_MS: lifecycle_core::Millis = 24 * 60 * MINUTE_MS;
const DRAIN_DEADLINE_MS: lifecycle_core::Millis = 10 * MINUTE_MS;
