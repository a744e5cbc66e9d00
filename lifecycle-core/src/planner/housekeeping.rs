//! Housekeeping (rule 3.5.3): routine per-node actions that run before the pool rules, and never stop them.
use crate::prelude::*;
use crate::{
    Action, ConditionCode, DeployMode, Erase, Etcd, Machine, MachineStatus, Node, Planner, Power,
    RecordField, UnblockKind, Verb, cluster_pool_key,
};

use crate::fleet::etcd::{QuorumState, has_other_active_node};
use crate::fleet::evidence::may_still_run_pods;
use crate::fleet::node::may_become_etcd_member;
use crate::fleet::remediation::{PowerRepairStep, due_repair_step, power_cycle_due_ms};
use crate::fleet::{Cluster, Fleet, NodeView, Phase, WorldIndex, returning};
use crate::model::node_subject;
use crate::planner::creation::CreationBlocker;
use crate::planner::{DecisionDraft, Rule, RuleContext, actions, memory};

const ORPHAN_AFTER_MS: i64 = 120_000;

pub(crate) fn run_housekeeping(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    for at in RuleContext::for_all_pools(fleet, cluster) {
        for view in &at.pool.nodes {
            if !view.pending {
                run_node_housekeeping(&at, view, out);
            } else if view.stuck
                && let Some(m) = view.machine
            {
                explain_stuck_release(&fleet.index, cluster.id, m, at.node_path(view.id), out);
            }
        }
    }
    release_orphaned_machines(fleet, cluster, out);
}

fn run_node_housekeeping(
    at: &RuleContext<'_, '_>,
    view: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let cluster = at.cluster;
    let tidies = at.with_rule(Rule::TidyUp);
    match view.phase {
        Phase::Joining if view.settled => {
            let field = RecordField::JoinedMs;
            let now = at.fleet.index.now;
            let id = &at.pool.spec.id;
            let node = Some(view.id);
            out.add_action(actions::record_timestamp(cluster.id, id, node, field, now));
        }
        Phase::Leaving => release_unless_locked(at, view, out),
        Phase::Discarded if may_release_failed_node(at, view) => {
            release_unless_locked(&tidies, view, out);
        }
        Phase::Allocated | Phase::Deploying | Phase::Joining
            if has_obsolete_spec(at, view, out) =>
        {
            release_unless_locked(&tidies, view, out);
        }
        Phase::Returning | Phase::Gone => delete_stale_node_object(at, view, out),
        Phase::Allocated if !cluster.spec.paused && view.left_alone.is_none() => {
            deploy_allocated_node(at, view, out);
        }
        Phase::Active if view.is_attached_to_endpoint() == Some(false) => {
            out.add_action(actions::unguarded_node_action(at, view, |node| {
                Verb::AttachEndpoint { node }
            }));
        }
        Phase::Active => {
            if let Some(revision) = pending_in_place_revision(at, view) {
                let text = "updating the labels and taints of {node} in place";
                let facts = facts! {NODE: view.id, "inplace_revision": revision};
                let action = actions::unguarded_node_action(at, view, |node| Verb::ApplyInPlace {
                    node,
                    inplace_revision: revision.to_owned(),
                });
                out.act_and_explain(action, tidies.node_subject_and_rule(view.id), text, facts);
            }
        }
        Phase::Suspect => run_due_repair_step(&at.with_rule(Rule::RemediateMachine), view, out),
        _ => {}
    }
}

fn pending_in_place_revision<'p>(at: &RuleContext<'p, '_>, node: &NodeView<'_>) -> Option<&'p str> {
    let wanted = at.pool.spec.inplace_revision.as_deref()?;
    let left_alone =
        at.cluster.spec.paused || node.left_alone.is_some_and(|left_alone| left_alone.serves);
    let has = node.observed.and_then(|n| n.inplace_revision.as_deref());
    (!left_alone && has != Some(wanted)).then_some(wanted)
}

/// Returns whether the node's pods can certainly no longer run.
fn is_certainly_off(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> bool {
    let machine = |n: &Node| at.fleet.index.machine(n.system_id.as_deref()?);
    let may_run = node
        .observed
        .is_some_and(|n| may_still_run_pods(n, machine(n)));
    node.is_off || !may_run
}

/// Deletes the Node object of a released machine once its pods can no longer run, so that they are rescheduled.
fn delete_stale_node_object(
    at: &RuleContext<'_, '_>,
    node: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let index = &at.fleet.index;
    let subject = at.node_path(node.id);
    if node.observed.is_some_and(|n| n.object) {
        if is_certainly_off(at, node) {
            out.add_action(actions::delete_node_object(at, node));
            if node.stuck
                && let Some(m) = node.machine
            {
                explain_stuck_release(index, at.cluster.id, m, subject, out);
            }
            return;
        }

        if node.stuck || node.phase == Phase::Gone {
            let id = node.observed.and_then(|n| n.system_id.as_deref());
            let id = id.unwrap_or("");
            let facts = facts! {NODE: node.id, MACHINE: id};
            at.add_cluster_condition(ConditionCode::MayStillRun, &facts, out);
            let text = "cannot delete node {node} until {machine} is known to be powered off: its pods may still be running";
            let todo = "power off the machine, then confirm that it is off";
            let until = (UnblockKind::Machine, facts! {"system_id": id});
            let about = at
                .with_rule(Rule::WaitUntilMachineIsOff)
                .node_subject_and_rule(node.id);
            out.explain_needs_operator(about, text, facts, (todo, until));
        }
    }

    if node.phase == Phase::Returning
        && let Some(m) = node.machine
    {
        let erase = at.pool.spec.erase;
        let id = at.pool.spec.id.as_str();
        let again = || actions::release(at.cluster.id, id, node.id, m, erase);
        monitor_release(index, at.cluster.id, m, erase, subject, again, out);
    }
}

/// Returns whether an unfinished node should be recreated because the spec changed during provisioning. Excludes etcd
/// members, and nodes whose replacement cannot be created.
fn has_obsolete_spec(
    at: &RuleContext<'_, '_>,
    node: &NodeView<'_>,
    out: &DecisionDraft<'_>,
) -> bool {
    let is_begun = at.cluster.provisioned_ms.is_none() && !at.cluster.spec.paused && !node.settled;
    is_begun
        && !node.up_to_date
        && may_release_failed_node(at, node)
        && at.can_create_replacement(node, out)
}

/// Returns whether a failed new node may be released. A control-plane node must be known not to be an etcd member.
fn may_release_failed_node(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> bool {
    if !at.pool.is_cp {
        return true;
    }
    let view = at.cluster.etcd.view;
    let known = matches!(view, QuorumState::Good | QuorumState::Uninitialised);
    let status = node.machine.map(|m| m.status);
    match at.cluster.etcd.kind {
        Etcd::Opaque => known && status.is_some_and(|s| s != MachineStatus::Deployed),
        // Until the first API server responds there is no data to lose, so the first node is released with its member.
        _ => known && (node.member.is_none() || view == QuorumState::Uninitialised),
    }
}

/// Releases a node's machine, unless the machine or the node is locked.
pub(crate) fn release_unless_locked(
    at: &RuleContext<'_, '_>,
    node: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    if node.pending {
        return;
    }
    let Some(machine) = node.machine else {
        return;
    };
    if machine.locked {
        let subject = at.node_path(node.id);
        return report_locked_machine(&at.fleet.index, at.cluster.id, &subject, machine, out);
    }
    if node.left_alone.is_some() {
        return;
    }

    if let Some(action) = actions::release_node(at, node) {
        let text = match node.phase {
            Phase::Discarded if node.failure_reason().is_some() => {
                "releasing {machine}: {node} has failed: {why}"
            }
            Phase::Discarded => "releasing {machine}: {node} did not become ready in time",
            Phase::Leaving => "releasing {machine}: {node} has been removed",
            _ => "releasing {machine}: {node} is no longer needed",
        };
        let mut facts =
            facts! {MACHINE: machine.system_id.as_str(), NODE: node.id, "phase": node.phase.name()};
        if let Some(why) = node.failure_reason() {
            facts.set(arg::WHY, why);
        }
        out.act_and_explain(action, at.node_subject_and_rule(node.id), text, facts);
    }
}

/// Reports `MachineLocked` for a machine that MAAS would not release. Checks again after 1, 2, 4 and up to 60 minutes,
/// and releases it once it is unlocked.
pub(crate) fn report_locked_machine(
    index: &WorldIndex<'_>,
    cluster: &str,
    subject: &str,
    machine: &Machine,
    out: &mut DecisionDraft<'_>,
) {
    let now = index.now;
    let mem = memory::machine_memory_mut(index, &machine.system_id, out);
    let (tried, tries) = match mem.tried_ms {
        None => (now, 0),
        Some(at) if now >= returning::retry_time_ms(at, mem.tries) => {
            (now, mem.tries.saturating_add(1))
        }
        Some(at) => (at, mem.tries),
    };
    mem.tried_ms = Some(tried);
    mem.tries = tries;

    let at = returning::retry_time_ms(tried, tries);
    let facts = facts! {MACHINE: machine.system_id.as_str(), "next_try_ms": at};
    out.add_condition(cluster, ConditionCode::MachineLocked, facts.clone());
    let text = "cannot release {machine}: it is locked in MAAS";
    let about = (subject, Rule::FollowLifeCycle);
    out.explain_needs_operator(about, text, facts, ("unlock the machine", at));
    out.schedule_wakeup(at);
}

/// Monitors a release. Reports `ReturnStuck` after its deadline, and retries a failed release after 1, 2, 4 and up to
/// 60 minutes.
pub(crate) fn monitor_release(
    index: &WorldIndex<'_>,
    cluster: &str,
    m: &Machine,
    erase: Erase,
    subject: String,
    again: impl FnOnce() -> Action,
    out: &mut DecisionDraft<'_>,
) {
    if !returning::is_release_stuck(index, m, erase) {
        out.schedule_wakeup(returning::release_deadline_ms(index, m, erase));
        return;
    }
    let failed = explain_stuck_release(index, cluster, m, subject, out);
    if failed && m.locked {
        report_locked_machine(index, cluster, cluster, m, out);
    } else if failed && index.now >= returning::next_release_retry_ms(index, m) {
        out.schedule_wakeup(index.now.saturating_add(60_000));
        out.add_action(again());
    }
}

/// Reports `ReturnStuck`. Returns true if MAAS reports that the release failed.
fn explain_stuck_release(
    index: &WorldIndex<'_>,
    cluster: &str,
    m: &Machine,
    subject: String,
    out: &mut DecisionDraft<'_>,
) -> bool {
    let failed = returning::has_release_failed(m);
    let mut next_try = returning::next_release_retry_ms(index, m);
    let is_retry_due = failed && !m.locked && next_try <= index.now;
    if is_retry_due {
        // The retry that is due happens now, so report the retry after it.
        let tries = index.machine_memory(m).map_or(0, |k| k.tries);
        next_try = returning::retry_time_ms(index.now, tries.saturating_add(1));
    }

    let facts = facts! {MACHINE: m.system_id.as_str(), "next_try_ms": next_try};
    out.add_condition(cluster, ConditionCode::ReturnStuck, facts.clone());
    let text = "the release of {machine} has failed or timed out";
    let about = (subject, Rule::FollowLifeCycle);
    let until = failed.then_some(next_try);
    out.explain_needs_operator(
        about,
        text,
        facts,
        ("check the machine's status and events in MAAS", until),
    );

    if failed {
        out.schedule_wakeup(next_try);
    }
    failed
}

/// Deploys an allocated node. A control-plane node initializes an uninitialized etcd, or joins a healthy one.
fn deploy_allocated_node(
    at: &RuleContext<'_, '_>,
    node: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let cluster = at.cluster;
    let pool = at.pool;
    let Some(machine) = node.machine else { return };
    let mode = match (pool.is_cp, cluster.etcd.view) {
        (false, _) => DeployMode::JoinWorker,
        (true, QuorumState::Uninitialised) => DeployMode::Init,
        (true, QuorumState::Good) => DeployMode::JoinControlPlane,
        (true, _) => return,
    };

    // I-Q5, I-Q3: a discarded node may still come up. Two nodes that initialize or join at once would create two
    // control planes or two learners.
    let founding = cluster.etcd.view == QuorumState::Uninitialised;
    let before = |y: &NodeView<'_>| match y.phase {
        Phase::Planned | Phase::Draining | Phase::Drained => false,
        Phase::Allocated => y.id < node.id,
        _ if founding => !y.is_joined() && may_become_etcd_member(y),
        phase => !y.is_joined() && phase.is_live(),
    };
    if pool.is_cp && pool.nodes.iter().any(before) {
        return;
    }

    let decided = || match at.creation_revision(out) {
        Ok(revision) => Some(revision),
        // This machine was allocated before the last failure. The back-off applies only to the next node.
        Err(CreationBlocker::BackOff(_)) => pool.target.map(|t| t.revision),
        Err(_) => None,
    };
    let revision = match cluster.provisioned_ms {
        None => decided().or(node.revision()),
        Some(_) => node.revision().or_else(decided),
    };
    if let Some(revision) = revision {
        out.add_action(actions::deploy(at, node, machine, revision, mode));
    }
}

fn run_due_repair_step(at: &RuleContext<'_, '_>, node: &NodeView<'_>, out: &mut DecisionDraft<'_>) {
    let fleet = at.fleet;
    let cluster = at.cluster;
    let pool = at.pool;
    let cp = cluster
        .control_plane_pool()
        .map(|p| p.nodes.as_slice())
        .unwrap_or_default();
    let Some(step) = due_repair_step(&fleet.index, &cluster.node_context(pool), node, cp) else {
        if is_last_control_plane_node(at, node) {
            let facts = facts! {NODE: node.id, WHY: "no other control-plane node is active"};
            at.add_cluster_condition(ConditionCode::CannotRemediate, &facts, out);
            let text = "{node} is unhealthy and cannot be power-cycled: {why}";
            out.explain_needs_operator(
                at.node_subject_and_rule(node.id),
                text,
                facts,
                "repair the node",
            );
        }
        return;
    };

    let is_cycle =
        |a: &Action| matches!(a.verb, Verb::PowerCycle { .. }) && a.pool() == Some(&pool.spec.id);
    let (action, text) = match step {
        PowerRepairStep::On => (
            actions::power_on(at, node),
            "powering on the machine of {node}: it is off, and the node is not ready",
        ),
        // Cluster API's MAAS provider powers a machine on, but does not cycle it.
        PowerRepairStep::Cycle if fleet.index.planner == Planner::ClusterApi => return,
        // Power-cycle only one control-plane machine at a time.
        PowerRepairStep::Cycle
            if pool.is_cp && out.current_cluster_actions().iter().any(is_cycle) =>
        {
            return;
        }
        PowerRepairStep::Cycle => (
            actions::power_cycle(at, node),
            "power-cycling the machine of {node}: the node has not been ready for {grace_s}",
        ),
    };

    let facts = facts! {NODE: node.id, "grace_s": fleet.index.policy.grace_s};
    out.act_and_explain(action, at.node_subject_and_rule(node.id), text, facts);
}

/// Returns whether this is the last control-plane node of a cluster with external etcd, which is never power-cycled.
fn is_last_control_plane_node(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> bool {
    let index = &at.fleet.index;
    let pool = at.pool;
    let is_ours = node.left_alone.is_none() && node.not_ready_reason().is_none();
    let is_due = is_ours && power_cycle_due_ms(index, node).is_some_and(|t| index.now >= t);
    let is_on = node.machine.is_some_and(|m| m.power == Power::On);
    let is_external = pool.is_cp && at.cluster.etcd.kind == Etcd::External;
    is_external && is_due && is_on && !has_other_active_node(node, &pool.nodes)
}

/// Returns whether a machine without a node may still be in use: its named node is Ready, or it may run an etcd member.
/// CP-3, CP-4 and CP-6 handle those cases.
fn may_still_be_in_use(cluster: &Cluster<'_>, pool: &str, node: Option<&str>) -> bool {
    let known = node.and_then(|id| cluster.pools.iter().find_map(|p| p.find_node(id)));
    let is_cp = cluster
        .control_plane_pool()
        .is_some_and(|cp| pool.is_empty() || cp.spec.id == pool);
    let is_unclear = matches!(cluster.etcd.view, QuorumState::Unknown | QuorumState::Lost);
    let is_etcd_member = || node.is_some_and(|id| cluster.etcd.member_of(id).is_some());
    let may_run_etcd = || is_cp && (is_unclear || is_etcd_member());

    known.is_some_and(|view| view.ready().is_true()) || may_run_etcd()
}

/// Releases machines that have belonged to the cluster for two minutes with neither a node nor a pending action.
fn release_orphaned_machines(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    if cluster.all_used {
        return;
    }

    let mut with_node: Vec<&str> = cluster.nodes().filter_map(NodeView::system_id).collect();
    with_node.extend(&cluster.unplanned);
    with_node.sort_unstable();

    for m in &cluster.machines {
        let id = m.system_id.as_str();
        let pending = fleet.index.allocating.contains(id) || fleet.index.is_releasing(m);
        let is_known = with_node.binary_search(&id).is_ok();
        if is_known || pending || m.status.is_maintenance() {
            continue;
        }

        let owner = m.owner.as_ref();
        let pool = owner.and_then(|o| o.pool.as_deref()).unwrap_or("");
        let erase = fleet.erase_mode_of(m);
        if m.status.is_returning() {
            // The node is no longer observed, but its release is retried like any other.
            let node = owner.and_then(|o| o.node.as_deref()).unwrap_or(id);
            let subject = node_subject(&cluster_pool_key(cluster.id, pool), node);
            let again = || actions::release(cluster.id, pool, node, m, erase);
            monitor_release(&fleet.index, cluster.id, m, erase, subject, again, out);
            continue;
        }

        if may_still_be_in_use(cluster, pool, owner.and_then(|o| o.node.as_deref())) {
            continue;
        }

        let mem = memory::machine_memory_mut(&fleet.index, id, out);
        let since = *mem.orphan_since_ms.get_or_insert(fleet.index.now);
        let due = since.saturating_add(ORPHAN_AFTER_MS);
        if fleet.index.now < due {
            out.schedule_wakeup(due);
        } else if m.locked {
            report_locked_machine(&fleet.index, cluster.id, cluster.id, m, out);
        } else {
            let action = actions::release(cluster.id, pool, id, m, erase);
            let text = "releasing {machine}: it is allocated to the cluster, but no node uses it";
            let facts = facts! {"code": "OrphanAllocation", MACHINE: id};
            out.act_and_explain(action, (cluster.id, Rule::TidyUp), text, facts);
        }
    }
}
