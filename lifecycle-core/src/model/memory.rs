//! State that the caller keeps between decisions. Losing it never breaks a safety rule.
use super::defaults::{default_u32, equals_u32};
use crate::prelude::*;
use crate::{Id, Millis, Rev};

/// State that [`decide`](crate::decide()) carries from one call to the next, such as timers and failure counts.
///
/// Copy the memory from each decision into the next `World`. Losing the memory is safe, but can delay a force delete or
/// the quarantine of a failing machine.
#[data(Eq)]
pub struct Memory {
    /// Version of the format in which the engine stores its memory. The version is always 1.
    #[serde(default = "default_u32::<1>", skip_serializing_if = "equals_u32::<1>")]
    pub v: u32,
    /// Latest time (`now_ms`) that the engine has received. The engine uses this time to detect clock jumps.
    pub clock_hwm_ms: Option<Millis>,
    /// State that the engine remembers about each cluster and gateway, keyed by name.
    #[or_default]
    pub clusters: BTreeMap<Id, ClusterMemory>,
    /// State that the engine remembers about each pool, keyed by `cluster/pool`.
    #[or_default]
    pub pools: BTreeMap<String, PoolMemory>,
    /// State that the engine remembers about each node, keyed by `cluster/node`.
    #[or_default]
    pub nodes: BTreeMap<String, NodeMemory>,
    /// State that the engine remembers about each machine, keyed by MAAS system ID.
    #[or_default]
    pub machines: BTreeMap<String, MachineMemory>,
}

impl Default for Memory {
    fn default() -> Self {
        Self {
            v: 1,
            clock_hwm_ms: None,
            clusters: BTreeMap::new(),
            pools: BTreeMap::new(),
            nodes: BTreeMap::new(),
            machines: BTreeMap::new(),
        }
    }
}

impl Memory {
    /// Returns the failures of machines and rolling updates. The engine can derive the rest of its memory from MAAS.
    #[doc(hidden)]
    #[must_use]
    pub fn to_persistent(&self) -> Self {
        let machines = self.machines.iter().filter_map(|(id, machine)| {
            let persistent = MachineMemory {
                failures: machine.failures.clone(),
                quarantined_until_ms: machine.quarantined_until_ms,
                excluded: machine.excluded.clone(),
                ..MachineMemory::default()
            };
            (persistent != MachineMemory::default()).then(|| (id.clone(), persistent))
        });

        let pools = self.pools.iter().filter_map(|(key, pool)| {
            let fails =
                |rollout: &&RolloutMemory| rollout.failures > 0 || rollout.frozen_ms.is_some();
            let rollout = pool.rollout.as_ref().filter(fails)?;
            let rollout = RolloutMemory {
                last_progress_ms: 0,
                ..rollout.clone()
            };
            let pool = PoolMemory {
                rollout: Some(rollout),
                ..PoolMemory::default()
            };
            Some((key.clone(), pool))
        });

        Self {
            machines: machines.collect(),
            pools: pools.collect(),
            ..Self::default()
        }
    }

    /// Merges the result of [`Memory::to_persistent`] that another controller has stored.
    #[doc(hidden)]
    pub fn merge_persistent(&mut self, theirs: Self, now_ms: Millis) {
        for (id, theirs) in theirs.machines {
            let own = self.machines.entry(id).or_default();
            own.quarantined_until_ms = own.quarantined_until_ms.max(theirs.quarantined_until_ms);
            own.excluded = own.excluded.take().or(theirs.excluded);
            own.failures.extend(theirs.failures);
            own.failures.sort_unstable();
            own.failures.dedup();
        }
        for (key, theirs) in theirs.pools {
            let own = self.pools.entry(key).or_default();
            let known = own
                .rollout
                .as_ref()
                .map(|rollout| (rollout.frozen_ms, rollout.failures));
            let is_newer =
                |rollout: &RolloutMemory| Some((rollout.frozen_ms, rollout.failures)) > known;
            if let Some(rollout) = theirs.rollout.filter(is_newer) {
                own.rollout = Some(RolloutMemory {
                    // Time without a running controller does not count as a lack of progress.
                    last_progress_ms: now_ms,
                    ..rollout
                });
            }
        }
    }
}

/// State that the engine remembers about a cluster or gateway.
#[data(Default, Eq)]
pub struct ClusterMemory {
    /// Time at which the cluster began Deleting or Aborting. The 15-minute wait for a force delete starts at this time.
    pub terminating_since_ms: Option<Millis>,
    /// Time since which the cluster's observations have been too incomplete to trust.
    pub doubted_since_ms: Option<Millis>,
    /// State of the circuit breaker that stops node removals after many nodes fail at once. Absent if it has not
    /// tripped.
    pub mass_failure: Option<MassFailure>,
    /// Time at which the engine first saw each etcd member that has no node, keyed by member ID.
    #[or_default]
    pub ghosts: BTreeMap<String, Millis>,
}

/// State of an open circuit breaker, which stops node removals after many nodes fail at once.
#[data(Default, Eq)]
pub struct MassFailure {
    /// Time at which the engine stopped removing nodes because many had failed, in milliseconds since the Unix epoch.
    pub since_ms: Millis,
    /// Number of consecutive observations that no longer show many failed nodes. The engine resumes node removals after
    /// 2 such observations.
    #[or_default]
    pub clear: u8,
    /// Timestamp of the last observation that was counted in `clear`, so that no observation is counted twice.
    #[or_default]
    pub as_of_ms: Millis,
}

/// State that the engine remembers about a pool.
#[data(Default, Eq)]
pub struct PoolMemory {
    /// Highest number used so far in a node name (`{pool}-{k}`).
    #[or_default]
    pub last_k: u32,
    /// Size of the pool when it last had all of its nodes. Scaling the pool down lowers this number.
    pub reached: Option<u32>,
    /// Time at which a drain in the pool was last cancelled. The next planned drain waits for the policy's
    /// `cancel_hold_s` seconds after this time.
    pub last_cancel_ms: Option<Millis>,
    /// State of the rolling update in progress, if any.
    pub rollout: Option<RolloutMemory>,
}

/// State that the engine remembers about a pool's rolling update.
#[data(Default, Eq)]
pub struct RolloutMemory {
    /// Revision (configuration hash) that the rolling update deploys.
    pub revision: Rev,
    /// Time at which the rolling update began, in milliseconds since the Unix epoch.
    pub started_ms: Millis,
    /// Time of the rolling update's most recent progress, such as a node becoming active or being removed.
    pub last_progress_ms: Millis,
    /// Number of new nodes that have failed since the last successful node of the target revision.
    #[or_default]
    pub failures: u32,
    /// MAAS system IDs of the machines on which new nodes failed.
    #[or_default]
    pub failed_machines: Vec<String>,
    /// Time at which a new node last failed, in milliseconds since the Unix epoch.
    pub failed_ms: Option<Millis>,
    /// Time at which the rolling update was suspended, in milliseconds since the Unix epoch.
    pub frozen_ms: Option<Millis>,
}

/// State that the engine remembers about a node.
#[data(Default, Eq)]
pub struct NodeMemory {
    /// Time since which the node has been unhealthy, in milliseconds since the Unix epoch.
    pub suspect_since_ms: Option<Millis>,
    /// Time at which the engine last powered on the node's machine.
    pub power_on_ms: Option<Millis>,
    /// Time at which the engine last power-cycled the node's machine.
    pub power_cycle_ms: Option<Millis>,
}

/// State that the engine remembers about a machine.
#[data(Default, Eq)]
pub struct MachineMemory {
    /// Times of the machine's failures in the last 24 hours, up to the 8 most recent.
    #[or_default]
    pub failures: Vec<Millis>,
    /// Time until which the machine must not be allocated, in milliseconds since the Unix epoch.
    pub quarantined_until_ms: Option<Millis>,
    /// The caller's reason for excluding the machine until `quarantined_until_ms`. Absent if the machine is quarantined
    /// after a failure.
    pub excluded: Option<String>,
    /// Time at which the machine's release began, in milliseconds since the Unix epoch.
    pub returning_since_ms: Option<Millis>,
    /// Whether the machine's release has failed or exceeded its deadline.
    #[or_default]
    pub stuck: bool,
    /// Time since which the machine has been allocated to a cluster without having a node.
    pub orphan_since_ms: Option<Millis>,
    /// Number of times that the engine has retried releasing the machine.
    #[or_default]
    pub tries: u32,
    /// Time at which the engine last retried releasing the machine, in milliseconds since the Unix epoch.
    pub tried_ms: Option<Millis>,
}
