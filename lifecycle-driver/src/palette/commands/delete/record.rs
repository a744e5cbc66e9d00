//! Records the machines of a cluster or gateway before its deletion, and verifies their release afterwards.

use crate::gate::Permit;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::store::cluster::{ClusterState, StoredCluster};
use crate::palette::store::release_record::store_on_cluster;
use crate::reconcile::Reporter;
use crate::releases::record_not_saved_warning;
use crate::status::ObservedMachine;

/// Stores the record of a cluster's deletion.
#[derive(Clone, Copy)]
pub(super) struct RecordWriter<'a> {
    /// The UID of a cloud account that is deleted after the cluster, so that the record outlives the cluster.
    pub(super) account: Option<&'a str>,
    pub(super) permit: Permit,
}

impl RecordWriter<'_> {
    /// Stores the record on the account, or else on the cluster. Warns if both fail.
    pub(super) async fn save(self, watch: &ClusterWatch<'_>, report: &Reporter) {
        let record = watch.releases.record();
        if let Some(uid) = self.account {
            let palette = &watch.context.palette;
            let saved = self.permit.record_on_account(palette, uid, Some(record));
            if Box::pin(saved).await.is_ok() {
                return;
            }
        }

        let saved = Box::pin(store_on_cluster(&watch.cluster_handle(), record)).await;
        if let Err(error) = saved {
            report.warn(record_not_saved_warning(&error));
        }
    }
}

/// Adds the machines of the last poll to the watch's record. Returns whether the record has changed.
pub(crate) async fn record_machines(
    watch: &mut ClusterWatch<'_>,
    stored: Option<&StoredCluster>,
) -> bool {
    let status = &watch.last;
    let has_begun = matches!(
        ClusterState::from_status(status),
        ClusterState::Deleting | ClusterState::Deleted
    );
    let has_all_nodes = stored.is_some_and(|stored| {
        let mut pools = stored.pools.iter();
        pools.all(|pool| status.pool(&pool.name).count() >= pool.size as usize)
    });

    let releases = &mut watch.releases;
    let is_new = releases.record_deletion(&watch.uid, has_begun && !has_all_nodes);
    let nodes = status.nodes.iter().collect();
    let has_more = releases.record_nodes(watch.context.maas.client(), nodes);
    has_more.await || is_new
}

/// Polls once more if a machine is unreleased, so that no machine of another user becomes a leftover.
pub(super) async fn confirm_unreleased_machines(watch: &mut ClusterWatch<'_>, report: &Reporter) {
    if watch.unreleased_machines().is_empty() || report.is_timed_out(&watch.context.watch) {
        return;
    }
    watch.releases.expire_checks();
    if let Err(error) = Box::pin(watch.poll(Some(report))).await {
        report.report_poll_failure(&error);
    }
}

/// Returns the machines for the result of a deletion, including those whose release was not verified.
pub(crate) fn list_former_machines(
    watch: &ClusterWatch<'_>,
    name: &str,
    report: &Reporter,
) -> Vec<ObservedMachine> {
    let record = watch.releases.unreleased();
    // Without MAAS, the gate's warning has said so.
    if !watch.context.maas.is_unknown()
        && let Some(warning) = record.unverified_warning(name, &watch.last, true)
    {
        report.warn(warning);
    }
    let unverified = record.list_unverified(&watch.last);
    [watch.last.machines.clone(), unverified].concat()
}
