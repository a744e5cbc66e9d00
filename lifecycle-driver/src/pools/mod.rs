//! Machine pools on MAAS, managed by the lifecycle engine without Palette.
//!
//! All state is stored in MAAS, in agent names and workload annotations, so any process can resume an operation.

mod commands;
pub(crate) mod context;
mod execute;
mod observe;
mod plan;
mod store;

#[doc(hidden)]
pub use self::context::error_codes::LEFT_ALONE;
pub use self::context::error_codes::OUTSIDE_WINDOW;
pub use self::plan::windows::WAITING_FOR_WINDOW;
pub(crate) use self::plan::windows::schedule_of_plan;

pub use self::commands::adoption::disown::{DisownPreview, DisownedMachines};
pub use self::commands::adoption::options::{AdoptOptions, AdoptedMachines, AdoptionPreview};
pub use self::commands::apply::AppliedPools;

pub use self::commands::delete::ReleasedPools;
pub use self::commands::preview::view::PoolsPreview;
pub use self::commands::repair::options::{
    RepairOptions, RepairPreview, RepairedMachines, UnhealthyMachine,
};
pub use self::commands::service::options::{ServiceOptions, ServicePreview, ServicedPools};
pub use self::commands::service_targets::ServiceTargets;
#[doc(hidden)]
pub use self::commands::service_targets::{InterruptedWork, restore_after_failed_plan};
pub use self::commands::watch::PoolsSource;
pub use self::context::document::PoolsDocument;
pub use self::context::error_codes::CODES;
pub use self::context::hooks::{HookReplies, HookRequest, HookedOperation, OperationItem};
pub use self::store::annotations::{rename_annotations, snapshot_annotations};
pub use self::store::machine_queries::{addresses_of, agent_name_of, owner_of};
pub use self::store::snapshot_text::snapshot_text;

use std::collections::BTreeMap;

use futures_util::future::BoxFuture;
use lifecycle_core::{MachineSet, spec};
use maas_client::{Client, Machine};
use sdk_transport::Error;
use tokio::sync::mpsc::UnboundedReceiver;

use self::commands::admin::{
    begin_maintenance, end_maintenance, pause_pools, readmit_machine, remove_machine, resume_pools,
};
use self::commands::adoption::adopt_machines;
use self::commands::adoption::candidates::find_adoptable_machines;
use self::commands::adoption::disown::{disown_machines, preview_disown};
use self::commands::adoption::plan::plan_adoption;
use self::commands::apply::run_apply;
use self::commands::delete::{preview_delete, release_all_machines, release_pool_machines};
use self::commands::describe::export_document;
use self::commands::preview::{assess_apply, check_document, preview_apply};
use self::commands::scale::scale_pool;
use self::commands::service_targets::find_pools_or_cluster_of_machine;
use self::commands::status::{
    check_pools_exist, follow_status, list_pools, read_checked_status, read_existing_status,
    read_status,
};
use self::commands::watch::run_continuously;
use self::context::Context;
use self::context::hooks::{Hook, Hooks, hook_setters};
use self::context::protection_settings::Settings;
use self::context::purpose::Purpose;
use self::execute::repair::state::Repairs;
use crate::cluster_worker_access::ClusterManager;
use crate::command::Command;
use crate::deletion::DeletionPreview;
use crate::driver_methods::run_setters;
use crate::gate::Assessment;
use crate::reconcile::Supervisor;
use crate::{ObservedNode, Operation, Preflight, Problem, Status};

/// Manages machine pools in one MAAS region, without Palette.
///
/// A machine pool is a group of machines that are deployed with the same configuration. Describe the pools in a
/// document and read it with [`PoolsDocument`]. Then call [`preview`](Self::preview) to see the plan, and
/// [`apply`](Self::apply) to allocate, deploy, replace and release machines.
///
/// The driver is cheap to clone and stateless: each call reads the current state from MAAS.
///
/// ```
/// # mod palette_maas { pub(crate) use {lifecycle_driver::pools, maas_client as maas, sdk_transport::Error}; }
/// use palette_maas::pools::{PoolDriver, PoolsDocument};
/// use palette_maas::{Error, maas};
///
/// async fn deploy_pools(maas: maas::Client) -> Result<(), Error> {
///     let driver = PoolDriver::new(maas);
///     let pools = PoolsDocument::read("pools.yaml")?;
///     println!("{}", driver.preview(&pools).await?);
///     println!("{}", driver.apply(&pools).await?);
///     Ok(())
/// }
/// # #[tokio::main]
/// # async fn main() -> Result<(), Box<dyn std::error::Error>> {
/// #     std::env::set_current_dir("../examples")?;
/// #     let bed = testbed::Testbed::builder().virtual_time(true).healthy(true).start().await?;
/// #     let (now, timer) = (bed.clock(), bed.clock());
/// #     let clock = sdk_transport::Clock::new(move || now.now(), move |duration| {
/// #         let timer = timer.clone();
/// #         async move { timer.sleep(duration).await }
/// #     });
/// #     let maas = maas_client::Client::builder(bed.maas_url()).api_key(bed.maas_api_key().parse()?);
/// #     let maas = maas.clock(clock).build()?;
/// #     Ok(deploy_pools(maas).await?)
/// # }
/// ```
#[derive(Clone, Debug)]
pub struct PoolDriver {
    pub(crate) context: Context,
}

impl PoolDriver {
    /// Creates a driver that uses this MAAS client and its clock.
    #[must_use]
    pub fn new(maas: Client) -> Self {
        let context = Context::new(maas);
        Self { context }
    }

    /// Creates a driver from the `MAAS_URL` and `MAAS_API_KEY` environment variables.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) names a variable that is missing or malformed.
    pub fn from_env() -> Result<Self, Error> {
        Client::from_env().map(Self::new)
    }

    run_setters!();

    /// Makes plans and operations ignore the document's `maintenance_windows`.
    #[must_use]
    pub fn ignore_windows(mut self, ignore: bool) -> Self {
        self.context.ignores_windows = ignore;
        self
    }

    /// Sets a ready check for every deployed machine, which runs at each poll. Rolling updates wait for it to pass.
    #[must_use]
    pub fn is_ready<W>(mut self, check: impl Fn(ObservedNode) -> W + Send + Sync + 'static) -> Self
    where
        W: Future<Output = Result<bool, Error>> + Send + 'static,
    {
        self.hooks_mut().set(Hook::IsReady, check);
        self
    }
    hook_setters! {
        /// Sets a hook that must succeed before an in-use machine is released. If it fails, it is retried later, and
        /// another machine may be released instead. After an interruption it can run twice for one machine.
        before_release: BeforeRelease;

        /// Sets a hook that runs when a new machine is deployed and ready, or when its drain is cancelled. The machine
        /// counts as ready once the hook succeeds. If it fails, it is retried later.
        after_deploy: AfterDeploy;

        /// Sets a hook that must succeed before a machine is taken out of service. If it fails, the machine stays in
        /// service and no further machine is serviced.
        before_service: BeforeService;

        /// Sets a hook that runs when a machine is back in service. The operation waits for it.
        after_service: AfterService;

        /// Sets a hook that shuts down a drained machine before a restart or test, for example with `ssh … poweroff`.
        /// It runs only if MAAS cannot request a soft shutdown. The driver then waits until MAAS reports the machine as
        /// off. If the hook fails, the machine stays out of service and powered on.
        shut_down: ShutDown;
    }

    /// Checks whether [`apply`](Self::apply) could apply a document, and reports all problems. Changes nothing.
    ///
    /// It never fails: errors are reported as failed checks.
    pub fn check<'a>(&'a self, file: &'a PoolsDocument) -> BoxFuture<'a, Preflight> {
        Box::pin(check_document(&self.context, file))
    }

    /// Returns the plan that [`apply`](Self::apply) would run. Changes nothing.
    ///
    /// # Errors
    /// Errors of the MAAS client. Problems that prevent the plan are listed in [`PoolsPreview::blockers`].
    pub fn preview<'a>(
        &'a self,
        file: &'a PoolsDocument,
    ) -> BoxFuture<'a, Result<PoolsPreview, Error>> {
        let mut ctx = self.context.clone();
        ctx.assumes_secrets = true;
        Box::pin(async move { preview_apply(&ctx, file).await })
    }

    /// Allocates and deploys the machines that a document describes, replaces outdated machines and releases surplus
    /// machines. Call it again at any time to resume an interrupted run.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) if it cannot make progress. Errors of the MAAS client.
    pub fn apply(&self, file: &PoolsDocument) -> Operation<AppliedPools> {
        let ctx = self.context.clone();
        let file = file.clone();
        let supervisor = ctx.supervise(Command::ApplyPools, &file.document.name);
        Operation::start(supervisor, |report| async move {
            run_apply(&ctx, &file, &Purpose::Apply, &report).await
        })
    }

    /// Reconciles the pools until the operation is stopped. Replaces failed machines, retries after MAAS errors and
    /// reloads a changed file. While idle, it polls for MAAS events every 30 seconds.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the document is invalid at the start. Later errors
    /// are reported as events.
    pub fn reconcile(&self, source: impl Into<PoolsSource>) -> Operation<()> {
        let ctx = self.context.clone();
        let source = source.into();
        let supervisor = ctx
            .supervise(Command::Reconcile, &source.label())
            .with_timeout(ctx.limits.call_timeout);
        Operation::start(supervisor, |report| async move {
            run_continuously(&ctx, &source, Purpose::Watch, Repairs::default(), &report).await
        })
    }

    /// Returns the effects of [`delete`](Self::delete) or, given a document with `kubernetes`, those of
    /// [`destroy`](Self::destroy). Changes nothing.
    ///
    /// # Errors
    /// Errors of the MAAS client. Problems that prevent the deletion are listed in [`DeletionPreview::blockers`].
    pub fn preview_delete<'a>(
        &'a self,
        name: &'a str,
        file: Option<&'a PoolsDocument>,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(preview_delete(&self.context, name, file))
    }

    /// Releases all machines of the named pools. It cannot drain, so it refuses Kubernetes workers unless you
    /// [`allow`](Self::allow) that. For those, use [`destroy`](Self::destroy).
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the pools do not exist. Errors of the MAAS client.
    pub fn delete(&self, name: &str) -> Operation<ReleasedPools> {
        let ctx = self.context.clone();
        let name = name.to_owned();
        let supervisor = ctx.supervise(Command::DeletePools, &name);
        Operation::start_keeping_warnings(supervisor, |report| async move {
            release_all_machines(&ctx, Settings::without_document(&name), &report).await
        })
    }

    /// Releases all machines of a document's pools. Kubernetes workers are drained first, and their Nodes are deleted.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) if a drain is blocked. Errors of [`delete`](Self::delete).
    pub fn destroy(&self, file: &PoolsDocument) -> Operation<ReleasedPools> {
        let ctx = self.context.clone();
        let file = file.clone();
        let supervisor = ctx.supervise(Command::DeletePools, &file.document.name);
        Operation::start_keeping_warnings(supervisor, |report| async move {
            release_pool_machines(&ctx, &file, &report).await
        })
    }

    /// Returns the current machines of the named pools. The state is `Paused` or absent.
    ///
    /// # Errors
    /// Errors of the MAAS client.
    pub fn status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Status, Error>> {
        Box::pin(async {
            Ok(self
                .explain(read_status(&self.context, name).await?, name)
                .await)
        })
    }

    /// Returns the [`status`](Self::status) of pools that must exist.
    ///
    /// # Errors
    /// Errors of [`check_name`](Self::check_name).
    pub fn get<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Status, Error>> {
        Box::pin(async {
            Ok(self
                .explain(read_existing_status(&self.context, name).await?, name)
                .await)
        })
    }

    /// Returns the [`status`](Self::status) of all pools that have machines, by document name. Lists machines once.
    ///
    /// # Errors
    /// Errors of the MAAS client.
    pub fn list(&self) -> BoxFuture<'_, Result<BTreeMap<String, Status>, Error>> {
        Box::pin(list_pools(&self.context))
    }

    /// Checks that machine pools with this name exist.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) lists the existing names. Errors of the MAAS client.
    pub fn check_name<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(check_pools_exist(&self.context, name))
    }

    /// Reconstructs a document from existing pools. Applying that document changes nothing.
    ///
    /// MAAS does not store every field, so a warning lists the fields to add. If the machines were deployed with
    /// `user_data`, the document refers to a file that you must create.
    ///
    /// # Errors
    /// Errors of [`check_name`](Self::check_name).
    pub fn describe<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<spec::PoolsDocument, Error>> {
        Box::pin(export_document(&self.context, name))
    }

    /// Reports the status of the named pools and every change, until their last machine is gone. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the pools do not exist. Permanent errors of the MAAS client.
    pub fn follow(&self, name: &str) -> Operation<()> {
        let ctx = self.context.clone();
        let name = name.to_owned();
        let supervisor = Supervisor::new("follow", &name, &ctx.clock);
        Operation::start(supervisor, |report| async move {
            follow_status(&ctx, &name, &report).await
        })
    }

    /// Overrides the size of a pool, within the `min_size` and `max_size` of its document, and returns the pool's name.
    ///
    /// The next [`apply`](Self::apply) uses the size, and [`reconcile`](Self::reconcile) does so within a minute. `pool` is
    /// optional if only one pool can be scaled.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the document does not allow the size.
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the pool does not exist. Errors of the MAAS client.
    pub fn scale<'a>(
        &'a self,
        name: &'a str,
        pool: Option<&'a str>,
        size: u32,
    ) -> BoxFuture<'a, Result<String, Error>> {
        Box::pin(scale_pool(&self.context, name, pool, size))
    }

    /// Returns the plan for [`adopt`](Self::adopt), and for the `apply` after it. Changes nothing.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown pool or an empty selection. Errors of the
    /// MAAS client. Problems with the machines are listed in [`AdoptionPreview::blockers`].
    pub fn preview_adopt<'a>(
        &'a self,
        file: &'a PoolsDocument,
        options: &'a AdoptOptions,
    ) -> BoxFuture<'a, Result<AdoptionPreview, Error>> {
        Box::pin(async {
            let ctx = &self.context.with_required_search();
            Ok(plan_adoption(ctx, file, options).await?.preview)
        })
    }

    /// Makes deployed machines members of a pool. It never powers, releases or redeploys them, and you can repeat it.
    ///
    /// It requires the API key of the machines' owner, who must be a MAAS administrator.
    ///
    /// # Errors
    /// The errors and blockers of [`preview_adopt`](Self::preview_adopt), before anything is written.
    pub fn adopt<'a>(
        &'a self,
        file: &'a PoolsDocument,
        options: &'a AdoptOptions,
    ) -> BoxFuture<'a, Result<AdoptedMachines, Error>> {
        Box::pin(adopt_machines(&self.context, file, options))
    }

    /// Returns the plan for [`disown`](Self::disown). Changes nothing.
    ///
    /// # Errors
    /// Errors of the MAAS client. Problems with the machines are listed in [`DisownPreview::blockers`].
    pub fn preview_disown<'a>(
        &'a self,
        name: &'a str,
        machines: impl IntoIterator<Item = impl Into<String>>,
    ) -> BoxFuture<'a, Result<DisownPreview, Error>> {
        let machines: Vec<_> = machines.into_iter().map(Into::into).collect();
        Box::pin(async move { preview_disown(&self.context, name, &machines).await })
    }

    /// Removes machines, given by hostname or system ID, from their pools and leaves them running. The next
    /// [`apply`](Self::apply) allocates replacements, unless you lower `size`.
    ///
    /// # Errors
    /// The errors and blockers of [`preview_disown`](Self::preview_disown), before anything is written.
    pub fn disown<'a>(
        &'a self,
        name: &'a str,
        machines: impl IntoIterator<Item = impl Into<String>>,
    ) -> BoxFuture<'a, Result<DisownedMachines, Error>> {
        let machines: Vec<_> = machines.into_iter().map(Into::into).collect();
        Box::pin(async move { disown_machines(&self.context, name, &machines).await })
    }

    /// Lists every allocated or deployed machine with what holds it, according to MAAS alone. Changes nothing.
    ///
    /// # Errors
    /// Errors of [`machine_holders`](crate::machine_holders).
    pub fn machine_holders(&self) -> BoxFuture<'_, Result<crate::MachineHolders, Error>> {
        crate::holders::list_holders(&self.context.maas, Vec::new())
    }

    /// Marks a machine, given by hostname or system ID, for replacement by the next [`apply`](Self::apply). The pools
    /// do not allocate it again for a week, unless you [`readmit`](Self::readmit) it.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the machine is not a member. Errors of the MAAS client.
    pub fn remove<'a>(
        &'a self,
        name: &'a str,
        machine: &'a str,
    ) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(remove_machine(&self.context, name, machine))
    }

    /// Lets the pools allocate a removed or failed machine again, and cancels its pending removal.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the machine does not exist, or the pools have no machines.
    /// Errors of the MAAS client.
    pub fn readmit<'a>(
        &'a self,
        name: &'a str,
        machine: &'a str,
    ) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(readmit_machine(&self.context, name, machine))
    }

    /// Puts machines into maintenance, and returns their hostnames. Select a single machine by hostname or system ID.
    ///
    /// The machines get the MAAS tag `maintenance`, so no pool or cluster allocates, replaces or releases them. Free
    /// machines are also marked broken, so that other MAAS clients cannot allocate them.
    /// For a node of a Cluster API cluster, use [`ClusterApiDriver::begin_maintenance`](crate::ClusterApiDriver::begin_maintenance).
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if no machine matches.
    /// [`Forbidden`](sdk_transport::ErrorKind::Forbidden) without an administrator's API key.
    pub fn begin_maintenance<'a>(
        &'a self,
        machines: &'a MachineSet,
    ) -> BoxFuture<'a, Result<Vec<String>, Error>> {
        Box::pin(begin_maintenance(&self.context, None, machines))
    }

    /// Takes machines out of maintenance, and returns their hostnames.
    ///
    /// # Errors
    /// Errors of [`begin_maintenance`](Self::begin_maintenance).
    pub fn end_maintenance<'a>(
        &'a self,
        machines: &'a MachineSet,
    ) -> BoxFuture<'a, Result<Vec<String>, Error>> {
        Box::pin(end_maintenance(&self.context, None, machines))
    }

    /// Begins or ends maintenance mode for a cluster driver, which can also hold its nodes.
    pub(crate) async fn set_maintenance(
        &self,
        manager: &dyn ClusterManager,
        machines: &MachineSet,
        is_on: bool,
    ) -> Result<Vec<String>, Error> {
        if is_on {
            begin_maintenance(&self.context, Some(manager), machines).await
        } else {
            end_maintenance(&self.context, Some(manager), machines).await
        }
    }

    /// Stops all updates, restarts and repairs of the named pools until they are resumed.
    ///
    /// A run in progress returns its machines to service, and then fails. [`delete`](Self::delete) still works. Pausing
    /// pools without machines requires an administrator's API key.
    ///
    /// # Errors
    /// [`Forbidden`](sdk_transport::ErrorKind::Forbidden) if all machines are locked or belong to another MAAS user.
    /// Errors of the MAAS client.
    pub fn pause<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(pause_pools(&self.context, name))
    }

    /// Resumes paused pools, and retries a rolling update that was suspended because its machines failed.
    ///
    /// # Errors
    /// [`Forbidden`](sdk_transport::ErrorKind::Forbidden) if a machine with the pause annotation is locked or belongs
    /// to another MAAS user. The pools then stay paused. Errors of the MAAS client.
    pub fn resume<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<(), Error>> {
        Box::pin(resume_pools(&self.context, name))
    }

    /// Returns the plan that [`service`](Self::service) would run. Changes nothing.
    ///
    /// # Errors
    /// Errors of [`ServiceTargets::preview_service`].
    pub fn preview_service<'a>(
        &'a self,
        file: &'a PoolsDocument,
        options: &'a ServiceOptions,
    ) -> BoxFuture<'a, Result<ServicePreview, Error>> {
        Box::pin(async move { self.service_targets(file).preview_service(options).await })
    }

    /// Runs a rolling restart or rolling hardware tests on the machines of a document's pools.
    ///
    /// # Errors
    /// Errors of [`ServiceTargets::service`].
    pub fn service(
        &self,
        file: &PoolsDocument,
        options: &ServiceOptions,
    ) -> Operation<ServicedPools> {
        self.service_targets(file).service(options)
    }

    /// Returns the status of a document's pools after running their ready checks, whereas [`status`](Self::status) shows
    /// the last recorded result of those checks.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the pools do not exist, or the error of a failed request.
    pub async fn status_with_checks(&self, file: &PoolsDocument) -> Result<Status, Error> {
        let ctx = &self.context.for_command();
        check_pools_exist(ctx, &file.document.name).await?;
        let status = Box::pin(read_checked_status(ctx, file)).await?;
        Ok(self.explain(status, &file.document.name).await)
    }

    fn explain<'a>(&'a self, status: Status, name: &'a str) -> BoxFuture<'a, Status> {
        let ctx = &self.context;
        Box::pin(crate::status::faults::explain(
            status,
            name,
            Some(&ctx.maas),
            &ctx.policy.timings,
        ))
    }

    /// Lists the unhealthy machines and the next step that [`repair`](Self::repair) would take. Changes nothing.
    ///
    /// # Errors
    /// Errors of [`ServiceTargets::preview_repair`].
    pub fn preview_repair<'a>(
        &'a self,
        file: &'a PoolsDocument,
        options: &'a RepairOptions,
    ) -> BoxFuture<'a, Result<RepairPreview, Error>> {
        Box::pin(async move { self.service_targets(file).preview_repair(options).await })
    }

    /// Repairs the unhealthy machines of a document's pools.
    ///
    /// # Errors
    /// Errors of [`ServiceTargets::repair`].
    pub fn repair(
        &self,
        file: &PoolsDocument,
        options: &RepairOptions,
    ) -> Operation<RepairedMachines> {
        self.service_targets(file).repair(options)
    }

    /// Returns the machines of the pools that contain `hostname`. Without their document, only machines that you name
    /// in [`RepairOptions::machines`] can be repaired.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if no pool has this machine. Errors of the MAAS client.
    pub fn servers_around<'a>(
        &'a self,
        hostname: &'a str,
    ) -> BoxFuture<'a, Result<ServiceTargets, Error>> {
        Box::pin(find_pools_or_cluster_of_machine(&self.context, hostname))
    }

    pub(crate) fn service_targets(&self, file: &PoolsDocument) -> ServiceTargets {
        ServiceTargets::for_pools(&self.context, file)
    }

    pub(crate) fn forward_hooks(
        mut self,
        hooks: &[String],
    ) -> Result<(Self, UnboundedReceiver<HookRequest>, HookReplies), Error> {
        let (requests, replies) = self.hooks_mut().forward_to_channel(hooks)?;
        Ok((self, requests, replies))
    }

    pub(crate) fn assess<'a>(
        &'a self,
        file: &'a PoolsDocument,
    ) -> BoxFuture<'a, Result<Assessment<PoolsPreview>, Error>> {
        assess_apply(&self.context, file)
    }

    fn hooks_mut(&mut self) -> &mut Hooks {
        &mut self.context.hooks
    }
}

/// Returns the machines that `init pools --from-deployed` describes, and warnings about the other selected machines.
#[doc(hidden)]
pub async fn adoptable_machines(
    driver: &PoolDriver,
    options: &AdoptOptions,
) -> Result<(Vec<Machine>, Vec<Problem>), Error> {
    find_adoptable_machines(&driver.context, options).await
}

/// Returns a driver whose calls belong to one command, so that together they search the region at most once.
#[doc(hidden)]
#[must_use]
pub fn for_one_command(driver: &PoolDriver) -> PoolDriver {
    PoolDriver {
        context: driver.context.for_command(),
    }
}
