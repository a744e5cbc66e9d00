//! Rolling restarts and rolling hardware tests.
//!
//! An annotation on each machine records its progress, so repeating an interrupted call resumes it.

pub(super) mod annotation;
pub(super) mod job;
pub(super) mod options;
pub(super) mod preflight;
mod scheduler;
pub(super) mod targets;

use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::sync::{Mutex, MutexGuard, PoisonError};

use sdk_transport::{Error, Suggestion::Retry};

use self::annotation::{JobSpec, SERVICE};
use self::options::ServiceOptions;
use super::context::Context;
use super::desired_state::DesiredState;
use super::observe::read_snapshot_with_nodes;
use super::snapshot::Snapshot;
use crate::reconcile::{Reporter, poll_until, without_timeout};

struct ServiceRun<'a> {
    ctx: &'a Context,
    desired: &'a DesiredState,
    options: &'a ServiceOptions,
    job: JobSpec,
    report: &'a Reporter,
    /// The controller ID that this run writes into annotations.
    holder: String,
    /// Hostnames of the machines that this call, or an earlier identical call, has taken out of service.
    out_of_service: Mutex<BTreeSet<String>>,
}

impl ServiceRun<'_> {
    /// Polls until `poll` breaks. Only the timeout of the whole call limits the wait.
    async fn poll_until<T: Send, F>(&self, poll: impl FnMut() -> F + Send) -> Result<T, Error>
    where
        F: Future<Output = Result<ControlFlow<T, String>, Error>> + Send,
    {
        let options = without_timeout(&self.ctx.watch);
        poll_until(&self.ctx.clock, &options, self.report, poll).await
    }

    /// Reads a snapshot, retrying after transient errors.
    async fn read_snapshot(&self) -> Result<Snapshot, Error> {
        let poll = async || {
            let snapshot = read_snapshot_with_nodes(self.ctx, self.desired).await?;
            Ok(ControlFlow::Break(snapshot))
        };
        self.poll_until(poll).await
    }

    fn out_of_service_hostnames(&self) -> MutexGuard<'_, BTreeSet<String>> {
        let lock = self.out_of_service.lock();
        lock.unwrap_or_else(PoisonError::into_inner)
    }

    fn set_out_of_service(&self, hostname: &str, is_out: bool) {
        match is_out {
            true => self.out_of_service_hostnames().insert(hostname.to_owned()),
            false => self.out_of_service_hostnames().remove(hostname),
        };
    }
}

pub(super) fn resume_hint(desired: &DesiredState) -> String {
    let name = &desired.spec.id;
    format!("machines of \"{name}\" may still be out of service: repeat {Retry} to resume")
}

/// Maximum time for a machine to power off, and again to become ready, in a rolling restart.
const RESTART_TIMEOUT_S: u32 = 3600;

async fn clear_job_annotation(ctx: &Context, system_id: &str) -> Result<(), Error> {
    let annotations = vec![(SERVICE, String::new())];
    ctx.annotate_machine(system_id, annotations).await
}
