//! What a machine looks like between two steps: by this other programs' changes are noticed.
//!
//! MAAS has no lock for a machine's layout, and the last one who writes wins. So the machine is read again right before each
//! write, and compared with what it was after the last one.

use std::collections::{BTreeMap, BTreeSet};

use crate::{Filesystem, Interface, LinkMode, Machine};

/// A mutable part of a machine. IDs stay the same when names change.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Thing {
    Setting(&'static str),
    Tag(String),
    BootDisk,
    /// A block device, by its number.
    Device(i64),
    Partition(i64),
    /// A RAID, a volume group or a bcache, which MAAS numbers together.
    Group(i64),
    Interface(i64),
}

/// The effect of a write, according to the response.
#[derive(Debug, Default)]
pub(super) struct Written {
    /// The written parts and their new state, or `None` if deleted.
    pub(super) things: Vec<(Thing, Option<String>)>,
    /// The parts that MAAS changes as a side effect.
    pub(super) around: BTreeSet<Thing>,
}

impl Written {
    pub(super) fn one(thing: Thing, state: Option<String>) -> Self {
        Self {
            things: vec![(thing, state)],
            around: BTreeSet::new(),
        }
    }
}

/// A fingerprint of a filesystem's configuration. A recreated filesystem has a new UUID.
pub(super) fn of_filesystem(filesystem: Option<&Filesystem>) -> String {
    filesystem.map_or_else(String::new, |it| {
        let text = |text: &Option<String>| text.clone().unwrap_or_default();
        let parts = [&it.uuid, &it.label, &it.mount_point, &it.mount_options].map(text);
        format!("{} {parts:?}", it.fstype)
    })
}

/// A fingerprint of an interface's configuration.
pub(super) fn of_interface(interface: &Interface) -> String {
    // MAAS lists links in no order, and brings interfaces without an address up by itself.
    let chosen = interface.links.iter();
    let chosen = chosen.filter(|link| link.mode != LinkMode::LinkUp);
    let links: BTreeSet<i64> = chosen.map(|link| link.id).collect();
    let vlan = interface.vlan.as_ref().map(|vlan| vlan.id);
    let mtu = interface.params.get("mtu");
    format!("{vlan:?} {links:?} {mtu:?} {:?}", interface.parents)
}

/// The settings that a description is about, and the status, by which others take a machine.
pub(super) fn of_settings(machine: &Machine) -> Vec<(Thing, String)> {
    let name = |name: Option<&String>| name.cloned().unwrap_or_default();
    let settings = [
        ("hostname", machine.hostname.clone()),
        ("domain", name(machine.domain.as_ref().map(|it| &it.name))),
        ("description", machine.description.clone()),
        ("zone", name(machine.zone.as_ref().map(|it| &it.name))),
        ("pool", name(machine.pool.as_ref().map(|it| &it.name))),
        ("power_type", machine.power_type.clone()),
        ("min_hwe_kernel", name(machine.min_hwe_kernel.as_ref())),
        ("status", machine.status.to_string()),
    ];
    settings
        .into_iter()
        .map(|(setting, value)| (Thing::Setting(setting), value))
        .collect()
}

fn of_machine(machine: &Machine) -> BTreeMap<Thing, String> {
    let devices = machine.blockdevice_set.iter();
    let partitions = devices.clone().flat_map(|device| &device.partitions);
    let groups = machine.volume_groups.iter().map(|group| group.id);
    let groups = groups.chain(machine.raids.iter().map(|raid| raid.id));
    let groups = groups.chain(machine.bcaches.iter().map(|bcache| bcache.id));
    let tags = machine.tag_names.iter();
    let boot_disk = machine.boot_disk.as_ref().map(|disk| disk.id.to_string());
    of_settings(machine)
        .into_iter()
        .chain(tags.map(|tag| (Thing::Tag(tag.clone()), String::new())))
        .chain(boot_disk.map(|disk| (Thing::BootDisk, disk)))
        .chain(devices.map(|it| (Thing::Device(it.id), of_filesystem(it.filesystem.as_ref()))))
        .chain(partitions.map(|it| {
            (
                Thing::Partition(it.id),
                of_filesystem(it.filesystem.as_ref()),
            )
        }))
        .chain(groups.map(|id| (Thing::Group(id), String::new())))
        .chain(
            machine
                .interface_set
                .iter()
                .map(|it| (Thing::Interface(it.id), of_interface(it))),
        )
        .collect()
}

/// The last observed state of a machine, and the changes that other processes have made since this call started.
#[derive(Debug)]
pub(super) struct Seen {
    last: BTreeMap<Thing, String>,
    around: BTreeSet<Thing>,
    theirs: BTreeSet<Thing>,
}

impl Seen {
    pub(super) fn new(machine: &Machine) -> Self {
        Self {
            last: of_machine(machine),
            around: BTreeSet::new(),
            theirs: BTreeSet::new(),
        }
    }

    /// Records a write by this call.
    pub(super) fn write(&mut self, written: Written) {
        for (thing, state) in written.things {
            match state {
                Some(state) => drop(self.last.insert(thing, state)),
                None => drop(self.last.remove(&thing)),
            }
        }
        self.around.extend(written.around);
    }

    /// Compares the machine with its last state. Returns whether another process has changed it.
    pub(super) fn compare(&mut self, machine: &Machine) -> bool {
        let now = of_machine(machine);
        let before = std::mem::replace(&mut self.last, now);
        let around = std::mem::take(&mut self.around);
        let now = &self.last;
        let differs = |thing: &&Thing| match (before.get(*thing), now.get(*thing)) {
            (Some(before), Some(now)) => before != now && !around.contains(*thing),
            _ => true,
        };
        let changed: BTreeSet<Thing> = before
            .keys()
            .chain(now.keys())
            .filter(differs)
            .cloned()
            .collect();
        let is_changed = !changed.is_empty();
        self.theirs.extend(changed);
        is_changed
    }

    /// Attributes the next change of these parts to this call, whose write has an unknown outcome.
    pub(super) fn expect(&mut self, things: impl IntoIterator<Item = Thing>, machine: &Machine) {
        let now = of_machine(machine);
        for thing in things {
            match now.get(&thing) {
                Some(state) => drop(self.last.insert(thing, state.clone())),
                None => drop(self.last.remove(&thing)),
            }
        }
    }

    /// The parts that other processes have changed.
    pub(super) fn theirs(&self) -> &BTreeSet<Thing> {
        &self.theirs
    }
}

/// A device or interface that depends on disks or NICs.
pub(super) struct Carried {
    /// The names of these.
    pub(super) by: BTreeSet<String>,
    /// Whether others have changed it.
    pub(super) is_theirs: bool,
}

/// The disks or NICs that other processes have changed. Those that back the same device count as one.
pub(super) fn carriers_of_others(carried: &[Carried]) -> BTreeSet<String> {
    let mut theirs = BTreeSet::new();
    loop {
        let count = theirs.len();
        for it in carried {
            if it.is_theirs || !it.by.is_disjoint(&theirs) {
                theirs.extend(it.by.iter().cloned());
            }
        }
        if theirs.len() == count {
            return theirs;
        }
    }
}
