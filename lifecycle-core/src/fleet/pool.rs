//! Pool limits and node placement (rule 3.5.1): the rules' view of a pool, with its counts and limits.
use crate::fleet::etcd::NodeContext;
use crate::fleet::lookup::{IdPrefix, id_prefix};
use crate::fleet::node::{count_nodes, filter_nodes};
use crate::fleet::returning::total_disk_gb;
use crate::fleet::{Fleet, NodeView, Phase, WorldIndex};
use crate::prelude::*;
use crate::{
    ClusterSpec, Erase, FailureDomain, Millis, OnNoSpare, Planner, PoolMemory, PoolSpec, Repave,
    RolloutMemory, StepTime, Strategy, Timings, Version, ms_of, total_p50_s,
};

/// Sort key for the removal order. The smallest value goes first.
pub(crate) type RemovalKey = (bool, u32);

/// Extended sort key: the [`RemovalKey`], whether the node is healthy, and whether it is up to date.
pub(crate) type RemovalPriority = (RemovalKey, bool, bool);

/// A pool with its nodes, counts and limits.
pub(crate) struct Pool<'a> {
    pub(crate) spec: &'a PoolSpec,
    /// The pool's `cluster/pool` key in memory and in explanations.
    pub(crate) key: String,
    /// Lets a search by ID skip most string comparisons.
    pub(super) id_prefix: IdPrefix,
    pub(crate) is_cp: bool,
    /// Index of the pool among all pools in the fleet.
    pub(crate) number: usize,
    /// Index into the fleet's `kinds`. Pools of one kind have the same machine constraints.
    pub(crate) kind: usize,
    /// The pool's nodes, sorted by ID.
    pub(crate) nodes: Vec<NodeView<'a>>,
    pub(crate) target: Option<TargetRevision<'a>>,
    /// Desired number of nodes.
    pub(crate) size: u32,
    /// Maximum number of extra nodes during a rolling update.
    pub(crate) surge: u32,
    /// Maximum number of unavailable nodes during a rolling update.
    pub(crate) unavailable: u32,
    /// Minimum number of available nodes. Out-of-service nodes count against `unavailable`.
    pub(crate) floor: u32,
    /// Number of nodes that an operator has taken out of service.
    pub(crate) absent: u32,
    pub(crate) live: u32,
    pub(crate) staying: u32,
    pub(crate) held: u32,
    pub(crate) avail: u32,
    pub(crate) outdated: u32,
    pub(crate) creating: u32,
    pub(crate) draining: u32,
    pub(crate) active: u32,
    /// Number of nodes that are live, joined and up to date.
    pub(crate) up_to_date: u32,
    /// Number of joined nodes that are not being drained and need no replacement.
    pub(crate) as_desired: u32,
    /// Time until which planned drains wait after a cancelled drain.
    pub(crate) hold_off_ms: Option<Millis>,
    /// The size at which the pool was last complete.
    pub(crate) reached: Option<u32>,
}

impl<'a> Pool<'a> {
    pub(crate) fn new(
        index: &WorldIndex<'a>,
        cluster: &NodeContext<'a>,
        target: Option<TargetRevision<'a>>,
        nodes: Vec<NodeView<'a>>,
        stray_returning: u32,
    ) -> Self {
        let spec = cluster.pool;
        let size = spec.size;
        let (surge, unavailable) = spec.surge_and_unavailable();
        let floor = match index.planner {
            Planner::Engine if allows_contract_first_fallback(spec) => {
                size.saturating_sub(unavailable.max(1))
            }
            _ => size.saturating_sub(unavailable),
        };

        let key = crate::cluster_pool_key(cluster.cluster, &spec.id);
        let mem = index.memory.pools.get(&key);
        let mut pool = Self {
            key,
            id_prefix: id_prefix(&spec.id),
            is_cp: cluster.is_cp,
            number: 0,
            kind: 0,
            target,
            size,
            surge,
            unavailable,
            floor,
            absent: 0,
            live: 0,
            staying: 0,
            held: 0,
            avail: 0,
            outdated: 0,
            creating: 0,
            draining: 0,
            active: 0,
            up_to_date: 0,
            as_desired: 0,
            hold_off_ms: mem
                .and_then(|m| m.last_cancel_ms)
                .map(|t| t.saturating_add(ms_of(index.policy.cancel_hold_s)))
                .filter(|until| index.now < *until),
            reached: mem.and_then(|m| m.reached),
            spec,
            nodes,
        };

        pool.compute_node_counts(stray_returning);
        pool
    }

    fn compute_node_counts(&mut self, stray_returning: u32) {
        let mut returning = stray_returning;
        for view in &self.nodes {
            let phase = view.phase;
            let joined = view.is_joined();
            let one = |counts: bool| u32::from(counts) * view.represented_node_count();
            self.live += one(phase.is_live());
            self.staying += one(phase.is_live_and_not_draining());
            self.creating += one(phase.is_creating());
            self.draining += one(phase.is_draining());
            self.active += one(phase == Phase::Active);
            self.avail += one(view.avail);
            self.outdated += one(view.outdated && phase.is_live());
            self.up_to_date += one(view.up_to_date && joined && phase.is_live());
            self.as_desired += one((view.up_to_date || !view.outdated)
                && joined
                && phase.is_live_and_not_draining());
            self.held += one(matches!(phase, Phase::Leaving | Phase::Discarded));
            returning = returning.saturating_add(one(phase == Phase::Returning && !view.stuck));
        }

        self.held += self.live;
        let absent = |view: &NodeView<'_>| {
            view.is_taken_out_of_service() && view.phase.is_live() && !view.facts().unusable
        };
        self.absent = count_nodes(&self.nodes, absent);
        self.floor = self.floor.min(self.size.saturating_sub(self.absent));
        if self.spec.holds_returning() {
            self.held = self.held.saturating_add(returning);
        }
    }

    /// Returns whether the pool has more nodes than its size, excluding out-of-service nodes.
    pub(crate) const fn has_surplus(&self) -> bool {
        self.live - self.absent > self.size
    }

    /// Returns a node that should take over the pods of others, and cannot.
    pub(crate) fn find_unusable_node(&self) -> Option<&NodeView<'a>> {
        let mut nodes = self.nodes_in_phase(Phase::Active);
        nodes.find(|node| node.facts().unusable)
    }

    /// Returns whether no node is being created, being removed or unhealthy.
    pub(crate) fn is_stable(&self) -> bool {
        let calm = |node: &NodeView<'_>| node.phase == Phase::Active || node.is_fully_removed();
        self.nodes.iter().all(calm)
    }

    /// Returns whether the caller has marked one of the nodes for replacement.
    pub(crate) fn has_node_marked_for_replacement(&self) -> bool {
        self.outdated > 0
            && self
                .nodes
                .iter()
                .any(|node| node.replacement_reason().is_some())
    }

    /// Returns whether the pool is at its size and every node is Active.
    pub(crate) fn is_full_and_active(&self) -> bool {
        self.live == self.size && self.active == self.live
    }

    /// Returns whether the pool is not at its size, or a node is being created or drained.
    pub(crate) fn is_adding_or_removing_nodes(&self) -> bool {
        self.live != self.size || self.creating > 0 || self.draining > 0
    }

    /// Returns whether the pool has any pending change, including outdated nodes and in-place updates.
    pub(crate) fn has_pending_change(&self) -> bool {
        let wanted = &self.spec.inplace_revision;
        let differs = |node: &NodeView<'_>| {
            let of_it = node.observed.is_some_and(|n| n.inplace_revision != *wanted);
            node.is_joined() && node.phase.is_live() && of_it
        };
        let in_place = || wanted.is_some() && self.nodes.iter().any(differs);
        self.outdated > 0 || self.is_adding_or_removing_nodes() || in_place()
    }

    /// Returns the machine limit: the size plus the larger of `surge` and `unavailable`.
    pub(crate) fn machine_limit(&self) -> u32 {
        self.size.saturating_add(self.surge.max(self.unavailable))
    }

    /// Returns the maximum number of live nodes: the size plus `surge`.
    pub(crate) fn max_live_nodes(&self) -> u32 {
        self.size.saturating_add(self.surge)
    }

    /// Returns how many nodes the pool may keep: its size, plus `surge` while nodes are outdated.
    pub(crate) fn size_while_rolling(&self) -> u32 {
        let surge = if self.outdated > 0 { self.surge } else { 0 };
        self.size.saturating_add(surge)
    }

    /// Returns whether the pool would have a surplus if `node` were kept.
    pub(crate) fn has_surplus_if_kept(&self, node: &NodeView<'_>) -> bool {
        self.staying + u32::from(!node.phase.is_live_and_not_draining()) > self.size_while_rolling()
    }

    /// Iterates over the known Kubernetes versions of the joined nodes.
    pub(crate) fn joined_node_versions(&self) -> impl Iterator<Item = Version> {
        self.nodes
            .iter()
            .filter(|node| node.is_joined() && node.phase.is_live())
            .filter_map(|node| node.observed.and_then(|n| n.k8s_version))
    }

    /// Iterates over the nodes in one phase.
    pub(crate) fn nodes_in_phase(&self, phase: Phase) -> impl Iterator<Item = &NodeView<'a>> {
        self.nodes.iter().filter(move |node| node.phase == phase)
    }

    pub(crate) fn find_node(&self, id: &str) -> Option<&NodeView<'a>> {
        let at = self.nodes.binary_search_by(|node| node.id.cmp(id)).ok()?;
        self.nodes.get(at)
    }

    /// Returns the number of nodes in the desired state, at most the pool's size.
    pub(crate) fn converged_node_count(&self) -> u32 {
        self.as_desired.min(self.size)
    }

    /// Estimates when the pool reaches its desired state, from median step durations. Returns `None` if it already has.
    pub(crate) fn estimate_completion_ms(&self, index: &WorldIndex<'_>) -> Option<Millis> {
        let left = self.size - self.converged_node_count();
        if left == 0 {
            return None;
        }

        let t = &index.policy.timings;
        let mut create = t.creation_p50_s();
        let back = total_p50_s(&[t.release, self.erase_time(t)]);
        let mut first = 0;
        if self.outdated > 0 {
            create = create.saturating_add(total_p50_s(&[t.drain, t.remove]));
            match self.spec.strategy {
                Strategy::ContractFirst => create = create.saturating_add(back),
                _ if self.is_cp => first = back.saturating_mul(left.saturating_sub(1)),
                _ => {}
            }
        }

        let rounds = left.div_ceil(if self.is_cp {
            1
        } else {
            self.max_parallel_replacements()
        });
        let s = create.saturating_mul(rounds).saturating_add(first);
        Some(index.now.saturating_add(ms_of(s)))
    }

    /// Returns the erase time of the pool's machine with the most storage.
    pub(crate) fn erase_time(&self, t: &Timings) -> StepTime {
        // Disk size affects only the time of a secure erase.
        if self.spec.erase != Erase::Secure {
            return t.erase(self.spec.erase, 0);
        }

        let machines = self.nodes.iter().filter_map(|node| node.machine);
        let total_gb = machines.map(total_disk_gb).max();
        t.erase(self.spec.erase, total_gb.unwrap_or(0))
    }

    /// Returns the size last reached. Creating nodes up to this size is a refill, and beyond it is growth.
    pub(crate) fn last_reached_size(&self) -> u32 {
        self.reached.map_or(self.size, |r| r.min(self.size))
    }

    /// Returns the node's failure domain.
    pub(crate) fn failure_domain_of(&self, node: &NodeView<'a>) -> FailureDomain<'a> {
        node.machine
            .map_or((node.zone(), None), |m| self.spec.machine_failure_domain(m))
    }

    /// Counts the nodes that are not being removed, per zone and per failure domain within a zone.
    pub(crate) fn node_counts_by_domain(&self) -> BTreeMap<FailureDomain<'a>, u32> {
        let mut load = BTreeMap::new();
        for node in self
            .nodes
            .iter()
            .filter(|node| node.phase.is_live_and_not_draining())
        {
            let place = self.failure_domain_of(node);
            *load.entry((place.0, None)).or_insert(0) += node.represented_node_count();
            if place.1.is_some() {
                *load.entry(place).or_insert(0) += node.represented_node_count();
            }
        }
        load
    }

    /// Returns the maximum number of nodes that are replaced at the same time.
    pub(crate) fn max_parallel_replacements(&self) -> u32 {
        self.spec.max_parallel.max(1)
    }

    /// Returns the first of [`Self::removal_candidates`].
    pub(crate) fn first_removal_candidate(
        &self,
        eligible: impl Fn(&NodeView<'a>) -> bool,
    ) -> Option<&NodeView<'a>> {
        let victims = self.first_removal_candidates(1, &eligible, &|_| RemovalKey::default());
        victims.first().copied()
    }

    /// Returns the removable nodes in order: unhealthy, outdated, fullest zone, not the etcd leader, oldest, then ID.
    /// Nodes with an override are excluded.
    pub(crate) fn removal_candidates(
        &self,
        eligible: impl Fn(&NodeView<'a>) -> bool,
    ) -> Vec<&NodeView<'a>> {
        self.first_removal_candidates(usize::MAX, &eligible, &|_| RemovalKey::default())
    }

    /// Returns the first `n` removable nodes, sorted by `turn` before the usual order.
    pub(crate) fn first_removal_candidates(
        &self,
        n: usize,
        eligible: &dyn Fn(&NodeView<'a>) -> bool,
        turn: &dyn Fn(&NodeView<'a>) -> RemovalKey,
    ) -> Vec<&NodeView<'a>> {
        let may_go = |node: &NodeView<'a>| {
            let is_there = node.is_joined() && node.phase.is_live_and_not_draining();
            is_there && node.left_alone.is_none() && !node.pending && eligible(node)
        };
        let list = filter_nodes(&self.nodes, may_go);
        if list.len() < 2 {
            return list;
        }

        let class = |node: &NodeView<'a>| (turn(node), !node.unhealthy, !node.outdated);
        let mut list: Vec<_> = list.into_iter().map(|node| (class(node), node)).collect();
        let age = |node: &NodeView<'a>| {
            let leads = node.member.is_some_and(|m| m.leader);
            (leads, node.created_ms, node.id)
        };
        list.sort_unstable_by(|(a, node), (b, y)| a.cmp(b).then_with(|| age(node).cmp(&age(y))));

        let mut list = self.sort_by_fullest_domain(list);
        list.truncate(n);
        list
    }

    /// Sorts each class so that nodes in the fullest failure domain come first, assuming that the preceding nodes are
    /// already removed.
    pub(crate) fn sort_by_fullest_domain<'p>(
        &self,
        mut list: Vec<(RemovalPriority, &'p NodeView<'a>)>,
    ) -> Vec<&'p NodeView<'a>> {
        let mut domains = list.iter().map(|(_, node)| self.failure_domain_of(node));
        let first = domains.next();
        if domains.all(|domain| Some(domain) == first) {
            list.stable_sort_by_key(|(class, _)| *class);
            return list.into_iter().map(|(_, node)| node).collect();
        }

        let mut load = self.node_counts_by_domain();
        let mut left = |place: FailureDomain<'a>| {
            let n = load.entry(place).or_default();
            *n = n.saturating_sub(1);
            *n
        };
        let list = list.into_iter().map(|(class, node)| {
            let place = self.failure_domain_of(node);
            let finer = place.1.map(|_| left(place));
            let fullness = (left((place.0, None)), finer);
            ((class, core::cmp::Reverse(fullness)), node)
        });
        let mut list: Vec<_> = list.collect();
        list.stable_sort_by_key(|(class, _)| *class);
        list.into_iter().map(|(_, node)| node).collect()
    }
}

/// Returns the pool's target revision and version, or `None` if none is approved.
pub(crate) fn approved_target<'a>(
    cluster: &ClusterSpec,
    pool: &'a PoolSpec,
) -> Option<TargetRevision<'a>> {
    let (revision, version) = if cluster.repave == Repave::Approved {
        (pool.revision.as_str(), pool.k8s_version)
    } else {
        let approved = pool.approved_revision.as_deref()?;
        (approved, pool.approved_k8s_version)
    };
    Some(TargetRevision { revision, version })
}

/// The revision and Kubernetes version that a pool's nodes should have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TargetRevision<'a> {
    pub(crate) revision: &'a str,
    pub(crate) version: Option<crate::Version>,
}

/// Sets a node's `at_target`, `up_to_date` and `outdated` flags. A node without a revision is up to date, and a node
/// with `must_go` is outdated.
pub(crate) fn set_revision_flags(
    node: &mut NodeView<'_>,
    pool: &PoolSpec,
    target: Option<TargetRevision<'_>>,
) {
    let revision = node.revision();
    let must_go = node.replacement_reason().is_some();
    node.at_target = !must_go && target.is_some_and(|t| revision == Some(t.revision));
    let is_made_right = node.at_target || target.is_none() || revision.is_none();
    node.up_to_date = !must_go && is_made_right && node.is_in_zones(&pool.azs);
    let may_go = node.left_alone.is_none() && (must_go || !pool.skip_update);
    node.outdated = node.is_joined() && !node.up_to_date && may_go;
}

/// Returns whether the pool may use Contract First if Expand First has no spare machine.
pub(crate) fn allows_contract_first_fallback(pool: &PoolSpec) -> bool {
    pool.on_no_spare == OnNoSpare::FallbackContract
}

/// Returns whether the pool's rollout was suspended at the end of the previous decision.
pub(crate) fn was_suspended(fleet: &Fleet<'_>, pool: &Pool<'_>) -> bool {
    let mem = fleet.index.memory.pools.get(&pool.key);
    mem.and_then(|m| rollout_to_current_target(m, pool))
        .is_some_and(|r| r.frozen_ms.is_some())
}

/// Returns the memory of the rollout to the pool's current target.
pub(crate) fn rollout_to_current_target<'m>(
    mem: &'m PoolMemory,
    pool: &Pool<'_>,
) -> Option<&'m RolloutMemory> {
    let target = pool.target?;
    let rollout = mem.rollout.as_ref();
    rollout.filter(|r| r.revision == target.revision)
}
