//! The engine's memory, which a member's annotation carries from one process to the next.

use lifecycle_core::{ClusterObs, Decision, Memory, Millis};

use super::exclusions::EXCLUSION_MS;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::member::Member;

/// The state that the engine carries from one decision to the next.
#[derive(Default)]
pub(crate) struct EngineMemory {
    memory: Memory,
    record: ClusterObs,
    /// The JSON text that was last read from MAAS or written to it.
    stored: String,
}

impl EngineMemory {
    pub(crate) fn to_engine_input(&self) -> (Memory, ClusterObs) {
        (self.memory.clone(), self.record.clone())
    }

    /// Whether a mass failure has stopped all replacements, and no `resume` has overridden the stop.
    pub(crate) fn is_circuit_breaker_open(&self, snapshot: &Snapshot) -> bool {
        let cluster = self.memory.clusters.get(&snapshot.name);
        let opened_ms = cluster.and_then(|cluster| Some(cluster.mass_failure.as_ref()?.since_ms));
        opened_ms > snapshot.stored_times(|member| member.resumed).max()
    }

    /// A machine that a repair replaces is not excluded from later allocations, because it will be Broken until an
    /// operator marks it fixed.
    pub(crate) fn update(&mut self, decision: &Decision, snapshot: &Snapshot) {
        self.memory = decision.memory.clone();
        for machine in snapshot
            .member_machines()
            .filter(|member| member.broken_reason.is_some())
        {
            self.memory.machines.remove(&machine.system_id);
        }
    }

    /// Makes the engine repeat the retry of a failed release, because the driver has not sent it yet.
    pub(crate) fn undo_release_retry(&mut self, system_id: &str) {
        if let Some(machine) = self.memory.machines.get_mut(system_id)
            && machine.tried_ms.take().is_some()
        {
            machine.tries = machine.tries.saturating_sub(1);
        }
    }

    /// Returns when all pools were first complete.
    pub(crate) const fn provisioned_time_ms(&self) -> Option<Millis> {
        self.record.provisioned_ms
    }

    pub(crate) fn set_provisioned_time(&mut self, at_ms: Millis) {
        self.record.provisioned_ms = Some(at_ms);
    }

    /// Copies the time from the members, so that new machines get it even if all old ones are released first.
    pub(crate) fn load_provisioned_time(&mut self, snapshot: &Snapshot) {
        let annotated = snapshot.stored_times(|member| member.complete).min();
        self.record.provisioned_ms = self.record.provisioned_ms.or(annotated);
    }

    pub(crate) fn set_update_start_time(&mut self, at_ms: Millis) {
        self.record.update_started_ms = Some(at_ms);
    }

    /// Whether the engine will retry a failed machine within a day, or is waiting `hold_ms` after a cancelled drain.
    pub(crate) fn is_backing_off(&self, now: Millis, hold_ms: Millis) -> bool {
        let soon = now..now.saturating_add(86_400_000);
        let mut machines = self.memory.machines.values();
        let mut pools = self.memory.pools.values();
        machines.any(|machine| {
            machine
                .quarantined_until_ms
                .is_some_and(|at| soon.contains(&at))
        }) || pools.any(|pool| pool.last_cancel_ms.is_some_and(|at| now - at < hold_ms))
    }

    /// Merges the memory that any controller has stored, and clears the failures of readmitted machines.
    pub(crate) fn load(&mut self, snapshot: &Snapshot) {
        self.merge_state_from_annotation(snapshot);
        for (id, at_ms) in snapshot.readmission_times() {
            if let Some(it) = self.memory.machines.get_mut(&id) {
                it.failures.retain(|failed_ms| *failed_ms > at_ms);
                // Keep a quarantine that started after the readmission.
                let later = at_ms.saturating_add(EXCLUSION_MS);
                let is_later = |until: &Millis| !it.failures.is_empty() || *until > later;
                it.quarantined_until_ms = it.quarantined_until_ms.filter(is_later);
            }
        }
    }

    /// Returns the JSON text to store, unless a stable member already has it.
    pub(crate) fn unsaved_text(&self, snapshot: &Snapshot) -> Option<String> {
        let persistent = self.memory.to_persistent();
        let text = serde_json::to_string(&persistent).unwrap_or_default();
        let is_known = if persistent == Memory::default() {
            self.stored.is_empty() || self.stored == text
        } else {
            let mut annotations = snapshot
                .modifiable_member_machines()
                .filter_map(Member::stored_memory);
            annotations.any(|(_, stored)| stored == text)
        };
        (!is_known).then_some(text)
    }

    pub(crate) fn mark_saved(&mut self, text: String) {
        self.stored = text;
    }

    fn merge_state_from_annotation(&mut self, snapshot: &Snapshot) {
        let machines = snapshot.member_machines();
        let annotations = machines.filter_map(Member::stored_memory);
        let Some((_, text)) = annotations.max() else {
            return;
        };
        if text == self.stored {
            return;
        }
        text.clone_into(&mut self.stored);
        if let Ok(theirs) = serde_json::from_str(text) {
            self.memory.merge_persistent(theirs, snapshot.at_ms);
        }
    }
}
