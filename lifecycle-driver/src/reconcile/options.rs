//! The timeout and poll interval of operations, and the classification of transient errors.

use std::time::Duration;

use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind};
use serde::{Deserialize, Serialize};

const DEFAULT_TIMEOUT_MS: u64 = 24 * 3_600_000;
const DEFAULT_INTERVAL_MS: u64 = 20_000;

/// A wait is long after this time. Changes that deploy no machine end sooner.
const LONG_WAIT_MS: Millis = 10 * 60_000;

/// The default interval in a long wait. It leaves ten seconds for the poll, so that a node is reported within a minute.
const LONG_WAIT_INTERVAL: Duration = Duration::from_secs(50);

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
    /// Milliseconds between two polls, on the driver's clock. Default: 20 seconds, and 50 seconds once a cluster or
    /// gateway has been awaited for ten minutes. Any other value holds throughout.
    pub interval_ms: u64,
    /// Whether the user has chosen an interval that equals the default.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_interval_fixed: bool,
    /// Whether the user has chosen a timeout that equals the default.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    is_timeout_fixed: bool,
}

impl Default for WatchOptions {
    fn default() -> Self {
        Self {
            timeout_ms: DEFAULT_TIMEOUT_MS,
            interval_ms: DEFAULT_INTERVAL_MS,
            is_interval_fixed: false,
            is_timeout_fixed: false,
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
        self.is_timeout_fixed = self.timeout_ms == DEFAULT_TIMEOUT_MS;
        self
    }

    /// Sets the time between two polls, which then holds in a long wait too.
    #[must_use]
    pub fn interval(mut self, interval: Duration) -> Self {
        self.interval_ms = u64::try_from(interval.as_millis()).unwrap_or(u64::MAX);
        self.is_interval_fixed = self.interval_ms == DEFAULT_INTERVAL_MS;
        self
    }

    /// The default is no fixed time, because it grows with the plan.
    pub(crate) fn chosen_timeout(&self) -> Option<Duration> {
        (self.is_timeout_fixed || self.timeout_ms != DEFAULT_TIMEOUT_MS)
            .then(|| Duration::from_millis(self.timeout_ms))
    }

    pub(crate) fn poll_interval(&self) -> Duration {
        Duration::from_millis(self.interval_ms.max(1))
    }

    /// Returns the time until the next poll of an operation that has only waited for `waited_ms`.
    pub(crate) fn poll_interval_after(&self, waited_ms: Millis) -> Duration {
        let is_default = self.interval_ms == DEFAULT_INTERVAL_MS && !self.is_interval_fixed;
        if is_default && waited_ms >= LONG_WAIT_MS {
            LONG_WAIT_INTERVAL
        } else {
            self.poll_interval()
        }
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
        || error.is_unreadable_response()
        || matches!(
            error.kind(),
            ErrorKind::Unavailable
                | ErrorKind::ServerError
                | ErrorKind::Timeout
                | ErrorKind::Transport
        )
}
