//! Counts the requests of long operations. The benchmark `cluster_waits` prints the same figures that the tests limit.

use std::time::Duration;

use lifecycle_core::Version;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument};
use lifecycle_driver::document::read_cluster;
use lifecycle_driver::{ApplyOptions, Driver, Operation, WatchOptions};
use serde_json::json;
use testbed::Testbed;

use super::simulated_time::{maas_client, palette_driver};

#[derive(Debug)]
pub(crate) struct Load {
    pub(crate) requests: usize,
    pub(crate) duration: Duration,
    /// The longest time between two polls of the machines, which limits how late a change is reported.
    pub(crate) longest_gap: Duration,
}

/// A simulator with its default timings, and a driver for it.
pub(crate) struct Lab {
    pub(crate) testbed: Testbed,
    pub(crate) driver: Driver,
}

pub(crate) fn example() -> ClusterDocument {
    read_cluster(include_str!("../../../../examples/cluster.yaml"))
        .unwrap()
        .0
}

pub(crate) fn upgraded_example() -> ClusterDocument {
    let mut document = example();
    document.cluster_profile.as_mut().unwrap().version = Some("1.1.0".to_owned());
    document.kubernetes_version = Some(Version::new(1, 33, 4));
    document
}

pub(crate) async fn measure(testbed: &Testbed, work: impl Future<Output = ()>) -> Load {
    testbed.history().clear();
    let start = testbed.clock().now();
    work.await;

    let requests = testbed.history().requests();
    let polls = requests
        .iter()
        .filter(|request| request.path.trim_end_matches('/').ends_with("/machines"));
    let gaps = polls
        .clone()
        .zip(polls.skip(1))
        .map(|(poll, next)| next.sim_ms.abs_diff(poll.sim_ms));
    Load {
        requests: requests.len(),
        duration: testbed.clock().now().duration_since(start).unsigned_abs(),
        longest_gap: Duration::from_millis(gaps.max().unwrap()),
    }
}

impl Lab {
    pub(crate) async fn start(options: WatchOptions) -> Self {
        let testbed = Testbed::builder()
            .paused(true)
            .healthy(true)
            .start()
            .await
            .unwrap();
        let driver = palette_driver(&testbed).watch(options);
        Self { testbed, driver }
    }

    async fn run<T: Send + 'static>(&self, operation: Operation<T>) -> Load {
        measure(&self.testbed, async { drop(operation.await.unwrap()) }).await
    }

    pub(crate) async fn apply(&self, document: &ClusterDocument) -> Load {
        self.run(
            self.driver
                .apply(document, &ApplyOptions::new().approve_repave(true)),
        )
        .await
    }

    /// Creates and upgrades the example cluster, and deletes it in a region that erases disks.
    pub(crate) async fn cluster_loads(&self) -> [Load; 3] {
        let creation = self.apply(&example()).await;
        let upgrade = self.apply(&upgraded_example()).await;
        self.erase_on_release().await;
        [
            creation,
            upgrade,
            self.run(self.driver.delete("edge-lab")).await,
        ]
    }

    /// Does the same with a gateway of three nodes.
    pub(crate) async fn gateway_loads(&self) -> [Load; 3] {
        let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 65});
        let gateway =
            json!({"name": "north", "domain": "lab.test", "size": 3, "machines": machines});
        let gateway: GatewayDocument = serde_json::from_value(gateway).unwrap();
        let folder = tempfile::tempdir().unwrap();
        let driver = self
            .driver
            .clone()
            .gateway_manifest(folder.path().join("manifest.yaml"));
        let options = ApplyOptions::new().approve_repave(true);

        let creation = self.run(driver.apply(&gateway, &options)).await;
        self.testbed.palette().offer_gateway_upgrade();
        let upgrade = self.run(driver.upgrade_gateway("north", &options)).await;
        self.erase_on_release().await;
        [
            creation,
            upgrade,
            self.run(driver.delete_gateway("north")).await,
        ]
    }

    async fn erase_on_release(&self) {
        let settings = maas_client(&self.testbed).configuration();
        settings
            .set("enable_disk_erasing_on_release", json!(true))
            .await
            .unwrap();
    }
}
