//! Records the decisions of a simulated run, and provides helpers to build worlds.
use lifecycle_core::{
    Action, ClusterSpec, Decision, Drain, DrainBy, DrainState, EtcdMember, MachineStatus, Node,
    Owner, Pace, PcgSpec, PoolSpec, Power, Simulation, Tri, World, decide,
};

use super::{T0, add_running_cluster, machine_mut};

/// A decision and the world in which it was taken.
#[derive(Clone, Debug)]
pub struct TraceStep {
    pub world: World,
    pub decision: Decision,
}

impl TraceStep {
    pub fn actions(&self) -> impl Iterator<Item = (&World, &Action)> {
        self.decision.actions.iter().map(|a| (&self.world, a))
    }
}

/// Runs up to `most` decisions, until nothing more can happen. `before_decision` can modify the simulation.
pub fn run_trace(
    world: World,
    most: usize,
    before_decision: impl FnMut(&mut Simulation),
) -> Vec<TraceStep> {
    trace_simulation(Simulation::new(world, Pace::P50), most, before_decision)
}

pub fn trace_simulation(
    mut sim: Simulation,
    most: usize,
    mut before_decision: impl FnMut(&mut Simulation),
) -> Vec<TraceStep> {
    let mut out = Vec::new();
    for _ in 0..most {
        before_decision(&mut sim);
        let decision = decide(&sim.world);
        out.push(TraceStep {
            world: sim.world.clone(),
            decision: decision.clone(),
        });
        sim.world.memory = decision.memory;
        for a in &decision.actions {
            sim.execute(a);
        }
        if decision.actions.is_empty() {
            let next = [sim.next_effect_ms(), decision.next_wakeup_ms];
            let Some(next) = next.into_iter().flatten().min() else {
                break;
            };
            sim.advance(next);
        }
    }
    out
}

/// Returns only the first decision.
pub fn first_step(world: World) -> TraceStep {
    run_trace(world, 1, |_| {}).remove(0)
}

/// Adds an unjoined, NotReady node whose machine has had the given status for twenty minutes.
pub fn add_unjoined_node(
    w: &mut World,
    cluster: &str,
    pool: &str,
    node: &str,
    machine: &str,
    status: MachineStatus,
) {
    let m = machine_mut(w, machine);
    m.status = status;
    m.power = Power::On;
    m.owner = Some(Owner {
        cluster: cluster.into(),
        pool: Some(pool.into()),
        node: Some(node.into()),
    });
    let mut n = Node::new(cluster, pool, node);
    n.system_id = Some(machine.into());
    n.zone = Some(machine_mut(w, machine).zone.clone());
    let mut clusters = w.desired.clusters.iter().filter(|c| c.id == cluster);
    let is_new = |c: &ClusterSpec| {
        let record = w.observed.clusters.get(&c.id);
        record.is_none_or(|o| o.provisioned_ms.is_none())
    };
    // A cluster that is being created has no older revision.
    let target = clusters.find_map(|c| c.pool(pool).filter(|_| is_new(c)));
    n.revision = Some(target.map_or_else(|| "r2".into(), |p| p.revision.clone()));
    n.created_ms = T0 - 1_200_000;
    n.object = status == MachineStatus::Deployed;
    w.observed.nodes.push(n);
}

/// Like [`add_unjoined_node`], but the node has joined and is Ready.
pub fn add_joined_node(w: &mut World, cluster: &str, pool: &str, node: &str, machine: &str) {
    add_unjoined_node(w, cluster, pool, node, machine, MachineStatus::Deployed);
    let n = node_mut(w, cluster, node);
    n.ready = Tri::True;
    n.ready_since_ms = Some(T0 - 100_000);
    n.joined_ms = Some(T0 - 40_000);
}

/// Adds an etcd member named after a node. The node does not have to exist.
pub fn add_etcd_member(w: &mut World, cluster: &str, node: &str, learner: bool, healthy: Tri) {
    let view = w.observed.etcd.get_mut(cluster).unwrap();
    let there = w
        .observed
        .nodes
        .iter()
        .any(|n| n.cluster == cluster && n.id == node);
    view.members.push(literal!(EtcdMember {
        member_id: format!("e-{node}"),
        name: node.to_owned(),
        node: there.then(|| node.to_owned()),
        learner,
        healthy,
        ..EtcdMember::default()
    }));
}

pub fn node_mut<'w>(w: &'w mut World, cluster: &str, node: &str) -> &'w mut Node {
    w.observed
        .nodes
        .iter_mut()
        .find(|n| n.cluster == cluster && n.id == node)
        .unwrap()
}

/// Marks a node with a drain that the engine started a minute ago.
pub fn set_drain_state(w: &mut World, cluster: &str, node: &str, state: DrainState) {
    let n = node_mut(w, cluster, node);
    n.cordoned = true;
    n.drain = literal!(Drain {
        by: DrainBy::Engine,
        state,
        started_ms: Some(T0 - 60_000),
        pods_left: u32::from(state != DrainState::Done),
        ..Drain::default()
    });
}

/// Removes a node and its machine.
pub fn remove_node_and_machine(w: &mut World, cluster: &str, node: &str) {
    let system_id = node_mut(w, cluster, node).system_id.clone().unwrap();
    w.observed
        .nodes
        .retain(|n| n.cluster != cluster || n.id != node);
    w.observed.machines.retain(|m| m.system_id != system_id);
}

/// Marks a node as not ready for the given number of seconds.
pub fn mark_not_ready(w: &mut World, cluster: &str, node: &str, seconds: i64) {
    let n = node_mut(w, cluster, node);
    (n.ready, n.ready_since_ms) = (Tri::False, Some(T0 - seconds * 1000));
    if let Some(v) = w.observed.etcd.get_mut(cluster) {
        for m in v
            .members
            .iter_mut()
            .filter(|m| m.node.as_deref() == Some(node))
        {
            m.healthy = Tri::False;
        }
    }
}

/// Adds a running gateway.
pub fn add_gateway(w: &mut World, id: &str, size: u32) {
    let pool = PoolSpec::control_plane("cp", size);
    add_running_cluster(w, ClusterSpec::new(id).control_plane(pool.clone()));
    w.desired.clusters.retain(|c| c.id != id);
    let gateway: PcgSpec = serde_json::from_value(serde_json::json!({
        "id": id, "requested_ms": 1, "pool": pool,
    }))
    .unwrap();
    w.desired.pcgs.push(gateway);
}
