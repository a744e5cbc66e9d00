//! The plan for a machine pools document, and how it is shown.

use std::collections::{BTreeMap, BTreeSet};

use call_definitions::data;
use lifecycle_core::{Plan, Verb, arg};

use crate::plan::format_count;
use crate::plan::line::LineKind;
use crate::plan::pace::Pace;
use crate::plan::render::{PlanView, describe_causes, display_as_plan};
use crate::plan::text::with_remarks;
use crate::pools::store::ownership::node_name;
use crate::{Problem, SavedPlan};

/// The plan for applying a machine pools document.
#[data]
pub struct PoolsPreview {
    /// The name of the document.
    pub name: String,
    /// Whether the plan can be applied. If not, `blockers` has the reasons.
    pub feasible: bool,
    /// The hostnames of the machines that will be replaced or released.
    pub releases: Vec<String>,
    /// Describes who allocated the existing machines, from which host and when. Absent if there are none.
    pub got_by: Option<String>,
    /// The problems that prevent the plan from being applied.
    pub blockers: Vec<Problem>,
    /// Warnings, for example about machines that are skipped because they are locked or in maintenance.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub warnings: Vec<Problem>,
    /// The steps as text, each with its estimated start in seconds after the beginning.
    pub steps: Vec<(u32, String)>,
    /// The engine's detailed plan, with its risks.
    pub plan: Plan,
    /// The number of machines that are in use now.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub in_use: u32,
    /// The saved plan, which limits what a later `apply` may allocate and release. Absent if it is not feasible.
    pub agreement: Option<SavedPlan>,
}

/// The system IDs of the machines that a plan moves, in one pool.
#[derive(Default)]
struct MachineMoves<'a> {
    leaving: Vec<&'a str>,
    joining: Vec<&'a str>,
    redeployed: Vec<&'a str>,
}

fn machine_moves(plan: &Plan) -> BTreeMap<&str, MachineMoves<'_>> {
    let mut pools: BTreeMap<&str, MachineMoves<'_>> = BTreeMap::new();
    let mut released = BTreeSet::new();
    for action in plan.steps.iter().flat_map(|step| &step.actions) {
        let pool = pools.entry(action.pool().unwrap_or_default()).or_default();
        let id = action.verb.system_id().unwrap_or_default();
        let key = (action.pool().unwrap_or_default(), id);
        match &action.verb {
            Verb::Release { .. } if released.insert(key) => pool.leaving.push(id),
            Verb::Deploy { .. } if released.remove(&key) => pool.redeployed.push(id),
            Verb::Deploy { .. } => pool.joining.push(id),
            _ => {}
        }
    }
    for (name, pool) in &mut pools {
        pool.leaving.retain(|id| released.remove(&(*name, *id)));
    }
    pools
}

/// Returns the hostnames of the machines that a plan powers on, by pool.
fn machines_to_power_on(plan: &Plan) -> BTreeMap<&str, BTreeSet<&str>> {
    let mut pools: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for step in &plan.steps {
        for action in &step.actions {
            let Verb::PowerOn { node } = &action.verb else {
                continue;
            };
            // The subject of the explanation is `NAME/POOL/HOSTNAME`.
            let hostname = step
                .why
                .iter()
                .filter(|why| why.facts.read(arg::NODE) == Some(node.as_str()))
                .find_map(|why| why.path().node());
            let pool = pools.entry(action.pool().unwrap_or_default()).or_default();
            pool.insert(hostname.unwrap_or(node));
        }
    }
    pools
}

impl PoolsPreview {
    /// Returns whether `apply` has anything to do, or is blocked.
    #[must_use]
    pub fn has_changes(&self) -> bool {
        self.has_work() || !self.blockers.is_empty()
    }

    pub(crate) fn has_work(&self) -> bool {
        let settings = self
            .agreement
            .as_ref()
            .and_then(|saved| saved.decode().settings);
        !self.steps.is_empty()
            || settings.is_some_and(|settings| settings.describe_changes().next().is_some())
    }

    /// Returns the plan as it is shown.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        let mut view = PlanView::new(&self.name, self.agreement.as_ref(), shows_all);
        view.kind = "Machine pools";
        view.steps.clone_from(&self.steps);
        if self.has_work() {
            view.notes
                .extend(self.got_by.iter().map(|note| format!("{note}.")));
        }
        if let Some(saved) = &self.agreement {
            view.add_settings(&saved.decode());
        }

        if !self.has_work() {
            view.summary = "no changes, already up to date".to_owned();
        } else if self.steps.is_empty() {
            let changes = format_count(view.rows.len(), "change");
            view.summary = format!("{changes}, no machines to add, replace or remove");
        } else if self.feasible {
            let settings = view.rows.len();
            self.add_machine_rows(&mut view);
            // A machine that only awaits its hook has no row.
            view.shows_steps |= view.rows.len() == settings;
        }
        view.with_problems(&self.blockers, &self.warnings, &self.plan)
    }

    fn add_machine_rows(&self, view: &mut PlanView) {
        let facts = self
            .plan
            .steps
            .iter()
            .flat_map(|step| &step.why)
            .map(|explanation| &explanation.facts);
        let by_machine = |key: arg::Key<arg::Text>| {
            let facts = facts.clone();
            facts.filter_map(move |facts| Some((facts.read(arg::MACHINE)?, facts.read(key)?)))
        };
        let members = self
            .agreement
            .iter()
            .flat_map(|saved| saved.lost.iter().chain(&saved.unfinished));
        let members = members.map(|resource| (&*resource.uid, &*resource.name));
        let hostnames: BTreeMap<&str, &str> = by_machine(arg::HOSTNAME).chain(members).collect();
        let images: BTreeMap<&str, &str> = by_machine(arg::IMAGE).collect();

        for (pool, machines) in machines_to_power_on(&self.plan) {
            let names: Vec<_> = machines.into_iter().map(str::to_owned).collect();
            let detail = format!("power on {}", view.names(&names));
            view.add_pool_row(LineKind::Update, pool, detail);
        }

        let actions = self.plan.steps.iter().flat_map(|step| &step.actions);
        let joining: BTreeSet<_> = actions
            .filter(|action| matches!(action.verb, Verb::Record { .. }))
            .filter_map(|action| action.node())
            .collect();

        let mut totals = [0; 3];
        let paces = Pace::of_pools(&self.plan);
        for (name, mut pool) in machine_moves(&self.plan) {
            // An interrupted run has begun these deployments. They still replace or add a machine.
            let deployed: BTreeSet<_> = pool
                .joining
                .iter()
                .chain(&pool.redeployed)
                .chain(&pool.leaving)
                .copied()
                .collect();
            let unfinished = self.agreement.iter().flat_map(|saved| &saved.unfinished);
            let unfinished = unfinished.filter(|resource| {
                resource.pool.as_deref() == Some(name)
                    && !deployed.contains(&*resource.uid)
                    && joining.contains(&*node_name(name, &resource.uid))
            });
            pool.joining
                .splice(0..0, unfinished.map(|resource| &*resource.uid));

            let swapped = pool.leaving.len().min(pool.joining.len());
            let (old, removed) = pool.leaving.split_at(swapped);
            let (new, added) = pool.joining.split_at(swapped);
            let replaced = swapped + pool.redeployed.len();
            totals = [
                totals[0] + added.len(),
                totals[1] + replaced,
                totals[2] + removed.len(),
            ];

            let names = [old, new, &pool.redeployed, added, removed].map(|ids| {
                let mut names: Vec<_> = ids
                    .iter()
                    .map(|id| (*hostnames.get(id).unwrap_or(id)).to_owned())
                    .collect();
                names.sort();
                names
            });
            let [old, new, redeployed, added, removed] = names
                .each_ref()
                .map(|names| (!names.is_empty()).then(|| view.names(names)));
            let [old_names, _, redeployed_names, added_names, removed_names] = names;

            let mut deployed = pool.joining.iter().chain(&pool.redeployed);
            let image = deployed.find_map(|id| Some((*images.get(id)?).to_owned()));
            let swap = old
                .zip(new)
                .map(|(old, new)| format!("replace {old} with {new}"));
            let parts = [redeployed.map(|names| format!("redeploy {names}")), swap];

            if replaced > 0 {
                let remarks = [
                    describe_causes(&self.plan, name),
                    image.clone(),
                    view.describe_pace(paces.get(name), replaced),
                ];
                let parts = parts.into_iter().flatten().collect::<Vec<_>>().join("; ");
                let names = [redeployed_names, old_names].concat();
                view.add_machines_row(
                    LineKind::Replace,
                    name,
                    with_remarks(&parts, remarks),
                    (replaced, &names),
                );
            }
            if let Some(added) = added {
                let machines = (added_names.len(), &*added_names);
                view.add_machines_row(LineKind::Add, name, with_remarks(&added, [image]), machines);
            }
            if let Some(removed) = removed {
                let machines = (removed_names.len(), &*removed_names);
                view.add_machines_row(
                    LineKind::Remove,
                    name,
                    format!("release {removed}"),
                    machines,
                );
            }
        }

        view.set_totals(totals, "machine", &self.plan);
    }
}

display_as_plan!(PoolsPreview);

#[cfg(test)]
mod tests {
    use lifecycle_core::{Action, DeployMode, Erase, Step, Verb};
    use serde_json::json;

    use super::*;

    fn build_preview_step(number: u32, actions: Vec<Action>) -> Step {
        let mut step = Step::default();
        step.at_ms = i64::from(number) * 60_000;
        step.actions = actions;
        step
    }

    /// Returns the preview of a rolling update that redeploys every machine.
    fn rolling_update_preview(machines: u32, at_a_time: u32) -> PoolsPreview {
        let of_pool = |number: u32, verb| Action::new("lab", "workers", &number.to_string(), verb);
        let deploy = |number: u32| {
            let verb = Verb::Deploy {
                node: number.to_string(),
                system_id: format!("node{number:03}"),
                revision: "new".to_owned(),
                mode: DeployMode::JoinWorker,
            };
            of_pool(machines + number, verb)
        };
        let release = |number: u32| {
            let verb = Verb::Release {
                system_id: format!("node{number:03}"),
                erase: Erase::default(),
            };
            of_pool(number, verb)
        };

        let rounds = (0..machines).step_by(at_a_time as usize);
        let steps = rounds.flat_map(|first| {
            let numbers = first..first + at_a_time;
            [
                build_preview_step(2 * first, numbers.clone().map(release).collect()),
                build_preview_step(2 * first + 1, numbers.map(deploy).collect()),
            ]
        });
        let mut plan = Plan::default();
        plan.feasible = true;
        plan.steps = steps.collect();
        plan.duration_p50_s = 900;
        plan.duration_p90_s = 1860;

        let names = (0..machines).map(|number| format!("node{number:03}"));
        let names: Vec<String> = names.collect();
        let alike = |name: &String| {
            let warning = Problem::warning("W_SKIPPED", format!("skipping {name}: locked"));
            warning
                .with_arg(arg::MACHINE, name.as_str())
                .with_arg(arg::REASON, "locked")
        };

        let preview = json!({
            "name": "lab",
            "feasible": true,
            "releases": names,
            "blockers": [],
            "warnings": names.iter().map(alike).collect::<Vec<_>>(),
            "steps": plan.steps.iter().map(|_| (0, "…")).collect::<Vec<_>>(),
            "plan": plan,
            "in_use": machines,
        });
        serde_json::from_value(preview).unwrap()
    }

    #[test]
    fn preview_of_300_machines_truncates_its_lists() {
        let preview = rolling_update_preview(300, 1);
        let ten = &preview.releases[..10].join(", ");
        let others = &preview.releases[1..11].join(", ");
        let expected = format!(
            "Machine pools lab

  -/+ pool workers  redeploy {ten} and 290 more (one at a time)

warning: skipping node000: locked [W_SKIPPED]
  also affects: {others} and 289 more

Plan: 0 machines to add, 300 to replace, 0 to remove."
        );
        assert!(preview.to_string().starts_with(&expected), "{preview}");
        let whole = format!("{preview:#}");
        assert_eq!(whole.matches("warning:").count(), 300);
        assert_eq!(whole.matches("  after ").count(), 600);
        assert!(whole.contains("node298, node299 ("), "{whole}");
    }

    #[test]
    fn max_parallel_hint_appears_only_for_serial_replacement() {
        for (machines, at_a_time, pace) in [
            (1, 1, "node000\n"),
            (2, 1, "(one at a time)"),
            (20, 5, "(5 at a time)"),
        ] {
            let text = rolling_update_preview(machines, at_a_time).to_string();
            assert!(text.contains(pace), "{text}");
            assert_eq!(
                text.contains("`max_parallel`"),
                (machines, at_a_time) == (2, 1)
            );
        }
    }
}
