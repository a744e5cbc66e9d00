//! Statistics that a preview collects: peaks, minimums, periods of reduced capacity and reused machines.
use crate::fleet::etcd::etcd_failure_tolerance;
use crate::fleet::pool::allows_contract_first_fallback;
use crate::model::count_with_noun;
use crate::prelude::*;
use crate::{
    Code, Decision, Explain, Finding, ManagedBy, Millis, Node, Plan, Planner, PoolFigures,
    PoolSpec, PoolStatus, Strategy, SubjectPath, Verb, Verdict, World, cluster_pool_key, decide,
    duration_text,
};

/// Tracks a degraded period: its worst value and its total duration.
#[derive(Default)]
struct DegradedPeriod {
    since_ms: Option<Millis>,
    total_ms: Millis,
    minimum: i64,
    size: i64,
}

impl DegradedPeriod {
    /// Adds the time since the last sample, then records the current value. `None` means not degraded.
    fn record_sample(&mut self, now: Millis, value: Option<(i64, i64)>) {
        if let Some(since) = self.since_ms.take() {
            self.total_ms += now.saturating_sub(since);
        }
        if let Some((value, size)) = value {
            let before = (self.total_ms > 0).then_some(self.minimum);
            self.minimum = before.map_or(value, |minimum| minimum.min(value));
            self.size = size;
            self.since_ms = Some(now);
        }
    }

    /// Describes how long the degraded period lasted, if there was one. It is open-ended if the simulation halted
    /// during it.
    fn duration_description(&self, halted: bool) -> Option<String> {
        if halted && self.since_ms.is_some() {
            Some("until an operator intervenes".to_owned())
        } else {
            (self.total_ms > 0).then(|| format!("for {}", duration_text(self.total_seconds())))
        }
    }

    fn total_seconds(&self) -> u32 {
        to_u32(self.total_ms / 1000)
    }
}

/// Tracks a pool's availability against the number of nodes that it has had so far.
struct PoolAvailability {
    strategy: Strategy,
    /// Whether the zones of the pool are updated independently.
    has_parallel_zones: bool,
    /// Number of nodes that the strategy allows to be unavailable.
    allowed: u32,
    /// The size that the pool last reached.
    had: u32,
    /// Periods with fewer available nodes than the strategy allows.
    below_floor: DegradedPeriod,
    /// Periods with fewer available nodes than before, within the strategy's limit.
    below_size: DegradedPeriod,
}

impl PoolAvailability {
    fn new(pool: &PoolSpec, had: u32, planner: Planner, backend: ManagedBy) -> Self {
        let deployments = pool.split_into_deployments(backend);
        let unavailable = deployments
            .iter()
            .map(|deployment| deployment.surge_and_unavailable().1.min(deployment.size));
        let is_in_turn = pool.updates_zones_in_turn(backend);
        let unavailable = if is_in_turn {
            unavailable.max().unwrap_or(0)
        } else {
            unavailable.fold(0, u32::saturating_add)
        };
        let may_shrink = planner == Planner::Engine && allows_contract_first_fallback(pool);
        Self {
            strategy: pool.strategy,
            has_parallel_zones: deployments.len() > 1 && !is_in_turn,
            allowed: unavailable.max(may_shrink.into()),
            had,
            below_floor: DegradedPeriod::default(),
            below_size: DegradedPeriod::default(),
        }
    }

    fn record_sample(&mut self, now: Millis, serving: bool, pool: &PoolStatus) {
        self.had = self.had.max(pool.available).min(pool.size);
        let value = (pool.available.into(), self.had.into());
        let is_degraded = serving && pool.available < self.had;
        let is_below = pool.available < pool.size.saturating_sub(self.allowed);
        self.below_floor
            .record_sample(now, (is_degraded && is_below).then_some(value));
        self.below_size
            .record_sample(now, (is_degraded && !is_below).then_some(value));
    }

    const fn availability_hint(&self) -> &'static str {
        match self.strategy {
            Strategy::ExpandFirst => "add a spare machine to keep the pool at its full size",
            Strategy::ContractFirst => {
                "to keep the pool at its full size, use Expand First with a spare machine"
            }
            Strategy::Custom { .. } => "lower `max_unavailable` to keep more nodes available",
        }
    }
}

/// Returns a tracker for each pool, starting from the pool's initial node count.
fn availability_trackers(world: &World, planner: Planner) -> BTreeMap<String, PoolAvailability> {
    let mut joined: BTreeMap<String, u32> = BTreeMap::new();
    for node in world
        .observed
        .nodes
        .iter()
        .filter(|node| node.joined_ms.is_some())
    {
        let key = cluster_pool_key(&node.cluster, &node.pool);
        *joined.entry(key).or_default() += 1;
    }
    let backends: BTreeMap<_, _> = world
        .desired
        .clusters
        .iter()
        .map(|cluster| (&cluster.id, cluster.managed_by))
        .collect();
    let pools = world.desired.pools().map(|(id, pool)| {
        let key = cluster_pool_key(id, &pool.id);
        let reached = world
            .memory
            .pools
            .get(&key)
            .and_then(|memory| memory.reached);
        let had = reached.max(joined.get(&key).copied()).unwrap_or(0);
        (
            key,
            PoolAvailability::new(
                pool,
                had,
                planner,
                backends.get(id).copied().unwrap_or_default(),
            ),
        )
    });
    pools.collect()
}

/// Number of joined nodes, keyed by pool and then by zone.
type NodeCountsByZone = BTreeMap<String, BTreeMap<String, u32>>;

fn count_nodes_by_zone(world: &World) -> NodeCountsByZone {
    let mut spread = NodeCountsByZone::new();
    let observed = &world.observed;
    let is_there = |node: &&Node| node.joined_ms.is_some() && node.object;
    for node in observed.nodes.iter().filter(is_there) {
        let at = node
            .system_id
            .as_deref()
            .and_then(|id| observed.machine_index(id));
        let zone = at
            .map(|at| &observed.machines[at].zone)
            .or(node.zone.as_ref());
        let zones = spread.entry(cluster_pool_key(&node.cluster, &node.pool));
        let zones = zones.or_default();
        *zones.entry(zone.cloned().unwrap_or_default()).or_default() += 1;
    }
    spread
}

/// Builds the `W_WOULD_WAIT` warning for a step at which Cluster API continues but the engine would wait.
pub(super) fn would_wait_warning(path: String, why: &str, hint: &str, rule: &str) -> Finding {
    let message = format!("the rolling update will continue although this may be unsafe: {why}");
    let finding = Finding::new(Code::WouldWait, path, message);
    finding.hint(hint).with_arg(arg::RULE, rule)
}

#[derive(Default)]
pub(crate) struct PreviewStatistics {
    planner: Planner,
    spread: NodeCountsByZone,
    peak_machines: BTreeMap<String, u32>,
    total_peak_machines: u32,
    total_min_available: Option<u32>,
    peak_ips: BTreeMap<String, u32>,
    min_available: BTreeMap<String, u32>,
    /// Like `min_available`, but includes provisioning and deletion.
    fewest_available: BTreeMap<String, u32>,
    initial_machines: BTreeMap<String, u32>,
    min_tolerance: BTreeMap<String, i32>,
    /// Periods in which etcd tolerates no member failure, by cluster.
    zero_tolerance: BTreeMap<String, DegradedPeriod>,
    /// Periods in which etcd has no quorum, by cluster.
    lost: BTreeMap<String, DegradedPeriod>,
    pools: BTreeMap<String, PoolAvailability>,
    released: BTreeSet<String>,
    reused: u32,
    fallbacks: u32,
    would_wait: BTreeMap<(String, String), String>,
    free_ips: BTreeMap<String, u32>,
}

impl PreviewStatistics {
    pub(crate) fn new(world: &World, planner: Planner) -> Self {
        let subnets = world.observed.subnets.iter();
        Self {
            planner,
            spread: count_nodes_by_zone(world),
            pools: availability_trackers(world, planner),
            free_ips: subnets
                .map(|subnet| (subnet.id.clone(), subnet.free_ips))
                .collect(),
            ..Self::default()
        }
    }

    /// Samples the state that a decision was based on. `parked` is the number of nodes in pools that it did not see.
    pub(crate) fn sample_decision(&mut self, world: &World, decision: &Decision, parked: u32) {
        let now = world.now_ms;
        let mut held = parked;
        let mut available = parked;
        for (id, status) in decision.status.clusters.iter().chain(&decision.status.pcgs) {
            // A low node count is expected during provisioning and deletion, so it is not a risk.
            let serving = status.state.is_serving();
            for (pool, pool_status) in &status.pools {
                let key = cluster_pool_key(id, pool);
                record_extreme(&mut self.peak_machines, &key, pool_status.held, u32::max);
                held = held.saturating_add(pool_status.held);
                available = available.saturating_add(pool_status.available);

                if let Some(fewest) = self.fewest_available.get_mut(&key) {
                    *fewest = pool_status.available.min(*fewest);
                } else {
                    self.fewest_available
                        .insert(key.clone(), pool_status.available);
                    self.initial_machines.insert(key.clone(), pool_status.held);
                }
                if serving {
                    record_extreme(
                        &mut self.min_available,
                        &key,
                        pool_status.available,
                        u32::min,
                    );
                }
                if let Some(availability) = self.pools.get_mut(&key) {
                    availability.record_sample(now, serving, pool_status);
                }
            }

            let view = if serving {
                world.observed.etcd.get(id)
            } else {
                None
            };
            let seen = view.map(|view| {
                let voters = view.members.iter().filter(|member| !member.learner);
                (
                    etcd_failure_tolerance(&view.members),
                    to_u32(voters.count()),
                )
            });
            self.record_etcd_tolerance(now, id, seen);
        }

        self.total_peak_machines = self.total_peak_machines.max(held);
        self.total_min_available = Some(
            self.total_min_available
                .map_or(available, |lowest| lowest.min(available)),
        );

        for subnet in &world.observed.subnets {
            let most = self
                .free_ips
                .get(&subnet.id)
                .copied()
                .unwrap_or(subnet.free_ips);
            self.record_extra_addresses(&subnet.id, most.saturating_sub(subnet.free_ips));
        }

        if self.planner == Planner::ClusterApi {
            let pools = self.drained_pools_without_warning(decision);
            if !pools.is_empty() {
                self.record_engine_warnings(world, &pools);
            }
        }
    }

    /// Records the number of additional addresses that are in use in a subnet.
    pub(crate) fn record_extra_addresses(&mut self, subnet: &str, more: u32) {
        let peak = self.peak_ips.entry(subnet.to_owned()).or_insert(0);
        *peak = (*peak).max(more);
    }

    /// Records a running cluster's etcd failure tolerance and voter count.
    pub(crate) fn record_etcd_tolerance(
        &mut self,
        now: Millis,
        id: &str,
        seen: Option<(i32, u32)>,
    ) {
        if let Some((left, _)) = seen {
            record_extreme(&mut self.min_tolerance, id, left, i32::min);
        }
        let value = seen.map(|(left, voters)| (i64::from(left), i64::from(voters)));
        let is_weak = seen.is_some_and(|(left, voters)| left == 0 && voters > 1);
        let is_lost = seen.is_some_and(|(left, _)| left < 0);
        for (periods, is_degraded) in [
            (&mut self.zero_tolerance, is_weak),
            (&mut self.lost, is_lost),
        ] {
            let period = periods.entry(id.to_owned()).or_default();
            period.record_sample(now, if is_degraded { value } else { None });
        }
    }

    /// Counts the reused machines and the strategy fallbacks in a decision.
    pub(crate) fn record_actions_taken(&mut self, decision: &Decision) {
        for action in &decision.actions {
            match &action.verb {
                Verb::Release { system_id, .. } => {
                    self.released.insert(system_id.clone());
                }
                Verb::Allocate { system_id, .. } if self.released.remove(system_id) => {
                    self.reused += 1;
                }
                _ => {}
            }
        }
        let fell_back = |explanation: &&Explain| {
            explanation.verdict == Verdict::Did && explanation.facts.has(arg::ON_NO_SPARE)
        };
        self.fallbacks += to_u32(decision.explain.iter().filter(fell_back).count());
    }

    /// Returns the pools that this decision drains and that have no `W_WOULD_WAIT` warning yet.
    fn drained_pools_without_warning(&self, decision: &Decision) -> BTreeSet<String> {
        let drains = decision.actions.iter();
        let drains = drains.filter(|action| matches!(action.verb, Verb::Drain { .. }));
        let pools =
            drains.filter_map(|action| Some(cluster_pool_key(action.cluster()?, action.pool()?)));
        let is_known = |pool: &String| self.would_wait.keys().any(|(seen, _)| seen == pool);
        pools.filter(|pool| !is_known(pool)).collect()
    }

    /// Runs the engine's rules on `w`, and records a warning for each of these pools that they would block.
    pub(super) fn record_engine_warnings(&mut self, world: &World, pools: &BTreeSet<String>) {
        let waits = decide(world).explain.into_iter();
        for explanation in waits.filter(|explanation| explanation.verdict == Verdict::Blocked) {
            let key = explanation.path().pool_key().to_owned();
            if pools.contains(&key) {
                self.would_wait
                    .insert((key, explanation.rule), explanation.message);
            }
        }
    }

    /// Warns about pools whose nodes end up in fewer zones, although those zones are still allowed.
    fn lost_zone_warnings(&self, world: &World) -> Vec<Finding> {
        let after = count_nodes_by_zone(world);
        let lost = |(id, pool): (&String, &PoolSpec)| {
            let key = cluster_pool_key(id, &pool.id);
            let before = self.spread.get(&key)?;
            let after = after.get(&key)?;
            let may_use = |zone: &&String| pool.azs.is_empty() || pool.azs.contains(zone);
            let had = before.keys().filter(may_use).count();
            if after.len() >= had.min(to_usize(pool.size)) {
                return None;
            }

            let without = before.keys().filter(|zone| !after.contains_key(*zone));
            let without: Vec<String> = without.cloned().collect();
            let zones = count_with_noun(after.len(), "zone", "zones");
            let text = format!(
                "pool \"{key}\" will span {zones} instead of {had}, with no node left in zone {}",
                without.join(", ")
            );
            let hint = "add matching machines in that zone, or use Contract First, which can reuse each node's machine";
            let finding = Finding::new(Code::ZoneSpread, key, text);
            Some(finding.hint(hint).with_arg(arg::ZONES, without))
        };

        let clusters = world.desired.clusters.iter();
        let pools = clusters.flat_map(|cluster| {
            cluster
                .pools()
                .map(move |pool_spec| (&cluster.id, pool_spec))
        });
        pools.filter_map(lost).collect()
    }

    /// Explains why a Contract First pool holds more machines than its size.
    fn spare_machine_notes(&self, world: &World) -> Vec<String> {
        let mut notes = Vec::new();
        for (id, pool) in world.desired.pools() {
            let key = cluster_pool_key(id, &pool.id);
            let counts = self
                .initial_machines
                .get(&key)
                .zip(self.peak_machines.get(&key));
            let extra = counts.map_or(0, |(initial, peak)| {
                peak.saturating_sub(pool.size.max(*initial))
            });

            if pool.strategy == Strategy::ContractFirst && extra > 0 {
                let name = &pool.id;
                let machines = count_with_noun(extra, "spare machine", "spare machines");
                notes.push(format!(
                    "Contract First uses {machines} in pool \"{name}\", so that a new node need not wait \
                     for MAAS to release the old machine."
                ));
            }
        }
        notes
    }

    /// Warns about the periods in which etcd has no quorum, or would lose it with one more failure.
    fn etcd_warnings(&self, halted: bool) -> Vec<Finding> {
        let quorum_hint = "restore etcd quorum, which the Kubernetes API needs";
        let tolerance_hint =
            "schedule the change for a time when a control-plane outage is acceptable";
        let risks = [
            (&self.lost, "has no quorum", quorum_hint),
            (
                &self.zero_tolerance,
                "cannot tolerate a member failure",
                tolerance_hint,
            ),
        ];

        let mut warnings = Vec::new();
        for (periods, state, hint) in risks {
            for (id, period) in periods {
                let Some(duration) = period.duration_description(halted) else {
                    continue;
                };
                let args = facts! {SECONDS: period.total_seconds(), "tolerance": period.minimum};
                let text = format!("etcd of cluster \"{id}\" {state} {duration}");
                let finding = Finding::new(Code::ToleranceZero, id.clone(), text);
                warnings.push(finding.hint(hint).args(args));
            }
        }
        warnings
    }

    /// Warns about the periods in which a pool has fewer available nodes than its floor or its size.
    fn availability_warnings(&self, halted: bool) -> Vec<Finding> {
        let mut warnings = Vec::new();
        for (key, availability) in &self.pools {
            let floor_hint = "repair the unavailable nodes before you apply the change";
            let risks = [
                (Code::BelowFloor, &availability.below_floor, floor_hint),
                (
                    Code::BelowSize,
                    &availability.below_size,
                    availability.availability_hint(),
                ),
            ];

            let pool = SubjectPath::parse(key).without_cluster().unwrap_or(key);
            for (code, period, hint) in risks {
                let Some(duration) = period.duration_description(halted) else {
                    continue;
                };
                let DegradedPeriod { minimum, size, .. } = *period;
                let nodes = count_with_noun(size, "node", "nodes");
                let text = if minimum == 0 && size > 1 && availability.has_parallel_zones {
                    format!(
                        "the whole pool \"{pool}\" can be down: its zones are updated at the same time, \
                         which leaves 0 of {nodes} available {duration}"
                    )
                } else {
                    format!("pool \"{pool}\" has only {minimum} of {nodes} available {duration}")
                };
                let args = facts! {SECONDS: period.total_seconds(), AVAILABLE: minimum, SIZE: size};
                warnings.push(Finding::new(code, key.clone(), text).hint(hint).args(args));
            }
        }
        warnings
    }

    /// Writes the statistics and risks into the plan. If `halted` is true, current degraded periods are open-ended.
    pub(crate) fn write_into_plan(self, plan: &mut Plan, world: &World, halted: bool) {
        plan.risks.extend(self.lost_zone_warnings(world));
        plan.risks.extend(self.etcd_warnings(halted));
        plan.risks.extend(self.availability_warnings(halted));
        plan.notes.extend(self.spare_machine_notes(world));

        plan.total_peak_machines = self.total_peak_machines;
        plan.total_min_available = self.total_min_available.unwrap_or(0);
        let pools = self.peak_machines.iter().filter_map(|(key, peak)| {
            let (cluster, name) = SubjectPath::parse(key).split_after_cluster()?;
            Some(PoolFigures {
                cluster: cluster.to_owned(),
                name: name.to_owned(),
                peak_machines: *peak,
                min_available: self.fewest_available.get(key).copied().unwrap_or(0),
                replaced_because: None,
            })
        });
        plan.pools = pools.collect();
        plan.peak_machines = self.peak_machines;
        plan.peak_ips = self.peak_ips;
        plan.min_available = self.min_available;
        plan.min_etcd_tolerance = self.min_tolerance;
        plan.machines_reused = self.reused;
        plan.fallbacks_used = self.fallbacks;

        for ((pool, rule), message) in self.would_wait {
            let hint = "resolve this before you apply the change";
            plan.risks
                .push(would_wait_warning(pool, &message, hint, &rule));
        }
    }
}

/// Keeps the minimum or maximum of a key's values. Unlike `entry`, it copies the key only once.
fn record_extreme<T: Copy>(
    extremes: &mut BTreeMap<String, T>,
    key: &str,
    value: T,
    pick: fn(T, T) -> T,
) {
    if let Some(extreme) = extremes.get_mut(key) {
        *extreme = pick(*extreme, value);
    } else {
        extremes.insert(key.to_owned(), value);
    }
}
