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
//! | `disk_list` | The stored disk lists |
//! | `disks` | Identifies the kept disks among a machine's block devices |
//! | `writes` | Brings the stored protection up to date with the document |
//! | `obstacles` | The reasons why a member must not be released |
//! | `erasure` | Keeps a pool that erases disks away from the hidden disks of other pools |

pub(crate) mod disk_list;
pub(crate) mod disks;
pub(crate) mod erasure;
pub(crate) mod obstacles;
pub(crate) mod writes;

use std::collections::BTreeSet;

use lifecycle_core::Erase;
use maas_client::{HiddenDisks, NodeStatus};
use sdk_transport::Error;

use self::disk_list::{DiskList, DiskLists};
use self::disks::{DiskSelection, identify_kept_disks};
use self::erasure::Erasure;
use super::annotations::pool_tag;
use super::member::Member;
use crate::pools::context::Context;
use crate::pools::context::protection_settings::Settings;

/// The protection of one machine in one pool.
#[derive(Clone, Debug)]
pub(crate) struct Protection {
    pub(crate) pool: String,
    /// The tag that reserves machines for the pool.
    pub(crate) tag: String,
    /// Whether the pool redeploys its own machines.
    pub(crate) same_machine: bool,
    /// Whether this machine returns to the pool after a release, unless the pool shrinks.
    pub(crate) stays: bool,
    /// The kept disks, by their names in the document.
    pub(crate) keep_disks: BTreeSet<String>,
    /// The stored protection that the document no longer asks for.
    pub(crate) removed: Removed,
    /// The identities of the machine's disks, if they were recorded.
    pub(crate) stored: Option<DiskList>,
    /// Whether an older version may have hidden disks without recording them.
    may_have_unrecorded_disks: bool,
    /// Whether only a document could tell if that version did.
    needs_document: bool,
    /// The hidden disks that another pool keeps on this member.
    pub(crate) kept_by_others: Option<HiddenDisks>,
    /// Whether a release would erase those disks.
    endangers_others: bool,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct Removed {
    pub(crate) same_machine: bool,
    pub(crate) keep_disks: BTreeSet<String>,
}

impl Protection {
    /// Derives the protection of a member of `pool`, or of a free machine that `pool` is about to allocate.
    pub(crate) fn derive(
        machine: &Member,
        pool: &str,
        settings: &Settings,
        lists: &DiskLists,
    ) -> Self {
        let tag = pool_tag(&settings.name, pool);
        let is_tagged = machine.has_pool_tag(&tag);
        let copy = DiskList::from_annotation(machine, &tag);
        // While the tag exists, its comment decides: users delete an entry there to accept the current disks.
        let stored = lists.find(&tag, &machine.system_id).cloned();
        let stored = stored.or_else(|| if is_tagged { None } else { copy.clone() });
        let stored = stored.or_else(|| DiskList::from_description(machine, &tag));
        // Older versions removed the tag from a machine as soon as its removal was requested.
        let was_protected =
            is_tagged || copy.is_some() || machine.removed.is_set() && stored.is_some();
        let recorded = if was_protected {
            stored.as_ref().or(copy.as_ref())
        } else {
            None
        };
        let recorded_names = recorded.map(DiskList::kept_names).unwrap_or_default();

        let written = settings.pools.get(pool);
        let mut same_machine = written.is_some_and(|written| written.same_machine);
        let mut keep_disks = written
            .map(|written| written.keep_disks.clone())
            .unwrap_or_default();
        let mut removed = Removed::default();
        if settings.replaces_stored && written.is_some() {
            removed.same_machine = was_protected && !same_machine;
            let kept = recorded.iter().flat_map(|list| list.keeps.keys());
            removed.keep_disks = kept
                .filter(|disk| !keep_disks.contains(*disk))
                .cloned()
                .collect();
        } else {
            same_machine |= was_protected;
            keep_disks.extend(recorded_names);
        }

        let has_no_list = is_tagged && stored.is_none() && !machine.hides_no_disks;
        Self {
            pool: pool.to_owned(),
            same_machine,
            stays: same_machine && !machine.removed.is_set() && !is_new(machine),
            keep_disks,
            removed,
            may_have_unrecorded_disks: has_no_list
                || stored.as_ref().is_some_and(DiskList::has_assumed_disks),
            needs_document: has_no_list
                && written.is_none()
                && copy.is_none()
                && machine.erase == Erase::None,
            kept_by_others: None,
            endangers_others: false,
            stored,
            tag,
        }
    }

    /// Derives the protection from what MAAS stores now.
    pub(crate) async fn read(
        ctx: &Context,
        machine: &Member,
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
    pub(crate) async fn read_for_release(
        ctx: &Context,
        machine: &Member,
        pool: &str,
        settings: &Settings,
    ) -> Result<Self, Error> {
        let erasure = Erasure::read(ctx, std::slice::from_ref(machine)).await?;
        let protection = Self::read(ctx, machine, pool, settings).await?;
        Ok(protection.with_other_pools(machine, settings, &erasure))
    }

    pub(crate) fn with_other_pools(
        mut self,
        machine: &Member,
        settings: &Settings,
        erasure: &Erasure,
    ) -> Self {
        self.kept_by_others = erasure.kept_by_others(machine, &self.pool, settings);
        self.endangers_others =
            erasure.is_required(machine, &self.pool, settings) && !self.forbids_erasing(machine);
        self
    }

    /// Returns the disks of another pool that this member's release would erase.
    pub(crate) const fn endangered_disks(&self) -> Option<&HiddenDisks> {
        if self.endangers_others {
            self.kept_by_others.as_ref()
        } else {
            None
        }
    }

    /// Whether the machine could have any protection, so that its pool's disk lists must be read.
    pub(crate) fn is_possible(machine: &Member, pool: &str, settings: &Settings) -> bool {
        settings
            .pools
            .get(pool)
            .is_some_and(|written| written.same_machine)
            || machine.has_pool_tag(&pool_tag(&settings.name, pool))
            || machine.disk_list_json.is_some()
            || machine.removed.is_set() && !settings.replaces_stored
    }

    /// Whether erasing the machine's disks would destroy data that the pool keeps.
    pub(crate) fn forbids_erasing(&self, machine: &Member) -> bool {
        let was_never_installed = is_new(machine) && machine.status != NodeStatus::Deployed;
        (!self.keep_disks.is_empty() || self.needs_document) && !was_never_installed
    }

    /// Finds the kept disks among the machine's block devices.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if a disk is missing, ambiguous or cannot be kept.
    pub(crate) fn identify_disks(&self, machine: &Member) -> Result<DiskSelection, Error> {
        let list = self.stored.as_ref();
        let may_be_hidden = self.may_have_unrecorded_disks;
        identify_kept_disks(machine, &self.tag, &self.keep_disks, list, may_be_hidden)
    }

    /// Returns the disk list to store. If the disks cannot be identified, it has their names, so that commands without
    /// the document still know that the machine has data to keep.
    pub(crate) fn to_disk_list(&self, machine: &Member) -> DiskList {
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
pub(crate) fn is_new(machine: &Member) -> bool {
    machine.is_new_to_pool && !machine.joined.is_set()
}
