//! Infers the state that Palette does not report, so that a planner can simulate a Palette-managed cluster.
use crate::prelude::*;
use crate::{ClusterSpec, EtcdMember, EtcdView, Machine, MachineStatus, Node, Owner, Power, World};

/// Placeholder revision for nodes that predate the current update.
const OLDER_REVISION: &str = "older";

/// Fills in the machines, revisions, join times and etcd members of every Palette-managed cluster.
///
/// Each joined control-plane node becomes a voter, which is healthy if the node is Ready. `before` holds the specs that
/// the nodes were created from.
pub(crate) fn infer_unreported_state(w: &mut World, before: &[ClusterSpec]) {
    let managed = before.iter().filter(|c| c.managed_by.follows_cluster_api());
    for c in managed {
        infer_node_details(w, c);
        infer_etcd_members(w, c);
        let is_joined = |n: &Node| n.cluster == c.id && n.joined_ms.is_some();
        let has_nodes = w.observed.nodes.iter().any(is_joined);
        let obs = w.observed.clusters.entry(c.id.clone()).or_default();
        let runs = obs.is_running_or_updating();
        obs.initialized |= runs || has_nodes;
        if runs {
            obs.provisioned_ms.get_or_insert(c.requested_ms);
        }
        if !obs.is_deleted() {
            obs.state = None;
        }
    }
}

fn infer_node_details(w: &mut World, c: &ClusterSpec) {
    let seen = w.observed.clusters.get(&c.id);
    let updating = seen.and_then(|o| o.update_started_ms);
    let mut made = Vec::new();
    for n in w.observed.nodes.iter_mut().filter(|n| n.cluster == c.id) {
        let Some(pool) = c.pool(&n.pool) else {
            continue;
        };

        if n.ready.is_true() && n.joined_ms.is_none() {
            n.joined_ms = Some(n.ready_since_ms.unwrap_or(n.created_ms));
        }
        if n.revision.is_none() {
            let is_older = updating.is_some_and(|t| n.created_ms < t);
            let revision = if is_older {
                OLDER_REVISION
            } else {
                &pool.revision
            };
            n.revision = Some(revision.to_owned());
        }
        n.k8s_version = n.k8s_version.or(pool.k8s_version);

        let owner = Some(Owner {
            cluster: c.id.clone(),
            pool: Some(n.pool.clone()),
            node: Some(n.id.clone()),
        });
        let mut machines = w.observed.machines.iter_mut();
        let known = machines.find(|m| n.system_id.as_ref() == Some(&m.system_id));
        if let Some(m) = known {
            m.owner = owner;
            if n.joined_ms.is_some() {
                m.status = MachineStatus::Deployed;
                m.power = Power::On;
            }
        } else {
            let system_id = format!("{}-{}", c.id, n.id);
            n.system_id = Some(system_id.clone());
            let status = match n.joined_ms {
                Some(_) => MachineStatus::Deployed,
                None => MachineStatus::Deploying,
            };
            made.push(Machine {
                system_id,
                status,
                power: Power::On,
                owner,
                ..Machine::minimal_match(pool, n.zone.as_deref())
            });
        }
    }

    w.observed.machines.extend(made);
}

fn infer_etcd_members(w: &mut World, c: &ClusterSpec) {
    let Some(cp) = &c.control_plane else { return };
    if w.observed.etcd.contains_key(&c.id) {
        return;
    }

    let is_member = |n: &&Node| n.cluster == c.id && n.pool == cp.id && n.joined_ms.is_some();
    let nodes = w.observed.nodes.iter().filter(is_member);
    let members = nodes.map(|n| EtcdMember {
        member_id: n.id.clone(),
        name: n.id.clone(),
        node: Some(n.id.clone()),
        healthy: n.ready.is_true().into(),
        ..EtcdMember::default()
    });
    let mut members: Vec<EtcdMember> = members.collect();
    members.stable_sort_by(|a, b| a.member_id.cmp(&b.member_id));

    if let Some(leader) = members.iter_mut().rev().find(|m| m.healthy.is_true()) {
        leader.leader = true;
    }

    if !members.is_empty() {
        let view = EtcdView {
            as_of_ms: w.now_ms,
            reachable: true,
            members,
        };
        w.observed.etcd.insert(c.id.clone(), view);
    }
}
