//! Liveness: every end state of a search is the desired state, or explains correctly why it is not. Without a fault, no
//! state repeats.
use lifecycle_core::{
    ClusterSpec, Condition, ConditionCode, Decision, MachineStatus, Millis, Request, Role, State,
    Verb, Verdict, World, admit,
};

use super::explore::{Scope, SearchResult, State as Reached};
use super::invariants::{
    is_quarantined, is_terminating, machines_being_allocated, meets_constraints, reported_state,
};
use super::terms::{
    EtcdMembers, Phase, PoolCounts, QuorumState, approved_target, clusters_and_gateways,
    is_outdated, is_release_stuck,
};

/// The transition from a state when no external event occurs.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Step {
    to: Option<u32>,
    ms: Millis,
    /// Whether no fault has occurred yet.
    calm: bool,
    /// Whether this is a converged final state.
    well: bool,
    /// Whether the state is unconverged but has a valid explanation.
    excused: bool,
}

impl Step {
    pub fn terminal() -> Self {
        Self {
            to: None,
            ms: 0,
            calm: false,
            well: false,
            excused: false,
        }
    }

    pub fn to_state(to: u32, ms: Millis) -> Self {
        Self {
            to: Some(to),
            ms,
            ..Self::terminal()
        }
    }
}

/// Checks the liveness of the state with index `here`.
pub fn check_state_liveness(
    scope: &Scope,
    s: &Reached,
    d: &Decision,
    here: usize,
    step: &mut Step,
) {
    let w = &s.sim.world;
    let name = scope.title();
    check_queue_order(w, d);
    step.calm = scope.is_fault_free(s);
    let ends = step.to.is_none_or(|to| to as usize == here);
    if !ends {
        let says = d.status.clusters.values().chain(d.status.pcgs.values());
        step.excused = says
            .flat_map(|s| &s.conditions)
            .any(|c| is_blocking_reason(c.code));
        return;
    }
    step.to = None;
    let acts = d
        .actions
        .iter()
        .find(|a| !matches!(a.verb, Verb::Notify { .. }));
    assert!(acts.is_none(), "L2 {name}: does for ever: {acts:?}");
    step.well = true;
    for (c, _) in &clusters_and_gateways(w) {
        let state = reported_state(d, &c.id);
        // A cluster cannot be reported as running while a source is unreadable.
        let is_unread = !w.observed.unread.is_empty();
        let told = d.status.clusters.get(&c.id);
        let is_told = told.is_some_and(|s| s.has(ConditionCode::ObservationStale));
        let settled = matches!(state, State::Running | State::Deleted) || (is_unread && is_told);
        let Some(lacks) = describe_drift(w, c) else {
            assert!(
                settled,
                "{name}: as desired, but {state:?}: {:?}",
                d.explain
            );
            continue;
        };
        step.well = false;
        if is_terminating(w, &c.id) {
            let force = Request::ForceDelete {
                id: c.id.clone(),
                actor_role: Role::TenantAdmin,
                reason: String::new(),
            };
            let may = admit(&force, w).is_ok();
            assert!(may, "L5 {name}: {} neither ends nor can be forced", c.id);
        }
        let truth = check_blocking_reason(w, d, c);
        assert!(
            truth.is_ok(),
            "L3 {name}: {} {state:?}, {lacks}, {truth:?}: {:?}",
            c.id,
            d.explain
        );
        assert!(
            !scope.must_converge,
            "L1 {name}: {} {state:?}, {lacks}: {:?}",
            c.id, d.explain
        );
    }
}

/// Describes how a cluster differs from its desired state. Returns `None` if it has converged.
fn describe_drift(w: &World, c: &ClusterSpec) -> Option<String> {
    let deleted = w
        .observed
        .clusters
        .get(&c.id)
        .is_some_and(|o| o.state.as_deref() == Some("deleted"));
    if deleted {
        return None;
    }
    if is_terminating(w, &c.id) {
        return Some("not deleted yet".to_owned());
    }
    let etcd = EtcdMembers::from_world(w, c);
    for p in c.pools() {
        let counted = PoolCounts::from_world(w, c, p, &etcd);
        let as_desired = |x: &super::terms::NodeState<'_>| {
            x.is_available() && !is_outdated(p, approved_target(c, p), x)
                || x.phase == Phase::Active && x.is_locked()
        };
        let active = counted.nodes.iter().filter(|x| as_desired(x)).count();
        if active != counted.size || counted.live != counted.size {
            return Some(format!(
                "{} of {} {} nodes as desired, {} live",
                active, counted.size, p.id, counted.live
            ));
        }
    }
    let is_member = etcd.view != QuorumState::Uninitialised;
    let voters = etcd
        .all
        .iter()
        .filter(|m| !m.learner && m.healthy.is_true());
    let wanted = c.control_plane.as_ref().map_or(0, |p| p.size as usize);
    let stacked = c.etcd == lifecycle_core::Etcd::Stacked;
    if stacked && is_member && (voters.count() != wanted || etcd.all.len() != wanted) {
        return Some(format!("etcd has {:?}", etcd.all));
    }
    None
}

fn is_blocking_reason(code: ConditionCode) -> bool {
    use ConditionCode::{
        BlockedByPcg, CannotRemediate, CapacityShort, DrainBlocked, EtcdNotObservable, EtcdUnknown,
        Frozen, InvalidSpec, MachineLocked, MassFailure, MayStillRun, ObservationStale,
        OutOfService, Paused, QueuedBehindPcg, QuorumLost, RepavePendingApproval, ReturnStuck,
    };
    matches!(
        code,
        QuorumLost
            | EtcdUnknown
            | EtcdNotObservable
            | MassFailure
            | ObservationStale
            | CapacityShort
            | MachineLocked
            | ReturnStuck
            | Paused
            | RepavePendingApproval
            | Frozen
            | CannotRemediate
            | BlockedByPcg
            | QueuedBehindPcg
            | DrainBlocked
            | OutOfService
            | MayStillRun
            | InvalidSpec
    )
}

/// L3: checks that an accepted reason is reported, that every reported reason is true, and that the decision names a
/// required action or an awaited event.
fn check_blocking_reason(w: &World, d: &Decision, c: &ClusterSpec) -> Result<(), String> {
    let status = d
        .status
        .clusters
        .get(&c.id)
        .or_else(|| d.status.pcgs.get(&c.id));
    let given: Vec<&Condition> = status
        .iter()
        .flat_map(|s| &s.conditions)
        .filter(|c| is_blocking_reason(c.code))
        .collect();
    if given.is_empty() {
        return Err("no reason is given".to_owned());
    }
    if let Some(lie) = given.iter().find(|k| !condition_holds(k.code, w, d, c)) {
        return Err(format!("{:?} is not true", lie.code));
    }
    let told = d.explain.iter().any(|e| {
        e.subject.split('/').next() == Some(c.id.as_str())
            && matches!(e.verdict, Verdict::Blocked | Verdict::Waiting)
            && !e.unblocks_when.is_empty()
    });
    told.then_some(())
        .ok_or_else(|| "nobody is told what would help".to_owned())
}

fn condition_holds(code: ConditionCode, w: &World, d: &Decision, c: &ClusterSpec) -> bool {
    let etcd = EtcdMembers::from_world(w, c);
    let pools: Vec<PoolCounts<'_>> = c
        .pools()
        .map(|p| PoolCounts::from_world(w, c, p, &etcd))
        .collect();
    let mut machines = w.observed.machines.iter();
    let mut nodes = pools.iter().flat_map(|p| &p.nodes);
    match code {
        ConditionCode::QuorumLost => etcd.view == QuorumState::Lost,
        ConditionCode::EtcdUnknown => etcd.view == QuorumState::Unknown,
        ConditionCode::MassFailure => {
            let joined: Vec<bool> = nodes
                .filter(|x| x.is_joined())
                .map(super::terms::NodeState::is_ready)
                .collect();
            let down = joined.iter().filter(|ready| !**ready).count();
            down >= 3 && (3 * down > joined.len())
        }
        ConditionCode::CapacityShort => pools.iter().any(|p| lacks_machines(w, d, p)),
        ConditionCode::MachineLocked => machines.any(|m| m.locked),
        ConditionCode::ReturnStuck => {
            machines.any(|m| is_release_stuck(w, m, lifecycle_core::Erase::default()))
        }
        ConditionCode::OutOfService => nodes.any(super::terms::NodeState::is_out_of_service),
        ConditionCode::MayStillRun => nodes.any(|x| x.node.is_some_and(|n| n.object)),
        ConditionCode::Paused => c.paused,
        ConditionCode::Frozen => pools.iter().any(|p| {
            d.memory
                .pools
                .get(&format!("{}/{}", c.id, p.spec.id))
                .and_then(|m| m.rollout.as_ref())
                .is_some_and(|r| r.frozen_ms.is_some())
        }),
        ConditionCode::CannotRemediate => {
            nodes.any(|x| x.phase == Phase::Unwell || (x.phase.is_draining() && !x.is_ready()))
                || etcd.all.iter().any(|m| !m.healthy.is_true())
        }
        ConditionCode::BlockedByPcg | ConditionCode::QueuedBehindPcg => c.pcg_id.is_some(),
        ConditionCode::DrainBlocked => nodes.any(|x| x.phase.is_draining()),
        _ => true,
    }
}

/// Counts the nodes that need no replacement. A failed worker is replaced even before it is removed.
fn nodes_without_replacement(p: &PoolCounts<'_>) -> usize {
    let dead = p.nodes.iter().filter(|x| x.is_joined() && !x.is_ready());
    p.live - if p.is_cp { 0 } else { dead.count().min(p.live) }
}

/// Returns whether the pool needs more machines than are free. Its own machines count if it may drop below its size.
fn lacks_machines(w: &World, d: &Decision, p: &PoolCounts<'_>) -> bool {
    let taken = machines_being_allocated(w);
    let usable = |m: &&lifecycle_core::Machine| {
        meets_constraints(m, p.spec) && !m.locked && !is_quarantined(w, d, &m.system_id)
    };
    let free = w
        .observed
        .machines
        .iter()
        .filter(|m| m.status == MachineStatus::Ready && m.owner.is_none())
        .filter(|m| !taken.contains(&m.system_id.as_str()))
        .filter(usable)
        .count();
    let lacking: usize = clusters_and_gateways(w)
        .iter()
        .map(|(c, _)| {
            let etcd = EtcdMembers::from_world(w, c);
            let lacks = |p| {
                let p = PoolCounts::from_world(w, c, p, &etcd);
                p.size.saturating_sub(nodes_without_replacement(&p))
                    + usize::from(p.outdated > 0 && p.surge > 0)
            };
            c.pools().map(lacks).sum::<usize>()
        })
        .sum();
    let addresses = w.observed.subnets.iter().map(|s| s.free_ips as usize).min();
    let first = usize::from(p.is_cp && p.nodes.is_empty());
    let lacks_address = addresses.is_some_and(|n| n < lacking + first);
    let lacks = nodes_without_replacement(p) < p.size;
    let wants = lacks || p.outdated > 0;
    let own = p.nodes.iter().filter_map(|x| x.machine).any(|m| usable(&m));
    wants && (lacks_address || free < lacking.max(1)) && (p.surge > 0 || lacks || !own)
}

/// L4: a queued cluster never overtakes an earlier cluster with a machine that the earlier cluster could use.
fn check_queue_order(w: &World, d: &Decision) {
    let begun = |c: &ClusterSpec| {
        let o = w.observed.clusters.get(&c.id);
        o.is_some_and(|o| o.initialized || o.provisioned_ms.is_some() || o.state.is_some())
            || w.observed.nodes.iter().any(|n| n.cluster == c.id)
            || w.observed
                .pending
                .iter()
                .any(|p| p.action.cluster() == Some(&c.id))
            || w.observed
                .machines
                .iter()
                .any(|m| m.owner.as_ref().is_some_and(|o| o.cluster == c.id))
    };
    let mut queue: Vec<&ClusterSpec> = w
        .desired
        .clusters
        .iter()
        .filter(|c| !begun(c) && !is_terminating(w, &c.id) && c.pcg_id.is_none())
        .collect();
    queue.sort_by_key(|c| (c.requested_ms, c.id.clone()));
    let given = |c: &ClusterSpec| -> Vec<&str> {
        d.actions
            .iter()
            .filter(|a| a.cluster() == Some(&c.id))
            .filter_map(|a| match &a.verb {
                Verb::Allocate { system_id, .. } => Some(system_id.as_str()),
                _ => None,
            })
            .collect()
    };
    for (i, later) in queue.iter().enumerate() {
        for earlier in queue[..i].iter().filter(|c| given(c).is_empty()) {
            for id in given(later) {
                let m = super::terms::find_machine(w, id).unwrap();
                assert!(
                    earlier.pools().all(|p| !meets_constraints(m, p)),
                    "L4 {} starts before {} with {id}",
                    later.id,
                    earlier.id
                );
            }
        }
    }
}

/// Follows every state to its final state. Checks that fault-free paths have no cycle (L2), and measures their time
/// (L1).
pub fn check_final_states(scope: &Scope, steps: &[Step]) -> SearchResult {
    const UNVISITED: u32 = u32::MAX;
    let name = scope.title();
    let mut found = SearchResult {
        states: steps.len(),
        ..SearchResult::default()
    };
    // Time to converge from each state, or `None` if it does not converge.
    let mut left: Vec<Option<Millis>> = vec![None; steps.len()];
    let mut path_of = vec![UNVISITED; steps.len()];
    let mut path = Vec::new();
    for start in 0..steps.len() {
        let mut at = start;
        path.clear();
        while path_of[at] == UNVISITED {
            path_of[at] = u32::try_from(start).unwrap();
            path.push(at);
            match steps[at].to {
                Some(to) => at = to as usize,
                None => break,
            }
        }
        if let Some(round) = path
            .iter()
            .position(|x| *x == at)
            .filter(|_| steps[at].to.is_some())
        {
            found.rounds += 1;
            for x in &path[round..] {
                assert!(
                    !steps[*x].calm,
                    "L2 {name}: a state came twice without a fault"
                );
                assert!(steps[*x].excused, "L3 {name}: goes round without a reason");
            }
            assert!(!scope.must_converge, "L1 {name}: goes round for ever");
        }
        for x in path.iter().rev() {
            left[*x] = match steps[*x].to {
                None => steps[*x].well.then_some(0),
                Some(to) => left[to as usize].map(|ms| ms + steps[*x].ms),
            };
        }
    }
    found.well = steps.iter().filter(|s| s.well).count();
    found.explained = steps.iter().filter(|s| s.to.is_none()).count() - found.well;
    found.longest_ms = left.iter().flatten().copied().max().unwrap_or(0);
    found
}

/// L1: returns the time limit, which is three times the sum of all nodes' p90 replacement times.
pub fn convergence_limit_ms(w: &World) -> Millis {
    let t = &w.policy.timings;
    let path_s = |p: &lifecycle_core::PoolSpec| {
        let steps = [
            t.allocate,
            t.deploy,
            t.join,
            t.settle,
            t.drain,
            t.remove,
            t.release,
            t.erase(p.erase, 500),
        ];
        let once: u32 = steps.iter().map(|s| s.p90_s).sum();
        i64::from(once) * i64::from(p.size)
    };
    let all = clusters_and_gateways(w);
    3000 * all
        .iter()
        .flat_map(|(c, _)| c.pools())
        .map(path_s)
        .sum::<i64>()
}
