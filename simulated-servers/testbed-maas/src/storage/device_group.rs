//! Composite storage under `nodes/{system_id}/`: `raids/`, `volume-groups/`, `bcaches/`, `bcache-cache-sets/` and
//! `vmfs-datastores/`.

use serde_json::{Value, json};

use super::cache::{read_backing_volume, requested_cache_set};
use super::size::MIN_DEVICE_SIZE;
use super::{
    Bootable, DeviceBacking, DeviceGroup, GroupKind, Membership, Storage, StorageView, Volume,
};
use crate::call::Call;
use crate::fields::FormValidator;
use crate::node::Node;
use crate::reply::{HandlerResult, Reply};
use crate::sequence::Sequences;
use crate::state::State;
use crate::state::is_identified_by;

const RAID_LEVELS: [&str; 5] = ["raid-0", "raid-1", "raid-5", "raid-6", "raid-10"];
pub(super) const CACHE_MODES: [&str; 3] = ["writeback", "writethrough", "writearound"];

impl GroupKind {
    /// The model name in 404 messages.
    fn model_name(&self) -> &'static str {
        match self {
            Self::Raid(_) => "RAID",
            Self::VolumeGroup => "VolumeGroup",
            Self::Bcache { .. } => "Bcache",
            Self::Vmfs => "VMFS",
        }
    }
}

/// All groups of one kind.
pub(crate) fn list(state: &State, at: usize, noun: &str) -> HandlerResult {
    let node = &state.nodes[at];
    let groups = node
        .storage
        .groups
        .iter()
        .filter(|group| group.kind.model_name() == noun && node.storage.has_members(group));
    let view = node.storage_view();
    Ok(Reply::json(
        &groups
            .map(|group| view.render_group(group))
            .collect::<Vec<_>>(),
    ))
}

/// The group that the path names, by ID or name.
pub(crate) fn find_group<'n>(
    node: &'n Node,
    call: &Call,
    noun: &str,
) -> Result<&'n DeviceGroup, Reply> {
    let named = call.path_argument(1);
    let mut groups = node.storage.groups.iter();
    groups
        .find(|group| {
            group.kind.model_name() == noun
                && is_identified_by(group.id, &group.name, named)
                && node.storage.has_members(group)
        })
        .ok_or_else(|| Reply::not_found(noun))
}

pub(crate) fn read(state: &State, call: &Call, at: usize, noun: &str) -> HandlerResult {
    let node = &state.nodes[at];
    Ok(Reply::json(
        &node
            .storage_view()
            .render_group(find_group(node, call, noun)?),
    ))
}

pub(super) fn group_response(node: &Node, id: u64) -> HandlerResult {
    let group = node.storage.group(id);
    Ok(Reply::json(
        &group.map(|group| node.storage_view().render_group(group)),
    ))
}

pub(crate) fn delete(state: &mut State, call: &Call, at: usize, noun: &str) -> HandlerResult {
    let group = find_group(&state.nodes[at], call, noun)?;
    let id = group.id;
    let is_volume_group = group.kind == GroupKind::VolumeGroup;
    let storage = &mut state.nodes[at].storage;
    if is_volume_group && storage.virtual_devices(id).next().is_some() {
        let message = "This volume group has logical volumes; it cannot be deleted.";
        return Err(Reply::error(400, message));
    }
    storage.remove_group(id);
    Ok(Reply::deleted())
}

/// Returns the volume to use as a group member. The boot disk cannot be a member, so it gets a new partition.
pub(super) fn prepare_member_volume(
    storage: &mut Storage,
    volume: Volume,
    sequences: &mut Sequences,
) -> Volume {
    match volume {
        Volume::Device(id) if storage.is_boot_disk(id) => storage
            .add_partition(id, None, Bootable::No, sequences)
            .map_or(volume, Volume::Partition),
        _ => volume,
    }
}

/// Creates a partition that fills a device. A partition is returned unchanged.
pub(super) fn whole_device_partition(
    storage: &mut Storage,
    volume: Volume,
    sequences: &mut Sequences,
) -> Volume {
    match volume {
        Volume::Device(id) => storage
            .add_partition(id, None, Bootable::No, sequences)
            .map_or(volume, Volume::Partition),
        Volume::Partition(_) => volume,
    }
}

/// Resolves the two form fields in `names` to unused disks and partitions.
pub(super) fn read_member_volumes(
    fields: &mut FormValidator<'_>,
    view: &StorageView<'_>,
    names: [&str; 2],
) -> Vec<Volume> {
    let mut chosen = Vec::new();
    for name in names {
        chosen.extend(fields.read_volumes(name, view, |volume| view.storage.is_free(volume)));
    }
    chosen
}

/// Validates the number of active and spare devices for a RAID level.
fn check_raid(level: &str, active: usize, spares: usize) -> Result<(), Reply> {
    let (least, may_have_spares) = match level {
        "raid-0" => (2, false),
        "raid-1" => (2, true),
        "raid-6" => (4, true),
        _ => (3, true),
    };
    if active >= least && (may_have_spares || spares == 0) {
        return Ok(());
    }
    let number = level.trim_start_matches("raid-");
    let spares = if may_have_spares {
        "any number of spares"
    } else {
        "no spares"
    };
    Err(Reply::model_error(&format!(
        "RAID level {number} must have at least {least} raid devices and {spares}."
    )))
}

/// Rejects an empty name, which the form allows but the model does not.
pub(super) fn check_group_name(name: &str) -> Result<(), Reply> {
    if name.is_empty() {
        return Err(Reply::model_field_error(
            "name",
            "This field cannot be blank.",
        ));
    }
    Ok(())
}

pub(crate) fn create_raid(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let mut fields = FormValidator::new(&call.form)?;
    fields.required_text("level");
    let level = fields
        .read_choice("level", &RAID_LEVELS)
        .unwrap_or_default();
    let view = node.storage_view();
    let active = read_member_volumes(&mut fields, &view, ["block_devices", "partitions"]);
    let has_invalid_member =
        fields.has_field_error("block_devices") || fields.has_field_error("partitions");
    if active.is_empty() && !has_invalid_member {
        fields.reject(
            "__all__",
            "At least one block device or partition must be added to the array.",
        );
    }
    let spares = read_member_volumes(&mut fields, &view, ["spare_devices", "spare_partitions"]);
    let name = fields.trimmed_text("name").unwrap_or_default().to_owned();
    let uuid = fields.read_uuid("uuid");
    fields.finish()?;

    check_group_name(&name)?;
    let sequences = &mut state.sequences;
    if let Err(refusal) = check_raid(level, active.len(), spares.len()) {
        // MAAS creates the group before validating it, which consumes an ID.
        sequences.next("group");
        return Err(refusal);
    }
    let storage = &mut node.storage;
    storage.check_name(&name, None)?;

    let boots = active
        .iter()
        .chain(&spares)
        .any(|volume| matches!(volume, Volume::Device(id) if storage.is_boot_disk(*id)));
    let mut parts = Vec::new();
    for (volumes, fstype) in [(active, "raid"), (spares, "raid-spare")] {
        for volume in volumes {
            let volume = if boots {
                whole_device_partition(storage, volume, sequences)
            } else {
                volume
            };
            parts.push((volume, fstype));
        }
    }
    let id = storage.add_group(&name, GroupKind::Raid(level.to_owned()), &parts, sequences);
    storage.set_group_uuid(id, uuid);
    group_response(node, id)
}

impl Storage {
    /// Gives a new group the UUID that was asked for.
    pub(super) fn set_group_uuid(&mut self, group: u64, uuid: Option<String>) {
        let mut groups = self.groups.iter_mut();
        if let (Some(uuid), Some(group)) = (uuid, groups.find(|own| own.id == group)) {
            group.uuid = uuid;
        }
    }

    /// Checks that a volume group is large enough for its logical volumes.
    pub(super) fn check_volumes_fit(&self, group: u64) -> Result<(), Reply> {
        let Some(group) = self.group(group) else {
            return Ok(());
        };
        if group.kind == GroupKind::VolumeGroup
            && self.group_size(group) < self.logical_volumes_size(group.id)
        {
            return Err(Reply::model_error(
                "Volume group cannot be smaller than its logical volumes.",
            ));
        }
        Ok(())
    }

    fn check_group(&self, id: u64) -> Result<(), Reply> {
        self.check_volumes_fit(id)?;
        let parts = || self.members_with_sizes(Membership::Group(id));
        if parts().next().is_none() {
            let message = "At least one filesystem must have been added.";
            return Err(Reply::model_error(message));
        }
        match self.group(id).map(|group| &group.kind) {
            Some(GroupKind::Raid(level)) => {
                let spares = parts().filter(|(_, _, own)| own.fstype == "raid-spare");
                let spares = spares.count();
                check_raid(level, parts().count() - spares, spares)
            }
            Some(GroupKind::Bcache { .. }) => self.check_backing_device(id),
            _ => Ok(()),
        }
    }
}

/// Volumes to add to a group, with their member file system type.
struct MemberChange {
    volumes: Vec<Volume>,
    fstype: &'static str,
}

/// The members that the fields of an update add and remove.
fn member_changes(
    node: &Node,
    fields: &mut FormValidator<'_>,
    group: u64,
    kinds: &[([&str; 2], &'static str)],
) -> (Vec<MemberChange>, Vec<Volume>) {
    let view = node.storage_view();
    let is_member = |volume| {
        let mut parts = view.storage.members_with_sizes(Membership::Group(group));
        parts.any(|(own, _, _)| own == volume)
    };
    let mut added = Vec::new();
    let mut removed = Vec::new();
    for place in [0, 1] {
        for (names, fstype) in kinds {
            let name = names[place];
            let volumes = fields.read_volumes(&format!("add_{name}"), &view, |volume| {
                view.storage.is_free(volume)
            });
            added.push(MemberChange { volumes, fstype });
            removed.extend(fields.read_volumes(&format!("remove_{name}"), &view, is_member));
        }
    }
    (added, removed)
}

pub(crate) fn update(state: &mut State, call: &Call, at: usize, noun: &str) -> HandlerResult {
    const MEMBER_FIELDS: [&str; 2] = ["block_devices", "partitions"];
    let node = &mut state.nodes[at];
    let group = find_group(node, call, noun)?;
    let id = group.id;
    let mut kind = group.kind.clone();

    let mut fields = FormValidator::new(&call.form)?;
    let kinds: &[([&str; 2], &'static str)] = match &kind {
        GroupKind::Raid(_) => &[
            (MEMBER_FIELDS, "raid"),
            (["spare_devices", "spare_partitions"], "raid-spare"),
        ],
        GroupKind::VolumeGroup => &[(MEMBER_FIELDS, "lvm-pv")],
        GroupKind::Vmfs => &[(MEMBER_FIELDS, "vmfs6")],
        GroupKind::Bcache { .. } => &[],
    };
    let (added, removed) = member_changes(node, &mut fields, id, kinds);

    let mut backing = None;
    if let GroupKind::Bcache {
        cache_mode,
        cache_set,
    } = &mut kind
    {
        backing = read_backing_volume(node, &mut fields, id);
        if let Some(mode) = fields.read_choice("cache_mode", &CACHE_MODES) {
            mode.clone_into(cache_mode);
        }
        if let Some(set) = requested_cache_set(&node.storage, &mut fields) {
            *cache_set = set;
        }
    }

    let name = fields.trimmed_text("name");
    let uuid = fields.read_uuid("uuid");
    fields.finish()?;

    let storage = &mut node.storage;
    let sequences = &mut state.sequences;
    for volume in removed {
        if let Some(formatted) = storage.file_system_slots_mut(volume) {
            formatted.own = None;
        }
        // A RAID must be valid after each removal, even if the request also adds members.
        if matches!(kind, GroupKind::Raid(_)) {
            storage.check_group(id)?;
        }
    }

    for MemberChange { volumes, fstype } in added {
        for volume in volumes {
            let volume = if fstype == "vmfs6" {
                whole_device_partition(storage, volume, sequences)
            } else {
                prepare_member_volume(storage, volume, sequences)
            };
            storage.add_member(volume, fstype, Membership::Group(id), sequences);
        }
    }
    if let Some(volume) = backing {
        storage.remove_members(Membership::Group(id));
        let volume = prepare_member_volume(storage, volume, sequences);
        storage.add_member(volume, "bcache-backing", Membership::Group(id), sequences);
    }

    if let Some(group) = storage.groups.iter_mut().find(|group| group.id == id) {
        group.kind = kind;
        if let Some(name) = name {
            name.clone_into(&mut group.name);
        }
    }
    storage.set_group_uuid(id, uuid);

    storage.check_group(id)?;
    let own = storage.virtual_devices(id).next().map(|device| device.id);
    if noun != "VolumeGroup"
        && let Some(name) = name
    {
        storage.check_name(name, own)?;
    }
    storage.sync_virtual_device(id, sequences);
    group_response(node, id)
}

pub(crate) fn create_volume_group(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let (name, uuid, members) = read_new_group_fields(node, call, |_| None)?;
    let storage = &mut node.storage;
    let sequences = &mut state.sequences;
    let parts: Vec<_> = members
        .into_iter()
        .map(|volume| (prepare_member_volume(storage, volume, sequences), "lvm-pv"))
        .collect();
    let id = storage.add_group(&name, GroupKind::VolumeGroup, &parts, sequences);
    storage.set_group_uuid(id, uuid);
    group_response(node, id)
}

/// Reads a new group's name, UUID and members. The name and members are required.
fn read_new_group_fields(
    node: &Node,
    call: &Call,
    reject: impl FnOnce(&Storage) -> Option<(&'static str, &'static str)>,
) -> Result<(String, Option<String>, Vec<Volume>), Reply> {
    let mut fields = FormValidator::new(&call.form)?;
    let name = fields.required_text("name").unwrap_or_default().to_owned();
    let uuid = fields.read_uuid("uuid");
    let members = read_member_volumes(
        &mut fields,
        &node.storage_view(),
        ["block_devices", "partitions"],
    );
    let is_invalid =
        ["name", "block_devices", "partitions"].map(|field| fields.has_field_error(field));
    if members.is_empty() && is_invalid == [false; 3] {
        fields.reject(
            "__all__",
            "At least one valid block device or partition is required.",
        );
    }
    if let Some((field, message)) = reject(&node.storage) {
        fields.reject(field, message);
    }
    fields.finish()?;
    Ok((name, uuid, members))
}

pub(crate) fn create_datastore(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let (name, uuid, members) = read_new_group_fields(node, call, |storage| {
        let message = "VMFS Datastores may only be created after the VMFS6 or VMFS7 storage layout has been applied.";
        storage.esxi.is_none().then_some(("VMFS", message))
    })?;
    let storage = &mut node.storage;
    storage.check_name(&name, None)?;
    let sequences = &mut state.sequences;
    let mut partitions = Vec::new();
    for volume in members {
        if let Volume::Partition(id) = whole_device_partition(storage, volume, sequences) {
            partitions.push(id);
        }
    }
    let id = storage.add_datastore(&name, &partitions, sequences);
    storage.set_group_uuid(id, uuid);
    group_response(node, id)
}

pub(crate) fn create_logical_volume(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let group = find_group(node, call, "VolumeGroup")?;
    let id = group.id;
    let name_of_group = group.name.clone();
    let storage = &mut node.storage;
    let free = storage
        .group(id)
        .map_or(0, |group| storage.group_size(group))
        .saturating_sub(storage.logical_volumes_size(id));

    let mut fields = FormValidator::new(&call.form)?;
    let name = fields.required_text("name").unwrap_or_default().to_owned();
    let mut size = None;
    if free < MIN_DEVICE_SIZE {
        fields.reject(
            "__all__",
            format!("Volume group ({name_of_group}) cannot hold any more logical volumes, because it doesn't have enough free space."),
        );
    } else {
        size = fields.read_byte_size("size", MIN_DEVICE_SIZE, free);
    }
    let given = fields.read_uuid("uuid");
    fields.finish()?;

    storage.check_name(&name, None)?;
    let volume = storage.add_logical_volume(id, &name, size.unwrap_or(free), &mut state.sequences);
    if let (Some(given), Some(DeviceBacking::Group { uuid, .. })) = (
        given,
        storage.device_mut(volume).map(|device| &mut device.backing),
    ) {
        *uuid = given;
    }

    let view = node.storage_view();
    let rendered = node
        .storage
        .device(volume)
        .map(|device| json!(view.render_device(device)));
    // The response has only those fields that a volume group has too.
    Ok(Reply::json(&retain_fields(
        rendered.unwrap_or_default(),
        &[
            "id",
            "uuid",
            "name",
            "system_id",
            "size",
            "used_size",
            "available_size",
            "resource_uri",
        ],
    )))
}

/// Keeps only the listed fields of an object.
pub(super) fn retain_fields(mut object: Value, rendered: &[&str]) -> Value {
    if let Some(object) = object.as_object_mut() {
        object.retain(|name, _| rendered.contains(&name.as_str()));
    }
    object
}

pub(crate) fn delete_logical_volume(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let group = find_group(node, call, "VolumeGroup")?.id;
    let id = call.required_field("id")?;
    let volume = node
        .storage
        .virtual_devices(group)
        .map(|device| device.id)
        .find(|volume| volume.to_string() == id);
    if let Some(id) = volume {
        node.storage.check_deletable(Volume::Device(id))?;
        node.storage.devices.retain(|device| device.id != id);
        node.storage.prune_cache_sets();
    }
    Ok(Reply::deleted())
}
