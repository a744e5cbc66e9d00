//! Fault injection for nodes, deployments and releases, and its effect on etcd.
use crate::fleet::etcd::etcd_failure_tolerance;
use crate::prelude::*;
use crate::{DeployMode, EtcdMember, MachineStatus, Power, Tri};

use super::{Effect, Simulation, is_member_on_node};

impl Simulation {
    /// Makes a node fail until you call [`heal_node`](Self::heal_node). The node becomes NotReady and its etcd member
    /// unhealthy. Its machine stays on, and a power cycle does not help.
    pub fn fail_node(&mut self, cluster: &str, node: &str) {
        self.broken.insert((cluster.to_owned(), node.to_owned()));
        self.mark_node_down(cluster, node);
    }

    /// Powers off a node's machine. The node recovers when the machine is powered on again.
    pub fn power_off_node(&mut self, cluster: &str, node: &str) {
        self.mark_node_down(cluster, node);
        if let Some(machine) = self.node_machine_mut(cluster, node) {
            machine.power = Power::Off;
        }
    }

    fn mark_node_down(&mut self, cluster: &str, node: &str) {
        let now = self.world.now_ms;
        if let Some(observed_node) = self.node_mut(cluster, node) {
            observed_node.ready = Tri::False;
            observed_node.ready_since_ms = Some(now);
        }
        for member in self
            .etcd_members_mut(cluster)
            .iter_mut()
            .filter(is_member_on_node(node))
        {
            member.healthy = Tri::False;
        }
        self.elect_etcd_leader(cluster);
    }

    /// Iterates over the nodes that [`fail_node`](Self::fail_node) broke and that still exist, as `(cluster, node)`
    /// pairs.
    pub fn failed_nodes(&self) -> impl Iterator<Item = (&str, &str)> {
        let is_there = |(cluster, node): &&(String, String)| {
            let mut nodes = self.world.observed.nodes.iter();
            nodes
                .any(|observed_node| observed_node.cluster == *cluster && observed_node.id == *node)
        };
        let failed = self.broken.iter().filter(is_there);
        failed.map(|(cluster, node)| (cluster.as_str(), node.as_str()))
    }

    /// Makes a failed node healthy again.
    pub fn heal_node(&mut self, cluster: &str, node: &str) {
        self.broken.remove(&(cluster.to_owned(), node.to_owned()));
        self.mark_node_recovered(cluster, node);
    }

    /// Makes the deployment of a node's machine fail. Has no effect unless the machine is Deploying.
    pub fn fail_deploy(&mut self, cluster: &str, node: &str) {
        let now = self.world.now_ms;
        let machine = self.node_machine_mut(cluster, node);
        if let Some(machine) = machine.filter(|machine| machine.status == MachineStatus::Deploying)
        {
            machine.status = MachineStatus::FailedDeployment;
            machine.status_since_ms = Some(now);
        }
    }

    /// Makes the release of a machine fail, so that it must be released again. Has no effect unless the machine is
    /// Releasing.
    pub fn fail_release(&mut self, system_id: &str) {
        let now = self.world.now_ms;
        if let Some(machine) = self.machine_with_status_mut(system_id, MachineStatus::Releasing) {
            machine.status = MachineStatus::FailedReleasing;
            machine.status_since_ms = Some(now);
            self.effects
                .retain(|_, effect| !effect.affects_machine(system_id));
        }
    }

    /// Simulates a restart of the caller that loses its list of pending actions.
    ///
    /// Every pending action ends immediately. `carried_out` receives each action's index in that list, and returns
    /// whether the action took effect.
    pub fn lose_journal(&mut self, carried_out: impl Fn(usize) -> bool) {
        let calls = |effect: &Effect| matches!(effect, Effect::Ends(_));
        self.effects.retain(|_, effect| !calls(effect));
        let pending = core::mem::take(&mut self.world.observed.pending);
        for (index, entry) in pending.into_iter().enumerate() {
            if carried_out(index) {
                self.apply_effect(Effect::Ends(Box::new(entry.action)));
            }
        }
    }

    /// Returns whether etcd has quorum. An etcd with no reported members is assumed to have it.
    pub(super) fn has_etcd_quorum(&mut self, cluster: &str) -> bool {
        let members = self.etcd_members_mut(cluster);
        members.is_empty() || etcd_failure_tolerance(members) >= 0
    }

    /// Elects a healthy voter as leader, if etcd has quorum and no healthy leader.
    pub(super) fn elect_etcd_leader(&mut self, cluster: &str) {
        let has_majority = self.has_etcd_quorum(cluster);
        let members = self.etcd_members_mut(cluster);
        if !has_majority
            || members
                .iter()
                .any(|member| member.leader && member.healthy.is_true())
        {
            return;
        }
        let mut all = members.iter();
        let heir = all.rposition(EtcdMember::is_healthy_voter);
        for (index, member) in members.iter_mut().enumerate() {
            member.leader = Some(index) == heir;
        }
    }

    pub(super) fn mark_node_recovered(&mut self, cluster: &str, node: &str) {
        let now = self.world.now_ms;
        if let Some(observed_node) = self.running_node(cluster, node) {
            observed_node.ready = Tri::True;
            observed_node.ready_since_ms = Some(now);
        }

        for member in self
            .etcd_members_mut(cluster)
            .iter_mut()
            .filter(is_member_on_node(node))
        {
            member.healthy = Tri::True;
        }
        self.elect_etcd_leader(cluster);

        if !self.has_etcd_quorum(cluster) {
            return;
        }

        // Waiting nodes resume joining, and learners request promotion again.
        let of_it = |(owner, _): &(String, String)| owner == cluster;
        let waiting = core::mem::take(&mut self.waiting);
        let (go_on, wait): (BTreeSet<_>, BTreeSet<_>) = waiting.into_iter().partition(of_it);
        self.waiting = wait;
        for (cluster, node) in &go_on {
            self.schedule_join((cluster, node), DeployMode::JoinControlPlane, 0);
        }

        let settle = self.step_duration_ms(self.world.policy.timings.settle);
        let learns = |member: &&mut EtcdMember| member.learner && member.healthy.is_true();
        let learners = self.etcd_members_mut(cluster).iter_mut().filter(learns);
        let learners: Vec<String> = learners.filter_map(|member| member.node.clone()).collect();
        for node in &learners {
            let promoted = |cluster, node| Effect::Promoted { cluster, node };
            self.schedule_for_node(settle, (cluster, node), promoted);
        }
    }
}
