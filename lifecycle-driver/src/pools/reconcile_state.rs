//! In-memory state of one operation, kept from one tick of the reconcile loop to the next.

use std::collections::BTreeSet;

use lifecycle_core::{Decision, Millis, Verdict};

use super::candidate_machines::Candidates;
use super::context::{Context, ReportOnce};
use super::execute::release::Releases;
use super::guarded_requests::SavedPlanDrift;
use super::hooks::HookRuns;
use super::nodes::drain::Drains;
use super::observe::Observer;
use super::protection::state::Protections;
use super::readiness::Readiness;
use super::release_limit::ReleaseLimiter;
use super::repair::plan::RepairPlan;
use super::repair::state::Repairs;
use super::snapshot::Snapshot;
use super::store::annotations::REMOVED;
use super::store::incident::has_failed_repair_tests;
use super::store::lease::Lease;
use super::store::state_recovery::{EngineMemory, Recovery};

/// The state of one operation. It may be lost at any time, because MAAS stores all that is needed to resume.
#[derive(Default)]
pub(super) struct ReconcileState {
    pub(super) observer: Observer,
    pub(super) recovery: Recovery,
    pub(super) lease: Lease,
    pub(super) memory: EngineMemory,
    pub(super) readiness: Readiness,
    pub(super) candidates: Candidates,
    /// The system IDs of the members that must stay off, because MAAS has given their IP address to another machine.
    pub(super) address_conflicts: BTreeSet<String>,
    /// When this operation last powered a member on outside a repair.
    pub(crate) powered_on_ms: Option<Millis>,
    pub(super) protections: Protections,
    pub(super) hooks: HookRuns,
    pub(super) repairs: Repairs,
    pub(super) drains: Drains,
    pub(super) releases: Releases,
    pub(super) drift: SavedPlanDrift,
    pub(super) limiter: ReleaseLimiter,
    pub(super) reported: ReportOnce,
}

impl ReconcileState {
    pub(super) fn with_repairs(repairs: Repairs) -> Self {
        Self {
            repairs,
            ..Self::default()
        }
    }

    /// Whether the operation is waiting for something that ends without intervention.
    pub(super) fn has_pending_work(
        &self,
        ctx: &Context,
        repairs: &RepairPlan,
        now: Millis,
    ) -> bool {
        self.readiness.is_waiting_for_any_machine(now)
            || self.lease.may_other_controller_be_allocating(now)
            || self.hooks.has_pending_hooks(now)
            || self.releases.has_pending_retry(now)
            || repairs.is_step_in_progress()
            || !ctx.is_continuous() && repairs.is_pending()
    }

    pub(super) fn waiting_reasons(&self, decision: &Decision, snapshot: &Snapshot) -> Vec<String> {
        let waits = decision.explain.iter();
        let waits = waits.filter(|entry| entry.verdict != Verdict::Did);
        let waits = waits.map(|entry| match entry.subject.split('/').nth(1) {
            Some(pool) => format!("pool \"{pool}\": {}", entry.message),
            None => entry.message.clone(),
        });
        let waits = self.releases.failure_messages().chain(waits);
        let waits = self.repairs.latest.waiting_reasons().chain(waits);
        let waits = self.drains.waiting_reasons(snapshot).chain(waits);
        let failed = snapshot.member_machines().filter(|it| {
            has_failed_repair_tests(it) && !it.workload_annotations.contains_key(REMOVED)
        });
        let failed = failed.map(|it| format!("{} has failed its hardware tests: remove it from its pool, or fix it and override the failed tests in MAAS", it.hostname));
        let waits = failed.chain(waits);
        let unusable = self.candidates.unusable_reasons();
        let mut reasons =
            Vec::from_iter(waits.chain(unusable.map(|it| format!("cannot use {it}"))));
        // Two rules can wait for the same reason.
        reasons.dedup();
        reasons
    }
}
