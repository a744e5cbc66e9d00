//! The phases of a step in progress.

mod without_nodes;

use super::decision::{Action, MachineDecision, NextStep, Step};
use super::escalation::{impossible_step_reason, next_automatic_step};
use super::fence::{self, Fence};
use super::incident::{Attempt, Ending, Phase, Shutdown, Trigger, shorten_reason};
use super::input::{Label, Machine, Membership, Outcome, Pool, Tests};
use super::limits::Limits;
use super::service;
use super::timing::{
    BOOT_GRACE_MS, BOOT_TIMEOUT_MS, CLAIM_SETTLE_MS, FENCE_POLL_MS, FENCE_START_TIMEOUT_MS,
    FENCE_TIMEOUT_MS, POWER_OFF_TIMEOUT_MS, REDEPLOY_RELEASE_TIMEOUT_MS, RENEW_INTERVAL_MS,
    TEST_SYSTEM_OFF_TIMEOUT_MS, is_within_duration,
};
use crate::disruption::WindowState;
use crate::prelude::*;
use crate::{Millis, Power, duration_text};

const REASON_WITHDRAWN: &str = "the request was withdrawn";
const REASON_HEALTHY_AGAIN: &str = "the machine is healthy again";
const REASON_TOO_MANY_UNHEALTHY: &str = "too many machines are unhealthy";
const REASON_MAY_HAVE_RECOVERED: &str = "the machine may have recovered since the step began";
const REASON_BEING_TESTED: &str = "MAAS is testing the machine";

/// The result of evaluating one phase.
enum Transition {
    /// Stay in the phase, and execute this action if there is one.
    Stay(Option<Action>),
    /// Enter another phase, which is evaluated immediately.
    Enter(Phase),
    /// Remove the attempt. There is no ending to report if nothing was changed.
    End(Option<Ending>),
    /// Report this failure, and keep the machine out of service until a request resumes the step at this phase.
    Halt(Phase, String),
}

use Transition::{End, Enter, Halt, Stay};

fn cancel_transition(reason: &str) -> Transition {
    Enter(Phase::Finishing(Ending::Cancelled(shorten_reason(reason))))
}

fn timeout_reason(state: &str, timeout_ms: Millis) -> String {
    format!("{state} after {}", duration_text(to_u32(timeout_ms / 1000)))
}

/// An attempt that is being advanced. It is absent from the decision's incident until [`Self::advance`] returns.
pub(super) struct AttemptRunner<'a, 'b> {
    pub(super) pool: &'a Pool,
    pub(super) machine: &'a Machine,
    pub(super) limits: &'a Limits<'b>,
    pub(super) decision: &'a mut MachineDecision,
    pub(super) attempt: Attempt,
}

impl AttemptRunner<'_, '_> {
    /// Advances the attempt as far as the observation allows.
    pub(super) fn advance(mut self) {
        let now_ms = self.pool.now_ms;
        while self.renew_lease() && !self.machine.has_running_action() {
            match self.evaluate_phase() {
                Enter(phase) => (self.attempt.phase, self.attempt.phase_ms) = (phase, now_ms),
                Stay(action) => {
                    self.decision.action = action;
                    break;
                }
                End(ending) => return self.end_attempt(ending),
                Halt(phase, reason) => return self.halt_until_resumed(phase, reason),
            }
        }

        let Attempt { step, trigger, .. } = self.attempt;
        // Once the machine is leaving, the progress of the rollout rules decides how long a one-shot run lasts.
        let has_work_left = if self.pool.are_nodes_unknown {
            self.awaits_power_on()
        } else {
            self.attempt.phase != Phase::Leaving
                || self.machine.membership == Membership::ReleaseFailed && step == Step::Redeploy
        };
        self.decision.is_pending =
            has_work_left || self.decision.action.is_some() || self.machine.has_running_action();

        if !matches!(self.attempt.phase, Phase::Finishing(_)) {
            let due_ms = Some(now_ms);
            self.decision.next = Some(NextStep {
                step,
                trigger,
                due_ms,
            });
        }

        self.decision.incident.attempt = Some(self.attempt);
    }

    fn end_attempt(self, ending: Option<Ending>) {
        let is_service = self.is_rolling_service_step();
        let incident = &mut self.decision.incident;
        if is_service {
            let is_final = matches!(ending, Some(Ending::Recovered | Ending::Failed(_)));
            self.decision.closes_request = is_final;
        } else if ending == Some(Ending::Recovered) {
            incident.recovered_ms = Some(self.pool.now_ms);
            incident.label_restart = None;
        }
        if !incident.is_open() {
            incident.reason.clear();
        }
        self.decision.ended =
            ending.map(|ending| (self.attempt.step, self.attempt.trigger, ending));
        // The next decision selects the step that follows.
        self.decision.is_pending = true;
        self.decision.check_at_ms = Some(self.pool.now_ms);
    }

    fn halt_until_resumed(self, phase: Phase, reason: String) {
        let Attempt { step, trigger, .. } = self.attempt;
        self.decision.ended = Some((step, trigger, Ending::Failed(reason)));
        self.decision.closes_request = true;
        self.decision.incident.attempt = Some(Attempt {
            phase,
            phase_ms: self.pool.now_ms,
            holder: String::new(),
            ..self.attempt
        });
    }

    /// Takes or renews the lease. Returns whether an observation has confirmed it since it was taken.
    fn renew_lease(&mut self) -> bool {
        let pool = self.pool;
        let attempt = &mut self.attempt;
        if attempt.phase == Phase::Leaving {
            return true;
        }

        if attempt.holder != pool.controller {
            attempt.holder = pool.controller.clone();
            attempt.claimed_ms = pool.now_ms;
            attempt.is_reclaimed = false;
            if attempt.trigger == Trigger::Service
                && let Some(phase) =
                    service::phase_after_takeover(attempt, self.machine, pool.now_ms)
            {
                attempt.phase = phase;
                attempt.phase_ms = pool.now_ms;
            }
        } else if !attempt.has_valid_lease(pool.now_ms) && !attempt.is_reclaimed {
            // Another controller may be taking over at this moment, so the lease is confirmed again. This does not
            // happen twice in a row, because a controller with slow polls would never act otherwise.
            attempt.claimed_ms = pool.now_ms;
            attempt.is_reclaimed = true;
        }

        attempt.renewed_ms = pool.now_ms;
        let is_settled = !is_within_duration(attempt.claimed_ms, CLAIM_SETTLE_MS, pool.observed_ms)
            && attempt.claimed_ms != pool.now_ms;
        attempt.is_reclaimed &= !is_settled;
        if !is_settled {
            self.decision.check_at_ms = Some(attempt.claimed_ms.saturating_add(CLAIM_SETTLE_MS));
        }
        is_settled
    }

    fn evaluate_phase(&mut self) -> Transition {
        if self.pool.are_nodes_unknown {
            return self.evaluate_phase_without_nodes();
        }

        match self.attempt.phase.clone() {
            Phase::Claimed => self.confirm_claim(),
            Phase::Draining => self.drain(),
            Phase::PoweringOff => self.power_off(),
            Phase::ShuttingDown => self.wait_until_off(),
            Phase::Fencing => self.fence(),
            Phase::StartingTests => self.start_tests(),
            Phase::Testing => self.wait_for_tests(),
            Phase::PoweringOn => self.power_on(),
            Phase::Booting => self.wait_until_ready(),
            Phase::Leaving => self.advance_leaving_phase(),
            Phase::Finishing(ending) => self.return_to_service(ending),
        }
    }

    fn confirm_claim(&mut self) -> Transition {
        let Attempt { step, trigger, .. } = self.attempt;
        let due = next_automatic_step(&self.pool.policy, self.machine, &self.decision.incident);
        let is_due = trigger.is_request() || due == Ok((step, 0));
        let may_start = is_due
            && self.cancel_reason().is_none()
            && self
                .limits
                .start_blocker(self.machine, self.window_state())
                .is_none();
        if !may_start {
            return End(None);
        }
        if !self.is_replacement() {
            Enter(Phase::Draining)
        } else if self.may_fence() {
            self.begin_power_off()
        } else {
            Enter(Phase::Leaving)
        }
    }

    fn drain(&mut self) -> Transition {
        let machine = self.machine;
        let drain = self.machine.is_serving();
        if let Some(reason) = self.reason_not_to_power_off() {
            return cancel_transition(&reason);
        }
        self.decision.is_overrunning =
            machine.is_healthy() && self.window_state() == WindowState::Overrun;
        match self.action_outcome(Action::TakeOutOfService { drain }) {
            Some(Outcome::Failed(reason)) => self.fail_step(&reason),
            Some(Outcome::Done) if !machine.needs_drain() => {
                self.attempt.boot_id.clone_from(&machine.boot_id);
                self.begin_power_off()
            }
            _ => Stay(Some(Action::TakeOutOfService { drain })),
        }
    }

    /// Records the shutdown in the incident, so that a controller powers the machine on again later.
    fn begin_power_off(&mut self) -> Transition {
        self.decision.incident.shutdown = Some(Shutdown {
            step: self.attempt.step,
            trigger: self.attempt.trigger,
            at_ms: self.pool.now_ms,
            boot_id: self.machine.boot_id.clone(),
            is_accepted: false,
            is_complete: false,
            has_tried_power_on: false,
        });
        Enter(Phase::PoweringOff)
    }

    fn power_off(&mut self) -> Transition {
        let machine = self.machine;
        let is_test = self.attempt.step == Step::Test;
        let outcome = self
            .action_outcome(Action::ShutDown)
            .or_else(|| self.action_outcome(Action::CutPower));
        match outcome {
            Some(Outcome::Done) => {
                self.update_shutdown(|shutdown| shutdown.is_accepted = true);
                self.record_power_step();
                Enter(Phase::ShuttingDown)
            }
            _ if machine.power == Power::Off => Enter(Phase::ShuttingDown),
            // A test needs the machine off, even if it has rebooted.
            _ if self.has_rebooted() && !is_test => Enter(Phase::ShuttingDown),
            // If the machine is on, it is running the MAAS test environment, not its installed OS.
            _ if is_test && self.is_rolling_service_step() && machine.tests == Tests::Failed => {
                Enter(Phase::StartingTests)
            }
            Some(Outcome::Failed(reason)) => self.fail_step(&reason),
            _ => self.request_power_off(),
        }
    }

    /// Every shutdown and power cut of a member starts here, whether its step is new or resumed.
    fn request_power_off(&self) -> Transition {
        let machine = self.machine;
        if let Some(reason) = self.reason_not_to_power_off() {
            return cancel_transition(&reason);
        }
        // A replacement powers its machine off only in order to fence it.
        if self.is_replacement() && !self.may_fence() {
            return self.continue_after_fence();
        }
        // The node may have recovered, rebooted or been uncordoned since the drain.
        if machine.needs_drain() || self.has_rebooted() {
            return Enter(Phase::Draining);
        }
        let is_graceful = self.is_rolling_service_step()
            || self.attempt.step == Step::Restart
            || machine.is_healthy();
        Stay(Some(if is_graceful {
            Action::ShutDown
        } else {
            Action::CutPower
        }))
    }

    fn wait_until_off(&mut self) -> Transition {
        if self.machine.power == Power::Off {
            self.update_shutdown(|shutdown| shutdown.is_complete = true);
            self.record_power_step();
            return Enter(Phase::Fencing);
        }
        if self.has_rebooted() && self.attempt.step != Step::Test {
            self.record_power_step();
            return self.begin_boot();
        }
        let timeout_ms = if self.is_rolling_service_step() {
            service::power_off_timeout_ms(self.attempt.step)
        } else {
            POWER_OFF_TIMEOUT_MS
        };
        if self.has_phase_lasted(timeout_ms) {
            self.fail_step(&timeout_reason(
                "the machine is still powered on",
                timeout_ms,
            ))
        } else {
            Stay(None)
        }
    }

    /// Taints the node of a machine that is off, and keeps the machine off until its pods and volumes have left.
    fn fence(&mut self) -> Transition {
        let machine = self.machine;
        let now_ms = self.pool.now_ms;
        let next_check_ms = now_ms.saturating_add(FENCE_POLL_MS);
        if let Fence::Own { since_ms, .. } = machine.fence {
            let must_stay_off = !machine.fenced_workloads.is_empty()
                && machine.power != Power::On
                && is_within_duration(since_ms, FENCE_TIMEOUT_MS, now_ms);
            if !must_stay_off {
                return self.continue_after_fence();
            }
            self.decision.check_at_ms =
                Some(next_check_ms.min(since_ms.saturating_add(FENCE_TIMEOUT_MS)));
            return Stay(None);
        }

        // A controller that takes over the step gets the full timeout again.
        let since_ms = self.attempt.phase_ms.max(self.attempt.claimed_ms);
        let is_within_timeout = is_within_duration(since_ms, FENCE_START_TIMEOUT_MS, now_ms);
        let failure = match self.action_outcome(Action::Fence) {
            _ if !self.may_fence() => return self.continue_after_fence(),
            Some(Outcome::Done) => "another client has removed the taint".into(),
            Some(Outcome::Failed(reason)) => shorten_reason(&reason),
            // The timeout does not apply to the first fencing attempt, however slowly the controller polls.
            outcome if machine.is_confirmed_off && (outcome.is_none() || is_within_timeout) => {
                self.decision.check_at_ms = Some(next_check_ms);
                return Stay(Some(Action::Fence));
            }
            _ if is_within_timeout && machine.power != Power::On => {
                self.decision.check_at_ms = Some(if since_ms == now_ms {
                    now_ms
                } else {
                    next_check_ms
                });
                return Stay(None);
            }
            _ if machine.is_confirmed_off => "Kubernetes has not accepted the taint".into(),
            _ => fence::REASON_POWER_OFF_UNCONFIRMED.into(),
        };

        self.decision.incident.fence.failure = Some(failure);
        self.continue_after_fence()
    }

    fn may_fence(&self) -> bool {
        fence::is_required_by_policy(self.pool, self.machine, &self.decision.incident)
            && fence::reason_not_to_fence(
                self.machine,
                self.limits,
                self.attempt.trigger.initiator(),
            )
            .is_none()
    }

    /// Continues the step, whether its node has been fenced or not.
    fn continue_after_fence(&self) -> Transition {
        match self.attempt.step {
            Step::Test => Enter(Phase::StartingTests),
            Step::Redeploy | Step::Replace => self
                .cancel_reason()
                .map_or(Enter(Phase::Leaving), |reason| cancel_transition(&reason)),
            _ => Enter(Phase::PoweringOn),
        }
    }

    fn start_tests(&mut self) -> Transition {
        let machine = self.machine;
        let has_begun = machine.tests == Tests::Running
            || machine.tests_ended_ms >= Some(self.attempt.phase_ms);
        match self.action_outcome(Action::StartTests) {
            Some(Outcome::Failed(reason)) if !has_begun => self.fail_step(&reason),
            outcome if has_begun || outcome == Some(Outcome::Done) => {
                self.record_step_tried();
                Enter(Phase::Testing)
            }
            _ => match self.cancel_reason() {
                Some(reason) => cancel_transition(&reason),
                // MAAS cuts the power of a running machine in order to test it.
                None if self.is_powered_on_before_tests() => Enter(Phase::Draining),
                None => Stay(Some(Action::StartTests)),
            },
        }
    }

    /// Whether the installed system has been started since the power-off, and must be stopped in an orderly way.
    fn is_powered_on_before_tests(&self) -> bool {
        let machine = self.machine;
        let is_running = machine.power == Power::On && machine.tests == Tests::Idle;
        is_running && (self.is_rolling_service_step() || machine.needs_drain())
    }

    fn wait_for_tests(&mut self) -> Transition {
        let machine = self.machine;
        let now_ms = self.pool.now_ms;
        // The controller must learn of the failure before MAAS finds the machine off, and releases its addresses.
        if self.is_rolling_service_step() && service::has_failed_tests(machine) {
            self.decision.incident.shutdown = None;
            return self.fail_step("the machine did not pass its hardware tests");
        }

        // The test system must power off first, so that it is not mistaken for the installed system.
        let ended_ms = machine.tests_ended_ms.unwrap_or(self.attempt.phase_ms);
        let is_test_system_on = machine.power != Power::Off
            && is_within_duration(ended_ms, TEST_SYSTEM_OFF_TIMEOUT_MS, now_ms);

        match machine.tests {
            Tests::Running => Stay(None),
            _ if is_test_system_on => Stay(None),
            Tests::Idle => Enter(Phase::PoweringOn),
            Tests::Failed => {
                let incident = &mut self.decision.incident;
                incident.has_failed_tests = true;
                incident.shutdown = None;
                incident.reason =
                    shorten_reason(machine.health_failure.as_deref().unwrap_or_default());
                let reason = incident.reason.clone();
                Enter(Phase::Finishing(Ending::Failed(reason)))
            }
        }
    }

    fn power_on(&mut self) -> Transition {
        let machine = self.machine;
        let outcome = self.action_outcome(Action::PowerOn);
        if machine.power == Power::On || outcome == Some(Outcome::Done) {
            return self.begin_boot();
        }
        match (
            machine.reason_not_to_repair(self.attempt.trigger.initiator()),
            outcome,
        ) {
            (Some(blocker), _) => cancel_transition(&blocker.to_string()),
            (None, Some(Outcome::Failed(reason))) => self.fail_step(&reason),
            (None, _) => {
                self.update_shutdown(|shutdown| shutdown.has_tried_power_on = true);
                self.decision.incident.begin_boot_wait();
                Stay(Some(Action::PowerOn))
            }
        }
    }

    fn begin_boot(&mut self) -> Transition {
        let incident = &mut self.decision.incident;
        // Keep the shutdown record, which requires a power-on, until the machine has been observed running.
        if self.machine.power == Power::On {
            incident.shutdown = None;
        }
        incident.begin_boot_wait();
        Enter(Phase::Booting)
    }

    fn end_shutdown_if_on(&mut self) {
        if self.machine.power == Power::On && self.decision.incident.shutdown.take().is_some() {
            self.decision.incident.begin_boot_wait();
        }
    }

    fn wait_until_ready(&mut self) -> Transition {
        let machine = self.machine;
        self.end_shutdown_if_on();

        let has_booted = if machine.has_readiness_check {
            // A node can still show its earlier readiness after a quick restart.
            self.attempt.boot_id.is_none() || self.has_rebooted()
        } else {
            self.has_phase_lasted(BOOT_GRACE_MS)
        };
        if machine.is_healthy() && has_booted {
            return Enter(Phase::Finishing(Ending::Recovered));
        }

        let timeout_ms = if self.is_rolling_service_step() {
            service::BOOT_TIMEOUT_MS
        } else {
            BOOT_TIMEOUT_MS
        };
        if self.has_phase_lasted(timeout_ms) {
            let cause = machine
                .health_failure
                .as_deref()
                .unwrap_or("its boot ID has not changed");
            let reason = format!(
                "{}: {cause}",
                timeout_reason("the machine is not ready", timeout_ms)
            );
            if self.is_rolling_service_step() {
                return self.fail_step(&reason);
            }
            return Enter(Phase::Finishing(Ending::Failed(shorten_reason(&reason))));
        }

        self.power_on_after_late_shutdown()
    }

    /// A late shutdown, such as that of the test system, can follow the power-on.
    fn power_on_after_late_shutdown(&mut self) -> Transition {
        let machine = self.machine;
        let now_ms = self.pool.now_ms;
        let is_allowed = machine
            .reason_not_to_repair(self.attempt.trigger.initiator())
            .is_none();
        let recent =
            machine.outcome_since(Action::PowerOn, now_ms.saturating_sub(RENEW_INTERVAL_MS));
        let powers_on = machine.power == Power::Off && machine.tests == Tests::Idle && is_allowed;
        if !powers_on || recent.is_some() {
            return Stay(None);
        }
        if self.decision.incident.shutdown.is_none() {
            // The machine was on, and its boot begins again.
            self.decision.incident.begin_boot_wait();
        }
        Stay(Some(Action::PowerOn))
    }

    fn advance_leaving_phase(&mut self) -> Transition {
        let pool = self.pool;
        let machine = self.machine;
        if machine.membership == Membership::ReleaseFailed {
            if self.attempt.step != Step::Redeploy
                || !self.has_phase_lasted(REDEPLOY_RELEASE_TIMEOUT_MS)
            {
                return Stay(None);
            }
            self.attempt.step = Step::Replace;
            self.decision.incident.redeployed_ms = Some(pool.now_ms);
            return Enter(Phase::Leaving);
        }
        if let Some(reason) = self.reason_not_to_release() {
            self.attempt.holder = pool.controller.clone();
            self.attempt.claimed_ms = pool.now_ms;
            return cancel_transition(&reason);
        }
        let is_removed = self.action_outcome(Action::RemoveFromPool) == Some(Outcome::Done);
        Stay((!is_removed && machine.protection.is_none()).then_some(Action::RemoveFromPool))
    }

    /// Returns the reason why a leaving machine must not be released.
    fn reason_not_to_release(&self) -> Option<String> {
        let machine = self.machine;
        let trigger = self.attempt.trigger;
        let reason = match trigger {
            _ if self.pool.policy.is_managed => return None,
            Trigger::Policy if machine.is_healthy() => Some(REASON_HEALTHY_AGAIN),
            Trigger::Policy if self.limits.has_too_many_unhealthy() => {
                Some(REASON_TOO_MANY_UNHEALTHY)
            }
            Trigger::Policy if self.has_outlived_incident() => Some(REASON_MAY_HAVE_RECOVERED),
            Trigger::Label if matches!(machine.label, Label::Absent | Label::Restart) => {
                Some(REASON_WITHDRAWN)
            }
            _ if machine.tests == Tests::Running => Some(REASON_BEING_TESTED),
            _ => None,
        };
        let blocker = machine
            .reason_not_to_repair(trigger.initiator())
            .or_else(|| machine.release_blocker())
            .or_else(|| self.limits.pause_blocker(machine));
        reason
            .map(str::to_owned)
            .or_else(|| blocker.map(|blocker| blocker.to_string()))
    }

    fn return_to_service(&mut self, ending: Ending) -> Transition {
        let remove_label = self.attempt.trigger == Trigger::Label && ending == Ending::Recovered;
        let action = Action::ReturnToService { remove_label };
        match self.action_outcome(action) {
            Some(Outcome::Done) => End(Some(ending)),
            Some(Outcome::Failed(reason)) if self.is_rolling_service_step() => {
                self.fail_step(&reason)
            }
            _ => Stay(Some(action)),
        }
    }

    /// Returns the reason why the machine must not be drained or powered off.
    fn reason_not_to_power_off(&self) -> Option<String> {
        let blocker = || {
            self.limits
                .shutdown_blocker(self.machine, self.window_state())
        };
        self.cancel_reason()
            .or_else(|| Some(blocker()?.to_string()))
    }

    /// Returns the reason why the step must not proceed to its next destructive action.
    fn cancel_reason(&self) -> Option<String> {
        let policy = &self.pool.policy;
        let machine = self.machine;
        let incident = &self.decision.incident;
        let Attempt { step, trigger, .. } = self.attempt;
        let label = if step == Step::Replace {
            Label::Replace
        } else {
            Label::Restart
        };

        let reason = match trigger {
            Trigger::User if machine.requested_ms.is_none() => Some(REASON_WITHDRAWN),
            Trigger::Label if machine.label != label => Some(REASON_WITHDRAWN),
            Trigger::Policy if machine.is_healthy() => Some(REASON_HEALTHY_AGAIN),
            Trigger::Policy if policy.repair.is_none() => {
                Some("`repair` is no longer configured for the machine")
            }
            Trigger::Policy if self.limits.has_too_many_unhealthy() => {
                Some(REASON_TOO_MANY_UNHEALTHY)
            }
            // The accumulated unhealthy time matters only until the step has powered the machine off.
            Trigger::Policy
                if self.has_outlived_incident() && self.attempt.phase != Phase::StartingTests =>
            {
                Some(REASON_MAY_HAVE_RECOVERED)
            }
            _ if machine.membership != Membership::InService => {
                Some("the machine is being removed from its pool")
            }
            _ if machine.tests == Tests::Running => Some(REASON_BEING_TESTED),
            _ => None,
        };

        let blocker = machine.reason_not_to_repair(trigger.initiator());
        let blocker =
            blocker.or_else(|| impossible_step_reason(policy, machine, incident, (step, trigger)));
        reason
            .map(str::to_owned)
            .or_else(|| blocker.map(|blocker| blocker.to_string()))
    }

    /// Ends a step that cannot continue. It counts as tried.
    fn fail_step(&mut self, reason: &str) -> Transition {
        self.record_step_tried();
        let reason = shorten_reason(reason);
        if matches!(self.attempt.phase, Phase::PoweringOff | Phase::ShuttingDown)
            && self.may_fence()
        {
            self.decision.incident.fence.failure = Some(shorten_reason(&format!(
                "{}: {reason}",
                fence::REASON_POWER_OFF_UNCONFIRMED
            )));
        }
        if self.is_replacement() {
            return self.continue_after_fence();
        }
        match service::phase_after_failure(&self.attempt.phase) {
            Some(phase) if self.is_rolling_service_step() => Halt(phase, reason),
            _ => Enter(Phase::Finishing(Ending::Failed(reason))),
        }
    }

    /// Returns the state of the maintenance windows for this step.
    fn window_state(&self) -> WindowState {
        let Attempt {
            step,
            trigger,
            phase_ms,
            ..
        } = self.attempt;
        let openings = self.pool.windows_for(step, trigger);
        // The drain begins with the cordon, which a slow hook delays.
        if self.attempt.phase == Phase::Claimed || self.machine.is_schedulable {
            WindowState::before_drain(openings, self.pool.now_ms)
        } else {
            WindowState::during_drain(
                openings,
                self.pool.now_ms,
                phase_ms,
                self.machine.drain_deadline_ms,
            )
        }
    }

    const fn is_replacement(&self) -> bool {
        matches!(self.attempt.step, Step::Redeploy | Step::Replace)
    }

    fn is_rolling_service_step(&self) -> bool {
        self.attempt.trigger == Trigger::Service
    }

    /// Records a restart or power cycle whose power-off is certain. A test counts only once it has started.
    fn record_power_step(&mut self) {
        if self.attempt.step != Step::Test {
            self.record_step_tried();
        }
    }

    fn record_step_tried(&mut self) {
        let attempt = &self.attempt;
        let incident = &mut self.decision.incident;
        let now_ms = self.pool.now_ms;
        incident.record_tried(attempt.step, attempt.trigger, now_ms);
        if attempt.trigger == Trigger::Label {
            let boot_id = attempt.boot_id.as_ref().or(self.machine.boot_id.as_ref());
            incident.label_restart = Some((now_ms, boot_id.cloned().unwrap_or_default()));
        }
    }

    fn update_shutdown(&mut self, update: impl FnOnce(&mut Shutdown)) {
        if let Some(shutdown) = &mut self.decision.incident.shutdown {
            update(shutdown);
        }
    }

    /// Returns the outcome of an action that this controller started in the current phase.
    fn action_outcome(&self, action: Action) -> Option<Outcome> {
        self.machine
            .outcome_since(action, self.attempt.phase_ms)
            .cloned()
    }

    /// Whether the incident began after the current phase: the machine was healthy, or was not checked for too long.
    fn has_outlived_incident(&self) -> bool {
        let incident = &self.decision.incident;
        // A replacement that fences first passes through several phases.
        let shutdown = incident.shutdown.as_ref().filter(|shutdown| {
            self.is_replacement()
                && shutdown.step == self.attempt.step
                && matches!(self.attempt.phase, Phase::ShuttingDown | Phase::Fencing)
        });
        incident.since_ms > Some(shutdown.map_or(self.attempt.phase_ms, |shutdown| shutdown.at_ms))
    }

    const fn has_phase_lasted(&self, duration_ms: Millis) -> bool {
        !is_within_duration(self.attempt.phase_ms, duration_ms, self.pool.now_ms)
    }

    fn has_rebooted(&self) -> bool {
        self.machine
            .has_rebooted_since(self.attempt.boot_id.as_deref())
    }
}
