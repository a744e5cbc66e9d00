//! Tests of the `maas` and `palette` API commands.

mod aliases;
mod calls;
mod hardware_filter;
mod partial_failure;
