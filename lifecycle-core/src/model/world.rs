//! The complete input of the engine.
use crate::model::DisplayNames;
use crate::prelude::*;
use crate::{Desired, Memory, Millis, Observed, Policy};

/// The complete input of the engine: current time, desired state, observed state, memory and policy.
///
/// The engine reads nothing else, so the same `World` always gives the same result. Before each call to
/// [`decide`](crate::decide()), update `now_ms` and `observed`, and copy `memory` from the previous decision.
#[data(Default, Eq)]
#[serde(deny_unknown_fields)]
pub struct World {
    /// The caller's current time, in milliseconds since the Unix epoch.
    pub now_ms: Millis,
    /// Desired state of all clusters and gateways.
    #[or_default]
    pub desired: Desired,
    /// Observed state of MAAS, Kubernetes and etcd.
    #[or_default]
    pub observed: Observed,
    /// The `memory` from the engine's previous decision, which holds timers and failure counts. You can safely omit it.
    #[or_default]
    pub memory: Memory,
    /// Limits, timeouts and step durations that the engine uses for its decisions.
    #[or_default]
    pub policy: Policy,
    /// Names to show in messages and subjects instead of IDs, such as hostnames. The key is a machine's system ID, or
    /// `{cluster}/{node}` for a node. Actions, status and memory always use IDs. Default: show the IDs.
    #[or_default]
    pub display_names: BTreeMap<String, String>,
}

/// # Examples
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{Machine, World, decide};
///
/// let mut world = World::new(1_770_000_000_000);
/// world.observed.machines.push(Machine::ready("m1", "z1", 16, 65_536, 500));
///
/// let decision = decide(&world);
/// assert!(decision.actions.is_empty()); // no cluster is desired yet
/// world.memory = decision.memory;
/// ```
impl World {
    /// Creates an empty world at time `now_ms`, with the default policy.
    #[must_use]
    pub fn new(now_ms: Millis) -> Self {
        Self {
            now_ms,
            observed: Observed {
                as_of_ms: now_ms,
                ..Observed::default()
            },
            ..Self::default()
        }
    }

    pub(crate) fn names(&self) -> DisplayNames<'_> {
        DisplayNames::new(&self.display_names)
    }
}
