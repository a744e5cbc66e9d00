//! The preview, options and result of applying a cluster document.

use std::fmt;

use call_definitions::{Setters, data};
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Plan, cluster_pool_key, duration_text};
use sdk_transport::{Suggestion, write_escaped, write_line};
use serde::{Deserialize, Serialize};

use super::render::{
    Notice, Turnover, append_lines, format_duration_estimate, format_n_of_total, format_names,
    write_notices,
};
use crate::{Agreement, Change, Look, NodeSeen, Problem};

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
    /// Whether `apply` needs approval because it replaces nodes. See
    /// [`ApplyOptions::approve_repave`](crate::ApplyOptions).
    pub needs_approval: bool,
    /// The hostnames of the nodes that will be replaced.
    pub replaces: Vec<String>,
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
    pub agreement: Option<Agreement>,
}

impl ClusterPreview {
    /// Warns that machines in `remove_first` may be allocated again, because the same change also replaces nodes of
    /// their pool.
    pub(crate) fn warn_if_node_rejoins(&mut self, document: &ClusterDocument, nodes: &[NodeSeen]) {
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
                "{} may be taken again: pool {} takes new machines for the same change",
                removed_first.join(", "),
                pool.name
            );
            let place = format!("/workers/{index}/remove_first");
            self.warnings.push(
                Problem::new(Code::FreeForAMoment, place, message)
                    .hint("mark it as broken in MAAS once it has left, or make the pool smaller first and change the rest afterwards")
                    .into_warning(),
            );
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

    pub(crate) fn headline(&self) -> String {
        let name = &self.name;
        match (self.feasible, self.is_new, &*self.replaces) {
            (false, true, _) => format!("{name} cannot be created"),
            (false, false, _) => format!("{name} cannot be changed like this"),
            (true, true, _) => format!("{name} will be created"),
            (true, false, []) if !self.changes.is_empty() => self
                .describe_removals()
                .unwrap_or_else(|| format!("No node of {name} will be replaced")),
            (true, false, []) => match self.unfinished {
                Some(Unfinished::Creation) => format!("{name} is still being created"),
                Some(Unfinished::Change) => {
                    format!("{name} is not yet as described: an earlier change goes on")
                }
                None => format!("{name} is as described"),
            },
            (true, false, _) => match self.describe_removals() {
                Some(removals) => format!("{}; {removals}", self.describe_replaced_nodes()),
                None => self.describe_replaced_nodes(),
            },
        }
    }

    fn describe_replaced_nodes(&self) -> String {
        let turnover = Turnover::from_plan(&self.plan);
        let count = match turnover.replaced() {
            // The plan is unknown, or only continues an earlier change.
            0 => self.replaces.len(),
            // `replaces` also includes nodes that shrinking pools remove.
            planned => planned.min(self.replaces.len()),
        };
        let (nodes, name) = (format_n_of_total(count, self.in_use, "node"), &self.name);
        format!(
            "{nodes} of {name} will be replaced{}",
            turnover.describe_parallelism()
        )
    }

    fn describe_removals(&self) -> Option<String> {
        let turnover = Turnover::from_plan(&self.plan);
        let count = turnover.shrinking_pools().map(|(_, count)| count).sum();
        let pools = turnover.shrinking_pools();
        let pools = Vec::from_iter(pools.map(|(pool, count)| format!("{count} of {pool}")));
        let (nodes, name) = (format_n_of_total(count, self.in_use, "node"), &self.name);
        let pools = pools.join(", ");
        (count > 0).then(|| format!("{nodes} of {name} will be removed: {pools}"))
    }

    fn write_replaced_nodes(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.feasible || self.replaces.is_empty() {
            return Ok(());
        }
        let nodes = format_names(&self.replaces, f.alternate());
        write_line!(f, "  Nodes that will go: {nodes}")?;
        if let Some(hint) = Turnover::from_plan(&self.plan).parallelism_hint() {
            write_line!(f, "  {hint}")?;
        }
        match (self.plan.duration_p90_s, self.without_workers_s) {
            (0, _) => Ok(()),
            (_, 0) => writeln!(f, "  A worker will be ready all the time"),
            (_, seconds) => {
                let time = duration_text(seconds);
                write_line!(f, "  No worker will be ready for up to {time}")
            }
        }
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
}

/// A headline, the replaced nodes, blockers, risks, warnings and changes. `{:#}` does not shorten long lists of names.
impl fmt::Display for ClusterPreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{}", self.headline())?;
        if self.feasible {
            f.write_str(&format_duration_estimate(&self.plan))?;
        }
        writeln!(f)?;
        self.write_replaced_nodes(f)?;
        if let Some(place) = self.place() {
            write_line!(f, "  In Palette: {place}")?;
        }
        write_notices(f, '✗', self.blockers.iter().map(Notice::from))?;
        if self.needs_approval {
            let option = Suggestion::Option("approve_repave");
            writeln!(f, "  This needs an approval: {option}")?;
        }
        write_notices(f, '!', self.plan.risks.iter().map(Notice::from))?;
        // The engine's warnings are already listed as risks.
        let is_risk = |warning: &Problem| {
            let mut risks = self.plan.risks.iter();
            risks.any(|risk| risk.message == warning.message)
        };
        let warnings = self.warnings.iter().filter(|it| !is_risk(it));
        write_notices(f, '!', warnings.map(Notice::from))?;
        for change in &self.changes {
            write_line!(f, "  {change}")?;
        }
        Ok(())
    }
}

/// An empty name is the tenant scope.
pub(crate) fn format_palette_project_scope(project: &str) -> String {
    match project {
        "" => "outside all projects".to_owned(),
        name => format!("in the project {name}"),
    }
}

/// Returns the longest time in which no node can run workloads, which is at most the shortest outage of any such pool.
pub(crate) fn workload_downtime_s(document: &ClusterDocument, plan: &Plan) -> u32 {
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
        let seconds = risks.filter_map(|risk| risk.args.get("seconds")?.as_u64());
        u32::try_from(seconds.max()?).ok()
    });
    outages.min().unwrap_or(0)
}

/// The error code of [`Driver::apply`](crate::Driver::apply) for a change that replaces nodes without approval.
pub const APPROVAL_NEEDED: &str = "APPROVAL_NEEDED";

/// Options for applying a cluster document.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ApplyOptions {
    /// Approve replacing nodes. Without approval, an operation that would replace nodes fails with `APPROVAL_NEEDED`
    /// before it changes anything.
    pub approve_repave: bool,
    /// Wait for approval in Palette. Palette requires approval only for profile changes, so other changes that replace
    /// nodes still need `approve_repave`.
    pub wait_for_approval: bool,
    /// Start although the plan has a blocker, such as too few machines. Palette then waits until the blocker is
    /// resolved.
    pub despite_blockers: bool,
}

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
    /// Warnings from planning. See [`UpdatePreview::warnings`](crate::UpdatePreview::warnings).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// The duration in seconds, on the driver's clock.
    pub duration_s: u32,
    /// The last observed status of the cluster.
    pub look: Look,
}

impl fmt::Display for AppliedCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (name, time) = (&self.name, duration_text(self.duration_s));
        if self.is_new {
            let nodes = self.look.nodes.len();
            write_escaped!(
                f,
                "{name} is running and healthy after {time}: {nodes} nodes"
            )?;
        } else if self.changes.is_empty() {
            write_escaped!(f, "{name} is as described")?;
        } else {
            write_escaped!(f, "{name} is as described after {time}")?;
        }
        append_lines(f, "  ", &self.changes)?;
        append_lines(f, "! ", &self.warnings)
    }
}
