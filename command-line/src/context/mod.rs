//! The environment of a command: API endpoints, credentials and the back end.

pub(crate) mod backend;
pub(crate) mod kubeconfig;
pub(crate) mod profiles;
pub(crate) mod servers;
pub(crate) mod targets;
