//! Identifies a machine's kept disks.
//!
//! A deployment wipes every disk that MAAS lists, and no other. The driver therefore hides kept disks by deleting them
//! from MAAS. Commissioning finds them again, possibly under other names, so their identities are recorded when they are
//! first kept.

use std::collections::{BTreeMap, BTreeSet};

use maas_client::{BlockDevice, DiskIdentity, NodeStatus};
use sdk_transport::{Error, ErrorKind, message};

use super::disk_list::{DiskId, DiskList};
use crate::pools::store::member::Member;

#[derive(Debug)]
pub(crate) struct DiskSelection {
    /// Kept disks that MAAS lists, and would therefore wipe.
    pub(crate) listed: Vec<BlockDevice>,
    /// The updated list. Its `unidentified` names match no disk and no earlier list, and are assumed to be hidden.
    pub(crate) list: DiskList,
}

/// Identifies the disks in `names` from a machine's block devices and its `stored` list. With `may_be_hidden`, a name
/// that matches neither is accepted.
///
/// # Errors
/// [`InvalidInput`](ErrorKind::InvalidInput) if a disk is missing, is needed for the deployment, or is ambiguous.
pub(crate) fn identify_kept_disks(
    machine: &Member,
    tag: &str,
    names: &BTreeSet<String>,
    stored: Option<&DiskList>,
    may_be_hidden: bool,
) -> Result<DiskSelection, Error> {
    let disks = &machine.physicalblockdevice_set;
    let mut known = BTreeMap::new();
    if let Some(stored) = stored {
        known.extend(stored.former.iter().chain(&stored.keeps));
    }

    let mut listed: Vec<BlockDevice> = Vec::new();
    let mut list = DiskList::without_kept_disks(machine, tag);
    let mut missing = Vec::new();
    for name in names {
        let (disk, id) = match known.remove(name) {
            Some(id) => {
                if stored.is_some_and(|stored| stored.unidentified.contains(name)) {
                    list.unidentified.insert(name.clone());
                }
                (find_block_device(id, machine)?, id.clone())
            }
            None => match disks.iter().find(|disk| disk.name == *name) {
                Some(disk) => (Some(disk), to_disk_id(disk, machine)?),
                None if may_be_hidden => {
                    list.unidentified.insert(name.clone());
                    (None, DiskId::Forgotten)
                }
                None => return Err(missing_disk_error(machine, name)),
            },
        };

        match disk {
            Some(disk) if listed.iter().any(|other| other.id == disk.id) => {
                let message = format!("two names in `keep_disks` refer to disk \"{}\"", disk.name);
                return Err(Error::invalid_input(message).with_hint(
                    "list the disk only by the name that it had when it was first kept",
                ));
            }
            Some(disk) => {
                check_can_be_kept(machine, disk)?;
                listed.push(disk.clone());
            }
            None => missing.push(name),
        }
        list.keeps.insert(name.clone(), id);
    }

    let mut is_known: BTreeSet<i64> = listed.iter().map(|disk| disk.id).collect();
    is_known.extend(stored.map_or(&list.others, |stored| &stored.others));
    let mut former = BTreeMap::new();
    for (name, id) in known {
        let is_assumed = stored.is_some_and(|stored| stored.unidentified.contains(name));
        match find_block_device(id, machine) {
            Ok(Some(disk)) => drop(is_known.insert(disk.id)),
            Ok(None) if !is_assumed => drop(former.insert(name.clone(), id.clone())),
            _ => {}
        }
    }

    // A disk that appeared after the list was written may be one of the hidden disks.
    let new = disks.iter().filter(|disk| !is_known.contains(&disk.id));
    let new: Vec<BlockDevice> = new.cloned().collect();
    if new.is_empty() {
        list.former = former;
    } else if !missing.is_empty() {
        let is_forgotten = |name: &&String| list.keeps.get(*name) == Some(&DiskId::Forgotten);
        // All other disks are in the list, so the new disks are exactly the hidden ones.
        let are_hidden_disks = new.len() == missing.len()
            && missing.iter().all(is_forgotten)
            && new.iter().all(|disk| disk.identity().is_some());
        if !are_hidden_disks {
            return Err(ambiguous_disks_error(machine, tag, &missing, &new));
        }
        for disk in &new {
            check_can_be_kept(machine, disk)?;
        }
        listed.extend(new);
    }

    for disk in &listed {
        list.others.remove(&disk.id);
    }
    Ok(DiskSelection { listed, list })
}

fn to_disk_id(disk: &BlockDevice, machine: &Member) -> Result<DiskId, Error> {
    let Some(identity) = disk.identity() else {
        return Ok(DiskId::Entry(disk.id));
    };
    find_disk_by_identity(&identity, machine)?;
    Ok(DiskId::Identity(identity.to_string()))
}

pub(crate) fn find_block_device<'a>(
    id: &DiskId,
    machine: &'a Member,
) -> Result<Option<&'a BlockDevice>, Error> {
    let mut disks = machine.physicalblockdevice_set.iter();
    match id {
        DiskId::Identity(text) => find_disk_by_identity(&text.parse()?, machine),
        DiskId::Entry(id) => Ok(disks.find(|disk| disk.id == *id)),
        DiskId::Forgotten => Ok(None),
    }
}

fn find_disk_by_identity<'a>(
    identity: &DiskIdentity,
    machine: &'a Member,
) -> Result<Option<&'a BlockDevice>, Error> {
    let found = identity.find(&machine.physicalblockdevice_set);
    found.map_err(|error| Error::invalid_input(format!("`keep_disks`: {}", error.message())))
}

/// The client's hints change the machine's storage, which MAAS allows only while the machine is Ready.
fn check_can_be_kept(machine: &Member, disk: &BlockDevice) -> Result<(), Error> {
    machine.check_kept_disk(disk).map_err(|error| {
        if machine.status == NodeStatus::Ready {
            return error;
        }
        let cause = "MAAS cannot change the storage of a machine that is in use";
        let hint =
            "remove the disk from `keep_disks`, and copy its data elsewhere before an update";
        error.with_evidence("cause", cause).with_hint(hint)
    })
}

pub(crate) fn format_disk_names<'a>(disks: impl IntoIterator<Item = &'a BlockDevice>) -> String {
    let names: Vec<&str> = disks.into_iter().map(|disk| &*disk.name).collect();
    names.join(", ")
}

/// Puts `failure` before an error of [`identify_kept_disks`], which omits the machine so that equal errors can be
/// grouped.
pub(crate) fn explain_failure(kind: ErrorKind, failure: &str, cause: &Error) -> Error {
    let failure = format!("{failure}: ");
    let mut error = Error::new(kind, message![failure, cause.typed_message().clone()]);
    for (label, value) in cause.evidence() {
        error = error.with_evidence(label, value.clone());
    }
    match cause.hint_message() {
        Some(hint) => error.with_hint(hint.clone()),
        None => error,
    }
}

fn missing_disk_error(machine: &Member, name: &str) -> Error {
    let hint = match machine.status {
        NodeStatus::Ready => {
            "correct the name, or commission the machine so that MAAS detects the disk"
        }
        _ => "correct the name in `keep_disks`, or move the machine to a pool without that disk",
    };
    Error::invalid_input(format!("disk \"{name}\" in `keep_disks` not found"))
        .with_evidence("disks", format_disk_names(&machine.physicalblockdevice_set))
        .with_hint(hint)
}

fn ambiguous_disks_error(
    machine: &Member,
    tag: &str,
    missing: &[&String],
    new: &[BlockDevice],
) -> Error {
    let missing: Vec<&str> = missing.iter().map(|name| &***name).collect();
    let missing = missing.join(", ");
    let id = &machine.system_id;
    let hint = format!(
        "check that `keep_disks` matches the current disk names in MAAS, then delete the entry for {id} from the comment of tag \"{tag}\" or from the machine's description"
    );
    Error::invalid_input(format!(
        "cannot identify {missing} in `keep_disks` among the newly detected disks"
    ))
    .with_evidence("new disks", format_disk_names(new))
    .with_hint(hint)
}
