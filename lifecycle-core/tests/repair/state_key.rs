//! The key by which the search recognizes a state that it has visited.
//!
//! The key replaces each time by the number of polls until its deadline. For the 24-hour history, it holds only whether
//! an entry has expired. Controller IDs, boot IDs and installation IDs are replaced by their roles. The search
//! continues from the first state that it finds for each key, so every reported trace is exact.

use std::hash::{DefaultHasher, Hasher};
use std::mem::discriminant;

use lifecycle_core::Millis;
use lifecycle_core::repair::{
    Action, ActionReport, Attempt, CLAIM_SETTLE_MS, Ending, Incident, LEASE_MS, Outcome, Phase,
    Step, Trigger,
};

use crate::controller::Controller;
use crate::history::{ESCALATION_STEPS, History, UnhealthyTimeEvidence};
use crate::server::{Server, Stage};
use crate::world::Fault;
use crate::world::{POLL_MS, World};
use crate::{DAY_MS, MINUTE_MS};

pub(crate) fn state_key(world: &World<'_>) -> u64 {
    let mut key = KeyBuilder {
        world,
        bytes: Vec::with_capacity(256),
    };
    key.add_flags(&[world.has_progressed, world.is_paused]);
    key.add_deadline(world.window_closed_ms, crate::DRAIN_DEADLINE_MS / MINUTE_MS);
    for machine in 0..3 {
        key.add_server(&world.servers[machine]);
        key.add_history(&world.histories[machine]);
        key.add_incident(machine, &world.stored[machine]);
    }
    for controller in &world.controllers {
        key.add_controller(controller);
    }
    key.finish()
}

struct KeyBuilder<'a> {
    world: &'a World<'a>,
    bytes: Vec<u8>,
}

/// Collects the bytes first, because hashing them at once is several times faster.
impl Hasher for KeyBuilder<'_> {
    fn write(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
    }

    fn write_isize(&mut self, discriminant: isize) {
        self.bytes.push(discriminant as u8);
    }

    fn finish(&self) -> u64 {
        let mut hasher = DefaultHasher::new();
        hasher.write(&self.bytes);
        hasher.finish()
    }
}

impl KeyBuilder<'_> {
    fn add(&mut self, value: &impl std::hash::Hash) {
        value.hash(self);
    }

    fn add_flags(&mut self, flags: &[bool]) {
        for flag in flags {
            self.bytes.push(u8::from(*flag));
        }
    }

    fn add_remaining(&mut self, remaining_ms: Millis) {
        self.bytes
            .push(((remaining_ms.max(0) + POLL_MS - 1) / POLL_MS) as u8);
    }

    /// Returns the time since a health check that the next check would count.
    fn uncounted_ms(&self, checked_ms: Option<Millis>, is_paused: bool) -> Millis {
        checked_ms
            .filter(|_| !is_paused)
            .map_or(0, |at_ms| self.world.now_ms - at_ms)
    }

    /// Adds the time until a deadline that is `minutes` after `at_ms`.
    fn add_deadline(&mut self, at_ms: Option<Millis>, minutes: Millis) {
        match at_ms {
            Some(at_ms) => self.add_remaining(at_ms + minutes * MINUTE_MS - self.world.now_ms),
            None => self.bytes.push(u8::MAX),
        }
    }

    fn is_within(&self, at_ms: Option<Millis>, duration_ms: Millis) -> bool {
        at_ms.is_some_and(|at_ms| self.world.now_ms - at_ms < duration_ms)
    }

    fn add_step(&mut self, step: Option<(Step, Trigger)>) {
        self.bytes
            .push(step.map_or(u8::MAX, |(step, trigger)| step as u8 * 4 + trigger as u8));
    }

    fn add_boot_id(&mut self, machine: usize, boot_id: Option<&str>) {
        let reported = self.world.servers[machine].reported_boot_count;
        self.add(&boot_id.map(|id| id.parse() == Ok(reported)));
    }

    fn add_server(&mut self, server: &Server) {
        self.add(&(
            discriminant(&server.stage),
            server.system,
            server.defect,
            server.conditions,
        ));
        if let Stage::Retiring(stage) = server.stage {
            self.bytes.push(stage as u8);
        }
        self.add_deadline(server.taint.map(|(at_ms, _)| at_ms), 5);
        self.add(
            &server
                .taint
                .map(|(_, boots)| boots == server.reported_boot_count),
        );
        let has_tested = self.is_within(server.tests_ended_ms, 5 * MINUTE_MS);
        self.add_flags(&[
            server.has_failed_tests,
            server.is_drained,
            server.has_pods,
            has_tested,
            server.boot_count == server.reported_boot_count,
        ]);
    }

    fn add_evidence(&mut self, evidence: &UnhealthyTimeEvidence) {
        let uncounted_ms = self.uncounted_ms(evidence.checked_ms, evidence.was_paused);
        self.add_remaining(
            self.world.scope.longest_delay_ms() - evidence.unhealthy_ms - uncounted_ms,
        );
        self.add_deadline(evidence.checked_ms, 15);
        self.add_flags(&[evidence.was_paused]);
    }

    fn add_history(&mut self, history: &History) {
        self.add_evidence(&history.evidence);
        self.add_step(history.current_step);
        self.add_step(history.powered_off_by);
        self.add_step(history.last_step.map(|step| (step, Trigger::Policy)));
        self.add_deadline(
            history
                .powered_on_ms
                .filter(|at_ms| self.is_within(Some(*at_ms), 30 * MINUTE_MS)),
            30,
        );
        self.add_flags(&history.attempted);
        self.add_flags(
            &ESCALATION_STEPS.map(|step| history.took_effect_today(step, self.world.now_ms)),
        );
        self.add_flags(&[history.has_requested_step, history.was_tested_by_user]);
        self.bytes.push(history.power_on_count);
    }

    fn add_incident(&mut self, machine: usize, incident: &Incident) {
        let requested_ms = self.world.controllers[0].requested_ms[machine];
        let follows_request = |at_ms| requested_ms.is_some() && at_ms >= requested_ms;
        for (step, at_ms) in &incident.tried {
            self.bytes.push(2 + *step as u8);
            self.add_flags(&[
                self.is_within(Some(*at_ms), DAY_MS),
                follows_request(Some(*at_ms)),
            ]);
        }
        self.add_flags(&[
            incident.is_open(),
            incident.is_paused,
            incident.has_failed_tests,
            incident
                .installation
                .is_some_and(|id| id != self.world.servers[machine].installation),
            incident.redeployed_ms.is_some(),
            self.is_within(incident.redeployed_ms, DAY_MS),
            incident.recovered_ms.is_some(),
            self.is_within(incident.recovered_ms, DAY_MS),
            follows_request(incident.recovered_ms),
            incident.shutdown.is_some(),
            incident.attempt.is_some(),
            incident.fence.is_set,
            incident.fence.failure.is_some(),
        ]);
        // A different reason causes a write.
        self.add(&incident.fence.blocker);
        let uncounted_ms = self.uncounted_ms(incident.checked_ms, incident.is_paused);
        self.add_remaining(
            self.world.scope.longest_delay_ms() - incident.counted_ms - uncounted_ms,
        );
        self.add_remaining(incident.boot_wait_ms - uncounted_ms);
        self.add_deadline(incident.checked_ms, 15);
        self.add_deadline(incident.label_restart.as_ref().map(|(at_ms, _)| *at_ms), 60);
        self.add_boot_id(
            machine,
            incident.label_restart.as_ref().map(|(_, id)| id.as_str()),
        );
        if let Some(shutdown) = &incident.shutdown {
            let is_awaited = shutdown.is_accepted && !shutdown.is_complete;
            self.add_step(Some((shutdown.step, shutdown.trigger)));
            self.add_deadline(Some(shutdown.at_ms).filter(|_| is_awaited), 120);
            self.add_flags(&[is_awaited && self.is_within(Some(shutdown.at_ms), 60 * MINUTE_MS)]);
            self.add_boot_id(machine, shutdown.boot_id.as_deref());
            self.add_flags(&[
                shutdown.is_accepted,
                shutdown.is_complete,
                shutdown.has_tried_power_on,
                self.is_within(Some(shutdown.at_ms), DAY_MS),
                matches!(shutdown.step, Step::Redeploy | Step::Replace)
                    && incident.since_ms > Some(shutdown.at_ms),
            ]);
        }
        if let Some(attempt) = &incident.attempt {
            self.add_attempt(machine, attempt);
            self.add_flags(&[incident.since_ms > Some(attempt.phase_ms)]);
        }
    }

    fn add_attempt(&mut self, machine: usize, attempt: &Attempt) {
        let world = self.world;
        self.add_step(Some((attempt.step, attempt.trigger)));
        self.add(&discriminant(&attempt.phase));
        let timeout_minutes = match attempt.phase {
            Phase::ShuttingDown | Phase::Booting if attempt.trigger == Trigger::Service => Some(60),
            Phase::ShuttingDown => Some(10),
            Phase::Booting => Some(30),
            Phase::Fencing => Some(2),
            Phase::Draining if world.scope.faults.contains(&Fault::CloseWindow) => {
                Some(crate::DRAIN_DEADLINE_MS / MINUTE_MS)
            }
            Phase::Leaving if world.scope.policy.is_managed => Some(60),
            Phase::Leaving if attempt.step == Step::Redeploy => Some(15),
            _ => None,
        };
        self.add_deadline(
            timeout_minutes.map(|_| attempt.phase_ms),
            timeout_minutes.unwrap_or(0),
        );
        self.add_boot_id(machine, attempt.boot_id.as_deref());
        // A failed step of a rolling restart has no holder.
        let holder = attempt.holder.parse().unwrap_or(u32::MAX);
        let is_earlier_claim = |other: &Incident| {
            let other = other.attempt.as_ref();
            other.is_some_and(|it| it.phase == Phase::Claimed && it.phase_ms < attempt.phase_ms)
        };
        self.bytes.push(
            world
                .controllers
                .iter()
                .position(|it| it.id == holder)
                .map_or(u8::MAX, |it| it as u8),
        );
        self.add_flags(&[
            attempt.phase == Phase::Finishing(Ending::Recovered),
            attempt.phase == Phase::Claimed && world.stored.iter().any(is_earlier_claim),
            world.known_stopped.contains(&holder),
            world.servers[machine].tests_ended_ms >= Some(attempt.phase_ms),
            attempt.is_reclaimed,
            attempt.phase == Phase::Fencing
                && self.is_within(Some(attempt.claimed_ms), 2 * MINUTE_MS),
            attempt.holder.is_empty(),
            matches!(attempt.phase, Phase::Finishing(Ending::Failed(_)))
                && attempt.trigger == Trigger::Service,
            self.is_within(Some(attempt.claimed_ms), CLAIM_SETTLE_MS),
            self.is_within(Some(attempt.renewed_ms), MINUTE_MS),
            self.is_within(Some(attempt.renewed_ms), LEASE_MS),
        ]);
    }

    fn add_action(&mut self, action: Option<Action>) {
        use Action::{ReturnToService, TakeOutOfService};
        self.add(&action.as_ref().map(discriminant));
        self.add_flags(&[matches!(
            action,
            Some(TakeOutOfService { drain: true } | ReturnToService { remove_label: true })
        )]);
    }

    fn add_report(&mut self, machine: usize, report: Option<&ActionReport>) {
        let attempt = self.world.stored[machine].attempt.as_ref();
        let is_of_phase =
            |report: &ActionReport| attempt.is_some_and(|it| report.started_ms >= it.phase_ms);
        let is_retiring = matches!(self.world.servers[machine].stage, Stage::Retiring(_));
        let is_recent =
            |report: &ActionReport| self.is_within(Some(report.started_ms), 5 * MINUTE_MS);
        let report = report.filter(|it| {
            is_of_phase(it)
                || is_retiring
                || it.outcome == Outcome::Running
                || it.action == Action::PowerOn && is_recent(it)
        });
        self.add_action(report.map(|it| it.action));
        if let Some(report) = report {
            self.add(&discriminant(&report.outcome));
            self.add_deadline(Some(report.started_ms), 5);
            self.add_flags(&[is_of_phase(report)]);
        }
    }

    fn add_controller(&mut self, controller: &Controller) {
        let is_idle_and_pending = self.world.is_idle() && controller.is_pending;
        self.add_flags(&[
            controller.is_suspended,
            controller.must_decide,
            is_idle_and_pending,
        ]);
        for machine in 0..3 {
            self.add_flags(&[controller.requested_ms[machine].is_some()]);
            self.add_report(machine, controller.last_actions[machine].as_ref());
        }
        self.bytes.push(controller.tasks.len() as u8);
        for task in &controller.tasks {
            self.add(&(
                task.machine as u8,
                task.requests.front(),
                task.requests.back(),
            ));
            self.add_flags(&[task.observed == self.world.stored[task.machine]]);
            self.add_incident(task.machine, &task.decision.incident);
            self.add_action(task.decision.action);
            self.add_evidence(&task.evidence);
        }
    }
}
