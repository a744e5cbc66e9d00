//! Resolves references to disks and partitions in form fields.

use super::{FileSystemSlots, Storage, StorageView, Volume};
use crate::fields::Fields;

impl Fields<'_> {
    /// Resolves a field's IDs or names to disks or partitions that satisfy `may_be_chosen`.
    pub(crate) fn volumes(
        &mut self,
        field: &str,
        view: &StorageView<'_>,
        may_be_chosen: impl Fn(Volume) -> bool,
    ) -> Vec<Volume> {
        let mut chosen = Vec::new();
        for value in self
            .form
            .all(field)
            .into_iter()
            .filter(|value| !value.is_empty())
        {
            let volume = self.named_volume(field, value, view, &may_be_chosen);
            chosen.extend(volume.filter(|volume| !chosen.contains(volume)));
        }
        chosen
    }

    /// Resolves the last value of a field to a disk or partition.
    pub(crate) fn volume(
        &mut self,
        field: &str,
        view: &StorageView<'_>,
        may_be_chosen: impl Fn(Volume) -> bool,
    ) -> Option<Volume> {
        let value = self.text(field)?;
        self.named_volume(field, value, view, &may_be_chosen)
    }

    fn named_volume(
        &mut self,
        field: &str,
        value: &str,
        view: &StorageView<'_>,
        may_be_chosen: &impl Fn(Volume) -> bool,
    ) -> Option<Volume> {
        let found = view.named(value, field.contains("partition"));
        let found = found.filter(|volume| may_be_chosen(*volume));
        if found.is_none() {
            self.not_a_choice(field, value);
        }
        found
    }
}

impl StorageView<'_> {
    /// The disk or partition with this ID or name.
    pub(crate) fn named(&self, value: &str, partition: bool) -> Option<Volume> {
        let number = value.parse::<u64>().ok();
        for device in &self.storage.devices {
            if !partition && (number == Some(device.id) || device.name == value) {
                return Some(Volume::Device(device.id));
            }
            let own_name = value
                .strip_prefix(&*device.name)
                .and_then(|rest| rest.strip_prefix("-part"));
            for found in device.partitions().iter().filter(|_| partition) {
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
