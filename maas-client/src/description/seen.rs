//! Detects changes that other processes make to a machine between steps.
//!
//! MAAS has no lock for a machine's configuration, so the last write wins. The machine is therefore read again before
//! each write and compared with its state after the previous write.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::json;

use crate::{Filesystem, Interface, LinkMode, Machine};

/// A mutable part of a machine. IDs stay the same when names change.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Component {
    Setting(&'static str),
    Tag(String),
    BootDisk,
    /// A block device, by ID.
    Device(i64),
    Partition(i64),
    /// A RAID, volume group or bcache. These share one ID space in MAAS.
    Group(i64),
    Interface(i64),
}

/// The effect of a write, according to the response.
#[derive(Debug, Default)]
pub(super) struct WriteEffect {
    /// The written parts and their new state, or `None` if deleted.
    pub(super) components: Vec<(Component, Option<String>)>,
    /// The parts that MAAS changes as a side effect.
    pub(super) side_effects: BTreeSet<Component>,
}

impl WriteEffect {
    pub(super) fn for_component(component: Component, state: Option<String>) -> Self {
        Self {
            components: vec![(component, state)],
            side_effects: BTreeSet::new(),
        }
    }
}

/// A fingerprint of a filesystem's configuration. A recreated filesystem has a new UUID.
pub(super) fn filesystem_fingerprint(filesystem: Option<&Filesystem>) -> String {
    filesystem.map_or_else(String::new, |filesystem| {
        let text = |text: &Option<String>| text.clone().unwrap_or_default();
        let parts = [
            &filesystem.uuid,
            &filesystem.label,
            &filesystem.mount_point,
            &filesystem.mount_options,
        ]
        .map(text);
        json!([filesystem.fstype, parts]).to_string()
    })
}

/// A fingerprint of an interface's configuration.
pub(super) fn interface_fingerprint(interface: &Interface) -> String {
    // MAAS lists links in no particular order, and automatically brings up interfaces that have no address.
    let chosen = interface.links.iter();
    let chosen = chosen.filter(|link| link.mode != LinkMode::LinkUp);
    let links: BTreeSet<i64> = chosen.map(|link| link.id).collect();
    let vlan = interface.vlan.as_ref().map(|vlan| vlan.id);
    let mtu = interface.params.get("mtu");
    json!([vlan, links, mtu, interface.parents]).to_string()
}

/// Returns the settings that a description covers, and the status, which reveals an allocation by another process.
pub(super) fn setting_values(machine: &Machine) -> Vec<(Component, String)> {
    let name = |name: Option<&String>| name.cloned().unwrap_or_default();
    let settings = [
        ("hostname", machine.hostname.clone()),
        (
            "domain",
            name(machine.domain.as_ref().map(|domain| &domain.name)),
        ),
        ("description", machine.description.clone()),
        ("zone", name(machine.zone.as_ref().map(|zone| &zone.name))),
        ("pool", name(machine.pool.as_ref().map(|pool| &pool.name))),
        ("power_type", machine.power_type.clone()),
        ("min_hwe_kernel", name(machine.min_hwe_kernel.as_ref())),
        ("status", machine.status.to_string()),
    ];
    settings
        .into_iter()
        .map(|(setting, value)| (Component::Setting(setting), value))
        .collect()
}

fn machine_fingerprints(machine: &Machine) -> BTreeMap<Component, String> {
    let devices = machine.blockdevice_set.iter();
    let partitions = devices.clone().flat_map(|device| &device.partitions);
    let groups = machine.volume_groups.iter().map(|group| group.id);
    let groups = groups.chain(machine.raids.iter().map(|raid| raid.id));
    let groups = groups.chain(machine.bcaches.iter().map(|bcache| bcache.id));
    let tags = machine.tag_names.iter();
    let boot_disk = machine.boot_disk.as_ref().map(|disk| disk.id.to_string());

    setting_values(machine)
        .into_iter()
        .chain(tags.map(|tag| (Component::Tag(tag.clone()), String::new())))
        .chain(boot_disk.map(|disk| (Component::BootDisk, disk)))
        .chain(devices.map(|device| {
            (
                Component::Device(device.id),
                filesystem_fingerprint(device.filesystem.as_ref()),
            )
        }))
        .chain(partitions.map(|partition| {
            (
                Component::Partition(partition.id),
                filesystem_fingerprint(partition.filesystem.as_ref()),
            )
        }))
        .chain(groups.map(|id| (Component::Group(id), String::new())))
        .chain(machine.interface_set.iter().map(|interface| {
            (
                Component::Interface(interface.id),
                interface_fingerprint(interface),
            )
        }))
        .collect()
}

/// The last observed state of a machine, and the changes that other processes have made since this call started.
#[derive(Debug)]
pub(super) struct ChangeTracker {
    last: BTreeMap<Component, String>,
    side_effects: BTreeSet<Component>,
    external_changes: BTreeSet<Component>,
}

impl ChangeTracker {
    pub(super) fn new(machine: &Machine) -> Self {
        Self {
            last: machine_fingerprints(machine),
            side_effects: BTreeSet::new(),
            external_changes: BTreeSet::new(),
        }
    }

    /// Records a write by this call.
    pub(super) fn record_write(&mut self, written: WriteEffect) {
        for (component, state) in written.components {
            match state {
                Some(state) => drop(self.last.insert(component, state)),
                None => drop(self.last.remove(&component)),
            }
        }
        self.side_effects.extend(written.side_effects);
    }

    /// Compares the machine with its last state. Returns whether another process has changed it.
    pub(super) fn detect_external_changes(&mut self, machine: &Machine) -> bool {
        let now = machine_fingerprints(machine);
        let before = std::mem::replace(&mut self.last, now);
        let side_effects = std::mem::take(&mut self.side_effects);
        let now = &self.last;
        let differs = |component: &&Component| match (before.get(*component), now.get(*component)) {
            (Some(before), Some(now)) => before != now && !side_effects.contains(*component),
            _ => true,
        };
        let changed: BTreeSet<Component> = before
            .keys()
            .chain(now.keys())
            .filter(differs)
            .cloned()
            .collect();
        let is_changed = !changed.is_empty();
        self.external_changes.extend(changed);
        is_changed
    }

    /// Attributes the next change of these parts to this call, whose write has an unknown outcome.
    pub(super) fn record_uncertain_write(
        &mut self,
        components: impl IntoIterator<Item = Component>,
        machine: &Machine,
    ) {
        let now = machine_fingerprints(machine);
        for component in components {
            match now.get(&component) {
                Some(state) => drop(self.last.insert(component, state.clone())),
                None => drop(self.last.remove(&component)),
            }
        }
    }

    /// The parts that other processes have changed.
    pub(super) fn external_changes(&self) -> &BTreeSet<Component> {
        &self.external_changes
    }
}

/// A device or interface that depends on disks or NICs.
pub(super) struct HardwareDependent {
    /// The names of the backing disks or NICs.
    pub(super) by: BTreeSet<String>,
    /// Whether another process has changed the device or interface.
    pub(super) changed_externally: bool,
}

/// Returns the disks or NICs that other processes changed, and all others that back the same device or interface.
pub(super) fn externally_changed_hardware(dependents: &[HardwareDependent]) -> BTreeSet<String> {
    let mut external_changes = BTreeSet::new();
    loop {
        let count = external_changes.len();
        for it in dependents {
            if it.changed_externally || !it.by.is_disjoint(&external_changes) {
                external_changes.extend(it.by.iter().cloned());
            }
        }
        if external_changes.len() == count {
            return external_changes;
        }
    }
}
