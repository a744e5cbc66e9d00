//! The settings that a device keeps if a description omits them, even if the device must be recreated.

use std::collections::BTreeSet;

use super::Storage;
use super::device::{Device, Kind};
use crate::description::MachineDescription;

impl Storage {
    /// Adds the present cache modes and RAID spares. With `only`, the description is complete.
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
            let present = self.devices.get(name).map(|device| &device.kind);
            match (&mut device.kind, present) {
                (Kind::Bcache { mode, .. }, Some(Kind::Bcache { mode: present, .. }))
                    if omits_mode(name) =>
                {
                    *mode = present.clone();
                }
                (
                    Kind::Raid { spares, .. },
                    Some(Kind::Raid {
                        spares: present, ..
                    }),
                ) if spares.is_empty() => {
                    spares.extend(present.iter().filter(is_available).cloned());
                }
                _ => {}
            }
        }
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
