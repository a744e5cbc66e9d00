//! Changes some settings of a node pool. Palette's API can only replace the whole pool.

use std::collections::BTreeMap;

use sdk_transport::{
    Error, Suggestion,
    definition::{calls, options},
    message,
};

use crate::{
    Architecture, ClusterHandle, NodePool, NodePoolNetworkOptions, NodePoolOptions,
    SkipKubernetesUpgrade, TaintOptions, UpdateStrategyType,
};

/// The settings to change in a node pool. Omitted settings keep their values.
#[options]
pub struct NodePoolUpdate {
    /// The number of nodes. A minimum and a maximum that both equal the old size follow it.
    pub size: Option<u32>,
    /// Minimum number of nodes when autoscaling.
    pub min_size: Option<u32>,
    /// Maximum number of nodes when autoscaling. 0 turns autoscaling off.
    pub max_size: Option<u32>,
    /// Whether control plane nodes also run workloads.
    pub workers_on_control_plane: Option<bool>,
    /// Minimum number of CPU cores for each machine. Replaces the pool's nodes.
    pub min_cpu: Option<u32>,
    /// Minimum memory for each machine, in MiB. Replaces the pool's nodes.
    pub min_memory_mib: Option<u32>,
    /// Minimum disk size for each machine, in GiB. Replaces the pool's nodes.
    pub min_disk_gib: Option<u32>,
    /// The MAAS resource pool to allocate machines from. Replaces the pool's nodes.
    pub resource_pool: Option<String>,
    /// The complete list of MAAS availability zones. Replaces the pool's nodes.
    pub zones: Option<Vec<String>>,
    /// The complete list of MAAS tags that each machine must have. Replaces the pool's nodes.
    pub tags: Option<Vec<String>>,
    /// The CPU architecture of the machines. Replaces the pool's nodes.
    pub architecture: Option<Architecture>,
    /// Whether the nodes are LXD virtual machines. Replaces the pool's nodes.
    pub use_lxd_vm: Option<bool>,
    /// The network settings, for nodes with static IP addresses. Replaces the pool's nodes.
    pub network: Option<NodePoolNetworkOptions>,
    /// The rolling update strategy: `expand_first`, `contract_first` or `custom`.
    pub update_strategy: Option<UpdateStrategyType>,
    /// Maximum number or percentage of extra nodes during an update. Custom strategy only.
    pub max_surge: Option<String>,
    /// Maximum number or percentage of unavailable nodes during an update. Custom strategy only.
    pub max_unavailable: Option<String>,
    /// How long a new node must be ready before the next node is replaced, in seconds. Worker pools only.
    pub node_repave_interval: Option<u32>,
    /// Whether a worker pool skips Kubernetes upgrades. Disabling it replaces nodes that have skipped one.
    pub skip_kubernetes_upgrade: Option<SkipKubernetesUpgrade>,
    /// The complete list of Kubernetes taints. An empty list removes all taints.
    pub taints: Option<Vec<TaintOptions>>,
    /// The complete set of Kubernetes labels. An empty set removes all labels.
    pub node_labels: Option<BTreeMap<String, String>>,
    /// The complete set of Kubernetes annotations.
    pub node_annotations: Option<BTreeMap<String, String>>,
    /// The complete set of tags for the pool's cloud resources.
    pub resource_tags: Option<BTreeMap<String, String>>,
    /// YAML that overrides kubeadm settings, or an empty string for none. Replaces the pool's nodes.
    #[sensitive]
    pub kubeadm_configuration: Option<String>,
    /// YAML that overrides Cluster API settings, or an empty string for none. Replaces the pool's nodes.
    #[sensitive]
    pub cluster_api_configuration: Option<String>,
    /// YAML that overrides the machine health check, or an empty string for none. Replaces the pool's nodes.
    pub health_check_configuration: Option<String>,
}

#[calls(noun = "cluster", part = "node_pool_update")]
impl ClusterHandle {
    /// Changes the given settings of a node pool, and keeps all others. These settings replace the pool's nodes:
    /// `min_cpu`, `min_memory_mib`, `min_disk_gib`, `resource_pool`, `zones`, `tags`, `architecture`, `use_lxd_vm`,
    /// `network`, `kubeadm_configuration`, `cluster_api_configuration` and `health_check_configuration`. So can
    /// disabling `skip_kubernetes_upgrade`.
    ///
    /// Returns before the nodes change; wait with [`ClusterHandle::wait_nodes`]. The driver's `apply` also checks the
    /// capacity and asks for your approval. Palette has no conditional update, so another client's edit of the pool
    /// between this call's read and its write is lost.
    ///
    /// # Errors
    /// [`NotFound`](crate::ErrorKind::NotFound) if there is no such cluster or pool.
    /// [`StateConflict`](crate::ErrorKind::StateConflict) while the cluster is being provisioned.
    pub async fn update_node_pool(
        &self,
        name: &str,
        options: &NodePoolUpdate,
    ) -> Result<(), Error> {
        let handle = self.find_cloud_config().await?.node_pool(name);
        let current = handle.get().await?;
        if *options == NodePoolUpdate::default() {
            let error =
                Error::invalid_input("no setting was given, and an empty value keeps a setting");
            let hint = message![
                "to turn autoscaling off, set ",
                Suggestion::Option("max_size"),
                " to 0"
            ];
            return Err(error
                .with_hint(hint)
                .with_operation("cluster.update_node_pool"));
        }

        let edited = options.clone().apply_to(&current);
        let edited = edited.map_err(|error| error.with_operation("cluster.update_node_pool"))?;
        if edited == current.to_options() {
            return Ok(());
        }
        handle.send_pool(&edited).await
    }
}

impl NodePoolUpdate {
    fn apply_to(self, current: &NodePool) -> Result<NodePoolOptions, Error> {
        let size = self.size.unwrap_or(current.size);
        let mut pool = current.clone().resized(size).to_options();
        self.apply_strategy_to(&mut pool)?;

        pool.min_size = self.min_size.or(pool.min_size);
        pool.max_size = self.max_size.or(pool.max_size);
        if self.max_size == Some(0) {
            (pool.min_size, pool.max_size) = (None, None);
        }

        pool.min_cpu = self.min_cpu.or(pool.min_cpu);
        pool.min_memory_mib = self.min_memory_mib.or(pool.min_memory_mib);
        pool.min_disk_gib = self.min_disk_gib.or(pool.min_disk_gib);
        pool.resource_pool = self.resource_pool.unwrap_or(pool.resource_pool);
        pool.zones = keep_if_same_items(pool.zones, self.zones);
        pool.tags = keep_if_same_items(pool.tags, self.tags);
        pool.architecture = self.architecture.or(pool.architecture);
        pool.use_lxd_vm = self.use_lxd_vm.unwrap_or(pool.use_lxd_vm);
        pool.network = self.network.or(pool.network);

        pool.workers_on_control_plane = self
            .workers_on_control_plane
            .unwrap_or(pool.workers_on_control_plane);
        pool.node_repave_interval = self.node_repave_interval.or(pool.node_repave_interval);
        pool.skip_kubernetes_upgrade = self
            .skip_kubernetes_upgrade
            .or(pool.skip_kubernetes_upgrade);
        pool.taints = self.taints.unwrap_or(pool.taints);
        pool.node_labels = self.node_labels.unwrap_or(pool.node_labels);
        pool.node_annotations = self.node_annotations.unwrap_or(pool.node_annotations);
        pool.resource_tags = self.resource_tags.unwrap_or(pool.resource_tags);

        for (stored, given) in [
            (&mut pool.kubeadm_configuration, self.kubeadm_configuration),
            (
                &mut pool.cluster_api_configuration,
                self.cluster_api_configuration,
            ),
            (
                &mut pool.health_check_configuration,
                self.health_check_configuration,
            ),
        ] {
            if let Some(yaml) = given {
                *stored = Some(yaml).filter(|yaml| !yaml.is_empty());
            }
        }
        pool.extra.extend(self.extra);
        Ok(pool)
    }

    /// The limits belong to the custom strategy, so they go with it.
    fn apply_strategy_to(&self, pool: &mut NodePoolOptions) -> Result<(), Error> {
        if let Some(given) = &self.update_strategy {
            let Ok(strategy) = given.as_str().parse::<UpdateStrategyType>();
            if strategy != UpdateStrategyType::Custom {
                (pool.max_surge, pool.max_unavailable) = (None, None);
            }
            pool.update_strategy = Some(strategy);
        }

        let is_custom = pool.update_strategy == Some(UpdateStrategyType::Custom);
        for (name, stored, given) in [
            ("max_surge", &mut pool.max_surge, &self.max_surge),
            (
                "max_unavailable",
                &mut pool.max_unavailable,
                &self.max_unavailable,
            ),
        ] {
            if given.is_some() && !is_custom {
                let message = message![
                    Suggestion::Option(name),
                    " applies only to the custom strategy"
                ];
                return Err(Error::invalid_input(message).with_hint(message![
                    "also set ",
                    Suggestion::Option("update_strategy"),
                    " to `custom`"
                ]));
            }
            *stored = given.clone().or(stored.take());
        }
        Ok(())
    }
}

/// Reordering the same items would replace the nodes.
fn keep_if_same_items(stored: Vec<String>, given: Option<Vec<String>>) -> Vec<String> {
    let differs = |given: &Vec<String>| {
        given.iter().any(|item| !stored.contains(item))
            || stored.iter().any(|item| !given.contains(item))
    };
    given.filter(differs).unwrap_or(stored)
}
