//! A model of how Cluster API, and therefore Palette, creates and replaces nodes.
//!
//! The model works on node counts, and does not check in advance whether a machine is available.
//!
//! - The control plane follows the kubeadm control plane provider. Nothing starts while a machine is being created or
//!   deleted. Expand First adds one node before it removes one, and Contract First removes first. etcd leadership is
//!   moved and the member is removed before the machine is released.
//! - Workers follow a MachineDeployment, and are updated after the control plane.
//! - Node phases, removal steps, deletion, abort and force delete are shared with the engine's own planner.
use super::{MachineDeployment, MachineSet, rolling_update};
use crate::fleet::etcd::{QuorumState, has_other_active_node};
use crate::fleet::node::{count_nodes, filter_nodes};
use crate::fleet::{Cluster, ClusterStates, Fleet, NodeView, Phase, Pool, gateway};
use crate::planner::allocator::Allocator;
use crate::planner::creation::{control_plane_busy_reason, is_control_plane_settled};
use crate::planner::demand::class;
use crate::planner::shortage::explain_shortage;
use crate::planner::{DecisionDraft, Demand, Reason, Rule, RuleContext};
use crate::prelude::*;
use crate::{Decision, Planner, State, Strategy, UnblockKind, World, cluster_pool_key};

/// Returns what Cluster API would do next, in the same form as [`decide`](crate::decide()).
#[must_use]
pub fn decide(world: &World) -> Decision {
    crate::decide_by(Planner::ClusterApi, world)
}

/// Plans one cluster that has started provisioning.
pub(crate) fn plan_cluster(fleet: &Fleet<'_>, cluster_at: usize, out: &mut DecisionDraft<'_>) {
    for at in RuleContext::for_all_pools(fleet, &fleet.clusters[cluster_at]) {
        if at.pool.is_cp {
            plan_control_plane(&at, out);
        } else {
            plan_machine_deployment(&at, out);
        }
    }
}

/// Allocates machines in request order. Pending clusters start without a check that they can finish.
pub(crate) fn allocate_in_request_order(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    out: &mut DecisionDraft<'_>,
) {
    let mut demands = core::mem::take(&mut out.demands);
    for c in &fleet.clusters {
        let waits = matches!(states.state_of(c), State::Pending | State::Installing)
            && !c.has_started_provisioning();
        let may_start = waits
            && !c.is_palette
            && !c.spec.paused
            && gateway::find_blocking_gateway(fleet, states, c).is_none();
        if !may_start {
            continue;
        }

        for at in RuleContext::for_all_pools(fleet, c) {
            if at.pool.is_cp {
                let at = at.with_rule(Rule::KcpFoundControlPlane);
                demands.push(at.new_demand(class::GROWTH));
                break;
            }
            let demand = |_| {
                at.with_rule(Rule::MdScaleNewMachineSet)
                    .new_demand(class::GROWTH)
            };
            demands.extend(Demand::repeat_capped(&fleet.index, at.pool.size, demand));
        }
    }

    demands.stable_sort_by_key(|d| (d.requested_ms, d.cluster_and_pool_index()));
    serve_demands_in_order(fleet, &demands, out);
}

fn plan_control_plane(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) {
    let cluster = at.cluster;
    let pool = at.pool;
    if cluster.etcd.view == QuorumState::Uninitialised {
        if pool.live == 0 && !cluster.spec.paused {
            let at = at.with_rule(Rule::KcpFoundControlPlane);
            out.demands.push(at.new_demand(class::GROWTH));
        }
        return;
    }

    if continue_removals(&at.with_rule(Rule::KcpFinishDeletion), out) || cluster.spec.paused {
        return;
    }

    let about = at
        .with_rule(Rule::KcpWaitForMachine)
        .pool_subject_and_rule();
    let busy = |node: &&NodeView<'_>| {
        node.phase.is_creating() || node.phase == Phase::Discarded || is_being_released(node)
    };
    if let Some(node) = pool.nodes.iter().find(busy) {
        let facts = facts! {NODE: node.id, "phase": node.phase.name()};
        let doing = node.phase.describe();
        let text = format!("control-plane nodes change one at a time, and {{node}} is {doing}");
        return out.explain_waiting(about, &text, facts, UnblockKind::Node);
    }

    let unhealthy = pool.first_removal_candidate(|node| node.unhealthy);
    if let Some(node) = unhealthy.filter(|node| pool.size > 1 && may_remove(cluster, pool, node)) {
        let at = at.with_rule(Rule::KcpRemediate);
        return at.start_drain(node, Reason::Unhealthy, out);
    }

    if let Some(node) = pool
        .nodes
        .iter()
        .find(|node| node.phase.is_joined_and_unhealthy())
    {
        let text = "{node} is unhealthy";
        let facts = facts! {NODE: node.id};
        out.explain_waiting(about, text, facts, UnblockKind::Node);
        return out.schedule_poll_after(15_000);
    }

    let surge = u32::from(pool.outdated > 0 && pool.spec.strategy != Strategy::ContractFirst);
    let most = pool.size.saturating_add(surge);
    let replaces = at.with_rule(Rule::KcpReplaceOutdated);
    if pool.outdated > 0 && pool.live >= most {
        if let Some(node) = pool.first_removal_candidate(|node| node.outdated) {
            replaces.start_drain(node, Reason::Outdated, out);
        }
    } else if pool.live < most {
        out.demands.push(if pool.outdated > 0 {
            replaces.new_demand(class::CP_SURGE)
        } else {
            at.with_rule(Rule::KcpScaleUp).new_demand(class::GROWTH)
        });
    } else if pool.live > pool.size
        && let Some(node) = pool.first_removal_candidate(|_| true)
    {
        let at = at.with_rule(Rule::KcpScaleDown);
        at.start_drain(node, Reason::Surplus, out);
    }
}

/// Continues node removals. Returns true while any is in progress.
fn continue_removals(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> bool {
    let leaves = |node: &NodeView<'_>| {
        node.phase.is_draining() || (node.phase == Phase::Discarded && node.member.is_some())
    };
    let leaving = filter_nodes(&at.pool.nodes, leaves);
    for node in leaving.iter().filter(|node| node.phase != Phase::Draining) {
        if may_remove(at.cluster, at.pool, node) {
            at.advance_removal(node, out);
        } else {
            let text = "cannot remove {node} yet: etcd would lose quorum";
            let about = (cluster_pool_key(at.cluster.id, node.id), at.rule);
            out.explain_waiting(about, text, facts! {NODE: node.id}, UnblockKind::Etcd);
            out.schedule_poll_after(15_000);
        }
    }
    !leaving.is_empty()
}

/// Returns whether the kubeadm provider may remove this node without etcd losing quorum.
fn may_remove(cluster: &Cluster<'_>, pool: &Pool<'_>, node: &NodeView<'_>) -> bool {
    if cluster.etcd.is_stacked() {
        // etcd also needs quorum now, to commit the removal.
        cluster.etcd.can_remove_safely(node, &pool.nodes)
    } else {
        has_other_active_node(node, &pool.nodes)
    }
}

/// Returns `maxSurge` and `maxUnavailable`: 1 and 0 for Expand First, 0 and 1 for Contract First.
fn surge_and_unavailable(pool: &Pool<'_>) -> (u32, u32) {
    match pool.spec.strategy {
        Strategy::ExpandFirst => (1, 0),
        Strategy::ContractFirst => (0, 1),
        Strategy::Custom { .. } => (pool.surge, pool.unavailable),
    }
}

fn plan_machine_deployment(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) {
    let fleet = at.fleet;
    let cluster = at.cluster;
    let pool = at.pool;
    for node in pool.nodes_in_phase(Phase::Drained) {
        at.with_rule(Rule::MsFinishDeletion)
            .advance_removal(node, out);
    }

    let wait = |text: &str, facts, out: &mut DecisionDraft<'_>| {
        let about = at
            .with_rule(Rule::MsWaitForControlPlane)
            .pool_subject_and_rule();
        out.explain_waiting(about, text, facts, UnblockKind::ControlPlane);
    };
    if cluster.spec.paused || cluster.etcd.view == QuorumState::Uninitialised {
        return wait("workers are waiting for the control plane", facts! {}, out);
    }

    let (max_surge, max_unavailable) = surge_and_unavailable(pool);
    let old = old_revisions(pool);
    let deployment = MachineDeployment {
        size: pool.size,
        max_surge,
        max_unavailable,
        new: count_as_machine_set(pool, |node| !node.outdated),
        old: old
            .iter()
            .map(|r| {
                count_as_machine_set(pool, |node| node.outdated && revision_or_empty(node) == *r)
            })
            .collect(),
        in_place: None,
    };
    let targets = rolling_update(&deployment);

    let new = at.with_rule(Rule::MdScaleNewMachineSet);
    let grow = targets.new.saturating_sub(deployment.new.wanted);
    if grow > 0 {
        if cluster.provisioned_ms.is_some()
            && let Some(why) = control_plane_busy_reason(cluster, out.names)
        {
            let text = "new workers are waiting for the control plane: {why}";
            return wait(text, facts! {WHY: why}, out);
        }
        let class = if pool.outdated > 0 {
            class::WORKER_SURGE
        } else {
            class::GROWTH
        };
        let demands = Demand::repeat_capped(&fleet.index, grow, |_| new.new_demand(class));
        out.demands.extend(demands);
    }

    let surplus = deployment.new.wanted.saturating_sub(targets.new);
    for node in take_first(pool.removal_candidates(|node| !node.outdated), surplus) {
        new.start_drain(node, Reason::Surplus, out);
    }

    // A worker rollout waits until the control plane has finished its rolling update.
    if cluster.provisioned_ms.is_some() && !is_control_plane_settled(cluster) {
        return;
    }

    let at = at.with_rule(Rule::MdScaleOldMachineSets);
    for ((r, set), target) in old.iter().zip(&deployment.old).zip(&targets.old) {
        let mut victims =
            pool.removal_candidates(|node| node.outdated && revision_or_empty(node) == *r);
        victims.stable_sort_by_key(|node| node.avail);
        for node in take_first(victims, set.wanted.saturating_sub(*target)) {
            at.start_drain(node, Reason::Outdated, out);
        }
    }
}

fn take_first<T>(list: Vec<T>, n: u32) -> impl Iterator<Item = T> {
    list.into_iter().take(to_usize(n))
}

fn revision_or_empty<'a>(node: &NodeView<'a>) -> &'a str {
    node.revision().unwrap_or("")
}

/// Returns the revisions of outdated nodes, ordered by the age of their oldest node.
fn old_revisions<'a>(pool: &Pool<'a>) -> Vec<&'a str> {
    let mut since: BTreeMap<&str, i64> = BTreeMap::new();
    for node in pool.nodes.iter().filter(|node| node.outdated) {
        let first = since
            .entry(revision_or_empty(node))
            .or_insert(node.created_ms);
        *first = node.created_ms.min(*first);
    }
    let mut sorted: Vec<(&str, i64)> = since.into_iter().collect();
    sorted.stable_sort_by_key(|(r, t)| (*t, *r));
    sorted.into_iter().map(|(r, _)| r).collect()
}

/// Returns whether the node's machine is being released. Cluster API counts the node until the release ends or fails.
fn is_being_released(node: &NodeView<'_>) -> bool {
    node.phase == Phase::Leaving || node.phase == Phase::Returning && !node.stuck
}

/// Counts the pool's nodes that match `of` as one MachineSet.
fn count_as_machine_set(pool: &Pool<'_>, of: impl Fn(&NodeView<'_>) -> bool) -> MachineSet {
    let n =
        |p: &dyn Fn(&NodeView<'_>) -> bool| count_nodes(&pool.nodes, |node| of(node) && p(node));
    MachineSet {
        wanted: n(&|node| node.phase.is_live_and_not_draining()),
        present: n(&|node| node.phase.is_live() || is_being_released(node)),
        available: n(&|node| node.avail),
    }
}

/// Serves demands first come, first served, ignoring address and deployment limits as Cluster API providers do.
pub(crate) fn serve_demands_in_order(
    fleet: &Fleet<'_>,
    demands: &[Demand],
    out: &mut DecisionDraft<'_>,
) {
    let mut allocator = Allocator::without_limits(fleet, out);
    let mut explained: BTreeSet<(usize, usize)> = BTreeSet::new();
    for d in demands {
        if let Err(short) = allocator.allocate_for_demand(d, out)
            && explained.insert(d.cluster_and_pool_index())
        {
            explain_shortage(&RuleContext::for_demand(fleet, d), short, 1, false, out);
        }
    }
}
