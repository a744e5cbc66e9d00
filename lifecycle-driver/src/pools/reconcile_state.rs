//! In-memory state of one operation, kept from one tick of the reconcile loop to the next.

use std::collections::BTreeSet;

use lifecycle_core::{Decision, Millis, Verdict};

use super::candidate_machines::Candidates;
use super::context::ReportOnce;
use super::execute::release::Releases;
use super::guarded_requests::SavedPlanDrift;
use super::hooks::HookRuns;
use super::nodes::drain::Drains;
use super::observe::Observer;
use super::protection::state::Protections;
use super::readiness::Readiness;
use super::release_limit::ReleaseLimiter;
use super::repair::state::Repairs;
use super::snapshot::Snapshot;
use super::store::lease::Lease;
use super::store::state_recovery::{EngineMemory, Recovery};

/// The state of one operation. It may be lost at any time, because MAAS stores all that is needed to resume.
#[derive(Default)]
pub(crate) struct ReconcileState {
    pub(crate) observer: Observer,
    pub(crate) recovery: Recovery,
    pub(crate) lease: Lease,
    pub(crate) memory: EngineMemory,
    pub(crate) readiness: Readiness,
    pub(crate) candidates: Candidates,
    /// The system IDs of the members that must stay off, because MAAS has given their IP address to another machine.
    pub(crate) address_conflicts: BTreeSet<String>,
    /// When this operation last powered a member on outside a repair.
    pub(crate) powered_on_ms: Option<Millis>,
    pub(crate) protections: Protections,
    pub(crate) hooks: HookRuns,
    pub(crate) repairs: Repairs,
    pub(crate) drains: Drains,
    pub(crate) releases: Releases,
    pub(crate) drift: SavedPlanDrift,
    pub(crate) limiter: ReleaseLimiter,
    pub(crate) reported: ReportOnce,
}

impl ReconcileState {
    pub(crate) fn with_repairs(repairs: Repairs) -> Self {
        Self {
            repairs,
            ..Self::default()
        }
    }

    /// Whether the operation is waiting for something other than a repair that ends without intervention.
    pub(crate) fn has_pending_work(&self, now: Millis) -> bool {
        self.readiness.is_waiting_for_any_machine(now)
            || self.lease.may_other_controller_be_allocating(now)
            || self.hooks.has_pending_hooks(now)
            || self.releases.has_pending_retry(now)
    }

    pub(crate) fn waiting_reasons(&self, decision: &Decision, snapshot: &Snapshot) -> Vec<String> {
        let waits = decision.explain.iter();
        let waits = waits.filter(|entry| entry.verdict != Verdict::Did);
        let waits = waits.map(|entry| match entry.subject.split('/').nth(1) {
            Some(pool) => format!("pool \"{pool}\": {}", entry.message),
            None => entry.message.clone(),
        });
        let waits = self.releases.failure_messages().chain(waits);
        let waits = self.repairs.latest.waiting_reasons().chain(waits);
        let waits = self.drains.waiting_reasons(snapshot).chain(waits);
        let failed = snapshot
            .member_machines()
            .filter(|it| it.has_failed_repair_tests() && !it.removed.is_set());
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
