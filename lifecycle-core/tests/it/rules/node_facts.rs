//! Facts that delay or change an action (M-5, M-6), and the power-on of a node that has not joined.
use lifecycle_core::{DrainState, MachineStatus, Power, Tri, World, decide};

use super::expect::{Edit, assert_actions, assert_never_says, assert_says, with, workers};
use super::{start_rollout, worker_world};
use crate::common::scopes::CONTRACT;
use crate::common::trace::{add_joined_node, add_unjoined_node, node_mut, set_drain_state};
use crate::common::{T0, machine_mut};

fn rollout() -> World {
    with(&worker_world(3, 0), |world| {
        start_rollout(world, "w", CONTRACT);
    })
}

#[test]
fn deployed_machines_that_lost_power_before_they_joined_are_powered_on() {
    let mut world = worker_world(1, 2);
    workers(&mut world).size = 3;
    for (node, machine) in [("w-2", "f1"), ("w-3", "f2")] {
        add_unjoined_node(&mut world, "c", "w", node, machine, MachineStatus::Deployed);
        node_mut(&mut world, "c", node).facts.can_boot = Tri::True;
        machine_mut(&mut world, machine).power = Power::Off;
    }
    assert_actions(&world, &["w-2/power_on", "w-3/power_on"]);
    assert!(
        decide(&world).memory.nodes.is_empty(),
        "it is no repair step"
    );

    let edits: [Edit; 3] = [
        |world| machine_mut(world, "f1").power = Power::On,
        |world| machine_mut(world, "f1").status = MachineStatus::Deploying,
        |world| node_mut(world, "c", "w-2").facts.can_boot = Tri::Unknown,
    ];
    for edit in edits {
        assert_actions(&with(&world, edit), &["w-3/power_on"]);
    }
}

#[test]
fn drain_waits_for_the_callers_own_work() {
    let waits: [(Edit, &str); 3] = [
        (
            |world| node_mut(world, "c", "w-1").facts.changing = true,
            "another operation is changing it",
        ),
        (
            |world| node_mut(world, "c", "w-3").facts.claimed = true,
            "has claimed a node of its pool",
        ),
        (
            |world| node_mut(world, "c", "w-1").facts.hook_due = true,
            "it is returning to service",
        ),
    ];
    assert_actions(&rollout(), &["w-1/drain"]);
    for (edit, cause) in waits {
        let world = with(&rollout(), edit);
        assert_actions(&world, &[]);
        assert_says(&world, cause);
        assert_never_says(&world, "taking w-1 out of service");
    }
}

#[test]
fn deferral_concerns_only_its_own_node() {
    let world = with(&rollout(), |world| {
        workers(world).max_parallel = 2;
        node_mut(world, "c", "w-1").facts.changing = true;
    });
    assert_actions(&world, &["w-2/drain"]);
    assert_says(&world, "taking w-2 out of service");
}

#[test]
fn release_waits_for_a_hold_and_for_a_running_hook() {
    let drained = with(&rollout(), |world| {
        set_drain_state(world, "c", "w-1", DrainState::Done);
    });
    let waits: [(Edit, &str); 2] = [
        (
            |world| node_mut(world, "c", "w-1").facts.release_held = true,
            "cannot release w-1",
        ),
        (
            |world| node_mut(world, "c", "w-1").facts.hook_running = true,
            "its hook is still running",
        ),
    ];
    assert_actions(&drained, &["w-1/release"]);
    for (edit, cause) in waits {
        assert_actions(&with(&drained, edit), &[]);
        assert_says(&with(&drained, edit), cause);
    }
}

/// Returns one worker, and a second that has been Ready for 100 seconds but has not joined.
fn with_early_node() -> World {
    with(&worker_world(1, 1), |world| {
        workers(world).size = 2;
        add_joined_node(world, "c", "w", "w-2", "f1");
        node_mut(world, "c", "w-2").joined_ms = None;
    })
}

#[test]
fn join_is_recorded_while_another_operation_changes_the_node() {
    let world = with(&with_early_node(), |world| {
        node_mut(world, "c", "w-2").facts.changing = true;
    });
    assert!(
        decide(&world)
            .actions
            .iter()
            .any(|action| action.id == "c/w/w-2/record_joined_ms")
    );
}

#[test]
fn deletion_drains_no_node_that_became_ready_early() {
    let world = with(&with_early_node(), |world| {
        world.desired.clusters[0].delete_requested_ms = Some(T0);
    });
    assert_actions(&world, &["w-1/release", "w-2/release"]);
}

#[test]
fn machine_that_failed_the_callers_tests_can_leave_but_is_otherwise_skipped() {
    let tested = with(&worker_world(3, 0), |world| {
        workers(world).strategy = CONTRACT;
        machine_mut(world, "c-w-1").status = MachineStatus::FailedTesting;
        node_mut(world, "c", "w-1").facts.failed_tests = true;
    });
    let condemned = with(&tested, |world| {
        node_mut(world, "c", "w-1").must_go = Some("it failed".into());
    });
    let skipped = "skipping w-1: it is in maintenance in MAAS";
    assert_says(&tested, skipped);
    assert_never_says(&condemned, skipped);
    assert_never_says(&with(&tested, |world| workers(world).size = 0), skipped);
    assert_says(
        &with(&condemned, |world| {
            node_mut(world, "c", "w-1").facts.failed_tests = false;
        }),
        skipped,
    );
    assert_says(
        &with(&condemned, |world| {
            machine_mut(world, "c-w-1").status = MachineStatus::RescueMode;
        }),
        skipped,
    );

    let deleted = with(&tested, |world| {
        world.desired.clusters[0].delete_requested_ms = Some(T0);
        machine_mut(world, "c-w-2").status = MachineStatus::FailedTesting;
    });
    assert_actions(&deleted, &["w-1/release", "w-3/release"]);
}
