//! The public functions that read a machine's record.

use lifecycle_core::Owner;
use maas_client::Machine;

use super::annotations::{RESERVED_ADDRESSES, agent_name, parse_addresses, parse_owner};
use super::ownership::RELEASE_STATUSES;

/// Returns the document, pool and node of a machine pool member. `cluster` is the name of the document.
#[must_use]
pub fn owner_of(machine: &Machine) -> Option<Owner> {
    parse_owner(&machine.workload_annotations)
}

/// Returns the MAAS agent name of a machine pool member. MAAS never returns it, and clears it when a release starts.
#[must_use]
pub fn agent_name_of(machine: &Machine) -> Option<String> {
    if RELEASE_STATUSES.contains(&machine.status) {
        return None;
    }
    let owner = owner_of(machine)?;
    Some(agent_name(&owner.cluster))
}

/// Returns the IP addresses that a machine's installed system uses.
///
/// These are its addresses in MAAS, and any that its pool reserved after MAAS released them in a failed test.
#[must_use]
pub fn addresses_of(machine: &Machine) -> Vec<String> {
    let reserved = parse_addresses(&machine.workload_annotations, RESERVED_ADDRESSES);
    reserved
        .into_iter()
        .chain(machine.ip_addresses.iter().cloned())
        .collect()
}
