//! Pools that are kept as described until the program stops.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::time::Duration;

use lifecycle_core::spec::MachinePool;
use sdk_transport::{Clock, Error};

use super::desired::PoolsGoal;
use super::driver::PoolDriver;
use super::file::PoolsFile;
use super::left_alone::left_alone;
use super::losses::without_repairs;
use super::observe::{FULL_POLL, changed_since};
use super::reconciler::Polled;
use super::repair::Repairs;
use super::snapshot::Seen;
use super::state::BetweenPolls;
use super::store::lease::not_mentioned;
use super::user_data;
use crate::plan::render::format_count;
use crate::problem::problems_to_error;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::without_timeout;
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};
use crate::{Operation, Problem, WatchOptions};

/// At rest MAAS is asked once in this time whether anything has changed.
const REST: Duration = Duration::from_secs(30);
/// After so many of them servers are looked at that are to be repaired or scaled: MAAS has no events of a silent one, nor of notes on it or labels on nodes.
const WITHOUT_EVENTS: u32 = 2;
/// The longest pause after failures.
const LONGEST_PAUSE: Duration = Duration::from_secs(300);

/// Pools to be kept as described: a document, or a file that is read again when it has changed.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum PoolsSource {
    /// This document.
    Document(Box<PoolsFile>),
    /// What the file says by now.
    File(PathBuf),
}

impl From<PoolsFile> for PoolsSource {
    fn from(file: PoolsFile) -> Self {
        Self::Document(Box::new(file))
    }
}

impl From<PathBuf> for PoolsSource {
    fn from(path: PathBuf) -> Self {
        Self::File(path)
    }
}

/// A document with the texts of the files that it names.
type Read = (PoolsFile, BTreeMap<String, String>);

impl PoolsSource {
    fn read(&self) -> Result<Read, Error> {
        let file = match self {
            Self::Document(file) => (**file).clone(),
            Self::File(path) => PoolsFile::read(path)?,
        };
        file.check()?;
        let texts = file.user_data()?;
        Ok((file, texts))
    }
}

impl PoolDriver {
    /// Keeps pools as they are described until the operation is stopped: it replaces what fails, goes on after failures of MAAS, and takes over a file that
    /// has changed. At rest it makes one cheap call in 30 seconds.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) if the document is wrong at the beginning. Whatever goes wrong later is told as an event.
    pub fn keep(&self, source: impl Into<PoolsSource>) -> Operation<()> {
        let (driver, source) = (self.clone(), source.into());
        Operation::start(self.clock.clone(), |report| async move {
            driver.go_on(&source, Repairs::on(), &report).await
        })
    }

    /// The same, with these repairs, which may be all that it does.
    pub(super) async fn go_on(
        &self,
        source: &PoolsSource,
        repairs: Repairs,
        report: &Reporter,
    ) -> Result<(), Error> {
        let mut keeping = Keeping {
            driver: self,
            source,
            read: source.read()?,
            kept: BetweenPolls::endless(repairs),
            reported: BTreeSet::new(),
            goal: None,
            failures: 0,
            last: None,
        };
        let options = without_timeout(&self.watch);
        Box::pin(reconcile(&mut keeping, &self.clock, &options, report)).await
    }
}

/// Pools that are kept as described. It never ends by itself: what goes wrong is reported and tried again.
struct Keeping<'a> {
    driver: &'a PoolDriver,
    source: &'a PoolsSource,
    read: Read,
    kept: BetweenPolls,
    /// What was reported: everything is said once, until all is well again.
    reported: BTreeSet<String>,
    goal: Option<PoolsGoal>,
    failures: u32,
    last: Option<Box<Polled>>,
}

impl Keeping<'_> {
    /// One poll, after what has to be checked once for each document.
    async fn poll(&mut self, report: &Reporter) -> Result<Polled, Error> {
        if self.kept.newest.is_none() {
            changed_since(&self.driver.maas, &mut self.kept.newest).await?;
        }
        loop {
            let goal = match self.goal.take() {
                Some(goal) => goal,
                None => self.checked_goal().await?,
            };
            let polled = Box::pin(self.driver.poll(&goal, &mut self.kept, report)).await?;
            if !polled.is_scaled_anew(&goal) {
                self.goal = Some(goal);
                return Ok(polled);
            }
        }
    }

    /// What the document wants now, if nothing stands in the way.
    async fn checked_goal(&mut self) -> Result<PoolsGoal, Error> {
        let driver = self.driver;
        let file = &driver.as_in_region(&self.read.0).await?.into_owned();
        user_data::check_size(file)?;
        let mut seen = driver.begin(file).await?;
        let mut problems = driver.missing_images(file).await?;
        problems.extend(not_mentioned(file, &seen));
        problems.extend(driver.begin_workers(file, &mut seen).await?);
        problems.extend(seen.owner_blocker().filter(|_| !self.kept.has_had_members));
        problems.extend(driver.unusable_user_data(file).await?);
        if !problems.is_empty() {
            return Err(problems_to_error(&problems));
        }
        let goal = PoolsGoal::described(file)?;
        if !self.kept.repairs.is_alone {
            self.check_losses(file, &seen, goal.fingerprint.clone())
                .await?;
        }
        Ok(goal)
    }

    /// Rejects a new document as a whole if its plan exceeds `max_lost`. Scaling, and a document that cannot be planned yet, are limited by
    /// [`Losses`](super::losses::Losses) alone.
    async fn check_losses(
        &mut self,
        file: &PoolsFile,
        seen: &Seen,
        fingerprint: String,
    ) -> Result<(), Error> {
        let (limits, of_document) = (&self.driver.limits, file.document.max_lost);
        let is_checked = self.kept.within_limit.as_ref() == Some(&fingerprint);
        if is_checked || limits.loss_limit(of_document).is_none() {
            return Ok(());
        }
        let preview = self.driver.preview(file).await?;
        if let Some(needed) = &preview.agreement {
            limits.check_saved_plan(needed)?;
            limits.check_limit(&without_repairs(needed, seen), preview.in_use, of_document)?;
        }
        self.kept.within_limit = Some(fingerprint);
        Ok(())
    }

    /// Rests until something has changed, in MAAS or in the document, or it is time for a full poll.
    async fn wait_for_change(&mut self, polled: &Polled) {
        let is_noted = |pool: &MachinePool| pool.repair.is_some() || pool.bounds().is_some();
        let pauses = match self.read.0.document.pools.iter().any(is_noted) {
            true => WITHOUT_EVENTS,
            false => FULL_POLL,
        };
        let nodes = polled.look.nodes.iter();
        let ours: BTreeSet<&str> = nodes.map(|node| &*node.uid).collect();
        for _ in 0..pauses {
            self.kept.repairs.rest(self.driver.clock.sleep(REST)).await;
            let concerns = |node: &String| !polled.is_done || ours.contains(&**node);
            match changed_since(&self.driver.maas, &mut self.kept.newest).await {
                Ok(nodes) if !nodes.iter().any(concerns) => {}
                // The next poll tells why it failed.
                _ => return,
            }
            if self.source.read().map_or(true, |now| now != self.read) {
                return;
            }
        }
    }

    /// Takes over a document that has changed.
    fn read_again(&mut self, report: &Reporter) {
        match self.source.read() {
            Ok(now) if now != self.read => {
                report.step(format!("{} is described anew", now.0.document.name));
                // What is kept belongs to the pools that had this name.
                if now.0.document.name != self.read.0.document.name {
                    self.kept = BetweenPolls::endless(self.kept.repairs.anew());
                }
                self.kept.begin_anew();
                (self.read, self.goal, self.failures) = (now, None, 0);
                self.reported.clear();
            }
            Ok(_) => {}
            Err(error) => self.warn_once(&error, "nothing is changed by it", report),
        }
    }

    fn has_failed(&mut self, error: &Error, report: &Reporter) {
        self.warn_once(error, "it is tried again", report);
        // The files that the document names may be mended by then.
        self.goal = None;
        self.last = None;
        self.failures = (self.failures + 1).min(9);
    }

    /// Reports an error that is new, with what follows from it.
    fn warn_once(&mut self, error: &Error, then: &str, report: &Reporter) {
        if self.reported.insert(error.to_string()) {
            let mut problem = Problem::from_error(error);
            problem.message = format!("{}; {then}", problem.message);
            report.warn(problem);
        }
    }

    /// Says what is waited for, or that all is well.
    async fn tell_rest(&mut self, polled: &Polled, report: &Reporter) {
        if !polled.is_done {
            for why in self.kept.reasons(&polled.decision) {
                if self.reported.insert(why.clone()) {
                    report.step(format!("waiting: {why}"));
                }
            }
        } else if self.reported.insert("done".to_owned()) {
            let machines = format_count(polled.look.nodes.len(), "machine");
            report.step(format!("all is as described: {machines}"));
            for problem in left_alone(&polled.decision) {
                self.kept.warn(problem, report);
            }
            if let Some(goal) = &self.goal
                && let Err(error) = self.driver.part(goal).await
            {
                self.warn_once(&error, "it is tried again", report);
                self.reported.remove("done");
            }
        }
    }
}

impl Reconciler for Keeping<'_> {
    type Observation = Option<Box<Polled>>;
    type Step = Box<Polled>;

    async fn observe(&mut self, report: &Reporter) -> Result<Self::Observation, Error> {
        self.read_again(report);
        match Box::pin(self.poll(report)).await {
            Ok(polled) => Ok(Some(Box::new(polled))),
            Err(error) => {
                self.has_failed(&error, report);
                Ok(None)
            }
        }
    }

    fn plan(&mut self, polled: Self::Observation) -> Result<Next<Self::Step>, Error> {
        Ok(polled.map_or(Next::Wait, Next::Execute))
    }

    async fn execute(
        &mut self,
        mut polled: Self::Step,
        report: &Reporter,
    ) -> Result<Requeue, Error> {
        if let Some(goal) = &self.goal {
            let kept = &mut self.kept;
            let carrying_on = self.driver.carry_on(&mut polled, goal, kept, report);
            if let Err(error) = Box::pin(carrying_on).await {
                self.has_failed(&error, report);
                return Ok(Requeue::AfterInterval);
            }
        }
        if let Some(refusal) = self.kept.take_refusal() {
            self.kept.warn(Problem::from_error(&refusal), report);
        }
        if self.failures > 0 {
            report.step("the cause is gone, and it goes on");
            self.failures = 0;
            self.reported.clear();
        }
        if polled.is_moving && !polled.is_done {
            self.reported.clear();
        } else {
            self.tell_rest(&polled, report).await;
        }
        self.last = Some(polled);
        Ok(Requeue::AfterInterval)
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, report: &Reporter) {
        let Some(polled) = self.last.take() else {
            let pause = options.poll_interval() * 2_u32.pow(self.failures.saturating_sub(1));
            return clock.sleep(pause.min(LONGEST_PAUSE)).await;
        };
        let kept = &mut self.kept;
        if polled.is_moving && !polled.is_done {
            let resting = self.driver.pause_between(polled.is_quiet(), kept, report);
            Box::pin(resting).await;
        } else {
            Box::pin(self.wait_for_change(&polled)).await;
        }
    }
}
