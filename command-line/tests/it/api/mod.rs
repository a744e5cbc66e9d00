//! Tests of the `maas` and `palette` API commands.

mod aliases;
mod api_commands;
mod hardware_filter;
mod hostname_resolution;
mod listed_names;
mod on_call;
mod partial_failure;
mod vendor_commands;
