//! Facts that only the caller knows: why a node must be replaced or kept, why it is not Ready, and why a machine is
//! excluded.
use lifecycle_core::{
    ClusterSpec, Decision, Exclusion, Machine, PoolSpec, PreviewOptions, Tri, Verb, Verdict, World,
    decide, preview,
};

use super::{start_rollout, worker_world};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{add_joined_node, node_mut};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut};

const HOUR_MS: i64 = 3_600_000;

/// Returns the decision's action IDs, except for records.
fn action_ids(decision: &Decision) -> Vec<&str> {
    let all = decision.actions.iter();
    let done = all.filter(|a| !matches!(a.verb, Verb::Record { .. }));
    done.map(|a| a.id.as_str()).collect()
}

/// Returns the verdict and text of each explanation for a subject.
fn explanation_for<'d>(decision: &'d Decision, subject: &str) -> Vec<(Verdict, &'d str)> {
    let all = decision.explain.iter().filter(|e| e.subject == subject);
    all.map(|e| (e.verdict, e.message.as_str())).collect()
}

/// Returns the same world, observed again an hour later, with the decision's memory.
fn an_hour_later(world: &World, decision: &Decision) -> World {
    let mut later = world.clone();
    later.now_ms += HOUR_MS;
    later.observed.as_of_ms = later.now_ms;
    later.memory = decision.memory.clone();
    later
}

#[test]
fn node_marked_for_replacement_is_replaced_at_any_revision() {
    let mut w = worker_world(3, 1);
    node_mut(&mut w, "c", "w-2").must_go = Some("its disk fails".into());
    // `skip_update` applies only to revision changes.
    pool_mut(&mut w, "c", "w").skip_update = true;
    let first = decide(&w);
    assert_eq!(action_ids(&first), ["c/w/w-4/allocate"]);
    let created =
        "1 of 3 workers are due for replacement; creating w-4 on f1 (z1) before removing one";
    assert_eq!(explanation_for(&first, "c/w"), [(Verdict::Did, created)]);
    let waits = "w-2 is queued for replacement: its disk fails";
    assert_eq!(
        explanation_for(&first, "c/w/w-2"),
        [(Verdict::Waiting, waits)]
    );

    let plan = preview(&w, None, &PreviewOptions::default());
    assert!(plan.feasible, "{plan}");
    assert_eq!(plan.min_available["c/w"], 3);
    let drains = plan.steps.iter().flat_map(|step| &step.why);
    let drains = drains.filter(|why| why.message.starts_with("taking"));
    let drains: Vec<&str> = drains.map(|why| why.message.as_str()).collect();
    assert_eq!(drains, ["taking w-2 out of service: its disk fails"]);
}

#[test]
fn protected_node_stays_while_others_are_removed() {
    let mut w = worker_world(2, 1);
    start_rollout(&mut w, "w", EXPAND);
    let kept = "kept until its backup has ended";
    node_mut(&mut w, "c", "w-1").must_stay = Some(kept.into());
    let plan = preview(&w, None, &PreviewOptions::default());
    let actions = plan.steps.iter().flat_map(|step| &step.actions);
    let drains = actions.filter(|a| matches!(a.verb, Verb::Drain { .. }));
    let drains: Vec<&str> = drains.map(|a| a.id.as_str()).collect();
    assert_eq!(drains, ["c/w/w-2/drain"], "{plan}");
    let text = format!("cannot replace outdated node w-1: it is {kept}");
    let first = decide(&w);
    assert_eq!(
        explanation_for(&first, "c/w/w-1"),
        [(Verdict::Blocked, text.as_str())]
    );
}

#[test]
fn node_with_caller_managed_health_is_not_restarted_or_discarded() {
    for why in [None, Some("port 443 does not answer".to_owned())] {
        let mut w = worker_world(3, 1);
        let node = node_mut(&mut w, "c", "w-1");
        (node.ready, node.ready_since_ms) = (Tri::False, Some(T0 - HOUR_MS));
        node.unready.clone_from(&why);
        let d = decide(&w);
        let Some(why) = why else {
            assert_eq!(action_ids(&d), ["c/w/w-1/power_cycle"]);
            continue;
        };
        let text = format!("w-1 is not ready: {why}");
        assert_eq!(
            explanation_for(&d, "c/w/w-1"),
            [(Verdict::Waiting, text.as_str())]
        );
        let mut later = w;
        let mut d = d;
        for _ in 0..24 {
            assert_eq!(action_ids(&d), [""; 0]);
            assert!(d.next_wakeup_ms.is_some());
            later = an_hour_later(&later, &d);
            d = decide(&later);
        }
        // Once the node is Ready, its earlier state does not count against it.
        let now = later.now_ms;
        let node = node_mut(&mut later, "c", "w-1");
        (node.ready, node.ready_since_ms) = (Tri::True, Some(now));
        let d = decide(&later);
        assert_eq!((action_ids(&d), d.memory.nodes.len()), (vec![], 0));
    }
}

#[test]
fn new_node_is_discarded_when_the_caller_reports_failure() {
    let mut w = worker_world(2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    add_joined_node(&mut w, "c", "w", "w-3", "f1");
    let node = node_mut(&mut w, "c", "w-3");
    (node.joined_ms, node.ready, node.created_ms) = (None, Tri::False, T0 - 10 * HOUR_MS);
    node.unready = Some("port 443 does not answer".into());
    let waits = decide(&w);
    assert_eq!(action_ids(&waits), [""; 0], "{waits}");
    let text = "f1 is deployed; w-3 is not ready: port 443 does not answer";
    assert_eq!(
        explanation_for(&waits, "c/w/w-3"),
        [(Verdict::Waiting, text)]
    );

    node_mut(&mut w, "c", "w-3").failed = Some("port 443 never answered".into());
    let d = decide(&w);
    assert_eq!(action_ids(&d), ["c/w/w-3/release"]);
    let text = "releasing f1: w-3 has failed: port 443 never answered";
    assert_eq!(explanation_for(&d, "c/w/w-3"), [(Verdict::Did, text)]);
    assert_eq!(d.memory.machines["f1"].failures, [T0]);
}

#[test]
fn machine_exclusion_is_remembered() {
    let mut w = worker_world(2, 1);
    w.desired.clusters[0].workers[0].size = 3;
    let until_ms = T0 + 5 * HOUR_MS;
    machine_mut(&mut w, "f1").excluded =
        Some(Exclusion::new("an operator has removed it", until_ms));
    let mut d = decide(&w);
    for _ in 0..5 {
        assert_eq!(action_ids(&d), [""; 0]);
        let (_, text) = explanation_for(&d, "c/w")[0];
        let why = "1 machine is excluded (an operator has removed it)";
        assert!(text.contains(why) && !text.contains("quarantine"), "{text}");
        assert_eq!(d.next_wakeup_ms, Some(until_ms));
        // MAAS clears a machine's workload annotations when the machine is released.
        machine_mut(&mut w, "f1").excluded = None;
        w = an_hour_later(&w, &d);
        d = decide(&w);
    }
    assert_eq!(action_ids(&d), ["c/w/w-3/allocate"]);
    assert_eq!(d.memory.machines.len(), 0);
}

#[test]
fn a_reserved_machine_serves_only_the_pools_that_it_is_reserved_for() {
    let mut w = worker_world(1, 0);
    let other = PoolSpec::worker("x", 1);
    add_running_cluster(&mut w, ClusterSpec::new("d").worker(other));
    for (id, reservation) in [("a", None), ("b", Some("w of c"))] {
        let mut machine = Machine::ready(id, "z1", 16, 65_536, 500);
        machine.reservation = reservation.map(str::to_owned);
        w.observed.machines.push(machine);
    }
    pool_mut(&mut w, "c", "w").reservation = Some("w of c".into());
    (
        pool_mut(&mut w, "c", "w").size,
        pool_mut(&mut w, "d", "x").size,
    ) = (3, 3);
    let d = decide(&w);
    let taken = d.actions.iter();
    let taken = taken.filter_map(|a| Some((a.cluster()?, a.verb.system_id()?)));
    let mut taken: Vec<_> = taken.collect();
    taken.sort_unstable();
    assert_eq!(taken, [("c", "b"), ("d", "a")]);

    // Each pool explains why it cannot use the other pool's machine.
    for (taken, subject, why) in [
        ("b", "c/w", "1 not reserved for w of c"),
        ("a", "d/x", "1 with a different reservation"),
    ] {
        let mut w = w.clone();
        w.observed.machines.retain(|m| m.system_id != taken);
        let d = decide(&w);
        let (_, text) = explanation_for(&d, subject)[0];
        assert!(text.contains(why), "{text}");
    }
}

#[test]
fn preview_assumes_that_claims_and_hooks_end() {
    let mut w = worker_world(2, 1);
    start_rollout(&mut w, "w", EXPAND);
    let expected = preview(&w, None, &PreviewOptions::default());

    let node = node_mut(&mut w, "c", "w-1");
    node.out_of_service = Some("being restarted".into());
    (node.facts.claimed, node.facts.changing) = (true, true);
    (node.facts.hook_running, node.facts.hook_due) = (true, true);
    node.facts.has_workloads = true;
    assert_eq!(preview(&w, None, &PreviewOptions::default()), expected);
}

#[test]
fn resumed_cluster_opens_no_circuit_breaker_for_nodes_that_cannot_boot() {
    for (can_boot, resumed_ms, is_open) in [
        (Tri::False, Some(T0 - HOUR_MS), false),
        (Tri::False, None, true),
        (Tri::Unknown, Some(T0 - HOUR_MS), true),
    ] {
        let mut w = worker_world(3, 0);
        w.desired.clusters[0].resumed_ms = resumed_ms;
        for node in &mut w.observed.nodes {
            (node.ready, node.facts.can_boot) = (Tri::False, can_boot);
        }
        let decision = decide(&w);
        assert_eq!(
            decision.explain.iter().any(|it| it.rule == "3.5.2b"),
            is_open,
            "{decision}"
        );
    }
}

#[test]
fn update_with_a_scale_down_keeps_the_last_working_node() {
    for strategy in [EXPAND, CONTRACT] {
        for is_absent in [false, true] {
            let mut world = worker_world(2, 1);
            start_rollout(&mut world, "w", strategy);
            pool_mut(&mut world, "c", "w").size = 1;
            node_mut(&mut world, "c", "w-1").out_of_service =
                is_absent.then(|| "being restarted".into());

            let decision = decide(&world);
            let drains = decision
                .actions
                .iter()
                .any(|action| matches!(action.verb, Verb::Drain { .. }));
            assert_eq!(drains, !is_absent, "{decision}");
        }
    }
}
