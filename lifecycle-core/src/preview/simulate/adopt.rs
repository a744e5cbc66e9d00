//! Continues the operations that are already in progress when a simulation starts.
use crate::fleet::returning::total_disk_gb;
use crate::prelude::*;
use crate::{DeployMode, DrainBy, DrainState, Erase, Machine, MachineStatus, Node};

use super::{Effect, Simulation};

impl Simulation {
    /// Schedules the remaining events of pending actions, deployments, drains and releases.
    pub(super) fn resume_running_operations(&mut self) {
        let timings = self.world.policy.timings.clone();
        for pending in self.world.observed.pending.clone() {
            self.schedule_after(
                self.step_duration_ms(timings.allocate),
                Effect::Ends(Box::new(pending.action)),
            );
        }

        let moves = |machine: &&Machine| {
            machine.status.is_returning() || machine.status == MachineStatus::Deploying
        };
        let machines = self.world.observed.machines.iter().filter(moves).cloned();
        for machine in machines.collect::<Vec<Machine>>() {
            let (step, effect) = match machine.status {
                MachineStatus::Releasing => (timings.release, Effect::Back(machine.system_id)),
                MachineStatus::DiskErasing => {
                    let erase = timings.erase(Erase::Quick, total_disk_gb(&machine));
                    (erase, Effect::Back(machine.system_id))
                }
                MachineStatus::Deploying => (timings.deploy, Effect::Deployed(machine.system_id)),
                _ => continue,
            };
            self.schedule_after(self.step_duration_ms(step), effect);
        }

        for node in self.world.observed.nodes.clone() {
            self.resume_node_operations(&node);
        }
    }

    fn resume_node_operations(&mut self, observed_node: &Node) {
        let cluster = observed_node.cluster.as_str();
        let id = observed_node.id.as_str();
        if observed_node.drain.by == DrainBy::Engine
            && observed_node.drain.state != DrainState::Done
        {
            let started_ms = observed_node.drain.started_ms.unwrap_or(self.world.now_ms);
            if let Some(observed_node) = self.node_mut(cluster, id) {
                observed_node.drain.started_ms = Some(started_ms);
            }
            self.schedule_drain_end((cluster, id), started_ms);
        }

        let machine = observed_node
            .system_id
            .as_deref()
            .and_then(|system_id| self.machine_mut(system_id));
        let status = machine.map(|node_machine| node_machine.status);
        let is_deploying = status == Some(MachineStatus::Deploying);
        let is_there = is_deploying || status == Some(MachineStatus::Deployed);
        if observed_node.joined_ms.is_some() || !is_there {
            return;
        }

        let spec = self.cluster(cluster);
        // A gateway has only a control plane, and machine pools have none.
        let is_cp = spec.is_none_or(|cluster_spec| {
            cluster_spec
                .control_plane
                .as_ref()
                .is_some_and(|pool| pool.id == observed_node.pool)
        });
        let seen = self.world.observed.clusters.get(cluster);
        let mode = match (
            is_cp,
            seen.is_some_and(|cluster_spec| cluster_spec.initialized),
        ) {
            (false, _) => DeployMode::JoinWorker,
            (true, false) => DeployMode::Init,
            (true, true) => DeployMode::JoinControlPlane,
        };

        let mut members = self.etcd_members_mut(cluster).iter();
        let is_member = members.any(|node_machine| node_machine.node.as_deref() == Some(id));
        let timings = &self.world.policy.timings;
        let deploy = self.step_duration_ms(timings.deploy);
        let join = self.step_duration_ms(timings.join);
        let settle = self.step_duration_ms(timings.settle);

        if is_member {
            let ready = |cluster, node| Effect::Ready { cluster, node };
            self.schedule_for_node(0, (cluster, id), ready);
            let promoted = |cluster, node| Effect::Promoted { cluster, node };
            self.schedule_for_node(settle, (cluster, id), promoted);
        } else {
            let left = if is_deploying { deploy } else { 0 };
            self.schedule_join((cluster, id), mode, left.saturating_add(join));
        }
    }
}
