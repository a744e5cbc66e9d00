//! Documents that run side by side, stop at a failure, or wait for each other's machines.

use std::time::Duration;

use lifecycle_driver::{NOT_STARTED, SetOptions, Unfinished};
use serde_json::json;
use testbed::palette::Trouble;

use super::log::{Log, apply, concurrent, error_codes, run, staged};
use crate::support::fleet::{self, Fleet, clusters, pools, to_set};
use crate::support::profiles_fixture::assert_contains;

async fn erase_released_machines(fleet: &Fleet) {
    let configuration = fleet.maas.configuration();
    configuration
        .set("enable_disk_erasing_on_release", json!(true))
        .await
        .unwrap();
}

#[tokio::test(start_paused = true)]
async fn only_as_many_updates_overlap_as_there_are_spares() {
    let fleet = Fleet::start(8).await;
    let documents = |series| ["a", "b", "c"].map(|name| pools(name, 2, series));
    fleet.create(&documents("jammy")).await;

    let log = apply(&fleet, &documents("noble"), &concurrent()).await;
    assert!(log.overlaps("a", "b"), "{}", log.text());
    assert!(
        !log.overlaps("a", "c") || !log.overlaps("b", "c"),
        "{}",
        log.text()
    );
    assert_contains(
        log.text(),
        &["[c] waiting for machines for pool \"main\" of \"c\""],
    );
}

#[tokio::test(start_paused = true)]
async fn same_machine_update_does_not_overlap_a_cluster() {
    let fleet = Fleet::start(8).await;
    let documents = |version, series| {
        let mut store = pools("store", 1, series);
        store["pools"][0]["same_machine"] = json!(true);
        store["pools"][0]["rolling_update"] = json!("contract_first");
        [
            clusters(1, 1, version),
            vec![store, pools("web", 1, series)],
        ]
        .concat()
    };
    fleet.create(&documents("1.0.0", "jammy")).await;

    let log = apply(&fleet, &documents("1.1.0", "noble"), &concurrent()).await;
    assert!(
        !log.overlaps("c0", "store") && !log.overlaps("store", "web"),
        "{}",
        log.text()
    );
}

#[tokio::test(start_paused = true)]
async fn clusters_wait_only_for_the_creation_of_their_common_cloud_account() {
    let fleet = Fleet::start(6).await;
    let mut documents = clusters(3, 1, "1.0.0");
    for cluster in &mut documents {
        cluster["cloud_account"]["name"] = json!("common");
    }

    let log = apply(&fleet, &documents, &concurrent()).await;
    assert!(
        !log.overlaps("c0", "c1") && log.overlaps("c1", "c2"),
        "{}",
        log.text()
    );

    let (log, result) = run(fleet
        .driver
        .delete_set(&to_set(&documents), &concurrent().approve_repave(false)))
    .await;
    result.unwrap();
    assert!(
        log.overlaps("c0", "c1") && log.overlaps("c1", "c2"),
        "{}",
        log.text()
    );
    assert_contains(log.text(), &["common (cloud account): deleted"]);
}

#[tokio::test(start_paused = true)]
async fn deletion_of_a_profile_waits_for_its_clusters() {
    let fleet = Fleet::start(4).await;
    let mut documents = clusters(2, 1, "1.0.0");
    for cluster in &mut documents {
        cluster["cluster_profile"]["name"] = json!("base");
        cluster["cloud_account"]["name"] = cluster["name"].clone();
    }
    documents.push(super::fixture::profile("1.0.0", "1.32.8"));
    fleet.create(&documents).await;

    let (log, result) = run(fleet
        .driver
        .delete_set(&to_set(&documents), &concurrent().approve_repave(false)))
    .await;
    result.unwrap();
    assert!(
        log.overlaps("c0", "c1") && !log.overlaps("c0", "base") && !log.overlaps("c1", "base"),
        "{}",
        log.text()
    );
}

#[tokio::test(start_paused = true)]
async fn failed_canary_stops_the_run_and_its_repetition() {
    let fleet = Fleet::start(9).await;
    fleet.create(&clusters(3, 1, "1.0.0")).await;
    let upgrade = to_set(&clusters(3, 1, "1.1.0"));
    let palette = fleet.testbed.palette();
    let canary = palette
        .clusters()
        .into_iter()
        .find(|cluster| cluster.name == "c0")
        .unwrap();

    let mut operation = fleet.driver.apply_set(&upgrade, &staged());
    Log::read(&mut operation, Some("deploying")).await;
    palette.inject(&canary.uid, Trouble::FailedPack, 1_000_000);
    let error = operation.await.unwrap_err();
    assert_eq!(
        error_codes(&error),
        ["FAILED_STATE", NOT_STARTED, NOT_STARTED]
    );

    let error = fleet
        .driver
        .apply_set(&upgrade, &staged())
        .await
        .unwrap_err();
    assert_eq!(
        error_codes(&error),
        ["FAILED_STATE", NOT_STARTED, NOT_STARTED]
    );
}

#[tokio::test(start_paused = true)]
async fn interrupted_canary_is_awaited_when_the_run_resumes() {
    let fleet = Fleet::start(9).await;
    fleet.create(&clusters(3, 1, "1.0.0")).await;
    let mut upgrade = clusters(3, 1, "1.1.0");

    let mut operation = fleet.driver.apply_set(&to_set(&upgrade), &staged());
    Log::read(&mut operation, Some("deploying")).await;
    assert_contains(operation.remainder(), &["running: c0; not started: c1, c2"]);
    drop(operation);

    upgrade.reverse();
    let log = apply(&fleet, &upgrade, &staged()).await;
    assert!(
        log.span("c0")[1] < log.span("c2")[0] && log.overlaps("c1", "c2"),
        "{}",
        log.text()
    );
}

#[tokio::test(start_paused = true)]
async fn sick_cluster_is_named_and_delays_no_other_document() {
    let fleet = Fleet::start(4).await;
    let documents = |size| [clusters(1, 1, "1.0.0"), vec![pools("web", size, "jammy")]].concat();
    fleet.create(&documents(1)).await;

    let region = fleet.testbed.region();
    let cluster = fleet
        .testbed
        .palette()
        .clusters()
        .into_iter()
        .find(|cluster| cluster.name == "c0")
        .unwrap();
    let node = cluster
        .nodes
        .iter()
        .find(|node| node.is_control_plane)
        .unwrap();
    let hostname = region.machine(&node.system_id).unwrap().hostname;
    region.press_power_button(&hostname, false).unwrap();
    tokio::time::sleep(Duration::from_secs(1800)).await;

    let (set, options) = (to_set(&documents(2)), SetOptions::new());
    let preview = fleet.driver.preview_set(&set, &options).await.unwrap();
    assert_eq!(
        preview.documents[0].cluster.as_ref().unwrap().unfinished,
        Some(Unfinished::Recovery)
    );
    assert_contains(
        &preview,
        &[&format!("node {hostname} of pool"), "W_NODE_NOT_READY"],
    );

    let driver = fleet.driver.clone().timeout(Duration::from_secs(7200));
    let (log, result) = run(driver.apply_set(&set, &options)).await;
    assert_eq!(error_codes(&result.unwrap_err()), ["TIMEOUT", "ok"]);
    assert!(log.span("web")[1] < log.span("c0")[1], "{}", log.text());
}

#[tokio::test(start_paused = true)]
async fn repeated_run_waits_for_the_machine_that_is_being_erased() {
    let fleet = Fleet::start(4).await;
    fleet.create(&clusters(1, 3, "1.0.0")).await;
    erase_released_machines(&fleet).await;
    let documents = [clusters(1, 2, "1.0.0"), vec![pools("web", 1, "jammy")]].concat();

    let mut operation = fleet.driver.apply_set(&to_set(&documents), &concurrent());
    let log = Log::read(&mut operation, Some("web: waiting until MAAS has released")).await;
    assert!(!log.overlaps("c0", "web"), "{}", log.text());
    drop(operation);

    let preview = fleet
        .driver
        .preview_set(&to_set(&documents), &concurrent())
        .await
        .unwrap();
    assert_contains(&preview, &["W_AWAITS_RELEASE"]);
    assert!(
        fleet
            .driver
            .check_set(&to_set(&documents))
            .await
            .unwrap()
            .ok
    );
    apply(&fleet, &documents, &concurrent()).await;
}

#[tokio::test(start_paused = true)]
async fn shortage_names_the_later_document_that_frees_a_machine() {
    let fleet = Fleet::start(4).await;
    let documents = |workers, size| {
        [
            clusters(1, workers, "1.0.0"),
            vec![pools("web", size, "jammy")],
        ]
        .concat()
    };
    fleet.create(&documents(1, 2)).await;

    let error = fleet
        .driver
        .apply_set(&to_set(&documents(2, 1)), &concurrent())
        .await
        .unwrap_err();
    assert_contains(
        error.report(),
        &["first apply only web.json: machine pools web"],
    );
}

#[tokio::test(start_paused = true)]
async fn staged_upgrade_takes_the_estimated_time() {
    let [estimate, actual] = fleet::upgrade(5, 1, 4, staged()).await;
    let [serial, _] = fleet::upgrade(2, 1, 4, SetOptions::new().approve_repave(true)).await;
    assert_eq!(
        estimate, serial,
        "the canary, its five healthy minutes, and then the four others in the time of one"
    );
    assert!(
        actual.abs_diff(estimate) < estimate / 5,
        "{actual} of {estimate}"
    );
}

#[tokio::test(start_paused = true)]
async fn unchanged_documents_cause_little_load() {
    let [plan, apply] = fleet::requests_per_further_cluster().await;
    assert!(plan <= 20 && apply <= 60, "{plan} {apply}");
    assert_eq!(fleet::other_peoples_machines_serialized().await, 0);
}
