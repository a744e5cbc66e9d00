//! In-memory state of one operation, kept from one tick of the reconcile loop to the next.

use std::collections::BTreeSet;

use lifecycle_core::{Decision, Millis, Verdict};
use sdk_transport::Error;

use super::allocations::Allocations;
use super::join_attempts::JoinAttempts;
use super::lease::Lease;
use super::new_nodes::NewNodes;
use super::nodes::drain::Drains;
use super::progress::RolloutProgress;
use super::readiness::Readiness;
use super::release::Releases;
use super::repair::state::Repairs;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::hook_runs::HookRuns;
use crate::pools::context::{Context, ReportOnce};
use crate::pools::observe::Observer;
use crate::pools::observe::pause::paused_error;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::candidate_machines::Candidates;
use crate::pools::plan::history::History;
use crate::pools::plan::holds::Holds;
use crate::pools::plan::input::Restrictions;
use crate::pools::plan::memory::EngineMemory;
use crate::pools::plan::release_limit::ReleaseLimiter;
use crate::pools::plan::saved_plan::SavedPlanDrift;
use crate::pools::plan::{TickPlan, plan_tick};
use crate::problem::problems_to_error;
use crate::reconcile::Next;
use crate::reconcile::decision_log::log_withheld;

/// The state of one operation. It may be lost at any time, because MAAS stores all that is needed to resume.
#[derive(Default)]
pub(crate) struct ReconcileState {
    pub(crate) observer: Observer,
    pub(crate) progress: RolloutProgress,
    pub(crate) lease: Lease,
    pub(crate) memory: EngineMemory,
    pub(crate) readiness: Readiness,
    pub(crate) new_nodes: NewNodes,
    /// The warnings about the new Nodes that took no pods when the pools became up to date.
    pub(crate) unusable_nodes: Vec<crate::Problem>,
    pub(crate) candidates: Candidates,
    /// The system IDs of the members that must stay off, because MAAS has given their IP address to another machine.
    pub(crate) address_conflicts: BTreeSet<String>,
    /// When this operation last powered a member on outside a repair.
    pub(crate) powered_on_ms: Option<Millis>,
    /// Whether the member list may need an update. A run that changes nothing does not write it.
    pub(crate) has_changed_members: bool,
    /// According to the last plan.
    pub(crate) holds: Holds,
    pub(crate) hooks: HookRuns,
    pub(crate) repairs: Repairs,
    pub(crate) drains: Drains,
    pub(crate) releases: Releases,
    pub(crate) drift: SavedPlanDrift,
    pub(crate) limiter: ReleaseLimiter,
    pub(crate) reported: ReportOnce,
    pub(crate) allocations: Allocations,
    pub(crate) join_attempts: JoinAttempts,
    /// What the members were waiting for at the last tick.
    pub(crate) awaited: Vec<String>,
}

impl ReconcileState {
    pub(crate) fn with_repairs(repairs: Repairs) -> Self {
        Self {
            repairs,
            ..Self::default()
        }
    }

    pub(crate) fn history(&self, now_ms: Millis) -> History<'_> {
        History {
            observer: &self.observer,
            memory: &self.memory,
            candidates: &self.candidates,
            hooks: &self.hooks,
            blocked_drains: &self.drains.blocked,
            address_conflicts: &self.address_conflicts,
            limiter: &self.limiter,
            drift: &self.drift,
            last_status: self.progress.last_status(),
            has_pending_work: self.has_pending_work(now_ms),
        }
    }

    /// Runs the `plan` phase, and keeps what the next tick needs of its result.
    pub(crate) fn plan(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: Snapshot,
    ) -> Box<TickPlan> {
        let history = self.history(snapshot.at_ms);
        let (plan, changes) = plan_tick(ctx, desired, snapshot, &self.repairs.latest, history);

        self.set_restrictions(changes.restrictions);
        self.candidates.forget_planned_allocations(&plan.actions);
        self.limiter = changes.limiter;
        self.drift = changes.drift;
        self.progress
            .set_plan_summary(changes.up_to_date, changes.awaits_redeploy);
        self.memory.update(&plan.decision, &plan.snapshot);
        log_withheld_actions(&plan);
        plan
    }

    pub(crate) fn describe_decision(&self, next: &Next<Box<TickPlan>>) -> String {
        match next {
            Next::Execute(plan) => format!("{}; {}", plan.summary(), self.repairs.latest.summary()),
            Next::Wait | Next::Done => String::new(),
        }
    }

    pub(crate) fn set_restrictions(&mut self, restrictions: Restrictions) {
        self.candidates.set_unusable(restrictions.unusable);
        self.holds = restrictions.holds;
    }

    pub(crate) fn take_blocking_error(&mut self, plan: &mut TickPlan) -> Option<Error> {
        if plan.is_paused {
            return Some(paused_error(&plan.snapshot));
        }

        let held = self.holds.held();
        let held = (!held.is_empty()).then(|| problems_to_error(held));
        self.limiter
            .take_blocking_error()
            .or(plan.deploy_error.take())
            .or(held)
    }

    /// Whether the operation is waiting for something other than a repair that ends without intervention.
    pub(crate) fn has_pending_work(&self, now: Millis) -> bool {
        self.readiness.is_waiting_for_any_machine(now)
            || self.new_nodes.is_waiting(now)
            || self.lease.may_other_controller_be_allocating(now)
            || self.hooks.has_pending_hooks(now)
            || self.releases.has_pending_retry(now)
    }

    pub(crate) fn waiting_reasons(&self, decision: &Decision, snapshot: &Snapshot) -> Vec<String> {
        let waits = decision.explain.iter();
        let waits = waits.filter(|entry| entry.verdict != Verdict::Did);
        let waits = waits.map(|entry| match entry.path().pool() {
            Some(pool) => format!("pool \"{pool}\": {}", entry.message),
            None => entry.message.clone(),
        });
        let waits = self.releases.failure_messages().chain(waits);
        let waits = self.repairs.latest.waiting_reasons().chain(waits);
        let waits = self.drains.waiting_reasons(snapshot).chain(waits);
        let failed = snapshot
            .member_machines()
            .filter(|member| member.has_failed_repair_tests() && !member.removed.is_set());
        let failed = failed.map(|member| format!("{} has failed its hardware tests: remove it from its pool, or fix it and override the failed tests in MAAS", member.hostname));
        let waits = failed.chain(waits);
        let unusable = self.candidates.unusable_reasons();
        let mut reasons: Vec<_> = waits
            .chain(unusable.map(|machine| format!("cannot use {machine}")))
            .collect();
        // Two rules can wait for the same reason.
        reasons.dedup();
        reasons
    }
}

/// Logs the actions that the driver has dropped, and those that the engine has not proposed.
fn log_withheld_actions(plan: &TickPlan) {
    for (action, reason) in &plan.withheld {
        log_withheld(action, reason);
    }
    for entry in &plan.decision.explain {
        if entry.verdict != Verdict::Did {
            let pool = entry.path().pool().unwrap_or_default();
            log_withheld(format_args!("next step of pool \"{pool}\""), &entry.message);
        }
    }
}
