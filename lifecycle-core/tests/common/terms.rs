//! Lifecycle states and pool counts, derived from a world without using the engine.
use std::borrow::Cow;

use lifecycle_core::{
    Action, ClusterSpec, DrainBy, DrainState, Erase, Etcd, EtcdMember, Machine, MachineStatus,
    Maintenance, Millis, Node, OnDrainDeadline, OnNoSpare, PoolRole, PoolSpec, RecordField, Repave,
    Strategy, Verb, World,
};

/// Returns all clusters, including gateways converted to cluster specs.
pub fn clusters_and_gateways(w: &World) -> Vec<(Cow<'_, ClusterSpec>, bool)> {
    let gateways = w.desired.pcgs.iter().map(|g| {
        let mut c = ClusterSpec::new(&g.id).control_plane(g.pool.clone());
        c.network.clone_from(&g.network);
        c.delete_requested_ms = g.delete_requested_ms;
        (Cow::Owned(c), true)
    });
    let clusters = w.desired.clusters.iter().map(|c| (Cow::Borrowed(c), false));
    clusters.chain(gateways).collect()
}

/// What is known about etcd's quorum (3.5.0).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuorumState {
    Uninitialised,
    Unknown,
    Lost,
    Good,
}

/// Node phase (3.4). Repair steps are not distinguished: `Unwell` covers Suspect and Recovering.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Phase {
    Planned,
    Returning,
    Gone,
    Leaving,
    Discarded,
    Allocated,
    Deploying,
    Joining,
    Drained,
    Draining,
    Unwell,
    Active,
}

impl Phase {
    pub fn is_live(self) -> bool {
        !matches!(
            self,
            Self::Returning | Self::Gone | Self::Leaving | Self::Discarded
        )
    }

    pub fn is_creating(self) -> bool {
        matches!(
            self,
            Self::Planned | Self::Allocated | Self::Deploying | Self::Joining
        )
    }

    pub fn is_draining(self) -> bool {
        matches!(self, Self::Draining | Self::Drained)
    }
}

/// An observed or planned node.
#[derive(Clone, Debug)]
pub struct NodeState<'w> {
    pub id: &'w str,
    pub node: Option<&'w Node>,
    /// The node's machine, if the node still owns it.
    pub machine: Option<&'w Machine>,
    pub member: Option<&'w EtcdMember>,
    pub phase: Phase,
    /// Whether the node has joined, counting a pending Record action.
    joined: bool,
    /// Whether a requested maintenance covers the node's machine.
    pub is_maintenance_requested: bool,
}

impl NodeState<'_> {
    pub fn is_ready(&self) -> bool {
        self.node.is_some_and(|n| n.ready.is_true())
    }

    pub fn is_joined(&self) -> bool {
        self.joined
    }

    pub fn is_locked(&self) -> bool {
        self.node
            .is_some_and(|n| n.maintenance == Maintenance::Locked)
            || self.machine.is_some_and(|m| m.locked)
    }

    /// Returns whether an operator has taken the node out of service.
    pub fn is_out_of_service(&self) -> bool {
        let by_hand = |n: &Node| {
            let is_emptied = n.drain.by == DrainBy::Engine && n.drain.state == DrainState::Done;
            (self.is_maintenance_requested && (is_emptied || !n.ready.is_true()))
                || n.maintenance == Maintenance::Cordoned
                || n.drain.by == DrainBy::Operator
                || (n.cordoned && n.drain.by != DrainBy::Engine)
        };
        self.joined && !self.is_locked() && self.node.is_some_and(by_hand)
    }

    /// Returns whether the node counts as available.
    pub fn is_available(&self) -> bool {
        self.phase == Phase::Active && self.is_ready() && !self.is_out_of_service()
    }
}

/// The observed etcd members of one cluster.
#[derive(Clone, Debug)]
pub struct EtcdMembers<'w> {
    pub kind: Etcd,
    pub view: QuorumState,
    pub all: &'w [EtcdMember],
}

impl<'w> EtcdMembers<'w> {
    pub fn from_world(w: &'w World, c: &ClusterSpec) -> Self {
        let seen = w.observed.etcd.get(&c.id);
        let all = seen.map(|v| v.members.as_slice()).unwrap_or_default();
        let cp = c.control_plane.as_ref().map_or("", |p| p.id.as_str());
        let mut nodes = w.observed.nodes.iter().filter(|n| n.cluster == c.id);
        let initialized = w
            .observed
            .clusters
            .get(&c.id)
            .is_some_and(|o| o.initialized);
        let joined = nodes.any(|n| n.pool == cp && n.joined_ms.is_some());
        let age_ms = i64::from(w.policy.etcd_view_max_age_s) * 1000;
        let current =
            seen.is_some_and(|v| v.reachable && w.now_ms.saturating_sub(v.as_of_ms) <= age_ms);
        let stranger = all.iter().any(|m| is_unknown_voter(w, c, m));
        let mut members = Self {
            kind: c.etcd,
            view: QuorumState::Good,
            all,
        };
        members.view = if !initialized && !joined {
            QuorumState::Uninitialised
        } else if c.etcd != Etcd::Stacked {
            QuorumState::Good
        } else if !current || all.is_empty() || stranger {
            QuorumState::Unknown
        } else if !members.has_quorum() {
            QuorumState::Lost
        } else {
            QuorumState::Good
        };
        members
    }

    pub fn is_fresh(&self) -> bool {
        matches!(self.view, QuorumState::Lost | QuorumState::Good)
    }

    fn voter_count(&self) -> usize {
        self.all.iter().filter(|m| !m.learner).count()
    }

    fn healthy_voter_count(&self) -> usize {
        let counts = |m: &&EtcdMember| !m.learner && m.healthy.is_true();
        self.all.iter().filter(counts).count()
    }

    /// Returns whether the healthy voters form a quorum.
    pub fn has_quorum(&self) -> bool {
        self.healthy_voter_count() > self.voter_count() / 2
    }

    pub fn has_learner(&self) -> bool {
        self.all.iter().any(|m| m.learner)
    }

    pub fn member_of_node(&self, node: &str) -> Option<&'w EtcdMember> {
        self.all.iter().find(|m| m.node.as_deref() == Some(node))
    }

    /// Returns whether etcd has a quorum both before and after removing `x`, and keeps at least one voter.
    pub fn can_remove_safely(&self, x: Option<&EtcdMember>) -> bool {
        let m = usize::from(x.is_some_and(|m| !m.learner));
        let v = usize::from(x.is_some_and(|m| !m.learner && m.healthy.is_true()));
        let left = self.voter_count() - m;
        self.has_quorum() && left >= 1 && self.healthy_voter_count() - v > left / 2
    }

    /// Returns whether every member except this node's is a healthy voter.
    pub fn are_others_healthy(&self, node: &str) -> bool {
        self.all
            .iter()
            .filter(|m| m.node.as_deref() != Some(node))
            .all(|m| m.healthy.is_true() && !m.learner)
    }
}

/// Returns whether the member is a healthy voter that belongs to no node.
fn is_unknown_voter(w: &World, c: &ClusterSpec, m: &EtcdMember) -> bool {
    let is_node = |n: &Node| n.cluster == c.id && m.node.as_ref() == Some(&n.id);
    !m.learner && m.healthy.is_true() && !w.observed.nodes.iter().any(is_node)
}

/// A pool with its nodes and counts.
#[derive(Clone, Debug)]
pub struct PoolCounts<'w> {
    pub spec: &'w PoolSpec,
    pub is_cp: bool,
    pub nodes: Vec<NodeState<'w>>,
    /// The desired node count.
    pub size: usize,
    pub surge: usize,
    pub unavailable: usize,
    pub floor: usize,
    pub live: usize,
    pub held: usize,
    pub available: usize,
    pub outdated: usize,
}

pub fn find_machine<'w>(w: &'w World, system_id: &str) -> Option<&'w Machine> {
    w.observed
        .machines
        .iter()
        .find(|m| m.system_id == system_id)
}

fn pending_actions<'w>(w: &'w World, c: &ClusterSpec) -> impl Iterator<Item = &'w Action> {
    let id = c.id.clone();
    w.observed
        .pending
        .iter()
        .map(|p| &p.action)
        .filter(move |a| a.cluster() == Some(&id))
}

/// Returns whether the machine's status shows a release.
pub fn is_being_released(m: &Machine) -> bool {
    matches!(
        m.status,
        MachineStatus::Releasing
            | MachineStatus::DiskErasing
            | MachineStatus::FailedReleasing
            | MachineStatus::FailedDiskErasing
    )
}

/// Returns whether a release has failed or missed its deadline. The machine then stays stuck until it is free.
pub fn is_release_stuck(w: &World, m: &Machine, erase: Erase) -> bool {
    let t = &w.policy.timings;
    let total = m.disk_gb.iter().sum();
    let deadline_s = match m.status {
        MachineStatus::Releasing => t.release.deadline_s,
        // The status timestamp is the start of the release, because MAAS reports no separate time for erasing.
        MachineStatus::DiskErasing => t.release.deadline_s + t.erase(erase, total).deadline_s,
        MachineStatus::FailedReleasing | MachineStatus::FailedDiskErasing => return true,
        _ => return false,
    };
    let remembered = w.memory.machines.get(&m.system_id);
    if remembered.is_some_and(|k| k.stuck) {
        return true;
    }
    m.status_since_ms
        .is_some_and(|s| w.now_ms.saturating_sub(s) >= i64::from(deadline_s) * 1000)
}

impl<'w> PoolCounts<'w> {
    pub fn from_world(
        w: &'w World,
        c: &'w ClusterSpec,
        spec: &'w PoolSpec,
        etcd: &EtcdMembers<'w>,
    ) -> Self {
        let is_cp = spec.role == PoolRole::ControlPlane;
        let stacked = is_cp && c.etcd == Etcd::Stacked;
        let mut nodes: Vec<NodeState<'w>> = Vec::new();
        for n in &w.observed.nodes {
            if n.cluster != c.id || n.pool != spec.id {
                continue;
            }
            let machine = n.system_id.as_deref().and_then(|s| find_machine(w, s));
            // Broken, missing and retired machines are gone.
            let gone = [
                MachineStatus::Broken,
                MachineStatus::Missing,
                MachineStatus::Retired,
            ];
            let there = machine.filter(|m| !gone.contains(&m.status));
            let own = there.filter(|m| match &m.owner {
                Some(o) => o.cluster == c.id && o.node.as_ref() == Some(&n.id),
                None => is_being_released(m),
            });
            let recorded = |a: &Action| {
                let joins = matches!(
                    a.verb,
                    Verb::Record {
                        field: RecordField::JoinedMs,
                        ..
                    }
                );
                joins && a.node() == Some(&n.id)
            };
            let mut x = NodeState {
                joined: n.joined_ms.is_some() || pending_actions(w, c).any(recorded),
                id: &n.id,
                node: Some(n),
                machine: own,
                is_maintenance_requested: own
                    .is_some_and(|m| w.desired.maintenance.iter().any(|set| set.has(m))),
                member: etcd.member_of_node(&n.id).filter(|_| stacked),
                phase: Phase::Active,
            };
            x.phase = node_phase(w, c, spec, etcd, stacked, &x, n);
            nodes.push(x);
        }
        for a in pending_actions(w, c).filter(|a| a.pool() == Some(&spec.id)) {
            if let Verb::Allocate { node, .. } = &a.verb
                && !nodes.iter().any(|x| x.id == node)
            {
                nodes.push(NodeState {
                    joined: false,
                    id: node,
                    node: None,
                    machine: None,
                    is_maintenance_requested: false,
                    member: None,
                    phase: Phase::Planned,
                });
            }
        }
        let parallel = spec.max_parallel.max(1) as usize;
        let (surge, unavailable) = match spec.strategy {
            Strategy::ExpandFirst => (parallel, 0),
            Strategy::ContractFirst => (0, parallel),
            Strategy::Custom {
                max_surge,
                max_unavailable,
            } => match (max_surge.up(spec.size), max_unavailable.down(spec.size)) {
                (0, 0) => (0, 1),
                (s, u) => (s as usize, u as usize),
            },
        };
        let size = spec.size as usize;
        let down = if spec.on_no_spare == OnNoSpare::FallbackContract {
            unavailable.max(1)
        } else {
            unavailable
        };
        let holds = spec.hold_returning.unwrap_or(spec.erase != Erase::Secure);
        let is_held = |x: &&NodeState<'_>| match x.phase {
            Phase::Returning => {
                holds
                    && !x
                        .machine
                        .is_some_and(|m| is_release_stuck(w, m, spec.erase))
            }
            Phase::Gone => false,
            _ => true,
        };
        // A machine that is being released and whose node no longer exists.
        let stray = w.observed.machines.iter().filter(|m| {
            let ours = m
                .owner
                .as_ref()
                .is_some_and(|o| o.cluster == c.id && o.pool.as_ref() == Some(&spec.id));
            let known = nodes
                .iter()
                .any(|x| x.machine.is_some_and(|k| k.system_id == m.system_id));
            holds && ours && !known && is_being_released(m) && !is_release_stuck(w, m, spec.erase)
        });
        let target = approved_target(c, spec);
        let outdated = |x: &&NodeState<'_>| x.phase.is_live() && is_outdated(spec, target, x);
        let absent = |x: &&NodeState<'_>| x.phase.is_live() && x.is_out_of_service();
        let absent = nodes.iter().filter(absent).count();
        Self {
            is_cp,
            size,
            surge,
            unavailable,
            floor: size.saturating_sub(down.max(absent)),
            live: nodes.iter().filter(|x| x.phase.is_live()).count(),
            held: nodes.iter().filter(is_held).count() + stray.count(),
            available: nodes.iter().filter(|x| x.is_available()).count(),
            outdated: nodes.iter().filter(outdated).count(),
            spec,
            nodes,
        }
    }

    pub fn find_node(&self, node: &str) -> Option<&NodeState<'w>> {
        self.nodes.iter().find(|x| x.id == node)
    }
}

/// Returns the approved target revision, if any.
pub fn approved_target<'w>(c: &ClusterSpec, p: &'w PoolSpec) -> Option<&'w str> {
    if c.repave == Repave::Approved {
        Some(&p.revision)
    } else {
        p.approved_revision.as_deref()
    }
}

/// Returns whether the node has joined and needs an update. Excludes locked nodes and pools with `skip_update`.
pub fn is_outdated(p: &PoolSpec, target: Option<&str>, x: &NodeState<'_>) -> bool {
    let Some(n) = x.node.filter(|_| x.joined) else {
        return false;
    };
    let zone = x
        .machine
        .map(|m| m.zone.as_str())
        .or(n.zone.as_deref())
        .unwrap_or("");
    let at_target = target.is_none_or(|t| n.revision.as_deref().is_none_or(|r| r == t));
    let in_zone = p.azs.is_empty() || p.azs.iter().any(|z| z == zone);
    let up_to_date = at_target && in_zone;
    !(up_to_date || x.is_locked() || x.is_out_of_service() || p.skip_update)
}

fn has_elapsed(w: &World, since: Option<Millis>, s: u32) -> bool {
    since.is_none_or(|t| w.now_ms.saturating_sub(t) >= i64::from(s) * 1000)
}

/// Derives the node's phase (3.4). The first matching rule wins.
fn node_phase(
    w: &World,
    c: &ClusterSpec,
    p: &PoolSpec,
    etcd: &EtcdMembers<'_>,
    stacked: bool,
    x: &NodeState<'_>,
    n: &Node,
) -> Phase {
    let Some(m) = x.machine else {
        return Phase::Gone;
    };
    if is_being_released(m) {
        return Phase::Returning;
    }
    let releasing = pending_actions(w, c)
        .any(|a| matches!(&a.verb, Verb::Release { system_id, .. } if *system_id == m.system_id));
    let drain_ms = w
        .observed
        .pending
        .iter()
        .find(|p| {
            matches!(&p.action.verb, Verb::Drain { node, .. } if *node == n.id)
                && p.action.cluster() == Some(&c.id)
        })
        .map(|p| p.issued_ms);
    // M-2: the engine does not drain a node that an operator has taken out of service.
    let engine_drains =
        (n.drain.by == DrainBy::Engine || drain_ms.is_some()) && !x.is_out_of_service();
    let drain_ms = n.drain.started_ms.or(drain_ms);
    let has_left = engine_drains && stacked && etcd.is_fresh() && x.member.is_none();
    if releasing || has_left {
        return Phase::Leaving;
    }
    let member_well = x.member.is_some_and(|m| m.healthy.is_true());
    if !x.joined {
        let voter_well = member_well && x.member.is_some_and(|m| !m.learner);
        let settled = n.ready.is_true()
            && has_elapsed(w, n.ready_since_ms, w.policy.settle_s)
            && (!stacked || (etcd.is_fresh() && voter_well));
        let t = &w.policy.timings;
        // A pending Deploy or Drain counts as running, although the node does not show it yet.
        let deploys = pending_actions(w, c)
            .any(|a| matches!(&a.verb, Verb::Deploy { node, .. } if *node == n.id));
        let (step, deadline_s) = match m.status {
            MachineStatus::Allocated | MachineStatus::Reserved if !deploys => {
                (Phase::Allocated, t.allocate.deadline_s)
            }
            MachineStatus::Allocated | MachineStatus::Reserved | MachineStatus::Deploying => (
                Phase::Deploying,
                t.allocate.deadline_s + t.deploy.deadline_s,
            ),
            _ => (
                Phase::Joining,
                t.allocate.deadline_s
                    + t.deploy.deadline_s
                    + t.join.deadline_s
                    + t.settle.deadline_s,
            ),
        };
        let late = has_elapsed(w, Some(n.created_ms), deadline_s);
        let failed = m.status == MachineStatus::FailedDeployment || late;
        return if failed && !settled {
            Phase::Discarded
        } else {
            step
        };
    }
    let well = n.ready.is_true() && (!stacked || !etcd.is_fresh() || member_well);
    if engine_drains {
        let forced = p.on_drain_deadline == OnDrainDeadline::Force
            && has_elapsed(w, drain_ms, p.drain_deadline_s);
        let cut_off = !well && has_elapsed(w, drain_ms, w.policy.bad_drain_s);
        let done = n.drain.state == DrainState::Done;
        return if done || forced || cut_off {
            Phase::Drained
        } else {
            Phase::Draining
        };
    }
    if well { Phase::Active } else { Phase::Unwell }
}
