//! Requested maintenance (M-1): nodes are drained, kept out of service and then restored.
use lifecycle_core::{Etcd, MachineSet, MachineStatus, Power, Tri, Verb, World};

use super::{control_plane, is_drain, start_rollout, workers};
use crate::common::scopes::EXPAND;
use crate::common::trace::{TraceStep, first, node_of, place_joined, run};
use crate::common::{machine_for, pool};

/// Returns the actions of each decision, except for records.
fn done(trace: &[TraceStep]) -> Vec<String> {
    let all = trace.iter().flat_map(TraceStep::actions);
    let told = all.filter(|(_, a)| !matches!(a.verb, Verb::Record { .. }));
    told.map(|(_, a)| a.id.clone()).collect()
}

fn machines(ids: &[&str]) -> Vec<MachineSet> {
    ids.iter()
        .map(|id| MachineSet::Machine((*id).into()))
        .collect()
}

fn last(trace: Vec<TraceStep>) -> World {
    trace.into_iter().last().unwrap().world
}

#[test]
fn maintenance_drains_holds_and_restores_a_node() {
    for (mut w, pool, node) in [
        (workers(2, 0), "w", "w-1"),
        (control_plane(3, 0), "cp", "cp-1"),
    ] {
        let machine = format!("c-{node}");
        w.desired.maintenance = machines(&[&machine]);
        let emptied = run(w, 20, |_| {});
        assert_eq!(done(&emptied), [format!("c/{pool}/{node}/drain")]);

        let mut w = last(emptied);
        machine_for(&mut w, &machine).power = Power::Off;
        let n = node_of(&mut w, "c", node);
        (n.ready, n.ready_since_ms) = (Tri::False, None);
        for m in w.observed.etcd.values_mut().flat_map(|e| &mut e.members) {
            m.healthy = if m.name == node {
                Tri::False
            } else {
                m.healthy
            };
        }
        let held = run(w, 20, |sim| {
            let later = sim.world.now_ms + 3_600_000;
            sim.advance(later);
        });
        assert_eq!(done(&held), [""; 0], "{node} is left alone");

        let mut w = last(held);
        w.desired.maintenance.clear();
        machine_for(&mut w, &machine).power = Power::On;
        node_of(&mut w, "c", node).ready = Tri::True;
        for m in w.observed.etcd.values_mut().flat_map(|e| &mut e.members) {
            m.healthy = Tri::True;
        }
        let back = run(w, 20, |_| {});
        assert_eq!(done(&back), [format!("c/{pool}/{node}/cancel_drain")]);
        assert_eq!(
            machine_for(&mut last(back), &machine).status,
            MachineStatus::Deployed
        );
    }
}

#[test]
fn bulk_maintenance_keeps_minimum_availability() {
    let all = ["c-cp-1", "c-cp-2", "c-cp-3"];
    for (size, emptied) in [(1, 0), (3, 1)] {
        let mut w = control_plane(size, 0);
        w.desired.maintenance = machines(&all);
        assert_eq!(
            done(&run(w, 30, |_| {})).len(),
            emptied,
            "of {size} members"
        );
    }
    let mut w = control_plane(3, 0);
    w.desired.clusters[0].etcd = Etcd::Opaque;
    w.desired.maintenance = machines(&all);
    assert_eq!(
        done(&run(w, 30, |_| {})),
        [""; 0],
        "nobody reports the members"
    );

    let mut w = workers(3, 0);
    w.desired.maintenance = machines(&["c-w-1", "c-w-2", "c-w-3"]);
    assert_eq!(done(&run(w, 30, |_| {})).len(), 2, "one worker stays");
}

#[test]
fn node_in_maintenance_is_unavailable_to_a_rollout() {
    let mut w = workers(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    pool(&mut w, "c", "w").max_parallel = 2;
    place_joined(&mut w, "c", "w", "w-4", "f1");
    node_of(&mut w, "c", "w-4").revision = Some("r2".into());
    w.desired.maintenance = machines(&["c-w-3"]);
    let drains = first(w).decision.actions;
    let drains: Vec<&str> = drains
        .iter()
        .filter(|a| is_drain(a))
        .map(|a| a.id.as_str())
        .collect();
    assert_eq!(drains, ["c/w/w-3/drain"], "3 of 4 stay available");
}
