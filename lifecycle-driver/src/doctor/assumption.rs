//! An assumption about Palette, and what the existing objects say about it.

use std::collections::BTreeSet;
use std::time::Duration;

use sdk_transport::Error;

use super::{Calls, Made};
use crate::palette::is_route_unavailable;

/// Whether an assumption is true of the objects that were read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Verdict {
    /// It is true of all of them.
    Holds,
    /// It is false of at least one.
    Fails,
    /// No object could show it.
    NotTested,
}

impl Verdict {
    /// Returns the verdict as `doctor` prints it.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Holds => "holds",
            Self::Fails => "fails",
            Self::NotTested => "not tested",
        }
    }
}

/// The result of testing an assumption. It contains fixed text and counts, and nothing from a response.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Finding {
    /// Whether the assumption holds.
    pub verdict: Verdict,
    /// What is assumed.
    pub statement: &'static str,
    /// The count of tested objects and the effect of a failure, or the reason why no object was tested.
    pub detail: String,
}

pub(super) struct Assumption {
    pub(super) name: &'static str,
    pub(super) statement: &'static str,
    /// The plural noun for the objects that can show it.
    pub(super) objects: &'static str,
    /// What palette-maas does if the assumption fails. Without a fallback, the failure counts as a failed call.
    pub(super) fallback: Option<&'static str>,
}

impl Calls {
    /// Records the verdict from one result for each object that can show the assumption.
    pub(super) fn test(
        &mut self,
        assumption: &Assumption,
        results: impl IntoIterator<Item = bool>,
    ) {
        let results: Vec<bool> = results.into_iter().collect();
        let failures = results.iter().filter(|holds| !**holds).count();
        let objects = assumption.objects;
        let total = results.len();

        let mut error = None;
        let (verdict, detail) = if total == 0 {
            (Verdict::NotTested, format!("found no readable {objects}"))
        } else if failures == 0 {
            (
                Verdict::Holds,
                format!("true for {total} of {total} {objects}"),
            )
        } else if let Some(fallback) = assumption.fallback {
            (
                Verdict::Fails,
                format!("false for {failures} of {total} {objects}; {fallback}"),
            )
        } else {
            let detail = format!("false for {failures} of {total} {objects}");
            error = Some(Error::decode(format!(
                "\"{}\" is {detail}",
                assumption.statement
            )));
            (Verdict::Fails, detail)
        };

        let statement = assumption.statement;
        self.record_finding(
            assumption.name,
            Finding {
                verdict,
                statement,
                detail,
            },
            error,
        );
    }

    /// Records an assumption that no read can show.
    pub(super) fn skip(&mut self, name: &str, statement: &'static str, reason: &str) {
        let finding = Finding {
            verdict: Verdict::NotTested,
            statement,
            detail: reason.to_owned(),
        };
        self.record_finding(name, finding, None);
    }

    fn record_finding(&mut self, name: &str, finding: Finding, error: Option<Error>) {
        self.record(Made {
            name: format!("assumption.{name}"),
            took: Duration::ZERO,
            error,
            unknown: BTreeSet::new(),
            finding: Some(finding),
        });
    }
}

/// Returns whether Palette offers a route to this user, or `None` if the response does not show it.
pub(super) fn is_offered<T>(response: &Result<T, Error>) -> Option<bool> {
    match response {
        Ok(_) => Some(true),
        Err(error) => is_route_unavailable(error).then_some(false),
    }
}
