//! Machines that a plan has given to a pool, with `Machine::planned`.
use lifecycle_core::{PlannedAllocation, Verb, World, decide};

use super::worker_world;
use crate::common::{machine_mut, pool_mut};

/// Returns a pool that lacks this many nodes, and the free machines `f1` to `f4`.
fn growing_pool(missing: u32) -> World {
    let mut world = worker_world(1, 4);
    pool_mut(&mut world, "c", "w").size += missing;
    world
}

fn plan(world: &mut World, system_id: &str, pool: &str, position: u32) {
    machine_mut(world, system_id).planned = Some(PlannedAllocation::new("c", pool, position));
}

fn allocated(world: &World) -> Vec<String> {
    let actions = decide(world).actions.into_iter();
    let allocations = actions.filter_map(|action| match action.verb {
        Verb::Allocate { system_id, .. } => Some(system_id),
        _ => None,
    });
    allocations.collect()
}

#[test]
fn planned_machines_come_first_in_the_order_of_the_plan() {
    let mut world = growing_pool(3);
    assert_eq!(allocated(&world), ["f1", "f2", "f3"]);

    plan(&mut world, "f4", "w", 0);
    plan(&mut world, "f3", "w", 1);
    assert_eq!(allocated(&world), ["f4", "f3", "f1"]);
}

#[test]
fn planned_machine_is_passed_over_if_the_pool_cannot_have_it() {
    let obstacles: [fn(&mut World); 3] = [
        |world| machine_mut(world, "f4").locked = true,
        |world| machine_mut(world, "f4").resource_pool = "other".to_owned(),
        |world| plan(world, "f4", "other", 0),
    ];
    for add_obstacle in obstacles {
        let mut world = growing_pool(1);
        plan(&mut world, "f4", "w", 0);
        add_obstacle(&mut world);
        assert_eq!(allocated(&world), ["f1"]);
    }
}
