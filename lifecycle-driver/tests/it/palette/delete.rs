//! Deletions that are interrupted, or that race with a creation.

use std::time::Duration;

use lifecycle_driver::{ApplyOptions, EventKind};
use palette_client::CloudAccountFilter;
use sdk_transport::ErrorKind;

use crate::support::palette_fixture::{project_client, start_palette};
use crate::support::sample_documents::example_cluster;

/// The cloud account contains the MAAS API key, so it must not be left behind.
#[tokio::test(start_paused = true)]
async fn repeated_delete_removes_the_cloud_account_left_by_an_interrupted_delete() {
    let fixture = start_palette().await;
    let (document, _) = example_cluster();
    let created = fixture.driver.apply(&document, &ApplyOptions::new()).await;
    created.unwrap();
    let preview = fixture.driver.preview_delete(&document.name).await.unwrap();
    let agreed = fixture.driver.clone().plan(&preview.agreement.unwrap());
    let other = fixture.driver.preview(&document).await.unwrap();
    let other = fixture.driver.clone().plan(&other.agreement.unwrap());
    let mut interrupted = agreed.delete(&document.name);
    while let Some(event) = interrupted.next().await {
        if matches!(event.kind, EventKind::Machine { .. }) {
            break;
        }
    }
    drop(interrupted);
    // Palette finishes the deletion without the driver.
    fixture
        .testbed
        .clock()
        .sleep(Duration::from_secs(3600))
        .await;
    let palette = project_client(&fixture);
    let accounts = palette.cloud_accounts();
    let filter = CloudAccountFilter::new();
    let remaining = accounts.list(&filter).collect_all().await.unwrap();
    assert_eq!(remaining.len(), 1, "the one that was made for the cluster");
    let refused = other.delete(&document.name).await.unwrap_err();
    assert_eq!(refused.kind(), ErrorKind::InvalidInput, "{refused}");
    let deleted = agreed.delete(&document.name).await.unwrap();
    assert_eq!(deleted.uid, None, "{deleted}");
    assert!(
        accounts
            .list(&filter)
            .collect_all()
            .await
            .unwrap()
            .is_empty()
    );
    let gone = fixture.driver.delete(&document.name).await.unwrap_err();
    assert_eq!(gone.kind(), ErrorKind::NotFound);
}

/// This happens if the last cluster that used the account is deleted concurrently.
#[tokio::test(start_paused = true)]
async fn cloud_account_deleted_during_creation_is_recreated() {
    let fixture = start_palette().await;
    let (document, _) = example_cluster();
    let palette = project_client(&fixture);
    let accounts = || palette.cloud_accounts().list(&CloudAccountFilter::new());
    let mut creation = fixture.driver.apply(&document, &ApplyOptions::new());
    while let Some(event) = creation.next().await {
        if event.to_string().contains("edge-lab (cluster): creating") {
            break;
        }
    }
    let first = accounts().await.unwrap()[0].metadata.uid.clone();
    palette.cloud_account(&first).delete().await.unwrap();
    creation.finish().await.unwrap();
    let accounts = accounts().await.unwrap();
    assert!(accounts.len() == 1 && accounts[0].metadata.uid != first);
}
