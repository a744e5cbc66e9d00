//! Pool sizes that the region cannot fill, and sizes that the autoscaler has chosen.

use lifecycle_core::Pct;
use lifecycle_driver::ApplyOptions;

use crate::support::event_collection::pause_at_event;
use crate::support::palette_fixture::{
    create_cluster, project_client, start_palette, start_palette_with_cluster,
};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::example_cluster;

#[tokio::test(start_paused = true)]
async fn ignore_blockers_passes_a_shortage_of_machines() {
    for is_running in [false, true] {
        let fixture = start_palette().await;
        let (mut document, _) = example_cluster();
        if is_running {
            create_cluster(&fixture, &document).await;
        }
        document.workers[0].size = 40;
        let writes = write_summaries(&fixture.testbed).len();

        let refused = fixture.driver.apply(&document, &ApplyOptions::new()).await;
        let error = refused.unwrap_err();
        assert!(error.report().to_string().contains("E_CAPACITY"), "{error}");
        assert_eq!(write_summaries(&fixture.testbed).len(), writes);

        let options = ApplyOptions::new().ignore_blockers(true);
        let mut waiting = fixture.driver.apply(&document, &options);
        pause_at_event(&mut waiting, "Deploying").await;
        assert!(write_summaries(&fixture.testbed).len() > writes);
    }
}

#[tokio::test(start_paused = true)]
async fn autoscaled_pool_is_planned_at_its_current_size() {
    let (mut document, _) = example_cluster();
    let workers = &mut document.workers[0];
    workers.size = 1;
    workers.min_size = Some(1);
    workers.max_size = Some(3);
    let fixture = start_palette_with_cluster(&document).await;

    let palette = project_client(&fixture);
    let summary = palette.clusters().find("edge-lab").await.unwrap();
    let cluster = palette.cluster(summary.metadata.uid).get().await.unwrap();
    let pool = palette.node_pool(cluster.cloud_config_uid().unwrap(), "workers");
    let scaled = pool.get().await.unwrap().to_options().size(2);
    pool.update(&scaled).await.unwrap();

    let driver = fixture.driver.clone().max_lost(Pct::Count(0));
    let applied = driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    assert_eq!(applied.look.pool("workers").count(), 2);

    document.ssh_keys.clear();
    document.ntp_servers = vec!["ntp.other.test".to_owned()];
    let plan = fixture.driver.preview(&document).await.unwrap().agreement;
    assert_eq!(
        plan.unwrap().machines_lost(),
        document.control_plane.size + 2
    );
}
