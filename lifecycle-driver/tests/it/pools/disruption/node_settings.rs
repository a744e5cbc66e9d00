//! A `same_machine` redeployment restores the labels and taints that users gave the Node.

use serde_json::{Value, json};

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::workers_fixture::WorkersFixture;

const SAME_MACHINE: &str = "same_machine: true, rolling_update: contract_first";

fn user_settings() -> Value {
    json!([{"node-role.kubernetes.io/ceph": "", "team": "db"}, [{"key": "ceph-only", "effect": "NoSchedule"}]])
}

fn settings_of(lab: &WorkersFixture) -> Value {
    let node = lab.node(&lab.names[0]);
    json!([node["metadata"]["labels"], node["spec"]["taints"]])
}

async fn start_labelled_worker() -> WorkersFixture {
    let lab = WorkersFixture::start(1, SAME_MACHINE).await;
    lab.edit_node(&lab.names[0], |node| {
        node["metadata"]["labels"] = user_settings()[0].clone();
        node["metadata"]["labels"]["kubernetes.io/os"] = "linux".into();
        let pressure = json!({"key": "node.kubernetes.io/disk-pressure", "effect": "NoSchedule"});
        node["spec"]["taints"] = json!([pressure, user_settings()[1][0]]);
    });
    lab.request_restart(&lab.names[0]);
    lab
}

#[tokio::test]
async fn labels_and_taints_return_even_if_the_update_is_interrupted() {
    for event in [
        "deleting the Kubernetes node",
        "allocating",
        "deploying",
        "restoring node labels",
    ] {
        let lab = start_labelled_worker().await;
        let uid = lab.node(&lab.names[0])["metadata"]["uid"].clone();
        let updated = lab.edited(1, "noble");
        pause_at_event(&mut lab.driver().apply(&updated), event).await;
        lab.driver().apply(&updated).await.unwrap();
        assert_ne!(lab.node(&lab.names[0])["metadata"]["uid"], uid);
        assert_eq!(settings_of(&lab), user_settings(), "{event}");
    }
}

#[tokio::test]
async fn settings_that_a_user_removes_stay_removed() {
    let lab = start_labelled_worker().await;
    lab.driver().apply(&lab.edited(1, "noble")).await.unwrap();
    lab.edit_node(&lab.names[0], |node| {
        node["metadata"]["labels"] = json!({});
        node["spec"]["taints"] = Value::Null;
    });
    for series in ["noble", "jammy"] {
        lab.driver().apply(&lab.edited(1, series)).await.unwrap();
        assert_eq!(settings_of(&lab), json!([{}, null]));
    }
}

#[tokio::test]
async fn settings_survive_a_failed_deployment() {
    let lab = start_labelled_worker().await;
    lab.testbed
        .region()
        .fail_next_deploy(&lab.names[0], "curtin failed");
    lab.driver().apply(&lab.edited(1, "noble")).await.unwrap();
    assert_eq!(settings_of(&lab), user_settings());
}

const DISKS: &str = "node.longhorn.io/default-disks-config";

async fn start_annotated_worker() -> WorkersFixture {
    let lab = WorkersFixture::start(1, SAME_MACHINE).await;
    for (manager, metadata) in [
        (
            "kubectl-annotate",
            json!({"annotations": {DISKS: r#"[{"path":"/srv"}]"#}}),
        ),
        (
            "unknown-tool",
            json!({"annotations": {"contact": "ops@lab.test, room 4"}, "labels": {"team": "db"}}),
        ),
        (
            "flanneld",
            json!({"annotations": {"flannel.alpha.coreos.com/public-ip": "10.0.0.9"}}),
        ),
        (
            "gpu-operator",
            json!({"labels": {"nvidia.com/gpu-driver-upgrade-state": "upgrade-failed"}}),
        ),
        (
            "kubectl-label",
            json!({"labels": {"nvidia.com/gpu.deploy.dcgm": "paused-for-driver-upgrade"}}),
        ),
    ] {
        lab.kubernetes
            .state()
            .patch_node(&lab.names[0], manager, &json!({"metadata": metadata}))
            .unwrap();
    }
    lab
}

#[tokio::test]
async fn annotations_return_and_the_state_of_controllers_does_not() {
    let lab = start_annotated_worker().await;
    let mut expected = lab.node(&lab.names[0])["metadata"]["annotations"].clone();
    expected
        .as_object_mut()
        .unwrap()
        .remove("flannel.alpha.coreos.com/public-ip");
    lab.driver().apply(&lab.edited(1, "noble")).await.unwrap();

    let metadata = &lab.node(&lab.names[0])["metadata"];
    assert_eq!(metadata["annotations"], expected);
    assert_eq!(metadata["labels"], json!({"team": "db"}));
}

#[tokio::test]
async fn interrupted_update_names_the_annotation_that_it_could_not_store() {
    let lab = start_annotated_worker().await;
    let updated = lab.edited(1, "noble");
    assert!(
        lab.driver()
            .preview(&updated)
            .await
            .unwrap()
            .to_string()
            .contains(DISKS)
    );
    pause_at_event(&mut lab.driver().apply(&updated), "deploying").await;
    let (result, events) = run_with_events(lab.driver().apply(&updated)).await;
    result.unwrap();

    assert!(format_events(&events).contains(DISKS));
    let annotations = &lab.node(&lab.names[0])["metadata"]["annotations"];
    assert_eq!(annotations["contact"], "ops@lab.test, room 4");
    assert!(annotations[DISKS].is_null());
}
