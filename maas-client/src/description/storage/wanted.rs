//! Maps the storage devices of a description to the disks of one machine.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::Error;

use super::{
    Storage, cache_set_name,
    device::{Device, Kind},
};
use crate::description::{FilesystemDescription, MachineDescription};

impl Storage {
    /// Returns the desired devices in creation order, with their names on this machine.
    pub(super) fn desired_devices(
        &self,
        description: &MachineDescription,
    ) -> Result<Vec<(String, Device)>, Error> {
        let description = &self.with_present_members(description)?;
        let disks = description.disks.as_deref().unwrap_or_default();
        let chosen = self.select_disks(disks)?;
        let mut wanted: Vec<(String, Device)> = Vec::new();
        let mut add = |name: String, kind, filesystem: &Option<FilesystemDescription>| {
            let filesystem = filesystem.as_ref().map(normalize_filesystem).transpose()?;
            wanted.push((name, Device::new(kind, filesystem)));
            Ok::<_, Error>(())
        };
        let resolve_name = |name: &String| resolve_name(&chosen, name);

        for disk in disks {
            let name = resolve_name(&disk.name);
            add(name.clone(), Kind::Disk, &disk.filesystem)?;
            for (index, partition) in disk.partitions.iter().enumerate() {
                let kind = Kind::Partition {
                    disk: name.clone(),
                    index,
                    size: partition.size,
                    bootable: partition.bootable,
                };
                let name = format!("{name}-part{}", index + 1);
                add(name, kind, &partition.filesystem)?;
            }
        }

        for raid in &description.raids {
            let kind = Kind::Raid {
                level: raid.level.clone(),
                devices: raid.devices.iter().map(resolve_name).collect(),
                spares: raid.spare_devices.iter().map(resolve_name).collect(),
            };
            add(raid.name.clone(), kind, &raid.filesystem)?;
        }

        for bcache in &description.bcaches {
            let device = resolve_name(&bcache.cache_device);
            let cache = cache_set_name(&device);
            // Several bcaches may share a cache.
            add(cache.clone(), Kind::CacheSet { device }, &None)?;
            let kind = Kind::Bcache {
                backing: resolve_name(&bcache.backing_device),
                cache,
                mode: bcache.cache_mode.clone().unwrap_or_default(),
            };
            add(bcache.name.clone(), kind, &bcache.filesystem)?;
        }

        for group in &description.volume_groups {
            let kind = Kind::VolumeGroup {
                devices: group.devices.iter().map(resolve_name).collect(),
            };
            add(group.name.clone(), kind, &None)?;
            for volume in &group.volumes {
                let kind = Kind::Volume {
                    group: group.name.clone(),
                    size: volume.size,
                };
                let name = format!("{}-{}", group.name, volume.name);
                add(name, kind, &volume.filesystem)?;
            }
        }

        self.inherit_omitted_settings(description, &mut wanted);
        self.sort_by_dependency(wanted)
    }

    /// Sorts each device after its underlying devices.
    fn sort_by_dependency(
        &self,
        mut wanted: Vec<(String, Device)>,
    ) -> Result<Vec<(String, Device)>, Error> {
        let mut names = BTreeSet::new();
        let is_cache = |device: &Device| matches!(device.kind, Kind::CacheSet { .. });
        wanted.retain(|(name, device)| !is_cache(device) || names.insert(name.clone()));

        let mut names = BTreeSet::new();
        for (name, device) in &wanted {
            if !names.insert(name.clone()) {
                return Err(Error::invalid_input(format!(
                    "storage device \"{name}\" appears twice in the description"
                )));
            }

            let existing = self.devices.get(name).map(|found| &found.kind);
            let differs = |found: &Kind| {
                std::mem::discriminant(found) != std::mem::discriminant(&device.kind)
            };
            if let Some(found) = existing.filter(|found| differs(found)) {
                return Err(Error::invalid_input(format!(
                    "\"{name}\" is described as a {}, but the machine already has a {found} with that name",
                    device.kind
                ))
                .with_hint("choose another name"));
            }
        }

        for (name, device) in &wanted {
            let is_known =
                |below: &&String| names.contains(*below) || self.devices.contains_key(*below);
            if let Some(missing) = device
                .kind
                .parent_names()
                .into_iter()
                .find(|below| !is_known(below))
            {
                let known: BTreeSet<_> = names
                    .iter()
                    .chain(self.devices.keys())
                    .map(String::as_str)
                    .collect();
                let known = known.into_iter().collect::<Vec<_>>().join(", ");
                return Err(Error::invalid_input(format!(
                    "\"{name}\" depends on \"{missing}\", which is neither on the machine nor in the description"
                ))
                .with_hint(format!("use one of: {known}")));
            }
        }

        let mut ordered: Vec<(String, Device)> = Vec::new();
        while !wanted.is_empty() {
            let waits = |device: &Device| {
                let below = device.kind.parent_names();
                wanted.iter().any(|(other, _)| below.contains(&other))
            };
            let Some(next) = wanted.iter().position(|(_, device)| !waits(device)) else {
                let names: Vec<_> = wanted.iter().map(|(name, _)| name.as_str()).collect();
                return Err(Error::invalid_input(format!(
                    "circular dependency between storage devices {}",
                    names.join(", ")
                )));
            };
            ordered.push(wanted.remove(next));
        }
        Ok(ordered)
    }
}

/// Resolves a name in a description: `root-part1` is a partition of the disk that `root` selects.
pub(super) fn resolve_name(chosen: &BTreeMap<String, String>, name: &str) -> String {
    let (disk, part) = match name.rsplit_once("-part") {
        Some((disk, part)) => (disk, format!("-part{part}")),
        None => (name, String::new()),
    };
    match chosen.get(disk) {
        Some(disk) => format!("{disk}{part}"),
        None => name.to_owned(),
    }
}

/// The filesystem types that MAAS can create.
const SUPPORTED_FSTYPES: [&str; 8] = [
    "ext2", "ext4", "xfs", "fat32", "vfat", "swap", "btrfs", "zfsroot",
];

/// Validates a filesystem and normalizes it for MAAS.
fn normalize_filesystem(wanted: &FilesystemDescription) -> Result<FilesystemDescription, Error> {
    let mut filesystem = wanted.clone();
    if !SUPPORTED_FSTYPES.contains(&filesystem.fstype.as_str()) {
        return Err(Error::invalid_input(format!(
            "`fstype`: MAAS does not support the filesystem \"{}\"",
            filesystem.fstype
        ))
        .with_hint(format!("use one of: {}", SUPPORTED_FSTYPES.join(", "))));
    }
    if filesystem.fstype == "swap" {
        // MAAS represents active swap space with the mount point `none`.
        filesystem.mount_point = Some("none".to_owned());
    }
    match filesystem.mount_point.as_deref() {
        None | Some("" | "none") => Ok(filesystem),
        Some(place) if place.starts_with('/') => Ok(filesystem),
        Some(place) => Err(Error::invalid_input(format!(
            "`mount_point`: `{place}` is not an absolute path"
        ))),
    }
}
