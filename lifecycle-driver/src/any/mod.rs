//! One driver for documents of every kind. Nothing else knows which of the three drivers carries out which document.

mod document;
mod output;

pub use self::document::{AnyDocument, Described, DocumentKind};
pub use self::output::{AnyOutcome, AnyPreview};

use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Pct, Plan};
use maas_client::Client;
use palette_client::Kubeconfig;
use sdk_transport::Error;

use crate::cluster_api::without_management;
use crate::manifests::with_addons;
use crate::plan::limits::OperationLimits;
use crate::plan::render;
use crate::pools::{PoolDriver, Servers};
use crate::{
    Agreement, ApplyOptions, ClusterApiDriver, ClusterFile, DeletionPreview, Driver, Look,
    Operation, Preflight,
};

/// A driver of any kind.
#[derive(Clone, Debug)]
pub enum AnyDriver {
    /// Clusters and gateways through Palette.
    Clusters(Box<Driver>),
    /// Clusters through Cluster API.
    ClusterApi(Box<ClusterApiDriver>),
    /// Pools of machines on MAAS.
    Pools(Box<PoolDriver>),
}

/// The same call of both drivers of clusters.
macro_rules! with_cluster_driver {
    ($any:expr, $driver:ident => $call:expr) => {
        match $any {
            AnyDriver::Clusters($driver) => $call,
            AnyDriver::ClusterApi($driver) => $call,
            AnyDriver::Pools(_) => Err(Error::invalid_input("machine pools are no cluster")),
        }
    };
}

impl AnyDriver {
    /// The same driver, whose operations take so long at most.
    #[must_use]
    pub fn timeout(mut self, timeout: Duration) -> Self {
        let watch = match &mut self {
            Self::Clusters(driver) => &mut driver.watch,
            Self::ClusterApi(driver) => &mut driver.watch,
            Self::Pools(driver) => &mut driver.watch,
        };
        *watch = watch.clone().timeout(timeout);
        self
    }

    /// The same driver, whose operations do no more than was agreed to, and do not begin if more machines in use would be lost than `max_lost`.
    #[must_use]
    pub fn with_limits(mut self, agreed: Option<&Agreement>, max_lost: Option<Pct>) -> Self {
        let limits = match &mut self {
            Self::Clusters(driver) => &mut driver.limits,
            Self::ClusterApi(driver) => &mut driver.limits,
            Self::Pools(driver) => &mut driver.limits,
        };
        let agreed = agreed.map(|agreed| Arc::new(agreed.clone()));
        *limits = OperationLimits {
            agreement: agreed.or(limits.agreement.take()),
            max_lost: max_lost.or(limits.max_lost),
        };
        self
    }

    /// Looks at everything that applying a document needs, changes nothing, and says everything that it found at once. Of a cluster that exists only
    /// that counts as an error which keeps it from becoming as described.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document of another kind. What the servers refuse is a finding.
    pub async fn check(&self, document: &AnyDocument) -> Result<Preflight, Error> {
        Ok(match (self, &document.described) {
            (Self::Clusters(driver), Described::Gateway(gateway)) => {
                driver.preflight_gateway(gateway, &document.positions).await
            }
            (Self::Clusters(driver), _) => driver.check(&document.cluster()?).await,
            (Self::ClusterApi(driver), _) => driver.check(&cluster_with_addons(document)?).await,
            (Self::Pools(driver), _) => driver.check(&document.pools()?).await,
        })
    }

    /// What applying a document would do. Changes nothing.
    ///
    /// # Errors
    /// As [`AnyDriver::check`], and those of the clients.
    pub async fn preview(&self, document: &AnyDocument) -> Result<AnyPreview, Error> {
        Ok(match (self, &document.described) {
            (Self::Clusters(driver), Described::Gateway(gateway)) => {
                let preview = driver.preview_gateway(gateway, &document.positions);
                preview.await?.into()
            }
            (Self::Clusters(driver), _) => driver.preview(&document.cluster()?).await?.into(),
            (Self::ClusterApi(driver), _) => driver
                .preview(&cluster_with_addons(document)?)
                .await?
                .into(),
            (Self::Pools(driver), _) => driver.preview(&document.pools()?).await?.into(),
        })
    }

    /// A plan for people: each action is a sentence with the host names that they know, and bookkeeping is left out.
    ///
    /// # Errors
    /// Those of the client of MAAS, which knows the host names.
    pub async fn describe_plan(&self, plan: &Plan) -> Result<Plan, Error> {
        match self {
            Self::Clusters(driver) => driver.plan_in_words(plan).await,
            Self::ClusterApi(_) => Ok(plan.clone()),
            Self::Pools(driver) => render::describe_plan(plan, &driver.maas).await,
        }
    }

    /// Former name of [`AnyDriver::with_limits`].
    #[doc(hidden)]
    #[must_use]
    pub fn bounded(self, agreed: Option<&Agreement>, max_lost: Option<Pct>) -> Self {
        self.with_limits(agreed, max_lost)
    }

    /// Former name of [`AnyDriver::describe_plan`].
    #[doc(hidden)]
    pub async fn plan_in_words(&self, plan: &Plan) -> Result<Plan, Error> {
        self.describe_plan(plan).await
    }

    /// Creates what a document describes, makes it as described, or goes on with what an earlier run left. The options are for clusters and gateways;
    /// `manifest` is where the manifest is written that registers a new gateway.
    ///
    /// # Errors
    /// As [`AnyDriver::check`]; the operation has its own.
    pub fn apply(
        &self,
        document: &AnyDocument,
        options: &ApplyOptions,
        manifest: &Path,
    ) -> Result<Operation<AnyOutcome>, Error> {
        let applying = match (self, &document.described) {
            (Self::Clusters(driver), Described::Gateway(gateway)) => {
                let positions = &document.positions;
                let installing = driver.apply_gateway(gateway, positions, manifest, options);
                return Ok(installing.map(|it| Ok(it.into())));
            }
            (Self::Clusters(driver), _) => driver.apply(&document.cluster()?, options),
            (Self::ClusterApi(driver), _) => driver.apply(&cluster_with_addons(document)?, options),
            (Self::Pools(driver), _) => {
                return Ok(driver.apply(&document.pools()?).map(|it| Ok(it.into())));
            }
        };
        Ok(applying.map(|it| Ok(it.into())))
    }

    /// Deletes what has this name and gives its machines back. With the `document` of pools whose machines are workers of a Kubernetes cluster, these are
    /// drained first.
    ///
    /// # Errors
    /// As [`AnyDriver::check`]; the operation has its own.
    pub fn delete(
        &self,
        name: &str,
        document: Option<&AnyDocument>,
    ) -> Result<Operation<AnyOutcome>, Error> {
        let deleting = match (self, document) {
            (Self::Clusters(driver), Some(it)) if it.gateway().is_ok() => {
                driver.delete_gateway(name)
            }
            (Self::Clusters(driver), _) => driver.delete(name),
            (Self::ClusterApi(driver), _) => driver.delete(name),
            (Self::Pools(driver), document) => {
                let releasing = match document {
                    Some(document) => driver.give_back(&document.pools()?),
                    None => driver.delete(name),
                };
                return Ok(releasing.map(|it| Ok(it.into())));
            }
        };
        Ok(deleting.map(|it| Ok(it.into())))
    }

    /// What [`AnyDriver::delete`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), and those of the clients.
    pub async fn preview_delete(
        &self,
        name: &str,
        document: Option<&AnyDocument>,
    ) -> Result<DeletionPreview, Error> {
        match (self, document) {
            (Self::Clusters(driver), Some(it)) if it.gateway().is_ok() => {
                driver.preview_delete_gateway(name).await
            }
            (Self::Clusters(driver), _) => driver.preview_delete(name).await,
            (Self::ClusterApi(driver), _) => driver.preview_delete(name).await,
            (Self::Pools(driver), document) => {
                let file = document.map(AnyDocument::pools).transpose()?;
                driver.preview_delete(name, file.as_ref()).await
            }
        }
    }

    /// The nodes and machines of what has this name.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), and those of the clients.
    pub async fn status(&self, name: &str) -> Result<Look, Error> {
        match self {
            Self::Clusters(driver) => driver.status(name).await,
            Self::ClusterApi(driver) => driver.status(name).await,
            Self::Pools(driver) => driver.status(name).await,
        }
    }

    /// Reports what has this name as it is now and each change from there on, until it is gone. Nothing is changed.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) at the beginning; those of the clients that do not pass.
    pub fn follow(&self, name: &str, document: Option<&AnyDocument>) -> Operation<()> {
        match self {
            Self::Clusters(driver) if document.is_some_and(|it| it.gateway().is_ok()) => {
                driver.follow_gateway(name)
            }
            Self::Clusters(driver) => driver.follow(name),
            Self::ClusterApi(driver) => driver.follow(name),
            Self::Pools(driver) => driver.follow(name),
        }
    }

    /// The servers of machine pools, by their document, or the workers of the cluster of this name: to be restarted or tested in turns.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for pools without their document, and for gateways.
    pub fn servers(&self, name: &str, document: Option<&AnyDocument>) -> Result<Servers, Error> {
        match (self, document) {
            (Self::Pools(driver), Some(document)) => {
                Ok(Servers::of_pools(driver, &document.pools()?))
            }
            (Self::Pools(_), None) => Err(Error::invalid_input(format!(
                "{name}: the servers of machine pools are serviced by their document"
            ))
            .with_hint("name its file: it says how servers get ready")),
            (Self::ClusterApi(driver), _) => Ok(driver.workers(name)),
            (Self::Clusters(_), Some(document)) if document.gateway().is_ok() => {
                Err(Error::invalid_input(format!(
                    "{name} is a gateway, whose servers are a control plane"
                )))
            }
            (Self::Clusters(driver), _) => Ok(driver.workers(name)),
        }
    }

    /// The document of the running cluster of this name.
    ///
    /// # Errors
    /// Those of the driver; [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for pools, whose documents nobody else keeps.
    pub async fn describe(&self, cluster: &str) -> Result<ClusterDocument, Error> {
        with_cluster_driver!(self, driver => driver.describe(cluster).await)
    }

    /// The kubeconfig of the cluster of this name.
    ///
    /// # Errors
    /// Those of the driver; [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for pools, which have none.
    pub async fn kubeconfig(&self, cluster: &str) -> Result<Kubeconfig, Error> {
        with_cluster_driver!(self, driver => driver.kubeconfig(cluster).await)
    }

    /// The driver of calls that only Palette has. `what` is called so in the error.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if this driver has no Palette.
    pub fn palette(&self, what: &str) -> Result<&Driver, Error> {
        match self {
            Self::Clusters(driver) => Ok(driver),
            Self::ClusterApi(_) | Self::Pools(_) => {
                let error = Error::invalid_input(format!("{what} is for clusters in Palette"));
                Err(error.with_hint(
                    "`check`, `preview`, `apply`, `status` and `delete` are there without it",
                ))
            }
        }
    }

    /// The driver of calls that only pools have. `what` is called so in the error.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if this driver is for clusters.
    pub fn pools(&self, what: &str) -> Result<&PoolDriver, Error> {
        match self {
            Self::Pools(driver) => Ok(driver),
            Self::Clusters(_) | Self::ClusterApi(_) => {
                Err(Error::invalid_input(format!("{what} is for machine pools")))
            }
        }
    }
}

/// Checks the document of a cluster for Cluster API where no management cluster is known: says what MAAS lacks, and that the rest was skipped and why.
///
/// # Errors
/// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for a document of another kind.
pub async fn check_without_management(
    maas: &Client,
    document: &AnyDocument,
    why: &Error,
) -> Result<Preflight, Error> {
    let cluster = cluster_with_addons(document)?;
    Ok(without_management(maas, (&cluster).into(), why).await)
}

/// A cluster's document with the texts of its addons, which lie beside its file.
fn cluster_with_addons(document: &AnyDocument) -> Result<ClusterFile, Error> {
    let mut cluster = document.cluster()?;
    cluster.document = with_addons(&cluster, &document.file)?;
    Ok(cluster)
}
