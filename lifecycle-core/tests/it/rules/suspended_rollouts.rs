//! Suspended rollouts and quarantine: the memory of failures, and the actions that remain allowed.
use lifecycle_core::{MachineStatus, Rollout, RolloutMemory, Verb, World};

use super::{all_action_ids, is_allocation, is_drain, start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_unjoined_node, first_step, mark_not_ready, node_mut, remove_node_and_machine, run_trace,
};
use crate::common::{T0, machine_mut, pool_mut};

/// A five-node pool whose rollout to r2 was suspended a minute ago.
fn suspended_world() -> World {
    let mut w = worker_world(5, 3);
    start_rollout(&mut w, "w", EXPAND);
    w.memory.pools.entry("c/w".into()).or_default().rollout = Some(literal!(RolloutMemory {
        revision: "r2".into(),
        started_ms: T0 - 1_000_000,
        last_progress_ms: T0 - 1_000_000,
        failures: 2,
        failed_ms: Some(T0 - 60_000),
        frozen_ms: Some(T0 - 60_000),
        ..RolloutMemory::default()
    }));
    w
}

fn is_rollout_suspended(w: World) -> bool {
    let rollout = &first_step(w).decision.status.clusters["c"].pools["w"].rollout;
    matches!(rollout, Rollout::Frozen(_))
}

#[test]
fn suspension_ends_on_new_target_resume_or_success() {
    assert!(is_rollout_suspended(suspended_world()));
    let mut w = suspended_world();
    pool_mut(&mut w, "c", "w").revision = "r3".into();
    assert!(!is_rollout_suspended(w), "another target");
    for (resumed_ms, stays) in [(T0 - 60_000, true), (T0 - 59_999, false)] {
        let mut w = suspended_world();
        w.desired.clusters[0].resumed_ms = Some(resumed_ms);
        assert_eq!(
            is_rollout_suspended(w),
            stays,
            "resumed {} ms ago",
            T0 - resumed_ms
        );
        let mut w = suspended_world();
        pool_mut(&mut w, "c", "w").resumed_ms = Some(resumed_ms);
        assert_eq!(
            is_rollout_suspended(w),
            stays,
            "the pool, {} ms ago",
            T0 - resumed_ms
        );
    }
    let mut w = suspended_world();
    let n = node_mut(&mut w, "c", "w-1");
    (n.revision, n.joined_ms) = (Some("r2".into()), Some(T0 - 30_000));
    assert!(!is_rollout_suspended(w), "one success");
}

#[test]
fn suspended_pool_is_refilled_with_its_majority_revision() {
    let mut w = suspended_world();
    remove_node_and_machine(&mut w, "c", "w-5");
    for id in ["w-1", "w-2"] {
        node_mut(&mut w, "c", id).revision = Some("r0".into());
    }
    let trace = run_trace(w, 6, |_| {});
    let made_from: Vec<String> = trace
        .iter()
        .flat_map(|t| &t.decision.actions)
        .filter_map(|a| match &a.verb {
            Verb::Deploy { revision, .. } => Some(revision.clone()),
            _ => None,
        })
        .collect();
    assert_eq!(made_from, ["r0"], "two of r0, two of r1: the smallest");
    assert!(
        !trace
            .iter()
            .any(|t| t.decision.actions.iter().any(is_drain))
    );
}

#[test]
fn suspended_pool_still_repairs_and_scales_down() {
    let mut w = suspended_world();
    mark_not_ready(&mut w, "c", "w-1", 2000);
    let mem = w.memory.nodes.entry("c/w-1".into()).or_default();
    mem.power_cycle_ms = Some(T0 - 1_200_000);
    assert!(
        all_action_ids(&first_step(w)).contains(&"c/w/w-1/drain"),
        "remediation goes on"
    );
    let mut w = suspended_world();
    add_unjoined_node(
        &mut w,
        "c",
        "w",
        "w-6",
        "f1",
        MachineStatus::FailedDeployment,
    );
    assert!(
        all_action_ids(&first_step(w)).contains(&"c/w/w-6/release"),
        "the machine of a failed creation is released"
    );
}

/// A growing three-node pool. The creation on f1 has failed, after `before` earlier failures of f1.
fn world_with_failed_creation(before: usize) -> World {
    let mut w = worker_world(3, 1);
    pool_mut(&mut w, "c", "w").size = 4;
    add_unjoined_node(
        &mut w,
        "c",
        "w",
        "w-4",
        "f1",
        MachineStatus::FailedDeployment,
    );
    let mem = w.memory.machines.entry("f1".into()).or_default();
    mem.failures = (0..before)
        .map(|k| T0 - 80_000_000 + i64::try_from(k).unwrap())
        .collect();
    w
}

#[test]
fn a_quarantine_doubles_with_each_failure_up_to_a_day() {
    for (before, s) in [
        (0, 1800),
        (1, 3600),
        (2, 7200),
        (3, 14_400),
        (5, 57_600),
        (6, 86_400),
        (7, 86_400),
    ] {
        let memory = first_step(world_with_failed_creation(before))
            .decision
            .memory;
        let until = memory.machines["f1"].quarantined_until_ms;
        assert_eq!(until, Some(T0 + s * 1000), "after {before} failures");
    }
    // Failures expire after a day.
    let mut w = world_with_failed_creation(0);
    w.memory.machines.entry("f1".into()).or_default().failures = vec![T0 - 86_400_000];
    assert_eq!(
        first_step(w).decision.memory.machines["f1"].quarantined_until_ms,
        Some(T0 + 1_800_000)
    );
}

#[test]
fn a_failure_is_counted_once() {
    let mut w = world_with_failed_creation(0);
    // The machine cannot be released, so the next decision sees the same failure.
    machine_mut(&mut w, "f1").locked = true;
    for _ in 0..3 {
        let d = first_step(w.clone()).decision;
        w.memory = d.memory;
        w.now_ms += 60_000;
        w.observed.as_of_ms = w.now_ms;
    }
    assert_eq!(w.memory.machines["f1"].failures.len(), 1);
    assert_eq!(
        w.memory.pools["c/w"]
            .rollout
            .as_ref()
            .map_or(0, |r| r.failures),
        0,
        "r2 is not the target"
    );
}

#[test]
fn the_third_failure_within_a_day_suggests_to_mark_the_machine_broken() {
    let told = |before| {
        let suggests =
            |v: &Verb| matches!(v, Verb::Notify { code, .. } if code == "SuggestMarkBroken");
        first_step(world_with_failed_creation(before))
            .decision
            .actions
            .iter()
            .any(|a| suggests(&a.verb))
    };
    assert_eq!([told(0), told(1), told(2)], [false, false, true]);
}

#[test]
fn revision_failing_on_two_machines_lifts_their_quarantine() {
    let world = |machines: &[&str]| {
        let mut w = worker_world(5, 3);
        start_rollout(&mut w, "w", EXPAND);
        for (k, m) in (6..).zip(machines) {
            add_unjoined_node(
                &mut w,
                "c",
                "w",
                &format!("w-{k}"),
                m,
                MachineStatus::FailedDeployment,
            );
        }
        let memory = first_step(w).decision.memory;
        machines
            .iter()
            .filter(|m| memory.machines[**m].quarantined_until_ms.is_some())
            .count()
    };
    assert_eq!(world(&["f1"]), 1);
    assert_eq!(world(&["f1", "f2"]), 0, "the revision's fault");
}

#[test]
fn one_failure_does_not_suspend_a_rollout() {
    let mut w = worker_world(5, 3);
    start_rollout(&mut w, "w", CONTRACT);
    remove_node_and_machine(&mut w, "c", "w-5");
    add_unjoined_node(
        &mut w,
        "c",
        "w",
        "w-6",
        "f1",
        MachineStatus::FailedDeployment,
    );
    let trace = run_trace(w, 12, |_| {});
    assert!(
        trace
            .iter()
            .any(|t| t.decision.actions.iter().any(is_allocation))
    );
}
