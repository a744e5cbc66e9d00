//! Cluster deletion: safety checks, progress and leftover resources.

use std::collections::BTreeSet;

use lifecycle_core::Code;
use sdk_transport::{Error, ErrorKind, Suggestion};

use super::context::{Context, FIELD_MANAGER};
use super::machine_maintenance::{clear_remediation_holds, read_protections};
use super::object::{CONFIG_MAP, KUBEADM_TEMPLATE, MACHINE_TEMPLATE, Object, RESOURCE_SET, SECRET};
use super::observe::{ClusterState, Snapshot, flatten_message, observe_existing_cluster};
use super::releases::{
    find_deletion_record, read_record, remove_deletion_record, save_deletion_record,
};
use super::watch::{ClusterWatcher, machine_as_created_resource};
use crate::command::Command;
use crate::deletion::{
    DeletionBackend, DeletionReconciler, find_unreleased_machines, leftover_dns_names,
    protection_error, with_erasure_if_planned,
};
use crate::denied_reads::{is_denial, skipped_check_warning};
use crate::gate::{Cause, Consent, Effect, Permit, Progress, Proposal, Target};
use crate::plan::operation_plan::OperationPlan;
use crate::reconcile::Reporter;
use crate::releases::ReleaseRecord;
use crate::replacement::after_deletion::{announce_keep_out, keep_machines_out};
use crate::status::machine_tracking::AllocationTracker;
use crate::{
    DeletedCluster, DeletionPreview, Leftover, Operation, Purpose, Resource, ResourceKind, Status,
};

/// Field managers of GitOps tools, which would recreate the cluster.
const GITOPS_MANAGERS: [(&str, &str); 4] = [
    ("argocd-controller", "Argo CD"),
    ("argocd-application-controller", "Argo CD"),
    ("kustomize-controller", "Flux"),
    ("helm-controller", "Flux"),
];

pub(super) fn start_delete(
    ctx: &Context,
    command: Command,
    name: &str,
) -> Operation<DeletedCluster> {
    let ctx = ctx.clone();
    let name = name.to_owned();
    let supervisor = ctx.supervise(command, &name);
    Operation::start_keeping_warnings(supervisor, move |report| async move {
        delete_cluster(&ctx, &name, &report).await
    })
}

pub(super) async fn preview_deletion(ctx: &Context, name: &str) -> Result<DeletionPreview, Error> {
    let (observed, cluster) = &match observe_existing_cluster(ctx, name).await {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            find_deletion_record(ctx, name).await?.ok_or(error)?;
            return Ok(DeletionPreview::of(&propose_cleanup(ctx, name).await?));
        }
        found => found?,
    };
    let proposal = propose_deletion(ctx, observed, cluster).await?;
    Ok(DeletionPreview::with_erasure(proposal, Some(&ctx.maas)).await)
}

/// Returns the proposal to finish an interrupted deletion whose Cluster is gone.
async fn propose_cleanup(ctx: &Context, name: &str) -> Result<Proposal, Error> {
    let place = ctx.management_cluster_id().await?;
    let base = OperationPlan::new(Purpose::Delete, name, place, String::new());
    let mut proposal = Proposal::new(Effect::new(base));
    proposal.progress = Progress::Cleanup;
    Ok(proposal)
}

async fn propose_deletion(
    ctx: &Context,
    observed: &Snapshot,
    cluster: &Object,
) -> Result<Proposal, Error> {
    let name = cluster.name();
    let place = ctx.management_cluster_id().await?;
    let mut effect = Effect::new(OperationPlan::for_delete(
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
    let keep_out = announce_keep_out(&observed.replacements().records);
    proposal.skipped_checks.extend(keep_out);
    let is_protected = cluster.annotation(::cluster_api::PROTECTION_ANNOTATION) == Some("true");
    if is_protected && observed.state() != ClusterState::Provisioning {
        proposal.reject(protection_error(ResourceKind::Cluster, name));
    }
    match check_cluster_deletable(ctx, name, cluster, observed).await {
        Err(denial) if is_denial(&denial) => {
            let question = format!("whether cluster \"{name}\" is its own management cluster");
            let warning = skipped_check_warning(&question, &denial);
            proposal.skipped_checks.push(warning);
        }
        Err(error) => proposal.reject(error),
        Ok(()) => {}
    }

    proposal.protections = read_protections(ctx, &proposal.effect, observed).await?;
    let guests = &proposal.protections.guests;
    if let Err(error) = guests.check_deletion(name, &ctx.forecast) {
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
    let (observed, cluster) = &match observe_existing_cluster(ctx, name).await {
        Err(error) if error.kind() == ErrorKind::NotFound => {
            let config_map = find_deletion_record(ctx, name).await?.ok_or(error)?;
            return Box::pin(finish_earlier_deletion(ctx, name, &config_map, report)).await;
        }
        found => found?,
    };
    let proposal = propose_deletion(ctx, observed, cluster).await?;
    let proposal = with_erasure_if_planned(proposal, Some(&ctx.maas), &ctx.limits).await;
    let permit = proposal.admit_and_warn(&ctx.limits, Consent::NONE, report)?;

    let mut config_map = None;
    if cluster.is_deleting() {
        config_map = find_deletion_record(ctx, name).await?;
    }
    // The ConfigMap can also be that of an earlier cluster with this name.
    let record = read_record(config_map.as_ref());
    let record = record.filter(|record| record.deleted_cluster.as_deref() == Some(cluster.uid()));
    let mut watch = ClusterWatcher::start(ctx, name, observed, record).await?;

    let resource = Resource::cluster(name, Some(cluster.uid().to_owned()));
    let resource = resource.in_namespace(&ctx.namespace);
    report.update_created_resources(|created| created.put(resource.clone()));
    AllocationTracker::default().track_allocations(
        &watch.last,
        machine_as_created_resource,
        report,
    );

    report
        .announce_step(format!("{name} (cluster): deleting"))
        .await;
    let releases = &mut watch.releases;
    let is_new = releases.record_deletion(cluster.uid(), cluster.is_deleting());
    let nodes = observed.nodes_with_maas_machine();
    let has_more = releases.record_nodes(Some(&ctx.maas), nodes.iter().collect());
    if has_more.await || is_new {
        config_map = save_deletion_record(&watch, permit, report)
            .await
            .or(config_map);
    }
    clear_remediation_holds(ctx, observed, permit).await?;
    report.set_resume_hint(format!(
        "Cluster API is still deleting cluster \"{name}\"; run {} again to wait for it",
        Suggestion::Delete
    ));

    delete_and_wait(&mut watch, Some(cluster), permit, report).await?;
    report.mark_resource_removed(&resource);
    let replacements = observed.replacements().records;
    keep_machines_out(
        Some(&ctx.maas),
        (cluster.uid(), Some(&replacements)),
        permit,
        report,
    )
    .await;
    report.report_step(format!("{} (namespace): kept", ctx.namespace));

    let deleted = build_result(&watch, Some(cluster), report).await?;
    if let Some(config_map) = &config_map {
        remove_deletion_record(ctx, config_map, permit, report).await;
    }
    Ok(deleted)
}

/// Verifies the release of the recorded machines of a cluster that is already deleted.
async fn finish_earlier_deletion(
    ctx: &Context,
    name: &str,
    config_map: &Object,
    report: &Reporter,
) -> Result<DeletedCluster, Error> {
    let proposal = propose_cleanup(ctx, name).await?;
    let permit = proposal.admit(&ctx.limits, Consent::NONE)?;

    let record = read_record(Some(config_map)).unwrap_or_else(ReleaseRecord::lost);
    let uid = record.deleted_cluster.clone();
    let mut watch = ClusterWatcher::start(ctx, name, &Snapshot::default(), Some(record)).await?;
    if watch.last.unreleased_machines().next().is_some() {
        report.report_step(format!(
            "{name} (cluster): waiting for the release of its machines"
        ));
        delete_and_wait(&mut watch, None, permit, report).await?;
    }

    if let Some(uid) = &uid {
        keep_machines_out(Some(&ctx.maas), (uid, None), permit, report).await;
    }
    let deleted = build_result(&watch, None, report).await?;
    remove_deletion_record(ctx, config_map, permit, report).await;
    Ok(deleted)
}

/// Deletes the Cluster if it still exists, and waits until MAAS has released the machines.
async fn delete_and_wait(
    watch: &mut ClusterWatcher<'_>,
    cluster: Option<&Object>,
    permit: Permit,
    report: &Reporter,
) -> Result<(), Error> {
    let ctx = watch.ctx;
    let backend = ClusterDeletion {
        watch,
        cluster,
        permit,
        stages: BTreeSet::new(),
    };
    let deletion = DeletionReconciler::new(backend, false);
    let status = deletion.run(&ctx.clock, &ctx.watch, report).await?;

    // A machine that another user has just allocated must not become a leftover.
    let has_leftovers = !find_unreleased_machines(&status, machine_as_created_resource).is_empty();
    if has_leftovers && !report.is_timed_out(&ctx.watch) {
        watch.releases.expire_checks();
        if let Err(error) = watch.poll(report).await {
            report.report_poll_failure(&error);
        }
    }
    Ok(())
}

async fn build_result(
    watch: &ClusterWatcher<'_>,
    cluster: Option<&Object>,
    report: &Reporter,
) -> Result<DeletedCluster, Error> {
    let (ctx, name, status) = (watch.ctx, watch.name, &watch.last);
    let record = watch.releases.unreleased();
    if let Some(warning) = record.unverified_warning(name, status, true) {
        report.warn(warning);
    }

    let host = cluster.map_or("", |it| it.str_at("/spec/controlPlaneEndpoint/host"));
    Ok(DeletedCluster {
        warnings: Vec::new(),
        name: name.to_owned(),
        uid: cluster.map(|cluster| cluster.uid().to_owned()),
        duration_s: report.duration_s(),
        leftovers: find_unreleased_machines(status, machine_as_created_resource),
        machines: [status.machines.clone(), record.list_unverified(status)].concat(),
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
    let nodes: Vec<Object> = ctx
        .api
        .list("kubernetes.nodes", "/api/v1/nodes", "")
        .await?;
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
        Leftover::new(
            Resource::object(label, object.uid()).in_namespace(&ctx.namespace),
            "no longer in use".to_owned(),
        )
    });
    Ok(leftovers.collect())
}

struct ClusterDeletion<'w, 'a> {
    watch: &'w mut ClusterWatcher<'a>,
    /// `None` if the Cluster is already deleted.
    cluster: Option<&'w Object>,
    permit: Permit,
    /// The deletion stages that have been reported.
    stages: BTreeSet<String>,
}

impl DeletionBackend for ClusterDeletion<'_, '_> {
    async fn observe(&mut self, report: &Reporter) -> Result<Status, Error> {
        let observed = self.watch.poll(report).await?;
        // The reason names the deletion stage, and the message says what that stage waits for.
        let cluster = observed.cluster.as_ref();
        let deleting = cluster.and_then(|cluster| cluster.condition("Deleting"));
        if let Some(deleting) = deleting.filter(|condition| condition.status == "True")
            && self.stages.insert(deleting.reason.to_owned())
            && !deleting.message.is_empty()
        {
            let name = self.watch.name;
            let stage = flatten_message(deleting.message);
            report.report_step(format!("{name} (cluster): deleting: {stage}"));
        }
        let mut status = self.watch.last.clone();
        if cluster.is_some_and(|cluster| Some(cluster.uid()) != self.cluster.map(Object::uid)) {
            // A new cluster with the same name has been created.
            status.state = Some(ClusterState::Deleted.as_str().to_owned());
        }
        Ok(status)
    }

    async fn delete(&mut self) -> Result<(), Error> {
        match self.cluster {
            Some(cluster) => self.watch.ctx.delete(cluster, self.permit).await,
            None => Ok(()),
        }
    }

    fn timeout_error(&self) -> Error {
        self.watch.timeout_error()
    }
}
