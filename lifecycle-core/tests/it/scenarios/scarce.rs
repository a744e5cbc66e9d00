//! Machine allocation: cases of arbitration, reservation and reclaiming that no other test covers.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, DrainState, Machine, MachineStatus, Maintenance, Owner,
    PendingAction, PoolMemory, PoolSpec, RolloutMemory, State, Subnet, Verb, Version, World,
};

use super::{answer, does, rolls};
use crate::common::scopes::EXPAND;
use crate::common::trace::{add_gateway, down, drains, lose, member, node_of, place, place_joined};
use crate::common::{T0, add_running, machine_for, pool, world};

fn free(w: &mut World, ids: &[&str], zone: &str, cpu: u32) {
    for id in ids {
        let machine = Machine::ready(*id, zone, cpu, 65_536, 500);
        w.observed.machines.push(machine);
    }
}

fn subnet(w: &mut World, free_ips: u32) {
    w.observed.subnets.push(Subnet {
        id: "s".into(),
        cidr: "10.0.0.0/24".parse().unwrap(),
        free_ips,
        gateway: None,
        reserved: Vec::new(),
    });
}

/// Workers only.
fn workers(id: &str, asked: i64, pools: &[(&str, u32)]) -> ClusterSpec {
    let spec = ClusterSpec::new(id).requested_ms(T0 - 100_000 + asked);
    pools
        .iter()
        .fold(spec, |c, (p, n)| c.worker(PoolSpec::worker(*p, *n)))
}

/// A cluster of workers alone that was begun: so many of its pool w stand.
fn begun(w: &mut World, id: &str, asked: i64, stand: u32, size: u32) {
    add_running(w, workers(id, asked, &[("w", stand)]));
    pool(w, id, "w").size = size;
    let seen = w.observed.clusters.get_mut(id).unwrap();
    (seen.initialized, seen.provisioned_ms) = (false, None);
}

/// From one worker, which was reached, to two.
fn grown(w: &mut World, id: &str) {
    pool(w, id, "w").size = 2;
    let memory = w.memory.pools.entry(format!("{id}/w")).or_default();
    memory.reached = Some(1);
}

fn forget(w: &mut World, cluster: &str, id: &str) {
    lose(w, cluster, id);
    let view = w.observed.etcd.get_mut(cluster).unwrap();
    view.members.retain(|m| m.name != id);
}

#[test]
fn what_is_missing_from_a_cluster_that_stands_comes_before_one_that_is_begun() {
    // A worker that was lost, against the first control-plane nodes and workers of another cluster.
    let mut w = world(1);
    add_running(&mut w, workers("z", 9, &[("w", 2)]));
    lose(&mut w, "z", "w-1");
    begun(&mut w, "a", 0, 1, 2);
    assert_eq!(does(&w), ["z/w/w-3/allocate"]);
    let mut w = world(1);
    add_running(&mut w, workers("z", 9, &[("w", 2)]));
    lose(&mut w, "z", "w-1");
    let cp = PoolSpec::control_plane("cp", 1);
    add_running(&mut w, ClusterSpec::new("a").control_plane(cp));
    pool(&mut w, "a", "cp").size = 3;
    w.observed.clusters.get_mut("a").unwrap().provisioned_ms = None;
    assert_eq!(does(&w), ["z/w/w-3/allocate"]);
    // The surge of a control plane comes before the workers of a new cluster, too.
    let mut w = world(1);
    let cp = PoolSpec::control_plane("cp", 3);
    add_running(&mut w, ClusterSpec::new("z").control_plane(cp));
    pool(&mut w, "z", "cp").revision = "r2".into();
    begun(&mut w, "a", 0, 1, 2);
    assert_eq!(does(&w), ["z/cp/cp-4/allocate"]);
}

#[test]
fn of_two_pools_of_a_cluster_the_first_by_name_is_served() {
    let mut w = world(1);
    add_running(&mut w, workers("c", 0, &[("a", 2), ("b", 2)]));
    for id in ["a-1", "b-1"] {
        lose(&mut w, "c", id);
    }
    assert_eq!(does(&w), ["c/a/a-3/allocate"]);
}

#[test]
fn of_two_clusters_that_are_begun_the_earlier_has_the_machine_set_aside() {
    let mut w = world(1);
    begun(&mut w, "a", 1, 1, 2);
    begun(&mut w, "b", 0, 1, 2);
    assert_eq!(does(&w), ["b/w/w-2/allocate"]);
}

#[test]
fn growth_is_told_that_what_is_free_is_kept_for_a_cluster_that_is_begun() {
    // a creates its control plane one node after the other.
    let mut w = world(2);
    let cp = PoolSpec::control_plane("cp", 1);
    add_running(&mut w, ClusterSpec::new("a").control_plane(cp));
    pool(&mut w, "a", "cp").size = 3;
    w.observed.clusters.get_mut("a").unwrap().provisioned_ms = None;
    add_running(&mut w, workers("z", 2, &[("w", 1)]));
    grown(&mut w, "z");
    assert_eq!(does(&w), ["a/cp/cp-2/allocate"]);
    let d = answer(&w);
    let e = d.explain.iter().find(|e| e.subject == "z/w").unwrap();
    assert!(e.message.contains("held for a cluster"), "{}", e.message);
}

#[test]
fn a_queue_behind_a_gateway_is_told_when_it_should_be_done() {
    let mut w = world(1);
    add_gateway(&mut w, "g", 1);
    w.desired.pcgs[0].pool.revision = "r2".into();
    let cp = PoolSpec::control_plane("cp", 1);
    let c = ClusterSpec::new("c").control_plane(cp).pcg("g");
    w.desired.clusters.push(c);
    let d = answer(&w);
    let queued = d.status.clusters["c"].conditions.iter();
    let queued = queued
        .filter(|k| k.code == ConditionCode::QueuedBehindPcg)
        .map(|k| (k.args["position"].clone(), k.args["eta_ms"].as_i64()))
        .collect::<Vec<_>>();
    // One node, created and then drained and removed.
    let eta = T0 + 1000 * (10 + 900 + 120 + 60 + 180 + 10);
    assert_eq!(queued, [(1.into(), Some(eta))]);
}

#[test]
fn every_machine_that_is_not_deployed_yet_takes_a_slot() {
    let created = |status: Option<MachineStatus>| {
        let mut w = world(5);
        add_running(&mut w, workers("c", 0, &[("w", 2)]));
        pool(&mut w, "c", "w").size = 6;
        match status {
            Some(status) => {
                place(&mut w, "c", "w", "w-3", "f1", status);
                let n = node_of(&mut w, "c", "w-3");
                (n.revision, n.created_ms) = (Some("r1".into()), T0 - 1000);
            }
            None => {
                let verb = Verb::Allocate {
                    node: "w-3".into(),
                    system_id: "f1".into(),
                    zone: "z1".into(),
                };
                w.observed.pending.push(PendingAction {
                    action: Action::new("c", "w", "w-3", verb),
                    issued_ms: T0 - 1000,
                });
            }
        }
        w.policy.max_concurrent_deploys = 3;
        let all = does(&w);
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
fn of_zones_with_as_many_new_nodes_the_one_with_fewer_in_all_is_taken() {
    let mut w = world(0);
    let mut p = PoolSpec::worker("w", 3);
    p.azs = vec!["z1".into(), "z2".into()];
    add_running(&mut w, ClusterSpec::new("c").worker(p));
    // w-1 and w-3 are in z1, w-2 in z2; one in each is new already.
    rolls(&mut w, "w", EXPAND);
    for id in ["w-1", "w-2"] {
        node_of(&mut w, "c", id).revision = Some("r2".into());
    }
    free(&mut w, &["a"], "z1", 16);
    free(&mut w, &["b"], "z2", 16);
    let d = answer(&w);
    let taken = d.actions.iter().find_map(|a| match &a.verb {
        Verb::Allocate { zone, .. } => Some(zone.as_str()),
        _ => None,
    });
    assert_eq!(taken, Some("z2"));
}

#[test]
fn an_address_is_given_once() {
    let created = |free_ips: u32| {
        let mut w = world(3);
        add_running(&mut w, workers("c", 0, &[("w", 2)]));
        let p = pool(&mut w, "c", "w");
        (p.size, p.subnet) = (5, Some("s".into()));
        subnet(&mut w, free_ips);
        does(&w).len()
    };
    assert_eq!([created(1), created(2), created(9)], [1, 2, 3]);
}

#[test]
fn what_a_cluster_has_taken_of_its_share_is_set_aside_no_more() {
    // Two of three addresses are reserved for the cluster being provisioned. Any pool can use the third.
    let mut w = world(3);
    begun(&mut w, "a", 0, 1, 3);
    pool(&mut w, "a", "w").subnet = Some("s".into());
    add_running(&mut w, workers("z", 1, &[("w", 1)]));
    grown(&mut w, "z");
    pool(&mut w, "z", "w").subnet = Some("s".into());
    subnet(&mut w, 3);
    let expected = ["a/w/w-2/allocate", "a/w/w-3/allocate", "z/w/w-2/allocate"];
    assert_eq!(does(&w), expected);
}

#[test]
fn a_cluster_that_cannot_start_leaves_others_what_it_found() {
    // It lacks machines, or addresses; the workers of a running cluster are replaced meanwhile.
    for (machines, free_ips) in [(2, 9), (5, 2)] {
        let mut w = world(machines);
        add_running(&mut w, workers("a", 0, &[("w", 1)]));
        rolls_of(&mut w, "a");
        pool(&mut w, "a", "w").subnet = Some("s".into());
        subnet(&mut w, free_ips);
        let mut q = workers("q", 1, &[("w", 4)]);
        q.workers[0].subnet = Some("s".into());
        w.desired.clusters.push(q);
        assert_eq!(does(&w), ["a/w/w-2/allocate"], "{machines} and {free_ips}");
        let d = answer(&w);
        assert_eq!(d.status.clusters["q"].state, State::Pending);
    }
}

fn rolls_of(w: &mut World, id: &str) {
    pool(w, id, "w").revision = "r2".into();
}

#[test]
fn the_queue_is_not_passed_with_a_machine_that_any_pool_of_those_before_could_use() {
    let queued = |id: &str, asked: i64, resource_pool: &str, n: u32| {
        let mut spec = workers(id, asked, &[("v", 1), ("w", n)]);
        spec.workers[1].resource_pool = resource_pool.into();
        spec
    };
    let mut w = world(4);
    free(&mut w, &["g"], "z1", 16);
    machine_for(&mut w, "g").resource_pool = "gpu".into();
    // q wants two machines of the pool gpu, of which there is one; so does r, one.
    w.desired.clusters.push(queued("q", 0, "gpu", 2));
    let mut r = workers("r", 1, &[("w", 1)]);
    r.workers[0].resource_pool = "gpu".into();
    w.desired.clusters.push(r);
    assert_eq!(does(&w), [""; 0]);
    w.desired.clusters.remove(0);
    assert_eq!(does(&w), ["r/w/w-1/allocate"]);
}

/// z lacks so many workers that it had, and no machine is free.
fn lacking(missing: u32) -> World {
    let mut w = world(0);
    add_running(&mut w, workers("z", 0, &[("w", 4)]));
    for k in 1..=missing {
        lose(&mut w, "z", &format!("w-{k}"));
    }
    w
}

/// Another cluster d with a control plane of one and two workers that are being replaced; so many surge nodes are unfinished.
fn surging(w: &mut World, nodes: u32) {
    let cp = PoolSpec::control_plane("cp", 1);
    let spec = ClusterSpec::new("d").control_plane(cp);
    add_running(w, spec.worker(PoolSpec::worker("w", 2)));
    let p = pool(w, "d", "w");
    (p.revision, p.max_parallel) = ("r2".into(), nodes.max(1));
    for k in 1..=nodes {
        let (node, machine) = (format!("w-{}", 2 + k), format!("s{k}"));
        free(w, &[&machine], "z1", 16);
        place(w, "d", "w", &node, &machine, MachineStatus::Deploying);
    }
}

fn frozen() -> RolloutMemory {
    RolloutMemory {
        revision: "r2".into(),
        failures: 2,
        failed_ms: Some(T0 - 1000),
        frozen_ms: Some(T0 - 1000),
        started_ms: T0 - 10_000,
        last_progress_ms: T0 - 10_000,
        ..RolloutMemory::default()
    }
}

#[test]
fn workers_are_mended_from_pools_whose_gate_is_closed_and_from_no_others() {
    let taken = |close: &dyn Fn(&mut World)| {
        let mut w = lacking(1);
        surging(&mut w, 1);
        close(&mut w);
        does(&w)
    };
    let given_up = ["d/w/w-3/release"];
    assert_eq!(taken(&|_| {}), [""; 0], "it is open");
    assert_eq!(taken(&|w| down(w, "d", "cp-1", 10)), given_up, "busy");
    let paused = |w: &mut World| w.desired.clusters[1].paused = true;
    assert_eq!(taken(&paused), given_up, "paused");
    let is_frozen = |w: &mut World| {
        let memory = w.memory.pools.entry("d/w".into()).or_default();
        memory.rollout = Some(frozen());
    };
    assert_eq!(taken(&is_frozen), given_up, "frozen");
    let skewed = |w: &mut World| {
        node_of(w, "d", "cp-1").k8s_version = Some(Version::new(1, 33, 0));
        pool(w, "d", "w").k8s_version = Some(Version::new(1, 34, 0));
    };
    assert_eq!(taken(&skewed), given_up, "too new a version");
}

#[test]
fn what_is_under_way_or_locked_is_not_given_up_for_another() {
    let closed = |change: &dyn Fn(&mut World)| {
        let mut w = lacking(1);
        surging(&mut w, 1);
        w.desired.clusters[1].paused = true;
        change(&mut w);
        does(&w)
    };
    let locked = |w: &mut World| node_of(w, "d", "w-3").maintenance = Maintenance::Locked;
    assert_eq!(closed(&locked), [""; 0]);
    let deploys = |w: &mut World| {
        machine_for(w, "s1").status = MachineStatus::Allocated;
        let verb = Verb::Deploy {
            node: "w-3".into(),
            system_id: "s1".into(),
            revision: "r2".into(),
            mode: lifecycle_core::DeployMode::JoinWorker,
        };
        w.observed.pending.push(PendingAction {
            action: Action::new("d", "w", "w-3", verb),
            issued_ms: T0 - 1000,
        });
    };
    assert_eq!(closed(&deploys), [""; 0]);
}

#[test]
fn each_missing_worker_gets_a_machine_of_its_own() {
    let mut w = lacking(2);
    surging(&mut w, 2);
    w.desired.clusters[1].paused = true;
    let mut both = answer(&w).actions;
    both.retain(|a| a.id.ends_with("/release"));
    assert_eq!(does(&w), ["d/w/w-3/release", "d/w/w-4/release"]);
    // One of them is on its way: the other follows, and then no more.
    for (action, expected) in both.into_iter().zip([&["d/w/w-4/release"][..], &[]]) {
        w.observed.pending.push(PendingAction {
            action,
            issued_ms: T0,
        });
        assert_eq!(does(&w), expected);
    }
}

#[test]
fn workers_are_not_mended_from_a_control_plane_nor_from_workers_that_mend() {
    // The surge of a control plane.
    let mut w = lacking(1);
    let cp = PoolSpec::control_plane("cp", 3);
    add_running(&mut w, ClusterSpec::new("d").control_plane(cp));
    pool(&mut w, "d", "cp").revision = "r2".into();
    free(&mut w, &["s1"], "z1", 16);
    place(&mut w, "d", "cp", "cp-4", "s1", MachineStatus::Deploying);
    assert_eq!(does(&w), [""; 0]);
    // Another pool's replacement, though its gate is closed.
    let mut w = lacking(1);
    surging(&mut w, 1);
    w.desired.clusters[1].paused = true;
    lose(&mut w, "d", "w-1");
    pool(&mut w, "d", "w").revision = "r1".into();
    assert_eq!(does(&w), [""; 0]);
}

#[test]
fn growth_of_a_pool_behind_a_closed_gate_is_given_up_for_what_is_missing() {
    let taken = |reached: u32| {
        let mut w = lacking(1);
        surging(&mut w, 1);
        let p = pool(&mut w, "d", "w");
        (p.revision, p.size) = ("r1".into(), 5);
        w.desired.clusters[1].paused = true;
        let memory = PoolMemory {
            reached: Some(reached),
            ..PoolMemory::default()
        };
        w.memory.pools.insert("d/w".into(), memory);
        does(&w)
    };
    assert_eq!(taken(2), ["d/w/w-3/release"], "there never were three");
    assert_eq!(taken(5), [""; 0], "it recovers without help");
}

/// A control plane that lacks a node, and no machine is free.
fn majority() -> World {
    let mut w = world(0);
    let cp = PoolSpec::control_plane("cp", 3);
    add_running(&mut w, ClusterSpec::new("c").control_plane(cp));
    forget(&mut w, "c", "cp-1");
    w
}

#[test]
fn a_control_plane_node_that_joins_is_not_given_up() {
    let taken = |status: MachineStatus| {
        let mut w = majority();
        let cp = PoolSpec::control_plane("cp", 1);
        add_running(&mut w, ClusterSpec::new("d").control_plane(cp));
        pool(&mut w, "d", "cp").size = 3;
        w.observed.clusters.get_mut("d").unwrap().provisioned_ms = None;
        free(&mut w, &["s1"], "z1", 16);
        place(&mut w, "d", "cp", "cp-2", "s1", status);
        does(&w)
    };
    assert_eq!(taken(MachineStatus::Deploying), ["d/cp/cp-2/release"]);
    assert_eq!(taken(MachineStatus::Deployed), [""; 0]);
}

#[test]
fn what_comes_back_anyway_is_counted_unless_it_is_stuck() {
    let with = |status: MachineStatus| {
        let mut w = majority();
        surging(&mut w, 1);
        free(&mut w, &["x"], "z1", 16);
        let m = machine_for(&mut w, "x");
        (m.status, m.status_since_ms) = (status, Some(T0 - 1000));
        m.owner = Some(Owner {
            cluster: "d".into(),
            pool: Some("w".into()),
            node: Some("w-9".into()),
        });
        let mut n = lifecycle_core::Node::new("d", "w", "w-9");
        (n.system_id, n.object) = (Some("x".into()), false);
        w.observed.nodes.push(n);
        does(&w)
    };
    assert_eq!(with(MachineStatus::Releasing), [""; 0]);
    let stuck = with(MachineStatus::FailedReleasing);
    assert_eq!(stuck, ["d/w/w-3/release"]);
}

#[test]
fn a_surplus_that_goes_anyway_is_counted() {
    // d has one worker too many and an unfinished one in another pool.
    let world = || {
        let mut w = majority();
        add_running(&mut w, workers("d", 0, &[("u", 2), ("w", 3)]));
        pool(&mut w, "d", "w").size = 2;
        pool(&mut w, "d", "u").revision = "r2".into();
        free(&mut w, &["s1"], "z1", 16);
        place(&mut w, "d", "u", "u-3", "s1", MachineStatus::Deploying);
        w
    };
    assert_eq!(does(&world()), ["d/w/w-1/drain"]);
    let mut w = world();
    drains(&mut w, "d", "w-1", DrainState::Running);
    assert_eq!(does(&w), [""; 0]);
}

#[test]
fn unfinished_nodes_are_given_up_before_a_surplus_and_a_cluster_in_creation_last() {
    // d's worker of a growing pool, and its surge node that has joined.
    let world = || {
        let mut w = majority();
        add_running(&mut w, workers("d", 0, &[("u", 2), ("w", 2)]));
        pool(&mut w, "d", "w").revision = "r2".into();
        free(&mut w, &["s1", "s2"], "z1", 16);
        place_joined(&mut w, "d", "w", "w-3", "s2");
        // It may not drain by itself.
        let memory = w.memory.pools.entry("d/w".into()).or_default();
        memory.last_cancel_ms = Some(T0 - 1000);
        w
    };
    let mut w = world();
    pool(&mut w, "d", "u").size = 3;
    w.memory.pools.entry("d/u".into()).or_default().reached = Some(2);
    place(&mut w, "d", "u", "u-3", "s1", MachineStatus::Deploying);
    assert_eq!(does(&w), ["d/u/u-3/release"]);
    // The unfinished one is of a cluster that was never complete.
    let mut w = world();
    begun(&mut w, "b", 0, 1, 2);
    place(&mut w, "b", "w", "w-2", "s1", MachineStatus::Deploying);
    assert_eq!(does(&w), ["d/w/w-1/drain"]);
}

#[test]
fn nothing_is_drained_for_others_in_a_cluster_that_is_stopped() {
    let taken = |invalid: bool| {
        let mut w = majority();
        add_running(&mut w, workers("d", 0, &[("w", 2)]));
        pool(&mut w, "d", "w").revision = "r2".into();
        free(&mut w, &["s1"], "z1", 16);
        place_joined(&mut w, "d", "w", "w-3", "s1");
        let memory = w.memory.pools.entry("d/w".into()).or_default();
        memory.last_cancel_ms = Some(T0 - 1000);
        if invalid {
            pool(&mut w, "d", "w").max_parallel = 0;
        }
        does(&w)
    };
    assert_eq!(taken(false), ["d/w/w-1/drain"]);
    assert_eq!(taken(true), [""; 0]);
}

#[test]
fn no_more_of_a_surplus_is_drained_for_others_than_may_be_at_a_time() {
    // Two workers of z are missing; d has two too many, one of which goes, and its control plane is busy.
    let mut w = lacking(2);
    surging(&mut w, 0);
    down(&mut w, "d", "cp-1", 10);
    let p = pool(&mut w, "d", "w");
    p.revision = "r1".into();
    free(&mut w, &["s1", "s2"], "z1", 16);
    for (id, machine) in [("w-3", "s1"), ("w-4", "s2")] {
        place_joined(&mut w, "d", "w", id, machine);
        node_of(&mut w, "d", id).revision = Some("r1".into());
    }
    drains(&mut w, "d", "w-1", DrainState::Running);
    assert_eq!(does(&w), [""; 0]);
    pool(&mut w, "d", "w").max_parallel = 2;
    assert_eq!(does(&w), ["d/w/w-2/drain"]);
}

#[test]
fn a_started_clusters_share_is_no_obstacle_to_a_majority() {
    let mut w = majority();
    begun(&mut w, "a", 0, 1, 2);
    free(&mut w, &["x"], "z1", 16);
    assert_eq!(does(&w), ["c/cp/cp-4/allocate"]);
    member(&mut w, "c", "cp-9", true, lifecycle_core::Tri::True);
    assert_eq!(
        does(&w)[0],
        "c/cp/cp-9/remove_etcd_member",
        "a ghost comes first"
    );
}
