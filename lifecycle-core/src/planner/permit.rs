//! The actions that the safety checks allow for one cluster, determined before any rule runs.
use crate::prelude::*;
use crate::{Action, Verb};

use crate::fleet::Cluster;
use crate::fleet::etcd::QuorumState;
use crate::planner::Demand;

/// The set of allowed actions. By default, all actions are allowed.
#[derive(Default)]
pub(crate) enum PermittedActions {
    #[default]
    Everything,
    /// Only actions that remove no working node.
    Additions(NonDestructiveAllowances),
    /// Only `CancelDrain`.
    CancelledDrains,
}

/// The exceptions that apply while working nodes must not be removed.
pub(crate) struct NonDestructiveAllowances {
    /// Whether new nodes may be created to replace failed nodes.
    may_grow: bool,
    /// Nodes that have never joined, whose machines may be released.
    not_joined: BTreeSet<String>,
    /// Nodes whose machines may be power-cycled.
    may_cycle: BTreeSet<String>,
}

/// The reason why only non-destructive actions are allowed.
#[derive(Clone, Copy)]
pub(crate) enum Restriction {
    /// The cluster's spec is invalid.
    InvalidSpec,
    /// Too many nodes have failed at once.
    MassFailure,
}

impl PermittedActions {
    /// Allows only non-destructive actions. A mass failure also allows replacement nodes, and power-cycling
    /// control-plane machines if etcd has lost quorum.
    pub(crate) fn non_destructive_only(cluster: &Cluster<'_>, restriction: Restriction) -> Self {
        let (may_grow, may_cycle) = match restriction {
            Restriction::InvalidSpec => (false, false),
            Restriction::MassFailure => (true, cluster.etcd.view == QuorumState::Lost),
        };

        let id = |node: &crate::fleet::node::NodeView<'_>| node.id.to_owned();
        let cp = if may_cycle {
            cluster.control_plane_pool()
        } else {
            None
        };
        Self::Additions(NonDestructiveAllowances {
            may_grow,
            not_joined: cluster.nodes().filter(|n| !n.is_joined()).map(id).collect(),
            may_cycle: cp.into_iter().flat_map(|p| &p.nodes).map(id).collect(),
        })
    }

    pub(crate) fn allows(&self, action: &Action) -> bool {
        let additions = match self {
            Self::Everything => return true,
            Self::CancelledDrains => return matches!(action.verb, Verb::CancelDrain { .. }),
            Self::Additions(additions) => additions,
        };
        let is_in = |list: &BTreeSet<String>| action.node().is_some_and(|id| list.contains(id));
        match &action.verb {
            Verb::CancelDrain { .. }
            | Verb::PowerOn { .. }
            | Verb::Record { .. }
            | Verb::Notify { .. } => true,
            Verb::Deploy { .. } | Verb::AttachEndpoint { .. } => additions.may_grow,
            Verb::Release { .. } => is_in(&additions.not_joined),
            Verb::PowerCycle { .. } => is_in(&additions.may_cycle),
            _ => false,
        }
    }

    pub(crate) fn allows_demand(&self, demand: &Demand) -> bool {
        match self {
            Self::Everything => true,
            Self::Additions(a) => a.may_grow && demand.is_refill(),
            Self::CancelledDrains => false,
        }
    }
}
