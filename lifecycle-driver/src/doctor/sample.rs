//! Reads the MAAS clusters on which the assumptions are tested.

use futures_util::{StreamExt, TryStreamExt};
use palette_client::{
    Client, CloudConfig, Cluster, ClusterFilter, ClusterOverview, ClusterState, ClusterSummary,
    Machine, MachineFilter,
};

use crate::palette::project_uid_and_name;

/// The maximum number of clusters, and of gateways, that are read.
pub(super) const SAMPLE_SIZE: usize = 5;

/// A cluster and its parts. An unreadable part is absent, and the calls of `doctor` report why.
pub(super) struct SampledCluster {
    /// A client for the cluster's project.
    pub(super) palette: Client,
    pub(super) summary: ClusterSummary,
    pub(super) cluster: Cluster,
    pub(super) overview: Option<ClusterOverview>,
    pub(super) config: Option<CloudConfig>,
    /// Each machine with the name of its pool.
    pub(super) machines: Vec<(String, Machine)>,
}

impl SampledCluster {
    pub(super) fn is_running(&self) -> bool {
        self.cluster.state() == Some(&ClusterState::Running)
    }
}

/// Reads the cluster called `name`, or else the first MAAS clusters that the search lists.
pub(super) async fn read_clusters(palette: &Client, name: Option<&str>) -> Vec<SampledCluster> {
    let listed = match name {
        Some(name) => palette.clusters().find(name).await.map(|found| vec![found]),
        None => {
            let listed = palette.clusters().list(&ClusterFilter::new().cloud("maas"));
            listed.take(SAMPLE_SIZE).try_collect().await
        }
    };

    let mut samples = Vec::new();
    for summary in listed.unwrap_or_default() {
        samples.extend(read_cluster(palette, &summary).await);
    }
    samples
}

async fn read_cluster(palette: &Client, summary: &ClusterSummary) -> Option<SampledCluster> {
    let project = project_uid_and_name(summary);
    let palette = project.map_or_else(|| palette.clone(), |(uid, _)| palette.project(uid));
    let handle = palette.cluster(&summary.metadata.uid);
    let cluster = handle.get().await.ok()?;

    let config_uid = cluster.cloud_config_uid().unwrap_or_default();
    let config = palette.cloud_config(config_uid).get().await.ok();
    let mut machines = Vec::new();
    for pool in config.iter().flat_map(|config| &config.spec.node_pools) {
        let listed = palette
            .node_pool(config_uid, &pool.name)
            .machines(&MachineFilter::default())
            .collect_all()
            .await;
        let listed = listed.into_iter().flatten();
        machines.extend(listed.map(|machine| (pool.name.clone(), machine)));
    }

    Some(SampledCluster {
        overview: handle.overview().await.ok(),
        palette,
        summary: summary.clone(),
        cluster,
        config,
        machines,
    })
}
