//! Assigns a cluster's nodes to its control plane and its MachineDeployments.
use crate::prelude::*;
use crate::{ClusterSpec, Node, PoolSpec, World};

pub(super) struct Deployment<'w> {
    pub(super) spec: PoolSpec,
    pub(super) nodes: Vec<&'w Node>,
    /// Whether the cluster no longer has this pool or zone. Its size is 0.
    pub(super) is_removed: bool,
}

/// `before` is the spec from which the nodes were created.
pub(super) fn group_into_deployments<'w>(
    world: &'w World,
    cluster: &ClusterSpec,
    before: Option<&ClusterSpec>,
) -> Vec<Deployment<'w>> {
    let is_zoned = |pool: &PoolSpec| pool.has_deployment_per_zone(cluster.managed_by);
    let specs = cluster
        .pools()
        .flat_map(|pool| pool.split_into_deployments(cluster.managed_by));
    let mut deployments: Vec<_> = specs
        .map(|spec| Deployment {
            spec,
            nodes: Vec::new(),
            is_removed: false,
        })
        .collect();

    for node in world
        .observed
        .nodes
        .iter()
        .filter(|node| node.cluster == cluster.id)
    {
        let machine = node
            .system_id
            .as_ref()
            .and_then(|id| world.observed.machine_index(id));
        let zone = node
            .zone
            .as_ref()
            .or(machine.map(|index| &world.observed.machines[index].zone));

        let was_zoned = before
            .and_then(|earlier| earlier.pool(&node.pool))
            .map(is_zoned);
        let owns_node = |deployment: &Deployment<'_>| match (is_zoned(&deployment.spec), zone) {
            _ if deployment.is_removed => true,
            (is_zoned, _) if was_zoned == Some(!is_zoned) => false,
            (false, _) => true,
            (true, Some(zone)) => deployment.spec.azs.contains(zone),
            (true, None) => deployment.nodes.len() < to_usize(deployment.spec.size),
        };

        match deployments
            .iter_mut()
            .find(|deployment| deployment.spec.id == node.pool && owns_node(deployment))
        {
            Some(owner) => owner.nodes.push(node),
            None => deployments.push(Deployment {
                spec: PoolSpec::worker(&node.pool, 0),
                nodes: vec![node],
                is_removed: true,
            }),
        }
    }

    deployments
}
