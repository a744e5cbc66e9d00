//! The preview and check of `apply`, for new and existing clusters.

use futures_util::future::BoxFuture;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{PreviewOptions, preview};
use sdk_transport::Error;

use super::create::plan_creation;
use crate::deletion::cluster_deleting_error;
use crate::gate::Assessment;
use crate::inventory::cluster_moves::predict_moves;
use crate::palette::context::Context;
use crate::palette::observe::project::find_cluster_of_document;
use crate::palette::observe::watch::failed_packs_error;
use crate::palette::plan::diff::ClusterDiff;
use crate::palette::plan::estimate::{Rollout, add_remaining_work};
use crate::palette::plan::goal::{UpdateGoal, awaited_packs, awaited_profiles};
use crate::palette::plan::omitted::list_kept;
use crate::palette::plan::proposal::ProposedUpdate;
use crate::palette::plan::sections::cluster_settings::reject_unusable_document;
use crate::palette::plan::update::{blockers_with_source_positions, build_update_plan};
use crate::palette::plan::usage::describe_usage;
use crate::palette::store::cluster::ClusterState;
use crate::plan::preview::workload_downtime_s;
use crate::reconcile::on_heap;
use crate::remaining::RemainingWork;
use crate::remaining::text::unfinished_upgrade_warnings;
use crate::{ClusterPreview, DocumentRef, Preflight, Problem, Unfinished};

/// Boxed and not generic, so that the future is compiled here rather than in each calling crate.
pub(crate) fn assess_apply<'a>(
    context: &'a Context,
    source: DocumentRef<'a>,
) -> BoxFuture<'a, Result<Assessment<ClusterPreview>, Error>> {
    Box::pin(async move {
        let name = source.name();
        if let Err(error) = reject_unusable_document(source) {
            return Ok(Assessment::rejected(name, error));
        }

        let (scoped, found) =
            on_heap(|| find_cluster_of_document(context, source.document)).await?;
        let mut assessed = match found {
            Some(found) if found.state() == ClusterState::Deleting => {
                Assessment::rejected(name, cluster_deleting_error(name))
            }
            Some(found) => on_heap(|| assess_existing_cluster(&scoped, source, &found.uid)).await?,
            None => plan_creation(&scoped, source)
                .await
                .assess(&scoped, source.document)?,
        };
        assessed.preview.project = scoped.project.name().map(str::to_owned);
        Ok(assessed)
    })
}

pub(crate) async fn assess_existing_cluster(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
) -> Result<Assessment<ClusterPreview>, Error> {
    let plan = on_heap(|| build_update_plan(context, source, uid)).await?;
    let mut proposed = ProposedUpdate::new(plan, source);
    let mut result = ClusterPreview {
        changes: proposed.diff.changes.to_changes(),
        unfinished: find_unfinished(&proposed.diff, source.document),
        remaining: proposed.diff.earlier_work(),
        not_managed: list_kept(&proposed.diff.changes.omissions.kept),
        ..ClusterPreview::empty(source.name())
    };
    if proposed.is_rejected() {
        return Ok(Assessment::of_cluster(
            result,
            proposed.proposal,
            &context.limits,
        ));
    }

    proposed.check_repave(context).await?;
    let key_warning = proposed.check_key(context, source).await;
    let ProposedUpdate {
        diff,
        outcome,
        proposal,
    } = proposed;

    let mut stalls = Vec::new();
    let mut shortages = Vec::new();
    match outcome {
        Ok(update) => {
            // `apply` has nothing to send, and would fail only after waiting for the earlier change.
            if update.changes.is_empty() && !diff.resumes_approved_repave() {
                stalls = blockers_with_source_positions(source, &update.plan);
            }
            result.warnings = update.warnings;
            result.plan = update.plan;
            let rollout = Rollout::of_update(&diff, source.document);
            shortages = Box::pin(add_remaining_work(context, rollout, &mut result.plan)).await;
        }
        Err(still_creating) => {
            let problem = Problem::from_error(&still_creating).into_warning();
            let hint =
                "no action is needed: `apply` waits until the cluster is running, then updates it";
            result.warnings.push(problem.hint(hint));
            let options = PreviewOptions::sized_for(&diff.world, None);
            result.plan = preview(&diff.world, None, &options);
        }
    }

    result.warnings.extend(key_warning);
    result
        .warnings
        .extend(unfinished_upgrade_warnings(&result.remaining));
    result.warnings.extend(shortages);

    let failed_packs = failed_packs_error(source.name(), &diff.status);
    result
        .warnings
        .extend(failed_packs.map(|error| Problem::from_error(&error).into_warning()));
    result.without_workers_s = workload_downtime_s(
        &diff.document,
        &result.plan,
        diff.world.policy.max_pools_rolling,
    );

    context.forecast.propose(|| {
        let required = diff.effect.to_plan();
        let machines = &diff.world.observed.machines;
        predict_moves(source.document, &required, &diff.status.nodes, machines)
    });

    let mut assessed = Assessment::of_cluster(result, proposal, &context.limits);
    assessed.usage = describe_usage(&diff, assessed.preview.unfinished);
    let preview = &mut assessed.preview;
    preview.warn_about_sick_nodes(&diff.status.nodes);
    preview.warn_if_node_rejoins(source.document, &diff.status.nodes);
    if !stalls.is_empty() {
        preview.blockers.extend(stalls);
        preview.feasible = false;
        preview.agreement = None;
    }
    Ok(assessed)
}

fn find_unfinished(diff: &ClusterDiff, document: &ClusterDocument) -> Option<Unfinished> {
    if diff.is_being_created() {
        return Some(Unfinished::Creation);
    }

    let status = &diff.status;
    let profiles = awaited_profiles(document, Some(&diff.stored));
    let mut work = status.remaining.iter();
    if work.any(RemainingWork::changes_nodes) || awaited_packs(status, &profiles).next().is_some() {
        return Some(Unfinished::Change);
    }

    // While the document has changes, the pools are not expected to have its sizes.
    let goal = UpdateGoal::for_update(diff);
    if !diff.changes.steps.is_empty() || goal.is_reached(status) {
        return None;
    }

    let mut recovered = diff.status.clone();
    recovered.health = Some("Healthy".to_owned());
    for node in &mut recovered.nodes {
        node.ready |= node.has_joined();
    }
    let is_only_sick = goal.is_reached(&recovered) && !diff.status.is_adding_nodes();
    Some(if is_only_sick {
        Unfinished::Recovery
    } else {
        Unfinished::Change
    })
}

pub(crate) fn preflight_document<'a>(
    context: &'a Context,
    source: DocumentRef<'a>,
) -> BoxFuture<'a, Preflight> {
    Box::pin(async move {
        // The checks report the errors of Palette themselves.
        let located = on_heap(|| find_cluster_of_document(context, source.document)).await;
        let (mut scoped, found) = located
            .unwrap_or_else(|_| (context.in_project(source.document.project.as_deref()), None));
        if found.is_some() {
            // Only the checks for a creation look at the machines.
            scoped.forecast = scoped.forecast.limited_to(Default::default());
            let (creation, assessed) = tokio::join!(
                on_heap(|| plan_creation(&scoped, source)),
                assess_apply(context, source)
            );
            let preflight = creation.preflight.for_existing_cluster();
            return preflight.with_plan_check(assessed.map(Assessment::into_checked_preview));
        }

        let creation = plan_creation(&scoped, source).await;
        let mut preflight = creation.preflight.clone();
        let assessed = if creation.has_existing_cluster {
            // Otherwise, the name that is in use would hide an error of the plan.
            preflight = preflight.for_existing_cluster();
            assess_apply(context, source).await
        } else {
            creation.assess(&scoped, source.document)
        };
        preflight.with_plan_check(assessed.map(Assessment::into_checked_preview))
    })
}
