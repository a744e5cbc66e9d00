//! The records on a member's Kubernetes Node.

pub(crate) mod cordon;
pub(crate) mod fence_marker;
pub(crate) mod owner;
pub(crate) mod user_settings;
