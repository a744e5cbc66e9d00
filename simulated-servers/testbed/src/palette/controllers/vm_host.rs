//! Clusters whose machines are VM hosts, and nodes that are VMs on those hosts, as in the Cluster API provider for
//! MAAS.

use lifecycle_core::spec::VIRTUAL_DISK_GB;

use crate::maas::{MachineSummary, Region, RegionError, VmHostSummary};
use crate::palette::clusters::cluster::Cluster;
use crate::palette::state::State;

/// The prefix of a VM host's number, which takes the place of a system ID until the VM exists.
pub(crate) const VM_HOST_ID_PREFIX: &str = "vm-host/";

impl Cluster {
    /// Whether the cluster's machines become VM hosts.
    pub(crate) fn has_vm_hosts(&self) -> bool {
        self.cloud_config["enableLxdVm"] == true
    }
}

impl State {
    /// Returns the region's VM hosts, if any pool uses VMs.
    pub(crate) fn vm_hosts(&self, region: &Region) -> Vec<VmHostSummary> {
        let mut pools = self.clusters.iter().flat_map(|cluster| &cluster.pools);
        if pools.any(crate::palette::clusters::pool::Pool::uses_vms) {
            region.vm_hosts()
        } else {
            Vec::new()
        }
    }

    /// Registers machines as VM hosts once their nodes are ready.
    pub(crate) fn register_vm_hosts(&mut self, region: &Region) {
        let hosts = |cluster: &&Cluster| cluster.has_vm_hosts() && !cluster.is_deletion_started;
        let clusters = self.clusters.iter().filter(hosts);
        let clusters: Vec<&str> = clusters.map(|cluster| &*cluster.uid).collect();
        if clusters.is_empty() {
            return;
        }
        let known = region.vm_hosts();
        let nodes = self.nodes.iter().filter(|node| {
            clusters.contains(&&*node.cluster) && node.is_ready() && !node.is_unschedulable()
        });
        for node in nodes {
            if known.iter().all(|host| host.system_id != node.system_id) {
                let name = format!("lxd-host-{}", node.hostname.to_lowercase());
                if let Err(error) = region.make_vm_host(&node.system_id, &name) {
                    tracing::debug!(%error, "the node has no machine any more");
                }
            }
        }
    }

    /// Composes a node's machine on a VM host.
    pub(crate) fn compose_vm(
        &self,
        region: &Region,
        (uid, pool, node): (&str, &str, &str),
        vm_host: u64,
        owner_annotations: &[(&str, &str)],
    ) -> Result<MachineSummary, RegionError> {
        let missing = || RegionError::new(404, format!("there is no pool {pool}"));
        let cluster = self.cluster(uid).map_err(|_| missing())?;
        let mut pools = cluster.pools.iter();
        let pool = pools
            .find(|candidate| candidate.name == pool)
            .ok_or_else(missing)?;
        let spec = pool.to_pool_spec(cluster);
        let wanted = [
            ("hostname", format!("vm-{}-{node}", cluster.name)),
            ("cores", spec.min_cpu.to_string()),
            ("memory", spec.min_mem_mib.to_string()),
            ("storage", spec.min_disk_gb.max(VIRTUAL_DISK_GB).to_string()),
        ];
        region.compose(vm_host, &wanted, owner_annotations)
    }
}

/// Deletes a composed VM that was never deployed, because MAAS has nothing to release. Returns whether it was deleted.
pub(crate) fn delete_if_undeployed(region: &Region, system_id: &str) -> bool {
    let status = region.machine(system_id).map(|machine| machine.status);
    let was_installed = !matches!(
        status.as_deref(),
        Some("Commissioning" | "Testing" | "Ready")
    );
    !was_installed && region.remove(system_id).is_ok()
}
