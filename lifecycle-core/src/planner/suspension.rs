//! Suspended rollouts (rule 3.5.6): suspends a rollout whose nodes fail or that makes no progress, and resumes it.
use core::cmp::Reverse;

use crate::prelude::*;
use crate::{Millis, RecordField, RolloutMemory, Timings, Verb, ms_of};

use crate::fleet::pool::rollout_to_current_target;
use crate::fleet::{Cluster, Fleet, NodeView, Phase, Pool};
use crate::planner::DecisionDraft;
use crate::planner::quarantine::record_failure_and_quarantine;

/// Whether the pool's rollout is suspended.
pub(crate) fn is_suspended(out: &DecisionDraft<'_>, pool: &Pool<'_>) -> bool {
    current_rollout_memory(out, pool).is_some_and(|r| r.frozen_ms.is_some())
}

/// Invariant I-A4: returns whether the node is a healthy old node in a suspended pool. Such a node is not drained, even
/// as surplus.
pub(crate) fn is_protected_from_drain(
    out: &DecisionDraft<'_>,
    pool: &Pool<'_>,
    node: &NodeView<'_>,
) -> bool {
    node.outdated && !node.unhealthy && is_suspended(out, pool)
}

/// Returns the memory of the rollout to the pool's current target.
pub(crate) fn current_rollout_memory<'o>(
    out: &'o DecisionDraft<'_>,
    pool: &Pool<'_>,
) -> Option<&'o RolloutMemory> {
    rollout_to_current_target(&out.pools[pool.number], pool)
}

/// Returns the reason for a suspension: `new_revision_failing` or `no_progress`.
pub(crate) fn suspension_reason(fleet: &Fleet<'_>, r: &RolloutMemory) -> &'static str {
    if r.failures >= fleet.index.policy.failure_limit {
        "new_revision_failing"
    } else {
        "no_progress"
    }
}

pub(super) fn remember_rollout(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    pool: &Pool<'_>,
    old: Option<RolloutMemory>,
    began_ms: Option<Millis>,
    out: &mut DecisionDraft<'_>,
) -> Option<RolloutMemory> {
    let now = fleet.index.now;
    let target = pool.target?;
    let mut r = old
        .filter(|r| r.revision == target.revision)
        .unwrap_or_else(|| RolloutMemory {
            revision: target.revision.to_owned(),
            started_ms: began_ms.unwrap_or(now),
            last_progress_ms: now,
            ..RolloutMemory::default()
        });

    let mut last_joined = None;
    let mut last_success = None;
    let mut gone = false;
    for node in &pool.nodes {
        gone |= node.phase == Phase::Gone;
        if node.phase == Phase::Active {
            last_joined = last_joined.max(node.joined_ms);
            if node.at_target {
                last_success = last_success.max(node.joined_ms);
            }
        }
    }

    let is_overcome = |t| {
        let is_later = |since: Option<Millis>| since.is_some_and(|since| t > since);
        is_later(r.failed_ms) || is_later(r.frozen_ms)
    };
    if last_success.is_some_and(is_overcome) {
        clear_failures(&mut r);
    }

    let resumed = cluster.spec.resumed_ms.max(pool.spec.resumed_ms);
    // Count failures after successes, because these failures are more recent.
    for node in pool.nodes_in_phase(Phase::Discarded) {
        // A resume also covers the failures that only a preview has seen, which are not in the memory.
        let precedes_resume = resumed.is_some_and(|at_ms| node.created_ms < at_ms);
        if record_failure_and_quarantine(fleet, node, node.created_ms, out)
            && node.at_target
            && !precedes_resume
        {
            r.failures = r.failures.saturating_add(1);
            r.failed_ms = Some(now);
            r.failed_machines
                .extend(node.system_id().map(ToOwned::to_owned));
            r.failed_machines.sort();
            r.failed_machines.dedup();
        }
    }

    r.last_progress_ms = last_joined.map_or(r.last_progress_ms, |t| t.max(r.last_progress_ms));
    if gone {
        r.last_progress_ms = now;
    }

    if r.frozen_ms.is_some() && resumed > r.frozen_ms {
        clear_failures(&mut r);
        r.last_progress_ms = now;
    }

    let must_suspend =
        r.failures >= fleet.index.policy.failure_limit && cluster.provisioned_ms.is_some();
    if must_suspend && r.frozen_ms.is_none() {
        r.frozen_ms = Some(now);
    }

    let finished =
        pool.outdated == 0 && pool.live == pool.size && pool.creating == 0 && r.failures == 0;
    (!finished).then_some(r)
}

/// Clears the rollout's failures and its suspension.
fn clear_failures(r: &mut RolloutMemory) {
    r.failures = 0;
    r.failed_ms = None;
    r.frozen_ms = None;
    r.failed_machines.clear();
}

/// Suspends rollouts that have made no progress for three times the 90th-percentile replacement time. The timer
/// restarts while a pool is idle or waits for an external cause.
pub(crate) fn suspend_stalled_rollouts(fleet: &Fleet<'_>, out: &mut DecisionDraft<'_>) {
    let now = fleet.index.now;
    let timings = &fleet.index.policy.timings;
    for cluster in &fleet.clusters {
        for pool in &cluster.pools {
            // During provisioning, only the back-off delays a cluster: the rollout is never suspended for lack of
            // progress.
            let waits = out.waiting.contains(&pool.number)
                || cluster.provisioned_ms.is_none()
                || cluster.spec.paused
                || (pool.creating == 0 && pool.draining == 0);

            // A decision that drains a node (I-A4), or records that one has joined, must not also suspend its pool. The
            // next decision checks again.
            let makes_progress = || {
                // A drained node waits only for the caller, whose hook may hold the release.
                let awaits_caller =
                    !pool.is_cp && pool.nodes_in_phase(Phase::Drained).next().is_some();
                let mut actions = out.actions.iter();
                awaits_caller
                    || actions.any(|a| {
                        matches!(
                            a.verb,
                            Verb::Drain { .. }
                                | Verb::Record {
                                    field: RecordField::JoinedMs,
                                    ..
                                }
                        ) && a.targets_pool(cluster.id, &pool.spec.id)
                    })
            };

            let Some(r) = out.pools[pool.number].rollout.as_mut() else {
                continue;
            };
            if waits {
                r.last_progress_ms = now;
            } else if r.frozen_ms.is_none() {
                let patience = ms_of(replacement_p90_s(timings, pool).saturating_mul(3));
                let has_timed_out = now.saturating_sub(r.last_progress_ms) >= patience;
                r.frozen_ms = (has_timed_out && !makes_progress()).then_some(now);
            }
        }
    }
}

/// Returns the sum of the 90th-percentile durations of all steps of a replacement.
fn replacement_p90_s(t: &Timings, pool: &Pool<'_>) -> u32 {
    let creation = [t.allocate, t.deploy, t.join, t.settle];
    let removal = [t.drain, t.remove, t.release, pool.erase_time(t)];
    let steps = creation.iter().chain(&removal);
    steps.fold(0, |a, s| a.saturating_add(s.p90_s))
}

/// Returns the revision for a new node in a suspended pool: the most common old revision, or else the target. Fails
/// with the retry time during a back-off.
pub(crate) fn refill_revision<'p>(
    fleet: &Fleet<'_>,
    out: &DecisionDraft<'_>,
    cluster: &Cluster<'_>,
    pool: &'p Pool<'_>,
) -> Result<&'p str, Millis> {
    let failing = pool.target.map_or("", |t| t.revision);
    let old = majority_revision(pool, |r| r != failing);
    // Control-plane nodes never go back to an earlier version.
    let is_newer = |old: &str| {
        let version = |node: &NodeView<'_>| node.observed.and_then(|n| n.k8s_version);
        let of_old = pool
            .nodes
            .iter()
            .filter(|node| node.revision() == Some(old));
        let of_old = of_old.filter_map(version).max();
        pool.nodes_in_phase(Phase::Active).filter_map(version).max() > of_old
    };
    match old {
        Some(old) if cluster.provisioned_ms.is_some() && !(pool.is_cp && is_newer(old)) => Ok(old),
        _ => backoff_end_ms(fleet, out, pool).map_or(Ok(failing), Err),
    }
}

/// Returns when a failing revision may be tried again. The delay starts at 5 minutes and doubles with each further
/// failure, up to 1 hour.
pub(crate) fn backoff_end_ms(
    fleet: &Fleet<'_>,
    out: &DecisionDraft<'_>,
    pool: &Pool<'_>,
) -> Option<Millis> {
    let r = current_rollout_memory(out, pool)?;
    let over = r.failures.checked_sub(fleet.index.policy.failure_limit)?;
    let s = 300_u32.saturating_mul(1 << over.min(8)).min(3600);
    let until = r.failed_ms?.saturating_add(ms_of(s));
    (fleet.index.now < until).then_some(until)
}

/// Returns the most common revision of the Active nodes. Ties go to the smallest string.
pub(crate) fn majority_revision<'p>(
    pool: &'p Pool<'_>,
    counts: impl Fn(&str) -> bool,
) -> Option<&'p str> {
    let mut by: BTreeMap<&str, u32> = BTreeMap::new();
    for node in pool.nodes_in_phase(Phase::Active) {
        if let Some(revision) = node.revision().filter(|revision| counts(revision)) {
            *by.entry(revision).or_insert(0) += node.represented_node_count();
        }
    }
    let most = by.into_iter().max_by_key(|(r, n)| (*n, Reverse(*r)));
    most.map(|(r, _)| r)
}
