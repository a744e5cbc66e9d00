//! What a replacement needs from Palette or Cluster API.

use std::collections::BTreeMap;

use async_trait::async_trait;
use lifecycle_core::{ClusterSpec, Millis};
use sdk_transport::Error;

use super::ReplaceOptions;
use super::record::{Record, Records};
use crate::gate::{Effect, Permit, Protections};
use crate::maas_access::MaasAccess;
use crate::reconcile::{Awaited, Reporter};
use crate::run_context::{RunContext, extends_run_context};
use crate::{Endpoints, ObservedNode, Problem, Status};

/// The health of a control-plane node as a member of etcd.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Health {
    Healthy,
    Dead,
    Unknown,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct PoolFacts {
    pub(crate) is_control_plane: bool,
    /// Equal to `max_size` unless the pool is autoscaled.
    pub(crate) min_size: u32,
    pub(crate) max_size: u32,
    pub(crate) repave_interval_s: u32,
}

/// Whether an update is replacing nodes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Rollout {
    #[default]
    None,
    /// Only the ages and the states of the nodes suggest it, and a replacement changes those too.
    Suspected,
    Certain,
}

/// One complete observation of a cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct ClusterFacts {
    pub(crate) uid: String,
    pub(crate) status: Status,
    pub(crate) pools: BTreeMap<String, PoolFacts>,
    /// The health of each control-plane node, by UID. A missing entry is unknown.
    pub(crate) members: BTreeMap<String, Health>,
    /// Why the members were judged only by the readiness of their nodes.
    pub(crate) etcd_unverified: Option<String>,
    pub(crate) records: Records,
    /// Why the back end would add no successor, such as a paused cluster.
    pub(crate) blocker: Option<Problem>,
    /// Why the back end would not remove a node, by UID.
    pub(crate) held_nodes: BTreeMap<String, String>,
    pub(crate) rollout: Rollout,
    /// When the last upgrade began, on the back end's clock. 0 if none is known.
    pub(crate) upgraded_ms: Millis,
}

impl ClusterFacts {
    pub(super) fn list_replacement_work(&self) -> Vec<crate::RemainingWork> {
        let work = self.status.remaining.iter();
        work.filter(|it| it.command.is_some()).cloned().collect()
    }

    pub(super) fn is_control_plane(&self, node: &ObservedNode) -> bool {
        self.pools
            .get(&node.pool)
            .is_some_and(|pool| pool.is_control_plane)
    }

    pub(super) fn health_of(&self, node: &ObservedNode) -> Health {
        self.members
            .get(&node.uid)
            .copied()
            .unwrap_or(Health::Unknown)
    }

    /// Whether the cluster loses nothing with this node.
    pub(super) fn is_dead(&self, node: &ObservedNode) -> bool {
        if self.is_control_plane(node) {
            self.health_of(node) == Health::Dead
        } else {
            !node.ready
        }
    }

    pub(super) fn is_working(&self, node: &ObservedNode) -> bool {
        !node.is_deleting() && !self.is_dead(node)
    }

    pub(super) fn repave_interval_s(&self, pool: &str) -> u32 {
        self.pools
            .get(pool)
            .map_or(0, |pool| pool.repave_interval_s)
    }

    pub(super) fn ended_upgrade_ms(&self) -> Option<Millis> {
        (self.rollout == Rollout::None).then_some(self.upgraded_ms)
    }

    /// An upgrade that had ended before the replacement began does not start again.
    pub(super) fn is_rolling_out(&self, record: &Record) -> bool {
        match self.rollout {
            Rollout::None => false,
            Rollout::Suspected => record.ended_upgrade_ms != Some(self.upgraded_ms),
            Rollout::Certain => true,
        }
    }
}

/// The settings of the driver, and where it works.
pub(crate) struct Environment {
    pub(crate) cluster: String,
    pub(crate) project: Option<String>,
    pub(crate) endpoints: Endpoints,
    pub(crate) maas: MaasAccess,
    pub(crate) run: RunContext,
}

extends_run_context!(Environment);

impl Environment {
    /// Returns the time in which nine of ten new nodes become ready.
    pub(super) fn slow_start_s(&self) -> u32 {
        let timings = &self.policy.timings;
        timings.deploy.p90_s.saturating_add(timings.join.p90_s)
    }
}

/// One cluster of a back end.
#[async_trait]
pub(crate) trait ClusterNodes: Send + Sync {
    /// Reads everything that a decision needs. Reports the changes since the last read, if there is a reporter.
    async fn observe(
        &mut self,
        options: &ReplaceOptions,
        report: Option<&Reporter>,
    ) -> Result<ClusterFacts, Error>;

    /// Reads only the status, and reports its changes. Fails if the cluster has been deleted.
    async fn poll(&mut self, report: &Reporter) -> Result<Status, Error>;

    /// Returns the pools with their machine constraints.
    async fn read_spec(&self) -> Result<ClusterSpec, Error>;

    async fn read_protections(&self, effect: &Effect) -> Result<Protections, Error>;

    /// Keeps the nodes that are about to change from making an earlier upgrade look unfinished.
    async fn prepare(&self, _report: &Reporter) {}

    /// Stores the record of the request with this key on the cluster. `None` removes it.
    async fn store_record(&self, key: &str, record: Option<&Record>) -> Result<(), Error>;

    /// Asks for the deletion of a node. Succeeds if the node is gone.
    async fn delete_node(&self, node: &ObservedNode, permit: Permit) -> Result<(), Error>;

    /// Returns what keeps a pool of the last status from having `size` ready nodes, if the back end does not report that itself.
    fn find_awaited(&self, pool: &str, size: u32) -> Option<Awaited>;

    fn timeout_error(&self, awaited: Option<&Awaited>) -> Error;
}
