//! Status of Palette-managed clusters and gateways, for which the engine returns no actions.
use crate::prelude::*;
use crate::{ConditionCode, State};

use crate::fleet::{Cluster, Pool, WorldIndex};
use crate::planner::{DecisionDraft, Rule};

/// Returns whether this is a Palette state that the engine recognizes.
fn is_known_palette_state(word: &str) -> bool {
    matches!(
        word,
        "" | "pending"
            | "provisioning"
            | "importing"
            | "installing"
            | "running"
            | "updating"
            | "upgrading"
            | "resizing"
            | "deleting"
            | "deleted"
    )
}

/// Converts Palette's state to conditions and explanations, and polls while Palette is busy.
pub(crate) fn report_palette_state(
    index: &WorldIndex<'_>,
    cluster: &Cluster<'_>,
    state: State,
    out: &mut DecisionDraft<'_>,
) {
    let gateway = if cluster.is_pcg {
        index.observed.pcgs.get(cluster.id)
    } else {
        None
    };
    let reported = gateway.map_or(&cluster.record.state, |gateway| &gateway.state);
    let word = reported.as_deref().unwrap_or("").to_ascii_lowercase();
    let about = (cluster.id, Rule::FollowLifeCycle);
    let at = index.next_poll_ms();

    match word.as_str() {
        "error" | "failed" => {
            let facts = facts! {"message": cluster.record.message.clone().unwrap_or_default()};
            out.add_condition(cluster.id, ConditionCode::PaletteError, facts.clone());
            let text = "Palette reports an error: {message}";
            out.explain_needs_operator(about, text, facts, (at, "check the events in Palette"));
        }
        word if !is_known_palette_state(word) => {
            let facts = facts! {"state": reported.clone().unwrap_or_default()};
            out.add_condition(cluster.id, ConditionCode::ObservationStale, facts.clone());
            let text = "Palette reports an unknown state, \"{state}\"; using the last known state";
            out.explain_waiting(about, text, facts, at);
        }
        _ if state != State::Running => {
            let facts = facts! {"state": format!("{state:?}").to_lowercase()};
            out.explain_waiting(
                about,
                "waiting for Palette: the state is {state}",
                facts,
                at,
            );
        }
        _ => {}
    }

    let is_healthy = !cluster.is_pcg || gateway.is_some_and(|g| g.healthy);
    let is_still = !cluster.pools.iter().any(Pool::has_pending_change);
    let is_idle = state == State::Running && word == "running" && is_healthy && is_still;
    if !is_idle {
        out.schedule_poll();
    }
}
