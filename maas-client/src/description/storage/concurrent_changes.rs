//! Disks affected by concurrent changes. A change by another client applies to every device on the same disks.

use std::collections::BTreeSet;

use super::{Storage, device::Device};
use crate::description::{
    MachineDescription,
    seen::{Component, HardwareDependent},
};

impl Storage {
    /// Returns the physical disks that back a device.
    pub(super) fn backing_disks(&self, name: &str) -> BTreeSet<&String> {
        let Some((name, device)) = self.devices.get_key_value(name) else {
            return BTreeSet::new();
        };
        let below = device.kind.parent_names();
        if below.is_empty() {
            return BTreeSet::from([name]);
        }
        below
            .into_iter()
            .flat_map(|below| self.backing_disks(below))
            .collect()
    }

    /// Returns a device and all devices that it is built on.
    pub(in crate::description) fn device_and_ancestors(&self, name: &str) -> Vec<Component> {
        let Some(device) = self.devices.get(name) else {
            return Vec::new();
        };
        let below = device.kind.parent_names().into_iter();
        let below = below.flat_map(|below| self.device_and_ancestors(below));
        device.components().into_iter().chain(below).collect()
    }

    /// Records that a device will be deleted.
    pub(in crate::description) fn mark_for_deletion(&mut self, name: &str) {
        let device = self.devices.get(name);
        let components = device.map(Device::components).unwrap_or_default();
        self.pending_deletions.extend(components);
    }

    /// Copies the deletion marks of an earlier snapshot.
    pub(in crate::description) fn inherit_deletions(&mut self, earlier: Self) {
        self.pending_deletions.extend(earlier.pending_deletions);
    }

    pub(super) fn is_marked_for_deletion(&self, device: &Device) -> bool {
        let components = device.components();
        components
            .iter()
            .any(|component| self.pending_deletions.contains(component))
    }

    pub(in crate::description) fn boot_disk(&self) -> Option<&str> {
        self.boot_disk.as_deref()
    }

    /// Returns the disks of each device, and whether the device is in `components`.
    pub(in crate::description) fn hardware_dependents(
        &self,
        components: &BTreeSet<Component>,
    ) -> Vec<HardwareDependent> {
        let dependents = |(name, device): (&String, &Device)| HardwareDependent {
            by: self.backing_disks(name).into_iter().cloned().collect(),
            changed_externally: device
                .components()
                .iter()
                .any(|component| components.contains(component)),
        };
        self.devices.iter().map(dependents).collect()
    }

    /// Removes from a description every device that uses a disk for which `keep` is false.
    pub(in crate::description) fn retain_devices_on_disks(
        &self,
        description: &mut MachineDescription,
        keep: impl Fn(&str) -> bool,
    ) {
        let stays = |name: &String| self.backing_disks(name).into_iter().all(|disk| keep(disk));
        let disks = description.disks.get_or_insert_default();
        disks.retain(|disk| keep(&disk.name));
        description.raids.retain(|raid| stays(&raid.name));
        description.volume_groups.retain(|group| stays(&group.name));
        description.bcaches.retain(|bcache| stays(&bcache.name));
    }
}
