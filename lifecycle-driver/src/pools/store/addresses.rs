//! The record of a member's automatic IP addresses.

use std::collections::BTreeSet;

use maas_client::{Link, LinkMode};
use sdk_transport::Error;

use super::annotations::ADDRESSES;
use super::machine_queries::addresses_of;
use super::member::Member;
use crate::pools::context::Context;

fn auto_assign_ip_links(machine: &Member) -> impl Iterator<Item = &Link> {
    let links = machine
        .interface_set
        .iter()
        .flat_map(|interface| &interface.links);
    links.filter(|link| link.mode == LinkMode::Auto)
}

/// Whether an automatic link has no address. MAAS then shows old DHCP leases, which the installed system does not use.
pub(crate) fn lacks_auto_address(machine: &Member) -> bool {
    auto_assign_ip_links(machine).any(|link| link.ip_address.is_none())
}

fn auto_assigned_addresses(machine: &Member) -> BTreeSet<&str> {
    let mut addresses: BTreeSet<_> = machine.auto_addresses.iter().map(String::as_str).collect();
    addresses.extend(auto_assign_ip_links(machine).filter_map(|link| link.ip_address.as_deref()));
    addresses
}

/// Returns the annotation that records a new member's automatic addresses, so that any process can detect their loss.
pub(crate) fn auto_addresses_annotation(machine: &Member) -> Option<(&'static str, String)> {
    let addresses: Vec<_> = auto_assigned_addresses(machine).into_iter().collect();
    (!addresses.is_empty()).then(|| (ADDRESSES, addresses.join(" ")))
}

/// Records the automatic addresses before a test starts. Members that older versions deployed have no record yet.
pub(crate) async fn annotate_auto_ips(ctx: &Context, machine: &Member) -> Result<(), Error> {
    if auto_assigned_addresses(machine).len() == machine.auto_addresses.len() {
        return Ok(());
    }
    let updates: Vec<_> = auto_addresses_annotation(machine).into_iter().collect();
    ctx.annotate_machine(&machine.system_id, updates).await
}

/// Returns the recorded addresses that MAAS has released and that are not reserved yet.
///
/// If every automatic link has an address, the network configuration was changed on purpose.
pub(crate) fn unassigned_ips_to_reserve(machine: &Member) -> Vec<&str> {
    if !lacks_auto_address(machine) {
        return Vec::new();
    }
    let current = addresses_of(machine);
    let tracked = machine.auto_addresses.iter().map(String::as_str);
    let is_lost = |address: &&str| !current.iter().any(|held| held == address);
    tracked.filter(is_lost).collect()
}
