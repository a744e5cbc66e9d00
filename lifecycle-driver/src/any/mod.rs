//! [`AnyDriver`]: one interface over the three drivers.

mod document;
mod document_diff;
#[doc(hidden)]
pub mod offline_preview;
mod planned_profiles;
mod preview_and_outcome;
mod subject;

pub use self::document::{AnyDocument, Described, DocumentKind};
pub(crate) use self::document::{UNNAMED_FILE, format_heading};
#[doc(hidden)]
pub use self::planned_profiles::PlannedProfiles;
pub use self::preview_and_outcome::{AnyOutcome, AnyPreview};
pub(crate) use self::subject::Subject;

use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use lifecycle_core::spec;
use lifecycle_core::{ManagedBy, Pct, Plan};
use maas_client::Client;
use palette_client::Kubeconfig;
use sdk_transport::{Clock, Error, Suggestion, message};

use crate::cluster_api::{ClusterApiDriver, run_only_maas_checks};
use crate::gate::{Assessment, Consent};
use crate::gateway::DEFAULT_MANIFEST;
use crate::holders::{ClaimSource, MachineHolders, list_holders};
use crate::inventory::cache::MachineListCache;
use crate::inventory::forecast::Forecast;
use crate::manifests::with_addons;
use crate::plan::safety_limits::OperationLimits;
use crate::plan::steps;
use crate::pools::{PoolDriver, ServiceTargets};
use crate::reconcile::Supervisor;
use crate::{
    AppliedCluster, ApplyOptions, ClusterDocument, ClusterPreview, DeletionPreview, Driver,
    Operation, Preflight, ReplaceOptions, ReplacedNodes, SavedPlan, Status, WatchOptions,
};

/// A driver of any kind.
#[derive(Clone, Debug)]
pub enum AnyDriver {
    /// Clusters and gateways through Palette.
    Clusters(Box<Driver>),
    /// Clusters through Cluster API.
    ClusterApi(Box<ClusterApiDriver>),
    /// Machine pools on MAAS.
    Pools(Box<PoolDriver>),
}

/// Lists every allocated or deployed machine with what holds it, according to MAAS and these drivers. Changes nothing.
///
/// # Errors
/// Fails if MAAS cannot list the machines. Any other failure is a warning, and makes unclaimed machines `unknown`.
pub fn machine_holders<'a>(
    maas: &'a maas_client::Client,
    palette: Option<&'a Driver>,
    cluster_api: Option<&'a ClusterApiDriver>,
) -> futures_util::future::BoxFuture<'a, Result<MachineHolders, Error>> {
    let sources: [Option<&dyn ClaimSource>; 2] = [
        palette.map(|driver| driver as _),
        cluster_api.map(|driver| driver as _),
    ];
    list_holders(maas, sources.into_iter().flatten().collect())
}

impl PoolDriver {
    /// Makes [`adopt`](Self::adopt) ask Palette which machines its clusters and gateways hold. Otherwise it recognizes
    /// them by their DNS records and swap size in MAAS.
    #[must_use]
    pub fn with_palette(mut self, palette: Driver) -> Self {
        self.context.clusters = Some(Arc::new(palette));
        self
    }
}

/// Makes a call that both cluster drivers have, and fails for machine pools.
macro_rules! with_cluster_driver {
    ($any:expr, $driver:ident => $call:expr) => {
        match $any {
            AnyDriver::Clusters($driver) => $call,
            AnyDriver::ClusterApi($driver) => $call,
            AnyDriver::Pools(_) => Err(Error::invalid_input(
                "this operation supports only clusters, not machine pools",
            )),
        }
    };
}

impl AnyDriver {
    /// Sets the bootstrap cluster for new gateways, if there is one. Only the Palette driver installs gateways.
    #[doc(hidden)]
    #[must_use]
    pub fn with_bootstrap_kubeconfig(self, path: Option<&Path>) -> Self {
        match (self, path) {
            (Self::Clusters(driver), Some(path)) => {
                Self::Clusters(Box::new(driver.bootstrap_kubeconfig(path)))
            }
            (driver, _) => driver,
        }
    }

    /// Sets the maximum duration of an operation.
    #[must_use]
    pub fn timeout(mut self, timeout: Duration) -> Self {
        let watch = match &mut self {
            Self::Clusters(driver) => &mut driver.context.watch,
            Self::ClusterApi(driver) => &mut driver.context.watch,
            Self::Pools(driver) => &mut driver.context.watch,
        };
        *watch = watch.clone().timeout(timeout);
        self
    }

    /// Restricts operations to the saved plan `approved`, and rejects those that would release or redeploy more than
    /// `max_lost` in-use machines. `None` keeps the current setting.
    #[must_use]
    pub fn with_limits(mut self, approved: Option<&SavedPlan>, max_lost: Option<Pct>) -> Self {
        let limits = self.limits_mut();
        let approved = approved.map(|approved| Arc::new(approved.decode()));
        limits.agreement = approved.or(limits.agreement.take());
        limits.max_lost = max_lost.or(limits.max_lost);
        self
    }

    pub(crate) const fn back_end(&self) -> ManagedBy {
        match self {
            Self::Clusters(_) => ManagedBy::Palette,
            Self::ClusterApi(_) => ManagedBy::ClusterApi,
            Self::Pools(_) => ManagedBy::Engine,
        }
    }

    /// Returns the driver that finds the resource of a document by its name. A gateway document can name another Palette.
    ///
    /// Fails if the document is for another back end, where this driver would find a different resource of that name.
    pub(crate) fn for_document(&self, document: Option<&AnyDocument>) -> Result<Self, Error> {
        let Some(document) = document else {
            return Ok(self.clone());
        };
        Subject::of_document(document).check_managed_by(self.back_end(), document.name())?;

        Ok(match (self, document.gateway()) {
            (Self::Clusters(driver), Ok(gateway)) => {
                Self::Clusters(Box::new(driver.for_gateway(gateway)?))
            }
            _ => self.clone(),
        })
    }

    pub(crate) fn limits(&self) -> &OperationLimits {
        match self {
            Self::Clusters(driver) => &driver.context.limits,
            Self::ClusterApi(driver) => &driver.context.limits,
            Self::Pools(driver) => &driver.context.limits,
        }
    }

    pub(crate) fn limits_mut(&mut self) -> &mut OperationLimits {
        match self {
            Self::Clusters(driver) => &mut driver.context.limits,
            Self::ClusterApi(driver) => &mut driver.context.limits,
            Self::Pools(driver) => &mut driver.context.limits,
        }
    }

    /// Returns where a new gateway's manifest is written, unless the call names a file.
    pub(crate) fn gateway_manifest(&self) -> PathBuf {
        match self {
            Self::Clusters(driver) => driver.gateway_manifest_path(),
            Self::ClusterApi(_) | Self::Pools(_) => DEFAULT_MANIFEST.into(),
        }
    }

    /// Returns `None` if MAAS is unknown.
    pub(crate) fn maas(&self) -> Option<&Client> {
        match self {
            Self::Clusters(driver) => driver.context.maas.client(),
            Self::ClusterApi(driver) => Some(&driver.context.maas),
            Self::Pools(driver) => Some(&driver.context.maas),
        }
    }

    pub(crate) fn clock(&self) -> &Clock {
        match self {
            Self::Clusters(driver) => &driver.context.clock,
            Self::ClusterApi(driver) => driver.context.maas.clock(),
            Self::Pools(driver) => driver.context.maas.clock(),
        }
    }

    pub(crate) fn watch_options(&self) -> &WatchOptions {
        match self {
            Self::Clusters(driver) => &driver.context.watch,
            Self::ClusterApi(driver) => &driver.context.watch,
            Self::Pools(driver) => &driver.context.watch,
        }
    }

    /// Makes the findings of Palette's validation warnings, in plans and in operations.
    #[doc(hidden)]
    #[must_use]
    pub fn ignore_validation(mut self, ignore: bool) -> Self {
        if let Self::Clusters(driver) = &mut self {
            driver.context.ignores_validation |= ignore;
        }
        self
    }

    /// See [`Driver::prune`]. Other back ends have nothing to prune.
    #[must_use]
    pub fn prune(mut self, prune: bool) -> Self {
        self.limits_mut().prunes |= prune;
        self
    }

    /// See [`Driver::show_secrets`]. `false` keeps the current setting.
    #[must_use]
    pub fn show_secrets(mut self, show: bool) -> Self {
        match &mut self {
            Self::Clusters(driver) => driver.context.shows_secrets |= show,
            Self::ClusterApi(driver) => driver.context.shows_secrets |= show,
            Self::Pools(_) => {}
        }
        self
    }

    /// Adds to the risks that the driver allows. See [`Driver::allow`].
    #[must_use]
    pub fn allow(mut self, risks: impl IntoIterator<Item = crate::Risk>) -> Self {
        self.limits_mut().allowed.extend(risks);
        self
    }

    /// Lets the operations of one run share their lists of machines.
    pub(crate) fn share_machine_lists(&mut self, cache: &MachineListCache) {
        if let Self::Clusters(driver) = self {
            driver.context.run_machine_cache = Some(cache.clone());
        }
    }

    /// Returns a driver that plans against `forecast`. It must not start operations.
    pub(crate) fn with_forecast(mut self, forecast: &Forecast) -> Self {
        let (own, maas) = match &mut self {
            Self::Clusters(driver) => {
                driver.context.forecast.clone_from(forecast);
                if forecast.responses().is_some() {
                    driver.context = driver.context.reading_once();
                }
                return self;
            }
            Self::ClusterApi(driver) => (&mut driver.context.forecast, &mut driver.context.maas),
            Self::Pools(driver) => (&mut driver.context.forecast, &mut driver.context.maas),
        };
        own.clone_from(forecast);

        if let Some(responses) = forecast.responses() {
            *maas = maas.with_read_cache(responses);
        }
        self
    }

    /// Makes plans and operations ignore `maintenance_windows`, which only machine pools have. `false` keeps the current setting.
    #[must_use]
    pub fn ignore_windows(mut self, ignore: bool) -> Self {
        if let Self::Pools(driver) = &mut self {
            driver.context.ignores_windows |= ignore;
        }
        self
    }

    /// Checks everything that applying the document needs and returns all findings. Changes nothing.
    ///
    /// For an existing cluster, only findings that prevent the update are errors.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document that this driver cannot apply. Errors
    /// from the servers are returned as findings.
    pub async fn check(&self, document: &AnyDocument) -> Result<Preflight, Error> {
        Ok(match (self, &document.described) {
            (Self::Clusters(driver), Described::Gateway(gateway)) => {
                driver.check_gateway(gateway, &document.positions).await
            }
            (Self::Clusters(driver), Described::Profile(_)) => {
                driver.check_profile(&document.profile()?).await
            }
            (Self::Clusters(driver), _) => driver.check(&document.cluster()?).await,
            (Self::ClusterApi(driver), _) => driver.check(&inline_addon_files(document)?).await,
            (Self::Pools(driver), _) => driver.check(&document.pools()?).await,
        })
    }

    /// Returns what applying the document would do. Changes nothing.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document that this driver cannot apply, and
    /// errors of the API clients.
    pub async fn preview(&self, document: &AnyDocument) -> Result<AnyPreview, Error> {
        Ok(self.assess(document).await?.preview)
    }

    /// Returns the preview, and the proposal with which [`AnyDriver::apply`] would ask the gate.
    pub(crate) async fn assess(
        &self,
        document: &AnyDocument,
    ) -> Result<Assessment<AnyPreview>, Error> {
        Ok(match (self, &document.described) {
            (Self::Clusters(driver), Described::Gateway(gateway)) => {
                let assessed = driver.assess_gateway(gateway, &document.positions);
                assessed.await?.map_preview()
            }
            (Self::Clusters(driver), Described::Profile(_)) => driver
                .assess_profile(&document.profile()?)
                .await?
                .map_preview(),
            (Self::Clusters(driver), _) => driver.assess(&document.cluster()?).await?.map_preview(),
            (Self::ClusterApi(driver), _) => driver
                .assess(&inline_addon_files(document)?)
                .await?
                .map_preview(),
            (Self::Pools(driver), _) => driver.assess(&document.pools()?).await?.map_preview(),
        })
    }

    /// Returns what `options` allow with this back end.
    pub(crate) fn consent(&self, options: &ApplyOptions) -> Consent {
        match self {
            Self::Clusters(_) => options.into(),
            Self::ClusterApi(_) => Consent::without_waiting(options),
            Self::Pools(_) => Consent::NONE,
        }
    }

    /// Returns the plan for display: each action ID becomes a phrase with a hostname, and bookkeeping actions are
    /// omitted.
    ///
    /// # Errors
    /// Errors of the MAAS client, which looks up the hostnames.
    pub async fn describe_plan(&self, plan: &Plan) -> Result<Plan, Error> {
        steps::describe_plan(plan, self.maas()).await
    }

    /// Returns the back end's operation for a document, which the runner starts.
    pub(crate) fn start_document(
        &self,
        document: &AnyDocument,
        options: &ApplyOptions,
        manifest: &Path,
    ) -> Result<Operation<AnyOutcome>, Error> {
        Ok(match (self, &document.described) {
            (Self::Clusters(driver), Described::Gateway(gateway)) => to_any(
                driver.start_gateway_apply(gateway, &document.positions, manifest.into(), options),
            ),
            (Self::Clusters(driver), Described::Profile(_)) => {
                to_any(driver.start_profile_apply(&document.profile()?))
            }
            (Self::Clusters(driver), _) => {
                to_any(driver.start_cluster_apply((&document.cluster()?).into(), options))
            }
            (Self::ClusterApi(driver), _) => {
                to_any(driver.start_apply((&inline_addon_files(document)?).into(), options))
            }
            (Self::Pools(driver), _) => to_any(driver.start_apply(&document.pools()?)),
        })
    }

    /// Deletes the named cluster, gateway or machine pools and releases the machines.
    ///
    /// For machine pools that are Kubernetes workers, pass `document` to drain the nodes first.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document of the wrong kind. The operation returns
    /// all later errors.
    pub fn delete(
        &self,
        name: &str,
        document: Option<&AnyDocument>,
    ) -> Result<Operation<AnyOutcome>, Error> {
        Ok(match (&self.for_document(document)?, document) {
            (Self::Clusters(driver), Some(document)) if document.gateway().is_ok() => {
                to_any(driver.delete_gateway(name))
            }
            (_, Some(document)) if document.is_profile() => to_any(
                self.palette("a cluster profile")?
                    .delete_profile(&document.profile()?),
            ),
            (Self::Clusters(driver), _) => to_any(driver.delete(name)),
            (Self::ClusterApi(driver), _) => to_any(driver.delete(name)),
            (Self::Pools(driver), Some(document)) => to_any(driver.destroy(&document.pools()?)),
            (Self::Pools(driver), None) => to_any(driver.delete(name)),
        })
    }

    /// Returns what [`AnyDriver::delete`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), and errors of the API clients.
    pub async fn preview_delete(
        &self,
        name: &str,
        document: Option<&AnyDocument>,
    ) -> Result<DeletionPreview, Error> {
        match (&self.for_document(document)?, document) {
            (Self::Clusters(driver), Some(document)) if document.gateway().is_ok() => {
                driver.preview_delete_gateway(name).await
            }
            (_, Some(document)) if document.is_profile() => {
                self.palette("a cluster profile")?
                    .preview_delete_profile(&document.profile()?)
                    .await
            }
            (Self::Clusters(driver), _) => driver.preview_delete(name).await,
            (Self::ClusterApi(driver), _) => driver.preview_delete(name).await,
            (Self::Pools(driver), document) => {
                let file = document.map(AnyDocument::pools).transpose()?;
                driver.preview_delete(name, file.as_ref()).await
            }
        }
    }

    /// Returns the nodes and machines of the named cluster or machine pools.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), and errors of the API clients.
    pub async fn status(&self, name: &str) -> Result<Status, Error> {
        match self {
            Self::Clusters(driver) => driver.status(name).await,
            Self::ClusterApi(driver) => driver.status(name).await,
            Self::Pools(driver) => driver.status(name).await,
        }
    }

    /// Reports the current status and then every change, until the named resource is deleted. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if the resource does not exist at the start, and permanent
    /// errors of the API clients.
    pub fn follow(&self, name: &str, document: Option<&AnyDocument>) -> Operation<()> {
        let selected = match document {
            Some(profile) if profile.is_profile() => Err(Error::invalid_input(format!(
                "cannot follow cluster profile \"{name}\": it has no nodes"
            ))),
            _ => self.for_document(document),
        };
        let driver = match selected {
            Ok(driver) => driver,
            Err(error) => {
                let supervisor = Supervisor::new("follow", name, self.clock());
                return Operation::start(supervisor, |_| std::future::ready(Err(error)));
            }
        };
        match driver {
            Self::Clusters(driver)
                if document.is_some_and(|document| document.gateway().is_ok()) =>
            {
                driver.follow_gateway(name)
            }
            Self::Clusters(driver) => driver.follow(name),
            Self::ClusterApi(driver) => driver.follow(name),
            Self::Pools(driver) => driver.follow(name),
        }
    }

    /// Returns the target of a rolling restart, hardware tests or a repair: the machines in the pools of `document`, or
    /// the workers of the named cluster.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for machine pools without their document, and for
    /// gateways.
    pub fn servers(
        &self,
        name: &str,
        document: Option<&AnyDocument>,
    ) -> Result<ServiceTargets, Error> {
        match (&self.for_document(document)?, document) {
            (Self::Pools(driver), Some(document)) => Ok(driver.service_targets(&document.pools()?)),
            (Self::Pools(_), None) => Err(Error::invalid_input(format!(
                "servicing or repairing machine pools \"{name}\" requires their document"
            ))
            .with_hint("pass the document instead of the name; it defines the ready checks")),
            (_, Some(document)) if document.is_profile() => Err(Error::invalid_input(format!(
                "cannot service or repair cluster profile \"{name}\": it has no machines"
            ))),
            (Self::ClusterApi(driver), _) => Ok(driver.workers(name)),
            (Self::Clusters(_), Some(document)) if document.gateway().is_ok() => {
                Err(Error::invalid_input(format!(
                    "cannot service or repair gateway \"{name}\": it has only control plane nodes"
                )))
            }
            (Self::Clusters(driver), _) => Ok(driver.workers(name)),
        }
    }

    /// Returns a document that describes the named running cluster.
    ///
    /// # Errors
    /// Errors of the cluster driver, and [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for machine pools,
    /// whose documents are not stored on any server.
    pub async fn describe(&self, cluster: &str) -> Result<spec::ClusterDocument, Error> {
        with_cluster_driver!(self, driver => driver.describe(cluster).await)
    }

    /// Returns what [`AnyDriver::scale`] would do. Changes nothing.
    ///
    /// # Errors
    /// Errors of the cluster driver, and [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for machine pools.
    pub async fn preview_scale(
        &self,
        cluster: &str,
        pool: Option<&str>,
        size: u32,
    ) -> Result<ClusterPreview, Error> {
        with_cluster_driver!(self, driver => driver.preview_scale(cluster, pool, size).await)
    }

    /// Sets the size of a worker pool of the named cluster.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for machine pools. The operation returns all later errors.
    pub fn scale(
        &self,
        cluster: &str,
        pool: Option<&str>,
        size: u32,
    ) -> Result<Operation<AppliedCluster>, Error> {
        with_cluster_driver!(self, driver => Ok(driver.scale(cluster, pool, size)))
    }

    /// Returns what [`AnyDriver::replace`] would do. Changes nothing.
    ///
    /// # Errors
    /// Errors of the cluster driver, and [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for machine pools.
    pub async fn preview_replace(
        &self,
        cluster: &str,
        options: &ReplaceOptions,
    ) -> Result<ClusterPreview, Error> {
        match self {
            Self::Clusters(driver) => driver.preview_replace(cluster, options).await,
            Self::ClusterApi(driver) => driver.preview_replace(cluster, options).await,
            Self::Pools(_) => Err(not_a_cluster_error(cluster)),
        }
    }

    /// Replaces nodes of the named cluster, one at a time.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for machine pools. The operation returns all later errors.
    pub fn replace(
        &self,
        cluster: &str,
        options: &ReplaceOptions,
    ) -> Result<Operation<ReplacedNodes>, Error> {
        match self {
            Self::Clusters(driver) => Ok(driver.replace(cluster, options)),
            Self::ClusterApi(driver) => Ok(driver.replace(cluster, options)),
            Self::Pools(_) => Err(not_a_cluster_error(cluster)),
        }
    }

    /// Returns the kubeconfig of the named cluster.
    ///
    /// # Errors
    /// Errors of the cluster driver, and [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for machine pools,
    /// which have no kubeconfig.
    pub async fn kubeconfig(&self, cluster: &str) -> Result<Kubeconfig, Error> {
        with_cluster_driver!(self, driver => driver.kubeconfig(cluster).await)
    }

    /// Returns the Palette driver. `what` names the call that needs it, for the error message.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for any other driver.
    pub fn palette(&self, what: &str) -> Result<&Driver, Error> {
        match self {
            Self::Clusters(driver) => Ok(driver),
            Self::ClusterApi(_) | Self::Pools(_) => {
                let error = Error::invalid_input(format!(
                    "{what} is supported only for clusters that Palette manages"
                ));
                Err(error.with_hint(message![
                    "use `check`, ",
                    Suggestion::Preview,
                    ", `apply`, `status` or `delete`, which work without Palette"
                ]))
            }
        }
    }

    /// Returns the machine pool driver. `what` names the call that needs it, for the error message.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for any other driver.
    pub fn pools(&self, what: &str) -> Result<&PoolDriver, Error> {
        match self {
            Self::Pools(driver) => Ok(driver),
            Self::Clusters(_) | Self::ClusterApi(_) => Err(Error::invalid_input(format!(
                "{what} is supported only for machine pools"
            ))),
        }
    }
}

/// Checks a Cluster API document against MAAS only, because no management cluster is available. The other checks are
/// reported as skipped, with `why` as the reason.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the document does not describe a cluster.
pub async fn check_without_management(
    maas: &Client,
    document: &AnyDocument,
    why: &Error,
) -> Result<Preflight, Error> {
    let cluster = inline_addon_files(document)?;
    Ok(run_only_maas_checks(maas, (&cluster).into(), why).await)
}

fn not_a_cluster_error(name: &str) -> Error {
    let hint = message![
        "replace a pool's machine with ",
        Suggestion::call_on("driver", "remove")
    ];
    Error::invalid_input(format!(
        "\"{name}\" refers to machine pools, not to a cluster"
    ))
    .with_hint(hint)
}

fn to_any<T: Into<AnyOutcome> + 'static>(operation: Operation<T>) -> Operation<AnyOutcome> {
    operation.map(|outcome| Ok(outcome.into()))
}

fn inline_addon_files(document: &AnyDocument) -> Result<ClusterDocument, Error> {
    let mut cluster = document.cluster()?;
    cluster.document = with_addons(&cluster, &document.file)?;
    Ok(cluster)
}
