//! For an edit of any field, on any back end, a saved plan that omits a changed setting allows no write.

use lifecycle_core::spec::fingerprint;
use lifecycle_driver::{ApplyOptions, ClusterPreview, PLAN_CHANGED, SavedPlan};
use serde_json::json;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::field_edits::{
    cluster_schema_fields, full_document, parse_cluster, with_changed_field,
};
use crate::support::profiles_fixture::publish_example_profiles;
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::{palette_driver, testbed_builder};

/// These edits make another document, or an unreadable one. The sample add-on is a file that does not exist.
const NOT_EDITS: [&str; 4] = ["/schema_version", "/name", "/managed_by", "/addons"];

fn cluster_fields() -> impl Iterator<Item = String> {
    cluster_schema_fields()
        .into_iter()
        .filter(|it| !NOT_EDITS.contains(&&**it))
}

/// Returns the plans that each omit one setting of a feasible preview.
fn incomplete_plans(field: &str, preview: &ClusterPreview) -> Vec<SavedPlan> {
    let Some(plan) = preview
        .agreement
        .as_ref()
        .filter(|_| !preview.changes.is_empty())
    else {
        return Vec::new();
    };
    let settings = plan.settings.as_ref().unwrap();
    assert!(!settings.is_empty(), "the saved plan omits {field}");

    let without = |path: &String| {
        let mut json = json!(plan);
        json["settings"].as_object_mut().unwrap().remove(path);
        json["id"] = "".into();
        let mut plan: SavedPlan = serde_json::from_value(json).unwrap();
        plan.id = fingerprint(&plan);
        plan
    };
    settings.keys().map(without).collect()
}

#[tokio::test(start_paused = true)]
async fn palette_writes_no_setting_that_the_plan_omits() {
    let (before, options) = (full_document(), ApplyOptions::new());
    let testbed = testbed_builder().machines(120).start().await.unwrap();
    publish_example_profiles(&testbed).await;
    let driver = palette_driver(&testbed);
    driver
        .apply(&parse_cluster(&before), &options)
        .await
        .unwrap();
    testbed.history().clear();

    let mut refusals = 0;
    for field in cluster_fields() {
        let after = with_changed_field(&before, &field, &testbed.palette().profile_versions()[1].1);
        for plan in incomplete_plans(&field, &driver.preview(&after).await.unwrap()) {
            let error = driver
                .clone()
                .plan(&plan)
                .apply(&after, &options)
                .await
                .expect_err(&field);
            assert_eq!(
                (error.code(), write_summaries(&testbed)),
                (PLAN_CHANGED, Vec::new()),
                "{field}: {error}"
            );
            refusals += 1;
        }
    }
    assert!(refusals >= 80, "only {refusals} refusals");
}

#[tokio::test]
async fn cluster_api_writes_no_setting_that_the_plan_omits() {
    let mut before = full_document();
    before["managed_by"] = "cluster_api".into();
    before["features"].take();
    before["image"] = "custom/node".into();
    before["workers"][0]["machines"] = before["control_plane"]["machines"].clone();
    let management = FakeManagementCluster::start_in_region(&parse_cluster(&before), 120).await;

    let mut refusals = 0;
    for field in cluster_fields() {
        let after = with_changed_field(&before, &field, "uid");
        for plan in incomplete_plans(&field, &management.driver.preview(&after).await.unwrap()) {
            let driver = management.driver.clone().plan(&plan);
            let error = driver
                .apply(&after, &ApplyOptions::new())
                .await
                .expect_err(&field);
            assert_eq!(error.code(), PLAN_CHANGED, "{field}: {error}");
            assert!(
                management.objects.lock().unwrap().written.is_empty(),
                "{field}"
            );
            refusals += 1;
        }
    }
    assert!(refusals >= 30, "only {refusals} refusals");
}
