//! Network settings of clusters, observed subnets, and the IP address plan that compares them.
use core::fmt;
use core::net::IpAddr;

use super::defaults::{default_u8, equals_u8};
use super::table::Table;
use crate::prelude::*;
use crate::{Desired, Finding, Id, Policy};
use ipnet::IpNet;

/// Subnet and IP address ranges of a cluster or gateway.
#[data(Eq)]
#[serde(deny_unknown_fields)]
pub struct NetSpec {
    /// ID of the subnet for the nodes. If absent, the engine does not check for free IP addresses.
    pub subnet: Option<Id>,
    /// Virtual IP address of the control-plane endpoint.
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub vip: Option<IpAddr>,
    /// CIDR for pod IP addresses.
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub pod_cidr: Option<IpNet>,
    /// CIDR for service IP addresses.
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub service_cidr: Option<IpNet>,
    /// Prefix length of each node's pod IP range, which is allocated from `pod_cidr`. Use 64 for IPv6. Default: 24.
    #[serde(default = "default_u8::<24>", skip_serializing_if = "equals_u8::<24>")]
    #[cfg_attr(feature = "schema", schemars(!skip_serializing_if))]
    pub node_mask: u8,
    /// Whether pod IP addresses are routed outside the cluster. If so, `pod_cidr` must not overlap that of another
    /// cluster.
    #[or_default]
    pub routable_pods: bool,
}

impl Default for NetSpec {
    fn default() -> Self {
        Self {
            subnet: None,
            vip: None,
            pod_cidr: None,
            service_cidr: None,
            node_mask: 24,
            routable_pods: false,
        }
    }
}

impl NetSpec {
    /// Sets the ID of the subnet for the nodes.
    ///
    /// ```
    /// # mod palette_maas { pub use lifecycle_core as lifecycle; }
    /// use palette_maas::lifecycle::NetSpec;
    ///
    /// let network = NetSpec::default()
    ///     .subnet("rack-1")
    ///     .vip("10.10.7.5".parse()?)
    ///     .pod_cidr("10.244.0.0/16".parse()?)
    ///     .service_cidr("10.96.0.0/12".parse()?);
    /// assert_eq!(network.node_mask, 24);
    /// # Ok::<(), Box<dyn core::error::Error>>(())
    /// ```
    #[must_use]
    pub fn subnet(mut self, id: impl Into<Id>) -> Self {
        self.subnet = Some(id.into());
        self
    }

    /// Sets the virtual IP address of the control-plane endpoint.
    #[must_use]
    pub const fn vip(mut self, address: IpAddr) -> Self {
        self.vip = Some(address);
        self
    }

    /// Sets the CIDR for pod IP addresses.
    #[must_use]
    pub const fn pod_cidr(mut self, range: IpNet) -> Self {
        self.pod_cidr = Some(range);
        self
    }

    /// Sets the CIDR for service IP addresses.
    #[must_use]
    pub const fn service_cidr(mut self, range: IpNet) -> Self {
        self.service_cidr = Some(range);
        self
    }
}

/// Observed state of a MAAS subnet.
#[data(Eq)]
pub struct Subnet {
    /// ID by which cluster and pool specs refer to the subnet.
    pub id: Id,
    /// CIDR of the subnet, such as `10.10.0.0/24`.
    #[cfg_attr(feature = "schema", schemars(with = "String"))]
    pub cidr: IpNet,
    /// Number of IP addresses that MAAS can still assign.
    #[or_default]
    pub free_ips: u32,
    /// IP address of the subnet's default gateway.
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub gateway: Option<IpAddr>,
    /// Reserved IP ranges of the subnet, as CIDRs.
    #[or_default]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<String>"))]
    pub reserved: Vec<IpNet>,
}

impl Subnet {
    /// Creates a subnet without a gateway or reserved ranges.
    #[must_use]
    pub fn new(id: impl Into<Id>, cidr: IpNet, free_ips: u32) -> Self {
        Self {
            id: id.into(),
            cidr,
            free_ips,
            gateway: None,
            reserved: Vec::new(),
        }
    }
}

/// Input of [`plan_network`](crate::plan_network).
#[data(Default, Eq)]
#[serde(deny_unknown_fields)]
pub struct NetworkInput {
    /// The clusters and gateways that need IP addresses.
    pub desired: Desired,
    /// The MAAS subnets and their numbers of free IP addresses.
    #[or_default]
    pub subnets: Vec<Subnet>,
    /// Policy whose rolling update limits determine the peak number of IP addresses.
    #[or_default]
    pub policy: Policy,
}

/// The IP addresses that clusters and gateways need, compared with what their subnets provide.
#[data(Default, Eq)]
pub struct NetworkPlan {
    /// IP addresses needed by each cluster and gateway, keyed by name.
    pub owners: BTreeMap<Id, NetworkOwner>,
    /// IP addresses needed in each subnet, keyed by subnet ID.
    pub subnets: BTreeMap<Id, SubnetUse>,
    /// Errors and warnings, such as overlapping ranges or too few free IP addresses.
    pub findings: Vec<Finding>,
}

/// Formats the plan as a table by cluster and a table by subnet, followed by one line per finding.
impl fmt::Display for NetworkPlan {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut owners = Table::with_header(&["cluster", "steady", "peak"]);
        for (id, need) in &self.owners {
            owners.add_row([id.clone(), need.steady.to_string(), need.peak.to_string()]);
        }
        let mut subnets = Table::with_header(&["subnet", "steady", "peak", "headroom"]);
        for (id, of) in &self.subnets {
            let figures = [of.steady.into(), of.peak.into(), i64::from(of.headroom)];
            subnets.add_row(core::iter::once(id.clone()).chain(figures.map(|n| n.to_string())));
        }
        write!(f, "{owners}")?;
        if !subnets.has_only_header() {
            write!(f, "\n{subnets}")?;
        }
        if !self.findings.is_empty() {
            writeln!(f)?;
        }
        self.findings.iter().try_for_each(|x| writeln!(f, "{x}"))
    }
}

/// Number of IP addresses that one cluster or gateway needs.
#[data(Copy, Default, Eq)]
pub struct NetworkOwner {
    /// IP addresses needed when no rolling update is in progress.
    pub steady: u32,
    /// Maximum number of IP addresses needed during a rolling update.
    pub peak: u32,
}

/// Number of IP addresses needed in one subnet.
#[data(Copy, Default, Eq)]
pub struct SubnetUse {
    /// IP addresses needed when no rolling update is in progress.
    pub steady: u32,
    /// Maximum number of IP addresses needed during a rolling update.
    pub peak: u32,
    /// IP addresses that remain free at the peak, or a negative number for a shortage. Always 0 for a subnet that was
    /// not in the input.
    pub headroom: i32,
}
