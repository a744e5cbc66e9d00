//! The tenant, its users and sessions, and the audit log.

pub(crate) mod audit;
pub(crate) mod session;
pub(crate) mod tenant;
pub(crate) mod user;
