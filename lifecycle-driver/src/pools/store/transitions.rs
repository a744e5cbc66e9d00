//! The changes of a member's record, each as the annotations to write. An empty value removes an annotation.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::{Erase, Millis};

use super::addresses::auto_addresses_annotation;
use super::annotations::{
    ADOPTED, BROKEN, BY, COMPLETE, CREATED, DRAIN_PAUSE, EARLY_HOOK, ERASE, JOINED, LEAVING,
    MEMBERS, MEMORY, NEW, NODE_ANNOTATION, NOTHING_KEPT, PAUSED, READMITTED, REJOINING, REMOVED,
    RENEWED, REPAIR, RESERVED_ADDRESSES, RESUMED, RETIRING, REVISION, SAVED_PLAN_ID, SIZES,
    STARTED, TESTED, WORKER, erase_annotation,
};
use super::lease::LeaseHolder;
use super::member::Member;
use super::ownership::node_name;
use super::protection::disk_list::DiskList;
use super::service_annotation::SERVICE;

pub(crate) type Updates = Vec<(&'static str, String)>;

fn flag(key: &'static str) -> (&'static str, String) {
    (key, "yes".to_owned())
}

fn time(key: &'static str, at_ms: Millis) -> (&'static str, String) {
    (key, at_ms.to_string())
}

fn cleared(key: &'static str) -> (&'static str, String) {
    (key, String::new())
}

/// Returns the `document/pool/node` of a new member.
pub(crate) fn node_path(document: &str, pool: &str, system_id: &str) -> String {
    format!("{document}/{pool}/{}", node_name(pool, system_id))
}

/// The first record of a machine that a pool allocates.
pub(crate) struct Allocation {
    pub(crate) node_path: String,
    pub(crate) at_ms: Millis,
    pub(crate) holder: LeaseHolder,
    pub(crate) saved_plan_id: Option<String>,
    pub(crate) erase: Erase,
    /// When all pools were first complete.
    pub(crate) complete_ms: Option<Millis>,
}

/// `machine` is the free machine. `disks` is its list of kept disks, if the pool has `same_machine`.
pub(crate) fn allocate(
    machine: &Member,
    allocation: Allocation,
    disks: Option<&DiskList>,
) -> Updates {
    let mut updates = vec![
        (NODE_ANNOTATION, allocation.node_path),
        time(CREATED, allocation.at_ms),
        // An earlier allocation may have left it.
        cleared(TESTED),
    ];
    updates.extend(allocation.holder.to_annotations());
    updates.extend(allocation.saved_plan_id.map(|id| (SAVED_PLAN_ID, id)));
    updates.extend(allocation.complete_ms.map(|at_ms| time(COMPLETE, at_ms)));
    if allocation.erase != Erase::None {
        updates.extend(set_erasure(allocation.erase));
    }

    if let Some(disks) = disks {
        if !machine.has_pool_tag(&disks.pool) {
            updates.push(flag(NEW));
        }
        if disks.keeps.is_empty() {
            updates.push(flag(NOTHING_KEPT));
        }
        updates.push(disks.to_annotation());
    }
    updates
}

/// Records a deployed machine as a member that has just become ready.
pub(crate) fn adopt(machine: &Member, node_path: String, revision: &str, at_ms: Millis) -> Updates {
    let mut updates = vec![
        (NODE_ANNOTATION, node_path),
        (REVISION, revision.to_owned()),
        flag(NOTHING_KEPT),
    ];
    updates.extend([ADOPTED, CREATED, STARTED, JOINED, COMPLETE].map(|key| time(key, at_ms)));
    updates.extend(auto_addresses_annotation(machine));
    updates
}

/// Writes the annotations again that a member has lost.
pub(crate) fn recover(node_path: Option<String>, revision: Option<String>) -> Updates {
    let node_path = node_path.map(|path| (NODE_ANNOTATION, path));
    let revision = revision.map(|revision| (REVISION, revision));
    node_path.into_iter().chain(revision).collect()
}

pub(crate) fn set_allocation_time(at_ms: Millis) -> Updates {
    vec![time(CREATED, at_ms)]
}

pub(crate) fn start_tests(at_ms: Millis) -> Updates {
    vec![time(TESTED, at_ms)]
}

pub(crate) fn start_deployment(revision: String, at_ms: Millis) -> Updates {
    vec![(REVISION, revision), time(STARTED, at_ms)]
}

pub(crate) fn join(machine: &Member, at_ms: Millis) -> Updates {
    let mut updates = vec![time(JOINED, at_ms)];
    updates.extend(auto_addresses_annotation(machine));
    // The engine knows only the drains of members that have joined. It would take this one for its own, outside
    // `max_parallel` and the plan.
    if machine.leaving.is_set() {
        updates.extend(cancel_drain(machine));
    }
    updates
}

pub(crate) fn become_worker() -> Updates {
    vec![flag(WORKER)]
}

pub(crate) fn complete_pools(at_ms: Millis) -> Updates {
    vec![time(COMPLETE, at_ms)]
}

pub(crate) fn set_erasure(erase: Erase) -> Updates {
    vec![(ERASE, erase_annotation(erase).to_owned())]
}

pub(crate) fn reserve_addresses(addresses: &BTreeSet<String>) -> Updates {
    vec![(RESERVED_ADDRESSES, join_words(addresses))]
}

/// Begins a drain, or renews the lease on one.
pub(crate) fn lease_drain(
    machine: &Member,
    document: &str,
    holder: &LeaseHolder,
    now_ms: Millis,
) -> Updates {
    let since_ms = machine.leaving.at_ms().unwrap_or(now_ms);
    let mut updates = vec![time(LEAVING, since_ms), time(RENEWED, now_ms)];
    updates.extend(holder.to_annotations());
    // A failed release clears the agent name, which is the only mark of a machine whose allocation was interrupted.
    if machine.node_path.is_none() {
        updates.push((NODE_ANNOTATION, document.to_owned()));
    }
    updates
}

/// Lets another controller continue or cancel a drain at once.
pub(crate) fn give_up_drain_lease() -> Updates {
    vec![cleared(BY)]
}

pub(crate) fn cancel_drain(machine: &Member) -> Updates {
    let mut updates = vec![cleared(LEAVING), cleared(RENEWED)];
    if machine.workload_annotations.contains_key(DRAIN_PAUSE) {
        updates.push(cleared(DRAIN_PAUSE));
    }
    updates
}

/// Makes `before_release` run even if the machine never joins.
pub(crate) fn begin_early_hook() -> Updates {
    vec![flag(EARLY_HOOK)]
}

/// Makes `after_deploy` run again.
pub(crate) fn begin_rejoining() -> Updates {
    vec![flag(REJOINING)]
}

pub(crate) fn finish_rejoining() -> Updates {
    vec![cleared(REJOINING)]
}

/// Records an operator's request to replace a member.
pub(crate) fn remove(machine: &Member, at_ms: Millis) -> Updates {
    let mut updates = vec![time(REMOVED, at_ms)];
    // A repair would cancel its own replacement, and with it this removal, if the machine recovered.
    if machine.repair.leaving_step().is_some() {
        updates.push(cleared(REPAIR));
    }
    updates
}

pub(crate) fn cancel_removal() -> Updates {
    [REMOVED, BROKEN, REPAIR].map(cleared).into()
}

/// Records a repair's decision to replace a member.
pub(crate) fn replace(reason: String, at_ms: Millis) -> Updates {
    vec![(BROKEN, reason), time(REMOVED, at_ms)]
}

pub(crate) fn replace_cluster_worker(reason: String, pool: &str) -> Updates {
    vec![(BROKEN, reason), (RETIRING, pool.to_owned())]
}

pub(crate) fn cancel_replacement() -> Updates {
    vec![cleared(BROKEN), cleared(REMOVED)]
}

/// Records that a replaced machine has left its pool, and has yet to be marked Broken.
pub(crate) fn retire(pool: &str) -> Updates {
    vec![(RETIRING, pool.to_owned())]
}

/// Removes the record of a rolling restart or rolling test.
pub(crate) fn end_job() -> Updates {
    vec![cleared(SERVICE)]
}

/// `times` has the time of each readmission, by system ID.
pub(crate) fn readmit(times: &BTreeMap<String, Millis>) -> Updates {
    let entries: Vec<String> = times
        .iter()
        .map(|(id, at_ms)| format!("{id}={at_ms}"))
        .collect();
    vec![(READMITTED, entries.join(" "))]
}

pub(crate) fn pause(at_ms: Millis) -> Updates {
    vec![time(PAUSED, at_ms)]
}

pub(crate) fn resume(at_ms: Millis) -> Updates {
    vec![cleared(PAUSED), time(RESUMED, at_ms)]
}

/// Copies the time of a resumption to a member that has missed it.
pub(crate) fn copy_resumption(at_ms: Millis) -> Updates {
    vec![time(RESUMED, at_ms)]
}

/// `json` comes from [`serialize_size_overrides`](super::sizes::serialize_size_overrides).
pub(crate) fn set_sizes(json: &str) -> Updates {
    vec![(SIZES, json.to_owned())]
}

pub(crate) fn set_member_list(system_ids: &BTreeSet<String>) -> Updates {
    vec![(MEMBERS, join_words(system_ids))]
}

pub(crate) fn set_memory(at_ms: Millis, json: &str) -> Updates {
    vec![(MEMORY, format!("{at_ms} {json}"))]
}

fn join_words(words: &BTreeSet<String>) -> String {
    let words: Vec<&str> = words.iter().map(String::as_str).collect();
    words.join(" ")
}
