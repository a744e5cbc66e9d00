//! The MAAS resource pools that hold the replaced workers of a cluster until they are marked Broken.

use maas_client::{CreateResourcePool, MachineUpdate};
use sdk_transport::{Error, ErrorKind};

use super::member::Member;
use crate::pools::context::Context;
use crate::problem::ignore_error_kinds;
use crate::status::repairs::QUARANTINE_PREFIX;

fn resource_pool_name(machine: &Member) -> &str {
    machine.pool.as_ref().map_or("default", |pool| &pool.name)
}

pub(crate) fn is_quarantined(machine: &Member) -> bool {
    resource_pool_name(machine).starts_with(QUARANTINE_PREFIX)
}

pub(crate) async fn move_into_quarantine(ctx: &Context, machine: &Member) -> Result<(), Error> {
    if is_quarantined(machine) {
        return Ok(());
    }
    let quarantine = format!("{QUARANTINE_PREFIX}{}", resource_pool_name(machine));
    let pools = ctx.maas.resource_pools();
    let created = pools.create(&quarantine, &CreateResourcePool::new()).await;
    ignore_error_kinds(&[ErrorKind::AlreadyExists, ErrorKind::BadRequest], created)?;
    let update = MachineUpdate::new().pool(quarantine);
    ctx.maas.machine(&machine.system_id).update(&update).await?;
    Ok(())
}

pub(crate) async fn move_out_of_quarantine(ctx: &Context, machine: &Member) -> Result<(), Error> {
    let pools = ctx.maas.resource_pools();
    let quarantine = resource_pool_name(machine);
    if let Some(original) = quarantine.strip_prefix(QUARANTINE_PREFIX) {
        let update = MachineUpdate::new().pool(original);
        ctx.maas.machine(&machine.system_id).update(&update).await?;
        // Other machines may still be in the resource pool, so a failure is ignored.
        drop(pools.delete(pools.get(quarantine).await?.id).await);
    }
    Ok(())
}
