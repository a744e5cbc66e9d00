//! Writes the record of a rollout before its first request, and reduces it after the rollout.

use std::collections::BTreeSet;

use palette_client::ClusterHandle;
use sdk_transport::{Error, deadline};

use crate::Problem;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::store::rollout_record::{PoolRecord, ROLLOUT_ANNOTATION, RolloutRecord};
use crate::plan::approval::approval_not_saved_warning;
use crate::plan::text::format_names;
use crate::reconcile::Reporter;
use crate::remaining::WorkKind;
use crate::warning_codes::NOT_VERIFIED;

const NOT_RECORDED: &str =
    "cannot record the change on the cluster, so a later run can judge its nodes only by their age";
const NOT_SETTLED: &str =
    "cannot record the end of the change on the cluster; the next apply will record it";

/// Stores the record of a change. The change continues if that fails.
pub(crate) async fn store_record(
    cluster: &ClusterHandle,
    record: &RolloutRecord,
    report: &Reporter,
) {
    let text = record.to_json();
    let stored = cluster.set_own_annotation(ROLLOUT_ANNOTATION, text.as_deref());
    if let Err(error) = Box::pin(stored).await {
        report.warn(approval_not_saved_warning(NOT_RECORDED, &error));
    }
}

/// Records that the changes up to the last poll have ended, if they have. Sends no request if the record says so already.
pub(crate) async fn settle_record(watch: &ClusterWatch<'_>, report: &Reporter) {
    let status = &watch.last;
    let judged = &watch.rollout.stored;
    let settled = watch.rollout.settled_record(status);
    let has_work = status.remaining.iter().any(|item| match item.kind {
        WorkKind::InstallPack => !item.is_open() || judged.packs.contains_key(&item.group),
        kind => kind == WorkKind::ReplaceNode,
    });
    if settled == *judged || has_work || status.repave_pending {
        return;
    }

    let cluster = watch.cluster_handle();
    let stored = async {
        // Another process may have begun a change since the last poll.
        let annotations = cluster.get().await?.metadata.annotations;
        if RolloutRecord::from_annotations(&annotations) != *judged {
            return Ok::<(), Error>(());
        }
        let text = settled.to_json();
        cluster
            .set_own_annotation(ROLLOUT_ANNOTATION, text.as_deref())
            .await
    };
    if let Err(error) = deadline::clean_up(Box::pin(stored)).await {
        report.warn(approval_not_saved_warning(NOT_SETTLED, &error));
    }
}

/// Ends the record after a successful wait. Reports and returns the warnings about nodes and packs that are not verified.
pub(crate) async fn finish_rollout(watch: &ClusterWatch<'_>, report: &Reporter) -> Vec<Problem> {
    settle_record(watch, report).await;
    let warnings = [
        kept_nodes_warning(watch),
        watch.rollout.packs.unreported_warning(),
    ];
    let warnings: Vec<Problem> = warnings.into_iter().flatten().collect();
    for warning in &warnings {
        report.warn(warning.clone());
    }
    warnings
}

/// Names the nodes that a change may have had to replace, but that Palette has kept until their pool was quiet.
fn kept_nodes_warning(watch: &ClusterWatch<'_>) -> Option<Problem> {
    let status = &watch.last;
    let pools: BTreeSet<&str> = status.nodes.iter().map(|node| &*node.pool).collect();
    let records = pools.iter().flat_map(|pool| watch.rollout.records_of(pool));
    let recorded: BTreeSet<&String> = records.flat_map(PoolRecord::uids).collect();

    let kept = status.nodes.iter();
    let kept = kept.filter(|node| recorded.contains(&node.uid));
    let mut kept: Vec<String> = kept.map(|node| node.name.clone()).collect();
    kept.sort();

    let message = "not verified that the nodes which Palette has kept are up to date";
    (!kept.is_empty()).then(|| {
        Problem::warning(NOT_VERIFIED, message)
            .with_evidence("kept", format_names(&kept))
            .hint("Palette reports no version for a node; if the change concerns them, check them with kubectl")
    })
}
