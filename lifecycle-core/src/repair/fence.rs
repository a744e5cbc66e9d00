//! Fencing: when a node may get the `out-of-service` taint, and when that taint is removed.
//!
//! Kubernetes detaches the volumes of a tainted node within seconds, which corrupts them if the machine is running.

use serde::{Deserialize, Serialize};

use super::decision::{Blocker, MachineDecision};
use super::incident::{Incident, Initiator, Phase, is_default, shorten_reason};
use super::input::{Machine, Pool};
use super::limits::Limits;
use crate::prelude::*;
use crate::{Millis, Power};

pub(super) const REASON_POWER_OFF_UNCONFIRMED: &str =
    "the BMC has not confirmed that the machine is off";

/// The `out-of-service` taint on a machine's Kubernetes node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Fence {
    /// The machine has no node, or its node is uncertain.
    #[default]
    NoNode,
    /// The node has no such taint.
    Absent,
    /// A user or another tool has set the taint.
    Foreign,
    /// A repair has set the taint.
    Own {
        /// When the taint was set.
        since_ms: Millis,
        /// Whether the node has reported another boot ID since.
        has_rebooted: bool,
    },
}

/// What the status shows about the fencing of a machine.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct FenceRecord {
    /// Whether the node had the repair's taint when it was last observed.
    #[serde(skip_serializing_if = "is_default")]
    pub is_set: bool,
    /// The reason why the node must not be fenced now.
    #[serde(skip_serializing_if = "is_default")]
    pub blocker: Option<String>,
    /// The reason why the last step did not fence the node.
    #[serde(skip_serializing_if = "is_default")]
    pub failure: Option<String>,
}

/// Whether the policy wants the machine's node to be fenced once the machine is off.
pub(super) fn is_required_by_policy(pool: &Pool, machine: &Machine, incident: &Incident) -> bool {
    let policy = &pool.policy;
    // A machine that was healthy until a requested restart has been drained.
    let was_healthy = incident.shutdown.as_ref().is_some_and(|shutdown| {
        shutdown.trigger.is_request() && incident.since_ms > Some(shutdown.at_ms)
    });
    policy.repair.as_ref().is_some_and(|repair| repair.fence)
        && !policy.is_managed
        && !machine.is_healthy()
        && !machine.is_node_ready
        && !was_healthy
}

/// Returns the reason why the node must not be fenced, even if the machine is off.
pub(super) fn reason_not_to_fence(
    machine: &Machine,
    limits: &Limits<'_>,
    initiator: Initiator,
) -> Option<String> {
    let blocker = machine
        .reason_not_to_repair(initiator)
        .or_else(|| machine.restart_blocker.clone())
        .or_else(|| {
            limits
                .has_too_many_unhealthy()
                .then_some(Blocker::TooManyUnhealthy)
        })
        .or_else(|| limits.pause_blocker(machine));
    Some(match (machine.fence, blocker) {
        (Fence::Foreign, _) => "another client has tainted the node as out of service".into(),
        (_, Some(blocker)) => shorten_reason(&blocker.to_string()),
        (Fence::NoNode, _) => "the machine has no node".into(),
        _ if machine.power == Power::Error => "MAAS cannot reach the machine's BMC".into(),
        _ => return None,
    })
}

/// Whether the repair's taint is on a running node. A reboot is enough, because the taint evicts the DaemonSet pods
/// that the node may need in order to become Ready.
pub(super) const fn must_remove_taint(machine: &Machine) -> bool {
    matches!(machine.fence, Fence::Own { has_rebooted, .. } if has_rebooted || machine.is_node_ready)
}

pub(super) fn update_fence_record(
    pool: &Pool,
    machine: &Machine,
    limits: &Limits<'_>,
    decision: &mut MachineDecision,
) {
    let incident = &mut decision.incident;
    let attempt = incident.attempt.as_ref();
    // A controller without a kubeconfig sees no node.
    if machine.fence != Fence::NoNode {
        incident.fence.is_set = matches!(machine.fence, Fence::Own { .. });
    }

    let is_booting = attempt.is_some_and(|attempt| attempt.phase == Phase::Booting);
    if is_required_by_policy(pool, machine, incident) && !incident.fence.is_set {
        if !is_booting {
            incident.fence.blocker = reason_not_to_fence(
                machine,
                limits,
                attempt.map_or(Initiator::Policy, |attempt| attempt.trigger.initiator()),
            );
        }
    } else if pool.policy.repair.is_some() || machine.is_healthy() {
        incident.fence.blocker = None;
        incident.fence.failure = None;
    }
}
