//! The loop that starts documents as the schedule allows, and passes on their events.

use std::future::poll_fn;
use std::task::Poll;
use std::time::Duration;

use futures_util::future::BoxFuture;
use futures_util::stream::FuturesUnordered;
use futures_util::{FutureExt, StreamExt};
use jiff::Timestamp;
use sdk_transport::deadline::Deadline;
use sdk_transport::{Clock, Error, ErrorKind};

use super::RunObserver;
use super::state::{Phase, RunState};
use crate::any::{AnyDriver, AnyOutcome};
use crate::problem::problems_from_error;
use crate::reconcile::outage::may_repeat_first_reads;
use crate::set::schedule::{Capacity, Footprint, Reason, Round, Schedule, ScheduleOptions};
use crate::set::shortages::is_shortage;
use crate::set::survey::Surveyor;
use crate::set::verdict::{has_succeeded, held_back_error, stopped_error};
use crate::{Created, Event, EventKind, Operation, WatchOptions};

/// How often the free machines are read while a document waits for them.
const SURVEY_INTERVAL: Duration = Duration::from_secs(60);

pub(super) type DocumentResult = Result<AnyOutcome, Error>;

/// What a run does with each document.
pub(super) trait Work: Send + Sync {
    /// Says what is not done to a document that never starts, such as `applied`.
    fn verb(&self) -> &'static str;

    fn watch(&self, index: usize) -> &WatchOptions;

    /// Returns the operation for a document. `results` has those of the documents that have ended.
    fn start(
        &self,
        index: usize,
        results: &[Option<DocumentResult>],
    ) -> Result<Operation<AnyOutcome>, Error>;

    fn count_replacements(&self, _index: usize) -> Option<u32> {
        None
    }

    /// Returns the current footprint of a document that had nothing to send, and has begun to wait.
    fn replan(&self, _index: usize) -> BoxFuture<'_, Option<Footprint>> {
        Box::pin(std::future::ready(None))
    }

    /// Returns whether the run expects a result that is no success, and goes on as after one.
    fn tolerates(&self, _result: &DocumentResult) -> bool {
        false
    }

    /// Returns the file that errors of the document refer to.
    fn file(&self, _index: usize) -> Option<&str> {
        None
    }
}

/// The operation of a running document.
struct Task {
    index: usize,
    operation: Operation<AnyOutcome>,
    /// Whether its first wait frees its place.
    is_idle: bool,
}

enum Signal {
    Event(Task, Box<Event>),
    Waits(Task, Option<Box<Footprint>>),
    Ended(usize, DocumentResult, Created),
    /// The operation has failed before its first change.
    FailedAtStart(usize, Error),
}

impl Task {
    /// Runs the operation until it has something to tell. It then stands still until the runner has dealt with that.
    async fn advance(mut self, work: &dyn Work) -> Signal {
        enum Polled {
            Event(Box<Event>),
            Waits,
            Ended,
        }

        let polled = poll_fn(|context| match self.operation.poll_next_unpin(context) {
            Poll::Ready(Some(event)) => Poll::Ready(Polled::Event(Box::new(event))),
            Poll::Ready(None) => Poll::Ready(Polled::Ended),
            Poll::Pending if self.is_idle && self.operation.has_waited() => {
                Poll::Ready(Polled::Waits)
            }
            Poll::Pending => Poll::Pending,
        });
        match polled.await {
            Polled::Event(event) => Signal::Event(self, event),
            Polled::Waits => {
                self.is_idle = false;
                let footprint = work.replan(self.index).await;
                Signal::Waits(self, footprint.map(Box::new))
            }
            Polled::Ended => {
                let created = self.operation.created();
                let has_begun = self.operation.has_executed() || !created.is_empty();
                match self.operation.finish().await {
                    Err(error) if !has_begun => Signal::FailedAtStart(self.index, error),
                    result => Signal::Ended(self.index, result, created),
                }
            }
        }
    }
}

/// The operations that are running, and the results of those that have ended.
struct Documents<'a> {
    work: &'a dyn Work,
    observer: &'a mut dyn RunObserver,
    clock: Clock,
    schedule: Schedule,
    state: RunState,
    tasks: FuturesUnordered<BoxFuture<'a, Signal>>,
    results: Vec<Option<DocumentResult>>,
    /// The last reason for waiting that was reported for each document.
    reasons: Vec<Option<Reason>>,
    /// When each document was first started.
    starts: Vec<Timestamp>,
}

/// Runs the documents, and returns the result of each. `surveyor` is absent if no document allocates machines.
pub(super) async fn run_documents(
    work: &dyn Work,
    footprints: Vec<Footprint>,
    options: ScheduleOptions,
    mut surveyor: Option<Surveyor>,
    clock: &Clock,
    observer: &mut dyn RunObserver,
) -> Vec<DocumentResult> {
    let labels = footprints.iter().map(|footprint| footprint.name.clone());
    let state = RunState::new(labels.collect(), clock.clone());
    observer.begin(state.clone());

    let mut documents = Documents {
        work,
        observer,
        clock: clock.clone(),
        results: footprints.iter().map(|_| None).collect(),
        reasons: vec![None; footprints.len()],
        starts: vec![clock.now(); footprints.len()],
        schedule: Schedule::new(footprints, options),
        state,
        tasks: FuturesUnordered::new(),
    };
    clock.hold_while_polled(documents.run(&mut surveyor)).await;
    documents.into_results()
}

impl Documents<'_> {
    async fn run(&mut self, surveyor: &mut Option<Surveyor>) {
        let mut capacity = None;
        loop {
            let round = self.schedule.advance(capacity.take().as_ref());
            let delay = survey_delay(&round);
            if !self.follow(round).await {
                continue;
            }
            if self.tasks.is_empty() && delay.is_none() {
                return;
            }

            // A document that starts or ends outdates the survey, which is then dropped.
            let running = self.schedule.running();
            let allocating: Vec<usize> = running
                .filter(|index| !self.schedule.footprint(*index).needs.is_empty())
                .collect();
            let survey = survey_after(delay, self.clock.clone(), surveyor.as_mut(), allocating);
            match self.next_change(survey.boxed()).await {
                Some(Ok(surveyed)) => capacity = Some(surveyed),
                Some(Err(error)) => {
                    self.report_failed_survey(&error).await;
                    capacity = Some(Capacity::default());
                }
                None => {
                    for index in self.schedule.running() {
                        surveyor
                            .iter_mut()
                            .for_each(|surveyor| surveyor.add(self.schedule.footprint(index)));
                    }
                }
            }
        }
    }

    /// Carries out the decisions of a round. Returns `false` if a document has failed to start, which outdates the rest.
    async fn follow(&mut self, round: Round) -> bool {
        let mut have_all_started = true;
        for index in round.started {
            if self.schedule.stopped_by().is_some() {
                self.schedule.withdraw(index);
            } else if let Err(error) = self.start(index).await {
                self.end(index, Err(error), Created::default()).await;
                have_all_started = false;
            }
        }
        if !have_all_started {
            return false;
        }

        for (index, reason) in round.waiting {
            if !self.reasons[index]
                .as_ref()
                .is_some_and(|reported| reported.is_like(&reason))
            {
                let message = reason.to_string();
                self.reasons[index] = Some(reason);
                self.emit(index, EventKind::Step { message }).await;
            }
        }
        true
    }

    async fn start(&mut self, index: usize) -> Result<(), Error> {
        let replacements = self.work.count_replacements(index);
        self.observer.start_document(index, replacements).await?;
        if let Some(culprit) = self.schedule.find_failed_change(index) {
            self.schedule.hold_back(index);
            let labels = self.state.labels();
            return Err(held_back_error(&labels[index], &labels[culprit]));
        }

        self.starts[index] = self.clock.now();
        self.resume(self.new_task(index)?);
        Ok(())
    }

    /// Starts a document again if an outage has failed its first reads. Otherwise, returns the error.
    async fn restart(&mut self, index: usize, error: Error) -> Result<(), Error> {
        let work = self.work;
        let watch = work.watch(index);
        // The run of a single document has not begun before those reads.
        if self.starts.len() == 1
            || !may_repeat_first_reads(&error, self.clock.since(self.starts[index]), watch)
        {
            return Err(error);
        }
        self.report_failed_read(index, &error).await;

        let task = self.new_task(index)?;
        let clock = self.clock.clone();
        self.tasks.push(Box::pin(async move {
            clock.sleep(watch.poll_interval()).await;
            task.advance(work).await
        }));
        Ok(())
    }

    fn new_task(&self, index: usize) -> Result<Task, Error> {
        let operation = self.work.start(index, &self.results)?;
        self.state.set(
            index,
            Phase::Running(Box::new(operation.remainder_handle())),
        );

        let has_followers = self.schedule.pending().next().is_some();
        Ok(Task {
            index,
            operation,
            is_idle: has_followers && self.schedule.footprint(index).is_idle,
        })
    }

    fn resume(&self, task: Task) {
        self.tasks.push(task.advance(self.work).boxed());
    }

    /// Passes on events until a document ends or frees its place, or until `survey` has its result.
    async fn next_change(
        &mut self,
        mut survey: BoxFuture<'_, Result<Capacity, Error>>,
    ) -> Option<Result<Capacity, Error>> {
        loop {
            let signal = tokio::select! {
                biased;
                surveyed = &mut survey => return Some(surveyed),
                Some(signal) = self.tasks.next() => signal,
            };

            match signal {
                Signal::Event(task, event) => {
                    self.report(task.index, *event).await;
                    self.resume(task);
                }
                Signal::Waits(task, footprint) => {
                    let planned = self.schedule.footprint(task.index).clone();
                    self.schedule.record_wait(
                        task.index,
                        footprint.map_or(planned, |footprint| *footprint),
                    );
                    self.resume(task);
                    return None;
                }
                Signal::FailedAtStart(index, error) => {
                    if let Err(error) = self.restart(index, error).await {
                        self.end(index, Err(error), Created::default()).await;
                        return None;
                    }
                }
                Signal::Ended(index, result, created) => {
                    self.end(index, result, created).await;
                    return None;
                }
            }
        }
    }

    async fn end(&mut self, index: usize, mut result: DocumentResult, created: Created) {
        if let Some(file) = self.work.file(index) {
            result = result.map_err(|error| error.in_file(file));
        }
        result = result.map_err(|error| self.name_earlier_failures(index, error));
        let has_succeeded = has_succeeded(&result) || self.work.tolerates(&result);
        let is_old_failure = self.schedule.is_independent_and_unchanged(index)
            && result.as_ref().is_err_and(|error| {
                matches!(error.kind(), ErrorKind::FailedState | ErrorKind::Timeout)
            });
        if is_old_failure
            && result
                .as_ref()
                .is_err_and(|error| error.kind() == ErrorKind::FailedState)
        {
            self.schedule.record_old_failure(index);
        }
        self.schedule
            .record_end(index, has_succeeded || is_old_failure);
        self.state.set(
            index,
            if has_succeeded {
                Phase::Finished(created)
            } else {
                Phase::Failed(created)
            },
        );

        self.observer.end_document(index, &result).await;
        self.results[index] = Some(result);
    }

    fn name_earlier_failures(&self, index: usize, error: Error) -> Error {
        let is_short = problems_from_error(&error).iter().any(is_shortage);
        let failures: Vec<&str> = self.schedule.failures_behind(index, is_short).collect();
        if failures.is_empty() {
            return error;
        }
        let names = failures.join("\", \"");
        error.with_hint(format!(
            "this document depends on \"{names}\", which failed; fix that error first"
        ))
    }

    async fn report_failed_survey(&mut self, error: &Error) {
        let waiting = self.schedule.pending().next();
        if let Some(index) = waiting {
            self.report_failed_read(index, error).await;
        }
    }

    async fn report_failed_read(&mut self, index: usize, error: &Error) {
        let kind = EventKind::LookFailed {
            code: error.code().to_owned(),
            message: error.to_string(),
        };
        self.emit(index, kind).await;
    }

    async fn emit(&mut self, index: usize, kind: EventKind) {
        let event = self.state.new_event(index, kind);
        self.observer.report(index, event).await;
    }

    async fn report(&mut self, index: usize, mut event: Event) {
        event.document = Some(self.state.labels()[index].clone());
        self.observer.report(index, event).await;
    }

    fn into_results(self) -> Vec<DocumentResult> {
        let labels = self.state.labels();
        let culprit = self
            .schedule
            .stopped_by()
            .map_or("", |index| &labels[index]);
        let results = self.results.into_iter().zip(labels);
        let stopped = |label: &str| Err(stopped_error(label, culprit, self.work.verb()));
        results
            .map(|(result, label)| result.unwrap_or_else(|| stopped(label)))
            .collect()
    }
}

/// Returns when the free machines must be read, if a document depends on them.
fn survey_delay(round: &Round) -> Option<Duration> {
    if round.needs_capacity {
        return Some(Duration::ZERO);
    }
    let mut reasons = round.waiting.iter();
    reasons
        .any(|(_, reason)| matches!(reason, Reason::Shortage(_)))
        .then_some(SURVEY_INTERVAL)
}

async fn survey_after(
    delay: Option<Duration>,
    clock: Clock,
    surveyor: Option<&mut Surveyor>,
    running: Vec<usize>,
) -> Result<Capacity, Error> {
    let (Some(delay), Some(surveyor)) = (delay, surveyor) else {
        return std::future::pending().await;
    };
    if !delay.is_zero() {
        clock.sleep(delay).await;
    }
    surveyor.survey(&running).await
}
/// Gives the reads before the first document as much time as a document has.
pub(super) async fn limit_planning<F: Future>(driver: Option<&AnyDriver>, reads: F) -> F::Output {
    let deadline = driver.and_then(|driver| {
        Some(Deadline::after(
            driver.watch_options().chosen_timeout()?,
            driver.clock(),
        ))
    });
    let reads = Box::pin(reads);
    match deadline {
        Some(deadline) => deadline.scope(reads).await,
        None => reads.await,
    }
}
