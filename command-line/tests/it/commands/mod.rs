//! Tests of the subcommands.

mod ansible_inventory;
mod apply;
mod completion;
mod delete;
mod directories;
mod doctor;
mod first_day;
mod gateway;
#[cfg(unix)]
mod hooks;
mod init;
mod login;
mod manifests;
mod pipelines;
mod plan;
mod region_snapshot;
mod repair;
mod run_options;
mod saved_plans;
mod scale;
mod service_machines;
mod simulate;
mod status;
mod without_maas;
