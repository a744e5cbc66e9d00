//! The load on MAAS depends on what an operation changes, and not on the size of the region.

use std::time::Duration;

use lifecycle_core::MachineSet;
use lifecycle_driver::PoolDriver;

use crate::support::region_load::{
    cluster_creation_load, complete_pool_load, idle_watch_load, large_pool, rollout_load,
    start_with_pool,
};
use crate::support::simulated_time::{maas_client, run_until};

#[tokio::test]
async fn idle_watch_costs_the_same_in_any_region() {
    let (small, large) = (idle_watch_load(50).await, idle_watch_load(300).await);
    assert!(large <= small && small <= 400, "{small}, {large}");
}

#[tokio::test]
async fn only_a_change_of_members_searches_the_region_and_only_once() {
    let (small, few) = complete_pool_load(50).await;
    let (large, many) = complete_pool_load(300).await;
    for ((command, small), (_, large)) in small.into_iter().zip(large) {
        // The number of polls varies a little, so round to whole searches.
        let searches = (large + (many - few) / 2 - small) / (many - few);
        assert_eq!(
            searches,
            u64::from(command == "delete"),
            "{command}: {small} for {few}, {large} for {many}"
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

#[tokio::test]
async fn member_without_its_agent_name_is_found_whatever_the_member_list_says() {
    for lost in 0..2 {
        for list in ["current", "deleted", "incomplete"] {
            let (testbed, driver) = start_with_pool(50, 2).await;
            let (maas, members) = (
                maas_client(&testbed),
                driver.status("lab").await.unwrap().nodes,
            );
            for member in members.iter().filter(|_| list != "current") {
                let value = if list == "deleted" { "" } else { &member.uid };
                let annotations = [("palette-maas.members".to_owned(), value.to_owned())].into();
                maas.machine(&member.uid)
                    .set_workload_annotations(&annotations)
                    .await
                    .unwrap();
            }

            let machine = maas.machine(&members[lost].uid);
            machine.mark_broken(None).await.unwrap();
            machine.mark_fixed(None).await.unwrap();

            let new_driver = || PoolDriver::new(maas_client(&testbed));
            if list != "incomplete" {
                assert_eq!(
                    new_driver().status("lab").await.unwrap().nodes.len(),
                    2,
                    "{lost}, {list}"
                );
            }
            let plan = new_driver().preview(&large_pool(2, "jammy")).await.unwrap();
            assert!(plan.agreement.unwrap().taken.is_empty(), "{lost}, {list}");
            assert_eq!(
                new_driver().delete("lab").await.unwrap().machines.len(),
                2,
                "{lost}, {list}"
            );
        }
    }
}
