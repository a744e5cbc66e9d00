//! Copies of the state of both servers, so that many tests can start from one running cluster.

use std::sync::Arc;

use jiff::Timestamp;
use testbed_maas::RegionSnapshot;

use super::state::State;
use crate::Testbed;

/// The state of Palette and its region at one time. It includes neither faults nor the request history.
#[doc(hidden)]
#[derive(Clone)]
pub struct Snapshot {
    now: Timestamp,
    region: RegionSnapshot,
    palette: State,
}

impl Testbed {
    #[doc(hidden)]
    #[must_use]
    pub fn snapshot(&self) -> Snapshot {
        let palette = self.palette();
        // The lock keeps the controllers from changing the region in between.
        let state = palette.lock_state();
        Snapshot {
            region: self.region().snapshot(),
            now: self.clock().now(),
            palette: state.clone(),
        }
    }

    /// Continues from the snapshot of any testbed. Cloud accounts for that testbed's MAAS now point to this one's.
    #[doc(hidden)]
    pub fn restore(&self, snapshot: Snapshot) {
        let palette = self.palette();
        let mut state = palette.lock_state();
        self.clock().restart(snapshot.now);
        self.region().restore(snapshot.region);

        let mut restored = snapshot.palette;
        for account in &mut restored.accounts {
            account.endpoint = account.endpoint.replace(&*restored.origin, &state.origin);
        }
        restored.origin = Arc::clone(&state.origin);
        restored.authority = state.authority.take();
        *state = restored;
        drop(state);
        palette.inner.changed.give();
    }
}
