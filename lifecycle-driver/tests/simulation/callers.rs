//! The programs around our users' operations, which may read events slowly or set a short timeout.

use std::time::Duration;

use proptest::prelude::*;
use serde::{Deserialize, Serialize};

use crate::history::Source;

/// How the caller of the next command behaves.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Caller {
    /// It takes this many seconds for each event.
    SlowReader(u64),
    /// It sets a timeout of this many milliseconds. Requests take about 100 ms, so the deadline can fall on any of them.
    Deadline(u64),
}

impl Caller {
    pub(crate) fn sources() -> Vec<Source<Self>> {
        let timeout = prop_oneof![1..8_000_u64, 8_000..1_200_000_u64];
        vec![
            (3, (1..20_u64).prop_map(Self::SlowReader).boxed()),
            (3, timeout.prop_map(Self::Deadline).boxed()),
        ]
    }

    pub(crate) const fn timeout(self) -> Option<Duration> {
        match self {
            Self::Deadline(ms) => Some(Duration::from_millis(ms)),
            Self::SlowReader(_) => None,
        }
    }
}
