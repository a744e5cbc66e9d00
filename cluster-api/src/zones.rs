//! Distribution of a pool's nodes across zones.

/// Splits `size` nodes evenly across `zones`, and returns the node count of each zone in the same order.
///
/// A MachineDeployment has a single zone, so a pool needs one MachineDeployment per zone. Any remainder goes to the
/// zones that come first alphabetically. As a result, reordering the zones changes nothing, and scaling by one node
/// affects only one zone.
#[must_use]
pub fn zone_sizes(size: u32, zones: &[String]) -> Vec<u32> {
    lifecycle_core::zone_sizes(size, zones)
}
