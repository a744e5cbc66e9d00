//! Explanations for a pool that waits for a release, a matching machine, an approval or a resume.
use crate::prelude::*;
use crate::{Code, ConditionCode, UnblockKind};

use crate::fleet::capacity::forecast_for;
use crate::fleet::etcd::quorum;
use crate::fleet::index::{exclusion, unavailable_until};
use crate::fleet::{Cluster, Fleet, NodeView, Phase, returning};
use crate::planner::{Context, Draft, Rule, suspension};

impl Context<'_, '_> {
    /// Explains that Contract First would lose capacity, because neither a free machine nor the node's own machine
    /// matches.
    pub(crate) fn say_would_lose(&self, node: &NodeView<'_>, out: &mut Draft<'_>) {
        let (index, pool) = (&self.fleet.index, self.pool);
        let coming = forecast_for(self.fleet, &out.memory, pool);
        let fitting = node.machine.filter(|m| m.fits(pool.spec));
        let quarantine = fitting.and_then(|m| unavailable_until(&out.memory, m, index.now));
        let excluded = fitting.and_then(|m| exclusion(&out.memory, m, index.now));
        let lack = node
            .machine
            .and_then(|m| Some((m, m.misses(pool.spec).next()?)));
        let unusable_reason = node.machine.and_then(|m| m.unusable_reason(pool.spec));
        let lack = lack.filter(|_| unusable_reason.is_none());
        let why = match lack.map(|(m, lack)| lack.misfit(m, pool.spec)) {
            Some((has, _, needs, _)) => format!("has {has}, pool now needs {needs}"),
            None if unusable_reason.is_some() => "could not come back".to_owned(),
            None if excluded.is_some() => format!("is excluded: {}", excluded.unwrap_or_default()),
            None if quarantine.is_some() => "is in quarantine after a failure".to_owned(),
            None => "cannot be used again".to_owned(),
        };
        let mut facts = facts! {
            "node": node.id, "machine": node.system_id().unwrap_or(""), "why": why,
            "code": Code::ContractWouldLoseCapacity.as_str(), "need": 1, "available": 0, "returning": coming.returning,
        };
        if let Some(reason) = unusable_reason {
            facts.insert("unusable_reason", reason.into());
        }
        self.note(ConditionCode::CapacityShort, &facts, out);
        out.waiting.insert(pool.number);
        let text = "draining {node} would lose capacity: {machine} {why}, and no free machine fits";
        let about = self.node(node.id);
        if let Some(at) = [coming.first_ms, quarantine].into_iter().flatten().min() {
            out.wake(at);
            let until = (UnblockKind::Machine, facts! {"eta_ms": at});
            out.blocked(about, text, facts, until);
        } else {
            out.blocked(about, text, facts, "add a machine that fits");
        }
    }

    /// M-1: returns the minimum number of available nodes during maintenance: etcd's quorum, or 1 for workers.
    pub(crate) fn least(&self) -> u32 {
        if self.pool.is_cp {
            quorum(self.pool.size)
        } else {
            1
        }
    }

    /// Explains that a drain would leave too few nodes available, because an operator has taken nodes out of service.
    pub(crate) fn say_floor(&self, node: &NodeView<'_>, floor: u32, out: &mut Draft<'_>) {
        let is_called_for = self.rule == Rule::EmptyForMaintenance;
        let absent = |y: &&NodeView<'_>| y.is_absent() && y.phase.is_staying() && y.id != node.id;
        let absent = self.pool.nodes.iter().find(absent);
        let available = self.pool.avail;
        let Some((y, left_alone)) = absent.and_then(|y| Some((y, y.left_alone?))) else {
            if is_called_for {
                let facts = facts! {"node": node.id, "available": available, "floor": floor};
                let text = "{node} is needed for maintenance, but {available:node is|nodes are} available, and {floor} must stay available";
                let todo = "make the pool larger, or repair its other nodes";
                out.blocked(self.node(node.id), text, facts, todo);
            }
            return;
        };
        let facts = facts! {
            "node": node.id, "cordoned": y.id, "why": left_alone.why, "available": available, "floor": floor,
        };
        let text = if is_called_for {
            "{node} is needed for maintenance, but {cordoned} is {why}: {available:node is|nodes are} available, and {floor} must stay available"
        } else if node.must_go().is_some() {
            "{node} has to go, but {cordoned} is {why}: {available:node is|nodes are} available, and {floor} must stay available"
        } else {
            "{node} is outdated, but {cordoned} is {why}: {available:node is|nodes are} available, and {floor} must stay available"
        };
        out.waiting.insert(self.pool.number);
        out.blocked(self.node(node.id), text, facts, left_alone.back);
    }

    /// Returns whether the delay after a cancelled drain is still running, and explains the wait.
    pub(crate) fn say_hold_off(&self, out: &mut Draft<'_>) -> bool {
        let Some(until) = self.pool.hold_off_ms else {
            return false;
        };
        out.wake(until);
        let mut facts = facts! {};
        if !self.pool.is_cp {
            out.waiting.insert(self.pool.number);
            facts.insert("at_ms", until.into());
        }
        let text = "a drain was cancelled recently: the next one has to wait";
        out.waits(self.whole(), text, facts, until);
        true
    }

    /// Explains that the pool is at its machine limit until a release finishes.
    pub(crate) fn wait_for_return(&self, out: &mut Draft<'_>) {
        let (index, pool) = (&self.fleet.index, self.pool);
        let back = pool.in_phase(Phase::Returning);
        let back = back.filter_map(|node| node.machine);
        let due = back.map(|m| (returning::eta(index, m, pool.spec.erase), m));
        let due = due.min_by_key(|(t, m)| (*t, &m.system_id));
        let mut facts = facts! {"held": pool.held, "ceiling": pool.ceiling()};
        if let Some((eta, machine)) = due {
            facts.insert("machine", machine.system_id.as_str().into());
            facts.insert("eta_ms", eta.into());
            out.wake(returning::deadline(index, machine, pool.spec.erase));
        }
        out.waiting.insert(pool.number);
        let text =
            "the pool uses {held:machine|machines}, the most it may: one has to be released first";
        let until = (UnblockKind::Machine, facts.clone());
        out.waits(self.whole(), text, facts, until);
    }

    /// Explains a suspended rollout and how to resume it.
    pub(crate) fn say_suspended(&self, out: &mut Draft<'_>) {
        let Some(r) = suspension::rollout(out, self.pool) else {
            return;
        };
        let limit = self.fleet.index.policy.failure_limit;
        let facts = facts! {"why": suspension::why_suspended(self.fleet, r), "failures": r.failures, "limit": limit, "revision": r.revision.as_str()};
        let text = if r.failures >= limit {
            "the rollout to {revision} is frozen: {failures:new node has|new nodes have} failed (limit {limit})"
        } else {
            "the rollout to {revision} is frozen: it has made no progress for too long"
        };
        self.note(ConditionCode::Frozen, &facts, out);
        out.waiting.insert(self.pool.number);
        let todo = "resume the cluster, or ask for another revision";
        out.blocked(self.whole(), text, facts, todo);
    }

    /// Explains a fallback to Contract First, if actions were added since index `before`.
    pub(crate) fn say_fallback(&self, before: usize, out: &mut Draft<'_>) -> bool {
        let acted = out.actions.len() > before;
        if acted {
            let text =
                "no spare machine fits, so one node is removed before its replacement is created";
            out.did(self.whole(), text, facts! {"code": "FallbackContract"});
        }
        acted
    }
}

/// Explains that a change is waiting for approval.
pub(crate) fn say_unapproved(fleet: &Fleet<'_>, cluster: &Cluster<'_>, out: &mut Draft<'_>) {
    for at in Context::all(fleet, cluster) {
        let (pool, spec) = (at.pool, at.pool.spec);
        let is_asked_for = pool.size > 0 || !pool.nodes.is_empty();
        if is_asked_for && cluster.awaits_approval(pool) {
            let facts = facts! {"pool": spec.id.as_str(), "revision": spec.revision.as_str()};
            at.note(ConditionCode::RepavePendingApproval, &facts, out);
            let text = "the change to {revision} waits for approval";
            out.blocked(at.whole(), text, facts, UnblockKind::Approval);
        }
    }
}
