//! The load on MAAS depends on what an operation changes, and not on the size of the region.

use std::time::Duration;

use lifecycle_core::MachineSet;

use crate::support::region_load::{
    cluster_creation_load, complete_pool_load, idle_watch_load, large_pool, rollout_load,
    start_with_pool,
};
use crate::support::simulated_time::run_until;

#[tokio::test]
async fn idle_watch_costs_the_same_in_any_region() {
    let (small, large) = (idle_watch_load(50).await, idle_watch_load(300).await);
    assert!(large <= small && small <= 400, "{small}, {large}");
}

#[tokio::test]
async fn command_searches_the_region_at_most_once() {
    let (small, few) = complete_pool_load(50).await;
    let (large, many) = complete_pool_load(300).await;
    for (small, large) in small.into_iter().zip(large) {
        assert!(
            large < small + 2 * (many - few),
            "{small} for {few}, {large} for {many}"
        );
    }
}

#[tokio::test]
async fn rollout_reads_the_whole_pool_at_most_every_ten_minutes() {
    let (small, large) = (rollout_load(40).await, rollout_load(80).await);
    assert!(large <= small + 6 * 40, "{small}, {large}");
}

#[tokio::test]
async fn cluster_creation_lists_its_resource_pools_at_most_three_times() {
    let (load, involved) = cluster_creation_load(500).await;
    assert!(load <= 3 * involved, "{load} for {involved} machines");
}

#[tokio::test]
async fn large_rollout_respects_maintenance_that_begins_between_complete_reads() {
    let (testbed, driver) = start_with_pool(160, 40).await;
    let mut document = large_pool(40, "noble");
    document.pools[0].max_parallel = 4;
    let members = driver.status("lab").await.unwrap().nodes;
    let mut rollout = driver.apply(&document);
    run_until(&testbed, &mut rollout, Duration::from_secs(180), || false).await;
    for member in &members {
        driver
            .begin_maintenance(&MachineSet::Machine(member.name.clone()))
            .await
            .unwrap();
    }
    run_until(&testbed, &mut rollout, Duration::from_secs(3600), || false).await;
    let releases = testbed
        .history()
        .requests()
        .into_iter()
        .filter(|it| it.query == "op=release");
    assert_eq!(
        releases
            .filter(|request| members.iter().any(|it| request.path.contains(&it.uid)))
            .count(),
        0
    );
}
