//! Access to a cluster's node pools, nodes and metadata through its handle.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, ErrorKind, List,
    definition::{calls, options},
    warning::warn,
};

use crate::{
    CloudConfigHandle, Cluster, ClusterHandle, Machine, MachineFilter, NodePoolOptions,
    labels_from_tags,
};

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

    /// Adds a node pool and returns its UID. Returns before the nodes exist; wait with [`ClusterHandle::wait_nodes`].
    ///
    /// # Errors
    /// The same errors as [`ClusterHandle::get`] and [`CloudConfigHandle::create_node_pool`].
    pub async fn add_node_pool(&self, options: &NodePoolOptions) -> Result<String, Error> {
        self.find_cloud_config()
            .await?
            .create_node_pool(options)
            .await
    }

    /// Scales a node pool to `size` nodes. Returns before the nodes change; wait with [`ClusterHandle::wait_nodes`].
    ///
    /// A minimum and a maximum that both equal the old size follow it. The driver's `apply` also checks the capacity.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if there is no such cluster or pool.
    pub async fn scale_node_pool(&self, name: &str, size: u32) -> Result<(), Error> {
        self.find_cloud_config()
            .await?
            .node_pool(name)
            .resize(size)
            .await
    }

    /// Deletes a node pool and its nodes.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if there is no such cluster or pool.
    pub async fn delete_node_pool(&self, name: &str) -> Result<(), Error> {
        self.find_cloud_config()
            .await?
            .node_pool(name)
            .delete()
            .await
    }

    pub(crate) async fn find_cloud_config(&self) -> Result<CloudConfigHandle, Error> {
        Ok(self
            .client
            .cloud_config(require_cloud_config_uid(&self.get().await?)?))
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

    /// Updates the cluster's description, or replaces all its tags or labels. To change its profiles or node pools, use
    /// [`ClusterHandle::update_profiles`] or [`ClusterHandle::update_node_pool`].
    ///
    /// # Errors
    /// [`InvalidInput`](crate::ErrorKind::InvalidInput) if both `labels` and `tags` are set.
    pub async fn update(&self, options: &ClusterUpdate) -> Result<(), Error> {
        let mut metadata = self.fetch_metadata_options().await?;
        let tags = options.tags.as_deref().map(labels_from_tags);
        let stored = metadata.labels.clone().unwrap_or_default();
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
        self.send_metadata(&metadata).await?;

        let kept = metadata.labels.unwrap_or_default();
        let removed = stored.keys().filter(|key| !kept.contains_key(*key));
        let removed: Vec<&str> = removed.map(String::as_str).collect();
        if !removed.is_empty() {
            warn(&format!(
                "the given tags replace all tags, which has removed {}; to keep a tag, pass it again",
                removed.join(", ")
            ));
        }
        Ok(())
    }
}

pub(crate) fn require_cloud_config_uid(cluster: &Cluster) -> Result<&str, Error> {
    cluster.cloud_config_uid().ok_or_else(|| {
        Error::new(
            ErrorKind::StateConflict,
            "Palette is still preparing the cluster",
        )
        .with_hint("retry in a minute")
    })
}
