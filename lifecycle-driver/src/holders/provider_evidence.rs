//! Recognizes cluster nodes from what the Cluster API provider for MAAS, which Palette also uses, leaves in MAAS.
//!
//! The provider writes no annotation. It points a DNS record at the control plane, sets the swap size of a
//! physical node to 0, and names its VMs. The swap size outlives a release, so it is never enough evidence by itself.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use jiff::Timestamp;
use maas_client::{Client, DnsResource, Machine, MachineFilter};
use sdk_transport::Error;

use super::claims::{Claim, Claims, HolderKind};
use crate::deletion::cluster_of_api_server_dns_name;
use crate::inventory::cache::restrict_filter;
use crate::inventory::events::last_deployment_time;
use crate::status::node_machines::MachineIdentity;

/// The machines behind the DNS record of an API server, if no source claims any of them.
struct ControlPlane<'a> {
    fqdn: &'a str,
    cluster: &'a str,
    machines: Vec<&'a Machine>,
    /// Present if Palette has deleted the cluster.
    lifetime: Option<RangeInclusive<Timestamp>>,
}

impl ControlPlane<'_> {
    fn orphan_claim(&self, evidence: String) -> Claim {
        Claim {
            evidence: Some(evidence),
            ..Claim::new(HolderKind::DeletedCluster, self.cluster, None)
        }
    }
}

pub(crate) fn has_provider_mark(machine: &Machine) -> bool {
    MachineIdentity::from(machine).has_provider_mark
}

/// Whether a cluster's back end may have allocated the machine. A pool's member has its own annotations.
pub(crate) fn may_be_cluster_node(machine: &Machine) -> bool {
    machine.owner.is_some() && Claims::default().of(machine).is_none()
}

/// Returns those of the machines that have this agent name, which may be empty. MAAS only filters by it.
pub(crate) async fn ids_with_agent_name(
    maas: &Client,
    ids: &BTreeSet<String>,
    agent_name: &str,
) -> Result<BTreeSet<String>, Error> {
    let mut found = BTreeSet::new();
    for filter in restrict_filter(
        MachineFilter::new().extra("agent_name", agent_name),
        Some(ids),
    ) {
        found.extend(
            maas.machines()
                .list(&filter)
                .await?
                .complete()?
                .into_iter()
                .map(|machine| machine.system_id),
        );
    }
    Ok(found)
}

async fn were_deployed_during(
    maas: &Client,
    machines: &[&Machine],
    lifetime: &RangeInclusive<Timestamp>,
) -> Result<bool, Error> {
    for machine in machines {
        if !last_deployment_time(maas, &machine.system_id)
            .await?
            .is_some_and(|deployed_at| lifetime.contains(&deployed_at))
        {
            return Ok(false);
        }
    }
    Ok(true)
}

/// Claims the nodes of clusters that no source lists: as orphans if Palette has deleted the cluster, and otherwise
/// with an unknown holder. Call [`Claims::match_nodes`] first.
pub(crate) async fn add_provider_claims(
    maas: &Client,
    machines: &[Machine],
    claims: &mut Claims,
) -> Result<(), Error> {
    let records = maas
        .dns_resources()
        .list(&Default::default())
        .await?
        .complete()?;

    let mut control_planes = Vec::new();
    for record in &records {
        let Some(cluster) = cluster_of_api_server_dns_name(&record.fqdn) else {
            continue;
        };

        let is_target = |machine: &&Machine| {
            record
                .ip_addresses
                .iter()
                .flat_map(|address| &address.ip)
                .any(|ip| machine.ip_addresses.contains(ip))
        };
        let machines: Vec<_> = machines.iter().filter(is_target).collect();
        if machines.is_empty() || machines.iter().any(|machine| claims.of(machine).is_some()) {
            continue;
        }

        let mut lifetime = None;
        for deleted in claims
            .deleted_clusters
            .iter()
            .filter(|deleted| deleted.name == cluster)
        {
            if were_deployed_during(maas, &machines, &deleted.lifetime).await? {
                lifetime = Some(deleted.lifetime.clone());
            }
        }
        control_planes.push(ControlPlane {
            fqdn: &record.fqdn,
            cluster,
            machines,
            lifetime,
        });
    }

    for plane in &control_planes {
        let evidence = format!(
            "the API server DNS record {} points to this machine",
            plane.fqdn
        );
        let claim = match plane.lifetime {
            Some(_) => plane.orphan_claim(evidence),
            None => Claim::unnamed(HolderKind::Unknown, Some(evidence)),
        };
        claims.by_system_id.extend(
            plane
                .machines
                .iter()
                .map(|machine| (machine.system_id.clone(), claim.clone())),
        );
    }

    claim_possible_nodes(&records, machines, claims);
    if control_planes.is_empty() {
        return Ok(());
    }

    let workers: Vec<_> = machines
        .iter()
        .filter(|machine| has_provider_mark(machine) && claims.of(machine).is_none())
        .collect();
    let compared = control_planes
        .iter()
        .map(|plane| &plane.machines[0])
        .chain(&workers);
    let ids = compared.map(|machine| machine.system_id.clone()).collect();
    let without_agent = ids_with_agent_name(maas, &ids, "").await?;
    let allocator = |machine: &Machine| {
        (
            machine.owner.clone(),
            without_agent.contains(&machine.system_id),
        )
    };

    for worker in workers {
        let planes: Vec<_> = control_planes
            .iter()
            .filter(|plane| allocator(plane.machines[0]) == allocator(worker))
            .collect();
        let claim = claim_worker(maas, worker, &planes).await?;
        claims
            .by_system_id
            .extend(claim.map(|claim| (worker.system_id.clone(), claim)));
    }

    Ok(())
}

/// While a node of a listed cluster has no machine, makes the holder unknown for each machine that could be that node.
fn claim_possible_nodes(records: &[DnsResource], machines: &[Machine], claims: &mut Claims) {
    let mut unknown = Vec::new();
    for cluster in &claims.clusters {
        // A tenant can have clusters in several MAAS regions.
        let has_record = |record: &DnsResource| {
            cluster_of_api_server_dns_name(&record.fqdn) == Some(&cluster.name)
        };
        if cluster.nodes.iter().all(|node| node.system_id.is_none())
            && !records.iter().any(has_record)
        {
            continue;
        }

        for node in cluster.nodes.iter().filter(|node| node.system_id.is_none()) {
            // Palette has not deployed a machine for this node yet.
            if node.state == "Pending" && node.addresses.is_empty() {
                continue;
            }

            let evidence = format!(
                "it could be node {} of {} \"{}\", whose machine was not identified",
                node.name, cluster.kind, cluster.name
            );
            let claim = Claim::unnamed(HolderKind::Unknown, Some(evidence));
            let possible = machines.iter().filter(|machine| {
                MachineIdentity::from(*machine).could_be(node) && claims.of(machine).is_none()
            });
            unknown.extend(possible.map(|machine| (machine.system_id.clone(), claim.clone())));
        }
    }

    claims.by_system_id.extend(unknown);
}

/// Attributes a machine to one of the control planes that were allocated in the same way.
async fn claim_worker(
    maas: &Client,
    worker: &Machine,
    planes: &[&ControlPlane<'_>],
) -> Result<Option<Claim>, Error> {
    let unknown = |plane: &ControlPlane<'_>| {
        let evidence = format!(
            "it has the owner and swap size of a node in cluster \"{}\"",
            plane.cluster
        );
        Claim::unnamed(HolderKind::Unknown, Some(evidence))
    };

    if let Some(plane) = planes.iter().find(|plane| plane.lifetime.is_none()) {
        return Ok(Some(unknown(plane)));
    }

    let mut claim = None;
    for plane in planes {
        if let Some(lifetime) = &plane.lifetime
            && were_deployed_during(maas, &[worker], lifetime).await?
        {
            if plane
                .machines
                .iter()
                .any(|machine| machine.distro_series == worker.distro_series)
            {
                let evidence = "it was deployed while the cluster existed, with the owner, image and swap size of the control plane";
                return Ok(Some(plane.orphan_claim(evidence.to_owned())));
            }
            claim = Some(unknown(plane));
        }
    }

    Ok(claim)
}
