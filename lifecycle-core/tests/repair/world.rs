//! A state of the search, and the events that lead to other states.
//!
//! Time passes in *rounds*. In each round, every controller decides once and sends the resulting requests, in any
//! interleaving with the other controller. After a round that changed nothing, the clock runs until the next change.

use lifecycle_core::Millis;
use lifecycle_core::repair::{CLAIM_SETTLE_MS, Incident, Outcome, Retirement};

use crate::controller::{Controller, Task, accept_tasks, plan_tasks, send_request};
use crate::history::History;
use crate::invariants::Violation;
use crate::scopes::{Schedule, Scope};
use crate::server::{Condition, Defect, RunningSystem, Server, Stage};
use crate::{DAY_MS, MINUTE_MS};

/// The time between the rounds of an idle controller. It is just short enough to keep a lease.
pub(crate) const POLL_MS: Millis = 4 * MINUTE_MS;
/// The time between one-shot runs.
const TIMER_MS: Millis = 5 * MINUTE_MS;
/// Maximum time that the clock runs without a new state.
const MAX_WAIT_MS: Millis = 32 * MINUTE_MS;

/// An event that counts towards the fault budget. A `usize` is the index of a machine, unless it is named otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fault {
    Begin(usize, Condition),
    Break(usize, Defect),
    /// All machines have an outage, and each recovers on its own.
    NetworkOutage,
    CordonAndPowerOff(usize),
    /// A user asks the first controller to repair the machine.
    Request(usize),
    /// A user starts the rolling restart of a machine, or repeats it.
    Service {
        controller: usize,
        machine: usize,
    },
    /// A user removes the cordon that a step has set.
    Uncordon(usize),
    /// A user powers on a machine that a step has powered off, and removes its cordon.
    ReturnByHand(usize),
    Pause,
    CloseWindow,
    /// The cluster redeploys the machine between two rounds, and the stored incident survives.
    RedeployByCluster(usize),
    AllocateByOtherClient(usize),
    /// A new controller replaces this one. With `is_noticed`, the others know that the old controller has stopped.
    Crash {
        controller: usize,
        is_noticed: bool,
    },
    /// The controller skips rounds, and keeps its memory.
    Suspend {
        controller: usize,
    },
    /// No controller runs for this time.
    Gap {
        minutes: Millis,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Event {
    /// The controller decides, or sends its next request.
    Run {
        controller: usize,
    },
    AdvanceClock,
    Inject(Fault),
    End(usize, Condition),
    WithdrawRequest(usize),
    EndPause,
    OpenWindow,
    Resume {
        controller: usize,
    },
}

#[derive(Clone)]
pub(crate) struct World<'a> {
    pub(crate) scope: &'a Scope,
    pub(crate) now_ms: Millis,
    pub(crate) is_paused: bool,
    /// When the maintenance window closed, unless it is open.
    pub(crate) window_closed_ms: Option<Millis>,
    pub(crate) servers: [Server; 3],
    pub(crate) stored: [Incident; 3],
    pub(crate) histories: [History; 3],
    pub(crate) controllers: Vec<Controller>,
    /// The IDs of the controllers that are known to have stopped.
    pub(crate) known_stopped: Vec<u32>,
    /// Whether the current round has changed anything, so that the next round follows promptly.
    pub(crate) has_progressed: bool,
}

impl<'a> World<'a> {
    pub(crate) fn new(scope: &'a Scope) -> Self {
        let count = if scope.schedule == Schedule::TwoControllers {
            2
        } else {
            1
        };
        let mut world = Self {
            scope,
            now_ms: 100 * DAY_MS,
            is_paused: false,
            window_closed_ms: None,
            servers: [Server::HEALTHY; 3],
            stored: Default::default(),
            histories: Default::default(),
            controllers: (0..count)
                .map(|id| Controller {
                    id,
                    service_step: scope.service_steps[id as usize],
                    ..Controller::default()
                })
                .collect(),
            known_stopped: Vec::new(),
            has_progressed: false,
        };
        for fault in &scope.initial_faults {
            world.inject(*fault);
        }
        world.begin_round();
        world
    }

    /// Returns the event that follows if the environment does not change and the controllers run in order.
    pub(crate) fn default_event(&self) -> Event {
        let busy = self.controllers.iter().position(Controller::has_work);
        busy.map_or(Event::AdvanceClock, |controller| Event::Run { controller })
    }

    /// Returns the other possible events that are not faults.
    pub(crate) fn alternative_events(&self) -> Vec<Event> {
        let mut events = Vec::new();
        let controllers = self.controllers.iter().enumerate();
        let busy = controllers.clone().filter(|(_, it)| it.has_work());
        events.extend(
            busy.skip(1)
                .map(|(controller, _)| Event::Run { controller }),
        );
        if !self.may_change_environment() {
            return events;
        }
        let suspended = controllers.filter(|(_, it)| it.is_suspended);
        events.extend(suspended.map(|(controller, _)| Event::Resume { controller }));
        events.extend(self.is_paused.then_some(Event::EndPause));
        events.extend(self.window_closed_ms.map(|_| Event::OpenWindow));
        // A rolling restart keeps its requests until they are closed.
        let first = &self.controllers[0];
        let may_withdraw = first.service_step.is_none();
        for (index, server) in self.servers.iter().enumerate() {
            let active = Condition::ALL.iter().filter(|it| server.has(**it));
            events.extend(active.map(|condition| Event::End(index, *condition)));
            let request = first.requested_ms[index].filter(|_| may_withdraw);
            events.extend(request.map(|_| Event::WithdrawRequest(index)));
        }
        events
    }

    /// Whether a change now could be observed by a decision before the clock advances, or precedes a wait.
    fn may_change_environment(&self) -> bool {
        self.controllers.iter().any(|it| it.must_decide) || self.is_idle()
    }

    /// Whether a round has just ended without changing anything.
    pub(crate) fn is_idle(&self) -> bool {
        !self.has_progressed && !self.controllers.iter().any(Controller::has_work)
    }

    pub(crate) fn allows(&self, fault: Fault) -> bool {
        let is_deployed = |index: usize| self.servers[index].stage == Stage::Deployed;
        let is_between_requests = self.controllers.iter().all(|it| it.tasks.is_empty());
        match fault {
            Fault::Crash { controller, .. } => !self.controllers[controller].is_suspended,
            // Assumption: neither of two controllers stalls while an expired lease is being confirmed again.
            Fault::Gap { .. } | Fault::Suspend { .. }
                if self.controllers.len() > 1
                    && self
                        .stored
                        .iter()
                        .flat_map(|it| &it.attempt)
                        .any(|it| it.is_reclaimed) =>
            {
                false
            }
            Fault::Gap { .. } => !self.controllers.iter().any(Controller::has_work),
            Fault::AllocateByOtherClient(index) => {
                self.servers[index].stage == Stage::Retiring(Retirement::Free)
            }
            _ if !self.may_change_environment() => false,
            Fault::Begin(index, condition) => self.allows_condition(index, condition),
            Fault::Break(index, _) => self.servers[index].is_healthy(),
            Fault::NetworkOutage => true,
            // Assumption: a user does not undo a power-on whose record a second controller may be overwriting.
            Fault::CordonAndPowerOff(index)
                if self.controllers.len() > 1
                    && self.servers[index].system == RunningSystem::Booting =>
            {
                false
            }
            Fault::CordonAndPowerOff(index) => {
                is_deployed(index) && !self.servers[index].has(Condition::Cordon)
            }
            Fault::Request(index) => {
                is_deployed(index) && self.controllers[0].requested_ms[index].is_none()
            }
            Fault::Service {
                controller,
                machine,
            } => {
                is_deployed(machine) && self.controllers[controller].requested_ms[machine].is_none()
            }
            Fault::Uncordon(index) => is_deployed(index) && self.servers[index].is_drained,
            Fault::ReturnByHand(index) => {
                is_deployed(index)
                    && self.servers[index].system == RunningSystem::Off
                    && self.stored[index].attempt.is_some()
            }
            Fault::Pause => !self.is_paused,
            Fault::CloseWindow => self.window_closed_ms.is_none(),
            Fault::RedeployByCluster(index) => is_deployed(index) && is_between_requests,
            Fault::Suspend { .. } => {
                is_between_requests && !self.controllers.iter().any(|it| it.is_suspended)
            }
        }
    }

    fn allows_condition(&self, index: usize, condition: Condition) -> bool {
        let server = &self.servers[index];
        let is_possible = match condition {
            Condition::SlowShutdown | Condition::DelayedShutdown => {
                server.system == RunningSystem::ShuttingDown
            }
            Condition::DeadPowerSupply => {
                server.stage == Stage::Deployed && server.system == RunningSystem::Off
            }
            Condition::FailingQuery | Condition::StuckPod => {
                self.scope.is_fencing_enabled() && self.stored[index].attempt.is_some()
            }
            Condition::SlowBoot => server.system == RunningSystem::Booting,
            Condition::SlowDrain | Condition::SlowHook | Condition::FailingHook => {
                self.stored[index].attempt.is_some()
            }
            Condition::UserTest => {
                server.stage == Stage::Deployed && server.system != RunningSystem::Testing
            }
            Condition::DeadBmc => server.stage != Stage::Forgotten,
            Condition::Maintenance | Condition::Lock | Condition::DiskErasing => matches!(
                server.stage,
                Stage::Deployed | Stage::FailedToJoin | Stage::Retiring(Retirement::NotReleased)
            ),
            _ => server.stage == Stage::Deployed,
        };
        is_possible && !server.has(condition)
    }

    pub(crate) fn apply(&mut self, event: Event) -> Result<(), Violation> {
        match event {
            Event::Run { controller } if self.controllers[controller].must_decide => {
                let tasks = plan_tasks(self, controller)?;
                accept_tasks(self, controller, tasks);
            }
            Event::Run { controller } => send_request(self, controller),
            Event::AdvanceClock if self.has_progressed => {
                self.now_ms += CLAIM_SETTLE_MS;
                self.begin_round();
            }
            Event::AdvanceClock => self.wait_for_change()?,
            Event::Inject(fault) => self.inject(fault),
            Event::End(index, condition) => self.end_condition(index, condition),
            Event::WithdrawRequest(index) => self.controllers[0].requested_ms[index] = None,
            Event::EndPause => self.is_paused = false,
            Event::OpenWindow => self.window_closed_ms = None,
            Event::Resume { controller } => self.controllers[controller].is_suspended = false,
        }
        self.has_progressed |= !matches!(event, Event::Run { .. } | Event::AdvanceClock);
        Ok(())
    }

    fn end_condition(&mut self, index: usize, condition: Condition) {
        let reported = self.servers[index].reported_boot_count;
        self.servers[index].set(condition, false);
        if self.servers[index].reported_boot_count != reported {
            self.histories[index].record_boot_during_step();
        }
        let reports = self
            .controllers
            .iter_mut()
            .filter_map(|it| it.last_actions[index].as_mut());
        for report in
            reports.filter(|it| it.outcome == Outcome::Running && condition == Condition::SlowHook)
        {
            report.outcome = Outcome::Incomplete;
        }
    }

    fn inject(&mut self, fault: Fault) {
        match fault {
            Fault::Begin(index, Condition::UserTest) => {
                self.histories[index].record_user_test(&self.servers[index]);
                self.servers[index].start_tests();
                self.servers[index].set(Condition::UserTest, true);
            }
            Fault::Begin(index, condition) => self.servers[index].set(condition, true),
            Fault::Break(index, defect) => self.servers[index].defect = Some(defect),
            Fault::NetworkOutage => {
                for server in self
                    .servers
                    .iter_mut()
                    .filter(|it| it.stage == Stage::Deployed)
                {
                    server.set(Condition::Outage, true);
                }
            }
            Fault::CordonAndPowerOff(index) => {
                let server = &mut self.servers[index];
                server.set(Condition::Cordon, true);
                if server.system == RunningSystem::Testing {
                    server.tests_ended_ms = Some(self.now_ms);
                }
                server.power_off();
                self.histories[index].powered_on_ms = None;
            }
            Fault::Request(index) => self.controllers[0].requested_ms[index] = Some(self.now_ms),
            Fault::Service {
                controller,
                machine,
            } => {
                self.controllers[controller].requested_ms[machine] = Some(self.now_ms);
            }
            Fault::Uncordon(index) => self.servers[index].uncordon(),
            Fault::ReturnByHand(index) => {
                let server = &mut self.servers[index];
                server.uncordon();
                (server.system, server.has_failed_tests) = (RunningSystem::Booting, false);
                self.histories[index].powered_off_by = None;
                self.histories[index].record_boot_during_step();
            }
            Fault::Pause => self.is_paused = true,
            Fault::CloseWindow => self.window_closed_ms = Some(self.now_ms),
            Fault::RedeployByCluster(index) => {
                let server = &mut self.servers[index];
                server.erase(Stage::Deployed);
                (server.system, server.installation) =
                    (RunningSystem::Booting, server.installation + 1);
                self.histories[index] = History {
                    attempted: self.histories[index].attempted,
                    ..History::default()
                };
            }
            Fault::AllocateByOtherClient(index) => {
                self.servers[index].stage = Stage::Retiring(Retirement::TakenByOther);
            }
            Fault::Crash {
                controller,
                is_noticed,
            } => self.restart_controller(controller, is_noticed),
            Fault::Suspend { controller } => {
                let controller = &mut self.controllers[controller];
                (controller.is_suspended, controller.must_decide) = (true, false);
            }
            Fault::Gap { minutes } => {
                if minutes * MINUTE_MS >= DAY_MS {
                    // Assumption: a shutdown that has not finished after a day never finishes.
                    for server in &mut self.servers {
                        server.set(Condition::DelayedShutdown, false);
                        server.set(Condition::SlowShutdown, false);
                    }
                }
                while self.progress_servers() {}
                self.now_ms += minutes * MINUTE_MS;
            }
        }
    }

    fn restart_controller(&mut self, index: usize, is_noticed: bool) {
        let old = &self.controllers[index];
        let (old_id, service_step) = (old.id, old.service_step);
        // A user repeats an interrupted rolling restart.
        let requested_ms = old
            .requested_ms
            .map(|it| it.and(service_step).map(|_| self.now_ms));
        self.known_stopped.extend(is_noticed.then_some(old_id));
        // The IDs of the two controllers differ in parity.
        self.controllers[index] = Controller {
            id: old_id + 2,
            service_step,
            requested_ms,
            ..Controller::default()
        };
    }

    fn begin_round(&mut self) {
        self.has_progressed = false;
        for controller in &mut self.controllers {
            controller.must_decide = !controller.is_suspended;
        }
    }

    /// Runs rounds until a machine changes, or until a controller is about to do more than renew its records.
    fn wait_for_change(&mut self) -> Result<(), Violation> {
        let deadline_ms = self.now_ms + MAX_WAIT_MS;
        loop {
            let checks = self.controllers.iter().filter_map(|it| it.check_at_ms);
            let next_check_ms = checks
                .filter(|at_ms| *at_ms > self.now_ms)
                .fold(self.now_ms + POLL_MS, Millis::min);
            if self.scope.schedule == Schedule::Timer {
                self.now_ms += TIMER_MS;
                self.restart_controller(0, false);
            } else {
                self.now_ms = next_check_ms;
            }
            self.begin_round();
            if self.progress_servers() || self.now_ms >= deadline_ms {
                return Ok(());
            }
            for index in 0..self.controllers.len() {
                if self.controllers[index].is_suspended {
                    continue;
                }
                let tasks = plan_tasks(self, index)?;
                let ends_run = self.controllers[index].is_pending
                    && !tasks.iter().any(|it| it.decision.is_pending);
                if ends_run || tasks.iter().any(Task::is_significant) {
                    return Ok(());
                }
                accept_tasks(self, index, tasks);
                while self.controllers[index].has_work() {
                    send_request(self, index);
                }
            }
        }
    }

    /// Lets each machine progress by one stage. Returns whether a machine has changed.
    fn progress_servers(&mut self) -> bool {
        let mut has_changed = false;
        for index in 0..3 {
            let before = self.servers[index];
            self.servers[index].complete_current_stage(self.scope.policy.is_managed, self.now_ms);
            has_changed |= self.record_change(index, &before);
        }
        has_changed
    }

    /// Updates the history and the stored incident after a change of a machine. Returns whether there was a change.
    pub(crate) fn record_change(&mut self, index: usize, before: &Server) -> bool {
        let after = &self.servers[index];
        if after == before {
            return false;
        }
        self.histories[index].record_change(before, after, self.now_ms);
        let stored = &mut self.stored[index];
        match after.stage {
            Stage::Joining if before.stage == Stage::Releasing => {
                *stored = stored.history_after_release(self.now_ms);
            }
            Stage::Retiring(Retirement::Releasing) => *stored = Incident::default(),
            _ => {}
        }
        true
    }
}
