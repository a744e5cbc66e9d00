//! Previews and checks of `apply`, for new and existing clusters.

use std::collections::{BTreeMap, BTreeSet};

use futures_util::future::BoxFuture;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{
    ClusterSpec, ManagedBy, Plan, PoolSpec, PreviewOptions, Request, assume_machines_of_nodes,
    preview,
};
use sdk_transport::{Error, ErrorKind};

use super::addons::{AddonResult, has_unsent_addons};
use super::context::Context;
use super::observe::{ClusterState, Snapshot, pool_name, read_cluster_status};
use super::plan::plan_changes;
use super::preflight;
use super::releases::{find_awaited_machine, unreleased_machine_warning};
use super::rollout_stages::StagedChanges;
use super::stall_detection::find_pauses;
use crate::gate::Assessment;
use crate::gate::is_waivable;
use crate::inventory::region_erasure::expected_erasure;
use crate::inventory::usage::Usage;
use crate::inventory::{list_candidate_machines, list_subnets};
use crate::plan::plan_update;
use crate::plan::preview::workload_downtime_s;
use crate::status::dead_nodes::without_dead_nodes;
use crate::status::planning_input::{EngineInput, derive_current_cluster_spec};
use crate::status::pools_by_system_id;
use crate::{
    Check, CheckName, ClusterPreview, DocumentRef, ObservedNode, Preflight, Problem, Status,
    Unfinished,
};

pub(super) fn assess_apply<'a>(
    ctx: &'a Context,
    source: DocumentRef<'a>,
) -> BoxFuture<'a, Result<Assessment<ClusterPreview>, Error>> {
    Box::pin(async move {
        let document = &super::describe::unmask_addons(ctx, source.document).await?;
        let source = DocumentRef::from((document, source.positions));
        let staged = match plan_changes(ctx, source, None).await {
            Err(error) if matches!(error.kind(), ErrorKind::Refused | ErrorKind::StateConflict) => {
                return Ok(Assessment::rejected(source.name(), error));
            }
            staged => staged?,
        };
        let proposal = staged.to_proposal(document, ctx.management_cluster_id().await?);

        let mut preview = ClusterPreview::empty(source.name());
        if proposal.review(&ctx.limits).is_feasible() {
            let plan = simulate_rollout(ctx, document, &staged).await?;
            // Cluster API starts despite a shortage, and waits for machines.
            let missing = plan.blockers.iter().cloned().map(Problem::from);
            let missing = missing.map(Problem::into_warning);
            preview.warnings = missing.filter(is_waivable).collect();
            preview.plan = Some(plan).filter(|plan| plan.feasible).unwrap_or_default();
            preview.without_workers_s = workload_downtime_s(document, &preview.plan, u32::MAX);
        }

        let observed = &staged.observed;
        preview.is_new = observed.cluster.is_none();
        let Status {
            nodes, remaining, ..
        } = observed.to_status(ctx.now_ms());
        preview.remaining = remaining;
        let is_only_sick = !observed.is_replacing_machines()
            && nodes.iter().all(ObservedNode::has_joined)
            && nodes.iter().any(ObservedNode::is_sick);
        preview.unfinished = match observed.state() {
            ClusterState::Updating if is_only_sick => Some(Unfinished::Recovery),
            ClusterState::Provisioning => Some(Unfinished::Creation),
            ClusterState::Updating => Some(Unfinished::Change),
            _ => None,
        };

        if let Some(record) = observed.release_record() {
            let status = read_cluster_status(ctx, observed, &Status::default()).await?;
            let unverified = record.unverified_warning(source.name(), &status, true);
            preview.warnings.extend(unverified);
            if let Some(machine) = find_awaited_machine(&record, &status) {
                preview.unfinished.get_or_insert(Unfinished::Change);
                preview.warnings.push(unreleased_machine_warning(machine));
            }
            preview.remaining = status.remaining;
        }

        let keeps_addons = !document.addons.is_empty() && !has_unsent_addons(&staged);
        if keeps_addons && let Some(addons) = AddonResult::read(ctx, observed).await {
            preview.warnings.extend(addons.to_warning(source.name()));
            preview.unfinished = preview.unfinished.or(match addons {
                AddonResult::Rejected(_) => Some(Unfinished::Recovery),
                AddonResult::Pending(_) => Some(Unfinished::Change),
                AddonResult::Applied | AddonResult::Unreadable(_) => None,
            });
        }

        if !preview.is_new {
            preview.changes = staged.changes;
        }
        preview.warnings.extend(staged.warnings);
        preview.warnings.extend(staged.multi_step_warning);
        let pauses = find_pauses(observed).into_iter();
        preview
            .warnings
            .extend(pauses.map(|pause| pause.to_warning(observed.at_ms)));

        let mut assessed = Assessment::of_cluster(preview, proposal, &ctx.limits);
        assessed.usage = Usage::of_nodes(&nodes, &[]);
        let preview = &mut assessed.preview;
        preview.warn_about_sick_nodes(&nodes);
        preview.warn_if_node_rejoins(document, &nodes);
        Ok(assessed)
    })
}

/// Runs the lifecycle engine to get the steps and the duration of the rollout, or its blockers.
pub(super) async fn simulate_rollout(
    ctx: &Context,
    document: &ClusterDocument,
    staged: &StagedChanges,
) -> Result<Plan, Error> {
    let mut target = document.plan();
    // No Palette gateway is involved.
    target.pcg_id = None;
    target.managed_by = ManagedBy::ClusterApi;
    for pool in &mut target.workers {
        // The size of an autoscaled pool is not the one in the document.
        pool.size = staged.scaling.desired_size(&pool.id);
    }

    // Preflight has verified that these resource pools exist.
    let pools = target.pools().map(|pool| pool.resource_pool.clone());
    let pools: Vec<String> = pools.collect();
    let nodes = staged.observed.nodes();
    let node_pools = pools_by_system_id(&nodes);
    let (machines, subnets) = tokio::try_join!(
        list_candidate_machines(&ctx.maas, &target, &pools, &node_pools, &ctx.forecast),
        list_subnets(&ctx.maas, document),
    )?;

    let observed = &staged.observed;
    let mut status = observed.to_status(ctx.now_ms());
    // A node without a machine is either created by the plan or removed by Cluster API.
    status
        .nodes
        .retain(|node| observed.has_maas_machine(&node.uid));
    let present = observed.cluster.as_ref();
    let present =
        present.map(|_| observed_cluster_spec(&target, &staged.replaced_pools(), observed));
    let parts = EngineInput {
        spec: present.as_ref(),
        status: present.as_ref().map(|_| &status),
        machines: Some(machines),
        subnets,
        ..EngineInput::default()
    };
    let mut world = parts.into_planner_state(ctx.now_ms(), &ctx.policy);
    let hidden = Vec::from_iter(staged.protections.unknown.iter().cloned());
    assume_machines_of_nodes(&mut world, &target, &hidden);
    if !staged.replaced_pools().is_empty() {
        world.policy.region_erase = expected_erasure(&ctx.maas).await;
    }

    let outdated = observed.outdated_nodes();
    let by_name: BTreeMap<_, _> = status.nodes.iter().map(|node| (&node.name, node)).collect();
    for node in &mut world.observed.nodes {
        if let Some(seen) = by_name.get(&node.id)
            && let Some(zone) = observed.deployment_zone(&seen.uid)
        {
            node.zone = Some(zone.to_owned());
            // A change can replace only some zones of a pool.
            let machine = observed.machine(&seen.uid);
            if !machine.is_some_and(|machine| staged.replaces_machine(machine)) {
                node.revision = target.pool(&node.pool).map(|pool| pool.revision.clone());
            }
        }
        if outdated.contains(&node.id) {
            node.revision = Some("outdated".to_owned());
        }
    }

    let planned = |request| {
        preview(
            &world,
            Some(&request),
            &PreviewOptions::sized_for(&world, Some(&request)),
        )
    };
    let Some(present) = present else {
        return Ok(planned(Request::create(target)));
    };

    let sizes = |spec: &ClusterSpec| Vec::from_iter(spec.pools().map(|pool| pool.size));
    let is_edit_in_place = !staged.changes.is_empty()
        && staged.replaced_pools().is_empty()
        && sizes(&target) == sizes(&present);

    let mut control_plane_only = target.clone();
    control_plane_only.workers = present.workers;
    let mut plan = if is_edit_in_place {
        plan_update(&without_dead_nodes(&world, &status), target)
    } else {
        plan_update(&world, target)
    };
    // The engine expects an even spread over the zones, which an autoscaler does not keep.
    if staged.changes.is_empty()
        && observed.is_rollout_complete()
        && !(plan.feasible && plan.steps.is_empty())
    {
        let mut unchanged = crate::plan::empty_plan();
        unchanged.planner = plan.planner;
        return Ok(unchanged);
    }
    if staged.intermediate_versions > 0 {
        let once = planned(Request::update(control_plane_only));
        plan.duration_p50_s += staged.intermediate_versions * once.duration_p50_s;
        plan.duration_p90_s += staged.intermediate_versions * once.duration_p90_s;
    }
    Ok(plan)
}

fn observed_cluster_spec(
    target: &ClusterSpec,
    replaced: &BTreeSet<&str>,
    observed: &Snapshot,
) -> ClusterSpec {
    let mut sizes: BTreeMap<&str, u32> = BTreeMap::new();
    for owner in observed.node_pool_objects() {
        *sizes.entry(pool_name(owner)).or_default() += owner.desired_replicas();
    }

    let workers = sizes.iter();
    let workers = workers.filter(|(name, size)| **size > 0 || target.pool(name).is_none());
    let workers = workers.map(|(name, size)| PoolSpec::worker(*name, *size));

    let is_replaced = |pool: &str| replaced.contains(pool);
    derive_current_cluster_spec(target, workers.collect(), is_replaced, |pool| {
        pool.size = sizes.get(&*pool.id).copied().unwrap_or(0);
        let deployments = observed
            .deployments
            .iter()
            .filter(|deployment| pool_name(deployment) == pool.id);
        let zones: Vec<_> = deployments
            .map(|deployment| {
                deployment
                    .str_at("/spec/template/spec/failureDomain")
                    .to_owned()
            })
            .collect();
        if !zones.is_empty() && zones.iter().all(|zone| !zone.is_empty()) {
            pool.azs = zones;
        }
    })
}

pub(super) fn preflight_document<'a>(
    ctx: &'a Context,
    source: DocumentRef<'a>,
) -> BoxFuture<'a, Preflight> {
    Box::pin(async move {
        let ((maas_checks, _), preview) = tokio::join!(
            preflight::check_inventory(
                &ctx.maas,
                source.document,
                source.positions,
                &ctx.forecast,
                &ctx.policy
            ),
            assess_apply(ctx, source),
        );
        match preview.map(Assessment::into_checked_preview) {
            Err(error) if maas_checks.ok && is_unreachable_error(&error) => {
                add_skipped_plan_check(maas_checks, &error)
            }
            preview => maas_checks.with_plan_check(preview),
        }
    })
}

/// Runs only the MAAS checks, when no management cluster is configured. `reason` explains the skipped check.
pub(crate) async fn run_only_maas_checks(
    maas: &maas_client::Client,
    source: DocumentRef<'_>,
    reason: &Error,
) -> Preflight {
    let checks = preflight::check(maas, source.document, source.positions).await;
    add_skipped_plan_check(checks, reason)
}

fn add_skipped_plan_check(maas_checks: Preflight, reason: &Error) -> Preflight {
    let detail = format!("no management cluster is available: {}", reason.message());
    maas_checks.with_check(Check::skipped(CheckName::Plan, &detail))
}

fn is_unreachable_error(error: &Error) -> bool {
    matches!(
        error.kind(),
        ErrorKind::Connect | ErrorKind::Timeout | ErrorKind::Transport | ErrorKind::Unavailable
    )
}
