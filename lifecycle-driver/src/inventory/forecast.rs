//! The region as one document of a set will find it: read once, and changed by the plans of the earlier documents.
//!
//! Only checks and previews use a forecast. Operations read MAAS itself.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use maas_client::{Client, Machine, MachineFilter, NodeStatus, RESERVING_TAG};
use sdk_transport::Error;

/// The effect of one document on the machines, by system ID.
#[derive(Clone, Debug, Default)]
pub(crate) struct MachineMoves {
    pub(crate) allocated: BTreeSet<String>,
    pub(crate) released: BTreeSet<String>,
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
    /// The moves of the document that is being planned.
    proposed: Option<MachineMoves>,
    /// The names of the gateways that will be running.
    gateways: BTreeSet<String>,
    /// The UIDs of the clusters that will be gone, and the names of their nodes.
    deleted_clusters: BTreeSet<String>,
    deleted_nodes: BTreeSet<String>,
}

/// The responses of MAAS.
#[derive(Default)]
struct Lists {
    by_filter: Vec<(MachineFilter, Vec<Machine>)>,
    /// The machines of the resource pools in `resource_pools`, in any status.
    machines: Vec<Machine>,
    /// An empty name stands for all resource pools.
    resource_pools: BTreeSet<String>,
}

#[derive(Default)]
struct Shared {
    effects: Mutex<Effects>,
    lists: tokio::sync::Mutex<Lists>,
}

/// Clones share their state. The default value is for a single document, and forecasts nothing.
#[derive(Clone, Default)]
pub(crate) struct Forecast(Option<Arc<Shared>>);

impl fmt::Debug for Forecast {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Forecast").finish_non_exhaustive()
    }
}

impl Forecast {
    pub(crate) fn for_documents(count: usize) -> Self {
        Self((count > 1).then(Arc::default))
    }

    pub(crate) const fn is_enabled(&self) -> bool {
        self.0.is_some()
    }

    fn effects(&self) -> Option<MutexGuard<'_, Effects>> {
        let effects = &self.0.as_ref()?.effects;
        Some(effects.lock().unwrap_or_else(PoisonError::into_inner))
    }

    /// Lists machines as they are now. A forecast sends each request only once.
    pub(crate) async fn list(
        &self,
        maas: &Client,
        filter: &MachineFilter,
    ) -> Result<Vec<Machine>, Error> {
        let Some(shared) = &self.0 else {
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
    ) -> Result<Option<Vec<Machine>>, Error> {
        let Some(shared) = &self.0 else {
            return Ok(None);
        };
        let mut lists = shared.lists.lock().await;
        lists.read_resource_pools(maas, names).await?;

        let is_wanted = |machine: &&Machine| {
            names.contains("")
                || machine
                    .pool
                    .as_ref()
                    .is_some_and(|it| names.contains(&it.name))
        };
        let mut machines = Vec::from_iter(lists.machines.iter().filter(is_wanted).cloned());
        if let Some(effects) = self.effects() {
            machines.iter_mut().for_each(|it| effects.apply_to(it));
        }
        Ok(Some(machines))
    }

    /// Records the moves of the document that is being planned. Its own reads do not see them. The first call counts.
    pub(crate) fn propose(&self, moves: impl FnOnce() -> MachineMoves) {
        if let Some(mut effects) = self.effects() {
            effects.proposed.get_or_insert_with(moves);
        }
    }

    /// Ends the planning of a document. Returns the machines that it allocates after an earlier document released them.
    pub(crate) fn commit(&self, document: &str) -> BTreeSet<String> {
        let Some(mut effects) = self.effects() else {
            return BTreeSet::new();
        };
        let moves = effects.proposed.take().unwrap_or_default();
        let handed_over = &moves.allocated & &effects.released;

        for system_id in moves.allocated {
            effects.released.remove(&system_id);
            effects.allocated.insert(system_id, document.to_owned());
        }
        effects.released.extend(moves.released);
        handed_over
    }

    /// Describes the machines of a resource pool that earlier documents will allocate, such as `node14 for "web"`.
    pub(crate) async fn describe_allocations(&self, resource_pool: &str) -> Vec<String> {
        let Some(shared) = &self.0 else {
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
                    .is_some_and(|it| it.name == resource_pool)
        });
        let described = machines.filter_map(|machine| {
            let document = effects.allocated.get(&machine.system_id)?;
            Some(format!("{} for \"{document}\"", machine.hostname))
        });
        described.collect()
    }

    pub(crate) fn is_allocated(&self, system_id: &str) -> bool {
        self.effects()
            .is_some_and(|it| it.allocated.contains_key(system_id))
    }

    pub(crate) fn add_gateway(&self, name: &str) {
        if let Some(mut effects) = self.effects() {
            effects.gateways.insert(name.to_owned());
        }
    }

    /// Returns whether an earlier document installs this gateway, or waits until it is running.
    pub(crate) fn has_gateway(&self, name: &str) -> bool {
        self.effects().is_some_and(|it| it.gateways.contains(name))
    }

    pub(crate) fn add_deleted_cluster(&self, uid: &str, nodes: &[String]) {
        if let Some(mut effects) = self.effects() {
            effects.deleted_clusters.insert(uid.to_owned());
            effects.deleted_nodes.extend(nodes.iter().cloned());
        }
    }

    pub(crate) fn is_cluster_deleted(&self, uid: &str) -> bool {
        self.effects()
            .is_some_and(|it| it.deleted_clusters.contains(uid))
    }

    pub(crate) fn is_node_deleted(&self, hostname: &str) -> bool {
        self.effects()
            .is_some_and(|it| it.deleted_nodes.contains(hostname))
    }
}

impl Lists {
    async fn read_resource_pools(
        &mut self,
        maas: &Client,
        names: &BTreeSet<String>,
    ) -> Result<(), Error> {
        let unread = names - &self.resource_pools;
        if unread.is_empty() || self.resource_pools.contains("") {
            return Ok(());
        }

        let filter = match unread.contains("") {
            true => MachineFilter::new(),
            false => MachineFilter::new().pool(Vec::from_iter(unread.iter().cloned())),
        };
        let mut listed = maas.machines().list(&filter).await?.into_items();
        let known = BTreeSet::from_iter(self.machines.iter().map(|it| &it.system_id));
        listed.retain(|it| !known.contains(&it.system_id));

        self.machines.extend(listed);
        self.resource_pools.extend(unread);
        Ok(())
    }
}

impl Effects {
    fn apply_to(&self, machine: &mut Machine) {
        if self.allocated.contains_key(&machine.system_id) {
            machine.status = NodeStatus::Allocated;
            machine
                .tag_names
                .retain(|it| !it.starts_with(RESERVING_TAG));
        }
        // MAAS may delete a virtual machine when it is released.
        if self.released.contains(&machine.system_id) && machine.pod.is_none() {
            (machine.status, machine.owner) = (NodeStatus::Ready, None);
            machine.workload_annotations.clear();
            machine
                .tag_names
                .retain(|it| !it.starts_with(RESERVING_TAG));
        }
    }
}
