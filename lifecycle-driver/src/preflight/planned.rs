//! What applying a document would meet, as one more check beside those of the servers.

use lifecycle_core::Severity;
use sdk_transport::Error;

use super::{Check, CheckName, CheckOutcome, Preflight};
use crate::{ClusterPreview, Problem};

/// What only a new cluster needs. What an existing one lacks is known from its plan.
const CREATION_ONLY_CHECKS: [CheckName; 4] = [
    CheckName::CloudAccount,
    CheckName::Name,
    CheckName::Machines,
    CheckName::Network,
];

/// Said where another check has found the reason.
const SEE_ABOVE: &str = "what failed above has to be mended first";

impl Preflight {
    /// Adds what applying the document would do. Then only what keeps it from that is an error: the rest of what a new cluster would need becomes a warning.
    pub(crate) fn with_plan(mut self, preview: Result<ClusterPreview, Error>) -> Self {
        let preview = match preview {
            Ok(preview) => preview,
            Err(_) if !self.ok => {
                return self.with_check(Check::skipped(CheckName::Plan, SEE_ABOVE));
            }
            Err(error) => {
                return self.with_check(Check::from_error(CheckName::Plan, "not known", &error));
            }
        };
        if !preview.is_new {
            self.checks
                .retain(|it| !CREATION_ONLY_CHECKS.contains(&it.name));
            self.addresses = None;
        }
        for check in &mut self.checks {
            let problems = check.problems.iter_mut();
            for problem in problems.filter(|it| !is_listed(it, &preview.blockers)) {
                problem.severity = Severity::Warning;
            }
            if check.outcome == CheckOutcome::Failed
                && !check.problems.iter().any(Problem::is_error)
            {
                check.outcome = CheckOutcome::Warned;
            }
        }
        let known: Vec<Problem> = self.problems().cloned().collect();
        let headline = preview.headline();
        let mut problems = preview.blockers;
        problems.extend(preview.warnings);
        problems.retain(|problem| !is_listed(problem, &known));
        let check = Check::new(CheckName::Plan, headline, problems);
        self.with_check(match check.outcome {
            CheckOutcome::Failed => check,
            _ if !preview.feasible => Check::skipped(CheckName::Plan, SEE_ABOVE),
            _ => check,
        })
    }

    /// Adds a check.
    pub(crate) fn with_check(mut self, check: Check) -> Self {
        self.checks.push(check);
        Self::from_checks(self.checks, self.addresses)
    }
}

/// Whether the same is said there, whatever weight it has.
fn is_listed(problem: &Problem, others: &[Problem]) -> bool {
    others.iter().any(|it| {
        it.code == problem.code && it.path == problem.path && it.message == problem.message
    })
}
