//! Maintenance windows of worker pools.
use lifecycle_core::{ConditionCode, DrainState, MachineSet, Opening, World, decide};

use super::expect::{Edit, HOUR_MS, assert_actions, assert_says, has_condition, with, workers};
use super::{start_rollout, worker_world};
use crate::common::T0;
use crate::common::scopes::CONTRACT;
use crate::common::trace::{mark_not_ready, node_mut, set_drain_state};

fn set_window(world: &mut World, start_ms: i64, end_ms: i64) {
    world.desired.clusters[0].maintenance_windows =
        Some(vec![Opening::new(T0 + start_ms, T0 + end_ms)]);
}

/// Returns three up-to-date workers, whose window opens in an hour.
fn closed() -> World {
    with(&worker_world(3, 0), |world| {
        set_window(world, HOUR_MS, 2 * HOUR_MS);
    })
}

fn closed_rollout() -> World {
    with(&closed(), |world| start_rollout(world, "w", CONTRACT))
}

#[test]
fn rollout_and_scale_down_wait_until_the_window_opens() {
    for world in [
        closed_rollout(),
        with(&closed(), |world| workers(world).size = 2),
    ] {
        assert_actions(&world, &[]);
        assert_says(&world, "the maintenance window is closed");
        let decision = decide(&world);
        assert_eq!(
            [decision.next_wakeup_ms, decision.awaited_window_ms()],
            [Some(T0 + HOUR_MS); 2]
        );

        let open = with(&world, |world| set_window(world, 0, HOUR_MS));
        assert_actions(&open, &["w-1/drain"]);
        assert!(!has_condition(&open, ConditionCode::OutsideWindow));
    }
}

#[test]
fn pool_without_work_waits_for_no_window() {
    assert!(!has_condition(&closed(), ConditionCode::OutsideWindow));
}

#[test]
fn rollout_after_the_last_window_needs_an_operator() {
    let world = with(&closed_rollout(), |world| set_window(world, -HOUR_MS, 0));
    assert_says(
        &world,
        "blocked c/w (W-f): the last maintenance window has closed",
    );
}

#[test]
fn requested_work_and_unavailable_nodes_need_no_window() {
    let edits: [Edit; 4] = [
        |world| node_mut(world, "c", "w-2").must_go = Some("its disk fails".into()),
        |world| world.desired.maintenance = vec![MachineSet::Machine("c-w-2".into())],
        |world| mark_not_ready(world, "c", "w-2", 10),
        |world| node_mut(world, "c", "w-2").facts.unusable = true,
    ];
    for edit in edits {
        assert_actions(&with(&closed_rollout(), edit), &["w-2/drain"]);
    }
}

#[test]
fn window_protects_a_node_that_is_rejoining() {
    let world = with(&closed_rollout(), |world| {
        mark_not_ready(world, "c", "w-2", 10);
        node_mut(world, "c", "w-2").rejoining = true;
    });
    assert_actions(&world, &[]);
}

#[test]
fn drain_outlasts_its_window_by_at_most_its_deadline() {
    let draining = |closed_for_ms: i64| {
        with(&closed_rollout(), |world| {
            set_window(world, -2 * HOUR_MS, -closed_for_ms);
            set_drain_state(world, "c", "w-1", DrainState::Running);
        })
    };
    assert_actions(&draining(30_000), &[]);
    assert_actions(&draining(HOUR_MS), &["w-1/cancel_drain"]);
    assert_actions(
        &with(&draining(HOUR_MS), |world| {
            mark_not_ready(world, "c", "w-1", 10);
        }),
        &[],
    );
}
