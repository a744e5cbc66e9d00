//! Maps MAAS machines to the nodes of Palette clusters.

use std::collections::BTreeMap;
use std::time::Duration;

use futures_util::future::{join_all, try_join_all};
use lifecycle_driver::Driver;
use maas_client::Machine;
use palette_client::{ClusterFilter, ClusterState, ClusterSummary, MachineFilter, MachineState};
use sdk_transport::{Error, ErrorKind};

use super::group_names::AnsibleGroup;
use super::log_missing_data_warning;
use crate::context::api_clients::ApiConfig;

/// If Palette takes longer than this, machines are listed without their clusters.
const PALETTE_TIMEOUT: Duration = Duration::from_secs(60);

#[derive(Clone, Debug)]
pub(super) struct ClusterNode {
    pub(super) cluster: String,
    pub(super) pool: String,
    addresses: Vec<String>,
}

/// The Palette clusters on MAAS, and their nodes.
#[derive(Debug, Default)]
pub(super) struct ClusterMembership {
    /// The cluster names, or `None` if Palette is not configured or not reachable.
    pub(super) names: Option<Vec<String>>,
    /// The groups of all clusters and node pools, including empty ones.
    pub(super) groups: Vec<AnsibleGroup>,
    /// The nodes by hostname. Machines in different domains can share a hostname.
    nodes: BTreeMap<String, Vec<ClusterNode>>,
}

impl ClusterMembership {
    /// Queries Palette if it is configured. Clusters that cannot be read are skipped with a warning.
    pub(super) async fn fetch_if_palette_is_configured(servers: &ApiConfig) -> Self {
        if !servers.has_palette_url() {
            return Self::default();
        }
        let timed_out = || {
            format!(
                "Palette did not respond within {}s",
                PALETTE_TIMEOUT.as_secs()
            )
        };
        let reason = match tokio::time::timeout(PALETTE_TIMEOUT, Self::fetch(servers)).await {
            Ok(Ok(clusters)) => return clusters,
            Ok(Err(error)) => error.to_string(),
            Err(_) => timed_out(),
        };
        log_missing_data_warning(&format!(
            "omitting cluster groups from the inventory: {reason}"
        ));
        Self::default()
    }

    async fn fetch(servers: &ApiConfig) -> Result<Self, Error> {
        let palette = servers.palette_client()?;
        let driver = Driver::new(servers.maas_client()?, palette.clone());

        let found = palette.clusters().list(&ClusterFilter::default());
        let found = found.collect_all().await?;
        for error in found.unreadable() {
            log_missing_data_warning(&format!(
                "skipping a cluster that cannot be decoded: {error}"
            ));
        }

        let on_maas: Vec<ClusterSummary> = found.into_iter().filter(is_maas_cluster).collect();
        let pools = join_all(
            on_maas
                .iter()
                .map(|cluster| fetch_local_node_pools(&driver, &palette, cluster)),
        )
        .await;

        let mut clusters = Self::default();
        let mut names = Vec::new();
        for (cluster, pools) in on_maas.into_iter().zip(pools) {
            let name = cluster.metadata.name;
            clusters.groups.push(AnsibleGroup::for_cluster(&name));
            match pools {
                Ok(pools) => clusters.add_node_pools(&name, pools),
                Err(error) => {
                    log_missing_data_warning(&format!(
                        "cannot list the nodes of cluster \"{name}\": {error}"
                    ));
                }
            }
            names.push(name);
        }
        clusters.names = Some(names);
        Ok(clusters)
    }

    fn add_node_pools(&mut self, cluster: &str, pools: Vec<Pool>) {
        for Pool { name, machines } in pools {
            self.groups
                .push(AnsibleGroup::for_node_pool(cluster, &name));
            for (host, addresses) in machines {
                self.nodes.entry(host).or_default().push(ClusterNode {
                    cluster: cluster.to_owned(),
                    pool: name.clone(),
                    addresses,
                });
            }
        }
    }

    /// Returns the node on a machine. The hostname must match, and so must one address if both have addresses.
    pub(super) fn find_node_on_machine(&self, machine: &Machine) -> Option<&ClusterNode> {
        let is_on = |node: &&ClusterNode| {
            let mut addresses = node.addresses.iter();
            node.addresses.is_empty()
                || machine.ip_addresses.is_empty()
                || addresses.any(|address| machine.ip_addresses.contains(address))
        };
        self.nodes.get(&machine.hostname)?.iter().find(is_on)
    }

    #[cfg(test)]
    pub(super) fn with_test_nodes(cluster: &str, pool: &str, machines: &[(&str, &str)]) -> Self {
        let machines = machines.iter();
        let machines =
            machines.map(|(host, address)| ((*host).to_owned(), vec![(*address).to_owned()]));
        let pool = Pool {
            name: pool.to_owned(),
            machines: machines.collect(),
        };
        let mut clusters = Self::default();
        clusters.groups.push(AnsibleGroup::for_cluster(cluster));
        clusters.add_node_pools(cluster, vec![pool]);
        clusters
    }
}

/// A node pool, with the hostname and addresses of each machine.
struct Pool {
    name: String,
    machines: Vec<(String, Vec<String>)>,
}

fn is_maas_cluster(cluster: &ClusterSummary) -> bool {
    let config = cluster.spec.cloud_config.as_ref();
    cluster.status.state != Some(ClusterState::Deleted)
        && config.is_some_and(|config| config.cloud_type.eq_ignore_ascii_case("maas"))
}

/// Omits the machines of a cluster in another region, whose hostnames and addresses may also exist in this region.
async fn fetch_local_node_pools(
    driver: &Driver,
    palette: &palette_client::Client,
    cluster: &ClusterSummary,
) -> Result<Vec<Pool>, Error> {
    let mut pools = fetch_node_pools(palette, cluster).await?;
    if !pools.is_empty() && !driver.has_nodes_in_region(&cluster.metadata.uid).await? {
        for pool in &mut pools {
            pool.machines.clear();
        }
    }
    Ok(pools)
}

async fn fetch_node_pools(
    palette: &palette_client::Client,
    cluster: &ClusterSummary,
) -> Result<Vec<Pool>, Error> {
    // A cluster that was just created has no node pools yet.
    let is_pending = matches!(cluster.status.state, Some(ClusterState::Pending) | None);
    if is_pending {
        return Ok(Vec::new());
    }
    let Some(config) = cluster.spec.cloud_config.as_ref() else {
        return Ok(Vec::new());
    };

    let config = palette.cloud_config(&config.uid);
    let pools = config.node_pools().await?.into_iter().map(|pool| {
        let machines = config
            .node_pool(&pool.name)
            .machines(&MachineFilter::default());
        async move {
            let machines = match machines.collect_all().await {
                // A pool can vanish between two requests.
                Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
                machines => machines?.complete()?,
            };
            let machines = machines
                .into_iter()
                .filter(is_undeleted_palette_machine)
                .map(extract_hostname_and_addresses);
            Ok(Pool {
                name: pool.name,
                machines: machines.collect(),
            })
        }
    });
    try_join_all(pools).await
}

fn is_undeleted_palette_machine(machine: &palette_client::Machine) -> bool {
    machine.status.instance_state != Some(MachineState::Deleted)
}

fn extract_hostname_and_addresses(machine: palette_client::Machine) -> (String, Vec<String>) {
    let name = match machine.spec.hostname {
        name if name.is_empty() => machine.metadata.name,
        name => name,
    };
    let addresses = machine.status.addresses.into_iter();
    let host = name.split('.').next().unwrap_or_default();
    (
        host.to_owned(),
        addresses.map(|entry| entry.address).collect(),
    )
}
