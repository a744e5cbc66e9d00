//! The timeout and poll interval of operations, and the classification of transient errors.

use std::time::Duration;

use sdk_transport::{Error, ErrorKind};
use serde::{Deserialize, Serialize};

/// The timeout and poll interval of an operation.
///
/// In JSON, both are integer milliseconds: `{"interval_ms": 30000}`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct WatchOptions {
    /// Maximum duration of an operation in milliseconds, on the driver's clock. Default: 24 hours, or twice the planned
    /// duration if that is longer.
    pub timeout_ms: u64,
    /// Milliseconds between two polls, on the driver's clock. Default: 20 seconds, which is far below Palette's rate
    /// limits.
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
    /// Returns the default options.
    #[must_use]
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the maximum duration of an operation.
    #[must_use]
    pub fn timeout(mut self, timeout: Duration) -> Self {
        self.timeout_ms = u64::try_from(timeout.as_millis()).unwrap_or(u64::MAX);
        self
    }

    /// Sets the time between two polls.
    #[must_use]
    pub fn interval(mut self, interval: Duration) -> Self {
        self.interval_ms = u64::try_from(interval.as_millis()).unwrap_or(u64::MAX);
        self
    }

    pub(crate) fn poll_interval(&self) -> Duration {
        Duration::from_millis(self.interval_ms.max(1))
    }
}

pub(crate) fn without_timeout(options: &WatchOptions) -> WatchOptions {
    WatchOptions {
        timeout_ms: u64::MAX,
        ..options.clone()
    }
}

/// Returns whether a later poll may succeed. Polls are harmless, so this includes more errors than a client would
/// retry.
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
