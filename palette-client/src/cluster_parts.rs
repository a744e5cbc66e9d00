//! What belongs to a cluster, read and changed through its handle.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, List, WaitOptions,
    definition::{calls, options},
};

use crate::{ClusterHandle, ClusterOverview, Machine, MachineFilter, labels_from_tags};

/// What to change of a cluster.
#[options]
pub struct ClusterUpdate {
    /// Free text.
    pub description: Option<String>,
    /// All tags: `key:value`, or `key` alone.
    pub tags: Option<Vec<String>>,
    /// The same as labels.
    pub labels: Option<BTreeMap<String, String>>,
}

#[calls(noun = "cluster", part = "parts")]
impl ClusterHandle {
    /// Its node pools, the control plane among them. Nothing while the cluster is being prepared.
    ///
    /// # Errors
    /// As [`ClusterHandle::get`].
    pub async fn node_pools(&self) -> Result<Vec<crate::NodePool>, Error> {
        match self.get().await?.cloud_config_uid() {
            Some(config) => self.client.cloud_config(config).node_pools().await,
            None => Ok(Vec::new()),
        }
    }

    /// The machines of all its node pools. Nothing while the cluster is being prepared.
    ///
    /// # Errors
    /// As [`ClusterHandle::get`].
    pub async fn nodes(&self) -> Result<List<Machine>, Error> {
        let cluster = self.get().await?;
        let Some(config) = cluster.cloud_config_uid() else {
            return Ok(List::default());
        };
        let config = self.client.cloud_config(config);
        let mut nodes = Vec::new();
        for pool in config.node_pools().await? {
            let machines = config.node_pool(pool.name);
            let machines = machines.machines(&MachineFilter::default());
            nodes.extend(machines.collect_all().await?.complete()?);
        }
        Ok(List::new(nodes, Vec::new()))
    }

    /// Changes what people read of the cluster, and leaves the rest as it is. What it consists of is changed by the driver's `apply`.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) for labels beside tags, which are the same, and as any call.
    pub async fn update(&self, options: &ClusterUpdate) -> Result<(), Error> {
        let mut metadata = self.metadata().await?;
        let tags = options.tags.as_deref().map(labels_from_tags);
        metadata.labels = match (tags, options.labels.clone()) {
            (Some(_), Some(_)) => {
                return Err(Error::invalid_input("`labels` are given beside `tags`")
                    .with_operation("cluster.update")
                    .with_hint("the tag `env:prod` is the label `env` with the value `prod`"));
            }
            (Some(labels), None) | (None, Some(labels)) => Some(labels),
            (None, None) => metadata.labels,
        };
        if let Some(description) = &options.description {
            let description = ("description".to_owned(), description.clone());
            let annotations = metadata.annotations.get_or_insert_default();
            annotations.extend([description]);
        }
        self.update_metadata(&metadata).await
    }

    /// Waits until the cluster can be used: [`ClusterHandle::wait_running_and_healthy`] under the name that machines have for it.
    ///
    /// # Errors
    /// As [`ClusterHandle::wait_running_and_healthy`].
    pub async fn wait_ready(&self, options: &WaitOptions) -> Result<ClusterOverview, Error> {
        self.wait_running_and_healthy(options).await
    }
}
