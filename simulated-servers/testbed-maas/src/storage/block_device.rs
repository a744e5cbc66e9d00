//! `nodes/{system_id}/blockdevices/…`: block devices, partitions and their file systems.

use serde_json::json;

use super::{
    BlockDevice, Bootable, DeviceBacking, DeviceGroup, FileSystem, FileSystemSlots, GroupKind,
    Membership, Partition, Storage, Volume, size,
};
use crate::call::{Call, parse_checkbox};
use crate::fields::FormValidator;
use crate::node::Node;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

/// The device that the path names, by ID or name.
pub(crate) fn device_id(node: &Node, call: &Call) -> Result<u64, Reply> {
    let named = call.path_argument(1);
    match node.storage_view().find_device(named) {
        Some(Volume::Device(id)) => Ok(id),
        _ => Err(Reply::not_found("BlockDevice")),
    }
}

/// Returns the block device or partition in the request path. The partition may be on any device of the machine.
pub(crate) fn volume_from_path(node: &Node, call: &Call) -> Result<Volume, Reply> {
    let id = device_id(node, call)?;
    if call.arguments.len() < 3 {
        return Ok(Volume::Device(id));
    }
    let found = node.storage_view().find_partition(call.path_argument(2));
    found.ok_or_else(|| Reply::plain_text(404, ""))
}

pub(super) fn volume_response(node: &Node, volume: Volume) -> HandlerResult {
    let view = node.storage_view();
    for device in &node.storage.devices {
        if volume == Volume::Device(device.id) {
            return Ok(Reply::json(&view.render_device(device)));
        }
        let is_match = |partition: &Partition| volume == Volume::Partition(partition.id);
        if let Some(at) = device.partitions().iter().position(is_match) {
            return Ok(Reply::json(&view.render_partition(device, at)));
        }
    }
    Err(Reply::not_found("BlockDevice"))
}

pub(crate) fn list(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    let mut devices = json!(state.nodes[at].storage_view().render_devices(|_| true));
    for device in devices.as_array_mut().into_iter().flatten() {
        // The list omits the firmware version.
        device
            .as_object_mut()
            .map(|fields| fields.remove("firmware_version"));
    }
    Ok(Reply::json(&devices))
}

pub(crate) fn read(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    volume_response(node, volume_from_path(node, call)?)
}

pub(crate) fn list_partitions(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    let id = device_id(node, call)?;
    let device = node.storage.device(id);
    let device = device.ok_or_else(|| Reply::not_found("BlockDevice"))?;
    if device.table.is_none() {
        let message = "PartitionTable matching query does not exist.";
        return Err(Reply::error(500, message));
    }
    Ok(Reply::json(&node.storage_view().render_partitions(device)))
}

/// Validates the NUMA node field. Every simulated machine has exactly one NUMA node.
fn check_numa_node(fields: &mut FormValidator<'_>) {
    match fields.trimmed_text("numa_node").map(str::parse::<u64>) {
        None | Some(Ok(0)) => {}
        Some(Ok(_)) => fields.reject("numa_node", "Invalid NUMA node"),
        Some(Err(_)) => fields.reject("numa_node", "Enter a whole number."),
    }
}

fn read_id_path(fields: &mut FormValidator<'_>) -> Option<String> {
    let path = fields.trimmed_text("id_path")?;
    if !path.starts_with('/') {
        fields.reject("id_path", "Enter a valid value.");
    }
    Some(path.to_owned())
}

pub(crate) fn create(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let mut fields = FormValidator::new(&call.form)?;
    let name = fields.required_text("name").unwrap_or_default().to_owned();
    let mut needed = |field: &str, least: u64| {
        fields.required_text(field)?;
        fields.read_byte_size(field, least, u64::MAX)
    };
    let size = needed("size", size::MIN_DEVICE_SIZE).unwrap_or(0);
    let block_size = needed("block_size", 512).unwrap_or(0);
    let id_path = read_id_path(&mut fields).unwrap_or_default();
    check_numa_node(&mut fields);
    let text = |field: &str| fields.trimmed_text(field).unwrap_or_default().to_owned();
    let model = text("model");
    let serial = text("serial");
    let has_model_and_serial = !model.is_empty() && !serial.is_empty();
    if id_path.is_empty() && !has_model_and_serial {
        fields.reject(
            "__all__",
            "serial/model are required if id_path is not provided.",
        );
    }
    fields.finish()?;

    let node = &mut state.nodes[at];
    node.storage.check_name(&name, None)?;
    let id = state.sequences.next("blockdevice");
    let device = BlockDevice {
        id,
        name,
        size,
        block_size,
        tags: Vec::new(),
        backing: DeviceBacking::Disk {
            model,
            serial,
            id_path,
            firmware_version: None,
            numa_node: 0,
        },
        table: None,
        formatted: FileSystemSlots::default(),
    };
    node.attach_disk(&device);
    node.storage.devices.push(device);
    volume_response(node, Volume::Device(id))
}

/// Applies a form to a physical disk.
fn update_disk(fields: &mut FormValidator<'_>, changed: &mut BlockDevice, is_deployed: bool) {
    let new_path = read_id_path(fields);
    if let DeviceBacking::Disk {
        model,
        serial,
        id_path,
        ..
    } = &mut changed.backing
    {
        for (field, value) in [("model", model), ("serial", serial)] {
            if let Some(text) = fields.trimmed_text(field) {
                text.clone_into(value);
            }
        }
        if let Some(path) = new_path {
            *id_path = path;
        }
    }
    if is_deployed {
        return;
    }
    check_numa_node(fields);
    if let Some(size) = fields.read_byte_size("size", size::MIN_DEVICE_SIZE, u64::MAX) {
        changed.size = size;
    }
    if let Some(size) = fields.read_byte_size("block_size", 512, u64::MAX) {
        changed.block_size = size;
    }
}

/// Applies a form to a virtual device. Only logical volumes can be resized.
fn update_virtual_device(
    storage: &Storage,
    fields: &mut FormValidator<'_>,
    changed: &mut BlockDevice,
    group: &DeviceGroup,
) {
    if let (Some(given), DeviceBacking::Group { uuid, .. }) =
        (fields.read_uuid("uuid"), &mut changed.backing)
    {
        *uuid = given;
    }

    let Some(size) = fields.read_byte_size("size", size::MIN_DEVICE_SIZE, u64::MAX) else {
        return;
    };
    if group.kind != GroupKind::VolumeGroup {
        if size != changed.size {
            fields.reject("size", "Size cannot be changed on this device.");
        }
        return;
    }

    let others = storage
        .logical_volumes_size(group.id)
        .saturating_sub(changed.size);
    changed.size = size::align_down(size);
    if changed.size > storage.group_size(group).saturating_sub(others) {
        let message = format!(
            "There is not enough free space ({}) on volume group {}.",
            size::format_size(changed.size),
            group.name
        );
        fields.reject("__all__", message);
    }
}

pub(crate) fn update(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let id = device_id(node, call)?;
    let is_deployed = node.is_deployed();
    let storage = &mut node.storage;
    let Some(device) = storage.device(id).cloned() else {
        return Err(Reply::not_found("BlockDevice"));
    };
    if is_deployed && !device.is_disk() {
        let message = "Cannot update virtual block device because the machine is Deployed.";
        return Err(Reply::error(409, message));
    }

    let group = match device.backing {
        DeviceBacking::Group { group, .. } => storage.group(group).cloned(),
        DeviceBacking::Disk { .. } => None,
    };
    let mut fields = FormValidator::new(&call.form)?;
    let mut changed = device;
    if let Some(name) = fields.trimmed_text("name") {
        name.clone_into(&mut changed.name);
    }
    match &group {
        Some(group) => update_virtual_device(storage, &mut fields, &mut changed, group),
        None => update_disk(&mut fields, &mut changed, is_deployed),
    }
    if !is_deployed && let Some(kind) = fields.read_choice("partition_table_type", &["MBR", "GPT"])
    {
        match &mut changed.table {
            Some((own, _)) => *own = kind.into(),
            None => fields.reject(
                "partition_table_type",
                "Block device has no partition table",
            ),
        }
    }
    fields.finish()?;
    storage.check_name(&changed.name, Some(id))?;

    if let Some(group) = group.filter(|group| group.kind != GroupKind::VolumeGroup) {
        // A RAID and its virtual block device share the same name.
        let name = changed.name.clone();
        let mut groups = storage.groups.iter_mut();
        if let Some(own) = groups.find(|own| own.id == group.id) {
            own.name = name;
        }
    }
    if let Some(device) = storage.device_mut(id) {
        *device = changed;
    }

    let groups: Vec<u64> = storage.groups.iter().map(|group| group.id).collect();
    for group in groups {
        storage.check_volumes_fit(group)?;
        storage.sync_virtual_device(group, &mut state.sequences);
    }
    volume_response(node, Volume::Device(id))
}

/// The type of the group that a file system belongs to, for error messages.
pub(super) fn group_type_name(
    storage: &Storage,
    file_system: Option<&FileSystem>,
) -> Option<&'static str> {
    match file_system?.part_of? {
        Membership::Group(id) => Some(match storage.group(id)?.kind {
            GroupKind::Raid(_) => "RAID",
            GroupKind::VolumeGroup => "volume group",
            GroupKind::Bcache { .. } => "Bcache",
            GroupKind::Vmfs => "VMFS",
        }),
        Membership::CacheSet(_) => None,
    }
}

/// The type of a volume, for error messages.
pub(super) fn volume_type_name(volume: Volume) -> &'static str {
    match volume {
        Volume::Device(_) => "block device",
        Volume::Partition(_) => "partition",
    }
}

impl Storage {
    /// Rejects deleting a member of a group. MAAS does not check a disk's partitions.
    pub(super) fn check_deletable(&mut self, volume: Volume) -> Result<(), Reply> {
        let own = self
            .file_system_slots_mut(volume)
            .and_then(|formatted| formatted.own.clone());
        match group_type_name(self, own.as_ref()) {
            Some(group) => {
                let what = volume_type_name(volume);
                let message = format!("Cannot delete {what} because its part of a {group}.");
                Err(Reply::error(400, &message))
            }
            None => Ok(()),
        }
    }
}

pub(crate) fn delete(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let id = device_id(node, call)?;
    let storage = &mut node.storage;
    storage.check_deletable(Volume::Device(id))?;
    let provided_by = storage.device(id).and_then(|device| match device.backing {
        DeviceBacking::Group { group, .. } => storage.group(group),
        DeviceBacking::Disk { .. } => None,
    });
    match provided_by {
        Some(group) if group.kind != GroupKind::VolumeGroup => {
            let group = group.id;
            storage.remove_group(group);
        }
        _ => {
            storage.devices.retain(|device| device.id != id);
            storage.prune_cache_sets();
            node.remove_disk_results(id);
        }
    }
    Ok(Reply::deleted())
}

pub(crate) fn delete_partition(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let device = device_id(node, call)?;
    let table = node
        .storage
        .device(device)
        .and_then(|own| own.table.as_ref());
    let (_, partitions) = table.ok_or_else(|| Reply::not_found("PartitionTable"))?;
    let ids: Vec<u64> = partitions.iter().map(|partition| partition.id).collect();
    let Volume::Partition(id) = volume_from_path(node, call)? else {
        return Err(Reply::plain_text(404, ""));
    };
    if !ids.contains(&id) {
        let message = "Partition doesn't belong to the partition table";
        return Err(Reply::error(400, message));
    }
    let storage = &mut node.storage;
    storage.check_deletable(Volume::Partition(id))?;
    if storage.is_esxi_partition(id) {
        let message = "VMware ESXi partitions may not be removed. To remove select a different storage layout.";
        return Err(Reply::error(400, message));
    }
    storage.remove_partition(id);
    Ok(Reply::deleted())
}

pub(crate) fn create_partition(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let id = device_id(node, call)?;
    let storage = &mut node.storage;
    let Some(device) = storage.device(id) else {
        return Err(Reply::not_found("BlockDevice"));
    };

    let mut fields = FormValidator::new(&call.form)?;
    let size = fields.read_byte_size("size", size::ALIGNMENT, device.size);
    let bootable = fields.trimmed_text("bootable").is_some_and(parse_checkbox);
    let uuid = fields.read_uuid("uuid");
    fields.finish()?;

    if let (DeviceBacking::Group { group, .. }, None) = (&device.backing, &device.table) {
        let kind = match storage.group(*group).map(|group| &group.kind) {
            Some(GroupKind::VolumeGroup) => Some("logical"),
            Some(GroupKind::Bcache { .. }) => Some("Bcache"),
            _ => None,
        };
        if let Some(kind) = kind {
            let message = format!("Cannot create a partition table on a {kind} volume.");
            return Err(Reply::model_field_error("block_device", &message));
        }
    }

    let free = size::free_for_partitions(device, storage.firmware);
    let is_mbr = device.table.as_ref().is_some_and(|(kind, _)| kind == "MBR");
    let refusal = match size.map(size::align_down) {
        None if free < size::ALIGNMENT => "Ensure this value is greater than or equal to 4194304.",
        Some(size) if size > free => {
            "Partition cannot be saved; not enough free space on the block device."
        }
        Some(size) if is_mbr && size > size::MAX_MBR_PARTITION_SIZE => {
            "Partition cannot be saved; size is larger than the MBR 2TiB maximum."
        }
        _ => "",
    };
    if !refusal.is_empty() {
        return Err(Reply::model_field_error("size", refusal));
    }

    let partition = storage.add_partition(id, size, Bootable::from(bootable), &mut state.sequences);
    let tables = storage
        .devices
        .iter_mut()
        .flat_map(|device| &mut device.table);
    let mut partitions = tables.flat_map(|(_, partitions)| partitions);
    if let (Some(uuid), Some(made)) = (uuid, partitions.find(|found| Some(found.id) == partition)) {
        made.uuid = uuid;
    }
    volume_response(
        node,
        partition.map_or(Volume::Device(id), Volume::Partition),
    )
}

fn change_tags(
    state: &mut State,
    call: &Call,
    at: usize,
    change: impl FnOnce(&mut Vec<String>, &str),
) -> HandlerResult {
    let node = &mut state.nodes[at];
    let volume = volume_from_path(node, call)?;
    let tag = call.required_field("tag")?;
    for device in &mut node.storage.devices {
        if volume == Volume::Device(device.id) {
            change(&mut device.tags, tag);
            return volume_response(node, volume);
        }
        if let Some((_, partitions)) = &mut device.table {
            let is_match = |found: &Partition| volume == Volume::Partition(found.id);
            if let Some(place) = partitions.iter().position(is_match) {
                // The list follows the database's order, in which an updated row comes last.
                let mut found = partitions.remove(place);
                change(&mut found.tags, tag);
                partitions.push(found);
                return volume_response(node, volume);
            }
        }
    }
    Err(Reply::not_found("BlockDevice"))
}

pub(crate) fn add_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    change_tags(state, call, at, add_unique_tag)
}

pub(crate) fn remove_tag(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    change_tags(state, call, at, |tags, tag| tags.retain(|own| own != tag))
}

/// Adds a tag unless it is already present.
pub(crate) fn add_unique_tag(tags: &mut Vec<String>, tag: &str) {
    if !tags.iter().any(|own| own == tag) {
        tags.push(tag.to_owned());
    }
}

pub(crate) fn set_boot_disk(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let id = device_id(node, call)?;
    if node
        .storage
        .device(id)
        .is_some_and(|device| !device.is_disk())
    {
        return Err(Reply::error(
            400,
            "Cannot set a virtual block device as the boot disk.",
        ));
    }
    node.storage.chosen_boot_disk = Some(id);
    Ok(Reply::plain_text(200, "OK"))
}

impl Storage {
    /// Two file systems cannot be mounted at the same place.
    pub(crate) fn check_mount_point(
        &self,
        point: &str,
        except: Option<Volume>,
        in_use: bool,
    ) -> Result<(), Reply> {
        let uses_mount_point = |file_system: Option<&FileSystem>| {
            point != "none"
                && file_system.is_some_and(|own| own.mount_point.as_deref() == Some(point))
        };
        let taken = self.devices.iter().any(|device| {
            (except != Some(Volume::Device(device.id))
                && uses_mount_point(device.formatted.effective_file_system(in_use)))
                || device.partitions().iter().any(|partition| {
                    except != Some(Volume::Partition(partition.id))
                        && uses_mount_point(partition.formatted.effective_file_system(in_use))
                })
        }) || self
            .special
            .iter()
            .any(|(special, acquired)| *acquired == in_use && uses_mount_point(Some(special)));
        if taken {
            return Err(Reply::model_error(&format!(
                "Another filesystem is already mounted at {point}."
            )));
        }
        Ok(())
    }
}
