//! Bcache devices and cache sets.

use super::device_group::{CACHE_MODES, check_group_name, prepare_member_volume, retain_fields};
use super::{DeviceBacking, DeviceGroup, GroupKind, Membership, Storage, Volume};
use crate::call::Call;
use crate::fields::FormValidator;
use crate::node::Node;
use crate::reply::{HandlerResult, Reply};
use crate::state::State;

pub(super) fn requested_cache_set(
    storage: &Storage,
    fields: &mut FormValidator<'_>,
) -> Option<u64> {
    let value = fields.trimmed_text("cache_set")?;
    let mut sets = storage.cache_sets.iter();
    let found =
        sets.find(|set| set.id.to_string() == value || storage.cache_set_name(set.id) == value);
    if found.is_none() {
        fields.reject_invalid_choice("cache_set", value);
    }
    found.map(|set| set.id)
}

pub(crate) fn create_bcache(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let mut fields = FormValidator::new(&call.form)?;
    fields.required_text("cache_set");
    fields.required_text("cache_mode");
    let cache_set = requested_cache_set(&node.storage, &mut fields);
    let cache_mode = fields
        .read_choice("cache_mode", &CACHE_MODES)
        .unwrap_or_default()
        .to_owned();

    let view = node.storage_view();
    let is_free = |volume| view.storage.is_free(volume);
    let device = fields.read_volume("backing_device", &view, is_free);
    let partition = fields.read_volume("backing_partition", &view, is_free);
    let refusal = match (cache_set, device, partition) {
        (None, ..) => "Bcache requires a cache_set.",
        (_, Some(_), Some(_)) => "A Bcache can have either a backing device or partition.",
        (_, None, None) => "Either backing_device or backing_partition must be specified.",
        _ => "",
    };
    if !refusal.is_empty() {
        fields.reject("__all__", refusal);
    }

    let name = fields.trimmed_text("name").unwrap_or_default().to_owned();
    let uuid = fields.read_uuid("uuid");
    fields.finish()?;
    check_group_name(&name)?;
    node.storage.check_name(&name, None)?;

    let backing = device.or(partition);
    let storage = &mut node.storage;
    let sequences = &mut state.sequences;
    let parts: Vec<_> = backing
        .into_iter()
        .map(|volume| {
            (
                prepare_member_volume(storage, volume, sequences),
                "bcache-backing",
            )
        })
        .collect();
    let kind = GroupKind::Bcache {
        cache_mode,
        cache_set: cache_set.unwrap_or_default(),
    };
    let id = storage.add_group(&name, kind, &parts, sequences);
    storage.set_group_uuid(id, uuid);
    storage.check_backing_device(id)?;

    let rendered = node
        .storage
        .group(id)
        .map(|group| node.storage_view().render_group(group));
    // MAAS renders a new bcache as a generic group, with fewer fields.
    Ok(Reply::json(&retain_fields(
        rendered.unwrap_or_default(),
        &[
            "id",
            "uuid",
            "name",
            "cache_mode",
            "cache_set",
            "virtual_device",
        ],
    )))
}

/// Reads a bcache's new backing volume. A device takes precedence over a partition.
pub(super) fn read_backing_volume(
    node: &Node,
    fields: &mut FormValidator<'_>,
    group: u64,
) -> Option<Volume> {
    let view = node.storage_view();
    let own = view
        .storage
        .virtual_devices(group)
        .next()
        .map(|device| device.id);
    let is_usable = |volume| {
        let is_own = own.map(Volume::Device) == Some(volume);
        (view.storage.is_free(volume) && !is_own)
            || view.storage.first_member(Membership::Group(group)) == Some(volume)
    };
    let device = fields.read_volume("backing_device", &view, is_usable);
    let partition = fields.read_volume("backing_partition", &view, is_usable);
    device.or(partition)
}

impl Storage {
    /// Rejects a logical volume as a bcache backing device.
    pub(super) fn check_backing_device(&self, bcache: u64) -> Result<(), Reply> {
        let member = self.first_member(Membership::Group(bcache));
        let device = member.and_then(|volume| self.device_of(volume));
        let group = device.and_then(|device| match device.backing {
            DeviceBacking::Group { group, .. } => self.group(group),
            DeviceBacking::Disk { .. } => None,
        });
        if group.is_some_and(|group| group.kind == GroupKind::VolumeGroup) {
            let message = "Bcache cannot use a logical volume as a backing device.";
            return Err(Reply::model_error(message));
        }
        Ok(())
    }
}

pub(crate) fn list_cache_sets(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    let view = state.nodes[at].storage_view();
    let sets = view
        .storage
        .cache_sets
        .iter()
        .map(|set| view.render_cache_set(set.id));
    Ok(Reply::json(&sets.collect::<Vec<_>>()))
}

pub(crate) fn cache_set_id(node: &Node, call: &Call) -> Result<u64, Reply> {
    let named = call.path_argument(1);
    let mut sets = node.storage.cache_sets.iter();
    sets.find(|set| set.id.to_string() == named || node.storage.cache_set_name(set.id) == named)
        .map(|set| set.id)
        .ok_or_else(|| Reply::not_found("CacheSet"))
}

pub(crate) fn read_cache_set(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &state.nodes[at];
    Ok(Reply::json(
        &node
            .storage_view()
            .render_cache_set(cache_set_id(node, call)?),
    ))
}

pub(crate) fn create_cache_set(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let mut fields = FormValidator::new(&call.form)?;
    let view = node.storage_view();
    let is_free = |volume| view.storage.is_free(volume);
    let device = fields.read_volume("cache_device", &view, is_free);
    let partition = fields.read_volume("cache_partition", &view, is_free);
    let chosen = match (device, partition) {
        (Some(_), Some(_)) => {
            let message = "Cannot set both cache_device and cache_partition.";
            fields.reject("__all__", message);
            None
        }
        (None, None) => {
            let message = "Either cache_device or cache_partition must be specified.";
            fields.reject("__all__", message);
            None
        }
        _ => device.or(partition),
    };
    fields.finish()?;
    let Some(volume) = chosen else {
        return Err(Reply::not_found("BlockDevice"));
    };
    let volume = prepare_member_volume(&mut node.storage, volume, &mut state.sequences);
    let id = node.storage.add_cache_set(volume, &mut state.sequences);
    Ok(Reply::json(&node.storage_view().render_cache_set(id)))
}

pub(crate) fn update_cache_set(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let id = cache_set_id(node, call)?;

    let mut fields = FormValidator::new(&call.form)?;
    let view = node.storage_view();
    let own = view.storage.first_member(Membership::CacheSet(id));
    let is_usable = |volume| view.storage.is_free(volume) || own == Some(volume);
    let device = fields.read_volume("cache_device", &view, is_usable);
    let partition = fields.read_volume("cache_partition", &view, is_usable);
    if device.is_some() && partition.is_some() {
        for field in ["cache_device", "cache_partition"] {
            fields.reject(field, "Cannot set both cache_device and cache_partition.");
        }
    }
    fields.finish()?;

    if let Some(volume) = device.or(partition) {
        let new = prepare_member_volume(&mut node.storage, volume, &mut state.sequences);
        if new != volume && matches!(own, Some(Volume::Device(_))) {
            // MAAS creates a partition on the boot disk, but keeps its reference to the old device.
            let message = "Only one of partition, block device can be specified.";
            return Err(Reply::model_error(message));
        }
        node.storage.remove_members(Membership::CacheSet(id));
        node.storage.add_member(
            new,
            "bcache-cache",
            Membership::CacheSet(id),
            &mut state.sequences,
        );
    }

    Ok(Reply::json(&node.storage_view().render_cache_set(id)))
}

pub(crate) fn delete_cache_set(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let node = &mut state.nodes[at];
    let id = cache_set_id(node, call)?;
    let is_used = |group: &DeviceGroup| matches!(group.kind, GroupKind::Bcache { cache_set, .. } if cache_set == id);
    if node.storage.groups.iter().any(is_used) {
        return Err(Reply::error(
            400,
            "Cannot delete cache set; it's currently in use.",
        ));
    }
    node.storage.remove_members(Membership::CacheSet(id));
    node.storage.cache_sets.retain(|set| set.id != id);
    Ok(Reply::deleted())
}
