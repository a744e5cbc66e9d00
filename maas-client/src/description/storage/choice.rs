//! Matches the disk selectors of a description to the disks of a machine.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::Error;

use super::Storage;
use crate::{
    BlockDevice, BlockDeviceType, DiskIdentity,
    description::{DiskDescription, MachineDescription},
    disk_identity::is_same_identifier,
};

/// How specific a disk selector is. Specific selectors are matched first, so a broad selector cannot claim their disk.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum SelectorKind {
    /// By the `identity` that `describe` outputs.
    Identity,
    /// By kernel device name only.
    Name,
    /// By a serial number or a path that only one disk has.
    UniqueId,
    /// By size, model or tags, which can match several disks.
    Attributes,
}

fn selector_kind(disk: &DiskDescription) -> SelectorKind {
    let has_condition = disk.model.is_some()
        || disk.min_size.is_some()
        || disk.max_size.is_some()
        || !disk.tags.is_empty();
    if disk.serial.is_some() || disk.id_path.is_some() {
        SelectorKind::UniqueId
    } else if has_condition {
        SelectorKind::Attributes
    } else {
        SelectorKind::Name
    }
}

/// Whether a disk matches all selectors of an entry.
fn matches_selectors(disk: &DiskDescription, found: &BlockDevice) -> bool {
    let is_text = |wanted: &Option<String>, actual: &Option<String>| {
        wanted.as_ref().is_none_or(|wanted| {
            actual
                .as_ref()
                .is_some_and(|actual| is_same_identifier(wanted, actual))
        })
    };
    let has_path = |wanted: &String| {
        let named = DiskIdentity::new(None, None, Some(wanted));
        let actual = DiskIdentity::new(None, None, found.id_path.as_deref());
        let is_same =
            named.is_some_and(|named| actual.is_some_and(|actual| named.is_same(&actual)));
        is_same || found.id_path.as_ref() == Some(wanted)
    };
    (selector_kind(disk) != SelectorKind::Name || found.name == disk.name)
        && is_text(&disk.model, &found.model)
        && is_text(&disk.serial, &found.serial)
        && disk.id_path.as_ref().is_none_or(has_path)
        && disk.min_size.is_none_or(|size| found.size >= size)
        && disk.max_size.is_none_or(|size| found.size <= size)
        && disk.tags.iter().all(|tag| found.tags.contains(tag))
}

impl Storage {
    fn physical_disks(&self) -> impl Iterator<Item = &BlockDevice> {
        let disks = self.disks.iter();
        disks.filter(|disk| disk.kind == BlockDeviceType::Physical)
    }

    /// Selects the disk for each entry, keyed by the name that other entries use for it.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if no disk matches, or if a unique selector matches
    /// several disks.
    pub(super) fn select_disks(
        &self,
        wanted: &[DiskDescription],
    ) -> Result<BTreeMap<String, String>, Error> {
        let known = self.match_by_identity(wanted)?;
        let selector_kind = |disk: &DiskDescription| match known.get(&disk.name) {
            Some(_) => SelectorKind::Identity,
            None => selector_kind(disk),
        };
        let mut in_order: Vec<_> = wanted.iter().collect();
        in_order.sort_by_key(|disk| selector_kind(disk));

        let mut taken = BTreeSet::new();
        let mut chosen = BTreeMap::new();
        for disk in in_order {
            let is_known = |found: &BlockDevice| match known.get(&disk.name) {
                Some(name) => found.name == *name,
                None => matches_selectors(disk, found),
            };
            let is_it = |found: &&BlockDevice| !taken.contains(&found.name) && is_known(found);
            let Some(found) = self.physical_disks().find(is_it) else {
                let existing = self.disks.iter();
                let existing = existing
                    .map(|disk| format!("{} ({} GB)", disk.name, disk.size / 1_000_000_000));
                return Err(Error::invalid_input(format!(
                    "`disks`: no remaining disk matches \"{}\"",
                    disk.name
                ))
                .with_evidence("disks", existing.collect::<Vec<_>>().join(", ")));
            };

            // Reject a duplicate even if another entry has claimed it, because the installer uses the same identifiers.
            let mut others = self
                .physical_disks()
                .filter(|other| other.name != found.name);
            if selector_kind(disk) == SelectorKind::UniqueId
                && let Some(other) = others.find(|other| matches_selectors(disk, other))
            {
                return Err(Error::invalid_input(format!(
                    "`disks`: both \"{}\" and \"{}\" match the entry \"{}\"",
                    found.name, other.name, disk.name
                ))
                .with_hint("identify the disk by `serial`, `model` or `id_path`"));
            }

            taken.insert(found.name.clone());
            chosen.insert(disk.name.clone(), found.name.clone());
        }
        Ok(chosen)
    }

    /// Matches disks by identity. If none match, the description is assumed to come from another machine.
    fn match_by_identity(
        &self,
        wanted: &[DiskDescription],
    ) -> Result<BTreeMap<String, String>, Error> {
        let disks: Vec<BlockDevice> = self.physical_disks().cloned().collect();
        let mut known = BTreeMap::new();
        let mut missing = None;
        for disk in wanted {
            let Some(text) = disk.identity.as_deref().filter(|text| !text.is_empty()) else {
                continue;
            };
            let identity: DiskIdentity = text.parse().map_err(|error: Error| {
                let message = format!(
                    "invalid `identity` for disk \"{}\": {}",
                    disk.name,
                    error.message()
                );
                let hint = error.hint().unwrap_or_default();
                Error::invalid_input(message).with_hint(hint)
            })?;
            match identity.find(&disks)? {
                Some(found) => drop(known.insert(disk.name.clone(), found.name.clone())),
                None => missing = Some((disk, identity)),
            }
        }

        match missing {
            Some((disk, identity)) if !known.is_empty() => Err(Error::invalid_input(format!(
                "`disks`: disk \"{}\" with {identity} is no longer in the machine",
                disk.name
            ))
            .with_hint("if the disk was replaced, remove `identity`")),
            _ => Ok(known),
        }
    }

    /// Returns a warning for each disk that is selected only by kernel device name, suggesting a stable selector.
    pub(in crate::description) fn name_only_selector_warnings(
        &self,
        description: &MachineDescription,
    ) -> Result<Vec<String>, Error> {
        // A single disk cannot be confused with another.
        if self.physical_disks().nth(1).is_none() {
            return Ok(Vec::new());
        }

        let described = description.disks.as_deref().unwrap_or_default();
        let known = self.match_by_identity(described)?;
        let is_sure = |disk: &&DiskDescription| {
            selector_kind(disk) != SelectorKind::Name || known.contains_key(&disk.name)
        };
        let sure: BTreeSet<_> = described
            .iter()
            .filter(is_sure)
            .map(|disk| &disk.name)
            .collect();

        let raids = description.raids.iter();
        let raids = raids.flat_map(|raid| raid.devices.iter().chain(&raid.spare_devices));
        let groups = description
            .volume_groups
            .iter()
            .flat_map(|group| &group.devices);
        let bcaches = description.bcaches.iter();
        let bcaches = bcaches.flat_map(|bcache| [&bcache.backing_device, &bcache.cache_device]);
        let named = raids
            .chain(groups)
            .chain(bcaches)
            .chain(&description.remove);
        let disk_of = |name: &String| match name.rsplit_once("-part") {
            Some((disk, _)) => disk.to_owned(),
            None => name.clone(),
        };
        let named = named
            .map(disk_of)
            .chain(described.iter().map(|disk| disk.name.clone()));
        let named: BTreeSet<_> = named.filter(|name| !sure.contains(name)).collect();

        let found = self
            .physical_disks()
            .filter(|disk| named.contains(&disk.name));
        Ok(found.map(|disk| self.unstable_name_warning(disk)).collect())
    }

    /// Suggests a stable selector to use instead of a disk's name.
    fn unstable_name_warning(&self, disk: &BlockDevice) -> String {
        let text = |text: &Option<String>| text.clone().filter(|text| !text.trim().is_empty());
        let is_persistent = DiskIdentity::new(None, None, disk.id_path.as_deref()).is_some();
        let serial = DiskIdentity::new(None, disk.serial.as_deref(), None);
        let only = |serial: &String| {
            let by_serial = DiskDescription::new().serial(serial);
            self.physical_disks()
                .filter(|disk| matches_selectors(&by_serial, disk))
                .count()
                == 1
        };
        let hint = if let Some(serial) =
            text(&disk.serial).filter(|number| serial.is_some() && only(number))
        {
            format!("use `serial: {serial:?}`")
        } else if is_persistent && let Some(path) = text(&disk.id_path) {
            format!("use `id_path: {path:?}`")
        } else {
            "select it by size or tags, because MAAS has no serial number or persistent path for it"
                .to_owned()
        };
        format!(
            "the name {} may refer to a different disk after the next commissioning: {hint}",
            disk.name
        )
    }
}
