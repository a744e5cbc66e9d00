//! Execution of actions in a simulation.
use crate::fleet::returning::total_disk_gb;
use crate::guard_holds;
use crate::prelude::*;
use crate::{
    Action, ClusterObs, DeployMode, Drain, DrainBy, DrainState, Erase, MachineStatus, Millis, Node,
    Observed, Owner, PendingAction, Power, RecordField, Tri, Verb, ms_of,
};

use super::{Effect, Simulation, cluster_and_node_names};

/// A change to the free addresses of a subnet.
#[derive(Clone, Copy)]
pub(super) enum AddressChange {
    Allocate,
    Release,
}

impl Simulation {
    /// Executes an action in the simulation and schedules its effects. Does nothing if the action's guard does not
    /// hold.
    pub fn execute(&mut self, action: &Action) {
        if guard_holds(&self.world, action).is_err() {
            return;
        }

        let timings = self.world.policy.timings.clone();
        match &action.verb {
            Verb::Allocate { .. } => {
                self.schedule_action(action, self.step_duration_ms(timings.allocate));
            }
            Verb::RemoveEtcdMember { .. } => {
                self.schedule_action(action, self.step_duration_ms(timings.remove));
            }
            Verb::Deploy {
                node,
                system_id,
                revision,
                mode,
            } => self.start_deployment(action, node, system_id, revision, *mode),
            Verb::Drain { node, .. } => {
                self.start_node_drain((cluster_and_node_names(action).0, node));
            }
            Verb::Release { system_id, erase } => self.start_release(action, system_id, *erase),
            Verb::PowerOn { .. } | Verb::PowerCycle { .. } => {
                self.power_on_if_joining(cluster_and_node_names(action));
                let on = |cluster, node| Effect::PoweredOn { cluster, node };
                self.schedule_for_node(
                    self.step_duration_ms(timings.power),
                    cluster_and_node_names(action),
                    on,
                );
            }
            _ => self.apply_finished_action(action),
        }
    }

    /// The engine does not remember the power-on of a node that has not joined, and repeats it while the machine is off.
    fn power_on_if_joining(&mut self, (cluster, node): (&str, &str)) {
        let is_joining = self
            .node_mut(cluster, node)
            .is_some_and(|node| node.joined_ms.is_none());
        if is_joining && let Some(machine) = self.node_machine_mut(cluster, node) {
            machine.power = Power::On;
        }
    }

    fn schedule_action(&mut self, action: &Action, ms: Millis) {
        self.world.observed.pending.push(PendingAction {
            action: action.clone(),
            issued_ms: self.world.now_ms,
        });
        self.schedule_after(ms, Effect::Ends(Box::new(action.clone())));
    }

    fn start_deployment(
        &mut self,
        action: &Action,
        node: &str,
        system_id: &str,
        revision: &str,
        mode: DeployMode,
    ) {
        let cluster = cluster_and_node_names(action).0;
        let now = self.world.now_ms;
        let pool = action.pool().unwrap_or("");
        let spec = self
            .cluster(cluster)
            .and_then(|cluster_spec| cluster_spec.pool(pool));
        let version = spec.and_then(|pool_spec| {
            if pool_spec.revision == revision {
                pool_spec.k8s_version
            } else {
                pool_spec.approved_k8s_version
            }
        });
        let is_alike = |observed_node: &&Node| {
            observed_node.revision.as_deref() == Some(revision)
                && observed_node.pool == pool
                && observed_node.cluster == cluster
        };
        let alike = self.world.observed.nodes.iter().find(is_alike);
        let version = version.or_else(|| alike.and_then(|observed_node| observed_node.k8s_version));

        if let Some(observed_node) = self.node_mut(cluster, node) {
            observed_node.revision = Some(revision.to_owned());
            observed_node.k8s_version = version;
        }
        if let Some(machine) = self.machine_mut(system_id) {
            machine.status = MachineStatus::Deploying;
            machine.status_since_ms = Some(now);
        }

        let timings = &self.world.policy.timings;
        let deployed = self.step_duration_ms(timings.deploy);
        let join = self.step_duration_ms(timings.join);
        self.schedule_after(deployed, Effect::Deployed(system_id.to_owned()));
        self.schedule_join((cluster, node), mode, deployed.saturating_add(join));
    }

    /// Schedules a node's registration, readiness and learner promotion. The node is Ready for the last `settle_s` of
    /// the settle step.
    pub(super) fn schedule_join(&mut self, node: (&str, &str), mode: DeployMode, reports: Millis) {
        let settle = self.step_duration_ms(self.world.policy.timings.settle);
        let ready = settle.saturating_sub(ms_of(self.world.policy.settle_s));
        self.schedule_for_node(reports, node, |cluster, node| Effect::Reports {
            cluster,
            node,
            mode,
        });
        let ready = reports.saturating_add(ready.max(0));
        self.schedule_for_node(ready, node, |cluster, node| Effect::Ready { cluster, node });
        if mode == DeployMode::JoinControlPlane {
            let promoted = |cluster, node| Effect::Promoted { cluster, node };
            self.schedule_for_node(reports.saturating_add(settle), node, promoted);
        }
    }

    fn start_node_drain(&mut self, (cluster, node): (&str, &str)) {
        let started_ms = self.world.now_ms;
        if let Some(observed_node) = self.node_mut(cluster, node) {
            observed_node.cordoned = true;
            observed_node.drain = Drain {
                by: DrainBy::Engine,
                state: DrainState::Running,
                started_ms: Some(started_ms),
                pods_left: 1,
                ..Drain::default()
            };
        }
        self.schedule_drain_end((cluster, node), started_ms);
    }

    /// Schedules the end of a drain that began at `started_ms`.
    pub(super) fn schedule_drain_end(&mut self, node: (&str, &str), started_ms: Millis) {
        let ms = self.step_duration_ms(self.world.policy.timings.drain);
        self.schedule_for_node(ms, node, |cluster, node| Effect::DrainDone {
            cluster,
            node,
            started_ms,
        });
    }

    fn start_release(&mut self, action: &Action, system_id: &str, erase: Erase) {
        let now = self.world.now_ms;
        let (cluster, node) = cluster_and_node_names(action);
        let Some(machine) = self.machine_mut(system_id) else {
            return;
        };

        machine.status = MachineStatus::Releasing;
        machine.status_since_ms = Some(now);
        machine.power = Power::Off;
        let total = total_disk_gb(machine);

        if let Some(observed_node) = self.node_mut(cluster, node) {
            observed_node.ready = Tri::False;
            observed_node.ready_since_ms = Some(now);
        }
        if !self.world.policy.lease_held_while_returning {
            self.adjust_free_ips(cluster, action.pool().unwrap_or(""), AddressChange::Release);
        }

        let timings = &self.world.policy.timings;
        let release = self.step_duration_ms(timings.release);
        let erase = match erase {
            Erase::None => self.world.policy.region_erase,
            requested => requested,
        };
        let wipe = self.step_duration_ms(timings.erase(erase, total));
        if wipe > 0 {
            self.schedule_after(release, Effect::Erasing(system_id.to_owned()));
        }
        let back = Effect::Back(system_id.to_owned());
        self.schedule_after(release.saturating_add(wipe), back);
    }

    /// Returns the control-plane pool, whose subnet provides the endpoint address.
    pub(super) fn endpoint_pool(&self, cluster: &str) -> Option<String> {
        let cp = self.cluster(cluster)?.control_plane.as_ref()?;
        Some(cp.id.clone())
    }

    /// Allocates or releases one address in the pool's subnet.
    pub(super) fn adjust_free_ips(&mut self, cluster: &str, pool: &str, change: AddressChange) {
        if self.world.observed.subnets.is_empty() {
            return;
        }
        let Some(cluster) = self.cluster(cluster) else {
            return;
        };

        let own = cluster
            .pool(pool)
            .and_then(|pool_spec| pool_spec.subnet.as_ref());
        let name = own.or(cluster.network.subnet.as_ref()).cloned();
        let mut subnets = self.world.observed.subnets.iter_mut();
        if let Some(subnet) = subnets.find(|subnet| Some(&subnet.id) == name.as_ref()) {
            subnet.free_ips = match change {
                AddressChange::Allocate => subnet.free_ips.saturating_sub(1),
                AddressChange::Release => subnet.free_ips.saturating_add(1),
            };
        }
    }

    fn apply_allocation(&mut self, action: &Action, node: &str, system_id: &str, zone: &str) {
        let cluster = cluster_and_node_names(action).0;
        let now = self.world.now_ms;
        let pool = action.pool().unwrap_or("");
        // A node name can be reused once nothing refers to it. Events scheduled for the old node must not affect the
        // new node.
        self.effects
            .retain(|_, effect| !effect.affects_node(cluster, node));
        self.broken.remove(&(cluster.to_owned(), node.to_owned()));

        if let Some(machine) = self.machine_mut(system_id) {
            machine.status = MachineStatus::Allocated;
            machine.status_since_ms = Some(now);
            machine.power = Power::On;
            machine.owner = Some(Owner {
                cluster: cluster.to_owned(),
                pool: Some(pool.to_owned()),
                node: Some(node.to_owned()),
            });
        }

        self.adjust_free_ips(cluster, pool, AddressChange::Allocate);
        let mut nodes = self.world.observed.nodes.iter();
        let is_first = !nodes
            .any(|observed_node| observed_node.cluster == cluster && observed_node.pool == pool);
        if is_first && self.endpoint_pool(cluster).as_deref() == Some(pool) {
            self.adjust_free_ips(cluster, pool, AddressChange::Allocate);
        }

        let mut observed_node = Node::new(cluster, pool, node);
        observed_node.system_id = Some(system_id.to_owned());
        observed_node.created_ms = now;
        observed_node.zone = Some(zone.to_owned());
        observed_node.object = false;

        let observed = &mut self.world.observed;
        let at = if self.sorted {
            observed.node_insertion_index(&observed_node.cluster, &observed_node.id)
        } else {
            observed.nodes.len()
        };
        observed.nodes.insert(at, observed_node);
    }

    /// Applies the effect of a finished action to the observed state.
    pub(super) fn apply_finished_action(&mut self, action: &Action) {
        let (cluster, _) = cluster_and_node_names(action);
        match &action.verb {
            Verb::Allocate {
                node,
                system_id,
                zone,
            } => self.apply_allocation(action, node, system_id, zone),
            Verb::Record {
                node: Some(node),
                value,
                ..
            } => self.update_node(cluster, node, |observed_node| {
                observed_node.joined_ms = Some(*value);
            }),
            Verb::Record { field, value, .. } => {
                let obs = self.cluster_record_mut(cluster);
                match field {
                    RecordField::ProvisionedMs => obs.provisioned_ms = Some(*value),
                    RecordField::UpdateStartedMs => obs.update_started_ms = Some(*value),
                    RecordField::RequestedMs => {
                        *obs = ClusterObs {
                            requested_ms: Some(*value),
                            orphans: core::mem::take(&mut obs.orphans),
                            ..ClusterObs::default()
                        };
                    }
                    RecordField::JoinedMs => {}
                }
            }
            Verb::AttachEndpoint { node } | Verb::DetachEndpoint { node } => {
                let attached = matches!(action.verb, Verb::AttachEndpoint { .. });
                self.update_node(cluster, node, |observed_node| {
                    observed_node.endpoint_attached = Some(attached);
                });
            }
            Verb::CancelDrain { node } => self.update_node(cluster, node, |observed_node| {
                observed_node.cordoned = observed_node.facts.cordoned_by_operator;
                observed_node.drain = Drain::default();
            }),
            Verb::MoveEtcdLeader { to, .. } => {
                for member in self.etcd_members_mut(cluster) {
                    member.leader = member.node.as_deref() == Some(to);
                }
            }
            Verb::RemoveEtcdMember { member_id, .. } => {
                let views = &mut self.world.observed.etcd;
                let view = views.entry(cluster.to_owned()).or_default();
                view.members.retain(|member| member.member_id != *member_id);
            }
            Verb::DeleteNodeObject { node } => {
                self.update_node(cluster, node, |observed_node| observed_node.object = false);
                self.remove_node_if_gone(cluster, node);
            }
            Verb::ApplyInPlace {
                node,
                inplace_revision: revision,
            } => self.update_node(cluster, node, |observed_node| {
                observed_node.inplace_revision = Some(revision.clone());
            }),
            Verb::FinishDeleted { orphans, .. } => {
                let held = self.world.observed.etcd.contains_key(cluster);
                if held && let Some(pool) = self.endpoint_pool(cluster) {
                    self.adjust_free_ips(cluster, &pool, AddressChange::Release);
                }
                let obs = self.cluster_record_mut(cluster);
                obs.state = Some("deleted".to_owned());
                obs.orphans.clone_from(orphans);
                self.world
                    .observed
                    .nodes
                    .retain(|observed_node| observed_node.cluster != cluster);
                self.world.observed.etcd.remove(cluster);
            }
            _ => {}
        }
    }

    fn update_node(&mut self, cluster: &str, node: &str, change: impl FnOnce(&mut Node)) {
        if let Some(node) = self.node_mut(cluster, node) {
            change(node);
        }
    }

    /// Removes one node at once. The next step looks for others, because a search after each action would be quadratic.
    fn remove_node_if_gone(&mut self, cluster: &str, node: &str) {
        let observed = &mut self.world.observed;
        if let Some(index) = observed.node_index(cluster, node)
            && is_gone(observed, &observed.nodes[index])
        {
            observed.nodes.remove(index);
        }
        self.released_from.insert(cluster.to_owned());
    }

    pub(super) fn remove_gone_nodes(&mut self, cluster: &str) {
        let mut nodes = core::mem::take(&mut self.world.observed.nodes);
        nodes.retain(|node| node.cluster != cluster || !is_gone(&self.world.observed, node));
        self.world.observed.nodes = nodes;
    }
}

/// Returns whether a node has neither a Node object nor a machine.
fn is_gone(observed: &Observed, node: &Node) -> bool {
    if node.object {
        return false;
    }

    let index = node.system_id.as_deref();
    let index = index.and_then(|id| observed.machine_index(id));
    let owner = index.and_then(|index| observed.machines[index].owner.as_ref());
    !owner
        .is_some_and(|owner| owner.node.as_ref() == Some(&node.id) && owner.cluster == node.cluster)
}
