//! Worker rules and suspended rollouts: single decisions.
use lifecycle_core::{
    ConditionCode, DrainState, Machine, MachineMemory, MachineStatus, Maintenance, NetSpec,
    NodeMemory, Pct, Repave, Rollout, RolloutMemory, State, Subnet, Verb, Verdict, Version, World,
};

use super::{cluster_world, first_action_ids, first_decision, start_rollout, verdict_and_rule};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_joined_node, add_unjoined_node, mark_not_ready, node_mut, remove_node_and_machine,
    set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut};

fn worker_world(n: u32, free: u32) -> World {
    cluster_world(0, n, free)
}

fn mark_unhealthy(w: &mut World, id: &str) {
    mark_not_ready(w, "c", id, 3000);
    w.memory.nodes.insert(
        format!("c/{id}"),
        literal!(NodeMemory {
            suspect_since_ms: Some(T0 - 3_000_000),
            power_cycle_ms: Some(T0 - 1_200_000),
            ..NodeMemory::default()
        }),
    );
}

#[test]
fn remediation_respects_max_unhealthy() {
    // Each case has the size, the unhealthy count and `max_unhealthy`. The limit rounds down, but is at least 1.
    for (n, bad, limit, drained) in [
        (10, 1, Pct::Percent(1), true),
        (10, 2, Pct::Percent(19), false),
        (10, 2, Pct::Percent(20), true),
        (10, 3, Pct::Count(2), false),
        (10, 3, Pct::Count(3), true),
        (2, 1, Pct::Percent(40), true),
        (2, 2, Pct::Percent(40), false),
        (2, 1, Pct::Count(0), true),
    ] {
        let mut w = worker_world(n, 0);
        pool_mut(&mut w, "c", "w").max_unhealthy = limit;
        for k in 1..=bad {
            mark_unhealthy(&mut w, &format!("w-{k}"));
        }
        let expected: &[&str] = if drained { &["c/w/w-1/drain"] } else { &[] };
        assert_eq!(first_action_ids(&w), expected, "{bad} of {n}, {limit:?}");
        let exhausted = first_decision(&w).status.clusters["c"].has(ConditionCode::CannotRemediate);
        assert_eq!(exhausted, !drained, "{bad} of {n}, {limit:?}");
        // Both a pause and the policy can stop remediation.
        w.desired.clusters[0].paused = true;
        assert_eq!(first_action_ids(&w), [""; 0]);
    }
}

#[test]
fn repair_steps_precede_replacement() {
    use lifecycle_core::Power::{Error, Off, On, Unknown};
    let step = |power, s: i64, on: Option<i64>, cycle: Option<i64>| {
        let mut w = worker_world(4, 0);
        mark_not_ready(&mut w, "c", "w-1", s);
        machine_mut(&mut w, "c-w-1").power = power;
        let ago = |s: Option<i64>| s.map(|s| T0 - s * 1000);
        let mem = literal!(NodeMemory {
            suspect_since_ms: Some(T0 - s * 1000),
            power_on_ms: ago(on),
            power_cycle_ms: ago(cycle),
        });
        w.memory.nodes.insert("c/w-1".into(), mem);
        first_action_ids(&w)
            .first()
            .map_or(String::new(), |a| a.rsplit('/').next().unwrap().to_owned())
    };
    for (power, s, on, cycle, expected) in [
        (Off, 0, None, None, "power_on"),
        (Off, 599, Some(599), None, ""),
        // The repair step has ended and the next is an hour away, so the node counts as unhealthy.
        (Off, 600, Some(600), None, "drain"),
        (Off, 3599, Some(3599), None, "drain"),
        (Off, 3600, Some(3600), None, "power_on"),
        (On, 299, None, None, ""),
        (On, 300, None, None, "power_cycle"),
        (On, 899, None, Some(599), ""),
        (On, 900, None, Some(600), "drain"),
        (On, 3899, None, Some(3599), "drain"),
        (On, 3900, None, Some(3600), "power_cycle"),
        // The machine is powered on first, and power-cycled after that step times out.
        (On, 599, Some(599), None, ""),
        (On, 600, Some(600), None, "power_cycle"),
        // A machine with an unreachable BMC gets the time of one repair step instead.
        (Unknown, 899, None, None, ""),
        (Unknown, 900, None, None, "drain"),
        (Error, 900, None, None, "drain"),
    ] {
        assert_eq!(
            step(power, s, on, cycle),
            expected,
            "{power:?} {s} {on:?} {cycle:?}"
        );
    }
}

#[test]
fn repair_skips_ineligible_nodes() {
    type WorldChange = fn(&mut World);
    let rows: [(&str, WorldChange); 6] = [
        ("locked in MAAS", |w| machine_mut(w, "c-w-1").locked = true),
        ("locked", |w| {
            node_mut(w, "c", "w-1").maintenance = Maintenance::Locked;
        }),
        ("cordoned", |w| {
            node_mut(w, "c", "w-1").maintenance = Maintenance::Cordoned;
        }),
        ("rescue", |w| {
            machine_mut(w, "c-w-1").status = MachineStatus::RescueMode;
        }),
        ("testing", |w| {
            machine_mut(w, "c-w-1").status = MachineStatus::Testing;
        }),
        ("remediation disabled", |w| w.policy.remediation = false),
    ];
    for (name, change) in rows {
        for power in [lifecycle_core::Power::On, lifecycle_core::Power::Off] {
            let mut w = worker_world(4, 1);
            mark_not_ready(&mut w, "c", "w-1", 3000);
            machine_mut(&mut w, "c-w-1").power = power;
            change(&mut w);
            assert_eq!(first_action_ids(&w), [""; 0], "{name}");
        }
    }
}

#[test]
fn scale_down_removes_unfinished_nodes_first() {
    // The size is three. Four nodes exist, and a fifth is being created.
    let mut w = worker_world(4, 1);
    add_unjoined_node(&mut w, "c", "w", "w-5", "f1", MachineStatus::Deploying);
    node_mut(&mut w, "c", "w-5").revision = Some("r1".into());
    pool_mut(&mut w, "c", "w").size = 3;
    let all = first_action_ids(&w);
    assert_eq!(all[0], "c/w/w-5/release", "{all:?}");
    // Availability must not drop below the size. One of two nodes is NotReady, so the Ready node stays.
    let mut w = worker_world(2, 0);
    pool_mut(&mut w, "c", "w").size = 1;
    mark_not_ready(&mut w, "c", "w-2", 10);
    assert_eq!(first_action_ids(&w), ["c/w/w-2/drain"]);
}

#[test]
fn surge_node_is_not_surplus_during_scale_down() {
    // The size is three, with four outdated nodes. Expand First allows the extra node as its surge.
    let mut w = worker_world(4, 1);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").size = 3;
    assert_eq!(first_action_ids(&w), ["c/w/w-1/drain"]);
}

#[test]
fn refill_revision_depends_on_control_plane_progress() {
    let revision = |w: &World| {
        let mut w = w.clone();
        let d = first_decision(&w);
        let node = d.actions.iter().find_map(|a| match &a.verb {
            Verb::Allocate {
                node, system_id, ..
            } => Some((node.clone(), system_id.clone())),
            _ => None,
        });
        let (node, system_id) = node.expect("a node is created");
        let m = machine_mut(&mut w, &system_id);
        m.status = MachineStatus::Allocated;
        m.owner = Some(lifecycle_core::Owner {
            cluster: "c".into(),
            pool: Some("w".into()),
            node: Some(node.clone()),
        });
        let mut n = lifecycle_core::Node::new("c", "w", &node);
        (n.system_id, n.created_ms, n.object) = (Some(system_id), T0, false);
        w.observed.nodes.push(n);
        w.memory = d.memory;
        first_decision(&w)
            .actions
            .iter()
            .find_map(|a| match &a.verb {
                Verb::Deploy { revision, .. } => Some(revision.clone()),
                _ => None,
            })
    };
    // With an up-to-date control plane, the refill uses the pool's target revision.
    let mut w = cluster_world(3, 3, 1);
    start_rollout(&mut w, "w", EXPAND);
    remove_node_and_machine(&mut w, "c", "w-1");
    assert_eq!(revision(&w).as_deref(), Some("r2"));
    // Otherwise, the refill uses the pool's majority revision.
    let mut w = cluster_world(3, 3, 1);
    start_rollout(&mut w, "w", EXPAND);
    start_rollout(&mut w, "cp", EXPAND);
    mark_not_ready(&mut w, "c", "cp-2", 10);
    remove_node_and_machine(&mut w, "c", "w-1");
    assert_eq!(revision(&w).as_deref(), Some("r1"));
}

#[test]
fn repave_stops_under_each_blocking_condition() {
    type WorldChange = fn(&mut World);
    let rows: [(&str, WorldChange, ConditionCode); 3] = [
        (
            "paused",
            |w| w.desired.clusters[0].paused = true,
            ConditionCode::Paused,
        ),
        (
            "pending",
            |w| {
                w.desired.clusters[0].repave = Repave::Pending;
                pool_mut(w, "c", "w").approved_revision = Some("r1".into());
            },
            ConditionCode::RepavePendingApproval,
        ),
        (
            "no spare",
            |w| w.observed.machines.retain(|m| m.owner.is_some()),
            ConditionCode::CapacityShort,
        ),
    ];
    for (name, change, condition) in rows {
        let mut w = worker_world(3, 1);
        start_rollout(&mut w, "w", EXPAND);
        change(&mut w);
        assert_eq!(first_action_ids(&w), [""; 0], "{name}");
        let d = first_decision(&w);
        assert!(d.status.clusters["c"].has(condition), "{name}");
        assert_eq!(d.next_wakeup_ms, None, "{name}");
    }
    // A pool that skips updates counts as up to date.
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").skip_update = true;
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert_eq!(
        first_decision(&w).status.clusters["c"].state,
        State::Running
    );
}

#[test]
fn pause_cancels_drains_and_blocks_deployments() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    add_unjoined_node(&mut w, "c", "w", "w-4", "f1", MachineStatus::Allocated);
    node_mut(&mut w, "c", "w-4").created_ms = T0 - 1000;
    w.desired.clusters[0].paused = true;
    assert_eq!(first_action_ids(&w), ["c/w/w-1/cancel_drain"]);
    w.desired.clusters[0].paused = false;
    assert_eq!(first_action_ids(&w), ["c/w/w-1/release", "c/w/w-4/deploy"]);
}

#[test]
fn removing_a_zone_makes_its_nodes_outdated() {
    let mut w = crate::common::world_with_spares(2);
    let spec = lifecycle_core::PoolSpec::worker("w", 3).azs(["z1", "z2"]);
    crate::common::add_running_cluster(&mut w, lifecycle_core::ClusterSpec::new("c").worker(spec));
    pool_mut(&mut w, "c", "w").azs = vec!["z1".into()];
    assert_eq!(first_action_ids(&w), ["c/w/w-4/allocate"]);
    let s = super::run_to_completion(w, &[]);
    assert_eq!(s.tokens, "+w-4 w-4✓ -w-2 w-2✗");
}

#[test]
fn contract_first_needs_a_machine_for_the_replacement_now() {
    type WorldChange = fn(&mut World);
    let rows: [(&str, WorldChange, bool); 8] = [
        ("its own", |_| {}, true),
        ("too small", |w| pool_mut(w, "c", "w").min_cpu = 17, false),
        (
            "too little memory",
            |w| pool_mut(w, "c", "w").min_mem_mib = 65_537,
            false,
        ),
        (
            "too little disk",
            |w| pool_mut(w, "c", "w").min_disk_gb = 501,
            false,
        ),
        (
            "another pool",
            |w| pool_mut(w, "c", "w").resource_pool = "other".into(),
            false,
        ),
        (
            "a tag",
            |w| pool_mut(w, "c", "w").tags = vec!["gpu".into()],
            false,
        ),
        (
            "locked",
            |w| w.observed.machines.iter_mut().for_each(|m| m.locked = true),
            false,
        ),
        (
            "quarantined",
            |w| {
                for k in 1..=3 {
                    let until = literal!(MachineMemory {
                        failures: vec![T0 - 1000],
                        quarantined_until_ms: Some(T0 + 1),
                        ..MachineMemory::default()
                    });
                    w.memory.machines.insert(format!("c-w-{k}"), until);
                }
            },
            false,
        ),
    ];
    for (name, change, drained) in rows {
        let mut w = worker_world(3, 0);
        start_rollout(&mut w, "w", CONTRACT);
        change(&mut w);
        let expected: &[&str] = if drained { &["c/w/w-1/drain"] } else { &[] };
        assert_eq!(first_action_ids(&w), expected, "{name}");
        // A free machine that meets the constraints is enough.
        let p = pool_mut(&mut w, "c", "w").clone();
        let mut m = Machine::ready("big", "z1", 64, 262_144, 4000);
        m.resource_pool = p.resource_pool;
        m.tags = p.tags;
        w.observed.machines.push(m);
        let locked = name == "locked";
        assert_eq!(
            first_action_ids(&w).is_empty(),
            locked,
            "{name}, a free machine"
        );
    }
}

#[test]
fn surge_needs_a_spare_address() {
    let with = |strategy, free_ips| {
        let mut w = worker_world(3, 2);
        start_rollout(&mut w, "w", strategy);
        w.desired.clusters[0].network = literal!(NetSpec {
            subnet: Some("s".into()),
            ..NetSpec::default()
        });
        let s: Subnet = serde_json::from_value(
            serde_json::json!({"id": "s", "cidr": "10.0.0.0/24", "free_ips": free_ips}),
        )
        .unwrap();
        w.observed.subnets = vec![s];
        w
    };
    assert_eq!(first_action_ids(&with(EXPAND, 1)), ["c/w/w-4/allocate"]);
    let w = with(EXPAND, 0);
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert_eq!(
        verdict_and_rule(&first_decision(&w), "c/w"),
        Some((Verdict::Blocked, "E_IP_SHORT".into()))
    );
    // Contract First reuses the address of the node's own machine.
    assert_eq!(first_action_ids(&with(CONTRACT, 0)), ["c/w/w-1/drain"]);
}

#[test]
fn quarantine_doubles_from_half_an_hour_to_a_day() {
    for (before, s) in [
        (0, 1800),
        (1, 3600),
        (2, 7200),
        (3, 14_400),
        (4, 28_800),
        (5, 57_600),
        (6, 86_400),
        (7, 86_400),
    ] {
        let mut w = worker_world(2, 1);
        pool_mut(&mut w, "c", "w").size = 3;
        add_unjoined_node(
            &mut w,
            "c",
            "w",
            "w-3",
            "f1",
            MachineStatus::FailedDeployment,
        );
        node_mut(&mut w, "c", "w-3").revision = Some("r1".into());
        let failures = (0..before).map(|i| T0 - 80_000_000 + i * 1000).collect();
        w.memory.machines.insert(
            "f1".into(),
            literal!(MachineMemory {
                failures,
                ..MachineMemory::default()
            }),
        );
        let mem = first_decision(&w).memory.machines["f1"].clone();
        assert_eq!(
            mem.quarantined_until_ms,
            Some(T0 + s * 1000),
            "{before} before"
        );
        assert_eq!(mem.failures.len(), (before as usize + 1).min(8));
    }
    // Failures expire after a day.
    for (ms, s) in [(86_400_001, 1800), (86_399_999, 3600)] {
        let mut w = worker_world(2, 1);
        pool_mut(&mut w, "c", "w").size = 3;
        add_unjoined_node(
            &mut w,
            "c",
            "w",
            "w-3",
            "f1",
            MachineStatus::FailedDeployment,
        );
        w.memory.machines.insert(
            "f1".into(),
            literal!(MachineMemory {
                failures: vec![T0 - ms],
                ..MachineMemory::default()
            }),
        );
        let until = first_decision(&w).memory.machines["f1"].quarantined_until_ms;
        assert_eq!(until, Some(T0 + s * 1000), "{ms} ms ago");
    }
    // A machine is not allocated until its quarantine ends.
    for (until, taken) in [(T0 + 1, false), (T0, true)] {
        let mut w = worker_world(2, 1);
        pool_mut(&mut w, "c", "w").size = 3;
        let mem = literal!(MachineMemory {
            failures: vec![T0 - 1000],
            quarantined_until_ms: Some(until),
            ..MachineMemory::default()
        });
        w.memory.machines.insert("f1".into(), mem);
        let expected: &[&str] = if taken { &["c/w/w-3/allocate"] } else { &[] };
        assert_eq!(first_action_ids(&w), expected);
        assert!(first_decision(&w).next_wakeup_ms.is_some());
    }
}

#[test]
fn third_machine_failure_is_reported_before_release() {
    for (before, told) in [(1, false), (2, true)] {
        let mut w = worker_world(2, 1);
        pool_mut(&mut w, "c", "w").size = 3;
        add_unjoined_node(
            &mut w,
            "c",
            "w",
            "w-3",
            "f1",
            MachineStatus::FailedDeployment,
        );
        let failures = (0..before).map(|i| T0 - 7_200_000 + i).collect();
        w.memory.machines.insert(
            "f1".into(),
            literal!(MachineMemory {
                failures,
                ..MachineMemory::default()
            }),
        );
        let suggests =
            |v: &Verb| matches!(v, Verb::Notify { code, .. } if code == "SuggestMarkBroken");
        assert_eq!(
            first_decision(&w).actions.iter().any(|a| suggests(&a.verb)),
            told
        );
    }
}

#[test]
fn release_quarantines_unhealthy_but_not_outdated_machines() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    let d = first_decision(&w);
    assert!(d.actions.iter().any(|a| a.id == "c/w/w-1/release"));
    assert!(
        d.memory
            .machines
            .get("c-w-1")
            .is_none_or(|m| m.quarantined_until_ms.is_none())
    );
    let mut w = worker_world(3, 1);
    mark_unhealthy(&mut w, "w-1");
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    let d = first_decision(&w);
    assert!(d.actions.iter().any(|a| a.id == "c/w/w-1/release"));
    assert_eq!(
        d.memory.machines["c-w-1"].quarantined_until_ms,
        Some(T0 + 1_800_000)
    );
}

/// A five-node pool whose rollout to r2 was suspended a minute ago.
fn suspended_world() -> World {
    let mut w = worker_world(5, 3);
    start_rollout(&mut w, "w", EXPAND);
    w.memory.pools.entry("c/w".into()).or_default().rollout = Some(literal!(RolloutMemory {
        revision: "r2".into(),
        started_ms: T0 - 1_000_000,
        last_progress_ms: T0 - 1_000_000,
        failures: 2,
        failed_ms: Some(T0 - 60_000),
        frozen_ms: Some(T0 - 60_000),
        ..RolloutMemory::default()
    }));
    w
}

#[test]
fn suspended_pool_shrinks_repairs_and_refills_but_does_not_repave() {
    assert_eq!(first_action_ids(&suspended_world()), [""; 0]);
    let d = first_decision(&suspended_world());
    assert!(d.status.clusters["c"].has(ConditionCode::Frozen));
    assert_eq!(d.next_wakeup_ms, None);
    let mut w = suspended_world();
    remove_node_and_machine(&mut w, "c", "w-1");
    assert_eq!(first_action_ids(&w), ["c/w/w-6/allocate"], "refill");
    let mut w = suspended_world();
    mark_unhealthy(&mut w, "w-1");
    assert_eq!(first_action_ids(&w), ["c/w/w-1/drain"], "remediation");
    let mut w = suspended_world();
    pool_mut(&mut w, "c", "w").size = 3;
    assert_eq!(
        first_action_ids(&w),
        [""; 0],
        "I-A4: no healthy old node goes"
    );
    for id in ["w-4", "w-5"] {
        node_mut(&mut w, "c", id).revision = Some("r2".into());
        node_mut(&mut w, "c", id).joined_ms = Some(T0 - 900_000);
    }
    assert_eq!(first_action_ids(&w), ["c/w/w-4/drain"], "scaling down");
    // A new revision ends the suspension.
    let mut w = suspended_world();
    pool_mut(&mut w, "c", "w").revision = "r3".into();
    assert_eq!(first_action_ids(&w), ["c/w/w-6/allocate"]);
    assert_eq!(
        first_decision(&w).status.clusters["c"].pools["w"].rollout,
        Rollout::Progressing
    );
}

#[test]
fn only_consecutive_failures_suspend_a_rollout() {
    let failing = |failures, success: bool| {
        let mut w = worker_world(5, 2);
        start_rollout(&mut w, "w", EXPAND);
        let rollout = literal!(RolloutMemory {
            revision: "r2".into(),
            started_ms: T0 - 3_000_000,
            last_progress_ms: T0 - 3_000_000,
            failures,
            failed_machines: if failures > 0 {
                vec!["f2".into()]
            } else {
                vec![]
            },
            failed_ms: (failures > 0).then_some(T0 - 1_500_000),
            ..RolloutMemory::default()
        });
        w.memory.pools.entry("c/w".into()).or_default().rollout = Some(rollout);
        if success {
            let mut m = w.observed.machines[0].clone();
            m.system_id = "s".into();
            w.observed.machines.push(m);
            add_joined_node(&mut w, "c", "w", "w-7", "s");
        }
        add_unjoined_node(
            &mut w,
            "c",
            "w",
            "w-6",
            "f1",
            MachineStatus::FailedDeployment,
        );
        matches!(
            first_decision(&w).status.clusters["c"].pools["w"].rollout,
            Rollout::Frozen(_)
        )
    };
    assert!(!failing(0, false));
    assert!(failing(1, false));
    assert!(!failing(1, true), "one at the target has joined since");
}

#[test]
fn versions_of_workers_follow_the_control_plane() {
    let world = |cp: u32, from: u32, to: u32| {
        let mut w = cluster_world(1, 2, 2);
        pool_mut(&mut w, "c", "cp").k8s_version = Some(Version::new(1, cp, 0));
        start_rollout(&mut w, "w", EXPAND);
        pool_mut(&mut w, "c", "w").k8s_version = Some(Version::new(1, to, 0));
        for n in &mut w.observed.nodes {
            let minor = if n.pool == "cp" { cp } else { from };
            n.k8s_version = Some(Version::new(1, minor, 0));
        }
        w
    };
    assert_eq!(first_action_ids(&world(33, 32, 33)), ["c/w/w-3/allocate"]);
    assert_eq!(
        first_action_ids(&world(33, 31, 30)),
        ["c/w/w-3/allocate"],
        "back within the skew"
    );
    assert_eq!(
        first_action_ids(&world(33, 33, 34)),
        [""; 0],
        "never above the control plane"
    );
    // The workers wait while the control-plane node has the previous minor version.
    let mut w = world(34, 33, 34);
    node_mut(&mut w, "c", "cp-1").k8s_version = Some(Version::new(1, 33, 0));
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn failing_revision_is_retried_without_suspension_during_provisioning() {
    let mut w = worker_world(3, 2);
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    pool_mut(&mut w, "c", "w").size = 4;
    w.memory.pools.entry("c/w".into()).or_default().rollout = Some(literal!(RolloutMemory {
        revision: "r1".into(),
        failures: 2,
        failed_ms: Some(T0 - 1000),
        started_ms: T0 - 1_000_000,
        last_progress_ms: T0 - 1000,
        ..RolloutMemory::default()
    }));
    for n in &mut w.observed.nodes {
        n.joined_ms = Some(T0 - 2_000_000);
    }
    let d = first_decision(&w);
    assert_eq!(d.status.clusters["c"].state, State::Provisioning);
    assert!(!d.status.clusters["c"].has(ConditionCode::Frozen));
    assert_eq!(
        d.next_wakeup_ms,
        Some(T0 + 299_000),
        "5 minutes after the failure"
    );
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = Some(T0 - 5);
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::Frozen));
}

#[test]
fn node_removal_counts_as_progress() {
    // 3 × (30 + 1800 + 300 + 180 + 600 + 30 + 180) s pass without progress.
    for (gone, stands) in [(false, true), (true, false)] {
        let mut w = worker_world(3, 2);
        start_rollout(&mut w, "w", CONTRACT);
        set_drain_state(&mut w, "c", "w-1", DrainState::Running);
        w.memory.pools.entry("c/w".into()).or_default().rollout = Some(literal!(RolloutMemory {
            revision: "r2".into(),
            started_ms: T0 - 9_360_000,
            last_progress_ms: T0 - 9_360_000,
            ..RolloutMemory::default()
        }));
        if gone {
            mark_not_ready(&mut w, "c", "w-2", 10);
            w.observed.machines.retain(|m| m.system_id != "c-w-2");
        }
        let frozen = first_decision(&w).status.clusters["c"].has(ConditionCode::Frozen);
        assert_eq!(frozen, stands);
    }
}

#[test]
fn each_free_machine_allows_one_drain() {
    // The nodes' own machines are now too small, and `large` matching machines are free.
    for (large, drained) in [(0, 0), (1, 1), (2, 2), (3, 2)] {
        let mut w = worker_world(4, 0);
        start_rollout(&mut w, "w", CONTRACT);
        let p = pool_mut(&mut w, "c", "w");
        (p.max_parallel, p.min_cpu) = (2, 32);
        for k in 0..large {
            let m = Machine::ready(format!("large-{k}"), "z1", 64, 262_144, 4000);
            w.observed.machines.push(m);
        }
        assert_eq!(first_action_ids(&w).len(), drained, "{large} large ones");
    }
}

#[test]
fn address_of_a_planned_node_counts_as_used() {
    for (free_ips, more) in [(1, 0), (2, 1)] {
        let mut w = worker_world(2, 3);
        pool_mut(&mut w, "c", "w").size = 4;
        w.desired.clusters[0].network.subnet = Some("s".into());
        let s = serde_json::json!({"id": "s", "cidr": "10.0.0.0/24", "free_ips": free_ips});
        w.observed.subnets = vec![serde_json::from_value::<Subnet>(s).unwrap()];
        let all = first_decision(&w).actions;
        let first = all.into_iter().find(|a| a.id == "c/w/w-3/allocate");
        w.observed.pending = vec![lifecycle_core::PendingAction::new(
            first.unwrap(),
            T0 - 1000,
        )];
        assert_eq!(first_action_ids(&w).len(), more, "{free_ips} addresses");
    }
}

#[test]
fn drain_limit_applies_to_all_drain_reasons() {
    // w-2 is draining and has just become NotReady. Neither remediation nor fallback starts a second drain.
    let mut w = worker_world(5, 0);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-2", DrainState::Running);
    mark_not_ready(&mut w, "c", "w-2", 10);
    mark_unhealthy(&mut w, "w-1");
    assert_eq!(first_action_ids(&w), [""; 0]);
    let mut w = worker_world(4, 0);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").on_no_spare = lifecycle_core::OnNoSpare::FallbackContract;
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    for id in ["w-1", "w-2"] {
        mark_not_ready(&mut w, "c", id, 10);
    }
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn node_with_a_pending_action_is_skipped() {
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    let verb = Verb::ApplyInPlace {
        node: "w-1".into(),
        inplace_revision: "i".into(),
    };
    w.observed.pending = vec![lifecycle_core::PendingAction::new(
        lifecycle_core::Action::new("c", "w", "w-1", verb),
        T0 - 1000,
    )];
    assert_eq!(first_action_ids(&w), ["c/w/w-2/drain"]);
}

#[test]
fn scale_down_lowers_the_reached_size() {
    let mut w = worker_world(5, 0);
    let reached = |w: &World| first_decision(w).memory.pools["c/w"].reached;
    assert_eq!(reached(&w), Some(5));
    w.memory = first_decision(&w).memory;
    pool_mut(&mut w, "c", "w").size = 3;
    assert_eq!(reached(&w), Some(3));
    w.memory = first_decision(&w).memory;
    pool_mut(&mut w, "c", "w").size = 7;
    assert_eq!(reached(&w), Some(3));
}
