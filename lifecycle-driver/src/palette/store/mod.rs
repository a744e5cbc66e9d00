//! A cluster as Palette stores it, including the annotations and labels that the driver adds.

pub(crate) mod added_bindings;
mod autoscaled_sizes;
pub(crate) mod cluster;
pub(crate) mod deletion_protection;
pub(crate) mod gateway_cluster;
pub(crate) mod grant;
pub(crate) mod managed_settings;
pub(crate) mod node_pool_spec;
pub(crate) mod node_settings;
pub(crate) mod ownership;
pub(crate) mod packs;
pub(crate) mod password_digest;
pub(crate) mod profile_annotation;
pub(crate) mod profile_values;
pub(crate) mod profiles;
pub(crate) mod release_record;
pub(crate) mod replacement_record;
pub(crate) mod role_bindings;
pub(crate) mod rollout_record;
pub(crate) mod schedules;
pub(crate) mod stored_forms;
pub(crate) mod values_diff;
