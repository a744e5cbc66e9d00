//! The MAAS event log.

use std::fmt;

use jiff::Timestamp;
use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{Controller, Device, Machine, Zone, interface::mac_address};

/// An entry in the MAAS event log.
#[model]
pub struct Event {
    /// The ID of the event. IDs increase over time.
    pub id: i64,
    /// The event type, such as `Deployed` or `Node changed status`.
    #[wire("type")]
    pub kind: String,
    /// The log level: `DEBUG`, `INFO`, `WARNING`, `ERROR`, `CRITICAL` or `AUDIT`.
    pub level: String,
    /// The event message. May be empty.
    pub description: String,
    /// The system ID of the node. Empty if the event is not about a node.
    pub node: String,
    /// The hostname of the node that the event concerns.
    pub hostname: String,
    /// The user who caused the event.
    pub username: String,
    /// When the event occurred.
    pub created: Option<Timestamp>,
}

/// Formats the type and description, as in `Node changed status: From 'Allocated' to 'Deploying'`.
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        sdk_transport::write_escaped!(f, "{}", self.kind)?;
        if !self.description.is_empty() {
            sdk_transport::write_escaped!(f, ": {}", self.description)?;
        }
        Ok(())
    }
}

/// One page of events, newest first.
#[model]
pub struct EventPage {
    /// The number of events on this page.
    pub count: u64,
    /// The events on this page, newest first.
    pub events: Vec<Event>,
    /// The URI of the page with newer events. Always set.
    pub next_uri: Option<String>,
    /// The URI of the page with older events. `None` on the last page.
    pub prev_uri: Option<String>,
}

/// A filter for querying the event log.
#[options(filter)]
pub struct EventFilter {
    /// Only events for nodes with these hostnames.
    pub hostname: Option<Vec<String>>,
    /// Only events for nodes with these system IDs.
    #[wire("id")]
    #[of(Machine, Device, Controller)]
    pub system_id: Option<Vec<String>>,
    /// Only events for nodes that have one of these MAC addresses.
    #[spelt(mac_address)]
    pub mac_address: Option<Vec<String>>,
    /// Only events for nodes in these availability zones.
    #[of(Zone)]
    pub zone: Option<Vec<String>>,
    /// Only events for machines that were allocated with this agent name.
    pub agent_name: Option<String>,
    /// Only events caused by this user.
    pub owner: Option<String>,
    /// Minimum log level of the events to return. Default: `INFO`.
    pub level: Option<String>,
    /// Maximum number of events to return, up to 1000. Default: 100.
    pub limit: Option<u32>,
    /// Only events with an ID greater than this.
    pub after: Option<i64>,
    /// Only events with an ID less than this.
    pub before: Option<i64>,
}

/// Queries the MAAS event log.
#[calls(events, noun = "event")]
impl Events {
    /// Gets one page of events, newest first.
    ///
    /// A query takes MAAS about 10 ms. To poll cheaply for changes, set `after` to the highest event ID that you have
    /// seen.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) for an unknown level or a limit above 1000.
    #[get("events/", op = "query")]
    pub async fn query(&self, filter: &EventFilter) -> Result<EventPage, Error>;

    /// Lists the newest events that match the filter. Returns only the first page.
    ///
    /// # Errors
    /// The same errors as [`Events::query`].
    pub async fn list(&self, filter: &EventFilter) -> Result<List<Event>, Error> {
        let page = self.query(filter).await?;
        Ok(List::new(page.events, Vec::new()))
    }
}
