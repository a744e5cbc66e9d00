//! What the members are waiting for, for the error of a run that ends too early.

use super::nodes::drain::Drains;
use crate::kubernetes::drain::{describe_attached_volumes, describe_remaining_pods};
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::observe::unready::CheckOutcome;
use crate::pools::store::member::Member;

pub(crate) fn describe_waits(snapshot: &Snapshot, drains: &Drains) -> Vec<String> {
    let waits = snapshot.member_machines().filter_map(|machine| {
        let reason = describe_drain(snapshot, drains, machine).or_else(|| {
            let unready = snapshot.unready.get(&machine.system_id)?;
            (unready.check != CheckOutcome::Pending).then(|| unready.reason.clone())
        })?;
        Some(format!("{}: {reason}", machine.hostname))
    });
    waits.collect()
}

fn describe_drain(snapshot: &Snapshot, drains: &Drains, machine: &Member) -> Option<String> {
    let worker = snapshot
        .workers
        .as_ref()?
        .by_machine
        .get(&machine.system_id)?;
    match drains.blocked.get(&machine.system_id) {
        _ if worker.pods.is_empty() => {
            (worker.volumes > 0).then(|| describe_attached_volumes(worker.volumes))
        }
        Some(blocker) => Some(blocker.describe()),
        None => Some(describe_remaining_pods(&worker.pods)),
    }
}
