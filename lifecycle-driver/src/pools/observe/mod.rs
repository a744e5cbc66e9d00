//! The `observe` phase: reads MAAS, the BMCs, Kubernetes and the ready checks into a [`Snapshot`]. Makes no writes.
//!
//! Every command observes through [`Observer`]. A run renews its leases between the steps, so that a slow ready check
//! cannot delay them.

pub(crate) mod deploy_checks;
pub(crate) mod deploy_obstacles;
pub(crate) mod deploy_requirements;
pub(crate) mod hardware_tests;
pub(crate) mod machine_lists;
pub(crate) mod machine_names;
pub(crate) mod member_search;
pub(crate) mod members;
pub(crate) mod nodes;
pub(crate) mod pause;
pub(crate) mod power;
pub(crate) mod protections;
pub(crate) mod ready_checks;
pub(crate) mod recovery;
pub(crate) mod repair;
pub(crate) mod revision;
pub(crate) mod size_overrides;
pub(crate) mod snapshot;
pub(crate) mod status;
pub(crate) mod unready;

use std::collections::BTreeMap;

use lifecycle_core::Millis;
use sdk_transport::{Error, ErrorKind};

use self::deploy_requirements::DeployRequirements;
use self::machine_lists::{MachineCache, MachineLists};
use self::members::{add_just_allocated_members, build_snapshot, read_cluster_workers};
use self::nodes::former_members::keep_nodes_of_protected_machines;
use self::nodes::pods::InitialPods;
use self::nodes::{is_kubernetes_error, read_worker_nodes};
use self::pause::observe_pause_tag;
use self::power::refresh_power_states;
use self::protections::Protections;
use self::ready_checks::{CheckResults, check_members, record_check_results};
use self::recovery::Recovery;
use self::size_overrides::observe_sizes_tag;
use self::snapshot::Snapshot;
use super::context::Context;
use super::context::desired_state::DesiredState;
use crate::cluster_worker_access::{ClusterManager, ManagedWorkers};
use crate::reconcile::is_transient;

/// MAAS and Kubernetes are read again if their state has become older than this during an observation.
const STALE_SNAPSHOT_MS: Millis = 60_000;

/// The machines that an observation includes.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Scope {
    /// The members, for an operation that allocates no machine.
    Members,
    /// The members and the free machines, read once.
    Preview,
    /// The same at every tick of a run, of which only the changes are read.
    #[default]
    Rollout,
}

/// The reader of one operation, with what it keeps between observations.
#[derive(Default)]
pub(crate) struct Observer {
    scope: Scope,
    pub(crate) cache: MachineCache,
    recovery: Recovery,
    /// The workers that Palette or Cluster API last reported.
    last_workers: Option<ManagedWorkers>,
    /// The UIDs of the pods that each Node had when it was cordoned, by system ID.
    initial_pods: BTreeMap<String, InitialPods>,
    pub(crate) protections: Protections,
    pub(crate) requirements: DeployRequirements,
}

impl Observer {
    pub(crate) fn new(scope: Scope) -> Box<Self> {
        Box::new(Self {
            scope,
            ..Self::default()
        })
    }

    /// Reads the machines and their health.
    pub(crate) async fn observe(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
    ) -> Result<Box<Snapshot>, Error> {
        let mut snapshot = Box::new(Box::pin(self.read_machines(ctx, desired)).await?);
        Box::pin(self.read_health(ctx, desired, &mut snapshot)).await?;
        Ok(snapshot)
    }

    /// Reads only MAAS and the BMCs, because `cause` has shown that Kubernetes cannot be read.
    pub(crate) async fn observe_during_outage(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        cause: &Error,
    ) -> Result<Box<Snapshot>, Error> {
        let mut snapshot = Box::new(Box::pin(self.read_machines(ctx, desired)).await?);
        snapshot.set_outage(Error::new(cause.kind(), cause.typed_message().clone()));
        Box::pin(self.read_health(ctx, desired, &mut snapshot)).await?;
        Ok(snapshot)
    }

    /// Step 1: reads the machines, and the settings that MAAS stores for the whole document.
    pub(crate) async fn read_machines(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
    ) -> Result<Snapshot, Error> {
        let name = &desired.spec.id;
        let spec = &desired.spec;
        if let Some(manager) = &desired.manager {
            return Box::pin(self.read_managed_workers(ctx, name, &**manager)).await;
        }

        let lists = match self.scope {
            Scope::Members => MachineLists::read(ctx, name, None).await?,
            Scope::Preview => MachineLists::read(ctx, name, Some(desired)).await?,
            Scope::Rollout => self.cache.read(ctx, desired).await?,
        };
        let mut snapshot = build_snapshot(ctx, name, lists).await?;

        if self.scope != Scope::Members
            && let Some(document) = &desired.document
        {
            add_just_allocated_members(ctx, document, &mut snapshot).await?;
            if self.scope == Scope::Preview {
                snapshot = snapshot.or_other_users_pools();
            }
            Box::pin(self.recovery.recover_annotations(ctx, &mut snapshot, spec)).await?;
        }

        if !desired.purpose.is_deletion() {
            observe_pause_tag(ctx, &mut snapshot).await?;
            if self.scope == Scope::Rollout {
                observe_sizes_tag(ctx, &mut snapshot, &desired.document_sizes).await?;
            }
        }
        Ok(snapshot)
    }

    /// If the cluster's manager cannot be read, reads the machines that it last reported, so that they can be powered on.
    async fn read_managed_workers(
        &mut self,
        ctx: &Context,
        name: &str,
        manager: &dyn ClusterManager,
    ) -> Result<Snapshot, Error> {
        let is_outage = |error: &Error| {
            is_transient(error) || is_kubernetes_error(error) && error.kind() != ErrorKind::NotFound
        };
        let (workers, outage) = match (manager.workers(name).await, &self.last_workers) {
            (Err(error), Some(last)) if is_outage(&error) => (last.clone(), Some(error)),
            (workers, _) => (workers?, None),
        };
        self.last_workers = Some(workers.clone());

        let mut snapshot = read_cluster_workers(ctx, name, workers).await?;
        if let Some(error) = outage {
            snapshot.set_outage(error);
        }
        Ok(snapshot)
    }

    /// Step 2: queries the BMCs, reads the Nodes and runs the ready checks. An unreadable source is part of the result.
    pub(crate) async fn read_health(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &mut Snapshot,
    ) -> Result<(), Error> {
        Box::pin(refresh_power_states(ctx, snapshot, &desired.purpose)).await;
        let started_ms = ctx.now_ms();
        Box::pin(self.read_nodes(ctx, desired, snapshot)).await?;

        let checks_started_ms = ctx.now_ms();
        let results = if snapshot.are_nodes_unknown() {
            CheckResults::new()
        } else {
            check_members(ctx, desired, snapshot).await
        };

        let are_nodes_stale = ctx.now_ms() - checks_started_ms > STALE_SNAPSHOT_MS;
        if ctx.now_ms() - started_ms > STALE_SNAPSHOT_MS && !snapshot.shows_foreign {
            let fresh = Box::pin(self.read_machines(ctx, desired)).await?;
            let stale = std::mem::replace(snapshot, fresh);
            if let Some(error) = stale.outage {
                snapshot.set_outage(error);
            } else if are_nodes_stale {
                Box::pin(self.read_nodes(ctx, desired, snapshot)).await?;
            } else if !snapshot.are_nodes_unknown() {
                snapshot.workers = stale.workers;
            }
        }

        if !snapshot.are_nodes_unknown() {
            record_check_results(desired, snapshot, results);
        }
        Ok(())
    }

    /// The part of step 2 that a preview needs. It calls no hook.
    pub(crate) async fn read_nodes(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &mut Snapshot,
    ) -> Result<(), Error> {
        let (Some(api), None) = (&desired.kubernetes, &snapshot.outage) else {
            return Ok(());
        };

        let mut workers = match read_worker_nodes(api, snapshot, desired.document.as_ref()).await {
            Err(error) if is_kubernetes_error(&error) => {
                snapshot.set_outage(error);
                return Ok(());
            }
            workers => workers?,
        };
        self.initial_pods.retain(|id, _| workers.has_node(id));
        workers.ignore_pods_scheduled_after_cordon(&mut self.initial_pods);
        snapshot.workers = Some(workers);

        if self.scope != Scope::Members {
            Box::pin(keep_nodes_of_protected_machines(ctx, snapshot)).await?;
        }
        Ok(())
    }

    /// Step 3: reads what decides whether a machine can be released or deployed.
    pub(crate) async fn read_constraints(
        &mut self,
        ctx: &Context,
        desired: &DesiredState,
        snapshot: &Snapshot,
    ) -> Result<(), Error> {
        Box::pin(self.protections.observe(ctx, desired, snapshot)).await?;
        Box::pin(self.requirements.observe(ctx, desired, snapshot)).await
    }
}

/// Reads the members and their Nodes, for a caller that can do nothing without Kubernetes.
pub(crate) async fn read_snapshot_with_nodes(
    ctx: &Context,
    desired: &DesiredState,
) -> Result<Snapshot, Error> {
    let mut observer = Observer::new(Scope::Members);
    let mut snapshot = Box::pin(observer.read_machines(ctx, desired)).await?;
    Box::pin(observer.read_nodes(ctx, desired, &mut snapshot)).await?;
    snapshot.require_nodes()?;
    Ok(snapshot)
}
