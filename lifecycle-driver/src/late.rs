//! The error of an operation on a cluster that takes too long.

use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind};

use crate::look::Look;

/// Says how far it has come, how the cluster was seen last, and why it is not there; `why` is the end of a sentence.
pub(crate) fn cluster_timeout_error(
    cluster: &str,
    passed_ms: Millis,
    how_far: &str,
    last: &Look,
    why: &str,
) -> Error {
    let (minutes, state) = (passed_ms / 60_000, last.describe());
    let message = format!(
        "cluster {cluster}: not there after {minutes} minutes: {how_far}, the last state seen is {state}{why}"
    );
    Error::new(ErrorKind::Timeout, message)
}
