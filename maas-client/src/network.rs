//! The legacy networks API, which subnets replaced in MAAS 2.0.

use sdk_transport::{
    Error, List,
    definition::{calls, model},
};

use crate::{Controller, Device, Machine};

/// A subnet in the legacy format used before MAAS 2.0.
#[model(key = "name")]
pub struct Network {
    /// The network name: `subnet-` followed by the subnet ID.
    pub name: String,
    /// The network's base IP address.
    pub ip: String,
    /// The network's subnet mask.
    pub netmask: String,
    /// The 802.1Q ID (VID) of the network's VLAN.
    pub vlan_tag: i64,
    /// A description of the network.
    pub description: String,
    /// The IP address of the gateway.
    pub default_gateway: Option<String>,
    /// The IP addresses of the DNS servers.
    pub dns_servers: Vec<String>,
    /// The API path of the network.
    pub resource_uri: String,
}

/// The MAC address of an interface that is connected to a network.
#[model]
pub struct ConnectedMac {
    /// The MAC address of the connected interface.
    pub mac_address: String,
}

/// Reads subnets through the legacy networks API from before MAAS 2.0. This API is read-only.
#[calls(networks, noun = "network")]
impl Networks {
    /// Lists all networks, or only those that the given nodes are connected to.
    ///
    /// `nodes` limits the result to the networks of these nodes.
    #[get("networks/")]
    pub async fn list(
        &self,
        #[wire("node")]
        #[of(Machine, Device, Controller)]
        nodes: Option<Vec<String>>,
    ) -> Result<List<Network>, Error>;

    /// Gets a network.
    #[get("networks/{network}/")]
    pub async fn get(&self, #[of(Network)] network: &str) -> Result<Network, Error>;

    /// Lists the MAC addresses that are connected to a network.
    #[get("networks/{network}/", op = "list_connected_macs")]
    pub async fn connected_macs(
        &self,
        #[of(Network)] network: &str,
    ) -> Result<List<ConnectedMac>, Error>;
}
