//! MAAS requests that change storage devices.

use std::collections::BTreeSet;

use sdk_transport::Error;

use super::{
    Storage,
    device::{Device, Kind},
};
use crate::{
    BcacheOptions, CacheSetOptions, Client, CreateLogicalVolume, CreatePartition, CreateRaid,
    CreateVolumeGroup, Filesystem,
    description::{
        FilesystemDescription,
        seen::{Thing, Written, of_filesystem},
    },
    filesystem::FormatOptions,
};

/// A change to a storage device.
#[derive(Clone, Debug)]
pub(in crate::description) enum Act {
    Unmount,
    Unformat,
    Delete,
    Create(Kind),
    Format(FilesystemDescription),
    Mount(FilesystemDescription),
    BootFrom,
}

impl Storage {
    /// Sends the request, and records a created device under its name.
    pub(in crate::description) async fn execute(
        &mut self,
        client: &Client,
        system_id: &str,
        name: &str,
        act: &Act,
    ) -> Result<Written, Error> {
        let around = |device: &Device| {
            let below = device.kind.below().into_iter();
            below.flat_map(|below| self.device_stack(below)).collect()
        };
        if let Act::Create(kind) = act {
            let (device, filesystem) = self.create(client, system_id, name, kind).await?;
            let things = device.things().into_iter();
            let written = Written {
                things: things.map(|it| state(it, filesystem.as_ref())).collect(),
                around: around(&device),
            };
            self.devices.insert(name.to_owned(), device);
            return Ok(written);
        }
        let Some(device) = self.devices.get(name) else {
            return Err(Error::invalid_input(format!(
                "storage device \"{name}\" not found"
            )));
        };
        let (id, carrier) = (device.id, device.block_device);
        let partitions = client.partitions(system_id, carrier);
        let devices = client.block_devices(system_id);
        if let Act::Delete = act {
            match &device.kind {
                Kind::Partition { .. } => partitions.delete(id).await?,
                Kind::Raid { .. } => client.raids(system_id).delete(id).await?,
                Kind::VolumeGroup { .. } => client.volume_groups(system_id).delete(id).await?,
                Kind::CacheSet { .. } => client.cache_sets(system_id).delete(id).await?,
                Kind::Bcache { .. } => client.bcaches(system_id).delete(id).await?,
                Kind::Disk | Kind::Volume { .. } => devices.delete(carrier).await?,
            };
            let written = Written {
                things: device.things().into_iter().map(|it| (it, None)).collect(),
                around: around(device),
            };
            self.devices.remove(name);
            return Ok(written);
        }
        if let Act::BootFrom = act {
            devices.set_boot_disk(carrier).await?;
            return Ok(Written::one(Thing::BootDisk, Some(carrier.to_string())));
        }
        let (thing, filesystem) = if matches!(device.kind, Kind::Partition { .. }) {
            let changed = match act {
                Act::Unmount => partitions.unmount(id).await?,
                Act::Format(new) => {
                    partitions
                        .format(id, &new.fstype, &format_options(new))
                        .await?
                }
                Act::Mount(at) => {
                    let options = at.mount_options.as_deref();
                    partitions.mount(id, mount_point(at), options).await?
                }
                _ => partitions.unformat(id).await?,
            };
            (Thing::Partition(id), changed.filesystem)
        } else {
            let changed = match act {
                Act::Unmount => devices.unmount(carrier).await?,
                Act::Format(new) => {
                    devices
                        .format(carrier, &new.fstype, &format_options(new))
                        .await?
                }
                Act::Mount(at) => {
                    let options = at.mount_options.as_deref();
                    devices.mount(carrier, mount_point(at), options).await?
                }
                _ => devices.unformat(carrier).await?,
            };
            (Thing::Device(carrier), changed.filesystem)
        };
        let (thing, state) = state(thing, filesystem.as_ref());
        Ok(Written::one(thing, state))
    }

    async fn create(
        &self,
        client: &Client,
        system_id: &str,
        name: &str,
        kind: &Kind,
    ) -> Result<(Device, Option<Filesystem>), Error> {
        let mut filesystem = None;
        let id = |name: &String| self.devices.get(name).map_or(0, |device| device.id);
        let (id, block_device) = match kind {
            Kind::Disk => return Err(Error::invalid_input(format!("disk \"{name}\" not found"))),
            Kind::Partition {
                disk,
                size,
                bootable,
                ..
            } => {
                let disk = self.devices.get(disk).map_or(0, |disk| disk.block_device);
                let mut options = CreatePartition::new().bootable(*bootable);
                options.size = *size;
                let made = client.partitions(system_id, disk).create(&options).await?;
                (made.id, disk)
            }
            Kind::Raid {
                level,
                devices,
                spares,
            } => {
                let (devices, spares) = (self.numbers(devices), self.numbers(spares));
                let mut options = CreateRaid::new().name(name);
                options.block_devices = non_empty(devices.0);
                options.partitions = non_empty(devices.1);
                options.spare_devices = non_empty(spares.0);
                options.spare_partitions = non_empty(spares.1);
                let made = client
                    .raids(system_id)
                    .create(level.clone(), &options)
                    .await?;
                let carrier = made.virtual_device.unwrap_or_default();
                filesystem = carrier.filesystem;
                (made.id, carrier.id)
            }
            Kind::VolumeGroup { devices } => {
                let devices = self.numbers(devices);
                let mut options = CreateVolumeGroup::new();
                options.block_devices = non_empty(devices.0);
                options.partitions = non_empty(devices.1);
                let made = client
                    .volume_groups(system_id)
                    .create(name, &options)
                    .await?;
                (made.id, 0)
            }
            Kind::Volume { group, size } => {
                let short = name.strip_prefix(&format!("{group}-")).unwrap_or(name);
                let mut options = CreateLogicalVolume::new();
                options.size = *size;
                let groups = client.volume_groups(system_id);
                let made = groups
                    .create_logical_volume(id(group), short, &options)
                    .await?;
                (made.id, made.id)
            }
            Kind::CacheSet { device } => {
                let (device, partition) = self.number(device);
                let mut options = CacheSetOptions::new();
                options.cache_device = device;
                options.cache_partition = partition;
                let made = client.cache_sets(system_id).create(&options).await?;
                (made.id, 0)
            }
            Kind::Bcache {
                backing,
                cache,
                mode,
            } => {
                let (device, partition) = self.number(backing);
                let mut options = BcacheOptions::new().name(name).cache_set(id(cache));
                options.backing_device = device;
                options.backing_partition = partition;
                options.cache_mode = Some(mode.clone());
                let made = client.bcaches(system_id).create(&options).await?;
                let carrier = made.virtual_device.unwrap_or_default();
                filesystem = carrier.filesystem;
                (made.id, carrier.id)
            }
        };
        let device = Device {
            id,
            block_device,
            ..Device::new(kind.clone(), None)
        };
        Ok((device, filesystem))
    }

    /// Returns a device's ID, as (block device ID, partition ID).
    fn number(&self, name: &str) -> (Option<i64>, Option<i64>) {
        match self.devices.get(name) {
            Some(device) if matches!(device.kind, Kind::Partition { .. }) => {
                (None, Some(device.id))
            }
            Some(device) => (Some(device.block_device), None),
            None => (None, None),
        }
    }

    /// Returns the IDs of these devices, as (block device IDs, partition IDs).
    fn numbers(&self, names: &BTreeSet<String>) -> (Vec<i64>, Vec<i64>) {
        let numbers = || names.iter().map(|name| self.number(name));
        (
            numbers().filter_map(|(device, _)| device).collect(),
            numbers().filter_map(|(_, partition)| partition).collect(),
        )
    }
}

fn format_options(filesystem: &FilesystemDescription) -> FormatOptions {
    let mut options = FormatOptions::new();
    options.label.clone_from(&filesystem.label);
    options
}

fn mount_point(filesystem: &FilesystemDescription) -> &str {
    filesystem.mount_point.as_deref().unwrap_or_default()
}

/// Returns the state of a device with this filesystem. A group of devices has no filesystem of its own.
fn state(thing: Thing, filesystem: Option<&Filesystem>) -> (Thing, Option<String>) {
    let state = match thing {
        Thing::Group(_) => String::new(),
        _ => of_filesystem(filesystem),
    };
    (thing, Some(state))
}

fn non_empty(numbers: Vec<i64>) -> Option<Vec<i64>> {
    Some(numbers).filter(|numbers| !numbers.is_empty())
}
