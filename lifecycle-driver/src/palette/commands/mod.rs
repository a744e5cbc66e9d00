//! The operations of [`Driver`](super::Driver) on clusters. Each combines the phases below it.

pub(crate) mod create;
pub(crate) mod delete;
pub(crate) mod describe;
mod expressible;
pub(crate) mod follow;
pub(crate) mod list;
pub(crate) mod preflight;
pub(crate) mod preview;

pub(crate) mod replace;
pub(crate) mod scale;
pub(crate) mod update;
pub(crate) mod worker_access;
