//! Plans a change to the pools of a cluster as Palette has them, for the operations that have no document.

use lifecycle_core::{ClusterSpec, Code, Plan, PoolSpec, Request, World, admit};
use sdk_transport::Error;

use super::estimate::{Rollout, add_remaining_work};
use crate::gate::Proposal;
use crate::inventory::reservations::check_protected;
use crate::inventory::visibility::{may_hide_reserved_machines, sees_all_machines};
use crate::inventory::{list_candidate_machines, list_resource_pools};
use crate::palette::context::Context;
use crate::palette::observe::inventory::list_gateways;
use crate::palette::observe::watch::poll_status_once;
use crate::palette::store::cluster::StoredCluster;
use crate::plan::plan_update;
use crate::preflight::constraints::unsent_constraint_errors;
use crate::problem::plan_rejection_to_error;
use crate::status::planning_input::EngineInput;
use crate::{Problem, Status};

/// Returns the engine's plan for applying `edit` to each pool. Adds a refusal and the reserved machines to the proposal.
pub(crate) async fn plan_pool_edit(
    context: &Context,
    stored: &StoredCluster,
    edit: impl Fn(&mut PoolSpec),
    proposal: &mut Proposal,
) -> Result<Plan, Error> {
    let (world, target, _) = observe_pool_edit(context, stored, edit).await?;
    // The paths would refer to a document.
    let reserved = check_protected(&target, &world.observed.machines, &context.policy).into_iter();
    proposal.protections.reservations = reserved.map(|problem| problem.with_path("")).collect();
    if proposal.effect.allocates() {
        let spec = &target;
        let is_hidden = context.maas.read(async |maas| {
            Ok(!sees_all_machines(maas).await? && may_hide_reserved_machines(maas, spec).await?)
        });
        proposal.protections.has_hidden_reservations = is_hidden.await? == Some(true);
    }

    proposal.add_findings(unsent_constraint_errors(
        &target,
        &world.observed.machines,
        &proposal.effect,
    ));

    match admit(&Request::update(target.clone()), &world) {
        Ok(_) => return Ok(plan_update(&world, target)),
        // The caller deals with a cluster that is not running yet.
        Err(refusal) if refusal.code == Code::UpdateWhileProvisioning => {}
        Err(refusal) => proposal.reject(plan_rejection_to_error(refusal)),
    }
    Ok(Plan::default())
}

/// Returns the plan for the rest of earlier changes, and the warnings of [`add_remaining_work`].
pub(crate) async fn plan_remaining_work(
    context: &Context,
    stored: &StoredCluster,
    is_gateway: bool,
) -> Result<(Plan, Vec<Problem>), Error> {
    let (world, target, status) = observe_pool_edit(context, stored, |_| ()).await?;
    let rollout = Rollout {
        world: &world,
        target: &target,
        remaining: status.remaining,
        is_gateway,
    };
    let mut plan = crate::plan::empty_plan();
    let warnings = add_remaining_work(context, rollout, &mut plan).await;
    Ok((plan, warnings))
}

/// Returns the engine's input, the edited cluster and its status.
async fn observe_pool_edit(
    context: &Context,
    stored: &StoredCluster,
    edit: impl Fn(&mut PoolSpec),
) -> Result<(World, ClusterSpec, Status), Error> {
    let maas = &context.maas;
    let (gateways, resource_pools) = tokio::try_join!(
        list_gateways(&context.palette),
        maas.read(list_resource_pools)
    )?;
    let gateway = gateways
        .iter()
        .find(|gateway| stored.gateway_uid.as_ref() == Some(&gateway.metadata.uid));

    let mut spec = stored.to_cluster_spec();
    spec.pcg_id = gateway.map(|gateway| gateway.metadata.name.clone());
    let mut target = spec.clone();
    target
        .control_plane
        .iter_mut()
        .chain(&mut target.workers)
        .for_each(edit);
    target
        .workers
        .iter_mut()
        .for_each(PoolSpec::fit_max_parallel_to_strategy);

    let resource_pools = resource_pools.unwrap_or_default();
    let no_nodes = std::collections::BTreeMap::new();
    let list = |maas| {
        list_candidate_machines(maas, &target, &resource_pools, &no_nodes, &context.forecast)
    };
    let machines = maas.read(list).await?.unwrap_or_default();

    // Listing a large region takes long enough for the engine to reject the status as stale.
    let status = poll_status_once(context, &stored.name, stored).await?;
    let input = EngineInput {
        spec: Some(&spec),
        status: Some(&status),
        machines: Some(machines),
        gateways: &gateways,
        ..EngineInput::default()
    };
    let world = context.build_input_for_change(input, &target);
    Ok((world, target, status))
}
