//! How long a run tolerates a server that cannot be read, and how it reports that.

use std::time::Duration;

use lifecycle_core::{Millis, duration_text};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::options::{WatchOptions, is_transient};

/// Maximum time to keep polling a server that does not respond.
pub(super) const MAX_UNREACHABLE_MS: Millis = 3_600_000;

/// Whether to start an operation again that has failed before its first change.
pub(crate) fn may_repeat_first_reads(
    error: &Error,
    elapsed: Duration,
    options: &WatchOptions,
) -> bool {
    let limit_ms = options.timeout_ms.min(MAX_UNREACHABLE_MS.unsigned_abs());
    is_transient(error) && elapsed < Duration::from_millis(limit_ms)
}

/// The polls that have failed since the last successful one.
pub(super) struct Outage {
    last_seen_ms: Millis,
    failures: u32,
    last_error: Option<Error>,
}

impl Outage {
    pub(super) const fn new(last_seen_ms: Millis) -> Self {
        Self {
            last_seen_ms,
            failures: 0,
            last_error: None,
        }
    }

    pub(super) fn record(&mut self, error: Error) {
        self.failures = self.failures.saturating_add(1);
        self.last_error = Some(error);
    }

    /// Returns the error for a timeout, unless the last observation is recent enough to explain it.
    pub(super) fn timeout_error(&self, now_ms: Millis) -> Option<Error> {
        let cause = self.last_error.as_ref().filter(|_| self.failures > 1)?;
        let age = duration_text(u32::try_from((now_ms - self.last_seen_ms) / 1000).unwrap_or(0));
        let error = Error::new(
            ErrorKind::Timeout,
            "timed out during an outage, so the current state is unknown",
        )
        .with_evidence("cause", cause.to_string())
        .with_evidence("last successful read", format!("{age} ago"))
        .with_hint(message![
            "when the server responds again, repeat ",
            Suggestion::Retry,
            " to resume"
        ]);
        Some(error)
    }
}
