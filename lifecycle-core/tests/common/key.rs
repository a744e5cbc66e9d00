//! State keys, which decide when the search treats two states as equal.
//!
//! A key contains everything that a decision, an invariant or the simulation can still read. States that differ only in
//! names have the same key. Every struct is destructured, and `search::state_key_handles_every_field` requires each
//! field here. `search::the_reduction_changes_no_verdict` compares the result with the exact search, state by state.
//!
//! The key can safely omit:
//! * **Timestamps** that are no longer read, and the part of an age beyond its highest threshold ("active clocks").
//!   Each [`KeyBuilder::capped_age`] call names its threshold. No scope reaches the 24 hours after which a failure
//!   expires.
//! * **Creation times** of joined nodes. Only their order is read, for removal, leader transfer and reclaiming.
//! * **Node names**. They only break ties in string order, and are never reused. A node is identified by the rank of
//!   its name in its cluster.
//! * **System IDs**. Identical machines are interchangeable. A machine is identified by its properties, its memory and
//!   all references to it.
//! * **Policy and desired state**. They are constant within a scope, except for requests.
use std::hash::{DefaultHasher, Hash, Hasher};

use lifecycle_core::{
    Action, ClusterMemory, ClusterObs, ClusterSpec, DrainBy, DrainState, Effect, EtcdMember,
    EtcdView, Machine, MachineMemory, MassFailure, Memory, Millis, Node, NodeMemory, Observed,
    PendingAction, PoolMemory, PoolSpec, RolloutMemory, Simulation, Subnet, Verb, World,
};

use super::terms::is_being_released;

const FORCE_DELETE_WAIT_S: u32 = 900;
const HOUR_S: u32 = 3600;
const ORPHAN_GRACE_S: u32 = 120;
const STALE_MEMBER_GRACE_S: u32 = 300;
const UNKNOWN_ETCD_DRAIN_GRACE_S: u32 = 300;
const DAY_MS: Millis = 86_400_000;

/// Hashes everything that affects the simulation's future behavior.
pub fn hash_simulation(sim: &Simulation, to: &mut impl Hasher) {
    KeyBuilder::new(sim).hash_state(to);
}

struct KeyBuilder<'w> {
    w: &'w World,
    sim: &'w Simulation,
    /// Sorted cluster and node names of all referenced nodes.
    names: Vec<(&'w str, &'w str)>,
    /// Hash of each machine, in observation order.
    machines: Vec<u64>,
}

impl<'w> KeyBuilder<'w> {
    fn new(sim: &'w Simulation) -> Self {
        let w = &sim.world;
        let o = &w.observed;
        let mut names: Vec<(&str, &str)> = Vec::new();
        names.extend(o.nodes.iter().map(|n| (n.cluster.as_str(), n.id.as_str())));
        for (c, view) in &o.etcd {
            let members = view.members.iter();
            names.extend(members.flat_map(|m| {
                let node = m.node.as_deref();
                [Some(m.name.as_str()), node]
                    .into_iter()
                    .flatten()
                    .map(|n| (c.as_str(), n))
            }));
        }
        let owners = o.machines.iter().filter_map(|m| m.owner.as_ref());
        names.extend(owners.filter_map(|o| Some((o.cluster.as_str(), o.node.as_deref()?))));
        let begun = o.pending.iter().map(|p| &p.action);
        names.extend(begun.filter_map(|a| Some((a.cluster()?, a.node()?))));
        names.sort_unstable();
        names.dedup();
        let mut walk = Self {
            w,
            sim,
            names,
            machines: Vec::new(),
        };
        walk.machines = o.machines.iter().map(|m| walk.hash_machine(m)).collect();
        walk
    }

    fn node_name_rank(&self, cluster: &str, node: &str) -> Option<usize> {
        let first = self.names.partition_point(|(c, _)| *c < cluster);
        let at = self.names.binary_search(&(cluster, node)).ok()?;
        Some(at - first)
    }

    fn machine_hash_by_id(&self, system_id: &str) -> Option<u64> {
        let mut list = self.w.observed.machines.iter();
        let at = list.position(|m| m.system_id == system_id)?;
        self.machines.get(at).copied()
    }

    /// Returns the age of `t`, capped because no rule distinguishes ages above `threshold_s`.
    fn capped_age(&self, t: Millis, threshold_s: u32) -> Millis {
        (self.w.now_ms - t).min(i64::from(threshold_s) * 1000)
    }

    /// Returns the maximum time without progress before a rollout is suspended.
    fn progress_deadline_s(&self, spec: Option<&PoolSpec>) -> u32 {
        let t = &self.w.policy.timings;
        let machines = self.w.observed.machines.iter();
        let most_gb = machines.map(|m| m.disk_gb.iter().sum()).max().unwrap_or(0);
        let erase = t.erase(spec.map(|p| p.erase).unwrap_or_default(), most_gb);
        let path = [
            t.allocate, t.deploy, t.join, t.settle, t.drain, t.remove, t.release, erase,
        ];
        3 * path.iter().map(|step| step.p90_s).sum::<u32>()
    }

    fn cluster_spec(&self, cluster: &str) -> Option<&'w ClusterSpec> {
        self.w.desired.clusters.iter().find(|c| c.id == cluster)
    }

    /// Looks up the pool of a cluster or gateway.
    fn pool_spec(&self, cluster: &str, pool: &str) -> Option<&'w PoolSpec> {
        let gateways = || {
            let mut list = self.w.desired.pcgs.iter();
            list.find(|g| g.id == cluster).map(|g| &g.pool)
        };
        let of_cluster = self.cluster_spec(cluster).and_then(|c| c.pool(pool));
        of_cluster.or_else(gateways)
    }

    fn rollout_memory(&self, cluster: &str, pool: &str) -> Option<&'w RolloutMemory> {
        let key = format!("{cluster}/{pool}");
        self.w.memory.pools.get(&key)?.rollout.as_ref()
    }

    fn hash_state(&self, to: &mut impl Hasher) {
        for (cluster, name) in &self.names {
            (cluster, name.rsplit_once('-').map(|(pool, _)| pool)).hash(to);
        }
        self.hash_requests(to);
        let Observed {
            as_of_ms,
            machines: _,
            nodes,
            etcd,
            clusters,
            pcgs,
            subnets,
            pending,
            unread,
            ..
        } = &self.w.observed;
        unread.hash(to);
        self.capped_age(*as_of_ms, self.w.policy.observation_max_age_s)
            .hash(to);
        let mut machines = self.machines.clone();
        machines.sort_unstable();
        machines.hash(to);
        let mut nodes: Vec<&Node> = nodes.iter().collect();
        nodes.sort_unstable_by_key(|n| (&n.cluster, n.created_ms, &n.id));
        nodes.len().hash(to);
        for n in nodes {
            self.hash_node(n, to);
        }
        for (c, view) in etcd {
            self.hash_etcd(c, view, to);
        }
        for (c, obs) in clusters {
            self.hash_cluster(c, obs, to);
        }
        assert!(pcgs.is_empty(), "Palette's gateways are not searched");
        for s in subnets {
            let Subnet {
                id,
                cidr: _,
                free_ips,
                gateway: _,
                reserved: _,
                ..
            } = s;
            (id, free_ips).hash(to);
        }
        pending.len().hash(to);
        for p in pending {
            let PendingAction {
                action, issued_ms, ..
            } = p;
            self.hash_verb(action, to);
            // No action has a longer deadline.
            let most = self.w.policy.timings.deploy.deadline_s;
            self.capped_age(*issued_ms, most).hash(to);
        }
        self.hash_memory(to);
        for (at, effect) in self.sim.to_come() {
            (at - self.w.now_ms).hash(to);
            self.hash_effect(effect, to);
        }
    }

    /// Hashes the requests made during the search.
    fn hash_requests(&self, to: &mut impl Hasher) {
        let ages = |t: Option<Millis>| t.map(|t| self.capped_age(t, FORCE_DELETE_WAIT_S));
        for c in &self.w.desired.clusters {
            let complete = self.w.observed.clusters.get(&c.id);
            let complete = complete.and_then(|o| o.provisioned_ms);
            ages(c.delete_requested_ms).hash(to);
            ages(c.abort_requested_ms).hash(to);
            (
                c.delete_requested_ms >= complete,
                c.abort_requested_ms < complete,
            )
                .hash(to);
        }
        for g in &self.w.desired.pcgs {
            ages(g.delete_requested_ms).hash(to);
        }
    }

    fn hash_machine(&self, m: &Machine) -> u64 {
        let Machine {
            system_id,
            hostname: _,
            status,
            status_since_ms,
            locked,
            zone,
            resource_pool,
            arch,
            cpu,
            mem_mib,
            disk_gb,
            tags,
            power,
            owner,
            excluded,
            reservation,
            planned,
            ..
        } = m;
        let mut h = DefaultHasher::new();
        let to = &mut h;
        (*status as u8, locked, zone, resource_pool, arch).hash(to);
        (cpu, mem_mib, disk_gb, tags, *power as u8).hash(to);
        let excluded = excluded.as_ref().map(|it| it.until_ms - self.w.now_ms);
        (excluded.filter(|left| *left > 0), reservation).hash(to);
        if let Some(it) = planned {
            (&it.cluster, &it.pool, it.position).hash(to);
        }
        if let Some(o) = owner {
            let node = o
                .node
                .as_deref()
                .and_then(|n| self.node_name_rank(&o.cluster, n));
            (&o.cluster, &o.pool, node).hash(to);
        }
        // The status timestamp matters only during a release.
        let t = &self.w.policy.timings;
        let erase = owner
            .as_ref()
            .and_then(|o| self.pool_spec(&o.cluster, o.pool.as_deref()?));
        let erase = t.erase(
            erase.map(|p| p.erase).unwrap_or_default(),
            disk_gb.iter().sum(),
        );
        let deadline_s = t.release.deadline_s + erase.deadline_s;
        let back = status_since_ms.filter(|_| is_being_released(m));
        back.map(|t| self.capped_age(t, deadline_s)).hash(to);
        self.hash_machine_memory(m, back, to);
        // Hash the references to this machine.
        let o = &self.w.observed;
        for n in &o.nodes {
            if n.system_id.as_ref() == Some(system_id) {
                (&n.cluster, self.node_name_rank(&n.cluster, &n.id)).hash(to);
            }
        }
        for p in &o.pending {
            if let Verb::Allocate { system_id: s, .. }
            | Verb::Deploy { system_id: s, .. }
            | Verb::Release { system_id: s, .. } = &p.action.verb
                && s == system_id
            {
                p.action.verb.name().hash(to);
                (
                    p.action.cluster(),
                    self.node_name_rank(
                        p.action.cluster().unwrap_or(""),
                        p.action.node().unwrap_or(""),
                    ),
                )
                    .hash(to);
            }
        }
        for (pool, k) in &self.w.memory.pools {
            let failed = k.rollout.as_ref().map(|r| &r.failed_machines);
            if failed.is_some_and(|list| list.contains(system_id)) {
                pool.hash(to);
            }
        }
        for (c, k) in &o.clusters {
            if k.orphans.contains(system_id) {
                (c, 'o').hash(to);
            }
        }
        for (at, effect) in self.sim.to_come() {
            let (kind, id) = match effect {
                Effect::Deployed(id) => (0, id),
                Effect::Erasing(id) => (1, id),
                Effect::Back(id) => (2, id),
                _ => continue,
            };
            if id == system_id {
                (kind, at - self.w.now_ms).hash(to);
            }
        }
        h.finish()
    }

    /// Hashes the memory of a machine. `back` is the time when its release started.
    fn hash_machine_memory(&self, m: &Machine, back: Option<Millis>, to: &mut impl Hasher) {
        let Some(k) = self.w.memory.machines.get(&m.system_id) else {
            return;
        };
        let MachineMemory {
            failures,
            quarantined_until_ms,
            excluded,
            returning_since_ms,
            stuck,
            orphan_since_ms,
            tries,
            tried_ms,
            ..
        } = k;
        let now = self.w.now_ms;
        // More failures lengthen the next quarantine and lower the machine's rank.
        failures
            .iter()
            .filter(|t| now - **t < DAY_MS)
            .count()
            .hash(to);
        quarantined_until_ms
            .map(|t| t - now)
            .filter(|left| *left > 0)
            .hash(to);
        excluded.is_some().hash(to);
        orphan_since_ms
            .map(|t| self.capped_age(t, ORPHAN_GRACE_S))
            .hash(to);
        // This memory is cleared once the machine is free.
        if is_being_released(m) {
            (stuck, tries, tried_ms.map(|t| self.capped_age(t, HOUR_S))).hash(to);
            if back.is_none() {
                returning_since_ms.map(|t| now - t).hash(to);
            }
        }
    }

    fn hash_node(&self, n: &Node, to: &mut impl Hasher) {
        let Node {
            id,
            cluster,
            pool,
            // Hashed with the references to the machine.
            system_id,
            revision,
            k8s_version,
            created_ms,
            joined_ms,
            zone,
            object,
            ready,
            ready_since_ms,
            cordoned,
            maintenance,
            out_of_service,
            unready,
            failed,
            must_go,
            must_stay,
            rejoining,
            endpoint_attached,
            inplace_revision,
            drain,
            facts,
            ..
        } = n;
        if *facts != Default::default() {
            format!("{facts:?}").hash(to);
        }
        (cluster, pool, self.node_name_rank(cluster, id)).hash(to);
        (revision, zone, object, *ready as u8, cordoned).hash(to);
        k8s_version.map(|v| (v.major, v.minor, v.patch)).hash(to);
        (*maintenance as u8, endpoint_attached, inplace_revision).hash(to);
        (unready, failed, must_go, must_stay, rejoining).hash(to);
        out_of_service.is_some().hash(to);
        let broken = self.sim.failed_nodes();
        broken
            .filter(|(c, x)| c == cluster && x == id)
            .count()
            .hash(to);
        let list = &self.w.observed.machines;
        let machine = list
            .iter()
            .find(|m| Some(&m.system_id) == system_id.as_ref());
        let leaves = machine.is_none_or(is_being_released);
        let (policy, t) = (&self.w.policy, &self.w.policy.timings);
        let spec = self.pool_spec(cluster, pool);
        let failures = || {
            let k = self.w.memory.machines.get(system_id.as_ref()?)?;
            Some(k.failures.iter())
        };
        let failed_since = |since: Millis| failures().is_some_and(|mut f| f.any(|t| *t >= since));
        joined_ms.is_some().hash(to);
        if let Some(joined) = *joined_ms {
            // Hash the order relative to the rollout's last failure and suspension. The time matters only if pools wait
            // for it.
            let r = self.rollout_memory(cluster, pool);
            let after = |t: Option<Millis>| t.is_some_and(|t| joined > t);
            r.map(|r| (after(r.failed_ms), after(r.frozen_ms))).hash(to);
            // The next decision counts the last success as progress if it is later than the remembered progress.
            let key = format!("{cluster}/{pool}");
            if r.is_some_and(|r| joined > r.last_progress_ms) && self.is_pool_busy(&key) {
                self.capped_age(joined, self.progress_deadline_s(spec))
                    .hash(to);
            }
            self.capped_age(joined, spec.map_or(0, |p| p.node_repave_interval_s))
                .hash(to);
            if r.is_some_and(|r| {
                r.failed_machines.len() > 1 && Some(&r.revision) == revision.as_ref()
            }) {
                (self.w.now_ms - joined < DAY_MS).hash(to);
            }
        } else {
            // The deadlines of the creation steps add up. A node's failure is counted only once.
            let most = t.allocate.deadline_s
                + t.deploy.deadline_s
                + t.join.deadline_s
                + t.settle.deadline_s;
            (
                self.capped_age(*created_ms, most),
                failed_since(*created_ms),
            )
                .hash(to);
        }
        if !leaves {
            // The age matters until a Ready node has settled, and for a NotReady node that had joined.
            let threshold_s = match (ready.is_true(), joined_ms.is_some()) {
                (true, false) => Some(policy.settle_s),
                (false, true) => Some(policy.grace_s),
                _ => None,
            };
            let seen = ready_since_ms.zip(threshold_s);
            seen.map(|(t, s)| self.capped_age(t, s)).hash(to);
        }
        (
            drain.by as u8,
            drain.state as u8,
            drain.pods_left,
            &drain.blocker,
        )
            .hash(to);
        if drain.by == DrainBy::Engine && !leaves {
            let Some(started) = drain.started_ms else {
                return;
            };
            let deadline_s = spec
                .map_or(0, |p| p.drain_deadline_s)
                .max(policy.bad_drain_s);
            let threshold_s = if drain.state == DrainState::Done {
                UNKNOWN_ETCD_DRAIN_GRACE_S
            } else {
                deadline_s.max(UNKNOWN_ETCD_DRAIN_GRACE_S)
            };
            (self.capped_age(started, threshold_s), failed_since(started)).hash(to);
        }
    }

    fn hash_etcd(&self, cluster: &str, view: &EtcdView, to: &mut impl Hasher) {
        let EtcdView {
            as_of_ms,
            reachable,
            members,
            ..
        } = view;
        let age = self.capped_age(*as_of_ms, self.w.policy.etcd_view_max_age_s);
        (cluster, age, reachable, members.len()).hash(to);
        for m in members {
            let EtcdMember {
                // Derived from the name.
                member_id: _,
                name,
                node,
                peer_ips,
                learner,
                healthy,
                leader,
                ..
            } = m;
            let node = node.as_deref().map(|n| self.node_name_rank(cluster, n));
            (
                self.node_name_rank(cluster, name),
                node,
                peer_ips.len(),
                learner,
                *healthy as u8,
                leader,
            )
                .hash(to);
        }
    }

    fn hash_cluster(&self, id: &str, obs: &ClusterObs, to: &mut impl Hasher) {
        let ClusterObs {
            state,
            message,
            initialized,
            provisioned_ms,
            update_started_ms,
            deletion_started_ms,
            abort_started_ms,
            // Hashed with the references to the machines.
            orphans: _,
            rebuilding,
            requested_ms: _,
            ..
        } = obs;
        rebuilding.hash(to);
        (id, state, message, initialized, provisioned_ms.is_some()).hash(to);
        (deletion_started_ms.is_some(), abort_started_ms.is_some()).hash(to);
        // The update's start time is recorded again if a rollout began after it, so only their order matters.
        update_started_ms.is_some().hash(to);
        for (key, k) in &self.w.memory.pools {
            if key.split('/').next() == Some(id) {
                let began = k.rollout.as_ref().map(|r| r.started_ms);
                (began > *update_started_ms).hash(to);
            }
        }
    }

    fn hash_memory(&self, to: &mut impl Hasher) {
        let Memory {
            v: _,
            // The clock of a search never goes back.
            clock_hwm_ms: _,
            clusters,
            pools,
            nodes,
            machines: _,
            ..
        } = &self.w.memory;
        for (id, k) in clusters {
            let ClusterMemory {
                terminating_since_ms,
                mass_failure,
                ghosts,
                doubted_since_ms,
                ..
            } = k;
            doubted_since_ms.is_some().hash(to);
            (
                id,
                terminating_since_ms.map(|t| self.capped_age(t, FORCE_DELETE_WAIT_S)),
            )
                .hash(to);
            if let Some(m) = mass_failure {
                let MassFailure {
                    // Only compared with `resumed_ms`, and the search never resumes.
                    since_ms: _,
                    clear,
                    as_of_ms,
                    ..
                } = m;
                (clear, *as_of_ms == self.w.observed.as_of_ms).hash(to);
            }
            let members = self.w.observed.etcd.get(id);
            for m in members.iter().flat_map(|v| &v.members) {
                if let Some(t) = ghosts.get(&m.member_id) {
                    (
                        self.node_name_rank(id, &m.name),
                        self.capped_age(*t, STALE_MEMBER_GRACE_S),
                    )
                        .hash(to);
                }
            }
        }
        for (key, k) in pools {
            let PoolMemory {
                // New names are always unused, so the counter does not matter.
                last_k: _,
                reached,
                last_cancel_ms,
                rollout,
                ..
            } = k;
            let hold_s = self.w.policy.cancel_hold_s;
            let cancelled = last_cancel_ms.map(|t| self.capped_age(t, hold_s));
            (
                key,
                reached,
                cancelled.filter(|a| *a < i64::from(hold_s) * 1000),
            )
                .hash(to);
            if let Some(r) = rollout {
                let RolloutMemory {
                    revision,
                    // This time is only compared with `update_started_ms`.
                    started_ms: _,
                    last_progress_ms,
                    failures,
                    // Hashed with the references to the machines.
                    failed_machines: _,
                    failed_ms,
                    frozen_ms,
                    ..
                } = r;
                (
                    revision,
                    failures,
                    failed_ms.map(|t| self.capped_age(t, HOUR_S)),
                    frozen_ms.is_some(),
                )
                    .hash(to);
                // Each decision resets this while nothing is in progress. It is read again when a success ends a suspension.
                if self.is_pool_busy(key) {
                    let pool = key.split_once('/').and_then(|(c, p)| self.pool_spec(c, p));
                    self.capped_age(*last_progress_ms, self.progress_deadline_s(pool))
                        .hash(to);
                }
            }
        }
        for n in &self.w.observed.nodes {
            let Some(k) = nodes.get(&format!("{}/{}", n.cluster, n.id)) else {
                continue;
            };
            let NodeMemory {
                suspect_since_ms,
                power_on_ms,
                power_cycle_ms,
                ..
            } = k;
            let grace_s = self.w.policy.grace_s;
            let hour = |t: &Option<Millis>| {
                t.map(|t| self.capped_age(t, HOUR_S))
                    .filter(|a| *a < i64::from(HOUR_S) * 1000)
            };
            self.node_name_rank(&n.cluster, &n.id).hash(to);
            (
                suspect_since_ms.map(|t| self.capped_age(t, grace_s)),
                hour(power_on_ms),
                hour(power_cycle_ms),
            )
                .hash(to);
        }
    }

    /// Returns whether a node of this pool is being created or drained.
    fn is_pool_busy(&self, key: &str) -> bool {
        let o = &self.w.observed;
        let of_pool =
            |n: &&Node| key.split_once('/') == Some((n.cluster.as_str(), n.pool.as_str()));
        let moves = |n: &Node| n.joined_ms.is_none() || n.drain.by == DrainBy::Engine;
        let begun =
            |p: &PendingAction| p.action.cluster().zip(p.action.pool()) == key.split_once('/');
        o.nodes.iter().filter(of_pool).any(moves) || o.pending.iter().any(begun)
    }

    fn hash_verb(&self, a: &Action, to: &mut impl Hasher) {
        let cluster = a.cluster().unwrap_or("");
        let node = a.node().and_then(|n| self.node_name_rank(cluster, n));
        (a.verb.name(), cluster, a.pool(), node).hash(to);
        match &a.verb {
            // Hashed with the machine, which also determines the zone.
            Verb::Allocate { .. } | Verb::Release { .. } => {}
            Verb::RemoveEtcdMember { member_id, kind } => {
                let view = self.w.observed.etcd.get(cluster);
                let mut members = view.iter().flat_map(|v| &v.members);
                members.position(|m| m.member_id == *member_id).hash(to);
                (*kind as u8).hash(to);
            }
            other => format!("{other:?}").hash(to),
        }
    }

    fn hash_effect(&self, effect: &Effect, to: &mut impl Hasher) {
        let name = |c: &str, n: &str| (c.to_owned(), self.node_name_rank(c, n));
        match effect {
            Effect::Ends(a) => {
                0.hash(to);
                self.hash_verb(a, to);
            }
            Effect::Deployed(id) => (1, self.machine_hash_by_id(id)).hash(to),
            Effect::Erasing(id) => (2, self.machine_hash_by_id(id)).hash(to),
            Effect::Back(id) => (3, self.machine_hash_by_id(id)).hash(to),
            Effect::Reports {
                cluster,
                node,
                mode,
            } => (4, name(cluster, node), *mode as u8).hash(to),
            Effect::Ready { cluster, node } => (5, name(cluster, node)).hash(to),
            Effect::Promoted { cluster, node } => (6, name(cluster, node)).hash(to),
            // This effect completes only the drain that scheduled it, not a later drain.
            Effect::DrainDone {
                cluster,
                node,
                started_ms,
            } => {
                let mut nodes = self.w.observed.nodes.iter();
                let ends = nodes.any(|n| {
                    n.cluster == *cluster
                        && n.id == *node
                        && n.drain.started_ms == Some(*started_ms)
                });
                (7, name(cluster, node), ends).hash(to);
            }
            Effect::PoweredOn { cluster, node } => (8, name(cluster, node)).hash(to),
        }
    }
}
