//! Lifecycle states for node removal (rule 3.4): the drain, its cancellation, and one removal step per decision.
use crate::prelude::*;
use crate::{Action, ConditionCode, UnblockKind, Verb, ms_of};

use crate::disruption::{
    self, Availability, CapacityReserve, DisruptionBudget, DisruptionDenial, UnavailableCounts,
};
use crate::fleet::phase::effective_drain_deadline_s;
use crate::fleet::{NodeView, Pool};
use crate::planner::{DecisionDraft, Reason, Rule, RuleContext, actions};

impl RuleContext<'_, '_> {
    /// M-4: returns whether the node must stay until a storage rebuild finishes, and explains the wait.
    fn waits_for_storage(&self, node: &NodeView<'_>, out: &mut DecisionDraft<'_>) -> bool {
        let Some(what) = self.cluster.record.rebuilding.as_deref() else {
            return false;
        };
        let facts = facts! {NODE: node.id, "blocker": what};
        self.add_cluster_condition(ConditionCode::DrainBlocked, &facts, out);
        let text = "cannot remove {node} until the storage rebuild finishes: {blocker}";
        let about = self
            .with_rule(Rule::WaitForStorage)
            .node_subject_and_rule(node.id);
        out.explain_waiting(about, text, facts, UnblockKind::Node);
        out.waiting.insert(self.pool.number);
        out.schedule_poll();
        true
    }

    /// Applies the disruption rule to a worker. The pool has `drains` draining nodes and `available` available nodes,
    /// of which `minimum` must remain.
    pub(crate) fn check_disruption(
        &self,
        node: &NodeView<'_>,
        drains: u32,
        available: u32,
        minimum: u32,
    ) -> Result<(), DisruptionDenial> {
        let candidate = if node.avail {
            Availability::Available
        } else {
            Availability::Unhealthy
        };
        let others = UnavailableCounts {
            in_progress: drains,
            ..UnavailableCounts::default()
        };
        let budget = DisruptionBudget {
            is_paused: self.cluster.spec.paused,
            window: self.window_state(node),
            max_parallel: self.pool.max_parallel_replacements(),
            reserve: CapacityReserve::MinAvailable { available, minimum },
        };
        disruption::check_disruption_allowed(candidate, others, budget)?;
        self.check_window(node)
    }

    /// Drains a node. An unhealthy node gets a shorter deadline.
    pub(crate) fn start_drain(
        &self,
        node: &NodeView<'_>,
        why: Reason,
        out: &mut DecisionDraft<'_>,
    ) {
        if !node.unhealthy && self.waits_for_storage(node, out) {
            return;
        }

        let index = &self.fleet.index;
        let ms = ms_of(effective_drain_deadline_s(index, self.pool.spec, node));
        let deadline_ms = index.now.saturating_add(ms);
        let action =
            actions::unguarded_node_action(self, node, |node| Verb::Drain { node, deadline_ms });

        // Show the caller's reason, unless the node is removed for a reason other than being outdated.
        let why = match node.replacement_reason() {
            Some(reason) if why.is_outdated_reason() => reason,
            _ => why.text(),
        };
        let facts = facts! {NODE: node.id, WHY: why, "deadline_ms": deadline_ms};
        let text = if self.has_control_plane() {
            "draining {node}: {why}"
        } else {
            "taking {node} out of service: {why}"
        };
        out.act_and_explain(action, self.node_subject_and_rule(node.id), text, facts);
    }

    /// Cancels a drain and starts the `cancel_hold_s` delay, unless the node has a pending action.
    pub(crate) fn cancel_node_drain(
        &self,
        node: &NodeView<'_>,
        why: Reason,
        out: &mut DecisionDraft<'_>,
    ) {
        if node.pending {
            return;
        }
        out.pools[self.pool.number].last_cancel_ms = Some(self.fleet.index.now);
        let text = if self.has_control_plane() {
            "cancelling the drain of {node}: {why}"
        } else {
            "returning {node} to service: {why}"
        };
        let facts = facts! {NODE: node.id, WHY: why.text()};
        let action = actions::cancel_drain(self, node);
        out.act_and_explain(action, self.node_subject_and_rule(node.id), text, facts);
    }

    /// Performs the next removal step for a drained node.
    pub(crate) fn advance_removal(&self, node: &NodeView<'_>, out: &mut DecisionDraft<'_>) {
        if node.pending {
            let text = if self.has_control_plane() {
                "{node} is drained and being removed"
            } else {
                "{node} is being removed"
            };
            return out.explain_waiting(
                self.node_subject_and_rule(node.id),
                text,
                facts! {NODE: node.id},
                node,
            );
        }

        if self.waits_for_storage(node, out) {
            return;
        }

        if let Some(action) = self.next_removal_action(node) {
            let text = match &action.verb {
                Verb::DetachEndpoint { .. } => "removing drained node {node} from the API endpoint",
                Verb::MoveEtcdLeader { .. } => {
                    "moving the etcd leadership from drained node {node} to another member"
                }
                Verb::RemoveEtcdMember { .. } => "removing drained node {node} from etcd",
                _ => "releasing the machine of {node}",
            };
            let facts = facts! {NODE: node.id, "step": action.verb.name()};
            out.act_and_explain(action, self.node_subject_and_rule(node.id), text, facts);
        }
    }

    /// Returns the first step that is not done yet: `DetachEndpoint`, `MoveEtcdLeader`, `RemoveEtcdMember` or
    /// `Release`.
    fn next_removal_action(&self, node: &NodeView<'_>) -> Option<Action> {
        if node.is_attached_to_endpoint() == Some(true) {
            return Some(actions::detach_endpoint(self, node));
        }

        let Some(member) = node.member else {
            return actions::release_node(self, node);
        };

        let is_leader = member.leader && !member.learner;
        if is_leader && let Some(successor) = next_etcd_leader(self.pool, node) {
            return Some(actions::move_etcd_leader(self, node, successor));
        }
        Some(actions::remove_etcd_member(self, node.id, member))
    }
}

/// Picks the next etcd leader among the healthy voters: up to date, then newest, then lowest ID.
fn next_etcd_leader<'p>(pool: &'p Pool<'_>, node: &NodeView<'_>) -> Option<&'p str> {
    let others = pool.nodes.iter().filter(|y| y.id != node.id);
    others
        .filter(|y| y.is_healthy_voter() && y.phase.is_live())
        .min_by_key(|y| (!y.up_to_date, core::cmp::Reverse(y.created_ms), y.id))
        .map(|y| y.id)
}
