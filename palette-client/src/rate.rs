//! Cluster cost estimates, for clouds that have pricing data.

use std::collections::BTreeMap;

use sdk_transport::definition::{model, open_enum, options};

use crate::{CloudCost, NodePoolOptions};

/// The period that a cost estimate covers.
#[open_enum]
pub enum RatePeriod {
    /// Report costs per hour.
    Hour = "hourly",
    /// Report costs per month.
    Month = "monthly",
    /// Report costs per year.
    Year = "yearly",
}

/// The cluster configuration to estimate the cost of. Mirrors `v1SpectroMaasClusterRateEntity`.
#[options]
pub struct ClusterRateOptions {
    /// The MAAS DNS domain of the cluster's machines.
    #[wire("cloudConfig/domain")]
    pub domain: String,
    /// Whether to set up the nodes as hosts for LXD virtual machines.
    #[wire("cloudConfig/enableLxdVm")]
    pub enable_lxd_vm: Option<bool>,
    /// NTP servers that override those in the OS image.
    #[wire("cloudConfig/ntpServers")]
    pub ntp_servers: Vec<String>,
    /// The SSH public keys to install for the `spectro` user on each node.
    #[wire("cloudConfig/sshKeys")]
    pub ssh_keys: Vec<String>,
    /// Whether nodes get static IP addresses.
    #[wire("cloudConfig/staticIp")]
    pub static_ip: Option<bool>,
    /// YAML that overrides Cluster API settings. Requires a recent Palette version.
    #[wire("cloudConfig/overrideClusterAPIConfig")]
    #[sensitive]
    pub cluster_api_configuration: Option<String>,
    /// The node pools of the cluster.
    #[wire("machinepoolconfig")]
    pub node_pools: Vec<NodePoolOptions>,
    /// The period to estimate the cost for. Default: one hour.
    #[wire("?periodType")]
    pub period: Option<RatePeriod>,
}

/// The estimated cost of a cluster. Mirrors `v1SpectroClusterRate`.
#[model]
pub struct ClusterRate {
    /// The estimated cost of each node pool.
    #[wire("machinePools")]
    pub node_pools: Vec<NodePoolRate>,
    /// The name of the cluster.
    pub name: String,
    /// The estimated cost of the whole cluster.
    pub rate: CloudCost,
    /// The machine and disk prices that the estimate is based on.
    #[wire("resourceMetadata")]
    pub resources: Option<CloudResources>,
}

/// The estimated cost of a node pool. Mirrors `v1MachinePoolRate`.
#[model]
pub struct NodePoolRate {
    /// The name of the node pool.
    pub name: String,
    /// The number of nodes in the pool.
    #[wire("nodesCount")]
    pub nodes: u32,
    /// The estimated cost of one node.
    pub rate: Option<CloudRate>,
}

/// The estimated cost of one machine. Mirrors `v1CloudRate`.
#[model]
pub struct CloudRate {
    /// The compute cost of the machine.
    pub compute: Option<ComputeRate>,
    /// The cost of each of the machine's disks.
    pub storage: Vec<StorageRate>,
    /// The total compute and storage cost per hour.
    pub total: f64,
}

/// The price of a machine type. Mirrors `v1ComputeRate`.
#[model]
pub struct ComputeRate {
    /// The compute price per hour.
    pub rate: f64,
    /// The machine type that the price applies to.
    #[wire("type")]
    pub kind: String,
}

/// The price of a disk type. Mirrors `v1StorageRate`.
#[model]
pub struct StorageRate {
    /// The I/O operations per second (IOPS) of the disk.
    pub iops: f64,
    /// The storage price per hour.
    pub rate: f64,
    /// The size of the disk, in GB.
    #[wire("sizeGB")]
    pub size_gb: f64,
    /// The throughput of the disk.
    pub throughput: f64,
    /// The disk type that the price applies to.
    #[wire("type")]
    pub kind: String,
}

/// Machine and disk types with their prices. Mirrors `v1CloudResourceMetadata`.
#[model]
pub struct CloudResources {
    /// The cloud's machine types, keyed by name.
    pub instance_types: BTreeMap<String, CloudInstanceType>,
    /// The cloud's disk types, keyed by name.
    pub storage_types: BTreeMap<String, StorageType>,
}

/// A machine type of a cloud. Mirrors `v1InstanceType`.
#[model]
pub struct CloudInstanceType {
    /// The category of the machine type.
    pub category: String,
    /// The machine type's price for each operating system.
    pub cost: Option<InstanceCost>,
    /// The number of CPU cores of the machine type.
    pub cpu: f64,
    /// The number of GPUs of the machine type.
    pub gpu: f64,
    /// The memory of the machine type, in GiB.
    pub memory: f64,
    /// The zones in which the machine type is not available.
    pub non_supported_zones: Vec<String>,
    /// The machine type's price per hour.
    pub price: f64,
    /// The CPU architectures that the machine type supports.
    pub supported_architectures: Vec<String>,
    /// The name of the machine type.
    #[wire("type")]
    pub kind: String,
}

/// The price of a machine type. Mirrors `v1InstanceCost`.
#[model]
pub struct InstanceCost {
    /// The machine type's price for each operating system.
    #[wire("price")]
    pub prices: Vec<InstancePrice>,
}

/// The price of a machine type with one operating system. Mirrors `v1InstancePrice`.
#[model]
pub struct InstancePrice {
    /// The machine type's on-demand price per hour.
    pub on_demand: f64,
    /// The operating system that the price applies to.
    pub os: String,
    /// The machine type's spot price per hour.
    pub spot: f64,
}

/// A disk type of a cloud. Mirrors `v1StorageType`.
#[model]
pub struct StorageType {
    /// The cost of storage capacity.
    pub cost: Option<StorageCost>,
    /// The cost of I/O operations.
    pub iops_cost: Option<StorageCost>,
    /// The kind of storage.
    pub kind: String,
    /// The name of the disk type.
    pub name: String,
    /// The cost of disk throughput.
    pub throughput_cost: Option<StorageCost>,
}

/// The price of a disk type. Mirrors `v1StorageCost`.
#[model]
pub struct StorageCost {
    /// The amount of usage that is free of charge.
    pub discounted_usage: String,
    /// The price tiers, by amount used.
    #[wire("price")]
    pub prices: Vec<StoragePrice>,
}

/// One price tier of a disk type. Mirrors `v1StoragePrice`.
#[model]
pub struct StoragePrice {
    /// The upper usage limit of this price tier.
    pub limit: String,
    /// The storage price in this pricing tier.
    pub price: String,
}
