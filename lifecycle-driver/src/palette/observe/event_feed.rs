//! Reads the events of a Palette cluster for the progress log. No failure here stops an operation.

use std::collections::BTreeSet;

use futures_util::StreamExt;
use palette_client::{ClusterHandle, Event, EventFilter};
use sdk_transport::Error;

use crate::palette::optional_routes::{is_route_unavailable, not_reported};
use crate::palette::store::cluster::is_palette_not_found_error;
use crate::reconcile::Reporter;
use crate::{EventKind, Status};

#[derive(Default)]
pub(crate) struct EventFeed {
    /// The UIDs of the events that were reported, or that precede the operation.
    seen: BTreeSet<String>,
    last_message: String,
    is_unavailable: bool,
}

impl EventFeed {
    /// Marks the existing events as seen.
    pub(crate) async fn skip_existing(&mut self, cluster: &ClusterHandle) {
        // Later polls stop at the first known event, so the newest ones are enough.
        const NEWEST_EVENTS: usize = 20;
        let events = self.fetch_new(cluster, NEWEST_EVENTS).await;
        let uids = events.into_iter().flatten().map(|event| event.metadata.uid);
        self.seen.extend(uids);
    }

    /// Returns the events that have not been reported, newest first.
    pub(crate) async fn fetch_new(
        &self,
        cluster: &ClusterHandle,
        limit: usize,
    ) -> Result<Vec<Event>, Error> {
        let mut fresh = Vec::new();
        let mut events = cluster.events(&EventFilter::newest_first());
        while !self.is_unavailable
            && fresh.len() < limit
            && let Some(event) = events.next().await
        {
            match event {
                Ok(event) if self.seen.contains(&event.metadata.uid) => break,
                Ok(event) => fresh.push(event),
                Err(error) if error.is_unreadable_item() => {}
                // The cluster is deleted, or has no events yet.
                Err(error) if is_palette_not_found_error(&error) => break,
                Err(error) => return Err(error),
            }
        }
        Ok(fresh)
    }

    /// Reports the result of [`fetch_new`](Self::fetch_new).
    pub(crate) fn emit(
        &mut self,
        events: Result<Vec<Event>, Error>,
        status: &Status,
        report: &Reporter,
    ) {
        let events = match events {
            Ok(events) => events,
            Err(error) if is_route_unavailable(&error) => {
                self.is_unavailable = true;
                let message = "cannot read the cluster's events, so the log omits them";
                let warning = not_reported(message, "read the events in the Palette UI");
                return report.warn(warning.with_evidence("cause", error.message()));
            }
            Err(error) => return report.report_poll_failure(&error),
        };

        for event in events.into_iter().rev() {
            // Conditions are reported separately, and a repeated message is reported once.
            let mut conditions = status.conditions.iter();
            let is_duplicate = self.last_message == event.message
                || conditions.any(|condition| condition.message == event.message);
            if self.seen.insert(event.metadata.uid.clone()) && !is_duplicate {
                self.last_message.clone_from(&event.message);
                report.emit(EventKind::PaletteEvent {
                    severity: event.severity,
                    reason: event.reason,
                    message: event.message,
                });
            }
        }
    }
}
