//! MAAS requests that change storage devices.

use std::collections::BTreeSet;

use sdk_transport::Error;

use super::{
    Storage,
    device::{Device, Kind},
};
use crate::{
    BcacheOptions, CacheMode, CacheSetOptions, Client, CreateLogicalVolume, CreatePartition,
    CreateRaid, CreateVolumeGroup, Filesystem,
    description::{
        FilesystemDescription,
        seen::{Component, WriteEffect, filesystem_fingerprint},
    },
    filesystem::FormatOptions,
};

/// A change to a storage device.
#[derive(Clone, Debug)]
pub(in crate::description) enum Action {
    Unmount,
    Unformat,
    Delete,
    Create(Kind),
    Format(FilesystemDescription),
    Mount(FilesystemDescription),
    BootFrom,
    CacheMode(CacheMode),
    AddTag(String),
}

impl Storage {
    /// Sends the request, and records a created device under its name.
    pub(in crate::description) async fn execute(
        &mut self,
        client: &Client,
        system_id: &str,
        name: &str,
        action: &Action,
    ) -> Result<WriteEffect, Error> {
        let side_effects = |device: &Device| {
            let below = device.kind.parent_names().into_iter();
            below
                .flat_map(|below| self.device_and_ancestors(below))
                .collect()
        };

        if let Action::Create(kind) = action {
            let (device, filesystem) = self.create_device(client, system_id, name, kind).await?;
            let components = device.components().into_iter();
            let written = WriteEffect {
                components: components
                    .map(|component| component_fingerprint(component, filesystem.as_ref()))
                    .collect(),
                side_effects: side_effects(&device),
            };
            self.devices.insert(name.to_owned(), device);
            return Ok(written);
        }

        let Some(device) = self.devices.get(name) else {
            return Err(Error::invalid_input(format!(
                "storage device \"{name}\" not found"
            )));
        };
        let id = device.id;
        let carrier = device.block_device;
        let partitions = client.partitions(system_id, carrier);
        let devices = client.block_devices(system_id);

        if let Action::Delete = action {
            match &device.kind {
                Kind::Partition { .. } => partitions.delete(id).await?,
                Kind::Raid { .. } => client.raids(system_id).delete(id).await?,
                Kind::VolumeGroup { .. } => client.volume_groups(system_id).delete(id).await?,
                Kind::CacheSet { .. } => client.cache_sets(system_id).delete(id).await?,
                Kind::Bcache { .. } => client.bcaches(system_id).delete(id).await?,
                Kind::Disk | Kind::Volume { .. } => devices.delete(carrier).await?,
            };
            let written = WriteEffect {
                components: device
                    .components()
                    .into_iter()
                    .map(|component| (component, None))
                    .collect(),
                side_effects: side_effects(device),
            };
            self.devices.remove(name);
            return Ok(written);
        }

        if let Action::CacheMode(mode) = action {
            let options = BcacheOptions::new().cache_mode(mode.clone());
            client.bcaches(system_id).update(id, &options).await?;
            return Ok(WriteEffect::default());
        }

        if let Action::BootFrom = action {
            devices.set_boot_disk(carrier).await?;
            return Ok(WriteEffect::for_component(
                Component::BootDisk,
                Some(carrier.to_string()),
            ));
        }

        let (component, filesystem) = if matches!(device.kind, Kind::Partition { .. }) {
            let changed = match action {
                Action::Unmount => partitions.unmount(id).await?,
                Action::AddTag(tag) => partitions.add_tag(id, tag).await?,
                Action::Format(new) => {
                    partitions
                        .format(id, &new.fstype, &format_options(new))
                        .await?
                }
                Action::Mount(at) => {
                    let options = at.mount_options.as_deref();
                    partitions.mount(id, mount_point(at), options).await?
                }
                _ => partitions.unformat(id).await?,
            };
            (Component::Partition(id), changed.filesystem)
        } else {
            let changed = match action {
                Action::Unmount => devices.unmount(carrier).await?,
                Action::AddTag(tag) => devices.add_tag(carrier, tag).await?,
                Action::Format(new) => {
                    devices
                        .format(carrier, &new.fstype, &format_options(new))
                        .await?
                }
                Action::Mount(at) => {
                    let options = at.mount_options.as_deref();
                    devices.mount(carrier, mount_point(at), options).await?
                }
                _ => devices.unformat(carrier).await?,
            };
            (Component::Device(carrier), changed.filesystem)
        };

        let (component, state) = component_fingerprint(component, filesystem.as_ref());
        Ok(WriteEffect::for_component(component, state))
    }

    async fn create_device(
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
                let created = client.partitions(system_id, disk).create(&options).await?;
                (created.id, disk)
            }
            Kind::Raid {
                level,
                devices,
                spares,
            } => {
                let devices = self.device_ids(devices);
                let spares = self.device_ids(spares);
                let mut options = CreateRaid::new().name(name);
                options.block_devices = non_empty(devices.0);
                options.partitions = non_empty(devices.1);
                options.spare_devices = non_empty(spares.0);
                options.spare_partitions = non_empty(spares.1);
                let created = client
                    .raids(system_id)
                    .create(level.clone(), &options)
                    .await?;
                let carrier = created.virtual_device.unwrap_or_default();
                filesystem = carrier.filesystem;
                (created.id, carrier.id)
            }
            Kind::VolumeGroup { devices } => {
                let devices = self.device_ids(devices);
                let mut options = CreateVolumeGroup::new();
                options.block_devices = non_empty(devices.0);
                options.partitions = non_empty(devices.1);
                let created = client
                    .volume_groups(system_id)
                    .create(name, &options)
                    .await?;
                (created.id, 0)
            }
            Kind::Volume { group, size } => {
                let short = name.strip_prefix(&format!("{group}-")).unwrap_or(name);
                let mut options = CreateLogicalVolume::new();
                options.size = *size;
                let groups = client.volume_groups(system_id);
                let created = groups
                    .create_logical_volume(id(group), short, &options)
                    .await?;
                (created.id, created.id)
            }
            Kind::CacheSet { device } => {
                let (device, partition) = self.device_id(device);
                let mut options = CacheSetOptions::new();
                options.cache_device = device;
                options.cache_partition = partition;
                let created = client.cache_sets(system_id).create(&options).await?;
                (created.id, 0)
            }
            Kind::Bcache {
                backing,
                cache,
                mode,
            } => {
                let (device, partition) = self.device_id(backing);
                let mut options = BcacheOptions::new().name(name).cache_set(id(cache));
                options.backing_device = device;
                options.backing_partition = partition;
                options.cache_mode = Some(mode.clone());
                let created = client.bcaches(system_id).create(&options).await?;
                let carrier = created.virtual_device.unwrap_or_default();
                filesystem = carrier.filesystem;
                (created.id, carrier.id)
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
    fn device_id(&self, name: &str) -> (Option<i64>, Option<i64>) {
        match self.devices.get(name) {
            Some(device) if matches!(device.kind, Kind::Partition { .. }) => {
                (None, Some(device.id))
            }
            Some(device) => (Some(device.block_device), None),
            None => (None, None),
        }
    }

    /// Returns the IDs of these devices, as (block device IDs, partition IDs).
    fn device_ids(&self, names: &BTreeSet<String>) -> (Vec<i64>, Vec<i64>) {
        let device_ids = || names.iter().map(|name| self.device_id(name));
        (
            device_ids().filter_map(|(device, _)| device).collect(),
            device_ids()
                .filter_map(|(_, partition)| partition)
                .collect(),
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
fn component_fingerprint(
    component: Component,
    filesystem: Option<&Filesystem>,
) -> (Component, Option<String>) {
    let state = match component {
        Component::Group(_) => String::new(),
        _ => filesystem_fingerprint(filesystem),
    };
    (component, Some(state))
}

fn non_empty(device_ids: Vec<i64>) -> Option<Vec<i64>> {
    Some(device_ids).filter(|device_ids| !device_ids.is_empty())
}
