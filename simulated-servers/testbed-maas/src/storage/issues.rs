//! Validates a machine's storage before deployment, as MAAS's `Node.retrieve_storage_layout_issues` does.

use super::{
    BlockDevice, DeviceBacking, FileSystem, Firmware, GroupKind, Membership, Storage, Volume,
};

/// The OS and machine properties that storage validation depends on.
pub(crate) struct DeploymentTarget<'a> {
    /// The operating system, such as `ubuntu`, `centos`, `esxi` or `custom`.
    pub(crate) system: &'a str,
    pub(crate) series: &'a str,
    pub(crate) is_arm64: bool,
    /// Whether a UEFI machine needs `/boot/efi`.
    pub(crate) checks_efi: bool,
    /// Whether the machine is in use, so that its acquired file systems apply.
    pub(crate) in_use: bool,
}

impl Storage {
    /// Whether a device is a bcache or lies on one.
    fn is_on_bcache(&self, device: &BlockDevice) -> bool {
        let DeviceBacking::Group { group, .. } = device.backing else {
            return false;
        };
        self.members_with_sizes(Membership::Group(group))
            .any(|(volume, _, own)| {
                let below = self.devices.iter().find(|below| match volume {
                    Volume::Device(id) => below.id == id,
                    Volume::Partition(id) => below
                        .partitions()
                        .iter()
                        .any(|partition| partition.id == id),
                });
                own.fstype.starts_with("bcache-")
                    || below.is_some_and(|below| self.is_on_bcache(below))
            })
    }

    /// All effective file systems, with their devices. A partition table hides the device's own file system.
    fn file_systems(&self, in_use: bool) -> impl Iterator<Item = (&BlockDevice, &FileSystem)> {
        self.devices.iter().flat_map(move |device| {
            let whole = device.table.is_none().then_some(&device.formatted);
            let partitions = device
                .partitions()
                .iter()
                .map(|partition| &partition.formatted);
            let all = whole.into_iter().chain(partitions);
            all.filter_map(move |formatted| {
                Some((device, formatted.effective_file_system(in_use)?))
            })
        })
    }

    /// Whether the machine has the VMware ESXi partitions but no datastore.
    fn lacks_datastore(&self) -> bool {
        let laid_out = self.esxi.as_ref().is_some_and(|esxi| {
            let disk = self.device(esxi.disk);
            disk.is_some_and(|disk| disk.partitions().len() >= esxi.partitions)
        });
        laid_out
            && self
                .groups
                .iter()
                .all(|group| group.kind != GroupKind::Vmfs)
    }

    /// Returns MAAS's messages for the storage problems that prevent deployment.
    pub(crate) fn deployment_issues(&self, what: &DeploymentTarget<'_>) -> Vec<String> {
        let &DeploymentTarget { system, series, .. } = what;
        if system == "esxi" && self.lacks_datastore() {
            return vec!["A datastore must be defined when deploying VMware ESXi.".to_owned()];
        }
        if !["ubuntu", "centos", "rhel"].contains(&system) {
            return Vec::new();
        }

        let mounted = |place: &'static str| {
            self.file_systems(what.in_use)
                .filter(move |(_, filesystem)| filesystem.mount_point.as_deref() == Some(place))
                .map(|(device, _)| self.is_on_bcache(device))
        };
        let has = |kinds: &[&str]| {
            let mut all = self.file_systems(what.in_use);
            all.any(|(_, filesystem)| kinds.contains(&&*filesystem.fstype))
        };
        let has_boot = mounted("/boot").any(|on_bcache| !on_bcache);
        let needs_boot = what.is_arm64 && self.firmware != Firmware::Uefi;
        let is_red_hat = system != "ubuntu";

        let unsupported = |kind: &str| {
            format!(
                "This node cannot be deployed because the selected deployment OS, {system}, does not support {kind}."
            )
        };
        let issues = [
            (
                mounted("/").next().is_none(),
                "Mount the root '/' filesystem to be able to deploy this node.".to_owned(),
            ),
            (
                what.checks_efi && self.firmware == Firmware::Uefi && mounted("/boot/efi").next().is_none(),
                "UEFI system requires a /boot/efi filesystem. Please configure /boot/efi to proceed.".to_owned(),
            ),
            (
                mounted("/").any(|on_bcache| on_bcache) && !has_boot,
                "This node cannot be deployed because it cannot boot from a bcache volume. Mount /boot on a non-bcache device to be able to deploy this node.".to_owned(),
            ),
            (
                needs_boot && !has_boot,
                "This node cannot be deployed because it needs a separate /boot partition.  Mount /boot on a device to be able to deploy this node.".to_owned(),
            ),
            (
                is_red_hat && has(&["bcache-cache", "bcache-backing"]),
                unsupported("Bcache"),
            ),
            (is_red_hat && has(&["zfsroot"]), unsupported("ZFS")),
            (
                is_red_hat && series.contains('8') && has(&["btrfs"]),
                format!("This node cannot be deployed because the selected deployment OS release, {system} {series}, does not support BTRFS."),
            ),
            (has(&["vmfs6"]), unsupported("VMFS6")),
        ];

        issues
            .into_iter()
            .filter_map(|(applies, text)| applies.then_some(text))
            .collect()
    }
}
