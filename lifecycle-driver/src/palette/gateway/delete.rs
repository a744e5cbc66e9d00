//! The deletion of a gateway, after which MAAS has its machines back.

use futures_util::future::BoxFuture;
use palette_client::Gateway;
use sdk_transport::{Error, ErrorKind};

use crate::deletion::{DeletedCluster, leftover_machines};
use crate::palette::driver::Driver;
use crate::palette::watch::ClusterWatch;
use crate::problem::if_found;
use crate::reconcile::operation::{Operation, Reporter};
use crate::status::machines::AllocationTracker;
use crate::{Agreement, DeletionPreview, Problem, Resource, ResourceKind};

impl Driver {
    /// Deletes a private cloud gateway, and waits until MAAS has its machines back. What does not come back is named as left over, with the
    /// command that releases it.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); [`StateConflict`](ErrorKind::StateConflict) that names the clusters that need the gateway; those of the
    /// two clients.
    pub fn delete_gateway(&self, name: &str) -> Operation<DeletedCluster> {
        let driver = self.of_tenant();
        let name = name.to_owned();
        Operation::start(self.clock.clone(), |report| async move {
            driver.remove_gateway(&name, &report).await
        })
    }

    /// What [`Driver::delete_gateway`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); those of the two clients. What stands in the way is in [`DeletionPreview::blockers`].
    pub fn preview_delete_gateway<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(async move {
            let driver = self.of_tenant();
            let gateway = driver.palette.gateways().find(name).await?;
            let (required, blocker) = driver.needed_without(&gateway).await?;
            let blockers = blocker.iter().map(Problem::from_error).collect();
            Ok(DeletionPreview::new(required, blockers))
        })
    }

    /// What the deletion of a gateway costs, and why it cannot go.
    async fn needed_without(&self, gateway: &Gateway) -> Result<(Agreement, Option<Error>), Error> {
        let (name, uid) = (&gateway.metadata.name, &gateway.metadata.uid);
        let mut required = Agreement::for_delete(ResourceKind::Gateway, name, uid, self.place());
        let cluster_uid = &gateway.spec.spectro_cluster_uid;
        if cluster_uid.is_empty() || gateway.spec.is_self_hosted {
            return Ok((required.seal(), None));
        }
        let clusters = self.palette.gateway(uid).clusters().await?.into_iter();
        let clusters: Vec<String> = clusters.map(|cluster| cluster.metadata.name).collect();
        if !clusters.is_empty() {
            let message = format!("clusters need the gateway: {}", clusters.join(", "));
            let error = Error::new(ErrorKind::StateConflict, message).with_hint(
                "hand them to another gateway with `migrate()`; once no cluster needs it, it can go",
            );
            return Ok((required.seal(), Some(error)));
        }
        let stored = self.stored(cluster_uid).await?;
        let before = ClusterWatch::from_stored(self, name, &stored)
            .take_baseline()
            .await?;
        required.add_lost_nodes(&before.nodes);
        let consequence = format!("{name} is not deleted");
        let blocker = self.check_maintenance(&before, &consequence).await.err();
        Ok((required.seal(), blocker))
    }

    async fn remove_gateway(&self, name: &str, report: &Reporter) -> Result<DeletedCluster, Error> {
        report.step(format!("looking at the gateway {name}"));
        let gateway = self.palette.gateways().find(name).await?;
        let (required, blocker) = self.needed_without(&gateway).await?;
        if let Some(error) = blocker {
            return Err(error);
        }
        self.limits
            .check(&required, required.machines_lost(), None)?;
        let permit = self.limits.permit(&required, None)?;
        let uid = gateway.metadata.uid;
        let handle = self.palette.gateway(&uid);
        let resource = Resource::gateway(name, Some(uid.clone()));
        let mut machines = Vec::new();
        let (mut leftovers, mut hosts) = (Vec::new(), Vec::new());
        let cluster_uid = gateway.spec.spectro_cluster_uid;
        if !cluster_uid.is_empty() && !gateway.spec.is_self_hosted {
            let stored = self.stored(&cluster_uid).await?;
            let mut watch = ClusterWatch::from_stored(self, name, &stored);
            hosts = stored.api_hosts;
            let before = watch.take_baseline().await?;
            report.update_created(|created| created.put(resource.clone()));
            AllocationTracker::default().record(
                &before,
                |machine| watch.machine_resource(machine),
                report,
            );
            report
                .announce(format!("giving back the machines of {name}"))
                .await;
            report.set_resume_hint(format!(
                "Palette goes on giving back the machines of {name}: the same call waits for it"
            ));
            // Palette forgets the machines of a gateway that is deleted before.
            permit.reset_gateway(&handle).await?;
            let look = self.watch_removal(&mut watch, report).await?;
            leftovers = leftover_machines(&look, |machine| watch.machine_resource(machine));
            machines = look.machines;
        }
        report
            .announce(format!("deleting the gateway {name}"))
            .await;
        if_found(permit.delete_gateway(&handle).await)?;
        report.record_removed(&resource);
        let dns_names = match &*hosts {
            [] => Vec::new(),
            hosts => crate::deletion::leftover_dns_names(&self.maas, name, hosts, report).await,
        };
        Ok(DeletedCluster {
            name: name.to_owned(),
            uid: Some(uid),
            duration_s: report.duration_s(),
            machines,
            leftovers,
            dns_names,
            objects: Vec::new(),
        })
    }
}
