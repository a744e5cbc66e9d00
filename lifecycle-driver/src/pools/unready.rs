//! Deployed machines that are not ready, and what becomes of them.

use lifecycle_core::Millis;

/// A deployed machine that is not ready.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Unready {
    pub(super) why: String,
    pub(super) since_ms: Millis,
    /// How long that may last.
    pub(super) within_ms: Millis,
    /// What becomes of it then, if it was ready before.
    pub(super) then: Late,
}

/// What becomes of a machine in use that is not ready any more.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Late {
    Stays,
    IsInstalledAnew,
    IsExchanged,
}

impl Unready {
    /// One that is not to blame for it, and is never given up.
    pub(super) fn blameless(why: String, since_ms: Millis) -> Self {
        Self {
            why,
            since_ms,
            within_ms: Millis::MAX,
            then: Late::Stays,
        }
    }

    /// Whether the machine has failed no check: see [`Unready::blameless`].
    pub(super) fn is_blameless(&self) -> bool {
        self.within_ms == Millis::MAX
    }

    pub(super) fn is_late(&self, now: Millis) -> bool {
        now.saturating_sub(self.since_ms) >= self.within_ms
    }

    /// Whether a machine that was in use is to be replaced.
    pub(super) fn is_given_up(&self, now: Millis) -> bool {
        self.then != Late::Stays && self.is_late(now)
    }

    /// Whether another machine takes its place then.
    pub(super) fn is_exchanged(&self, now: Millis) -> bool {
        self.then == Late::IsExchanged && self.is_late(now)
    }
}
