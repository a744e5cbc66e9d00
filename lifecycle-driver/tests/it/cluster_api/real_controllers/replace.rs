//! Replacing chosen nodes, against Cluster API's real controllers.

use std::collections::BTreeSet;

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
