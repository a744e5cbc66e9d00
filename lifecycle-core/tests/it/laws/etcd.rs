//! Safety rules of the control plane.
use lifecycle_core::{
    Action, DeployMode, DrainState, MachineStatus, Maintenance, Tri, Verb, World,
};

use super::{
    assert_never, assert_never_while, control_plane_world, is_allocation, is_drain, start_rollout,
};
use crate::common::scopes::{self, CONTRACT, EXPAND};
use crate::common::trace::{
    TraceStep, add_etcd_member, add_unjoined_node, first_step, mark_not_ready, node_mut, run_trace,
    set_drain_state, trace_simulation,
};
use crate::common::{T0, pool_mut};

/// Returns the numbers of voters and healthy voters.
fn voter_counts(w: &World) -> (usize, usize) {
    let voters = || w.observed.etcd["c"].members.iter().filter(|m| !m.learner);
    (
        voters().count(),
        voters().filter(|m| m.healthy.is_true()).count(),
    )
}

/// Returns how much the node's member adds to the voter count and the healthy voter count.
fn node_voter_counts(w: &World, node: Option<&str>) -> (usize, usize) {
    let m = w.observed.etcd["c"]
        .members
        .iter()
        .find(|m| m.node.as_deref() == node && !m.learner);
    (
        usize::from(m.is_some()),
        usize::from(m.is_some_and(|m| m.healthy.is_true())),
    )
}

fn disrupts_etcd_member(a: &Action) -> bool {
    is_drain(a) || matches!(a.verb, Verb::RemoveEtcdMember { .. })
}

/// I-Q1: removing a member requires a quorum.
#[test]
fn no_member_is_removed_without_quorum() {
    let trace = trace_simulation(
        scopes::one_of_two_voters_failed().initial_state().sim,
        60,
        |_| {},
    );
    let control = run_trace(scopes::one_of_two_voters_failed().world, 60, |_| {});
    assert_never_while(
        &trace,
        &control,
        "I-Q1 current",
        disrupts_etcd_member,
        |w, _| {
            let (voters, healthy) = voter_counts(w);
            healthy < voters / 2 + 1
        },
    );
}

/// I-Q1: the remaining members must have a quorum.
#[test]
fn member_removal_preserves_quorum() {
    let mut w = control_plane_world(3, 0);
    let n = node_mut(&mut w, "c", "cp-1");
    (n.ready, n.ready_since_ms) = (Tri::False, Some(T0 - 1_200_000));
    // A power cycle can repair the node, and then the engine has no reason to remove it.
    let after_power_cycle = |mut w: World| {
        let memory = w.memory.nodes.entry("c/cp-1".into()).or_default();
        memory.power_cycle_ms = Some(T0 - 1_100_000);
        w
    };
    let control = run_trace(after_power_cycle(w.clone()), 20, |_| {});
    mark_not_ready(&mut w, "c", "cp-2", 1200);
    node_mut(&mut w, "c", "cp-2").maintenance = Maintenance::Locked;
    for w in [w.clone(), after_power_cycle(w)] {
        let trace = run_trace(w, 20, |_| {});
        assert_never_while(
            &trace,
            &control,
            "I-Q1 target",
            disrupts_etcd_member,
            |w, a| {
                let ((voters, healthy), (m, v)) = (voter_counts(w), node_voter_counts(w, a.node()));
                healthy - v < (voters - m) / 2 + 1
            },
        );
    }
}

/// Returns a control plane in which the drain of cp-1 is in this state.
fn world_with_drain(state: DrainState) -> World {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    set_drain_state(&mut w, "c", "cp-1", state);
    w
}

/// Like [`world_with_drain`], but cp-2 has just failed.
fn world_with_failure_during_drain(state: DrainState) -> World {
    let mut w = world_with_drain(state);
    mark_not_ready(&mut w, "c", "cp-2", 0);
    w
}

/// I-Q1: a drained voter stays in etcd if another voter has failed.
#[test]
fn drained_voter_stays_if_another_voter_fails() {
    let taken = first_step(world_with_failure_during_drain(DrainState::Done));
    let control = first_step(world_with_drain(DrainState::Done));
    assert_never(&[taken], &[control], "I-Q1 at the commit", |a| {
        matches!(
            a.verb,
            Verb::RemoveEtcdMember { .. } | Verb::MoveEtcdLeader { .. }
        )
    });
}

/// CP-7: a drain that has become unsafe is cancelled.
#[test]
fn unsafe_drain_is_cancelled() {
    let taken = first_step(world_with_failure_during_drain(DrainState::Running));
    let cancels = |a: &Action| matches!(&a.verb, Verb::CancelDrain { node } if node == "cp-1");
    assert!(
        taken.decision.actions.iter().any(cancels),
        "CP-7 the drain goes on"
    );
}

/// I-A1: no voluntary disruption while another member is unhealthy.
#[test]
fn voluntary_drain_needs_healthy_members() {
    let mut w = control_plane_world(5, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    let control = run_trace(w.clone(), 10, |_| {});
    add_etcd_member(&mut w, "c", "cp-9", false, Tri::False);
    assert_never_while(
        &run_trace(w, 10, |_| {}),
        &control,
        "I-A1",
        is_drain,
        |w, _| {
            w.observed.etcd["c"]
                .members
                .iter()
                .any(|m| !m.healthy.is_true())
        },
    );
}

/// I-Q4: no voter is removed while a learner exists.
#[test]
fn no_voter_is_removed_while_a_learner_exists() {
    let mut w = control_plane_world(3, 2);
    pool_mut(&mut w, "c", "cp").size = 5;
    add_etcd_member(&mut w, "c", "cp-4", false, Tri::False);
    let ghosts = &mut w.memory.clusters.entry("c".into()).or_default().ghosts;
    ghosts.insert("e-cp-4".into(), T0 - 400_000);
    let control = first_step(w.clone());
    add_unjoined_node(&mut w, "c", "cp", "cp-5", "f1", MachineStatus::Deployed);
    add_etcd_member(&mut w, "c", "cp-5", true, Tri::True);
    assert_never(&[first_step(w)], &[control], "I-Q4", |a| {
        matches!(a.verb, Verb::RemoveEtcdMember { .. })
    });
}

/// I-Q5: no second node is created before the first has initialized etcd.
#[test]
fn second_node_waits_for_etcd_initialization() {
    let mut w = scopes::cluster_creation(3, 0, 3).world;
    let control = run_trace(w.clone(), 8, |_| {});
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Deploying);
    let starts_node = |a: &Action| {
        let init = matches!(
            a.verb,
            Verb::Deploy {
                mode: DeployMode::Init,
                ..
            }
        );
        is_allocation(a) || init
    };
    assert_never_while(
        &run_trace(w, 8, |_| {}),
        &control,
        "I-Q5",
        starts_node,
        |w, _| !w.observed.clusters.get("c").is_some_and(|c| c.initialized),
    );
}

/// CP-3: the control plane does not change while etcd's state is unknown.
#[test]
fn unknown_etcd_state_blocks_changes() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", EXPAND);
    let control = run_trace(w.clone(), 5, |_| {});
    w.observed.etcd.get_mut("c").unwrap().reachable = false;
    assert_never(&run_trace(w, 5, |_| {}), &control, "CP-3", |a| {
        is_allocation(a) || disrupts_etcd_member(a)
    });
}

/// CP-5, CP-6: members without a node are removed from etcd.
#[test]
fn members_without_a_node_are_removed() {
    // A dead member and a learner whose nodes are gone.
    let mut w = control_plane_world(3, 0);
    add_etcd_member(&mut w, "c", "cp-4", false, Tri::False);
    add_etcd_member(&mut w, "c", "cp-5", true, Tri::Unknown);
    let members =
        |trace: &[TraceStep]| trace.last().unwrap().world.observed.etcd["c"].members.len();
    assert_eq!(members(&run_trace(w, 40, |_| {})), 3, "CP-6 a ghost stays");
    // A node whose etcd learner was never promoted.
    let mut w = control_plane_world(3, 1);
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
    node_mut(&mut w, "c", "cp-4").created_ms = T0 - 9_000_000;
    add_etcd_member(&mut w, "c", "cp-4", true, Tri::False);
    assert_eq!(
        members(&run_trace(w, 40, |_| {})),
        3,
        "CP-5 a failed learner stays"
    );
}

/// I-Q3: at most one control-plane node operation is in progress.
#[test]
fn control_plane_changes_one_node_at_a_time() {
    let mut w = control_plane_world(3, 2);
    pool_mut(&mut w, "c", "cp").size = 5;
    let control = first_step(w.clone());
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deploying);
    assert_never(&[first_step(w)], &[control], "I-Q3", |a| {
        is_allocation(a) || is_drain(a)
    });
}
