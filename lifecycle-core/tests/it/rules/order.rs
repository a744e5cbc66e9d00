//! Ordering of node removals, machines, zones, demands and steps.
use std::collections::BTreeSet;

use lifecycle_core::{
    ClusterSpec, DrainState, Machine, MachineStatus, Maintenance, PoolSpec, Tri, Verb, World,
};

use super::{
    all_action_ids, control_plane_world, is_allocation, is_drain, start_rollout, worker_world,
};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_unjoined_node, first_step, mark_not_ready, node_mut, remove_node_and_machine, run_trace,
    set_drain_state,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

fn first_drained_node(w: World) -> Option<String> {
    first_step(w)
        .decision
        .actions
        .iter()
        .find(|a| is_drain(a))
        .and_then(|a| a.node().map(ToOwned::to_owned))
}

#[test]
fn removal_prefers_the_fullest_zone_then_the_oldest_node() {
    // w-1 … w-5 in z1, z2, z1, z2, z1; w-1 is the oldest.
    let world = || {
        let mut w = world_with_spares(0);
        add_running_cluster(
            &mut w,
            ClusterSpec::new("c").worker(PoolSpec::worker("w", 5).azs(["z1", "z2"])),
        );
        start_rollout(&mut w, "w", CONTRACT);
        w
    };
    assert_eq!(first_drained_node(world()).as_deref(), Some("w-1"));
    let mut w = world();
    node_mut(&mut w, "c", "w-2").created_ms = 0;
    assert_eq!(
        first_drained_node(w.clone()).as_deref(),
        Some("w-1"),
        "z1 is fuller"
    );
    node_mut(&mut w, "c", "w-5").created_ms = 1;
    assert_eq!(
        first_drained_node(w.clone()).as_deref(),
        Some("w-5"),
        "the oldest of z1"
    );
    node_mut(&mut w, "c", "w-4").maintenance = Maintenance::Cordoned;
    assert_eq!(
        first_drained_node(w.clone()),
        None,
        "one is out of service, and no more may be"
    );
    let up_to_date = ["w-1", "w-3", "w-4", "w-5"];
    for id in up_to_date {
        node_mut(&mut w, "c", id).revision = Some("r2".into());
    }
    node_mut(&mut w, "c", "w-4").maintenance = Maintenance::None;
    assert_eq!(
        first_drained_node(w).as_deref(),
        Some("w-2"),
        "only it is outdated"
    );
}

#[test]
fn scale_down_removes_outdated_nodes_first() {
    let mut w = worker_world(4, 0);
    pool_mut(&mut w, "c", "w").size = 3;
    pool_mut(&mut w, "c", "w").revision = "r2".into();
    for id in ["w-1", "w-2", "w-4"] {
        node_mut(&mut w, "c", id).revision = Some("r2".into());
    }
    assert_eq!(first_drained_node(w).as_deref(), Some("w-3"));
}

#[test]
fn etcd_leader_is_replaced_last_and_hands_over_to_the_newest_updated_node() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    node_mut(&mut w, "c", "cp-3").created_ms = 0;
    assert_eq!(
        first_drained_node(w.clone()).as_deref(),
        Some("cp-1"),
        "cp-3 leads"
    );
    for id in ["cp-1", "cp-2"] {
        node_mut(&mut w, "c", id).revision = Some("r2".into());
    }
    set_drain_state(&mut w, "c", "cp-3", DrainState::Done);
    let to = |w: World| {
        first_step(w)
            .decision
            .actions
            .iter()
            .find_map(|a| match &a.verb {
                Verb::MoveEtcdLeader { from, to } => Some((from.clone(), to.clone())),
                _ => None,
            })
    };
    let cp = |k: u32| format!("cp-{k}");
    assert_eq!(to(w.clone()), Some((cp(3), cp(2))), "cp-2 is newer");
    node_mut(&mut w, "c", "cp-2").revision = Some("r1".into());
    assert_eq!(to(w), Some((cp(3), cp(1))), "cp-1 is up to date");
}

#[test]
fn removal_steps_run_in_order_from_endpoint_to_node_object() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", CONTRACT);
    for n in &mut w.observed.nodes {
        n.endpoint_attached = Some(true);
    }
    // Only the etcd leader is outdated.
    for id in ["cp-1", "cp-2"] {
        node_mut(&mut w, "c", id).revision = Some("r2".into());
    }
    let trace = run_trace(w, 30, |_| {});
    let steps: Vec<String> = trace
        .iter()
        .flat_map(|t| all_action_ids(t).into_iter().map(ToOwned::to_owned))
        .filter(|id| id.starts_with("c/cp/cp-3/"))
        .collect();
    let verbs: Vec<&str> = steps.iter().filter_map(|s| s.rsplit('/').next()).collect();
    assert_eq!(
        verbs,
        [
            "drain",
            "detach_endpoint",
            "move_etcd_leader",
            "remove_etcd_member",
            "release",
            "delete_node_object"
        ]
    );
}

fn allocated_machines(w: World) -> Vec<String> {
    first_step(w)
        .decision
        .actions
        .iter()
        .filter_map(|a| match &a.verb {
            Verb::Allocate { system_id, .. } => Some(system_id.clone()),
            _ => None,
        })
        .collect()
}

#[test]
fn best_fitting_machine_is_allocated() {
    let pick = |machines: &[(&str, u32, u32, u32)], fails: &str| {
        let mut w = worker_world(2, 0);
        remove_node_and_machine(&mut w, "c", "w-2");
        let p = pool_mut(&mut w, "c", "w");
        (p.min_cpu, p.min_mem_mib, p.min_disk_gb) = (8, 1000, 100);
        for (id, cpu, mem, disk) in machines {
            w.observed
                .machines
                .push(Machine::ready(*id, "z1", *cpu, *mem, *disk));
        }
        w.memory.machines.entry(fails.into()).or_default().failures = vec![T0 - 1000];
        allocated_machines(w).remove(0)
    };
    assert_eq!(
        pick(&[("a", 32, 2000, 200), ("b", 16, 4000, 400)], ""),
        "b",
        "CPU first"
    );
    assert_eq!(
        pick(&[("a", 16, 4000, 200), ("b", 16, 2000, 400)], ""),
        "b",
        "then memory"
    );
    assert_eq!(
        pick(&[("a", 16, 2000, 400), ("b", 16, 2000, 200)], ""),
        "b",
        "then the boot disk"
    );
    assert_eq!(
        pick(&[("a", 16, 2000, 200), ("b", 16, 2000, 200)], "a"),
        "b",
        "then fewest failures"
    );
    assert_eq!(
        pick(&[("b", 16, 2000, 200), ("a", 16, 2000, 200)], ""),
        "a",
        "then the id"
    );
}

#[test]
fn new_node_uses_the_zone_with_fewest_updated_nodes() {
    let world = |zones: &[&str]| {
        let mut w = world_with_spares(0);
        let spec = PoolSpec::worker("w", 4).azs(["z1", "z2", "z3"]);
        add_running_cluster(&mut w, ClusterSpec::new("c").worker(spec));
        remove_node_and_machine(&mut w, "c", "w-4");
        for (i, zone) in zones.iter().enumerate() {
            w.observed
                .machines
                .push(Machine::ready(format!("f{i}"), *zone, 16, 65_536, 500));
        }
        w
    };
    // Each zone has one node, so the zone name breaks the tie.
    assert_eq!(allocated_machines(world(&["z3", "z2", "z1"])), ["f2"]);
    assert_eq!(
        allocated_machines(world(&["z3", "z2"])),
        ["f1"],
        "a zone without a machine is passed over"
    );
    let mut w = world(&["z1", "z2", "z3"]);
    pool_mut(&mut w, "c", "w").revision = "r2".into();
    for id in ["w-1", "w-2"] {
        node_mut(&mut w, "c", id).revision = Some("r2".into());
    }
    assert_eq!(
        allocated_machines(w)[0],
        "f2",
        "z3 has none that is up to date"
    );
    let mut w = world(&["z1", "z2", "z3"]);
    remove_node_and_machine(&mut w, "c", "w-2");
    assert_eq!(
        allocated_machines(w),
        ["f1", "f0"],
        "z2 is empty, then by name"
    );
}

/// Two clusters each lack a worker, and one machine is free. Returns the clusters that allocate a machine.
fn winners_of_last_machine(change: impl FnOnce(&mut ClusterSpec)) -> Vec<String> {
    let mut w = world_with_spares(1);
    for id in ["a", "b"] {
        add_running_cluster(
            &mut w,
            ClusterSpec::new(id)
                .requested_ms(T0 - 10)
                .worker(PoolSpec::worker("w", 2)),
        );
        remove_node_and_machine(&mut w, id, "w-2");
    }
    change(&mut w.desired.clusters[1]);
    let taken = first_step(w);
    taken
        .decision
        .actions
        .iter()
        .filter(|a| is_allocation(a))
        .filter_map(|a| a.cluster().map(ToOwned::to_owned))
        .collect()
}

#[test]
fn demands_are_served_by_priority_then_age_then_name() {
    assert_eq!(winners_of_last_machine(|_| {}), ["a"]);
    assert_eq!(winners_of_last_machine(|b| b.requested_ms = T0 - 11), ["b"]);
    assert_eq!(
        winners_of_last_machine(|b| (b.priority, b.requested_ms) = (6, T0 - 11)),
        ["a"]
    );
    assert_eq!(
        winners_of_last_machine(|b| (b.priority, b.requested_ms) = (4, T0 - 9)),
        ["b"]
    );
}

#[test]
fn refill_has_priority_over_added_nodes() {
    // Four demands compete for the only machine: a control-plane refill, a worker refill, a surge and a new cluster.
    let world = |missing: &[&str]| {
        let mut w = world_with_spares(1);
        let cp = || PoolSpec::control_plane("cp", 3);
        add_running_cluster(
            &mut w,
            ClusterSpec::new("a").worker(PoolSpec::worker("w", 2)),
        );
        pool_mut(&mut w, "a", "w").revision = "r2".into();
        w.desired.clusters.push(
            ClusterSpec::new("b")
                .requested_ms(1)
                .worker(PoolSpec::worker("w", 1)),
        );
        add_running_cluster(&mut w, ClusterSpec::new("d").control_plane(cp()));
        pool_mut(&mut w, "d", "cp").revision = "r2".into();
        add_running_cluster(
            &mut w,
            ClusterSpec::new("e").worker(PoolSpec::worker("w", 2)),
        );
        add_running_cluster(&mut w, ClusterSpec::new("f").control_plane(cp()));
        for (cluster, node) in [("e", "w-2"), ("f", "cp-1")] {
            if missing.contains(&cluster) {
                remove_node_and_machine(&mut w, cluster, node);
                if let Some(v) = w.observed.etcd.get_mut(cluster) {
                    v.members.retain(|m| m.name != node);
                }
            }
        }
        let taken = first_step(w);
        taken
            .decision
            .actions
            .iter()
            .filter(|a| is_allocation(a))
            .filter_map(|a| a.cluster().map(ToOwned::to_owned))
            .collect::<Vec<_>>()
    };
    assert_eq!(world(&["e", "f"]), ["f"], "a control plane below its size");
    assert_eq!(world(&["e"]), ["e"], "then workers below theirs");
    assert_eq!(
        world(&[]),
        ["d"],
        "then a control plane's surge, before new clusters and the surge of workers"
    );
}

#[test]
fn node_names_are_never_reused() {
    let name = |change: fn(&mut World)| {
        let mut w = worker_world(3, 1);
        remove_node_and_machine(&mut w, "c", "w-1");
        change(&mut w);
        first_step(w)
            .decision
            .actions
            .iter()
            .find(|a| is_allocation(a))
            .and_then(|a| a.node().map(ToOwned::to_owned))
            .unwrap()
    };
    assert_eq!(name(|_| {}), "w-4");
    assert_eq!(
        name(|w| w.memory.pools.entry("c/w".into()).or_default().last_k = 9),
        "w-10"
    );
    let owned = |w: &mut World| {
        add_unjoined_node(w, "c", "w", "w-7", "f1", MachineStatus::Releasing);
        w.observed.nodes.pop();
        w.observed
            .machines
            .push(Machine::ready("f2", "z1", 16, 65_536, 500));
    };
    assert_eq!(name(owned), "w-8", "a machine still carries the name");
    let mut w = control_plane_world(3, 1);
    pool_mut(&mut w, "c", "cp").size = 5;
    crate::common::trace::add_etcd_member(&mut w, "c", "cp-6", false, Tri::False);
    let given = first_step(w)
        .decision
        .actions
        .iter()
        .find(|a| is_allocation(a))
        .and_then(|a| a.node().map(ToOwned::to_owned));
    assert_eq!(
        given.as_deref(),
        Some("cp-7"),
        "a member still carries the name"
    );
}

#[test]
fn deletion_releases_workers_first_and_the_etcd_leader_last() {
    let mut w = world_with_spares(0);
    let spec = ClusterSpec::new("c")
        .control_plane(PoolSpec::control_plane("cp", 3))
        .worker(PoolSpec::worker("w", 2));
    add_running_cluster(&mut w, spec);
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    for m in &mut w.observed.etcd.get_mut("c").unwrap().members {
        m.leader = m.name == "cp-2";
    }
    let trace = run_trace(w, 40, |_| {});
    let waves: Vec<BTreeSet<String>> = trace
        .iter()
        .map(|t| {
            all_action_ids(t)
                .iter()
                .filter_map(|id| id.strip_suffix("/release"))
                .map(ToOwned::to_owned)
                .collect()
        })
        .filter(|wave: &BTreeSet<_>| !wave.is_empty())
        .collect();
    let wave = |ids: &[&str]| ids.iter().map(|s| (*s).to_owned()).collect::<BTreeSet<_>>();
    assert_eq!(
        waves,
        [
            wave(&["c/w/w-1", "c/w/w-2"]),
            wave(&["c/cp/cp-1", "c/cp/cp-3"]),
            wave(&["c/cp/cp-2"])
        ]
    );
}

#[test]
fn releases_precede_allocations_in_a_decision() {
    let mut w = worker_world(6, 2);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").max_parallel = 3;
    mark_not_ready(&mut w, "c", "w-1", 1);
    machine_mut(&mut w, "c-w-1").power = lifecycle_core::Power::Off;
    add_unjoined_node(
        &mut w,
        "c",
        "w",
        "w-7",
        "f1",
        MachineStatus::FailedDeployment,
    );
    set_drain_state(&mut w, "c", "w-2", DrainState::Done);
    node_mut(&mut w, "c", "w-3").revision = Some("r2".into());
    set_drain_state(&mut w, "c", "w-3", DrainState::Running);
    let taken = first_step(w);
    let order = [
        "cancel_drain",
        "power_on",
        "record",
        "release",
        "allocate",
        "drain",
    ];
    let rank = |id: &&str| {
        order
            .iter()
            .position(|v| id.rsplit('/').next().unwrap().starts_with(v))
    };
    let ranks: Vec<usize> = all_action_ids(&taken).iter().filter_map(rank).collect();
    assert!(
        ranks.is_sorted() && ranks.iter().collect::<BTreeSet<_>>().len() >= 4,
        "{:?}",
        all_action_ids(&taken)
    );
}

#[test]
fn a_node_whose_member_is_down_already_is_replaced_first() {
    let mut w = control_plane_world(5, 0);
    let n = node_mut(&mut w, "c", "cp-1");
    (n.ready, n.ready_since_ms) = (Tri::False, Some(T0 - 2_000_000));
    mark_not_ready(&mut w, "c", "cp-2", 2000);
    let mem = w.memory.nodes.entry("c/cp-2".into()).or_default();
    mem.power_cycle_ms = Some(T0 - 1_200_000);
    assert_eq!(first_drained_node(w).as_deref(), Some("cp-2"));
}

#[test]
fn unhealthy_workers_are_replaced_one_at_a_time() {
    let mut w = worker_world(9, 2);
    pool_mut(&mut w, "c", "w").max_parallel = 3;
    for id in ["w-1", "w-2"] {
        mark_not_ready(&mut w, "c", id, 2000);
        let mem = w.memory.nodes.entry(format!("c/{id}")).or_default();
        mem.power_cycle_ms = Some(T0 - 1_200_000);
    }
    assert_eq!(first_drained_node(w.clone()).as_deref(), Some("w-1"));
    set_drain_state(&mut w, "c", "w-1", DrainState::Running);
    node_mut(&mut w, "c", "w-1").drain.started_ms = Some(T0 - 1000);
    assert_eq!(first_drained_node(w), None);
}

#[test]
fn creations_do_not_exceed_nodes_missing_at_the_target_revision() {
    let mut w = worker_world(2, 4);
    start_rollout(&mut w, "w", EXPAND);
    pool_mut(&mut w, "c", "w").max_parallel = 3;
    assert_eq!(allocated_machines(w).len(), 2);
}

#[test]
fn healthy_member_without_a_node_makes_etcd_state_unknown() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", EXPAND);
    crate::common::trace::add_etcd_member(&mut w, "c", "stranger", false, Tri::True);
    let t = first_step(w);
    let touches = |a: &lifecycle_core::Action| is_allocation(a) || is_drain(a);
    assert!(
        !t.decision.actions.iter().any(touches),
        "{:?}",
        all_action_ids(&t)
    );
    let status = &t.decision.status.clusters["c"];
    assert!(status.has(lifecycle_core::ConditionCode::EtcdUnknown));
}

#[test]
fn control_plane_falls_back_only_if_no_machine_is_releasing() {
    let mut w = control_plane_world(3, 1);
    start_rollout(&mut w, "cp", EXPAND);
    let p = pool_mut(&mut w, "c", "cp");
    p.on_no_spare = lifecycle_core::OnNoSpare::FallbackContract;
    p.hold_returning = Some(false);
    add_unjoined_node(&mut w, "c", "cp", "cp-0", "f1", MachineStatus::Releasing);
    machine_mut(&mut w, "f1").status_since_ms = Some(T0 - 1000);
    assert_eq!(first_drained_node(w.clone()), None, "f1 comes back");
    remove_node_and_machine(&mut w, "c", "cp-0");
    assert_eq!(first_drained_node(w).as_deref(), Some("cp-1"));
}
