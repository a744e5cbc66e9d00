//! Reads the event log of machines.
//!
//! Before MAAS 3.6, an event's time can be local time without an offset. Only IDs say which event came first.

use std::collections::{BTreeMap, BTreeSet};

use maas_client::{Client, Event, EventFilter, url_batches};
use sdk_transport::Error;

/// The type of the MAAS event that contains the comment of an allocation.
pub(crate) const ALLOCATION_EVENT: &str = "User acquiring node";
/// The type of the MAAS event that contains the comment of a deployment.
pub(crate) const DEPLOYMENT_EVENT: &str = "User starting deployment";

/// The type of the MAAS event that ends a successful release.
const RELEASED_EVENT: &str = "Released";

/// The largest page that MAAS allows.
const PAGE_SIZE: u16 = 1000;
/// A search gives up after this many pages.
const MAX_PAGES: usize = 20;

/// Returns a machine's events, newest first.
pub(crate) async fn list_machine_events(
    maas: &Client,
    system_id: &str,
) -> Result<Vec<Event>, Error> {
    let filter = EventFilter::new().system_id([system_id.to_owned()]);
    let filter = filter.level("DEBUG").limit(PAGE_SIZE.into());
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

/// Returns the ID of the newest event of any machine, or 0 if there is none.
pub(crate) async fn last_event_id(maas: &Client) -> Result<i64, Error> {
    let filter = EventFilter::new().level("DEBUG").limit(1);
    let events = maas.events().query(&filter).await?.events;
    Ok(events.first().map_or(0, |event| event.id))
}

/// Returns the machines that were released or allocated after an event. `since` has that event's ID by system ID.
///
/// Returns `None` if the machines have too many events to read.
pub(crate) async fn list_released_since(
    maas: &Client,
    since: &BTreeMap<String, i64>,
) -> Result<Option<BTreeSet<String>>, Error> {
    let is_release = |event: &Event| {
        matches!(&*event.kind, ALLOCATION_EVENT | RELEASED_EVENT)
            && since.get(&event.node).is_some_and(|id| event.id > *id)
    };
    let system_ids: Vec<String> = since.keys().cloned().collect();

    let mut released = BTreeSet::new();
    'batches: for batch in url_batches(&system_ids) {
        let mut after = since.values().copied().min().unwrap_or(0);
        for _ in 0..MAX_PAGES {
            let filter = EventFilter::new().system_id(batch.to_vec()).after(after);
            let filter = filter.level("DEBUG").limit(PAGE_SIZE.into());
            let events = maas.events().query(&filter).await?.events;

            let is_last_page = events.len() < PAGE_SIZE.into();
            after = events.iter().map(|event| event.id).fold(after, i64::max);
            let releases = events.into_iter().filter(is_release);
            released.extend(releases.map(|event| event.node));
            if is_last_page {
                continue 'batches;
            }
        }
        return Ok(None);
    }
    Ok(Some(released))
}
