//! Checks whether MAAS accepts a machine's storage layout for an operating system.
//!
//! The rules follow `Node.retrieve_storage_layout_issues` and `Node.storage_layout_issues` in MAAS's source.

use super::Machine;
use crate::compatibility::{Feature, ServerVersion};
use crate::{BlockDevice, BlockDeviceType, Filesystem};

const MIB: u64 = 1024 * 1024;

/// The operating systems whose storage MAAS configures. Other images bring their own layout.
const SYSTEMS_WITH_MANAGED_STORAGE: [&str; 3] = ["ubuntu", "centos", "rhel"];

/// The partition sizes of VMware ESXi layouts, except the last partition. `None` is a user-defined size. The first
/// partition is bootable.
const ESXI_LAYOUTS: [&[Option<u64>]; 3] = [
    &[
        Some(3 * MIB),
        Some(4096 * MIB),
        None,
        Some(249 * MIB),
        Some(249 * MIB),
        Some(109 * MIB),
        Some(285 * MIB),
    ],
    &[
        Some(100 * MIB),
        Some(4095 * MIB),
        Some(4095 * MIB),
        Some(25_662_832_128),
    ],
    &[
        Some(105 * MIB),
        Some(1074 * MIB),
        Some(1074 * MIB),
        Some(8704 * MIB),
    ],
];

/// How a problem affects a deployment.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Severity {
    /// The deployment is certain to fail.
    Fatal,
    /// The deployment might still succeed.
    Warning,
}

impl Severity {
    fn fatal_if(is_certain: bool) -> Self {
        if is_certain {
            Self::Fatal
        } else {
            Self::Warning
        }
    }
}

/// A problem that can prevent an installation.
pub(super) struct LayoutProblem {
    pub(super) severity: Severity,
    pub(super) code: &'static str,
    pub(super) message: String,
}

impl LayoutProblem {
    fn new(severity: Severity, message: impl Into<String>) -> Self {
        Self {
            severity,
            code: "storage",
            message: message.into(),
        }
    }
}

/// Returns each filesystem with its device. For a partitioned device, only the partitions' filesystems count.
fn filesystems(machine: &Machine) -> impl Iterator<Item = (&BlockDevice, &Filesystem)> {
    machine.blockdevice_set.iter().flat_map(|device| {
        let whole = if device.partitions.is_empty() {
            device.filesystem.as_ref()
        } else {
            None
        };
        let partitions = device.partitions.iter();
        let of_partitions = partitions.filter_map(|partition| partition.filesystem.as_ref());
        whole
            .into_iter()
            .chain(of_partitions)
            .map(move |filesystem| (device, filesystem))
    })
}

/// Whether a device is or depends on a bcache. `None` if unknown, because the machine lists its bcaches only by ID.
fn is_on_bcache(machine: &Machine, device: &BlockDevice) -> Option<bool> {
    if device.kind != BlockDeviceType::Virtual || machine.bcaches.is_empty() {
        return Some(false);
    }
    (machine.bcaches.len() == machine.virtualblockdevice_set.len()).then_some(true)
}

/// Whether a disk has the partitions of an image of VMware ESXi.
fn has_esxi_partitions(disk: &BlockDevice) -> bool {
    let mut partitions: Vec<_> = disk.partitions.iter().collect();
    partitions.sort_unstable_by_key(|partition| partition.id);
    disk.partition_table_type.as_deref() == Some("GPT")
        && ESXI_LAYOUTS.iter().any(|layout| {
            let mut pairs = partitions.iter().zip(*layout).enumerate();
            partitions.len() > layout.len()
                && pairs.all(|(index, (partition, size))| {
                    partition.bootable == (index == 0)
                        && size.is_none_or(|size| partition.size == size)
                })
        })
}

fn problems_for_esxi(machine: &Machine) -> Option<LayoutProblem> {
    let mut made = machine.virtualblockdevice_set.iter();
    let has_datastore = made.any(|device| {
        let filesystem = device.filesystem.as_ref();
        filesystem.is_some_and(|filesystem| filesystem.fstype == "vmfs6")
    });
    let is_laid_out = machine.blockdevice_set.iter().any(has_esxi_partitions);
    (is_laid_out && !has_datastore).then(|| {
        LayoutProblem::new(
            Severity::Fatal,
            "the storage layout is for VMware ESXi but has no datastore; create one, or set the storage layout again",
        )
    })
}

/// Finds disks that the installer cannot distinguish.
pub(super) fn indistinguishable_disks(machine: &Machine) -> Option<LayoutProblem> {
    let disks = &machine.physicalblockdevice_set;
    let has_double = |disk: &&BlockDevice| {
        disks
            .iter()
            .any(|other| disk.is_indistinguishable_from(other))
    };
    let names: Vec<_> = disks
        .iter()
        .filter(has_double)
        .map(|disk| &*disk.name)
        .collect();
    (!names.is_empty()).then(|| {
        let message = format!(
            "the OS may be installed on the wrong disk, because {} have the same model and serial number",
            names.join(" and ")
        );
        LayoutProblem::new(Severity::Warning, message)
    })
}

/// Returns the problems with installing an OS release, such as `centos` and `centos70`.
pub(super) fn find_layout_problems(
    machine: &Machine,
    system: &str,
    release: &str,
    version: ServerVersion,
) -> Vec<LayoutProblem> {
    if system == "esxi" {
        return problems_for_esxi(machine).into_iter().collect();
    }
    if !SYSTEMS_WITH_MANAGED_STORAGE.contains(&system) {
        return Vec::new();
    }

    let mut problems = Vec::new();
    let mounted_at = |place: &'static str| {
        let all = filesystems(machine);
        all.filter(move |(_, filesystem)| filesystem.mount_point.as_deref() == Some(place))
            .map(|(device, _)| is_on_bcache(machine, device))
    };
    let root_on_bcache = mounted_at("/").next();
    if root_on_bcache.is_none() {
        problems.push(LayoutProblem {
            code: "root_filesystem",
            ..LayoutProblem::new(
                Severity::Fatal,
                "no filesystem is mounted at `/`; set a storage layout",
            )
        });
    }

    let has_separate_boot = mounted_at("/boot").any(|on_bcache| on_bcache != Some(true));
    if !has_separate_boot && root_on_bcache.is_some_and(|on_bcache| on_bcache != Some(false)) {
        problems.push(LayoutProblem::new(
            Severity::fatal_if(root_on_bcache == Some(Some(true))),
            "the machine cannot boot from a bcache device; mount `/boot` on another device",
        ));
    }

    let is_arm = machine.architecture.starts_with("arm64/");
    let boot_method = machine.bios_boot_method.as_deref().unwrap_or_default();
    if !has_separate_boot && is_arm && boot_method != "uefi" {
        // If the boot method is unknown, MAAS uses the machine's IPMI setting, which is not visible here.
        let is_certain = !boot_method.is_empty() || machine.power_type != "ipmi";
        problems.push(LayoutProblem::new(
            Severity::fatal_if(is_certain),
            "an ARM machine without UEFI needs a `/boot` partition; set a storage layout",
        ));
    }

    let lacks_efi = boot_method == "uefi"
        && root_on_bcache.is_some()
        && mounted_at("/boot/efi").next().is_none();
    if lacks_efi && version.has(Feature::EfiPartitionCheck) {
        problems.push(LayoutProblem::new(
            Severity::Fatal,
            "a UEFI machine needs a filesystem at `/boot/efi`; set a storage layout",
        ));
    }

    let has = |kinds: &[&str]| {
        let mut all = filesystems(machine);
        all.any(|(_, filesystem)| kinds.contains(&&*filesystem.fstype))
    };
    let is_ubuntu = system == "ubuntu";
    let unknown_to_system = [
        (
            "bcache",
            !is_ubuntu && has(&["bcache-cache", "bcache-backing"]),
        ),
        ("ZFS", !is_ubuntu && has(&["zfsroot"])),
        (
            "Btrfs",
            !is_ubuntu && release.contains('8') && has(&["btrfs"]),
        ),
        ("VMFS", has(&["vmfs6"])),
    ];
    for (kind, _) in unknown_to_system.iter().filter(|(_, is_used)| *is_used) {
        let message =
            format!("{system} {release} does not support {kind}; set a different storage layout");
        problems.push(LayoutProblem::new(Severity::Fatal, message));
    }
    problems
}
