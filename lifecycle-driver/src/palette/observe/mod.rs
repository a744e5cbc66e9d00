//! The `observe` phase: reads a cluster from Palette, and its machines from MAAS. Makes no writes.

pub(crate) mod account_key;
pub(crate) mod cluster;
pub(crate) mod collections;
pub(crate) mod event_feed;
pub(crate) mod inventory;
pub(crate) mod machine_claims;
pub(crate) mod node_machines;
pub(crate) mod nodes;
pub(crate) mod pack_updates;
pub(crate) mod placement;
pub(crate) mod profile_export;
pub(crate) mod profiles;
pub(crate) mod project;
mod quiet_machines;
pub(crate) mod readiness;
pub(crate) mod region;
pub(crate) mod rollout;
pub(crate) mod settings;
pub(crate) mod watch;
