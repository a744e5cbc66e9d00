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
use crate::fleet::etcd::{View, is_other_active};
use crate::fleet::node::{count, pick};
use crate::fleet::{Cluster, Fleet, NodeView, Phase, Pool, States, gateway};
use crate::planner::allocator::Allocator;
use crate::planner::creation::{control_plane_busy, is_control_plane_settled};
use crate::planner::demand::class;
use crate::planner::shortage::explain_shortage;
use crate::planner::{Context, Demand, Draft, Reason, Rule};
use crate::prelude::*;
use crate::{Decision, Planner, State, Strategy, UnblockKind, World, cluster_pool_key};

/// Returns what Cluster API would do next, in the same form as [`decide`](crate::decide).
#[must_use]
pub fn decide(world: &World) -> Decision {
    crate::decide_by(Planner::ClusterApi, world)
}

/// Plans one cluster that has started provisioning.
pub(crate) fn plan(fleet: &Fleet<'_>, cluster_at: usize, out: &mut Draft<'_>) {
    for at in Context::all(fleet, &fleet.clusters[cluster_at]) {
        if at.pool.is_cp {
            control_plane(&at, out);
        } else {
            machine_deployment(&at, out);
        }
    }
}

/// Allocates machines in request order. Pending clusters start without a check that they can finish.
pub(crate) fn allocate(fleet: &Fleet<'_>, states: &States, out: &mut Draft<'_>) {
    let mut demands = core::mem::take(&mut out.demands);
    for c in &fleet.clusters {
        let waits = matches!(states.of(c), State::Pending | State::Installing) && !c.is_started();
        if !waits || c.is_palette || c.spec.paused || gateway::blocker(fleet, states, c).is_some() {
            continue;
        }
        for at in Context::all(fleet, c) {
            if at.pool.is_cp {
                let at = at.by(Rule::KcpFoundControlPlane);
                demands.push(at.demand(class::GROWTH));
                break;
            }
            let demand = |_| at.by(Rule::MdScaleNewMachineSet).demand(class::GROWTH);
            demands.extend(Demand::many(&fleet.index, at.pool.size, demand));
        }
    }
    demands.sort_by_key(|d| (d.requested_ms, d.pool()));
    serve_in_order(fleet, &demands, out);
}

fn control_plane(at: &Context<'_, '_>, out: &mut Draft<'_>) {
    let (cluster, pool) = (at.cluster, at.pool);
    if cluster.etcd.view == View::Uninitialised {
        if pool.live == 0 && !cluster.spec.paused {
            let at = at.by(Rule::KcpFoundControlPlane);
            out.demands.push(at.demand(class::GROWTH));
        }
        return;
    }
    if removals(&at.by(Rule::KcpFinishDeletion), out) || cluster.spec.paused {
        return;
    }
    let about = at.by(Rule::KcpWaitForMachine).whole();
    let busy = |node: &&NodeView<'_>| {
        node.phase.is_creating() || node.phase == Phase::Discarded || is_leaving(node)
    };
    if let Some(node) = pool.nodes.iter().find(busy) {
        let facts = facts! {"node": node.id, "phase": node.phase.name()};
        let doing = node.phase.describe();
        let text = format!("control-plane nodes change one at a time, and {{node}} is {doing}");
        return out.waits(about, &text, facts, UnblockKind::Node);
    }
    let unhealthy = pool.first_victim(|node| node.unhealthy);
    if let Some(node) = unhealthy.filter(|node| pool.size > 1 && may_remove(cluster, pool, node)) {
        let at = at.by(Rule::KcpRemediate);
        return at.drain(node, Reason::Unhealthy, out);
    }
    if let Some(node) = pool.nodes.iter().find(|node| node.phase.is_unwell()) {
        let (text, facts) = ("{node} is unhealthy", facts! {"node": node.id});
        out.waits(about, text, facts, UnblockKind::Node);
        return out.poll_after(15_000);
    }
    let surge = u32::from(pool.outdated > 0 && pool.spec.strategy != Strategy::ContractFirst);
    let most = pool.size.saturating_add(surge);
    let replaces = at.by(Rule::KcpReplaceOutdated);
    if pool.outdated > 0 && pool.live >= most {
        if let Some(node) = pool.first_victim(|node| node.outdated) {
            replaces.drain(node, Reason::Outdated, out);
        }
    } else if pool.live < most {
        out.demands.push(if pool.outdated > 0 {
            replaces.demand(class::CP_SURGE)
        } else {
            at.by(Rule::KcpScaleUp).demand(class::GROWTH)
        });
    } else if pool.live > pool.size
        && let Some(node) = pool.first_victim(|_| true)
    {
        let at = at.by(Rule::KcpScaleDown);
        at.drain(node, Reason::Surplus, out);
    }
}

/// Continues node removals. Returns true while any is in progress.
fn removals(at: &Context<'_, '_>, out: &mut Draft<'_>) -> bool {
    let leaves = |node: &NodeView<'_>| {
        node.phase.is_draining() || (node.phase == Phase::Discarded && node.member.is_some())
    };
    let leaving = pick(&at.pool.nodes, leaves);
    for node in leaving.iter().filter(|node| node.phase != Phase::Draining) {
        if may_remove(at.cluster, at.pool, node) {
            at.commit(node, out);
        } else {
            let text = "cannot remove {node} yet: etcd would lose quorum";
            let about = (cluster_pool_key(at.cluster.id, node.id), at.rule);
            out.waits(about, text, facts! {"node": node.id}, UnblockKind::Etcd);
            out.poll_after(15_000);
        }
    }
    !leaving.is_empty()
}

/// Returns whether the kubeadm provider may remove this node without etcd losing quorum.
fn may_remove(cluster: &Cluster<'_>, pool: &Pool<'_>, node: &NodeView<'_>) -> bool {
    if cluster.etcd.is_stacked() {
        // etcd also needs quorum now, to commit the removal.
        cluster.etcd.safe_remove(node, &pool.nodes)
    } else {
        is_other_active(node, &pool.nodes)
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

fn machine_deployment(at: &Context<'_, '_>, out: &mut Draft<'_>) {
    let (fleet, cluster, pool) = (at.fleet, at.cluster, at.pool);
    for node in pool.in_phase(Phase::Drained) {
        at.by(Rule::MsFinishDeletion).commit(node, out);
    }
    let wait = |text: &str, facts, out: &mut Draft<'_>| {
        let about = at.by(Rule::MsWaitForControlPlane).whole();
        out.waits(about, text, facts, UnblockKind::ControlPlane);
    };
    if cluster.spec.paused || cluster.etcd.view == View::Uninitialised {
        return wait("workers are waiting for the control plane", facts! {}, out);
    }
    let (max_surge, max_unavailable) = surge_and_unavailable(pool);
    let old = old_revisions(pool);
    let deployment = MachineDeployment {
        size: pool.size,
        max_surge,
        max_unavailable,
        new: machine_set(pool, |node| !node.outdated),
        old: old
            .iter()
            .map(|r| machine_set(pool, |node| node.outdated && revision(node) == *r))
            .collect(),
        in_place: None,
    };
    let targets = rolling_update(&deployment);
    let new = at.by(Rule::MdScaleNewMachineSet);
    let grow = targets.new.saturating_sub(deployment.new.wanted);
    if grow > 0 {
        if let Some(why) =
            control_plane_busy(cluster, out.names).filter(|_| cluster.provisioned_ms.is_some())
        {
            let text = "new workers are waiting for the control plane: {why}";
            return wait(text, facts! {"why": why}, out);
        }
        let class = if pool.outdated > 0 {
            class::WORKER_SURGE
        } else {
            class::GROWTH
        };
        let demands = Demand::many(&fleet.index, grow, |_| new.demand(class));
        out.demands.extend(demands);
    }
    let surplus = deployment.new.wanted.saturating_sub(targets.new);
    for node in first(pool.victims(|node| !node.outdated), surplus) {
        new.drain(node, Reason::Surplus, out);
    }
    // A worker rollout waits until the control plane has finished its rolling update.
    if cluster.provisioned_ms.is_some() && !is_control_plane_settled(cluster) {
        return;
    }
    let at = at.by(Rule::MdScaleOldMachineSets);
    for ((r, set), target) in old.iter().zip(&deployment.old).zip(&targets.old) {
        let mut victims = pool.victims(|node| node.outdated && revision(node) == *r);
        victims.sort_by_key(|node| node.avail);
        for node in first(victims, set.wanted.saturating_sub(*target)) {
            at.drain(node, Reason::Outdated, out);
        }
    }
}

fn first<T>(list: Vec<T>, n: u32) -> impl Iterator<Item = T> {
    list.into_iter().take(to_usize(n))
}

fn revision<'a>(node: &NodeView<'a>) -> &'a str {
    node.revision().unwrap_or("")
}

/// Returns the revisions of outdated nodes, ordered by the age of their oldest node.
fn old_revisions<'a>(pool: &Pool<'a>) -> Vec<&'a str> {
    let mut since: BTreeMap<&str, i64> = BTreeMap::new();
    for node in pool.nodes.iter().filter(|node| node.outdated) {
        let first = since.entry(revision(node)).or_insert(node.created_ms);
        *first = node.created_ms.min(*first);
    }
    let mut sorted: Vec<(&str, i64)> = since.into_iter().collect();
    sorted.sort_by_key(|(r, t)| (*t, *r));
    sorted.into_iter().map(|(r, _)| r).collect()
}

/// Returns whether the node's machine is being released. Cluster API counts the node until the release ends or fails.
fn is_leaving(node: &NodeView<'_>) -> bool {
    node.phase == Phase::Leaving || node.phase == Phase::Returning && !node.stuck
}

/// Counts the pool's nodes that match `of` as one MachineSet.
fn machine_set(pool: &Pool<'_>, of: impl Fn(&NodeView<'_>) -> bool) -> MachineSet {
    let n = |p: &dyn Fn(&NodeView<'_>) -> bool| count(&pool.nodes, |node| of(node) && p(node));
    MachineSet {
        wanted: n(&|node| node.phase.is_staying()),
        present: n(&|node| node.phase.is_live() || is_leaving(node)),
        available: n(&|node| node.avail),
    }
}

/// Serves demands first come, first served, ignoring address and deployment limits as Cluster API providers do.
pub(crate) fn serve_in_order(fleet: &Fleet<'_>, demands: &[Demand], out: &mut Draft<'_>) {
    let mut allocator = Allocator::without_limits(fleet, out);
    let mut told: BTreeSet<(usize, usize)> = BTreeSet::new();
    for d in demands {
        if let Err(short) = allocator.serve(d, out)
            && told.insert(d.pool())
        {
            explain_shortage(&Context::of(fleet, d), short, 1, false, out);
        }
    }
}
