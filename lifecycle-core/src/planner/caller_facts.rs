//! The rules that follow from [`NodeFacts`](crate::NodeFacts): M-5, M-6 and the power-on of a node that has not joined.
//!
//! An action that waits keeps its turn. The other rules therefore select the same nodes with and without a wait, and a
//! run agrees with a preview, in which every wait has ended.

use crate::fleet::phase::is_drained;
use crate::fleet::{Cluster, ClusterStates, Fleet, NodeView};
use crate::planner::{DecisionDraft, Rule, RuleContext, actions};
use crate::prelude::*;
use crate::{Action, MachineStatus, Planner, Power, Verb, Verdict, ms_of};

/// Powers on the deployed machines that lost power before they were ready, unless another rule acts on them.
pub(super) fn power_on_joining_nodes(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    for at in RuleContext::for_all_pools(fleet, cluster) {
        for node in at.pool.nodes.iter().filter(|node| needs_first_boot(node)) {
            if out
                .current_cluster_actions()
                .iter()
                .any(|action| action.node() == Some(node.id))
            {
                continue;
            }

            let about = at
                .with_rule(Rule::RemediateMachine)
                .node_subject_and_rule(node.id);
            let text = "powering on the machine of {node}: it lost power before it was ready";
            out.act_and_explain(
                actions::power_on(&at, node),
                about,
                text,
                facts! {NODE: node.id},
            );
        }
    }
}

fn needs_first_boot(node: &NodeView<'_>) -> bool {
    !node.is_joined()
        && node.facts().can_boot.is_true()
        && !node.pending
        && node.left_alone.is_none()
        && node.not_ready_reason().is_none()
        && node
            .machine
            .is_some_and(|m| m.status == MachineStatus::Deployed && m.power == Power::Off)
}

/// The reason why an action cannot be taken yet.
#[derive(Clone, Copy)]
enum Deferral {
    /// M-5: the caller's own work comes first. The text completes the explanation.
    Wait(&'static str),
    /// M-5: the caller does not allow the release.
    Held,
    /// M-6: the node must be drained first.
    Drain,
}

/// Applies M-5 and M-6 to the actions of all other rules.
pub(super) fn defer_actions(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    out: &mut DecisionDraft<'_>,
) {
    let mut claimed_pools = BTreeMap::new();
    let mut deferred = Vec::new();
    out.actions.retain(|action| {
        let Some((at, node)) = RuleContext::for_action(fleet, action) else {
            return true;
        };

        let has_claim = || at.pool.nodes.iter().any(|node| node.facts().claimed);
        let is_pool_claimed = || {
            *claimed_pools
                .entry(at.pool.number)
                .or_insert_with(has_claim)
        };
        let deferral = find_deferral(&at, states, node, action, is_pool_claimed);
        deferred.extend(deferral.map(|deferral| (at, node, deferral)));
        deferral.is_none()
    });
    if deferred.is_empty() {
        return;
    }

    let subjects: BTreeSet<_> = deferred
        .iter()
        .map(|(at, node, _)| at.node_path(node.id))
        .collect();
    out.explain.retain(|explanation| {
        explanation.verdict != Verdict::Did || !subjects.contains(&explanation.subject)
    });

    for (at, node, deferral) in deferred {
        let about = at
            .with_rule(Rule::WaitForCaller)
            .node_subject_and_rule(node.id);
        match deferral {
            Deferral::Wait(cause) => {
                let facts = facts! {NODE: node.id, "cause": cause};
                out.explain_waiting(about, "{node} is waiting: {cause}", facts, node);
            }
            Deferral::Held => {
                let cause = node
                    .observed
                    .and_then(|observed| observed.must_stay.as_deref());
                let facts = facts! {NODE: node.id, "cause": cause.unwrap_or("held")};
                let todo = "resolve the reason why the node is being kept";
                out.explain_needs_operator(
                    about,
                    "cannot release {node}: it is {cause}",
                    facts,
                    todo,
                );
            }
            Deferral::Drain => {
                drain_before_release(&at.with_rule(Rule::DrainBeforeRelease), node, out);
            }
        }
    }

    out.schedule_poll();
}

fn find_deferral(
    at: &RuleContext<'_, '_>,
    states: &ClusterStates,
    node: &NodeView<'_>,
    action: &Action,
    mut is_pool_claimed: impl FnMut() -> bool,
) -> Option<Deferral> {
    let facts = node.facts();
    let needs_drain =
        || may_run_pods(at, states, node) && !is_drained(&at.fleet.index, at.pool.spec, node);

    Some(match action.verb {
        Verb::Record { .. } | Verb::Notify { .. } | Verb::DeleteNodeObject { .. } => return None,
        _ if facts.changing => Deferral::Wait("another operation is changing it"),
        Verb::Release { .. } if facts.release_held => Deferral::Held,
        // The machine is about to be in use, and would leave without the hook that undoes this one.
        Verb::Release { .. } if facts.hook_running => Deferral::Wait("its hook is still running"),
        Verb::Release { .. } if needs_drain() => Deferral::Drain,
        // The other rules skip a claimed node, so they have selected this one in its place.
        Verb::Drain { .. } if is_pool_claimed() => {
            Deferral::Wait("another operation has claimed a node of its pool")
        }
        // The other rules have selected this node first because it is not ready yet.
        Verb::Drain { .. } if facts.hook_due && node.replacement_reason().is_none() => {
            Deferral::Wait("it is returning to service")
        }
        _ => return None,
    })
}

/// The other rules drain the nodes that have joined. The pods of a cluster that is being deleted have nowhere to go.
fn may_run_pods(at: &RuleContext<'_, '_>, states: &ClusterStates, node: &NodeView<'_>) -> bool {
    let facts = node.facts();
    let is_ready_early = node.ready().is_true() && !node.is_joined() && !facts.is_empty;
    let is_kept_running = at.fleet.index.planner == Planner::Engine
        && states.state_of(at.cluster).is_not_terminating_or_deleted();
    facts.has_workloads || is_ready_early && is_kept_running
}

/// M-6: drains a node that has not joined or whose release has failed, or waits for that drain.
fn drain_before_release(
    at: &RuleContext<'_, '_>,
    node: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let about = at.node_subject_and_rule(node.id);
    let facts = facts! {NODE: node.id};
    if node.engine_drain().is_some() {
        return out.explain_waiting(
            about,
            "{node} is being drained before its release",
            facts,
            node,
        );
    }

    let deadline_ms = at
        .fleet
        .index
        .now
        .saturating_add(ms_of(at.pool.spec.drain_deadline_s));
    let drain = actions::unguarded_node_action(at, node, |node| Verb::Drain { node, deadline_ms });
    out.act_and_explain(
        drain,
        about,
        "draining {node} before its release: pods may be running on it",
        facts,
    );
}
