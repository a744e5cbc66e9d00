//! Clusters, and the API for their pools, settings and jobs.

pub(crate) mod cluster;
pub(crate) mod cluster_call;
pub(crate) mod cluster_feature;
pub(crate) mod cluster_profile;
pub(crate) mod cluster_search;
pub(crate) mod cluster_setting;
pub(crate) mod event;
pub(crate) mod import;
pub(crate) mod job;
pub(crate) mod kubeconfig;
pub(crate) mod machine;
pub(crate) mod pack_status;
pub(crate) mod pool;
pub(crate) mod schedule;
