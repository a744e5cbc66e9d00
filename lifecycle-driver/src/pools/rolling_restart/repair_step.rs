//! A single repair step, run as a service job with shorter timeouts.

use std::sync::Mutex;

use lifecycle_core::Millis;
use lifecycle_core::spec::RepairStep;
use maas_client::{Machine, NodeStatus};
use sdk_transport::{Error, ErrorKind};

use super::annotation::{JobProgress, JobSpec};
use super::job::ServiceJob;
use super::options::ServiceOptions;
use super::{ServiceRun, clear_job_annotation};
use crate::pools::addresses;
use crate::pools::context::Context;
use crate::pools::desired_state::DesiredState;
use crate::pools::error_codes::OTHER_PROGRAM;
use crate::pools::guarded_requests::Guard;
use crate::pools::repair::state::StepOutcome;
use crate::pools::store::lease::{ActiveController, ControllerId, LEASE_MS};
use crate::reconcile::Reporter;

pub(crate) struct RepairTarget {
    pub(crate) system_id: String,
    pub(crate) hostname: String,
    pub(crate) step: RepairStep,
    pub(crate) tests: Vec<String>,
    pub(crate) is_unreachable: bool,
    pub(crate) may_cut_power: bool,
}

/// Returns the step and the tests of a repair whose controller exited or lost its lease.
pub(crate) fn find_interrupted_repair(
    machine: &Machine,
    now_ms: Millis,
) -> Option<(RepairStep, Vec<String>)> {
    let record = JobProgress::parse(&machine.workload_annotations)?;
    let other = ControllerId::parse(&record.holder);
    // For a controller in another process, only the lease shows whether it is still running.
    let is_expired = now_ms.saturating_sub(record.renewed_ms) >= LEASE_MS;
    let has_ended = is_expired || other.is_none_or(|other| other.has_ended());
    let step = record.job.repair.filter(|_| has_ended)?;
    Some((step, record.job.tests))
}

/// Runs one repair step. Whatever the outcome, the machine returns to service unless it has failed its tests.
pub(crate) async fn run_repair_step(
    ctx: &Context,
    desired: &DesiredState,
    target: RepairTarget,
    report: &Reporter,
) -> StepOutcome {
    let own = ActiveController::register(report.now_ms());
    let options = ServiceOptions {
        tests: target.tests,
        allow_power_cut: target.may_cut_power,
        ..ServiceOptions::default()
    };
    let job = JobSpec {
        repair: Some(target.step),
        ..JobSpec::from_options(&options)
    };
    let service = ServiceRun {
        ctx,
        desired,
        options: &options,
        job,
        is_unreachable: target.is_unreachable,
        report,
        holder: own.id.to_string(),
        out_of_service: Mutex::default(),
    };
    let job = ServiceJob::new(&service, target.system_id, target.hostname);
    run_repair_job(&job).await
}

async fn run_repair_job(job: &ServiceJob<'_>) -> StepOutcome {
    let machine = match job.maas_handle().get().await {
        Ok(machine) => machine,
        Err(error) => return StepOutcome::Failed(error),
    };
    let previous = JobProgress::parse(&machine.workload_annotations);
    let previous = previous.filter(|record| record.job == job.service.job);
    match Box::pin(job.run(previous)).await {
        Err(error) if error.code() == OTHER_PROGRAM => StepOutcome::ClaimedByOther,
        Err(error) => {
            // If the cleanup fails, the annotation stays and the next controller resumes the step.
            drop(clean_up_failed_job(job).await);
            StepOutcome::Failed(error)
        }
        Ok(()) => match clear_hold_and_annotation(job).await {
            Ok(()) => StepOutcome::Recovered,
            Err(error) => StepOutcome::Failed(error),
        },
    }
}

/// Returns the machine to service after a failed step, unless it has failed its tests.
async fn clean_up_failed_job(job: &ServiceJob<'_>) -> Result<(), Error> {
    let machine = job.maas_handle().get().await?;
    if machine.status == NodeStatus::FailedTesting {
        return clear_hold_and_annotation(job).await;
    }
    if machine.status == NodeStatus::Deployed {
        addresses::reserve_released_ips(job.ctx, &machine, job.report).await?;
        let started = Guard::new(job.ctx).power_on_if_off(&machine).await;
        // The BMC may be the broken part, so other errors are ignored.
        if let Err(error) = started
            && error.kind() == ErrorKind::Unauthorized
        {
            return Err(error);
        }
    }
    job.set_cordoned(false).await?;
    clear_hold_and_annotation(job).await
}

async fn clear_hold_and_annotation(job: &ServiceJob<'_>) -> Result<(), Error> {
    job.set_remediation_hold(false).await?;
    job.service.set_out_of_service(&job.hostname, false);
    clear_job_annotation(job.ctx, &job.system_id).await
}
