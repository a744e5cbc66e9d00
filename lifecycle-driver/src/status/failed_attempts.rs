//! The rule of three successive failed attempts to add a node, for clusters and machine pools.

use std::collections::BTreeSet;

use lifecycle_core::{Code, Millis};
use sdk_transport::{Error, ErrorKind};

use crate::problem::Problem;
use crate::reconcile::reporter::Reporter;

const MAX_SUCCESSIVE_FAILURES: usize = 3;

#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Failure {
    pub(crate) failed_ms: Millis,
    pub(crate) begun_ms: Millis,
    pub(crate) cause: String,
}

#[derive(Default)]
pub(crate) struct FailedAttempts {
    failures: BTreeSet<Failure>,
    has_warned: bool,
}

impl FailedAttempts {
    pub(crate) fn extend(&mut self, failures: impl IntoIterator<Item = Failure>) {
        self.failures.extend(failures);
    }

    /// Adds the causes of the latest successive failures.
    pub(crate) fn add_causes(&self, error: Error) -> Error {
        let failures = successive(&self.failures);
        let latest = &failures[failures.len().saturating_sub(MAX_SUCCESSIVE_FAILURES)..];
        latest.iter().fold(error, |error, failure| {
            error.with_evidence("cause", &failure.cause)
        })
    }

    /// Fails after three successive failures if `fails_fast` is set. Otherwise, warns about them once.
    pub(crate) fn check(
        &mut self,
        target: &str,
        fails_fast: bool,
        report: &Reporter,
        add_advice: impl FnOnce(Error) -> Error,
    ) -> Result<(), Error> {
        let count = successive(&self.failures).len();
        if count < MAX_SUCCESSIVE_FAILURES || self.has_warned {
            return Ok(());
        }

        let message = format!("{count} successive attempts to add a node to {target} have failed");
        let error = add_advice(self.add_causes(Error::new(ErrorKind::FailedState, message)));
        if fails_fast {
            return Err(error);
        }

        self.has_warned = true;
        let mut warning = Problem::from_error(&error).into_warning();
        Code::NoProgress.as_str().clone_into(&mut warning.code);
        report.warn(warning);
        Ok(())
    }
}

/// Returns the longest series in which each attempt began after the previous one had failed.
fn successive(failures: &BTreeSet<Failure>) -> Vec<&Failure> {
    let mut series: Vec<&Failure> = Vec::new();
    for failure in failures {
        let follows = |previous: &&Failure| {
            failure.begun_ms >= previous.failed_ms && failure.failed_ms > previous.failed_ms
        };
        if series.last().is_none_or(follows) {
            series.push(failure);
        }
    }
    series
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn overlapping_attempts_count_once() {
        for (spans, expected) in [
            ([(0, 10), (10, 20), (21, 30)], 3),
            ([(0, 10), (1, 11), (2, 12)], 1),
            ([(0, 30), (1, 10), (11, 20)], 2),
        ] {
            let failures = spans.map(|(begun_ms, failed_ms)| Failure {
                failed_ms,
                begun_ms,
                cause: String::new(),
            });
            assert_eq!(successive(&failures.into()).len(), expected, "{spans:?}");
        }
    }
}
