//! Builds the engine's `World` from the observed state of a cluster and MAAS.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{
    ClusterObs, ClusterSpec, DrainBy, DrainState, Machine, Millis, Node, Owner, PcgObs, Policy,
    PoolRole, PoolSpec, Subnet, Timings, Tri, World, ms_of,
};
use palette_client::Gateway;

use super::dead_nodes::has_stopped;
use super::{ObservedNode, Status};

/// Returns the cluster's current specification, based on `target` so that the engine sees only real differences.
///
/// `workers` are the pools that exist now. `restore_current` overwrites the desired values of a pool with the current
/// ones.
pub(crate) fn derive_current_cluster_spec(
    target: &ClusterSpec,
    workers: Vec<PoolSpec>,
    is_replaced: impl Fn(&str) -> bool,
    restore_current: impl Fn(&mut PoolSpec),
) -> ClusterSpec {
    let mut current = target.clone();
    let exists = |pool: &PoolSpec| workers.iter().any(|now| now.id == pool.id);
    current.workers.retain(exists);
    let removed = workers.into_iter();
    let removed = removed.filter(|now| target.pool(&now.id).is_none());
    current.workers.extend(removed);
    for pool in current.control_plane.iter_mut().chain(&mut current.workers) {
        restore_current(pool);
        if is_replaced(&pool.id) {
            "present".clone_into(&mut pool.revision);
        }
    }
    current
}

#[derive(Default)]
pub(crate) struct EngineInput<'a> {
    /// The cluster's current specification. `None` if the cluster does not exist.
    pub(crate) spec: Option<&'a ClusterSpec>,
    pub(crate) status: Option<&'a Status>,
    /// `None` if MAAS was not queried.
    pub(crate) machines: Option<Vec<Machine>>,
    pub(crate) subnets: Vec<Subnet>,
    pub(crate) gateways: &'a [Gateway],
}

impl EngineInput<'_> {
    pub(crate) fn into_planner_state(self, now_ms: Millis, policy: &Policy) -> World {
        let mut world = World::new(now_ms);
        world.policy = policy.clone();
        world.desired.clusters.extend(self.spec.cloned());

        let observed = &mut world.observed;
        observed.as_of_ms = self.status.map_or(now_ms, |status| status.at_ms);
        if self.machines.is_none() {
            observed.unread.insert("machines".to_owned());
        }
        if let Some(machines) = self.machines {
            observed.machines = machines;
            if let Some(status) = self.status {
                add_unlisted_node_machines(&mut observed.machines, status);
            }
        }

        observed.subnets = self.subnets;
        for gateway in self.gateways {
            let mut status = PcgObs::default();
            // An upgrade only delays a change, so the plan is the one for afterwards.
            let state = if gateway.is_upgrading() {
                "Running"
            } else {
                &gateway.status.state
            };
            status.state = (!state.is_empty()).then(|| state.to_owned());
            status.healthy = gateway.is_running() || gateway.is_upgrading();
            observed.pcgs.insert(gateway.metadata.name.clone(), status);
        }

        if let (Some(spec), Some(status)) = (self.spec, self.status) {
            let cluster = to_planner_cluster(status);
            observed.clusters.insert(spec.id.clone(), cluster);

            let named = status.nodes.iter().filter(|node| !node.name.is_empty());
            let by_machine = named
                .clone()
                .map(|node| (node.system_id.as_ref().unwrap_or(&node.name), node));
            let by_machine: BTreeMap<_, _> = by_machine.collect();
            for machine in &mut observed.machines {
                let node = [&machine.system_id, &machine.hostname]
                    .into_iter()
                    .filter_map(|key| by_machine.get(key))
                    .find(|node| node.runs_on(&machine.system_id, &machine.hostname));
                machine.owner = node.map(|node| Owner {
                    cluster: spec.id.clone(),
                    pool: Some(node.pool.clone()),
                    node: Some(node.name.clone()),
                });
                // Releasing a VM frees capacity for its replacement on the same host.
                if let Some(pool) = node.and_then(|node| spec.pool(&node.pool)) {
                    machine.reservation.clone_from(&pool.reservation);
                }
            }
            observed.nodes = named
                .map(|node| to_planner_node(spec, status, node, &policy.timings))
                .collect();
        }

        world
    }
}

/// Only the document's resource pools are listed, but the engine also needs the machines of nodes that are in another
/// one. These get no resource pool or hardware, so the plan never allocates them again.
fn add_unlisted_node_machines(machines: &mut Vec<Machine>, status: &Status) {
    let listed: BTreeSet<_> = machines.iter().map(|machine| &machine.system_id).collect();
    let unlisted = status
        .unreleased_machines()
        .filter(|machine| !listed.contains(&machine.system_id));
    let unlisted: Vec<_> = unlisted
        .map(|machine| {
            let mut converted = Machine::default();
            converted.system_id = machine.system_id.clone();
            converted.hostname = machine.hostname.clone();
            converted.status = machine.status;
            converted
        })
        .collect();
    machines.extend(unlisted);
}

fn to_planner_cluster(status: &Status) -> ClusterObs {
    let running = status.is("Running");
    let mut conditions = status.conditions.iter();
    let unmet =
        conditions.find(|condition| condition.status == "False" && !condition.message.is_empty());
    let newest_ms = status.nodes.iter().filter_map(|node| node.created_ms).max();
    let mut observed = ClusterObs::default();
    observed.state = status.state.clone();
    observed.message = unmet.map(|condition| condition.message.clone());
    observed.initialized = running || status.nodes.iter().any(|node| node.ready);
    // Palette does not report this time. The engine only needs it to be in the past.
    observed.provisioned_ms = running.then_some(newest_ms.unwrap_or(status.at_ms));
    observed.deletion_started_ms = status.deletion_started_ms;
    observed.abort_started_ms = status.abort_started_ms;
    observed
}

fn to_planner_node(
    spec: &ClusterSpec,
    status: &Status,
    observed: &ObservedNode,
    timings: &Timings,
) -> Node {
    let mut node = Node::new(&spec.id, &observed.pool, &observed.name);
    let pool = spec.pool(&observed.pool);
    // Palette does not report a node's revision. In a stable cluster, it is the revision of the pool.
    node.revision = pool.map(|pool| pool.revision.clone());
    node.k8s_version = pool.and_then(|pool| pool.k8s_version);
    node.inplace_revision = pool.and_then(|pool| pool.inplace_revision.clone());

    let machine = status
        .machines
        .iter()
        .find(|machine| observed.runs_on(&machine.system_id, &machine.hostname));
    node.system_id = machine.map(|machine| machine.system_id.clone());
    node.created_ms = observed.created_ms.unwrap_or(status.at_ms);
    node.zone = observed.zone.clone();
    node.ready = Tri::from(observed.ready);
    node.cordoned = observed.cordoned;

    if observed.ready {
        // Only the time of creation is reported. The pause after a node starts when its deployment has ended.
        let pause_ms = pool.map_or(0, |pool| ms_of(pool.node_repave_interval_s));
        let usual_ms = ms_of(timings.deploy.p50_s.saturating_add(timings.join.p50_s));
        node.joined_ms = Some(match observed.created_ms {
            Some(created_ms) if pause_ms > 0 => (created_ms + usual_ms).min(status.at_ms),
            Some(created_ms) => created_ms,
            // Few nodes are younger than the pause.
            None => status.at_ms - pause_ms,
        });
        node.ready_since_ms = Some(node.created_ms);
    }

    // A health check replaces a dead worker, which is therefore planned like a node that is being created.
    let is_member = pool.is_some_and(|pool| pool.role == PoolRole::ControlPlane);
    if is_member && has_stopped(observed, status, timings) {
        node.joined_ms = Some(node.created_ms);
    }

    if observed.is_deleting() {
        // Without `must_go`, the engine would cancel the drain of a node that the pool needs.
        node.must_go = Some("it is already being removed".to_owned());
        node.cordoned = true;
        node.drain.by = DrainBy::Engine;
        node.drain.state = DrainState::Running;
        node.drain.started_ms = Some(status.at_ms);
    }

    node
}
