//! The one answer to "what remains of a change?". Performs no I/O.
//!
//! A back end states what its servers show as [`Facts`], and [`derive_remaining_work`] returns the items that are not
//! met. Every status carries that list, so plans, waits and results cannot disagree, and neither can two processes.
//! The back end adds the items of an interrupted `replace`, which follow from its record.

#[cfg(test)]
mod tests;
pub(crate) mod text;

use std::collections::{BTreeMap, BTreeSet};

use call_definitions::data;
use lifecycle_core::{MachineStatus, Millis};
use palette_client::rollout::{PoolActivity, find_quiet_pools};

use crate::status::{ObservedMachine, ObservedNode, Status};

/// One part of an accepted change that the servers do not show as finished.
#[data(Eq)]
pub struct RemainingWork {
    /// What has yet to happen.
    pub kind: WorkKind,
    /// Whether it is certain to happen.
    pub state: WorkState,
    /// The hostname of the node or machine, or the name of the pack.
    pub name: String,
    /// The `uid` of the node, or the system ID of the machine. Empty for a pack.
    pub id: String,
    /// The pool of the node or machine, or the profile of the pack.
    pub group: String,
    /// When the installation of a pack began, in milliseconds since the epoch on the driver's clock. Absent for other work.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub since_ms: Option<Millis>,
    /// The `replace` command that finishes the work. Absent for other work. No other command waits for such an item.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub command: Option<String>,
}

/// The kind of a [`RemainingWork`] item.
#[data(Copy, Eq)]
#[non_exhaustive]
pub enum WorkKind {
    /// A node is to be replaced.
    ReplaceNode,
    /// A machine has left its cluster, and is to be released.
    ReleaseMachine,
    /// A deployed machine is to pass its ready checks, and then its `after_deploy` hook.
    RunHook,
    /// A Palette pack is to be installed.
    InstallPack,
    /// An interrupted `replace` has yet to delete a node.
    DeleteNode,
    /// A node of an interrupted `replace` is leaving or gone, and its successor is not ready.
    AddSuccessor,
    /// An interrupted `replace` has yet to mark a machine Broken. The machine may be in a temporary resource pool.
    KeepMachineOut,
}

/// The state of a [`RemainingWork`] item. Work that is finished has no item.
#[data(Copy, Eq)]
#[non_exhaustive]
pub enum WorkState {
    /// The servers show that the work is unfinished.
    Open,
    /// The servers do not show whether the work is needed. It is awaited for a limited time.
    Unknown,
}

/// What a back end knows beyond the nodes and machines of a status.
#[derive(Default)]
pub(crate) struct Facts {
    /// The nodes that a change replaces or may replace, by UID.
    pub(crate) outdated: BTreeMap<String, WorkState>,
    /// The activity of the pools that such a change covers, by name. Without it, an unknown node stays unknown.
    pub(crate) pools: BTreeMap<String, PoolActivity>,
    /// The UIDs of the nodes that await their hook.
    pub(crate) awaiting_hook: BTreeSet<String>,
    /// The packs that are being installed or whose status may predate a change, by the names of profile and pack.
    pub(crate) packs: BTreeMap<(String, String), UnfinishedPack>,
}

#[derive(Clone, Copy)]
pub(crate) struct UnfinishedPack {
    pub(crate) state: WorkState,
    pub(crate) since_ms: Option<Millis>,
}

/// Returns the work that is open, or unknown and still awaited, at the time of `status`.
pub(crate) fn derive_remaining_work(status: &Status, facts: &Facts) -> Vec<RemainingWork> {
    let quiet_pools = find_quiet_pools(&facts.pools, status.at_ms);
    let replacements = status.nodes.iter().filter_map(|node| {
        let state = *facts.outdated.get(&node.uid)?;
        let is_awaited = state == WorkState::Open || !quiet_pools.contains(&*node.pool);
        is_awaited.then(|| RemainingWork::for_node(WorkKind::ReplaceNode, state, node))
    });

    let releases = unreleased_old_machines(status).map(|machine| RemainingWork {
        kind: WorkKind::ReleaseMachine,
        state: WorkState::Open,
        name: machine.hostname.clone(),
        id: machine.system_id.clone(),
        group: machine.pool.clone(),
        since_ms: None,
        command: None,
    });

    let nodes = status.nodes.iter();
    let hooks = nodes
        .filter(|node| facts.awaiting_hook.contains(&node.uid))
        .map(|node| RemainingWork::for_node(WorkKind::RunHook, WorkState::Open, node));

    let packs = facts.packs.iter();
    let packs = packs.map(|((profile, pack), facts)| RemainingWork {
        kind: WorkKind::InstallPack,
        state: facts.state,
        name: pack.clone(),
        id: String::new(),
        group: profile.clone(),
        since_ms: facts.since_ms,
        command: None,
    });

    let nodes_and_machines = replacements.chain(releases).chain(hooks);
    nodes_and_machines.chain(packs).collect()
}

/// Returns the machines without a node that are not released. Disk erasure can take a day, so it counts as released.
fn unreleased_old_machines(status: &Status) -> impl Iterator<Item = &ObservedMachine> {
    let nodes = status.nodes.iter();
    let in_use: BTreeSet<&str> = nodes.filter_map(|node| node.system_id.as_deref()).collect();
    status.unreleased_machines().filter(move |machine| {
        let is_released = machine.status.is_gone() || machine.status == MachineStatus::DiskErasing;
        let runs_here = |node: &ObservedNode| node.runs_on(&machine.system_id, &machine.hostname);
        !is_released && !in_use.contains(&*machine.system_id) && !status.nodes.iter().any(runs_here)
    })
}

impl RemainingWork {
    fn for_node(kind: WorkKind, state: WorkState, node: &ObservedNode) -> Self {
        Self {
            kind,
            state,
            name: node.name.clone(),
            id: node.uid.clone(),
            group: node.pool.clone(),
            since_ms: None,
            command: None,
        }
    }

    /// Whether the item is part of an update, which runs wait for, rather than of a `replace`.
    pub(crate) const fn is_of_update(&self) -> bool {
        self.command.is_none()
    }

    /// Whether the item is part of an update, and concerns a node or a machine.
    pub(crate) fn changes_nodes(&self) -> bool {
        self.is_of_update() && self.kind != WorkKind::InstallPack
    }

    pub(crate) fn is_open(&self) -> bool {
        self.state == WorkState::Open
    }
}

pub(crate) fn of_kind(
    work: &[RemainingWork],
    kind: WorkKind,
) -> impl Iterator<Item = &RemainingWork> + Clone {
    work.iter().filter(move |item| item.kind == kind)
}
