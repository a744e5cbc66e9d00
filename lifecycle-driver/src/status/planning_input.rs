//! Builds the engine's `World` from the observed state of a cluster and MAAS.

use std::collections::BTreeMap;

use lifecycle_core::{
    ClusterObs, ClusterSpec, Desired, Machine, Millis, Node, Owner, PcgObs, Policy, PoolSpec,
    Subnet, Tri, World,
};
use palette_client::Gateway;

use super::Look;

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
    pub(crate) look: Option<&'a Look>,
    /// `None` if MAAS was not queried.
    pub(crate) machines: Option<Vec<Machine>>,
    pub(crate) subnets: Vec<Subnet>,
    pub(crate) gateways: &'a [Gateway],
}

impl EngineInput<'_> {
    pub(crate) fn into_planner_state(self, now_ms: Millis, policy: &Policy) -> World {
        let mut world = World::new(now_ms);
        world.policy = policy.clone();
        world.observed.as_of_ms = self.look.map_or(now_ms, |look| look.at_ms);
        if self.machines.is_none() {
            world.observed.unread.insert("machines".to_owned());
        }
        world.observed.machines = self.machines.unwrap_or_default();
        world.observed.subnets = self.subnets;
        for gateway in self.gateways {
            let observed = PcgObs {
                state: Some(gateway.status.state.clone()).filter(|state| !state.is_empty()),
                healthy: gateway.is_running(),
                size: 0,
                version: None,
            };
            world
                .observed
                .pcgs
                .insert(gateway.metadata.name.clone(), observed);
        }
        if let Some(spec) = self.spec {
            world.desired = Desired {
                clusters: vec![spec.clone()],
                ..Desired::default()
            };
        }
        if let (Some(spec), Some(look)) = (self.spec, self.look) {
            world
                .observed
                .clusters
                .insert(spec.id.clone(), to_planner_cluster(look));
            let owners = owners_by_hostname(&spec.id, look);
            for machine in &mut world.observed.machines {
                machine.owner = owners.get(&machine.hostname).cloned();
                // Releasing a VM frees capacity for its replacement on the same host.
                let pool = machine.owner.as_ref().and_then(|owner| owner.pool.as_ref());
                if let Some(pool) = pool.and_then(|pool| spec.pool(pool)) {
                    machine.reservation.clone_from(&pool.reservation);
                }
            }
            world.observed.nodes = to_planner_nodes(spec, look);
        }
        world
    }
}

pub(crate) fn owners_by_hostname(cluster: &str, look: &Look) -> BTreeMap<String, Owner> {
    look.nodes
        .iter()
        .filter(|node| !node.name.is_empty())
        .map(|node| {
            let owner = Owner {
                cluster: cluster.to_owned(),
                pool: Some(node.pool.clone()),
                node: Some(node.name.clone()),
            };
            (node.name.clone(), owner)
        })
        .collect()
}

fn to_planner_cluster(look: &Look) -> ClusterObs {
    let running = look.is("Running");
    ClusterObs {
        state: look.state.clone(),
        message: look
            .conditions
            .iter()
            .find(|c| c.status == "False" && !c.message.is_empty())
            .map(|c| c.message.clone()),
        initialized: running || look.nodes.iter().any(|node| node.ready),
        // Palette does not report this time. The engine only needs it to be in the past.
        provisioned_ms: running.then_some(
            look.nodes
                .iter()
                .filter_map(|node| node.created_ms)
                .max()
                .unwrap_or(look.at_ms),
        ),
        deletion_started_ms: look.deletion_started_ms,
        abort_started_ms: look.abort_started_ms,
        ..ClusterObs::default()
    }
}

fn to_planner_nodes(spec: &ClusterSpec, look: &Look) -> Vec<Node> {
    look.nodes
        .iter()
        .filter(|node| !node.name.is_empty())
        .map(|observed| {
            let mut node = Node::new(&spec.id, &observed.pool, &observed.name);
            let pool = spec.pool(&observed.pool);
            // Palette does not report a node's revision. In a stable cluster, it is the revision of the pool.
            node.revision = pool.map(|pool| pool.revision.clone());
            node.k8s_version = pool.and_then(|pool| pool.k8s_version);
            node.inplace_revision = pool.and_then(|pool| pool.inplace_revision.clone());
            node.system_id = look
                .machines
                .iter()
                .find(|machine| machine.hostname == observed.name)
                .map(|machine| machine.system_id.clone());
            node.created_ms = observed.created_ms.unwrap_or(look.at_ms);
            node.zone = observed.zone.clone();
            node.ready = Tri::from(observed.ready);
            node.cordoned = observed.cordoned;
            if observed.ready {
                node.joined_ms = Some(node.created_ms);
                node.ready_since_ms = Some(node.created_ms);
            }
            node
        })
        .collect()
}
