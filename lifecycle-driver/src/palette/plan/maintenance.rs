//! Checks of a change against the machines in maintenance.

use std::collections::BTreeSet;

use sdk_transport::Error;

use crate::Status;
use crate::gate::{Effect, Protections};
use crate::inventory::guests::Guests;
use crate::inventory::system_ids_in_maintenance;
use crate::palette::context::Context;

/// Reads which machines of a cluster are protected. Sends no request if the effect takes no machine down.
pub(crate) async fn read_protections(
    context: &Context,
    effect: &Effect,
    status: &Status,
) -> Result<Protections, Error> {
    if effect.machines_at_risk().next().is_none() {
        return Ok(Protections::default());
    }
    let hosts = effect.system_ids_at_risk();
    let guests = context.maas.read(async |maas| {
        let guests = Guests::list_on_machines(maas, &hosts).await?;
        guests
            .with_hidden_nodes(maas, &status.unknown_machines)
            .await
    });
    let (in_maintenance, guests) = tokio::try_join!(read_maintenance(context), guests)?;
    Ok(Protections {
        guests: guests.unwrap_or_default(),
        ..Protections::new(in_maintenance, status)
    })
}

/// Returns the system IDs of the machines that are known to be in maintenance, or `None` if there is no such tag.
pub(crate) async fn read_maintenance(context: &Context) -> Result<Option<BTreeSet<String>>, Error> {
    let read = context
        .maas
        .read(|maas| system_ids_in_maintenance(maas, &context.policy));
    Ok(read.await?.flatten())
}
