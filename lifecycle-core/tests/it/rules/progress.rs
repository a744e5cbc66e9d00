//! A cluster's state, its conditions, and when its status estimates an end.
use lifecycle_core::{
    ClusterSpec, ConditionCode, DrainState, MachineStatus, PoolSpec, Rollout, State, Tri, World,
    decide,
};

use super::expect::{Edit, add_deploying_worker, custom, status, with, workers};
use super::{start_rollout, worker_world};
use crate::common::scopes::EXPAND;
use crate::common::trace::{add_gateway, mark_not_ready, node_mut, set_drain_state};
use crate::common::{T0, machine_mut, world_with_spares};

#[test]
fn rollout_with_a_skipped_node_progresses_while_anything_moves() {
    let stuck = with(&worker_world(4, 0), |world| {
        start_rollout(world, "w", custom(1, 1));
        node_mut(world, "c", "w-4").cordoned = true;
    });
    let pool = status(&stuck).pools.remove("w").unwrap();
    assert_eq!(
        (pool.progress.eta_ms, pool.rollout),
        (None, Rollout::Waiting("operator".into()))
    );

    let moving = with(&worker_world(4, 1), |world| {
        start_rollout(world, "w", EXPAND);
        machine_mut(world, "c-w-4").locked = true;
    });
    let edits: [Edit; 3] = [
        |_| {},
        |world| add_deploying_worker(world, "w-5", "f1"),
        |world| {
            workers(world).strategy = custom(0, 1);
            set_drain_state(world, "c", "w-1", DrainState::Running);
        },
    ];
    for edit in edits {
        let pool = status(&with(&moving, edit)).pools.remove("w").unwrap();
        assert_eq!(
            (pool.progress.eta_ms.is_some(), pool.rollout),
            (true, Rollout::Progressing)
        );
    }
}

#[test]
fn queued_cluster_has_an_estimate_only_once_it_starts() {
    let mut world = world_with_spares(1);
    world
        .desired
        .clusters
        .push(ClusterSpec::new("c").worker(PoolSpec::worker("w", 1)));
    assert!(status(&world).progress.eta_ms.is_some());

    machine_mut(&mut world, "f1").status = MachineStatus::Releasing;
    assert_eq!(status(&world).progress.eta_ms, None);
}

#[test]
fn deletion_has_an_estimate_unless_it_waits_for_somebody() {
    let deleting = with(&worker_world(2, 0), |world| {
        start_rollout(world, "w", EXPAND);
        world.desired.clusters[0].delete_requested_ms = Some(T0);
    });
    assert_eq!(status(&deleting).progress.eta_ms, Some(T0 + 60_000));
    assert_eq!(status(&deleting).pools["w"].progress.eta_ms, None);

    let blocked = with(&deleting, |world| {
        machine_mut(world, "c-w-1").status = MachineStatus::RescueMode;
    });
    assert_eq!(status(&blocked).progress.eta_ms, None);

    let gateway_eta = |user: Option<&str>| {
        let world = with(&deleting, |world| {
            add_gateway(world, "g", 1);
            world.desired.pcgs[0].delete_requested_ms = Some(T0);
            world.desired.clusters[0].pcg_id = user.map(Into::into);
        });
        decide(&world).status.pcgs["g"].progress.eta_ms
    };
    assert_eq!(
        (gateway_eta(None), gateway_eta(Some("g"))),
        (Some(T0 + 60_000), None)
    );
}

#[test]
fn gateway_can_be_deleted_during_its_installation() {
    let mut world = world_with_spares(0);
    add_gateway(&mut world, "g", 1);
    world.observed.clusters.get_mut("g").unwrap().provisioned_ms = None;
    world.desired.pcgs[0].delete_requested_ms = Some(T0);
    assert_eq!(decide(&world).status.pcgs["g"].state, State::Deleting);
}

#[test]
fn conditions_are_sorted_by_code() {
    let world = with(&worker_world(2, 0), |world| {
        world.desired.clusters[0].paused = true;
        node_mut(world, "c", "w-1").cordoned = true;
    });
    let codes: Vec<_> = status(&world)
        .conditions
        .iter()
        .map(|condition| condition.code)
        .collect();
    assert_eq!(codes, [ConditionCode::Paused, ConditionCode::OutOfService]);
}

#[test]
fn pool_without_a_pending_change_is_idle() {
    let edits: [Edit; 3] = [
        |world| machine_mut(world, "c-w-1").locked = true,
        |world| (workers(world).revision, workers(world).skip_update) = ("r2".into(), true),
        |world| {
            workers(world).inplace_revision = Some("labels".into());
            world
                .observed
                .nodes
                .iter_mut()
                .for_each(|node| node.inplace_revision = Some("labels".into()));
        },
    ];
    for edit in edits {
        let status = status(&with(&worker_world(2, 0), edit));
        assert_eq!(
            (
                status.state,
                status.progress.done,
                &status.pools["w"].rollout
            ),
            (State::Running, 2, &Rollout::Idle)
        );
    }
}

fn palette_cluster(state: &str) -> World {
    with(&worker_world(3, 0), |world| {
        world.desired.clusters[0].managed_by = lifecycle_core::ManagedBy::Palette;
        world.observed.clusters.get_mut("c").unwrap().state = Some(state.into());
    })
}

#[test]
fn state_that_palette_reports_outranks_the_timestamps() {
    for (word, state) in [
        ("Pending", State::Pending),
        ("Updating", State::Updating),
        ("Deleting", State::Deleting),
        ("Deleted", State::Deleted),
    ] {
        assert_eq!(status(&palette_cluster(word)).state, state);
    }
}

#[test]
fn palette_node_is_available_only_while_it_is_ready() {
    let world = with(&palette_cluster("Running"), |world| {
        mark_not_ready(world, "c", "w-1", 10);
        let new = node_mut(world, "c", "w-2");
        (new.joined_ms, new.ready) = (None, Tri::False);
    });
    let pool = status(&world).pools.remove("w").unwrap();
    assert_eq!((pool.available, pool.up_to_date), (1, 2));
}
