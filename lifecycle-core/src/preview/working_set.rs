//! Keeps the simulated world small, so that a decision costs the same in a pool of any size.
//!
//! The rules cannot tell most nodes of a large pool apart, except by age, and they always remove the oldest first. So
//! only the first few nodes of each such group stay in the world, and the last of them stands for the others in every
//! count. Free machines are treated likewise, in allocation order. The decisions are those of the complete world, which
//! `tests/it/large_pools.rs` checks.
use super::parked_pools::{IdlePool, ParkedPools, idle_pools};
use crate::fleet::capacity::is_free;
use crate::fleet::returning::total_disk_gb;
use crate::fleet::{Cluster, Fleet, NodeView, OmittedNodes, Pool, SyntheticSpecs};
use crate::planner::decide::{ExplainLevel, decide_at_level};
use crate::planner::free_machines::{MachinePreferenceKey, machine_preference_key};
use crate::prelude::*;
use crate::{
    Action, Decision, DiagnosticCode, Erase, Machine, Millis, Node, Planner, Verb, Version, World,
    cluster_pool_key, ms_of,
};

/// Worlds with fewer machines are simulated whole.
const MIN_MACHINES_FOR_OMISSION: usize = 24;
/// Number of drains, and of allocations, that may happen between two refills.
const ACTIONS_BETWEEN_REFILLS: u32 = 2;

/// Everything that the rules can see of a machine, apart from its rank.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct MachineGroup {
    zone: String,
    /// The kinds of pool that the machine fits.
    fits: BTreeSet<usize>,
    /// Its failure domains within the zone.
    domains: BTreeSet<(usize, String)>,
}

/// Numbers the kinds of pool and the groups of machines. Neither changes during a simulation.
#[derive(Default)]
struct GroupIndex {
    /// Keyed by `cluster/pool`.
    kinds: BTreeMap<String, usize>,
    /// Indexes into `machines`, by system ID.
    of_machine: BTreeMap<String, usize>,
    machines: Vec<MachineGroup>,
}

impl GroupIndex {
    fn new(world: &World) -> Self {
        let synthetic = SyntheticSpecs::new(world);
        let fleet = Fleet::new(world, &synthetic, Planner::Engine);
        let pools = fleet.clusters.iter().flat_map(|cluster| &cluster.pools);
        let mut groups = Self {
            kinds: pools.map(|pool| (pool.key.clone(), pool.kind)).collect(),
            ..Self::default()
        };

        let mut numbers = BTreeMap::new();
        for machine in &world.observed.machines {
            let kinds = || fleet.kinds.iter().enumerate();
            let group = MachineGroup {
                zone: machine.zone.clone(),
                fits: kinds()
                    .filter(|(_, pool)| machine.fits(pool))
                    .map(|(kind, _)| kind)
                    .collect(),
                domains: kinds()
                    .filter_map(|(kind, pool)| {
                        Some((kind, pool.machine_failure_domain(machine).1?.to_owned()))
                    })
                    .collect(),
            };
            let number = numbers.entry(group).or_insert_with_key(|group| {
                groups.machines.push(group.clone());
                groups.machines.len() - 1
            });
            groups.of_machine.insert(machine.system_id.clone(), *number);
        }

        groups
    }
}

/// Everything that the rules can see of an idle node in a pool, apart from its age.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct NodeGroup {
    machine: usize,
    up_to_date: bool,
    revision: Option<String>,
    version: Option<Version>,
    /// The storage size, if it determines how long a release takes.
    erased_gb: Option<u32>,
}

#[derive(Default)]
struct IdleNodes {
    by_age: BTreeMap<(Millis, String), Box<(Node, Machine)>>,
    /// Number of nodes that stay in the world before the one that stands for the others.
    window: usize,
    /// The size of the group at the last refill.
    total: usize,
    /// The name of the node that stands for the others.
    representative: Option<String>,
}

type MachinesByRank = BTreeMap<(MachinePreferenceKey, String), Box<Machine>>;

/// The idle pools, idle nodes and free machines that have been taken out of a simulated world.
#[derive(Default)]
pub(super) struct WorkingSet {
    planner: Planner,
    is_enabled: bool,
    groups: GroupIndex,
    /// Keyed by `cluster/pool`.
    nodes: BTreeMap<String, BTreeMap<NodeGroup, IdleNodes>>,
    free: BTreeMap<usize, MachinesByRank>,
    parked: ParkedPools,
    omitted: OmittedNodes,
    /// The nodes of the latest actions. The engine's memory learns of their change only in the next decision.
    changed: BTreeSet<String>,
    /// Drains and allocations since the last refill. `None` before the first one.
    used: Option<(u32, u32)>,
    /// Whether one more free machine could have changed any decision so far.
    could_use_spare_machine: bool,
}

/// What [`WorkingSet::take_idle_nodes_and_machines`] learned about the world.
struct IdleScanResult {
    /// The keys of the pools that have nodes, but no spec.
    removed_pools: Vec<String>,
    idle_pools: Vec<IdlePool>,
    /// How many free machines of each group must return.
    free_window: usize,
}

impl WorkingSet {
    pub(super) fn new(world: &World, planner: Planner) -> Self {
        let is_enabled = planner == Planner::Engine
            && world.observed.machines.len() >= MIN_MACHINES_FOR_OMISSION;
        let groups = if is_enabled {
            GroupIndex::new(world)
        } else {
            GroupIndex::default()
        };
        Self {
            planner,
            is_enabled,
            groups,
            ..Self::default()
        }
    }

    pub(super) const fn parked_node_count(&self) -> u32 {
        self.parked.node_count()
    }

    /// Whether the simulation would have been the same with one more machine like the others.
    pub(super) fn is_spare_machine_useless(&self) -> bool {
        !self.could_use_spare_machine && self.groups.machines.len() == 1
    }

    /// Returns the decision for the complete world. If an attempt reaches something omitted, it is repeated with more.
    pub(super) fn decide(&mut self, world: &mut World, level: ExplainLevel) -> Decision {
        loop {
            let (decision, notes) = decide_at_level(self.planner, world, &self.omitted, level);
            self.could_use_spare_machine |= notes.could_use_spare_machine;
            let missed = self.parked.pools_to_unpark(
                &decision,
                &notes.turns,
                world.policy.max_pools_rolling,
            );
            if missed.is_empty() && !self.widen_exhausted_windows(&decision.actions) {
                return decision;
            }
            if !missed.is_empty() {
                let survey = self.take_idle_nodes_and_machines(world);
                self.parked.unpark(world, &missed);
                self.restore_first_of_each_group(world, &survey, |group| group.window);
            }
            let survey = self.take_idle_nodes_and_machines(world);
            self.restore_first_of_each_group(world, &survey, |group| group.window);
        }
    }

    /// Doubles the window of each group whose representative is acted on. Returns whether there is one.
    fn widen_exhausted_windows(&mut self, actions: &[Action]) -> bool {
        let mut is_exhausted = false;
        for action in actions.iter().filter(|_| !self.omitted.is_empty()) {
            let Some(node) = action.node() else {
                continue;
            };
            let key = cluster_pool_key(
                action.cluster().unwrap_or_default(),
                action.pool().unwrap_or_default(),
            );
            let groups = self
                .nodes
                .get_mut(&key)
                .into_iter()
                .flat_map(BTreeMap::values_mut);
            for group in groups.filter(|group| group.representative.as_deref() == Some(node)) {
                group.window = 2 * group.window + 1;
                is_exhausted = true;
            }
        }
        is_exhausted
    }

    /// Prepares the world for the next decision. Call it after executing the actions of a decision.
    pub(super) fn prepare_next_decision(&mut self, world: &mut World, actions: &[Action]) {
        if !self.is_enabled {
            return;
        }

        self.changed = actions
            .iter()
            .filter_map(Action::node)
            .map(str::to_owned)
            .collect();
        self.parked.record_actions(actions);
        if let Some((drains, allocations)) = &mut self.used {
            for action in actions {
                *drains += u32::from(matches!(action.verb, Verb::Drain { .. }));
                *allocations += u32::from(matches!(action.verb, Verb::Allocate { .. }));
            }
        }

        if self
            .used
            .is_none_or(|(drains, allocations)| drains.max(allocations) > ACTIONS_BETWEEN_REFILLS)
        {
            self.used = Some((0, 0));
            let mut survey = self.take_idle_nodes_and_machines(world);
            self.parked
                .park(world, core::mem::take(&mut survey.idle_pools));
            // Shrink a group's window (the nodes that stay in the world) if few of its nodes were used.
            self.restore_first_of_each_group(world, &survey, |group| {
                let used = group.total.saturating_sub(group.by_age.len());
                group.window.min((2 * used).max(group.window.div_ceil(2)))
            });
        }
    }

    /// Makes the world complete again.
    pub(super) fn restore_full_world(&mut self, world: &mut World) {
        self.parked.unpark(world, &self.parked.pool_names());
        self.omitted.clear();
        let observed = &mut world.observed;
        let groups = core::mem::take(&mut self.nodes)
            .into_values()
            .flat_map(BTreeMap::into_values);
        for entry in groups.flat_map(|group| group.by_age.into_values()) {
            observed.nodes.push(entry.0);
            observed.machines.push(entry.1);
        }
        let free = core::mem::take(&mut self.free)
            .into_values()
            .flat_map(BTreeMap::into_values);
        observed.machines.extend(free.map(|machine| *machine));
        observed.sort();
    }

    /// Takes all idle nodes and free machines out of the world.
    fn take_idle_nodes_and_machines(&mut self, world: &mut World) -> IdleScanResult {
        let synthetic = SyntheticSpecs::new(world);
        let fleet = Fleet::with_omitted_nodes(world, &synthetic, Planner::Engine, &self.omitted);
        let mut survey = IdleScanResult {
            removed_pools: Vec::new(),
            idle_pools: Vec::new(),
            free_window: free_machines_to_keep(&fleet),
        };

        let mut idle = BTreeMap::new();
        // Inconsistent input, such as a duplicate ID, must reach the rules as it is.
        if fleet.diagnostics.iter().any(|diagnostic| {
            matches!(
                diagnostic.code,
                DiagnosticCode::DuplicateId | DiagnosticCode::MachineOwnedTwice
            )
        }) {
            return survey;
        }

        for cluster in &fleet.clusters {
            let declared: BTreeSet<_> = cluster.spec.pools().map(|pool| &pool.id).collect();
            for pool in cluster.workers() {
                if !declared.contains(&pool.spec.id) {
                    survey.removed_pools.push(pool.key.clone());
                }
                let nodes = pool
                    .nodes
                    .iter()
                    .filter(|node| has_idle_nodes(cluster) && !self.changed.contains(node.id));
                idle.extend(nodes.filter_map(|node| {
                    let group = group_if_idle(&fleet, cluster, pool, node, &self.groups)?;
                    Some((
                        node.system_id()?.to_owned(),
                        (group, cluster.id.to_owned(), node.id.to_owned()),
                    ))
                }));
            }
        }

        survey.idle_pools = idle_pools(&fleet, &self.groups.kinds, |pool| {
            pool.nodes
                .iter()
                .all(|node| node.system_id().is_some_and(|id| idle.contains_key(id)))
        });

        let referenced: BTreeSet<_> = world
            .observed
            .nodes
            .iter()
            .filter_map(|node| node.system_id.as_ref())
            .collect();
        let free = fleet.index.ready.iter().filter(|machine| {
            is_free(&fleet, &world.memory, machine)
                && has_no_history(&fleet, machine)
                && !referenced.contains(&machine.system_id)
        });
        let free: BTreeMap<_, _> = free
            .filter_map(|machine| self.groups.of_machine.get_key_value(&machine.system_id))
            .collect();
        drop(fleet);

        let observed = &mut world.observed;
        let is_idle = |node: &mut Node| {
            let entry = node.system_id.as_ref().and_then(|id| idle.get(id));
            entry.is_some_and(|(_, cluster, id)| (cluster, id) == (&node.cluster, &node.id))
        };
        let nodes = observed.nodes.extract_if(.., is_idle);
        let mut nodes: BTreeMap<_, _> = nodes
            .filter_map(|node| Some((node.system_id.clone()?, Box::new(node))))
            .collect();

        for machine in core::mem::take(&mut observed.machines) {
            let id = &machine.system_id;
            if let Some(((group, ..), node)) = idle.remove(id).zip(nodes.remove(id)) {
                let pool = self
                    .nodes
                    .entry(cluster_pool_key(&node.cluster, &node.pool))
                    .or_default();
                let age = (node.created_ms, node.id.clone());
                pool.entry(group)
                    .or_default()
                    .by_age
                    .insert(age, Box::new((*node, machine)));
            } else if let Some(group) = free.get(id) {
                let rank = (machine_preference_key(&machine), id.clone());
                self.free
                    .entry(**group)
                    .or_default()
                    .insert(rank, Box::new(machine));
            } else {
                observed.machines.push(machine);
            }
        }

        survey
    }

    /// Returns the first nodes and free machines of each group to the world, except those of parked pools.
    fn restore_first_of_each_group(
        &mut self,
        world: &mut World,
        survey: &IdleScanResult,
        window: fn(&IdleNodes) -> usize,
    ) {
        let pools = world
            .desired
            .pools()
            .map(|(cluster, pool)| cluster_pool_key(cluster, &pool.id));
        let pools: BTreeSet<_> = pools.chain(survey.removed_pools.iter().cloned()).collect();

        let observed = &mut world.observed;
        self.omitted.clear();
        for key in &pools {
            for group in self
                .nodes
                .get_mut(key)
                .into_iter()
                .flat_map(BTreeMap::values_mut)
            {
                group.window = window(group);
                group.total = group.by_age.len();
                for (_, entry) in
                    core::iter::from_fn(|| group.by_age.pop_first()).take(group.window + 1)
                {
                    observed.nodes.push(entry.0);
                    observed.machines.push(entry.1);
                }

                let last = if group.by_age.is_empty() {
                    None
                } else {
                    observed.nodes.last()
                };
                group.representative = last.map(|node| node.id.clone());
                self.omitted.extend(
                    last.and_then(|node| {
                        Some((node.system_id.clone()?, to_u32(group.by_age.len())))
                    }),
                );
            }
        }

        let kinds: BTreeSet<_> = pools
            .iter()
            .filter_map(|key| self.groups.kinds.get(key).copied())
            .collect();
        self.free.retain(|group, machines| {
            if self.parked.node_count() == 0
                || !self.groups.machines[*group].fits.is_disjoint(&kinds)
            {
                let first = core::iter::from_fn(|| machines.pop_first()).take(survey.free_window);
                observed.machines.extend(first.map(|(_, machine)| *machine));
            }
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
    groups: &GroupIndex,
) -> Option<NodeGroup> {
    let node = view.observed?;
    let machine = view.machine?;
    let spec = pool.spec;
    let is_idle = view.avail
        && view.left_alone.is_none()
        && !view.pending
        && !view.is_maintenance_requested
        && node.must_go.is_none()
        && !node.facts.release_held
        && node.endpoint_attached != Some(false)
        && (spec.inplace_revision.is_none() || spec.inplace_revision == node.inplace_revision)
        && view
            .joined_ms?
            .saturating_add(ms_of(spec.node_repave_interval_s))
            <= fleet.index.now
        && cluster.etcd.member_of(view.id).is_none()
        && fleet.index.node_memory(cluster.id, view.id).is_none()
        && has_no_history(fleet, machine);

    let group = *groups.of_machine.get(&machine.system_id)?;
    is_idle.then(|| NodeGroup {
        revision: node.revision.clone(),
        version: node.k8s_version,
        up_to_date: view.up_to_date,
        erased_gb: [spec.erase, fleet.index.policy.region_erase]
            .contains(&Erase::Secure)
            .then(|| total_disk_gb(machine)),
        machine: group,
    })
}

/// Returns more free machines than the rules can allocate or reserve before the next refill.
fn free_machines_to_keep(fleet: &Fleet<'_>) -> usize {
    let pools = || fleet.clusters.iter().flat_map(|cluster| &cluster.pools);
    // A new cluster reserves all of its machines. That matters only before it starts, or if anything competes for them.
    let is_alone = fleet.clusters.len() == 1 && fleet.index.subnets.is_empty();
    let reserves = |cluster: &Cluster<'_>| {
        cluster.provisioned_ms.is_none()
            && !(is_alone
                && cluster.has_started_provisioning()
                && cluster.control_plane_pool().is_none())
    };

    let mut missing = pools()
        .map(|pool| {
            pool.size
                .saturating_sub(pool.avail)
                .saturating_add(ACTIONS_BETWEEN_REFILLS)
        })
        .fold(0, u32::saturating_add);
    if !fleet.clusters.iter().any(reserves) {
        missing = missing.min(fleet.index.policy.max_concurrent_deploys);
    }

    let surge = pools()
        .map(Pool::max_parallel_replacements)
        .fold(0, u32::saturating_add)
        .min(fleet.index.policy.max_concurrent_deploys);

    // A node that is removed first needs a free machine, unless its own can be deployed again.
    let needs_other_machines = |pool: &&Pool<'_>| {
        let mut outdated = pool.nodes.iter().filter(|node| node.outdated);
        pool.unavailable > 0
            && outdated.any(|node| {
                node.machine.is_none_or(|machine| {
                    !machine.fits(pool.spec) || !has_no_history(fleet, machine)
                })
            })
    };
    let replacements = pools()
        .filter(needs_other_machines)
        .map(Pool::max_parallel_replacements);

    to_usize(
        replacements
            .chain([missing, surge, ACTIONS_BETWEEN_REFILLS])
            .fold(0, u32::saturating_add),
    )
}
