//! Capacity of disks and volume groups, calculated as MAAS does.

use std::collections::BTreeMap;

use sdk_transport::Error;

use super::{
    Storage,
    device::{ALIGNMENT, DisplayBytes, Kind},
};
use crate::RaidLevel;

/// Size of the RAID metadata on each member, in bytes.
const RAID_METADATA_BYTES: u64 = 128 * 1024;
/// Maximum size of a partition in an MBR table, in bytes.
const MAX_MBR_PARTITION_BYTES: u64 = (((1 << 32) - 1) * 512 - 1024 * 1024) / ALIGNMENT * ALIGNMENT;

/// The kind of device whose space is divided.
#[derive(Clone, Copy)]
enum ParentKind {
    /// Holds partitions, and reserves space for their table.
    Disk,
    /// Holds logical volumes.
    VolumeGroup,
}

impl Storage {
    /// Returns the free space on a disk or in a volume group.
    pub(super) fn free_bytes(&self, name: &str) -> u64 {
        let mut capacity = Capacity::new(self);
        for (name, device) in &self.devices {
            capacity.add_existing(name, &device.kind, device.size);
        }
        capacity.free_bytes(name)
    }
}

/// Device sizes and used space while a storage change is being planned.
pub(super) struct Capacity<'a> {
    storage: &'a Storage,
    sizes: BTreeMap<String, u64>,
    /// Bytes used by partitions and volumes, keyed by their disk or volume group.
    used: BTreeMap<String, u64>,
}

impl<'a> Capacity<'a> {
    pub(super) fn new(storage: &'a Storage) -> Self {
        Self {
            storage,
            sizes: BTreeMap::new(),
            used: BTreeMap::new(),
        }
    }

    /// Records a device whose size is known.
    pub(super) fn add_existing(&mut self, name: &str, kind: &Kind, size: u64) {
        if let Kind::Partition { disk: parent, .. } | Kind::Volume { group: parent, .. } = kind {
            *self.used.entry(parent.clone()).or_default() += size;
        }
        self.sizes.insert(name.to_owned(), size);
    }

    fn free_bytes(&self, name: &str) -> u64 {
        let kind = match self.storage.devices.get(name).map(|device| &device.kind) {
            Some(Kind::VolumeGroup { .. }) => ParentKind::VolumeGroup,
            _ => ParentKind::Disk,
        };
        self.aligned_free_bytes(name, kind)
    }

    fn aligned_free_bytes(&self, parent: &str, kind: ParentKind) -> u64 {
        let size = self.sizes.get(parent).copied().unwrap_or_default();
        let used = self.used.get(parent).copied().unwrap_or_default();
        let reserved = match kind {
            ParentKind::Disk => self.storage.reserved,
            ParentKind::VolumeGroup => 0,
        };
        size.saturating_sub(used + reserved) / ALIGNMENT * ALIGNMENT
    }

    /// Calculates the size of a new device and records it. Fails if the device does not fit.
    pub(super) fn add_new(&mut self, name: &str, kind: &Kind) -> Result<(), Error> {
        let size = match kind {
            Kind::Disk | Kind::CacheSet { .. } => return Ok(()),
            Kind::Partition { disk, size, .. } => {
                let table = self.storage.disks.iter().find(|found| found.name == *disk);
                let table = table.and_then(|disk| disk.partition_table_type.as_deref());
                let largest = if table == Some("MBR") {
                    MAX_MBR_PARTITION_BYTES
                } else {
                    u64::MAX
                };
                self.resolve_child_size(name, disk, *size, largest, ParentKind::Disk)?
            }
            Kind::Volume { group, size } => {
                self.resolve_child_size(name, group, *size, u64::MAX, ParentKind::VolumeGroup)?
            }
            Kind::VolumeGroup { devices } => {
                let total: u64 = devices.iter().map(|device| self.device_size(device)).sum();
                // Each member uses one extent for metadata.
                (total / ALIGNMENT).saturating_sub(devices.len() as u64) * ALIGNMENT
            }
            Kind::Bcache { backing, .. } => self.device_size(backing),
            Kind::Raid {
                level,
                devices,
                spares,
            } => {
                let members = devices.len() as u64;
                let needed = match level {
                    RaidLevel::Raid5 | RaidLevel::Raid10 => 3,
                    RaidLevel::Raid6 => 4,
                    _ => 2,
                };
                if members < needed || (*level == RaidLevel::Raid0 && !spares.is_empty()) {
                    let without = if *level == RaidLevel::Raid0 {
                        " and no spares"
                    } else {
                        ""
                    };
                    return Err(Error::invalid_input(format!(
                        "RAID \"{name}\": {level} requires at least {needed} devices{without}, found {members}"
                    )));
                }

                let sizes = devices
                    .iter()
                    .chain(spares)
                    .map(|device| self.device_size(device));
                let smallest = sizes.min().unwrap_or_default();
                let total: u64 = devices.iter().map(|device| self.device_size(device)).sum();
                let (usable, headers) = match level {
                    RaidLevel::Raid0 => (total, members),
                    RaidLevel::Raid5 => (smallest * (members - 1), 1),
                    RaidLevel::Raid6 => (smallest * (members - 2), 1),
                    RaidLevel::Raid10 => (smallest * members / 2, 1),
                    _ => (smallest, 1),
                };
                usable.saturating_sub(RAID_METADATA_BYTES * headers)
            }
        };

        self.add_existing(name, kind, size);
        Ok(())
    }

    fn device_size(&self, device: &str) -> u64 {
        self.sizes.get(device).copied().unwrap_or_default()
    }

    fn resolve_child_size(
        &self,
        name: &str,
        parent: &str,
        wanted: Option<u64>,
        largest: u64,
        kind: ParentKind,
    ) -> Result<u64, Error> {
        let free = self.aligned_free_bytes(parent, kind);
        let size = wanted.map_or(free.min(largest), |size| size / ALIGNMENT * ALIGNMENT);

        if size < ALIGNMENT {
            let message = match wanted {
                Some(size) => {
                    format!("\"{name}\" is too small: {size} bytes, but the minimum is {ALIGNMENT}")
                }
                None => format!("no space is left on \"{parent}\" for \"{name}\""),
            };
            return Err(Error::invalid_input(message));
        }

        if size > free || size > largest {
            let parts = match kind {
                ParentKind::Disk => "partitions",
                ParentKind::VolumeGroup => "volumes",
            };
            let free = free.min(largest);
            return Err(Error::invalid_input(format!(
                "the {parts} do not fit on \"{parent}\": \"{name}\" needs {size} bytes ({}), but only {free} bytes ({}) are free",
                DisplayBytes(size),
                DisplayBytes(free)
            )));
        }
        Ok(size)
    }
}
