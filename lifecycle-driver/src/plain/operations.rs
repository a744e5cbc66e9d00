//! What can be begun by name.

use std::path::{Path, PathBuf};
use std::time::Duration;

use lifecycle_core::Pct;
use sdk_transport::Error;
use sdk_transport::input::{self, Quoting};
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use super::documents::{Existing, Watched, Written};
use super::named;
use crate::any::AnyDriver;
use crate::pools::{Answers, Asking, PoolsSource, RepairOptions, Servers, ServiceOptions};
use crate::{Agreement, ApplyOptions, Driver, Operation, UpdateOptions};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Task {
    Apply(Written, ApplyOptions),
    // The document says more than its machines if workers have to be drained.
    Delete(Existing),
    // Of clusters and gateways in Palette.
    Create(Written),
    Update(Written, UpdateOptions),
    DeleteGateway(String),
    Abort(String),
    ForceDelete(String, String),
    InstallGateway(Written, PathBuf),
    // Of pools of machines.
    Watch(Watched),
    // Of servers.
    Service(Existing, ServiceOptions),
    Repair(Existing, RepairOptions),
}

/// What holds for one operation, beside what it is asked for. Errors name a field as it is given, so that there are JavaScript's names, too.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Limits {
    #[serde(alias = "timeoutMs")]
    timeout_ms: Option<u64>,
    /// What was agreed to, or the preview that has it.
    #[serde(deserialize_with = "not_null")]
    agreed: Option<Value>,
    #[serde(alias = "maxLost", deserialize_with = "not_null")]
    max_lost: Option<Pct>,
}

/// What is left out is no limit. `null` comes from a variable without a value, and must not mean the same.
fn not_null<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
    given: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(given).map(Some)
}

/// The agreement itself, or that of a preview.
fn agreement(given: &Value) -> Result<Agreement, Error> {
    let within = given.get("agreement").filter(|it| !it.is_null());
    if within.is_none() && (given.is_null() || given.get("blockers").is_some()) {
        let hint = "a preview of what cannot be carried out has none: its `blockers` say why";
        return Err(Error::invalid_input("`agreed` has no agreement").with_hint(hint));
    }
    let text = within.unwrap_or(given).to_string();
    let read = input::from_json("agreed", &text, Quoting::Plain);
    read.map_err(|error| error.with_hint("expected a preview or its `agreement`"))
}

impl AnyDriver {
    /// The same driver for one operation.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for what is no agreement, and for a preview of what cannot be carried out.
    pub fn limited(self, limits: &Limits) -> Result<Self, Error> {
        let agreed = limits.agreed.as_ref().map(agreement).transpose()?;
        let driver = self.bounded(agreed.as_ref(), limits.max_lost);
        Ok(match limits.timeout_ms {
            Some(timeout_ms) => driver.timeout(Duration::from_millis(timeout_ms)),
            None => driver,
        })
    }

    /// Begins an operation by its name. Every driver has `apply` of a document with its options, `delete` of a name or a document, and
    /// `service` and `repair` of one with options. Palette has `create`
    /// and `update`, too, `abort`, `delete_gateway` and `force_delete` of a name, and `install_gateway` with the file for its manifest; pools have `watch` of
    /// a document or a file. Operations on pools and servers ask for these `hooks`.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput), also for a document with mistakes.
    pub fn start(&self, name: &str, given: Value, hooks: &[String]) -> Result<Asking, Error> {
        let (called, task) = (format!("`{name}`"), named(name, given)?);
        let (operation, questions, answers) = match (self, task) {
            (_, Task::Service(whose, options)) => {
                let (servers, questions, answers) = self.servers_of(&whose)?.asking(hooks)?;
                (
                    servers.service(&options).into_json(),
                    Some(questions),
                    answers,
                )
            }
            (_, Task::Repair(whose, options)) => {
                let (servers, questions, answers) = self.servers_of(&whose)?.asking(hooks)?;
                (
                    servers.repair(&options).into_json(),
                    Some(questions),
                    answers,
                )
            }
            (Self::Pools(driver), task) => {
                let (driver, questions, answers) = driver.as_ref().clone().asking(hooks)?;
                let driver = Self::Pools(Box::new(driver));
                (driver.begin(&called, task)?, Some(questions), answers)
            }
            (_, task) => (self.begin(&called, task)?, None, Answers::default()),
        };
        Ok(Asking::new(operation, questions, answers))
    }

    pub(super) fn servers_of(&self, whose: &Existing) -> Result<Servers, Error> {
        match whose {
            Existing::Name(name) => self.servers(name, None),
            Existing::Document(written) => {
                let document = written.read_for(self)?;
                self.servers(document.name(), Some(&document))
            }
        }
    }

    fn begin(&self, called: &str, task: Task) -> Result<Operation<String>, Error> {
        let palette = || self.palette(called);
        Ok(match task {
            Task::Apply(written, options) => {
                let document = written.read_for(self)?;
                self.apply(&document, &options, Path::new(""))?.into_json()
            }
            Task::Delete(Existing::Name(name)) => self.delete(&name, None)?.into_json(),
            Task::Delete(Existing::Document(written)) => {
                let document = written.read_for(self)?;
                self.delete(document.name(), Some(&document))?.into_json()
            }
            Task::Create(written) => {
                let cluster = written.cluster()?;
                palette()?.create(&cluster, &cluster.positions).into_json()
            }
            Task::Update(written, options) => {
                palette()?.update(&written.cluster()?, &options).into_json()
            }
            Task::DeleteGateway(gateway) => palette()?.delete_gateway(&gateway).into_json(),
            // There it is the same.
            Task::Abort(cluster) if matches!(self, Self::ClusterApi(_)) => {
                self.delete(&cluster, None)?.into_json()
            }
            Task::Abort(cluster) => palette()?.abort(&cluster).into_json(),
            Task::ForceDelete(cluster, reason) => {
                palette()?.force_delete(&cluster, &reason).into_json()
            }
            Task::InstallGateway(written, manifest) => {
                let (gateway, positions) = written.gateway()?;
                let installing = palette()?.install_gateway(&gateway, &positions, manifest);
                installing.into_json()
            }
            Task::Service(whose, options) => self.servers_of(&whose)?.service(&options).into_json(),
            Task::Repair(whose, options) => self.servers_of(&whose)?.repair(&options).into_json(),
            Task::Watch(watched) => {
                let source: PoolsSource = match watched {
                    Watched::File(path) => path.into(),
                    Watched::Document(written) => written.read_for(self)?.pools()?.into(),
                };
                self.pools(called)?.keep(source).into_json()
            }
        })
    }
}

impl Driver {
    /// Begins an operation by its name: see [`AnyDriver::start`].
    ///
    /// # Errors
    /// As there.
    pub fn start(&self, name: &str, given: Value) -> Result<Operation<String>, Error> {
        let driver = AnyDriver::Clusters(Box::new(self.clone()));
        driver.begin(&format!("`{name}`"), named(name, given)?)
    }
}
