//! The writes to the members' Kubernetes Nodes.

pub(crate) mod cordon_report;
pub(crate) mod drain;
pub(crate) mod drain_clock;
pub(crate) mod events;
pub(crate) mod fence;
pub(crate) mod requests;
pub(crate) mod restart_drain;
