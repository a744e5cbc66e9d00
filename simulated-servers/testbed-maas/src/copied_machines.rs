//! Builds large regions by copying the recorded machines, with unique names, IDs and addresses.

use serde_json::Value;

use super::node::{HardwareFault, Node};
use super::object::kinds::SUBNET;
use super::state::State;
use super::status::Status;

/// The number of machines that fit in the recorded subnets. For more machines, the subnets are widened.
const RECORDED_SUBNET_CAPACITY: usize = 200;

/// The number of recorded zones without a spare for a control plane.
const MAX_SPARES: usize = 2;

impl State {
    /// Copies Ready machines until the region has `wanted` machines, including its spares for a control plane.
    pub(crate) fn add_machines(&mut self, wanted: usize, has_spares: bool) {
        let machines = self.nodes.iter().filter(|node| node.is_machine());
        let present = machines.count();
        let is_free = |node: &&Node| {
            let is_usual = node.hardware_fault == HardwareFault::None
                && HardwareFault::for_hostname(node.hostname()) != HardwareFault::Frozen;
            node.is_machine() && is_usual && node.status() == Status::Ready
        };
        let originals: Vec<Node> = self.nodes.iter().filter(is_free).cloned().collect();
        for (original, number) in originals.iter().cycle().zip(present + 1..=wanted) {
            let room = wanted - number;
            if has_spares && room < MAX_SPARES && room < self.zones_without_spare().len() {
                break;
            }
            let copy = self.copy_machine(original, number);
            self.nodes.push(copy);
        }
        if has_spares {
            self.add_control_plane_spares();
        }
        if wanted > RECORDED_SUBNET_CAPACITY {
            for subnet in self.objects_of_mut(&SUBNET) {
                let cidr = subnet["cidr"].as_str().unwrap_or_default();
                subnet["cidr"] = cidr.replace(".0.0/24", ".0.0/16").into();
            }
        }
    }

    fn control_plane_candidates(&self) -> impl Iterator<Item = &Node> {
        self.nodes.iter().filter(|node| {
            node.is_machine()
                && node.status() == Status::Ready
                && self.pool_name(node) == "default"
                && node.number_field("cpu_count") >= 4.0
        })
    }

    /// Returns the zones in which the default resource pool has only one machine for a control plane.
    fn zones_without_spare(&self) -> Vec<u64> {
        let zones = Vec::from_iter(self.control_plane_candidates().map(|node| node.zone));
        let is_single = |zone: &&_| zones.iter().filter(|other| other == zone).nth(1).is_none();
        zones.iter().filter(is_single).copied().collect()
    }

    /// Adds a large machine to each zone without a spare.
    ///
    /// An update binds each new control-plane node to a zone, so the recorded machines leave it no spare in two zones.
    fn add_control_plane_spares(&mut self) {
        let is_large = |node: &&Node| node.hostname() == "node19";
        let Some(large) = self.control_plane_candidates().find(is_large).cloned() else {
            return;
        };

        // New objects keep the IDs that they get in the recorded region, to which stored data refers.
        let ahead = self.sequences.far_ahead();
        let recorded = std::mem::replace(&mut self.sequences, ahead);
        for zone in self.zones_without_spare() {
            let number = self.nodes.iter().filter(|node| node.is_machine()).count() + 1;
            let mut spare = self.copy_machine(&large, number);
            spare.zone = zone;
            self.nodes.push(spare);
        }
        self.sequences = recorded;
    }

    fn copy_machine(&mut self, original: &Node, number: usize) -> Node {
        let mut node = original.clone();
        node.set("system_id", self.new_system_id());
        node.set("hostname", format!("node{number:05}"));
        node.set("description", format!("machine {number}"));

        let sequences = &mut self.sequences;
        let [.., a, b, c] = number.to_be_bytes();
        for (nic_number, interface) in (1..=u8::MAX).zip(&mut node.network.interfaces) {
            let id = sequences.next("interface");
            for device in &mut node.devices {
                if device.interface == interface.id {
                    device.id = id;
                    device.interface = id;
                }
            }
            if node.network.boot_interface == Some(interface.id) {
                node.network.boot_interface = Some(id);
            }
            interface.id = id;
            interface.mac_address = format!("52:55:{a:02x}:{b:02x}:{c:02x}:{nic_number:02x}");
            // Copies have no discovered addresses, because the subnets are too small for them.
            interface.discovered.clear();
            *interface = interface.clone().mark_commissioned();
            for link in &mut interface.links {
                link.id = sequences.next("link");
            }
        }

        for device in &mut node.storage.devices {
            let id = sequences.next("blockdevice");
            if node.storage.chosen_boot_disk == Some(device.id) {
                node.storage.chosen_boot_disk = Some(id);
            }
            for result in node.results.iter_mut().flat_map(|set| &mut set.results) {
                result.disk = result
                    .disk
                    .map(|disk| if disk == device.id { id } else { disk });
            }
            for disk in &mut node.disks {
                if disk.found.id == device.id {
                    disk.found.id = id;
                }
            }
            device.id = id;
            for partition in device
                .table
                .iter_mut()
                .flat_map(|(_, partitions)| partitions)
            {
                partition.id = sequences.next("partition");
                partition.uuid = sequences.uuid();
            }
        }

        for set in &mut node.results {
            let id = sequences.next("result");
            for (field, value) in &mut node.own {
                if field.starts_with("current_") && *value == set.id {
                    *value = Value::from(id);
                }
            }
            set.id = id;
            for result in &mut set.results {
                result.id = sequences.next("script result");
            }
        }

        node
    }
}
