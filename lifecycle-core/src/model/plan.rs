//! Options and results of a preview.
use core::fmt;

use untrusted_text::write_line;

use super::defaults::{is_num, is_yes, num, yes};
use crate::prelude::*;
use crate::{Action, Explain, Finding, Id, Millis, Verb, clock_text, duration_text};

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
    if map.is_empty() {
        return "-".to_owned();
    }
    map.iter()
        .map(|(k, v)| format!("{k} {v}"))
        .collect::<Vec<_>>()
        .join(", ")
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
            ("peak machines", counts(&self.peak_machines)),
            ("min. available", counts(&self.min_available)),
        ];
        if !self.peak_ips.is_empty() {
            rows.push(("extra IPs", counts(&self.peak_ips)));
        }
        if !tolerance.is_empty() {
            rows.push(("etcd tolerance", tolerance));
        }
        // `Record` actions are internal bookkeeping, so they are not shown as steps.
        let is_shown = |a: &&Action| !matches!(a.verb, Verb::Record { .. });
        let steps = self.steps.iter().map(|step| {
            let shown: Vec<&Action> = step.actions.iter().filter(is_shown).collect();
            (step.at_ms, shown)
        });
        let steps: Vec<_> = steps.filter(|(_, shown)| !shown.is_empty()).collect();
        rows.push(("steps", steps.len().to_string()));
        for (name, value) in rows {
            write_line!(f, "  {name:<16} {value}")?;
        }
        let start = self.steps.first().map_or(0, |s| s.at_ms);
        for (i, (at_ms, shown)) in steps.into_iter().enumerate() {
            let at = u64::try_from(at_ms.saturating_sub(start) / 1000).unwrap_or(0);
            let what = shown
                .into_iter()
                .map(|a| match a.verb.system_id() {
                    Some(machine) if !machine.is_empty() => format!("{} ({machine})", a.id),
                    _ => a.id.clone(),
                })
                .collect::<Vec<_>>()
                .join(", ");
            write_line!(
                f,
                "  {:>4}  {:>9}  {what}",
                i + 1,
                format!("+{}", clock_text(at * 1000))
            )?;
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
