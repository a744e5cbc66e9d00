//! What `apply` would do with a cluster, whether it exists or not.

use std::fmt;

use call_definitions::{Deserialize, Setters, plain};
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, Plan, cluster_pool_key, duration_text};
use sdk_transport::text::OneLine;
use sdk_transport::{write_escaped, write_line};
use serde::Serialize;

use super::render::{Notice, Turnover, format_estimate, format_names, format_share, write_notices};
use crate::status::Look;
use crate::{Agreement, Change, NodeSeen, Problem};

/// What [`Driver::apply`](crate::Driver::apply) would do.
#[plain(Default)]
pub struct ClusterPreview {
    /// The cluster's name.
    pub name: String,
    /// The project of Palette in which the cluster is, or is to be; empty outside all projects. Absent if Palette does not tell, and where there are none.
    pub project: Option<String>,
    /// Whether the cluster is created.
    pub is_new: bool,
    /// Whether it can be carried out: nothing is in `blockers`.
    pub feasible: bool,
    /// Whether `apply` needs an approval of yours, since it replaces nodes: see [`ApplyOptions::approve_repave`](crate::ApplyOptions).
    pub needs_approval: bool,
    /// The host names of the nodes that are replaced.
    pub replaces: Vec<String>,
    /// The longest time without a ready worker, seconds; 0 if one is ready all the time, and for a new cluster.
    pub without_workers_s: u32,
    /// What differs between the cluster and the document; nothing for a new one.
    pub changes: Vec<Change>,
    /// What was begun before and is not done yet: `apply` waits for it. Absent if the cluster is at rest.
    pub unfinished: Option<Unfinished>,
    /// Why it cannot be carried out.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub blockers: Vec<Problem>,
    /// What should be known before.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// Step by step, with its risks; empty if it cannot be carried out as a whole.
    pub plan: Plan,
    /// How many machines are in use now.
    #[serde(default)]
    #[cfg_attr(feature = "schema", schemars(!default))]
    pub in_use: u32,
    /// What may be taken and lost, to agree to; absent if it cannot be carried out.
    pub agreement: Option<Agreement>,
}

impl ClusterPreview {
    /// Names nodes that leave as the document has it, and whose machines may be taken again: their pool takes new ones for the same change.
    pub(crate) fn warn_of_reallocation(&mut self, document: &ClusterDocument, nodes: &[NodeSeen]) {
        for (index, pool) in document.workers.iter().enumerate() {
            let own: Vec<&str> = nodes
                .iter()
                .filter(|node| node.pool == pool.name)
                .map(|node| &*node.name)
                .collect();
            let surplus = own.len().saturating_sub(pool.size as usize);
            // MAAS shows a machine with its domain.
            let named = pool.remove_first.iter().take(surplus);
            let named = named.filter_map(|name| name.split('.').next());
            let leaving: Vec<&str> = named.filter(|name| own.contains(name)).collect();
            let is_rolled = self
                .replaces
                .iter()
                .any(|name| own.contains(&&**name) && !leaving.contains(&&**name));
            if leaving.is_empty() || !is_rolled {
                continue;
            }
            let message = format!(
                "{} may be taken again: pool {} takes new machines for the same change",
                leaving.join(", "),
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
}

/// What of a cluster was begun and is not done yet.
#[plain(Copy, Eq)]
#[non_exhaustive]
pub enum Unfinished {
    /// Its creation.
    Creation,
    /// A change of one that ran before.
    Change,
}

/// First how many nodes go, how many at a time, and how long it takes; then whether an approval is needed, how long no worker is ready, what is at risk,
/// and what differs. All names are there if they are few, or with `{:#}`.
impl fmt::Display for ClusterPreview {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_escaped!(f, "{}", self.headline())?;
        if self.feasible {
            f.write_str(&format_estimate(&self.plan))?;
        }
        writeln!(f)?;
        self.write_replaced(f)?;
        if let Some(place) = self.place() {
            write_line!(f, "  In Palette: {place}")?;
        }
        write_notices(f, '✗', self.blockers.iter().map(Notice::from))?;
        if self.needs_approval {
            writeln!(f, "  This needs an approval: `approve_repave`")?;
        }
        write_notices(f, '!', self.plan.risks.iter().map(Notice::from))?;
        // The rules' own warnings are among the risks.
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

impl ClusterPreview {
    /// Whether `apply` has anything to do, also if it only waits for what was begun.
    #[must_use]
    pub fn has_work(&self) -> bool {
        let differs = self.is_new || !self.changes.is_empty() || !self.replaces.is_empty();
        differs || self.unfinished.is_some()
    }

    /// Where the cluster is in Palette, or is to be: `in the project Default`.
    #[must_use]
    pub fn place(&self) -> Option<String> {
        self.project.as_deref().map(describe_project)
    }

    /// What will happen, in one sentence: first how many nodes go.
    pub(crate) fn headline(&self) -> String {
        let name = &self.name;
        match (self.feasible, self.is_new, &*self.replaces) {
            (false, true, _) => format!("{name} cannot be created"),
            (false, false, _) => format!("{name} cannot be changed like this"),
            (true, true, _) => format!("{name} will be created"),
            (true, false, []) if !self.changes.is_empty() => self
                .describe_removed()
                .unwrap_or_else(|| format!("No node of {name} will be replaced")),
            (true, false, []) => match self.unfinished {
                Some(Unfinished::Creation) => format!("{name} is still being created"),
                Some(Unfinished::Change) => {
                    format!("{name} is not yet as described: an earlier change goes on")
                }
                None => format!("{name} is as described"),
            },
            (true, false, _) => {
                let parts = [Some(self.describe_replaced()), self.describe_removed()];
                parts.into_iter().flatten().collect::<Vec<_>>().join("; ")
            }
        }
    }

    fn describe_replaced(&self) -> String {
        let turnover = Turnover::from_plan(&self.plan);
        let count = match turnover.replaced() {
            // The plan begins with what was begun before, or is not known.
            0 => self.replaces.len(),
            // Nodes of pools that shrink are among those that differ.
            planned => planned.min(self.replaces.len()),
        };
        let (nodes, name) = (format_share(count, self.in_use, "node"), &self.name);
        format!(
            "{nodes} of {name} will be replaced{}",
            turnover.describe_parallelism()
        )
    }

    /// How many nodes go without others in their place, and of which pools.
    fn describe_removed(&self) -> Option<String> {
        let turnover = Turnover::from_plan(&self.plan);
        let count = turnover.shrinking_pools().map(|(_, count)| count).sum();
        let pools = turnover.shrinking_pools();
        let pools: Vec<String> = pools
            .map(|(pool, count)| format!("{count} of {pool}"))
            .collect();
        let (nodes, name) = (format_share(count, self.in_use, "node"), &self.name);
        let pools = pools.join(", ");
        (count > 0).then(|| format!("{nodes} of {name} will be removed: {pools}"))
    }

    /// Which nodes are replaced, and what that means for the workloads.
    fn write_replaced(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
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

/// A project of Palette as a place; an empty name is none.
pub(crate) fn describe_project(project: &str) -> String {
    match project {
        "" => "outside all projects".to_owned(),
        name => format!("in the project {name}"),
    }
}

/// How long no node that takes workloads is ready, at most: as long as the pool that is without for the shortest time.
pub(crate) fn worker_outage_s(document: &ClusterDocument, plan: &Plan) -> u32 {
    let control_plane = &document.control_plane;
    let workers = document.workers.iter().map(|pool| &pool.name);
    let takes_workloads =
        workers.chain(control_plane.allow_workloads.then_some(&control_plane.name));
    let without = takes_workloads.filter_map(|pool| {
        let key = cluster_pool_key(&document.name, pool);
        if *plan.min_available.get(&key)? > 0 {
            return Some(0);
        }
        let risks = plan.risks.iter().filter(|risk| risk.path == key);
        let seconds = risks.filter_map(|risk| risk.args.get("seconds")?.as_u64());
        u32::try_from(seconds.max()?).ok()
    });
    without.min().unwrap_or(0)
}

/// The code of the error with which [`Driver::apply`](crate::Driver::apply) ends if nobody has approved that nodes are replaced.
pub const APPROVAL_NEEDED: &str = "APPROVAL_NEEDED";

/// How a cluster is made as described.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct ApplyOptions {
    /// Whether to approve that nodes are replaced. Otherwise an operation that would replace any ends with `APPROVAL_NEEDED` before it changes anything.
    pub approve_repave: bool,
    /// Whether to wait until somebody approves it in Palette, which asks only where a profile changes. Other changes that replace nodes need
    /// `approve_repave` all the same.
    pub wait_for_approval: bool,
    /// Whether to begin although the plan has a blocker, such as too few machines: Palette then waits until it is gone.
    pub despite_blockers: bool,
}

/// A cluster that is as described.
#[plain]
pub struct AppliedCluster {
    /// The cluster's name.
    pub name: String,
    /// Its uid in Palette.
    pub uid: String,
    /// Whether this operation created it.
    pub is_new: bool,
    /// What was changed of a cluster that was there; nothing if it was as described.
    pub changes: Vec<Change>,
    /// What was to be known before; see [`UpdatePreview::warnings`](crate::UpdatePreview::warnings).
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// How long it took, seconds on the driver's clock.
    pub duration_s: u32,
    /// The cluster as it was seen last.
    pub look: Look,
}

/// What was done, and how long it took.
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
        self.changes
            .iter()
            .try_for_each(|change| write!(f, "\n  {}", OneLine(change)))?;
        self.warnings
            .iter()
            .try_for_each(|warning| write!(f, "\n! {}", OneLine(warning)))
    }
}
