//! The tests of the driver, as one program.

#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

mod agreement;
mod agreement_clusters;
mod apply;
mod approval;
mod check;
mod cluster_api;
mod cluster_api_approval;
mod cluster_api_drains;
mod cluster_api_input;
mod cluster_api_repair;
mod clusters;
mod clusters_drain_rules;
mod clusters_repair;
mod clusters_service;
mod common;
mod deletion;
mod document;
mod edits;
mod every_edit;
mod gateway;
mod kubernetes_server;
mod life_events;
mod machine_pools;
mod machine_pools_disks;
mod machine_pools_hooks;
mod machine_pools_kubernetes;
mod machine_pools_losses;
mod machine_pools_operator;
mod machine_pools_ownership;
mod machine_pools_power;
mod machine_pools_proof;
mod machine_pools_release;
mod machine_pools_repair;
mod machine_pools_service;
mod machine_pools_spelling;
mod machine_pools_stored;
mod machine_pools_together;
mod machine_pools_user_data;
mod machine_pools_watch;
mod maintenance;
mod management_cluster;
mod management_server;
mod manifests;
mod pools;
mod pools_fixture;
mod preflight;
mod projects;
mod recorded_lives;
mod several_programs;
mod simulated_time;
mod spelling;
mod time_limit;
mod vendor;
mod vm_hosts;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;
