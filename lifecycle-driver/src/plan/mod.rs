//! Plans and previews that all back ends share, and the engine's plan for a cluster update.

pub(crate) mod approval;
mod autoscaling;
pub(crate) mod binding;
pub(crate) mod data;
pub(crate) mod diff;
pub(crate) mod digest;
mod edit_effect;
pub(crate) mod endpoints;
pub(crate) mod line;
pub(crate) mod loss_limit;
pub(crate) mod markdown;
pub(crate) mod operation_plan;
pub(crate) mod overrides;
pub(crate) mod pace;
pub(crate) mod pinned_versions;
pub(crate) mod planned_vs_actual;
pub(crate) mod pointer;
pub(crate) mod preview;
pub(crate) mod render;
pub(crate) mod safety_limits;
pub(crate) mod saved_plan;
pub(crate) mod saved_plan_view;
mod set_totals;
pub(crate) mod settings;
mod shortened;
pub(crate) mod steps;
pub(crate) mod text;
mod wrapping;

use lifecycle_core::{ClusterSpec, IsCancelled, Plan, World, preview_update};
use sdk_transport::clock::Hold;
use sdk_transport::{Error, ErrorKind};
use tokio::sync::oneshot;

/// Plans the update of a cluster in the order that Palette and Cluster API use.
pub(crate) fn plan_update(world: &World, target: ClusterSpec) -> Plan {
    preview_update(world, target, &|| false)
}

/// Returns a feasible plan without steps.
pub(crate) fn empty_plan() -> Plan {
    let mut plan = Plan::default();
    plan.feasible = true;
    plan
}

/// Runs a long computation on a blocking thread, so that signals are still handled. Dropping the future cancels it.
#[doc(hidden)]
pub async fn run_cancellable<T: Send + 'static>(
    compute: impl FnOnce(IsCancelled<'_>) -> T + Send + 'static,
) -> Result<T, Error> {
    let _hold = Hold::current();
    let (sender, receiver) = oneshot::channel();
    tokio::task::spawn_blocking(move || {
        let result = compute(&|| sender.is_closed());
        drop(sender.send(result));
    });
    receiver
        .await
        .map_err(|_| Error::new(ErrorKind::Internal, "planning ended without a result"))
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
