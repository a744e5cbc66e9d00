//! Matches MAAS machines to Kubernetes Nodes. Performs no I/O.
//!
//! Kubernetes keeps a Node after its machine is gone, and MAAS reuses addresses and hostnames. Each Node therefore
//! goes to the machine with the strongest [`Evidence`], and each machine then chooses among its Nodes.

mod system_uuid;
#[cfg(test)]
mod tests;

use std::collections::{BTreeMap, BTreeSet};
use std::net::IpAddr;

use lifecycle_core::Tri;
use maas_client::NodeStatus;

use self::system_uuid::SystemUuid;
use crate::kubernetes::core_v1::Node;
use crate::pools::store::addresses::lacks_auto_address;
use crate::pools::store::annotations::parse_owner;
use crate::pools::store::machine_queries::addresses_of;
use crate::pools::store::member::Member;
use crate::pools::store::node::owner::node_path_of;
use crate::pools::store::ownership::system_id_in_node_name;

/// The prefix of a provider ID such as `maas:///default/p77gwg`.
const PROVIDER_ID_PREFIX: &str = "maas://";

/// The Node of a machine. The numbers are indexes into the list of Nodes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Match {
    Node(usize),
    /// The machine may run any of these Nodes, or none of them.
    Ambiguous(Vec<usize>),
}

/// The reason to believe that a Node runs on a machine, from weakest to strongest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Evidence {
    /// Enough to protect the machine, but not to act on the Node.
    Inconclusive,
    EarlierMatch,
    Address,
    Name,
    SystemUuid,
    ProviderId,
}

/// Returns the matches by system ID. A machine without a Node has no entry, and no Node matches two machines.
///
/// Pass every known machine, because a Node that belongs to one machine is ruled out for all others.
pub(super) fn match_nodes(machines: &[&Member], nodes: &[Node]) -> BTreeMap<String, Match> {
    let index = Index::new(machines, nodes);
    let mut claims: BTreeMap<&str, (&Member, Vec<Claim<'_>>)> = BTreeMap::new();
    for (position, node) in nodes.iter().enumerate() {
        let (evidence, hosts) = index.find_hosts(node);
        for machine in hosts {
            let entry = claims.entry(&machine.system_id);
            entry.or_insert((machine, Vec::new())).1.push(Claim {
                position,
                node,
                evidence,
            });
        }
    }
    let matches = claims.into_values().filter_map(|(machine, claims)| {
        let found = choose_node(machine, &claims);
        // A machine without an installed system has no pods to protect.
        let is_relevant = matches!(found, Match::Node(_)) || may_run_kubelet(machine);
        is_relevant.then(|| (machine.system_id.clone(), found))
    });
    matches.collect()
}

/// Machines, indexed by each kind of evidence.
#[derive(Default)]
struct Index<'a> {
    by_system_id: BTreeMap<&'a str, &'a Member>,
    by_uuid: BTreeMap<SystemUuid, Vec<&'a Member>>,
    by_name: BTreeMap<String, Vec<&'a Member>>,
    by_address: BTreeMap<IpAddr, Vec<&'a Member>>,
    by_owner_annotation: BTreeMap<&'a String, Vec<&'a Member>>,
    node_counts: BTreeMap<SystemUuid, usize>,
}

impl<'a> Index<'a> {
    fn new(machines: &[&'a Member], nodes: &[Node]) -> Self {
        let mut index = Self::default();
        for &machine in machines {
            let listed_earlier = index.by_system_id.insert(&machine.system_id, machine);
            if listed_earlier.is_some() {
                continue;
            }

            if let Some(uuid) = machine_uuid(machine) {
                index.by_uuid.entry(uuid).or_default().push(machine);
            }
            let names = [&machine.hostname, &machine.fqdn].map(|name| name.to_ascii_lowercase());
            for name in BTreeSet::from(names) {
                index.by_name.entry(name).or_default().push(machine);
            }
            for address in machine_addresses(machine) {
                index.by_address.entry(address).or_default().push(machine);
            }
            if let Some(owner) = machine.node_path.as_ref() {
                index
                    .by_owner_annotation
                    .entry(owner)
                    .or_default()
                    .push(machine);
            }
        }

        for uuid in nodes.iter().filter_map(node_uuid) {
            *index.node_counts.entry(uuid).or_default() += 1;
        }
        index
    }

    /// Returns the machines that may run a Node. Unless the evidence is inconclusive, there is at most one.
    fn find_hosts(&self, node: &Node) -> (Evidence, Vec<&'a Member>) {
        let (evidence, hosts) = self
            .find_by_provider_id(node)
            .or_else(|| self.find_by_uuid(node))
            .or_else(|| self.find_by_name(node))
            .or_else(|| self.find_by_address(node))
            .or_else(|| self.find_by_earlier_match(node))
            .or_else(|| self.find_released_host(node))
            .unwrap_or_else(|| self.find_by_shared_uuid(node));
        match hosts.len() {
            1 => (evidence, hosts),
            _ => (Evidence::Inconclusive, hosts),
        }
    }

    /// A MAAS provider ID is final, even if it names an unknown machine.
    fn find_by_provider_id(&self, node: &Node) -> Option<(Evidence, Vec<&'a Member>)> {
        let machine = self.by_system_id.get(provider_system_id(node)?);
        Some((
            Evidence::ProviderId,
            machine.copied().into_iter().collect::<Vec<_>>(),
        ))
    }

    fn find_by_uuid(&self, node: &Node) -> Option<(Evidence, Vec<&'a Member>)> {
        let uuid = node_uuid(node)?;
        let mut lookalikes = self.machines_named_like(node);
        lookalikes.retain(|machine| shares_address(machine, node));
        let Some(owners) = self.by_uuid.get(&uuid) else {
            // MAAS keeps the UUID of a replaced mainboard until the machine is commissioned again.
            lookalikes.retain(|machine| has_other_uuid(machine, node));
            return (!lookalikes.is_empty()).then_some((Evidence::Inconclusive, lookalikes));
        };
        // Some vendors give all their boards the same UUID.
        if owners.len() > 1 || self.node_counts.get(&uuid) != Some(&1) {
            return None;
        }
        // A machine whose UUID is unknown may be such a board.
        lookalikes.retain(|machine| machine_uuid(machine).is_none());
        lookalikes.extend(owners);
        Some((Evidence::SystemUuid, lookalikes))
    }

    fn find_by_name(&self, node: &Node) -> Option<(Evidence, Vec<&'a Member>)> {
        let mut named = self.machines_named_like(node);
        named.retain(|machine| {
            !has_other_uuid(machine, node) && !has_other_addresses(machine, node)
        });
        if named.is_empty() {
            return None;
        }
        let is_confirmed =
            |machine: &&Member| shares_address(machine, node) || is_annotated_for(node, machine);
        if named.iter().any(is_confirmed) {
            named.retain(is_confirmed);
            return Some((Evidence::Name, named));
        }
        // Another machine has the Node's address. Either the address or the hostname was reused.
        let holders = self.machines_at_address_of(node);
        if holders
            .iter()
            .any(|machine| is_annotated_for(node, machine))
        {
            return None;
        }
        if is_reporting(node) && !holders.is_empty() {
            return Some((Evidence::Inconclusive, holders));
        }
        Some((Evidence::Name, named))
    }

    fn find_by_address(&self, node: &Node) -> Option<(Evidence, Vec<&'a Member>)> {
        let mut holders = self.machines_at_address_of(node);
        if holders.is_empty() {
            return None;
        }
        if holders
            .iter()
            .any(|machine| is_annotated_for(node, machine))
        {
            holders.retain(|machine| is_annotated_for(node, machine));
            return Some((Evidence::Address, holders));
        }
        if is_reporting(node) {
            return Some((Evidence::Address, holders));
        }
        // An unreachable Node shows the address that it had once, which may have been reused since.
        let is_anonymous =
            self.machines_named_like(node).is_empty() && node_path_of(node).is_none();
        holders.retain(|machine| is_anonymous && machine.joined.is_set());
        Some((Evidence::Inconclusive, holders))
    }

    /// Keeps the Node of a renamed machine for which MAAS has no address.
    fn find_by_earlier_match(&self, node: &Node) -> Option<(Evidence, Vec<&'a Member>)> {
        let owner = node_path_of(node)?;
        let mut owners = self.by_owner_annotation.get(owner)?.clone();
        owners.retain(|machine| {
            machine.joined.is_set()
                && !has_other_uuid(machine, node)
                && !has_other_addresses(machine, node)
        });
        (!owners.is_empty()).then_some((Evidence::EarlierMatch, owners))
    }

    /// A release clears a machine's annotations, but its Node can stay Ready for almost a minute. The addresses of a free
    /// machine are those of its commissioning, so they rule nothing out.
    fn find_released_host(&self, node: &Node) -> Option<(Evidence, Vec<&'a Member>)> {
        let owner = parse_owner(&node.metadata.annotations)?;
        let system_id = system_id_in_node_name(owner.pool.as_ref()?, owner.node.as_ref()?)?;
        let machine = *self.by_system_id.get(system_id)?;
        let is_released = machine.node_path.is_none() && !may_run_kubelet(machine);
        (is_released && !has_other_uuid(machine, node))
            .then(|| (Evidence::EarlierMatch, vec![machine]))
    }

    fn find_by_shared_uuid(&self, node: &Node) -> (Evidence, Vec<&'a Member>) {
        let owners = node_uuid(node).and_then(|uuid| self.by_uuid.get(&uuid));
        let mut owners = owners.cloned().unwrap_or_default();
        owners.retain(|machine| !has_other_addresses(machine, node));
        (Evidence::Inconclusive, owners)
    }

    fn machines_named_like(&self, node: &Node) -> Vec<&'a Member> {
        let named = self.by_name.get(&node.metadata.name.to_ascii_lowercase());
        named.cloned().unwrap_or_default()
    }

    /// Returns the installed machines that have one of the Node's addresses, and that nothing else rules out.
    fn machines_at_address_of(&self, node: &Node) -> Vec<&'a Member> {
        let owner = node_path_of(node);
        let has_known_owner =
            owner.is_some_and(|owner| self.by_owner_annotation.contains_key(owner));
        let addresses = node_addresses(node);
        let holders = addresses
            .iter()
            .filter_map(|address| self.by_address.get(address));
        let mut holders: Vec<&Member> = holders.flatten().copied().collect();
        holders.sort_unstable_by_key(|machine| &machine.system_id);
        holders.dedup_by_key(|machine| &machine.system_id);
        holders.retain(|machine| {
            may_run_kubelet(machine)
                && !has_other_uuid(machine, node)
                && (!has_known_owner || is_annotated_for(node, machine))
        });
        holders
    }
}

/// A Node that may run on a machine.
#[derive(Clone, Copy)]
struct Claim<'a> {
    position: usize,
    node: &'a Node,
    evidence: Evidence,
}

/// Chooses among the Nodes that claim a machine. A machine that was renamed or redeployed can have several.
fn choose_node(machine: &Member, claims: &[Claim<'_>]) -> Match {
    let ambiguous = |claims: &[Claim<'_>]| {
        Match::Ambiguous(claims.iter().map(|claim| claim.position).collect())
    };

    let mut best = claims.to_vec();
    retain_max(&mut best, |claim| claim.evidence);
    if best
        .iter()
        .any(|claim| claim.evidence == Evidence::Inconclusive)
    {
        return ambiguous(&best);
    }

    retain_max(&mut best, |claim| {
        (claim.node.is_ready().is_true(), is_reporting(claim.node))
    });
    // If two Nodes report, both may have pods. Of two unreachable Nodes, the current one will return.
    if !best.iter().any(|claim| is_reporting(claim.node)) {
        retain_max(&mut best, |claim| {
            let is_named = is_named_after(claim.node, machine);
            (is_annotated_for(claim.node, machine), is_named)
        });
    }

    let [chosen] = best[..] else {
        return ambiguous(&best);
    };
    if is_reporting(chosen.node)
        || machine.joined.is_set() && is_annotated_for(chosen.node, machine)
    {
        return Match::Node(chosen.position);
    }

    // The strongest evidence may be left from an earlier installation, while the pods run under another Node.
    let is_rival =
        |claim: &&Claim<'_>| claim.evidence > Evidence::Inconclusive && is_reporting(claim.node);
    best.extend(claims.iter().filter(is_rival));
    match best.len() {
        1 => Match::Node(chosen.position),
        _ => ambiguous(&best),
    }
}

fn retain_max<T, K: Ord>(items: &mut Vec<T>, key: impl Fn(&T) -> K) {
    let max = items.iter().map(&key).max();
    items.retain(|item| Some(key(item)) == max);
}

/// Returns the system ID in a Node's provider ID. IDs of other providers are ignored.
fn provider_system_id(node: &Node) -> Option<&str> {
    let path = node.spec.provider_id.strip_prefix(PROVIDER_ID_PREFIX)?;
    path.rsplit('/').next().filter(|id| !id.is_empty())
}

fn node_uuid(node: &Node) -> Option<SystemUuid> {
    SystemUuid::parse(&node.status.node_info.system_uuid)
}

fn machine_uuid(machine: &Member) -> Option<SystemUuid> {
    SystemUuid::parse(machine.hardware_uuid.as_deref()?)
}

fn has_other_uuid(machine: &Member, node: &Node) -> bool {
    let uuids = machine_uuid(machine).zip(node_uuid(node));
    uuids.is_some_and(|(of_machine, of_node)| of_machine != of_node)
}

fn node_addresses(node: &Node) -> BTreeSet<IpAddr> {
    let addresses = node.status.addresses.iter();
    addresses
        .filter_map(|address| address.address.parse().ok())
        .collect()
}

fn machine_addresses(machine: &Member) -> BTreeSet<IpAddr> {
    let addresses = addresses_of(machine).into_iter();
    addresses
        .filter_map(|address| address.parse().ok())
        .collect()
}

fn shares_address(machine: &Member, node: &Node) -> bool {
    !machine_addresses(machine).is_disjoint(&node_addresses(node))
}

fn has_other_addresses(machine: &Member, node: &Node) -> bool {
    if may_run_kubelet(machine) && lacks_auto_address(machine) {
        return false;
    }
    let of_machine = machine_addresses(machine);
    let of_node = node_addresses(node);
    !of_machine.is_empty() && !of_node.is_empty() && of_machine.is_disjoint(&of_node)
}

pub(super) fn is_named_after(node: &Node, machine: &Member) -> bool {
    let mut names = [&machine.hostname, &machine.fqdn].into_iter();
    names.any(|name| name.eq_ignore_ascii_case(&node.metadata.name))
}

/// Whether the driver has matched the two before.
fn is_annotated_for(node: &Node, machine: &Member) -> bool {
    let owner = node_path_of(node);
    owner.is_some() && owner == machine.node_path.as_ref()
}

/// Whether the Node's kubelet is posting its status, which may be `NotReady`.
fn is_reporting(node: &Node) -> bool {
    node.is_ready() != Tri::Unknown
}

fn may_run_kubelet(machine: &Member) -> bool {
    use NodeStatus::{Allocated, Deploying, DiskErasing, New, Ready, Releasing};
    !matches!(
        machine.status,
        New | Ready | Allocated | Deploying | Releasing | DiskErasing
    )
}

/// Describes the evidence that ties a Node to hardware, for messages.
pub(super) fn describe_identity(node: &Node) -> String {
    if provider_system_id(node).is_some() {
        return format!("provider ID {}", node.spec.provider_id);
    }
    let addresses: Vec<_> = node_addresses(node).iter().map(IpAddr::to_string).collect();
    let addresses = (!addresses.is_empty()).then(|| format!("addresses {}", addresses.join(", ")));
    let uuid = &node.status.node_info.system_uuid;
    let uuid = node_uuid(node).map(|_| format!("system UUID {uuid}"));
    uuid.into_iter()
        .chain(addresses)
        .collect::<Vec<_>>()
        .join(" and ")
}
