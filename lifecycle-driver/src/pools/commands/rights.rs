//! The MAAS rights that a document needs. A right that is known to be missing stops a run before its first change.

use lifecycle_core::spec::{MachinePool, PoolsDocument};
use maas_client::rights::{Right, Rights};
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use crate::pools::context::Context;
use crate::pools::execute::protection::exposed::find_held_machine_error;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::list_members;
use crate::pools::store::member::Member;
use crate::problem::ignore_error_kinds;

/// Returns the fields of a pool that need a right.
fn needed_rights(pool: &MachinePool) -> Vec<(&'static str, Right)> {
    let has_repair_tests = pool
        .repair
        .as_ref()
        .is_some_and(|repair| !repair.tests.is_empty());
    let fields = [
        (
            !pool.keep_disks.is_empty(),
            ("keep_disks", Right::EditMachines),
        ),
        (!pool.tests.is_empty(), ("tests", Right::EditMachines)),
        (has_repair_tests, ("repair.tests", Right::EditMachines)),
        (
            pool.same_machine,
            ("same_machine", Right::EditGlobalEntities),
        ),
    ];
    fields
        .into_iter()
        .filter_map(|(is_used, need)| is_used.then_some(need))
        .collect()
}

/// Fails with the error of [`find_missing_right`].
pub(crate) async fn check_rights(
    ctx: &Context,
    document: &PoolsDocument,
    snapshot: &Snapshot,
) -> Result<(), Error> {
    Box::pin(find_missing_right(ctx, document, snapshot))
        .await?
        .map_or(Ok(()), Err)
}

/// Returns the error for the first missing right, or for a machine that is still held because a right was missing.
pub(crate) async fn find_missing_right(
    ctx: &Context,
    document: &PoolsDocument,
    snapshot: &Snapshot,
) -> Result<Option<Error>, Error> {
    if document
        .pools
        .iter()
        .all(|pool| needed_rights(pool).is_empty())
    {
        return Ok(None);
    }

    let mut rights = Rights::read(&ctx.maas).await?;
    for pool in &document.pools {
        for (field, right) in needed_rights(pool) {
            if !rights.lacks(right, None).await? {
                continue;
            }

            let free = list_free_machines(ctx, pool).await?;
            let machines: Vec<_> = snapshot
                .pool_members(&pool.name)
                .chain(&free)
                .map(Member::as_machine)
                .collect();
            let subject = format!("`{field}` in pool \"{}\"", pool.name);
            if let Some(error) = rights.find_denial(right, &subject, &machines).await? {
                // Removing a protection would lose the data that it keeps.
                if !pool.keep_disks.is_empty() && matches!(field, "keep_disks" | "same_machine") {
                    return Ok(Some(error));
                }
                let hint = format!("{}, or remove `{field}`", error.hint().unwrap_or_default());
                return Ok(Some(error.with_hint(hint)));
            }
        }
    }

    if document.pools.iter().all(|pool| pool.keep_disks.is_empty()) {
        return Ok(None);
    }
    find_held_machine_error(ctx, &document.name).await
}

async fn list_free_machines(ctx: &Context, pool: &MachinePool) -> Result<Vec<Member>, Error> {
    let mut filter = MachineFilter::new().status([NodeStatus::Ready]);
    // An empty name means any resource pool.
    if !pool.machines.resource_pool.is_empty() {
        filter = filter.pool([pool.machines.resource_pool.clone()]);
    }

    // Another check reports a resource pool that does not exist.
    let listed = ignore_error_kinds(&[ErrorKind::BadRequest], list_members(ctx, &filter).await)?;
    Ok(listed.unwrap_or_default())
}
