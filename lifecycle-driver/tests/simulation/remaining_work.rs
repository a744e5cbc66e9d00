//! Promise 6: when a result or a plan says that nothing remains, the simulated Palette has nothing left to do.
//!
//! A command answers for the tasks that were open when it started, and for those that its own writes have caused.
//! A task that a later step causes belongs to that step.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Display};

use testbed::Region;
use testbed::maas::MachineSummary;
use testbed::palette::{ClusterSummary, NodeSummary};

use crate::checks::{Check, Verdict};
use crate::differences::entries;

/// The workload annotations with which the simulated Palette marks its machines.
const CLUSTER_ANNOTATION: &str = "palette-cluster";
const POOL_ANNOTATION: &str = "palette-pool";
/// These packs reach a cluster only with new nodes, so they are part of a pending repave.
const NODE_PACKS: [&str; 2] = ["ubuntu-maas", "kubernetes"];

/// Work that Palette has not finished.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Task {
    /// The replacement or removal of a node, until Palette no longer lists the node.
    RemoveNode { uid: String, hostname: String },
    /// The removal of surplus nodes, which Palette may not have chosen yet.
    Shrink { pool: String, size: u64 },
    /// The release of a machine whose pool or cluster has been deleted.
    Release { hostname: String },
    /// The settings tell two installations of one pack apart.
    InstallPack { name: String, settings: String },
    /// Only the command that has caused a pending repave answers for it.
    ApproveRepave,
}

impl Display for Task {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::RemoveNode { hostname, .. } => write!(f, "{hostname} has yet to leave"),
            Self::Shrink { pool, size } => write!(f, "pool {pool} has yet to shrink to {size}"),
            Self::Release { hostname } => write!(f, "{hostname} is still allocated"),
            Self::InstallPack { name, .. } => write!(f, "pack {name} is still installing"),
            Self::ApproveRepave => f.write_str("its repave awaits approval"),
        }
    }
}

/// Tasks, each with the UID of its cluster.
type Tasks = BTreeSet<(String, Task)>;

/// A statement that nothing remains to do for a cluster or gateway.
pub(crate) struct Claim<'a> {
    /// Names the result or the plan in the evidence.
    pub(crate) source: &'a str,
    pub(crate) cluster: &'a str,
    /// The result or the plan, as the user reads it.
    pub(crate) text: &'a str,
    pub(crate) is_deletion: bool,
}

/// Whether a machine is allocated, and MAAS is not releasing it.
pub(crate) fn stays_allocated(machine: &MachineSummary) -> bool {
    machine.owner.is_some() && !["Releasing", "Disk erasing"].contains(&&*machine.status)
}

/// Whether a result or a plan tells the user that this machine may still be allocated.
pub(crate) fn discloses(text: &str, hostname: &str) -> bool {
    text.contains(hostname) || text.contains("not verified")
}

/// The tasks that one command answers for.
#[derive(Default)]
pub(crate) struct Duties {
    tasks: Tasks,
    /// The UID that each cluster's name stands for in this command. The cluster may have been deleted.
    uids: BTreeMap<String, String>,
}

/// The effect of a write, or of another person's action.
pub(crate) struct Effect {
    before: Tasks,
    after: Tasks,
    /// The name and UID of each cluster whose deletion it has started.
    deleted: Vec<(String, String)>,
}

impl Duties {
    pub(crate) fn update(&mut self, effect: &Effect, is_own: bool) {
        let Effect { before, after, .. } = effect;
        self.tasks.retain(|it| before.contains(it));

        // Another person's approval starts the replacements that this command has requested.
        let is_approved = |uid: &String| {
            let approval = (uid.clone(), Task::ApproveRepave);
            self.tasks.contains(&approval) && !after.contains(&approval)
        };
        let caused = after.difference(before).filter(|(uid, task)| {
            is_own || is_approved(uid) && matches!(task, Task::RemoveNode { .. })
        });
        let caused = Vec::from_iter(caused.cloned());
        self.tasks.extend(caused);
        self.tasks.retain(|it| after.contains(it));

        if is_own {
            self.uids.extend(effect.deleted.iter().cloned());
        }
    }
}

/// Follows the work on our users' clusters and gateways. Each `clusters` argument lists all of those that exist.
pub(crate) struct RemainingWork {
    region: Region,
    /// The UID of the latest cluster with each name.
    uids: BTreeMap<String, String>,
    /// The healthy nodes that must stay until the next change, by cluster UID, with the source of the claim.
    settled: BTreeMap<String, (String, Vec<NodeSummary>)>,
}

impl RemainingWork {
    pub(crate) const fn new(region: Region) -> Self {
        Self {
            region,
            uids: BTreeMap::new(),
            settled: BTreeMap::new(),
        }
    }

    /// Returns the duties of a command that starts now.
    pub(crate) fn duties(&self, clusters: &[ClusterSummary]) -> Duties {
        let mut tasks = open_tasks(clusters, &self.region.machines());
        tasks.retain(|(_, task)| *task != Task::ApproveRepave);
        Duties {
            tasks,
            uids: self.uids.clone(),
        }
    }

    /// Records a write or another person's action. Returns its effect, and the verdicts on the time since each claim.
    pub(crate) fn record_change(
        &mut self,
        before: &[ClusterSummary],
        after: &[ClusterSummary],
    ) -> (Effect, Vec<Verdict>) {
        let name_and_uid = |it: &ClusterSummary| (it.name.clone(), it.uid.clone());
        self.uids.extend(after.iter().map(name_and_uid));

        let is_deleted = |old: &&ClusterSummary| {
            let new = after.iter().find(|it| it.uid == old.uid);
            new.is_none_or(|it| it.state == "Deleting" && old.state != it.state)
        };
        let machines = self.region.machines();
        let effect = Effect {
            before: open_tasks(before, &machines),
            after: open_tasks(after, &machines),
            deleted: before.iter().filter(is_deleted).map(name_and_uid).collect(),
        };
        (effect, self.check_settled_nodes_stayed(before))
    }

    fn check_settled_nodes_stayed(&mut self, clusters: &[ClusterSummary]) -> Vec<Verdict> {
        let has_stayed = |node: &NodeSummary| {
            let mut nodes = clusters.iter().flat_map(|it| &it.nodes);
            nodes.any(|it| it.uid == node.uid)
        };
        let settled = std::mem::take(&mut self.settled).into_values();
        let verdicts = settled.map(|(source, nodes)| {
            let replaced = nodes.iter().find(|it| !has_stayed(it));
            Check::NothingRemains.forbids(
                replaced.map(|it| format!("Palette replaced {} after {source}", it.system_id)),
            )
        });
        verdicts.collect()
    }

    /// Judges a claim of the command that has these duties. Returns `None` if the cluster has never existed.
    pub(crate) fn check(
        &mut self,
        claim: &Claim<'_>,
        duties: &Duties,
        clusters: &[ClusterSummary],
    ) -> Option<Verdict> {
        let machines = self.region.machines();
        let mut remaining = if claim.is_deletion {
            let uid = duties.uids.get(claim.cluster)?;
            Vec::from_iter(machines_of(uid, &machines).map(release))
        } else {
            let cluster = clusters.iter().find(|it| it.name == claim.cluster)?;
            let mut open = tasks_of(cluster, &machines);
            if open.iter().all(|it| *it == Task::ApproveRepave) {
                self.record_settled_nodes(claim, cluster);
            }
            open.retain(|it| duties.tasks.contains(&(cluster.uid.clone(), it.clone())));
            open
        };
        remaining.retain(
            |task| !matches!(task, Task::Release { hostname } if discloses(claim.text, hostname)),
        );

        Some(Check::NothingRemains.requires(remaining.is_empty(), || {
            let tasks = Vec::from_iter(remaining.iter().map(Task::to_string)).join(", ");
            let Claim {
                source, cluster, ..
            } = claim;
            format!("{source} says that nothing remains for {cluster}, but {tasks}")
        }))
    }

    /// Palette replaces an unhealthy node without a request, so only the healthy nodes must stay.
    fn record_settled_nodes(&mut self, claim: &Claim<'_>, cluster: &ClusterSummary) {
        let is_healthy = |node: &&NodeSummary| {
            let machine = self.region.machine(&node.system_id);
            node.is_ready && machine.is_some_and(|it| it.power_state == "on")
        };
        if cluster.state != "Deleting" {
            let nodes = cluster.nodes.iter().filter(is_healthy).cloned().collect();
            self.settled
                .insert(cluster.uid.clone(), (claim.source.to_owned(), nodes));
        }
    }
}

fn open_tasks(clusters: &[ClusterSummary], machines: &[MachineSummary]) -> Tasks {
    let tasks = clusters.iter().flat_map(|cluster| {
        let tasks = tasks_of(cluster, machines).into_iter();
        tasks.map(|task| (cluster.uid.clone(), task))
    });
    tasks.collect()
}

fn tasks_of(cluster: &ClusterSummary, machines: &[MachineSummary]) -> Vec<Task> {
    let pools = &cluster.settings["pools"];
    let has_pool = |name: &str| cluster.state != "Deleting" && !pools[name].is_null();
    let unused = machines_of(&cluster.uid, machines).filter(|it| {
        !it.annotations
            .get(POOL_ANNOTATION)
            .is_some_and(|pool| has_pool(pool))
    });
    let mut tasks = Vec::from_iter(unused.map(release));

    let outdated = cluster.nodes.iter().filter(|it| it.is_outdated);
    let leaving = outdated.chain(&cluster.leaving_nodes);
    tasks.extend(leaving.filter(|it| has_pool(&it.pool)).map(|node| {
        let machine = machines.iter().find(|it| it.system_id == node.system_id);
        Task::RemoveNode {
            uid: node.uid.clone(),
            hostname: machine.map_or(&node.system_id, |it| &it.hostname).clone(),
        }
    }));

    tasks.extend(entries(pools).filter_map(|(pool, settings)| {
        let nodes = cluster.nodes.iter().chain(&cluster.leaving_nodes);
        let current = nodes.filter(|it| it.pool == *pool && !it.is_outdated);
        let size = settings["size"].as_u64()?;
        (current.count() as u64 > size).then(|| Task::Shrink {
            pool: pool.clone(),
            size,
        })
    }));

    let packs = entries(&cluster.settings["profiles"]).flat_map(|(_, it)| entries(&it["packs"]));
    let awaits_approval = |name: &str| cluster.is_repave_pending && NODE_PACKS.contains(&name);
    let installing =
        packs.filter(|(name, _)| cluster.installing_packs.contains(name) && !awaits_approval(name));
    tasks.extend(installing.map(|(name, settings)| Task::InstallPack {
        name: name.clone(),
        settings: settings.to_string(),
    }));

    tasks.extend(cluster.is_repave_pending.then_some(Task::ApproveRepave));
    tasks
}

/// Returns the machines that stay allocated to a cluster.
fn machines_of<'a>(
    uid: &'a String,
    machines: &'a [MachineSummary],
) -> impl Iterator<Item = &'a MachineSummary> {
    let allocated = machines.iter().filter(|it| stays_allocated(it));
    allocated.filter(move |it| it.annotations.get(CLUSTER_ANNOTATION) == Some(uid))
}

fn release(machine: &MachineSummary) -> Task {
    Task::Release {
        hostname: machine.hostname.clone(),
    }
}
