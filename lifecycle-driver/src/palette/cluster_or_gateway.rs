//! The documents that [`Driver::check`], [`Driver::preview`] and [`Driver::apply`] accept.

use std::sync::Arc;

use futures_util::future::BoxFuture;
use lifecycle_core::spec;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::Error;

use super::Driver;
use super::commands::preview::{assess_apply, preflight_document};
use super::commands::update::start_apply;
use super::gateway::install::{InstalledGateway, start_gateway_install};
use super::gateway::preflight::preflight_gateway;
use super::gateway::preview::assess_gateway;
use crate::document::GatewayDocument;
use crate::gate::Assessment;
use crate::{AppliedCluster, ClusterPreview, DocumentRef, Operation, Preflight};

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
    fn apply_with(self, driver: &Driver) -> Operation<Self::Applied>;
}

impl<'a, T: Into<DocumentRef<'a>>> ClusterOrGateway<'a> for T {
    type Applied = AppliedCluster;

    fn check_with(self, driver: &Driver) -> BoxFuture<'a, Preflight> {
        check_cluster(driver.clone(), self.into())
    }

    fn preview_with(self, driver: &Driver) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        preview_cluster(driver.assuming_secrets(), self.into())
    }

    fn apply_with(self, driver: &Driver) -> Operation<AppliedCluster> {
        driver.apply_cluster(self.into())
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
    Box::pin(async move { Ok(driver.assess_cluster(cluster).await?.preview) })
}

macro_rules! gateway_references {
    ($form:ty: $($reference:ty),*) => {$(
        impl<'a> ClusterOrGateway<'a> for $reference {
            type Applied = InstalledGateway;

            fn check_with(self, driver: &Driver) -> BoxFuture<'a, Preflight> {
                let (driver, file) = (driver.clone(), GatewayDocument::from(<$form>::clone(&self)));
                Box::pin(async move { driver.check_gateway(&file, &file.positions).await })
            }

            fn preview_with(self, driver: &Driver) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
                let (driver, file) = (driver.assuming_secrets(), GatewayDocument::from(<$form>::clone(&self)));
                Box::pin(async move { Ok(driver.assess_gateway(&file, &file.positions).await?.preview) })
            }

            fn apply_with(self, driver: &Driver) -> Operation<InstalledGateway> {
                let file = GatewayDocument::from(<$form>::clone(&self));
                driver.apply_gateway(&file, &file.positions)
            }
        }
    )*};
}

gateway_references!(GatewayDocument: &'a GatewayDocument, &'a mut GatewayDocument, &'a Arc<GatewayDocument>);
gateway_references!(
    spec::GatewayDocument: &'a spec::GatewayDocument, &'a mut spec::GatewayDocument, &'a Arc<spec::GatewayDocument>
);

impl Driver {
    fn assuming_secrets(&self) -> Self {
        let mut driver = self.clone();
        driver.context.assumes_secrets = true;
        driver
    }

    pub(crate) fn assess_cluster<'a>(
        &'a self,
        cluster: DocumentRef<'a>,
    ) -> BoxFuture<'a, Result<Assessment<ClusterPreview>, Error>> {
        assess_apply(&self.context, cluster)
    }

    pub(crate) fn apply_cluster(&self, cluster: DocumentRef<'_>) -> Operation<AppliedCluster> {
        start_apply(&self.context, cluster)
    }

    pub(crate) fn check_gateway<'a>(
        &'a self,
        gateway: &'a spec::GatewayDocument,
        positions: &'a Positions,
    ) -> BoxFuture<'a, Preflight> {
        Box::pin(preflight_gateway(&self.context, gateway, positions))
    }

    pub(crate) fn assess_gateway<'a>(
        &'a self,
        gateway: &'a spec::GatewayDocument,
        positions: &'a Positions,
    ) -> BoxFuture<'a, Result<Assessment<ClusterPreview>, Error>> {
        Box::pin(assess_gateway(&self.context, gateway, positions))
    }

    pub(crate) fn apply_gateway(
        &self,
        gateway: &spec::GatewayDocument,
        positions: &Positions,
    ) -> Operation<InstalledGateway> {
        start_gateway_install(&self.context, gateway, positions)
    }
}
