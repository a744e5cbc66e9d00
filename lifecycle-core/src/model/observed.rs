//! Observed state of MAAS, Kubernetes and etcd. Unknown fields are ignored, and unknown values are treated as the worst
//! case.
use core::net::IpAddr;

use serde::Deserialize;

use super::defaults::{default_true, equals_true};
use crate::prelude::*;
use crate::{Id, Machine, Millis, NodeFacts, PendingAction, Rev, Subnet, Tri, Version};

/// A snapshot of all machines, nodes, etcd members and subnets, which the caller collects before each decision.
#[data(Default, Eq)]
pub struct Observed {
    /// Time of the snapshot in milliseconds since the Unix epoch, taken from the server's clock before the first read.
    pub as_of_ms: Millis,
    /// All MAAS machines, both free and in use.
    #[or_default]
    pub machines: Vec<Machine>,
    /// Nodes of all clusters and gateways.
    #[or_default]
    pub nodes: Vec<Node>,
    /// State of etcd, keyed by cluster or gateway name.
    #[or_default]
    pub etcd: BTreeMap<Id, EtcdView>,
    /// Reported state and lifecycle timestamps of each cluster and gateway, keyed by name.
    #[or_default]
    pub clusters: BTreeMap<Id, ClusterObs>,
    /// State of each Palette-managed gateway, keyed by name.
    #[or_default]
    pub pcgs: BTreeMap<Id, PcgObs>,
    /// MAAS subnets. The engine does not check for free IP addresses in a subnet that is not listed.
    #[or_default]
    pub subnets: Vec<Subnet>,
    /// Sources that could not be read: `machines`, `nodes/<cluster>` or `etcd/<cluster>`. The engine draws no
    /// conclusions from data that is missing from these sources.
    #[or_default]
    pub unread: BTreeSet<String>,
    /// Actions that the caller has started, and whose effects are not in this snapshot yet.
    #[or_default]
    pub pending: Vec<PendingAction>,
}

impl Observed {
    /// Sorts the machines and nodes, which speeds up lookups.
    pub(crate) fn sort(&mut self) {
        self.machines
            .stable_sort_by(|a, b| a.system_id.cmp(&b.system_id));
        self.nodes
            .stable_sort_by(|a, b| (&a.cluster, &a.id).cmp(&(&b.cluster, &b.id)));
    }

    /// Returns the machine's index. The lookup is faster if the list is sorted by system ID, as it is in a simulation.
    pub(crate) fn machine_index(&self, system_id: &str) -> Option<usize> {
        let list = &self.machines;
        let at = list.partition_point(|m| m.system_id.as_str() < system_id);
        let is_it = |m: &Machine| m.system_id == system_id;
        match list.get(at) {
            Some(m) if is_it(m) => Some(at),
            _ => list.iter().position(is_it),
        }
    }

    /// Returns the node's index. The lookup is faster if the list is sorted by cluster and ID.
    pub(crate) fn node_index(&self, cluster: &str, id: &str) -> Option<usize> {
        let at = self.node_insertion_index(cluster, id);
        let is_it = |n: &Node| n.id == id && n.cluster == cluster;
        match self.nodes.get(at) {
            Some(n) if is_it(n) => Some(at),
            _ => self.nodes.iter().position(is_it),
        }
    }

    /// Returns the node's insertion index in a list that is sorted by cluster and ID.
    pub(crate) fn node_insertion_index(&self, cluster: &str, id: &str) -> usize {
        self.nodes
            .partition_point(|n| (n.cluster.as_str(), n.id.as_str()) < (cluster, id))
    }
}

/// Observed state of a node. For the engine, a node exists as soon as its machine is allocated, before it joins
/// Kubernetes.
#[data(Default, Eq)]
pub struct Node {
    /// Name of the node in the form `{pool}-{k}`, unique in its cluster.
    pub id: Id,
    /// Name of the cluster or gateway that the node belongs to.
    pub cluster: Id,
    /// Name of the pool that the node belongs to.
    pub pool: Id,
    /// MAAS system ID of the node's machine.
    pub system_id: Option<String>,
    /// Revision (configuration hash) that the node was deployed with.
    pub revision: Option<Rev>,
    /// Version of the node's kubelet. A value that cannot be parsed is treated as absent.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "Version::deserialize_or_none"
    )]
    #[cfg_attr(feature = "schema", schemars(with = "Option<Version>"))]
    pub k8s_version: Option<Version>,
    /// Time at which the node's machine was allocated, in milliseconds since the Unix epoch. Stored in an annotation.
    #[or_default]
    pub created_ms: Millis,
    /// Time at which the node had first stayed Ready for the policy's `settle_s`. A `Record` action stores it in an
    /// annotation.
    pub joined_ms: Option<Millis>,
    /// MAAS availability zone of the node.
    pub zone: Option<String>,
    /// Whether a Kubernetes Node object exists for the node. Default: `true`.
    #[serde(default = "default_true", skip_serializing_if = "equals_true")]
    pub object: bool,
    /// Status of the node's Ready condition: true, false or unknown.
    #[or_default]
    pub ready: Tri,
    /// Time at which `ready` last changed, in milliseconds since the Unix epoch.
    pub ready_since_ms: Option<Millis>,
    /// Whether the node is cordoned (unschedulable).
    #[or_default]
    pub cordoned: bool,
    /// Whether an operator has locked the node or put it into maintenance.
    #[or_default]
    pub maintenance: Maintenance,
    /// Reason why the node is not ready, if the caller runs its own health checks. While this is set, the engine
    /// neither restarts nor replaces the machine: the caller decides how long to wait.
    pub unready: Option<String>,
    /// Whether the node is healthy, and is not ready only because it is returning from a cancelled drain. Its next drain
    /// waits for a maintenance window.
    #[or_default]
    pub rejoining: bool,
    /// Reason why a new node will never become ready. Setting it makes the engine release the node's machine.
    pub failed: Option<String>,
    /// Reason to replace the node regardless of its revision. Setting it makes the engine treat the node as outdated.
    pub must_go: Option<String>,
    /// Reason to keep the node for now. Setting it makes the engine treat the node as locked. The text follows "it is"
    /// in messages, such as `kept until its backup has ended`.
    pub must_stay: Option<String>,
    /// Reason why the caller has taken the node out of service. Setting it has the same effect as the maintenance tag.
    /// The text follows "it is" in messages, such as `being repaired`.
    pub out_of_service: Option<String>,
    /// Whether the node is attached to the control-plane endpoint. Absent if the caller does not manage an endpoint.
    pub endpoint_attached: Option<bool>,
    /// Hash of the node's current labels and taints.
    pub inplace_revision: Option<Rev>,
    /// State of the node's drain, if one has started.
    #[or_default]
    pub drain: Drain,
    /// Claims, hooks and other facts that only the caller can know.
    #[or_default]
    pub facts: NodeFacts,
}

impl Node {
    /// Creates a node in the given pool. It has no machine, has not joined, and has unknown readiness.
    pub fn new(cluster: impl Into<Id>, pool: impl Into<Id>, id: impl Into<Id>) -> Self {
        Self {
            id: id.into(),
            cluster: cluster.into(),
            pool: pool.into(),
            object: true,
            ..Self::default()
        }
    }
}

/// A maintenance state that an operator sets on a node, which limits what the engine does with the node.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum Maintenance {
    /// No operator has set a maintenance state for the node.
    #[default]
    None,
    /// The engine must not change the node. The node still counts as available if it is Ready.
    Locked,
    /// The node is in maintenance and counts as unavailable. Unrecognized values are also treated this way.
    #[serde(other)]
    Cordoned,
}

/// Observed state of a node's drain.
#[data(Default, Eq)]
pub struct Drain {
    /// Whether the engine or an operator started the drain.
    #[or_default]
    pub by: DrainBy,
    /// Whether the drain is running, blocked or done.
    #[or_default]
    pub state: DrainState,
    /// Time at which the drain began, in milliseconds since the Unix epoch.
    pub started_ms: Option<Millis>,
    /// Number of pods that still have to be evicted.
    #[or_default]
    pub pods_left: u32,
    /// Pods that still have to be evicted, as `namespace/name`.
    #[or_default]
    pub pods: Vec<String>,
    /// What is blocking the drain, such as `pdb namespace/name` for a PodDisruptionBudget.
    pub blocker: Option<String>,
}

/// The party that started draining a node.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum DrainBy {
    /// The node is not being drained.
    #[default]
    None,
    /// The caller started the drain for an engine action.
    Engine,
    /// An operator or an unknown party started the drain. The engine does not change such a node.
    #[serde(other)]
    Operator,
}

/// Progress of a node's drain.
#[data(Copy, Default, Eq, PartialOrd, Ord)]
pub enum DrainState {
    /// All pods have been evicted from the node.
    Done,
    /// An eviction is blocked, for example by a PodDisruptionBudget.
    Blocked,
    /// Pods are being evicted from the node.
    #[default]
    #[serde(other)]
    Running,
}

/// Observed membership and health of a cluster's etcd.
#[data(Default, Eq)]
pub struct EtcdView {
    /// Time at which etcd was queried, in milliseconds since the Unix epoch.
    pub as_of_ms: Millis,
    /// Whether etcd responded when its members were queried.
    #[or_default]
    pub reachable: bool,
    /// The members that etcd reported.
    #[or_default]
    pub members: Vec<EtcdMember>,
}

/// Observed state of one etcd member.
#[data(Default, Eq)]
pub struct EtcdMember {
    /// etcd's ID for the member.
    pub member_id: String,
    /// Name of the member. Empty if the member has not started yet.
    #[or_default]
    pub name: String,
    /// Name of the node that the member runs on. Default: the node with the same name as the member.
    pub node: Option<Id>,
    /// IP addresses from the member's peer URLs.
    #[serde(
        default,
        skip_serializing_if = "Vec::is_empty",
        deserialize_with = "deserialize_ip_addresses"
    )]
    #[cfg_attr(feature = "schema", schemars(with = "Vec<String>"))]
    pub peer_ips: Vec<IpAddr>,
    /// Whether the member is a learner, which does not vote yet.
    #[or_default]
    pub learner: bool,
    /// Whether the member is reachable and in sync with the leader.
    #[or_default]
    pub healthy: Tri,
    /// Whether the member is the etcd leader.
    #[or_default]
    pub leader: bool,
}

impl EtcdMember {
    /// Returns whether the member is a healthy voter, and so counts toward quorum.
    pub(crate) const fn is_healthy_voter(&self) -> bool {
        !self.learner && self.healthy.is_true()
    }
}

/// Deserializes IP addresses and skips hostnames, so that one unusual peer URL does not make the whole observation
/// invalid.
fn deserialize_ip_addresses<'de, D: serde::Deserializer<'de>>(
    d: D,
) -> Result<Vec<IpAddr>, D::Error> {
    let texts = Vec::<String>::deserialize(d)?;
    Ok(texts.iter().filter_map(|text| text.parse().ok()).collect())
}

/// Stored record of a cluster or gateway: its reported state and lifecycle timestamps.
#[data(Default, Eq)]
pub struct ClusterObs {
    /// State that Palette reports. For an engine-managed cluster, the only value is `deleted`.
    pub state: Option<String>,
    /// Status or error message that Palette reports.
    pub message: Option<String>,
    /// Whether the API server of the first control-plane node has ever responded. Once true, it stays true.
    #[or_default]
    pub initialized: bool,
    /// Time at which all of the cluster's pools first had all of their nodes, in milliseconds since the Unix epoch.
    pub provisioned_ms: Option<Millis>,
    /// Time at which the current update began, in milliseconds since the Unix epoch.
    pub update_started_ms: Option<Millis>,
    /// Time at which the cluster's deletion began, in milliseconds since the Unix epoch.
    pub deletion_started_ms: Option<Millis>,
    /// Time at which aborting the cluster's provisioning began, in milliseconds since the Unix epoch.
    pub abort_started_ms: Option<Millis>,
    /// Description of a storage rebuild in progress, such as `ceph: 12 placement groups degraded`. While this is set,
    /// the engine drains and releases no further healthy nodes.
    pub rebuilding: Option<String>,
    /// Time at which the cluster's creation was requested. The time distinguishes clusters that reuse a name.
    pub requested_ms: Option<Millis>,
    /// MAAS system IDs of the machines that a force delete left unreleased, including those of earlier clusters with
    /// the same name.
    #[or_default]
    pub orphans: Vec<String>,
}

impl ClusterObs {
    /// Returns whether Palette reports the cluster as running or updating.
    pub(crate) fn is_running_or_updating(&self) -> bool {
        let words = ["running", "updating"];
        let state = self.state.as_deref().unwrap_or_default();
        words.iter().any(|word| state.eq_ignore_ascii_case(word))
    }

    /// Returns whether the cluster is recorded as deleted.
    pub(crate) fn is_deleted(&self) -> bool {
        is_deleted(self.state.as_deref())
    }
}

/// Returns whether the state is `deleted`, ignoring case.
pub(crate) fn is_deleted(state: Option<&str>) -> bool {
    state.is_some_and(|word| word.eq_ignore_ascii_case("deleted"))
}

/// State of a Palette-managed gateway, as reported by Palette.
#[data(Default, Eq)]
pub struct PcgObs {
    /// State that Palette reports for the gateway, such as `running`.
    pub state: Option<String>,
    /// Whether Palette reports the gateway as healthy.
    #[or_default]
    pub healthy: bool,
    /// Number of gateway nodes.
    #[or_default]
    pub size: u32,
    /// Version of the gateway. A value that cannot be parsed is treated as absent.
    #[serde(
        default,
        skip_serializing_if = "Option::is_none",
        deserialize_with = "Version::deserialize_or_none"
    )]
    #[cfg_attr(feature = "schema", schemars(with = "Option<Version>"))]
    pub version: Option<Version>,
}
