//! One look at MAAS, as the world that the engine judges.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{Action, ClusterSpec, Millis, Owner, PoolSpec, Rev, Verb};
use maas_client::{Machine, MachineFilter, NodeStatus, PowerState};
use sdk_transport::Error;
use sdk_transport::warning::warn;

use super::addresses;
use super::driver::PoolDriver;
use super::nodes::Workers;
use super::ownership::{Caller, ForeignMachines};
use super::program::Program;
use super::service::is_under_way;
use super::store::annotations;
use super::store::annotations::{CREATED, JOINED, LEAVING, REMOVED, REVISION, moment};
use super::store::ownership::{
    is_in_use, is_set_aside, let_go_by, owner, runs_other_image, tell_apart,
};
use super::unready::Unready;
use crate::Problem;
use crate::cluster_manager::ManagedWorkers;
use crate::inventory::to_engine_status;
use crate::status::{Look, MachineSeen, NodeSeen};

/// On their way back. MAAS forgets the agent name when a release begins, and the annotations when it has ended.
pub(super) const RETURNING: [NodeStatus; 4] = [
    NodeStatus::Releasing,
    NodeStatus::DiskErasing,
    NodeStatus::FailedReleasing,
    NodeStatus::FailedDiskErasing,
];

/// The machines of some pools, and those that they could take.
#[derive(Default)]
pub(super) struct Seen {
    pub(super) name: String,
    pub(super) at_ms: Millis,
    pub(super) machines: Vec<Machine>,
    /// By system id; without a pool and a node where a process died in between.
    pub(super) owners: BTreeMap<String, Owner>,
    /// Deployed machines that are not ready, by system id.
    pub(super) unready: BTreeMap<String, Unready>,
    /// Their Nodes, if they are workers of a Kubernetes cluster.
    pub(super) workers: Option<Workers>,
    /// Machines in use whose pool nobody knows any more, by system id: nothing is done with them.
    pub(super) unclear: BTreeMap<String, Machine>,
    /// The system ids of machines that were mended.
    pub(super) mended: Vec<String>,
    /// What others say of the workers, if they keep the cluster.
    pub(super) cluster: ManagedWorkers,
    /// Machines of other MAAS users that claim to be members. Nothing is done with them.
    pub(super) foreign: ForeignMachines,
    /// Whether the foreign machines are shown as members: see [`Seen::or_foreign`].
    pub(super) shows_foreign: bool,
    /// The tag of machines that somebody works on.
    maintenance_tag: String,
}

/// A machine that was marked as broken and mended has lost its agent name, and still runs what was installed.
const MENDED: [NodeStatus; 1] = [NodeStatus::Deployed];

/// Deployed and switched on.
pub(super) fn is_running(machine: &Machine) -> bool {
    machine.status == NodeStatus::Deployed && machine.power_state != PowerState::Off
}

impl Seen {
    /// Asks MAAS; free machines are looked for only with a specification.
    pub(super) async fn look(
        driver: &PoolDriver,
        name: &str,
        spec: Option<&ClusterSpec>,
    ) -> Result<Self, Error> {
        Self::look_at(driver, name, spec, None).await
    }

    /// The same when it is known which machines were mended: MAAS finds those by their system ids only.
    pub(super) async fn look_at(
        driver: &PoolDriver,
        name: &str,
        spec: Option<&ClusterSpec>,
        mended: Option<&[String]>,
    ) -> Result<Self, Error> {
        let mut seen = Self::empty(driver, name);
        let began = driver.clock.uncorrected();
        let machines = driver.maas.machines();
        let ours = MachineFilter::new().agent_name([annotations::agent_name(name)]);
        // As a condition an empty text is refused: it may be a variable that is not set.
        let without_agent = MachineFilter::new().status(MENDED).extra("agent_name", "");
        let without_agent = match mended {
            Some(known) => without_agent.system_id(known.to_vec()),
            None => without_agent,
        };
        let returning = MachineFilter::new().status(RETURNING);
        let pools = spec.into_iter().flat_map(ClusterSpec::pools);
        let mut pools: Vec<String> = pools.map(|pool| pool.resource_pool.clone()).collect();
        pools.sort();
        pools.dedup();
        let mut free = MachineFilter::new().status([NodeStatus::Ready]);
        // The empty text stands for all.
        if pools.first().is_some_and(|pool| !pool.is_empty()) {
            free = free.pool(pools.clone());
        }
        // One after the other, in the order in which a machine comes back: asked side by side, one on its way could be in none of the answers.
        let mut claimed = machines.list(&ours).await?.complete()?;
        // The first answer of all tells how wrong this host's clock is.
        seen.at_ms = driver.clock.put_right(began).as_millisecond();
        let mended = match mended {
            Some([]) => Vec::new(),
            _ => machines.list(&without_agent).await?.complete()?,
        };
        let returning = machines.list(&returning).await?.complete()?;
        let free = match &*pools {
            [] => Vec::new(),
            _ => machines.list(&free).await?.complete()?,
        };
        let is_annotated = |machine: &Machine| {
            annotations::owner(&machine.workload_annotations)
                .is_some_and(|owner| owner.cluster == name)
        };
        let mended: Vec<Machine> = mended.into_iter().filter(is_annotated).collect();
        seen.mended = mended.iter().map(|it| it.system_id.clone()).collect();
        claimed.extend(mended);
        claimed.extend(returning.into_iter().filter(is_annotated));
        let caller = driver.identity.caller(&claimed).await?;
        seen.take_claimed(claimed, &caller);
        tell_apart(&seen.machines, &mut seen.owners);
        for machine in free {
            seen.take(machine, None);
        }
        Ok(seen)
    }

    /// Reads the members for a call that has no event stream, and logs a warning about foreign machines.
    pub(super) async fn look_and_warn(driver: &PoolDriver, name: &str) -> Result<Self, Error> {
        let seen = Self::look(driver, name, None).await?;
        for warning in seen.foreign_warnings() {
            warn(&format!("{}: {}", warning.message, warning.hint));
        }
        Ok(seen)
    }

    /// For read-only calls: if the caller owns no member, shows the machines of other users instead.
    pub(super) fn or_foreign(mut self) -> Self {
        if self.is_foreign() {
            self.shows_foreign = true;
            for machine in self.foreign.clone().machines() {
                self.take(machine.clone(), Some(owner(&self.name, machine)));
            }
            tell_apart(&self.machines, &mut self.owners);
        }
        self
    }

    /// Whether other users have machine pools of this name, and the caller has none.
    fn is_foreign(&self) -> bool {
        let has_members = !self.owners.is_empty() || !self.unclear.is_empty();
        self.shows_foreign || !has_members && !self.foreign.is_empty()
    }

    /// Checks that these machine pools are not entirely another user's.
    ///
    /// # Errors
    /// [`Forbidden`](sdk_transport::ErrorKind::Forbidden) names the machines and their owners. `consequence` says what is not done.
    pub(super) fn check_owner(&self, consequence: &str) -> Result<(), Error> {
        match self.is_foreign() {
            true => Err(self.foreign.refusal(consequence)),
            false => Ok(()),
        }
    }

    /// [`Seen::check_owner`] as the blocker of a plan.
    pub(super) fn owner_blocker(&self) -> Option<Problem> {
        let refusal = self.check_owner("nothing of these pools can be changed");
        refusal.err().as_ref().map(Problem::from_error)
    }

    /// Warnings about foreign machines that are ignored in favour of the caller's own.
    pub(super) fn foreign_warnings(&self) -> Vec<Problem> {
        match self.is_foreign() {
            true => Vec::new(),
            false => self.foreign.warnings(&self.name),
        }
    }

    /// Pools of which no machine is known yet.
    pub(super) fn empty(driver: &PoolDriver, name: &str) -> Self {
        Self {
            name: name.to_owned(),
            at_ms: driver.now_ms(),
            maintenance_tag: driver.policy.maintenance_tag.clone(),
            ..Self::default()
        }
    }

    /// Takes machines for outdated that do not run the image of their pool, whatever is noted on them.
    pub(super) fn compare_images(&mut self, document: &PoolsDocument) {
        for machine in &mut self.machines {
            let owner = self.owners.get(&machine.system_id);
            let pool = owner.and_then(|owner| owner.pool.as_ref());
            let pool = pool.and_then(|name| document.pools.iter().find(|it| it.name == *name));
            if pool.is_some_and(|pool| runs_other_image(machine, &pool.image)) {
                let notes = &mut machine.workload_annotations;
                notes.insert(REVISION.to_owned(), String::new());
            }
        }
    }

    /// Takes all machines for those that their pools want.
    pub(super) fn take_as_described(&mut self, spec: &ClusterSpec) {
        for machine in &mut self.machines {
            let owner = self.owners.get(&machine.system_id);
            let pool = owner.and_then(|owner| spec.pool(owner.pool.as_ref()?));
            let notes = &mut machine.workload_annotations;
            if let Some((pool, noted)) = pool.zip(notes.get_mut(REVISION)) {
                noted.clone_from(&pool.revision);
            }
        }
    }

    /// Gives machines the revision that a document has today for what theirs stands for. `revisions` are those of [`PoolsDocument::revisions`].
    pub(super) fn read_revisions(&mut self, revisions: &BTreeMap<Rev, Rev>) {
        let notes = self
            .machines
            .iter_mut()
            .map(|it| &mut it.workload_annotations);
        for noted in notes.filter_map(|notes| notes.get_mut(REVISION)) {
            if let Some(today) = revisions.get(noted) {
                noted.clone_from(today);
            }
        }
    }

    /// Sets machines aside whose pool nobody knows. What is in use is not given back for that.
    pub(super) fn set_unclear_aside(&mut self) {
        self.machines.retain(|machine| {
            let owner = self.owners.get(&machine.system_id);
            let is_unclear = is_in_use(machine) && owner.is_some_and(|it| it.pool.is_none());
            if is_unclear {
                self.owners.remove(&machine.system_id);
                self.unclear
                    .insert(machine.system_id.clone(), machine.clone());
            }
            !is_unclear
        });
    }

    /// Sorts machines that have the agent name or annotations of these pools into members and foreign machines.
    pub(super) fn take_claimed(&mut self, machines: Vec<Machine>, caller: &Caller) {
        for machine in machines {
            let owner = owner(&self.name, &machine);
            // Deploying a machine that is already allocated overwrites its agent name.
            if owner.cluster != self.name || is_set_aside(&machine) {
                continue;
            }
            if caller.owns(&machine) {
                self.take(machine, Some(owner));
            } else {
                self.foreign.insert(machine);
            }
        }
    }

    pub(super) fn take(&mut self, mut machine: Machine, owner: Option<Owner>) {
        if is_under_way(&machine.workload_annotations) {
            machine.tag_names.push(self.maintenance_tag.clone());
        }
        // It may change its list between two requests.
        if self.machine(&machine.system_id).is_none() {
            self.owners
                .extend(owner.map(|owner| (machine.system_id.clone(), owner)));
            self.machines.push(machine);
        }
    }

    pub(super) fn machine(&self, system_id: &str) -> Option<&Machine> {
        self.machines.iter().find(|it| it.system_id == system_id)
    }

    pub(super) fn is_let_go_by_other(&self, system_id: &str, own: &Program) -> bool {
        let machine = self.machine(system_id);
        machine.is_some_and(|it| let_go_by(it, own, self.at_ms).is_some())
    }

    /// Those that are ours, with whose they are.
    pub(super) fn ours(&self) -> impl Iterator<Item = (&Machine, &Owner)> {
        let machines = self.machines.iter();
        machines.filter_map(|machine| Some((machine, self.owners.get(&machine.system_id)?)))
    }

    /// The machines of these pools, without whose they are.
    pub(super) fn held_machines(&self) -> impl Iterator<Item = &Machine> {
        self.ours().map(|(machine, _)| machine)
    }

    /// The one of them with this system id.
    pub(super) fn held_machine(&self, system_id: &str) -> Option<(&Machine, &Owner)> {
        self.machine(system_id).zip(self.owners.get(system_id))
    }

    /// The moments that are noted on them under this name.
    pub(super) fn moments(&self, key: &str) -> impl Iterator<Item = Millis> {
        self.held_machines()
            .filter_map(move |it| moment(&it.workload_annotations, key))
    }

    /// The machine of a node, by the engine's name for it.
    pub(super) fn machine_of(&self, node: &str) -> Option<&Machine> {
        let mut ours = self.ours();
        let found = ours.find(|(_, owner)| owner.node.as_deref() == Some(node));
        found.map(|(machine, _)| machine)
    }

    /// The machine that an action takes, installs, drains, keeps, switches on or gives back.
    pub(super) fn target_of(&self, action: &Action) -> Option<&Machine> {
        match &action.verb {
            Verb::Allocate { system_id, .. }
            | Verb::Deploy { system_id, .. }
            | Verb::Release { system_id, .. } => self.machine(system_id),
            Verb::Drain { node, .. } | Verb::CancelDrain { node } | Verb::PowerOn { node } => {
                self.machine_of(node)
            }
            _ => None,
        }
    }

    /// The pools that its machines name, each of size 0.
    pub(super) fn empty_pools(&self) -> ClusterSpec {
        let pools = self.ours().filter_map(|(_, owner)| owner.pool.as_ref());
        let pools: BTreeSet<&String> = pools.collect();
        let mut spec = ClusterSpec::new(&self.name);
        spec.workers = pools.iter().map(|it| PoolSpec::worker(*it, 0)).collect();
        spec
    }

    /// What an action does, with the names that people know; nothing for mere bookkeeping.
    pub(super) fn in_words(&self, action: &Action) -> Option<String> {
        let pool = action.pool().unwrap_or("-");
        let of_node = |node: &str| {
            let found = self.machine_of(node);
            found.map_or(node.to_owned(), |machine| machine.hostname.clone())
        };
        let of_machine = |id: &str| {
            let found = self.machine(id);
            found.map_or(id.to_owned(), |machine| machine.hostname.clone())
        };
        Some(match &action.verb {
            Verb::Allocate { system_id, .. } => {
                format!("taking {} for {pool}", of_machine(system_id))
            }
            Verb::Drain { node, .. } => format!("{} of {pool} is next to go", of_node(node)),
            Verb::CancelDrain { node } => format!("{} of {pool} stays after all", of_node(node)),
            Verb::Release { system_id, .. } => format!("giving {} back", of_machine(system_id)),
            Verb::DeleteNodeObject { node } => {
                let name = self.workers.as_ref().and_then(|it| it.name(node));
                format!("deleting {} from Kubernetes", name?)
            }
            _ => return None,
        })
    }

    /// The machines for people, with the state of their pools: `Paused` or absent.
    pub(super) fn shown_with_state(&self) -> Look {
        let is_paused = self.check_pause().is_err();
        self.shown(is_paused.then(|| "Paused".to_owned()))
    }

    /// The machines for people; `state` in a word.
    pub(super) fn shown(&self, state: Option<String>) -> Look {
        let mut look = Look {
            at_ms: self.at_ms,
            state,
            ..Look::default()
        };
        for (machine, owner) in self.ours() {
            look.machines.push(MachineSeen {
                system_id: machine.system_id.clone(),
                hostname: machine.hostname.clone(),
                status: to_engine_status(machine.status),
                label: machine.status_name.clone(),
                pool: owner.pool.clone().unwrap_or_default(),
                since_ms: self.at_ms,
                back: false,
            });
            look.nodes.push(self.node_seen(machine, owner));
        }
        look
    }

    /// Whether somebody works on it.
    pub(super) fn is_in_maintenance(&self, machine: &Machine) -> bool {
        machine.tag_names.contains(&self.maintenance_tag)
    }

    /// A machine of the pools for people and hooks.
    pub(super) fn node_seen(&self, machine: &Machine, owner: &Owner) -> NodeSeen {
        let marks = &machine.workload_annotations;
        let is_ready = is_running(machine)
            && marks.contains_key(JOINED)
            && !self.unready.contains_key(&machine.system_id);
        NodeSeen {
            name: machine.hostname.clone(),
            uid: machine.system_id.clone(),
            pool: owner.pool.clone().unwrap_or_default(),
            zone: machine.zone.as_ref().map(|zone| zone.name.clone()),
            // The word that other nodes have for it.
            state: if is_ready {
                "Running".to_owned()
            } else {
                machine.status_name.clone()
            },
            ready: is_ready,
            cordoned: marks.contains_key(LEAVING)
                || marks.contains_key(REMOVED)
                || self.is_in_maintenance(machine),
            created_ms: moment(marks, CREATED),
            addresses: addresses::addresses_of(machine),
        }
    }
}
