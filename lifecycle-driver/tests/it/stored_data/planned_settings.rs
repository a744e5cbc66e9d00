//! Saved plans that list the settings that they change, for one cluster and for a set of documents.

use std::collections::BTreeMap;

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::{
    ApplyOptions, ClusterDocument, DocumentSet, PLAN_CHANGED, SetOptions, SetPlan,
};
use serde_json::{Value, json};

use super::fixture::{edit_plan, move_plan, read_field, read_plan};
use crate::support::fault_injection::{forbid, inject_fault};
use crate::support::profiles_fixture::ProfilesFixture;
use crate::support::request_history::write_summaries;

const SETTINGS: &str = "1ba6fa57/saved-plan-settings";
const SET: &str = "1ba6fa57/saved-plan-set";

#[tokio::test]
async fn stored_plan_covers_its_settings_and_no_others() {
    let lab = ProfilesFixture::start().await;
    let [before, after] = ["/applied_document", "/document"].map(|pointer| {
        let text: String = read_field(SETTINGS, pointer);
        ClusterDocument::parse(&text, "cluster.yaml")
            .unwrap()
            .document
    });
    let options = ApplyOptions::new();
    let mut described = before.clone();
    described.description = Some("written by someone else".to_owned());
    let uid = lab.driver.apply(&described, &options).await.unwrap().uid;
    let plan = edit_plan(read_plan(SETTINGS, &lab.testbed), |plan| {
        plan.uid = Some(uid);
    });
    let driver = lab.driver.clone().plan(&plan);

    lab.testbed.history().clear();
    let error = driver.apply(&after, &options).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    lab.driver.apply(&before, &options).await.unwrap();
    assert_eq!(
        driver
            .apply(&after, &options)
            .await
            .unwrap()
            .look
            .nodes
            .len(),
        3
    );
}

#[tokio::test]
async fn stored_plan_of_a_set_creates_a_profile_a_cluster_and_pools() {
    let lab = ProfilesFixture::start().await;
    let (set, plan) = read_set(SET, &lab);

    let count_deployed = || {
        lab.testbed
            .region()
            .machines()
            .iter()
            .filter(|machine| machine.status == "Deployed")
            .count()
    };
    let before = count_deployed();
    lab.driver
        .apply_set(&set, &SetOptions::new().plan(plan))
        .await
        .unwrap();
    assert_eq!(count_deployed(), before + 3);
}

#[tokio::test]
async fn stored_plan_of_a_set_keeps_fail_fast() {
    let lab = ProfilesFixture::start().await;
    let (set, plan) = read_set("57d45a7a/saved-plan-fail-fast", &lab);
    let options = SetOptions::new().plan(plan);

    let fault = inject_fault(&lab.testbed, forbid("POST", "/v1/spectroclusters/maas"));
    let error = lab.driver.apply_set(&set, &options).await.unwrap_err();
    assert_eq!(
        error.details().unwrap()["documents"][1]["error"]["code"],
        "NOT_STARTED",
        "{error}"
    );

    drop(fault);
    assert_eq!(
        lab.driver
            .apply_set(&set, &options)
            .await
            .unwrap()
            .documents
            .len(),
        2
    );
}

fn read_set(name: &str, lab: &ProfilesFixture) -> (DocumentSet, SetPlan) {
    let documents: BTreeMap<String, String> = read_field(name, "/documents");
    let documents = documents
        .iter()
        .map(|(file, text)| AnyDocument::parse(text, file).unwrap());
    let set = DocumentSet::new(documents).unwrap();

    let mut previews: Vec<Value> = read_field(name, "/plan");
    for preview in &mut previews {
        let plan = serde_json::from_value(preview["agreement"].take()).unwrap();
        preview["agreement"] = json!(move_plan(plan, &lab.testbed));
    }
    let plan = SetPlan::parse(&json!(previews).to_string(), "plan.json").unwrap();
    (set, plan)
}
