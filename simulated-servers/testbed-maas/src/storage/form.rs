//! Resolves references to disks and partitions in form fields.

use super::{FileSystemSlots, Storage, StorageView, Volume};
use crate::fields::FormValidator;
use crate::state::is_identified_by;

impl FormValidator<'_> {
    /// Resolves a field's IDs or names to disks or partitions that satisfy `may_be_chosen`.
    pub(crate) fn read_volumes(
        &mut self,
        field: &str,
        view: &StorageView<'_>,
        may_be_chosen: impl Fn(Volume) -> bool,
    ) -> Vec<Volume> {
        let mut chosen = Vec::new();
        for value in self
            .form
            .get_all(field)
            .into_iter()
            .filter(|value| !value.is_empty())
        {
            let volume = self.resolve_volume(field, value, view, &may_be_chosen);
            chosen.extend(volume.filter(|volume| !chosen.contains(volume)));
        }
        chosen
    }

    /// Resolves the last value of a field to a disk or partition.
    pub(crate) fn read_volume(
        &mut self,
        field: &str,
        view: &StorageView<'_>,
        may_be_chosen: impl Fn(Volume) -> bool,
    ) -> Option<Volume> {
        let value = self.trimmed_text(field)?;
        self.resolve_volume(field, value, view, &may_be_chosen)
    }

    fn resolve_volume(
        &mut self,
        field: &str,
        value: &str,
        view: &StorageView<'_>,
        may_be_chosen: &impl Fn(Volume) -> bool,
    ) -> Option<Volume> {
        let found = if field.contains("partition") {
            view.find_partition(value)
        } else {
            view.find_device(value)
        };
        let found = found.filter(|volume| may_be_chosen(*volume));
        if found.is_none() {
            self.reject_invalid_choice(field, value);
        }
        found
    }
}

impl StorageView<'_> {
    /// The block device with this ID or name.
    pub(crate) fn find_device(&self, value: &str) -> Option<Volume> {
        let mut devices = self.storage.devices.iter();
        let found = devices.find(|device| is_identified_by(device.id, &device.name, value))?;
        Some(Volume::Device(found.id))
    }

    /// The partition with this ID or name.
    pub(crate) fn find_partition(&self, value: &str) -> Option<Volume> {
        let number = value.parse::<u64>().ok();
        for device in &self.storage.devices {
            let own_name = value
                .strip_prefix(&*device.name)
                .and_then(|rest| rest.strip_prefix("-part"));
            for found in device.partitions() {
                if number == Some(found.id) || own_name == Some(&found.index.to_string()) {
                    return Some(Volume::Partition(found.id));
                }
            }
        }
        None
    }
}

impl Storage {
    /// Whether a volume has neither a file system nor partitions.
    pub(crate) fn is_free(&self, volume: Volume) -> bool {
        self.devices.iter().any(|device| {
            let is_blank = |formatted: &FileSystemSlots| {
                formatted.own.is_none() && formatted.acquired.is_none()
            };
            match volume {
                Volume::Device(id) => {
                    device.id == id && device.table.is_none() && is_blank(&device.formatted)
                }
                Volume::Partition(id) => device
                    .partitions()
                    .iter()
                    .any(|partition| partition.id == id && is_blank(&partition.formatted)),
            }
        })
    }
}
