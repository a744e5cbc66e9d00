//! Rolling restarts and rolling hardware tests.
//!
//! An annotation on each machine records its progress, so repeating an interrupted call resumes it.

pub(super) mod annotation;
mod job;
pub(super) mod options;
pub(super) mod preflight;
pub(super) mod repair;
mod scheduler;
pub(super) mod targets;

use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::sync::{Mutex, PoisonError};

use lifecycle_core::spec::RepairStep;
use sdk_transport::Error;

use self::annotation::JobSpec;
use self::options::ServiceOptions;
use super::context::Context;
use super::desired::DesiredState;
use super::observe::read_snapshot_with_nodes;
use super::snapshot::Snapshot;
use crate::reconcile::operation::Reporter;
use crate::reconcile::options::without_timeout;
use crate::reconcile::poll::poll_until;

/// One call, and the servers that it has out of service.
struct ServiceRun<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    options: &'a ServiceOptions,
    job: JobSpec,
    /// Nothing can leave a server that does not answer.
    is_silent: bool,
    report: &'a Reporter,
    /// Who does it, as others read it.
    program: String,
    /// The host names of servers that this call or an earlier one of its kind has taken out of service.
    out: Mutex<BTreeSet<String>>,
}

impl ServiceRun<'_> {
    /// Waits for something that concerns these servers. The time of the whole call ends that, too.
    async fn until<T: Send, F>(&self, look: impl FnMut() -> F + Send) -> Result<T, Error>
    where
        F: Future<Output = Result<ControlFlow<T, String>, Error>> + Send,
    {
        let options = without_timeout(&self.ctx.watch);
        poll_until(&self.ctx.clock, &options, self.report, look).await
    }

    /// All servers as they are now. Those that do not answer for a while are waited for.
    async fn read_snapshot(&self) -> Result<Snapshot, Error> {
        let look = async || {
            let snapshot = read_snapshot_with_nodes(self.ctx, self.desired).await?;
            Ok(ControlFlow::Break(snapshot))
        };
        self.until(look).await
    }

    fn note_out(&self, hostname: &str, is_out: bool) {
        let mut out = self.out.lock().unwrap_or_else(PoisonError::into_inner);
        if is_out {
            out.insert(hostname.to_owned());
        } else {
            out.remove(hostname);
        }
    }

    /// Whether nobody asks the system first.
    fn cuts_power(&self) -> bool {
        self.is_silent && self.job.repair > Some(RepairStep::Restart)
    }

    fn off_within_s(&self) -> u32 {
        self.job.repair.map_or(START_S, |_| OFF_WITHIN_S)
    }

    fn back_within_s(&self) -> u32 {
        self.job.repair.map_or(START_S, |_| BACK_WITHIN_S)
    }
}

/// Tells the user how to continue after an interrupted service or repair operation.
pub(super) fn resume_hint(desired: &DesiredState) -> String {
    let name = &desired.spec.id;
    format!("a server of {name} may be out of service: the same call goes on")
}

/// A server that does not come back within this time after a restart has failed.
const START_S: u32 = 3600;
/// So long a system that may hang gets to shut down.
const OFF_WITHIN_S: u32 = 600;
/// So long a server that was silent gets to start and to be ready: firmware takes ten minutes where there is much memory.
const BACK_WITHIN_S: u32 = 1800;
