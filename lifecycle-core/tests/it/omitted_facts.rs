//! A caller that omits a field of the input gets a cautious decision or a warning.
//!
//! The fields come from the JSON of each world, so a new field is covered once a rollout has it.

use std::collections::BTreeSet;

use lifecycle_core::*;
use proptest::prelude::{any, proptest};
use serde_json::{Value, json};

/// A caller's own requests and work, whose absence means that there is none. They are set on one node.
fn own_work() -> Vec<(&'static str, Value)> {
    let reasons = [
        "must_go",
        "must_stay",
        "out_of_service",
        "failed",
        "unready",
    ]
    .map(|field| (field, json!("a reason")));
    let facts = [
        "claimed",
        "changing",
        "hook_running",
        "hook_due",
        "release_held",
        "failed_tests",
        "has_workloads",
        "cordoned_by_operator",
        "can_boot",
    ]
    .map(|fact| ("facts", json!({fact: true})));
    reasons
        .into_iter()
        .chain(facts)
        .chain([("rejoining", json!(true))])
        .collect()
}

/// Returns the world after some steps of an update.
fn world_during_update(
    sizes: (u32, u32),
    contracts: bool,
    steps: usize,
    has_failure: bool,
) -> World {
    let strategy = if contracts {
        Strategy::ContractFirst
    } else {
        Strategy::ExpandFirst
    };
    let cluster = |size, revision| {
        ClusterSpec::new("c").worker(
            PoolSpec::worker("w", size)
                .revision(revision)
                .strategy(strategy),
        )
    };
    let mut world = running_world(&cluster(sizes.0, "r1"))
        .spare_machines(4)
        .build()
        .unwrap();
    world.desired.clusters[0].workers = cluster(sizes.1, "r2").workers;

    let mut simulation = Simulation::new(world, Pace::P50);
    if has_failure {
        simulation.fail_node("c", "w-2");
    }
    for _ in 0..steps {
        let decision = decide(&simulation.world);
        simulation.world.memory = decision.memory;
        decision
            .actions
            .iter()
            .for_each(|action| simulation.execute(action));
        let soon = simulation.world.now_ms + 120_000;
        simulation.advance(simulation.next_effect_ms().map_or(soon, |at| at.min(soon)));
    }
    simulation.world
}

/// Returns the world without each optional field in turn. A field of a list's items is omitted from all of them.
fn omissions(world: &World) -> Vec<(String, World)> {
    let mut found = Vec::new();
    let full = json!(world);
    for pointer in [
        "",
        "/observed/nodes",
        "/observed/machines",
        "/observed/clusters/c",
    ] {
        let fields: BTreeSet<String> = objects(&mut full.clone(), pointer)
            .iter()
            .flat_map(|it| it.as_object().unwrap().keys().cloned())
            .collect();
        for field in fields {
            let mut partial = full.clone();
            for object in objects(&mut partial, pointer) {
                object.as_object_mut().unwrap().remove(&field);
            }
            found.extend(
                serde_json::from_value(partial)
                    .ok()
                    .map(|world| (format!("{pointer}/{field}"), world)),
            );
        }
    }
    found
}

fn objects<'a>(world: &'a mut Value, pointer: &str) -> &'a mut [Value] {
    match world.pointer_mut(pointer).unwrap() {
        Value::Array(items) => items,
        object => std::slice::from_mut(object),
    }
}

/// Returns an action that harms the service, judged by the complete world.
fn find_harm<'d>(world: &World, complete: &Decision, decision: &'d Decision) -> Option<&'d Action> {
    let pool = &world.desired.clusters[0].workers[0];
    let minimum = pool.size - u32::from(pool.strategy == Strategy::ContractFirst);
    let serves = |node: &Node| node.ready.is_true() && node.drain.by == DrainBy::None;
    let mut serving = world.observed.nodes.iter().filter(|it| serves(it)).count();

    decision.actions.iter().find(|action| {
        let Some(node) = world
            .observed
            .nodes
            .iter()
            .find(|it| action.node() == Some(&it.id))
        else {
            return false;
        };
        let is_extra = complete.actions.iter().all(|it| it.id != action.id);
        match action.verb {
            Verb::Release { .. } if node.ready.is_true() => node.drain.state != DrainState::Done,
            Verb::Release { .. } | Verb::PowerCycle { .. } => {
                is_extra && node.joined_ms.is_some() && node.drain.state != DrainState::Done
            }
            Verb::Drain { .. } if serves(node) => {
                serving -= 1;
                is_extra && serving < minimum as usize
            }
            _ => false,
        }
    })
}

proptest! {
    #[test]
    fn omitted_fact_gives_a_cautious_decision_or_a_warning(
        sizes in (2_u32..5, 2_u32..5),
        (contracts, has_failure) in any::<(bool, bool)>(),
        steps in 0_usize..40,
        work in 0_usize..30,
    ) {
        let mut world = json!(world_during_update(sizes, contracts, steps, has_failure));
        let nodes = objects(&mut world, "/observed/nodes");
        let ready = nodes.iter_mut().rfind(|node| node["ready"] == true);
        if let Some((node, (field, value))) = ready.zip(own_work().into_iter().nth(work)) {
            node[field] = value;
        }
        let world: World = serde_json::from_value(world).unwrap();
        let complete = decide(&world);
        assert_eq!(find_harm(&world, &complete, &complete), None);

        let omissions = omissions(&world);
        assert!(omissions.len() > 15);
        for (path, partial) in omissions {
            let decision = decide(&partial);
            let field = json!(path.rsplit('/').next());
            let warns = decision.diagnostics.iter().any(|it| json!(it)["args"]["field"] == field);
            let harm = find_harm(&world, &complete, &decision);
            assert!(warns || harm.is_none(), "without {path}: {harm:?}");
        }
    }
}
