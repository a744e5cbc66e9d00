//! The `plan` phase: compares a cluster with its document, and builds and validates the requests. Makes no writes.
//!
//! Unlike the plan of machine pools, it also reads: only Palette knows whether a request is valid or causes a repave.

pub(crate) mod awaited;
pub(crate) mod binding;
pub(crate) mod cloud_account;
pub(crate) mod create_request;
pub(crate) mod diff;
pub(crate) mod effects;
pub(crate) mod estimate;
pub(crate) mod gateway_pool;
pub(crate) mod goal;
mod ignored_values;
mod image;
pub(crate) mod maintenance;
pub(crate) mod observation;
pub(crate) mod omitted;
pub(crate) mod placement;
pub(crate) mod pool_edit;
pub(crate) mod profiles;
pub(crate) mod proposal;
pub(crate) mod recheck_schedule;
pub(crate) mod rollout_record;
pub(crate) mod sections;
pub(crate) mod stages;
pub(crate) mod update;
pub(crate) mod usage;
pub(crate) mod validation;
pub(crate) mod vendor_limits;
pub(crate) mod zones;
