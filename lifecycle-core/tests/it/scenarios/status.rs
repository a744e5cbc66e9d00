//! Status: states, counts, timestamps, refusals, records and wake-up times.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, DrainState, MachineStatus, Maintenance, ManagedBy,
    NodeMemory, PcgObs, PendingAction, PoolSpec, RecordField, Repave, Rollout, RolloutMemory,
    State, Tri, UnblockKind, Verb, Verdict, World,
};

use super::{
    cluster_world, first_action_ids, first_decision, set_machine_owner, start_rollout,
    verdict_and_rule,
};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_gateway, add_joined_node, add_unjoined_node, mark_not_ready, node_mut,
    remove_node_and_machine, set_drain_state,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

fn worker_world(n: u32, free: u32) -> World {
    cluster_world(0, n, free)
}

fn cluster_state(w: &World) -> State {
    first_decision(w).status.clusters["c"].state
}

fn rollout_status(w: &World) -> Rollout {
    let id = if w.desired.clusters[0].workers.is_empty() {
        "cp"
    } else {
        "w"
    };
    first_decision(w).status.clusters["c"].pools[id]
        .rollout
        .clone()
}

fn is_degraded(w: &World) -> bool {
    first_decision(w).status.clusters["c"].has(ConditionCode::Degraded)
}

#[test]
fn cluster_is_updating_during_label_changes_or_node_removal() {
    assert_eq!(cluster_state(&worker_world(2, 0)), State::Running);
    let mut w = worker_world(2, 0);
    pool_mut(&mut w, "c", "w").inplace_revision = Some("l1".into());
    assert_eq!(cluster_state(&w), State::Updating);
    // An unhealthy node is being removed, and the pool is at its size.
    let mut w = worker_world(3, 0);
    mark_not_ready(&mut w, "c", "w-1", 3000);
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    assert_eq!(cluster_state(&w), State::Updating);
}

#[test]
fn cluster_counts_as_started_once_it_has_a_machine_or_etcd() {
    let begun = |change: &dyn Fn(&mut World)| {
        let mut w = world_with_spares(1);
        w.observed.machines[0].cpu = 1;
        let cp = literal!(PoolSpec {
            min_cpu: 8,
            ..PoolSpec::control_plane("cp", 1)
        });
        let spec = ClusterSpec::new("c").control_plane(cp);
        w.desired.clusters.push(spec);
        change(&mut w);
        cluster_state(&w)
    };
    assert_eq!(begun(&|_| {}), State::Pending);
    let machine = |w: &mut World| set_machine_owner(w, "f1", "cp-1", MachineStatus::Allocated);
    assert_eq!(begun(&machine), State::Provisioning);
    let founded = |w: &mut World| {
        let seen = w.observed.clusters.entry("c".into()).or_default();
        seen.initialized = true;
    };
    assert_eq!(begun(&founded), State::Provisioning);
}

#[test]
fn unhealthy_node_degrades_its_cluster() {
    assert!(!is_degraded(&worker_world(3, 0)));
    let mut w = worker_world(3, 0);
    mark_not_ready(&mut w, "c", "w-1", 10);
    assert!(is_degraded(&w), "suspect");
    let memory = literal!(NodeMemory {
        power_cycle_ms: Some(T0 - 10_000),
        ..NodeMemory::default()
    });
    w.memory.nodes.insert("c/w-1".into(), memory);
    assert!(is_degraded(&w), "recovering");
}

#[test]
fn a_gateway_without_an_active_node_is_degraded_and_blocks() {
    let mut w = world_with_spares(1);
    add_gateway(&mut w, "g", 1);
    let cp = PoolSpec::control_plane("cp", 1);
    let c = ClusterSpec::new("c").control_plane(cp).pcg("g");
    w.desired.clusters.push(c);
    let seen = |w: &World| {
        let g = first_decision(w).status.pcgs["g"].clone();
        (
            g.state,
            g.has(ConditionCode::Degraded),
            first_action_ids(w).len(),
        )
    };
    assert_eq!(seen(&w), (State::Running, false, 1));
    let view = w.observed.etcd.get_mut("g").unwrap();
    view.reachable = false;
    assert_eq!(seen(&w), (State::Running, true, 0), "etcd is not seen");
    w.observed.etcd.get_mut("g").unwrap().reachable = true;
    // The gateway's etcd is healthy, but its only node is not.
    mark_not_ready(&mut w, "g", "cp-1", 10);
    w.observed.etcd.get_mut("g").unwrap().members[0].healthy = Tri::True;
    assert_eq!(seen(&w), (State::Running, true, 0));
}

#[test]
fn unhealthy_gateway_blocks_in_any_state() {
    let mut w = world_with_spares(4);
    add_gateway(&mut w, "g", 1);
    let cp = PoolSpec::control_plane("cp", 1);
    let c = ClusterSpec::new("c").control_plane(cp).pcg("g");
    w.desired.clusters.push(c);
    w.policy.queue_while_resizing = false;
    w.desired.pcgs[0].pool.size = 3;
    let queued =
        |w: &World| first_decision(w).status.clusters["c"].has(ConditionCode::QueuedBehindPcg);
    assert!(!queued(&w), "it only grows");
    mark_not_ready(&mut w, "g", "cp-1", 10);
    assert!(queued(&w));
}

#[test]
fn deleted_palette_gateway_serves_no_cluster() {
    let mut w = worker_world(2, 0);
    w.desired.clusters[0].pcg_id = Some("g".into());
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    let gateway: lifecycle_core::PcgSpec = serde_json::from_value(serde_json::json!({
        "id": "g", "managed_by": "palette", "requested_ms": 1, "pool": PoolSpec::control_plane("cp", 1),
    }))
    .unwrap();
    w.desired.pcgs.push(gateway);
    let mut says = |word: Option<&str>| {
        let seen = literal!(PcgObs {
            state: word.map(Into::into),
            healthy: true,
            size: 1,
            version: None,
        });
        w.observed.pcgs.insert("g".into(), seen);
        first_decision(&w).status.clusters["c"].has(ConditionCode::BlockedByPcg)
    };
    assert!(!says(Some("running")));
    for word in ["deleting", "resizing", "upgrading"] {
        assert!(says(Some(word)), "{word}");
    }
}

#[test]
fn queue_positions_follow_request_time() {
    let mut w = world_with_spares(0);
    for (id, asked) in [("a", 2), ("b", 1)] {
        let cp = PoolSpec::control_plane("cp", 1);
        let spec = ClusterSpec::new(id).requested_ms(T0 - 10 + asked);
        w.desired.clusters.push(spec.control_plane(cp));
    }
    let d = first_decision(&w);
    let place = |id: &str| d.status.clusters[id].queue_position;
    assert_eq!((place("a"), place("b")), (Some(2), Some(1)));
}

#[test]
fn deletion_reports_the_last_release_time() {
    let mut w = worker_world(2, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0 - 500_000);
    w.memory = first_decision(&w).memory;
    let last = |w: &World| first_decision(w).status.clusters["c"].last_progress_ms;
    assert_eq!(last(&w), Some(T0 - 500_000), "when it began");
    let m = machine_mut(&mut w, "c-w-1");
    (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0 - 100_000));
    assert_eq!(last(&w), Some(T0 - 100_000));
}

#[test]
fn unpredictable_completion_has_no_eta() {
    // The control plane waits for a machine; the workers wait for the control plane.
    let mut w = cluster_world(3, 2, 0);
    for id in ["cp", "w"] {
        start_rollout(&mut w, id, EXPAND);
    }
    let d = first_decision(&w);
    let c = &d.status.clusters["c"];
    assert_eq!(c.pools["cp"].progress.eta_ms, None);
    assert_eq!(c.progress.eta_ms, None);
}

#[test]
fn only_nodes_that_have_joined_are_up_to_date() {
    let mut w = worker_world(2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    node_mut(&mut w, "c", "w-3").revision = Some("r1".into());
    assert_eq!(
        first_decision(&w).status.clusters["c"].pools["w"].up_to_date,
        2
    );
}

#[test]
fn a_change_awaits_its_approval_until_it_is_approved_or_reverted() {
    let with = |repave: Repave, approved: Option<&str>| {
        let mut w = worker_world(2, 0);
        w.desired.clusters[0].repave = repave;
        let p = pool_mut(&mut w, "c", "w");
        (p.revision, p.approved_revision) = ("r2".into(), approved.map(Into::into));
        w
    };
    let w = with(Repave::Pending, Some("r1"));
    assert_eq!(rollout_status(&w), Rollout::AwaitingApproval);
    let pending = |w: &World| {
        first_decision(w).status.clusters["c"].has(ConditionCode::RepavePendingApproval)
    };
    assert!(pending(&w));
    let w = with(Repave::Reverted, Some("r1"));
    assert_ne!(rollout_status(&w), Rollout::AwaitingApproval);
    assert!(!pending(&w));
    let w = with(Repave::Pending, None);
    assert_eq!(rollout_status(&w), Rollout::AwaitingApproval, "nothing was");
}

#[test]
fn rollout_is_complete_when_nothing_is_in_progress() {
    let mut w = worker_world(2, 1);
    assert_eq!(rollout_status(&w), Rollout::Complete);
    w.observed.clusters.get_mut("c").unwrap().update_started_ms = None;
    assert_eq!(rollout_status(&w), Rollout::Idle);
    let mut w = worker_world(2, 1);
    remove_node_and_machine(&mut w, "c", "w-1");
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    node_mut(&mut w, "c", "w-3").revision = Some("r1".into());
    assert_eq!(rollout_status(&w), Rollout::Progressing);
}

#[test]
fn contract_first_capacity_loss_is_reported_as_a_gate() {
    let mut w = worker_world(3, 1);
    start_rollout(&mut w, "w", CONTRACT);
    pool_mut(&mut w, "c", "w").min_cpu = 32;
    let m = machine_mut(&mut w, "f1");
    (m.cpu, m.status) = (32, MachineStatus::Releasing);
    m.status_since_ms = Some(T0);
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert_eq!(rollout_status(&w), Rollout::Waiting("machine".into()));
    assert_eq!(first_decision(&w).next_wakeup_ms, Some(T0 + 60_000));
}

#[test]
fn unfinished_nodes_wake_the_engine_at_their_deadline() {
    let wakes = |status: MachineStatus| {
        let mut w = worker_world(2, 1);
        pool_mut(&mut w, "c", "w").size = 3;
        add_unjoined_node(&mut w, "c", "w", "w-3", "f1", status);
        let n = node_mut(&mut w, "c", "w-3");
        (n.revision, n.created_ms) = (Some("r1".into()), T0 - 100_000);
        w
    };
    let at = |w: &World| first_decision(w).next_wakeup_ms.map(|t| (t - T0) / 1000);
    assert_eq!(at(&wakes(MachineStatus::Allocated)), Some(120 - 100));
    assert_eq!(at(&wakes(MachineStatus::Deploying)), Some(2220 - 100));
    let mut w = wakes(MachineStatus::Deployed);
    assert_eq!(at(&w), Some(4320 - 100));
    // The node is Ready, and must stay Ready for a minute.
    let n = node_mut(&mut w, "c", "w-3");
    (n.ready, n.ready_since_ms) = (Tri::True, Some(T0 - 10_000));
    assert_eq!(at(&w), Some(50));
}

#[test]
fn drains_wake_the_engine_at_their_deadline() {
    let mut w = worker_world(5, 0);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    assert_eq!(first_decision(&w).next_wakeup_ms, Some(T0 + 840_000));
    mark_not_ready(&mut w, "c", "w-1", 3000);
    let memory = literal!(NodeMemory {
        suspect_since_ms: Some(T0 - 3_000_000),
        power_cycle_ms: Some(T0 - 1_200_000),
        ..NodeMemory::default()
    });
    w.memory.nodes.insert("c/w-1".into(), memory);
    node_mut(&mut w, "c", "w-1").drain.started_ms = Some(T0 - 50_000);
    assert_eq!(
        first_decision(&w).next_wakeup_ms,
        Some(T0 + 10_000),
        "a bad one"
    );
}

#[test]
fn releasing_machine_wakes_the_engine_during_node_object_deletion() {
    let mut w = worker_world(2, 1);
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Releasing);
    machine_mut(&mut w, "f1").status_since_ms = Some(T0 - 100_000);
    for object in [true, false] {
        node_mut(&mut w, "c", "w-3").object = object;
        assert_eq!(
            first_decision(&w).next_wakeup_ms,
            Some(T0 + 200_000),
            "{object}"
        );
    }
}

#[test]
fn pending_action_has_the_deadline_of_its_step() {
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
            let mut w = worker_world(2, 0);
            w.observed.pending.push(PendingAction::new(
                Action::new("c", "w", "w-1", verb.clone()),
                T0 - ago_ms,
            ));
            let d = first_decision(&w);
            let told = d.status.clusters["c"].has(ConditionCode::PendingStuck);
            assert_eq!(told, stuck, "{} after {ago_ms} ms", verb.name());
            let wakes = if stuck { 30_000 } else { 1 };
            assert_eq!(d.next_wakeup_ms, Some(T0 + wakes), "{}", verb.name());
        }
    }
}

#[test]
fn start_of_a_second_update_is_recorded() {
    let begun = |started_ms: i64| {
        let mut w = worker_world(3, 1);
        start_rollout(&mut w, "w", EXPAND);
        let memory = w.memory.pools.entry("c/w".into()).or_default();
        memory.rollout = Some(literal!(RolloutMemory {
            revision: "r2".into(),
            started_ms,
            last_progress_ms: T0,
            ..RolloutMemory::default()
        }));
        let seen = w.observed.clusters.get_mut("c").unwrap();
        seen.update_started_ms = Some(T0 - 1000);
        first_decision(&w)
            .actions
            .iter()
            .find_map(|a| match a.verb {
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
        let mut w = worker_world(2, 1);
        w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
        pool_mut(&mut w, "c", "w").size = 3;
        if joined {
            add_joined_node(&mut w, "c", "w", "w-3", "f1");
        } else {
            add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
        }
        node_mut(&mut w, "c", "w-3").revision = Some("r1".into());
        let d = first_decision(&w);
        d.actions.iter().any(|a| a.id.ends_with("provisioned_ms"))
    };
    assert!(!complete(false));
    assert!(complete(true));
}

#[test]
fn ignored_requests_are_reported() {
    let refused = |w: &World| {
        let d = first_decision(w);
        let e = d.explain.iter().find(|e| e.verdict == Verdict::Refused);
        e.map(|e| e.rule.clone())
    };
    let mut w = worker_world(2, 0);
    assert_eq!(refused(&w), None);
    w.desired.clusters[0].abort_requested_ms = Some(T0);
    assert_eq!(refused(&w).as_deref(), Some("E_ABORT_ALREADY_PROVISIONED"));
    let mut w = worker_world(2, 0);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    assert_eq!(refused(&w).as_deref(), Some("E_DELETE_NOT_PROVISIONED"));
}

#[test]
fn deletion_releases_failed_machines_and_reports_blocked_machines() {
    let mut w = worker_world(2, 1);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    for id in ["c-w-1", "c-w-2"] {
        machine_mut(&mut w, id).status = MachineStatus::FailedDeployment;
    }
    set_machine_owner(&mut w, "f1", "w-9", MachineStatus::FailedDeployment);
    let all = ["c/w/w-1/release", "c/w/w-2/release", "c/w/f1/release"];
    assert_eq!(first_action_ids(&w), all);
    machine_mut(&mut w, "c-w-1").status = MachineStatus::RescueMode;
    assert_eq!(first_action_ids(&w), all[1..]);
    let d = first_decision(&w);
    let held = d
        .explain
        .iter()
        .find(|e| e.message.contains("cannot release c-w-1: it is in"));
    let held = held.unwrap();
    assert_eq!(held.verdict, Verdict::Blocked);
    assert_eq!(held.unblocks_when[0].kind, UnblockKind::Operator);
}

#[test]
fn failed_creation_with_opaque_etcd_needs_an_operator() {
    let mut w = cluster_world(3, 0, 1);
    w.desired.clusters[0].etcd = lifecycle_core::Etcd::Opaque;
    w.observed.etcd.clear();
    pool_mut(&mut w, "c", "cp").size = 5;
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deployed);
    node_mut(&mut w, "c", "cp-4").created_ms = T0 - 9_000_000;
    let told = verdict_and_rule(&first_decision(&w), "c/cp/cp-4");
    assert_eq!(told, Some((Verdict::Blocked, "3.4".into())));
}

/// A Palette-managed cluster with three control-plane nodes and two workers.
fn palette_world(word: Option<&str>) -> World {
    let mut w = cluster_world(3, 2, 0);
    w.desired.clusters[0].managed_by = ManagedBy::Palette;
    w.observed.etcd.clear();
    let seen = w.observed.clusters.get_mut("c").unwrap();
    (seen.state, seen.update_started_ms) = (word.map(Into::into), None);
    w
}

fn count_outdated_workers(w: &World) -> u32 {
    let d = first_decision(w);
    let p = &d.status.clusters["c"].pools["w"];
    p.live - p.up_to_date
}

#[test]
fn palette_nodes_are_outdated_by_revision_or_age() {
    let mut w = palette_world(Some("Running"));
    assert_eq!(
        (count_outdated_workers(&w), cluster_state(&w)),
        (0, State::Running)
    );
    pool_mut(&mut w, "c", "w").revision = "r2".into();
    assert_eq!(
        (count_outdated_workers(&w), cluster_state(&w)),
        (2, State::Updating)
    );
    node_mut(&mut w, "c", "w-1").maintenance = Maintenance::Locked;
    assert_eq!(count_outdated_workers(&w), 1);
    pool_mut(&mut w, "c", "w").skip_update = true;
    assert_eq!(count_outdated_workers(&w), 0);
    // Without revisions, a node is outdated if it predates the update.
    for (word, created_ms, old) in [
        ("Updating", T0 - 1001, true),
        ("Updating", T0 - 1000, false),
        ("Provisioning", T0 - 1001, false),
    ] {
        let mut w = palette_world(Some(word));
        let seen = w.observed.clusters.get_mut("c").unwrap();
        seen.update_started_ms = Some(T0 - 1000);
        for n in &mut w.observed.nodes {
            (n.revision, n.created_ms) = (None, T0);
        }
        node_mut(&mut w, "c", "w-1").created_ms = created_ms;
        assert_eq!(count_outdated_workers(&w), u32::from(old), "{word}");
    }
    // One node is missing.
    let mut w = palette_world(Some("Running"));
    w.observed.nodes.retain(|n| n.id != "w-2");
    assert_eq!(cluster_state(&w), State::Updating);
}

#[test]
fn last_state_is_kept_when_palette_state_is_unknown() {
    type WorldChange = fn(&mut World);
    let asked: [(WorldChange, State); 3] = [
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
        let mut w = palette_world(None);
        change(&mut w);
        assert_eq!(cluster_state(&w), expected);
    }
    let known: [(WorldChange, State); 4] = [
        (|_| {}, State::Running),
        (
            |w| observed_cluster_mut(w).provisioned_ms = None,
            State::Pending,
        ),
        (
            |w| observed_cluster_mut(w).deletion_started_ms = Some(T0 - 1000),
            State::Deleting,
        ),
        (
            |w| observed_cluster_mut(w).abort_started_ms = Some(T0 - 1000),
            State::Aborting,
        ),
    ];
    for word in ["Error", "Unknown"] {
        for (change, expected) in known {
            let mut w = palette_world(Some(word));
            change(&mut w);
            assert_eq!(cluster_state(&w), expected, "{word}");
        }
    }
    let has = |word: &str, code| {
        first_decision(&palette_world(Some(word))).status.clusters["c"].has(code)
    };
    assert!(has("Unknown", ConditionCode::ObservationStale));
    assert!(has("Error", ConditionCode::PaletteError));
    assert!(!has("Running", ConditionCode::PaletteError));
}

fn observed_cluster_mut(w: &mut World) -> &mut lifecycle_core::ClusterObs {
    w.observed.clusters.get_mut("c").unwrap()
}

#[test]
fn palette_gateway_states_are_reported() {
    let mut w = world_with_spares(0);
    let gateway: lifecycle_core::PcgSpec = serde_json::from_value(serde_json::json!({
        "id": "g", "managed_by": "palette", "requested_ms": 1, "pool": PoolSpec::control_plane("cp", 1),
    }))
    .unwrap();
    w.desired.pcgs.push(gateway);
    let mut shown = |word: Option<&str>, asked: bool| {
        w.desired.pcgs[0].delete_requested_ms = asked.then_some(T0);
        w.observed.pcgs.clear();
        if let Some(word) = word {
            let seen = literal!(PcgObs {
                state: Some(word.into()),
                healthy: true,
                size: 1,
                version: None,
            });
            w.observed.pcgs.insert("g".into(), seen);
        }
        first_decision(&w).status.pcgs["g"].state
    };
    assert_eq!(shown(Some("Resizing"), false), State::Resizing);
    assert_eq!(shown(Some("Upgrading"), false), State::Upgrading);
    assert_eq!(shown(None, false), State::Installing);
    assert_eq!(shown(None, true), State::Deleted);
}

#[test]
fn running_cluster_ignores_gateway_health() {
    let mut w = world_with_spares(0);
    add_gateway(&mut w, "g", 1);
    let spec = ClusterSpec::new("c").worker(PoolSpec::worker("w", 1));
    add_running_cluster(&mut w, spec.pcg("g"));
    mark_not_ready(&mut w, "g", "cp-1", 10);
    start_rollout(&mut w, "w", CONTRACT);
    assert_eq!(first_action_ids(&w), ["c/w/w-1/drain"]);
}
