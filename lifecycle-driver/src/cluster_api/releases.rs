//! The objects that hold a [`ReleaseRecord`].
//!
//! The record of a removed pool is on the Cluster. That of a deletion is on a ConfigMap, which outlives the Cluster.

use lifecycle_core::MachineStatus;
use sdk_transport::{Error, ErrorKind, deadline};
use serde_json::json;

use super::context::Context;
use super::object::{CLUSTER, CONFIG_MAP, Object, is_worker_pool};
use super::watch::ClusterWatcher;
use crate::Problem;
use crate::gate::Permit;
use crate::problem::{ignore_error_kinds, none_if_not_found};
use crate::reconcile::Reporter;
use crate::releases::{
    RELEASING_ANNOTATION, ReleaseRecord, record_not_removed_warning, record_not_saved_warning,
};
use crate::status::{ObservedMachine, Status};
use crate::warning_codes::AWAITS_RELEASE;

pub(super) fn read_record(config_map: Option<&Object>) -> Option<ReleaseRecord> {
    ReleaseRecord::parse(config_map?.annotation(RELEASING_ANNOTATION))
}

/// Finds a machine of a removed pool that is neither released nor being erased.
pub(super) fn find_awaited_machine<'s>(
    record: &ReleaseRecord,
    status: &'s Status,
) -> Option<&'s ObservedMachine> {
    status.unreleased_machines().find(|machine| {
        let id = Some(&machine.system_id);
        let mut nodes = status.nodes.iter();
        record.machines.iter().any(|it| it.system_id.as_ref() == id)
            && !machine.status.is_gone()
            && machine.status != MachineStatus::DiskErasing
            && nodes.all(|node| node.system_id.as_ref() != id || node.is_deleting())
    })
}

pub(super) fn unreleased_machine_warning(machine: &ObservedMachine) -> Problem {
    let ObservedMachine { hostname, pool, .. } = machine;
    let message =
        format!("machine \"{hostname}\" of the removed pool \"{pool}\" is not released yet");
    Problem::warning(AWAITS_RELEASE, message)
        .with_evidence("MAAS status", &machine.label)
        .hint("`apply` waits for the release; if it is stuck, release the machine in MAAS")
}

async fn store_on_cluster(
    ctx: &Context,
    name: &str,
    record: Option<&ReleaseRecord>,
    _: Permit,
) -> Result<(), Error> {
    let annotations = json!({RELEASING_ANNOTATION: record.map(ReleaseRecord::to_json)});
    ctx.set_annotations("kubernetes.record_machines", &CLUSTER, name, annotations)
        .await
}

/// Records the machines of the pools among `surplus`, before these objects are deleted.
pub(super) async fn record_removed_pools(
    watch: &mut ClusterWatcher<'_>,
    surplus: &[Object],
    permit: Permit,
    report: &Reporter,
) {
    let observed = &watch.observed;
    let pools = surplus.iter().filter(|object| is_worker_pool(object));
    let pools: Vec<_> = pools.map(Object::kind_and_name).collect();
    let machines = pools.iter().flat_map(|pool| observed.machines_of(pool));
    let nodes: Vec<_> = machines.map(|machine| observed.to_node(machine)).collect();
    let nodes = nodes.iter().filter(|node| node.system_id.is_some());

    let ctx = watch.ctx;
    let releases = &mut watch.releases;
    if releases
        .record_nodes(Some(&ctx.maas), nodes.collect())
        .await
        && let Err(error) = store_on_cluster(ctx, watch.name, Some(releases.record()), permit).await
    {
        report.warn(record_not_saved_warning(&error));
    }
}

/// Removes the record of removed pools after a successful `apply`. Sends no request unless there is a record.
pub(super) async fn finish_pool_removal(
    watch: &ClusterWatcher<'_>,
    permit: Permit,
    report: &Reporter,
) -> Option<Problem> {
    if !watch.releases.is_used() {
        return None;
    }
    let record = watch.releases.unreleased();
    let warning = record.unverified_warning(watch.name, &watch.last, true);
    if let Some(warning) = &warning {
        report.warn(warning.clone());
    }
    let removed = Box::pin(store_on_cluster(watch.ctx, watch.name, None, permit));
    if let Err(error) = deadline::clean_up(removed).await {
        report.warn(record_not_removed_warning(&error));
    }
    warning
}

fn config_map_name(cluster: &str) -> String {
    format!("palette-maas-releasing-{cluster}")
}

/// Returns the ConfigMap that an interrupted deletion has left.
pub(super) async fn find_deletion_record(
    ctx: &Context,
    cluster: &str,
) -> Result<Option<Object>, Error> {
    let found = ctx.get_object(&CONFIG_MAP, &config_map_name(cluster)).await;
    Ok(ignore_error_kinds(&[ErrorKind::Forbidden], found)?.flatten())
}

/// Stores the record of a deletion, and returns its ConfigMap. If that is denied, stores the record on the Cluster.
pub(super) async fn save_deletion_record(
    watch: &ClusterWatcher<'_>,
    permit: Permit,
    report: &Reporter,
) -> Option<Object> {
    let (ctx, record) = (watch.ctx, watch.releases.record());
    // With the cluster's label, `apply` would take the ConfigMap for an add-on.
    let config_map = Object(json!({
        "apiVersion": "v1",
        "kind": CONFIG_MAP.name(),
        "metadata": {
            "name": config_map_name(watch.name),
            "namespace": ctx.namespace,
            "annotations": {RELEASING_ANNOTATION: record.to_json()},
        },
    }));

    let saved = ctx.apply_with_retry(&config_map, Some(permit), Some(report));
    if let Ok(saved) = saved.await {
        return Some(saved);
    }
    let saved = store_on_cluster(ctx, watch.name, Some(record), permit).await;
    if let Err(error) = none_if_not_found(saved) {
        report.warn(record_not_saved_warning(&error));
    }
    None
}

pub(super) async fn remove_deletion_record(
    ctx: &Context,
    config_map: &Object,
    permit: Permit,
    report: &Reporter,
) {
    if let Err(error) = deadline::clean_up(Box::pin(ctx.delete(config_map, permit))).await {
        report.warn(record_not_removed_warning(&error));
    }
}
