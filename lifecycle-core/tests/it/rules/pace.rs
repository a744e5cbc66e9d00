//! Boundary values of durations and limits.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, DiagnosticCode, DrainState, MachineStatus, OnDrainDeadline,
    PendingAction, PoolSpec, RolloutMemory, State, Tri, Verb, World,
};

use super::{
    action_times_s, all_action_ids, control_plane_world, is_allocation, is_blocked_by_rule,
    is_drain, start_rollout, worker_world,
};
use crate::common::scopes::{CONTRACT, EXPAND, cluster_creation};
use crate::common::trace::{
    add_etcd_member, add_unjoined_node, first_step, mark_not_ready, node_mut, run_trace,
    set_drain_state,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

/// Returns whether the decision has an action whose ID ends with `ending`.
fn has_action(w: World, ending: &str) -> bool {
    all_action_ids(&first_step(w))
        .iter()
        .any(|id| id.ends_with(ending))
}

#[test]
fn cancelled_drain_delays_the_next_by_ten_minutes() {
    for (id, mut w) in [("cp", control_plane_world(3, 1)), ("w", worker_world(3, 1))] {
        start_rollout(&mut w, id, CONTRACT);
        for (ms, starts) in [(599_999, false), (600_000, true)] {
            w.memory
                .pools
                .entry(format!("c/{id}"))
                .or_default()
                .last_cancel_ms = Some(T0 - ms);
            let taken = first_step(w.clone());
            assert_eq!(
                taken.decision.actions.iter().any(is_drain),
                starts,
                "{id} after {ms} ms"
            );
            assert!(
                starts || taken.decision.next_wakeup_ms == Some(T0 + 1),
                "{id} is asked again"
            );
        }
    }
}

#[test]
fn a_node_has_joined_once_it_was_ready_for_a_minute() {
    for (ms, joined) in [(59_999, false), (60_000, true)] {
        let mut w = worker_world(3, 1);
        pool_mut(&mut w, "c", "w").size = 4;
        add_unjoined_node(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deployed);
        let n = node_mut(&mut w, "c", "w-4");
        (n.ready, n.ready_since_ms) = (Tri::True, Some(T0 - ms));
        assert_eq!(has_action(w, "w-4/record_joined_ms"), joined, "{ms} ms");
    }
    for (learner, healthy, joined) in [
        (true, Tri::True, false),
        (false, Tri::Unknown, false),
        (false, Tri::True, true),
    ] {
        let mut w = control_plane_world(3, 1);
        pool_mut(&mut w, "c", "cp").size = 5;
        add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
        let n = node_mut(&mut w, "c", "cp-4");
        (n.ready, n.ready_since_ms) = (Tri::True, Some(T0 - 100_000));
        add_etcd_member(&mut w, "c", "cp-4", learner, healthy);
        assert_eq!(
            has_action(w, "cp-4/record_joined_ms"),
            joined,
            "learner {learner}, healthy {healthy:?}"
        );
    }
}

#[test]
fn following_the_blocked_drain_hint_releases_the_machine() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", DrainState::Blocked);
    node_mut(&mut w, "c", "w-1").drain.started_ms = Some(T0 - 900_000);
    let text = first_step(w.clone()).decision.to_string();
    assert!(text.contains("set `on_drain_deadline: force`"), "{text}");
    assert!(!all_action_ids(&first_step(w.clone())).contains(&"c/w/w-1/release"));
    pool_mut(&mut w, "c", "w").on_drain_deadline = serde_json::from_str(r#""force""#).unwrap();
    assert!(all_action_ids(&first_step(w)).contains(&"c/w/w-1/release"));
}

#[test]
fn drain_times_out_unless_the_pool_is_set_to_wait() {
    for (policy, s, ends) in [
        (OnDrainDeadline::Force, 899, false),
        (OnDrainDeadline::Force, 900, true),
        (OnDrainDeadline::Wait, 9000, false),
    ] {
        let mut w = worker_world(3, 1);
        start_rollout(&mut w, "w", CONTRACT);
        pool_mut(&mut w, "c", "w").on_drain_deadline = policy;
        set_drain_state(&mut w, "c", "w-1", DrainState::Running);
        let n = node_mut(&mut w, "c", "w-1");
        n.drain.started_ms = Some(T0 - s * 1000);
        n.drain.blocker = Some("pdb shop/web".into());
        let taken = first_step(w);
        assert_eq!(
            all_action_ids(&taken).contains(&"c/w/w-1/release"),
            ends,
            "{policy:?} after {s} s"
        );
        let waits = policy == OnDrainDeadline::Wait;
        assert_eq!(is_blocked_by_rule(&taken, "W-a"), waits);
        assert_eq!(
            taken.decision.status.clusters["c"].has(ConditionCode::DrainBlocked),
            waits
        );
    }
}

#[test]
fn unhealthy_node_has_a_one_minute_drain() {
    for (s, ends) in [(59, false), (60, true)] {
        let mut w = worker_world(5, 1);
        mark_not_ready(&mut w, "c", "w-1", 2000);
        w.memory
            .nodes
            .entry("c/w-1".into())
            .or_default()
            .power_cycle_ms = Some(T0 - 1_200_000);
        set_drain_state(&mut w, "c", "w-1", DrainState::Running);
        node_mut(&mut w, "c", "w-1").drain.started_ms = Some(T0 - s * 1000);
        assert_eq!(has_action(w, "w-1/release"), ends, "after {s} s");
    }
}

#[test]
fn drains_carry_their_deadline() {
    let deadline = |w: World| {
        let of = |a: &Action| match a.verb {
            Verb::Drain { deadline_ms, .. } => Some((deadline_ms - T0) / 1000),
            _ => None,
        };
        first_step(w).decision.actions.iter().find_map(of)
    };
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", CONTRACT);
    pool_mut(&mut w, "c", "w").drain_deadline_s = 777;
    assert_eq!(deadline(w), Some(777));
    let mut w = worker_world(5, 1);
    mark_not_ready(&mut w, "c", "w-1", 2000);
    w.memory
        .nodes
        .entry("c/w-1".into())
        .or_default()
        .power_cycle_ms = Some(T0 - 1_200_000);
    assert_eq!(deadline(w), Some(60));
}

#[test]
fn concurrent_pool_rollouts_are_limited_and_ordered_by_name() {
    for (most, expected) in [
        (1, vec!["c/a/a-1/drain"]),
        (2, vec!["c/a/a-1/drain", "c/b/b-1/drain"]),
    ] {
        let mut w = world_with_spares(0);
        let spec = ClusterSpec::new("c");
        let spec = ["b", "a", "d"]
            .iter()
            .fold(spec, |c, id| c.worker(PoolSpec::worker(*id, 2)));
        add_running_cluster(&mut w, spec);
        for id in ["a", "b", "d"] {
            start_rollout(&mut w, id, CONTRACT);
        }
        w.policy.max_pools_rolling = most;
        let drains: Vec<_> = all_action_ids(&first_step(w))
            .into_iter()
            .filter(|i| i.ends_with("drain"))
            .map(ToOwned::to_owned)
            .collect();
        assert_eq!(drains, expected);
    }
}

#[test]
fn repave_interval_separates_replacements() {
    for (ms, starts) in [(3_599_999, false), (3_600_000, true)] {
        let mut w = worker_world(3, 1);
        start_rollout(&mut w, "w", EXPAND);
        pool_mut(&mut w, "c", "w").node_repave_interval_s = 3600;
        node_mut(&mut w, "c", "w-2").joined_ms = Some(T0 - ms);
        let taken = first_step(w);
        assert_eq!(taken.decision.actions.iter().any(is_allocation), starts);
        assert!(starts || taken.decision.next_wakeup_ms == Some(T0 + 1));
    }
}

#[test]
fn concurrent_deployments_are_limited() {
    let mut w = worker_world(6, 6);
    pool_mut(&mut w, "c", "w").size = 12;
    add_unjoined_node(&mut w, "c", "w", "w-7", "f1", MachineStatus::Deploying);
    w.policy.max_concurrent_deploys = 3;
    assert_eq!(
        first_step(w)
            .decision
            .actions
            .iter()
            .filter(|a| is_allocation(a))
            .count(),
        2
    );
}

#[test]
fn concurrent_provisioning_is_limited_and_in_request_order() {
    let mut w = cluster_creation(1, 0, 3).world;
    for (id, asked) in [("a", T0 + 2), ("b", T0 + 1), ("d", T0 + 1)] {
        let c = ClusterSpec::new(id)
            .requested_ms(asked)
            .control_plane(PoolSpec::control_plane("cp", 1));
        w.desired.clusters.push(c);
    }
    w.policy.max_concurrent_provisions = 2;
    let taken = first_step(w);
    assert_eq!(
        all_action_ids(&taken),
        ["c/cp/cp-1/allocate", "b/cp/cp-1/allocate"]
    );
    let state = |id: &str| taken.decision.status.clusters[id].state;
    assert_eq!((state("d"), state("a")), (State::Pending, State::Pending));
}

/// A Provisioning cluster whose workers failed `failures` times, most recently `ago_s` seconds ago.
fn world_with_failed_workers(failures: u32, ago_s: i64) -> World {
    let mut w = cluster_creation(1, 1, 1).world;
    w.observed
        .machines
        .push(lifecycle_core::Machine::ready("m", "z1", 16, 65_536, 500));
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "m", MachineStatus::Deployed);
    let n = node_mut(&mut w, "c", "cp-1");
    (n.revision, n.joined_ms, n.ready, n.ready_since_ms) =
        (Some("r1".into()), Some(T0), Tri::True, Some(T0));
    w.observed
        .clusters
        .entry("c".into())
        .or_default()
        .initialized = true;
    let view = w.observed.etcd.entry("c".into()).or_default();
    (view.as_of_ms, view.reachable) = (T0, true);
    add_etcd_member(&mut w, "c", "cp-1", false, Tri::True);
    w.memory.pools.entry("c/w".into()).or_default().rollout = Some(literal!(RolloutMemory {
        revision: "r1".into(),
        started_ms: T0 - 90_000_000,
        last_progress_ms: T0 - 1000,
        failures,
        failed_ms: Some(T0 - ago_s * 1000),
        ..RolloutMemory::default()
    }));
    w
}

#[test]
fn a_failing_revision_is_tried_again_after_five_minutes_then_ten_up_to_an_hour() {
    for (failures, s) in [
        (2, 300),
        (3, 600),
        (4, 1200),
        (5, 2400),
        (6, 3600),
        (60, 3600),
    ] {
        assert!(
            !first_step(world_with_failed_workers(failures, s - 1))
                .decision
                .actions
                .iter()
                .any(is_allocation),
            "{failures} failures, {} s",
            s - 1
        );
        assert!(
            first_step(world_with_failed_workers(failures, s))
                .decision
                .actions
                .iter()
                .any(is_allocation),
            "{failures} failures, {s} s"
        );
    }
    assert!(
        first_step(world_with_failed_workers(1, 0))
            .decision
            .actions
            .iter()
            .any(is_allocation),
        "one failure is none"
    );
}

#[test]
fn stalled_rollout_is_suspended_after_three_replacement_durations() {
    // 3 × (30 + 1800 + 300 + 180 + 600 + 30 + 180) s.
    for (s, frozen) in [(9359, false), (9360, true)] {
        let mut w = worker_world(3, 2);
        start_rollout(&mut w, "w", CONTRACT);
        set_drain_state(&mut w, "c", "w-1", DrainState::Running);
        w.memory.pools.entry("c/w".into()).or_default().rollout = Some(literal!(RolloutMemory {
            revision: "r2".into(),
            started_ms: T0 - s * 1000,
            last_progress_ms: T0 - s * 1000,
            ..RolloutMemory::default()
        }));
        let memory = first_step(w).decision.memory;
        let rollout = memory.pools["c/w"].rollout.as_ref().unwrap();
        assert_eq!(rollout.frozen_ms.is_some(), frozen, "after {s} s");
    }
}

#[test]
fn unknown_etcd_cancels_drain_after_five_minutes_unless_detached() {
    for (s, detached, cancelled) in [(299, false, false), (300, false, true), (300, true, false)] {
        let mut w = control_plane_world(3, 1);
        start_rollout(&mut w, "cp", CONTRACT);
        set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
        let n = node_mut(&mut w, "c", "cp-1");
        n.drain.started_ms = Some(T0 - s * 1000);
        n.endpoint_attached = Some(!detached);
        w.observed.etcd.get_mut("c").unwrap().reachable = false;
        assert_eq!(
            has_action(w, "cp-1/cancel_drain"),
            cancelled,
            "{s} s, detached {detached}"
        );
    }
}

#[test]
fn without_an_endpoint_a_drained_node_may_have_left_etcd_already() {
    for (state, cancelled) in [(DrainState::Running, true), (DrainState::Done, false)] {
        let mut w = control_plane_world(3, 1);
        start_rollout(&mut w, "cp", CONTRACT);
        set_drain_state(&mut w, "c", "cp-1", state);
        node_mut(&mut w, "c", "cp-1").drain.started_ms = Some(T0 - 400_000);
        w.observed.etcd.get_mut("c").unwrap().reachable = false;
        assert_eq!(has_action(w, "cp-1/cancel_drain"), cancelled, "{state:?}");
    }
}

#[test]
fn dead_member_without_a_node_is_removed_after_five_minutes() {
    for (ms, is_due) in [(299_999, false), (300_000, true)] {
        let mut w = control_plane_world(3, 0);
        add_etcd_member(&mut w, "c", "cp-9", false, Tri::False);
        let ghosts = &mut w.memory.clusters.entry("c".into()).or_default().ghosts;
        ghosts.insert("e-cp-9".into(), T0 - ms);
        assert_eq!(has_action(w, "remove_etcd_member"), is_due, "{ms} ms");
    }
}

#[test]
fn allocation_without_a_node_is_released_after_two_minutes() {
    for (ms, is_due) in [(119_999, false), (120_000, true)] {
        let mut w = worker_world(3, 1);
        let m = machine_mut(&mut w, "f1");
        m.status = MachineStatus::Allocated;
        m.owner = Some(lifecycle_core::Owner {
            cluster: "c".into(),
            pool: Some("w".into()),
            node: Some("w-9".into()),
        });
        w.memory
            .machines
            .entry("f1".into())
            .or_default()
            .orphan_since_ms = Some(T0 - ms);
        assert_eq!(has_action(w, "/release"), is_due, "{ms} ms");
    }
}

#[test]
fn creation_fails_after_its_step_deadlines() {
    use MachineStatus::{Allocated, Deployed, Deploying};
    for (status, s) in [(Allocated, 120), (Deploying, 2220), (Deployed, 4320)] {
        for (ago_s, failed) in [(s - 1, false), (s, true)] {
            let mut w = worker_world(3, 1);
            pool_mut(&mut w, "c", "w").size = 4;
            add_unjoined_node(&mut w, "c", "w", "w-4", "f1", status);
            let n = node_mut(&mut w, "c", "w-4");
            (n.created_ms, n.revision) = (T0 - ago_s * 1000, Some("r1".into()));
            let taken = first_step(w);
            assert_eq!(
                all_action_ids(&taken).contains(&"c/w/w-4/release"),
                failed,
                "{status:?} for {ago_s} s"
            );
            let failures = taken
                .decision
                .memory
                .machines
                .get("f1")
                .map_or(0, |m| m.failures.len());
            assert_eq!(failures, usize::from(failed));
        }
    }
}

#[test]
fn etcd_view_is_fresh_for_two_minutes() {
    for (ms, acts) in [(120_000, true), (120_001, false)] {
        let mut w = control_plane_world(3, 1);
        start_rollout(&mut w, "cp", EXPAND);
        w.observed.etcd.get_mut("c").unwrap().as_of_ms = T0 - ms;
        assert_eq!(
            first_step(w).decision.actions.iter().any(is_allocation),
            acts,
            "{ms} ms"
        );
    }
}

#[test]
fn mass_failure_is_over_a_third_of_nodes_or_a_whole_zone() {
    let stops =
        |w: World| first_step(w).decision.status.clusters["c"].has(ConditionCode::MassFailure);
    for (n, failed, stopped) in [
        (9, 3, false),
        (8, 3, true),
        (5, 2, false),
        (3, 3, true),
        (2, 2, false),
    ] {
        let mut w = worker_world(n, 0);
        for k in 1..=failed {
            mark_not_ready(&mut w, "c", &format!("w-{k}"), 10);
        }
        assert_eq!(stops(w), stopped, "{failed} of {n}");
    }
    for (per_zone, stopped) in [(2, false), (3, true)] {
        let mut w = world_with_spares(0);
        let pools = PoolSpec::worker("w", 5 * per_zone).azs(["z1", "z2", "z3", "z4", "z5"]);
        add_running_cluster(&mut w, ClusterSpec::new("c").worker(pools));
        let of_zone: Vec<String> = w
            .observed
            .nodes
            .iter()
            .filter(|n| n.zone.as_deref() == Some("z2"))
            .map(|n| n.id.clone())
            .collect();
        for id in of_zone {
            mark_not_ready(&mut w, "c", &id, 10);
        }
        assert_eq!(stops(w), stopped, "a zone of {per_zone}");
    }
}

#[test]
fn mass_failure_ends_after_two_healthy_observations_or_operator_resume() {
    let mut w = worker_world(6, 0);
    for k in 1..=3 {
        mark_not_ready(&mut w, "c", &format!("w-{k}"), 10);
    }
    let mut resumed = w.clone();
    let stops = |w: &mut World| {
        let d = first_step(w.clone()).decision;
        w.memory = d.memory;
        d.status.clusters["c"].has(ConditionCode::MassFailure)
    };
    assert!(stops(&mut w));
    node_mut(&mut w, "c", "w-1").ready = Tri::True;
    // The same observation does not count twice.
    for (as_of_ms, stopped) in [(1, true), (1, true), (2, false)] {
        w.observed.as_of_ms = T0 + as_of_ms;
        assert_eq!(stops(&mut w), stopped, "seen at {as_of_ms}");
    }
    assert!(stops(&mut resumed));
    resumed.desired.clusters[0].resumed_ms = Some(T0);
    assert!(!stops(&mut resumed));
}

#[test]
fn overdue_pending_action_is_reported() {
    for (ms, told) in [(299_999, false), (300_000, true)] {
        let mut w = worker_world(3, 0);
        let verb = Verb::Release {
            system_id: "c-w-1".into(),
            erase: lifecycle_core::Erase::None,
        };
        let action = Action::new("c", "w", "w-1", verb);
        w.observed.pending.push(PendingAction::new(action, T0 - ms));
        let stuck =
            |a: &Action| matches!(&a.verb, Verb::Notify { code, .. } if code == "PendingStuck");
        assert_eq!(
            first_step(w).decision.actions.iter().any(stuck),
            told,
            "{ms} ms"
        );
    }
}

#[test]
fn clock_high_water_mark_rises_at_most_a_day_and_resets_if_ahead() {
    const DAY_MS: i64 = 86_400_000;
    for (mark, hwm, says) in [
        (T0 + DAY_MS + 1, T0, Some(DiagnosticCode::ClockHwmReset)),
        (
            T0 + DAY_MS,
            T0 + DAY_MS,
            Some(DiagnosticCode::ClockWentBackwards),
        ),
        (T0 - 1, T0, None),
        (T0 - DAY_MS, T0, None),
        (
            T0 - DAY_MS - 1,
            T0 - 1,
            Some(DiagnosticCode::ClockJumpedForward),
        ),
    ] {
        let mut w = worker_world(1, 0);
        w.memory.clock_hwm_ms = Some(mark);
        let d = first_step(w).decision;
        assert_eq!(d.memory.clock_hwm_ms, Some(hwm), "mark {}", mark - T0);
        assert_eq!(d.diagnostics.first().map(|d| d.code), says);
    }
}

#[test]
fn rollout_replaces_three_workers_one_at_a_time() {
    let mut w = worker_world(3, 3);
    start_rollout(&mut w, "w", EXPAND);
    let trace = run_trace(w, 200, |_| {});
    let (given, drained) = (
        action_times_s(&trace, is_allocation),
        action_times_s(&trace, is_drain),
    );
    assert_eq!((given.len(), drained.len()), (3, 3));
    for k in 0..3 {
        assert!(
            given[k] < drained[k] && given.get(k + 1).is_none_or(|next| drained[k] < *next),
            "{given:?} {drained:?}"
        );
    }
}

#[test]
fn delete_applies_after_provisioning_and_abort_before() {
    for (ms, deleting, aborting) in [(-1, false, true), (0, true, false)] {
        let mut w = worker_world(2, 0);
        let at = w.observed.clusters["c"].provisioned_ms.map(|t| t + ms);
        let state = |w: &World| first_step(w.clone()).decision.status.clusters["c"].state;
        w.desired.clusters[0].delete_requested_ms = at;
        assert_eq!(state(&w) == State::Deleting, deleting, "delete {ms} ms");
        w.desired.clusters[0].delete_requested_ms = None;
        w.desired.clusters[0].abort_requested_ms = at;
        assert_eq!(state(&w) == State::Aborting, aborting, "abort {ms} ms");
    }
}
