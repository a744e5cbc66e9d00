//! The revision by which an operation judges a member.

use crate::pools::context::desired_state::DesiredState;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::runs_other_image;

/// Returns the revision to compare with that of the member's pool. It differs from the stored one if that is only another
/// spelling, if the machine runs another image, or if the operation must start no rolling update.
pub(crate) fn effective_revision<'a>(
    machine: &'a Member,
    desired: &'a DesiredState,
) -> Option<&'a str> {
    let template = desired.templates.get(machine.pool_name());
    let revision = if template.is_some_and(|template| runs_other_image(machine, &template.image)) {
        ""
    } else {
        let stored = machine.revision.as_ref()?;
        desired.revisions.get(stored).unwrap_or(stored)
    };

    match template {
        Some(template) if desired.purpose.is_repair() => Some(&template.revision),
        _ => Some(revision),
    }
}

pub(crate) fn has_desired_revision(machine: &Member, desired: &DesiredState) -> bool {
    effective_revision(machine, desired)
        == desired
            .spec
            .pool(machine.pool_name())
            .map(|pool| &*pool.revision)
}
