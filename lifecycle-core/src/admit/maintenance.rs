//! Admission of maintenance requests and power-off confirmations.

use super::{AdmissionContext, AdmissionResult, refuse, sanitize_for_display, stale_input_refusal};
use crate::fleet::etcd::{QuorumState, quorum_size};
use crate::fleet::node::count_nodes;
use crate::fleet::{Cluster, NodeView};
use crate::model::{Findings, count_with_noun};
use crate::prelude::*;
use crate::{Code, Finding, MachineSet};

impl AdmissionContext<'_> {
    /// Starts a maintenance, unless etcd would lose quorum or a pool would lose its last available node.
    pub(super) fn begin_maintenance(&self, machines: &MachineSet) -> AdmissionResult {
        let mut admission = self.admit_unchanged()?;
        if self.w.desired.maintenance.contains(machines) {
            return Ok(admission);
        }

        self.check_observation_fresh()?;
        if !self.fleet.index.machines.iter().any(|m| machines.has(m)) {
            let message = format!(
                "no machine matches {}",
                sanitize_for_display(&machines.to_string())
            );
            let hint = "check the system ID, zone or tag in MAAS";
            return refuse(Code::NotFound, message, hint, facts! {});
        }

        let clusters = self.fleet.clusters.iter();
        let stays =
            |c: &&Cluster<'_>| !c.is_palette && self.state(c).is_not_terminating_or_deleted();
        let pools = clusters
            .filter(stays)
            .flat_map(|c| c.pools.iter().map(move |p| (c, p)));
        for (cluster, pool) in pools {
            let id = cluster.id;
            let is_uncertain =
                !cluster.doubts.is_empty() || cluster.etcd.view == QuorumState::Unknown;
            if is_uncertain && cluster.machines.iter().any(|m| machines.has(m)) {
                let message = format!("cannot read all nodes and etcd members of cluster \"{id}\"");
                return Err(stale_input_refusal(message).arg("id", id));
            }

            let is_new = |node: &NodeView<'_>| node.machine.is_some_and(|m| machines.has(m));
            if !pool.nodes.iter().any(is_new) {
                continue;
            }

            // Include nodes that an earlier maintenance request covers.
            let is_leaving = |node: &NodeView<'_>| is_new(node) || node.is_maintenance_requested;
            let voters = count_nodes(&pool.nodes, |node| {
                is_leaving(node) && node.is_healthy_voter()
            });
            let left = cluster.etcd.healthy.saturating_sub(voters);
            if voters > 0 && left < quorum_size(cluster.etcd.voters) {
                let message =
                    format!("the maintenance would make etcd of cluster \"{id}\" lose quorum");
                let hint = "put one control-plane node into maintenance at a time, or repair the unhealthy nodes first";
                let args = facts! {"id": id, "members": voters};
                return refuse(Code::QuorumLost, message, hint, args);
            }

            let available = count_nodes(&pool.nodes, |node| is_leaving(node) && node.avail);
            let left = pool.avail - available;
            let key = pool.key.as_str();
            let nodes = count_with_noun(pool.size, "node", "nodes");
            let message = format!(
                "pool \"{key}\" would have {left} of {nodes} available during the maintenance"
            );
            let hint = "scale the pool up first, or put fewer machines into maintenance at a time";
            if available > 0 && left == 0 {
                return refuse(Code::Capacity, message, hint, facts! {POOL: key});
            }
            if available > 0 && left < pool.floor {
                let warnings = &mut admission.warnings;
                warnings.add(Code::BelowFloor, key, message, hint, facts! {});
            }
        }

        let is_meant = |node: &NodeView<'_>| node.machine.is_some_and(|m| machines.has(m));
        for cluster in self.fleet.clusters.iter().filter(|c| c.is_palette) {
            if cluster.nodes().any(is_meant) {
                let id = cluster.id;
                let message = format!(
                    "the nodes of cluster \"{id}\" will not be drained, because Palette manages the cluster"
                );
                let finding = Finding::new(Code::Unsupported, id, message).into_warning();
                let hint = "turn on maintenance mode for these nodes in Palette";
                admission.warnings.push(finding.hint(hint));
            }
        }

        admission.desired.maintenance.push(machines.clone());
        Ok(admission)
    }

    pub(super) fn end_maintenance(&self, machines: &MachineSet) -> AdmissionResult {
        let mut admission = self.admit_unchanged()?;
        admission.desired.maintenance.retain(|set| set != machines);
        Ok(admission)
    }

    /// Records that a node is powered off. Rejects the request if the node is still Ready.
    pub(super) fn confirm_powered_off(&self, id: &str, node: &str) -> AdmissionResult {
        let cluster = self.require_cluster(id)?;
        let nodes = cluster.nodes();
        let known: BTreeMap<&str, bool> = nodes.map(|n| (n.id, n.ready().is_true())).collect();
        let args = facts! {"id": id, NODE: sanitize_for_display(node)};

        match known.get(node) {
            Some(false) => Ok(self.admit_with_cluster_change(id, |spec| {
                // Forget nodes that no longer exist, because their names can be reused.
                let off = &mut spec.confirmed_off;
                off.retain(|old| known.contains_key(old.as_str()));
                off.insert(node.to_owned());
            })),
            Some(true) => {
                let message =
                    format!("cannot confirm that node {node} is powered off: it is still Ready");
                let hint = "power off the node's machine first";
                refuse(Code::Invalid, message, hint, args)
            }
            None => {
                let message = format!(
                    "cluster \"{id}\" has no node {}",
                    sanitize_for_display(node)
                );
                refuse(Code::NotFound, message, "check the name of the node", args)
            }
        }
    }
}
