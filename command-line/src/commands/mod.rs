//! The subcommands, except for the generated `maas` and `palette` commands in [`crate::api`].

pub(crate) mod abort;
pub(crate) mod adoption;
pub(crate) mod ansible_inventory;
pub(crate) mod apply;
pub(crate) mod completion;
pub(crate) mod delete;
pub(crate) mod describe;
pub(crate) mod doctor;
pub(crate) mod gateway;
pub(crate) mod hooks;
pub(crate) mod init;
pub(crate) mod login;
mod machine_holders;
pub(crate) mod manifests;
pub(crate) mod plan;
pub(crate) mod pools;
pub(crate) mod region_snapshot;
pub(crate) mod repair;
pub(crate) mod replace;
mod review;
pub(crate) mod scale;
pub(crate) mod service_machines;
pub(crate) mod simulate;
pub(crate) mod status;
