//! The changes to the cluster profile and the add-on profiles of a cluster.

pub(crate) mod compare;
pub(crate) mod duplicates;
pub(crate) mod omitted;
pub(crate) mod ranges;
pub(crate) mod requests;
pub(crate) mod settings;
