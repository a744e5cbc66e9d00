//! Deletion, abort and force delete (3.4, 3.7).
use lifecycle_core::{
    ClusterMemory, ConditionCode, DiagnosticCode, DrainState, ForceDelete, Machine, MachineStatus,
    Role, State, UnblockKind, Verb, World,
};

use super::{
    cluster_world, first_action_ids, first_decision, run_to_completion, set_machine_owner,
    start_rollout,
};
use crate::common::scopes::EXPAND;
use crate::common::trace::{add_unjoined_node, mark_not_ready, set_drain_state};
use crate::common::{T0, machine_mut};

const MINUTE_MS: i64 = 60_000;

fn deleting_world(since_ms: i64) -> World {
    let mut w = cluster_world(3, 2, 1);
    w.desired.clusters[0].delete_requested_ms = Some(T0 - since_ms);
    w.memory.clusters.insert(
        "c".into(),
        literal!(ClusterMemory {
            terminating_since_ms: Some(T0 - since_ms),
            ..ClusterMemory::default()
        }),
    );
    w
}

fn request_force_delete(w: &mut World, after_ms: i64) {
    let started = w.memory.clusters["c"].terminating_since_ms.unwrap();
    w.desired.clusters[0].force_delete = Some(ForceDelete::new(
        started + after_ms,
        Role::TenantAdmin,
        String::new(),
    ));
}

#[test]
fn deletions_run_to_completion() {
    let s = run_to_completion(deleting_world(0), &[]);
    assert_eq!(s.tokens, "w-1✗ w-2✗ cp-1✗ cp-2✗ cp-3✗ deleted_c");
    assert_eq!(s.last.status.clusters["c"].state, State::Deleted);
    // In the middle of a rollout: nothing is cancelled, drained or created.
    let mut w = cluster_world(3, 0, 1);
    start_rollout(&mut w, "cp", EXPAND);
    let s = run_to_completion(
        w,
        &[("-cp-1", &|s| {
            s.world.desired.clusters[0].delete_requested_ms = Some(s.world.now_ms);
        })],
    );
    assert_eq!(
        s.tokens,
        "+cp-4 cp-4✓ -cp-1 cp-1✗ cp-2✗ cp-4✗ cp-3✗ deleted_c"
    );
}

#[test]
fn nothing_but_the_gateway_stops_a_deletion() {
    type WorldChange = fn(&mut World);
    let rows: [(&str, WorldChange); 5] = [
        ("paused", |w| w.desired.clusters[0].paused = true),
        ("no view", |w| drop(w.observed.etcd.remove("c"))),
        ("quorum lost", |w| {
            for id in ["cp-1", "cp-2"] {
                mark_not_ready(w, "c", id, 1000);
            }
        }),
        ("mass failure", |w| {
            for id in ["w-1", "w-2", "cp-1"] {
                mark_not_ready(w, "c", id, 1000);
            }
        }),
        ("frozen, outdated", |w| start_rollout(w, "w", EXPAND)),
    ];
    for (name, change) in rows {
        let mut w = deleting_world(0);
        change(&mut w);
        assert_eq!(
            first_action_ids(&w),
            ["c/w/w-1/release", "c/w/w-2/release"],
            "{name}"
        );
    }
}

#[test]
fn leader_or_lowest_node_is_released_last() {
    let last = |leader: Option<&str>| {
        let mut w = deleting_world(0);
        w.observed.nodes.retain(|n| n.pool == "cp");
        w.observed.machines.retain(|m| m.system_id.contains("cp"));
        w.desired.clusters[0].workers.clear();
        for m in &mut w.observed.etcd.get_mut("c").unwrap().members {
            m.leader = leader == Some(m.name.as_str());
        }
        first_action_ids(&w)
    };
    assert_eq!(
        last(Some("cp-2")),
        ["c/cp/cp-1/release", "c/cp/cp-3/release"]
    );
    assert_eq!(last(None), ["c/cp/cp-2/release", "c/cp/cp-3/release"]);
}

#[test]
fn deletion_skips_machines_it_may_not_release() {
    let mut w = deleting_world(0);
    for (id, status) in [
        ("c-w-1", MachineStatus::Broken),
        ("c-w-2", MachineStatus::Retired),
    ] {
        machine_mut(&mut w, id).status = status;
    }
    // The workers count as removed, so the control plane is released next.
    assert_eq!(
        first_action_ids(&w),
        ["c/cp/cp-1/release", "c/cp/cp-2/release"]
    );
    let mut w = deleting_world(0);
    machine_mut(&mut w, "c-w-1").locked = true;
    assert_eq!(first_action_ids(&w), ["c/w/w-2/release"]);
    let d = first_decision(&w);
    assert!(d.status.clusters["c"].has(ConditionCode::MachineLocked));
    assert!(d.explain.iter().any(|e| {
        e.unblocks_when
            .iter()
            .any(|u| u.kind == UnblockKind::Operator)
    }));
    // A machine that appears late is also released.
    let mut w = deleting_world(0);
    set_machine_owner(&mut w, "f1", "w-9", MachineStatus::Deployed);
    assert_eq!(
        first_action_ids(&w),
        ["c/w/w-1/release", "c/w/w-2/release", "c/w/f1/release"]
    );
    // The deletion does not finish while a machine is being released.
    let mut w = deleting_world(0);
    w.observed.nodes.clear();
    w.observed.machines.retain(|m| m.system_id == "c-cp-1");
    machine_mut(&mut w, "c-cp-1").status = MachineStatus::Releasing;
    assert_eq!(first_action_ids(&w), [""; 0]);
    machine_mut(&mut w, "c-cp-1").status = MachineStatus::DiskErasing;
    assert_eq!(first_action_ids(&w), [""; 0]);
    let m = machine_mut(&mut w, "c-cp-1");
    (m.status, m.owner) = (MachineStatus::New, None);
    assert_eq!(first_action_ids(&w), ["c/-/-/finish_deleted"]);
}

#[test]
fn deletion_ignores_a_running_drain() {
    let mut w = deleting_world(0);
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
    assert_eq!(first_action_ids(&w), ["c/w/w-1/release", "c/w/w-2/release"]);
}

#[test]
fn unfinished_control_plane_node_is_released_with_the_workers() {
    let mut w = deleting_world(0);
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deploying);
    assert_eq!(
        first_action_ids(&w),
        ["c/w/w-1/release", "c/w/w-2/release", "c/cp/cp-4/release"]
    );
}

#[test]
fn force_delete_is_checked_against_its_request_time() {
    for (asked, fires) in [
        (899_000, false),
        (899_999, false),
        (900_000, true),
        (900_001, true),
    ] {
        let mut w = deleting_world(20 * MINUTE_MS);
        request_force_delete(&mut w, asked);
        let done = first_decision(&w)
            .actions
            .iter()
            .find_map(|a| match &a.verb {
                Verb::FinishDeleted {
                    orphans, forced, ..
                } => Some((orphans.clone(), *forced)),
                _ => None,
            });
        let all = ["c-cp-1", "c-cp-2", "c-cp-3", "c-w-1", "c-w-2"]
            .map(ToOwned::to_owned)
            .to_vec();
        assert_eq!(done, fires.then_some((all, true)), "{asked}");
    }
}

#[test]
fn end_of_force_delete_wait_wakes_the_engine() {
    for (since, wake) in [
        (1, Some(T0 + 15 * MINUTE_MS - 1)),
        (15 * MINUTE_MS - 1, Some(T0 + 1)),
    ] {
        let mut w = deleting_world(since);
        // Everything is released already, and no deadline is nearer.
        for m in w.observed.machines.iter_mut().filter(|m| m.owner.is_some()) {
            m.locked = true;
        }
        let next = first_decision(&w).next_wakeup_ms;
        assert!(next.is_some() && next <= wake, "{next:?} {wake:?}");
    }
}

#[test]
fn setting_the_clock_back_does_not_affect_force_delete() {
    let mut w = deleting_world(10 * MINUTE_MS);
    w.memory.clock_hwm_ms = Some(T0 + 4 * MINUTE_MS);
    // The clock's high-water mark is at 14 minutes.
    request_force_delete(&mut w, 14 * MINUTE_MS);
    let d = first_decision(&w);
    assert!(!d.actions.iter().any(|a| a.id.ends_with("finish_deleted")));
    assert_eq!(d.memory.clock_hwm_ms, Some(T0 + 4 * MINUTE_MS));
    let told = d
        .diagnostics
        .iter()
        .find(|x| x.code == DiagnosticCode::ClockWentBackwards);
    assert_eq!(told.unwrap().args["by_ms"], 4 * MINUTE_MS);
    // A force delete accepted by the high-water mark still runs after the clock is set back.
    let mut w = deleting_world(10 * MINUTE_MS);
    w.memory.clock_hwm_ms = Some(T0 + 5 * MINUTE_MS);
    request_force_delete(&mut w, 15 * MINUTE_MS);
    assert!(first_action_ids(&w).contains(&"c/-/-/finish_deleted".to_owned()));
}

#[test]
fn orphans_stay_foreign_until_they_are_released() {
    let mut w = cluster_world(0, 2, 0);
    let obs = w.observed.clusters.get_mut("c").unwrap();
    obs.state = Some("deleted".into());
    obs.orphans = vec!["c-w-1".into(), "c-w-2".into()];
    let spec =
        lifecycle_core::ClusterSpec::new("d").worker(lifecycle_core::PoolSpec::worker("w", 1));
    w.desired.clusters.push(spec);
    assert_eq!(
        first_action_ids(&w),
        [""; 0],
        "nothing is released, nothing taken"
    );
    let m = machine_mut(&mut w, "c-w-1");
    (m.status, m.owner) = (MachineStatus::Ready, None);
    assert_eq!(first_action_ids(&w), ["d/w/w-1/allocate"]);
}

#[test]
fn abort_releases_all_machines() {
    let mut w = crate::common::scopes::cluster_creation(3, 2, 5).world;
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Deploying);
    w.desired.clusters[0].abort_requested_ms = Some(T0);
    assert_eq!(
        first_decision(&w).status.clusters["c"].state,
        State::Aborting
    );
    let s = run_to_completion(w, &[]);
    assert_eq!(s.tokens, "cp-1! deleted_c");
    // A delete is ignored until provisioning has finished.
    let mut w = crate::common::scopes::cluster_creation(3, 2, 5).world;
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Deploying);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    assert_eq!(
        first_decision(&w).status.clusters["c"].state,
        State::Provisioning
    );
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn machine_with_a_new_owner_is_skipped() {
    let mut w = deleting_world(0);
    w.observed.machines.push({
        let mut m = Machine::ready("x", "z1", 16, 65_536, 500);
        m.status = MachineStatus::Deployed;
        m.owner = Some(lifecycle_core::Owner {
            cluster: "somebody".into(),
            pool: None,
            node: None,
        });
        m
    });
    assert_eq!(first_action_ids(&w), ["c/w/w-1/release", "c/w/w-2/release"]);
    let d = first_decision(&w);
    assert!(
        d.diagnostics
            .iter()
            .any(|x| x.code == DiagnosticCode::Unmanaged)
    );
}

#[test]
fn deletion_waits_for_pending_actions() {
    let pending = |w: &mut World, node: &str, verb: Verb| {
        w.observed.pending = vec![lifecycle_core::PendingAction::new(
            lifecycle_core::Action::new("c", "w", node, verb),
            T0 - 1000,
        )];
    };
    // The release is already issued and the node is gone. The machine is not released again under another name.
    let mut w = deleting_world(0);
    w.observed.nodes.retain(|n| n.id != "w-1");
    let verb = Verb::Release {
        system_id: "c-w-1".into(),
        erase: lifecycle_core::Erase::None,
    };
    pending(&mut w, "w-1", verb);
    assert_eq!(first_action_ids(&w), ["c/w/w-2/release"]);
    // A pending allocation may still add a machine, so the deletion is not finished.
    let mut w = deleting_world(0);
    w.observed.nodes.clear();
    w.observed.machines.retain(|m| m.system_id == "f1");
    let verb = Verb::Allocate {
        node: "w-3".into(),
        system_id: "f1".into(),
        zone: "z1".into(),
    };
    pending(&mut w, "w-3", verb);
    assert_eq!(first_action_ids(&w), [""; 0]);
    w.observed.pending.clear();
    assert_eq!(first_action_ids(&w), ["c/-/-/finish_deleted"]);
}

#[test]
fn force_delete_needs_an_administrator() {
    for (role, fires) in [
        (Role::TenantAdmin, true),
        (Role::ProjectAdmin, true),
        (Role::Other, false),
    ] {
        let mut w = deleting_world(15 * MINUTE_MS);
        request_force_delete(&mut w, 15 * MINUTE_MS);
        w.desired.clusters[0]
            .force_delete
            .as_mut()
            .unwrap()
            .actor_role = role;
        let ends = first_action_ids(&w).contains(&"c/-/-/finish_deleted".to_owned());
        assert_eq!(ends, fires, "{role:?}");
    }
}

#[test]
fn remembered_deletion_start_overrides_observed_start() {
    let mut w = deleting_world(15 * MINUTE_MS);
    request_force_delete(&mut w, 15 * MINUTE_MS);
    let seen = w.observed.clusters.get_mut("c").unwrap();
    seen.deletion_started_ms = Some(T0 - MINUTE_MS);
    let ends = |w: &World| first_action_ids(w).contains(&"c/-/-/finish_deleted".to_owned());
    assert!(ends(&w));
    w.memory.clusters.clear();
    assert!(!ends(&w), "nothing is remembered: one minute");
}

#[test]
fn endpoints_are_detached_when_the_last_machine_is_releasing() {
    let mut w = deleting_world(0);
    for k in 1..=3 {
        crate::common::trace::node_mut(&mut w, "c", &format!("cp-{k}")).endpoint_attached =
            Some(true);
    }
    assert_eq!(first_action_ids(&w), ["c/w/w-1/release", "c/w/w-2/release"]);
    for m in &mut w.observed.machines {
        if m.owner.is_some() {
            m.status = MachineStatus::Releasing;
        }
    }
    let mut all = first_action_ids(&w);
    all.sort();
    assert_eq!(
        all,
        [1, 2, 3].map(|k| format!("c/cp/cp-{k}/detach_endpoint"))
    );
}
