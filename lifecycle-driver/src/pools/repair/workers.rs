//! Workers of a cluster that others keep: no document of pools describes them, and their cluster replaces them itself.

use std::convert::Infallible;

use sdk_transport::{Clock, Error, ErrorKind};

use super::options::RepairOptions;
use super::state::Repairs;
use crate::WatchOptions;
use crate::pools::desired::PoolsGoal;
use crate::pools::driver::PoolDriver;
use crate::pools::poll::Poll;
use crate::pools::state::BetweenPolls;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::{is_transient, without_timeout};
use crate::reconcile::{Next, Reconciler, Requeue, reconcile};

struct Mending<'a> {
    driver: &'a PoolDriver,
    goal: &'a PoolsGoal,
    kept: BetweenPolls,
    is_endless: bool,
}

impl PoolDriver {
    pub(super) async fn repair_workers(
        &self,
        goal: &PoolsGoal,
        repairs: Repairs,
        options: &RepairOptions,
        report: &Reporter,
    ) -> Result<Repairs, Error> {
        let mut mending = Mending {
            driver: self,
            goal,
            kept: BetweenPolls::repairing(repairs),
            is_endless: options.watch,
        };
        let watch = match options.watch {
            true => without_timeout(&self.watch),
            false => self.watch.clone(),
        };
        Box::pin(reconcile(&mut mending, &self.clock, &watch, report)).await?;
        Ok(mending.kept.repairs)
    }
}

impl Reconciler for Mending<'_> {
    type Observation = bool;
    type Step = Infallible;

    async fn observe(&mut self, report: &Reporter) -> Result<bool, Error> {
        let seen = Box::pin(self.driver.look_with_workers(self.goal)).await?;
        let mut poll = Poll::new(self.driver, self.goal, &seen, &mut self.kept, report);
        Box::pin(poll.tend_silent()).await?;
        Ok(self.kept.repairs.is_done())
    }

    fn plan(&mut self, is_done: bool) -> Result<Next<Infallible>, Error> {
        Ok(match is_done && !self.is_endless {
            true => Next::Done,
            false => Next::Wait,
        })
    }

    async fn execute(&mut self, step: Infallible, _: &Reporter) -> Result<Requeue, Error> {
        match step {}
    }

    /// Whoever looks after servers at night goes on after every failure.
    fn is_transient(&self, error: &Error) -> bool {
        self.is_endless || is_transient(error)
    }

    async fn sleep(&mut self, clock: &Clock, options: &WatchOptions, _: &Reporter) {
        self.kept
            .repairs
            .rest(clock.sleep(options.poll_interval()))
            .await;
    }

    fn timeout_error(&self) -> Error {
        let message = format!("not all servers of {} answer yet", self.goal.spec.id);
        Error::new(ErrorKind::Timeout, message).with_hint("the same call goes on")
    }
}
