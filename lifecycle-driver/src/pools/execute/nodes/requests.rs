//! The requests that change a member's Kubernetes Node.

use futures_util::future::join_all;
use lifecycle_core::{Millis, Tri};
use sdk_transport::{Error, ErrorKind};
use serde_json::{Map, Value, json};

use crate::kubernetes::core_v1::{self, Metadata};
use crate::kubernetes::drain::PodAction;
use crate::pools::observe::nodes::workers::{DrainBlocker, Worker, Workers};
use crate::pools::store::member::Member;
use crate::pools::store::node::cordon::{
    Cordon, PREVIOUS_SCALE_DOWN, SCALE_DOWN_DISABLED, stale_marker_patch,
};
use crate::pools::store::node::owner::{node_path_of, with_node_path};

/// The progress line for `on_drain_deadline: force`.
pub(crate) const FORCED_DRAIN: &str =
    "the drain deadline has passed; deleting the remaining pods, whatever their disruption budgets";

pub(crate) async fn delete_node(workers: &Workers, id: &str) -> Result<(), Error> {
    match workers.find_node(id) {
        Some(node) => workers.api.delete_node(node).await,
        None => Ok(()),
    }
}

/// Evicts the next batch of pods, or deletes them if `is_forced`. Returns the first blocker.
pub(crate) async fn evict_pods(
    workers: &Workers,
    worker: &Worker,
    is_forced: bool,
) -> Result<Option<DrainBlocker>, Error> {
    let next = worker.rules.next_eviction_batch(&worker.pods).into_iter();
    let outcomes = next.map(|(pod, action)| async move {
        let outcome = match action {
            _ if is_forced => workers.api.delete_pod(pod).await,
            PodAction::WaitCompleted(reason) => {
                let message = format!("{reason} requires waiting for completion");
                Err(Error::new(ErrorKind::StateConflict, message))
            }
            _ => workers.api.evict(pod).await,
        };
        (pod, outcome)
    });

    let mut blocked: Option<DrainBlocker> = None;
    for (pod, outcome) in join_all(outcomes).await {
        let Err(error) = outcome else { continue };
        if error.kind() == ErrorKind::Unauthorized {
            return Err(error);
        }

        let cause = match core_v1::blocking_pdb_name(&error) {
            Some(name) => format!("pdb {}/{name}", pod.metadata.namespace),
            None => error.message().to_owned(),
        };
        let first = blocked.get_or_insert_with(|| DrainBlocker {
            cause: cause.clone(),
            pods: Vec::new(),
            is_unreachable: worker.node.is_ready() == Tri::Unknown,
        });
        if first.cause == cause {
            first.pods.push(pod.metadata.full_name());
        }
    }

    Ok(blocked)
}

/// Whether a Node is prepared for a restart, or restored after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RestartStage {
    Prepare,
    Restore,
}

/// Cordons a Node for a restart or test, and stops the cluster autoscaler from removing it.
pub(crate) async fn cordon_for_restart(
    workers: &Workers,
    system_id: &str,
    now_ms: Millis,
) -> Result<(), Error> {
    update_scale_down(workers, system_id, RestartStage::Prepare).await?;
    match workers.by_machine.get(system_id) {
        Some(Worker {
            node, cordon: None, ..
        }) => {
            workers
                .api
                .patch_node(node, &Cordon::ForRestart.to_patch(now_ms))
                .await
        }
        _ => Ok(()),
    }
}

/// Reverts [`cordon_for_restart`].
pub(crate) async fn uncordon_after_restart(
    workers: &Workers,
    machine: &Member,
    now_ms: Millis,
) -> Result<(), Error> {
    update_scale_down(workers, &machine.system_id, RestartStage::Restore).await?;
    uncordon(workers, machine, Cordon::ForRestart, now_ms).await
}

/// Removes the driver's cordon for this cause. A cordon that a user has set is never removed.
pub(crate) async fn uncordon(
    workers: &Workers,
    machine: &Member,
    cause: Cordon,
    now_ms: Millis,
) -> Result<(), Error> {
    for node in nodes_for_restart(workers, &machine.system_id, RestartStage::Restore)? {
        if let Some(patch) = cause.removal_patch(node, Cordon::find(node, machine, now_ms)) {
            workers.api.patch_node(node, &patch).await?;
        }
    }
    Ok(())
}

/// Copies a member's owner annotation to its Node, so that the two still match if the machine is renamed.
///
/// The Node of a machine that is still joining is left to `apply`, which may have labels to restore first.
pub(crate) async fn record_match(workers: &Workers, machine: &Member) -> Result<(), Error> {
    let Some(Worker { node, .. }) = workers.by_machine.get(&machine.system_id) else {
        return Ok(());
    };
    let Some(path) = &machine.node_path else {
        return Ok(());
    };
    if !machine.joined.is_set() || node_path_of(node) == Some(path) {
        return Ok(());
    }
    workers
        .api
        .patch_node(node, &with_node_path(json!({}), path))
        .await
}

/// Removes the markers of cordons that no longer exist from a member's Node.
pub(crate) async fn remove_stale_markers(workers: &Workers, system_id: &str) -> Result<(), Error> {
    let Some(Worker { node, cordon, .. }) = workers.by_machine.get(system_id) else {
        return Ok(());
    };
    match stale_marker_patch(node, *cordon) {
        Some(patch) => workers.api.patch_node(node, &patch).await,
        None => Ok(()),
    }
}

/// Stops the cluster autoscaler from removing a drained Node during service, or restores the previous setting.
async fn update_scale_down(
    workers: &Workers,
    system_id: &str,
    stage: RestartStage,
) -> Result<(), Error> {
    let is_disabled = stage == RestartStage::Prepare;
    for node in nodes_for_restart(workers, system_id, stage)? {
        let path = "/api/v1/nodes";
        let name = &node.metadata.name;
        let node = workers.api.find_node(name).await?;
        let Some(annotations) =
            node.and_then(|node| autoscaler_annotations(&node.metadata, is_disabled))
        else {
            continue;
        };
        let path = format!("{path}/{name}");
        let change = json!({"metadata": {"annotations": annotations}});
        workers
            .api
            .patch("kubernetes.annotate", &path, &change)
            .await?;
    }
    Ok(())
}

pub(crate) async fn remove_node_label(
    workers: &Workers,
    system_id: &str,
    key: &str,
) -> Result<(), Error> {
    let Some(Worker { node, .. }) = workers.by_machine.get(system_id) else {
        return Ok(());
    };
    let labels = Map::from_iter([(key.to_owned(), Value::Null)]);
    let change = json!({"metadata": {"labels": labels}});
    workers.api.patch_node(node, &change).await
}

/// Returns the Nodes to prepare for a restart, or to restore after it.
///
/// A match can become ambiguous during the restart, so every candidate is checked for the driver's marks then.
fn nodes_for_restart<'w>(
    workers: &'w Workers,
    system_id: &str,
    stage: RestartStage,
) -> Result<&'w [core_v1::Node], Error> {
    if stage == RestartStage::Prepare {
        workers.check_unambiguous(system_id)?;
    }
    Ok(workers.possible_nodes(system_id))
}

fn autoscaler_annotations(metadata: &Metadata, is_disabled: bool) -> Option<Value> {
    let now = metadata.annotations.get(SCALE_DOWN_DISABLED);
    let now = now.map(String::as_str);
    let before = metadata.annotations.get(PREVIOUS_SCALE_DOWN);
    match before {
        None if is_disabled && now != Some("true") => {
            Some(json!({SCALE_DOWN_DISABLED: "true", PREVIOUS_SCALE_DOWN: now.unwrap_or_default()}))
        }
        Some(before) if !is_disabled => {
            let before = Some(before).filter(|value| !value.is_empty());
            Some(json!({SCALE_DOWN_DISABLED: before, PREVIOUS_SCALE_DOWN: null}))
        }
        _ => None,
    }
}
