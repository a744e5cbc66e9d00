//! Copies of a region's state, so that many tests can start from one set-up.

use std::sync::Arc;

use crate::Region;
use crate::state::State;

/// The complete state of a [`Region`] at one time.
#[doc(hidden)]
#[derive(Clone)]
pub struct RegionSnapshot(State);

impl Region {
    #[doc(hidden)]
    #[must_use]
    pub fn snapshot(&self) -> RegionSnapshot {
        RegionSnapshot(self.state().clone())
    }

    /// Replaces the state. Set the clock to the time of the snapshot first.
    #[doc(hidden)]
    pub fn restore(&self, snapshot: RegionSnapshot) {
        let RegionSnapshot(mut state) = snapshot;
        state.changes = self.inner.changes.clone();
        state.rescheduled = Arc::clone(&self.inner.rescheduled);
        *self.state() = state;
        self.inner.rescheduled.give();
    }
}
