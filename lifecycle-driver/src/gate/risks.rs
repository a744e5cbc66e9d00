//! The harms that the gate refuses unless the caller has allowed their risk.

use call_definitions::data;
use sdk_transport::{Suggestion, message};

use crate::Problem;

/// The error code for an update that would destroy data. [`Risk::DataLoss`] lifts it.
pub const DATA_LOSS: &str = "E_DATA_LOSS";
/// The error code for taking down a Kubernetes worker without a kubeconfig. [`Risk::NoDrain`] lifts it.
pub const NO_DRAIN: &str = "E_NO_DRAIN";
/// The error code for a restart during which Palette could replace the worker. [`Risk::Replacement`] lifts it.
pub const REPLACEMENT: &str = "E_REPLACEMENT";

/// A harm that an operation refuses unless you allow it.
#[data(Copy, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Risk {
    /// An update of a machine pool wipes data, or no longer mounts it.
    DataLoss,
    /// A Kubernetes worker is released or restarted without a drain.
    NoDrain,
    /// Palette's health check may replace a worker during its restart.
    Replacement,
}

impl Risk {
    const fn code_and_name(self) -> (&'static str, &'static str) {
        match self {
            Self::DataLoss => (DATA_LOSS, "data_loss"),
            Self::NoDrain => (NO_DRAIN, "no_drain"),
            Self::Replacement => (REPLACEMENT, "replacement"),
        }
    }
}

/// Something that an operation is known to destroy or stop.
#[derive(Clone, Debug)]
pub(crate) struct Harm {
    pub(crate) risk: Risk,
    /// What a plan says if the risk is allowed. Its hint names the safe way.
    pub(crate) warning: Problem,
}

impl Harm {
    pub(crate) const fn new(risk: Risk, warning: Problem) -> Self {
        Self { risk, warning }
    }

    /// Returns the warning if the risk is allowed, and otherwise the error that refuses the harm.
    pub(crate) fn judge(&self, allowed: &[Risk]) -> Problem {
        let mut problem = self.warning.clone();
        if allowed.contains(&self.risk) {
            return problem;
        }

        let (code, name) = self.risk.code_and_name();
        code.clone_into(&mut problem.code);
        problem.severity = lifecycle_core::Severity::Error;
        let safe_way = problem.to_message(&problem.hint);
        let consent = Suggestion::Allow(name);
        problem.hint(message![
            safe_way,
            "; to accept the risk instead, pass ",
            consent
        ])
    }
}

/// Returns the errors of the harms whose risk is not allowed.
pub(crate) fn refuse_harms(harms: &[Harm], allowed: &[Risk]) -> Vec<Problem> {
    let problems = harms.iter().map(|harm| harm.judge(allowed));
    problems.filter(Problem::is_error).collect()
}
