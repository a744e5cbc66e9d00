//! Access to the workers of a cluster, for maintenance and repair.

use std::collections::BTreeMap;

use async_trait::async_trait;
use jiff::SignedDuration;
use palette_client::{Kubeconfig, MachineHealthConfig, MachineState, NodePool};
use sdk_transport::Error;
use serde_json::Value;

use super::describe::fetch_kubeconfig;
use crate::ObservedNode;
use crate::cluster_worker_access::{
    ClusterManager, ManagedWorker, ManagedWorkers, is_unhealthy, suggest_replacement,
};
use crate::gate::Permit;
use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::project::find_cluster_or_fail;
use crate::palette::observe::watch::poll_status_once;
use crate::palette::store::cluster::ClusterState;
use crate::palette::store::packs::parse_yaml_or_null;
use crate::remaining::{WorkKind, of_kind};

/// Palette's health check replaces a node that is not ready for this many seconds, unless it is configured otherwise.
const DEFAULT_HEALTH_TIMEOUT_S: u32 = 600;

/// Returns the time after which Palette's health check replaces an unreachable node, by pool, and a description of the
/// check. A pool can override the cluster's settings.
fn describe_auto_remediation<'a>(
    pools: impl Iterator<Item = &'a NodePool>,
    health: &MachineHealthConfig,
) -> (BTreeMap<String, u32>, String) {
    let mut timeouts_s = BTreeMap::new();
    let mut times = Vec::new();
    let mut counts = Vec::new();
    for pool in pools {
        let own = pool.health_check_configuration.as_deref();
        let own = own.map_or(Value::Null, parse_yaml_or_null);
        let mut conditions = own["unhealthyConditions"].as_array().into_iter().flatten();
        let unreachable = conditions
            .find(|condition| condition["type"] == "Ready" && condition["status"] == "Unknown");
        let time = unreachable.and_then(|condition| condition["timeout"].as_str());
        let count = match &own["maxUnhealthy"] {
            Value::Null => health.max_unhealthy.clone(),
            Value::String(count) => count.clone(),
            count => count.to_string(),
        };

        let time = time.unwrap_or(&health.node_ready_timeout);
        if !["0", "0%"].contains(&&*count) {
            let parsed = time.parse::<SignedDuration>().ok();
            let seconds = parsed.and_then(|time| u32::try_from(time.as_secs()).ok());
            timeouts_s.insert(
                pool.name.clone(),
                seconds.unwrap_or(DEFAULT_HEALTH_TIMEOUT_S),
            );
        }
        times.push((&*pool.name, time.to_owned()));
        counts.push((&*pool.name, count));
    }

    let description = format!(
        "Palette replaces nodes that are NotReady for {} (maxUnhealthy: {}); if a restart takes longer, first \
         increase the timeout in the pool's `health_check_override`",
        format_value_per_pool(&times),
        format_value_per_pool(&counts)
    );
    (timeouts_s, description)
}

fn format_value_per_pool(values: &[(&str, String)]) -> String {
    let (_, first) = values.first().cloned().unwrap_or_default();
    if values.iter().all(|(_, value)| *value == first) {
        return first;
    }
    let each = values
        .iter()
        .map(|(pool, value)| format!("{value} in {pool}"));
    each.collect::<Vec<_>>().join(", ")
}

#[async_trait]
impl ClusterManager for Context {
    async fn kubeconfig(&self, cluster: &str) -> Result<Kubeconfig, Error> {
        fetch_kubeconfig(self, cluster).await
    }

    async fn workers(&self, cluster: &str) -> Result<ManagedWorkers, Error> {
        let (context, found) = find_cluster_or_fail(self, cluster).await?;
        let stored = fetch_cluster(&context, &found.uid).await?;
        let status = poll_status_once(&context, cluster, &stored).await?;

        let workers = stored.pools.iter().filter(|pool| !pool.is_control_plane);
        let pools = workers.clone();
        let pools = pools.map(|pool| (pool.name.clone(), ManagedWorkers::DEFAULT_DRAIN_DEADLINE_S));
        let mut managed = ManagedWorkers {
            pools: pools.collect(),
            tests_unsupported_reason: Some(
                "cannot run hardware tests in a Palette cluster: Palette would replace the machine"
                    .to_owned(),
            ),
            replacement_unsupported_reason: Some(format!(
                "a repair replaces no node of a Palette cluster; use {}",
                suggest_replacement(cluster, "NODE")
            )),
            ..ManagedWorkers::default()
        };

        let health = stored.settings.machine_health.as_ref();
        let (timeouts_s, warning) = health
            .map(|health| describe_auto_remediation(workers, health))
            .unzip();
        let defaults = managed
            .pools
            .keys()
            .map(|pool| (pool.clone(), DEFAULT_HEALTH_TIMEOUT_S));
        managed.replacement_timeouts_s = timeouts_s.unwrap_or_else(|| defaults.collect());
        managed.remediation_timeout_s = managed.replacement_timeouts_s.values().copied().min();
        managed.remediation_warning = warning;

        let state = status.state.unwrap_or_default();
        if ClusterState::parse(&state) != ClusterState::Running {
            managed.busy_reason = Some(format!("the cluster is {state}"));
        }

        // No node is replaced while a repave awaits approval.
        let mut replaced = of_kind(&status.remaining, WorkKind::ReplaceNode);
        if let Some(node) = replaced.next().filter(|_| !status.repave_pending) {
            let verb = if node.is_open() { "is" } else { "may be" };
            managed.busy_reason = Some(format!(
                "the upgrade of pool \"{}\" {verb} unfinished",
                node.group
            ));
        }

        let is_control_plane = |name: &str| {
            stored
                .pools
                .iter()
                .any(|pool| pool.is_control_plane && pool.name == name)
        };
        for node in &status.nodes {
            if is_control_plane(&node.pool) && is_unhealthy(node) {
                managed.unhealthy_control_plane.push(node.clone());
            } else if managed.pools.contains_key(&node.pool)
                && status.unknown_machines.contains(&node.name)
            {
                managed.unknown_workers.push(node.name.clone());
            }
        }
        for machine in status.machines {
            if is_control_plane(&machine.pool) && !machine.back {
                managed.control_plane.push(machine.hostname.clone());
            }

            let nodes = || {
                status
                    .nodes
                    .iter()
                    .filter(|node| node.runs_on(&machine.system_id, &machine.hostname))
            };
            if nodes().any(|node| node.state == MachineState::Deleting.as_str()) {
                managed.busy_reason = Some(format!("{} is being replaced", machine.hostname));
            } else if managed.pools.contains_key(&machine.pool) && !machine.back {
                managed.workers.push(ManagedWorker {
                    is_joining: !nodes().any(ObservedNode::has_joined),
                    created_ms: nodes().filter_map(|node| node.created_ms).max(),
                    is_cordoned: nodes().any(|node| node.cordoned),
                    name: machine.hostname.clone(),
                    system_id: machine.system_id,
                    pool: machine.pool,
                    ..ManagedWorker::default()
                });
            }
        }

        Ok(managed)
    }

    async fn replace_machine(&self, cluster: &str, _: &str, _: Permit) -> Result<(), Error> {
        let message = format!(
            "cannot replace machines of cluster \"{cluster}\": Palette manages their replacement"
        );
        Err(Error::refused("E_UNSUPPORTED", message))
    }

    /// Does nothing: a restarted machine stays Deployed, and Palette cannot suspend remediation for one machine.
    async fn set_remediation_pause(&self, _: &str, _: &str, _: Option<&str>) -> Result<(), Error> {
        Ok(())
    }
}
