//! The state of machine pools as MAAS stores it.

pub(super) mod allowlist;
pub(super) mod annotations;
pub(super) mod lease;
pub(super) mod ownership;
pub(super) mod recovery;
