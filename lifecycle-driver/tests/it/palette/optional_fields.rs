//! Fields and routes that Palette may omit, and checks that the user can override.

use lifecycle_driver::{ApplyOptions, EventKind, Problem, ProfileDocument};
use sdk_transport::ErrorKind;
use serde_json::json;

use crate::support::event_collection::run_with_events;
use crate::support::fault_injection::{forbid, inject_fault};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, nginx};
use crate::support::request_history::write_summaries;

fn warnings(events: Vec<EventKind>) -> Vec<Problem> {
    let problems = events.into_iter().filter_map(|event| match event {
        EventKind::Warning { problem } => Some(problem),
        _ => None,
    });
    problems
        .filter(|problem| problem.code == "W_NOT_REPORTED")
        .collect()
}

#[tokio::test]
async fn account_name_comes_from_the_account_or_is_not_compared() {
    let mut lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"omits_account_name": true, "omits_gateway_annotation": true}));
    lab.apply().await.unwrap();
    lab.assert_up_to_date().await;

    lab.fields["cloud_account"]["name"] = json!("another");
    lab.assert_refused("`cloud_account/name` is maas-lab in the cluster")
        .await;

    let _fault = inject_fault(&lab.testbed, forbid("GET", "/v1/cloudaccounts/maas/*"));
    lab.assert_up_to_date().await;
    assert_contains(
        lab.plan().await,
        &["W_NOT_REPORTED", "`cloudAccountRef.name`", "`overlordUid`"],
    );
}

#[tokio::test]
async fn dropped_disk_size_is_sent_once_and_later_edits_still_show() {
    for annotations in ["replace", "drop"] {
        Box::pin(check_dropped_disk_size(annotations)).await;
    }
}

async fn check_dropped_disk_size(annotations: &str) {
    let mut lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"disk_size": "drop", "annotations": annotations}));
    lab.fields["workers"][0]["machines"]["min_disk_gb"] = json!(65);
    let (created, events) =
        run_with_events(lab.driver.apply(&lab.document(), &ApplyOptions::new())).await;
    let warnings = warnings(events);
    assert_eq!(warnings.len(), 1, "{warnings:?}");
    assert_contains(&warnings[0].message, &["does not store", "min_disk_gb"]);

    lab.assert_up_to_date().await;
    lab.fields["workers"][0]["size"] = json!(2);
    lab.fields["tags"] = json!(["team:shop"]);
    let scaled = lab.apply().await.unwrap().look.nodes;
    for node in created.unwrap().look.nodes {
        assert!(scaled.iter().any(|kept| kept.uid == node.uid), "{node:?}");
    }

    lab.assert_up_to_date().await;
    assert_eq!(
        lab.driver.describe("shop").await.unwrap().tags,
        ["team:shop"]
    );

    lab.fields["workers"][0]["machines"]["min_disk_gb"] = json!(100);
    assert_contains(lab.plan().await, &["min_disk_gb"]);
}

#[tokio::test]
async fn label_of_another_client_is_pruned_beside_a_label_of_palette() {
    let lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"adds_labels": true}));
    lab.apply().await.unwrap();
    lab.assert_up_to_date().await;

    let mut metadata = lab.call("GET", "", json!(null)).await["metadata"].take();
    metadata["labels"]["team"] = json!("other");
    let metadata = json!({"name": "shop", "labels": metadata["labels"], "annotations": metadata["annotations"]});
    lab.call("PATCH", "/metadata", json!({"metadata": metadata}))
        .await;
    lab.assert_up_to_date().await;
    let pruning = lab.driver.clone().prune(true);
    assert_contains(
        pruning.preview(&lab.document()).await.unwrap(),
        &["team:other"],
    );
}

#[tokio::test]
async fn refused_events_cause_one_warning_in_a_deletion() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.set_rules(json!({"events_status": 403}));

    let (deleted, events) = run_with_events(lab.driver.delete("shop")).await;
    assert_eq!(deleted.unwrap().leftovers, []);
    assert_eq!(warnings(events).len(), 1);
}

#[tokio::test]
async fn cluster_without_any_evidence_of_readiness_never_counts_as_ready() {
    let lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"omits_node_health": true, "omits_cluster_health": true}));
    let _fault = inject_fault(
        &lab.testbed,
        forbid("GET", "/v1/dashboard/spectroclusters/*/overview"),
    );

    let error = lab.apply().await.unwrap_err();
    assert_ne!(error.kind(), ErrorKind::Timeout, "{error}");
    assert_contains(error, &["`status.ready`", "`status.health`"]);
}

#[tokio::test]
async fn ignoring_blockers_overrides_validation_but_not_the_need_for_approval() {
    let mut lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"validation_rejects_clusters": true}));
    lab.assert_refused("`ignore_blockers`").await;

    let options = ApplyOptions::new().ignore_blockers(true);
    lab.driver.apply(&lab.document(), &options).await.unwrap();

    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    lab.testbed.history().clear();
    let error = lab
        .driver
        .apply(&lab.document(), &options)
        .await
        .unwrap_err();
    assert_eq!(error.code(), lifecycle_driver::APPROVAL_NEEDED, "{error}");
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn only_a_new_pool_without_zones_gets_a_warning() {
    let mut lab = ProfilesFixture::start().await;
    let count_warnings = async |lab: &ProfilesFixture| {
        let warnings = lab.driver.preview(&lab.document()).await.unwrap().warnings;
        warnings
            .iter()
            .filter(|warning| warning.code == "W_NO_ZONES")
            .count()
    };
    assert_eq!(count_warnings(&lab).await, 2);
    assert_contains(lab.driver.check(&lab.document()).await, &["W_NO_ZONES"]);

    lab.apply().await.unwrap();
    assert_eq!(count_warnings(&lab).await, 0);

    let mut pool = lab.fields["workers"][0].clone();
    pool["name"] = json!("batch");
    lab.fields["workers"].as_array_mut().unwrap().push(pool);
    assert_eq!(count_warnings(&lab).await, 1);
}

#[tokio::test]
async fn value_that_palette_rewrites_in_a_profile_hides_no_later_edit() {
    let lab = ProfilesFixture::start().await;
    lab.set_rules(json!({"rewrites_pack_values": true}));
    let profile = ProfileDocument::parse(
        include_str!("../../../../examples/profile.yaml"),
        "profile.yaml",
    )
    .unwrap();
    let uid = lab.driver.apply_profile(&profile).await.unwrap().uid;
    let plan = lab.driver.preview_profile(&profile).await.unwrap();
    assert_eq!(plan.changes, []);
    assert_contains(plan, &["W_NOT_REPORTED", "pack.namespace"]);

    let handle = lab.palette.cluster_profile(uid);
    let edit = palette_client::UpdatePackOptions::new().patch(json!({"owner": "someone else"}));
    handle.update_pack("cni-cilium-oss", &edit).await.unwrap();
    handle.publish().await.unwrap();
    assert_ne!(
        lab.driver.preview_profile(&profile).await.unwrap().changes,
        []
    );
}

#[tokio::test]
async fn new_pack_without_a_status_is_not_verified() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.publish("ingress@1.0.0", nginx("1.12.3")).await;
    lab.set_rules(json!({"omits_pack_status": true}));

    lab.fields["addon_profiles"] = json!([{"name": "ingress"}]);
    assert_contains(lab.apply().await.unwrap(), &["W_NOT_VERIFIED", "nginx"]);
    lab.fields["description"] = json!("edited");
    assert_eq!(lab.apply().await.unwrap().warnings, []);
}
