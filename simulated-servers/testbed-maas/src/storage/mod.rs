//! The model of disks, partitions and composite devices. All storage fields of a machine are derived from it.

pub(crate) mod block_device;
pub(crate) mod cache;
pub(crate) mod device_group;
pub(crate) mod file_system;
mod form;
pub(crate) mod issues;
pub(crate) mod layout;
pub(crate) mod size;
mod view;

use std::borrow::Cow;

use serde::Serialize;

pub(crate) use self::view::StorageView;
use super::reply::Reply;
use super::sequence::Sequences;

/// Mountable file system types. Other types mark a member of a group or cache set.
pub(crate) const MOUNTABLE_FILE_SYSTEMS: [&str; 10] = [
    "fat32", "vfat", "ext2", "ext4", "xfs", "btrfs", "swap", "ramfs", "tmpfs", "zfsroot",
];

/// The file system on a disk or partition.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct FileSystem {
    pub(crate) fstype: Cow<'static, str>,
    pub(crate) label: Option<String>,
    pub(crate) uuid: String,
    pub(crate) mount_point: Option<String>,
    pub(crate) mount_options: Option<String>,
    /// The group or cache set that a device belongs to.
    #[serde(skip)]
    pub(crate) part_of: Option<Membership>,
}

/// The group or cache set that a device belongs to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Membership {
    Group(u64),
    CacheSet(u64),
}

impl FileSystem {
    pub(crate) fn new(fstype: impl Into<Cow<'static, str>>, uuid: String) -> Self {
        Self {
            fstype: fstype.into(),
            label: None,
            uuid,
            mount_point: None,
            mount_options: None,
            part_of: None,
        }
    }

    pub(crate) fn mounted_at(mut self, label: &str, mount_point: &str) -> Self {
        self.label = Some(label.to_owned());
        self.mount_point = Some(mount_point.to_owned());
        self
    }

    fn is_mountable(&self) -> bool {
        MOUNTABLE_FILE_SYSTEMS.contains(&&*self.fstype)
    }
}

/// The file systems of a disk or partition: the base configuration, and the acquired copy that applies while the
/// machine is in use.
#[derive(Clone, Debug, Default)]
pub(crate) struct FileSystemSlots {
    pub(crate) own: Option<FileSystem>,
    pub(crate) acquired: Option<FileSystem>,
}

impl FileSystemSlots {
    /// The effective file system.
    pub(crate) fn effective_file_system(&self, in_use: bool) -> Option<&FileSystem> {
        if !in_use {
            return self.own.as_ref();
        }
        self.acquired
            .as_ref()
            .or_else(|| self.own.as_ref().filter(|own| !own.is_mountable()))
    }

    /// The slot in which to store a new file system.
    pub(crate) fn slot_for_new_file_system(&mut self, in_use: bool) -> &mut Option<FileSystem> {
        if in_use {
            &mut self.acquired
        } else {
            &mut self.own
        }
    }

    /// The slot that holds the effective file system.
    pub(crate) fn effective_slot_mut(&mut self, in_use: bool) -> &mut Option<FileSystem> {
        if in_use
            && (self.acquired.is_some() || self.own.as_ref().is_none_or(FileSystem::is_mountable))
        {
            &mut self.acquired
        } else {
            &mut self.own
        }
    }
}

/// Whether a new partition has the boot flag.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Bootable {
    Yes,
    No,
}

impl From<bool> for Bootable {
    fn from(is_bootable: bool) -> Self {
        if is_bootable { Self::Yes } else { Self::No }
    }
}

/// A partition.
#[derive(Clone, Debug)]
pub(crate) struct Partition {
    pub(crate) id: u64,
    /// The partition number, which is preserved when the table type changes.
    pub(crate) index: u64,
    pub(crate) uuid: String,
    pub(crate) size: u64,
    pub(crate) bootable: bool,
    pub(crate) tags: Vec<String>,
    pub(crate) formatted: FileSystemSlots,
}

/// The physical disk or group that backs a block device.
#[derive(Clone, Debug)]
pub(crate) enum DeviceBacking {
    Disk {
        model: String,
        serial: String,
        id_path: String,
        firmware_version: Option<String>,
        numa_node: u64,
    },
    /// A RAID, a volume group, a bcache or a datastore.
    Group { group: u64, uuid: String },
}

/// A physical or virtual block device.
#[derive(Clone, Debug)]
pub(crate) struct BlockDevice {
    pub(crate) id: u64,
    pub(crate) name: String,
    pub(crate) size: u64,
    pub(crate) block_size: u64,
    pub(crate) tags: Vec<String>,
    pub(crate) backing: DeviceBacking,
    /// The partition table's type and partitions.
    pub(crate) table: Option<(Cow<'static, str>, Vec<Partition>)>,
    pub(crate) formatted: FileSystemSlots,
}

impl BlockDevice {
    pub(crate) fn is_disk(&self) -> bool {
        matches!(self.backing, DeviceBacking::Disk { .. })
    }

    /// The disk's device path in the machine's OS.
    pub(crate) fn id_path(&self) -> &str {
        match &self.backing {
            DeviceBacking::Disk { id_path, .. } => id_path,
            DeviceBacking::Group { .. } => "",
        }
    }

    pub(crate) fn partitions(&self) -> &[Partition] {
        self.table
            .as_ref()
            .map_or(&[], |(_, partitions)| partitions)
    }

    /// The file system slots of the device and its partitions.
    fn all_file_system_slots(&mut self) -> impl Iterator<Item = &mut FileSystemSlots> {
        let partitions = self.table.iter_mut().flat_map(|(_, partitions)| partitions);
        std::iter::once(&mut self.formatted)
            .chain(partitions.map(|partition| &mut partition.formatted))
    }
}

/// A RAID, volume group, bcache or datastore.
#[derive(Clone, Debug)]
pub(crate) struct DeviceGroup {
    pub(crate) id: u64,
    pub(crate) uuid: String,
    pub(crate) name: String,
    pub(crate) kind: GroupKind,
}

/// The kinds of groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum GroupKind {
    /// A RAID with its level, such as `raid-1`.
    Raid(String),
    VolumeGroup,
    Bcache {
        cache_mode: String,
        cache_set: u64,
    },
    Vmfs,
}

/// A bcache cache set.
#[derive(Clone, Debug)]
pub(crate) struct CacheSet {
    pub(crate) id: u64,
}

/// A disk or partition, by ID.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Volume {
    Device(u64),
    Partition(u64),
}

/// The firmware type, which determines the required boot partitions.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Firmware {
    #[default]
    Uefi,
    /// A PC with a legacy BIOS.
    Bios,
    /// POWER, which has a partition of its own for the boot loader.
    Power,
    /// Another architecture without UEFI, which needs `/boot`.
    Other,
}

/// The storage of one machine.
#[derive(Clone, Debug, Default)]
pub(crate) struct Storage {
    /// Sorted by ID, which is creation order.
    pub(crate) devices: Vec<BlockDevice>,
    pub(crate) groups: Vec<DeviceGroup>,
    pub(crate) cache_sets: Vec<CacheSet>,
    /// File systems without a device, and whether each is an acquired copy.
    pub(crate) special: Vec<(FileSystem, bool)>,
    /// The disk that was chosen to boot from.
    pub(crate) chosen_boot_disk: Option<u64>,
    pub(crate) firmware: Firmware,
    /// The disk that is laid out for VMware ESXi.
    pub(crate) esxi: Option<EsxiLayout>,
}

/// The VMware ESXi layout of a disk.
#[derive(Clone, Debug)]
pub(crate) struct EsxiLayout {
    pub(crate) disk: u64,
    /// The image's partition count. A disk with fewer partitions no longer has the ESXi layout.
    pub(crate) partitions: usize,
    /// The number of the last partition that is reserved for ESXi and cannot be modified.
    pub(crate) last_fixed: u64,
}

/// Minimum size of an automatically selected boot disk, in bytes.
const MIN_BOOT_DISK_SIZE: u64 = 512 * 1024 * 1024;

impl Storage {
    pub(crate) fn disks(&self) -> impl Iterator<Item = &BlockDevice> {
        self.devices.iter().filter(|device| device.is_disk())
    }

    /// Returns the configured boot disk, or else the first disk that is large enough.
    pub(crate) fn boot_disk(&self) -> Option<&BlockDevice> {
        self.disks()
            .find(|disk| Some(disk.id) == self.chosen_boot_disk)
            .or_else(|| self.disks().find(|disk| disk.size >= MIN_BOOT_DISK_SIZE))
    }

    /// Rejects a file system directly on the boot disk, which needs room for the boot loader.
    pub(crate) fn check_boot_disk(&self, volume: Volume) -> Result<(), Reply> {
        match volume {
            Volume::Device(id) if self.is_boot_disk(id) => Err(Reply::model_error(
                "Cannot place filesystem directly on the boot disk. Create a partition on the boot disk first and then format the partition.",
            )),
            _ => Ok(()),
        }
    }

    /// Checks that the machine can be allocated. MAAS copies the file systems on allocation, and validates each copy.
    pub(crate) fn check_acquirable(&self) -> Result<(), Reply> {
        match self.boot_disk() {
            Some(disk)
                if disk
                    .formatted
                    .own
                    .as_ref()
                    .is_some_and(FileSystem::is_mountable) =>
            {
                self.check_boot_disk(Volume::Device(disk.id))
            }
            _ => Ok(()),
        }
    }

    /// Whether a partition belongs to VMware ESXi.
    pub(crate) fn is_esxi_partition(&self, id: u64) -> bool {
        self.esxi.as_ref().is_some_and(|esxi| {
            let partitions = self
                .device(esxi.disk)
                .map_or(&[][..], BlockDevice::partitions);
            let mut fixed = partitions
                .iter()
                .filter(|partition| partition.index <= esxi.last_fixed);
            partitions.len() >= esxi.partitions && fixed.any(|partition| partition.id == id)
        })
    }

    /// Names of block devices are unique in a machine.
    pub(crate) fn check_name(&self, name: &str, own: Option<u64>) -> Result<(), Reply> {
        let mut devices = self.devices.iter();
        if devices.any(|device| device.name == name && Some(device.id) != own) {
            return Err(Reply::model_error(
                "Block device with this Node config and Name already exists.",
            ));
        }
        Ok(())
    }

    /// Whether the group still has a member. MAAS finds groups through their members, whose disks may have been
    /// deleted.
    pub(crate) fn has_members(&self, group: &DeviceGroup) -> bool {
        let cache = match group.kind {
            GroupKind::Bcache { cache_set, .. } => {
                self.first_member(Membership::CacheSet(cache_set))
            }
            _ => None,
        };
        cache
            .or_else(|| self.first_member(Membership::Group(group.id)))
            .is_some()
    }

    /// The first member of a group or cache set.
    pub(crate) fn first_member(&self, of: Membership) -> Option<Volume> {
        self.members_with_sizes(of)
            .next()
            .map(|(volume, ..)| volume)
    }

    /// Removes the cache sets whose device was deleted or unformatted.
    pub(crate) fn prune_cache_sets(&mut self) {
        let sets = std::mem::take(&mut self.cache_sets);
        let has_device = |set: &CacheSet| self.first_member(Membership::CacheSet(set.id)).is_some();
        let kept = sets.into_iter().filter(has_device).collect();
        self.cache_sets = kept;
    }

    pub(crate) fn is_boot_disk(&self, id: u64) -> bool {
        self.boot_disk().is_some_and(|disk| disk.id == id)
    }

    /// The total size of all disks, in MB.
    pub(crate) fn total_megabytes(&self) -> f64 {
        #[allow(clippy::cast_precision_loss)]
        let bytes = self.disks().map(|disk| disk.size).sum::<u64>() as f64;
        bytes / 1e6
    }

    pub(crate) fn device(&self, id: u64) -> Option<&BlockDevice> {
        self.devices.iter().find(|device| device.id == id)
    }

    pub(crate) fn device_mut(&mut self, id: u64) -> Option<&mut BlockDevice> {
        self.devices.iter_mut().find(|device| device.id == id)
    }

    pub(crate) fn group(&self, id: u64) -> Option<&DeviceGroup> {
        self.groups.iter().find(|group| group.id == id)
    }

    pub(crate) fn file_system_slots_mut(&mut self, volume: Volume) -> Option<&mut FileSystemSlots> {
        match volume {
            Volume::Device(id) => self.device_mut(id).map(|device| &mut device.formatted),
            Volume::Partition(id) => self
                .devices
                .iter_mut()
                .flat_map(|device| device.table.iter_mut())
                .flat_map(|(_, partitions)| partitions)
                .find(|partition| partition.id == id)
                .map(|partition| &mut partition.formatted),
        }
    }

    /// Copies the mountable file systems on allocation, so that the owner can change them.
    pub(crate) fn acquire_file_systems(&mut self) {
        for formatted in self
            .devices
            .iter_mut()
            .flat_map(BlockDevice::all_file_system_slots)
        {
            formatted.acquired = formatted.own.clone().filter(FileSystem::is_mountable);
        }
        let own: Vec<_> = self
            .special
            .iter()
            .filter(|(_, acquired)| !acquired)
            .cloned()
            .collect();
        self.special
            .extend(own.into_iter().map(|(special, _)| (special, true)));
    }

    /// Discards the acquired file systems.
    pub(crate) fn release_file_systems(&mut self) {
        for formatted in self
            .devices
            .iter_mut()
            .flat_map(BlockDevice::all_file_system_slots)
        {
            formatted.acquired = None;
        }
        self.special.retain(|(_, acquired)| !acquired);
    }

    /// Removes all partitions, file systems and virtual devices.
    pub(crate) fn clear(&mut self) {
        self.devices.retain(BlockDevice::is_disk);
        for disk in &mut self.devices {
            disk.table = None;
            disk.formatted = FileSystemSlots::default();
        }
        self.groups.clear();
        self.cache_sets.clear();
        self.special.clear();
        self.esxi = None;
    }

    /// Removes all members from a group or cache set.
    pub(crate) fn remove_members(&mut self, part_of: Membership) {
        for formatted in self
            .devices
            .iter_mut()
            .flat_map(BlockDevice::all_file_system_slots)
        {
            if formatted
                .own
                .as_ref()
                .is_some_and(|own| own.part_of == Some(part_of))
            {
                formatted.own = None;
            }
        }
    }

    /// Formats a volume as a member of a group or cache set.
    pub(crate) fn add_member(
        &mut self,
        volume: Volume,
        fstype: &'static str,
        part_of: Membership,
        sequences: &mut Sequences,
    ) {
        if let Some(formatted) = self.file_system_slots_mut(volume) {
            let mut own = FileSystem::new(fstype, sequences.uuid());
            own.part_of = Some(part_of);
            formatted.own = Some(own);
        }
    }

    /// Removes a group with the devices it provides.
    pub(crate) fn remove_group(&mut self, id: u64) {
        self.remove_members(Membership::Group(id));
        self.groups.retain(|group| group.id != id);
        self.devices.retain(
            |device| !matches!(device.backing, DeviceBacking::Group { group, .. } if group == id),
        );
        self.prune_cache_sets();
    }

    /// The next partition number. Skips 1 if the boot loader needs it, and 4 on MBR, which is the extended partition.
    fn next_partition_number(&self, device: &BlockDevice) -> u64 {
        let last = device
            .partitions()
            .iter()
            .map(|partition| partition.index)
            .max();
        let is_mbr = device.table.as_ref().is_some_and(|(kind, _)| kind == "MBR");
        let boots = match self.firmware {
            Firmware::Power => self.is_boot_disk(device.id),
            Firmware::Bios => device.is_disk(),
            Firmware::Uefi | Firmware::Other => false,
        };
        match last.unwrap_or(0) + 1 {
            4 if is_mbr => 5,
            1 if !is_mbr && boots => 2,
            index => index,
        }
    }

    /// Removes a partition and renumbers the later ones. An empty partition table is removed too.
    pub(crate) fn remove_partition(&mut self, id: u64) {
        for device in &mut self.devices {
            let Some((_, partitions)) = &mut device.table else {
                continue;
            };
            if let Some(place) = partitions.iter().position(|partition| partition.id == id) {
                let index = partitions.remove(place).index;
                for partition in partitions.iter_mut().filter(|other| other.index > index) {
                    partition.index -= 1;
                }
            }
            if partitions.is_empty() {
                device.table = None;
            }
        }
        self.prune_cache_sets();
    }

    /// Adds an aligned partition. The size defaults to the largest that fits.
    pub(crate) fn add_partition(
        &mut self,
        device: u64,
        size: Option<u64>,
        bootable: Bootable,
        sequences: &mut Sequences,
    ) -> Option<u64> {
        let found = self.device(device)?;
        let index = self.next_partition_number(found);
        let free = size::max_partition_size(found, self.firmware);

        let device = self.device_mut(device)?;
        let partition = Partition {
            id: sequences.next("partition"),
            index,
            uuid: sequences.uuid(),
            size: size::align_down(size.unwrap_or(free)),
            bootable: bootable == Bootable::Yes,
            tags: Vec::new(),
            formatted: FileSystemSlots::default(),
        };
        let id = partition.id;
        device
            .table
            .get_or_insert_with(|| ("GPT".into(), Vec::new()))
            .1
            .push(partition);
        Some(id)
    }

    /// The size of the blocks of a group's first member.
    fn first_member_block_size(&self, group: u64) -> u64 {
        let member = self.first_member(Membership::Group(group));
        let device = member.and_then(|volume| self.device_of(volume));
        device.map_or(512, |device| device.block_size)
    }

    /// Returns a volume's block device. For a partition, returns the device that contains it.
    pub(crate) fn device_of(&self, volume: Volume) -> Option<&BlockDevice> {
        self.devices.iter().find(|device| match volume {
            Volume::Device(id) => device.id == id,
            Volume::Partition(id) => {
                let mut partitions = device.partitions().iter();
                partitions.any(|partition| partition.id == id)
            }
        })
    }

    /// Creates or updates the virtual device of a RAID, bcache or datastore.
    pub(crate) fn sync_virtual_device(&mut self, group: u64, sequences: &mut Sequences) {
        let Some(found) = self.group(group) else {
            return;
        };
        if found.kind == GroupKind::VolumeGroup {
            return;
        }

        let name = found.name.clone();
        let size = self.group_size(found);
        let block_size = match found.kind {
            GroupKind::Vmfs => 1024,
            // A bcache inherits the block size of its backing device.
            GroupKind::Bcache { .. } => self.first_member_block_size(group),
            _ => 512,
        };

        let virtual_devices = self.devices.iter_mut().find(
            |device| matches!(device.backing, DeviceBacking::Group { group: of, .. } if of == group),
        );
        if let Some(device) = virtual_devices {
            device.name = name;
            device.size = size;
            device.block_size = block_size;
            return;
        }

        self.devices.push(BlockDevice {
            id: sequences.next("blockdevice"),
            name,
            size,
            block_size,
            tags: Vec::new(),
            backing: DeviceBacking::Group {
                group,
                uuid: sequences.uuid(),
            },
            table: None,
            formatted: FileSystemSlots::default(),
        });
    }
}
