//! Seeded simulation of the whole system: the real driver and clients, and the simulated servers, in one thread.
//!
//! A *history* is a start state and a list of steps: commands of our users, changes by other people, and faults. A
//! checker compares every request with the promises in `docs/guarantees.md`. After the last step the faults stop, and
//! the system must converge. CONTRIBUTING.md shows how to replay a seed and add a step.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

#[path = "../it/support/bootstrap_cluster.rs"]
mod bootstrap_cluster;
mod callers;
mod checks;
mod clusters;
mod counts;
mod coverage;
mod differences;
mod edits;
mod exemptions;
mod forgery;
mod history;
mod network;
mod other_region;
mod pools;
mod processes;
mod region_state;
mod remaining_work;
mod requests;
mod search;
mod sets;
mod shrinking;
mod sightings;
mod site;
mod spare_machines;
mod themes;
mod trace;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
