//! The last checks before a member is released or deployed. Each reads the protection from MAAS again.

use sdk_transport::{Error, ErrorKind};

use super::exposed::{find_hiding_denial, has_disks_to_hide};
use crate::pools::context::Context;
use crate::pools::context::protection_settings::Settings;
use crate::pools::store::member::Member;
use crate::pools::store::protection::Protection;
use crate::pools::store::protection::disk_list::save_list;
use crate::pools::store::protection::disks::{explain_failure, format_disk_names};
use crate::pools::store::protection::erasure::{erase_conflict_error, region_erases_disks};
use crate::pools::store::protection::obstacles::{AfterRelease, Obstacle};
use crate::pools::store::protection::writes::{add_to_pool_tag, needs_stored_list};
use crate::pools::store::remove_from_tag;

/// Checks that a release loses nothing that the pool keeps, and stores what must outlive the machine's annotations.
/// `must_return` tells whether the pool expects to deploy the machine again.
///
/// # Errors
/// [`StateConflict`](ErrorKind::StateConflict) for an [`Obstacle`]. [`Refused`](ErrorKind::Refused) if the release
/// would erase kept disks. [`Forbidden`](ErrorKind::Forbidden) if the user could not hide them.
pub(crate) async fn prepare_release(
    ctx: &Context,
    machine: &Member,
    settings: &Settings,
    must_return: bool,
) -> Result<Protection, Error> {
    let protection =
        Protection::read_for_release(ctx, machine, machine.pool_name(), settings).await?;
    if let Some(disks) = protection.endangered_disks() {
        return Err(disks.release_error(machine));
    }
    if !protection.same_machine {
        return Ok(protection);
    }

    let after = AfterRelease::redeploy_if(must_return);
    // MAAS itself refuses to release a VM host. The next tick plans around any other obstacle.
    if let Some(obstacle) = Obstacle::find_except_vm_host(machine, &protection, after) {
        let error = obstacle.to_error(machine);
        let conflict = Error::new(ErrorKind::StateConflict, error.typed_message().clone());
        return Err(conflict.with_hint(error.hint_message().cloned().unwrap_or_default()));
    }

    // An administrator may have enabled erasing since the preflight checks.
    if protection.forbids_erasing(machine) && region_erases_disks(ctx).await? {
        return Err(erase_conflict_error(&protection.pool));
    }

    if let Some(denial) = find_hiding_denial(ctx, machine, &protection).await? {
        return Err(denial);
    }

    let stays = must_return && protection.stays;
    let needs_tag = stays || has_disks_to_hide(machine, &protection);
    let mut list = protection.to_disk_list(machine);
    list.leaving = needs_tag && !stays;
    // After the release, only the list can tell that a tagged machine has no hidden disks.
    if needs_tag || needs_stored_list(machine, &protection, &list) {
        save_list(ctx, &list).await?;
    }

    let tag = &protection.tag;
    let system_id = machine.system_id.clone();
    match (needs_tag, machine.has_pool_tag(tag)) {
        (true, false) => add_to_pool_tag(ctx, tag, &[system_id]).await?,
        (false, true) => remove_from_tag(ctx, tag, vec![system_id]).await?,
        _ => {}
    }

    Ok(protection)
}

/// Tags an allocated machine, so that it returns to its pool after a release, and checks that its kept disks are still
/// hidden. The machine may have been commissioned between hiding and allocation.
///
/// # Errors
/// [`StateConflict`](ErrorKind::StateConflict) if the deployment would wipe a kept disk.
pub(crate) async fn prepare_deployment(
    ctx: &Context,
    machine: &Member,
    pool: &str,
    settings: &Settings,
) -> Result<(), Error> {
    let protection = Protection::read(ctx, machine, pool, settings).await?;
    if !protection.same_machine {
        return Ok(());
    }

    let failure = format!("cannot deploy {}", machine.hostname);
    let blocked = |cause| explain_failure(ErrorKind::StateConflict, &failure, &cause);
    let selection = protection.identify_disks(machine).map_err(blocked)?;
    if !selection.listed.is_empty() {
        let disks = format_disk_names(&selection.listed);
        let cause = format!("MAAS would wipe {disks}, which `keep_disks` preserves");
        return Err(blocked(Error::invalid_input(cause)));
    }

    if !machine.has_pool_tag(&protection.tag) {
        add_to_pool_tag(
            ctx,
            &protection.tag,
            std::slice::from_ref(&machine.system_id),
        )
        .await?;
    }
    Ok(())
}
