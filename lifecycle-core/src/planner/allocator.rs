//! Machine allocation (rule 3.5.5): tracks the machines, addresses and deployment slots that remain during one
//! decision.
//!
//! A lookup is linear in the number of zones, because each list remembers how much of it is used up.
use alloc::borrow::Cow;

use crate::prelude::*;
use crate::{ConditionCode, FailureDomain, Machine, Millis, Verb, ms_of};

use crate::fleet::capacity::free_ips;
use crate::fleet::index::unavailable_until;
use crate::fleet::{Cluster, Fleet, NodeView, Phase, Pool, returning};
use crate::planner::demand::{ShortageReason, class};
use crate::planner::free_machines::{FreeMachines, RanksByDomain};
use crate::planner::{DecisionDraft, Demand, Rule, RuleContext, actions};

/// Which machines a lookup skips.
#[derive(Clone, Copy)]
enum SkipFilter {
    /// Machines allocated in this decision.
    Taken,
    /// Machines allocated in this decision, or reserved for a cluster.
    Reserved,
    /// Allocated and reserved machines, and machines that an earlier queued cluster could use.
    Wanted,
}

/// The machines in one failure domain that match one kind of pool, best first. `passed` counts the leading entries that
/// each [`SkipFilter`] skips.
struct MatchingMachines {
    list: Vec<usize>,
    passed: [usize; 3],
}

type MatchingMachinesByDomain<'a> = BTreeMap<FailureDomain<'a>, MatchingMachines>;

fn unused_machines(by_domain: RanksByDomain<'_>) -> MatchingMachinesByDomain<'_> {
    let passed = [0; 3];
    let unused = |(place, list)| (place, MatchingMachines { list, passed });
    by_domain.into_iter().map(unused).collect()
}

/// A pool's node counts per failure domain, as (up to date, total).
type NodeCountsByDomain<'a> = BTreeMap<FailureDomain<'a>, (usize, usize)>;

type BestReservedByKind<'a> = BTreeMap<usize, Vec<(FailureDomain<'a>, usize)>>;

/// Returns a failure domain's sort key for spreading: the node counts of its zone, then its own.
fn domain_spread_key<'a>(
    load: &NodeCountsByDomain<'a>,
    place: FailureDomain<'a>,
) -> [(usize, usize); 2] {
    let of = |place| load.get(&place).copied().unwrap_or_default();
    [of((place.0, None)), of(place)]
}

/// Picks the failure domain with the fewest up-to-date nodes, then the fewest nodes, then the first name.
fn least_loaded_domain<'a>(
    load: &NodeCountsByDomain<'a>,
    found: &[(FailureDomain<'a>, usize)],
) -> Option<(FailureDomain<'a>, usize)> {
    let key = |(place, _): &&(FailureDomain<'a>, usize)| (domain_spread_key(load, *place), *place);
    found.iter().min_by_key(key).copied()
}

/// The claims on a free machine in this decision.
#[derive(Clone, Copy, Default)]
struct MachineClaims {
    taken: bool,
    reserved: bool,
    /// The first queued cluster that could use the machine.
    wanted: Option<usize>,
}

/// The stage of a cluster that reserves machines.
#[derive(Clone, Copy)]
pub(crate) enum ClusterStage {
    /// The cluster is waiting to start provisioning.
    Queued,
    /// The cluster has started provisioning.
    Provisioning,
}

/// The shortage that prevents reserving everything that a cluster needs.
pub(crate) struct ReservationShortage {
    pub(crate) short: ShortageReason,
    /// Index of the first pool that could not be served.
    pub(crate) pool: usize,
    /// Number of machines for that pool, or addresses in its subnet, that were available to the cluster.
    pub(crate) left: u32,
}

fn count_new_node<'a>(load: &mut NodeCountsByDomain<'a>, place: FailureDomain<'a>) {
    let is_up_to_date = true;
    add_to_domain_counts(load, place, is_up_to_date, 1);
}

fn add_to_domain_counts<'a>(
    load: &mut NodeCountsByDomain<'a>,
    place: FailureDomain<'a>,
    is_up_to_date: bool,
    nodes: usize,
) {
    let mut add = |place| {
        let n = load.entry(place).or_default();
        *n = (n.0 + usize::from(is_up_to_date) * nodes, n.1 + nodes);
    };
    add((place.0, None));
    if place.1.is_some() {
        add(place);
    }
}

/// Returns the next node name, `{pool}-{k}`, where k is one more than the highest number seen.
fn next_node_name(pool: &Pool<'_>, out: &mut DecisionDraft<'_>) -> String {
    let mem = &mut out.pools[pool.number];
    mem.last_k = mem.last_k.saturating_add(1);
    format!("{}-{}", pool.spec.id, mem.last_k)
}

fn explain_creation(
    at: &RuleContext<'_, '_>,
    node: &str,
    machine: &Machine,
    out: &mut DecisionDraft<'_>,
) {
    let pool = at.pool;
    let rule = at.rule;
    // Failed nodes are replaced even before they can be removed. In that case, report the available nodes.
    let live = Some(pool.live).filter(|n| *n < pool.size || rule != Rule::CreateMissingWorkers);
    let facts = facts! {
        LIVE: live.unwrap_or(pool.avail), SIZE: pool.size, "outdated": pool.outdated, NODE: node, MACHINE: machine.system_id.as_str(), "zone": machine.zone.as_str(),
    };

    let text = match rule {
        Rule::ReplaceOutdatedControlPlaneNodes => {
            "{outdated} of {live:control-plane node is|control-plane nodes are} outdated; Expand First: creating {node} on {machine} ({zone}) before removing one"
        }
        Rule::CreateWorkerBeforeRemoving => {
            "{outdated} of {live:worker is|workers are} outdated; creating {node} on {machine} ({zone}) before removing one"
        }
        Rule::FoundControlPlane | Rule::ShareMachines => {
            "creating the cluster's first node, {node}, on {machine} ({zone})"
        }
        _ => "creating {node} on {machine} ({zone}): the pool has {live} of {size:node|nodes}",
    };

    let mut text = Cow::Borrowed(text);
    if pool.has_node_marked_for_replacement() {
        text = text.replace("} outdated;", "} due for replacement;").into();
    }
    if machine.zone.is_empty() {
        text = text.replace(" ({zone})", "").into();
    }

    out.explain_action(at.pool_subject_and_rule(), &text, facts);
}

/// A subnet's free addresses, and how many of them are reserved for each cluster.
#[derive(Default)]
struct SubnetAddressBudget {
    free: u32,
    reserved: u32,
    by_cluster: BTreeMap<usize, u32>,
}

impl SubnetAddressBudget {
    /// Drops one of the cluster's reserved addresses, because it is now used or no longer needed.
    fn drop_reservation(&mut self, cluster_at: usize) {
        if let Some(own) = self.by_cluster.get_mut(&cluster_at).filter(|n| **n > 0) {
            *own -= 1;
            self.reserved = self.reserved.saturating_sub(1);
        }
    }
}

/// What one pool has got in this decision.
#[derive(Clone, Default)]
struct PoolAllocations<'a> {
    given: u32,
    /// The pool's nodes, including the new ones. They are counted on first use.
    load: Option<NodeCountsByDomain<'a>>,
}

pub(crate) struct Allocator<'f, 'a> {
    fleet: &'f Fleet<'a>,
    free: FreeMachines<'a>,
    /// Indexed by rank.
    claims: Vec<MachineClaims>,
    /// Matching machines, indexed by kind of pool.
    fitting: Vec<Option<MatchingMachinesByDomain<'a>>>,
    /// Kinds of pools that a queued cluster is waiting for.
    wanted: BTreeSet<usize>,
    /// Reserved machines, by cluster and failure domain.
    reserves: BTreeMap<usize, BTreeMap<FailureDomain<'a>, BTreeSet<usize>>>,
    /// Cache of the best reserved machine in each failure domain, by cluster and kind of pool.
    own: BTreeMap<usize, BestReservedByKind<'a>>,
    /// Address counts of each observed subnet.
    addresses: BTreeMap<&'a str, SubnetAddressBudget>,
    pub(crate) slots: u32,
    /// Indexed by pool number.
    pools: Vec<PoolAllocations<'a>>,
}

impl<'f, 'a> Allocator<'f, 'a> {
    pub(crate) fn new(fleet: &'f Fleet<'a>, out: &DecisionDraft<'_>) -> Self {
        Self::for_kinds(fleet, out, &BTreeSet::new())
    }

    /// Matches the machines to these kinds of pool at once, which is cheaper than matching each kind on first use.
    pub(crate) fn for_kinds(
        fleet: &'f Fleet<'a>,
        out: &DecisionDraft<'_>,
        kinds: &BTreeSet<usize>,
    ) -> Self {
        let index = &fleet.index;
        let specs: Vec<_> = kinds.iter().map(|kind| fleet.kinds[*kind]).collect();
        let (free, matching) = FreeMachines::new(fleet, &out.memory, &specs);
        let mut fitting: Vec<_> = fleet.kinds.iter().map(|_| None).collect();
        for (kind, by_domain) in kinds.iter().zip(matching) {
            fitting[*kind] = Some(unused_machines(by_domain));
        }

        let is_busy = |node: &&NodeView<'_>| {
            let phases = [Phase::Planned, Phase::Allocated, Phase::Deploying];
            phases.contains(&node.phase)
        };
        let nodes = fleet.clusters.iter().flat_map(Cluster::nodes);
        let busy = to_u32(nodes.filter(is_busy).count());

        let addresses = index.observed.subnets.iter().filter_map(|subnet| {
            let free = free_ips(fleet, Some(&subnet.id))?;
            let addresses = SubnetAddressBudget {
                free,
                ..SubnetAddressBudget::default()
            };
            Some((subnet.id.as_str(), addresses))
        });

        Self {
            fleet,
            claims: vec![MachineClaims::default(); free.ranked.len()],
            free,
            fitting,
            wanted: BTreeSet::new(),
            reserves: BTreeMap::new(),
            own: BTreeMap::new(),
            addresses: addresses.collect(),
            slots: index.policy.max_concurrent_deploys.saturating_sub(busy),
            pools: vec![PoolAllocations::default(); fleet.pool_count()],
        }
    }

    /// Creates an allocator that ignores address and deployment limits.
    pub(crate) fn without_limits(fleet: &'f Fleet<'a>, out: &DecisionDraft<'_>) -> Self {
        let mut allocator = Self::new(fleet, out);
        allocator.slots = u32::MAX;
        allocator.addresses.clear();
        allocator
    }

    /// Returns the free machines that match this pool, best first.
    fn matching_machines(&mut self, pool: &Pool<'a>) -> &mut MatchingMachinesByDomain<'a> {
        self.fitting[pool.kind]
            .get_or_insert_with(|| unused_machines(self.free.matching(self.fleet.kinds[pool.kind])))
    }

    /// Returns the best machine in each failure domain, skipping those that `except` covers.
    fn best_per_domain(
        &mut self,
        pool: &Pool<'a>,
        except: SkipFilter,
    ) -> Vec<(FailureDomain<'a>, usize)> {
        let claims = core::mem::take(&mut self.claims);
        let out_of_question = |i: usize| {
            let claim = claims[i];
            match except {
                SkipFilter::Taken => claim.taken,
                SkipFilter::Reserved => claim.taken || claim.reserved,
                SkipFilter::Wanted => claim.taken || claim.reserved || claim.wanted.is_some(),
            }
        };

        let fitting = self.matching_machines(pool).iter_mut();
        let firsts = fitting.filter_map(|(zone, of_place)| {
            let passed = &mut of_place.passed[except as usize];
            while of_place
                .list
                .get(*passed)
                .is_some_and(|i| out_of_question(*i))
            {
                *passed += 1;
            }
            of_place.list.get(*passed).map(|i| (*zone, *i))
        });
        let firsts = firsts.collect();

        self.claims = claims;
        firsts
    }

    /// Returns the best machine reserved for this cluster in each failure domain.
    fn best_reserved_per_domain(
        &mut self,
        cluster_at: usize,
        pool: &Pool<'_>,
    ) -> &[(FailureDomain<'a>, usize)] {
        let free = &self.free.ranked;
        let Some(reserved) = self.reserves.get(&cluster_at) else {
            return &[];
        };
        let by_kind = self.own.entry(cluster_at).or_default();
        by_kind.entry(pool.kind).or_insert_with(|| {
            let fits = |i: &&usize| free[**i].fits(pool.spec);
            let firsts = reserved.values().filter_map(|set| set.iter().find(fits));
            let placed = firsts.map(|i| (pool.spec.machine_failure_domain(free[*i]), *i));
            placed.collect()
        })
    }

    fn domain_counts_mut(&mut self, pool: &Pool<'a>) -> &mut NodeCountsByDomain<'a> {
        self.pools[pool.number].load.get_or_insert_with(|| {
            let mut load = NodeCountsByDomain::new();
            for node in pool.nodes.iter().filter(|node| node.phase.is_live()) {
                add_to_domain_counts(
                    &mut load,
                    pool.failure_domain_of(node),
                    node.up_to_date,
                    to_usize(node.represented_node_count()),
                );
            }
            load
        })
    }

    /// Returns when a machine in a better failure domain becomes free, if the wait is no longer than creating a node.
    fn better_domain_free_ms(
        &mut self,
        d: &Demand,
        machine: &Machine,
        out: &DecisionDraft<'_>,
    ) -> Option<Millis> {
        let at = RuleContext::for_demand(self.fleet, d);
        let index = &at.fleet.index;
        let pool = at.pool;
        let creation_ms = ms_of(index.policy.timings.creation_p50_s());
        let by = index.now.saturating_add(creation_ms);
        if self.zone_has_full_share(&at, d, machine, out) {
            return Some(by);
        }

        let comes = |node: &&NodeView<'_>| {
            let phases = [Phase::Drained, Phase::Returning, Phase::Leaving];
            phases.contains(&node.phase) && !node.stuck && !node.unhealthy
        };
        let back = pool.nodes.iter().filter(comes);
        let mut back = back.filter_map(|node| node.machine).peekable();
        back.peek()?;

        let load = self.domain_counts_mut(pool);
        let now = domain_spread_key(load, pool.spec.machine_failure_domain(machine));
        let usable = |m: &&Machine| {
            let rests = unavailable_until(&out.memory, m, index.now).is_some();
            m.fits(pool.spec)
                && !m.locked
                && !rests
                && domain_spread_key(load, pool.spec.machine_failure_domain(m)) < now
        };
        let due = back.filter(usable);
        let due = due.map(|m| returning::next_release_check_ms(index, m, pool.spec.erase));
        due.filter(|t| *t <= by).min()
    }

    /// Returns whether the machine's zone already has its share of new nodes, while an active rollout is about to free
    /// machines in other zones.
    fn zone_has_full_share(
        &mut self,
        at: &RuleContext<'f, 'a>,
        d: &Demand,
        machine: &Machine,
        out: &DecisionDraft<'_>,
    ) -> bool {
        if d.class != class::WORKER_SURGE {
            return false;
        }

        let pool = at.pool;
        let spec = at.pool.spec;
        let is_given = self.pools[pool.number].given > 0;
        let load = self.domain_counts_mut(pool);
        let zones = load.keys().filter(|(_, finer)| finer.is_none()).count();
        let size = pool.size as usize;
        let zones = zones.max(spec.azs.len()).max(1);
        let share = size.div_ceil(zones);
        let new = |zone: &str| load.get(&(zone, None)).map_or(0, |(new, _)| *new);

        // Tolerate an imbalance of a tenth of the pool, so that one or two nodes do not delay a large pool.
        let is_short = |zone: &str| new(zone) + size / 10 < share;
        let gives = |node: &NodeView<'_>| {
            let fits = |m: &Machine| !m.locked && m.fits(spec);
            let is_old = node.outdated && node.phase.is_live();
            is_old && is_short(node.zone()) && node.machine.is_some_and(fits)
        };

        let mut actions = out.actions.iter();
        let mut drains = || {
            let of_pool = |a: &crate::Action| a.targets_pool(at.cluster.id, &spec.id);
            actions.any(|a| matches!(a.verb, Verb::Drain { .. }) && of_pool(a))
        };

        new(&machine.zone) >= share
            && pool.nodes.iter().any(gives)
            && (is_given || pool.creating + pool.draining > 0 || drains())
    }

    fn has_free_address(&self, cluster_at: usize, subnet: Option<&str>, respects: bool) -> bool {
        let Some(known) = subnet.and_then(|s| self.addresses.get(s)) else {
            return true;
        };
        let own = known.by_cluster.get(&cluster_at).copied().unwrap_or(0);
        let others = known.reserved.saturating_sub(own);
        known.free > if respects { others } else { 0 }
    }

    /// Returns the first machine that a plan has given to the pool, and that the pool can still allocate.
    fn next_planned_machine(
        &self,
        at: &RuleContext<'f, 'a>,
        respects_reservations: bool,
    ) -> Option<usize> {
        let spec = at.pool.spec;
        let own = self.reserves.get(&at.cluster.number);
        let is_own =
            |i: &usize| own.is_some_and(|reserved| reserved.values().any(|set| set.contains(i)));
        let is_available = |i: &usize| {
            let claims = self.claims[*i];
            let is_reserved_for_other = respects_reservations && claims.reserved && !is_own(i);
            !claims.taken && !is_reserved_for_other && self.free.ranked[*i].fits(spec)
        };

        let planned = self.free.planned.get(&(at.cluster.id, &*spec.id))?;
        planned.iter().map(|(_, i)| *i).find(is_available)
    }

    /// Serves a demand with an `Allocate` action, or returns what is short.
    pub(crate) fn allocate_for_demand(
        &mut self,
        d: &Demand,
        out: &mut DecisionDraft<'_>,
    ) -> Result<(), ShortageReason> {
        let at = RuleContext::for_demand(self.fleet, d);
        let index = &at.fleet.index;
        let pool = at.pool;
        let respects = d.class >= class::GROWTH;
        let own = self.best_reserved_per_domain(d.cluster_at, pool).to_vec();
        let found = least_loaded_domain(self.domain_counts_mut(pool), &own).or_else(|| {
            let except = if respects {
                SkipFilter::Reserved
            } else {
                SkipFilter::Taken
            };
            let free = self.best_per_domain(pool, except);
            least_loaded_domain(self.domain_counts_mut(pool), &free)
        });
        let (_, best) = found.ok_or(ShortageReason::Machine)?;
        let i = self.next_planned_machine(&at, respects).unwrap_or(best);

        let subnet = at.cluster.subnet_for_pool(pool.spec);
        if !self.has_free_address(d.cluster_at, subnet, respects) {
            return Err(ShortageReason::Address);
        }
        if self.slots == 0 {
            return Err(ShortageReason::Slot);
        }

        let machine = self.free.ranked[i];
        if let Some(at) = self.better_domain_free_ms(d, machine, out) {
            return Err(ShortageReason::Place(at));
        }

        let node = next_node_name(pool, out);
        let action = actions::allocate(&at, &node, machine);
        if index.pending_ids.contains(action.id.as_str()) {
            return Ok(());
        }

        self.take_machine(d, i, subnet);
        explain_creation(&at, &node, machine, out);
        self.report_zone_skew(&at, out);
        let most_ms = ms_of(index.policy.timings.allocate.deadline_s);
        out.schedule_wakeup(index.now.saturating_add(most_ms));
        out.add_action(action);
        Ok(())
    }

    fn take_machine(&mut self, d: &Demand, i: usize, subnet: Option<&str>) {
        self.claims[i].taken = true;
        let reserved = self.reserves.get_mut(&d.cluster_at);
        for set in reserved.into_iter().flat_map(BTreeMap::values_mut) {
            set.remove(&i);
        }
        if let Some(by_kind) = self.own.get_mut(&d.cluster_at) {
            by_kind.retain(|_, firsts| firsts.iter().all(|(_, first)| *first != i));
        }
        self.slots -= 1;
        if let Some(known) = subnet.and_then(|s| self.addresses.get_mut(s)) {
            known.free = known.free.saturating_sub(1);
            known.drop_reservation(d.cluster_at);
        }
        let pool = RuleContext::for_demand(self.fleet, d).pool;
        let place = pool.spec.machine_failure_domain(self.free.ranked[i]);
        count_new_node(self.domain_counts_mut(pool), place);
        self.pools[pool.number].given += 1;
    }

    /// Reports zones that are below their share and have no matching free machine.
    fn report_zone_skew(&mut self, at: &RuleContext<'f, 'a>, out: &mut DecisionDraft<'_>) {
        let pool = at.pool;
        let azs = &at.pool.spec.azs;
        if azs.len() < 2 {
            return;
        }

        let ideal = pool.size / to_u32(azs.len());
        let left = self.best_per_domain(pool, SkipFilter::Taken);
        let load = self.domain_counts_mut(pool);
        let mut short: Vec<&str> = Vec::new();
        for zone in azs {
            let have = to_u32(load.get(&(zone.as_str(), None)).map_or(0, |l| l.0));
            if have < ideal && left.iter().all(|((z, _), _)| z != zone) {
                let facts = facts! {"zone": zone.as_str(), "ideal": ideal, "have": have};
                at.add_cluster_condition(ConditionCode::ZoneSkewTolerated, &facts, out);
                short.push(zone);
            }
        }

        if !short.is_empty() {
            let text = "cannot spread new nodes across all zones: no matching machine is free in zone {zones}";
            let about = at
                .with_rule(Rule::RespectApprovalAndOverrides)
                .pool_subject_and_rule();
            out.explain_action(about, text, facts! {ZONES: short});
        }
    }

    /// Reserves machines and addresses for all of a cluster's missing nodes.
    ///
    /// If there are too few, a cluster that has not started reserves nothing. A queued cluster skips machines that an
    /// earlier queued cluster could use.
    pub(crate) fn reserve_for_cluster(
        &mut self,
        cluster: &'f Cluster<'a>,
        stage: ClusterStage,
    ) -> Result<(), ReservationShortage> {
        self.own.remove(&cluster.number);
        let except = match stage {
            ClusterStage::Queued => SkipFilter::Wanted,
            ClusterStage::Provisioning => SkipFilter::Reserved,
        };

        let pools = cluster.pools.iter();
        let passed = |p| {
            self.matching_machines(p)
                .values()
                .map(|l| l.passed)
                .collect()
        };
        let before: Vec<Vec<[usize; 3]>> = pools.map(passed).collect();

        let mut machines = Vec::new();
        let mut subnets = Vec::new();
        let mut lack: Option<ReservationShortage> = None;
        let mut lacks = |short: ShortageReason, pool: usize, left: usize| {
            let left = to_u32(left);
            lack.get_or_insert(ReservationShortage { short, pool, left });
        };

        // The endpoint's address is taken together with the first control-plane node's.
        let is_new = |p: &&Pool<'_>| p.nodes.iter().all(|node| node.observed.is_none());
        if let Some(cp) = cluster.control_plane_pool().filter(is_new) {
            let subnet = cluster.subnet_for_pool(cp.spec);
            if self.reserve_address(cluster.number, subnet) {
                subnets.push(subnet);
            } else {
                lacks(ShortageReason::Address, 0, 0);
            }
        }

        for (pool_at, pool) in cluster.pools.iter().enumerate() {
            let given = self.pools[pool.number].given;
            let had = machines.len();
            let mut load = self.domain_counts_mut(pool).clone();
            for _ in 0..pool.size.saturating_sub(pool.live).saturating_sub(given) {
                let Some((place, i)) =
                    least_loaded_domain(&load, &self.best_per_domain(pool, except))
                else {
                    lacks(ShortageReason::Machine, pool_at, machines.len() - had);
                    break;
                };

                self.claims[i].reserved = true;
                count_new_node(&mut load, place);
                let places = self.reserves.entry(cluster.number).or_default();
                places.entry(place).or_default().insert(i);
                machines.push(i);

                let subnet = cluster.subnet_for_pool(pool.spec);
                if !self.reserve_address(cluster.number, subnet) {
                    let of_it = subnets.iter().filter(|known| **known == subnet);
                    lacks(ShortageReason::Address, pool_at, of_it.count());
                    break;
                }
                subnets.push(subnet);
            }
        }

        if lack.is_some() && !cluster.has_started_provisioning() {
            for i in machines {
                self.claims[i].reserved = false;
            }
            self.reserves.remove(&cluster.number);
            for subnet in subnets.into_iter().flatten() {
                if let Some(known) = self.addresses.get_mut(subnet) {
                    known.drop_reservation(cluster.number);
                }
            }
            for (pool, passed) in cluster.pools.iter().zip(before) {
                for (of_place, passed) in self.matching_machines(pool).values_mut().zip(passed) {
                    of_place.passed = passed;
                }
            }
        }

        lack.map_or(Ok(()), Err)
    }

    /// Returns up to `wanted` free machines that spread a pool best, given the machines that it has.
    pub(crate) fn choose_for_spread(
        mut self,
        pool: &Pool<'a>,
        own: &[&'a Machine],
        wanted: usize,
    ) -> Vec<&'a Machine> {
        let own_ids: BTreeSet<&str> = own.iter().map(|m| m.system_id.as_str()).collect();
        for (machine, claims) in self.free.ranked.iter().zip(&mut self.claims) {
            claims.taken = own_ids.contains(machine.system_id.as_str());
        }

        let mut load = NodeCountsByDomain::new();
        for machine in own {
            count_new_node(&mut load, pool.spec.machine_failure_domain(machine));
        }

        let mut chosen = Vec::new();
        while chosen.len() < wanted
            && let Some((place, i)) =
                least_loaded_domain(&load, &self.best_per_domain(pool, SkipFilter::Taken))
        {
            self.claims[i].taken = true;
            count_new_node(&mut load, place);
            chosen.push(self.free.ranked[i]);
        }
        chosen
    }

    /// Returns whether unallocated machines match this pool. After a failed demand, this means that they are reserved
    /// for other clusters.
    pub(crate) fn has_machines_reserved_for_others(&mut self, pool: &Pool<'a>) -> bool {
        !self.best_per_domain(pool, SkipFilter::Taken).is_empty()
    }

    /// Returns the earlier queued cluster that holds back machines matching this pool.
    pub(crate) fn reserving_cluster(&mut self, pool: &Pool<'a>) -> Option<&'a str> {
        let free = self.best_per_domain(pool, SkipFilter::Reserved);
        let keeper = free.iter().find_map(|(_, i)| self.claims[*i].wanted)?;
        Some(self.fleet.clusters[keeper].id)
    }

    /// Marks every machine that a queued cluster could use, so that later clusters skip it.
    pub(crate) fn hold_for_queued_cluster(&mut self, cluster: &Cluster<'a>) {
        for pool in &cluster.pools {
            if self.wanted.insert(pool.kind) {
                let fitting = self.matching_machines(pool).values();
                let found: Vec<usize> = fitting.flat_map(|l| l.list.iter().copied()).collect();
                for i in found {
                    self.claims[i].wanted.get_or_insert(cluster.number);
                }
            }
        }
    }

    /// Reserves one address for a cluster. Always succeeds if the subnet is not observed.
    fn reserve_address(&mut self, cluster_at: usize, subnet: Option<&str>) -> bool {
        let Some(known) = subnet.and_then(|s| self.addresses.get_mut(s)) else {
            return true;
        };
        let is_left = known.reserved < known.free;
        if is_left {
            known.reserved += 1;
            *known.by_cluster.entry(cluster_at).or_insert(0) += 1;
        }
        is_left
    }
}
