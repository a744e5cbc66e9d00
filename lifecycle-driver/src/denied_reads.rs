//! The reads that a role may lack. Their operation continues, and says which check it has skipped.

use sdk_transport::{Error, ErrorKind, Message};

use crate::Problem;

/// Returns whether the server refuses this caller the request. Palette also does that for a wrong scope.
pub(crate) fn is_denial(error: &Error) -> bool {
    matches!(error.kind(), ErrorKind::Forbidden | ErrorKind::Scope)
}

/// Separates a denial from the other errors of a read.
pub(crate) fn split_denial<T>(response: Result<T, Error>) -> Result<Result<T, Error>, Error> {
    match response {
        Err(error) if !is_denial(&error) => Err(error),
        response => Ok(response),
    }
}

/// Returns the warning about a check that a missing permission prevents.
pub(crate) fn missing_permission_warning(
    message: impl Into<String>,
    hint: impl Into<Message>,
) -> Problem {
    Problem::warning(ErrorKind::Forbidden.code(), message).hint(hint)
}

/// Returns the warning for a denied read. `question` is what the read would have shown, such as `whether …`.
pub(crate) fn skipped_check_warning(question: &str, denial: &Error) -> Problem {
    let hint = "check this yourself, or use credentials that have the permission";
    missing_permission_warning(format!("cannot check {question}"), hint)
        .with_evidence("cause", denial.message())
}
