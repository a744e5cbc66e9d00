//! Decides when a waiting update compares the cluster with its document again, and how thoroughly.
//!
//! A full recheck plans the update, which finds blockers but takes about 25 requests. While the cluster makes progress
//! and nothing remains to be sent, it is enough to compare Palette's settings, which finds other clients' changes.

use lifecycle_core::Millis;

use crate::WatchOptions;

/// The interval after a write, and between rechecks that find drift or blockers.
const FOLLOW_UP_INTERVAL_MS: Millis = 2 * 60_000;

/// Another client's change is found and confirmed within this time. The rest of five minutes is for the requests.
const DETECTION_LIMIT_MS: Millis = 280_000;

/// Retries can look like progress, so a blocker is searched at least this often.
const FULL_RECHECK_INTERVAL_MS: Millis = 15 * 60_000;

/// A cluster that has made no progress for this long may be blocked.
const QUIET_MS: Millis = 4 * 60_000;

/// The result of a full recheck.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Finding {
    /// Palette has all changes.
    InSync,
    /// Some changes wait for an earlier stage or for an approval.
    Unsent,
    /// Palette does not show a change that was sent.
    Drift,
    Blocked,
}

pub(crate) struct RecheckSchedule {
    routine_interval_ms: Millis,
    due_ms: Millis,
    full_due_ms: Millis,
    /// `None` until the first recheck after a write.
    finding: Option<Finding>,
}

impl RecheckSchedule {
    /// Returns the schedule that starts with an operation, and again with each write.
    pub(crate) fn new(options: &WatchOptions, now_ms: Millis) -> Self {
        // A due recheck waits for the next poll, and drift is confirmed by the poll after that.
        let polls = options.poll_interval_after(Millis::MAX) + options.poll_interval();
        let polls_ms = Millis::try_from(polls.as_millis()).unwrap_or(Millis::MAX);
        Self {
            routine_interval_ms: (DETECTION_LIMIT_MS - polls_ms).max(0),
            due_ms: now_ms + FOLLOW_UP_INTERVAL_MS,
            full_due_ms: now_ms,
            finding: None,
        }
    }

    pub(crate) const fn is_due(&self, now_ms: Millis) -> bool {
        now_ms >= self.due_ms
    }

    pub(crate) fn has_unsent_changes(&self) -> bool {
        self.finding == Some(Finding::Unsent)
    }

    pub(crate) fn is_in_sync(&self) -> bool {
        self.finding == Some(Finding::InSync)
    }

    /// Returns whether a due recheck must be a full one. `quiet_ms` is the time since the last progress.
    pub(crate) fn needs_full_recheck(&self, now_ms: Millis, quiet_ms: Millis) -> bool {
        !self.is_in_sync() || quiet_ms >= QUIET_MS || now_ms >= self.full_due_ms
    }

    pub(crate) const fn record_matching_settings(&mut self, now_ms: Millis) {
        self.due_ms = now_ms + self.routine_interval_ms;
    }

    pub(crate) const fn record(&mut self, finding: Finding, now_ms: Millis) {
        let interval_ms = match (self.finding, finding) {
            (_, Finding::InSync | Finding::Unsent) => self.routine_interval_ms,
            // Palette has already shown the change, so it needs no more time to appear.
            (Some(Finding::InSync | Finding::Unsent), Finding::Drift) => 0,
            (_, Finding::Drift | Finding::Blocked) => FOLLOW_UP_INTERVAL_MS,
        };

        self.finding = Some(finding);
        self.due_ms = now_ms + interval_ms;
        self.full_due_ms = now_ms + FULL_RECHECK_INTERVAL_MS;
    }
}
