//! Regression tests for corner cases of the rules.
use lifecycle_core::{
    ClusterSpec, ConditionCode, DrainState, Erase, Explain, ForceDelete, Machine, MachineMemory,
    MachineStatus, ManagedBy, OnDrainDeadline, Pace, PcgObs, PendingAction, PoolSpec, Power,
    Repave, Role, Rollout, RolloutMemory, Simulation, State, Tri, Verb, Verdict, World, decide,
    guard_holds,
};

use super::{
    all_action_ids, control_plane_world, is_allocation, is_blocked_by_rule, start_rollout,
    worker_world,
};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    TraceStep, add_etcd_member, add_gateway, add_joined_node, add_unjoined_node, first_step,
    mark_not_ready, node_mut, set_drain_state,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

fn explanation_for<'t>(t: &'t TraceStep, subject: &str) -> Option<&'t Explain> {
    t.decision.explain.iter().find(|e| e.subject == subject)
}

fn count_conditions(t: &TraceStep, code: ConditionCode) -> usize {
    let all = &t.decision.status.clusters["c"].conditions;
    all.iter().filter(|c| c.code == code).count()
}

/// A new single-node control plane whose first two nodes failed a minute ago and have been cleaned up.
fn world_after_two_failed_nodes() -> World {
    let mut w = world_with_spares(3);
    let spec = ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 1));
    w.desired.clusters.push(spec);
    let mem = w.memory.pools.entry("c/cp".into()).or_default();
    mem.last_k = 2;
    mem.rollout = Some(literal!(RolloutMemory {
        revision: "r1".into(),
        started_ms: T0 - 2_000_000,
        last_progress_ms: T0 - 60_000,
        failures: 2,
        failed_ms: Some(T0 - 60_000),
        ..RolloutMemory::default()
    }));
    w
}

#[test]
fn new_cluster_retries_failed_first_nodes_after_back_off() {
    let mut w = world_after_two_failed_nodes();
    let taken = first_step(w.clone());
    assert!(
        all_action_ids(&taken).is_empty(),
        "{:?}",
        all_action_ids(&taken)
    );
    assert_eq!(taken.decision.next_wakeup_ms, Some(T0 + 240_000));
    assert_eq!(explanation_for(&taken, "c").unwrap().rule, "3.5.6");
    w.now_ms = T0 + 240_000;
    w.observed.as_of_ms = w.now_ms;
    assert_eq!(all_action_ids(&first_step(w)), ["c/cp/cp-3/allocate"]);
}

#[test]
fn allocated_machine_is_deployed_during_creation_back_off() {
    let mut w = world_after_two_failed_nodes();
    add_unjoined_node(&mut w, "c", "cp", "cp-3", "f1", MachineStatus::Allocated);
    let n = node_mut(&mut w, "c", "cp-3");
    (n.created_ms, n.revision) = (T0 - 10_000, None);
    assert_eq!(all_action_ids(&first_step(w)), ["c/cp/cp-3/deploy"]);
}

#[test]
fn machine_failure_is_counted_at_release_not_during_drain() {
    let mut w = worker_world(3, 1);
    mark_not_ready(&mut w, "c", "w-1", 3600);
    let cycled = w.memory.nodes.entry("c/w-1".into()).or_default();
    cycled.power_cycle_ms = Some(T0 - 700_000);
    let taken = first_step(w.clone());
    assert_eq!(all_action_ids(&taken), ["c/w/w-1/drain"]);
    assert!(taken.decision.memory.machines.is_empty(), "it may recover");
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    let taken = first_step(w);
    assert!(all_action_ids(&taken).contains(&"c/w/w-1/release"));
    let mem = &taken.decision.memory.machines["c-w-1"];
    assert_eq!(mem.failures, [T0]);
    assert_eq!(mem.quarantined_until_ms, Some(T0 + 1_800_000));
}

#[test]
fn irreplaceable_worker_does_not_block_others() {
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    pool_mut(&mut w, "c", "w").min_cpu = 16;
    machine_mut(&mut w, "c-w-1").cpu = 8;
    assert!(all_action_ids(&first_step(w.clone())).contains(&"c/w/w-2/drain"));
    for id in ["w-2", "w-3"] {
        node_mut(&mut w, "c", id).revision = Some("r2".into());
    }
    let taken = first_step(w);
    assert!(
        !all_action_ids(&taken)
            .iter()
            .any(|id| id.ends_with("/drain"))
    );
    let e = explanation_for(&taken, "c/w/w-1").unwrap();
    let text = "replacing w-1 would shrink the pool: no matching machine is free, and c-w-1 has 8 CPUs, but the pool now requires 16";
    assert_eq!((e.verdict, e.message.as_str()), (Verdict::Blocked, text));
}

#[test]
fn unmet_machine_constraint_is_reported() {
    type PoolChange = fn(&mut PoolSpec);
    let cases: [(PoolChange, &str); 5] = [
        (
            |p| p.min_mem_mib = 99_999,
            "has 65536 MiB memory, but the pool now requires 99999",
        ),
        (
            |p| p.min_disk_gb = 600,
            "has 500 GB disk, but the pool now requires 600",
        ),
        (
            |p| p.tags = vec!["gpu".into()],
            "has no tags, but the pool now requires gpu",
        ),
        (
            |p| p.arch = Some("arm64".into()),
            "has architecture amd64/generic, but the pool now requires arm64",
        ),
        (
            |p| p.resource_pool = "x".into(),
            "has resource pool default, but the pool now requires x",
        ),
    ];
    for (change, expected) in cases {
        let mut w = worker_world(1, 0);
        start_rollout(&mut w, "w", CONTRACT);
        change(pool_mut(&mut w, "c", "w"));
        let taken = first_step(w);
        let message = &explanation_for(&taken, "c/w/w-1").unwrap().message;
        assert!(message.contains(expected), "{message}");
    }
}

#[test]
fn waiting_rollout_wakes_when_the_quarantine_ends() {
    let mut w = worker_world(1, 0);
    start_rollout(&mut w, "w", CONTRACT);
    let until = T0 + 900_000;
    let mem = literal!(MachineMemory {
        failures: vec![T0 - 1000],
        quarantined_until_ms: Some(until),
        ..MachineMemory::default()
    });
    w.memory.machines.insert("c-w-1".into(), mem);
    let taken = first_step(w);
    assert!(is_blocked_by_rule(&taken, "W-f"));
    assert_eq!(taken.decision.next_wakeup_ms, Some(until));
    let message = &explanation_for(&taken, "c/w/w-1").unwrap().message;
    assert!(message.contains("is quarantined"), "{message}");
}

#[test]
fn reclaim_waits_for_a_quick_release_but_not_a_long_erase() {
    for (erase, cancelled_drains) in [(Erase::Quick, false), (Erase::Secure, true)] {
        let mut w = world_with_spares(1);
        let spec = ClusterSpec::new("c")
            .control_plane(PoolSpec::control_plane("cp", 3))
            .worker(PoolSpec::worker("w", 1));
        add_running_cluster(&mut w, spec);
        pool_mut(&mut w, "c", "cp").erase = erase;
        pool_mut(&mut w, "c", "cp").hold_returning = Some(false);
        start_rollout(&mut w, "w", EXPAND);
        let m = machine_mut(&mut w, "c-cp-1");
        (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0 - 1000));
        node_mut(&mut w, "c", "cp-1").object = false;
        let view = w.observed.etcd.get_mut("c").unwrap();
        view.members.retain(|m| m.name != "cp-1");
        add_unjoined_node(&mut w, "c", "w", "w-2", "f1", MachineStatus::Deploying);
        let taken = first_step(w);
        let reclaimed = all_action_ids(&taken).contains(&"c/w/w-2/release");
        assert_eq!(
            reclaimed,
            cancelled_drains,
            "{erase:?} {:?}",
            all_action_ids(&taken)
        );
    }
}

#[test]
fn slow_release_deadline_counts_from_first_observation() {
    let mut w = world_with_spares(1);
    w.desired
        .clusters
        .push(ClusterSpec::new("c").worker(PoolSpec::worker("w", 1)));
    machine_mut(&mut w, "f1").status = MachineStatus::Releasing;
    let taken = first_step(w.clone());
    let since = taken.decision.memory.machines["f1"].returning_since_ms;
    assert_eq!(since, Some(T0), "nobody owns it, MAAS tells no time");
    assert_eq!(taken.decision.next_wakeup_ms, Some(T0 + 60_000));
    w.memory = taken.decision.memory;
    w.now_ms = T0 + 100_000;
    w.observed.as_of_ms = w.now_ms;
    let taken = first_step(w);
    assert_eq!(taken.decision.next_wakeup_ms, Some(T0 + 300_000));
}

#[test]
fn cluster_behind_a_deleted_gateway_needs_an_operator() {
    let mut w = world_with_spares(2);
    let spec = ClusterSpec::new("c").pcg("g");
    w.desired
        .clusters
        .push(spec.worker(PoolSpec::worker("w", 1)));
    let gone: PcgObs = serde_json::from_value(serde_json::json!({"state": "deleted"})).unwrap();
    w.observed.pcgs.insert("g".into(), gone.clone());
    let taken = first_step(w.clone());
    assert!(is_blocked_by_rule(&taken, "3.4"));
    assert!(
        explanation_for(&taken, "c")
            .unwrap()
            .message
            .ends_with("gateway \"g\" is deleted")
    );
    // A gateway that Palette is changing is polled again.
    let busy = literal!(PcgObs {
        state: Some("upgrading".into()),
        healthy: true,
        ..gone
    });
    w.observed.pcgs.insert("g".into(), busy);
    assert_eq!(first_step(w).decision.next_wakeup_ms, Some(T0 + 30_000));
}

#[test]
fn ignored_force_delete_is_reported() {
    let force = |at, actor_role| ForceDelete::new(at, actor_role, "x");
    let mut w = worker_world(1, 0);
    w.desired.clusters[0].force_delete = Some(force(T0, Role::TenantAdmin));
    let refused = |w: &World| {
        let taken = first_step(w.clone());
        let mut all = taken.decision.explain.iter();
        all.find(|e| e.verdict == Verdict::Refused)
            .map(|e| e.rule.clone())
    };
    assert_eq!(refused(&w).as_deref(), Some("E_FORCE_NOT_DELETING"));
    w.desired.clusters[0].delete_requested_ms = Some(T0 - 900_001);
    for (at, role, expected) in [
        (T0 - 2, Role::TenantAdmin, Some("E_FORCE_TOO_EARLY")),
        (T0 - 1, Role::Other, Some("E_FORBIDDEN_ROLE")),
        (T0 - 1, Role::ProjectAdmin, None),
    ] {
        w.desired.clusters[0].force_delete = Some(force(at, role));
        assert_eq!(refused(&w).as_deref(), expected, "{role:?}");
    }
}

#[test]
fn machine_appearing_after_deletion_is_released_unless_orphaned() {
    let mut w = worker_world(1, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    let obs = w.observed.clusters.get_mut("c").unwrap();
    obs.state = Some("deleted".into());
    assert_eq!(all_action_ids(&first_step(w.clone())), ["c/w/w-1/release"]);
    let obs = w.observed.clusters.get_mut("c").unwrap();
    obs.orphans.push("c-w-1".into());
    assert!(all_action_ids(&first_step(w.clone())).is_empty());
    w.observed.clusters.get_mut("c").unwrap().orphans.clear();
    w.now_ms = T0 + 700_000;
    assert!(
        all_action_ids(&first_step(w)).is_empty(),
        "not on a stale observation"
    );
}

#[test]
fn waiting_does_not_count_as_progress() {
    let mut w = worker_world(2, 0);
    start_rollout(&mut w, "w", EXPAND);
    let taken = first_step(w.clone());
    let before = taken.decision.status.clusters["c"].last_progress_ms;
    w.memory = taken.decision.memory;
    w.now_ms = T0 + 3_600_000;
    w.observed.as_of_ms = w.now_ms;
    let status = &first_step(w).decision.status.clusters["c"];
    assert_eq!(status.last_progress_ms, before);
    assert_eq!(
        status.progress.eta_ms, None,
        "no machine is expected to become free"
    );
}

#[test]
fn each_stuck_release_has_its_own_condition() {
    let mut w = worker_world(3, 0);
    for id in ["w-1", "w-2"] {
        node_mut(&mut w, "c", id).object = false;
        let m = machine_mut(&mut w, &format!("c-{id}"));
        (m.status, m.status_since_ms) = (MachineStatus::FailedReleasing, Some(T0 - 1000));
    }
    assert_eq!(
        count_conditions(&first_step(w.clone()), ConditionCode::ReturnStuck),
        2
    );
    // A pending retry does not hide the condition.
    let again = first_step({
        let mut later = w.clone();
        later.now_ms += 120_000;
        later.observed.as_of_ms = later.now_ms;
        later
    });
    let mut releases = again.decision.actions.iter();
    let action = releases
        .find(|a| a.id == "c/w/w-1/release")
        .unwrap()
        .clone();
    w.observed.pending.push(PendingAction::new(action, T0));
    assert_eq!(
        count_conditions(&first_step(w), ConditionCode::ReturnStuck),
        2
    );
}

#[test]
fn no_node_initializes_or_joins_while_a_discarded_node_may_start() {
    let mut w = world_with_spares(2);
    let spec = ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 3));
    w.desired.clusters.push(spec);
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Deploying);
    machine_mut(&mut w, "f1").locked = true;
    node_mut(&mut w, "c", "cp-1").created_ms = T0 - 3_000_000;
    let taken = first_step(w.clone());
    assert!(
        !taken.decision.actions.iter().any(is_allocation),
        "{:?}",
        all_action_ids(&taken)
    );
    add_unjoined_node(&mut w, "c", "cp", "cp-2", "f2", MachineStatus::Allocated);
    node_mut(&mut w, "c", "cp-2").created_ms = T0 - 1000;
    assert!(
        !all_action_ids(&first_step(w.clone())).contains(&"c/cp/cp-2/deploy"),
        "I-Q5"
    );
    w.observed.nodes.retain(|n| n.id != "cp-1");
    w.observed.machines.retain(|m| m.system_id != "f1");
    assert!(all_action_ids(&first_step(w)).contains(&"c/cp/cp-2/deploy"));

    let mut w = control_plane_world(3, 2);
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
    add_etcd_member(&mut w, "c", "cp-4", true, Tri::True);
    add_unjoined_node(&mut w, "c", "cp", "cp-5", "f2", MachineStatus::Allocated);
    node_mut(&mut w, "c", "cp-5").created_ms = T0 - 1000;
    assert!(
        !all_action_ids(&first_step(w)).contains(&"c/cp/cp-5/deploy"),
        "I-Q3"
    );
}

#[test]
fn locking_a_node_cancels_its_drain() {
    let mut w = control_plane_world(3, 1);
    add_joined_node(&mut w, "c", "cp", "cp-4", "f1");
    add_etcd_member(&mut w, "c", "cp-4", false, Tri::True);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
    machine_mut(&mut w, "c-cp-1").locked = true;
    assert_eq!(all_action_ids(&first_step(w))[0], "c/cp/cp-1/cancel_drain");

    let mut w = worker_world(2, 0);
    pool_mut(&mut w, "c", "w").size = 1;
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    machine_mut(&mut w, "c-w-1").locked = true;
    assert!(all_action_ids(&first_step(w)).contains(&"c/w/w-1/cancel_drain"));
}

#[test]
fn failed_etcd_member_does_not_shorten_the_kubelet_grace_period() {
    let mut w = control_plane_world(3, 0);
    mark_not_ready(&mut w, "c", "cp-1", 1);
    let mem = w.memory.nodes.entry("c/cp-1".into()).or_default();
    mem.suspect_since_ms = Some(T0 - 1_000_000);
    let taken = first_step(w.clone());
    assert!(!all_action_ids(&taken).contains(&"c/cp/cp-1/power_cycle"));
    assert_eq!(taken.decision.next_wakeup_ms, Some(T0 + 299_000));
    node_mut(&mut w, "c", "cp-1").ready_since_ms = Some(T0 - 300_000);
    assert!(all_action_ids(&first_step(w)).contains(&"c/cp/cp-1/power_cycle"));
}

#[test]
fn pending_repave_approval_blocks_cluster_creation_and_rollout() {
    let mut w = world_with_spares(1);
    let mut spec = ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 1));
    spec.repave = Repave::Pending;
    w.desired.clusters.push(spec);
    let taken = first_step(w);
    assert!(all_action_ids(&taken).is_empty() && is_blocked_by_rule(&taken, "3.5.1"));

    let mut w = worker_world(1, 0);
    w.desired.clusters[0].repave = Repave::Pending;
    pool_mut(&mut w, "c", "w").revision = "r2".into();
    let taken = first_step(w);
    assert_eq!(
        count_conditions(&taken, ConditionCode::RepavePendingApproval),
        1
    );
    assert_eq!(
        explanation_for(&taken, "c/w").unwrap().verdict,
        Verdict::Blocked
    );
}

#[test]
fn action_blocked_by_a_guard_is_explained() {
    let mut w = worker_world(2, 0);
    mark_not_ready(&mut w, "c", "w-1", 900);
    w.observed.as_of_ms = T0 - 700_000;
    let taken = first_step(w);
    assert!(all_action_ids(&taken).is_empty());
    assert!(
        explanation_for(&taken, "c/w/w-1").is_some(),
        "{:?}",
        taken.decision.explain
    );
}

#[test]
fn cluster_with_a_pending_action_does_not_revert_to_pending() {
    let mut w = worker_world(1, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    let action = first_step(w).decision.actions.remove(0);
    assert!(matches!(action.verb, Verb::Release { .. }));
    let mut w = world_with_spares(1);
    w.desired
        .clusters
        .push(ClusterSpec::new("c").worker(PoolSpec::worker("w", 1)));
    assert_eq!(
        first_step(w.clone()).decision.status.clusters["c"].state,
        State::Pending
    );
    w.observed.pending.push(PendingAction::new(action, T0));
    assert_eq!(
        first_step(w).decision.status.clusters["c"].state,
        State::Provisioning
    );
}

#[test]
fn action_ids_are_unique_within_a_decision() {
    let mut w = worker_world(2, 0);
    start_rollout(&mut w, "w", CONTRACT);
    let drain = first_step(w.clone()).decision.actions;
    let action = drain
        .into_iter()
        .find(|a| matches!(a.verb, Verb::Drain { .. }))
        .unwrap();
    let mut other = action.clone();
    other.id = "c/w/w-1/cancel_drain".into();
    for action in [action, other] {
        w.observed
            .pending
            .push(PendingAction::new(action, T0 - 9_000_000));
    }
    let taken = first_step(w);
    let notes = all_action_ids(&taken)
        .iter()
        .filter(|id| id.ends_with("/notify"))
        .count();
    assert_eq!(notes, 1);
    assert_eq!(count_conditions(&taken, ConditionCode::PendingStuck), 2);
}

#[test]
fn unknown_palette_state_is_reported() {
    let mut w = worker_world(1, 0);
    w.desired.clusters[0].managed_by = ManagedBy::Palette;
    w.observed.clusters.get_mut("c").unwrap().state = Some("Quux".into());
    let taken = first_step(w);
    assert_eq!(
        taken.decision.status.clusters["c"].state,
        State::Running,
        "the last one known"
    );
    assert_eq!(count_conditions(&taken, ConditionCode::ObservationStale), 1);
    assert!(
        explanation_for(&taken, "c")
            .unwrap()
            .message
            .contains("Quux")
    );
}

#[test]
fn terminating_pools_and_nodes_explain_their_waits() {
    let mut w = control_plane_world(3, 0);
    w.desired.clusters[0].workers.push(PoolSpec::worker("w", 1));
    add_joined_node(&mut w, "c", "cp", "cp-4", "c-cp-1");
    w.observed.nodes.retain(|n| n.id != "cp-4");
    let m = machine_mut(&mut w, "c-cp-1");
    m.owner.as_mut().unwrap().node = Some("cp-1".into());
    m.power = Power::On;
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    let taken = first_step(w.clone());
    for id in ["c", "c/cp", "c/cp/cp-1", "c/cp/cp-2", "c/cp/cp-3"] {
        assert!(
            explanation_for(&taken, id).is_some(),
            "{id}: {:?}",
            taken.decision.explain
        );
    }
    assert_eq!(
        explanation_for(&taken, "c/cp/cp-1").unwrap().verdict,
        Verdict::Did
    );
    assert_eq!(
        explanation_for(&taken, "c/cp/cp-3").unwrap().verdict,
        Verdict::Waiting,
        "the leader's last"
    );
    let progress = &taken.decision.status.clusters["c"].progress;
    assert_eq!((progress.done, progress.total), (0, 3), "none is back yet");
    // A cluster-wide blocker also applies to each pool and node.
    add_gateway(&mut w, "g", 1);
    w.desired.clusters[0].pcg_id = Some("g".into());
    start_gateway_rollout(&mut w);
    let taken = first_step(w);
    assert!(
        all_action_ids(&taken)
            .iter()
            .all(|id| !id.starts_with("c/"))
    );
    assert_eq!(
        explanation_for(&taken, "c/cp/cp-2").unwrap().message,
        "the deletion is waiting for gateway \"g\"; force delete is available in 15m"
    );
}

/// Starts a gateway rollout with a spare machine. Without the spare, the gateway would only wait.
fn start_gateway_rollout(w: &mut World) {
    let spare = Machine::ready("spare", "z1", 16, 65_536, 500);
    w.observed.machines.push(spare);
    w.desired.pcgs[0].pool.revision = "r9".into();
}

#[test]
fn gateway_problem_is_explained() {
    let mut w = world_with_spares(2);
    add_gateway(&mut w, "g", 1);
    let spec = ClusterSpec::new("c").pcg("g");
    w.desired
        .clusters
        .push(spec.worker(PoolSpec::worker("w", 1)));
    mark_not_ready(&mut w, "g", "cp-1", 10);
    let taken = first_step(w);
    let text = "queued at position 1: gateway \"g\" is unhealthy";
    assert_eq!(explanation_for(&taken, "c").unwrap().message, text);
}

#[test]
fn label_and_taint_updates_are_explained_per_node_and_pool() {
    let mut w = worker_world(2, 0);
    pool_mut(&mut w, "c", "w").inplace_revision = Some("i2".into());
    let taken = first_step(w);
    let text = "updating the labels and taints of w-1 in place";
    assert_eq!(explanation_for(&taken, "c/w/w-1").unwrap().message, text);
    assert_eq!(
        explanation_for(&taken, "c/w/w-2").unwrap().verdict,
        Verdict::Did
    );
    assert_eq!(explanation_for(&taken, "c/w").unwrap().message, text);
}

#[test]
fn pool_is_blocked_if_no_node_can_be_replaced() {
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", CONTRACT);
    pool_mut(&mut w, "c", "w").min_cpu = 1000;
    let taken = first_step(w);
    let whole = explanation_for(&taken, "c/w").unwrap();
    assert_eq!(whole.verdict, Verdict::Blocked);
    assert!(whole.message.contains("would shrink the pool"), "{whole}");
    let other = explanation_for(&taken, "c/w/w-3").unwrap();
    assert_eq!(other.unblocks_when, whole.unblocks_when);
}

#[test]
fn deleting_gateway_does_not_offer_force_delete() {
    let mut w = world_with_spares(0);
    add_gateway(&mut w, "g", 1);
    w.desired.pcgs[0].delete_requested_ms = Some(T0);
    let taken = first_step(w);
    let whole = explanation_for(&taken, "g").unwrap();
    assert!(!whole.message.contains("force delete"), "{whole}");
}

#[test]
fn next_release_retry_is_in_the_future() {
    let mut w = worker_world(1, 0);
    machine_mut(&mut w, "c-w-1").status = MachineStatus::FailedReleasing;
    node_mut(&mut w, "c", "w-1").object = false;
    let since = literal!(MachineMemory {
        returning_since_ms: Some(T0 - 9_000_000),
        ..MachineMemory::default()
    });
    w.memory.machines.insert("c-w-1".into(), since);
    let taken = first_step(w);
    assert!(all_action_ids(&taken).contains(&"c/w/w-1/release"));
    let until = &explanation_for(&taken, "c/w/w-1").unwrap().unblocks_when;
    assert_eq!(until[1].args["at_ms"], T0 + 120_000);
}

#[test]
fn blocked_operation_has_no_eta() {
    let eta = |w: World| first_step(w).decision.status.clusters["c"].progress.eta_ms;
    let mut deleted = worker_world(2, 0);
    deleted.desired.clusters[0].delete_requested_ms = Some(T0);
    assert!(eta(deleted.clone()).is_some());

    let mut locked = deleted.clone();
    machine_mut(&mut locked, "c-w-1").locked = true;
    assert_eq!(eta(locked), None);

    let mut behind = deleted;
    add_gateway(&mut behind, "g", 1);
    start_gateway_rollout(&mut behind);
    behind.desired.clusters[0].pcg_id = Some("g".into());
    assert_eq!(eta(behind), None);

    let mut draining = worker_world(3, 0);
    start_rollout(&mut draining, "w", CONTRACT);
    set_drain_state(&mut draining, "c", "w-1", DrainState::Blocked);
    pool_mut(&mut draining, "c", "w").on_drain_deadline = OnDrainDeadline::Force;
    assert!(eta(draining.clone()).is_some());
    pool_mut(&mut draining, "c", "w").on_drain_deadline = OnDrainDeadline::Wait;
    assert_eq!(eta(draining), None);
}

#[test]
fn a_rollout_says_what_it_waits_for() {
    let rollout = |w: &World| {
        let status = &first_step(w.clone()).decision.status.clusters["c"];
        status.pools["cp"].rollout.clone()
    };
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", EXPAND);
    assert_eq!(rollout(&w), Rollout::Progressing);

    let mut stale = w.clone();
    stale.observed.as_of_ms = T0 - 3_600_000;
    assert_eq!(rollout(&stale), Rollout::Waiting("observation".into()));

    let mut unseen = w.clone();
    unseen.observed.etcd.clear();
    assert_eq!(rollout(&unseen), Rollout::Waiting("etcd".into()));

    mark_not_ready(&mut w, "c", "cp-1", 1000);
    mark_not_ready(&mut w, "c", "cp-2", 1000);
    assert_eq!(rollout(&w), Rollout::Waiting("etcd".into()));
}

#[test]
fn invalid_spec_is_explained_with_error_and_path() {
    let mut w = control_plane_world(3, 0);
    pool_mut(&mut w, "c", "cp").size = 4;
    let taken = first_step(w);
    let seen = &taken.decision.status.clusters["c"].conditions;
    let args = &seen.iter().find(|c| c.code == ConditionCode::InvalidSpec);
    let args = &args.unwrap().args;
    assert_eq!(args["code"], "E_CP_SIZE_EVEN");
    assert_eq!(args["path"], "/control_plane/size");
    let whole = explanation_for(&taken, "c").unwrap();
    for part in ["message", "hint", "path"] {
        let part = args[part].as_str().unwrap();
        assert!(whole.to_string().contains(part), "{whole}");
    }
}

#[test]
fn single_control_plane_node_needs_repair_in_place() {
    let mut w = control_plane_world(1, 1);
    let n = node_mut(&mut w, "c", "cp-1");
    (n.ready, n.ready_since_ms) = (Tri::False, Some(T0 - 1_000_000));
    machine_mut(&mut w, "c-cp-1").power = Power::Error;
    let taken = first_step(w);
    let node = explanation_for(&taken, "c/cp/cp-1").unwrap();
    let text = "cannot remove cp-1: it is the only etcd member; action required: repair the node";
    assert!(node.to_string().ends_with(text), "{node}");
}

#[test]
fn orphans_of_an_earlier_cluster_stay_recorded_without_blocking_deletion() {
    let mut w = worker_world(1, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    let left = vec!["c-w-1".to_owned()];
    let record = w.observed.clusters.get_mut("c").unwrap();
    record.orphans.clone_from(&left);
    let mut sim = Simulation::new(w, Pace::P50);
    for _ in 0..3 {
        let decision = decide(&sim.world);
        sim.world.memory = decision.memory;
        for action in &decision.actions {
            assert_eq!(guard_holds(&sim.world, action), Ok(()), "{}", action.id);
            sim.execute(action);
        }
    }
    let record = &sim.world.observed.clusters["c"];
    assert_eq!(record.state.as_deref(), Some("deleted"));
    assert_eq!(record.orphans, left);
    let status = machine_mut(&mut sim.world, "c-w-1").status;
    assert_eq!(status, MachineStatus::Deployed);
}
