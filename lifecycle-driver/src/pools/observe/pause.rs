//! Whether machine pools are paused, and what an operation may still do then.
//!
//! A pause stops new disruptions through the disruption rule. It never stops a power-on or the removal of a cordon, so
//! an operation finishes that work before it fails.

use lifecycle_core::{Code, moment_text};
use sdk_transport::{Error, Message, Suggestion, message};

use super::snapshot::Snapshot;
use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::RELEASE_STATUSES;
use crate::pools::store::settings_tags::Setting;

/// Whether a pause applies to this operation. A deletion ignores it.
pub(crate) fn is_paused(desired: &DesiredState, snapshot: &Snapshot) -> bool {
    !desired.purpose.is_deletion() && snapshot.is_paused()
}

impl Member {
    /// Whether MAAS records a drain, a repair step, a shutdown or a fence that has not ended.
    pub(crate) fn is_disrupted(&self) -> bool {
        let incident = &self.incident;
        let is_draining = self.leaving.is_set() && !RELEASE_STATUSES.contains(&self.status);
        is_draining
            || incident.attempt.is_some()
            || incident.shutdown.is_some()
            || incident.fence.is_set
    }
}

/// Fails if the pools are paused, unless a machine may have to be returned to service first.
pub(crate) fn check_may_start(snapshot: &Snapshot) -> Result<(), Error> {
    if snapshot.is_paused() && !snapshot.member_machines().any(Member::is_disrupted) {
        Err(paused_error(snapshot))
    } else {
        Ok(())
    }
}

/// Reads the tag that records a pause, unless a member's annotation already shows one.
pub(crate) async fn observe_pause_tag(ctx: &Context, snapshot: &mut Snapshot) -> Result<(), Error> {
    if snapshot.is_paused() || snapshot.shows_foreign {
        return Ok(());
    }
    let stored = Setting::Pause.read(ctx, &snapshot.name).await?;
    let is_released = |member: &Member| RELEASE_STATUSES.contains(&member.status);
    snapshot.has_pause_tag = stored
        .is_some_and(|stored| stored.has_owner || snapshot.member_machines().all(is_released));
    Ok(())
}

pub(crate) async fn has_pause_tag(ctx: &Context, name: &str) -> Result<bool, Error> {
    Ok(Setting::Pause.read(ctx, name).await?.is_some())
}

/// Returns the warning for a plan that cannot run until the pools are resumed.
pub(crate) fn pause_warning(snapshot: &Snapshot) -> Option<Problem> {
    snapshot
        .is_paused()
        .then(|| Problem::from_error(&paused_error(snapshot)).into_warning())
}

pub(crate) fn paused_error(snapshot: &Snapshot) -> Error {
    let message = format!("machine pools \"{}\" are paused", snapshot.name);
    let resume = Suggestion::ResumePools(snapshot.name.clone());
    let error = Error::refused(Code::Paused.as_str(), message)
        .with_hint(message!["resume them with ", resume]);
    match snapshot.stored_times(|member| member.paused).next() {
        Some(since_ms) => error.with_evidence("since", moment_text(since_ms)),
        None => error,
    }
}

/// Says how to continue a rolling update that the engine has suspended.
pub(crate) fn suspension_hint(name: &str) -> Message {
    let resume = Suggestion::ResumePools(name.to_owned());
    message![
        "apply a corrected document, or fix the cause and retry the update with ",
        resume
    ]
}
