//! Reads the event log of one machine.

use maas_client::{Client, Event, EventFilter};
use sdk_transport::Error;

/// The type of the MAAS event that contains the comment of an allocation.
pub(crate) const ALLOCATION_EVENT: &str = "User acquiring node";
/// The type of the MAAS event that contains the comment of a deployment.
pub(crate) const DEPLOYMENT_EVENT: &str = "User starting deployment";

/// Returns a machine's events, newest first.
pub(crate) async fn list_machine_events(
    maas: &Client,
    system_id: &str,
) -> Result<Vec<Event>, Error> {
    let filter = EventFilter::new().system_id([system_id.to_owned()]);
    let filter = filter.level("DEBUG").limit(1000);
    Ok(maas.events().query(&filter).await?.events)
}

pub(crate) async fn last_deployment_time(
    maas: &Client,
    system_id: &str,
) -> Result<Option<jiff::Timestamp>, Error> {
    let mut events = list_machine_events(maas, system_id).await?.into_iter();
    Ok(events
        .find(|event| event.kind == DEPLOYMENT_EVENT)
        .and_then(|event| event.created))
}
