//! A simulated Palette cluster whose machines are observed through Palette's API.

use std::{collections::BTreeMap, time::Duration};

use lifecycle_core::Strategy;
use palette_client::{
    Client, CloudAccountOptions, ClusterOptions, MaasCredentials, MachineFilter, MachineState,
    NodePoolOptions, ProfileOptions, UpdateStrategyType,
};
use testbed::{Testbed, maas::Timings};

use crate::change::{PoolChanges, PoolTarget, no_change};
use crate::recording::{CONTROL_PLANE, Event, Phase, Start, machine_name};

/// Poll interval. No machine phase is shorter.
const POLL_INTERVAL: Duration = Duration::from_secs(50);
/// Palette may pick up one change a poll later than another. All other events are further apart.
pub const ORDER_TOLERANCE_MS: i64 = 101_000;
/// A cluster with no events for this long is idle, because no machine phase lasts longer.
const IDLE_AFTER_MS: i64 = 600_000;

/// The last observed state of a machine.
struct ObservedMachine {
    pool: String,
    name: String,
    what: Phase,
}

pub struct SimulatedCluster {
    pub testbed: Testbed,
    pub palette: Client,
    pub uid: String,
    pub config: String,
    pools: Vec<String>,
    is_sequential: bool,
    machines: BTreeMap<String, ObservedMachine>,
    machine_counts: BTreeMap<String, u32>,
    /// How often the template of each pool has changed.
    templates: BTreeMap<String, u32>,
    /// Pool and name of machines removed after a failed deployment. Replacements reuse the name, as Cluster API keeps
    /// the Machine.
    failed: Vec<(String, String)>,
    started_ms: i64,
    pub events: Vec<Event>,
}

impl SimulatedCluster {
    /// Starts a paused testbed. If `start` has a control plane, also creates a running cluster with its pools.
    pub async fn start_with(start: &Start) -> Self {
        let mut timings = Timings::default();
        (timings.deploy, timings.release) = (Duration::from_secs(300), Duration::from_secs(180));
        timings.spread = 0.0;
        let testbed = Testbed::builder()
            .timings(timings)
            .paused(true)
            .healthy(true)
            .machines(90)
            .seed(3)
            .start()
            .await
            .unwrap();
        let region = testbed.region();
        let maas = maas_client::Client::builder(testbed.maas_url())
            .api_key(testbed.maas_api_key().parse().unwrap())
            .build()
            .unwrap();
        let ready = maas_client::MachineFilter::new().status(maas_client::NodeStatus::Ready);
        // MAAS releases machines without power control immediately, so their release could not be observed.
        for machine in maas.machines().list(&ready).await.unwrap() {
            if machine.power_type == "manual" {
                region.allocate(&machine.system_id, "admin", "").unwrap();
            }
        }
        let palette = Client::builder(testbed.palette_url())
            .api_key(testbed.palette_api_key())
            .project(testbed.palette().project_name())
            .no_rate_limits()
            .build()
            .unwrap();
        let mut stage = Self {
            testbed,
            palette,
            uid: String::new(),
            config: String::new(),
            pools: start.sizes().map(|(pool, _)| pool.to_owned()).collect(),
            is_sequential: start.is_sequential,
            machines: BTreeMap::new(),
            machine_counts: BTreeMap::new(),
            templates: BTreeMap::new(),
            failed: Vec::new(),
            started_ms: 0,
            events: Vec::new(),
        };
        stage.reset_history();
        if start.control_plane > 0 {
            stage.create_cluster(&no_change(start)).await;
            stage.run_until_idle().await;
        }
        stage.reset_history();
        stage
    }

    pub async fn create_cluster(&mut self, pools: &PoolChanges) {
        let pools: Vec<NodePoolOptions> = pools
            .iter()
            .map(|(name, target)| self.pool_options(name, target))
            .collect();
        let bed = &self.testbed;
        let maas = MaasCredentials::new(bed.maas_url(), bed.maas_api_key());
        let account = CloudAccountOptions::new("lab", bed.palette_gateway_uid(), maas);
        let account = self
            .palette
            .cloud_accounts()
            .create(&account)
            .await
            .unwrap();
        let cluster = ClusterOptions::new("example", account, "maas")
            .profiles([ProfileOptions::new(self.profile_version_uid("1.0.0"))])
            .update_worker_pools_in_parallel(!self.is_sequential)
            .node_pools(pools);
        self.uid = self.palette.clusters().create(&cluster).await.unwrap();
        let cluster = self.palette.cluster(&self.uid).get().await.unwrap();
        self.config = cluster.cloud_config_uid().unwrap().to_owned();
    }

    /// The uid of a version of the profile.
    pub fn profile_version_uid(&self, version: &str) -> String {
        let versions = self.testbed.palette().profile_versions();
        versions
            .into_iter()
            .find(|(it, _)| it == version)
            .unwrap()
            .1
    }

    /// Builds the node pool options for a target. Every machine meets the constraints of every template.
    pub fn pool_options(&mut self, name: &str, target: &PoolTarget) -> NodePoolOptions {
        let pool = if name == CONTROL_PLANE {
            NodePoolOptions::control_plane_pool("control-plane", target.size, "default")
        } else {
            NodePoolOptions::worker_pool(name, target.size, "default")
        };
        let template = self.templates.entry(name.to_owned()).or_default();
        *template += u32::from(target.replaces_nodes);
        let pool = pool.min_cpu(1).min_memory_mib(1024 + *template);
        match target.strategy {
            Strategy::ExpandFirst => pool.update_strategy(UpdateStrategyType::ExpandFirst),
            Strategy::ContractFirst => pool.update_strategy(UpdateStrategyType::ContractFirst),
            Strategy::Custom {
                max_surge,
                max_unavailable,
            } => pool
                .update_strategy(UpdateStrategyType::Custom)
                .max_surge(max_surge.to_string())
                .max_unavailable(max_unavailable.to_string()),
        }
    }

    /// Updates every pool to its target.
    pub async fn apply_change(&mut self, change: &PoolChanges) {
        for (name, target) in change {
            let pool = self.pool_options(name, target);
            self.replace_pool_config(&pool).await;
        }
    }

    /// Replaces the configuration of a pool.
    pub async fn replace_pool_config(&self, pool: &NodePoolOptions) {
        let handle = self
            .palette
            .cloud_config(&self.config)
            .node_pool(&pool.name);
        handle.update(pool).await.unwrap();
    }

    /// The uid of the machine with this name.
    pub fn machine_uid(&self, name: &str) -> &str {
        let mut machines = self.machines.iter();
        machines.find(|(_, seen)| seen.name == name).unwrap().0
    }

    /// Clears the history, and renumbers the machines from the oldest.
    pub fn reset_history(&mut self) {
        self.machine_counts.clear();
        let mut machines: Vec<&mut ObservedMachine> = self.machines.values_mut().collect();
        machines.sort_by_key(|seen| (seen.name.len(), seen.name.clone()));
        for seen in machines {
            let number = self.machine_counts.entry(seen.pool.clone()).or_default();
            *number += 1;
            seen.name = machine_name(&seen.pool, *number);
        }
        self.started_ms = self.testbed.clock().now_millis();
        self.events.clear();
    }

    /// Advances the clock until the cluster is idle.
    pub async fn run_until_idle(&mut self) {
        let mut idle_at_ms = self.now_ms() + IDLE_AFTER_MS;
        while self.now_ms() < idle_at_ms {
            self.advance_and_record().await;
            let last_ms = self.events.last().map_or(0, |event| event.t_ms);
            idle_at_ms = idle_at_ms.max(last_ms + IDLE_AFTER_MS);
        }
    }

    fn now_ms(&self) -> i64 {
        self.testbed.clock().now_millis() - self.started_ms
    }

    /// Returns the pool, UID and phase of each machine in Palette.
    async fn poll_machines(&self) -> Vec<(String, String, Phase)> {
        let mut all = Vec::new();
        for pool in &self.pools {
            let name = if pool == CONTROL_PLANE {
                "control-plane"
            } else {
                pool
            };
            let handle = self.palette.cloud_config(&self.config).node_pool(name);
            let machines = handle
                .machines(&MachineFilter::default())
                .collect_all()
                .await;
            let mut machines: Vec<_> = machines.unwrap().into_iter().collect();
            machines.sort_by_key(|machine| machine.metadata.creation_timestamp);
            all.extend(machines.into_iter().map(|machine| {
                let what = match machine.status.instance_state {
                    Some(MachineState::Deleting) => Phase::Deleting,
                    Some(MachineState::Failed) => Phase::Failed,
                    Some(MachineState::Running) if machine.status.ready => Phase::Ready,
                    Some(MachineState::Provisioning | MachineState::Provisioned) => {
                        Phase::Deploying
                    }
                    _ => Phase::Created,
                };
                (pool.clone(), machine.metadata.uid, what)
            }));
        }
        all
    }

    /// Advances the clock by one poll interval, and records the machine events.
    pub async fn advance_and_record(&mut self) {
        self.testbed.clock().advance(POLL_INTERVAL).await;
        let machines = self.poll_machines().await;
        let mut events = Vec::new();
        let exists = |uid: &String| machines.iter().any(|(_, known, _)| known == uid);
        let known: Vec<String> = self.machines.keys().cloned().collect();
        for uid in known.into_iter().filter(|uid| !exists(uid)) {
            let seen = self.machines.remove(&uid).unwrap();
            if seen.what == Phase::Failed {
                self.failed.push((seen.pool, seen.name));
            } else {
                events.push((Phase::Gone, seen.pool, seen.name));
            }
        }
        for (pool, uid, what) in machines {
            let seen = self.machines.entry(uid).or_insert_with(|| {
                let failed = self.failed.iter().position(|(known, _)| *known == pool);
                let new_name = || {
                    let number = self.machine_counts.entry(pool.clone()).or_default();
                    *number += 1;
                    events.push((Phase::Created, pool.clone(), machine_name(&pool, *number)));
                    machine_name(&pool, *number)
                };
                let name = failed.map_or_else(new_name, |at| self.failed.remove(at).1);
                let (pool, what) = (pool.clone(), Phase::Created);
                ObservedMachine { pool, name, what }
            });
            if what != seen.what && seen.what != Phase::Failed {
                seen.what = what;
                events.push((what, pool, seen.name.clone()));
            }
        }
        events.sort();
        let t_ms = self.now_ms();
        let event = |(what, pool, machine)| Event {
            t_ms,
            what,
            pool,
            machine,
        };
        self.events.extend(events.into_iter().map(event));
    }
}
