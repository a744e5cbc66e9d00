//! The load on MAAS grows with the change, and not with the fleet. The benchmark `sets` has the large sizes.

use std::time::Duration;

use lifecycle_driver::SetOptions;

use super::log::Log;
use crate::support::fleet::{Fleet, clusters, to_set, unchanged_apply_load, upgrade_load};

#[tokio::test(start_paused = true)]
async fn unchanged_clusters_share_one_list_of_their_resource_pool() {
    let few = Box::pin(unchanged_apply_load(3)).await;
    let many = Box::pin(unchanged_apply_load(9)).await;
    assert!(many - few <= 6 * 15, "{few}, {many}");
}

#[tokio::test(start_paused = true)]
async fn upgrade_of_twice_the_workers_lists_about_twice_the_machines() {
    let (interval, limit) = (Some(Duration::from_secs(120)), Duration::from_secs(86_400));
    let few = Box::pin(upgrade_load(10, interval, limit)).await;
    let many = Box::pin(upgrade_load(20, interval, limit)).await;
    assert!(many * 10 <= few * 25, "{few}, {many}");
}

#[tokio::test(start_paused = true)]
async fn large_cluster_reports_a_change_of_a_resting_machine_at_the_next_poll() {
    let fleet = Fleet::start(16).await;
    fleet.create(&clusters(1, 13, "1.0.0")).await;
    let status = fleet.driver.status("c0").await.unwrap();

    let options = SetOptions::new().approve_repave(true);
    let mut upgrade = fleet
        .driver
        .apply_set(&to_set(&clusters(1, 13, "1.1.0")), &options);
    Log::read(&mut upgrade, Some("Deployed")).await;
    let worker = status.pool("workers").last().unwrap();
    fleet
        .maas
        .machine(&worker.name)
        .mark_broken(None)
        .await
        .unwrap();

    let start = fleet.maas.clock().now();
    Log::read(&mut upgrade, Some("Broken")).await;
    assert!(fleet.maas.clock().since(start) <= Duration::from_secs(65));
}
