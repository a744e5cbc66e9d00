//! Control-plane rules: single decisions.
use lifecycle_core::{
    ConditionCode, DeployMode, DrainState, Machine, MachineStatus, Maintenance, NodeMemory,
    OnNoSpare, Tri, Verb, Verdict, World,
};

use super::{cluster_world, first_action_ids, first_decision, start_rollout, verdict_and_rule};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_etcd_member, add_unjoined_node, mark_not_ready, node_mut, remove_node_and_machine,
    set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut};

fn rollout_world(n: u32, free: u32) -> World {
    let mut w = cluster_world(n, 0, free);
    start_rollout(&mut w, "cp", EXPAND);
    w
}

/// Marks a node as down for an hour, with all repair steps exhausted.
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

/// Removes a node and its etcd member.
fn remove_node_and_member(w: &mut World, id: &str) {
    remove_node_and_machine(w, "c", id);
    let view = w.observed.etcd.get_mut("c").unwrap();
    view.members.retain(|m| m.name != id);
}

#[test]
fn removal_needs_quorum_before_and_after() {
    // The unhealthy node is removed only if the healthy members form a quorum both before and after the removal.
    for (n, bad, drained) in [
        (3, 1, true),
        (3, 2, false),
        (5, 1, true),
        (5, 2, true),
        (5, 3, false),
        (7, 2, true),
        (7, 4, false),
    ] {
        let mut w = cluster_world(n, 0, 1);
        for k in 1..=bad {
            mark_unhealthy(&mut w, &format!("cp-{k}"));
        }
        let expected: &[&str] = if drained { &["c/cp/cp-1/drain"] } else { &[] };
        assert_eq!(first_action_ids(&w), expected, "{bad} of {n}");
        let d = first_decision(&w);
        let lost = d.status.clusters["c"].has(ConditionCode::QuorumLost);
        assert_eq!(lost, !drained, "{bad} of {n}");
    }
    // With one of two members unhealthy, etcd has no quorum to execute the removal.
    let mut w = cluster_world(3, 0, 1);
    remove_node_and_member(&mut w, "cp-3");
    mark_unhealthy(&mut w, "cp-1");
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn a_node_whose_kubelet_died_is_replaced_while_etcd_can_spare_its_member() {
    let kubelet = |n: u32, lost: &[&str]| {
        let mut w = cluster_world(n, 0, 1);
        mark_unhealthy(&mut w, "cp-1");
        for m in &mut w.observed.etcd.get_mut("c").unwrap().members {
            m.healthy = if lost.contains(&m.name.as_str()) {
                Tri::False
            } else {
                Tri::True
            };
        }
        first_action_ids(&w)
    };
    assert_eq!(kubelet(3, &[]), ["c/cp/cp-1/drain"]);
    // The quorum needs this node's member. Two of three are healthy, and only one of two would remain healthy.
    assert_eq!(kubelet(3, &["cp-3"]), [""; 0]);
    assert_eq!(kubelet(5, &["cp-5"]), ["c/cp/cp-1/drain"]);
}

#[test]
fn only_unhealthy_nodes_get_a_short_drain() {
    let deadline = |w: &World| {
        first_decision(w).actions.iter().find_map(|a| match a.verb {
            Verb::Drain { deadline_ms, .. } => Some((deadline_ms - T0) / 1000),
            _ => None,
        })
    };
    let mut w = cluster_world(3, 0, 1);
    mark_unhealthy(&mut w, "cp-2");
    assert_eq!(deadline(&w), Some(60));
    let mut w = cluster_world(3, 0, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    assert_eq!(deadline(&w), Some(900));
}

#[test]
fn no_etcd_voter_is_removed_while_a_learner_exists() {
    let mut w = rollout_world(3, 0);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
    assert!(
        first_action_ids(&w)
            .iter()
            .any(|a| a.starts_with("c/cp/cp-1/")),
        "without one it goes on"
    );
    w.observed
        .machines
        .push(Machine::ready("f9", "z1", 16, 65_536, 500));
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f9", MachineStatus::Deployed);
    add_etcd_member(&mut w, "c", "cp-4", true, Tri::True);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/cancel_drain"]);
    // An unhealthy node waits for the learner instead.
    mark_unhealthy(&mut w, "cp-1");
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::CannotRemediate));
}

#[test]
fn quorum_loss_cancels_drains_and_blocks_creation() {
    let mut w = rollout_world(5, 2);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
    for id in ["cp-2", "cp-3", "cp-4"] {
        mark_not_ready(&mut w, "c", id, 10);
    }
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/cancel_drain"]);
    let d = first_decision(&w);
    assert!(d.status.clusters["c"].has(ConditionCode::QuorumLost));
    assert_eq!(d.next_wakeup_ms, Some(T0 + 30_000));
}

#[test]
fn etcd_view_determines_allowed_actions() {
    // While etcd is unknown, no node is drained, created or removed. The engine polls again after 30 s.
    type WorldChange = fn(&mut World);
    let hidden: [(&str, WorldChange); 4] = [
        ("absent", |w| drop(w.observed.etcd.remove("c"))),
        ("unreachable", |w| {
            w.observed.etcd.get_mut("c").unwrap().reachable = false;
        }),
        ("old", |w| {
            w.observed.etcd.get_mut("c").unwrap().as_of_ms = T0 - 120_001;
        }),
        ("empty", |w| {
            w.observed.etcd.get_mut("c").unwrap().members.clear();
        }),
    ];
    for (name, hide) in hidden {
        let mut w = rollout_world(3, 1);
        hide(&mut w);
        assert_eq!(first_action_ids(&w), [""; 0], "{name}");
        let d = first_decision(&w);
        let c = &d.status.clusters["c"];
        assert!(
            c.has(ConditionCode::EtcdUnknown) && !c.has(ConditionCode::QuorumLost),
            "{name}"
        );
        assert_eq!(d.next_wakeup_ms, Some(T0 + 30_000), "{name}");
        // Workers are not repaved meanwhile, but they are refilled.
        let mut w = cluster_world(3, 2, 1);
        start_rollout(&mut w, "w", EXPAND);
        hide(&mut w);
        assert_eq!(first_action_ids(&w), [""; 0], "{name}: d1");
        remove_node_and_machine(&mut w, "c", "w-1");
        assert_eq!(first_action_ids(&w), ["c/w/w-3/allocate"], "{name}: W-c");
    }
}

#[test]
fn control_plane_is_initialized_once_and_joined_sequentially() {
    let mut w = crate::common::scopes::cluster_creation(3, 0, 3).world;
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/allocate"]);
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Allocated);
    node_mut(&mut w, "c", "cp-1").created_ms = T0 - 1000;
    node_mut(&mut w, "c", "cp-1").revision = Some("r1".into());
    let mode = |w: &World| {
        first_decision(w).actions.iter().find_map(|a| match a.verb {
            Verb::Deploy { mode, .. } => Some(mode),
            _ => None,
        })
    };
    assert_eq!(mode(&w), Some(DeployMode::Init));
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/deploy"], "one at a time");
    machine_mut(&mut w, "f1").status = MachineStatus::Deploying;
    assert_eq!(first_action_ids(&w), [""; 0]);
    // The first node has failed: its machine is released, and another node initializes the cluster.
    machine_mut(&mut w, "f1").status = MachineStatus::FailedDeployment;
    assert_eq!(first_action_ids(&w)[0], "c/cp/cp-1/release");
    // A paused cluster is not initialized.
    let mut w = crate::common::scopes::cluster_creation(3, 0, 3).world;
    w.observed
        .clusters
        .entry("c".into())
        .or_default()
        .initialized = false;
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Allocated);
    node_mut(&mut w, "c", "cp-1").created_ms = T0 - 1000;
    w.desired.clusters[0].paused = true;
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn control_plane_is_refilled_before_replacements() {
    let mut w = rollout_world(3, 2);
    remove_node_and_member(&mut w, "cp-1");
    assert_eq!(first_action_ids(&w), ["c/cp/cp-4/allocate"]);
    // The machine limit includes releasing machines.
    let mut w = rollout_world(3, 2);
    for (node, machine) in [("cp-0", "f1"), ("cp-9", "f2")] {
        add_unjoined_node(&mut w, "c", "cp", node, machine, MachineStatus::Releasing);
    }
    remove_node_and_member(&mut w, "cp-1");
    w.observed
        .machines
        .push(Machine::ready("x", "z1", 16, 65_536, 500));
    assert!(
        !first_action_ids(&w).iter().any(|a| a.ends_with("allocate")),
        "held 4 of 4: {:?}",
        first_action_ids(&w)
    );
}

#[test]
fn suspect_node_blocks_voluntary_disruption() {
    for (n, free) in [(3, 1), (5, 2)] {
        let mut w = rollout_world(n, free);
        mark_not_ready(&mut w, "c", "cp-2", 10);
        assert_eq!(first_action_ids(&w), [""; 0]);
        assert_eq!(
            first_decision(&w).next_wakeup_ms,
            Some(T0 + 290_000),
            "the end of grace"
        );
    }
}

#[test]
fn single_node_control_plane_reports_its_missing_spare() {
    let mut w = rollout_world(1, 0);
    let d = first_decision(&w);
    assert_eq!(
        verdict_and_rule(&d, "c/cp"),
        Some((Verdict::Blocked, "E_NO_SPARE_SINGLE_NODE".into()))
    );
    assert_eq!(d.next_wakeup_ms, None);
    assert!(d.status.clusters["c"].has(ConditionCode::CapacityShort));
    pool_mut(&mut w, "c", "cp").on_no_spare = OnNoSpare::FallbackContract;
    assert_eq!(first_action_ids(&w), [""; 0]);
    let d = first_decision(&w);
    assert_eq!(
        verdict_and_rule(&d, "c/cp"),
        Some((Verdict::Blocked, "E_NO_SPARE_SINGLE_NODE".into()))
    );
    assert_eq!(
        (
            d.next_wakeup_ms,
            verdict_and_rule(&d, "c/cp/cp-1").map(|e| e.0)
        ),
        (None, Some(Verdict::Waiting))
    );
}

#[test]
fn fallback_waits_for_a_releasing_machine_even_if_it_no_longer_matches() {
    let mut w = rollout_world(3, 1);
    let p = pool_mut(&mut w, "c", "cp");
    p.on_no_spare = OnNoSpare::FallbackContract;
    (p.hold_returning, p.min_cpu) = (Some(false), 8);
    machine_mut(&mut w, "f1").cpu = 4;
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
    add_unjoined_node(&mut w, "c", "cp", "cp-0", "f1", MachineStatus::Releasing);
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn unhealthy_node_keeps_draining_while_quorum_does_not_need_it() {
    // cp-1's kubelet is dead, and cp-2's member has just failed. Four of five members are healthy, or three of four
    // without cp-1.
    let mut w = cluster_world(5, 0, 1);
    mark_unhealthy(&mut w, "cp-1");
    w.observed.etcd.get_mut("c").unwrap().members[0].healthy = Tri::True;
    mark_not_ready(&mut w, "c", "cp-2", 10);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Running);
    node_mut(&mut w, "c", "cp-1").drain.started_ms = Some(T0 - 1000);
    assert_eq!(first_action_ids(&w), [""; 0], "it is not taken back");
}

#[test]
fn locked_nodes_are_skipped_and_reported_last() {
    let mut w = rollout_world(3, 1);
    node_mut(&mut w, "c", "cp-1").maintenance = Maintenance::Locked;
    node_mut(&mut w, "c", "cp-2").revision = Some("r2".into());
    node_mut(&mut w, "c", "cp-3").revision = Some("r2".into());
    assert_eq!(first_action_ids(&w), [""; 0]);
    let d = first_decision(&w);
    let rollout = &d.status.clusters["c"].pools["cp"].rollout;
    assert_eq!(*rollout, lifecycle_core::Rollout::CompleteExceptLocked);
    assert_eq!(d.next_wakeup_ms, None);
}

#[test]
fn voter_of_a_failed_deployment_leaves_etcd_before_machine_release() {
    // The node became a voter, and then its deployment timed out.
    let mut w = rollout_world(3, 1);
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
    node_mut(&mut w, "c", "cp-4").created_ms = T0 - 4_320_000;
    add_etcd_member(&mut w, "c", "cp-4", false, Tri::False);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-4/remove_etcd_member"]);
    // Removing a learner needs only a quorum, not healthy peers.
    let mut w = rollout_world(3, 1);
    add_unjoined_node(
        &mut w,
        "c",
        "cp",
        "cp-4",
        "f1",
        MachineStatus::FailedDeployment,
    );
    add_etcd_member(&mut w, "c", "cp-4", true, Tri::False);
    mark_not_ready(&mut w, "c", "cp-3", 10);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-4/remove_etcd_member"]);
    // The quorum needs this voter.
    let mut w = rollout_world(3, 1);
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
    node_mut(&mut w, "c", "cp-4").created_ms = T0 - 4_320_000;
    add_etcd_member(&mut w, "c", "cp-4", false, Tri::False);
    mark_not_ready(&mut w, "c", "cp-3", 10);
    assert_eq!(first_action_ids(&w), [""; 0], "2 of 4 are healthy");
}

#[test]
fn member_with_an_owned_machine_is_not_stale() {
    let ghost = |status: Option<MachineStatus>, ms: i64| {
        let mut w = cluster_world(3, 0, 1);
        remove_node_and_member(&mut w, "cp-1");
        w.observed
            .machines
            .push(Machine::ready("g", "z1", 16, 65_536, 500));
        add_etcd_member(&mut w, "c", "cp-1", false, Tri::False);
        if let Some(status) = status {
            let m = machine_mut(&mut w, "g");
            m.status = status;
            m.owner = Some(lifecycle_core::Owner {
                cluster: "c".into(),
                pool: Some("cp".into()),
                node: Some("cp-1".into()),
            });
        }
        let ghosts = &mut w.memory.clusters.entry("c".into()).or_default().ghosts;
        ghosts.insert("e-cp-1".into(), T0 - ms);
        first_action_ids(&w)
            .iter()
            .any(|a| a.ends_with("remove_etcd_member"))
    };
    assert!(!ghost(None, 299_999));
    assert!(ghost(None, 300_000));
    assert!(ghost(Some(MachineStatus::Releasing), 300_000));
    assert!(!ghost(Some(MachineStatus::Deployed), 300_000));
}

#[test]
fn etcd_members_are_removed_one_at_a_time_even_if_two_nodes_are_drained() {
    for n in [3, 5, 7] {
        let mut w = cluster_world(n, 0, 2);
        start_rollout(&mut w, "cp", CONTRACT);
        for id in ["cp-1", "cp-2"] {
            set_drain_state(&mut w, "c", id, DrainState::Done);
        }
        assert_eq!(
            first_action_ids(&w),
            ["c/cp/cp-1/remove_etcd_member"],
            "I-Q3, {n}"
        );
    }
}

#[test]
fn dead_member_removal_waits_for_a_joining_learner() {
    let mut w = cluster_world(3, 0, 1);
    remove_node_and_member(&mut w, "cp-3");
    add_etcd_member(&mut w, "c", "cp-3", false, Tri::False);
    w.observed.etcd.get_mut("c").unwrap().members[0].leader = true;
    let ghosts = &mut w.memory.clusters.entry("c".into()).or_default().ghosts;
    ghosts.insert("e-cp-3".into(), T0 - 400_000);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-3/remove_etcd_member"]);
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
    node_mut(&mut w, "c", "cp-4").revision = Some("r1".into());
    add_etcd_member(&mut w, "c", "cp-4", true, Tri::True);
    assert_eq!(first_action_ids(&w), [""; 0], "I-Q4");
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::CannotRemediate));
}

#[test]
fn stale_etcd_view_is_not_acted_on() {
    // A joining node that was last seen as a healthy voter does not count as joined.
    let world = |seen: bool| {
        let mut w = cluster_world(3, 0, 1);
        w.observed.etcd.get_mut("c").unwrap().reachable = seen;
        w
    };
    let joined = |w: &World| {
        let is_record = |v: &Verb| matches!(v, Verb::Record { node: Some(_), .. });
        first_decision(w).actions.iter().any(|a| is_record(&a.verb))
    };
    for seen in [true, false] {
        let mut w = world(seen);
        pool_mut(&mut w, "c", "cp").size = 5;
        add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
        let n = node_mut(&mut w, "c", "cp-4");
        (n.ready, n.ready_since_ms) = (Tri::True, Some(T0 - 100_000));
        add_etcd_member(&mut w, "c", "cp-4", false, Tri::True);
        assert_eq!(joined(&w), seen);
        // The machine of a drained node is not released, although its etcd member is gone.
        let mut w = world(seen);
        start_rollout(&mut w, "cp", CONTRACT);
        set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
        let view = w.observed.etcd.get_mut("c").unwrap();
        view.members.retain(|m| m.name != "cp-1");
        assert_eq!(
            first_action_ids(&w).contains(&"c/cp/cp-1/release".to_owned()),
            seen
        );
        // A member that was last seen down does not make its node unhealthy.
        let mut w = world(seen);
        w.observed.etcd.get_mut("c").unwrap().members[0].healthy = Tri::False;
        let available = first_decision(&w).status.clusters["c"].pools["cp"].available;
        assert_eq!(available, if seen { 2 } else { 3 });
    }
}

#[test]
fn surplus_node_is_removed_even_if_irreplaceable() {
    let mut w = cluster_world(5, 0, 0);
    start_rollout(&mut w, "cp", CONTRACT);
    let p = pool_mut(&mut w, "c", "cp");
    (p.size, p.min_cpu) = (3, 32);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
    let mut w = cluster_world(3, 0, 0);
    start_rollout(&mut w, "cp", CONTRACT);
    pool_mut(&mut w, "c", "cp").min_cpu = 32;
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn operator_drain_of_a_failed_node_is_untouched() {
    let mut w = cluster_world(3, 0, 0);
    mark_not_ready(&mut w, "c", "cp-1", 4000);
    let mem = w.memory.nodes.entry("c/cp-1".into()).or_default();
    mem.power_cycle_ms = Some(T0 - 1_000_000);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
    let n = node_mut(&mut w, "c", "cp-1");
    n.cordoned = true;
    n.drain = literal!(lifecycle_core::Drain {
        by: lifecycle_core::DrainBy::Operator,
        ..Default::default()
    });
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn nothing_is_replaced_while_a_node_recovers() {
    for (strategy, first) in [
        (CONTRACT, "c/cp/cp-1/drain"),
        (EXPAND, "c/cp/cp-4/allocate"),
    ] {
        let mut w = cluster_world(3, 0, 1);
        start_rollout(&mut w, "cp", strategy);
        assert_eq!(first_action_ids(&w), [first]);
        // The node's etcd member has recovered, but its kubelet has not.
        let n = node_mut(&mut w, "c", "cp-2");
        (n.ready, n.ready_since_ms) = (Tri::False, Some(T0 - 10_000));
        let mem = w.memory.nodes.entry("c/cp-2".into()).or_default();
        mem.power_on_ms = Some(T0 - 10_000);
        assert_eq!(first_action_ids(&w), [""; 0], "{first}");
    }
}

#[test]
fn ready_node_with_a_failed_etcd_member_gets_the_grace_period() {
    for (ms, expected) in [(299_999, &[][..]), (300_000, &["c/cp/cp-1/drain"][..])] {
        let mut w = cluster_world(3, 0, 0);
        w.observed.etcd.get_mut("c").unwrap().members[0].healthy = Tri::False;
        let mem = w.memory.nodes.entry("c/cp-1".into()).or_default();
        mem.suspect_since_ms = Some(T0 - ms);
        assert_eq!(first_action_ids(&w), expected, "{ms}");
    }
}

#[test]
fn deployed_machine_with_unknown_etcd_membership_is_not_released() {
    for (status, expected) in [
        (MachineStatus::FailedDeployment, &["c/cp/cp-3/release"][..]),
        (MachineStatus::Deployed, &[][..]),
    ] {
        let mut w = cluster_world(3, 0, 1);
        w.desired.clusters[0].etcd = lifecycle_core::Etcd::Opaque;
        w.observed.etcd.clear();
        remove_node_and_machine(&mut w, "c", "cp-3");
        add_unjoined_node(&mut w, "c", "cp", "cp-3", "f1", status);
        let n = node_mut(&mut w, "c", "cp-3");
        (n.revision, n.created_ms) = (Some("r1".into()), T0 - 10_000_000);
        assert_eq!(first_action_ids(&w), expected, "{status:?}");
    }
}

#[test]
fn quorum_loss_allows_power_cycles_during_mass_failure() {
    let mut w = cluster_world(3, 1, 0);
    for id in ["cp-1", "cp-2", "cp-3", "w-1"] {
        mark_not_ready(&mut w, "c", id, 400);
    }
    let c = &first_decision(&w).status.clusters["c"];
    assert!(c.has(ConditionCode::MassFailure) && c.has(ConditionCode::QuorumLost));
    assert_eq!(
        first_action_ids(&w),
        ["c/cp/cp-1/power_cycle"],
        "and no worker"
    );
}

/// A suspended rollout to r2 whose back-off has expired.
fn suspended_rollout() -> lifecycle_core::RolloutMemory {
    literal!(lifecycle_core::RolloutMemory {
        revision: "r2".into(),
        failures: 2,
        failed_ms: Some(T0 - 20_000_000),
        frozen_ms: Some(T0 - 20_000_000),
        started_ms: T0 - 30_000_000,
        last_progress_ms: T0 - 20_000_000,
        ..Default::default()
    })
}

#[test]
fn control_plane_refill_is_never_older_than_existing_nodes() {
    for (newest, expected) in [("1.33.0", "r1"), ("1.34.0", "r2")] {
        let mut w = cluster_world(5, 0, 1);
        start_rollout(&mut w, "cp", EXPAND);
        pool_mut(&mut w, "c", "cp").k8s_version = Some("1.34.0".parse().unwrap());
        for k in 1..=5 {
            let n = node_mut(&mut w, "c", &format!("cp-{k}"));
            n.k8s_version = Some("1.33.0".parse().unwrap());
        }
        let n = node_mut(&mut w, "c", "cp-5");
        (n.revision, n.k8s_version) = (Some("r2".into()), Some(newest.parse().unwrap()));
        remove_node_and_machine(&mut w, "c", "cp-1");
        let view = w.observed.etcd.get_mut("c").unwrap();
        view.members.retain(|m| m.name != "cp-1");
        w.memory.pools.entry("c/cp".into()).or_default().rollout = Some(suspended_rollout());
        add_unjoined_node(&mut w, "c", "cp", "cp-6", "f1", MachineStatus::Allocated);
        let n = node_mut(&mut w, "c", "cp-6");
        (n.revision, n.created_ms) = (None, T0 - 1000);
        let d = first_decision(&w);
        let deployed = d.actions.iter().find_map(|a| match &a.verb {
            Verb::Deploy { revision, .. } => Some(revision.as_str()),
            _ => None,
        });
        assert_eq!(deployed, Some(expected), "{newest}");
    }
}
