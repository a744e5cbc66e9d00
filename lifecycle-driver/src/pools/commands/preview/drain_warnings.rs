//! Warnings in previews about the effects and the limits of a drain.

use futures_util::future::try_join_all;
use sdk_transport::Error;

use crate::Problem;
use crate::denied_reads::missing_permission_warning;
use crate::kubernetes::core_v1::Pod;
use crate::kubernetes::drain::PodAction;
use crate::plan::join_names_truncated;
use crate::pools::context::error_codes::PODS_END;
use crate::pools::observe::nodes::GRANT_HINT;
use crate::pools::observe::nodes::pods::load_drain_rules;
use crate::pools::observe::snapshot::Snapshot;

const MAX_LISTED_PODS: usize = 10;
/// The resources that show attached volumes and blocking disruption budgets.
const DRAIN_RESOURCES: [&str; 3] = [
    "volumeattachments.storage.k8s.io",
    "persistentvolumes",
    "poddisruptionbudgets.policy",
];
/// Drain rules select pods by namespace labels.
const NAMESPACES: &str = "namespaces";

/// Returns the pods that the drains of these machines evict.
async fn list_evicted_pods(snapshot: &Snapshot, hostnames: &[String]) -> Result<Vec<Pod>, Error> {
    let Some(workers) = &snapshot.workers else {
        return Ok(Vec::new());
    };
    let departing = snapshot.members().filter_map(|(machine, _)| {
        let (system_id, worker) = workers.by_machine.get_key_value(&machine.system_id)?;
        let is_departing = hostnames.contains(&machine.hostname);
        is_departing.then_some((system_id, worker))
    });
    let departing = departing.map(|(system_id, worker)| async move {
        let mut pods = workers.api.list_pods_on_node(&worker.node).await?;
        let rules = load_drain_rules(snapshot, workers, system_id).await?;
        pods.retain(|pod| {
            rules.blocks_drain(pod, true, snapshot.at_ms)
                && matches!(rules.action_for_pod(pod), PodAction::Evict(_))
        });
        Ok::<_, Error>(pods)
    });
    Ok(try_join_all(departing)
        .await?
        .into_iter()
        .flatten()
        .collect())
}

/// Returns `namespace/name` of each disruption budget that allows no eviction now, and selects a pod on these machines.
pub(crate) async fn find_blocking_budgets(
    snapshot: &Snapshot,
    hostnames: &[String],
) -> Result<Vec<String>, Error> {
    let Some(workers) = &snapshot.workers else {
        return Ok(Vec::new());
    };
    let mut budgets = workers.api.list_blocking_pdbs().await?;
    if !budgets.is_empty() {
        let pods = list_evicted_pods(snapshot, hostnames).await?;
        budgets.retain(|budget| pods.iter().any(|pod| budget.selects(pod)));
    }
    Ok(budgets
        .iter()
        .map(|budget| budget.metadata.full_name())
        .collect())
}

/// Warns about pods without a controller on these machines. Nothing recreates them after the drain.
pub(crate) async fn unmanaged_pods_warning(
    snapshot: &Snapshot,
    hostnames: &[String],
) -> Result<Option<Problem>, Error> {
    let mut pods = list_evicted_pods(snapshot, hostnames).await?;
    pods.retain(|pod| {
        !pod.metadata
            .owner_references
            .iter()
            .any(|owner| owner.controller)
    });
    let mut names: Vec<String> = pods.iter().map(describe_pod).collect();
    if names.is_empty() {
        return Ok(None);
    }
    names.sort();
    let message = "the drain will permanently delete pods that have no controller";
    let warning = Problem::warning(PODS_END, message)
        .with_evidence("pods", join_names_truncated(&names, MAX_LISTED_PODS))
        .hint("save any data that you need from these pods first");
    Ok(Some(warning.arg("pods", names)))
}

fn describe_pod(pod: &Pod) -> String {
    let has_data = pod
        .spec
        .volumes
        .iter()
        .any(|volume| volume.empty_dir.is_some());
    let data = has_data.then_some(" (has `emptyDir` data)");
    pod.metadata.full_name() + data.unwrap_or_default()
}

/// Warns about resources that the Kubernetes user cannot list. Drains then run without that information.
pub(crate) async fn drain_permission_warnings(
    snapshot: &Snapshot,
    hostnames: &[String],
) -> Result<Vec<Problem>, Error> {
    if hostnames.is_empty() {
        return Ok(Vec::new());
    }
    let Some(workers) = &snapshot.workers else {
        return Ok(Vec::new());
    };

    let mut warnings = Vec::new();
    if let Some(reason) = &snapshot.cluster.drain_rules_error {
        let hint = "grant the kubeconfig's user `list` on machinedrainrules.cluster.x-k8s.io";
        warnings.push(missing_permission_warning(reason.clone(), hint));
    }

    let mut managed = snapshot.cluster.workers.iter();
    let has_rules = managed.any(|worker| !worker.is_stranded && !worker.drain_rules.is_empty());
    let namespaces = has_rules.then_some(NAMESPACES);
    let wanted: Vec<&str> = DRAIN_RESOURCES.into_iter().chain(namespaces).collect();
    let checks = wanted
        .iter()
        .map(|resource| workers.api.is_allowed("list", resource));
    let results = try_join_all(checks).await?;
    let results = wanted.into_iter().zip(results);
    let missing: Vec<_> = results
        .filter_map(|(kind, allowed)| (!allowed).then_some(kind))
        .collect();

    if !missing.is_empty() {
        let message = "some drain checks will be skipped, because the Kubernetes user cannot list their resources";
        let warning = missing_permission_warning(message, GRANT_HINT)
            .with_evidence("kubeconfig", &workers.api.file)
            .with_evidence("cannot list", missing.join(", "));
        warnings.push(warning);
    }
    Ok(warnings)
}
