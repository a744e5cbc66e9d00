//! Equal clusters in a region of equal machines, on Tokio's paused clock. The tests and the `sets` benchmark share this
//! file.

use std::time::Duration;

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::{DocumentSet, Driver, SetOptions, WatchOptions};
use maas_client::{CreateResourcePool, MachineUpdate};
use sdk_transport::Clock;
use serde_json::{Value, json};
use testbed::Testbed;

use super::virtual_network::{LATENCY, maas_builder, palette_builder};

pub(crate) struct Fleet {
    pub(crate) testbed: Testbed,
    pub(crate) driver: Driver,
    pub(crate) maas: maas_client::Client,
    pub(crate) palette: palette_client::Client,
}

impl Fleet {
    pub(crate) fn uid(&self, cluster: &str) -> String {
        let mut clusters = self.testbed.palette().clusters().into_iter();
        clusters.find(|other| other.name == cluster).unwrap().uid
    }

    /// Starts a region whose resource pool `fleet` has this many free machines.
    pub(crate) async fn start(machines: usize) -> Self {
        let builder = Testbed::builder().in_process().healthy(true).seed(5);
        let testbed = builder.machines(40 + 4 * machines).start().await.unwrap();
        let timer = testbed.clock();
        let clock = Clock::new(move || timer.now(), tokio::time::sleep);

        let maas = maas_builder(&testbed).api_key(testbed.maas_api_key().parse().unwrap());
        let maas = maas.clock(clock.clone()).build().unwrap();
        let palette = palette_builder(&testbed).api_key(testbed.palette_api_key());
        let palette = palette
            .project(testbed.palette().project_name())
            .no_rate_limits();
        let palette = palette.clock(clock).build().unwrap();
        let driver = Driver::new(maas.clone(), palette.clone())
            .account_credentials(testbed.maas_url(), testbed.maas_api_key())
            .watch(WatchOptions::new().interval(Duration::from_secs(60)));

        let fleet = Self {
            testbed,
            driver,
            maas,
            palette,
        };
        fleet.set_aside(machines).await;
        fleet
    }

    async fn set_aside(&self, count: usize) {
        let resource_pools = self.maas.resource_pools();
        resource_pools
            .create("fleet", &CreateResourcePool::new())
            .await
            .unwrap();

        let mut machines = self.testbed.region().machines();
        machines.retain(|machine| {
            machine.status == "Ready" && machine.architecture.starts_with("amd64")
        });
        machines.retain(|machine| machine.cpu_count >= 4 && machine.memory_mib >= 8192);
        for machine in &machines[..count] {
            let handle = self.maas.machine(&machine.system_id);
            handle
                .update(&MachineUpdate::new().pool("fleet"))
                .await
                .unwrap();
        }
    }

    /// Applies documents as fast as possible.
    pub(crate) async fn create(&self, documents: &[Value]) {
        let options = SetOptions::new().concurrency(100_u32);
        let rare_polls = WatchOptions::new().interval(Duration::from_secs(300));
        self.driver
            .clone()
            .watch(rare_polls)
            .apply_set(&to_set(documents), &options)
            .await
            .unwrap();
    }

    pub(crate) async fn count_requests<T>(&self, work: impl Future<Output = T>) -> usize {
        self.testbed.history().clear();
        work.await;
        self.testbed.history().requests().len()
    }
}

pub(crate) fn to_set(documents: &[Value]) -> DocumentSet {
    let parse = |document: &Value| {
        let file = format!("{}.json", document["name"].as_str().unwrap());
        AnyDocument::parse(&document.to_string(), &file).unwrap()
    };
    DocumentSet::new(documents.iter().map(parse)).unwrap()
}

/// Returns clusters that are named `c0`, `c1` and so on, with one control plane node and this version of `maas-infra`.
pub(crate) fn clusters(count: usize, workers: u32, version: &str) -> Vec<Value> {
    let machines = json!({"resource_pool": "fleet", "min_cpu": 4, "min_memory_mib": 8192});
    let cluster = |number| {
        json!({
            "name": format!("c{number}"), "domain": "lab.test",
            "cluster_profile": {"name": "maas-infra", "version": version},
            "cloud_account": {"name": "maas-lab", "gateway": "maas-gateway"},
            "control_plane": {"size": 1, "machines": machines},
            "workers": [{"name": "workers", "size": workers, "machines": machines}],
        })
    };
    (0..count).map(cluster).collect()
}

pub(crate) fn pools(name: &str, size: u32, series: &str) -> Value {
    let pool = json!({"name": "main", "size": size, "image": format!("ubuntu/{series}"), "machines": {"resource_pool": "fleet"}});
    json!({"name": name, "pools": [pool]})
}

/// Returns the requests of a plan and of a run for each further unchanged cluster.
pub(crate) async fn requests_per_further_cluster() -> [usize; 2] {
    let fleet = Fleet::start(8).await;
    let documents = clusters(4, 1, "1.0.0");
    fleet.create(&documents).await;

    let options = SetOptions::new();
    let mut counts = Vec::new();
    for set in [to_set(&documents[..2]), to_set(&documents)] {
        let plan = async { fleet.driver.preview_set(&set, &options).await.unwrap() };
        let apply = async { fleet.driver.apply_set(&set, &options).await.unwrap() };
        counts.push([
            fleet.count_requests(plan).await,
            fleet.count_requests(apply).await,
        ]);
    }
    [0, 1].map(|command| (counts[1][command] - counts[0][command]).div_ceil(2))
}

/// Returns the longest chain of requests in `status --machines`, `check` and `plan`, for ten unchanged clusters.
pub(crate) async fn requests_in_sequence() -> [u128; 3] {
    async fn count<T>(work: impl Future<Output = Result<T, sdk_transport::Error>>) -> u128 {
        let start = tokio::time::Instant::now();
        work.await.unwrap();
        start.elapsed().as_nanos() / LATENCY.as_nanos()
    }

    let fleet = Fleet::start(22).await;
    let documents = clusters(10, 1, "1.0.0");
    fleet.create(&documents).await;
    let (set, driver) = (to_set(&documents), &fleet.driver);
    [
        count(driver.machine_holders()).await,
        count(driver.check_set(&set)).await,
        count(driver.preview_set(&set, &SetOptions::new())).await,
    ]
}

/// Returns how many more machines MAAS serializes for two up-to-date pools documents once others have deployed ten.
pub(crate) async fn other_peoples_machines_serialized() -> u64 {
    let fleet = Fleet::start(12).await;
    let documents = [pools("a", 1, "jammy"), pools("b", 1, "jammy")];
    fleet.create(&documents).await;

    let region = fleet.testbed.region();
    let measure = async || {
        let before = region.serialized_machines();
        fleet
            .driver
            .apply_set(&to_set(&documents), &SetOptions::new())
            .await
            .unwrap();
        region.serialized_machines() - before
    };

    fleet.create(&[pools("other", 10, "jammy")]).await;
    let beside_others = measure().await;
    for machine in region.machines() {
        if machine
            .annotations
            .values()
            .any(|value| value.starts_with("other/"))
        {
            region.remove(&machine.system_id).unwrap();
        }
    }
    beside_others.saturating_sub(measure().await)
}

/// Upgrades equal clusters. Returns the estimated and the simulated time, in seconds.
pub(crate) async fn upgrade(
    count: usize,
    workers: u32,
    spares: usize,
    options: SetOptions,
) -> [u32; 2] {
    let fleet = Fleet::start(count * (workers as usize + 1) + spares).await;
    fleet.create(&clusters(count, workers, "1.0.0")).await;

    let set = to_set(&clusters(count, workers, "1.1.0"));
    let options = options.approve_repave(true);
    let preview = fleet.driver.preview_set(&set, &options).await.unwrap();
    let outcome = fleet.driver.apply_set(&set, &options).await.unwrap();
    [preview.duration_p50_s, outcome.duration_s]
}

/// Upgrades two clusters, of which the first cannot deploy a node. Returns the error, and the seconds until it came.
pub(crate) async fn upgrade_with_failing_canary() -> (sdk_transport::Error, u32) {
    let fleet = Fleet::start(7).await;
    fleet.create(&clusters(2, 1, "1.0.0")).await;
    fleet.testbed.palette().inject(
        &fleet.uid("c0"),
        testbed::palette::Trouble::FailedDeployments,
        1_000_000,
    );

    let start = fleet.maas.clock().now();
    let options = SetOptions::new().approve_repave(true).fail_fast(true);
    let result = fleet
        .driver
        .apply_set(&to_set(&clusters(2, 1, "1.1.0")), &options)
        .await;
    (
        result.unwrap_err(),
        fleet
            .maas
            .clock()
            .since(start)
            .as_secs()
            .try_into()
            .unwrap(),
    )
}

impl Fleet {
    /// Returns how many machines MAAS serializes during the work.
    async fn count_listed<T>(&self, work: impl Future<Output = T>) -> u64 {
        let before = self.testbed.region().serialized_machines();
        work.await;
        self.testbed.region().serialized_machines() - before
    }
}

/// Returns the machines that an unchanged `apply` lists, for clusters of two nodes in one resource pool.
pub(crate) async fn unchanged_apply_load(count: usize) -> u64 {
    let fleet = Fleet::start(2 * count + 8).await;
    let documents = clusters(count, 1, "1.0.0");
    fleet.create(&documents).await;
    fleet.count_listed(fleet.create(&documents)).await
}

/// Returns the machines that the upgrade of one cluster lists, until it ends or `limit` has passed.
pub(crate) async fn upgrade_load(workers: u32, interval: Option<Duration>, limit: Duration) -> u64 {
    let fleet = Fleet::start(workers as usize + 3).await;
    fleet.create(&clusters(1, workers, "1.0.0")).await;

    let watch = interval.map_or_else(WatchOptions::new, |it| WatchOptions::new().interval(it));
    let driver = fleet.driver.clone().watch(watch);
    let set = to_set(&clusters(1, workers, "1.1.0"));
    let options = SetOptions::new().approve_repave(true);
    let upgrade = async { driver.apply_set(&set, &options).await.unwrap() };
    fleet
        .count_listed(tokio::time::timeout(limit, upgrade))
        .await
}
