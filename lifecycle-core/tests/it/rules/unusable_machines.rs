//! Machines that the caller rules out for one pool with `PoolSpec::unusable_machines`.
use lifecycle_core::{
    ClusterSpec, Code, Constraint, Exclusion, Machine, PoolSpec, PreviewOptions, Request, Verb,
    World, admit, canonical_json, check_capacity, decide, preview,
};

use super::{is_drain, start_rollout, worker_world};
use crate::common::scopes::CONTRACT;
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

const UNUSABLE_REASON: &str = "it has no data disk";

fn mark_unusable(world: &mut World, pool_id: &str, system_id: &str) {
    let unusable = &mut pool_mut(world, "c", pool_id).unusable_machines;
    unusable.insert(system_id.to_owned(), UNUSABLE_REASON.to_owned());
}

/// Returns the node and machine of each allocation in the next decision.
fn allocations(world: &World) -> Vec<String> {
    let actions = decide(world).actions.into_iter();
    let allocations = actions.filter_map(|action| match action.verb {
        Verb::Allocate {
            node, system_id, ..
        } => Some(format!("{node} on {system_id}")),
        _ => None,
    });
    allocations.collect()
}

/// Returns a cluster whose pools `a` and `b` each have one node and want `size` nodes.
fn two_growing_pools(size: u32, free: u32) -> World {
    let mut world = world_with_spares(free);
    let spec = ClusterSpec::new("c").worker(PoolSpec::worker("a", 1));
    add_running_cluster(&mut world, spec.worker(PoolSpec::worker("b", 1)));
    for id in ["a", "b"] {
        pool_mut(&mut world, "c", id).size = size;
    }
    world
}

#[test]
fn unusable_machine_is_skipped_only_by_the_pool_that_lists_it() {
    let mut world = two_growing_pools(2, 2);
    assert_eq!(allocations(&world), ["a-2 on f1", "b-2 on f2"]);
    mark_unusable(&mut world, "a", "f1");
    assert_eq!(allocations(&world), ["a-2 on f2", "b-2 on f1"]);
}

#[test]
fn unusable_machines_give_the_same_actions_as_a_missing_tag() {
    let mut listed = two_growing_pools(4, 9);
    let mut tagged = listed.clone();
    for id in ["a", "b"] {
        pool_mut(&mut tagged, "c", id)
            .tags
            .push("usable".to_owned());
        for system_id in ["f1", "f4"] {
            let unusable = &mut pool_mut(&mut listed, "c", id).unusable_machines;
            unusable.insert(system_id.to_owned(), format!("a reason of pool {id}"));
        }
    }
    for machine in &mut tagged.observed.machines {
        if !["f1", "f4"].contains(&&*machine.system_id) {
            machine.tags.push("usable".to_owned());
        }
    }
    let plan = preview(&listed, None, &PreviewOptions::default());
    assert!(plan.feasible && !plan.steps.is_empty(), "{plan}");
    assert_eq!(plan, preview(&tagged, None, &PreviewOptions::default()));
}

#[test]
fn listing_a_machine_in_use_does_not_replace_its_node() {
    let mut world = worker_world(2, 1);
    let before = decide(&world);
    mark_unusable(&mut world, "w", "c-w-1");
    assert_eq!(decide(&world), before);
}

#[test]
fn shortage_counts_each_unusable_machine_once() {
    let mut world = worker_world(1, 1);
    pool_mut(&mut world, "c", "w").size = 2;
    mark_unusable(&mut world, "w", "f1");
    let decision = decide(&world).to_string();
    assert!(
        decision.contains("1 that the pool cannot use"),
        "{decision}"
    );

    let why = "an operator has removed it".to_owned();
    machine_mut(&mut world, "f1").excluded = Some(Exclusion::new(why, T0 + 1));
    let report = check_capacity(&world.desired.clusters[0], &world);
    assert_eq!(report.pools[0].excluded[&Constraint::Excluded], 1);
}

#[test]
fn contract_first_keeps_a_node_whose_machine_cannot_be_reused() {
    let mut world = worker_world(1, 0);
    let running = world.clone();
    start_rollout(&mut world, "w", CONTRACT);
    assert!(preview(&world, None, &PreviewOptions::default()).feasible);

    mark_unusable(&mut world, "w", "c-w-1");
    let plan = preview(&world, None, &PreviewOptions::default());
    let mut actions = plan.steps.iter().flat_map(|step| &step.actions);
    assert!(
        !actions.any(is_drain) && !plan.blockers.is_empty(),
        "{plan}"
    );
    for blocker in &plan.blockers {
        assert_eq!(blocker.code, Code::ContractWouldLoseCapacity);
        assert_eq!(
            blocker.message,
            "replacing w-1 would shrink the pool: no matching machine is free, and c-w-1 cannot be redeployed"
        );
        assert_eq!(
            blocker.args.get("unusable_reason").unwrap(),
            UNUSABLE_REASON
        );
    }

    let cluster = Box::new(world.desired.clusters[0].clone());
    let refusal = admit(&Request::Update { cluster }, &running).unwrap_err();
    assert_eq!(refusal.code, Code::ContractWouldLoseCapacity);
    assert!(refusal.message.ends_with(UNUSABLE_REASON), "{refusal}");
}

#[test]
fn last_usable_machine_is_found_among_20000() {
    let mut world = worker_world(1, 0);
    pool_mut(&mut world, "c", "w").size = 2;
    for number in 1..20_000 {
        let system_id = format!("m{number:05}");
        if number < 19_999 {
            mark_unusable(&mut world, "w", &system_id);
        }
        let machine = Machine::ready(system_id, "z1", 16, 65_536, 500);
        world.observed.machines.push(machine);
    }
    assert_eq!(allocations(&world), ["w-2 on m19999"]);
}

#[test]
fn empty_optional_inputs_are_not_serialized() {
    let json = canonical_json(&worker_world(1, 1)).unwrap();
    assert!(!json.contains("unusable_machines") && !json.contains("display_names"));
}
