//! Cluster events, newest first.

use serde_json::{Value, json};

use super::cluster::Cluster;
use crate::palette::api::call::Call;
use crate::palette::api::reply::{ApiError, HandlerResult};
use crate::palette::state::{State, format_time};

/// Maximum number of stored events per cluster.
const MAX_EVENTS: usize = 1000;

/// An event.
#[derive(Clone, Debug)]
pub(crate) struct Event {
    uid: String,
    at_ms: i64,
    reason: String,
    message: String,
    severity: &'static str,
}

impl Event {
    /// Formats the event as a log line.
    pub(crate) fn to_log_line(&self) -> String {
        format!(
            "{} {} {}: {}",
            format_time(self.at_ms),
            self.severity,
            self.reason,
            self.message
        )
    }
}

impl Cluster {
    /// Records an event, unless it repeats the latest event with the same reason.
    pub(crate) fn record_event(
        &mut self,
        now_ms: i64,
        severity: &'static str,
        reason: &str,
        message: impl Into<String>,
    ) {
        let message = message.into();
        let is_repeated = self
            .events
            .iter()
            .rev()
            .find(|event| event.reason == reason)
            .is_some_and(|event| event.message == message && event.severity == severity);
        if is_repeated {
            return;
        }

        self.last_event += 1;
        self.events.push(Event {
            // Palette UIDs have 24 hexadecimal digits.
            uid: format!(
                "{}{:08x}",
                &self.uid[..16.min(self.uid.len())],
                self.last_event
            ),
            at_ms: now_ms,
            reason: reason.to_owned(),
            message,
            severity,
        });
        if self.events.len() > MAX_EVENTS {
            self.events.remove(0);
        }
    }
}

fn event_json(cluster: &Cluster, event: &Event) -> Value {
    json!({
        "metadata": {
            "name": format!("{}.{}", cluster.name, event.uid), "uid": event.uid, "labels": {}, "annotations": {},
            "creationTimestamp": format_time(event.at_ms), "lastModifiedTimestamp": format_time(event.at_ms),
        },
        "involvedObject": {"kind": "SpectroCluster", "name": cluster.name, "uid": cluster.uid},
        "relatedObject": {"kind": "spectrocluster", "name": cluster.name, "uid": cluster.uid},
        "reason": event.reason, "message": event.message, "severity": event.severity,
        "source": {"component": "palette", "host": ""},
    })
}

/// Handles `GET /v1/events/components/{objectKind}/{objectUid}`.
pub(crate) fn list_object_events(state: &State, call: &Call) -> HandlerResult {
    if call.path_param("objectKind") != "spectrocluster" {
        return Err(ApiError::not_found(
            call.path_param("objectKind"),
            call.path_param("objectUid"),
        ));
    }
    match state.rules.events_status {
        200 => {}
        403 => {
            return Err(ApiError::new(
                403,
                "AccessDenied",
                "The role does not allow reading events",
            ));
        }
        status => {
            return Err(ApiError::new(
                status,
                "InternalServerError",
                "The events cannot be read",
            ));
        }
    }

    let cluster = state.cluster(call.path_param("objectUid"))?;
    call.page_reply(
        cluster
            .events
            .iter()
            .rev()
            .map(|event| event_json(cluster, event))
            .collect(),
    )
}

/// Handles `GET /v1/events/components`.
pub(crate) fn list_all_events(state: &State, call: &Call) -> HandlerResult {
    let mut events: Vec<(i64, Value)> = state
        .clusters
        .iter()
        .filter(|cluster| !cluster.is_gateway && state.is_cluster_in_scope(call, cluster))
        .flat_map(|cluster| {
            cluster
                .events
                .iter()
                .map(|event| (event.at_ms, event_json(cluster, event)))
        })
        .collect();
    events.sort_by_key(|(at_ms, _)| -at_ms);
    call.page_reply(events.into_iter().map(|(_, event)| event).collect())
}
