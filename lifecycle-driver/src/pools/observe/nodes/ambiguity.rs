//! Members whose Kubernetes Node is uncertain. They cannot be drained, so nothing may stop or release them.

use super::ambiguous_match::Ambiguity;
use crate::Problem;
use crate::pools::observe::snapshot::Snapshot;

pub(crate) fn find_ambiguity<'a>(snapshot: &'a Snapshot, system_id: &str) -> Option<&'a Ambiguity> {
    snapshot.workers.as_ref()?.ambiguous.get(system_id)
}

pub(crate) fn ambiguity_warnings(snapshot: &Snapshot) -> Vec<Problem> {
    let ambiguous = snapshot
        .workers
        .iter()
        .flat_map(|workers| workers.ambiguous.values());
    ambiguous.map(Ambiguity::to_warning).collect()
}
