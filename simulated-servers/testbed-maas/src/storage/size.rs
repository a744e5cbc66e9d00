//! Calculates the size and free space of partitions and composite devices.

use super::{
    BlockDevice, DeviceGroup, FileSystem, Firmware, GroupKind, Membership, Storage, Volume,
};

const MIB: u64 = 1024 * 1024;
/// Partitions and logical volumes are multiples of this.
pub(crate) const ALIGNMENT: u64 = 4 * MIB;
/// Minimum size of a block device, in bytes.
pub(crate) const MIN_DEVICE_SIZE: u64 = 4 * MIB;
/// The largest partition that an MBR can describe, aligned.
pub(crate) const MAX_MBR_PARTITION_SIZE: u64 =
    (((1 << 32) - 1) * 512 - MIB) / ALIGNMENT * ALIGNMENT;
/// The metadata overhead of each RAID member, in bytes.
const RAID_OVERHEAD: u64 = 128 * 1024;

/// Rounded down to a multiple of the alignment.
pub(crate) fn align_down(size: u64) -> u64 {
    size / ALIGNMENT * ALIGNMENT
}

/// The bytes reserved for the partition table and the firmware's boot partition.
fn table_overhead(firmware: Firmware) -> u64 {
    match firmware {
        Firmware::Uefi | Firmware::Other => 5 * MIB,
        Firmware::Bios => 6 * MIB,
        Firmware::Power => 13 * MIB,
    }
}

fn used_by_partitions(device: &BlockDevice, firmware: Firmware) -> u64 {
    let partitions = device.partitions().iter();
    table_overhead(firmware) + partitions.map(|partition| partition.size).sum::<u64>()
}

/// The space available for new partitions, in bytes.
pub(crate) fn free_for_partitions(device: &BlockDevice, firmware: Firmware) -> u64 {
    align_down(
        device
            .size
            .saturating_sub(used_by_partitions(device, firmware)),
    )
}

/// Maximum size of a new partition on the device, in bytes.
pub(crate) fn max_partition_size(device: &BlockDevice, firmware: Firmware) -> u64 {
    let free = free_for_partitions(device, firmware);
    match &device.table {
        Some((kind, _)) if kind == "MBR" => free.min(MAX_MBR_PARTITION_SIZE),
        _ => free,
    }
}

/// The used and the available size of a device as they are shown.
pub(crate) fn used_and_available(
    device: &BlockDevice,
    file_system: Option<&FileSystem>,
    firmware: Firmware,
) -> (u64, u64) {
    if file_system.is_some() {
        return (device.size, 0);
    }
    let used = if device.table.is_some() {
        used_by_partitions(device, firmware)
    } else {
        0
    };
    (used, free_for_partitions(device, firmware))
}

/// Formats a size for display: `248.5 GB`.
pub(crate) fn format_size(bytes: u64) -> String {
    const UNITS: [&str; 6] = ["kB", "MB", "GB", "TB", "PB", "EB"];
    if bytes < 1000 {
        return format!("{bytes} bytes");
    }
    #[allow(clippy::cast_precision_loss)]
    let mut number = bytes as f64 / 1000.0;
    let mut units = UNITS.iter();
    let mut unit = units.next();
    while number >= 999.95
        && let Some(next) = units.next()
    {
        number /= 1000.0;
        unit = Some(next);
    }
    format!("{number:.1} {}", unit.copied().unwrap_or_default())
}

/// Parses a size from a form, given in bytes or as a number with a unit.
pub(crate) fn parse(text: &str) -> Option<u64> {
    let (digits, factor) = match text.chars().last()?.to_ascii_uppercase() {
        'K' => (&text[..text.len() - 1], 1_000),
        'M' => (&text[..text.len() - 1], 1_000_000),
        'G' => (&text[..text.len() - 1], 1_000_000_000),
        'T' => (&text[..text.len() - 1], 1_000_000_000_000),
        'P' => (&text[..text.len() - 1], 1_000_000_000_000_000),
        _ => (text, 1),
    };
    digits.parse::<u64>().ok()?.checked_mul(factor)
}

impl Storage {
    /// The members of a group or cache set, with their sizes and file systems.
    pub(crate) fn members_with_sizes(
        &self,
        of: Membership,
    ) -> impl Iterator<Item = (Volume, u64, &FileSystem)> {
        self.devices
            .iter()
            .flat_map(|device| {
                let whole = (Volume::Device(device.id), device.size, &device.formatted);
                let partitions = device.partitions().iter().map(|partition| {
                    (
                        Volume::Partition(partition.id),
                        partition.size,
                        &partition.formatted,
                    )
                });
                std::iter::once(whole).chain(partitions)
            })
            .filter_map(move |(volume, size, formatted)| {
                let own = formatted.own.as_ref()?;
                (own.part_of == Some(of)).then_some((volume, size, own))
            })
    }

    /// The usable size of a group, in bytes.
    pub(crate) fn group_size(&self, group: &DeviceGroup) -> u64 {
        let sizes: Vec<(u64, bool)> = self
            .members_with_sizes(Membership::Group(group.id))
            .map(|(_, size, file_system)| (size, file_system.fstype != "raid-spare"))
            .collect();
        let total: u64 = sizes.iter().map(|(size, _)| size).sum();
        let smallest = sizes.iter().map(|(size, _)| *size).min().unwrap_or(0);
        let count = sizes.len() as u64;
        let active = sizes.iter().filter(|(_, active)| *active).count() as u64;
        match &group.kind {
            // Each physical volume reserves one extent for LVM metadata.
            GroupKind::VolumeGroup => (total / ALIGNMENT).saturating_sub(count) * ALIGNMENT,
            GroupKind::Bcache { .. } | GroupKind::Vmfs => total,
            GroupKind::Raid(level) => match level.as_str() {
                "raid-0" => total.saturating_sub(RAID_OVERHEAD * count),
                "raid-1" => smallest.saturating_sub(RAID_OVERHEAD),
                "raid-5" => (smallest * active.saturating_sub(1)).saturating_sub(RAID_OVERHEAD),
                "raid-6" => (smallest * active.saturating_sub(2)).saturating_sub(RAID_OVERHEAD),
                _ => (smallest * active / 2).saturating_sub(RAID_OVERHEAD),
            },
        }
    }

    /// The total size of a group's logical volumes.
    pub(crate) fn logical_volumes_size(&self, group: u64) -> u64 {
        self.virtual_devices(group).map(|device| device.size).sum()
    }
}
