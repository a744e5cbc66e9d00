//! Replacement of unhealthy workers in managed clusters.
//!
//! The Cluster API provider releases a broken machine, which makes it Ready again. To prevent its reallocation, the
//! machine is quarantined in a separate MAAS resource pool until it is released and marked broken.

use maas_client::{
    CreateResourcePool, Machine, MachineFilter, MachineUpdate, NodeStatus, PowerState,
};
use sdk_transport::{Error, ErrorKind};

use super::state::Repairs;
use crate::cluster_manager::ClusterManager;
use crate::pools::admin_commands::mark_free_machine_broken;
use crate::pools::context::Context;
use crate::problem::{ignore_error_kinds, none_if_not_found};

/// Name prefix of quarantine resource pools. The rest of the name is the machine's original resource pool.
const QUARANTINE_PREFIX: &str = "palette-maas-repairs_";

fn resource_pool_name(machine: &Machine) -> &str {
    machine.pool.as_ref().map_or("default", |pool| &pool.name)
}

pub(super) async fn replace_cluster_worker(
    ctx: &Context,
    manager: &dyn ClusterManager,
    cluster: &str,
    machine: &Machine,
) -> Result<(), Error> {
    if !resource_pool_name(machine).starts_with(QUARANTINE_PREFIX) {
        let quarantine = format!("{QUARANTINE_PREFIX}{}", resource_pool_name(machine));
        let pools = ctx.maas.resource_pools();
        let created = pools.create(&quarantine, &CreateResourcePool::new()).await;
        ignore_error_kinds(&[ErrorKind::AlreadyExists, ErrorKind::BadRequest], created)?;
        move_to_resource_pool(ctx, machine, quarantine).await?;
    }
    manager.replace_machine(cluster, &machine.system_id).await
}

async fn move_to_resource_pool(
    ctx: &Context,
    machine: &Machine,
    pool: String,
) -> Result<(), Error> {
    let mut update = MachineUpdate::new();
    update.pool = Some(pool);
    let handle = ctx.maas.machine(&machine.system_id);
    handle.update(&update).await.map(drop)
}

/// Finds machines that an earlier process quarantined, and queues them to be marked broken.
pub(super) async fn queue_mark_broken(ctx: &Context, repairs: &mut Repairs) -> Result<(), Error> {
    let pools = ctx.maas.resource_pools().list().await?.complete()?;
    let mut pools: Vec<String> = pools.into_iter().map(|pool| pool.name).collect();
    pools.retain(|name| name.starts_with(QUARANTINE_PREFIX));
    if pools.is_empty() {
        return Ok(());
    }
    let filter = MachineFilter::new().pool(pools);
    for machine in ctx.list_machines(&filter).await? {
        let reason = "it was taken from its cluster to be repaired".to_owned();
        let queue = &mut repairs.to_mark_broken;
        queue.entry(machine.system_id).or_insert(reason);
    }
    Ok(())
}

/// Marks queued machines broken once they are released, and moves them out of quarantine.
pub(super) async fn mark_broken_once_released(
    ctx: &Context,
    repairs: &mut Repairs,
) -> Result<(), Error> {
    for (system_id, reason) in repairs.to_mark_broken.clone() {
        let Some(machine) = none_if_not_found(ctx.maas.machine(&system_id).get().await)? else {
            repairs.to_mark_broken.remove(&system_id);
            continue;
        };
        let is_free = machine.status == NodeStatus::Ready;
        if is_free && machine.power_state == PowerState::On || machine.owner.is_some() {
            continue;
        }
        if is_free {
            mark_free_machine_broken(ctx, &machine, &reason).await?;
        }
        if let Some(pool) = resource_pool_name(&machine).strip_prefix(QUARANTINE_PREFIX) {
            move_to_resource_pool(ctx, &machine, pool.to_owned()).await?;
            // Other machines may still be in the resource pool, so a failure is ignored.
            let pools = ctx.maas.resource_pools();
            let quarantine = pools.get(resource_pool_name(&machine)).await?;
            drop(pools.delete(quarantine.id).await);
        }
        repairs.to_mark_broken.remove(&system_id);
    }
    Ok(())
}
