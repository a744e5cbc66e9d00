//! What a pool promises about each member: whether the machine stays (`same_machine`), and which disks keep their data
//! (`keep_disks`).
//!
//! [`Protection::derive`] is the only place that answers this, whether the pool deployed the machine, adopted it or got
//! the settings later. MAAS stores the answer in three places:
//!
//! | Place | Holds | Survives |
//! |---|---|---|
//! | The pool's tag on the machine | That the machine stays | A release |
//! | The tag's comment | The machine's [`DiskList`] | A release |
//! | A workload annotation | A copy of the disk list | The deletion of the tag |
//!
//! | Module | Job |
//! |---|---|
//! | `settings`, `disk_list` | The two inputs: the document's settings and the stored disk lists |
//! | `disks` | Identifies the kept disks among a machine's block devices |
//! | `store` | Brings the stored protection up to date with the document |
//! | `obstacles` | The reasons why a member must not be released |
//! | `checks` | The last checks before a release and before a deployment |
//! | `hiding` | Hides kept disks from the next deployment |
//! | `erasure` | Keeps a pool that erases disks away from the hidden disks of other pools |
//! | `state` | The protection in the reconcile loop, and its effect on the engine's input |
//! | `outlook` | Warnings about what an update does to a machine's data |
//! | `plan` | The problems that a plan reports |
//! | `tags` | Lists and deletes the tags of a document |

pub(super) mod checks;
pub(super) mod disk_list;
pub(super) mod disks;
mod erasure;
pub(super) mod hiding;
pub(super) mod obstacles;
pub(super) mod outlook;
pub(super) mod plan;
pub(super) mod settings;
pub(super) mod state;
pub(super) mod store;
pub(super) mod tags;

use std::collections::BTreeSet;

use maas_client::{HiddenDisks, Machine, NodeStatus};
use sdk_transport::Error;

use self::disk_list::{DiskList, DiskLists};
use self::disks::{DiskSelection, identify_kept_disks};
use self::erasure::Erasure;
use self::settings::Settings;
use super::context::Context;
use super::store::annotations::{ERASE, JOINED, NEW, NOTHING_KEPT, PROTECTION, REMOVED, pool_tag};

/// The protection of one machine in one pool.
#[derive(Clone, Debug)]
pub(super) struct Protection {
    pub(super) pool: String,
    /// The tag that reserves machines for the pool.
    pub(super) tag: String,
    /// Whether the pool redeploys its own machines.
    pub(super) same_machine: bool,
    /// Whether this machine returns to the pool after a release, unless the pool shrinks.
    pub(super) stays: bool,
    /// The kept disks, by their names in the document.
    pub(super) keep_disks: BTreeSet<String>,
    /// The stored protection that the document no longer asks for.
    pub(super) removed: Removed,
    /// The identities of the machine's disks, if they were recorded.
    pub(super) stored: Option<DiskList>,
    /// Whether an older version may have hidden disks without recording them.
    may_have_unrecorded_disks: bool,
    /// Whether only a document could tell if that version did.
    needs_document: bool,
    /// The hidden disks that another pool keeps on this member.
    pub(super) kept_by_others: Option<HiddenDisks>,
    /// Whether a release would erase those disks.
    endangers_others: bool,
}

#[derive(Clone, Debug, Default)]
pub(super) struct Removed {
    pub(super) same_machine: bool,
    pub(super) keep_disks: BTreeSet<String>,
}

impl Protection {
    /// Derives the protection of a member of `pool`, or of a free machine that `pool` is about to allocate.
    pub(super) fn derive(
        machine: &Machine,
        pool: &str,
        settings: &Settings,
        lists: &DiskLists,
    ) -> Self {
        let tag = pool_tag(&settings.name, pool);
        let has = |key| machine.workload_annotations.contains_key(key);
        let is_tagged = machine.tag_names.contains(&tag);
        let copy = DiskList::from_annotation(machine, &tag);
        // While the tag exists, its comment decides: users delete an entry there to accept the current disks.
        let stored = lists.find(&tag, &machine.system_id).cloned();
        let stored = stored.or_else(|| copy.clone().filter(|_| !is_tagged));
        let stored = stored.or_else(|| DiskList::from_description(machine, &tag));
        // Older versions removed the tag from a machine as soon as its removal was requested.
        let was_protected = is_tagged || copy.is_some() || has(REMOVED) && stored.is_some();
        let recorded = stored.as_ref().or(copy.as_ref()).filter(|_| was_protected);
        let recorded_names = recorded.map(DiskList::kept_names).unwrap_or_default();

        let written = settings.pools.get(pool);
        let mut same_machine = written.is_some_and(|it| it.same_machine);
        let mut keep_disks = written.map(|it| it.keep_disks.clone()).unwrap_or_default();
        let mut removed = Removed::default();
        if settings.replaces_stored && written.is_some() {
            removed.same_machine = was_protected && !same_machine;
            let kept = recorded.iter().flat_map(|it| it.keeps.keys());
            removed.keep_disks = kept
                .filter(|it| !keep_disks.contains(*it))
                .cloned()
                .collect();
        } else {
            same_machine |= was_protected;
            keep_disks.extend(recorded_names);
        }

        let has_no_list = is_tagged && stored.is_none() && !has(NOTHING_KEPT);
        Self {
            pool: pool.to_owned(),
            same_machine,
            stays: same_machine && !has(REMOVED) && !is_new(machine),
            keep_disks,
            removed,
            may_have_unrecorded_disks: has_no_list
                || stored.as_ref().is_some_and(DiskList::has_assumed_disks),
            needs_document: has_no_list && written.is_none() && copy.is_none() && !has(ERASE),
            kept_by_others: None,
            endangers_others: false,
            stored,
            tag,
        }
    }

    /// Derives the protection from what MAAS stores now.
    pub(super) async fn read(
        ctx: &Context,
        machine: &Machine,
        pool: &str,
        settings: &Settings,
    ) -> Result<Self, Error> {
        let mut lists = DiskLists::default();
        if Self::is_possible(machine, pool, settings) {
            lists.read(ctx, &pool_tag(&settings.name, pool)).await?;
        }
        Ok(Self::derive(machine, pool, settings, &lists))
    }

    /// Like [`Self::read`], including the disks that other pools keep on the member.
    pub(super) async fn read_for_release(
        ctx: &Context,
        machine: &Machine,
        pool: &str,
        settings: &Settings,
    ) -> Result<Self, Error> {
        let erasure = Erasure::read(ctx, std::slice::from_ref(machine)).await?;
        let protection = Self::read(ctx, machine, pool, settings).await?;
        Ok(protection.with_other_pools(machine, settings, &erasure))
    }

    fn with_other_pools(
        mut self,
        machine: &Machine,
        settings: &Settings,
        erasure: &Erasure,
    ) -> Self {
        self.kept_by_others = erasure.kept_by_others(machine, &self.pool, settings);
        self.endangers_others =
            erasure.is_required(machine, &self.pool, settings) && !self.forbids_erasing(machine);
        self
    }

    /// Returns the disks of another pool that this member's release would erase.
    pub(super) const fn endangered_disks(&self) -> Option<&HiddenDisks> {
        if self.endangers_others {
            self.kept_by_others.as_ref()
        } else {
            None
        }
    }

    /// Whether the machine could have any protection, so that its pool's disk lists must be read.
    pub(super) fn is_possible(machine: &Machine, pool: &str, settings: &Settings) -> bool {
        let has = |key| machine.workload_annotations.contains_key(key);
        settings.pools.get(pool).is_some_and(|it| it.same_machine)
            || machine.tag_names.contains(&pool_tag(&settings.name, pool))
            || has(PROTECTION)
            || has(REMOVED) && !settings.replaces_stored
    }

    /// Whether erasing the machine's disks would destroy data that the pool keeps.
    pub(super) fn forbids_erasing(&self, machine: &Machine) -> bool {
        let was_never_installed = is_new(machine) && machine.status != NodeStatus::Deployed;
        (!self.keep_disks.is_empty() || self.needs_document) && !was_never_installed
    }

    /// Finds the kept disks among the machine's block devices.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if a disk is missing, ambiguous or cannot be kept.
    pub(super) fn identify_disks(&self, machine: &Machine) -> Result<DiskSelection, Error> {
        let list = self.stored.as_ref();
        let may_be_hidden = self.may_have_unrecorded_disks;
        identify_kept_disks(machine, &self.tag, &self.keep_disks, list, may_be_hidden)
    }

    /// Returns the disk list to store. If the disks cannot be identified, it has their names, so that commands without
    /// the document still know that the machine has data to keep.
    pub(super) fn to_disk_list(&self, machine: &Machine) -> DiskList {
        if let Ok(selection) = self.identify_disks(machine) {
            return selection.list;
        }
        let new = || DiskList::without_kept_disks(machine, &self.tag);
        let mut list = self.stored.clone().unwrap_or_else(new);
        list.set_kept_names(&self.keep_disks);
        list
    }
}

/// Whether the machine has not belonged to its pool before, and has not become ready yet.
pub(super) fn is_new(machine: &Machine) -> bool {
    let annotations = &machine.workload_annotations;
    annotations.contains_key(NEW) && !annotations.contains_key(JOINED)
}
