//! Formats, mounts and removes file systems on disks and partitions.

use super::block_device::{group_type_name, volume_from_path, volume_response, volume_type_name};
use super::{FileSystem, MOUNTABLE_FILE_SYSTEMS, Membership, Volume};
use crate::call::Call;
use crate::fields::FormValidator;
use crate::node::Node;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

/// Maximum length of labels, mount points and mount options, in characters.
const MAX_FIELD_LENGTH: usize = 255;

pub(crate) fn format(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let volume = volume_from_path(node, call)?;
    let in_use = node.is_in_use();

    let mut fields = FormValidator::new(&call.form)?;
    fields.required_text("fstype");
    let fstype = fields
        .read_choice("fstype", &MOUNTABLE_FILE_SYSTEMS)
        .unwrap_or_default();
    let label = fields.trimmed_text("label").unwrap_or_default().to_owned();
    let uuid = fields.read_uuid("uuid");
    let storage = &mut node.storage;
    match volume {
        Volume::Device(id) => {
            let device = storage.device(id);
            let has_partitions = device.is_some_and(|device| device.table.is_some());
            if has_partitions && !fields.has_field_error("fstype") {
                fields.reject(
                    "__all__",
                    "Cannot format block device with a partition table.",
                );
            }
        }
        Volume::Partition(id) if storage.is_esxi_partition(id) => {
            fields.reject("VMFS", "Base VMFS partitions may not be formatted.");
        }
        Volume::Partition(_) => {}
    }
    fields.finish()?;

    let old = storage
        .file_system_slots_mut(volume)
        .and_then(|formatted| formatted.slot_for_new_file_system(in_use).as_ref());
    if let Some(old) = old.filter(|old| !MOUNTABLE_FILE_SYSTEMS.contains(&&*old.fstype)) {
        let message = format!(
            "Cannot format a {} that has a filesystem type of {}.",
            volume_type_name(volume),
            old.fstype
        );
        return Err(Reply::model_error(&message));
    }
    let length = label.chars().count();
    if length > MAX_FIELD_LENGTH {
        let message = format!(
            "Ensure this value has at most {MAX_FIELD_LENGTH} characters (it has {length})."
        );
        return Err(Reply::model_field_error("label", &message));
    }
    storage.check_boot_disk(volume)?;
    if matches!(fstype, "ramfs" | "tmpfs") {
        return Err(Reply::model_error("Virtual filesystems must be mounted."));
    }

    let mut made = FileSystem::new(fstype, uuid.unwrap_or_else(|| state.sequences.uuid()));
    made.label = Some(label);
    if let Some(formatted) = storage.file_system_slots_mut(volume) {
        *formatted.slot_for_new_file_system(in_use) = Some(made);
    }
    volume_response(node, volume)
}

pub(crate) fn unformat(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let volume = volume_from_path(node, call)?;
    let in_use = node.is_in_use();
    let current = require_file_system(node, volume)?;
    let what = volume_type_name(volume);
    if current.mount_point.is_some() {
        return Err(Reply::error(
            400,
            &format!(
                "Filesystem is mounted and cannot be unformatted. Unmount the filesystem before unformatting the {what}."
            ),
        ));
    }
    if let Some(group) = group_type_name(&node.storage, Some(&current)) {
        return Err(Reply::error(
            400,
            &format!(
                "Filesystem is part of a {group}, and cannot be unformatted. Remove {what} from {group} before unformatting the {what}."
            ),
        ));
    }
    if let Some(formatted) = node.storage.file_system_slots_mut(volume) {
        *formatted.effective_slot_mut(in_use) = None;
    }
    node.storage.prune_cache_sets();
    volume_response(node, volume)
}

/// Returns a volume's file system, or an error if the volume is not formatted.
pub(super) fn require_file_system(node: &mut Node, volume: Volume) -> Result<FileSystem, Reply> {
    let in_use = node.is_in_use();
    let formatted = node.storage.file_system_slots_mut(volume);
    let current = formatted.and_then(|formatted| formatted.effective_file_system(in_use).cloned());
    let what = if matches!(volume, Volume::Device(_)) {
        "Block device"
    } else {
        "Partition"
    };
    current.ok_or_else(|| Reply::error(400, &format!("{what} is not formatted.")))
}

/// Reads and validates the `mount_point` field.
pub(crate) fn read_mount_point(fields: &mut FormValidator<'_>) -> Option<String> {
    fields.required_text("mount_point")?;
    let mount_point = fields.text_with_max_length("mount_point", MAX_FIELD_LENGTH)?;
    if !mount_point.starts_with('/') {
        fields.reject("mount_point", "Enter a valid value.");
    }
    Some(mount_point.to_owned())
}

pub(crate) fn mount(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let volume = volume_from_path(node, call)?;
    let in_use = node.is_in_use();

    let mut fields = FormValidator::new(&call.form)?;
    let current = require_file_system(node, volume).ok();
    let mut point = None;
    match &current {
        None => fields.reject(
            "__all__",
            "Cannot mount an unformatted partition or block device.",
        ),
        Some(current) => {
            // Swap has no mount point.
            point = if current.fstype == "swap" {
                Some("none".to_owned())
            } else {
                read_mount_point(&mut fields)
            };
            if matches!(current.part_of, Some(Membership::Group(_))) {
                fields.reject(
                    "__all__",
                    "Filesystem is part of a filesystem group, and cannot be mounted.",
                );
            }
        }
    }
    let options = fields.text_with_max_length("mount_options", MAX_FIELD_LENGTH);
    let options = options.unwrap_or_default().to_owned();
    fields.finish()?;

    // A disk can have become the boot disk after it was formatted.
    node.storage.check_boot_disk(volume)?;
    if let Some(point) = &point {
        node.storage
            .check_mount_point(point, Some(volume), in_use)?;
    }

    if let Some(own) = node
        .storage
        .file_system_slots_mut(volume)
        .and_then(|formatted| formatted.effective_slot_mut(in_use).as_mut())
    {
        own.mount_point = point;
        own.mount_options = Some(options);
    }
    volume_response(node, volume)
}

pub(crate) fn unmount(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let volume = volume_from_path(node, call)?;
    let in_use = node.is_in_use();
    if require_file_system(node, volume)?.mount_point.is_none() {
        return Err(Reply::error(400, "Filesystem is already unmounted."));
    }
    node.storage.check_boot_disk(volume)?;
    if let Some(own) = node
        .storage
        .file_system_slots_mut(volume)
        .and_then(|formatted| formatted.effective_slot_mut(in_use).as_mut())
    {
        own.mount_point = None;
        own.mount_options = None;
    }
    volume_response(node, volume)
}
