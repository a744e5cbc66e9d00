//! Warnings about what an update does to a machine's data. Adoptions and plans share them. Performs no I/O.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{Code, Finding, arg};
use maas_client::{BlockDevice, Filesystem};

use crate::Problem;
use crate::plan::text::format_names;
use crate::pools::context::error_codes::{
    DATA_NOT_KEPT, MOUNT_LOST, PROTECTION_REMOVED, UPDATE_BLOCKED,
};
use crate::pools::observe::protections::Protections;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::member::Member;
use crate::pools::store::node::user_settings::possibly_secret_keys;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::pools::store::protection::Protection;
use crate::pools::store::protection::disks::{DiskSelection, format_disk_names};
use crate::pools::store::protection::obstacles::Obstacle;
use crate::pools::store::user_annotations::UserAnnotations;
use crate::warning_codes::ANNOTATION_AT_RISK;

/// The types of the filesystems with which MAAS marks the parts of a RAID, volume group, bcache or datastore.
const COMPONENT_TYPES: [&str; 4] = ["raid", "lvm-pv", "bcache", "vmfs"];

/// What happens to a member at its next release.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Fate {
    Redeployed,
    Released,
}

/// Data that a machine's next release may lose.
pub(crate) struct DataAtRisk {
    pub(crate) warning: Problem,
    /// Whether MAAS shows a mounted filesystem. Otherwise the disk may be blank.
    pub(crate) is_certain: bool,
    /// The pointer to the field that the warning concerns, below its pool.
    pub(crate) field: &'static str,
}

impl DataAtRisk {
    const fn on_kept_disk(warning: Problem, is_certain: bool) -> Self {
        Self {
            warning,
            is_certain,
            field: "/keep_disks",
        }
    }

    fn on_devices(warning: Problem, devices: &[&BlockDevice]) -> Self {
        let is_certain = devices.iter().any(|device| has_data_path(device));
        Self {
            warning,
            is_certain,
            field: "",
        }
    }
}

/// Describes the data that the machine's next release puts at risk. `user_data` is that of its pool.
///
/// MAAS lists a kept disk only until that release, and only an adopted machine can have data that its pool has never
/// been told about. So each finding appears for one update at most.
pub(crate) fn find_data_at_risk(
    machine: &Member,
    protection: &Protection,
    fate: Fate,
    user_data: &str,
) -> Vec<DataAtRisk> {
    let Ok(selection) = protection.identify_disks(machine) else {
        return Vec::new();
    };
    let mut found = Vec::new();
    if fate == Fate::Redeployed {
        let lost_mount = lost_mount_warning(machine, &selection, user_data);
        found.extend(lost_mount.map(|warning| DataAtRisk::on_kept_disk(warning, true)));
        let assumed = assumed_disks_warning(machine, &selection);
        found.extend(assumed.map(|warning| DataAtRisk::on_kept_disk(warning, false)));
    }
    if machine.adopted.is_set() {
        found.extend(find_unkept_disks(machine, &selection));
        found.extend(find_unkeepable_data(machine));
    }
    found
}

/// Warns about an obstacle that no planned release has met yet.
pub(crate) fn obstacle_warning(machine: &Member, obstacle: &Obstacle) -> Problem {
    let mut warning = obstacle.to_problem(machine).into_warning();
    UPDATE_BLOCKED.clone_into(&mut warning.code);
    warning.with_evidence("effect", "an update stops for this machine")
}

fn machine_warning(code: &'static str, machine: &Member, reason: &str) -> Problem {
    let name = &*machine.hostname;
    let warning = Problem::warning(code, format!("{name}: {reason}"));
    warning
        .with_arg(arg::MACHINE, name)
        .with_arg(arg::REASON, reason)
}

fn filesystems(device: &BlockDevice) -> impl Iterator<Item = &Filesystem> {
    let partitions = device
        .partitions
        .iter()
        .flat_map(|partition| &partition.filesystem);
    device.filesystem.iter().chain(partitions)
}

fn mount_points(device: &BlockDevice) -> impl Iterator<Item = &str> {
    let paths = filesystems(device).filter_map(|filesystem| filesystem.mount_point.as_deref());
    // The mount point of swap is `none`.
    paths.filter(|path| path.starts_with('/'))
}

fn is_system_path(path: &str) -> bool {
    ["/", "/boot", "/tmp", "/usr"].contains(&path) || path.starts_with("/boot/")
}

fn holds_system(machine: &Member, device: &BlockDevice) -> bool {
    machine
        .boot_disk
        .as_ref()
        .is_some_and(|disk| disk.id == device.id)
        || mount_points(device).any(is_system_path)
        || filesystems(device).any(|filesystem| filesystem.fstype == "swap")
}

/// Returns a device's name with the places where it holds data, such as `sdb (/srv/data)`.
fn describe_device(device: &BlockDevice) -> String {
    let paths: Vec<_> = mount_points(device)
        .filter(|path| !is_system_path(path))
        .collect();
    if paths.is_empty() {
        device.name.clone()
    } else {
        format!("{} ({})", device.name, paths.join(", "))
    }
}

fn describe_devices<'a>(devices: impl Iterator<Item = &'a BlockDevice>) -> Option<String> {
    let devices: Vec<_> = devices.map(describe_device).collect();
    (!devices.is_empty()).then(|| devices.join(", "))
}

fn has_data_path(device: &BlockDevice) -> bool {
    mount_points(device).any(|path| !is_system_path(path))
}

fn is_component(filesystem: &Filesystem) -> bool {
    COMPONENT_TYPES
        .iter()
        .any(|kind| filesystem.fstype.starts_with(kind))
}

/// Returns whether `user_data` has the mount point as a whole path, or the filesystem's UUID.
fn mentions_mount(user_data: &str, filesystem: &Filesystem) -> bool {
    let is_separator = |letter: char| !letter.is_alphanumeric() && !"/._-".contains(letter);
    let mut words = user_data
        .split(is_separator)
        .map(|word| word.trim_end_matches('/'));
    let path = filesystem.mount_point.as_deref().unwrap_or_default();
    let uuid = filesystem.uuid.as_deref().filter(|uuid| !uuid.is_empty());
    words.any(|word| word == path.trim_end_matches('/'))
        || uuid.is_some_and(|uuid| user_data.contains(uuid))
}

/// Hiding a disk deletes its filesystems from MAAS too, so the next installation does not mount them.
fn lost_mount_warning(
    machine: &Member,
    selection: &DiskSelection,
    user_data: &str,
) -> Option<Problem> {
    let is_lost = |filesystem: &Filesystem| {
        let path = filesystem.mount_point.as_deref().unwrap_or_default();
        path.starts_with('/') && !mentions_mount(user_data, filesystem)
    };
    let listed = selection.listed.iter();
    let disks = describe_devices(listed.filter(|disk| filesystems(disk).any(is_lost)))?;
    let reason = format!("an update keeps the data on {disks}, but no longer mounts it");
    let hint = "mount the filesystem by its UUID or label with `mounts` in the pool's `user_data`";
    Some(machine_warning(MOUNT_LOST, machine, &reason).hint(hint))
}

/// Warns about names that are assumed to be hidden disks. If such a name is a typo, the intended disk is wiped.
fn assumed_disks_warning(machine: &Member, selection: &DiskSelection) -> Option<Problem> {
    let list = &selection.list;
    let unknown: Vec<_> = list.unidentified.iter().cloned().collect();
    if unknown.is_empty() {
        return None;
    }
    let disks = machine.physicalblockdevice_set.iter();
    let wiped = format_disk_names(disks.filter(|disk| list.others.contains(&disk.id)));
    let unknown = unknown.join(", ");
    let reason = format!("MAAS does not list {unknown} from `keep_disks`, and would wipe {wiped}");
    let warning = machine_warning(Code::NotFound.as_str(), machine, &reason);
    Some(warning.hint("if `keep_disks` has a typo, correct it before you apply"))
}

fn find_unkept_disks(machine: &Member, selection: &DiskSelection) -> Option<DataAtRisk> {
    let disks = machine.physicalblockdevice_set.iter().filter(|disk| {
        selection.list.others.contains(&disk.id)
            && !holds_system(machine, disk)
            && !filesystems(disk).any(is_component)
    });
    let disks: Vec<_> = disks.collect();
    let reason = format!(
        "an update does not keep the data on {}",
        describe_devices(disks.iter().copied())?
    );
    let hint = "to keep it, set `same_machine: true` and `rolling_update: contract_first`, and list the disks in `keep_disks`";
    let warning = machine_warning(DATA_NOT_KEPT, machine, &reason).hint(hint);
    Some(DataAtRisk::on_devices(warning, &disks))
}

/// Warns about data on the devices that every deployment recreates: RAIDs, logical volumes and the system disk.
fn find_unkeepable_data(machine: &Member) -> Option<DataAtRisk> {
    let virtual_devices = machine.virtualblockdevice_set.iter().filter(|device| {
        has_data_path(device)
            || !holds_system(machine, device) && !filesystems(device).any(is_component)
    });
    let disks = machine.physicalblockdevice_set.iter();
    let system_disks = disks.filter(|disk| holds_system(machine, disk) && has_data_path(disk));
    let devices: Vec<_> = virtual_devices.chain(system_disks).collect();
    let names = describe_devices(devices.iter().copied())?;
    let reason = format!("an update cannot keep the data on {names}");
    let cause = "each deployment recreates the system disk, and every RAID, logical volume and bcache that MAAS lists";
    let warning = machine_warning(DATA_NOT_KEPT, machine, &reason).with_evidence("cause", cause);
    let hint = "copy the data to another machine or to a kept disk before the update";
    Some(DataAtRisk::on_devices(warning.hint(hint), &devices))
}

fn warnings_by_pool<'a>(
    members: impl Iterator<Item = (&'a Member, Protection)>,
) -> BTreeMap<String, Problem> {
    let mut pools: BTreeMap<String, (bool, BTreeSet<String>, Vec<String>)> = BTreeMap::new();
    for (machine, Protection { pool, removed, .. }) in members {
        if removed.same_machine || !removed.keep_disks.is_empty() {
            let (same_machine, disks, hostnames) = pools.entry(pool).or_default();
            *same_machine |= removed.same_machine;
            disks.extend(removed.keep_disks);
            hostnames.push(machine.hostname.clone());
        }
    }

    let warnings = pools
        .into_iter()
        .map(|(pool, (same_machine, disks, mut hostnames))| {
            let disks = disks.into_iter().collect::<Vec<_>>().join(", ");
            let (loss, fields) = match (same_machine, disks.is_empty()) {
                (true, true) => ("its machines".to_owned(), "`same_machine`"),
                (true, false) => (
                    format!("its machines or the data on {disks}"),
                    "`same_machine` and `keep_disks`",
                ),
                (false, _) => (format!("the data on {disks}"), "`keep_disks`"),
            };

            hostnames.sort();
            let message = format!("pool \"{pool}\" will no longer keep {loss}");
            let warning = Problem::warning(PROTECTION_REMOVED, message)
                .with_evidence("machines", format_names(&hostnames))
                .hint(format!("if that is not intended, restore {fields}"));
            (pool, warning)
        });
    warnings.collect()
}

pub(crate) fn reallocation_race_risk(document: &PoolsDocument) -> Option<Finding> {
    let mut pools = document.pools.iter().enumerate();
    let (index, pool) = pools.find(|(_, pool)| pool.same_machine)?;
    let name = &pool.name;
    let message = format!(
        "another MAAS user could allocate a machine in pool \"{name}\" while it is being redeployed"
    );
    let hint = "move these machines to a MAAS resource pool that no other user allocates from";
    let path = format!("/pools/{index}/same_machine");
    Some(Finding::new(Code::FreeForAMoment, path, message).hint(hint))
}

/// Returns a warning for each pool whose stored protection the document removes, by pool.
pub(crate) fn removal_warnings(
    protections: &Protections,
    snapshot: &Snapshot,
) -> BTreeMap<String, Problem> {
    let members = snapshot.member_machines();
    let members = members.filter(|member| !RELEASE_STATUSES.contains(&member.status));
    warnings_by_pool(members.map(|member| (member, protections.of(member, member.pool_name()))))
}

/// Warns about the user's annotations that only this process could restore after a redeployment.
pub(crate) fn secret_annotation_warning(snapshot: &Snapshot, machine: &Member) -> Option<Problem> {
    let annotations = UserAnnotations::of(machine);
    let keys = annotations.possibly_secret_keys();
    let nodes = snapshot
        .workers
        .iter()
        .flat_map(|workers| workers.possible_nodes(&machine.system_id));
    let node_keys: Vec<String> = nodes.flat_map(possibly_secret_keys).collect();
    if keys.is_empty() && node_keys.is_empty() {
        return None;
    }

    let hostname = &*machine.hostname;
    let message =
        format!("annotations of {hostname} cannot be restored if its redeployment is interrupted");
    let warning = Problem::warning(ANNOTATION_AT_RISK, message)
        .with_evidence("annotations", keys.join(", "))
        .with_evidence("node annotations", node_keys.join(", "))
        .with_evidence(
            "cause",
            "their values may be secret, so they are not written to the MAAS event log",
        )
        .hint("keep a copy of the values, and set them again if the run is interrupted");
    Some(warning.with_arg(arg::MACHINE, hostname))
}
