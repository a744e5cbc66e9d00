//! Storage configuration: the current state, the desired state, and the steps between them.

mod capacity;
mod choice;
mod concurrent_changes;
mod device;
mod execute;
mod inherit;
mod steps;
mod wanted;

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::Error;

use self::device::{ALIGNMENT, Device, Kind};
pub(super) use self::execute::Action;
use super::{
    BcacheDescription, DiskDescription, FilesystemDescription, MachineDescription,
    PartitionDescription, RaidDescription, VolumeDescription, VolumeGroupDescription,
    seen::Component,
};
use crate::{
    Bcache, BlockDevice, CacheSet, Client, Filesystem, Machine, Partition, Raid, StorageDevice,
    VolumeGroup,
};

/// Filesystem types that only mark a device as a member of another.
const MEMBER_FSTYPES: [&str; 7] = [
    "lvm-pv",
    "raid",
    "raid-spare",
    "bcache-cache",
    "bcache-backing",
    "vmfs6",
    "vmfs7",
];

fn non_empty_string(text: Option<&str>) -> Option<String> {
    text.filter(|text| !text.is_empty()).map(str::to_owned)
}

fn describe_filesystem(filesystem: Option<&Filesystem>) -> Option<FilesystemDescription> {
    let filesystem = filesystem.filter(|found| !MEMBER_FSTYPES.contains(&found.fstype.as_str()))?;
    Some(FilesystemDescription {
        fstype: filesystem.fstype.clone(),
        label: non_empty_string(filesystem.label.as_deref()),
        mount_point: non_empty_string(filesystem.mount_point.as_deref()),
        mount_options: non_empty_string(filesystem.mount_options.as_deref()),
        ..FilesystemDescription::default()
    })
}

/// All devices of a machine by name.
#[derive(Clone, Debug)]
pub(super) struct Storage {
    devices: BTreeMap<String, Device>,
    disks: Vec<BlockDevice>,
    boot_disk: Option<String>,
    /// The space that MAAS reserves on each disk, in bytes.
    reserved: u64,
    /// The mount points of special filesystems.
    mount_points: Vec<String>,
    /// The devices that a partly applied plan deletes.
    pending_deletions: BTreeSet<Component>,
    /// In a rollback, the components and the tags that each device had before the failed change.
    earlier_tags: BTreeMap<String, (Vec<Component>, Vec<String>)>,
}

fn cache_set_name(device: &str) -> String {
    format!("the cache on {device}")
}

/// The space for the partition table and the firmware's boot partition.
fn reserved_bytes(machine: &Machine) -> u64 {
    const MIB: u64 = 1024 * 1024;
    let is_uefi = machine.bios_boot_method.as_deref() == Some("uefi");
    let boot = match machine.architecture.split('/').next() {
        Some("ppc64el") => 8 * MIB,
        Some("amd64") if !is_uefi => MIB,
        _ => 0,
    };
    5 * MIB + boot
}

/// Sorts block devices and their partitions, which MAAS returns in no particular order.
fn sorted_by_id(devices: &[BlockDevice]) -> Vec<BlockDevice> {
    let mut devices = devices.to_vec();
    devices.sort_unstable_by_key(|device| device.id);
    for device in &mut devices {
        let place = |partition: &Partition| (partition.number().unwrap_or(u32::MAX), partition.id);
        device.partitions.sort_by_key(place);
    }
    devices
}

/// Resolves the names of a device's members.
struct MemberNames<'a>(&'a [BlockDevice]);

impl MemberNames<'_> {
    fn name_of(&self, device: &StorageDevice) -> String {
        match device {
            StorageDevice::BlockDevice(device) => device.name.clone(),
            // Use the position, because the number in the path may count a boot loader partition that MAAS adds.
            StorageDevice::Partition(partition) => self
                .0
                .iter()
                .find_map(|disk| {
                    let mut partitions = disk.partitions.iter();
                    let index = partitions.position(|known| known.id == partition.id)?;
                    Some(format!("{}-part{}", disk.name, index + 1))
                })
                .unwrap_or_default(),
        }
    }

    fn names_of(&self, devices: &[StorageDevice]) -> BTreeSet<String> {
        devices.iter().map(|device| self.name_of(device)).collect()
    }

    fn name_or_empty(&self, device: Option<&StorageDevice>) -> String {
        device
            .map(|device| self.name_of(device))
            .unwrap_or_default()
    }
}

impl Storage {
    pub(super) async fn read(client: &Client, machine: &Machine) -> Result<Self, Error> {
        let system_id = machine.system_id.as_str();
        // The machine response lists these devices without their members.
        let mut groups = Vec::new();
        if !machine.volume_groups.is_empty() {
            groups = client.volume_groups(system_id).list().await?.complete()?;
        }
        let mut raids = Vec::new();
        if !machine.raids.is_empty() {
            raids = client.raids(system_id).list().await?.complete()?;
        }
        let mut bcaches = Vec::new();
        let mut caches = Vec::new();
        if !machine.bcaches.is_empty() || !machine.cache_sets.is_empty() {
            bcaches = client.bcaches(system_id).list().await?.complete()?;
            caches = client.cache_sets(system_id).list().await?.complete()?;
        }
        Ok(Self::new(machine, &groups, &raids, &bcaches, &caches))
    }

    fn new(
        machine: &Machine,
        groups: &[VolumeGroup],
        raids: &[Raid],
        bcaches: &[Bcache],
        caches: &[CacheSet],
    ) -> Self {
        let disks = sorted_by_id(&machine.blockdevice_set);
        let names = MemberNames(&disks);

        let mut devices = BTreeMap::new();
        for disk in &disks {
            if disk.kind == crate::BlockDeviceType::Physical {
                let device = Device {
                    kind: Kind::Disk,
                    filesystem: describe_filesystem(disk.filesystem.as_ref()),
                    id: disk.id,
                    block_device: disk.id,
                    size: disk.size,
                };
                devices.insert(disk.name.clone(), device);
            }

            for (index, partition) in disk.partitions.iter().enumerate() {
                let kind = Kind::Partition {
                    disk: disk.name.clone(),
                    index,
                    size: Some(partition.size),
                    bootable: partition.bootable,
                };
                let device = Device {
                    kind,
                    filesystem: describe_filesystem(partition.filesystem.as_ref()),
                    id: partition.id,
                    block_device: disk.id,
                    size: partition.size,
                };
                devices.insert(format!("{}-part{}", disk.name, index + 1), device);
            }
        }

        // The filesystem of a composite device is on its virtual block device.
        let mut add = |name: &str, kind, id, carrier: Option<&BlockDevice>, size| {
            let carrier = carrier.map_or(0, |device| device.id);
            let found = disks.iter().find(|disk| disk.id == carrier);
            let device = Device {
                kind,
                filesystem: describe_filesystem(found.and_then(|disk| disk.filesystem.as_ref())),
                id,
                block_device: carrier,
                size,
            };
            devices.insert(name.to_owned(), device);
        };

        for group in groups {
            let members = names.names_of(&group.devices);
            let kind = Kind::VolumeGroup { devices: members };
            add(&group.name, kind, group.id, None, group.size);
            for volume in &group.logical_volumes {
                let kind = Kind::Volume {
                    group: group.name.clone(),
                    size: Some(volume.size),
                };
                add(&volume.name, kind, volume.id, Some(volume), volume.size);
            }
        }

        for raid in raids {
            let kind = Kind::Raid {
                level: raid.level.clone(),
                devices: names.names_of(&raid.devices),
                spares: names.names_of(&raid.spare_devices),
            };
            let carrier = raid.virtual_device.as_ref();
            add(&raid.name, kind, raid.id, carrier, raid.size);
        }

        for cache in caches {
            let device = names.name_or_empty(cache.cache_device.as_ref());
            let name = cache_set_name(&device);
            add(&name, Kind::CacheSet { device }, cache.id, None, 0);
        }

        for bcache in bcaches {
            let set = bcache.cache_set.as_ref();
            let set = set.and_then(|set| caches.iter().find(|known| known.id == set.id));
            let cache = names.name_or_empty(set.and_then(|set| set.cache_device.as_ref()));
            let kind = Kind::Bcache {
                backing: names.name_or_empty(bcache.backing_device.as_ref()),
                cache: cache_set_name(&cache),
                mode: bcache.cache_mode.clone().unwrap_or_default(),
            };
            let carrier = bcache.virtual_device.as_ref();
            add(&bcache.name, kind, bcache.id, carrier, bcache.size);
        }

        let special = machine.special_filesystems.iter();
        Self {
            devices,
            boot_disk: machine.boot_disk.as_ref().map(|disk| disk.name.clone()),
            reserved: reserved_bytes(machine),
            mount_points: special
                .filter_map(|found| non_empty_string(found.mount_point.as_deref()))
                .collect(),
            pending_deletions: BTreeSet::new(),
            earlier_tags: BTreeMap::new(),
            disks,
        }
    }

    /// Returns the disks that a deployment wipes: every disk that MAAS knows.
    pub(super) fn disks_wiped_on_deploy(&self) -> Vec<String> {
        let disks = self.devices.iter();
        disks
            .filter(|(_, device)| device.kind == Kind::Disk)
            .map(|(name, _)| name.clone())
            .collect()
    }

    /// Adds the current storage configuration to a description.
    pub(super) fn add_to_description(&self, description: &mut MachineDescription) {
        let list = |names: &BTreeSet<String>| names.iter().cloned().collect::<Vec<_>>();
        let mut disks = Vec::new();
        for (name, device) in &self.devices {
            let filesystem = device.filesystem.clone();
            match &device.kind {
                Kind::Disk => disks.push(DiskDescription {
                    name: name.clone(),
                    identity: self.unique_disk_identity(name),
                    boot: Some(name) == self.boot_disk.as_ref(),
                    partitions: self.describe_partitions(name),
                    filesystem,
                    ..DiskDescription::default()
                }),
                Kind::Raid {
                    level,
                    devices,
                    spares,
                } => description.raids.push(RaidDescription {
                    name: name.clone(),
                    level: level.clone(),
                    devices: list(devices),
                    spare_devices: list(spares),
                    filesystem,
                    ..RaidDescription::default()
                }),
                Kind::VolumeGroup { devices } => {
                    description.volume_groups.push(VolumeGroupDescription {
                        name: name.clone(),
                        devices: list(devices),
                        volumes: self.describe_volumes(name),
                        ..VolumeGroupDescription::default()
                    });
                }
                Kind::Bcache {
                    backing,
                    cache,
                    mode,
                } => description.bcaches.push(BcacheDescription {
                    name: name.clone(),
                    backing_device: backing.clone(),
                    cache_device: match self.devices.get(cache).map(|set| &set.kind) {
                        Some(Kind::CacheSet { device }) => device.clone(),
                        _ => String::new(),
                    },
                    cache_mode: Some(mode.clone()),
                    filesystem,
                    ..BcacheDescription::default()
                }),
                Kind::Partition { .. } | Kind::Volume { .. } | Kind::CacheSet { .. } => {}
            }
        }

        description.disks = Some(disks);
    }

    fn unique_disk_identity(&self, name: &str) -> Option<String> {
        let disk = self.disks.iter().find(|disk| disk.name == name)?;
        let identity = disk.identity()?;
        // An identity that two disks share is useless.
        let is_single = identity.find(&self.disks).is_ok();
        is_single.then(|| identity.to_string())
    }

    fn describe_partitions(&self, name: &str) -> Vec<PartitionDescription> {
        let mut found: Vec<_> = self
            .devices
            .values()
            .filter_map(|device| match &device.kind {
                Kind::Partition {
                    disk,
                    index,
                    bootable,
                    ..
                } if disk == name => Some((index, bootable, device)),
                _ => None,
            })
            .collect();
        found.sort_by_key(|(index, ..)| **index);
        let count = found.len();
        let is_full = self.free_bytes(name) < ALIGNMENT;
        let partitions = found.into_iter().map(|(index, bootable, device)| {
            let fills = is_full && index + 1 == count;
            PartitionDescription {
                size: (!fills).then_some(device.size),
                bootable: *bootable,
                filesystem: device.filesystem.clone(),
                ..PartitionDescription::default()
            }
        });
        partitions.collect()
    }

    fn describe_volumes(&self, name: &str) -> Vec<VolumeDescription> {
        let found: Vec<_> = self
            .devices
            .iter()
            .filter(
                |(_, device)| matches!(&device.kind, Kind::Volume { group, .. } if group == name),
            )
            .collect();
        let count = found.len();
        let is_full = self.free_bytes(name) < ALIGNMENT;
        let fills = |index: usize| is_full && index + 1 == count;
        let volumes = found.into_iter().enumerate();
        let volumes = volumes.map(|(index, (volume, device))| VolumeDescription {
            name: volume
                .strip_prefix(&format!("{name}-"))
                .unwrap_or(volume)
                .to_owned(),
            size: (!fills(index)).then_some(device.size),
            filesystem: device.filesystem.clone(),
            ..VolumeDescription::default()
        });
        volumes.collect()
    }
}
