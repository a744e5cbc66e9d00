//! Kubernetes Events on a member's Node, which `kubectl describe node` shows.

use std::time::Duration;

use http::Method;
use jiff::Timestamp;
use serde_json::json;

use crate::pools::observe::snapshot::Snapshot;

/// Nodes have no namespace, so their events are in `default`.
const EVENTS_PATH: &str = "/api/v1/namespaces/default/events";
/// A slow API server must not delay the work that the event reports.
const TIMEOUT: Duration = Duration::from_secs(3);

/// The name of a variant is the `reason` of the Event.
#[derive(Clone, Copy, Debug)]
pub(crate) enum NodeEvent {
    DrainStarted,
    DrainBlocked,
    Restarting,
    Fenced,
    BackInService,
    NotRestarted,
    NotReplaced,
}

impl NodeEvent {
    /// Creates the Event if the machine has a Node. A failure is only logged.
    pub(crate) async fn create(self, snapshot: &Snapshot, system_id: &str, message: &str) {
        let Some((workers, worker)) = snapshot
            .workers
            .as_ref()
            .and_then(|workers| Some((workers, workers.by_machine.get(system_id)?)))
        else {
            return;
        };

        let node = &worker.node.metadata;
        let now = Timestamp::from_second(snapshot.at_ms / 1000).unwrap_or_default();
        let is_normal = matches!(
            self,
            Self::DrainStarted | Self::Restarting | Self::BackInService
        );
        let event = json!({
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"generateName": format!("{}.", node.name), "namespace": "default"},
            "involvedObject": {"apiVersion": "v1", "kind": "Node", "name": node.name, "uid": node.uid},
            "type": if is_normal { "Normal" } else { "Warning" },
            "reason": format!("{self:?}"),
            "message": message,
            "source": {"component": "palette-maas"},
            "firstTimestamp": now,
            "lastTimestamp": now,
            "count": 1,
        });

        let response = Box::pin(workers.api.send(
            "kubernetes.create_event",
            Method::POST,
            EVENTS_PATH,
            Some(&event),
        ));
        if !matches!(tokio::time::timeout(TIMEOUT, response).await, Ok(Ok(_))) {
            tracing::debug!(node = node.name, reason = ?self, "cannot create a Kubernetes Event");
        }
    }
}
