//! No working node is released for an image that MAAS lacks, or lists without a complete version.

use lifecycle_driver::ApplyOptions;
use maas_client::{BootResourceFilter, Client, CreateBootResource};
use serde_json::json;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::pools_fixture::{PoolsFixture, lab_document};
use crate::support::profiles_fixture::{
    ProfilesFixture, RANGES, assert_contains, infra_packs, publish_profile,
};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::edge_cluster;
use crate::support::simulated_time::maas_client;

const INCOMPLETE: &str = "custom/next";

/// Leaves what an interrupted upload leaves: the record, and none of the bytes.
async fn begin_upload(maas: &Client) {
    let options = CreateBootResource::new().sha256("a".repeat(64)).size(1000);
    let images = maas.boot_resources();
    let created = images.create(INCOMPLETE, "amd64/generic", &options);
    created.await.unwrap();
}

async fn delete_image(maas: &Client, name: &str) {
    let images = maas.boot_resources();
    let listed = images.list(&BootResourceFilter::new()).await.unwrap();
    for image in listed.iter().filter(|it| it.name == name) {
        images.delete(image.id).await.unwrap();
    }
}

fn approved() -> ApplyOptions {
    ApplyOptions::new().approve_repave(true)
}

#[tokio::test]
async fn pool_releases_no_member_for_an_incomplete_image() {
    let lab = PoolsFixture::start().await;
    let mut file = lab_document(1, "jammy", "rolling_update: contract_first");
    lab.admin.apply(&file).await.unwrap();
    begin_upload(&lab.maas).await;

    file.document.pools[0].image = INCOMPLETE.to_owned();
    let error = lab.admin.apply(&file).await.unwrap_err();
    assert_eq!(error.code(), "E_NOT_FOUND");
    assert_contains(error, &["no complete version"]);
    assert_eq!(lab.count_requests("release"), 0);
}

#[tokio::test]
async fn cluster_api_writes_nothing_for_an_incomplete_image() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    begin_upload(&management.maas()).await;

    document.image = Some(INCOMPLETE.to_owned());
    let update = management.driver.apply(&document, &approved());
    assert_contains(update.await.unwrap_err().report(), &["no complete version"]);
    assert!(management.objects.lock().unwrap().written.is_empty());
}

#[tokio::test]
async fn palette_creates_no_cluster_for_an_incomplete_image() {
    let mut lab = ProfilesFixture::start().await;
    begin_upload(&maas_client(&lab.testbed)).await;

    lab.fields["image"] = json!(INCOMPLETE);
    let error = lab.apply().await.unwrap_err();
    assert_contains(error.report(), &["no complete version"]);
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn new_os_pack_is_blocked_by_its_missing_image_unless_the_user_overrides_that() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let mut packs = infra_packs(RANGES);
    packs[0]["tag"] = json!("24.04");
    publish_profile(&lab.palette.tenant(), "maas-infra@1.2.0", packs).await;
    delete_image(&maas_client(&lab.testbed), "ubuntu/noble").await;
    lab.testbed.history().clear();

    lab.fields["cluster_profile"]["version"] = json!("1.2.0");
    lab.fields["image"] = json!("ubuntu/noble");
    let document = lab.document();
    assert!(!lab.driver.preview(&document).await.unwrap().feasible);
    let error = lab.driver.apply(&document, &approved()).await.unwrap_err();
    assert_contains(error.report(), &["ubuntu/noble"]);
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    let forced = approved().ignore_blockers(true);
    let mut update = lab.driver.apply(&document, &forced);
    while write_summaries(&lab.testbed).is_empty() {
        update.next().await.unwrap();
    }
}

#[tokio::test]
async fn other_changes_warn_of_a_missing_image_only_if_they_deploy_nodes() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.fields["image"] = json!("custom/retired");
    let original = lab.fields.clone();

    for (pointer, value, deploys) in [
        ("/workers/0/size", json!(2), true),
        ("/cluster_profile/version", json!("1.1.0"), true),
        ("/workers/0/machines/min_cpu", json!(4), true),
        ("/workers/0/size", json!(0), false),
    ] {
        lab.fields = original.clone();
        *lab.fields.pointer_mut(pointer).unwrap() = value;
        let preview = lab.driver.preview(&lab.document()).await.unwrap();
        let warns = |it: &lifecycle_driver::Problem| it.message.contains("custom/retired");
        assert!(preview.feasible, "{preview}");
        assert_eq!(preview.warnings.iter().any(warns), deploys, "{preview}");
    }
}
