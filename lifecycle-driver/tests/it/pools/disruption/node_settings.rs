//! A `same_machine` redeployment restores the labels and taints that users gave the Node.

use serde_json::{Value, json};

use crate::support::event_collection::pause_at_event;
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
