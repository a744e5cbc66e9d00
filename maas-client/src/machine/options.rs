//! Filters and options for machine operations.

use std::collections::BTreeMap;

use sdk_transport::definition::Problem;
use sdk_transport::{
    Patch, Secret,
    definition::{open_enum, options},
};
use serde_json::{Map, Value};

use super::{
    Machine, PowerParameters, UserData,
    status::{NodeStatus, PowerState},
    user_data,
};
use crate::{
    BlockDevice, CacheMode, Controller, Device, DiskConstraint, Domain, InterfaceConstraint,
    ResourcePool, Zone,
    constraint::{format_disk_constraints, format_interface_constraints},
    form::CommaList,
    interface::mac_address,
};
use sdk_transport::Suggestion;

/// A filter for listing machines.
///
/// A machine must match every field that you set. Several values in one field are alternatives, except for tags, which
/// must all be present. Machines that you cannot see are omitted.
///
/// An unknown zone, resource pool or tag is an error. An unknown hostname or system ID matches nothing.
#[options(filter)]
pub struct MachineFilter {
    /// Only machines with one of these hostnames, without the domain. Case-sensitive.
    pub hostname: Option<Vec<String>>,
    /// Only machines with one of these system IDs. One request can hold about 250 IDs.
    #[wire("id")]
    #[of(Machine, Device, Controller)]
    pub system_id: Option<Vec<String>>,
    /// Only machines that have an interface with one of these MAC addresses.
    #[spelt(mac_address)]
    pub mac_address: Option<Vec<String>>,
    /// Only machines in one of these availability zones.
    #[of(Zone)]
    pub zone: Option<Vec<String>>,
    /// Excludes machines in these availability zones.
    #[wire("not_in_zone")]
    #[of(Zone)]
    pub not_zone: Option<Vec<String>>,
    /// Only machines in one of these resource pools.
    #[of(ResourcePool)]
    pub pool: Option<Vec<String>>,
    /// Excludes machines in these resource pools.
    #[wire("not_in_pool")]
    #[of(ResourcePool)]
    pub not_pool: Option<Vec<String>>,
    /// Only machines that have all of these tags.
    pub tags: Option<Vec<String>>,
    /// Excludes machines that have any of these tags.
    pub not_tags: Option<Vec<String>>,
    /// Only machines with one of these statuses.
    pub status: Option<Vec<NodeStatus>>,
    /// Only machines owned by one of these users.
    #[since("3.3")]
    pub owner: Option<Vec<String>>,
    /// Only machines in one of these power states.
    #[since("3.3")]
    pub power_state: Option<Vec<PowerState>>,
    /// Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
    #[wire("arch")]
    pub architecture: Option<Vec<String>>,
    /// Only machines in one of these DNS domains.
    #[of(Domain)]
    pub domain: Option<Vec<String>>,
    /// Only machines that were allocated with one of these agent names. MAAS clears the agent name as soon as a release
    /// starts.
    pub agent_name: Option<Vec<String>>,
    /// Excludes machines with these hostnames.
    #[since("3.3")]
    pub not_hostname: Option<Vec<String>>,
    /// Excludes machines with these system IDs.
    #[wire("not_id")]
    #[of(Machine, Device, Controller)]
    #[since("3.3")]
    pub not_system_id: Option<Vec<String>>,
    /// Excludes machines with these statuses.
    #[since("3.3")]
    pub not_status: Option<Vec<NodeStatus>>,
    /// Excludes machines owned by these users.
    #[since("3.3")]
    pub not_owner: Option<Vec<String>>,
    /// Excludes machines in these DNS domains.
    #[of(Domain)]
    #[since("3.3")]
    pub not_domain: Option<Vec<String>>,
    /// Excludes machines with these architectures.
    #[wire("not_arch")]
    #[since("3.3")]
    pub not_architecture: Option<Vec<String>>,
    /// Minimum number of CPU cores that a machine must have.
    #[wire("cpu_count")]
    pub min_cpu: Option<u32>,
    /// Minimum memory that a machine must have, in MiB.
    #[wire("mem")]
    pub min_memory_mib: Option<u64>,
    /// Only machines with disks that satisfy these constraints.
    #[wire("storage")]
    #[written(format_disk_constraints)]
    pub disk_constraints: Option<Vec<DiskConstraint>>,
    /// Only machines with network interfaces that satisfy these constraints.
    #[wire("interfaces")]
    #[written(format_interface_constraints)]
    pub interface_constraints: Option<Vec<InterfaceConstraint>>,
    /// Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to `disk_constraints`.
    pub storage: Option<String>,
    /// Interface constraints in MAAS syntax, such as `nic0:space=dmz`. An alternative to `interface_constraints`.
    pub interfaces: Option<String>,
    /// Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or `space:…`.
    pub subnets: Option<Vec<String>>,
    /// Excludes machines connected to any of these subnets.
    pub not_subnets: Option<Vec<String>>,
    /// Only machines connected to one of these VLANs. Each value is a VID, `name:…`, `vid:…`, `space:…`, `fabric:…` or
    /// `id:…`.
    pub vlans: Option<Vec<String>>,
    /// Excludes machines connected to any of these VLANs.
    pub not_vlans: Option<Vec<String>>,
    /// Only machines connected to a fabric with one of these names.
    pub fabrics: Option<Vec<String>>,
    /// Excludes machines connected to any of these fabrics.
    pub not_fabrics: Option<Vec<String>>,
    /// Minimum network link speed that a machine must have, in Mbit/s.
    #[wire("link_speed")]
    pub min_link_speed: Option<u32>,
    /// Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`.
    #[since("3.0")]
    pub devices: Option<Vec<String>>,
    /// Only machines on the VM host with this name.
    #[until("3.8")]
    pub pod: Option<String>,
    /// Excludes machines on the VM host with this name.
    #[until("3.8")]
    pub not_pod: Option<String>,
    /// Only machines on a VM host of this type: `lxd` or `virsh`.
    #[until("3.8")]
    pub pod_type: Option<String>,
    /// Excludes machines on VM hosts of this type.
    #[until("3.8")]
    pub not_pod_type: Option<String>,
}

/// Constraints and options for allocating a machine. MAAS picks the lowest-cost Ready machine that satisfies all
/// constraints. With no constraints, any Ready machine matches.
#[options(filter)]
pub struct AllocateOptions {
    /// The hostname of the machine to allocate, with or without the domain.
    #[wire("name")]
    pub hostname: Option<String>,
    /// Only machines with one of these system IDs. If omitted, MAAS 3.7 and older may compose a VM when no machine
    /// matches.
    #[of(Machine)]
    pub system_id: Option<Vec<String>>,
    /// Only machines with one of these architectures, such as `amd64` or `amd64/generic`.
    #[wire("arch")]
    pub architecture: Option<Vec<String>>,
    /// Minimum number of CPU cores that a machine must have.
    #[wire("cpu_count")]
    pub min_cpu: Option<u32>,
    /// Minimum memory that a machine must have, in MiB.
    #[wire("mem")]
    pub min_memory_mib: Option<u64>,
    /// Minimum CPU speed that a machine must have, in MHz.
    #[wire("cpu_speed")]
    #[since("3.3")]
    pub min_cpu_speed_mhz: Option<u32>,
    /// Only machines that have all of these tags.
    pub tags: Option<Vec<String>>,
    /// Excludes machines that have any of these tags.
    pub not_tags: Option<Vec<String>>,
    /// Only machines in one of these availability zones.
    #[of(Zone)]
    pub zone: Option<Vec<String>>,
    /// Excludes machines in these availability zones.
    #[wire("not_in_zone")]
    #[of(Zone)]
    pub not_zone: Option<Vec<String>>,
    /// Only machines in one of these resource pools.
    #[of(ResourcePool)]
    pub pool: Option<Vec<String>>,
    /// Excludes machines in these resource pools.
    #[wire("not_in_pool")]
    #[of(ResourcePool)]
    pub not_pool: Option<Vec<String>>,
    /// Only machines with disks that satisfy these constraints. The first constraint is for the boot disk.
    #[wire("storage")]
    #[written(format_disk_constraints)]
    pub disk_constraints: Option<Vec<DiskConstraint>>,
    /// Only machines with network interfaces that satisfy these constraints.
    #[wire("interfaces")]
    #[written(format_interface_constraints)]
    pub interface_constraints: Option<Vec<InterfaceConstraint>>,
    /// Disk constraints in MAAS syntax, such as `root:50(ssd),data:400`. An alternative to `disk_constraints`.
    pub storage: Option<String>,
    /// Interface constraints in MAAS syntax, such as `nic0:space=dmz;nic1:fabric=lab`. An alternative to
    /// `interface_constraints`.
    pub interfaces: Option<String>,
    /// Only machines connected to all of these subnets. Each value is an ID, `name:…`, `cidr:…`, `ip:…` or `space:…`.
    pub subnets: Option<Vec<String>>,
    /// Excludes machines connected to any of these subnets.
    pub not_subnets: Option<Vec<String>>,
    /// Only machines connected to a fabric with one of these names.
    pub fabrics: Option<Vec<String>>,
    /// Excludes machines connected to any of these fabrics.
    pub not_fabrics: Option<Vec<String>>,
    /// Only machines connected to a fabric of one of these classes.
    pub fabric_classes: Option<Vec<String>>,
    /// Excludes machines connected to a fabric of any of these classes.
    pub not_fabric_classes: Option<Vec<String>>,
    /// Only machines with matching PCI or USB devices, such as `vendor_id=8086,product_id=1521`.
    #[since("3.0")]
    pub devices: Option<Vec<String>>,
    /// Only machines on the VM host with this name.
    #[until("3.8")]
    pub pod: Option<String>,
    /// Excludes machines on the VM host with this name.
    #[until("3.8")]
    pub not_pod: Option<String>,
    /// Only machines on a VM host of this type: `lxd` or `virsh`.
    #[until("3.8")]
    pub pod_type: Option<String>,
    /// Excludes machines on VM hosts of this type.
    #[until("3.8")]
    pub not_pod_type: Option<String>,
    /// A label of your choice to record on the allocation. Use it with `MachineFilter::agent_name` to find the machine
    /// later, even if the allocation response is lost.
    pub agent_name: Option<String>,
    /// A comment for the event log.
    pub comment: Option<String>,
    /// Whether to create a bridge on each configured interface.
    pub bridge_all: Option<bool>,
    /// The bridge type: `standard` or `ovs`.
    pub bridge_type: Option<String>,
    /// Whether to enable the Spanning Tree Protocol (STP) on the bridges.
    pub bridge_stp: Option<bool>,
    /// The bridges' forward delay, in seconds.
    pub bridge_fd: Option<u32>,
    /// Whether to return the matching machine without allocating it.
    pub dry_run: Option<bool>,
    /// Whether to report the matching devices of all machines, not only those of the allocated machine.
    pub verbose: Option<bool>,
}

fn check_deploy_options(
    given: &Map<String, Value>,
    body: &mut Map<String, Value>,
) -> Result<(), Problem> {
    let text = |name: &str| given.get(name).and_then(Value::as_str);
    let hint = format!(
        "name the image in {}",
        Suggestion::argument("distro_series")
    );
    match (text("osystem"), text("distro_series")) {
        // That is the default, unless an administrator has changed it.
        (Some("ubuntu"), None) => sdk_transport::warning::warn(
            "MAAS ignores `osystem` and deploys its default image; set `distro_series` to choose one",
        ),
        (Some(_), None) => {
            return Err(Problem::new(
                "osystem",
                format!("is ignored by MAAS, which would deploy its default image; {hint}"),
            ));
        }
        (Some(system), Some(series))
            if series
                .split_once('/')
                .is_some_and(|(other, _)| other != system) =>
        {
            return Err(Problem::new(
                "osystem",
                format!("differs from the system of \"{series}\"; {hint} alone"),
            ));
        }
        _ => {}
    }
    user_data::validate_in_options(given, body)
}

/// Options for deploying a machine. With no options set, MAAS deploys its default operating system.
///
/// ```
/// # mod palette_maas { pub use maas_client as maas; }
/// use palette_maas::maas::DeployOptions;
///
/// let options = DeployOptions::new().distro_series("jammy").user_data("#cloud-config\npackages: [jq]\n").wait(true);
/// ```
#[options(finish = check_deploy_options)]
pub struct DeployOptions {
    /// The OS release to deploy, such as `jammy` or `ubuntu/jammy`. Use `custom/name` for an uploaded image.
    pub distro_series: Option<String>,
    /// Accepted as in the MAAS manual, but not sent: MAAS takes the operating system from `distro_series`, which
    /// must be set too.
    #[wire("-")]
    pub osystem: Option<String>,
    /// The kernel to deploy, such as `ga-22.04`.
    pub hwe_kernel: Option<String>,
    /// The cloud-init user data, as plain text or bytes.
    pub user_data: Option<UserData>,
    /// The cloud-init user data, already base64-encoded. An alternative to `user_data`.
    #[wire("user_data")]
    pub user_data_base64: Option<Secret>,
    /// A label of your choice for finding the machine later. Used only if the machine is not yet allocated.
    pub agent_name: Option<String>,
    /// A comment for the event log.
    pub comment: Option<String>,
    /// Whether to create a bridge on each configured interface.
    pub bridge_all: Option<bool>,
    /// The bridge type: `standard` or `ovs`.
    pub bridge_type: Option<String>,
    /// Whether to enable the Spanning Tree Protocol (STP) on the bridges.
    pub bridge_stp: Option<bool>,
    /// The bridges' forward delay, in seconds.
    pub bridge_fd: Option<u32>,
    /// Whether to deploy the OS in memory without touching the disks.
    #[wire("ephemeral_deploy")]
    pub ephemeral: Option<bool>,
    /// The names of disks whose data to preserve. They are removed from the machine's record in MAAS so that deployment
    /// does not wipe them. Commissioning or hardware sync adds them again. The machine must be Ready. Requires admin
    /// permissions.
    #[of(BlockDevice)]
    pub keep_disks: Option<Vec<String>>,
    /// Whether [`MachineHandle::deploy`](crate::MachineHandle::deploy) waits until the machine is Deployed. To set your
    /// own timeout, call [`MachineHandle::wait_deployed`](crate::MachineHandle::wait_deployed) instead.
    pub wait: Option<bool>,
    /// Whether to install a rack controller on the machine. Current MAAS versions reject this option.
    #[until("3.8")]
    pub install_rackd: Option<bool>,
    /// Whether to set up the machine as a KVM host. Requires admin permissions.
    #[until("3.8")]
    pub install_kvm: Option<bool>,
    /// Whether to set up the machine as an LXD VM host. Requires admin permissions.
    #[since("3.0")]
    #[until("3.8")]
    pub register_vmhost: Option<bool>,
    /// Whether the deployed machine periodically reports hardware changes to MAAS.
    #[since("3.2")]
    pub enable_hw_sync: Option<bool>,
    /// Whether kernel crash dumps are enabled.
    #[since("3.6")]
    pub enable_kernel_crash_dump: Option<bool>,
    /// Whether an ESXi host is registered with vCenter.
    pub vcenter_registration: Option<bool>,
    /// The licence key of a Windows image.
    pub license_key: Option<Secret>,
}

impl DeployOptions {
    /// Returns the allocation that MAAS would make if it deployed this machine from Ready.
    pub(super) fn allocation(&self, system_id: &str) -> AllocateOptions {
        let mut options = AllocateOptions::new().system_id(system_id);
        options.agent_name.clone_from(&self.agent_name);
        if self.bridge_all == Some(true) {
            options.bridge_all = self.bridge_all;
            options.bridge_type.clone_from(&self.bridge_type);
            options.bridge_stp = self.bridge_stp;
            options.bridge_fd = self.bridge_fd;
        }
        options
    }
}

/// Options for releasing a machine.
///
/// If the `enable_disk_erasing_on_release` setting is on, MAAS 3.5 and newer ignore the erase options here. They use
/// the `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase` settings instead.
#[options]
pub struct ReleaseOptions {
    /// A comment for the event log.
    pub comment: Option<String>,
    /// Whether to erase the disks before the machine is Ready again.
    pub erase: Option<bool>,
    /// Whether to use the disks' secure erase feature where available. Implies `erase`. If MAAS erases disks on every
    /// release, its `disk_erase_with_secure_erase` and `disk_erase_with_quick_erase` settings apply instead.
    pub secure_erase: Option<bool>,
    /// Whether to erase only the start and end of each disk. Implies `erase`.
    pub quick_erase: Option<bool>,
    /// Whether to release the machine even if it is a VM host, together with its VMs.
    pub force: Option<bool>,
    /// The release scripts to run before the machine becomes Ready.
    #[since("3.5")]
    pub scripts: Option<CommaList>,
    /// Whether to wait until the release has finished. To set a timeout or get progress updates, call
    /// [`MachineHandle::wait_released`](crate::MachineHandle::wait_released) instead.
    pub wait: Option<bool>,
}

/// Options for powering on a machine.
#[options(finish = user_data::validate_in_options)]
pub struct PowerOnOptions {
    /// The cloud-init user data, as plain text or bytes. Used if powering on deploys the machine.
    pub user_data: Option<UserData>,
    /// The cloud-init user data, already base64-encoded. An alternative to `user_data`.
    #[wire("user_data")]
    pub user_data_base64: Option<Secret>,
    /// A comment for the event log.
    pub comment: Option<String>,
}

/// Options for powering off a machine.
#[options]
pub struct PowerOffOptions {
    /// How to power off: `hard` (the default) cuts the power, and `soft` asks the OS to shut down. Only the `ipmi`
    /// power type supports `soft`. For other power types, MAAS cuts the power.
    pub stop_mode: Option<String>,
    /// A comment for the event log.
    pub comment: Option<String>,
}

/// The fields to update on a machine. Requires admin permissions.
#[options]
pub struct MachineUpdate {
    /// The machine's new hostname, without the domain.
    pub hostname: Option<String>,
    /// The name or ID of the machine's DNS domain.
    #[of(Domain)]
    pub domain: Option<String>,
    /// A description of the machine.
    pub description: Patch<String>,
    /// The name of the availability zone.
    #[of(Zone)]
    pub zone: Option<String>,
    /// The name of the resource pool.
    #[of(ResourcePool)]
    pub pool: Option<String>,
    /// The machine's CPU architecture, such as `amd64/generic`.
    pub architecture: Option<String>,
    /// The minimum kernel version that the machine may run.
    pub min_hwe_kernel: Patch<String>,
    /// The swap size, in bytes, or 0 for no swap. Once set, MAAS cannot reset it to the default.
    pub swap_size: Patch<u64>,
    /// The power driver, such as `ipmi`.
    pub power_type: Option<String>,
    /// The parameters of the power driver, such as the BMC address and credentials.
    pub power_parameters: Option<PowerParameters>,
    /// Whether to skip validation of the power parameters.
    pub power_parameters_skip_check: Option<bool>,
    /// Whether IPv4 is disabled on the deployed machine.
    pub disable_ipv4: Option<bool>,
    /// The number of CPU cores, for machines where commissioning cannot detect it.
    pub cpu_count: Option<u32>,
    /// The amount of memory, in MiB, for machines where commissioning cannot detect it.
    #[wire("memory")]
    pub memory_mib: Option<u64>,
}

/// Optional settings for a new machine.
#[options]
pub struct CreateMachine {
    /// The hostname, with or without the domain. Default: a name generated by MAAS.
    pub hostname: Option<String>,
    /// The name of the DNS domain.
    #[of(Domain)]
    pub domain: Option<String>,
    /// A description of the machine.
    pub description: Option<String>,
    /// The subarchitecture, if `architecture` does not include one. Default: `generic`.
    pub subarchitecture: Option<String>,
    /// The minimum kernel version that the machine may run.
    pub min_hwe_kernel: Option<String>,
    /// The power driver, such as `ipmi`, `redfish` or `manual`.
    pub power_type: Option<String>,
    /// The parameters of the power driver, such as the BMC address and credentials.
    pub power_parameters: Option<PowerParameters>,
    /// Whether to skip validation of the power parameters.
    pub power_parameters_skip_check: Option<bool>,
    /// Whether to commission the machine immediately. Default: true for admins.
    pub commission: Option<bool>,
    /// Whether to register a machine that is already running an OS as Deployed.
    #[since("3.1")]
    pub deployed: Option<bool>,
    /// Whether the machine is a data processing unit (DPU).
    #[since("3.7")]
    pub is_dpu: Option<bool>,
    /// Whether to allow SSH access after commissioning.
    pub enable_ssh: Option<bool>,
    /// Whether commissioning skips BMC configuration.
    pub skip_bmc_config: Option<bool>,
    /// Whether commissioning keeps the existing network configuration.
    pub skip_networking: Option<bool>,
    /// Whether commissioning keeps the existing storage configuration.
    pub skip_storage: Option<bool>,
    /// The names or tags of additional commissioning scripts to run.
    pub commissioning_scripts: Option<CommaList>,
    /// The names or tags of the hardware tests to run after commissioning. Use `none` to skip testing.
    pub testing_scripts: Option<CommaList>,
}

impl CreateMachine {
    /// Returns an option that is set and that MAAS reads only for admins.
    pub(super) fn first_admin_option(&self) -> Option<&'static str> {
        let has_description = !self.description.as_deref().unwrap_or_default().is_empty();
        let options = [
            ("description", has_description),
            ("deployed", self.deployed == Some(true)),
            ("commission", self.commission == Some(true)),
            ("enable_ssh", self.enable_ssh == Some(true)),
            (
                "commissioning_scripts",
                names_scripts(self.commissioning_scripts.as_ref()),
            ),
            (
                "testing_scripts",
                names_scripts(self.testing_scripts.as_ref()),
            ),
        ];
        options
            .into_iter()
            .find_map(|(name, is_set)| is_set.then_some(name))
    }

    pub(super) fn selects_scripts(&self) -> bool {
        names_scripts(self.commissioning_scripts.as_ref())
            || names_scripts(self.testing_scripts.as_ref())
    }

    /// Returns the options for commissioning the new machine.
    pub(super) fn commissioning(&self) -> CommissionOptions {
        CommissionOptions {
            enable_ssh: self.enable_ssh,
            skip_bmc_config: self.skip_bmc_config,
            skip_networking: self.skip_networking,
            skip_storage: self.skip_storage,
            commissioning_scripts: self.commissioning_scripts.clone(),
            testing_scripts: self.testing_scripts.clone(),
            extra: self.extra.clone(),
            ..CommissionOptions::default()
        }
    }
}

fn names_scripts(scripts: Option<&CommaList>) -> bool {
    scripts.is_some_and(|names| !matches!(names.to_string().as_str(), "" | "none"))
}

/// Options for commissioning a machine.
#[options]
pub struct CommissionOptions {
    /// Whether to wait until commissioning and its tests have finished. To set your own timeout, call
    /// [`MachineHandle::wait_tested`](crate::MachineHandle::wait_tested) instead.
    pub wait: Option<bool>,
    /// Whether to leave the machine powered on afterwards, with SSH access.
    pub enable_ssh: Option<bool>,
    /// Whether commissioning skips BMC configuration.
    pub skip_bmc_config: Option<bool>,
    /// Whether commissioning keeps the existing network configuration.
    pub skip_networking: Option<bool>,
    /// Whether commissioning keeps the existing storage configuration.
    pub skip_storage: Option<bool>,
    /// The names or tags of additional commissioning scripts to run.
    pub commissioning_scripts: Option<CommaList>,
    /// The names or tags of the hardware tests to run after commissioning. Use `none` to skip testing. Default: the
    /// tests tagged `commissioning`.
    pub testing_scripts: Option<CommaList>,
    /// Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter of the
    /// `smartctl-validate` script.
    #[wire("*")]
    #[sensitive]
    pub parameters: BTreeMap<String, String>,
}

/// Options for running hardware tests on a machine.
#[options]
pub struct TestOptions {
    /// Whether to wait until the tests have finished. To set your own timeout, call
    /// [`MachineHandle::wait_tested`](crate::MachineHandle::wait_tested) instead.
    pub wait: Option<bool>,
    /// Whether to leave the machine powered on afterwards, with SSH access.
    pub enable_ssh: Option<bool>,
    /// The names or tags of the tests to run. Default: the tests tagged `commissioning`.
    pub testing_scripts: Option<CommaList>,
    /// Script parameters. For example, the key `smartctl-validate_storage` sets the `storage` parameter of the
    /// `smartctl-validate` script.
    #[wire("*")]
    #[sensitive]
    pub parameters: BTreeMap<String, String>,
}

/// A built-in MAAS storage layout.
#[open_enum]
pub enum StorageLayout {
    /// A single root partition on the boot disk.
    #[default]
    Flat = "flat",
    /// A single LVM logical volume for the root filesystem.
    Lvm = "lvm",
    /// A root partition that is cached by a fast disk through bcache.
    Bcache = "bcache",
    /// The layout for VMware ESXi 6.
    Vmfs6 = "vmfs6",
    /// The layout for VMware ESXi 7.
    Vmfs7 = "vmfs7",
    /// The custom layout that a commissioning script defined.
    Custom = "custom",
    /// A layout that leaves all disks unconfigured.
    Blank = "blank",
}

/// Options for applying a storage layout. Sizes are in bytes.
#[options]
pub struct StorageLayoutOptions {
    /// The size of the `/boot` partition, in bytes, or 0 for no separate partition.
    pub boot_size: Option<u64>,
    /// The size of the root partition, in bytes. Default: the remaining space.
    pub root_size: Option<u64>,
    /// The ID of the disk for the root partition. Default: the boot disk.
    #[of(BlockDevice)]
    pub root_device: Option<i64>,
    /// The volume group name for the `lvm` layout. Default: `vgroot`.
    pub vg_name: Option<String>,
    /// The logical volume name for the `lvm` layout. Default: `lvroot`.
    pub lv_name: Option<String>,
    /// The logical volume size for the `lvm` layout, in bytes. Default: the remaining space.
    pub lv_size: Option<u64>,
    /// The ID of the cache disk for the `bcache` layout. MAAS always uses the smallest disk tagged `ssd` that is not
    /// the boot disk, so the call fails for any other disk.
    #[of(BlockDevice)]
    pub cache_device: Option<i64>,
    /// The write policy for the `bcache` layout.
    pub cache_mode: Option<CacheMode>,
    /// The cache size for the `bcache` layout, in bytes. Default: the whole disk.
    pub cache_size: Option<u64>,
    /// Whether the `bcache` layout uses the whole cache disk instead of a partition.
    pub cache_no_part: Option<bool>,
}

/// The configuration to copy from one machine to others.
#[options]
pub struct CloneOptions {
    /// Whether to copy the source machine's network configuration.
    pub interfaces: bool,
    /// Whether to copy the source machine's storage configuration.
    pub storage: bool,
}

/// Options for connecting to a chassis and enlisting its machines.
#[options]
pub struct AddChassisOptions {
    /// The username for logging in to the chassis.
    pub username: Option<String>,
    /// The password for logging in to the chassis.
    pub password: Option<Secret>,
    /// Whether to commission the enlisted machines immediately.
    pub accept_all: Option<bool>,
    /// The system ID or hostname of the rack controller that can reach the chassis.
    #[of(Controller)]
    pub rack_controller: Option<String>,
    /// The name of the DNS domain for the enlisted machines.
    #[of(Domain)]
    pub domain: Option<String>,
    /// Enlists only machines whose names start with this prefix.
    pub prefix_filter: Option<String>,
    /// The power control method for a SeaMicro chassis: `ipmi`, `restapi` or `restapi2`.
    pub power_control: Option<String>,
    /// The name of a Proxmox token.
    pub token_name: Option<String>,
    /// The secret of the Proxmox API token.
    pub token_secret: Option<Secret>,
    /// Whether to verify the TLS certificate of Proxmox.
    pub verify_ssl: Option<bool>,
    /// The port to connect to. VMware and Microsoft OCS only.
    pub port: Option<u16>,
    /// The protocol to use: `http` or `https`. VMware only.
    pub protocol: Option<String>,
}
