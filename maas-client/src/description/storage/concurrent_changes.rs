//! Which disks a device stands on: what other programs have changed is theirs, with everything else on the same disks.

use std::collections::BTreeSet;

use super::{Storage, device::Device};
use crate::description::{
    MachineDescription,
    seen::{Carried, Thing},
};

impl Storage {
    /// The disks on which a device stands in the end.
    pub(super) fn disks_below(&self, name: &str) -> BTreeSet<&String> {
        let Some((name, device)) = self.devices.get_key_value(name) else {
            return BTreeSet::new();
        };
        let below = device.kind.below();
        if below.is_empty() {
            return BTreeSet::from([name]);
        }
        below
            .into_iter()
            .flat_map(|below| self.disks_below(below))
            .collect()
    }

    /// A device and what it stands on.
    pub(in crate::description) fn things_below(&self, name: &str) -> Vec<Thing> {
        let Some(device) = self.devices.get(name) else {
            return Vec::new();
        };
        let below = device.kind.below().into_iter();
        let below = below.flat_map(|below| self.things_below(below));
        device.things().into_iter().chain(below).collect()
    }

    /// Remembers that a device goes.
    pub(in crate::description) fn let_go(&mut self, name: &str) {
        let device = self.devices.get(name);
        let things = device.map(Device::things).unwrap_or_default();
        self.leaving.extend(things);
    }

    /// Remembers the same as an earlier one.
    pub(in crate::description) fn remember(&mut self, earlier: Self) {
        self.leaving.extend(earlier.leaving);
    }

    /// Whether it was said of a device that it goes.
    pub(super) fn is_leaving(&self, device: &Device) -> bool {
        let things = device.things();
        things.iter().any(|thing| self.leaving.contains(thing))
    }

    pub(in crate::description) fn boot_disk(&self) -> Option<&str> {
        self.boot_disk.as_deref()
    }

    /// The disks under each device, and whether the device is one of these things.
    pub(in crate::description) fn carried(&self, things: &BTreeSet<Thing>) -> Vec<Carried> {
        let carried = |(name, device): (&String, &Device)| Carried {
            by: self.disks_below(name).into_iter().cloned().collect(),
            is_theirs: device.things().iter().any(|thing| things.contains(thing)),
        };
        self.devices.iter().map(carried).collect()
    }

    /// Keeps of a description of these devices what stands only on disks of which `keep` says so.
    pub(in crate::description) fn retain(
        &self,
        description: &mut MachineDescription,
        keep: impl Fn(&str) -> bool,
    ) {
        let stays = |name: &String| self.disks_below(name).into_iter().all(|disk| keep(disk));
        let disks = description.disks.get_or_insert_default();
        disks.retain(|disk| keep(&disk.name));
        description.raids.retain(|raid| stays(&raid.name));
        description.volume_groups.retain(|group| stays(&group.name));
        description.bcaches.retain(|bcache| stays(&bcache.name));
    }
}
