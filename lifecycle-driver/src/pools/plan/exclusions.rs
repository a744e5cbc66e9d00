//! Keeps the pools from allocating a removed or replaced machine again. The engine remembers each exclusion.

use lifecycle_core::{Exclusion, Memory, Millis};

use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::member::Member;
use crate::pools::store::ownership::is_running;

/// How long the pools do not allocate such a machine.
pub(crate) const EXCLUSION_MS: Millis = 7 * 86_400_000;

/// The replacement that excluded such a member was blocked, and is no longer needed.
pub(crate) fn end_exclusions_of_recovered_members(snapshot: &Snapshot, memory: &mut Memory) {
    for machine in snapshot
        .member_machines()
        .filter(|member| is_healthy_and_staying(snapshot, member))
    {
        if let Some(memory) = memory.machines.get_mut(&machine.system_id)
            && memory.excluded.take().is_some()
        {
            memory.quarantined_until_ms = None;
        }
    }
}

fn is_healthy_and_staying(snapshot: &Snapshot, machine: &Member) -> bool {
    is_running(machine)
        && machine.joined.is_set()
        && !machine.leaving.is_set()
        && !machine.removed.is_set()
        && !snapshot.unready.contains_key(&machine.system_id)
        && machine.repair.leaving_step().is_none()
}

/// Returns why the pools must not allocate a departing machine again, and until when.
pub(crate) fn reallocation_exclusion(snapshot: &Snapshot, machine: &Member) -> Option<Exclusion> {
    let exclusion =
        |reason: String, since: Millis| Exclusion::new(reason, since.saturating_add(EXCLUSION_MS));
    if let Some(since) = machine.removed.at_ms() {
        return Some(exclusion(machine.removal_reason(), since));
    }
    let unready = snapshot.unready.get(&machine.system_id);
    let unready = unready.filter(|unready| unready.needs_different_machine())?;
    Some(exclusion(unready.describe(), snapshot.at_ms))
}
