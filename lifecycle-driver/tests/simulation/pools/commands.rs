//! The commands of our users. Each runs the real driver in its own process.

use std::sync::Arc;

use lifecycle_core::{MachineSet, Pct, Verb};
use lifecycle_driver::pools::{
    AdoptOptions, PoolDriver, PoolsDocument, RepairOptions, ServiceOptions,
};
use lifecycle_driver::{Operation, SavedPlan, WatchOptions};
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use super::checker::run::{Disturbance, Expectation, ReviewedPlan, Run};
use super::document::{Document, NAME};
use super::faults::TEST_SCRIPT;
use super::hooks::with_hooks;
use super::host::Host;
use super::hosts::Hosts;
use super::lab::Lab;
use super::neighbours;
use super::steps::{Command, Purpose, Service};
use crate::history::{flow_style, name_of};
use crate::network::{Connection, maas_client};
use crate::other_region::OtherRegion;
use crate::processes::{COMMAND_TIMEOUT, MINUTE, Processes, finish_in_time, log_result};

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
        if matches!(
            command,
            Command::RunSavedPlanElsewhere | Command::DeleteElsewhere
        ) {
            self.lab.other_region.start(&self.lab.testbed).await;
        }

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
        Service(self::Service {
            machine: Some(index),
            ..
        })
        | Remove(index)
        | Disown(index)
        | RepairMachine(index)
        | RepairHostname(index) => hosts.pick(index, |it| it.pool().is_some()),
        Readmit(index) => hosts.pick(index, |it| {
            it.has_annotation("removed") || it.tenure > 0 && !it.is_member()
        }),
        Adopt(index) => hosts.pick(index, |it| {
            it.is_unmanaged() && it.has_status(&["Deployed"])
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
    connection: Arc<Connection>,
    driver: PoolDriver,
    document: Arc<Document>,
    file: PoolsDocument,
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
        let last_plan = checker.saved_plans.len().checked_sub(1);
        let plan = match command {
            Command::RunSavedPlan | Command::RunSavedPlanElsewhere => Some(last_plan?),
            Command::RunOutdatedPlan => Some(last_plan.filter(|index| {
                let saved = &checker.saved_plans[*index];
                saved.purpose == Purpose::Apply
                    && saved
                        .document
                        .has_other_pools(&checker.document(), |pool| pool["repair"] = Value::Null)
            })?),
            _ => None,
        };
        let saved = plan.map(|index| &checker.saved_plans[index]);
        let reviewed = saved.filter(|_| command != Command::RunOutdatedPlan);
        let document = reviewed.map_or_else(|| checker.document(), |it| it.document.clone());
        let saved_plan = saved.map(|it| (it.purpose, it.agreement.clone()));

        let hostname = target.as_ref().map_or("", Host::name).to_owned();
        lab.trace.log(format_args!(
            "#{process} starts {} {hostname}",
            flow_style(&command)
        ));

        let effective = match saved_plan
            .as_ref()
            .filter(|_| command == Command::RunSavedPlan)
        {
            Some((Purpose::Apply, _)) => Command::Apply,
            Some((Purpose::Service, _)) => Command::Service(Service::default()),
            Some((Purpose::Delete, _)) => Command::Delete,
            None => command,
        };
        let mut run = Run::new(effective, name_of(&command), document.clone());
        run.target = target.map(|it| it.id().to_owned());
        run.saved_plan = plan;
        // A saved plan must remember the consent by itself.
        let passed = if plan.is_some() {
            Vec::new()
        } else {
            checker.allowed.clone()
        };
        run.allowed
            .clone_from(saved.map_or(&passed, |it| &it.allowed));
        run.has_hooks = lab.hook_time.is_some();
        let is_elsewhere = run.is_elsewhere();
        if neighbours::is_palette_busy(&lab) {
            run.disturbances.insert(Disturbance::Command);
        }
        if lab.faults.lock().unwrap().hook.is_some() {
            run.disturbances.insert(Disturbance::Hook);
        }
        checker.start_run(process, run, lab.faults.lock().unwrap().any());
        drop(checker);

        let url = if is_elsewhere {
            OtherRegion::url(&lab.testbed)
        } else {
            lab.testbed.maas_url()
        };
        Some(Self {
            driver: new_driver(&lab, &connection, url).allow(passed),
            connection,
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
        finish_in_time(&self.lab.trace, &self.connection, operation)
            .await
            .map(drop)
    }

    async fn apply(&self, driver: &PoolDriver) -> Result<(), Error> {
        let operation = driver.apply(&self.file);
        let applied = finish_in_time(&self.lab.trace, &self.connection, operation).await?;
        self.lab
            .checker()
            .record_report(self.process, applied.to_string());
        Ok(())
    }

    async fn execute(&self) -> Result<(), Error> {
        let Self {
            driver,
            file,
            hostname,
            ..
        } = self;
        if !matches!(
            self.command,
            Command::Apply | Command::Service(_) | Command::Delete | Command::Describe
        ) && let Some(result) = self.run_forgery().await
        {
            return result;
        }

        let machine = MachineSet::Machine(hostname.clone());
        let requested = RepairOptions::new()
            .machines([hostname])
            .allow_power_cut(true);
        match self.command {
            Command::Apply => self.plan_and_run(Purpose::Apply, Service::default()).await,
            Command::Service(service) => self.plan_and_run(Purpose::Service, service).await,
            Command::Delete => self.plan_and_run(Purpose::Delete, Service::default()).await,
            Command::DeleteByName => self.finish(driver.delete(NAME)).await,
            Command::ApplyWithMaxLost(limit) => {
                self.apply(&driver.clone().max_lost(Pct::Count(limit)))
                    .await
            }
            Command::ApplyIgnoringWindows => self.apply(&driver.clone().ignore_windows(true)).await,
            Command::Watch => {
                self.finish(driver.reconcile(self.lab.document_path()))
                    .await
            }
            Command::SavePlan(purpose) => self.save_plan(purpose).await,
            Command::Borrow(count) => neighbours::borrow(&self.lab, &self.connection, count).await,
            Command::ApplyCluster => neighbours::apply_cluster(&self.lab, &self.connection).await,
            Command::DeleteCluster => neighbours::delete_cluster(&self.lab, &self.connection).await,
            Command::DeleteElsewhere => self.finish(driver.destroy(file)).await,
            Command::RunSavedPlan | Command::RunOutdatedPlan | Command::RunSavedPlanElsewhere => {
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
        options.pools = pool.map(|it| vec![it.name().to_owned()]);
        options.machines = service.machine.map(|_| vec![self.hostname.clone()]);
        options
    }

    async fn plan(&self, purpose: Purpose, service: Service) -> Result<Expectation, Error> {
        let Self { driver, file, .. } = self;
        let mut allocations = Vec::new();
        let mut releases = Vec::new();
        let (text, is_feasible, agreement) = match purpose {
            Purpose::Apply => {
                let plan = driver.preview(file).await?;
                self.lab
                    .checker()
                    .check_plan_shows_remaining_work(self.process, &plan);
                for action in plan.plan.steps.iter().flat_map(|it| &it.actions) {
                    match &action.verb {
                        Verb::Allocate { system_id, .. } => allocations.push(system_id.clone()),
                        Verb::Release { system_id, .. } => releases.push(system_id.clone()),
                        _ => {}
                    }
                }
                (
                    with_codes(&plan, &plan.warnings),
                    plan.feasible,
                    plan.agreement,
                )
            }
            Purpose::Service => {
                let plan = driver
                    .preview_service(file, &self.service_options(service))
                    .await?;
                (
                    with_codes(&plan, &plan.warnings),
                    plan.feasible(),
                    plan.agreement,
                )
            }
            Purpose::Delete => {
                let plan = driver.preview_delete(NAME, Some(file)).await?;
                (plan.to_string(), plan.blockers.is_empty(), plan.agreement)
            }
        };

        self.lab
            .trace
            .log(format_args!("#{} plans: {text}", self.process));
        let hosts = &self.lab.checker().hosts;
        Ok(Expectation {
            nodes: hosts.cluster.nodes.clone(),
            agreement: agreement.filter(|_| is_feasible),
            members: hosts.members().cloned().collect(),
            allocations,
            releases,
            text,
        })
    }

    /// Performs the forgery of this command, if the history has one. `<machine0>` and `<node0>` name the first member.
    async fn run_forgery(&self) -> Option<Result<(), Error>> {
        let forgery = self.lab.forgery.lock().unwrap().clone();
        let forgery = forgery.filter(|it| it.command == self.command)?;

        let mut hosts = self.lab.checker().hosts.all.clone();
        hosts.sort_by_key(|it| (!it.is_member(), it.machine.owner.is_none()));
        let placeholders = hosts.iter().enumerate().flat_map(|(index, host)| {
            [
                (format!("machine{index}"), host.id().to_owned()),
                (format!("node{index}"), host.node_name.clone()),
            ]
        });
        Some(
            forgery
                .perform(
                    &self.lab.testbed,
                    &self.connection,
                    placeholders.collect(),
                    |id| self.lab.shut_down(self.process, id),
                )
                .await,
        )
    }

    async fn run_for(
        &self,
        purpose: Purpose,
        driver: &PoolDriver,
        service: Service,
    ) -> Result<(), Error> {
        match purpose {
            Purpose::Apply => self.apply(driver).await,
            Purpose::Service => {
                self.finish(driver.service(&self.file, &self.service_options(service)))
                    .await
            }
            Purpose::Delete => self.finish(driver.destroy(&self.file)).await,
        }
    }

    /// Runs a command. While nothing interferes, it gets the plan first, which the checker compares with the run.
    async fn plan_and_run(&self, purpose: Purpose, service: Service) -> Result<(), Error> {
        let is_predictable = self.lab.checker().has_no_outside_failure(self.process);
        if is_predictable && let Ok(expectation) = self.plan(purpose, service).await {
            self.lab.checker().expect(self.process, expectation);
        }

        match self.run_forgery().await {
            Some(result) => result,
            None => self.run_for(purpose, &self.driver, service).await,
        }
    }

    async fn save_plan(&self, purpose: Purpose) -> Result<(), Error> {
        let agreement = self.plan(purpose, Service::default()).await?.agreement;
        let agreement =
            agreement.ok_or_else(|| Error::new(ErrorKind::Refused, "the plan is blocked"))?;
        let mut checker = self.lab.checker();
        let plan = ReviewedPlan::new(
            purpose,
            agreement,
            &checker.runs[&self.process],
            &checker.hosts,
        );
        checker.saved_plans.push(plan);
        Ok(())
    }

    async fn describe(&self) -> Result<(), Error> {
        let mut described = self.driver.describe(NAME).await?;
        if self.run_forgery().await.is_some() {
            described.pools[0].size += 1;
        }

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

fn new_driver(lab: &Arc<Lab>, connection: &Arc<Connection>, url: String) -> PoolDriver {
    let process = connection.process;
    let driver = PoolDriver::new(maas_client(&lab.testbed, url, connection.clone()));
    let driver = driver.watch(
        WatchOptions::new()
            .interval(MINUTE)
            .timeout(connection.timeout_or(COMMAND_TIMEOUT)),
    );
    with_hooks(driver, lab, process)
}

/// Returns a plan's text, and the codes of the warnings that it shows. The text omits those that are errors' codes.
fn with_codes(plan: &impl ToString, warnings: &[lifecycle_driver::Problem]) -> String {
    let text = plan.to_string();
    let shown = warnings.iter().filter(|it| text.contains(&it.message));
    format!("{text}\n{:?}", Vec::from_iter(shown.map(|it| &it.code)))
}
