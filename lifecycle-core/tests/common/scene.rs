//! Invariants of one cluster that is not being deleted: etcd, drains, ceilings and versions.
use lifecycle_core::{
    Action, ClusterSpec, ConditionCode, Decision, DeployMode, DrainBy, DrainState, Etcd, Machine,
    MachineStatus, Maintenance, PoolSpec, Power, Strategy, Verb, World,
};

use super::invariants::{is_quarantined, machines_being_allocated, meets_constraints};
use super::terms::{
    EtcdMembers, NodeState, Phase, PoolCounts, QuorumState, approved_target, find_machine,
    is_being_released,
};

/// A cluster that is not being deleted, and the actions decided for it.
pub struct ClusterChecker<'s> {
    w: &'s World,
    d: &'s Decision,
    c: &'s ClusterSpec,
    etcd: EtcdMembers<'s>,
    pools: Vec<PoolCounts<'s>>,
    own: Vec<&'s Action>,
}

impl<'s> ClusterChecker<'s> {
    pub fn new(w: &'s World, d: &'s Decision, c: &'s ClusterSpec, own: Vec<&'s Action>) -> Self {
        let etcd = EtcdMembers::from_world(w, c);
        let pools = c
            .pools()
            .map(|p| PoolCounts::from_world(w, c, p, &etcd))
            .collect();
        Self {
            w,
            d,
            c,
            etcd,
            pools,
            own,
        }
    }

    /// Checks all per-cluster invariants of 3.6.
    pub fn check(&self, is_gateway: bool) {
        self.check_quorum();
        self.check_single_operation();
        self.check_single_init();
        self.check_unavailable_etcd();
        self.check_drain_cancellation();
        for p in &self.pools {
            self.check_drains(p);
            self.check_early_releases(p);
            self.check_removals(p);
            self.check_limits(p);
            self.check_replacement_is_feasible(p);
            self.check_suspension(p);
        }
        if !is_gateway {
            self.check_version_skew();
        }
    }

    fn control_plane_pool(&self) -> Option<&PoolCounts<'s>> {
        self.pools.iter().find(|p| p.is_cp)
    }

    fn actions_in_pool<'p>(&'p self, p: &'p PoolSpec) -> impl Iterator<Item = &'p &'s Action> {
        self.own.iter().filter(|a| a.pool() == Some(&p.id))
    }

    /// Returns whether `x` can be removed safely, depending on the kind of etcd.
    fn is_safe_to_remove(&self, cp: &PoolCounts<'_>, x: &str) -> bool {
        match self.c.etcd {
            Etcd::Stacked => self.etcd.can_remove_safely(self.etcd.member_of_node(x)),
            Etcd::External => cp
                .nodes
                .iter()
                .any(|y| y.id != x && y.phase == Phase::Active),
            Etcd::Opaque => false,
        }
    }

    /// I-Q1, I-Q4, I-Q5, CP-5 and CP-6: checks the actions on etcd voters and learners.
    fn check_quorum(&self) {
        let Some(cp) = self.control_plane_pool() else {
            return;
        };
        let safe = |x: &str| self.is_safe_to_remove(cp, x);
        for a in self.actions_in_pool(cp.spec) {
            match &a.verb {
                Verb::Drain { node, .. } => assert!(safe(node), "I-Q1 {}", a.id),
                Verb::DetachEndpoint { node } => {
                    assert!(safe(node), "I-Q1 {}", a.id);
                    assert!(!self.etcd.has_learner(), "I-Q4 {}", a.id);
                }
                Verb::MoveEtcdLeader { from, to } => {
                    assert!(safe(from), "I-Q1 {}", a.id);
                    assert!(!self.etcd.has_learner(), "I-Q4 {}", a.id);
                    let heir = self.etcd.member_of_node(to);
                    assert!(
                        heir.is_some_and(|m| !m.learner && m.healthy.is_true()),
                        "3.4 no leader can be {to}: {}",
                        a.id
                    );
                }
                Verb::RemoveEtcdMember { member_id, .. } => {
                    let m = self.etcd.all.iter().find(|m| m.member_id == *member_id);
                    let m = m.unwrap();
                    if m.learner {
                        let x = m.node.as_deref().and_then(|n| cp.find_node(n));
                        let failed =
                            x.is_none_or(|x| matches!(x.phase, Phase::Gone | Phase::Discarded));
                        assert!(failed, "CP-5 a learner that may still settle: {}", a.id);
                    } else {
                        assert!(self.etcd.can_remove_safely(Some(m)), "I-Q1 {}", a.id);
                        assert!(!self.etcd.has_learner(), "I-Q4 {}", a.id);
                        let left = self.etcd.all.iter().filter(|k| !k.learner).count() - 1;
                        assert!(left >= 1, "I-Q5 the last member: {}", a.id);
                    }
                }
                Verb::Release { system_id, .. } => self.check_release(a, system_id),
                _ => {}
            }
        }
    }

    /// I-Q5: a control-plane machine is released only if its node is not an etcd member. While etcd is unknown, the
    /// node must be too new to be a member. If the machine has no known node, the guard decides.
    fn check_release(&self, a: &Action, system_id: &str) {
        if self.c.etcd != Etcd::Stacked || self.etcd.view == QuorumState::Uninitialised {
            return;
        }
        let machine = find_machine(self.w, system_id).unwrap();
        let owner = machine.owner.as_ref().and_then(|o| o.node.as_deref());
        let name = owner.or(a.node());
        let x = self.control_plane_pool().and_then(|cp| cp.find_node(name?));
        let unborn = x.is_none_or(|x| {
            !x.is_joined()
                && matches!(
                    machine.status,
                    MachineStatus::Allocated
                        | MachineStatus::Deploying
                        | MachineStatus::FailedDeployment
                )
        });
        let member = name.and_then(|n| self.etcd.member_of_node(n));
        assert!(
            member.is_none() && (self.etcd.is_fresh() || unborn || is_being_released(machine)),
            "I-Q5 released in view {:?}, member {member:?}, phase {:?}: {}",
            self.etcd.view,
            x.map(|x| x.phase),
            a.id
        );
    }

    /// I-Q3: at most one control-plane node operation and one membership change, including those that this decision
    /// starts.
    fn check_single_operation(&self) {
        let Some(cp) = self.control_plane_pool() else {
            return;
        };
        let is_member = |x: &NodeState<'_>| x.member.is_some();
        // CP-8: Leaving, Returning, Unwell and Discarded nodes count only while they are members that are being removed.
        let moving: Vec<&str> = cp
            .nodes
            .iter()
            .filter(|x| {
                x.phase.is_creating()
                    || x.phase.is_draining()
                    || (matches!(x.phase, Phase::Leaving | Phase::Discarded) && is_member(x))
            })
            .map(|x| x.id)
            .collect();
        let mut started = Vec::new();
        let mut changes = 0;
        for a in self.actions_in_pool(cp.spec) {
            match &a.verb {
                Verb::Drain { .. } | Verb::Allocate { .. } => started.push(&a.id),
                Verb::RemoveEtcdMember { .. } => changes += 1,
                _ => {}
            }
        }
        assert!(changes <= 1, "I-Q3 {changes} membership changes");
        // Two concurrent operations are allowed only if the input already contained both.
        assert!(
            started.is_empty() || (started.len() == 1 && moving.is_empty()),
            "I-Q3 {}: {started:?} while {moving:?} in flight",
            self.c.id
        );
    }

    /// I-Q5: the control plane is initialized once, while no other control-plane node is live.
    fn check_single_init(&self) {
        let Some(cp) = self.control_plane_pool() else {
            return;
        };
        for a in &self.own {
            let Verb::Deploy { node, mode, .. } = &a.verb else {
                continue;
            };
            if a.pool() == Some(&cp.spec.id) {
                let join = matches!(self.etcd.view, QuorumState::Good);
                assert!(
                    join || *mode == DeployMode::Init,
                    "3.5.3 joined in view {:?}: {}",
                    self.etcd.view,
                    a.id
                );
            }
            if *mode != DeployMode::Init {
                continue;
            }
            let other = cp.nodes.iter().any(|x| x.id != *node && x.phase.is_live());
            assert!(
                self.etcd.view == QuorumState::Uninitialised && !other,
                "I-Q5 founded twice: {}",
                a.id
            );
        }
    }

    /// CP-3, CP-4: no control-plane node is created, drained or removed while etcd is unreadable or has no quorum.
    fn check_unavailable_etcd(&self) {
        let Some(cp) = self.control_plane_pool() else {
            return;
        };
        if !matches!(self.etcd.view, QuorumState::Unknown | QuorumState::Lost) {
            return;
        }
        for a in self.actions_in_pool(cp.spec) {
            let lost_and_left =
                self.etcd.view == QuorumState::Lost && matches!(a.verb, Verb::Release { .. });
            assert!(
                lost_and_left
                    || !matches!(
                        a.verb,
                        Verb::Allocate { .. }
                            | Verb::Deploy { .. }
                            | Verb::Drain { .. }
                            | Verb::DetachEndpoint { .. }
                            | Verb::RemoveEtcdMember { .. }
                            | Verb::MoveEtcdLeader { .. }
                    ),
                "CP-3 etcd is {:?}: {}",
                self.etcd.view,
                a.id
            );
        }
    }

    /// CP-7: the drain of a Ready voter is cancelled when another member becomes unhealthy.
    fn check_drain_cancellation(&self) {
        let Some(cp) = self.control_plane_pool() else {
            return;
        };
        let age_ms = self.w.now_ms.saturating_sub(self.w.observed.as_of_ms);
        let stale = age_ms > i64::from(self.w.policy.observation_max_age_s) * 1000;
        if self.etcd.view != QuorumState::Good || self.c.etcd != Etcd::Stacked || stale {
            return;
        }
        for x in cp.nodes.iter().filter(|x| x.phase.is_draining()) {
            let counted = x.member.is_some_and(|m| !m.learner && m.healthy.is_true());
            let pending =
                self.w.observed.pending.iter().any(|p| {
                    p.action.cluster() == Some(&self.c.id) && p.action.node() == Some(x.id)
                });
            let may_go = self.is_safe_to_remove(cp, x.id) && self.etcd.are_others_healthy(x.id);
            if !counted || !x.is_ready() || pending || may_go {
                continue;
            }
            let cancelled = self
                .own
                .iter()
                .any(|a| matches!(&a.verb, Verb::CancelDrain { node } if node == x.id));
            assert!(
                cancelled,
                "CP-7 the drain of {}/{} goes on while another member is not well",
                self.c.id, x.id
            );
        }
    }

    /// Returns whether the node has been unhealthy long enough to be replaced. Repair steps can only extend this time.
    fn is_past_grace_period(&self, p: &PoolCounts<'_>, x: &NodeState<'_>) -> bool {
        let stacked = p.is_cp && self.c.etcd == Etcd::Stacked && self.etcd.is_fresh();
        let member_down = stacked && !x.member.is_some_and(|m| m.healthy.is_true());
        if x.is_ready() && !member_down {
            return false;
        }
        let key = format!("{}/{}", self.c.id, x.id);
        let remembered = self
            .w
            .memory
            .nodes
            .get(&key)
            .and_then(|m| m.suspect_since_ms);
        let seen = x
            .node
            .filter(|_| !x.is_ready())
            .and_then(|n| n.ready_since_ms);
        let grace_ms = i64::from(self.w.policy.grace_s) * 1000;
        remembered
            .into_iter()
            .chain(seen)
            .any(|t| self.w.now_ms.saturating_sub(t) >= grace_ms)
    }

    /// I-A1, I-A3: no node is drained twice or while locked. Voluntary drains keep the minimum availability, and need
    /// the other etcd members to be healthy.
    fn check_drains(&self, p: &PoolCounts<'_>) {
        let mut left = p.available;
        for a in self.actions_in_pool(p.spec) {
            let Verb::Drain { node, .. } = &a.verb else {
                continue;
            };
            let x = p.find_node(node).unwrap();
            let n = x.node.unwrap();
            assert!(n.drain.by == DrainBy::None, "I-A3 drained twice: {}", a.id);
            assert!(!x.is_locked(), "I-A3 locked: {}", a.id);
            assert!(
                !x.is_out_of_service(),
                "M-2 in an operator's hands: {}",
                a.id
            );
            assert!(
                x.is_joined() || x.is_ready(),
                "M-6 drained before it could run pods: {}",
                a.id
            );
            if self.is_past_grace_period(p, x) {
                continue;
            }
            // Draining an unavailable node does not reduce availability.
            left -= usize::from(x.is_available());
            let floor = match (x.is_maintenance_requested, p.is_cp) {
                (true, true) => p.floor.min(p.size / 2 + 1),
                (true, false) => p.floor.min(1),
                (false, _) => p.floor,
            };
            assert!(
                left >= floor || !x.is_available(),
                "I-A1 {}: {left} left, floor {floor}",
                a.id
            );
            if p.is_cp && self.c.etcd == Etcd::Stacked {
                assert!(
                    self.etcd.are_others_healthy(node),
                    "I-A1 another member is not well: {}",
                    a.id
                );
            }
            if p.is_cp {
                assert!(
                    p.nodes.iter().all(|y| y.phase != Phase::Unwell),
                    "CP-11 a node is not well: {}",
                    a.id
                );
            }
        }
    }

    /// M-6: a Ready node can run pods before it has joined, so a drain precedes its release.
    fn check_early_releases(&self, p: &PoolCounts<'_>) {
        let releases = self
            .actions_in_pool(p.spec)
            .filter(|a| matches!(a.verb, Verb::Release { .. }));
        for a in releases {
            let early = a
                .node()
                .and_then(|n| p.find_node(n))
                .filter(|x| x.is_ready() && !x.is_joined());
            if let Some(n) = early.and_then(|x| x.node) {
                assert!(
                    n.facts.is_empty || n.drain.by != DrainBy::None,
                    "M-6 released without a drain: {}",
                    a.id
                );
            }
        }
    }

    /// Checks I-A1 at each removal step after the drain.
    fn check_removals(&self, p: &PoolCounts<'_>) {
        for a in self.actions_in_pool(p.spec) {
            let node = match &a.verb {
                Verb::DetachEndpoint { node } | Verb::MoveEtcdLeader { from: node, .. } => {
                    Some(node.as_str())
                }
                Verb::RemoveEtcdMember { .. } | Verb::Release { .. } => a.node(),
                _ => None,
            };
            let Some(x) = node.and_then(|n| p.find_node(n)) else {
                continue;
            };
            if !x.phase.is_draining() {
                continue;
            }
            assert!(
                x.phase == Phase::Drained,
                "3.4 committed while it drains: {}",
                a.id
            );
            // Cancelling the drain would not restore a node that an operator took out of service.
            let by_operator = x
                .node
                .is_some_and(|n| n.maintenance == Maintenance::Cordoned);
            if !x.is_ready() || by_operator || self.is_past_grace_period(p, x) {
                continue;
            }
            // Once a control-plane node is draining, only the state of the etcd members matters.
            assert!(
                p.available >= p.floor || p.is_cp,
                "I-A1 {}: {} available, floor {}",
                a.id,
                p.available,
                p.floor
            );
            if p.is_cp && self.c.etcd == Etcd::Stacked {
                assert!(
                    self.etcd.are_others_healthy(x.id),
                    "I-A1 another member is not well: {}",
                    a.id
                );
            }
        }
    }

    /// I-A2: no creation exceeds the limits on nodes or machines, including machines that are being released.
    fn check_limits(&self, p: &PoolCounts<'_>) {
        let created = self
            .actions_in_pool(p.spec)
            .filter(|a| matches!(a.verb, Verb::Allocate { .. }))
            .count();
        if created == 0 {
            return;
        }
        let surge = if p.outdated > 0 { p.surge } else { 0 };
        let lost = self.count_unremovable_failed_workers(p);
        assert!(
            p.live - lost + created <= p.size + surge,
            "I-A2 {}/{}: {} live, {lost} of them lost, {created} created, size {} + {surge}",
            self.c.id,
            p.spec.id,
            p.live,
            p.size
        );
        let most = p.size + p.surge.max(p.unavailable);
        assert!(
            p.held - lost + created <= most,
            "I-A2 {}/{}: {} held, {created} created, at most {most}",
            self.c.id,
            p.spec.id,
            p.held
        );
    }

    /// W-c: counts failed workers that cannot be removed and so count as missing: during a mass failure, above
    /// `max_unhealthy`, or if their machines are not known to be off.
    fn count_unremovable_failed_workers(&self, p: &PoolCounts<'_>) -> usize {
        let status = self.d.status.clusters.get(&self.c.id);
        let is_stopped = status.is_some_and(|s| {
            s.has(ConditionCode::MassFailure) || s.has(ConditionCode::CannotRemediate)
        });
        let is_known = |x: &NodeState<'_>| {
            x.machine
                .is_none_or(|m| matches!(m.power, Power::On | Power::Off))
        };
        let is_lost = |x: &&NodeState<'_>| {
            x.phase.is_live() && x.is_joined() && !x.is_ready() && (is_stopped || !is_known(x))
        };
        if p.is_cp {
            0
        } else {
            p.nodes.iter().filter(is_lost).count()
        }
    }

    /// 3.5.1: a pool drops below its size only if a free machine, or the node's own machine, can host the replacement.
    fn check_replacement_is_feasible(&self, p: &PoolCounts<'_>) {
        let usable = |m: &Machine| {
            meets_constraints(m, p.spec)
                && !m.locked
                && !is_quarantined(self.w, self.d, &m.system_id)
        };
        let taken = machines_being_allocated(self.w);
        let free = self.w.observed.machines.iter().any(|m| {
            m.status == MachineStatus::Ready
                && m.owner.is_none()
                && usable(m)
                && !taken.contains(&m.system_id.as_str())
        });
        let mut staying = p
            .nodes
            .iter()
            .filter(|x| x.phase.is_live() && !x.phase.is_draining())
            .count();
        for a in self.actions_in_pool(p.spec) {
            let Verb::Drain { node, .. } = &a.verb else {
                continue;
            };
            let x = p.find_node(node).unwrap();
            // The node has never served. Its drain is the first step of a release, which M-6 governs.
            if !x.is_joined() {
                continue;
            }
            let below = staying <= p.size;
            staying -= 1;
            if !below || x.is_maintenance_requested || self.is_past_grace_period(p, x) {
                continue;
            }
            assert!(
                p.spec.strategy != Strategy::ExpandFirst || p.floor < p.size,
                "CP-12 Expand First drains before the replacement is there: {}",
                a.id
            );
            assert!(
                free || x.machine.is_some_and(usable),
                "3.5.1 replaceable: {}",
                a.id
            );
        }
    }

    /// I-A4: once a revision has failed too often, no further healthy old node is drained.
    fn check_suspension(&self, p: &PoolCounts<'_>) {
        let key = format!("{}/{}", self.c.id, p.spec.id);
        let target = approved_target(self.c, p.spec);
        let failing = self
            .d
            .memory
            .pools
            .get(&key)
            .and_then(|m| m.rollout.as_ref())
            .is_some_and(|r| {
                Some(r.revision.as_str()) == target && r.failures >= self.w.policy.failure_limit
            });
        if !failing {
            return;
        }
        for a in self.actions_in_pool(p.spec) {
            let Verb::Drain { node, .. } = &a.verb else {
                continue;
            };
            let x = p.find_node(node).unwrap();
            let old = x.node.and_then(|n| n.revision.as_deref()) != target;
            let must_go = x.is_maintenance_requested || self.is_past_grace_period(p, x);
            assert!(!old || must_go, "I-A4 frozen: {}", a.id);
        }
    }

    /// I-L7: the minor versions of all live nodes satisfy workers ≤ control plane ≤ workers + 3.
    fn check_version_skew(&self) {
        // A drained control-plane node that etcd does not list is being removed, even while etcd is unreachable.
        let members = self.w.observed.etcd.get(&self.c.id).map(|v| &v.members);
        let is_member = |id: &str| {
            members.is_some_and(|list| list.iter().any(|m| m.node.as_deref() == Some(id)))
        };
        // A later cordon changes the node's phase, but does not return it to the control plane.
        let is_drained = |x: &NodeState<'_>| {
            x.phase.is_draining()
                || x.node.is_some_and(|n| {
                    n.drain.by == DrainBy::Engine && n.drain.state == DrainState::Done
                })
        };
        let minors = |p: &PoolCounts<'_>| -> Vec<u32> {
            let has_left = |id| p.is_cp && members.is_some() && !is_member(id);
            p.nodes
                .iter()
                .filter(|x| x.phase.is_live() && !(is_drained(x) && has_left(x.id)))
                .filter_map(|x| Some(x.node?.k8s_version?.minor))
                .collect()
        };
        let Some(cp) = self.control_plane_pool().map(minors) else {
            return;
        };
        for p in self.pools.iter().filter(|p| !p.is_cp) {
            for worker in minors(p) {
                assert!(
                    cp.iter().all(|cp| worker <= *cp && *cp <= worker + 3),
                    "I-L7 {}: a worker at 1.{worker}, the control plane at {cp:?}",
                    p.spec.id
                );
            }
        }
    }
}
