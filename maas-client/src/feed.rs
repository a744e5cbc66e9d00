//! A feed of status changes that serves all waiters with one cheap request.
//!
//! Reading a machine costs MAAS about 100 ms. Querying events costs 10 ms for any number of machines. Status changes
//! produce events, but MAAS does not guarantee it, so waiters also read the machine every [`FULL_POLL_INTERVAL`].

use std::{collections::HashMap, time::Duration};

use jiff::Timestamp;
use sdk_transport::Error;
use sdk_transport::unstable::PerProcess;
use tokio::sync::Mutex;

use crate::{Client, EventFilter};

/// How long all waiters share one response.
const CACHE_TTL: Duration = Duration::from_secs(4);
/// The interval at which a machine is read again even without an event.
pub(crate) const FULL_POLL_INTERVAL: Duration = Duration::from_secs(120);
/// Maximum number of events in one response.
const MAX_EVENTS_PER_PAGE: u32 = 1000;

#[derive(Debug, Default)]
pub(crate) struct StatusChangeFeed(PerProcess<Mutex<Option<FeedState>>>);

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
        let mut state = self.0.get().lock().await;
        let now = client.clock().now();
        let filter = EventFilter::new().level("DEBUG");
        let state = match &mut *state {
            Some(state) => {
                let mut is_fresh = client.clock().since(state.at) < CACHE_TTL;
                while !is_fresh {
                    let before = state.newest;
                    let page = client
                        .events()
                        .query(
                            &filter
                                .clone()
                                .after(state.newest)
                                .limit(MAX_EVENTS_PER_PAGE),
                        )
                        .await?;

                    for event in page.events.iter().rev() {
                        state.newest = state.newest.max(event.id);
                        if event.kind == "Node changed status" {
                            state.changes.insert(event.node.clone(), event.id);
                        }
                    }
                    // A full page means that more events may be pending.
                    is_fresh =
                        page.events.len() < MAX_EVENTS_PER_PAGE as usize || state.newest == before;
                    state.at = now;
                }
                state
            }
            none => {
                let page = client.events().query(&filter.limit(1)).await?;
                let newest = page.events.first().map_or(0, |event| event.id);
                none.insert(FeedState {
                    newest,
                    at: now,
                    changes: HashMap::new(),
                })
            }
        };

        Ok(choose(state.newest, &state.changes))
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
