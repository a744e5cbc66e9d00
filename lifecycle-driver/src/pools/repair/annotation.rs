//! Storage of incidents: in a workload annotation, and in release comments, which outlive the annotations.

use lifecycle_core::Millis;
use lifecycle_core::repair::{Attempt, Ending, Incident, Phase, Shutdown, Step, Trigger};
use maas_client::Machine;
use sdk_transport::{Error, ErrorKind};

use crate::pools::context::Context;
use crate::pools::observe::Tick;
use crate::pools::rolling_restart::annotation::{self as service, JobProgress, SERVICE};
use crate::pools::store::annotations::{BROKEN, REMOVED, RETIRING, parse_event_comment};
use crate::pools::store::{RELEASE_EVENTS, last_event_by_current_user, reload_if_owned};
use crate::problem::{ignore_error_kinds, none_if_not_found};
use crate::status::repairs::{REPAIR, repair_incident};

/// Returns the stored incident. Earlier releases recorded a step in progress in the service annotation.
pub(crate) fn read_repair_incident(machine: &Machine) -> Incident {
    let mut incident = repair_incident(machine);
    let job = JobProgress::parse(&machine.workload_annotations);
    let Some((step, job)) = job.and_then(|job| Some((job.job.repair?, job))) else {
        return incident;
    };
    if job.phase != service::Phase::Done {
        // The step was recorded as tried before it began, which is no evidence that it ran.
        incident.tried.remove(&step);
    }
    let (step, at_ms) = (Step::from(step), job.since_ms);
    let label_restart = incident.label_restart.as_ref();
    let trigger = label_restart.map_or(Trigger::Policy, |_| Trigger::Label);
    let phase = match job.phase {
        service::Phase::Draining => Phase::Draining,
        service::Phase::Working if step == Step::Test => Phase::StartingTests,
        service::Phase::Working => Phase::PoweringOff,
        service::Phase::Done => Phase::Finishing(Ending::Recovered),
    };
    let (boot_id, renewed_ms) = (job.boot_id, job.renewed_ms);
    let shutdown = Shutdown {
        step,
        trigger,
        at_ms,
        boot_id: boot_id.clone(),
        is_accepted: false,
        is_complete: false,
        has_tried_power_on: false,
    };
    incident.shutdown = (job.phase == service::Phase::Working).then_some(shutdown);
    let attempt = Attempt::new(step, trigger, &job.holder, at_ms);
    incident.attempt = Some(Attempt {
        phase,
        renewed_ms,
        boot_id,
        ..attempt
    });
    incident
}

pub(super) fn has_old_format_repair_annotation(machine: &Machine) -> bool {
    JobProgress::parse(&machine.workload_annotations).is_some_and(|it| it.job.repair.is_some())
}

/// An empty incident has an empty value, which removes the annotation.
fn to_annotation(incident: &Incident) -> (&'static str, String) {
    let text = serde_json::to_string(incident).ok();
    let text = text.filter(|_| *incident != Incident::default());
    (REPAIR, text.unwrap_or_default())
}

/// Stores an incident unless the machine's annotations have changed since the snapshot. Returns whether it did.
///
/// The annotations that have the machine replaced are set and removed in the same request.
pub(super) async fn store_incident(
    tick: Tick<'_>,
    (machine, pool): (&Machine, &str),
    incident: &Incident,
    reason: &str,
) -> Result<bool, Error> {
    let (ctx, is_managed) = (tick.ctx, tick.desired.manager.is_some());
    // The workers of a cluster have no owner annotation, so their ownership is not checked.
    let current = match is_managed {
        true => none_if_not_found(ctx.maas.machine(&machine.system_id).get().await)?,
        false => reload_if_owned(ctx, tick.snapshot, machine).await?,
    };
    let stored =
        |it: &Machine| [REPAIR, SERVICE].map(|key| it.workload_annotations.get(key).cloned());
    if current.is_none_or(|current| current.locked || stored(&current) != stored(machine)) {
        return Ok(false);
    }
    let timestamped = timestamp_new_repair_claim(incident, machine, ctx.now_ms());
    let mut updates = vec![to_annotation(&timestamped)];
    updates.extend(has_old_format_repair_annotation(machine).then(|| (SERVICE, String::new())));
    let is_replaced = |incident: &Incident| incident.leaving_step() == Some(Step::Replace);
    let was_replaced = is_replaced(&repair_incident(machine));
    match (was_replaced, is_replaced(incident)) {
        (false, true) if is_managed => {
            updates.extend([(BROKEN, reason.to_owned()), (RETIRING, pool.to_owned())]);
        }
        (false, true) => updates.extend([
            (BROKEN, reason.to_owned()),
            (REMOVED, ctx.now_ms().to_string()),
        ]),
        (true, false) => updates.extend([(BROKEN, String::new()), (REMOVED, String::new())]),
        _ => {}
    }
    // The machine may have been released in the meantime.
    let written = ctx.annotate_machine(&machine.system_id, updates).await;
    Ok(ignore_error_kinds(&[ErrorKind::StateConflict], written)?.is_some())
}

/// Dates a new claim at its write, so that its settling time is not shortened by the requests since the decision.
fn timestamp_new_repair_claim(incident: &Incident, machine: &Machine, now_ms: Millis) -> Incident {
    let (mut incident, stored) = (incident.clone(), read_repair_incident(machine).attempt);
    let stored_claim_ms = stored.as_ref().map(|stored| stored.claimed_ms);
    let is_new = |it: &&mut Attempt| stored_claim_ms != Some(it.claimed_ms);
    if let Some(attempt) = incident.attempt.as_mut().filter(is_new) {
        attempt.claimed_ms = now_ms;
        if attempt.phase == Phase::Claimed && stored.is_none() {
            attempt.phase_ms = now_ms;
        }
    }
    incident
}

/// Returns the history to put into the comment of a release, so that it applies to the next installation.
pub(crate) fn encode_repair_history_comment(
    machine: &Machine,
    now_ms: Millis,
) -> Option<(&'static str, String)> {
    let history = repair_incident(machine).history_after_release(now_ms);
    (history != Incident::default()).then(|| to_annotation(&history))
}

pub(super) async fn read_repair_history_from_release_event(
    ctx: &Context,
    machine: &Machine,
) -> Result<Incident, Error> {
    let event = last_event_by_current_user(ctx, &machine.system_id, &RELEASE_EVENTS).await?;
    let text = event.and_then(|event| parse_event_comment(&event.description, REPAIR));
    Ok(text
        .and_then(|text| serde_json::from_str(&text).ok())
        .unwrap_or_default())
}
