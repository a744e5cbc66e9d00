//! Replacing chosen nodes, against Cluster API's real controllers.

use std::collections::BTreeSet;
use std::time::{Duration, Instant};

use lifecycle_driver::{ApplyOptions, ReplaceOptions};

use crate::support::event_collection::run_with_events;
use crate::support::real_management_cluster::RealManagementCluster;
use crate::support::sample_documents::small_cluster_api_cluster;

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn worker_and_control_plane_node_are_replaced_by_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let driver = management.driver("lab");
    let mut wanted = small_cluster_api_cluster("replaced", 2);
    wanted.control_plane.size = 3;
    let before = driver
        .apply(&wanted, &ApplyOptions::new())
        .await
        .unwrap()
        .look
        .nodes;

    let member = before
        .iter()
        .find(|node| node.pool == "control-plane")
        .unwrap();
    let worker = before
        .iter()
        .find(|node| node.pool != "control-plane")
        .unwrap();
    let options = ReplaceOptions::new()
        .nodes([&worker.name, &member.name])
        .approve_repave(true);
    let (replaced, events) = run_with_events(driver.replace("replaced", &options)).await;
    let replaced = replaced.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(replaced.replaced, [&*member.name, &*worker.name]);

    let after = driver.nodes("replaced").await.unwrap();
    assert!(
        after.len() == before.len() && after.iter().all(|node| node.ready),
        "{after:#?}"
    );
    let gone = before
        .iter()
        .filter(|old| after.iter().all(|node| node.uid != old.uid));
    let gone: BTreeSet<_> = gone.map(|node| &node.uid).collect();
    assert_eq!(gone, BTreeSet::from([&member.uid, &worker.uid]));
}

/// Waits until Cluster API no longer reports the etcd pod of a node as healthy.
async fn wait_until_noticed(management: &RealManagementCluster, node: &str) {
    let (path, began) = ("/apis/cluster.x-k8s.io/v1beta2/machines", Instant::now());
    loop {
        let machines = management.call("GET", path, None).await;
        let mut statuses = machines["items"]
            .as_array()
            .unwrap()
            .iter()
            .map(|it| &it["status"]);
        let status = statuses.find(|it| it["nodeRef"]["name"] == node).unwrap();
        let mut conditions = status["conditions"].as_array().unwrap().iter();
        if conditions.any(|it| it["type"] == "EtcdPodHealthy" && it["status"] != "True") {
            return;
        }
        assert!(began.elapsed() < Duration::from_secs(180), "{status}");
        tokio::time::sleep(Duration::from_secs(1)).await;
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 4)]
#[ignore = "needs the programs that `make cluster-api` builds"]
async fn only_the_faulty_member_is_replaced_with_the_real_controllers() {
    let management = RealManagementCluster::start().await;
    let driver = management.driver("lab");
    let mut wanted = small_cluster_api_cluster("faulty", 1);
    wanted.control_plane.size = 3;
    driver.apply(&wanted, &ApplyOptions::new()).await.unwrap();
    let members = async || {
        let mut nodes = driver.nodes("faulty").await.unwrap();
        nodes.retain(|node| node.pool == "control-plane");
        nodes
    };
    let named = |name: &str| ReplaceOptions::new().nodes([name]).approve_repave(true);

    for part in ["etcd", "node"] {
        let before = members().await;
        let (faulty, healthy) = (&before[0], &before[1]);
        management.fail(part, "lab-faulty", &faulty.name).await;
        // Cluster API watches nodes. It would notice the crashed pod only at its next resync.
        if part == "node" {
            wait_until_noticed(&management, &faulty.name).await;
        }

        let refused = driver.replace("faulty", &named(&healthy.name)).await;
        let refusal = refused.unwrap_err().to_string();
        assert!(
            refusal.contains("another member is dead"),
            "{part}: {refusal}"
        );

        let (replaced, events) =
            run_with_events(driver.replace("faulty", &named(&faulty.name))).await;
        replaced.unwrap_or_else(|error| panic!("{part}: {error}: {events:#?}"));
        let after = members().await;
        assert!(
            after.len() == 3 && after.iter().all(|it| it.ready),
            "{after:#?}"
        );
        let mut gone = before.iter().map(|it| &it.uid).collect::<Vec<_>>();
        gone.retain(|uid| after.iter().all(|it| it.uid != **uid));
        assert_eq!(gone, [&faulty.uid]);
    }
}
