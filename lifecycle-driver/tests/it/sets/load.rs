//! The load on MAAS grows with the change, and not with the fleet. The benchmark `sets` has the large sizes.

use std::time::Duration;

use lifecycle_driver::{PLAN_CHANGED, SetOptions, WatchOptions};
use maas_client::{MachineFilter, MachineUpdate, NodeStatus};
use serde_json::json;

use super::log::{Log, error_codes};
use crate::support::fleet::{
    Fleet, clusters, requests_in_sequence, to_set, unchanged_apply_load, upgrade_load,
};
use crate::support::profiles_fixture::call;
use crate::support::request_history::write_summaries;

#[tokio::test(start_paused = true)]
async fn unchanged_clusters_share_one_list_of_their_resource_pool() {
    let few = Box::pin(unchanged_apply_load(3)).await;
    let many = Box::pin(unchanged_apply_load(9)).await;
    assert!(many - few <= 6 * 15, "{few}, {many}");
}

#[tokio::test(start_paused = true)]
async fn ten_clusters_are_read_at_once() {
    let chains = Box::pin(requests_in_sequence()).await;
    assert!(chains.iter().all(|chain| *chain <= 25), "{chains:?}");
}

#[tokio::test(start_paused = true)]
async fn unchanged_cluster_has_the_same_plan_and_check_in_a_set_as_alone() {
    for spares in [0, 2] {
        let fleet = Fleet::start(4 + spares).await;
        let mut documents = clusters(2, 1, "1.0.0");
        documents[1]["workers"][0]["on_no_spare"] = json!("refuse");
        fleet.create(&documents).await;

        let describe = async |documents| {
            let (set, options) = (to_set(documents), SetOptions::new());
            let plans = fleet.driver.preview_set(&set, &options).await.unwrap();
            let checks = fleet.driver.check_set(&set).await.unwrap();
            let plans = plans.documents.into_iter().map(|it| it.cluster.unwrap());
            let pairs = plans.zip(&checks.documents);
            Vec::from_iter(pairs.map(|(plan, check)| format!("{plan}\n{}", check.preflight)))
        };
        let alone = [
            describe(&documents[..1]).await,
            describe(&documents[1..]).await,
        ];
        assert_eq!(describe(&documents).await, alone.concat(), "{spares}");
    }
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
    let longest_default_interval = WatchOptions::new().interval(Duration::from_secs(50));
    let driver = fleet.driver.clone().watch(longest_default_interval);
    let mut upgrade = driver.apply_set(&to_set(&clusters(1, 13, "1.1.0")), &options);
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
    let delay = fleet.maas.clock().since(start);
    assert!(delay <= Duration::from_secs(60), "{delay:?}");
}

#[tokio::test(start_paused = true)]
async fn changed_cluster_does_not_rely_on_the_shared_list() {
    let fleet = Fleet::start(5).await;
    let mut documents = clusters(2, 1, "1.0.0");
    fleet.create(&documents).await;
    documents[1]["workers"][0]["size"] = json!(2);
    let mut run = fleet
        .driver
        .apply_set(&to_set(&documents), &SetOptions::new());
    Log::read(&mut run, Some("c1.json")).await;

    // MAAS logs no event for this change.
    let free = MachineFilter::new()
        .pool(["fleet"])
        .status([NodeStatus::Ready]);
    for spare in &fleet.maas.machines().list(&free).await.unwrap() {
        let moved = MachineUpdate::new().pool("default");
        fleet.maas.machine(spare).update(&moved).await.unwrap();
    }
    fleet.testbed.history().clear();

    assert_eq!(error_codes(&run.await.unwrap_err()), ["ok", "E_CAPACITY"]);
    assert_eq!(write_summaries(&fleet.testbed), [""; 0]);
}

#[tokio::test(start_paused = true)]
async fn routine_recheck_reads_all_machines_only_if_it_finds_a_change() {
    const WORKERS: u32 = 11;
    const WAIT: Duration = Duration::from_secs(20 * 60);
    let fleet = Fleet::start(14).await;
    fleet.create(&clusters(1, WORKERS, "1.0.0")).await;
    let complete_reads = || {
        let requests = fleet.testbed.history().requests().into_iter();
        requests
            .filter(|request| request.query.matches("hostname=").count() > WORKERS as usize)
            .count()
    };

    let mut documents = clusters(1, WORKERS, "1.1.0");
    documents[0]["time_zone"] = json!("Europe/Berlin");
    let options = SetOptions::new().approve_repave(true);
    let mut upgrade = fleet.driver.apply_set(&to_set(&documents), &options);
    Log::read(&mut upgrade, Some("Deployed")).await;
    fleet.testbed.history().clear();
    assert!(
        tokio::time::timeout(WAIT, Log::read(&mut upgrade, None))
            .await
            .is_err()
    );
    assert_eq!(complete_reads(), 0);

    let path = format!(
        "/v1/spectroclusters/{}/clusterConfig/timezone",
        fleet.uid("c0")
    );
    call(&fleet.palette, "PATCH", &path, json!({"timezone": "UTC"})).await;
    assert_eq!(error_codes(&upgrade.await.unwrap_err()), [PLAN_CHANGED]);
    // The routine recheck finds the change, and the next recheck confirms it.
    assert_eq!(complete_reads(), 2);
}
