//! Tells for a listed cluster whether its update is unfinished, with few requests for a cluster at rest.

use lifecycle_core::Millis;
use palette_client::rollout::Timeline;
use palette_client::{Client, ClusterState, ClusterSummary, RepaveState};
use sdk_transport::Error;

use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::watch::poll_status_once;
use crate::palette::store::rollout_record::RolloutRecord;

/// Without a record, the nodes of a cluster are read only for this time after its last upgrade or change of a condition.
const RECENT_MS: Millis = 24 * 60 * 60_000;

/// Returns whether a cluster's nodes may still run an earlier version. Palette's list shows only the requested one.
///
/// # Errors
/// If Palette cannot be read.
#[doc(hidden)]
pub async fn is_update_unfinished(
    palette: &Client,
    summary: &ClusterSummary,
) -> Result<bool, Error> {
    let repave = summary.status.repave.as_ref();
    let repave = repave.and_then(|repave| repave.state.as_ref());
    let is_recorded =
        RolloutRecord::from_annotations(&summary.metadata.annotations).is_unfinished();
    let may_be_rolling = is_recorded || repave == Some(&RepaveState::Approved);
    if repave == Some(&RepaveState::Pending) {
        return Ok(true);
    }
    if !may_be_rolling || summary.status.state != Some(ClusterState::Running) {
        return Ok(false);
    }

    let scoped = match summary.metadata.project_uid() {
        Some(project) => palette.project(project),
        None => palette.clone(),
    };
    let context = Context::new(None, scoped).reading_once();
    let uid = &summary.metadata.uid;
    let cluster = Box::pin(context.palette.cluster(uid).get()).await?;
    let is_changing = cluster.conditions().iter().any(|condition| {
        let mut suffixes = ["NodeAdditionDone", "NodeDeletionDone"].iter();
        suffixes.any(|suffix| condition.kind.ends_with(suffix)) && !condition.is_true()
    });
    if is_changing {
        return Ok(true);
    }

    let record = RolloutRecord::from_annotations(&cluster.metadata.annotations);
    let last_event_ms = Timeline::new(&cluster).last_event_ms();
    let is_recent = last_event_ms.is_none_or(|event_ms| context.now_ms() - event_ms < RECENT_MS);
    if !record.is_unfinished() && !is_recent {
        return Ok(false);
    }

    let stored = Box::pin(fetch_cluster(&context, uid)).await?;
    let status = Box::pin(poll_status_once(&context, &stored.name, &stored)).await?;
    Ok(status.is_update_unfinished())
}
