//! The parts of a machine's configuration that an exported description lacks.

use super::network::{custom_mac_address, has_accept_ra};
use crate::{BlockDeviceType, InterfaceType, Machine};

/// Returns a phrase for each part that a machine configured from the description would not have.
pub(super) fn list_omissions(machine: &Machine) -> Vec<String> {
    let mut omitted = Vec::new();
    if !matches!(machine.power_type.as_str(), "" | "manual") {
        omitted.push("the power parameters".to_owned());
    }

    for filesystem in &machine.special_filesystems {
        let path = filesystem.mount_point.as_deref().unwrap_or_default();
        omitted.push(format!("the {} filesystem at {path}", filesystem.fstype));
    }
    omitted.extend(list_storage_omissions(machine));

    for interface in &machine.interface_set {
        let name = &interface.name;
        if interface.kind == InterfaceType::Physical {
            if interface.tags.iter().any(|tag| !is_commissioning_tag(tag)) {
                omitted.push(format!("the tags of {name}"));
            }
            if has_accept_ra(interface) {
                omitted.push(format!("`accept_ra` of {name}"));
            }
            if !interface.enabled {
                omitted.push(format!("that {name} is disabled"));
            }
        } else if custom_mac_address(interface, &machine.interface_set).is_some() {
            omitted.push(format!("the MAC address of {name}"));
        }
    }
    omitted
}

fn list_storage_omissions(machine: &Machine) -> Vec<String> {
    let mut omitted = Vec::new();
    let mut cache_devices = 0;
    for device in &machine.blockdevice_set {
        let name = &device.name;
        if device.kind != BlockDeviceType::Physical && !device.partitions.is_empty() {
            omitted.push(format!("the partitions of {name}"));
        }

        let partition_tags = device
            .partitions
            .iter()
            .flat_map(|partition| &partition.tags);
        if device
            .tags
            .iter()
            .chain(partition_tags)
            .any(|tag| !is_commissioning_tag(tag))
        {
            omitted.push(format!("the tags of {name}"));
        }

        let on_partitions = device
            .partitions
            .iter()
            .flat_map(|partition| &partition.filesystem);
        for filesystem in device.filesystem.iter().chain(on_partitions) {
            if filesystem.fstype.starts_with("vmfs") {
                omitted.push(format!("the VMFS datastore on {name}"));
            }
            cache_devices += usize::from(filesystem.fstype == "bcache-cache");
        }
    }

    if cache_devices > machine.bcaches.len() {
        omitted.push("a cache set without a bcache".to_owned());
    }
    omitted
}

/// Whether commissioning derives the tag from the hardware.
fn is_commissioning_tag(tag: &str) -> bool {
    matches!(
        tag,
        "ssd" | "rotary" | "sata" | "removable" | "multipath" | "sriov"
    ) || tag.ends_with("rpm")
}
