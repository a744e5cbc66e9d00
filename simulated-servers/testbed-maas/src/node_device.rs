//! `nodes/{system_id}/devices/`: the PCI and USB devices of a machine.

use serde_json::{Value, json};

use super::call::Call;
use super::network::{Interface, Network};
use super::reply::{HandlerResult, Reply};
use super::state::State;

/// The vendor, product and driver of every NIC in the recorded region.
const VENDOR: &str = "1234";
const PRODUCT: &str = "5678";
const DRIVER: &str = "mydriver";

/// A PCI device for a NIC.
#[derive(Clone, Debug)]
pub(crate) struct PciDevice {
    pub(crate) id: u64,
    pub(crate) interface: u64,
    pub(crate) slot: u64,
}

impl PciDevice {
    /// The keys of the `devices` allocation constraint.
    pub(crate) const CONSTRAINT_KEYS: [&str; 5] = [
        "vendor_id",
        "product_id",
        "vendor_name",
        "product_name",
        "commissioning_driver",
    ];

    /// Whether the device's value for `key` equals `wanted`.
    pub(crate) fn matches_constraint(&self, network: &Network, key: &str, wanted: &str) -> bool {
        let nic = network.interface(self.interface).map(|found| &found.nic);
        let name = match key {
            "vendor_id" => return wanted == VENDOR,
            "product_id" => return wanted == PRODUCT,
            "commissioning_driver" => return wanted == DRIVER,
            "vendor_name" => nic.and_then(|nic| nic.vendor.as_deref()),
            _ => nic.and_then(|nic| nic.product.as_deref()),
        };
        name == Some(wanted)
    }

    /// Creates one PCI device per NIC.
    pub(crate) fn for_nics(network: &Network) -> Vec<Self> {
        let nics = (1..).zip(&network.interfaces);
        let device = |(slot, nic): (u64, &Interface)| Self {
            id: nic.id,
            interface: nic.id,
            slot,
        };
        nics.map(device).collect()
    }
}

fn render_pci_device(state: &State, at: usize, device: &PciDevice) -> Value {
    let view = state.network_view(at);
    let interface = view.network.interface(device.interface);
    let nic = interface
        .map(|interface| interface.nic.clone())
        .unwrap_or_default();
    let id = device.id;
    let slot = device.slot;
    let system_id = view.system_id;
    json!({
        "id": id, "system_id": system_id, "bus": 1, "bus_name": "PCIE", "hardware_type": 4, "hardware_type_name": "Network",
        "vendor_id": VENDOR, "product_id": PRODUCT, "vendor_name": nic.vendor, "product_name": nic.product,
        "commissioning_driver": DRIVER, "bus_number": slot, "device_number": 0,
        "pci_address": format!("0000:{slot:04}:00.0"), "numa_node": nic.numa_node, "physical_blockdevice": null,
        "physical_interface": interface.map(|interface| view.render_interface(interface)),
        "resource_uri": format!("/MAAS/api/2.0/nodes/{system_id}/devices/{id}/"),
    })
}

pub(crate) fn list(state: &mut State, _call: &Call, at: usize) -> HandlerResult {
    let devices = state.nodes[at].devices.iter();
    Ok(Reply::json(
        &devices
            .map(|device| render_pci_device(state, at, device))
            .collect::<Vec<_>>(),
    ))
}

fn find_device_index(state: &State, call: &Call, at: usize) -> Result<usize, Reply> {
    let mut devices = state.nodes[at].devices.iter();
    let place = devices.position(|device| device.id.to_string() == call.path_argument(1));
    place.ok_or_else(|| Reply::not_found("NodeDevice"))
}

pub(crate) fn read(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let place = find_device_index(state, call, at)?;
    Ok(Reply::json(&render_pci_device(
        state,
        at,
        &state.nodes[at].devices[place],
    )))
}

pub(crate) fn delete(state: &mut State, call: &Call, at: usize) -> HandlerResult {
    let place = find_device_index(state, call, at)?;
    state.nodes[at].devices.remove(place);
    Ok(Reply::deleted())
}
