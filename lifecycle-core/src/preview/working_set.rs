//! Keeps the simulated world small, so that a decision costs the same in a pool of any size.
//!
//! The rules cannot tell most nodes of a large pool apart, except by age, and they always remove the oldest first. So
//! only the first few nodes of each such group stay in the world, and the last of them stands for the others in every
//! count. Free machines are treated likewise, in allocation order. The decisions are those of the complete world, which
//! `tests/it/large_pools.rs` checks.
use crate::fleet::capacity::is_free;
use crate::fleet::returning::total_gb;
use crate::fleet::{Cluster, Fleet, NodeView, OmittedNodes, Pool, SyntheticSpecs};
use crate::planner::allocator::{Preference, preference};
use crate::prelude::*;
use crate::{
    Action, DiagnosticCode, Erase, Machine, Millis, Node, Planner, Verb, Version, World, ms_of,
};

/// Worlds with fewer machines are simulated whole.
const MIN_MACHINES: usize = 24;
/// Number of drains, and of allocations, that may happen between two refills.
const SLACK: u32 = 2;

/// Everything that the rules can see of a machine, apart from its rank.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct MachineGroup {
    zone: String,
    /// For each kind of pool: whether the machine fits, and its failure domain within the zone.
    by_kind: Vec<(bool, Option<String>)>,
}

impl MachineGroup {
    fn new(fleet: &Fleet<'_>, machine: &Machine) -> Self {
        let kinds = fleet.kinds.iter();
        let by_kind =
            kinds.map(|pool| (machine.fits(pool), pool.place(machine).1.map(str::to_owned)));
        Self {
            zone: machine.zone.clone(),
            by_kind: by_kind.collect(),
        }
    }
}

/// Everything that the rules can see of an idle node, apart from its age.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct NodeGroup {
    pool: String,
    /// Number of the group's nodes that stay in the world.
    window: usize,
    revision: Option<String>,
    version: Option<Version>,
    up_to_date: bool,
    /// The storage size, if it determines how long a release takes.
    erased_gb: Option<u32>,
    machine: MachineGroup,
}

type NodesByAge = BTreeMap<(Millis, String), Box<(Node, Machine)>>;
type MachinesByRank = BTreeMap<(Preference, String), Box<Machine>>;

/// The idle nodes and free machines that have been taken out of a simulated world.
#[derive(Default)]
pub(super) struct WorkingSet {
    is_enabled: bool,
    nodes: BTreeMap<NodeGroup, NodesByAge>,
    free: BTreeMap<MachineGroup, MachinesByRank>,
    omitted: OmittedNodes,
    /// Drains and allocations since the last refill. `None` before the first one.
    used: Option<(u32, u32)>,
}

impl WorkingSet {
    pub(super) fn new(world: &World, planner: Planner) -> Self {
        Self {
            is_enabled: planner == Planner::Engine && world.observed.machines.len() >= MIN_MACHINES,
            ..Self::default()
        }
    }

    pub(super) const fn omitted(&self) -> &OmittedNodes {
        &self.omitted
    }

    /// Prepares the world for the next decision. Call it after executing the actions of a decision.
    pub(super) fn update(&mut self, world: &mut World, actions: &[Action]) {
        if let Some((drains, allocations)) = &mut self.used {
            for action in actions {
                *drains += u32::from(matches!(action.verb, Verb::Drain { .. }));
                *allocations += u32::from(matches!(action.verb, Verb::Allocate { .. }));
            }
        }
        if self.is_enabled
            && self
                .used
                .is_none_or(|(drains, allocations)| drains.max(allocations) > SLACK)
        {
            self.used = Some((0, 0));
            let free_window = self.take_idle(world, actions);
            self.put_back(world, |group| group.window, free_window);
        }
    }

    /// Makes the world complete again.
    pub(super) fn restore(&mut self, world: &mut World) {
        self.put_back(world, |_| usize::MAX, usize::MAX);
    }

    /// Takes all idle nodes and free machines out of the world. Returns how many free machines of each group must return.
    fn take_idle(&mut self, world: &mut World, actions: &[Action]) -> usize {
        let synthetic = SyntheticSpecs::new(world);
        let fleet = Fleet::with_omitted(world, &synthetic, Planner::Engine, &self.omitted);
        let free_window = free_window(&fleet);
        // Inconsistent input, such as a duplicate ID, must reach the rules as it is.
        if fleet.diagnostics.iter().any(|it| {
            matches!(
                it.code,
                DiagnosticCode::DuplicateId | DiagnosticCode::MachineOwnedTwice
            )
        }) {
            return free_window;
        }
        // The engine's memory learns of a change to a node only in the next decision.
        let changed: BTreeSet<&str> = actions.iter().filter_map(Action::node).collect();
        let mut idle = BTreeMap::new();
        for cluster in fleet.clusters.iter().filter(|it| has_idle_nodes(it)) {
            for pool in cluster.workers() {
                let nodes = pool.nodes.iter().filter(|it| !changed.contains(it.id));
                idle.extend(nodes.filter_map(|it| {
                    let group = group_if_idle(&fleet, cluster, pool, it)?;
                    Some((
                        it.system_id()?.to_owned(),
                        (group, cluster.id.to_owned(), it.id.to_owned()),
                    ))
                }));
            }
        }
        let nodes = world.observed.nodes.iter();
        let referenced: BTreeSet<&String> = nodes.filter_map(|it| it.system_id.as_ref()).collect();
        let free = fleet.index.ready.iter().filter(|it| {
            is_free(&fleet, &world.memory, it)
                && has_no_history(&fleet, it)
                && !referenced.contains(&it.system_id)
        });
        let free = free.map(|it| (it.system_id.clone(), MachineGroup::new(&fleet, it)));
        let mut free: BTreeMap<String, MachineGroup> = free.collect();
        drop(fleet);

        let observed = &mut world.observed;
        let is_idle = |node: &mut Node| {
            let entry = node.system_id.as_ref().and_then(|id| idle.get(id));
            entry.is_some_and(|(_, cluster, id)| (cluster, id) == (&node.cluster, &node.id))
        };
        let nodes = observed.nodes.extract_if(.., is_idle);
        let mut nodes: BTreeMap<String, Node> = nodes
            .filter_map(|it| Some((it.system_id.clone()?, it)))
            .collect();
        for machine in core::mem::take(&mut observed.machines) {
            let id = &machine.system_id;
            if let Some(((group, ..), node)) = idle.remove(id).zip(nodes.remove(id)) {
                let age = (node.created_ms, node.id.clone());
                self.nodes
                    .entry(group)
                    .or_default()
                    .insert(age, Box::new((node, machine)));
            } else if let Some(group) = free.remove(id) {
                let rank = (preference(&machine), id.clone());
                self.free
                    .entry(group)
                    .or_default()
                    .insert(rank, Box::new(machine));
            } else {
                observed.machines.push(machine);
            }
        }
        free_window
    }

    /// Returns the first nodes and free machines of each group to the world.
    fn put_back(
        &mut self,
        world: &mut World,
        node_window: fn(&NodeGroup) -> usize,
        free_window: usize,
    ) {
        let observed = &mut world.observed;
        self.omitted.clear();
        self.nodes.retain(|group, nodes| {
            for (_, entry) in core::iter::from_fn(|| nodes.pop_first()).take(node_window(group)) {
                observed.nodes.push(entry.0);
                observed.machines.push(entry.1);
            }
            if let Some(last) = observed.machines.last().filter(|_| !nodes.is_empty()) {
                self.omitted
                    .insert(last.system_id.clone(), to_u32(nodes.len()));
            }
            !nodes.is_empty()
        });
        self.free.retain(|_, machines| {
            let first = core::iter::from_fn(|| machines.pop_first()).take(free_window);
            observed.machines.extend(first.map(|(_, machine)| *machine));
            !machines.is_empty()
        });
        observed.sort();
    }
}

fn has_idle_nodes(cluster: &Cluster<'_>) -> bool {
    let spec = cluster.spec;
    let is_ending = spec
        .delete_requested_ms
        .or(spec.abort_requested_ms)
        .is_some()
        || cluster.record.is_deleted();
    !is_ending && !cluster.is_palette && !cluster.is_observation_incomplete()
}

fn has_no_history(fleet: &Fleet<'_>, machine: &Machine) -> bool {
    machine.excluded.is_none() && fleet.index.machine_memory(machine).is_none()
}

/// Returns the node's group, unless a rule may single the node out.
fn group_if_idle(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    pool: &Pool<'_>,
    view: &NodeView<'_>,
) -> Option<NodeGroup> {
    let (node, machine, spec) = (view.observed?, view.machine?, pool.spec);
    let is_idle = view.avail
        && view.left_alone.is_none()
        && !view.pending
        && !view.is_maintenance_requested
        && node.must_go.is_none()
        && node.endpoint_attached != Some(false)
        && (spec.inplace_revision.is_none() || spec.inplace_revision == node.inplace_revision)
        && view
            .joined_ms?
            .saturating_add(ms_of(spec.node_repave_interval_s))
            <= fleet.index.now
        && cluster.etcd.member_of(view.id).is_none()
        && fleet.index.node_memory(cluster.id, view.id).is_none()
        && has_no_history(fleet, machine);
    is_idle.then(|| NodeGroup {
        pool: pool.key.clone(),
        // One decision drains at most `parallel` nodes of a pool. The last node must outlast the next refill.
        window: to_usize(pool.parallel().saturating_add(SLACK + 1)),
        revision: node.revision.clone(),
        version: node.k8s_version,
        up_to_date: view.up_to_date,
        erased_gb: (spec.erase == Erase::Secure).then(|| total_gb(machine)),
        machine: MachineGroup::new(fleet, machine),
    })
}

/// Returns more free machines than the rules can allocate or reserve before the next refill.
fn free_window(fleet: &Fleet<'_>) -> usize {
    let pools = || fleet.clusters.iter().flat_map(|cluster| &cluster.pools);
    // A new cluster reserves all of its machines. That matters only before it starts, or if anything competes for them.
    let is_alone = fleet.clusters.len() == 1 && fleet.index.subnets.is_empty();
    let reserves = |it: &Cluster<'_>| {
        it.provisioned_ms.is_none() && !(is_alone && it.is_started() && it.cp().is_none())
    };
    let mut missing = pools()
        .map(|pool| pool.size.saturating_sub(pool.avail).saturating_add(SLACK))
        .fold(0, u32::saturating_add);
    if !fleet.clusters.iter().any(reserves) {
        missing = missing.min(fleet.index.policy.max_concurrent_deploys);
    }
    to_usize(
        missing
            .saturating_add(pools().map(Pool::parallel).fold(0, u32::saturating_add))
            .saturating_add(SLACK),
    )
}
