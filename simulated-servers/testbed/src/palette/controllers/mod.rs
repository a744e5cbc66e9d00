//! The controllers that add, replace and remove nodes in simulated time.

pub(crate) mod actions;
pub(crate) mod cluster_api;
pub(crate) mod health_check;
pub(crate) mod node;
pub(crate) mod node_revision;
pub(crate) mod progress;
pub(crate) mod reconcile;
pub(crate) mod region_client;
pub(crate) mod repave;
pub(crate) mod vm_host;
