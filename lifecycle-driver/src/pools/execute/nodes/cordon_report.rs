//! Tells the operation which Nodes would stay cordoned if it were stopped.

use crate::pools::execute::tick::Tick;
use crate::pools::observe::nodes::workers::Workers;
use crate::pools::store::node::cordon::Cordon;
use crate::reconcile::Reporter;

/// Replaces the list with the cordons in the snapshot. It stays as it is while Kubernetes cannot be read.
pub(crate) fn report_observed_cordons(tick: Tick<'_>) {
    let Some(workers) = &tick.snapshot.workers else {
        return;
    };
    tick.report
        .update_cordoned_nodes(|names| *names = list_cordoned_nodes(workers).collect());
}

/// Lists the Nodes that are cordoned for a release or a restart.
pub(crate) fn list_cordoned_nodes(workers: &Workers) -> impl Iterator<Item = String> {
    workers
        .by_machine
        .values()
        .filter(|worker| matches!(worker.cordon, Some(Cordon::ForRelease | Cordon::ForRestart)))
        .map(|worker| worker.node.metadata.name.clone())
}

/// Call it before the request, whose response may never arrive. A cordon of a user is not reported.
pub(crate) fn report_cordon(report: &Reporter, workers: &Workers, system_id: &str) {
    let worker = workers.by_machine.get(system_id);
    if let Some(worker) = worker.filter(|worker| worker.cordon != Some(Cordon::ByUser)) {
        report.update_cordoned_nodes(|names| names.extend([worker.node.metadata.name.clone()]));
    }
}

pub(crate) fn report_uncordon(report: &Reporter, workers: &Workers, system_id: &str) {
    if let Some(worker) = workers.by_machine.get(system_id) {
        report
            .update_cordoned_nodes(|names| names.retain(|name| *name != worker.node.metadata.name));
    }
}
