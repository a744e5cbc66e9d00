//! Options and results that every operation shares.

use std::sync::Arc;
use std::time::Duration;

use lifecycle_core::Pct;
use lifecycle_driver::{
    ApplyOptions, DocumentSet, EventKind, GatewayDocument, PoolDriver, PoolsDocument,
    ProfileDocument, ReplaceOptions, RunOptions, SavedPlan, SetOptions,
};
use sdk_transport::ErrorKind;
use serde_json::json;

use crate::support::event_collection::run_with_events;
use crate::support::profiles_fixture::ProfilesFixture;
use crate::support::simulated_time::maas_client;

const HOUR: Duration = Duration::from_secs(3600);

#[tokio::test(start_paused = true)]
async fn timeout_that_equals_the_default_does_not_grow_with_the_plan() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["workers"][0]["size"] = json!(3);
    lab.fields["workers"][0]["node_repave_interval_s"] = json!(15 * 3600);
    lab.apply().await.unwrap();
    lab.testbed.clock().advance(HOUR * 16).await;

    lab.fields["workers"][0]["machines"]["min_cpu"] = json!(3);
    lab.driver = lab.driver.clone().interval(HOUR / 2).timeout(HOUR * 24);
    let applied = lab
        .apply_with(ApplyOptions::new().approve_repave(true))
        .await;
    assert_eq!(applied.unwrap_err().kind(), ErrorKind::Timeout);
}

#[tokio::test(start_paused = true)]
async fn scale_reports_its_progress_in_both_directions() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    for size in [3, 1] {
        let (result, events) = run_with_events(lab.driver.scale("shop", None, size)).await;
        result.unwrap();
        let progress = Vec::from_iter(events.iter().filter_map(|event| match event {
            EventKind::Progress { percent, total, .. } => Some((*percent, *total)),
            _ => None,
        }));
        assert!(progress.len() > 1 && progress.is_sorted(), "{progress:?}");
        assert_eq!(progress.last(), Some(&(100, size)));
    }
}

#[tokio::test(start_paused = true)]
async fn set_writes_a_manifest_where_its_driver_says() {
    let lab = ProfilesFixture::start().await;
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("manifest.yaml");
    let text = "{name: north, domain: lab.test, size: 1, machines: {resource_pool: pool-a, min_cpu: 4, min_memory_mib: 8192}}";
    let set = DocumentSet::new([text.parse::<GatewayDocument>().unwrap()]).unwrap();

    let driver = lab.driver.clone().gateway_manifest(&path);
    driver.apply_set(&set, &SetOptions::new()).await.unwrap();
    assert!(path.exists());
}

#[tokio::test(start_paused = true)]
async fn result_of_a_deletion_has_the_warnings_of_its_run() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let options = ReplaceOptions::new().pool("workers").keep_out("old fans");
    let hasty = lab.driver.clone().timeout(HOUR / 60);
    let replaced = hasty.replace("shop", &options.approve_repave(true)).await;
    assert_eq!(replaced.unwrap_err().kind(), ErrorKind::Timeout);

    let blind = lab.driver.clone().without_maas(true);
    let (deleted, events) = run_with_events(blind.delete("shop")).await;
    let reported = Vec::from_iter(events.into_iter().filter_map(|event| match event {
        EventKind::Warning { problem } => Some(problem),
        _ => None,
    }));
    assert!(reported.iter().any(|it| it.code == "W_NOT_KEPT_OUT"));
    assert_eq!(deleted.unwrap().warnings, reported);
}

#[tokio::test(start_paused = true)]
async fn option_of_a_call_overrides_the_drivers_setting() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    let strict = lab.driver.clone().max_lost(Pct::Count(0));
    let approved = RunOptions::new().approve_repave(true);
    let refusal = strict.apply(&lab.document(), &approved).await.unwrap_err();
    assert_eq!(refusal.code(), "TOO_MANY_LOST");
    let lenient = approved.max_lost(Pct::Count(2));
    strict.apply(&lab.document(), &lenient).await.unwrap();

    // A default that does not concern a command is no error.
    lab.driver.clone().prune(true).delete("shop").await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn saved_plan_of_one_document_is_written_and_read() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    let preview = lab.driver.preview(&lab.document()).await.unwrap();
    let (plan, folder) = (preview.agreement.unwrap(), tempfile::tempdir().unwrap());
    let path = folder.path().join("plan.json");
    for _ in 0..2 {
        plan.save(&path).unwrap();
    }

    let read = SavedPlan::read(&path).unwrap();
    assert_eq!(read, plan);
    lab.apply_with(RunOptions::new().plan(read)).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn methods_take_every_form_of_their_document() {
    let lab = ProfilesFixture::start().await;
    let (driver, mut cluster) = (&lab.driver, lab.document());
    let expected = driver.preview(&cluster).await.unwrap().plan;
    assert_eq!(driver.preview(&mut cluster).await.unwrap().plan, expected);
    assert_eq!(
        driver.preview(&Arc::new(cluster)).await.unwrap().plan,
        expected
    );

    let text = "{name: web, version: 1.0.0, type: add-on, packs: [{name: nginx, version: 1.13.1}]}";
    let profile = Arc::new(text.parse::<ProfileDocument>().unwrap());
    let expected = driver.preview_profile(&profile).await.unwrap();
    assert_eq!(
        driver
            .preview_profile(&profile.document.clone().into())
            .await
            .unwrap(),
        expected
    );

    let text = "{name: lab, pools: [{name: web, size: 1, image: ubuntu/jammy}]}";
    let pools = Arc::new(text.parse::<PoolsDocument>().unwrap());
    let driver = PoolDriver::new(maas_client(&lab.testbed));
    driver.apply(&pools.document.clone().into()).await.unwrap();
    assert!(!driver.preview(&pools).await.unwrap().has_changes());
}
