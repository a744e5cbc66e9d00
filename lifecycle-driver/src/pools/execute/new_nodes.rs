//! Follows the new Nodes that are Ready but take no pods: how long a run waits for them, and what it says about them.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::Millis;

use super::tick::Tick;
use crate::Problem;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::plan::successors::{
    find_unusable_successors, patience_ms, scheduling_obstacle, unusable_node_warning,
};

#[derive(Default)]
pub(crate) struct NewNodes {
    /// The system IDs of the members that this run has seen before they joined.
    added: BTreeSet<String>,
    /// The successors that hold back a release, by system ID.
    awaited: BTreeMap<String, AwaitedSuccessor>,
}

struct AwaitedSuccessor {
    reason: String,
    until_ms: Millis,
}

impl NewNodes {
    pub(crate) fn track(&mut self, tick: Tick<'_>) {
        let snapshot = tick.snapshot;
        let joining = snapshot.member_machines().filter(|it| !it.joined.is_set());
        self.added.extend(joining.map(|it| it.system_id.clone()));

        let earlier = std::mem::take(&mut self.awaited);
        for (id, obstacle) in find_unusable_successors(tick.desired, snapshot) {
            let Some(machine) = snapshot.machine(&id) else {
                continue;
            };
            let until_ms = earlier.get(&id).map(|known| known.until_ms);
            if until_ms.is_none() {
                let label = snapshot.label(machine);
                tick.report
                    .report_step(format!("{label}: cannot take pods yet: {obstacle}"));
            }

            let awaited = AwaitedSuccessor {
                reason: format!("{}: {obstacle}", machine.hostname),
                until_ms: until_ms
                    .unwrap_or_else(|| snapshot.at_ms + patience_ms(tick.desired, machine)),
            };
            self.awaited.insert(id, awaited);
        }
    }

    pub(crate) fn is_waiting(&self, now_ms: Millis) -> bool {
        self.awaited.values().any(|it| now_ms < it.until_ms)
    }

    pub(crate) fn waiting_reasons(&self) -> impl Iterator<Item = String> {
        self.awaited.values().map(|awaited| awaited.reason.clone())
    }

    /// Returns a warning for each Node that this run has added, and that takes no pods.
    pub(crate) fn warnings(&self, snapshot: &Snapshot) -> Vec<Problem> {
        let added = self.added.iter().filter_map(|id| snapshot.machine(id));
        let warnings = added.filter_map(|machine| {
            let obstacle = scheduling_obstacle(snapshot, machine)?;
            Some(unusable_node_warning(machine, &obstacle))
        });
        warnings.collect()
    }

    /// Starts a new change in a run that never ends.
    pub(crate) fn forget_added(&mut self) {
        self.added.clear();
    }
}
