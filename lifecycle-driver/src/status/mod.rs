//! Status snapshots of a cluster or machine pools, the events between two snapshots, and progress estimates.

pub(crate) mod bmc;
pub(crate) mod canary;
pub(crate) mod created_resources;
pub(crate) mod dead_nodes;
pub(crate) mod failed_attempts;
pub(crate) mod faults;
pub(crate) mod hidden_machines;
pub(crate) mod machine_tracking;
pub(crate) mod node_attempts;
pub(crate) mod node_machines;
pub(crate) mod planning_input;
pub(crate) mod repairs;
mod text;

use std::collections::{BTreeMap, BTreeSet};

use call_definitions::data;
use lifecycle_core::repair::State;
use lifecycle_core::{MachineStatus, Millis, Timings, duration_text, ms_of};
use sdk_transport::{Error, ErrorKind};
use serde::{Deserialize, Serialize};

use crate::inventory::{MachineSummary, convert_machine_status};
use crate::remaining::RemainingWork;
use crate::remaining::text::{name_remaining_work, unfinished_replacement_warnings};
use crate::{EventKind, Problem};

/// A snapshot of the status of a cluster or machine pools.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
// The engine also has a `Status`, and the bindings declare both in one module.
#[cfg_attr(feature = "schema", schemars(rename = "DriverStatus"))]
pub struct Status {
    /// The name of the cluster, gateway or machine pools. Absent in the result of an operation on a cluster.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub name: Option<String>,
    /// Whether this is the status of machine pools.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_machine_pools: bool,
    /// The time of the snapshot, in milliseconds since the epoch on the driver's clock.
    pub at_ms: Millis,
    /// The state as Palette names it. Absent if it is not reported. `Deleted` also if the cluster no longer exists.
    pub state: Option<String>,
    /// The health as Palette names it.
    pub health: Option<String>,
    /// The Kubernetes version that the cluster runs or is upgrading to. Absent for machine pools.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub kubernetes_version: Option<String>,
    /// The provisioning conditions.
    pub conditions: Vec<ObservedCondition>,
    /// Whether replacing nodes is waiting for approval.
    pub repave_pending: bool,
    /// When the deletion started, in milliseconds since the epoch.
    pub deletion_started_ms: Option<Millis>,
    /// When the abort started, in milliseconds since the epoch.
    pub abort_started_ms: Option<Millis>,
    /// The nodes.
    pub nodes: Vec<ObservedNode>,
    /// The MAAS machines that back the nodes, or did so earlier in this operation.
    pub machines: Vec<ObservedMachine>,
    /// The machines that are unhealthy, in repair or stuck. A stuck machine has left its pool, and is not in `nodes`.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub repairs: Vec<RepairStatus>,
    /// The Palette packs that have failed, or that a running cluster is still installing.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unready_packs: Vec<UnreadyPack>,
    /// When the next maintenance window opens, in milliseconds since the epoch. Present only while work is waiting for it,
    /// and only in a status that was read with the document.
    pub next_window_ms: Option<Millis>,
    /// The nodes to replace, machines to release, hooks to run and packs to install for the changes that were accepted.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub remaining: Vec<RemainingWork>,
    /// The names of the nodes whose machines are missing from `machines`, because the driver has no MAAS, or because MAAS
    /// hides them from its API key.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unknown_machines: Vec<String>,
    /// The causes of failed deployments and stuck nodes. Only `status` reads them.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub faults: Vec<NodeFault>,
}

/// The reason why a node has failed or is stuck.
#[data(Eq)]
#[non_exhaustive]
pub struct NodeFault {
    /// The name of the node or its machine. Empty if the node has neither.
    pub name: String,
    /// The pool of the node.
    pub pool: String,
    /// The cause, on one line.
    pub cause: String,
}

/// A Palette pack that has failed or is being installed.
#[data(Default, Eq)]
pub struct UnreadyPack {
    /// The name of the pack.
    pub name: String,
    /// The name of the profile that contains the pack.
    pub profile: String,
    /// Whether Palette reports an error for the pack.
    pub failed: bool,
    /// Palette's description of the pack's state. May be empty.
    pub message: String,
}

/// A machine that is unhealthy, in repair or stuck.
#[data(Eq)]
pub struct RepairStatus {
    /// The machine's hostname.
    pub name: String,
    /// The pool that the machine belongs or belonged to.
    pub pool: String,
    /// `unhealthy`, `in_repair`, or `stuck` if a replaced machine cannot be released.
    pub state: State,
    /// The reason why the machine is unhealthy or was replaced. Empty for a requested restart.
    pub reason: String,
}

/// A provisioning condition.
#[data(Default, Eq)]
pub struct ObservedCondition {
    /// The type of the condition.
    pub name: String,
    /// `True`, `False` or `Unknown`.
    pub status: String,
    /// A one-word reason.
    pub reason: String,
    /// A description of the condition.
    pub message: String,
}

/// The observed state of a cluster node, or of a machine in a machine pool.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct ObservedNode {
    /// The name of the node, which is the machine's hostname. A cluster's node keeps its name if the machine is renamed.
    pub name: String,
    /// The machine's UID in Palette, or the MAAS system ID of a machine in a machine pool.
    pub uid: String,
    /// The MAAS system ID of the node's machine. Absent until the node has a machine.
    pub system_id: Option<String>,
    /// The pool of the node.
    pub pool: String,
    /// The MAAS zone.
    pub zone: Option<String>,
    /// The state as Palette names it. For a machine in a machine pool, the MAAS status, or `Running` once it is ready.
    /// An unhealthy node is never `Running`: in a cluster, it is `NotReady`, or `Unhealthy` if `ready` is still true.
    pub state: String,
    /// Whether the node is ready.
    pub ready: bool,
    /// Whether the node is cordoned for maintenance.
    pub cordoned: bool,
    /// When the node was created, in milliseconds since the epoch.
    pub created_ms: Option<Millis>,
    /// The IP addresses of the node.
    pub addresses: Vec<String>,
}

/// Returns the pool of each node that has a machine.
pub(crate) fn pools_by_system_id(nodes: &[ObservedNode]) -> BTreeMap<&str, &str> {
    nodes
        .iter()
        .filter_map(|node| Some((node.system_id.as_deref()?, node.pool.as_str())))
        .collect()
}

/// The observed state of a MAAS machine.
#[data(Default, Eq)]
pub struct ObservedMachine {
    /// The MAAS system ID.
    pub system_id: String,
    /// The hostname.
    pub hostname: String,
    /// The MAAS status.
    pub status: MachineStatus,
    /// The status as MAAS labels it.
    pub label: String,
    /// The pool that the machine belongs or belonged to.
    pub pool: String,
    /// When this status was first observed, in milliseconds since the epoch.
    pub since_ms: Millis,
    /// Whether the machine is released: it is free, or another user has allocated it since.
    pub back: bool,
    /// Whether the machine is locked in MAAS.
    #[doc(hidden)]
    #[serde(skip)]
    pub locked: bool,
}

impl Status {
    /// Returns whether the state is `Running` and the health is `Healthy`. Palette does not set both at the same time.
    #[must_use]
    pub fn is_running_and_healthy(&self) -> bool {
        self.is("Running")
            && self
                .health
                .as_deref()
                .is_some_and(|h| h.eq_ignore_ascii_case("healthy"))
    }

    /// Returns whether the state equals `state`, ignoring case.
    #[must_use]
    pub fn is(&self, state: &str) -> bool {
        self.state
            .as_deref()
            .is_some_and(|s| s.eq_ignore_ascii_case(state))
    }

    /// Returns the nodes of a pool.
    pub fn pool<'a>(&'a self, pool: &'a str) -> impl Iterator<Item = &'a ObservedNode> {
        self.nodes.iter().filter(move |node| node.pool == pool)
    }

    pub(crate) fn unreleased_machines(&self) -> impl Iterator<Item = &ObservedMachine> {
        self.machines.iter().filter(|machine| !machine.back)
    }

    /// Returns the names of those nodes whose machine is not in `machines`.
    pub(crate) fn nodes_without_listed_machine<'a>(
        &self,
        nodes: impl Iterator<Item = &'a ObservedNode>,
    ) -> Vec<String> {
        let listed: BTreeSet<_> = self.machines.iter().map(|it| &it.system_id).collect();
        let is_listed = |node: &ObservedNode| node.system_id.iter().any(|id| listed.contains(id));
        let unlisted = nodes.filter(|node| !is_listed(node));
        unlisted.map(|node| node.name.clone()).collect()
    }

    /// Counts the machines in use. If none was read, counts the nodes that have one.
    pub(crate) fn count_machines_in_use(&self) -> u32 {
        if self.machines.is_empty() {
            return count(self.nodes.iter().filter(|node| !node.name.is_empty()));
        }
        count(self.unreleased_machines()) + count(self.unknown_machines.iter())
    }

    /// Describes the state and health for display.
    #[must_use]
    pub fn describe(&self) -> String {
        let mut text = self.state.as_deref().unwrap_or("unknown").to_owned();
        if let Some(health) = &self.health {
            text = format!("{text}, {health}");
        }
        if self.repave_pending {
            text.push_str(", waiting for repave approval");
        } else if self.is("Running") && self.is_update_unfinished() {
            text.push_str(", update unfinished");
        }
        for pack in &self.unready_packs {
            text = format!("{text}, pack {} {}", pack.name, pack.state());
        }
        text
    }

    /// Whether nodes are still to be added or replaced, or their machines to be released.
    pub(crate) fn is_update_unfinished(&self) -> bool {
        let mut work = self.remaining.iter();
        self.is_adding_nodes() || work.any(RemainingWork::changes_nodes)
    }

    /// Returns a warning for each interrupted `replace`, with the command that finishes it.
    #[doc(hidden)]
    #[must_use]
    pub fn replacement_warnings(&self) -> Vec<Problem> {
        unfinished_replacement_warnings(self.remaining.iter())
    }

    /// Whether Palette reports that a pool still lacks a node.
    pub(crate) fn is_adding_nodes(&self) -> bool {
        self.has_false_condition("NodeAdditionDone")
    }

    /// Whether Palette reports that it is deleting a node, which it no longer lists if the pool was removed.
    pub(crate) fn is_deleting_nodes(&self) -> bool {
        self.has_false_condition("NodeDeletionDone")
    }

    fn has_false_condition(&self, suffix: &str) -> bool {
        let mut conditions = self.conditions.iter();
        conditions.any(|condition| condition.name.ends_with(suffix) && condition.status == "False")
    }

    /// Returns the changes since `before` as events.
    #[must_use]
    pub fn changes(&self, before: &Self) -> Vec<EventKind> {
        let mut events = Vec::new();
        if (self.state != before.state || self.health != before.health)
            && let Some(state) = &self.state
        {
            events.push(EventKind::State {
                state: state.clone(),
                health: self.health.clone(),
            });
        }

        for condition in &self.conditions {
            if !before.conditions.contains(condition) {
                events.push(EventKind::Condition {
                    condition: condition.name.clone(),
                    status: condition.status.clone(),
                    reason: condition.reason.clone(),
                    message: condition.message.clone(),
                });
            }
        }

        let old_machines: BTreeMap<_, _> = before
            .machines
            .iter()
            .rev()
            .map(|machine| (&machine.system_id, machine))
            .collect();
        for machine in &self.machines {
            let known = old_machines.get(&machine.system_id);
            if known.is_none_or(|m| m.label != machine.label) {
                events.push(EventKind::Machine {
                    system_id: machine.system_id.clone(),
                    hostname: machine.hostname.clone(),
                    from: known.map(|m| m.label.clone()),
                    to: machine.label.clone(),
                    reason: None,
                });
            }
        }

        let node_event = |node: &ObservedNode, state: &str, ready| EventKind::Node {
            node: node.name.clone(),
            pool: node.pool.clone(),
            state: state.to_owned(),
            ready,
            zone: node.zone.clone(),
        };
        let [old_nodes, new_nodes] = [before, self].map(|status| {
            status
                .nodes
                .iter()
                .rev()
                .map(|node| (&node.uid, node))
                .collect::<BTreeMap<_, _>>()
        });

        // A machine can be reused between two snapshots, so report removed nodes first.
        for node in &before.nodes {
            if !new_nodes.contains_key(&node.uid) {
                events.push(node_event(node, "Gone", false));
            }
        }

        // An old node starts to drain because its successor is ready, so report draining nodes last.
        let mut nodes: Vec<&ObservedNode> = self.nodes.iter().collect();
        nodes.sort_by_key(|node| node.is_deleting());
        for node in nodes {
            let known = old_nodes.get(&node.uid);
            if known.is_none_or(|n| {
                (&n.state, n.ready, &n.name) != (&node.state, node.ready, &node.name)
            }) {
                events.push(node_event(node, &node.state, node.ready));
            }
        }

        events
    }

    /// Estimates a node's progress in thousandths from its status and, while it is deploying, from the usual duration.
    fn node_progress_permille(&self, node: &ObservedNode, timings: &Timings) -> u32 {
        if node.ready {
            return 1000;
        }
        let Some(machine) = self
            .machines
            .iter()
            .find(|machine| node.runs_on(&machine.system_id, &machine.hostname))
        else {
            return 0;
        };
        match machine.status {
            MachineStatus::Deployed => 850,
            MachineStatus::Deploying => {
                let elapsed = self.at_ms.saturating_sub(machine.since_ms).max(0);
                let usual = ms_of(timings.deploy.p90_s).max(1);
                let share = elapsed.min(usual) * 700 / usual;
                100 + u32::try_from(share).unwrap_or(0)
            }
            status if status.is_allocated() => 50,
            _ => 0,
        }
    }

    /// Returns `(percent, ready, total)` for the nodes that `counts` selects. Stays below 100 percent, because the
    /// nodes alone do not show that the operation is complete.
    pub(crate) fn progress(
        &self,
        total: u32,
        timings: &Timings,
        counts: impl Fn(&ObservedNode) -> bool,
    ) -> (u8, u32, u32) {
        let nodes = || self.nodes.iter().filter(|node| counts(node));
        let ready = count(nodes().filter(|node| node.ready)).min(total);
        let permille: u32 = nodes()
            .map(|node| self.node_progress_permille(node, timings))
            .sum();
        let percent = permille.min(total * 1000) * 95 / (total.max(1) * 1000);
        (u8::try_from(percent).unwrap_or(100), ready, total)
    }

    /// Returns the progress of a creation as `(percent, ready nodes, desired nodes)`. `wanted` has the size of each
    /// pool.
    #[must_use]
    pub fn creation_progress(
        &self,
        wanted: &BTreeMap<String, u32>,
        timings: &Timings,
    ) -> (u8, u32, u32) {
        let (percent, ready, total) = self.progress(wanted.values().sum(), timings, |_| true);
        let is_done = self.is_running_and_healthy() && ready == total;
        (if is_done { 100 } else { percent }, ready, total)
    }
}

impl UnreadyPack {
    /// Returns `failed` or `installing`.
    #[must_use]
    pub const fn state(&self) -> &'static str {
        if self.failed { "failed" } else { "installing" }
    }
}

impl ObservedMachine {
    /// `before` is the previous snapshot, from which an unchanged status keeps its start time.
    pub(crate) fn from_summary(
        machine: MachineSummary,
        pool: String,
        back: bool,
        (before, at_ms): (&Status, Millis),
    ) -> Self {
        let mut known = before.machines.iter();
        let known = known.find(|known| {
            known.system_id == machine.system_id && known.label == machine.status_name
        });
        Self {
            pool,
            back,
            since_ms: known.map_or(at_ms, |known| known.since_ms),
            status: convert_machine_status(machine.status),
            label: machine.status_name,
            system_id: machine.system_id,
            hostname: machine.hostname,
            locked: machine.locked,
        }
    }
}

/// Returns the subject of a progress line, such as `node03 (storage)`. `pool` is empty if it is unknown.
pub(crate) fn machine_label(hostname: &str, pool: &str) -> String {
    match pool {
        "" => hostname.to_owned(),
        _ => format!("{hostname} ({pool})"),
    }
}

pub(crate) fn count<T>(items: impl Iterator<Item = T>) -> u32 {
    u32::try_from(items.count()).unwrap_or(u32::MAX)
}

/// Builds the timeout error of a cluster operation from its last status.
pub(crate) fn cluster_timeout_error(cluster: &str, elapsed_ms: Millis, last: &Status) -> Error {
    let elapsed = duration_text(u32::try_from(elapsed_ms / 1000).unwrap_or(0));
    let is_deleting = last.is("Deleting") || last.is("Deleted");
    let goal = if is_deleting { "deleted" } else { "ready" };
    let message =
        format!("timed out after {elapsed} waiting for cluster \"{cluster}\" to be {goal}");
    let ready = count(last.nodes.iter().filter(|it| it.ready && !it.is_deleting()));
    let error = Error::new(ErrorKind::Timeout, message)
        .with_evidence("status", last.describe())
        .with_evidence("ready nodes", format!("{ready} of {}", last.nodes.len()));
    name_remaining_work(error, &last.remaining)
}
