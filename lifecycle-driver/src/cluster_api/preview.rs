//! What `apply` would do with a cluster, whether it exists or not.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::BoxFuture;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{ClusterSpec, Plan, PoolSpec, PreviewOptions, Request, preview};
use sdk_transport::{Error, ErrorKind};

use super::context::Context;
use super::observe::{ClusterState, Observed, pool_of};
use super::plan::plan_changes;
use super::preflight;
use super::stages::{Work, is_capacity_problem};
use crate::inventory::{list_candidates, list_subnets};
use crate::plan::plan_update;
use crate::plan::preview::worker_outage_s;
use crate::problem::problems_from_error;
use crate::status::count;
use crate::status::engine_input::{EngineInput, current_spec};
use crate::{Check, CheckName, ClusterPreview, DocumentRef, Preflight, Problem, Unfinished};

pub(super) fn preview_apply<'a>(
    context: &'a Context,
    written: DocumentRef<'a>,
) -> BoxFuture<'a, Result<ClusterPreview, Error>> {
    Box::pin(async move {
        let document = written.document();
        let mut preview = ClusterPreview::empty(written.name());
        let work = match plan_changes(context, written, None).await {
            Err(error) if matches!(error.kind(), ErrorKind::Refused | ErrorKind::StateConflict) => {
                preview.blockers = problems_from_error(&error);
                return Ok(preview);
            }
            work => work?,
        };
        let (replacement, _) = work.replacement(document);
        preview.needs_approval =
            !replacement.is_empty() && !replacement.is_approved_by(work.seen.approved());
        if work.blockers.is_empty() {
            let plan = simulate_rollout(context, document, &work).await?;
            // Cluster API begins all the same, and waits for what is missing.
            let missing = plan.blockers.iter().cloned().map(Problem::from);
            let missing = missing.map(Problem::into_warning);
            preview.warnings = missing.filter(is_capacity_problem).collect();
            preview.plan = Some(plan).filter(|it| it.feasible).unwrap_or_default();
            preview.without_workers_s = worker_outage_s(document, &preview.plan);
        }
        let nodes = work.seen.nodes().into_iter();
        // An earlier change may still be going on: `apply` waits for it.
        let outdated = work.seen.outdated();
        preview.replaces = nodes
            .filter(|node| work.replaces(node) || outdated.contains(&node.name))
            .map(|node| node.name)
            .collect();
        preview.is_new = work.seen.cluster.is_none();
        preview.unfinished = match work.seen.state() {
            ClusterState::Provisioning => Some(Unfinished::Creation),
            ClusterState::Updating => Some(Unfinished::Change),
            _ => None,
        };
        preview.feasible = work.blockers.is_empty();
        preview.in_use = count(work.seen.in_use().iter());
        if preview.feasible {
            preview.agreement = Some(work.needed(document, context.location().await?));
        }
        if !preview.is_new {
            preview.changes = work.changes;
        }
        preview.blockers = work.blockers;
        preview.warnings.extend(work.warnings);
        preview.warnings.extend(work.detour);
        let needed = preview.agreement.as_ref();
        let too_many = context
            .limits
            .limit_warning(needed, preview.in_use, document.max_lost);
        preview.warnings.extend(too_many);
        preview.warn_of_reallocation(document, &work.seen.nodes());
        Ok(preview)
    })
}

/// How it goes step by step, or what is missing for it.
pub(super) async fn simulate_rollout(
    context: &Context,
    document: &ClusterDocument,
    work: &Work,
) -> Result<Plan, Error> {
    let mut target = document.plan();
    // No gateway of Palette takes part.
    target.pcg_id = None;
    // That there are these resource pools was checked.
    let pools = target.pools().map(|pool| pool.resource_pool.clone());
    let pools: Vec<String> = pools.collect();
    let (machines, subnets) = tokio::try_join!(
        list_candidates(&context.maas, &target, &pools),
        list_subnets(&context.maas, document),
    )?;
    let seen = &work.seen;
    let mut look = seen.look(context.now_ms());
    // What has no machine yet is made by the plan, or goes by itself.
    look.nodes.retain(|node| seen.has_machine(&node.uid));
    let present = seen.cluster.as_ref();
    let present = present.map(|_| as_it_is(&target, &work.replaced(), seen));
    let parts = EngineInput {
        spec: present.as_ref(),
        look: present.as_ref().map(|_| &look),
        machines: Some(machines),
        subnets,
        ..EngineInput::default()
    };
    let mut world = parts.into_world(context.now_ms(), &context.policy);
    let outdated = seen.outdated();
    let nodes = world.observed.nodes.iter_mut();
    for node in nodes.filter(|node| outdated.contains(&node.id)) {
        node.revision = Some("outdated".to_owned());
    }
    let planned = |request| preview(&world, Some(&request), &PreviewOptions::default());
    let Some(present) = present else {
        return Ok(planned(Request::create(target)));
    };
    let control_plane_only = ClusterSpec {
        workers: present.workers,
        ..target.clone()
    };
    let mut plan = plan_update(&world, target);
    if work.versions_between > 0 {
        let once = planned(Request::update(control_plane_only));
        plan.duration_p50_s += work.versions_between * once.duration_p50_s;
        plan.duration_p90_s += work.versions_between * once.duration_p90_s;
    }
    Ok(plan)
}

/// The cluster as its objects have it, as the engine sees it.
fn as_it_is(target: &ClusterSpec, replaced: &BTreeSet<&str>, seen: &Observed) -> ClusterSpec {
    let mut sizes: BTreeMap<&str, u32> = BTreeMap::new();
    for owner in seen.owners() {
        *sizes.entry(pool_of(owner)).or_default() += owner.size();
    }
    let workers = sizes.iter();
    let workers = workers.filter(|(name, size)| **size > 0 || target.pool(name).is_none());
    let workers = workers.map(|(name, size)| PoolSpec::worker(*name, *size));
    let is_replaced = |pool: &str| replaced.contains(pool);
    current_spec(target, workers.collect(), is_replaced, |pool| {
        pool.size = sizes.get(&*pool.id).copied().unwrap_or(0);
    })
}

pub(super) fn check_document<'a>(
    context: &'a Context,
    written: DocumentRef<'a>,
) -> BoxFuture<'a, Preflight> {
    Box::pin(async move {
        let (document, positions) = written.into_owned();
        let (in_maas, preview) = tokio::join!(
            preflight::check(&context.maas, &document, &positions),
            preview_apply(context, written),
        );
        match preview {
            Err(error) if in_maas.ok && does_not_answer(&error) => skipped(in_maas, &error),
            preview => in_maas.with_plan(preview),
        }
    })
}

/// The same where no kubeconfig leads to a management cluster: the check says why.
pub(crate) async fn without_management(
    maas: &maas_client::Client,
    written: DocumentRef<'_>,
    why: &Error,
) -> Preflight {
    let (document, positions) = written.into_owned();
    skipped(preflight::check(maas, &document, &positions).await, why)
}

fn skipped(in_maas: Preflight, why: &Error) -> Preflight {
    let because = format!("no management cluster was asked: {}", why.message());
    in_maas.with_check(Check::skipped(CheckName::Plan, &because))
}

fn does_not_answer(error: &Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::Connect | ErrorKind::Timeout | ErrorKind::Transport | ErrorKind::Unavailable
    )
}
