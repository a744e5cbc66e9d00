//! IP address planning: how many addresses each cluster and gateway needs, and whether their ranges overlap.

mod interval;
mod ranges;
mod usage;

pub(crate) use ranges::range_findings;
pub(crate) use usage::{AddressesInUse, plan_address_usage};

use crate::{NetworkInput, NetworkPlan};

/// Calculates how many IP addresses each cluster, gateway and subnet needs, both normally and during a rolling update.
///
/// Also reports subnets that are too small and ranges that overlap. The calculation assumes that no node exists yet, so
/// `free_ips` must be the number of addresses available to all clusters and gateways. [`admit`](crate::admit()) runs the
/// same checks, but accounts for addresses that are in use.
///
/// ```
/// # mod palette_maas { pub use lifecycle_core as lifecycle; }
/// use palette_maas::lifecycle::{ClusterSpec, Code, NetSpec, NetworkInput, PoolSpec, Subnet, plan_network};
///
/// let network = NetSpec::default().subnet("rack-1").pod_cidr("10.10.0.0/16".parse()?);
/// let cluster = ClusterSpec::new("prod").control_plane(PoolSpec::control_plane("cp", 3)).network(network);
/// let rack: Subnet = serde_json::from_str(r#"{"id": "rack-1", "cidr": "10.10.7.0/24", "free_ips": 4}"#)?;
/// let mut input = NetworkInput::default();
/// input.desired.clusters.push(cluster);
/// input.subnets.push(rack);
/// let plan = plan_network(&input);
///
/// assert_eq!((plan.owners["prod"].steady, plan.owners["prod"].peak), (4, 5)); // 3 nodes and the endpoint; 1 to surge
/// assert_eq!(plan.findings[0].code, Code::CidrOverlap);
/// assert_eq!(plan.findings[0].args["range"], "10.10.7.0–10.10.7.255");
/// # Ok::<(), Box<dyn core::error::Error>>(())
/// ```
#[must_use]
pub fn plan_network(input: &NetworkInput) -> NetworkPlan {
    let mut plan = plan_address_usage(
        &input.desired,
        &input.subnets,
        &input.policy,
        &AddressesInUse::default(),
    );
    let mut findings = range_findings(&input.desired, &input.subnets, &input.policy);
    findings.append(&mut plan.findings);
    plan.findings = findings;
    plan
}
