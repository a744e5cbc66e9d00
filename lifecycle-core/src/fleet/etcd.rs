//! etcd safety (rule 3.5.0): the observed state of etcd, and when a member can be removed safely.
use crate::prelude::*;
use crate::{ClusterObs, Etcd, EtcdMember, EtcdView, ms_of};

use crate::fleet::lookup::sort_deterministically;
use crate::fleet::{NodeView, Phase, WorldIndex};

/// What the engine knows about etcd's quorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QuorumState {
    /// The control plane is not initialized yet.
    Uninitialised,
    /// There is no reliable observation, so no control-plane node is created or removed.
    Unknown,
    /// etcd has lost quorum.
    Lost,
    /// etcd has quorum.
    Good,
}

impl QuorumState {
    pub(crate) const fn is_fresh(self) -> bool {
        matches!(self, Self::Lost | Self::Good)
    }
}

/// Returns the quorum size for `n` voters.
pub(crate) const fn quorum_size(n: u32) -> u32 {
    n / 2 + 1
}

/// Returns how many more voters can fail before quorum is lost. A negative number means that quorum is lost.
pub(crate) fn etcd_failure_tolerance(members: &[EtcdMember]) -> i32 {
    let voters = to_u32(members.iter().filter(|m| !m.learner).count());
    let healthy = members.iter().filter(|m| m.is_healthy_voter()).count();
    let healthy = i32::try_from(healthy).unwrap_or(i32::MAX);
    healthy.saturating_sub(i32::try_from(quorum_size(voters)).unwrap_or(i32::MAX))
}

/// The state of etcd, with its member counts.
#[derive(Clone, Debug)]
pub(crate) struct EtcdState<'a> {
    pub(crate) kind: Etcd,
    pub(crate) view: QuorumState,
    /// Sorted by member id.
    pub(crate) members: Vec<&'a EtcdMember>,
    /// Number of voters.
    pub(crate) voters: u32,
    /// Number of learners.
    pub(crate) learners: u32,
    /// Number of healthy voters.
    pub(crate) healthy: u32,
}

impl<'a> EtcdState<'a> {
    /// Evaluates an etcd observation. `cp_joined` says whether a control-plane node has joined. Every healthy voter
    /// must satisfy `is_node`.
    pub(crate) fn new(
        snapshot: &WorldIndex<'a>,
        kind: Etcd,
        obs: &ClusterObs,
        observed: Option<&'a EtcdView>,
        cp_joined: bool,
        is_node: impl Fn(&str) -> bool,
    ) -> Self {
        let mut members: Vec<&EtcdMember> = observed
            .map(|v| v.members.iter().collect())
            .unwrap_or_default();
        sort_deterministically(&mut members, |a, b| a.member_id.cmp(&b.member_id));
        members.dedup_by(|a, b| a.member_id == b.member_id);

        let count =
            |p: &dyn Fn(&EtcdMember) -> bool| to_u32(members.iter().filter(|m| p(m)).count());
        let voters = count(&|m| !m.learner);
        let learners = count(&|m| m.learner);
        let healthy = count(&EtcdMember::is_healthy_voter);

        let is_known = |m: &EtcdMember| member_node_name(m).is_some_and(&is_node);
        let has_unknown_voter = count(&|m| m.is_healthy_voter() && !is_known(m)) > 0;
        let known = observed.is_some_and(|v| {
            v.reachable
                && snapshot.now.saturating_sub(v.as_of_ms)
                    <= ms_of(snapshot.policy.etcd_view_max_age_s)
        });
        let is_membership_known = known && !members.is_empty() && !has_unknown_voter;

        let view = if !obs.initialized && !cp_joined {
            QuorumState::Uninitialised
        } else if kind != Etcd::Stacked {
            QuorumState::Good
        } else if !is_membership_known {
            QuorumState::Unknown
        } else if healthy < quorum_size(voters) {
            QuorumState::Lost
        } else {
            QuorumState::Good
        };

        Self {
            kind,
            view,
            members,
            voters,
            learners,
            healthy,
        }
    }

    /// The value for a cluster without a control plane, for which all etcd checks pass.
    pub(crate) const NONE: Self = Self {
        kind: Etcd::External,
        view: QuorumState::Good,
        members: Vec::new(),
        voters: 0,
        learners: 0,
        healthy: 0,
    };

    pub(crate) fn is_stacked(&self) -> bool {
        self.kind == Etcd::Stacked
    }

    /// Invariant I-Q1: returns whether etcd has quorum both now and without this member, and keeps at least one voter.
    pub(crate) fn keeps_quorum_without(&self, member: Option<&EtcdMember>) -> bool {
        let voter = member.filter(|m| !m.learner);
        let left = self.voters.saturating_sub(voter.is_some().into());
        let works = voter.is_some_and(|m| m.healthy.is_true());
        let healthy = self.healthy.saturating_sub(works.into());
        left >= 1 && self.healthy >= quorum_size(self.voters) && healthy >= quorum_size(left)
    }

    /// Returns whether the node can be removed safely. External etcd requires another Active control-plane node, and
    /// opaque etcd never allows it.
    pub(crate) fn can_remove_safely(&self, node: &NodeView<'_>, cp: &[NodeView<'_>]) -> bool {
        match self.kind {
            Etcd::Stacked => self.keeps_quorum_without(node.member),
            Etcd::External => has_other_active_node(node, cp),
            Etcd::Opaque => false,
        }
    }

    /// Returns whether all other members are healthy voters. Required only for planned removals.
    pub(crate) fn are_other_members_healthy(&self, node: &NodeView<'_>) -> bool {
        let own = node.member.map(|own| &own.member_id);
        let is_fine = |m: &&EtcdMember| m.healthy.is_true() || own == Some(&m.member_id);
        !self.is_stacked() || (self.has_no_learner() && self.members.iter().all(is_fine))
    }

    /// Returns whether etcd has no learner, which removing a voter requires (invariant I-Q4).
    pub(crate) fn has_no_learner(&self) -> bool {
        self.learners == 0
    }

    /// The member that runs on this node.
    pub(crate) fn member_of(&self, node: &str) -> Option<&'a EtcdMember> {
        let mut members = self.members.iter().copied();
        members.find(|m| member_node_name(m) == Some(node))
    }
}

/// Returns a member's node: the one that the caller reports, or else the one with the member's name.
pub(crate) fn member_node_name(m: &EtcdMember) -> Option<&str> {
    let name = Some(m.name.as_str()).filter(|name| !name.is_empty());
    m.node.as_deref().or(name)
}

/// Whether another control-plane node is Active.
pub(crate) fn has_other_active_node(node: &NodeView<'_>, cp: &[NodeView<'_>]) -> bool {
    let mut others = cp.iter().filter(|y| y.id != node.id);
    others.any(|y| y.phase == Phase::Active)
}

/// The cluster and pool state that a node's phase depends on.
pub(crate) struct NodeContext<'a> {
    pub(crate) cluster: &'a str,
    pub(crate) pool: &'a crate::PoolSpec,
    pub(crate) is_cp: bool,
    pub(crate) etcd: Etcd,
    pub(crate) view: QuorumState,
}

impl NodeContext<'_> {
    /// Returns whether the node's health depends on its etcd member.
    pub(crate) fn health_depends_on_etcd(&self) -> bool {
        self.is_cp && self.etcd == Etcd::Stacked && self.view.is_fresh()
    }
}
