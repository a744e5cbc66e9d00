//! How long and how often an operation is looked at, and which failures it outlives.

use std::time::Duration;

use call_definitions::Deserialize;
use sdk_transport::{Error, ErrorKind};
use serde::Serialize;

/// How long and how often a running operation is looked at.
///
/// In JSON the times are integers of milliseconds: `{"interval_ms": 30000}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct WatchOptions {
    /// The longest an operation may take, on the driver's clock. Default 24 hours, or twice as long as planned if that is more.
    pub timeout_ms: u64,
    /// The time between two looks, on the driver's clock. Default 20 s, which stays far below Palette's rate limits.
    pub interval_ms: u64,
}

impl Default for WatchOptions {
    fn default() -> Self {
        Self {
            timeout_ms: 24 * 3_600_000,
            interval_ms: 20_000,
        }
    }
}

impl WatchOptions {
    /// The defaults.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the longest an operation may take.
    #[must_use]
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.timeout_ms = u64::try_from(timeout.as_millis()).unwrap_or(u64::MAX);
        self
    }

    /// Sets the time between two looks.
    #[must_use]
    pub fn interval(mut self, interval: Duration) -> Self {
        self.interval_ms = u64::try_from(interval.as_millis()).unwrap_or(u64::MAX);
        self
    }

    pub(crate) fn poll_interval(&self) -> Duration {
        Duration::from_millis(self.interval_ms.max(1))
    }
}

/// The same pauses for what has no end.
pub(crate) fn without_timeout(options: &WatchOptions) -> WatchOptions {
    WatchOptions {
        timeout_ms: u64::MAX,
        ..options.clone()
    }
}

/// Whether looking again may work: a look does no harm, so more is repeated than a client would.
pub(crate) fn is_transient(error: &Error) -> bool {
    error.is_retryable()
        || matches!(
            error.kind(),
            ErrorKind::Unavailable
                | ErrorKind::ServerError
                | ErrorKind::Timeout
                | ErrorKind::Transport
        )
}
