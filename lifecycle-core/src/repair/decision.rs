//! The output of the repair state machine.

use core::fmt;

use serde::{Deserialize, Serialize};

use super::incident::{Ending, Incident, Trigger};
use crate::disruption::Availability;
use crate::prelude::*;
use crate::spec::RepairStep;
use crate::{Millis, moment_text};

/// The result of [`decide`](super::decide) for one pool.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Decision {
    /// One decision for each machine, in the order of the input.
    pub machines: Vec<MachineDecision>,
    /// The system IDs of the unhealthy machines, if there are more than `max_unhealthy`. Otherwise empty.
    pub too_many_unhealthy: Vec<String>,
}

/// The state of one machine's repair, and the work to do now.
///
/// Store `incident` first, and only if the stored value is still the one in the input. Execute `action` only if that
/// succeeded.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MachineDecision {
    /// The MAAS system ID.
    pub system_id: String,
    /// The state of the machine.
    pub state: State,
    /// How the machine counts towards `max_parallel`, before this decision.
    pub availability: Availability,
    /// The incident to store. It equals the input if no write is needed.
    pub incident: Incident,
    /// The action to execute.
    pub action: Option<Action>,
    /// Whether to remove the repair's own taint from the node. This needs no lease and no stored incident.
    pub removes_fence: bool,
    /// Whether the maintenance window has closed during the drain. The drain must neither be forced nor time out then,
    /// because a later decision cancels it.
    pub is_overrunning: bool,
    /// The step that is in progress or comes next.
    pub next: Option<NextStep>,
    /// The reason why the machine gets no step now, although it is unhealthy or its repair was requested.
    pub blocker: Option<Blocker>,
    /// The step that has just ended, to be reported once the incident is stored.
    pub ended: Option<(Step, Trigger, Ending)>,
    /// Whether the request in [`Machine::requested_ms`](super::Machine::requested_ms) is closed. It has failed if
    /// there is a `blocker`.
    pub closes_request: bool,
    /// Whether the repair will progress without intervention, so that a one-shot run must continue.
    pub is_pending: bool,
    /// The time at which a claim has settled, or the next step is due.
    pub check_at_ms: Option<Millis>,
}

/// The state of a machine with regard to repair.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(
    feature = "schema",
    derive(schemars::JsonSchema),
    schemars(rename = "RepairState")
)]
#[serde(rename_all = "snake_case")]
pub enum State {
    /// The machine passes its health check, or is not in service yet.
    #[default]
    Healthy,
    /// The machine fails its health check, and no step is in progress.
    Unhealthy,
    /// A step is in progress.
    InRepair,
    /// A repair has replaced the machine, but it cannot be released or marked Broken.
    Stuck,
}

/// A step of a repair, as a preview names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Step {
    /// Shut the machine down and power it on.
    Restart,
    /// Cut the power and power the machine on.
    PowerCycle,
    /// Run hardware tests.
    Test,
    /// Release the machine and deploy it again.
    Redeploy,
    /// Remove the machine from its pool.
    Replace,
    /// Power on a machine that an earlier step powered off.
    PowerOn,
    /// Repeat the release of a replaced machine.
    Release,
    /// Mark a replaced machine Broken.
    MarkBroken,
}

/// The step that is in progress or comes next.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NextStep {
    /// The step.
    pub step: Step,
    /// The cause of the step.
    pub trigger: Trigger,
    /// When the step is due. Absent while it waits for other machines.
    pub due_ms: Option<Millis>,
}

/// One change to a machine. Every action is safe to repeat.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Call the `before_service` hook and suspend the cluster's own remediation.
    TakeOutOfService {
        /// Whether to cordon and drain the node. A node that is not Ready is not drained.
        drain: bool,
    },
    /// Shut the machine down, gracefully if possible.
    ShutDown,
    /// Cut the machine's power.
    CutPower,
    /// Start the policy's hardware tests.
    StartTests,
    /// Power the machine on, unless its BMC reports that it is on.
    PowerOn,
    /// Undo [`TakeOutOfService`](Self::TakeOutOfService) and [`RemoveFromPool`](Self::RemoveFromPool).
    ReturnToService {
        /// Whether to remove the label that requested the restart.
        remove_label: bool,
    },
    /// Let the rollout rules or the cluster drain and release the machine.
    RemoveFromPool,
    /// Release a replaced machine, and store the intent to mark it Broken where it survives the release.
    Release,
    /// Allocate a released machine by its system ID, because MAAS lets only the owner mark a machine Broken.
    Reserve,
    /// Mark a reserved machine Broken.
    MarkBroken,
    /// Stop tracking a replaced machine.
    Forget,
    /// Taint the machine's node as out of service, if its BMC still reports that the machine is off.
    Fence,
}

/// The reason why a machine gets no repair step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Blocker {
    /// The machine is locked in MAAS.
    Locked,
    /// The machine has the maintenance tag.
    InMaintenance,
    /// A rolling restart or rolling hardware test has the machine out of service.
    BeingServiced,
    /// The machine has this MAAS status, which a repair did not cause.
    Status(String),
    /// The machine is a VM host.
    VmHost,
    /// The machine runs from memory.
    RunsFromMemory,
    /// The machine's cluster rules the step out for this reason.
    Cluster(String),
    /// A user cordoned the machine's node.
    Cordoned,
    /// The machine is being deployed, or is leaving its pool.
    NotInService,
    /// MAAS has no power control for the machine.
    NoPowerControl,
    /// The machine cannot be shut down gracefully, and the policy allows no power cut.
    NoGracefulShutdown,
    /// MAAS does not know the machine's operating system, and would treat the machine as free after a test.
    UnknownSystem,
    /// The machine has failed hardware tests.
    FailedTests,
    /// The machine has preserved disks, which the region would erase on release.
    RegionErasesDisks,
    /// The machine's pool could not keep the machine or its data after a release, for this reason.
    NotReleasable(String),
    /// More machines of the pool are unhealthy than `max_unhealthy` allows.
    TooManyUnhealthy,
    /// Too many other machines of the pool are unavailable.
    MaxParallel {
        /// The number of other machines that are unavailable.
        unavailable: u32,
        /// The pool's `max_parallel`.
        limit: u32,
    },
    /// Another machine is unhealthy, which delays a rolling restart.
    OthersUnhealthy,
    /// The machine's pool is paused.
    Paused,
    /// Another controller is repairing the machine.
    OtherController,
    /// The restart that a label requested has failed, and is repeated at this time.
    RetryAt(Millis),
    /// The pool has no repair policy.
    NoPolicy,
    /// Every allowed step has been tried.
    NoStepLeft,
    /// No maintenance window is open. Holds the next opening.
    OutsideWindow(Option<Millis>),
    /// The machine's ready check gave no result.
    HealthUnknown,
}

impl Step {
    pub(super) const fn to_policy_step(self) -> Option<RepairStep> {
        match self {
            Self::Restart => Some(RepairStep::Restart),
            Self::PowerCycle => Some(RepairStep::PowerCycle),
            Self::Test => Some(RepairStep::Test),
            _ => None,
        }
    }
}

impl From<RepairStep> for Step {
    fn from(step: RepairStep) -> Self {
        match step {
            RepairStep::Restart => Self::Restart,
            RepairStep::PowerCycle => Self::PowerCycle,
            RepairStep::Test => Self::Test,
        }
    }
}

/// Writes the serialized name, such as `power_cycle`.
impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Restart => "restart",
            Self::PowerCycle => "power_cycle",
            Self::Test => "test",
            Self::Redeploy => "redeploy",
            Self::Replace => "replace",
            Self::PowerOn => "power_on",
            Self::Release => "release",
            Self::MarkBroken => "mark_broken",
        })
    }
}

impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Healthy => "healthy",
            Self::Unhealthy => "unhealthy",
            Self::InRepair => "in repair",
            Self::Stuck => "stuck",
        })
    }
}

/// Writes a clause about the machine, such as `the machine is locked in MAAS`.
impl fmt::Display for Blocker {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Locked => "the machine is locked in MAAS",
            Self::InMaintenance => "the machine is in maintenance",
            Self::BeingServiced => {
                "a rolling restart or hardware test has taken the machine out of service"
            }
            Self::Status(status) => return write!(f, "the machine's status is {status}"),
            Self::VmHost => "the machine is a VM host, and its virtual machines would stop",
            Self::RunsFromMemory => {
                "the machine is deployed in memory, \
                 and a restart would wipe its operating system"
            }
            Self::Cluster(reason) | Self::NotReleasable(reason) => reason,
            Self::Cordoned => "the machine's node is cordoned",
            Self::HealthUnknown => "the machine's ready check gave no result",
            Self::NotInService => "the machine is being deployed or released",
            Self::NoPowerControl => "MAAS has no power control for this machine",
            Self::NoGracefulShutdown => {
                "the machine cannot be shut down gracefully, \
                 and the repair policy does not allow a power cycle"
            }
            Self::UnknownSystem => "MAAS does not know the machine's operating system",
            Self::FailedTests => "the machine has failed its hardware tests",
            Self::RegionErasesDisks => {
                "MAAS would erase the disks in `keep_disks` when it releases the machine"
            }
            Self::TooManyUnhealthy => "more machines are unhealthy than `max_unhealthy` allows",
            Self::MaxParallel { unavailable, limit } => {
                let verb = if *unavailable == 1 {
                    "machine is"
                } else {
                    "machines are"
                };
                return write!(
                    f,
                    "{unavailable} other {verb} unavailable, and `max_parallel` is {limit}"
                );
            }
            Self::OthersUnhealthy => "another machine is not ready",
            Self::Paused => "the machine pools are paused",
            Self::OtherController => "another process is repairing the machine",
            Self::RetryAt(at_ms) => {
                return write!(
                    f,
                    "the restart failed and will be retried at {}",
                    moment_text(*at_ms)
                );
            }
            Self::OutsideWindow(_) => "the maintenance window is closed",
            Self::NoPolicy => "the machine's pool has no repair policy",
            Self::NoStepLeft => {
                "every allowed repair step has been tried, \
                 and each automatic step runs at most once in 24 hours"
            }
        })
    }
}
