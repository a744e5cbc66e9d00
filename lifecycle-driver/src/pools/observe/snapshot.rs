//! The members of machine pools and the free machines, as read from MAAS at one time.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::OnceLock;

use lifecycle_core::repair::{Membership, Retirement};
use lifecycle_core::{Action, ClusterSpec, Millis, Owner, PoolSpec, Verb, arg};
use maas_client::NodeStatus;
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::nodes::workers::Workers;
use super::unready::Unready;
use crate::Problem;
use crate::cluster_worker_access::ManagedWorkers;
use crate::inventory::convert_machine_status;
use crate::pools::context::Context;
use crate::pools::context::error_codes::UNCLEAR_MACHINE;
use crate::pools::context::identity::Caller;
use crate::pools::store::addresses::unassigned_ips_to_reserve;
use crate::pools::store::annotations::assignment_argument;
use crate::pools::store::member::{Mark, Member};
use crate::pools::store::ownership::{
    ForeignMachines, annotated_owner, check_unlocked, deduplicate_node_names, has_failed_release,
    has_left_pool, has_lost_owner, is_in_use, is_modifiable_and_staying_in_pool, is_rejoining,
    is_retiring, is_running, lost_owner_warning,
};
use crate::pools::store::transitions;
use crate::status::machine_label;

/// The members of one document's pools, and the free machines that those pools could allocate.
#[derive(Default)]
pub(crate) struct Snapshot {
    pub(crate) name: String,
    pub(crate) at_ms: Millis,
    /// Private, so that no planner can edit what was observed.
    machines: Vec<Member>,
    /// Indexes into `machines`, by system ID.
    positions: BTreeMap<String, usize>,
    /// Built on first use, and reset when `machines` or `owners` change.
    member_index: OnceLock<MemberIndex>,
    /// The members, by system ID. Pool and node are absent if a controller stopped before annotating the machine.
    pub(crate) owners: BTreeMap<String, Owner>,
    /// The system IDs of the members, and of the Broken, replaced and disowned machines that still have a record.
    pub(crate) claimed_ids: BTreeSet<String>,
    /// Deployed machines that are not ready, by system ID.
    pub(crate) unready: BTreeMap<String, Unready>,
    /// Whether the ready checks have run. Otherwise only the stored incidents show which machines fail them.
    pub(crate) has_ready_results: bool,
    /// Machines that a repair has replaced, by system ID. They are not members, and not in `machines`.
    pub(crate) retiring: BTreeMap<String, Retiring>,

    /// The Kubernetes Nodes, if the machines are workers of a cluster.
    pub(crate) workers: Option<Workers>,
    /// Why the Nodes could not be read. The ready checks have not run then.
    pub(crate) outage: Option<Error>,
    /// Members as MAAS returned them, each with the lost annotations that a run has yet to write again.
    pub(crate) recovered: Vec<(Member, transitions::Updates)>,
    /// In-use machines whose pool is unknown, by system ID. They are never changed.
    pub(crate) unassigned: BTreeMap<String, Member>,
    /// The owner annotations that the Kubernetes Nodes of disowned machines still have.
    pub(crate) disowned_nodes: BTreeSet<String>,
    /// The state reported by Palette or Cluster API, if one of them manages the machines.
    pub(crate) cluster: ManagedWorkers,
    /// Machines of other MAAS users that claim to be members. They are never changed.
    pub(crate) foreign: ForeignMachines,
    /// The caller's in-use machines that have the agent name of this document, but whose annotation names another one.
    /// They are never changed.
    misassigned: BTreeMap<String, Member>,
    /// Former members whose owner MAAS has cleared, by system ID. They are never changed.
    ownerless: BTreeMap<String, Member>,
    /// Whether the foreign machines are shown as members: see [`Snapshot::or_other_users_pools`].
    pub(crate) shows_foreign: bool,
    /// Whether a tag records a pause. It is read only if no member has the annotation.
    pub(crate) has_pause_tag: bool,
    /// The size overrides in the document's tag, if it has been read and exists.
    pub(crate) tagged_sizes: Option<String>,
}

impl Snapshot {
    /// For read-only calls: if the caller owns no member, shows the machines of other users instead.
    pub(crate) fn or_other_users_pools(mut self) -> Self {
        if self.belongs_to_other_user() {
            self.shows_foreign = true;
            for machine in self.foreign.clone().machines() {
                self.add_machine(machine.clone(), Some(annotated_owner(&self.name, machine)));
            }
            self.deduplicate_node_names();
        }
        self
    }

    fn belongs_to_other_user(&self) -> bool {
        let has_members = !self.owners.is_empty() || !self.unassigned.is_empty();
        self.shows_foreign || !has_members && !self.foreign.is_empty()
    }

    /// Checks that these machine pools are not entirely another user's.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) names the machines and their owners. `failure` says what cannot be done.
    pub(crate) fn check_owner(&self, failure: &str) -> Result<(), Error> {
        if self.belongs_to_other_user() {
            Err(self.foreign.forbidden_error(failure))
        } else {
            Ok(())
        }
    }

    pub(crate) fn other_owner_error(&self) -> Option<Problem> {
        let checked = self.check_owner("cannot change the machine pools");
        checked.err().as_ref().map(Problem::from_error)
    }

    /// Warns about the machines that only seem to be members: those of other users, of other documents or of no user.
    pub(crate) fn false_member_warnings(&self) -> Vec<Problem> {
        if self.belongs_to_other_user() {
            return Vec::new();
        }

        let mut warnings = self.foreign.warnings(&self.name);
        warnings.extend(self.misassignment_warnings());
        warnings.extend(self.lost_owner_warnings());
        warnings
    }

    pub(crate) fn lost_owner_warnings(&self) -> impl Iterator<Item = Problem> {
        self.ownerless.values().map(lost_owner_warning)
    }

    pub(crate) fn empty(ctx: &Context, name: &str) -> Self {
        Self {
            name: name.to_owned(),
            at_ms: ctx.now_ms(),

            ..Self::default()
        }
    }

    /// Hides in-use machines whose pool is unknown from the engine, which would release them.
    pub(crate) fn hide_members_without_pool(&mut self) {
        self.machines.retain(|machine| {
            let owner = self.owners.get(&machine.system_id);
            let is_unassigned =
                is_in_use(machine) && owner.is_some_and(|owner| owner.pool.is_none());
            if is_unassigned {
                self.owners.remove(&machine.system_id);
                self.unassigned
                    .insert(machine.system_id.clone(), machine.clone());
            }
            !is_unassigned
        });
        self.index_machines();
    }

    pub(crate) fn remove_machine(&mut self, system_id: &str) {
        self.machines
            .retain(|machine| machine.system_id != system_id);
        self.index_machines();
    }

    fn index_machines(&mut self) {
        self.member_index.take();
        if self.positions.len() != self.machines.len() {
            self.positions = self
                .machines
                .iter()
                .map(|machine| machine.system_id.clone())
                .zip(0..)
                .collect();
        }
    }

    /// Sorts machines that have the agent name or annotations of these pools into members and foreign machines.
    pub(crate) fn classify_annotated_machines(&mut self, machines: Vec<Member>, caller: &Caller) {
        for machine in machines {
            let owner = annotated_owner(&self.name, &machine);
            if has_left_pool(&machine) {
                continue;
            }

            if owner.cluster != self.name {
                // A user has edited the annotation, or a deployment has overwritten the agent name of another
                // document's machine. Neither shows whose member it is.
                if caller.owns(&machine) && is_in_use(&machine) {
                    self.misassigned.insert(machine.system_id.clone(), machine);
                }
            } else if machine.disowned_by().is_some() {
                self.disowned_nodes
                    .extend(machine.disowned_node_path.clone());
            } else if has_lost_owner(&machine) {
                self.ownerless.insert(machine.system_id.clone(), machine);
            } else if !caller.owns(&machine) {
                self.foreign.insert(machine);
            } else if is_retiring(&machine) {
                let retiring = Retiring {
                    pool: owner.pool.unwrap_or_default(),
                    reason: machine.removal_reason(),
                    stage: Retiring::release_stage_from_status(&machine),
                    machine,
                };
                let id = retiring.machine.system_id.clone();
                self.retiring.insert(id, retiring);
            } else {
                self.add_machine(machine, Some(owner));
            }
        }
    }

    pub(crate) fn add_annotated_members(&mut self, machines: &[Member]) {
        for machine in machines {
            self.add_machine(machine.clone(), machine.assignment.clone());
        }
    }

    pub(crate) fn add_machine(&mut self, machine: Member, owner: Option<Owner>) {
        // A machine whose status changes between two requests can be in both responses.
        if self.member_or_replaced(&machine.system_id).is_none() {
            self.owners
                .extend(owner.map(|owner| (machine.system_id.clone(), owner)));
            self.positions
                .insert(machine.system_id.clone(), self.machines.len());
            self.machines.push(machine);
            self.member_index.take();
        }
    }

    pub(crate) const fn are_nodes_unknown(&self) -> bool {
        self.outage.is_some()
    }

    /// Records that Kubernetes cannot be read, and drops everything that depends on its Nodes.
    pub(crate) fn set_outage(&mut self, error: Error) {
        self.outage = Some(error);
        self.workers = None;
        self.unready.clear();
        self.has_ready_results = false;
    }

    /// Fails with the cause of an outage. Call it after the work that needs only MAAS.
    pub(crate) fn require_nodes(&mut self) -> Result<(), Error> {
        self.outage.take().map_or(Ok(()), Err)
    }

    /// Returns the member that stores the records of the whole document.
    pub(crate) fn oldest_modifiable_member(&self) -> Option<&Member> {
        self.modifiable_member_machines()
            .min_by_key(|machine| (machine.created.at_ms(), &machine.system_id))
    }

    /// Returns the members and the free machines.
    pub(crate) fn machines(&self) -> &[Member] {
        &self.machines
    }

    /// Replaces a machine with a later observation of it, or with the result of a write.
    pub(crate) fn update_machine(
        &mut self,
        system_id: &str,
        update: impl FnOnce(&Member) -> Member,
    ) {
        if let Some(&index) = self.positions.get(system_id) {
            self.machines[index] = update(&self.machines[index]);
        }
    }

    /// Gives each member a unique node name. Two controllers may have chosen the same one.
    pub(crate) fn deduplicate_node_names(&mut self) {
        deduplicate_node_names(&self.machines, &mut self.owners);
        self.member_index.take();
    }

    pub(crate) fn machine(&self, system_id: &str) -> Option<&Member> {
        self.machines.get(*self.positions.get(system_id)?)
    }

    /// Returns a member's [`machine_label`].
    pub(crate) fn label(&self, machine: &Member) -> String {
        let owner = self.owners.get(&machine.system_id);
        let pool = owner.and_then(|owner| owner.pool.as_deref());
        machine_label(&machine.hostname, pool.unwrap_or_default())
    }

    pub(crate) fn member_or_replaced(&self, system_id: &str) -> Option<&Member> {
        let retiring = self
            .retiring
            .get(system_id)
            .map(|retiring| &retiring.machine);
        retiring.or_else(|| self.machine(system_id))
    }

    /// Returns a member's relation to its pool, in the terms of the repair state machine.
    pub(crate) fn pool_membership_state(&self, machine: &Member) -> Membership {
        let id = &machine.system_id;
        let worker = self.cluster.find_worker(id);
        let created_ms = worker.and_then(|worker| worker.created_ms);
        let has_node = self
            .workers
            .as_ref()
            .is_some_and(|workers| workers.has_node_created_since(id, created_ms));
        let is_joining =
            !machine.joined.is_set() || worker.is_some_and(|worker| worker.is_joining && !has_node);
        let unready = self.unready.get(id);
        let is_overdue = unready.is_some_and(|unready| unready.is_overdue(self.at_ms));

        match machine.status {
            NodeStatus::Releasing | NodeStatus::DiskErasing | NodeStatus::Ready => {
                Membership::Releasing
            }
            _ if has_failed_release(machine) => Membership::ReleaseFailed,
            NodeStatus::FailedDeployment => Membership::FailedToJoin,
            NodeStatus::Allocated | NodeStatus::Deploying => Membership::Joining,
            _ if is_joining && is_overdue => Membership::FailedToJoin,
            _ if is_joining => Membership::Joining,
            _ if machine.leaving.is_set()
                || machine.removed.is_set()
                || machine.repair.leaving_step().is_some() =>
            {
                Membership::Leaving
            }
            // Its workloads return only when `after_deploy` has run again. A step in progress must end first.
            _ if is_rejoining(machine)
                && machine.incident.attempt.is_none()
                && self.health_failure(machine).is_none()
                && !machine.repair.is_open() =>
            {
                Membership::Joining
            }
            _ => Membership::InService,
        }
    }

    /// Returns the reason why a member is unhealthy.
    pub(crate) fn health_failure(&self, machine: &Member) -> Option<String> {
        if machine.status != NodeStatus::Deployed {
            return Some(format!("MAAS status is {}", machine.status_name));
        }
        if !is_running(machine) {
            return Some("powered off".to_owned());
        }
        if has_failed_release(machine) {
            return Some("MAAS failed to release the machine".to_owned());
        }
        match self.unready.get(&machine.system_id) {
            Some(unready) => Some(unready.reason.clone()),
            None if self.has_ready_results || self.is_stored_failure_refuted(machine) => None,
            None => machine.stored_health_failure(),
        }
    }

    /// Whether the machine's incident says that its Node is NotReady, and the Node is Ready.
    pub(crate) fn is_stored_failure_refuted(&self, machine: &Member) -> bool {
        self.workers.as_ref().is_some_and(|workers| {
            workers.has_recovered_from(&machine.system_id, &machine.repair.reason)
        })
    }

    fn member_index(&self) -> &MemberIndex {
        self.member_index
            .get_or_init(|| MemberIndex::new(&self.machines, &self.owners))
    }

    pub(crate) fn members(&self) -> impl Iterator<Item = (&Member, &Owner)> {
        let members = self.member_index().all.iter();
        members.map(|(position, owner)| (&self.machines[*position], owner))
    }

    pub(crate) fn member_machines(&self) -> impl Iterator<Item = &Member> {
        let members = self.member_index().all.iter();
        members.map(|(position, _)| &self.machines[*position])
    }

    pub(crate) fn pool_members(&self, pool: &str) -> impl Iterator<Item = &Member> {
        let positions = self.member_index().by_pool.get(pool);
        let positions = positions.map_or(&[][..], Vec::as_slice).iter();
        positions.map(|position| &self.machines[*position])
    }

    pub(crate) fn modifiable_member_machines(&self) -> impl Iterator<Item = &Member> {
        self.member_machines()
            .filter(|member| is_modifiable_and_staying_in_pool(member))
    }

    pub(crate) fn member(&self, system_id: &str) -> Option<(&Member, &Owner)> {
        self.machine(system_id).zip(self.owners.get(system_id))
    }

    /// Returns the times that the members have stored for one event.
    pub(crate) fn stored_times(&self, event: fn(&Member) -> Mark) -> impl Iterator<Item = Millis> {
        self.member_machines()
            .filter_map(move |member| event(member).at_ms())
    }

    pub(crate) fn machine_for_node(&self, node: &str) -> Option<&Member> {
        let mut members = self.members();
        let found = members.find(|(_, owner)| owner.node.as_deref() == Some(node));
        found.map(|(machine, _)| machine)
    }

    pub(crate) fn machine_for_action(&self, action: &Action) -> Option<&Member> {
        match &action.verb {
            Verb::Allocate { system_id, .. }
            | Verb::Deploy { system_id, .. }
            | Verb::Release { system_id, .. } => self.machine(system_id),
            Verb::Drain { node, .. } | Verb::CancelDrain { node } | Verb::PowerOn { node } => {
                self.machine_for_node(node)
            }
            _ => None,
        }
    }

    pub(crate) fn to_spec_with_empty_pools(&self) -> ClusterSpec {
        let pools = self.members().filter_map(|(_, owner)| owner.pool.as_ref());
        let pools: BTreeSet<&String> = pools.collect();
        let mut spec = ClusterSpec::new(&self.name);
        spec.workers = pools
            .iter()
            .map(|pool| PoolSpec::worker(*pool, 0))
            .collect();
        spec
    }

    /// Whether a user has cordoned a member's node, tainted it as out of service, or put it into Palette's maintenance
    /// mode.
    pub(crate) fn is_cordoned_by_user(&self, system_id: &str) -> bool {
        self.cluster
            .find_worker(system_id)
            .is_some_and(|worker| worker.is_cordoned)
            || self
                .workers
                .as_ref()
                .is_some_and(|workers| workers.is_cordoned_by_user(system_id))
    }

    pub(crate) fn member_hostnames_or_error(&self) -> Result<Vec<String>, Error> {
        let retiring = self.retiring.values().map(|retiring| &retiring.machine);
        let machines = self.member_machines().chain(retiring);
        let machines: Vec<String> = machines.map(|machine| machine.hostname.clone()).collect();
        if machines.is_empty() {
            let message = format!("no machines found for \"{}\"", self.name);
            return Err(Error::new(ErrorKind::NotFound, message).with_hint(
                "check the name, and that the MAAS API key belongs to the machines' owner",
            ));
        }
        Ok(machines)
    }

    /// Adds the annotations that a member has lost, as its deployment recorded them.
    pub(crate) fn add_recovered_annotations(
        &mut self,
        machine: &Member,
        mut found: transitions::Updates,
    ) {
        if !machine.created.is_set() {
            found.extend(transitions::set_allocation_time(self.at_ms));
        }
        let recovered = machine.with_annotations(found);
        self.owners.extend(
            recovered
                .assignment
                .clone()
                .map(|owner| (machine.system_id.clone(), owner)),
        );
        self.member_index.take();
        self.update_machine(&machine.system_id, |_| recovered);
    }

    pub(crate) fn misassignment_warnings(&self) -> impl Iterator<Item = Problem> {
        self.misassigned.values().map(|machine| {
            let path = machine.node_path.as_deref().unwrap_or_default();
            self.unclear_machine_warning(machine, "its annotation names other machine pools")
                .with_evidence("annotation", path)
        })
    }

    pub(crate) fn unknown_pool_warnings(&self) -> impl Iterator<Item = Problem> {
        self.unassigned
            .values()
            .map(|machine| self.unclear_machine_warning(machine, "no annotation names its pool"))
    }

    fn unclear_machine_warning(&self, machine: &Member, reason: &str) -> Problem {
        let name = &self.name;
        let hostname = &machine.hostname;
        let id = &machine.system_id;

        let message = format!("skipping {hostname}: it was allocated for \"{name}\", but {reason}");
        let annotation = assignment_argument(name, hostname);
        let hint = message![
            "assign it to a pool with `",
            Suggestion::maas(
                "machine",
                format!("set-workload-annotations {id} {annotation}")
            ),
            "`, or release it with `",
            Suggestion::maas("machine", format!("release {id}")),
            "`"
        ];
        Problem::warning(UNCLEAR_MACHINE, message)
            .hint(hint)
            .with_arg(arg::MACHINE, &**hostname)
    }

    pub(crate) fn readmission_times(&self) -> BTreeMap<String, Millis> {
        let mut latest = BTreeMap::new();
        for (id, at_ms) in self.member_machines().flat_map(|member| &member.readmitted) {
            let latest_ms = latest.entry(id.clone()).or_default();
            *latest_ms = *at_ms.max(latest_ms);
        }
        latest
    }

    /// The members that accept annotations. A setting for the whole document is read from any of them.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if all machines are locked or foreign. `failure` says what cannot be done.
    pub(crate) fn annotatable_members(&self, failure: &str) -> Result<Vec<&Member>, Error> {
        self.check_owner(failure)?;
        let unlocked: Vec<&Member> = self
            .member_machines()
            .filter(|member| !member.locked)
            .collect();
        if unlocked.is_empty() {
            check_unlocked(self.member_machines(), failure)?;
        }
        Ok(unlocked)
    }

    pub(crate) fn is_paused(&self) -> bool {
        // A machine that was Broken when the pools were resumed still has the annotation when it returns.
        let resumed_ms = self.stored_times(|member| member.resumed).max();
        // So does a stuck machine, which counts as a member again while it is being released.
        let members = self.member_machines().filter(|member| {
            !matches!(
                member.status,
                NodeStatus::Releasing | NodeStatus::DiskErasing
            )
        });
        self.has_pause_tag
            || members
                .filter_map(|member| member.paused.at_ms())
                .any(|at_ms| Some(at_ms) >= resumed_ms)
    }

    /// Returns the members and replaced machines that may change without a MAAS event, or that are about to change.
    pub(crate) fn changing_machines(&self) -> impl Iterator<Item = &Member> {
        let changing = self.member_machines().filter(|machine| {
            self.pool_membership_state(machine) != Membership::InService
                || self.health_failure(machine).is_some()
                || machine.is_out_of_service()
                || is_rejoining(machine)
                || machine.repair.is_open()
                || !unassigned_ips_to_reserve(machine).is_empty()
        });
        changing.chain(self.retiring.values().map(|retiring| &retiring.machine))
    }

    pub(crate) fn has_orphaned_nodes(&self) -> bool {
        self.workers.as_ref().is_some_and(|workers| {
            let is_leftover = |machine: &Member| {
                convert_machine_status(machine.status).is_returning()
                    && workers.has_node(&machine.system_id)
            };
            // MAAS is read again after slow ready checks, so a release can end after the Nodes were listed.
            let mut system_ids = workers.system_ids();
            !workers.left_over.is_empty()
                || self.member_machines().any(is_leftover)
                || system_ids.any(|system_id| !self.owners.contains_key(system_id))
        })
    }
}

/// The positions of the members among the machines. A tick goes through the members dozens of times.
#[derive(Default)]
struct MemberIndex {
    all: Vec<(usize, Owner)>,
    by_pool: BTreeMap<String, Vec<usize>>,
}

impl MemberIndex {
    fn new(machines: &[Member], owners: &BTreeMap<String, Owner>) -> Self {
        let mut index = Self::default();
        for (position, machine) in machines.iter().enumerate() {
            let Some(owner) = owners.get(&machine.system_id) else {
                continue;
            };
            if let Some(pool) = &owner.pool {
                index
                    .by_pool
                    .entry(pool.clone())
                    .or_default()
                    .push(position);
            }
            index.all.push((position, owner.clone()));
        }
        index
    }
}

/// A machine that a repair has replaced, and that is not marked Broken yet.
pub(crate) struct Retiring {
    pub(crate) machine: Member,
    pub(crate) pool: String,
    pub(crate) reason: String,
    pub(crate) stage: Retirement,
}

impl Retiring {
    pub(crate) fn release_stage_from_status(machine: &Member) -> Retirement {
        match machine.status {
            NodeStatus::Releasing | NodeStatus::DiskErasing => Retirement::Releasing,
            NodeStatus::Broken | NodeStatus::New => Retirement::Finished,
            _ => Retirement::NotReleased,
        }
    }
}
