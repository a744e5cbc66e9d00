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

/// The state that the jobs of one call share.
struct ServiceRun<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    options: &'a ServiceOptions,
    job: JobSpec,
    /// Whether the machine is unreachable, and therefore cannot be drained.
    is_silent: bool,
    report: &'a Reporter,
    /// The controller ID that this run writes into annotations.
    program: String,
    /// Hostnames of the machines that this call, or an earlier identical call, has taken out of service.
    out: Mutex<BTreeSet<String>>,
}

impl ServiceRun<'_> {
    /// Polls until `poll` breaks. Only the timeout of the whole call limits the wait.
    async fn until<T: Send, F>(&self, look: impl FnMut() -> F + Send) -> Result<T, Error>
    where
        F: Future<Output = Result<ControlFlow<T, String>, Error>> + Send,
    {
        let options = without_timeout(&self.ctx.watch);
        poll_until(&self.ctx.clock, &options, self.report, look).await
    }

    /// Reads a snapshot, retrying after transient errors.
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

    /// Whether the job cuts the power without attempting a graceful shutdown.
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

/// Maximum time for a machine to power off, and again to become ready, in a rolling restart.
const START_S: u32 = 3600;
/// Maximum time for a possibly hung system to power off during a repair.
const OFF_WITHIN_S: u32 = 600;
/// Maximum time for a repaired machine to become ready. Firmware alone takes ten minutes on machines with much memory.
const BACK_WITHIN_S: u32 = 1800;
