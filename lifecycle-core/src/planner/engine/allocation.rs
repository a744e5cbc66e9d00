//! Machine allocation (rule 3.5.5): shares free machines, addresses and deployment slots among the demands of all
//! pools.
use crate::fleet::{Cluster, ClusterStates, Fleet, gateway};
use crate::planner::allocator::{Allocator, ClusterStage};
use crate::planner::demand::{ShortageReason, class};
use crate::planner::engine::reclaim::MachineReclaimer;
use crate::planner::engine::{control_plane, workers};
use crate::planner::shortage::{explain_cannot_start, explain_shortage};
use crate::planner::suspension::backoff_end_ms;
use crate::planner::{DecisionDraft, Demand, Rule, RuleContext};
use crate::prelude::*;
use crate::{Action, Args, ConditionCode, RecordField, State, UnblockKind, Verb, cluster_pool_key};

/// Turns demands into `Allocate` actions. For an unserved demand, it reclaims a machine, falls back to Contract First
/// or explains the shortage.
pub(crate) fn allocate_machines(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    stopped: &BTreeSet<usize>,
    out: &mut DecisionDraft<'_>,
) {
    // Most decisions need no machine, and so need not rank the free ones.
    if out.demands.is_empty() && !fleet.clusters.iter().any(|c| states.is_being_created(c)) {
        return;
    }

    let mut demands = core::mem::take(&mut out.demands);
    demands.stable_sort_by_key(|d| {
        let pool = fleet.clusters[d.cluster_at].pools[d.pool_at]
            .spec
            .id
            .as_str();
        let first = (d.class, d.priority, d.requested_ms);
        (first, d.cluster_at, pool)
    });

    let kinds = demands
        .iter()
        .map(|d| RuleContext::for_demand(fleet, d).pool.kind);
    let mut allocator = Allocator::for_kinds(fleet, out, &kinds.collect());
    // Growing these lists step by step would copy them several times in a large fleet.
    let most_allocations = demands.len().min(to_usize(allocator.slots));
    out.actions.reserve(most_allocations);
    out.explain.reserve(most_allocations);

    let mut unserved: Vec<(Demand, ShortageReason)> = Vec::new();
    let growth = demands.partition_point(|d| d.class < class::GROWTH);
    let surge = demands.partition_point(|d| d.class < class::WORKER_SURGE);
    let mut serve_all =
        |list: &[Demand], allocator: &mut Allocator<'_, '_>, out: &mut DecisionDraft<'_>| {
            for d in list {
                if let Err(short) = allocator.allocate_for_demand(d, out) {
                    unserved.push((d.clone(), short));
                }
            }
        };

    serve_all(&demands[..growth], &mut allocator, out);

    let is_begun = |c: &Cluster<'_>| {
        let is_created = matches!(states.state_of(c), State::Provisioning | State::Installing);
        is_created && c.has_started_provisioning() && !c.is_palette && !stopped.contains(&c.number)
    };
    for cluster in fleet.clusters_in_request_order(is_begun) {
        // Shortages are explained where the cluster's demands are served.
        let _ = allocator.reserve_for_cluster(cluster, ClusterStage::Provisioning);
    }
    serve_all(&demands[growth..surge], &mut allocator, out);

    // A cluster that keeps failing or waits for an operator does not occupy a provisioning slot.
    let moves = |c: &Cluster<'_>| {
        c.pools.iter().any(|p| p.creating > 0) || demands.iter().any(|d| d.cluster_at == c.number)
    };
    let provisioning = fleet.clusters.iter().filter(|c| {
        !c.is_palette
            && c.has_started_provisioning()
            && states.state_of(c) == State::Provisioning
            && moves(c)
    });
    let provisioning = provisioning.count();

    let started = start_pending_clusters(fleet, states, stopped, &mut allocator, provisioning, out);
    serve_all(&started, &mut allocator, out);
    serve_all(&demands[surge..], &mut allocator, out);

    out.has_unserved_demands = !unserved.is_empty();
    let mut needs: BTreeMap<(usize, usize), u32> = BTreeMap::new();
    for (d, _) in &unserved {
        let need = needs.entry(d.cluster_and_pool_index()).or_insert(0);
        *need = need.saturating_add(d.more).saturating_add(1);
    }

    let mut reclaim = MachineReclaimer::new(fleet, stopped);
    let mut explained: BTreeSet<(usize, usize)> = BTreeSet::new();
    let moved = pools_allocating_or_draining(&unserved, out);
    for (d, short) in &unserved {
        let at = RuleContext::for_demand(fleet, d);
        if matches!(short, ShortageReason::Machine | ShortageReason::Address) {
            let reclaimed = reclaim.reclaim_for_demand(d, out);
            let waits =
                explained.contains(&d.cluster_and_pool_index()) || moved.contains(&at.pool.key);
            if !reclaimed && !waits && fall_back_to_contract_first(&at, out) {
                explained.insert(d.cluster_and_pool_index());
                continue;
            }
        }

        if explained.insert(d.cluster_and_pool_index()) {
            let need = needs.get(&d.cluster_and_pool_index()).copied().unwrap_or(0);
            let kept = *short == ShortageReason::Machine
                && allocator.has_machines_reserved_for_others(at.pool);
            explain_shortage(&at, *short, need, kept, out);
        }
    }
}

/// Returns the pools in which this decision already allocates or drains a node. They do not fall back to Contract
/// First.
fn pools_allocating_or_draining(
    unserved: &[(Demand, ShortageReason)],
    out: &DecisionDraft<'_>,
) -> BTreeSet<String> {
    if !unserved
        .iter()
        .any(|(d, _)| d.rule == Rule::CreateWorkerBeforeRemoving)
    {
        return BTreeSet::new();
    }
    let moves = |a: &&Action| matches!(a.verb, Verb::Allocate { .. } | Verb::Drain { .. });
    let key = |a: &Action| Some(cluster_pool_key(a.cluster()?, a.pool()?));
    out.actions.iter().filter(moves).filter_map(key).collect()
}

/// Tries Contract First for a surge demand that was not served.
fn fall_back_to_contract_first(at: &RuleContext<'_, '_>, out: &mut DecisionDraft<'_>) -> bool {
    match at.rule {
        Rule::ReplaceOutdatedControlPlaneNodes => control_plane::try_contract_first(at, out),
        Rule::CreateWorkerBeforeRemoving => workers::try_contract_first(at, out),
        _ => false,
    }
}

/// Starts Pending clusters in request order. A cluster starts only if all of its machines can be reserved.
fn start_pending_clusters<'f, 'a>(
    fleet: &'f Fleet<'a>,
    states: &ClusterStates,
    stopped: &BTreeSet<usize>,
    allocator: &mut Allocator<'f, 'a>,
    mut provisioning: usize,
    out: &mut DecisionDraft<'_>,
) -> Vec<Demand> {
    let is_queued = |c: &Cluster<'_>| {
        let is_new = matches!(states.state_of(c), State::Pending | State::Installing);
        is_new && !c.is_palette && !c.has_started_provisioning()
    };
    let most = to_usize(fleet.index.policy.max_concurrent_provisions);
    let mut demands = Vec::new();

    // Gateways do not have a queue position.
    let mut position = 0;
    for cluster in fleet.clusters_in_request_order(is_queued) {
        position += u32::from(!cluster.is_pcg);
        if stopped.contains(&cluster.number) || cluster.spec.paused {
            continue;
        }

        let mut facts = facts! {"position": position};
        if let Some(gateway) = gateway::find_blocking_gateway(fleet, states, cluster) {
            explain_queued(fleet, states, cluster, gateway, facts, out);
            continue;
        }

        if provisioning >= most {
            let text = "queued at position {position}: the maximum number of clusters is already being provisioned";
            let about = (cluster.id, Rule::ShareMachines);
            out.explain_waiting(about, text, facts, UnblockKind::Node);
            continue;
        }

        if let Some(pool) = cluster.pools.iter().find(|p| p.target.is_none()) {
            facts.set(arg::POOL, pool.spec.id.as_str());
            let code = ConditionCode::RepavePendingApproval;
            out.add_condition(cluster.id, code, facts.clone());
            let text = "queued at position {position}: pool \"{pool}\" is waiting for approval";
            let about = (cluster.id, Rule::RespectApprovalAndOverrides);
            out.explain_needs_operator(about, text, facts, UnblockKind::Approval);
            continue;
        }

        // The cluster has no nodes left, but its earlier failures still delay it.
        let pools = cluster.pools.iter();
        if let Some(until) = pools.filter_map(|p| backoff_end_ms(fleet, out, p)).max() {
            facts.set(arg::AT_MS, until);
            let text = "queued at position {position}: delaying the next attempt, because new nodes keep failing";
            out.explain_waiting((cluster.id, Rule::SuspendRollout), text, facts, until);
            out.schedule_wakeup(until);
            continue;
        }

        if let Err(lack) = allocator.reserve_for_cluster(cluster, ClusterStage::Queued) {
            let keeper = allocator.reserving_cluster(&cluster.pools[lack.pool]);
            allocator.hold_for_queued_cluster(cluster);
            explain_cannot_start(fleet, cluster, position, keeper, &lack, out);
            continue;
        }

        // If every pool has size 0, there is nothing to wait for.
        if cluster.pools.iter().all(|p| p.size == 0) {
            out.add_timestamp_action(cluster.id, RecordField::ProvisionedMs, fleet.index.now);
            continue;
        }

        provisioning += 1;
        for at in RuleContext::for_all_pools(fleet, cluster) {
            let first = if at.pool.is_cp { 1 } else { at.pool.size };
            let demand = |_| at.with_rule(Rule::ShareMachines).new_demand(class::GROWTH);
            demands.extend(Demand::repeat_capped(&fleet.index, first, demand));
            if at.pool.is_cp {
                break;
            }
        }
    }

    demands
}

/// Explains that a cluster is queued behind its gateway.
fn explain_queued(
    fleet: &Fleet<'_>,
    states: &ClusterStates,
    cluster: &Cluster<'_>,
    gateway: &str,
    mut facts: Args,
    out: &mut DecisionDraft<'_>,
) {
    if let Some(eta) = gateway::estimate_gateway_ready_ms(fleet, gateway) {
        facts.set(arg::ETA_MS, eta);
    }
    out.add_condition(cluster.id, ConditionCode::QueuedBehindPcg, facts.clone());

    facts.insert("pcg", gateway.into());
    let trouble = gateway::gateway_blocking_reason(fleet, states, gateway);
    facts.insert("trouble", trouble.reason_text().into());
    let text = "queued at position {position}: gateway \"{pcg}\" {trouble}";
    let about = (cluster.id, Rule::FollowLifeCycle);
    if trouble == gateway::BlockingReason::Deleted {
        let todo = "abort the cluster, or use another gateway";
        return out.explain_needs_operator(about, text, facts, todo);
    }

    let until = (UnblockKind::Gateway, facts! {"pcg": gateway});
    out.explain_waiting(about, text, facts, until);
    if fleet.find_cluster(gateway).is_none_or(|g| g.is_palette) {
        out.schedule_poll();
    }
}
