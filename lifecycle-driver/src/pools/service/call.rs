//! One call that services servers, and what its turns have in common.

use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::sync::{Mutex, PoisonError};

use sdk_transport::Error;

use super::annotation::Job;
use super::options::ServiceOptions;
use crate::pools::desired::PoolsGoal;
use crate::pools::driver::PoolDriver;
use crate::pools::snapshot::Seen;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::without_timeout;
use crate::reconcile::poll::poll_until;

/// One call, and the servers that it has out of service.
pub(super) struct Service<'a> {
    pub(super) driver: &'a PoolDriver,
    pub(super) goal: &'a PoolsGoal,
    pub(super) options: &'a ServiceOptions,
    pub(super) job: Job,
    /// Nothing can leave a server that does not answer.
    pub(super) is_silent: bool,
    pub(super) report: &'a Reporter,
    /// Who does it, as others read it.
    pub(super) program: String,
    /// The host names of servers that this call or an earlier one of its kind has taken out of service.
    pub(super) out: Mutex<BTreeSet<String>>,
}

impl Service<'_> {
    /// Waits for something that concerns these servers. The time of the whole call ends that, too.
    pub(super) async fn until<T: Send, F>(&self, look: impl FnMut() -> F + Send) -> Result<T, Error>
    where
        F: Future<Output = Result<ControlFlow<T, String>, Error>> + Send,
    {
        let options = without_timeout(&self.driver.watch);
        poll_until(&self.driver.clock, &options, self.report, look).await
    }

    /// All servers as they are now. Those that do not answer for a while are waited for.
    pub(super) async fn look(&self) -> Result<Seen, Error> {
        let look = async || {
            let seen = self.driver.look_with_workers(self.goal).await?;
            Ok(ControlFlow::Break(seen))
        };
        self.until(look).await
    }

    pub(super) fn note_out(&self, hostname: &str, is_out: bool) {
        let mut out = self.out.lock().unwrap_or_else(PoisonError::into_inner);
        if is_out {
            out.insert(hostname.to_owned());
        } else {
            out.remove(hostname);
        }
    }
}
