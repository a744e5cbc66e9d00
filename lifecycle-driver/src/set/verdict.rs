//! The verdicts on a set: which documents start, and which have succeeded.

use sdk_transport::{Error, Suggestion, message};

use crate::any::AnyOutcome;
use crate::plan::text::outcome_so_far;

/// Returns whether a document has done all its work. A deletion that leaves resources behind has not.
#[must_use]
pub fn has_succeeded(result: &Result<AnyOutcome, Error>) -> bool {
    result.as_ref().is_ok_and(AnyOutcome::is_complete)
}

/// Returns one error for each of `names` if any has a refusal. `verb` says what was not done, such as `applied`.
pub(super) fn refuse_all(
    names: &[&str],
    refusals: Vec<Option<Error>>,
    verb: &str,
) -> Result<(), Vec<Error>> {
    let Some(culprit) = refusals.iter().position(Option::is_some) else {
        return Ok(());
    };

    let bystander = |name: &str| {
        let message = format!(
            "\"{name}\" was not {verb}, because \"{}\" cannot be {verb}",
            names[culprit]
        );
        Error::refused(NOT_STARTED, message).with_hint(format!(
            "{}; fix that error, or omit that document",
            outcome_so_far()
        ))
    };
    let errors = refusals.into_iter().zip(names);
    Err(errors
        .map(|(refusal, name)| refusal.unwrap_or_else(|| bystander(name)))
        .collect())
}

/// Returns the error of a document that did not start, because `culprit` has failed in a run with `fail_fast`.
pub(super) fn stopped_error(name: &str, culprit: &str, verb: &str) -> Error {
    let message = format!("\"{name}\" was not {verb}, because \"{culprit}\" failed");
    let hint = message!["fix that error, and repeat ", Suggestion::Retry];
    Error::refused(NOT_STARTED, message).with_hint(hint)
}

/// Returns the error of a cluster that did not get a change of its profiles, because that change has failed on `culprit`.
pub(super) fn held_back_error(name: &str, culprit: &str) -> Error {
    let message = format!(
        "\"{name}\" was not applied, because \"{culprit}\" failed with the same profile change"
    );
    let hint = message![
        "fix that error or omit that document, and repeat ",
        Suggestion::Retry
    ];
    Error::refused(NOT_STARTED, message).with_hint(hint)
}

/// The error code of a document that was not started, because another document of its set was refused or has failed.
pub const NOT_STARTED: &str = "NOT_STARTED";
