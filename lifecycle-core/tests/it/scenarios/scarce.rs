//! Machine allocation: cases of arbitration, reservation and reclaiming that no other test covers.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, DrainState, Machine, MachineStatus, Maintenance, Owner,
    PendingAction, PoolMemory, PoolSpec, RolloutMemory, State, Subnet, Verb, Version, World,
};

use super::{first_action_ids, first_decision, start_rollout};
use crate::common::scopes::EXPAND;
use crate::common::trace::{
    add_etcd_member, add_gateway, add_joined_node, add_unjoined_node, mark_not_ready, node_mut,
    remove_node_and_machine, set_drain_state,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

fn add_free_machines(w: &mut World, ids: &[&str], zone: &str, cpu: u32) {
    for id in ids {
        let machine = Machine::ready(*id, zone, cpu, 65_536, 500);
        w.observed.machines.push(machine);
    }
}

fn add_subnet(w: &mut World, free_ips: u32) {
    w.observed
        .subnets
        .push(Subnet::new("s", "10.0.0.0/24".parse().unwrap(), free_ips));
}

/// Returns a cluster spec that has only worker pools.
fn worker_cluster(id: &str, asked: i64, pools: &[(&str, u32)]) -> ClusterSpec {
    let spec = ClusterSpec::new(id).requested_ms(T0 - 100_000 + asked);
    pools
        .iter()
        .fold(spec, |c, (p, n)| c.worker(PoolSpec::worker(*p, *n)))
}

/// Adds a provisioning, workers-only cluster whose pool `w` has `stand` of `size` nodes.
fn add_provisioning_cluster(w: &mut World, id: &str, asked: i64, stand: u32, size: u32) {
    add_running_cluster(w, worker_cluster(id, asked, &[("w", stand)]));
    pool_mut(w, id, "w").size = size;
    let seen = w.observed.clusters.get_mut(id).unwrap();
    (seen.initialized, seen.provisioned_ms) = (false, None);
}

/// Adds a cluster that grows from one worker to two.
fn add_growing_cluster(w: &mut World, id: &str) {
    pool_mut(w, id, "w").size = 2;
    let memory = w.memory.pools.entry(format!("{id}/w")).or_default();
    memory.reached = Some(1);
}

fn remove_node_and_member(w: &mut World, cluster: &str, id: &str) {
    remove_node_and_machine(w, cluster, id);
    let view = w.observed.etcd.get_mut(cluster).unwrap();
    view.members.retain(|m| m.name != id);
}

#[test]
fn running_cluster_refill_precedes_provisioning_cluster() {
    // A lost worker competes with the first control-plane nodes and workers of another cluster.
    let mut w = world_with_spares(1);
    add_running_cluster(&mut w, worker_cluster("z", 9, &[("w", 2)]));
    remove_node_and_machine(&mut w, "z", "w-1");
    add_provisioning_cluster(&mut w, "a", 0, 1, 2);
    assert_eq!(first_action_ids(&w), ["z/w/w-3/allocate"]);
    let mut w = world_with_spares(1);
    add_running_cluster(&mut w, worker_cluster("z", 9, &[("w", 2)]));
    remove_node_and_machine(&mut w, "z", "w-1");
    let cp = PoolSpec::control_plane("cp", 1);
    add_running_cluster(&mut w, ClusterSpec::new("a").control_plane(cp));
    pool_mut(&mut w, "a", "cp").size = 3;
    w.observed.clusters.get_mut("a").unwrap().provisioned_ms = None;
    assert_eq!(first_action_ids(&w), ["z/w/w-3/allocate"]);
    // The surge of a control plane comes before the workers of a new cluster, too.
    let mut w = world_with_spares(1);
    let cp = PoolSpec::control_plane("cp", 3);
    add_running_cluster(&mut w, ClusterSpec::new("z").control_plane(cp));
    pool_mut(&mut w, "z", "cp").revision = "r2".into();
    add_provisioning_cluster(&mut w, "a", 0, 1, 2);
    assert_eq!(first_action_ids(&w), ["z/cp/cp-4/allocate"]);
}

#[test]
fn pools_of_a_cluster_are_served_in_name_order() {
    let mut w = world_with_spares(1);
    add_running_cluster(&mut w, worker_cluster("c", 0, &[("a", 2), ("b", 2)]));
    for id in ["a-1", "b-1"] {
        remove_node_and_machine(&mut w, "c", id);
    }
    assert_eq!(first_action_ids(&w), ["c/a/a-3/allocate"]);
}

#[test]
fn earlier_provisioning_cluster_gets_the_reservation() {
    let mut w = world_with_spares(1);
    add_provisioning_cluster(&mut w, "a", 1, 1, 2);
    add_provisioning_cluster(&mut w, "b", 0, 1, 2);
    assert_eq!(first_action_ids(&w), ["b/w/w-2/allocate"]);
}

#[test]
fn blocked_scale_up_explains_the_reservation() {
    // Cluster a creates its control-plane nodes one at a time.
    let mut w = world_with_spares(2);
    let cp = PoolSpec::control_plane("cp", 1);
    add_running_cluster(&mut w, ClusterSpec::new("a").control_plane(cp));
    pool_mut(&mut w, "a", "cp").size = 3;
    w.observed.clusters.get_mut("a").unwrap().provisioned_ms = None;
    add_running_cluster(&mut w, worker_cluster("z", 2, &[("w", 1)]));
    add_growing_cluster(&mut w, "z");
    assert_eq!(first_action_ids(&w), ["a/cp/cp-2/allocate"]);
    let d = first_decision(&w);
    let e = d.explain.iter().find(|e| e.subject == "z/w").unwrap();
    assert!(e.message.contains("held for a cluster"), "{}", e.message);
}

#[test]
fn cluster_queued_behind_a_gateway_has_an_eta() {
    let mut w = world_with_spares(1);
    add_gateway(&mut w, "g", 1);
    w.desired.pcgs[0].pool.revision = "r2".into();
    let cp = PoolSpec::control_plane("cp", 1);
    let c = ClusterSpec::new("c").control_plane(cp).pcg("g");
    w.desired.clusters.push(c);
    let d = first_decision(&w);
    let queued = d.status.clusters["c"].conditions.iter();
    let queued = queued
        .filter(|k| k.code == ConditionCode::QueuedBehindPcg)
        .map(|k| (k.args["position"].clone(), k.args["eta_ms"].as_i64()))
        .collect::<Vec<_>>();
    // The estimate covers one node replacement: creation, drain and removal.
    let eta = T0 + 1000 * (10 + 900 + 120 + 60 + 180 + 10);
    assert_eq!(queued, [(1.into(), Some(eta))]);
}

#[test]
fn unfinished_deployments_count_toward_the_concurrent_deployment_limit() {
    let created = |status: Option<MachineStatus>| {
        let mut w = world_with_spares(5);
        add_running_cluster(&mut w, worker_cluster("c", 0, &[("w", 2)]));
        pool_mut(&mut w, "c", "w").size = 6;
        match status {
            Some(status) => {
                add_unjoined_node(&mut w, "c", "w", "w-3", "f1", status);
                let n = node_mut(&mut w, "c", "w-3");
                (n.revision, n.created_ms) = (Some("r1".into()), T0 - 1000);
            }
            None => {
                let verb = Verb::Allocate {
                    node: "w-3".into(),
                    system_id: "f1".into(),
                    zone: "z1".into(),
                };
                w.observed.pending.push(PendingAction::new(
                    Action::new("c", "w", "w-3", verb),
                    T0 - 1000,
                ));
            }
        }
        w.policy.max_concurrent_deploys = 3;
        let all = first_action_ids(&w);
        all.iter().filter(|id| id.ends_with("/allocate")).count()
    };
    assert_eq!(created(None), 2, "planned");
    for (status, n) in [
        (MachineStatus::Allocated, 2),
        (MachineStatus::Deploying, 2),
        (MachineStatus::Deployed, 3),
    ] {
        assert_eq!(created(Some(status)), n, "{status:?}");
    }
}

#[test]
fn zone_tie_is_broken_by_total_node_count() {
    let mut w = world_with_spares(0);
    let mut p = PoolSpec::worker("w", 3);
    p.azs = vec!["z1".into(), "z2".into()];
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(p));
    // w-1 and w-3 are in z1, and w-2 is in z2. Each zone already has one updated node.
    start_rollout(&mut w, "w", EXPAND);
    for id in ["w-1", "w-2"] {
        node_mut(&mut w, "c", id).revision = Some("r2".into());
    }
    add_free_machines(&mut w, &["a"], "z1", 16);
    add_free_machines(&mut w, &["b"], "z2", 16);
    let d = first_decision(&w);
    let taken = d.actions.iter().find_map(|a| match &a.verb {
        Verb::Allocate { zone, .. } => Some(zone.as_str()),
        _ => None,
    });
    assert_eq!(taken, Some("z2"));
}

#[test]
fn address_is_assigned_only_once() {
    let created = |free_ips: u32| {
        let mut w = world_with_spares(3);
        add_running_cluster(&mut w, worker_cluster("c", 0, &[("w", 2)]));
        let p = pool_mut(&mut w, "c", "w");
        (p.size, p.subnet) = (5, Some("s".into()));
        add_subnet(&mut w, free_ips);
        first_action_ids(&w).len()
    };
    assert_eq!([created(1), created(2), created(9)], [1, 2, 3]);
}

#[test]
fn allocation_reduces_the_cluster_reservation() {
    // Two of three addresses are reserved for the cluster being provisioned. Any pool can use the third.
    let mut w = world_with_spares(3);
    add_provisioning_cluster(&mut w, "a", 0, 1, 3);
    pool_mut(&mut w, "a", "w").subnet = Some("s".into());
    add_running_cluster(&mut w, worker_cluster("z", 1, &[("w", 1)]));
    add_growing_cluster(&mut w, "z");
    pool_mut(&mut w, "z", "w").subnet = Some("s".into());
    add_subnet(&mut w, 3);
    let expected = ["a/w/w-2/allocate", "a/w/w-3/allocate", "z/w/w-2/allocate"];
    assert_eq!(first_action_ids(&w), expected);
}

#[test]
fn cluster_that_cannot_start_does_not_block_rollouts() {
    // The new cluster lacks machines or addresses. A running cluster still replaces its workers.
    for (machines, free_ips) in [(2, 9), (5, 2)] {
        let mut w = world_with_spares(machines);
        add_running_cluster(&mut w, worker_cluster("a", 0, &[("w", 1)]));
        start_worker_rollout(&mut w, "a");
        pool_mut(&mut w, "a", "w").subnet = Some("s".into());
        add_subnet(&mut w, free_ips);
        let mut q = worker_cluster("q", 1, &[("w", 4)]);
        q.workers[0].subnet = Some("s".into());
        w.desired.clusters.push(q);
        assert_eq!(
            first_action_ids(&w),
            ["a/w/w-2/allocate"],
            "{machines} and {free_ips}"
        );
        let d = first_decision(&w);
        assert_eq!(d.status.clusters["q"].state, State::Pending);
    }
}

fn start_worker_rollout(w: &mut World, id: &str) {
    pool_mut(w, id, "w").revision = "r2".into();
}

#[test]
fn queue_is_not_overtaken_with_a_machine_an_earlier_cluster_can_use() {
    let queued = |id: &str, asked: i64, resource_pool: &str, n: u32| {
        let mut spec = worker_cluster(id, asked, &[("v", 1), ("w", n)]);
        spec.workers[1].resource_pool = resource_pool.into();
        spec
    };
    let mut w = world_with_spares(4);
    add_free_machines(&mut w, &["g"], "z1", 16);
    machine_mut(&mut w, "g").resource_pool = "gpu".into();
    // Resource pool gpu has one machine. Cluster q needs two, and cluster r needs one.
    w.desired.clusters.push(queued("q", 0, "gpu", 2));
    let mut r = worker_cluster("r", 1, &[("w", 1)]);
    r.workers[0].resource_pool = "gpu".into();
    w.desired.clusters.push(r);
    assert_eq!(first_action_ids(&w), [""; 0]);
    w.desired.clusters.remove(0);
    assert_eq!(first_action_ids(&w), ["r/w/w-1/allocate"]);
}

/// Cluster z has lost `missing` workers, and no machine is free.
fn world_with_missing_workers(missing: u32) -> World {
    let mut w = world_with_spares(0);
    add_running_cluster(&mut w, worker_cluster("z", 0, &[("w", 4)]));
    for k in 1..=missing {
        remove_node_and_machine(&mut w, "z", &format!("w-{k}"));
    }
    w
}

/// Adds cluster d, with one control-plane node, two outdated workers and `nodes` unfinished surge nodes.
fn add_surging_cluster(w: &mut World, nodes: u32) {
    let cp = PoolSpec::control_plane("cp", 1);
    let spec = ClusterSpec::new("d").control_plane(cp);
    add_running_cluster(w, spec.worker(PoolSpec::worker("w", 2)));
    let p = pool_mut(w, "d", "w");
    (p.revision, p.max_parallel) = ("r2".into(), nodes.max(1));
    for k in 1..=nodes {
        let (node, machine) = (format!("w-{}", 2 + k), format!("s{k}"));
        add_free_machines(w, &[&machine], "z1", 16);
        add_unjoined_node(w, "d", "w", &node, &machine, MachineStatus::Deploying);
    }
}

fn suspended_rollout() -> RolloutMemory {
    literal!(RolloutMemory {
        revision: "r2".into(),
        failures: 2,
        failed_ms: Some(T0 - 1000),
        frozen_ms: Some(T0 - 1000),
        started_ms: T0 - 10_000,
        last_progress_ms: T0 - 10_000,
        ..RolloutMemory::default()
    })
}

#[test]
fn worker_refill_reclaims_only_from_gated_pools() {
    let taken = |close: &dyn Fn(&mut World)| {
        let mut w = world_with_missing_workers(1);
        add_surging_cluster(&mut w, 1);
        close(&mut w);
        first_action_ids(&w)
    };
    let given_up = ["d/w/w-3/release"];
    assert_eq!(taken(&|_| {}), [""; 0], "it is open");
    assert_eq!(
        taken(&|w| mark_not_ready(w, "d", "cp-1", 10)),
        given_up,
        "busy"
    );
    let paused = |w: &mut World| w.desired.clusters[1].paused = true;
    assert_eq!(taken(&paused), given_up, "paused");
    let is_frozen = |w: &mut World| {
        let memory = w.memory.pools.entry("d/w".into()).or_default();
        memory.rollout = Some(suspended_rollout());
    };
    assert_eq!(taken(&is_frozen), given_up, "frozen");
    let skewed = |w: &mut World| {
        node_mut(w, "d", "cp-1").k8s_version = Some(Version::new(1, 33, 0));
        pool_mut(w, "d", "w").k8s_version = Some(Version::new(1, 34, 0));
    };
    assert_eq!(taken(&skewed), given_up, "too new a version");
}

#[test]
fn busy_or_locked_node_is_not_reclaimed() {
    let closed = |change: &dyn Fn(&mut World)| {
        let mut w = world_with_missing_workers(1);
        add_surging_cluster(&mut w, 1);
        w.desired.clusters[1].paused = true;
        change(&mut w);
        first_action_ids(&w)
    };
    let locked = |w: &mut World| node_mut(w, "d", "w-3").maintenance = Maintenance::Locked;
    assert_eq!(closed(&locked), [""; 0]);
    let deploys = |w: &mut World| {
        machine_mut(w, "s1").status = MachineStatus::Allocated;
        let verb = Verb::Deploy {
            node: "w-3".into(),
            system_id: "s1".into(),
            revision: "r2".into(),
            mode: lifecycle_core::DeployMode::JoinWorker,
        };
        w.observed.pending.push(PendingAction::new(
            Action::new("d", "w", "w-3", verb),
            T0 - 1000,
        ));
    };
    assert_eq!(closed(&deploys), [""; 0]);
}

#[test]
fn each_missing_worker_gets_a_machine_of_its_own() {
    let mut w = world_with_missing_workers(2);
    add_surging_cluster(&mut w, 2);
    w.desired.clusters[1].paused = true;
    let mut both = first_decision(&w).actions;
    both.retain(|a| a.id.ends_with("/release"));
    assert_eq!(first_action_ids(&w), ["d/w/w-3/release", "d/w/w-4/release"]);
    // With one release pending, only the other machine is reclaimed.
    for (action, expected) in both.into_iter().zip([&["d/w/w-4/release"][..], &[]]) {
        w.observed.pending.push(PendingAction::new(action, T0));
        assert_eq!(first_action_ids(&w), expected);
    }
}

#[test]
fn worker_refill_does_not_reclaim_from_control_planes_or_refills() {
    // A control plane's surge node is not reclaimed.
    let mut w = world_with_missing_workers(1);
    let cp = PoolSpec::control_plane("cp", 3);
    add_running_cluster(&mut w, ClusterSpec::new("d").control_plane(cp));
    pool_mut(&mut w, "d", "cp").revision = "r2".into();
    add_free_machines(&mut w, &["s1"], "z1", 16);
    add_unjoined_node(&mut w, "d", "cp", "cp-4", "s1", MachineStatus::Deploying);
    assert_eq!(first_action_ids(&w), [""; 0]);
    // Another pool's replacement node is not reclaimed, even while that pool may not update.
    let mut w = world_with_missing_workers(1);
    add_surging_cluster(&mut w, 1);
    w.desired.clusters[1].paused = true;
    remove_node_and_machine(&mut w, "d", "w-1");
    pool_mut(&mut w, "d", "w").revision = "r1".into();
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn refill_reclaims_the_growth_of_a_gated_pool() {
    let taken = |reached: u32| {
        let mut w = world_with_missing_workers(1);
        add_surging_cluster(&mut w, 1);
        let p = pool_mut(&mut w, "d", "w");
        (p.revision, p.size) = ("r1".into(), 5);
        w.desired.clusters[1].paused = true;
        let memory = literal!(PoolMemory {
            reached: Some(reached),
            ..PoolMemory::default()
        });
        w.memory.pools.insert("d/w".into(), memory);
        first_action_ids(&w)
    };
    assert_eq!(taken(2), ["d/w/w-3/release"], "there never were three");
    assert_eq!(taken(5), [""; 0], "it recovers without help");
}

/// A control plane that lacks a node, and no machine is free.
fn control_plane_missing_a_node() -> World {
    let mut w = world_with_spares(0);
    let cp = PoolSpec::control_plane("cp", 3);
    add_running_cluster(&mut w, ClusterSpec::new("c").control_plane(cp));
    remove_node_and_member(&mut w, "c", "cp-1");
    w
}

#[test]
fn joining_control_plane_node_is_not_reclaimed() {
    let taken = |status: MachineStatus| {
        let mut w = control_plane_missing_a_node();
        let cp = PoolSpec::control_plane("cp", 1);
        add_running_cluster(&mut w, ClusterSpec::new("d").control_plane(cp));
        pool_mut(&mut w, "d", "cp").size = 3;
        w.observed.clusters.get_mut("d").unwrap().provisioned_ms = None;
        add_free_machines(&mut w, &["s1"], "z1", 16);
        add_unjoined_node(&mut w, "d", "cp", "cp-2", "s1", status);
        first_action_ids(&w)
    };
    assert_eq!(taken(MachineStatus::Deploying), ["d/cp/cp-2/release"]);
    assert_eq!(taken(MachineStatus::Deployed), [""; 0]);
}

#[test]
fn reclaim_counts_releasing_machines_unless_stuck() {
    let with = |status: MachineStatus| {
        let mut w = control_plane_missing_a_node();
        add_surging_cluster(&mut w, 1);
        add_free_machines(&mut w, &["x"], "z1", 16);
        let m = machine_mut(&mut w, "x");
        (m.status, m.status_since_ms) = (status, Some(T0 - 1000));
        m.owner = Some(Owner {
            cluster: "d".into(),
            pool: Some("w".into()),
            node: Some("w-9".into()),
        });
        let mut n = lifecycle_core::Node::new("d", "w", "w-9");
        (n.system_id, n.object) = (Some("x".into()), false);
        w.observed.nodes.push(n);
        first_action_ids(&w)
    };
    assert_eq!(with(MachineStatus::Releasing), [""; 0]);
    let stuck = with(MachineStatus::FailedReleasing);
    assert_eq!(stuck, ["d/w/w-3/release"]);
}

#[test]
fn no_extra_machine_is_reclaimed_while_a_surplus_node_is_drained() {
    // Cluster d has one surplus worker, and an unfinished worker in another pool.
    let world = || {
        let mut w = control_plane_missing_a_node();
        add_running_cluster(&mut w, worker_cluster("d", 0, &[("u", 2), ("w", 3)]));
        pool_mut(&mut w, "d", "w").size = 2;
        pool_mut(&mut w, "d", "u").revision = "r2".into();
        add_free_machines(&mut w, &["s1"], "z1", 16);
        add_unjoined_node(&mut w, "d", "u", "u-3", "s1", MachineStatus::Deploying);
        w
    };
    assert_eq!(first_action_ids(&world()), ["d/w/w-1/drain"]);
    let mut w = world();
    set_drain_state(&mut w, "d", "w-1", DrainState::Running);
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn reclaim_order_is_unfinished_then_surplus_then_provisioning() {
    // Cluster d has two candidates: a worker in a growing pool, and a surge node that has joined.
    let world = || {
        let mut w = control_plane_missing_a_node();
        add_running_cluster(&mut w, worker_cluster("d", 0, &[("u", 2), ("w", 2)]));
        pool_mut(&mut w, "d", "w").revision = "r2".into();
        add_free_machines(&mut w, &["s1", "s2"], "z1", 16);
        add_joined_node(&mut w, "d", "w", "w-3", "s2");
        // Prevent the pool from starting its own drain.
        let memory = w.memory.pools.entry("d/w".into()).or_default();
        memory.last_cancel_ms = Some(T0 - 1000);
        w
    };
    let mut w = world();
    pool_mut(&mut w, "d", "u").size = 3;
    w.memory.pools.entry("d/u".into()).or_default().reached = Some(2);
    add_unjoined_node(&mut w, "d", "u", "u-3", "s1", MachineStatus::Deploying);
    assert_eq!(first_action_ids(&w), ["d/u/u-3/release"]);
    // The unfinished node belongs to a cluster that is still provisioning.
    let mut w = world();
    add_provisioning_cluster(&mut w, "b", 0, 1, 2);
    add_unjoined_node(&mut w, "b", "w", "w-2", "s1", MachineStatus::Deploying);
    assert_eq!(first_action_ids(&w), ["d/w/w-1/drain"]);
}

#[test]
fn reclaim_does_not_drain_in_a_stopped_cluster() {
    let taken = |invalid: bool| {
        let mut w = control_plane_missing_a_node();
        add_running_cluster(&mut w, worker_cluster("d", 0, &[("w", 2)]));
        pool_mut(&mut w, "d", "w").revision = "r2".into();
        add_free_machines(&mut w, &["s1"], "z1", 16);
        add_joined_node(&mut w, "d", "w", "w-3", "s1");
        let memory = w.memory.pools.entry("d/w".into()).or_default();
        memory.last_cancel_ms = Some(T0 - 1000);
        if invalid {
            pool_mut(&mut w, "d", "w").max_parallel = 0;
        }
        first_action_ids(&w)
    };
    assert_eq!(taken(false), ["d/w/w-1/drain"]);
    assert_eq!(taken(true), [""; 0]);
}

#[test]
fn reclaim_respects_the_concurrent_drain_limit() {
    // Cluster z lacks two workers. Cluster d has a busy control plane and two surplus workers, one of which is being
    // removed.
    let mut w = world_with_missing_workers(2);
    add_surging_cluster(&mut w, 0);
    mark_not_ready(&mut w, "d", "cp-1", 10);
    let p = pool_mut(&mut w, "d", "w");
    p.revision = "r1".into();
    add_free_machines(&mut w, &["s1", "s2"], "z1", 16);
    for (id, machine) in [("w-3", "s1"), ("w-4", "s2")] {
        add_joined_node(&mut w, "d", "w", id, machine);
        node_mut(&mut w, "d", id).revision = Some("r1".into());
    }
    set_drain_state(&mut w, "d", "w-1", DrainState::Running);
    assert_eq!(first_action_ids(&w), [""; 0]);
    pool_mut(&mut w, "d", "w").max_parallel = 2;
    assert_eq!(first_action_ids(&w), ["d/w/w-2/drain"]);
}

#[test]
fn control_plane_refill_overrides_a_reservation() {
    let mut w = control_plane_missing_a_node();
    add_provisioning_cluster(&mut w, "a", 0, 1, 2);
    add_free_machines(&mut w, &["x"], "z1", 16);
    assert_eq!(first_action_ids(&w), ["c/cp/cp-4/allocate"]);
    add_etcd_member(&mut w, "c", "cp-9", true, lifecycle_core::Tri::True);
    assert_eq!(
        first_action_ids(&w)[0],
        "c/cp/cp-9/remove_etcd_member",
        "a ghost comes first"
    );
}
