//! Lifecycle states for deletion and abort (rule 3.4): releases all machines, the etcd leader's last. Availability and
//! quorum checks do not apply.
use crate::prelude::*;
use crate::{Code, ConditionCode, Machine, MachineStatus, Millis, State, UnblockKind, clock_text};

use crate::fleet::clock::{
    ClockReading, force_delete_wait_left_ms, is_force_delete_valid, ms_until_force_delete,
    termination_start_ms,
};
use crate::fleet::evidence::ObservationSource;
use crate::fleet::gateway::{
    BlockingReason, clusters_using_gateway, find_blocking_gateway, gateway_blocking_reason,
};
use crate::fleet::{Cluster, ClusterStates, Fleet, NodeView};
use crate::planner::actions::DeletionMode;
use crate::planner::engine::guards;
use crate::planner::permit::PermittedActions;
use crate::planner::{DecisionDraft, Rule, RuleContext, actions, housekeeping};

/// Returns whether the machine still has to be released.
fn needs_release(cluster: &Cluster<'_>, m: &Machine) -> bool {
    match m.status {
        MachineStatus::Deploying | MachineStatus::Deployed | MachineStatus::FailedDeployment => {
            true
        }
        MachineStatus::FailedTesting => cluster
            .nodes()
            .any(|node| node.has_failed_callers_tests() && node.system_id() == Some(&m.system_id)),
        status => status.is_allocated(),
    }
}

pub(crate) fn plan_deletion(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    states: &ClusterStates,
    clock: &ClockReading,
    out: &mut DecisionDraft<'_>,
) {
    let since = termination_start_ms(fleet.index.world, cluster, clock);
    out.cluster_memory_mut(cluster.id).terminating_since_ms = Some(since);
    let gate = since.saturating_add(crate::FORCE_DELETE_AFTER_MS);
    if fleet.index.now < gate {
        out.schedule_wakeup(gate);
    }
    explain_ignored_force_delete(cluster, since, out);

    let ids = |machines: &[&Machine]| machines.iter().map(|m| m.system_id.clone()).collect();
    let left: Vec<String> = ids(&cluster.machines);
    // Keep reporting machines that earlier clusters with this name orphaned.
    let mut orphans: Vec<String> = ids(&cluster.left);
    if is_force_delete_valid(cluster, since) {
        let text = "the cluster was force deleted, leaving {orphans:machine|machines} to release manually in MAAS";
        let facts = facts! {"orphans": left.len(), "machines": left.clone()};
        orphans.extend(left);
        let action = actions::finish_deleted(cluster.id, orphans, DeletionMode::Forced);
        return out.act_and_explain(action, (cluster.id, Rule::ForceDelete), text, facts);
    }

    if cluster.is_pcg && explain_if_gateway_in_use(fleet, cluster, states, out) {
        return;
    }

    let about = (cluster.id, Rule::FollowLifeCycle);
    let allocating = cluster.nodes().any(|node| node.observed.is_none());
    if left.is_empty() && !allocating {
        if cluster
            .doubts
            .iter()
            .any(|d| d.source == ObservationSource::Machines)
        {
            return guards::explain_untrusted_sources(fleet, cluster, out);
        }
        let text = if cluster.is_pcg {
            "the gateway is deleted, and all of its machines are released"
        } else {
            "the cluster is deleted, and all of its machines are released"
        };
        let action = actions::finish_deleted(cluster.id, orphans, DeletionMode::Graceful);
        return out.act_and_explain(action, about, text, facts! {});
    }

    let remaining = ms_until_force_delete(fleet.index.world, since, clock);
    if let Some(pcg) = find_blocking_gateway(fleet, states, cluster) {
        return explain_blocked_by_gateway(fleet, cluster, states, pcg, remaining, out);
    }

    release_in_order(fleet, cluster, out);
    let mut facts = facts! {LEFT: left.len(), "machines": left};
    let mut text = "waiting for {left:machine|machines} to be released: {machines}".to_owned();
    if !cluster.is_pcg {
        facts.insert("force", clock_text(remaining).into());
        text += "; force delete is available";
        text += if remaining > 0 { " in {force}" } else { "" };
    }
    out.explain_waiting(about, &text, facts, UnblockKind::Machine);
}

/// Returns whether clusters still use this gateway, and explains the wait if so.
fn explain_if_gateway_in_use(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    states: &ClusterStates,
    out: &mut DecisionDraft<'_>,
) -> bool {
    let users = clusters_using_gateway(fleet, states, cluster.id);
    if users.is_empty() {
        return false;
    }

    let names: Vec<&str> = users.iter().take(10).map(|user| user.id).collect();
    let facts = facts! {"clusters": names, "n": users.len()};
    let text = "the gateway is still used by {n:cluster|clusters}: {clusters}";
    let about = (cluster.id, Rule::Refusal(Code::PcgInUse));
    if users
        .iter()
        .all(|user| states.state_of(user).is_terminating())
    {
        let until = (UnblockKind::Node, facts! {"clusters": users.len()});
        out.explain_waiting(about, text, facts, until);
    } else {
        let todo = "delete the clusters that use the gateway first";
        out.explain_needs_operator(about, text, facts, todo);
    }

    true
}

/// Explains that the deletion waits for the gateway, and when a force delete becomes possible.
fn explain_blocked_by_gateway(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    states: &ClusterStates,
    pcg: &str,
    remaining: u64,
    out: &mut DecisionDraft<'_>,
) {
    out.add_condition(cluster.id, ConditionCode::BlockedByPcg, facts! {"pcg": pcg});

    let force = match remaining {
        0 => "now".to_owned(),
        ms => format!("in {}", clock_text(ms)),
    };
    let facts = facts! {"pcg": pcg, "force": force};
    let about = (cluster.id, Rule::FollowLifeCycle);
    let until = (UnblockKind::Gateway, facts! {"pcg": pcg});

    let gateway = fleet.find_cluster(pcg).map(|g| states.state_of(g));
    if gateway == Some(State::Deleting) {
        // Deadlock: the unhealthy gateway waits for this cluster, which needs the gateway. An operator must intervene.
        let text = "cannot delete the cluster: gateway \"{pcg}\" is unhealthy and is being deleted; force delete is available {force}";
        let todo = "repair the gateway, or force delete the cluster";
        out.explain_needs_operator(about, text, facts, (todo, until));
    } else if gateway_blocking_reason(fleet, states, pcg) == BlockingReason::Deleted {
        let text = "cannot delete the cluster: gateway \"{pcg}\" has been deleted; force delete is available {force}";
        out.explain_needs_operator(about, text, facts, ("force delete the cluster", until));
    } else {
        let text =
            "the deletion is waiting for gateway \"{pcg}\"; force delete is available {force}";
        out.explain_waiting(about, text, facts, until);
    }
}

/// Explains why a force delete request is ignored.
fn explain_ignored_force_delete(cluster: &Cluster<'_>, since: Millis, out: &mut DecisionDraft<'_>) {
    let Some(force) = &cluster.spec.force_delete else {
        return;
    };
    if is_force_delete_valid(cluster, since) {
        return;
    }

    let early = force_delete_wait_left_ms(since, force.requested_ms);
    let (code, text) = if early > 0 {
        let text = "ignoring the force delete request: it was made {early_ms} too early and must be repeated";
        (Code::ForceTooEarly, text)
    } else {
        let text =
            "ignoring the force delete request: it requires the tenant admin or project admin role";
        (Code::ForbiddenRole, text)
    };
    let about = (cluster.id, Rule::Refusal(code));
    out.explain_refusal(about, text, facts! {"early_ms": early});
}

/// Releases machines that appear after the deletion, such as late deployments. Machines recorded as orphans are
/// skipped.
pub(crate) fn release_late_machines(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let nodes = node_names_by_machine(cluster);
    let machines = cluster.machines.iter();
    for m in machines.filter(|m| !fleet.index.is_releasing(m)) {
        let may_release = !matches!(out.permit, PermittedActions::CancelledDrains);
        if may_release && !m.status.is_returning() && needs_release(cluster, m) {
            let text = "releasing {machine}, which was found after the cluster was deleted";
            let facts = facts! {MACHINE: m.system_id.as_str()};
            out.explain_action((cluster.id, Rule::FollowLifeCycle), text, facts);
        }
        start_or_monitor_release(fleet, cluster, m, &nodes, out);
    }
}

/// Releases workers and unjoined nodes first, then the control-plane nodes, with the etcd leader last.
fn release_in_order(fleet: &Fleet<'_>, cluster: &Cluster<'_>, out: &mut DecisionDraft<'_>) {
    let cp = cluster
        .control_plane_pool()
        .into_iter()
        .flat_map(|p| &p.nodes);
    let joined_cp: Vec<&NodeView<'_>> = cp.filter(|node| node.is_joined()).collect();
    let leads = |node: &&&NodeView<'_>| node.member.is_some_and(|m| m.leader);
    let leader = joined_cp.iter().find(leads);
    let leader = leader.or_else(|| joined_cp.iter().min_by_key(|node| node.id));
    let leader = leader.map(|node| node.id);

    let rank = |m: &Machine| {
        let is_on_it = |node: &&&NodeView<'_>| node.system_id() == Some(&m.system_id);
        let node = joined_cp.iter().find(is_on_it);
        node.map_or(0, |node| 1 + u8::from(Some(node.id) == leader))
    };
    let left = cluster
        .machines
        .iter()
        .filter(|m| needs_release(cluster, m));
    let first = left.map(|m| rank(m)).min();

    let nodes = node_names_by_machine(cluster);
    let machines = cluster.machines.iter();
    for m in machines.filter(|m| !fleet.index.is_releasing(m)) {
        let is_next_to_release = || needs_release(cluster, m) && Some(rank(m)) == first;
        if m.status.is_returning() || is_next_to_release() {
            start_or_monitor_release(fleet, cluster, m, &nodes, out);
        } else if m.status.is_maintenance() {
            let text = "cannot release {machine}: it is in maintenance in MAAS";
            let facts = facts! {MACHINE: m.system_id.as_str()};
            let about = (cluster.id, Rule::FollowLifeCycle);
            out.explain_needs_operator(about, text, facts, "end the machine's maintenance in MAAS");
        }
    }

    if first.is_none() {
        let attached =
            |node: &&NodeView<'_>| !node.pending && node.is_attached_to_endpoint() == Some(true);
        for at in RuleContext::for_all_pools(fleet, cluster) {
            for node in at.pool.nodes.iter().filter(attached) {
                out.add_action(actions::detach_endpoint(&at, node));
            }
        }
    }
}

/// Maps each machine's system ID to its node name.
fn node_names_by_machine<'c>(cluster: &'c Cluster<'_>) -> BTreeMap<&'c str, &'c str> {
    let nodes = cluster.nodes();
    let nodes = nodes.filter_map(|node| Some((node.system_id()?, node.id)));
    nodes.collect()
}

/// Releases a machine, or monitors a release that is in progress.
fn start_or_monitor_release(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    m: &Machine,
    nodes: &BTreeMap<&str, &str>,
    out: &mut DecisionDraft<'_>,
) {
    let index = &fleet.index;
    let id = cluster.id;
    let pool = m.owner.as_ref().and_then(|o| o.pool.as_deref());
    let erase = fleet.erase_mode_of(m);
    let node = nodes.get(m.system_id.as_str()).copied();
    let node = node.unwrap_or(&m.system_id);
    let again = || actions::release(id, pool.unwrap_or(""), node, m, erase);
    if m.status.is_returning() {
        housekeeping::monitor_release(index, id, m, erase, id.to_owned(), again, out);
    } else if needs_release(cluster, m) && m.locked {
        housekeeping::report_locked_machine(index, id, id, m, out);
    } else if needs_release(cluster, m) {
        out.add_action(again());
    }
}
