//! Day-2 operations: backups, restores, scans, logs and events.

use std::time::Duration;

use futures_util::StreamExt;
use palette_client::{
    BackupPolicy, ErrorKind, LogOptions, RestoreOptions, ScanOptions, ScanPolicy,
};

use super::{create_running_cluster, start_testbed, wait_options};

#[tokio::test(start_paused = true)]
async fn backup_restore_scan_and_log_download_succeed() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    assert_eq!(cluster.backups().await.unwrap(), None);
    let policy = BackupPolicy::new()
        .prefix("now")
        .location_uid(testbed.palette().backup_location_uid())
        .keep_hours(24);
    let request = cluster.back_up(&policy).await.unwrap();
    let completed = cluster
        .wait_backup(&request, &wait_options())
        .await
        .unwrap();
    assert!(completed.content.as_ref().unwrap().include_all_disks);
    // A new policy includes volumes, and an existing one keeps its value.
    for (passed, expected) in [(None, true), (Some(false), false), (None, false)] {
        let mut policy = policy.clone().schedule("0 2 * * *");
        policy.include_all_disks = passed;
        cluster.set_backup_policy(&policy).await.unwrap();
        let config = cluster.backups().await.unwrap().unwrap().spec.config;
        assert_eq!(config.unwrap().include_all_disks, expected);
    }
    let options = RestoreOptions::new()
        .backup_name(&completed.backups[0].name)
        .backup_request_uid(&request)
        .cluster_uid(cluster.uid());
    let restore = cluster.restore(&options).await.unwrap();
    let restored = cluster
        .wait_restore(&restore, &wait_options())
        .await
        .unwrap();
    assert!(restored.result.unwrap().is_succeeded);

    let nothing = cluster.scan(&ScanOptions::new()).await.unwrap_err();
    assert_eq!(nothing.kind(), ErrorKind::InvalidInput);
    let request = cluster
        .scan(&ScanOptions::new().kube_bench(true).syft(true))
        .await
        .unwrap();
    let reports = cluster.wait_scan(&request, &wait_options()).await.unwrap();
    assert_eq!(
        (
            reports.kube_bench.len(),
            reports.syft.len(),
            reports.sonobuoy.len()
        ),
        (1, 1, 0)
    );
    let report = cluster
        .kube_bench_report(&reports.kube_bench[0].metadata.uid)
        .await;
    assert!(!report.unwrap().status.nodes.is_empty());
    let none = ScanPolicy::new()
        .kube_bench("")
        .kube_hunter("")
        .sonobuoy("");
    cluster.set_scan_policy(&none).await.unwrap();
    assert_eq!(cluster.scan_schedule().await.unwrap(), None);
    cluster
        .set_scan_policy(&ScanPolicy::new().sonobuoy("0 4 * * *"))
        .await
        .unwrap();
    let schedule = cluster.scan_schedule().await.unwrap().unwrap();
    let sonobuoy = schedule.spec.scans["sonobuoy"].config.as_ref().unwrap();
    assert_eq!(sonobuoy.schedule.as_ref().unwrap().cron, "0 4 * * *");

    let logs = cluster
        .logs(&LogOptions::new().duration(10), &wait_options())
        .await
        .unwrap();
    assert!(!logs.is_empty());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn follow_events_yields_events_in_order_without_duplicates() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    let mut events = cluster.follow_events();
    let mut seen = Vec::new();
    let mut deleted = false;
    while let Ok(Some(event)) = tokio::time::timeout(Duration::from_secs(5), events.next()).await {
        seen.push(event.unwrap().metadata);
        if !deleted {
            cluster.delete().await.unwrap();
            deleted = true;
        }
    }
    let times: Vec<_> = seen.iter().map(|event| event.creation_timestamp).collect();
    assert!(times.is_sorted(), "{times:?}");
    let mut uids: Vec<_> = seen.iter().map(|event| &event.uid).collect();
    uids.sort();
    uids.dedup();
    assert_eq!(uids.len(), seen.len());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn follow_events_ends_when_the_cluster_is_deleted() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    cluster.delete().await.unwrap();
    cluster.wait_deleted(&wait_options()).await.unwrap();

    let events = cluster.follow_events().map(Result::unwrap).count();
    let events = tokio::time::timeout(Duration::from_secs(600), events).await;
    assert!(events.unwrap() > 0);
    testbed.stop().await;
}
