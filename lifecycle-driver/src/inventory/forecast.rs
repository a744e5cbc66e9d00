//! The region as one document of a set will find it: read once, and changed by the plans of the earlier documents.
//!
//! Only checks and previews use a forecast. Operations read MAAS itself.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use maas_client::{Client, Machine, MachineFilter, NodeStatus, RESERVING_TAG};
use machine_conversion::machine_from_maas;
use sdk_transport::{Error, ReadCache};

use super::cache::restrict_filter;

/// The statuses of the machines that are free, or soon will be.
pub(crate) const UNHELD_STATUSES: [NodeStatus; 3] = [
    NodeStatus::Ready,
    NodeStatus::Releasing,
    NodeStatus::DiskErasing,
];

/// The effect of one document on the machines, by system ID.
#[derive(Clone, Debug, Default)]
pub(crate) struct MachineMoves {
    pub(crate) allocated: BTreeSet<String>,
    pub(crate) released: BTreeSet<String>,
    /// The machines of a cluster, whose owner is the MAAS user of its back end.
    pub(crate) held: BTreeSet<String>,
}

impl MachineMoves {
    pub(crate) fn allocate(&mut self, system_id: &str) {
        // A machine that the document releases and allocates again never becomes available to another.
        if !self.released.remove(system_id) {
            self.allocated.insert(system_id.to_owned());
        }
    }

    pub(crate) fn release(&mut self, system_id: &str) {
        if !self.allocated.remove(system_id) {
            self.released.insert(system_id.to_owned());
        }
    }
}

/// What the earlier documents will have done.
#[derive(Default)]
struct Effects {
    /// The name of the document that allocates each machine.
    allocated: BTreeMap<String, String>,
    released: BTreeSet<String>,
    /// The records of those machines after their moves, so that each is copied only once.
    moved: BTreeMap<String, Arc<Machine>>,
    /// The names of the gateways that will be running.
    gateways: BTreeSet<String>,
    /// The position of the deletion that removes each cluster, by its UID, and each node, by its name.
    deleted_clusters: BTreeMap<String, usize>,
    deleted_nodes: BTreeMap<String, usize>,
    /// The positions of the deletions that the current one relies on.
    relied_on: BTreeSet<usize>,
    /// The machines of the clusters that have been planned.
    held: BTreeSet<String>,
    /// The machines being released that the current document counts as free.
    awaited: BTreeSet<String>,
}

/// Which machines of a resource pool a document reads.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Listing {
    /// Those with one of [`UNHELD_STATUSES`], and those that earlier documents release.
    Unheld,
    All,
}

/// The responses of MAAS.
#[derive(Default)]
struct Lists {
    by_filter: Vec<(MachineFilter, Vec<Machine>)>,
    /// The machines of `resource_pools`, and those that were looked up by their system ID.
    machines: Vec<Arc<Machine>>,
    /// The position of each of `machines`, by its system ID.
    positions: BTreeMap<String, usize>,
    /// How much of each resource pool has been read. An empty name stands for all resource pools.
    resource_pools: BTreeMap<String, Listing>,
}

#[derive(Default)]
struct Shared {
    effects: Mutex<Effects>,
    lists: tokio::sync::Mutex<Lists>,
    responses: ReadCache,
}

/// Clones share their state. The default value is for a single document, and forecasts nothing.
#[derive(Clone, Default)]
pub(crate) struct Forecast {
    shared: Option<Arc<Shared>>,
    /// The moves of the document that is being planned.
    proposed: Arc<Mutex<Option<MachineMoves>>>,
    /// The system IDs of the only machines that the lists of resource pools show.
    only: Option<Arc<BTreeSet<String>>>,
}

impl fmt::Debug for Forecast {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Forecast").finish_non_exhaustive()
    }
}

impl Forecast {
    pub(crate) fn for_documents(count: usize) -> Self {
        Self {
            shared: (count > 1).then(Arc::default),
            ..Self::default()
        }
    }

    pub(crate) fn enabled() -> Self {
        Self::for_documents(usize::MAX)
    }

    /// Returns the forecast for one document, whose moves no other document sees until it is committed.
    pub(crate) fn draft(&self) -> Self {
        Self {
            shared: self.shared.clone(),
            ..Self::default()
        }
    }

    /// Returns the forecast for work that depends only on these machines, so that its cost does not grow with the region.
    pub(crate) fn limited_to(&self, system_ids: BTreeSet<String>) -> Self {
        Self {
            only: Some(Arc::new(system_ids)),
            ..self.clone()
        }
    }

    fn proposed(&self) -> MutexGuard<'_, Option<MachineMoves>> {
        self.proposed.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Returns whether the document that is being planned allocates or releases a machine.
    pub(crate) fn moves_machines(&self) -> bool {
        let proposed = self.proposed();
        proposed
            .as_ref()
            .is_some_and(|moves| !moves.allocated.is_empty() || !moves.released.is_empty())
    }

    /// Returns the cache with which all documents share the responses about users, images, versions and the like.
    pub(crate) fn responses(&self) -> Option<ReadCache> {
        Some(self.shared.as_ref()?.responses.clone())
    }

    pub(crate) const fn is_enabled(&self) -> bool {
        self.shared.is_some()
    }

    fn effects(&self) -> Option<MutexGuard<'_, Effects>> {
        let effects = &self.shared.as_ref()?.effects;
        Some(effects.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Lists machines as they are now. A forecast sends each request only once.
    pub(crate) async fn list(
        &self,
        maas: &Client,
        filter: &MachineFilter,
    ) -> Result<Vec<Machine>, Error> {
        let Some(shared) = &self.shared else {
            return maas.machines().list(filter).await?.complete();
        };
        let mut lists = shared.lists.lock().await;
        if let Some((_, machines)) = lists.by_filter.iter().find(|(known, _)| known == filter) {
            return Ok(machines.clone());
        }

        let machines = maas.machines().list(filter).await?.complete()?;
        lists.by_filter.push((filter.clone(), machines.clone()));
        Ok(machines)
    }

    /// Lists the machines of some resource pools as the next document will find them. An empty name stands for all
    /// resource pools. Returns `None` for a single document.
    pub(crate) async fn list_resource_pools(
        &self,
        maas: &Client,
        names: &BTreeSet<String>,
        listing: Listing,
    ) -> Result<Option<Vec<Arc<Machine>>>, Error> {
        let Some(shared) = &self.shared else {
            return Ok(None);
        };
        let mut lists = shared.lists.lock().await;
        lists.read_resource_pools(maas, names, listing).await?;
        if listing == Listing::Unheld {
            let released = self.effects().map(|effects| effects.released.clone());
            lists
                .read_machines(maas, released.unwrap_or_default())
                .await?;
        }

        let is_wanted = |machine: &&Arc<Machine>| {
            names.contains("")
                || machine
                    .pool
                    .as_ref()
                    .is_some_and(|pool| names.contains(&pool.name))
        };
        let mut machines: Vec<_> = match &self.only {
            Some(only) => lists.find(&**only).filter(is_wanted).cloned().collect(),
            None => lists.machines.iter().filter(is_wanted).cloned().collect(),
        };
        if let Some(mut effects) = self.effects() {
            for machine in &mut machines {
                effects.apply_to(machine);
            }
        }
        Ok(Some(machines))
    }

    /// Returns these machines as they are now. Sends a request only for those that no list has.
    pub(crate) async fn find_machines(
        &self,
        maas: &Client,
        system_ids: &BTreeSet<String>,
    ) -> Result<Vec<lifecycle_core::Machine>, Error> {
        let shared = self.shared.clone().unwrap_or_default();
        let mut lists = shared.lists.lock().await;
        lists.read_machines(maas, system_ids.clone()).await?;

        let found = lists.find(system_ids);
        Ok(found.map(|machine| machine_from_maas(machine)).collect())
    }

    /// Returns the MAAS users that hold the machines of the set: the caller, and those of the clusters' back ends.
    pub(crate) async fn owners(&self, maas: &Client) -> Result<BTreeSet<String>, Error> {
        let mut owners = BTreeSet::from([maas.whoami().await?.username]);
        if let Some(shared) = &self.shared {
            let lists = shared.lists.lock().await;
            let effects = shared
                .effects
                .lock()
                .unwrap_or_else(PoisonError::into_inner);
            let proposed = self.proposed();
            let proposed = proposed.iter().flat_map(|moves| &moves.held);
            let held = lists.find(effects.held.iter().chain(proposed));
            owners.extend(held.filter_map(|machine| machine.owner.clone()));
        }
        Ok(owners)
    }

    /// Returns the machines that have been read, and that MAAS is releasing for one of the [`owners`](Self::owners).
    pub(crate) async fn releasing_machines(
        &self,
        maas: &Client,
    ) -> Result<Vec<lifecycle_core::Machine>, Error> {
        let Some(shared) = &self.shared else {
            return Ok(Vec::new());
        };
        let owners = self.owners(maas).await?;
        let lists = shared.lists.lock().await;
        let releasing = lists
            .machines
            .iter()
            .filter(|machine| is_released_by(machine, &owners));
        let unclaimed = releasing.filter(|machine| !self.is_allocated(&machine.system_id));
        Ok(unclaimed
            .map(|machine| machine_from_maas(machine))
            .collect())
    }

    /// Lets the current document be planned again, with these machines counted as free. Returns the moves of its first
    /// plan.
    pub(crate) fn await_releases(&self, system_ids: BTreeSet<String>) -> MachineMoves {
        let Some(mut effects) = self.effects() else {
            return MachineMoves::default();
        };
        effects.awaited = system_ids;
        self.proposed().take().unwrap_or_default()
    }

    /// Returns to the moves of an earlier plan of the current document.
    pub(crate) fn restore(&self, moves: MachineMoves) {
        *self.proposed() = Some(moves);
    }

    /// Records the moves of the document that is being planned. Its own reads do not see them. The first call counts.
    pub(crate) fn propose(&self, moves: impl FnOnce() -> MachineMoves) {
        if self.is_enabled() {
            self.proposed().get_or_insert_with(moves);
        }
    }

    /// Ends the planning of a document. Returns the system IDs of the machines that it frees.
    pub(crate) fn commit(&self, document: &str) -> BTreeSet<String> {
        let Some(mut effects) = self.effects() else {
            return BTreeSet::new();
        };
        let moves = self.proposed().take().unwrap_or_default();
        effects.awaited.clear();
        effects.held.extend(moves.held);

        for system_id in moves.allocated.iter().chain(&moves.released) {
            effects.moved.remove(system_id);
        }
        for system_id in moves.allocated {
            effects.released.remove(&system_id);
            effects.allocated.insert(system_id, document.to_owned());
        }
        effects.released.extend(moves.released.iter().cloned());
        moves.released
    }

    /// Describes the machines of a resource pool that earlier documents will allocate, such as `node14 for "web"`.
    pub(crate) async fn describe_allocations(&self, resource_pool: &str) -> Vec<String> {
        let Some(shared) = &self.shared else {
            return Vec::new();
        };
        let lists = shared.lists.lock().await;
        let effects = shared
            .effects
            .lock()
            .unwrap_or_else(PoisonError::into_inner);

        let machines = lists.machines.iter().filter(|machine| {
            resource_pool.is_empty()
                || machine
                    .pool
                    .as_ref()
                    .is_some_and(|pool| pool.name == resource_pool)
        });
        let described = machines.filter_map(|machine| {
            let document = effects.allocated.get(&machine.system_id)?;
            Some(format!("{} for \"{document}\"", machine.hostname))
        });
        described.collect()
    }

    pub(crate) fn is_allocated(&self, system_id: &str) -> bool {
        self.effects()
            .is_some_and(|effects| effects.allocated.contains_key(system_id))
    }

    pub(crate) fn add_gateway(&self, name: &str) {
        if let Some(mut effects) = self.effects() {
            effects.gateways.insert(name.to_owned());
        }
    }

    /// Returns whether an earlier document installs this gateway, or waits until it is running.
    pub(crate) fn has_gateway(&self, name: &str) -> bool {
        self.effects()
            .is_some_and(|effects| effects.gateways.contains(name))
    }

    /// Records that the deletion at `position` removes a cluster and its nodes.
    pub(crate) fn add_deleted_cluster(&self, position: usize, uid: &str, nodes: &[String]) {
        if let Some(mut effects) = self.effects() {
            effects.deleted_clusters.insert(uid.to_owned(), position);
            let nodes = nodes.iter().map(|node| (node.clone(), position));
            effects.deleted_nodes.extend(nodes);
        }
    }

    pub(crate) fn is_cluster_deleted(&self, uid: &str) -> bool {
        self.rely_on(|effects| effects.deleted_clusters.get(uid).copied())
    }

    pub(crate) fn is_node_deleted(&self, hostname: &str) -> bool {
        self.rely_on(|effects| effects.deleted_nodes.get(hostname).copied())
    }

    fn rely_on(&self, find_deletion: impl FnOnce(&Effects) -> Option<usize>) -> bool {
        let Some(mut effects) = self.effects() else {
            return false;
        };
        let position = find_deletion(&effects);
        effects.relied_on.extend(position);
        position.is_some()
    }

    /// Returns the positions of the deletions that planning has relied on since the last call.
    pub(crate) fn take_dependencies(&self) -> BTreeSet<usize> {
        self.effects().map_or_else(BTreeSet::new, |mut effects| {
            std::mem::take(&mut effects.relied_on)
        })
    }
}

impl Lists {
    async fn read_resource_pools(
        &mut self,
        maas: &Client,
        names: &BTreeSet<String>,
        listing: Listing,
    ) -> Result<(), Error> {
        let is_read = |name: &str| {
            self.resource_pools
                .get(name)
                .is_some_and(|read| *read >= listing)
        };
        let unread = names.iter().filter(|name| !is_read(name) && !is_read(""));
        let unread: Vec<String> = unread.cloned().collect();
        if unread.is_empty() {
            return Ok(());
        }

        let mut filter = MachineFilter::new();
        if !unread.contains(&String::new()) {
            filter = filter.pool(unread.clone());
        }
        if listing == Listing::Unheld {
            filter = filter.status(UNHELD_STATUSES);
        }
        self.add(maas.machines().list(&filter).await?.complete()?);
        self.resource_pools
            .extend(unread.into_iter().map(|name| (name, listing)));
        Ok(())
    }

    async fn read_machines(
        &mut self,
        maas: &Client,
        mut system_ids: BTreeSet<String>,
    ) -> Result<(), Error> {
        system_ids.retain(|system_id| !self.positions.contains_key(system_id));
        if system_ids.is_empty() {
            return Ok(());
        }
        let listed = self.by_filter.iter().flat_map(|(_, machines)| machines);
        let listed = listed.filter(|machine| system_ids.remove(&machine.system_id));
        self.add(listed.cloned().collect());

        for filter in restrict_filter(MachineFilter::new(), Some(&system_ids)) {
            self.add(maas.machines().list(&filter).await?.complete()?);
        }
        Ok(())
    }

    /// The first record of a machine counts, so that all documents see the same.
    fn add(&mut self, listed: Vec<Machine>) {
        for machine in listed {
            if let Entry::Vacant(entry) = self.positions.entry(machine.system_id.clone()) {
                entry.insert(self.machines.len());
                self.machines.push(Arc::new(machine));
            }
        }
    }

    /// Returns those of the machines that have been read, in the order of their lists.
    fn find<'a>(
        &self,
        system_ids: impl IntoIterator<Item = &'a String>,
    ) -> impl Iterator<Item = &Arc<Machine>> {
        let system_ids = system_ids.into_iter();
        let positions: BTreeSet<_> = system_ids.filter_map(|id| self.positions.get(id)).collect();
        positions.into_iter().map(|index| &self.machines[*index])
    }
}

impl Effects {
    fn apply_to(&mut self, machine: &mut Arc<Machine>) {
        let system_id = &machine.system_id;
        // MAAS may delete a virtual machine when it is released.
        let may_return = machine.pod.is_none();
        let is_released = may_return && self.released.contains(system_id);
        let is_awaited = may_return && self.awaited.contains(system_id);

        if is_released || self.allocated.contains_key(system_id) {
            let moved = self.moved.entry(system_id.clone());
            *machine = Arc::clone(moved.or_insert_with(|| after_move(machine, is_released)));
        }
        if is_awaited {
            set_free(Arc::make_mut(machine));
        }
    }
}

fn after_move(machine: &Machine, is_released: bool) -> Arc<Machine> {
    let mut machine = machine.clone();
    machine
        .tag_names
        .retain(|tag| !tag.starts_with(RESERVING_TAG));
    if is_released {
        set_free(&mut machine);
    } else {
        machine.status = NodeStatus::Allocated;
    }
    Arc::new(machine)
}

/// Another user's machine may be stuck, or may go straight back to that user.
pub(crate) fn is_released_by(machine: &Machine, owners: &BTreeSet<String>) -> bool {
    matches!(
        machine.status,
        NodeStatus::Releasing | NodeStatus::DiskErasing
    ) && machine
        .owner
        .as_ref()
        .is_none_or(|owner| owners.contains(owner))
}

fn set_free(machine: &mut Machine) {
    machine.status = NodeStatus::Ready;
    machine.owner = None;
    machine.workload_annotations.clear();
}
