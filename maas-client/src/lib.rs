//! A typed, async client for the Canonical MAAS API 2.0.
//!
//! Start with [`Client`]. This example allocates a machine, deploys Ubuntu on it and waits for the deployment to
//! finish:
//!
//! ```no_run
//! # mod palette_maas { pub use maas_client as maas; }
//! use std::time::Duration;
//!
//! use palette_maas::maas::{AllocateOptions, Client, DeployOptions, MachineFilter, NodeStatus, WaitOptions};
//!
//! # async fn example() -> Result<(), maas_client::Error> {
//! let maas = Client::builder("http://maas.example:5240/MAAS").api_key("consumer:token:secret".parse()?).build()?;
//! let ready = maas.machines().list(&MachineFilter::new().pool("default").status(NodeStatus::Ready)).await?;
//! println!("{} machines are Ready", ready.len());
//!
//! let wanted = AllocateOptions::new().min_cpu(4).min_memory_mib(8192).zone("zone-a");
//! let machine = maas.machines().allocate(&wanted).await?;
//! let jammy = DeployOptions::new().distro_series("jammy").user_data("#cloud-config\npackages: [nginx]\n");
//! maas.machine(&machine.system_id).deploy(&jammy).await?;
//! let minutes = |minutes: u64| Duration::from_secs(60 * minutes);
//! let node = maas.machine(&machine.system_id).wait_deployed(&WaitOptions::new().timeout(minutes(40))).await?;
//! println!("{} has {:?}", node.fqdn, node.ip_addresses);
//! # Ok(())
//! # }
//! ```
//!
//! A handle, such as [`MachineHandle`], gives access to an object's child resources. Await the accessor to list them,
//! or chain another call without `.await`:
//!
//! ```no_run
//! # mod palette_maas { pub use maas_client as maas; }
//! # async fn example() -> Result<(), maas_client::Error> {
//! use palette_maas::maas::{Client, CreateVlan, MachineFilter, PowerOffOptions};
//!
//! let maas = Client::from_env()?;
//! for machine in maas.machines().list(&MachineFilter::new()).await? {
//!     println!("{} is {}", machine.hostname, machine.status);
//! }
//! let machine = maas.machine("node01");
//! machine.power_off(&PowerOffOptions::new()).await?;
//! println!("{} interfaces", machine.interfaces().await?.len());
//! println!("{:?}", machine.interfaces().get("eth0").await?.mac_address);
//! let fabrics = maas.fabrics().list().await?;
//! maas.fabric(fabrics[0].id).vlans().create(220, &CreateVlan::new()).await?;
//! # Ok(())
//! # }
//! ```
//!
//! # Find a call
//!
//! Each name is a method of [`Client`], and links to its calls. A plural returns a *collection*, which lists and creates
//! objects. The singular of that name returns a *handle*, which acts on one object.
//!
//! | To | Use |
//! |---|---|
//! | List, allocate, deploy, power and release machines | [`machines`](Machines), [`machine`](MachineHandle) |
//! | Group machines | [`zones`](Zones), [`resource_pools`](ResourcePools), [`tags`](Tags) |
//! | Configure a machine's network | [`interfaces`](Interfaces) |
//! | Configure a machine's storage | [`block_devices`](BlockDevices), [`partitions`](Partitions), [`raids`](Raids), [`volume_groups`](VolumeGroups), [`bcaches`](Bcaches), [`cache_sets`](CacheSets), [`vmfs_datastores`](VmfsDatastores) |
//! | Test and diagnose hardware | [`events`](Events), [`scripts`](Scripts), [`script_results`](ScriptResults), [`node_results`](NodeResults), [`node_devices`](NodeDevices), [`commissioning_scripts`](CommissioningScripts) |
//! | Manage networks | [`subnets`](Subnets), [`fabrics`](Fabrics), [`vlans`](Vlans), [`spaces`](Spaces), [`static_routes`](StaticRoutes), [`networks`](Networks), [`discoveries`](Discoveries) |
//! | Manage addresses and DHCP | [`ip_addresses`](IpAddresses), [`ip_ranges`](IpRanges), [`reserved_ips`](ReservedIps), [`dhcp_snippets`](DhcpSnippets), [`devices`](Devices) |
//! | Manage DNS | [`domains`](Domains), [`dns_resources`](DnsResources), [`dns_records`](DnsRecords) |
//! | Manage images and packages | [`boot_resources`](BootResources), [`boot_sources`](BootSources), [`boot_source_selections`](BootSourceSelections), [`package_repositories`](PackageRepositories), [`license_keys`](LicenseKeys) |
//! | Compose virtual machines | [`vm_hosts`](VmHosts), [`vm_clusters`](VmClusters) |
//! | Manage access | [`users`](Users), [`groups`](Groups), [`api_keys`](ApiKeys), [`ssh_keys`](SshKeys), [`ssl_keys`](SslKeys), [`oidc_providers`](OidcProviders) |
//! | Administer the region | [`configuration`](Configuration), [`rack_controllers`](RackControllers), [`region_controllers`](RegionControllers), [`nodes`](Nodes), [`notifications`](Notifications), [`files`](Files) |
//!
//! # Behaviour common to all calls
//!
//! * **Options** are plain structs with setters, and can also be deserialized from JSON. In an update, a [`Patch`]
//!   field keeps, sets or clears a value.
//! * **Models** are parsed leniently. Unknown fields are kept in `extra`, `null` becomes an empty value, and an unknown
//!   status becomes `Other`. A list element that cannot be parsed does not fail the whole [`List`].
//! * **Errors** have a stable [`code`](Error::code), the message from MAAS, the rejected fields and a hint. If the
//!   response to a POST is lost, the error is [`OutcomeUnknown`](ErrorKind::OutcomeUnknown), because MAAS may have
//!   processed the request.
//! * **Retries** happen only when repeating a request is safe. Each attempt is signed again, and the client corrects
//!   for clock skew against MAAS.
//! * **Redirects** are not followed, so the API key is sent only to the configured URL.
//! * **Secrets** print as `***`. Call `expose` to read one.
//! * Use [`Client::call`] for an endpoint that has no method.
//!
//! To test your code without a network, pass a [`RecordedTransport`] to [`ClientBuilder::transport`].

mod address;
mod any_call;
mod auth;
mod client;
#[doc(hidden)]
pub mod compatibility;
mod constraint;
mod failure;
mod feed;
mod form;
mod ignored_options;
mod image_versions;
mod missing_nodes;
mod pacing;
#[doc(hidden)]
pub mod properties;
mod request;
#[doc(hidden)]
pub mod rights;
mod upload;
mod url_batches;

mod api_key;
mod bcache;
mod block_device;
mod boot_resource;
mod boot_source;
mod cache_set;
mod configuration;
mod controller;
mod description;
mod device;
mod dhcp_snippet;
mod discovery;
mod disk_identity;
mod dns_record;
mod dns_resource;
mod domain;
mod event;
mod event_position;
mod fabric;
mod file;
mod filesystem;
mod group;
mod interface;
mod ip_address;
mod ip_range;
mod license_key;
mod machine;
mod network;
mod node;
mod node_device;
mod node_names;
mod notification;
mod oidc_provider;
mod package_repository;
mod partition;
mod power_type;
mod raid;
mod reference;
mod reserved_ip;
mod resource_pool;
mod script;
mod script_result;
mod space;
mod ssh_key;
mod ssl_key;
mod static_route;
mod storage_device;
mod subnet;
mod tag;
mod user;
mod version;
mod vlan;
mod vm_cluster;
mod vm_host;
mod vmfs_datastore;
mod volume_group;
mod zone;

pub use any_call::AnyCall;
pub use client::{Client, ClientBuilder};
pub use constraint::{DiskConstraint, InterfaceConstraint};
#[doc(hidden)]
pub use event_position::EventPosition;
pub use failure::is_gone;
#[doc(hidden)]
pub use failure::is_power_action_in_progress;
#[doc(hidden)]
pub use machine::hidden_disks::{
    DiskRecords, HiddenDisks, disks_lost_on_release, region_may_erase,
};
#[doc(hidden)]
pub use node_names::find_machines;

/// An alias for `NodeStatus` that matches the name used in Python and JavaScript.
pub use self::NodeStatus as MachineStatus;
pub use form::{CommaList, Fields};
pub use request::Body;
pub use upload::UploadOptions;

pub use api_key::{ApiKey, ApiKeys, StoredApiKey};
pub use bcache::{Bcache, BcacheOptions, Bcaches, CacheMode};
pub use block_device::{
    BlockDevice, BlockDeviceType, BlockDevices, CreateBlockDevice, UpdateBlockDevice,
};
pub use boot_resource::{
    BootResource, BootResourceFile, BootResourceFilter, BootResourceSet, BootResourceType,
    BootResources, CreateBootResource,
};
pub use boot_source::{
    BootSource, BootSourceSelection, BootSourceSelections, BootSources, CreateBootSource,
    SelectionOptions, UpdateBootSource,
};
pub use cache_set::{CacheSet, CacheSetOptions, CacheSets};
pub use configuration::Configuration;
pub use controller::{Controller, RackControllers, RegionControllers, UpdateController};
pub use description::{
    Applied, BcacheDescription, BondDescription, BridgeDescription, Difference, DiskDescription,
    FilesystemDescription, InterfaceDescription, LinkDescription, MachineDescription,
    PartitionDescription, Planned, RaidDescription, VlanDescription, VolumeDescription,
    VolumeGroupDescription,
};
pub use device::{CreateDevice, Device, Devices, UpdateDevice};
pub use dhcp_snippet::{
    CreateDhcpSnippet, DhcpSnippet, DhcpSnippetRevision, DhcpSnippets, UpdateDhcpSnippet,
};
pub use discovery::{ClearDiscoveries, Discoveries, Discovery, Observer, ScanOptions, ScanResult};
pub use disk_identity::DiskIdentity;
pub use dns_record::{DnsRecord, DnsRecordFilter, DnsRecords, UpdateDnsRecord};
pub use dns_resource::{
    CreateDnsResource, DnsResource, DnsResourceFilter, DnsResources, ResourceRecord,
    UpdateDnsResource,
};
pub use domain::{CreateDomain, Domain, Domains, UpdateDomain};
pub use event::{Event, EventFilter, EventPage, Events};
pub use fabric::{Fabric, FabricHandle, FabricOptions, Fabrics};
pub use file::{File, Files};
pub use filesystem::{Filesystem, FormatOptions};
pub use group::{CreateGroup, Entitlement, Group, GroupMember, Groups, UpdateGroup};
pub use interface::{
    BondMode, BridgeType, CreateBond, CreateBridge, CreatePhysical, CreateVlanInterface,
    DiscoveredAddress, Interface, InterfaceType, Interfaces, Link, LinkMode, LinkOptions,
    UpdateInterface, XmitHashPolicy,
};
pub use ip_address::{IpAddress, IpAddressFilter, IpAddresses, ReleaseIpAddress, ReserveIpAddress};
pub use ip_range::{CreateIpRange, IpRange, IpRangeType, IpRanges, UpdateIpRange};
pub use license_key::{LicenseKey, LicenseKeys};
pub use machine::{
    AddChassisOptions, AfterFailure, AllocateOptions, ChangeKind, CloneOptions, CommissionOptions,
    ConstraintMatches, CreateMachine, DefaultGateways, DeployAny, DeployCheck, DeployFacts,
    DeployOptions, DeployProblem, Deployment, Deployments, Diagnosis, EnsureMachine, FailedScript,
    Gateway, HardwareInfo, HugePages, Machine, MachineChange, MachineFilter, MachineHandle,
    MachineUpdate, Machines, NodeStatus, NumaNode, Outcome, PowerOffOptions, PowerOnOptions,
    PowerParameters, PowerState, RESERVING_TAG, ReleaseOptions, ScriptStatus, StorageLayout,
    StorageLayoutOptions, TestOptions, UserData, reserved_by, user_data_error, user_data_problems,
    user_data_size_error,
};
pub use network::{ConnectedMac, Network, Networks};
pub use node::{Nodes, Service};
pub use node_device::{Bus, NodeDevice, NodeDeviceFilter, NodeDevices};
pub use notification::{
    CreateNotification, Notification, NotificationCategory, Notifications, UpdateNotification,
};
pub use oidc_provider::{CreateOidcProvider, OidcProvider, OidcProviders, UpdateOidcProvider};
pub use package_repository::{
    CreatePackageRepository, PackageRepositories, PackageRepository, UpdatePackageRepository,
};
pub use partition::{CreatePartition, Partition, Partitions};
pub use power_type::{PowerType, PowerTypeField};
pub use raid::{CreateRaid, Raid, RaidLevel, Raids, UpdateRaid};
pub use reference::Reference;
pub use reserved_ip::{CreateReservedIp, ReservedIp, ReservedIps, UpdateReservedIp};
pub use resource_pool::{CreateResourcePool, ResourcePool, ResourcePools, UpdateResourcePool};
pub use script::{
    CommissioningScript, CommissioningScripts, CreateScript, HardwareType, Script, ScriptFilter,
    ScriptParallel, ScriptRevision, ScriptType, Scripts, UpdateScript,
};
pub use script_result::{
    DownloadResult, NodeResult, NodeResultFilter, NodeResults, ResultType, ScriptResult,
    ScriptResultFilter, ScriptResultParts, ScriptResults, ScriptSet, UpdateScriptResult,
};
pub use space::{CreateSpace, Space, Spaces, UpdateSpace};
pub use ssh_key::{SshKey, SshKeys};
pub use ssl_key::{SslKey, SslKeys};
pub use static_route::{CreateStaticRoute, StaticRoute, StaticRoutes, UpdateStaticRoute};
pub use storage_device::StorageDevice;
pub use subnet::{
    AddressRange, AddressUser, CreateSubnet, RdnsMode, Subnet, SubnetStatistics, Subnets,
    UpdateSubnet, UsedAddress, UsedAddressOptions,
};
pub use tag::{CreateTag, Tag, TagUpdate, Tags, UpdateTag, UpdateTagNodes};
pub use url_batches::url_batches;
pub use user::{CreateUser, User, Users};
pub use version::Version;
pub use vlan::{CreateVlan, UpdateVlan, Vlan, Vlans};
pub use vm_cluster::{UpdateVmCluster, VmCluster, VmClusterResources, VmClusters};
pub use vm_host::{
    ComposeOptions, CreateVmHost, UpdateVmHost, VmHost, VmHostResources, VmHostStoragePool, VmHosts,
};
pub use vmfs_datastore::{CreateVmfsDatastore, UpdateVmfsDatastore, VmfsDatastore, VmfsDatastores};
pub use volume_group::{
    CreateLogicalVolume, CreateVolumeGroup, UpdateVolumeGroup, VolumeGroup, VolumeGroups,
};
pub use zone::{CreateZone, UpdateZone, Zone, Zones};

pub use http::Method;
pub use sdk_transport::{
    BodyStream, ChangeLog, Clock, Error, ErrorKind, Limits, List, Patch, RecordedTransport,
    ResponseLog, ResponseMeta, RetryPolicy, Secret, TlsOptions, Transport, TransportError,
    TransportErrorKind, WaitOptions, WaitProgress,
    call::{Call, Parts},
    definition,
};

/// The definitions of all calls, grouped by resource. The language bindings, reference pages and tests are generated
/// from them.
pub const CALLS: &[&definition::Block<Client>] = &[
    ApiKeys::CALLS,
    Client::LOG_IN_CALLS,
    Bcaches::CALLS,
    BlockDevices::CALLS,
    BootResources::CALLS,
    BootResources::UPLOAD_CALLS,
    BootSourceSelections::CALLS,
    BootSources::CALLS,
    CacheSets::CALLS,
    Client::USER_CALLS,
    Client::VERSION_CALLS,
    CommissioningScripts::CALLS,
    Configuration::CALLS,
    Devices::CALLS,
    DhcpSnippets::CALLS,
    Discoveries::CALLS,
    DnsRecords::CALLS,
    DnsResources::CALLS,
    Domains::CALLS,
    Events::CALLS,
    Fabrics::CALLS,
    Files::CALLS,
    Groups::CALLS,
    Interfaces::CALLS,
    IpAddresses::CALLS,
    IpRanges::CALLS,
    LicenseKeys::CALLS,
    MachineHandle::CALLS,
    MachineHandle::DESCRIPTION_CALLS,
    MachineHandle::DIAGNOSIS_CALLS,
    MachineHandle::PARTS_CALLS,
    MachineHandle::POWER_CYCLE_CALLS,
    MachineHandle::WAIT_CALLS,
    Machines::APPLY_EACH_CALLS,
    Machines::CALLS,
    Machines::DEPLOY_CALLS,
    Machines::BORROW_CALLS,
    Machines::DEPLOYABLE_CALLS,
    Machines::ENSURE_CALLS,
    Machines::MANY_CALLS,
    Machines::WATCH_CALLS,
    Networks::CALLS,
    NodeDevices::CALLS,
    NodeResults::CALLS,
    Nodes::CALLS,
    Notifications::CALLS,
    OidcProviders::CALLS,
    PackageRepositories::CALLS,
    Partitions::CALLS,
    RackControllers::CALLS,
    Raids::CALLS,
    RegionControllers::CALLS,
    ReservedIps::CALLS,
    ResourcePools::CALLS,
    ScriptResults::CALLS,
    Scripts::CALLS,
    Spaces::CALLS,
    SshKeys::CALLS,
    SslKeys::CALLS,
    StaticRoutes::CALLS,
    Subnets::CALLS,
    Tags::CALLS,
    Users::CALLS,
    Vlans::CALLS,
    VmClusters::CALLS,
    VmHosts::CALLS,
    VmfsDatastores::CALLS,
    VolumeGroups::CALLS,
    Zones::CALLS,
];

/// Compiles the README's example.
#[cfg(doctest)]
#[doc = include_str!("../README.md")]
struct Readme;
#[doc(hidden)]
pub use machine::matches_bmc_address;
