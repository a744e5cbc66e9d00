//! Node repair: the steps that are tried before a node is replaced, their timing and their limits.
use lifecycle_core::{Etcd, MachineStatus, Maintenance, Power, Tri, Verb, World};

use super::{all_action_ids, control_plane_world, is_drain, worker_world};
use crate::common::trace::{first_step, mark_not_ready, node_mut};
use crate::common::{T0, machine_mut};

/// Five workers, one of which has not been ready for the given number of seconds.
fn world_with_one_node_down(seconds: i64) -> World {
    let mut w = worker_world(5, 0);
    mark_not_ready(&mut w, "c", "w-1", seconds);
    w
}

fn repair_action_ids(w: World) -> Vec<String> {
    let taken = first_step(w);
    let of = |v: &Verb| {
        matches!(
            v,
            Verb::PowerOn { .. } | Verb::PowerCycle { .. } | Verb::Drain { .. }
        )
    };
    taken
        .decision
        .actions
        .iter()
        .filter(|a| of(&a.verb))
        .map(|a| a.id.clone())
        .collect()
}

const POWER_ON_ACTIONS: &[&str] = &["c/w/w-1/power_on"];
const POWER_CYCLE_ACTIONS: &[&str] = &["c/w/w-1/power_cycle"];
const DRAIN_ACTIONS: &[&str] = &["c/w/w-1/drain"];

#[test]
fn powered_off_machine_is_powered_on_immediately_then_hourly() {
    for (since_ms, expected) in [
        (None, POWER_ON_ACTIONS),
        (Some(3_599_999), &[][..]),
        (Some(3_600_000), POWER_ON_ACTIONS),
    ] {
        let mut w = world_with_one_node_down(1);
        machine_mut(&mut w, "c-w-1").power = Power::Off;
        if let Some(ms) = since_ms {
            w.memory
                .nodes
                .entry("c/w-1".into())
                .or_default()
                .power_on_ms = Some(T0 - ms);
        }
        assert_eq!(
            repair_action_ids(w),
            expected,
            "switched on {since_ms:?} ms ago"
        );
    }
}

#[test]
fn running_machine_is_power_cycled_after_grace_period_then_hourly() {
    for (seconds, expected) in [(299, &[][..]), (300, POWER_CYCLE_ACTIONS)] {
        assert_eq!(
            repair_action_ids(world_with_one_node_down(seconds)),
            expected,
            "down for {seconds} s"
        );
    }
    for (since_ms, expected) in [
        (599_999, &[][..]),
        (600_000, DRAIN_ACTIONS),
        (3_599_999, DRAIN_ACTIONS),
        (3_600_000, POWER_CYCLE_ACTIONS),
    ] {
        let mut w = world_with_one_node_down(3601);
        w.memory
            .nodes
            .entry("c/w-1".into())
            .or_default()
            .power_cycle_ms = Some(T0 - since_ms);
        assert_eq!(repair_action_ids(w), expected, "cycled {since_ms} ms ago");
    }
}

#[test]
fn unreachable_bmc_adds_the_duration_of_one_repair_step() {
    for power in [Power::Unknown, Power::Error] {
        for (seconds, expected) in [(899, &[][..]), (900, DRAIN_ACTIONS)] {
            let mut w = world_with_one_node_down(seconds);
            machine_mut(&mut w, "c-w-1").power = power;
            assert_eq!(repair_action_ids(w), expected, "{power:?} for {seconds} s");
        }
    }
}

#[test]
fn node_held_by_an_operator_is_not_repaired() {
    type WorldChange = fn(&mut World);
    let changes: [(&str, WorldChange); 5] = [
        ("locked", |w| {
            node_mut(w, "c", "w-1").maintenance = Maintenance::Locked;
        }),
        ("in maintenance", |w| {
            node_mut(w, "c", "w-1").maintenance = Maintenance::Cordoned;
        }),
        ("locked in MAAS", |w| machine_mut(w, "c-w-1").locked = true),
        ("in rescue mode", |w| {
            machine_mut(w, "c-w-1").status = MachineStatus::RescueMode;
        }),
        ("remediation off", |w| w.policy.remediation = false),
    ];
    for (what, change) in changes {
        for power in [Power::Off, Power::On] {
            let mut w = world_with_one_node_down(4000);
            machine_mut(&mut w, "c-w-1").power = power;
            change(&mut w);
            assert!(repair_action_ids(w).is_empty(), "{what}, power {power:?}");
        }
    }
}

#[test]
fn control_plane_node_is_power_cycled_only_if_its_etcd_member_is_known_down() {
    let world = |healthy: Tri| {
        let mut w = control_plane_world(3, 0);
        mark_not_ready(&mut w, "c", "cp-1", 400);
        w.observed.etcd.get_mut("c").unwrap().members[0].healthy = healthy;
        w
    };
    assert_eq!(
        repair_action_ids(world(Tri::False)),
        ["c/cp/cp-1/power_cycle"]
    );
    assert_eq!(
        repair_action_ids(world(Tri::Unknown)),
        ["c/cp/cp-1/drain"],
        "no rung is left"
    );
    let mut blind = world(Tri::False);
    blind.observed.etcd.get_mut("c").unwrap().reachable = false;
    assert!(repair_action_ids(blind.clone()).is_empty());
    machine_mut(&mut blind, "c-cp-1").power = Power::Off;
    assert_eq!(
        repair_action_ids(blind),
        ["c/cp/cp-1/power_on"],
        "switching on harms nobody"
    );
}

#[test]
fn control_plane_nodes_are_power_cycled_one_at_a_time() {
    let mut w = control_plane_world(5, 0);
    mark_not_ready(&mut w, "c", "cp-1", 400);
    mark_not_ready(&mut w, "c", "cp-2", 400);
    assert_eq!(repair_action_ids(w.clone()), ["c/cp/cp-1/power_cycle"]);
    w.memory
        .nodes
        .entry("c/cp-1".into())
        .or_default()
        .power_cycle_ms = Some(T0 - 1000);
    assert!(repair_action_ids(w).is_empty(), "the first is still at it");
}

#[test]
fn repair_with_external_etcd_needs_another_active_node() {
    let mut w = control_plane_world(3, 0);
    w.desired.clusters[0].etcd = Etcd::External;
    w.observed.etcd.clear();
    for id in ["cp-1", "cp-2"] {
        mark_not_ready(&mut w, "c", id, 400);
    }
    assert_eq!(repair_action_ids(w.clone()), ["c/cp/cp-1/power_cycle"]);
    // Make the third node inactive. A cordoned node is still active, but a NotReady node is not.
    mark_not_ready(&mut w, "c", "cp-3", 10);
    let taken = first_step(w);
    assert!(
        !all_action_ids(&taken)
            .iter()
            .any(|id| id.ends_with("power_cycle")),
        "{:?}",
        all_action_ids(&taken)
    );
    assert!(!taken.decision.actions.iter().any(is_drain));
}
