//! The printed form of a plan.
use core::fmt;

use untrusted_text::write_line;

use crate::model::count_with_noun;
use crate::prelude::*;
use crate::spec::subnet_name;
use crate::{
    Action, Change, Finding, Plan, Planner, RecordField, Step, SubjectPath, Verb, clock_text,
    duration_text,
};

/// Longer lists of pools or actions are shortened.
const MAX_LISTED_ITEMS: usize = 6;
/// Maximum number of steps in a cycle that is folded.
const MAX_CYCLE_LENGTH: usize = 24;

fn join_shortened(items: impl ExactSizeIterator<Item = String>) -> String {
    let omitted = items.len().saturating_sub(MAX_LISTED_ITEMS);
    let listed = items.take(MAX_LISTED_ITEMS).collect::<Vec<_>>().join(", ");
    match omitted {
        0 => listed,
        _ => format!("{listed} and {omitted} more"),
    }
}

/// Finds the cycle at the start of `steps` that covers the most steps. Returns its length and its number of repeats.
fn find_repeating_steps<T: PartialEq>(steps: &[T]) -> Option<(usize, usize)> {
    let cycles = (1..=MAX_CYCLE_LENGTH.min(steps.len() / 2))
        .rev()
        .map(|length| {
            let repeats = steps[length..]
                .chunks(length)
                .take_while(|chunk| **chunk == steps[..length]);
            (length, repeats.count())
        });
    cycles
        .filter(|(length, repeats)| length * repeats > 2)
        .max_by_key(|(length, repeats)| length * repeats)
}

/// Describes an action, such as `deploy workers-6 on machine-6`. A plan with several pools names the pool too.
fn describe_action(action: &Action, plan: &Plan) -> String {
    let shows_pool = plan.peak_machines.len() > 1;
    // The driver replaces the IDs with its own descriptions.
    let Some(subject) = action.id.strip_suffix(action.verb.name()) else {
        return action.id.clone();
    };

    let node = match action.node() {
        Some(node) if !shows_pool => node,
        None if !shows_pool && action.pool().is_some() => "a node",
        _ => match plan.short_path(SubjectPath::parse(subject).without_placeholders()) {
            "" => "the cluster",
            path => path,
        },
    };

    match (
        &action.verb,
        action
            .verb
            .system_id()
            .filter(|system_id| !system_id.is_empty()),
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
        (Verb::FinishDeleted { .. }, _) => format!("{node} is deleted"),
        (verb, _) => format!("{} {node}", verb.name().replace('_', " ")),
    }
}

/// Formats the plan as a summary, followed by its risks, blockers, alternatives and steps. Repeated steps are folded.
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

        // Each label is the name of the field that has the value.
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
                "total peak machines",
                self.format_total_and_counts(self.total_peak_machines, &self.peak_machines),
            ),
            (
                "total min available",
                self.format_total_and_counts(self.total_min_available, &self.min_available),
            ),
        ];
        if !self.peak_ips.is_empty() {
            rows.push((
                "peak IPs",
                join_shortened(
                    self.peak_ips
                        .iter()
                        .map(|(id, count)| format!("{count} in {}", subnet_name(id))),
                ),
            ));
        }
        if !self.min_etcd_tolerance.is_empty() {
            rows.push((
                "min etcd tolerance",
                self.format_counts(&self.min_etcd_tolerance),
            ));
        }
        rows.push(("steps", self.steps.len().to_string()));

        for (name, value) in rows {
            write_line!(f, "  {name:<20} {value}")?;
        }

        for pool in &self.pools {
            if let Some(causes) = &pool.replaced_because {
                write_line!(
                    f,
                    "note: Pool \"{}\" is updated because of its {}.",
                    pool.name,
                    causes.join(" and ")
                )?;
            }
        }
        for note in &self.notes {
            write_line!(f, "note: {note}")?;
        }

        for finding in self.risks.iter().chain(&self.blockers) {
            let path = self.short_path(&finding.path).to_owned();
            writeln!(
                f,
                "{:#}",
                Finding {
                    path,
                    ..finding.clone()
                }
            )?;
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
                "alternative: {change:<16} {feasible:<12}  peak machines {}; min available {}",
                self.format_counts(&a.peak_machines),
                self.format_counts(&a.min_available)
            )?;
        }

        if !self.steps.is_empty() {
            writeln!(f, "Steps:")?;
        }
        self.write_steps(f)
    }
}

impl Plan {
    /// Removes the cluster's name from a path such as `edge/workers`, unless the plan has several clusters.
    fn short_path<'p>(&self, path: &'p str) -> &'p str {
        let [first, last] =
            [self.pools.first(), self.pools.last()].map(|pool| pool.map(|pool| &pool.cluster));
        if first == last && !path.starts_with('/') {
            SubjectPath::parse(path).without_cluster().unwrap_or("")
        } else {
            path
        }
    }

    /// Formats the values of a map that is keyed by pool or cluster. A single value needs no name.
    fn format_counts(&self, map: &BTreeMap<String, impl fmt::Display>) -> String {
        match map.len() {
            0 | 1 => map
                .values()
                .next()
                .map_or("-".to_owned(), ToString::to_string),
            _ => join_shortened(
                map.iter()
                    .map(|(key, value)| format!("{} {value}", self.short_path(key))),
            ),
        }
    }

    fn format_total_and_counts(&self, total: u32, map: &BTreeMap<String, u32>) -> String {
        match map.len() {
            0 | 1 => self.format_counts(map),
            _ => format!("{total} ({})", self.format_counts(map)),
        }
    }

    fn write_steps(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let start_ms = self.steps.first().map_or(0, |step| step.at_ms);
        let time = |step: &Step| {
            format!(
                "+{}",
                clock_text(
                    u64::try_from(step.at_ms.saturating_sub(start_ms) / 1000).unwrap_or(0) * 1000
                )
            )
        };

        // With many pools, a cycle may continue in the next pool.
        let has_many_pools = self.pools.len() > MAX_LISTED_ITEMS;
        let shapes: Vec<_> = self
            .steps
            .iter()
            .map(|step| {
                let actions = step.actions.iter().map(|action| {
                    let pool = if has_many_pools { None } else { action.pool() };
                    (action.verb.name(), pool)
                });
                actions.collect::<BTreeSet<_>>()
            })
            .collect();

        let mut index = 0;
        while index < shapes.len() {
            let (length, repeats) = find_repeating_steps(&shapes[index..]).unwrap_or((1, 0));
            let first = index + 1;
            let last = index + length;
            for (step, number) in self.steps[index..last].iter().zip(first..) {
                let actions = join_shortened(
                    step.actions
                        .iter()
                        .map(|action| describe_action(action, self)),
                );
                write_line!(f, "  {number:>4}  {:>9}  {actions}", time(step))?;
            }

            index = last + length * repeats;
            if repeats > 0 {
                let times = count_with_noun(repeats, "more time", "more times");
                let cycle = match length {
                    1 => format!("step {first} repeats"),
                    _ => format!("steps {first} to {last} repeat"),
                };
                write_line!(
                    f,
                    "{:>6}{:13}{cycle} {times} with other nodes, until {}",
                    "...",
                    "",
                    time(&self.steps[index - 1])
                )?;
            }
        }

        Ok(())
    }
}
