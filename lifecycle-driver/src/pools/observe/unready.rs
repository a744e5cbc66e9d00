//! A deployed machine that is not ready, and its deadline.

use lifecycle_core::Millis;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Unready {
    pub(crate) reason: String,
    pub(crate) check: CheckOutcome,
    pub(crate) since_ms: Millis,
    pub(crate) within_ms: Millis,
    /// The part of the time since `since_ms` that counts towards a replacement.
    pub(crate) counted_ms: Millis,
    /// Applies when that time is over, if the machine was ready before.
    pub(crate) on_timeout: TimeoutAction,
}

impl Unready {
    /// Creates a state without a deadline.
    pub(crate) fn new(check: CheckOutcome, reason: String, since_ms: Millis) -> Self {
        Self {
            check,
            reason,
            since_ms,
            within_ms: Millis::MAX,
            counted_ms: 0,
            on_timeout: TimeoutAction::Keep,
        }
    }

    pub(crate) fn describe(&self) -> String {
        format!("it is not ready: {}", self.reason)
    }

    pub(crate) fn has_no_timeout(&self) -> bool {
        self.within_ms == Millis::MAX
    }

    pub(crate) fn is_overdue(&self, now: Millis) -> bool {
        now.saturating_sub(self.since_ms) >= self.within_ms
    }

    pub(crate) fn must_be_replaced(&self) -> bool {
        self.on_timeout != TimeoutAction::Keep && self.counted_ms >= self.within_ms
    }

    /// Whether the pool must replace the machine with a different one.
    pub(crate) fn needs_different_machine(&self) -> bool {
        self.on_timeout == TimeoutAction::Replace && self.must_be_replaced()
    }
}

/// The response to an in-use machine that stays unready for too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TimeoutAction {
    Keep,
    Redeploy,
    Replace,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CheckOutcome {
    Failed,
    /// The check itself has failed, which says nothing about the machine.
    Unknown,
    /// A check or hook has yet to run.
    Pending,
}
