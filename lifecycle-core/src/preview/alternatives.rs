//! Alternative previews: the same request with the opposite strategy, and with one more spare machine.
use crate::prelude::*;
use crate::{
    Alternative, Change, ClusterSpec, Desired, Machine, MachineStatus, Plan, PoolRole, PoolSpec,
    PreviewOptions, Request, Strategy, World,
};

use super::{IsCancelled, Pace, PlanDetail, PreviewInputs};

/// Simulates the alternatives to `plan`. An alternative that admission rejects is not feasible.
pub(super) fn simulate_alternatives(
    w: &World,
    request: Option<&Request>,
    options: &PreviewOptions,
    plan: &Plan,
    is_cancelled: IsCancelled<'_>,
) -> Vec<Alternative> {
    let judged = |change: Change, world: &World, request: Option<&Request>| {
        let scope = PreviewInputs::new(world, request, options);
        let plan = if scope.refused.is_empty() {
            scope.run_simulation(Pace::P50, PlanDetail::Totals, is_cancelled)
        } else {
            Plan::default()
        };
        Alternative {
            change,
            feasible: plan.feasible,
            duration_p50_s: plan.duration_p50_s,
            peak_machines: plan.peak_machines,
            min_available: plan.min_available,
        }
    };

    let mut out = Vec::new();
    let mut other = w.clone();
    let mut requested = request.cloned();
    if flip_strategies(&mut other.desired, requested.as_mut()) {
        out.push(judged(Change::OtherStrategy, &other, requested.as_ref()));
    }

    if let Some(spare) = build_spare_machine(w, request, plan) {
        let mut more = w.clone();
        more.observed.machines.push(spare);
        out.push(judged(Change::OneMoreSpare, &more, request));
    }

    out
}

/// Swaps Expand First and Contract First in the request, or else in the desired state. Returns false if no pool can be
/// swapped.
fn flip_strategies(desired: &mut Desired, request: Option<&mut Request>) -> bool {
    let flip_cluster = |c: &mut ClusterSpec| {
        let cp = c
            .control_plane
            .as_mut()
            .is_some_and(|p| flip_pool_strategy(p, PoolRole::ControlPlane));
        c.workers
            .iter_mut()
            .fold(cp, |any, p| flip_pool_strategy(p, PoolRole::Worker) || any)
    };

    match request {
        Some(Request::Create { cluster, .. } | Request::Update { cluster }) => {
            flip_cluster(cluster)
        }
        Some(Request::CreatePcg { pcg }) => {
            flip_pool_strategy(&mut pcg.pool, PoolRole::ControlPlane)
        }
        request => {
            let subject = request.map(|r| r.subject().to_owned());
            let is_meant = |id: &str| subject.as_deref().is_none_or(|s| s == id);
            let clusters = desired.clusters.iter_mut().filter(|c| is_meant(&c.id));
            let clusters = clusters.map(flip_cluster).filter(|flipped| *flipped);
            // Use `count` to flip every pool, because `any` would stop after the first.
            let flipped = clusters.count();
            let pcgs = desired.pcgs.iter_mut().filter(|p| is_meant(&p.id));
            let pcgs = pcgs.map(|p| flip_pool_strategy(&mut p.pool, PoolRole::ControlPlane));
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
fn build_spare_machine(w: &World, request: Option<&Request>, plan: &Plan) -> Option<Machine> {
    let pool = pool_needing_spare(w, request, plan)?;
    let fitting = w.observed.machines.iter().filter(|m| m.fits(pool));
    let spare = fitting.min_by_key(|m| (m.cpu, m.mem_mib, m.disk_gb.first(), &m.system_id));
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
    w: &'a World,
    request: Option<&'a Request>,
    plan: &Plan,
) -> Option<&'a PoolSpec> {
    let requested: Vec<&PoolSpec> = match request {
        Some(Request::Create { cluster, .. } | Request::Update { cluster }) => {
            cluster.pools().collect()
        }
        Some(Request::CreatePcg { pcg }) => vec![&pcg.pool],
        request => {
            let is_meant = |id: &str| request.is_none_or(|r| r.subject() == id);
            let pools = w.desired.pools().filter(|(id, _)| is_meant(id));
            pools.map(|(_, pool)| pool).collect()
        }
    };
    let mut findings = plan.blockers.iter().chain(&plan.risks);
    let short = findings.find_map(|f| f.args.read(arg::POOL));
    let named = requested.iter().find(|p| Some(p.id.as_str()) == short);
    named.or_else(|| requested.first()).copied()
}
