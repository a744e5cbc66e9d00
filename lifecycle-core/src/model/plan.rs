//! Options and results of a preview.

use super::WindowSchedule;
use super::defaults::{default_true, default_u32, equals_true, equals_u32};
use crate::prelude::*;
use crate::{Action, Explain, Finding, Id, Millis, Request, World};
use core::time::Duration;

/// The set of rules that a preview or decision follows.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum Planner {
    /// Plan by the rules of the palette-maas lifecycle engine.
    #[default]
    Engine,
    /// A model of Cluster API's rolling update rules, which Palette also follows.
    ClusterApi,
}

/// Options for `preview`, which plans a change without applying it.
#[data(Eq)]
#[serde(deny_unknown_fields)]
pub struct PreviewOptions {
    /// Rules to simulate. Default: Cluster API's rules for clusters that Palette or Cluster API manages, and the
    /// engine's rules otherwise.
    pub planner: Option<Planner>,
    /// Maximum number of steps to simulate before the preview fails with `E_MAX_STEPS`. Default: 10000.
    #[serde(
        default = "default_u32::<10_000>",
        skip_serializing_if = "equals_u32::<10_000>"
    )]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub max_steps: u32,
    /// Also simulate the opposite rolling update strategy, and the effect of one more spare machine. Default: `true`.
    #[serde(default = "default_true", skip_serializing_if = "equals_true")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub alternatives: bool,
}

impl Default for PreviewOptions {
    fn default() -> Self {
        Self {
            planner: None,
            max_steps: 10_000,
            alternatives: true,
        }
    }
}

impl PreviewOptions {
    /// Returns the default options, with `max_steps` raised so that every node can be replaced one at a time.
    #[must_use]
    pub fn sized_for(world: &World, request: Option<&Request>) -> Self {
        const STEPS_PER_NODE: u32 = 16;
        let requested = match request {
            Some(Request::Create { cluster, .. } | Request::Update { cluster }) => Some(cluster),
            _ => None,
        };
        let pools = world.desired.pools().map(|(_, pool)| pool);
        let sizes = pools
            .chain(requested.into_iter().flat_map(|cluster| cluster.pools()))
            .map(|pool| pool.size);
        let nodes = sizes.fold(to_u32(world.observed.nodes.len()), u32::saturating_add);
        let defaults = Self::default();
        Self {
            max_steps: nodes.saturating_mul(STEPS_PER_NODE).max(defaults.max_steps),
            ..defaults
        }
    }
}

/// The result of `preview`: the simulated steps of a change, its estimated duration and its risks.
///
/// Check `feasible` first. If it is false, `blockers` explains why the change cannot finish.
#[data(Default, Eq)]
pub struct Plan {
    /// The rules that were simulated: the engine's or Cluster API's.
    pub planner: Planner,
    /// Whether the request is accepted and the simulation reaches the desired state.
    pub feasible: bool,
    /// Errors that prevent the plan from finishing. Empty if the plan is feasible.
    pub blockers: Vec<Finding>,
    /// The simulated steps, in chronological order.
    pub steps: Vec<Step>,
    /// Maximum number of machines that each pool uses at any time, keyed by `cluster/pool`.
    pub peak_machines: BTreeMap<String, u32>,
    /// Maximum number of additional IP addresses in use at any time, keyed by subnet ID.
    pub peak_ips: BTreeMap<Id, u32>,
    /// Minimum number of available nodes in each pool at any time, keyed by `cluster/pool`.
    pub min_available: BTreeMap<String, u32>,
    /// Minimum number of etcd member failures that each cluster can tolerate at any time, keyed by cluster name.
    pub min_etcd_tolerance: BTreeMap<Id, i32>,
    /// Estimated duration in seconds, if every step takes its median time.
    pub duration_p50_s: u32,
    /// Estimated duration in seconds, if every step takes its 90th-percentile time.
    pub duration_p90_s: u32,
    /// Number of times that Expand First fell back to Contract First.
    pub fallbacks_used: u32,
    /// Number of times that a released machine is allocated again.
    pub machines_reused: u32,
    /// Warnings about the change, such as a period of reduced capacity.
    pub risks: Vec<Finding>,
    /// Results of the same request with the opposite strategy, or with one more spare machine.
    pub alternatives: Vec<Alternative>,
    /// Maximum number of machines that all pools together use at the same time.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub total_peak_machines: u32,
    /// Minimum number of nodes that are available in all pools together at any time.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub total_min_available: u32,
    /// The peak machines and minimum available nodes of each pool, sorted by cluster and name.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub pools: Vec<PoolFigures>,
    /// Sentences that explain the plan, such as what it assumes.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub notes: Vec<String>,
    /// The pack values that change. Absent unless the plan was made against Palette.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub pack_values: Option<Vec<PackValueChange>>,
    /// How the plan fits into the document's `maintenance_windows`. Absent if it needs no window.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub schedule: Option<WindowSchedule>,
}

impl Plan {
    /// Serializes the plan within this crate, because a source build does not optimise the driver.
    #[doc(hidden)]
    pub fn to_json_text(&self) -> serde_json::Result<String> {
        serde_json::to_string(self)
    }

    /// Returns the estimated duration, if every step takes its median time.
    #[must_use]
    pub fn duration(&self) -> Duration {
        Duration::from_secs(self.duration_p50_s.into())
    }

    /// Returns the estimated duration, if every step takes its 90th-percentile time.
    #[must_use]
    pub fn duration_p90(&self) -> Duration {
        Duration::from_secs(self.duration_p90_s.into())
    }

    /// Returns the warnings about the change, which the JSON form calls `risks`.
    #[must_use]
    pub fn warnings(&self) -> &[Finding] {
        &self.risks
    }
}

/// One changed value in a Palette pack. A value that may be secret is shown as `(hidden)`.
#[data(Default, Eq)]
#[non_exhaustive]
pub struct PackValueChange {
    /// Name of the cluster profile.
    pub profile: String,
    /// Name of the pack.
    pub pack: String,
    /// Path of the value, such as `charts.cilium.hubble.enabled`.
    pub path: String,
    /// The old value as YAML, shortened if it is long. Absent if the value is added.
    pub old: Option<String>,
    /// The new value as YAML, shortened if it is long. Absent if the value is removed.
    pub new: Option<String>,
}

/// The machine use and availability of one pool during a plan.
#[data(Default, Eq)]
pub struct PoolFigures {
    /// Name of the pool's cluster, gateway or machine pools document.
    pub cluster: Id,
    /// Name of the pool.
    pub name: Id,
    /// Maximum number of machines that the pool uses at any time, including machines that MAAS is still releasing.
    pub peak_machines: u32,
    /// Minimum number of available nodes at any time. It is 0 for a pool that is created or deleted.
    pub min_available: u32,
    /// The settings whose change replaces machines of a machine pool, such as `image`. Absent if there are none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub replaced_because: Option<Vec<String>>,
}

/// One step of a plan: the actions that start at the same simulated time.
#[data(Default, Eq)]
pub struct Step {
    /// Simulated time of the step, in milliseconds since the Unix epoch.
    pub at_ms: Millis,
    /// Actions that start in this step.
    pub actions: Vec<Action>,
    /// Explanations for the step's actions.
    pub why: Vec<Explain>,
}

/// How an alternative plan differs from the requested one.
#[data(Copy, Eq, PartialOrd, Ord)]
pub enum Change {
    /// Use Contract First instead of Expand First, or the reverse.
    OtherStrategy,
    /// Add one spare machine, equal to the smallest machine that matches the pool.
    OneMoreSpare,
}

/// Summary of a preview of the same request with a different strategy or one more spare machine.
#[data(Eq)]
pub struct Alternative {
    /// How this alternative differs from the requested plan.
    pub change: Change,
    /// Whether the alternative plan reaches the desired state.
    pub feasible: bool,
    /// Estimated duration in seconds, if every step takes its median time.
    pub duration_p50_s: u32,
    /// Maximum number of machines that each pool uses at any time, keyed by `cluster/pool`.
    pub peak_machines: BTreeMap<String, u32>,
    /// Minimum number of available nodes in each pool at any time, keyed by `cluster/pool`.
    pub min_available: BTreeMap<String, u32>,
}
