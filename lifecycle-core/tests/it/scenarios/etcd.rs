//! etcd safety: the actions that etcd's state forbids, and the actions that continue.
use lifecycle_core::{
    Action, ConditionCode, DrainState, Etcd, MachineStatus, MemberKind, NodeMemory, PendingAction,
    Tri, UnblockKind, Verb, Verdict, World,
};

use super::{cluster_world, first_action_ids, first_decision, start_rollout, verdict_and_rule};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_etcd_member, add_joined_node, add_unjoined_node, mark_not_ready, node_mut,
    remove_node_and_machine, set_drain_state,
};
use crate::common::{T0, machine_mut, pool_mut};

/// Marks a node as down for an hour, with all repair steps exhausted.
fn mark_unhealthy(w: &mut World, id: &str) {
    mark_not_ready(w, "c", id, 3000);
    exhaust_repair_steps(w, id);
}

fn exhaust_repair_steps(w: &mut World, id: &str) {
    let memory = literal!(NodeMemory {
        suspect_since_ms: Some(T0 - 3_000_000),
        power_cycle_ms: Some(T0 - 1_200_000),
        ..NodeMemory::default()
    });
    w.memory.nodes.insert(format!("c/{id}"), memory);
}

fn member_mut<'w>(w: &'w mut World, id: &str) -> &'w mut lifecycle_core::EtcdMember {
    let members = &mut w.observed.etcd.get_mut("c").unwrap().members;
    members.iter_mut().find(|m| m.name == id).unwrap()
}

/// Adds a node that failed before it settled, with a learner or voter in etcd.
fn add_discarded_node(w: &mut World, id: &str, machine: &str, learner: bool) {
    add_unjoined_node(w, "c", "cp", id, machine, MachineStatus::FailedDeployment);
    add_etcd_member(w, "c", id, learner, Tri::True);
}

fn reports_cannot_remediate(w: &World) -> bool {
    first_decision(w).status.clusters["c"].has(ConditionCode::CannotRemediate)
}

/// Adds a stale member: a dead etcd member without a node, known for `known_ms`.
fn add_stale_member(w: &mut World, id: &str, known_ms: i64) {
    add_etcd_member(w, "c", id, false, Tri::False);
    let memory = w.memory.clusters.entry("c".into()).or_default();
    memory.ghosts.insert(format!("e-{id}"), T0 - known_ms);
}

#[test]
fn quorum_loss_is_polled_after_30_seconds() {
    let mut w = cluster_world(3, 0, 1);
    for id in ["cp-1", "cp-2"] {
        mark_not_ready(&mut w, "c", id, 10);
    }
    let d = first_decision(&w);
    assert!(d.status.clusters["c"].has(ConditionCode::QuorumLost));
    assert!(!d.status.clusters["c"].has(ConditionCode::MassFailure));
    assert_eq!(d.next_wakeup_ms, Some(T0 + 30_000));
}

#[test]
fn quorum_loss_cancels_a_finished_drain() {
    for state in [DrainState::Running, DrainState::Done] {
        let mut w = cluster_world(3, 0, 0);
        start_rollout(&mut w, "cp", CONTRACT);
        set_drain_state(&mut w, "c", "cp-1", state);
        for id in ["cp-2", "cp-3"] {
            mark_not_ready(&mut w, "c", id, 10);
        }
        assert_eq!(
            first_action_ids(&w),
            ["c/cp/cp-1/cancel_drain"],
            "{state:?}"
        );
    }
}

#[test]
fn failed_creation_leaves_etcd_before_other_changes() {
    // No other node is created while a voter is being removed.
    let mut w = cluster_world(3, 0, 2);
    pool_mut(&mut w, "c", "cp").size = 5;
    add_discarded_node(&mut w, "cp-4", "f1", false);
    let remove = first_decision(&w).actions.remove(0);
    assert_eq!(remove.id, "c/cp/cp-4/remove_etcd_member");
    w.observed.pending.push(PendingAction::new(remove, T0));
    assert_eq!(first_action_ids(&w), [""; 0]);
    // No voter is removed while a learner joins.
    let mut w = cluster_world(3, 0, 2);
    pool_mut(&mut w, "c", "cp").size = 5;
    add_discarded_node(&mut w, "cp-4", "f1", false);
    add_unjoined_node(&mut w, "c", "cp", "cp-5", "f2", MachineStatus::Deployed);
    add_etcd_member(&mut w, "c", "cp-5", true, Tri::True);
    assert_eq!(first_action_ids(&w), [""; 0], "I-Q4");
    assert!(reports_cannot_remediate(&w));
}

#[test]
fn failed_creation_needed_for_quorum_is_kept() {
    // Two of five voters are dead, so the quorum needs the two nodes that never settled.
    let mut w = cluster_world(3, 0, 2);
    for id in ["cp-2", "cp-3"] {
        mark_unhealthy(&mut w, id);
    }
    add_discarded_node(&mut w, "cp-4", "f1", false);
    add_discarded_node(&mut w, "cp-5", "f2", false);
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert!(reports_cannot_remediate(&w));
}

#[test]
fn failed_creation_is_not_released_while_etcd_is_unknown() {
    let world = |seen: bool, lost: bool| {
        let mut w = cluster_world(3, 0, 1);
        add_unjoined_node(
            &mut w,
            "c",
            "cp",
            "cp-4",
            "f1",
            MachineStatus::FailedDeployment,
        );
        w.observed.etcd.get_mut("c").unwrap().reachable = seen;
        for id in ["cp-1", "cp-2"].into_iter().take(if lost { 2 } else { 0 }) {
            mark_not_ready(&mut w, "c", id, 10);
        }
        first_action_ids(&w)
    };
    assert_eq!(world(true, false), ["c/cp/cp-4/release"]);
    assert_eq!(world(false, false), [""; 0], "unknown");
    assert_eq!(world(true, true), [""; 0], "lost");
}

#[test]
fn dead_member_without_a_machine_is_stale() {
    for (healthy, removed) in [(Tri::False, true), (Tri::Unknown, true), (Tri::True, false)] {
        let mut w = cluster_world(3, 0, 0);
        machine_mut(&mut w, "c-cp-1").status = MachineStatus::Broken;
        node_mut(&mut w, "c", "cp-1").object = false;
        member_mut(&mut w, "cp-1").healthy = healthy;
        let memory = w.memory.clusters.entry("c".into()).or_default();
        memory.ghosts.insert("e-cp-1".into(), T0 - 300_000);
        let expected: &[&str] = if removed {
            &["c/cp/cp-1/remove_etcd_member"]
        } else {
            &[]
        };
        assert_eq!(first_action_ids(&w), expected, "{healthy:?}");
    }
}

#[test]
fn stale_member_wakes_the_engine_after_five_minutes() {
    for (known_ms, at) in [(0, 300_000), (299_000, 1000)] {
        let mut w = cluster_world(3, 0, 0);
        remove_node_and_machine(&mut w, "c", "cp-1");
        w.observed
            .etcd
            .get_mut("c")
            .unwrap()
            .members
            .retain(|m| m.name != "cp-1");
        add_stale_member(&mut w, "cp-1", known_ms);
        assert_eq!(
            first_decision(&w).next_wakeup_ms,
            Some(T0 + at),
            "{known_ms}"
        );
    }
}

#[test]
fn waiting_stale_member_does_not_block_other_rules() {
    // While a learner joins, neither the stale member nor the drained node may leave etcd, so the drain is cancelled.
    let mut w = cluster_world(3, 0, 1);
    start_rollout(&mut w, "cp", EXPAND);
    add_stale_member(&mut w, "cp-9", 400_000);
    add_unjoined_node(&mut w, "c", "cp", "cp-10", "f1", MachineStatus::Deployed);
    add_etcd_member(&mut w, "c", "cp-10", true, Tri::True);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/cancel_drain"]);
    assert!(reports_cannot_remediate(&w));
}

#[test]
fn external_etcd_drain_is_cancelled_without_another_active_node() {
    let world = |others_down: bool| {
        let mut w = cluster_world(3, 0, 0);
        w.desired.clusters[0].etcd = Etcd::External;
        w.observed.etcd.clear();
        start_rollout(&mut w, "cp", CONTRACT);
        set_drain_state(&mut w, "c", "cp-1", DrainState::Done);
        for id in ["cp-2", "cp-3"] {
            if others_down {
                mark_not_ready(&mut w, "c", id, 10);
            }
        }
        first_action_ids(&w)
    };
    assert_eq!(world(false), ["c/cp/cp-1/release"]);
    assert_eq!(world(true), ["c/cp/cp-1/cancel_drain"]);
}

#[test]
fn without_remediation_no_control_plane_node_is_replaced() {
    let mut w = cluster_world(3, 0, 1);
    mark_unhealthy(&mut w, "cp-1");
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
    w.policy.remediation = false;
    assert_eq!(first_action_ids(&w), [""; 0]);
    let told = verdict_and_rule(&first_decision(&w), "c/cp/cp-1");
    assert_eq!(told, Some((Verdict::Blocked, "3.5.2".into())));
}

#[test]
fn unhealthy_node_with_a_pending_action_gets_no_new_action() {
    let mut w = cluster_world(3, 0, 1);
    mark_unhealthy(&mut w, "cp-1");
    let verb = Verb::AttachEndpoint {
        node: "cp-1".into(),
    };
    w.observed
        .pending
        .push(PendingAction::new(Action::new("c", "cp", "cp-1", verb), T0));
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn node_needed_for_quorum_does_not_block_refill() {
    // Three of five nodes exist. cp-1's kubelet is dead, and the quorum needs its member.
    let mut w = cluster_world(3, 0, 1);
    pool_mut(&mut w, "c", "cp").size = 5;
    mark_unhealthy(&mut w, "cp-1");
    member_mut(&mut w, "cp-1").healthy = Tri::True;
    member_mut(&mut w, "cp-3").healthy = Tri::False;
    assert_eq!(first_action_ids(&w), ["c/cp/cp-4/allocate"]);
    assert!(reports_cannot_remediate(&w));
}

#[test]
fn control_plane_scale_down_waits_until_stable() {
    let surplus = || {
        let mut w = cluster_world(5, 0, 0);
        pool_mut(&mut w, "c", "cp").size = 3;
        w
    };
    assert_eq!(first_action_ids(&surplus()), ["c/cp/cp-1/drain"]);
    // A node is unhealthy, but its member is healthy.
    let mut w = surplus();
    mark_not_ready(&mut w, "c", "cp-4", 10);
    member_mut(&mut w, "cp-4").healthy = Tri::True;
    assert_eq!(first_action_ids(&w), [""; 0]);
    // A drain was cancelled recently, and nothing else would schedule a wake-up.
    let mut w = surplus();
    let memory = w.memory.pools.entry("c/cp".into()).or_default();
    memory.last_cancel_ms = Some(T0 - 100_000);
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert_eq!(first_decision(&w).next_wakeup_ms, Some(T0 + 500_000));
    // All control-plane machines are locked.
    let mut w = surplus();
    for k in 1..=5 {
        machine_mut(&mut w, &format!("c-cp-{k}")).locked = true;
    }
    assert_eq!(first_action_ids(&w), [""; 0]);
    let told = verdict_and_rule(&first_decision(&w), "c/cp");
    assert_eq!(told, Some((Verdict::Blocked, "CP-13".into())));
}

#[test]
fn dead_stale_member_blocks_voluntary_drains() {
    let mut w = cluster_world(3, 0, 0);
    start_rollout(&mut w, "cp", CONTRACT);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
    add_stale_member(&mut w, "cp-9", 10_000);
    assert_eq!(first_action_ids(&w), [""; 0]);
    let d = first_decision(&w);
    let told = d.explain.iter().find(|e| e.subject == "c/cp/cp-1").unwrap();
    assert_eq!(told.unblocks_when[0].kind, UnblockKind::Etcd);
    assert_eq!(d.next_wakeup_ms, Some(T0 + 30_000));
}

#[test]
fn joined_control_plane_is_initialized_even_without_a_record() {
    let mut w = cluster_world(3, 0, 1);
    w.observed.clusters.get_mut("c").unwrap().initialized = false;
    remove_node_and_machine(&mut w, "c", "cp-1");
    w.observed
        .etcd
        .get_mut("c")
        .unwrap()
        .members
        .retain(|m| m.name != "cp-1");
    assert_eq!(first_action_ids(&w), ["c/cp/cp-4/allocate"]);
}

#[test]
fn the_leader_hands_over_to_a_healthy_voter() {
    let mut w = cluster_world(5, 0, 1);
    mark_unhealthy(&mut w, "cp-5");
    member_mut(&mut w, "cp-5").healthy = Tri::True;
    set_drain_state(&mut w, "c", "cp-5", DrainState::Done);
    // The newest member is unhealthy.
    member_mut(&mut w, "cp-4").healthy = Tri::False;
    let d = first_decision(&w);
    assert!(
        d.actions
            .iter()
            .any(|a| matches!(&a.verb, Verb::MoveEtcdLeader { to, .. } if to == "cp-3")),
        "{:?}",
        d.actions
    );
}

#[test]
fn member_removal_distinguishes_learners_from_voters() {
    let kind = |learner: bool| {
        let mut w = cluster_world(3, 0, 1);
        add_discarded_node(&mut w, "cp-4", "f1", learner);
        let is_removal = |a: &Action| match &a.verb {
            Verb::RemoveEtcdMember { kind, .. } => Some(*kind),
            _ => None,
        };
        first_decision(&w).actions.iter().find_map(is_removal)
    };
    assert_eq!(kind(true), Some(MemberKind::Learner));
    assert_eq!(kind(false), Some(MemberKind::Voter));
}

#[test]
fn control_plane_with_unreported_etcd_is_not_power_cycled() {
    for (etcd, cycled) in [(Etcd::Opaque, false), (Etcd::External, true)] {
        let mut w = cluster_world(3, 0, 0);
        w.desired.clusters[0].etcd = etcd;
        w.observed.etcd.clear();
        mark_not_ready(&mut w, "c", "cp-1", 400);
        let expected: &[&str] = if cycled {
            &["c/cp/cp-1/power_cycle"]
        } else {
            &[]
        };
        assert_eq!(first_action_ids(&w), expected, "{etcd:?}");
    }
}

#[test]
fn successful_power_cycle_does_not_delay_the_next() {
    let mut w = cluster_world(5, 0, 0);
    mark_not_ready(&mut w, "c", "cp-1", 400);
    let memory = literal!(NodeMemory {
        power_cycle_ms: Some(T0 - 300_000),
        ..NodeMemory::default()
    });
    w.memory.nodes.insert("c/cp-2".into(), memory);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/power_cycle"]);
    mark_not_ready(&mut w, "c", "cp-2", 700);
    assert_eq!(first_action_ids(&w), [""; 0], "one at a time");
}

#[test]
fn mass_failure_blocks_control_plane_power_cycles_unless_quorum_is_lost() {
    let mut w = cluster_world(3, 4, 0);
    mark_not_ready(&mut w, "c", "cp-1", 400);
    for k in 1..=3 {
        mark_not_ready(&mut w, "c", &format!("w-{k}"), 10);
    }
    assert_eq!(first_action_ids(&w), [""; 0]);
    mark_not_ready(&mut w, "c", "cp-2", 10);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/power_cycle"]);
}

#[test]
fn workers_wait_for_an_unhealthy_or_changing_control_plane() {
    let world = || {
        let mut w = cluster_world(3, 2, 2);
        start_rollout(&mut w, "w", EXPAND);
        w
    };
    assert_eq!(first_action_ids(&world()), ["c/w/w-3/allocate"]);
    // A node is NotReady, but its member is healthy.
    let mut w = world();
    mark_not_ready(&mut w, "c", "cp-1", 10);
    member_mut(&mut w, "cp-1").healthy = Tri::True;
    assert_eq!(first_action_ids(&w), [""; 0], "not well");
    let told = verdict_and_rule(&first_decision(&w), "c/w");
    assert_eq!(told, Some((Verdict::Waiting, "W-d".into())));
    // One of the three nodes is still being created.
    let mut w = world();
    remove_node_and_machine(&mut w, "c", "cp-1");
    w.observed
        .etcd
        .get_mut("c")
        .unwrap()
        .members
        .retain(|m| m.name != "cp-1");
    add_unjoined_node(&mut w, "c", "cp", "cp-4", "f1", MachineStatus::Deploying);
    node_mut(&mut w, "c", "cp-4").revision = Some("r1".into());
    assert_eq!(first_action_ids(&w), [""; 0], "under way");
    // Once that node has joined, the workers get the remaining machine.
    w.observed.nodes.retain(|n| n.id != "cp-4");
    add_joined_node(&mut w, "c", "cp", "cp-4", "f1");
    node_mut(&mut w, "c", "cp-4").revision = Some("r1".into());
    add_etcd_member(&mut w, "c", "cp-4", false, Tri::True);
    assert_eq!(first_action_ids(&w), ["c/w/w-3/allocate"]);
}

#[test]
fn pause_cancels_control_plane_drain_and_blocks_initialization() {
    let mut w = cluster_world(3, 0, 0);
    start_rollout(&mut w, "cp", CONTRACT);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Running);
    assert_eq!(first_action_ids(&w), [""; 0]);
    w.desired.clusters[0].paused = true;
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/cancel_drain"]);
    // The first node has failed and its machine is being released.
    let mut w = uninitialized_control_plane(1);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-2/allocate"]);
    w.desired.clusters[0].paused = true;
    assert_eq!(first_action_ids(&w), [""; 0]);
}

/// A single-node control plane with the given number of failed first nodes being released, and one free machine.
fn uninitialized_control_plane(failed: u32) -> World {
    let mut w = super::world_with_spares(failed + 1);
    let spec = lifecycle_core::PoolSpec::control_plane("cp", 1);
    w.desired
        .clusters
        .push(lifecycle_core::ClusterSpec::new("c").control_plane(spec));
    for k in 1..=failed {
        let (node, machine) = (format!("cp-{k}"), format!("f{k}"));
        add_unjoined_node(&mut w, "c", "cp", &node, &machine, MachineStatus::Releasing);
        machine_mut(&mut w, &machine).status_since_ms = Some(T0 - 1000);
    }
    w
}

#[test]
fn first_node_waits_at_the_machine_limit() {
    assert_eq!(first_action_ids(&uninitialized_control_plane(2)), [""; 0]);
    let told = verdict_and_rule(&first_decision(&uninitialized_control_plane(2)), "c/cp");
    assert_eq!(told, Some((Verdict::Waiting, "CP-2".into())));
}

#[test]
fn unknown_etcd_wakes_the_engine_when_the_drain_grace_ends() {
    let mut w = cluster_world(3, 0, 0);
    start_rollout(&mut w, "cp", CONTRACT);
    set_drain_state(&mut w, "c", "cp-1", DrainState::Running);
    node_mut(&mut w, "c", "cp-1").drain.started_ms = Some(T0 - 290_000);
    w.observed.etcd.get_mut("c").unwrap().reachable = false;
    assert_eq!(first_action_ids(&w), [""; 0]);
    assert_eq!(first_decision(&w).next_wakeup_ms, Some(T0 + 10_000));
}

#[test]
fn an_unhealthy_node_is_not_drained_while_another_member_is_a_learner() {
    let mut w = cluster_world(5, 0, 0);
    mark_unhealthy(&mut w, "cp-1");
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
    member_mut(&mut w, "cp-5").learner = true;
    assert_eq!(first_action_ids(&w), [""; 0], "I-Q4");
    assert!(reports_cannot_remediate(&w));
}

#[test]
fn joined_learner_blocks_voluntary_drains() {
    let mut w = cluster_world(3, 0, 0);
    start_rollout(&mut w, "cp", CONTRACT);
    member_mut(&mut w, "cp-2").learner = true;
    assert_eq!(
        first_action_ids(&w),
        [""; 0],
        "CP-7 would take the drain back at once"
    );
}
