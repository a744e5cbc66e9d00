//! The facts and verdicts in explanations, for rules whose actions other tests cover.
use lifecycle_core::{
    ClusterSpec, ConditionCode, DrainState, Etcd, Exclusion, MachineSet, MachineStatus,
    PendingAction, PoolSpec, Repave, Tri, Version, World, decide,
};

use super::expect::{
    HOUR_MS, add_deploying_worker, assert_actions, assert_never_says, assert_says, cluster_world,
    has_condition, kill_node, with, workers,
};
use super::{control_plane_world, start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_joined_node, add_unjoined_node, mark_not_ready, node_mut, set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut, world_with_spares};

/// A stale observation stops every rule, so that only the explanation of the state remains.
fn make_stale(world: &mut World) {
    world.observed.as_of_ms -= HOUR_MS;
}

fn rollout() -> World {
    with(&worker_world(3, 0), |world| {
        start_rollout(world, "w", CONTRACT);
    })
}

#[test]
fn creation_counts_the_live_nodes_unless_a_failed_one_is_being_replaced() {
    let unready = with(&worker_world(3, 1), |world| {
        mark_not_ready(world, "c", "w-1", 10);
    });
    assert_says(
        &with(&unready, |world| workers(world).size = 4),
        "the pool has 3 of 4 nodes",
    );
    assert_says(
        &with(&unready, |world| start_rollout(world, "w", EXPAND)),
        "3 of 3 workers are outdated",
    );
    assert_says(
        &with(&unready, |world| kill_node(world, "w-1")),
        "the pool has 2 of 3 nodes",
    );
}

#[test]
fn shortage_counts_every_missing_machine() {
    assert_says(
        &with(&worker_world(2, 0), |world| workers(world).size = 10),
        "waiting for 8 machines",
    );
}

#[test]
fn queued_cluster_mentions_releases_only_if_there_are_any() {
    let mut world = world_with_spares(1);
    world
        .desired
        .clusters
        .push(ClusterSpec::new("c").worker(PoolSpec::worker("w", 2)));
    assert_never_says(&world, "being released");
    machine_mut(&mut world, "f1").status = MachineStatus::Releasing;
    assert_says(&world, "1 machine is being released");
}

#[test]
fn free_machine_in_maintenance_is_a_near_miss() {
    let short = with(&worker_world(1, 1), |world| workers(world).size = 2);
    assert_says(
        &with(&short, |world| {
            machine_mut(world, "f1").tags = vec!["maintenance".into()];
        }),
        "1 in maintenance",
    );
    assert_says(
        &with(&short, |world| {
            world.desired.maintenance = vec![MachineSet::Machine("f1".into())];
        }),
        "1 in maintenance",
    );
}

#[test]
fn contract_first_says_why_a_machine_cannot_be_reused() {
    let single = with(&worker_world(1, 0), |world| {
        start_rollout(world, "w", CONTRACT);
    });
    let excluded = with(&single, |world| {
        machine_mut(world, "c-w-1").excluded = Some(Exclusion::new("it is noisy", T0 + HOUR_MS));
    });
    assert_says(&excluded, "c-w-1 is excluded: it is noisy");

    let reserved = with(&single, |world| {
        workers(world).reservation = Some("w".into());
        (
            machine_mut(world, "c-w-1").reservation,
            machine_mut(world, "c-w-1").cpu,
        ) = (Some("w".into()), 0);
    });
    assert_says(&reserved, "the pool keeps its machines");
}

#[test]
fn blocked_drain_counts_its_pods_only_if_some_are_known() {
    let blocked = with(&rollout(), |world| {
        set_drain_state(world, "c", "w-1", DrainState::Blocked);
    });
    assert_says(&blocked, "(1 pod left)");
    assert_never_says(
        &with(&blocked, |world| {
            node_mut(world, "c", "w-1").drain.pods_left = 0;
        }),
        "left)",
    );
}

#[test]
fn only_a_cluster_with_a_control_plane_speaks_of_drains() {
    for (control_plane, state, phase) in [
        (1, "w-1 is drained", "w-1 is drained and about"),
        (
            0,
            "w-1 is out of service",
            "w-1 is out of service and about",
        ),
    ] {
        let drained = with(&cluster_world(control_plane, &[("w", 3)], 0), |world| {
            start_rollout(world, "w", CONTRACT);
            set_drain_state(world, "c", "w-1", DrainState::Done);
        });
        assert_says(&with(&drained, make_stale), state);

        let removing = with(&drained, |world| {
            let action = lifecycle_core::Action::new(
                "c",
                "w",
                "w-1",
                lifecycle_core::Verb::DetachEndpoint { node: "w-1".into() },
            );
            world.observed.pending.push(PendingAction::new(action, T0));
        });
        assert_says(&removing, phase);
    }
}

#[test]
fn failed_worker_waits_for_its_release_even_if_etcd_is_opaque() {
    let world = with(&cluster_world(1, &[("w", 1)], 1), |world| {
        world.desired.clusters[0].etcd = Etcd::Opaque;
        add_deploying_worker(world, "w-2", "f1");
        node_mut(world, "c", "w-2").failed = Some("no disk".into());
        make_stale(world);
    });
    assert_says(
        &world,
        "waiting c/w/w-2 (3.4): w-2 has failed and will be removed: no disk",
    );

    let decision = decide(&world);
    let explanation = decision
        .explain
        .iter()
        .find(|explanation| explanation.subject == "c/w/w-2");
    assert_eq!(explanation.unwrap().facts["phase"], "discarded");
}

#[test]
fn locked_node_is_mentioned_only_if_it_needs_a_change() {
    let locked = with(&worker_world(3, 0), |world| {
        machine_mut(world, "c-w-1").locked = true;
    });
    assert_eq!(decide(&locked).explain, []);

    let outdated = with(&locked, |world| start_rollout(world, "w", CONTRACT));
    assert_says(&outdated, "cannot replace outdated node w-1");
    assert_never_says(
        &with(&outdated, |world| {
            node_mut(world, "c", "w-1").revision = Some("r2".into());
        }),
        "c/w/w-1",
    );

    let unhealthy = with(&locked, |world| mark_not_ready(world, "c", "w-1", 10));
    assert_says(
        &unhealthy,
        "blocked c/w (3.5.2): w-1 is unhealthy and cannot be repaired",
    );
}

#[test]
fn wait_that_nothing_will_end_becomes_a_blocker() {
    let world = with(&cluster_world(0, &[("b", 2), ("w", 1)], 1), |world| {
        workers(world).size = 2;
        world.policy.max_concurrent_deploys = 0;
        world
            .observed
            .clusters
            .get_mut("c")
            .unwrap()
            .update_started_ms = Some(T0);
    });
    assert_says(&world, "blocked c/w (W-c): waiting for a deployment");

    let blocked_elsewhere = with(&world, |world| node_mut(world, "c", "b-1").cordoned = true);
    assert_says(
        &blocked_elsewhere,
        "waiting c/w (W-c): waiting for a deployment",
    );
}

#[test]
fn pause_is_a_blocker_only_while_it_delays_something() {
    let paused = with(&worker_world(3, 0), |world| {
        world.desired.clusters[0].paused = true;
    });
    let requested = with(&paused, |world| {
        world.desired.maintenance = vec![MachineSet::Machine("c-w-1".into())];
    });
    assert_never_says(&paused, "is paused");
    assert_says(&requested, "the cluster is paused");
    assert_never_says(
        &with(&requested, |world| {
            node_mut(world, "c", "w-1").cordoned = true;
        }),
        "is paused",
    );
}

#[test]
fn approval_is_awaited_only_for_a_pool_that_has_or_wants_nodes() {
    for (nodes, size, is_awaited) in [(0, 0, false), (1, 0, true), (0, 1, true)] {
        let world = with(&cluster_world(1, &[("w", nodes)], 0), |world| {
            world.desired.clusters[0].repave = Repave::Pending;
            pool_mut(world, "c", "cp").approved_revision = Some("r1".into());
            workers(world).size = size;
        });
        assert_eq!(
            super::expect::mentions(&decide(&world), "the repave to revision r1 is waiting"),
            is_awaited,
            "{nodes} of {size}"
        );
    }
}

#[test]
fn unhealthy_control_plane_node_holds_only_planned_removals() {
    let unready = with(&control_plane_world(3, 0), |world| {
        mark_not_ready(world, "c", "cp-1", 10);
    });
    assert_never_says(&unready, "replacements are on hold");

    let requested = with(&unready, |world| {
        world.desired.maintenance = vec![MachineSet::Machine("c-cp-2".into())];
    });
    assert_says(&requested, "replacements are on hold: cp-1 is unhealthy");
}

#[test]
fn dead_control_plane_node_stays_if_quorum_depends_on_its_member() {
    let world = with(&control_plane_world(3, 0), |world| {
        kill_node(world, "cp-1");
        let members = &mut world.observed.etcd.get_mut("c").unwrap().members;
        (members[0].healthy, members[1].healthy) = (Tri::True, Tri::False);
    });
    assert_says(&world, "cannot remove cp-1: etcd would lose quorum");
}

#[test]
fn outdated_surplus_node_without_a_successor_is_not_called_replaced() {
    let world = with(&control_plane_world(4, 0), |world| {
        pool_mut(world, "c", "cp").size = 3;
        start_rollout(world, "cp", EXPAND);
    });
    assert_says(
        &world,
        "draining cp-1: the pool has more nodes than its size",
    );
}

#[test]
fn each_removal_step_of_a_control_plane_node_is_named() {
    let world = with(&control_plane_world(3, 1), |world| {
        start_rollout(world, "cp", CONTRACT);
        set_drain_state(world, "c", "cp-1", DrainState::Done);
        node_mut(world, "c", "cp-1").endpoint_attached = Some(true);
    });
    assert_says(&world, "removing drained node cp-1 from the API endpoint");
}

#[test]
fn last_node_of_a_control_plane_with_external_etcd_is_reported_when_its_power_cycle_is_due() {
    let unready = |node: &str, seconds| {
        with(&cluster_world(1, &[("w", 1)], 0), |world| {
            world.desired.clusters[0].etcd = Etcd::External;
            mark_not_ready(world, "c", node, seconds);
        })
    };
    let text = "cannot be power-cycled";
    assert_says(&unready("cp-1", 300), text);
    assert_never_says(&unready("cp-1", 299), text);
    assert_never_says(
        &with(&unready("cp-1", 300), |world| {
            machine_mut(world, "c-cp-1").locked = true;
        }),
        text,
    );
    assert_never_says(
        &with(&unready("w-1", 300), |world| {
            world.policy.remediation = false;
        }),
        text,
    );
}

#[test]
fn pods_that_may_still_run_are_reported_only_if_the_release_does_not_end() {
    for (status, is_reported) in [
        (MachineStatus::Releasing, false),
        (MachineStatus::FailedReleasing, true),
        (MachineStatus::Broken, true),
    ] {
        let world = with(&worker_world(3, 0), |world| {
            mark_not_ready(world, "c", "w-1", 10);
            machine_mut(world, "c-w-1").status = status;
        });
        assert_eq!(
            has_condition(&world, ConditionCode::MayStillRun),
            is_reported,
            "{status:?}"
        );
    }
}

#[test]
fn only_the_release_of_a_late_machine_is_announced() {
    let deleted = with(&worker_world(1, 0), |world| {
        world.observed.clusters.get_mut("c").unwrap().state = Some("deleted".into());
    });
    let text = "releasing c-w-1, which was found after";
    assert_says(&deleted, text);
    assert_never_says(&with(&deleted, make_stale), text);
    for status in [MachineStatus::Releasing, MachineStatus::RescueMode] {
        assert_never_says(
            &with(&deleted, |world| {
                machine_mut(world, "c-w-1").status = status;
            }),
            text,
        );
    }
}

#[test]
fn new_cluster_gets_no_worker_that_its_control_plane_cannot_serve() {
    for (version, text) in [
        (Version::new(1, 30, 0), "workers cannot run 1.31.0"),
        (Version::new(2, 0, 0), "versions behind the control plane"),
    ] {
        let world = with(&cluster_world(1, &[("w", 0)], 1), |world| {
            world.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
            node_mut(world, "c", "cp-1").k8s_version = Some(version);
            (workers(world).size, workers(world).k8s_version) = (1, Some(Version::new(1, 31, 0)));
        });
        assert_actions(&world, &[]);
        assert_says(&world, text);
    }
}

#[test]
fn cordon_is_an_override_only_once_the_node_has_joined() {
    let world = with(&worker_world(1, 2), |world| {
        workers(world).size = 3;
        add_joined_node(world, "c", "w", "w-2", "f1");
        add_unjoined_node(world, "c", "w", "w-3", "f2", MachineStatus::Deployed);
    });
    for (node, is_override) in [("w-2", true), ("w-3", false)] {
        let cordoned = with(&world, |world| node_mut(world, "c", node).cordoned = true);
        assert_eq!(
            has_condition(&cordoned, ConditionCode::OutOfService),
            is_override
        );
    }
}

#[test]
fn wait_for_the_control_plane_uses_display_names() {
    let world = with(&cluster_world(3, &[("w", 1)], 0), |world| {
        start_rollout(world, "w", EXPAND);
        mark_not_ready(world, "c", "cp-1", 10);
        world.display_names.insert("c/cp-1".into(), "alpha".into());
    });
    assert_says(&world, "waiting for the control plane: alpha is unhealthy");
}
