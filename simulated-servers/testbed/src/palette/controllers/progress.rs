//! Cluster conditions, which report one provisioning step each.

use lifecycle_core::{ConditionCode, Decision};

use crate::palette::clusters::cluster::{ADD_ON_DEPLOY_MS, Cluster};
use crate::palette::clusters::pool::Pool;
use crate::palette::state::State;

/// For each pool that lacks machines, returns whether it is the control plane, and the unmet constraints.
fn machine_shortages(cluster: &Cluster, decision: &Decision) -> Vec<(bool, String)> {
    let status = decision.status.clusters.get(&cluster.uid);
    let conditions = status.into_iter().flat_map(|status| &status.conditions);
    let short = conditions.filter(|condition| condition.code == ConditionCode::CapacityShort);
    let pools = short.filter_map(|condition| {
        let name = condition.args.get("pool")?.to_string();
        let is_selected = |pool: &&Pool| pool.name == name.trim_matches('"');
        let zones = condition.args.get("zones").map(ToString::to_string);
        Some((cluster.pools.iter().find(is_selected)?, zones))
    });
    pools
        .map(|(pool, zones)| {
            let wanted = pool.to_pool_spec(cluster);
            let zones = zones.unwrap_or_else(|| wanted.azs.join(" or "));
            let zones = match zones.trim_matches('"') {
                "" => "any zone".to_owned(),
                zones => format!("zone {zones}"),
            };
            let tag = wanted.tags.last().map(|tag| format!(", tag {tag}"));
            let message = format!(
                "MAAS has no matching machine for pool '{}': {} CPUs, {} MiB of memory, {zones}, resource pool {}{}",
                pool.name,
                wanted.min_cpu,
                wanted.min_mem_mib,
                wanted.resource_pool,
                tag.unwrap_or_default()
            );
            (pool.is_control_plane, message)
        })
        .collect()
}

impl State {
    /// Updates every condition from the current state.
    pub(crate) fn update_conditions(&mut self, decision: &Decision) {
        let now_ms = self.now_ms;
        for cluster in self
            .clusters
            .iter_mut()
            .filter(|cluster| cluster.is_started && !cluster.is_deleted() && !cluster.is_dormant)
        {
            let nodes: Vec<_> = self
                .nodes
                .iter()
                .filter(|node| node.cluster == cluster.uid && node.gone_ms.is_none())
                .collect();

            let name = cluster.name.clone();
            cluster.set_condition(
                now_ms,
                "ImageResolutionDone",
                true,
                "ImageResolved",
                "the node image was found".to_owned(),
            );
            cluster.set_condition(
                now_ms,
                "BootstrappingDone",
                true,
                "Bootstrapped",
                "the gateway is prepared".to_owned(),
            );

            let shortages = machine_shortages(cluster, decision);
            let has_machines = !nodes.is_empty();
            if has_machines || cluster.is_initialized {
                let message = format!("the DNS record and first machine of '{name}' are ready");
                cluster.set_condition(
                    now_ms,
                    "CloudInfrastructureReady",
                    true,
                    "InfrastructureReady",
                    message,
                );
            } else if cluster.terminating_since_ms().is_none() {
                let message = shortages
                    .first()
                    .map_or("waiting for the first machine", |(_, shortage)| shortage);
                let message = message.to_owned();
                cluster.set_condition(
                    now_ms,
                    "CloudInfrastructureReady",
                    false,
                    "WaitingForMachine",
                    message,
                );
            }
            if cluster.is_initialized {
                let message = "the API server is responding".to_owned();
                cluster.set_condition(now_ms, "KubeConfigReady", true, "KubeConfigReady", message);
            }

            for (is_control_plane, addition, deletion, what) in [
                (
                    true,
                    "ControlPlaneNodeAdditionDone",
                    "ControlPlaneNodeDeletionDone",
                    "control plane",
                ),
                (
                    false,
                    "WorkerNodeAdditionDone",
                    "WorkerNodeDeletionDone",
                    "worker",
                ),
            ] {
                let of_kind: Vec<_> = nodes
                    .iter()
                    .filter(|node| node.is_control_plane == is_control_plane)
                    .collect();
                let wanted: u32 = cluster
                    .pools
                    .iter()
                    .filter(|p| p.is_control_plane == is_control_plane)
                    .map(|p| p.size)
                    .sum();
                let joined = of_kind
                    .iter()
                    .filter(|node| node.joined_ms.is_some() && node.drain_started_ms.is_none())
                    .count();
                let adding = of_kind
                    .iter()
                    .filter(|node| node.joined_ms.is_none())
                    .count();
                let leaving = of_kind
                    .iter()
                    .filter(|node| node.instance_state() == "Deleting")
                    .count();

                if cluster.terminating_since_ms().is_none() {
                    let is_short = shortages.iter().any(|(of, _)| *of == is_control_plane);
                    let is_done =
                        adding == 0 && !is_short && u32::try_from(joined).unwrap_or(0) >= wanted;
                    let reason = if is_done { "NodesAdded" } else { "AddingNodes" };
                    let mut message = format!("{joined} of {wanted} {what} nodes are ready");
                    for (_, why) in shortages.iter().filter(|(of, _)| *of == is_control_plane) {
                        message = format!("{message}; {why}");
                    }
                    cluster.set_condition(now_ms, addition, is_done, reason, message);
                }

                let has_begun = leaving > 0
                    || cluster
                        .conditions
                        .iter()
                        .any(|condition| condition.kind == deletion);
                if has_begun {
                    let reason = if leaving == 0 {
                        "NodesDeleted"
                    } else {
                        "DeletingNodes"
                    };
                    cluster.set_condition(
                        now_ms,
                        deletion,
                        leaving == 0,
                        reason,
                        format!("{leaving} {what} nodes are being deleted"),
                    );
                }
            }

            if let Some(provisioned_ms) = cluster.provisioned_ms {
                let failed = cluster.failed_pack(now_ms).cloned();
                let is_done = now_ms >= provisioned_ms + ADD_ON_DEPLOY_MS && failed.is_none();
                let reason = if is_done {
                    "AddOnsDeployed"
                } else {
                    "DeployingAddOns"
                };
                let packs: usize = cluster
                    .profiles
                    .iter()
                    .map(|profile| profile.packs.len())
                    .sum();
                let message = match failed {
                    Some(pack) => format!("pack '{pack}' is not ready"),
                    None => format!(
                        "{} of {packs} packs are deployed",
                        if is_done { packs } else { 2 }
                    ),
                };
                cluster.set_condition(now_ms, "AddOnDeploymentDone", is_done, reason, message);
            }
        }
    }
}
