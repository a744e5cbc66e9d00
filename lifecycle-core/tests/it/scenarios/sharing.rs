//! Machine allocation and gateway rules: which cluster gets the available machines.
use lifecycle_core::{
    ClusterSpec, ConditionCode, Machine, MachineStatus, OnNoSpare, PoolMemory, PoolSpec,
    Simulation, State, Tri, Verb, World,
};

use super::{first_action_ids, first_decision, run_to_completion};
use crate::common::scopes::{CONTRACT, EXPAND};
use crate::common::trace::{
    add_gateway, add_joined_node, add_unjoined_node, mark_not_ready, node_mut,
    remove_node_and_machine,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

fn cluster_spec(id: &str, cp: u32, workers: u32, asked_ms: i64) -> ClusterSpec {
    let c = ClusterSpec::new(id)
        .control_plane(PoolSpec::control_plane("cp", cp))
        .requested_ms(T0 - 10_000 + asked_ms);
    if workers == 0 {
        return c;
    }
    c.worker(PoolSpec::worker("w", workers))
}

fn add_free_machines(w: &mut World, ids: &[&str], zone: &str) {
    for id in ids {
        w.observed
            .machines
            .push(Machine::ready(*id, zone, 16, 65_536, 500));
    }
}

#[test]
fn two_clusters_share_the_last_spare() {
    for (strategy, on_no_spare) in [(EXPAND, OnNoSpare::Wait), (EXPAND, OnNoSpare::Refuse)] {
        let mut w = world_with_spares(1);
        for id in ["a", "b"] {
            add_running_cluster(&mut w, cluster_spec(id, 3, 0, 0));
            let p = pool_mut(&mut w, id, "cp");
            (p.revision, p.strategy, p.on_no_spare) = ("r2".into(), strategy, on_no_spare);
        }
        let s = run_to_completion(w, &[]);
        // Cluster a finishes before b, because a reuses each machine that it releases.
        let of = |id: &str| {
            (1..=3)
                .map(|k| format!("+{id}.cp-{0} {id}.cp-{0}✓ -{id}.cp-{k} {id}.cp-{k}✗", 3 + k))
                .collect::<Vec<_>>()
                .join(" ")
        };
        assert_eq!(s.tokens, format!("{} {}", of("a"), of("b")));
        assert_eq!((s.held_max["a/cp"], s.held_max["b/cp"]), (4, 4));
    }
}

#[test]
fn freed_machine_serves_the_most_urgent_demand() {
    // Cluster b's control-plane refill precedes a's surge, although a is older and has a higher priority.
    let mut w = world_with_spares(1);
    for id in ["a", "b"] {
        add_running_cluster(&mut w, cluster_spec(id, 3, 2, 0));
    }
    pool_mut(&mut w, "a", "cp").revision = "r2".into();
    w.desired.clusters[0].priority = 0;
    remove_node_and_machine(&mut w, "b", "cp-1");
    w.observed
        .etcd
        .get_mut("b")
        .unwrap()
        .members
        .retain(|m| m.name != "cp-1");
    assert_eq!(first_action_ids(&w), ["b/cp/cp-4/allocate"]);
    // Replacing a missing worker has priority over a control plane's surge.
    let mut w = world_with_spares(1);
    for id in ["a", "b"] {
        add_running_cluster(&mut w, cluster_spec(id, 3, 2, 0));
    }
    pool_mut(&mut w, "a", "cp").revision = "r2".into();
    remove_node_and_machine(&mut w, "b", "w-1");
    assert_eq!(first_action_ids(&w), ["b/w/w-3/allocate"]);
}

#[test]
fn gateway_refill_ranks_between_control_plane_and_worker_refills() {
    let world = |cp_short: bool| {
        let mut w = world_with_spares(1);
        add_gateway(&mut w, "g", 3);
        add_running_cluster(&mut w, cluster_spec("a", 3, 2, 0));
        remove_node_and_machine(&mut w, "g", "cp-1");
        w.observed
            .etcd
            .get_mut("g")
            .unwrap()
            .members
            .retain(|m| m.name != "cp-1");
        remove_node_and_machine(&mut w, "a", "w-1");
        if cp_short {
            remove_node_and_machine(&mut w, "a", "cp-1");
            w.observed
                .etcd
                .get_mut("a")
                .unwrap()
                .members
                .retain(|m| m.name != "cp-1");
        }
        first_action_ids(&w)
    };
    assert_eq!(world(true), ["a/cp/cp-4/allocate"]);
    assert_eq!(world(false), ["g/cp/cp-4/allocate"]);
}

#[test]
fn reached_size_separates_refill_from_growth() {
    // Both clusters want a third worker. That is a refill for b (class 3), and growth for a (class 5).
    let mut w = world_with_spares(1);
    for id in ["a", "b"] {
        let spec = ClusterSpec::new(id)
            .requested_ms(T0 - 10)
            .worker(PoolSpec::worker("w", 2));
        add_running_cluster(&mut w, spec);
        pool_mut(&mut w, id, "w").size = 3;
    }
    let reached = |n| {
        literal!(PoolMemory {
            reached: Some(n),
            ..PoolMemory::default()
        })
    };
    w.memory.pools.insert("a/w".into(), reached(2));
    w.memory.pools.insert("b/w".into(), reached(3));
    assert_eq!(first_action_ids(&w), ["b/w/w-3/allocate"]);
    w.memory.pools.insert("a/w".into(), reached(3));
    w.memory.pools.insert("b/w".into(), reached(2));
    assert_eq!(first_action_ids(&w), ["a/w/w-3/allocate"]);
}

#[test]
fn new_cluster_starts_only_if_all_its_machines_are_available() {
    for (machines, starts) in [(4, false), (5, true)] {
        let mut w = world_with_spares(machines);
        w.desired.clusters.push(cluster_spec("c", 3, 2, 0));
        let expected: &[&str] = if starts { &["c/cp/cp-1/allocate"] } else { &[] };
        assert_eq!(first_action_ids(&w), expected, "{machines}");
        let c = &first_decision(&w).status.clusters["c"];
        assert_eq!(
            c.state,
            State::Pending,
            "nothing has begun before this decision"
        );
        assert_eq!(c.has(ConditionCode::CapacityShort), !starts);
    }
}

#[test]
fn queue_is_overtaken_only_with_machines_earlier_clusters_cannot_use() {
    let mut w = world_with_spares(0);
    add_free_machines(&mut w, &["x1", "x2"], "z1");
    let mut first = cluster_spec("a", 3, 0, 1);
    first.control_plane.as_mut().unwrap().azs = vec!["z1".into()];
    let mut second = cluster_spec("b", 1, 0, 2);
    w.desired.clusters.extend([first, second.clone()]);
    assert_eq!(first_action_ids(&w), [""; 0], "z1 is kept for a");
    add_free_machines(&mut w, &["y1"], "z2");
    assert_eq!(
        first_action_ids(&w),
        ["b/cp/cp-1/allocate"],
        "a cannot use z2"
    );
    let taken = &first_decision(&w).actions[0];
    assert!(
        matches!(&taken.verb, lifecycle_core::Verb::Allocate { system_id, .. } if system_id == "y1")
    );
    // In the reverse order, no cluster overtakes.
    second.requested_ms = T0 - 20_000;
    w.desired.clusters[1] = second;
    assert_eq!(first_action_ids(&w), ["b/cp/cp-1/allocate"]);
}

#[test]
fn started_cluster_reserves_its_missing_machines() {
    // Cluster c has one of three nodes and needs two workers. There are four machines. Cluster d and e's surge each
    // want one.
    let world = |machines| {
        let mut w = world_with_spares(machines);
        w.desired.clusters.push(cluster_spec("c", 3, 2, 0));
        w.observed
            .machines
            .push(Machine::ready("m", "z1", 16, 65_536, 500));
        add_joined_node(&mut w, "c", "cp", "cp-1", "m");
        let n = node_mut(&mut w, "c", "cp-1");
        (n.revision, n.ready_since_ms) = (Some("r1".into()), Some(T0 - 10_000_000));
        w.observed
            .clusters
            .entry("c".into())
            .or_default()
            .initialized = true;
        let view = w.observed.etcd.entry("c".into()).or_default();
        (view.as_of_ms, view.reachable) = (T0, true);
        crate::common::trace::add_etcd_member(&mut w, "c", "cp-1", false, Tri::True);
        add_running_cluster(
            &mut w,
            ClusterSpec::new("e").worker(PoolSpec::worker("w", 2)),
        );
        pool_mut(&mut w, "e", "w").revision = "r2".into();
        w.desired.clusters.push(cluster_spec("d", 1, 0, 5));
        first_action_ids(&w)
    };
    let others = |a: &[String]| a.iter().filter(|a| !a.starts_with("c/")).count();
    assert_eq!(others(&world(4)), 0, "{:?}", world(4));
    assert_eq!(others(&world(5)), 1, "{:?}", world(5));
    assert_eq!(others(&world(6)), 2, "{:?}", world(6));
}

#[test]
fn zones_without_machines_are_skipped_and_reported() {
    let mut w = world_with_spares(0);
    add_free_machines(&mut w, &["x1"], "z1");
    let spec = PoolSpec::worker("w", 4).azs(["z1", "z2"]);
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(spec));
    remove_node_and_machine(&mut w, "c", "w-2");
    remove_node_and_machine(&mut w, "c", "w-4");
    assert_eq!(first_action_ids(&w), ["c/w/w-4/allocate"]);
    let d = first_decision(&w);
    assert!(d.status.clusters["c"].has(ConditionCode::ZoneSkewTolerated));
    assert!(
        d.status.clusters["c"].has(ConditionCode::CapacityShort),
        "one is still missing"
    );
    // Nothing is allocated if none of the pool's zones has a machine.
    let mut w = world_with_spares(3);
    let spec = PoolSpec::worker("w", 2).azs(["z8", "z9"]);
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(spec));
    remove_node_and_machine(&mut w, "c", "w-2");
    assert_eq!(first_action_ids(&w), [""; 0]);
}

#[test]
fn reclaim_picks_the_newest_lowest_priority_node_one_at_a_time() {
    // The control plane of c lacks a node; the workers of d have two surges under way.
    let mut w = world_with_spares(2);
    add_running_cluster(&mut w, cluster_spec("c", 3, 0, 0));
    add_running_cluster(
        &mut w,
        ClusterSpec::new("d").worker(PoolSpec::worker("w", 4)),
    );
    let p = pool_mut(&mut w, "d", "w");
    (p.revision, p.max_parallel) = ("r2".into(), 2);
    add_unjoined_node(&mut w, "d", "w", "w-5", "f1", MachineStatus::Deploying);
    add_unjoined_node(&mut w, "d", "w", "w-6", "f2", MachineStatus::Deploying);
    node_mut(&mut w, "d", "w-6").created_ms = T0 - 1000;
    remove_node_and_machine(&mut w, "c", "cp-1");
    w.observed
        .etcd
        .get_mut("c")
        .unwrap()
        .members
        .retain(|m| m.name != "cp-1");
    assert_eq!(first_action_ids(&w), ["d/w/w-6/release"]);
    machine_mut(&mut w, "f2").status = MachineStatus::Releasing;
    assert_eq!(first_action_ids(&w), [""; 0], "one is on its way");
    // A surplus node that has joined is drained.
    let mut w = world_with_spares(1);
    add_running_cluster(&mut w, cluster_spec("c", 3, 0, 0));
    add_running_cluster(
        &mut w,
        ClusterSpec::new("d").worker(PoolSpec::worker("w", 2)),
    );
    pool_mut(&mut w, "d", "w").revision = "r2".into();
    add_joined_node(&mut w, "d", "w", "w-3", "f1");
    node_mut(&mut w, "d", "w-3").revision = Some("r2".into());
    remove_node_and_machine(&mut w, "c", "cp-1");
    w.observed
        .etcd
        .get_mut("c")
        .unwrap()
        .members
        .retain(|m| m.name != "cp-1");
    let all = first_action_ids(&w);
    assert_eq!(all.len(), 1, "{all:?}");
    assert!(
        all[0].starts_with("d/w/w-") && all[0].ends_with("/drain"),
        "{all:?}"
    );
    // Without an available surplus, only the unavailable node is drained, because it is outdated.
    mark_not_ready(&mut w, "d", "w-2", 10);
    assert_eq!(first_action_ids(&w), ["d/w/w-2/drain"]);
    node_mut(&mut w, "d", "w-2").revision = Some("r2".into());
    assert_eq!(first_action_ids(&w), [""; 0]);
}

fn gateway_world(free: u32) -> World {
    let mut w = world_with_spares(free);
    add_gateway(&mut w, "g", 1);
    w
}

fn request_cluster(w: &mut World, id: &str, at: i64) {
    w.desired.clusters.push(cluster_spec(id, 1, 0, at).pcg("g"));
}

#[test]
fn cluster_operations_wait_for_a_gateway_upgrade() {
    // Two creates, a delete and an abort wait for the upgrade, and then run in order.
    let mut w = gateway_world(4);
    w.desired.pcgs[0].pool.revision = "r2".into();
    add_running_cluster(&mut w, cluster_spec("old", 1, 0, 0).pcg("g"));
    add_running_cluster(&mut w, cluster_spec("calm", 1, 0, 0).pcg("g"));
    let old = w
        .desired
        .clusters
        .iter_mut()
        .find(|c| c.id == "old")
        .unwrap();
    old.delete_requested_ms = Some(T0 - 5);
    request_cluster(&mut w, "n2", 20);
    request_cluster(&mut w, "n1", 10);
    assert_eq!(first_action_ids(&w), ["g/cp/cp-2/allocate"]);
    let d = first_decision(&w);
    let place = |id: &str| d.status.clusters[id].queue_position;
    assert_eq!((place("n1"), place("n2")), (Some(1), Some(2)));
    assert!(d.status.clusters["old"].has(ConditionCode::BlockedByPcg));
    assert_eq!(d.status.clusters["calm"].state, State::Running);
    let s = run_to_completion(w, &[]);
    let order = ["+g.cp-2", "-g.cp-1", "g.cp-1✗", "old.cp-1✗", "+n1.cp-1"];
    let at: Vec<_> = order
        .iter()
        .map(|t| {
            s.tokens
                .find(t)
                .unwrap_or_else(|| panic!("{t}: {}", s.tokens))
        })
        .collect();
    assert!(at.is_sorted(), "{}", s.tokens);
    assert!(s.tokens.contains("+n2.cp-1") && s.tokens.find("+n1.cp-1") < s.tokens.find("+n2.cp-1"));
}

#[test]
fn busy_gateway_blocks_neither_queued_aborts_nor_running_clusters() {
    let mut w = gateway_world(2);
    w.desired.pcgs[0].pool.revision = "r2".into();
    // A queued cluster is removed immediately, because it has no machines.
    request_cluster(&mut w, "n", 0);
    w.desired.clusters[0].abort_requested_ms = Some(T0);
    assert!(
        first_action_ids(&w).contains(&"n/-/-/finish_deleted".to_owned()),
        "{:?}",
        first_action_ids(&w)
    );
    // Running clusters are not blocked.
    let mut w = gateway_world(2);
    w.desired.pcgs[0].pool.revision = "r2".into();
    add_running_cluster(&mut w, cluster_spec("r", 3, 0, 0).pcg("g"));
    pool_mut(&mut w, "r", "cp").revision = "r2".into();
    assert_eq!(first_action_ids(&w).len(), 2, "{:?}", first_action_ids(&w));
}

#[test]
fn gateway_resize_blocks_clusters_only_if_the_policy_requires_it() {
    for (queue, starts) in [(true, false), (false, true)] {
        let mut w = gateway_world(3);
        w.desired.pcgs[0].pool.size = 3;
        w.policy.queue_while_resizing = queue;
        request_cluster(&mut w, "n", 0);
        let all = first_action_ids(&w);
        assert!(all.contains(&"g/cp/cp-2/allocate".to_owned()), "{all:?}");
        // The gateway still needs a second machine, the new cluster gets the third.
        assert_eq!(
            all.contains(&"n/cp/cp-1/allocate".to_owned()),
            starts,
            "{all:?}"
        );
        assert_eq!(first_decision(&w).status.pcgs["g"].state, State::Resizing);
    }
}

#[test]
fn gateway_upgrades_one_node_at_a_time() {
    let mut w = gateway_world(2);
    w.desired.pcgs[0].pool.revision = "r2".into();
    assert_eq!(first_decision(&w).status.pcgs["g"].state, State::Upgrading);
    let s = run_to_completion(w, &[]);
    assert_eq!(s.tokens, "+cp-2 cp-2✓ -cp-1 cp-1✗");
    assert_eq!(s.last.status.pcgs["g"].state, State::Running);
    // Without a spare, the gateway waits and reports the code.
    let mut w = gateway_world(0);
    w.desired.pcgs[0].pool.revision = "r2".into();
    assert_eq!(first_action_ids(&w), [""; 0]);
    let d = first_decision(&w);
    assert!(
        d.explain
            .iter()
            .any(|e| e.subject == "g/cp" && e.rule == "E_NO_SPARE_SINGLE_NODE")
    );
    let mut w = world_with_spares(0);
    add_gateway(&mut w, "g", 3);
    let p = &mut w.desired.pcgs[0].pool;
    (p.revision, p.strategy) = ("r2".into(), CONTRACT);
    let s = run_to_completion(w, &[]);
    assert_eq!(
        s.tokens,
        "-cp-1 cp-1✗ +cp-4 cp-4✓ -cp-2 cp-2✗ +cp-5 cp-5✓ -cp-3 cp-3✗ +cp-6 cp-6✓"
    );
}

#[test]
fn suspended_gateway_keeps_running_and_blocks_no_cluster() {
    let fails = |sim: &mut Simulation| sim.fail_deploy("g", "cp-2");
    let again = |sim: &mut Simulation| sim.fail_deploy("g", "cp-3");
    let mut w = gateway_world(4);
    w.desired.pcgs[0].pool.revision = "bad".into();
    let s = run_to_completion(w, &[("deploying_cp-2", &fails), ("deploying_cp-3", &again)]);
    assert_eq!(s.tokens, "+cp-2 cp-2! +cp-3 cp-3!");
    let g = &s.last.status.pcgs["g"];
    assert_eq!(g.state, State::Running);
    assert!(g.has(ConditionCode::Degraded) && g.has(ConditionCode::Frozen));
    let mut w = s.world.unwrap();
    request_cluster(&mut w, "n", 0);
    assert_eq!(first_action_ids(&w), ["n/cp/cp-1/allocate"]);
    // While the gateway's node is down, no new cluster starts behind it.
    mark_not_ready(&mut w, "g", "cp-1", 10);
    assert!(!first_action_ids(&w).contains(&"n/cp/cp-1/allocate".to_owned()));
}

#[test]
fn palette_gateway_blocks_while_busy_or_unhealthy() {
    for (state, healthy, starts) in [
        ("Running", true, true),
        ("Running", false, false),
        ("Upgrading", true, false),
        ("Deleting", true, false),
    ] {
        let mut w = world_with_spares(1);
        request_cluster(&mut w, "n", 0);
        let seen = literal!(lifecycle_core::PcgObs {
            state: Some(state.into()),
            healthy,
            ..Default::default()
        });
        w.observed.pcgs.insert("g".into(), seen);
        assert_eq!(
            first_decision(&w).actions.len(),
            usize::from(starts),
            "{state} {healthy}"
        );
    }
}

/// The control plane of c lacks a node, and the only spare machine is d's surge node.
fn world_with_spare_used_by_surge() -> World {
    let mut w = world_with_spares(1);
    add_running_cluster(&mut w, cluster_spec("c", 3, 0, 0));
    add_running_cluster(
        &mut w,
        ClusterSpec::new("d").worker(PoolSpec::worker("w", 2)),
    );
    pool_mut(&mut w, "d", "w").revision = "r2".into();
    add_joined_node(&mut w, "d", "w", "w-3", "f1");
    remove_node_and_machine(&mut w, "c", "cp-1");
    let view = w.observed.etcd.get_mut("c").unwrap();
    view.members.retain(|m| m.name != "cp-1");
    w
}

#[test]
fn reclaim_and_the_pool_do_not_undo_each_other() {
    // A paused cluster cancels its drains, so reclaiming starts none.
    let mut w = world_with_spare_used_by_surge();
    w.desired.clusters[1].paused = true;
    assert_eq!(run_to_completion(w, &[]).tokens, "");
    // In a suspended pool, the new node is removed and the old nodes stay (I-A4).
    let mut w = world_with_spare_used_by_surge();
    let rollout = literal!(lifecycle_core::RolloutMemory {
        revision: "r2".into(),
        failures: 2,
        failed_ms: Some(T0 - 1000),
        frozen_ms: Some(T0 - 1000),
        started_ms: T0 - 10_000,
        last_progress_ms: T0 - 10_000,
        ..Default::default()
    });
    let mem = w.memory.pools.entry("d/w".into()).or_default();
    mem.rollout = Some(rollout);
    let s = run_to_completion(w, &[]);
    assert_eq!(s.tokens, "-d.w-3 d.w-3✗ +c.cp-4 c.cp-4✓");
}

#[test]
fn a_paused_cluster_does_not_start() {
    let mut w = world_with_spares(1);
    w.desired.clusters.push(cluster_spec("c", 1, 0, 0));
    w.desired.clusters[0].paused = true;
    assert_eq!(first_action_ids(&w), [""; 0]);
    w.desired.clusters[0].paused = false;
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/allocate"]);
}

#[test]
fn reclaim_applies_only_to_eligible_nodes() {
    let world = |status| {
        let mut w = world_with_spares(1);
        add_running_cluster(&mut w, cluster_spec("c", 3, 0, 0));
        let spec = ClusterSpec::new("d").worker(PoolSpec::worker("w", 2));
        add_running_cluster(&mut w, spec);
        pool_mut(&mut w, "d", "w").revision = "r2".into();
        add_unjoined_node(&mut w, "d", "w", "w-3", "f1", status);
        remove_node_and_machine(&mut w, "c", "cp-1");
        let view = w.observed.etcd.get_mut("c").unwrap();
        view.members.retain(|m| m.name != "cp-1");
        w
    };
    // A worker that is still joining can be reclaimed.
    assert_eq!(
        first_action_ids(&world(MachineStatus::Deployed)),
        ["d/w/w-3/release"]
    );
    // A deployment slot becomes free without help, so nothing is reclaimed for it.
    let mut w = world(MachineStatus::Deploying);
    add_free_machines(&mut w, &["x"], "z1");
    w.policy.max_concurrent_deploys = 1;
    assert_eq!(first_action_ids(&w), [""; 0]);
}

/// Adds a running, workers-only cluster with `from` nodes, a previously reached size of `reached`, and a desired size
/// of `to`.
fn add_growing_cluster(w: &mut World, id: &str, from: u32, reached: u32, to: u32) {
    let spec = ClusterSpec::new(id).requested_ms(T0 - 10);
    add_running_cluster(w, spec.worker(PoolSpec::worker("w", from)));
    pool_mut(w, id, "w").size = to;
    let memory = literal!(PoolMemory {
        reached: Some(reached),
        ..PoolMemory::default()
    });
    w.memory.pools.insert(format!("{id}/w"), memory);
}

#[test]
fn worker_growth_is_served_after_all_refills() {
    // Cluster a needs one refill and one additional node. Cluster b needs one refill.
    let mut w = world_with_spares(2);
    add_growing_cluster(&mut w, "a", 2, 3, 4);
    add_growing_cluster(&mut w, "b", 2, 3, 3);
    assert_eq!(
        first_action_ids(&w),
        ["a/w/w-3/allocate", "b/w/w-3/allocate"]
    );
}

#[test]
fn invalid_cluster_does_not_start() {
    // One of the two clusters is invalid, so the other starts.
    let mut w = world_with_spares(4);
    w.desired.clusters.push(cluster_spec("c", 2, 0, 0));
    assert_eq!(first_action_ids(&w), [""; 0]);
    w.desired.clusters.push(cluster_spec("d", 1, 0, 5));
    assert_eq!(first_action_ids(&w), ["d/cp/cp-1/allocate"]);
    w.observed.as_of_ms = T0 - 600_001;
    assert_eq!(
        first_action_ids(&w),
        [""; 0],
        "the free machines are unknown"
    );
}

#[test]
fn surge_waits_for_a_releasing_machine_instead_of_falling_back() {
    let mut w = super::cluster_world(3, 2, 1);
    for id in ["cp", "w"] {
        super::start_rollout(&mut w, id, EXPAND);
    }
    pool_mut(&mut w, "c", "cp").on_no_spare = OnNoSpare::FallbackContract;
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    assert_eq!(first_action_ids(&w), ["c/w/w-3/release"]);
    remove_node_and_machine(&mut w, "c", "w-3");
    assert_eq!(first_action_ids(&w), ["c/cp/cp-1/drain"]);
}

#[test]
fn growth_does_not_use_reserved_machines() {
    for (machines, grown) in [(1, false), (2, true)] {
        let mut w = world_with_spares(machines);
        w.desired.clusters.push(cluster_spec("c", 1, 1, 0));
        w.observed
            .machines
            .push(Machine::ready("m", "z1", 16, 65_536, 500));
        add_unjoined_node(&mut w, "c", "cp", "cp-1", "m", MachineStatus::Deploying);
        add_growing_cluster(&mut w, "a", 2, 2, 3);
        w.desired.clusters[1].priority = 0;
        let expected: &[&str] = if grown { &["a/w/w-3/allocate"] } else { &[] };
        assert_eq!(first_action_ids(&w), expected, "{machines}");
    }
}

#[test]
fn several_new_workers_are_spread_over_the_zones() {
    let mut w = world_with_spares(0);
    add_free_machines(&mut w, &["x1", "x2"], "z1");
    add_free_machines(&mut w, &["y1", "y2"], "z2");
    let spec = PoolSpec::worker("w", 2).azs(["z1", "z2"]);
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(spec));
    pool_mut(&mut w, "c", "w").size = 4;
    let d = first_decision(&w);
    let zones: Vec<&str> = d
        .actions
        .iter()
        .filter_map(|a| match &a.verb {
            Verb::Allocate { zone, .. } => Some(zone.as_str()),
            _ => None,
        })
        .collect();
    assert_eq!(zones, ["z1", "z2"]);
}

#[test]
fn zone_with_its_share_of_nodes_is_not_reported() {
    let mut w = world_with_spares(0);
    add_free_machines(&mut w, &["x1"], "z1");
    let spec = PoolSpec::worker("w", 4).azs(["z1", "z2"]);
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(spec));
    remove_node_and_machine(&mut w, "c", "w-1");
    assert_eq!(first_action_ids(&w), ["c/w/w-5/allocate"]);
    let c = &first_decision(&w).status.clusters["c"];
    assert!(!c.has(ConditionCode::ZoneSkewTolerated));
}

#[test]
fn reclaim_prefers_surge_nodes_to_scale_up_nodes() {
    let mut w = world_with_spares(2);
    add_running_cluster(&mut w, cluster_spec("c", 3, 0, 0));
    add_growing_cluster(&mut w, "d", 2, 2, 2);
    pool_mut(&mut w, "d", "w").revision = "r2".into();
    add_unjoined_node(&mut w, "d", "w", "w-3", "f1", MachineStatus::Deploying);
    // The growing cluster has the newer node.
    add_growing_cluster(&mut w, "e", 2, 2, 3);
    add_unjoined_node(&mut w, "e", "w", "w-3", "f2", MachineStatus::Deploying);
    node_mut(&mut w, "e", "w-3").created_ms = T0 - 1000;
    remove_node_and_machine(&mut w, "c", "cp-1");
    let view = w.observed.etcd.get_mut("c").unwrap();
    view.members.retain(|m| m.name != "cp-1");
    assert_eq!(first_action_ids(&w), ["d/w/w-3/release"]);
}

#[test]
fn suspended_gateway_is_running_during_a_repair() {
    let mut w = world_with_spares(1);
    add_gateway(&mut w, "g", 3);
    w.desired.pcgs[0].pool.revision = "r2".into();
    remove_node_and_machine(&mut w, "g", "cp-1");
    let view = w.observed.etcd.get_mut("g").unwrap();
    view.members.retain(|m| m.name != "cp-1");
    assert_eq!(first_decision(&w).status.pcgs["g"].state, State::Upgrading);
    w.memory.pools.entry("g/cp".into()).or_default().rollout =
        Some(literal!(lifecycle_core::RolloutMemory {
            revision: "r2".into(),
            failures: 2,
            failed_ms: Some(T0 - 1000),
            frozen_ms: Some(T0 - 1000),
            started_ms: T0 - 10_000,
            last_progress_ms: T0 - 10_000,
            ..Default::default()
        }));
    let g = &first_decision(&w).status.pcgs["g"];
    assert_eq!(g.state, State::Running);
    assert!(g.has(ConditionCode::Degraded));
}
