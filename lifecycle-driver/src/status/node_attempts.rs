//! Decides when a cluster has failed, although its back end never stops trying to add a node.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Millis;
use maas_client::{Client, EventFilter};
use sdk_transport::Error;

use super::failed_attempts::{FailedAttempts, Failure};
use super::{ObservedNode, Status};
use crate::inventory::events::{by_allocation, list_machine_events};
use crate::reconcile::Reporter;

/// A back end can retry on the same machine between two polls, which only the machine's events show.
const EVENT_INTERVAL_MS: Millis = 15 * 60_000;
pub(super) const FAILURE_EVENT: &str = "Marking node failed";

/// A new node that has a machine, and has never been ready.
struct Attempt {
    hostname: String,
    /// Palette need not report it, so it can be absent for an unknown machine.
    system_id: Option<String>,
    begun_ms: Millis,
    events_read_ms: Millis,
    allocation: Option<Allocation>,
}

impl Attempt {
    fn is_on_machine_of(&self, node: &ObservedNode) -> bool {
        match self.system_id.as_ref().zip(node.system_id.as_ref()) {
            Some((own, current)) => own == current,
            None => self.hostname == node.name,
        }
    }
}

/// The event with which an attempt began. The region's time zone is unknown, so times count from this event.
struct Allocation {
    event_id: i64,
    logged_ms: Millis,
    /// On the driver's clock.
    at_ms: Millis,
}

pub(crate) struct NodeAttempts {
    maas: Option<Client>,
    /// The UIDs of the nodes that have joined.
    joined: BTreeSet<String>,
    /// By node UID.
    open: BTreeMap<String, Attempt>,
    /// The failures since a new node last became ready.
    failures: FailedAttempts,
    observed_ms: Millis,
}

impl NodeAttempts {
    pub(crate) fn new(maas: Option<&Client>, before: &Status) -> Self {
        let joined = before
            .nodes
            .iter()
            .filter(|node| node.has_joined() || node.is_deleting());
        Self {
            maas: maas.cloned(),
            joined: joined.map(|node| node.uid.clone()).collect(),
            open: BTreeMap::new(),
            failures: FailedAttempts::default(),
            observed_ms: before.at_ms,
        }
    }

    pub(crate) async fn observe(&mut self, status: &Status) {
        let mut earlier = std::mem::take(&mut self.open);
        let mut ended = Vec::new();
        let mut has_new_ready_node = false;
        for node in &status.nodes {
            has_new_ready_node |= node.ready && self.joined.insert(node.uid.clone());
            let has_machine =
                node.system_id.is_some() || status.unknown_machines.contains(&node.name);
            if !has_machine || self.joined.contains(&node.uid) {
                continue;
            }

            let mut attempt = match earlier.remove(&node.uid) {
                Some(attempt) if attempt.is_on_machine_of(node) => attempt,
                previous => {
                    let is_retry = previous.is_some();
                    ended.extend(previous);
                    Box::pin(self.begin(node, is_retry)).await
                }
            };
            if status.at_ms - attempt.events_read_ms >= EVENT_INTERVAL_MS {
                attempt.events_read_ms = status.at_ms;
                let failures = self.read_failures(&attempt).await;
                self.failures.extend(failures);
            }
            self.open.insert(node.uid.clone(), attempt);
        }

        if has_new_ready_node {
            self.forget_failures(status.at_ms);
        } else {
            for attempt in ended.into_iter().chain(earlier.into_values()) {
                self.record_end(&attempt).await;
            }
        }
        self.observed_ms = status.at_ms;
    }

    /// Starts a new count, after a success or another change.
    pub(crate) fn forget_failures(&mut self, now_ms: Millis) {
        self.failures = FailedAttempts::default();
        for attempt in self.open.values_mut() {
            attempt.begun_ms = now_ms;
        }
    }

    /// Fails after three successive failures if `fails_fast` is set. Otherwise, warns about them once.
    pub(crate) fn check(
        &mut self,
        cluster: &str,
        back_end: &str,
        fails_fast: bool,
        report: &Reporter,
    ) -> Result<(), Error> {
        let hint = "repair the image or the machines, or move the cluster to a corrected version; then apply again";
        self.failures.check(
            &format!("cluster \"{cluster}\""),
            fails_fast,
            report,
            |error| {
                error
                    .with_evidence("result", format!("{back_end} keeps trying"))
                    .with_hint(hint)
            },
        )
    }

    async fn begin(&self, node: &ObservedNode, is_retry: bool) -> Attempt {
        let begun_ms = node
            .created_ms
            .filter(|_| !is_retry)
            .unwrap_or(self.observed_ms);
        Attempt {
            hostname: node.name.clone(),
            system_id: node.system_id.clone(),
            begun_ms,
            events_read_ms: begun_ms,
            allocation: self.read_allocation(node, begun_ms).await,
        }
    }

    async fn read_allocation(&self, node: &ObservedNode, at_ms: Millis) -> Option<Allocation> {
        let events = list_machine_events(self.maas.as_ref()?, node.system_id.as_ref()?)
            .await
            .ok()?;
        let event = by_allocation(&events).next()?.last()?;
        Some(Allocation {
            event_id: event.id,
            logged_ms: event.created?.as_millisecond(),
            at_ms,
        })
    }

    /// Records that the node has disappeared, or has lost its machine.
    async fn record_end(&mut self, attempt: &Attempt) {
        let mut failures = self.read_failures(attempt).await;
        // Another cluster may have had the machine after the first failure since the last poll.
        failures.retain(|failure| failure.begun_ms <= self.observed_ms.max(attempt.begun_ms));
        if failures.is_empty() {
            failures.push(Failure {
                failed_ms: self.observed_ms,
                begun_ms: attempt.begun_ms,
                cause: format!(
                    "{} was replaced without joining the cluster",
                    attempt.hostname
                ),
            });
        }
        self.failures.extend(failures);
    }

    /// Returns the machine's failed deployments since the attempt began, or none if its events cannot be read.
    async fn read_failures(&self, attempt: &Attempt) -> Vec<Failure> {
        let (Some(maas), Some(system_id), Some(allocation)) =
            (&self.maas, &attempt.system_id, &attempt.allocation)
        else {
            return Vec::new();
        };
        let filter = EventFilter::new()
            .system_id([system_id.as_str()])
            .level("ERROR")
            .limit(20);
        let page = Box::pin(maas.events().query(&filter))
            .await
            .unwrap_or_default();

        let mut begun_ms = attempt.begun_ms;
        let events = page
            .events
            .iter()
            .rev()
            .filter(|event| event.kind == FAILURE_EVENT && event.id > allocation.event_id);
        let failures = events.filter_map(|event| {
            let failed_ms =
                allocation.at_ms + (event.created?.as_millisecond() - allocation.logged_ms);
            (failed_ms > begun_ms).then(|| Failure {
                failed_ms,
                begun_ms: std::mem::replace(&mut begun_ms, failed_ms),
                cause: format!("{}: {}", attempt.hostname, maas.redact(&event.description)),
            })
        });
        failures.collect()
    }
}
