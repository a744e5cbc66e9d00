//! Admission checks for IP addresses and ranges.

use super::{AdmissionContext, is_below, warnings_or_refusal};
use crate::fleet::capacity::free_ips;
use crate::fleet::{Cluster, Phase};
use crate::network::{InUse, range_findings, usage};
use crate::prelude::*;
use crate::{Desired, Finding, PoolRole, PoolSpec, Refusal};

impl AdmissionContext<'_> {
    /// Rejects overlapping ranges and exhausted subnets under `path`, and returns the warnings for that path.
    pub(super) fn addresses(&self, desired: &Desired, path: &str) -> Result<Vec<Finding>, Refusal> {
        let subnets = &self.w.observed.subnets;
        let held = self.without_deleted_resources(desired);
        let mut findings = range_findings(&held, subnets, &self.w.policy);
        findings.extend(usage(&held, subnets, &self.w.policy, &self.in_use()).findings);
        findings.retain(|finding| is_below(finding, path));
        warnings_or_refusal(findings)
    }

    /// Counts the IP addresses that nodes and endpoints already use. A subnet's `free_ips` excludes them.
    fn in_use(&self) -> InUse {
        let mut in_use = InUse::new();
        for cluster in &self.fleet.clusters {
            for pool in &cluster.pools {
                let holds = |phase: Phase| match phase {
                    Phase::Planned | Phase::Gone => false,
                    Phase::Returning => self.w.policy.lease_held_while_returning,
                    _ => true,
                };
                let nodes = pool.nodes.iter().filter(|x| holds(x.phase)).count();
                let endpoint = usize::from(pool.spec.role == PoolRole::ControlPlane && nodes > 0);
                if let Some(subnet) = cluster.subnet(pool.spec) {
                    let of_cluster = (subnet.to_owned(), cluster.id.to_owned());
                    *in_use.entry(of_cluster).or_default() += to_u32(nodes + endpoint);
                }
            }
        }
        in_use
    }

    /// Returns whether the pool's subnet has an address for one more node. Always true if the subnet is not observed.
    pub(super) fn has_free_address(&self, cluster: &Cluster<'_>, pool: &PoolSpec) -> bool {
        free_ips(self.fleet, cluster.subnet(pool)).is_none_or(|free| free > 0)
    }
}
