//! Checks that a cluster's machines belong to the MAAS region that the driver is connected to.
//!
//! Regions that were built alike share hostnames and private addresses, so neither identifies a region. The evidence is
//! the API server's DNS record, the system IDs, and the marks that the Cluster API provider leaves on its machines.

use std::collections::BTreeSet;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use maas_client::{Client, DnsResourceFilter, MachineFilter, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use crate::ObservedNode;
use crate::deletion::cluster_of_api_server_dns_name;
use crate::inventory::visibility::sees_all_machines;
use crate::inventory::{MachineSummary, list_machines_by_filter};
use crate::plan::endpoints::Endpoints;
use crate::status::node_machines::{MachineIdentity, match_nodes};

/// The code of the error that an operation returns if a cluster's machines are in another MAAS region.
pub const OTHER_REGION: &str = "E_OTHER_REGION";

/// What Palette or Cluster API reports about a cluster.
pub(crate) struct ReportedCluster<'a> {
    pub(crate) uid: &'a str,
    pub(crate) name: &'a str,
    /// The DNS name of the API server. Empty until it is known.
    pub(crate) api_host: &'a str,
    pub(crate) nodes: &'a [ObservedNode],
}

/// The UIDs of the clusters that are known to be in a driver's region. A cluster never moves to another region.
#[derive(Clone, Debug, Default)]
pub(crate) struct LocalClusters(Arc<Mutex<BTreeSet<String>>>);

impl LocalClusters {
    fn uids(&self) -> MutexGuard<'_, BTreeSet<String>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    pub(crate) fn needs_check(&self, cluster: &ReportedCluster<'_>) -> bool {
        !cluster.nodes.is_empty() && !self.uids().contains(cluster.uid)
    }

    /// Returns whether a check has shown that the cluster is in this region.
    pub(crate) fn contains(&self, uid: &str) -> bool {
        self.uids().contains(uid)
    }

    pub(crate) fn add(&self, cluster: &ReportedCluster<'_>) {
        self.uids().insert(cluster.uid.to_owned());
    }

    /// Fails with [`OTHER_REGION`] if the cluster runs elsewhere. A cluster without machines passes, and is checked again
    /// by the next call.
    pub(crate) async fn check(
        &self,
        maas: &Client,
        cluster: &ReportedCluster<'_>,
    ) -> Result<(), Error> {
        if !self.needs_check(cluster) {
            return Ok(());
        }

        let record = read_dns_record(maas, cluster).await?;
        match Box::pin(read_location(maas, cluster.nodes, record)).await? {
            Location::Here => self.add(cluster),
            Location::Undecided => {}
            Location::Elsewhere => return Err(other_region_error(maas, cluster, record)),
        }
        Ok(())
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum DnsRecord {
    Found,
    /// The provider generated the name, so the cluster's region has the record.
    Missing,
    /// The name is unknown or was chosen by a user, or the records are unreadable.
    Inconclusive,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Location {
    Here,
    Elsewhere,
    Undecided,
}

async fn read_dns_record(maas: &Client, cluster: &ReportedCluster<'_>) -> Result<DnsRecord, Error> {
    // Only a generated name has a random suffix.
    if cluster_of_api_server_dns_name(cluster.api_host) != Some(cluster.name) {
        return Ok(DnsRecord::Inconclusive);
    }

    let filter = DnsResourceFilter::new().fqdn(cluster.api_host);
    match maas.dns_resources().list(&filter).await {
        Ok(records)
            if records
                .iter()
                .any(|record| record.fqdn.eq_ignore_ascii_case(cluster.api_host)) =>
        {
            Ok(DnsRecord::Found)
        }
        Ok(_) => Ok(DnsRecord::Missing),
        // The region lacks the domain.
        Err(error) if maas_client::is_gone(&error) => Ok(DnsRecord::Missing),
        Err(error) if error.kind() == ErrorKind::Forbidden => Ok(DnsRecord::Inconclusive),
        Err(error) => Err(error),
    }
}

async fn read_location(
    maas: &Client,
    nodes: &[ObservedNode],
    record: DnsRecord,
) -> Result<Location, Error> {
    let ids: Vec<_> = nodes
        .iter()
        .filter_map(|node| node.system_id.clone())
        .collect();
    let unidentified = nodes
        .iter()
        .filter(|node| node.system_id.is_none() && !node.name.is_empty());
    let names: Vec<_> = unidentified.map(|node| node.name.clone()).collect();
    let mut machines = list_machines_by_filter(MachineFilter::system_id, &ids, maas).await?;
    machines.extend(list_machines_by_filter(MachineFilter::hostname, &names, maas).await?);

    let location = locate(nodes, &machines, record);
    if location != Location::Elsewhere || record != DnsRecord::Found {
        return Ok(location);
    }

    // MAAS hides other users' machines, which leaves the DNS record as the only evidence.
    let are_all_free = machines.iter().all(|machine| machine.owner.is_none());
    if are_all_free && !sees_all_machines(maas).await? {
        return Ok(Location::Here);
    }
    if names.is_empty() {
        return Ok(location);
    }

    // The machines may have been renamed, and MAAS cannot filter by address.
    let deployed = MachineFilter::new().status([NodeStatus::Deployed]);
    let machines = maas
        .machines()
        .list_as::<MachineSummary>(&deployed)
        .await?
        .complete()?;
    Ok(locate(nodes, &machines, record))
}

fn locate(nodes: &[ObservedNode], machines: &[MachineSummary], record: DnsRecord) -> Location {
    let mut matched = nodes.to_vec();
    match_nodes(
        &mut matched.iter_mut().collect::<Vec<_>>(),
        &machines
            .iter()
            .map(MachineIdentity::from)
            .collect::<Vec<_>>(),
    );
    let pairs = nodes.iter().zip(&matched).filter_map(|(node, matched)| {
        let machine = machines
            .iter()
            .find(|machine| Some(&machine.system_id) == matched.system_id.as_ref())?;
        Some((node, machine))
    });
    let pairs: Vec<_> = pairs.collect();

    let is_providers = |machine: &MachineSummary| MachineIdentity::from(machine).has_provider_mark;
    let has_known_id = pairs.iter().any(|(node, machine)| {
        // System IDs are random, but a region that was restored from a copy of another has the same ones.
        let is_plausible =
            record != DnsRecord::Missing || machine.owner.is_some() && is_providers(machine);
        node.system_id.is_some() && is_plausible
    });
    let addressed = nodes
        .iter()
        .filter(|node| !node.addresses.is_empty())
        .count();
    let alike = pairs.iter().filter(|(node, machine)| {
        is_providers(machine) && MachineIdentity::from(*machine).has_address_of(node)
    });
    let has_enough_alike = match record {
        DnsRecord::Found => alike.count() > 0,
        DnsRecord::Missing => false,
        DnsRecord::Inconclusive => {
            2 * alike.filter(|(_, machine)| machine.owner.is_some()).count() > addressed
        }
    };
    if has_known_id || has_enough_alike {
        return Location::Here;
    }

    // Without a ready node, the cluster may be waiting for its first machine, or may have lost all of them.
    let is_contradicted = match record {
        DnsRecord::Found => false,
        DnsRecord::Missing => addressed > 0 || !pairs.is_empty(),
        DnsRecord::Inconclusive => pairs
            .iter()
            .any(|(_, machine)| !is_providers(machine) && machine.status != NodeStatus::Allocated),
    };
    if is_contradicted || nodes.iter().any(|node| node.ready) {
        Location::Elsewhere
    } else {
        Location::Undecided
    }
}

fn other_region_error(maas: &Client, cluster: &ReportedCluster<'_>, record: DnsRecord) -> Error {
    let cause = match record {
        DnsRecord::Missing => format!("this region has no DNS record {}", cluster.api_host),
        DnsRecord::Found | DnsRecord::Inconclusive => {
            "the machines that this MAAS user can see do not match the cluster's nodes".to_owned()
        }
    };
    let message = format!(
        "the machines of \"{}\" are not in this MAAS region",
        cluster.name
    );
    Error::refused(OTHER_REGION, message)
        .with_evidence("cause", cause)
        .with_evidence("this region", Endpoints::for_maas(maas).maas)
        .with_hint("use the URL and an API key of the cluster's region, for example in MAAS_URL and MAAS_API_KEY")
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::DnsRecord::{Found, Inconclusive, Missing};
    use super::Location::{Elsewhere, Here, Undecided};
    use super::*;

    #[test]
    fn hostname_and_address_alone_never_place_a_cluster_in_a_region() {
        let machine = |system_id: &str, swap_size: Option<u64>| -> Vec<MachineSummary> {
            let fields = json!([{
                "system_id": system_id, "hostname": "web", "status": 6, "owner": "admin",
                "ip_addresses": ["10.0.0.1"], "swap_size": swap_size,
            }]);
            serde_json::from_value(fields).unwrap()
        };
        let waiting = ObservedNode {
            name: "web".to_owned(),
            ..ObservedNode::default()
        };
        let dead = ObservedNode {
            addresses: vec!["10.0.0.1".to_owned()],
            ..waiting.clone()
        };
        let named = ObservedNode {
            ready: true,
            ..dead.clone()
        };
        let identified = ObservedNode {
            system_id: Some("aaaaaa".to_owned()),
            ..named.clone()
        };

        for (node, machines, expected) in [
            (&named, machine("aaaaaa", None), [Elsewhere; 3]),
            (&named, machine("aaaaaa", Some(0)), [Here, Elsewhere, Here]),
            (&named, Vec::new(), [Elsewhere; 3]),
            (&identified, machine("aaaaaa", Some(0)), [Here; 3]),
            (
                &identified,
                machine("aaaaaa", None),
                [Here, Elsewhere, Here],
            ),
            (&identified, machine("bbbbbb", Some(0)), [Elsewhere; 3]),
            (&waiting, Vec::new(), [Undecided; 3]),
            (
                &waiting,
                machine("aaaaaa", None),
                [Undecided, Elsewhere, Elsewhere],
            ),
            (&dead, Vec::new(), [Undecided, Elsewhere, Undecided]),
        ] {
            let found = [Found, Missing, Inconclusive]
                .map(|record| locate(std::slice::from_ref(node), &machines, record));
            assert_eq!(found, expected, "{node:?}");
        }
    }
}
