//! Admission checks for rolling updates: Expand First needs a spare machine, and Contract First needs a machine for the
//! replacement.

use super::capacity::FreeMachineSupply;
use super::{AdmissionContext, refuse};
use crate::fleet::capacity::compute_supply_forecast;
use crate::fleet::node::filter_nodes;
use crate::fleet::{Cluster, NodeView, Pool};
use crate::model::json_name;
use crate::prelude::*;
use crate::spec::subnet_name;
use crate::{ClusterSpec, Code, Finding, OnNoSpare, PoolRole, PoolSpec, Refusal, Repave};

impl AdmissionContext<'_> {
    /// Checks each pool whose nodes `spec` replaces. Pools update one after another, so they can share a spare machine.
    pub(super) fn check_rollout_capacity(
        &self,
        spec: &ClusterSpec,
        supply: &mut FreeMachineSupply<'_>,
    ) -> Result<Vec<Finding>, Refusal> {
        let mut warnings = Vec::new();
        if spec.repave != Repave::Approved {
            return Ok(warnings);
        }
        let Some(cluster) = self.fleet.find_cluster(&spec.id) else {
            return Ok(warnings);
        };

        for (place, pool) in spec.pools().enumerate() {
            let Some(now) = cluster.pool(&pool.id) else {
                continue;
            };
            let outdated = filter_nodes(&now.nodes, |node| requires_replacement(node, now, pool));
            if outdated.is_empty() || pool.skip_update {
                continue;
            }

            let path = match (cluster.is_pcg, pool.role) {
                (true, _) => "/pool".to_owned(),
                (false, PoolRole::ControlPlane) => "/control_plane".to_owned(),
                (false, PoolRole::Worker) => {
                    let before = usize::from(spec.control_plane.is_some());
                    format!("/workers/{}", place - before)
                }
            };

            let (surge, _) = pool.surge_and_unavailable();
            let free = supply.count_matching_machines(pool);
            if surge > 0 {
                // A pool that has already started a surge node needs no further spare machine.
                if now.live <= pool.size {
                    let back = free > 0
                        || self
                            .check_machines_reusable(cluster.id, pool, &outdated)
                            .is_ok();
                    warnings.extend(
                        self.check_spare_available(cluster, pool, free, back, supply, &path)?,
                    );
                }
            } else if free == 0 {
                self.check_machines_reusable(cluster.id, pool, &outdated)?;
            }
        }

        Ok(warnings)
    }

    /// Fails with `E_CONTRACT_WOULD_LOSE_CAPACITY` if an outdated node's own machine no longer matches the pool.
    fn check_machines_reusable(
        &self,
        cluster: &str,
        pool: &PoolSpec,
        outdated: &[&NodeView<'_>],
    ) -> Result<(), Refusal> {
        let lost = outdated.iter().find_map(|node| {
            let machine = node.machine?;
            Some((node, machine, machine.unmet_constraints(pool).next()?))
        });
        let Some((node, machine, why)) = lost else {
            return Ok(());
        };

        let mut args = facts! {
            POOL: pool.id.as_str(), NODE: node.id, MACHINE: machine.system_id.as_str(),
            HOSTNAME: self.w.names().machine_name(&machine.system_id),
            "constraint": json_name(&why),
        };
        let (cause, hint) = if let Some(reason) = machine.unusable_reason(pool) {
            args.set(arg::UNUSABLE_REASON, reason);
            let hint = "add a machine that the pool can use";
            (format!("cannot be redeployed: {reason}"), hint)
        } else {
            let (has, have, needs, need) = why.actual_and_required(machine, pool);
            args.extend(facts! {"have": have, "need": need});
            let hint = "add a machine that meets the pool's new requirements, or lower them";
            (
                format!("has {has}, but the pool now requires {needs}"),
                hint,
            )
        };

        let names = self.w.names();
        let name = names.node_name(cluster, node.id);
        let host = names.get(&machine.system_id).unwrap_or(&machine.hostname);
        let message = format!(
            "replacing {name} would shrink pool \"{}\": {host} {cause}",
            pool.id
        );

        let refusal = Refusal::new(Code::ContractWouldLoseCapacity, message);
        let mut refusal = refusal.hint(hint).args(args);
        refusal.retry_after_ms = self.ms_until_machine_free(pool);
        Err(refusal)
    }

    /// Returns the time until the first matching machine finishes its release or quarantine.
    fn ms_until_machine_free(&self, pool: &PoolSpec) -> Option<u64> {
        let first = compute_supply_forecast(self.fleet, &self.w.memory, pool).first_ms;
        first.map(|at| self.ms_until(at))
    }

    /// Applies `on_no_spare` if no spare machine or address exists. `back` says whether a node that is removed first
    /// could be recreated.
    fn check_spare_available(
        &self,
        cluster: &Cluster<'_>,
        pool: &PoolSpec,
        free: u32,
        back: bool,
        supply: &mut FreeMachineSupply<'_>,
        path: &str,
    ) -> Result<Option<Finding>, Refusal> {
        let has_address = self.has_free_address(cluster, pool);
        if free > 0 && has_address {
            return Ok(None);
        }

        let single = pool.role == PoolRole::ControlPlane && pool.size == 1;
        let can_contract = pool.role == PoolRole::Worker || pool.size >= 3;
        let subnet = cluster.subnet_for_pool(pool).unwrap_or_default();
        let id = pool.id.as_str();
        let (lack, add, args) = if free == 0 {
            let mut found = supply.assign_to_pool(self.fleet, pool, 0, BTreeMap::new());
            found.need = 1;
            (
                "no spare machine".to_owned(),
                "add a matching machine",
                found.args(pool),
            )
        } else {
            let lack = format!("no free IP address in subnet \"{}\"", subnet_name(subnet));
            (
                lack,
                "free an IP address in the subnet",
                facts! {POOL: id, "subnet": subnet},
            )
        };

        match pool.on_no_spare {
            OnNoSpare::Refuse if single => {
                let message =
                    format!("cannot replace the only node of pool \"{id}\": there is {lack}");
                let hint = format!("{add}, or set `on_no_spare: wait`");
                let refusal = Refusal::new(Code::NoSpareSingleNode, message);
                let mut refusal = refusal.hint(hint).args(args);
                refusal.retry_after_ms = (free == 0)
                    .then(|| self.ms_until_machine_free(pool))
                    .flatten();
                Err(refusal)
            }
            OnNoSpare::Refuse if free > 0 => {
                let message =
                    format!("cannot update pool \"{id}\": there is {lack} for the extra node");
                let hint = "free an IP address in the subnet, or set `on_no_spare: wait`";
                let refused = refuse(Code::IpShort, message, hint, args);
                refused.map_err(|refusal| refusal.args(facts! {NEED: 1, AVAILABLE: 0}))
            }
            OnNoSpare::Refuse => {
                let mut found = supply.assign_to_pool(self.fleet, pool, 0, BTreeMap::new());
                found.need = 1;
                Err(self.capacity_refusal(found.shortage(pool, "")))
            }
            OnNoSpare::FallbackContract if can_contract && back => Ok(None),
            OnNoSpare::FallbackContract | OnNoSpare::Wait => {
                let message =
                    format!("the rolling update of pool \"{id}\" will wait: there is {lack}");
                let hint = if can_contract && back {
                    format!("{add}, or use Contract First, which needs no extra node")
                } else {
                    add.to_owned()
                };
                let rule = match free {
                    0 if single => Code::NoSpareSingleNode,
                    0 => Code::Capacity,
                    _ => Code::IpShort,
                };
                let finding = Finding::with_hint_and_args(Code::NoSpare, path, message, hint, args);
                Ok(Some(finding.with_arg(arg::RULE, rule.as_str())))
            }
        }
    }
}

/// Returns whether the new pool spec requires replacing this node.
fn requires_replacement(node: &NodeView<'_>, now: &Pool<'_>, pool: &PoolSpec) -> bool {
    let is_replaceable =
        node.is_joined() && node.phase.is_live_and_not_draining() && node.left_alone.is_none();
    if !is_replaceable {
        return false;
    }

    let revision = node.revision().unwrap_or(&now.spec.revision);
    // Changing the minimum hardware replaces nodes that no longer match, even if the revision is unchanged.
    let alike = (now.spec.min_cpu, now.spec.min_mem_mib, now.spec.min_disk_gb)
        == (pool.min_cpu, pool.min_mem_mib, pool.min_disk_gb);
    revision != pool.revision
        || !node.is_in_zones(&pool.azs)
        || (!alike && node.machine.is_some_and(|m| !m.fits(pool)))
}
