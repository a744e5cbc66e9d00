//! Short ways to vary a world, and to say what its decision must contain.
use lifecycle_core::{
    ClusterSpec, ConditionCode, Decision, MachineStatus, Pct, PoolSpec, Power, Status, Strategy,
    Verb, World, decide,
};

use crate::common::trace::{add_unjoined_node, mark_not_ready};
use crate::common::{add_running_cluster, machine_mut, pool_mut, world_with_spares};

pub const HOUR_MS: i64 = 3_600_000;

pub type Edit = fn(&mut World);

pub fn with(world: &World, edit: impl FnOnce(&mut World)) -> World {
    let mut world = world.clone();
    edit(&mut world);
    world
}

/// Returns the cluster `c` with these pools, all up to date.
pub fn cluster_world(control_plane: u32, workers: &[(&str, u32)], free: u32) -> World {
    let mut spec = ClusterSpec::new("c");
    spec.control_plane = (control_plane > 0).then(|| PoolSpec::control_plane("cp", control_plane));
    spec.workers = workers
        .iter()
        .map(|(id, size)| PoolSpec::worker(*id, *size))
        .collect();

    let mut world = world_with_spares(free);
    add_running_cluster(&mut world, spec);
    world
}

/// Returns the pool `w` of the cluster `c`.
pub fn workers(world: &mut World) -> &mut PoolSpec {
    pool_mut(world, "c", "w")
}

pub fn custom(max_surge: u32, max_unavailable: u32) -> Strategy {
    Strategy::Custom {
        max_surge: Pct::Count(max_surge),
        max_unavailable: Pct::Count(max_unavailable),
    }
}

/// Makes a node of `c` unhealthy, with no power action left to try.
pub fn kill_node(world: &mut World, node: &str) {
    mark_not_ready(world, "c", node, 3600);
    machine_mut(world, &format!("c-{node}")).power = Power::Unknown;
}

/// Adds a node to the pool `w` of `c`, on a machine that MAAS is deploying.
pub fn add_deploying_worker(world: &mut World, node: &str, machine: &str) {
    add_unjoined_node(world, "c", "w", node, machine, MachineStatus::Deploying);
}

/// Returns the decision's actions as `node/verb`, except for records.
pub fn actions_of(decision: &Decision) -> Vec<String> {
    let actions = decision
        .actions
        .iter()
        .filter(|action| !matches!(action.verb, Verb::Record { .. }));
    actions
        .map(|action| format!("{}/{}", action.node().unwrap_or("-"), action.verb.name()))
        .collect()
}

#[track_caller]
pub fn assert_actions(world: &World, expected: &[&str]) {
    let decision = decide(world);
    assert_eq!(actions_of(&decision), expected, "{decision}");
}

/// Returns whether a line of the explanations, such as `waiting c/w (W-d): …`, contains the text.
pub fn mentions(decision: &Decision, text: &str) -> bool {
    decision
        .explain
        .iter()
        .any(|explanation| explanation.to_string().contains(text))
}

#[track_caller]
pub fn assert_says(world: &World, text: &str) {
    let decision = decide(world);
    assert!(mentions(&decision, text), "{text}\n{decision}");
}

#[track_caller]
pub fn assert_never_says(world: &World, text: &str) {
    let decision = decide(world);
    assert!(!mentions(&decision, text), "{text}\n{decision}");
}

/// Returns the status of the cluster `c`.
pub fn status(world: &World) -> Status {
    decide(world).status.clusters.remove("c").unwrap()
}

pub fn has_condition(world: &World, code: ConditionCode) -> bool {
    status(world).has(code)
}
