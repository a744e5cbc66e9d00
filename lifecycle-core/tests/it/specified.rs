//! Rules that no golden scenario covers. Test names start with the rule's section in the specification.
#![allow(clippy::unwrap_used)]

use crate::common::scopes::CONTRACT;
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};
use lifecycle_core::{
    ClusterSpec, ConditionCode, Decision, DiagnosticCode, Drain, DrainBy, DrainState, Etcd,
    MachineStatus, ManagedBy, Node, Owner, PcgObs, PcgSpec, PoolSpec, Power, Repave, State, Tri,
    UnblockKind, Verb, Verdict, World, decide,
};

fn control_plane_cluster(n: u32) -> ClusterSpec {
    ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", n))
}

fn worker_cluster(n: u32) -> ClusterSpec {
    ClusterSpec::new("c").worker(PoolSpec::worker("w", n))
}

fn action_ids(d: &Decision) -> Vec<&str> {
    d.actions.iter().map(|a| a.id.as_str()).collect()
}

fn action_ids_with_verb<'d>(d: &'d Decision, name: &str) -> Vec<&'d str> {
    d.actions
        .iter()
        .filter(|a| a.verb.name() == name)
        .map(|a| a.id.as_str())
        .collect()
}

fn node_mut<'w>(w: &'w mut World, id: &str) -> &'w mut Node {
    w.observed.nodes.iter_mut().find(|n| n.id == id).unwrap()
}

fn fail_node_and_member(w: &mut World, id: &str, since_s: i64) {
    let n = node_mut(w, id);
    (n.ready, n.ready_since_ms) = (Tri::False, Some(T0 - since_s * 1000));
    if let Some(v) = w.observed.etcd.get_mut("c") {
        for m in v
            .members
            .iter_mut()
            .filter(|m| m.node.as_deref() == Some(id))
        {
            m.healthy = Tri::False;
        }
    }
}

fn has_condition(d: &Decision, code: ConditionCode) -> bool {
    d.status.clusters["c"]
        .conditions
        .iter()
        .any(|c| c.code == code)
}

#[test]
fn r3_1_oversized_pool_blocks_only_its_own_cluster() {
    let mut w = world_with_spares(2);
    let mut huge = worker_cluster(2);
    huge.id = "huge".into();
    add_running_cluster(&mut w, huge);
    add_running_cluster(&mut w, worker_cluster(2));
    pool_mut(&mut w, "huge", "w").size = u32::MAX;
    pool_mut(&mut w, "c", "w").size = 3;
    let d = decide(&w);
    assert_eq!(action_ids_with_verb(&d, "allocate"), ["c/w/w-3/allocate"]);
    let s = &d.status.clusters["huge"];
    assert!(
        s.conditions
            .iter()
            .any(|c| c.code == ConditionCode::InvalidSpec)
    );
}

#[test]
fn r3_1_invalid_spec_cancels_drains() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, worker_cluster(3));
    pool_mut(&mut w, "c", "w").revision = "r2".into();
    pool_mut(&mut w, "c", "w").max_parallel = 0;
    node_mut(&mut w, "w-1").drain = literal!(Drain {
        by: DrainBy::Engine,
        state: DrainState::Done,
        started_ms: Some(T0 - 60_000),
        ..Drain::default()
    });
    assert_eq!(
        action_ids_with_verb(&decide(&w), "cancel_drain"),
        ["c/w/w-1/cancel_drain"]
    );
    assert!(action_ids_with_verb(&decide(&w), "release").is_empty());
}

#[test]
fn r3_1_names_are_not_reused_while_a_broken_machine_or_a_pending_call_shows_them() {
    let mut w = world_with_spares(2);
    add_running_cluster(&mut w, worker_cluster(2));
    pool_mut(&mut w, "c", "w").size = 3;
    let m = machine_mut(&mut w, "f1");
    m.status = MachineStatus::Broken;
    m.owner = Some(Owner {
        cluster: "c".into(),
        pool: Some("w".into()),
        node: Some("w-7".into()),
    });
    assert_eq!(
        action_ids_with_verb(&decide(&w), "allocate"),
        ["c/w/w-8/allocate"]
    );
}

#[test]
fn r3_4_stuck_machines_without_nodes_are_released_again_and_not_held() {
    let mut w = world_with_spares(2);
    add_running_cluster(&mut w, worker_cluster(3));
    pool_mut(&mut w, "c", "w").strategy = CONTRACT;
    w.observed.nodes.retain(|n| n.id != "w-1");
    let m = machine_mut(&mut w, "c-w-1");
    m.status = MachineStatus::FailedReleasing;
    m.status_since_ms = Some(T0 - 60_000);
    let d = decide(&w);
    assert_eq!(action_ids_with_verb(&d, "release"), ["c/w/w-1/release"]);
    assert_eq!(action_ids_with_verb(&d, "allocate"), ["c/w/w-4/allocate"]);
    assert!(has_condition(&d, ConditionCode::ReturnStuck));
    assert_eq!(d.memory.machines["c-w-1"].tries, 1);
}

#[test]
fn r3_5_0_unreported_etcd_prevents_a_surge_that_could_not_finish() {
    let mut w = world_with_spares(2);
    let mut spec = control_plane_cluster(3);
    spec.etcd = Etcd::Opaque;
    add_running_cluster(&mut w, spec);
    pool_mut(&mut w, "c", "cp").revision = "r2".into();
    let d = decide(&w);
    assert!(
        action_ids_with_verb(&d, "allocate").is_empty(),
        "{:?}",
        action_ids(&d)
    );
    assert!(has_condition(&d, ConditionCode::EtcdNotObservable));
}

#[test]
fn r3_5_1_a_control_plane_without_an_approved_revision_creates_nothing() {
    let mut w = world_with_spares(2);
    add_running_cluster(&mut w, control_plane_cluster(3));
    w.desired.clusters[0].repave = Repave::Pending;
    w.observed.nodes.retain(|n| n.id != "cp-1");
    let v = w.observed.etcd.get_mut("c").unwrap();
    v.members.retain(|m| m.name != "cp-1");
    w.observed.machines.retain(|m| m.system_id != "c-cp-1");
    let d = decide(&w);
    assert!(action_ids_with_verb(&d, "allocate").is_empty());
    assert!(has_condition(&d, ConditionCode::RepavePendingApproval));
}

#[test]
fn r3_5_2_repair_step_dropped_by_a_guard_is_not_recorded() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, worker_cluster(3));
    fail_node_and_member(&mut w, "w-1", 30);
    machine_mut(&mut w, "c-w-1").power = Power::Off;
    w.observed.as_of_ms = T0 - 700_000;
    let d = decide(&w);
    assert!(d.actions.is_empty());
    assert!(d.memory.nodes.values().all(|m| m.power_on_ms.is_none()));
    assert!(
        d.explain.iter().all(|e| e.verdict != Verdict::Did),
        "{:?}",
        d.explain
    );
    w.observed.as_of_ms = T0;
    w.memory = d.memory;
    assert_eq!(
        action_ids_with_verb(&decide(&w), "power_on"),
        ["c/w/w-1/power_on"]
    );
}

#[test]
fn r3_5_2_power_on_does_not_count_toward_the_power_cycle_limit() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, control_plane_cluster(3));
    fail_node_and_member(&mut w, "cp-1", 400);
    fail_node_and_member(&mut w, "cp-2", 400);
    machine_mut(&mut w, "c-cp-1").power = Power::Off;
    let d = decide(&w);
    assert_eq!(
        action_ids(&d),
        ["c/cp/cp-1/power_on", "c/cp/cp-2/power_cycle"]
    );
}

#[test]
fn r3_5_2b_resume_does_not_cover_a_later_mass_failure() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, worker_cluster(6));
    for id in ["w-1", "w-2", "w-3"] {
        fail_node_and_member(&mut w, id, 30);
    }
    let d = decide(&w);
    assert!(has_condition(&d, ConditionCode::MassFailure));
    w.memory = d.memory;
    w.desired.clusters[0].resumed_ms = Some(T0);
    let d = decide(&w);
    assert!(!has_condition(&d, ConditionCode::MassFailure));
    // The condition clears for one poll, then returns.
    w.memory = d.memory;
    let failed = w.observed.nodes.clone();
    for n in &mut w.observed.nodes {
        n.ready = Tri::True;
    }
    (w.now_ms, w.observed.as_of_ms) = (T0 + 60_000, T0 + 60_000);
    w.memory = decide(&w).memory;
    w.observed.nodes = failed;
    (w.now_ms, w.observed.as_of_ms) = (T0 + 120_000, T0 + 120_000);
    assert!(has_condition(&decide(&w), ConditionCode::MassFailure));
}

#[test]
fn r3_5_4_started_pool_rollout_finishes_even_if_another_pool_is_next() {
    let mut w = world_with_spares(0);
    let spec = ClusterSpec::new("c")
        .worker(PoolSpec::worker("w1", 2))
        .worker(PoolSpec::worker("w2", 3));
    add_running_cluster(&mut w, spec);
    pool_mut(&mut w, "c", "w1").revision = "r2".into();
    let p = pool_mut(&mut w, "c", "w2");
    (p.revision, p.size) = ("r2".into(), 2);
    node_mut(&mut w, "w2-3").revision = Some("r2".into());
    let d = decide(&w);
    assert_eq!(action_ids_with_verb(&d, "drain"), ["c/w2/w2-1/drain"]);
}

#[test]
fn r3_4_gateway_known_only_to_palette_blocks_while_busy() {
    let mut w = world_with_spares(1);
    let mut spec = control_plane_cluster(1);
    spec.pcg_id = Some("g".into());
    w.desired.clusters.push(spec);
    let mut seen = PcgObs::default();
    (seen.state, seen.healthy, seen.size) = (Some("Upgrading".into()), true, 1);
    w.observed.pcgs.insert("g".into(), seen.clone());
    let d = decide(&w);
    assert!(action_ids_with_verb(&d, "allocate").is_empty());
    assert!(has_condition(&d, ConditionCode::QueuedBehindPcg));
    seen.state = Some("Running".into());
    w.observed.pcgs.insert("g".into(), seen);
    assert_eq!(
        action_ids_with_verb(&decide(&w), "allocate"),
        ["c/cp/cp-1/allocate"]
    );
}

#[test]
fn r3_4_palette_operation_is_explained_and_polled() {
    let mut w = world_with_spares(0);
    let mut spec = control_plane_cluster(1);
    spec.managed_by = ManagedBy::Palette;
    add_running_cluster(&mut w, spec);
    let word = |w: &mut World, word: &str| {
        w.observed.clusters.get_mut("c").unwrap().state = Some(word.to_owned());
    };
    word(&mut w, "Running");
    let d = decide(&w);
    assert_eq!(d.status.clusters["c"].state, State::Running);
    assert_eq!(d.next_wakeup_ms, None);
    assert!(d.explain.is_empty());
    word(&mut w, "Provisioning");
    let d = decide(&w);
    assert_eq!(d.next_wakeup_ms, Some(T0 + 30_000));
    assert!(
        d.explain
            .iter()
            .any(|e| e.subject == "c" && e.verdict == Verdict::Waiting)
    );
    word(&mut w, "Error");
    let d = decide(&w);
    assert_eq!(
        d.status.clusters["c"].state,
        State::Running,
        "the last known one"
    );
    assert!(has_condition(&d, ConditionCode::PaletteError));
    assert_eq!(d.next_wakeup_ms, Some(T0 + 30_000));
}

#[test]
fn r3_5_7_wait_without_a_wake_up_needs_an_operator() {
    // Disabled remediation, a locked node and an operator's drain have no wake-up, so each must ask for operator
    // action.
    let mut unwell = world_with_spares(0);
    add_running_cluster(&mut unwell, worker_cluster(3));
    fail_node_and_member(&mut unwell, "w-1", 1000);
    unwell.policy.remediation = false;
    let mut locked = world_with_spares(0);
    add_running_cluster(&mut locked, worker_cluster(3));
    pool_mut(&mut locked, "c", "w").size = 2;
    for n in &mut locked.observed.nodes {
        n.maintenance = lifecycle_core::Maintenance::Locked;
    }
    let mut drained = world_with_spares(0);
    add_running_cluster(&mut drained, worker_cluster(1));
    pool_mut(&mut drained, "c", "w").revision = "r2".into();
    pool_mut(&mut drained, "c", "w").strategy = CONTRACT;
    node_mut(&mut drained, "w-1").drain.by = DrainBy::Operator;
    for mut w in [unwell, locked, drained] {
        // The engine does not wait for an existing record.
        w.observed.clusters.get_mut("c").unwrap().update_started_ms = Some(T0);
        let d = decide(&w);
        assert_eq!((action_ids(&d), d.next_wakeup_ms), (vec![], None));
        let help = |e: &lifecycle_core::Explain| {
            e.verdict == Verdict::Blocked
                && e.unblocks_when
                    .iter()
                    .any(|u| u.kind == UnblockKind::Operator)
        };
        assert!(d.explain.iter().any(help), "{:?}", d.explain);
    }
}

#[test]
fn r3_5_6_mark_broken_suggestion_precedes_the_release() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, worker_cluster(2));
    pool_mut(&mut w, "c", "w").size = 3;
    let m = machine_mut(&mut w, "c-w-2");
    m.status = MachineStatus::FailedDeployment;
    let n = node_mut(&mut w, "w-2");
    (n.joined_ms, n.created_ms, n.ready) = (None, T0 - 600_000, Tri::Unknown);
    let mem = w.memory.machines.entry("c-w-2".into()).or_default();
    mem.failures = vec![T0 - 7_200_000, T0 - 3_600_000];
    let d = decide(&w);
    let place = |name: &str| {
        d.actions
            .iter()
            .position(|a| a.verb.name() == name)
            .unwrap()
    };
    assert!(place("notify") < place("release"), "{:?}", action_ids(&d));
}

#[test]
fn nodes_of_a_removed_pool_are_reported() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, worker_cluster(1));
    w.desired.clusters[0].workers.clear();
    let d = decide(&w);
    assert!(
        d.diagnostics
            .iter()
            .any(|x| x.code == DiagnosticCode::UnknownPool)
    );
    assert!(
        d.actions
            .iter()
            .any(|a| matches!(a.verb, Verb::Drain { .. }))
    );
}

#[test]
fn decision_ignores_input_order_even_with_duplicates() {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, worker_cluster(3));
    pool_mut(&mut w, "c", "w").size = 4;
    let mut free = w.observed.machines[0].clone();
    (free.status, free.owner) = (MachineStatus::Ready, None);
    w.observed.machines.push(free);
    let mut twice = w.observed.nodes[1].clone();
    twice.ready = Tri::False;
    w.observed.nodes.push(twice);
    let d = decide(&w);
    w.observed.machines.reverse();
    w.observed.nodes.reverse();
    assert_eq!(d, decide(&w));
}

#[test]
fn skipped_power_cycle_with_external_etcd_and_no_other_active_node_is_explained() {
    let mut w = world_with_spares(0);
    let mut spec = control_plane_cluster(1);
    spec.etcd = Etcd::External;
    add_running_cluster(&mut w, spec);
    fail_node_and_member(&mut w, "cp-1", 400);
    let d = decide(&w);
    assert!(action_ids(&d).is_empty());
    let e = d.explain.iter().find(|e| e.subject == "c/cp/cp-1").unwrap();
    assert_eq!((e.verdict, e.rule.as_str()), (Verdict::Blocked, "3.5.2"));
    let cannot = lifecycle_core::ConditionCode::CannotRemediate;
    assert!(
        d.status.clusters["c"]
            .conditions
            .iter()
            .any(|k| k.code == cannot)
    );
}

#[test]
fn a_gateway_is_planned_like_a_cluster_and_its_labels_do_not_block() {
    let mut w = world_with_spares(0);
    let mut g = control_plane_cluster(1);
    g.id = "g".into();
    add_running_cluster(&mut w, g);
    let spec = w.desired.clusters.pop().unwrap();
    let mut gateway = PcgSpec::new("g", spec.control_plane.unwrap()).network(spec.network);
    gateway.pool.inplace_revision = Some("labels-2".into());
    w.desired.pcgs.push(gateway);
    let d = decide(&w);
    assert_eq!(d.status.pcgs["g"].state, State::Running);
    assert_eq!(action_ids_with_verb(&d, "apply_in_place").len(), 1);
}
