//! What the engine remembers and MAAS does not show: it is written on a machine of the pools, briefly, and only when it has changed.

use std::collections::BTreeMap;

use lifecycle_core::{MachineMemory, Memory, Millis, PoolMemory, RolloutMemory};
use maas_client::{Machine, NodeStatus};
use sdk_transport::Error;

use super::driver::PoolDriver;
use super::engine_input::REMOVED_FOR_MS;
use super::execute::may_pass;
use super::snapshot::Seen;
use super::state::BetweenPolls;
use super::store::annotations::{CREATED, LEAVING, MEMORY, READMITTED, REMOVED, moment};

/// Machines that have failed and rollouts that fail. All else follows from what MAAS shows.
fn essence(memory: &Memory) -> Memory {
    let machines = memory.machines.iter().filter_map(|(id, it)| {
        let essence = MachineMemory {
            failures: it.failures.clone(),
            quarantined_until_ms: it.quarantined_until_ms,
            excluded: it.excluded.clone(),
            ..MachineMemory::default()
        };
        (essence != MachineMemory::default()).then(|| (id.clone(), essence))
    });
    let pools = memory.pools.iter().filter_map(|(key, pool)| {
        let fails = |it: &&RolloutMemory| it.failures > 0 || it.frozen_ms.is_some();
        let rollout = pool.rollout.as_ref().filter(fails)?;
        let rollout = RolloutMemory {
            last_progress_ms: 0,
            ..rollout.clone()
        };
        let pool = PoolMemory {
            rollout: Some(rollout),
            ..PoolMemory::default()
        };
        Some((key.clone(), pool))
    });
    Memory {
        machines: machines.collect(),
        pools: pools.collect(),
        ..Memory::default()
    }
}

/// When a note was written, and what it says.
fn note(machine: &Machine) -> Option<(Millis, &str)> {
    let (at, text) = machine.workload_annotations.get(MEMORY)?.split_once(' ')?;
    Some((at.parse().ok()?, text))
}

/// Whether it stays for some time, and takes notes.
pub(super) fn stays(machine: &Machine) -> bool {
    let marks: &BTreeMap<String, String> = &machine.workload_annotations;
    let is_held = matches!(
        machine.status,
        NodeStatus::Allocated | NodeStatus::Deploying | NodeStatus::Deployed
    );
    is_held && !machine.locked && !marks.contains_key(LEAVING) && !marks.contains_key(REMOVED)
}

impl BetweenPolls {
    /// Takes over what this or another program has noted since the last poll, and what operators want forgotten.
    pub(super) fn recall(&mut self, seen: &Seen) {
        self.take_over(seen);
        for (id, at_ms) in seen.readmitted() {
            if let Some(it) = self.memory.machines.get_mut(&id) {
                it.failures.retain(|failed_ms| *failed_ms > at_ms);
                // What kept it away may have happened since.
                let later = at_ms.saturating_add(REMOVED_FOR_MS);
                let is_later = |until: &Millis| !it.failures.is_empty() || *until > later;
                it.quarantined_until_ms = it.quarantined_until_ms.filter(is_later);
            }
        }
    }

    fn take_over(&mut self, seen: &Seen) {
        let notes = seen.ours().filter_map(|(machine, _)| note(machine));
        let Some((_, text)) = notes.max() else { return };
        if text == self.noted {
            return;
        }
        text.clone_into(&mut self.noted);
        let Ok(theirs) = serde_json::from_str::<Memory>(text) else {
            return;
        };
        for (id, theirs) in theirs.machines {
            let own = self.memory.machines.entry(id).or_default();
            own.quarantined_until_ms = own.quarantined_until_ms.max(theirs.quarantined_until_ms);
            own.excluded = own.excluded.take().or(theirs.excluded);
            own.failures.extend(theirs.failures);
            own.failures.sort_unstable();
            own.failures.dedup();
        }
        for (key, theirs) in theirs.pools {
            let own = self.memory.pools.entry(key).or_default();
            let known = own.rollout.as_ref().map(|it| (it.frozen_ms, it.failures));
            let is_news = |it: &RolloutMemory| Some((it.frozen_ms, it.failures)) > known;
            if let Some(rollout) = theirs.rollout.filter(is_news) {
                own.rollout = Some(RolloutMemory {
                    // While nobody looked, nobody waited.
                    last_progress_ms: seen.at_ms,
                    ..rollout
                });
            }
        }
    }
}

impl Seen {
    /// The machines that an operator has let these pools take again, and when.
    pub(super) fn readmitted(&self) -> BTreeMap<String, Millis> {
        let marks = self
            .ours()
            .filter_map(|(it, _)| it.workload_annotations.get(READMITTED));
        let entries = marks.flat_map(|text| text.split(' '));
        let mut latest = BTreeMap::new();
        for (id, at) in entries.filter_map(|it| it.split_once('=')) {
            let at_ms = latest.entry(id.to_owned()).or_default();
            *at_ms = at.parse().unwrap_or(0).max(*at_ms);
        }
        latest
    }
}

impl PoolDriver {
    /// Notes what the next program has to know, if MAAS does not have it yet on a machine that stays.
    pub(super) async fn note(&self, seen: &Seen, kept: &mut BetweenPolls) -> Result<(), Error> {
        let essence = essence(&kept.memory);
        let text = serde_json::to_string(&essence).unwrap_or_default();
        let staying = || seen.ours().map(|(it, _)| it).filter(|it| stays(it));
        let is_known = if essence == Memory::default() {
            kept.noted.is_empty() || kept.noted == text
        } else {
            let mut notes = staying().filter_map(note);
            notes.any(|(_, noted)| noted == text)
        };
        if is_known {
            return Ok(());
        }
        let oldest = |it: &&Machine| {
            (
                moment(&it.workload_annotations, CREATED),
                it.system_id.clone(),
            )
        };
        if let Some(machine) = staying().min_by_key(oldest) {
            let marks = vec![(MEMORY, format!("{} {text}", seen.at_ms))];
            match self.write(seen, machine, marks).await {
                Err(error) if !may_pass(&error) => return Err(error),
                Err(_) => {}
                Ok(()) => kept.noted = text,
            }
        }
        Ok(())
    }
}
