//! Access to a cluster's node pools, nodes and metadata through its handle.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, List, WaitOptions,
    definition::{calls, options},
};

use crate::{ClusterHandle, ClusterOverview, Machine, MachineFilter, labels_from_tags};

/// The description, tags or labels to set on a cluster.
#[options]
pub struct ClusterUpdate {
    /// A description of the cluster.
    pub description: Option<String>,
    /// The complete list of tags, each written as `key:value` or `key`.
    pub tags: Option<Vec<String>>,
    /// The complete set of labels. An alternative to `tags`.
    pub labels: Option<BTreeMap<String, String>>,
}

#[calls(noun = "cluster", part = "parts")]
impl ClusterHandle {
    /// Lists the cluster's node pools, including the control plane pool. The list is empty while Palette is still
    /// preparing the cluster.
    ///
    /// # Errors
    /// The same errors as [`ClusterHandle::get`].
    pub async fn node_pools(&self) -> Result<Vec<crate::NodePool>, Error> {
        match self.get().await?.cloud_config_uid() {
            Some(config) => self.client.cloud_config(config).node_pools().await,
            None => Ok(Vec::new()),
        }
    }

    /// Lists the machines in all of the cluster's node pools. The list is empty while Palette is still preparing the
    /// cluster.
    ///
    /// # Errors
    /// The same errors as [`ClusterHandle::get`].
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

    /// Updates the cluster's description, tags or labels. To change its profiles or node pools, use the driver's
    /// `apply`.
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if both `labels` and `tags` are set.
    pub async fn update(&self, options: &ClusterUpdate) -> Result<(), Error> {
        let mut metadata = self.fetch_metadata_options().await?;
        let tags = options.tags.as_deref().map(labels_from_tags);
        metadata.labels = match (tags, options.labels.clone()) {
            (Some(_), Some(_)) => {
                return Err(Error::invalid_input("`labels` cannot be combined with `tags`")
                    .with_operation("cluster.update")
                    .with_hint("pass only one of them; the tag `env:prod` is equivalent to the label `env` with the value `prod`"));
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

    /// Waits until the cluster is running and healthy. An alias for [`ClusterHandle::wait_running_and_healthy`].
    ///
    /// # Errors
    /// The same errors as [`ClusterHandle::wait_running_and_healthy`].
    pub async fn wait_ready(&self, options: &WaitOptions) -> Result<ClusterOverview, Error> {
        self.wait_running_and_healthy(options).await
    }
}
