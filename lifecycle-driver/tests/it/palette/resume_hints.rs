//! The hint after an interruption names the interrupted call.

use lifecycle_driver::{ApplyOptions, Operation};
use serde_json::json;

use crate::support::event_collection::pause_at_event;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};

/// Runs the operation until it has sent a request, and returns its hint.
async fn interrupt<T>(mut operation: Operation<T>) -> String {
    let remainder = operation.remainder_handle();
    while remainder().goes_on.is_none() {
        pause_at_event(&mut operation, "").await;
    }
    remainder().goes_on.unwrap()
}

#[tokio::test]
async fn hint_for_a_cluster_names_the_interrupted_call() {
    let mut lab = ProfilesFixture::start().await;
    let options = ApplyOptions::new();
    assert_contains(
        interrupt(lab.driver.apply(&lab.document(), &options)).await,
        &["`apply`"],
    );
    assert_contains(interrupt(lab.driver.abort("shop")).await, &["`abort`"]);
    lab.driver.abort("shop").await.unwrap();
    lab.apply().await.unwrap();

    lab.fields["workers"][0]["size"] = 2.into();
    assert_contains(
        interrupt(lab.driver.apply(&lab.document(), &options)).await,
        &["`apply`"],
    );
    assert_contains(interrupt(lab.driver.delete("shop")).await, &["`delete`"]);
}

#[tokio::test]
async fn hint_for_an_applied_gateway_names_apply() {
    let lab = ProfilesFixture::start().await;
    let folder = tempfile::tempdir().unwrap();
    let driver = lab
        .driver
        .clone()
        .gateway_manifest(folder.path().join("manifest.yaml"));
    let mut gateway = gateway_with(json!({}));
    driver.apply(&gateway, &ApplyOptions::new()).await.unwrap();

    gateway.size = 3;
    assert_contains(
        interrupt(driver.apply(&gateway, &ApplyOptions::new())).await,
        &["`apply`"],
    );
}
#[tokio::test(start_paused = true)]
async fn deletion_of_a_pool_is_part_of_the_remainder() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["control_plane"]["allow_workloads"] = true.into();
    lab.apply().await.unwrap();
    lab.fields["workers"] = json!([]);
    // Storing the approval is a write, which a resumed run does not repeat.
    let mut first = lab
        .driver
        .apply(&lab.document(), &ApplyOptions::new().approve_repave(true));
    pause_at_event(&mut first, "workers (pool): deleting").await;
    drop(first);

    let mut run = lab.driver.apply(&lab.document(), &ApplyOptions::new());
    pause_at_event(&mut run, "workers (pool): deleting").await;
    assert_eq!(run.remainder().goes_on, None);
    pause_at_event(&mut run, "waiting for the update").await;
    assert_contains(run.remainder().to_string(), &["already requested"]);
}
