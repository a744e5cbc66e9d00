//! Renders a machine's storage for API responses.

use serde::{Serialize, Serializer};
use serde_json::{Value, json};

use super::{
    BlockDevice, DeviceBacking, DeviceGroup, FileSystem, GroupKind, Membership, Partition, Storage,
    Volume, size,
};

/// A machine's storage, with the context needed to render it.
#[derive(Clone, Copy)]
pub(crate) struct StorageView<'a> {
    pub(crate) storage: &'a Storage,
    pub(crate) system_id: &'a str,
    pub(crate) in_use: bool,
}

/// A block device in an API response. Only physical disks have `firmware_version`, which can be null.
#[derive(Serialize)]
pub(crate) struct DeviceView<'a> {
    id: u64,
    name: String,
    uuid: Option<&'a str>,
    #[serde(rename = "type")]
    kind: &'static str,
    path: String,
    model: Option<&'a str>,
    serial: Option<&'a str>,
    id_path: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    firmware_version: Option<Option<&'a str>>,
    numa_node: Option<u64>,
    size: u64,
    block_size: u64,
    used_size: u64,
    available_size: u64,
    used_for: String,
    tags: &'a [String],
    filesystem: Option<&'a FileSystem>,
    partition_table_type: Option<&'a str>,
    partitions: Vec<PartitionView<'a>>,
    storage_pool: Option<()>,
    system_id: &'a str,
    resource_uri: String,
}

/// A partition.
#[derive(Serialize)]
pub(crate) struct PartitionView<'a> {
    id: u64,
    uuid: &'a str,
    #[serde(rename = "type")]
    kind: &'static str,
    path: String,
    size: u64,
    bootable: bool,
    tags: &'a [String],
    used_for: String,
    filesystem: Option<&'a FileSystem>,
    device_id: u64,
    system_id: &'a str,
    resource_uri: String,
}

/// The role of a group's member. Only a RAID has spares.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Active,
    Spare,
}

impl<'a> StorageView<'a> {
    fn uri(&self, rest: &str) -> String {
        format!("/MAAS/api/2.0/nodes/{}/{rest}", self.system_id)
    }

    /// The display name of a device. Logical volumes are prefixed with their group's name.
    pub(crate) fn device_name(&self, device: &BlockDevice) -> String {
        match device.backing {
            DeviceBacking::Group { group, .. } => match self.storage.group(group) {
                Some(group) if group.kind == GroupKind::VolumeGroup => {
                    format!("{}-{}", group.name, device.name)
                }
                _ => device.name.clone(),
            },
            DeviceBacking::Disk { .. } => device.name.clone(),
        }
    }

    fn used_for(&self, file_system: Option<&FileSystem>) -> Option<String> {
        let file_system = file_system?;
        if let Some(mount_point) = &file_system.mount_point {
            return Some(format!(
                "{} formatted filesystem mounted at {mount_point}",
                file_system.fstype
            ));
        }

        let group = match file_system.part_of {
            Some(Membership::Group(id)) => self.storage.group(id),
            Some(Membership::CacheSet(id)) => {
                return Some(format!(
                    "Cache device for {}",
                    self.storage.cache_set_name(id)
                ));
            }
            None => None,
        };
        let Some(group) = group else {
            return Some(format!(
                "Unmounted {} formatted filesystem",
                file_system.fstype
            ));
        };

        let name = &group.name;
        Some(match &group.kind {
            GroupKind::VolumeGroup => format!("LVM volume for {name}"),
            GroupKind::Bcache { .. } => format!("Backing device for {name}"),
            GroupKind::Vmfs => format!("VMFS extent for {name}"),
            GroupKind::Raid(level) if file_system.fstype == "raid-spare" => {
                format!("Spare {level} device for {name}")
            }
            GroupKind::Raid(level) => format!("Active {level} device for {name}"),
        })
    }

    pub(crate) fn render_partition(
        &self,
        device: &'a BlockDevice,
        index: usize,
    ) -> PartitionView<'a> {
        let partition: &Partition = &device.partitions()[index];
        let filesystem = partition.formatted.effective_file_system(self.in_use);
        let number = partition.index;

        PartitionView {
            id: partition.id,
            uuid: &partition.uuid,
            kind: "partition",
            path: format!(
                "/dev/disk/by-dname/{}-part{number}",
                self.device_name(device)
            ),
            size: partition.size,
            bootable: partition.bootable,
            tags: &partition.tags,
            used_for: self
                .used_for(filesystem)
                .unwrap_or_else(|| "Unused".to_owned()),
            filesystem,
            device_id: device.id,
            system_id: self.system_id,
            resource_uri: self.uri(&format!(
                "blockdevices/{}/partition/{}",
                device.id, partition.id
            )),
        }
    }

    pub(crate) fn render_partitions(&self, device: &'a BlockDevice) -> Vec<PartitionView<'a>> {
        (0..device.partitions().len())
            .map(|index| self.render_partition(device, index))
            .collect()
    }

    pub(crate) fn render_device(&self, device: &'a BlockDevice) -> DeviceView<'a> {
        let filesystem = device.formatted.effective_file_system(self.in_use);
        let (used_size, available_size) =
            size::used_and_available(device, filesystem, self.storage.firmware);
        let partitions = device.partitions().len();
        let used_for = self
            .used_for(filesystem)
            .unwrap_or_else(|| match &device.table {
                Some((kind, _)) => {
                    let plural = if partitions == 1 { "" } else { "s" };
                    format!("{kind} partitioned with {partitions} partition{plural}")
                }
                None => "Unused".to_owned(),
            });

        let name = self.device_name(device);
        let mut view = DeviceView {
            id: device.id,
            uuid: None,
            kind: "physical",
            path: format!("/dev/disk/by-dname/{name}"),
            name,
            model: None,
            serial: None,
            id_path: None,
            firmware_version: None,
            numa_node: None,
            size: device.size,
            block_size: device.block_size,
            used_size,
            available_size,
            used_for,
            tags: &device.tags,
            filesystem,
            partition_table_type: device.table.as_ref().map(|(kind, _)| &**kind),
            partitions: self.render_partitions(device),
            storage_pool: None,
            system_id: self.system_id,
            resource_uri: self.uri(&format!("blockdevices/{}/", device.id)),
        };

        match &device.backing {
            DeviceBacking::Disk {
                model,
                serial,
                id_path,
                firmware_version,
                numa_node,
            } => {
                view.model = Some(model);
                view.serial = Some(serial);
                view.id_path = Some(id_path);
                view.firmware_version = Some(firmware_version.as_deref());
                view.numa_node = Some(*numa_node);
            }
            DeviceBacking::Group { uuid, .. } => {
                view.kind = "virtual";
                view.uuid = Some(uuid);
            }
        }
        view
    }

    /// Renders the devices that match `keep`.
    pub(crate) fn render_devices(
        &self,
        keep: impl Fn(&BlockDevice) -> bool,
    ) -> Vec<DeviceView<'a>> {
        self.storage
            .devices
            .iter()
            .filter(|device| keep(device))
            .map(|device| self.render_device(device))
            .collect()
    }

    /// A disk or partition as JSON.
    fn render_volume(&self, volume: Volume) -> Value {
        for device in &self.storage.devices {
            if volume == Volume::Device(device.id) {
                return json!(self.render_device(device));
            }
            let at = device
                .partitions()
                .iter()
                .position(|partition| volume == Volume::Partition(partition.id));
            if let Some(at) = at {
                return json!(self.render_partition(device, at));
            }
        }
        Value::Null
    }

    fn render_members(&self, of: Membership, role: Role) -> Vec<Value> {
        let spare = role == Role::Spare;
        self.storage
            .members_with_sizes(of)
            .filter(|(_, _, file_system)| (file_system.fstype == "raid-spare") == spare)
            .map(|(volume, _, _)| self.render_volume(volume))
            .collect()
    }

    pub(crate) fn render_cache_set(&self, id: u64) -> Value {
        json!({
            "id": id, "name": self.storage.cache_set_name(id), "system_id": self.system_id,
            "cache_device": self.render_members(Membership::CacheSet(id), Role::Active).pop(),
            "resource_uri": self.uri(&format!("bcache-cache-set/{id}/")),
        })
    }

    /// A RAID, volume group, bcache or datastore.
    pub(crate) fn render_group(&self, group: &DeviceGroup) -> Value {
        let id = group.id;
        let of = Membership::Group(id);
        let size = self.storage.group_size(group);
        let virtual_devices = || {
            let virtual_devices = self.storage.virtual_devices(id);
            virtual_devices
                .map(|device| json!(self.render_device(device)))
                .collect::<Vec<_>>()
        };

        let (path, more) = match &group.kind {
            GroupKind::Raid(level) => (
                "raid",
                json!({
                    "level": level, "devices": self.render_members(of, Role::Active), "spare_devices": self.render_members(of, Role::Spare),
                    "virtual_device": virtual_devices().pop(),
                }),
            ),
            GroupKind::VolumeGroup => {
                let used = self.storage.logical_volumes_size(id);
                let available = size.saturating_sub(used);
                (
                    "volume-group",
                    json!({
                        "devices": self.render_members(of, Role::Active), "logical_volumes": virtual_devices(),
                        "used_size": used, "human_used_size": size::format_size(used),
                        "available_size": available, "human_available_size": size::format_size(available),
                    }),
                )
            }
            GroupKind::Bcache {
                cache_mode,
                cache_set,
            } => (
                "bcache",
                json!({
                    "backing_device": self.render_members(of, Role::Active).pop(), "virtual_device": virtual_devices().pop(),
                    "cache_mode": cache_mode, "cache_set": self.render_cache_set(*cache_set),
                }),
            ),
            GroupKind::Vmfs => {
                let filesystem = self
                    .storage
                    .virtual_devices(id)
                    .next()
                    .and_then(|device| device.formatted.own.as_ref());
                (
                    "vmfs-datastore",
                    json!({
                        "devices": self.render_members(of, Role::Active),
                        "filesystem": filesystem.map(|own| json!({ "fstype": own.fstype, "mount_point": own.mount_point })),
                    }),
                )
            }
        };

        let mut rendered = json!({
            "id": id, "uuid": group.uuid, "name": group.name, "system_id": self.system_id, "size": size,
            "human_size": size::format_size(size), "resource_uri": self.uri(&format!("{path}/{id}/")),
        });
        if let (Some(rendered), Value::Object(more)) = (rendered.as_object_mut(), more) {
            rendered.extend(more);
        }
        rendered
    }

    /// File systems without a device.
    pub(crate) fn special_file_systems(&self) -> Vec<&'a FileSystem> {
        self.storage
            .special
            .iter()
            .filter(|(_, acquired)| *acquired == self.in_use)
            .map(|(special, _)| special)
            .collect()
    }

    /// The abbreviated reference to a group or cache set in a machine response.
    fn render_reference(&self, id: u64) -> Value {
        json!({ "id": id, "system_id": self.system_id, "__incomplete__": true })
    }

    /// Writes the fields of a machine that are about its storage.
    pub(crate) fn serialize_storage_fields<S: Serializer>(
        &self,
        map: &mut impl serde::ser::SerializeMap<Ok = S::Ok, Error = S::Error>,
    ) -> Result<(), S::Error> {
        let groups = |wanted: fn(&GroupKind) -> bool| -> Vec<Value> {
            let groups = self
                .storage
                .groups
                .iter()
                .filter(|group| wanted(&group.kind) && self.storage.has_members(group));
            groups
                .map(|group| self.render_reference(group.id))
                .collect()
        };
        let cache_sets: Vec<Value> = self
            .storage
            .cache_sets
            .iter()
            .map(|set| self.render_reference(set.id))
            .collect();

        map.serialize_entry("storage", &self.storage.total_megabytes())?;
        map.serialize_entry("blockdevice_set", &self.render_devices(|_| true))?;
        map.serialize_entry(
            "physicalblockdevice_set",
            &self.render_devices(BlockDevice::is_disk),
        )?;
        map.serialize_entry(
            "virtualblockdevice_set",
            &self.render_devices(|device| !device.is_disk()),
        )?;
        map.serialize_entry(
            "boot_disk",
            &self
                .storage
                .boot_disk()
                .map(|disk| self.render_device(disk)),
        )?;

        map.serialize_entry(
            "volume_groups",
            &groups(|kind| *kind == GroupKind::VolumeGroup),
        )?;
        map.serialize_entry("raids", &groups(|kind| matches!(kind, GroupKind::Raid(_))))?;
        map.serialize_entry(
            "bcaches",
            &groups(|kind| matches!(kind, GroupKind::Bcache { .. })),
        )?;
        map.serialize_entry("cache_sets", &cache_sets)?;
        map.serialize_entry("special_filesystems", &self.special_file_systems())
    }
}

impl Storage {
    /// Names a cache set by its index on the machine, such as `cache0`.
    pub(crate) fn cache_set_name(&self, id: u64) -> String {
        let place = self.cache_sets.iter().position(|set| set.id == id);
        format!("cache{}", place.unwrap_or(0))
    }

    /// The devices that a group provides.
    pub(crate) fn virtual_devices(&self, of: u64) -> impl Iterator<Item = &BlockDevice> {
        self.devices.iter().filter(
            move |device| matches!(device.backing, DeviceBacking::Group { group, .. } if group == of),
        )
    }
}
