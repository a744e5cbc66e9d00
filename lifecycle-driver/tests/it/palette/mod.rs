//! Clusters and gateways that Palette manages.

mod apply;
mod delete;
mod field_updates;
mod gateway;
mod hints;
mod lifecycle;
mod node_pools;
mod preflight;
mod projects;
mod repair;
mod repave_approval;
mod rolling_restart;
mod timeout;
mod vendor_quirks;
