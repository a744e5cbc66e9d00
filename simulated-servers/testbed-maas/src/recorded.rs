//! Loads nodes from responses recorded from a real MAAS region.

use std::borrow::Cow;

use serde_json::{Map, Value, json};

use super::hardware::HardwareDisk;
use super::network::{self, DiscoveredAddress, Interface, Link, LinkMode, Network, Nic};
use super::node::{HardwareFault, Kind, Node};
use super::node_device::PciDevice;
use super::node_view::is_derived;
use super::power::Bmc;
use super::state::array_items;
use super::status::Status;
use super::storage::{
    BlockDevice, DeviceBacking, FileSystem, FileSystemSlots, Firmware, MOUNTABLE_FILE_SYSTEMS,
    Partition, Storage,
};

fn string_or_empty(value: &Value) -> String {
    value.as_str().unwrap_or_default().to_owned()
}

fn u64_or_zero(value: &Value) -> u64 {
    value.as_u64().unwrap_or_default()
}

fn optional_text(value: &Value) -> Option<String> {
    value.as_str().map(str::to_owned)
}

fn string_list(value: &Value) -> Vec<String> {
    array_items(value).iter().map(string_or_empty).collect()
}

fn parse_file_system(json: &Value) -> Option<FileSystem> {
    let fstype = json["fstype"].as_str()?;
    let known = MOUNTABLE_FILE_SYSTEMS
        .iter()
        .find(|known| **known == fstype);
    let fstype = known.map_or_else(
        || Cow::Owned(fstype.to_owned()),
        |known| Cow::Borrowed(*known),
    );
    let mut found = FileSystem::new(fstype, string_or_empty(&json["uuid"]));
    found.label = optional_text(&json["label"]);
    found.mount_point = optional_text(&json["mount_point"]);
    found.mount_options = optional_text(&json["mount_options"]);
    Some(found)
}

fn parse_file_system_slots(json: &Value, in_use: bool) -> FileSystemSlots {
    let own = parse_file_system(&json["filesystem"]);
    FileSystemSlots {
        acquired: if in_use { own.clone() } else { None },
        own,
    }
}

/// The number at the end of a partition's path, or else the partition's position.
fn partition_index(json: &Value, place: u64) -> u64 {
    let path = json["path"].as_str().unwrap_or_default();
    let index = path.rsplit_once("-part").map(|(_, index)| index.parse());
    index.and_then(Result::ok).unwrap_or(place)
}

fn parse_partition(json: &Value, place: u64, in_use: bool) -> Partition {
    Partition {
        id: u64_or_zero(&json["id"]),
        index: partition_index(json, place),
        uuid: string_or_empty(&json["uuid"]),
        size: u64_or_zero(&json["size"]),
        bootable: json["bootable"] == true,
        tags: string_list(&json["tags"]),
        formatted: parse_file_system_slots(json, in_use),
    }
}

fn parse_disk(json: &Value, in_use: bool) -> BlockDevice {
    let partitions = (1..)
        .zip(array_items(&json["partitions"]))
        .map(|(place, json)| parse_partition(json, place, in_use));
    let kind = json["partition_table_type"].as_str();
    BlockDevice {
        id: u64_or_zero(&json["id"]),
        name: string_or_empty(&json["name"]),
        size: u64_or_zero(&json["size"]),
        block_size: u64_or_zero(&json["block_size"]),
        tags: string_list(&json["tags"]),
        backing: DeviceBacking::Disk {
            model: string_or_empty(&json["model"]),
            serial: string_or_empty(&json["serial"]),
            id_path: string_or_empty(&json["id_path"]),
            firmware_version: optional_text(&json["firmware_version"]),
            numa_node: u64_or_zero(&json["numa_node"]),
        },
        table: kind.map(|kind| (kind.to_owned().into(), partitions.collect())),
        formatted: parse_file_system_slots(json, in_use),
    }
}

/// Derives the firmware type from the architecture and boot method.
pub(crate) fn infer_firmware(architecture: &str, boot_method: &str) -> Firmware {
    match (architecture.split('/').next(), boot_method) {
        (Some("ppc64el"), _) => Firmware::Power,
        (_, "uefi") => Firmware::Uefi,
        (Some("arm64"), _) => Firmware::Other,
        _ => Firmware::Bios,
    }
}

/// Loads a machine's disks. An in-use machine reports only acquired file systems, so its base layout is assumed to be
/// flat.
fn parse_storage(json: &Map<String, Value>, in_use: bool) -> Storage {
    let field = |name: &str| json.get(name).unwrap_or(&Value::Null);
    let mut storage = Storage {
        devices: array_items(field("physicalblockdevice_set"))
            .iter()
            .map(|json| parse_disk(json, in_use))
            .collect(),
        chosen_boot_disk: field("boot_disk")["id"].as_u64(),
        firmware: infer_firmware(
            &string_or_empty(field("architecture")),
            &string_or_empty(field("bios_boot_method")),
        ),
        ..Storage::default()
    };
    if !in_use {
        return storage;
    }

    let boots_by_efi = storage.firmware == Firmware::Uefi;
    let partitions = storage
        .devices
        .iter_mut()
        .flat_map(|disk| disk.table.iter_mut());
    for (_, partitions) in partitions {
        for (index, partition) in partitions.iter_mut().enumerate() {
            // Any UUID works, because no response has included it yet.
            let own = |fstype: &'static str| FileSystem::new(fstype, partition.uuid.clone());
            let own = match (boots_by_efi, index) {
                (true, 0) => own("fat32").mounted_at("efi", "/boot/efi"),
                _ => own("ext4").mounted_at("root", "/"),
            };
            partition.formatted.own.get_or_insert(own);
        }
    }

    storage
}

fn parse_interface(json: &Value) -> Interface {
    let kind = [
        network::Kind::Bond,
        network::Kind::Bridge,
        network::Kind::Vlan,
    ]
    .into_iter()
    .find(|kind| json["type"] == kind.name());
    let mut interface = Interface::new(
        u64_or_zero(&json["id"]),
        string_or_empty(&json["name"]),
        kind.unwrap_or(network::Kind::Physical),
        string_or_empty(&json["mac_address"]),
    );
    interface.vlan = json["vlan"]["id"].as_u64();
    interface.enabled = json["enabled"] == true;
    interface.tags = string_list(&json["tags"]);
    interface.params = json["params"].as_object().cloned().unwrap_or_default();

    interface.links = array_items(&json["links"])
        .iter()
        .map(|link| Link {
            id: u64_or_zero(&link["id"]),
            mode: link["mode"]
                .as_str()
                .and_then(LinkMode::from_name)
                .unwrap_or(LinkMode::LinkUp),
            subnet: link["subnet"]["id"].as_u64(),
            address: optional_text(&link["ip_address"]),
        })
        .collect();

    // The API omits the IDs of discovered addresses. In the recorded region, they were six below the link's ID.
    let before = interface
        .links
        .first()
        .map_or(0, |link| link.id.saturating_sub(6));
    interface.discovered = array_items(&json["discovered"])
        .iter()
        .map(|found| DiscoveredAddress {
            id: before,
            subnet: u64_or_zero(&found["subnet"]["id"]),
            address: string_or_empty(&found["ip_address"]),
        })
        .collect();

    interface.nic = Nic {
        vendor: optional_text(&json["vendor"]),
        product: optional_text(&json["product"]),
        firmware_version: optional_text(&json["firmware_version"]),
        interface_speed: u64_or_zero(&json["interface_speed"]),
        link_speed: u64_or_zero(&json["link_speed"]),
        link_connected: json["link_connected"] == true,
        numa_node: json["numa_node"].as_u64(),
        sriov_max_vf: u64_or_zero(&json["sriov_max_vf"]),
    };

    match kind {
        // Commissioning discovers only physical interfaces.
        Some(_) => interface,
        None => interface.mark_commissioned(),
    }
}

/// Parses a node's interfaces, and resolves their parents' names to IDs.
fn parse_interfaces(rendered: &[Value]) -> Vec<Interface> {
    let mut interfaces: Vec<Interface> = rendered.iter().map(parse_interface).collect();
    for (place, json) in rendered.iter().enumerate() {
        let is_parent = |other: &&Interface| {
            array_items(&json["parents"])
                .iter()
                .any(|parent| *parent == *other.name)
        };
        let parents = interfaces.iter().filter(is_parent).map(|parent| parent.id);
        interfaces[place].parents = parents.collect();
    }
    interfaces
}

/// Reconstructs a recorded machine's power parameters from the number in its description.
fn power_parameters(power_type: &str, description: &str) -> Value {
    let number: u32 = description
        .rsplit(' ')
        .next()
        .and_then(|last| last.parse().ok())
        .unwrap_or_default();
    match power_type {
        "virsh" => json!({
            "power_address": format!("qemu+ssh://user@10.0.0.{number}/system"),
            "power_pass": "pw",
            "power_id": format!("vm{number}"),
        }),
        "ipmi" => json!({
            "power_address": format!("10.0.1.{number}"), "power_user": "maas", "power_pass": "pw", "power_driver": "LAN_2_0",
            "power_boot_type": "auto", "privilege_level": "ADMIN", "cipher_suite_id": "3", "k_g": "", "mac_address": "",
        }),
        "redfish" => json!({
            "power_address": format!("10.0.2.{number}"), "power_user": "maas", "power_pass": "pw", "node_id": "",
        }),
        _ => json!({}),
    }
}

/// Builds a node from its API representation.
pub(crate) fn parse_node(json: Map<String, Value>) -> Node {
    let field = |name: &str| json.get(name).unwrap_or(&Value::Null);
    let kind = Kind::ALL
        .into_iter()
        .find(|kind| *field("node_type") == kind.code())
        .unwrap_or(Kind::Machine);
    let status = field("status").as_u64().and_then(Status::from_code);
    let in_use = status.is_some_and(Status::is_in_use);
    let interfaces = parse_interfaces(array_items(field("interface_set")));
    let storage = parse_storage(&json, in_use);

    let mut node = Node {
        kind,
        zone: u64_or_zero(&field("zone")["id"]),
        pool: field("pool")["id"].as_u64(),
        domain: u64_or_zero(&field("domain")["id"]),
        annotations: field("owner_data").as_object().cloned().unwrap_or_default(),
        network: Network {
            interfaces,
            boot_interface: field("boot_interface")["id"].as_u64(),
            gateway_links: [None, None],
        },
        disks: storage.disks().map(HardwareDisk::new).collect(),
        storage,
        results: Vec::new(),
        devices: Vec::new(),
        // MAAS omits it from lists, but a region snapshot may include it.
        agent_name: string_or_empty(field("agent_name")),
        power_parameters: power_parameters(
            &string_or_empty(field("power_type")),
            &string_or_empty(field("description")),
        ),
        hardware_fault: HardwareFault::None,
        status_generation: 0,
        // Any node that is not New has been commissioned.
        previous: match status {
            None | Some(Status::New) => Status::New,
            Some(_) => Status::Commissioning,
        },
        was_on: false,
        bmc: Bmc::default(),
        skipped: super::commissioning::SkippedSteps::default(),
        is_dynamic: false,
        vm_hosts: Vec::new(),
        initial_state: None,
        token: None,
        starts: 0,
        started: 0,
        rendered: std::cell::RefCell::default(),
        own: Map::new(),
    };

    if kind == Kind::Machine {
        node.devices = PciDevice::for_nics(&node.network);
    }
    node.own = json
        .into_iter()
        .filter(|(name, _)| !is_derived(name))
        .collect();
    node.initial_state = Some((node.status(), node.owner().map(str::to_owned)));
    node
}
