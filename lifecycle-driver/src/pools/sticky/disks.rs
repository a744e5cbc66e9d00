//! Disks whose content survives when their machine is installed anew.
//!
//! A deployment clears every disk that MAAS knows, and touches no other. So MAAS is made to forget the disks that stay, which it allows only
//! while the machine is Ready. Each commissioning finds them again and names all disks as the kernel does then: which ones are meant is noted
//! when they are first kept.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use maas_client::{
    BlockDevice, CreateTag, DiskIdentity, Machine, MachineFilter, MachineUpdate, NodeStatus,
    UpdateTag,
};
use sdk_transport::{Error, ErrorKind, Patch};
use serde::{Deserialize, Serialize};

use crate::pools::context::Context;
use crate::pools::desired::PreservedDisks;
use crate::pools::store::annotations::{NOTHING_KEPT, POOL_COMMENT};
use crate::pools::store::read_tag_comment;
use crate::problem::{if_found, tolerate};

/// How a note begins; its first field is the machine.
const RECORD_PREFIX: &str = "{\"machine\":";

/// Which disks of one machine a pool keeps.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DiskRecord {
    /// The machine's system id.
    pub(crate) machine: String,
    /// The tag of the pool.
    pub(crate) pool: String,
    /// The disks by the names that the document has for them.
    pub(crate) keeps: BTreeMap<String, DiskId>,
    /// The numbers of the entries that MAAS had of the machine's other disks.
    pub(crate) others: BTreeSet<i64>,
}

/// What is known of a disk that is kept.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum DiskId {
    /// What tells it from all others, such as its serial number.
    Identity(String),
    /// It says nothing of itself: the number of its entry, until MAAS forgets it.
    Entry(i64),
    /// MAAS had forgotten it before anybody noted what it is.
    Forgotten,
}

/// The notes in a text, with their places.
fn locate_records(text: &str) -> Vec<(Range<usize>, DiskRecord)> {
    let beginnings = text.match_indices(RECORD_PREFIX);
    let notes = beginnings.filter_map(|(start, _)| {
        let mut read = serde_json::Deserializer::from_str(&text[start..]).into_iter();
        let note = read.next()?.ok()?;
        Some((start..start + read.byte_offset(), note))
    });
    notes.collect()
}

/// What a text says of a machine's disks in a pool.
fn find_record(text: &str, pool: &str, machine: &str) -> Option<DiskRecord> {
    let mut notes = locate_records(text).into_iter().map(|(_, note)| note);
    notes.find(|note| note.pool == pool && note.machine == machine)
}

/// All notes in a text.
pub(crate) fn parse_records(text: &str) -> Vec<DiskRecord> {
    locate_records(text)
        .into_iter()
        .map(|(_, note)| note)
        .collect()
}

/// The text without what it says of a machine's disks in a pool.
fn without_record(text: &str, pool: &str, machine: &str) -> String {
    let mut rest = text.to_owned();
    // From the end, so that the places before stay right.
    for (place, note) in locate_records(text).into_iter().rev() {
        if note.pool == pool && note.machine == machine {
            let own_line = usize::from(text[..place.start].ends_with('\n'));
            rest.replace_range(place.start - own_line..place.end, "");
        }
    }
    rest
}

/// The text with this note instead of what it said of the machine's disks in the pool.
fn with_record(text: &str, note: &DiskRecord) -> String {
    let rest = without_record(text, &note.pool, &note.machine);
    let line = serde_json::to_string(note).unwrap_or_default();
    let gap = if rest.is_empty() { "" } else { "\n" };
    format!("{rest}{gap}{line}")
}

/// So often a note is written again that another program has overwritten.
const MAX_WRITE_ATTEMPTS: u32 = 10;

/// The disks of one machine that stay as they are.
#[derive(Debug)]
pub(crate) struct DiskSelection {
    /// Those that MAAS lists, and so would clear.
    pub(crate) listed: Vec<BlockDevice>,
    /// Names that nothing explains: they are taken for disks that MAAS has forgotten.
    pub(crate) unknown: Vec<String>,
    /// What is to be noted.
    pub(crate) note: DiskRecord,
}

/// Which disks of a machine a pool keeps, from what MAAS shows of the machine and what was noted when they were first kept.
/// `comment` is that of the pool's tag.
///
/// # Errors
/// [`InvalidInput`](ErrorKind::InvalidInput) if the machine has no such disk, cannot do without it, or nobody can tell which one it is.
pub(crate) fn select_disks(
    machine: &Machine,
    keeps: PreservedDisks<'_>,
    comment: &str,
) -> Result<DiskSelection, Error> {
    let note = record_for_machine(machine, comment, keeps);
    let note = note.as_ref();
    let disks = &machine.physicalblockdevice_set;
    let is_member = machine.tag_names.iter().any(|tag| tag == keeps.tag);
    // Without a note it was taken by a program that wrote none, unless there was nothing to note.
    let may_have_forgotten =
        is_member && note.is_none() && !machine.workload_annotations.contains_key(NOTHING_KEPT);
    let mut chosen = DiskSelection {
        listed: Vec::new(),
        unknown: Vec::new(),
        note: DiskRecord {
            machine: machine.system_id.clone(),
            pool: keeps.tag.to_owned(),
            keeps: note.map(|note| note.keeps.clone()).unwrap_or_default(),
            others: BTreeSet::new(),
        },
    };
    let mut missing = Vec::new();
    for name in keeps.disks {
        let (disk, known) = match note.and_then(|note| note.keeps.get(name)) {
            Some(known) => (known.find_in(disks, machine)?, known.clone()),
            None => match disks.iter().find(|disk| disk.name == *name) {
                Some(disk) => (Some(disk), DiskId::from_disk(disk, machine)?),
                None if may_have_forgotten => {
                    chosen.unknown.push(name.clone());
                    (None, DiskId::Forgotten)
                }
                None => return Err(missing_disk_error(machine, name)),
            },
        };
        match disk {
            Some(disk) if chosen.listed.iter().any(|other| other.id == disk.id) => {
                let message = format!(
                    "`keep_disks`: two names mean one disk of {}, `{}`",
                    machine.hostname, disk.name
                );
                return Err(Error::invalid_input(message)
                    .with_hint("a disk has the name that it had when it was first kept"));
            }
            Some(disk) => {
                machine.check_kept_disk(disk)?;
                chosen.listed.push(disk.clone());
            }
            None => missing.push(name),
        }
        chosen.note.keeps.insert(name.clone(), known);
    }
    let is_listed = |disk: &&BlockDevice| chosen.listed.iter().any(|it| it.id == disk.id);
    let mut others: Vec<&BlockDevice> = disks.iter().filter(|disk| !is_listed(disk)).collect();
    // What was not there when the missing ones were first kept may be one of them.
    let is_new = |disk: &&BlockDevice| note.is_some_and(|note| !note.others.contains(&disk.id));
    let new: Vec<BlockDevice> = others.iter().copied().filter(is_new).cloned().collect();
    if !missing.is_empty() && !new.is_empty() {
        let is_forgotten =
            |name: &&String| chosen.note.keeps.get(*name) == Some(&DiskId::Forgotten);
        // MAAS knows the others of old, so that these are all that it had forgotten.
        let are_they = new.len() == missing.len()
            && missing.iter().all(is_forgotten)
            && new.iter().all(|disk| disk.identity().is_some());
        if !are_they {
            return Err(ambiguous_disks_error(machine, keeps, &missing, &new));
        }
        for disk in &new {
            machine.check_kept_disk(disk)?;
        }
        others.retain(|disk| !is_new(disk));
        chosen.listed.extend(new);
    }
    chosen.note.others = others.iter().map(|disk| disk.id).collect();
    Ok(chosen)
}

impl DiskId {
    /// What tells a disk from the others of its machine.
    fn from_disk(disk: &BlockDevice, machine: &Machine) -> Result<Self, Error> {
        let Some(identity) = disk.identity() else {
            return Ok(Self::Entry(disk.id));
        };
        find_by_identity(&identity, machine)?;
        Ok(Self::Identity(identity.to_string()))
    }

    fn find_in<'a>(
        &self,
        disks: &'a [BlockDevice],
        machine: &'a Machine,
    ) -> Result<Option<&'a BlockDevice>, Error> {
        match self {
            Self::Identity(text) => find_by_identity(&text.parse()?, machine),
            Self::Entry(id) => Ok(disks.iter().find(|disk| disk.id == *id)),
            Self::Forgotten => Ok(None),
        }
    }
}

fn find_by_identity<'a>(
    identity: &DiskIdentity,
    machine: &'a Machine,
) -> Result<Option<&'a BlockDevice>, Error> {
    let found = identity.find(&machine.physicalblockdevice_set);
    found.map_err(|error| {
        let message = format!("`keep_disks`: {}: {}", machine.hostname, error.message());
        Error::invalid_input(message)
    })
}

pub(super) fn format_disk_names<'a>(disks: impl IntoIterator<Item = &'a BlockDevice>) -> String {
    let names: Vec<&str> = disks.into_iter().map(|disk| &*disk.name).collect();
    names.join(", ")
}

fn missing_disk_error(machine: &Machine, name: &str) -> Error {
    let message = format!("`keep_disks`: {} has no disk {name}", machine.hostname);
    let listed = format_disk_names(&machine.physicalblockdevice_set);
    Error::invalid_input(message).with_hint(format!(
        "there is {listed}; commissioning finds a disk again that MAAS has forgotten"
    ))
}

/// MAAS lists disks that it did not have when others were first kept, and not all of those.
fn ambiguous_disks_error(
    machine: &Machine,
    keeps: PreservedDisks<'_>,
    missing: &[&String],
    new: &[BlockDevice],
) -> Error {
    let missing: Vec<&str> = missing.iter().map(|name| &***name).collect();
    let message = format!(
        "`keep_disks`: nobody can tell whether {} of {} is what {} was when it was first kept",
        format_disk_names(new),
        machine.hostname,
        missing.join(" and ")
    );
    Error::invalid_input(message).with_hint(format!(
        "look at the disks; then take the part about {} out of the comment of tag {}, or out of the machine's description: the names count that MAAS shows now",
        machine.system_id, keeps.tag
    ))
}

/// An empty text is none.
fn set_or_clear(text: String) -> Patch<String> {
    if text.is_empty() {
        Patch::Clear
    } else {
        Patch::Set(text)
    }
}

/// Has MAAS forget the disks of a Ready machine that a pool keeps, before the machine is allocated. Wherever a program ends in here, the next
/// one finds out which disks are meant.
///
/// # Errors
/// [`StateConflict`](ErrorKind::StateConflict) if somebody has taken the machine, or it is not for this pool, as [`choose`] says.
pub(crate) async fn hide_preserved_disks(
    ctx: &Context,
    system_id: &str,
    keeps: PreservedDisks<'_>,
) -> Result<DiskSelection, Error> {
    let handle = ctx.maas.machine(system_id);
    let machine = handle.get().await?;
    if machine.status != NodeStatus::Ready {
        let message = format!("{} is {} by now", machine.hostname, machine.status_name);
        return Err(Error::new(ErrorKind::StateConflict, message));
    }
    let chosen = read_disk_selection(ctx, &machine, keeps).await?;
    // The next poll leaves a machine out that is not for this pool.
    let chosen = chosen.map_err(|error| Error::new(ErrorKind::StateConflict, error.message()))?;
    write_record(ctx, &chosen.note).await?;
    let description = without_record(&machine.description, keeps.tag, system_id);
    if description != machine.description {
        let mut options = MachineUpdate::new();
        options.description = set_or_clear(description);
        handle.update(&options).await?;
    }
    handle.forget_disks(&chosen.listed).await?;
    // From now on nothing else says which disks they are, and a slow program may have written what it read before.
    write_record(ctx, &chosen.note).await?;
    Ok(chosen)
}

/// What is to be done with forgotten disks when the machine could not be allocated with this agent name. One of the pool's own machines is left as it is:
/// nobody clears a disk that MAAS does not know. On others MAAS lists the disks again, whoever has the machine by now.
pub(crate) async fn restore_hidden_disks(
    ctx: &Context,
    chosen: &DiskSelection,
    agent_name: &str,
    error: Error,
) -> Error {
    let note = &chosen.note;
    let now = MachineFilter::new().system_id([note.machine.clone()]);
    let ours = now.clone().agent_name([agent_name]);
    let machines = ctx.maas.machines();
    let (Ok(now), Ok(ours)) = (machines.list(&now).await, machines.list(&ours).await) else {
        return error;
    };
    let is_member = now.iter().any(|it| it.tag_names.contains(&note.pool));
    let Ok(caller) = ctx.identity.caller(&ours).await else {
        return error;
    };
    // Another program of these pools may have been faster.
    let is_ours = ours.iter().any(|machine| caller.owns(machine));
    if is_member || is_ours || erase_record(ctx, note).await.is_err() {
        return error;
    }
    if now.is_empty() || chosen.listed.is_empty() {
        return error;
    }
    let handle = ctx.maas.machine(&note.machine);
    handle.list_disks_again(&chosen.listed, error).await
}

/// Whether MAAS still does not know the disks that a pool keeps, right before a machine is deployed: between the pool's allocation and the
/// moment when they were forgotten somebody may have commissioned it.
///
/// # Errors
/// [`StateConflict`](ErrorKind::StateConflict) if the deployment would clear one.
pub(crate) async fn check_disks_hidden(
    ctx: &Context,
    machine: &Machine,
    keeps: PreservedDisks<'_>,
) -> Result<(), Error> {
    let would_clear = |what: &str| {
        let message = format!("`keep_disks`: {} is not deployed: {what}", machine.hostname);
        Error::new(ErrorKind::StateConflict, message)
    };
    let chosen = read_disk_selection(ctx, machine, keeps).await?;
    let chosen = chosen.map_err(|error| would_clear(error.message()))?;
    if chosen.listed.is_empty() {
        return Ok(());
    }
    let disks = format_disk_names(&chosen.listed);
    Err(would_clear(&format!(
        "MAAS lists {disks} and would clear it"
    )))
}

/// Which disks of a machine a pool keeps, as its tag says now; inside, why [`choose`] finds none.
pub(super) async fn read_disk_selection(
    ctx: &Context,
    machine: &Machine,
    keeps: PreservedDisks<'_>,
) -> Result<Result<DiskSelection, Error>, Error> {
    let comment = read_tag_comment(ctx, keeps.tag).await?.unwrap_or_default();
    Ok(select_disks(machine, keeps, &comment))
}

/// Before a tag is deleted, what it says of disks is written into the descriptions of the machines, which last.
pub(super) async fn move_records_to_machines(ctx: &Context, tag: &str) -> Result<(), Error> {
    let comment = read_tag_comment(ctx, tag).await?.unwrap_or_default();
    for note in parse_records(&comment)
        .iter()
        .filter(|note| note.pool == tag)
    {
        let handle = ctx.maas.machine(&note.machine);
        let Some(machine) = if_found(handle.get().await)? else {
            continue;
        };
        let description = with_record(&machine.description, note);
        if description != machine.description {
            let options = MachineUpdate::new().description(description);
            handle.update(&options).await?;
        }
    }
    Ok(())
}

/// Writes a note into the comment of its tag, and reads it again: two programs may write at once, and the last one wins.
async fn write_record(ctx: &Context, note: &DiskRecord) -> Result<(), Error> {
    let tags = ctx.maas.tags();
    for _ in 0..MAX_WRITE_ATTEMPTS {
        let Some(comment) = read_tag_comment(ctx, &note.pool).await? else {
            let options = CreateTag::new().comment(with_record(POOL_COMMENT, note));
            let created = tags.create(&note.pool, &options).await;
            tolerate(&[ErrorKind::AlreadyExists], created)?;
            continue;
        };
        if find_record(&comment, &note.pool, &note.machine).as_ref() == Some(note) {
            return Ok(());
        }
        let options = UpdateTag::new().comment(with_record(&comment, note));
        tags.update(&note.pool, &options).await?;
    }
    let message = format!(
        "other programs overwrite the comment of tag {} again and again",
        note.pool
    );
    Err(Error::new(ErrorKind::StateConflict, message))
}

async fn erase_record(ctx: &Context, note: &DiskRecord) -> Result<(), Error> {
    let Some(comment) = read_tag_comment(ctx, &note.pool).await? else {
        return Ok(());
    };
    let mut options = UpdateTag::new();
    options.comment = set_or_clear(without_record(&comment, &note.pool, &note.machine));
    ctx.maas.tags().update(&note.pool, &options).await?;
    Ok(())
}

/// What is noted of a machine's disks: in the comment of the pool's tag, or, if the pool was deleted since, in the machine's description.
fn record_for_machine(
    machine: &Machine,
    comment: &str,
    keeps: PreservedDisks<'_>,
) -> Option<DiskRecord> {
    let mut texts = [comment, &machine.description].into_iter();
    texts.find_map(|text| find_record(text, keeps.tag, &machine.system_id))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn note(machine: &str, serial: &str) -> DiskRecord {
        let disk = DiskId::Identity(format!("serial={serial}"));
        DiskRecord {
            machine: machine.to_owned(),
            pool: "palette-maas_lab_storage".to_owned(),
            keeps: BTreeMap::from([("sdb".to_owned(), disk)]),
            others: BTreeSet::from([1]),
        }
    }

    #[test]
    fn the_text_around_notes_is_kept() {
        let (one, other) = (note("p77gwg", "a}\"{"), note("fpy8qd", "b"));
        let text = with_record(&with_record("Ask Ada {first}", &one), &other);
        assert!(text.starts_with("Ask Ada {first}\n{\"machine\":"), "{text}");
        let pool = &one.pool;
        // Some forms make one line of the text.
        for text in [text.clone(), text.replace('\n', " ") + " before you"] {
            assert_eq!(find_record(&text, pool, "p77gwg"), Some(one.clone()));
            assert_eq!(find_record(&text, pool, "fpy8qd"), Some(other.clone()));
            let newer = note("p77gwg", "c");
            let text = with_record(&text, &newer);
            assert_eq!(parse_records(&text).len(), 2, "{text}");
            assert_eq!(find_record(&text, pool, "p77gwg"), Some(newer));
            assert!(text.contains("Ask Ada {first}"), "{text}");
        }
        let text = without_record(&without_record(&text, pool, "p77gwg"), pool, "fpy8qd");
        assert_eq!(text, "Ask Ada {first}");
        assert_eq!(find_record("{\"machine\": 7}", pool, "p77gwg"), None);
    }
}
