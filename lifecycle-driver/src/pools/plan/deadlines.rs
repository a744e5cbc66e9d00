//! How long a deployed machine may stay unready.

use crate::pools::context::desired_state::{DesiredState, Template};
use crate::pools::observe::unready::TimeoutAction;
use crate::pools::store::member::Member;

/// Returns the time in seconds, and what happens after it to a machine that has been ready before.
pub(crate) fn ready_deadline(
    desired: &DesiredState,
    template: &Template,
    machine: &Member,
) -> (u32, TimeoutAction) {
    // If the pool has a repair policy, only a repair may replace the machine.
    let is_repaired = template.repair.is_some() || desired.has_policy_for(&template.name);
    let may_be_replaced = machine.joined.is_set() && !is_repaired;

    let action = if template.same_machine {
        TimeoutAction::Redeploy
    } else {
        TimeoutAction::Replace
    };
    match template.ready.replace_after_s {
        Some(after_s) if may_be_replaced => (after_s, action),
        _ => (template.ready.within_s, TimeoutAction::Keep),
    }
}
