//! Whether VM hosts have room for the virtual machines of a pool.

use lifecycle_core::{Code, PoolCapacity, PoolSpec, Strategy};
use maas_client::VmHost;

use crate::Problem;
use crate::facts::MaasInventory;
use crate::facts::vm_hosts::matches_pool;

/// What a host has for a pool, or why nothing.
fn describe_vm_host(host: &VmHost, pool: &PoolSpec, facts: &MaasInventory) -> String {
    let server = host.host.as_ref().and_then(|it| it.system_id.as_ref());
    let why = match server {
        None => "has a server that MAAS does not know".to_owned(),
        _ if !facts.usable_vm_host_ids.contains(&host.id) => "is not in service".to_owned(),
        _ if !matches_pool(host, pool) => {
            "is in another resource pool or zone, or lacks a tag".to_owned()
        }
        _ => {
            let left = &host.available;
            format!("has {} CPUs and {} MiB left", left.cores, left.memory)
        }
    };
    format!("{} {why}", host.name)
}

/// What VM hosts lack for the virtual machines of a pool.
pub(crate) fn check_vm_host_capacity(
    pool: &PoolSpec,
    found: &PoolCapacity,
    facts: &MaasInventory,
    path: &str,
) -> Option<Problem> {
    let needs_spare = pool.strategy == Strategy::ExpandFirst && pool.size > 0;
    let (what, code, field) = match found.missing() {
        0 if needs_spare && found.spare == 0 => (
            "no room for one more, which a new version needs".to_owned(),
            Code::NoSpare,
            "rolling_update",
        ),
        0 => return None,
        _ => {
            let available = found.available;
            (format!("room for {available}"), Code::Capacity, "size")
        }
    };
    let message = format!(
        "pool {} needs {} virtual machines with ≥{} CPU/{} MiB/{} GB: VM hosts in {} have {what}",
        pool.id,
        pool.size,
        pool.min_cpu,
        pool.min_mem_mib,
        pool.min_disk_gb,
        pool.source()
    );
    let hosts: Vec<String> = facts
        .vm_hosts
        .iter()
        .map(|it| describe_vm_host(it, pool, facts))
        .collect();
    let hint = match &*hosts {
        [] => "MAAS has no VM host: create a cluster with `vm_hosts: true` first".to_owned(),
        hosts => format!(
            "{}; a cluster with `vm_hosts: true` makes more of them",
            hosts.join("; ")
        ),
    };
    let problem = Problem::new(code, format!("{path}/{field}"), message).hint(hint);
    let problem = problem.arg("pool", pool.id.clone());
    Some(match code {
        Code::NoSpare => problem.into_warning(),
        _ => problem
            .arg("need", found.need)
            .arg("available", found.available),
    })
}
