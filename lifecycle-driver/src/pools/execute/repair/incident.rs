//! Stores the incident of a repair decision.

use lifecycle_core::Millis;
use lifecycle_core::repair::{Attempt, Ending, Incident, Phase, Step};
use sdk_transport::{Error, ErrorKind};

use crate::pools::execute::tick::Tick;
use crate::pools::plan::repairs::MachinePlan;
use crate::pools::store::incident::{to_job_progress, to_repair_annotation};
use crate::pools::store::member::Member;
use crate::pools::store::service_annotation::JobSpec;
use crate::pools::store::transitions;
use crate::pools::store::{read_member, reload_if_owned};
use crate::problem::{ignore_error_kinds, none_if_not_found};

/// The reason for a replacement must fit into the text that MAAS stores.
const MAX_REASON_CHARS: usize = 200;

/// Stores an incident unless the machine's annotations have changed since the snapshot. Returns whether it did.
///
/// The annotations that have the machine replaced are set and removed in the same request. `job` is that of a
/// rolling restart.
pub(crate) async fn store_incident(
    tick: Tick<'_>,
    machine: &Member,
    plan: &MachinePlan,
    job: Option<&JobSpec>,
) -> Result<bool, Error> {
    let incident = &plan.decision.incident;
    let reason: String = plan.reason().chars().take(MAX_REASON_CHARS).collect();
    let ctx = tick.ctx;
    let is_managed = tick.desired.manager.is_some();
    // The workers of a cluster have no owner annotation, so their ownership is not checked.
    let current = if is_managed {
        none_if_not_found(read_member(ctx, &machine.system_id).await)?
    } else {
        reload_if_owned(ctx, &tick.snapshot.name, machine).await?
    };

    if current.is_none_or(|current| current.locked || !current.has_same_incident(machine)) {
        return Ok(false);
    }

    let timestamped = timestamp_new_repair_claim(incident, machine, ctx.now_ms());
    let mut updates = vec![to_repair_annotation(&timestamped)];
    let has_recovered = matches!(plan.decision.ended, Some((_, _, Ending::Recovered)));
    let has_earlier_repair_step = machine
        .job
        .as_ref()
        .is_some_and(|record| record.job.repair.is_some());
    match (
        job,
        timestamped.service_attempt(),
        plan.input.incident.service_attempt(),
    ) {
        (Some(job), Some(attempt), _) => {
            updates.push(to_job_progress(job, attempt).to_annotation());
        }
        (Some(job), None, Some(ended)) if has_recovered => {
            let done = to_job_progress(job, ended).into_done(ctx.now_ms());
            updates.push(done.to_annotation());
        }
        (_, None, Some(_)) => updates.extend(transitions::end_job()),
        _ if has_earlier_repair_step => updates.extend(transitions::end_job()),
        _ => {}
    }

    let is_replaced = |incident: &Incident| incident.leaving_step() == Some(Step::Replace);
    let was_replaced = is_replaced(&machine.repair);
    match (was_replaced, is_replaced(incident)) {
        (false, true) if is_managed => {
            updates.extend(transitions::replace_cluster_worker(reason, &plan.pool));
        }
        (false, true) => updates.extend(transitions::replace(reason, ctx.now_ms())),
        (true, false) => updates.extend(transitions::cancel_replacement()),
        _ => {}
    }

    // The machine may have been released in the meantime.
    let written = ctx.annotate_machine(&machine.system_id, updates).await;
    Ok(ignore_error_kinds(&[ErrorKind::StateConflict], written)?.is_some())
}

/// Dates a new claim at its write, so that its settling time is not shortened by the requests since the decision.
fn timestamp_new_repair_claim(incident: &Incident, machine: &Member, now_ms: Millis) -> Incident {
    let mut incident = incident.clone();
    let stored = machine.incident.attempt.as_ref();
    let stored_claim_ms = stored.as_ref().map(|stored| stored.claimed_ms);
    let is_new = |attempt: &&mut Attempt| stored_claim_ms != Some(attempt.claimed_ms);
    if let Some(attempt) = incident.attempt.as_mut().filter(is_new) {
        attempt.claimed_ms = now_ms;
        let is_same_claim = stored.is_some_and(|stored| stored.phase_ms == attempt.phase_ms);
        if attempt.phase == Phase::Claimed && !is_same_claim {
            attempt.phase_ms = now_ms;
        }
    }
    incident
}
