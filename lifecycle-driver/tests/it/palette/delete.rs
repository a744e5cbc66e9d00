//! Deletions that somebody left before their end, or that meet a creation.

use std::time::Duration;

use lifecycle_driver::{ApplyOptions, EventKind};
use palette_client::CloudAccountFilter;
use sdk_transport::ErrorKind;

use crate::support::documents::document;
use crate::support::palette::{bench, palette};

/// The cloud account has MAAS's key in it.
#[tokio::test(flavor = "multi_thread")]
async fn the_next_deletion_removes_the_cloud_account_that_the_first_one_left() {
    let bench = bench().await;
    let (document, _) = document();
    let created = bench.driver.apply(&document, &ApplyOptions::new()).await;
    created.unwrap();
    let preview = bench.driver.preview_delete(&document.name).await.unwrap();
    let agreed = bench.driver.clone().agreed(&preview.agreement.unwrap());
    let other = bench.driver.preview(&document).await.unwrap();
    let other = bench.driver.clone().agreed(&other.agreement.unwrap());
    let mut left = agreed.delete(&document.name);
    while let Some(event) = left.next().await {
        if matches!(event.kind, EventKind::Machine { .. }) {
            break;
        }
    }
    drop(left);
    // Palette goes on by itself.
    bench.testbed.clock().sleep(Duration::from_secs(3600)).await;
    let palette = palette(&bench);
    let accounts = palette.cloud_accounts();
    let filter = CloudAccountFilter::new();
    let there = accounts.list(&filter).collect_all().await.unwrap();
    assert_eq!(there.len(), 1, "the one that was made for the cluster");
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
    let gone = bench.driver.delete(&document.name).await.unwrap_err();
    assert_eq!(gone.kind(), ErrorKind::NotFound);
}

/// The deletion of the last cluster that used it comes in between.
#[tokio::test(flavor = "multi_thread")]
async fn an_account_that_goes_while_a_cluster_is_created_is_made_again() {
    let bench = bench().await;
    let (document, _) = document();
    let palette = palette(&bench);
    let accounts = || palette.cloud_accounts().list(&CloudAccountFilter::new());
    let mut creation = bench.driver.apply(&document, &ApplyOptions::new());
    while let Some(event) = creation.next().await {
        if event.to_string().contains("creating the cluster") {
            break;
        }
    }
    let first = accounts().await.unwrap()[0].metadata.uid.clone();
    palette.cloud_account(&first).delete().await.unwrap();
    creation.finish().await.unwrap();
    let accounts = accounts().await.unwrap();
    assert!(accounts.len() == 1 && accounts[0].metadata.uid != first);
}
