//! What an operation would do to machines. The printed plan, the saved plan and the gate all read this one value.

use std::collections::{BTreeMap, BTreeSet};

use crate::plan::digest::{DigestKey, DocumentDigest};
use crate::plan::operation_plan::{AffectedResource, OperationPlan};
use crate::plan::settings::PlannedSettings;
use crate::status::{ObservedMachine, count};
use crate::{ObservedNode, ResourceKind};

/// Why a machine goes down.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    /// A new node takes its place, because its settings or its zone change.
    Replacement,
    /// Its pool shrinks or is deleted.
    Removal,
    /// The back end has accepted an earlier request, and continues whether or not this operation starts.
    EarlierRequest,
    /// It has failed, or an operator has removed it by name.
    Repair,
    /// It is restarted or tested, and returns.
    Restart,
    /// It has been allocated, but is not in service.
    Unfinished,
}

impl Cause {
    /// Returns whether a machine counts towards `max_lost`.
    const fn is_loss(self) -> bool {
        matches!(
            self,
            Self::Replacement | Self::Removal | Self::EarlierRequest
        )
    }
}

/// A machine that an operation may take down.
#[derive(Clone, Debug)]
pub(crate) struct Target {
    /// Its entry in a saved plan.
    pub(crate) resource: AffectedResource,
    /// Absent for a node whose machine is unknown.
    pub(crate) system_id: Option<String>,
    pub(crate) hostname: String,
    is_deleting: bool,
    /// Whether it is a cluster's node that has not joined yet. The back end may try another machine at any time.
    pub(super) is_joining: bool,
}

impl Target {
    /// Returns a member of a machine pool, whose entry has its system ID.
    pub(crate) fn of_member(resource: AffectedResource) -> Self {
        Self {
            system_id: Some(resource.uid.clone()),
            hostname: resource.name.clone(),
            is_deleting: false,
            is_joining: false,
            resource,
        }
    }

    /// Returns the machines of these nodes. A node without a name never had a machine, and is omitted.
    pub(crate) fn of_nodes<'a>(
        nodes: impl IntoIterator<Item = &'a ObservedNode>,
        machines: &[ObservedMachine],
    ) -> Vec<Self> {
        let named = nodes.into_iter().filter(|node| !node.name.is_empty());
        named.map(|node| Self::of_node(node, machines)).collect()
    }

    pub(crate) fn of_node(node: &ObservedNode, machines: &[ObservedMachine]) -> Self {
        let machine = machines
            .iter()
            .find(|machine| node.runs_on(&machine.system_id, &machine.hostname));
        let system_id = match machine {
            // Another user may have the machine by now.
            Some(machine) if machine.back => None,
            Some(machine) => Some(machine.system_id.clone()),
            None => node.system_id.clone(),
        };

        Self {
            resource: AffectedResource {
                pool: Some(node.pool.clone()),
                ..AffectedResource::new(ResourceKind::Machine, &node.name, &node.uid)
            },
            system_id,
            hostname: machine
                .map_or(&node.name, |machine| &machine.hostname)
                .clone(),
            is_deleting: node.is_deleting(),
            is_joining: !node.has_joined() && !node.is_deleting(),
        }
    }

    pub(crate) fn pool(&self) -> &str {
        self.resource.pool.as_deref().unwrap_or_default()
    }
}

/// Machines that go down for one reason.
#[derive(Clone, Debug)]
pub(crate) struct Takedown {
    pub(crate) cause: Cause,
    pub(crate) machines: Vec<Target>,
    /// How many of the machines the back end chooses. `None` if all of them go down.
    pub(crate) chosen: Option<u32>,
    /// Whether each machine that goes down gets a successor.
    pub(crate) has_successors: bool,
}

/// The nodes of a pool, or of a part that the back end scales on its own, and the size that the operation requests.
#[derive(Default)]
pub(crate) struct PoolChange<'a> {
    pub(crate) pool: &'a str,
    /// Each node, with the cause of its replacement if it is replaced.
    pub(crate) nodes: Vec<(Target, Option<Cause>)>,
    /// The size that the back end has been asked for so far.
    pub(crate) requested: u32,
    pub(crate) size: u32,
    /// The names of the nodes that the back end removes before any other.
    pub(crate) removed_first: BTreeSet<String>,
    /// The number of surplus nodes that another part of the pool gains.
    pub(crate) moved: u32,
}

impl PoolChange<'_> {
    const fn surplus(&self) -> u32 {
        self.requested.saturating_sub(self.size)
    }

    /// The back end chooses freely, unless `removed_first` names enough nodes.
    fn may_be_surplus(&self, node: &Target) -> bool {
        let is_named = self.removed_first.contains(&node.resource.name);
        self.surplus() > 0 && (is_named || count(self.removed_first.iter()) < self.surplus())
    }

    const fn is_surplus_moved(&self) -> bool {
        self.moved > 0 && self.moved >= self.surplus()
    }

    const fn cause_of_surplus(&self) -> Cause {
        if self.surplus() == 0 {
            Cause::EarlierRequest
        } else if self.moved > 0 {
            Cause::Replacement
        } else {
            Cause::Removal
        }
    }
}

/// The numbers of nodes, by pool, that the back end removes and adds to reach the size that it was asked for earlier.
/// They change at each step of a rolling update.
#[derive(Clone, Debug, Default)]
pub(super) struct Unrequested {
    pub(super) removals: BTreeMap<String, u32>,
    pub(super) allocations: BTreeMap<String, u32>,
}

/// The machines that an operation takes down and allocates.
#[derive(Clone, Debug)]
pub(crate) struct Effect {
    /// The rest of the saved plan: its target and allocations, and deleted resources other than machines.
    pub(crate) base: OperationPlan,
    pub(crate) settings: PlannedSettings,
    /// The fingerprints of the other versions of a pools document that its members record. MAAS does not store the pools'
    /// settings, so a new fingerprint is the only sign that another user has changed them.
    pub(crate) other_documents: BTreeSet<String>,
    /// Whether machine pools have any member. They have no UID that could show their deletion.
    pub(crate) has_members: bool,
    /// Absent if the servers offer no key for the plan's digests.
    pub(super) key: Option<DigestKey>,
    /// The fingerprint of the document in saved plans without a key, if it can differ from that in `base`.
    pub(super) former_fingerprint: Option<DocumentDigest>,
    /// An error for each field of the document that has a mask in place of a secret.
    pub(crate) masks: Vec<crate::Problem>,
    pub(super) takedowns: Vec<Takedown>,
    pub(super) unrequested: Unrequested,
    /// The size that each pool has been asked for, if this operation removes all its nodes.
    pub(super) emptied_pools: BTreeMap<String, u32>,
    /// The pools in which this operation replaces nodes.
    replaced_pools: BTreeSet<String>,
    /// The pools for which this operation, and not only an earlier request, makes the back end allocate machines.
    allocating_pools: BTreeSet<String>,
    /// The pools that the document no longer has.
    dropped_pools: BTreeSet<String>,
}

impl Effect {
    pub(crate) fn new(base: OperationPlan) -> Self {
        Self {
            base,
            settings: PlannedSettings::default(),
            other_documents: BTreeSet::new(),
            has_members: false,
            key: None,
            former_fingerprint: None,
            masks: Vec::new(),
            unrequested: Unrequested::default(),
            emptied_pools: BTreeMap::new(),
            takedowns: Vec::new(),
            replaced_pools: BTreeSet::new(),
            allocating_pools: BTreeSet::new(),
            dropped_pools: BTreeSet::new(),
        }
    }

    /// Adds machines that all go down.
    pub(crate) fn add_machines(&mut self, machines: Vec<Target>, cause: Cause) {
        self.add_takedown(Takedown {
            cause,
            machines,
            chosen: None,
            has_successors: false,
        });
    }

    fn add_takedown(&mut self, takedown: Takedown) {
        if takedown.cause == Cause::Replacement {
            let pools = takedown.machines.iter().map(Target::pool);
            self.replaced_pools.extend(pools.map(str::to_owned));
        }
        if !takedown.machines.is_empty() {
            self.takedowns.push(takedown);
        }
    }

    /// Adds the nodes that a pool replaces, loses and gains.
    pub(crate) fn add_pool(&mut self, change: &PoolChange<'_>) {
        let mut remaining = Vec::new();
        let mut allocates = change.size > change.requested;
        for (node, replacement) in &change.nodes {
            let removal = (change.size == 0).then(|| change.cause_of_surplus());
            let Some(cause) = replacement.or(removal) else {
                remaining.push(node.clone());
                continue;
            };

            allocates |= cause == Cause::Replacement && change.size > 0;
            self.add_takedown(Takedown {
                cause,
                machines: vec![node.clone()],
                chosen: None,
                has_successors: change.is_surplus_moved()
                    || (change.size > 0 && !change.may_be_surplus(node)),
            });
        }

        if allocates {
            self.allocating_pools.insert(change.pool.to_owned());
        }
        let staying = count(remaining.iter().filter(|node| !node.is_deleting));
        let missing = change.size.saturating_sub(staying);
        self.add_allocations(change.pool, missing);

        let is_replaced = change
            .nodes
            .iter()
            .any(|(_, cause)| *cause == Some(Cause::Replacement));
        if !is_replaced {
            let growth = change.size.saturating_sub(change.requested);
            add_count(
                &mut self.unrequested.allocations,
                change.pool,
                missing.saturating_sub(growth),
            );
        }
        if change.size == 0 && change.moved == 0 {
            *self
                .emptied_pools
                .entry(change.pool.to_owned())
                .or_default() += change.requested;
        }
        self.add_surplus(change, remaining);
    }

    /// Adds the nodes that the back end chooses among `remaining`.
    fn add_surplus(&mut self, change: &PoolChange<'_>, mut remaining: Vec<Target>) {
        let chosen = count(remaining.iter()).saturating_sub(change.size);
        if chosen == 0 {
            return;
        }
        add_count(
            &mut self.unrequested.removals,
            change.pool,
            chosen.saturating_sub(change.surplus()),
        );
        if change.surplus() > 0 {
            remaining.retain(|node| node.is_deleting || change.may_be_surplus(node));
        }

        self.add_takedown(Takedown {
            cause: change.cause_of_surplus(),
            machines: remaining,
            chosen: Some(chosen),
            has_successors: change.is_surplus_moved(),
        });
    }

    fn add_allocations(&mut self, pool: &str, machines: u32) {
        add_count(&mut self.base.taken, pool, machines);
    }

    /// Adds nodes that the operation creates and then replaces again. They have no names yet.
    pub(crate) fn add_repeated_replacements(&mut self, pool: &str, nodes: u32) {
        add_count(&mut self.base.chosen, pool, nodes);
        self.add_allocations(pool, nodes);
    }

    /// Adds the replacement of nodes that do not exist yet, because the cluster is still being created.
    pub(crate) fn expect_replacement(&mut self, pool: &str) {
        self.replaced_pools.insert(pool.to_owned());
        self.allocating_pools.insert(pool.to_owned());
    }

    /// Marks a pool as deleted, and not only shrunk.
    pub(crate) fn drop_pool(&mut self, pool: &str) {
        self.dropped_pools.insert(pool.to_owned());
    }

    /// Returns the nodes that this operation removes together with their pool.
    pub(crate) fn nodes_of_dropped_pools(&self) -> impl Iterator<Item = &Target> {
        self.machines_at_risk()
            .filter(|node| self.dropped_pools.contains(node.pool()))
    }

    pub(crate) fn releases_nodes_of(&self, pool: &str) -> bool {
        self.machines_at_risk().any(|node| node.pool() == pool)
    }

    pub(crate) fn replaces_nodes(&self) -> bool {
        !self.replaced_pools.is_empty()
    }

    pub(crate) fn replaces_nodes_of(&self, pool: &str) -> bool {
        self.replaced_pools.contains(pool)
    }

    pub(crate) fn allocates_for(&self, pool: &str) -> bool {
        self.allocating_pools.contains(pool)
    }

    pub(crate) fn allocates(&self) -> bool {
        !self.allocating_pools.is_empty()
    }

    /// Returns whether this operation allocates or releases machines. A cluster can get some until it is deleted.
    pub(crate) fn moves_machines(&self) -> bool {
        self.base.deletes_cluster() || self.allocates() || self.own_takedowns().next().is_some()
    }

    /// Returns the takedowns that happen only if this operation starts.
    pub(crate) fn own_takedowns(&self) -> impl Iterator<Item = &Takedown> {
        let takedowns = self.takedowns.iter();
        takedowns.filter(|takedown| takedown.cause != Cause::EarlierRequest)
    }

    /// Returns the takedowns that release machines, whoever has requested them.
    pub(crate) fn releases(&self) -> impl Iterator<Item = &Takedown> {
        let takedowns = self.takedowns.iter();
        takedowns.filter(|takedown| takedown.cause.is_loss() || takedown.cause == Cause::Repair)
    }

    /// Returns every machine that this operation takes down, or lets the back end choose.
    pub(crate) fn machines_at_risk(&self) -> impl Iterator<Item = &Target> {
        self.own_takedowns().flat_map(|takedown| &takedown.machines)
    }

    pub(crate) fn system_ids_at_risk(&self) -> BTreeSet<&str> {
        let machines = self.machines_at_risk();
        machines
            .filter_map(|machine| machine.system_id.as_deref())
            .collect()
    }

    /// Returns the names of the nodes that this operation replaces. Where the back end chooses, returns all candidates.
    pub(crate) fn replaced_nodes(&self) -> Vec<String> {
        let replacements = self
            .own_takedowns()
            .filter(|takedown| takedown.cause == Cause::Replacement);
        let machines = replacements.flat_map(|takedown| &takedown.machines);
        machines.map(|node| node.resource.name.clone()).collect()
    }

    /// Like [`Self::replaced_nodes`], for the nodes that get no successor, by pool.
    pub(crate) fn removed_nodes(&self) -> BTreeMap<String, Vec<String>> {
        let removals = self
            .own_takedowns()
            .filter(|takedown| takedown.cause == Cause::Removal);
        let mut pools: BTreeMap<String, Vec<String>> = BTreeMap::new();
        for node in removals.flat_map(|takedown| &takedown.machines) {
            pools
                .entry(node.pool().to_owned())
                .or_default()
                .push(node.resource.name.clone());
        }
        pools
    }

    /// Returns the number of machines that count towards `max_lost`.
    pub(crate) fn count_lost(&self) -> u32 {
        let losses = self
            .takedowns
            .iter()
            .filter(|takedown| takedown.cause.is_loss());
        let counts = losses.map(|takedown| {
            takedown
                .chosen
                .unwrap_or_else(|| count(takedown.machines.iter()))
        });
        let repeated = self.base.chosen.values().copied();
        counts.chain(repeated).fold(0, u32::saturating_add)
    }
}

pub(super) fn add_count(counts: &mut BTreeMap<String, u32>, pool: &str, count: u32) {
    if count > 0 {
        *counts.entry(pool.to_owned()).or_default() += count;
    }
}
