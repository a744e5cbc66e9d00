//! The settings that a device keeps if a description omits them, even if the device must be recreated.

use std::collections::BTreeSet;

use sdk_transport::Error;

use super::Storage;
use super::device::{ALIGNMENT, Device, Kind};
use crate::description::MachineDescription;

impl Storage {
    /// Adds the present members of the RAIDs, volume groups and bcaches whose descriptions name none.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if such a device does not exist yet.
    pub(super) fn with_present_members(
        &self,
        description: &MachineDescription,
    ) -> Result<MachineDescription, Error> {
        let mut present = MachineDescription::new();
        self.add_to_description(&mut present);
        let missing = |name: &str, field: &str| {
            Error::invalid_input(format!("the new device \"{name}\" needs `{field}`"))
        };

        let mut description = description.clone();
        for raid in description
            .raids
            .iter_mut()
            .filter(|raid| raid.devices.is_empty())
        {
            let found = present.raids.iter().find(|other| other.name == raid.name);
            let found = found.ok_or_else(|| missing(&raid.name, "devices"))?;
            raid.devices.clone_from(&found.devices);
        }
        for group in description
            .volume_groups
            .iter_mut()
            .filter(|group| group.devices.is_empty())
        {
            let found = present
                .volume_groups
                .iter()
                .find(|other| other.name == group.name);
            let found = found.ok_or_else(|| missing(&group.name, "devices"))?;
            group.devices.clone_from(&found.devices);
        }
        for bcache in &mut description.bcaches {
            let found = present
                .bcaches
                .iter()
                .find(|other| other.name == bcache.name);
            if bcache.backing_device.is_empty() {
                let found = found.ok_or_else(|| missing(&bcache.name, "backing_device"))?;
                bcache.backing_device.clone_from(&found.backing_device);
            }
            if bcache.cache_device.is_empty() {
                let found = found.ok_or_else(|| missing(&bcache.name, "cache_device"))?;
                bcache.cache_device.clone_from(&found.cache_device);
            }
        }
        Ok(description)
    }

    /// Adds the present cache modes, RAID spares and volume sizes. With `only`, the description is complete.
    pub(super) fn inherit_omitted_settings(
        &self,
        description: &MachineDescription,
        wanted: &mut [(String, Device)],
    ) {
        if description.only {
            return;
        }

        let members = wanted
            .iter()
            .flat_map(|(_, device)| device.kind.parent_names());
        let formatted = wanted
            .iter()
            .filter(|(_, device)| device.filesystem.is_some());
        let reused: BTreeSet<String> = members
            .chain(formatted.map(|(name, _)| name))
            .chain(&description.remove)
            .cloned()
            .collect();
        let omits_mode = |name: &String| {
            let mut bcaches = description.bcaches.iter();
            bcaches.any(|bcache| bcache.name == *name && bcache.cache_mode.is_none())
        };
        let is_available = |spare: &&String| {
            let disks = self.backing_disks(spare);
            !reused.contains(*spare) && !disks.iter().any(|disk| description.remove.contains(disk))
        };

        for (name, device) in wanted {
            let Some(existing) = self.devices.get(name) else {
                continue;
            };
            match (&mut device.kind, &existing.kind) {
                (
                    Kind::Volume {
                        group,
                        size: size @ None,
                    },
                    Kind::Volume { .. },
                ) if !self.fills_group(existing, group)
                    && !description.remove.contains(name)
                    && !description.remove.contains(group) =>
                {
                    *size = Some(existing.size);
                }
                (Kind::Bcache { mode, .. }, Kind::Bcache { mode: present, .. })
                    if omits_mode(name) =>
                {
                    *mode = present.clone();
                }
                (
                    Kind::Raid { spares, .. },
                    Kind::Raid {
                        spares: present, ..
                    },
                ) if spares.is_empty() => {
                    spares.extend(present.iter().filter(is_available).cloned());
                }
                _ => {}
            }
        }
    }

    /// Whether an existing device has tags or filesystem settings that a description omits.
    pub(in crate::description) fn has_omitted_settings(
        &self,
        description: &MachineDescription,
        name: &str,
    ) -> bool {
        let wanted = self.desired_devices(description).unwrap_or_default();
        let described = wanted.iter().find(|(other, _)| other == name);
        let (Some(present), Some((_, described))) = (self.devices.get(name), described) else {
            return false;
        };

        let omits_filesystem_settings = match (&present.filesystem, &described.filesystem) {
            (None, _) => false,
            (Some(_), None) => true,
            (Some(actual), Some(should)) => {
                let is_same_type = actual.fstype == should.fstype;
                actual.mount_point.is_some() && should.mount_point.is_none()
                    || is_same_type && actual.label.is_some() && should.label.is_none()
                    || is_same_type
                        && actual.mount_options.is_some()
                        && should.mount_options.is_none()
            }
        };
        omits_filesystem_settings || !self.tags_of(present).is_empty()
    }

    /// Makes the next plan restore the tags of the devices that have been recreated since `earlier`.
    pub(in crate::description) fn restore_tags_of(&mut self, earlier: &Self) {
        for (name, device) in &earlier.devices {
            let tags = earlier.tags_of(device).to_vec();
            self.earlier_tags
                .insert(name.clone(), (device.components(), tags));
        }
    }

    /// Returns the tags that a rollback must add to a device. `kept` is the present device, unless the plan creates it.
    pub(super) fn tags_to_restore(&self, name: &str, kept: Option<&Device>) -> Vec<&String> {
        let Some((components, tags)) = self.earlier_tags.get(name) else {
            return Vec::new();
        };
        if kept.is_some_and(|device| device.components() == *components) {
            return Vec::new();
        }

        let present = kept.map_or(&[][..], |device| self.tags_of(device));
        tags.iter().filter(|tag| !present.contains(tag)).collect()
    }

    /// Whether an existing logical volume is the one that takes the remaining space: the newest in a full group.
    fn fills_group(&self, volume: &Device, group: &str) -> bool {
        let is_newer = |other: &Device| {
            matches!(&other.kind, Kind::Volume { group: own, .. } if own == group)
                && other.id > volume.id
        };
        self.free_bytes(group) < ALIGNMENT && !self.devices.values().any(is_newer)
    }

    /// Returns the tags of an existing partition or block device.
    pub(super) fn tags_of(&self, device: &Device) -> &[String] {
        let Some(disk) = self
            .disks
            .iter()
            .find(|disk| disk.id == device.block_device)
        else {
            return &[];
        };
        if !matches!(device.kind, Kind::Partition { .. }) {
            return &disk.tags;
        }
        let partition = disk
            .partitions
            .iter()
            .find(|partition| partition.id == device.id);
        partition.map_or(&[], |partition| &partition.tags)
    }
}
