//! Keeps a test away from real servers.
//!
//! A module creates its client from the developer's environment before a test points that environment to a simulator. Such
//! a client must not write while the test runs.

use std::collections::BTreeSet;
use std::sync::{Mutex, MutexGuard, PoisonError};

use sdk_transport::Error;

/// Only threads that are attached to Python take this lock, so no thread holds it at a fork.
static STATE: Mutex<State> = Mutex::new(State {
    last_block: 0,
    active_block: 0,
    simulators: BTreeSet::new(),
});

/// The `testbed.environment()` blocks are numbered from 1.
struct State {
    last_block: u64,
    /// The latest block that is still open, or 0.
    active_block: u64,
    /// The origins of the simulators that this process has started.
    simulators: BTreeSet<String>,
}

fn lock_state() -> MutexGuard<'static, State> {
    STATE.lock().unwrap_or_else(PoisonError::into_inner)
}

pub(crate) fn add_simulator(origin: &str) {
    lock_state()
        .simulators
        .insert(origin.trim_end_matches('/').to_owned());
}

pub(crate) fn set_active_block(block: u64) {
    let mut state = lock_state();
    state.active_block = block;
    state.last_block = state.last_block.max(block);
}

/// Says when a client or driver has read its servers from the environment. The default is for explicit URLs.
#[derive(Clone, Copy, Default)]
pub(crate) struct Provenance {
    after_block: Option<u64>,
}

impl Provenance {
    pub(crate) fn of_environment(origin: &str) -> Self {
        let state = lock_state();
        Self {
            after_block: (!state.simulators.contains(origin)).then_some(state.last_block),
        }
    }

    /// Returns the provenance of a driver with two clients.
    pub(crate) fn and(self, other: Self) -> Self {
        Self {
            after_block: self.after_block.into_iter().chain(other.after_block).min(),
        }
    }

    /// Returns whether a simulator has replaced the variables since they were read.
    pub(crate) fn is_replaced(self) -> bool {
        self.after_block
            .is_some_and(|block| lock_state().active_block > block)
    }

    pub(crate) fn check_may_write(self) -> Result<(), Error> {
        if self.is_replaced() {
            Err(refusal())
        } else {
            Ok(())
        }
    }
}

pub(crate) fn refusal() -> Error {
    Error::invalid_input("refusing to write: this client or driver was created from environment variables that a simulator has since replaced")
        .with_hint("call `from_env()` again inside the test; to change the real server, pass its `url` and `api_key` to the client")
}
