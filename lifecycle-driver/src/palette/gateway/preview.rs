//! What the installation of a gateway would do, and the gateway as it is.

use futures_util::future::BoxFuture;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument, fingerprint};
use palette_client::NodePool;
use sdk_transport::Error;

use super::{LEAST_DISK_GIB, as_cluster, place};
use crate::palette::clusters::if_any;
use crate::palette::part::pools::{gb_of_gib, gib_of_gb};
use crate::palette::watch::Watch;
use crate::{ClusterPreview, Driver, Look, Problem, Unfinished};

impl Driver {
    /// What [`Driver::apply_gateway`] would do with this document: whether it can be done, what differs, and which nodes are replaced. Changes nothing.
    ///
    /// # Errors
    /// Those of the two clients. What stands in the way is in [`ClusterPreview::blockers`].
    pub fn preview_gateway<'a>(
        &'a self,
        gateway: &'a GatewayDocument,
        positions: &'a Positions,
    ) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
        Box::pin(async move {
            let driver = match self.named_by(gateway) {
                Ok(driver) => driver.of_tenant(),
                Err(problem) => {
                    return Ok(ClusterPreview {
                        blockers: vec![problem.located(positions)],
                        ..ClusterPreview::empty(&gateway.name)
                    });
                }
            };
            let found = if_any(driver.palette.gateways().find(&gateway.name).await)?;
            let cluster_uid = found.as_ref().map(|it| &*it.spec.spectro_cluster_uid);
            let cluster_uid = cluster_uid.unwrap_or_default();
            let mut preview = ClusterPreview::empty(&gateway.name);
            let mut size = 0;
            if !cluster_uid.is_empty() {
                let mut present = driver.present(cluster_uid).await?;
                size = present.pools.iter().map(|pool| pool.size).sum();
                let mut cluster = as_installed(gateway, present.pools.pop());
                cluster.control_plane.size = gateway.size;
                let written = (&cluster, positions).into();
                preview = driver.preview_change(written, cluster_uid).await?;
                let problems = preview.blockers.iter_mut().chain(&mut preview.warnings);
                problems.for_each(place);
            }
            if size != gateway.size {
                let preflight = driver.preflight_gateway(gateway, positions).await;
                let problems = preflight.problems().cloned();
                let (blockers, warnings): (Vec<Problem>, Vec<Problem>) =
                    problems.partition(Problem::is_error);
                preview.blockers = blockers;
                preview.warnings.extend(warnings);
            }
            // A gateway without a cluster is still to be installed.
            let needed = match cluster_uid {
                "" => Some(driver.needed_for_new(&as_cluster(gateway))),
                _ => preview.agreement.take(),
            };
            preview.is_new = found.is_none();
            if found.is_some_and(|found| !found.is_running()) {
                preview.unfinished = Some(Unfinished::Creation);
            }
            preview.feasible = preview.blockers.is_empty();
            let needed = needed.filter(|_| preview.feasible);
            preview.agreement = needed.map(|needed| needed.with_document(fingerprint(gateway)));
            Ok(preview)
        })
    }

    /// The nodes and machines of a gateway as Palette and MAAS show them now; none while it is being registered.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound); those of the two clients.
    pub fn gateway_status<'a>(&'a self, name: &'a str) -> BoxFuture<'a, Result<Look, Error>> {
        Box::pin(async move {
            let driver = self.of_tenant();
            let gateway = driver.palette.gateways().find(name).await?;
            let cluster_uid = &gateway.spec.spectro_cluster_uid;
            if cluster_uid.is_empty() {
                return Ok(Look {
                    at_ms: self.now_ms(),
                    state: Some(gateway.status.state),
                    ..Look::default()
                });
            }
            let present = driver.present(cluster_uid).await?;
            Watch::of(&driver, name, &present).before().await
        })
    }

    /// A gateway and its cluster are the tenant's, not a project's.
    pub(in crate::palette) fn of_tenant(&self) -> Self {
        Self {
            palette: self.palette.tenant(),
            ..self.clone()
        }
    }
}

/// The cluster of a gateway that was installed: what Palette chose for it is no wish of the document to change it.
pub(super) fn as_installed(gateway: &GatewayDocument, pool: Option<NodePool>) -> ClusterDocument {
    let mut cluster = as_cluster(gateway);
    let Some(pool) = pool else { return cluster };
    cluster.control_plane.name = pool.name;
    cluster.control_plane.size = pool.size;
    let machines = &mut cluster.control_plane.machines;
    if gib_of_gb(machines.min_disk_gb) < LEAST_DISK_GIB {
        machines.min_disk_gb = gb_of_gib(pool.instance_type.min_disk_gib.unwrap_or(0));
    }
    cluster
}
