//! The PCI and USB devices of a node.

use sdk_transport::{
    Error, List,
    definition::{Key, calls, model, open_enum, options},
};

use crate::{BlockDevice, Controller, Device, HardwareType, Interface, Machine};

/// The bus that a device is attached to.
#[open_enum(sends_number)]
pub enum Bus {
    /// The PCI Express bus.
    #[default]
    Pcie = (1, "pcie", "PCIE"),
    /// The USB bus.
    Usb = (2, "usb", "USB"),
}

/// A PCI or USB device in a node.
#[model(key = "id")]
pub struct NodeDevice {
    /// The ID of the PCI or USB device.
    pub id: i64,
    /// The system ID of the node.
    pub system_id: String,
    /// The bus that the device is attached to.
    pub bus: Bus,
    /// The display name of the device's bus type (`bus`).
    pub bus_name: String,
    /// The hardware category of the device, such as storage, network or GPU.
    pub hardware_type: HardwareType,
    /// The display name of the hardware category (`hardware_type`).
    pub hardware_type_name: String,
    /// The device's vendor ID, in hexadecimal.
    pub vendor_id: String,
    /// The device's product ID, in hexadecimal.
    pub product_id: String,
    /// The name of the device's vendor.
    pub vendor_name: String,
    /// The device's product name.
    pub product_name: String,
    /// The kernel driver that the device used during commissioning.
    pub commissioning_driver: String,
    /// The number of the PCI or USB bus that the device is on.
    pub bus_number: i64,
    /// The device number on the bus.
    pub device_number: i64,
    /// The device's PCI address.
    pub pci_address: Option<String>,
    /// The index of the NUMA node that the device is attached to.
    pub numa_node: Option<i64>,
    /// The corresponding network interface, if the device is a NIC.
    pub physical_interface: Option<Interface>,
    /// The corresponding block device, if the device is a disk.
    pub physical_blockdevice: Option<BlockDevice>,
    /// The API path of the device.
    pub resource_uri: String,
}

/// A filter for listing a node's PCI and USB devices.
#[options(filter)]
pub struct NodeDeviceFilter {
    /// Only devices on this type of bus: PCIe or USB.
    pub bus: Option<Bus>,
    /// Only devices in this hardware category.
    pub hardware_type: Option<HardwareType>,
    /// Only devices with this vendor ID, in hexadecimal.
    pub vendor_id: Option<String>,
    /// Only devices with this product ID, in hexadecimal.
    pub product_id: Option<String>,
    /// Only devices with this vendor name.
    pub vendor_name: Option<String>,
    /// Only devices with this product name.
    pub product_name: Option<String>,
    /// Only devices that used this kernel driver during commissioning.
    pub commissioning_driver: Option<String>,
}

/// Manages the PCI and USB devices of a node. Identify a device by ID or by bus address, such as `1:0` or
/// `0000:01:00.0`.
#[calls(node_devices(#[of(Machine, Device, Controller)] system_id), noun = "node_device")]
impl NodeDevices {
    /// Lists the devices that match the filter.
    #[get("nodes/{system_id}/devices/", since = "3.0")]
    pub async fn list(&self, filter: &NodeDeviceFilter) -> Result<List<NodeDevice>, Error>;

    /// Gets a PCI or USB device of the node.
    #[get("nodes/{system_id}/devices/{device}/", since = "3.0")]
    pub async fn get(&self, #[of(NodeDevice)] device: impl Into<Key>) -> Result<NodeDevice, Error>;

    /// Removes a PCI or USB device from the node's record. Returns whether it existed.
    #[delete("nodes/{system_id}/devices/{device}/", administrator, since = "3.0")]
    pub async fn delete(&self, #[of(NodeDevice)] device: impl Into<Key>) -> Result<bool, Error>;
}
