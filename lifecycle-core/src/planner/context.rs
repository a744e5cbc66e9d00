//! The input of every rule: one pool, with its cluster and the fleet.
use crate::prelude::*;
use crate::{Action, Args, ConditionCode};

use crate::fleet::{Cluster, Fleet, NodeView, Phase, Pool};
use crate::model::{DisplayNames, node_subject};
use crate::planner::{DecisionDraft, Demand, Rule};

/// The pool that a rule is evaluating, with its cluster and the fleet.
#[derive(Clone, Copy)]
pub(crate) struct RuleContext<'r, 'a> {
    pub(crate) fleet: &'r Fleet<'a>,
    pub(crate) cluster: &'r Cluster<'a>,
    pub(crate) pool: &'r Pool<'a>,
    /// Index of the pool in its cluster.
    pub(crate) pool_at: usize,
    /// The rule that explanations are attributed to. Initially the lifecycle rule (3.4).
    pub(crate) rule: Rule,
}

impl<'r, 'a> RuleContext<'r, 'a> {
    pub(crate) fn new(fleet: &'r Fleet<'a>, cluster_at: usize, pool_at: usize) -> Self {
        let cluster = &fleet.clusters[cluster_at];
        Self {
            fleet,
            cluster,
            pool: &cluster.pools[pool_at],
            pool_at,
            rule: Rule::FollowLifeCycle,
        }
    }

    /// Iterates over the contexts of all pools in a cluster.
    pub(crate) fn for_all_pools(
        fleet: &'r Fleet<'a>,
        cluster: &Cluster<'a>,
    ) -> impl Iterator<Item = Self> {
        let number = cluster.number;
        (0..cluster.pools.len()).map(move |pool_at| Self::new(fleet, number, pool_at))
    }

    /// Returns the context of the pool and rule that made a demand.
    pub(crate) fn for_demand(fleet: &'r Fleet<'a>, demand: &Demand) -> Self {
        Self::new(fleet, demand.cluster_at, demand.pool_at).with_rule(demand.rule)
    }

    /// Returns the node that an action concerns, and the context of its pool.
    pub(crate) fn for_action(
        fleet: &'r Fleet<'a>,
        action: &Action,
    ) -> Option<(Self, &'r NodeView<'a>)> {
        let cluster = fleet.find_cluster(action.cluster()?)?;
        let pool = cluster.pool(action.pool()?)?;
        let pool_at = pool.number - cluster.pools.first()?.number;
        Some((
            Self::new(fleet, cluster.number, pool_at),
            pool.find_node(action.node()?)?,
        ))
    }

    /// Returns this context with a different rule.
    pub(crate) fn with_rule(&self, rule: Rule) -> Self {
        Self { rule, ..*self }
    }

    /// Returns the subject and rule for an explanation about the pool.
    pub(crate) fn pool_subject_and_rule(&self) -> (&'r str, Rule) {
        (&self.pool.key, self.rule)
    }

    /// Returns the subject and rule for an explanation about one node.
    pub(crate) fn node_subject_and_rule(&self, id: &str) -> (String, Rule) {
        (self.node_path(id), self.rule)
    }

    pub(crate) fn names(&self) -> DisplayNames<'a> {
        self.fleet.index.world.names()
    }

    /// Returns whether messages may speak of drains. A pool without a control plane may not run Kubernetes at all.
    pub(crate) fn has_control_plane(&self) -> bool {
        self.cluster.control_plane_pool().is_some()
    }

    /// Describes a node's phase in this pool, such as `being deployed`.
    pub(crate) fn describe_phase(&self, phase: Phase) -> &'static str {
        match phase {
            Phase::Draining if !self.has_control_plane() => "being taken out of service",
            Phase::Drained if !self.has_control_plane() => "out of service and about to be removed",
            phase => phase.describe(),
        }
    }

    /// Adds a status condition to the cluster.
    pub(crate) fn add_cluster_condition(
        &self,
        code: ConditionCode,
        facts: &Args,
        out: &mut DecisionDraft<'_>,
    ) {
        out.add_condition(self.cluster.id, code, facts.clone());
    }

    /// Returns a node's path, such as `c1/cp/cp-1`.
    pub(crate) fn node_path(&self, node: &str) -> String {
        node_subject(&self.pool.key, node)
    }

    /// Builds a demand for one node in this pool.
    pub(crate) fn new_demand(&self, class: u8) -> Demand {
        let cluster = self.cluster;
        Demand {
            class,
            priority: cluster.spec.priority,
            requested_ms: cluster.spec.requested_ms,
            cluster_at: cluster.number,
            pool_at: self.pool_at,
            rule: self.rule,
            more: 0,
        }
    }
}
