//! Applies scheduled events to a simulation.
use crate::prelude::*;
use crate::{
    Action, DeployMode, DrainState, Etcd, EtcdMember, MachineStatus, Node, Power, Tri, Verb,
};

use super::execute::AddressChange;
use super::{Effect, Simulation, is_member_on_node};

impl Simulation {
    pub(super) fn apply_effect(&mut self, effect: Effect) {
        let now = self.world.now_ms;
        match effect {
            Effect::Ends(action) => {
                let pending = &mut self.world.observed.pending;
                pending.retain(|entry| entry.action.id != action.id);
                if !self.etcd_rejects_removal(&action) {
                    self.apply_finished_action(&action);
                }
            }
            Effect::Deployed(system_id) => {
                if let Some(machine) =
                    self.machine_with_status_mut(&system_id, MachineStatus::Deploying)
                {
                    machine.status = MachineStatus::Deployed;
                    machine.status_since_ms = Some(now);
                    machine.power = Power::On;
                }
            }
            Effect::Reports {
                cluster,
                node,
                mode,
            } => self.register_node(&cluster, &node, mode),
            Effect::Ready { cluster, node } | Effect::Promoted { cluster, node }
                if self.broken.contains(&(cluster.clone(), node.clone())) => {}
            Effect::Ready { cluster, node } => {
                let waits = self.waiting.contains(&(cluster.clone(), node.clone()));
                if !waits && let Some(observed_node) = self.running_node(&cluster, &node) {
                    observed_node.ready = Tri::True;
                    observed_node.ready_since_ms = Some(now);
                }
            }
            Effect::Promoted { cluster, node } => {
                // etcd promotes a learner only if it has caught up with the leader and the cluster has quorum.
                if self.running_node(&cluster, &node).is_some() && self.has_etcd_quorum(&cluster) {
                    for machine in self
                        .etcd_members_mut(&cluster)
                        .iter_mut()
                        .filter(is_member_on_node(&node))
                    {
                        machine.learner &= !machine.healthy.is_true();
                    }
                }
            }
            Effect::DrainDone {
                cluster,
                node,
                started_ms,
            } => {
                let node = self.node_mut(&cluster, &node);
                if let Some(observed_node) =
                    node.filter(|observed_node| observed_node.drain.started_ms == Some(started_ms))
                {
                    observed_node.drain.state = DrainState::Done;
                    observed_node.drain.pods_left = 0;
                }
            }
            Effect::Erasing(system_id) => {
                if let Some(machine) =
                    self.machine_with_status_mut(&system_id, MachineStatus::Releasing)
                {
                    machine.status = MachineStatus::DiskErasing;
                }
            }
            Effect::Back(system_id) => {
                let Some(machine) = self
                    .machine_mut(&system_id)
                    .filter(|machine| machine.status.is_returning())
                else {
                    return;
                };

                machine.status = MachineStatus::Ready;
                machine.status_since_ms = Some(now);
                let owner = machine.owner.take();
                if let Some(holder) = owner {
                    if self.world.policy.lease_held_while_returning {
                        self.adjust_free_ips(
                            &holder.cluster,
                            holder.pool.as_deref().unwrap_or(""),
                            AddressChange::Release,
                        );
                    }
                    self.released_from.insert(holder.cluster);
                }
            }
            Effect::PoweredOn { cluster, node } => {
                if let Some(machine) = self.node_machine_mut(&cluster, &node) {
                    machine.power = Power::On;
                }
                if !self.broken.contains(&(cluster.clone(), node.clone())) {
                    self.mark_node_recovered(&cluster, &node);
                }
            }
        }
    }

    /// Returns whether etcd's `--strict-reconfig-check` would reject a member removal, because quorum is or would be
    /// lost. The state may have changed since the action started.
    fn etcd_rejects_removal(&mut self, action: &Action) -> bool {
        let Verb::RemoveEtcdMember { member_id, .. } = &action.verb else {
            return false;
        };
        let members = self.etcd_members_mut(action.cluster().unwrap_or(""));
        let voters = members.iter().filter(|member| !member.learner).count();
        let healthy = members
            .iter()
            .filter(|member| member.is_healthy_voter())
            .count();
        let mut members = members.iter();
        let loses_voter =
            members.any(|member| member.member_id == *member_id && member.is_healthy_voter());
        healthy <= voters / 2 || (loses_voter && healthy - 1 <= (voters - 1) / 2)
    }

    /// Returns the node if its machine is still Deployed.
    pub(super) fn running_node(&mut self, cluster: &str, node: &str) -> Option<&mut Node> {
        if self.node_machine_mut(cluster, node)?.status != MachineStatus::Deployed {
            return None;
        }
        self.node_mut(cluster, node)
    }

    pub(super) fn register_node(&mut self, cluster: &str, node: &str, mode: DeployMode) {
        let joins = mode == DeployMode::JoinControlPlane;
        if joins && self.running_node(cluster, node).is_some() && !self.has_etcd_quorum(cluster) {
            self.waiting.insert((cluster.to_owned(), node.to_owned()));
            return;
        }

        let Some(running_node) = self.running_node(cluster, node) else {
            return;
        };
        running_node.object = true;

        let now = self.world.now_ms;
        let spec = self.cluster(cluster);
        let stacked = spec.is_none_or(|cluster_spec| cluster_spec.etcd == Etcd::Stacked);
        if mode == DeployMode::JoinWorker {
            return;
        }
        if mode == DeployMode::Init {
            self.cluster_record_mut(cluster).initialized = true;
        }

        if stacked {
            let views = &mut self.world.observed.etcd;
            let view = views.entry(cluster.to_owned()).or_default();
            view.reachable = true;
            view.as_of_ms = now;
            view.members.push(EtcdMember {
                member_id: format!("e-{node}"),
                name: node.to_owned(),
                node: Some(node.to_owned()),
                learner: mode == DeployMode::JoinControlPlane,
                healthy: Tri::True,
                leader: mode == DeployMode::Init,
                ..EtcdMember::default()
            });
        }
    }
}
