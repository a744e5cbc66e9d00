//! Finds the successors that cannot take pods, for which no working node is released.

use std::collections::BTreeMap;

use lifecycle_core::{Millis, arg, ms_of};

use crate::Problem;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::NODE_UNUSABLE;
use crate::pools::observe::nodes::workers::Workers;
use crate::pools::observe::revision::{effective_revision, has_desired_revision};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::member::Member;

/// Returns why a member's Node takes no pods although it is Ready.
///
/// A member in maintenance mode, in repair or marked for removal is known to be out of service, and has no such reason.
pub(crate) fn scheduling_obstacle(snapshot: &Snapshot, machine: &Member) -> Option<String> {
    let is_in_service =
        machine.joined.is_set() && !machine.is_out_of_service() && !machine.leaving.is_set();
    let workers = snapshot.workers.as_ref().filter(|_| is_in_service)?;
    workers.scheduling_obstacle(&machine.system_id)
}

/// Returns the members that have a [`scheduling_obstacle`] and a working predecessor, each with that obstacle.
pub(crate) fn find_unusable_successors(
    desired: &DesiredState,
    snapshot: &Snapshot,
) -> BTreeMap<String, String> {
    let unusable = snapshot.member_machines().filter_map(|machine| {
        let obstacle = scheduling_obstacle(snapshot, machine)?;
        let mut members = snapshot.member_machines();
        members
            .any(|old| succeeds(desired, machine, old) && is_working(snapshot, old))
            .then(|| (machine.system_id.clone(), obstacle))
    });
    unusable.collect()
}

/// Whether `new` was deployed to take the place of members such as `old`.
fn succeeds(desired: &DesiredState, new: &Member, old: &Member) -> bool {
    if new.removed.is_set() {
        return false;
    }
    let is_newer_than = |at_ms: Option<Millis>| at_ms.is_some() && new.created.at_ms() >= at_ms;

    if new.pool_name() == old.pool_name() {
        // All members with another image than the document's have one effective revision.
        let has_other_revision = effective_revision(new, desired)
            != effective_revision(old, desired)
            || !has_desired_revision(new, desired) && new.revision != old.revision;
        // A member that was already leaving when its update was reverted has the desired revision again.
        let is_outgoing = !has_desired_revision(old, desired) || old.leaving.is_set();
        let is_update = has_other_revision
            && is_outgoing
            && (has_desired_revision(new, desired) || is_newer_than(old.created.at_ms()));
        return is_update || is_newer_than(old.removed.at_ms());
    }

    // A document that empties one pool can fill another in its place.
    let is_emptied = |name| desired.spec.pool(name).is_none_or(|pool| pool.size == 0);
    is_emptied(old.pool_name())
        && !is_emptied(new.pool_name())
        && new.fingerprint.as_ref() == Some(&desired.fingerprint)
        && old.created.at_ms() < new.created.at_ms()
}

/// Whether a member runs pods, and an operation may release it.
fn is_working(snapshot: &Snapshot, machine: &Member) -> bool {
    let is_skipped = machine.locked
        || machine.is_out_of_service()
        || snapshot.is_cordoned_by_user(&machine.system_id) && !machine.removed.is_set();
    let is_ready = |workers: &Workers| workers.is_node_ready(&machine.system_id);
    machine.joined.is_set()
        && !is_skipped
        && snapshot.health_failure(machine).is_none()
        && snapshot.workers.as_ref().is_some_and(is_ready)
}

/// Returns how long a run waits for a successor to become usable.
pub(crate) fn patience_ms(desired: &DesiredState, machine: &Member) -> Millis {
    let template = desired.templates.get(machine.pool_name());
    template.map_or(0, |template| ms_of(template.ready.within_s))
}

/// Whether a plan expects the obstacle to pass: a controller may still be removing the taint of a new Node.
pub(crate) fn may_still_be_starting(
    desired: &DesiredState,
    snapshot: &Snapshot,
    machine: &Member,
) -> bool {
    let age_ms = machine.joined.at_ms().map(|at_ms| snapshot.at_ms - at_ms);
    !snapshot.is_cordoned_by_user(&machine.system_id)
        && age_ms.is_some_and(|age_ms| age_ms < patience_ms(desired, machine))
}

pub(crate) fn unusable_node_warning(machine: &Member, obstacle: &str) -> Problem {
    let hostname = &*machine.hostname;
    Problem::warning(
        NODE_UNUSABLE,
        format!("{hostname} cannot take pods: {obstacle}"),
    )
    .hint("find the cause with `kubectl describe node`; no working node is released for this one")
    .with_arg(arg::MACHINE, hostname)
}
