//! The start of a deletion for which Palette reports no time, and the wait until it can be forced.
//!
//! The first time at which a poll has seen the state Deleting stands for the start. It is never earlier than the real
//! start, so the 15 minutes before a force delete are never shortened.

use std::ops::ControlFlow;

use jiff::fmt::rfc2822;
use lifecycle_core::{FORCE_DELETE_AFTER_MS, Millis, moment_text};
use sdk_transport::{Error, ErrorKind, ResponseLog, Suggestion::Retry, message};
use tokio::sync::Mutex;

use super::record::RecordWriter;
use crate::Problem;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::optional_routes::not_reported;
use crate::palette::store::cluster::{ClusterState, is_deletion_started};
use crate::reconcile::{Reporter, Wait, poll_until};
use crate::status::Status;

/// The `Date` header omits fractions of a second.
const DATE_PRECISION_MS: Millis = 1000;

#[derive(Default)]
pub(super) struct DeletionStart {
    /// On the driver's clock. `None` unless Palette has shown the state Deleting without a start time.
    observed_ms: Option<Millis>,
    is_saved: bool,
}

impl DeletionStart {
    /// Gives the last poll a start time if it lacks one.
    pub(super) async fn complete(&mut self, watch: &mut ClusterWatch<'_>) {
        let is_deleting = ClusterState::from_status(&watch.last) == ClusterState::Deleting;
        if !is_deleting || is_deletion_started(&watch.last) {
            return;
        }

        if self.observed_ms.is_none() {
            let mut elapsed_ms = 0;
            if let Some(recorded_ms) = watch.releases.record().deleting_since_ms
                && let Some(palette_ms) = read_palette_time(watch).await
            {
                elapsed_ms = palette_ms.saturating_sub(recorded_ms).max(0);
                self.is_saved = true;
            }
            self.observed_ms = Some(watch.context.now_ms().saturating_sub(elapsed_ms));
        }
        watch.last.deletion_started_ms = self.observed_ms;
    }

    /// Stores the observed start for later runs. Their hosts can have other clocks, so the record has Palette's time.
    pub(super) async fn save(
        &mut self,
        watch: &mut ClusterWatch<'_>,
        writer: RecordWriter<'_>,
        report: &Reporter,
    ) {
        if self.observed_ms.is_none() || self.is_saved {
            return;
        }
        self.is_saved = true;
        if watch.releases.record().deleting_since_ms.is_none()
            && let Some(palette_ms) = read_palette_time(watch).await
        {
            let releases = &mut watch.releases;
            releases.record_deleting_since(palette_ms + DATE_PRECISION_MS);
            writer.save(watch, report).await;
        }
    }

    /// Returns the end of the wait that a force delete must observe itself, if that is after this poll.
    fn wait_ends_ms(&self, status: &Status) -> Option<Millis> {
        let ends_ms = self.observed_ms?.saturating_add(FORCE_DELETE_AFTER_MS);
        (status.at_ms < ends_ms).then_some(ends_ms)
    }

    /// Returns the status as it will be after [`Self::wait_until_forcible`].
    pub(super) fn status_after_wait(&self, status: &Status) -> Status {
        let mut status = status.clone();
        if self.wait_ends_ms(&status).is_some() {
            status.deletion_started_ms = Some(status.at_ms - FORCE_DELETE_AFTER_MS);
        }
        status
    }

    pub(super) fn wait_warning(&self, name: &str, status: &Status) -> Option<Problem> {
        let ends = moment_text(self.wait_ends_ms(status)?);
        let message =
            format!("Palette does not report when the deletion of cluster \"{name}\" began");
        let hint = format!(
            "keep waiting: the force delete is sent at {ends}, 15 minutes after the cluster was first seen Deleting"
        );
        Some(not_reported(message, hint))
    }

    /// Waits until the cluster has been Deleting for 15 minutes, or is deleted. Returns at once if Palette has a time.
    pub(super) async fn wait_until_forcible(
        &mut self,
        watch: &mut ClusterWatch<'_>,
        name: &str,
        report: &Reporter,
    ) -> Result<(), Error> {
        let Some(ends_ms) = self.wait_ends_ms(&watch.last) else {
            return Ok(());
        };
        let ends = moment_text(ends_ms);
        let context = watch.context;

        let shared = Mutex::new(&mut *watch);
        let poll = || async {
            let status = shared.lock().await.poll(Some(report)).await?;
            if status.at_ms >= ends_ms || status.is("Deleted") {
                return Ok(ControlFlow::Break(()));
            }
            let line = format!("{name} (cluster): waiting until {ends} to force the deletion");
            Ok(ControlFlow::Continue(Wait::explained(line)))
        };
        let waited = poll_until(&context.clock, &context.watch, report, poll).await;
        waited.map_err(|error| match error.kind() {
            ErrorKind::Timeout => error.with_hint(message![
                "repeat ",
                Retry,
                " with a timeout of at least 20 minutes"
            ]),
            _ => error,
        })?;

        self.complete(watch).await;
        Ok(())
    }
}

async fn read_palette_time(watch: &ClusterWatch<'_>) -> Option<Millis> {
    let log = ResponseLog::default();
    let palette = watch.context.palette.with_response_log(log.clone());
    Box::pin(palette.cluster(&watch.uid).get()).await.ok()?;
    let date = rfc2822::parse(log.last()?.headers.get("date")?).ok()?;
    Some(date.timestamp().as_millisecond())
}
