//! A run without a saved plan keeps to the settings and versions of its opening plan.

use lifecycle_driver::{Operation, PLAN_CHANGED, PoolDriver, SetOutcome};
use serde_json::{Value, json};

use super::fixture::{Site, approved, cluster, cluster_on_latest_profile, pools, profile, to_set};
use crate::support::event_collection::pause_at_event;
use crate::support::profiles_fixture::assert_contains;

/// Starts a run, and suspends it while a new cluster that precedes `document` is being created.
async fn start_behind_another_document(site: &Site, document: &Value) -> Operation<SetOutcome> {
    let mut annex = cluster(1);
    annex["name"] = "annex".into();
    let mut run = site
        .driver
        .apply_set(&to_set(&[annex, document.clone()]), &approved());
    pause_at_event(&mut run, "waiting until it is running").await;
    run
}

fn with_field(mut document: Value, name: &str, value: Value) -> Value {
    document[name] = value;
    document
}

/// `list` is the field that has the pools.
fn with_second_pool(mut document: Value, list: &str) -> Value {
    let pool = with_field(document[list][0].clone(), "name", "gpu".into());
    document[list].as_array_mut().unwrap().push(pool);
    document
}

async fn assert_up_to_date(site: &Site, document: &Value) {
    let preview = site.preview(std::slice::from_ref(document)).await;
    assert!(!preview.has_changes, "{preview}");
}

async fn profile_version(site: &Site) -> String {
    let described = site.driver.describe("shop").await.unwrap();
    described.cluster_profile.unwrap().version.unwrap()
}

#[tokio::test(start_paused = true)]
async fn document_does_not_undo_a_change_made_before_its_turn() {
    let web = || pools("web", 1, "jammy");
    for (own, newer) in [
        (cluster(1), with_second_pool(cluster(1), "workers")),
        (cluster(1), cluster(2)),
        (
            cluster(1),
            with_field(cluster(1), "description", "newer".into()),
        ),
        (web(), with_second_pool(web(), "pools")),
        (web(), pools("web", 2, "jammy")),
        (web(), pools("web", 1, "noble")),
    ] {
        let site = Site::start(6).await;
        site.apply(std::slice::from_ref(&own)).await;
        let run = start_behind_another_document(&site, &own).await;
        site.apply(std::slice::from_ref(&newer)).await;

        let error = run.await.expect_err(&newer.to_string());
        // Omitting a machine pool blocks the plan, before it is compared with the opening plan.
        let code = if newer["pools"][1].is_null() {
            PLAN_CHANGED
        } else {
            "E_NOT_MENTIONED"
        };
        assert_eq!(error.code(), code, "{newer}: {error}");
        assert_up_to_date(&site, &newer).await;
    }
}

#[tokio::test(start_paused = true)]
async fn second_run_of_the_same_document_stops_nothing() {
    for (before, document) in [
        (None, cluster(1)),
        (Some(cluster(2)), with_second_pool(cluster(1), "workers")),
        (Some(pools("web", 2, "jammy")), pools("web", 2, "noble")),
    ] {
        let site = Site::start(6).await;
        if let Some(before) = before {
            site.apply(&[before]).await;
        }
        let run = start_behind_another_document(&site, &document).await;
        let mut second = site
            .driver
            .apply_set(&to_set(std::slice::from_ref(&document)), &approved());
        pause_at_event(&mut second, "eploying").await;
        drop(second);

        run.await.unwrap();
        assert_up_to_date(&site, &document).await;
    }
}

#[tokio::test(start_paused = true)]
async fn scaling_before_the_turn_of_machine_pools_stops_nothing() {
    let site = Site::start(4).await;
    let mut document = pools("web", 2, "jammy");
    document["pools"][0]["min_size"] = 1.into();
    document["pools"][0]["max_size"] = 3.into();
    site.apply(std::slice::from_ref(&document)).await;

    let run = start_behind_another_document(&site, &document).await;
    PoolDriver::new(site.maas.clone())
        .scale("web", None, 1)
        .await
        .unwrap();
    run.await.unwrap();
    assert_eq!(site.hostnames("Deployed").len(), 3);
}

#[tokio::test(start_paused = true)]
async fn version_that_is_published_during_a_run_waits_for_the_next_run() {
    for is_running in [false, true] {
        let site = Site::start(6).await;
        site.apply(&[profile("1.0.0", "1.32.8")]).await;
        let documents = [cluster_on_latest_profile()];
        let run = if is_running {
            let mut run = site.driver.apply_set(&to_set(&documents), &approved());
            pause_at_event(&mut run, "waiting until it is running").await;
            run
        } else {
            start_behind_another_document(&site, &documents[0]).await
        };

        site.apply(&[profile("1.1.0", "1.33.4")]).await;
        run.await.unwrap();
        assert_eq!(profile_version(&site).await, "1.0.0");

        site.apply(&documents).await;
        assert_eq!(profile_version(&site).await, "1.1.0");
    }
}

#[tokio::test(start_paused = true)]
async fn run_keeps_the_newer_version_that_a_later_run_has_installed() {
    let site = Site::start(6).await;
    site.apply(&[profile("1.0.0", "1.32.8"), cluster_on_latest_profile()])
        .await;
    let run = start_behind_another_document(&site, &cluster_on_latest_profile()).await;
    site.apply(&[profile("1.1.0", "1.33.4"), cluster_on_latest_profile()])
        .await;

    run.await.unwrap();
    assert_eq!(profile_version(&site).await, "1.1.0");
}

#[tokio::test(start_paused = true)]
async fn running_document_leaves_the_changes_of_a_newer_one() {
    let update = |document| with_field(document, "ntp_servers", json!(["ntp.lab.test"]));
    for newer in [
        with_field(cluster(1), "description", "newer".into()),
        with_second_pool(cluster(1), "workers"),
        cluster(2),
    ] {
        let site = Site::start(6).await;
        site.apply(&[cluster(1)]).await;
        let mut run = site
            .driver
            .apply_set(&to_set(&[update(cluster(1))]), &approved());
        pause_at_event(&mut run, "waiting for the update").await;
        site.apply(&[update(newer.clone())]).await;

        assert_contains(run.await.unwrap().to_string(), &["W_CONCURRENT_CHANGE"]);
        assert_up_to_date(&site, &update(newer)).await;
    }
}
