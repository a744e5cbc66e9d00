//! `namespaces` and `role_bindings`, whose routes replace a whole collection that other people share.

use lifecycle_driver::{ApplyOptions, ClusterDocument, PLAN_CHANGED};
use serde_json::{Value, json};

use crate::support::field_edits::{example_namespaces, example_role_bindings};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};

async fn items(lab: &ProfilesFixture, collection: &str) -> Vec<Value> {
    let listed = lab
        .call("GET", &format!("/config/{collection}"), Value::Null)
        .await;
    let items = listed["items"].as_array().unwrap().iter();
    items
        .map(|item| json!({"metadata": {"name": item["metadata"]["name"]}, "spec": item["spec"]}))
        .collect()
}

/// Adds an item, as the Palette UI does.
async fn add(lab: &ProfilesFixture, collection: &str, name: &str, spec: Value) {
    let mut items = items(lab, collection).await;
    items.push(json!({"metadata": {"name": name}, "spec": spec}));
    lab.call(
        "PUT",
        &format!("/config/{collection}"),
        json!({collection: items}),
    )
    .await;
}

async fn namespace_names(lab: &ProfilesFixture) -> Value {
    items(lab, "namespaces")
        .await
        .iter()
        .map(|item| item["metadata"]["name"].clone())
        .collect()
}

/// Returns the name of each bound subject, sorted.
async fn subjects(lab: &ProfilesFixture) -> Vec<String> {
    let sets = items(lab, "rbacs").await;
    let bindings = sets
        .iter()
        .flat_map(|set| set["spec"]["bindings"].as_array().unwrap());
    let subjects = bindings.flat_map(|binding| binding["subjects"].as_array().unwrap());
    let mut names: Vec<String> = subjects
        .map(|subject| subject["name"].as_str().unwrap().to_owned())
        .collect();
    names.sort();
    names
}

fn stored_binding(group: &str) -> Value {
    let role = json!({"kind": "ClusterRole", "name": "view"});
    json!({"bindings": [{"type": "ClusterRoleBinding", "role": role, "subjects": [{"type": "Group", "name": group}]}]})
}

fn viewers(groups: &[&str]) -> Value {
    let subjects: Value = groups
        .iter()
        .map(|name| json!({"kind": "Group", "name": name}))
        .collect();
    json!([{"role": "view", "subjects": subjects}])
}

#[tokio::test]
async fn namespace_is_kept_until_the_hinted_call_deletes_it() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["namespaces"] = example_namespaces();
    let uid = lab.apply().await.unwrap().uid;
    add(
        &lab,
        "namespaces",
        "audit",
        json!({"resourceAllocation": {"cpuCores": 7.5}}),
    )
    .await;

    lab.fields["namespaces"] = json!([{"name": "web", "cpu_cores": 1}]);
    assert_contains(
        lab.plan().await,
        &[
            "+web, cpu_cores 1",
            "W_NAMESPACE_KEPT",
            "\"shop\"",
            "delete_namespace",
        ],
    );
    let before = items(&lab, "namespaces").await;
    lab.apply().await.unwrap();
    assert_eq!(namespace_names(&lab).await, json!(["shop", "audit", "web"]));
    let after = items(&lab, "namespaces").await;
    assert_eq!(after[0]["spec"]["resourceAllocation"]["cpuCores"], 0);
    assert_eq!(after[1], before[1]);
    lab.assert_up_to_date().await;

    lab.palette
        .cluster(uid)
        .delete_namespace("shop")
        .await
        .unwrap();
    assert_eq!(namespace_names(&lab).await, json!(["audit", "web"]));
}

#[tokio::test]
async fn only_the_bindings_that_a_document_added_are_removed() {
    for annotations in ["replace", "merge", "drop"] {
        let mut lab = ProfilesFixture::start().await;
        lab.set_rules(json!({"annotations": annotations}));
        lab.fields["role_bindings"] = viewers(&["sales", "support"]);
        lab.apply().await.unwrap();
        add(&lab, "rbacs", "audit", stored_binding("auditors")).await;

        lab.fields["role_bindings"] = viewers(&["sales"]);
        lab.apply().await.unwrap();
        assert_eq!(subjects(&lab).await, ["auditors", "sales"], "{annotations}");

        lab.fields.as_object_mut().unwrap().remove("role_bindings");
        lab.apply().await.unwrap();
        assert_eq!(subjects(&lab).await, ["auditors"], "{annotations}");
        assert_contains(lab.plan().await, &["Not managed", "Group auditors"]);
        lab.assert_up_to_date().await;
    }
}

#[tokio::test]
async fn unmanaged_values_stay_and_describe_exports_them() {
    let mut lab = ProfilesFixture::start().await;
    let without = lab.fields.clone();
    lab.fields["namespaces"] = example_namespaces();
    lab.fields["role_bindings"] = example_role_bindings();
    lab.fields["time_zone"] = json!("Europe/Berlin");
    lab.fields["workers"][0]["annotations"] = json!({"lab.test/owner": "shop"});
    let written = lab.document();
    lab.apply().await.unwrap();

    lab.fields = without;
    lab.forget_managed_settings().await;
    lab.assert_only_recorded().await;
    lab.fields["workers"][0]["size"] = json!(2);
    lab.apply().await.unwrap();

    let described = lab.driver.describe("shop").await.unwrap();
    assert_eq!(described.namespaces, written.namespaces);
    assert_eq!(described.role_bindings, written.role_bindings);
    assert_eq!(described.time_zone, written.time_zone);
    assert_eq!(
        described.workers[0].annotations,
        written.workers[0].annotations
    );
    assert_eq!(lab.driver.preview(&described).await.unwrap().changes, []);
}

#[tokio::test]
async fn saved_plan_does_not_cover_a_grant_that_was_revoked_since() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["role_bindings"] = viewers(&["sales"]);
    lab.apply().await.unwrap();

    lab.fields["role_bindings"] = viewers(&["sales", "support"]);
    let plan = lab
        .driver
        .preview(&lab.document())
        .await
        .unwrap()
        .agreement
        .unwrap();
    lab.call("PUT", "/config/rbacs", json!({"rbacs": []})).await;

    let run = lab
        .driver
        .clone()
        .plan(&plan)
        .apply(&lab.document(), &ApplyOptions::new());
    assert_eq!(run.await.unwrap_err().code(), PLAN_CHANGED);
    assert_eq!(subjects(&lab).await, [""; 0]);
}

#[tokio::test]
async fn role_is_revoked_in_whichever_set_it_is() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["role_bindings"] = viewers(&["sales", "support"]);
    assert_contains(lab.plan().await, &["+ClusterRole view for Group sales"]);
    lab.apply().await.unwrap();
    add(&lab, "rbacs", "copy", stored_binding("support")).await;

    lab.fields["role_bindings"] = viewers(&["sales"]);
    lab.apply().await.unwrap();
    assert_eq!(subjects(&lab).await, ["sales"]);

    // Another client moves the grant.
    lab.call(
        "PUT",
        "/config/rbacs",
        json!({"rbacs": [{"spec": stored_binding("sales")}]}),
    )
    .await;
    lab.fields["role_bindings"] = json!([]);
    lab.apply().await.unwrap();
    assert_eq!(subjects(&lab).await, [""; 0]);
}

#[tokio::test]
async fn described_cluster_is_unchanged_after_edits_by_another_client() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();

    let mut in_pattern = stored_binding("shop");
    in_pattern["bindings"][0]["type"] = json!("RoleBinding");
    in_pattern["bindings"][0]["namespace"] = json!("/^shop-/");
    let schedule = json!({"scheduledRunTime": "0 4 * * *"});
    let locations = lab
        .palette
        .backup_locations()
        .list(&Default::default())
        .await
        .unwrap();
    let location = &locations[0].metadata.uid;
    for (method, path, body) in [
        (
            "PUT",
            "/config/namespaces",
            json!({"namespaces": [{"metadata": {"name": "/^shop-/"}, "spec": {"isRegex": true}}]}),
        ),
        (
            "PUT",
            "/config/rbacs",
            json!({"rbacs": [{"spec": in_pattern}, {"spec": stored_binding("all")}]}),
        ),
        (
            "POST",
            "/features/backup",
            json!({"backupLocationUid": location, "backupPrefix": "shop", "schedule": schedule}),
        ),
        (
            "POST",
            "/features/complianceScan",
            json!({"kubeBench": {"schedule": schedule}}),
        ),
        (
            "PATCH",
            "/clusterConfig/osPatch",
            json!({"osPatchConfig": {"patchOnBoot": true}}),
        ),
    ] {
        lab.call(method, path, body).await;
        let described = lab.driver.describe("shop").await.unwrap();
        let preview = lab.driver.preview(&described).await.unwrap();
        assert!(preview.feasible && !preview.has_work(), "{path}: {preview}");
    }
}

#[tokio::test]
async fn namespace_pattern_must_close_its_brackets() {
    let mut lab = ProfilesFixture::start().await;
    for (name, is_valid) in [
        ("/team-(a|b)[(]\\)/", true),
        ("/team-(/", false),
        ("~/team-[a/", false),
        ("/a)/", false),
    ] {
        lab.fields["namespaces"] = json!([{"name": name}]);
        let findings = lab.document().check();
        assert_eq!(
            findings
                .iter()
                .all(|finding| finding.path != "/namespaces/0/name"),
            is_valid,
            "{name}"
        );
    }
}

#[tokio::test]
async fn binding_with_an_empty_namespace_is_not_granted_everywhere() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["role_bindings"] = viewers(&["sales"]);
    lab.fields["role_bindings"][0]["namespace"] = Value::Null;
    let error = ClusterDocument::parse(&lab.fields.to_string(), "cluster.yaml").unwrap_err();
    assert_contains(error, &["has a `namespace` without a value"]);
}
