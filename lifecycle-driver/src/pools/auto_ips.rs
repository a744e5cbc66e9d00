//! Protects the automatic IP addresses of a deployed machine against reuse.
//!
//! MAAS releases them when the machine powers off in Failed testing or Broken, but the installed system keeps them.
//! MAAS cannot reassign them to a deployed machine, so they are reserved until the machine itself is released.

use std::collections::BTreeSet;

use maas_client::{
    IpAddressFilter, Link, LinkMode, NodeStatus, ReleaseIpAddress, ReserveIpAddress,
};
use sdk_transport::{Error, ErrorKind, Suggestion, Suggestion::Retry, message};

use super::context::Context;
use super::error_codes::ADDRESS_RESERVED;
use super::store::annotations::{ADDRESSES, RESERVED_ADDRESSES};
use super::store::machine_queries::addresses_of;
use super::store::member::Member;
use crate::Problem;
use crate::reconcile::{Reporter, is_transient};

fn auto_assign_ip_links(machine: &Member) -> impl Iterator<Item = &Link> {
    let links = machine.interface_set.iter().flat_map(|it| &it.links);
    links.filter(|link| link.mode == LinkMode::Auto)
}

/// Whether an automatic link has no address. MAAS then shows old DHCP leases, which the installed system does not use.
pub(crate) fn lacks_auto_address(machine: &Member) -> bool {
    auto_assign_ip_links(machine).any(|link| link.ip_address.is_none())
}

fn auto_assigned_addresses(machine: &Member) -> BTreeSet<&str> {
    let mut addresses = BTreeSet::from_iter(machine.auto_addresses.iter().map(String::as_str));
    addresses.extend(auto_assign_ip_links(machine).filter_map(|link| link.ip_address.as_deref()));
    addresses
}

/// Returns the annotation that records a new member's automatic addresses, so that any process can detect their loss.
pub(crate) fn auto_addresses_annotation(machine: &Member) -> Option<(&'static str, String)> {
    let addresses = Vec::from_iter(auto_assigned_addresses(machine));
    (!addresses.is_empty()).then(|| (ADDRESSES, addresses.join(" ")))
}

/// Records the automatic addresses before a test starts. Members that older versions deployed have no record yet.
pub(crate) async fn annotate_auto_ips(ctx: &Context, machine: &Member) -> Result<(), Error> {
    if auto_assigned_addresses(machine).len() == machine.auto_addresses.len() {
        return Ok(());
    }
    let updates = Vec::from_iter(auto_addresses_annotation(machine));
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
    let is_lost = |address: &&str| !current.iter().any(|it| it == address);
    tracked.filter(is_lost).collect()
}

/// Reserves each tracked address that MAAS has released, and reports it.
///
/// # Errors
/// [`StateConflict`](ErrorKind::StateConflict) if an address cannot be reserved. The machine must then stay off.
pub(crate) async fn reserve_unassigned_ips(
    ctx: &Context,
    machine: &Member,
    report: &Reporter,
) -> Result<(), Error> {
    let name = &machine.hostname;
    let mut reserved = machine.reserved_addresses.clone();
    for address in unassigned_ips_to_reserve(machine) {
        reserve_ip(ctx, machine, address).await?;
        reserved.insert(address.to_owned());
        let updates = vec![(
            RESERVED_ADDRESSES,
            Vec::from_iter(reserved.clone()).join(" "),
        )];
        ctx.annotate_machine(&machine.system_id, updates).await?;

        let message = format!("IP address {address} is now reserved, because {name} still uses it");
        let warning = Problem::warning(ADDRESS_RESERVED, message)
            .with_evidence("cause", cause_of_lost_address(machine))
            .hint(format!(
                "redeploy {name} to restore its address and DNS record in MAAS"
            ));
        report.warn(warning.arg("machine", &**name));
    }
    Ok(())
}

/// MAAS also releases the addresses of a Broken machine, and a Deployed machine shows neither cause.
fn cause_of_lost_address(machine: &Member) -> &'static str {
    match machine.status {
        NodeStatus::FailedTesting => "MAAS released the address after a failed test",
        _ => "MAAS released the address while the machine was off and not Deployed",
    }
}

async fn reserve_ip(ctx: &Context, machine: &Member, address: &str) -> Result<(), Error> {
    let api = ctx.maas.ip_addresses();
    let Err(error) = api.reserve(&ReserveIpAddress::new().ip(address)).await else {
        return Ok(());
    };
    // An interrupted run may have reserved it already.
    let own = api.list(&IpAddressFilter::new().ip(address)).await?;
    if own.iter().any(|it| it.ip.as_deref() == Some(address)) {
        return Ok(());
    }
    if is_transient(&error) {
        return Err(error);
    }
    let (name, id) = (&machine.hostname, &machine.system_id);
    let message =
        format!("cannot return {name} to service: failed to reserve its IP address {address}");
    let hint = message![
        format!("free {address} in MAAS and repeat "),
        Retry,
        ", or release the machine with `",
        Suggestion::maas("machine", format!("release {id}")),
        "` to have it replaced"
    ];
    Err(Error::new(ErrorKind::StateConflict, message)
        .with_evidence("cause", error.message())
        .with_evidence("note", cause_of_lost_address(machine))
        .with_hint(hint))
}

/// Frees the addresses that were reserved for a machine that has left its pool. A failure is reported as a warning.
pub(crate) async fn free_reserved_ips(ctx: &Context, machine: &Member, report: &Reporter) {
    let api = ctx.maas.ip_addresses();
    for address in &machine.reserved_addresses {
        if let Err(error) = api.release(address, &ReleaseIpAddress::new()).await {
            let name = &*machine.hostname;
            let message = format!("cannot release the reserved IP address {address} of {name}");
            let release = Suggestion::call_on("ip_addresses", "release");
            let warning = Problem::warning(ADDRESS_RESERVED, message)
                .with_evidence("cause", error.message())
                .hint(message!["release the address with ", release]);
            report.warn(warning.arg("machine", name));
        }
    }
}
