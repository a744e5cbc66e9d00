//! The entry point for servicing and repairing machine pools and the workers of managed clusters.

use std::convert::Infallible;
use std::sync::Arc;
use std::time::Duration;

use futures_util::future::BoxFuture;
use lifecycle_core::ClusterSpec;
use maas_client::Client;
use maas_client::compatibility::Feature;
use sdk_transport::{Clock, Error, ErrorKind};
use tokio::sync::mpsc::UnboundedReceiver;

use super::preflight::resolve_images_and_sizes;
use super::recovery::{give_up_after_recovery, needs_recovery};
use super::repair::options::{RepairOptions, RepairPreview, RepairedMachines};
use super::repair::{preview_repairs, run_repair};
use super::service::options::{ServiceOptions, ServicePreview, ServicedPools};
use super::service::outage::give_up_after_resuming;
use super::service::preflight::plan_restarts_or_tests;
use super::service::run_restarts_or_tests;
use crate::cluster_worker_access::ClusterManager;
use crate::command::Command;
use crate::kubernetes::ApiServer;
use crate::maas_access::MaasAccess;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::document::PoolsDocument;
use crate::pools::context::hooks::{HookReplies, HookRequest, Hooks, hook_setters};
use crate::pools::context::purpose::Purpose;
use crate::pools::observe::machine_names::{find_machine, to_hostnames};
use crate::pools::observe::members::read_snapshot;
use crate::reconcile::Supervisor;
use crate::run_context::RunContext;
use crate::{Operation, SavedPlan};

/// The target of a rolling restart or rolling MAAS hardware tests: the machines in machine pools, or the workers of a
/// running cluster.
///
/// ```no_run
/// # mod palette_maas { pub(crate) use lifecycle_driver::pools; }
/// # async fn example(driver: lifecycle_driver::ClusterApiDriver) -> Result<(), sdk_transport::Error> {
/// use palette_maas::pools::ServiceOptions;
///
/// let workers = driver.workers("edge");
/// println!("{}", workers.service(&ServiceOptions::new().tests(["memtester"])).await?);
/// # Ok(()) }
/// ```
#[derive(Clone, Debug)]
pub struct ServiceTargets {
    access: Access,
}

#[derive(Clone, Debug)]
enum Access {
    Connected(Box<Targets>),
    WithoutMaas(Box<Unconnected>),
}

/// Every operation fails, so the hooks are never called.
#[derive(Clone, Debug)]
struct Unconnected {
    cluster: String,
    maas: MaasAccess,
    clock: Clock,
    hooks: Hooks,
}

#[derive(Clone, Debug)]
struct Targets {
    ctx: Context,
    kind: TargetKind,
}

#[derive(Clone, Debug)]
enum TargetKind {
    Pools(Box<PoolsDocument>),
    Cluster(String, Arc<dyn ClusterManager>),
    /// Machine pools that are known only by name, without their document.
    PoolsByName(String),
}

impl Targets {
    fn name(&self) -> &str {
        match &self.kind {
            TargetKind::Pools(file) => &file.document.name,
            TargetKind::Cluster(name, _) | TargetKind::PoolsByName(name) => name,
        }
    }

    /// Saved plans and annotations identify the named machines by their sorted hostnames.
    async fn resolve_machines(&self, options: &ServiceOptions) -> Result<ServiceOptions, Error> {
        let Some(names) = &options.machines else {
            return Ok(options.clone());
        };
        let mut hostnames = to_hostnames(&self.ctx, names).await?;
        hostnames.sort();
        hostnames.dedup();
        Ok(options.clone().machines(hostnames))
    }

    async fn desired_state(&self, purpose: Purpose) -> Result<DesiredState, Error> {
        let (cluster, manager) = match &self.kind {
            TargetKind::Pools(file) => {
                return DesiredState::from_file(
                    &*resolve_images_and_sizes(&self.ctx, file).await?,
                    purpose,
                );
            }
            TargetKind::Cluster(cluster, manager) => (cluster, manager),
            TargetKind::PoolsByName(name) => {
                let snapshot = read_snapshot(&self.ctx, name).await?.or_other_users_pools();
                return Ok(DesiredState::from_cluster_spec(
                    snapshot.to_spec_with_empty_pools(),
                    purpose,
                ));
            }
        };

        let version = self.ctx.maas.server_version().await?;
        version.require(
            Feature::WorkloadAnnotations,
            "restarting or repairing the nodes of a cluster",
        )?;

        let workers = manager.workers(cluster).await?;
        let kubeconfig = manager.kubeconfig(cluster).await?;
        let mut spec = ClusterSpec::new(&**cluster);
        spec.workers = workers.to_pool_specs();
        let api_server = ApiServer::from_kubeconfig_text(cluster, kubeconfig.expose())?;
        Ok(DesiredState {
            kubernetes: Some(api_server),
            manager: Some(manager.clone()),
            ..DesiredState::from_cluster_spec(spec, purpose)
        })
    }

    /// Repairs identify the requested machines by hostname.
    async fn with_hostnames(&self, options: &RepairOptions) -> Result<RepairOptions, Error> {
        let hostnames = to_hostnames(&self.ctx, &options.machines).await?;
        Ok(options.clone().machines(hostnames))
    }
}

impl ServiceTargets {
    fn new(ctx: Context, kind: TargetKind) -> Self {
        Self {
            access: Access::Connected(Box::new(Targets { ctx, kind })),
        }
    }

    pub(crate) fn without_maas(cluster: &str, maas: &MaasAccess, clock: &Clock) -> Self {
        let unconnected = Unconnected {
            cluster: cluster.to_owned(),
            maas: maas.clone(),
            clock: clock.clone(),
            hooks: Hooks::default(),
        };
        Self {
            access: Access::WithoutMaas(Box::new(unconnected)),
        }
    }

    pub(crate) fn for_pools(ctx: &Context, file: &PoolsDocument) -> Self {
        let ctx = ctx.clone();
        let kind = TargetKind::Pools(Box::new(file.clone()));
        Self::new(ctx, kind)
    }

    pub(crate) fn for_cluster(
        cluster: &str,
        manager: Arc<dyn ClusterManager>,
        maas: &Client,
        run: &RunContext,
    ) -> Self {
        let mut ctx = Context::new(maas.clone());
        ctx.copy_options_of(run);
        let kind = TargetKind::Cluster(cluster.to_owned(), manager);
        Self::new(ctx, kind)
    }

    pub(crate) fn forward_hooks(
        mut self,
        hooks: &[String],
    ) -> Result<(Self, UnboundedReceiver<HookRequest>, HookReplies), Error> {
        let (requests, replies) = self.hooks_mut().forward_to_channel(hooks)?;
        Ok((self, requests, replies))
    }

    /// Restricts [`ServiceTargets::service`] to the machines in an approved plan, from [`ServicePreview::agreement`].
    #[must_use]
    pub fn plan(mut self, agreement: &SavedPlan) -> Self {
        if let Access::Connected(targets) = &mut self.access {
            targets.ctx.limits.agreement = Some(Arc::new(agreement.decode()));
        }
        self
    }

    /// Adds to the risks that plans and operations may take. See [`PoolDriver::allow`](crate::PoolDriver::allow).
    #[must_use]
    pub fn allow(mut self, risks: impl IntoIterator<Item = crate::Risk>) -> Self {
        if let Access::Connected(targets) = &mut self.access {
            targets.ctx.limits.allowed.extend(risks);
        }
        self
    }

    fn for_command(&self) -> Result<Targets, Error> {
        match &self.access {
            Access::Connected(targets) => Ok(Targets {
                ctx: targets.ctx.for_command(),
                kind: targets.kind.clone(),
            }),
            Access::WithoutMaas(unconnected) => Err(unconnected.maas.refuse(
                "service or repair nodes",
                "only MAAS can restart and test their machines",
            )),
        }
    }

    fn supervisor(
        &self,
        action: &'static str,
        timeout: impl FnOnce(&Context) -> Option<Duration>,
    ) -> Supervisor {
        match &self.access {
            Access::Connected(targets) => {
                Supervisor::new(action, targets.name(), &targets.ctx.clock)
                    .with_timeout(timeout(&targets.ctx))
            }
            Access::WithoutMaas(unconnected) => {
                Supervisor::new(action, &unconnected.cluster, &unconnected.clock)
            }
        }
    }

    /// Like [`Self::supervisor`], for the command for machine pools or for a cluster.
    fn supervise(
        &self,
        [for_pools, for_cluster]: [Command; 2],
        timeout: impl FnOnce(&Context) -> Option<Duration>,
    ) -> Supervisor {
        let Access::Connected(targets) = &self.access else {
            return self.supervisor(for_cluster.action(), timeout);
        };
        let command = match targets.kind {
            TargetKind::Cluster(..) => for_cluster,
            TargetKind::Pools(_) | TargetKind::PoolsByName(_) => for_pools,
        };
        let supervisor = targets.ctx.supervise(command, targets.name());
        supervisor.with_timeout(timeout(&targets.ctx))
    }

    fn hooks_mut(&mut self) -> &mut Hooks {
        match &mut self.access {
            Access::Connected(targets) => &mut targets.ctx.hooks,
            Access::WithoutMaas(unconnected) => &mut unconnected.hooks,
        }
    }

    hook_setters! {
        /// Sets the [`before_service`](crate::PoolDriver::before_service) hook, for a machine about to leave service.
        before_service: BeforeService;

        /// Sets the [`after_service`](crate::PoolDriver::after_service) hook, for a machine that is back in service.
        after_service: AfterService;

        /// Sets the [`shut_down`](crate::PoolDriver::shut_down) hook, for a machine that MAAS cannot shut down
        /// gracefully.
        shut_down: ShutDown;
    }

    /// Returns the plan of [`ServiceTargets::service`] without changing anything.
    ///
    /// # Errors
    /// Returns [`NotFound`](ErrorKind::NotFound) if the cluster does not exist, or the error of a failed request.
    /// Problems that would prevent the operation are listed in [`ServicePreview::blockers`].
    pub fn preview_service<'a>(
        &'a self,
        options: &'a ServiceOptions,
    ) -> BoxFuture<'a, Result<ServicePreview, Error>> {
        Box::pin(async move {
            let targets = self.for_command()?;
            let desired = targets.desired_state(Purpose::Service).await?;
            let options = targets.resolve_machines(options).await?;
            let (plan, _) = plan_restarts_or_tests(&targets.ctx, &desired, &options).await?;
            Ok(plan.preview)
        })
    }

    /// Runs a rolling restart, or rolling MAAS hardware tests if `options` lists tests.
    ///
    /// Each machine is drained if it is a Kubernetes worker, is restarted or tested, and must be ready before the next
    /// machine starts. Cluster API remediation is suspended meanwhile. Palette replaces a machine that stays
    /// unavailable for too long, which stops the operation. The first failure also stops it, and leaves that machine
    /// out of service. Repeat the call to resume after an interruption, or after you have fixed the failed machine.
    ///
    /// # Errors
    /// - [`Refused`](ErrorKind::Refused): the plan has blockers, the pools are paused, a drain timed out, or the
    ///   cluster replaced a machine.
    /// - [`FailedState`](ErrorKind::FailedState): a machine failed its tests. The error includes their last output.
    /// - [`Timeout`](ErrorKind::Timeout): the driver's timeout expired. The error lists the machines out of service.
    /// - The error of a failed request.
    pub fn service(&self, options: &ServiceOptions) -> Operation<ServicedPools> {
        let targets = self.for_command();
        let options = options.clone();
        let commands = [Command::ServicePools, Command::ServiceCluster];
        let supervisor = self.supervise(commands, |ctx| ctx.watch.chosen_timeout());
        Operation::start_keeping_warnings(supervisor, |report| async move {
            let targets = targets?;
            let desired = targets.desired_state(Purpose::Service).await?;
            let options = targets.resolve_machines(&options).await?;
            run_restarts_or_tests(&targets.ctx, &desired, &options, &report).await
        })
    }

    /// Returns the planned steps of [`ServiceTargets::repair`] without changing anything.
    ///
    /// # Errors
    /// Returns [`NotFound`](ErrorKind::NotFound) if the cluster or a requested machine does not exist, or the error of
    /// a failed request.
    pub fn preview_repair<'a>(
        &'a self,
        options: &'a RepairOptions,
    ) -> BoxFuture<'a, Result<RepairPreview, Error>> {
        Box::pin(async move {
            let targets = self.for_command()?;
            let desired = targets.desired_state(options.to_purpose()).await?;
            preview_repairs(
                &targets.ctx,
                &desired,
                &targets.with_hostnames(options).await?,
            )
            .await
        })
    }

    /// Runs [`Self::preview_repair`] as an operation, so that the bindings can answer its hook calls.
    pub(crate) fn start_repair_preview(self, options: RepairOptions) -> Operation<RepairPreview> {
        let supervisor = self.supervisor("preview_repair", |ctx| ctx.limits.call_timeout);
        Operation::start(supervisor, |_| async move {
            self.preview_repair(&options).await
        })
    }

    /// Repairs unhealthy machines step by step, until all are ready or no step is left.
    ///
    /// Only steps that the document or `options` allow are run. In machine pools, a machine that does not recover is
    /// marked broken and replaced.
    ///
    /// # Errors
    /// - [`Refused`](ErrorKind::Refused): the policy cannot be applied, or a machine pool exceeds `max_unhealthy`.
    /// - [`FailedState`](ErrorKind::FailedState): a machine is still unhealthy after the last step that this run tried.
    /// - [`NotFound`](ErrorKind::NotFound): a requested machine does not exist.
    /// - The error of a failed request.
    pub fn repair(&self, options: &RepairOptions) -> Operation<RepairedMachines> {
        let targets = self.for_command();
        let options = options.clone();
        let commands = [Command::RepairPools, Command::RepairCluster];
        let supervisor = self.supervise(commands, |ctx| {
            if options.watch {
                ctx.limits.call_timeout
            } else {
                ctx.watch.chosen_timeout()
            }
        });
        Operation::start_keeping_warnings(supervisor, |report| async move {
            let targets = targets?;
            let desired = targets.desired_state(options.to_purpose()).await?;
            let file = match &targets.kind {
                TargetKind::Pools(file) => Some(&**file),
                _ => None,
            };
            let options = targets.with_hostnames(&options).await?;
            run_repair(&targets.ctx, &desired, file, &options, &report).await
        })
    }
}

/// The command whose interrupted steps [`restore_after_failed_plan`] continues.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum InterruptedWork {
    /// `repair`, or `apply` with the default options.
    Repair(RepairOptions),
    /// `service`.
    Service(ServiceOptions),
}

/// For a command that gives up because its preview has failed or is refused with `error`: starts an operation that ends
/// the steps of an interrupted run, and then fails with that error. It takes no machine out of service.
///
/// # Errors
/// `error`, unless it is a refusal or means that Kubernetes cannot be read.
pub fn restore_after_failed_plan(
    targets: &ServiceTargets,
    work: InterruptedWork,
    error: Error,
) -> Result<Operation<Infallible>, Error> {
    if !needs_recovery(&error) {
        return Err(error);
    }

    let supervisor = targets
        .supervisor("restore", |ctx| ctx.watch.chosen_timeout())
        .without_failure_log();
    let Ok(targets) = targets.for_command() else {
        return Err(error);
    };
    let purpose = match &work {
        InterruptedWork::Repair(options) => options.to_purpose(),
        InterruptedWork::Service(_) => Purpose::Service,
    };

    Ok(Operation::start(supervisor, |report| async move {
        let Ok(desired) = targets.desired_state(purpose).await else {
            return Err(error);
        };
        let ctx = &targets.ctx;
        Err(match work {
            InterruptedWork::Repair(_) => {
                give_up_after_recovery(error, ctx, &desired, &[], &report).await
            }
            InterruptedWork::Service(options) => {
                let options = targets.resolve_machines(&options).await.unwrap_or(options);
                Box::pin(give_up_after_resuming(
                    error, ctx, &desired, &options, &report,
                ))
                .await
            }
        })
    }))
}

pub(crate) async fn find_pools_or_cluster_of_machine(
    ctx: &Context,
    hostname: &str,
) -> Result<ServiceTargets, Error> {
    let found = find_machine(ctx, hostname).await?;
    let Some(owner) = found.and_then(|machine| machine.assignment.clone()) else {
        let message = format!("{hostname} is not a member of any machine pool");
        return Err(Error::new(ErrorKind::NotFound, message));
    };
    let ctx = ctx.clone();
    let kind = TargetKind::PoolsByName(owner.cluster);
    Ok(ServiceTargets::new(ctx, kind))
}
