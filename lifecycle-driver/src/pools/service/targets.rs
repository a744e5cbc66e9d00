//! Whose servers are serviced. Workers of a cluster that others keep are handled like machines of pools, while its manager is held off.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use lifecycle_core::{ClusterSpec, Owner, PoolSpec};
use maas_client::{Client, MachineFilter};
use sdk_transport::Error;
use tokio::sync::mpsc::UnboundedReceiver;

use super::options::{ServiceOptions, ServicePreview, ServicedPools};
use crate::cluster_manager::ClusterManager;
use crate::kubernetes::ApiServer;
use crate::plan::limits::OperationLimits;
use crate::pools::desired::PoolsGoal;
use crate::pools::driver::PoolDriver;
use crate::pools::file::PoolsFile;
use crate::pools::hooks::{Hooks, hook_setters};
use crate::pools::questions::{Answers, Question};
use crate::pools::snapshot::Seen;
use crate::pools::store::annotations::JOINED;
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
pub struct Servers {
    pub(in crate::pools) driver: PoolDriver,
    pub(in crate::pools) whose: Whose,
}

#[derive(Clone, Debug)]
pub(in crate::pools) enum Whose {
    Pools(Box<PoolsFile>),
    Cluster(String, Arc<dyn ClusterManager>),
    /// Pools whose document nobody has named.
    Undescribed(String),
}

impl Servers {
    pub(crate) fn of_pools(driver: &PoolDriver, file: &PoolsFile) -> Self {
        Self {
            driver: driver.clone(),
            whose: Whose::Pools(Box::new(file.clone())),
        }
    }

    pub(in crate::pools) fn undescribed(driver: &PoolDriver, name: String) -> Self {
        Self {
            driver: driver.clone(),
            whose: Whose::Undescribed(name),
        }
    }

    pub(crate) fn of_cluster(
        cluster: &str,
        manager: Arc<dyn ClusterManager>,
        maas: &Client,
        watch: &WatchOptions,
        limits: &OperationLimits,
    ) -> Self {
        let mut driver = PoolDriver::new(maas.clone()).watch(watch.clone());
        driver.limits = limits.clone();
        Self {
            driver,
            whose: Whose::Cluster(cluster.to_owned(), manager),
        }
    }

    /// The same, whose hooks of these names ask questions.
    pub(crate) fn asking(
        self,
        hooks: &[String],
    ) -> Result<(Self, UnboundedReceiver<Question>, Answers), Error> {
        let (driver, questions, answers) = self.driver.asking(hooks)?;
        Ok((Self { driver, ..self }, questions, answers))
    }

    /// The same servers, of which only those are switched off that were agreed to: [`ServicePreview::agreement`] has them.
    #[must_use]
    pub fn agreed(mut self, agreement: &Agreement) -> Self {
        self.driver = self.driver.agreed(agreement);
        self
    }

    fn hooks_mut(&mut self) -> &mut Hooks {
        &mut self.driver.hooks
    }

    hook_setters! {
        /// Calls this before a server is taken out of service: see [`PoolDriver::before_service`].
        before_service: BeforeService;

        /// Calls this once a server is in service again: see [`PoolDriver::after_service`].
        after_service: AfterService;

        /// Calls this to have a system shut down that MAAS cannot ask: see [`PoolDriver::shut_down`].
        shut_down: ShutDown;
    }

    /// What [`Servers::service`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if there is no such cluster; those of the clients. What stands in the way is in
    /// [`ServicePreview::blockers`].
    pub fn preview_service<'a>(
        &'a self,
        options: &'a ServiceOptions,
    ) -> BoxFuture<'a, Result<ServicePreview, Error>> {
        Box::pin(async move {
            let goal = self.goal().await?;
            Ok(self.driver.work_for(&goal, options).await?.preview)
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
        Operation::start(self.driver.clock.clone(), |report| async move {
            let goal = servers.goal().await?;
            let driver = &servers.driver;
            driver.carry_out_service(&goal, &options, &report).await
        })
    }

    pub(in crate::pools) async fn goal(&self) -> Result<PoolsGoal, Error> {
        let (cluster, manager) = match &self.whose {
            Whose::Pools(file) => {
                return PoolsGoal::described(&*self.driver.as_in_region(file).await?);
            }
            Whose::Cluster(cluster, manager) => (cluster, manager),
            Whose::Undescribed(name) => {
                let seen = Seen::look(&self.driver, name, None).await?.or_foreign();
                return Ok(PoolsGoal::without_document(seen.empty_pools()));
            }
        };
        let seen = manager.workers(cluster).await?;
        let kubeconfig = manager.kubeconfig(cluster).await?;
        let mut spec = ClusterSpec::new(&**cluster);
        for (name, drain_deadline_s) in seen.pools {
            let mut pool = PoolSpec::worker(name, 0);
            pool.drain_deadline_s = drain_deadline_s;
            spec.workers.push(pool);
        }
        Ok(PoolsGoal {
            kubernetes: Some(ApiServer::from_kubeconfig_text(
                cluster,
                kubeconfig.expose(),
            )?),
            manager: Some(manager.clone()),
            ..PoolsGoal::without_document(spec)
        })
    }
}

impl PoolDriver {
    /// The workers of a cluster, as machines of its pools.
    pub(super) async fn look_at_cluster(
        &self,
        cluster: &str,
        manager: &dyn ClusterManager,
    ) -> Result<Seen, Error> {
        let mut seen = Seen::empty(self, cluster);
        let mut found = manager.workers(cluster).await?;
        let ids = found.workers.iter().map(|worker| worker.system_id.clone());
        let mut machines = match ids.collect::<Vec<_>>() {
            ids if ids.is_empty() => Vec::new(),
            ids => self.machines(&MachineFilter::new().system_id(ids)).await?,
        };
        let is_known = |system_id: &str| machines.iter().any(|it| it.system_id == system_id);
        found.workers.retain(|worker| is_known(&worker.system_id));
        for worker in found.workers.iter().filter(|worker| !worker.is_stranded) {
            let is_it = |it: &maas_client::Machine| it.system_id == worker.system_id;
            let Some(place) = machines.iter().position(is_it) else {
                continue;
            };
            let mut machine = machines.swap_remove(place);
            let notes = &mut machine.workload_annotations;
            notes.insert(JOINED.to_owned(), seen.at_ms.to_string());
            let owner = Owner {
                cluster: cluster.to_owned(),
                pool: Some(worker.pool.clone()),
                node: Some(machine.hostname.clone()),
            };
            seen.take(machine, Some(owner));
        }
        seen.cluster = found;
        Ok(seen)
    }
}
