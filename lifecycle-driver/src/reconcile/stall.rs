//! Notices a wait without progress, and describes what it is waiting for.

use lifecycle_core::{Code, Millis};
use sdk_transport::{Error, Message, Suggestion::Retry, message};

use crate::{EventKind, Problem};

/// The time without progress after which an operation says what it is waiting for.
pub(crate) const STALL_AFTER_MS: Millis = 15 * 60_000;

/// The field of an object in Palette or MAAS whose change would end a wait.
#[derive(Clone, Debug)]
pub(crate) struct Awaited {
    /// Such as `` `status.state` of cluster "shop" to be Running ``.
    description: String,
    evidence: Vec<(&'static str, String)>,
    hint: Message,
    /// Whether more time is unlikely to end the wait, so that a timeout gives `hint` too.
    needs_action: bool,
    /// A known cause of the wait. Its hint replaces any other.
    cause: Option<Problem>,
    /// The time without progress after which the wait is reported.
    patience_ms: Millis,
}

impl Awaited {
    /// `field` has its name in the server's API, and `hint` says what the user can do.
    pub(crate) fn new(field: &str, object: &str, goal: &str, hint: impl Into<Message>) -> Self {
        Self {
            description: format!("`{field}` of {object} to {goal}"),
            evidence: Vec::new(),
            hint: hint.into(),
            needs_action: false,
            cause: None,
            patience_ms: STALL_AFTER_MS,
        }
    }

    pub(crate) fn with_evidence(mut self, label: &'static str, value: impl Into<String>) -> Self {
        self.evidence.push((label, value.into()));
        self
    }

    /// For a step that shows no progress while it runs, and that can take this long without a fault.
    pub(crate) fn usually_within(mut self, duration_ms: Millis) -> Self {
        self.patience_ms = self.patience_ms.max(duration_ms);
        self
    }

    pub(crate) fn needing_action(mut self, needs_action: bool) -> Self {
        self.needs_action = needs_action;
        self
    }

    pub(crate) fn caused_by(mut self, cause: Option<&Problem>) -> Self {
        self.cause = cause.cloned();
        self
    }

    pub(crate) fn add_to_error(&self, error: Error) -> Error {
        let error = error.with_evidence("waiting for", &self.description);
        match &self.cause {
            Some(cause) => error
                .with_evidence("cause", &cause.message)
                .with_hint(cause.to_message(&cause.hint)),
            None if self.needs_action => {
                error.with_hint(message![self.hint.clone(), "; then repeat ", Retry])
            }
            None => error,
        }
    }

    pub(crate) fn add_to_warning(&self, warning: Problem) -> Problem {
        self.add_cause(warning.with_evidence("waiting for", &self.description))
    }

    fn add_cause(&self, warning: Problem) -> Problem {
        match &self.cause {
            Some(cause) => warning
                .with_evidence("cause", &cause.message)
                .hint(cause.to_message(&cause.hint)),
            None => warning,
        }
    }

    pub(super) fn to_warning(&self) -> Problem {
        let minutes = self.patience_ms / 60_000;
        let message = format!(
            "no progress for {minutes} minutes: waiting for {}",
            self.description
        );
        let mut warning = Problem::new(Code::NoProgress, "", message).hint(self.hint.clone());
        for (label, value) in &self.evidence {
            warning = warning.with_evidence(label, value);
        }
        self.add_cause(warning)
    }
}

/// Measures the time since an operation's last progress.
#[derive(Debug, Default)]
pub(super) struct StallTimer {
    progressed_ms: Option<Millis>,
    has_fired: bool,
}

impl StallTimer {
    /// Conditions and Palette's events do not count as progress, because every failed retry can change them.
    pub(super) fn record(&mut self, event: &EventKind, at_ms: Millis) {
        let is_progress = matches!(
            event,
            EventKind::Step { .. }
                | EventKind::State { .. }
                | EventKind::Progress { .. }
                | EventKind::Node { .. }
                | EventKind::Machine { .. }
                | EventKind::ApplyManifest { .. }
        );
        if is_progress {
            self.progressed_ms = Some(at_ms);
            self.has_fired = false;
        }
    }

    pub(super) fn quiet_ms(&mut self, now_ms: Millis) -> Millis {
        now_ms - *self.progressed_ms.get_or_insert(now_ms)
    }

    /// Returns whether the time for a warning may have come.
    pub(super) fn is_due(&mut self, now_ms: Millis) -> bool {
        !self.has_fired && self.quiet_ms(now_ms) >= STALL_AFTER_MS
    }

    /// Returns true once for each stall. `awaited` is absent if the wait needs no warning.
    pub(super) fn fire(&mut self, now_ms: Millis, awaited: Option<&Awaited>) -> bool {
        let patience_ms = awaited.map_or(STALL_AFTER_MS, |awaited| awaited.patience_ms);
        let is_due = !self.has_fired && self.quiet_ms(now_ms) >= patience_ms;
        self.has_fired |= is_due;
        is_due
    }
}
