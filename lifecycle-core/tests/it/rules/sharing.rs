//! Machine allocation among competing pools: reserved, skipped and reclaimed machines, addresses and labels.
use lifecycle_core::{
    ClusterSpec, ConditionCode, DrainBy, Machine, MachineStatus, NetSpec, PcgSpec, Pct, PoolSpec,
    State, Strategy, Subnet, Tri, World,
};

use super::{
    all_action_ids, control_plane_world, is_allocation, is_blocked_by_rule, start_rollout,
    worker_world,
};
use crate::common::scopes::EXPAND;
use crate::common::trace::{
    TraceStep, add_gateway, add_unjoined_node, first_step, mark_not_ready, node_mut,
    remove_node_and_machine, run_trace,
};
use crate::common::{T0, add_running_cluster, machine_mut, pool_mut, world_with_spares};

fn worker_cluster(id: &str, asked: i64, workers: u32, min_cpu: u32) -> ClusterSpec {
    let pool = PoolSpec::worker("w", workers).minimum(min_cpu, 0, 0);
    ClusterSpec::new(id).requested_ms(asked).worker(pool)
}

fn clusters_with_allocations(w: World) -> Vec<String> {
    let taken = first_step(w);
    let mut list: Vec<String> = taken
        .decision
        .actions
        .iter()
        .filter(|a| is_allocation(a))
        .filter_map(|a| a.cluster().map(ToOwned::to_owned))
        .collect();
    list.dedup();
    list
}

#[test]
fn later_cluster_overtakes_only_with_machines_the_earlier_cannot_use() {
    let world = |later_fits: bool| {
        let mut w = world_with_spares(2);
        let least = if later_fits { 1 } else { 10 };
        w.desired.clusters.push(worker_cluster("a", 1, 3, least));
        w.desired.clusters.push(worker_cluster("b", 2, 1, 1));
        if !later_fits {
            w.observed
                .machines
                .push(Machine::ready("small", "z1", 4, 65_536, 500));
        }
        clusters_with_allocations(w)
    };
    assert!(world(true).is_empty(), "a needs three of the same two");
    assert_eq!(world(false), ["b"], "the small machine fits a not");
}

#[test]
fn missing_machines_are_reserved_for_a_started_cluster() {
    // Cluster c is provisioning, and its worker must wait for the control plane. Cluster b and a surge compete for the
    // only machine.
    let mut w = world_with_spares(2);
    let spec = ClusterSpec::new("c")
        .requested_ms(9)
        .control_plane(PoolSpec::control_plane("cp", 1));
    w.desired
        .clusters
        .push(spec.worker(PoolSpec::worker("w", 1)));
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Deploying);
    w.desired.clusters.push(worker_cluster("b", 1, 1, 1));
    add_running_cluster(&mut w, worker_cluster("r", 1, 2, 1));
    pool_mut(&mut w, "r", "w").revision = "r2".into();
    assert!(clusters_with_allocations(w.clone()).is_empty(), "f2 is c's");
    w.observed
        .machines
        .push(Machine::ready("f3", "z1", 16, 65_536, 500));
    assert_eq!(
        clusters_with_allocations(w),
        ["b"],
        "a new cluster before a surge"
    );
}

#[test]
fn refill_may_use_a_reserved_machine() {
    let mut w = world_with_spares(2);
    w.desired.clusters.push(
        ClusterSpec::new("c")
            .requested_ms(9)
            .control_plane(PoolSpec::control_plane("cp", 3)),
    );
    add_unjoined_node(&mut w, "c", "cp", "cp-1", "f1", MachineStatus::Deploying);
    add_running_cluster(&mut w, worker_cluster("r", 1, 2, 1));
    remove_node_and_machine(&mut w, "r", "w-2");
    assert_eq!(clusters_with_allocations(w), ["r"]);
}

#[test]
fn growth_beyond_the_reached_size_is_not_a_refill() {
    // Cluster a grows to three workers. Cluster b, which is newer and has a lower priority, lost its second worker.
    let world = |reached: u32| {
        let mut w = world_with_spares(1);
        add_running_cluster(&mut w, worker_cluster("a", 1, 2, 1));
        pool_mut(&mut w, "a", "w").size = 3;
        w.memory.pools.entry("a/w".into()).or_default().reached = Some(reached);
        add_running_cluster(&mut w, worker_cluster("b", 2, 2, 1));
        remove_node_and_machine(&mut w, "b", "w-2");
        clusters_with_allocations(w)
    };
    assert_eq!(world(2), ["b"]);
    assert_eq!(world(3), ["a"]);
}

#[test]
fn reclaim_picks_the_newest_lowest_priority_node_and_skips_provisioning_clusters() {
    let mut w = control_plane_world(3, 3);
    start_rollout(&mut w, "cp", EXPAND);
    let workers = PoolSpec::worker("w", 2);
    w.desired.clusters[0].workers.push(workers);
    for (k, m) in [(1, "a1"), (2, "a2")] {
        w.observed
            .machines
            .push(Machine::ready(m, "z1", 16, 65_536, 500));
        crate::common::trace::add_joined_node(&mut w, "c", "w", &format!("w-{k}"), m);
        node_mut(&mut w, "c", &format!("w-{k}")).revision = Some("r1".into());
    }
    pool_mut(&mut w, "c", "w").revision = "r2".into();
    pool_mut(&mut w, "c", "w").max_parallel = 2;
    // Two surges under way, and a new cluster.
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    add_unjoined_node(&mut w, "c", "w", "w-4", "f2", MachineStatus::Deploying);
    node_mut(&mut w, "c", "w-4").created_ms = T0 - 1000;
    w.desired.clusters.push(worker_cluster("n", 1, 1, 1));
    add_unjoined_node(&mut w, "n", "w", "w-1", "f3", MachineStatus::Deploying);
    let n = node_mut(&mut w, "n", "w-1");
    (n.created_ms, n.revision) = (T0 - 500, Some("r1".into()));
    let taken = first_step(w);
    let given: Vec<&str> = all_action_ids(&taken)
        .into_iter()
        .filter(|id| id.ends_with("release"))
        .collect();
    assert_eq!(given, ["c/w/w-4/release"]);
}

#[test]
fn reclaim_starts_no_drain_if_the_rollout_drains_in_the_same_decision() {
    let mut w = world_with_spares(2);
    let mut workers = PoolSpec::worker("w", 4);
    (workers.azs, workers.max_parallel) = (vec!["z1".into(), "z2".into()], 2);
    add_running_cluster(&mut w, ClusterSpec::new("c").worker(workers));
    start_rollout(&mut w, "w", EXPAND);
    for (node, machine) in [("w-5", "f1"), ("w-6", "f2")] {
        machine_mut(&mut w, machine).zone = "z1".into();
        crate::common::trace::add_joined_node(&mut w, "c", "w", node, machine);
        node_mut(&mut w, "c", node).revision = Some("r2".into());
    }
    // The rollout is replacing the nodes in z2, and may drain one more available node.
    let draining = node_mut(&mut w, "c", "w-4");
    draining.cordoned = true;
    (draining.drain.by, draining.drain.started_ms) = (DrainBy::Engine, Some(T0 - 60_000));
    // Another cluster's control plane needs a machine from z1.
    let mut control_plane = PoolSpec::control_plane("cp", 3);
    control_plane.azs = vec!["z1".into()];
    add_running_cluster(&mut w, ClusterSpec::new("d").control_plane(control_plane));
    remove_node_and_machine(&mut w, "d", "cp-1");
    w.observed.etcd.get_mut("d").unwrap().members.remove(0);

    let taken = first_step(w);
    let drains = Vec::from_iter(
        all_action_ids(&taken)
            .into_iter()
            .filter(|id| id.ends_with("/drain")),
    );
    assert_eq!(drains, ["c/w/w-2/drain"]);
}

#[test]
fn a_machine_that_does_not_fit_is_not_reclaimed() {
    let mut w = crate::common::scopes::cluster_rollout(3, 2, EXPAND, 1).world;
    add_unjoined_node(&mut w, "c", "w", "w-3", "f1", MachineStatus::Deploying);
    pool_mut(&mut w, "c", "cp").min_cpu = 17;
    assert!(
        !all_action_ids(&first_step(w))
            .iter()
            .any(|id| id.ends_with("release"))
    );
}

#[test]
fn a_new_cluster_needs_the_endpoints_address_too() {
    let world = |free_ips: u32| {
        let mut w = crate::common::scopes::cluster_creation(3, 0, 3).world;
        w.desired.clusters[0].network = literal!(NetSpec {
            subnet: Some("s".into()),
            ..NetSpec::default()
        });
        let json = serde_json::json!({"id": "s", "cidr": "10.0.0.0/24", "free_ips": free_ips});
        let s: Subnet = serde_json::from_value(json).unwrap();
        w.observed.subnets = vec![s];
        clusters_with_allocations(w)
    };
    assert!(world(3).is_empty());
    assert_eq!(world(4), ["c"]);
}

#[test]
fn endpoints_and_labels_are_repaired_in_place() {
    let mut w = control_plane_world(3, 0);
    node_mut(&mut w, "c", "cp-1").endpoint_attached = Some(false);
    pool_mut(&mut w, "c", "cp").inplace_revision = Some("i2".into());
    for id in ["cp-2", "cp-3"] {
        node_mut(&mut w, "c", id).inplace_revision = Some("i2".into());
    }
    let verbs: Vec<String> = run_trace(w.clone(), 6, |_| {})
        .iter()
        .flat_map(|t| all_action_ids(t).into_iter().map(ToOwned::to_owned))
        .filter(|id| id.contains("cp-"))
        .collect();
    assert_eq!(
        verbs,
        ["c/cp/cp-1/attach_endpoint", "c/cp/cp-1/apply_in_place"]
    );
    w.desired.clusters[0].paused = true;
    let paused = run_trace(w, 6, |_| {});
    assert!(!paused.iter().any(|t| {
        all_action_ids(t)
            .iter()
            .any(|id| id.ends_with("apply_in_place"))
    }));
}

#[test]
fn locked_nodes_get_no_surge_node() {
    let mut w = worker_world(2, 2);
    start_rollout(&mut w, "w", EXPAND);
    for id in ["w-1", "w-2"] {
        machine_mut(&mut w, &format!("c-{id}")).locked = id == "w-1";
    }
    let trace = run_trace(w, 60, |_| {});
    let n = trace
        .iter()
        .flat_map(|t| &t.decision.actions)
        .filter(|a| is_allocation(a))
        .count();
    assert_eq!(n, 1, "for w-2 alone");
}

#[test]
fn percentages_round_surge_up_and_unavailable_down() {
    let drains = |down: u32| {
        let mut w = worker_world(5, 0);
        let p = pool_mut(&mut w, "c", "w");
        p.revision = "r2".into();
        p.max_parallel = 5;
        p.strategy = Strategy::Custom {
            max_surge: Pct::Count(0),
            max_unavailable: Pct::Percent(down),
        };
        first_step(w)
            .decision
            .actions
            .iter()
            .filter(|a| super::is_drain(a))
            .count()
    };
    assert_eq!([drains(20), drains(39), drains(40)], [1, 1, 2]);
}

#[test]
fn a_gateway_is_deleted_after_its_last_cluster() {
    let mut w = world_with_spares(1);
    add_gateway(&mut w, "g", 1);
    add_running_cluster(&mut w, worker_cluster("c", 1, 1, 1).pcg("g"));
    w.desired.pcgs[0].delete_requested_ms = Some(T0);
    assert!(all_action_ids(&first_step(w.clone())).is_empty(), "I-L5");
    w.observed.clusters.get_mut("c").unwrap().state = Some("deleted".into());
    assert_eq!(
        all_action_ids(&first_step(w.clone())),
        ["c/w/w-1/release", "g/cp/cp-1/release"],
        "what is left of a deleted cluster goes as well"
    );
    let left = |m: &mut lifecycle_core::Machine| m.owner.as_ref().is_none_or(|o| o.cluster != "c");
    w.observed.machines.retain_mut(left);
    assert_eq!(all_action_ids(&first_step(w)), ["g/cp/cp-1/release"]);
}

#[test]
fn an_unhealthy_gateway_makes_new_clusters_wait() {
    let mut w = world_with_spares(1);
    add_gateway(&mut w, "g", 1);
    w.desired
        .clusters
        .push(worker_cluster("c", 1, 1, 1).pcg("g"));
    assert_eq!(clusters_with_allocations(w.clone()), ["c"]);
    mark_not_ready(&mut w, "g", "cp-1", 10);
    node_mut(&mut w, "g", "cp-1").ready = Tri::False;
    let taken = first_step(w);
    assert!(!taken.decision.actions.iter().any(is_allocation));
    assert_eq!(taken.decision.status.clusters["c"].state, State::Pending);
}

#[test]
fn a_gateway_and_its_cluster_that_are_both_deleted_do_not_wait_for_each_other() {
    let mut w = world_with_spares(0);
    add_gateway(&mut w, "g", 1);
    add_running_cluster(&mut w, worker_cluster("c", 1, 1, 1).pcg("g"));
    w.desired.pcgs[0].delete_requested_ms = Some(T0);
    // The cluster is not being deleted, so an operator must decide.
    let stays = first_step(w.clone());
    assert!(all_action_ids(&stays).is_empty() && is_blocked_by_rule(&stays, "E_PCG_IN_USE"));
    w.desired.clusters[0].delete_requested_ms = Some(T0);
    let mut sick = w.clone();
    let trace = run_trace(w, 200, |_| {});
    let releases = |cluster: &str| {
        let all = trace.iter().flat_map(TraceStep::actions);
        let of = all.filter(|(_, a)| a.cluster() == Some(cluster) && a.id.ends_with("/release"));
        let times: Vec<i64> = of.map(|(w, _)| w.now_ms).collect();
        (*times.first().unwrap(), *times.last().unwrap())
    };
    assert!(releases("c").1 < releases("g").0, "the gateway goes last");
    let end = &trace.last().unwrap().decision.status;
    assert_eq!(
        (end.clusters["c"].state, end.pcgs["g"].state),
        (State::Deleted, State::Deleted)
    );
    // An unhealthy gateway blocks the deletion. The cluster reports the time until a force delete is allowed.
    mark_not_ready(&mut sick, "g", "cp-1", 10);
    let taken = first_step(sick);
    assert!(all_action_ids(&taken).is_empty() && is_blocked_by_rule(&taken, "3.4"));
    assert!(taken.decision.status.clusters["c"].has(ConditionCode::BlockedByPcg));
    let said = |e: &&lifecycle_core::Explain| e.subject == "c";
    assert_eq!(
        taken.decision.explain.iter().find(said).unwrap().message,
        "cannot delete the cluster: gateway \"g\" is unhealthy and is being deleted; force delete is available in 15m"
    );
}

/// Returns the explanation and rule for the queued cluster.
fn queue_explanation(w: World) -> (String, String) {
    let d = first_step(w).decision;
    assert!(!d.actions.iter().any(is_allocation));
    assert!(d.status.clusters["q"].has(ConditionCode::CapacityShort));
    let e = d.explain.iter().find(|e| e.subject == "q").unwrap();
    (e.rule.clone(), e.message.clone())
}

#[test]
fn queued_cluster_explains_its_shortage() {
    let queued = |w: &mut World, change: fn(&mut ClusterSpec)| {
        let mut spec = ClusterSpec::new("q")
            .requested_ms(T0)
            .control_plane(PoolSpec::control_plane("cp", 1))
            .worker(PoolSpec::worker("w", 2));
        change(&mut spec);
        w.desired.clusters.push(spec);
    };
    let told = |free: u32, change: fn(&mut ClusterSpec)| {
        let mut w = world_with_spares(free);
        queued(&mut w, change);
        queue_explanation(w)
    };
    let of = |rule: &str, text: &str| (rule.to_owned(), format!("queued at position 1: {text}"));
    assert_eq!(
        told(2, |_| ()),
        of("3.5.5", "not enough machines: need 3, found 2")
    );
    assert_eq!(
        told(9, |q| q.workers[0].azs = vec!["z2".into()]),
        of(
            "3.5.5",
            "not enough machines for pool \"w\": need 2, found 0; requires 1 CPU, resource pool \"default\", zone \"z2\"; free machines that fail one constraint: 9 outside zone z2"
        )
    );
    assert_eq!(
        told(9, |q| {
            (q.workers[0].resource_pool, q.workers[0].min_cpu) = ("gpu".into(), 64);
            q.workers[0].tags = vec!["fast".into(), "new".into()];
        }),
        of(
            "3.5.5",
            "not enough machines for pool \"w\": need 2, found 0; requires 64 CPUs, resource pool \"gpu\", tag \"fast\" and \"new\"; free machines that fail several constraints: 9 outside resource pool \"gpu\", 9 with fewer than 64 CPUs, 9 not tagged fast, new"
        )
    );
    // The address shortage counts the nodes and the endpoint in the affected subnet.
    let mut w = world_with_spares(9);
    let cidr = "10.10.0.0/24".parse().unwrap();
    w.observed.subnets.push(Subnet::new("s1", cidr, 3));
    queued(&mut w, |q| q.network.subnet = Some("s1".into()));
    assert_eq!(
        queue_explanation(w),
        of(
            "E_IP_SHORT",
            "not enough IP addresses in subnet \"s1\" (10.10.0.0/24): need 4, found 3"
        )
    );
    // Machines held for an earlier cluster are unavailable, and a gateway takes no queue position.
    let mut w = world_with_spares(3);
    let gateway = PoolSpec::control_plane("gw", 3).resource_pool("elsewhere");
    w.desired.pcgs.push(PcgSpec::new("g", gateway));
    let early = ClusterSpec::new("early").worker(PoolSpec::worker("w", 4));
    w.desired.clusters.push(early.requested_ms(T0 - 1000));
    queued(&mut w, |_| ());
    assert_eq!(
        queue_explanation(w).1,
        "queued at position 2: not enough machines for pool \"cp\": need 1, found 0; requires 1 CPU, resource pool \"default\"; matching machines are held for cluster \"early\", which was requested earlier"
    );
}
