//! Names that the caller sets in `World::display_names` for messages and subjects.
use lifecycle_core::{
    Decision, DrainState, Explain, Maintenance, PreviewOptions, Request, World, admit,
    cluster_pool_key, decide, preview,
};

use super::{start_rollout, worker_world};
use crate::common::scopes::{self, CONTRACT, EXPAND};
use crate::common::trace::{mark_not_ready, node_mut, run_trace, set_drain_state};
use crate::common::{T0, pool_mut};

/// Calls the nodes `node0`, `node1` and so on, and the machines `host0`, `host1` and so on.
fn with_names(mut world: World) -> World {
    for (index, node) in world.observed.nodes.iter().enumerate() {
        let key = cluster_pool_key(&node.cluster, &node.id);
        world.display_names.insert(key, format!("node{index}"));
    }
    for (index, machine) in world.observed.machines.iter().enumerate() {
        let key = machine.system_id.clone();
        world.display_names.insert(key, format!("host{index}"));
    }
    world
}

/// Replaces every word that is an ID with its display name, independently of the engine's templates.
fn replace_ids(text: &str, world: &World) -> String {
    let is_separator = |c: char| !c.is_ascii_alphanumeric() && c != '-';
    let words = text.split_inclusive(is_separator).map(|part| {
        let word = part.trim_end_matches(is_separator);
        let names = &world.display_names;
        let name = names.get(word).or(names.get(&format!("c/{word}")));
        [name.map_or(word, String::as_str), &part[word.len()..]].concat()
    });
    words.collect()
}

fn format_lines(explanations: &[Explain]) -> String {
    let line = |explain: &Explain| format!("{}: {}\n", explain.subject, explain.message);
    explanations.iter().map(line).collect()
}

#[test]
fn names_replace_every_id_in_explanations_and_change_no_decision() {
    let mut in_maintenance = worker_world(3, 0);
    start_rollout(&mut in_maintenance, "w", CONTRACT);
    node_mut(&mut in_maintenance, "c", "w-3").maintenance = Maintenance::Cordoned;
    let mut unhealthy = scopes::cluster_rollout(3, 2, EXPAND, 1).world;
    mark_not_ready(&mut unhealthy, "c", "cp-2", 2000);
    let mut deleting = scopes::cluster_rollout(3, 2, EXPAND, 1).world;
    deleting.desired.clusters[0].delete_requested_ms = Some(T0);
    let worlds = [
        scopes::cluster_rollout(3, 2, EXPAND, 1).world,
        scopes::cluster_rollout(3, 2, CONTRACT, 0).world,
        scopes::rollout_on_undersized_machines(true).world,
        in_maintenance,
        unhealthy,
        deleting,
    ];
    for world in worlds {
        let mut has_renamed = false;
        for step in run_trace(world, 150, |_| {}) {
            let world = with_names(step.world);
            let decision = decide(&world);
            let with_ids = format_lines(&step.decision.explain);
            let expected = replace_ids(&with_ids, &world);
            assert_eq!(format_lines(&decision.explain), expected);
            has_renamed |= expected != with_ids;
            let explain = step.decision.explain.clone();
            assert_eq!(
                literal!(Decision {
                    explain,
                    ..decision
                }),
                step.decision
            );
        }
        assert!(has_renamed);
    }
}

#[test]
fn pod_with_the_name_of_a_node_is_not_renamed() {
    let mut world = worker_world(2, 0);
    start_rollout(&mut world, "w", CONTRACT);
    set_drain_state(&mut world, "c", "w-1", DrainState::Blocked);
    node_mut(&mut world, "c", "w-1").drain.pods = vec!["w-1".to_owned()];
    let lines = format_lines(&decide(&with_names(world)).explain);
    let expected = "c/w/node0: the drain of node0 is blocked by its pods: w-1";
    assert!(lines.contains(expected), "{lines}");
}

#[test]
fn node_name_applies_only_in_its_own_cluster() {
    let mut world = worker_world(2, 0);
    start_rollout(&mut world, "w", CONTRACT);
    let before = decide(&world);
    let names = &mut world.display_names;
    names.insert("other/w-1".to_owned(), "node0".to_owned());
    assert_eq!(decide(&world), before);
}

#[test]
fn previews_and_refusals_use_display_names() {
    let running = with_names(worker_world(1, 0));
    let mut world = running.clone();
    start_rollout(&mut world, "w", CONTRACT);
    let plan = preview(&world, None, &PreviewOptions::default());
    let first = &plan.steps[0];
    let mut action_ids = first.actions.iter().map(|action| &action.id);
    assert!(action_ids.any(|id| id == "c/w/w-1/drain"), "{plan}");
    assert!(format_lines(&first.why).contains("c/w/node0: "), "{plan}");

    pool_mut(&mut world, "c", "w").min_cpu = 32;
    let expected =
        "replacing node0 would shrink the pool: no matching machine is free, and host0 has 16 CPUs";
    let plan = preview(&world, None, &PreviewOptions::default());
    assert!(plan.blockers[0].message.starts_with(expected), "{plan}");
    assert_eq!(plan.blockers[0].args.get("node").unwrap(), "w-1");
    let cluster = Box::new(world.desired.clusters[0].clone());
    let refusal = admit(&Request::Update { cluster }, &running).unwrap_err();
    let expected = "replacing node0 would shrink pool \"w\": host0 has 16 CPUs";
    assert!(refusal.message.starts_with(expected), "{refusal}");
    assert_eq!(refusal.args["machine"], "c-w-1");
    assert_eq!(refusal.args["hostname"], "host0");
}
