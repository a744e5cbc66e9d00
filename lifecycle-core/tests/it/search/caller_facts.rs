//! Exhaustive search of the rules that follow from `NodeFacts`.
//!
//! In every state of a scope, each node gets every combination of the facts that can delay an action. The decision is
//! compared with the one that the engine makes without them.

use std::collections::{BTreeMap, HashSet};

use lifecycle_core::{
    Action, Decision, DrainBy, DrainState, MachineStatus, Node, PlannedAllocation, Power, Tri,
    Verb, Verdict, World, decide,
};

use crate::common::explore::{Fault, Scope, UserRequest};
use crate::common::scopes::{CONTRACT, EXPAND, worker_rollout};
use crate::common::{is_exhaustive_run, machine_mut};

/// How often each rule has changed a decision.
type Counts = BTreeMap<&'static str, u32>;

fn reachable_worlds(scope: &Scope) -> Vec<World> {
    let (mut seen, mut queue) = (HashSet::new(), vec![scope.initial_state()]);
    let mut worlds = Vec::new();
    while let Some(state) = queue.pop() {
        if seen.insert(state.clone()) {
            let events = scope.possible_events(&state);
            queue.extend(
                events
                    .iter()
                    .filter_map(|it| scope.successor_state(&state, it)),
            );
            worlds.push(state.sim.world);
        }
    }
    worlds
}

fn set_facts(node: &mut Node, bits: u8) {
    let it = &mut node.facts;
    let flags = [
        &mut it.claimed,
        &mut it.changing,
        &mut it.hook_running,
        &mut it.hook_due,
        &mut it.release_held,
        &mut it.has_workloads,
    ];
    for (index, flag) in flags.into_iter().enumerate() {
        *flag = bits & (1 << index) != 0;
    }
}

/// Returns the fact of `node` that forbids the action.
fn forbidding_fact(node: &Node, action: &Action) -> Option<&'static str> {
    let (facts, is_own) = (node.facts, action.node() == Some(&node.id));
    let is_drain = matches!(action.verb, Verb::Drain { .. });
    let is_release = is_own && matches!(action.verb, Verb::Release { .. });
    let is_bookkeeping = matches!(
        action.verb,
        Verb::Record { .. } | Verb::Notify { .. } | Verb::DeleteNodeObject { .. }
    );
    let rules = [
        ("changing", facts.changing && is_own && !is_bookkeeping),
        ("claimed", facts.claimed && is_drain),
        ("hook_due", facts.hook_due && is_own && is_drain),
        ("release_held", facts.release_held && is_release),
        ("hook_running", facts.hook_running && is_release),
        (
            "has_workloads",
            facts.has_workloads && is_release && node.drain.state != DrainState::Done,
        ),
    ];
    rules
        .into_iter()
        .find_map(|(fact, applies)| applies.then_some(fact))
}

/// Exactly the forbidden actions wait, each with an explanation, and no other node takes their turn.
fn check_waits(world: &World, node: &Node, plain: &Decision, counts: &mut Counts) {
    let decision = decide(world);
    let (mut expected, mut drains) = (Vec::new(), Vec::new());
    for action in &plain.actions {
        let Some(fact) = forbidding_fact(node, action) else {
            expected.push(action.id.clone());
            continue;
        };
        *counts.entry(fact).or_default() += 1;

        let subject = format!("c/w/{}", action.node().unwrap());
        let starts_drain = fact == "has_workloads" && node.drain.by == DrainBy::None;
        let explanations = decision.explain.iter().filter(|it| it.subject == subject);
        let verdicts = Vec::from_iter(explanations.map(|it| it.verdict));
        assert!(
            !verdicts.is_empty() && decision.next_wakeup_ms.is_some(),
            "{decision}"
        );
        assert_eq!(verdicts.contains(&Verdict::Did), starts_drain, "{decision}");
        drains.extend(starts_drain.then(|| format!("{subject}/drain")));
    }

    let actual = Vec::from_iter(decision.actions.into_iter().map(|it| it.id));
    assert_eq!(actual, [expected, drains].concat(), "{node:?}");
}

fn verb_for(world: &World, node: &Node) -> Option<Verb> {
    let mut actions = decide(world).actions.into_iter();
    Some(actions.find(|it| it.node() == Some(&node.id))?.verb)
}

/// Returns the world in which a deployed machine is off and has this status.
fn with_machine_off(world: &World, index: usize, status: MachineStatus) -> Option<World> {
    let mut world = world.clone();
    let node = &mut world.observed.nodes[index];
    node.ready = Tri::False;
    let system_id = node.system_id.clone()?;

    let machine = machine_mut(&mut world, &system_id);
    machine.power = Power::Off;
    (std::mem::replace(&mut machine.status, status) == MachineStatus::Deployed).then_some(world)
}

fn check_first_boot(world: &World, index: usize, counts: &mut Counts) {
    let node = &world.observed.nodes[index];
    let Some(mut world) = with_machine_off(world, index, MachineStatus::Deployed) else {
        return;
    };
    let mut expected = verb_for(&world, node);
    if expected.is_none() && node.joined_ms.is_none() {
        expected = Some(Verb::PowerOn {
            node: node.id.clone(),
        });
        *counts.entry("can_boot").or_default() += 1;
    }

    let memory = decide(&world).memory;
    world.observed.nodes[index].facts.can_boot = Tri::True;
    assert_eq!(verb_for(&world, node), expected);
    assert_eq!(decide(&world).memory, memory);
}

/// A machine that has failed the caller's tests and must go leaves as a Deployed machine would.
fn check_failed_tests(world: &World, index: usize, counts: &mut Counts) {
    let mut world = world.clone();
    let node = &mut world.observed.nodes[index];
    (node.must_go, node.unready) = (Some("removed".into()), Some("failed tests".into()));
    let worlds = [MachineStatus::Deployed, MachineStatus::FailedTesting]
        .map(|it| with_machine_off(&world, index, it));
    let [Some(deployed), Some(mut failed)] = worlds else {
        return;
    };

    let without_fact = decide(&failed).actions;
    failed.observed.nodes[index].facts.failed_tests = true;
    let actions = decide(&failed).actions;
    assert_eq!(actions, decide(&deployed).actions);
    *counts.entry("failed_tests").or_default() += u32::from(actions != without_fact);
}

fn check_strict_pause(world: &World, counts: &mut Counts) {
    let mut world = world.clone();
    world.desired.clusters[0].paused = true;
    let mut expected = decide(&world).actions;
    if world.desired.clusters[0].delete_requested_ms.is_none() {
        let stopped = expected.extract_if(.., |it| !matches!(it.verb, Verb::CancelDrain { .. }));
        *counts.entry("strict_pause").or_default() += u32::from(stopped.count() > 0);
    }

    world.policy.strict_pause = true;
    assert_eq!(decide(&world).actions, expected);
}

/// Whichever free machine a plan has named is allocated first.
fn check_planned_machines(world: &World, counts: &mut Counts) {
    let allocated = |world: &World| {
        let mut actions = decide(world).actions.into_iter();
        let action = actions.find(|it| matches!(it.verb, Verb::Allocate { .. }))?;
        action.verb.system_id().map(str::to_owned)
    };
    let Some(default) = allocated(world) else {
        return;
    };

    for machine in &world.observed.machines {
        let id = &machine.system_id;
        let is_pending = world
            .observed
            .pending
            .iter()
            .any(|it| it.action.verb.system_id() == Some(id));
        let has_failed = world
            .memory
            .machines
            .get(id)
            .is_some_and(|it| !it.failures.is_empty());
        if machine.status == MachineStatus::Ready && !is_pending && !has_failed {
            let mut world = world.clone();
            machine_mut(&mut world, id).planned = Some(PlannedAllocation::new("c", "w", 0));
            assert_eq!(allocated(&world).as_ref(), Some(id));
            *counts.entry("planned").or_default() += u32::from(*id != default);
        }
    }
}

#[test]
fn callers_facts_hold_in_every_reachable_state() {
    const FAULTS: &[Fault] = &[Fault::Creation, Fault::Power, Fault::Return];
    let size = if is_exhaustive_run() { 3 } else { 1 };
    let scopes = [
        worker_rollout(size, EXPAND, 2).with_faults(1, FAULTS),
        worker_rollout(size + 1, CONTRACT, 1).with_request(UserRequest::Delete),
    ];

    let mut counts = Counts::new();
    for world in scopes.iter().flat_map(reachable_worlds) {
        let plain = decide(&world);
        check_strict_pause(&world, &mut counts);
        check_planned_machines(&world, &mut counts);
        for index in 0..world.observed.nodes.len() {
            check_first_boot(&world, index, &mut counts);
            check_failed_tests(&world, index, &mut counts);

            let mut world = world.clone();
            for bits in 1..1 << 6 {
                set_facts(&mut world.observed.nodes[index], bits);
                check_waits(&world, &world.observed.nodes[index], &plain, &mut counts);
            }
        }
    }

    println!("decisions that each fact changed: {counts:?}");
    assert_eq!(
        counts.values().filter(|it| **it > 0).count(),
        10,
        "{counts:?}"
    );
}
