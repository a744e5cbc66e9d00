//! The name of the resource pool in which a machine waits until it is kept out.

/// The start of the name. The rest is the machine's system ID.
pub(super) const POOL_PREFIX: &str = "palette-maas-replacing_";

pub(crate) fn temporary_pool(system_id: &str) -> String {
    format!("{POOL_PREFIX}{system_id}")
}
