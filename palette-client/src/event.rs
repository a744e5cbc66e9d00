//! Cluster events.

use std::collections::BTreeSet;
use std::time::Duration;

use sdk_transport::list_size::ListSize;
use sdk_transport::{
    Error, List, Observation, Page, Pager,
    definition::{calls, model, options},
};
use serde::{Deserialize, Serialize};

use crate::{Metadata, Reference, cluster::ClusterHandle};

/// The polling interval.
const POLL_INTERVAL: Duration = Duration::from_secs(5);
const MAX_OUTAGE: Duration = Duration::from_secs(15 * 60);
/// Maximum number of polls without an event. The caller then gets an empty page, so that it can stop.
const MAX_EMPTY_POLLS: u64 = 6;
/// The API's maximum page size.
const PAGE_SIZE: u32 = 50;
pub(crate) const NEWEST_FIRST: &str = "metadata.creationTimestamp=-1";
/// Maximum delay between an event's timestamp and its arrival, in milliseconds.
const OVERLAP_MS: i64 = 60_000;
/// Maximum number of event UIDs that are kept for deduplication.
const MAX_SEEN_UIDS: usize = 500;

/// An event in a cluster's event log. Mirrors `v1Event`.
#[model]
pub struct Event {
    /// The event's metadata, including its name, UID and timestamp.
    pub metadata: Metadata,
    /// The event's severity, as a free-form string.
    pub severity: String,
    /// A short machine-readable reason for the event.
    pub reason: String,
    /// A human-readable description of the event.
    pub message: String,
    /// The object that the event is about.
    pub involved_object: Option<Reference>,
    /// The cluster that the event belongs to.
    pub related_object: Option<Reference>,
    /// The component that reported the event.
    pub source: Option<EventSource>,
}

/// The component that reported an event. Mirrors `v1EventSource`.
#[model]
pub struct EventSource {
    /// The name of the reporting component.
    pub component: String,
    /// The host that the component runs on.
    pub host: String,
}

/// Filter and sort options for listing events.
#[options(filter)]
pub struct EventFilter {
    /// A Palette filter expression, such as `severity=Error`. Join conditions with `AND` or `OR`, without spaces.
    #[wire("?filters")]
    pub filters: Option<String>,
    /// The sort order, such as `metadata.creationTimestamp=1`. Use `-1` for descending order.
    #[wire("?orderBy")]
    pub order_by: Option<String>,
    /// The fields to include in the response. Default: all fields.
    #[wire("?fields")]
    pub fields: Option<String>,
    /// Maximum number of events. Without `order_by`, they are the newest ones, newest first.
    #[wire("-")]
    pub limit: Option<u32>,
}

impl EventFilter {
    /// Creates a filter that sorts events newest first.
    pub fn newest_first() -> Self {
        Self::default().order_by(NEWEST_FIRST)
    }
}

#[calls(noun = "event")]
impl ClusterHandle {
    /// Lists the cluster's events, one page at a time. Palette keeps the most recent 1000 events. For a gateway's
    /// events, use the cluster that the gateway runs on.
    ///
    /// Calls `GET /v1/events/components/spectrocluster/{uid}`.
    #[get("/v1/events/components/spectrocluster/{uid}", called = "list")]
    pub fn events(&self, filter: &EventFilter) -> Pager<Event>;

    /// Streams the cluster's events until the cluster is deleted. Yields the existing events, oldest first, and then
    /// each new event exactly once.
    ///
    /// # Errors
    /// If a request fails, the stream yields the error and ends.
    #[paged_by(poll_new_events)]
    pub fn follow_events(&self) -> Pager<Event> {
        let cluster = self.clone();
        Pager::new(move |page| {
            let cluster = cluster.clone();
            async move {
                let polling = Box::pin(cluster.poll_new_events(page));
                cluster.client.clock().hold_while_polled(polling).await
            }
        })
        .endless()
    }

    #[get("/v1/events/components/spectrocluster/{uid}", called = "newest")]
    async fn newest(
        &self,
        #[wire("orderBy")] order: &str,
        limit: u32,
        offset: u32,
    ) -> Result<List<Event>, Error>;
}

/// The state of an event stream between polls.
#[derive(Default, Deserialize, Serialize)]
struct EventCursor {
    // Callers may have stored tokens with this field name.
    #[serde(rename = "looks")]
    polls: u64,
    /// The time of the newest event, in milliseconds.
    newest: i64,
    /// UIDs of recently reported events. Events can arrive late, so timestamps alone cannot detect duplicates.
    seen: Vec<String>,
}

impl EventCursor {
    /// Returns false if the event was already reported or is older than the overlap window.
    fn is_new(&self, event: &Event) -> bool {
        created_at_ms(event) + OVERLAP_MS >= self.newest && !self.seen.contains(&event.metadata.uid)
    }

    fn mark_reported(&mut self, events: &[Event]) {
        let newest = events.iter().map(created_at_ms).max().unwrap_or_default();
        if newest > self.newest {
            self.newest = newest;
        }
        let recent = events
            .iter()
            .filter(|event| created_at_ms(event) + OVERLAP_MS >= self.newest);
        self.seen
            .extend(recent.map(|event| event.metadata.uid.clone()));
        let excess = self.seen.len().saturating_sub(MAX_SEEN_UIDS);
        self.seen.drain(..excess);
    }
}

fn created_at_ms(event: &Event) -> i64 {
    let created = event.metadata.creation_timestamp;
    created.map_or(0, jiff::Timestamp::as_millisecond)
}

impl ClusterHandle {
    /// Once the stream `has_begun`, it polls again during an outage.
    async fn events_after_outage(
        &self,
        cursor: &EventCursor,
        has_begun: bool,
    ) -> Result<Vec<Event>, Error> {
        let clock = self.client.clock();
        let started = clock.now();
        loop {
            match self.events_since(cursor).await {
                Err(error)
                    if has_begun
                        && (error.is_retryable() || error.is_unreadable_response())
                        && clock.since(started) < MAX_OUTAGE =>
                {
                    clock.sleep(POLL_INTERVAL).await;
                }
                result => return result,
            }
        }
    }

    async fn poll_new_events(&self, page: Option<String>) -> Result<Page<Event>, Error> {
        let mut cursor: EventCursor = page
            .and_then(|page| serde_json::from_str(&page).ok())
            .unwrap_or_default();
        let mut new_events = Vec::new();
        for poll in 0..MAX_EMPTY_POLLS {
            if cursor.polls + poll > 0 {
                self.client.clock().sleep(POLL_INTERVAL).await;
            }
            new_events = self
                .events_after_outage(&cursor, cursor.polls + poll > 0)
                .await?;
            if !new_events.is_empty() {
                break;
            }
        }

        // Palette keeps the events of a deleted cluster, so no error would end the stream.
        let is_deleted = new_events.is_empty() && self.is_deleted().await;
        if is_deleted {
            new_events = self.events_since(&cursor).await?;
        }

        cursor.mark_reported(&new_events);
        // The counter makes each page token unique, even if there were no new events.
        cursor.polls += 1;
        let next = serde_json::to_string(&cursor).ok();
        Ok(Page {
            next: if is_deleted { None } else { next },
            items: new_events.into_iter().rev().map(Ok).collect(),
        })
    }

    /// Returns false if the cluster cannot be read, so that the stream needs access only to the events.
    async fn is_deleted(&self) -> bool {
        matches!(self.poll_deleted().await, Ok(Observation::Reached(())))
    }

    /// Fetches the events that have not been reported yet, newest first.
    async fn events_since(&self, cursor: &EventCursor) -> Result<Vec<Event>, Error> {
        let mut new_events: Vec<Event> = Vec::new();
        let mut size = ListSize::default();
        let limits = self.client.limits();
        let mut uids = BTreeSet::new();
        let mut offset = 0_u32;
        loop {
            let page = self.newest(NEWEST_FIRST, PAGE_SIZE, offset).await?;
            let received = page.len() + page.unreadable().len();
            let mut fresh = page.into_items();
            fresh.retain(|event| cursor.is_new(event));
            let is_last = received < PAGE_SIZE as usize || fresh.len() < received;
            let body = serde_json::to_vec(&fresh).unwrap_or_default();

            // An event that arrives between two requests moves others to the next page.
            fresh.retain(|event| {
                event.metadata.uid.is_empty() || uids.insert(event.metadata.uid.clone())
            });
            new_events.extend(fresh);
            if is_last {
                return Ok(new_events);
            }
            offset = offset.saturating_add(u32::try_from(received).unwrap_or(u32::MAX));
            size.add_page(&body, received, true, limits)?;
        }
    }
}
