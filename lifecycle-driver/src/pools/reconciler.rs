//! The way of pools to what is described: each poll of MAAS is judged by the engine, whose decision is carried out.

use lifecycle_core::{Decision, Millis, Node, State, Verb, World, decide, guard_holds, ms_of};
use maas_client::NodeStatus;
use sdk_transport::{Clock, Error, ErrorKind};

use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::observe::changed_since;
use super::poll::Poll;
use super::repair::Repairs;
use super::snapshot::Seen;
use super::state::BetweenPolls;
use super::store::annotations;
use super::{execute, sticky, user_data};
use crate::reconcile::operation::Reporter;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::status::{Look, count};
use crate::{EventKind, Resource, WatchOptions};

/// So many looks without any movement end an operation that waits for something which does not come by itself.
const PATIENCE: u32 = 3;

/// After so many pauses without an event machines are looked at all the same.
const QUIET_PAUSES: u32 = 6;

/// While a server is to come back MAAS is asked so often for events between two polls.
const QUESTIONS_FOR_SERVER: u32 = 20;

/// After ready checks that took longer the machines are looked at again.
const LONG_CHECK_MS: Millis = 60_000;

/// What one poll shows, and what the engine decides about it.
pub(super) struct Polled {
    seen: Seen,
    world: World,
    pub(super) decision: Decision,
    pub(super) look: Look,
    pub(super) is_done: bool,
    /// Something was done, has changed, or is under way.
    pub(super) is_moving: bool,
    /// Pods leave a node, of which MAAS has no events.
    is_draining: bool,
}

impl Polled {
    /// Whether there is nothing to do until MAAS has finished something.
    pub(super) fn is_quiet(&self) -> bool {
        self.is_moving && !self.is_draining && self.decision.actions.is_empty()
    }

    /// Whether somebody has given a pool another size since it was planned.
    pub(super) fn is_scaled_anew(&self, goal: &PoolsGoal) -> bool {
        let document = goal.document.clone();
        document.is_some_and(|mut document| self.seen.scale(&mut document, &goal.said_sizes))
    }
}

/// Pools that are being made as described, or given back.
pub(super) struct PoolsRollout<'a> {
    driver: &'a PoolDriver,
    goal: &'a PoolsGoal,
    kept: BetweenPolls,
    last: Option<Box<Polled>>,
    /// So many polls running nothing has moved.
    still: u32,
}

impl<'a> PoolsRollout<'a> {
    pub(super) fn new(driver: &'a PoolDriver, goal: &'a PoolsGoal, kept: BetweenPolls) -> Self {
        Self {
            driver,
            goal,
            kept,
            last: None,
            still: 0,
        }
    }

    /// Goes on until all is as it should be. Gives what was seen last.
    pub(super) async fn finish(mut self, report: &Reporter) -> Result<Box<Polled>, Error> {
        let (driver, goal) = (self.driver, self.goal);
        let outcome = Box::pin(reconcile(&mut self, &driver.clock, &driver.watch, report)).await;
        if outcome.is_err() && self.kept.is_given_back {
            let leaving = driver.leave_nothing(goal, &mut self.kept, report);
            if let Err(error) = Box::pin(leaving).await {
                report.poll_failed(&error);
            }
        }
        outcome?;
        let mut last = self.last.take().ok_or_else(|| self.timeout_error())?;
        let carrying_on = driver.carry_on(&mut last, goal, &mut self.kept, report);
        Box::pin(carrying_on).await?;
        Ok(last)
    }

    /// Goes on until no server is to be repaired any more.
    pub(super) async fn repair(mut self, report: &Reporter) -> Result<Repairs, Error> {
        let driver = self.driver;
        Box::pin(reconcile(&mut self, &driver.clock, &driver.watch, report)).await?;
        Ok(self.kept.repairs)
    }
}

impl Reconciler for PoolsRollout<'_> {
    type Observation = Box<Polled>;
    type Step = Box<Polled>;

    async fn observe(&mut self, report: &Reporter) -> Result<Self::Observation, Error> {
        self.last = None;
        let polled = self.driver.poll(self.goal, &mut self.kept, report);
        Ok(Box::new(Box::pin(polled).await?))
    }

    fn plan(&mut self, polled: Self::Observation) -> Result<Next<Self::Step>, Error> {
        if polled.is_done {
            self.last = Some(polled);
            return Ok(Next::Done);
        }
        Ok(Next::Execute(polled))
    }

    async fn execute(
        &mut self,
        mut polled: Self::Step,
        report: &Reporter,
    ) -> Result<Requeue, Error> {
        let (driver, goal) = (self.driver, self.goal);
        Box::pin(driver.carry_on(&mut polled, goal, &mut self.kept, report)).await?;
        let unagreed = self.kept.unagreed.changed(&goal.spec.id);
        // A repair would wait forever for a replacement that cannot be deployed.
        let is_blocked =
            self.kept.unusable_user_data.is_some() && !self.kept.repairs.has_running_steps();
        let refusal = unagreed.or_else(|| self.kept.take_refusal());
        if let Some(error) = refusal.filter(|_| is_blocked || !polled.is_moving) {
            return Err(error);
        }
        let hold_off = ms_of(self.driver.policy.cancel_hold_s);
        let now = polled.look.at_ms;
        let waits =
            polled.is_moving || self.kept.is_left_alone(now) || self.kept.holds_off(now, hold_off);
        self.still = if waits { 0 } else { self.still + 1 };
        if self.still >= PATIENCE {
            return Err(stuck(&self.goal.spec.id, &polled.decision, &self.kept));
        }
        self.last = Some(polled);
        Ok(Requeue::AfterInterval)
    }

    fn is_transient(&self, error: &Error) -> bool {
        execute::may_pass(error)
    }

    async fn sleep(&mut self, _: &Clock, _: &WatchOptions, report: &Reporter) {
        let is_quiet = self.last.as_ref().is_some_and(|polled| polled.is_quiet());
        let resting = self.driver.pause_between(is_quiet, &mut self.kept, report);
        Box::pin(resting).await;
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        Some(self.kept.progress(&self.goal.spec))
    }

    fn timeout_error(&self) -> Error {
        let message = format!("{} is not as described yet", self.goal.spec.id);
        Error::new(ErrorKind::Timeout, message).with_hint("the same call goes on")
    }
}

impl PoolDriver {
    /// Rests until the next poll. While MAAS only goes on with what it does, events of the machines say when that is.
    pub(super) async fn pause_between(
        &self,
        is_quiet: bool,
        kept: &mut BetweenPolls,
        report: &Reporter,
    ) {
        // A server that comes back is anybody's until it is taken again.
        let questions = if kept.awaits_server {
            QUESTIONS_FOR_SERVER
        } else {
            1
        };
        for _ in 0..QUIET_PAUSES {
            let must_look = !is_quiet || kept.is_waiting(report.now_ms());
            for _ in 0..questions {
                let pause = self.clock.sleep(self.watch.poll_interval() / questions);
                let pause = kept.repairs.rest(pause);
                kept.hooks.rest(pause, report).await;
                if must_look && !kept.awaits_server {
                    return;
                }
                let changed = changed_since(&self.maas, &mut kept.newest).await;
                let mut ours = kept.before.machines.iter();
                if changed.map_or(true, |nodes| ours.any(|it| nodes.contains(&it.system_id))) {
                    return;
                }
            }
            if must_look {
                return;
            }
        }
    }

    /// The machines as they are now, with notes that say the same as the goal.
    async fn look_again(&self, goal: &PoolsGoal, kept: &mut BetweenPolls) -> Result<Seen, Error> {
        let (name, mended) = (&goal.spec.id, kept.mended.as_deref());
        let mut seen = Seen::look_at(self, name, Some(&goal.spec), mended).await?;
        kept.mended = Some(std::mem::take(&mut seen.mended));
        if let Some(document) = &goal.document {
            self.find_members(document, &mut seen).await?;
            Box::pin(self.complete_notes(&mut seen, &goal.spec, kept, true)).await?;
            seen.read_revisions(&goal.revisions);
            seen.compare_images(document);
            if kept.repairs.is_alone {
                seen.take_as_described(&goal.spec);
            }
        }
        kept.see_just_taken(&seen);
        Ok(seen)
    }

    /// Looks at MAAS, and decides.
    pub(super) async fn poll(
        &self,
        goal: &PoolsGoal,
        kept: &mut BetweenPolls,
        report: &Reporter,
    ) -> Result<Polled, Error> {
        kept.fingerprint.clone_from(&goal.fingerprint);
        kept.repairs.read(goal);
        for machine in kept.hooks.take_refused() {
            // If this fails, the engine checks again whether the machine may go.
            drop(self.take_back(&machine, kept, report).await);
        }
        let mut seen = Box::pin(self.look_again(goal, kept)).await?;
        kept.has_had_members |= !seen.owners.is_empty();
        for warning in seen.foreign.warnings(&seen.name) {
            kept.warn(warning, report);
        }
        if goal.document.is_some() {
            seen.check_pause()?;
            for problem in seen.unclear() {
                kept.warn(problem, report);
            }
        }
        let given_back = Box::pin(self.given_back_by_others(&seen, kept)).await?;
        kept.meet(goal, &seen, given_back, report)?;
        Box::pin(Poll::new(self, goal, &seen, kept, report).renew()).await?;
        kept.recall(&seen);
        let asked_ms = report.now_ms();
        self.see_workers(goal, &mut seen, kept, report).await?;
        self.check_ready(goal, &mut seen, kept, report).await;
        if report.now_ms() - asked_ms > LONG_CHECK_MS {
            let checked = seen.running();
            let (unready, workers) = (seen.unready, seen.workers);
            seen = Box::pin(self.look_again(goal, kept)).await?;
            (seen.unready, seen.workers) = (unready, workers);
            if goal.document.is_some() {
                seen.set_unchecked_aside(&checked);
            }
        }
        let is_ours = |id: &str| seen.owners.contains_key(id);
        kept.hooks.retain(is_ours);
        kept.refusals.retain(|id, _| is_ours(id));
        kept.unreturned.retain(|id, _| is_ours(id));
        let spec = match kept.repairs.is_alone {
            true => goal.spec_as_seen(&seen),
            false => goal.spec.clone(),
        };
        let mut world = seen.world(self, spec, kept);
        kept.repairs.confine(&mut world);
        // It is written on new machines: the old ones, on which it stands, may all go.
        let record = world.observed.clusters.get(&goal.spec.id);
        kept.record.provisioned_ms = record.and_then(|it| it.provisioned_ms);
        if let Some(document) = &goal.document {
            Box::pin(self.choose_candidates(document, &seen, &mut world, kept, true)).await?;
        }
        let is_done = |node: &&Node| {
            let pool = goal.spec.pool(&node.pool);
            node.ready.is_true()
                && pool.is_some_and(|it| node.revision.as_ref() == Some(&it.revision))
        };
        kept.done = count(world.observed.nodes.iter().filter(is_done));
        let mut decision = match kept.repairs.is_alone {
            true => decide(&world),
            false => kept.losses.decide(&self.limits, goal, &seen, &mut world),
        };
        let document = goal.document.as_ref();
        kept.awaits_server =
            document.is_some_and(|it| sticky::is_coming_back(it, &seen, &decision));
        seen.hostnames().name_machines(&mut decision.explain);
        kept.memory = decision.memory.clone();
        self.note(&seen, kept).await?;
        self.note_sizes(goal, &seen).await?;
        let status = decision.status.clusters.get(&goal.spec.id);
        let look = seen.shown(status.map(|status| status.state.to_string()));
        for (machine, owner) in seen.ours().filter(|_| !kept.is_endless) {
            let id = Some(machine.system_id.clone());
            let held =
                Resource::machine(&machine.hostname, id).with_holder(annotations::holder(owner));
            report.update_created(|left| left.put(held.clone()));
        }
        let changes = look.changes(&kept.before);
        let has_changed = !changes.is_empty();
        // What MAAS calls it is said of the machine already.
        let is_news = |change: &EventKind| match change {
            EventKind::Node { state, ready, .. } => *ready || state == "Gone",
            _ => true,
        };
        let news = changes.into_iter().filter(is_news);
        news.for_each(|change| report.emit(change));
        kept.before = look.clone();
        let is_running = status.is_some_and(|status| status.state == State::Running);
        let is_done = if kept.losses.is_exceeded() {
            false
        } else if goal.document.is_some() {
            let mut ours = seen.ours();
            let is_ready = ours.all(|(machine, owner)| {
                !kept.repairs.is_about(owner.pool.as_ref())
                    || seen.is_in_maintenance(machine)
                    || seen.node_seen(machine, owner).ready
            });
            is_running
                && is_ready
                && !kept.hooks.is_waiting(seen.at_ms)
                && !seen.has_left_nodes()
                && kept.repairs.is_done()
        } else {
            look.machines.is_empty()
        };
        let is_moving = has_changed
            || (!is_done
                && (kept.is_waiting(seen.at_ms)
                    || seen.ours().any(|(machine, _)| goes_on(machine.status))));
        Ok(Polled {
            seen,
            world,
            decision,
            look,
            is_done,
            is_moving,
            is_draining: false,
        })
    }

    /// Does what was decided, and sees to the workers of a cluster.
    pub(super) async fn carry_on(
        &self,
        polled: &mut Polled,
        goal: &PoolsGoal,
        kept: &mut BetweenPolls,
        report: &Reporter,
    ) -> Result<(), Error> {
        let mut poll = Poll::new(self, goal, &polled.seen, kept, report);
        if goal.document.is_some() {
            Box::pin(poll.tend_machines()).await?;
        }
        let (unagreed, decision) = (&mut poll.kept.unagreed, &mut polled.decision);
        unagreed.hold_back(&mut decision.actions, self.gate(), &polled.seen, &goal.spec);
        if poll.kept.repairs.is_alone {
            poll.kept.unusable_user_data = user_data::hold_back(goal, &mut decision.actions);
        }
        if !polled.is_done {
            polled.is_moving |= Box::pin(poll.act_on(decision, &polled.world)).await?;
        }
        polled.is_draining = Box::pin(poll.tend_workers(decision)).await?;
        polled.is_moving |= polled.is_draining;
        Ok(())
    }
}

impl Poll<'_> {
    /// Carries out what was decided; whether that was more than bookkeeping.
    async fn act_on(&mut self, decision: &Decision, world: &World) -> Result<bool, Error> {
        let (seen, report) = (self.seen, self.report);
        let mut acted = false;
        for action in &decision.actions {
            let target = seen.target_of(action);
            let has_changed = target.is_some_and(|it| self.kept.repairs.has_changed(&it.system_id));
            if has_changed || guard_holds(world, action).is_err() {
                continue;
            }
            if let Verb::Release { system_id, .. } = &action.verb {
                // Another program prepares it, and gives it back itself.
                if seen.is_let_go_by_other(system_id, self.kept.program(report)) {
                    acted = true;
                    continue;
                }
                if !self.kept.may_return(system_id, report.now_ms())
                    || !self.may_go(system_id).await
                {
                    continue;
                }
            }
            if let Some(words) = seen.in_words(action) {
                report.announce(words).await;
                self.kept.unagreed.has_acted();
                acted = true;
            }
            // These actions report themselves, because their own checks can still cancel them.
            acted |= matches!(action.verb, Verb::Deploy { .. } | Verb::PowerOn { .. });
            self.act(action).await?;
        }
        Ok(acted)
    }
}

/// Whether MAAS goes on with a machine by itself. For others a program or a person has to do something.
fn goes_on(status: NodeStatus) -> bool {
    matches!(
        status,
        NodeStatus::Commissioning
            | NodeStatus::Deploying
            | NodeStatus::Releasing
            | NodeStatus::DiskErasing
            | NodeStatus::EnteringRescueMode
            | NodeStatus::ExitingRescueMode
            | NodeStatus::Testing
    )
}

/// The error of an operation that waits for what does not come by itself.
pub(super) const STUCK: &str = "E_STUCK";

/// What the engine waits for although nothing moves.
fn stuck(name: &str, decision: &Decision, kept: &BetweenPolls) -> Error {
    let why = kept.reasons(decision);
    let message = format!("{name} cannot go on: {}", why.join("; "));
    let error = Error::refused(STUCK, message);
    if kept.held_up.values().any(|it| it.is_silent) {
        return error.with_hint(
            "nobody confirms that pods on a dead server have ended: `on_drain_deadline: force` of its pool has them deleted; the same call goes on then",
        );
    }
    error.with_hint("the same call goes on once that has changed")
}
