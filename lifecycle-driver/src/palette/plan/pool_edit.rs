//! Plans a change to the pools of a cluster as Palette has them, for the operations that have no document.

use lifecycle_core::{Code, Plan, PoolSpec, Request, admit};
use sdk_transport::Error;

use crate::gate::Proposal;
use crate::inventory::reservations::check_reservations;
use crate::inventory::{list_candidate_machines, list_resource_pools};
use crate::palette::context::Context;
use crate::palette::observe::inventory::list_gateways;
use crate::palette::observe::watch::poll_status_once;
use crate::palette::store::cluster::StoredCluster;
use crate::plan::plan_update;
use crate::problem::plan_rejection_to_error;
use crate::status::planning_input::EngineInput;

/// Returns the engine's plan for applying `edit` to each pool. Adds a refusal and the reserved machines to the proposal.
pub(crate) async fn plan_pool_edit(
    context: &Context,
    stored: &StoredCluster,
    edit: impl Fn(&mut PoolSpec),
    proposal: &mut Proposal,
) -> Result<Plan, Error> {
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

    let resource_pools = resource_pools.unwrap_or_default();
    let no_nodes = std::collections::BTreeMap::new();
    let list = |maas| {
        list_candidate_machines(maas, &target, &resource_pools, &no_nodes, &context.forecast)
    };
    let machines = maas.read(list).await?.unwrap_or_default();
    // The paths would refer to a document.
    let reserved = check_reservations(&target, &machines).into_iter();
    proposal.protections.reservations = reserved.map(|problem| problem.with_path("")).collect();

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

    match admit(&Request::update(target.clone()), &world) {
        Ok(_) => return Ok(plan_update(&world, target)),
        // The caller deals with a cluster that is not running yet.
        Err(refusal) if refusal.code == Code::UpdateWhileProvisioning => {}
        Err(refusal) => proposal.reject(plan_rejection_to_error(refusal)),
    }
    Ok(Plan::default())
}
