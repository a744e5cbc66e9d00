//! Plans and previews that all back ends share, and the engine's plan for a cluster update.

pub(crate) mod approval;
pub(crate) mod diff;
pub(crate) mod planned_vs_actual;
pub(crate) mod preview;
pub(crate) mod render;
pub(crate) mod safety_limits;
pub(crate) mod saved_plan;
mod shortened;

use std::collections::BTreeMap;

use lifecycle_core::{ClusterSpec, IsCancelled, Plan, World, cluster_pool_key, preview_update};
use sdk_transport::{Error, ErrorKind};
use tokio::sync::oneshot;

use crate::problem::plan_blocking_problems;
use crate::{DocumentRef, Problem};

/// Plans the update of a cluster in the order that Palette and Cluster API use.
pub(crate) fn plan_update(world: &World, target: ClusterSpec) -> Plan {
    preview_update(world, target, &|| false)
}

/// Runs a long computation on a blocking thread, so that signals are still handled. Dropping the future cancels it.
#[doc(hidden)]
pub async fn run_cancellable<T: Send + 'static>(
    compute: impl FnOnce(IsCancelled<'_>) -> T + Send + 'static,
) -> Result<T, Error> {
    let (sender, receiver) = oneshot::channel();
    tokio::task::spawn_blocking(move || {
        let result = compute(&|| sender.is_closed());
        drop(sender.send(result));
    });
    receiver
        .await
        .map_err(|_| Error::new(ErrorKind::Internal, "planning ended without a result"))
}

pub(crate) fn blockers_with_source_positions(source: DocumentRef<'_>, plan: &Plan) -> Vec<Problem> {
    let document = source.document;
    let workers = document.workers.iter().enumerate();
    let workers = workers.map(|(index, pool)| (&pool.name, format!("/workers/{index}")));
    let control_plane = (&document.control_plane.name, "/control_plane".to_owned());
    let pointers = workers.chain([control_plane]);
    let pointers =
        pointers.map(|(pool, pointer)| (cluster_pool_key(&document.name, pool), pointer));
    let pointers: BTreeMap<String, String> = pointers.collect();
    let blockers = plan_blocking_problems(plan).into_iter().map(|mut problem| {
        if let Some(pointer) = pointers.get(&problem.path) {
            problem.path.clone_from(pointer);
        }
        problem.with_position(source.positions)
    });
    blockers.collect()
}

pub(crate) fn join_names_truncated(items: &[String], limit: usize) -> String {
    match items.split_at(limit.min(items.len())) {
        (all, []) => all.join(", "),
        (first, rest) => format!("{} and {} more", first.join(", "), rest.len()),
    }
}

pub(crate) fn format_count(count: usize, noun: &str) -> String {
    let plural = if count == 1 { "" } else { "s" };
    format!("{count} {noun}{plural}")
}
