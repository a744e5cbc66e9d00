//! A run writes only what its opening plan has shown, whatever a colleague applies meanwhile.

use std::time::Duration;

use lifecycle_driver::{ApplyOptions, PLAN_CHANGED};
use serde_json::{Value, json};

use crate::support::event_collection::pause_at_event;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, nginx};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::palette_driver;

fn approved() -> ApplyOptions {
    ApplyOptions::new().approve_repave(true)
}

async fn start() -> ProfilesFixture {
    let mut lab = ProfilesFixture::start().await;
    lab.publish("web@1.0.0", nginx("1.12.3")).await;
    lab.fields["workers"] = json!([pool("workers", 1), pool("batch", 1)]);
    lab.apply().await.unwrap();
    lab
}

fn pool(name: &str, size: u32) -> Value {
    json!({"name": name, "size": size, "machines": {"resource_pool": "default", "min_cpu": 2, "min_memory_mib": 4096}})
}

/// An edit for each request that would undo it.
fn newer_fields() -> Vec<(&'static str, Value)> {
    let mut labelled = pool("workers", 2);
    labelled["labels"] = json!({"tier": "gold"});
    let backups = json!({"location": "backup-store", "schedule": "0 2 * * *", "ttl_hours": 720});
    vec![
        ("tags", json!(["cost:42"])),
        ("time_zone", json!("Europe/Berlin")),
        ("ntp_servers", json!(["ntp.lab.test"])),
        ("features", json!({"backup_policy": backups})),
        (
            "features",
            json!({"machine_management": {"patch_on_boot": true}}),
        ),
        ("namespaces", json!([{"name": "shop", "memory_mib": 2048}])),
        (
            "addon_profiles",
            json!([{"name": "web", "version": "1.0.0"}]),
        ),
        (
            "cluster_profile",
            json!({"name": "maas-infra", "version": "1.1.0"}),
        ),
        ("workers", json!([labelled, pool("batch", 1)])),
        ("workers", json!([pool("workers", 2), pool("batch", 2)])),
        ("workers", json!([pool("workers", 2), pool("gpu", 1)])),
    ]
}

#[tokio::test(start_paused = true)]
async fn run_leaves_and_reports_every_other_setting() {
    for (field, value) in newer_fields() {
        let mut lab = start().await;
        lab.fields["time_zone"] = json!("UTC");
        lab.fields["namespaces"] = json!([{"name": "shop", "memory_mib": 1024}]);
        lab.apply().await.unwrap();
        lab.fields["workers"][0]["size"] = 2.into();
        let mut run = lab.driver.apply(&lab.document(), &approved());
        pause_at_event(&mut run, "waiting for the update").await;

        lab.fields[field] = value;
        lab.driver
            .apply(&lab.document(), &approved())
            .await
            .unwrap();
        lab.testbed.history().clear();
        assert_contains(run.await.unwrap().to_string(), &["W_CONCURRENT_CHANGE"]);
        // The run may record the names in its own document, which changes no setting.
        let writes = write_summaries(&lab.testbed);
        assert!(
            writes.iter().all(|it| it.ends_with("/metadata")),
            "{field}: {writes:?}"
        );
        lab.assert_only_recorded().await;
    }
}

#[tokio::test(start_paused = true)]
async fn run_neither_approves_nor_awaits_a_colleagues_repave() {
    let mut lab = start().await;
    lab.fields["workers"][0]["size"] = 2.into();
    let mut run = lab.driver.apply(&lab.document(), &approved());
    pause_at_event(&mut run, "waiting for the update").await;

    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    let mut upgrade = lab.driver.apply(&lab.document(), &approved());
    pause_at_event(&mut upgrade, "approving the repave").await;
    drop(upgrade);
    assert!(run.await.unwrap().look.repave_pending);
}

#[tokio::test(start_paused = true)]
async fn step_that_has_waited_for_its_reader_does_not_overwrite_a_newer_value() {
    let mut lab = start().await;
    lab.fields["workers"][0]["size"] = 2.into();
    let mut run = lab.driver.apply(&lab.document(), &approved());
    pause_at_event(&mut run, "workers (pool): updating").await;

    lab.fields["workers"][0]["size"] = 3.into();
    lab.apply().await.unwrap();
    assert_eq!(run.await.unwrap_err().code(), PLAN_CHANGED);
    lab.assert_up_to_date().await;
}

#[tokio::test(start_paused = true)]
async fn scale_does_not_wait_for_a_size_that_a_colleague_has_replaced() {
    let lab = start().await;
    let mut run = lab.driver.scale("shop", Some("workers"), 2);
    pause_at_event(&mut run, "waiting for its nodes").await;
    lab.driver.scale("shop", Some("workers"), 3).await.unwrap();
    assert_eq!(run.await.unwrap_err().code(), PLAN_CHANGED);
}

#[tokio::test(start_paused = true)]
async fn loop_over_events_can_call_the_same_fresh_driver() {
    let lab = start().await;
    let driver = palette_driver(&lab.testbed);
    let mut deletion = driver.delete("shop");
    assert_contains(format!("{deletion:?}"), &["not started"]);
    while deletion.next().await.is_some() {
        let document = lab.document();
        let call = tokio::time::timeout(Duration::from_secs(600), driver.preview(&document));
        call.await.unwrap().unwrap();
    }
    assert_eq!(deletion.await.unwrap().name, "shop");
}
#[tokio::test(start_paused = true)]
async fn pool_that_a_colleague_has_scaled_is_neither_removed_nor_awaited() {
    let renamed = json!([pool("workers", 1), pool("jobs", 1)]);
    let upgraded = json!({"name": "maas-infra", "version": "1.1.0"});
    for (field, value) in [("workers", renamed), ("cluster_profile", upgraded)] {
        let mut lab = start().await;
        lab.fields["update_order"] = json!(["workers"]);
        lab.fields[field] = value;
        let mut run = lab.driver.apply(&lab.document(), &approved());
        pause_at_event(&mut run, "waiting for the update").await;

        lab.driver.scale("shop", Some("batch"), 2).await.unwrap();
        assert_eq!(run.await.unwrap_err().code(), PLAN_CHANGED, "{field}");
        assert_eq!(
            lab.driver
                .status("shop")
                .await
                .unwrap()
                .pool("batch")
                .count(),
            2
        );
    }
}

#[tokio::test(start_paused = true)]
async fn approval_that_has_waited_for_its_reader_is_checked_again() {
    let mut lab = start().await;
    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    let mut run = lab.driver.apply(&lab.document(), &approved());
    pause_at_event(&mut run, "approving the repave").await;

    lab.driver.delete("shop").await.unwrap();
    lab.testbed.history().clear();
    run.await.unwrap_err();
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}
