//! Safety rules for a single pool.
use lifecycle_core::{
    Action, ClusterSpec, DrainBy, MachineStatus, Maintenance, OnDrainDeadline, OnNoSpare, PoolSpec,
    Repave, State, Strategy, Tri, Verb, Version, World,
};

use super::{
    assert_never, assert_never_while, control_plane_world, is_allocation, is_drain, start_rollout,
    worker_world,
};
use crate::common::scopes::{self, CONTRACT, EXPAND};
use crate::common::trace::{
    TraceStep, add_etcd_member, add_joined_node, add_unjoined_node, first_step, mark_not_ready,
    node_mut, remove_node_and_machine, run_trace, set_drain_state,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

/// 3.5.1: a node is drained only if it can be replaced.
#[test]
fn irreplaceable_node_is_not_drained() {
    for of_workers in [false, true] {
        let mut w = scopes::rollout_on_undersized_machines(of_workers).world;
        let trace = run_trace(w.clone(), 5, |_| {});
        pool_mut(&mut w, "c", if of_workers { "w" } else { "cp" }).min_cpu = 1;
        assert_never(
            &trace,
            &run_trace(w, 5, |_| {}),
            "3.5.1 replaceable",
            is_drain,
        );
    }
}

/// I-A2: a machine that is being released still counts as held.
#[test]
fn releasing_machine_counts_as_held() {
    let mut w = control_plane_world(3, 2);
    start_rollout(&mut w, "cp", EXPAND);
    add_joined_node(&mut w, "c", "cp", "cp-4", "f1");
    add_etcd_member(&mut w, "c", "cp-4", false, Tri::True);
    let m = machine_mut(&mut w, "c-cp-1");
    (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0 - 10_000));
    w.observed.etcd.get_mut("c").unwrap().members.remove(0);
    let trace = [first_step(w.clone())];
    remove_node_and_machine(&mut w, "c", "cp-1");
    assert_never(&trace, &[first_step(w)], "I-A2", is_allocation);
}

/// I-A1: the minimum number of nodes stays available.
#[test]
fn minimum_availability_is_kept() {
    let available = |w: &World| {
        let well = |n: &&lifecycle_core::Node| {
            n.ready.is_true() && !n.cordoned && n.maintenance == Maintenance::None
        };
        w.observed.nodes.iter().filter(well).count()
    };
    let keeps = |trace: &[TraceStep], control: &[TraceStep], least: usize| {
        assert_never_while(trace, control, "I-A1", is_drain, |w, _| {
            available(w) <= least
        });
    };
    // Contract First with one node in maintenance.
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    let control = run_trace(w.clone(), 5, |_| {});
    let n = node_mut(&mut w, "c", "w-3");
    (n.revision, n.maintenance) = (Some("r2".into()), Maintenance::Cordoned);
    keeps(&run_trace(w, 5, |_| {}), &control, 2);
    // The pool has a surplus, and an operator drains one node.
    let mut w = worker_world(4, 0);
    pool_mut(&mut w, "c", "w").size = 3;
    let control = run_trace(w.clone(), 5, |_| {});
    let n = node_mut(&mut w, "c", "w-4");
    n.maintenance = Maintenance::Cordoned;
    n.drain.by = DrainBy::Operator;
    keeps(&run_trace(w, 5, |_| {}), &control, 3);
}

/// I-A2: the node count never exceeds size plus surge.
#[test]
fn pool_never_exceeds_size_plus_surge() {
    let mut w = worker_world(3, 3);
    let one_more = Strategy::Custom {
        max_surge: lifecycle_core::Pct::Count(1),
        max_unavailable: lifecycle_core::Pct::Count(0),
    };
    start_rollout(&mut w, "w", one_more);
    pool_mut(&mut w, "c", "w").max_parallel = 3;
    let n = first_step(w)
        .decision
        .actions
        .iter()
        .filter(|a| is_allocation(a))
        .count();
    assert_eq!(n, 1, "I-A2 of 3 nodes and a surge of 1");
}

/// I-A4: two failures of a revision end its rollout.
#[test]
fn two_failures_suspend_a_rollout() {
    let mut w = worker_world(5, 3);
    start_rollout(&mut w, "w", EXPAND);
    let failed = MachineStatus::FailedDeployment;
    add_unjoined_node(&mut w, "c", "w", "w-6", "f1", failed);
    let control = run_trace(w.clone(), 40, |_| {});
    add_unjoined_node(&mut w, "c", "w", "w-7", "f2", failed);
    let trace = run_trace(w, 40, |_| {});
    assert_never(&trace, &control, "I-A4", |a| {
        is_allocation(a) || is_drain(a)
    });
    assert!(trace.len() < 40, "it comes to rest");
}

/// 3.5.1: Expand First drains no node without a spare.
#[test]
fn expand_first_falls_back_only_if_configured() {
    for mut w in [control_plane_world(3, 0), worker_world(3, 0)] {
        let id = if w.desired.clusters[0].control_plane.is_some() {
            "cp"
        } else {
            "w"
        };
        start_rollout(&mut w, id, EXPAND);
        pool_mut(&mut w, "c", id).on_no_spare = OnNoSpare::FallbackContract;
        let control = run_trace(w.clone(), 5, |_| {});
        pool_mut(&mut w, "c", id).on_no_spare = OnNoSpare::Wait;
        assert_never(&run_trace(w, 5, |_| {}), &control, "3.5.1 wait", is_drain);
    }
}

/// W-b: no node is replaced while more than `max_unhealthy` are unhealthy.
#[test]
fn remediation_stops_above_max_unhealthy() {
    let mut w = worker_world(12, 2);
    pool_mut(&mut w, "c", "w").max_unhealthy = lifecycle_core::Pct::Percent(10);
    for id in ["w-1", "w-2"] {
        mark_not_ready(&mut w, "c", id, 2000);
        // All repair steps have been tried.
        w.memory
            .nodes
            .entry(format!("c/{id}"))
            .or_default()
            .power_cycle_ms = Some(T0 - 1_200_000);
    }
    let trace = [first_step(w.clone())];
    // One unhealthy node of twelve may be replaced.
    let n = node_mut(&mut w, "c", "w-2");
    (n.ready, n.ready_since_ms) = (Tri::True, Some(T0 - 1000));
    assert_never(&trace, &[first_step(w)], "W-b", is_drain);
}

/// I-L7: no worker is newer than the control plane.
#[test]
fn worker_is_never_newer_than_the_control_plane() {
    // The control plane is upgrading from 1.33 to 1.34, and the pool's only worker is lost.
    let mut w = world_with_spares(2);
    let at = |p: PoolSpec, minor| {
        literal!(PoolSpec {
            k8s_version: Some(Version::new(1, minor, 0)),
            ..p
        })
    };
    let spec = ClusterSpec::new("c")
        .control_plane(at(PoolSpec::control_plane("cp", 3), 33))
        .worker(at(PoolSpec::worker("w", 1), 33));
    add_running_cluster(&mut w, spec);
    remove_node_and_machine(&mut w, "c", "w-1");
    for id in ["cp", "w"] {
        start_rollout(&mut w, id, EXPAND);
        pool_mut(&mut w, "c", id).k8s_version = Some(Version::new(1, 34, 0));
    }
    let trace = run_trace(w, 300, |_| {});
    let is_for_workers = |a: &Action| a.pool() == Some("w");
    // The end of the trace, after the control plane is upgraded, is the control case.
    assert_never_while(&trace, &trace, "I-L7", is_for_workers, |w, _| {
        let of_etcd = |id: &str| w.observed.etcd["c"].members.iter().any(|m| m.name == id);
        let old = |n: &lifecycle_core::Node| {
            of_etcd(&n.id) && n.k8s_version == Some(Version::new(1, 33, 0))
        };
        w.observed.nodes.iter().any(old)
    });
    let refilled = |(_, a): (&World, &Action)| a.pool() == Some("w") && is_allocation(a);
    assert!(
        trace.iter().flat_map(TraceStep::actions).any(refilled),
        "then it is refilled"
    );
}

/// G49: nothing is repaved without approval.
#[test]
fn repave_needs_approval() {
    for repave in [Repave::Pending, Repave::Reverted] {
        let mut w = worker_world(3, 1);
        start_rollout(&mut w, "w", EXPAND);
        pool_mut(&mut w, "c", "w").approved_revision = Some("r1".into());
        let control = run_trace(w.clone(), 3, |_| {});
        w.desired.clusters[0].repave = repave;
        assert_never(&run_trace(w, 3, |_| {}), &control, "G49", |a| {
            is_allocation(a) || is_drain(a)
        });
    }
}

/// I-A3: the engine never changes a locked machine.
#[test]
fn locked_machine_is_untouched() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    let control = run_trace(w.clone(), 100, |_| {});
    node_mut(&mut w, "c", "w-1").maintenance = Maintenance::Locked;
    machine_mut(&mut w, "c-w-2").locked = true;
    let trace = run_trace(w, 100, |_| {});
    for node in ["w-1", "w-2"] {
        assert_never(&trace, &control, "I-A3", |a| a.node() == Some(node));
    }
    let last = trace.last().unwrap();
    assert!(
        last.decision.status.clusters["c"].state == State::Running,
        "all others are rolled"
    );
}

/// 3.5.2b: no node is replaced during a mass failure.
#[test]
fn mass_failure_stops_replacements() {
    let mut w = worker_world(9, 2);
    pool_mut(&mut w, "c", "w").max_unhealthy = lifecycle_core::Pct::Percent(100);
    mark_not_ready(&mut w, "c", "w-1", 400);
    let control = first_step(w.clone());
    for k in 2..=4 {
        mark_not_ready(&mut w, "c", &format!("w-{k}"), 400);
    }
    assert_never(&[first_step(w)], &[control], "3.5.2b", |a| {
        !matches!(
            a.verb,
            Verb::PowerOn { .. }
                | Verb::Record { .. }
                | Verb::Notify { .. }
                | Verb::Allocate { .. }
        )
    });
}

/// 3.5.2a: the engine does not act on a stale observation.
#[test]
fn stale_observation_blocks_actions() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    w.observed.as_of_ms = T0 - 600_001;
    let trace = [first_step(w.clone())];
    // An observation that is ten minutes old is not yet stale.
    w.observed.as_of_ms = T0 - 600_000;
    assert_never(&trace, &[first_step(w)], "3.5.2a", |_| true);
}

/// M-2: the engine skips a node that an operator took out of service.
#[test]
fn node_taken_out_of_service_is_skipped() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    mark_not_ready(&mut w, "c", "w-2", 1000);
    machine_mut(&mut w, "c-w-2").power = lifecycle_core::Power::Off;
    let control = run_trace(w.clone(), 60, |_| {});
    let n = node_mut(&mut w, "c", "w-2");
    n.cordoned = true;
    (n.drain.by, n.drain.state) = (DrainBy::Operator, lifecycle_core::DrainState::Done);
    assert_never(&run_trace(w, 60, |_| {}), &control, "M-2", |a| {
        a.node() == Some("w-2")
    });
}

/// 3.4: a disruption budget is overridden only if the user chose force.
#[test]
fn disruption_budget_holds_unless_forced() {
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", lifecycle_core::DrainState::Blocked);
    node_mut(&mut w, "c", "w-1").drain.started_ms = Some(T0 - 1_000_000);
    let trace = [first_step(w.clone())];
    pool_mut(&mut w, "c", "w").on_drain_deadline = OnDrainDeadline::Force;
    assert_never(&trace, &[first_step(w)], "a budget", |a| {
        matches!(a.verb, Verb::Release { .. })
    });
}

/// W-a: a node is removed only once another pool can run its workloads.
#[test]
fn pool_removal_waits_for_capacity_in_another_pool() {
    let mut w = worker_world(2, 2);
    let spec = &mut w.desired.clusters[0];
    spec.workers = vec![PoolSpec::worker("new", 2)];
    // The longer run reaches the point at which the new pool is ready.
    let control = run_trace(w.clone(), 100, |_| {});
    assert_never(&run_trace(w, 6, |_| {}), &control, "W-a", is_drain);
}
