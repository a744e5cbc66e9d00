//! The input of the repair state machine: a pool's policy, and the observed state of its machines.

use super::decision::{Action, Blocker, Step};
use super::fence::Fence;
use super::incident::{Attempt, Incident};
use crate::Opening;
use crate::prelude::*;
use crate::spec::Repair;
use crate::{Millis, Power};

/// The input of [`decide`](super::decide) for one pool.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Pool {
    /// The current time.
    pub now_ms: Millis,
    /// The time at which the caller began to read the machines. It is never later than `now_ms`.
    pub observed_ms: Millis,
    /// The ID of the calling controller. Concurrent controllers must have different IDs.
    pub controller: String,
    /// The IDs of controllers that are known to have stopped. Their leases expire immediately.
    pub stopped_controllers: BTreeSet<String>,
    /// Whether the pool is paused. No step starts, and a step that has not powered its machine off is cancelled.
    pub is_paused: bool,
    /// Whether the cluster is replacing or adding machines that are not in `machines`. A rolling restart waits then.
    pub is_cluster_busy: bool,
    /// Whether Kubernetes could not be read, so that no machine's health, node or labels are known. No step starts or
    /// ends, and no time counts as unhealthy. A machine that a step has powered off is still powered on again.
    pub are_nodes_unknown: bool,
    /// The times at which a rolling restart or a restart label may start to drain a healthy machine, in order and without
    /// overlaps. Default: always.
    pub maintenance_windows: Option<Vec<Opening>>,
    /// The repairs that the pool allows.
    pub policy: Policy,
    /// The members of the pool, and its replaced machines that are not marked Broken yet.
    pub machines: Vec<Machine>,
}

/// The repairs that a pool allows.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Policy {
    /// The automatic steps. If absent, the controller only runs requested repairs and finishes interrupted repairs.
    pub repair: Option<Repair>,
    /// Seconds after which an unhealthy machine is replaced. Applies only together with `repair`.
    pub replace_after_s: Option<u32>,
    /// Whether a machine is redeployed before it is replaced.
    pub redeploys_first: bool,
    /// Maximum number of machines that are out of service at once. Zero counts as one.
    pub max_parallel: u32,
    /// Whether Palette or Cluster API manages the machines. The cluster then releases a replaced machine, and a
    /// replacement cannot be cancelled.
    pub is_managed: bool,
    /// The desired number of machines. While the pool has fewer, those that are being deployed or released count as
    /// unavailable.
    pub size: u32,
    /// [`Step::Restart`] or [`Step::Test`] if the controller runs a rolling restart or rolling hardware tests. A
    /// request then runs this step once, and the controller starts no repair.
    pub service_step: Option<Step>,
}

/// The observed state of one machine, with its stored incident.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Machine {
    /// The MAAS system ID.
    pub system_id: String,
    /// The machine's relation to its pool.
    pub membership: Membership,
    /// The time since which a leaving machine has been waiting for its drain to begin. Absent once it has begun.
    pub awaiting_drain_ms: Option<Millis>,
    /// The ID of the current installation in MAAS, if known.
    pub installation: Option<i64>,
    /// The reason why the latest health check failed. Absent if the machine is healthy.
    pub health_failure: Option<String>,
    /// Whether that check gave no result. The machine counts as unavailable, but its clock stops and it gets no automatic
    /// step.
    pub is_health_unknown: bool,
    /// Whether this controller only observes the machine. It counts towards the limits, but gets no action and keeps its
    /// incident.
    pub is_out_of_scope: bool,
    /// Whether a port, a hook or a Kubernetes node shows when the machine has booted.
    pub has_readiness_check: bool,
    /// The power state. It must come from the BMC if [`Incident::needs_power_query`] is true.
    pub power: Power,
    /// The state of the machine's hardware tests, including tests that a user started.
    pub tests: Tests,
    /// The time at which the machine's latest hardware tests ended. Needed only during a test step.
    pub tests_ended_ms: Option<Millis>,
    /// Whether those tests failed or were aborted. MAAS no longer shows that once the result is overridden.
    pub has_failed_latest_tests: bool,
    /// The reason why no repair may touch the machine, even on request.
    pub protection: Option<Blocker>,
    /// The reason why the machine cannot be powered off and on.
    pub restart_blocker: Option<Blocker>,
    /// The reason why the machine cannot be tested.
    pub test_blocker: Option<Blocker>,
    /// The reason why the machine cannot be redeployed or replaced.
    pub replace_blocker: Option<Blocker>,
    /// Whether the operating system can be shut down without cutting the power.
    pub can_shut_down: bool,
    /// Whether a user cordoned the machine's node, tainted it as out of service, or put it into Palette's maintenance
    /// mode.
    pub is_cordoned_by_user: bool,
    /// Whether the machine has a Kubernetes node that accepts new pods.
    pub is_schedulable: bool,
    /// Whether the machine's Kubernetes node is Ready, even if the machine fails another health check.
    pub is_node_ready: bool,
    /// Whether the machine's Kubernetes node has pods that a drain must evict. Needed only during a step.
    pub has_pods_to_evict: bool,
    /// The time that a drain may take. It limits how long a drain outlasts its maintenance window.
    pub drain_deadline_ms: Millis,
    /// The `out-of-service` taint on the machine's Kubernetes node.
    pub fence: Fence,
    /// Whether the BMC has reported during this observation that the machine is off. A state that MAAS has stored does
    /// not count. Needed only in [`Phase::Fencing`](super::Phase::Fencing).
    pub is_confirmed_off: bool,
    /// The pods and volumes that must still leave the fenced node. Needed only in that phase.
    pub fenced_workloads: Vec<String>,
    /// The boot ID that the machine's Kubernetes node reports.
    pub boot_id: Option<String>,
    /// The repair that a label on the machine's node requests.
    pub label: Label,
    /// The time at which the user asked this controller to repair the machine, if that request is still open.
    pub requested_ms: Option<Millis>,
    /// The stored incident.
    pub incident: Incident,
    /// The last action that this controller executed for the machine. It may be lost at any time.
    pub last_action: Option<ActionReport>,
}

/// A machine's relation to its pool.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Membership {
    /// The machine has not been ready since its deployment began.
    Joining,
    /// The machine failed to deploy, or did not become ready in time. `health_failure` has the reason.
    FailedToJoin,
    /// The machine is in use.
    #[default]
    InService,
    /// The machine is being drained or is marked for removal, and has not been released yet.
    Leaving,
    /// MAAS is releasing the machine, which is not to be marked Broken.
    Releasing,
    /// MAAS failed to release the machine, which is not to be marked Broken.
    ReleaseFailed,
    /// A repair has replaced the machine, which has left its pool and is to be marked Broken.
    Retiring(Retirement),
}

/// The progress of a replaced machine towards the status Broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Retirement {
    /// The machine still has its installation, because its release has failed or has not begun.
    NotReleased,
    /// MAAS is releasing the machine or erasing its disks.
    Releasing,
    /// The machine is Ready.
    Free,
    /// A repair has allocated the machine in order to mark it Broken.
    Reserved,
    /// Another MAAS client allocated the machine after its release.
    TakenByOther,
    /// The machine is Broken, or has been fixed or deleted since.
    Finished,
}

/// The state of a machine's hardware tests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Tests {
    /// No test is running, and MAAS shows no failure.
    #[default]
    Idle,
    /// The machine's status is Testing.
    Running,
    /// The machine's status is Failed testing.
    Failed,
}

/// The repair that a label on a Kubernetes node requests.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Label {
    /// The controller does not read labels, or the machine has no node.
    #[default]
    Unknown,
    /// The node has neither label.
    Absent,
    /// The node has the policy's `restart_label`.
    Restart,
    /// The node has the policy's `replace_label`.
    Replace,
}

/// An action that a controller has executed, and its outcome.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ActionReport {
    /// The action.
    pub action: Action,
    /// The value of [`Pool::now_ms`] in the decision that returned the action.
    pub started_ms: Millis,
    /// The outcome. The observation must be newer than the outcome.
    pub outcome: Outcome,
}

/// The outcome of an action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The action has not returned yet.
    Running,
    /// The action made progress and must be repeated, such as a drain with pods left.
    Incomplete,
    /// The action succeeded.
    Done,
    /// The action failed for this reason.
    Failed(String),
}

impl Pool {
    /// Whether a controller that may still be running holds the lease on an attempt.
    pub(super) fn is_leased(&self, attempt: &Attempt) -> bool {
        attempt.has_valid_lease(self.now_ms) && !self.stopped_controllers.contains(&attempt.holder)
    }
}

impl Machine {
    /// Returns whether no check finds fault with the machine.
    #[must_use]
    pub const fn is_healthy(&self) -> bool {
        self.health_failure.is_none()
    }

    /// Whether the machine may be running workloads, and can still stop them in an orderly way.
    pub(super) fn is_serving(&self) -> bool {
        self.is_healthy() || self.is_node_ready && self.power != Power::Off
    }

    /// Whether a power-off would stop pods that a drain must evict first.
    pub(super) fn needs_drain(&self) -> bool {
        self.is_serving() && (self.is_schedulable || self.has_pods_to_evict)
    }

    /// Returns the outcome of `action`, if it is the last action and started at or after `since_ms`.
    pub(super) fn outcome_since(&self, action: Action, since_ms: Millis) -> Option<&Outcome> {
        let report = self.last_action.as_ref()?;
        (report.action == action && report.started_ms >= since_ms).then_some(&report.outcome)
    }

    pub(super) fn has_running_action(&self) -> bool {
        let report = self.last_action.as_ref();
        report.is_some_and(|report| report.outcome == Outcome::Running)
    }

    /// Whether the node reports another boot ID than `before`.
    pub(super) fn has_rebooted_since(&self, before: Option<&str>) -> bool {
        let boot_ids = before.zip(self.boot_id.as_deref());
        boot_ids.is_some_and(|(before, now)| !before.is_empty() && before != now)
    }
}
