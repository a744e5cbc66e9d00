//! Updates the memory between decisions.
use crate::prelude::*;
use crate::{
    ClusterMemory, Machine, MachineMemory, Memory, Millis, NodeMemory, PoolMemory, SubjectPath,
    Verb, cluster_pool_key, ms_of,
};

use crate::fleet::index::is_free_status;
use crate::fleet::{Cluster, Fleet, NodeView, Pool, WorldIndex, returning};
use crate::planner::quarantine::{DAY_MS, lift_quarantines, remember_exclusion};
use crate::planner::suspension::remember_rollout;
use crate::planner::{DecisionDraft, RuleContext};

/// Builds the next memory: drops obsolete entries, adds new ones, and counts each failure once.
pub(crate) fn build_next_memory(fleet: &Fleet<'_>, out: &mut DecisionDraft<'_>) {
    let index = &fleet.index;
    let old = fleet.index.memory;
    for c in fleet.clusters.iter().filter(|c| !c.is_palette) {
        if let Some(mut mem) = old.clusters.get(c.id).cloned() {
            // A cluster that reuses a name starts without the earlier cluster's timers.
            if !is_removal_requested(c) {
                mem.terminating_since_ms = None;
            }
            if c.doubts.is_empty() && !c.is_confirmed {
                mem.doubted_since_ms = None;
            }
            out.memory.clusters.insert(c.id.to_owned(), mem);
        }

        for pool in &c.pools {
            if c.is_observation_incomplete() {
                let known = old.pools.get(&pool.key).cloned();
                out.pools[pool.number] = known.unwrap_or_default();
                continue;
            }
            remember_pool(fleet, c, pool, out);
            for view in pool.nodes.iter().filter(|view| view.suspect_ms.is_some()) {
                remember_node(fleet, c, view, out);
            }
        }
    }

    let mut nodes_by_cluster: BTreeMap<&str, BTreeMap<&str, &NodeView<'_>>> = BTreeMap::new();
    for (key, mem) in &old.nodes {
        let known = SubjectPath::parse(key).split_after_cluster();
        let known = known.and_then(|(cluster, node)| Some((fleet.find_cluster(cluster)?, node)));
        let Some((c, node)) = known.filter(|(c, _)| !c.is_palette) else {
            continue;
        };
        if c.is_observation_incomplete() {
            out.memory.nodes.insert(key.clone(), mem.clone());
            continue;
        }

        let nodes = nodes_by_cluster
            .entry(c.id)
            .or_insert_with(|| c.nodes_by_id());
        if let Some(view) = nodes.get(node) {
            remember_node(fleet, c, view, out);
        }
    }

    for m in &index.in_input_order {
        remember_exclusion(fleet, m, out);
    }

    // Only machines that are being released or already have a memory entry need an update.
    let returning = index.returning.iter().map(|m| &m.system_id);
    let known = old.machines.keys().chain(out.memory.machines.keys());
    let remembered: BTreeSet<String> = returning.chain(known).cloned().collect();
    let is_unread = index.machines.is_empty() || index.observed.unread.contains("machines");
    for id in &remembered {
        match index.machine(id) {
            Some(m) => remember_machine(fleet, m, out),
            None if is_unread => drop(machine_memory_mut(index, id, out)),
            None => {}
        }
    }

    lift_quarantines(fleet, out);
}

/// Returns whether a delete or abort was requested for the cluster.
fn is_removal_requested(cluster: &Cluster<'_>) -> bool {
    cluster.spec.delete_requested_ms.is_some() || cluster.spec.abort_requested_ms.is_some()
}

fn remember_node(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    node: &NodeView<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let index = &fleet.index;
    let mem = index.node_memory(cluster.id, node.id).cloned();
    let mut mem = mem.unwrap_or_default();
    mem.suspect_since_ms = node.suspect_ms;
    let hour = |t: &Millis| index.now.saturating_sub(*t) < 3_600_000;
    mem.power_on_ms = mem.power_on_ms.filter(hour);
    mem.power_cycle_ms = mem.power_cycle_ms.filter(hour);
    if mem != NodeMemory::default() {
        let key = cluster_pool_key(cluster.id, node.id);
        out.memory.nodes.insert(key, mem);
    }
}

fn remember_machine(fleet: &Fleet<'_>, m: &Machine, out: &mut DecisionDraft<'_>) {
    let now = fleet.index.now;
    let owner = m.owner.as_ref();
    let ours = || owner.is_some_and(|o| fleet.find_cluster(&o.cluster).is_some());
    // MAAS clears the owner of a releasing machine, and does not report when the release began.
    let theirs = || owner.is_some() && !ours();
    let is_known =
        fleet.index.machine_memory(m).is_some() || out.memory.machines.contains_key(&m.system_id);
    let needs_memory = is_known || (m.status.is_returning() && !theirs());
    if !needs_memory {
        return;
    }

    let mem = machine_memory_mut(&fleet.index, &m.system_id, out);
    mem.failures.retain(|t| now.saturating_sub(*t) < DAY_MS);
    mem.quarantined_until_ms = mem.quarantined_until_ms.filter(|t| now < *t);
    if mem.quarantined_until_ms.is_none() {
        mem.excluded = None;
    }

    let is_still_orphaned =
        mem.orphan_since_ms.is_some() && ours() && is_allocated_without_node(fleet, m);
    if !is_still_orphaned {
        mem.orphan_since_ms = None;
    }

    if m.status.is_returning() {
        let since = m.status_since_ms.unwrap_or(now);
        mem.returning_since_ms.get_or_insert(since);
        mem.stuck = returning::is_release_stuck(&fleet.index, m, fleet.erase_mode_of(m));
    } else {
        mem.returning_since_ms = None;
        mem.stuck = false;
        // `tries` counts checks for a locked machine, and release attempts for a failed release.
        if !m.locked {
            mem.tries = 0;
            mem.tried_ms = None;
        }
    }

    if *mem == MachineMemory::default() {
        out.memory.machines.remove(&m.system_id);
    }
}

/// Returns whether the machine is allocated to a cluster but has no node.
fn is_allocated_without_node(fleet: &Fleet<'_>, m: &Machine) -> bool {
    let cluster = m
        .owner
        .as_ref()
        .and_then(|o| fleet.find_cluster(&o.cluster));
    let is_on_it = |node: &NodeView<'_>| node.system_id() == Some(&m.system_id);
    !m.status.is_returning()
        && !is_free_status(m.status)
        && cluster.is_some_and(|c| !c.is_observation_incomplete() && !c.nodes().any(is_on_it))
}

/// Returns a machine's entry in the next memory, copying the previous entry on first use.
pub(crate) fn machine_memory_mut<'o>(
    index: &WorldIndex<'_>,
    system_id: &str,
    out: &'o mut DecisionDraft<'_>,
) -> &'o mut MachineMemory {
    let known = || index.memory.machines.get(system_id).cloned();
    let all = &mut out.memory.machines;
    all.entry(system_id.to_owned())
        .or_insert_with(|| known().unwrap_or_default())
}

fn remember_pool(
    fleet: &Fleet<'_>,
    cluster: &Cluster<'_>,
    pool: &Pool<'_>,
    out: &mut DecisionDraft<'_>,
) {
    let index = &fleet.index;
    let old = index.memory.pools.get(&pool.key);
    // If the memory was lost, take the start of a running update from the observed record.
    let began_ms = if old.is_none() && pool.outdated > 0 {
        cluster.record.update_started_ms
    } else {
        None
    };

    let mut mem = old.cloned().unwrap_or_default();
    mem.last_k = mem.last_k.max(highest_node_number(cluster, pool));
    if pool.is_full_and_active() {
        mem.reached = Some(pool.size);
    }
    mem.reached = mem.reached.map(|r| r.min(pool.size));
    let hold_ms = ms_of(index.policy.cancel_hold_s);
    let holds = |t: &Millis| index.now.saturating_sub(*t) < hold_ms;
    mem.last_cancel_ms = mem.last_cancel_ms.filter(holds);
    mem.rollout = remember_rollout(fleet, cluster, pool, mem.rollout.take(), began_ms, out);
    out.pools[pool.number] = mem;
}

/// Returns the final memory, without empty entries.
pub(crate) fn without_empty_entries(
    fleet: &Fleet<'_>,
    mut memory: Memory,
    pools: Vec<PoolMemory>,
) -> Memory {
    let nothing = ClusterMemory::default();
    memory.clusters.retain(|_, m| *m != nothing);
    let known = fleet.clusters.iter().flat_map(|c| &c.pools).zip(pools);
    let empty = PoolMemory::default();
    let known = known.filter(|(_, mem)| *mem != empty);
    memory.pools = known.map(|(pool, mem)| (pool.key.clone(), mem)).collect();
    memory
}

/// Returns the highest node number in any node, machine, pending action or etcd member of the pool.
fn highest_node_number(cluster: &Cluster<'_>, pool: &Pool<'_>) -> u32 {
    let nodes = pool.nodes.iter().map(|view| view.id);
    let named = cluster.named.iter().copied();
    let members = cluster.etcd.members.iter();
    let members = members.flat_map(|m| [Some(m.name.as_str()), m.node.as_deref()]);
    let name = pool.spec.id.as_str();
    let mut most = 0_u32;
    let mut digits = 0;
    for id in nodes.chain(named).chain(members.flatten()) {
        // Skip numbers with fewer digits, which cannot be larger.
        let number = id
            .strip_prefix(name)
            .and_then(|suffix| suffix.strip_prefix('-'))
            .filter(|number| number.len() >= digits)
            .and_then(|number| number.parse::<u32>().ok());
        if let Some(k) = number.filter(|k| *k > most) {
            most = k;
            digits = k.ilog10() as usize + 1;
        }
    }
    most
}

/// Records the power actions and release retries of the final action list in memory.
pub(crate) fn remember_actions(fleet: &Fleet<'_>, out: &mut DecisionDraft<'_>) {
    let now = Some(fleet.index.now);
    let actions = core::mem::take(&mut out.actions);

    for a in &actions {
        let key = || cluster_pool_key(a.cluster().unwrap_or(""), a.node().unwrap_or(""));
        match &a.verb {
            // Only a repair step counts, so that a node can be powered on again soon after it has joined.
            Verb::PowerOn { .. }
                if RuleContext::for_action(fleet, a).is_some_and(|(_, node)| !node.is_joined()) => {
            }
            Verb::PowerOn { .. } => {
                out.memory.nodes.entry(key()).or_default().power_on_ms = now;
            }
            Verb::PowerCycle { .. } => {
                out.memory.nodes.entry(key()).or_default().power_cycle_ms = now;
            }
            Verb::Release { system_id, .. } => {
                let machine = fleet.index.machine(system_id);
                if machine.is_some_and(|m| m.status.is_returning()) {
                    let mem = machine_memory_mut(&fleet.index, system_id, out);
                    mem.tries = mem.tries.saturating_add(1);
                    mem.tried_ms = now;
                }
            }
            _ => {}
        }
    }

    out.actions = actions;
}
