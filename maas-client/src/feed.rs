//! A feed of status changes that serves all waiters with one cheap request.
//!
//! Reading a machine costs MAAS about 100 ms. Querying events costs 10 ms for any number of machines. Status changes
//! produce events, but MAAS does not guarantee it, so waiters also read the machine every [`FULL_POLL_INTERVAL`].

use std::{collections::HashMap, time::Duration};

use jiff::Timestamp;
use sdk_transport::Error;
use sdk_transport::slots::SharedCache;

use crate::{Client, EventFilter};

/// How long all waiters share one response.
const CACHE_TTL: Duration = Duration::from_secs(4);
/// The interval at which a machine is read again even without an event.
pub(crate) const FULL_POLL_INTERVAL: Duration = Duration::from_secs(120);
/// Maximum number of events in one response.
const MAX_EVENTS_PER_PAGE: u32 = 1000;

#[derive(Debug, Default)]
pub(crate) struct StatusChangeFeed(SharedCache<Option<FeedState>>);

#[derive(Debug)]
struct FeedState {
    newest: i64,
    at: Timestamp,
    /// The ID of each node's latest status change event, by system ID.
    changes: HashMap<String, i64>,
}

impl StatusChangeFeed {
    /// Refreshes the feed if it is stale, then calls `choose` with the newest event ID and each node's latest change.
    async fn with_latest_changes<T>(
        &self,
        client: &Client,
        choose: impl FnOnce(i64, &HashMap<String, i64>) -> T,
    ) -> Result<T, Error> {
        self.0.in_turn(Box::pin(self.refresh(client))).await?;
        Ok(match &*self.0.value() {
            Some(state) => choose(state.newest, &state.changes),
            None => choose(0, &HashMap::new()),
        })
    }

    async fn refresh(&self, client: &Client) -> Result<(), Error> {
        let now = client.clock().now();
        let filter = EventFilter::new().level("DEBUG");
        let known = self
            .0
            .value()
            .as_ref()
            .map(|state| (state.newest, state.at));
        let Some((mut newest, at)) = known else {
            let page = client.events().query(&filter.limit(1)).await?;
            let newest = page.events.first().map_or(0, |event| event.id);
            self.0.value().get_or_insert(FeedState {
                newest,
                at: now,
                changes: HashMap::new(),
            });
            return Ok(());
        };

        let mut is_fresh = client.clock().since(at) < CACHE_TTL;
        while !is_fresh {
            let next = filter.clone().after(newest).limit(MAX_EVENTS_PER_PAGE);
            let page = client.events().query(&next).await?;
            let before = newest;
            if let Some(state) = &mut *self.0.value() {
                state.add(&page.events, now);
                newest = state.newest;
            }
            // A full page means that more events may be pending.
            is_fresh = page.events.len() < MAX_EVENTS_PER_PAGE as usize || newest == before;
        }
        Ok(())
    }
}

impl FeedState {
    /// A caller that was suspended can bring a page that is older than the state.
    fn add(&mut self, events: &[crate::Event], read_at: Timestamp) {
        for event in events {
            self.newest = self.newest.max(event.id);
            if event.kind == "Node changed status" {
                let latest = self.changes.entry(event.node.clone()).or_default();
                *latest = event.id.max(*latest);
            }
        }
        self.at = read_at;
    }
}

impl Client {
    /// Returns the ID of a node's latest status change event, or 0 if there was none since the feed started.
    pub(crate) async fn last_status_event_id(&self, system_id: &str) -> Result<i64, Error> {
        let choose = |_, changes: &HashMap<String, i64>| changes.get(system_id).copied();
        Ok(self
            .feed()
            .with_latest_changes(self, choose)
            .await?
            .unwrap_or_default())
    }

    /// Returns the newest event ID, and the system IDs of the nodes whose status changed after `event`.
    pub(crate) async fn nodes_changed_since(
        &self,
        event: i64,
    ) -> Result<(i64, Vec<String>), Error> {
        let choose = |newest, changes: &HashMap<String, i64>| {
            let changed = changes.iter().filter(|(_, at)| **at > event);
            (newest, changed.map(|(id, _)| id.clone()).collect())
        };
        self.feed().with_latest_changes(self, choose).await
    }
}
