//! The part of a drain that does not count towards its deadline, because no controller could reach Kubernetes.

use lifecycle_core::Millis;

use super::annotations::DRAIN_PAUSE;
use super::member::Member;
use super::transitions::Updates;

/// Stored as three numbers, separated by spaces.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct DrainPause {
    /// The start of the drain. It identifies a record that a cancelled drain has left behind.
    leaving_ms: Millis,
    paused_ms: Millis,
    /// The time up to which the record is complete.
    pub(crate) until_ms: Millis,
}

impl DrainPause {
    /// Returns `None` if the machine is not being drained.
    pub(crate) fn of(machine: &Member) -> Option<Self> {
        let leaving_ms = machine.leaving.at_ms()?;
        let text = machine.workload_annotations.get(DRAIN_PAUSE);
        let stored = text.and_then(|text| Self::parse(text));
        let empty = Self {
            leaving_ms,
            paused_ms: 0,
            until_ms: leaving_ms,
        };
        Some(
            stored
                .filter(|stored| stored.leaving_ms == leaving_ms)
                .unwrap_or(empty),
        )
    }

    fn parse(text: &str) -> Option<Self> {
        let mut numbers = text.split(' ').map(|word| word.parse::<Millis>().ok());
        Some(Self {
            leaving_ms: numbers.next()??,
            paused_ms: numbers.next()??.max(0),
            until_ms: numbers.next()??,
        })
    }

    /// Adds the time between `from_ms` and `now_ms`, as far as the record does not cover it yet.
    pub(crate) fn extend(self, from_ms: Millis, now_ms: Millis) -> Self {
        let added_ms = now_ms.saturating_sub(from_ms.max(self.until_ms)).max(0);
        Self {
            paused_ms: self.paused_ms.saturating_add(added_ms),
            until_ms: now_ms.max(self.until_ms),
            ..self
        }
    }

    pub(crate) fn to_updates(self) -> Updates {
        let text = format!("{} {} {}", self.leaving_ms, self.paused_ms, self.until_ms);
        vec![(DRAIN_PAUSE, text)]
    }
}

impl Member {
    /// Returns the time from which the deadline of its drain is measured.
    pub(crate) fn drain_started_ms(&self) -> Option<Millis> {
        DrainPause::of(self).map(|pause| pause.leaving_ms.saturating_add(pause.paused_ms))
    }
}
