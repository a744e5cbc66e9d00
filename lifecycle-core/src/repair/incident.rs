//! The repair state that is stored with each machine, and the clock that measures how long it has been unhealthy.

use serde::{Deserialize, Serialize};

use super::decision::Step;
use super::fence::FenceRecord;
use super::timing::{BOOT_TIMEOUT_MS, LEASE_MS, MAX_CHECK_GAP_MS, is_within_duration};
use crate::Millis;
use crate::prelude::*;
use crate::spec::{RepairStep, TRIED_AGAIN_AFTER_MS};

/// Maximum length of a stored reason, in characters.
const MAX_REASON_CHARS: usize = 200;

pub(super) fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

/// The repair state of one machine. The caller stores it as JSON where other controllers can read it.
///
/// The incident is *open* while the machine is unhealthy. After it has ended, only the history of the last 24 hours
/// and any unfinished work remain. A default value needs no storage.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Incident {
    /// When the machine was first found unhealthy. Absent unless the incident is open.
    #[serde(skip_serializing_if = "is_default")]
    pub since_ms: Option<Millis>,
    /// When each step was last tried.
    #[serde(skip_serializing_if = "is_default")]
    pub tried: BTreeMap<RepairStep, Millis>,
    /// When a repair last redeployed the machine.
    #[serde(skip_serializing_if = "is_default", rename = "installed_ms")]
    pub redeployed_ms: Option<Millis>,
    /// When the last restart that a label requested began, and the node's boot ID before it.
    #[serde(skip_serializing_if = "is_default", rename = "asked")]
    pub label_restart: Option<(Millis, String)>,
    /// The reason why the machine is unhealthy.
    #[serde(skip_serializing_if = "is_default")]
    pub reason: String,
    /// The installation to which this state belongs.
    #[serde(skip_serializing_if = "is_default")]
    pub installation: Option<i64>,
    /// How long the machine has been unhealthy while a step could have been tried.
    #[serde(skip_serializing_if = "is_default")]
    pub counted_ms: Millis,
    /// The time of the failed health check up to which `counted_ms` is measured.
    #[serde(skip_serializing_if = "is_default")]
    pub checked_ms: Option<Millis>,
    /// Whether the time after `checked_ms` does not count, because nothing could be tried.
    #[serde(skip_serializing_if = "is_default")]
    pub is_paused: bool,
    /// The counted time that the machine still has to recover from its last power-on.
    #[serde(skip_serializing_if = "is_default")]
    pub boot_wait_ms: Millis,
    /// Whether the machine failed the tests that a repair ran.
    #[serde(skip_serializing_if = "is_default")]
    pub has_failed_tests: bool,
    /// When a step last returned the machine to service.
    #[serde(skip_serializing_if = "is_default")]
    pub recovered_ms: Option<Millis>,
    /// A power-off by a repair that no power-on has followed yet.
    #[serde(skip_serializing_if = "is_default")]
    pub shutdown: Option<Shutdown>,
    /// The step in progress.
    #[serde(skip_serializing_if = "is_default")]
    pub attempt: Option<Attempt>,
    /// Whether the machine's node is fenced, and if not, why.
    #[serde(skip_serializing_if = "is_default")]
    pub fence: FenceRecord,
}

/// A power-off that obliges the repair to power the machine on again. It outlives the step that caused it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Shutdown {
    /// The step that powered the machine off.
    pub step: Step,
    /// The cause of that step.
    pub trigger: Trigger,
    /// When the power-off began.
    pub at_ms: Millis,
    /// The node's boot ID before the power-off.
    #[serde(default, skip_serializing_if = "is_default")]
    pub boot_id: Option<String>,
    /// Whether MAAS or the `shut_down` hook accepted the request.
    #[serde(default, skip_serializing_if = "is_default")]
    pub is_accepted: bool,
    /// Whether the machine has been observed powered off.
    #[serde(default, skip_serializing_if = "is_default")]
    pub is_complete: bool,
    /// Whether a power-on has been attempted since.
    #[serde(default, skip_serializing_if = "is_default")]
    pub has_tried_power_on: bool,
}

/// One run of a step. It is stored before each action, so that another controller can finish it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    /// The step.
    pub step: Step,
    /// The cause of the step.
    pub trigger: Trigger,
    /// The progress of the step.
    pub phase: Phase,
    /// When the phase began.
    pub phase_ms: Millis,
    /// The ID of the controller that holds the lease. Empty if a failed step keeps the machine out of service.
    pub holder: String,
    /// When that controller took the lease.
    pub claimed_ms: Millis,
    /// When that controller last renewed the lease.
    pub renewed_ms: Millis,
    /// Whether that controller took its own lease again after it had expired, and has not confirmed it yet.
    #[serde(default, skip_serializing_if = "is_default")]
    pub is_reclaimed: bool,
    /// The node's boot ID before the power-off.
    #[serde(default, skip_serializing_if = "is_default")]
    pub boot_id: Option<String>,
}

/// The cause of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Trigger {
    /// The pool's repair policy.
    Policy,
    /// A label on the Kubernetes node.
    Label,
    /// A user who named the machine.
    User,
    /// A rolling restart or rolling hardware tests.
    Service,
}

/// The progress of a step. Apart from `Fencing`, a step passes through its phases in the order listed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Phase {
    /// A controller has claimed the machine, and waits until a concurrent claim would be visible.
    Claimed,
    /// The machine is being taken out of service.
    Draining,
    /// The power-off is about to be requested, or its outcome is unknown.
    PoweringOff,
    /// The power-off was accepted, and the machine is still on.
    ShuttingDown,
    /// The hardware tests are about to be started.
    StartingTests,
    /// The hardware tests are running.
    Testing,
    /// The machine is about to be powered on.
    PoweringOn,
    /// The machine is on, and is not ready yet.
    Booting,
    /// The rollout rules or the cluster are redeploying or replacing the machine. No lease applies.
    Leaving,
    /// The step has ended, and the cordon and other changes are being undone.
    Finishing(Ending),
    /// The machine is off, and its pods and volumes are being moved. This phase follows `ShuttingDown`.
    Fencing,
}

/// The way in which a step ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Ending {
    /// The machine is healthy.
    Recovered,
    /// The step failed for this reason.
    Failed(String),
    /// The step was cancelled for this reason.
    Cancelled(String),
}

pub(super) fn shorten_reason(reason: &str) -> String {
    reason.chars().take(MAX_REASON_CHARS).collect()
}

impl Trigger {
    pub(super) fn is_request(self) -> bool {
        self != Self::Policy
    }

    pub(super) fn initiator(self) -> Initiator {
        if self.is_request() {
            Initiator::Request
        } else {
            Initiator::Policy
        }
    }
}

/// Whether a step is automatic or requested.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Initiator {
    /// An automatic step, which a user's cordon or unknown health blocks.
    Policy,
    /// A requested step, which overrides a cordon and unknown health.
    Request,
}

impl Attempt {
    /// Returns an attempt that `controller` claims at `now_ms`.
    #[must_use]
    pub fn new(step: Step, trigger: Trigger, controller: &str, now_ms: Millis) -> Self {
        Self {
            step,
            trigger,
            phase: Phase::Claimed,
            phase_ms: now_ms,
            holder: controller.to_owned(),
            claimed_ms: now_ms,
            renewed_ms: now_ms,
            is_reclaimed: false,
            boot_id: None,
        }
    }

    pub(super) const fn has_valid_lease(&self, now_ms: Millis) -> bool {
        !self.holder.is_empty() && is_within_duration(self.renewed_ms, LEASE_MS, now_ms)
    }
}

impl Incident {
    /// Returns whether the machine was unhealthy at its last recorded health check.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.since_ms.is_some()
    }

    /// Returns [`Step::Redeploy`] or [`Step::Replace`] if the machine must be drained and released for that step.
    #[must_use]
    pub fn leaving_step(&self) -> Option<Step> {
        let attempt = self.attempt.as_ref()?;
        (attempt.phase == Phase::Leaving).then_some(attempt.step)
    }

    /// Returns whether a step is using the machine, so that rollouts and rolling restarts must skip it.
    #[must_use]
    pub fn is_out_of_service(&self) -> bool {
        self.attempt.is_some() && self.leaving_step().is_none()
    }

    /// Returns the step of a rolling restart or rolling hardware tests that has the machine out of service.
    #[must_use]
    pub fn service_attempt(&self) -> Option<&Attempt> {
        self.attempt
            .as_ref()
            .filter(|attempt| attempt.trigger == Trigger::Service)
    }

    /// Returns whether the next decision depends on the exact power state. The state that MAAS stores can be five
    /// minutes old, so the caller must query the BMC.
    #[must_use]
    pub fn needs_power_query(&self) -> bool {
        self.shutdown.is_some() || self.is_out_of_service()
    }

    /// Returns the history to carry over to the next installation, when the machine is released at `now_ms`.
    #[must_use]
    pub fn history_after_release(&self, now_ms: Millis) -> Self {
        let is_redeployed = self.leaving_step() == Some(Step::Redeploy);
        Self {
            tried: self.tried.clone(),
            redeployed_ms: is_redeployed.then_some(now_ms).or(self.redeployed_ms),
            ..Self::default()
        }
    }

    /// Returns when a step was last tried.
    pub(super) fn last_tried_ms(&self, step: Step) -> Option<Millis> {
        match step.to_policy_step() {
            Some(step) => self.tried.get(&step).copied(),
            None if step == Step::Redeploy => self.redeployed_ms,
            None => None,
        }
    }

    /// Records a step for the once-a-day rule. Rolling restarts, and restarts that a label requested, are exempt.
    pub(super) fn record_tried(&mut self, step: Step, trigger: Trigger, now_ms: Millis) {
        let is_exempt = matches!(trigger, Trigger::Label | Trigger::Service);
        if !is_exempt && let Some(step) = step.to_policy_step() {
            self.tried.insert(step, now_ms);
        }
    }

    /// Drops history that is older than a day, and everything else if it belongs to an earlier installation.
    pub(super) fn drop_expired(&mut self, installation: Option<i64>, now_ms: Millis) {
        let installations = self.installation.zip(installation);
        if installations.is_some_and(|(stored, current)| stored != current) {
            *self = self.history_after_release(now_ms);
        }
        let is_recent = |at_ms: &Millis| is_within_duration(*at_ms, TRIED_AGAIN_AFTER_MS, now_ms);
        self.tried.retain(|_, at_ms| is_recent(at_ms));
        self.redeployed_ms = self.redeployed_ms.filter(is_recent);
        self.recovered_ms = self.recovered_ms.filter(is_recent);
    }

    /// Ties an open incident or unfinished work to the current installation.
    pub(super) fn bind_to_installation(&mut self, installation: Option<i64>) {
        let is_active = self.is_open() || self.attempt.is_some() || self.shutdown.is_some();
        self.installation = if is_active {
            installation.or(self.installation)
        } else {
            None
        };
    }

    pub(super) fn open(&mut self, reason: &str, now_ms: Millis) {
        self.since_ms = Some(now_ms);
        self.reason = shorten_reason(reason);
        self.counted_ms = 0;
        self.checked_ms = None;
        self.is_paused = false;
    }

    pub(super) fn close(&mut self) {
        self.since_ms = None;
        self.checked_ms = None;
        self.is_paused = false;
        self.counted_ms = 0;
        self.boot_wait_ms = 0;
        self.has_failed_tests = false;
        if self.attempt.is_none() {
            self.reason.clear();
        }
    }

    /// Delays the next step until a machine that was just powered on has had its time to recover.
    pub(super) fn begin_boot_wait(&mut self) {
        self.boot_wait_ms = if self.is_open() { BOOT_TIMEOUT_MS } else { 0 };
    }

    /// Adds the time since the last failed health check, if a step could be tried at both checks.
    ///
    /// After a gap of more than [`MAX_CHECK_GAP_MS`] the count starts again, because the machine may have been healthy
    /// in between. [`decide`](super::decide) calls this itself; it is for delays that apply without a repair policy.
    pub fn accumulate_unhealthy_time(&mut self, reason: &str, is_paused: bool, now_ms: Millis) {
        let is_recent = |at_ms: &Millis| is_within_duration(*at_ms, MAX_CHECK_GAP_MS + 1, now_ms);
        let is_paused_at_zero = self.is_open() && self.is_paused && self.counted_ms == 0;
        match self.checked_ms.filter(is_recent) {
            Some(checked_ms) if !self.is_paused && !is_paused => {
                let elapsed_ms = now_ms.saturating_sub(checked_ms).max(0);
                self.counted_ms = self.counted_ms.saturating_add(elapsed_ms);
                self.boot_wait_ms = self.boot_wait_ms.saturating_sub(elapsed_ms).max(0);
            }
            Some(_) => {}
            None if is_paused_at_zero => {}
            None => self.open(reason, now_ms),
        }
        self.checked_ms = Some(now_ms);
        self.is_paused = is_paused;
    }

    /// Stops the count of unhealthy time until the next health check, because a check has been missed.
    pub const fn pause_clock(&mut self) {
        self.is_paused |= self.checked_ms.is_some();
    }

    /// Whether the two differ only in times that advance with every check.
    pub(super) fn differs_only_in_time_from(&self, stored: &Self) -> bool {
        let mut same = self.clone();
        same.counted_ms = stored.counted_ms;
        same.checked_ms = stored.checked_ms;
        same.boot_wait_ms = self.boot_wait_ms.max(stored.boot_wait_ms);
        if let Some((attempt, stored)) = same.attempt.as_mut().zip(stored.attempt.as_ref()) {
            attempt.renewed_ms = stored.renewed_ms;
        }
        same == *stored
    }
}
