//! Tests of the subcommands.

mod ansible_inventory;
mod apply;
mod completion;
mod doctor;
mod gateway;
mod init;
mod login;
mod plan;
mod repair;
mod scale;
mod service;
mod simulate;
mod status;
mod twin_snapshot;
