//! Servers that a cluster lets go because they are to be repaired. Cluster API's provider gives a broken one back, which makes it Ready again: such a server
//! stands in a resource pool of its own until it is free, and is marked as broken then.

use maas_client::{
    CreateResourcePool, Machine, MachineFilter, MachineUpdate, NodeStatus, PowerState,
};
use sdk_transport::{Error, ErrorKind};

use crate::cluster_manager::ClusterManager;
use crate::pools::driver::PoolDriver;
use crate::pools::state::BetweenPolls;
use crate::problem::{if_found, tolerate};

/// How the names of these resource pools begin; that of the pool to which the server comes back follows.
const ASIDE: &str = "palette-maas-repairs_";

fn pool_of(machine: &Machine) -> &str {
    machine.pool.as_ref().map_or("default", |pool| &pool.name)
}

impl PoolDriver {
    /// Has the cluster take another server in place of this one.
    pub(super) async fn take_from_cluster(
        &self,
        manager: &dyn ClusterManager,
        cluster: &str,
        machine: &Machine,
    ) -> Result<(), Error> {
        if !pool_of(machine).starts_with(ASIDE) {
            let aside = format!("{ASIDE}{}", pool_of(machine));
            let pools = self.maas.resource_pools();
            let made = pools.create(&aside, &CreateResourcePool::new()).await;
            tolerate(&[ErrorKind::AlreadyExists, ErrorKind::BadRequest], made)?;
            self.move_to(machine, aside).await?;
        }
        manager.replace_machine(cluster, &machine.system_id).await
    }

    async fn move_to(&self, machine: &Machine, pool: String) -> Result<(), Error> {
        let mut update = MachineUpdate::new();
        update.pool = Some(pool);
        let handle = self.maas.machine(&machine.system_id);
        handle.update(&update).await.map(drop)
    }

    /// Finds the servers that an earlier program has taken from clusters.
    pub(super) async fn find_set_aside(&self, kept: &mut BetweenPolls) -> Result<(), Error> {
        let pools = self.maas.resource_pools().list().await?.complete()?;
        let pools = pools.into_iter().map(|pool| pool.name);
        let pools: Vec<String> = pools.filter(|name| name.starts_with(ASIDE)).collect();
        if pools.is_empty() {
            return Ok(());
        }
        let filter = MachineFilter::new().pool(pools);
        let machines = self.machines(&filter).await?;
        for machine in machines {
            let why = "it was taken from its cluster to be repaired".to_owned();
            let known = &mut kept.repairs.to_be_marked;
            known.entry(machine.system_id).or_insert(why);
        }
        Ok(())
    }

    /// Marks servers as broken that are free by now.
    pub(super) async fn mark_free(&self, kept: &mut BetweenPolls) -> Result<(), Error> {
        for (system_id, why) in kept.repairs.to_be_marked.clone() {
            let Some(machine) = if_found(self.maas.machine(&system_id).get().await)? else {
                kept.repairs.to_be_marked.remove(&system_id);
                continue;
            };
            let is_free = machine.status == NodeStatus::Ready;
            if is_free && machine.power_state == PowerState::On || machine.owner.is_some() {
                continue;
            }
            if is_free {
                self.keep_from_others(&machine, &why).await?;
            }
            if let Some(pool) = pool_of(&machine).strip_prefix(ASIDE) {
                self.move_to(&machine, pool.to_owned()).await?;
                // Others may stand in it.
                let aside = self.maas.resource_pools().get(pool_of(&machine)).await?;
                drop(self.maas.resource_pools().delete(aside.id).await);
            }
            kept.repairs.to_be_marked.remove(&system_id);
        }
        Ok(())
    }
}
