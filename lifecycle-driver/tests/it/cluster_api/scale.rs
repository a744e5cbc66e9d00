//! Resizing a worker pool of a Cluster API cluster by name.

use lifecycle_core::Pct;
use lifecycle_driver::TOO_MANY_LOST;

use crate::support::fake_management_cluster::start_one_worker_cluster_with_paused_clock;

#[tokio::test]
async fn scale_obeys_the_loss_limit_and_the_saved_plan() {
    let (management, _kubernetes, _) = start_one_worker_cluster_with_paused_clock().await;
    let driver = &management.driver;
    assert!(
        !driver
            .preview_scale("edge", None, 1)
            .await
            .unwrap()
            .has_changes()
    );
    let error = driver
        .preview_scale("edge", Some("gpu"), 2)
        .await
        .unwrap_err();
    assert!(
        error.to_string().contains("no worker pool \"gpu\""),
        "{error}"
    );

    let limited = driver.clone().max_lost(Pct::Count(0));
    assert_eq!(
        limited.scale("edge", None, 0).await.unwrap_err().code(),
        TOO_MANY_LOST
    );

    let preview = driver.preview_scale("edge", None, 2).await.unwrap();
    assert!(preview.to_markdown().contains("size 1 → 2"), "{preview}");
    let planned = driver.clone().plan(&preview.agreement.unwrap());
    let error = planned.scale("edge", None, 3).await.unwrap_err();
    assert!(error.message().contains("was created with"), "{error}");
}
