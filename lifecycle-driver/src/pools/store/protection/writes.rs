//! Stores the members' protection in MAAS, so that commands without the document honour it.

use std::collections::BTreeMap;

use maas_client::UpdateTagNodes;
use sdk_transport::{Error, ErrorKind};

use super::disk_list::{Changes, DiskList, DiskLists, delete_list};
use super::disks::find_block_device;
use super::{Protection, is_new};
use crate::inventory::cache::MAX_FILTER_VALUES;
use crate::pools::context::Context;
use crate::pools::context::protection_settings::Settings;
use crate::pools::store::annotations::{POOL_COMMENT, PROTECTION};
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::pools::store::{reload_if_owned, remove_from_tag, update_tag};
use crate::problem::ignore_error_kinds;

/// The writes that bring one member's stored protection up to date.
#[derive(Default, PartialEq)]
struct Writes {
    /// The machine's new entry in the tag's comment, if it changes.
    list: Option<Option<DiskList>>,
    /// Whether the machine must have the tag, if that changes.
    is_tagged: Option<bool>,
    /// The new value of the annotation, if it changes.
    annotation: Option<String>,
}

impl Writes {
    fn find(machine: &Member, protection: &Protection, lists: &DiskLists) -> Self {
        let is_tagged = machine.has_pool_tag(&protection.tag);
        // Allocations, deployments and releases store the protection themselves.
        let is_settled = (machine.started.is_set() || machine.joined.is_set())
            && !RELEASE_STATUSES.contains(&machine.status)
            && (is_tagged || !is_new(machine));
        let is_or_was_protected = protection.same_machine || protection.removed.same_machine;
        if !is_settled || !is_or_was_protected {
            return Self::default();
        }

        let list = protection.to_disk_list(machine);
        let annotation = protection.same_machine.then(|| list.to_annotation().1);
        let is_annotated = machine.disk_list_json.as_ref() == annotation.as_ref();

        let current = lists.find(&protection.tag, &machine.system_id);
        // A release that has failed or is still to be requested has the last word on `leaving`.
        let leaving = current.is_some_and(|list| list.leaving) && protection.same_machine;
        let list =
            needs_stored_list(machine, protection, &list).then_some(DiskList { leaving, ..list });

        let changes_tag =
            is_tagged != protection.same_machine && (is_tagged || !machine.removed.is_set());
        Self {
            list: (current != list.as_ref()).then_some(list),
            is_tagged: changes_tag.then_some(protection.same_machine),
            annotation: (!is_annotated && !machine.locked).then(|| annotation.unwrap_or_default()),
        }
    }
}

/// Whether the tag's comment needs the list. A tagged machine without one could have disks that an older version hid.
pub(crate) fn needs_stored_list(
    machine: &Member,
    protection: &Protection,
    list: &DiskList,
) -> bool {
    let is_known_to_hide_nothing = machine.hides_no_disks && protection.stored.is_none();
    list.names_disks() || protection.same_machine && !is_known_to_hide_nothing
}

/// Stores the protection of all members whose stored protection is missing or out of date. Returns their system IDs.
///
/// The disk list is written before the tag, and the annotation last. An interruption therefore leaves no tag without
/// its list, and the next run finds what is missing.
pub(crate) async fn store_protection(
    ctx: &Context,
    members: &[&Member],
    settings: &Settings,
    lists: &mut DiskLists,
) -> Result<Vec<String>, Error> {
    let mut by_tag: BTreeMap<String, Vec<(String, Writes)>> = BTreeMap::new();
    for machine in members {
        let find = |machine: &Member| {
            let protection = Protection::derive(machine, machine.pool_name(), settings, lists);
            let writes = Writes::find(machine, &protection, lists);
            (writes != Writes::default()).then_some((protection.tag, writes))
        };
        if find(machine).is_some()
            && let Some(now) = reload_if_owned(ctx, &settings.name, machine).await?
            && let Some((tag, writes)) = find(&now)
        {
            by_tag
                .entry(tag)
                .or_default()
                .push((now.system_id.clone(), writes));
        }
    }

    for (tag, writes) in &by_tag {
        let lists_to_write = writes
            .iter()
            .filter_map(|(id, write)| Some((id.clone(), write.list.clone()?)));
        lists
            .write(ctx, tag, &lists_to_write.collect::<Changes>())
            .await?;

        let ids = |is_tagged: bool| -> Vec<String> {
            let changed = writes
                .iter()
                .filter(|(_, write)| write.is_tagged == Some(is_tagged));
            changed.map(|(id, _)| id.clone()).collect()
        };
        add_to_pool_tag(ctx, tag, &ids(true)).await?;
        for chunk in ids(false).chunks(MAX_FILTER_VALUES) {
            remove_from_tag(ctx, tag, chunk.to_vec()).await?;
        }

        for (system_id, writes) in writes {
            let Some(value) = writes.annotation.clone() else {
                continue;
            };
            let written = ctx
                .annotate_machine(system_id, vec![(PROTECTION, value)])
                .await;
            // The machine may have been locked or released in the meantime.
            ignore_error_kinds(&[ErrorKind::Forbidden, ErrorKind::StateConflict], written)?;
        }
    }

    Ok(by_tag.into_values().flatten().map(|(id, _)| id).collect())
}

pub(crate) async fn add_to_pool_tag(
    ctx: &Context,
    tag: &str,
    system_ids: &[String],
) -> Result<(), Error> {
    for chunk in system_ids.chunks(MAX_FILTER_VALUES) {
        let options = UpdateTagNodes::new().add(chunk.to_vec());
        update_tag(ctx, tag, POOL_COMMENT, &options).await?;
    }
    Ok(())
}

/// Deletes a disowned machine's disk list, unless it is the only identification of a hidden disk.
pub(crate) async fn forget_disowned_machine(
    ctx: &Context,
    machine: &Member,
    tag: &str,
) -> Result<(), Error> {
    let mut lists = DiskLists::default();
    lists.read(ctx, tag).await?;
    let Some(list) = lists.find(tag, &machine.system_id) else {
        return Ok(());
    };
    let mut disks = list.keeps.values().chain(list.former.values());
    if disks.all(|id| matches!(find_block_device(id, machine), Ok(Some(_)))) {
        delete_list(ctx, tag, &machine.system_id).await
    } else {
        Ok(())
    }
}
