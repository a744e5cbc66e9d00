//! Node phases, node repair and suspended rollouts: single decisions.
use lifecycle_core::{
    Action, DrainState, MachineMemory, MachineStatus, Maintenance, Power, RolloutMemory, Tri, Verb,
    Verdict, World,
};

use super::{cluster_world, first_action_ids, first_decision, start_rollout, verdict_and_rule};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_unjoined_node, mark_not_ready, node_mut, remove_node_and_machine, set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut};

#[test]
fn undeployed_machine_is_not_powered_on() {
    for (status, expected) in [
        (MachineStatus::Deployed, &["c/w/w-1/power_on"][..]),
        (MachineStatus::Deploying, &[][..]),
    ] {
        let mut w = cluster_world(0, 3, 0);
        mark_not_ready(&mut w, "c", "w-1", 10);
        let m = machine_mut(&mut w, "c-w-1");
        (m.status, m.power) = (status, Power::Off);
        assert_eq!(first_action_ids(&w), expected, "{status:?}");
    }
}

#[test]
fn workers_wait_until_the_control_plane_has_shrunk() {
    let mut w = cluster_world(5, 3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    pool_mut(&mut w, "c", "cp").size = 3;
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
}

#[test]
fn no_worker_is_newer_than_a_locked_control_plane_node() {
    let mut w = cluster_world(3, 2, 1);
    start_rollout(&mut w, "w", EXPAND);
    for id in ["cp", "w"] {
        pool_mut(&mut w, "c", id).k8s_version = Some("1.34.0".parse().unwrap());
    }
    for n in &mut w.observed.nodes {
        let version = if n.pool == "w" { "1.33.0" } else { "1.34.0" };
        n.k8s_version = Some(version.parse().unwrap());
    }
    assert_eq!(first_action_ids(&w), ["c/w/w-3/allocate"]);
    for all in [false, true] {
        let mut w = w.clone();
        let n = node_mut(&mut w, "c", "cp-1");
        (n.maintenance, n.revision) = (Maintenance::Locked, Some("r0".into()));
        n.k8s_version = Some("1.33.0".parse().unwrap());
        if all {
            remove_node_and_machine(&mut w, "c", "w-1");
            remove_node_and_machine(&mut w, "c", "w-2");
        }
        assert_eq!(first_action_ids(&w), [""; 0], "all workers are lost: {all}");
        assert_eq!(
            verdict_and_rule(&first_decision(&w), "c/w").unwrap().0,
            Verdict::Blocked
        );
    }
}

#[test]
fn drain_is_not_cancelled_while_an_operator_holds_the_node() {
    let mut w = cluster_world(0, 3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    mark_not_ready(&mut w, "c", "w-2", 10);
    assert_eq!(first_action_ids(&w), ["c/w/w-1/cancel_drain"]);
    node_mut(&mut w, "c", "w-1").maintenance = Maintenance::Cordoned;
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn surplus_drain_does_not_start_if_it_would_be_cancelled() {
    let mut w = cluster_world(0, 2, 0);
    start_rollout(&mut w, "w", CONTRACT);
    let wanted = pool_mut(&mut w, "c", "w");
    wanted.size = 1;
    let revision = wanted.revision.clone();
    // The outdated node is the only available node. It is not surplus, so Contract First governs its removal.
    node_mut(&mut w, "c", "w-2").revision = Some(revision);
    mark_not_ready(&mut w, "c", "w-2", 10);
    assert_eq!(first_action_ids(&w), ["c/w/w-1/drain"]);
}

#[test]
fn node_that_becomes_ready_late_is_not_discarded() {
    let mut w = cluster_world(0, 2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deployed);
    let n = node_mut(&mut w, "c", "w-3");
    (n.revision, n.created_ms) = (Some("r1".into()), T0 - 10_000_000);
    assert_eq!(
        first_action_ids(&w),
        ["c/w/w-3/release"],
        "it never came up"
    );
    let n = node_mut(&mut w, "c", "w-3");
    (n.ready, n.ready_since_ms) = (Tri::True, Some(T0 - 100_000));
    assert_eq!(first_action_ids(&w), [""; 0]);
    let joins = |a: &&Action| matches!(&a.verb, Verb::Record { node: Some(n), .. } if n == "w-3");
    assert_eq!(first_decision(&w).actions.iter().filter(joins).count(), 1);
}

/// A rollout to this revision that has made no progress for more than five hours.
fn stalled_rollout(revision: &str) -> RolloutMemory {
    literal!(RolloutMemory {
        revision: revision.into(),
        failures: 1,
        failed_ms: Some(T0 - 20_000_000),
        started_ms: T0 - 30_000_000,
        last_progress_ms: T0 - 20_000_000,
        ..Default::default()
    })
}

#[test]
fn stall_timer_runs_only_during_an_operation() {
    let froze = |w: &World| {
        let mem = first_decision(w).memory;
        mem.pools["c/w"]
            .rollout
            .as_ref()
            .unwrap()
            .frozen_ms
            .is_some()
    };
    // A node is being deployed.
    let mut w = cluster_world(0, 3, 1);
    start_rollout(&mut w, "w", EXPAND);
    add_unjoined_node(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
    w.memory.pools.entry("c/w".into()).or_default().rollout = Some(stalled_rollout("r2"));
    assert!(froze(&w));
    w.desired.clusters[0].paused = true;
    assert!(!froze(&w), "paused");
    // Nothing is left to do.
    let mut w = cluster_world(0, 3, 0);
    w.memory.pools.entry("c/w".into()).or_default().rollout = Some(stalled_rollout("r1"));
    assert!(!froze(&w));
}

#[test]
fn release_timer_resets_once_the_machine_is_free() {
    let mut w = cluster_world(0, 3, 1);
    let mem = w.memory.machines.entry("f1".into()).or_default();
    mem.returning_since_ms = Some(T0 - 10_000_000);
    let memory = first_decision(&w).memory;
    let since = |m: &MachineMemory| m.returning_since_ms;
    assert_eq!(memory.machines.get("f1").and_then(since), None);
}
