//! Hides kept disks from the next deployment, by deleting them from MAAS. That is possible only while the machine is
//! Ready: before the pool allocates it, and after a release.
//!
//! A released machine keeps its pool's tag until its disks are hidden, so any later run can finish the work.

use lifecycle_core::arg;
use maas_client::{MachineFilter, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use super::exposed::hold_if_denied;
use crate::Problem;
use crate::inventory::cache::restrict_filter;
use crate::pools::context::Context;
use crate::pools::context::error_codes::DISKS_EXPOSED;
use crate::pools::context::protection_settings::Settings;
use crate::pools::store::annotations::pool_tag;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::pools::store::protection::Protection;
use crate::pools::store::protection::disk_list::{
    DiskList, DiskLists, delete_list, save_list, write_description,
};
use crate::pools::store::protection::disks::{
    DiskSelection, explain_failure, find_block_device, format_disk_names,
};
use crate::pools::store::{list_members, remove_from_tag};
use crate::problem::ignore_error_kinds;

/// The disks that were hidden for an allocation.
pub(crate) struct NewlyHiddenDisks {
    pub(crate) selection: DiskSelection,
    /// Whether the machine had no disk list before.
    is_first_list: bool,
}

/// Hides a Ready machine's kept disks before `pool` allocates it. After an interruption at any point, the next
/// controller can still identify them. Returns `None` if the pool does not protect the machine.
///
/// # Errors
/// [`StateConflict`](ErrorKind::StateConflict) if the machine is no longer Ready, or a disk cannot be identified.
pub(crate) async fn hide_before_allocation(
    ctx: &Context,
    machine: &Member,
    pool: &str,
    settings: &Settings,
) -> Result<Option<NewlyHiddenDisks>, Error> {
    if !Protection::is_possible(machine, pool, settings) {
        return Ok(None);
    }

    let handle = ctx.maas.machine(&machine.system_id);
    let machine = Member::parse(handle.get().await?, machine.maas_version);
    if machine.status != NodeStatus::Ready {
        let name = &machine.hostname;
        let status = &machine.status_name;
        let message = format!("cannot allocate {name}: its status changed to {status}");
        return Err(Error::new(ErrorKind::StateConflict, message));
    }

    let protection = Protection::read(ctx, &machine, pool, settings).await?;
    if !protection.same_machine {
        return Ok(None);
    }

    // The next tick excludes a machine that this pool cannot use.
    let mut selection = protection.identify_disks(&machine).map_err(|error| {
        let failure = format!("cannot deploy {}", machine.hostname);
        explain_failure(ErrorKind::StateConflict, &failure, &error)
    })?;
    // This deployment confirms the assumption.
    selection.list.unidentified.clear();

    let is_first_list = protection.stored.is_none();
    let hide = async {
        if selection.list.names_disks() || !is_first_list {
            save_list(ctx, &selection.list).await?;
            write_description(ctx, &machine, &protection.tag, None).await?;
        }

        if !selection.listed.is_empty() {
            handle.forget_disks(&selection.listed).await?;
            // The list is now the only identification of the disks, and a slow controller may have overwritten it.
            save_list(ctx, &selection.list).await?;
        }
        Ok(())
    };
    match hide.await {
        Err(error) if machine.has_pool_tag(&protection.tag) && !selection.listed.is_empty() => {
            return Err(hold_if_denied(ctx, &settings.name, &machine, error).await);
        }
        result => result?,
    }

    Ok(Some(NewlyHiddenDisks {
        selection,
        is_first_list,
    }))
}

/// Adds hidden disks to MAAS again after a failed allocation, and returns the error to report. The disks of a machine
/// that has belonged to the pool stay hidden, which protects them from being wiped.
pub(crate) async fn restore_after_failed_allocation(
    ctx: &Context,
    hidden: &NewlyHiddenDisks,
    agent_name: &str,
    error: Error,
) -> Error {
    let DiskSelection { listed, list } = &hidden.selection;
    if !hidden.is_first_list || listed.is_empty() {
        return error;
    }

    let now = MachineFilter::new().system_id([list.machine.clone()]);
    let allocated = now.clone().agent_name([agent_name]);

    let (Ok(now), Ok(allocated)) = (
        list_members(ctx, &now).await,
        list_members(ctx, &allocated).await,
    ) else {
        return error;
    };

    let is_member = now.iter().any(|machine| machine.has_pool_tag(&list.pool));
    let Ok(caller) = ctx.identity.resolve_caller(&allocated).await else {
        return error;
    };
    // Another controller of these pools may have allocated the machine.
    let is_allocated = allocated.iter().any(|machine| caller.owns(machine));
    if is_member || is_allocated {
        return error;
    }

    if delete_list(ctx, &list.pool, &list.machine).await.is_err() || now.is_empty() {
        return error;
    }
    let handle = ctx.maas.machine(&list.machine);
    handle.list_disks_again(listed, error).await
}

/// The result of [`finish_releases`].
#[derive(Default)]
pub(crate) struct FinishedReleases {
    /// System IDs of the machines that no longer have the pool's tag.
    pub(crate) untagged: Vec<String>,
    pub(crate) warnings: Vec<Problem>,
}

/// Hides the kept disks of a pool's released machines, and untags those that have left the pool.
///
/// `may_return` tells whether the pool could still want a Ready machine back. `lists` must have the pool's lists.
pub(crate) async fn finish_releases(
    ctx: &Context,
    pool: &str,
    settings: &Settings,
    lists: &DiskLists,
    may_return: impl Fn(&Member) -> bool,
) -> Result<FinishedReleases, Error> {
    let tag = pool_tag(&settings.name, pool);
    let mut finished = FinishedReleases::default();
    for mut machine in list_released_machines(ctx, &tag, lists).await? {
        // A leaving machine has lost the tag if someone deleted the tag while its list was being stored.
        if machine.status == NodeStatus::Ready && !machine.has_pool_tag(&tag) {
            machine = machine.with_pool_tag(&tag);
        }

        let protection = Protection::derive(&machine, pool, settings, lists);
        let is_tagged = machine.has_pool_tag(&tag);
        let is_leaving = protection.stored.as_ref().is_some_and(|list| list.leaving);
        let is_member = machine.assignment.as_ref().is_some_and(|owner| {
            owner.cluster == settings.name && owner.pool.as_deref() == Some(pool)
        });

        if machine.status == NodeStatus::Ready && is_tagged {
            match hide_disks(ctx, &machine, &protection).await {
                Ok(true) => {}
                Ok(false) => continue,
                Err(error) => {
                    return Err(hold_if_denied(ctx, &settings.name, &machine, error).await);
                }
            }
            if !is_leaving && may_return(&machine) {
                continue;
            }
        } else if is_member || RELEASE_STATUSES.contains(&machine.status) {
            continue;
        } else {
            let stored = protection.stored.as_ref();
            finished
                .warnings
                .extend(stored.and_then(|list| exposed_disks_warning(&machine, list)));
        }

        if is_tagged {
            remove_from_tag(ctx, &tag, vec![machine.system_id.clone()]).await?;
            finished.untagged.push(machine.system_id.clone());
        }
        match protection.stored {
            Some(list) if !list.names_disks() => delete_list(ctx, &tag, &list.machine).await?,
            Some(list) if list.leaving => {
                let leaving = false;
                save_list(ctx, &DiskList { leaving, ..list }).await?;
            }
            _ => {}
        }
    }

    Ok(finished)
}

/// Hides the disks in the stored lists of a pool's released machines. The machines keep the pool's tag.
pub(crate) async fn hide_listed_disks(ctx: &Context, name: &str, pool: &str) -> Result<(), Error> {
    let tag = pool_tag(name, pool);
    let mut lists = DiskLists::default();
    lists.read(ctx, &tag).await?;

    let settings = Settings::without_document(name);
    for machine in list_released_machines(ctx, &tag, &lists).await? {
        if machine.status == NodeStatus::Ready && machine.has_pool_tag(&tag) {
            hide_disks(
                ctx,
                &machine,
                &Protection::derive(&machine, pool, &settings, &lists),
            )
            .await?;
        }
    }
    Ok(())
}

/// Returns the Ready machines that have the tag, and the machines that are leaving the pool.
async fn list_released_machines(
    ctx: &Context,
    tag: &str,
    lists: &DiskLists,
) -> Result<Vec<Member>, Error> {
    let ready = MachineFilter::new().status([NodeStatus::Ready]);
    let ready = list_members(ctx, &ready.tags([tag.to_owned()])).await;
    // MAAS rejects a filter by a tag that does not exist.
    let mut machines = ignore_error_kinds(&[ErrorKind::BadRequest], ready)?.unwrap_or_default();
    let leaving = lists.of_tag(tag).filter(|list| list.leaving);
    let leaving = leaving.filter(|list| {
        machines
            .iter()
            .all(|machine| machine.system_id != list.machine)
    });
    let leaving = leaving.map(|list| list.machine.clone()).collect();
    for filter in restrict_filter(MachineFilter::new(), Some(&leaving)) {
        machines.extend(list_members(ctx, &filter).await?);
    }
    Ok(machines)
}

/// Hides the kept disks of a Ready machine that is about to be marked Broken, and removes its pool's tag.
pub(crate) async fn finish_release(
    ctx: &Context,
    machine: &Member,
    pool: &str,
    settings: &Settings,
) -> Result<(), Error> {
    let tag = pool_tag(&settings.name, pool);
    if !machine.has_pool_tag(&tag) {
        return Ok(());
    }
    let mut lists = DiskLists::default();
    lists.read(ctx, &tag).await?;
    let is_other = |other: &Member| other.system_id != machine.system_id;
    let finished = finish_releases(ctx, pool, settings, &lists, is_other);
    finished.await.map(drop)
}

/// Returns whether no kept disk of a Ready machine is listed any more. If not, the machine must keep its tag.
async fn hide_disks(
    ctx: &Context,
    machine: &Member,
    protection: &Protection,
) -> Result<bool, Error> {
    let Ok(mut selection) = protection.identify_disks(machine) else {
        return Ok(false);
    };
    if selection.listed.is_empty() {
        return Ok(true);
    }

    selection.list.leaving = protection.stored.as_ref().is_some_and(|list| list.leaving);
    if protection.stored.as_ref() != Some(&selection.list) {
        save_list(ctx, &selection.list).await?;
    }

    let devices = ctx.maas.block_devices(&machine.system_id);
    for disk in &selection.listed {
        // Another client may have allocated the machine just now.
        let deleted = devices.delete(disk).await;
        if ignore_error_kinds(&[ErrorKind::StateConflict], deleted)?.is_none() {
            return Ok(false);
        }
    }

    Ok(true)
}

/// Warns if MAAS lists kept disks of a machine that the pool can no longer change.
pub(crate) fn exposed_disks_warning(machine: &Member, list: &DiskList) -> Option<Problem> {
    let disks = list.keeps.values();
    let disks = disks.filter_map(|id| find_block_device(id, machine).ok().flatten());
    let disks = format_disk_names(disks);
    if disks.is_empty() {
        return None;
    }
    let name = &*machine.hostname;
    let status = &machine.status_name;
    let message = format!("cannot hide {disks} of {name} from its next deployment");
    let hint = match (machine.status, &machine.owner) {
        (NodeStatus::Allocated | NodeStatus::Deploying | NodeStatus::Deployed, Some(owner)) => {
            format!(
                "tell {owner}, who has allocated the machine, that a deployment wipes these disks"
            )
        }
        _ => "when the machine is Ready, delete these block devices in MAAS before you deploy it"
            .to_owned(),
    };
    let cause =
        format!("MAAS can hide disks only while a machine is Ready, and its status is {status}");
    let warning = Problem::warning(DISKS_EXPOSED, message).with_evidence("cause", cause);
    Some(warning.hint(hint).with_arg(arg::MACHINE, name))
}
