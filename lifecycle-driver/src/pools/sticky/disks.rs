//! Disks whose content survives when their machine is installed anew.
//!
//! A deployment clears every disk that MAAS knows, and touches no other. So MAAS is made to forget the disks that stay, which it allows only
//! while the machine is Ready. Each commissioning finds them again and names all disks as the kernel does then: which ones are meant is noted
//! when they are first kept.

use std::collections::BTreeSet;

use maas_client::{
    BlockDevice, CreateTag, DiskIdentity, Machine, MachineFilter, MachineUpdate, NodeStatus,
    UpdateTag,
};
use sdk_transport::{Error, ErrorKind, Patch};

use crate::pools::disk_notes::{DiskNote, KeptDisk, note_in, notes_in, with_note, without_note};
use crate::pools::driver::PoolDriver;
use crate::pools::store::annotations::{NOTHING_KEPT, POOL_COMMENT};
use crate::pools::template::Template;
use crate::problem::{if_found, tolerate};

/// So often a note is written again that another program has overwritten.
const MOST_WRITES: u32 = 10;

/// What a pool keeps on its machines.
#[derive(Clone, Copy)]
pub(in crate::pools) struct Keeps<'a> {
    /// The tag of the pool's own machines.
    pub(in crate::pools) tag: &'a str,
    /// The disks as the document names them.
    pub(in crate::pools) disks: &'a [String],
}

/// The disks of one machine that stay as they are.
#[derive(Debug)]
pub(in crate::pools) struct Chosen {
    /// Those that MAAS lists, and so would clear.
    pub(in crate::pools) listed: Vec<BlockDevice>,
    /// Names that nothing explains: they are taken for disks that MAAS has forgotten.
    pub(in crate::pools) unknown: Vec<String>,
    /// What is to be noted.
    pub(in crate::pools) note: DiskNote,
}

/// Which disks of a machine a pool keeps, from what MAAS shows of the machine and what was noted when they were first kept.
/// `comment` is that of the pool's tag.
///
/// # Errors
/// [`InvalidInput`](ErrorKind::InvalidInput) if the machine has no such disk, cannot do without it, or nobody can tell which one it is.
pub(in crate::pools) fn choose(
    machine: &Machine,
    keeps: Keeps<'_>,
    comment: &str,
) -> Result<Chosen, Error> {
    let note = note_of(machine, comment, keeps);
    let note = note.as_ref();
    let disks = &machine.physicalblockdevice_set;
    let is_member = machine.tag_names.iter().any(|tag| tag == keeps.tag);
    // Without a note it was taken by a program that wrote none, unless there was nothing to note.
    let may_have_forgotten =
        is_member && note.is_none() && !machine.workload_annotations.contains_key(NOTHING_KEPT);
    let mut chosen = Chosen {
        listed: Vec::new(),
        unknown: Vec::new(),
        note: DiskNote {
            machine: machine.system_id.clone(),
            pool: keeps.tag.to_owned(),
            keeps: note.map(|note| note.keeps.clone()).unwrap_or_default(),
            others: BTreeSet::new(),
        },
    };
    let mut missing = Vec::new();
    for name in keeps.disks {
        let (disk, known) = match note.and_then(|note| note.keeps.get(name)) {
            Some(known) => (known.among(disks, machine)?, known.clone()),
            None => match disks.iter().find(|disk| disk.name == *name) {
                Some(disk) => (Some(disk), KeptDisk::of(disk, machine)?),
                None if may_have_forgotten => {
                    chosen.unknown.push(name.clone());
                    (None, KeptDisk::Forgotten)
                }
                None => return Err(no_disk(machine, name)),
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
            |name: &&String| chosen.note.keeps.get(*name) == Some(&KeptDisk::Forgotten);
        // MAAS knows the others of old, so that these are all that it had forgotten.
        let are_they = new.len() == missing.len()
            && missing.iter().all(is_forgotten)
            && new.iter().all(|disk| disk.identity().is_some());
        if !are_they {
            return Err(doubtful(machine, keeps, &missing, &new));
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

impl KeptDisk {
    /// What tells a disk from the others of its machine.
    fn of(disk: &BlockDevice, machine: &Machine) -> Result<Self, Error> {
        let Some(identity) = disk.identity() else {
            return Ok(Self::Entry(disk.id));
        };
        find(&identity, machine)?;
        Ok(Self::Identity(identity.to_string()))
    }

    fn among<'a>(
        &self,
        disks: &'a [BlockDevice],
        machine: &'a Machine,
    ) -> Result<Option<&'a BlockDevice>, Error> {
        match self {
            Self::Identity(text) => find(&text.parse()?, machine),
            Self::Entry(id) => Ok(disks.iter().find(|disk| disk.id == *id)),
            Self::Forgotten => Ok(None),
        }
    }
}

fn find<'a>(
    identity: &DiskIdentity,
    machine: &'a Machine,
) -> Result<Option<&'a BlockDevice>, Error> {
    let found = identity.find(&machine.physicalblockdevice_set);
    found.map_err(|error| {
        let message = format!("`keep_disks`: {}: {}", machine.hostname, error.message());
        Error::invalid_input(message)
    })
}

pub(in crate::pools) fn names<'a>(disks: impl IntoIterator<Item = &'a BlockDevice>) -> String {
    let names: Vec<&str> = disks.into_iter().map(|disk| &*disk.name).collect();
    names.join(", ")
}

fn no_disk(machine: &Machine, name: &str) -> Error {
    let message = format!("`keep_disks`: {} has no disk {name}", machine.hostname);
    let listed = names(&machine.physicalblockdevice_set);
    Error::invalid_input(message).with_hint(format!(
        "there is {listed}; commissioning finds a disk again that MAAS has forgotten"
    ))
}

/// MAAS lists disks that it did not have when others were first kept, and not all of those.
fn doubtful(
    machine: &Machine,
    keeps: Keeps<'_>,
    missing: &[&String],
    new: &[BlockDevice],
) -> Error {
    let missing: Vec<&str> = missing.iter().map(|name| &***name).collect();
    let message = format!(
        "`keep_disks`: nobody can tell whether {} of {} is what {} was when it was first kept",
        names(new),
        machine.hostname,
        missing.join(" and ")
    );
    Error::invalid_input(message).with_hint(format!(
        "look at the disks; then take the part about {} out of the comment of tag {}, or out of the machine's description: the names count that MAAS shows now",
        machine.system_id, keeps.tag
    ))
}

impl Template {
    /// What the pool keeps on its machines, if anything.
    pub(in crate::pools) fn keeps(&self) -> Option<Keeps<'_>> {
        let tag = self.member.as_deref()?;
        let disks = &*self.keep_disks;
        (!disks.is_empty()).then_some(Keeps { tag, disks })
    }
}

/// An empty text is none.
fn text_or_none(text: String) -> Patch<String> {
    if text.is_empty() {
        Patch::Clear
    } else {
        Patch::Set(text)
    }
}

impl PoolDriver {
    /// Has MAAS forget the disks of a Ready machine that a pool keeps, before the machine is allocated. Wherever a program ends in here, the next
    /// one finds out which disks are meant.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if somebody has taken the machine, or it is not for this pool, as [`choose`] says.
    pub(in crate::pools) async fn forget_kept_disks(
        &self,
        system_id: &str,
        keeps: Keeps<'_>,
    ) -> Result<Chosen, Error> {
        let handle = self.maas.machine(system_id);
        let machine = handle.get().await?;
        if machine.status != NodeStatus::Ready {
            let message = format!("{} is {} by now", machine.hostname, machine.status_name);
            return Err(Error::new(ErrorKind::StateConflict, message));
        }
        let chosen = self.kept_disks_of(&machine, keeps).await?;
        // The next poll leaves a machine out that is not for this pool.
        let chosen =
            chosen.map_err(|error| Error::new(ErrorKind::StateConflict, error.message()))?;
        self.write_note(&chosen.note).await?;
        let description = without_note(&machine.description, keeps.tag, system_id);
        if description != machine.description {
            let mut options = MachineUpdate::new();
            options.description = text_or_none(description);
            handle.update(&options).await?;
        }
        handle.forget_disks(&chosen.listed).await?;
        // From now on nothing else says which disks they are, and a slow program may have written what it read before.
        self.write_note(&chosen.note).await?;
        Ok(chosen)
    }

    /// What is to be done with forgotten disks when the machine could not be allocated with this agent name. One of the pool's own machines is left as it is:
    /// nobody clears a disk that MAAS does not know. On others MAAS lists the disks again, whoever has the machine by now.
    pub(in crate::pools) async fn give_disks_back(
        &self,
        chosen: &Chosen,
        agent_name: &str,
        error: Error,
    ) -> Error {
        let note = &chosen.note;
        let now = MachineFilter::new().system_id([note.machine.clone()]);
        let ours = now.clone().agent_name([agent_name]);
        let machines = self.maas.machines();
        let (Ok(now), Ok(ours)) = (machines.list(&now).await, machines.list(&ours).await) else {
            return error;
        };
        let is_member = now.iter().any(|it| it.tag_names.contains(&note.pool));
        let Ok(caller) = self.identity.caller(&ours).await else {
            return error;
        };
        // Another program of these pools may have been faster.
        let is_ours = ours.iter().any(|machine| caller.owns(machine));
        if is_member || is_ours || self.erase_note(note).await.is_err() {
            return error;
        }
        if now.is_empty() || chosen.listed.is_empty() {
            return error;
        }
        let handle = self.maas.machine(&note.machine);
        handle.list_disks_again(&chosen.listed, error).await
    }

    /// Whether MAAS still does not know the disks that a pool keeps, right before a machine is deployed: between the pool's allocation and the
    /// moment when they were forgotten somebody may have commissioned it.
    ///
    /// # Errors
    /// [`StateConflict`](ErrorKind::StateConflict) if the deployment would clear one.
    pub(in crate::pools) async fn check_kept_disks(
        &self,
        machine: &Machine,
        keeps: Keeps<'_>,
    ) -> Result<(), Error> {
        let would_clear = |what: &str| {
            let message = format!("`keep_disks`: {} is not deployed: {what}", machine.hostname);
            Error::new(ErrorKind::StateConflict, message)
        };
        let chosen = self.kept_disks_of(machine, keeps).await?;
        let chosen = chosen.map_err(|error| would_clear(error.message()))?;
        if chosen.listed.is_empty() {
            return Ok(());
        }
        let disks = names(&chosen.listed);
        Err(would_clear(&format!(
            "MAAS lists {disks} and would clear it"
        )))
    }

    /// Which disks of a machine a pool keeps, as its tag says now; inside, why [`choose`] finds none.
    pub(in crate::pools) async fn kept_disks_of(
        &self,
        machine: &Machine,
        keeps: Keeps<'_>,
    ) -> Result<Result<Chosen, Error>, Error> {
        let comment = self.comment_of(keeps.tag).await?.unwrap_or_default();
        Ok(choose(machine, keeps, &comment))
    }

    /// Before a tag is deleted, what it says of disks is written into the descriptions of the machines, which last.
    pub(in crate::pools) async fn move_notes(&self, tag: &str) -> Result<(), Error> {
        let comment = self.comment_of(tag).await?.unwrap_or_default();
        for note in notes_in(&comment).iter().filter(|note| note.pool == tag) {
            let handle = self.maas.machine(&note.machine);
            let Some(machine) = if_found(handle.get().await)? else {
                continue;
            };
            let description = with_note(&machine.description, note);
            if description != machine.description {
                let options = MachineUpdate::new().description(description);
                handle.update(&options).await?;
            }
        }
        Ok(())
    }

    /// The comment of a tag, if there is one.
    pub(in crate::pools) async fn comment_of(&self, tag: &str) -> Result<Option<String>, Error> {
        let found = if_found(self.maas.tags().get(tag).await)?;
        Ok(found.map(|tag| tag.comment))
    }

    /// Writes a note into the comment of its tag, and reads it again: two programs may write at once, and the last one wins.
    async fn write_note(&self, note: &DiskNote) -> Result<(), Error> {
        let tags = self.maas.tags();
        for _ in 0..MOST_WRITES {
            let Some(comment) = self.comment_of(&note.pool).await? else {
                let options = CreateTag::new().comment(with_note(POOL_COMMENT, note));
                let created = tags.create(&note.pool, &options).await;
                tolerate(&[ErrorKind::AlreadyExists], created)?;
                continue;
            };
            if note_in(&comment, &note.pool, &note.machine).as_ref() == Some(note) {
                return Ok(());
            }
            let options = UpdateTag::new().comment(with_note(&comment, note));
            tags.update(&note.pool, &options).await?;
        }
        let message = format!(
            "other programs overwrite the comment of tag {} again and again",
            note.pool
        );
        Err(Error::new(ErrorKind::StateConflict, message))
    }

    async fn erase_note(&self, note: &DiskNote) -> Result<(), Error> {
        let Some(comment) = self.comment_of(&note.pool).await? else {
            return Ok(());
        };
        let mut options = UpdateTag::new();
        options.comment = text_or_none(without_note(&comment, &note.pool, &note.machine));
        self.maas.tags().update(&note.pool, &options).await?;
        Ok(())
    }
}

/// What is noted of a machine's disks: in the comment of the pool's tag, or, if the pool was deleted since, in the machine's description.
fn note_of(machine: &Machine, comment: &str, keeps: Keeps<'_>) -> Option<DiskNote> {
    let mut texts = [comment, &machine.description].into_iter();
    texts.find_map(|text| note_in(text, keeps.tag, &machine.system_id))
}
