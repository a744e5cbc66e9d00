//! Regression tests for bugs that random fleets found.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, DeployMode, MachineStatus, Maintenance, OnNoSpare,
    PendingAction, PoolSpec, State, Tri, Verb, Version,
};

use super::{
    all_action_ids, control_plane_world, is_allocation, is_blocked_by_rule, is_drain,
    start_rollout, worker_world,
};
use crate::common::scopes::{CONTRACT, EXPAND, cluster_creation};
use crate::common::trace::{
    TraceStep, add_gateway, add_unjoined_node, first_step, mark_not_ready, node_mut, run_trace,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

#[test]
fn control_plane_keeps_minimum_availability() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    let n = node_mut(&mut w, "c", "cp-1");
    (n.revision, n.maintenance) = (Some("r2".into()), Maintenance::Cordoned);
    let taken = first_step(w.clone());
    assert!(
        !taken.decision.actions.iter().any(is_drain),
        "{:?}",
        all_action_ids(&taken)
    );
    assert!(
        is_blocked_by_rule(&taken, "CP-12"),
        "somebody has cordoned cp-1"
    );
    node_mut(&mut w, "c", "cp-1").maintenance = Maintenance::None;
    assert!(first_step(w).decision.actions.iter().any(is_drain));
}

#[test]
fn wait_for_a_cordoned_worker_is_explained() {
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    let n = node_mut(&mut w, "c", "w-1");
    (n.revision, n.maintenance) = (Some("r2".into()), Maintenance::Cordoned);
    let last = run_trace(w, 5, |_| {}).pop().unwrap();
    assert!(is_blocked_by_rule(&last, "W-f") && last.decision.next_wakeup_ms.is_none());
}

#[test]
fn a_cluster_of_no_nodes_is_complete_at_once() {
    let mut w = world_with_spares(0);
    w.desired
        .clusters
        .push(ClusterSpec::new("c").worker(PoolSpec::worker("w", 0)));
    let last = run_trace(w, 5, |_| {}).pop().unwrap();
    assert_eq!(last.decision.status.clusters["c"].state, State::Running);
}

#[test]
fn failed_locked_node_needs_an_operator() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", EXPAND);
    let n = node_mut(&mut w, "c", "cp-3");
    (n.ready, n.ready_since_ms, n.maintenance) =
        (Tri::False, Some(T0 - 900_000), Maintenance::Locked);
    let taken = first_step(w);
    assert!(
        is_blocked_by_rule(&taken, "3.5.2"),
        "{:?}",
        taken.decision.explain
    );
}

#[test]
fn worker_upgrade_explains_wait_for_locked_control_plane_node() {
    let at = |p: PoolSpec, minor| {
        literal!(PoolSpec {
            k8s_version: Some(Version::new(1, minor, 0)),
            ..p
        })
    };
    let mut w = world_with_spares(1);
    let spec = ClusterSpec::new("c")
        .control_plane(at(PoolSpec::control_plane("cp", 1), 33))
        .worker(at(PoolSpec::worker("w", 2), 33));
    add_running_cluster(&mut w, spec);
    for id in ["cp", "w"] {
        start_rollout(&mut w, id, EXPAND);
        pool_mut(&mut w, "c", id).k8s_version = Some(Version::new(1, 34, 0));
    }
    node_mut(&mut w, "c", "cp-1").maintenance = Maintenance::Locked;
    let last = run_trace(w, 5, |_| {}).pop().unwrap();
    assert!(is_blocked_by_rule(&last, "W-d") && last.decision.actions.is_empty());
}

#[test]
fn slow_deploy_request_is_not_a_failure() {
    let mut w = cluster_creation(1, 0, 2).world;
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Allocated);
    node_mut(&mut w, "c", "cp-1").created_ms = T0 - 180_000;
    let verb = Verb::Deploy {
        node: "cp-1".into(),
        system_id: "f1".into(),
        revision: "r1".into(),
        mode: DeployMode::Init,
    };
    let action = Action::new("c", "cp", "cp-1", verb);
    w.observed
        .pending
        .push(PendingAction::new(action, T0 - 150_000));
    let taken = first_step(w.clone());
    assert!(
        !taken.decision.actions.iter().any(is_allocation),
        "I-Q5: {:?}",
        all_action_ids(&taken)
    );
    // Without the pending call, the creation has failed and its machine is released.
    w.observed.pending.clear();
    assert_eq!(all_action_ids(&first_step(w))[0], "c/cp/cp-1/release");
}

#[test]
fn locked_surplus_node_needs_an_operator() {
    let mut w = worker_world(2, 0);
    pool_mut(&mut w, "c", "w").size = 1;
    for id in ["w-1", "w-2"] {
        node_mut(&mut w, "c", id).maintenance = Maintenance::Locked;
    }
    let last = run_trace(w, 5, |_| {}).pop().unwrap();
    assert!(is_blocked_by_rule(&last, "W-a") && last.decision.actions.is_empty());
}

#[test]
fn partly_allocated_surge_does_not_fall_back() {
    let mut w = worker_world(5, 1);
    start_rollout(&mut w, "w", EXPAND);
    let p = pool_mut(&mut w, "c", "w");
    (p.max_parallel, p.on_no_spare) = (2, OnNoSpare::FallbackContract);
    let least = run_trace(w, 400, |_| {})
        .iter()
        .map(|t| t.decision.status.clusters["c"].pools["w"].available)
        .min();
    assert_eq!(least, Some(5), "there is a spare all the time");
}

#[test]
fn manually_cordoned_worker_is_skipped() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    node_mut(&mut w, "c", "w-2").cordoned = true;
    let trace = run_trace(w, 400, |_| {});
    let all = trace.iter().flat_map(TraceStep::actions).map(|(_, a)| a);
    let drains: Vec<&str> = all
        .filter(|a| is_drain(a) || matches!(a.verb, Verb::CancelDrain { .. }))
        .map(|a| a.id.as_str())
        .collect();
    assert_eq!(
        drains,
        ["c/w/w-1/drain", "c/w/w-3/drain"],
        "the others are replaced"
    );
}

#[test]
fn gateway_without_its_machine_is_degraded_and_has_no_eta() {
    let mut w = world_with_spares(2);
    add_gateway(&mut w, "g", 1);
    let id = node_mut(&mut w, "g", "cp-1").system_id.clone().unwrap();
    machine_mut(&mut w, &id).status = MachineStatus::Broken;
    mark_not_ready(&mut w, "g", "cp-1", 600);
    for m in &mut w.observed.etcd.get_mut("g").unwrap().members {
        m.healthy = Tri::False;
    }
    let queued = ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 1));
    w.desired.clusters.push(queued.pcg("g"));
    let d = first_step(w).decision;
    assert!(d.status.pcgs["g"].has(ConditionCode::Degraded));
    let waits = &d.status.clusters["c"].conditions;
    let queued = waits
        .iter()
        .find(|k| k.code == ConditionCode::QueuedBehindPcg);
    assert!(!queued.unwrap().args.contains_key("eta_ms"));
    let why = d.explain.iter().find(|e| e.subject == "c").unwrap();
    assert!(why.message.ends_with("gateway \"g\" is unhealthy"));
}
