//! The input of every rule: one pool, with its cluster and the fleet.
use crate::prelude::*;
use crate::{Args, ConditionCode};

use crate::fleet::{Cluster, Fleet, Phase, Pool};
use crate::model::DisplayNames;
use crate::planner::{Demand, Draft, Rule};

/// The pool that a rule is evaluating, with its cluster and the fleet.
#[derive(Clone, Copy)]
pub(crate) struct Context<'r, 'a> {
    pub(crate) fleet: &'r Fleet<'a>,
    pub(crate) cluster: &'r Cluster<'a>,
    pub(crate) pool: &'r Pool<'a>,
    /// Index of the pool in its cluster.
    pub(crate) pool_at: usize,
    /// The rule that explanations are attributed to. Initially the lifecycle rule (3.4).
    pub(crate) rule: Rule,
}

impl<'r, 'a> Context<'r, 'a> {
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
    pub(crate) fn all(fleet: &'r Fleet<'a>, cluster: &Cluster<'a>) -> impl Iterator<Item = Self> {
        let number = cluster.number;
        (0..cluster.pools.len()).map(move |pool_at| Self::new(fleet, number, pool_at))
    }

    /// Returns the context of the pool and rule that made a demand.
    pub(crate) fn of(fleet: &'r Fleet<'a>, demand: &Demand) -> Self {
        Self::new(fleet, demand.cluster_at, demand.pool_at).by(demand.rule)
    }

    /// Returns this context with a different rule.
    pub(crate) fn by(&self, rule: Rule) -> Self {
        Self { rule, ..*self }
    }

    /// Returns the subject and rule for an explanation about the pool.
    pub(crate) fn whole(&self) -> (&'r str, Rule) {
        (&self.pool.key, self.rule)
    }

    /// Returns the subject and rule for an explanation about one node.
    pub(crate) fn node(&self, id: &str) -> (String, Rule) {
        (self.subject(id), self.rule)
    }

    pub(crate) fn names(&self) -> DisplayNames<'a> {
        self.fleet.index.world.names()
    }

    /// Returns whether messages may speak of drains. A pool without a control plane may not run Kubernetes at all.
    pub(crate) fn has_control_plane(&self) -> bool {
        self.cluster.cp().is_some()
    }

    /// Describes a node's phase in this pool, such as `being deployed`.
    pub(crate) fn describe(&self, phase: Phase) -> &'static str {
        match phase {
            Phase::Draining if !self.has_control_plane() => "being taken out of service",
            Phase::Drained if !self.has_control_plane() => "out of service and about to be removed",
            phase => phase.describe(),
        }
    }

    /// Adds a status condition to the cluster.
    pub(crate) fn note(&self, code: ConditionCode, facts: &Args, out: &mut Draft<'_>) {
        out.condition(self.cluster.id, code, facts.clone());
    }

    /// Returns a node's path, such as `c1/cp/cp-1`.
    pub(crate) fn subject(&self, node: &str) -> String {
        [&self.pool.key, "/", node].concat()
    }

    /// Builds a demand for one node in this pool.
    pub(crate) fn demand(&self, class: u8) -> Demand {
        let cluster = self.cluster;
        Demand {
            class,
            started: cluster.is_started(),
            priority: cluster.spec.priority,
            requested_ms: cluster.spec.requested_ms,
            cluster_at: cluster.number,
            pool_at: self.pool_at,
            rule: self.rule,
            more: 0,
        }
    }
}
