//! Regression tests for bugs that random worlds found.
use lifecycle_core::{
    ClusterObs, ClusterSpec, ConditionCode, Drain, DrainBy, DrainState, EtcdView, MachineStatus,
    Maintenance, Owner, Pct, PoolSpec, Repave, RolloutMemory, Strategy, Tri, Verb, Verdict,
    Version, World, guard_holds,
};

use super::{
    all_action_ids, control_plane_world, is_allocation, is_blocked_by_rule, is_drain,
    start_rollout, worker_world,
};
use crate::common::trace::{
    TraceStep, add_etcd_member, add_gateway, add_joined_node, add_unjoined_node, first_step,
    mark_not_ready, node_mut,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

/// Asserts that the guard of every decided action holds.
fn assert_guards_hold(t: &TraceStep) {
    for a in &t.decision.actions {
        assert_eq!(guard_holds(&t.world, a), Ok(()), "{}", a.id);
    }
}

/// Returns the action IDs, except for the records of start times.
fn action_ids(t: &TraceStep) -> Vec<&str> {
    let is_record = |id: &&str| id.contains("/record_");
    all_action_ids(t)
        .into_iter()
        .filter(|id| !is_record(id))
        .collect()
}

#[test]
fn first_node_with_etcd_but_no_api_server_is_discarded() {
    let mut w = world_with_spares(1);
    let spec = ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 1));
    w.desired.clusters.push(spec);
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Deployed);
    node_mut(&mut w, "c", "cp-1").created_ms = T0 - 5_000_000;
    let view = literal!(EtcdView {
        as_of_ms: T0,
        reachable: true,
        ..EtcdView::default()
    });
    w.observed.etcd.insert("c".into(), view);
    add_etcd_member(&mut w, "c", "cp-1", false, Tri::True);
    let t = first_step(w);
    assert_eq!(all_action_ids(&t), ["c/cp/cp-1/release"]);
    assert_guards_hold(&t);
}

#[test]
fn node_object_is_deleted_after_its_machine_is_reused() {
    let mut w = worker_world(1, 0);
    let mut left = node_mut(&mut w, "c", "w-1").clone();
    left.ready = Tri::False;
    node_mut(&mut w, "c", "w-1").id = "w-2".into();
    machine_mut(&mut w, "c-w-1").owner = Some(Owner {
        cluster: "c".into(),
        pool: Some("w".into()),
        node: Some("w-2".into()),
    });
    w.observed.nodes.push(left);
    let t = first_step(w);
    assert_eq!(all_action_ids(&t), ["c/w/w-1/delete_node_object"]);
    assert_guards_hold(&t);
}

#[test]
fn failed_release_is_retried_after_maas_clears_the_owner() {
    let mut w = worker_world(1, 1);
    add_joined_node(&mut w, "c", "w", "w-2", "f1");
    node_mut(&mut w, "c", "w-2").object = false;
    let m = machine_mut(&mut w, "f1");
    (m.status, m.owner) = (MachineStatus::FailedReleasing, None);
    m.status_since_ms = Some(T0 - 600_000);
    let t = first_step(w);
    assert_eq!(all_action_ids(&t), ["c/w/w-2/release"]);
    assert_guards_hold(&t);
    let mut taken = t.world.clone();
    machine_mut(&mut taken, "f1").status = MachineStatus::Deployed;
    assert!(guard_holds(&taken, &t.decision.actions[0]).is_err());
}

#[test]
fn nothing_is_reclaimed_from_a_cluster_that_waits_for_its_deletion() {
    let mut w = worker_world(2, 0);
    add_gateway(&mut w, "g", 1);
    mark_not_ready(&mut w, "g", "cp-1", 60);
    let c = &mut w.desired.clusters[0];
    (c.pcg_id, c.delete_requested_ms) = (Some("g".into()), Some(T0));
    // This pool has one surplus node, and another cluster's control plane needs a machine.
    pool_mut(&mut w, "c", "w").size = 1;
    let spec = ClusterSpec::new("d").control_plane(PoolSpec::control_plane("cp", 3));
    add_running_cluster(&mut w, spec);
    w.observed
        .nodes
        .retain(|n| n.cluster != "d" || n.id != "cp-3");
    w.observed.machines.retain(|m| m.system_id != "d-cp-3");
    let view = w.observed.etcd.get_mut("d").unwrap();
    view.members.retain(|m| m.node.as_deref() != Some("cp-3"));
    let t = first_step(w);
    let status = &t.decision.status.clusters["c"];
    assert!(status.has(ConditionCode::BlockedByPcg));
    assert!(
        !all_action_ids(&t).iter().any(|id| id.starts_with("c/")),
        "{t:?}"
    );
}

#[test]
fn locked_unjoined_node_is_skipped() {
    for status in [MachineStatus::Allocated, MachineStatus::FailedDeployment] {
        let mut w = worker_world(1, 1);
        pool_mut(&mut w, "c", "w").size = 2;
        add_unjoined_node(&mut w, "c", "w", "w-2", "f1", status);
        let n = node_mut(&mut w, "c", "w-2");
        (n.maintenance, n.created_ms) = (Maintenance::Locked, T0 - 60_000);
        let t = first_step(w);
        let touched = |v: &Verb| matches!(v, Verb::Deploy { .. } | Verb::Release { .. });
        assert!(!t.decision.actions.iter().any(|a| touched(&a.verb)));
        let mut said = t.decision.explain.iter();
        let why = said.find(|e| e.subject == "c/w/w-2").unwrap();
        assert_eq!(why.verdict, Verdict::Blocked);
    }
}

#[test]
fn zone_replacement_needs_an_approved_revision() {
    let mut w = worker_world(2, 2);
    w.desired.clusters[0].repave = Repave::Pending;
    pool_mut(&mut w, "c", "w").azs = vec!["z2".into()];
    for m in ["f1", "f2"] {
        machine_mut(&mut w, m).zone = "z2".into();
    }
    for strategy in [Strategy::ExpandFirst, Strategy::ContractFirst] {
        pool_mut(&mut w, "c", "w").strategy = strategy;
        let t = first_step(w.clone());
        let acts = &t.decision.actions;
        assert!(
            !acts.iter().any(|a| is_allocation(a) || is_drain(a)),
            "{acts:?}"
        );
    }
}

#[test]
fn control_plane_machine_appearing_after_deletion_can_be_released() {
    let mut w = world_with_spares(1);
    let spec = ClusterSpec::new("c").control_plane(PoolSpec::control_plane("cp", 1));
    w.desired.clusters.push(spec);
    let obs = literal!(ClusterObs {
        state: Some("deleted".into()),
        initialized: true,
        ..ClusterObs::default()
    });
    w.observed.clusters.insert("c".into(), obs);
    let m = machine_mut(&mut w, "f1");
    m.status = MachineStatus::Deployed;
    m.owner = Some(Owner {
        cluster: "c".into(),
        pool: Some("cp".into()),
        node: None,
    });
    let t = first_step(w);
    assert_eq!(all_action_ids(&t), ["c/cp/f1/release"]);
    assert_guards_hold(&t);
}

#[test]
fn gateway_node_in_another_pool_is_not_an_orphan() {
    let mut w = world_with_spares(0);
    add_gateway(&mut w, "g", 1);
    node_mut(&mut w, "g", "cp-1").pool = "old".into();
    let mem = w.memory.machines.entry("g-cp-1".into()).or_default();
    mem.orphan_since_ms = Some(T0 - 600_000);
    let t = first_step(w);
    assert!(
        !all_action_ids(&t).iter().any(|id| id.ends_with("release")),
        "{t:?}"
    );
}

#[test]
fn spec_error_does_not_depend_on_pool_order() {
    let new = PoolSpec::worker("a", 1).k8s_version(Version::new(1, 34, 0));
    let custom = Strategy::Custom {
        max_surge: Pct::Count(3),
        max_unavailable: Pct::Count(0),
    };
    let wide = PoolSpec::worker("b", 4).strategy(custom);
    let told = |pools: [&PoolSpec; 2]| {
        let cp = PoolSpec::control_plane("cp", 1).k8s_version(Version::new(1, 33, 0));
        let mut spec = ClusterSpec::new("c").control_plane(cp);
        spec.workers = pools.map(Clone::clone).to_vec();
        let mut w: World = world_with_spares(9);
        w.desired.clusters.push(spec);
        first_step(w).decision
    };
    let one = told([&new, &wide]);
    assert!(one.status.clusters["c"].has(ConditionCode::InvalidSpec));
    assert_eq!(one, told([&wide, &new]));
}

#[test]
fn a_locked_node_keeps_its_etcd_member_though_it_never_joined() {
    let mut w = control_plane_world(3, 1);
    let n = node_mut(&mut w, "c", "cp-3");
    (n.joined_ms, n.ready, n.maintenance) = (None, Tri::False, Maintenance::Locked);
    n.created_ms = T0 - 7_200_000;
    let t = first_step(w.clone());
    assert!(
        action_ids(&t).is_empty() && is_blocked_by_rule(&t, "CP-5"),
        "{t:?}"
    );
    node_mut(&mut w, "c", "cp-3").maintenance = Maintenance::None;
    assert!(!action_ids(&first_step(w)).is_empty());
}

#[test]
fn stuck_machine_is_not_expected_back_during_a_release_retry() {
    let mut w = worker_world(3, 0);
    start_rollout(&mut w, "w", Strategy::ContractFirst);
    let m = machine_mut(&mut w, "c-w-1");
    (m.status, m.status_since_ms) = (MachineStatus::Releasing, Some(T0 - 1000));
    let short = |w: &World| first_step(w.clone()).decision.status.clusters["c"].clone();
    assert!(!short(&w).has(ConditionCode::ReturnStuck));
    w.memory.machines.entry("c-w-1".into()).or_default().stuck = true;
    let status = short(&w);
    assert!(status.has(ConditionCode::ReturnStuck) && status.has(ConditionCode::CapacityShort));
    assert_eq!(status.pools["w"].held, 2);
}

#[test]
fn cluster_without_its_gateway_reports_that_force_delete_is_required() {
    let mut w = worker_world(1, 0);
    add_gateway(&mut w, "g", 1);
    let obs = w.observed.clusters.get_mut("g").unwrap();
    obs.state = Some("deleted".into());
    let c = &mut w.desired.clusters[0];
    (c.pcg_id, c.delete_requested_ms) = (Some("g".into()), Some(T0 - 3_600_000));
    c.requested_ms = T0 - 7_200_000;
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = Some(T0 - 7_000_000);
    let t = first_step(w);
    let mut said = t.decision.explain.iter();
    let why = said.find(|e| e.subject == "c").unwrap();
    assert_eq!(why.verdict, Verdict::Blocked, "{}", why.message);
}

#[test]
fn no_control_plane_node_is_reclaimed_while_etcd_is_unknown() {
    let mut w = control_plane_world(3, 1);
    pool_mut(&mut w, "c", "cp").size = 5;
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deploying);
    add_running_cluster(
        &mut w,
        ClusterSpec::new("d").control_plane(PoolSpec::control_plane("cp", 3)),
    );
    w.observed
        .nodes
        .retain(|n| n.cluster != "d" || n.id != "cp-3");
    w.observed.machines.retain(|m| m.system_id != "d-cp-3");
    let view = w.observed.etcd.get_mut("d").unwrap();
    view.members.retain(|m| m.node.as_deref() != Some("cp-3"));
    let mem = w.memory.pools.entry("c/cp".into()).or_default();
    mem.reached = Some(3);
    assert_eq!(action_ids(&first_step(w.clone())), ["c/cp/cp-4/release"]);
    w.observed.etcd.get_mut("c").unwrap().reachable = false;
    assert!(action_ids(&first_step(w)).is_empty());
}

#[test]
fn a_drained_node_whose_machine_is_being_rescued_is_not_released() {
    let mut w = worker_world(2, 1);
    start_rollout(&mut w, "w", Strategy::ContractFirst);
    node_mut(&mut w, "c", "w-1").drain = literal!(Drain {
        by: DrainBy::Engine,
        state: DrainState::Done,
        started_ms: Some(T0 - 60_000),
        ..Drain::default()
    });
    assert_eq!(action_ids(&first_step(w.clone())), ["c/w/w-1/release"]);
    machine_mut(&mut w, "c-w-1").status = MachineStatus::RescueMode;
    let t = first_step(w);
    assert!(
        action_ids(&t).is_empty() && is_blocked_by_rule(&t, "M-2"),
        "{:?}",
        all_action_ids(&t)
    );
}

#[test]
fn fully_removed_node_does_not_block_its_pool() {
    let mut w = worker_world(2, 0);
    let mut gone = node_mut(&mut w, "c", "w-1").clone();
    (gone.id, gone.system_id, gone.object) = ("w-9".into(), None, false);
    w.observed.nodes.push(gone);
    let t = first_step(w);
    assert!(t.decision.explain.is_empty(), "{:?}", t.decision.explain);
}

#[test]
fn suspended_pool_is_not_refilled_ahead_of_the_control_plane_version() {
    let created = |control_plane: Version| {
        let mut w = worker_world(1, 3);
        w.observed.nodes.clear();
        w.observed.machines.retain(|m| m.owner.is_none());
        let cp = PoolSpec::control_plane("cp", 1);
        w.desired.clusters.clear();
        add_running_cluster(
            &mut w,
            ClusterSpec::new("c")
                .control_plane(cp)
                .worker(PoolSpec::worker("w", 1)),
        );
        w.observed.nodes.retain(|n| n.id != "w-1");
        w.observed.machines.retain(|m| m.system_id != "c-w-1");
        node_mut(&mut w, "c", "cp-1").k8s_version = Some(control_plane);
        for id in ["cp", "w"] {
            let p = pool_mut(&mut w, "c", id);
            (p.revision, p.k8s_version) = ("r2".into(), Some(Version::new(1, 33, 0)));
        }
        let then = T0 - 7_200_000;
        let mem = w.memory.pools.entry("c/w".into()).or_default();
        mem.rollout = Some(literal!(RolloutMemory {
            revision: "r2".into(),
            started_ms: then,
            last_progress_ms: then,
            failures: 2,
            failed_ms: Some(then),
            frozen_ms: Some(then),
            ..RolloutMemory::default()
        }));
        let t = first_step(w);
        all_action_ids(&t).iter().any(|id| id.starts_with("c/w/"))
    };
    assert!(created(Version::new(1, 33, 0)));
    assert!(!created(Version::new(1, 32, 0)));
}
