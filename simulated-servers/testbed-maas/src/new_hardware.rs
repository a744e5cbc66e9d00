//! Generates the hardware that commissioning discovers in machines added through the API.

use serde_json::{Value, json};

use super::hardware::HardwareDisk;
use super::network::{Interface, Kind, Nic};
use super::node::Node;
use super::node_device::PciDevice;
use super::recorded::infer_firmware;
use super::state::State;
use super::storage::{BlockDevice, DeviceBacking, FileSystemSlots};

const DEFAULT_CORES: u64 = 4;
const DEFAULT_MEMORY_MIB: u64 = 8192;
const DEFAULT_DISKS: [(&str, u64, &[&str]); 2] = [
    ("sda", 200_000_000_000, &["ssd", "sata"]),
    ("sdb", 500_000_000_000, &["rotary", "7200rpm", "sata"]),
];
/// The number of NICs in a machine that was added without MAC addresses.
const DEFAULT_NIC_COUNT: usize = 2;

/// Creates a physical disk that MAAS has not discovered yet.
pub(crate) fn new_disk(name: &str, size: u64, tags: &[&str]) -> HardwareDisk {
    HardwareDisk::new(&BlockDevice {
        id: 0,
        name: name.to_owned(),
        size,
        block_size: 512,
        tags: tags.iter().map(|tag| (*tag).to_owned()).collect(),
        backing: DeviceBacking::Disk {
            model: String::new(),
            serial: String::new(),
            id_path: format!("/dev/{name}"),
            firmware_version: None,
            numa_node: 0,
        },
        table: None,
        formatted: FileSystemSlots::default(),
    })
}

impl State {
    /// Saves a deleted machine, so that it has the same hardware if it is added to MAAS again.
    pub(crate) fn remember_deleted_machine(&mut self, node: Node) {
        if node.is_machine() && !node.disks.is_empty() && !node.is_virtual() {
            self.removed.push(node);
        }
    }

    /// Takes the deleted machine that shares a MAC address with this machine.
    fn take_removed_machine(&mut self, at: usize) -> Option<Node> {
        let node = &self.nodes[at];
        let is_same = |old: &Node| {
            let mut nics = old.network.interfaces.iter();
            nics.any(|nic| nic.kind == Kind::Physical && node.has_mac(&nic.mac_address))
        };
        let place = self.removed.iter().position(is_same)?;
        Some(self.removed.remove(place))
    }

    /// Fills in the hardware details that were not specified when the machine was added.
    pub(crate) fn discover_hardware(&mut self, at: usize) {
        let node = &self.nodes[at];
        let is_described = node.initial_state.is_some() && node.number_field("cpu_count") > 0.0;
        if !self.timings.has_racks || is_described {
            return;
        }

        let known = self.take_removed_machine(at);
        self.discover_nics(at, known.as_ref());

        let node = &mut self.nodes[at];
        for (field, fallback) in [("cpu_count", DEFAULT_CORES), ("memory", DEFAULT_MEMORY_MIB)] {
            if node.number_field(field) == 0.0 {
                let found = known.as_ref().and_then(|known| known.own.get(field));
                node.set(field, found.cloned().unwrap_or_else(|| fallback.into()));
            }
        }
        for (field, fallback) in [
            ("architecture", "amd64/generic"),
            ("bios_boot_method", "uefi"),
        ] {
            if node.text_field(field).is_empty() {
                let found = known.as_ref().map(|known| known.text_field(field));
                node.set(field, found.unwrap_or(fallback));
            }
        }
        node.storage.firmware = infer_firmware(
            node.text_field("architecture"),
            node.text_field("bios_boot_method"),
        );

        #[allow(clippy::cast_possible_truncation, clippy::cast_sign_loss)]
        let cores: Vec<u64> = (0..node.number_field("cpu_count") as u64).collect();
        let memory = node.own.get("memory").cloned().unwrap_or_default();
        let numa = json!([{ "index": 0, "cores": cores, "memory": memory, "hugepages_set": [] }]);
        node.set("numanode_set", numa);

        if node.disks.is_empty() {
            node.disks = match known {
                Some(known) => known.disks,
                None => DEFAULT_DISKS
                    .map(|(name, size, tags)| new_disk(name, size, tags))
                    .into(),
            };
        }
    }

    /// Discovers the NICs and assigns them to the VLANs of the IPv4 subnets in order. Machines boot from the first.
    pub(crate) fn discover_nics(&mut self, at: usize, known: Option<&Node>) {
        let subnets = self.subnets();
        let mut vlans: Vec<u64> = Vec::new();
        for facts in subnets.values().filter(|facts| !facts.is_v6) {
            if !vlans.contains(&facts.vlan) {
                vlans.push(facts.vlan);
            }
        }

        let node = &mut self.nodes[at];
        if node.network.interfaces.is_empty() {
            for place in 0..DEFAULT_NIC_COUNT {
                let id = self.sequences.next("interface");
                let mac = self.sequences.random_mac("52:54:00");
                let nic = Interface::new(id, format!("eth{place}"), Kind::Physical, mac);
                node.network.interfaces.push(nic.mark_commissioned());
            }
        }

        let nics = node.network.interfaces.iter_mut();
        let nics = nics.filter(|nic| nic.kind == Kind::Physical);
        for (place, nic) in nics.enumerate() {
            let mut same = known.iter().flat_map(|known| &known.network.interfaces);
            if let Some(same) = same.find(|old| old.mac_address == nic.mac_address) {
                nic.found.clone_from(&same.found);
            }
            nic.discover_vlan(vlans.get(place).or(vlans.last()).copied());
            if nic.nic.vendor.is_none() {
                nic.nic = Nic {
                    vendor: Some("My Corporation".to_owned()),
                    product: Some("My Gigabit Network Connection".to_owned()),
                    firmware_version: Some("1.63, 0x800009fa".to_owned()),
                    interface_speed: 10_000,
                    link_speed: 10_000,
                    link_connected: true,
                    numa_node: Some(0),
                    sriov_max_vf: 0,
                };
            }
        }

        if node.devices.is_empty() {
            node.devices = PciDevice::for_nics(&node.network);
        }
    }
}

impl Node {
    /// Whether the machine is a VM on a VM host.
    pub(crate) fn is_virtual(&self) -> bool {
        self.own.get("pod").is_some_and(Value::is_object)
    }
}
