//! Guards: stale observations, mass failures and malformed worlds, with their explanations and wake-up times.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, Desired, DiagnosticCode, DrainState, Erase, Machine,
    MachineStatus, Maintenance, Owner, PendingAction, PoolSpec, State, Tri, Verb, Verdict, World,
    canonical_json, decide, validate,
};

use super::{
    cluster_world, first_action_ids, first_decision, set_machine_owner, start_rollout,
    verdict_and_rule,
};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_unjoined_node, mark_not_ready, node_mut, remove_node_and_machine, set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut};

#[test]
fn an_observation_is_too_old_after_ten_minutes() {
    for (ms, stale) in [(600_000, false), (600_001, true), (i64::MAX, true)] {
        let mut w = cluster_world(0, 3, 1);
        start_rollout(&mut w, "w", EXPAND);
        w.observed.as_of_ms = T0.saturating_sub(ms);
        let expected: &[&str] = if stale { &[] } else { &["c/w/w-4/allocate"] };
        assert_eq!(first_action_ids(&w), expected, "{ms}");
        let d = first_decision(&w);
        assert_eq!(
            d.status.clusters["c"].has(ConditionCode::ObservationStale),
            stale
        );
        if stale {
            assert_eq!(d.next_wakeup_ms, Some(T0 + 30_000));
        }
    }
    // Only drain cancellations remain in the decision.
    let mut w = cluster_world(0, 3, 1);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    mark_not_ready(&mut w, "c", "w-2", 10);
    machine_mut(&mut w, "c-w-2").power = lifecycle_core::Power::Off;
    w.observed.as_of_ms = T0 - 700_000;
    assert_eq!(first_action_ids(&w), ["c/w/w-1/cancel_drain"]);
    // An observation from the future counts as current, and is reported.
    let mut w = cluster_world(0, 3, 1);
    start_rollout(&mut w, "w", EXPAND);
    w.observed.as_of_ms = T0 + 3_600_000;
    assert_eq!(first_action_ids(&w), ["c/w/w-4/allocate"]);
    assert_eq!(
        first_decision(&w).diagnostics[0].code,
        DiagnosticCode::ObservationFromFuture
    );
}

#[test]
fn mass_failure_blocks_removals() {
    let many = |bad: u32| {
        let mut w = cluster_world(0, 9, 3);
        start_rollout(&mut w, "w", CONTRACT);
        set_drain_state(&mut w, "c", "w-9", DrainState::Done);
        for k in 1..=bad {
            mark_not_ready(&mut w, "c", &format!("w-{k}"), 3000);
        }
        w
    };
    let mut w = many(4);
    // Adding nodes is safe, so free machines replace the failed nodes.
    let [a, b, c] = [
        "c/w/w-10/allocate",
        "c/w/w-11/allocate",
        "c/w/w-12/allocate",
    ];
    assert_eq!(first_action_ids(&w), ["c/w/w-9/cancel_drain", a, b, c]);
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::MassFailure));
    assert_eq!(first_decision(&w).next_wakeup_ms, Some(T0 + 30_000));
    // Machines that are off are powered on, but no machine is power-cycled.
    machine_mut(&mut w, "c-w-1").power = lifecycle_core::Power::Off;
    let first = ["c/w/w-9/cancel_drain", "c/w/w-1/power_on"];
    assert_eq!(first_action_ids(&w), [first[0], first[1], a, b, c]);
    // The machine of a failed creation is released.
    add_unjoined_node(
        &mut w,
        "c",
        "w",
        "w-10",
        "f1",
        MachineStatus::FailedDeployment,
    );
    assert!(first_action_ids(&w).contains(&"c/w/w-10/release".to_owned()));
    // Nodes in maintenance count toward neither the failed nodes nor the total.
    let mut w = many(3);
    assert!(
        !first_decision(&w).status.clusters["c"].has(ConditionCode::MassFailure),
        "3 of 9"
    );
    node_mut(&mut w, "c", "w-8").maintenance = Maintenance::Cordoned;
    assert!(
        first_decision(&w).status.clusters["c"].has(ConditionCode::MassFailure),
        "3 of 8"
    );
    node_mut(&mut w, "c", "w-1").maintenance = Maintenance::Cordoned;
    assert!(
        !first_decision(&w).status.clusters["c"].has(ConditionCode::MassFailure),
        "2 of 7"
    );
    // A machine whose node had joined is not released meanwhile, although its node has already left etcd.
    let mut w = cluster_world(3, 4, 0);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
    let view = w.observed.etcd.get_mut("c").unwrap();
    view.members.retain(|m| m.name != "cp-1");
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/release"]);
    for k in 1..=3 {
        mark_not_ready(&mut w, "c", &format!("w-{k}"), 10);
    }
    assert_eq!(first_action_ids(&w), [""; 0]);
    // A mass failure does not stop a deletion.
    let mut w = many(4);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    assert_eq!(first_action_ids(&w).len(), 9);
}

#[test]
fn empty_worlds_and_unmanaged_clusters_cause_no_actions() {
    let w = World::new(T0);
    let d = decide(&w);
    assert!(d.actions.is_empty() && d.explain.is_empty() && d.diagnostics.is_empty());
    assert!(d.status.clusters.is_empty() && d.next_wakeup_ms.is_none());
    // Removing a cluster from the desired state does not delete it.
    let mut w = cluster_world(3, 2, 1);
    w.desired.clusters.clear();
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert!(
        first_decision(&w)
            .diagnostics
            .iter()
            .all(|x| x.code == DiagnosticCode::Unmanaged)
    );
    assert!(!first_decision(&w).diagnostics.is_empty());
}

#[test]
fn duplicates_are_reported_and_no_machine_has_two_owners() {
    // Two nodes claim one machine.
    let mut w = cluster_world(0, 3, 1);
    node_mut(&mut w, "c", "w-2").system_id = Some("c-w-1".into());
    machine_mut(&mut w, "c-w-1").owner.as_mut().unwrap().node = None;
    let d = first_decision(&w);
    let told = |code| d.diagnostics.iter().any(|x| x.code == code);
    assert!(
        told(DiagnosticCode::MachineOwnedTwice),
        "{:?}",
        d.diagnostics
    );
    // A free machine that a node claims is not given to another one.
    let mut w = cluster_world(0, 3, 1);
    pool_mut(&mut w, "c", "w").size = 4;
    assert_eq!(first_action_ids(&w), ["c/w/w-4/allocate"]);
    let twin = w
        .observed
        .machines
        .iter()
        .find(|m| m.system_id == "f1")
        .unwrap()
        .clone();
    w.observed.machines.push(twin);
    pool_mut(&mut w, "c", "w").size = 5;
    assert_eq!(
        first_action_ids(&w),
        ["c/w/w-4/allocate"],
        "listed twice it is still one machine"
    );
    assert!(
        first_decision(&w)
            .diagnostics
            .iter()
            .any(|x| x.code == DiagnosticCode::DuplicateId)
    );
    // Two clusters with the same name do not take each other's machines.
    let mut w = cluster_world(0, 2, 2);
    let mut again = w.desired.clusters[0].clone();
    again.workers[0].size = 4;
    w.desired.clusters.push(again);
    let d = first_decision(&w);
    let destroys = |a: &Action| matches!(a.verb, Verb::Drain { .. } | Verb::Release { .. });
    assert!(!d.actions.iter().any(destroys), "{:?}", d.actions);
    assert!(
        d.diagnostics
            .iter()
            .any(|x| x.code == DiagnosticCode::DuplicateId)
    );
    assert!(!validate(&w.desired).is_empty());
}

#[test]
fn extreme_sizes_and_times_are_handled() {
    for now in [i64::MIN, i64::MIN + 1, -1, 0, i64::MAX] {
        let mut w = cluster_world(3, 2, 1);
        start_rollout(&mut w, "cp", EXPAND);
        w.now_ms = now;
        let text = canonical_json(&decide(&w)).unwrap();
        assert!(!text.is_empty());
    }
    let mut w = cluster_world(0, 2, 3);
    pool_mut(&mut w, "c", "w").size = u32::MAX;
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::InvalidSpec));
    // Scaling to zero removes the workers one at a time.
    let mut w = cluster_world(0, 2, 0);
    pool_mut(&mut w, "c", "w").size = 0;
    assert_eq!(
        super::run_to_completion(w, &[]).tokens,
        "-w-1 w-1✗ -w-2 w-2✗"
    );
}

#[test]
fn schema_errors_are_reported() {
    let desired: Desired = serde_json::from_str(r#"{"schema_version": 2}"#).unwrap();
    assert!(!validate(&desired).is_empty());
    let mut w = cluster_world(0, 3, 1);
    start_rollout(&mut w, "w", EXPAND);
    w.desired.schema_version = 2;
    assert_eq!(
        first_action_ids(&w),
        [""; 0],
        "a shape that is not understood is not acted on"
    );
    assert!(serde_json::from_str::<Desired>(r#"{"no_such_field": 1}"#).is_err());
    let misspelt = r#"{"id": "w", "role": "worker", "size": 1, "revision": "r", "strategy": "blue_green", "resource_pool": "p"}"#;
    assert!(serde_json::from_str::<PoolSpec>(misspelt).is_err());
    // An observation can contain values that this engine version does not know.
    let machine = r#"{"system_id": "m", "hostname": "m", "status": "dancing", "zone": "z", "resource_pool": "default", "arch": "amd64", "cpu": 1,
        "mem_mib": 1, "disk_gb": [1], "power": "sideways", "no_such_field": 1}"#;
    let machine: Machine = serde_json::from_str(machine).unwrap();
    let mut w = cluster_world(0, 2, 0);
    pool_mut(&mut w, "c", "w").size = 3;
    w.observed.machines.push(machine);
    assert_eq!(
        first_action_ids(&w),
        [""; 0],
        "an unknown status is not capacity"
    );
}

#[test]
fn pending_actions_are_counted() {
    // A pending allocation is not repeated, and its machine is not given to another node.
    let mut w = cluster_world(0, 2, 2);
    pool_mut(&mut w, "c", "w").size = 3;
    let d = first_decision(&w);
    let action = d
        .actions
        .iter()
        .find(|a| a.id == "c/w/w-3/allocate")
        .unwrap()
        .clone();
    w.observed.pending = vec![PendingAction::new(action, T0 - 1000)];
    w.memory = d.memory;
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert_eq!(first_decision(&w).status.clusters["c"].pools["w"].live, 3);
    assert_eq!(first_decision(&w).next_wakeup_ms, Some(T0 + 119_000));
    // A pending release is not repeated, and its node counts as being removed.
    let mut w = cluster_world(0, 3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    let d = first_decision(&w);
    let action = d
        .actions
        .iter()
        .find(|a| a.id == "c/w/w-1/release")
        .unwrap()
        .clone();
    w.observed.pending = vec![PendingAction::new(action, T0 - 1000)];
    assert_eq!(first_action_ids(&w), [""; 0]);
    let p = &first_decision(&w).status.clusters["c"].pools["w"];
    assert_eq!((p.live, p.held), (2, 3));
}

#[test]
fn orphaned_allocation_is_released() {
    let mut w = cluster_world(0, 2, 1);
    set_machine_owner(&mut w, "f1", "w-9", MachineStatus::Allocated);
    let d = first_decision(&w);
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert_eq!(d.next_wakeup_ms, Some(T0 + 120_000));
    w.memory = d.memory;
    (w.now_ms, w.observed.as_of_ms) = (T0 + 120_000, T0 + 120_000);
    let d = first_decision(&w);
    assert_eq!(d.actions[0].id, "c/w/f1/release");
    assert!(d.explain.iter().any(|e| e.message.contains("f1")));
    // The machine's timer restarts once a node is observed on it.
    add_unjoined_node(&mut w, "c", "w", "w-9", "f1", MachineStatus::Allocated);
    let memory = first_decision(&w).memory;
    assert!(
        memory
            .machines
            .get("f1")
            .is_none_or(|m| m.orphan_since_ms.is_none())
    );
}

#[test]
fn rollout_eta_matches_step_durations() {
    // 3.3's example and §2: per node 1280 s expand, 1340 s contract (1460 with a quick erase), plus the release in between.
    let eta = |n: u32, strategy, erase, free, done: u32| {
        let mut w = cluster_world(n, 0, free);
        start_rollout(&mut w, "cp", strategy);
        pool_mut(&mut w, "c", "cp").erase = erase;
        for k in 1..=done {
            node_mut(&mut w, "c", &format!("cp-{k}")).revision = Some("r2".into());
        }
        let d = first_decision(&w);
        let p = &d.status.clusters["c"].progress;
        assert_eq!((p.done, p.total), (done, n));
        p.eta_ms.map(|t| (t - T0) / 1000)
    };
    assert_eq!(eta(3, EXPAND, Erase::Quick, 1, 0), Some(4200));
    assert_eq!(eta(3, EXPAND, Erase::None, 1, 0), Some(3 * 1280 + 2 * 60));
    assert_eq!(eta(3, EXPAND, Erase::None, 1, 1), Some(2 * 1280 + 60));
    assert_eq!(eta(3, CONTRACT, Erase::Quick, 0, 0), Some(4380));
    assert_eq!(eta(5, CONTRACT, Erase::None, 0, 2), Some(3 * 1340));
    let mut w = cluster_world(3, 0, 0);
    assert_eq!(
        first_decision(&w).status.clusters["c"].progress.eta_ms,
        None,
        "nothing to do"
    );
    start_rollout(&mut w, "cp", EXPAND);
    assert_eq!(
        first_decision(&w).status.clusters["c"].progress.eta_ms,
        None,
        "no machine is expected to become free"
    );
}

#[test]
fn wait_for_a_releasing_machine_has_an_eta() {
    // Another cluster's machine is expected to be free 60 s after its release began.
    let world = |status| {
        let mut w = cluster_world(0, 3, 1);
        start_rollout(&mut w, "w", EXPAND);
        crate::common::add_running_cluster(
            &mut w,
            ClusterSpec::new("d").worker(PoolSpec::worker("w", 1)),
        );
        let m = machine_mut(&mut w, "f1");
        (m.status, m.status_since_ms) = (status, Some(T0 - 10_000));
        m.owner = Some(Owner {
            cluster: "d".into(),
            pool: Some("w".into()),
            node: Some("w-9".into()),
        });
        w
    };
    let w = world(MachineStatus::Releasing);
    assert_eq!(first_action_ids(&w), [""; 0]);
    let d = first_decision(&w);
    assert_eq!(d.next_wakeup_ms, Some(T0 + 50_000));
    assert_eq!(
        verdict_and_rule(&d, "c/w").map(|e| e.0),
        Some(Verdict::Waiting)
    );
    // The pool's own machine is releasing. The pool is at its machine limit, and wakes at the release deadline.
    let mut w = world(MachineStatus::Releasing);
    machine_mut(&mut w, "f1").owner.as_mut().unwrap().cluster = "c".into();
    assert_eq!(first_decision(&w).next_wakeup_ms, Some(T0 + 290_000));
    // A machine whose release failed is not expected to become free.
    let w = world(MachineStatus::FailedDiskErasing);
    let d = first_decision(&w);
    assert_eq!(
        verdict_and_rule(&d, "c/w").map(|e| e.0),
        Some(Verdict::Blocked)
    );
}

#[test]
fn not_ready_or_unknown_node_is_unavailable() {
    for (change, available) in [
        (
            (|n| (n.ready, n.ready_since_ms) = (Tri::Unknown, Some(T0 - 1000)))
                as fn(&mut lifecycle_core::Node),
            2,
        ),
        (|n| n.cordoned = true, 2),
        (|n| n.maintenance = Maintenance::Cordoned, 2),
        (|n| n.maintenance = Maintenance::Locked, 3),
    ] {
        let mut w = cluster_world(0, 3, 0);
        change(node_mut(&mut w, "c", "w-2"));
        assert_eq!(
            first_decision(&w).status.clusters["c"].pools["w"].available,
            available
        );
        // With two of three nodes available, Contract First starts with the unavailable node.
        start_rollout(&mut w, "w", CONTRACT);
        let first = first_action_ids(&w);
        let expected = if available == 3 {
            "c/w/w-1/drain"
        } else {
            "c/w/w-2/drain"
        };
        assert!(first.iter().all(|a| a == expected), "{first:?}");
    }
}

#[test]
fn lost_node_is_replaced() {
    // If the machine is missing from MAAS or Broken, the Node object is deleted and a replacement is created.
    for status in [
        None,
        Some(MachineStatus::Broken),
        Some(MachineStatus::Missing),
        Some(MachineStatus::Retired),
    ] {
        let mut w = cluster_world(0, 3, 1);
        mark_not_ready(&mut w, "c", "w-2", 10);
        match status {
            None => w.observed.machines.retain(|m| m.system_id != "c-w-2"),
            Some(s) => {
                machine_mut(&mut w, "c-w-2").status = s;
                assert_eq!(
                    first_action_ids(&w),
                    ["c/w/w-4/allocate"],
                    "{s:?}: it may still run"
                );
                machine_mut(&mut w, "c-w-2").power = lifecycle_core::Power::Off;
            }
        }
        assert_eq!(
            first_action_ids(&w),
            ["c/w/w-2/delete_node_object", "c/w/w-4/allocate"],
            "{status:?}"
        );
        // A paused cluster creates no replacement.
        w.desired.clusters[0].paused = true;
        assert_eq!(first_action_ids(&w), ["c/w/w-2/delete_node_object"]);
    }
    // Without a spare machine, the shortage is reported.
    let mut w = cluster_world(0, 3, 0);
    remove_node_and_machine(&mut w, "c", "w-2");
    let d = first_decision(&w);
    assert!(d.actions.is_empty() && d.next_wakeup_ms.is_none());
    assert_eq!(
        verdict_and_rule(&d, "c/w").map(|e| e.0),
        Some(Verdict::Blocked)
    );
    assert_eq!(d.status.clusters["c"].state, State::Updating);
}

#[test]
fn node_with_a_pending_action_gets_no_new_action() {
    // A pending drain cancellation prevents the removal, and a pending removal prevents the cancellation.
    for (pool_id, id, mut w) in [
        ("cp", "cp-1", cluster_world(3, 0, 1)),
        ("w", "w-1", cluster_world(0, 3, 1)),
    ] {
        start_rollout(&mut w, pool_id, CONTRACT);
        set_drain_state(&mut w, "c", id, DrainState::Done);
        assert_eq!(first_action_ids(&w).len(), 1, "{:?}", first_action_ids(&w));
        let verb = Verb::CancelDrain { node: id.into() };
        w.observed.pending = vec![PendingAction::new(
            Action::new("c", pool_id, id, verb),
            T0 - 1000,
        )];
        assert_eq!(first_action_ids(&w), [""; 0]);
    }
    // A removal that has started is not cancelled when its reason disappears.
    let mut w = cluster_world(0, 3, 1);
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    assert_eq!(first_action_ids(&w), ["c/w/w-1/cancel_drain"]);
    let verb = Verb::DetachEndpoint { node: "w-1".into() };
    w.observed.pending = vec![PendingAction::new(
        Action::new("c", "w", "w-1", verb),
        T0 - 1000,
    )];
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn scale_up_eta_excludes_drains() {
    // Each node takes 1090 s, and the batches run sequentially.
    for (size, parallel, rounds) in [(4, 1, 2), (5, 1, 3), (5, 2, 2), (6, 4, 1)] {
        let mut w = cluster_world(0, 2, 9);
        let p = pool_mut(&mut w, "c", "w");
        (p.size, p.max_parallel) = (size, parallel);
        let eta = first_decision(&w).status.clusters["c"].progress.eta_ms;
        assert_eq!(eta, Some(T0 + rounds * 1_090_000), "{size} by {parallel}");
    }
    // Pools update sequentially. Waits for a machine include a secure erase at 150 MB/s.
    let mut w = cluster_world(3, 2, 1);
    start_rollout(&mut w, "cp", EXPAND);
    start_rollout(&mut w, "w", EXPAND);
    let eta = first_decision(&w).status.clusters["c"].progress.eta_ms;
    assert_eq!(eta, Some(T0 + (3 * 1280 + 2 * 60 + 2 * 1280) * 1000));
    let mut w = cluster_world(0, 2, 0);
    start_rollout(&mut w, "w", CONTRACT);
    pool_mut(&mut w, "c", "w").erase = Erase::Secure;
    machine_mut(&mut w, "c-w-1").disk_gb = vec![100];
    let eta = first_decision(&w).status.clusters["c"].progress.eta_ms;
    assert_eq!(
        eta,
        Some(T0 + 2 * (1340 + 3333) * 1000),
        "the larger of the two"
    );
}

#[test]
fn disk_erase_delays_machine_availability() {
    for (erase, wait_s) in [(Erase::None, 50), (Erase::Quick, 170)] {
        let mut w = cluster_world(0, 3, 1);
        start_rollout(&mut w, "w", EXPAND);
        let mut spec = ClusterSpec::new("d").worker(PoolSpec::worker("w", 1));
        spec.workers[0].erase = erase;
        crate::common::add_running_cluster(&mut w, spec);
        let m = machine_mut(&mut w, "f1");
        (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0 - 10_000));
        m.owner = Some(Owner {
            cluster: "d".into(),
            pool: Some("w".into()),
            node: Some("w-9".into()),
        });
        let wakes = first_decision(&w).next_wakeup_ms;
        assert_eq!(wakes, Some(T0 + wait_s * 1000), "{erase:?}");
    }
}
