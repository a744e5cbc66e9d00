//! Single decisions of the model of Cluster API, and single passes of a MachineDeployment.
use lifecycle_core::planner::{
    InPlace, MachineDeployment, MachineSet, cluster_api, rolling_update,
};
use lifecycle_core::{ClusterSpec, MachineStatus, PoolSpec, World};

use super::expect::{Edit, actions_of, cluster_world, custom, mentions, with, workers};
use super::{control_plane_world, start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{add_joined_node, add_unjoined_node, mark_not_ready, node_mut};
use crate::common::{T0, machine_mut, pool_mut, world_with_spares};

#[track_caller]
fn assert_actions(world: &World, expected: &[&str]) {
    let decision = cluster_api::decide(world);
    assert_eq!(actions_of(&decision), expected, "{decision}");
}

fn pause(world: &mut World) {
    world.desired.clusters[0].paused = true;
}

#[test]
fn requested_cluster_gets_its_first_node_unless_it_is_paused_aborted_or_palettes() {
    let mut world = world_with_spares(2);
    world
        .desired
        .clusters
        .push(ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 3)));
    assert_actions(&world, &["cp-1/allocate"]);
    assert_actions(&with(&world, pause), &[]);
    assert_actions(
        &with(&world, |world| {
            world.desired.clusters[0].managed_by = lifecycle_core::ManagedBy::Palette;
        }),
        &[],
    );
    assert_actions(
        &with(&world, |world| {
            world.desired.clusters[0].abort_requested_ms = Some(T0);
        }),
        &["-/finish_deleted"],
    );
}

#[test]
fn uninitialized_control_plane_has_one_node_at_a_time() {
    let mut world = world_with_spares(2);
    world.desired.clusters.push(
        ClusterSpec::new("c")
            .control_plane(PoolSpec::control_plane("cp", 3))
            .worker(PoolSpec::worker("w", 1)),
    );
    add_unjoined_node(
        &mut world,
        "c",
        "cp",
        "cp-1",
        "f1",
        MachineStatus::Deploying,
    );
    assert_actions(&world, &[]);

    machine_mut(&mut world, "f1").status = MachineStatus::Releasing;
    assert_actions(&world, &["cp-2/allocate"]);
    assert_actions(&with(&world, pause), &[]);
}

#[test]
fn control_plane_names_the_rule_of_each_change() {
    let surged: Edit = |world| {
        start_rollout(world, "cp", EXPAND);
        add_joined_node(world, "c", "cp", "cp-4", "f1");
        crate::common::trace::add_etcd_member(world, "c", "cp-4", false, lifecycle_core::Tri::True);
    };
    let changes: [(Edit, &str, &str); 5] = [
        (
            |world| start_rollout(world, "cp", EXPAND),
            "cp-4/allocate",
            "KCP-rollout",
        ),
        (
            |world| start_rollout(world, "cp", CONTRACT),
            "cp-1/drain",
            "KCP-rollout",
        ),
        (surged, "cp-1/drain", "KCP-rollout"),
        (
            |world| pool_mut(world, "c", "cp").size = 5,
            "cp-4/allocate",
            "KCP-scale-up",
        ),
        (
            |world| pool_mut(world, "c", "cp").size = 1,
            "cp-1/drain",
            "KCP-scale-down",
        ),
    ];
    assert_actions(&control_plane_world(3, 1), &[]);
    for (edit, action, rule) in changes {
        let world = with(&control_plane_world(3, 1), edit);
        assert_actions(&world, &[action]);
        assert!(mentions(&cluster_api::decide(&world), rule), "{rule}");
        assert_actions(&with(&world, pause), &[]);
    }
}

#[test]
fn control_plane_waits_for_a_release_until_it_has_failed() {
    let released = |status| {
        with(&control_plane_world(1, 2), |world| {
            pool_mut(world, "c", "cp").size = 3;
            add_unjoined_node(world, "c", "cp", "cp-2", "f1", status);
        })
    };
    assert_actions(
        &released(MachineStatus::FailedDeployment),
        &["cp-2/release"],
    );
    assert_actions(&released(MachineStatus::Releasing), &[]);
    assert_actions(
        &released(MachineStatus::FailedReleasing),
        &["cp-3/allocate"],
    );
}

#[test]
fn workers_scale_down_unless_the_cluster_is_paused() {
    let world = with(&worker_world(3, 0), |world| workers(world).size = 2);
    assert_actions(&world, &["w-1/drain"]);
    assert_actions(&with(&world, pause), &[]);
}

#[test]
fn only_new_workers_wait_for_a_busy_control_plane() {
    let busy = with(&cluster_world(3, &[("w", 1)], 0), |world| {
        start_rollout(world, "cp", EXPAND);
    });
    let waits = |world: &World| mentions(&cluster_api::decide(world), "new workers are waiting");
    assert!(!waits(&busy));
    assert!(waits(&with(&busy, |world| workers(world).size = 2)));
}

#[test]
fn oldest_machine_set_is_emptied_first() {
    let world = with(&worker_world(4, 0), |world| {
        start_rollout(world, "w", custom(0, 2));
        node_mut(world, "c", "w-1").revision = Some("r0".into());
        node_mut(world, "c", "w-3").revision = Some("r0".into());
    });
    assert_actions(&world, &["w-1/drain", "w-3/drain"]);
}

#[test]
fn provider_ignores_cordons_and_cycles_no_power() {
    let cordoned = with(&worker_world(2, 0), |world| {
        start_rollout(world, "w", CONTRACT);
        node_mut(world, "c", "w-1").cordoned = true;
    });
    assert_actions(&cordoned, &["w-1/drain"]);
    assert_actions(
        &with(&worker_world(3, 0), |world| {
            mark_not_ready(world, "c", "w-1", 3600);
        }),
        &[],
    );
}

/// Returns the targets for a size of 3 and a surge of 1. Each set has its wanted, present and available replicas.
fn targets(new: [u32; 3], old: &[[u32; 3]], updating: Option<u32>) -> (u32, Vec<u32>) {
    let set = |&[wanted, present, available]: &[u32; 3]| MachineSet {
        wanted,
        present,
        available,
    };
    let targets = rolling_update(&MachineDeployment {
        size: 3,
        max_surge: 1,
        max_unavailable: 0,
        new: set(&new),
        old: old.iter().map(set).collect(),
        in_place: updating.map(|updating| InPlace { moved: 0, updating }),
    });
    (targets.new, targets.old)
}

#[test]
fn deadlock_is_broken_in_the_set_that_has_an_unavailable_machine() {
    assert_eq!(targets([1; 3], &[[1; 3], [2, 2, 1]], None), (1, vec![1, 1]));
    assert_eq!(targets([1; 3], &[[3, 3, 2]], Some(0)), (1, vec![2]));
    assert_eq!(
        targets([1, 1, 0], &[[3, 3, 2]], None),
        (1, vec![3]),
        "the new machine may still become available"
    );
}

#[test]
fn in_place_update_adds_a_machine_only_if_nothing_else_moves() {
    assert_eq!(targets([1; 3], &[[2; 3]], Some(0)).0, 2);
    assert_eq!(targets([1; 3], &[[2; 3]], Some(1)).0, 1);
    assert_eq!(targets([1, 1, 0], &[[2; 3]], Some(0)).0, 1);
    assert_eq!(targets([1; 3], &[[1, 2, 2]], Some(0)).0, 1);
    assert_eq!(
        targets([1; 3], &[], Some(0)).0,
        3,
        "no machine is left to move"
    );
}
