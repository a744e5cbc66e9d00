//! Engine memory for repairs, suspended rollouts and lifecycle states: its counters, their expiry and their effects.
use lifecycle_core::{
    Action, ConditionCode, DrainState, Machine, MachineStatus, MassFailure, NodeMemory, Owner,
    PendingAction, RolloutMemory, Tri, Verb, Verdict, World,
};

use super::{
    cluster_world, first_action_ids, first_decision, set_machine_owner, start_rollout,
    verdict_and_rule,
};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_joined_node, add_unjoined_node, mark_not_ready, node_mut, remove_node_and_machine,
    set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut};

const HOUR_MS: i64 = 3_600_000;

fn worker_world(n: u32, free: u32) -> World {
    cluster_world(0, n, free)
}

fn rollout_memory_mut(w: &mut World) -> &mut RolloutMemory {
    let memory = w.memory.pools.entry("c/w".into()).or_default();
    memory.rollout.get_or_insert_with(|| {
        literal!(RolloutMemory {
            revision: "r2".into(),
            started_ms: T0 - 30 * HOUR_MS,
            last_progress_ms: T0 - 1000,
            ..RolloutMemory::default()
        })
    })
}

/// Returns the rollout memory after one decision.
fn rollout_memory_after_decision(w: &World) -> RolloutMemory {
    first_decision(w).memory.pools["c/w"]
        .rollout
        .clone()
        .unwrap()
}

fn set_revision_and_join_time(w: &mut World, id: &str, revision: &str, joined_ago_ms: i64) {
    let n = node_mut(w, "c", id);
    (n.revision, n.joined_ms) = (Some(revision.into()), Some(T0 - joined_ago_ms));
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

fn add_failed_deployment(w: &mut World, id: &str, machine: &str) {
    let status = MachineStatus::FailedDeployment;
    add_unjoined_node(w, "c", "w", id, machine, status);
}

fn is_quarantined(w: &World, machine: &str) -> bool {
    let memory = first_decision(w).memory;
    memory
        .machines
        .get(machine)
        .is_some_and(|m| m.quarantined_until_ms.is_some())
}

#[test]
fn day_old_failure_does_not_affect_machine_choice() {
    let taken = |ago_ms: i64| {
        let mut w = worker_world(2, 2);
        pool_mut(&mut w, "c", "w").size = 3;
        let memory = w.memory.machines.entry("f1".into()).or_default();
        memory.failures = vec![T0 - ago_ms];
        let is_new = |a: &Action| match &a.verb {
            Verb::Allocate { system_id, .. } => Some(system_id.clone()),
            _ => None,
        };
        first_decision(&w).actions.iter().find_map(is_new).unwrap()
    };
    assert_eq!(taken(24 * HOUR_MS - 1), "f2");
    assert_eq!(taken(24 * HOUR_MS), "f1");
}

#[test]
fn only_the_last_eight_failures_are_kept() {
    let mut w = worker_world(2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    add_failed_deployment(&mut w, "w-3", "f1");
    let memory = w.memory.machines.entry("f1".into()).or_default();
    memory.failures = (0..8).map(|k| T0 - 20 * HOUR_MS + k).collect();
    let kept = first_decision(&w).memory.machines["f1"].failures.clone();
    assert_eq!(
        (kept.len(), kept[0], kept[7]),
        (8, T0 - 20 * HOUR_MS + 1, T0)
    );
}

#[test]
fn repair_step_expires_after_an_hour() {
    for (ago_ms, known) in [(HOUR_MS - 1, true), (HOUR_MS, false)] {
        let mut w = worker_world(2, 0);
        let memory = literal!(NodeMemory {
            power_on_ms: Some(T0 - ago_ms),
            ..NodeMemory::default()
        });
        w.memory.nodes.insert("c/w-1".into(), memory);
        assert_eq!(first_decision(&w).memory.nodes.contains_key("c/w-1"), known);
    }
}

#[test]
fn pool_size_counts_as_reached_once_all_nodes_are_active() {
    let reached = |joined: bool| {
        let mut w = worker_world(3, 2);
        pool_mut(&mut w, "c", "w").size = 4;
        w.memory.pools.entry("c/w".into()).or_default().reached = Some(3);
        if joined {
            add_joined_node(&mut w, "c", "w", "w-4", "f1");
        } else {
            add_unjoined_node(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
        }
        node_mut(&mut w, "c", "w-4").revision = Some("r1".into());
        first_decision(&w).memory.pools["c/w"].reached
    };
    assert_eq!((reached(false), reached(true)), (Some(3), Some(4)));
}

#[test]
fn one_success_ends_a_no_progress_suspension() {
    for (joined_ago_ms, frozen) in [(40_000, true), (20_000, false)] {
        let mut w = worker_world(3, 1);
        start_rollout(&mut w, "w", EXPAND);
        rollout_memory_mut(&mut w).frozen_ms = Some(T0 - 30_000);
        set_revision_and_join_time(&mut w, "w-3", "r2", joined_ago_ms);
        assert_eq!(
            rollout_memory_after_decision(&w).frozen_ms.is_some(),
            frozen
        );
    }
}

#[test]
fn node_turning_unhealthy_is_not_a_revision_failure() {
    let mut w = worker_world(5, 1);
    pool_mut(&mut w, "c", "w").revision = "r2".into();
    for k in 1..=5 {
        set_revision_and_join_time(&mut w, &format!("w-{k}"), "r2", 9 * HOUR_MS);
    }
    rollout_memory_mut(&mut w).failures = 1;
    rollout_memory_mut(&mut w).failed_ms = Some(T0 - HOUR_MS);
    mark_unhealthy(&mut w, "w-1");
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    assert!(is_quarantined(&w, "c-w-1"));
    assert_eq!(rollout_memory_after_decision(&w).failures, 1);
}

#[test]
fn quarantine_is_lifted_if_the_revision_had_no_success_for_a_day() {
    let cleared = |success_ago_ms: i64| {
        let mut w = worker_world(5, 2);
        start_rollout(&mut w, "w", EXPAND);
        set_revision_and_join_time(&mut w, "w-1", "r2", success_ago_ms);
        for (id, machine) in [("w-6", "f1"), ("w-7", "f2")] {
            add_failed_deployment(&mut w, id, machine);
        }
        !is_quarantined(&w, "f1")
    };
    assert!(cleared(24 * HOUR_MS));
    assert!(!cleared(24 * HOUR_MS - 1));
}

#[test]
fn success_resets_the_failure_count() {
    let mut w = worker_world(5, 1);
    start_rollout(&mut w, "w", EXPAND);
    let r = rollout_memory_mut(&mut w);
    (r.failures, r.failed_ms) = (1, Some(T0 - 30 * HOUR_MS));
    r.failed_machines = vec!["f9".into()];
    set_revision_and_join_time(&mut w, "w-1", "r2", 25 * HOUR_MS);
    add_failed_deployment(&mut w, "w-6", "f1");
    assert_eq!(rollout_memory_after_decision(&w).failed_machines, ["f1"]);
    assert!(is_quarantined(&w, "f1"), "one machine alone is to blame");
}

#[test]
fn node_join_and_resume_count_as_progress() {
    let deploying = || {
        let mut w = worker_world(3, 1);
        start_rollout(&mut w, "w", EXPAND);
        add_unjoined_node(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
        rollout_memory_mut(&mut w).last_progress_ms = T0 - 9 * HOUR_MS;
        w
    };
    let frozen = |w: &World| rollout_memory_after_decision(w).frozen_ms.is_some();
    assert!(frozen(&deploying()));
    let mut w = deploying();
    set_revision_and_join_time(&mut w, "w-1", "r2", HOUR_MS);
    assert!(!frozen(&w), "one has joined an hour ago");
    let mut w = deploying();
    rollout_memory_mut(&mut w).frozen_ms = Some(T0 - HOUR_MS);
    w.desired.clusters[0].resumed_ms = Some(T0 - 1000);
    assert!(!frozen(&w), "resumed");
}

#[test]
fn waiting_for_the_control_plane_is_not_a_stall() {
    // A refill is in progress, and the rollout waits for an unhealthy control plane.
    let mut w = cluster_world(3, 3, 1);
    start_rollout(&mut w, "w", EXPAND);
    remove_node_and_machine(&mut w, "c", "w-3");
    add_unjoined_node(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
    rollout_memory_mut(&mut w).last_progress_ms = T0 - 9 * HOUR_MS;
    assert!(rollout_memory_after_decision(&w).frozen_ms.is_some());
    mark_not_ready(&mut w, "c", "cp-1", 10);
    assert!(rollout_memory_after_decision(&w).frozen_ms.is_none());
}

#[test]
fn suspended_pool_refills_with_old_revision_despite_new_majority() {
    let mut w = worker_world(4, 1);
    start_rollout(&mut w, "w", EXPAND);
    for id in ["w-2", "w-3"] {
        set_revision_and_join_time(&mut w, id, "r2", 9 * HOUR_MS);
    }
    remove_node_and_machine(&mut w, "c", "w-4");
    let r = rollout_memory_mut(&mut w);
    (r.failures, r.failed_ms, r.frozen_ms) = (2, Some(T0 - 1000), Some(T0 - 1000));
    add_unjoined_node(&mut w, "c", "w", "w-5", "f1", MachineStatus::Allocated);
    let n = node_mut(&mut w, "c", "w-5");
    (n.revision, n.created_ms) = (None, T0 - 1000);
    let made_from = |v: &Verb| match v {
        Verb::Deploy { revision, .. } => Some(revision.clone()),
        _ => None,
    };
    let d = first_decision(&w);
    let made = d.actions.iter().find_map(|a| made_from(&a.verb));
    assert_eq!(made.as_deref(), Some("r1"));
}

#[test]
fn stale_observation_blocks_records_and_releases() {
    let stale = |w: &mut World| w.observed.as_of_ms = T0 - 700_000;
    let acts = |w: &World| first_decision(w).actions.len();
    // A node has settled.
    let mut w = worker_world(2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    add_joined_node(&mut w, "c", "w", "w-3", "f1");
    node_mut(&mut w, "c", "w-3").joined_ms = None;
    assert_eq!(first_decision(&w).actions[0].id, "c/w/w-3/record_joined_ms");
    stale(&mut w);
    assert_eq!(acts(&w), 0);
    // A cluster is to be deleted.
    let mut w = worker_world(2, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    assert_eq!(acts(&w), 2);
    stale(&mut w);
    assert_eq!(acts(&w), 0);
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::ObservationStale));
}

#[test]
fn a_zone_is_down_only_if_it_has_three_nodes() {
    // Ten nodes; three are not ready, which is less than a third of them.
    let stopped = |zone_of: &dyn Fn(u32) -> &'static str| {
        let mut w = worker_world(10, 0);
        for k in 1..=10 {
            let zone = zone_of(k);
            machine_mut(&mut w, &format!("c-w-{k}")).zone = zone.into();
        }
        for k in 1..=3 {
            mark_not_ready(&mut w, "c", &format!("w-{k}"), 10);
        }
        first_decision(&w).status.clusters["c"].has(ConditionCode::MassFailure)
    };
    assert!(stopped(&|k| if k <= 3 { "z1" } else { "z2" }));
    assert!(!stopped(&|k| if k <= 2 { "z1" } else { "z2" }), "two nodes");
    assert!(!stopped(&|k| if k <= 4 { "z1" } else { "z2" }), "one is up");
}

#[test]
fn resume_applies_only_after_the_failure_started() {
    for (resumed_ms, stopped) in [(T0 - 60_001, true), (T0 - 60_000, false), (T0 - 1, false)] {
        let mut w = worker_world(6, 0);
        for k in 1..=3 {
            mark_not_ready(&mut w, "c", &format!("w-{k}"), 70);
        }
        let memory = w.memory.clusters.entry("c".into()).or_default();
        memory.mass_failure = Some(literal!(MassFailure {
            since_ms: T0 - 60_000,
            clear: 0,
            as_of_ms: T0 - 60_000,
        }));
        w.desired.clusters[0].resumed_ms = Some(resumed_ms);
        let has = first_decision(&w).status.clusters["c"].has(ConditionCode::MassFailure);
        assert_eq!(has, stopped, "{resumed_ms}");
    }
}

#[test]
fn invalid_spec_blocks_deployment() {
    let mut w = worker_world(2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Allocated);
    let n = node_mut(&mut w, "c", "w-3");
    (n.revision, n.created_ms) = (Some("r1".into()), T0 - 1000);
    assert_eq!(first_action_ids(&w), ["c/w/w-3/deploy"]);
    pool_mut(&mut w, "c", "w").max_parallel = 0;
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::InvalidSpec));
}

#[test]
fn labels_of_a_locked_node_are_not_updated() {
    let mut w = worker_world(2, 0);
    pool_mut(&mut w, "c", "w").inplace_revision = Some("l1".into());
    node_mut(&mut w, "c", "w-1").maintenance = lifecycle_core::Maintenance::Locked;
    assert_eq!(first_action_ids(&w), ["c/w/w-2/apply_in_place"]);
}

#[test]
fn failed_release_is_not_retried_while_the_machine_is_locked() {
    let mut w = worker_world(2, 1);
    add_unjoined_node(
        &mut w,
        "c",
        "w",
        "w-3",
        "f1",
        MachineStatus::FailedReleasing,
    );
    node_mut(&mut w, "c", "w-3").object = false;
    machine_mut(&mut w, "f1").status_since_ms = Some(T0 - HOUR_MS);
    assert_eq!(first_action_ids(&w), ["c/w/w-3/release"]);
    assert_eq!(
        first_decision(&w).next_wakeup_ms,
        Some(T0 + 60_000),
        "and then?"
    );
    machine_mut(&mut w, "f1").locked = true;
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::MachineLocked));
}

#[test]
fn orphaned_allocation_held_by_an_operator_is_skipped() {
    let lost = |status: MachineStatus, locked: bool| {
        let mut w = worker_world(2, 1);
        set_machine_owner(&mut w, "f1", "w-9", status);
        machine_mut(&mut w, "f1").locked = locked;
        let memory = w.memory.machines.entry("f1".into()).or_default();
        memory.orphan_since_ms = Some(T0 - HOUR_MS);
        w
    };
    assert_eq!(
        first_action_ids(&lost(MachineStatus::Deployed, false)),
        ["c/w/f1/release"]
    );
    assert_eq!(
        first_action_ids(&lost(MachineStatus::RescueMode, false)),
        [""; 0]
    );
    let w = lost(MachineStatus::Deployed, true);
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert!(first_decision(&w).status.clusters["c"].has(ConditionCode::MachineLocked));
    // The machine's release is pending under its node's name.
    let mut w = lost(MachineStatus::Deployed, false);
    let verb = Verb::Release {
        system_id: "f1".into(),
        erase: lifecycle_core::Erase::None,
    };
    w.observed.pending.push(PendingAction::new(
        Action::new("c", "w", "w-9", verb),
        T0 - 1000,
    ));
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn forecast_counts_only_reusable_machines() {
    let short = |change: &dyn Fn(&mut World)| {
        let mut w = worker_world(2, 1);
        pool_mut(&mut w, "c", "w").size = 3;
        change(&mut w);
        let d = first_decision(&w);
        let told = d.explain.iter().find(|e| e.subject == "c/w").unwrap();
        (
            told.verdict,
            told.facts["returning"].clone(),
            d.next_wakeup_ms,
        )
    };
    let quarantine = |w: &mut World| {
        let memory = w.memory.machines.entry("f1".into()).or_default();
        memory.quarantined_until_ms = Some(T0 + 60_000);
    };
    let locked = |w: &mut World| {
        quarantine(w);
        machine_mut(w, "f1").locked = true;
    };
    let waits = (Verdict::Waiting, 0.into(), Some(T0 + 60_000));
    assert_eq!(short(&quarantine), waits);
    assert_eq!(short(&locked), (Verdict::Blocked, 0.into(), None));
    // The engine decides to release another cluster's machine.
    let leaving = |w: &mut World, locked: bool| {
        let m = machine_mut(w, "f1");
        (m.status, m.locked) = (MachineStatus::Deployed, locked);
        m.owner = Some(Owner {
            cluster: "d".into(),
            pool: Some("w".into()),
            node: Some("w-1".into()),
        });
        w.observed.machines.retain(|m| m.system_id != "f1");
        let mut other = crate::common::world_with_spares(0);
        let spec = lifecycle_core::ClusterSpec::new("d");
        let spec = spec.worker(lifecycle_core::PoolSpec::worker("w", 1));
        crate::common::add_running_cluster(&mut other, spec);
        let c = &mut w.observed;
        c.machines.append(&mut other.observed.machines);
        c.nodes.append(&mut other.observed.nodes);
        c.clusters.append(&mut other.observed.clusters);
        w.desired.clusters.append(&mut other.desired.clusters);
        pool_mut(w, "d", "w").size = 0;
        set_drain_state(w, "d", "w-1", DrainState::Done);
        machine_mut(w, "d-w-1").locked = locked;
        let verb = Verb::Release {
            system_id: "d-w-1".into(),
            erase: lifecycle_core::Erase::None,
        };
        w.observed
            .pending
            .push(PendingAction::new(Action::new("d", "w", "w-1", verb), T0));
    };
    let (verdict, returning, _) = short(&|w| leaving(w, false));
    assert_eq!((verdict, returning), (Verdict::Waiting, 1.into()));
    let (verdict, returning, _) = short(&|w| leaving(w, true));
    assert_eq!((verdict, returning), (Verdict::Blocked, 0.into()));
}

#[test]
fn pending_drains_and_records_count_as_applied() {
    let under_way = |w: &mut World, pool: &str, node: &str, verb: Verb| {
        w.observed.pending.push(PendingAction::new(
            Action::new("c", pool, node, verb),
            T0 - 1000,
        ));
    };
    // A pending control-plane drain prevents a second drain.
    let mut w = cluster_world(3, 0, 0);
    start_rollout(&mut w, "cp", CONTRACT);
    let verb = Verb::Drain {
        node: "cp-2".into(),
        deadline_ms: T0 + 900_000,
    };
    under_way(&mut w, "cp", "cp-2", verb);
    assert_eq!(first_action_ids(&w), [""; 0]);
    // A node with a pending join record counts as joined, so the old node can be removed.
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    add_joined_node(&mut w, "c", "w", "w-4", "f1");
    node_mut(&mut w, "c", "w-4").joined_ms = None;
    let record = |field, node: Option<&str>| Verb::Record {
        cluster: "c".into(),
        node: node.map(Into::into),
        field,
        value: T0 - 1000,
    };
    assert_eq!(first_action_ids(&w), [""; 0]);
    let joined = record(lifecycle_core::RecordField::JoinedMs, Some("w-4"));
    under_way(&mut w, "w", "w-4", joined);
    assert_eq!(first_action_ids(&w), ["c/w/w-1/drain"]);
    // A cluster with a pending completion record counts as Running.
    let mut w = worker_world(2, 0);
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    let state = |w: &World| first_decision(w).status.clusters["c"].state;
    assert_eq!(state(&w), lifecycle_core::State::Provisioning);
    let complete = record(lifecycle_core::RecordField::ProvisionedMs, None);
    under_way(&mut w, "", "", complete);
    assert_eq!(state(&w), lifecycle_core::State::Running);
}

#[test]
fn machine_owner_determines_node_phase() {
    let held = |change: &dyn Fn(&mut Machine)| {
        let mut w = worker_world(3, 0);
        change(machine_mut(&mut w, "c-w-1"));
        node_mut(&mut w, "c", "w-1").object = false;
        let p = first_decision(&w).status.clusters["c"].pools["w"].clone();
        (p.live, p.held)
    };
    assert_eq!(held(&|_| {}), (3, 3));
    // MAAS drops the annotations of a machine that it releases.
    let returning = |m: &mut Machine| (m.status, m.owner) = (MachineStatus::Releasing, None);
    assert_eq!(held(&returning), (2, 3));
    let others = |m: &mut Machine| {
        m.owner.as_mut().unwrap().node = Some("w-9".into());
    };
    assert_eq!(held(&others), (2, 2), "another node's");
    let back = |m: &mut Machine| m.status = MachineStatus::Ready;
    assert_eq!(held(&back), (2, 2), "back, whatever it is annotated with");
}

#[test]
fn outdated_node_is_not_replaced_until_it_has_joined() {
    let mut w = worker_world(3, 2);
    let p = pool_mut(&mut w, "c", "w");
    (p.revision, p.max_parallel) = ("r2".into(), 2);
    remove_node_and_machine(&mut w, "c", "w-3");
    for id in ["w-1", "w-2"] {
        set_revision_and_join_time(&mut w, id, "r2", HOUR_MS);
    }
    add_unjoined_node(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
    node_mut(&mut w, "c", "w-4").revision = Some("r1".into());
    assert_eq!(first_action_ids(&w), [""; 0]);
    // Once the node has joined, it is treated like any other outdated node.
    w.observed.nodes.retain(|n| n.id != "w-4");
    add_joined_node(&mut w, "c", "w", "w-4", "f1");
    node_mut(&mut w, "c", "w-4").revision = Some("r1".into());
    assert_eq!(first_action_ids(&w), ["c/w/w-5/allocate"]);
}

#[test]
fn decision_explains_the_user_action_that_blocks_a_repair_or_rollout() {
    let told = |change: &dyn Fn(&mut World)| {
        let mut w = worker_world(5, 1);
        mark_not_ready(&mut w, "c", "w-1", 10);
        change(&mut w);
        verdict_and_rule(&first_decision(&w), "c/w/w-1").unwrap()
    };
    let his = (Verdict::Blocked, "3.5.2".to_owned());
    assert_eq!(told(&|_| {}).0, Verdict::Waiting);
    let cordoned = |w: &mut World| {
        node_mut(w, "c", "w-1").maintenance = lifecycle_core::Maintenance::Cordoned;
    };
    assert_eq!(told(&cordoned), his);
    let drained = |w: &mut World| {
        node_mut(w, "c", "w-1").drain.by = lifecycle_core::DrainBy::Operator;
    };
    assert_eq!(told(&drained), his);
    assert_eq!(told(&|w| w.policy.remediation = false), his);
    // A paused cluster repairs nothing.
    let paused = |w: &mut World| {
        mark_unhealthy(w, "w-1");
        w.desired.clusters[0].paused = true;
    };
    assert_eq!(told(&paused), (Verdict::Blocked, "3.4".into()));
    // An operator's drain prevents the pool from completing.
    let mut w = worker_world(2, 0);
    start_rollout(&mut w, "w", CONTRACT);
    for id in ["w-1", "w-2"] {
        node_mut(&mut w, "c", id).drain.by = lifecycle_core::DrainBy::Operator;
    }
    assert_eq!(first_action_ids(&w), [""; 0]);
    let d = first_decision(&w);
    let e = d.explain.iter().find(|e| e.subject == "c/w").unwrap();
    assert!(
        e.message
            .contains("skipping w-1: it is drained by an operator"),
        "{}",
        e.message
    );
}

#[test]
fn locked_outdated_node_is_reported() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", EXPAND);
    node_mut(&mut w, "c", "w-2").maintenance = lifecycle_core::Maintenance::Locked;
    let told = verdict_and_rule(&first_decision(&w), "c/w/w-2");
    assert_eq!(told, Some((Verdict::Blocked, "3.5.1".into())));
    let ready = node_mut(&mut w, "c", "w-2").ready;
    assert_eq!(ready, Tri::True);
}

#[test]
fn provisioning_cluster_uses_the_desired_revision() {
    // The rollout has stalled for hours. Two of three nodes have the previous revision.
    let mut w = worker_world(2, 1);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").size = 3;
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    rollout_memory_mut(&mut w).frozen_ms = Some(T0 - 1000);
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Allocated);
    let n = node_mut(&mut w, "c", "w-3");
    (n.revision, n.created_ms) = (None, T0 - 1000);
    let made_from = |w: &World| {
        first_decision(w)
            .actions
            .iter()
            .find_map(|a| match &a.verb {
                Verb::Deploy { revision, .. } => Some(revision.clone()),
                _ => None,
            })
    };
    assert_eq!(made_from(&w).as_deref(), Some("r2"));
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = Some(1);
    assert_eq!(made_from(&w).as_deref(), Some("r1"));
}

#[test]
fn drain_cancelled_for_two_reasons_is_explained_once() {
    let mut w = worker_world(9, 3);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-9", DrainState::Done);
    for k in 1..=4 {
        mark_not_ready(&mut w, "c", &format!("w-{k}"), 3000);
    }
    let d = first_decision(&w);
    let told = d.explain.iter().filter(|e| e.subject == "c/w/w-9");
    assert_eq!(told.count(), 1, "{:?}", d.explain);
}

#[test]
fn each_pool_estimates_release_with_its_own_erase_mode() {
    // MAAS has dropped the owner of a machine that it releases.
    let mut w = crate::common::world_with_spares(1);
    let spec = |id: &str, erase| {
        literal!(lifecycle_core::PoolSpec {
            erase,
            ..lifecycle_core::PoolSpec::worker(id, 1)
        })
    };
    let c = lifecycle_core::ClusterSpec::new("c")
        .worker(spec("a", lifecycle_core::Erase::None))
        .worker(spec("b", lifecycle_core::Erase::Quick));
    crate::common::add_running_cluster(&mut w, c);
    for id in ["a", "b"] {
        remove_node_and_machine(&mut w, "c", &format!("{id}-1"));
    }
    let m = machine_mut(&mut w, "f1");
    (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0));
    let d = first_decision(&w);
    let eta = |id: &str| {
        let e = d.explain.iter().find(|e| e.subject == id).unwrap();
        e.unblocks_when[0].args["eta_ms"].as_i64().unwrap() - T0
    };
    assert_eq!((eta("c/a"), eta("c/b")), (60_000, 180_000));
}
