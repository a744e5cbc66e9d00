//! The checker's own record of what happened to a machine. It is never derived from the stored incident.

use lifecycle_core::Millis;
use lifecycle_core::repair::{Action, Outcome, Step, Trigger};

use crate::server::{Condition, RunningSystem, Server, Stage};
use crate::{DAY_MS, MINUTE_MS};

/// The steps of a policy, in the order of escalation.
pub(crate) const ESCALATION_STEPS: [Step; 5] = [
    Step::Restart,
    Step::PowerCycle,
    Step::Test,
    Step::Redeploy,
    Step::Replace,
];

/// An upper bound of the time that may count towards the waits of a machine's incident.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct UnhealthyTimeEvidence {
    pub(crate) unhealthy_ms: Millis,
    /// The time of the last health check, if it failed.
    pub(crate) checked_ms: Option<Millis>,
    pub(crate) was_paused: bool,
}

impl UnhealthyTimeEvidence {
    /// Returns the evidence after a failed health check. `is_paused` means that no step could be tried.
    pub(crate) fn after_failed_check(self, is_paused: bool, now_ms: Millis) -> Self {
        let unhealthy_ms = match self.checked_ms.map(|at_ms| now_ms - at_ms) {
            Some(gap_ms) if gap_ms > 15 * MINUTE_MS => 0,
            Some(gap_ms) if !is_paused && !self.was_paused => self.unhealthy_ms + gap_ms,
            _ => self.unhealthy_ms,
        };
        Self {
            unhealthy_ms,
            checked_ms: Some(now_ms),
            was_paused: is_paused,
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct History {
    pub(crate) evidence: UnhealthyTimeEvidence,
    /// The step that has the machine out of service.
    pub(crate) current_step: Option<(Step, Trigger)>,
    /// The step that began last, even if it has ended.
    pub(crate) last_step: Option<Step>,
    /// Whether the last decision showed a requested step in progress, which explains a failed health check.
    pub(crate) has_requested_step: bool,
    /// The step whose power-off MAAS accepted, until the machine is powered on again.
    pub(crate) powered_off_by: Option<(Step, Trigger)>,
    /// Whether a user's test has powered the machine on since that power-off.
    pub(crate) was_tested_by_user: bool,
    /// When a repair powered the machine on, unless the machine has been observed healthy since.
    pub(crate) powered_on_ms: Option<Millis>,
    /// The number of power-on decisions since that power-off, up to two.
    pub(crate) power_on_count: u8,
    /// For each of [`ESCALATION_STEPS`], whether one of its actions was executed or has failed.
    pub(crate) attempted: [bool; 5],
    /// For each of [`ESCALATION_STEPS`], when it last powered off, tested or released the machine. Labels and rolling
    /// restarts are exempt.
    pub(crate) took_effect_ms: [Option<Millis>; 5],
}

impl History {
    pub(crate) fn took_effect_today(&self, step: Step, now_ms: Millis) -> bool {
        self.took_effect_ms[step as usize].is_some_and(|at_ms| now_ms - at_ms < DAY_MS)
    }

    pub(crate) fn record_action(&mut self, action: Action, outcome: &Outcome) {
        let is_attempt = match action {
            Action::ShutDown | Action::CutPower | Action::PowerOn => {
                self.last_step != Some(Step::Test) || *outcome != Outcome::Done
            }
            Action::StartTests => true,
            _ => matches!(outcome, Outcome::Failed(_)),
        };
        if let Some(step) = self
            .last_step
            .filter(|step| is_attempt && *step <= Step::Test)
        {
            self.attempted[step as usize] = true;
        }
        match action {
            Action::ShutDown | Action::CutPower if *outcome == Outcome::Done => {
                (self.powered_off_by, self.was_tested_by_user) = (self.current_step, false);
                self.power_on_count = 0;
            }
            Action::ReturnToService { .. } => self.current_step = None,
            _ => {}
        }
    }

    /// Gives a step the benefit of the doubt if a dead BMC or a user's test hides the effect of its actions.
    pub(crate) fn excuse_unobservable_effects(&mut self, server: &Server) {
        let has_dead_bmc = server.has(Condition::DeadBmc);
        if has_dead_bmc && self.power_on_count > 1 {
            // A repeated power-on does not delay the next step unless it is confirmed.
            self.powered_on_ms = None;
        }
        if let Some((step, _)) = self
            .powered_off_by
            .filter(|(step, _)| has_dead_bmc && *step <= Step::Test)
        {
            // The step fails, because it cannot confirm its power-off.
            self.attempted[step as usize] = true;
        }
        let is_hidden = has_dead_bmc || self.was_tested_by_user;
        if let Some((step, _)) = self.current_step.or(self.powered_off_by)
            && is_hidden
            && step < Step::Test
        {
            // After a crash, no controller can tell whether the power-off has happened.
            self.took_effect_ms[step as usize] = None;
        }
    }

    /// Records a user's power-on, or a late report of an earlier boot. Either looks like the current step's effect.
    pub(crate) fn record_boot_during_step(&mut self) {
        if let Some((step, _)) = self.current_step.filter(|(step, _)| *step < Step::Test) {
            self.attempted[step as usize] = true;
        }
    }

    /// Records that a user starts tests on a machine in this state.
    pub(crate) fn record_user_test(&mut self, server: &Server) {
        self.was_tested_by_user = true;
        // The user's test is indistinguishable from the test or power-on that a step was about to request.
        let is_mistakable = match self.current_step {
            Some((Step::Test, _)) => true,
            _ => server.system == RunningSystem::Off && self.last_step < Some(Step::Test),
        };
        if let Some(step) = self.last_step.filter(|_| is_mistakable) {
            self.attempted[step as usize] = true;
        }
    }

    /// Records a change of the machine that a repair caused, directly or after a delay.
    pub(crate) fn record_change(&mut self, before: &Server, after: &Server, now_ms: Millis) {
        let has_entered = |system| before.system != system && after.system == system;
        if has_entered(RunningSystem::Off)
            && before.system != RunningSystem::TestsEnded
            && let Some((step, trigger)) = self.powered_off_by
            && step < Step::Test
            && !matches!(trigger, Trigger::Label | Trigger::Service)
        {
            self.took_effect_ms[step as usize] = Some(now_ms);
        }
        if has_entered(RunningSystem::Testing)
            && self.current_step != Some((Step::Test, Trigger::Service))
        {
            self.took_effect_ms[Step::Test as usize] = Some(now_ms);
        }
        if has_entered(RunningSystem::Booting) && after.stage == Stage::Deployed {
            (self.powered_off_by, self.powered_on_ms) = (None, Some(now_ms));
        }
        match after.stage {
            _ if before.stage == after.stage => {}
            Stage::Releasing => {
                self.attempted[Step::Redeploy as usize] = true;
                self.took_effect_ms[Step::Redeploy as usize] = Some(now_ms);
                (self.evidence, self.powered_off_by, self.powered_on_ms) = Default::default();
            }
            Stage::Deployed | Stage::FailedToJoin => self.current_step = None,
            Stage::Retiring(_) => *self = Self::default(),
            _ => {}
        }
    }
}
