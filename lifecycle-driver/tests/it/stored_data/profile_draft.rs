//! The drafts that `apply` made from profile documents with `patch`, `append` and `presets`.

use lifecycle_driver::ProfileDocument;

use super::fixture::{read_field, read_plan};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, call};
use crate::support::request_history::write_summaries;

const NAME: &str = "profile-draft";

/// Creates the draft, and returns its document and UID.
async fn load_draft(lab: &ProfilesFixture) -> (ProfileDocument, String) {
    let request = read_field(NAME, "/create_request");
    let created = call(&lab.palette, "POST", "/v1/clusterprofiles", request).await;
    let text: String = read_field(NAME, "/document");
    let file = ProfileDocument::parse(&text, "profile.yaml").unwrap();
    (file, created["uid"].as_str().unwrap().to_owned())
}

async fn assert_up_to_date(lab: &ProfilesFixture, file: &ProfileDocument) {
    lab.testbed.history().clear();
    assert_eq!(lab.driver.apply_profile(file).await.unwrap().changes, []);
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);
}

#[tokio::test]
async fn stored_draft_is_published_under_its_saved_plan() {
    let lab = ProfilesFixture::start().await;
    let (file, uid) = load_draft(&lab).await;
    let error = lab.driver.describe_profile("network").await.unwrap_err();
    assert_contains(error, &["not published"]);

    let driver = lab.driver.clone().plan(&read_plan(NAME, &lab.testbed));
    let applied = driver.apply_profile(&file).await.unwrap();
    assert_eq!((applied.uid, applied.is_new), (uid, true));
    assert_up_to_date(&lab, &file).await;
}

/// `apply` rewrites a draft, so only a draft that is published unchanged can show a difference.
#[tokio::test]
async fn patch_still_produces_the_stored_values() {
    let lab = ProfilesFixture::start().await;
    let (file, uid) = load_draft(&lab).await;
    lab.palette.cluster_profile(&uid).publish().await.unwrap();
    assert_up_to_date(&lab, &file).await;
}

#[tokio::test]
async fn presets_and_append_still_produce_the_stored_values() {
    const EDITED: &str = "1ba6fa57/profile-edits";
    let lab = ProfilesFixture::start().await;
    let created = call(
        &lab.palette,
        "POST",
        "/v1/clusterprofiles",
        read_field(EDITED, "/create_request"),
    )
    .await;
    lab.palette
        .cluster_profile(created["uid"].as_str().unwrap())
        .publish()
        .await
        .unwrap();

    let text: String = read_field(EDITED, "/document");
    assert_up_to_date(
        &lab,
        &ProfileDocument::parse(&text, "profile.yaml").unwrap(),
    )
    .await;
}

#[tokio::test]
async fn profile_with_secret_names_keeps_its_stored_digests() {
    const SECRETS: &str = "57d45a7a/profile-secrets";
    let request: serde_json::Value = read_field(SECRETS, "/create_request");
    let text: String = read_field(SECRETS, "/document");
    let file = ProfileDocument::parse(&text, "profile.yaml").unwrap();

    let lab = ProfilesFixture::start().await;
    let created = call(&lab.palette, "POST", "/v1/clusterprofiles", request.clone()).await;
    lab.palette
        .cluster_profile(created["uid"].as_str().unwrap())
        .publish()
        .await
        .unwrap();
    assert_up_to_date(&lab, &file).await;

    let fresh = ProfilesFixture::start().await;
    let uid = fresh.driver.apply_profile(&file).await.unwrap().uid;
    let written = fresh
        .palette
        .cluster_profile(&uid)
        .get()
        .await
        .unwrap()
        .metadata;
    let key = "palette-maas/document";
    assert_eq!(
        written.annotations[key],
        request["metadata"]["annotations"][key]
    );
}
