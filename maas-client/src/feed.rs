//! What changed: one cheap request for all waiters.
//!
//! To read a machine costs the server some 100 ms, to read events 10 ms, however many machines they are about. Every change
//! of a status is an event. It is not a promise, so a waiter reads the machine itself now and then ([`FULL_POLL`]).

use std::{collections::HashMap, time::Duration};

use jiff::Timestamp;
use sdk_transport::Error;
use tokio::sync::Mutex;

use crate::{Client, EventFilter};

/// How long all waiters share one response.
const FRESH: Duration = Duration::from_secs(4);
/// After so long without an event a machine is read all the same.
pub(crate) const FULL_POLL: Duration = Duration::from_secs(120);
/// The most events that the server sends at once.
const MOST: u32 = 1000;

#[derive(Debug, Default)]
pub(crate) struct Feed(Mutex<Option<Seen>>);

#[derive(Debug)]
struct Seen {
    newest: i64,
    at: Timestamp,
    /// The latest change of each node, by system id.
    changes: HashMap<String, i64>,
}

impl Feed {
    /// The number of the newest event, and what `choose` takes from the latest change of each node.
    async fn latest<T>(
        &self,
        client: &Client,
        choose: impl FnOnce(i64, &HashMap<String, i64>) -> T,
    ) -> Result<T, Error> {
        let mut seen = self.0.lock().await;
        let now = client.clock().now();
        let filter = EventFilter::new().level("DEBUG");
        let seen = match &mut *seen {
            Some(seen) => {
                let mut is_fresh = client.clock().since(seen.at) < FRESH;
                while !is_fresh {
                    let before = seen.newest;
                    let page = client
                        .events()
                        .query(&filter.clone().after(seen.newest).limit(MOST))
                        .await?;
                    for event in page.events.iter().rev() {
                        seen.newest = seen.newest.max(event.id);
                        if event.kind == "Node changed status" {
                            seen.changes.insert(event.node.clone(), event.id);
                        }
                    }
                    // More of them wait if this is all that fits.
                    is_fresh = page.events.len() < MOST as usize || seen.newest == before;
                    seen.at = now;
                }
                seen
            }
            none => {
                let page = client.events().query(&filter.limit(1)).await?;
                let newest = page.events.first().map_or(0, |event| event.id);
                none.insert(Seen {
                    newest,
                    at: now,
                    changes: HashMap::new(),
                })
            }
        };
        Ok(choose(seen.newest, &seen.changes))
    }
}

impl Client {
    /// The latest change of a node's status; 0 if there was none since the client began to listen.
    pub(crate) async fn last_change(&self, system_id: &str) -> Result<i64, Error> {
        let choose = |_, changes: &HashMap<String, i64>| changes.get(system_id).copied();
        Ok(self.feed().latest(self, choose).await?.unwrap_or_default())
    }

    /// The newest event, and the nodes whose status changed after `event`.
    pub(crate) async fn changed_since(&self, event: i64) -> Result<(i64, Vec<String>), Error> {
        let choose = |newest, changes: &HashMap<String, i64>| {
            let changed = changes.iter().filter(|(_, at)| **at > event);
            (newest, changed.map(|(id, _)| id.clone()).collect())
        };
        self.feed().latest(self, choose).await
    }
}
