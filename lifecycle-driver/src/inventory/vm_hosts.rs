//! VM hosts, and their capacity for new VMs.
//!
//! Placement follows `SelectLXDHostWithMaasClient` in the vendor's provider.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{ClusterSpec, Code, Machine, PoolSpec};
use maas_client::{InterfaceType, List, MachineFilter, NodeStatus, PowerState, VmHost};
use sdk_transport::{Error, ErrorKind};

/// Tags that the provider sets on hosts whose VMs are being evacuated.
const MAINTENANCE_TAGS: [&str; 2] = ["maas-lxd-host-maintenance", "maas-lxd-host-noschedule"];

struct HostCapacity<'h> {
    host: &'h VmHost,
    cores: u64,
    memory_mib: u64,
    disk_gb: u64,
    composed: u32,
}

/// Returns whether the pool's nodes are VMs. No other pool of a cluster has a reservation.
pub(crate) fn is_vm_pool(pool: &PoolSpec) -> bool {
    pool.reservation.is_some()
}

/// Returns whether the host is a node of a pool that changes to VMs. It is then released, so it has no room for them.
///
/// `node_pools` has the pool of each node of the cluster, by system ID.
pub(crate) fn is_replaced_by_vm(
    host: &VmHost,
    spec: &ClusterSpec,
    node_pools: &BTreeMap<&str, &str>,
) -> bool {
    let system_id = host.host.as_ref().and_then(|node| node.system_id.as_ref());
    system_id
        .and_then(|id| spec.pool(node_pools.get(id.as_str())?))
        .is_some_and(is_vm_pool)
}

/// Returns whether the host has the pool's zone, resource pool and tags. Ignores capacity.
pub(crate) fn host_meets_pool_constraints(host: &VmHost, pool: &PoolSpec) -> bool {
    let zone = host.zone.as_ref().map(|zone| &zone.name);
    let resource_pool = host.pool.as_ref().map(|pool| &pool.name);
    (pool.azs.is_empty() || zone.is_some_and(|zone| pool.azs.contains(zone)))
        && (pool.resource_pool.is_empty() || resource_pool == Some(&pool.resource_pool))
        && pool.tags.iter().all(|tag| host.tags.contains(tag))
}

impl HostCapacity<'_> {
    fn has_room_for_vm(&self, pool: &PoolSpec) -> bool {
        host_meets_pool_constraints(self.host, pool)
            && self.cores >= pool.min_cpu.into()
            && self.memory_mib >= pool.min_mem_mib.into()
            && self.disk_gb >= pool.min_disk_gb.into()
    }

    fn reserve_vm(&mut self, pool: &PoolSpec) -> Machine {
        self.cores -= u64::from(pool.min_cpu);
        self.memory_mib -= u64::from(pool.min_mem_mib);
        self.disk_gb -= u64::from(pool.min_disk_gb);
        self.composed += 1;
        let name = &self.host.name;
        let zone = self.host.zone.as_ref().map(|zone| zone.name.clone());
        let id = format!("{name}-new-{}", self.composed);
        let cpu = pool.min_cpu;
        let memory = pool.min_mem_mib;
        let disk = pool.min_disk_gb;
        let mut machine = Machine::ready(id, zone.unwrap_or_default(), cpu, memory, disk);
        machine.hostname = format!("a new VM on {name}");
        machine.resource_pool = pool.resource_pool.clone();
        machine.arch = pool.arch.clone().unwrap_or_default();
        machine.tags = pool.tags.clone();
        machine.reservation = pool.reservation.clone();
        machine
    }
}

/// Lists all VM hosts. Fails with `E_UNSUPPORTED` on a MAAS version that no longer has them.
pub(crate) async fn list_vm_hosts(maas: &maas_client::Client) -> Result<Vec<VmHost>, Error> {
    match maas.without_removal_warnings().vm_hosts().list().await {
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::Gone) => {
            let message = "VM hosts are not supported after MAAS 3.8";
            let refused = Error::refused(Code::Unsupported.as_str(), message);
            Err(refused.with_hint("remove `vm_hosts` and `on_vm_hosts` from the document"))
        }
        hosts => hosts.map(List::into_items),
    }
}

pub(crate) async fn usable_vm_hosts(
    maas: &maas_client::Client,
    hosts: &[VmHost],
) -> Result<Vec<VmHost>, Error> {
    let host_id = |host: &VmHost| host.host.as_ref()?.system_id.clone();
    let system_ids: Vec<String> = hosts.iter().filter_map(host_id).collect();
    if system_ids.is_empty() {
        return Ok(Vec::new());
    }
    let filter = MachineFilter::new().system_id(system_ids);
    let machines = maas.machines().list(&filter).await?.complete()?;
    let in_service = machines.iter().filter(|machine| {
        let mut tags = machine.tag_names.iter();
        machine.status == NodeStatus::Deployed
            && machine.power_state == PowerState::On
            && !tags.any(|tag| MAINTENANCE_TAGS.contains(&tag.as_str()))
    });
    let system_ids: BTreeSet<&str> = in_service.map(|machine| &*machine.system_id).collect();
    let is_usable = |host: &&VmHost| host_id(host).is_some_and(|id| system_ids.contains(&*id));
    Ok(hosts.iter().filter(is_usable).cloned().collect())
}

/// Returns the VMs that fit on the hosts: first the full size of each pool, then one spare for each.
pub(crate) fn vms_that_fit_on_hosts(hosts: &[VmHost], spec: &ClusterSpec) -> Vec<Machine> {
    let mut capacities: Vec<HostCapacity<'_>> = hosts
        .iter()
        .map(|host| HostCapacity {
            host,
            cores: host.available.cores,
            memory_mib: host.available.memory,
            disk_gb: largest_disk_bytes(host) / 1_000_000_000,
            composed: 0,
        })
        .collect();

    let pools: Vec<&PoolSpec> = spec.pools().filter(|pool| is_vm_pool(pool)).collect();
    let mut machines = Vec::new();
    let mut on_host: BTreeMap<(&str, i64), u32> = BTreeMap::new();
    let wanted = pools.iter().map(|pool| (*pool, pool.size));
    let spare = pools.iter().map(|pool| (*pool, 1));

    for (pool, count) in wanted.chain(spare) {
        for _ in 0..count {
            let fitting = capacities
                .iter_mut()
                .filter(|capacity| capacity.has_room_for_vm(pool));
            // Spread the VMs of a pool across hosts.
            let best = fitting.min_by_key(|capacity| {
                let placed = on_host.get(&(&*pool.id, capacity.host.id));
                (placed.copied(), std::cmp::Reverse(capacity.cores))
            });
            let Some(capacity) = best else { break };

            *on_host.entry((&pool.id, capacity.host.id)).or_default() += 1;
            machines.push(capacity.reserve_vm(pool));
        }
    }

    machines
}

/// A disk must fit into a single storage pool.
fn largest_disk_bytes(host: &VmHost) -> u64 {
    let pools = host.storage_pools.iter().map(|pool| pool.available);
    pools.max().unwrap_or(host.available.local_storage)
}

/// Returns why the machine cannot become a VM host. The provider bridges the boot NIC, and supports no bond or VLAN on
/// it.
pub(crate) fn check_boot_nic_can_be_bridged(machine: &maas_client::Machine) -> Option<String> {
    let interface = |name: &String| {
        machine
            .interface_set
            .iter()
            .find(|interface| interface.name == *name)
    };
    let mut pending = vec![machine.boot_interface.as_ref()?];
    let mut visited = BTreeSet::new();
    while let Some(it) = pending
        .pop()
        .filter(|interface| visited.insert(interface.id))
    {
        let kind = match it.kind {
            InterfaceType::Bond => "bond",
            InterfaceType::Vlan => "VLAN",
            _ => {
                pending.extend(it.children.iter().filter_map(interface));
                continue;
            }
        };
        return Some(format!(
            "its boot NIC is part of the {kind} {}, but a VM host must boot from a plain NIC or a bridge",
            it.name
        ));
    }
    None
}
