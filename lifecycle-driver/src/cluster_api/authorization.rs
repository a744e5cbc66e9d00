//! The checks that precede the first write of `apply`: blockers, limits, the saved plan and the approval.

use lifecycle_core::spec::ClusterDocument;
use sdk_transport::Error;

use super::context::Context;
use super::plan::plan_changes;
use super::rollout_stages::{StagedChanges, is_capacity_problem};
use crate::plan::approval::{ApprovalPolicy, approval_needed_error};
use crate::problem::problems_to_error;
use crate::status::count;
use crate::{ApplyOptions, DocumentRef, Endpoints, SavedPlan};

/// Fails if `apply` would refuse to start. Makes no writes.
pub(super) async fn authorize_apply(
    ctx: &Context,
    source: DocumentRef<'_>,
    options: &ApplyOptions,
) -> Result<(), Error> {
    let staged = plan_changes(ctx, source, None).await?;
    authorize_changes(ctx, source.document, &staged, options)
        .await
        .map(drop)
}

/// Returns the endpoints of the plan.
pub(super) async fn authorize_changes(
    ctx: &Context,
    document: &ClusterDocument,
    staged: &StagedChanges,
    options: &ApplyOptions,
) -> Result<Endpoints, Error> {
    let mut blockers = staged.blockers.clone();
    blockers.retain(|it| !(options.despite_blockers && is_capacity_problem(it)));
    if !blockers.is_empty() {
        return Err(problems_to_error(&blockers));
    }

    let place = ctx.management_cluster_id().await?;
    let needed = needed_plan(ctx, document, staged, place.clone());
    let in_use = count(staged.observed.nodes_with_maas_machine().iter());
    ctx.limits.check(&needed, in_use, document.max_lost)?;

    let (replacement, nodes) = staged.nodes_needing_approval(document);
    let is_resumed = replacement.is_approved_by(staged.observed.approval_annotation());
    let pools = is_resumed.then(|| staged.pool_sizes(document));
    if let Some(pools) = &pools {
        let status = staged.observed.to_status(ctx.now_ms());
        ctx.limits
            .check_resumed_replacement(&needed, pools, &status)?;
    }
    ctx.limits.authorize_request(&needed, pools)?;

    let is_approved =
        is_resumed || options.approve_repave || ctx.limits.plan_approves_replacement();
    if !replacement.is_empty() && !is_approved {
        return Err(approval_missing_error(&document.name, &nodes));
    }
    Ok(place)
}

/// Returns the plan for the remaining changes. An interrupted creation still runs under the plan that began it.
pub(super) fn needed_plan(
    ctx: &Context,
    document: &ClusterDocument,
    staged: &StagedChanges,
    place: Endpoints,
) -> SavedPlan {
    let mut needed = staged.to_saved_plan(document, place);
    if ctx.limits.resumes_creation(&needed) {
        needed.uid = None;
    }
    needed
}

pub(super) fn approval_missing_error(name: &str, nodes: &[String]) -> Error {
    approval_needed_error(name, nodes, ApprovalPolicy::Fail.how_to_approve_hint())
}
