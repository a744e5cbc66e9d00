//! The plan for a pool in several zones has the peak and the minimum that the real controllers reach.

use std::time::Duration;

use lifecycle_core::Strategy;
use lifecycle_driver::ApplyOptions;
use serde_json::Value;

use crate::support::real_management_cluster::RealManagementCluster;
use crate::support::sample_documents::small_cluster_api_cluster;

const WORKERS: &str = "/apis/cluster.x-k8s.io/v1beta2/namespaces/zones/machines?labelSelector=cluster.x-k8s.io/deployment-name";

fn is_available(machine: &&Value) -> bool {
    machine["metadata"]["deletionTimestamp"].is_null() && machine["status"]["nodeRef"].is_object()
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn zones_are_updated_in_parallel_by_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let driver = management.driver("zones");
    let approved = ApplyOptions::new().approve_repave(true);
    let mut document = small_cluster_api_cluster("spread", 3);
    document.workers[0].machines.availability_zones =
        ["default", "zone-a", "zone-b"].map(str::to_owned).to_vec();
    driver.apply(&document, &approved).await.unwrap();
    for (strategy, expected) in [
        (Strategy::ContractFirst, (3, 0)),
        (Strategy::ExpandFirst, (6, 3)),
    ] {
        document.workers[0].rolling_update = strategy;
        document.workers[0].machines.min_cpu -= 1;
        let preview = driver.preview(&document).await.unwrap();
        let planned = preview
            .plan
            .pools
            .iter()
            .find(|it| it.name == "workers")
            .unwrap_or_else(|| panic!("{preview}"));
        assert_eq!(
            (
                planned.peak_machines as usize,
                planned.min_available as usize
            ),
            expected,
            "{preview}"
        );
        let (mut peak, mut least) = (3, 3);
        let sample = async {
            loop {
                let list = management.call("GET", WORKERS, None).await;
                let machines = list["items"].as_array().unwrap();
                peak = peak.max(machines.len());
                least = least.min(machines.iter().filter(is_available).count());
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
        };
        tokio::select! {
            applied = driver.apply(&document, &approved) => drop(applied.unwrap()),
            () = sample => {}
        }
        assert_eq!((peak, least), expected, "{strategy:?}");
    }
}
