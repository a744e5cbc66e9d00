//! Maps the repair state machine's incident to the two annotations that store it.
//!
//! The step of a rolling restart is in the service annotation, and everything else is in the repair annotation.

use lifecycle_core::repair::{Attempt, Ending, Incident, Phase, Shutdown, Step, Trigger};

use super::service_annotation::{self as service, JobProgress, JobSpec};
use crate::status::repairs::REPAIR;

/// Returns the stored incident, including the step of a rolling restart.
pub(super) fn merge_incident(
    mut incident: Incident,
    record: Option<JobProgress>,
    installation: Option<i64>,
) -> Incident {
    let Some(record) = record else {
        return incident;
    };

    if let Some(step) = record.job.repair {
        // A stored service annotation can also hold a repair step.
        if record.phase != service::Phase::Done {
            // The step was recorded as tried before it began, which is no evidence that it ran.
            incident.tried.remove(&step);
        }
        let label_restart = incident.label_restart.as_ref();
        let trigger = label_restart.map_or(Trigger::Policy, |_| Trigger::Label);
        let attempt = to_attempt(&record, step.into(), trigger);
        incident.shutdown = (record.phase == service::Phase::Working).then_some(Shutdown {
            step: attempt.step,
            trigger,
            at_ms: record.since_ms,
            boot_id: record.boot_id,
            is_accepted: false,
            is_complete: false,
            has_tried_power_on: false,
        });
        incident.attempt = Some(attempt);
    } else if record.phase != service::Phase::Done && incident.attempt.is_none() {
        incident.attempt = Some(to_attempt(&record, record.job.step(), Trigger::Service));

        incident.installation = incident.installation.or(installation);
    }
    incident
}

fn to_attempt(record: &JobProgress, step: Step, trigger: Trigger) -> Attempt {
    let phase = record.step_phase.clone().unwrap_or(match record.phase {
        service::Phase::Draining => Phase::Draining,
        service::Phase::Working if step == Step::Test => Phase::StartingTests,
        service::Phase::Working => Phase::PoweringOff,
        service::Phase::Done => Phase::Finishing(Ending::Recovered),
    });
    Attempt {
        phase,
        claimed_ms: record.claimed_ms.unwrap_or(record.since_ms),
        renewed_ms: record.renewed_ms,
        is_reclaimed: record.is_reclaimed,
        boot_id: record.boot_id.clone(),
        ..Attempt::new(step, trigger, &record.holder, record.since_ms)
    }
}

/// Returns the service annotation for a step of this job.
pub(crate) fn to_job_progress(job: &JobSpec, attempt: &Attempt) -> JobProgress {
    JobProgress {
        job: job.clone(),
        phase: match attempt.phase {
            Phase::Claimed
            | Phase::Draining
            | Phase::Finishing(Ending::Failed(_) | Ending::Cancelled(_)) => {
                service::Phase::Draining
            }
            _ => service::Phase::Working,
        },
        since_ms: attempt.phase_ms,
        holder: attempt.holder.clone(),
        renewed_ms: attempt.renewed_ms,
        boot_id: attempt.boot_id.clone(),
        step_phase: Some(attempt.phase.clone()),
        claimed_ms: Some(attempt.claimed_ms),
        is_reclaimed: attempt.is_reclaimed,
    }
}

/// Returns the repair annotation. An empty incident has an empty value, which removes the annotation.
pub(crate) fn to_repair_annotation(incident: &Incident) -> (&'static str, String) {
    let mut incident = incident.clone();
    // The repair annotation has no trigger `service`.
    if let Some(shutdown) = incident
        .shutdown
        .as_mut()
        .filter(|shutdown| shutdown.trigger == Trigger::Service)
    {
        shutdown.trigger = Trigger::User;
    }
    if incident.service_attempt().is_some() {
        incident.attempt = None;
        if !incident.is_open() && incident.shutdown.is_none() {
            incident.installation = None;
        }
    }

    if incident == Incident::default() {
        return (REPAIR, String::new());
    }
    (REPAIR, serde_json::to_string(&incident).unwrap_or_default())
}
