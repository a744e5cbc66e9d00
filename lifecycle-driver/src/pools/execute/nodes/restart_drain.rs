//! Drains the Node of a machine that a repair or a rolling restart is about to power off.

use lifecycle_core::Millis;
use sdk_transport::Error;

use super::requests::{FORCED_DRAIN, evict_pods};
use crate::kubernetes::drain;
use crate::plan::join_names_truncated;
use crate::pools::observe::nodes::pods::RestartDrain;

const MAX_LISTED_PODS: usize = 5;

/// The reason why a drain has not finished.
pub(crate) struct DrainWait {
    pub(crate) reason: String,
    /// What a user can do about it.
    pub(crate) hint: &'static str,
    pub(crate) is_late: bool,
    /// Whether an eviction was rejected.
    pub(crate) is_blocked: bool,
}

/// Evicts the next pods of a drain that began at `since_ms`. Returns `None` once the Node is drained.
pub(crate) async fn advance_restart_drain(
    observed: &RestartDrain<'_>,
    since_ms: Millis,
) -> Result<Option<DrainWait>, Error> {
    let workers = observed.workers;
    let worker = &observed.worker;
    let is_overdue = observed.now_ms.saturating_sub(since_ms) >= observed.deadline_ms;
    if !observed.has_pods_to_evict() {
        // A volume that stays attached does not cancel the restart.
        let volumes = if is_overdue {
            0
        } else {
            drain::count_volumes_to_detach(&workers.api, &worker.node, &observed.staying).await?
        };
        return Ok((volumes > 0).then(|| DrainWait {
            reason: drain::describe_attached_volumes(volumes),
            hint: "",
            is_late: false,
            is_blocked: false,
        }));
    }

    let is_forced = is_overdue && observed.is_forced;
    let blocker = evict_pods(workers, worker, is_forced).await?;
    let is_blocked = blocker.is_some();
    let (reason, hint) = match blocker {
        Some(blocker) if blocker.is_disruption_budget() => (
            blocker.describe(),
            "make room for the pods on other nodes, or relax their PodDisruptionBudget",
        ),
        Some(blocker) => (
            blocker.describe(),
            "remove the cause, or move these pods yourself",
        ),
        None if is_forced => (FORCED_DRAIN.to_owned(), ""),
        None => {
            let names: Vec<_> = worker
                .pods
                .iter()
                .map(|pod| pod.metadata.full_name())
                .collect();
            let names = join_names_truncated(&names, MAX_LISTED_PODS);
            (
                format!("waiting for {names} to terminate"),
                "check the finalizers and the termination grace period of these pods",
            )
        }
    };

    Ok(Some(DrainWait {
        reason,
        hint,
        is_late: is_overdue && !observed.is_forced,
        is_blocked,
    }))
}
