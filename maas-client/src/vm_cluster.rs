//! VM clusters: clusters of LXD hosts.

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{Reference, ResourcePool, Zone};

/// The CPU, memory and storage resources of a VM cluster.
#[model]
pub struct VmClusterResources {
    /// The number of CPU cores across the VM cluster's hosts.
    pub cores: u64,
    /// The amount of memory, in MiB.
    pub memory: u64,
    /// The amount of storage across the VM cluster's hosts, in bytes.
    pub storage: u64,
}

/// A cluster of LXD hosts.
#[model(key = "id")]
pub struct VmCluster {
    /// The ID of the VM cluster.
    pub id: i64,
    /// The name of the VM cluster.
    pub name: String,
    /// The LXD project that the VM cluster uses.
    pub project: String,
    /// The LXD version of the VM cluster.
    pub version: String,
    /// The number of VM hosts in the cluster.
    pub vmhost_count: u64,
    /// The number of virtual machines in the cluster.
    pub vm_count: u64,
    /// The total resources of the VM cluster.
    pub total: VmClusterResources,
    /// The VM cluster's resources that virtual machines are using.
    pub used: VmClusterResources,
    /// The VM cluster's resources that are still available.
    pub available: VmClusterResources,
    /// The VM hosts in the cluster.
    pub hosts: Vec<Reference>,
    /// The API path of the VM cluster, without a trailing slash.
    pub resource_uri: String,
}

/// The fields to update on a VM cluster.
#[options]
pub struct UpdateVmCluster {
    /// The new name of the VM cluster.
    pub name: Option<String>,
    /// The name of the resource pool for the VM cluster's virtual machines.
    #[of(ResourcePool)]
    pub pool: Option<String>,
    /// The name of the availability zone.
    #[of(Zone)]
    pub zone: Option<String>,
}

/// Manages clusters of LXD hosts. Not available in MAAS 4.
#[calls(vm_clusters, noun = "vm_cluster")]
impl VmClusters {
    /// Lists all VM clusters.
    #[get("vm-clusters/", since = "3.1", until = "3.8")]
    pub async fn list(&self) -> Result<List<VmCluster>, Error>;

    /// Gets a VM cluster.
    #[get("vm-clusters/{vm_cluster}", since = "3.1", until = "3.8")]
    pub async fn get(&self, #[of(VmCluster)] vm_cluster: i64) -> Result<VmCluster, Error>;

    /// Updates a VM cluster.
    #[put(
        "vm-clusters/{vm_cluster}",
        administrator,
        since = "3.1",
        until = "3.8"
    )]
    pub async fn update(
        &self,
        #[of(VmCluster)] vm_cluster: i64,
        options: &UpdateVmCluster,
    ) -> Result<VmCluster, Error>;

    /// Removes a VM cluster from MAAS. With `decompose`, also deletes its virtual machines. Returns whether it existed.
    #[delete(
        "vm-clusters/{vm_cluster}",
        administrator,
        since = "3.1",
        until = "3.8"
    )]
    pub async fn delete(
        &self,
        #[of(VmCluster)] vm_cluster: i64,
        decompose: Option<bool>,
    ) -> Result<bool, Error>;
}
