//! A single repair step, run as a service job with shorter timeouts.

use std::sync::Mutex;

use lifecycle_core::Millis;
use lifecycle_core::spec::RepairStep;
use maas_client::{Machine, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use super::ServiceRun;
use super::annotation::{JobSpec, Note, SERVICE};
use super::job::ServiceJob;
use super::options::ServiceOptions;
use crate::pools::addresses;
use crate::pools::codes::OTHER_PROGRAM;
use crate::pools::context::Context;
use crate::pools::desired::DesiredState;
use crate::pools::guard::Guard;
use crate::pools::repair::state::Repaired;
use crate::pools::store::lease::{ActiveController, ControllerId, LEASE_MS};
use crate::reconcile::operation::Reporter;

pub(crate) struct ToRepair {
    pub(crate) system_id: String,
    pub(crate) hostname: String,
    pub(crate) step: RepairStep,
    pub(crate) tests: Vec<String>,
    pub(crate) is_silent: bool,
    pub(crate) may_cut_power: bool,
}

/// Returns the step and the tests of a repair whose controller exited or lost its lease.
pub(crate) fn repair_left(machine: &Machine, now_ms: Millis) -> Option<(RepairStep, Vec<String>)> {
    let note = Note::read(&machine.workload_annotations)?;
    let other = ControllerId::parse(&note.by);
    // For a controller in another process, only the lease shows whether it is still running.
    let is_silent = now_ms.saturating_sub(note.renewed_ms) >= LEASE_MS;
    let has_ended = is_silent || other.is_none_or(|other| other.has_ended());
    let step = note.job.repair.filter(|_| has_ended)?;
    Some((step, note.job.tests))
}

/// Runs one repair step. Whatever the outcome, the machine returns to service unless it has failed its tests.
pub(crate) async fn run_repair_step(
    ctx: &Context,
    desired: &DesiredState,
    server: ToRepair,
    report: &Reporter,
) -> Repaired {
    let own = ActiveController::register(report.now_ms());
    let options = ServiceOptions {
        tests: server.tests,
        allow_power_cut: server.may_cut_power,
        ..ServiceOptions::default()
    };
    let job = JobSpec {
        repair: Some(server.step),
        ..JobSpec::of(&options)
    };
    let service = ServiceRun {
        ctx,
        desired,
        options: &options,
        job,
        is_silent: server.is_silent,
        report,
        program: own.id.to_string(),
        out: Mutex::default(),
    };
    run_repair_job(&ServiceJob::new(
        &service,
        server.system_id,
        server.hostname,
    ))
    .await
}

async fn run_repair_job(job: &ServiceJob<'_>) -> Repaired {
    let machine = match job.machine().get().await {
        Ok(machine) => machine,
        Err(error) => return Repaired::Not(error),
    };
    let begun = Note::read(&machine.workload_annotations);
    let begun = begun.filter(|note| note.job == job.service.job);
    match Box::pin(job.run(begun)).await {
        Err(error) if error.code() == OTHER_PROGRAM => Repaired::ByOther,
        Err(error) => {
            // If the cleanup fails, the annotation stays and the next controller resumes the step.
            drop(abandon_job(job).await);
            Repaired::Not(error)
        }
        Ok(()) => match clear_job(job).await {
            Ok(()) => Repaired::IsBack,
            Err(error) => Repaired::Not(error),
        },
    }
}

/// Returns the machine to service after a failed step, unless it has failed its tests.
async fn abandon_job(job: &ServiceJob<'_>) -> Result<(), Error> {
    let machine = job.machine().get().await?;
    if machine.status == NodeStatus::FailedTesting {
        return clear_job(job).await;
    }
    if machine.status == NodeStatus::Deployed {
        addresses::reserve_released(job.ctx, &machine, job.report).await?;
        let started = Guard::new(job.ctx).power_on_if_off(&machine).await;
        // The BMC may be the broken part, so other errors are ignored.
        if let Err(error) = started
            && error.kind() == ErrorKind::Unauthorized
        {
            return Err(error);
        }
    }
    job.cordon(false).await?;
    clear_job(job).await
}

async fn clear_job(job: &ServiceJob<'_>) -> Result<(), Error> {
    job.hold(false).await?;
    job.service.note_out(&job.hostname, false);
    let marks = vec![(SERVICE, String::new())];
    job.ctx.annotate(&job.system_id, marks).await
}
