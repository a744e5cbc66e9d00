//! Preserves the contents of disks across deployments (`keep_disks`).
//!
//! A deployment wipes every disk that MAAS lists, and no other. The driver therefore hides preserved disks by deleting
//! them from MAAS, which is possible only while the machine is Ready. Commissioning finds them again, possibly under
//! other names, so their identities are recorded when they are first preserved.
//!
//! Each machine's list is in the comment of the pool's tag, which outlives disks and annotations. Users can edit that
//! comment too: each list is a JSON object, and the surrounding text is never changed.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use maas_client::{
    BlockDevice, CreateTag, DiskIdentity, Machine, MachineFilter, MachineUpdate, NodeStatus,
    UpdateTag,
};
use sdk_transport::{Error, ErrorKind, Patch, message};
use serde::{Deserialize, Serialize};

use crate::pools::context::Context;
use crate::pools::desired_state::PreservedDisks;
use crate::pools::store::annotations::{NOTHING_KEPT, POOL_COMMENT};
use crate::pools::store::read_tag_comment;
use crate::problem::{ignore_error_kinds, none_if_not_found};

const DISK_LIST_PREFIX: &str = "{\"machine\":";
const MAX_WRITE_ATTEMPTS: u32 = 10;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DiskList {
    /// The system ID.
    pub(crate) machine: String,
    pub(crate) pool: String,
    /// The preserved disks, by their names in the document.
    pub(crate) keeps: BTreeMap<String, DiskId>,
    /// The block device IDs of the machine's other disks.
    pub(crate) others: BTreeSet<i64>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DiskId {
    /// A unique attribute, such as the serial number.
    Identity(String),
    /// The block device ID of a disk without a unique attribute. It is valid until the disk is hidden.
    Entry(i64),
    /// The disk was hidden before its identity was recorded.
    Forgotten,
}

impl DiskId {
    fn from_disk(disk: &BlockDevice, machine: &Machine) -> Result<Self, Error> {
        let Some(identity) = disk.identity() else {
            return Ok(Self::Entry(disk.id));
        };
        find_disk_by_identity(&identity, machine)?;
        Ok(Self::Identity(identity.to_string()))
    }

    fn find_block_device<'a>(
        &self,
        disks: &'a [BlockDevice],
        machine: &'a Machine,
    ) -> Result<Option<&'a BlockDevice>, Error> {
        match self {
            Self::Identity(text) => find_disk_by_identity(&text.parse()?, machine),
            Self::Entry(id) => Ok(disks.iter().find(|disk| disk.id == *id)),
            Self::Forgotten => Ok(None),
        }
    }
}

fn locate_disk_lists(text: &str) -> Vec<(Range<usize>, DiskList)> {
    let starts = text.match_indices(DISK_LIST_PREFIX);
    let lists = starts.filter_map(|(start, _)| {
        let mut read = serde_json::Deserializer::from_str(&text[start..]).into_iter();
        let record = read.next()?.ok()?;
        Some((start..start + read.byte_offset(), record))
    });
    lists.collect()
}

fn find_disk_list(text: &str, pool: &str, machine: &str) -> Option<DiskList> {
    let mut lists = parse_disk_lists(text).into_iter();
    lists.find(|record| record.pool == pool && record.machine == machine)
}

pub(crate) fn parse_disk_lists(text: &str) -> Vec<DiskList> {
    let located = locate_disk_lists(text).into_iter();
    located.map(|(_, record)| record).collect()
}

fn remove_disk_list(text: &str, pool: &str, machine: &str) -> String {
    let mut rest = text.to_owned();
    // Work backwards, so that the earlier ranges stay valid.
    for (range, record) in locate_disk_lists(text).into_iter().rev() {
        if record.pool == pool && record.machine == machine {
            let own_line = usize::from(text[..range.start].ends_with('\n'));
            rest.replace_range(range.start - own_line..range.end, "");
        }
    }
    rest
}

fn upsert_disk_list(text: &str, record: &DiskList) -> String {
    let rest = remove_disk_list(text, &record.pool, &record.machine);
    let line = serde_json::to_string(record).unwrap_or_default();
    let gap = if rest.is_empty() { "" } else { "\n" };
    format!("{rest}{gap}{line}")
}

#[derive(Debug)]
pub(crate) struct DiskSelection {
    /// Preserved disks that MAAS lists, and would therefore wipe.
    pub(crate) listed: Vec<BlockDevice>,
    /// Names that match no disk and no disk list. They are assumed to be hidden already.
    pub(crate) unknown: Vec<String>,
    pub(crate) record: DiskList,
}

/// Identifies a machine's preserved disks from its block devices and the disk list in the tag's `comment`.
///
/// # Errors
/// [`InvalidInput`](ErrorKind::InvalidInput) if a disk is missing, is needed for the deployment, or is ambiguous.
pub(crate) fn identify_preserved_disks(
    machine: &Machine,
    preserved: PreservedDisks<'_>,
    comment: &str,
) -> Result<DiskSelection, Error> {
    let record = find_machine_disk_list(machine, comment, preserved);
    let record = record.as_ref();
    let disks = &machine.physicalblockdevice_set;
    let is_member = machine.tag_names.iter().any(|tag| tag == preserved.tag);
    // A member without a disk list was allocated by an older version, unless it had no disks to preserve.
    let may_be_hidden =
        is_member && record.is_none() && !machine.workload_annotations.contains_key(NOTHING_KEPT);
    let mut selection = DiskSelection {
        listed: Vec::new(),
        unknown: Vec::new(),
        record: DiskList {
            machine: machine.system_id.clone(),
            pool: preserved.tag.to_owned(),
            keeps: record.map(|it| it.keeps.clone()).unwrap_or_default(),
            others: BTreeSet::new(),
        },
    };
    let mut missing = Vec::new();
    for name in preserved.disks {
        let (disk, known) = match record.and_then(|record| record.keeps.get(name)) {
            Some(known) => (known.find_block_device(disks, machine)?, known.clone()),
            None => match disks.iter().find(|disk| disk.name == *name) {
                Some(disk) => (Some(disk), DiskId::from_disk(disk, machine)?),
                None if may_be_hidden => {
                    selection.unknown.push(name.clone());
                    (None, DiskId::Forgotten)
                }
                None => return Err(missing_disk_error(machine, name)),
            },
        };
        match disk {
            Some(disk) if selection.listed.iter().any(|other| other.id == disk.id) => {
                let message = format!("two names in `keep_disks` refer to disk \"{}\"", disk.name);
                return Err(Error::invalid_input(message).with_hint(
                    "list the disk only by the name that it had when it was first kept",
                ));
            }
            Some(disk) => {
                machine.check_kept_disk(disk)?;
                selection.listed.push(disk.clone());
            }
            None => missing.push(name),
        }
        selection.record.keeps.insert(name.clone(), known);
    }
    let is_listed = |disk: &&BlockDevice| selection.listed.iter().any(|it| it.id == disk.id);
    let mut others: Vec<&BlockDevice> = disks.iter().filter(|disk| !is_listed(disk)).collect();
    // A disk that appeared after the disk list was written may be one of the missing disks.
    let is_new =
        |disk: &&BlockDevice| record.is_some_and(|record| !record.others.contains(&disk.id));
    let new: Vec<BlockDevice> = others.iter().copied().filter(is_new).cloned().collect();
    if !missing.is_empty() && !new.is_empty() {
        let is_forgotten =
            |name: &&String| selection.record.keeps.get(*name) == Some(&DiskId::Forgotten);
        // All other disks are in the disk list, so the new disks are exactly the hidden ones.
        let are_hidden_disks = new.len() == missing.len()
            && missing.iter().all(is_forgotten)
            && new.iter().all(|disk| disk.identity().is_some());
        if !are_hidden_disks {
            return Err(ambiguous_disks_error(machine, preserved, &missing, &new));
        }
        for disk in &new {
            machine.check_kept_disk(disk)?;
        }
        others.retain(|disk| !is_new(disk));
        selection.listed.extend(new);
    }
    selection.record.others = others.iter().map(|disk| disk.id).collect();
    Ok(selection)
}

fn find_disk_by_identity<'a>(
    identity: &DiskIdentity,
    machine: &'a Machine,
) -> Result<Option<&'a BlockDevice>, Error> {
    let found = identity.find(&machine.physicalblockdevice_set);
    found.map_err(|error| Error::invalid_input(format!("`keep_disks`: {}", error.message())))
}

pub(super) fn format_disk_names<'a>(disks: impl IntoIterator<Item = &'a BlockDevice>) -> String {
    let names: Vec<&str> = disks.into_iter().map(|disk| &*disk.name).collect();
    names.join(", ")
}

/// Adds the machine to an error of [`identify_preserved_disks`], which omits it so that equal errors can be grouped.
pub(super) fn cannot_deploy_error(kind: ErrorKind, machine: &Machine, cause: &Error) -> Error {
    let failure = format!("cannot deploy {}: ", machine.hostname);
    let mut error = Error::new(kind, message![failure, cause.typed_message().clone()]);
    for (label, value) in cause.evidence() {
        error = error.with_evidence(label, value.clone());
    }
    match cause.hint_message() {
        Some(hint) => error.with_hint(hint.clone()),
        None => error,
    }
}

fn missing_disk_error(machine: &Machine, name: &str) -> Error {
    Error::invalid_input(format!("disk \"{name}\" in `keep_disks` not found"))
        .with_evidence("disks", format_disk_names(&machine.physicalblockdevice_set))
        .with_hint("correct the name, or commission the machine so that MAAS detects the disk")
}

fn ambiguous_disks_error(
    machine: &Machine,
    preserved: PreservedDisks<'_>,
    missing: &[&String],
    new: &[BlockDevice],
) -> Error {
    let missing: Vec<&str> = missing.iter().map(|name| &***name).collect();
    let (missing, id, tag) = (missing.join(", "), &machine.system_id, preserved.tag);
    let hint = format!(
        "check that `keep_disks` matches the current disk names in MAAS, then delete the entry for {id} from the comment of tag \"{tag}\" or from the machine's description"
    );
    Error::invalid_input(format!(
        "cannot identify {missing} in `keep_disks` among the newly detected disks"
    ))
    .with_evidence("new disks", format_disk_names(new))
    .with_hint(hint)
}

fn text_to_field_patch(text: String) -> Patch<String> {
    match text.is_empty() {
        true => Patch::Clear,
        false => Patch::Set(text),
    }
}

/// Deletes a Ready machine's preserved disks from MAAS before its allocation. After an interruption at any point, the
/// next controller can still identify them.
///
/// # Errors
/// [`StateConflict`](ErrorKind::StateConflict) if the machine is no longer Ready, or a disk cannot be identified.
pub(crate) async fn unregister_preserved_disks(
    ctx: &Context,
    system_id: &str,
    preserved: PreservedDisks<'_>,
) -> Result<DiskSelection, Error> {
    let handle = ctx.maas.machine(system_id);
    let machine = handle.get().await?;
    if machine.status != NodeStatus::Ready {
        let (name, status) = (&machine.hostname, &machine.status_name);
        let message = format!("cannot allocate {name}: its status changed to {status}");
        return Err(Error::new(ErrorKind::StateConflict, message));
    }
    let selection = read_preserved_disks(ctx, &machine, preserved).await?;
    // The next tick excludes a machine that this pool cannot use.
    let selection = selection
        .map_err(|error| cannot_deploy_error(ErrorKind::StateConflict, &machine, &error))?;
    save_disk_list_to_tag(ctx, &selection.record).await?;
    let description = remove_disk_list(&machine.description, preserved.tag, system_id);
    if description != machine.description {
        let mut options = MachineUpdate::new();
        options.description = text_to_field_patch(description);
        handle.update(&options).await?;
    }
    handle.forget_disks(&selection.listed).await?;
    // The disk list is now the only identification of the disks, and a slow controller may have overwritten it.
    save_disk_list_to_tag(ctx, &selection.record).await?;
    Ok(selection)
}

/// Adds hidden disks to MAAS again after a failed allocation, and returns the error to report. The disks of the pool's
/// own machines stay hidden, which protects them from being wiped.
pub(crate) async fn restore_disks_in_maas(
    ctx: &Context,
    selection: &DiskSelection,
    agent_name: &str,
    error: Error,
) -> Error {
    let record = &selection.record;
    let now = MachineFilter::new().system_id([record.machine.clone()]);
    let allocated = now.clone().agent_name([agent_name]);
    let machines = ctx.maas.machines();
    let (Ok(now), Ok(allocated)) = (machines.list(&now).await, machines.list(&allocated).await)
    else {
        return error;
    };
    let is_member = now.iter().any(|it| it.tag_names.contains(&record.pool));
    let Ok(caller) = ctx.identity.resolve_caller(&allocated).await else {
        return error;
    };
    // Another controller of these pools may have allocated the machine.
    let is_allocated = allocated.iter().any(|machine| caller.owns(machine));
    if is_member || is_allocated || delete_disk_list_from_tag(ctx, record).await.is_err() {
        return error;
    }
    if now.is_empty() || selection.listed.is_empty() {
        return error;
    }
    let handle = ctx.maas.machine(&record.machine);
    handle.list_disks_again(&selection.listed, error).await
}

/// Checks that the preserved disks are still hidden, immediately before a deployment. The machine may have been
/// commissioned between hiding and allocation.
///
/// # Errors
/// [`StateConflict`](ErrorKind::StateConflict) if the deployment would wipe a preserved disk.
pub(crate) async fn check_disks_unregistered(
    ctx: &Context,
    machine: &Machine,
    preserved: PreservedDisks<'_>,
) -> Result<(), Error> {
    let blocked = |cause| cannot_deploy_error(ErrorKind::StateConflict, machine, &cause);
    let selection = read_preserved_disks(ctx, machine, preserved).await?;
    let selection = selection.map_err(blocked)?;
    if selection.listed.is_empty() {
        return Ok(());
    }
    let disks = format_disk_names(&selection.listed);
    let cause = format!("MAAS would wipe {disks}, which `keep_disks` preserves");
    Err(blocked(Error::invalid_input(cause)))
}

/// Runs [`identify_preserved_disks`] with the tag's current comment. The outer error is that of the request.
pub(super) async fn read_preserved_disks(
    ctx: &Context,
    machine: &Machine,
    preserved: PreservedDisks<'_>,
) -> Result<Result<DiskSelection, Error>, Error> {
    let comment = read_tag_comment(ctx, preserved.tag).await?;
    let comment = comment.unwrap_or_default();
    Ok(identify_preserved_disks(machine, preserved, &comment))
}

/// Copies the disk lists to the machines' descriptions, before the tag is deleted.
pub(super) async fn copy_disk_lists_to_machines(ctx: &Context, tag: &str) -> Result<(), Error> {
    let comment = read_tag_comment(ctx, tag).await?.unwrap_or_default();
    let lists = parse_disk_lists(&comment);
    for record in lists.iter().filter(|record| record.pool == tag) {
        let handle = ctx.maas.machine(&record.machine);
        let Some(machine) = none_if_not_found(handle.get().await)? else {
            continue;
        };
        let description = upsert_disk_list(&machine.description, record);
        if description != machine.description {
            let options = MachineUpdate::new().description(description);
            handle.update(&options).await?;
        }
    }
    Ok(())
}

/// Writes a disk list to the tag's comment and verifies it, because the last of two concurrent writes wins.
pub(super) async fn save_disk_list_to_tag(ctx: &Context, record: &DiskList) -> Result<(), Error> {
    let tags = ctx.maas.tags();
    for _ in 0..MAX_WRITE_ATTEMPTS {
        let Some(comment) = read_tag_comment(ctx, &record.pool).await? else {
            let options = CreateTag::new().comment(upsert_disk_list(POOL_COMMENT, record));
            let created = tags.create(&record.pool, &options).await;
            ignore_error_kinds(&[ErrorKind::AlreadyExists], created)?;
            continue;
        };
        if find_disk_list(&comment, &record.pool, &record.machine).as_ref() == Some(record) {
            return Ok(());
        }
        let options = UpdateTag::new().comment(upsert_disk_list(&comment, record));
        tags.update(&record.pool, &options).await?;
    }
    let message = format!(
        "cannot record the kept disks: another process keeps overwriting the comment of tag \"{}\"",
        record.pool
    );
    Err(Error::new(ErrorKind::StateConflict, message))
}

async fn delete_disk_list_from_tag(ctx: &Context, record: &DiskList) -> Result<(), Error> {
    let Some(comment) = read_tag_comment(ctx, &record.pool).await? else {
        return Ok(());
    };
    let mut options = UpdateTag::new();
    options.comment =
        text_to_field_patch(remove_disk_list(&comment, &record.pool, &record.machine));
    ctx.maas.tags().update(&record.pool, &options).await?;
    Ok(())
}

/// Finds a machine's disk list in the tag's comment or, if the pool was deleted since, in the machine's description.
fn find_machine_disk_list(
    machine: &Machine,
    comment: &str,
    preserved: PreservedDisks<'_>,
) -> Option<DiskList> {
    let mut texts = [comment, &machine.description].into_iter();
    texts.find_map(|text| find_disk_list(text, preserved.tag, &machine.system_id))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn disk_list(machine: &str, serial: &str) -> DiskList {
        let disk = DiskId::Identity(format!("serial={serial}"));
        DiskList {
            machine: machine.to_owned(),
            pool: "palette-maas_lab_storage".to_owned(),
            keeps: BTreeMap::from([("sdb".to_owned(), disk)]),
            others: BTreeSet::from([1]),
        }
    }

    #[test]
    fn editing_disk_lists_in_a_tag_comment_keeps_the_other_text() {
        let (one, other) = (disk_list("p77gwg", "a}\"{"), disk_list("fpy8qd", "b"));
        let text = upsert_disk_list(&upsert_disk_list("Ask Ada {first}", &one), &other);
        assert!(text.starts_with("Ask Ada {first}\n{\"machine\":"), "{text}");
        let pool = &one.pool;
        // Some web forms join the lines of a comment.
        for text in [text.clone(), text.replace('\n', " ") + " before you"] {
            assert_eq!(find_disk_list(&text, pool, "p77gwg"), Some(one.clone()));
            assert_eq!(find_disk_list(&text, pool, "fpy8qd"), Some(other.clone()));
            let newer = disk_list("p77gwg", "c");
            let text = upsert_disk_list(&text, &newer);
            assert_eq!(parse_disk_lists(&text).len(), 2, "{text}");
            assert_eq!(find_disk_list(&text, pool, "p77gwg"), Some(newer));
            assert!(text.contains("Ask Ada {first}"), "{text}");
        }
        let text = remove_disk_list(&remove_disk_list(&text, pool, "p77gwg"), pool, "fpy8qd");
        assert_eq!(text, "Ask Ada {first}");
        assert_eq!(find_disk_list("{\"machine\": 7}", pool, "p77gwg"), None);
    }
}
