//! Events: what happened to machines.

use std::fmt;

use jiff::Timestamp;
use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{Controller, Device, Machine, Zone, interface::mac_address};

/// Something that happened.
#[model]
pub struct Event {
    /// The number; later events have larger ones.
    pub id: i64,
    /// The type, e.g. `Deployed` or `Node changed status`.
    #[wire("type")]
    pub kind: String,
    /// `DEBUG`, `INFO`, `WARNING`, `ERROR`, `CRITICAL` or `AUDIT`.
    pub level: String,
    /// What happened, in words; may be empty.
    pub description: String,
    /// The system id of the node; empty if there is none.
    pub node: String,
    /// The node's hostname.
    pub hostname: String,
    /// The user who caused it.
    pub username: String,
    /// When.
    pub created: Option<Timestamp>,
}

/// Type and description, e.g. `Node changed status: From 'Allocated' to 'Deploying'`.
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        sdk_transport::write_escaped!(f, "{}", self.kind)?;
        if !self.description.is_empty() {
            sdk_transport::write_escaped!(f, ": {}", self.description)?;
        }
        Ok(())
    }
}

/// Some events, the newest first.
#[model]
pub struct EventPage {
    /// How many there are on this page.
    pub count: u64,
    /// The events.
    pub events: Vec<Event>,
    /// Where newer ones are; never empty.
    pub next_uri: Option<String>,
    /// Where older ones are; `None` at the end.
    pub prev_uri: Option<String>,
}

/// Which events to ask for.
#[options(filter)]
pub struct EventFilter {
    /// The node's hostname.
    pub hostname: Option<Vec<String>>,
    /// The node's system id.
    #[wire("id")]
    #[of(Machine, Device, Controller)]
    pub system_id: Option<Vec<String>>,
    /// The MAC address of any interface of the node.
    #[spelt(mac_address)]
    pub mac_address: Option<Vec<String>>,
    /// The availability zone, by name.
    #[of(Zone)]
    pub zone: Option<Vec<String>>,
    /// The name that was given when the machine was allocated.
    pub agent_name: Option<String>,
    /// The user who caused it.
    pub owner: Option<String>,
    /// This level or above. Default `INFO`.
    pub level: Option<String>,
    /// At most so many. Default 100, at most 1000.
    pub limit: Option<u32>,
    /// Only events with a larger number.
    pub after: Option<i64>,
    /// Only events with a smaller number.
    pub before: Option<i64>,
}

/// Events: what happened to machines.
#[calls(events, noun = "event")]
impl Events {
    /// One page of events, the newest first. It costs the server some 10 ms, so a cursor (`after` the largest number
    /// seen so far) is a cheap way to learn of changes.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) for an unknown level or a limit above 1000.
    #[get("events/", op = "query")]
    pub async fn query(&self, filter: &EventFilter) -> Result<EventPage, Error>;

    /// The newest events that the filter lets through: a page of them.
    ///
    /// # Errors
    /// As [`Events::query`].
    pub async fn list(&self, filter: &EventFilter) -> Result<List<Event>, Error> {
        let page = self.query(filter).await?;
        Ok(List::new(page.events, Vec::new()))
    }
}
