//! A simulated fleet of clusters and gateways that share machines and addresses, with requests and faults. After each
//! step, the invariants are checked against both the observed and the actual state.
use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{
    Action, ClusterSpec, Decision, DrainState, Machine, MachineStatus, Maintenance, Node, Observed,
    Pace, PendingAction, Power, Repave, Simulation, State, Verb, World, decide,
};

use super::event::{Event, owned_machine_status};
use super::shape::FleetShape;
use crate::common::{invariants, is_exhaustive_run};

/// Prints the engine's decision if a check panics.
struct PrintOnPanic<'a>(&'a World, &'a Decision);

impl Drop for PrintOnPanic<'_> {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            return;
        }
        for e in &self.1.explain {
            eprintln!("{} {:?} {}: {}", e.subject, e.verdict, e.rule, e.message);
        }
        let actions: Vec<_> = self.1.actions.iter().map(|a| &a.id).collect();
        eprintln!("actions {actions:?}, wake-up {:?}", self.1.next_wakeup_ms);
        if is_exhaustive_run() {
            eprintln!("{}", lifecycle_core::canonical_json(self.0).unwrap());
        }
    }
}

/// The simulated fleet, and the history that the checks need.
pub struct Fleet {
    pub sim: Simulation,
    /// A stale observation, and the number of decisions that will still use it.
    pub(crate) stale: Option<(Box<Observed>, u8)>,
    pub(crate) begun: Vec<PendingAction>,
    /// How far the caller's clock is behind.
    pub(crate) behind_ms: i64,
    /// The last state of each cluster and gateway.
    pub(crate) states: BTreeMap<String, State>,
    /// Clusters whose etcd had a fault while a member was being removed.
    pub(crate) disturbed: BTreeSet<String>,
    pub(crate) next_id: u32,
    /// Number of cancelled drains for each node.
    pub cancelled_drains: BTreeMap<String, u32>,
}

impl Fleet {
    pub fn new(shape: &FleetShape) -> Self {
        Self {
            sim: Simulation::new(shape.build_world(), Pace::P50),
            stale: None,
            begun: Vec::new(),
            behind_ms: 0,
            states: BTreeMap::new(),
            disturbed: BTreeSet::new(),
            next_id: 0,
            cancelled_drains: BTreeMap::new(),
        }
    }

    /// Returns the number of running or desired nodes.
    pub fn node_count(&self) -> usize {
        let d = &self.sim.world.desired;
        let pools = d
            .clusters
            .iter()
            .flat_map(ClusterSpec::pools)
            .chain(d.pcgs.iter().map(|g| &g.pool));
        let wanted: usize = pools.map(|p| p.size as usize).sum();
        wanted.max(self.sim.world.observed.nodes.len())
    }

    /// Returns the world with the caller's clock.
    pub(crate) fn world_with_caller_clock(&self) -> World {
        let mut w = self.sim.world.clone();
        w.now_ms -= self.behind_ms;
        w
    }

    /// Executes one decision, or advances time if it has no actions. Returns `false` if nothing more can happen.
    pub fn step(&mut self) -> bool {
        let decision = match &self.stale {
            None => {
                let w = self.world_with_caller_clock();
                let d = decide(&w);
                let tell = PrintOnPanic(&w, &d);
                invariants::check_invariants(&w, &d);
                drop(tell);
                d
            }
            Some((seen, _)) => {
                let mut w = self.world_with_caller_clock();
                w.observed = (**seen).clone();
                for p in &self.begun {
                    w.observed.pending.retain(|q| q.action.id != p.action.id);
                    w.observed.pending.push(p.clone());
                }
                decide(&w)
            }
        };
        self.check_decision(&decision);
        let (wakeup, idle) = (decision.next_wakeup_ms, decision.actions.is_empty());
        self.sim.world.memory = decision.memory;
        for a in &decision.actions {
            if matches!(a.verb, Verb::CancelDrain { .. }) {
                *self.cancelled_drains.entry(a.id.clone()).or_default() += 1;
            }
            let before = self.clusters_with_quorum();
            self.sim.execute(a);
            self.check_quorums(&before, &a.id);
            if self.stale.is_some() {
                let issued_ms = self.sim.world.now_ms;
                self.begun.push(PendingAction::new(a.clone(), issued_ms));
            }
        }
        if let Some((_, left)) = &mut self.stale {
            *left -= 1;
            if *left == 0 {
                self.stale = None;
                self.begun.clear();
            }
        }
        if idle {
            let wakeup = wakeup.map(|t| t + self.behind_ms);
            let Some(at) = [self.sim.next_effect_ms(), wakeup]
                .into_iter()
                .flatten()
                .min()
            else {
                return self.stale.is_some();
            };
            self.advance(at);
        }
        true
    }

    pub(crate) fn advance(&mut self, at: i64) {
        let before = self.clusters_with_quorum();
        self.sim.advance(at);
        self.check_quorums(&before, "time");
        let pending = &self.sim.world.observed.pending;
        self.disturbed.retain(|c| {
            pending.iter().any(|p| {
                p.action.cluster() == Some(c)
                    && matches!(p.action.verb, Verb::RemoveEtcdMember { .. })
            })
        });
    }

    /// Returns the clusters whose etcd has a quorum.
    pub(crate) fn clusters_with_quorum(&self) -> BTreeSet<String> {
        let has = |members: &[lifecycle_core::EtcdMember]| {
            let voters = members.iter().filter(|m| !m.learner);
            voters.clone().filter(|m| m.healthy.is_true()).count() * 2 > voters.count()
        };
        let views = self.sim.world.observed.etcd.iter();
        views
            .filter(|(_, v)| has(&v.members))
            .map(|(c, _)| c.clone())
            .collect()
    }

    /// I-Q2: only a fault can cause quorum loss, never the engine.
    pub(crate) fn check_quorums(&self, before: &BTreeSet<String>, what: &str) {
        let after = self.clusters_with_quorum();
        for c in before.difference(&after) {
            let ends = self
                .states
                .get(c)
                .is_some_and(|s| s.is_terminating() || *s == State::Deleted);
            assert!(
                ends || self.disturbed.contains(c),
                "I-Q2 {c} has lost its majority by {what}"
            );
        }
    }

    fn check_decision(&mut self, d: &Decision) {
        let w = &self.sim.world;
        for (id, s) in d.status.clusters.iter().chain(&d.status.pcgs) {
            let old = self.states.insert(id.clone(), s.state);
            let back = match old {
                Some(State::Deleted) => s.state != State::Deleted,
                Some(o) if o.is_terminating() => {
                    !s.state.is_terminating() && s.state != State::Deleted
                }
                _ => false,
            };
            assert!(!back, "I-L1 {id} came back from {old:?} to {:?}", s.state);
        }
        for g in &w.desired.pcgs {
            let gone = self.states.get(&g.id) == Some(&State::Deleted);
            let busy = matches!(
                self.states.get(&g.id),
                Some(State::Installing | State::Upgrading | State::Resizing | State::Deleting)
            );
            for c in w
                .desired
                .clusters
                .iter()
                .filter(|c| c.pcg_id.as_ref() == Some(&g.id))
            {
                let state = self.states.get(&c.id);
                assert!(
                    !gone || state == Some(&State::Deleted),
                    "I-L5 {} is deleted, {} is not",
                    g.id,
                    c.id
                );
                let starts = |a: &Action| {
                    a.cluster() == Some(&c.id) && matches!(a.verb, Verb::Allocate { .. })
                };
                let pending = state == Some(&State::Pending);
                assert!(
                    !busy || !pending || !d.actions.iter().any(starts),
                    "I-L6 {} starts behind {}",
                    c.id,
                    g.id
                );
            }
        }
        // Check version skew (I-L7) for the nodes that this decision deploys.
        for a in &d.actions {
            let Verb::Deploy { revision, mode, .. } = &a.verb else {
                continue;
            };
            let Some(c) = w
                .desired
                .clusters
                .iter()
                .find(|c| Some(c.id.as_str()) == a.cluster())
            else {
                continue;
            };
            let (Some(cp), Some(p)) = (&c.control_plane, a.pool().and_then(|p| c.pool(p))) else {
                continue;
            };
            if *mode != lifecycle_core::DeployMode::JoinWorker
                || *revision != p.revision
                || c.repave != Repave::Approved
            {
                continue;
            }
            let lowest = w
                .observed
                .nodes
                .iter()
                .filter(|n| n.cluster == c.id && n.pool == cp.id && n.joined_ms.is_some())
                .filter(|n| is_etcd_member(w, n))
                .filter_map(|n| n.k8s_version)
                .min();
            assert!(
                lowest.is_none() || p.k8s_version <= lowest,
                "I-L7 {} under {lowest:?}",
                a.id
            );
        }
        self.check_pools(d);
    }

    /// Checks `max_parallel`, the policy's deployment limit, and that suspended pools have no voluntary disruption.
    fn check_pools(&self, d: &Decision) {
        let w = &self.sim.world;
        let mut creates = 0;
        for c in w
            .desired
            .clusters
            .iter()
            .filter(|c| !self.states.get(&c.id).is_some_and(|s| s.is_terminating()))
        {
            for p in c.pools() {
                let own = |a: &&Action| a.cluster() == Some(&c.id) && a.pool() == Some(&p.id);
                creates += d
                    .actions
                    .iter()
                    .filter(own)
                    .filter(|a| matches!(a.verb, Verb::Allocate { .. }))
                    .count();
                let drained: Vec<&str> = d
                    .actions
                    .iter()
                    .filter(own)
                    .filter(|a| matches!(a.verb, Verb::Drain { .. }))
                    .filter_map(Action::node)
                    .collect();
                if drained.is_empty() || self.stale.is_some() {
                    continue;
                }
                let nodes: Vec<_> = w
                    .observed
                    .nodes
                    .iter()
                    .filter(|n| n.cluster == c.id && n.pool == p.id)
                    .collect();
                let is_maintenance_requested = |n: &Node| {
                    let own = |m: &&Machine| Some(&m.system_id) == n.system_id.as_ref();
                    let machine = w.observed.machines.iter().find(own);
                    machine.is_some_and(|m| w.desired.maintenance.iter().any(|set| set.has(m)))
                };
                // A maintenance has begun once its node is drained or down.
                let is_emptied = |n: &Node| {
                    (n.drain.state == DrainState::Done || !n.ready.is_true())
                        && is_maintenance_requested(n)
                };
                let deployed = |n: &Node| {
                    w.observed.machines.iter().any(|m| {
                        Some(&m.system_id) == n.system_id.as_ref()
                            && !is_emptied(n)
                            && m.status == MachineStatus::Deployed
                            && m.owner.as_ref().is_some_and(|o| o.cluster == c.id)
                    })
                };
                let member = |n: &Node| {
                    p.role != lifecycle_core::PoolRole::ControlPlane || is_etcd_member(w, n)
                };
                let under_way = nodes
                    .iter()
                    .filter(|n| {
                        let by_engine = n.drain.by == lifecycle_core::DrainBy::Engine
                            && n.maintenance != Maintenance::Cordoned;
                        by_engine && deployed(n) && member(n)
                    })
                    .filter(|n| {
                        !d.actions.iter().any(|a| {
                            a.node() == Some(&n.id)
                                && a.cluster() == Some(&c.id)
                                && matches!(a.verb, Verb::CancelDrain { .. })
                        })
                    })
                    .count();
                assert!(
                    under_way + drained.len() <= p.max_parallel as usize,
                    "3.5.4 {under_way} drains in {}/{}, and {drained:?} more",
                    c.id,
                    p.id
                );
                let key = format!("{}/{}", c.id, p.id);
                let frozen = d
                    .memory
                    .pools
                    .get(&key)
                    .and_then(|m| m.rollout.as_ref())
                    .is_some_and(|r| r.frozen_ms.is_some());
                let live = d.status.clusters[&c.id].pools[&p.id].live;
                let healthy = |id: &&str| {
                    nodes.iter().any(|n| {
                        n.id == **id
                            && !is_maintenance_requested(n)
                            && n.ready.is_true()
                            && n.maintenance == Maintenance::None
                            && !n.cordoned
                    })
                };
                assert!(
                    !frozen || live > p.size || !drained.iter().any(healthy),
                    "I-A4 {key} is frozen, yet {drained:?} is drained"
                );
            }
        }
        if creates > 0 && self.stale.is_none() {
            let most = w.policy.max_concurrent_deploys as usize;
            assert!(
                creates <= most,
                "3.5.5 {creates} deployments at once, at most {most}"
            );
        }
    }

    /// Returns whether every cluster and gateway has converged.
    pub fn has_converged(&self) -> bool {
        self.states
            .values()
            .all(|s| matches!(s, State::Running | State::Deleted))
    }

    /// Describes the unconverged clusters and their explanations.
    pub fn describe_unconverged(&self) -> String {
        let d = decide(&self.sim.world);
        let open = |id: &str| !matches!(self.states.get(id), Some(State::Running | State::Deleted));
        let says = d
            .explain
            .iter()
            .filter(|e| e.subject.split('/').next().is_some_and(open));
        let lines: Vec<String> = says
            .map(|e| format!("{} {} {:?}: {}", e.subject, e.rule, e.verdict, e.message))
            .collect();
        format!(
            "{:?}\n{}\nactions {:?}",
            self.states,
            lines.join("\n"),
            d.actions.iter().map(|a| &a.id).collect::<Vec<_>>()
        )
    }

    /// Stops the faults, applies operator fixes and adds capacity. One broken worker remains in each pool.
    pub fn stop_faults(&mut self) {
        self.stale = None;
        self.begun.clear();
        self.behind_ms = 0;
        self.apply_event(Event::Sees);
        self.apply_event(Event::Unlocks);
        let now = self.sim.world.now_ms;
        let mut kept: BTreeSet<String> = BTreeSet::new();
        for n in self.sim.world.observed.nodes.clone() {
            let worker = n.pool.starts_with('w');
            let bad = n.joined_ms.is_some() && !n.ready.is_true();
            let down = owned_machine_status(&self.sim.world, &n) == Some(MachineStatus::Deployed);
            if bad && down && !(worker && kept.insert(n.cluster.clone())) {
                self.change_node_machine(&n.cluster, &n.id, |m| m.power = Power::On);
                self.sim.heal_node(&n.cluster, &n.id);
            }
        }
        let mut pools = Vec::new();
        for c in &mut self.sim.world.desired.clusters {
            // Date the resume after the next decision, which may still suspend a rollout for failures that it has not
            // seen yet.
            (c.paused, c.repave, c.resumed_ms) = (false, Repave::Approved, Some(now + 1));
            pools.extend(c.pools().map(|p| p.size));
        }
        let room: u32 = pools.iter().sum::<u32>() + 10;
        for k in 0..3 * room {
            self.apply_event(Event::Spare(u16::try_from(k % 3).unwrap()));
        }
        for s in &mut self.sim.world.observed.subnets {
            s.free_ips += 3 * room;
        }
    }
}

fn is_etcd_member(w: &World, n: &Node) -> bool {
    let members = |c: &str| w.observed.etcd.get(c).map(|v| &v.members);
    members(&n.cluster).is_some_and(|list| list.iter().any(|m| m.node.as_ref() == Some(&n.id)))
}
