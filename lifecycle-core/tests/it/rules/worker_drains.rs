//! How many workers are drained in one decision, which ones, and whose turn it is (W-a to W-f).
use lifecycle_core::{DrainState, MachineSet, MachineStatus, Power, World};

use super::expect::{
    Edit, add_deploying_worker, assert_actions, assert_never_says, assert_says, cluster_world,
    custom, kill_node, with, workers,
};
use super::{start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_joined_node, add_unjoined_node, mark_not_ready, node_mut, set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut};

fn scale_down(from: u32, to: u32) -> World {
    with(&worker_world(from, 0), |world| {
        (workers(world).size, workers(world).max_parallel) = (to, 3);
    })
}

fn request_maintenance(world: &mut World, nodes: &[&str]) {
    world.desired.maintenance = nodes
        .iter()
        .map(|node| MachineSet::Machine(format!("c-{node}")))
        .collect();
}

#[test]
fn scale_down_removes_no_more_nodes_than_its_surplus() {
    let world = with(&scale_down(5, 4), |world| {
        mark_not_ready(world, "c", "w-1", 10);
        mark_not_ready(world, "c", "w-2", 10);
    });
    assert_actions(&world, &["w-1/drain"]);
}

#[test]
fn scale_down_keeps_as_many_available_nodes_as_its_size() {
    let world = with(&scale_down(4, 2), |world| {
        mark_not_ready(world, "c", "w-4", 10);
    });
    assert_actions(&world, &["w-1/drain", "w-4/drain"]);
}

#[test]
fn scale_down_removes_an_unhealthy_node_first() {
    let world = with(&scale_down(4, 3), |world| {
        world.policy.remediation = false;
        mark_not_ready(world, "c", "w-1", 10);
        mark_not_ready(world, "c", "w-3", 3600);
    });
    assert_actions(&world, &["w-3/drain"]);
}

#[test]
fn locked_node_neither_blocks_nor_reverts_the_drain_of_another() {
    let locked = with(&scale_down(4, 2), |world| {
        kill_node(world, "w-2");
        machine_mut(world, "c-w-2").locked = true;
    });
    assert_actions(&locked, &["w-1/drain"]);
    assert_never_says(&locked, "cannot scale down");
    assert_actions(
        &with(&locked, |world| {
            set_drain_state(world, "c", "w-1", DrainState::Running);
        }),
        &[],
    );
}

/// The pool `w` shrinks from 4 to 1, while `b` grows from 1 to 3 without a free machine.
fn moving_capacity() -> World {
    with(&cluster_world(0, &[("b", 1), ("w", 4)], 0), |world| {
        (workers(world).size, workers(world).max_parallel) = (1, 3);
        pool_mut(world, "c", "b").size = 3;
    })
}

#[test]
fn cluster_that_is_short_of_workers_gives_up_one_at_a_time() {
    assert_actions(&moving_capacity(), &["w-1/drain"]);

    let released = |status| {
        with(&moving_capacity(), |world| {
            node_mut(world, "c", "w-1").object = false;
            machine_mut(world, "c-w-1").status = status;
        })
    };
    let draining = with(&moving_capacity(), |world| {
        set_drain_state(world, "c", "w-1", DrainState::Running);
    });
    for world in [draining, released(MachineStatus::Releasing)] {
        assert_actions(&world, &[]);
        assert_says(&world, "until the cluster's other pools can take over");
    }
    assert_actions(&released(MachineStatus::FailedReleasing), &["w-2/drain"]);
}

#[test]
fn scale_down_waits_only_for_a_pool_that_is_short_and_can_grow() {
    let world = with(
        &cluster_world(0, &[("b", 1), ("full", 1), ("w", 2)], 1),
        |world| {
            workers(world).size = 1;
            pool_mut(world, "c", "b").size = 2;
        },
    );
    assert_actions(&world, &["b-2/allocate"]);
    assert_actions(
        &with(&world, |world| machine_mut(world, "f1").cpu = 0),
        &["w-1/drain"],
    );
    assert_actions(
        &with(&world, |world| pool_mut(world, "c", "b").min_cpu = 99),
        &["w-1/drain"],
    );
}

#[test]
fn working_node_stays_while_its_successor_cannot_take_pods() {
    let world = with(&cluster_world(0, &[("b", 1), ("w", 2)], 0), |world| {
        workers(world).size = 1;
        node_mut(world, "c", "b-1").facts.unusable = true;
    });
    assert_actions(&world, &[]);
    assert_says(&world, "its successor b-1 cannot take pods");
}

#[test]
fn repairs_and_maintenance_share_max_parallel() {
    let two = with(&worker_world(4, 0), |world| {
        request_maintenance(world, &["w-2", "w-3"]);
    });
    assert_actions(&two, &["w-2/drain"]);
    assert_actions(&with(&two, |world| kill_node(world, "w-1")), &["w-1/drain"]);
}

#[test]
fn parallel_maintenance_keeps_one_worker() {
    let world = with(&scale_down(3, 3), |world| {
        request_maintenance(world, &["w-1", "w-2", "w-3"]);
    });
    assert_actions(&world, &["w-1/drain", "w-2/drain"]);
}

#[test]
fn drain_for_maintenance_gives_that_reason_and_not_the_callers() {
    let world = with(&worker_world(3, 0), |world| {
        request_maintenance(world, &["w-1"]);
        node_mut(world, "c", "w-1").must_go = Some("its disk fails".into());
    });
    assert_says(
        &world,
        "taking w-1 out of service: its machine is needed for maintenance",
    );
}

#[test]
fn storage_rebuild_delays_only_the_drain_of_a_healthy_node() {
    let world = with(&scale_down(4, 3), |world| {
        world.observed.clusters.get_mut("c").unwrap().rebuilding = Some("osd.1".into());
    });
    assert_actions(&world, &[]);
    assert_actions(
        &with(&world, |world| kill_node(world, "w-3")),
        &["w-3/drain"],
    );
}

#[test]
fn outdated_node_is_drained_while_a_further_successor_deploys() {
    let world = with(&worker_world(3, 2), |world| {
        start_rollout(world, "w", custom(2, 0));
        workers(world).max_parallel = 2;
        add_joined_node(world, "c", "w", "w-4", "f1");
        add_deploying_worker(world, "w-5", "f2");
    });
    assert_actions(&world, &["w-1/drain"]);
}

/// Both pools are outdated. `a` has the first turn, and no machine fits it.
fn two_rollouts() -> World {
    with(&cluster_world(0, &[("a", 2), ("w", 2)], 2), |world| {
        start_rollout(world, "a", EXPAND);
        start_rollout(world, "w", EXPAND);
        pool_mut(world, "c", "a").tags = vec!["gpu".into()];
    })
}

#[test]
fn pool_that_only_waits_for_a_machine_gives_up_its_turn() {
    assert_actions(&two_rollouts(), &["w-3/allocate"]);
    assert_actions(
        &with(&two_rollouts(), |world| {
            pool_mut(world, "c", "a").strategy = CONTRACT;
        }),
        &["w-3/allocate"],
    );

    let progress: [Edit; 4] = [
        |world| machine_mut(world, "f1").tags = vec!["gpu".into()],
        |world| {
            pool_mut(world, "c", "a").size = 3;
            add_unjoined_node(world, "c", "a", "a-3", "f1", MachineStatus::Deploying);
        },
        |world| machine_mut(world, "c-a-1").status = MachineStatus::Releasing,
        |world| {
            pool_mut(world, "c", "a").strategy = CONTRACT;
            machine_mut(world, "c-a-1").tags = vec!["gpu".into()];
        },
    ];
    for edit in progress {
        assert_says(
            &with(&two_rollouts(), edit),
            "waiting for the rolling update of a to finish",
        );
    }
}

#[test]
fn up_to_date_pool_takes_no_turn() {
    let world = with(&cluster_world(1, &[("a", 1), ("w", 2)], 1), |world| {
        start_rollout(world, "w", EXPAND);
    });
    assert_actions(&world, &["w-3/allocate"]);
}

#[test]
fn pool_removes_its_surplus_out_of_turn() {
    let world = with(&two_rollouts(), |world| {
        pool_mut(world, "c", "a").tags.clear();
        add_joined_node(world, "c", "w", "w-3", "f2");
    });
    assert_actions(&world, &["a-3/allocate", "w-1/drain"]);
}

/// Three of six workers have not been ready for this long, which opens the circuit breaker.
fn mass_failure(seconds: i64) -> World {
    with(&worker_world(6, 6), |world| {
        for node in ["w-1", "w-2", "w-3"] {
            mark_not_ready(world, "c", node, seconds);
        }
    })
}

#[test]
fn mass_failure_adds_replacements_only_for_running_machines_past_their_grace_period() {
    assert_actions(&mass_failure(299), &[]);
    assert_actions(
        &mass_failure(300),
        &["w-7/allocate", "w-8/allocate", "w-9/allocate"],
    );

    let world = with(&mass_failure(300), |world| {
        machine_mut(world, "c-w-1").power = Power::Off;
        machine_mut(world, "c-w-2").locked = true;
    });
    assert_actions(&world, &["w-1/power_on", "w-7/allocate"]);
}

#[test]
fn mass_failure_stops_a_rollout_but_not_the_deployment_of_a_replacement() {
    assert_actions(
        &with(&mass_failure(10), |world| start_rollout(world, "w", EXPAND)),
        &[],
    );

    let allocated = with(&mass_failure(10), |world| {
        workers(world).size = 7;
        add_unjoined_node(world, "c", "w", "w-7", "f1", MachineStatus::Allocated);
        node_mut(world, "c", "w-7").created_ms = T0;
    });
    assert_actions(&allocated, &["w-7/deploy"]);
}

#[test]
fn failed_zone_opens_the_circuit_breaker_of_a_large_cluster() {
    let world = with(&worker_world(15, 0), |world| {
        for node in ["w-1", "w-2", "w-3", "w-4"] {
            mark_not_ready(world, "c", node, 10);
            machine_mut(world, &format!("c-{node}")).zone = "z2".into();
        }
    });
    assert_says(&world, "node removals are on hold: 4 of 15");
}
