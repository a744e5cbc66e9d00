//! Whose servers are serviced. Workers of a cluster that others keep are handled like machines of pools, while its manager is held off.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use lifecycle_core::{ClusterSpec, PoolSpec};
use maas_client::{Client, MachineFilter};
use sdk_transport::{Error, ErrorKind};
use tokio::sync::mpsc::UnboundedReceiver;

use super::options::{ServiceOptions, ServicePreview, ServicedPools};
use super::preflight::plan_service;
use super::scheduler::run_service;
use crate::cluster_manager::ClusterManager;
use crate::kubernetes::ApiServer;
use crate::plan::limits::OperationLimits;
use crate::pools::context::Context;
use crate::pools::desired::{DesiredState, PoolsFile};
use crate::pools::hooks::{HookReplies, HookRequest, Hooks, hook_setters};
use crate::pools::observe::{read_snapshot, read_snapshot_with_nodes};
use crate::pools::preflight::resolve_document;
use crate::pools::repair::options::{RepairOptions, RepairPreview, RepairedServers};
use crate::pools::repair::{preview_repairs, run_repair};
use crate::pools::store::ownership::owner_of;
use crate::{Agreement, Operation, WatchOptions};

/// The target of a rolling restart or rolling MAAS hardware tests: the machines in machine pools, or the workers of a
/// running cluster.
///
/// ```no_run
/// # mod palette_maas { pub(crate) use {lifecycle_driver as driver}; }
/// # async fn example(driver: lifecycle_driver::ClusterApiDriver) -> Result<(), sdk_transport::Error> {
/// use palette_maas::driver::pools::ServiceOptions;
///
/// let workers = driver.workers("edge");
/// println!("{}", workers.service(&ServiceOptions::new().tests(["memtester"])).await?);
/// # Ok(()) }
/// ```
#[derive(Clone, Debug)]
pub struct ServiceTargets {
    ctx: Context,
    whose: TargetKind,
}

#[derive(Clone, Debug)]
enum TargetKind {
    Pools(Box<PoolsFile>),
    Cluster(String, Arc<dyn ClusterManager>),
    /// Pools whose document nobody has named.
    Undescribed(String),
}

impl ServiceTargets {
    pub(crate) fn of_pools(ctx: &Context, file: &PoolsFile) -> Self {
        let (ctx, whose) = (ctx.clone(), TargetKind::Pools(Box::new(file.clone())));
        Self { ctx, whose }
    }

    pub(crate) fn of_cluster(
        cluster: &str,
        manager: Arc<dyn ClusterManager>,
        maas: &Client,
        watch: &WatchOptions,
        limits: &OperationLimits,
    ) -> Self {
        let mut ctx = Context::new(maas.clone());
        ctx.watch = watch.clone();
        ctx.limits = limits.clone();
        let whose = TargetKind::Cluster(cluster.to_owned(), manager);
        Self { ctx, whose }
    }

    /// The same, whose hooks of these names ask questions.
    pub(crate) fn asking(
        mut self,
        hooks: &[String],
    ) -> Result<(Self, UnboundedReceiver<HookRequest>, HookReplies), Error> {
        let (questions, answers) = self.ctx.hooks.forward_to_channel(hooks)?;
        Ok((self, questions, answers))
    }

    /// The same servers, of which only those are switched off that were agreed to: [`ServicePreview::agreement`] has them.
    #[must_use]
    pub fn agreed(mut self, agreement: &Agreement) -> Self {
        self.ctx.limits.agreement = Some(Arc::new(agreement.clone()));
        self
    }

    fn hooks_mut(&mut self) -> &mut Hooks {
        &mut self.ctx.hooks
    }
    hook_setters! {
        /// Calls this before a server is taken out of service: see [`PoolDriver::before_service`].
        before_service: BeforeService;

        /// Calls this once a server is in service again: see [`PoolDriver::after_service`].
        after_service: AfterService;

        /// Calls this to have a system shut down that MAAS cannot ask: see [`PoolDriver::shut_down`].
        shut_down: ShutDown;
    }

    /// What [`ServiceTargets::service`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if there is no such cluster; those of the clients. What stands in the way is in
    /// [`ServicePreview::blockers`].
    pub fn preview_service<'a>(
        &'a self,
        options: &'a ServiceOptions,
    ) -> BoxFuture<'a, Result<ServicePreview, Error>> {
        Box::pin(async move {
            let desired = self.desired_state().await?;
            Ok(plan_service(&self.ctx, &desired, options).await?.preview)
        })
    }

    /// Services the servers in turns: each one is drained if it is a worker of a Kubernetes cluster, is restarted or tested by MAAS, and is waited for
    /// before the next one goes. Cluster API does not replace a server meanwhile; Palette does after a time, and no further one leaves then. The first
    /// failure stops the rest: that server stays out of service. The same call goes on after an interruption, or once a failed server was mended, with
    /// those that are left.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) if it cannot begin, pods cannot leave a server, or a cluster has replaced one meanwhile;
    /// [`FailedState`](sdk_transport::ErrorKind::FailedState) for a server that fails its tests, with their last lines; [`Timeout`](sdk_transport::ErrorKind::Timeout) when the driver's time is over, with the
    /// servers that are out of service; those of the clients.
    pub fn service(&self, options: &ServiceOptions) -> Operation<ServicedPools> {
        let (servers, options) = (self.clone(), options.clone());
        Operation::start(self.ctx.clock.clone(), |report| async move {
            let desired = servers.desired_state().await?;
            run_service(&servers.ctx, &desired, &options, &report).await
        })
    }

    async fn desired_state(&self) -> Result<DesiredState, Error> {
        let (cluster, manager) = match &self.whose {
            TargetKind::Pools(file) => {
                return DesiredState::from_file(&*resolve_document(&self.ctx, file).await?);
            }
            TargetKind::Cluster(cluster, manager) => (cluster, manager),
            TargetKind::Undescribed(name) => {
                let snapshot = read_snapshot(&self.ctx, name, None).await?.or_foreign();
                return Ok(DesiredState::without_document(snapshot.to_empty_spec()));
            }
        };
        let workers = manager.workers(cluster).await?;
        let kubeconfig = manager.kubeconfig(cluster).await?;
        let mut spec = ClusterSpec::new(&**cluster);
        for (name, drain_deadline_s) in workers.pools {
            let mut pool = PoolSpec::worker(name, 0);
            pool.drain_deadline_s = drain_deadline_s;
            spec.workers.push(pool);
        }
        let api_server = ApiServer::from_kubeconfig_text(cluster, kubeconfig.expose())?;
        Ok(DesiredState {
            kubernetes: Some(api_server),
            manager: Some(manager.clone()),
            ..DesiredState::without_document(spec)
        })
    }

    /// What [`ServiceTargets::repair`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound) if there is no such cluster, or it has no such server; those of the clients.
    pub fn preview_repair<'a>(
        &'a self,
        options: &'a RepairOptions,
    ) -> BoxFuture<'a, Result<RepairPreview, Error>> {
        Box::pin(async move {
            let desired = self.desired_state().await?;
            let snapshot = read_snapshot_with_nodes(&self.ctx, &desired).await?;
            preview_repairs(&self.ctx, &desired, &snapshot.or_foreign(), options).await
        })
    }

    /// Brings servers back that do not answer any more: step by step, as their document or `options` allow it, until all are ready or nothing more may be done.
    /// A machine of pools that cannot be brought back is marked as broken, and another one is taken. Where nothing is allowed nothing is done.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) for a step that is not possible, before anything begins; that or [`FailedState`](ErrorKind::FailedState) if servers stay
    /// silent after all that is allowed; [`NotFound`](ErrorKind::NotFound) for one that there is not; those of the clients.
    pub fn repair(&self, options: &RepairOptions) -> Operation<RepairedServers> {
        let (servers, options) = (self.clone(), options.clone());
        Operation::start(self.ctx.clock.clone(), |report| async move {
            let desired = servers.desired_state().await?;
            let file = match &servers.whose {
                TargetKind::Pools(file) => Some(&**file),
                _ => None,
            };
            run_repair(&servers.ctx, &desired, file, &options, &report).await
        })
    }
}

pub(crate) async fn targets_for_machine(
    ctx: &Context,
    hostname: &str,
) -> Result<ServiceTargets, Error> {
    let filter = MachineFilter::new().hostname([hostname.to_owned()]);
    let found = ctx.list_machines(&filter).await?;
    let Some(owner) = found.iter().find_map(owner_of) else {
        let message = format!("{hostname} belongs to no machine pools");
        return Err(Error::new(ErrorKind::NotFound, message));
    };
    let (ctx, whose) = (ctx.clone(), TargetKind::Undescribed(owner.cluster));
    Ok(ServiceTargets { ctx, whose })
}
