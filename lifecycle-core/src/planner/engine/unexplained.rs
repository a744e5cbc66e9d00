//! Fallback explanations, so that every pool and node that is not in its desired state says what it is waiting for.
use alloc::borrow::Cow;

use crate::prelude::*;
use crate::{
    Args, ConditionCode, DrainState, Etcd, Explain, OnDrainDeadline, State, UnblockKind, Verb,
    Verdict, ms_of,
};

use crate::fleet::etcd::QuorumState;
use crate::fleet::{Cluster, ClusterStates, Fleet, NodeView, Phase, Pool};
use crate::model::DisplayNames;
use crate::planner::explain::{Until, build_explanation, render_template};
use crate::planner::{DecisionDraft, Rule, RuleContext};

/// Explains nodes that are being created, being removed or unhealthy, unless a rule already has.
pub(crate) fn explain_remaining_nodes(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    for at in RuleContext::for_all_pools(fleet, cluster) {
        let absent = at
            .pool
            .nodes
            .iter()
            .filter(|node| node.is_taken_out_of_service());
        for (node, left_alone) in absent.filter_map(|node| Some((node, node.left_alone?))) {
            let facts = facts! {NODE: node.id, WHY: left_alone.why};
            at.add_cluster_condition(ConditionCode::OutOfService, &facts, out);
            if node.phase == Phase::Active {
                let about = at
                    .with_rule(Rule::RespectOperatorOverride)
                    .node_subject_and_rule(node.id);
                out.explain_needs_operator(
                    about,
                    "skipping {node}: it is {why}",
                    facts,
                    left_alone.back,
                );
            }
        }
    }

    if cluster.pools.iter().all(Pool::is_stable) {
        return;
    }

    let explanations = out
        .current_cluster_explanations()
        .iter()
        .map(|e| e.subject.clone());
    let explanations: BTreeSet<String> = explanations.collect();
    for at in RuleContext::for_all_pools(fleet, cluster) {
        let moves = |node: &&NodeView<'_>| node.phase != Phase::Active && !node.is_fully_removed();
        for node in at.pool.nodes.iter().filter(moves) {
            if node.phase == Phase::Draining && is_drain_stalled(&at, node) {
                explain_stalled_drain(&at, node, out);
            } else if !explanations.contains(&at.node_path(node.id)) {
                explain_node(&at, node, out);
            }
        }
    }
}

/// Returns whether a drain is blocked or past its deadline.
fn is_drain_stalled(at: &RuleContext<'_, '_>, node: &NodeView<'_>) -> bool {
    let state = node.observed.map(|n| n.drain.state);
    let deadline_ms = ms_of(at.pool.spec.drain_deadline_s);
    let is_late = |t: i64| at.fleet.index.now >= t.saturating_add(deadline_ms);
    at.pool.spec.on_drain_deadline == OnDrainDeadline::Wait
        && (state == Some(DrainState::Blocked) || node.drain_ms.is_some_and(is_late))
}

fn explain_stalled_drain(
    at: &RuleContext<'_, '_>,
    node: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let Some(drain) = node.observed.map(|n| &n.drain) else {
        return;
    };

    let rule = if at.pool.is_cp {
        Rule::CheckDrainsAgain
    } else {
        Rule::GiveWorkersBack
    };

    let blocker = drain.blocker.as_deref().unwrap_or("its pods");
    let mut facts = facts! {NODE: node.id, "blocker": blocker};
    let mut text = "the drain of {node} is blocked by {blocker}".to_owned();
    if !drain.pods.is_empty() {
        facts.insert("pods", drain.pods.clone().into());
        text += ": {pods}";
    } else if drain.pods_left > 0 {
        facts.insert("pods_left", drain.pods_left.into());
        text += " ({pods_left:pod|pods} left)";
    }

    at.add_cluster_condition(ConditionCode::DrainBlocked, &facts, out);
    let todo = "remove what blocks the drain, or set `on_drain_deadline: force`";
    out.explain_needs_operator(
        at.with_rule(rule).node_subject_and_rule(node.id),
        &text,
        facts,
        todo,
    );
}

fn explain_node(at: &RuleContext<'_, '_>, node: &NodeView<'_>, out: &mut DecisionDraft<'_>) {
    let index = &at.fleet.index;
    let its = node.observed.and_then(|n| n.system_id.as_deref());
    let machine = node.system_id().or(its).unwrap_or("its machine");
    let is_suspect = node.phase == Phase::Suspect;
    let unready = node.not_ready_reason();
    let grace_ends = node.grace_period_end_ms(index);
    let grace_ends = grace_ends.filter(|at| is_suspect && index.now < *at);

    let text = match node.phase {
        Phase::Planned => "allocating {machine} for {node}",
        Phase::Allocated => "{machine} is allocated and about to be deployed",
        Phase::Deploying => "{machine} is being deployed",
        Phase::Joining if unready.is_some() => "{machine} is deployed; {node} is not ready: {why}",
        Phase::Joining => "{machine} is deployed; {node} is not ready yet",
        Phase::Draining if at.has_control_plane() => "{node} is being drained",
        Phase::Draining => "{node} is being taken out of service",
        Phase::Drained if at.has_control_plane() => "{node} is drained",
        Phase::Drained => "{node} is out of service",
        Phase::Returning if node.stuck => "the release of {machine} has failed or timed out",
        Phase::Leaving | Phase::Returning => "{machine} is being released",
        Phase::Gone => "{machine} no longer belongs to {node}",
        Phase::Discarded if node.failure_reason().is_some() => {
            "{node} has failed and will be removed: {why}"
        }
        Phase::Discarded => "{node} did not become ready in time and will be removed",
        Phase::Recovering => {
            "waiting for {node} to become ready after its machine was powered on or power-cycled"
        }
        Phase::Suspect if grace_ends.is_some() => {
            "{node} is unhealthy; waiting to see whether it recovers"
        }
        Phase::Suspect if unready.is_some() => "{node} is not ready: {why}",
        Phase::Suspect | Phase::Active => "{node} is unhealthy",
    };

    let mut facts = facts! {NODE: node.id, MACHINE: machine, "phase": node.phase.name()};
    if let Some(why) = unready.or(node.failure_reason()) {
        facts.set(arg::WHY, why);
    }

    let hands_off = if index.policy.remediation || unready.is_some() {
        let left_alone = node.left_alone;
        left_alone.map(|exemption| (format!("it is {}", exemption.why), exemption.back))
    } else {
        Some((
            "`remediation` is disabled in the policy".to_owned(),
            "repair the node",
        ))
    };
    if is_suspect && let Some((why, todo)) = hands_off {
        facts.set(arg::WHY, why);
        let text = "{node} is unhealthy and cannot be repaired automatically: {why}";
        let about = at
            .with_rule(Rule::RemediateMachine)
            .node_subject_and_rule(node.id);
        return out.explain_needs_operator(about, text, facts, todo);
    }

    // States that no rule handles need an operator.
    let is_unseen = at.pool.is_cp && at.cluster.etcd.kind == Etcd::Opaque;
    let left_alone = match node.phase {
        Phase::Suspect if node.unhealthy && at.cluster.spec.paused => Some("resume the cluster"),
        Phase::Allocated | Phase::Leaving | Phase::Discarded if node.left_alone.is_some() => {
            node.left_alone.map(|left_alone| left_alone.back)
        }
        Phase::Discarded if is_unseen => Some("release the machine manually in MAAS"),
        _ => None,
    };

    let about = at.node_subject_and_rule(node.id);
    if let Some(todo) = left_alone {
        out.explain_needs_operator(about, text, facts, todo);
    } else if let Some(at) = grace_ends {
        out.explain_waiting(about, text, facts, at);
    } else if is_suspect {
        out.explain_waiting(about, text, facts, node);
    } else {
        let until = (UnblockKind::Machine, facts! {"system_id": machine});
        out.explain_waiting(about, text, facts, until);
    }
}

/// The first explanation for each subject in one cluster.
type ExplanationIndex<'o> = BTreeMap<&'o str, &'o Explain>;

/// Indexes the first explanation for each subject, for every cluster.
fn index_explanations<'o>(fleet: &Fleet<'_>, explain: &'o [Explain]) -> Vec<ExplanationIndex<'o>> {
    let all: Vec<&Explain> = explain.iter().collect();
    let (of_clusters, _) = fleet.ids.group_by_id(all, |e| e.path().cluster());
    // For duplicate subjects the map keeps the last entry, so reverse the list.
    let first = |list: Vec<&'o Explain>| {
        let list = list.into_iter().rev();
        list.map(|e| (e.subject.as_str(), e)).collect()
    };
    of_clusters.into_iter().map(first).collect()
}

/// Explains the pools and nodes of a cluster that is Deleting or Aborting.
pub(crate) fn explain_terminating_cluster(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let about = |e: &&Explain| e.subject == cluster.id;
    let whole = out
        .current_cluster_explanations()
        .iter()
        .rfind(about)
        .cloned();
    let Some(whole) = whole.filter(|e| e.verdict != Verdict::Did) else {
        return;
    };

    let released = out
        .current_cluster_actions()
        .iter()
        .filter_map(|a| match &a.verb {
            Verb::Release { system_id, .. } => Some(system_id.clone()),
            _ => None,
        });
    let released: BTreeSet<String> = released.collect();
    let is_giving_back = whole.verdict == Verdict::Waiting && whole.facts.has(arg::LEFT);

    for at in RuleContext::for_all_pools(fleet, cluster).filter(|at| !at.pool.nodes.is_empty()) {
        let nodes = &at.pool.nodes;
        if !is_giving_back {
            // An explanation for the whole cluster also applies to each of its pools and nodes.
            let subjects = nodes.iter().map(|node| at.node_path(node.id));
            for subject in core::iter::once(at.pool.key.clone()).chain(subjects) {
                let whole = whole.clone();
                out.add_explanation(Explain { subject, ..whole });
            }
            continue;
        }

        let left = nodes.iter().filter(|node| node.machine.is_some()).count();
        if left == 0 {
            continue;
        }
        let facts = facts! {LEFT: left, "nodes": nodes.len()};
        let text = "waiting for {left} of {nodes:machine|machines} to be released";
        out.explain_waiting(
            at.pool_subject_and_rule(),
            text,
            facts,
            UnblockKind::Machine,
        );

        for (node, m) in nodes.iter().filter_map(|node| Some((node, node.machine?))) {
            if m.status.is_returning() || fleet.index.is_releasing(m) {
                explain_node(&at, node, out);
                continue;
            }
            let about = at.node_subject_and_rule(node.id);
            let id = m.system_id.as_str();
            let facts = facts! {MACHINE: id, NODE: node.id};
            if released.contains(id) {
                out.explain_action(about, "releasing machine {machine} of node {node}", facts);
            } else if m.locked || m.status.is_maintenance() {
                let text = "cannot release {machine}: it is locked or in maintenance in MAAS";
                let todo = "unlock the machine, or end its maintenance";
                out.explain_needs_operator(about, text, facts, todo);
            } else {
                let text = "{machine} will be released later: workers are released first, and the etcd leader last";
                out.explain_waiting(about, text, facts, UnblockKind::Machine);
            }
        }
    }
}

/// Final pass: explains the remaining pools, outdated nodes that wait for their turn, and clusters that are stuck.
pub(crate) fn explain_remaining_waits(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    out: &mut DecisionDraft<'_>,
) {
    let is_awaited = |cluster: &&Cluster<'_>| {
        states.state_of(cluster).is_not_terminating_or_deleted()
            && cluster.pools.iter().any(is_unfinished)
    };
    let waits: Vec<&Cluster<'_>> = fleet.clusters.iter().filter(is_awaited).collect();
    if waits.is_empty() {
        return;
    }

    let explanations = index_explanations(fleet, &out.explain);
    let pools = waits.iter().flat_map(|cluster| &cluster.pools);
    let mut more = Vec::with_capacity(pools.map(|p| p.outdated as usize + 1).sum());
    for cluster in &waits {
        let explanations = &explanations[cluster.number];
        let state = states.state_of(cluster);
        for at in RuleContext::for_all_pools(fleet, cluster).filter(|at| is_unfinished(at.pool)) {
            let key = at.pool.key.as_str();
            let known = explanations.get(key).copied().map(Cow::Borrowed);
            let explanation = known.unwrap_or_else(|| {
                let explanation = explain_from_cluster_wait(explanations, &at, state)
                    .or_else(|| explain_from_node_action(explanations, &at))
                    .or_else(|| explain_blocked_pool(explanations, &at))
                    .unwrap_or_else(|| explain_pool(&at));
                more.push(explanation.clone());
                Cow::Owned(explanation)
            });
            explain_outdated_nodes(&at, &explanation, explanations, &mut more);
        }
    }

    out.explain.append(&mut more);
    if out.actions.is_empty() && out.wakeup_ms.is_none() {
        explain_stuck(fleet, &waits, out);
    }
}

/// Returns whether the pool is not in its desired state, including when it is suspended or has locked nodes.
fn is_unfinished(pool: &Pool<'_>) -> bool {
    let is_left = |node: &NodeView<'_>| !node.up_to_date && node.left_alone.is_some();
    pool.has_pending_change() || !pool.is_stable() || pool.nodes.iter().any(is_left)
}

/// Copies an explanation to another subject that it blocks.
fn copy_explanation(
    names: DisplayNames<'_>,
    of: &Explain,
    subject: &str,
    verdict: Verdict,
    text: &str,
    facts: Args,
) -> Explain {
    Explain {
        subject: subject.to_owned(),
        verdict,
        rule: of.rule.clone(),
        rule_name: of.rule_name.clone(),
        message: render_template(names, subject, text, &facts),
        facts,
        unblocks_when: of.unblocks_when.clone(),
    }
}

/// Derives a pool's explanation from a wait that affects the whole cluster.
fn explain_from_cluster_wait(
    explanations: &ExplanationIndex<'_>,
    at: &RuleContext<'_, '_>,
    state: State,
) -> Option<Explain> {
    let whole = *explanations.get(at.cluster.id)?;
    let subject = at.pool.key.as_str();
    if !matches!(whole.verdict, Verdict::Waiting | Verdict::Blocked) {
        return None;
    }

    if state == State::Pending {
        let facts = facts! {WHY: whole.message.as_str()};
        let text = "provisioning has not started: {why}";
        return Some(copy_explanation(
            at.names(),
            whole,
            subject,
            whole.verdict,
            text,
            facts,
        ));
    }

    Some(Explain {
        subject: subject.to_owned(),
        ..whole.clone()
    })
}

/// Derives a pool's explanation from an action on one of its nodes.
fn explain_from_node_action(
    explanations: &ExplanationIndex<'_>,
    at: &RuleContext<'_, '_>,
) -> Option<Explain> {
    let key = &at.pool.key;
    let nodes = at.node_path("");
    let about = explanations.range(nodes.as_str()..);
    let mut about = about.take_while(|(subject, _)| subject.starts_with(&nodes));
    let (subject, deed) = about.find(|(_, e)| e.verdict == Verdict::Did)?;
    let facts = facts! {"deed": deed.message.as_str()};
    let mut explanation =
        copy_explanation(at.names(), deed, key, Verdict::Waiting, "{deed}", facts);
    explanation.unblocks_when.clear();
    let node = facts! {NODE: &subject[nodes.len()..]};
    (UnblockKind::Node, node).add_to(&mut explanation.unblocks_when);
    Some(explanation)
}

/// Derives an idle pool's explanation from a blocked node.
fn explain_blocked_pool(
    explanations: &ExplanationIndex<'_>,
    at: &RuleContext<'_, '_>,
) -> Option<Explain> {
    let stands = |node: &NodeView<'_>| {
        node.phase == Phase::Active || node.is_fully_removed() || node.left_alone.is_some()
    };
    if !at.pool.nodes.iter().all(stands) {
        return None;
    }

    let mut of_nodes =
        (at.pool.nodes.iter()).filter_map(|node| explanations.get(&*at.node_path(node.id)));
    let stops = of_nodes.find(|e| e.verdict == Verdict::Blocked)?;
    let mut facts = facts! {WHY: stops.message.as_str()};
    facts.copy_from(&stops.facts, arg::CODE);
    facts.copy_from(&stops.facts, arg::NODE);
    facts.copy_from(&stops.facts, arg::UNUSABLE_REASON);

    let key = &at.pool.key;
    Some(copy_explanation(
        at.names(),
        stops,
        key,
        Verdict::Blocked,
        "{why}",
        facts,
    ))
}

fn explain_pool(at: &RuleContext<'_, '_>) -> Explain {
    let cluster = at.cluster;
    let pool = at.pool;
    let first = |p: &dyn Fn(&NodeView<'_>) -> bool| pool.nodes.iter().find(|node| p(node));
    let waits = Verdict::Waiting;

    if cluster.is_palette {
        let facts = facts! {LIVE: pool.live, SIZE: pool.size, "outdated": pool.outdated};
        let text = "Palette is updating the pool: {live} of {size:node|nodes}, {outdated} outdated";
        return build_explanation(
            at.names(),
            waits,
            at.pool_subject_and_rule(),
            text,
            facts,
            at.fleet.index.next_poll_ms(),
        );
    }

    if cluster.etcd.view == QuorumState::Uninitialised && !pool.is_cp {
        let text = "workers are waiting for the first control-plane node";
        let about = at
            .with_rule(Rule::CreateMissingWorkers)
            .pool_subject_and_rule();
        return build_explanation(
            at.names(),
            waits,
            about,
            text,
            facts! {},
            UnblockKind::ControlPlane,
        );
    }

    let at = at.with_rule(match (pool.is_cp, pool.outdated) {
        (true, _) => Rule::FinishNewControlPlaneNode,
        (false, 0) => Rule::FollowLifeCycle,
        (false, _) => Rule::ReplaceOutdatedWorkers,
    });
    let busy = first(&|node| node.phase.is_draining())
        .or_else(|| first(&|node| node.phase.is_creating()))
        .or_else(|| first(&|node| node.phase.is_joined_and_unhealthy()))
        .or_else(|| first(&|node| !node.phase.is_live() && !node.is_fully_removed()));
    if let Some(node) = busy {
        let facts = facts! {NODE: node.id, "phase": node.phase.name()};
        let text = format!("{{node}} is {}", at.describe_phase(node.phase));
        return build_explanation(
            at.names(),
            waits,
            at.pool_subject_and_rule(),
            &text,
            facts,
            node,
        );
    }

    if pool.outdated == 0
        && let Some(node) = first(&|node| !node.up_to_date && node.left_alone.is_some())
        && let Some(left_alone) = node.left_alone
    {
        let facts = facts! {NODE: node.id, WHY: left_alone.why};
        let text = "skipping {node}: it is {why}";
        return build_explanation(
            at.names(),
            Verdict::Blocked,
            at.pool_subject_and_rule(),
            text,
            facts,
            left_alone.back,
        );
    }

    let facts =
        facts! {LIVE: pool.live, SIZE: pool.size, AVAILABLE: pool.avail, "outdated": pool.outdated};
    let text = "{live} of {size:node|nodes}, {available} available, {outdated} outdated";
    build_explanation(
        at.names(),
        waits,
        at.pool_subject_and_rule(),
        text,
        facts,
        UnblockKind::Node,
    )
}

/// Explains outdated nodes, which wait for the same thing as their pool.
fn explain_outdated_nodes(
    at: &RuleContext<'_, '_>,
    of_pool: &Explain,
    explanations: &ExplanationIndex<'_>,
    more: &mut Vec<Explain>,
) {
    let old = |node: &&NodeView<'_>| {
        let left = node.outdated || node.left_alone.is_some_and(|left_alone| left_alone.serves);
        node.phase == Phase::Active && !node.up_to_date && node.is_joined() && left
    };

    for node in at.pool.nodes.iter().filter(old) {
        let subject = at.node_path(node.id);
        if explanations.contains_key(subject.as_str()) {
            continue;
        }

        let mut facts = facts! {NODE: node.id};
        if let Some(left_alone) = node.left_alone {
            facts.set(arg::WHY, left_alone.why);
            let text = if node.replacement_reason().is_some() {
                "cannot replace {node}: it is {why}"
            } else {
                "cannot replace outdated node {node}: it is {why}"
            };
            let about = (subject, Rule::RespectApprovalAndOverrides);
            more.push(build_explanation(
                at.names(),
                Verdict::Blocked,
                about,
                text,
                facts,
                left_alone.back,
            ));
            continue;
        }

        let text = if let Some(why) = node.replacement_reason() {
            facts.set(arg::WHY, why);
            "{node} is queued for replacement: {why}"
        } else {
            "{node} is outdated and queued for replacement"
        };
        let mut explanation =
            copy_explanation(at.names(), of_pool, &subject, Verdict::Waiting, text, facts);
        if explanation.unblocks_when.is_empty() {
            UnblockKind::Node.add_to(&mut explanation.unblocks_when);
        }
        more.push(explanation);
    }
}

/// Invariant I-D5: marks waiting pools as blocked if the decision has no action and no wake-up time.
fn explain_stuck(fleet: &Fleet<'_>, waits: &[&Cluster<'_>], out: &mut DecisionDraft<'_>) {
    let explanations = index_explanations(fleet, &out.explain);
    let blocks = out.explain.iter().filter(|e| e.verdict == Verdict::Blocked);
    let blocked: BTreeSet<&str> = blocks.map(|e| e.path().cluster()).collect();
    let mut stuck: BTreeSet<&str> = BTreeSet::new();
    for cluster in waits.iter().filter(|c| !blocked.contains(c.id)) {
        let pools = cluster.pools.iter().filter(|p| is_unfinished(p));
        let keys = pools.map(|p| p.key.as_str());
        stuck.extend(keys.filter(|key| explanations[cluster.number].contains_key(key)));
    }
    for e in &mut out.explain {
        // Change only the first explanation of each subject.
        if stuck.remove(e.subject.as_str()) {
            e.verdict = Verdict::Blocked;
            "change the request, or provide the resource that the pool is waiting for"
                .add_to(&mut e.unblocks_when);
        }
    }
}
