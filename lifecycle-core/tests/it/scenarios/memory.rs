//! Engine memory for repairs, suspended rollouts and lifecycle states: its counters, their expiry and their effects.
use lifecycle_core::{
    Action, ConditionCode, DrainState, Machine, MachineStatus, MassFailure, NodeMemory, Owner,
    PendingAction, RolloutMemory, Tri, Verb, Verdict, World,
};

use super::{answer, cluster, does, owned, rolls, why};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{down, drains, lose, node_of, place, place_joined};
use crate::common::{T0, machine_for, pool};

const HOUR: i64 = 3_600_000;

fn wk(n: u32, free: u32) -> World {
    cluster(0, n, free)
}

fn rollout(w: &mut World) -> &mut RolloutMemory {
    let memory = w.memory.pools.entry("c/w".into()).or_default();
    memory.rollout.get_or_insert_with(|| RolloutMemory {
        revision: "r2".into(),
        started_ms: T0 - 30 * HOUR,
        last_progress_ms: T0 - 1000,
        ..RolloutMemory::default()
    })
}

/// The rollout as it is remembered after a decision.
fn remembered(w: &World) -> RolloutMemory {
    answer(w).memory.pools["c/w"].rollout.clone().unwrap()
}

fn at(w: &mut World, id: &str, revision: &str, joined_ago_ms: i64) {
    let n = node_of(w, "c", id);
    (n.revision, n.joined_ms) = (Some(revision.into()), Some(T0 - joined_ago_ms));
}

fn unhealthy(w: &mut World, id: &str) {
    down(w, "c", id, 3000);
    let memory = NodeMemory {
        suspect_since_ms: Some(T0 - 3_000_000),
        power_cycle_ms: Some(T0 - 1_200_000),
        ..NodeMemory::default()
    };
    w.memory.nodes.insert(format!("c/{id}"), memory);
}

fn failed(w: &mut World, id: &str, machine: &str) {
    let status = MachineStatus::FailedDeployment;
    place(w, "c", "w", id, machine, status);
}

fn quarantined(w: &World, machine: &str) -> bool {
    let memory = answer(w).memory;
    memory
        .machines
        .get(machine)
        .is_some_and(|m| m.quarantined_until_ms.is_some())
}

#[test]
fn a_machine_that_failed_the_day_before_is_as_good_as_another() {
    let taken = |ago_ms: i64| {
        let mut w = wk(2, 2);
        pool(&mut w, "c", "w").size = 3;
        let memory = w.memory.machines.entry("f1".into()).or_default();
        memory.failures = vec![T0 - ago_ms];
        let is_new = |a: &Action| match &a.verb {
            Verb::Allocate { system_id, .. } => Some(system_id.clone()),
            _ => None,
        };
        answer(&w).actions.iter().find_map(is_new).unwrap()
    };
    assert_eq!(taken(24 * HOUR - 1), "f2");
    assert_eq!(taken(24 * HOUR), "f1");
}

#[test]
fn only_the_last_eight_failures_are_kept() {
    let mut w = wk(2, 1);
    pool(&mut w, "c", "w").size = 3;
    failed(&mut w, "w-3", "f1");
    let memory = w.memory.machines.entry("f1".into()).or_default();
    memory.failures = (0..8).map(|k| T0 - 20 * HOUR + k).collect();
    let kept = answer(&w).memory.machines["f1"].failures.clone();
    assert_eq!((kept.len(), kept[0], kept[7]), (8, T0 - 20 * HOUR + 1, T0));
}

#[test]
fn a_rung_is_forgotten_after_an_hour() {
    for (ago_ms, known) in [(HOUR - 1, true), (HOUR, false)] {
        let mut w = wk(2, 0);
        let memory = NodeMemory {
            power_on_ms: Some(T0 - ago_ms),
            ..NodeMemory::default()
        };
        w.memory.nodes.insert("c/w-1".into(), memory);
        assert_eq!(answer(&w).memory.nodes.contains_key("c/w-1"), known);
    }
}

#[test]
fn a_size_is_reached_when_all_its_nodes_are_active() {
    let reached = |joined: bool| {
        let mut w = wk(3, 2);
        pool(&mut w, "c", "w").size = 4;
        w.memory.pools.entry("c/w".into()).or_default().reached = Some(3);
        if joined {
            place_joined(&mut w, "c", "w", "w-4", "f1");
        } else {
            place(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
        }
        node_of(&mut w, "c", "w-4").revision = Some("r1".into());
        answer(&w).memory.pools["c/w"].reached
    };
    assert_eq!((reached(false), reached(true)), (Some(3), Some(4)));
}

#[test]
fn one_success_ends_a_freeze_for_want_of_progress() {
    for (joined_ago_ms, frozen) in [(40_000, true), (20_000, false)] {
        let mut w = wk(3, 1);
        rolls(&mut w, "w", EXPAND);
        rollout(&mut w).frozen_ms = Some(T0 - 30_000);
        at(&mut w, "w-3", "r2", joined_ago_ms);
        assert_eq!(remembered(&w).frozen_ms.is_some(), frozen);
    }
}

#[test]
fn a_node_that_fell_ill_is_no_failure_of_the_revision() {
    let mut w = wk(5, 1);
    pool(&mut w, "c", "w").revision = "r2".into();
    for k in 1..=5 {
        at(&mut w, &format!("w-{k}"), "r2", 9 * HOUR);
    }
    rollout(&mut w).failures = 1;
    rollout(&mut w).failed_ms = Some(T0 - HOUR);
    unhealthy(&mut w, "w-1");
    drains(&mut w, "c", "w-1", DrainState::Running);
    assert!(quarantined(&w, "c-w-1"));
    assert_eq!(remembered(&w).failures, 1);
}

#[test]
fn machines_are_cleared_by_a_revision_without_a_success_for_a_day() {
    let cleared = |success_ago_ms: i64| {
        let mut w = wk(5, 2);
        rolls(&mut w, "w", EXPAND);
        at(&mut w, "w-1", "r2", success_ago_ms);
        for (id, machine) in [("w-6", "f1"), ("w-7", "f2")] {
            failed(&mut w, id, machine);
        }
        !quarantined(&w, "f1")
    };
    assert!(cleared(24 * HOUR));
    assert!(!cleared(24 * HOUR - 1));
}

#[test]
fn what_failed_before_a_success_is_not_counted_with_what_fails_after_it() {
    let mut w = wk(5, 1);
    rolls(&mut w, "w", EXPAND);
    let r = rollout(&mut w);
    (r.failures, r.failed_ms) = (1, Some(T0 - 30 * HOUR));
    r.failed_machines = vec!["f9".into()];
    at(&mut w, "w-1", "r2", 25 * HOUR);
    failed(&mut w, "w-6", "f1");
    assert_eq!(remembered(&w).failed_machines, ["f1"]);
    assert!(quarantined(&w, "f1"), "one machine alone is to blame");
}

#[test]
fn a_node_that_joins_is_progress_and_so_is_an_operators_resume() {
    let deploying = || {
        let mut w = wk(3, 1);
        rolls(&mut w, "w", EXPAND);
        place(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
        rollout(&mut w).last_progress_ms = T0 - 9 * HOUR;
        w
    };
    let frozen = |w: &World| remembered(w).frozen_ms.is_some();
    assert!(frozen(&deploying()));
    let mut w = deploying();
    at(&mut w, "w-1", "r2", HOUR);
    assert!(!frozen(&w), "one has joined an hour ago");
    let mut w = deploying();
    rollout(&mut w).frozen_ms = Some(T0 - HOUR);
    w.desired.clusters[0].resumed_ms = Some(T0 - 1000);
    assert!(!frozen(&w), "resumed");
}

#[test]
fn waiting_for_the_control_plane_is_no_lack_of_progress() {
    // A refill is under way, and the rollout waits for a control plane that is not well.
    let mut w = cluster(3, 3, 1);
    rolls(&mut w, "w", EXPAND);
    lose(&mut w, "c", "w-3");
    place(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
    rollout(&mut w).last_progress_ms = T0 - 9 * HOUR;
    assert!(remembered(&w).frozen_ms.is_some());
    down(&mut w, "c", "cp-1", 10);
    assert!(remembered(&w).frozen_ms.is_none());
}

#[test]
fn a_frozen_pool_is_refilled_with_the_old_though_the_new_are_more() {
    let mut w = wk(4, 1);
    rolls(&mut w, "w", EXPAND);
    for id in ["w-2", "w-3"] {
        at(&mut w, id, "r2", 9 * HOUR);
    }
    lose(&mut w, "c", "w-4");
    let r = rollout(&mut w);
    (r.failures, r.failed_ms, r.frozen_ms) = (2, Some(T0 - 1000), Some(T0 - 1000));
    place(&mut w, "c", "w", "w-5", "f1", MachineStatus::Allocated);
    let n = node_of(&mut w, "c", "w-5");
    (n.revision, n.created_ms) = (None, T0 - 1000);
    let made_from = |v: &Verb| match v {
        Verb::Deploy { revision, .. } => Some(revision.clone()),
        _ => None,
    };
    let d = answer(&w);
    let made = d.actions.iter().find_map(|a| made_from(&a.verb));
    assert_eq!(made.as_deref(), Some("r1"));
}

#[test]
fn on_an_old_observation_nothing_is_written_down_nor_given_back() {
    let stale = |w: &mut World| w.observed.as_of_ms = T0 - 700_000;
    let acts = |w: &World| answer(w).actions.len();
    // A node has settled.
    let mut w = wk(2, 1);
    pool(&mut w, "c", "w").size = 3;
    place_joined(&mut w, "c", "w", "w-3", "f1");
    node_of(&mut w, "c", "w-3").joined_ms = None;
    assert_eq!(answer(&w).actions[0].id, "c/w/w-3/record_joined_ms");
    stale(&mut w);
    assert_eq!(acts(&w), 0);
    // A cluster is to be deleted.
    let mut w = wk(2, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    assert_eq!(acts(&w), 2);
    stale(&mut w);
    assert_eq!(acts(&w), 0);
    assert!(answer(&w).status.clusters["c"].has(ConditionCode::ObservationStale));
}

#[test]
fn a_zone_is_down_only_if_it_has_three_nodes() {
    // Ten nodes; three are not ready, which is less than a third of them.
    let stopped = |zone_of: &dyn Fn(u32) -> &'static str| {
        let mut w = wk(10, 0);
        for k in 1..=10 {
            let zone = zone_of(k);
            machine_for(&mut w, &format!("c-w-{k}")).zone = zone.into();
        }
        for k in 1..=3 {
            down(&mut w, "c", &format!("w-{k}"), 10);
        }
        answer(&w).status.clusters["c"].has(ConditionCode::MassFailure)
    };
    assert!(stopped(&|k| if k <= 3 { "z1" } else { "z2" }));
    assert!(!stopped(&|k| if k <= 2 { "z1" } else { "z2" }), "two nodes");
    assert!(!stopped(&|k| if k <= 4 { "z1" } else { "z2" }), "one is up");
}

#[test]
fn an_operators_resume_counts_from_the_beginning_of_the_failure() {
    for (resumed_ms, stopped) in [(T0 - 60_001, true), (T0 - 60_000, false), (T0 - 1, false)] {
        let mut w = wk(6, 0);
        for k in 1..=3 {
            down(&mut w, "c", &format!("w-{k}"), 70);
        }
        let memory = w.memory.clusters.entry("c".into()).or_default();
        memory.mass_failure = Some(MassFailure {
            since_ms: T0 - 60_000,
            clear: 0,
            as_of_ms: T0 - 60_000,
        });
        w.desired.clusters[0].resumed_ms = Some(resumed_ms);
        let has = answer(&w).status.clusters["c"].has(ConditionCode::MassFailure);
        assert_eq!(has, stopped, "{resumed_ms}");
    }
}

#[test]
fn nothing_is_deployed_by_a_specification_that_is_wrong() {
    let mut w = wk(2, 1);
    pool(&mut w, "c", "w").size = 3;
    place(&mut w, "c", "w", "w-3", "f1", MachineStatus::Allocated);
    let n = node_of(&mut w, "c", "w-3");
    (n.revision, n.created_ms) = (Some("r1".into()), T0 - 1000);
    assert_eq!(does(&w), ["c/w/w-3/deploy"]);
    pool(&mut w, "c", "w").max_parallel = 0;
    assert_eq!(does(&w), [""; 0]);
    assert!(answer(&w).status.clusters["c"].has(ConditionCode::InvalidSpec));
}

#[test]
fn labels_of_a_locked_node_are_left_alone() {
    let mut w = wk(2, 0);
    pool(&mut w, "c", "w").inplace_revision = Some("l1".into());
    node_of(&mut w, "c", "w-1").maintenance = lifecycle_core::Maintenance::Locked;
    assert_eq!(does(&w), ["c/w/w-2/apply_in_place"]);
}

#[test]
fn a_release_that_failed_is_not_tried_while_the_machine_is_locked() {
    let mut w = wk(2, 1);
    place(
        &mut w,
        "c",
        "w",
        "w-3",
        "f1",
        MachineStatus::FailedReleasing,
    );
    node_of(&mut w, "c", "w-3").object = false;
    machine_for(&mut w, "f1").status_since_ms = Some(T0 - HOUR);
    assert_eq!(does(&w), ["c/w/w-3/release"]);
    assert_eq!(answer(&w).next_wakeup_ms, Some(T0 + 60_000), "and then?");
    machine_for(&mut w, "f1").locked = true;
    assert_eq!(does(&w), [""; 0]);
    assert!(answer(&w).status.clusters["c"].has(ConditionCode::MachineLocked));
}

#[test]
fn a_lost_allocation_in_somebodys_hands_is_left_alone() {
    let lost = |status: MachineStatus, locked: bool| {
        let mut w = wk(2, 1);
        owned(&mut w, "f1", "w-9", status);
        machine_for(&mut w, "f1").locked = locked;
        let memory = w.memory.machines.entry("f1".into()).or_default();
        memory.orphan_since_ms = Some(T0 - HOUR);
        w
    };
    assert_eq!(
        does(&lost(MachineStatus::Deployed, false)),
        ["c/w/f1/release"]
    );
    assert_eq!(does(&lost(MachineStatus::RescueMode, false)), [""; 0]);
    let w = lost(MachineStatus::Deployed, true);
    assert_eq!(does(&w), [""; 0]);
    assert!(answer(&w).status.clusters["c"].has(ConditionCode::MachineLocked));
    // Its release is under way, under the name of its node.
    let mut w = lost(MachineStatus::Deployed, false);
    let verb = Verb::Release {
        system_id: "f1".into(),
        erase: lifecycle_core::Erase::None,
    };
    w.observed.pending.push(PendingAction {
        action: Action::new("c", "w", "w-9", verb),
        issued_ms: T0 - 1000,
    });
    assert_eq!(does(&w), [""; 0]);
}

#[test]
fn what_will_come_back_is_what_may_be_used_again() {
    let short = |change: &dyn Fn(&mut World)| {
        let mut w = wk(2, 1);
        pool(&mut w, "c", "w").size = 3;
        change(&mut w);
        let d = answer(&w);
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
        machine_for(w, "f1").locked = true;
    };
    let waits = (Verdict::Waiting, 0.into(), Some(T0 + 60_000));
    assert_eq!(short(&quarantine), waits);
    assert_eq!(short(&locked), (Verdict::Blocked, 0.into(), None));
    // Another cluster's machine, whose release is decided.
    let leaving = |w: &mut World, locked: bool| {
        let m = machine_for(w, "f1");
        (m.status, m.locked) = (MachineStatus::Deployed, locked);
        m.owner = Some(Owner {
            cluster: "d".into(),
            pool: Some("w".into()),
            node: Some("w-1".into()),
        });
        w.observed.machines.retain(|m| m.system_id != "f1");
        let mut other = crate::common::world(0);
        let spec = lifecycle_core::ClusterSpec::new("d");
        let spec = spec.worker(lifecycle_core::PoolSpec::worker("w", 1));
        crate::common::add_running(&mut other, spec);
        let c = &mut w.observed;
        c.machines.append(&mut other.observed.machines);
        c.nodes.append(&mut other.observed.nodes);
        c.clusters.append(&mut other.observed.clusters);
        w.desired.clusters.append(&mut other.desired.clusters);
        pool(w, "d", "w").size = 0;
        drains(w, "d", "w-1", DrainState::Done);
        machine_for(w, "d-w-1").locked = locked;
        let verb = Verb::Release {
            system_id: "d-w-1".into(),
            erase: lifecycle_core::Erase::None,
        };
        w.observed.pending.push(PendingAction {
            action: Action::new("d", "w", "w-1", verb),
            issued_ms: T0,
        });
    };
    let (verdict, returning, _) = short(&|w| leaving(w, false));
    assert_eq!((verdict, returning), (Verdict::Waiting, 1.into()));
    let (verdict, returning, _) = short(&|w| leaving(w, true));
    assert_eq!((verdict, returning), (Verdict::Blocked, 0.into()));
}

#[test]
fn drains_and_records_under_way_are_as_good_as_done() {
    let under_way = |w: &mut World, pool: &str, node: &str, verb: Verb| {
        w.observed.pending.push(PendingAction {
            action: Action::new("c", pool, node, verb),
            issued_ms: T0 - 1000,
        });
    };
    // One drain of a control plane is enough.
    let mut w = cluster(3, 0, 0);
    rolls(&mut w, "cp", CONTRACT);
    let verb = Verb::Drain {
        node: "cp-2".into(),
        deadline_ms: T0 + 900_000,
    };
    under_way(&mut w, "cp", "cp-2", verb);
    assert_eq!(does(&w), [""; 0]);
    // A node that is being written down as joined has joined: the old one may go.
    let mut w = wk(3, 1);
    rolls(&mut w, "w", EXPAND);
    place_joined(&mut w, "c", "w", "w-4", "f1");
    node_of(&mut w, "c", "w-4").joined_ms = None;
    let record = |field, node: Option<&str>| Verb::Record {
        cluster: "c".into(),
        node: node.map(Into::into),
        field,
        value: T0 - 1000,
    };
    assert_eq!(does(&w), [""; 0]);
    let joined = record(lifecycle_core::RecordField::JoinedMs, Some("w-4"));
    under_way(&mut w, "w", "w-4", joined);
    assert_eq!(does(&w), ["c/w/w-1/drain"]);
    // A cluster that is being written down as complete runs.
    let mut w = wk(2, 0);
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    let state = |w: &World| answer(w).status.clusters["c"].state;
    assert_eq!(state(&w), lifecycle_core::State::Provisioning);
    let complete = record(lifecycle_core::RecordField::ProvisionedMs, None);
    under_way(&mut w, "", "", complete);
    assert_eq!(state(&w), lifecycle_core::State::Running);
}

#[test]
fn whose_a_machine_is_decides_what_becomes_of_its_node() {
    let held = |change: &dyn Fn(&mut Machine)| {
        let mut w = wk(3, 0);
        change(machine_for(&mut w, "c-w-1"));
        node_of(&mut w, "c", "w-1").object = false;
        let p = answer(&w).status.clusters["c"].pools["w"].clone();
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
fn a_node_that_never_joined_is_left_to_finish() {
    let mut w = wk(3, 2);
    let p = pool(&mut w, "c", "w");
    (p.revision, p.max_parallel) = ("r2".into(), 2);
    lose(&mut w, "c", "w-3");
    for id in ["w-1", "w-2"] {
        at(&mut w, id, "r2", HOUR);
    }
    place(&mut w, "c", "w", "w-4", "f1", MachineStatus::Deploying);
    node_of(&mut w, "c", "w-4").revision = Some("r1".into());
    assert_eq!(does(&w), [""; 0]);
    // Once it has joined it is outdated like any other.
    w.observed.nodes.retain(|n| n.id != "w-4");
    place_joined(&mut w, "c", "w", "w-4", "f1");
    node_of(&mut w, "c", "w-4").revision = Some("r1".into());
    assert_eq!(does(&w), ["c/w/w-5/allocate"]);
}

#[test]
fn what_an_operator_holds_is_said_to_be_his() {
    let told = |change: &dyn Fn(&mut World)| {
        let mut w = wk(5, 1);
        down(&mut w, "c", "w-1", 10);
        change(&mut w);
        why(&answer(&w), "c/w/w-1").unwrap()
    };
    let his = (Verdict::Blocked, "3.5.2".to_owned());
    assert_eq!(told(&|_| {}).0, Verdict::Waiting);
    let cordoned = |w: &mut World| {
        node_of(w, "c", "w-1").maintenance = lifecycle_core::Maintenance::Cordoned;
    };
    assert_eq!(told(&cordoned), his);
    let drained = |w: &mut World| {
        node_of(w, "c", "w-1").drain.by = lifecycle_core::DrainBy::Operator;
    };
    assert_eq!(told(&drained), his);
    assert_eq!(told(&|w| w.policy.remediation = false), his);
    // A paused cluster repairs nothing.
    let paused = |w: &mut World| {
        unhealthy(w, "w-1");
        w.desired.clusters[0].paused = true;
    };
    assert_eq!(told(&paused), (Verdict::Blocked, "3.4".into()));
    // A drain of an operator's keeps its pool from its end.
    let mut w = wk(2, 0);
    rolls(&mut w, "w", CONTRACT);
    for id in ["w-1", "w-2"] {
        node_of(&mut w, "c", id).drain.by = lifecycle_core::DrainBy::Operator;
    }
    assert_eq!(does(&w), [""; 0]);
    let d = answer(&w);
    let e = d.explain.iter().find(|e| e.subject == "c/w").unwrap();
    assert!(
        e.message
            .contains("skipping w-1: it is drained by an operator"),
        "{}",
        e.message
    );
}

#[test]
fn a_node_that_is_locked_and_outdated_says_so() {
    let mut w = wk(3, 1);
    rolls(&mut w, "w", EXPAND);
    node_of(&mut w, "c", "w-2").maintenance = lifecycle_core::Maintenance::Locked;
    let told = why(&answer(&w), "c/w/w-2");
    assert_eq!(told, Some((Verdict::Blocked, "3.5.1".into())));
    let ready = node_of(&mut w, "c", "w-2").ready;
    assert_eq!(ready, Tri::True);
}

#[test]
fn while_it_is_provisioned_a_cluster_is_made_of_what_is_wanted() {
    // It got nowhere for hours; two of three nodes are of the revision before.
    let mut w = wk(2, 1);
    rolls(&mut w, "w", EXPAND);
    pool(&mut w, "c", "w").size = 3;
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    rollout(&mut w).frozen_ms = Some(T0 - 1000);
    place(&mut w, "c", "w", "w-3", "f1", MachineStatus::Allocated);
    let n = node_of(&mut w, "c", "w-3");
    (n.revision, n.created_ms) = (None, T0 - 1000);
    let made_from = |w: &World| {
        answer(w).actions.iter().find_map(|a| match &a.verb {
            Verb::Deploy { revision, .. } => Some(revision.clone()),
            _ => None,
        })
    };
    assert_eq!(made_from(&w).as_deref(), Some("r2"));
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = Some(1);
    assert_eq!(made_from(&w).as_deref(), Some("r1"));
}

#[test]
fn a_drain_that_is_cancelled_for_two_reasons_is_told_once() {
    let mut w = wk(9, 3);
    rolls(&mut w, "w", CONTRACT);
    drains(&mut w, "c", "w-9", DrainState::Done);
    for k in 1..=4 {
        down(&mut w, "c", &format!("w-{k}"), 3000);
    }
    let d = answer(&w);
    let told = d.explain.iter().filter(|e| e.subject == "c/w/w-9");
    assert_eq!(told.count(), 1, "{:?}", d.explain);
}

#[test]
fn two_pools_expect_a_machine_after_their_own_erase() {
    // MAAS has dropped the owner of a machine that it releases.
    let mut w = crate::common::world(1);
    let spec = |id: &str, erase| lifecycle_core::PoolSpec {
        erase,
        ..lifecycle_core::PoolSpec::worker(id, 1)
    };
    let c = lifecycle_core::ClusterSpec::new("c")
        .worker(spec("a", lifecycle_core::Erase::None))
        .worker(spec("b", lifecycle_core::Erase::Quick));
    crate::common::add_running(&mut w, c);
    for id in ["a", "b"] {
        lose(&mut w, "c", &format!("{id}-1"));
    }
    let m = machine_for(&mut w, "f1");
    (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0));
    let d = answer(&w);
    let eta = |id: &str| {
        let e = d.explain.iter().find(|e| e.subject == id).unwrap();
        e.unblocks_when[0].args["eta_ms"].as_i64().unwrap() - T0
    };
    assert_eq!((eta("c/a"), eta("c/b")), (60_000, 180_000));
}
