//! Deleting a cluster: what it waits for, and what stays behind.

use std::collections::BTreeSet;

use futures_util::future::BoxFuture;
use lifecycle_core::Code;
use sdk_transport::{Error, ErrorKind};

use super::ClusterApiDriver;
use super::context::MANAGER;
use super::object::{CONFIG_MAP, KUBEADM_TEMPLATE, MACHINE_TEMPLATE, Object, RESOURCE_SET, SECRET};
use super::observe::{Observed, in_one_line};
use super::watch::{Watch, machine};
use crate::deletion::{DeletionBackend, DeletionReconciler, leftover_dns_names, leftover_machines};
use crate::inventory::vm_hosts::check_no_guests;
use crate::plan::limits::Permit;
use crate::problem::tolerate;
use crate::reconcile::operation::{Operation, Reporter};
use crate::status::Look;
use crate::status::machines::AllocationTracker;
use crate::{DeletedCluster, DeletionPreview, Leftover, Problem, Resource};

/// What has objects follow a repository: it would make the cluster again.
const FOLLOWERS: [(&str, &str); 4] = [
    ("argocd-controller", "Argo CD"),
    ("argocd-application-controller", "Argo CD"),
    ("kustomize-controller", "Flux"),
    ("helm-controller", "Flux"),
];

impl ClusterApiDriver {
    /// Deletes a cluster, waits until MAAS has its machines back, and names what stays behind. Only clusters that were made from a document are
    /// deleted, and never the one that the controllers themselves run on.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); [`Refused`](ErrorKind::Refused) for a cluster that others keep; [`Timeout`](ErrorKind::Timeout) with what it
    /// waits for; those of the clients.
    pub fn delete(&self, name: &str) -> Operation<DeletedCluster> {
        let (driver, name) = (self.clone(), name.to_owned());
        Operation::start(self.clock.clone(), move |report| async move {
            driver.remove_cluster(&name, &report).await
        })
    }

    /// What [`ClusterApiDriver::delete`] would do. Changes nothing.
    ///
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound); those of the clients. What stands in the way is in [`DeletionPreview::blockers`].
    pub fn preview_delete<'a>(
        &'a self,
        name: &'a str,
    ) -> BoxFuture<'a, Result<DeletionPreview, Error>> {
        Box::pin(async move {
            let (seen, cluster) = &self.existing(name).await?;
            let before = self.look(seen, &Look::default()).await?;
            let held = before
                .unreleased_machines()
                .map(|it| &*it.system_id)
                .collect();
            let then = format!("{name} is not deleted");
            let outcomes = [
                self.may_delete(name, cluster, seen).await,
                self.check_maintenance(seen, &held, &then).await,
                check_no_guests(&self.maas, &held, &then).await,
            ];
            let blockers = outcomes.into_iter().filter_map(Result::err);
            let blockers = blockers.map(|error| Problem::from_error(&error)).collect();
            let needed = seen.needed_to_delete(name, cluster, self.place().await?);
            Ok(DeletionPreview::new(needed, blockers))
        })
    }

    async fn remove_cluster(&self, name: &str, report: &Reporter) -> Result<DeletedCluster, Error> {
        report.step(format!("looking at {name}"));
        let (seen, cluster) = &self.existing(name).await?;
        if cluster.leaving_since_ms().is_none() {
            self.may_delete(name, cluster, seen).await?;
        }
        let before = self.look(seen, &Look::default()).await?;
        if cluster.leaving_since_ms().is_none() {
            let held = before
                .unreleased_machines()
                .map(|it| &*it.system_id)
                .collect();
            let then = format!("{name} is not deleted");
            self.check_maintenance(seen, &held, &then).await?;
            check_no_guests(&self.maas, &held, &then).await?;
        }
        let needed = seen.needed_to_delete(name, cluster, self.place().await?);
        self.limits.check(&needed, needed.machines_lost(), None)?;
        let permit = self.limits.permit(&needed, None)?;
        let resource = Resource::cluster(name, Some(cluster.uid().to_owned()));
        let resource = resource.in_namespace(&self.namespace);
        report.update_created(|created| created.put(resource.clone()));
        AllocationTracker::default().record(&before, machine, report);
        report.announce(format!("deleting {name}")).await;
        self.end_service(seen).await?;
        report.set_resume_hint(format!(
            "Cluster API goes on deleting {name}: `delete` again waits for it"
        ));
        let mut leaving = Removed {
            watch: Watch::new(self, name, before),
            cluster,
            permit,
            stages: BTreeSet::new(),
        };
        let deletion = DeletionReconciler::new(&mut leaving, false);
        let look = deletion.run(&self.clock, &self.watch, report).await?;
        report.record_removed(&resource);
        report.step(format!("the namespace {} stays", self.namespace));
        let host = cluster.text("/spec/controlPlaneEndpoint/host");
        Ok(DeletedCluster {
            name: name.to_owned(),
            uid: Some(cluster.uid().to_owned()),
            duration_s: report.duration_s(),
            leftovers: leftover_machines(&look, machine),
            machines: look.machines.clone(),
            dns_names: self.dns_names_left(name, host, report).await,
            objects: self.objects_left(name).await?,
        })
    }

    /// The name of the API server, and another one that the provider may have made for it: it forgets the first if it looks again too soon.
    async fn dns_names_left(&self, cluster: &str, host: &str, report: &Reporter) -> Vec<Leftover> {
        let mut names = Vec::new();
        if !host.is_empty() {
            names = leftover_dns_names(&self.maas, cluster, &[host.to_owned()], report).await;
        }
        let mut alike = leftover_dns_names(&self.maas, cluster, &[], report).await;
        alike.retain(|name| !names.contains(name));
        [names, alike].concat()
    }

    /// Whether deleting it would surprise somebody.
    async fn may_delete(&self, name: &str, cluster: &Object, seen: &Observed) -> Result<(), Error> {
        let refused = |message: String| Error::refused(Code::Unsupported.as_str(), message);
        let managers = cluster.managers();
        let mut followers = FOLLOWERS.iter();
        if let Some((_, follower)) = followers.find(|(manager, _)| managers.contains(manager)) {
            let message = format!("{follower} keeps {name} as its repository says");
            return Err(refused(message).with_hint("delete it there, or it comes back"));
        }
        if !managers.contains(&MANAGER) && cluster.label(::cluster_api::CLUSTER_LABEL).is_none() {
            let by = managers.join(" and ");
            return Err(
                refused(format!("{name} was not made from a document, but by {by}"))
                    .with_hint("whoever made it can delete it, with its machines and their data"),
            );
        }
        if self.is_at_home_in(seen).await? {
            return Err(refused(format!(
                "the controllers of Cluster API run on {name} itself: it cannot delete itself to the end"
            ))
            .with_hint("move its objects to another management cluster first: `clusterctl move`"));
        }
        Ok(())
    }

    /// Whether nodes of the management cluster are machines of this one.
    async fn is_at_home_in(&self, seen: &Observed) -> Result<bool, Error> {
        let nodes = self.api.list("kubernetes.nodes", "/api/v1/nodes", "").await;
        // Whoever may not list nodes has to know it.
        let nodes: Vec<Object> = tolerate(&[ErrorKind::Forbidden], nodes)?.unwrap_or_default();
        let id = |object: &Object| object.text("/spec/providerID").to_owned();
        let ours: BTreeSet<String> = seen.machines.iter().map(id).collect();
        let mut nodes = nodes.iter().map(id);
        Ok(nodes.any(|id| !id.is_empty() && ours.contains(&id)))
    }

    /// What was applied for a cluster and does not go with it.
    async fn objects_left(&self, name: &str) -> Result<Vec<Leftover>, Error> {
        let kinds = [
            &MACHINE_TEMPLATE,
            &KUBEADM_TEMPLATE,
            &RESOURCE_SET,
            &CONFIG_MAP,
            &SECRET,
        ];
        let found = self.all_of(&kinds, name).await?.into_iter();
        let stays = |object: &Object| {
            object.managers().contains(&MANAGER)
                && object.leaving_since_ms().is_none()
                && object.0.pointer("/metadata/ownerReferences").is_none()
        };
        let left = found.filter(stays).map(|object| {
            let called = format!("{}/{}", object.kind().to_lowercase(), object.name());
            Leftover {
                resource: Resource::object(called, object.uid()).in_namespace(&self.namespace),
                detail: "nothing refers to it any more".to_owned(),
            }
        });
        Ok(left.collect())
    }
}

/// A cluster that goes.
struct Removed<'a> {
    watch: Watch<'a>,
    cluster: &'a Object,
    permit: Permit,
    /// The stages of the deletion that were reported.
    stages: BTreeSet<String>,
}

impl DeletionBackend for Removed<'_> {
    async fn observe(&mut self, report: &Reporter) -> Result<Look, Error> {
        let seen = self.watch.poll(report).await?;
        // The reason is the stage of the deletion, the message what it waits for.
        let cluster = seen.cluster.as_ref();
        let deleting = cluster.and_then(|it| it.condition("Deleting"));
        if let Some(deleting) = deleting.filter(|it| it.status == "True")
            && self.stages.insert(deleting.reason.to_owned())
            && !deleting.message.is_empty()
        {
            report.step(format!("waiting: {}", in_one_line(deleting.message)));
        }
        let mut look = self.watch.last.clone();
        if cluster.is_some_and(|it| it.uid() != self.cluster.uid()) {
            // Somebody has made another one of this name.
            look.state = Some("Deleted".to_owned());
        }
        Ok(look)
    }

    async fn delete(&mut self) -> Result<(), Error> {
        self.watch.driver.remove(self.cluster, self.permit).await
    }

    fn timeout_error(&self) -> Error {
        self.watch.late()
    }
}
