//! The phases of a step while Kubernetes cannot be read. Only those that lead to a power-on advance.

use super::Transition::{End, Enter, Stay};
use super::{AttemptRunner, Transition, cancel_transition};
use crate::Power;
use crate::repair::decision::Action;
use crate::repair::incident::Phase;
use crate::repair::input::{Outcome, Tests};
use crate::repair::service;
use crate::repair::timing::{FENCE_TIMEOUT_MS, POWER_OFF_TIMEOUT_MS, RENEW_INTERVAL_MS};

const REASON_NODES_UNKNOWN: &str = "Kubernetes cannot be read";

impl AttemptRunner<'_, '_> {
    pub(super) fn evaluate_phase_without_nodes(&mut self) -> Transition {
        match self.restoring_transition() {
            // A replacement reaches this phase after its fence, and also after any failure before it.
            Enter(Phase::Leaving) => cancel_transition(REASON_NODES_UNKNOWN),
            transition => transition,
        }
    }

    fn restoring_transition(&mut self) -> Transition {
        let is_off = self.machine.power == Power::Off;
        match self.attempt.phase {
            Phase::Claimed => End(None),
            Phase::PoweringOff if is_off || self.is_power_off_accepted() => self.power_off(),
            Phase::ShuttingDown if is_off => self.wait_until_off(),
            Phase::Fencing => self.wait_for_fence_timeout(),
            Phase::StartingTests if is_off || self.machine.tests != Tests::Idle => {
                self.start_tests()
            }
            Phase::Testing => self.wait_for_tests(),
            Phase::PoweringOn => self.power_on(),
            Phase::Booting => self.wait_for_nodes_after_boot(),
            Phase::Draining | Phase::Finishing(_) => self.power_on_if_shut_down(),
            Phase::PoweringOff | Phase::ShuttingDown | Phase::StartingTests | Phase::Leaving => {
                Stay(None)
            }
        }
    }

    /// Whether the step will reach a power-on without Kubernetes, so that a controller must not give up yet.
    pub(super) fn awaits_power_on(&self) -> bool {
        let is_off = self.machine.power == Power::Off;
        let power_off_timeout_ms = if self.is_rolling_service_step() {
            service::power_off_timeout_ms(self.attempt.step)
        } else {
            POWER_OFF_TIMEOUT_MS
        };

        match self.attempt.phase {
            Phase::Fencing | Phase::Testing | Phase::PoweringOn => true,
            Phase::ShuttingDown => is_off || !self.has_phase_lasted(power_off_timeout_ms),
            Phase::PoweringOff | Phase::StartingTests => is_off,
            // A controller that has taken the step over waits for its claim to settle.
            Phase::Draining | Phase::Booting | Phase::Finishing(_) => {
                is_off && self.decision.check_at_ms.is_some()
            }
            Phase::Claimed | Phase::Leaving => false,
        }
    }

    fn is_power_off_accepted(&self) -> bool {
        let outcome = self
            .action_outcome(Action::ShutDown)
            .or_else(|| self.action_outcome(Action::CutPower));
        outcome == Some(Outcome::Done)
    }

    /// Keeps the machine off for as long as a fence could, so that one failed read does not cost the fence.
    fn wait_for_fence_timeout(&self) -> Transition {
        let policy = self.pool.policy.repair.as_ref();
        let may_be_fenced =
            policy.is_some_and(|policy| policy.fence) || self.decision.incident.fence.is_set;
        if may_be_fenced
            && self.machine.power != Power::On
            && !self.has_phase_lasted(FENCE_TIMEOUT_MS)
        {
            return Stay(None);
        }

        self.continue_after_fence()
    }

    /// Restarts the boot timeout, because the machine may be ready without anyone seeing it.
    fn wait_for_nodes_after_boot(&mut self) -> Transition {
        self.end_shutdown_if_on();
        if self.has_phase_lasted(RENEW_INTERVAL_MS) {
            Enter(Phase::Booting)
        } else {
            self.power_on_after_late_shutdown()
        }
    }

    fn power_on_if_shut_down(&mut self) -> Transition {
        if self.decision.incident.shutdown.is_none() {
            return Stay(None);
        }

        let transition = self.power_on_after_late_shutdown();
        if matches!(transition, Stay(Some(Action::PowerOn))) {
            self.update_shutdown(|shutdown| {
                shutdown.is_complete = true;
                shutdown.has_tried_power_on = true;
            });
        }
        transition
    }
}
