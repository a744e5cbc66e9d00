//! What carries a cluster or pools of machines out, as the loop of `follow` sees it.

use std::future::Future;

use sdk_transport::{Clock, Error, ErrorKind};

use super::watch_options::is_transient;
use crate::WatchOptions;
use crate::operation::Reporter;

/// When it is looked at again after something was sent.
pub(crate) enum Requeue {
    /// At once: more may follow.
    Now,
    /// After a pause.
    AfterInterval,
}

/// What comes next.
pub(crate) enum Next<S> {
    /// This has to be sent.
    Execute(S),
    /// The servers go on by themselves.
    Wait,
    /// All is as wanted.
    Done,
}

/// One operation on one cluster. Each step follows from what is there: what this value keeps between two polls may be lost, so that any program can go on
/// where another one ended, and several may work at the same time.
pub(crate) trait Reconciler: Send {
    /// What one poll shows.
    type Observation: Send;
    /// What can be sent.
    type Step: Send;

    /// Looks at what is there, and reports what is new.
    fn observe(
        &mut self,
        report: &Reporter,
    ) -> impl Future<Output = Result<Self::Observation, Error>> + Send;

    /// What follows from that.
    ///
    /// # Errors
    /// Why it will never be as wanted.
    fn plan(&mut self, seen: Self::Observation) -> Result<Next<Self::Step>, Error>;

    /// Sends it. Each step can be repeated.
    fn execute(
        &mut self,
        step: Self::Step,
        report: &Reporter,
    ) -> impl Future<Output = Result<Requeue, Error>> + Send;

    /// Whether looking again may help after this error.
    fn is_transient(&self, error: &Error) -> bool {
        is_transient(error)
    }

    /// Pauses between two polls.
    fn sleep(
        &mut self,
        clock: &Clock,
        options: &WatchOptions,
        _: &Reporter,
    ) -> impl Future<Output = ()> + Send {
        clock.sleep(options.poll_interval())
    }

    /// Percent, what is done and how much there is; nothing for what has no end. A hundred percent are reported at the end alone.
    fn progress(&self) -> Option<(u8, u32, u32)> {
        None
    }

    /// Says what is waited for, once for each step.
    fn report_waiting(&mut self, _: &Reporter) {}

    /// The error of an operation that takes too long: what it waits for. What has no end never does.
    fn timeout_error(&self) -> Error {
        Error::new(ErrorKind::Timeout, "it takes too long")
    }
}
