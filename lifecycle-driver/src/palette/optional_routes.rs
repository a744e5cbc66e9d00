//! Tells a route that Palette does not offer to this user from a request that Palette has judged.

use lifecycle_core::Code;
use sdk_transport::{Error, ErrorKind, Message};

use crate::Problem;

/// The parts of the codes with which Palette rejects a request although the status is 500.
const REJECTION_WORDS: [&str; 6] = ["Pack", "Profile", "Pool", "Invalid", "Required", "Repave"];

/// Returns whether the route is forbidden, missing or broken, so that its error says nothing about the request.
pub(crate) fn is_route_unavailable(error: &Error) -> bool {
    let code = error.server_code().unwrap_or_default();
    match error.kind() {
        // `PackMacroUndefined` has status 404, and `PackValuesOverrideForbidden` has 403.
        ErrorKind::Forbidden | ErrorKind::NotFound | ErrorKind::Scope => !code.starts_with("Pack"),
        ErrorKind::ServerError => true,
        ErrorKind::BadRequest => match error.status() {
            Some(405) => true,
            Some(500..) => !REJECTION_WORDS.iter().any(|word| code.contains(word)),
            _ => false,
        },
        _ => false,
    }
}

/// Returns the response of a route that only informs, or `None` if the route is unavailable.
pub(super) fn none_if_unavailable<T>(response: Result<T, Error>) -> Result<Option<T>, Error> {
    match response {
        Err(error) if is_route_unavailable(&error) => Ok(None),
        response => response.map(Some),
    }
}

/// Builds the warning about something that Palette does not report, and without which the operation continues.
pub(super) fn not_reported(message: impl Into<String>, hint: impl Into<Message>) -> Problem {
    Problem::new(Code::NotReported, "", message).hint(hint)
}
