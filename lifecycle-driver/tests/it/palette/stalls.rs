//! After 15 minutes without progress, each wait names the field that it is waiting for.

use std::time::Duration;

use lifecycle_driver::{ApplyOptions, Driver, EventKind, Operation};
use sdk_transport::ErrorKind;
use serde_json::json;
use testbed::palette::{GatewayState, Trouble};
use testbed::{Fault, FaultKind};

use crate::support::event_collection::run_with_events;
use crate::support::fault_injection::inject_fault;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};

fn impatient(lab: &ProfilesFixture) -> Driver {
    lab.driver.clone().timeout(Duration::from_secs(40 * 60))
}

/// Checks that a warning with a hint has these parts, and that the operation then times out.
async fn assert_stalls<T: std::fmt::Debug>(operation: Operation<T>, parts: &[&str]) {
    let (result, events) = run_with_events(operation).await;
    let error = result.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");

    let warnings = events.iter().filter_map(|event| match event {
        EventKind::Warning { problem } if !problem.hint.is_empty() => Some(problem.to_string()),
        _ => None,
    });
    assert_contains(warnings.collect::<Vec<_>>().join("\n"), parts);
}

fn trouble(method: &str, path: &str, trouble: Trouble) -> Fault {
    Fault::new(
        method,
        path,
        FaultKind::Trouble {
            trouble,
            seconds: None,
        },
    )
}

#[tokio::test]
async fn creation_names_the_cluster_or_a_node() {
    let lab = ProfilesFixture::start().await;
    let _fault = inject_fault(
        &lab.testbed,
        trouble(
            "POST",
            "/v1/spectroclusters/maas",
            Trouble::ExpiredCredentials,
        ),
    );
    let creation = impatient(&lab).apply(&lab.document(), &ApplyOptions::new());
    assert_stalls(creation, &["no progress for 15 minutes: waiting for `"]).await;
}

#[tokio::test]
async fn scaling_names_the_pool() {
    let lab = ProfilesFixture::start().await;
    let uid = lab.apply().await.unwrap().uid;
    lab.testbed
        .palette()
        .inject(&uid, Trouble::ExpiredCredentials, 7200);
    assert_stalls(
        impatient(&lab).scale("shop", None, 2),
        &["no progress for 15 minutes", "pool \"workers\""],
    )
    .await;
}

#[tokio::test]
async fn deletion_names_the_state_of_the_cluster() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.testbed
        .palette()
        .set_gateway_state(GatewayState::Stopped);
    assert_stalls(
        impatient(&lab).delete("shop"),
        &["`status.state` of cluster \"shop\""],
    )
    .await;
}

#[tokio::test]
async fn gateway_installation_names_the_missing_registration() {
    let lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"applies_manifests": false}));
    let folder = tempfile::tempdir().unwrap();
    let manifest = folder.path().join("manifest.yaml");
    let installation = impatient(&lab)
        .clone()
        .gateway_manifest(manifest)
        .apply(&gateway_with(json!({})), &ApplyOptions::new());
    assert_stalls(
        installation,
        &["no progress for 15 minutes", "kubectl apply"],
    )
    .await;
}

#[tokio::test]
async fn stalled_replacement_stays_unfinished_until_it_is_reverted() {
    let mut lab = ProfilesFixture::start().await;
    let nodes = lab.apply().await.unwrap().look.nodes;
    let original = lab.document();
    let options = ApplyOptions::new()
        .approve_repave(true)
        .ignore_blockers(true);
    lab.fields["workers"][0]["machines"]["min_cpu"] = json!(400);
    for _ in 0..2 {
        assert_stalls(
            impatient(&lab).apply(&lab.document(), &options),
            &["outdated node"],
        )
        .await;
    }

    let reverted = impatient(&lab).apply(&original, &options).await.unwrap();
    assert_eq!(reverted.look.nodes, nodes);
}

#[tokio::test]
async fn status_gives_the_cause_of_a_node_that_does_not_join() {
    let lab = ProfilesFixture::start().await;
    let uid = lab.apply().await.unwrap().uid;
    assert_eq!(lab.driver.status("shop").await.unwrap().faults, []);
    lab.testbed
        .palette()
        .inject(&uid, Trouble::FailedDeployments, 5 * 3600);
    let patient = lab.driver.clone().timeout(Duration::from_secs(2 * 3600));
    patient.scale("shop", None, 2).await.unwrap_err();

    let status = lab.driver.status("shop").await.unwrap();
    assert_eq!(status.faults.len(), 1, "{status}");
    assert_eq!(status.faults[0].pool, "workers");
    assert_contains(
        status.to_string().to_lowercase(),
        &["(workers): ", "does not boot from the network"],
    );
}
