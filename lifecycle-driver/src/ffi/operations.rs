//! Starts an operation by name for the bindings.

use std::path::{Path, PathBuf};
use std::time::Duration;

use lifecycle_core::Pct;
use sdk_transport::input::Quoting;
use sdk_transport::{Error, input};
use serde::{Deserialize, Deserializer};
use serde_json::Value;

use super::documents::{DocumentArg, Target, WatchSource};
use super::parse_request;
use crate::any::AnyDriver;
use crate::pools::{Answers, Asking, PoolsSource, RepairOptions, Servers, ServiceOptions};
use crate::{Agreement, ApplyOptions, Operation, UpdateOptions};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum OperationRequest {
    Apply(DocumentArg, ApplyOptions),
    // Draining workers needs the document, not only the name.
    Delete(Target),
    // Palette clusters and gateways.
    Create(DocumentArg),
    Update(DocumentArg, UpdateOptions),
    DeleteGateway(String),
    Abort(String),
    ForceDelete(String, String),
    InstallGateway(DocumentArg, PathBuf),
    // Machine pools.
    Watch(WatchSource),
    // Machine pools, or the workers of a cluster.
    Service(Target, ServiceOptions),
    Repair(Target, RepairOptions),
}

/// The timeout and limits of one operation. JavaScript's field names are accepted too, so that errors quote the name
/// that the caller wrote.
#[derive(Default, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Limits {
    #[serde(alias = "timeoutMs")]
    timeout_ms: Option<u64>,
    /// A saved plan, or a preview that contains one.
    #[serde(deserialize_with = "reject_null")]
    agreed: Option<Value>,
    #[serde(alias = "maxLost", deserialize_with = "reject_null")]
    max_lost: Option<Pct>,
}

/// An omitted field means no limit. `null` comes from an unset variable and must not silently mean the same.
fn reject_null<'de, T: Deserialize<'de>, D: Deserializer<'de>>(
    given: D,
) -> Result<Option<T>, D::Error> {
    T::deserialize(given).map(Some)
}

/// Parses a saved plan, given directly or inside a preview.
fn parse_agreement(given: &Value) -> Result<Agreement, Error> {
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
    /// Applies the timeout and limits of one operation.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if `agreed` is not a saved plan, or is the preview of
    /// an infeasible change.
    pub fn limited(self, limits: &Limits) -> Result<Self, Error> {
        let agreed = limits.agreed.as_ref().map(parse_agreement).transpose()?;
        let driver = self.with_limits(agreed.as_ref(), limits.max_lost);
        Ok(match limits.timeout_ms {
            Some(timeout_ms) => driver.timeout(Duration::from_millis(timeout_ms)),
            None => driver,
        })
    }

    /// Starts the operation called `name` with JSON arguments.
    ///
    /// Every driver has `apply` (document, options), `delete` (name or document), and `service` and `repair` (name or
    /// document, options). Palette also has `create`, `update`, `abort`, `delete_gateway`, `force_delete` and
    /// `install_gateway` (document, manifest path). Machine pools also have `watch` (document or path).
    ///
    /// Operations on machine pools, `service` and `repair` send the caller a request for each hook named in `hooks`.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an unknown name, invalid arguments or an invalid
    /// document.
    pub fn start(&self, name: &str, given: Value, hooks: &[String]) -> Result<Asking, Error> {
        let (called, task) = (format!("`{name}`"), parse_request(name, given)?);
        let (operation, questions, answers) = match (self, task) {
            (_, OperationRequest::Service(whose, options)) => {
                let (servers, questions, answers) = self.service_targets(&whose)?.asking(hooks)?;
                (
                    servers.service(&options).into_json(),
                    Some(questions),
                    answers,
                )
            }
            (_, OperationRequest::Repair(whose, options)) => {
                let (servers, questions, answers) = self.service_targets(&whose)?.asking(hooks)?;
                (
                    servers.repair(&options).into_json(),
                    Some(questions),
                    answers,
                )
            }
            (Self::Pools(driver), task) => {
                let (driver, questions, answers) = driver.as_ref().clone().asking(hooks)?;
                let driver = Self::Pools(Box::new(driver));
                (driver.dispatch(&called, task)?, Some(questions), answers)
            }
            (_, task) => (self.dispatch(&called, task)?, None, Answers::default()),
        };
        Ok(Asking::new(operation, questions, answers))
    }

    pub(super) fn service_targets(&self, whose: &Target) -> Result<Servers, Error> {
        match whose {
            Target::Name(name) => self.servers(name, None),
            Target::Document(written) => {
                let document = written.read_for(self)?;
                self.servers(document.name(), Some(&document))
            }
        }
    }

    fn dispatch(&self, called: &str, task: OperationRequest) -> Result<Operation<String>, Error> {
        let palette = || self.palette(called);
        Ok(match task {
            OperationRequest::Apply(written, options) => {
                let document = written.read_for(self)?;
                self.apply(&document, &options, Path::new(""))?.into_json()
            }
            OperationRequest::Delete(Target::Name(name)) => self.delete(&name, None)?.into_json(),
            OperationRequest::Delete(Target::Document(written)) => {
                let document = written.read_for(self)?;
                self.delete(document.name(), Some(&document))?.into_json()
            }
            OperationRequest::Create(written) => {
                let cluster = written.cluster()?;
                palette()?.create(&cluster, &cluster.positions).into_json()
            }
            OperationRequest::Update(written, options) => {
                palette()?.update(&written.cluster()?, &options).into_json()
            }
            OperationRequest::DeleteGateway(gateway) => {
                palette()?.delete_gateway(&gateway).into_json()
            }
            // Cluster API has no separate abort.
            OperationRequest::Abort(cluster) if matches!(self, Self::ClusterApi(_)) => {
                self.delete(&cluster, None)?.into_json()
            }
            OperationRequest::Abort(cluster) => palette()?.abort(&cluster).into_json(),
            OperationRequest::ForceDelete(cluster, reason) => {
                palette()?.force_delete(&cluster, &reason).into_json()
            }
            OperationRequest::InstallGateway(written, manifest) => {
                let (gateway, positions) = written.gateway()?;
                let installing = palette()?.install_gateway(&gateway, &positions, manifest);
                installing.into_json()
            }
            OperationRequest::Service(whose, options) => {
                self.service_targets(&whose)?.service(&options).into_json()
            }
            OperationRequest::Repair(whose, options) => {
                self.service_targets(&whose)?.repair(&options).into_json()
            }
            OperationRequest::Watch(watched) => {
                let source: PoolsSource = match watched {
                    WatchSource::File(path) => path.into(),
                    WatchSource::Document(written) => written.read_for(self)?.pools()?.into(),
                };
                self.pools(called)?.keep(source).into_json()
            }
        })
    }
}

/// Starts the operation called `name` on a driver that has no hooks.
pub(crate) fn start_without_hooks(
    driver: &AnyDriver,
    name: &str,
    arguments: Value,
) -> Result<Operation<String>, Error> {
    driver.dispatch(&format!("`{name}`"), parse_request(name, arguments)?)
}
