//! Fault injection for nodes, deployments and releases, and its effect on etcd.
use crate::fleet::etcd::tolerance;
use crate::prelude::*;
use crate::{DeployMode, EtcdMember, MachineStatus, Power, Tri};

use super::{Effect, Simulation, is_on};

impl Simulation {
    /// Makes a node fail until you call [`heal_node`](Self::heal_node). The node becomes NotReady and its etcd member
    /// unhealthy. Its machine stays on, and a power cycle does not help.
    pub fn fail_node(&mut self, cluster: &str, node: &str) {
        self.broken.insert((cluster.to_owned(), node.to_owned()));
        self.stop(cluster, node);
    }

    /// Powers off a node's machine. The node recovers when the machine is powered on again.
    pub fn power_off_node(&mut self, cluster: &str, node: &str) {
        self.stop(cluster, node);
        if let Some(m) = self.machine_of(cluster, node) {
            m.power = Power::Off;
        }
    }

    fn stop(&mut self, cluster: &str, node: &str) {
        let now = self.world.now_ms;
        if let Some(n) = self.node(cluster, node) {
            n.ready = Tri::False;
            n.ready_since_ms = Some(now);
        }
        for m in self.members(cluster).iter_mut().filter(is_on(node)) {
            m.healthy = Tri::False;
        }
        self.elect(cluster);
    }

    /// Iterates over the nodes that [`fail_node`](Self::fail_node) broke and that still exist, as `(cluster, node)`
    /// pairs.
    pub fn failed_nodes(&self) -> impl Iterator<Item = (&str, &str)> {
        let is_there = |(cluster, node): &&(String, String)| {
            let mut nodes = self.world.observed.nodes.iter();
            nodes.any(|n| n.cluster == *cluster && n.id == *node)
        };
        let failed = self.broken.iter().filter(is_there);
        failed.map(|(cluster, node)| (cluster.as_str(), node.as_str()))
    }

    /// Makes a failed node healthy again.
    pub fn heal_node(&mut self, cluster: &str, node: &str) {
        self.broken.remove(&(cluster.to_owned(), node.to_owned()));
        self.revive(cluster, node);
    }

    /// Makes the deployment of a node's machine fail. Has no effect unless the machine is Deploying.
    pub fn fail_deploy(&mut self, cluster: &str, node: &str) {
        let now = self.world.now_ms;
        let machine = self.machine_of(cluster, node);
        if let Some(m) = machine.filter(|m| m.status == MachineStatus::Deploying) {
            m.status = MachineStatus::FailedDeployment;
            m.status_since_ms = Some(now);
        }
    }

    /// Makes the release of a machine fail, so that it must be released again. Has no effect unless the machine is
    /// Releasing.
    pub fn fail_release(&mut self, system_id: &str) {
        let now = self.world.now_ms;
        if let Some(m) = self.machine_in(system_id, MachineStatus::Releasing) {
            m.status = MachineStatus::FailedReleasing;
            m.status_since_ms = Some(now);
            self.effects.retain(|_, e| !e.is_on(system_id));
        }
    }

    /// Simulates a restart of the caller that loses its list of pending actions.
    ///
    /// Every pending action ends immediately. `carried_out` receives each action's index in that list, and returns
    /// whether the action took effect.
    pub fn lose_journal(&mut self, carried_out: impl Fn(usize) -> bool) {
        let calls = |e: &Effect| matches!(e, Effect::Ends(_));
        self.effects.retain(|_, e| !calls(e));
        let pending = core::mem::take(&mut self.world.observed.pending);
        for (i, p) in pending.into_iter().enumerate() {
            if carried_out(i) {
                self.apply_effect(Effect::Ends(Box::new(p.action)));
            }
        }
    }

    /// Returns whether etcd has quorum. An etcd with no reported members is assumed to have it.
    pub(super) fn has_majority(&mut self, cluster: &str) -> bool {
        let members = self.members(cluster);
        members.is_empty() || tolerance(members) >= 0
    }

    /// Elects a healthy voter as leader, if etcd has quorum and no healthy leader.
    pub(super) fn elect(&mut self, cluster: &str) {
        let has_majority = self.has_majority(cluster);
        let members = self.members(cluster);
        if !has_majority || members.iter().any(|m| m.leader && m.healthy.is_true()) {
            return;
        }
        let mut all = members.iter();
        let heir = all.rposition(EtcdMember::is_healthy_voter);
        for (i, m) in members.iter_mut().enumerate() {
            m.leader = Some(i) == heir;
        }
    }

    pub(super) fn revive(&mut self, cluster: &str, node: &str) {
        let now = self.world.now_ms;
        if let Some(n) = self.running_node(cluster, node) {
            n.ready = Tri::True;
            n.ready_since_ms = Some(now);
        }
        for m in self.members(cluster).iter_mut().filter(is_on(node)) {
            m.healthy = Tri::True;
        }
        self.elect(cluster);
        if !self.has_majority(cluster) {
            return;
        }
        // Waiting nodes resume joining, and learners request promotion again.
        let of_it = |(c, _): &(String, String)| c == cluster;
        let waiting = core::mem::take(&mut self.waiting);
        let (go_on, wait): (BTreeSet<_>, BTreeSet<_>) = waiting.into_iter().partition(of_it);
        self.waiting = wait;
        for (cluster, node) in &go_on {
            self.schedule_join((cluster, node), DeployMode::JoinControlPlane, 0);
        }
        let settle = self.step(self.world.policy.timings.settle);
        let learns = |m: &&mut EtcdMember| m.learner && m.healthy.is_true();
        let learners = self.members(cluster).iter_mut().filter(learns);
        let learners: Vec<String> = learners.filter_map(|m| m.node.clone()).collect();
        for node in &learners {
            let promoted = |cluster, node| Effect::Promoted { cluster, node };
            self.schedule_for_node(settle, (cluster, node), promoted);
        }
    }
}
