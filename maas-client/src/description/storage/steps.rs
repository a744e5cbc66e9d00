//! Plans the steps from the current storage devices to the desired devices.

use std::collections::{BTreeMap, BTreeSet};

use sdk_transport::Error;

use super::{
    Action, Storage,
    capacity::Capacity,
    device::{ALIGNMENT, Device, Kind},
    wanted::resolve_name,
};
use crate::description::{
    FilesystemDescription, MachineDescription, deleted_dependency_error, describes_storage,
    step::{self, Difference, Step},
};

/// What a device is used for. A device can have only one use.
#[derive(PartialEq)]
enum DeviceUsage<'a> {
    Filesystem,
    Partitions,
    PartOf(&'a str),
}

impl DeviceUsage<'_> {
    /// Whether this use accounts for the child device: any partition, or the device that `PartOf` names.
    fn matches_child(&self, name: &str, device: &Device) -> bool {
        match self {
            Self::Filesystem => false,
            Self::Partitions => matches!(device.kind, Kind::Partition { .. }),
            Self::PartOf(other) => *other == name,
        }
    }
}

/// Plans the steps that make a machine's storage match a description.
struct Planner<'a> {
    storage: &'a Storage,
    wanted: &'a [(String, Device)],
    described: BTreeMap<&'a str, &'a Device>,
    /// The use of each described device and of its underlying devices.
    uses: BTreeMap<&'a str, DeviceUsage<'a>>,
    /// The devices to delete unless they are described.
    unwanted: BTreeSet<&'a str>,
    /// The devices to delete.
    to_delete: BTreeSet<&'a str>,
}

impl Storage {
    /// Returns the ordered steps that apply the description, or none if the storage is up to date.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if MAAS would reject a step, or if a device that the
    /// description omits would be deleted.
    pub(in crate::description) fn plan_steps(
        &self,
        description: &MachineDescription,
    ) -> Result<Vec<Step>, Error> {
        let wanted = self.desired_devices(description)?;
        let mut change = Planner {
            storage: self,
            wanted: &wanted,
            described: wanted
                .iter()
                .map(|(name, device)| (name.as_str(), device))
                .collect(),
            uses: usage_by_device(&wanted)?,
            unwanted: self.deletion_candidates(description, &wanted)?,
            to_delete: BTreeSet::new(),
        };
        change.find_deletions();
        let boot_disk = self.desired_boot_disk(description)?;
        let boots_from = boot_disk.as_deref().or(self.boot_disk.as_deref());
        change.check_boot_disk(boots_from, boot_disk != self.boot_disk)?;
        change.reject_implicit_deletions()?;
        change.check_mount_points()?;
        change.build_steps(boot_disk)
    }

    fn desired_boot_disk(&self, description: &MachineDescription) -> Result<Option<String>, Error> {
        let disks = description.disks.as_deref().unwrap_or_default();
        let mut boot = disks.iter().filter(|disk| disk.boot);
        let Some(disk) = boot.next() else {
            return Ok(self.boot_disk.clone());
        };
        if let Some(other) = boot.next() {
            return Err(Error::invalid_input(format!(
                "`disks`: both \"{}\" and \"{}\" set `boot`, but a machine has only one boot disk",
                disk.name, other.name
            )));
        }
        Ok(self.select_disks(disks)?.remove(&disk.name))
    }

    /// Returns the devices to delete unless they are described: all with `only`, or else those in `remove`, those that
    /// depend only on them, and those that are replaced.
    fn deletion_candidates(
        &self,
        description: &MachineDescription,
        wanted: &[(String, Device)],
    ) -> Result<BTreeSet<&str>, Error> {
        let names = self.devices.keys().map(String::as_str);
        if description.only && describes_storage(description) {
            return Ok(names.collect());
        }

        let chosen = self.select_disks(description.disks.as_deref().unwrap_or_default())?;
        let named: BTreeSet<_> = description
            .remove
            .iter()
            .map(|name| resolve_name(&chosen, name))
            .collect();
        if let Some(partition) = named.iter().find(|name| {
            let found = self.devices.get(*name).map(|device| &device.kind);
            matches!(found, Some(Kind::Partition { .. })) || name.contains("-part")
        }) {
            let disk = partition.split("-part").next().unwrap_or_default();
            return Err(Error::invalid_input(format!(
                "`remove`: cannot remove \"{partition}\" by name, because the next partition would take that name"
            ))
            .with_hint(format!(
                "list the disk \"{disk}\" instead, and describe the partitions that it should have"
            )));
        }

        let mut unwanted: BTreeSet<&str> = names.filter(|name| named.contains(*name)).collect();
        unwanted.extend(self.replaced_devices(wanted));
        let pending_deletions = self
            .devices
            .iter()
            .filter(|(_, device)| self.is_marked_for_deletion(device));
        unwanted.extend(pending_deletions.map(|(name, _)| name.as_str()));

        loop {
            let before = unwanted.len();
            for (name, device) in &self.devices {
                let below = device.kind.parent_names();
                let stands = !below.is_empty()
                    && below
                        .iter()
                        .all(|parent| unwanted.contains(parent.as_str()));
                if stands || self.is_unused_cache_set(name, device, &unwanted) {
                    unwanted.insert(name);
                }
            }
            if unwanted.len() == before {
                return Ok(unwanted);
            }
        }
    }

    /// Returns the devices on repartitioned disks whose mount points the description reuses, such as an old root
    /// filesystem after a boot partition or in its own volume group.
    fn replaced_devices(&self, wanted: &[(String, Device)]) -> BTreeSet<&str> {
        let place = |device: &Device| device.filesystem.as_ref()?.mount_point.clone();
        let mount_points: BTreeSet<_> = wanted
            .iter()
            .filter_map(|(_, device)| place(device))
            .collect();
        let below = wanted
            .iter()
            .flat_map(|(_, device)| device.kind.parent_names());
        let formatted = wanted
            .iter()
            .filter(|(_, device)| device.filesystem.is_some());
        let divided: BTreeSet<_> = below.chain(formatted.map(|(name, _)| name)).collect();

        let is_replaced = |name: &str, device: &Device| {
            let is_described = wanted.iter().any(|(described, _)| described == name);
            let place = place(device).filter(|place| place != "none");
            !is_described
                && place.is_some_and(|place| mount_points.contains(&place))
                && self
                    .backing_disks(name)
                    .iter()
                    .all(|disk| divided.contains(disk))
        };
        let devices = self.devices.iter();
        let replaced = devices.filter(|(name, device)| is_replaced(name, device));
        let replaced: BTreeSet<&str> = replaced.map(|(name, _)| name.as_str()).collect();

        // A volume group is deleted with its last volume.
        let emptied = self.devices.keys().filter(|group| {
            let mut volumes = self.devices.iter().filter(|(_, device)| {
                matches!(&device.kind, Kind::Volume { group: of, .. } if of == *group)
            });
            volumes.clone().next().is_some()
                && volumes.all(|(volume, _)| replaced.contains(volume.as_str()))
        });
        let emptied: Vec<_> = emptied.map(String::as_str).collect();
        replaced.into_iter().chain(emptied).collect()
    }

    /// Whether this is a cache set whose bcaches are all unwanted.
    fn is_unused_cache_set(
        &self,
        name: &String,
        device: &Device,
        unwanted: &BTreeSet<&str>,
    ) -> bool {
        let users = || {
            self.devices
                .iter()
                .filter(|(_, other)| other.kind.parent_names().contains(&name))
        };
        matches!(device.kind, Kind::CacheSet { .. })
            && users().next().is_some()
            && users().all(|(user, _)| unwanted.contains(user.as_str()))
    }
}

fn usage_by_device(wanted: &[(String, Device)]) -> Result<BTreeMap<&str, DeviceUsage<'_>>, Error> {
    let mut uses = BTreeMap::new();
    for (name, device) in wanted {
        let filesystem = device
            .filesystem
            .iter()
            .map(|_| (name.as_str(), DeviceUsage::Filesystem));
        let below = device.kind.exclusive_parents().into_iter().map(|below| {
            let used = match device.kind {
                Kind::Partition { .. } => DeviceUsage::Partitions,
                _ => DeviceUsage::PartOf(name),
            };
            (below.as_str(), used)
        });

        for (carrier, used) in filesystem.chain(below) {
            let describe_use = |used: &DeviceUsage<'_>| match used {
                DeviceUsage::Filesystem => "a filesystem".to_owned(),
                DeviceUsage::Partitions => "partitions".to_owned(),
                DeviceUsage::PartOf(name) => format!("membership in \"{name}\""),
            };
            if let Some(other) = uses.get(carrier).filter(|other| **other != used) {
                return Err(Error::invalid_input(format!(
                    "\"{carrier}\" cannot have both {} and {}",
                    describe_use(other),
                    describe_use(&used)
                )));
            }
            uses.insert(carrier, used);
        }
    }
    Ok(uses)
}

impl<'a> Planner<'a> {
    fn find_deletions(&mut self) {
        let storage = self.storage;
        for (name, device) in &storage.devices {
            let is_right = match self.described.get(name.as_str()) {
                Some(should) => self.satisfies(name, device, should),
                None => device.kind == Kind::Disk || !self.unwanted.contains(name.as_str()),
            };
            let in_the_way = |below: &&String| {
                let used = self.uses.get(below.as_str());
                used.is_some_and(|used| !used.matches_child(name, device))
            };
            if !is_right || device.kind.exclusive_parents().iter().any(in_the_way) {
                self.to_delete.insert(name);
            }
        }

        loop {
            let before = self.to_delete.len();
            for (name, device) in &storage.devices {
                if device
                    .kind
                    .parent_names()
                    .iter()
                    .any(|parent| self.to_delete.contains(parent.as_str()))
                    || self.must_be_recreated(name, device)
                {
                    self.to_delete.insert(name);
                }
            }
            if self.to_delete.len() == before {
                return;
            }
        }
    }

    /// Whether an existing device satisfies the described device of the same name.
    fn satisfies(&self, name: &str, actual: &Device, should: &Device) -> bool {
        let is_near = |wanted: Option<u64>, holder: &str| match wanted {
            Some(wanted) => actual.size.abs_diff(wanted) <= ALIGNMENT,
            // Another partition or volume that is kept may use the remaining space.
            None => {
                self.storage.free_bytes(holder) < ALIGNMENT
                    || self.has_retained_sibling(name, holder)
            }
        };
        match (&actual.kind, &should.kind) {
            (
                Kind::Partition { disk, bootable, .. },
                Kind::Partition {
                    size,
                    bootable: wanted,
                    ..
                },
            ) => {
                (bootable == wanted || !wanted && !self.unwanted.contains(name))
                    && is_near(*size, disk)
            }
            (Kind::Volume { group, .. }, Kind::Volume { size, .. }) => is_near(*size, group),
            // The cache mode is changed in place.
            (Kind::Bcache { .. }, Kind::Bcache { .. }) => {
                actual.kind.parent_names() == should.kind.parent_names()
            }
            (actual, should) => actual == should,
        }
    }

    /// Whether a disk or volume group keeps another partition or volume that the description omits.
    fn has_retained_sibling(&self, name: &str, holder: &str) -> bool {
        self.storage.devices.iter().any(|(other, device)| {
            let shares = match &device.kind {
                Kind::Partition { disk, .. } => disk == holder,
                Kind::Volume { group, .. } => group == holder,
                _ => false,
            };
            shares
                && other != name
                && !self.described.contains_key(other.as_str())
                && !self.unwanted.contains(other.as_str())
        })
    }

    /// Whether a device must be recreated because another one is deleted. A partition starts where the previous one
    /// ends, and a device that uses all remaining space grows.
    fn must_be_recreated(&self, name: &str, device: &Device) -> bool {
        let described = self.described.get(name).map(|device| &device.kind);
        let takes_rest = matches!(
            described,
            Some(Kind::Partition { size: None, .. } | Kind::Volume { size: None, .. })
        );
        self.to_delete.iter().any(|other| {
            let other_kind = &self.storage.devices[*other].kind;
            match (&device.kind, other_kind) {
                (
                    Kind::Partition { disk, index, .. },
                    Kind::Partition {
                        disk: same,
                        index: before,
                        ..
                    },
                ) => {
                    disk == same
                        && (takes_rest || index > before && self.described.contains_key(other))
                }
                (Kind::Volume { group, .. }, Kind::Volume { group: same, .. }) => {
                    group == same && takes_rest
                }
                _ => false,
            }
        })
    }

    /// Fails before any change if a device that the description omits would be deleted.
    fn reject_implicit_deletions(&self) -> Result<(), Error> {
        for (name, device) in self.wanted {
            let is_to_be_deleted = |below: &&String| {
                self.to_delete.contains(below.as_str())
                    && !self.described.contains_key(below.as_str())
            };
            if let Some(below) = device
                .kind
                .parent_names()
                .into_iter()
                .find(is_to_be_deleted)
            {
                return Err(deleted_dependency_error(name, below));
            }
        }

        let is_omitted =
            |name: &str| !self.described.contains_key(name) && !self.unwanted.contains(name);
        let carries = |name: &str, device: &Device| {
            device.filesystem.is_some()
                && self.uses.contains_key(name)
                && !self.to_delete.contains(name)
        };
        let lost: Vec<_> = self
            .storage
            .devices
            .iter()
            .filter(|(name, device)| {
                self.to_delete.contains(name.as_str()) || carries(name, device)
            })
            .filter(|(name, device)| {
                is_omitted(name) && !matches!(device.kind, Kind::CacheSet { .. })
            })
            .collect();
        if lost.is_empty() {
            return Ok(());
        }

        let shown: Vec<_> = lost
            .iter()
            .map(|(name, device)| format!("`{name}` ({device})"))
            .collect();
        let remove: BTreeSet<_> = lost
            .iter()
            .map(|(name, device)| match &device.kind {
                Kind::Partition { disk, .. } => format!("{disk:?}"),
                _ => format!("{name:?}"),
            })
            .collect();
        let remove = remove.into_iter().collect::<Vec<_>>().join(", ");
        let has_partition = lost
            .iter()
            .any(|(_, device)| matches!(device.kind, Kind::Partition { .. }));
        let consequence = if has_partition {
            "; a removed disk keeps only the partitions and filesystems that the description lists"
        } else {
            ""
        };
        Err(Error::invalid_input(format!(
            "applying the description would delete {}, which it does not mention",
            shown.join(", ")
        ))
        .with_hint(format!(
            "add them to the description to keep them, or confirm the deletion with `remove: [{remove}]`{consequence}"
        )))
    }

    /// Returns an existing device, unless the plan deletes it.
    fn kept_device(&self, name: &str) -> Option<&'a Device> {
        if self.to_delete.contains(name) {
            return None;
        }
        self.storage.devices.get(name)
    }

    /// Returns the device that the plan deletes and creates again, if the new one keeps its omitted settings.
    fn recreated_device(&self, name: &str) -> Option<&'a Device> {
        let is_recreated = self.to_delete.contains(name)
            && self.described.contains_key(name)
            && !self.unwanted.contains(name);
        self.storage.devices.get(name).filter(|_| is_recreated)
    }

    /// Returns the filesystem of a recreated device, unless the description gives its mount point to another device.
    fn inherited_filesystem(&self, name: &str) -> Option<&'a FilesystemDescription> {
        let filesystem = self.recreated_device(name)?.filesystem.as_ref()?;
        (!self.is_mount_point_reassigned(name, filesystem)).then_some(filesystem)
    }

    /// Whether the description gives the mount point of a device's present filesystem to another device.
    fn is_mount_point_reassigned(&self, name: &str, present: &FilesystemDescription) -> bool {
        let mount_point = present.mount_point.as_ref().filter(|path| *path != "none");
        self.wanted.iter().any(|(other, device)| {
            let described = device
                .filesystem
                .as_ref()
                .and_then(|filesystem| filesystem.mount_point.as_ref());
            other != name && mount_point.is_some() && described == mount_point
        })
    }

    /// Returns the final filesystem of a device.
    fn final_filesystem(&self, name: &str) -> Option<FilesystemDescription> {
        let actual = match self.kept_device(name) {
            Some(device) => device.filesystem.as_ref(),
            None => self.inherited_filesystem(name),
        };
        let is_exact = self.unwanted.contains(name);

        let described = self
            .described
            .get(name)
            .and_then(|device| device.filesystem.as_ref());
        let Some(should) = described else {
            let stays = !is_exact && !self.uses.contains_key(name);
            return if stays { actual.cloned() } else { None };
        };

        let mut filesystem = should.clone();
        // A new type keeps the label and the mount point, unless the device gets another purpose.
        let is_comparable = |actual: &&FilesystemDescription| {
            actual.fstype == should.fstype
                || actual.fstype != "swap"
                    && should.fstype != "swap"
                    && (should.mount_point.is_none() || should.mount_point == actual.mount_point)
                    && !self.is_mount_point_reassigned(name, actual)
        };
        if let Some(actual) = actual.filter(is_comparable).filter(|_| !is_exact) {
            filesystem.label = should.label.clone().or_else(|| actual.label.clone());
            if should.mount_point.is_none() {
                filesystem.mount_point.clone_from(&actual.mount_point);
            }

            // Mount options depend on the type.
            let is_mounted = filesystem
                .mount_point
                .as_ref()
                .is_some_and(|path| !path.is_empty());
            if actual.fstype == should.fstype && is_mounted && should.mount_options.is_none() {
                filesystem.mount_options.clone_from(&actual.mount_options);
            }
        }

        // An empty string in the description clears the value.
        for text in [
            &mut filesystem.label,
            &mut filesystem.mount_point,
            &mut filesystem.mount_options,
        ] {
            *text = text.take().filter(|text| !text.is_empty());
        }
        Some(filesystem)
    }

    fn check_boot_disk(&self, boots_from: Option<&str>, is_new: bool) -> Result<(), Error> {
        let Some(disk) = boots_from else {
            return Ok(());
        };
        let used = self.uses.get(disk);
        let is_whole = matches!(used, Some(DeviceUsage::Filesystem | DeviceUsage::PartOf(_)));
        let keeps_filesystem = is_new && used.is_none() && self.final_filesystem(disk).is_some();
        if is_whole || keeps_filesystem {
            return Err(Error::invalid_input(format!(
                "the boot disk \"{disk}\" must be partitioned and cannot be used as a whole"
            ))
            .with_hint(format!(
                "add `partitions` to \"{disk}\", and use \"{disk}-part1\""
            )));
        }
        Ok(())
    }

    /// Rejects duplicate mount points.
    fn check_mount_points(&self) -> Result<(), Error> {
        let mut mount_points: BTreeMap<String, &str> = BTreeMap::new();
        let stays = |name: &&String| {
            !self.to_delete.contains(name.as_str()) && !self.described.contains_key(name.as_str())
        };
        let described = self.wanted.iter().map(|(name, _)| name);
        for name in self.storage.devices.keys().filter(stays).chain(described) {
            let place = self
                .final_filesystem(name)
                .and_then(|found| found.mount_point);
            let Some(place) = place.filter(|place| place != "none") else {
                continue;
            };

            let special = self
                .storage
                .mount_points
                .contains(&place)
                .then_some("memory");
            if let Some(other) = mount_points.insert(place.clone(), name).or(special) {
                let is_omitted = !self.described.contains_key(other);
                let hint = if is_omitted && let Some((disk, _)) = other.split_once("-part") {
                    format!(
                        "add \"{disk}\" to the description with the partitions that it should have"
                    )
                } else if is_omitted && special.is_none() {
                    format!(
                        "add \"{other}\" to the description with a different mount point, or list it in `remove`"
                    )
                } else {
                    "change one of the mount points".to_owned()
                };
                return Err(Error::invalid_input(format!(
                    "\"{other}\" and \"{name}\" have the same mount point `{place}`"
                ))
                .with_hint(hint));
            }
        }
        Ok(())
    }

    fn build_steps(&self, boot_disk: Option<String>) -> Result<Vec<Step>, Error> {
        let mut steps = self.plan_filesystem_removals();
        steps.extend(self.plan_deletions());
        if let Some(disk) = boot_disk.filter(|disk| Some(disk) != self.storage.boot_disk.as_ref()) {
            let before = self.storage.boot_disk.clone();
            steps.push(Step {
                what: format!("boot from {disk}"),
                differences: vec![Difference::new("boot_disk", before, Some(disk.clone()))],
                action: step::Action::Device(disk, Action::BootFrom),
            });
        }
        self.plan_device_setup(&mut steps)?;
        Ok(steps)
    }

    /// Builds a step that records the device's current and final state.
    fn build_step(&self, name: &str, what: &str, action: Action) -> Step {
        let actual = self.storage.devices.get(name).map(ToString::to_string);
        let should = self.described.get(name).copied();
        let should = should.or_else(|| self.kept_device(name)).map(|device| {
            let device = device.with_filesystem(self.final_filesystem(name));
            device.to_string()
        });
        Step {
            what: what.to_owned(),
            action: step::Action::Device(name.to_owned(), action),
            differences: vec![Difference::new(name, actual, should)],
        }
    }

    /// Removes the obsolete filesystems from devices that are kept.
    fn plan_filesystem_removals(&self) -> Vec<Step> {
        let mut steps = Vec::new();
        for (name, device) in &self.storage.devices {
            if self.to_delete.contains(name.as_str()) {
                continue;
            }
            let Some(actual) = &device.filesystem else {
                continue;
            };
            let should = self.final_filesystem(name);
            let is_kept = should
                .as_ref()
                .is_some_and(|should| filesystem_matches(actual, should));
            let place = |found: &FilesystemDescription| {
                (found.mount_point.clone(), found.mount_options.clone())
            };
            let is_moved = should
                .as_ref()
                .is_none_or(|should| place(should) != place(actual));
            if actual.mount_point.is_some() && (is_moved || !is_kept) {
                steps.push(self.build_step(name, &format!("unmount {name}"), Action::Unmount));
            }
            if !is_kept {
                steps.push(self.build_step(name, &format!("unformat {name}"), Action::Unformat));
            }
        }
        steps
    }

    /// Deletes the obsolete devices: children first, and the last partition first.
    fn plan_deletions(&self) -> Vec<Step> {
        let devices = &self.storage.devices;
        let mut left = self.to_delete.clone();
        let mut steps = Vec::new();
        loop {
            let is_free = |name: &&&str| {
                !left.iter().any(|other| {
                    devices[*other]
                        .kind
                        .parent_names()
                        .iter()
                        .any(|parent| parent == *name)
                })
            };
            let next = left
                .iter()
                .filter(is_free)
                .max_by_key(|name| match &devices[**name].kind {
                    Kind::Partition { index, .. } => *index,
                    _ => usize::MAX,
                });
            let Some(name) = next.copied() else {
                return steps;
            };
            left.remove(name);
            steps.push(self.build_step(name, &format!("delete {name}"), Action::Delete));
        }
    }

    /// Creates a device. If it replaces one, it keeps the boot flag and the tags.
    fn plan_creation(&self, name: &str, mut kind: Kind, steps: &mut Vec<Step>) {
        let old = self.recreated_device(name);
        if let (Kind::Partition { bootable, .. }, Some(Kind::Partition { bootable: true, .. })) =
            (&mut kind, old.map(|old| &old.kind))
        {
            *bootable = true;
        }
        steps.push(self.build_step(
            name,
            &format!("create {name}: {kind}"),
            Action::Create(kind),
        ));

        for tag in old.iter().flat_map(|old| self.storage.tags_of(old)) {
            steps.push(self.tag_step(name, tag));
        }
    }

    fn tag_step(&self, name: &str, tag: &str) -> Step {
        let what = format!("add tag {tag} to {name}");
        self.build_step(name, &what, Action::AddTag(tag.to_owned()))
    }

    /// Creates the missing devices and their filesystems in dependency order.
    fn plan_device_setup(&self, steps: &mut Vec<Step>) -> Result<(), Error> {
        let mut capacity = Capacity::new(self.storage);
        for (name, device) in &self.storage.devices {
            if !self.to_delete.contains(name.as_str()) {
                capacity.add_existing(name, &device.kind, device.size);
            }
        }

        for (name, device) in self.wanted {
            let actual = self.kept_device(name);
            if actual.is_none() {
                capacity.add_new(name, &device.kind)?;
                self.plan_creation(name, device.kind.clone(), steps);
            }

            for tag in self.storage.tags_to_restore(name, actual) {
                steps.push(self.tag_step(name, tag));
            }

            if let (Some(actual), Kind::Bcache { mode, .. }) = (actual, &device.kind)
                && actual.kind != device.kind
            {
                let what = format!("set the cache mode of {name} to {mode}");
                steps.push(self.build_step(name, &what, Action::CacheMode(mode.clone())));
            }

            let Some(should) = self.final_filesystem(name) else {
                continue;
            };
            let actual = actual.and_then(|device| device.filesystem.as_ref());
            let actual = actual.filter(|actual| filesystem_matches(actual, &should));
            if actual.is_none() {
                let what = format!("format {name} as {}", should.fstype);
                steps.push(self.build_step(name, &what, Action::Format(should.clone())));
            }

            let place = |found: &FilesystemDescription| {
                (found.mount_point.clone(), found.mount_options.clone())
            };
            if let Some(at) = &should.mount_point
                && actual.is_none_or(|actual| place(actual) != place(&should))
            {
                let what = if at == "none" {
                    format!("use {name} as swap space")
                } else {
                    format!("mount {name} at {at}")
                };
                steps.push(self.build_step(name, &what, Action::Mount(should)));
            }
        }
        Ok(())
    }
}

/// Whether the existing filesystem matches the description without reformatting.
fn filesystem_matches(actual: &FilesystemDescription, should: &FilesystemDescription) -> bool {
    (&actual.fstype, &actual.label) == (&should.fstype, &should.label)
}
