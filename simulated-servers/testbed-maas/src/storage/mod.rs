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

/// File systems that can be mounted; the others make a device a part of something.
pub(crate) const MOUNTABLE: [&str; 10] = [
    "fat32", "vfat", "ext2", "ext4", "xfs", "btrfs", "swap", "ramfs", "tmpfs", "zfsroot",
];

/// What a disk or partition was formatted with.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct FileSystem {
    pub(crate) fstype: Cow<'static, str>,
    pub(crate) label: Option<String>,
    pub(crate) uuid: String,
    pub(crate) mount_point: Option<String>,
    pub(crate) mount_options: Option<String>,
    /// What the device is a part of.
    #[serde(skip)]
    pub(crate) part_of: Option<PartOf>,
}

/// What a device can be a part of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum PartOf {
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
        MOUNTABLE.contains(&&*self.fstype)
    }
}

/// The file systems of one disk or partition: the machine's own, and the one its user has while the machine is in use.
#[derive(Clone, Debug, Default)]
pub(crate) struct Formatted {
    pub(crate) own: Option<FileSystem>,
    pub(crate) acquired: Option<FileSystem>,
}

impl Formatted {
    /// The one that counts now.
    pub(crate) fn current(&self, in_use: bool) -> Option<&FileSystem> {
        if !in_use {
            return self.own.as_ref();
        }
        self.acquired
            .as_ref()
            .or_else(|| self.own.as_ref().filter(|own| !own.is_mountable()))
    }

    /// Where the one is kept that a volume is formatted with now.
    pub(crate) fn new_slot(&mut self, in_use: bool) -> &mut Option<FileSystem> {
        if in_use {
            &mut self.acquired
        } else {
            &mut self.own
        }
    }

    /// Where the one that counts now is kept.
    pub(crate) fn slot(&mut self, in_use: bool) -> &mut Option<FileSystem> {
        if in_use
            && (self.acquired.is_some() || self.own.as_ref().is_none_or(FileSystem::is_mountable))
        {
            &mut self.acquired
        } else {
            &mut self.own
        }
    }
}

/// A partition.
#[derive(Clone, Debug)]
pub(crate) struct Partition {
    pub(crate) id: u64,
    /// Its number in the table, which it keeps when the table changes its kind.
    pub(crate) index: u64,
    pub(crate) uuid: String,
    pub(crate) size: u64,
    pub(crate) bootable: bool,
    pub(crate) tags: Vec<String>,
    pub(crate) formatted: Formatted,
}

/// What stands behind a block device.
#[derive(Clone, Debug)]
pub(crate) enum Backing {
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

/// A disk, or what looks like one.
#[derive(Clone, Debug)]
pub(crate) struct BlockDevice {
    pub(crate) id: u64,
    pub(crate) name: String,
    pub(crate) size: u64,
    pub(crate) block_size: u64,
    pub(crate) tags: Vec<String>,
    pub(crate) backing: Backing,
    /// The partition table: its kind and what it holds.
    pub(crate) table: Option<(Cow<'static, str>, Vec<Partition>)>,
    pub(crate) formatted: Formatted,
}

impl BlockDevice {
    pub(crate) fn is_disk(&self) -> bool {
        matches!(self.backing, Backing::Disk { .. })
    }

    /// Where the system of the machine finds the disk.
    pub(crate) fn id_path(&self) -> &str {
        match &self.backing {
            Backing::Disk { id_path, .. } => id_path,
            Backing::Group { .. } => "",
        }
    }

    pub(crate) fn partitions(&self) -> &[Partition] {
        self.table
            .as_ref()
            .map_or(&[], |(_, partitions)| partitions)
    }

    /// Everything on it that can be formatted: itself and its partitions.
    fn all_formatted(&mut self) -> impl Iterator<Item = &mut Formatted> {
        let partitions = self.table.iter_mut().flat_map(|(_, partitions)| partitions);
        std::iter::once(&mut self.formatted)
            .chain(partitions.map(|partition| &mut partition.formatted))
    }
}

/// What several devices are put together to.
#[derive(Clone, Debug)]
pub(crate) struct Group {
    pub(crate) id: u64,
    pub(crate) uuid: String,
    pub(crate) name: String,
    pub(crate) kind: GroupKind,
}

/// The kinds of groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum GroupKind {
    /// With its level, such as `raid-1`.
    Raid(String),
    VolumeGroup,
    Bcache {
        cache_mode: String,
        cache_set: u64,
    },
    Vmfs,
}

/// A device that caches for bcaches.
#[derive(Clone, Debug)]
pub(crate) struct CacheSet {
    pub(crate) id: u64,
}

/// A disk or partition, by its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Volume {
    Device(u64),
    Partition(u64),
}

/// What the firmware of a machine needs on its disks.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Firmware {
    #[default]
    Uefi,
    /// A PC that boots as PCs did before UEFI.
    Bios,
    /// POWER, which has a partition of its own for the boot loader.
    Power,
    /// Another architecture without UEFI, which needs `/boot`.
    Other,
}

/// The storage of one machine.
#[derive(Clone, Debug, Default)]
pub(crate) struct Storage {
    /// By number, which is the order in which they were found or made.
    pub(crate) devices: Vec<BlockDevice>,
    pub(crate) groups: Vec<Group>,
    pub(crate) cache_sets: Vec<CacheSet>,
    /// File systems without a device, and whether they are the user's.
    pub(crate) special: Vec<(FileSystem, bool)>,
    /// The disk that was chosen to boot from.
    pub(crate) chosen_boot_disk: Option<u64>,
    pub(crate) firmware: Firmware,
    /// The disk that is laid out for VMware ESXi.
    pub(crate) esxi: Option<Esxi>,
}

/// What VMware ESXi needs on its disk.
#[derive(Clone, Debug)]
pub(crate) struct Esxi {
    pub(crate) disk: u64,
    /// How many partitions its image has; with fewer the disk is no longer laid out for it.
    pub(crate) partitions: usize,
    /// The number of the last partition that must stay as it is.
    pub(crate) last_fixed: u64,
}

/// A disk must be as large as this to be taken for the boot disk unasked.
const SMALLEST_BOOT_DISK: u64 = 512 * 1024 * 1024;

impl Storage {
    pub(crate) fn disks(&self) -> impl Iterator<Item = &BlockDevice> {
        self.devices.iter().filter(|device| device.is_disk())
    }

    /// The disk it boots from: the chosen one, or else the first that is large enough.
    pub(crate) fn boot_disk(&self) -> Option<&BlockDevice> {
        self.disks()
            .find(|disk| Some(disk.id) == self.chosen_boot_disk)
            .or_else(|| self.disks().find(|disk| disk.size >= SMALLEST_BOOT_DISK))
    }

    /// Refuses a file system directly on the boot disk, which needs room for the boot loader.
    pub(crate) fn check_boot_disk(&self, volume: Volume) -> Result<(), Reply> {
        match volume {
            Volume::Device(id) if self.is_boot_disk(id) => Err(Reply::model_error(
                "Cannot place filesystem directly on the boot disk. Create a partition on the boot disk first and then format the partition.",
            )),
            _ => Ok(()),
        }
    }

    /// Whether a user can have the machine: the file systems are copied for the user, and each copy is checked.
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
    pub(crate) fn is_of_esxi(&self, id: u64) -> bool {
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

    /// Whether MAAS still finds the group: it does so by its members, which may be gone with their disk.
    pub(crate) fn is_found(&self, group: &Group) -> bool {
        let cache = match group.kind {
            GroupKind::Bcache { cache_set, .. } => self.member(PartOf::CacheSet(cache_set)),
            _ => None,
        };
        cache
            .or_else(|| self.member(PartOf::Group(group.id)))
            .is_some()
    }

    /// The first member of a group or cache set.
    pub(crate) fn member(&self, of: PartOf) -> Option<Volume> {
        self.parts(of).next().map(|(volume, ..)| volume)
    }

    /// Forgets the cache sets whose device is gone or was unformatted.
    pub(crate) fn forget_cache_sets(&mut self) {
        let sets = std::mem::take(&mut self.cache_sets);
        let has_device = |set: &CacheSet| self.member(PartOf::CacheSet(set.id)).is_some();
        let kept = sets.into_iter().filter(has_device).collect();
        self.cache_sets = kept;
    }

    pub(crate) fn is_boot_disk(&self, id: u64) -> bool {
        self.boot_disk().is_some_and(|disk| disk.id == id)
    }

    /// All disks together in MB.
    pub(crate) fn megabytes(&self) -> f64 {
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

    pub(crate) fn group(&self, id: u64) -> Option<&Group> {
        self.groups.iter().find(|group| group.id == id)
    }

    pub(crate) fn formatted_mut(&mut self, volume: Volume) -> Option<&mut Formatted> {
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

    /// The machine gets a user, who may format what the machine's own configuration mounts.
    pub(crate) fn acquire(&mut self) {
        for formatted in self.devices.iter_mut().flat_map(BlockDevice::all_formatted) {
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

    /// What the user formatted is gone.
    pub(crate) fn release(&mut self) {
        for formatted in self.devices.iter_mut().flat_map(BlockDevice::all_formatted) {
            formatted.acquired = None;
        }
        self.special.retain(|(_, acquired)| !acquired);
    }

    /// Every disk blank again.
    pub(crate) fn clear(&mut self) {
        self.devices.retain(BlockDevice::is_disk);
        for disk in &mut self.devices {
            disk.table = None;
            disk.formatted = Formatted::default();
        }
        self.groups.clear();
        self.cache_sets.clear();
        self.special.clear();
        self.esxi = None;
    }

    /// Takes the volumes out of what they are a part of.
    pub(crate) fn free(&mut self, part_of: PartOf) {
        for formatted in self.devices.iter_mut().flat_map(BlockDevice::all_formatted) {
            if formatted
                .own
                .as_ref()
                .is_some_and(|own| own.part_of == Some(part_of))
            {
                formatted.own = None;
            }
        }
    }

    /// Formats a volume as a part of something.
    pub(crate) fn join(
        &mut self,
        volume: Volume,
        fstype: &'static str,
        part_of: PartOf,
        sequences: &mut Sequences,
    ) {
        if let Some(formatted) = self.formatted_mut(volume) {
            let mut own = FileSystem::new(fstype, sequences.uuid());
            own.part_of = Some(part_of);
            formatted.own = Some(own);
        }
    }

    /// Removes a group with the devices it provides.
    pub(crate) fn remove_group(&mut self, id: u64) {
        self.free(PartOf::Group(id));
        self.groups.retain(|group| group.id != id);
        self.devices.retain(
            |device| !matches!(device.backing, Backing::Group { group, .. } if group == id),
        );
        self.forget_cache_sets();
    }

    /// The number that a new partition of a device gets: the first ones can be left to the boot loader, and the fourth of an MBR holds the others.
    fn next_index(&self, device: &BlockDevice) -> u64 {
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

    /// Removes a partition. Those after it move up, and with the last one the table goes.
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
        self.forget_cache_sets();
    }

    /// Adds a partition, as large as wanted or as there is room for, aligned.
    pub(crate) fn add_partition(
        &mut self,
        device: u64,
        size: Option<u64>,
        bootable: bool,
        sequences: &mut Sequences,
    ) -> Option<u64> {
        let found = self.device(device)?;
        let (index, free) = (
            self.next_index(found),
            size::largest_partition(found, self.firmware),
        );
        let device = self.device_mut(device)?;
        let partition = Partition {
            id: sequences.next("partition"),
            index,
            uuid: sequences.uuid(),
            size: size::aligned(size.unwrap_or(free)),
            bootable,
            tags: Vec::new(),
            formatted: Formatted::default(),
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
    fn block_size_below(&self, group: u64) -> u64 {
        let member = self.member(PartOf::Group(group));
        let device = member.and_then(|volume| self.device_of(volume));
        device.map_or(512, |device| device.block_size)
    }

    /// The device that a volume is, or is on.
    pub(crate) fn device_of(&self, volume: Volume) -> Option<&BlockDevice> {
        self.devices.iter().find(|device| match volume {
            Volume::Device(id) => device.id == id,
            Volume::Partition(id) => {
                let mut partitions = device.partitions().iter();
                partitions.any(|partition| partition.id == id)
            }
        })
    }

    /// Makes the device that a RAID, bcache or datastore provides, or fits it to its group.
    pub(crate) fn provide_device(&mut self, group: u64, sequences: &mut Sequences) {
        let Some(found) = self.group(group) else {
            return;
        };
        if found.kind == GroupKind::VolumeGroup {
            return;
        }
        let (name, size) = (found.name.clone(), self.group_size(found));
        let block_size = match found.kind {
            GroupKind::Vmfs => 1024,
            // It has the blocks of the device behind it.
            GroupKind::Bcache { .. } => self.block_size_below(group),
            _ => 512,
        };
        let provided = self.devices.iter_mut().find(
            |device| matches!(device.backing, Backing::Group { group: of, .. } if of == group),
        );
        if let Some(device) = provided {
            (device.name, device.size, device.block_size) = (name, size, block_size);
            return;
        }
        self.devices.push(BlockDevice {
            id: sequences.next("blockdevice"),
            name,
            size,
            block_size,
            tags: Vec::new(),
            backing: Backing::Group {
                group,
                uuid: sequences.uuid(),
            },
            table: None,
            formatted: Formatted::default(),
        });
    }
}
