//! [`PlanView`], the form in which every kind of plan is shown, and its text renderer.
//!
//! A view is built only from the serialized fields of a preview, because the bindings print previews from JSON.

use std::collections::BTreeMap;
use std::fmt::{self, Formatter};

use lifecycle_core::{PackValueChange, Plan, arg, duration_text};
use sdk_transport::Suggestion;
use sdk_transport::text::{OneLine, into_one_line};

use super::data::{DiffEntry, PlanData};
use super::format_count;
use super::line::{Line, LineKind};
use super::operation_plan::{OperationPlan, PoolTurnover};
use super::pace::Pace;
use super::settings::PlannedSettings;
use super::text::{MAX_LISTED_NAMES, join_names, with_remarks};
use crate::{Problem, ResourceKind, SavedPlan};

const MAX_SIMILAR_PROBLEMS: usize = 3;

/// A plan as it is shown: the target, the changes, the problems and the totals.
#[doc(hidden)]
#[derive(Clone, Debug, Default)]
#[allow(
    clippy::struct_excessive_bools,
    reason = "independent display settings"
)]
pub struct PlanView {
    /// The kind of target, such as `Cluster`.
    pub kind: &'static str,
    pub name: String,
    /// Such as `MAAS http://maas:5240/MAAS`. Palette comes first.
    pub endpoints: Vec<String>,
    /// Whether to tell the user how to approve replacing nodes.
    pub needs_approval: bool,
    /// The steps, each with its start in seconds after the beginning.
    pub steps: Vec<(u32, String)>,
    pub(crate) project: Option<String>,
    /// A sentence that replaces the heading.
    pub(crate) intro: Option<String>,
    pub(crate) rows: Vec<(LineKind, Vec<String>)>,
    /// The changes of `rows`, as data.
    pub(super) diff: Vec<DiffEntry>,
    pub(crate) notes: Vec<String>,
    /// The totals and the estimated time. Neither contains text from users or servers.
    pub(crate) summary: String,
    pub(crate) estimate: String,
    /// Whether `max_parallel` could make the change faster.
    pub(crate) is_serial: bool,
    /// Whether lists are complete, and the steps are shown.
    pub(crate) shows_all: bool,
    /// Whether the order of the changes matters, so that the steps are always shown.
    pub(crate) shows_steps: bool,
    /// The numbers of machines to add, to replace and to remove.
    pub(crate) counts: [usize; 3],
    /// The median and the 90th percentile of the duration, in seconds.
    pub(super) duration_s: [u32; 2],
    pub(super) waits_for_windows: bool,
    /// Whether the plan needs an approval, even if the user is not told how to give it.
    pub(crate) is_repave: bool,
    /// Whether the approval is only for removing pools.
    pub(crate) only_removes_pools: bool,
    pub(super) problems: Vec<Problem>,
}

impl PlanView {
    /// Starts a view with the target that `saved` names, if the plan is feasible.
    pub(crate) fn new(name: &str, saved: Option<&SavedPlan>, shows_all: bool) -> Self {
        let name = name.to_owned();
        let mut view = Self {
            kind: "Cluster",
            name,
            shows_all,
            ..Self::default()
        };

        let Some(SavedPlan { place, lost, .. }) = saved else {
            return view;
        };

        match (&place.palette, &place.management_cluster) {
            (Some(url), _) => view.endpoints.push(format!("Palette {url}")),
            (None, Some(id)) => {
                let namespace = id.rsplit('/').next().unwrap_or_default();
                view.endpoints
                    .push(format!("Cluster API, namespace {namespace}"));
            }
            (None, None) => view.kind = "Machine pools",
        }
        if lost
            .iter()
            .any(|resource| resource.kind == ResourceKind::Gateway)
        {
            view.kind = "Gateway";
        }
        if lost
            .iter()
            .any(|resource| resource.kind == ResourceKind::ClusterProfile)
        {
            view.kind = "Cluster profile";
        }

        let maas = place.maas.trim_end_matches("/api/2.0");
        if !place.lacks_maas() {
            view.endpoints.push(format!("MAAS {maas}"));
        }
        view.project.clone_from(&place.project);
        view
    }

    pub(crate) fn names(&self, names: &[String]) -> String {
        join_names(names, self.shows_all)
    }

    pub(crate) fn add_row(&mut self, kind: LineKind, subject: String, detail: String) {
        let entry = DiffEntry::new(kind, &subject, &detail);
        self.add_row_for([entry], kind, subject, detail);
    }

    /// Adds a row that shows the changes in `entries`.
    pub(crate) fn add_row_for(
        &mut self,
        entries: impl IntoIterator<Item = DiffEntry>,
        kind: LineKind,
        subject: String,
        detail: String,
    ) {
        self.diff.extend(entries);
        self.rows.push((kind, vec![subject, detail]));
    }

    pub(crate) fn add_setting_row(&mut self, name: String, change: String) {
        let entry = DiffEntry::of_field("settings", &name, &change);
        self.add_row_for([entry], LineKind::Update, name, change);
    }

    /// Adds a row for `count` machines of a pool, of which `names` are known.
    pub(crate) fn add_machines_row(
        &mut self,
        kind: LineKind,
        pool: &str,
        detail: String,
        (count, names): (usize, &[String]),
    ) {
        let subject = format!("pool {pool}");
        let entry = DiffEntry::new(kind, &subject, &detail).with_machines(count, names);
        self.add_row_for([entry], kind, subject, detail);
    }

    /// Adds a row for each setting that a saved plan changes.
    pub(crate) fn add_settings(&mut self, plan: &OperationPlan) {
        let settings = plan.settings.iter();
        for (name, change) in settings.flat_map(PlannedSettings::describe_changes) {
            self.add_setting_row(name, change);
        }
    }

    pub(crate) fn add_pack_values(&mut self, changes: &[PackValueChange]) {
        for changes in changes.chunk_by(|a, b| (&a.profile, &a.pack) == (&b.profile, &b.pack)) {
            let subject = format!("pack {}", changes[0].pack);
            let is_short = self.shows_all || changes.len() <= MAX_LISTED_NAMES + 1;
            let (listed, others) = changes.split_at(if is_short {
                changes.len()
            } else {
                MAX_LISTED_NAMES
            });

            let describe = |change: &PackValueChange| {
                let [old, new] =
                    [&change.old, &change.new].map(|value| value.as_deref().unwrap_or("(not set)"));
                format!("{old} → {new}")
            };
            let to_entry = |change: &PackValueChange| {
                DiffEntry::of_field(&subject, &change.path, &describe(change))
                    .with_values(change.old.as_deref(), change.new.as_deref())
            };

            for change in listed {
                let detail = format!("{}: {}", change.path, describe(change));
                self.add_row_for(
                    [to_entry(change)],
                    LineKind::Update,
                    subject.clone(),
                    detail,
                );
            }
            if !others.is_empty() {
                let detail = format!("and {} more values", others.len());
                self.add_row_for(
                    others.iter().map(to_entry),
                    LineKind::Update,
                    subject.clone(),
                    detail,
                );
            }
        }
    }

    pub(crate) fn add_pool_row(&mut self, kind: LineKind, pool: &str, detail: String) {
        self.add_row(kind, format!("pool {pool}"), detail);
    }

    /// Adds the rows and the totals for pools in which only the nodes that leave have names.
    pub(crate) fn add_turnover(
        &mut self,
        pools: &BTreeMap<String, PoolTurnover>,
        plan: &Plan,
        noun: &str,
    ) {
        let mut totals = [0; 3];
        let paces = Pace::of_pools(plan);
        for (name, pool) in pools {
            let replaced = pool.leaving.min(pool.joining);
            let added = pool.joining - replaced;
            let removed = pool.leaving - replaced;
            let leaving = match pool.leaving - pool.names.len() {
                0 => self.names(&pool.names),
                count if pool.names.is_empty() => format_count(count, noun),
                count => format!("{} and {count} more", self.names(&pool.names)),
            };

            if replaced > 0 {
                let pace = self.describe_pace(paces.get(&**name), replaced);
                let detail = with_remarks(&leaving, [describe_causes(plan, name), pace]);
                self.add_machines_row(LineKind::Replace, name, detail, (replaced, &pool.names));
            }
            if added > 0 {
                self.add_machines_row(LineKind::Add, name, format_count(added, noun), (added, &[]));
            }
            if removed > 0 {
                let surplus = format!("{removed} of these {noun}s, without replacement");
                let detail = if replaced > 0 { surplus } else { leaving };
                self.add_machines_row(LineKind::Remove, name, detail, (removed, &pool.names));
            }

            totals = [totals[0] + added, totals[1] + replaced, totals[2] + removed];
        }

        self.set_totals(totals, noun, plan);
    }

    /// Describes how many of the `replaced` nodes of a pool are replaced at once, if the plan shows it.
    pub(crate) fn describe_pace(&mut self, pace: Option<&Pace>, replaced: usize) -> Option<String> {
        if replaced <= 1 {
            return None;
        }
        let pace = pace?;
        match pace.replaced_at_once() {
            0 => None,
            1 => {
                self.is_serial |= pace.has_workers;
                Some("one at a time".to_owned())
            }
            count => Some(format!("{count} at a time")),
        }
    }

    pub(crate) fn set_totals(
        &mut self,
        [added, replaced, removed]: [usize; 3],
        noun: &str,
        plan: &Plan,
    ) {
        self.counts = [added, replaced, removed];
        self.duration_s = [plan.duration_p50_s, plan.duration_p90_s];
        self.waits_for_windows = plan.schedule.is_some();
        let added = format_count(added, noun);
        self.summary = format!("{added} to add, {replaced} to replace, {removed} to remove");
        if plan.feasible
            && let Some(schedule) = &plan.schedule
        {
            self.estimate = format!("The rollout {}.", schedule.summary);
        } else if plan.feasible && plan.duration_p90_s > 0 {
            let [median, slow] = [plan.duration_p50_s, plan.duration_p90_s].map(duration_text);
            self.estimate = format!("Estimated time: {median} (90th percentile: {slow}).");
        }
    }

    /// Adds each problem once. Call it last, because blockers replace the totals.
    pub(crate) fn with_problems(
        mut self,
        blockers: &[Problem],
        warnings: &[Problem],
        plan: &Plan,
    ) -> Self {
        // The engine finds some problems again that the driver's checks report in more detail.
        let is_blocker = |code: &str| blockers.iter().any(|blocker| blocker.code == code);
        let is_risk = |problem: &Problem| {
            plan.risks
                .iter()
                .any(|risk| risk.message == problem.message)
        };
        let own = warnings
            .iter()
            .filter(|problem| !(is_risk(problem) && is_blocker(&problem.code)));
        let risks = plan
            .risks
            .iter()
            .cloned()
            .map(Problem::from)
            .filter(|risk| {
                let is_reported = |problem: &Problem| {
                    let is_other_finding = is_risk(problem) || problem.code.starts_with("W_");
                    problem.code == risk.code
                        && (problem.message == risk.message || !is_other_finding)
                };
                !is_blocker(&risk.code) && !warnings.iter().any(is_reported)
            });

        self.problems = blockers.to_vec();
        for warning in own.cloned().chain(risks).map(Problem::into_warning) {
            // A warning that a rollout will wait names the error that it becomes if the plan is blocked.
            let rule = warning.args.read(arg::RULE);
            let mut blockers = self
                .problems
                .iter_mut()
                .filter(|problem| problem.is_error());
            match blockers
                .find(|blocker| rule == Some(&blocker.code) && blocker.path == warning.path)
            {
                Some(blocker) => blocker.hint = warning.hint,
                None => self.problems.push(warning),
            }
        }
        self.problems.dedup();

        if !blockers.is_empty() {
            let errors = self.group_problems().into_iter().filter(Problem::is_error);
            self.summary = format!("blocked by {}", format_count(errors.count(), "error"));
            (self.estimate, self.steps) = Default::default();
            self.needs_approval = false;
            self.is_serial = false;
        }

        self
    }

    /// Returns the totals, and every change without shortened lists.
    #[must_use]
    pub fn to_data(&self) -> PlanData {
        PlanData::new(self.counts, self.diff.clone())
    }

    /// Gives access to the problems, so that a front end can say where they are.
    pub fn problems_mut(&mut self) -> &mut [Problem] {
        &mut self.problems
    }

    pub(crate) fn with_warnings(mut self, warnings: &[Problem]) -> Self {
        self.problems.extend_from_slice(warnings);
        self
    }

    /// Keeps only the problems that a front end has not shown yet.
    pub fn retain_problems(&mut self, is_new: impl FnMut(&Problem) -> bool) {
        self.problems.retain(is_new);
    }

    /// Merges problems that many machines have for the same reason.
    pub(super) fn group_problems(&self) -> Vec<Problem> {
        let machine = |problem: &Problem| {
            let name = problem
                .args
                .json(arg::HOSTNAME)
                .or(problem.args.json(arg::MACHINE));
            Some(name?.as_str()?.to_owned())
        };
        let key = |problem: &Problem| {
            let reason = machine(problem).and(problem.args.json(arg::REASON))?;
            Some((
                problem.code.clone(),
                problem.path.clone(),
                reason.to_string(),
            ))
        };

        let mut groups: BTreeMap<_, Vec<String>> = BTreeMap::new();
        for (key, problem) in self
            .problems
            .iter()
            .filter_map(|problem| Some((key(problem)?, problem)))
        {
            groups.entry(key).or_default().extend(machine(problem));
        }
        groups.retain(|_, machines| machines.len() > MAX_SIMILAR_PROBLEMS && !self.shows_all);

        let problems = self.problems.iter().filter_map(|problem| {
            let Some(machines) = key(problem).and_then(|key| groups.get_mut(&key)) else {
                return Some(problem.clone());
            };
            let machines = std::mem::take(machines);
            Some(
                problem
                    .clone()
                    .with_evidence("also affects", self.names(machines.get(1..)?)),
            )
        });
        problems.collect()
    }

    /// Returns the endpoints, such as `Palette https://palette.lab, project Default; MAAS http://maas:5240/MAAS`.
    #[must_use]
    pub fn describe_endpoints(&self) -> String {
        let mut endpoints = self.endpoints.clone();
        let project = match self.project.as_deref() {
            _ if self.kind == "Gateway" => None,
            Some("") => Some("tenant scope".to_owned()),
            Some(name) => Some(format!("project {name}")),
            None => None,
        };
        let first = endpoints.drain(..endpoints.len().min(1)).chain(project);
        let first = first.collect::<Vec<_>>().join(", ");
        endpoints.insert(0, first);
        into_one_line(endpoints.join("; "))
    }

    fn heading(&self) -> Vec<Line> {
        let endpoints = match self.describe_endpoints() {
            endpoints if endpoints.is_empty() => endpoints,
            endpoints => format!(" ({endpoints})"),
        };
        let title = format!("{} {}", self.kind, self.name);
        let line = Line::new(LineKind::Heading, &title, "", &endpoints);
        self.intro.is_none().then_some(line).into_iter().collect()
    }

    fn change_lines(&self) -> Vec<Line> {
        let marks = self
            .rows
            .iter()
            .map(|(kind, _)| kind.mark().len())
            .max()
            .unwrap_or(0);

        let width = |column: usize| {
            let cells = self.rows.iter().map(|(_, cells)| &cells[column]);
            sdk_transport::text::column_width(
                cells.map(|cell| OneLine(cell).to_string().chars().count()),
            )
        };
        let count = self.rows.first().map_or(0, |(_, cells)| cells.len() - 1);
        let widths: Vec<usize> = (0..count).map(width).collect();

        let lines = self.rows.iter().map(|(kind, cells)| {
            let mark = format!("  {:>marks$} ", kind.mark());
            let columns = cells.iter().zip(&widths);
            let columns =
                columns.map(|(cell, width)| format!("{:width$}  ", OneLine(cell).to_string()));
            let mark = if marks == 0 { "" } else { &mark };
            Line::new(*kind, mark, &columns.collect::<String>(), &cells[count])
        });
        lines.collect()
    }

    fn problem_lines(problem: &Problem) -> Vec<Line> {
        let kind = if problem.is_error() {
            LineKind::Error
        } else {
            LineKind::Warning
        };
        let report = problem.report().to_string();
        let lines = report.lines().enumerate().map(|(index, line)| {
            let (label, text) = line.split_at(line.find(": ").map_or(0, |at| at + 2));
            match index {
                0 => Line::new(kind, label, "", text),
                _ => Line::new(LineKind::Plain, "", label, text),
            }
        });
        lines.collect()
    }

    /// Returns the paragraphs between the heading and the steps: the changes, the notes and each problem.
    #[must_use]
    pub fn body(&self) -> Vec<Vec<Line>> {
        let intro = self.intro.iter().map(|text| Line::plain(text)).collect();
        let notes = self.notes.iter().map(|text| Line::plain(text)).collect();
        let mut paragraphs = vec![intro, self.change_lines(), notes];
        paragraphs.extend(self.group_problems().iter().map(Self::problem_lines));
        paragraphs.retain(|lines| !lines.is_empty());
        paragraphs
    }

    /// Returns one line for each step.
    #[must_use]
    pub fn step_lines(&self) -> Vec<Line> {
        let steps = self.steps.iter().map(|(after, actions)| {
            let after = format!("  after {:<7} ", duration_text(*after));
            Line::new(LineKind::Plain, "", &after, actions)
        });
        steps.collect()
    }

    pub(super) const fn approved_action(&self) -> &'static str {
        if self.only_removes_pools {
            "Removing a pool"
        } else {
            "Replacing nodes"
        }
    }

    /// Returns the totals and the advice. These lines contain no text from users or servers.
    #[must_use]
    pub fn totals(&self) -> Vec<Line> {
        let totals = format!("{}. {}", self.summary, self.estimate);
        let totals = Line::new(LineKind::Heading, "Plan:", " ", totals.trim_end());
        let mut lines: Vec<_> = (!self.summary.is_empty())
            .then_some(totals)
            .into_iter()
            .collect();
        if self.is_serial {
            lines.push(Line::plain(
                "To replace several machines at once, raise the pool's `max_parallel`.",
            ));
        }
        if self.needs_approval {
            let option = Suggestion::Option("approve_repave");
            lines.push(Line::plain(&format!(
                "{} requires {option}.",
                self.approved_action()
            )));
        }
        lines
    }

    /// Returns the whole plan, with an empty line between paragraphs.
    #[must_use]
    pub fn lines(&self) -> Vec<Line> {
        let lists_steps = self.shows_all || self.shows_steps || self.rows.is_empty();
        let mut steps = if lists_steps {
            self.step_lines()
        } else {
            Vec::new()
        };
        if !steps.is_empty() {
            steps.insert(0, Line::new(LineKind::Heading, "Steps:", "", ""));
        }
        let mut paragraphs = [
            vec![self.heading()],
            self.body(),
            vec![steps, self.totals()],
        ]
        .concat();
        paragraphs.retain(|lines| !lines.is_empty());
        paragraphs.join(&Line::default())
    }
}

impl fmt::Display for PlanView {
    fn fmt(&self, f: &mut Formatter<'_>) -> fmt::Result {
        let mut lines = self.lines().into_iter();
        lines.try_for_each(|line| writeln!(f, "{}{}{}", line.label, line.columns, line.text))
    }
}

/// Implements `Display` and `to_markdown` for a preview through its `view` method.
macro_rules! display_as_plan {
    ($preview:ty) => {
        impl $preview {
            /// Formats the plan as Markdown, for a comment on a pull request. Long lists are shortened to fit one.
            #[must_use]
            pub fn to_markdown(&self) -> String {
                $crate::plan::markdown::to_markdown(&[self.view(false)], &[])
            }
        }

        /// Shows the target, the changes, the problems and the totals. `{:#}` adds details and shortens no list.
        impl std::fmt::Display for $preview {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                std::fmt::Display::fmt(&self.view(f.alternate()), f)
            }
        }
    };
}
pub(crate) use display_as_plan;

/// Says which settings replace the machines of a pool, such as `changed user_data`.
pub(crate) fn describe_causes(plan: &Plan, pool: &str) -> Option<String> {
    let causes = plan
        .pools
        .iter()
        .find(|figures| figures.name == pool)?
        .replaced_because
        .as_ref()?;
    Some(format!("changed {}", causes.join(" and ")))
}

#[cfg(test)]
mod tests {
    use lifecycle_core::{Code, Finding};

    use super::*;

    #[test]
    fn capacity_problem_is_reported_once() {
        let mut plan = Plan::default();
        plan.risks = vec![Finding::new(Code::Capacity, "", "engine")];
        let checked = [Problem::new(Code::Capacity, "/workers/0", "check")];
        let admitted = [Problem::new(Code::Capacity, "/workers/0", "engine")];
        for (blockers, warnings) in [
            (&checked[..], &admitted[..]),
            (&checked, &[]),
            (&[], &checked),
        ] {
            let view = PlanView::new("edge", None, false).with_problems(blockers, warnings, &plan);
            let text = view.to_string();
            assert!(text.contains("check") && !text.contains("engine"), "{text}");
        }
    }
}
