//! The commands of our user. Each runs the real driver in its own process, for the whole directory.

use std::collections::BTreeMap;
use std::sync::Arc;

use lifecycle_core::Pct;
use lifecycle_driver::{DocumentSet, Driver, SetOptions, SetPlan, SetPreview, WatchOptions};
use sdk_transport::Error;
use serde_json::Value;

use super::checker::Run;
use super::directory::{CLUSTER, SECOND_CLUSTER, to_set};
use super::lab::Lab;
use super::steps::{Apply, Command};
use crate::history::{flow_style, name_of};
use crate::network::{Connection, maas_client, palette_client};
use crate::processes::{COMMAND_TIMEOUT, MINUTE, Processes, finish, log_result, time_for_pauses};

/// A plan that the user has saved as a file.
#[derive(Clone)]
pub(super) struct StoredPlan {
    pub(super) preview: SetPreview,
    pub(super) is_deletion: bool,
    /// The version of the profile that each cluster's document stood for at that time.
    pub(super) profile_versions: BTreeMap<&'static str, Option<String>>,
}

pub(super) struct User {
    lab: Arc<Lab>,
    pub(super) processes: Processes,
}

impl User {
    pub(super) fn new(lab: Arc<Lab>) -> Self {
        Self {
            processes: Processes::new(lab.trace.clone(), lab.network.clone(), lab.clone()),
            lab,
        }
    }

    pub(super) async fn start(&mut self, command: Command) {
        self.processes.kill_all().await;
        self.lab.trace.came_up(&name_of(&command));
        let run =
            |connection| Session::start(self.lab.clone(), connection, command).map(Session::run);
        self.processes.spawn(false, run).await;
    }

    /// Returns the result of a command, or `None` after a crash.
    pub(super) async fn run(&mut self, command: Command) -> Option<Result<(), Error>> {
        self.start(command).await;
        self.processes.result().await
    }
}

/// One command in its process. The checker learns of its end even if the process is killed.
struct Session {
    lab: Arc<Lab>,
    connection: Arc<Connection>,
    command: Command,
    driver: Driver,
    directory: Value,
    plan: Option<StoredPlan>,
}

impl Drop for Session {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            self.lab.checker().end_run(None);
        }
    }
}

impl Session {
    fn start(lab: Arc<Lab>, connection: Arc<Connection>, command: Command) -> Option<Self> {
        let plan = match command {
            Command::RunSavedPlan => Some(lab.saved_plan.lock().unwrap().clone()?),
            _ => None,
        };
        lab.trace.log(format_args!(
            "#{} starts {}",
            connection.process,
            flow_style(&command)
        ));
        let directory = lab.directory.lock().unwrap().clone();
        lab.checker()
            .start_run(Run::new(command, directory.clone(), plan.clone()));

        let testbed = &lab.testbed;
        // A run may also wait for a pause before the first node, and for one after the last.
        let timeout = COMMAND_TIMEOUT / 4 + time_for_pauses(&directory["cluster"]) * 2;
        let maas = maas_client(testbed, testbed.maas_url(), connection.clone());
        let driver = Driver::new(maas, palette_client(testbed, connection.clone()))
            .account_credentials(testbed.maas_url(), testbed.maas_api_key())
            .fail_fast(directory["run"]["fail_fast"] == true && driver_fails_fast(&connection))
            // The timeout applies to each document.
            .watch(
                WatchOptions::new()
                    .interval(2 * MINUTE)
                    .timeout(connection.timeout_or(timeout)),
            );
        Some(Self {
            lab,
            connection,
            command,
            driver,
            directory,
            plan,
        })
    }

    async fn run(self) -> Result<(), Error> {
        let result = self.perform(&to_set(&self.directory)).await;
        log_result(&self.lab.trace, self.connection.process, &result);
        if result.is_ok() {
            self.lab.trace.took_effect(&name_of(&self.command));
        }
        self.lab.checker().end_run(Some(&result));
        result
    }

    async fn perform(&self, documents: &DocumentSet) -> Result<(), Error> {
        let (driver, options) = (&self.driver, self.options()?);
        let is_deletion = matches!(self.command, Command::Delete | Command::SaveDeletionPlan)
            || self.plan.as_ref().is_some_and(|it| it.is_deletion);
        let preview = if is_deletion {
            driver.preview_delete_set(documents).await?
        } else {
            driver.preview_set(documents, &options).await?
        };
        self.lab.trace.log(format_args!(
            "#{} plans\n{preview}",
            self.connection.process
        ));
        self.lab.checker().record_preview(&preview);

        let forgery = self.lab.forgery.lock().unwrap().clone();
        if let Some(forgery) = forgery.filter(|it| it.command == self.command) {
            let names = self.lab.checker().placeholders();
            forgery
                .perform(&self.lab.testbed, &self.connection, names, |_| ())
                .await?;
            self.lab.checker().check_success("");
            return Ok(());
        }

        let operation = match self.command {
            Command::Check => return driver.check_set(documents).await.map(drop),
            Command::SavePlan | Command::SaveDeletionPlan => {
                return self.save(preview, is_deletion);
            }
            _ if is_deletion => driver.delete_set(documents, &options),
            _ => driver.apply_set(documents, &options),
        };
        let outcome = finish(&self.lab.trace, &self.connection, operation).await?;
        self.lab.checker().check_success(&outcome.to_string());
        Ok(())
    }

    fn options(&self) -> Result<SetOptions, Error> {
        let run = &self.directory["run"];
        let mut options = SetOptions::new();
        options.fail_fast = run["fail_fast"]
            .as_bool()
            .filter(|_| !driver_fails_fast(&self.connection));
        options.concurrency = serde_json::from_value(run["concurrency"].clone()).unwrap();
        if let Command::Apply(Apply { approve, max_lost }) = self.command {
            (options.approve_repave, options.max_lost) = (Some(approve), max_lost.map(Pct::Count));
        }
        if let Some(plan) = &self.plan {
            let file = serde_json::to_string(&plan.preview).unwrap();
            options.plan = Some(SetPlan::parse(&file, "plan.json")?);
        }
        Ok(options)
    }

    fn save(&self, preview: SetPreview, is_deletion: bool) -> Result<(), Error> {
        preview.saved_plan()?;
        let resolve = |cluster| {
            (
                cluster,
                self.lab
                    .checker()
                    .resolve_profile_version(&self.directory, cluster),
            )
        };
        let profile_versions = [CLUSTER, SECOND_CLUSTER].map(resolve).into();
        *self.lab.saved_plan.lock().unwrap() = Some(StoredPlan {
            preview,
            is_deletion,
            profile_versions,
        });
        self.lab.checker().record_saved_plan();
        Ok(())
    }
}

/// Every second process sets `fail_fast` on its driver, and not in the options of the call.
fn driver_fails_fast(connection: &Connection) -> bool {
    connection.process.is_multiple_of(2)
}
