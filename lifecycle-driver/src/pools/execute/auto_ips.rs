//! Protects the automatic IP addresses of a deployed machine against reuse.
//!
//! MAAS releases them when the machine powers off in Failed testing or Broken, but the installed system keeps them.
//! MAAS cannot reassign them to a deployed machine, so they are reserved until the machine itself is released.

use lifecycle_core::arg;
use maas_client::{IpAddressFilter, NodeStatus, ReleaseIpAddress, ReserveIpAddress};
use sdk_transport::{Error, ErrorKind, Suggestion, Suggestion::Retry, message};

use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::error_codes::ADDRESS_RESERVED;
use crate::pools::store::addresses::unassigned_ips_to_reserve;
use crate::pools::store::member::Member;
use crate::pools::store::transitions;
use crate::reconcile::{Reporter, is_transient};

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
        let updates = transitions::reserve_addresses(&reserved);
        ctx.annotate_machine(&machine.system_id, updates).await?;

        let message = format!("IP address {address} is now reserved, because {name} still uses it");
        let warning = Problem::warning(ADDRESS_RESERVED, message)
            .with_evidence("cause", cause_of_lost_address(machine))
            .hint(format!(
                "redeploy {name} to restore its address and DNS record in MAAS"
            ));
        report.warn(warning.with_arg(arg::MACHINE, &**name));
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
    if own
        .iter()
        .any(|reserved| reserved.ip.as_deref() == Some(address))
    {
        return Ok(());
    }
    if is_transient(&error) {
        return Err(error);
    }

    let name = &machine.hostname;
    let id = &machine.system_id;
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
            report.warn(warning.with_arg(arg::MACHINE, name));
        }
    }
}
