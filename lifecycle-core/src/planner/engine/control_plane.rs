//! Control-plane rules CP-2 to CP-13. The first rule that applies ends the pass, so only one operation runs at a time.
use crate::prelude::*;
use crate::{Args, ConditionCode, Etcd, EtcdMember, Machine, Strategy, UnblockKind};

use crate::fleet::etcd::{View, member_node};
use crate::fleet::index::is_free_status;
use crate::fleet::node::{may_become_etcd_member, pick};
use crate::fleet::pool::falls_back;
use crate::fleet::{Fleet, NodeView, Phase};
use crate::planner::demand::class;
use crate::planner::{Context, Draft, Reason, Rule, actions, suspension};

/// Whether to evaluate the next rule.
#[derive(PartialEq, Eq)]
enum Flow {
    Stop,
    Next,
}
use Flow::{Next, Stop};

/// Time to wait before cancelling a drain while etcd is unknown, or before removing a failed member that has no node.
const ETCD_GRACE_MS: i64 = 300_000;

/// The function that implements a rule.
type Plan = fn(&Context<'_, '_>, &mut Draft<'_>) -> Flow;

/// The rules, in evaluation order.
const RULES: [(Rule, Plan); 13] = [
    (Rule::FoundControlPlane, create_first_node),
    (Rule::WaitForEtcd, wait_for_etcd),
    (Rule::WaitForEtcdMajority, wait_for_majority),
    (Rule::CleanUpFailedCreation, clean_up_failed_creation),
    (Rule::RemoveMembersWithoutNode, remove_members_without_node),
    (Rule::CheckDrainsAgain, check_drains_again),
    (Rule::FinishNewControlPlaneNode, finish_new_node),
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
pub(crate) fn plan(fleet: &Fleet<'_>, cluster_at: usize, out: &mut Draft<'_>) {
    if fleet.clusters[cluster_at].cp().is_some() {
        let at = Context::new(fleet, cluster_at, 0);
        let mut rules = RULES.iter();
        let _ = rules.find(|(rule, plans)| plans(&at.by(*rule), out) == Stop);
    }
}

impl<'r, 'a> Context<'r, 'a> {
    fn safe_remove(&self, node: &NodeView<'_>) -> bool {
        self.cluster.etcd.safe_remove(node, &self.pool.nodes)
    }

    /// Returns whether the node may be removed now: quorum is safe, and etcd has no learner.
    fn may_commit(&self, node: &NodeView<'_>) -> bool {
        self.safe_remove(node) && self.cluster.etcd.no_learner()
    }

    fn cannot_remediate(&self, node: &str, out: &mut Draft<'_>) {
        let etcd = &self.cluster.etcd;
        let (why, todo) = if !etcd.is_stacked() {
            let why = "no other control-plane node is active";
            (why, "repair the other control-plane nodes")
        } else if etcd.voters <= 1 {
            ("it is the only etcd member", "repair the node")
        } else if !etcd.no_learner() {
            let why = "another node has not finished joining etcd";
            (why, "repair the node that is joining etcd")
        } else {
            let why = "etcd would lose quorum";
            (why, "repair the other unhealthy etcd members")
        };
        let facts = facts! {"node": node, "why": why};
        self.note(ConditionCode::CannotRemediate, &facts, out);
        let (text, until) = ("cannot remove {node}: {why}", (UnblockKind::Etcd, todo));
        out.blocked(self.node(node), text, facts, until);
    }

    fn not_observable(&self, node: &NodeView<'_>, out: &mut Draft<'_>) {
        self.note(ConditionCode::EtcdNotObservable, &facts! {}, out);
        let text = "cannot remove {node} safely: the etcd member list is not available";
        let (facts, todo) = (facts! {"node": node.id}, "replace the node manually");
        let about = self.by(Rule::KnowEtcdMembers).node(node.id);
        out.blocked(about, text, facts, todo);
    }

    /// Picks the next eligible node to remove. A rolling update also considers failure domains.
    fn next_node_to_remove(
        &self,
        may_go: &dyn Fn(&NodeView<'a>) -> bool,
        out: &Draft<'_>,
    ) -> Option<&'r NodeView<'a>> {
        if self.rule != Rule::ReplaceOutdatedControlPlaneNodes {
            return self.pool.first_victim(may_go);
        }
        let turn = self.turn(out);
        let order = |node: &NodeView<'a>| (false, turn(node));
        let victims = self.pool.first_victims(1, may_go, &order);
        victims.first().copied()
    }

    /// Starts a planned drain if the removal keeps quorum and all other etcd members are healthy.
    fn voluntary_drain(
        &self,
        why: Reason,
        may_go: &dyn Fn(&NodeView<'a>) -> bool,
        out: &mut Draft<'_>,
    ) {
        let Some(node) = self.next_node_to_remove(may_go, out) else {
            if let Some(left_alone) = self.pool.nodes.iter().find_map(|node| node.left_alone) {
                let text = "cannot remove a node: every candidate is {why}";
                out.blocked(
                    self.whole(),
                    text,
                    facts! {"why": left_alone.why},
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
            self.not_observable(node, out);
        } else if !keeps_floor {
            self.explain_min_available(node, floor, out);
        } else if self.safe_remove(node) && self.cluster.etcd.others_healthy(node) {
            self.drain(node, why, out);
        } else {
            let text = "cannot remove {node} yet: another etcd member is unhealthy";
            let facts = facts! {"node": node.id};
            out.waits(self.node(node.id), text, facts, UnblockKind::Etcd);
            out.poll();
        }
    }

    /// Performs a Contract First step: drains an outdated node whose replacement can be created now.
    fn contract(&self, out: &mut Draft<'_>) {
        let Some(node) = self.next_node_to_remove(&|node| node.outdated, out) else {
            return;
        };
        if self.replaceable(node, out) {
            self.voluntary_drain(Reason::Replaceable, &|node| node.outdated, out);
        } else {
            self.explain_capacity_loss(node, out);
        }
    }

    /// Requests a machine for a new node, or waits if the pool is at its machine limit.
    fn grow(&self, out: &mut Draft<'_>) {
        if self.pool.held >= self.pool.ceiling() {
            self.wait_for_return(out);
        } else if self.creation_allowed(out) {
            let class = match self.rule {
                Rule::ReplaceOutdatedControlPlaneNodes => class::CP_SURGE,
                _ => class::of_refill(self.cluster, self.pool, self.pool.live),
            };
            out.demand([self.demand(class)]);
        }
    }

    fn remove_member(
        &self,
        label: &str,
        member: &EtcdMember,
        text: &str,
        facts: Args,
        out: &mut Draft<'_>,
    ) {
        let action = actions::remove_member(self, label, member);
        out.act_and_explain(action, self.node(label), text, facts);
    }
}

/// CP-2: creates the first node, which initializes the control plane.
fn create_first_node(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    if at.cluster.etcd.view != View::Uninitialised {
        return Next;
    }
    let may_init = !at.pool.nodes.iter().any(may_become_etcd_member);
    if may_init && !at.cluster.spec.paused {
        at.grow(out);
    }
    Stop
}

/// CP-3: blocks all changes while the state of etcd is unknown. A running drain is cancelled after five minutes.
fn wait_for_etcd(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    if at.cluster.etcd.view != View::Unknown {
        return Next;
    }
    for node in pick(&at.pool.nodes, |node| node.phase.is_draining()) {
        let now = at.fleet.index.now;
        let until = node.drain_ms.unwrap_or(now).saturating_add(ETCD_GRACE_MS);
        // A node may already have left etcd once it is detached from the endpoint, or once it is drained if there is no
        // endpoint.
        let may_have_left = match node.observed.and_then(|n| n.endpoint_attached) {
            Some(is_attached) => !is_attached,
            None => node.phase == Phase::Drained,
        };
        if may_have_left {
            continue;
        }
        if now >= until {
            at.cancel(node, Reason::EtcdUnknown, out);
        } else {
            out.wake(until);
        }
    }
    at.note(ConditionCode::EtcdUnknown, &facts! {}, out);
    out.poll();
    let is_node = |id: &str| at.cluster.nodes().any(|node| node.id == id);
    let members = at.cluster.etcd.members.iter();
    let mut strangers = members.filter(|m| m.is_healthy_voter());
    if let Some(m) = strangers.find(|m| !member_node(m).is_some_and(is_node)) {
        let text = "control-plane changes are on hold: {member} is a healthy etcd member, but has no Kubernetes node";
        let todo = "restart the kubelet on that machine, or remove the member from etcd";
        let facts = facts! {"member": member_node(m).unwrap_or(&m.member_id)};
        out.blocked(at.whole(), text, facts, todo);
    } else {
        let text = "control-plane changes are on hold: the state of etcd is unknown";
        out.waits(at.whole(), text, facts! {}, UnblockKind::Etcd);
    }
    Stop
}

/// CP-4: cancels drains and waits for an operator if etcd has lost quorum.
fn wait_for_majority(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    if at.cluster.etcd.view != View::Lost {
        return Next;
    }
    for node in pick(&at.pool.nodes, |node| node.phase.is_draining()) {
        at.cancel(node, Reason::EtcdLost, out);
    }
    let facts = facts! {"healthy": at.cluster.etcd.healthy, "voters": at.cluster.etcd.voters};
    at.note(ConditionCode::QuorumLost, &facts, out);
    let text = "control-plane changes are on hold: etcd has lost quorum, with {healthy} of {voters:member|members} healthy";
    let until = ("restore etcd quorum", UnblockKind::Etcd);
    out.blocked(at.whole(), text, facts, until);
    out.poll();
    Stop
}

/// CP-5: removes a failed new node from etcd before its machine is released.
fn clean_up_failed_creation(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    let failed = |node: &&NodeView<'_>| node.phase == Phase::Discarded;
    let mut failed = at.pool.nodes.iter().filter(failed);
    let Some((node, member)) = failed.find_map(|node| Some((node, node.member?))) else {
        return Next;
    };
    if node.pending {
        return Stop;
    }
    let facts = facts! {"node": node.id};
    if let Some(left_alone) = node.left_alone {
        let text = "{node} did not become ready in time and is locked, so its etcd member cannot be removed and no other node can join";
        out.blocked(at.node(node.id), text, facts, left_alone.back);
    } else if member.learner {
        let text = "removing the etcd learner of {node}, which did not become ready in time";
        at.remove_member(node.id, member, text, facts, out);
    } else if at.may_commit(node) {
        at.commit(node, out);
    } else {
        at.cannot_remediate(node.id, out);
    }
    recheck(at, false, out);
    Stop
}

/// CP-6: removes etcd members that have no node.
fn remove_members_without_node(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    let etcd = &at.cluster.etcd;
    if !etcd.is_stacked() {
        return Next;
    }
    let now = at.fleet.index.now;
    let remembered = at.fleet.index.memory.clusters.get(at.cluster.id);
    let mut since: BTreeMap<String, i64> = BTreeMap::new();
    let mut flow = Next;
    for &member in &etcd.members {
        let name = member_node(member);
        let is_there = |node: &NodeView<'_>| match node.phase {
            Phase::Gone => false,
            Phase::Discarded => !member.learner,
            _ => true,
        };
        let is_absent = !name.and_then(|n| at.pool.find(n)).is_some_and(is_there);
        if !is_absent || member.is_healthy_voter() {
            continue;
        }
        let label = name.unwrap_or(&member.member_id);
        if !member.learner {
            if let Some(machine) = machine_of(at, name) {
                let why = "its machine is still running";
                let facts = facts! {"node": label, "machine": machine, "why": why};
                at.note(ConditionCode::CannotRemediate, &facts, out);
                let text = "etcd member {node} has failed and has no Kubernetes node, but its machine {machine} is still running";
                let todo = "restart the machine, or release it in MAAS";
                out.blocked(at.node(label), text, facts, todo);
                out.poll();
                continue;
            }
            let known = remembered.and_then(|m| m.ghosts.get(&member.member_id));
            let first_ms = known.copied().unwrap_or(now);
            since.insert(member.member_id.clone(), first_ms);
            let due = first_ms.saturating_add(ETCD_GRACE_MS);
            if now < due {
                out.wake(due);
                continue;
            }
            if !etcd.is_safe_without(Some(member)) || !etcd.no_learner() {
                at.cannot_remediate(label, out);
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
        out.of_cluster(at.cluster.id).ghosts = since;
    }
    if flow == Stop {
        recheck(at, false, out);
    }
    flow
}

/// Returns the machine that is still allocated to the node with this name.
fn machine_of<'a>(at: &Context<'_, 'a>, node: Option<&str>) -> Option<&'a str> {
    let node = node?;
    let runs_for_it = |m: &&&Machine| {
        let owner = m.owner.as_ref().and_then(|o| o.node.as_deref());
        owner == Some(node) && !m.status.is_returning() && !is_free_status(m.status)
    };
    let machine = at.cluster.machines.iter().find(runs_for_it)?;
    Some(&machine.system_id)
}

/// CP-7: re-checks each drain, and removes a drained node if that is still safe.
fn check_drains_again(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    recheck(at, true, out)
}

/// Implements CP-7. `is_free` is true if no other action changes etcd membership in this decision.
fn recheck(at: &Context<'_, '_>, is_free: bool, out: &mut Draft<'_>) -> Flow {
    let at = &at.by(Rule::CheckDrainsAgain);
    let (mut flow, mut committed) = (Next, !is_free);
    let etcd = &at.cluster.etcd;
    for node in pick(&at.pool.nodes, |node| node.phase.is_draining()) {
        flow = Stop;
        if etcd.kind == Etcd::Opaque {
            at.not_observable(node, out);
            continue;
        }
        let counted = if etcd.is_stacked() {
            node.is_healthy_voter()
        } else {
            node.ready().is_true()
        };
        // CP-9 drains an unhealthy node without checking the other members. Checking them here would make the two rules
        // alternate.
        let safe = at.may_commit(node) && (node.unhealthy || etcd.others_healthy(node));
        if !at.has_reason(node, at.pool.has_surplus(), out) {
            at.cancel(node, Reason::NotNeeded, out);
        } else if counted && !safe {
            at.cancel(node, Reason::OtherMember, out);
        } else if at.pool.unavailable == 0 && at.is_needed_for_availability(node) {
            at.cancel(node, Reason::TooFew, out);
        } else if node.phase == Phase::Drained {
            if !at.may_commit(node) {
                at.cannot_remediate(node.id, out);
            } else if !core::mem::replace(&mut committed, true) {
                // Remove one node at a time, even if another is drained too (I-Q3).
                at.commit(node, out);
            }
        }
    }
    flow
}

/// CP-8: waits for a new node to finish before another operation starts.
fn finish_new_node(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    if at.cluster.spec.paused {
        return Stop;
    }
    let Some(node) = at.pool.nodes.iter().find(|node| node.phase.is_creating()) else {
        return Next;
    };
    let facts = facts! {"node": node.id, "phase": node.phase.name(), "outdated": at.pool.outdated};
    let doing = node.phase.describe();
    let text = format!("control-plane nodes change one at a time, and {{node}} is {doing}");
    out.waits(at.whole(), &text, facts, node);
    Stop
}

/// CP-9: drains an unhealthy node if etcd keeps quorum without it.
fn drain_unhealthy_node(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    if !at.fleet.index.policy.remediation {
        return Next;
    }
    let is_bad = |node: &NodeView<'_>| {
        node.unhealthy && node.phase.is_staying() && node.left_alone.is_none()
    };
    let mut bad = pick(&at.pool.nodes, is_bad);
    bad.sort_by_key(|node| (node.is_healthy_voter(), node.created_ms, node.id));
    for node in bad {
        if at.cluster.etcd.kind == Etcd::Opaque {
            at.not_observable(node, out);
        } else if at.may_commit(node) {
            if !node.pending {
                at.drain(node, Reason::Unhealthy, out);
            }
            return Stop;
        } else {
            at.cannot_remediate(node.id, out);
        }
    }
    Next
}

/// CP-10: creates a node if the pool is below its size.
fn create_missing_node(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    if at.pool.live >= at.pool.size {
        return Next;
    }
    at.grow(out);
    Stop
}

/// CP-11: postpones planned removals while a node is unhealthy, after a cancelled drain, or while the rollout is
/// suspended.
fn postpone_replacements(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    let pool = at.pool;
    let is_awaited = |node: &NodeView<'_>| node.is_maintenance_requested && !node.is_absent();
    if pool.outdated == 0 && pool.live <= pool.size && !pool.nodes.iter().any(is_awaited) {
        return Next;
    }
    if let Some(node) = pool.nodes.iter().find(|node| node.phase.is_unwell()) {
        let why = node
            .left_alone
            .map_or("unhealthy", |left_alone| left_alone.why);
        let facts = facts! {"node": node.id, "phase": node.phase.name(), "why": why};
        let text = "control-plane replacements are on hold: {node} is {why}";
        match node.left_alone {
            Some(left_alone) => out.blocked(at.whole(), text, facts, left_alone.back),
            None => out.waits(at.whole(), text, facts, node),
        }
        return Stop;
    }
    if at.explain_hold_off(out) {
        return Stop;
    }
    if suspension::is_suspended(out, pool) {
        at.explain_suspended(out);
        return Stop;
    }
    Next
}

/// M-1: drains nodes for a requested maintenance, one at a time.
fn drain_for_maintenance(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    let called_for = |node: &NodeView<'_>| node.is_maintenance_requested;
    if at.pool.first_victim(called_for).is_none() {
        return Next;
    }
    at.voluntary_drain(Reason::CalledFor, &called_for, out);
    Stop
}

/// CP-12: replaces outdated nodes.
fn replace_outdated_nodes(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    let (live, size) = (at.pool.live, at.pool.size);
    if at.pool.outdated == 0 {
        return Next;
    }
    let victim = at.pool.first_victim(|node| node.outdated);
    if let (Etcd::Opaque, Some(node)) = (at.cluster.etcd.kind, victim) {
        at.not_observable(node, out);
    } else if at.pool.spec.strategy == Strategy::ContractFirst && size >= 3 {
        if live != size {
            return Next;
        }
        at.contract(out);
    } else if live <= size {
        at.grow(out);
    } else if live == size.saturating_add(1) {
        let why = if at.pool.up_to_date > 0 {
            Reason::Replaced
        } else {
            Reason::Surplus
        };
        at.voluntary_drain(why, &|node| node.outdated, out);
    } else {
        return Next;
    }
    Stop
}

/// CP-13: removes a node if the pool is above its size.
fn remove_surplus_node(at: &Context<'_, '_>, out: &mut Draft<'_>) -> Flow {
    if at.pool.live <= at.pool.size {
        return Next;
    }
    at.voluntary_drain(Reason::Surplus, &|_| at.pool.has_surplus(), out);
    Stop
}

/// Falls back to one Contract First step if CP-12 got no spare machine and the pool allows it.
pub(crate) fn fallback(at: &Context<'_, '_>, out: &mut Draft<'_>) -> bool {
    let pool = at.pool;
    let returning = pool.nodes.iter().any(|node| node.phase == Phase::Returning);
    if !falls_back(pool.spec) || pool.size < 3 || pool.live != pool.size || returning {
        return false;
    }
    let before = out.actions.len();
    at.contract(out);
    at.explain_fallback(before, out)
}
