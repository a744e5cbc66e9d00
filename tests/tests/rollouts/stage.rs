//! A cluster of the simulated Palette, whose machines are watched as a user can: through Palette's API.

use std::{collections::BTreeMap, time::Duration};

use lifecycle_core::Strategy;
use palette_client::{
    Client, CloudAccountOptions, ClusterOptions, MaasCredentials, MachineFilter, MachineState,
    NodePoolOptions, ProfileOptions, UpdateStrategyType,
};
use testbed::{Testbed, maas::Timings};

use crate::change::{Change, Target, none};
use crate::recording::{CONTROL_PLANE, Event, Start, What, name};

/// How often machines are looked at: nothing that happens to one takes less.
const STEP: Duration = Duration::from_secs(50);
/// Palette may pick up one change a poll later than another. All other events are further apart.
pub const APART_MS: i64 = 101_000;
/// Nothing lasts longer, so that a cluster in which nothing happened for so long is at rest.
const REST_MS: i64 = 600_000;

/// A machine as it was last seen.
struct Seen {
    pool: String,
    name: String,
    what: What,
}

pub struct Stage {
    pub testbed: Testbed,
    pub palette: Client,
    pub uid: String,
    pub config: String,
    pools: Vec<String>,
    machines: BTreeMap<String, Seen>,
    numbers: BTreeMap<String, u32>,
    /// How often the template of each pool has changed.
    templates: BTreeMap<String, u32>,
    /// Machines whose deployment failed and that went, by pool: to Cluster API the next ones are the same Machines.
    failed: Vec<(String, String)>,
    began_ms: i64,
    pub events: Vec<Event>,
}

impl Stage {
    /// Servers whose clock stands still, and a cluster that runs with these pools; without machines it is yet to be created.
    pub async fn set(start: &Start) -> Self {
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
            machines: BTreeMap::new(),
            numbers: BTreeMap::new(),
            templates: BTreeMap::new(),
            failed: Vec::new(),
            began_ms: 0,
            events: Vec::new(),
        };
        stage.begin();
        if start.control_plane > 0 {
            stage.create(&none(start)).await;
            stage.play().await;
        }
        stage.begin();
        stage
    }

    pub async fn create(&mut self, pools: &Change) {
        let pools: Vec<NodePoolOptions> = pools
            .iter()
            .map(|(name, target)| self.pool(name, target))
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
            .profiles([ProfileOptions::new(self.profile("1.0.0"))])
            .node_pools(pools);
        self.uid = self.palette.clusters().create(&cluster).await.unwrap();
        let cluster = self.palette.cluster(&self.uid).get().await.unwrap();
        self.config = cluster.cloud_config_uid().unwrap().to_owned();
    }

    /// The uid of a version of the profile.
    pub fn profile(&self, version: &str) -> String {
        let versions = self.testbed.palette().profile_versions();
        versions
            .into_iter()
            .find(|(it, _)| it == version)
            .unwrap()
            .1
    }

    /// A pool as it is to be. Every machine fits every template.
    pub fn pool(&mut self, name: &str, target: &Target) -> NodePoolOptions {
        let pool = if name == CONTROL_PLANE {
            NodePoolOptions::control_plane_pool("control-plane", target.size, "default")
        } else {
            NodePoolOptions::worker_pool(name, target.size, "default")
        };
        let template = self.templates.entry(name.to_owned()).or_default();
        *template += u32::from(target.is_rolled);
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

    /// Replaces the description of every pool.
    pub async fn change(&mut self, change: &Change) {
        for (name, target) in change {
            let pool = self.pool(name, target);
            self.update(&pool).await;
        }
    }

    /// Replaces the description of a pool.
    pub async fn update(&self, pool: &NodePoolOptions) {
        let handle = self
            .palette
            .cloud_config(&self.config)
            .node_pool(&pool.name);
        handle.update(pool).await.unwrap();
    }

    /// The uid of the machine with this name.
    pub fn machine(&self, name: &str) -> &str {
        let mut machines = self.machines.iter();
        machines.find(|(_, seen)| seen.name == name).unwrap().0
    }

    /// Clears the history, and renumbers the machines from the oldest.
    pub fn begin(&mut self) {
        self.numbers.clear();
        let mut machines: Vec<&mut Seen> = self.machines.values_mut().collect();
        machines.sort_by_key(|seen| (seen.name.len(), seen.name.clone()));
        for seen in machines {
            let number = self.numbers.entry(seen.pool.clone()).or_default();
            *number += 1;
            seen.name = name(&seen.pool, *number);
        }
        self.began_ms = self.testbed.clock().now_millis();
        self.events.clear();
    }

    /// Lets time pass until nothing happens any more.
    pub async fn play(&mut self) {
        let mut rests_ms = self.now_ms() + REST_MS;
        while self.now_ms() < rests_ms {
            self.step().await;
            let last_ms = self.events.last().map_or(0, |event| event.t_ms);
            rests_ms = rests_ms.max(last_ms + REST_MS);
        }
    }

    fn now_ms(&self) -> i64 {
        self.testbed.clock().now_millis() - self.began_ms
    }

    /// What Palette shows of the machines: pool, uid, and what has become of each.
    async fn look(&self) -> Vec<(String, String, What)> {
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
                    Some(MachineState::Deleting) => What::Deleting,
                    Some(MachineState::Failed) => What::Failed,
                    Some(MachineState::Running) if machine.status.ready => What::Ready,
                    Some(MachineState::Provisioning | MachineState::Provisioned) => What::Deploying,
                    _ => What::Created,
                };
                (pool.clone(), machine.metadata.uid, what)
            }));
        }
        all
    }

    /// Lets a little time pass, and writes down what has happened to machines.
    pub async fn step(&mut self) {
        self.testbed.clock().advance(STEP).await;
        let machines = self.look().await;
        let mut events = Vec::new();
        let is_there = |uid: &String| machines.iter().any(|(_, known, _)| known == uid);
        let known: Vec<String> = self.machines.keys().cloned().collect();
        for uid in known.into_iter().filter(|uid| !is_there(uid)) {
            let seen = self.machines.remove(&uid).unwrap();
            if seen.what == What::Failed {
                self.failed.push((seen.pool, seen.name));
            } else {
                events.push((What::Gone, seen.pool, seen.name));
            }
        }
        for (pool, uid, what) in machines {
            let seen = self.machines.entry(uid).or_insert_with(|| {
                let failed = self.failed.iter().position(|(known, _)| *known == pool);
                let new_name = || {
                    let number = self.numbers.entry(pool.clone()).or_default();
                    *number += 1;
                    events.push((What::Created, pool.clone(), name(&pool, *number)));
                    name(&pool, *number)
                };
                let name = failed.map_or_else(new_name, |at| self.failed.remove(at).1);
                let (pool, what) = (pool.clone(), What::Created);
                Seen { pool, name, what }
            });
            if what != seen.what && seen.what != What::Failed {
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
