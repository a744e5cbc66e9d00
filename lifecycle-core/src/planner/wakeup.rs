//! Computes the next wake-up time from all deadlines and timers.
use crate::prelude::*;
use crate::{ConditionCode, Millis, Verb, ms_of};

use crate::fleet::phase::{effective_drain_deadline_s, join_deadline};
use crate::fleet::{Cluster, Fleet, NodeView, Phase, Pool, remediation, returning};
use crate::planner::{DecisionDraft, actions};

pub(crate) fn schedule_cluster_wakeups(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    for pool in &cluster.pools {
        for view in &pool.nodes {
            schedule_node_wakeup(fleet, cluster, pool, view, out);
        }
        if pool.outdated > 0
            && let Some(until) = pool.hold_off_ms
        {
            out.schedule_wakeup(until);
        }
    }
}

fn schedule_node_wakeup(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    pool: &Pool<'_>,
    view: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let index = &fleet.index;
    // The caller runs the health check and owns its deadline.
    let is_watched = view.not_ready_reason().is_some();
    let ends = match view.phase {
        Phase::Joining | Phase::Suspect if is_watched => return out.schedule_poll(),
        Phase::Allocated | Phase::Deploying | Phase::Joining => [
            settle_end_ms(fleet, view),
            join_deadline(index, view, view.phase),
        ],
        Phase::Draining => {
            let s =
                effective_drain_deadline_s(index, pool.spec, view).min(pool.spec.drain_deadline_s);
            [view.drain_ms.map(|t| t.saturating_add(ms_of(s))), None]
        }
        Phase::Returning => {
            if !view.stuck
                && let Some(m) = view.machine
            {
                out.schedule_wakeup(returning::release_deadline_ms(index, m, pool.spec.erase));
            }
            return;
        }
        Phase::Suspect => {
            let cycle = remediation::power_cycle_due_ms(index, view);
            [view.grace_period_end_ms(index), cycle]
        }
        Phase::Recovering => {
            let key = crate::cluster_pool_key(cluster.id, view.id);
            let mem = out.memory.nodes.get(&key);
            [remediation::repair_step_end_ms(index, mem), None]
        }
        _ => return,
    };

    for at in ends.into_iter().flatten().filter(|at| index.now < *at) {
        out.schedule_wakeup(at);
    }
}

/// Returns the time at which a node will have been Ready for `settle_s`.
fn settle_end_ms(fleet: &Fleet<'_>, node: &NodeView<'_>) -> Option<Millis> {
    let ready = node.observed.filter(|n| n.ready.is_true());
    let since = ready.and_then(|n| n.ready_since_ms);
    since.map(|t| t.saturating_add(ms_of(fleet.index.policy.settle_s)))
}

/// Reports pending actions that are past their deadline. They still count as pending.
pub(crate) fn report_overdue_actions(fleet: &Fleet<'_>, out: &mut DecisionDraft<'_>) {
    let t = &fleet.index.policy.timings;
    for p in &fleet.index.pending {
        let step = match p.action.verb {
            Verb::Deploy { .. } => t.deploy,
            Verb::Drain { .. } | Verb::CancelDrain { .. } => t.drain,
            Verb::RemoveEtcdMember { .. } | Verb::MoveEtcdLeader { .. } => t.remove,
            Verb::Release { .. } => t.release,
            Verb::PowerOn { .. } | Verb::PowerCycle { .. } => t.power,
            _ => t.allocate,
        };

        let due = p.issued_ms.saturating_add(ms_of(step.deadline_s));
        if fleet.index.now < due {
            out.schedule_wakeup(due);
            continue;
        }

        out.schedule_poll();
        let action = &p.action;
        let id = p.action.id.as_str();
        let cluster = action.cluster().unwrap_or("");
        if !cluster.is_empty() {
            out.add_condition(cluster, ConditionCode::PendingStuck, facts! {"id": id});
        }

        let pool = action.pool().unwrap_or("");
        let node = action.node().unwrap_or("");
        let code = "PendingStuck";
        let args = facts! {"id": id, "issued_ms": p.issued_ms};
        out.add_action(actions::notify(cluster, pool, node, code, args));
    }
}
