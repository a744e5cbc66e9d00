//! The worlds of §4 of the specification, at any size. Shared by the benchmarks and the growth test.
#![allow(dead_code, missing_docs, unreachable_pub)]

use lifecycle_core::{
    ClusterObs, ClusterSpec, Desired, EtcdMember, EtcdView, Machine, MachineStatus, NetSpec,
    NetworkInput, Node, Owner, PoolSpec, Power, Strategy, Tri, World,
};

const T0: i64 = 1_770_000_000_000;
const DAY_AGO_MS: i64 = T0 - 86_400_000;

/// Running clusters in three zones, each with three control-plane nodes, seven workers and one free machine.
pub fn converged_fleet(clusters: usize) -> World {
    let mut w = World::new(T0);
    w.policy.max_concurrent_deploys = u32::MAX;
    w.policy.limits.machines = u32::MAX;
    for i in 0..clusters {
        let spec = ClusterSpec::new(format!("c{i:05}"))
            .control_plane(PoolSpec::control_plane("cp", 3))
            .worker(PoolSpec::worker("w", 7));
        add_running_cluster(&mut w, spec);
        add_spare_machine(&mut w, i);
    }
    w
}

/// Returns a fleet in which every cluster is halfway through a rollout. It covers Expand First and Contract First, with
/// nodes being created, drained and released.
pub fn updating_fleet(clusters: usize) -> World {
    let mut w = converged_fleet(clusters);
    for (i, c) in w.desired.clusters.iter_mut().enumerate() {
        for p in c.control_plane.iter_mut().chain(&mut c.workers) {
            p.revision = "r2".to_owned();
            if i % 2 == 1 {
                p.strategy = Strategy::ContractFirst;
            }
        }
    }
    // In three of every four clusters, the control plane is done and the workers are updating.
    let rolls_workers = |cluster: &str| cluster.bytes().last().is_some_and(|b| b % 4 != 0);
    for n in &mut w.observed.nodes {
        if n.pool == "cp" && rolls_workers(&n.cluster) || n.id == "w-1" {
            n.revision = Some("r2".to_owned());
        }
    }
    w
}

/// Like [`updating_fleet`], but without free machines, so every cluster waits with an explanation.
pub fn fleet_without_spares(clusters: usize) -> World {
    let mut w = updating_fleet(clusters);
    w.observed
        .machines
        .retain(|m| m.status != MachineStatus::Ready);
    w
}

/// Returns one pool of `nodes` workers that are updated ten at a time, with ten spare machines.
pub fn huge_pool(nodes: u32) -> World {
    let mut w = World::new(T0);
    let mut workers = PoolSpec::worker("w", nodes);
    workers.max_parallel = 10;
    add_running_cluster(
        &mut w,
        ClusterSpec::new("c1")
            .control_plane(PoolSpec::control_plane("cp", 3))
            .worker(workers),
    );
    for i in 0..10 {
        add_spare_machine(&mut w, i);
    }
    w.desired.clusters[0].workers[0].revision = "r2".to_owned();
    w
}

/// Like [`huge_pool`], but a tenth of the nodes are missing and no machine is free. Each missing node is a demand.
pub fn huge_pool_with_shortage(nodes: u32) -> World {
    let mut w = huge_pool(nodes);
    w.policy.max_concurrent_deploys = u32::MAX;
    w.desired.clusters[0].workers[0].revision = "r1".to_owned();
    w.desired.clusters[0].workers[0].size = nodes + nodes / 10;
    w.desired.clusters[0].workers[0].max_parallel = nodes / 10;
    w.observed
        .machines
        .retain(|m| m.status != MachineStatus::Ready);
    w
}

/// Ten-node clusters that lack `demands` nodes in total, with `machines` free machines of four kinds in three zones.
pub fn machine_selection_world(machines: usize, demands: usize) -> World {
    let mut w = World::new(T0);
    w.policy.max_concurrent_deploys = u32::MAX;
    for i in 0..demands.div_ceil(10) {
        let mut workers = PoolSpec::worker("w", 1);
        workers.max_parallel = 10;
        workers.min_cpu = [4, 8, 16, 32][i % 4];
        add_running_cluster(
            &mut w,
            ClusterSpec::new(format!("c{i:05}"))
                .control_plane(PoolSpec::control_plane("cp", 1))
                .worker(workers),
        );
        w.desired.clusters[i].workers[0].size = 11;
    }
    for i in 0..machines {
        add_spare_machine(&mut w, i);
    }
    w
}

/// Clusters that are being deleted and still have their machines.
pub fn deleting_fleet(clusters: usize) -> World {
    let mut w = converged_fleet(clusters);
    for c in &mut w.desired.clusters {
        c.delete_requested_ms = Some(T0);
    }
    w
}

/// Returns queued clusters, with enough free machines to start only a few of them.
pub fn queued_fleet(clusters: usize) -> World {
    let mut w = World::new(T0);
    for i in 0..clusters {
        let mut spec = ClusterSpec::new(format!("c{i:05}"))
            .control_plane(PoolSpec::control_plane("cp", 3))
            .worker(PoolSpec::worker("w", 7));
        spec.requested_ms = T0;
        w.desired.clusters.push(spec);
        add_spare_machine(&mut w, i);
    }
    w.policy.max_concurrent_provisions = u32::MAX;
    w.policy.max_concurrent_deploys = u32::MAX;
    w
}

/// `prefixes` pod and service ranges, a tenth of them overlapping another one.
pub fn network_with_ranges(prefixes: u32) -> NetworkInput {
    let mut desired = Desired::default();
    for i in 0..prefixes / 2 {
        let place = if i % 10 == 9 { i - 1 } else { i };
        let net = |base: u32, at: u32| {
            let a = std::net::Ipv4Addr::from(base + (at << 8));
            ipnet::IpNet::V4(ipnet::Ipv4Net::new_assert(a, 24))
        };
        let mut network = NetSpec::default();
        network.pod_cidr = Some(net(10 << 24, place));
        network.service_cidr = Some(net(20 << 24, i));
        network.routable_pods = i % 3 == 0;
        desired
            .clusters
            .push(ClusterSpec::new(format!("c{i:06}")).network(network));
    }
    let mut input = NetworkInput::default();
    input.desired = desired;
    input
}

/// Returns an unordered six-character ID, like a MAAS system ID.
fn system_id(i: usize) -> String {
    let mut n = i as u64 * 1_000_003 % 36_u64.pow(6);
    let digit = |n: &mut u64| {
        let d = char::from_digit((*n % 36) as u32, 36).unwrap_or('0');
        *n /= 36;
        d
    };
    (0..6).map(|_| digit(&mut n)).collect()
}

fn add_spare_machine(w: &mut World, i: usize) {
    let kinds = [(8, 32_768), (16, 65_536), (32, 131_072), (64, 262_144)];
    let (cpu, mem) = kinds[i % 4];
    w.observed.machines.push(Machine::ready(
        system_id(w.observed.machines.len()),
        format!("z{}", i % 3),
        cpu,
        mem,
        500,
    ));
}

/// Adds a running, up-to-date cluster. The last control-plane node is the etcd leader.
fn add_running_cluster(w: &mut World, spec: ClusterSpec) {
    let mut members = Vec::new();
    for pool in spec.pools() {
        for k in 1..=pool.size {
            let id = format!("{}-{k}", pool.id);
            let system_id = system_id(w.observed.machines.len());
            let zone = format!("z{}", k % 3);
            let mut m = Machine::ready(&system_id, &zone, 16, 65_536, 500);
            m.status = MachineStatus::Deployed;
            m.power = Power::On;
            m.owner = Some(Owner {
                cluster: spec.id.clone(),
                pool: Some(pool.id.clone()),
                node: Some(id.clone()),
            });
            w.observed.machines.push(m);
            let mut n = Node::new(&spec.id, &pool.id, &id);
            n.system_id = Some(system_id);
            n.zone = Some(zone);
            n.revision = Some(pool.revision.clone());
            n.created_ms = DAY_AGO_MS + i64::from(k) * 1000;
            n.joined_ms = Some(n.created_ms + 1_000_000);
            n.ready = Tri::True;
            n.ready_since_ms = n.joined_ms;
            w.observed.nodes.push(n);
            if pool.id == "cp" {
                let mut member = EtcdMember::default();
                member.member_id = format!("e-{id}");
                member.name = id.clone();
                member.node = Some(id);
                member.healthy = Tri::True;
                member.leader = k == pool.size;
                members.push(member);
            }
        }
    }
    let mut view = EtcdView::default();
    view.as_of_ms = w.now_ms;
    view.reachable = true;
    view.members = members;
    w.observed.etcd.insert(spec.id.clone(), view);
    let mut obs = ClusterObs::default();
    obs.initialized = true;
    obs.provisioned_ms = Some(DAY_AGO_MS + 2_000_000);
    w.observed.clusters.insert(spec.id.clone(), obs);
    w.desired.clusters.push(spec);
}
