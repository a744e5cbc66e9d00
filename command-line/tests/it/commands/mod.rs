//! Tests of the subcommands.

mod apply;
mod completion;
mod doctor;
mod gateway;
mod init;
mod inventory;
mod login;
mod plan;
mod repair;
mod scale;
mod service;
mod simulate;
mod status;
mod twin;
