//! Conversion of documents to the engine's specs, and of engine paths back to document paths.

use super::pool_overrides::{HEALTH_CHECK_OVERRIDE, KUBEADM_OVERRIDE};
use super::template::{Template, hash_in_place_settings};
use super::{
    ClusterDocument, ControlPlaneDocument, Field, GatewayDocument, MachineRequirements,
    NetworkDocument, WorkerPoolDocument, reserved_for,
};
use crate::prelude::*;
use crate::{ClusterSpec, Id, NetSpec, PcgSpec, PoolRole, PoolSpec};
use ipnet::IpNet;

pub(super) fn to_cluster_spec(document: &ClusterDocument) -> ClusterSpec {
    let mut spec = ClusterSpec::new(document.name.clone());
    spec.managed_by = document.managed_by;
    let account = document.cloud_account.as_ref();
    spec.pcg_id = account.map(|account| account.gateway.clone());
    spec.network = to_network_spec(&document.network);
    spec.allow_large_control_plane = document.control_plane.allow_large_control_plane;
    spec.control_plane = Some(to_control_plane_spec(document, &document.control_plane));
    let workers = document.workers.iter();
    spec.workers = workers.map(|pool| to_worker_spec(document, pool)).collect();
    spec.update_order.clone_from(&document.update_order);
    spec
}

pub(super) fn to_gateway_spec(document: &GatewayDocument) -> PcgSpec {
    let template = Template::from_gateway_document(document);
    let pool = PoolSpec::control_plane("gateway", document.size);
    let pool = with_revision_and_requirements(&template, pool, &document.effective_machines());
    let pool = pool.on_no_spare(document.on_no_spare);
    PcgSpec {
        managed_by: document.managed_by,
        ..PcgSpec::new(&document.name, pool).network(to_network_spec(&document.network))
    }
}

fn to_network_spec(document: &NetworkDocument) -> NetSpec {
    let ipv6 = matches!(document.pod_cidr, Some(IpNet::V6(_)));
    NetSpec {
        subnet: document.machine_subnet.as_ref().map(subnet_id),
        vip: document.vip,
        pod_cidr: document.pod_cidr,
        service_cidr: document.service_cidr,
        node_mask: document.node_mask.unwrap_or(if ipv6 { 64 } else { 24 }),
        routable_pods: document.routable_pods,
    }
}

fn to_control_plane_spec(document: &ClusterDocument, pool: &ControlPlaneDocument) -> PoolSpec {
    let of_nodes = pool.machines.of_nodes(pool.on_vm_hosts);
    PoolSpec {
        strategy: pool.rolling_update,
        on_no_spare: pool.on_no_spare,
        drain_deadline_s: pool.drain_deadline_s,
        on_drain_deadline: pool.on_drain_deadline,
        erase: pool.erase,
        labels: pool.labels.clone(),
        taints: pool.taints.clone(),
        reservation: reserved_for(&pool.name, pool.on_vm_hosts),
        allow_workloads: pool.allow_workloads,
        inplace_revision: Some(hash_in_place_settings(
            &pool.labels,
            &pool.taints,
            pool.allow_workloads,
        )),
        ..with_revision_and_requirements(
            &Template::from_cluster_document(document, &of_nodes, pool.on_vm_hosts)
                .with_override(HEALTH_CHECK_OVERRIDE, pool.health_check_override.as_deref()),
            PoolSpec::new(pool.name.clone(), PoolRole::ControlPlane, pool.size),
            &of_nodes,
        )
    }
}

fn to_worker_spec(document: &ClusterDocument, pool: &WorkerPoolDocument) -> PoolSpec {
    let of_nodes = pool.machines.of_nodes(pool.on_vm_hosts);
    PoolSpec {
        strategy: pool.rolling_update,
        on_no_spare: pool.on_no_spare,
        max_parallel: pool.max_parallel,
        node_repave_interval_s: pool.node_repave_interval_s,
        skip_update: pool.skip_update,
        max_unhealthy: pool.max_unhealthy,
        drain_deadline_s: pool.drain_deadline_s,
        on_drain_deadline: pool.on_drain_deadline,
        erase: pool.erase,
        labels: pool.labels.clone(),
        taints: pool.taints.clone(),
        reservation: reserved_for(&pool.name, pool.on_vm_hosts),
        inplace_revision: Some(hash_in_place_settings(&pool.labels, &pool.taints, false)),
        ..with_revision_and_requirements(
            &Template::from_cluster_document(document, &of_nodes, pool.on_vm_hosts)
                .with_override(HEALTH_CHECK_OVERRIDE, pool.health_check_override.as_deref())
                .with_override(KUBEADM_OVERRIDE, pool.kubeadm_override.as_deref()),
            PoolSpec::new(pool.name.clone(), PoolRole::Worker, pool.initial_size()),
            &of_nodes,
        )
    }
}

fn with_revision_and_requirements(
    template: &Template,
    pool: PoolSpec,
    machines: &MachineRequirements,
) -> PoolSpec {
    PoolSpec {
        revision: template.revision(),
        k8s_version: template.kubernetes_version,
        spread_by: machines.spread_by.clone(),
        ..pool.machines(machines)
    }
}

/// Returns the engine's ID for a MAAS subnet: its CIDR with dashes for punctuation, such as `10-10-0-0-24`. Use it for
/// the `id` of each observed [`Subnet`](crate::Subnet).
#[must_use]
pub fn subnet_id(cidr: &IpNet) -> Id {
    cidr.trunc()
        .to_string()
        .chars()
        .map(|c| if c.is_ascii_alphanumeric() { c } else { '-' })
        .collect()
}

/// Returns the CIDR from which [`subnet_id`] made this ID, or else the ID.
pub(crate) fn subnet_name(id: &str) -> String {
    let (address, length) = id.rsplit_once('-').unwrap_or_default();
    let mut cidrs = [".", ":"]
        .into_iter()
        .map(|separator| format!("{}/{length}", address.replace('-', separator)));
    cidrs
        .find(|cidr| cidr.parse::<IpNet>().is_ok())
        .unwrap_or_else(|| id.to_owned())
}

/// Converts a JSON pointer into [`Desired`](crate::Desired) to the matching pointer into the document.
///
/// For example, `/clusters/0/workers/1/azs` becomes `/workers/1/machines/availability_zones`. A pointer that does not
/// refer to a cluster or gateway is returned unchanged.
#[must_use]
pub fn document_path(pointer: &str) -> String {
    let mut tokens = pointer.split('/').skip(1);
    let kind = tokens.next();
    let index = tokens.next();
    if !matches!(kind, Some("clusters" | "pcgs")) || index.is_none() {
        return pointer.to_owned();
    }

    let mut rest: Vec<&str> = tokens.collect();
    if kind == Some("pcgs") && rest.first() == Some(&"pool") {
        // A gateway document has the fields of its only pool at the top level.
        rest.splice(..1, ["control_plane"]);
        return document_path(&format!("/clusters/0/{}", rest.join("/"))).replacen(
            "/control_plane",
            "",
            1,
        );
    }

    let (pool, field): (&[&str], &[&str]) = match rest.as_slice() {
        ["id", ..] => return "/name".to_owned(),
        ["pcg_id", ..] => return "/cloud_account/gateway".to_owned(),
        ["network", "subnet", ..] => return "/network/machine_subnet".to_owned(),
        ["allow_large_control_plane"] => {
            return "/control_plane/allow_large_control_plane".to_owned();
        }
        ["control_plane", field @ ..] => (&rest[..1], field),
        ["workers", _, field @ ..] => (&rest[..2], field),
        _ => (&[], &rest),
    };

    let mut path: Vec<&str> = pool.to_vec();
    match field {
        [] => {}
        _ if pool.is_empty() => path.extend(field),
        ["id", ..] => path.push("name"),
        ["k8s_version", ..] => path = vec!["kubernetes_version"],
        ["subnet", ..] => path = vec!["network", "machine_subnet"],
        ["strategy", rest @ ..] => {
            path.push("rolling_update");
            path.extend(rest);
        }
        ["azs", rest @ ..] => {
            path.extend(["machines", "availability_zones"]);
            path.extend(rest);
        }
        ["min_mem_mib"] => path.extend(["machines", "min_memory_mib"]),
        [name, ..] if Field::of_cluster(&format!("/workers/0/machines/{name}")).is_some() => {
            path.push("machines");
            path.extend(field);
        }
        _ => path.extend(field),
    }

    path.iter().map(|token| format!("/{token}")).collect()
}
