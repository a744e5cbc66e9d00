//! The repair history in the comment of a release, which outlives the machine's annotations.

use lifecycle_core::Millis;
use lifecycle_core::repair::Incident;
use sdk_transport::Error;

use super::annotations::{REPAIR, parse_event_comment};
use super::incident::to_repair_annotation;
use super::member::Member;
use super::{RELEASE_EVENTS, last_event_by_current_user};
use crate::pools::context::Context;

/// Returns the history to put into the comment of a release, so that it applies to the next installation.
pub(crate) fn encode_repair_history_comment(
    machine: &Member,
    now_ms: Millis,
) -> Option<(&'static str, String)> {
    let history = machine.repair.history_after_release(now_ms);
    (history != Incident::default()).then(|| to_repair_annotation(&history))
}

pub(crate) async fn read_repair_history_from_release_event(
    ctx: &Context,
    machine: &Member,
) -> Result<Incident, Error> {
    let event = last_event_by_current_user(ctx, &machine.system_id, &RELEASE_EVENTS).await?;
    let text = event.and_then(|event| parse_event_comment(&event.description, REPAIR));
    Ok(text
        .and_then(|text| serde_json::from_str(&text).ok())
        .unwrap_or_default())
}
