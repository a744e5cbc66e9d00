//! The integration tests of the MAAS client, built as one binary.

#![allow(clippy::unwrap_used, clippy::expect_used)]

mod any_answer;
mod behaviour;
mod borrowing;
mod common;
mod contract;
mod corrections;
mod deployments;
mod described;
mod description_settings;
mod descriptions;
mod disk_layouts;
mod ensure;
mod hints;
mod hostile;
mod ignored_options;
#[path = "../../../tests/support/in_process_transport.rs"]
mod in_process_transport;
mod keep_disks;
mod layouts;
mod names;
mod objects;
mod operations;
mod parts;
mod recordings;
mod requests;
mod reserved;
mod several_values;
mod uploads;
mod vlans;
mod wire;
