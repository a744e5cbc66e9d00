//! The documents that [`Driver::check`], [`Driver::preview`] and [`Driver::apply`] accept.

use futures_util::future::BoxFuture;
use lifecycle_core::spec;
use sdk_transport::Error;

use super::Driver;
use super::commands::preview::{assess_apply, preflight_document};
use super::gateway::DEFAULT_MANIFEST;
use super::gateway::install::InstalledGateway;
use super::gateway::preflight::preflight_gateway;
use super::gateway::preview::assess_gateway;
use crate::document::{GatewayDocument, UNKNOWN_POSITIONS};
use crate::{AppliedCluster, ApplyOptions, ClusterPreview, DocumentRef, Operation, Preflight};

/// A reference to a cluster document or a gateway document, whether it was read from a file or built in code.
///
/// Do not implement this trait: it can gain methods.
pub trait ClusterOrGateway<'a> {
    /// The result of [`Driver::apply`].
    type Applied;

    #[doc(hidden)]
    fn check_with(self, driver: &Driver) -> BoxFuture<'a, Preflight>;

    #[doc(hidden)]
    fn preview_with(self, driver: &Driver) -> BoxFuture<'a, Result<ClusterPreview, Error>>;

    #[doc(hidden)]
    fn apply_with(self, driver: &Driver, options: &ApplyOptions) -> Operation<Self::Applied>;
}

impl<'a, T: Into<DocumentRef<'a>>> ClusterOrGateway<'a> for T {
    type Applied = AppliedCluster;

    fn check_with(self, driver: &Driver) -> BoxFuture<'a, Preflight> {
        check_cluster(driver.clone(), self.into())
    }

    fn preview_with(self, driver: &Driver) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        preview_cluster(driver.clone(), self.into())
    }

    fn apply_with(self, driver: &Driver, options: &ApplyOptions) -> Operation<AppliedCluster> {
        apply_cluster(driver, self.into(), options)
    }
}

// These are not generic, so that their futures are compiled once and not in the caller's crate.
fn check_cluster(driver: Driver, cluster: DocumentRef<'_>) -> BoxFuture<'_, Preflight> {
    Box::pin(async move { preflight_document(&driver.context, cluster).await })
}

fn preview_cluster(
    driver: Driver,
    cluster: DocumentRef<'_>,
) -> BoxFuture<'_, Result<ClusterPreview, Error>> {
    Box::pin(async move { Ok(assess_apply(&driver.context, cluster).await?.preview) })
}

fn apply_cluster(
    driver: &Driver,
    cluster: DocumentRef<'_>,
    options: &ApplyOptions,
) -> Operation<AppliedCluster> {
    driver.run_alone(driver.start_cluster_apply(cluster, options), cluster.name())
}

macro_rules! gateway_document {
    ($kind:ty, $gateway:pat => $positions:expr) => {
        impl<'a> ClusterOrGateway<'a> for &'a $kind {
            type Applied = InstalledGateway;

            fn check_with(self, driver: &Driver) -> BoxFuture<'a, Preflight> {
                let (context, $gateway) = (driver.context.clone(), self);
                Box::pin(async move { preflight_gateway(&context, self, $positions).await })
            }

            fn preview_with(self, driver: &Driver) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
                let (context, $gateway) = (driver.context.clone(), self);
                Box::pin(
                    async move { Ok(assess_gateway(&context, self, $positions).await?.preview) },
                )
            }

            fn apply_with(
                self,
                driver: &Driver,
                options: &ApplyOptions,
            ) -> Operation<InstalledGateway> {
                let (manifest, $gateway) = (driver.gateway_manifest_path(), self);
                let operation = driver.start_gateway_apply(self, $positions, manifest, options);
                driver.run_alone(operation, &self.name)
            }
        }
    };
}

gateway_document!(GatewayDocument, file => &file.positions);
gateway_document!(spec::GatewayDocument, _ => &UNKNOWN_POSITIONS);

impl Driver {
    pub(crate) fn gateway_manifest_path(&self) -> std::path::PathBuf {
        let chosen = self.context.gateway_manifest.clone();
        chosen.unwrap_or_else(|| DEFAULT_MANIFEST.into())
    }
}
