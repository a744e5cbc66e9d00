//! IP pools: static IP addresses that a gateway assigns to nodes.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, List,
    definition::{calls, model, options},
};

use crate::{Gateway, Metadata};

/// A pool of static IP addresses that a gateway assigns to nodes. Mirrors `v1IpPoolEntity`.
#[model(key = "metadata/uid")]
pub struct IpPool {
    /// The IP pool's metadata, including its name and UID.
    pub metadata: Metadata,
    /// The specification of the IP pool.
    pub spec: IpPoolSpec,
    /// The allocated and available addresses of the pool.
    pub status: IpPoolStatus,
}

/// The specification of an IP pool. Mirrors `v1IpPoolEntity.spec`.
#[model]
pub struct IpPoolSpec {
    /// The address range and network settings of the pool.
    pub pool: Option<IpRange>,
    /// The UID of the Private Cloud Gateway that owns the IP pool.
    #[wire("priavetGatewayUid")]
    pub gateway_uid: String,
    /// Whether the IP pool is restricted to a single cluster.
    pub restrict_to_single_cluster: bool,
}

/// A range of IP addresses or a whole subnet, with its network settings. Mirrors `v1Pool`.
#[model]
pub struct IpRange {
    /// The last IP address of the range.
    pub end: String,
    /// The IP address of the network's default gateway.
    pub gateway: String,
    /// The DNS servers for the nodes.
    pub nameserver: Option<NameServers>,
    /// The network prefix length, such as 24.
    pub prefix: u32,
    /// The first IP address of the range.
    pub start: String,
    /// The subnet CIDR. An alternative to `start` and `end`.
    pub subnet: String,
}

/// DNS servers and search domains. Mirrors `v1Nameserver`.
#[model]
pub struct NameServers {
    /// The IP addresses of the DNS servers.
    pub addresses: Vec<String>,
    /// The DNS search domains.
    pub search: Vec<String>,
}

/// The allocated and available addresses of an IP pool. Mirrors `v1IpPoolStatus`.
#[model]
pub struct IpPoolStatus {
    /// The IP addresses that are allocated from the IP pool.
    pub allotted_ips: Vec<String>,
    /// The UIDs of the clusters that use the pool.
    pub associated_clusters: Vec<String>,
    /// The IP addresses that are still available in the IP pool.
    pub available_ips: Vec<String>,
    /// Whether the pool is in use.
    pub in_use: bool,
}

/// The desired configuration of an IP pool. Set either a range (`start` and `end`) or a whole `subnet`. Mirrors
/// `v1IpPoolInputEntity`.
#[options(partial)]
pub struct IpPoolOptions {
    /// The annotations of the IP pool.
    #[wire("metadata/annotations")]
    pub annotations: BTreeMap<String, String>,
    /// The labels of the IP pool. The Palette console shows them as tags.
    #[wire("metadata/labels")]
    pub labels: BTreeMap<String, String>,
    /// The name of the IP pool.
    #[wire("metadata/name")]
    pub name: String,
    /// The last IP address of the range.
    #[wire("spec/pool/end")]
    pub end: Option<String>,
    /// The IP address of the network's default gateway.
    #[wire("spec/pool/gateway")]
    pub gateway: Option<String>,
    /// The DNS servers for the nodes.
    #[wire("spec/pool/nameserver/addresses")]
    pub name_servers: Vec<String>,
    /// The DNS search domains.
    #[wire("spec/pool/nameserver/search")]
    pub search_domains: Vec<String>,
    /// The network prefix length, such as 24.
    #[wire("spec/pool/prefix")]
    pub prefix: Option<u32>,
    /// The first IP address of the range.
    #[wire("spec/pool/start")]
    pub start: Option<String>,
    /// The subnet CIDR. An alternative to `start` and `end`.
    #[wire("spec/pool/subnet")]
    pub subnet: Option<String>,
    /// Whether the IP pool is restricted to a single cluster.
    #[wire("spec/restrictToSingleCluster")]
    pub restrict_to_single_cluster: Option<bool>,
}

/// Manages the static IP pools of one gateway.
#[calls(ip_pools(#[of(Gateway)] gateway_uid), noun = "ip_pool")]
impl IpPools {
    /// Lists all IP pools.
    ///
    /// Calls `GET /v1/overlords/maas/{uid}/pools`.
    #[get("/v1/overlords/maas/{gateway_uid}/pools", tenant)]
    pub async fn list(&self) -> Result<List<IpPool>, Error>;

    /// Creates an IP pool and returns its UID.
    ///
    /// Calls `POST /v1/overlords/maas/{uid}/pools`.
    #[post("/v1/overlords/maas/{gateway_uid}/pools", tenant, answer = "uid")]
    pub async fn create(&self, options: &IpPoolOptions) -> Result<String, Error>;

    /// Updates an IP pool.
    ///
    /// The settings that you omit keep their values.
    ///
    /// Calls `PUT /v1/overlords/maas/{uid}/pools/{poolUid}`.
    #[put("/v1/overlords/maas/{gateway_uid}/pools/{uid}", tenant)]
    pub async fn update(
        &self,
        #[of(IpPool)] uid: &str,
        options: &IpPoolOptions,
    ) -> Result<(), Error>;

    /// Deletes a pool that no cluster uses.
    ///
    /// Calls `DELETE /v1/overlords/maas/{uid}/pools/{poolUid}`.
    #[delete("/v1/overlords/maas/{gateway_uid}/pools/{uid}", tenant)]
    pub async fn delete(&self, #[of(IpPool)] uid: &str) -> Result<(), Error>;
}
