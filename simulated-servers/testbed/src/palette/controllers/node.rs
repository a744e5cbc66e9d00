//! Simulates Kubernetes nodes over time: joining the cluster, etcd membership and draining.

use lifecycle_core::{Drain, DrainBy, DrainState, EtcdMember, EtcdView, Tri, Version};

use crate::maas::MachineSummary;

/// Time from `Deployed` until the node registers.
const JOIN_DELAY_MS: i64 = 120_000;
/// Time until an etcd learner is promoted to a voting member.
const LEARNER_PROMOTION_MS: i64 = 30_000;
/// Time needed to evict all pods.
pub(crate) const DRAIN_MS: i64 = 180_000;
/// Maximum time that a machine stays in its cluster after the release starts. The provider does not wait for MAAS
/// (`finalizeMachineDeletion` in `maasmachine_controller.go`), but Cluster API's controllers add a delay.
const REMOVAL_DELAY_MS: i64 = 120_000;
/// How long a node object outlives its machine, unless it is deleted explicitly.
const ORPHAN_NODE_TTL_MS: i64 = 300_000;
/// The number of pods per node.
const PODS_PER_NODE: u32 = 24;

/// The workload annotations that record a machine's cluster, pool and node. The agent name also holds the cluster UID,
/// but MAAS clears it when a release starts. Annotations last until the release ends.
pub(crate) const CLUSTER_ANNOTATION: &str = "palette-cluster";
/// See [`CLUSTER_ANNOTATION`].
pub(crate) const POOL_ANNOTATION: &str = "palette-pool";
/// See [`CLUSTER_ANNOTATION`].
pub(crate) const NODE_ANNOTATION: &str = "palette-node";

/// A node, from the allocation of its machine until neither machine nor node object is left.
#[derive(Clone, Debug, Default)]
pub(crate) struct Node {
    /// Palette's uid of the machine record.
    pub(crate) uid: String,
    pub(crate) cluster: String,
    pub(crate) pool: String,
    pub(crate) id: String,
    pub(crate) is_control_plane: bool,
    pub(crate) system_id: String,
    /// The VM host that composed the node's machine.
    pub(crate) vm_host: Option<u64>,
    pub(crate) hostname: String,
    pub(crate) zone: String,
    pub(crate) addresses: Vec<String>,
    pub(crate) revision: Option<String>,
    pub(crate) k8s_version: Option<Version>,
    pub(crate) inplace_revision: Option<String>,
    pub(crate) created_ms: i64,
    pub(crate) joined_ms: Option<i64>,
    pub(crate) deployed_ms: Option<i64>,
    /// When the machine's release was requested.
    pub(crate) released_ms: Option<i64>,
    pub(crate) gone_ms: Option<i64>,
    /// Whether the machine still lacks its ownership annotations.
    pub(crate) needs_annotations: bool,
    /// Whether the node initializes the control plane.
    pub(crate) is_init: bool,
    pub(crate) has_object: bool,
    pub(crate) ready: Tri,
    pub(crate) ready_since_ms: Option<i64>,
    pub(crate) is_cordoned: bool,
    /// Whether the node entered or left maintenance mode, and when.
    pub(crate) maintenance: Option<(bool, i64)>,
    pub(crate) is_attached: bool,
    /// Whether Palette has deleted only its record of the node.
    pub(crate) is_unlisted: bool,
    pub(crate) drain_started_ms: Option<i64>,
    pub(crate) member: Option<EtcdMembership>,
    /// The last observed MAAS status name, and when it changed.
    pub(crate) machine_status: String,
    pub(crate) machine_status_since_ms: i64,
}

/// A node's etcd membership.
#[derive(Clone, Debug)]
pub(crate) struct EtcdMembership {
    id: String,
    is_learner: bool,
    added_ms: i64,
    is_leader: bool,
}

impl EtcdMembership {
    /// Creates the first member of an etcd cluster.
    pub(crate) fn initial_member(name: &str) -> Self {
        Self {
            id: crate::palette::state::digest(name),
            is_learner: false,
            added_ms: 0,
            is_leader: true,
        }
    }
}

impl Node {
    /// A revision that never matches the desired revision, which forces the node's replacement.
    pub(crate) const REPLACE_REVISION: &str = "to-be-replaced";

    /// Whether the machine's ID and annotations match this node.
    pub(crate) fn owns_machine(&self, machine: &MachineSummary) -> bool {
        let has_annotation = |name: &str, value: &str| {
            machine
                .annotations
                .get(name)
                .is_some_and(|actual| actual == value)
        };
        machine.system_id == self.system_id
            && has_annotation(CLUSTER_ANNOTATION, &self.cluster)
            && has_annotation(NODE_ANNOTATION, &self.id)
    }

    /// Whether the node object exists and is `Ready`.
    pub(crate) fn is_ready(&self) -> bool {
        self.has_object && self.ready.is_true()
    }

    /// Whether the node is cordoned, draining or in maintenance mode.
    pub(crate) fn is_unschedulable(&self) -> bool {
        self.is_cordoned || self.drain_started_ms.is_some() || self.is_in_maintenance()
    }

    /// Whether the node's etcd member is still a learner.
    pub(crate) fn is_learner(&self) -> bool {
        self.member.as_ref().is_some_and(|member| member.is_learner)
    }

    /// Advances the node to `now_ms`, and returns the time of its next transition.
    pub(crate) fn advance_to(
        &mut self,
        machine: Option<&MachineSummary>,
        is_initialized: bool,
        now_ms: i64,
    ) -> Option<i64> {
        let machine = machine.filter(|machine| self.owns_machine(machine));
        let status = machine.map_or("", |machine| machine.status.as_str());
        if status != self.machine_status {
            status.clone_into(&mut self.machine_status);
            self.machine_status_since_ms = now_ms;
        }

        let Some(machine) = machine else {
            self.gone_ms.get_or_insert(now_ms);
            self.set_ready(Tri::Unknown, now_ms);
            return self.gone_ms.map(|gone| gone + ORPHAN_NODE_TTL_MS);
        };

        self.addresses.clone_from(&machine.ip_addresses);
        if status != "Deployed" {
            let was_up = self.joined_ms.is_some() || self.has_object;
            self.set_ready(if was_up { Tri::Unknown } else { Tri::False }, now_ms);
            let leaves_ms = self.released_ms? + REMOVAL_DELAY_MS;
            if now_ms < leaves_ms {
                return Some(leaves_ms);
            }
            return Some(*self.gone_ms.get_or_insert(now_ms) + ORPHAN_NODE_TTL_MS);
        }

        let deployed_ms = *self.deployed_ms.get_or_insert(now_ms);
        // With manual power control the state is unknown. A deployed machine is assumed to be on.
        if !["on", "unknown"].contains(&machine.power_state.as_str()) {
            self.set_ready(Tri::False, now_ms);
            return self.drain_ends_at_ms().filter(|at| *at > now_ms);
        }
        if now_ms < machine.started_ms {
            self.set_ready(Tri::False, now_ms);
            return Some(machine.started_ms);
        }

        let joins_ms = deployed_ms + JOIN_DELAY_MS;
        if !(self.is_init || is_initialized) {
            return None;
        }
        if now_ms < joins_ms {
            return Some(joins_ms);
        }

        if !self.has_object && self.gone_ms.is_none() && self.drain_started_ms.is_none() {
            self.has_object = true;
            if self.is_control_plane && self.member.is_none() {
                self.member = Some(EtcdMembership {
                    id: crate::palette::state::digest(&self.uid),
                    is_learner: !self.is_init,
                    added_ms: now_ms,
                    is_leader: self.is_init,
                });
            }
        }
        self.set_ready(Tri::True, now_ms);

        let mut next = self.drain_ends_at_ms();
        if let Some(member) = self.member.as_mut().filter(|member| member.is_learner) {
            let promoted_ms = member.added_ms + LEARNER_PROMOTION_MS;
            member.is_learner = now_ms < promoted_ms;
            next = Some(promoted_ms);
        }
        next.filter(|due| *due > now_ms)
    }

    /// Returns when the drain finishes, if it has started.
    fn drain_ends_at_ms(&self) -> Option<i64> {
        self.drain_started_ms.map(|started| started + DRAIN_MS)
    }

    /// Whether both the machine and the node object are gone.
    pub(crate) fn is_fully_removed(&self, now_ms: i64) -> bool {
        self.gone_ms
            .is_some_and(|gone| !self.has_object || now_ms >= gone + ORPHAN_NODE_TTL_MS)
    }

    fn set_ready(&mut self, ready: Tri, now_ms: i64) {
        if self.ready != ready {
            self.ready = ready;
            self.ready_since_ms = Some(now_ms);
        }
    }

    /// Converts the node to the engine's type.
    pub(crate) fn to_engine_node(&self, now_ms: i64) -> lifecycle_core::Node {
        let drain = self
            .drain_started_ms
            .map_or_else(Drain::default, |started| {
                let is_done = now_ms >= started + DRAIN_MS;
                let mut drain = Drain::default();
                drain.by = DrainBy::Engine;
                drain.state = if is_done {
                    DrainState::Done
                } else {
                    DrainState::Running
                };
                drain.started_ms = Some(started);
                drain.pods_left = if is_done { 0 } else { PODS_PER_NODE };
                drain
            });

        let mut node = lifecycle_core::Node::new(&self.cluster, &self.pool, &self.id);
        node.system_id = Some(self.system_id.clone());
        node.revision.clone_from(&self.revision);
        node.k8s_version = self.k8s_version;
        node.created_ms = self.created_ms;
        node.joined_ms = self.joined_ms;
        node.zone = Some(self.zone.clone());
        node.object = self.has_object;
        node.ready = self.ready;
        node.ready_since_ms = self.ready_since_ms;
        node.cordoned = self.is_cordoned;
        node.endpoint_attached = self.is_control_plane.then_some(self.is_attached);
        node.inplace_revision.clone_from(&self.inplace_revision);
        node.drain = drain;
        node
    }
}

/// Elects an etcd leader if the cluster has no healthy leader.
pub(crate) fn elect_etcd_leader(nodes: &mut [Node], cluster: &str) {
    let can_lead = |node: &Node| {
        node.is_ready()
            && node
                .member
                .as_ref()
                .is_some_and(|member| !member.is_learner)
    };
    let mut members: Vec<&mut Node> = nodes
        .iter_mut()
        .filter(|n| n.cluster == cluster && n.member.is_some())
        .collect();
    if members
        .iter()
        .any(|node| can_lead(node) && node.member.as_ref().is_some_and(|member| member.is_leader))
    {
        return;
    }
    let elected = members.iter().position(|node| can_lead(node));
    for (at, node) in members.iter_mut().enumerate() {
        if let Some(member) = &mut node.member {
            member.is_leader = Some(at) == elected;
        }
    }
}

/// Returns the status of a cluster's etcd members.
pub(crate) fn etcd_view(nodes: &[Node], cluster: &str, now_ms: i64) -> EtcdView {
    let members: Vec<EtcdMember> = nodes
        .iter()
        .filter(|node| node.cluster == cluster)
        .filter_map(|node| {
            let member = node.member.as_ref()?;
            let mut seen = EtcdMember::default();
            seen.member_id = member.id.clone();
            seen.name = node.id.clone();
            seen.node = Some(node.id.clone());
            seen.peer_ips = node
                .addresses
                .iter()
                .filter_map(|address| address.parse().ok())
                .collect();
            seen.learner = member.is_learner;
            seen.healthy = if node.is_ready() {
                Tri::True
            } else {
                Tri::False
            };
            seen.leader = member.is_leader && node.is_ready();
            Some(seen)
        })
        .collect();

    let mut view = EtcdView::default();
    view.as_of_ms = now_ms;
    view.reachable = members.iter().any(|member| member.healthy.is_true());
    view.members = members;
    view
}

/// Transfers the etcd leadership of a cluster to the node `to`.
pub(crate) fn move_etcd_leader(nodes: &mut [Node], cluster: &str, to: &str) {
    for node in nodes.iter_mut().filter(|node| node.cluster == cluster) {
        let is_match = node.id == to;
        if let Some(member) = &mut node.member {
            member.is_leader = is_match;
        }
    }
}

/// Removes a member of a cluster's etcd.
pub(crate) fn remove_etcd_member(nodes: &mut [Node], cluster: &str, member_id: &str) {
    for node in nodes.iter_mut().filter(|node| node.cluster == cluster) {
        if node
            .member
            .as_ref()
            .is_some_and(|member| member.id == member_id)
        {
            node.member = None;
        }
    }
}
