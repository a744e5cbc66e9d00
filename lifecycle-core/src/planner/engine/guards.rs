//! Cluster-wide safety checks (rules 3.1 and 3.5.2a to 3.5.2c): invalid specs, stale or incomplete observations, and
//! mass failures.
use crate::prelude::*;
use crate::{
    ConditionCode, Diagnostic, DiagnosticCode, Finding, MassFailure, UnblockKind, ms_of,
    seconds_rounded_up,
};

use crate::fleet::etcd::QuorumState;
use crate::fleet::evidence::ObservationSource;
use crate::fleet::node::filter_nodes;
use crate::fleet::{Cluster, Fleet, NodeView};
use crate::planner::permit::{PermittedActions, Restriction};
use crate::planner::{DecisionDraft, Reason, Rule, RuleContext, actions};

/// Fewer failed nodes than this are never a mass failure.
const MIN_MASS_FAILURE: u32 = 3;

/// Rule 3.5.2a: returns whether the observation is too old. If so, the only allowed action is `CancelDrain`.
pub(crate) fn is_observation_stale(fleet: &Fleet<'_>) -> bool {
    fleet.index.observation_age_ms() > ms_of(fleet.index.policy.observation_max_age_s)
}

/// Reports an observation that is dated in the future. It is treated as current.
pub(crate) fn report_future_observation(fleet: &Fleet<'_>, out: &mut DecisionDraft<'_>) {
    let by = fleet
        .index
        .observed
        .as_of_ms
        .saturating_sub(fleet.index.now);
    if by > 0 {
        let code = DiagnosticCode::ObservationFromFuture;
        let args = facts! {"by_ms": by};
        out.diagnostics.push(Diagnostic::new(code, args));
    }
}

pub(crate) fn explain_stale_observation(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let age_s = seconds_rounded_up(fleet.index.observation_age_ms());
    let facts = facts! {"age_s": age_s, "limit_s": fleet.index.policy.observation_max_age_s};
    out.add_condition(cluster.id, ConditionCode::ObservationStale, facts.clone());
    let text =
        "waiting for fresh data: the observed state is {age_s} old, and the limit is {limit_s}";
    let about = (cluster.id, Rule::WaitForNewObservation);
    out.explain_waiting(about, text, facts, fleet.index.next_poll_ms());
    out.schedule_poll();
}

/// Returns the actions that are allowed for a cluster that is fully observed and not terminating.
pub(crate) fn permitted_actions(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    is_breaker_open: bool,
) -> PermittedActions {
    let is_strictly_paused = cluster.spec.paused && fleet.index.policy.strict_pause;
    if is_observation_stale(fleet) || is_strictly_paused {
        PermittedActions::CancelledDrains
    } else if cluster.invalid.is_some() {
        PermittedActions::non_destructive_only(cluster, Restriction::InvalidSpec)
    } else if is_breaker_open {
        PermittedActions::non_destructive_only(cluster, Restriction::MassFailure)
    } else {
        PermittedActions::Everything
    }
}

/// Rule 3.5.2c: explains which sources are too incomplete to act on.
pub(crate) fn explain_untrusted_sources(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let at = fleet.index.next_poll_ms();
    let about = (cluster.id, Rule::DoubtIncompleteObservation);

    for doubt in cluster
        .doubts
        .iter()
        .filter(|d| d.source != ObservationSource::Etcd)
    {
        let facts = facts! {"source": doubt.source.source_name(), "known": doubt.known.unwrap_or(0), "missing": doubt.missing};
        out.add_condition(cluster.id, ConditionCode::ObservationStale, facts.clone());
        if doubt.known.is_none() {
            let text = "all changes are on hold: the {source} could not be read";
            out.explain_waiting(about, text, facts, at);
        } else {
            let text = "all changes are on hold: {missing} of {known} {source} disappeared at once, so the data may be incomplete";
            let todo = "check whether they still exist; if they were removed on purpose, resume the cluster";
            out.explain_needs_operator(about, text, facts, (todo, at));
        }
    }

    out.schedule_poll();
}

/// Omits the nodes that a rollout is releasing. They are not Ready either, and must not stop that rollout.
fn nodes_in_service<'c, 'a>(cluster: &'c Cluster<'a>) -> impl Iterator<Item = &'c NodeView<'a>> {
    cluster
        .nodes()
        .filter(|node| node.is_joined() && !node.is_taken_out_of_service() && node.phase.is_live())
}

/// Returns whether the circuit breaker would open only because of nodes that have no system left to boot.
fn is_outage_permanent(cluster: &Cluster<'_>) -> bool {
    let may_recover =
        |node: &&NodeView<'_>| !node.ready().is_true() && !node.facts().can_boot.is_false();
    to_u32(nodes_in_service(cluster).filter(may_recover).count()) < MIN_MASS_FAILURE
}

/// Rule 3.5.2b: returns the number of in-service nodes, how many are not Ready, and whether a whole zone is down.
fn count_failed_nodes(cluster: &Cluster<'_>) -> (u32, u32, bool) {
    let (n, u) = nodes_in_service(cluster).fold((0, 0), |(n, u), node| {
        (
            n + node.represented_node_count(),
            u + u32::from(!node.ready().is_true()),
        )
    });
    if u < MIN_MASS_FAILURE {
        return (n, u, false);
    }

    let mut zones: BTreeMap<&str, (u32, u32)> = BTreeMap::new();
    for node in nodes_in_service(cluster) {
        let z = zones.entry(node.zone()).or_default();
        *z = (
            z.0 + node.represented_node_count(),
            z.1 + u32::from(!node.ready().is_true()),
        );
    }

    let mut zones = zones.values();
    (
        n,
        u,
        zones.any(|(all, down)| *all >= MIN_MASS_FAILURE && all == down),
    )
}

/// Updates the circuit breaker in memory, and returns whether it is open.
pub(crate) fn update_mass_failure_breaker(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) -> bool {
    let (n, u, zone_down) = count_failed_nodes(cluster);
    let failing = (u >= MIN_MASS_FAILURE && u.saturating_mul(3) > n) || zone_down;

    let as_of_ms = fleet.index.observed.as_of_ms;
    let remembered = out.memory.clusters.get_mut(cluster.id);
    let old = remembered.and_then(|m| m.mass_failure.take());
    let is_resumed = |since_ms| cluster.spec.resumed_ms.is_some_and(|r| r >= since_ms);
    // A blocked plan stores no open circuit breaker, so `resume` would have none to override.
    let opens_ms = || match cluster.spec.resumed_ms {
        Some(resumed_ms) if is_outage_permanent(cluster) => resumed_ms,
        _ => fleet.index.now,
    };

    let next = match (failing, old) {
        (true, old) => Some(MassFailure {
            since_ms: old.map_or_else(opens_ms, |m| m.since_ms),
            clear: 0,
            as_of_ms,
        }),
        // After an operator resumes the cluster, the first healthy observation closes the breaker.
        (false, Some(m)) if !is_resumed(m.since_ms) => {
            let clear = m.clear.saturating_add(u8::from(m.as_of_ms != as_of_ms));
            (clear < 2).then_some(MassFailure {
                clear,
                as_of_ms,
                ..m
            })
        }
        (false, _) => None,
    };

    let Some(stop) = next else { return false };
    let since_ms = stop.since_ms;
    out.cluster_memory_mut(cluster.id).mass_failure = Some(stop);

    // Resuming the cluster after the breaker opened overrides the breaker.
    if is_resumed(since_ms) {
        return false;
    }

    let args = facts! {"nodes": n, "not_ready": u, "since_ms": since_ms};
    out.add_condition(cluster.id, ConditionCode::MassFailure, args);
    true
}

/// Cancels drains and explains the open circuit breaker. Creating nodes is still allowed.
pub(crate) fn stop_for_mass_failure(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let (n, u, _) = count_failed_nodes(cluster);
    let rule = Rule::OpenCircuitBreaker;
    cancel_drains(fleet, cluster, rule, Reason::MassFailure, out);
    let text = "node removals are on hold: {not_ready} of {nodes} nodes are not ready at once; free machines are still added as replacements";
    let facts = facts! {"nodes": n, "not_ready": u};
    let until = (
        UnblockKind::Node,
        "find out why the nodes are not ready, then resume the cluster",
    );
    out.explain_needs_operator((cluster.id, rule), text, facts, until);
    out.schedule_poll();
}

/// Cancels the engine's drains, except those that a rule has already cancelled.
fn cancel_drains(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    rule: Rule,
    why: Reason,
    out: &mut DecisionDraft<'_>,
) {
    for at in RuleContext::for_all_pools(fleet, cluster) {
        for node in filter_nodes(&at.pool.nodes, |node| node.phase.is_draining()) {
            let is_membership_unknown = at.pool.is_cp && cluster.etcd.view == QuorumState::Unknown;
            if is_membership_unknown && node.may_have_left_etcd() {
                continue;
            }
            let id = actions::cancel_drain(&at, node).id;
            if !out.current_cluster_actions().iter().any(|a| a.id == id) {
                at.with_rule(rule).cancel_node_drain(node, why, out);
            }
        }
    }
}

/// Cancels drains and explains that the cluster's spec is invalid.
pub(crate) fn stop_for_invalid_spec(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    error: &Finding,
    out: &mut DecisionDraft<'_>,
) {
    let rule = Rule::RefuseInvalidSpecification;
    cancel_drains(fleet, cluster, rule, Reason::Invalid, out);
    let facts = facts! {
        CODE: error.code, PATH: error.path.as_str(), "message": error.message.as_str(), "hint": error.hint.as_str(),
    };
    out.add_condition(cluster.id, ConditionCode::InvalidSpec, facts.clone());
    let todo = match error.hint.as_str() {
        "" => "correct the desired state",
        hint => hint,
    };
    let text = if error.path.is_empty() {
        "the desired state is invalid: {message}"
    } else {
        "the desired state is invalid at {path}: {message}"
    };
    out.explain_needs_operator((cluster.id, rule), text, facts, todo);
}
