//! The machine model.

use std::collections::BTreeMap;

use sdk_transport::{
    Error,
    definition::{Answer, Answered, Described, ToArg, Type, model, readable, taken},
    redact::MASK,
};
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};

use super::status::{NodeStatus, PowerState, ScriptStatus};
use crate::{
    Bcache, BlockDevice, CacheSet, Domain, Filesystem, Interface, Raid, Reference, ResourcePool,
    Service, VolumeGroup, Zone,
};

/// The huge pages of one page size on a NUMA node.
#[model]
pub struct HugePages {
    /// The total memory in huge pages of this size, in bytes.
    pub total: u64,
    /// The size of each huge page, in bytes.
    pub page_size: u64,
}

/// A NUMA node: a group of CPU cores and their local memory.
#[model]
pub struct NumaNode {
    /// The index of the NUMA node.
    pub index: i64,
    /// The indexes of the CPU cores in the NUMA node.
    pub cores: Vec<i64>,
    /// The memory of the NUMA node, in MiB.
    pub memory: u64,
    /// The huge pages of the NUMA node.
    pub hugepages_set: Vec<HugePages>,
}

/// A machine's default gateway for one IP version.
#[model]
pub struct Gateway {
    /// The IP address of the gateway.
    pub gateway_ip: Option<String>,
    /// The ID of the subnet link that provides the gateway, if one was selected.
    pub link_id: Option<i64>,
}

/// The default gateways of a machine.
#[model]
pub struct DefaultGateways {
    /// The machine's default IPv4 gateway.
    pub ipv4: Gateway,
    /// The machine's default IPv6 gateway.
    pub ipv6: Gateway,
}

/// Hardware details reported by the firmware. A value that the firmware does not report is `Unknown`.
#[model]
pub struct HardwareInfo {
    /// The vendor of the machine.
    pub system_vendor: String,
    /// The machine's product name.
    pub system_product: String,
    /// The machine's product family.
    pub system_family: String,
    /// The machine's product version.
    pub system_version: String,
    /// The machine's SKU.
    pub system_sku: String,
    /// The machine's serial number.
    pub system_serial: String,
    /// The CPU model.
    pub cpu_model: String,
    /// The mainboard vendor.
    pub mainboard_vendor: String,
    /// The mainboard's product name.
    pub mainboard_product: String,
    /// The mainboard's serial number.
    pub mainboard_serial: String,
    /// The mainboard's version.
    pub mainboard_version: String,
    /// The vendor of the mainboard's firmware.
    pub mainboard_firmware_vendor: String,
    /// The release date of the mainboard's firmware.
    pub mainboard_firmware_date: String,
    /// The version of the mainboard's firmware.
    pub mainboard_firmware_version: String,
    /// The chassis vendor.
    pub chassis_vendor: String,
    /// The type of the machine's chassis.
    pub chassis_type: String,
    /// The serial number of the machine's chassis.
    pub chassis_serial: String,
    /// The version of the machine's chassis.
    pub chassis_version: String,
}

/// The devices that matched the labelled constraints of an allocation.
#[model]
pub struct ConstraintMatches {
    /// The matching block device IDs, keyed by storage constraint label. A partition appears as `partition:` followed
    /// by its ID.
    pub storage: BTreeMap<String, Vec<Value>>,
    /// The matching interface IDs, keyed by interface constraint label.
    pub interfaces: BTreeMap<String, Vec<i64>>,
}

/// A machine in MAAS, with its status, hardware, storage and network configuration.
///
/// This is a snapshot from the time of the request. To act on the machine, use [`MachineHandle`](crate::MachineHandle).
/// If MAAS omits a field or sends `null`, strings and lists are empty, numbers are 0, and optional fields are `None`.
///
/// ```no_run
/// # mod palette_maas { pub use maas_client as maas; }
/// # async fn example(maas: maas_client::Client) -> Result<(), maas_client::Error> {
/// use palette_maas::maas::NodeStatus;
///
/// let machine = maas.machines().find("node01").await?;
/// if machine.status == NodeStatus::Deployed {
///     println!("{} runs {} at {:?}", machine.fqdn, machine.distro_series, machine.ip_addresses);
/// }
/// # Ok(())
/// # }
/// ```
#[model(
    key = "system_id",
    also(
        memory_mib = "memory",
        serial_number = "hardware_info/system_serial",
        interfaces = "interface_set",
        block_devices = "blockdevice_set"
    )
)]
pub struct Machine {
    /// The system ID: a permanent six-character identifier.
    pub system_id: String,
    /// The machine's hostname, without the domain.
    pub hostname: String,
    /// The machine's fully qualified domain name.
    pub fqdn: String,
    /// A description of the machine.
    pub description: String,
    /// The DNS domain of the machine.
    pub domain: Option<Domain>,
    /// The hardware UUID reported by the firmware.
    pub hardware_uuid: Option<String>,
    /// Hardware details reported by the firmware, such as vendor, model and serial number.
    pub hardware_info: HardwareInfo,
    /// The machine's lifecycle status, such as Ready or Deployed.
    pub status: NodeStatus,
    /// The display name of the machine's status.
    pub status_name: String,
    /// The type of the machine's most recent event.
    pub status_action: Option<String>,
    /// The message of the machine's most recent event.
    pub status_message: Option<String>,
    /// The reason why the machine is marked as Broken.
    pub error_description: String,
    /// The user to whom the machine is allocated.
    pub owner: Option<String>,
    /// The older name for `workload_annotations`. Has the same content.
    pub owner_data: BTreeMap<String, String>,
    /// Key-value annotations set by the owner. MAAS clears them when the machine returns to Ready.
    pub workload_annotations: BTreeMap<String, String>,
    /// Whether the machine is locked, which prevents release, deletion and power changes.
    pub locked: bool,
    /// The availability zone of the machine.
    pub zone: Option<Zone>,
    /// The resource pool. Not set for devices and controllers.
    pub pool: Option<ResourcePool>,
    /// The tags of the machine.
    pub tag_names: Vec<String>,
    /// The machine's CPU architecture, such as `amd64/generic`.
    pub architecture: String,
    /// The number of CPU cores in the machine.
    pub cpu_count: u32,
    /// The CPU speed, in MHz, or 0 if unknown.
    pub cpu_speed: u32,
    /// The amount of memory, in MiB.
    pub memory: u64,
    /// The swap size, in bytes. `None` means the default size.
    pub swap_size: Option<u64>,
    /// The total size of all disks, in MB (10⁶ bytes).
    pub storage: f64,
    /// The NUMA nodes of the machine.
    pub numanode_set: Vec<NumaNode>,
    /// The power driver, such as `ipmi`, `redfish`, `virsh` or `manual`. Empty if power control is not configured.
    pub power_type: String,
    /// The power state of the machine.
    pub power_state: PowerState,
    /// The firmware boot method, such as `pxe` or `uefi`.
    pub bios_boot_method: Option<String>,
    /// Whether the machine will boot from the network on its next start.
    pub netboot: bool,
    /// The operating system, such as `ubuntu`. Empty until the machine is deployed.
    pub osystem: String,
    /// The OS release, such as `jammy`. Empty until the machine is deployed.
    pub distro_series: String,
    /// The kernel that the machine is deployed with, such as `ga-22.04`.
    pub hwe_kernel: Option<String>,
    /// The minimum kernel version that the machine may run.
    pub min_hwe_kernel: Option<String>,
    /// Whether the OS is deployed in memory instead of on disk.
    pub ephemeral_deploy: bool,
    /// Whether kernel crash dumps are enabled.
    pub enable_kernel_crash_dump: bool,
    /// Whether the deployed machine periodically reports hardware changes to MAAS.
    pub enable_hw_sync: bool,
    /// When the last hardware sync happened.
    pub last_sync: Option<String>,
    /// When the next hardware sync is due.
    pub next_sync: Option<String>,
    /// The interval between hardware syncs, in seconds.
    pub sync_interval: Option<i64>,
    /// The IP addresses of the machine.
    pub ip_addresses: Vec<String>,
    /// The TTL of the machine's DNS records, in seconds. `None` means the domain's TTL.
    pub address_ttl: Option<i64>,
    /// The network interfaces of the machine.
    pub interface_set: Vec<Interface>,
    /// The interface that the machine network-boots from.
    pub boot_interface: Option<Interface>,
    /// The default IPv4 and IPv6 gateways.
    pub default_gateways: DefaultGateways,
    /// Whether IPv4 is disabled on the deployed machine.
    pub disable_ipv4: bool,
    /// The disk that the machine boots from.
    pub boot_disk: Option<BlockDevice>,
    /// All block devices, both physical and virtual.
    pub blockdevice_set: Vec<BlockDevice>,
    /// The machine's physical disks.
    pub physicalblockdevice_set: Vec<BlockDevice>,
    /// The virtual block devices, such as logical volumes, RAIDs and bcaches.
    pub virtualblockdevice_set: Vec<BlockDevice>,
    /// The iSCSI block devices. Only reported before MAAS 3.0.
    pub iscsiblockdevice_set: Vec<BlockDevice>,
    /// The machine's LVM volume groups.
    pub volume_groups: Vec<VolumeGroup>,
    /// The machine's software RAIDs.
    pub raids: Vec<Raid>,
    /// The machine's bcache devices.
    pub bcaches: Vec<Bcache>,
    /// The machine's bcache cache sets.
    pub cache_sets: Vec<CacheSet>,
    /// Filesystems without a backing device, such as `tmpfs`.
    pub special_filesystems: Vec<Filesystem>,
    /// The ID of the most recent commissioning script set.
    pub current_commissioning_result_id: Option<i64>,
    /// The ID of the most recent installation script set.
    pub current_installation_result_id: Option<i64>,
    /// The ID of the most recent hardware test script set.
    pub current_testing_result_id: Option<i64>,
    /// The status of the commissioning scripts.
    pub commissioning_status: ScriptStatus,
    /// The display name of the status of the commissioning scripts (`commissioning_status`).
    pub commissioning_status_name: String,
    /// The overall status of the hardware tests.
    pub testing_status: ScriptStatus,
    /// The display name of the status of the hardware tests (`testing_status`).
    pub testing_status_name: String,
    /// The status of the CPU tests.
    pub cpu_test_status: ScriptStatus,
    /// The display name of the status of the CPU tests (`cpu_test_status`).
    pub cpu_test_status_name: String,
    /// The status of the memory tests.
    pub memory_test_status: ScriptStatus,
    /// The display name of the status of the memory tests (`memory_test_status`).
    pub memory_test_status_name: String,
    /// The status of the network tests.
    pub network_test_status: ScriptStatus,
    /// The display name of the status of the network tests (`network_test_status`).
    pub network_test_status_name: String,
    /// The status of the storage tests.
    pub storage_test_status: ScriptStatus,
    /// The display name of the status of the storage tests (`storage_test_status`).
    pub storage_test_status_name: String,
    /// The status of the network interface tests.
    pub interface_test_status: ScriptStatus,
    /// The display name of the status of the interface tests (`interface_test_status`).
    pub interface_test_status_name: String,
    /// The status of the tests that are in no other category.
    pub other_test_status: ScriptStatus,
    /// The display name of the status of tests in no other category (`other_test_status`).
    pub other_test_status_name: String,
    /// The devices that matched the allocation constraints. Set only in an allocation response.
    pub constraints_by_type: Option<ConstraintMatches>,
    /// The MAAS node type, which is 0 for a machine.
    pub node_type: i64,
    /// The display name of the node type (`node_type`).
    pub node_type_name: String,
    /// Whether the machine is a data processing unit (DPU).
    pub is_dpu: bool,
    /// The parent node of the machine, if it has one.
    pub parent: Option<Reference>,
    /// The VM host that runs the machine, if it is a VM.
    pub pod: Option<Reference>,
    /// The ID of the virtual machine, if the machine is a VM.
    pub virtualmachine_id: Option<i64>,
    /// The MAAS version, if the node is a controller.
    pub version: Option<String>,
    /// The services and their status, if the node is a rack controller.
    pub service_set: Vec<Service>,
    /// `true` if the call that returned this machine changed nothing because it was already in the requested state.
    pub unchanged: bool,
    /// The API path of the machine.
    pub resource_uri: String,
}

impl Machine {
    /// Returns `hardware_info.system_serial`, which is `Unknown` if commissioning found no serial number.
    pub fn serial_number(&self) -> &str {
        &self.hardware_info.system_serial
    }

    /// Returns the machine's memory in MiB.
    #[must_use]
    pub const fn memory_mib(&self) -> u64 {
        self.memory
    }

    /// Returns the machine's network interfaces.
    #[must_use]
    pub fn interfaces(&self) -> &[Interface] {
        &self.interface_set
    }

    /// Returns the machine's physical and virtual block devices.
    #[must_use]
    pub fn block_devices(&self) -> &[BlockDevice] {
        &self.blockdevice_set
    }

    /// Returns the message from MAAS that explains the machine's status, or `None` if there is none.
    pub fn reason(&self) -> Option<&str> {
        // MAAS 3.6 has recorded nothing since the start, so `error_description` belongs to an earlier failure.
        if self.status == NodeStatus::FailedDeployment
            && self.status_message.as_deref() == Some("Deploying")
        {
            return None;
        }
        [
            Some(self.error_description.as_str()),
            self.status_message.as_deref(),
        ]
        .into_iter()
        .flatten()
        .find(|text| !text.is_empty())
    }
}

/// The parameters of a power driver, such as the BMC address, username and password. Prints as `***`.
#[derive(Clone, PartialEq, Eq, Default)]
pub struct PowerParameters(Map<String, Value>);

impl PowerParameters {
    /// Creates an empty set of power parameters.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a power parameter, such as `power_address`, `power_user` or `power_pass`.
    #[must_use]
    pub fn with(mut self, name: impl Into<String>, value: impl Into<Value>) -> Self {
        self.0.insert(name.into(), value.into());
        self
    }

    /// Returns the parameter names, which are not secret.
    pub fn names(&self) -> impl Iterator<Item = &str> {
        self.0.keys().map(String::as_str)
    }

    /// Returns one parameter in plain text, if it is a string. Do not log or store the value.
    pub fn expose(&self, name: &str) -> Option<&str> {
        self.0.get(name).and_then(Value::as_str)
    }

    /// Returns all parameters in plain text. Do not log or store them.
    pub fn expose_all(&self) -> &Map<String, Value> {
        &self.0
    }

    /// Returns whether the parameter with this name is a secret. Follows the MAAS 3.7 power drivers, and treats unknown
    /// names as secrets.
    pub fn is_secret(name: &str) -> bool {
        const NON_SECRET_PARAMETERS: [&str; 42] = [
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

        !NON_SECRET_PARAMETERS.contains(&name)
    }

    /// Replaces each value of the form `{env: NAME}` or `env:NAME` with that environment variable.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if a variable is not set or empty, or a value is any other mapping.
    #[doc(hidden)]
    pub fn resolve_references(&mut self) -> Result<(), sdk_transport::Error> {
        self.0
            .iter_mut()
            .try_for_each(|(name, value)| super::power_references::resolve(name, value))
    }

    fn masked_parameters(&self) -> BTreeMap<&str, &str> {
        self.names().map(|name| (name, MASK)).collect()
    }
}

impl std::fmt::Debug for PowerParameters {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        self.masked_parameters().fmt(f)
    }
}

/// Serializes each value as `***`.
impl Serialize for PowerParameters {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.masked_parameters().serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for PowerParameters {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        match Value::deserialize(deserializer)? {
            Value::Object(values) => Ok(Self(values)),
            Value::Null => Ok(Self::default()),
            // serde's default error would include the value, which may be secret.
            _ => Err(serde::de::Error::custom("expected an object")),
        }
    }
}

readable!(PowerParameters => Other);

impl Described for PowerParameters {
    const TYPE: Type = Type::Secrets;
}

impl ToArg for PowerParameters {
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
