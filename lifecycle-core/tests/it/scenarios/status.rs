//! Status: states, counts, timestamps, refusals, records and wake-up times.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, DrainState, MachineStatus, Maintenance, ManagedBy,
    NodeMemory, PcgObs, PendingAction, PoolSpec, RecordField, Repave, Rollout, RolloutMemory,
    State, Tri, UnblockKind, Verb, Verdict, World,
};

use super::{answer, cluster, does, owned, rolls, why};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{add_gateway, down, drains, lose, node_of, place, place_joined};
use crate::common::{T0, add_running, machine_for, pool, world};

fn wk(n: u32, free: u32) -> World {
    cluster(0, n, free)
}

fn state(w: &World) -> State {
    answer(w).status.clusters["c"].state
}

fn rollout(w: &World) -> Rollout {
    let id = if w.desired.clusters[0].workers.is_empty() {
        "cp"
    } else {
        "w"
    };
    answer(w).status.clusters["c"].pools[id].rollout.clone()
}

fn degraded(w: &World) -> bool {
    answer(w).status.clusters["c"].has(ConditionCode::Degraded)
}

#[test]
fn a_cluster_is_updating_while_labels_differ_or_a_node_goes() {
    assert_eq!(state(&wk(2, 0)), State::Running);
    let mut w = wk(2, 0);
    pool(&mut w, "c", "w").inplace_revision = Some("l1".into());
    assert_eq!(state(&w), State::Updating);
    // A node that is not well goes; as many are there as should be.
    let mut w = wk(3, 0);
    down(&mut w, "c", "w-1", 3000);
    drains(&mut w, "c", "w-1", DrainState::Running);
    assert_eq!(state(&w), State::Updating);
}

#[test]
fn a_cluster_is_begun_by_its_first_machine_and_by_etcd() {
    let begun = |change: &dyn Fn(&mut World)| {
        let mut w = world(1);
        w.observed.machines[0].cpu = 1;
        let cp = PoolSpec {
            min_cpu: 8,
            ..PoolSpec::control_plane("cp", 1)
        };
        let spec = ClusterSpec::new("c").control_plane(cp);
        w.desired.clusters.push(spec);
        change(&mut w);
        state(&w)
    };
    assert_eq!(begun(&|_| {}), State::Pending);
    let machine = |w: &mut World| owned(w, "f1", "cp-1", MachineStatus::Allocated);
    assert_eq!(begun(&machine), State::Provisioning);
    let founded = |w: &mut World| {
        let seen = w.observed.clusters.entry("c".into()).or_default();
        seen.initialized = true;
    };
    assert_eq!(begun(&founded), State::Provisioning);
}

#[test]
fn a_node_that_is_not_well_degrades_its_cluster() {
    assert!(!degraded(&wk(3, 0)));
    let mut w = wk(3, 0);
    down(&mut w, "c", "w-1", 10);
    assert!(degraded(&w), "suspect");
    let memory = NodeMemory {
        power_cycle_ms: Some(T0 - 10_000),
        ..NodeMemory::default()
    };
    w.memory.nodes.insert("c/w-1".into(), memory);
    assert!(degraded(&w), "recovering");
}

#[test]
fn a_gateway_without_an_active_node_is_degraded_and_blocks() {
    let mut w = world(1);
    add_gateway(&mut w, "g", 1);
    let cp = PoolSpec::control_plane("cp", 1);
    let c = ClusterSpec::new("c").control_plane(cp).pcg("g");
    w.desired.clusters.push(c);
    let seen = |w: &World| {
        let g = answer(w).status.pcgs["g"].clone();
        (g.state, g.has(ConditionCode::Degraded), does(w).len())
    };
    assert_eq!(seen(&w), (State::Running, false, 1));
    let view = w.observed.etcd.get_mut("g").unwrap();
    view.reachable = false;
    assert_eq!(seen(&w), (State::Running, true, 0), "etcd is not seen");
    w.observed.etcd.get_mut("g").unwrap().reachable = true;
    // Its etcd is well, its only node is not.
    down(&mut w, "g", "cp-1", 10);
    w.observed.etcd.get_mut("g").unwrap().members[0].healthy = Tri::True;
    assert_eq!(seen(&w), (State::Running, true, 0));
}

#[test]
fn a_gateway_that_is_not_well_blocks_whatever_it_does() {
    let mut w = world(4);
    add_gateway(&mut w, "g", 1);
    let cp = PoolSpec::control_plane("cp", 1);
    let c = ClusterSpec::new("c").control_plane(cp).pcg("g");
    w.desired.clusters.push(c);
    w.policy.queue_while_resizing = false;
    w.desired.pcgs[0].pool.size = 3;
    let queued = |w: &World| answer(w).status.clusters["c"].has(ConditionCode::QueuedBehindPcg);
    assert!(!queued(&w), "it only grows");
    down(&mut w, "g", "cp-1", 10);
    assert!(queued(&w));
}

#[test]
fn palettes_gateway_that_is_deleted_serves_nobody() {
    let mut w = wk(2, 0);
    w.desired.clusters[0].pcg_id = Some("g".into());
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    let gateway: lifecycle_core::PcgSpec = serde_json::from_value(serde_json::json!({
        "id": "g", "managed_by": "palette", "requested_ms": 1, "pool": PoolSpec::control_plane("cp", 1),
    }))
    .unwrap();
    w.desired.pcgs.push(gateway);
    let mut says = |word: Option<&str>| {
        let seen = PcgObs {
            state: word.map(Into::into),
            healthy: true,
            size: 1,
            version: None,
        };
        w.observed.pcgs.insert("g".into(), seen);
        answer(&w).status.clusters["c"].has(ConditionCode::BlockedByPcg)
    };
    assert!(!says(Some("running")));
    for word in ["deleting", "resizing", "upgrading"] {
        assert!(says(Some(word)), "{word}");
    }
}

#[test]
fn places_in_the_queue_go_by_the_moment_of_the_request() {
    let mut w = world(0);
    for (id, asked) in [("a", 2), ("b", 1)] {
        let cp = PoolSpec::control_plane("cp", 1);
        let spec = ClusterSpec::new(id).requested_ms(T0 - 10 + asked);
        w.desired.clusters.push(spec.control_plane(cp));
    }
    let d = answer(&w);
    let place = |id: &str| d.status.clusters[id].queue_position;
    assert_eq!((place("a"), place("b")), (Some(2), Some(1)));
}

#[test]
fn a_deletion_shows_when_a_machine_was_last_given_back() {
    let mut w = wk(2, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0 - 500_000);
    w.memory = answer(&w).memory;
    let last = |w: &World| answer(w).status.clusters["c"].last_progress_ms;
    assert_eq!(last(&w), Some(T0 - 500_000), "when it began");
    let m = machine_for(&mut w, "c-w-1");
    (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0 - 100_000));
    assert_eq!(last(&w), Some(T0 - 100_000));
}

#[test]
fn an_end_that_nobody_can_foresee_is_not_told() {
    // The control plane waits for a machine; the workers wait for the control plane.
    let mut w = cluster(3, 2, 0);
    for id in ["cp", "w"] {
        rolls(&mut w, id, EXPAND);
    }
    let d = answer(&w);
    let c = &d.status.clusters["c"];
    assert_eq!(c.pools["cp"].progress.eta_ms, None);
    assert_eq!(c.progress.eta_ms, None);
}

#[test]
fn only_nodes_that_have_joined_are_up_to_date() {
    let mut w = wk(2, 1);
    pool(&mut w, "c", "w").size = 3;
    place(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    node_of(&mut w, "c", "w-3").revision = Some("r1".into());
    assert_eq!(answer(&w).status.clusters["c"].pools["w"].up_to_date, 2);
}

#[test]
fn a_change_awaits_its_approval_until_it_is_approved_or_reverted() {
    let with = |repave: Repave, approved: Option<&str>| {
        let mut w = wk(2, 0);
        w.desired.clusters[0].repave = repave;
        let p = pool(&mut w, "c", "w");
        (p.revision, p.approved_revision) = ("r2".into(), approved.map(Into::into));
        w
    };
    let w = with(Repave::Pending, Some("r1"));
    assert_eq!(rollout(&w), Rollout::AwaitingApproval);
    let pending =
        |w: &World| answer(w).status.clusters["c"].has(ConditionCode::RepavePendingApproval);
    assert!(pending(&w));
    let w = with(Repave::Reverted, Some("r1"));
    assert_ne!(rollout(&w), Rollout::AwaitingApproval);
    assert!(!pending(&w));
    let w = with(Repave::Pending, None);
    assert_eq!(rollout(&w), Rollout::AwaitingApproval, "nothing was");
}

#[test]
fn a_rollout_is_complete_when_nothing_is_under_way() {
    let mut w = wk(2, 1);
    assert_eq!(rollout(&w), Rollout::Complete);
    w.observed.clusters.get_mut("c").unwrap().update_started_ms = None;
    assert_eq!(rollout(&w), Rollout::Idle);
    let mut w = wk(2, 1);
    lose(&mut w, "c", "w-1");
    place(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    node_of(&mut w, "c", "w-3").revision = Some("r1".into());
    assert_eq!(rollout(&w), Rollout::Progressing);
}

#[test]
fn a_contract_that_would_lose_capacity_is_a_gate() {
    let mut w = wk(3, 1);
    rolls(&mut w, "w", CONTRACT);
    pool(&mut w, "c", "w").min_cpu = 32;
    let m = machine_for(&mut w, "f1");
    (m.cpu, m.status) = (32, MachineStatus::Releasing);
    m.status_since_ms = Some(T0);
    assert_eq!(does(&w), [""; 0]);
    assert_eq!(rollout(&w), Rollout::Waiting("machine".into()));
    assert_eq!(answer(&w).next_wakeup_ms, Some(T0 + 60_000));
}

#[test]
fn unfinished_nodes_wake_the_engine_at_their_deadline() {
    let wakes = |status: MachineStatus| {
        let mut w = wk(2, 1);
        pool(&mut w, "c", "w").size = 3;
        place(&mut w, "c", "w", "w-3", "f1", status);
        let n = node_of(&mut w, "c", "w-3");
        (n.revision, n.created_ms) = (Some("r1".into()), T0 - 100_000);
        w
    };
    let at = |w: &World| answer(w).next_wakeup_ms.map(|t| (t - T0) / 1000);
    assert_eq!(at(&wakes(MachineStatus::Allocated)), Some(120 - 100));
    assert_eq!(at(&wakes(MachineStatus::Deploying)), Some(2220 - 100));
    let mut w = wakes(MachineStatus::Deployed);
    assert_eq!(at(&w), Some(4320 - 100));
    // It is ready, and has to stay so for a minute.
    let n = node_of(&mut w, "c", "w-3");
    (n.ready, n.ready_since_ms) = (Tri::True, Some(T0 - 10_000));
    assert_eq!(at(&w), Some(50));
}

#[test]
fn drains_wake_the_engine_at_their_deadline() {
    let mut w = wk(5, 0);
    rolls(&mut w, "w", CONTRACT);
    drains(&mut w, "c", "w-1", DrainState::Running);
    assert_eq!(answer(&w).next_wakeup_ms, Some(T0 + 840_000));
    down(&mut w, "c", "w-1", 3000);
    let memory = NodeMemory {
        suspect_since_ms: Some(T0 - 3_000_000),
        power_cycle_ms: Some(T0 - 1_200_000),
        ..NodeMemory::default()
    };
    w.memory.nodes.insert("c/w-1".into(), memory);
    node_of(&mut w, "c", "w-1").drain.started_ms = Some(T0 - 50_000);
    assert_eq!(answer(&w).next_wakeup_ms, Some(T0 + 10_000), "a bad one");
}

#[test]
fn a_machine_on_its_way_back_wakes_the_engine_also_while_its_node_object_goes() {
    let mut w = wk(2, 1);
    place(&mut w, "c", "w", "w-3", "f1", MachineStatus::Releasing);
    machine_for(&mut w, "f1").status_since_ms = Some(T0 - 100_000);
    for object in [true, false] {
        node_of(&mut w, "c", "w-3").object = object;
        assert_eq!(answer(&w).next_wakeup_ms, Some(T0 + 200_000), "{object}");
    }
}

#[test]
fn each_call_has_the_deadline_of_its_step() {
    let n = || "w-1".to_owned();
    let calls = [
        (Verb::AttachEndpoint { node: n() }, 120),
        (
            Verb::Deploy {
                node: n(),
                system_id: "c-w-1".into(),
                revision: "r1".into(),
                mode: lifecycle_core::DeployMode::JoinWorker,
            },
            2100,
        ),
        (
            Verb::Drain {
                node: n(),
                deadline_ms: T0,
            },
            900,
        ),
        (Verb::CancelDrain { node: n() }, 900),
        (Verb::PowerOn { node: n() }, 900),
        (Verb::PowerCycle { node: n() }, 900),
    ];
    for (verb, s) in calls {
        for (ago_ms, stuck) in [(s * 1000 - 1, false), (s * 1000, true)] {
            let mut w = wk(2, 0);
            w.observed.pending.push(PendingAction {
                action: Action::new("c", "w", "w-1", verb.clone()),
                issued_ms: T0 - ago_ms,
            });
            let d = answer(&w);
            let told = d.status.clusters["c"].has(ConditionCode::PendingStuck);
            assert_eq!(told, stuck, "{} after {ago_ms} ms", verb.name());
            let wakes = if stuck { 30_000 } else { 1 };
            assert_eq!(d.next_wakeup_ms, Some(T0 + wakes), "{}", verb.name());
        }
    }
}

#[test]
fn a_second_update_is_written_down_as_begun() {
    let begun = |started_ms: i64| {
        let mut w = wk(3, 1);
        rolls(&mut w, "w", EXPAND);
        let memory = w.memory.pools.entry("c/w".into()).or_default();
        memory.rollout = Some(RolloutMemory {
            revision: "r2".into(),
            started_ms,
            last_progress_ms: T0,
            ..RolloutMemory::default()
        });
        let seen = w.observed.clusters.get_mut("c").unwrap();
        seen.update_started_ms = Some(T0 - 1000);
        answer(&w).actions.iter().find_map(|a| match a.verb {
            Verb::Record { field, value, .. } => Some((field, value - T0)),
            _ => None,
        })
    };
    assert_eq!(begun(T0 - 1000), None);
    assert_eq!(begun(T0 - 999), Some((RecordField::UpdateStartedMs, -999)));
}

#[test]
fn a_cluster_is_complete_when_all_its_nodes_are_active() {
    let complete = |joined: bool| {
        let mut w = wk(2, 1);
        w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
        pool(&mut w, "c", "w").size = 3;
        if joined {
            place_joined(&mut w, "c", "w", "w-3", "f1");
        } else {
            place(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
        }
        node_of(&mut w, "c", "w-3").revision = Some("r1".into());
        let d = answer(&w);
        d.actions.iter().any(|a| a.id.ends_with("provisioned_ms"))
    };
    assert!(!complete(false));
    assert!(complete(true));
}

#[test]
fn requests_that_are_not_honoured_are_named() {
    let refused = |w: &World| {
        let d = answer(w);
        let e = d.explain.iter().find(|e| e.verdict == Verdict::Refused);
        e.map(|e| e.rule.clone())
    };
    let mut w = wk(2, 0);
    assert_eq!(refused(&w), None);
    w.desired.clusters[0].abort_requested_ms = Some(T0);
    assert_eq!(refused(&w).as_deref(), Some("E_ABORT_ALREADY_PROVISIONED"));
    let mut w = wk(2, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    assert_eq!(refused(&w).as_deref(), Some("E_DELETE_NOT_PROVISIONED"));
}

#[test]
fn a_deletion_releases_what_failed_and_names_what_it_cannot() {
    let mut w = wk(2, 1);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    for id in ["c-w-1", "c-w-2"] {
        machine_for(&mut w, id).status = MachineStatus::FailedDeployment;
    }
    owned(&mut w, "f1", "w-9", MachineStatus::FailedDeployment);
    let all = ["c/w/w-1/release", "c/w/w-2/release", "c/w/f1/release"];
    assert_eq!(does(&w), all);
    machine_for(&mut w, "c-w-1").status = MachineStatus::RescueMode;
    assert_eq!(does(&w), all[1..]);
    let d = answer(&w);
    let held = d
        .explain
        .iter()
        .find(|e| e.message.contains("cannot release c-w-1: it is in"));
    let held = held.unwrap();
    assert_eq!(held.verdict, Verdict::Blocked);
    assert_eq!(held.unblocks_when[0].kind, UnblockKind::Operator);
}

#[test]
fn a_failed_create_of_an_opaque_control_plane_is_an_operators() {
    let mut w = cluster(3, 0, 1);
    w.desired.clusters[0].etcd = lifecycle_core::Etcd::Opaque;
    w.observed.etcd.clear();
    pool(&mut w, "c", "cp").size = 5;
    place(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
    node_of(&mut w, "c", "cp-4").created_ms = T0 - 9_000_000;
    let told = why(&answer(&w), "c/cp/cp-4");
    assert_eq!(told, Some((Verdict::Blocked, "3.4".into())));
}

/// A cluster of three control-plane nodes and two workers that Palette carries out.
fn palette(word: Option<&str>) -> World {
    let mut w = cluster(3, 2, 0);
    w.desired.clusters[0].managed_by = ManagedBy::Palette;
    w.observed.etcd.clear();
    let seen = w.observed.clusters.get_mut("c").unwrap();
    (seen.state, seen.update_started_ms) = (word.map(Into::into), None);
    w
}

fn outdated(w: &World) -> u32 {
    let d = answer(w);
    let p = &d.status.clusters["c"].pools["w"];
    p.live - p.up_to_date
}

#[test]
fn palettes_nodes_are_old_by_their_revision_or_by_their_age() {
    let mut w = palette(Some("Running"));
    assert_eq!((outdated(&w), state(&w)), (0, State::Running));
    pool(&mut w, "c", "w").revision = "r2".into();
    assert_eq!((outdated(&w), state(&w)), (2, State::Updating));
    node_of(&mut w, "c", "w-1").maintenance = Maintenance::Locked;
    assert_eq!(outdated(&w), 1);
    pool(&mut w, "c", "w").skip_update = true;
    assert_eq!(outdated(&w), 0);
    // Without revisions it is the beginning of the update that counts.
    for (word, created_ms, old) in [
        ("Updating", T0 - 1001, true),
        ("Updating", T0 - 1000, false),
        ("Provisioning", T0 - 1001, false),
    ] {
        let mut w = palette(Some(word));
        let seen = w.observed.clusters.get_mut("c").unwrap();
        seen.update_started_ms = Some(T0 - 1000);
        for n in &mut w.observed.nodes {
            (n.revision, n.created_ms) = (None, T0);
        }
        node_of(&mut w, "c", "w-1").created_ms = created_ms;
        assert_eq!(outdated(&w), u32::from(old), "{word}");
    }
    // One too few.
    let mut w = palette(Some("Running"));
    w.observed.nodes.retain(|n| n.id != "w-2");
    assert_eq!(state(&w), State::Updating);
}

#[test]
fn palettes_word_is_kept_where_it_does_not_know() {
    type Change = fn(&mut World);
    let asked: [(Change, State); 3] = [
        (|_| {}, State::Pending),
        (
            |w| w.desired.clusters[0].abort_requested_ms = Some(T0),
            State::Deleted,
        ),
        (
            |w| w.desired.clusters[0].delete_requested_ms = Some(T0),
            State::Deleted,
        ),
    ];
    for (change, expected) in asked {
        let mut w = palette(None);
        change(&mut w);
        assert_eq!(state(&w), expected);
    }
    let known: [(Change, State); 4] = [
        (|_| {}, State::Running),
        (|w| seen(w).provisioned_ms = None, State::Pending),
        (
            |w| seen(w).deletion_started_ms = Some(T0 - 1000),
            State::Deleting,
        ),
        (
            |w| seen(w).abort_started_ms = Some(T0 - 1000),
            State::Aborting,
        ),
    ];
    for word in ["Error", "Unknown"] {
        for (change, expected) in known {
            let mut w = palette(Some(word));
            change(&mut w);
            assert_eq!(state(&w), expected, "{word}");
        }
    }
    let has = |word: &str, code| answer(&palette(Some(word))).status.clusters["c"].has(code);
    assert!(has("Unknown", ConditionCode::ObservationStale));
    assert!(has("Error", ConditionCode::PaletteError));
    assert!(!has("Running", ConditionCode::PaletteError));
}

fn seen(w: &mut World) -> &mut lifecycle_core::ClusterObs {
    w.observed.clusters.get_mut("c").unwrap()
}

#[test]
fn palettes_gateways_say_what_they_do() {
    let mut w = world(0);
    let gateway: lifecycle_core::PcgSpec = serde_json::from_value(serde_json::json!({
        "id": "g", "managed_by": "palette", "requested_ms": 1, "pool": PoolSpec::control_plane("cp", 1),
    }))
    .unwrap();
    w.desired.pcgs.push(gateway);
    let mut shown = |word: Option<&str>, asked: bool| {
        w.desired.pcgs[0].delete_requested_ms = asked.then_some(T0);
        w.observed.pcgs.clear();
        if let Some(word) = word {
            let seen = PcgObs {
                state: Some(word.into()),
                healthy: true,
                size: 1,
                version: None,
            };
            w.observed.pcgs.insert("g".into(), seen);
        }
        answer(&w).status.pcgs["g"].state
    };
    assert_eq!(shown(Some("Resizing"), false), State::Resizing);
    assert_eq!(shown(Some("Upgrading"), false), State::Upgrading);
    assert_eq!(shown(None, false), State::Installing);
    assert_eq!(shown(None, true), State::Deleted);
}

#[test]
fn a_running_cluster_does_not_ask_how_its_gateway_is() {
    let mut w = world(0);
    add_gateway(&mut w, "g", 1);
    let spec = ClusterSpec::new("c").worker(PoolSpec::worker("w", 1));
    add_running(&mut w, spec.pcg("g"));
    down(&mut w, "g", "cp-1", 10);
    rolls(&mut w, "w", CONTRACT);
    assert_eq!(does(&w), ["c/w/w-1/drain"]);
}
