//! Shows a saved plan without its preview, and marks the parts of a plan that are done.

use lifecycle_core::Plan;

use super::format_count;
use super::line::LineKind;
use super::operation_plan::OperationPlan;
use super::render::PlanView;
use super::settings::{REGION_ERASES, pool_of_erasure};
use crate::{Purpose, ResourceKind, SavedPlan};

/// What is left of a plan that is being applied.
pub(crate) struct Remainder<'a> {
    pub(crate) view: &'a PlanView,
    pub(crate) plan: &'a OperationPlan,
    /// Whether the back end is still working on an earlier request, which the view does not show.
    pub(crate) is_in_progress: bool,
}

impl PlanView {
    /// Returns the view of a saved plan, which lists everything that the operation may affect.
    #[must_use]
    pub fn of_saved_plan(saved: &SavedPlan, shows_all: bool) -> Self {
        let mut view = Self::new(&saved.name, Some(saved), shows_all);
        let saved = &saved.decode();
        match saved.purpose {
            Purpose::Apply => view.add_changes(saved),
            Purpose::Service => view.add_takedowns(saved, LineKind::Update, "service"),
            Purpose::Delete => {
                view.add_takedowns(saved, LineKind::Remove, "release");
                view.notes.extend(describe_erasure(saved));
                view.problems.extend(saved.unchecked_warning());
            }
        }
        if !saved.allowed.is_empty() {
            let risks: Vec<String> = saved.allowed.iter().map(ToString::to_string).collect();
            let risks = risks.join(", ").replace('_', " ");
            view.notes.push(format!("This plan allows: {risks}."));
        }
        view
    }

    fn add_changes(&mut self, saved: &OperationPlan) {
        self.add_settings(saved);
        let pools = saved.turnover();
        if pools.is_empty() {
            self.summary = format_count(self.rows.len(), "change");
            return;
        }

        let noun = if saved.place.palette.is_none() && saved.place.management_cluster.is_none() {
            "machine"
        } else {
            "node"
        };
        self.add_turnover(&pools, &Plan::default(), noun);
    }

    fn add_takedowns(&mut self, saved: &OperationPlan, kind: LineKind, verb: &str) {
        let resources = saved.lost.iter();
        for resource in resources.filter(|resource| resource.kind != ResourceKind::Machine) {
            self.add_row(
                LineKind::Remove,
                resource.kind.to_string(),
                resource.name.clone(),
            );
        }

        let mut pools = saved.turnover();
        pools.retain(|_, pool| pool.leaving > 0);
        for (name, pool) in &pools {
            self.add_machines_row(
                kind,
                name,
                self.names(&pool.names),
                (pool.leaving, &pool.names),
            );
        }

        let leaving: usize = pools.values().map(|pool| pool.leaving).sum();
        if kind == LineKind::Remove {
            self.counts[2] = leaving;
        }
        let mut resources = saved.lost.iter();
        self.summary = if resources.any(|resource| resource.kind == ResourceKind::ClusterProfile) {
            "delete this version".to_owned()
        } else {
            format!("{} to {verb}", format_count(leaving, "machine"))
        };
    }

    /// Marks the rows of the view of `saved` that an earlier run, or somebody else, has carried out.
    pub(crate) fn mark_progress(&mut self, saved: &OperationPlan, rest: &Remainder<'_>) {
        let moves = |plan: &OperationPlan, pool: &str| {
            let turnover = plan.turnover().remove(pool).unwrap_or_default();
            turnover.leaving + turnover.joining
        };
        let planned = self.rows.clone();

        for row in &mut self.rows {
            let (kind, cells) = &*row;
            let pool = cells[0]
                .strip_prefix("pool ")
                .filter(|_| *kind != LineKind::Update);
            let mark = if let Some(pool) = pool.filter(|pool| moves(saved, pool) > 0) {
                match moves(rest.plan, pool) {
                    0 if rest.is_in_progress => "in progress",
                    0 => "done",
                    left if left < moves(saved, pool) => "partly done",
                    _ => continue,
                }
            } else {
                // A row that reads differently now is a part of the same change, or has a third value.
                let mut others = rest
                    .view
                    .rows
                    .iter()
                    .filter(|other| other.0 == *kind && other.1[0] == cells[0]);
                if others.any(|other| other == row || !planned.contains(other)) {
                    continue;
                }
                "done"
            };
            row.1[1].push_str(&format!(" [{mark}]"));
        }
    }
}

/// Returns nothing for a plan that releases no machine, or that does not record the erasure.
fn describe_erasure(saved: &OperationPlan) -> Option<String> {
    let settings = saved.settings.as_ref();
    let settings = &settings.filter(|_| !saved.turnover().is_empty())?.new;
    let region_erases = settings.get(REGION_ERASES)?.parse::<bool>().ok();
    let erasing = settings
        .iter()
        .filter_map(|(path, mode)| Some(format!("{} ({mode})", pool_of_erasure(path)?)));
    let erasing = erasing.collect::<Vec<_>>().join(", ");
    let is_cluster = saved.place.palette.is_some() || saved.place.management_cluster.is_some();

    Some(match region_erases {
        Some(true) => "Disks will be erased: MAAS is set to erase every released machine.".to_owned(),
        _ if is_cluster => {
            "Disks may be erased: the latest Cluster API provider for MAAS erases every machine that it releases.".to_owned()
        }
        _ if !erasing.is_empty() => format!("Disks will be erased in these pools: {erasing}."),
        Some(false) => "Disks will not be erased: their data stays on the released machines.".to_owned(),
        None => "Disks will not be erased, unless MAAS is set to erase every released machine.".to_owned(),
    })
}
