//! Workers of a cluster that Palette keeps: they are restarted in turns, and nothing more.

use async_trait::async_trait;
use palette_client::{Kubeconfig, MachineHealthConfig, MachineState, NodePool};
use sdk_transport::Error;
use serde_json::Value;

use crate::Driver;
use crate::cluster_manager::{ClusterManager, ManagedWorker, ManagedWorkers};
use crate::document::read_tree;
use crate::palette::watch::Watch;

/// That Palette takes a server for a failed one after a time, and gives it back. A pool can override what holds for the cluster.
fn replaces<'a>(pools: impl Iterator<Item = &'a NodePool>, health: &MachineHealthConfig) -> String {
    let (mut times, mut counts) = (Vec::new(), Vec::new());
    for pool in pools {
        let own = pool.health_check_configuration.as_deref();
        let own = own.and_then(|text| read_tree(text).ok());
        let own = own.map(|tree| tree.to_json()).unwrap_or_default();
        let mut conditions = own["unhealthyConditions"].as_array().into_iter().flatten();
        let silence = conditions.find(|it| it["type"] == "Ready" && it["status"] == "Unknown");
        let time = silence.and_then(|it| it["timeout"].as_str());
        let count = match &own["maxUnhealthy"] {
            Value::Null => health.max_unhealthy.clone(),
            Value::String(count) => count.clone(),
            count => count.to_string(),
        };
        times.push((
            &*pool.name,
            time.unwrap_or(&health.node_ready_timeout).to_owned(),
        ));
        counts.push((&*pool.name, count));
    }
    format!(
        "Palette replaces a server whose node is not ready for {}, one after the other up to {} of the nodes: for servers that take longer to start, first set \
         a longer time in `health_check_configuration` of the node pool",
        of_pools(&times),
        of_pools(&counts)
    )
}

/// A value that all pools have, or that of each.
fn of_pools(values: &[(&str, String)]) -> String {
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
impl ClusterManager for Driver {
    async fn kubeconfig(&self, cluster: &str) -> Result<Kubeconfig, Error> {
        self.kubeconfig(cluster).await
    }

    async fn workers(&self, cluster: &str) -> Result<ManagedWorkers, Error> {
        let (driver, found) = self.cluster_named(cluster).await?;
        let present = driver.present(&found.uid).await?;
        let look = Watch::of(&driver, cluster, &present).before().await?;
        let workers = present.pools.iter().filter(|pool| !pool.is_control_plane);
        let pools = workers.clone();
        let pools = pools.map(|pool| (pool.name.clone(), ManagedWorkers::DEFAULT_DRAIN_DEADLINE_S));
        let mut kept = ManagedWorkers {
            pools: pools.collect(),
            tests_unsupported_reason: Some(
                "Palette would replace a server that MAAS tests".to_owned(),
            ),
            ..ManagedWorkers::default()
        };
        let health = present.settings.machine_health.as_ref();
        kept.remediation_warning = health.map(|health| replaces(workers, health));
        let state = look.state.unwrap_or_default();
        if state != "Running" {
            kept.busy_reason = Some(format!("the cluster is {state}"));
        }
        let mut leaving = look.nodes;
        leaving.retain(|node| node.state == MachineState::Deleting.as_str());
        for machine in look.machines {
            if leaving.iter().any(|node| node.name == machine.hostname) {
                kept.busy_reason = Some(format!("{} is being replaced", machine.hostname));
            } else if kept.pools.contains_key(&machine.pool) && !machine.back {
                kept.workers.push(ManagedWorker {
                    system_id: machine.system_id,
                    pool: machine.pool,
                    ..ManagedWorker::default()
                });
            }
        }
        Ok(kept)
    }

    async fn replace_machine(&self, cluster: &str, _: &str) -> Result<(), Error> {
        let message = format!("Palette itself replaces the servers of {cluster}");
        Err(Error::refused("E_UNSUPPORTED", message))
    }

    /// A server that starts again stays Deployed, and Palette has nothing that would hold it off a single one.
    async fn set_remediation_hold(&self, _: &str, _: &str, _: Option<&str>) -> Result<(), Error> {
        Ok(())
    }
}
