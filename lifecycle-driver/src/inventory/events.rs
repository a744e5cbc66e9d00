//! Reads the event log of one machine.
//!
//! Before MAAS 3.6, an event's time can be local time without an offset. Only IDs say which event came first.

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

/// Returns the events of a machine's allocations, newest first. Each slice ends with the allocation itself.
pub(crate) fn by_allocation(events: &[Event]) -> impl Iterator<Item = &[Event]> {
    let is_allocation = |event: &Event| event.kind == ALLOCATION_EVENT;
    let periods = events.split_inclusive(is_allocation);
    periods.filter(move |period| period.last().is_some_and(is_allocation))
}
