//! The rules' view of a node.
use serde::Serialize;

use crate::model::json_name;
use crate::prelude::*;
use crate::{
    Drain, DrainBy, EtcdMember, Machine, MachineStatus, Millis, Node, NodeFacts, Power, Tri, ms_of,
};

use crate::fleet::WorldIndex;

/// A node's lifecycle phase. The first phase that matches applies.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Phase {
    #[default]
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
    Recovering,
    Suspect,
    Active,
}

impl Phase {
    /// Returns whether the node exists or is being created, and is not being released.
    pub(crate) const fn is_live(self) -> bool {
        !matches!(
            self,
            Self::Returning | Self::Gone | Self::Leaving | Self::Discarded
        )
    }

    /// Returns whether the node is live and not being drained.
    pub(crate) const fn is_live_and_not_draining(self) -> bool {
        self.is_live() && !matches!(self, Self::Draining | Self::Drained)
    }

    /// Returns whether the node is being created.
    pub(crate) const fn is_creating(self) -> bool {
        matches!(
            self,
            Self::Planned | Self::Allocated | Self::Deploying | Self::Joining
        )
    }

    /// Returns whether the engine is draining or has drained the node.
    pub(crate) const fn is_draining(self) -> bool {
        matches!(self, Self::Draining | Self::Drained)
    }

    /// Returns whether the node has joined and is unhealthy.
    pub(crate) const fn is_joined_and_unhealthy(self) -> bool {
        matches!(self, Self::Suspect | Self::Recovering)
    }

    /// Describes the phase for messages, as in "cp-1 is being deployed".
    pub(crate) const fn describe(self) -> &'static str {
        match self {
            Self::Planned => "being allocated",
            Self::Allocated => "about to be deployed",
            Self::Deploying => "being deployed",
            Self::Joining => "joining the cluster",
            Self::Active => "ready",
            Self::Suspect => "unhealthy",
            Self::Recovering => "being restarted",
            Self::Draining => "being drained",
            Self::Drained => "drained and about to be removed",
            Self::Leaving | Self::Returning | Self::Discarded => "being released",
            Self::Gone => "gone",
        }
    }

    pub(crate) fn name(self) -> String {
        json_name(&self)
    }
}

/// An override that stops the engine from changing a node.
#[derive(Clone, Copy, Debug)]
pub(crate) struct NodeOverride<'a> {
    /// Description of the override, such as `cordoned`.
    pub(crate) why: &'a str,
    /// The operator action that ends the override.
    pub(crate) back: &'static str,
    /// Whether the node still runs workloads.
    pub(crate) serves: bool,
}

impl<'a> NodeOverride<'a> {
    /// Creates an override for a node that still runs workloads.
    pub(crate) const fn in_service(why: &'a str, back: &'static str) -> Self {
        Self {
            why,
            back,
            serves: true,
        }
    }

    /// Creates an override for a node that is out of service.
    pub(crate) const fn out_of_service(why: &'a str, back: &'static str) -> Self {
        Self {
            why,
            back,
            serves: false,
        }
    }
}

/// An observed node with its derived phase, health and revision status.
#[derive(Clone, Debug, Default)]
pub(crate) struct NodeView<'a> {
    pub(crate) id: &'a str,
    /// The observed node. `None` for a Planned node.
    pub(crate) observed: Option<&'a Node>,
    /// The node's machine, if it is still allocated to the node.
    pub(crate) machine: Option<&'a Machine>,
    pub(crate) created_ms: Millis,
    pub(crate) joined_ms: Option<Millis>,
    /// When the engine's drain began, if there is one.
    pub(crate) drain_ms: Option<Millis>,
    pub(crate) member: Option<&'a EtcdMember>,
    pub(crate) phase: Phase,
    /// Time since which the node has been unhealthy.
    pub(crate) suspect_ms: Option<Millis>,
    pub(crate) unhealthy: bool,
    pub(crate) settled: bool,
    /// An override by an operator or the caller. No rule changes such a node.
    pub(crate) left_alone: Option<NodeOverride<'a>>,
    /// Whether a requested maintenance covers the node's machine.
    pub(crate) is_maintenance_requested: bool,
    /// Whether an operator has confirmed that the node is powered off.
    pub(crate) is_off: bool,
    /// Whether the node has the pool's target revision.
    pub(crate) at_target: bool,
    pub(crate) up_to_date: bool,
    pub(crate) outdated: bool,
    pub(crate) avail: bool,
    /// Whether the node has a pending action, in which case it gets no other action.
    pub(crate) pending: bool,
    /// Whether a `Deploy` is pending. The node then counts as deploying, so that a slow call is not mistaken for a
    /// failure.
    pub(crate) deploys: bool,
    /// Whether the release of the node's machine has failed or is overdue.
    pub(crate) stuck: bool,
    /// See [`OmittedNodes`](super::OmittedNodes).
    pub(crate) omitted: u32,
}

impl<'a> NodeView<'a> {
    /// Returns the number of nodes that this view stands for. It is 1, except in previews of large pools.
    pub(crate) const fn represented_node_count(&self) -> u32 {
        self.omitted + 1
    }

    pub(crate) fn zone(&self) -> &'a str {
        self.machine
            .map(|m| m.zone.as_str())
            .or_else(|| self.observed.and_then(|n| n.zone.as_deref()))
            .unwrap_or("")
    }

    /// Returns whether the node is in one of these zones, or the list is empty. Its original zone name also counts,
    /// because MAAS zones can be renamed.
    pub(crate) fn is_in_zones(&self, zones: &[String]) -> bool {
        let made_in = self.observed.and_then(|n| n.zone.as_deref());
        let is_it = |zone: &String| zone == self.zone() || made_in == Some(zone);
        zones.is_empty() || zones.iter().any(is_it)
    }

    pub(crate) fn ready(&self) -> Tri {
        self.observed.map_or(Tri::Unknown, |n| n.ready)
    }

    pub(crate) fn facts(&self) -> NodeFacts {
        self.observed.map(|node| node.facts).unwrap_or_default()
    }

    /// Returns whether the machine's status is the result of the caller's tests, and not the work of an operator.
    pub(crate) fn has_failed_callers_tests(&self) -> bool {
        self.facts().failed_tests
            && self
                .machine
                .is_some_and(|m| m.status == MachineStatus::FailedTesting)
    }

    pub(crate) fn is_joined(&self) -> bool {
        self.joined_ms.is_some()
    }

    /// Returns whether the node is attached to the control-plane endpoint, if the caller manages one.
    pub(crate) fn is_attached_to_endpoint(&self) -> Option<bool> {
        self.observed?.endpoint_attached
    }

    /// Returns the caller's reason why the node is not ready.
    pub(crate) fn not_ready_reason(&self) -> Option<&'a str> {
        let node = self.observed.filter(|n| !n.ready.is_true())?;
        node.unready.as_deref()
    }

    /// Returns the caller's reason why a new node has failed.
    pub(crate) fn failure_reason(&self) -> Option<&'a str> {
        if self.is_joined() {
            return None;
        }
        self.observed?.failed.as_deref()
    }

    /// Returns the caller's reason to replace the node. It applies only after the node has joined.
    pub(crate) fn replacement_reason(&self) -> Option<&'a str> {
        if !self.is_joined() {
            return None;
        }
        self.observed?.must_go.as_deref()
    }

    /// Returns the node's revision, if known.
    pub(crate) fn revision(&self) -> Option<&'a str> {
        self.observed?.revision.as_deref()
    }

    pub(crate) fn system_id(&self) -> Option<&'a str> {
        self.machine.map(|m| m.system_id.as_str())
    }

    /// Returns whether the node has neither a Node object nor a machine, so nothing is left to do.
    pub(crate) fn is_fully_removed(&self) -> bool {
        self.phase == Phase::Gone && self.observed.is_some_and(|n| !n.object)
    }

    /// Returns whether the node's etcd member is a healthy voter.
    pub(crate) fn is_healthy_voter(&self) -> bool {
        self.member.is_some_and(EtcdMember::is_healthy_voter)
    }

    /// Returns whether a draining control-plane node may have left etcd, for use while the members are unknown. It may
    /// have left once it is detached from the endpoint, or once it is drained if there is no endpoint.
    pub(crate) fn may_have_left_etcd(&self) -> bool {
        match self.observed.and_then(|n| n.endpoint_attached) {
            Some(is_attached) => !is_attached,
            None => self.phase == Phase::Drained,
        }
    }

    /// Returns whether an override has deliberately taken the node out of service.
    pub(crate) fn is_taken_out_of_service(&self) -> bool {
        self.left_alone.is_some_and(|left_alone| !left_alone.serves)
    }

    /// Returns whether the power state of the node's machine is known. If it is not, the engine waits longer.
    pub(crate) fn is_power_state_known(&self) -> bool {
        self.is_off || (self.machine).is_none_or(|m| matches!(m.power, Power::On | Power::Off))
    }

    /// Returns when an unhealthy node's grace period ends, or `None` if the caller manages its health.
    pub(crate) fn grace_period_end_ms(&self, index: &WorldIndex<'_>) -> Option<Millis> {
        if self.not_ready_reason().is_some() {
            return None;
        }
        let policy = &index.policy;
        let in_place_of_a_step = if self.is_power_state_known() {
            0
        } else {
            policy.timings.power.p90_s
        };
        let s = policy.grace_s.saturating_add(in_place_of_a_step);
        self.suspect_ms.map(|t| t.saturating_add(ms_of(s)))
    }

    pub(crate) fn engine_drain(&self) -> Option<&'a Drain> {
        self.observed
            .map(|n| &n.drain)
            .filter(|d| d.by == DrainBy::Engine)
    }
}

/// Returns whether a control-plane node may still become an etcd member. This includes failed nodes whose machines are
/// not released yet.
pub(crate) fn may_become_etcd_member(node: &NodeView<'_>) -> bool {
    let at_work =
        |m: &Machine| matches!(m.status, MachineStatus::Deploying | MachineStatus::Deployed);
    node.phase.is_live()
        || matches!(node.phase, Phase::Discarded | Phase::Leaving)
            && node.machine.is_some_and(at_work)
}

/// Counts the nodes that match a predicate.
pub(crate) fn count_nodes(nodes: &[NodeView<'_>], p: impl Fn(&NodeView<'_>) -> bool) -> u32 {
    nodes
        .iter()
        .filter(|node| p(node))
        .map(NodeView::represented_node_count)
        .sum()
}

/// Returns the nodes that match a predicate.
pub(crate) fn filter_nodes<'n, 'a>(
    nodes: &'n [NodeView<'a>],
    p: impl Fn(&NodeView<'a>) -> bool,
) -> Vec<&'n NodeView<'a>> {
    nodes.iter().filter(|node| p(node)).collect()
}
