//! The `network` section of cluster and gateway documents.

use core::net::IpAddr;

use ipnet::IpNet;

use super::reader::{New, Read, Reader, read_from_str};
use super::tree::Node;
use crate::Subnet;
use crate::prelude::*;

/// IP address ranges of a cluster or gateway. Every range is optional, and the ranges must not overlap.
#[data(exhaustive, Default, Eq, New, Read)]
#[serde(deny_unknown_fields)]
pub struct NetworkDocument {
    /// CIDR of the MAAS subnet in which the nodes get their IP addresses, such as `10.10.0.0/24`.
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub machine_subnet: Option<IpNet>,
    /// CIDR for pod IP addresses. The pod CIDR must not overlap `machine_subnet` or `service_cidr`.
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub pod_cidr: Option<IpNet>,
    /// CIDR for service IP addresses. For IPv4, the prefix length must be between /12 and /28.
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub service_cidr: Option<IpNet>,
    /// Virtual IP address of the Kubernetes API server. The address must be in `machine_subnet`. palette-maas uses this
    /// field only to check the IP ranges for conflicts, because MAAS assigns the API server's actual address.
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub vip: Option<IpAddr>,
    /// Prefix length of each node's pod IP range, which is allocated from `pod_cidr`. Default: 24 for IPv4, 64 for
    /// IPv6.
    pub node_mask: Option<u8>,
    /// Whether pod IP addresses are routed between clusters. If `true`, a pod CIDR that overlaps another cluster's pod
    /// CIDR is an error instead of a warning. Default: `false`.
    #[or_default]
    pub routable_pods: bool,
}

impl NetworkDocument {
    /// Converts `machine_subnet` to the engine's [`Subnet`] with `free_ips` free addresses. Returns `None` if it is not
    /// set.
    #[must_use]
    pub fn subnet(&self, free_ips: u32) -> Option<Subnet> {
        self.machine_subnet.map(|cidr| Subnet {
            id: super::subnet_id(&cidr),
            cidr,
            free_ips,
            gateway: None,
            reserved: Vec::new(),
        })
    }
}

impl Read for IpNet {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        read_from_str(
            node,
            path,
            reader,
            "a valid CIDR",
            "use a range such as 10.10.0.0/24",
        )
    }
}

impl Read for IpAddr {
    fn read(node: &Node, path: &str, reader: &mut Reader) -> Option<Self> {
        read_from_str(
            node,
            path,
            reader,
            "a valid IP address",
            "use an address such as 10.10.0.250",
        )
    }
}
