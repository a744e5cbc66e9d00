//! `deletion_protection` of clusters and gateways.

use std::time::Duration;

use lifecycle_driver::{ApplyOptions, DELETION_PROTECTED};
use serde_json::json;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::edge_cluster;

#[tokio::test(start_paused = true)]
async fn protected_cluster_is_deleted_only_after_an_apply_without_the_field() {
    for annotations in ["replace", "merge", "drop"] {
        let mut lab = ProfilesFixture::start().await;
        lab.set_rules(json!({"annotations": annotations}));
        lab.fields["deletion_protection"] = true.into();
        lab.apply().await.unwrap();
        lab.driver.scale("shop", None, 2).await.unwrap();
        lab.fields["workers"][0]["size"] = 2.into();
        assert!(
            lab.driver
                .describe("shop")
                .await
                .unwrap()
                .deletion_protection
        );
        lab.assert_up_to_date().await;

        let preview = lab.driver.preview_delete("shop").await.unwrap();
        assert_eq!(preview.blockers[0].code, DELETION_PROTECTED);
        let refusal = lab.driver.delete("shop").await.unwrap_err();
        assert_eq!(refusal.code(), DELETION_PROTECTED, "{annotations}");
        assert_eq!(write_summaries(&lab.testbed), [""; 0]);

        lab.fields
            .as_object_mut()
            .unwrap()
            .remove("deletion_protection");
        assert_contains(lab.plan().await, &["deletion_protection", "true → false"]);
        lab.apply().await.unwrap();
        lab.driver.delete("shop").await.unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn unfinished_creation_is_not_protected_until_a_run_finishes_it() {
    for resumes in [false, true] {
        let mut lab = ProfilesFixture::start().await;
        lab.fields["deletion_protection"] = true.into();
        let brief = ApplyOptions::new().timeout(Duration::from_secs(60));
        assert_eq!(lab.apply_with(brief).await.unwrap_err().code(), "TIMEOUT");
        if resumes {
            lab.apply().await.unwrap();
            let refusal = lab.driver.delete("shop").await.unwrap_err();
            assert_eq!(refusal.code(), DELETION_PROTECTED);
        } else {
            lab.driver.abort("shop").await.unwrap();
        }
    }
}

#[tokio::test(start_paused = true)]
async fn protection_does_not_block_a_deletion_that_has_begun() {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["deletion_protection"] = true.into();
    lab.apply().await.unwrap();
    lab.call("DELETE", "", json!(null)).await;
    let deleted = lab.driver.delete("shop").await.unwrap();
    assert_eq!(deleted.machines.len(), 2);
}

#[tokio::test(start_paused = true)]
async fn cluster_api_protects_a_cluster_too() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let (driver, options) = (&management.driver, &ApplyOptions::new());
    document.deletion_protection = true;
    assert_contains(
        driver.preview(&document).await.unwrap(),
        &["deletion_protection"],
    );
    driver.apply(&document, options).await.unwrap();
    assert!(
        driver
            .describe(&document.name)
            .await
            .unwrap()
            .deletion_protection
    );
    let refusal = driver.delete(&document.name).await.unwrap_err();
    assert_eq!(refusal.code(), DELETION_PROTECTED);

    document.deletion_protection = false;
    driver.apply(&document, options).await.unwrap();
    assert_eq!(
        driver
            .preview_delete(&document.name)
            .await
            .unwrap()
            .blockers,
        []
    );
}
