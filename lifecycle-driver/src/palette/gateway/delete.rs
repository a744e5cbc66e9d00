//! Gateway deletion, including the release of its machines.

use std::collections::BTreeMap;
use std::ops::ControlFlow;

use lifecycle_core::{Code, Limits, Millis, can_delete_gateway};
use palette_client::{ClusterSummary, Gateway};
use sdk_transport::{Error, ErrorKind, Suggestion, Suggestion::Retry, message};
use tokio::sync::Mutex;

use crate::command::Command;
use crate::deletion::{
    DeletedCluster, find_abandoned_machines, list_unrecorded_machines, protection_error,
    with_erasure_if_planned,
};
use crate::denied_reads::skipped_check_warning;
use crate::gate::{Consent, Effect, Proposal};
use crate::palette::commands::delete::record::{list_former_machines, record_machines};
use crate::palette::commands::delete::wait_for_deletion;
use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_cluster;
use crate::palette::observe::inventory::list_cloud_accounts;
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::plan::effects::deletion_effect;
use crate::palette::plan::maintenance::read_protections;
use crate::palette::store::cluster::{ClusterState, StoredCluster, is_deletion_started};
use crate::palette::store::profiles::in_scope_of;
use crate::plan::operation_plan::OperationPlan;
use crate::problem::{ignore_error_kinds, none_if_not_found, plan_rejection_to_error};
use crate::reconcile::{Reporter, Wait, poll_until};
use crate::releases::{ReleaseRecord, record_not_saved_warning};
use crate::status::count;
use crate::{DeletionPreview, Operation, Problem, Resource, ResourceKind};

/// If the gateway's cluster has not begun deleting this long after the reset, Palette is not going to delete it.
const RESET_EFFECT_MS: Millis = 15 * 60_000;

pub(crate) fn start_gateway_deletion(context: &Context, name: &str) -> Operation<DeletedCluster> {
    let context = context.for_tenant();
    let name = name.to_owned();
    let supervisor = context.supervise(Command::DeleteGateway, &name);
    Operation::start_keeping_warnings(supervisor, |report| async move {
        run_gateway_deletion(&context, &name, &report).await
    })
    .map(DeletedCluster::check_released)
}

pub(crate) async fn preview_gateway_deletion(
    context: &Context,
    name: &str,
) -> Result<DeletionPreview, Error> {
    let scoped = context.for_tenant();
    let gateway = scoped.palette.gateways().find(name).await?;
    let proposal = propose_gateway_deletion(&scoped, &gateway).await?;
    Ok(DeletionPreview::with_erasure(proposal, context.maas.client()).await)
}

/// Returns the record of an interrupted deletion, unless the gateway was installed again since.
fn read_record(gateway: &Gateway) -> Option<ReleaseRecord> {
    let record = ReleaseRecord::from_annotations(&gateway.metadata.annotations)?;
    let current = &gateway.spec.spectro_cluster_uid;
    (current.is_empty() || record.deleted_cluster.as_ref() == Some(current)).then_some(record)
}

/// Returns the UID of the cluster whose machines the deletion releases. After a reset, only the record has it.
fn find_cluster_uid(gateway: &Gateway) -> Option<String> {
    match &*gateway.spec.spectro_cluster_uid {
        _ if gateway.spec.is_self_hosted => None,
        "" => read_record(gateway)?.deleted_cluster,
        uid => Some(uid.to_owned()),
    }
}

/// Returns the gateway's cluster unless Palette has deleted it, and a watch that also follows the recorded machines.
async fn watch_gateway_cluster<'a>(
    context: &'a Context,
    gateway: &Gateway,
    cluster_uid: &str,
) -> Result<(Option<StoredCluster>, ClusterWatch<'a>), Error> {
    let stored = fetch_cluster(context, cluster_uid).await;
    let stored = if gateway.spec.spectro_cluster_uid.is_empty() {
        ignore_error_kinds(&[ErrorKind::NotFound, ErrorKind::StateConflict], stored)?
    } else {
        Some(stored?)
    };

    let pools = stored.as_ref().map(StoredCluster::pool_names);
    let name = &gateway.metadata.name;
    let mut watch = ClusterWatch::new(context, name, cluster_uid, pools.unwrap_or_default());
    watch.releases.adopt(read_record(gateway));
    Ok((stored, watch))
}

async fn propose_gateway_deletion(context: &Context, gateway: &Gateway) -> Result<Proposal, Error> {
    let name = &gateway.metadata.name;
    let uid = &gateway.metadata.uid;
    let base = OperationPlan::for_delete(ResourceKind::Gateway, name, uid, context.endpoints());
    let mut clusters = context.palette.gateway(uid).clusters().await?.clone();
    let cluster_uid = find_cluster_uid(gateway);
    clusters.retain(|cluster| {
        let uid = &cluster.metadata.uid;
        !context.forecast.is_cluster_deleted(uid) && cluster_uid.as_ref() != Some(uid)
    });
    if let Err(error) = check_gateway_unused(name, &clusters) {
        let mut proposal = Proposal::for_deletion(Effect::new(base));
        proposal.reject(error);
        return Ok(proposal);
    }

    let Some(cluster_uid) = cluster_uid else {
        return Ok(Proposal::for_deletion(Effect::new(base)));
    };

    let (stored, mut watch) = watch_gateway_cluster(context, gateway, &cluster_uid).await?;
    let status = watch.poll(None).await?;
    let mut proposal = Proposal::for_deletion(deletion_effect(base, &status));
    let is_reset = gateway.spec.spectro_cluster_uid.is_empty();
    if !is_reset && stored.is_some_and(|stored| stored.refuses_deletion(&status)) {
        proposal.reject(protection_error(ResourceKind::Gateway, name));
    }
    proposal.protections = read_protections(context, &proposal.effect, &status).await?;
    Ok(proposal)
}

/// Applies the engine's rule. The error has the same kind as that of the client's own check.
fn check_gateway_unused(name: &str, clusters: &[ClusterSummary]) -> Result<(), Error> {
    let users = count(clusters.iter()).min(Limits::default().clusters);
    let verdict = can_delete_gateway(users).map_err(plan_rejection_to_error)?;
    let Some(code) = verdict.code else {
        return Ok(());
    };

    let names: Vec<_> = clusters
        .iter()
        .map(|cluster| &*cluster.metadata.name)
        .collect();
    let message = format!("cannot delete gateway \"{name}\" while clusters use it");
    Err(Error::new(ErrorKind::StateConflict, message)
        .with_evidence("used by", names.join(", "))
        .with_rule(code.as_str())
        .with_hint(message![
            "delete the clusters, or move them to another gateway: see ",
            Suggestion::call_on("gateways", "migrate").for_object("--help")
        ]))
}

async fn run_gateway_deletion(
    context: &Context,
    name: &str,
    report: &Reporter,
) -> Result<DeletedCluster, Error> {
    report.report_step(format!("{name} (gateway): reading current state"));
    let gateway = context.palette.gateways().find(name).await?;
    let proposal = propose_gateway_deletion(context, &gateway).await?;
    let proposal = with_erasure_if_planned(proposal, context.maas.client(), &context.limits).await;
    let permit = context.admit(proposal, Consent::NONE, report)?;

    let uid = gateway.metadata.uid.clone();
    let handle = context.palette.gateway(&uid);
    let resource = Resource::gateway(name, Some(uid.clone()));
    let mut machines = Vec::new();
    let mut leftovers = Vec::new();
    let mut hosts = Vec::new();
    let spec = &gateway.spec;

    if let Some(cluster_uid) = find_cluster_uid(&gateway) {
        let (stored, mut watch) = watch_gateway_cluster(context, &gateway, &cluster_uid).await?;
        watch.poll_initial_status().await?;
        report.update_created_resources(|created| created.put(resource.clone()));
        watch.record_held_machines(report);

        report
            .announce_step(format!("{name} (gateway): releasing machines"))
            .await;
        report.set_resume_hint(format!(
            "Palette is still releasing the machines of gateway \"{name}\"; repeat {Retry} to finish the deletion"
        ));
        if record_machines(&mut watch, stored.as_ref()).await {
            let record = watch.releases.record();
            let saved = permit.record_on_gateway(&context.palette, &gateway, record);
            if let Err(error) = Box::pin(saved).await {
                report.warn(record_not_saved_warning(&error));
            }
        }

        // Reset first: Palette does not release the machines of a gateway that is already deleted.
        if !spec.spectro_cluster_uid.is_empty() {
            permit
                .reset_gateway(&handle)
                .await
                .map_err(|error| explain_refused_reset(error, &uid))?;
        }
        if Box::pin(wait_until_deletion_begins(&mut watch, name, report)).await? {
            wait_for_deletion(&mut watch, &resource, report).await?;
        } else {
            report.warn(machines_kept_warning(name));
        }
        leftovers = watch.unreleased_machines();
        leftovers.extend(find_abandoned_machines(&watch.last, &watch.last));
        machines = list_former_machines(&watch, name, report);
        hosts = stored.map(|stored| stored.api_hosts).unwrap_or_default();
    } else if !spec.is_self_hosted && !spec.cloud_account_uid.is_empty() {
        // A gateway that was reset looks like one whose installation ended before it had machines.
        machines = list_unrecorded_machines(name, &context.maas, report);
    }

    report
        .announce_step(format!("{name} (gateway): deleting"))
        .await;
    if let Some(current) = none_if_not_found(handle.get().await)? {
        check_not_installed_again(&current, &spec.spectro_cluster_uid)?;
    }
    none_if_not_found(permit.delete_gateway(&handle).await)?;
    report.mark_resource_removed(&resource);
    Box::pin(warn_about_remaining_accounts(context, &uid, report)).await;

    let dns_names = match &*hosts {
        [] => Vec::new(),
        hosts => {
            crate::deletion::leftover_dns_names(context.maas.client(), name, hosts, &[], report)
                .await
        }
    };
    Ok(DeletedCluster {
        warnings: Vec::new(),
        name: name.to_owned(),
        uid: Some(uid),
        duration_s: report.duration_s(),
        machines,
        leftovers,
        dns_names,
        objects: Vec::new(),
    })
}

fn explain_refused_reset(error: Error, uid: &str) -> Error {
    if !matches!(error.kind(), ErrorKind::BadRequest | ErrorKind::NotFound) {
        return error;
    }
    error.with_hint(message![
        "to delete the gateway and leave its machines allocated, use ",
        Suggestion::delete_request("/v1/overlords", uid)
    ])
}

/// Returns whether the reset has started the deletion of the gateway's cluster.
async fn wait_until_deletion_begins(
    watch: &mut ClusterWatch<'_>,
    name: &str,
    report: &Reporter,
) -> Result<bool, Error> {
    let context = watch.context;
    let deadline_ms = context.now_ms() + RESET_EFFECT_MS;
    let watch = Mutex::new(watch);

    let poll = || async {
        let status = watch.lock().await.poll(Some(report)).await?;
        let state = ClusterState::from_status(&status);
        let has_begun = is_deletion_started(&status)
            || matches!(state, ClusterState::Deleting | ClusterState::Deleted);
        if has_begun || status.at_ms >= deadline_ms {
            return Ok(ControlFlow::Break(has_begun));
        }

        let minutes = RESET_EFFECT_MS / 60_000;
        Ok(ControlFlow::Continue(Wait::explained(format!(
            "{name} (gateway): waiting up to {minutes} minutes for `status.state` of its cluster to be Deleting"
        ))))
    };
    let has_begun = poll_until(&context.clock, &context.watch, report, poll).await;
    has_begun.map_err(|error| match error.kind() {
        ErrorKind::Timeout => error.with_hint(message![
            "repeat ",
            Retry,
            " with a timeout of at least 20 minutes, because each run waits 15 minutes for the reset"
        ]),
        _ => error,
    })
}

/// Such an account still holds a MAAS API key, but no cluster can use it.
async fn warn_about_remaining_accounts(context: &Context, gateway_uid: &str, report: &Reporter) {
    let scopes = context
        .palette
        .former_project()
        .into_iter()
        .chain([context.palette.clone()]);
    let mut by_uid = BTreeMap::new();
    let mut failure = None;
    for palette in scopes {
        let accounts = list_cloud_accounts(&palette).await.unwrap_or_else(|error| {
            failure = Some(error);
            Vec::new()
        });
        let accounts = accounts.into_iter();
        let remaining = accounts.filter(|account| account.gateway_uid() == Some(gateway_uid));
        by_uid.extend(remaining.map(|account| (account.metadata.uid.clone(), account.metadata)));
    }
    if let Some(error) = failure {
        let question = "whether cloud accounts still refer to the deleted gateway";
        report.warn(skipped_check_warning(question, &error));
    }

    for (uid, account) in by_uid {
        let name = &account.name;
        let message =
            format!("cloud account \"{name}\" remains, and refers to the deleted gateway");
        let delete = Suggestion::call_on("cloud_account", "delete").for_object(&uid);
        let hint = message![
            "delete it in the Palette UI, or with ",
            in_scope_of(&account, delete)
        ];
        report.warn(
            Problem::new(Code::Orphans, "", message)
                .hint(hint)
                .into_warning(),
        );
    }
}

fn machines_kept_warning(name: &str) -> Problem {
    let message = format!("the reset has not released the machines of gateway \"{name}\"");
    Problem::new(Code::Orphans, "", message)
        .hint("release the machines that the result lists as leftovers")
}

/// Fails if the gateway has a new cluster, whose machines would stay allocated after the deletion.
fn check_not_installed_again(gateway: &Gateway, released_uid: &str) -> Result<(), Error> {
    let cluster_uid = &gateway.spec.spectro_cluster_uid;
    if cluster_uid.is_empty() || cluster_uid == released_uid {
        return Ok(());
    }
    let name = &gateway.metadata.name;
    let message =
        format!("another user or process installed gateway \"{name}\" during its deletion");
    Err(
        Error::new(ErrorKind::StateConflict, message).with_hint(message![
            "repeat ",
            Retry,
            " to delete the new installation"
        ]),
    )
}
