//! Lifecycle states for nodes (rule 3.4): derives the phase from the observation in every decision. Phases are never
//! stored.
use crate::{
    ClusterSpec, DrainBy, DrainState, Etcd, MachineStatus, Maintenance, Millis, OnDrainDeadline,
    Planner, PoolSpec, ms_of,
};

use crate::fleet::etcd::NodeContext;
use crate::fleet::node::NodeOverride;
use crate::fleet::{NodeView, Phase, WorldIndex, remediation};

/// Returns the time at which a new node in this phase counts as failed. The step deadlines add up from its allocation.
pub(crate) fn creation_deadline(
    index: &WorldIndex<'_>,
    created_ms: Millis,
    phase: Phase,
) -> Millis {
    let t = &index.policy.timings;
    let mut s = t.allocate.deadline_s;
    if phase != Phase::Allocated && phase != Phase::Planned {
        s = s.saturating_add(t.deploy.deadline_s);
    }
    if phase == Phase::Joining {
        let joins = t.join.deadline_s.saturating_add(t.settle.deadline_s);
        s = s.saturating_add(joins);
    }
    created_ms.saturating_add(ms_of(s))
}

/// Returns the creation deadline of a node without `joined_ms`, which may be an old node that the caller has just found.
pub(crate) fn join_deadline(
    index: &WorldIndex<'_>,
    node: &NodeView<'_>,
    phase: Phase,
) -> Option<Millis> {
    if lacks_creation_time(index, node) {
        return None;
    }

    let deadline = creation_deadline(index, node.created_ms, phase);
    let changed_ms = node.observed.and_then(|observed| observed.ready_since_ms);
    Some(match changed_ms {
        // It has outlived that deadline, so it is restarting rather than joining for the first time.
        Some(changed_ms) if phase == Phase::Joining && changed_ms > deadline => {
            changed_ms.saturating_add(ms_of(index.policy.timings.join.deadline_s))
        }
        _ => deadline,
    })
}

/// An omitted `created_ms` is 0, which is a real time only on the clock of a simulation.
pub(crate) fn lacks_creation_time(index: &WorldIndex<'_>, node: &NodeView<'_>) -> bool {
    const YEAR_2000_MS: Millis = 946_684_800_000;
    node.created_ms == 0 && index.now > YEAR_2000_MS
}

/// Derives a node's phase and health. `view` must already have its identity, machine, etcd member and drain.
pub(crate) fn derive_phase_and_health(
    snapshot: &WorldIndex<'_>,
    c: &NodeContext<'_>,
    view: &mut NodeView<'_>,
) {
    let Some(node) = view.observed else {
        view.phase = Phase::Planned;
        return;
    };
    let now = snapshot.now;
    let is_ready = node.ready.is_true();
    let is_member = c.is_cp && c.etcd == Etcd::Stacked;
    let member_well = !is_member || (c.view.is_fresh() && view.is_healthy_voter());
    let settle_ms = ms_of(snapshot.policy.settle_s);
    let is_long_ago = |t: Millis| now.saturating_sub(t) >= settle_ms;
    view.settled = is_ready && node.ready_since_ms.is_none_or(is_long_ago) && member_well;

    let member_down =
        c.health_depends_on_etcd() && !view.member.is_some_and(|m| m.healthy.is_true());
    let mut mem = None;
    if (!is_ready || member_down) && view.is_joined() {
        mem = snapshot.node_memory(c.cluster, view.id);
        let remembered = mem.and_then(|m| m.suspect_since_ms).unwrap_or(now);
        let reported = if is_ready { None } else { node.ready_since_ms };
        view.suspect_ms = Some(remembered.min(reported.unwrap_or(now)));
    }
    let suspect = view.suspect_ms.is_some();
    let step_runs = suspect && remediation::is_repair_step_running(snapshot, mem);
    view.unhealthy = view.grace_period_end_ms(snapshot).is_some_and(|t| now >= t)
        && !step_runs
        && !view.is_taken_out_of_service()
        && remediation::next_repair_step(snapshot, c, view, mem).is_none();

    view.phase = compute_node_phase(
        snapshot,
        c,
        view,
        suspect,
        step_runs,
        is_ready && member_well,
    );
    view.avail = view.phase == Phase::Active
        && is_ready
        && !view.is_taken_out_of_service()
        && !node.facts.unusable;
}

fn compute_node_phase(
    index: &WorldIndex<'_>,
    cluster: &NodeContext<'_>,
    node: &NodeView<'_>,
    suspect: bool,
    step_runs: bool,
    is_settling: bool,
) -> Phase {
    let at_rest = match (suspect, step_runs) {
        (true, true) => Phase::Recovering,
        (true, false) => Phase::Suspect,
        (false, _) => Phase::Active,
    };

    let Some(machine) = node.machine else {
        return node.left_alone.map_or(Phase::Gone, |_| at_rest);
    };
    if machine.status.is_returning() {
        return Phase::Returning;
    }

    let drained_out =
        node.drain_ms.is_some() && cluster.health_depends_on_etcd() && node.member.is_none();
    if index.is_releasing(machine) || drained_out {
        return Phase::Leaving;
    }

    if !node.is_joined() {
        let step = match machine.status {
            s if s.is_allocated() && !node.deploys => Phase::Allocated,
            s if s.is_allocated() || s == MachineStatus::Deploying => Phase::Deploying,
            _ => Phase::Joining,
        };
        let late = !is_settling
            && join_deadline(index, node, step).is_some_and(|at_ms| index.now >= at_ms);
        let failed =
            machine.status == MachineStatus::FailedDeployment || node.failure_reason().is_some();
        let is_given_up = !node.settled && (failed || late && node.not_ready_reason().is_none());
        return if is_given_up { Phase::Discarded } else { step };
    }

    if let Some(started) = node.drain_ms {
        let for_ms = index.now.saturating_sub(started);
        let is_kept = !node.is_power_state_known()
            && node
                .engine_drain()
                .is_some_and(|d| d.state == DrainState::Blocked);
        let cut_off = node.unhealthy
            && !is_kept
            && for_ms >= ms_of(effective_drain_deadline_s(index, cluster.pool, node));
        return if cut_off || is_drained(index, cluster.pool, node) {
            Phase::Drained
        } else {
            Phase::Draining
        };
    }

    at_rest
}

/// Returns whether the engine's drain has finished, or has passed its deadline with `on_drain_deadline: force`.
pub(crate) fn is_drained(index: &WorldIndex<'_>, pool: &PoolSpec, node: &NodeView<'_>) -> bool {
    let may_force = pool.on_drain_deadline == OnDrainDeadline::Force;
    let is_late = |t: Millis| index.now.saturating_sub(t) >= ms_of(pool.drain_deadline_s);
    node.engine_drain()
        .is_some_and(|d| d.state == DrainState::Done)
        || (may_force && node.drain_ms.is_some_and(is_late))
}

/// Returns the drain deadline in seconds. It is short for an unhealthy node with a known power state, whose pods are
/// already down.
pub(crate) fn effective_drain_deadline_s(
    index: &WorldIndex<'_>,
    pool: &PoolSpec,
    node: &NodeView<'_>,
) -> u32 {
    if node.unhealthy && node.is_power_state_known() {
        index.policy.bad_drain_s
    } else {
        pool.drain_deadline_s
    }
}

/// Rule 3.5.1: returns any override by an operator or the caller. A cordon from the engine's own drain is not an
/// override.
pub(crate) fn find_node_override<'a>(
    index: &WorldIndex<'_>,
    cluster: &ClusterSpec,
    view: &NodeView<'a>,
) -> Option<NodeOverride<'a>> {
    let node = view.observed?;
    let machine = view.machine;
    if node.maintenance == Maintenance::Locked || machine.is_some_and(|m| m.locked) {
        return Some(NodeOverride::in_service("locked", "unlock the machine"));
    }
    if let Some(why) = &node.must_stay {
        let back = "resolve the reason why the node is being kept";
        return Some(NodeOverride::in_service(why, back));
    }

    // Cluster API replaces a node regardless of operator overrides.
    if !view.is_joined() || index.planner != Planner::Engine {
        return None;
    }

    let tag = &index.policy.maintenance_tag;
    // A node that is no longer Ready is assumed to be powered off already.
    let pool = || cluster.pool(&node.pool);
    let is_empty = || !view.ready().is_true() || pool().is_some_and(|p| is_drained(index, p, view));
    let must_leave = || node.must_go.is_some() || pool().is_none_or(|p| p.size == 0);
    let leaves_after_failed_tests = || view.has_failed_callers_tests() && must_leave();
    let is_cordoned_by_user = node.cordoned && view.drain_ms.is_none() && !view.pending;

    Some(if node.maintenance == Maintenance::Cordoned {
        NodeOverride::out_of_service("in maintenance", "take the node out of maintenance")
    } else if node.drain.by == DrainBy::Operator {
        NodeOverride::out_of_service("drained by an operator", "uncordon the node")
    } else if let Some(why) = &node.out_of_service {
        let remedy =
            "wait until the machine is back in service, or repeat the command that has stopped";
        NodeOverride::out_of_service(why, remedy)
    } else if machine.is_some_and(|m| m.status.is_maintenance()) && !leaves_after_failed_tests() {
        NodeOverride::out_of_service(
            "in maintenance in MAAS",
            "return the machine to the Deployed state in MAAS",
        )
    } else if machine.is_some_and(|m| m.tags.contains(tag)) {
        NodeOverride::out_of_service(
            "tagged for maintenance in MAAS",
            "remove the maintenance tag from the machine",
        )
    } else if view.is_maintenance_requested && is_empty() {
        NodeOverride::out_of_service("drained for a requested maintenance", "end the maintenance")
    } else if is_cordoned_by_user {
        NodeOverride::out_of_service("cordoned", "uncordon the node")
    } else {
        return None;
    })
}
