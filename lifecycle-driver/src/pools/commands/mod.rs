//! The operations of [`PoolDriver`](super::PoolDriver). Each combines the phases below it.

pub(crate) mod admin;
pub(crate) mod adoption;
pub(crate) mod apply;
pub(crate) mod delete;
pub(crate) mod describe;
mod maintenance_holds;
pub(crate) mod outage;
pub(crate) mod preflight;
pub(crate) mod preview;
pub(crate) mod reconciler;
pub(crate) mod recovery;
pub(crate) mod repair;
pub(crate) mod rights;
pub(crate) mod scale;
pub(crate) mod service;
pub(crate) mod service_targets;
pub(crate) mod status;
pub(crate) mod watch;
