//! Cluster profiles, packs and registries.

pub(crate) mod pack;
pub(crate) mod pack_constraints;
pub(crate) mod profile;
pub(crate) mod profile_call;
pub(crate) mod profile_pack;
pub(crate) mod registry;
