//! One look at a cluster through Palette and MAAS, and what changed since the one before.

pub(crate) mod engine_input;
pub(crate) mod machines;
pub(crate) mod resources;

use std::collections::BTreeMap;

use call_definitions::{Deserialize, plain};
use lifecycle_core::{MachineStatus, Millis, Timings, ms_of};
use sdk_transport::{Error, ErrorKind};
use serde::Serialize;

use crate::EventKind;
use crate::inventory::{MachineSummary, to_engine_status};

/// A cluster as Palette and MAAS show it at one moment.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct Look {
    /// When, on the driver's clock.
    pub at_ms: Millis,
    /// Palette's word for the state; absent while Palette does not say, `Deleted` also for a cluster that is not there any more.
    pub state: Option<String>,
    /// Palette's word for the health.
    pub health: Option<String>,
    /// Provisioning conditions.
    pub conditions: Vec<ConditionSeen>,
    /// Whether replacing nodes waits for approval.
    pub repave_pending: bool,
    /// When its deletion began, as Palette says.
    pub deletion_started_ms: Option<Millis>,
    /// When its abort began, as Palette says.
    pub abort_started_ms: Option<Millis>,
    /// Its nodes as Palette lists them.
    pub nodes: Vec<NodeSeen>,
    /// The machines in MAAS that are, or during this operation were, its nodes.
    pub machines: Vec<MachineSeen>,
}

/// A provisioning condition.
#[plain(Default, Eq)]
pub struct ConditionSeen {
    /// Type.
    pub name: String,
    /// `True`, `False` or `Unknown`.
    pub status: String,
    /// One word.
    pub reason: String,
    /// A sentence.
    pub message: String,
}

/// A node as Palette lists it, or a machine of a pool as MAAS does.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct NodeSeen {
    /// Host name: the node's name.
    pub name: String,
    /// Palette's id of the machine; for a machine of a pool that of MAAS.
    pub uid: String,
    /// Pool.
    pub pool: String,
    /// Zone.
    pub zone: Option<String>,
    /// Palette's word for its state; for a machine of a pool that of MAAS, or `Running` when it is ready.
    pub state: String,
    /// Whether it is ready.
    pub ready: bool,
    /// Whether it is cordoned for maintenance.
    pub cordoned: bool,
    /// When it was created.
    pub created_ms: Option<Millis>,
    /// Its IP addresses.
    pub addresses: Vec<String>,
}

/// A machine as MAAS lists it.
#[plain(Default, Eq)]
pub struct MachineSeen {
    /// MAAS's id.
    pub system_id: String,
    /// Host name.
    pub hostname: String,
    /// The status.
    pub status: MachineStatus,
    /// The status as MAAS labels it.
    pub label: String,
    /// Pool of the cluster that it serves or served.
    pub pool: String,
    /// Since when this status is seen.
    pub since_ms: Millis,
    /// Whether MAAS has it back: it can be taken again, or somebody else has taken it since.
    pub back: bool,
}

impl Look {
    /// Whether Palette says `Running` and its health is not bad: the two do not begin at the same moment.
    #[must_use]
    pub fn is_running_and_healthy(&self) -> bool {
        self.is("Running")
            && self
                .health
                .as_deref()
                .is_some_and(|h| h.eq_ignore_ascii_case("healthy"))
    }

    /// Whether the state is this one.
    #[must_use]
    pub fn is(&self, state: &str) -> bool {
        self.state
            .as_deref()
            .is_some_and(|s| s.eq_ignore_ascii_case(state))
    }

    /// The nodes of a pool.
    pub fn pool<'a>(&'a self, pool: &'a str) -> impl Iterator<Item = &'a NodeSeen> {
        self.nodes.iter().filter(move |node| node.pool == pool)
    }

    /// The machines that MAAS does not have back.
    pub(crate) fn unreleased_machines(&self) -> impl Iterator<Item = &MachineSeen> {
        self.machines.iter().filter(|machine| !machine.back)
    }

    /// The state in words, for people.
    #[must_use]
    pub fn describe(&self) -> String {
        let mut text = self.state.as_deref().unwrap_or("unknown").to_owned();
        if let Some(health) = &self.health {
            text = format!("{text}, {health}");
        }
        if self.repave_pending {
            text.push_str(", waiting for somebody to approve that nodes are replaced");
        }
        text
    }

    /// What changed since `before`, as events.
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
        for machine in &self.machines {
            let known = before
                .machines
                .iter()
                .find(|m| m.system_id == machine.system_id);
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
        let told = |node: &NodeSeen, state: &str, ready| EventKind::Node {
            node: node.name.clone(),
            pool: node.pool.clone(),
            state: state.to_owned(),
            ready,
            zone: node.zone.clone(),
        };
        // A machine may be used again in the same look: first it goes, then it comes.
        for node in &before.nodes {
            if !self.nodes.iter().any(|n| n.uid == node.uid) {
                events.push(told(node, "Gone", false));
            }
        }
        for node in &self.nodes {
            let known = before.nodes.iter().find(|n| n.uid == node.uid);
            if known.is_none_or(|n| {
                (&n.state, n.ready, &n.name) != (&node.state, node.ready, &node.name)
            }) {
                events.push(told(node, &node.state, node.ready));
            }
        }
        events
    }
}

impl MachineSeen {
    /// A machine as MAAS lists it now; `before` is the poll before.
    pub(crate) fn from_summary(
        machine: MachineSummary,
        pool: String,
        back: bool,
        (before, at_ms): (&Look, Millis),
    ) -> Self {
        let mut known = before.machines.iter();
        let known =
            known.find(|it| it.system_id == machine.system_id && it.label == machine.status_name);
        Self {
            pool,
            back,
            since_ms: known.map_or(at_ms, |it| it.since_ms),
            status: to_engine_status(machine.status),
            label: machine.status_name,
            system_id: machine.system_id,
            hostname: machine.hostname,
        }
    }
}

pub(crate) fn count<T>(items: impl Iterator<Item = T>) -> u32 {
    u32::try_from(items.count()).unwrap_or(u32::MAX)
}

impl Look {
    /// How far one node is on its way from nothing to ready, in thousandths: by what MAAS and Palette say, and within the long deployment by
    /// the time it usually takes.
    fn node_permille(&self, node: &NodeSeen, timings: &Timings) -> u32 {
        if node.ready {
            return 1000;
        }
        let Some(machine) = self.machines.iter().find(|m| m.hostname == node.name) else {
            return 0;
        };
        match machine.status {
            MachineStatus::Deployed => 850,
            MachineStatus::Deploying => {
                let passed = self.at_ms.saturating_sub(machine.since_ms).max(0);
                let usual = ms_of(timings.deploy.p90_s).max(1);
                let share = passed.min(usual) * 700 / usual;
                100 + u32::try_from(share).unwrap_or(0)
            }
            status if status.is_allocated() => 50,
            _ => 0,
        }
    }

    /// How far the nodes are that count, of which there are to be so many. It is never a hundred percent: whether all is done, they alone do not show.
    pub(crate) fn progress(
        &self,
        total: u32,
        timings: &Timings,
        counts: impl Fn(&NodeSeen) -> bool,
    ) -> (u8, u32, u32) {
        let nodes = || self.nodes.iter().filter(|node| counts(node));
        let ready = count(nodes().filter(|node| node.ready)).min(total);
        let permille: u32 = nodes().map(|node| self.node_permille(node, timings)).sum();
        let percent = permille.min(total * 1000) * 95 / (total.max(1) * 1000);
        (u8::try_from(percent).unwrap_or(100), ready, total)
    }

    /// How far a creation is: percent, nodes ready, nodes wanted.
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

/// Says how far it has come, how the cluster was seen last, and why it is not there; `why` is the end of a sentence.
pub(crate) fn cluster_timeout_error(
    cluster: &str,
    passed_ms: Millis,
    how_far: &str,
    last: &Look,
    why: &str,
) -> Error {
    let (minutes, state) = (passed_ms / 60_000, last.describe());
    let message = format!(
        "cluster {cluster}: not there after {minutes} minutes: {how_far}, the last state seen is {state}{why}"
    );
    Error::new(ErrorKind::Timeout, message)
}
