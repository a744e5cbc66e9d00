//! Errors that are an answer like any other: something is not there, or is there already.

use sdk_transport::{Error, ErrorKind};

/// The answer; nothing if it is an error of one of these kinds.
pub(crate) fn tolerate<T>(
    kinds: &[ErrorKind],
    answer: Result<T, Error>,
) -> Result<Option<T>, Error> {
    match answer {
        Err(error) if kinds.contains(&error.kind()) => Ok(None),
        answer => answer.map(Some),
    }
}

/// The answer; nothing if the server has no such thing.
pub(crate) fn if_found<T>(answer: Result<T, Error>) -> Result<Option<T>, Error> {
    tolerate(&[ErrorKind::NotFound], answer)
}
