//! The stored list of a machine's kept disks.
//!
//! Each machine's list is in the comment of the pool's tag, which outlives disks and annotations. Users can edit that
//! comment too: each list is a JSON object, and the surrounding text is never changed.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Not, Range};

use maas_client::{CreateTag, MachineUpdate, UpdateTag};
use sdk_transport::{Error, ErrorKind, Patch};
use serde::{Deserialize, Serialize};

use crate::pools::context::Context;
use crate::pools::store::annotations::{POOL_COMMENT, PROTECTION};
use crate::pools::store::member::Member;
use crate::pools::store::read_tag_comment;
use crate::problem::ignore_error_kinds;

const DISK_LIST_PREFIX: &str = "{\"machine\":";
const MAX_WRITE_ATTEMPTS: u32 = 10;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct DiskList {
    /// The system ID.
    pub(crate) machine: String,
    /// The pool's tag.
    pub(crate) pool: String,
    /// The kept disks, by their names in the document.
    pub(crate) keeps: BTreeMap<String, DiskId>,
    /// The block device IDs of the machine's other disks.
    pub(crate) others: BTreeSet<i64>,
    /// Names in `keep_disks` that matched no usable disk. If `keeps` has such a name too, its disk is assumed to be
    /// hidden.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub(crate) unidentified: BTreeSet<String>,
    /// Disks that are no longer kept, but still hidden. `keep_disks` can name them again.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) former: BTreeMap<String, DiskId>,
    /// Whether the machine's release takes it out of the pool. It keeps the tag only until its disks are hidden.
    #[serde(default, skip_serializing_if = "Not::not")]
    pub(crate) leaving: bool,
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

impl DiskList {
    pub(crate) fn without_kept_disks(machine: &Member, tag: &str) -> Self {
        let disks = machine.physicalblockdevice_set.iter();
        Self {
            machine: machine.system_id.clone(),
            pool: tag.to_owned(),
            others: disks.map(|disk| disk.id).collect(),
            ..Self::default()
        }
    }

    pub(crate) fn from_annotation(machine: &Member, tag: &str) -> Option<Self> {
        find_in_text(machine.disk_list_json.as_ref()?, machine, tag)
    }

    /// Reads the list that was moved to the machine's description when its pool was deleted.
    pub(crate) fn from_description(machine: &Member, tag: &str) -> Option<Self> {
        find_in_text(&machine.description, machine, tag)
    }

    pub(crate) fn to_annotation(&self) -> (&'static str, String) {
        (PROTECTION, self.to_json())
    }

    fn to_json(&self) -> String {
        serde_json::to_string(self).unwrap_or_default()
    }

    /// Returns `keep_disks` as it was when the list was stored.
    pub(crate) fn kept_names(&self) -> BTreeSet<String> {
        self.keeps
            .keys()
            .chain(&self.unidentified)
            .cloned()
            .collect()
    }

    /// Changes the kept names, without identifying any disk.
    pub(crate) fn set_kept_names(&mut self, names: &BTreeSet<String>) {
        let mut known = std::mem::take(&mut self.former);
        known.append(&mut self.keeps);
        (self.keeps, self.former) = known
            .into_iter()
            .partition(|(name, _)| names.contains(name));
        let is_unidentified =
            |name: &&String| !self.keeps.contains_key(*name) || self.unidentified.contains(*name);
        self.unidentified = names.iter().filter(is_unidentified).cloned().collect();
    }

    pub(crate) fn has_assumed_disks(&self) -> bool {
        let mut names = self.unidentified.iter();
        names.any(|name| self.keeps.contains_key(name))
    }

    /// Whether the list names any disk, kept or formerly kept.
    pub(crate) fn names_disks(&self) -> bool {
        !(self.keeps.is_empty() && self.unidentified.is_empty() && self.former.is_empty())
    }
}

/// The disk lists in the comments of some tags, by tag and system ID.
#[derive(Clone, Debug, Default)]
pub(crate) struct DiskLists(BTreeMap<String, BTreeMap<String, DiskList>>);

impl DiskLists {
    /// Reads the lists of a tag, and returns whether the tag exists.
    pub(crate) async fn read(&mut self, ctx: &Context, tag: &str) -> Result<bool, Error> {
        let comment = read_tag_comment(ctx, tag).await?;
        self.set_comment(tag, comment.as_deref().unwrap_or_default());
        Ok(comment.is_some())
    }

    fn set_comment(&mut self, tag: &str, comment: &str) {
        // If a machine has two entries, the first one counts.
        let lists = locate_lists(comment).into_iter().rev();
        let lists = lists.filter(|(_, list)| list.pool == tag);
        let lists = lists.map(|(_, list)| (list.machine.clone(), list));
        self.0.insert(tag.to_owned(), lists.collect());
    }

    pub(crate) fn has_read(&self, tag: &str) -> bool {
        self.0.contains_key(tag)
    }

    pub(crate) fn find(&self, tag: &str, system_id: &str) -> Option<&DiskList> {
        self.0.get(tag)?.get(system_id)
    }

    pub(crate) fn of_tag(&self, tag: &str) -> impl Iterator<Item = &DiskList> {
        self.0.get(tag).into_iter().flat_map(BTreeMap::values)
    }

    /// Applies changes to a tag's comment and verifies them, because the last of two concurrent writes wins. Creates
    /// the tag if necessary.
    pub(crate) async fn write(
        &mut self,
        ctx: &Context,
        tag: &str,
        changes: &Changes,
    ) -> Result<(), Error> {
        if changes.is_empty() {
            return Ok(());
        }

        let tags = ctx.maas.tags();
        for _ in 0..MAX_WRITE_ATTEMPTS {
            let comment = read_tag_comment(ctx, tag).await?;
            self.set_comment(tag, comment.as_deref().unwrap_or_default());
            let mut wanted = changes.iter();
            if wanted.all(|(system_id, list)| self.find(tag, system_id) == list.as_ref()) {
                return Ok(());
            }

            let Some(comment) = comment else {
                let options = CreateTag::new().comment(edit_text(POOL_COMMENT, tag, changes));
                let created = tags.create(tag, &options).await;
                ignore_error_kinds(&[ErrorKind::AlreadyExists], created)?;
                continue;
            };

            let mut options = UpdateTag::new();
            options.comment = to_patch(edit_text(&comment, tag, changes));
            tags.update(tag, &options).await?;
        }

        let message = format!(
            "cannot record the kept disks: another process keeps overwriting the comment of tag \"{tag}\""
        );
        Err(Error::new(ErrorKind::StateConflict, message))
    }
}

/// New disk lists by system ID. `None` deletes a machine's list.
pub(crate) type Changes = BTreeMap<String, Option<DiskList>>;

pub(crate) async fn save_list(ctx: &Context, list: &DiskList) -> Result<(), Error> {
    let changes = Changes::from([(list.machine.clone(), Some(list.clone()))]);
    DiskLists::default().write(ctx, &list.pool, &changes).await
}

pub(crate) async fn delete_list(ctx: &Context, tag: &str, system_id: &str) -> Result<(), Error> {
    let changes = Changes::from([(system_id.to_owned(), None)]);
    DiskLists::default().write(ctx, tag, &changes).await
}

/// Puts a list into the machine's description or, given `None`, removes it from there.
pub(crate) async fn write_description(
    ctx: &Context,
    machine: &Member,
    tag: &str,
    list: Option<DiskList>,
) -> Result<(), Error> {
    if DiskList::from_description(machine, tag) == list {
        return Ok(());
    }
    let changes = Changes::from([(machine.system_id.clone(), list)]);
    let mut options = MachineUpdate::new();
    options.description = to_patch(edit_text(&machine.description, tag, &changes));
    let handle = ctx.maas.machine(&machine.system_id);
    handle.update(&options).await.map(drop)
}

/// Returns the JSON of every disk list in a text.
pub(crate) fn extract_lists(text: &str) -> impl Iterator<Item = String> {
    text.match_indices(DISK_LIST_PREFIX)
        .filter_map(|(start, _)| {
            let mut lists =
                serde_json::Deserializer::from_str(&text[start..]).into_iter::<DiskList>();
            Some(lists.next()?.ok()?.to_json())
        })
}

fn to_patch(text: String) -> Patch<String> {
    if text.is_empty() {
        Patch::Clear
    } else {
        Patch::Set(text)
    }
}

fn locate_lists(text: &str) -> Vec<(Range<usize>, DiskList)> {
    let starts = text.match_indices(DISK_LIST_PREFIX);
    let lists = starts.filter_map(|(start, _)| {
        let mut read = serde_json::Deserializer::from_str(&text[start..]).into_iter();
        let list = read.next()?.ok()?;
        Some((start..start + read.byte_offset(), list))
    });
    lists.collect()
}

fn find_in_text(text: &str, machine: &Member, tag: &str) -> Option<DiskList> {
    let mut lists = locate_lists(text).into_iter().map(|(_, list)| list);
    lists.find(|list| list.pool == tag && list.machine == machine.system_id)
}

/// Removes the changed machines' lists from a text, and appends their new ones.
fn edit_text(text: &str, tag: &str, changes: &Changes) -> String {
    let mut edited = String::new();
    let mut copied = 0;
    for (range, list) in locate_lists(text) {
        if list.pool == tag && changes.contains_key(&list.machine) && range.start >= copied {
            let before = &text[copied..range.start];
            edited.push_str(before.strip_suffix('\n').unwrap_or(before));
            copied = range.end;
        }
    }
    edited.push_str(&text[copied..]);
    for list in changes.values().flatten() {
        if !edited.is_empty() {
            edited.push('\n');
        }
        edited.push_str(&list.to_json());
    }
    edited
}

#[cfg(test)]
mod tests {
    use super::*;

    const TAG: &str = "palette-maas_lab_storage";

    fn disk_list(machine: &str, serial: &str) -> DiskList {
        let disk = DiskId::Identity(format!("serial={serial}"));
        DiskList {
            machine: machine.to_owned(),
            pool: TAG.to_owned(),
            keeps: BTreeMap::from([("sdb".to_owned(), disk)]),
            others: BTreeSet::from([1]),
            ..DiskList::default()
        }
    }

    fn upsert(text: &str, list: &DiskList) -> String {
        let changes = Changes::from([(list.machine.clone(), Some(list.clone()))]);
        edit_text(text, TAG, &changes)
    }

    fn find(text: &str, machine: &str) -> Option<DiskList> {
        let mut lists = DiskLists::default();
        lists.set_comment(TAG, text);
        lists.find(TAG, machine).cloned()
    }

    #[test]
    fn editing_disk_lists_in_a_tag_comment_keeps_the_other_text() {
        let (one, other) = (disk_list("p77gwg", "a}\"{"), disk_list("fpy8qd", "b"));
        let text = upsert(&upsert("Ask Ada {first}", &one), &other);
        assert!(text.starts_with("Ask Ada {first}\n{\"machine\":"), "{text}");
        // Some web forms join the lines of a comment.
        for text in [text.clone(), text.replace('\n', " ") + " before you"] {
            assert_eq!(find(&text, "p77gwg"), Some(one.clone()));
            assert_eq!(find(&text, "fpy8qd"), Some(other.clone()));
            let newer = disk_list("p77gwg", "c");
            let text = upsert(&text, &newer);
            assert_eq!(locate_lists(&text).len(), 2, "{text}");
            assert_eq!(find(&text, "p77gwg"), Some(newer));
            assert!(text.contains("Ask Ada {first}"), "{text}");
        }
        let deletions = ["p77gwg", "fpy8qd"].map(|id| (id.to_owned(), None));
        assert_eq!(edit_text(&text, TAG, &deletions.into()), "Ask Ada {first}");
        assert_eq!(find("{\"machine\": 7}", "p77gwg"), None);
    }

    #[test]
    fn ordinary_disk_list_has_only_the_fields_that_earlier_releases_wrote() {
        assert_eq!(
            disk_list("p77gwg", "a").to_json(),
            r#"{"machine":"p77gwg","pool":"palette-maas_lab_storage","keeps":{"sdb":{"identity":"serial=a"}},"others":[1]}"#
        );
    }
}
