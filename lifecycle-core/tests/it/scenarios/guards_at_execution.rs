//! Action guards: an action is executed only if its guard still holds for the latest observation.
use lifecycle_core::{
    Action, ClusterSpec, DrainState, Etcd, MachineStatus, MemberKind, NodeMemory, PoolSpec, Power,
    Tri, World, guard_holds,
};

use super::{cluster_world, first_decision, set_machine_owner, start_rollout};
use crate::common::scopes::{CONTRACT, EXPAND, cluster_creation};
use crate::common::trace::{
    add_etcd_member, add_joined_node, add_unjoined_node, mark_not_ready, node_mut, set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut, world_with_spares};

type WorldChange<'c> = &'c dyn Fn(&mut World);

/// Returns the action with this ID from the world's decision.
fn decided_action(w: &World, id: &str) -> Action {
    let all = first_decision(w).actions;
    let ids: Vec<String> = all.iter().map(|a| a.id.clone()).collect();
    let found = all.into_iter().find(|a| a.id == id);
    found.unwrap_or_else(|| panic!("{id} is not in {ids:?}"))
}

/// Asserts that the action's guard holds, and that each change fails the named check. An empty name means that the
/// guard still holds.
fn assert_guard_results(w: &World, id: &str, changes: &[(&str, WorldChange<'_>)]) {
    let action = decided_action(w, id);
    assert_eq!(guard_holds(w, &action), Ok(()), "{id}");
    for (k, (fails, change)) in changes.iter().enumerate() {
        let mut w = w.clone();
        change(&mut w);
        let found = guard_holds(&w, &action).err().unwrap_or("");
        assert_eq!(found, *fails, "{id}, change {k}");
    }
}

fn etcd_view_mut(w: &mut World) -> &mut lifecycle_core::EtcdView {
    w.observed.etcd.get_mut("c").unwrap()
}

fn member_mut<'w>(w: &'w mut World, id: &str) -> &'w mut lifecycle_core::EtcdMember {
    let members = &mut etcd_view_mut(w).members;
    members.iter_mut().find(|m| m.name == id).unwrap()
}

fn assign_machine_to_cluster(w: &mut World, machine: &str, cluster: &str, node: &str) {
    set_machine_owner(w, machine, node, machine_status(w, machine));
    machine_mut(w, machine).owner.as_mut().unwrap().cluster = cluster.into();
}

fn machine_status(w: &World, machine: &str) -> MachineStatus {
    let found = w.observed.machines.iter().find(|m| m.system_id == machine);
    found.unwrap().status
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

#[test]
fn a_machine_is_allocated_only_while_it_is_free() {
    let mut w = cluster_world(0, 2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    assert_guard_results(
        &w,
        "c/w/w-3/allocate",
        &[
            ("status", &|w| {
                machine_mut(w, "f1").status = MachineStatus::Allocated;
            }),
            ("owner", &|w| {
                set_machine_owner(w, "f1", "w-9", MachineStatus::Ready);
            }),
            ("locked", &|w| machine_mut(w, "f1").locked = true),
            ("status", &|w| w.observed.machines.clear()),
        ],
    );
}

#[test]
fn deploy_guard_checks_owner_and_single_initialization() {
    let mut w = cluster_creation(1, 0, 2).world;
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Allocated);
    node_mut(&mut w, "c", "cp-1").created_ms = T0 - 1000;
    assert_guard_results(
        &w,
        "c/cp/cp-1/deploy",
        &[
            ("", &|w| {
                machine_mut(w, "f1").status = MachineStatus::Reserved;
            }),
            ("status", &|w| {
                machine_mut(w, "f1").status = MachineStatus::Deployed;
            }),
            ("owner", &|w| {
                assign_machine_to_cluster(w, "f1", "d", "cp-1");
            }),
            ("owner", &|w| {
                assign_machine_to_cluster(w, "f1", "c", "cp-2");
            }),
            ("uninitialised", &|w| {
                let seen = w.observed.clusters.entry("c".into()).or_default();
                seen.initialized = true;
            }),
            ("uninitialised", &|w| {
                add_joined_node(w, "c", "cp", "cp-2", "f2");
            }),
            // A joined worker does not mean that the control plane is initialized.
            ("", &|w| add_joined_node(w, "c", "w", "w-2", "f2")),
        ],
    );
}

#[test]
fn existing_record_is_not_overwritten() {
    let mut w = cluster_world(0, 2, 1);
    pool_mut(&mut w, "c", "w").size = 3;
    add_joined_node(&mut w, "c", "w", "w-3", "f1");
    node_mut(&mut w, "c", "w-3").joined_ms = None;
    assert_guard_results(
        &w,
        "c/w/w-3/record_joined_ms",
        &[("field_absent", &|w| {
            node_mut(w, "c", "w-3").joined_ms = Some(T0);
        })],
    );
    let mut w = cluster_world(0, 2, 1);
    w.observed.clusters.get_mut("c").unwrap().provisioned_ms = None;
    assert_guard_results(
        &w,
        "c/-/-/record_provisioned_ms",
        &[("field_absent", &|w| {
            w.observed.clusters.get_mut("c").unwrap().provisioned_ms = Some(1);
        })],
    );
    let mut w = cluster_world(0, 2, 1);
    start_rollout(&mut w, "w", EXPAND);
    w.observed.clusters.get_mut("c").unwrap().update_started_ms = Some(T0 - 1000);
    // Memory shows that the pool was complete, so this is a new update.
    w.memory.pools.entry("c/w".into()).or_default().reached = Some(2);
    assert_guard_results(
        &w,
        "c/-/-/record_update_started_ms",
        &[
            ("field_absent", &|w| {
                let seen = w.observed.clusters.get_mut("c").unwrap();
                seen.update_started_ms = Some(T0);
            }),
            ("", &|w| {
                let seen = w.observed.clusters.get_mut("c").unwrap();
                seen.update_started_ms = None;
            }),
        ],
    );
}

/// Returns a five-node control plane whose etcd leader is drained, and in which another member is dead.
fn world_with_drained_leader() -> World {
    let mut w = cluster_world(5, 0, 1);
    mark_unhealthy(&mut w, "cp-5");
    member_mut(&mut w, "cp-5").healthy = Tri::True;
    set_drain_state(&mut w, "c", "cp-5", DrainState::Done);
    member_mut(&mut w, "cp-4").healthy = Tri::False;
    w
}

#[test]
fn leadership_moves_only_from_the_leader_to_a_healthy_voter() {
    assert_guard_results(
        &world_with_drained_leader(),
        "c/cp/cp-5/move_etcd_leader",
        &[
            ("", &|w| etcd_view_mut(w).as_of_ms = T0 - 30_000),
            ("view_max_age_s", &|w| {
                etcd_view_mut(w).as_of_ms = T0 - 30_001;
            }),
            ("view_max_age_s", &|w| etcd_view_mut(w).reachable = false),
            ("leads", &|w| member_mut(w, "cp-5").leader = false),
            ("healthy_voter", &|w| member_mut(w, "cp-3").learner = true),
            ("healthy_voter", &|w| {
                member_mut(w, "cp-3").healthy = Tri::Unknown;
            }),
        ],
    );
}

#[test]
fn voter_removal_needs_unchanged_membership() {
    let mut w = world_with_drained_leader();
    member_mut(&mut w, "cp-5").leader = false;
    member_mut(&mut w, "cp-1").leader = true;
    assert_guard_results(
        &w,
        "c/cp/cp-5/remove_etcd_member",
        &[
            ("", &|w| etcd_view_mut(w).as_of_ms = T0 - 30_000),
            ("view_max_age_s", &|w| {
                etcd_view_mut(w).as_of_ms = T0 - 30_001;
            }),
            ("members", &|w| {
                etcd_view_mut(w).members.remove(0);
            }),
            ("members", &|w| {
                add_etcd_member(w, "c", "cp-9", false, Tri::True);
            }),
            ("healthy_now", &|w| {
                for id in ["cp-1", "cp-2"] {
                    member_mut(w, id).healthy = Tri::False;
                }
            }),
            ("healthy_without", &|w| {
                member_mut(w, "cp-1").healthy = Tri::Unknown;
            }),
            // A failure of the member being removed does not affect the remaining members.
            ("", &|w| member_mut(w, "cp-5").healthy = Tri::False),
            ("no_learner", &|w| member_mut(w, "cp-4").learner = true),
        ],
    );
}

#[test]
fn learner_removal_fails_after_promotion() {
    let mut w = cluster_world(3, 0, 1);
    let failed = MachineStatus::FailedDeployment;
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", failed);
    add_etcd_member(&mut w, "c", "cp-4", true, Tri::True);
    let id = "c/cp/cp-4/remove_etcd_member";
    let kind = &decided_action(&w, id).verb;
    assert!(
        matches!(kind, lifecycle_core::Verb::RemoveEtcdMember { kind, .. } if *kind == MemberKind::Learner)
    );
    assert_guard_results(
        &w,
        id,
        &[("target_is_learner", &|w| {
            member_mut(w, "cp-4").learner = false;
        })],
    );
}

#[test]
fn release_needs_ownership_and_no_etcd_membership() {
    // A worker has no etcd member.
    let mut w = cluster_world(3, 2, 0);
    start_rollout(&mut w, "w", CONTRACT);
    set_drain_state(&mut w, "c", "w-1", DrainState::Done);
    assert_guard_results(
        &w,
        "c/w/w-1/release",
        &[
            ("owner", &|w| {
                assign_machine_to_cluster(w, "c-w-1", "d", "w-1");
            }),
            ("owner", &|w| {
                assign_machine_to_cluster(w, "c-w-1", "c", "w-9");
            }),
            ("", &|w| w.observed.etcd.clear()),
        ],
    );
    // A control-plane node whose member is gone.
    let mut w = cluster_world(3, 0, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
    etcd_view_mut(&mut w).members.retain(|m| m.name != "cp-1");
    assert_guard_results(
        &w,
        "c/cp/cp-1/release",
        &[
            ("", &|w| etcd_view_mut(w).as_of_ms = T0 - 30_000),
            ("terminating_or_not_member", &|w| {
                etcd_view_mut(w).as_of_ms = T0 - 30_001;
            }),
            ("terminating_or_not_member", &|w| {
                etcd_view_mut(w).reachable = false;
            }),
            ("terminating_or_not_member", &|w| {
                add_etcd_member(w, "c", "cp-1", false, Tri::True);
            }),
            // A deleting cluster needs no etcd check.
            ("", &|w| {
                w.observed.etcd.clear();
                w.desired.clusters[0].delete_requested_ms = Some(T0);
            }),
            // A delete before provisioning finished is ignored, and so is an abort after it.
            ("terminating_or_not_member", &|w| {
                w.observed.etcd.clear();
                w.desired.clusters[0].delete_requested_ms = Some(1);
                w.desired.clusters[0].abort_requested_ms = Some(T0);
            }),
            // Nodes have no members if the control plane is uninitialized or etcd is external.
            ("", &|w| {
                w.observed.etcd.clear();
                let seen = w.observed.clusters.get_mut("c").unwrap();
                seen.initialized = false;
            }),
            ("", &|w| {
                w.observed.etcd.clear();
                w.desired.clusters[0].etcd = Etcd::External;
            }),
            // If members are not reported, any deployed machine may run a member.
            ("terminating_or_not_member", &|w| {
                w.desired.clusters[0].etcd = Etcd::Opaque;
            }),
            ("", &|w| {
                w.desired.clusters[0].etcd = Etcd::Opaque;
                machine_mut(w, "c-cp-1").status = MachineStatus::FailedDeployment;
            }),
        ],
    );
}

#[test]
fn node_object_is_deleted_only_after_machine_release() {
    let mut w = cluster_world(0, 2, 0);
    mark_not_ready(&mut w, "c", "w-1", 10);
    let m = machine_mut(&mut w, "c-w-1");
    (m.status, m.power) = (MachineStatus::Releasing, Power::Off);
    assert_guard_results(
        &w,
        "c/w/w-1/delete_node_object",
        &[
            ("machine_left", &|w| {
                let m = machine_mut(w, "c-w-1");
                (m.status, m.power) = (MachineStatus::Deployed, Power::On);
            }),
            ("", &|w| {
                machine_mut(w, "c-w-1").status = MachineStatus::Broken;
            }),
            ("", &|w| {
                machine_mut(w, "c-w-1").status = MachineStatus::Ready;
            }),
            ("", &|w| {
                machine_mut(w, "c-w-1").status = MachineStatus::Deployed;
                assign_machine_to_cluster(w, "c-w-1", "d", "w-1");
            }),
            ("", &|w| {
                machine_mut(w, "c-w-1").status = MachineStatus::Deployed;
                machine_mut(w, "c-w-1").owner = None;
            }),
        ],
    );
}

#[test]
fn power_actions_apply_only_to_failed_nodes() {
    let mut w = cluster_world(0, 5, 0);
    mark_not_ready(&mut w, "c", "w-1", 400);
    assert_guard_results(
        &w,
        "c/w/w-1/power_cycle",
        &[
            ("node_not_ready", &|w| {
                node_mut(w, "c", "w-1").ready = Tri::True;
            }),
            ("", &|w| node_mut(w, "c", "w-1").ready = Tri::Unknown),
            ("status", &|w| {
                machine_mut(w, "c-w-1").status = MachineStatus::RescueMode;
            }),
            ("owner", &|w| {
                assign_machine_to_cluster(w, "c-w-1", "d", "w-1");
            }),
        ],
    );
    machine_mut(&mut w, "c-w-1").power = Power::Off;
    assert_guard_results(
        &w,
        "c/w/w-1/power_on",
        &[
            ("power", &|w| machine_mut(w, "c-w-1").power = Power::On),
            ("power", &|w| machine_mut(w, "c-w-1").power = Power::Error),
            ("status", &|w| {
                machine_mut(w, "c-w-1").status = MachineStatus::Releasing;
            }),
        ],
    );
    // A control-plane node is power-cycled only while its member is known to be down.
    let mut w = cluster_world(3, 0, 0);
    mark_not_ready(&mut w, "c", "cp-1", 400);
    assert_guard_results(
        &w,
        "c/cp/cp-1/power_cycle",
        &[
            ("view_max_age_s", &|w| {
                etcd_view_mut(w).as_of_ms = T0 - 30_001;
            }),
            ("member_unhealthy", &|w| {
                member_mut(w, "cp-1").healthy = Tri::Unknown;
            }),
            ("member_unhealthy", &|w| {
                member_mut(w, "cp-1").healthy = Tri::True;
            }),
        ],
    );
}

#[test]
fn a_cluster_is_deleted_only_when_no_machine_of_it_is_left() {
    let mut w = world_with_spares(1);
    let spec = ClusterSpec::new("c").worker(PoolSpec::worker("w", 1));
    w.desired.clusters.push(spec);
    w.desired.clusters[0].abort_requested_ms = Some(T0);
    assert_guard_results(
        &w,
        "c/-/-/finish_deleted",
        &[
            ("no_machine_left", &|w| {
                set_machine_owner(w, "f1", "w-1", MachineStatus::Deploying);
            }),
            ("no_machine_left", &|w| {
                set_machine_owner(w, "f1", "w-1", MachineStatus::Releasing);
            }),
            ("", &|w| {
                set_machine_owner(w, "f1", "w-1", MachineStatus::Ready);
            }),
            ("", &|w| {
                set_machine_owner(w, "f1", "w-1", MachineStatus::Retired);
            }),
        ],
    );
}
