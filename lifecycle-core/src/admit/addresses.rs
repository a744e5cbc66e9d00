//! Admission checks for IP addresses and ranges.

use super::{AdmissionContext, is_under_path, warnings_or_refusal};
use crate::fleet::capacity::free_ips;
use crate::fleet::{Cluster, Phase};
use crate::network::{AddressesInUse, plan_address_usage, range_findings};
use crate::prelude::*;
use crate::{Desired, Finding, PoolRole, PoolSpec, Refusal};

impl AdmissionContext<'_> {
    /// Rejects overlapping ranges and exhausted subnets under `path`, and returns the warnings for that path.
    pub(super) fn check_ip_addresses(
        &self,
        desired: &Desired,
        path: &str,
    ) -> Result<Vec<Finding>, Refusal> {
        let subnets = &self.w.observed.subnets;
        let held = self.without_deleted_resources(desired);
        let mut findings = range_findings(&held, subnets, &self.w.policy);
        findings.extend(
            plan_address_usage(
                &held,
                subnets,
                &self.w.policy,
                &self.count_addresses_in_use(),
            )
            .findings,
        );
        findings.retain(|finding| is_under_path(finding, path));
        warnings_or_refusal(findings)
    }

    /// Counts the IP addresses that nodes and endpoints already use. A subnet's `free_ips` excludes them.
    fn count_addresses_in_use(&self) -> AddressesInUse {
        let mut in_use = AddressesInUse::new();
        for cluster in &self.fleet.clusters {
            for pool in &cluster.pools {
                let holds = |phase: Phase| match phase {
                    Phase::Planned | Phase::Gone => false,
                    Phase::Returning => self.w.policy.lease_held_while_returning,
                    _ => true,
                };
                let nodes = pool.nodes.iter().filter(|x| holds(x.phase)).count();
                let endpoint = usize::from(pool.spec.role == PoolRole::ControlPlane && nodes > 0);
                if let Some(subnet) = cluster.subnet_for_pool(pool.spec) {
                    let of_cluster = (subnet.to_owned(), cluster.id.to_owned());
                    *in_use.entry(of_cluster).or_default() += to_u32(nodes + endpoint);
                }
            }
        }
        in_use
    }

    /// Returns whether the pool's subnet has an address for one more node. Always true if the subnet is not observed.
    pub(super) fn has_free_address(&self, cluster: &Cluster<'_>, pool: &PoolSpec) -> bool {
        free_ips(self.fleet, cluster.subnet_for_pool(pool)).is_none_or(|free| free > 0)
    }
}
