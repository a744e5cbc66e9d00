//! [`AnyDriver`]: one interface over the three drivers.

mod back_end;
mod document;
mod document_diff;
#[doc(hidden)]
pub mod offline_preview;
mod planned_profiles;
mod preview_and_outcome;
mod subject;

#[doc(hidden)]
pub use self::back_end::BackEnd;
pub use self::document::{AnyDocument, Described, DocumentKind};
pub(crate) use self::document::{UNNAMED_FILE, format_heading};
#[doc(hidden)]
pub use self::planned_profiles::PlannedProfiles;
pub use self::preview_and_outcome::{AnyOutcome, AnyPreview};
pub(crate) use self::subject::Subject;

use std::ops::{Deref, DerefMut};
use std::sync::Arc;

use lifecycle_core::{Pct, Plan};
use maas_client::Client;
use sdk_transport::{Clock, Error, Suggestion, message};

use self::back_end::inline_addon_files;
use crate::cluster_api::{ClusterApiDriver, run_only_maas_checks};
use crate::holders::{ClaimSource, MachineHolders, list_holders};
use crate::inventory::cache::MachineListCache;
use crate::inventory::forecast::Forecast;
use crate::plan::safety_limits::OperationLimits;
use crate::plan::steps;
use crate::pools::{PoolDriver, ServiceTargets};
use crate::reconcile::Supervisor;
use crate::{DeletionPreview, Driver, Operation, Preflight, SavedPlan, WatchOptions};

/// A driver of any kind. It dereferences to the methods that all back ends have.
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

macro_rules! variants {
    ($($variant:ident($driver:ty)),*) => {
        $(impl From<$driver> for AnyDriver {
            fn from(driver: $driver) -> Self {
                Self::$variant(Box::new(driver))
            }
        })*

        impl Deref for AnyDriver {
            type Target = dyn BackEnd;

            fn deref(&self) -> &Self::Target {
                match self {
                    $(Self::$variant(driver) => &**driver,)*
                }
            }
        }

        impl DerefMut for AnyDriver {
            fn deref_mut(&mut self) -> &mut Self::Target {
                match self {
                    $(Self::$variant(driver) => &mut **driver,)*
                }
            }
        }
    };
}

variants!(
    Clusters(Driver),
    ClusterApi(ClusterApiDriver),
    Pools(PoolDriver)
);

impl AnyDriver {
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

    /// Returns the driver that finds the resource of a document by its name. A gateway document can name another Palette.
    ///
    /// Fails if the document is for another back end, where this driver would find a different resource of that name.
    pub(crate) fn for_document(&self, document: Option<&AnyDocument>) -> Result<Self, Error> {
        let Some(document) = document else {
            return Ok(self.clone());
        };
        Subject::of_document(document).check_managed_by(self.back_end(), document.name())?;

        Ok(match (self, document.gateway()) {
            (Self::Clusters(driver), Ok(gateway)) => driver.for_gateway(gateway)?.into(),
            _ => self.clone().in_project(document.project()),
        })
    }

    /// Switches a Palette driver to the project that a document names.
    #[must_use]
    pub fn in_project(mut self, project: Option<&str>) -> Self {
        if let Self::Clusters(driver) = &mut self {
            driver.context = driver.context.in_project(project);
        }
        self
    }

    /// Makes an unset secret a warning, as in [`preview`](Self::preview). The driver must not start operations.
    #[must_use]
    pub fn assuming_secrets(mut self) -> Self {
        self.run_mut().assumes_secrets = true;
        self
    }

    pub(crate) fn limits(&self) -> &OperationLimits {
        &self.run().limits
    }

    pub(crate) fn limits_mut(&mut self) -> &mut OperationLimits {
        &mut self.run_mut().limits
    }

    /// Machine pools count by the region's time, whereas this is the client's own clock.
    pub(crate) fn clock(&self) -> &Clock {
        self.maas().map_or(&self.run().clock, Client::clock)
    }

    pub(crate) fn watch_options(&self) -> &WatchOptions {
        &self.run().watch
    }

    /// See [`Driver::show_secrets`].
    #[must_use]
    pub fn show_secrets(mut self, show: bool) -> Self {
        self.run_mut().shows_secrets = show;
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
        self.run_mut().forecast.clone_from(forecast);
        if forecast.responses().is_some() {
            self.share_responses();
        }
        self
    }

    /// Returns what applying the document would do. Changes nothing.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document that this driver cannot apply, and
    /// errors of the API clients.
    pub async fn preview(&self, document: &AnyDocument) -> Result<AnyPreview, Error> {
        let driver = self.clone().assuming_secrets();
        Ok(driver.assess(document).await?.preview)
    }

    /// Returns the plan for display: each action ID becomes a phrase with a hostname, and bookkeeping actions are
    /// omitted.
    ///
    /// # Errors
    /// Errors of the MAAS client, which looks up the hostnames.
    pub async fn describe_plan(&self, plan: &Plan) -> Result<Plan, Error> {
        steps::describe_plan(plan, self.maas()).await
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
        self.for_document(document)?
            .start_deletion((name, document))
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
        let driver = self.for_document(document)?;
        driver.plan_deletion((name, document)).await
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
        match selected {
            Ok(driver) => driver.start_following((name, document)),
            Err(error) => {
                let supervisor = Supervisor::new("follow", name, self.clock());
                Operation::start(supervisor, |_| std::future::ready(Err(error)))
            }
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
        let driver = self.for_document(document)?;
        driver.find_service_targets((name, document))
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
