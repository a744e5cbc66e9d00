//! The commands of our users. Each runs the real driver in its own process.

use std::fmt::Display;
use std::sync::Arc;

use lifecycle_core::Pct;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument};
use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use lifecycle_driver::{
    ApplyOptions, ClusterPreview, Created, Driver, Operation, ReplaceOptions, SavedPlan,
    WatchOptions,
};
use sdk_transport::{Error, ErrorKind};
use serde_json::Value;

use super::checker::run::{ReviewedPlan, Run};
use super::documents::{Subject, parse_cluster, parse_gateway};
use super::lab::Lab;
use super::steps::{Access, Apply, Command};
use crate::history::{flow_style, name_of};
use crate::network::{Connection, maas_client_with_key, palette_client};
use crate::other_region::OtherRegion;
use crate::processes::{
    COMMAND_TIMEOUT, MINUTE, Processes, finish_in_time, log_result, time_for_pauses,
};
use lifecycle_driver::Risk;

const CLUSTER: &str = Subject::Cluster.name();
const GATEWAY: &str = Subject::Gateway.name();

pub(super) struct Users {
    lab: Arc<Lab>,
    pub(super) processes: Processes,
    pub(super) access: Access,
}

impl Users {
    pub(super) fn new(lab: Arc<Lab>) -> Self {
        Self {
            processes: Processes::new(lab.trace.clone(), lab.network.clone(), lab.clone()),
            lab,
            access: Access::Full,
        }
    }

    pub(super) async fn start(&mut self, command: Command) {
        self.lab.trace.came_up(&name_of(&command));
        // The user has read the files before waiting for a free process.
        let [cluster, gateway] =
            [Subject::Cluster, Subject::Gateway].map(|it| self.lab.document(it));
        let documents = [cluster, gateway, self.lab.profile.lock().unwrap().clone()];
        let access = if matches!(command, Command::Elsewhere(_)) {
            Access::Full
        } else {
            self.access
        };
        let run = |connection| {
            Session::start(self.lab.clone(), connection, command, access, documents)
                .map(Session::run)
        };
        self.processes.spawn(false, run).await;
    }

    /// Runs a command alone in another region. A cluster without machines belongs to no region, so it must be running.
    pub(super) async fn run_elsewhere(&mut self, command: Command) {
        self.processes.result().await;
        self.lab.other_region.start(&self.lab.testbed).await;
        let cluster = self.lab.checker().cluster(Subject::Cluster);
        if cluster.is_some_and(|it| it.state == "Running") {
            self.run(command).await;
        }
    }

    /// Runs a command, and waits for all commands. Returns the last result, or `None` after a crash.
    pub(super) async fn run(&mut self, command: Command) -> Option<Result<(), Error>> {
        self.start(command).await;
        self.processes.result().await
    }
}

/// One command in its process. The checker learns of its end even if the process is killed.
pub(super) struct Session {
    pub(super) lab: Arc<Lab>,
    pub(super) process: usize,
    connection: Arc<Connection>,
    /// For a saved plan, the command that it is for.
    command: Command,
    pub(super) driver: Driver,
    palette: palette_client::Client,
    /// Those of the cluster, the gateway and the profile.
    pub(super) documents: [Value; 3],
    cluster: ClusterDocument,
    gateway: GatewayDocument,
}

impl Drop for Session {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            self.lab.checker().end_run(self.process, None);
        }
    }
}

impl Session {
    fn start(
        lab: Arc<Lab>,
        connection: Arc<Connection>,
        step: Command,
        access: Access,
        documents: [Value; 3],
    ) -> Option<Self> {
        let process = connection.process;
        let plan = match step {
            Command::RunSavedPlan => Some(lab.checker().saved_plan.clone()?),
            _ => None,
        };
        lab.trace
            .log(format_args!("#{process} starts {}", flow_style(&step)));

        let (command, documents) = match (step, &plan) {
            (Command::Elsewhere(remote), _) => (remote.command(), documents),
            (_, Some(plan)) => (plan.command, plan.documents.clone()),
            _ => (step, documents),
        };
        let is_elsewhere = matches!(step, Command::Elsewhere(_));
        let url = if is_elsewhere {
            OtherRegion::url(&lab.testbed)
        } else {
            lab.testbed.maas_url()
        };
        let key = match access {
            Access::OrdinaryUser => testbed::maas::USER1_KEY,
            _ => testbed::maas::ADMIN_KEY,
        };
        let maas = maas_client_with_key(&lab.testbed, url, key, connection.clone());
        let palette = palette_client(&lab.testbed, connection.clone());
        let driver = match access {
            Access::PaletteOnly => Driver::from_palette(palette.clone()),
            _ => Driver::new(maas, palette.clone()),
        };
        let mut driver =
            driver
                .without_maas(access == Access::WithoutMaas)
                .prune(
                    command == Command::SavePruningPlan
                        || matches!(command, Command::Apply(apply) if apply.prune),
                )
                .gateway_manifest(lab.folder.path().join("gateway-manifest.yaml"))
                .fail_fast(connection.process.is_multiple_of(3))
                .show_secrets(connection.process.is_multiple_of(2))
                .account_credentials(lab.testbed.maas_url(), lab.testbed.maas_api_key())
                .watch(WatchOptions::new().interval(2 * MINUTE).timeout(
                    connection.timeout_or(COMMAND_TIMEOUT + time_for_pauses(&documents[0])),
                ));
        if !lab.testbed.palette().rules().applies_manifests {
            let kubeconfig = crate::bootstrap_cluster::write_kubeconfig(
                lab.folder.path(),
                Lab::BOOTSTRAP_URL,
                &["kind"],
            );
            driver = driver.bootstrap_kubeconfig(kubeconfig);
        }
        if let Some(plan) = &plan {
            driver = driver.plan(&plan.agreement);
        }
        if let Command::Apply(Apply {
            max_lost: Some(limit),
            ..
        }) = command
        {
            driver = driver.max_lost(Pct::Count(limit));
        }

        let mut run = Run::new(
            command,
            name_of(&step),
            documents.clone(),
            plan.map(|it| it.agreement),
        );
        run.is_elsewhere = is_elsewhere;
        run.access = access;
        lab.checker().start_run(process, run);
        Some(Self {
            cluster: parse_cluster(&documents[0]).unwrap(),
            gateway: parse_gateway(&documents[1]).unwrap(),
            lab,
            process,
            connection,
            command,
            driver,
            palette,
            documents,
        })
    }

    async fn run(self) -> Result<(), Error> {
        let result = self.execute().await;
        log_result(&self.lab.trace, self.process, &result);
        let warnings = self.connection.warnings.lock().unwrap().clone();
        self.lab.checker().check_warnings(self.process, &warnings);
        self.lab.checker().end_run(self.process, Some(&result));
        result
    }

    /// Runs an operation, or the forgery of this command.
    pub(super) async fn finish<T>(
        &self,
        start: impl FnOnce() -> Operation<T>,
    ) -> Result<(), Error> {
        match self.run_forgery().await {
            Some(result) => result,
            None => finish_in_time(&self.lab.trace, &self.connection, start())
                .await
                .map(drop),
        }
    }

    /// Like `finish`, for an operation whose success says that no work remains for the cluster or gateway `name`.
    async fn finish_work<T: Display>(
        &self,
        name: &str,
        start: impl FnOnce() -> Operation<T>,
    ) -> Result<(), Error> {
        let text = match self.run_forgery().await {
            Some(result) => result.map(|()| String::new())?,
            None => finish_in_time(&self.lab.trace, &self.connection, start())
                .await?
                .to_string(),
        };
        self.lab
            .trace
            .log(format_args!("#{} reports: {text}", self.process));
        self.lab.checker().check_success(self.process, name, &text);
        Ok(())
    }

    /// Waits a minute for the work of other commands on the cluster or gateway `name`.
    async fn follow(&self, name: &str, start: impl FnOnce() -> Operation<()>) {
        if let Ok(Ok(())) = tokio::time::timeout(MINUTE, self.finish(start)).await {
            self.lab.checker().check_success(self.process, name, "");
        }
    }

    /// Gets a plan, and lets the checker compare it with the work that remains.
    async fn plan(
        &self,
        preview: impl Future<Output = Result<ClusterPreview, Error>>,
    ) -> Result<ClusterPreview, Error> {
        let plan = preview.await?;
        self.lab
            .checker()
            .check_plan_shows_remaining_work(self.process, &plan);
        Ok(plan)
    }

    async fn replace(&self, options: ReplaceOptions) -> Result<(), Error> {
        let unfinished = || self.lab.unfinished_exclusions.lock().unwrap();
        if options.keep_out.is_some() && self.command != Command::ResumeReplacement {
            unfinished().push(options.clone());
        }
        if let Ok(plan) = self.driver.preview_replace(CLUSTER, &options).await {
            self.lab
                .checker()
                .record_replacement(self.process, &options, plan);
        }

        let driver = &self.driver;
        self.finish(|| driver.replace(CLUSTER, &options)).await?;
        unfinished().retain(|it| *it != options);
        Ok(())
    }

    async fn run_forgery(&self) -> Option<Result<(), Error>> {
        let forgery = self.lab.forgery.lock().unwrap().clone();
        let forgery = forgery.filter(|it| it.command == self.command)?;
        Some(
            forgery
                .perform(
                    &self.lab.testbed,
                    &self.connection,
                    self.lab.placeholders(),
                    |id| self.lab.shut_down(self.process, id),
                )
                .await,
        )
    }

    async fn execute(&self) -> Result<(), Error> {
        let Self {
            driver,
            cluster,
            gateway,
            ..
        } = self;
        let options = |apply: Apply| ApplyOptions::new().approve_repave(apply.approve);
        if matches!(self.command, Command::AcceptUpdates(_) | Command::Inspect)
            && let Some(result) = self.run_forgery().await
        {
            return result;
        }

        match self.command {
            Command::Apply(apply) => {
                self.show_plan(driver.preview(cluster)).await;
                self.finish_work(CLUSTER, || driver.apply(cluster, &options(apply)))
                    .await
            }
            Command::ApplyGateway(apply) => {
                self.show_plan(driver.preview(gateway)).await;
                self.finish_work(GATEWAY, || driver.apply(gateway, &options(apply)))
                    .await
            }
            Command::Scale(size) => {
                let pool = Some(&*cluster.workers[0].name);
                self.show_plan(driver.preview_scale(CLUSTER, pool, size))
                    .await;
                self.finish_work(CLUSTER, || driver.scale(CLUSTER, pool, size))
                    .await
            }
            Command::ResizeGateway(size) => {
                self.show_plan(driver.preview_resize_gateway(GATEWAY, size))
                    .await;
                self.finish_work(GATEWAY, || driver.resize_gateway(GATEWAY, size))
                    .await
            }
            Command::UpgradeGateway => {
                self.show_plan(driver.preview_upgrade_gateway(GATEWAY))
                    .await;
                self.finish_work(GATEWAY, || {
                    driver.upgrade_gateway(GATEWAY, &ApplyOptions::new())
                })
                .await
            }
            Command::SavePlan(Subject::Cluster) | Command::SavePruningPlan => self.save_plan(
                Command::Apply(Apply::default()),
                self.plan(driver.preview(cluster)).await?.agreement,
            ),
            Command::SavePlan(Subject::Gateway) => self.save_plan(
                Command::ApplyGateway(Apply::default()),
                self.plan(driver.preview(gateway)).await?.agreement,
            ),
            Command::SaveDeletionPlan => self.save_plan(
                Command::Delete,
                driver.preview_delete(CLUSTER).await?.agreement,
            ),
            Command::RunSavedPlan | Command::Elsewhere(_) => {
                unreachable!("it stands for another command")
            }
            Command::Service => {
                let (lab, process) = (self.lab.clone(), self.process);
                let driver = driver.clone().allow([Risk::Replacement]);
                let workers = driver.workers(CLUSTER).shut_down(move |node| {
                    let machine = lab.testbed.region().machine_named(&node.name).unwrap();
                    lab.shut_down(process, &machine.system_id);
                    std::future::ready(Ok(()))
                });
                self.finish(|| workers.service(&ServiceOptions::new()))
                    .await
            }
            Command::Repair(index) => {
                let mut workers = driver.nodes(CLUSTER).await?;
                workers.retain(|it| it.pool == cluster.workers[0].name);
                let named = index
                    .and_then(|index| workers.get(index))
                    .map(|it| &it.name);
                self.finish(|| {
                    driver.repair(
                        CLUSTER,
                        &RepairOptions::new()
                            .machines(Vec::from_iter(named))
                            .allow_power_cut(true),
                    )
                })
                .await
            }
            Command::Replace(replace) if replace.cancel => {
                self.replace(ReplaceOptions::new().cancel(true)).await?;
                self.lab.unfinished_exclusions.lock().unwrap().clear();
                Ok(())
            }
            Command::Replace(replace) => {
                let nodes = driver.nodes(CLUSTER).await?.into_iter();
                let names = Vec::from_iter(nodes.map(|it| it.name).filter(|it| !it.is_empty()));
                self.replace(replace.to_options(&names, &cluster.workers[0].name))
                    .await
            }
            Command::ResumeReplacement => {
                let options = self.lab.unfinished_exclusions.lock().unwrap().pop();
                match options {
                    Some(options) => self.replace(options).await,
                    None => Ok(()),
                }
            }
            Command::Describe => {
                for mut document in [
                    driver.describe(CLUSTER).await?,
                    driver.describe_with_patches(CLUSTER).await?,
                ] {
                    if self.run_forgery().await.is_some() {
                        document.workers[0].size += 1;
                    }
                    let plan = self.plan(driver.preview(&document)).await?;
                    self.lab.checker().check_described_plan(self.process, &plan);
                }
                let gateway = match driver.describe_gateway(GATEWAY).await {
                    // Not every history installs its gateway.
                    Err(error)
                        if matches!(
                            error.kind(),
                            ErrorKind::NotFound | ErrorKind::StateConflict
                        ) =>
                    {
                        return Ok(());
                    }
                    gateway => gateway?,
                };
                let plan = self.plan(driver.preview(&gateway)).await?;
                self.lab.checker().check_described_plan(self.process, &plan);
                Ok(())
            }
            Command::ApplyProfile => Box::pin(self.apply_profile()).await,
            Command::DeleteProfile => self.delete_profile().await,
            Command::AcceptUpdates(Subject::Cluster) => self
                .palette
                .cluster(CLUSTER)
                .apply_profile_updates()
                .await
                .map(drop),
            Command::AcceptUpdates(Subject::Gateway) => self
                .palette
                .gateway(GATEWAY)
                .apply_updates()
                .await
                .map(drop),
            Command::Inspect => self.inspect().await,
            Command::Delete => self.finish_work(CLUSTER, || driver.delete(CLUSTER)).await,
            Command::Abort => self.finish_work(CLUSTER, || driver.abort(CLUSTER)).await,
            Command::ForceDelete => {
                self.finish_work(CLUSTER, || driver.force_delete(CLUSTER, "it is stuck"))
                    .await
            }
            Command::DeleteGateway => {
                self.finish_work(GATEWAY, || driver.delete_gateway(GATEWAY))
                    .await
            }
        }
    }

    /// While nothing interferes, gets the plan, which the checker compares with the run.
    async fn show_plan(&self, preview: impl Future<Output = Result<ClusterPreview, Error>>) {
        let is_undisturbed = self.lab.checker().is_undisturbed(self.process);
        if is_undisturbed && let Ok(plan) = self.plan(preview).await {
            self.lab
                .trace
                .log(format_args!("#{} plans: {plan}", self.process));
            self.lab.checker().expect(self.process, plan);
        }
    }

    fn save_plan(&self, command: Command, agreement: Option<SavedPlan>) -> Result<(), Error> {
        let agreement =
            agreement.ok_or_else(|| Error::new(ErrorKind::Refused, "the plan is blocked"))?;
        let documents = self.documents.clone();
        self.lab.checker().saved_plan = Some(ReviewedPlan {
            command,
            agreement,
            documents,
        });
        Ok(())
    }

    /// The checker verifies that these commands send no write.
    async fn inspect(&self) -> Result<(), Error> {
        let Self {
            driver,
            cluster,
            gateway,
            ..
        } = self;
        driver.check(cluster).await;
        driver.check(gateway).await;
        driver.gateway_status(GATEWAY).await.ok();
        driver.preview_delete_gateway(GATEWAY).await.ok();
        driver.preview_abort(CLUSTER).await.ok();
        driver.machine_holders().await?;
        driver.read_back(&Created::default()).await?;
        driver.observe(cluster).await?;
        driver.status(CLUSTER).await?;
        driver.nodes(CLUSTER).await?;
        driver.place_of(CLUSTER).await?;
        let found = self.palette.clusters().find(CLUSTER).await?;
        driver.has_nodes_in_region(&found.metadata.uid).await?;
        driver.describe_for_cluster_api(CLUSTER).await.ok();
        driver.kubeconfig(CLUSTER).await.ok();
        driver
            .preview_service(CLUSTER, &ServiceOptions::new())
            .await
            .ok();
        driver
            .preview_repair(CLUSTER, &RepairOptions::new())
            .await
            .ok();
        self.follow(CLUSTER, || driver.follow(CLUSTER)).await;
        self.follow(GATEWAY, || driver.follow_gateway(GATEWAY))
            .await;
        driver
            .describe_plan(&driver.preview(cluster).await?.plan)
            .await
            .map(drop)
    }
}
