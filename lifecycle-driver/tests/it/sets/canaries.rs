//! When a canary has succeeded, and when a cluster has failed.

use std::time::Duration;

use lifecycle_driver::{ApplyOptions, NOT_STARTED, SetOptions};
use serde_json::{Value, json};
use testbed::palette::Trouble;

use super::log::{Log, apply, concurrent, error_codes, run, staged};
use crate::support::fleet::{self, Fleet, clusters, to_set};
use crate::support::profiles_fixture::assert_contains;

const FOREVER_S: u64 = 1_000_000;

/// An add-on profile, and two clusters that use it and differ in one pack value.
fn site(version: &str, replicas: u32) -> Vec<Value> {
    let nginx = if version == "1.0.0" {
        "1.12.3"
    } else {
        "1.13.1"
    };
    let mut documents = vec![
        json!({"name": "web", "version": version, "type": "add-on", "packs": [{"name": "nginx", "version": nginx}]}),
    ];
    for mut cluster in clusters(2, 1, "1.0.0") {
        let patch = json!({"replicas": replicas, "site": cluster["name"]});
        cluster["addon_profiles"] =
            json!([{"name": "web", "packs": [{"name": "nginx", "patch": patch}]}]);
        documents.push(cluster);
    }
    documents
}

async fn start_site() -> Fleet {
    let fleet = Fleet::start(4).await;
    fleet.create(&site("1.0.0", 1)).await;
    tokio::time::sleep(Duration::from_secs(3600)).await;
    fleet
}

fn inject(fleet: &Fleet, trouble: Trouble) {
    fleet
        .testbed
        .palette()
        .inject(&fleet.uid("c0"), trouble, FOREVER_S);
}

#[tokio::test(start_paused = true)]
async fn three_failed_deployments_fail_the_canary() {
    let (error, _) = Box::pin(fleet::upgrade_with_failing_canary()).await;
    assert_eq!(error_codes(&error), ["FAILED_STATE", NOT_STARTED]);
    assert_contains(
        &error,
        &[
            "3 successive attempts",
            "does not boot from the network",
            "Palette keeps trying",
        ],
    );
}

#[tokio::test(start_paused = true)]
async fn drivers_fail_fast_applies_to_one_document_and_to_a_set() {
    let fleet = Fleet::start(7).await;
    fleet.create(&clusters(2, 1, "1.0.0")).await;
    inject(&fleet, Trouble::FailedDeployments);
    let driver = fleet.driver.clone().fail_fast(true);
    let set = to_set(&clusters(2, 1, "1.1.0"));

    let cluster = set.documents()[0].cluster().unwrap();
    let options = ApplyOptions::new().approve_repave(true);
    let error = driver.apply(&cluster, &options).await.unwrap_err();
    assert_eq!(error.code(), "FAILED_STATE");
    assert_contains(&error, &["3 successive attempts"]);

    let error = driver.apply_set(&set, &concurrent()).await.unwrap_err();
    assert_eq!(error_codes(&error), ["FAILED_STATE", NOT_STARTED]);
}

#[tokio::test(start_paused = true)]
async fn without_fail_fast_failed_deployments_give_one_warning() {
    let fleet = Fleet::start(3).await;
    fleet.create(&clusters(1, 1, "1.0.0")).await;
    fleet
        .testbed
        .palette()
        .inject(&fleet.uid("c0"), Trouble::FailedDeployments, 2 * 3600);

    let set = to_set(&clusters(1, 1, "1.1.0"));
    let mut operation = fleet.driver.apply_set(&set, &concurrent());
    let log = Log::read(&mut operation, Some("successive attempts")).await;
    assert_contains(log.text(), &["3 successive attempts"]);

    Log::read(&mut operation, Some("deploying")).await;
    let preview = fleet
        .driver
        .preview_set(&set, &concurrent())
        .await
        .unwrap()
        .to_string();
    assert!(
        preview.contains("unfinished update") && !preview.contains("1 to remove"),
        "{preview}"
    );
    assert_contains(
        fleet.driver.status("c0").await.unwrap().describe(),
        &["update unfinished"],
    );

    let (log, result) = run(operation).await;
    assert!(
        result.is_ok() && !log.text().contains("successive attempts"),
        "{}",
        log.text()
    );
}

#[tokio::test(start_paused = true)]
async fn pack_that_fails_late_stops_the_run_even_after_an_interruption() {
    for documents in [site("1.1.0", 1), site("1.0.0", 2)] {
        for (last_event, is_interrupted) in [
            ("waiting for the update", false),
            ("waiting for the update", true),
            ("stays healthy", false),
            ("stays healthy", true),
        ] {
            let fleet = start_site().await;
            inject(&fleet, Trouble::SlowPacks);
            let set = to_set(&documents);
            let mut operation = fleet.driver.apply_set(&set, &staged());
            Log::read(&mut operation, Some(last_event)).await;
            inject(&fleet, Trouble::FailedPack);
            if is_interrupted {
                operation = fleet.driver.apply_set(&set, &staged());
            }

            let error = operation.await.unwrap_err();
            assert_eq!(
                error_codes(&error),
                ["ok", "FAILED_STATE", NOT_STARTED],
                "{last_event}"
            );
        }
    }
}

#[tokio::test(start_paused = true)]
async fn earlier_status_of_a_changed_pack_is_no_success() {
    let fleet = start_site().await;
    inject(&fleet, Trouble::SlowPacks);
    let mut operation = fleet
        .driver
        .apply_set(&to_set(&site("1.0.0", 2)), &SetOptions::new());
    Log::read(&mut operation, Some("waiting for the update")).await;
    inject(&fleet, Trouble::FailedPack);

    assert_eq!(
        error_codes(&operation.await.unwrap_err()),
        ["ok", "FAILED_STATE", "NOT_STARTED"]
    );
}

#[tokio::test(start_paused = true)]
async fn saved_plan_names_the_canary_and_only_that_is_watched() {
    let fleet = start_site().await;
    let documents = site("1.0.0", 2);
    let options = SetOptions::new();
    let preview = fleet
        .driver
        .preview_set(&to_set(&documents), &options)
        .await
        .unwrap();
    assert_eq!(preview.canaries, ["c0"]);
    assert_contains(&preview, &["\"c0\" is a canary"]);

    let options = SetOptions::new().plan(preview.saved_plan().unwrap());
    let log = apply(&fleet, &documents, &options).await.text();
    assert!(
        log.contains("c0 (cluster): checking that") && !log.contains("c1 (cluster): checking that"),
        "{log}"
    );
}

#[tokio::test(start_paused = true)]
async fn resumed_canary_sends_its_remaining_stages_first() {
    let ordered = |version| {
        let mut documents = clusters(2, 1, version);
        let mut second = documents[0]["workers"][0].clone();
        second["name"] = json!("second");
        documents[0]["workers"].as_array_mut().unwrap().push(second);
        documents[0]["update_order"] = json!(["workers", "second"]);
        documents
    };
    let fleet = Fleet::start(9).await;
    fleet.create(&ordered("1.0.0")).await;
    let mut operation = fleet
        .driver
        .apply_set(&to_set(&ordered("1.1.0")), &staged());
    Log::read(&mut operation, Some("deploying")).await;
    drop(operation);
    tokio::time::sleep(Duration::from_secs(4 * 3600)).await;

    let log = apply(&fleet, &ordered("1.1.0"), &staged()).await;
    assert!(log.span("c0")[1] < log.span("c1")[0], "{}", log.text());
}

#[tokio::test(start_paused = true)]
async fn old_failure_of_an_unchanged_cluster_stops_no_other() {
    let fleet = start_site().await;
    inject(&fleet, Trouble::FailedPack);
    let mut documents = site("1.0.0", 1);
    documents[2]["description"] = json!("changed");

    let result = fleet
        .driver
        .apply_set(&to_set(&documents), &SetOptions::new().fail_fast(true))
        .await;
    assert_eq!(
        error_codes(&result.unwrap_err()),
        ["ok", "FAILED_STATE", "ok"]
    );
}

#[tokio::test(start_paused = true)]
async fn new_cluster_does_not_get_a_withdrawn_version() {
    let fleet = Fleet::start(2).await;
    fleet.create(&site("1.1.0", 1)[..1]).await;
    fleet.create(&site("1.0.0", 1)[..2]).await;

    let described = fleet.driver.describe("c0").await.unwrap();
    assert_eq!(
        described.addon_profiles[0].version.as_deref(),
        Some("1.0.0")
    );
}

#[tokio::test(start_paused = true)]
async fn after_a_revert_only_the_canary_needs_an_edit() {
    let fleet = start_site().await;
    fleet.create(&site("1.1.0", 1)[..2]).await;

    let mut reverted = site("1.0.0", 1);
    let preview = fleet
        .driver
        .preview_set(&to_set(&reverted), &staged())
        .await
        .unwrap();
    assert!(preview.feasible && !preview.has_changes, "{preview}");
    assert_eq!(
        preview.to_string().matches("set `version: 1.0.0`").count(),
        1,
        "{preview}"
    );

    reverted[1]["addon_profiles"][0]["version"] = json!("1.0.0");
    apply(&fleet, &reverted, &staged()).await;
    let described = fleet.driver.describe("c0").await.unwrap();
    assert_eq!(
        described.addon_profiles[0].version.as_deref(),
        Some("1.0.0")
    );
}

#[tokio::test(start_paused = true)]
async fn only_this_runs_failures_count_in_any_time_zone() {
    for hours in [9, -8] {
        let fleet = Fleet::start(3).await;
        let region = fleet.testbed.region();
        region.set_utc_offset(hours);
        fleet.create(&clusters(1, 1, "1.0.0")).await;

        let mut machines = region.machines().into_iter();
        let spare = machines
            .find(|it| it.pool == "fleet" && it.status == "Ready")
            .unwrap();
        for _ in 0..3 {
            region.fail_next_deploy(&spare.hostname, "loose cable");
            region.allocate(&spare.system_id, "admin", "").unwrap();
            region.deploy(&spare.system_id, "").unwrap();
            tokio::time::sleep(Duration::from_secs(3600)).await;
            region.release(&spare.system_id, false).unwrap();
            tokio::time::sleep(Duration::from_secs(600)).await;
        }

        region.slow_deploy(&spare.hostname, Duration::from_secs(1200));
        let options = SetOptions::new().approve_repave(true).fail_fast(true);
        let grown = to_set(&clusters(1, 2, "1.0.0"));
        fleet.driver.apply_set(&grown, &options).await.unwrap();

        fleet
            .driver
            .apply_set(&to_set(&clusters(1, 1, "1.0.0")), &options)
            .await
            .unwrap();
        inject(&fleet, Trouble::FailedDeployments);
        let error = fleet.driver.apply_set(&grown, &options).await.unwrap_err();
        assert_contains(
            &error,
            &["3 successive attempts", "does not boot from the network"],
        );
        assert!(!error.to_string().contains("loose cable"), "{error}");
    }
}

#[tokio::test(start_paused = true)]
async fn failed_version_reaches_no_new_cluster_even_in_a_repeated_run() {
    let fleet = Fleet::start(4).await;
    fleet.create(&site("1.0.0", 1)[..2]).await;
    inject(&fleet, Trouble::FailedPack);

    let documents = to_set(&site("1.1.0", 1));
    for _run in 0..2 {
        let error = fleet.driver.apply_set(&documents, &SetOptions::new()).await;
        assert_eq!(
            error_codes(&error.unwrap_err()),
            ["ok", "FAILED_STATE", NOT_STARTED]
        );
    }
}
