//! Infers the state that Palette does not report, so that a planner can simulate a Palette-managed cluster.
use crate::prelude::*;
use crate::{ClusterSpec, EtcdMember, EtcdView, Machine, MachineStatus, Node, Owner, Power, World};

/// Placeholder revision for nodes that predate the current update.
const OLDER_REVISION: &str = "older";

/// Fills in the machines, revisions, join times and etcd members of every Palette-managed cluster.
///
/// Each joined control-plane node becomes a voter, which is healthy if the node is Ready. `before` holds the specs that
/// the nodes were created from.
pub(crate) fn infer_unreported_state(world: &mut World, before: &[ClusterSpec]) {
    let managed = before
        .iter()
        .filter(|cluster| cluster.managed_by.follows_cluster_api());
    for cluster in managed {
        infer_node_details(world, cluster);
        infer_etcd_members(world, cluster);
        let is_joined = |node: &Node| node.cluster == cluster.id && node.joined_ms.is_some();
        let has_nodes = world.observed.nodes.iter().any(is_joined);
        let obs = world
            .observed
            .clusters
            .entry(cluster.id.clone())
            .or_default();
        let runs = obs.is_running_or_updating();
        obs.initialized |= runs || has_nodes;
        if runs {
            obs.provisioned_ms.get_or_insert(cluster.requested_ms);
        }
        if !obs.is_deleted() {
            obs.state = None;
        }
    }
}

fn infer_node_details(world: &mut World, spec: &ClusterSpec) {
    let seen = world.observed.clusters.get(&spec.id);
    let updating = seen.and_then(|observed| observed.update_started_ms);
    let mut pools = BTreeMap::new();
    for pool in spec.pools() {
        pools.entry(&pool.id).or_insert(pool);
    }

    let mut inferred = Vec::new();
    for node in world
        .observed
        .nodes
        .iter_mut()
        .filter(|node| node.cluster == spec.id)
    {
        let Some(pool) = pools.get(&node.pool) else {
            continue;
        };

        if node.ready.is_true() && node.joined_ms.is_none() {
            node.joined_ms = Some(node.ready_since_ms.unwrap_or(node.created_ms));
        }
        if node.revision.is_none() {
            let is_older = updating.is_some_and(|started_ms| node.created_ms < started_ms);
            let revision = if is_older {
                OLDER_REVISION
            } else {
                &pool.revision
            };
            node.revision = Some(revision.to_owned());
        }
        node.k8s_version = node.k8s_version.or(pool.k8s_version);

        let owner = Some(Owner {
            cluster: spec.id.clone(),
            pool: Some(node.pool.clone()),
            node: Some(node.id.clone()),
        });
        let mut machines = world.observed.machines.iter_mut();
        let known = machines.find(|machine| node.system_id.as_ref() == Some(&machine.system_id));
        if let Some(machine) = known {
            machine.owner = owner;
            if node.joined_ms.is_some() {
                machine.status = MachineStatus::Deployed;
                machine.power = Power::On;
            }
        } else {
            let system_id = format!("{}-{}", spec.id, node.id);
            node.system_id = Some(system_id.clone());
            let status = match node.joined_ms {
                Some(_) => MachineStatus::Deployed,
                None => MachineStatus::Deploying,
            };
            inferred.push(Machine {
                system_id,
                status,
                power: Power::On,
                owner,
                ..Machine::minimal_match(pool, node.zone.as_deref())
            });
        }
    }

    world.observed.machines.extend(inferred);
}

fn infer_etcd_members(world: &mut World, spec: &ClusterSpec) {
    let Some(cp) = &spec.control_plane else {
        return;
    };
    if world.observed.etcd.contains_key(&spec.id) {
        return;
    }

    let is_member =
        |node: &&Node| node.cluster == spec.id && node.pool == cp.id && node.joined_ms.is_some();
    let nodes = world.observed.nodes.iter().filter(is_member);
    let members = nodes.map(|node| EtcdMember {
        member_id: node.id.clone(),
        name: node.id.clone(),
        node: Some(node.id.clone()),
        healthy: node.ready.is_true().into(),
        ..EtcdMember::default()
    });
    let mut members: Vec<EtcdMember> = members.collect();
    members.stable_sort_by(|left, right| left.member_id.cmp(&right.member_id));

    if let Some(leader) = members
        .iter_mut()
        .rev()
        .find(|member| member.healthy.is_true())
    {
        leader.leader = true;
    }

    if !members.is_empty() {
        let view = EtcdView {
            as_of_ms: world.now_ms,
            reachable: true,
            members,
        };
        world.observed.etcd.insert(spec.id.clone(), view);
    }
}
