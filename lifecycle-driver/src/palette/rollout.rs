//! The way of a cluster in Palette to what its document describes: what differs decides what is sent next, so that any program can go on with it.

use std::collections::BTreeSet;
use std::iter::once;

use lifecycle_core::Millis;
use sdk_transport::Error;

use super::changes::Earlier;
use super::checked_update::CheckedUpdate;
use super::goal::UpdateGoal;
use super::part::call::Call;
use super::part::pools;
use super::part::sending::Sending;
use super::planned_update::PlannedUpdate;
use super::repave::Approval;
use super::watch::Watch;
use super::{Driver, clusters};
use crate::plan::comparison::FiguresRecorder;
use crate::plan::diff::concurrent_change_error;
use crate::plan::limits::{ClusterLosses, Permit};
use crate::problem::{plan_blockers, problems_from_error};
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::is_transient;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::status::Look;
use crate::{Change, DocumentRef};

/// The time between two comparisons with the document while nothing else calls for one: each takes a dozen calls.
const PAUSE_MS: Millis = 2 * 60_000;

/// What was sent and differs again is somebody else's will when it is found so many times in a row: a change may take a moment to show.
const DIFFERENT: u32 = 2;

/// An obstacle counts when it is found so many times in a row: a gateway restarts, a machine is on its way back.
const BLOCKED: u32 = 4;

/// A cluster that is being made as described.
pub(super) struct UpdateRollout<'a> {
    driver: &'a Driver,
    written: DocumentRef<'a>,
    pub(super) approval: Approval,
    losses: ClusterLosses,
    pub(super) watch: Watch<'a>,
    pub(super) recorder: FiguresRecorder,
    goal: UpdateGoal,
    /// The calls that were made, each with all that it sets.
    sent: BTreeSet<String>,
    /// Whether this operation has created the cluster: then all of the document was sent.
    is_created: bool,
    ends_when_created: bool,
    /// What was found against it lately, and when the next comparison counts.
    different: u32,
    blocked: u32,
    counts_at_ms: Millis,
    /// Whether something has changed since the last comparison.
    is_new: bool,
    /// Whether Palette's question was answered, or somebody else is asked to.
    is_answered: bool,
    /// Whether it was said what is waited for.
    is_waiting: bool,
}

/// What one poll shows.
pub(super) struct Seen {
    look: Look,
    /// The cluster beside its document, where that was asked for.
    checked: Option<Box<CheckedUpdate>>,
    /// Whether what the comparison found against it counts.
    counts: bool,
}

/// What is sent to Palette.
pub(super) enum Step {
    /// The answer to the question whether nodes may be replaced.
    Answer(Permit),
    /// What differs, up to the next question.
    Changes(Box<PlannedUpdate>, Permit),
    /// Pools that nothing needs any more.
    RemovePools(Box<PlannedUpdate>, Permit),
}

impl<'a> UpdateRollout<'a> {
    /// Begins with the cluster as it is.
    pub(super) fn new(
        driver: &'a Driver,
        written: DocumentRef<'a>,
        planned_update: &PlannedUpdate,
        approval: Approval,
    ) -> Self {
        let look = &planned_update.look;
        let mut goal = UpdateGoal::new(look);
        goal.expect_sizes(&planned_update.target);
        goal.autoscaled.clone_from(&planned_update.autoscaled);
        if planned_update.changes.steps.is_empty() {
            // An earlier change may still be on its way.
            goal.expect(planned_update);
            if planned_update.present.approved.is_some() {
                goal.suspect(look);
            }
        }
        let mut watch = Watch::of(driver, written.name(), &planned_update.present);
        watch.also(planned_update.target.pools().map(|pool| pool.id.clone()));
        let document = written.document();
        let planned = driver.needed_for(document, planned_update).machines_lost();
        let limit = driver.limits.loss_limit(document.max_lost);
        let (in_use, pools) = (planned_update.in_use(), planned_update.pools_now());
        Self {
            approval,
            losses: ClusterLosses::new(limit, planned, in_use, pools),
            ..Self::with(driver, written, watch, goal, look)
        }
    }

    /// Only waits until Palette has created a cluster: what differs is changed afterwards.
    pub(super) fn until_created(
        driver: &'a Driver,
        written: DocumentRef<'a>,
        planned_update: &PlannedUpdate,
    ) -> Self {
        let mut rollout = Self::new(driver, written, planned_update, Approval::default());
        rollout.goal.expect_sizes(&planned_update.present.spec());
        rollout.ends_when_created = true;
        rollout
    }

    /// Begins with a cluster that was asked for as described a moment ago.
    pub(super) fn of_new(driver: &'a Driver, written: DocumentRef<'a>, uid: &str) -> Self {
        let look = Look {
            at_ms: driver.now_ms(),
            ..Look::default()
        };
        let plan = written.document().plan();
        let pools: Vec<String> = plan.pools().map(|pool| pool.id.clone()).collect();
        let mut goal = UpdateGoal::new(&look);
        goal.expect_sizes(&plan);
        let watch = Watch::new(driver, written.name(), uid, pools);
        Self {
            is_created: true,
            is_new: false,
            ..Self::with(driver, written, watch, goal, &look)
        }
    }

    fn with(
        driver: &'a Driver,
        written: DocumentRef<'a>,
        watch: Watch<'a>,
        goal: UpdateGoal,
        look: &Look,
    ) -> Self {
        Self {
            recorder: FiguresRecorder::new(written.name(), look),
            losses: ClusterLosses::default(),
            driver,
            written,
            approval: Approval::default(),
            watch,
            goal,
            sent: BTreeSet::new(),
            is_created: false,
            ends_when_created: false,
            different: 0,
            blocked: 0,
            counts_at_ms: look.at_ms.saturating_add(PAUSE_MS),
            is_new: true,
            is_answered: false,
            is_waiting: false,
        }
    }

    /// Goes on until the cluster is as described.
    pub(super) async fn finish(&mut self, report: &Reporter) -> Result<(), Error> {
        let driver = self.driver;
        // What there is before anything is done is no news.
        if !self.is_created {
            self.watch.before().await?;
        }
        Box::pin(reconcile(self, &driver.clock, &driver.watch, report)).await
    }

    /// Whether nothing is left to do, as far as the nodes show it.
    pub(super) fn is_over(&self, look: &Look) -> bool {
        self.goal.is_reached(look)
    }

    /// Whether the call was made already, with the same content. The size of a pool that an autoscaler changes is no part of it.
    fn has_sent(&self, call: &Call, planned_update: &PlannedUpdate) -> bool {
        self.is_created || self.sent.contains(&content(call, planned_update))
    }

    /// What of these changes was not sent yet, and what was and differs all the same.
    fn sort(&self, planned_update: &PlannedUpdate) -> (bool, Vec<Change>) {
        let steps = planned_update.changes.steps.iter();
        let steps = steps.filter(|step| step.call != Call::RemovePool);
        let (sent, new): (Vec<_>, Vec<_>) =
            steps.partition(|it| self.has_sent(&it.call, planned_update));
        let again = sent.into_iter().map(|step| step.change.clone());
        (!new.is_empty(), again.collect())
    }

    /// Counts what stands against it.
    ///
    /// # Errors
    /// `StateConflict` that names what somebody else has changed; `FailedState` that names what is missing.
    fn doubt(
        &mut self,
        again: &[Change],
        checked: &CheckedUpdate,
        look: &Look,
    ) -> Result<(), Error> {
        self.counts_at_ms = look.at_ms.saturating_add(PAUSE_MS);
        let name = self.written.name();
        self.different = if again.is_empty() {
            0
        } else {
            self.different + 1
        };
        if self.different >= DIFFERENT {
            let error = concurrent_change_error(name, again);
            return Err(match &checked.outcome {
                Ok(_) => error,
                Err(why) => error.with_hint(format!(
                    "make the document say what the cluster has, as `describe` does: {}",
                    why.message()
                )),
            });
        }
        let is_excused = self.approval.options.despite_blockers || look.repave_pending;
        let blockers = match &checked.outcome {
            _ if is_excused || !again.is_empty() => Vec::new(),
            Ok(preview) => plan_blockers(&preview.plan),
            Err(error) => problems_from_error(error),
        };
        self.blocked = if blockers.is_empty() {
            0
        } else {
            self.blocked + 1
        };
        if self.blocked < BLOCKED {
            return Ok(());
        }
        let reasons: Vec<String> = blockers.iter().map(ToString::to_string).collect();
        let error = self
            .watch
            .failed(&format!("it cannot be finished: {}", reasons.join("; ")));
        Err(error
            .with_details(serde_json::json!({ "problems": blockers }))
            .with_hint("remove the cause and apply the document again: Palette goes on by itself meanwhile"))
    }

    /// Whether somebody has agreed to what is left to do.
    fn permit(&self, all: &PlannedUpdate) -> Result<Permit, Error> {
        let needed = self.driver.needed_for(self.written.document(), all);
        let is_begun = self.is_created || !self.sent.is_empty() || all.is_begun();
        self.losses.check(&needed.name, &all.pools_now())?;
        let now = is_begun.then(|| all.pools_now());
        self.driver.limits.permit(&needed, now)
    }

    async fn change(
        &mut self,
        now: &PlannedUpdate,
        permit: Permit,
        report: &Reporter,
    ) -> Result<(), Error> {
        if let Some(approval) = self.driver.renewed(now, &self.approval, report).await? {
            self.approval = approval;
        }
        self.goal.expect(now);
        self.watch
            .also(now.target.pools().map(|pool| pool.id.clone()));
        let sending = Sending {
            driver: self.driver,
            document: self.written.document(),
            planned_update: now,
            report,
            permit,
        };
        for step in &now.changes.steps {
            if step.call == Call::RemovePool || self.has_sent(&step.call, now) {
                continue;
            }
            sending.send(&step.call).await?;
            self.sent.insert(content(&step.call, now));
            if matches!(step.call, Call::Profile | Call::Variables) {
                // Palette may ask now whether nodes may be replaced.
                break;
            }
        }
        Ok(())
    }
}

/// A call with all that it sets.
fn content(call: &Call, planned_update: &PlannedUpdate) -> String {
    match call {
        Call::Pool(pool) if planned_update.autoscaled.contains_key(&pool.name) => {
            let mut pool = pool.clone();
            pool.size = 0;
            format!("{pool:?}")
        }
        Call::Pool(pool) => format!("{pool:?}"),
        call => format!("{call:?}"),
    }
}

impl Reconciler for UpdateRollout<'_> {
    type Observation = Seen;
    type Step = Step;

    async fn observe(&mut self, report: &Reporter) -> Result<Seen, Error> {
        let look = self.watch.look(Some(report)).await?;
        self.recorder.record(&look);
        self.goal.see(&look);
        if self.is_answered && !look.repave_pending {
            self.driver.answered(&self.watch.uid, &self.approval).await;
            // What is changed while nodes are replaced is asked for anew.
            self.is_answered = false;
            self.is_new = true;
        }
        let has_ended = look.is("Deleting") || look.is("Deleted") || look.is("Error");
        let is_asked = look.repave_pending && !self.is_answered;
        let counts = look.at_ms >= self.counts_at_ms;
        let is_reached = self.goal.is_reached(&look);
        let is_due = self.is_new || counts || is_asked || is_reached;
        let checked = if is_due && !has_ended {
            let uid = &self.watch.uid;
            match self.driver.check_update(self.written, uid).await {
                Ok(checked) => Some(Box::new(checked)),
                Err(error) if is_transient(&error) || clusters::is_young(&error) => None,
                Err(error) => return Err(error),
            }
        } else {
            None
        };
        self.is_new &= checked.is_none();
        Ok(Seen {
            look,
            checked,
            counts,
        })
    }

    fn plan(&mut self, seen: Seen) -> Result<Next<Step>, Error> {
        let look = &seen.look;
        if look.is("Deleting") || look.is("Deleted") {
            return Err(self.watch.failed("somebody deletes the cluster"));
        }
        // A condition that failed may heal: Palette tries for ever. This state does not.
        if look.is("Error") {
            return Err(self.watch.failed(&clusters::open_conditions(look)));
        }
        let Some(checked) = seen.checked else {
            return Ok(Next::Wait);
        };
        let all = &checked.planned_update;
        if self.ends_when_created && !all.is_being_created() {
            return Ok(Next::Done);
        }
        if look.repave_pending && all.changes.earlier != Earlier::TakenBack {
            return Ok(if self.is_answered {
                Next::Wait
            } else {
                Next::Execute(Step::Answer(self.permit(all)?))
            });
        }
        let is_reached = self.goal.is_reached(look);
        let mut again = Vec::new();
        for (turn, planned_update) in checked.turns.iter().chain(once(all)).enumerate() {
            let (has_new, sent) = self.sort(planned_update);
            if has_new {
                // Palette changes no cluster that it is still creating; and each turn ends before the next one begins.
                let may_begin = !all.is_being_created() && (turn == 0 || is_reached);
                if !may_begin {
                    return Ok(Next::Wait);
                }
                let permit = self.permit(all)?;
                let changes = Box::new(checked.into_turn(turn));
                return Ok(Next::Execute(Step::Changes(changes, permit)));
            }
            again = sent;
        }
        if seen.counts {
            self.doubt(&again, &checked, look)?;
        }
        if !again.is_empty() || !is_reached {
            return Ok(Next::Wait);
        }
        if all.changes.removed().is_empty() {
            return Ok(Next::Done);
        }
        // What takes the place of a pool runs before the pool goes.
        let permit = self.permit(all)?;
        let all = Box::new(checked.planned_update);
        Ok(Next::Execute(Step::RemovePools(all, permit)))
    }

    async fn execute(&mut self, step: Step, report: &Reporter) -> Result<Requeue, Error> {
        (self.is_new, self.is_waiting) = (true, false);
        (self.different, self.blocked) = (0, 0);
        self.counts_at_ms = self.watch.last.at_ms.saturating_add(PAUSE_MS);
        match step {
            Step::Answer(permit) => {
                let (uid, approval) = (&self.watch.uid, &self.approval);
                self.is_answered = self.driver.repave(uid, approval, permit, report).await?;
                if !self.approval.options.approve_repave {
                    // Somebody else is asked.
                    return Ok(Requeue::AfterInterval);
                }
            }
            Step::Changes(planned_update, permit) => {
                self.change(&planned_update, permit, report).await?;
            }
            Step::RemovePools(planned_update, permit) => {
                pools::remove(self.driver, &planned_update, permit, report).await?;
                self.goal.gone.extend(planned_update.changes.removed());
            }
        }
        Ok(Requeue::Now)
    }

    fn progress(&self) -> Option<(u8, u32, u32)> {
        let timings = &self.driver.policy.timings;
        Some(self.goal.progress(&self.watch.last, timings))
    }

    fn report_waiting(&mut self, report: &Reporter) {
        if self.is_waiting {
            return;
        }
        self.is_waiting = true;
        let name = self.written.name();
        report.step(match self.is_created {
            true => format!("waiting until {name} is running and healthy"),
            false => format!("waiting until {name} is as described"),
        });
    }

    fn timeout_error(&self) -> Error {
        self.watch.late()
    }
}
