//! What the memory keeps between decisions, and when the caller is woken.
use lifecycle_core::{
    Action, DrainState, Exclusion, MachineMemory, MachineStatus, MemberKind, Owner, PendingAction,
    Power, RolloutMemory, Verb, World, decide,
};

use super::expect::{HOUR_MS, add_deploying_worker, assert_actions, cluster_world, with, workers};
use super::{control_plane_world, start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{add_unjoined_node, mark_not_ready, node_mut, set_drain_state};
use crate::common::{T0, machine_mut};

fn own_by(world: &mut World, machine: &str, cluster: &str, pool: &str, status: MachineStatus) {
    let machine = machine_mut(world, machine);
    machine.status = status;
    machine.owner = Some(Owner {
        cluster: cluster.into(),
        pool: Some(pool.into()),
        node: None,
    });
}

fn machine_memory<'w>(world: &'w mut World, machine: &str) -> &'w mut MachineMemory {
    world.memory.machines.entry(machine.into()).or_default()
}

/// Remembers a rollout of `w` to r2, which began two hours ago.
fn rollout_memory(world: &mut World) -> &mut RolloutMemory {
    let started_ms = T0 - 2 * HOUR_MS;
    let rollout = literal!(RolloutMemory {
        revision: "r2".into(),
        started_ms,
        last_progress_ms: started_ms,
        ..RolloutMemory::default()
    });
    world
        .memory
        .pools
        .entry("c/w".into())
        .or_default()
        .rollout
        .insert(rollout)
}

fn next_rollout(world: &World) -> RolloutMemory {
    decide(world)
        .memory
        .pools
        .remove("c/w")
        .unwrap()
        .rollout
        .unwrap()
}

#[test]
fn machine_without_a_node_is_released_two_minutes_after_it_was_first_seen() {
    for pool in ["cp", "w"] {
        let mut world = cluster_world(1, &[("w", 2)], 1);
        own_by(&mut world, "f1", "c", pool, MachineStatus::Allocated);
        machine_memory(&mut world, "f1").failures = vec![T0 - HOUR_MS];
        assert_actions(&world, &[]);

        world.memory = decide(&world).memory;
        world.now_ms += 120_000;
        assert_actions(&world, &["f1/release"]);
    }
}

#[test]
fn release_is_timed_unless_the_machine_belongs_to_somebody_else() {
    for (cluster, is_timed) in [("c", true), ("other", false)] {
        let world = with(&worker_world(1, 1), |world| {
            own_by(world, "f1", cluster, "w", MachineStatus::Releasing);
        });
        assert_eq!(decide(&world).memory.machines.contains_key("f1"), is_timed);
    }
}

#[test]
fn unlisted_machine_is_forgotten_only_if_the_list_was_read() {
    let world = with(&worker_world(1, 0), |world| {
        machine_memory(world, "gone").failures = vec![T0];
    });
    let is_kept = |world: &World| decide(world).memory.machines.contains_key("gone");
    assert!(!is_kept(&world));
    assert!(is_kept(&with(&world, |world| world
        .observed
        .machines
        .clear())));
    assert!(is_kept(&with(&world, |world| world.observed.unread =
        ["machines".to_owned()].into())));
}

#[test]
fn start_of_a_deletion_is_forgotten_with_its_request() {
    let since_ms = |world: &World| {
        decide(world)
            .memory
            .clusters
            .get("c")
            .and_then(|memory| memory.terminating_since_ms)
    };
    let withdrawn = with(&worker_world(1, 0), |world| {
        world
            .memory
            .clusters
            .entry("c".into())
            .or_default()
            .terminating_since_ms = Some(T0);
        world.observed.clusters.get_mut("c").unwrap().state = Some("deleted".into());
    });
    assert_eq!(since_ms(&withdrawn), None);
    assert_eq!(
        since_ms(&with(&withdrawn, |world| world.desired.clusters[0]
            .delete_requested_ms =
            Some(T0))),
        Some(T0)
    );
}

#[test]
fn lost_start_of_an_update_is_taken_from_the_record_but_growth_starts_now() {
    let recorded = with(&worker_world(2, 0), |world| {
        world
            .observed
            .clusters
            .get_mut("c")
            .unwrap()
            .update_started_ms = Some(T0 - HOUR_MS);
    });
    assert_eq!(
        next_rollout(&with(&recorded, |world| start_rollout(world, "w", EXPAND))).started_ms,
        T0 - HOUR_MS
    );
    assert_eq!(
        next_rollout(&with(&recorded, |world| workers(world).size = 3)).started_ms,
        T0
    );
}

#[test]
fn delay_after_a_cancelled_drain_wakes_only_an_outdated_pool() {
    let cancelled = |age_ms| {
        with(&worker_world(2, 0), |world| {
            world
                .memory
                .pools
                .entry("c/w".into())
                .or_default()
                .last_cancel_ms = Some(T0 - age_ms);
        })
    };
    assert_eq!(decide(&cancelled(0)).next_wakeup_ms, None);
    assert_eq!(
        decide(&cancelled(600_000)).memory.pools["c/w"].last_cancel_ms,
        None
    );

    let outdated = with(&cancelled(0), |world| start_rollout(world, "w", CONTRACT));
    assert_eq!(
        decide(&outdated).status.clusters["c"].pools["w"]
            .rollout
            .to_string(),
        "waiting (time)"
    );
    let paused = with(&outdated, |world| world.desired.clusters[0].paused = true);
    assert_eq!(decide(&paused).next_wakeup_ms, Some(T0 + 600_000));
}

#[test]
fn release_deadline_wakes_the_caller_while_the_node_object_is_deleted() {
    let world = with(&worker_world(2, 0), |world| {
        workers(world).size = 1;
        let machine = machine_mut(world, "c-w-1");
        (machine.status, machine.power) = (MachineStatus::Releasing, Power::Off);
    });
    assert_actions(&world, &["w-1/delete_node_object"]);
    assert_eq!(decide(&world).next_wakeup_ms, Some(T0 + 300_000));
}

#[test]
fn pending_change_of_etcd_has_the_deadline_of_a_removal() {
    let world = with(&control_plane_world(3, 0), |world| {
        let verb = Verb::RemoveEtcdMember {
            member_id: "e".into(),
            kind: MemberKind::Voter,
        };
        world
            .observed
            .pending
            .push(PendingAction::new(Action::new("c", "cp", "e", verb), T0));
        world.policy.timings.remove.deadline_s = 7;
    });
    assert_eq!(decide(&world).next_wakeup_ms, Some(T0 + 7000));
}

#[test]
fn exclusion_ends_at_its_time() {
    let excluded = |until_ms| {
        with(&worker_world(1, 1), |world| {
            workers(world).size = 2;
            machine_mut(world, "f1").excluded = Some(Exclusion::new("noisy", until_ms));
        })
    };
    assert_actions(&excluded(T0 + 1), &[]);
    assert_actions(&excluded(T0), &["w-2/allocate"]);
}

#[test]
fn bad_revision_absolves_machines_only_of_the_failures_of_its_rollout() {
    let world = with(&worker_world(2, 2), |world| {
        start_rollout(world, "w", EXPAND);
        let rollout = rollout_memory(world);
        (rollout.failures, rollout.failed_machines) = (2, vec!["f1".into(), "f2".into()]);
        machine_memory(world, "f1").failures =
            vec![T0 - 3 * HOUR_MS, T0 - 2 * HOUR_MS, T0 - HOUR_MS];

        add_unjoined_node(
            world,
            "c",
            "w",
            "w-3",
            "f2",
            MachineStatus::FailedDeployment,
        );
        machine_memory(world, "f2").failures = vec![T0 - 1];
    });
    let machines = decide(&world).memory.machines;
    assert_eq!(machines["f1"].failures, [T0 - 3 * HOUR_MS]);
    assert_eq!(machines["f2"].failures, [T0 - 1], "its node still exists");
}

#[test]
fn machine_is_not_blamed_for_the_removal_of_its_etcd_member() {
    let world = with(&control_plane_world(3, 0), |world| {
        start_rollout(world, "cp", CONTRACT);
        set_drain_state(world, "c", "cp-1", DrainState::Done);
        node_mut(world, "c", "cp-1").drain.started_ms = Some(T0 - HOUR_MS);
        world.observed.etcd.get_mut("c").unwrap().members.remove(0);
        world
            .memory
            .nodes
            .entry("c/cp-1".into())
            .or_default()
            .suspect_since_ms = Some(T0 - 600_000);
    });
    assert_actions(&world, &["cp-1/release"]);
    assert!(decide(&world).memory.machines.is_empty());
}

#[test]
fn resume_covers_the_failure_of_a_node_that_was_created_before_it() {
    for (resumed_after_ms, failures) in [(1, 0), (0, 1), (-1, 1)] {
        let world = with(&worker_world(2, 1), |world| {
            start_rollout(world, "w", EXPAND);
            add_unjoined_node(
                world,
                "c",
                "w",
                "w-3",
                "f1",
                MachineStatus::FailedDeployment,
            );
            world.desired.clusters[0].resumed_ms =
                Some(node_mut(world, "c", "w-3").created_ms + resumed_after_ms);
        });
        assert_eq!(
            next_rollout(&world).failures,
            failures,
            "{resumed_after_ms}"
        );
    }
}

#[test]
fn stalled_rollout_is_suspended_unless_its_own_pool_moves_now() {
    let stalled = with(&cluster_world(0, &[("b", 2), ("w", 2)], 1), |world| {
        start_rollout(world, "w", EXPAND);
        rollout_memory(world).last_progress_ms = T0 - 5 * HOUR_MS;
        add_deploying_worker(world, "w-3", "f1");
    });
    assert_eq!(next_rollout(&stalled).frozen_ms, Some(T0));

    let other_drain = with(&stalled, |world| super::pool_mut(world, "c", "b").size = 1);
    let other_drain = with(&other_drain, |world| mark_not_ready(world, "c", "b-1", 10));
    assert_actions(&other_drain, &["b-1/drain"]);
    assert_eq!(next_rollout(&other_drain).frozen_ms, Some(T0));

    let drained = with(&stalled, |world| {
        workers(world).strategy = super::expect::custom(1, 1);
        set_drain_state(world, "c", "w-1", DrainState::Done);
    });
    assert_eq!(next_rollout(&drained).frozen_ms, None);
}
