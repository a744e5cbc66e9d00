//! Repairs that NVSentinel's node labels request, against Cluster API's real controllers.

use std::time::{Duration, Instant};

use lifecycle_core::spec::Repair;
use lifecycle_driver::ApplyOptions;
use lifecycle_driver::pools::RepairOptions;
use serde_json::{Value, json};

use crate::support::real_management_cluster::RealManagementCluster;
use crate::support::sample_documents::small_cluster_api_cluster;

/// Maximum real time for one repair.
const REPAIR_TIMEOUT: Duration = Duration::from_secs(180);

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn node_labels_trigger_restart_and_replacement_with_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let driver = management.driver("lab");
    let wanted = small_cluster_api_cluster("repaired", 1);
    let applied = driver.apply(&wanted, &ApplyOptions::new()).await.unwrap();
    let mut nodes = applied.look.nodes.iter();
    let name = &nodes
        .find(|node| node.pool != "control-plane")
        .unwrap()
        .name;
    let path = format!("/api/v1/nodes/{name}");
    let of_cluster = async |method: &str, path: &str, body: Option<Value>| {
        management
            .call_cluster(Some("lab-repaired"), method, path, body)
            .await
    };
    let label = async |key: &str| {
        let labels = json!({key: "requested-by-nvsentinel"});
        let change = json!({"metadata": {"labels": labels}});
        of_cluster("PATCH", &path, Some(change)).await;
    };
    let mut options = RepairOptions::new().allowed(Repair::new().power_cycle_after_s(1_000_000));
    options.watch = true;
    let mut repair = driver.workers("repaired").repair(&options);
    let mut log = String::new();

    let before = of_cluster("GET", &path, None).await["status"]["nodeInfo"]["bootID"].clone();
    label("nke.nvidia.com/reboot").await;
    let began = Instant::now();
    loop {
        let node = of_cluster("GET", &path, None).await;
        if node["metadata"]["labels"]["nke.nvidia.com/reboot"].is_null() {
            assert_ne!(node["status"]["nodeInfo"]["bootID"], before, "{log}");
            break;
        }
        assert!(began.elapsed() < REPAIR_TIMEOUT, "{log}: {node}");
        tokio::select! {
            Some(event) = repair.next() => log.push_str(&format!("{event}\n")),
            () = tokio::time::sleep(Duration::from_millis(300)) => {}
        }
    }

    label("nke.nvidia.com/terminate").await;
    let region = management.testbed.region();
    let began = Instant::now();
    loop {
        let machine = region.machine_named(name).unwrap();
        if machine.status == "Broken" && !machine.pool.starts_with("palette-maas-repairs_") {
            break;
        }
        assert!(began.elapsed() < REPAIR_TIMEOUT, "{log}: {machine:?}");
        tokio::select! {
            Some(event) = repair.next() => log.push_str(&format!("{event}\n")),
            () = tokio::time::sleep(Duration::from_millis(300)) => {}
        }
    }
    drop(repair);
    println!("{log}");
    // The machine has been replaced, and the cluster is up to date.
    let applied = driver.apply(&wanted, &ApplyOptions::new()).await.unwrap();
    assert!(
        applied.look.nodes.iter().all(|node| node.name != *name),
        "{applied}"
    );
    driver.delete("repaired").await.unwrap();
}
