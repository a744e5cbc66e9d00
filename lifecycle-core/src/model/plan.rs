//! Options and results of a preview.
use core::fmt;

use untrusted_text::write_line;

use super::defaults::{is_num, is_yes, num, yes};
use crate::prelude::*;
use crate::{
    Action, Explain, Finding, Id, Millis, RecordField, Request, Verb, World, clock_text,
    duration_text,
};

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
    #[serde(default = "num::<10_000>", skip_serializing_if = "is_num::<10_000>")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub max_steps: u32,
    /// Also simulate the opposite rolling update strategy, and the effect of one more spare machine. Default: `true`.
    #[serde(default = "yes", skip_serializing_if = "is_yes")]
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
            .chain(requested.into_iter().flat_map(|it| it.pools()))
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

fn counts(map: &BTreeMap<String, u32>) -> String {
    if map.len() < 2 {
        return map.values().next().map_or("-".to_owned(), u32::to_string);
    }
    named_counts(map)
}

fn named_counts(map: &BTreeMap<String, u32>) -> String {
    map.iter()
        .map(|(k, v)| format!("{k} {v}"))
        .collect::<Vec<_>>()
        .join(", ")
}

/// Formats a total, and its parts if there are several.
fn total_and_counts(total: u32, map: &BTreeMap<String, u32>) -> String {
    match map.len() {
        0 | 1 => counts(map),
        _ => format!("{total} ({})", counts(map)),
    }
}

/// Describes an action, such as `deploy workers-6 on machine-6`. `shows_pool` adds the pool to the node's name.
fn describe(action: &Action, shows_pool: bool) -> String {
    // The driver replaces the IDs with its own descriptions.
    let Some(subject) = action.id.strip_suffix(action.verb.name()) else {
        return action.id.clone();
    };
    let node = match action.node() {
        Some(node) if !shows_pool => node,
        None if !shows_pool && action.pool().is_some() => "a node",
        _ => subject.trim_end_matches(['/', '-']),
    };
    match (
        &action.verb,
        action.verb.system_id().filter(|it| !it.is_empty()),
    ) {
        (Verb::Allocate { .. }, Some(machine)) => format!("allocate {machine} for {node}"),
        (Verb::Deploy { .. }, Some(machine)) => format!("deploy {node} on {machine}"),
        (Verb::Release { .. }, Some(machine)) => format!("release {machine} from {node}"),
        (Verb::Record { field, .. }, _) => match field {
            RecordField::JoinedMs => format!("{node} is ready"),
            RecordField::ProvisionedMs => format!("{node} is provisioned"),
            RecordField::UpdateStartedMs => "start the update".to_owned(),
            RecordField::RequestedMs => format!("register {node}"),
        },
        (verb, _) => format!("{} {node}", verb.name().replace('_', " ")),
    }
}

/// Formats the plan as a summary, followed by its steps, risks, blockers and alternatives.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{ClusterSpec, Machine, PoolSpec, PreviewOptions, Request, World, preview};
///
/// let mut world = World::new(1_770_000_000_000);
/// world.observed.machines.push(Machine::ready("m1", "z1", 16, 65_536, 500));
/// let request = Request::create(ClusterSpec::new("edge").control_plane(PoolSpec::control_plane("cp", 1)));
///
/// let plan = preview(&world, Some(&request), &PreviewOptions::default());
/// assert!(plan.to_string().starts_with("Plan (engine rules): feasible"));
/// ```
impl fmt::Display for Plan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let planner = match self.planner {
            Planner::Engine => "engine",
            Planner::ClusterApi => "Cluster API",
        };
        write_line!(
            f,
            "Plan ({planner} rules): {}",
            if self.feasible {
                "feasible"
            } else {
                "not feasible"
            }
        )?;
        let tolerance = self
            .min_etcd_tolerance
            .iter()
            .map(|(k, v)| format!("{k} {v}"))
            .collect::<Vec<_>>()
            .join(", ");
        let mut rows = vec![
            (
                "duration",
                format!(
                    "{} (90th percentile: {})",
                    duration_text(self.duration_p50_s),
                    duration_text(self.duration_p90_s)
                ),
            ),
            (
                "peak machines",
                total_and_counts(self.total_peak_machines, &self.peak_machines),
            ),
            (
                "min. available",
                total_and_counts(self.total_min_available, &self.min_available),
            ),
        ];
        if !self.peak_ips.is_empty() {
            rows.push(("extra IPs", named_counts(&self.peak_ips)));
        }
        if !tolerance.is_empty() {
            rows.push(("etcd tolerance", tolerance));
        }
        rows.push(("steps", self.steps.len().to_string()));
        for (name, value) in rows {
            write_line!(f, "  {name:<16} {value}")?;
        }
        let start = self.steps.first().map_or(0, |s| s.at_ms);
        for (i, step) in self.steps.iter().enumerate() {
            let at = u64::try_from(step.at_ms.saturating_sub(start) / 1000).unwrap_or(0);
            let actions = step
                .actions
                .iter()
                .map(|it| describe(it, self.peak_machines.len() > 1));
            let what = Vec::from_iter(actions).join(", ");
            write_line!(
                f,
                "  {:>4}  {:>9}  {what}",
                i + 1,
                format!("+{}", clock_text(at * 1000))
            )?;
        }
        for note in &self.notes {
            write_line!(f, "note: {note}")?;
        }
        for finding in self.risks.iter().chain(&self.blockers) {
            writeln!(f, "{finding:#}")?;
        }
        for a in &self.alternatives {
            let change = match a.change {
                Change::OtherStrategy => "other strategy",
                Change::OneMoreSpare => "one more spare",
            };
            let feasible = if a.feasible {
                duration_text(a.duration_p50_s)
            } else {
                "not feasible".to_owned()
            };
            write_line!(
                f,
                "alternative: {change:<16} {feasible:<12}  peak machines {}; min. available {}",
                counts(&a.peak_machines),
                counts(&a.min_available)
            )?;
        }
        Ok(())
    }
}
