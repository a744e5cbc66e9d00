//! The preview, options and result of applying a cluster document.

use std::collections::BTreeMap;
use std::fmt;

use call_definitions::data;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Plan, arg, cluster_pool_key, duration_text};
use sdk_transport::write_escaped;

use super::format_count;
use super::line::LineKind;
use super::operation_plan::PoolTurnover;
use super::render::{PlanView, display_as_plan};
use super::steps::{describe_actions, timed_steps};
use super::text::{append_lines, append_reports};
use crate::remaining::text::{describe_releases_and_packs, names_by_group};
use crate::remaining::{RemainingWork, WorkKind};
use crate::status::dead_nodes::sick_node_warning;
use crate::{Change, ObservedNode, Problem, SavedPlan, Status};

/// The changes that [`Driver::apply`](crate::Driver::apply) would make to a cluster.
#[data(Default)]
pub struct ClusterPreview {
    /// The cluster's name.
    pub name: String,
    /// The cluster's Palette project. Empty for the tenant scope. Absent if it is unknown or the back end has no
    /// projects.
    pub project: Option<String>,
    /// Whether the cluster will be created.
    pub is_new: bool,
    /// Whether the document can be applied, which means that `blockers` is empty.
    pub feasible: bool,
    /// Whether `apply` needs approval because it replaces nodes, or removes a pool that has some. See
    /// [`ApplyOptions::approve_repave`](crate::ApplyOptions).
    pub needs_approval: bool,
    /// The hostnames of the nodes that will be replaced.
    pub replaces: Vec<String>,
    /// The nodes that leave without a successor, by pool. Where the back end chooses, it has all candidates.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub removes: BTreeMap<String, Vec<String>>,
    /// The longest time without a ready worker, in seconds. 0 if a worker is always ready, and for a new cluster.
    pub without_workers_s: u32,
    /// The differences between the cluster and the document. Empty for a new cluster.
    pub changes: Vec<Change>,
    /// An earlier operation that is still in progress, and that `apply` will wait for.
    pub unfinished: Option<Unfinished>,
    /// Problems that prevent applying the document.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub blockers: Vec<Problem>,
    /// Problems that do not prevent applying the document.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// The steps and risks of the change. Empty if the change is infeasible as a whole.
    pub plan: Plan,
    /// The number of machines in use now.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub in_use: u32,
    /// The plan to save and approve. Absent if the document cannot be applied.
    pub agreement: Option<SavedPlan>,
    /// What remains of earlier changes. The steps and the duration in `plan` include it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remaining: Vec<RemainingWork>,
    /// The settings and pools that the cluster has, and that no document has set. `apply` keeps them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub not_managed: Vec<String>,
}

impl ClusterPreview {
    /// A rolling update adds a node before it removes one, which is no scale-down.
    fn is_surplus_of_earlier_change(&self, name: &str, pool: &PoolTurnover) -> bool {
        let may_resize = |change: &Change| match change {
            Change::Pool { pool, .. } => pool == name,
            Change::Settings { .. } | Change::Profile { .. } | Change::AddonProfile { .. } => false,
            _ => true,
        };
        pool.joining == 0 && pool.names.is_empty() && !self.changes.iter().any(may_resize)
    }

    /// Returns whether `apply` has anything to do, or is blocked.
    #[must_use]
    pub fn has_changes(&self) -> bool {
        self.has_work() || !self.blockers.is_empty()
    }

    /// Warns that machines in `remove_first` may be allocated again, because the same change also replaces nodes of
    /// their pool.
    pub(crate) fn warn_if_node_rejoins(
        &mut self,
        document: &ClusterDocument,
        nodes: &[ObservedNode],
    ) {
        for (index, pool) in document.workers.iter().enumerate() {
            let pool_nodes = nodes.iter().filter(|node| node.pool == pool.name);
            let pool_nodes: Vec<&str> = pool_nodes.map(|node| &*node.name).collect();
            let surplus = pool_nodes.len().saturating_sub(pool.size as usize);

            // MAAS displays a machine's name with its domain.
            let named = pool.remove_first.iter().take(surplus);
            let named = named.filter_map(|name| name.split('.').next());
            let removed_first: Vec<&str> = named.filter(|name| pool_nodes.contains(name)).collect();
            let is_other_node =
                |name: &str| pool_nodes.contains(&name) && !removed_first.contains(&name);
            if removed_first.is_empty() || !self.replaces.iter().any(|name| is_other_node(name)) {
                continue;
            }

            let message = format!(
                "{} may be allocated again, because this change also replaces nodes of pool \"{}\"",
                removed_first.join(", "),
                pool.name
            );
            let place = format!("/workers/{index}/remove_first");
            self.warnings.push(
                Problem::new(Code::FreeForAMoment, place, message)
                    .hint("scale the pool down first, mark the removed machines Broken in MAAS, then apply the other changes")
                    .into_warning(),
            );
        }
    }

    /// Names the sick nodes, unless the plan replaces them or an earlier change explains them.
    pub(crate) fn warn_about_sick_nodes(&mut self, nodes: &[ObservedNode]) {
        let is_edit = self.unfinished.is_none() && !self.changes.is_empty();
        if is_edit || self.unfinished == Some(Unfinished::Recovery) {
            let sick = nodes.iter().filter(|node| node.is_sick());
            let staying = sick
                .filter(|node| !is_edit || !self.feasible || !self.replaces.contains(&node.name));
            let warnings = Vec::from_iter(staying.map(|node| sick_node_warning(&self.name, node)));
            self.warnings.extend(warnings);
        }
    }

    /// Returns whether `apply` has anything to do, including waiting for an earlier change.
    #[must_use]
    pub fn has_work(&self) -> bool {
        let differs = self.is_new || !self.changes.is_empty() || !self.replaces.is_empty();
        differs || self.unfinished.is_some()
    }

    /// Describes the cluster's Palette project, such as `in the project Default`.
    #[must_use]
    pub fn place(&self) -> Option<String> {
        self.project.as_deref().map(format_palette_project_scope)
    }

    /// Returns the totals of the plan.
    pub(crate) fn headline(&self) -> String {
        self.view(false).summary
    }

    /// Returns the plan as it is shown.
    #[doc(hidden)]
    #[must_use]
    pub fn view(&self, shows_all: bool) -> PlanView {
        let mut view = PlanView::new(&self.name, self.agreement.as_ref(), shows_all);
        // A gateway belongs to the tenant, and its preview has no project.
        if self.project.is_none() && view.project.as_deref() == Some("") {
            view.kind = "Gateway";
        }
        view.project.clone_from(&self.project);
        view.needs_approval = self.needs_approval;
        view.is_repave = self.needs_approval;
        let is_removal = |change: &Change| matches!(change, Change::RemovedPool { .. });
        view.only_removes_pools = self.replaces.is_empty() && self.changes.iter().any(is_removal);
        if !self.not_managed.is_empty() {
            view.notes.push(format!(
                "Not managed, and kept: {}.",
                view.names(&self.not_managed)
            ));
        }
        let bootstrap = self.agreement.as_ref().and_then(|saved| {
            saved
                .settings
                .as_ref()?
                .get(super::settings::BOOTSTRAP_CLUSTER)
        });
        view.notes.extend(bootstrap.map(|address| {
            format!("The registration manifest is applied to the bootstrap cluster {address}.")
        }));

        let mut pools = self.turnover();
        let will_apply = self.feasible && self.has_work();
        pools.retain(|_, pool| will_apply && pool.leaving + pool.joining > 0);
        for change in &self.changes {
            match change {
                Change::NewPool { pool, .. } | Change::RemovedPool { pool, .. }
                    if pools.contains_key(pool) => {}
                change => change.add_to_view(&mut view),
            }
        }

        let in_place = format_count(view.rows.len(), "change");
        pools.retain(|name, pool| {
            let is_unfinished = self.is_surplus_of_earlier_change(name, pool);
            if is_unfinished
                && !self
                    .remaining
                    .iter()
                    .any(|item| item.kind == WorkKind::ReplaceNode && item.group == *name)
            {
                let nodes = format_count(pool.leaving, "node");
                view.add_pool_row(
                    LineKind::Update,
                    name,
                    format!("unfinished update, {nodes} above its size"),
                );
            }
            !is_unfinished
        });

        view.add_pack_values(self.plan.pack_values.as_deref().unwrap_or_default());
        view.add_turnover(&pools, &self.plan, "node");
        super::data::name_removed_nodes(&mut view.diff, &self.removes);
        let has_remaining_nodes = self.feasible && self.add_remaining_nodes(&mut view, &pools);
        if pools.is_empty() && !has_remaining_nodes {
            view.summary = match (self.is_new, &*self.changes, self.unfinished) {
                (true, ..) => "create the cluster".to_owned(),
                (_, [_, ..], _) => format!("{in_place}, no nodes to add, replace or remove"),
                (_, [], Some(_)) => "no new changes".to_owned(),
                (_, [], None) if self.remaining.iter().any(|it| it.command.is_some()) => {
                    "no new changes".to_owned()
                }
                (_, [], None) => "no changes, already up to date".to_owned(),
            };
        }

        // Palette ignores `max_parallel`.
        let mut saved = self.agreement.iter();
        view.is_serial &= saved.any(|saved| saved.place.management_cluster.is_some());

        view.notes
            .extend(self.unfinished.map(|unfinished| match unfinished {
                Unfinished::Creation => {
                    "Creation is still in progress; `apply` waits for it.".to_owned()
                }
                Unfinished::Change => {
                    "An earlier change is still in progress; `apply` waits for it.".to_owned()
                }
                Unfinished::Recovery if !self.changes.is_empty() => {
                    "The cluster is not healthy.".to_owned()
                }
                Unfinished::Recovery => {
                    "The cluster is not healthy; `apply` waits until it has recovered, except for a dead control-plane node.".to_owned()
                }
            }));
        view.notes
            .extend(describe_releases_and_packs(&self.remaining));
        if self.feasible {
            view.notes.extend(self.plan.notes.iter().cloned());
        }
        let autoscaled = self
            .agreement
            .iter()
            .flat_map(|saved| saved.decode().max_replaced);
        view.notes.extend(autoscaled.map(|(pool, most)| {
            format!("Pool \"{pool}\" is autoscaled, so the plan covers up to {most} of its nodes.")
        }));

        let has_worker_outage = self.without_workers_s > 0 && !self.replaces.is_empty();
        if self.feasible && has_worker_outage {
            let time = duration_text(self.without_workers_s);
            view.notes
                .push(format!("No worker will be ready for up to {time}."));
        }

        // The rows of a renamed pool do not show that the old pool is removed last.
        let has = |is_kind: fn(&Change) -> bool| self.changes.iter().any(is_kind);
        view.shows_steps = has(|change| matches!(change, Change::NewPool { .. }))
            && has(|change| matches!(change, Change::RemovedPool { .. }));
        if shows_all || view.shows_steps {
            view.steps = timed_steps(&self.plan, &describe_actions(&self.plan, &BTreeMap::new()));
        }

        view.with_problems(&self.blockers, &self.warnings, &self.plan)
    }

    /// Adds the nodes that an earlier change has yet to replace to the rows and the totals. Returns whether there are any.
    fn add_remaining_nodes(
        &self,
        view: &mut PlanView,
        shown: &BTreeMap<String, PoolTurnover>,
    ) -> bool {
        let mut pools = names_by_group(&self.remaining, WorkKind::ReplaceNode);
        pools.retain(|name, _| {
            shown
                .get(*name)
                .is_none_or(|pool| pool.leaving.min(pool.joining) == 0)
        });

        let mut totals = view.counts;
        for (pool, [open, unknown]) in &pools {
            for (nodes, remark) in [(open, "unfinished update"), (unknown, "not verified")] {
                if !nodes.is_empty() {
                    let detail = format!("{} ({remark})", view.names(nodes));
                    view.add_machines_row(LineKind::Replace, pool, detail, (nodes.len(), nodes));
                    totals[1] += nodes.len();
                }
            }
        }
        if !pools.is_empty() {
            view.set_totals(totals, "node", &self.plan);
        }
        !pools.is_empty()
    }

    fn turnover(&self) -> BTreeMap<String, PoolTurnover> {
        if let Some(saved) = &self.agreement {
            return saved.decode().turnover();
        }
        PoolTurnover::of_plan(&self.plan)
    }

    pub(crate) fn empty(name: &str) -> Self {
        Self {
            name: name.to_owned(),
            ..Self::default()
        }
    }
}

/// An operation on a cluster that is still in progress.
#[data(Copy, Eq)]
#[non_exhaustive]
pub enum Unfinished {
    /// The creation of the cluster.
    Creation,
    /// An update of the cluster.
    Change,
    /// No change is in progress, but the cluster is not healthy.
    Recovery,
}

display_as_plan!(ClusterPreview);

/// An empty name is the tenant scope.
pub(crate) fn format_palette_project_scope(project: &str) -> String {
    match project {
        "" => "in the tenant scope".to_owned(),
        name => format!("in the project {name}"),
    }
}

/// Returns the longest time in which no node can run workloads, which is at most the shortest outage of any such pool.
pub(crate) fn workload_downtime_s(
    document: &ClusterDocument,
    plan: &Plan,
    max_pools_rolling: u32,
) -> u32 {
    let control_plane = &document.control_plane;
    let workers = document.workers.iter().map(|pool| &pool.name);
    let takes_workloads =
        workers.chain(control_plane.allow_workloads.then_some(&control_plane.name));
    let outages = takes_workloads.filter_map(|pool| {
        let key = cluster_pool_key(&document.name, pool);
        if *plan.min_available.get(&key)? > 0 {
            return Some(0);
        }
        let risks = plan.risks.iter().filter(|risk| risk.path == key);
        let seconds = risks.filter_map(|risk| risk.args.read(arg::SECONDS));
        u32::try_from(seconds.max()?).ok()
    });

    let can_overlap = outages.clone().count() <= max_pools_rolling as usize;
    outages.min().filter(|_| can_overlap).unwrap_or(0)
}

/// The error code of [`Driver::apply`](crate::Driver::apply) for a change that replaces nodes without approval.
pub const APPROVAL_NEEDED: &str = "APPROVAL_NEEDED";

/// The result of applying a cluster document.
#[data]
pub struct AppliedCluster {
    /// The cluster's name.
    pub name: String,
    /// The cluster's UID.
    pub uid: String,
    /// Whether this operation created the cluster.
    pub is_new: bool,
    /// The changes made to an existing cluster. Empty if it was up to date.
    pub changes: Vec<Change>,
    /// Risks, document fields that had no effect, and changes that other clients made during the operation.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// The duration in seconds, on the driver's clock.
    pub duration_s: u32,
    /// The last observed status of the cluster.
    pub look: Status,
}

impl fmt::Display for AppliedCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = &self.name;
        let time = duration_text(self.duration_s);
        if self.is_new {
            let nodes = format_count(self.look.nodes.len(), "node");
            write_escaped!(f, "{name} is running and healthy after {time}: {nodes}")?;
        } else if self.changes.is_empty() {
            write_escaped!(f, "{name} is up to date")?;
        } else {
            write_escaped!(f, "{name} is up to date after {time}")?;
        }
        append_lines(f, "  ", &self.changes)?;
        append_reports(f, &self.warnings)
    }
}
