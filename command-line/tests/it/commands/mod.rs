//! Tests of the subcommands.

mod apply;
mod completion;
mod doctor;
mod inventory;
mod login;
mod plan;
mod repair;
mod service;
mod status;
mod twin;
