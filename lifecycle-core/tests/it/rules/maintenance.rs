//! Requested maintenance (M-1): nodes are drained, kept out of service and then restored.
use lifecycle_core::{Etcd, MachineSet, MachineStatus, Power, Tri, Verb, World};

use super::{control_plane_world, is_drain, start_rollout, worker_world};
use crate::common::scopes::EXPAND;
use crate::common::trace::{TraceStep, add_joined_node, first_step, node_mut, run_trace};
use crate::common::{machine_mut, pool_mut};

/// Returns the actions of each decision, except for records.
fn actions_per_decision(trace: &[TraceStep]) -> Vec<String> {
    let all = trace.iter().flat_map(TraceStep::actions);
    let told = all.filter(|(_, a)| !matches!(a.verb, Verb::Record { .. }));
    told.map(|(_, a)| a.id.clone()).collect()
}

fn machine_sets(ids: &[&str]) -> Vec<MachineSet> {
    ids.iter()
        .map(|id| MachineSet::Machine((*id).into()))
        .collect()
}

fn final_world(trace: Vec<TraceStep>) -> World {
    trace.into_iter().last().unwrap().world
}

#[test]
fn maintenance_drains_holds_and_restores_a_node() {
    for (mut w, pool, node) in [
        (worker_world(2, 0), "w", "w-1"),
        (control_plane_world(3, 0), "cp", "cp-1"),
    ] {
        let machine = format!("c-{node}");
        w.desired.maintenance = machine_sets(&[&machine]);
        let emptied = run_trace(w, 20, |_| {});
        assert_eq!(
            actions_per_decision(&emptied),
            [format!("c/{pool}/{node}/drain")]
        );

        let mut w = final_world(emptied);
        machine_mut(&mut w, &machine).power = Power::Off;
        let n = node_mut(&mut w, "c", node);
        (n.ready, n.ready_since_ms) = (Tri::False, None);
        for m in w.observed.etcd.values_mut().flat_map(|e| &mut e.members) {
            m.healthy = if m.name == node {
                Tri::False
            } else {
                m.healthy
            };
        }
        let held = run_trace(w, 20, |sim| {
            let later = sim.world.now_ms + 3_600_000;
            sim.advance(later);
        });
        assert_eq!(actions_per_decision(&held), [""; 0], "{node} is left alone");

        let mut w = final_world(held);
        w.desired.maintenance.clear();
        machine_mut(&mut w, &machine).power = Power::On;
        node_mut(&mut w, "c", node).ready = Tri::True;
        for m in w.observed.etcd.values_mut().flat_map(|e| &mut e.members) {
            m.healthy = Tri::True;
        }
        let back = run_trace(w, 20, |_| {});
        assert_eq!(
            actions_per_decision(&back),
            [format!("c/{pool}/{node}/cancel_drain")]
        );
        assert_eq!(
            machine_mut(&mut final_world(back), &machine).status,
            MachineStatus::Deployed
        );
    }
}

#[test]
fn bulk_maintenance_keeps_minimum_availability() {
    let all = ["c-cp-1", "c-cp-2", "c-cp-3"];
    for (size, emptied) in [(1, 0), (3, 1)] {
        let mut w = control_plane_world(size, 0);
        w.desired.maintenance = machine_sets(&all);
        assert_eq!(
            actions_per_decision(&run_trace(w, 30, |_| {})).len(),
            emptied,
            "of {size} members"
        );
    }
    let mut w = control_plane_world(3, 0);
    w.desired.clusters[0].etcd = Etcd::Opaque;
    w.desired.maintenance = machine_sets(&all);
    assert_eq!(
        actions_per_decision(&run_trace(w, 30, |_| {})),
        [""; 0],
        "nobody reports the members"
    );

    let mut w = worker_world(3, 0);
    w.desired.maintenance = machine_sets(&["c-w-1", "c-w-2", "c-w-3"]);
    assert_eq!(
        actions_per_decision(&run_trace(w, 30, |_| {})).len(),
        2,
        "one worker stays"
    );
}

#[test]
fn node_in_maintenance_is_unavailable_to_a_rollout() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").max_parallel = 2;
    add_joined_node(&mut w, "c", "w", "w-4", "f1");
    node_mut(&mut w, "c", "w-4").revision = Some("r2".into());
    w.desired.maintenance = machine_sets(&["c-w-3"]);
    let drains = first_step(w).decision.actions;
    let drains: Vec<&str> = drains
        .iter()
        .filter(|a| is_drain(a))
        .map(|a| a.id.as_str())
        .collect();
    assert_eq!(drains, ["c/w/w-3/drain"], "3 of 4 stay available");
}
