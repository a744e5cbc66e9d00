//! Machine allocation (rule 3.5.5): reclaims machines from lower-priority pools for higher-priority demands. A pool
//! that may not update can still lose a machine.
use crate::prelude::*;
use crate::{Machine, Millis, ms_of};

use crate::fleet::etcd::QuorumState;
use crate::fleet::index::unavailable_until;
use crate::fleet::{Cluster, Fleet, NodeView, Phase, Pool, returning};
use crate::planner::demand::class;
use crate::planner::{
    DecisionDraft, Demand, Reason, Rule, RuleContext, actions, creation, suspension,
};

/// A node whose machine may be reclaimed.
#[derive(Clone, Copy)]
struct Candidate<'f, 'a> {
    at: RuleContext<'f, 'a>,
    node: &'f NodeView<'a>,
    class: u8,
    joined: bool,
    /// Whether the node's pool may currently run its own rolling update.
    open: bool,
}

/// The machines that can be reclaimed in this decision, computed once.
pub(crate) struct MachineReclaimer<'f, 'a> {
    fleet: &'f Fleet<'a>,
    stopped: &'f BTreeSet<usize>,
    /// Candidates, in the order in which they are reclaimed.
    candidates: Option<Vec<Candidate<'f, 'a>>>,
    /// For each kind of pool and demand class: the eligible candidates, and how many are used up.
    eligible: BTreeMap<(usize, u8), (Vec<usize>, usize)>,
    taken: BTreeSet<usize>,
    /// Machines that are becoming free anyway, each with its time, cluster and node.
    coming: Vec<(Millis, &'f str, &'f str, &'f Machine)>,
    /// For each kind of pool: the matching entries of `coming`, earliest first, and how many are claimed.
    fitting: BTreeMap<usize, (Vec<usize>, usize)>,
    claimed_machines: BTreeSet<usize>,
}

/// Returns the first entry of a list that is not taken, and remembers how much of the list is used up.
fn next_untaken_index(
    (list, used): &mut (Vec<usize>, usize),
    taken: &BTreeSet<usize>,
) -> Option<usize> {
    while list.get(*used).is_some_and(|i| taken.contains(i)) {
        *used += 1;
    }
    list.get(*used).copied()
}

impl<'f, 'a> MachineReclaimer<'f, 'a> {
    pub(crate) fn new(fleet: &'f Fleet<'a>, stopped: &'f BTreeSet<usize>) -> Self {
        Self {
            fleet,
            stopped,
            candidates: None,
            eligible: BTreeMap::new(),
            taken: BTreeSet::new(),
            coming: Vec::new(),
            fitting: BTreeMap::new(),
            claimed_machines: BTreeSet::new(),
        }
    }

    /// Reclaims one machine for the demand. Returns true if a matching machine is now becoming free.
    pub(crate) fn reclaim_for_demand(&mut self, d: &Demand, out: &mut DecisionDraft<'_>) -> bool {
        if d.class > class::CP_SURGE {
            return false;
        }

        if self.candidates.is_none() {
            self.collect_candidates(out);
        }

        let wanted = &self.fleet.clusters[d.cluster_at].pools[d.pool_at];
        let k = self
            .find_lower_priority_candidate(d.class, wanted)
            .filter(|(_, candidate)| !candidate.at.waits_for_window(candidate.node));
        // Reclaiming a machine destroys its node. Wait instead if another machine becomes free before that node could
        // be recreated.
        let creation_s = self.fleet.index.policy.timings.creation_p50_s();
        let by = k.and_then(|(_, k)| {
            let back = self.estimated_free_ms(k.at.pool, k.node, k.node.machine?, out);
            Some(back.saturating_add(ms_of(creation_s)))
        });

        if let Some(coming) = self.first_machine_free_by(wanted.kind, by.unwrap_or(Millis::MAX)) {
            self.claimed_machines.insert(coming);
            return true;
        }

        let Some((at, k)) = k else {
            return false;
        };
        self.taken.insert(at);
        Self::reclaim_node(&k, wanted, out);
        true
    }

    fn reclaim_node(k: &Candidate<'f, 'a>, wanted: &Pool<'a>, out: &mut DecisionDraft<'_>) {
        let at = k.at.with_rule(Rule::ShareMachines);
        if k.joined {
            at.start_drain(k.node, Reason::Reclaimed, out);
        } else if let Some(action) = actions::release_node(&at, k.node) {
            let text = "releasing the machine of {node}: pool \"{for}\" has a higher priority and needs it";
            let facts = facts! {NODE: k.node.id, "for": wanted.key.as_str()};
            out.act_and_explain(action, at.node_subject_and_rule(k.node.id), text, facts);
        }
    }

    /// Estimates when a node's machine becomes free, whether it is reclaimed now or already being released.
    fn estimated_free_ms(
        &self,
        pool: &Pool<'_>,
        node: &NodeView<'_>,
        m: &Machine,
        out: &DecisionDraft<'_>,
    ) -> Millis {
        let index = &self.fleet.index;
        let mut at = returning::estimate_release_end_ms(index, m, pool.spec.erase);
        if node.phase.is_live_and_not_draining() && node.is_joined() {
            at = at.saturating_add(ms_of(index.policy.timings.drain.p50_s));
        }
        let quarantine = unavailable_until(&out.memory, m, index.now);
        at.max(quarantine.unwrap_or(at))
    }

    /// Collects the candidates, and the machines that become free anyway through releases or surplus drains.
    fn collect_candidates(&mut self, out: &DecisionDraft<'_>) {
        let fleet = self.fleet;
        let mut released: BTreeSet<(&str, &str)> = BTreeSet::new();
        let mut drained: BTreeSet<(&str, &str)> = BTreeSet::new();
        for a in &out.actions {
            let set = match a.verb {
                crate::Verb::Release { .. } => &mut released,
                crate::Verb::Drain { .. } => &mut drained,
                _ => continue,
            };
            if let (Some(c), Some(node)) = (a.cluster(), a.node()) {
                set.insert((c, node));
            }
        }

        let mut list: Vec<Candidate<'_, '_>> = Vec::new();
        for c in &fleet.clusters {
            for at in RuleContext::for_all_pools(fleet, c) {
                let pool = at.pool;
                let surplus = pool.live > pool.size;
                for node in &pool.nodes {
                    let leaving = matches!(node.phase, Phase::Returning | Phase::Leaving)
                        || (surplus && node.phase.is_draining());
                    let given_up = released.contains(&(c.id, node.id))
                        || (surplus && drained.contains(&(c.id, node.id)));
                    let is_becoming_free = (leaving || given_up) && !node.stuck;
                    if is_becoming_free && let Some(m) = node.machine {
                        let at = self.estimated_free_ms(pool, node, m, out);
                        self.coming.push((at, c.id, node.id, m));
                    }
                }

                if !c.is_palette && !self.stopped.contains(&c.number) {
                    let starts_drain = pool
                        .nodes
                        .iter()
                        .any(|node| drained.contains(&(c.id, node.id)));
                    collect_pool_candidates(at, starts_drain, out, &mut list);
                }
            }
        }

        list.sort_by_cached_key(|k| {
            let provisioning = k.at.cluster.provisioned_ms.is_none();
            (
                provisioning,
                k.joined,
                core::cmp::Reverse(k.class),
                core::cmp::Reverse(k.node.created_ms),
                k.at.cluster.id,
                k.node.id,
            )
        });
        self.candidates = Some(list);
        self.coming
            .sort_unstable_by_key(|(at, c, node, _)| (*at, *c, *node));
    }

    /// Returns the first unclaimed machine that matches this kind of pool and becomes free by `by`.
    fn first_machine_free_by(&mut self, kind: usize, by: Millis) -> Option<usize> {
        let coming = &self.coming;
        let spec = self.fleet.kinds[kind];
        let list = self.fitting.entry(kind).or_insert_with(|| {
            let fits = |i: &usize| coming[*i].3.fits(spec);
            ((0..coming.len()).filter(fits).collect(), 0)
        });
        next_untaken_index(list, &self.claimed_machines).filter(|i| coming[*i].0 <= by)
    }

    /// Returns the first lower-priority candidate. Classes 3 and 4 reclaim only from worker pools that may not update
    /// yet.
    fn find_lower_priority_candidate(
        &mut self,
        than: u8,
        wanted: &Pool<'a>,
    ) -> Option<(usize, Candidate<'f, 'a>)> {
        let spec = self.fleet.kinds[wanted.kind];
        let list = self.candidates.as_deref().unwrap_or_default();
        let eligible = self.eligible.entry((wanted.kind, than)).or_insert_with(|| {
            let may_go = |k: &Candidate<'_, '_>| {
                k.class > than
                    && (than < class::WORKER_REFILL || !(k.at.pool.is_cp || k.open))
                    && k.node.machine.is_some_and(|m| m.fits(spec))
            };
            let of = |(i, k): (usize, &Candidate<'_, '_>)| may_go(k).then_some(i);
            (list.iter().enumerate().filter_map(of).collect(), 0)
        });
        let at = next_untaken_index(eligible, &self.taken)?;
        Some((at, list[at]))
    }
}

/// Adds the pool's reclaimable nodes to `list`. If this decision already starts a drain in the pool, joined nodes wait
/// for the next one, because the pool's counts do not include that drain yet.
fn collect_pool_candidates<'f, 'a>(
    at: RuleContext<'f, 'a>,
    starts_drain: bool,
    out: &DecisionDraft<'_>,
    list: &mut Vec<Candidate<'f, 'a>>,
) {
    let cluster = at.cluster;
    let pool = at.pool;
    // If the state of etcd is unknown, this node may be a member (3.5.3).
    if pool.is_cp
        && !matches!(
            cluster.etcd.view,
            QuorumState::Good | QuorumState::Uninitialised
        )
    {
        return;
    }

    let class = demand_class_of(cluster, pool);
    let surplus = !pool.is_cp && !starts_drain && pool.live > pool.size;
    let may_be_drained =
        |node: &NodeView<'_>| !suspension::is_protected_from_drain(out, pool, node);
    let victim = surplus.then(|| pool.first_removal_candidate(may_be_drained).map(|v| v.id));

    let before = list.len();
    for node in pool
        .nodes
        .iter()
        .filter(|node| !node.pending && node.left_alone.is_none())
    {
        let unborn = matches!(node.phase, Phase::Allocated | Phase::Deploying)
            || (node.phase == Phase::Joining && !pool.is_cp);
        let spare = victim.flatten() == Some(node.id)
            && at
                .check_disruption(node, pool.draining, pool.avail, pool.size)
                .is_ok();
        if unborn || spare {
            list.push(Candidate {
                at,
                node,
                class,
                joined: !unborn,
                open: true,
            });
        }
    }

    if list.len() > before && !pool.is_cp {
        let open = may_run_rolling_update(cluster, pool, out);
        for k in &mut list[before..] {
            k.open = open;
        }
    }
}

/// Returns whether the pool may run its rolling update now, for the purpose of reclaiming.
fn may_run_rolling_update(cluster: &Cluster<'_>, pool: &Pool<'_>, out: &DecisionDraft<'_>) -> bool {
    let version = pool.target.and_then(|t| t.version);
    creation::is_control_plane_settled(cluster)
        && creation::version_skew_reason(cluster, version).is_none()
        && !cluster.spec.paused
        && !suspension::is_suspended(out, pool)
}

/// Returns the demand class that the pool's newest nodes were created for.
fn demand_class_of(cluster: &Cluster<'_>, pool: &Pool<'_>) -> u8 {
    match (pool.is_cp, cluster.provisioned_ms.is_some()) {
        (_, false) => class::GROWTH,
        (true, true) if pool.live > pool.size => class::CP_SURGE,
        (false, true) if pool.live > pool.size => class::WORKER_SURGE,
        (_, true) if pool.live > pool.last_reached_size() => class::GROWTH,
        (true, true) => class::CP_REFILL,
        (false, true) => class::WORKER_REFILL,
    }
}
