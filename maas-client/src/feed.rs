//! A feed of status changes that serves all waiters with one cheap request.
//!
//! Reading a machine costs MAAS about 100 ms. Querying events costs 10 ms for any number of machines. Status changes
//! produce events, but MAAS does not guarantee it, so waiters also read the machine every [`FULL_POLL_INTERVAL`].

use std::collections::{HashMap, HashSet};
use std::time::Duration;

use jiff::Timestamp;
use sdk_transport::Error;
use sdk_transport::slots::SharedCache;

use crate::{Client, Event, EventPosition, MachineFilter, NodeStatus};

/// How long all waiters share one response.
const CACHE_TTL: Duration = Duration::from_secs(4);
/// The interval at which a machine is read again even without an event.
pub(crate) const FULL_POLL_INTERVAL: Duration = Duration::from_secs(120);
/// The interval at which failed deployments are listed, if they have no event. A waiter polls at least every 9 seconds.
const FAILURE_POLL_INTERVAL: Duration = Duration::from_secs(20);

#[derive(Debug, Default)]
pub(crate) struct StatusChangeFeed(SharedCache<FeedState>);

#[derive(Debug, Default)]
struct FeedState {
    position: EventPosition,
    read_at: Timestamp,
    /// The number of changes so far. Event IDs cannot number them, because they arrive out of order.
    count: i64,
    /// The number of each node's latest change, by system ID.
    changes: HashMap<String, i64>,
    /// The machines whose failed deployment counts as a change already, and when they were listed.
    failed: HashSet<String>,
    failures_read_at: Timestamp,
}

impl StatusChangeFeed {
    /// Refreshes the feed if it is stale, then calls `choose` with the number of changes and each node's latest change.
    async fn with_latest_changes<T>(
        &self,
        client: &Client,
        choose: impl FnOnce(i64, &HashMap<String, i64>) -> T,
    ) -> Result<T, Error> {
        let refresh = async {
            self.read_events(client).await?;
            self.read_silent_failures(client).await
        };
        self.0.in_turn(Box::pin(refresh)).await?;
        let state = self.0.value();
        Ok(choose(state.count, &state.changes))
    }

    async fn read_events(&self, client: &Client) -> Result<(), Error> {
        let now = client.clock().now();
        let read_at = self.0.value().read_at;
        let mut is_fresh =
            self.0.value().position.is_started() && client.clock().since(read_at) < CACHE_TTL;

        while !is_fresh {
            let filter = self.0.value().position.filter();
            let page = client.events().query(&filter).await?.events;
            let is_full = EventPosition::is_full(&page);
            let mut state = self.0.value();
            state.add_events(page, now);
            is_fresh = !is_full || state.position.filter() == filter;
        }
        Ok(())
    }

    async fn read_silent_failures(&self, client: &Client) -> Result<(), Error> {
        let now = client.clock().now();
        let read_at = self.0.value().failures_read_at;
        if client.clock().since(read_at) < FAILURE_POLL_INTERVAL {
            return Ok(());
        }

        if client.server_version().await?.fails_deployments_silently() {
            let filter = MachineFilter::new().status([NodeStatus::FailedDeployment]);
            let listed = Box::pin(client.machines().list(&filter)).await?.into_iter();
            let failed = listed.filter(|machine| machine.status == NodeStatus::FailedDeployment);
            self.0
                .value()
                .add_failures(failed.map(|machine| machine.system_id).collect());
        }
        self.0.value().failures_read_at = now;
        Ok(())
    }
}

impl FeedState {
    fn add_events(&mut self, page: Vec<Event>, read_at: Timestamp) {
        if !self.position.is_started() {
            self.failures_read_at = read_at;
        }
        for event in self.position.advance(page, read_at) {
            if event.kind == "Node changed status" {
                self.failed.remove(&event.node);
                self.add_change(event.node);
            }
        }
        self.read_at = read_at;
    }

    fn add_failures(&mut self, failed: HashSet<String>) {
        for system_id in &failed - &self.failed {
            self.add_change(system_id);
        }
        self.failed = failed;
    }

    fn add_change(&mut self, system_id: String) {
        self.count += 1;
        self.changes.insert(system_id, self.count);
    }
}

impl Client {
    /// Returns the number of a node's latest status change, or 0 if there was none since the feed started.
    pub(crate) async fn last_status_change(&self, system_id: &str) -> Result<i64, Error> {
        let choose = |_, changes: &HashMap<String, i64>| changes.get(system_id).copied();
        Ok(self
            .feed()
            .with_latest_changes(self, choose)
            .await?
            .unwrap_or_default())
    }

    /// Returns the number of the latest change, and the system IDs of the nodes whose status changed after `change`.
    pub(crate) async fn nodes_changed_since(
        &self,
        change: i64,
    ) -> Result<(i64, Vec<String>), Error> {
        let choose = |latest, changes: &HashMap<String, i64>| {
            let changed = changes.iter().filter(|(_, at)| **at > change);
            (latest, changed.map(|(id, _)| id.clone()).collect())
        };
        self.feed().with_latest_changes(self, choose).await
    }
}
