//! Machines that are being released, machines that cannot be released, and etcd whose state is not reported.
use lifecycle_core::{ConditionCode, Etcd, MachineStatus, OnNoSpare, World};

use super::{
    all_action_ids, control_plane_world, is_allocation, is_blocked_by_rule, is_drain,
    start_rollout, worker_world,
};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{add_unjoined_node, first_step, node_mut, set_drain_state};
use crate::common::{T0, machine_mut, pool_mut};

/// A released worker machine that has had this status for the given number of seconds.
fn with_releasing_machine(status: MachineStatus, seconds: i64) -> World {
    let mut w = worker_world(3, 1);
    pool_mut(&mut w, "c", "w").strategy = CONTRACT;
    let n = node_mut(&mut w, "c", "w-1");
    n.object = false;
    let m = machine_mut(&mut w, "c-w-1");
    (m.status, m.status_since_ms) = (status, Some(T0 - seconds * 1000));
    pool_mut(&mut w, "c", "w").size = 2;
    w
}

#[test]
fn a_failed_release_is_tried_again_after_1_2_4_and_at_most_60_minutes() {
    let waits = [60, 120, 240, 480, 960, 1920, 3600, 3600];
    for (tries, s) in (0..).zip(waits) {
        for (ms, again) in [(s * 1000 - 1, false), (s * 1000, true)] {
            let mut w = with_releasing_machine(MachineStatus::FailedReleasing, 100_000);
            machine_mut(&mut w, "c-w-1").status_since_ms = Some(T0 - ms);
            if tries > 0 {
                let mem = w.memory.machines.entry("c-w-1".into()).or_default();
                (mem.tries, mem.tried_ms) = (tries, Some(T0 - ms));
            }
            for deleting in [false, true] {
                let asked = deleting.then_some(T0);
                w.desired.clusters[0].delete_requested_ms = asked;
                let taken = first_step(w.clone());
                let id = "c/w/w-1/release";
                assert_eq!(
                    all_action_ids(&taken).contains(&id),
                    again,
                    "{tries} tries, {ms} ms ago"
                );
                let noted = &taken.decision.memory.machines["c-w-1"];
                assert!(!again || (noted.tries, noted.tried_ms) == (tries + 1, Some(T0)));
                assert!(again || taken.decision.next_wakeup_ms == Some(T0 + 1));
            }
        }
    }
}

#[test]
fn overdue_release_is_stuck_and_no_longer_counts_as_held() {
    use MachineStatus::{DiskErasing, FailedDiskErasing, Releasing};
    for (status, s, stuck) in [
        (Releasing, 299, false),
        (Releasing, 300, true),
        (DiskErasing, 2099, false),
        (DiskErasing, 2100, true),
        (FailedDiskErasing, 0, true),
    ] {
        let mut w = with_releasing_machine(status, s);
        pool_mut(&mut w, "c", "w").size = 3;
        pool_mut(&mut w, "c", "w").strategy = EXPAND;
        // Another node is also lost. The pool holds two machines plus the releasing machine, and its limit is four.
        let taken = first_step(w);
        assert_eq!(
            taken.decision.status.clusters["c"].has(ConditionCode::ReturnStuck),
            stuck,
            "{status:?} for {s} s"
        );
        assert_eq!(
            taken.decision.status.clusters["c"].pools["w"].held,
            if stuck { 2 } else { 3 }
        );
    }
}

#[test]
fn a_locked_machine_is_never_released() {
    let mut w = worker_world(3, 1);
    pool_mut(&mut w, "c", "w").size = 4;
    add_unjoined_node(
        &mut w,
        "c",
        "w",
        "w-4",
        "f1",
        MachineStatus::FailedDeployment,
    );
    machine_mut(&mut w, "f1").locked = true;
    let taken = first_step(w);
    assert!(
        !all_action_ids(&taken)
            .iter()
            .any(|id| id.ends_with("release")),
        "{:?}",
        all_action_ids(&taken)
    );
    assert!(taken.decision.status.clusters["c"].has(ConditionCode::MachineLocked));
    // A deletion does not release a locked machine either.
    let mut w = worker_world(2, 0);
    machine_mut(&mut w, "c-w-1").locked = true;
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    assert_eq!(all_action_ids(&first_step(w)), ["c/w/w-2/release"]);
}

#[test]
fn locked_machine_is_polled_with_exponential_back_off() {
    let mut w = worker_world(2, 0);
    machine_mut(&mut w, "c-w-1").locked = true;
    w.desired.clusters[0].delete_requested_ms = Some(T0 - 900_000);
    // The other machine is already released, so there is no other wake-up.
    w.observed.machines.retain(|m| m.system_id != "c-w-2");
    w.observed.nodes.retain(|n| n.id != "w-2");
    let mut asked = Vec::new();
    for _ in 0..9 {
        let taken = first_step(w.clone());
        assert!(
            all_action_ids(&taken).is_empty(),
            "never while it is locked"
        );
        assert!(is_blocked_by_rule(&taken, "3.4"));
        let at = taken.decision.next_wakeup_ms.unwrap();
        asked.push((at - w.now_ms) / 60_000);
        // An intermediate decision does not restart the timer.
        (w.memory, w.now_ms) = (taken.decision.memory, w.now_ms + 10_000);
        let between = first_step(w.clone()).decision;
        assert_eq!(between.next_wakeup_ms, Some(at));
        (w.memory, w.now_ms) = (between.memory, at);
        w.observed.as_of_ms = at;
    }
    assert_eq!(asked, [1, 2, 4, 8, 16, 32, 60, 60, 60]);
    machine_mut(&mut w, "c-w-1").locked = false;
    let taken = first_step(w);
    assert_eq!(
        all_action_ids(&taken),
        ["c/w/w-1/release"],
        "as soon as it is unlocked"
    );
    assert!(!taken.decision.memory.machines.contains_key("c-w-1"));
}

#[test]
fn broken_machine_is_neither_released_nor_awaited() {
    let mut w = worker_world(2, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    machine_mut(&mut w, "c-w-1").status = MachineStatus::Broken;
    machine_mut(&mut w, "c-w-2").status = MachineStatus::Missing;
    assert_eq!(all_action_ids(&first_step(w)), ["c/-/-/finish_deleted"]);
}

#[test]
fn unreported_etcd_blocks_node_removal() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    w.desired.clusters[0].etcd = Etcd::Opaque;
    w.observed.etcd.clear();
    let taken = first_step(w);
    assert!(!taken.decision.actions.iter().any(is_drain));
    assert!(taken.decision.status.clusters["c"].has(ConditionCode::EtcdNotObservable));
    assert!(is_blocked_by_rule(&taken, "3.5.0"));
}

#[test]
fn external_etcd_allows_removal_while_another_node_is_active() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    w.desired.clusters[0].etcd = Etcd::External;
    w.observed.etcd.clear();
    assert_eq!(
        first_step(w.clone())
            .decision
            .actions
            .iter()
            .filter(|a| is_drain(a))
            .count(),
        1
    );
    set_drain_state(&mut w, "c", "cp-1", lifecycle_core::DrainState::Done);
    let release = "c/cp/cp-1/release";
    assert!(
        all_action_ids(&first_step(w.clone())).contains(&release),
        "there is no member to remove"
    );
    for id in ["cp-2", "cp-3"] {
        crate::common::trace::mark_not_ready(&mut w, "c", id, 10);
    }
    assert!(
        !all_action_ids(&first_step(w))
            .iter()
            .any(|id| id.ends_with("release")),
        "no other is active"
    );
}

#[test]
fn fallback_waits_for_a_releasing_machine() {
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").on_no_spare = OnNoSpare::FallbackContract;
    assert_eq!(
        first_step(w.clone())
            .decision
            .actions
            .iter()
            .filter(|a| is_drain(a))
            .count(),
        1
    );
    let m = machine_mut(&mut w, "c-w-1");
    (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0 - 1000));
    let taken = first_step(w);
    assert!(
        !taken
            .decision
            .actions
            .iter()
            .any(|a| is_drain(a) || is_allocation(a)),
        "{:?}",
        all_action_ids(&taken)
    );
}
