//! One test for each safety rule, in a world where only that rule prevents a violation. The tests judge worlds and
//! actions without using the engine's own checks.
use lifecycle_core::{Action, ClusterSpec, PoolSpec, Strategy, Verb, World};

use crate::common::trace::{TraceStep, first_step};
use crate::common::{T0, add_running_cluster, pool_mut, world_with_spares};

mod etcd;
mod fleet;
mod pools;

/// Asserts that no action in `trace` is forbidden.
///
/// `control` is a run of a similar world in which the law does not apply. It must contain such an action, which proves
/// that the law is what prevents the action in `trace`.
#[track_caller]
fn assert_never(
    trace: &[TraceStep],
    control: &[TraceStep],
    law: &str,
    is_forbidden: impl Fn(&Action) -> bool,
) {
    assert_never_while(trace, control, law, is_forbidden, |_, _| true);
}

/// Like [`assert_never`], for an action that is forbidden only in worlds for which `applies` is true.
#[track_caller]
fn assert_never_while(
    trace: &[TraceStep],
    control: &[TraceStep],
    law: &str,
    is_restricted: impl Fn(&Action) -> bool,
    applies: impl Fn(&World, &Action) -> bool,
) {
    assert!(!trace.is_empty(), "{law}: the trace has no decision");
    for (world, action) in trace.iter().flat_map(TraceStep::actions) {
        assert!(
            !(is_restricted(action) && applies(world, action)),
            "{law}: {} at {} s",
            action.id,
            (world.now_ms - T0) / 1000
        );
    }
    let mut actions = control.iter().flat_map(TraceStep::actions);
    let example = actions.find(|(_, action)| is_restricted(action));
    let Some((_, example)) = example else {
        panic!("{law}: the action does not occur in the control case either");
    };
    assert!(
        trace.iter().any(|step| applies(&step.world, example)),
        "{law}: the law applies nowhere in the trace"
    );
}

#[test]
#[should_panic(expected = "does not occur in the control case")]
fn assert_never_fails_if_the_control_case_lacks_the_action() {
    let idle = [first_step(worker_world(1, 0))];
    assert_never(&idle, &idle, "no drain", is_drain);
}

fn is_allocation(a: &Action) -> bool {
    matches!(a.verb, Verb::Allocate { .. })
}

fn is_drain(a: &Action) -> bool {
    matches!(a.verb, Verb::Drain { .. })
}

/// A control plane of `size`, all of revision r1 and up to date.
fn control_plane_world(size: u32, free: u32) -> World {
    let mut w = world_with_spares(free);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", size)),
    );
    w
}

/// A pool `w` of `size` up-to-date workers at revision r1, without a control plane.
fn worker_world(size: u32, free: u32) -> World {
    let mut w = world_with_spares(free);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c").worker(PoolSpec::worker("w", size)),
    );
    w
}

/// Starts a rollout by making all nodes of the pool outdated.
fn start_rollout(w: &mut World, id: &str, strategy: Strategy) {
    let p = pool_mut(w, "c", id);
    (p.revision, p.strategy) = ("r2".into(), strategy);
}
