//! Removes node pools, and keeps a record of their machines until MAAS has released them.

use sdk_transport::{Error, deadline};

use crate::Problem;
use crate::gate::Permit;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::plan::diff::ClusterDiff;
use crate::palette::store::release_record::{
    label_if_dropped, remove_from_cluster, store_on_cluster,
};
use crate::reconcile::Reporter;
use crate::releases::{ReleaseRecord, record_not_removed_warning, record_not_saved_warning};
use crate::remaining::{WorkKind, of_kind};

pub(crate) async fn delete_removed_pools(
    watch: &mut ClusterWatch<'_>,
    diff: &ClusterDiff,
    permit: Permit,
    report: &Reporter,
) -> Result<(), Error> {
    let config_uid = &diff.stored.config_uid;
    for pool in &diff.changes.removed_pools() {
        report
            .announce_prepared_step(format!("{pool} (pool): deleting"))
            .await?;
        record_removed_pools(watch, diff, report).await;
        let pool = watch.context.palette.node_pool(config_uid, pool);
        permit.delete_pool(&pool).await?;
    }
    Ok(())
}

/// Palette stops listing the nodes of a deleted pool. The first call records the machines of all removed pools.
async fn record_removed_pools(watch: &mut ClusterWatch<'_>, diff: &ClusterDiff, report: &Reporter) {
    let pools = diff.changes.removed_pools();
    let nodes = diff.status.nodes.iter();
    let nodes = nodes.filter(|node| pools.contains(&node.pool)).collect();
    let maas = watch.context.maas.client();
    if !watch.releases.record_nodes(maas, nodes).await {
        return;
    }

    let cluster = watch.cluster_handle();
    let saved = async {
        store_on_cluster(&cluster, watch.releases.record()).await?;
        label_if_dropped(&cluster).await
    };
    if let Err(error) = Box::pin(saved).await {
        report.warn(record_not_saved_warning(&error));
    }
}

/// Ends the removal of pools, by this run or an earlier one. `diff` is the run's first plan.
///
/// Returns a warning about unverified machines that the plan has not named. Sends no request unless the cluster has a record.
pub(crate) async fn finish_pool_removal(
    watch: &ClusterWatch<'_>,
    diff: &ClusterDiff,
    report: &Reporter,
) -> Option<Problem> {
    let stored = &diff.stored;
    let planned = stored.releasing.as_ref();
    // A run that finds the cluster up to date never polls.
    let has_polled = watch.last.state.is_some();
    let (record, status, has_label) = match planned {
        _ if has_polled && watch.releases.is_used() => (
            watch.releases.unreleased(),
            &watch.last,
            watch.has_releasing_label,
        ),
        Some(record) if !has_polled => (record.clone(), &diff.status, stored.has_releasing_label()),
        _ => return None,
    };

    let maas = &watch.context.maas;
    let warn = |record: &ReleaseRecord, status| {
        record.unverified_warning(&stored.name, status, !maas.is_unknown())
    };
    let reported = planned.and_then(|record| warn(record, &diff.status));
    let warning = warn(&record, status);
    let warning = warning.filter(|warning| reported.as_ref() != Some(warning));
    if let Some(warning) = &warning {
        report.warn(warning.clone());
    }

    // The record of unknown machines stays for a run that can verify it, and while Palette is still deleting the nodes.
    let is_still_needed = maas.lacks_machines_of(status)
        && (record.has_maas_evidence() || status.is_deleting_nodes());
    let mut unreleased = of_kind(&status.remaining, WorkKind::ReleaseMachine);
    if is_still_needed || record.deleted_cluster.is_some() || unreleased.next().is_some() {
        return warning;
    }
    let cluster = watch.cluster_handle();
    let removed = deadline::clean_up(Box::pin(remove_from_cluster(&cluster, has_label)));
    if let Err(error) = removed.await {
        report.warn(record_not_removed_warning(&error));
    }
    warning
}
