//! The interface through which rolling restarts and repairs reach the workers of Palette and Cluster API clusters.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use async_trait::async_trait;
use cluster_api::drain_rule::DrainRule;
use lifecycle_core::Millis;
use palette_client::Kubeconfig;
use sdk_transport::{Error, Suggestion, message};

use crate::gate::Permit;
use crate::inventory::visibility::USE_ADMINISTRATORS_KEY;
use crate::plan::text::format_names;
use crate::warning_codes::{MAAS_UNCHECKED, NODE_NOT_READY};
use crate::{ObservedNode, Problem};
use lifecycle_core::arg;

/// A system that manages the machines of clusters, and replaces machines that are unavailable for too long.
#[async_trait]
pub(crate) trait ClusterManager: fmt::Debug + Send + Sync {
    async fn kubeconfig(&self, cluster: &str) -> Result<Kubeconfig, Error>;

    async fn workers(&self, cluster: &str) -> Result<ManagedWorkers, Error>;

    /// Suspends remediation of a machine while `run` has it out of service. `None` resumes remediation.
    async fn set_remediation_pause(
        &self,
        cluster: &str,
        system_id: &str,
        run: Option<&str>,
    ) -> Result<(), Error>;

    /// Sets or removes the holds of maintenance mode, in any cluster. Removes each machine that it has handled from `system_ids`.
    async fn set_maintenance_holds(
        &self,
        _system_ids: &mut BTreeSet<String>,
        _is_held: bool,
    ) -> Result<(), Error> {
        Ok(())
    }

    async fn replace_machine(
        &self,
        cluster: &str,
        system_id: &str,
        permit: Permit,
    ) -> Result<(), Error>;
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ManagedWorkers {
    /// The drain deadline of each pool, in seconds.
    pub(crate) pools: BTreeMap<String, u32>,
    pub(crate) workers: Vec<ManagedWorker>,
    /// The hostnames of the control plane's machines.
    pub(crate) control_plane: Vec<String>,
    /// The nodes of the control plane that have joined and are not ready.
    pub(crate) unhealthy_control_plane: Vec<ObservedNode>,
    /// The names of the workers whose machines MAAS does not list. They are not in `workers`.
    pub(crate) unknown_workers: Vec<String>,
    pub(crate) busy_reason: Option<String>,
    /// Describes how the cluster remediates an unavailable machine, if remediation cannot be suspended.
    pub(crate) remediation_warning: Option<String>,
    /// Seconds after which the cluster replaces an unreachable machine, if known.
    pub(crate) remediation_timeout_s: Option<u32>,
    /// The same time by pool, if remediation cannot be suspended. A pool that is never remediated is absent.
    pub(crate) replacement_timeouts_s: BTreeMap<String, u32>,
    /// The warning for a user who may not read that time.
    pub(crate) unknown_remediation: Option<Problem>,
    pub(crate) can_suspend_remediation: bool,
    pub(crate) tests_unsupported_reason: Option<String>,
    /// The reason why a repair cannot replace a worker.
    pub(crate) replacement_unsupported_reason: Option<String>,
    pub(crate) drain_rules_error: Option<String>,
}

impl ManagedWorkers {
    pub(crate) const DEFAULT_DRAIN_DEADLINE_S: u32 = 900;

    /// Returns the worker pools. Their size is zero, because the cluster adds and removes their machines.
    pub(crate) fn to_pool_specs(&self) -> Vec<lifecycle_core::PoolSpec> {
        let to_spec = |(name, drain_deadline_s): (&String, &u32)| {
            let mut spec = lifecycle_core::PoolSpec::worker(name, 0);
            spec.drain_deadline_s = *drain_deadline_s;
            spec
        };
        self.pools.iter().map(to_spec).collect()
    }

    /// Returns the warnings about the nodes that a repair does not examine.
    pub(crate) fn unmanaged_node_warnings(&self, cluster: &str) -> impl Iterator<Item = Problem> {
        let unhealthy = self.unhealthy_control_plane.iter().map(move |node| {
            let message = format!(
                "control-plane node {} is {}, but only workers are repaired",
                node.name, node.state
            );
            let hint = message![
                "power the node's machine on if it is off, or replace the node with ",
                suggest_replacement(cluster, &node.name)
            ];
            Problem::warning(NODE_NOT_READY, message)
                .hint(hint)
                .with_arg(arg::MACHINE, &*node.name)
        });
        unhealthy.chain(self.unknown_workers_warning())
    }

    pub(crate) fn unknown_workers_warning(&self) -> Option<Problem> {
        let message = "skipping the workers whose machines MAAS does not list for this API key";
        (!self.unknown_workers.is_empty()).then(|| {
            Problem::warning(MAAS_UNCHECKED, message)
                .with_evidence("workers", format_names(&self.unknown_workers))
                .hint(USE_ADMINISTRATORS_KEY)
        })
    }

    /// Returns the worker on a machine, unless it is stranded.
    pub(crate) fn find_worker(&self, system_id: &str) -> Option<&ManagedWorker> {
        let mut workers = self.workers.iter();
        workers.find(|worker| worker.system_id == system_id && !worker.is_stranded)
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct ManagedWorker {
    /// The name of its node.
    pub(crate) name: String,
    pub(crate) system_id: String,
    pub(crate) pool: String,
    /// Whether an earlier run suspended its remediation and the cluster is now releasing it.
    pub(crate) is_stranded: bool,
    /// Whether its node has never joined the cluster.
    pub(crate) is_joining: bool,
    /// When the cluster created the worker. An older Node is left over from an earlier deployment of its machine.
    pub(crate) created_ms: Option<Millis>,
    /// Whether its node is in Palette's maintenance mode.
    pub(crate) is_cordoned: bool,
    pub(crate) skip_reason: Option<String>,
    /// The rules for draining its node, sorted by name.
    pub(crate) drain_rules: Vec<DrainRule>,
}

pub(crate) fn suggest_replacement(cluster: &str, node: &str) -> Suggestion {
    Suggestion::call_on("driver", "replace")
        .for_object(cluster)
        .for_object(node)
}

/// Whether a node has been in service, is not being removed, and is not ready.
pub(crate) fn is_unhealthy(node: &ObservedNode) -> bool {
    node.has_joined() && !node.is_deleting() && !node.ready
}
