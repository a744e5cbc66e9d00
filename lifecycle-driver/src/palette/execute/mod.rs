//! The `execute` phase: the requests that update a cluster, and the reconciler that sends them.

pub(crate) mod deletion_protection;
mod failed_checks;
pub(crate) mod guarded_requests;
pub(crate) mod managed_settings;
pub(crate) mod node_pools;
pub(crate) mod pool_removal;
pub(crate) mod profiles;
pub(crate) mod reconciler;
pub(crate) mod repave;
pub(crate) mod replacement_records;
pub(crate) mod rollout_record;
pub(crate) mod sections;
pub(crate) mod sender;
