//! Control-plane rules CP-2 to CP-13. The first rule that applies ends the pass, so only one operation runs at a time.
use crate::prelude::*;
use crate::{Args, ConditionCode, Etcd, EtcdMember, Machine, Strategy, UnblockKind};

use crate::fleet::etcd::{QuorumState, member_node_name};
use crate::fleet::index::is_free_status;
use crate::fleet::node::{filter_nodes, may_become_etcd_member};
use crate::fleet::pool::allows_contract_first_fallback;
use crate::fleet::{Fleet, NodeView, Phase};
use crate::planner::demand::class;
use crate::planner::{DecisionDraft, Reason, Rule, RuleContext, actions, suspension};

/// Whether to evaluate the next rule.
#[derive(PartialEq, Eq)]
enum RuleFlow {
    Stop,
    Next,
}
use RuleFlow::{Next, Stop};

/// Time to wait before cancelling a drain while etcd is unknown, or before removing a failed member that has no node.
const ETCD_GRACE_MS: i64 = 300_000;

/// The function that implements a rule.
type RuleFn = fn(&RuleContext<'_, '_>, &mut DecisionDraft<'_>) -> RuleFlow;

/// The rules, in evaluation order.
const RULES: [(Rule, RuleFn); 13] = [
    (Rule::FoundControlPlane, create_first_node),
    (Rule::WaitForEtcd, wait_for_etcd),
    (Rule::WaitForEtcdMajority, wait_for_quorum),
    (Rule::CleanUpFailedCreation, clean_up_failed_creation),
    (Rule::RemoveMembersWithoutNode, remove_members_without_node),
    (Rule::CheckDrainsAgain, check_drains_again),
    (Rule::FinishNewControlPlaneNode, wait_for_new_node),
    (Rule::DrainUnhealthyControlPlaneNode, drain_unhealthy_node),
    (Rule::CreateMissingControlPlaneNode, create_missing_node),
    (Rule::PostponeReplacements, postpone_replacements),
    (Rule::EmptyForMaintenance, drain_for_maintenance),
    (
        Rule::ReplaceOutdatedControlPlaneNodes,
        replace_outdated_nodes,
    ),
    (Rule::RemoveSurplusControlPlaneNode, remove_surplus_node),
];

/// Applies rules CP-2 to CP-13 to one cluster.
pub(crate) fn apply_control_plane_rules(
    fleet: &Fleet<'_>,
    cluster_at: usize,
    out: &mut DecisionDraft<'_>,
) {
    if fleet.clusters[cluster_at].control_plane_pool().is_some() {
        let at = RuleContext::new(fleet, cluster_at, 0);
        let mut rules = RULES.iter();
        let _ = rules.find(|(rule, plans)| plans(&at.with_rule(*rule), out) == Stop);
    }
}

impl<'r, 'a> RuleContext<'r, 'a> {
    fn is_removal_quorum_safe(&self, node: &NodeView<'_>) -> bool {
        self.cluster.etcd.can_remove_safely(node, &self.pool.nodes)
    }

    /// Returns whether the node may be removed now: quorum is safe, and etcd has no learner.
    fn may_remove_now(&self, node: &NodeView<'_>) -> bool {
        self.is_removal_quorum_safe(node) && self.cluster.etcd.has_no_learner()
    }

    fn explain_cannot_remediate(&self, node: &str, out: &mut DecisionDraft<'_>) {
        let etcd = &self.cluster.etcd;
        let (why, todo) = if !etcd.is_stacked() {
            let why = "no other control-plane node is active";
            (why, "repair the other control-plane nodes")
        } else if etcd.voters <= 1 {
            ("it is the only etcd member", "repair the node")
        } else if !etcd.has_no_learner() {
            let why = "another node has not finished joining etcd";
            (why, "repair the node that is joining etcd")
        } else {
            let why = "etcd would lose quorum";
            (why, "repair the other unhealthy etcd members")
        };
        let facts = facts! {NODE: node, WHY: why};
        self.add_cluster_condition(ConditionCode::CannotRemediate, &facts, out);
        let text = "cannot remove {node}: {why}";
        let until = (UnblockKind::Etcd, todo);
        out.explain_needs_operator(self.node_subject_and_rule(node), text, facts, until);
    }

    fn explain_etcd_not_observable(&self, node: &NodeView<'_>, out: &mut DecisionDraft<'_>) {
        self.add_cluster_condition(ConditionCode::EtcdNotObservable, &facts! {}, out);
        let text = "cannot remove {node} safely: the etcd member list is not available";
        let facts = facts! {NODE: node.id};
        let todo = "replace the node manually";
        let about = self
            .with_rule(Rule::KnowEtcdMembers)
            .node_subject_and_rule(node.id);
        out.explain_needs_operator(about, text, facts, todo);
    }

    /// Picks the next eligible node to remove. A rolling update also considers failure domains.
    fn next_node_to_remove(
        &self,
        may_go: &dyn Fn(&NodeView<'a>) -> bool,
        out: &DecisionDraft<'_>,
    ) -> Option<&'r NodeView<'a>> {
        if self.rule != Rule::ReplaceOutdatedControlPlaneNodes {
            return self.pool.first_removal_candidate(may_go);
        }
        let turn = self.replacement_order_key(out);
        let order = |node: &NodeView<'a>| (false, turn(node));
        let victims = self.pool.first_removal_candidates(1, may_go, &order);
        victims.first().copied()
    }

    /// Starts a planned drain if the removal keeps quorum and all other etcd members are healthy.
    fn start_planned_drain(
        &self,
        why: Reason,
        may_go: &dyn Fn(&NodeView<'a>) -> bool,
        out: &mut DecisionDraft<'_>,
    ) {
        let Some(node) = self.next_node_to_remove(may_go, out) else {
            if let Some(left_alone) = self.pool.nodes.iter().find_map(|node| node.left_alone) {
                let text = "cannot remove a node: every candidate is {why}";
                out.explain_needs_operator(
                    self.pool_subject_and_rule(),
                    text,
                    facts! {WHY: left_alone.why},
                    left_alone.back,
                );
            }
            return;
        };

        let floor = if self.rule == Rule::EmptyForMaintenance {
            self.min_available_in_maintenance()
        } else {
            self.pool.floor
        };
        let keeps_floor = !node.avail || self.pool.avail > floor;

        if self.cluster.etcd.kind == Etcd::Opaque {
            self.explain_etcd_not_observable(node, out);
        } else if !keeps_floor {
            self.explain_min_available(node, floor, out);
        } else if self.is_removal_quorum_safe(node)
            && self.cluster.etcd.are_other_members_healthy(node)
        {
            self.start_drain(node, why, out);
        } else {
            let text = "cannot remove {node} yet: another etcd member is unhealthy";
            let facts = facts! {NODE: node.id};
            out.explain_waiting(
                self.node_subject_and_rule(node.id),
                text,
                facts,
                UnblockKind::Etcd,
            );
            out.schedule_poll();
        }
    }

    /// Performs a Contract First step: drains an outdated node whose replacement can be created now.
    fn drain_for_contract_first(&self, out: &mut DecisionDraft<'_>) {
        let Some(node) = self.next_node_to_remove(&|node| node.outdated, out) else {
            return;
        };
        if self.can_create_replacement(node, out) {
            self.start_planned_drain(Reason::Replaceable, &|node| node.outdated, out);
        } else {
            self.explain_capacity_loss(node, out);
        }
    }

    /// Requests a machine for a new node, or waits if the pool is at its machine limit.
    fn request_new_node(&self, out: &mut DecisionDraft<'_>) {
        if self.pool.held >= self.pool.machine_limit() {
            self.explain_wait_for_release(out);
        } else if self.check_creation_allowed(out) {
            let class = match self.rule {
                Rule::ReplaceOutdatedControlPlaneNodes => class::CP_SURGE,
                _ => class::for_missing_node(self.cluster, self.pool, self.pool.live),
            };
            out.add_demands([self.new_demand(class)]);
        }
    }

    fn remove_member(
        &self,
        label: &str,
        member: &EtcdMember,
        text: &str,
        facts: Args,
        out: &mut DecisionDraft<'_>,
    ) {
        let action = actions::remove_etcd_member(self, label, member);
        out.act_and_explain(action, self.node_subject_and_rule(label), text, facts);
    }
}

/// CP-2: creates the first node, which initializes the control plane.
fn create_first_node(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    if at.cluster.etcd.view != QuorumState::Uninitialised {
        return Next;
    }
    let may_init = !at.pool.nodes.iter().any(may_become_etcd_member);
    if may_init && !at.cluster.spec.paused {
        at.request_new_node(out);
    }
    Stop
}

/// CP-3: blocks all changes while the state of etcd is unknown. A running drain is cancelled after five minutes.
fn wait_for_etcd(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    if at.cluster.etcd.view != QuorumState::Unknown {
        return Next;
    }

    for node in filter_nodes(&at.pool.nodes, |node| node.phase.is_draining()) {
        let now = at.fleet.index.now;
        let until = node.drain_ms.unwrap_or(now).saturating_add(ETCD_GRACE_MS);
        if node.may_have_left_etcd() {
            continue;
        }
        if now >= until {
            at.cancel_node_drain(node, Reason::EtcdUnknown, out);
        } else {
            out.schedule_wakeup(until);
        }
    }

    at.add_cluster_condition(ConditionCode::EtcdUnknown, &facts! {}, out);
    out.schedule_poll();

    let is_node = |id: &str| at.cluster.nodes().any(|node| node.id == id);
    let members = at.cluster.etcd.members.iter();
    let mut healthy_voters = members.filter(|m| m.is_healthy_voter());
    if let Some(m) = healthy_voters.find(|m| !member_node_name(m).is_some_and(is_node)) {
        let text = "control-plane changes are on hold: {member} is a healthy etcd member, but has no Kubernetes node";
        let todo = "restart the kubelet on that machine, or remove the member from etcd";
        let facts = facts! {"member": member_node_name(m).unwrap_or(&m.member_id)};
        out.explain_needs_operator(at.pool_subject_and_rule(), text, facts, todo);
    } else {
        let text = "control-plane changes are on hold: the state of etcd is unknown";
        out.explain_waiting(
            at.pool_subject_and_rule(),
            text,
            facts! {},
            UnblockKind::Etcd,
        );
    }

    Stop
}

/// CP-4: cancels drains and waits for an operator if etcd has lost quorum.
fn wait_for_quorum(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    if at.cluster.etcd.view != QuorumState::Lost {
        return Next;
    }
    for node in filter_nodes(&at.pool.nodes, |node| node.phase.is_draining()) {
        at.cancel_node_drain(node, Reason::EtcdLost, out);
    }
    let facts = facts! {"healthy": at.cluster.etcd.healthy, "voters": at.cluster.etcd.voters};
    at.add_cluster_condition(ConditionCode::QuorumLost, &facts, out);
    let text = "control-plane changes are on hold: etcd has lost quorum, with {healthy} of {voters:member|members} healthy";
    let until = ("restore etcd quorum", UnblockKind::Etcd);
    out.explain_needs_operator(at.pool_subject_and_rule(), text, facts, until);
    out.schedule_poll();
    Stop
}

/// CP-5: removes a failed new node from etcd before its machine is released.
fn clean_up_failed_creation(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    let failed = |node: &&NodeView<'_>| node.phase == Phase::Discarded;
    let mut failed = at.pool.nodes.iter().filter(failed);
    let Some((node, member)) = failed.find_map(|node| Some((node, node.member?))) else {
        return Next;
    };
    if node.pending {
        return Stop;
    }

    let facts = facts! {NODE: node.id};
    if let Some(left_alone) = node.left_alone {
        let text = "{node} did not become ready in time and is locked, so its etcd member cannot be removed and no other node can join";
        out.explain_needs_operator(
            at.node_subject_and_rule(node.id),
            text,
            facts,
            left_alone.back,
        );
    } else if member.learner {
        let text = "removing the etcd learner of {node}, which did not become ready in time";
        at.remove_member(node.id, member, text, facts, out);
    } else if at.may_remove_now(node) {
        at.advance_removal(node, out);
    } else {
        at.explain_cannot_remediate(node.id, out);
    }

    recheck_drains(at, EtcdMembership::Changing, out);
    Stop
}

/// CP-6: removes etcd members that have no node.
fn remove_members_without_node(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    let etcd = &at.cluster.etcd;
    if !etcd.is_stacked() {
        return Next;
    }

    let now = at.fleet.index.now;
    let remembered = at.fleet.index.memory.clusters.get(at.cluster.id);
    let mut since: BTreeMap<String, i64> = BTreeMap::new();
    let mut flow = Next;

    for &member in &etcd.members {
        let name = member_node_name(member);
        let is_there = |node: &NodeView<'_>| node.phase != Phase::Gone;
        let is_absent = !name
            .and_then(|n| at.pool.find_node(n))
            .is_some_and(is_there);
        if !is_absent || member.is_healthy_voter() {
            continue;
        }

        let label = name.unwrap_or(&member.member_id);
        if !member.learner {
            if let Some(machine) = allocated_machine_id(at, name) {
                let why = "its machine is still running";
                let facts = facts! {NODE: label, MACHINE: machine, WHY: why};
                at.add_cluster_condition(ConditionCode::CannotRemediate, &facts, out);
                let text = "etcd member {node} has failed and has no Kubernetes node, but its machine {machine} is still running";
                let todo = "restart the machine, or release it in MAAS";
                out.explain_needs_operator(at.node_subject_and_rule(label), text, facts, todo);
                out.schedule_poll();
                continue;
            }

            let known = remembered.and_then(|m| m.ghosts.get(&member.member_id));
            let first_ms = known.copied().unwrap_or(now);
            since.insert(member.member_id.clone(), first_ms);
            let due = first_ms.saturating_add(ETCD_GRACE_MS);
            if now < due {
                out.schedule_wakeup(due);
                continue;
            }
            if !etcd.keeps_quorum_without(Some(member)) || !etcd.has_no_learner() {
                at.explain_cannot_remediate(label, out);
                continue;
            }
        }

        if flow == Next {
            let what = if member.learner {
                "a learner with no Kubernetes node"
            } else {
                "a failed member with no Kubernetes node"
            };
            let text = "removing {member} from etcd: it is {what}";
            let facts = facts! {"member": label, "what": what};
            at.remove_member(label, member, text, facts, out);
            flow = Stop;
        }
    }

    if remembered.is_some() || !since.is_empty() {
        out.cluster_memory_mut(at.cluster.id).ghosts = since;
    }
    if flow == Stop {
        recheck_drains(at, EtcdMembership::Changing, out);
    }
    flow
}

/// Returns the machine that is still allocated to the node with this name.
fn allocated_machine_id<'a>(at: &RuleContext<'_, 'a>, node: Option<&str>) -> Option<&'a str> {
    let node = node?;
    let runs_for_it = |m: &&&Machine| {
        let owner = m.owner.as_ref().and_then(|o| o.node.as_deref());
        owner == Some(node) && !m.status.is_returning() && !is_free_status(m.status)
    };
    let machine = at.cluster.machines.iter().find(runs_for_it)?;
    Some(&machine.system_id)
}

/// CP-7: re-checks each drain, and removes a drained node if that is still safe.
fn check_drains_again(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    recheck_drains(at, EtcdMembership::Unchanged, out)
}

/// Whether another rule changes etcd membership in this decision.
#[derive(Clone, Copy, PartialEq, Eq)]
enum EtcdMembership {
    /// One drained node may be removed.
    Unchanged,
    /// Drained nodes must wait for a later decision.
    Changing,
}

/// Implements CP-7.
fn recheck_drains(
    at: &RuleContext<'_, '_>,
    membership: EtcdMembership,
    out: &mut DecisionDraft<'_>,
) -> RuleFlow {
    let at = &at.with_rule(Rule::CheckDrainsAgain);
    let mut flow = Next;
    let mut committed = membership == EtcdMembership::Changing;
    let etcd = &at.cluster.etcd;

    for node in filter_nodes(&at.pool.nodes, |node| node.phase.is_draining()) {
        flow = Stop;
        if etcd.kind == Etcd::Opaque {
            at.explain_etcd_not_observable(node, out);
            continue;
        }

        let counted = if etcd.is_stacked() {
            node.is_healthy_voter()
        } else {
            node.ready().is_true()
        };
        // CP-9 drains an unhealthy node without checking the other members. Checking them here would make the two rules
        // alternate.
        let safe =
            at.may_remove_now(node) && (node.unhealthy || etcd.are_other_members_healthy(node));

        if !at.has_removal_reason(node, at.pool.has_surplus(), out) {
            at.cancel_node_drain(node, Reason::NotNeeded, out);
        } else if counted && !safe {
            at.cancel_node_drain(node, Reason::OtherMember, out);
        } else if at.pool.unavailable == 0 && at.is_needed_for_availability(node) {
            at.cancel_node_drain(node, Reason::TooFew, out);
        } else if node.phase == Phase::Drained {
            if !at.may_remove_now(node) {
                at.explain_cannot_remediate(node.id, out);
            } else if !core::mem::replace(&mut committed, true) {
                // Remove one node at a time, even if another is drained too (I-Q3).
                at.advance_removal(node, out);
            }
        }
    }

    flow
}

/// CP-8: waits for a new node to finish before another operation starts.
fn wait_for_new_node(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    if at.cluster.spec.paused {
        return Stop;
    }
    let Some(node) = at.pool.nodes.iter().find(|node| node.phase.is_creating()) else {
        return Next;
    };
    let facts = facts! {NODE: node.id, "phase": node.phase.name(), "outdated": at.pool.outdated};
    let doing = node.phase.describe();
    let text = format!("control-plane nodes change one at a time, and {{node}} is {doing}");
    out.explain_waiting(at.pool_subject_and_rule(), &text, facts, node);
    Stop
}

/// CP-9: drains an unhealthy node if etcd keeps quorum without it.
fn drain_unhealthy_node(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    if !at.fleet.index.policy.remediation {
        return Next;
    }
    let is_bad = |node: &NodeView<'_>| {
        node.unhealthy && node.phase.is_live_and_not_draining() && node.left_alone.is_none()
    };
    let mut bad = filter_nodes(&at.pool.nodes, is_bad);
    bad.stable_sort_by_key(|node| (node.is_healthy_voter(), node.created_ms, node.id));
    for node in bad {
        if at.cluster.etcd.kind == Etcd::Opaque {
            at.explain_etcd_not_observable(node, out);
        } else if at.may_remove_now(node) {
            if !node.pending {
                at.start_drain(node, Reason::Unhealthy, out);
            }
            return Stop;
        } else {
            at.explain_cannot_remediate(node.id, out);
        }
    }
    Next
}

/// CP-10: creates a node if the pool is below its size.
fn create_missing_node(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    if at.pool.live >= at.pool.size {
        return Next;
    }
    at.request_new_node(out);
    Stop
}

/// CP-11: postpones planned removals while a node is unhealthy, after a cancelled drain, or while the rollout is
/// suspended.
fn postpone_replacements(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    let pool = at.pool;
    let is_awaited =
        |node: &NodeView<'_>| node.is_maintenance_requested && !node.is_taken_out_of_service();
    let has_planned_removal =
        pool.outdated > 0 || pool.live > pool.size || pool.nodes.iter().any(is_awaited);
    if !has_planned_removal {
        return Next;
    }

    if let Some(node) = pool
        .nodes
        .iter()
        .find(|node| node.phase.is_joined_and_unhealthy())
    {
        let why = node
            .left_alone
            .map_or("unhealthy", |left_alone| left_alone.why);
        let facts = facts! {NODE: node.id, "phase": node.phase.name(), WHY: why};
        let text = "control-plane replacements are on hold: {node} is {why}";
        match node.left_alone {
            Some(left_alone) => {
                out.explain_needs_operator(
                    at.pool_subject_and_rule(),
                    text,
                    facts,
                    left_alone.back,
                );
            }
            None => out.explain_waiting(at.pool_subject_and_rule(), text, facts, node),
        }
        return Stop;
    }

    if at.explain_if_drain_delayed(out) {
        return Stop;
    }
    if suspension::is_suspended(out, pool) {
        at.explain_suspended(out);
        return Stop;
    }

    Next
}

/// M-1: drains nodes for a requested maintenance, one at a time.
fn drain_for_maintenance(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    let called_for = |node: &NodeView<'_>| node.is_maintenance_requested;
    if at.pool.first_removal_candidate(called_for).is_none() {
        return Next;
    }
    at.start_planned_drain(Reason::CalledFor, &called_for, out);
    Stop
}

/// CP-12: replaces outdated nodes.
fn replace_outdated_nodes(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    let live = at.pool.live;
    let size = at.pool.size;
    if at.pool.outdated == 0 {
        return Next;
    }

    let victim = at.pool.first_removal_candidate(|node| node.outdated);
    if let (Etcd::Opaque, Some(node)) = (at.cluster.etcd.kind, victim) {
        at.explain_etcd_not_observable(node, out);
    } else if at.pool.spec.strategy == Strategy::ContractFirst && size >= 3 {
        if live != size {
            return Next;
        }
        at.drain_for_contract_first(out);
    } else if live <= size {
        at.request_new_node(out);
    } else if live == size.saturating_add(1) {
        let why = if at.pool.up_to_date > 0 {
            Reason::Replaced
        } else {
            Reason::Surplus
        };
        at.start_planned_drain(why, &|node| node.outdated, out);
    } else {
        return Next;
    }

    Stop
}

/// CP-13: removes a node if the pool is above its size.
fn remove_surplus_node(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> RuleFlow {
    if at.pool.live <= at.pool.size {
        return Next;
    }
    at.start_planned_drain(Reason::Surplus, &|_| at.pool.has_surplus(), out);
    Stop
}

/// Falls back to one Contract First step if CP-12 got no spare machine and the pool allows it.
pub(crate) fn try_contract_first(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> bool {
    let pool = at.pool;
    let returning = pool.nodes.iter().any(|node| node.phase == Phase::Returning);
    let can_spare_node = pool.size >= 3 && pool.live == pool.size && !returning;
    if !allows_contract_first_fallback(pool.spec) || !can_spare_node {
        return false;
    }

    let before = out.actions.len();
    at.drain_for_contract_first(out);
    at.explain_fallback(before, out)
}
