//! Worker rules W-a to W-g: remove surplus nodes, replace unhealthy nodes, create missing nodes, then run the rolling
//! update.
use crate::prelude::*;
use crate::{ConditionCode, Power, Strategy, UnblockKind, Verb, ms_of};

use crate::disruption::DisruptionDenial;
use crate::fleet::capacity::creatable_node_count;
use crate::fleet::etcd::QuorumState;
use crate::fleet::node::{count_nodes, filter_nodes};
use crate::fleet::pool::{RemovalPriority, allows_contract_first_fallback};
use crate::fleet::{Fleet, NodeView, Phase, Pool};
use crate::planner::creation::{control_plane_busy_reason, version_skew_reason};
use crate::planner::demand::class;
use crate::planner::{DecisionDraft, Demand, Reason, Rule, RuleContext, housekeeping, suspension};

/// Applies rules W-a to W-f to every worker pool. W-g runs after allocation.
pub(crate) fn apply_worker_rules(
    fleet: &Fleet<'_>,
    cluster_at: usize,
    out: &mut DecisionDraft<'_>,
) {
    out.turns = pools_allowed_to_update(fleet, cluster_at, out);
    let pools = RuleContext::for_all_pools(fleet, &fleet.clusters[cluster_at]);
    for at in pools.filter(|at| !at.pool.is_cp) {
        let drains = finish_drains_and_scale_down(&at.with_rule(Rule::GiveWorkersBack), out);
        let drains =
            replace_unhealthy_node(&at.with_rule(Rule::ReplaceUnhealthyWorker), drains, out);
        create_missing_nodes(&at.with_rule(Rule::CreateMissingWorkers), out);
        let drains = drain_for_maintenance(&at.with_rule(Rule::EmptyForMaintenance), drains, out);
        if at.update_waits_for_window() && !suspension::is_suspended(out, at.pool) {
            at.with_rule(Rule::ReplaceOutdatedWorkers)
                .explain_closed_window(out);
        }
        if at.pool.outdated > 0 && may_update_now(&at.with_rule(Rule::WaitForTurn), out) {
            create_before_removing(&at.with_rule(Rule::CreateWorkerBeforeRemoving), out);
            let at = at.with_rule(Rule::ReplaceOutdatedWorkers);
            drain_outdated_nodes(&at, drains, at.pool.unavailable, out);
        }
    }
}

/// W-g: drains one node as Contract First would, if the pool got no spare machine and is otherwise idle.
pub(crate) fn try_contract_first(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> bool {
    let pool = at.pool;
    let at = at.with_rule(Rule::ContractWithoutSpare);
    let moves = |node: &NodeView<'_>| {
        matches!(node.phase, Phase::Returning | Phase::Leaving)
            || node.phase.is_creating()
            || node.phase.is_draining()
    };
    let expands =
        pool.spec.strategy == Strategy::ExpandFirst && allows_contract_first_fallback(pool.spec);
    if !expands || pool.nodes.iter().any(moves) {
        return false;
    }
    let before = out.actions.len();
    drain_outdated_nodes(&at, 0, 1, out);
    at.explain_fallback(before, out)
}

impl RuleContext<'_, '_> {
    /// Returns whether the node still has a reason to be removed. In a surplus, unhealthy and outdated nodes go first.
    pub(crate) fn has_removal_reason(
        &self,
        node: &NodeView<'_>,
        is_surplus: bool,
        out: &DecisionDraft<'_>,
    ) -> bool {
        let is_unwanted = |y: &NodeView<'_>| y.unhealthy || y.outdated;
        let other = |y: &NodeView<'_>| {
            let may_go = y.phase.is_live_and_not_draining() && y.left_alone.is_none();
            y.id != node.id
                && is_unwanted(y)
                && may_go
                && !suspension::is_protected_from_drain(out, self.pool, y)
        };
        let is_spare = || is_surplus && !self.pool.nodes.iter().any(other);
        let must_leave = || is_unwanted(node) || node.is_maintenance_requested || is_spare();
        !self.cluster.spec.paused && node.left_alone.is_none() && must_leave()
    }

    /// Returns whether too few nodes are available without this draining node.
    pub(crate) fn is_needed_for_availability(&self, node: &NodeView<'_>) -> bool {
        // A maintenance may make at least as many nodes unavailable as the rolling update strategy allows.
        let floor = if node.is_maintenance_requested {
            self.pool.floor.min(self.min_available_in_maintenance())
        } else {
            self.pool.floor
        };
        self.pool.avail < floor && node.ready().is_true()
    }

    /// Counts unhealthy nodes that cannot be removed yet. They count as missing, so that replacements are created.
    fn count_unremovable_unhealthy(&self, out: &DecisionDraft<'_>) -> u32 {
        let index = &self.fleet.index;
        // A node under an operator's override is not replaced.
        let is_lost = |node: &NodeView<'_>| {
            node.unhealthy && node.phase.is_live() && node.left_alone.is_none()
        };

        if out.is_breaker_open {
            // No machine is power-cycled while the breaker is open, so a node counts as lost once its grace period
            // ends. A machine that is off is still powered on.
            let is_on = |node: &NodeView<'_>| node.machine.is_some_and(|m| m.power != Power::Off);
            let had_time = |node: &NodeView<'_>| {
                node.grace_period_end_ms(index)
                    .is_some_and(|t| index.now >= t)
            };
            let in_vain = |node: &NodeView<'_>| {
                node.phase == Phase::Suspect
                    && node.left_alone.is_none()
                    && is_on(node)
                    && had_time(node)
            };
            return count_nodes(&self.pool.nodes, |node| is_lost(node) || in_vain(node));
        }

        // The limit holds back only drains that have not started.
        let none_goes = self.count_unhealthy() > self.max_unhealthy_count()
            && self
                .pool
                .first_removal_candidate(|node| node.unhealthy)
                .is_some();
        let must_leave =
            |node: &NodeView<'_>| is_lost(node) && (none_goes || !node.is_power_state_known());
        count_nodes(&self.pool.nodes, must_leave)
    }

    /// Counts the nodes that remain available after the drains decided so far.
    fn count_available_after_drains(&self, out: &DecisionDraft<'_>) -> u32 {
        let drained = out.drained_nodes(&self.pool.spec.id);
        let going = drained.filter(|id| self.pool.find_node(id).is_some_and(|node| node.avail));
        self.pool.avail.saturating_sub(to_u32(going.count()))
    }

    fn count_unhealthy(&self) -> u32 {
        let is_unhealthy = |node: &NodeView<'_>| node.unhealthy && node.phase.is_live();
        count_nodes(&self.pool.nodes, is_unhealthy)
    }

    /// Returns the maximum number of unhealthy nodes at which the engine still removes one.
    fn max_unhealthy_count(&self) -> u32 {
        self.pool.spec.max_unhealthy.down(self.pool.size).max(1)
    }

    /// Returns whether a surplus node may be drained without leaving the cluster short of workers. The drain waits if
    /// another pool is about to add capacity.
    fn drain_keeps_enough_workers(&self, out: &DecisionDraft<'_>) -> bool {
        let workers = self.cluster.workers();
        let going = to_u32(out.count_drains());
        let sum = |of: fn(&Pool<'_>) -> u32| workers.iter().map(of).fold(0, u32::saturating_add);
        let left = sum(|p| p.avail).saturating_sub(going.saturating_add(1));
        if left >= sum(|p| p.size) {
            return true;
        }
        let is_short = |p: &&Pool<'_>| p.avail < p.size;
        let comes = |p: &Pool<'_>| {
            p.creating > 0
                || p.find_unusable_node().is_some()
                || creatable_node_count(self.fleet, &out.memory, self.cluster, p) > 0
        };
        let leaves = |node: &NodeView<'_>| {
            node.phase.is_draining()
                || matches!(node.phase, Phase::Leaving | Phase::Returning) && !node.stuck
        };
        let waits = workers.iter().filter(is_short).any(comes)
            || going > 0
            || workers.iter().any(|p| p.nodes.iter().any(leaves));
        !waits
    }

    /// Explains that the pool must wait for its turn, and returns false.
    fn explain_update_wait(
        &self,
        text: &str,
        facts: crate::Args,
        kind: UnblockKind,
        out: &mut DecisionDraft<'_>,
    ) -> bool {
        out.waiting.insert(self.pool.number);
        out.explain_waiting(
            self.pool_subject_and_rule(),
            text,
            facts.clone(),
            (kind, facts),
        );
        false
    }
}

/// W-a: re-checks drains, removes drained nodes and scales down, regardless of whose turn it is. Returns the number of
/// draining nodes.
fn finish_drains_and_scale_down(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> u32 {
    let pool = at.pool;
    let mut drains = pool.draining;
    for node in filter_nodes(&pool.nodes, |node| node.phase.is_draining()) {
        // A suspended pool has no use for a surge node that was reclaimed.
        let idle = pool.live > pool.size && suspension::is_suspended(out, pool);
        if !at.has_removal_reason(node, idle || pool.has_surplus_if_kept(node), out) {
            at.cancel_node_drain(node, Reason::NotNeeded, out);
        } else if at.is_needed_for_availability(node) {
            at.cancel_node_drain(node, Reason::TooFew, out);
        } else if at.waits_for_window(node) {
            at.cancel_node_drain(node, Reason::WindowClosed, out);
        } else if node.phase == Phase::Drained {
            at.advance_removal(node, out);
        }
    }

    if at.cluster.spec.paused {
        return drains;
    }

    let keep = pool.size_while_rolling();
    let mut staying = pool
        .staying
        .saturating_sub(at.count_unremovable_unhealthy(out));
    let mut unborn = filter_nodes(&pool.nodes, |node| {
        let is_begun = node.phase.is_creating() && node.phase != Phase::Planned;
        is_begun && !node.pending && node.left_alone.is_none()
    });
    unborn.stable_sort_by_key(|node| core::cmp::Reverse((node.created_ms, node.id)));
    let unborn = unborn
        .into_iter()
        .map(|node| (RemovalPriority::default(), node));
    for node in pool.sort_by_fullest_domain(unborn.collect()) {
        if staying <= keep {
            break;
        }
        housekeeping::release_unless_locked(at, node, out);
        staying -= 1;
    }

    if staying <= keep {
        return drains;
    }

    let mut avail = pool.avail;
    let mut waits = false;
    let mut is_passed_over = false;
    let mut is_window_closed = false;
    for node in
        pool.removal_candidates(|node| !suspension::is_protected_from_drain(out, pool, node))
    {
        if staying <= keep {
            break;
        }
        match at.check_disruption(node, drains, avail, pool.size) {
            Ok(()) => {}
            Err(DisruptionDenial::TooFewAvailable) => {
                is_passed_over = true;
                continue;
            }
            Err(DisruptionDenial::OutsideWindow(_)) => {
                is_window_closed = true;
                is_passed_over = true;
                continue;
            }
            Err(_) => break,
        }

        // A node that must be removed first cannot be removed yet, so the next decision would cancel this drain.
        if is_passed_over && !at.has_removal_reason(node, true, out) {
            continue;
        }
        if node.avail && !at.drain_keeps_enough_workers(out) {
            waits = true;
            break;
        }

        at.start_drain(node, Reason::Surplus, out);
        avail -= u32::from(node.avail);
        staying -= 1;
        drains += 1;
    }

    if is_window_closed {
        if !at.update_waits_for_window() {
            at.explain_closed_window(out);
        }
    } else if waits && !at.explain_unusable_node(at.cluster.workers(), out) {
        let text =
            "the scale-down is waiting until the cluster's other pools can take over the workloads";
        out.explain_waiting(
            at.pool_subject_and_rule(),
            text,
            facts! {},
            UnblockKind::Node,
        );
        out.waiting.insert(pool.number);
    } else if staying > keep && drains == 0 {
        let mut held = pool
            .nodes
            .iter()
            .filter(|node| node.phase.is_live_and_not_draining());
        if let Some((node, left_alone)) = held.find_map(|node| Some((node, node.left_alone?))) {
            let text = "cannot scale down: {node} is {why}";
            let facts = facts! {NODE: node.id, WHY: left_alone.why};
            out.explain_needs_operator(at.pool_subject_and_rule(), text, facts, left_alone.back);
        }
    }

    drains
}

/// W-b: drains one unhealthy node at a time, unless more than `max_unhealthy` are unhealthy.
fn replace_unhealthy_node(
    at: &RuleContext<'_, '_>,
    drains: u32,
    out: &mut DecisionDraft<'_>,
) -> u32 {
    let pool = at.pool;
    if at.cluster.spec.paused || !at.fleet.index.policy.remediation {
        return drains;
    }
    let Some(first) = pool.first_removal_candidate(|node| node.unhealthy) else {
        return drains;
    };

    let unhealthy = at.count_unhealthy();
    let limit = at.max_unhealthy_count();
    if unhealthy > limit {
        let facts = facts! {WHY: "MaxUnhealthy", "unhealthy": unhealthy, "limit": limit};
        at.add_cluster_condition(ConditionCode::CannotRemediate, &facts, out);
        let text = "automatic replacement is on hold: {unhealthy:node is|nodes are} unhealthy, and the limit is {limit}";
        let todo = "find out why the nodes failed, and repair them";
        out.explain_needs_operator(at.pool_subject_and_rule(), text, facts, todo);
        return drains;
    }

    let is_busy = |node: &NodeView<'_>| node.unhealthy && node.phase.is_draining();
    if pool.nodes.iter().any(is_busy) || at.check_disruption(first, drains, pool.avail, 0).is_err()
    {
        return drains;
    }

    at.start_drain(first, Reason::Unhealthy, out);
    drains + 1
}

/// W-c: creates nodes if the pool is below its size.
fn create_missing_nodes(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) {
    let pool = at.pool;
    let lost = at.count_unremovable_unhealthy(out);
    let live = pool.live - lost;
    if at.cluster.spec.paused || live >= pool.size {
        return;
    }

    if at.cluster.etcd.view == QuorumState::Uninitialised {
        let text = "workers are waiting for the first control-plane node";
        out.explain_waiting(
            at.pool_subject_and_rule(),
            text,
            facts! {},
            UnblockKind::ControlPlane,
        );
        out.waiting.insert(pool.number);
        return;
    }

    if !at.check_creation_allowed(out) {
        return;
    }

    let room = pool.machine_limit().saturating_sub(pool.held - lost);
    let need = (pool.size - live).min(room);
    if need == 0 {
        at.explain_wait_for_release(out);
    }
    out.add_demands(Demand::repeat_capped(&at.fleet.index, need, |i| {
        let live = live.saturating_add(i);
        at.new_demand(class::for_missing_node(at.cluster, pool, live))
    }));
}

/// M-1: drains nodes for a requested maintenance.
fn drain_for_maintenance(
    at: &RuleContext<'_, '_>,
    mut drains: u32,
    out: &mut DecisionDraft<'_>,
) -> u32 {
    let mut avail = at.count_available_after_drains(out);
    for node in at
        .pool
        .removal_candidates(|node| node.is_maintenance_requested)
    {
        if let Err(denial) =
            at.check_disruption(node, drains, avail, at.min_available_in_maintenance())
        {
            if denial == DisruptionDenial::TooFewAvailable {
                at.explain_min_available(node, at.min_available_in_maintenance(), out);
            }
            break;
        }
        avail -= u32::from(node.avail);
        at.start_drain(node, Reason::CalledFor, out);
        drains += 1;
    }
    drains
}

/// W-d: returns whether the pool may update now. The control plane goes first, then the worker pools in order.
fn may_update_now(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> bool {
    let pool = at.pool;
    let index = &at.fleet.index;
    if pool.target.is_none() {
        return false;
    }

    if let Some(why) = control_plane_busy_reason(at.cluster, at.names()) {
        let text = "outdated workers are waiting for the control plane: {why}";
        return at.explain_update_wait(text, facts! {WHY: why}, UnblockKind::ControlPlane, out);
    }

    // The control plane has settled, so a skipped node is holding the version back. Only an operator can resolve this.
    if let Some(why) = version_skew_reason(at.cluster, pool.target.and_then(|t| t.version)) {
        out.waiting.insert(pool.number);
        let todo = "unlock the outdated control-plane node, or choose another Kubernetes version";
        out.explain_needs_operator(at.pool_subject_and_rule(), "{why}", facts! {WHY: why}, todo);
        return false;
    }

    if at.cluster.spec.paused {
        return false;
    }
    if suspension::is_suspended(out, pool) {
        at.explain_suspended(out);
        return false;
    }

    let last_joined = pool.nodes.iter().filter_map(|node| node.joined_ms).max();
    let interval_s = pool.spec.node_repave_interval_s;
    let until = last_joined.map_or(i64::MIN, |t| t.saturating_add(ms_of(interval_s)));
    if interval_s > 0 && index.now < until {
        out.schedule_wakeup(until);
        let text = "waiting for `node_repave_interval_s` to pass before the next node is replaced";
        return at.explain_update_wait(text, facts! {AT_MS: until}, UnblockKind::Time, out);
    }

    // A pool removes its surplus nodes even out of turn, because the updating pool may need their machines.
    let first: Vec<_> = out
        .turns
        .iter()
        .map(|index| at.cluster.pools[*index].spec.id.as_str())
        .collect();
    let may_roll = pool.staying > pool.size || first.contains(&pool.spec.id.as_str());
    if !may_roll && !only_waits_for_machine(at, out) {
        let text = "waiting for the rolling update of {pools} to finish";
        return at.explain_update_wait(text, facts! {"pools": first}, UnblockKind::Node, out);
    }

    true
}

/// Returns the indexes of the worker pools whose turn it is. A pool that is only waiting does not block others.
fn pools_allowed_to_update(
    fleet: &Fleet<'_>,
    cluster_at: usize,
    out: &DecisionDraft<'_>,
) -> Vec<usize> {
    let cluster = &fleet.clusters[cluster_at];
    let mut outdated: Vec<_> = RuleContext::for_all_pools(fleet, cluster)
        .filter(|context| !context.pool.is_cp && context.pool.outdated > 0)
        .collect();
    // A pool that waits for a window must not delay a repair in another pool.
    outdated.stable_sort_by_key(|context| {
        (
            context.update_waits_for_window(),
            cluster.spec.update_order_index(&context.pool.spec.id),
        )
    });

    let rolling = outdated.iter().filter(|context| {
        !suspension::is_suspended(out, context.pool) && !only_waits_for_machine(context, out)
    });
    rolling
        .take(to_usize(fleet.index.policy.max_pools_rolling.max(1)))
        .map(|context| context.pool_at)
        .collect()
}

/// Returns whether the pool is idle and cannot proceed until it gets a machine.
fn only_waits_for_machine(at: &RuleContext<'_, '_>, out: &DecisionDraft<'_>) -> bool {
    let pool = at.pool;
    let moves = |node: &NodeView<'_>| {
        !node.is_fully_removed()
            && (node.phase.is_creating() || !node.phase.is_live_and_not_draining())
    };
    let steps_back = pool.unavailable > 0 || allows_contract_first_fallback(pool.spec);
    let comes_back = |node: &NodeView<'_>| node.outdated && at.can_reuse_own_machine(node, out);
    pool.staying <= pool.size
        && !pool.nodes.iter().any(moves)
        && creatable_node_count(at.fleet, &out.memory, at.cluster, pool) == 0
        && !(steps_back && pool.nodes.iter().any(comes_back))
}

/// W-e: creates surge nodes before outdated nodes are removed.
fn create_before_removing(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) {
    let pool = at.pool;
    let left_alone = |node: &NodeView<'_>| {
        node.left_alone.is_some() && !node.up_to_date && node.phase.is_live_and_not_draining()
    };
    let is_returning = |node: &NodeView<'_>| {
        node.phase.is_draining()
            && out.current_cluster_actions().iter().any(
                |action| matches!(&action.verb, Verb::CancelDrain { node: id } if id == node.id),
            )
    };
    let is_done = |node: &NodeView<'_>| {
        node.up_to_date && (node.phase.is_live_and_not_draining() || is_returning(node))
    };
    let locked_old = count_nodes(&pool.nodes, left_alone);
    let at_target = count_nodes(&pool.nodes, is_done);
    let wanted = pool.size.saturating_sub(locked_old);

    // Count the nodes that W-c requested in this decision as if they existed.
    let own = |d: &&Demand| d.cluster_at == at.cluster.number && d.pool_at == at.pool_at;
    let own_demands = out.demands.iter().rev().take_while(own);
    let refill = own_demands.fold(0_u32, |n, d| n.saturating_add(d.more).saturating_add(1));
    let left = |most: u32, taken: u32| most.saturating_sub(taken.saturating_add(refill));
    let room = left(pool.max_live_nodes(), pool.live)
        .min(left(pool.machine_limit(), pool.held))
        .min(left(pool.max_parallel_replacements(), pool.creating))
        .min(left(wanted, at_target));

    let surge = |_| at.new_demand(class::WORKER_SURGE);
    out.add_demands(Demand::repeat_capped(&at.fleet.index, room, surge));

    let held_back = room == 0
        && pool.surge > 0
        && pool.live < pool.max_live_nodes()
        && pool.creating == 0
        && at_target < wanted
        && refill == 0;
    if held_back && pool.held >= pool.machine_limit() {
        at.explain_wait_for_release(out);
    }
}

/// W-f: drains outdated nodes, starting with the unavailable ones.
fn drain_outdated_nodes(
    at: &RuleContext<'_, '_>,
    mut drains: u32,
    unavailable: u32,
    out: &mut DecisionDraft<'_>,
) {
    let pool = at.pool;
    if at.update_waits_for_window() || at.explain_if_drain_delayed(out) {
        return;
    }

    let mut avail = at.count_available_after_drains(out);
    let mut staying = pool.staying;
    let needs_surge_first = unavailable == 0 && staying <= pool.size;
    if drains >= pool.max_parallel_replacements() || needs_surge_first {
        return;
    }

    // A node with no machine for its replacement waits, without blocking the other nodes.
    let mut free = if unavailable == 0 {
        0
    } else {
        creatable_node_count(at.fleet, &out.memory, at.cluster, pool)
    };
    let may_go = |node: &NodeView<'_>| {
        node.outdated
            && !at.waits_for_window(node)
            && (staying > pool.size || free > 0 || at.can_reuse_own_machine(node, out))
    };

    // Each iteration either drains one node or ends the loop.
    let turns = to_usize(pool.max_parallel_replacements().saturating_sub(drains));
    let victims = {
        let turn = at.replacement_order_key(out);
        pool.first_removal_candidates(turns, &may_go, &|node| (node.avail, turn(node)))
    };
    let replaced: Vec<bool> = victims
        .iter()
        .map(|node| at.can_reuse_own_machine(node, out))
        .collect();

    if victims.is_empty() {
        let outdated = pool.first_removal_candidates(
            1,
            &|node| node.outdated && !at.waits_for_window(node),
            &|node| (node.avail, 0),
        );
        if let Some(node) = outdated.first() {
            at.explain_capacity_loss(node, out);
        }
    }

    // W-a would cancel the drain immediately, so wait for the new node first.
    let short = pool.avail < pool.floor && pool.nodes.iter().any(|node| node.phase.is_creating());
    // If absent nodes alone fill the pool, nothing would replace its last working node.
    let needs_last_node = (1..=pool.absent).contains(&pool.size);
    let floor = pool
        .size
        .saturating_sub(unavailable.max(pool.absent))
        .max(needs_last_node.into());
    for (node, comes_back) in victims.into_iter().zip(replaced) {
        if short && node.ready().is_true() {
            continue;
        }
        if let Err(denial) = at.check_disruption(node, drains, avail, floor) {
            if denial == DisruptionDenial::TooFewAvailable {
                at.explain_min_available(node, floor, out);
            }
            break;
        }

        if staying <= pool.size {
            if unavailable == 0 {
                break;
            }
            if pool.absent >= unavailable {
                at.explain_min_available(node, floor, out);
                break;
            }
            if !comes_back {
                if free == 0 {
                    continue;
                }
                free -= 1;
            }
        }

        let why = if node.avail {
            Reason::Outdated
        } else {
            Reason::OutdatedAnyway
        };
        at.start_drain(node, why, out);
        avail = avail.saturating_sub(u32::from(node.avail));
        staying = staying.saturating_sub(1);
        drains += 1;
    }
}
