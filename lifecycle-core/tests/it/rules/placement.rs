//! Which machine a new node gets, and which node leaves first, across zones and racks (rules 3.5.1 and 3.5.5).
use lifecycle_core::{
    ClusterSpec, DrainState, Machine, MachineStatus, PlannedAllocation, PoolSpec, Strategy, World,
    decide,
};

use super::expect::{
    Edit, add_deploying_worker, assert_actions, assert_never_says, assert_says, cluster_world,
    custom, with, workers,
};
use super::{start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{add_unjoined_node, node_mut, set_drain_state};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

const ZONE_WAIT: &str = "waiting for a machine to become free in a zone that has fewer nodes";

/// Returns a rollout whose odd nodes are in z1, and whose even nodes are in z2. All free machines are in z1.
fn zoned_rollout(size: u32, free: u32, strategy: Strategy, updated: &[u32]) -> World {
    let mut world = world_with_spares(free);
    add_running_cluster(
        &mut world,
        ClusterSpec::new("c").worker(PoolSpec::worker("w", size).azs(["z1", "z2"])),
    );
    start_rollout(&mut world, "w", strategy);
    for number in updated {
        node_mut(&mut world, "c", &format!("w-{number}")).revision = Some("r2".into());
    }
    world
}

fn allocated_machines(world: &World) -> Vec<String> {
    let actions = decide(world).actions;
    actions
        .iter()
        .filter_map(|action| action.verb.system_id().map(str::to_owned))
        .collect()
}

#[test]
fn idle_rollout_uses_a_machine_in_a_zone_that_has_its_share() {
    let world = zoned_rollout(4, 1, EXPAND, &[1, 3]);
    assert_actions(&world, &["w-5/allocate"]);

    let beside_another_drain = with(&world, |world| {
        add_running_cluster(
            world,
            ClusterSpec::new("b").worker(PoolSpec::worker("w", 2)),
        );
        pool_mut(world, "b", "w").size = 1;
    });
    assert_actions(&beside_another_drain, &["w-5/allocate", "w-1/drain"]);
}

#[test]
fn active_rollout_waits_for_the_machines_of_a_zone_that_is_short() {
    let parallel = |strategy| {
        with(&zoned_rollout(4, 2, strategy, &[1, 3]), |world| {
            workers(world).max_parallel = 2;
        })
    };
    let draining = with(&zoned_rollout(4, 2, custom(1, 1), &[1, 3]), |world| {
        set_drain_state(world, "c", "w-2", DrainState::Running);
    });
    let deploying = with(&parallel(EXPAND), |world| {
        add_deploying_worker(world, "w-5", "f1");
    });

    for (world, actions) in [
        (parallel(EXPAND), &["w-5/allocate"][..]),
        (parallel(custom(1, 1)), &["w-2/drain"]),
        (draining, &[]),
        (deploying, &[]),
    ] {
        assert_actions(&world, actions);
        assert_says(&world, ZONE_WAIT);
    }
}

#[test]
fn rollout_does_not_wait_for_machines_that_no_longer_fit() {
    let world = with(&zoned_rollout(4, 2, EXPAND, &[1, 3]), |world| {
        workers(world).max_parallel = 2;
        machine_mut(world, "c-w-2").cpu = 0;
        machine_mut(world, "c-w-4").cpu = 0;
    });
    assert_actions(&world, &["w-5/allocate", "w-6/allocate"]);
}

#[test]
fn large_rollout_tolerates_an_imbalance_of_a_tenth() {
    assert_says(
        &zoned_rollout(10, 1, custom(1, 1), &[1, 2, 3, 4, 5, 6, 7, 9]),
        ZONE_WAIT,
    );
    assert_never_says(
        &zoned_rollout(10, 1, custom(1, 1), &[1, 2, 3, 4, 5, 6, 7, 8, 9]),
        ZONE_WAIT,
    );
}

#[test]
fn rollout_first_frees_a_machine_in_a_zone_that_lacks_new_nodes_and_free_machines() {
    let add_machine = |world: &mut World, cpu| {
        world
            .observed
            .machines
            .push(Machine::ready("g", "z2", cpu, 65_536, 500));
    };
    let world = zoned_rollout(5, 1, CONTRACT, &[1]);
    assert_actions(&world, &["w-2/drain"]);
    assert_actions(&with(&world, |world| add_machine(world, 0)), &["w-2/drain"]);
    assert_actions(
        &with(&world, |world| add_machine(world, 16)),
        &["w-3/drain"],
    );
    assert_actions(&zoned_rollout(5, 1, CONTRACT, &[]), &["w-1/drain"]);
}

#[test]
fn scale_down_takes_from_the_fullest_rack_of_equally_full_zones() {
    let world = with(&zoned_rollout(4, 0, EXPAND, &[1, 2, 3, 4]), |world| {
        (workers(world).size, workers(world).spread_by) = (3, Some("rack-".into()));
        for (machine, rack) in [
            ("c-w-1", "rack-a"),
            ("c-w-3", "rack-b"),
            ("c-w-2", "rack-c"),
            ("c-w-4", "rack-c"),
        ] {
            machine_mut(world, machine).tags = vec![rack.into()];
        }
    });
    assert_actions(&world, &["w-2/drain"]);
}

#[test]
fn growing_and_new_pools_take_the_machines_in_the_order_of_their_plan() {
    let plan: Edit =
        |world| machine_mut(world, "f2").planned = Some(PlannedAllocation::new("c", "w", 0));
    let growing = with(&worker_world(1, 2), |world| {
        world.memory = decide(world).memory;
        workers(world).size = 2;
    });
    assert_eq!(allocated_machines(&with(&growing, plan)), ["f2"]);

    let mut new = world_with_spares(2);
    new.desired
        .clusters
        .push(ClusterSpec::new("c").worker(PoolSpec::worker("w", 2)));
    assert_eq!(allocated_machines(&with(&new, plan)), ["f2", "f1"]);
}

/// The control plane of `a` lacks a node, and the only spare machine is being deployed for that of `c`.
fn contested_machine(size: u32) -> World {
    with(&cluster_world(size, &[], 1), |world| {
        add_running_cluster(
            world,
            ClusterSpec::new("a").control_plane(PoolSpec::control_plane("cp", 2)),
        );
        pool_mut(world, "a", "cp").size = 3;
        add_unjoined_node(world, "c", "cp", "cp-9", "f1", MachineStatus::Deploying);
    })
}

#[test]
fn missing_control_plane_node_reclaims_a_surge_node_but_not_another_refill() {
    assert_actions(
        &with(&contested_machine(3), |world| {
            start_rollout(world, "cp", EXPAND);
        }),
        &["cp-9/release"],
    );
    assert_actions(
        &with(&contested_machine(2), |world| {
            pool_mut(world, "c", "cp").size = 3;
        }),
        &[],
    );
}

#[test]
fn provisioning_slot_is_held_only_by_a_new_cluster_that_makes_progress() {
    let running = with(&worker_world(1, 3), |world| {
        world.policy.max_concurrent_provisions = 1;
        workers(world).size = 2;
        world.desired.clusters.push(
            ClusterSpec::new("next")
                .worker(PoolSpec::worker("n", 1))
                .requested_ms(T0),
        );
    });
    let new = with(&running, |world| {
        world.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    });
    let deploy: Edit = |world| add_deploying_worker(world, "w-2", "f3");

    assert_actions(&new, &["w-2/allocate"]);
    assert_actions(&with(&new, deploy), &[]);
    assert_actions(
        &with(&new, |world| world.desired.clusters[0].paused = true),
        &["n-1/allocate"],
    );
    assert_actions(&with(&running, deploy), &["n-1/allocate"]);
}

#[test]
fn machine_that_is_being_released_anyway_spares_a_lower_priority_node() {
    let world = with(&cluster_world(2, &[("w", 1)], 2), |world| {
        (pool_mut(world, "c", "cp").size, workers(world).size) = (3, 2);
        add_deploying_worker(world, "w-2", "f1");
        add_deploying_worker(world, "w-3", "f2");
    });
    assert_actions(&world, &["w-3/release"]);
}
