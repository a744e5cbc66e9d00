//! How much fits on a disk and into a volume group, by MAAS's own arithmetic.

use std::collections::BTreeMap;

use sdk_transport::Error;

use super::{
    Storage,
    device::{ALIGNMENT, Bytes, Kind},
};
use crate::RaidLevel;

/// What a RAID keeps of each member for itself.
const RAID_HEADER: u64 = 128 * 1024;
/// The largest partition of a table in the old format (MBR).
const LARGEST_MBR: u64 = (((1 << 32) - 1) * 512 - 1024 * 1024) / ALIGNMENT * ALIGNMENT;

impl Storage {
    /// What is free on a disk or in a volume group now, in bytes.
    pub(super) fn left(&self, name: &str) -> u64 {
        let mut room = Room::new(self);
        for (name, device) in &self.devices {
            room.keep(name, &device.kind, device.size);
        }
        room.left(name)
    }
}

/// The sizes of devices while some are taken away and others made.
pub(super) struct Room<'a> {
    storage: &'a Storage,
    sizes: BTreeMap<String, u64>,
    /// What partitions and volumes take of the disk or group that holds them.
    used: BTreeMap<String, u64>,
}

impl<'a> Room<'a> {
    pub(super) fn new(storage: &'a Storage) -> Self {
        Self {
            storage,
            sizes: BTreeMap::new(),
            used: BTreeMap::new(),
        }
    }

    /// Takes a device as it is.
    pub(super) fn keep(&mut self, name: &str, kind: &Kind, size: u64) {
        if let Kind::Partition { disk: holder, .. } | Kind::Volume { group: holder, .. } = kind {
            *self.used.entry(holder.clone()).or_default() += size;
        }
        self.sizes.insert(name.to_owned(), size);
    }

    fn left(&self, name: &str) -> u64 {
        let is_group = matches!(
            self.storage.devices.get(name).map(|device| &device.kind),
            Some(Kind::VolumeGroup { .. })
        );
        self.free(name, is_group)
    }

    fn free(&self, holder: &str, is_group: bool) -> u64 {
        let size = self.sizes.get(holder).copied().unwrap_or_default();
        let used = self.used.get(holder).copied().unwrap_or_default();
        let reserved = if is_group { 0 } else { self.storage.reserved };
        size.saturating_sub(used + reserved) / ALIGNMENT * ALIGNMENT
    }

    /// Makes a device, if there is room for it.
    pub(super) fn make(&mut self, name: &str, kind: &Kind) -> Result<(), Error> {
        let size = match kind {
            Kind::Disk | Kind::CacheSet { .. } => return Ok(()),
            Kind::Partition { disk, size, .. } => {
                let table = self.storage.disks.iter().find(|found| found.name == *disk);
                let table = table.and_then(|disk| disk.partition_table_type.as_deref());
                let largest = if table == Some("MBR") {
                    LARGEST_MBR
                } else {
                    u64::MAX
                };
                self.take(name, disk, *size, largest, false)?
            }
            Kind::Volume { group, size } => self.take(name, group, *size, u64::MAX, true)?,
            Kind::VolumeGroup { devices } => {
                let total: u64 = devices.iter().map(|device| self.size(device)).sum();
                // Each member keeps one extent for itself.
                (total / ALIGNMENT).saturating_sub(devices.len() as u64) * ALIGNMENT
            }
            Kind::Bcache { backing, .. } => self.size(backing),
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
                        " and takes no spares"
                    } else {
                        ""
                    };
                    return Err(Error::invalid_input(format!(
                        "`{name}`: {level} needs {needed} devices or more{without}; {members} are named"
                    )));
                }
                let sizes = devices.iter().chain(spares).map(|device| self.size(device));
                let smallest = sizes.min().unwrap_or_default();
                let total: u64 = devices.iter().map(|device| self.size(device)).sum();
                let (whole, headers) = match level {
                    RaidLevel::Raid0 => (total, members),
                    RaidLevel::Raid5 => (smallest * (members - 1), 1),
                    RaidLevel::Raid6 => (smallest * (members - 2), 1),
                    RaidLevel::Raid10 => (smallest * members / 2, 1),
                    _ => (smallest, 1),
                };
                whole.saturating_sub(RAID_HEADER * headers)
            }
        };
        self.keep(name, kind, size);
        Ok(())
    }

    fn size(&self, device: &str) -> u64 {
        self.sizes.get(device).copied().unwrap_or_default()
    }

    fn take(
        &self,
        name: &str,
        holder: &str,
        wanted: Option<u64>,
        largest: u64,
        is_group: bool,
    ) -> Result<u64, Error> {
        let free = self.free(holder, is_group);
        let size = wanted.map_or(free.min(largest), |size| size / ALIGNMENT * ALIGNMENT);
        if size < ALIGNMENT {
            let message = match wanted {
                Some(size) => format!("`{name}` is to have {size} bytes; the least is {ALIGNMENT}"),
                None => format!("nothing is left of `{holder}` for `{name}`"),
            };
            return Err(Error::invalid_input(message));
        }
        if size > free || size > largest {
            let parts = if is_group { "volumes" } else { "partitions" };
            let free = free.min(largest);
            return Err(Error::invalid_input(format!(
                "the {parts} of `{holder}` do not fit: `{name}` is to have {size} bytes ({}), and {free} ({}) are left for it",
                Bytes(size),
                Bytes(free)
            )));
        }
        Ok(size)
    }
}
