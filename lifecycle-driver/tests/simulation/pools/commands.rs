//! The commands of our users. Each runs the real driver in its own process.

use std::sync::Arc;

use futures_util::FutureExt;
use lifecycle_core::{MachineSet, Pct};
use lifecycle_driver::pools::{AdoptOptions, PoolDriver, PoolsFile, RepairOptions, ServiceOptions};
use lifecycle_driver::{ObservedNode, Operation, SavedPlan, WatchOptions};
use sdk_transport::{Error, ErrorKind};

use super::checker::run::{Expectation, ReviewedPlan, Run};
use super::document::{Document, NAME};
use super::faults::TEST_SCRIPT;
use super::hosts::{Host, Hosts};
use super::lab::Lab;
use super::steps::{Command, Purpose, Service};
use crate::history::{flow_style, name_of};
use crate::network::{Connection, client_clock};
use crate::processes::{COMMAND_TIMEOUT, MINUTE, Processes, finish, log_result};

pub(super) struct Users {
    lab: Arc<Lab>,
    pub(super) processes: Processes,
}

impl Users {
    pub(super) fn new(lab: Arc<Lab>) -> Self {
        Self {
            processes: Processes::new(lab.trace.clone(), lab.network.clone(), lab.clone()),
            lab,
        }
    }

    pub(super) async fn start(&mut self, command: Command) {
        self.lab.trace.came_up(&name_of(&command));
        let is_watch = matches!(command, Command::Watch | Command::WatchRepairs);
        let run =
            |connection| Session::start(self.lab.clone(), connection, command).map(Session::run);
        self.processes.spawn(is_watch, run).await;
    }

    /// Runs a command while no other one is running. Returns `None` if it had no target, or crashed.
    pub(super) async fn run(&mut self, command: Command) -> Option<Result<(), Error>> {
        self.start(command).await;
        self.processes.result().await
    }
}

/// Returns the machine that a command names: `Some(None)` if it names none, and `None` if no machine fits.
fn select_target(hosts: &Hosts, command: Command) -> Option<Option<Host>> {
    use Command::*;
    let host = match command {
        Remove(index) | Disown(index) | RepairMachine(index) | RepairHostname(index) => {
            hosts.pick(index, |it| it.pool().is_some())
        }
        Readmit(index) => hosts.pick(index, |it| {
            it.has_annotation("removed") || it.tenure > 0 && !it.is_member()
        }),
        Adopt(index) => hosts.pick(index, |it| {
            it.is_ours() && it.has_status(&["Deployed"]) && it.pool().is_none()
        }),
        // Two of three cases concern a member.
        BeginMaintenance(index) => hosts.pick(index, |it| it.is_member() == (index % 3 != 0)),
        EndMaintenance(index) => hosts.pick(index, Host::is_in_maintenance),
        _ => return Some(None),
    };
    host.map(Some)
}

/// One command in its process. The checker learns of its end even if the process is killed.
struct Session {
    lab: Arc<Lab>,
    process: usize,
    command: Command,
    driver: PoolDriver,
    document: Arc<Document>,
    file: PoolsFile,
    hostname: String,
    saved_plan: Option<(Purpose, SavedPlan)>,
}

impl Drop for Session {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            self.lab.checker().end_run(self.process, None);
        }
    }
}

impl Session {
    fn start(lab: Arc<Lab>, connection: Arc<Connection>, command: Command) -> Option<Self> {
        let process = connection.process;
        let mut checker = lab.checker();
        let target = select_target(&checker.hosts, command)?;
        let plan = match command {
            Command::RunSavedPlan => Some(checker.saved_plans.len().checked_sub(1)?),
            _ => None,
        };
        let saved = plan.map(|index| &checker.saved_plans[index]);
        let document = saved.map_or_else(|| checker.document(), |it| it.document.clone());
        let saved_plan = saved.map(|it| (it.purpose, it.agreement.clone()));
        let hostname = target.as_ref().map_or("", Host::name).to_owned();
        lab.trace.log(format_args!(
            "#{process} starts {} {hostname}",
            flow_style(&command)
        ));
        let effective = match saved_plan {
            Some((Purpose::Apply, _)) => Command::Apply,
            Some((Purpose::Service, _)) => Command::Service(Service::default()),
            Some((Purpose::Delete, _)) => Command::Delete,
            None => command,
        };
        let mut run = Run::new(effective, name_of(&command), document.clone());
        run.target = target.map(|it| it.id().to_owned());
        run.saved_plan = plan;
        run.has_hooks = lab.hook_time.is_some();
        checker.start_run(process, run, lab.faults.lock().unwrap().any());
        drop(checker);
        Some(Self {
            driver: new_driver(&lab, connection),
            file: lab.parse(&document),
            lab,
            process,
            command,
            document,
            hostname,
            saved_plan,
        })
    }

    async fn run(self) -> Result<(), Error> {
        let result = self.execute().await;
        log_result(&self.lab.trace, self.process, &result);
        self.lab.checker().end_run(self.process, Some(&result));
        result
    }

    async fn finish<T>(&self, operation: Operation<T>) -> Result<(), Error> {
        finish(&self.lab.trace, self.process, operation).await
    }

    async fn execute(&self) -> Result<(), Error> {
        let Self {
            driver,
            file,
            hostname,
            ..
        } = self;
        let machine = MachineSet::Machine(hostname.clone());
        let requested = RepairOptions::new().machines([hostname]);
        match self.command {
            Command::Apply => self.plan_and_run(Purpose::Apply, Service::default()).await,
            Command::Service(service) => self.plan_and_run(Purpose::Service, service).await,
            Command::Delete => self.plan_and_run(Purpose::Delete, Service::default()).await,
            Command::DeleteByName => self.finish(driver.delete(NAME)).await,
            Command::ApplyWithMaxLost(limit) => {
                self.finish(driver.clone().max_lost(Pct::Count(limit)).apply(file))
                    .await
            }
            Command::ApplyIgnoringWindows => {
                self.finish(driver.clone().ignore_windows(true).apply(file))
                    .await
            }
            Command::Watch => {
                self.finish(driver.reconcile(self.lab.document_path()))
                    .await
            }
            Command::SavePlan(purpose) => self.save_plan(purpose).await,
            Command::RunSavedPlan => {
                let (purpose, agreement) = self.saved_plan.as_ref().unwrap();
                self.run_for(
                    *purpose,
                    &driver.clone().plan(agreement),
                    Service::default(),
                )
                .await
            }
            Command::Scale(size) => driver.scale(NAME, Some("web"), size).await.map(drop),
            Command::Remove(_) => driver.remove(NAME, hostname).await,
            Command::Readmit(_) => driver.readmit(NAME, hostname).await,
            Command::Adopt(_) => {
                let pool = self.document.pools().next().unwrap().name();
                let options = AdoptOptions::new()
                    .pool(pool)
                    .machines([hostname])
                    .allow_replacement(true);
                driver.adopt(file, &options).await.map(drop)
            }
            Command::Disown(_) => driver.disown(NAME, [hostname]).await.map(drop),
            Command::Repair => {
                self.finish(driver.repair(file, &RepairOptions::new()))
                    .await
            }
            Command::RepairMachine(_) => self.finish(driver.repair(file, &requested)).await,
            Command::RepairHostname(_) => {
                self.finish(driver.servers_around(hostname).await?.repair(&requested))
                    .await
            }
            Command::WatchRepairs => {
                self.finish(driver.repair(file, &RepairOptions::new().watch(true)))
                    .await
            }
            Command::Pause => driver.pause(NAME).await,
            Command::Resume => driver.resume(NAME).await,
            Command::BeginMaintenance(_) => driver.begin_maintenance(&machine).await.map(drop),
            Command::EndMaintenance(_) => driver.end_maintenance(&machine).await.map(drop),
            Command::Describe => self.describe().await,
            Command::Inspect => self.inspect().await,
        }
    }

    fn service_options(&self, service: Service) -> ServiceOptions {
        let mut options = ServiceOptions::new().allow_power_cut(true);
        options.max_parallel = service.max_parallel;
        options
            .tests
            .extend(service.test.then(|| TEST_SCRIPT.to_owned()));
        let pool = service
            .pool
            .and_then(|index| self.document.pools().nth(index));
        options.pools.extend(pool.map(|it| it.name().to_owned()));
        options
    }

    /// Returns what a plan allows, or `None` if it is blocked, and its text.
    async fn plan(
        &self,
        purpose: Purpose,
        service: Service,
    ) -> Result<(Option<SavedPlan>, String), Error> {
        let Self { driver, file, .. } = self;
        let (text, is_feasible, agreement) = match purpose {
            Purpose::Apply => {
                let plan = driver.preview(file).await?;
                (plan.to_string(), plan.feasible, plan.agreement)
            }
            Purpose::Service => {
                let plan = driver
                    .preview_service(file, &self.service_options(service))
                    .await?;
                (plan.to_string(), plan.feasible(), plan.agreement)
            }
            Purpose::Delete => {
                let plan = driver.preview_delete(NAME, Some(file)).await?;
                (plan.to_string(), plan.blockers.is_empty(), plan.agreement)
            }
        };
        self.lab
            .trace
            .log(format_args!("#{} plans: {text}", self.process));
        Ok((agreement.filter(|_| is_feasible), text))
    }

    async fn run_for(
        &self,
        purpose: Purpose,
        driver: &PoolDriver,
        service: Service,
    ) -> Result<(), Error> {
        match purpose {
            Purpose::Apply => self.finish(driver.apply(&self.file)).await,
            Purpose::Service => {
                self.finish(driver.service(&self.file, &self.service_options(service)))
                    .await
            }
            Purpose::Delete => self.finish(driver.destroy(&self.file)).await,
        }
    }

    /// Runs a command. While nothing interferes, it gets the plan first, which the checker compares with the run.
    async fn plan_and_run(&self, purpose: Purpose, service: Service) -> Result<(), Error> {
        let is_undisturbed = self.lab.checker().is_undisturbed(self.process);
        if is_undisturbed && let Ok((agreement, text)) = self.plan(purpose, service).await {
            let mut checker = self.lab.checker();
            let expectation = Expectation::new(agreement, text, &checker.hosts);
            checker.expect(self.process, expectation);
        }
        self.run_for(purpose, &self.driver, service).await
    }

    async fn save_plan(&self, purpose: Purpose) -> Result<(), Error> {
        let (agreement, _) = self.plan(purpose, Service::default()).await?;
        let agreement =
            agreement.ok_or_else(|| Error::new(ErrorKind::Refused, "the plan is blocked"))?;
        let mut checker = self.lab.checker();
        let plan = ReviewedPlan::new(purpose, agreement, self.document.clone(), &checker.hosts);
        checker.saved_plans.push(plan);
        Ok(())
    }

    async fn describe(&self) -> Result<(), Error> {
        let described = self.driver.describe(NAME).await?;
        let current = self.driver.preview(&self.file).await?;
        let has_user_data = described.pools.iter().any(|pool| pool.user_data.is_some());
        if current.feasible
            && current.steps.is_empty()
            && current.warnings.is_empty()
            && !has_user_data
        {
            let plan = self.driver.preview(&described.into()).await?;
            self.lab.checker().check_described_plan(self.process, &plan);
        }
        Ok(())
    }

    /// The checker verifies that these commands send no write.
    async fn inspect(&self) -> Result<(), Error> {
        let Self { driver, file, .. } = self;
        driver.check(file).await;
        driver.list().await?;
        driver.machine_holders().await?;
        driver.preview_repair(file, &RepairOptions::new()).await?;
        driver.check_name(NAME).await?;
        driver.get(NAME).await?;
        driver.status_with_checks(file).await?;
        let names = Vec::from_iter(
            driver
                .status(NAME)
                .await?
                .nodes
                .into_iter()
                .map(|it| it.name),
        );
        driver.preview_disown(NAME, &names).await?;
        tokio::time::timeout(MINUTE, self.finish(driver.follow(NAME)))
            .await
            .ok();
        driver
            .preview_adopt(file, &AdoptOptions::new().pool("web").machines(names))
            .await
            .map(drop)
    }
}

fn new_driver(lab: &Arc<Lab>, connection: Arc<Connection>) -> PoolDriver {
    let process = connection.process;
    let maas = maas_client::Client::builder(lab.testbed.maas_url())
        .api_key(lab.testbed.maas_api_key().parse().unwrap())
        .clock(client_clock(lab.testbed.clock()))
        .shared_transport(connection);
    let driver = PoolDriver::new(maas.build().unwrap());
    let driver = driver.watch(
        WatchOptions::new()
            .interval(MINUTE)
            .timeout(COMMAND_TIMEOUT),
    );
    let Some(hook_time) = lab.hook_time else {
        return driver;
    };
    let slow_hook = || {
        let lab = lab.clone();
        move |_: ObservedNode| {
            let fails = std::mem::take(&mut lab.faults.lock().unwrap().fails_next_hook);
            tokio::time::sleep(hook_time).map(move |()| match fails {
                true => Err(Error::new(ErrorKind::Internal, "the hook failed")),
                false => Ok(()),
            })
        }
    };
    let (checked, stopped) = (lab.clone(), lab.clone());
    driver
        .before_release(slow_hook())
        .after_deploy(slow_hook())
        .before_service(slow_hook())
        .after_service(slow_hook())
        .is_ready(move |node| {
            std::future::ready(Ok(checked.checker().hosts.get(&node.uid).is_serving()))
        })
        .shut_down(move |node| {
            stopped.shut_down(process, &node.uid);
            std::future::ready(Ok(()))
        })
}
