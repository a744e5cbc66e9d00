//! Quarantine (rule 3.5.6): bans on allocating failed machines, and exclusions set by the caller.
use crate::prelude::*;
use crate::{Action, Machine, Memory, Millis, Verb, ms_of};

use crate::fleet::{Cluster, Fleet, NodeView, Phase, Pool};
use crate::planner::memory::machine_memory_mut;
use crate::planner::suspension::current_rollout_memory;
use crate::planner::{DecisionDraft, actions};

/// Time for which a failure is remembered.
pub(super) const DAY_MS: Millis = 86_400_000;
const MAX_REMEMBERED_FAILURES: usize = 8;

/// Records a failure of the node's machine, at most once per node, and quarantines the machine. Returns true if the
/// failure is new.
pub(super) fn record_failure_and_quarantine(
    fleet: &Fleet<'_>,
    node: &NodeView<'_>,
    since: Millis,
    out: &mut DecisionDraft<'_>,
) -> bool {
    let Some(machine) = node.machine else {
        return false;
    };

    let now = fleet.index.now;
    let policy = &fleet.index.policy;
    let mem = machine_memory_mut(&fleet.index, &machine.system_id, out);
    if mem.failures.iter().any(|t| *t >= since) {
        return false;
    }

    mem.failures.retain(|t| now.saturating_sub(*t) < DAY_MS);
    mem.failures.push(now);
    if mem.failures.len() > MAX_REMEMBERED_FAILURES {
        mem.failures.remove(0);
    }

    let times = 1_u32 << (mem.failures.len() - 1).min(16);
    let s = policy.quarantine_base_s.saturating_mul(times);
    let ms = ms_of(s.min(policy.quarantine_max_s));
    mem.quarantined_until_ms = Some(now.saturating_add(ms));
    true
}

/// Records a failure for each unhealthy node whose machine is released. The drain is too early for this, because it can
/// be cancelled.
pub(crate) fn record_failed_machines(fleet: &Fleet<'_>, out: &mut DecisionDraft<'_>) {
    let grace_ms = ms_of(fleet.index.policy.grace_s);
    let unhealthy = |view: &NodeView<'_>| {
        // A node becomes unhealthy when its etcd member is removed, so use its health at the start of the drain.
        let at_drain = view.suspect_ms.map(|t| t.saturating_add(grace_ms)) <= view.drain_ms;
        view.unhealthy && (view.phase == Phase::Drained || view.phase == Phase::Leaving && at_drain)
    };
    let node = |a: &Action| {
        let cluster = fleet.find_cluster(a.cluster()?)?;
        let pool = cluster.pool(a.pool()?)?;
        Some((cluster, pool, pool.find_node(a.node()?)?))
    };
    let releases = |a: &&Action| matches!(a.verb, Verb::Release { .. });
    let released = out.actions.iter().filter(releases).filter_map(node);
    let failed: Vec<_> = released.filter(|(.., view)| unhealthy(view)).collect();
    for (c, pool, view) in failed {
        if record_failure_and_quarantine(fleet, view, view.drain_ms.unwrap_or(fleet.index.now), out)
        {
            suggest_marking_broken(fleet, c, pool, view, out);
        }
    }
}

/// Remembers a caller's exclusion, which the caller may stop reporting once the machine is free.
pub(super) fn remember_exclusion(fleet: &Fleet<'_>, m: &Machine, out: &mut DecisionDraft<'_>) {
    let excluded = m.excluded.as_ref();
    let Some(excluded) = excluded.filter(|exclusion| fleet.index.now < exclusion.until_ms) else {
        return;
    };
    let mem = machine_memory_mut(&fleet.index, &m.system_id, out);
    mem.quarantined_until_ms = mem.quarantined_until_ms.max(Some(excluded.until_ms));
    mem.excluded = Some(excluded.why.clone());
}

/// Lifts quarantines if a revision failed on two machines and had no success in 24 hours, because the revision is then
/// at fault. Otherwise, reports machines that fail repeatedly.
pub(super) fn lift_quarantines(fleet: &Fleet<'_>, out: &mut DecisionDraft<'_>) {
    let now = fleet.index.now;
    let succeeded = |node: &NodeView<'_>| {
        let lately = |t| now.saturating_sub(t) < DAY_MS;
        node.at_target && node.phase == Phase::Active && node.joined_ms.is_some_and(lately)
    };

    for cluster in &fleet.clusters {
        for pool in &cluster.pools {
            let rollout = current_rollout_memory(out, pool);
            let since = rollout.map_or(now, |r| r.started_ms);
            let failed = rollout.map(|r| r.failed_machines.clone());
            let failed = failed.unwrap_or_default();

            // Consecutive failures on different machines point to a common cause, not to broken machines.
            if failed.len() < 2 {
                for node in pool.nodes_in_phase(Phase::Discarded) {
                    suggest_marking_broken(fleet, cluster, pool, node, out);
                }
                continue;
            }

            if pool.nodes.iter().any(succeeded) {
                continue;
            }

            for id in &failed {
                if let Some(m) = out.memory.machines.get_mut(id) {
                    if m.excluded.is_none() {
                        m.quarantined_until_ms = None;
                    }
                    // Forget the machine's failures once the node is gone.
                    let mut discarded = pool.nodes_in_phase(Phase::Discarded);
                    let is_failing = discarded.any(|node| node.system_id() == Some(id));
                    m.failures.retain(|t| *t < since || is_failing);
                }
            }
        }
    }
}

/// Suggests marking a machine as broken when a new failure reaches `suggest_broken_after`.
fn suggest_marking_broken(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    pool: &Pool<'_>,
    node: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let Some(id) = node.system_id() else { return };
    let last = |memory: &Memory| memory.machines.get(id)?.failures.last().copied();
    let is_new =
        last(&out.memory) == Some(fleet.index.now) && last(fleet.index.memory) != last(&out.memory);
    let failures = out.memory.machines.get(id).map_or(0, |m| m.failures.len());
    if is_new && to_u32(failures) >= fleet.index.policy.suggest_broken_after {
        let args = facts! {"system_id": id, "failures": failures};
        let pool = &pool.spec.id;
        let code = "SuggestMarkBroken";
        out.add_action(actions::notify(cluster.id, pool, id, code, args));
    }
}
