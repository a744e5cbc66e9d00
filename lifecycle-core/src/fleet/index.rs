//! Sorted indexes of the observed machines, pending actions and subnets, and of the node memory.
use crate::prelude::*;
use crate::{
    Diagnostic, DiagnosticCode, Machine, MachineMemory, MachineStatus, Memory, Millis, NodeMemory,
    Observed, Planner, Policy, SubjectPath, Subnet, Verb, World,
};

use crate::fleet::lookup::{IdPrefix, SortedIdIndex, id_prefix, sort_deterministically};

/// Polling interval for waits that have no known end time.
pub(crate) const POLL_MS: Millis = 30_000;

/// Returns whether the status is Ready or New, the two statuses in which a release can end.
pub(crate) fn is_free_status(s: MachineStatus) -> bool {
    matches!(s, MachineStatus::Ready | MachineStatus::New)
}

/// Returns the end of the machine's quarantine or exclusion, if one is active.
pub(crate) fn unavailable_until(memory: &Memory, m: &Machine, now: Millis) -> Option<Millis> {
    let entry = memory.machines.get(&m.system_id);
    let remembered = entry.and_then(|entry| entry.quarantined_until_ms);
    let excluded = m.excluded.as_ref().map(|excluded| excluded.until_ms);
    remembered.max(excluded).filter(|until| now < *until)
}

/// Returns the caller's reason for excluding the machine, if an exclusion is active.
pub(crate) fn active_exclusion_reason<'m>(
    memory: &'m Memory,
    m: &'m Machine,
    now: Millis,
) -> Option<&'m str> {
    unavailable_until(memory, m, now)?;
    let excluded = m
        .excluded
        .as_ref()
        .filter(|excluded| now < excluded.until_ms);
    let entry = || memory.machines.get(&m.system_id)?.excluded.as_deref();
    excluded
        .map(|excluded| excluded.why.as_str())
        .or_else(entry)
}

/// A machine with the [`id_prefix`] of its ID and its status.
type MachineSortEntry<'a> = (IdPrefix, MachineStatus, &'a Machine);

/// The indexed input that every rule can read.
pub(crate) struct WorldIndex<'a> {
    pub(crate) world: &'a World,
    pub(crate) observed: &'a Observed,
    pub(crate) memory: &'a Memory,
    pub(crate) policy: &'a Policy,
    /// The caller's current time. The monotonic clock is used only for force deletes.
    pub(crate) now: Millis,
    pub(crate) planner: Planner,
    /// All machines, sorted by system ID.
    pub(crate) machines: Vec<&'a Machine>,
    machine_ids: SortedIdIndex<'a>,
    /// All machines in input order, which is faster to iterate.
    pub(crate) in_input_order: Vec<&'a Machine>,
    /// Ready machines, sorted by system ID.
    pub(crate) ready: Vec<&'a Machine>,
    /// Machines that are being released, sorted by system ID.
    pub(crate) returning: Vec<&'a Machine>,
    /// Pending actions, sorted by action ID.
    pub(crate) pending: Vec<&'a crate::PendingAction>,
    /// Subnets by ID. Among duplicates, the one with fewer free addresses is kept.
    pub(crate) subnets: BTreeMap<&'a str, &'a Subnet>,
    /// Machines with a pending `Release`, each with its start time.
    pub(crate) releasing: BTreeMap<&'a str, Millis>,
    /// Machines with a pending `Allocate`.
    pub(crate) allocating: BTreeSet<&'a str>,
    /// IDs of the pending actions.
    pub(crate) pending_ids: BTreeSet<&'a str>,
    node_memory: BTreeMap<(&'a str, &'a str), &'a NodeMemory>,
}

impl<'a> WorldIndex<'a> {
    pub(crate) fn new(w: &'a World, planner: Planner) -> Self {
        // The status is copied into each entry, because reading the machines themselves in ID order is much slower.
        let entry = |m: &'a Machine| (id_prefix(&m.system_id), m.status, m);
        let mut machines: Vec<MachineSortEntry<'_>> =
            w.observed.machines.iter().map(entry).collect();
        let by_id = |a: &MachineSortEntry<'_>, b: &MachineSortEntry<'_>| {
            (a.0.cmp(&b.0)).then_with(|| a.2.system_id.cmp(&b.2.system_id))
        };
        // Sort by the numeric ID prefix first. Few entries then need a string comparison.
        machines.sort_unstable_by_key(|(id_prefix, ..)| *id_prefix);
        sort_deterministically(&mut machines, by_id);
        machines.dedup_by(|b, a| by_id(a, b).is_eq());

        let machine_ids = machines.iter().map(|(b, _, m)| (*b, m.system_id.as_str()));
        let machine_ids = SortedIdIndex::from_prefixes(machine_ids);
        let with_status = |p: &dyn Fn(MachineStatus) -> bool| {
            let matching = machines.iter().filter(|(_, status, _)| p(*status));
            matching.map(|(_, _, m)| *m).collect()
        };
        let ready = with_status(&|s| s == MachineStatus::Ready);
        let returning = with_status(&MachineStatus::is_returning);
        let machines: Vec<&Machine> = machines.into_iter().map(|(_, _, m)| m).collect();
        let in_input_order: Vec<&Machine> = if machines.len() == w.observed.machines.len() {
            w.observed.machines.iter().collect()
        } else {
            machines.clone()
        };

        let mut index = Self {
            ready,
            returning,
            in_input_order,
            world: w,
            observed: &w.observed,
            memory: &w.memory,
            policy: &w.policy,
            now: w.now_ms,
            planner,
            machine_ids,
            machines,
            pending: w.observed.pending.iter().collect(),
            subnets: BTreeMap::new(),
            releasing: BTreeMap::new(),
            allocating: BTreeSet::new(),
            pending_ids: BTreeSet::new(),
            node_memory: w
                .memory
                .nodes
                .iter()
                .filter_map(|(k, m)| Some((SubjectPath::parse(k).split_after_cluster()?, m)))
                .collect(),
        };

        sort_deterministically(&mut index.pending, |a, b| {
            (&a.action.id, a.issued_ms).cmp(&(&b.action.id, b.issued_ms))
        });

        for s in &w.observed.subnets {
            let entry = index.subnets.entry(&s.id).or_insert(s);
            if s.free_ips < entry.free_ips {
                *entry = s;
            }
        }

        for p in &index.pending {
            index.pending_ids.insert(&p.action.id);
            match &p.action.verb {
                Verb::Release { system_id, .. } => {
                    index.releasing.insert(system_id, p.issued_ms);
                }
                Verb::Allocate { system_id, .. } => {
                    index.allocating.insert(system_id);
                }
                _ => {}
            }
        }

        index
    }

    /// Returns the age of the observation.
    pub(crate) fn observation_age_ms(&self) -> Millis {
        self.now.saturating_sub(self.observed.as_of_ms)
    }

    /// Returns the time of the next poll.
    pub(crate) fn next_poll_ms(&self) -> Millis {
        self.now.saturating_add(POLL_MS)
    }

    /// Returns whether the machine has a pending `Release`.
    pub(crate) fn is_releasing(&self, m: &Machine) -> bool {
        self.releasing.contains_key(m.system_id.as_str())
    }

    /// Returns the stored memory of a machine.
    pub(crate) fn machine_memory(&self, m: &Machine) -> Option<&'a MachineMemory> {
        self.memory.machines.get(&m.system_id)
    }

    /// Returns whether a requested maintenance covers the machine.
    pub(crate) fn is_maintenance_requested(&self, m: &Machine) -> bool {
        self.world.desired.maintenance.iter().any(|set| set.has(m))
    }

    pub(crate) fn machine(&self, system_id: &str) -> Option<&'a Machine> {
        let at = self.machine_ids.find(system_id)?;
        Some(self.machines[at])
    }

    pub(crate) fn node_memory(&self, cluster: &str, node: &str) -> Option<&'a NodeMemory> {
        self.node_memory.get(&(cluster, node)).copied()
    }
}

/// Reports machines that are listed twice. Only one entry of each is used.
pub(crate) fn report_duplicate_machines(index: &WorldIndex<'_>, world: &World) -> Vec<Diagnostic> {
    if index.machines.len() == world.observed.machines.len() {
        return Vec::new();
    }

    let mut ids: Vec<&str> = world
        .observed
        .machines
        .iter()
        .map(|m| m.system_id.as_str())
        .collect();
    ids.sort_unstable();

    let mut duplicates: Vec<&str> = ids
        .windows(2)
        .filter(|p| p[0] == p[1])
        .map(|p| p[0])
        .collect();
    duplicates.dedup();

    duplicates
        .into_iter()
        .map(|id| Diagnostic {
            code: DiagnosticCode::DuplicateId,
            args: facts! {"kind": "machine", "id": id},
        })
        .collect()
}
