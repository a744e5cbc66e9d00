//! Cluster deletion: safety checks, progress and leftover resources.

use std::collections::BTreeSet;

use lifecycle_core::Code;
use sdk_transport::{Error, ErrorKind, Suggestion};

use super::context::{Context, FIELD_MANAGER};
use super::machine_maintenance::{clear_remediation_holds, read_protections};
use super::object::{CONFIG_MAP, KUBEADM_TEMPLATE, MACHINE_TEMPLATE, Object, RESOURCE_SET, SECRET};
use super::observe::{
    ClusterState, Snapshot, flatten_message, observe_existing_cluster, read_cluster_status,
};
use super::watch::{ClusterWatcher, machine_as_created_resource};
use crate::deletion::{
    DeletionBackend, DeletionReconciler, find_unreleased_machines, leftover_dns_names,
    with_erasure_if_planned,
};
use crate::gate::{Cause, Consent, Effect, Permit, Proposal, Target};
use crate::inventory::vm_hosts::check_no_guest_vms;
use crate::plan::saved_plan::SavedPlan;
use crate::problem::ignore_error_kinds;
use crate::reconcile::{Reporter, Supervisor};
use crate::status::machine_tracking::AllocationTracker;
use crate::{DeletedCluster, DeletionPreview, Leftover, Operation, Resource, ResourceKind, Status};

/// Field managers of GitOps tools, which would recreate the cluster.
const GITOPS_MANAGERS: [(&str, &str); 4] = [
    ("argocd-controller", "Argo CD"),
    ("argocd-application-controller", "Argo CD"),
    ("kustomize-controller", "Flux"),
    ("helm-controller", "Flux"),
];

pub(super) fn start_delete(ctx: &Context, name: &str) -> Operation<DeletedCluster> {
    let ctx = ctx.clone();
    let name = name.to_owned();
    let supervisor = Supervisor::new("delete", &name, &ctx.clock).limited_by(&ctx.watch);
    Operation::start(supervisor, move |report| async move {
        delete_cluster(&ctx, &name, &report).await
    })
}

pub(super) async fn preview_deletion(ctx: &Context, name: &str) -> Result<DeletionPreview, Error> {
    let (observed, cluster) = &observe_existing_cluster(ctx, name).await?;
    let proposal = propose_deletion(ctx, observed, cluster).await?;
    Ok(DeletionPreview::with_erasure(proposal, Some(&ctx.maas)).await)
}

async fn propose_deletion(
    ctx: &Context,
    observed: &Snapshot,
    cluster: &Object,
) -> Result<Proposal, Error> {
    let name = cluster.name();
    let place = ctx.management_cluster_id().await?;
    let mut effect = Effect::new(SavedPlan::for_delete(
        ResourceKind::Cluster,
        name,
        cluster.uid(),
        place,
    ));
    let machines = Target::of_nodes(&observed.nodes_with_maas_machine(), &[]);

    // Cluster API continues a deletion regardless, and `delete` only waits for it.
    if cluster.is_deleting() {
        effect.add_machines(machines, Cause::EarlierRequest);
        return Ok(Proposal::for_deletion(effect));
    }

    effect.add_machines(machines, Cause::Removal);
    let mut proposal = Proposal::for_deletion(effect);
    if let Err(error) = check_cluster_deletable(ctx, name, cluster, observed).await {
        proposal.reject(error);
    }

    proposal.protections = read_protections(ctx, &proposal.effect, observed).await?;
    let hosts = proposal.effect.system_ids_at_risk();
    let consequence = format!("cluster \"{name}\" cannot be deleted");
    if let Err(error) = check_no_guest_vms(&ctx.maas, &hosts, &consequence, &ctx.forecast).await {
        proposal.reject(error);
    }
    Ok(proposal)
}

async fn delete_cluster(
    ctx: &Context,
    name: &str,
    report: &Reporter,
) -> Result<DeletedCluster, Error> {
    report.report_step(format!("{name} (cluster): reading current state"));
    let (observed, cluster) = &observe_existing_cluster(ctx, name).await?;
    let proposal = propose_deletion(ctx, observed, cluster).await?;
    let proposal = with_erasure_if_planned(proposal, Some(&ctx.maas), &ctx.limits).await;
    let permit = proposal.admit(&ctx.limits, Consent::NONE)?;
    let before = read_cluster_status(ctx, observed, &Status::default()).await?;

    let resource = Resource::cluster(name, Some(cluster.uid().to_owned()));
    let resource = resource.in_namespace(&ctx.namespace);
    report.update_created_resources(|created| created.put(resource.clone()));
    AllocationTracker::default().track_allocations(&before, machine_as_created_resource, report);

    report
        .announce_step(format!("{name} (cluster): deleting"))
        .await;
    clear_remediation_holds(ctx, observed, permit).await?;
    report.set_resume_hint(format!(
        "Cluster API is still deleting cluster \"{name}\"; run {} again to wait for it",
        Suggestion::Delete
    ));

    let backend = ClusterDeletion {
        watch: ClusterWatcher::new(ctx, name, before),
        cluster,
        permit,
        stages: BTreeSet::new(),
    };
    let deletion = DeletionReconciler::new(backend, false);
    let status = deletion.run(&ctx.clock, &ctx.watch, report).await?;

    report.mark_resource_removed(&resource);
    report.report_step(format!("{} (namespace): kept", ctx.namespace));
    let host = cluster.str_at("/spec/controlPlaneEndpoint/host");
    Ok(DeletedCluster {
        name: name.to_owned(),
        uid: Some(cluster.uid().to_owned()),
        duration_s: report.duration_s(),
        leftovers: find_unreleased_machines(&status, machine_as_created_resource),
        machines: status.machines.clone(),
        dns_names: find_leftover_dns_names(ctx, name, host, report).await,
        objects: find_leftover_objects(ctx, name).await?,
    })
}

/// Also finds similar names: the provider can create a second record if it reconciles again too soon.
async fn find_leftover_dns_names(
    ctx: &Context,
    cluster: &str,
    host: &str,
    report: &Reporter,
) -> Vec<Leftover> {
    let mut names = Vec::new();
    if !host.is_empty() {
        names = leftover_dns_names(Some(&ctx.maas), cluster, &[host.to_owned()], &[], report).await;
    }
    let mut similar = leftover_dns_names(Some(&ctx.maas), cluster, &[], &[], report).await;
    similar.retain(|name| !names.contains(name));
    [names, similar].concat()
}

/// Rejects a cluster that a GitOps tool manages, that has no document, or that hosts the controllers.
async fn check_cluster_deletable(
    ctx: &Context,
    name: &str,
    cluster: &Object,
    observed: &Snapshot,
) -> Result<(), Error> {
    let refused = |message: String| Error::refused(Code::Unsupported.as_str(), message);
    let managers = cluster.field_managers();
    let mut tools = GITOPS_MANAGERS.iter();
    if let Some((_, tool)) = tools.find(|(manager, _)| managers.contains(manager)) {
        let message =
            format!("cannot delete cluster \"{name}\": {tool} manages it and would recreate it");
        return Err(refused(message).with_hint(format!(
            "remove the cluster from the repository that {tool} syncs"
        )));
    }

    if !managers.contains(&FIELD_MANAGER) && cluster.label(::cluster_api::CLUSTER_LABEL).is_none() {
        let message =
            format!("cannot delete cluster \"{name}\": it was not created by palette-maas");
        let error = refused(message).with_evidence("field managers", managers.join(", "));
        return Err(error.with_hint("delete the cluster with the tool that created it"));
    }

    if hosts_management_cluster(ctx, observed).await? {
        return Err(refused(format!(
            "cannot delete cluster \"{name}\": it is its own management cluster"
        ))
        .with_hint("move its objects to another management cluster with `clusterctl move`"));
    }

    Ok(())
}

async fn hosts_management_cluster(ctx: &Context, observed: &Snapshot) -> Result<bool, Error> {
    let nodes = ctx.api.list("kubernetes.nodes", "/api/v1/nodes", "").await;
    // Skip the check if the user may not list nodes.
    let nodes: Vec<Object> =
        ignore_error_kinds(&[ErrorKind::Forbidden], nodes)?.unwrap_or_default();
    let id = |object: &Object| object.str_at("/spec/providerID").to_owned();
    let ours: BTreeSet<String> = observed.machines.iter().map(id).collect();
    let mut nodes = nodes.iter().map(id);
    Ok(nodes.any(|id| !id.is_empty() && ours.contains(&id)))
}

/// Returns the applied objects that are not garbage-collected with the cluster.
async fn find_leftover_objects(ctx: &Context, name: &str) -> Result<Vec<Leftover>, Error> {
    let kinds = [
        &MACHINE_TEMPLATE,
        &KUBEADM_TEMPLATE,
        &RESOURCE_SET,
        &CONFIG_MAP,
        &SECRET,
    ];
    let found = ctx.list_by_kinds(&kinds, name).await?.into_iter();
    let is_leftover = |object: &Object| {
        object.field_managers().contains(&FIELD_MANAGER)
            && !object.is_deleting()
            && object.0.pointer("/metadata/ownerReferences").is_none()
    };
    let leftovers = found.filter(is_leftover).map(|object| {
        let label = format!("{}/{}", object.kind().to_lowercase(), object.name());
        Leftover {
            resource: Resource::object(label, object.uid()).in_namespace(&ctx.namespace),
            detail: "no longer in use".to_owned(),
        }
    });
    Ok(leftovers.collect())
}

struct ClusterDeletion<'a> {
    watch: ClusterWatcher<'a>,
    cluster: &'a Object,
    permit: Permit,
    /// The deletion stages that have been reported.
    stages: BTreeSet<String>,
}

impl DeletionBackend for ClusterDeletion<'_> {
    async fn observe(&mut self, report: &Reporter) -> Result<Status, Error> {
        let observed = self.watch.poll(report).await?;
        // The reason names the deletion stage, and the message says what that stage waits for.
        let cluster = observed.cluster.as_ref();
        let deleting = cluster.and_then(|cluster| cluster.condition("Deleting"));
        if let Some(deleting) = deleting.filter(|condition| condition.status == "True")
            && self.stages.insert(deleting.reason.to_owned())
            && !deleting.message.is_empty()
        {
            let name = self.cluster.name();
            let stage = flatten_message(deleting.message);
            report.report_step(format!("{name} (cluster): deleting: {stage}"));
        }
        let mut status = self.watch.last.clone();
        if cluster.is_some_and(|cluster| cluster.uid() != self.cluster.uid()) {
            // A new cluster with the same name has been created.
            status.state = Some(ClusterState::Deleted.as_str().to_owned());
        }
        Ok(status)
    }

    async fn delete(&mut self) -> Result<(), Error> {
        self.watch.ctx.delete(self.cluster, self.permit).await
    }

    fn timeout_error(&self) -> Error {
        self.watch.timeout_error()
    }
}
