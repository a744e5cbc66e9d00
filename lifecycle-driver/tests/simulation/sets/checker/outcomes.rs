//! Promises 5 and 6: a run does what the plan of the set said, and the set converges.

use lifecycle_driver::SetPreview;
use sdk_transport::Error;

use super::limits::count_planned_losses;
use super::{Checker, OTHER_USER, Run};
use crate::checks::{Check, Verdict};
use crate::exemptions::Exemption;
use crate::sets::steps::Command;

impl Checker {
    pub(super) fn check_outcome(&self, run: &Run, result: &Result<(), Error>) -> Vec<Verdict> {
        if run.only_reads() {
            return vec![Check::ReadOnly.holds()];
        }
        let Some(preview) = &run.preview else {
            return Vec::new();
        };

        let first_write = run.writes.first();
        let verdicts = match result {
            _ if !preview.feasible => {
                let evidence = first_write
                    .cloned()
                    .or(result.is_ok().then(|| "it succeeded".to_owned()));
                vec![Check::BlockedPlan.forbids(evidence)]
            }
            Ok(()) => {
                let planned = count_planned_losses(preview, None);
                let lost = run.count_lost(None) + run.departing;
                let losses = Check::PlannedLosses
                    .requires(planned == lost, || format!("it lost {lost}, not {planned}"));
                vec![Check::FeasiblePlan.holds(), losses]
            }
            Err(error) if self.may_refuse(run, preview, error) => {
                vec![
                    Check::OneVerdict
                        .forbids(first_write.map(|it| format!("{it} preceded {}", error.code()))),
                ]
            }
            Err(error) => {
                vec![Check::FeasiblePlan.fails(format_args!("{}: {error}", error.code()))]
            }
        };
        let verdicts = verdicts.into_iter();
        verdicts
            .map(|it| it.unless(run.is_disturbed, Exemption::Interference))
            .collect()
    }

    /// Whether a limit, or a saved plan that is out of date, explains why a feasible plan did not run.
    fn may_refuse(&self, run: &Run, preview: &SetPreview, error: &Error) -> bool {
        let is_current = self.planned_directory.as_ref() == Some(&run.directory);
        match error.code() {
            "PLAN_CHANGED" | "INVALID_INPUT" => run.command == Command::RunSavedPlan && !is_current,
            "NOT_FOUND" => run.is_deletion() && preview.documents.is_empty(),
            "APPROVAL_NEEDED" => {
                matches!(run.command, Command::Apply(it) if !it.approve) && preview.needs_approval
            }
            "TOO_MANY_LOST" => run.exceeds_a_limit(preview) && !run.is_deletion(),
            _ => false,
        }
    }

    pub(crate) fn is_last_plan_blocked(&self) -> bool {
        self.last_preview.as_ref().is_some_and(|it| !it.feasible)
    }

    pub(crate) fn check_last_plan_was_empty(&self) {
        let preview = self.last_preview.as_ref().unwrap();
        self.trace.record(
            Check::NextPlanIsEmpty.requires(preview.feasible && !preview.has_changes, || preview),
        );
    }

    pub(crate) fn check_nothing_leaked(&self) {
        let is_theirs = |id: &str| {
            self.region
                .machine(id)
                .is_some_and(|it| it.agent_name == OTHER_USER)
        };
        let mut leaked = self.held_resources();
        leaked.retain(|id, _| !self.neighbours.contains(id) && !is_theirs(id));
        self.trace
            .record(Check::NothingLeaks.requires(leaked.is_empty(), || format!("{leaked:?}")));
    }
}
