//! Pool limits and worker rules: cases that no other test covers.
use lifecycle_core::{
    ClusterSpec, ConditionCode, DrainState, Etcd, Machine, MachineStatus, Maintenance, NodeMemory,
    OnDrainDeadline, OnNoSpare, Pct, PoolSpec, RolloutMemory, Strategy, Subnet, Tri, Verdict,
    Version, World,
};

use super::{cluster_world, first_action_ids, first_decision, start_rollout, verdict_and_rule};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_joined_node, add_unjoined_node, mark_not_ready, node_mut, remove_node_and_machine,
    set_drain_state,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

fn worker_world(n: u32, free: u32) -> World {
    cluster_world(0, n, free)
}

fn mark_unhealthy(w: &mut World, id: &str) {
    mark_not_ready(w, "c", id, 3000);
    let memory = literal!(NodeMemory {
        suspect_since_ms: Some(T0 - 3_000_000),
        power_cycle_ms: Some(T0 - 1_200_000),
        ..NodeMemory::default()
    });
    w.memory.nodes.insert(format!("c/{id}"), memory);
}

fn set_node_revision(w: &mut World, id: &str, revision: &str) {
    node_mut(w, "c", id).revision = Some(revision.into());
}

/// A rollout to r2 that was suspended a minute ago.
fn suspended_rollout() -> RolloutMemory {
    literal!(RolloutMemory {
        revision: "r2".into(),
        started_ms: T0 - 1_000_000,
        last_progress_ms: T0 - 1_000_000,
        failures: 2,
        failed_ms: Some(T0 - 60_000),
        frozen_ms: Some(T0 - 60_000),
        ..RolloutMemory::default()
    })
}

/// Returns three outdated workers that update two at a time, have no spare, and may fall back to Contract First.
fn world_with_fallback() -> World {
    let mut w = worker_world(3, 1);
    w.observed.machines.remove(0);
    start_rollout(&mut w, "w", EXPAND);
    let p = pool_mut(&mut w, "c", "w");
    (p.on_no_spare, p.max_parallel) = (OnNoSpare::FallbackContract, 2);
    w
}

#[test]
fn pool_falls_back_only_while_idle() {
    assert_eq!(first_action_ids(&world_with_fallback()), ["c/w/w-1/drain"]);
    let with = |status: MachineStatus, released: bool| {
        let mut w = world_with_fallback();
        w.observed
            .machines
            .push(Machine::ready("x", "z1", 16, 65_536, 500));
        add_unjoined_node(&mut w, "c", "w", "w-4", "x", status);
        machine_mut(&mut w, "x").status_since_ms = Some(T0 - 1000);
        if status == MachineStatus::Deployed {
            node_mut(&mut w, "c", "w-4").joined_ms = Some(T0 - 900_000);
            set_drain_state(&mut w, "c", "w-4", DrainState::Done);
            set_node_revision(&mut w, "w-4", "r1");
        }
        if released {
            let d = first_decision(&w);
            let release = d.actions.iter().find(|a| a.id == "c/w/w-4/release");
            w.observed.pending.push(lifecycle_core::PendingAction::new(
                release.unwrap().clone(),
                T0,
            ));
        }
        first_action_ids(&w)
    };
    assert_eq!(with(MachineStatus::Deploying, false), [""; 0]);
    assert_eq!(with(MachineStatus::Releasing, false), [""; 0]);
    assert_eq!(with(MachineStatus::Deployed, true), [""; 0]);
}

#[test]
fn custom_strategy_does_not_fall_back() {
    let mut w = world_with_fallback();
    let own = Strategy::Custom {
        max_surge: Pct::Count(1),
        max_unavailable: Pct::Count(0),
    };
    pool_mut(&mut w, "c", "w").strategy = own;
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn newest_unfinished_surplus_node_is_removed() {
    let mut w = worker_world(2, 2);
    for (id, machine, age_ms) in [("w-3", "f1", 900_000), ("w-4", "f2", 100_000)] {
        add_unjoined_node(&mut w, "c", "w", id, machine, MachineStatus::Deploying);
        set_node_revision(&mut w, id, "r1");
        node_mut(&mut w, "c", id).created_ms = T0 - age_ms;
    }
    pool_mut(&mut w, "c", "w").size = 3;
    assert_eq!(first_action_ids(&w), ["c/w/w-4/release"]);
    // A locked machine is not changed.
    pool_mut(&mut w, "c", "w").size = 2;
    node_mut(&mut w, "c", "w-4").maintenance = Maintenance::Locked;
    assert_eq!(first_action_ids(&w), ["c/w/w-3/release"]);
}

#[test]
fn paused_pool_keeps_its_surplus_nodes() {
    let mut w = worker_world(4, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    add_unjoined_node(&mut w, "c", "w", "w-5", "f1", MachineStatus::Deploying);
    assert_eq!(first_action_ids(&w), ["c/w/w-5/release", "c/w/w-1/drain"]);
    w.desired.clusters[0].paused = true;
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn scale_down_removes_unhealthy_then_outdated_and_skips_cordoned() {
    let surplus = |change: &dyn Fn(&mut World)| {
        let mut w = worker_world(5, 0);
        pool_mut(&mut w, "c", "w").size = 3;
        pool_mut(&mut w, "c", "w").skip_update = false;
        change(&mut w);
        first_action_ids(&w)
    };
    let outdated = |w: &mut World| {
        // One of the two extra nodes is the rollout's surge node.
        start_rollout(w, "w", EXPAND);
        for id in ["w-1", "w-2", "w-4", "w-5"] {
            set_node_revision(w, id, "r2");
        }
    };
    assert_eq!(surplus(&|_| {}), ["c/w/w-1/drain"], "the oldest");
    assert_eq!(surplus(&outdated), ["c/w/w-3/drain"]);
    let cordoned = |w: &mut World| node_mut(w, "c", "w-4").cordoned = true;
    assert_eq!(surplus(&cordoned), ["c/w/w-1/drain"]);
    let both = |w: &mut World| {
        outdated(w);
        cordoned(w);
    };
    assert_eq!(surplus(&both), ["c/w/w-3/drain"]);
    let all = |w: &mut World| {
        both(w);
        w.policy.remediation = false;
        mark_not_ready(w, "c", "w-5", 3000);
    };
    assert_eq!(surplus(&all), ["c/w/w-5/drain"]);
}

#[test]
fn suspended_pool_removes_unhealthy_surplus() {
    let mut w = worker_world(5, 0);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").size = 3;
    w.memory.pools.entry("c/w".into()).or_default().rollout = Some(suspended_rollout());
    w.policy.remediation = false;
    assert_eq!(first_action_ids(&w), [""; 0], "I-A4");
    mark_not_ready(&mut w, "c", "w-4", 3000);
    assert_eq!(first_action_ids(&w), ["c/w/w-4/drain"]);
}

#[test]
fn unhealthy_nodes_that_are_drained_already_count_against_the_limit() {
    let mut w = worker_world(10, 1);
    pool_mut(&mut w, "c", "w").max_unhealthy = Pct::Percent(10);
    for id in ["w-1", "w-2"] {
        mark_unhealthy(&mut w, id);
    }
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    let d = first_decision(&w);
    assert!(d.status.clusters["c"].has(ConditionCode::CannotRemediate));
    let told = verdict_and_rule(&d, "c/w");
    assert_eq!(told, Some((Verdict::Blocked, "W-b".into())));
}

#[test]
fn locked_unhealthy_node_does_not_make_a_draining_node_count_as_missing() {
    let mut w = worker_world(10, 1);
    pool_mut(&mut w, "c", "w").max_unhealthy = Pct::Percent(10);
    for id in ["w-1", "w-2"] {
        mark_unhealthy(&mut w, id);
    }
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    assert_eq!(
        first_action_ids(&w),
        ["c/w/w-1/release", "c/w/w-11/allocate"]
    );
    node_mut(&mut w, "c", "w-2").maintenance = Maintenance::Locked;
    assert_eq!(first_action_ids(&w), ["c/w/w-1/release"], "I-A2");
}

#[test]
fn pool_at_its_machine_limit_waits_for_a_release() {
    let back = |w: &mut World, k: u32| {
        let (node, machine) = (format!("w-{k}"), format!("x{k}"));
        w.observed
            .machines
            .push(Machine::ready(&machine, "z1", 16, 65_536, 500));
        add_unjoined_node(w, "c", "w", &node, &machine, MachineStatus::Releasing);
        machine_mut(w, &machine).status_since_ms = Some(T0 - 1000);
        node_mut(w, "c", &node).object = false;
    };
    // Refill: two of three nodes exist, and two machines are being released.
    let mut w = worker_world(2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    for k in 3..=4 {
        back(&mut w, k);
    }
    assert_eq!(first_action_ids(&w), [""; 0], "I-A2");
    let told = |w: &World, rule: &str| {
        let d = first_decision(w);
        let e = d.explain.iter().find(|e| e.subject == "c/w").unwrap();
        assert_eq!((e.verdict, e.rule.as_str()), (Verdict::Waiting, rule));
        e.facts["machine"].clone()
    };
    assert_eq!(told(&w, "W-c"), "x3");
    // Surge: all three nodes exist, and the previous machine is being released.
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    back(&mut w, 4);
    assert_eq!(first_action_ids(&w), [""; 0], "I-A2");
    assert_eq!(told(&w, "W-e"), "x4");
}

#[test]
fn locked_old_nodes_need_no_replacement() {
    let mut w = worker_world(3, 2);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").max_parallel = 2;
    node_mut(&mut w, "c", "w-1").maintenance = Maintenance::Locked;
    set_node_revision(&mut w, "w-2", "r2");
    // w-3 is outdated, and its replacement is under way.
    add_unjoined_node(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
    assert_eq!(first_action_ids(&w), [""; 0]);
    // Once unlocked, w-1 also needs a replacement.
    node_mut(&mut w, "c", "w-1").maintenance = Maintenance::None;
    assert_eq!(first_action_ids(&w), ["c/w/w-5/allocate"]);
}

#[test]
fn drain_blocker_is_named() {
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    node_mut(&mut w, "c", "w-1").maintenance = Maintenance::Cordoned;
    set_node_revision(&mut w, "w-1", "r2");
    assert_eq!(first_action_ids(&w), [""; 0]);
    let d = first_decision(&w);
    let e = d.explain.iter().find(|e| e.subject == "c/w/w-2").unwrap();
    assert_eq!(
        (e.verdict, &e.facts["cordoned"]),
        (Verdict::Blocked, &"w-1".into())
    );
}

#[test]
fn suspended_pool_lets_the_next_pool_update() {
    let mut w = world_with_spares(0);
    let spec = ["a", "b"].iter().fold(ClusterSpec::new("c"), |c, id| {
        c.worker(PoolSpec::worker(*id, 2))
    });
    add_running_cluster(&mut w, spec);
    for id in ["a", "b"] {
        start_rollout(&mut w, id, CONTRACT);
    }
    assert_eq!(first_action_ids(&w), ["c/a/a-1/drain"]);
    w.memory.pools.entry("c/a".into()).or_default().rollout = Some(suspended_rollout());
    assert_eq!(first_action_ids(&w), ["c/b/b-1/drain"]);
}

#[test]
fn rollback_cancels_a_worker_drain() {
    // The rollback happens after the surge node has joined, while the first node is draining.
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    add_joined_node(&mut w, "c", "w", "w-4", "f1");
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    assert_eq!(first_action_ids(&w), [""; 0]);
    pool_mut(&mut w, "c", "w").revision = "r1".into();
    assert_eq!(first_action_ids(&w), ["c/w/w-1/cancel_drain"]);
}

#[test]
fn unhealthy_node_drain_times_out_regardless_of_pool_setting() {
    let mut w = worker_world(5, 1);
    pool_mut(&mut w, "c", "w").on_drain_deadline = OnDrainDeadline::Wait;
    mark_unhealthy(&mut w, "w-1");
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    assert_eq!(first_action_ids(&w), ["c/w/w-1/release"]);
}

#[test]
fn replacement_needs_a_free_address() {
    // The nodes' own machines no longer match the pool, but one free machine does.
    let drained = |free_ips: u32| {
        let mut w = worker_world(3, 0);
        start_rollout(&mut w, "w", CONTRACT);
        pool_mut(&mut w, "c", "w").min_cpu = 32;
        pool_mut(&mut w, "c", "w").subnet = Some("s".into());
        w.observed
            .machines
            .push(Machine::ready("big", "z1", 32, 65_536, 500));
        w.observed
            .subnets
            .push(Subnet::new("s", "10.0.0.0/24".parse().unwrap(), free_ips));
        first_action_ids(&w)
    };
    assert_eq!(drained(1), ["c/w/w-1/drain"]);
    assert_eq!(drained(0), [""; 0]);
}

#[test]
fn workers_stay_within_three_minor_versions_of_every_control_plane_node() {
    let version = |minor| Some(Version::new(1, minor, 0));
    let starts = |lowest: u32, highest: u32, target: u32| {
        let mut w = cluster_world(3, 2, 1);
        // The desired version does not determine the nodes' actual versions.
        pool_mut(&mut w, "c", "cp").k8s_version = None;
        for n in &mut w.observed.nodes {
            n.k8s_version = version(if n.pool == "w" { 33 } else { lowest });
        }
        node_mut(&mut w, "c", "cp-3").k8s_version = version(highest);
        start_rollout(&mut w, "w", EXPAND);
        pool_mut(&mut w, "c", "w").k8s_version = version(target);
        !first_action_ids(&w).is_empty()
    };
    assert!(starts(33, 33, 30));
    assert!(!starts(34, 34, 30), "four behind");
    assert!(starts(33, 34, 31));
    assert!(!starts(33, 34, 30), "four behind one of them");
    assert!(!starts(33, 34, 34), "newer than one of them");
}

#[test]
fn releasing_control_plane_node_is_ignored_for_version_skew() {
    let mut w = cluster_world(3, 2, 2);
    for n in &mut w.observed.nodes {
        n.k8s_version = Some(Version::new(1, 34, 0));
    }
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").k8s_version = Some(Version::new(1, 34, 0));
    add_unjoined_node(&mut w, "c", "cp", "cp-9", "f1", MachineStatus::Releasing);
    machine_mut(&mut w, "f1").status_since_ms = Some(T0 - 1000);
    let n = node_mut(&mut w, "c", "cp-9");
    (n.k8s_version, n.joined_ms) = (Some(Version::new(1, 33, 0)), Some(T0 - 900_000));
    assert_eq!(first_action_ids(&w), ["c/w/w-3/allocate"]);
}

#[test]
fn refill_uses_the_majority_revision_of_active_nodes() {
    // The control plane is busy, so the workers' new revision must wait. Two r2 nodes are unhealthy.
    let mut w = cluster_world(3, 4, 1);
    w.desired.clusters[0].etcd = Etcd::External;
    w.observed.etcd.clear();
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").revision = "r3".into();
    mark_not_ready(&mut w, "c", "cp-1", 10);
    for id in ["w-1", "w-2"] {
        set_node_revision(&mut w, id, "r2");
        mark_not_ready(&mut w, "c", id, 10);
        // Both nodes are only suspect, and there is no mass failure.
        node_mut(&mut w, "c", id).maintenance = Maintenance::Cordoned;
    }
    remove_node_and_machine(&mut w, "c", "w-4");
    add_unjoined_node(&mut w, "c", "w", "w-5", "f1", MachineStatus::Allocated);
    let n = node_mut(&mut w, "c", "w-5");
    (n.revision, n.created_ms) = (None, T0 - 1000);
    let d = first_decision(&w);
    let deployed = d.actions.iter().find_map(|a| match &a.verb {
        lifecycle_core::Verb::Deploy { revision, .. } => Some(revision.as_str()),
        _ => None,
    });
    assert_eq!(deployed, Some("r1"));
    // If both nodes were active, the refill would use r2.
    for id in ["w-1", "w-2"] {
        let n = node_mut(&mut w, "c", id);
        (n.ready, n.maintenance) = (Tri::True, Maintenance::None);
    }
    let d = first_decision(&w);
    let deployed = d.actions.iter().find_map(|a| match &a.verb {
        lifecycle_core::Verb::Deploy { revision, .. } => Some(revision.as_str()),
        _ => None,
    });
    assert_eq!(deployed, Some("r2"));
}
