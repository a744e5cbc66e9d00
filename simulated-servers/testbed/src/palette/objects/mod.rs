//! Resources that the simulator stores, and that use no MAAS machine.

pub(crate) mod app_profile;
pub(crate) mod edge_host;
pub(crate) mod kinds;
pub(crate) mod object;
pub(crate) mod virtual_cluster;
pub(crate) mod virtual_machine;
pub(crate) mod workspace;
