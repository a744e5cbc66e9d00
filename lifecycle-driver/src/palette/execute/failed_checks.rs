//! Decides when drift or blockers have lasted long enough to fail an update.

use sdk_transport::{Error, message};

use crate::palette::observe::watch::ClusterWatch;
use crate::palette::plan::diff::ClusterDiff;
use crate::palette::plan::recheck_schedule::Finding;
use crate::palette::plan::update::UpdatePlan;
use crate::plan::diff::concurrent_change_error;
use crate::{Change, Problem};

/// A sent change may take a moment to appear. After this many consecutive misses, it counts as a concurrent change.
const MAX_DRIFT_CHECKS: u32 = 2;

/// Blockers can be temporary, such as a gateway restart. The update fails after this many consecutive blocked checks.
const MAX_BLOCKED_CHECKS: u32 = 4;

/// The numbers of consecutive checks that found drift and blockers.
#[derive(Default)]
pub(super) struct FailedChecks {
    drift_count: u32,
    blocked_count: u32,
}

impl FailedChecks {
    pub(super) fn has_drift(&self) -> bool {
        self.drift_count > 0
    }

    pub(super) fn is_blocked(&self) -> bool {
        self.blocked_count > 0
    }

    /// Returns whether one more check that finds drift ends the update.
    pub(super) fn would_fail_on_drift(&self) -> bool {
        self.drift_count + 1 >= MAX_DRIFT_CHECKS
    }

    /// Records the sent changes that still differ. At the limit, fails with `PLAN_CHANGED`.
    pub(super) fn record_drift(
        &mut self,
        name: &str,
        drifted: &[Change],
        plan: &UpdatePlan,
    ) -> Result<(), Error> {
        self.drift_count = drifted.first().map_or(0, |_| self.drift_count + 1);
        if self.drift_count < MAX_DRIFT_CHECKS {
            return Ok(());
        }

        let error = concurrent_change_error(name, drifted);
        Err(match &plan.outcome {
            Ok(_) => error,
            Err(rejection) => error
                .with_evidence("cannot be reverted", rejection.message())
                .with_hint("edit the document to match the cluster's current settings"),
        })
    }

    /// Records the blockers of a check. At the limit, fails with `FailedState`.
    pub(super) fn record_blockers(
        &mut self,
        blockers: &[Problem],
        watch: &ClusterWatch<'_>,
    ) -> Result<(), Error> {
        self.blocked_count = blockers.first().map_or(0, |_| self.blocked_count + 1);
        if self.blocked_count < MAX_BLOCKED_CHECKS {
            return Ok(());
        }

        let mut error = watch.failure_error("the operation is blocked");
        for blocker in blockers {
            let problem = Problem {
                hint: String::new(),
                ..blocker.clone()
            };
            error = error.with_evidence("blocked by", problem.to_string());
        }

        let fix = blockers.iter().find(|blocker| !blocker.hint.is_empty());
        let hint = fix.map_or_else(
            || "fix the cause".into(),
            |blocker| blocker.to_message(&blocker.hint),
        );
        Err(error
            .with_details(serde_json::json!({ "problems": blockers }))
            .with_hint(message![hint, "; then apply the document again"]))
    }

    pub(super) fn finding(&self, diff: &ClusterDiff) -> Finding {
        if self.has_drift() {
            Finding::Drift
        } else if self.is_blocked() {
            Finding::Blocked
        } else if diff.changes.steps.is_empty() {
            Finding::InSync
        } else {
            Finding::Unsent
        }
    }
}
