//! Explanations for a pool that waits for a release, a matching machine, an approval or a resume.
use crate::model::RESERVED_MISMATCH_HINT;
use crate::prelude::*;
use crate::{Code, ConditionCode, UnblockKind};

use crate::fleet::Pool;
use crate::fleet::capacity::cached_supply_forecast;
use crate::fleet::etcd::quorum_size;
use crate::fleet::index::{active_exclusion_reason, unavailable_until};
use crate::fleet::{Cluster, Fleet, NodeView, Phase, returning};
use crate::planner::{DecisionDraft, Rule, RuleContext, suspension};

impl RuleContext<'_, '_> {
    /// Explains that Contract First would lose capacity, because neither a free machine nor the node's own machine
    /// matches.
    pub(crate) fn explain_capacity_loss(&self, node: &NodeView<'_>, out: &mut DecisionDraft<'_>) {
        let index = &self.fleet.index;
        let pool = self.pool;
        let coming = cached_supply_forecast(self.fleet, &out.memory, pool);
        let fitting = node.machine.filter(|m| m.fits(pool.spec));
        let quarantine = fitting.and_then(|m| unavailable_until(&out.memory, m, index.now));
        let excluded = fitting.and_then(|m| active_exclusion_reason(&out.memory, m, index.now));
        let unusable_reason = node.machine.and_then(|m| m.unusable_reason(pool.spec));
        let lack = match node.machine {
            Some(m) if unusable_reason.is_none() => {
                m.unmet_constraints(pool.spec).next().map(|lack| (m, lack))
            }
            _ => None,
        };

        let why = match lack.map(|(m, lack)| lack.actual_and_required(m, pool.spec)) {
            Some((has, _, needs, _)) => format!("has {has}, but the pool now requires {needs}"),
            None if unusable_reason.is_some() => "cannot be redeployed".to_owned(),
            None if excluded.is_some() => format!("is excluded: {}", excluded.unwrap_or_default()),
            None if quarantine.is_some() => "is quarantined after a failure".to_owned(),
            None => "cannot be reused".to_owned(),
        };

        let mut facts = facts! {
            NODE: node.id, MACHINE: node.system_id().unwrap_or(""), WHY: why,
            CODE: Code::ContractWouldLoseCapacity, NEED: 1, AVAILABLE: 0, RETURNING: coming.returning,
        };
        if let Some(reason) = unusable_reason {
            facts.set(arg::UNUSABLE_REASON, reason);
        }

        self.add_cluster_condition(ConditionCode::CapacityShort, &facts, out);
        out.waiting.insert(pool.number);

        let about = self.node_subject_and_rule(node.id);
        // No free machine can stand in for one that is reserved for its pool.
        if lack.is_some_and(|(machine, _)| {
            machine.reservation.is_some() && machine.reservation == pool.spec.reservation
        }) {
            let text = "cannot redeploy {node}: the pool keeps its machines, and {machine} {why}";
            out.explain_needs_operator(about, text, facts, RESERVED_MISMATCH_HINT);
            return;
        }

        let text = "replacing {node} would shrink the pool: no matching machine is free, and {machine} {why}";
        if let Some(at) = [coming.first_ms, quarantine].into_iter().flatten().min() {
            out.schedule_wakeup(at);
            let until = (UnblockKind::Machine, facts! {ETA_MS: at});
            out.explain_needs_operator(about, text, facts, until);
        } else {
            out.explain_needs_operator(about, text, facts, "add a matching machine");
        }
    }

    /// M-1: returns the minimum number of available nodes during maintenance: etcd's quorum, or 1 for workers.
    pub(crate) fn min_available_in_maintenance(&self) -> u32 {
        if self.pool.is_cp {
            quorum_size(self.pool.size)
        } else {
            1
        }
    }

    /// Explains that a drain would leave too few nodes available, because an operator has taken nodes out of service.
    pub(crate) fn explain_min_available(
        &self,
        node: &NodeView<'_>,
        floor: u32,
        out: &mut DecisionDraft<'_>,
    ) {
        if self.explain_unusable_node(core::slice::from_ref(self.pool), out) {
            return;
        }

        let is_maintenance_requested = self.rule == Rule::EmptyForMaintenance;
        let absent = |y: &&NodeView<'_>| {
            y.is_taken_out_of_service() && y.phase.is_live_and_not_draining() && y.id != node.id
        };
        let absent = self.pool.nodes.iter().find(absent);
        let available = self.pool.avail;

        let Some((y, left_alone)) = absent.and_then(|y| Some((y, y.left_alone?))) else {
            if is_maintenance_requested {
                let facts = facts! {NODE: node.id, AVAILABLE: available, "floor": floor};
                let text = "cannot take {node} out of service for maintenance: {available:node is|nodes are} available, and the minimum is {floor}";
                let todo = "scale the pool up, or repair its other nodes";
                out.explain_needs_operator(self.node_subject_and_rule(node.id), text, facts, todo);
            }
            return;
        };

        let facts = facts! {
            NODE: node.id, "cordoned": y.id, WHY: left_alone.why, AVAILABLE: available, "floor": floor,
        };
        let text = if is_maintenance_requested {
            "cannot take {node} out of service for maintenance while {cordoned} is {why}: {available:node is|nodes are} available, and the minimum is {floor}"
        } else if node.replacement_reason().is_some() {
            "cannot replace {node} while {cordoned} is {why}: {available:node is|nodes are} available, and the minimum is {floor}"
        } else {
            "cannot replace outdated node {node} while {cordoned} is {why}: {available:node is|nodes are} available, and the minimum is {floor}"
        };

        out.waiting.insert(self.pool.number);
        out.explain_needs_operator(
            self.node_subject_and_rule(node.id),
            text,
            facts,
            left_alone.back,
        );
    }

    /// Explains that this pool keeps its working nodes, if one of `pools` has an unusable node. Returns whether one has.
    pub(crate) fn explain_unusable_node(
        &self,
        pools: &[Pool<'_>],
        out: &mut DecisionDraft<'_>,
    ) -> bool {
        let Some(node) = pools.iter().find_map(Pool::find_unusable_node) else {
            return false;
        };
        let text = "cannot release a working node while its successor {node} cannot take pods";
        let todo = "make the new node schedulable, or correct what the new nodes are deployed with";
        out.waiting.insert(self.pool.number);
        out.explain_needs_operator(
            self.pool_subject_and_rule(),
            text,
            facts! {NODE: node.id},
            todo,
        );
        true
    }

    /// Returns whether the delay after a cancelled drain is still running, and explains the wait.
    pub(crate) fn explain_if_drain_delayed(&self, out: &mut DecisionDraft<'_>) -> bool {
        let Some(until) = self.pool.hold_off_ms else {
            return false;
        };
        out.schedule_wakeup(until);
        let mut facts = facts! {};
        if !self.pool.is_cp {
            out.waiting.insert(self.pool.number);
            facts.set(arg::AT_MS, until);
        }
        let text = "delaying the next node removal, because one was cancelled recently";
        out.explain_waiting(self.pool_subject_and_rule(), text, facts, until);
        true
    }

    /// Explains that the pool is at its machine limit until a release finishes.
    pub(crate) fn explain_wait_for_release(&self, out: &mut DecisionDraft<'_>) {
        let index = &self.fleet.index;
        let pool = self.pool;
        let back = pool.nodes_in_phase(Phase::Returning);
        let back = back.filter_map(|node| node.machine);
        let due = back.map(|m| {
            (
                returning::estimate_release_end_ms(index, m, pool.spec.erase),
                m,
            )
        });
        let due = due.min_by_key(|(t, m)| (*t, &m.system_id));

        let mut facts = facts! {"held": pool.held, "ceiling": pool.machine_limit()};
        if let Some((eta, machine)) = due {
            facts.set(arg::MACHINE, machine.system_id.as_str());
            facts.set(arg::ETA_MS, eta);
            out.schedule_wakeup(returning::release_deadline_ms(
                index,
                machine,
                pool.spec.erase,
            ));
        }

        out.waiting.insert(pool.number);
        let text = "waiting for a machine to be released: the pool already uses its maximum of {held:machine|machines}";
        let until = (UnblockKind::Machine, facts.clone());
        out.explain_waiting(self.pool_subject_and_rule(), text, facts, until);
    }

    /// Explains a suspended rollout and how to resume it.
    pub(crate) fn explain_suspended(&self, out: &mut DecisionDraft<'_>) {
        let Some(r) = suspension::current_rollout_memory(out, self.pool) else {
            return;
        };
        let limit = self.fleet.index.policy.failure_limit;
        let facts = facts! {WHY: suspension::suspension_reason(self.fleet, r), "failures": r.failures, "limit": limit, REVISION: r.revision.as_str()};
        let text = if r.failures >= limit {
            "the rolling update to revision {revision} is suspended: {failures:new node has|new nodes have} failed, and the limit is {limit}"
        } else {
            "the rolling update to revision {revision} is suspended: it has made no progress for too long"
        };
        self.add_cluster_condition(ConditionCode::Frozen, &facts, out);
        out.waiting.insert(self.pool.number);
        let todo = "fix the cause and resume the cluster, or apply a different configuration";
        out.explain_needs_operator(self.pool_subject_and_rule(), text, facts, todo);
    }

    /// Explains a fallback to Contract First, if actions were added since index `before`.
    pub(crate) fn explain_fallback(&self, before: usize, out: &mut DecisionDraft<'_>) -> bool {
        let acted = out.actions.len() > before;
        if acted {
            let text = "falling back to Contract First: no spare machine matches the pool";
            out.explain_action(
                self.pool_subject_and_rule(),
                text,
                facts! {"code": "FallbackContract"},
            );
        }
        acted
    }
}

/// Explains that a change is waiting for approval.
pub(crate) fn explain_unapproved(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    out: &mut DecisionDraft<'_>,
) {
    for at in RuleContext::for_all_pools(fleet, cluster) {
        let pool = at.pool;
        let spec = at.pool.spec;
        let is_in_use = pool.size > 0 || !pool.nodes.is_empty();
        if is_in_use && cluster.awaits_approval(pool) {
            let facts = facts! {POOL: spec.id.as_str(), REVISION: spec.revision.as_str()};
            at.add_cluster_condition(ConditionCode::RepavePendingApproval, &facts, out);
            let text = "the repave to revision {revision} is waiting for approval";
            out.explain_needs_operator(
                at.pool_subject_and_rule(),
                text,
                facts,
                UnblockKind::Approval,
            );
        }
    }
}
