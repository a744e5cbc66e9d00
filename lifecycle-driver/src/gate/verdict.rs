//! Judges a proposal against every rule that precedes an operation's first write, and issues the permit.

use sdk_transport::Error;

use super::proposal::{Consent, Progress, Proposal};
use crate::Problem;
use crate::plan::operation_plan::{OperationPlan, plan_changed_error};
use crate::plan::safety_limits::OperationLimits;
use crate::plan::text::outcome_so_far;
use crate::problem::{problems_from_error, problems_to_error};
use crate::reconcile::Reporter;

/// Proof that the gate has let an operation start. Only this module can create it.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Permit(());

/// Allows only the requests that end an interrupted step: powering on, uncordoning, hiding kept disks, removing a fence
/// and aborting a test or an erasure. They take no machine down, so they need no verdict.
#[derive(Clone, Copy, Debug)]
pub(crate) struct RecoveryPermit;

/// The permit of an operation that can finish the steps in progress although it exceeds its saved plan.
pub(crate) struct Admission {
    pub(crate) permit: Permit,
    /// If there are any, the operation must start no further step, and then fail with `PLAN_CHANGED`.
    pub(crate) unplanned: Vec<String>,
}

/// The gate's objections to a proposal, in the order in which they are reported.
pub(crate) struct Verdict {
    /// The back end's errors, and the protected machines that the operation could affect.
    pub(crate) blockers: Vec<Problem>,
    /// Set if the saved plan is for another operation, target or document.
    wrong_plan: Option<Error>,
    /// Set if the operation needs the choice to run without MAAS. Like `too_many_lost`, it leaves the plan valid.
    pub(super) unknown_maas: Option<Error>,
    too_many_lost: Option<Error>,
    /// The changes that the saved plan does not cover.
    unplanned: Vec<String>,
    /// The changes that the opening plan of the run has not shown.
    unshown: Vec<String>,
    missing_approval: Option<Error>,
    /// Objections that do not stop this caller.
    pub(crate) warnings: Vec<Problem>,
    /// The warning with which a preview announces `too_many_lost`. The plan stays valid, because a call can raise the limit.
    pub(crate) limit_warning: Option<Problem>,
}

/// The gate.
pub(crate) fn judge(proposal: &Proposal, limits: &OperationLimits, consent: Consent) -> Verdict {
    let effect = &proposal.effect;

    let mut problems = proposal.blockers.clone();
    problems.extend(effect.masks.iter().cloned());
    let protections = &proposal.protections;
    problems.extend(protections.check(effect));
    problems.extend(protections.check_hidden(effect));
    problems.extend(proposal.judge_harms().filter(Problem::is_error));
    if !consent.ignores_blockers {
        problems.extend(proposal.waivable.iter().cloned());
    }
    let (blockers, warnings) = problems.into_iter().partition(Problem::is_error);

    let saved = limits.agreement.as_deref();
    let saved = saved.filter(|_| !matches!(proposal.progress, Progress::OpenEnded));
    let (wrong_plan, unplanned) = saved.map_or_else(Default::default, |saved| {
        let has_started = matches!(
            proposal.progress,
            Progress::Resumed { .. } | Progress::AwaitsCreation
        );
        let needed = effect.needs_of(saved, has_started);
        let wrong_plan = saved.check_made_for_operation(&needed).err();
        (
            wrong_plan,
            find_unplanned(saved, needed, &proposal.progress),
        )
    });

    let limit = limits.effective_max_lost(proposal.max_lost);
    // The nodes of a cluster that is still being created cannot be counted yet.
    let limit = limit.filter(|_| !matches!(proposal.progress, Progress::AwaitsCreation));
    let check_limit = |consequence| {
        let lost = effect.count_lost();
        let checked = limit
            .as_ref()?
            .check(&effect.base.name, lost, proposal.in_use, consequence);
        checked.err()
    };

    let is_approved = consent.approves_repave || limits.plan_approves_replacement();
    let repave = proposal.repave.filter(|_| !is_approved);

    let only_waits = matches!(proposal.progress, Progress::Idle);

    Verdict {
        blockers,
        wrong_plan,
        unknown_maas: effect
            .check_unknown_maas(limits.accepts_unknown_maas || only_waits)
            .err(),
        too_many_lost: check_limit(outcome_so_far()),
        unplanned,
        unshown: find_unshown(proposal, limits),
        missing_approval: repave.and_then(|repave| repave.check(effect, consent.unapproved).err()),
        warnings,
        limit_warning: check_limit("applying this plan will fail")
            .map(|error| Problem::from_error(&error).into_warning()),
    }
}

/// A saved plan with settings takes the place of the opening plan.
fn find_unshown(proposal: &Proposal, limits: &OperationLimits) -> Vec<String> {
    let has_saved_settings = limits
        .agreement
        .as_ref()
        .is_some_and(|saved| saved.settings.is_some());
    let writes_settings = !matches!(proposal.progress, Progress::Idle | Progress::OpenEnded);
    match &limits.opening_plan {
        Some(opening) if writes_settings && !has_saved_settings => {
            proposal.effect.describe_changes_since(opening)
        }
        _ => Vec::new(),
    }
}

/// Describes each change in `needed` that the saved plan does not cover.
fn find_unplanned(
    saved: &OperationPlan,
    mut needed: OperationPlan,
    progress: &Progress,
) -> Vec<String> {
    match progress {
        Progress::Fresh => saved.describe_unplanned_changes(&needed),
        Progress::FreshOrInterruptedCreation => saved.describe_excess_at_start(needed),
        Progress::Allocated(earlier) => {
            for (pool, count) in &mut needed.taken {
                *count += earlier.get(pool).copied().unwrap_or(0);
            }
            saved.describe_unplanned_changes(&needed)
        }
        Progress::Idle | Progress::OpenEnded => Vec::new(),
        Progress::Resumed { pools, at_rest } => {
            // The plan cannot name the nodes that a first replacement has created.
            let mut named = at_rest.clone();
            named.retain(|pool| !saved.replaces_repeatedly(pool));
            let unlisted = saved.describe_unlisted_removals(&needed, &named);
            if unlisted.is_empty() {
                saved.describe_excess_during_rollout(&needed, pools)
            } else {
                unlisted
            }
        }
        Progress::AwaitsCreation => {
            let settings = needed.settings;
            settings.map_or_else(Vec::new, |settings| {
                saved.describe_unplanned_settings(settings)
            })
        }
        Progress::Cleanup => {
            needed.uid.clone_from(&saved.uid);
            let mut unplanned = saved.describe_unplanned_changes(&needed);
            unplanned.extend(saved.describe_unlisted_unfinished_machines(&needed));
            unplanned
        }
    }
}

impl Verdict {
    pub(crate) fn is_feasible(&self) -> bool {
        self.blockers.is_empty()
    }

    pub(crate) const fn needs_approval(&self) -> bool {
        self.missing_approval.is_some()
    }

    /// Returns the permit, or the first objection.
    pub(crate) fn into_permit(self, proposal: Proposal) -> Result<Permit, Error> {
        if !self.is_feasible() {
            let original = proposal
                .rejection
                .filter(|error| problems_from_error(error) == self.blockers);
            return Err(original.unwrap_or_else(|| problems_to_error(&self.blockers)));
        }

        let consequence = match proposal.progress {
            Progress::Resumed { .. } => "changes that were already requested continue",
            _ => outcome_so_far(),
        };
        let excess = [self.unplanned, self.unshown].concat();
        let unplanned = (!excess.is_empty())
            .then(|| plan_changed_error(&proposal.effect.base.name, &excess, consequence));

        let objections = [
            self.wrong_plan,
            self.unknown_maas,
            self.too_many_lost,
            unplanned,
            self.missing_approval,
        ];
        let first = objections.into_iter().flatten().next();
        first.map_or(Ok(Permit(())), Err)
    }
}

impl Proposal {
    /// Returns the verdict that a preview shows: that of a call without options and without a saved plan.
    pub(crate) fn review(&self, limits: &OperationLimits) -> Verdict {
        let limits = OperationLimits {
            agreement: None,
            ..limits.clone()
        };
        judge(self, &limits, Consent::NONE)
    }

    /// Returns the blockers that stop a run which has already started. It waits for the waivable ones.
    pub(crate) fn blockers_during_run(&self) -> Vec<Problem> {
        let consent = Consent {
            ignores_blockers: true,
            ..Consent::NONE
        };
        judge(self, &OperationLimits::default(), consent).blockers
    }

    /// Returns the permit to start the operation.
    ///
    /// # Errors
    /// All blockers together. Without blockers, the first of a wrong saved plan, `MAAS_NEEDED`, `TOO_MANY_LOST`,
    /// `PLAN_CHANGED` and `APPROVAL_NEEDED`.
    pub(crate) fn admit(self, limits: &OperationLimits, consent: Consent) -> Result<Permit, Error> {
        judge(&self, limits, consent).into_permit(self)
    }

    /// Like [`Self::admit`], and reports what the gate could not check.
    pub(crate) fn admit_and_warn(
        self,
        limits: &OperationLimits,
        consent: Consent,
        report: &Reporter,
    ) -> Result<Permit, Error> {
        let mut warnings = self.skipped_checks.clone();
        warnings.extend(self.unchecked_warning());
        let permit = self.admit(limits, consent)?;
        for warning in warnings {
            report.warn(warning);
        }
        Ok(permit)
    }

    /// Like [`Self::admit`], for machine pools. Their steps need a run to finish them, whatever the saved plan says.
    pub(crate) fn admit_to_finish(self, limits: &OperationLimits) -> Result<Admission, Error> {
        let mut verdict = judge(&self, limits, Consent::NONE);
        let unplanned = std::mem::take(&mut verdict.unplanned);
        let permit = verdict.into_permit(self)?;
        Ok(Admission { permit, unplanned })
    }
}
