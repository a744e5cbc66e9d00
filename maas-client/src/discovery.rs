//! Network discovery: hosts that rack controllers have observed.

use base64::{Engine, engine::general_purpose::STANDARD};
use jiff::Timestamp;
use sdk_transport::{
    Error, ErrorKind, List,
    definition::{calls, model, options},
};

use crate::{Reference, interface::mac_address};

/// The rack controller interface that observed a host.
#[model]
pub struct Observer {
    /// The system ID of the rack controller.
    pub system_id: String,
    /// The hostname of the rack controller.
    pub hostname: String,
    /// The ID of the controller interface that observed the host.
    pub interface_id: i64,
    /// The name of the controller interface that observed the host.
    pub interface_name: String,
}

/// A host (neighbour) that a rack controller observed on the network.
#[model(key = "discovery_id")]
pub struct Discovery {
    /// The ID of the discovery, derived from its IP and MAC addresses.
    pub discovery_id: String,
    /// The IP address of the discovered host.
    pub ip: String,
    /// The MAC address of the discovered host.
    pub mac_address: String,
    /// The NIC vendor, derived from the MAC address.
    pub mac_organization: Option<String>,
    /// The hostname of the discovered host, if the host announced one.
    pub hostname: Option<String>,
    /// The name of the fabric on which the host was observed.
    pub fabric_name: String,
    /// The 802.1Q ID (VID) of the VLAN on which the host was observed.
    pub vid: Option<i64>,
    /// When the host was last observed.
    pub last_seen: Option<Timestamp>,
    /// The rack controller interface that observed the host.
    pub observer: Observer,
    /// The API path of the discovery.
    pub resource_uri: String,
}

/// The result of starting a network scan.
#[model]
pub struct ScanResult {
    /// A human-readable summary of the network scan request's result.
    pub result: String,
    /// The rack controllers that were asked to scan.
    pub scan_attempted_on: Vec<Reference>,
    /// The rack controllers that started the scan.
    pub scan_started_on: Vec<Reference>,
    /// The rack controllers that failed to start the scan.
    pub scan_failed_on: Vec<Reference>,
    /// The rack controllers that were unreachable.
    pub failed_to_connect_to: Vec<Reference>,
    /// The rack controllers that did not respond in time.
    pub rpc_call_timed_out_on: Vec<Reference>,
    /// The error messages from the rack controllers.
    pub failures: Vec<String>,
}

/// The discovery data to clear. Set at least one field.
#[options]
pub struct ClearDiscoveries {
    /// Whether to clear hostnames learned through mDNS.
    pub mdns: Option<bool>,
    /// Whether to clear the observed neighbours (IP and MAC address pairs).
    pub neighbours: Option<bool>,
    /// Whether to clear both mDNS hostnames and neighbours.
    pub all: Option<bool>,
}

/// Options for a network scan.
#[options]
pub struct ScanOptions {
    /// The CIDRs to scan, such as `10.10.0.0/24`. Default: all subnets with active discovery enabled.
    pub cidr: Option<Vec<String>>,
    /// Whether to scan all networks when no CIDR is given.
    pub force: Option<bool>,
    /// Whether to use `ping` even if `nmap` is installed.
    pub always_use_ping: Option<bool>,
    /// Whether to scan slowly, to reduce the load on network switches.
    pub slow: Option<bool>,
    /// The number of concurrent scan threads.
    pub threads: Option<u32>,
}

/// Manages network discovery, which records hosts that rack controllers observe.
#[calls(discoveries, noun = "discovery")]
impl Discoveries {
    /// Lists all discovered hosts.
    #[get("discovery/")]
    pub async fn list(&self) -> Result<List<Discovery>, Error>;

    /// Gets a discovered host.
    #[get("discovery/{discovery}/")]
    pub async fn get(&self, #[of(Discovery)] discovery: &str) -> Result<Discovery, Error>;

    /// Lists discovered hosts whose IP address is unknown to MAAS.
    #[get("discovery/", op = "by_unknown_ip")]
    pub async fn by_unknown_ip(&self) -> Result<List<Discovery>, Error>;

    /// Lists discovered hosts whose MAC address is unknown to MAAS.
    #[get("discovery/", op = "by_unknown_mac")]
    pub async fn by_unknown_mac(&self) -> Result<List<Discovery>, Error>;

    /// Lists discovered hosts whose IP and MAC addresses are both unknown to MAAS.
    #[get("discovery/", op = "by_unknown_ip_and_mac")]
    pub async fn by_unknown_ip_and_mac(&self) -> Result<List<Discovery>, Error>;

    /// Clears discovery data.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if no option is set.
    #[post("discovery/", op = "clear", administrator, idempotent)]
    pub async fn clear(&self, options: &ClearDiscoveries) -> Result<(), Error>;

    /// Deletes one discovered host. Returns whether it existed.
    pub async fn delete(&self, mac_address: &str, ip: &str) -> Result<bool, Error> {
        match self.clear_one(mac_address, ip).await {
            Ok(()) => Ok(true),
            Err(error) if error.kind() == ErrorKind::Gone => Ok(false),
            Err(error) => Err(error),
        }
    }

    #[post(
        "discovery/",
        op = "clear_by_mac_and_ip",
        administrator,
        called = "delete"
    )]
    async fn clear_one(
        &self,
        #[wire("mac")]
        #[spelt(mac_address)]
        mac_address: &str,
        ip: &str,
    ) -> Result<(), Error>;

    /// Starts a network scan on the rack controllers. Returns while the scan is still running.
    ///
    /// # Errors
    /// [`BadRequest`](crate::ErrorKind::BadRequest) if no network is given and `force` is not set.
    #[post("discovery/", op = "scan", administrator)]
    pub async fn scan(&self, options: &ScanOptions) -> Result<ScanResult, Error>;
}

/// Whether the text has the format of a discovery ID, which is `IP,MAC` in base64.
pub(crate) fn looks_like_discovery_id(text: &str) -> bool {
    let decoded = STANDARD.decode(text).unwrap_or_default();
    decoded.is_ascii() && decoded.contains(&b',')
}
