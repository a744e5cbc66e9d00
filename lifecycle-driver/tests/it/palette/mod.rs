//! Clusters and gateways that Palette manages.

mod addon_profiles;
mod apply;
mod delete;
mod deletion_states;
mod field_updates;
mod gateway;
mod gateway_bootstrap;
mod hints;
mod lifecycle;
mod node_pools;
mod pack_overrides;
mod pack_patches;
mod preflight;
mod profile_checks;
mod profile_documents;
mod profile_updates;
mod projects;
mod repair;
mod repave_approval;
mod reported_behavior;
mod rolling_restart;
mod timeout;
mod vendor_quirks;
