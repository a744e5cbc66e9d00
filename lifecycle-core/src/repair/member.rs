//! The decision for one member of a pool: tracks its incident, and starts the next step.

use super::attempt::AttemptRunner;
use super::decision::{Action, Blocker, MachineDecision, NextStep, State, Step};
use super::escalation::{impossible_step_reason, next_automatic_step, next_requested_step};
use super::fence;
use super::incident::{Attempt, Ending, Incident, Initiator, Phase, Trigger, shorten_reason};
use super::input::{Label, Machine, Membership, Outcome, Pool, Tests};
use super::limits::Limits;
use super::timing::{
    CLAIM_SETTLE_MS, LABEL_RETRY_MS, PAUSED_RENEW_INTERVAL_MS, RENEW_INTERVAL_MS,
    RETRY_INTERVAL_MS, SHUTDOWN_WAIT_MS, is_within_duration,
};
use crate::disruption::WindowState;
use crate::spec::TRIED_AGAIN_AFTER_MS;
use crate::{Millis, Power};

pub(super) fn decide_for_member<'a>(
    pool: &Pool,
    machine: &'a Machine,
    limits: &mut Limits<'a>,
) -> MachineDecision {
    let mut member = MemberEvaluator {
        pool,
        machine,
        limits,
        decision: MachineDecision {
            system_id: machine.system_id.clone(),
            incident: machine.incident.clone(),
            ..MachineDecision::default()
        },
    };

    let is_skipped = member.belongs_to_other_operation();
    if is_skipped {
        member.report_blocker(Blocker::BeingServiced);
    } else {
        member.decide();
    }

    let mut decision = member.decision;
    let has_node = matches!(
        machine.membership,
        Membership::InService | Membership::Leaving
    );
    if has_node && !pool.are_nodes_unknown {
        fence::update_fence_record(pool, machine, limits, &mut decision);
    }
    decision.incident.bind_to_installation(machine.installation);

    let is_unwritable = machine.protection == Some(Blocker::Locked)
        || is_skipped
        || decision.blocker == Some(Blocker::OtherController);
    if is_unwritable || !needs_write(&machine.incident, &decision.incident, pool.now_ms) {
        decision.incident = machine.incident.clone();
    }

    let attempt = decision.incident.attempt.as_ref();
    let is_in_repair = attempt.is_some_and(|attempt| attempt.trigger != Trigger::Service);
    decision.state = match machine.membership {
        _ if is_in_repair => State::InRepair,
        Membership::InService | Membership::Leaving | Membership::ReleaseFailed
            if !machine.is_healthy() =>
        {
            State::Unhealthy
        }
        _ => State::Healthy,
    };

    decision
}

/// Whether the incident has changed, or its lease or its counted time is due to be stored again.
fn needs_write(stored: &Incident, updated: &Incident, now_ms: Millis) -> bool {
    let is_old = |at_ms: Millis, interval_ms| !is_within_duration(at_ms, interval_ms, now_ms);
    let check_interval_ms = if !stored.is_paused {
        RENEW_INTERVAL_MS
    } else if stored.counted_ms == 0 {
        // An outage of the whole pool causes no writes, because there is no counted time to preserve.
        Millis::MAX
    } else {
        PAUSED_RENEW_INTERVAL_MS
    };

    let is_check_stale = updated.checked_ms.is_some()
        && stored
            .checked_ms
            .is_none_or(|at_ms| is_old(at_ms, check_interval_ms));
    let is_renewal_due = stored.attempt.as_ref().is_some_and(|attempt| {
        attempt.phase != Phase::Leaving && is_old(attempt.renewed_ms, RENEW_INTERVAL_MS)
    });
    !updated.differs_only_in_time_from(stored) || is_check_stale || is_renewal_due
}

struct MemberEvaluator<'a, 'b> {
    pool: &'b Pool,
    machine: &'a Machine,
    limits: &'b mut Limits<'a>,
    decision: MachineDecision,
}

impl MemberEvaluator<'_, '_> {
    /// Whether this controller must not touch the machine's step. Rolling restarts and repairs never resume each other.
    fn belongs_to_other_operation(&self) -> bool {
        let Some(attempt) = &self.machine.incident.attempt else {
            return false;
        };
        match attempt.trigger {
            Trigger::Service => !self.is_service_requested() && !self.is_abandoned_claim(attempt),
            _ => self.pool.policy.service_step.is_some(),
        }
    }

    fn is_service_requested(&self) -> bool {
        self.pool.policy.service_step.is_some() && self.machine.requested_ms.is_some()
    }

    /// Whether a rolling restart stopped before it changed anything, so that any controller may drop its claim.
    fn is_abandoned_claim(&self, attempt: &Attempt) -> bool {
        attempt.trigger == Trigger::Service
            && attempt.phase == Phase::Claimed
            && attempt.holder != self.pool.controller
            && !self.pool.is_leased(attempt)
    }

    fn decide(&mut self) {
        let pool = self.pool;
        let machine = self.machine;
        self.decision
            .incident
            .drop_expired(machine.installation, pool.now_ms);

        let attempt = machine.incident.attempt.as_ref();
        if attempt.is_some_and(|attempt| self.is_abandoned_claim(attempt)) {
            self.decision.incident.attempt = None;
        }

        let has_attempt = self.decision.incident.attempt.is_some();
        match machine.membership {
            Membership::Joining | Membership::Releasing | Membership::FailedToJoin
                if pool.are_nodes_unknown =>
            {
                self.decision.incident = machine.incident.clone();
                return;
            }
            Membership::Joining | Membership::Releasing => {
                return self.decide_joining_or_releasing();
            }
            Membership::FailedToJoin if !has_attempt => return self.decide_joining_or_releasing(),
            _ if machine.protection == Some(Blocker::Locked) => {
                return self.report_blocker(Blocker::Locked);
            }
            _ if self.is_leased_by_other() => return self.wait_for_other_controller(),
            _ => {}
        }

        self.record_health();
        if let Some(attempt) = self.decision.incident.attempt.take() {
            let progress = AttemptRunner {
                pool,
                machine,
                limits: self.limits,
                decision: &mut self.decision,
                attempt,
            };
            return progress.advance();
        }

        if machine.has_running_action() {
            self.decision.is_pending = true;
            return;
        }

        let power_on_trigger = self.track_shutdown();
        if !pool.are_nodes_unknown {
            self.start_next_step();
        }
        if let Some(trigger) = power_on_trigger {
            self.power_on(trigger);
        }
    }

    /// Handles a machine that is being deployed or released. It is replaced if a redeployment did not repair it.
    fn decide_joining_or_releasing(&mut self) {
        let pool = self.pool;
        let machine = self.machine;
        let policy = &self.pool.policy;
        let incident = &mut self.decision.incident;
        let must_replace = machine.membership == Membership::FailedToJoin
            && incident.redeployed_ms.is_some()
            && incident.attempt.is_none()
            && policy.repair.is_some()
            && policy.replace_after_s.is_some()
            && !self.limits.has_too_many_unhealthy()
            && self.limits.pause_blocker(machine).is_none()
            && machine.reason_not_to_repair(Initiator::Policy).is_none()
            && machine.replace_blocker.is_none();
        if must_replace {
            incident.open(
                machine.health_failure.as_deref().unwrap_or_default(),
                pool.now_ms,
            );
            incident.checked_ms = Some(pool.now_ms);
            incident.is_paused = true;
            incident.attempt = Some(Attempt {
                phase: Phase::Leaving,
                ..Attempt::new(
                    Step::Replace,
                    Trigger::Policy,
                    &pool.controller,
                    pool.now_ms,
                )
            });
            self.decision.action = Some(Action::RemoveFromPool);
            self.set_next_step(Step::Replace, Trigger::Policy, Some(pool.now_ms));
            return;
        }

        if machine.membership == Membership::Releasing {
            // MAAS rejects writes during a release, and clears the incident at its end.
            *incident = machine.incident.clone();
        } else if let Some(attempt) = incident
            .attempt
            .as_ref()
            .filter(|attempt| attempt.phase == Phase::Leaving)
        {
            let outcome = machine.outcome_since(Action::RemoveFromPool, attempt.phase_ms);
            let is_needed = !matches!(outcome, Some(Outcome::Done | Outcome::Running));
            self.decision.action = is_needed.then_some(Action::RemoveFromPool);
        }

        if machine.requested_ms.is_some() {
            self.report_blocker(Blocker::NotInService);
        }
    }

    fn is_leased_by_other(&self) -> bool {
        let pool = self.pool;
        self.decision
            .incident
            .attempt
            .as_ref()
            .is_some_and(|attempt| {
                attempt.phase != Phase::Leaving
                    && attempt.holder != pool.controller
                    && pool.is_leased(attempt)
            })
    }

    fn wait_for_other_controller(&mut self) {
        let attempt = self.decision.incident.attempt.as_ref();
        self.decision.next = attempt.map(|attempt| NextStep {
            step: attempt.step,
            trigger: attempt.trigger,
            due_ms: None,
        });
        self.decision.blocker = Some(Blocker::OtherController);
        self.decision.is_pending = if self.pool.are_nodes_unknown {
            self.machine.power == Power::Off
        } else {
            self.pool.policy.repair.is_some() || self.machine.requested_ms.is_some()
        };
    }

    /// Closes the incident of a healthy machine. Opens that of an unhealthy machine, or advances its clock.
    fn record_health(&mut self) {
        let pool = self.pool;
        let machine = self.machine;
        if pool.are_nodes_unknown {
            return self.decision.incident.pause_clock();
        }

        let is_paused = self.pause_reason().is_some() || machine.label == Label::Restart;
        let incident = &mut self.decision.incident;
        match &machine.health_failure {
            None => incident.close(),
            Some(_) if pool.policy.service_step.is_some() => {}
            Some(reason) if pool.policy.repair.is_some() => {
                incident.accumulate_unhealthy_time(reason, is_paused, pool.now_ms);
            }
            // Without a policy, the incident only informs the status, which shows the power state anyway.
            Some(reason) if !incident.is_open() && machine.power != Power::Off => {
                incident.open(reason, pool.now_ms);
            }
            Some(_) => {}
        }
        if matches!(machine.label, Label::Absent | Label::Replace) {
            incident.label_restart = None;
        }
    }

    /// Returns the reason why no automatic step could be tried now.
    fn pause_reason(&self) -> Option<Blocker> {
        let machine = self.machine;
        let limits = &*self.limits;
        let attempt = self.decision.incident.attempt.as_ref();
        let has_slot = attempt.is_some_and(|attempt| attempt.phase != Phase::Claimed);
        let tripped = limits
            .has_too_many_unhealthy()
            .then_some(Blocker::TooManyUnhealthy);
        self.unavailable_reason(Initiator::Policy)
            .or(tripped)
            .or_else(|| {
                if has_slot {
                    limits.pause_blocker(machine)
                } else {
                    limits.start_blocker(machine, WindowState::Open)
                }
            })
    }

    /// Returns the reason why the machine itself is not available for a step.
    fn unavailable_reason(&self, initiator: Initiator) -> Option<Blocker> {
        let machine = self.machine;
        let is_tested_by_user =
            machine.tests == Tests::Running && self.decision.incident.attempt.is_none();
        machine
            .reason_not_to_repair(initiator)
            .or_else(|| {
                (machine.membership != Membership::InService).then_some(Blocker::NotInService)
            })
            .or_else(|| is_tested_by_user.then(|| Blocker::Status("Testing".into())))
    }

    /// Tracks a power-off whose step ended before the power-on. Returns its trigger if the machine may be powered on.
    fn track_shutdown(&mut self) -> Option<Trigger> {
        let machine = self.machine;
        let now_ms = self.pool.now_ms;
        let mut shutdown = self.decision.incident.shutdown.take()?;
        if machine.outcome_since(Action::PowerOn, shutdown.at_ms) == Some(&Outcome::Done) {
            // A concurrent write by another controller may have erased the record of this power-on.
            shutdown.is_complete = true;
            shutdown.has_tried_power_on = true;
        }

        let is_back = shutdown.is_complete && machine.power == Power::On
            || machine.power != Power::Off
                && machine.has_rebooted_since(shutdown.boot_id.as_deref());
        if is_back {
            let incident = &mut self.decision.incident;
            if shutdown.step != Step::Test {
                incident.record_tried(shutdown.step, shutdown.trigger, now_ms);
            }
            incident.begin_boot_wait();
            return None;
        }

        let was_ignored = machine.is_healthy()
            && !is_within_duration(shutdown.at_ms, TRIED_AGAIN_AFTER_MS, now_ms);
        if was_ignored || machine.tests == Tests::Failed {
            return None;
        }

        // A user may have shut the machine down, if the power-off was not accepted or a power-on has followed it.
        let is_off_by_repair = shutdown.is_accepted && !shutdown.has_tried_power_on;
        let is_request_open = machine.label == Label::Restart || machine.requested_ms.is_some();
        let overrides_cordon =
            shutdown.trigger.is_request() && (is_off_by_repair || is_request_open);
        let initiator = if overrides_cordon {
            Initiator::Request
        } else {
            Initiator::Policy
        };

        let is_off = machine.power == Power::Off;
        let may_power_on = is_off && self.unavailable_reason(initiator).is_none();
        shutdown.is_complete |= is_off;
        // Only the first power-on delays the next step, or a machine that stays off would never be replaced.
        if may_power_on && !shutdown.has_tried_power_on {
            self.decision.incident.begin_boot_wait();
        }

        // A longer wait would last until the label's restart is repeated, and a one-shot run would never end.
        let wait_ms = match shutdown.trigger {
            Trigger::Label => LABEL_RETRY_MS,
            _ => SHUTDOWN_WAIT_MS,
        };
        self.decision.is_pending = shutdown.is_accepted
            && !shutdown.is_complete
            && is_within_duration(shutdown.at_ms, wait_ms, now_ms);

        let trigger = shutdown.trigger;
        self.decision.incident.shutdown = Some(shutdown);
        may_power_on.then_some(trigger)
    }

    /// Powers the machine on, unless a step has claimed it or this controller has just tried.
    fn power_on(&mut self, trigger: Trigger) {
        let now_ms = self.pool.now_ms;
        let last = self
            .machine
            .outcome_since(Action::PowerOn, now_ms.saturating_sub(RETRY_INTERVAL_MS));
        if self.decision.incident.attempt.is_none() && last.is_none() {
            if let Some(shutdown) = &mut self.decision.incident.shutdown {
                shutdown.has_tried_power_on = true;
            }
            self.decision.action = Some(Action::PowerOn);
            self.decision
                .blocker
                .take_if(|_| !self.decision.closes_request);
            self.set_next_step(Step::PowerOn, trigger, Some(now_ms));
        }
    }

    fn start_next_step(&mut self) {
        let machine = self.machine;
        if let Some(step) = self.pool.policy.service_step {
            if self.is_service_requested() {
                self.start_request(step, Trigger::Service);
            }
            return;
        }
        if let Some(requested_ms) = machine.requested_ms {
            return self.start_user_request(requested_ms);
        }
        match machine.label {
            Label::Replace if machine.membership == Membership::InService => {
                self.start_request(Step::Replace, Trigger::Label);
            }
            Label::Restart => self.start_label_restart(),
            _ if machine.is_healthy() => {}
            _ => self.start_automatic_step(),
        }
    }

    fn start_user_request(&mut self, requested_ms: Millis) {
        let incident = &self.decision.incident;
        if incident.recovered_ms >= Some(requested_ms) {
            self.decision.closes_request = true;
            return;
        }
        match next_requested_step(incident, requested_ms) {
            Some(step) => self.start_request(step, Trigger::User),
            None => self.report_blocker(Blocker::NoStepLeft),
        }
    }

    /// A labelled machine gets no automatic steps, because the tool that set the label decides what follows.
    fn start_label_restart(&mut self) {
        let machine = self.machine;
        let now_ms = self.pool.now_ms;
        match self.decision.incident.label_restart.clone() {
            // The restart worked after its step had ended, so only the label is left to remove.
            Some((_, boot_id))
                if machine.is_healthy() && machine.has_rebooted_since(Some(&boot_id)) =>
            {
                self.claim_step(
                    Step::Restart,
                    Trigger::Label,
                    Phase::Finishing(Ending::Recovered),
                );
            }
            Some((at_ms, _)) if is_within_duration(at_ms, LABEL_RETRY_MS, now_ms) => {
                self.report_blocker(Blocker::RetryAt(at_ms.saturating_add(LABEL_RETRY_MS)));
            }
            _ => self.start_request(Step::Restart, Trigger::Label),
        }
    }

    fn start_request(&mut self, step: Step, trigger: Trigger) {
        let machine = self.machine;
        let incident = &self.decision.incident;
        let impossible =
            impossible_step_reason(&self.pool.policy, machine, incident, (step, trigger));
        if let Some(blocker) = self.unavailable_reason(Initiator::Request).or(impossible) {
            return self.report_blocker(blocker);
        }
        let window =
            WindowState::before_drain(self.pool.windows_for(step, trigger), self.pool.now_ms);
        match self.limits.start_blocker(machine, window) {
            None => self.claim_step(step, trigger, Phase::Claimed),
            Some(blocker @ (Blocker::Paused | Blocker::OutsideWindow(_))) => {
                self.report_blocker(blocker);
            }
            blocker => {
                let is_pending = self.decision.is_pending
                    || machine.requested_ms.is_some()
                    || self.limits.has_work_in_progress();
                self.set_next_step(step, trigger, None);
                self.decision.is_pending = is_pending;
                self.decision.blocker = blocker;
            }
        }
    }

    fn start_automatic_step(&mut self) {
        let pool = self.pool;
        let machine = self.machine;
        if pool.policy.repair.is_none() {
            return self.report_blocker(Blocker::NoPolicy);
        }
        match (
            self.pause_reason(),
            next_automatic_step(&pool.policy, machine, &self.decision.incident),
        ) {
            (blocker @ Some(Blocker::MaxParallel { .. }), Ok((step, _))) => {
                self.set_next_step(step, Trigger::Policy, None);
                self.decision.blocker = blocker;
            }
            (Some(Blocker::MaxParallel { .. }) | None, Err(blocker)) | (Some(blocker), _) => {
                self.report_blocker(blocker);
            }
            (None, Ok((step, 0))) => self.claim_step(step, Trigger::Policy, Phase::Claimed),
            (None, Ok((step, remaining_ms))) => {
                let due_ms = Some(pool.now_ms.saturating_add(remaining_ms));
                self.set_next_step(step, Trigger::Policy, due_ms);
                self.decision.check_at_ms = due_ms;
            }
        }
    }

    fn claim_step(&mut self, step: Step, trigger: Trigger, phase: Phase) {
        let pool = self.pool;
        let incident = &mut self.decision.incident;
        let attempt = Attempt::new(step, trigger, &pool.controller, pool.now_ms);
        incident.attempt = Some(Attempt { phase, ..attempt });
        let is_off_by_repair = incident.shutdown.is_some() && self.machine.power == Power::Off;
        let keeps_reason =
            trigger == Trigger::Service || (is_off_by_repair && !incident.reason.is_empty());
        if !keeps_reason && let Some(reason) = &self.machine.health_failure {
            incident.reason = shorten_reason(reason);
        }
        self.limits.take_slot(self.machine, pool.now_ms);
        self.set_next_step(step, trigger, Some(pool.now_ms));
        self.decision.check_at_ms = Some(pool.now_ms.saturating_add(CLAIM_SETTLE_MS));
    }

    fn set_next_step(&mut self, step: Step, trigger: Trigger, due_ms: Option<Millis>) {
        self.decision.next = Some(NextStep {
            step,
            trigger,
            due_ms,
        });
        self.decision.is_pending = true;
    }

    /// Reports a blocker that a one-shot run does not wait for. It closes a user's request.
    fn report_blocker(&mut self, blocker: Blocker) {
        let machine = self.machine;
        self.decision.closes_request = machine.requested_ms.is_some();
        let is_labelled = matches!(machine.label, Label::Restart | Label::Replace);
        if self.decision.closes_request || is_labelled || !machine.is_healthy() {
            self.decision.blocker = Some(blocker);
        }
    }
}
