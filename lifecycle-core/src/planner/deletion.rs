//! Lifecycle states for deletion and abort (rule 3.4): releases all machines, the etcd leader's last. Availability and
//! quorum checks do not apply.
use crate::prelude::*;
use crate::{Code, ConditionCode, Machine, MachineStatus, Millis, State, UnblockKind, clock_text};

use crate::fleet::clock::{Clock, early_ms, force_honoured, force_remaining_ms, started};
use crate::fleet::evidence::Source;
use crate::fleet::gateway::{BlockingReason, blocker, trouble, users_left};
use crate::fleet::{Cluster, Fleet, NodeView, States};
use crate::planner::engine::guards;
use crate::planner::permit::Permit;
use crate::planner::{Context, Draft, Rule, actions, housekeeping};

/// Returns whether the machine still has to be released.
fn releasable(m: &Machine) -> bool {
    use MachineStatus::{Deployed, Deploying, FailedDeployment};
    m.status.is_allocated() || matches!(m.status, Deploying | Deployed | FailedDeployment)
}

pub(crate) fn run(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    states: &States,
    clock: &Clock,
    out: &mut Draft<'_>,
) {
    let since = started(fleet.index.world, cluster, clock);
    out.of_cluster(cluster.id).terminating_since_ms = Some(since);
    let gate = since.saturating_add(crate::FORCE_DELETE_AFTER_MS);
    if fleet.index.now < gate {
        out.wake(gate);
    }
    ignored_force(cluster, since, out);
    let ids = |machines: &[&Machine]| machines.iter().map(|m| m.system_id.clone()).collect();
    let left: Vec<String> = ids(&cluster.machines);
    // Keep reporting machines that earlier clusters with this name orphaned.
    let mut orphans: Vec<String> = ids(&cluster.left);
    if force_honoured(cluster, since) {
        let text = "the cluster was force deleted, leaving {orphans:machine|machines} to release manually in MAAS";
        let facts = facts! {"orphans": left.len(), "machines": left.clone()};
        orphans.extend(left);
        let action = actions::finish_deleted(cluster.id, orphans, true);
        return out.act_and_explain(action, (cluster.id, Rule::ForceDelete), text, facts);
    }
    if cluster.is_pcg && is_in_use(fleet, cluster, states, out) {
        return;
    }
    let about = (cluster.id, Rule::FollowLifeCycle);
    let allocating = cluster.nodes().any(|node| node.observed.is_none());
    if left.is_empty() && !allocating {
        if cluster.doubts.iter().any(|d| d.source == Source::Machines) {
            return guards::explain_untrusted_sources(fleet, cluster, out);
        }
        let text = if cluster.is_pcg {
            "the gateway is deleted, and all of its machines are released"
        } else {
            "the cluster is deleted, and all of its machines are released"
        };
        let action = actions::finish_deleted(cluster.id, orphans, false);
        return out.act_and_explain(action, about, text, facts! {});
    }
    let remaining = force_remaining_ms(fleet.index.world, since, clock);
    if let Some(pcg) = blocker(fleet, states, cluster) {
        return explain_blocked(fleet, cluster, states, pcg, remaining, out);
    }
    release_in_order(fleet, cluster, out);
    let mut facts = facts! {"left": left.len(), "machines": left};
    let mut text = "waiting for {left:machine|machines} to be released: {machines}".to_owned();
    if !cluster.is_pcg {
        facts.insert("force", clock_text(remaining).into());
        text += "; force delete is available";
        text += if remaining > 0 { " in {force}" } else { "" };
    }
    out.waits(about, &text, facts, UnblockKind::Machine);
}

/// Returns whether clusters still use this gateway, and explains the wait if so.
fn is_in_use(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    states: &States,
    out: &mut Draft<'_>,
) -> bool {
    let users = users_left(fleet, states, cluster.id);
    if users.is_empty() {
        return false;
    }
    let names: Vec<&str> = users.iter().take(10).map(|user| user.id).collect();
    let facts = facts! {"clusters": names, "n": users.len()};
    let text = "the gateway is still used by {n:cluster|clusters}: {clusters}";
    let about = (cluster.id, Rule::Refusal(Code::PcgInUse));
    if users.iter().all(|user| states.of(user).is_terminating()) {
        let until = (UnblockKind::Node, facts! {"clusters": users.len()});
        out.waits(about, text, facts, until);
    } else {
        let todo = "delete the clusters that use the gateway first";
        out.blocked(about, text, facts, todo);
    }
    true
}

/// Explains that the deletion waits for the gateway, and when a force delete becomes possible.
fn explain_blocked(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    states: &States,
    pcg: &str,
    remaining: u64,
    out: &mut Draft<'_>,
) {
    out.condition(cluster.id, ConditionCode::BlockedByPcg, facts! {"pcg": pcg});
    let force = match remaining {
        0 => "now".to_owned(),
        ms => format!("in {}", clock_text(ms)),
    };
    let facts = facts! {"pcg": pcg, "force": force};
    let about = (cluster.id, Rule::FollowLifeCycle);
    let until = (UnblockKind::Gateway, facts! {"pcg": pcg});
    let gateway = fleet.find(pcg).map(|g| states.of(g));
    if gateway == Some(State::Deleting) {
        // Deadlock: the unhealthy gateway waits for this cluster, which needs the gateway. An operator must intervene.
        let text = "cannot delete the cluster: gateway \"{pcg}\" is unhealthy and is being deleted; force delete is available {force}";
        let todo = "repair the gateway, or force delete the cluster";
        out.blocked(about, text, facts, (todo, until));
    } else if trouble(fleet, states, pcg) == BlockingReason::Deleted {
        let text = "cannot delete the cluster: gateway \"{pcg}\" has been deleted; force delete is available {force}";
        out.blocked(about, text, facts, ("force delete the cluster", until));
    } else {
        let text =
            "the deletion is waiting for gateway \"{pcg}\"; force delete is available {force}";
        out.waits(about, text, facts, until);
    }
}

/// Explains why a force delete request is ignored.
fn ignored_force(cluster: &Cluster<'_>, since: Millis, out: &mut Draft<'_>) {
    let force = cluster.spec.force_delete.as_ref();
    let Some(force) = force.filter(|_| !force_honoured(cluster, since)) else {
        return;
    };
    let early = early_ms(since, force.requested_ms);
    let (code, text) = if early > 0 {
        let text = "ignoring the force delete request: it was made {early_ms} too early and must be repeated";
        (Code::ForceTooEarly, text)
    } else {
        let text =
            "ignoring the force delete request: it requires the tenant admin or project admin role";
        (Code::ForbiddenRole, text)
    };
    let about = (cluster.id, Rule::Refusal(code));
    out.refused(about, text, facts! {"early_ms": early});
}

/// Releases machines that appear after the deletion, such as late deployments. Machines recorded as orphans are
/// skipped.
pub(crate) fn release_late_machines(fleet: &Fleet<'_>, cluster: &Cluster<'_>, out: &mut Draft<'_>) {
    let nodes = by_machine(cluster);
    let machines = cluster.machines.iter();
    for m in machines.filter(|m| !fleet.index.is_releasing(m)) {
        let is_given_back = !matches!(out.permit, Permit::CancelledDrains);
        if is_given_back && !m.status.is_returning() && releasable(m) {
            let text = "releasing {machine}, which was found after the cluster was deleted";
            let facts = facts! {"machine": m.system_id.as_str()};
            out.explain_action((cluster.id, Rule::FollowLifeCycle), text, facts);
        }
        release(fleet, cluster, m, &nodes, out);
    }
}

/// Releases workers and unjoined nodes first, then the control-plane nodes, with the etcd leader last.
fn release_in_order(fleet: &Fleet<'_>, cluster: &Cluster<'_>, out: &mut Draft<'_>) {
    let cp = cluster.cp().into_iter().flat_map(|p| &p.nodes);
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
    let left = cluster.machines.iter().filter(|m| releasable(m));
    let first = left.map(|m| rank(m)).min();
    let nodes = by_machine(cluster);
    let machines = cluster.machines.iter();
    for m in machines.filter(|m| !fleet.index.is_releasing(m)) {
        if m.status.is_returning() || (releasable(m) && Some(rank(m)) == first) {
            release(fleet, cluster, m, &nodes, out);
        } else if m.status.is_maintenance() {
            let text = "cannot release {machine}: it is in maintenance in MAAS";
            let facts = facts! {"machine": m.system_id.as_str()};
            let about = (cluster.id, Rule::FollowLifeCycle);
            out.blocked(about, text, facts, "end the machine's maintenance in MAAS");
        }
    }
    if first.is_none() {
        let attached = |node: &&NodeView<'_>| !node.pending && node.is_attached() == Some(true);
        for at in Context::all(fleet, cluster) {
            for node in at.pool.nodes.iter().filter(attached) {
                out.act(actions::detach(&at, node));
            }
        }
    }
}

/// Maps each machine's system ID to its node name.
fn by_machine<'c>(cluster: &'c Cluster<'_>) -> BTreeMap<&'c str, &'c str> {
    let nodes = cluster.nodes();
    let nodes = nodes.filter_map(|node| Some((node.system_id()?, node.id)));
    nodes.collect()
}

/// Releases a machine, or monitors a release that is in progress.
fn release(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    m: &Machine,
    nodes: &BTreeMap<&str, &str>,
    out: &mut Draft<'_>,
) {
    let (index, id) = (&fleet.index, cluster.id);
    let pool = m.owner.as_ref().and_then(|o| o.pool.as_deref());
    let erase = fleet.erase_of(m);
    let node = nodes.get(m.system_id.as_str()).copied();
    let node = node.unwrap_or(&m.system_id);
    let again = || actions::release(id, pool.unwrap_or(""), node, m, erase);
    if m.status.is_returning() {
        housekeeping::monitor_release(index, id, m, erase, id.to_owned(), again, out);
    } else if releasable(m) && m.locked {
        housekeeping::locked(index, id, id, m, out);
    } else if releasable(m) {
        out.act(again());
    }
}
