//! The preview and check of `apply`, for new and existing clusters.

use futures_util::future::BoxFuture;
use lifecycle_core::{Code, PreviewOptions, preview};
use sdk_transport::Error;

use super::context::Context;
use super::create::plan_creation;
use super::guarded_requests::saved_plan_for_update;
use super::plan::{
    blockers_with_source_positions, build_update_plan, check_key_for_update, locate,
};
use super::project::{find_cluster_and_project, try_scope_to_cluster_project};
use super::reconciler::UpdateReconciler;
use super::repave::{Approval, needs_user_approval};
use super::stored_cluster::ClusterState;
use super::watch::failed_packs_error;
use crate::deletion::cluster_deleting_error;
use crate::inventory::cluster_moves::predict_moves;
use crate::plan::preview::workload_downtime_s;
use crate::problem::problems_from_error;
use crate::{ClusterPreview, DocumentRef, Preflight, Problem, Unfinished};

/// Boxed and not generic, so that the future is compiled here rather than in each calling crate.
pub(crate) fn preview_apply<'a>(
    context: &'a Context,
    source: DocumentRef<'a>,
) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
    Box::pin(async move {
        let name = source.name();
        let (scoped, found) = find_cluster_and_project(context, name).await?;
        let mut preview = match found {
            Some(found) if found.state() == ClusterState::Deleting => ClusterPreview {
                blockers: vec![Problem::from_error(&cluster_deleting_error(name))],
                ..ClusterPreview::empty(name)
            },
            Some(found) => preview_existing_cluster(&scoped, source, &found.uid).await?,
            None => plan_creation(&scoped, source)
                .await
                .preview(&scoped, source.document)?,
        };
        preview.project = scoped.project.name().map(str::to_owned);
        preview.feasible = preview.blockers.is_empty();
        if !preview.feasible {
            preview.agreement = None;
        }
        Ok(preview)
    })
}

pub(crate) async fn preview_existing_cluster(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
) -> Result<ClusterPreview, Error> {
    let plan = build_update_plan(context, source, uid).await?;
    let diff = plan.diff;
    let is_complete = UpdateReconciler::new(context, source, &diff, Approval::default())
        .is_complete(&diff.status);

    let mut result = ClusterPreview {
        changes: diff.changes.to_changes(),
        unfinished: match diff.is_being_created() {
            true => Some(Unfinished::Creation),
            false => (diff.changes.steps.is_empty() && !is_complete).then_some(Unfinished::Change),
        },
        ..ClusterPreview::empty(source.name())
    };

    match plan.outcome {
        Ok(update) => {
            // A replacement in progress may be using the spare machines, which is not a blocker.
            if !diff.resumes_approved_repave() {
                result.blockers = blockers_with_source_positions(source, &update.plan);
            }
            result.warnings = update.warnings;
            if let Some(problem) = diff.machine_in_maintenance_error() {
                result.warnings.retain(|it| it.code != problem.code);
                result.blockers.push(problem);
            }
            result.plan = update.plan;
            result.needs_approval = needs_user_approval(context, &diff).await?;
        }
        // `apply` waits for the cluster first.
        Err(error) if error.code() == Code::UpdateWhileProvisioning.as_str() => {
            let problem = Problem::from_error(&error).into_warning();
            let hint =
                "no action is needed: `apply` waits until the cluster is running, then updates it";
            result.warnings.push(problem.hint(hint));
            result.plan = preview(
                &diff.world,
                None,
                &PreviewOptions::sized_for(&diff.world, None),
            );
            result.needs_approval = needs_user_approval(context, &diff).await?;
        }
        Err(error) => {
            result.blockers = problems_from_error(&error);
            return Ok(result);
        }
    }

    match check_key_for_update(context, &diff)
        .await
        .map(|problem| locate(problem, source))
    {
        Some(problem) if problem.is_error() => result.blockers.push(problem),
        warning => result.warnings.extend(warning),
    }

    let failed_packs = failed_packs_error(source.name(), &diff.status);
    result
        .warnings
        .extend(failed_packs.map(|error| Problem::from_error(&error).into_warning()));

    result.replaces = diff.replaced_nodes();
    result.warn_if_node_rejoins(source.document, &diff.status.nodes);
    result.in_use = diff.count_nodes_in_use();

    let required = saved_plan_for_update(context, source.document, &diff);
    let (nodes, machines) = (&diff.status.nodes, &diff.world.observed.machines);
    context
        .forecast
        .propose(|| predict_moves(source.document, &required, nodes, machines));
    result.agreement = Some(required);

    let limit = source.document.max_lost;
    let too_many = context
        .limits
        .limit_warning(result.agreement.as_ref(), result.in_use, limit);
    result.warnings.extend(too_many);

    result.without_workers_s = workload_downtime_s(source.document, &result.plan);
    Ok(result)
}

pub(crate) fn preflight_document<'a>(
    context: &'a Context,
    source: DocumentRef<'a>,
) -> BoxFuture<'a, Preflight> {
    Box::pin(async move {
        let scoped = try_scope_to_cluster_project(context, source.name()).await;
        let creation = plan_creation(&scoped, source).await;
        let preflight = creation.preflight.clone();
        let preview = match &creation.planned {
            Ok((.., palette)) if matches!(palette.cluster, Ok(Some(_))) => {
                preview_apply(context, source).await
            }
            _ => creation.preview(&scoped, source.document),
        };
        preflight.with_plan_check(preview)
    })
}
