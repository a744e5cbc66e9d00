//! The integration tests of the simulated servers, in one binary.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod allocation;
mod binary;
mod clock;
mod common;
mod defaults;
mod dns;
mod fault;
mod forms;
mod hardware;
mod machine_fixture;
mod new_machines;
mod palette;
mod power;
mod power_failure;
mod refusals;
mod region;
mod release;
mod replay;
mod saved_region;
mod scripts;
mod server;
mod signature;
mod soak;
mod states;
mod subnets;
mod users;
#[path = "../../../../tests/support/vendor_specs.rs"]
mod vendor_specs;
mod versions;
mod vm_hosts;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
