//! What a machine is.

use std::collections::BTreeMap;

use sdk_transport::{
    Error,
    definition::{Answer, Answered, Described, Give, Type, model, readable, taken},
    redact::MASK,
};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};

use super::status::{NodeStatus, PowerState, ScriptStatus};
use crate::{
    Bcache, BlockDevice, CacheSet, Domain, Filesystem, Interface, Raid, Reference, ResourcePool,
    Service, VolumeGroup, Zone,
};

/// Memory pages of one size.
#[model]
pub struct HugePages {
    /// How much memory, in bytes.
    pub total: u64,
    /// The size of a page, in bytes.
    pub page_size: u64,
}

/// A NUMA node: processor cores and the memory next to them.
#[model]
pub struct NumaNode {
    /// The number.
    pub index: i64,
    /// The numbers of its cores.
    pub cores: Vec<i64>,
    /// Its memory, in MiB.
    pub memory: u64,
    /// Its huge pages.
    pub hugepages_set: Vec<HugePages>,
}

/// A default gateway.
#[model]
pub struct Gateway {
    /// Its address.
    pub gateway_ip: Option<String>,
    /// The number of the link that leads to it, if one was chosen.
    pub link_id: Option<i64>,
}

/// The default gateways of a machine.
#[model]
pub struct DefaultGateways {
    /// For IPv4.
    pub ipv4: Gateway,
    /// For IPv6.
    pub ipv6: Gateway,
}

/// What the firmware says about the hardware; `Unknown` where it says nothing.
#[model]
pub struct HardwareInfo {
    /// The maker of the system.
    pub system_vendor: String,
    /// The system's product name.
    pub system_product: String,
    /// The system's family.
    pub system_family: String,
    /// The system's version.
    pub system_version: String,
    /// The system's stock-keeping unit.
    pub system_sku: String,
    /// The system's serial number.
    pub system_serial: String,
    /// The processor's model.
    pub cpu_model: String,
    /// The maker of the mainboard.
    pub mainboard_vendor: String,
    /// The mainboard's product name.
    pub mainboard_product: String,
    /// The mainboard's serial number.
    pub mainboard_serial: String,
    /// The mainboard's version.
    pub mainboard_version: String,
    /// The maker of the firmware.
    pub mainboard_firmware_vendor: String,
    /// The firmware's date.
    pub mainboard_firmware_date: String,
    /// The firmware's version.
    pub mainboard_firmware_version: String,
    /// The maker of the chassis.
    pub chassis_vendor: String,
    /// The chassis' type.
    pub chassis_type: String,
    /// The chassis' serial number.
    pub chassis_serial: String,
    /// The chassis' version.
    pub chassis_version: String,
}

/// Which devices met the labelled constraints of an allocation.
#[model]
pub struct ConstraintMatches {
    /// By the label of a storage constraint: numbers of block devices, or `partition:` and a number.
    pub storage: BTreeMap<String, Vec<Value>>,
    /// By the label of an interface constraint: numbers of interfaces.
    pub interfaces: BTreeMap<String, Vec<i64>>,
}

/// A machine.
///
/// Where the server sends `null` or nothing, text is empty, lists are empty and numbers are 0; a field that may
/// have no value says so by its type.
#[model(
    key = "system_id",
    also(
        memory_mib = "memory",
        interfaces = "interface_set",
        block_devices = "blockdevice_set"
    )
)]
pub struct Machine {
    /// The key: six characters that never change.
    pub system_id: String,
    /// The name without domain.
    pub hostname: String,
    /// The name with domain.
    pub fqdn: String,
    /// Free text.
    pub description: String,
    /// The DNS domain.
    pub domain: Option<Domain>,
    /// The UUID that the firmware tells.
    pub hardware_uuid: Option<String>,
    /// What the firmware says about the hardware.
    pub hardware_info: HardwareInfo,
    /// The status.
    pub status: NodeStatus,
    /// The status as the server shows it.
    pub status_name: String,
    /// The type of the latest event.
    pub status_action: Option<String>,
    /// What the latest event says.
    pub status_message: Option<String>,
    /// Why the machine is broken.
    pub error_description: String,
    /// The user to whom the machine is allocated.
    pub owner: Option<String>,
    /// The same as `workload_annotations`, under its older name.
    pub owner_data: BTreeMap<String, String>,
    /// Notes of the owner. They last until the machine is Ready again.
    pub workload_annotations: BTreeMap<String, String>,
    /// Whether it is protected from being released, deleted or switched.
    pub locked: bool,
    /// The availability zone.
    pub zone: Option<Zone>,
    /// The resource pool; nodes that are not machines have none.
    pub pool: Option<ResourcePool>,
    /// Tags.
    pub tag_names: Vec<String>,
    /// The architecture, e.g. `amd64/generic`.
    pub architecture: String,
    /// Processor cores.
    pub cpu_count: u32,
    /// The processor's speed, in MHz; 0 if unknown.
    pub cpu_speed: u32,
    /// Memory, in MiB.
    pub memory: u64,
    /// Swap space, in bytes; `None` for the default.
    pub swap_size: Option<u64>,
    /// All disks, in MB (10⁶ bytes).
    pub storage: f64,
    /// NUMA nodes.
    pub numanode_set: Vec<NumaNode>,
    /// How it is switched, e.g. `ipmi`, `redfish`, `virsh`, `manual`; empty if not configured.
    pub power_type: String,
    /// Whether it is on.
    pub power_state: PowerState,
    /// `pxe`, `uefi`, …
    pub bios_boot_method: Option<String>,
    /// Whether it boots from the network next time.
    pub netboot: bool,
    /// The operating system, e.g. `ubuntu`; empty until it is deployed.
    pub osystem: String,
    /// The release, e.g. `jammy`; empty until it is deployed.
    pub distro_series: String,
    /// The kernel, e.g. `ga-22.04`.
    pub hwe_kernel: Option<String>,
    /// The oldest kernel that it may run.
    pub min_hwe_kernel: Option<String>,
    /// Whether it runs from memory.
    pub ephemeral_deploy: bool,
    /// Whether a kernel crash is dumped.
    pub enable_kernel_crash_dump: bool,
    /// Whether hardware changes are reported while it is deployed.
    pub enable_hw_sync: bool,
    /// When hardware changes were last reported.
    pub last_sync: Option<String>,
    /// When hardware changes are to be reported next.
    pub next_sync: Option<String>,
    /// The time between reports, in seconds.
    pub sync_interval: Option<i64>,
    /// Its addresses.
    pub ip_addresses: Vec<String>,
    /// The time to live of its DNS records, in seconds; `None` for the domain's.
    pub address_ttl: Option<i64>,
    /// Network interfaces.
    pub interface_set: Vec<Interface>,
    /// The interface that it boots from.
    pub boot_interface: Option<Interface>,
    /// Default gateways.
    pub default_gateways: DefaultGateways,
    /// Whether IPv4 is off when deployed.
    pub disable_ipv4: bool,
    /// The disk that it boots from.
    pub boot_disk: Option<BlockDevice>,
    /// All block devices.
    pub blockdevice_set: Vec<BlockDevice>,
    /// The disks among them.
    pub physicalblockdevice_set: Vec<BlockDevice>,
    /// Those among them that are made of others.
    pub virtualblockdevice_set: Vec<BlockDevice>,
    /// iSCSI devices; only before MAAS 3.0.
    pub iscsiblockdevice_set: Vec<BlockDevice>,
    /// LVM volume groups.
    pub volume_groups: Vec<VolumeGroup>,
    /// Software RAIDs.
    pub raids: Vec<Raid>,
    /// Bcaches.
    pub bcaches: Vec<Bcache>,
    /// The fast devices of bcaches.
    pub cache_sets: Vec<CacheSet>,
    /// Filesystems that need no device, e.g. `tmpfs`.
    pub special_filesystems: Vec<Filesystem>,
    /// The latest commissioning.
    pub current_commissioning_result_id: Option<i64>,
    /// The latest installation.
    pub current_installation_result_id: Option<i64>,
    /// The latest hardware tests.
    pub current_testing_result_id: Option<i64>,
    /// How commissioning ended.
    pub commissioning_status: ScriptStatus,
    /// The same as the server shows it.
    pub commissioning_status_name: String,
    /// How the hardware tests ended.
    pub testing_status: ScriptStatus,
    /// The same as the server shows it.
    pub testing_status_name: String,
    /// How the processor's tests ended.
    pub cpu_test_status: ScriptStatus,
    /// The same as the server shows it.
    pub cpu_test_status_name: String,
    /// How the memory's tests ended.
    pub memory_test_status: ScriptStatus,
    /// The same as the server shows it.
    pub memory_test_status_name: String,
    /// How the network's tests ended.
    pub network_test_status: ScriptStatus,
    /// The same as the server shows it.
    pub network_test_status_name: String,
    /// How the disks' tests ended.
    pub storage_test_status: ScriptStatus,
    /// The same as the server shows it.
    pub storage_test_status_name: String,
    /// How the interfaces' tests ended.
    pub interface_test_status: ScriptStatus,
    /// The same as the server shows it.
    pub interface_test_status_name: String,
    /// How all other tests ended.
    pub other_test_status: ScriptStatus,
    /// The same as the server shows it.
    pub other_test_status_name: String,
    /// Which devices met the constraints; only in the answer to an allocation.
    pub constraints_by_type: Option<ConstraintMatches>,
    /// What kind of node it is; 0 is a machine.
    pub node_type: i64,
    /// The same as the server shows it.
    pub node_type_name: String,
    /// Whether it is a data processing unit.
    pub is_dpu: bool,
    /// The node that it is a part of.
    pub parent: Option<Reference>,
    /// The VM host on which it runs.
    pub pod: Option<Reference>,
    /// The number of its virtual machine.
    pub virtualmachine_id: Option<i64>,
    /// The version of MAAS that runs on it, if it is a controller.
    pub version: Option<String>,
    /// What runs on it, if it is a rack controller.
    pub service_set: Vec<Service>,
    /// Whether a call that changes it found it as asked, so that nothing was done.
    pub unchanged: bool,
    /// Its path on the server.
    pub resource_uri: String,
}

impl Machine {
    /// The server's own words on why the machine is as it is; `None` if it has none.
    pub fn reason(&self) -> Option<&str> {
        [
            Some(self.error_description.as_str()),
            self.status_message.as_deref(),
        ]
        .into_iter()
        .flatten()
        .find(|text| !text.is_empty())
    }
}

/// How a machine is switched: addresses, users, passwords. It prints as `***`.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct PowerParameters(Map<String, Value>);

impl PowerParameters {
    /// No parameters.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a parameter, e.g. `power_address`, `power_user`, `power_pass`.
    #[must_use]
    pub fn with(mut self, name: impl Into<String>, value: impl Into<Value>) -> Self {
        self.0.insert(name.into(), value.into());
        self
    }

    /// The names, which are no secret.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// One parameter in clear, if it is text. Do not print or store it.
    pub fn expose(&self, name: &str) -> Option<&str> {
        self.0.get(name).and_then(Value::as_str)
    }

    /// All parameters in clear. Do not print or store them.
    pub fn expose_all(&self) -> &Map<String, Value> {
        &self.0
    }

    /// Whether a parameter of this name gives access. MAAS's power drivers mark these as secret; what no driver of MAAS 3.7 has counts as one.
    pub fn is_secret(name: &str) -> bool {
        const SHOWN: [&str; 42] = [
            "blade_id",
            "certificate",
            "cipher_suite_id",
            "instance_name",
            "lpar",
            "mac_address",
            "node_id",
            "node_outlet",
            "nova_id",
            "os_authurl",
            "os_tenantname",
            "os_username",
            "outlet_id",
            "pdu_type",
            "port",
            "power_address",
            "power_boot_type",
            "power_control",
            "power_driver",
            "power_hwaddress",
            "power_id",
            "power_off_mode",
            "power_off_regex",
            "power_off_uri",
            "power_on_delay",
            "power_on_regex",
            "power_on_uri",
            "power_partition_name",
            "power_port",
            "power_protocol",
            "power_query_uri",
            "power_token_name",
            "power_user",
            "power_uuid",
            "power_verify_ssl",
            "power_vm_name",
            "privilege_level",
            "project",
            "server_name",
            "system_id",
            "uuid",
            "workaround_flags",
        ];
        !SHOWN.contains(&name)
    }

    fn masked(&self) -> BTreeMap<&str, &str> {
        self.names().map(|name| (name, MASK)).collect()
    }
}

impl std::fmt::Debug for PowerParameters {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.masked().fmt(f)
    }
}

/// The values come out as `***`.
impl Serialize for PowerParameters {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.masked().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for PowerParameters {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match Value::deserialize(deserializer)? {
            Value::Object(values) => Ok(Self(values)),
            Value::Null => Ok(Self::default()),
            // An error of serde's own would repeat the value.
            _ => Err(serde::de::Error::custom("expected an object")),
        }
    }
}

readable!(PowerParameters => Other);

impl Described for PowerParameters {
    const TYPE: Type = Type::Secrets;
}

impl Give for PowerParameters {
    fn give(&self) -> Option<Value> {
        Some(self.0.clone().into())
    }
}

impl Answered for PowerParameters {
    fn answer(self) -> Result<Answer, Error> {
        Answer::of(&self.0)
    }
}

taken!(PowerParameters);
