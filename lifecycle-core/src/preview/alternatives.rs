//! Alternative previews: the same request with the opposite strategy, and with one more spare machine.
use crate::prelude::*;
use crate::{
    Alternative, Change, ClusterSpec, Desired, Machine, MachineStatus, Plan, PoolRole, PoolSpec,
    PreviewOptions, Request, Strategy, World,
};

use super::{IsCancelled, Pace, PlanDetail, PreviewInputs, Spares};

/// Simulates the alternatives to `plan`. An alternative that admission rejects is not feasible.
pub(super) fn simulate_alternatives(
    initial: &World,
    request: Option<&Request>,
    (options, spares): (&PreviewOptions, Spares),
    plan: &Plan,
    is_spare_machine_useless: bool,
    is_cancelled: IsCancelled<'_>,
) -> Vec<Alternative> {
    let judged = |change: Change, world: &World, request: Option<&Request>| {
        let scope = PreviewInputs::new(world, request, options, spares);
        let plan = if scope.refused.is_empty() {
            scope
                .run_simulation(Pace::P50, PlanDetail::Totals, is_cancelled)
                .plan
        } else {
            Plan::default()
        };
        to_alternative(change, &plan)
    };

    let mut out = Vec::new();
    let mut other = initial.clone();
    let mut requested = request.cloned();
    if flip_strategies(&mut other.desired, requested.as_mut()) {
        out.push(judged(Change::OtherStrategy, &other, requested.as_ref()));
    }

    if let Some(spare) = build_spare_machine(initial, request, plan) {
        out.push(if is_spare_machine_useless {
            to_alternative(Change::OneMoreSpare, plan)
        } else {
            let mut more = initial.clone();
            more.observed.machines.push(spare);
            judged(Change::OneMoreSpare, &more, request)
        });
    }

    out
}

fn to_alternative(change: Change, plan: &Plan) -> Alternative {
    Alternative {
        change,
        feasible: plan.feasible,
        duration_p50_s: plan.duration_p50_s,
        peak_machines: plan.peak_machines.clone(),
        min_available: plan.min_available.clone(),
    }
}

/// Swaps Expand First and Contract First in the request, or else in the desired state. Returns false if no pool can be
/// swapped.
fn flip_strategies(desired: &mut Desired, request: Option<&mut Request>) -> bool {
    let flip_cluster = |spec: &mut ClusterSpec| {
        let cp = spec
            .control_plane
            .as_mut()
            .is_some_and(|pool| flip_pool_strategy(pool, PoolRole::ControlPlane));
        spec.workers.iter_mut().fold(cp, |any, pool| {
            flip_pool_strategy(pool, PoolRole::Worker) || any
        })
    };

    match request {
        Some(Request::Create { cluster, .. } | Request::Update { cluster }) => {
            flip_cluster(cluster)
        }
        Some(Request::CreatePcg { pcg }) => {
            flip_pool_strategy(&mut pcg.pool, PoolRole::ControlPlane)
        }
        request => {
            let subject = request.map(|given| given.subject().to_owned());
            let is_meant = |id: &str| subject.as_deref().is_none_or(|subject_id| subject_id == id);
            let clusters = desired
                .clusters
                .iter_mut()
                .filter(|spec| is_meant(&spec.id));
            let clusters = clusters.map(flip_cluster).filter(|flipped| *flipped);
            // Use `count` to flip every pool, because `any` would stop after the first.
            let flipped = clusters.count();
            let pcgs = desired.pcgs.iter_mut().filter(|pool| is_meant(&pool.id));
            let pcgs = pcgs.map(|pool| flip_pool_strategy(&mut pool.pool, PoolRole::ControlPlane));
            flipped + pcgs.filter(|flipped| *flipped).count() > 0
        }
    }
}

fn flip_pool_strategy(pool: &mut PoolSpec, role: PoolRole) -> bool {
    pool.strategy = match pool.strategy {
        Strategy::ContractFirst => Strategy::ExpandFirst,
        // Contract First needs at least 3 control-plane nodes.
        _ if role == PoolRole::ControlPlane && pool.size < 3 => return false,
        _ => Strategy::ContractFirst,
    };
    true
}

/// Builds a spare machine for the pool that is short, or else the first pool. It copies the smallest matching machine
/// if there is one.
fn build_spare_machine(world: &World, request: Option<&Request>, plan: &Plan) -> Option<Machine> {
    let pool = pool_needing_spare(world, request, plan)?;
    let fitting = world
        .observed
        .machines
        .iter()
        .filter(|machine| machine.fits(pool));
    let spare = fitting.min_by_key(|machine| {
        (
            machine.cpu,
            machine.mem_mib,
            machine.disk_gb.first(),
            &machine.system_id,
        )
    });
    let spare = spare
        .cloned()
        .unwrap_or_else(|| Machine::minimal_match(pool, None));
    Some(Machine {
        system_id: "one-more-spare".to_owned(),
        hostname: "one-more-spare".to_owned(),
        status: MachineStatus::Ready,
        owner: None,
        excluded: None,
        locked: false,
        ..spare
    })
}

fn pool_needing_spare<'a>(
    world: &'a World,
    request: Option<&'a Request>,
    plan: &Plan,
) -> Option<&'a PoolSpec> {
    let requested: Vec<&PoolSpec> = match request {
        Some(Request::Create { cluster, .. } | Request::Update { cluster }) => {
            cluster.pools().collect()
        }
        Some(Request::CreatePcg { pcg }) => vec![&pcg.pool],
        request => {
            let is_meant = |id: &str| request.is_none_or(|given| given.subject() == id);
            let pools = world.desired.pools().filter(|(id, _)| is_meant(id));
            pools.map(|(_, pool)| pool).collect()
        }
    };
    let mut findings = plan.blockers.iter().chain(&plan.risks);
    let short = findings.find_map(|finding| finding.args.read(arg::POOL));
    let named = requested
        .iter()
        .find(|pool_spec| Some(pool_spec.id.as_str()) == short);
    named.or_else(|| requested.first()).copied()
}
