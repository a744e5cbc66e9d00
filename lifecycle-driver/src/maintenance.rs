//! Machines that somebody works on: what cannot be done because of them.

use std::collections::BTreeSet;

use lifecycle_core::Policy;
use maas_client::Client;
use sdk_transport::{Error, ErrorKind};

/// The code of a refusal because of machines in maintenance.
pub const IN_MAINTENANCE: &str = "E_IN_MAINTENANCE";

/// Why something is refused, if there are any of these host names; `then` is what cannot be.
pub(crate) fn reject_machines_in_maintenance(
    mut hostnames: Vec<&str>,
    then: &str,
) -> Result<(), Error> {
    hostnames.sort_unstable();
    let are = match &*hostnames {
        [] => return Ok(()),
        [_] => "is",
        _ => "are",
    };
    let message = format!("{} {are} in maintenance: {then}", hostnames.join(", "));
    Err(Error::refused(IN_MAINTENANCE, message).with_hint(
        "whoever works there ends it: `palette-maas pools maintenance NODE --end`, or the tag `maintenance` in MAAS",
    ))
}

/// The system ids of all machines in maintenance.
pub(crate) async fn list_ids_in_maintenance(
    maas: &Client,
    policy: &Policy,
) -> Result<BTreeSet<String>, Error> {
    let machines = match maas.tags().machines(&policy.maintenance_tag).await {
        // The tag is there while somebody works on a machine.
        Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
        machines => machines?.complete()?,
    };
    Ok(machines.into_iter().map(|it| it.system_id).collect())
}
