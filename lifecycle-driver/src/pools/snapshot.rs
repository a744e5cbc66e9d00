//! The members of machine pools and the free machines, as read from MAAS at one time.

use std::collections::{BTreeMap, BTreeSet};

use lifecycle_core::repair::{Membership, Phase, Retirement};
use lifecycle_core::spec::PoolsDocument;
use lifecycle_core::{Action, ClusterSpec, Millis, Owner, PoolSpec, Rev, Verb};
use maas_client::{Machine, NodeStatus};
use sdk_transport::{Error, ErrorKind, Suggestion, message};

use super::auto_ips;
use super::context::Context;
use super::error_codes::UNCLEAR_MACHINE;
use super::nodes::workers::Workers;
use super::store::annotations::{
    CREATED, DISOWNED, JOINED, LEAVING, NODE_ANNOTATION, PAUSED, READMITTED, REMOVED, REPAIR,
    RESUMED, REVISION, disowned_by, parse_owner, parse_timestamp, removal_reason,
};
use super::store::ownership::{
    Caller, ForeignMachines, annotated_owner, check_unlocked, deduplicate_node_names,
    has_failed_release, has_left_pool, is_in_use, is_modifiable_and_staying_in_pool, is_rejoining,
    is_retiring, is_running, runs_other_image,
};
use super::store::service_annotation::{SERVICE, is_restart_or_test_running};
use crate::cluster_worker_access::ManagedWorkers;
use crate::inventory::convert_machine_status;
use crate::pools::store::incident::read_incident;
use crate::status::machine_label;
use crate::status::repairs::{last_stored_health_check_failure, repair_incident, repair_status};
use crate::{ObservedMachine, ObservedNode, Problem, Status, inventory};

/// The members of one document's pools, and the free machines that those pools could allocate.
#[derive(Default)]
pub(super) struct Snapshot {
    pub(super) name: String,
    pub(super) at_ms: Millis,
    /// Add and remove machines only with methods, which keep `positions` up to date.
    pub(super) machines: Vec<Machine>,
    /// Indexes into `machines`, by system ID.
    positions: BTreeMap<String, usize>,
    /// The members, by system ID. Pool and node are absent if a controller stopped before annotating the machine.
    pub(super) owners: BTreeMap<String, Owner>,
    /// Deployed machines that are not ready, by system ID.
    pub(super) unready: BTreeMap<String, Unready>,
    /// Whether the ready checks have run. Otherwise only the stored incidents show which machines fail them.
    pub(super) has_ready_results: bool,
    /// Machines that a repair has replaced, by system ID. They are not members, and not in `machines`.
    pub(super) retiring: BTreeMap<String, Retiring>,
    /// System IDs of the machines that have the maintenance tag in MAAS, and not only in this snapshot.
    pub(super) tagged_for_maintenance: BTreeSet<String>,
    /// The Kubernetes Nodes, if the machines are workers of a cluster.
    pub(super) workers: Option<Workers>,
    /// Whether the machines are workers of a cluster whose Nodes could not be read.
    pub(super) are_nodes_unknown: bool,
    /// In-use machines whose pool is unknown, by system ID. They are never changed.
    pub(super) unassigned: BTreeMap<String, Machine>,
    /// The owner annotations that the Kubernetes Nodes of disowned machines still have.
    pub(super) disowned_nodes: BTreeSet<String>,
    /// The state reported by Palette or Cluster API, if one of them manages the machines.
    pub(super) cluster: ManagedWorkers,
    /// Machines of other MAAS users that claim to be members. They are never changed.
    pub(super) foreign: ForeignMachines,
    /// Whether the foreign machines are shown as members: see [`Snapshot::or_other_users_pools`].
    pub(super) shows_foreign: bool,
    /// Whether a tag records a pause. It is read only if no member has the annotation.
    pub(super) has_pause_tag: bool,
    /// The size overrides in the document's tag, if it has been read and exists.
    pub(super) tagged_sizes: Option<String>,
    maintenance_tag: String,
}

impl Snapshot {
    /// For read-only calls: if the caller owns no member, shows the machines of other users instead.
    pub(super) fn or_other_users_pools(mut self) -> Self {
        if self.belongs_to_other_user() {
            self.shows_foreign = true;
            for machine in self.foreign.clone().machines() {
                self.add_machine(machine.clone(), Some(annotated_owner(&self.name, machine)));
            }
            deduplicate_node_names(&self.machines, &mut self.owners);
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
    pub(super) fn check_owner(&self, failure: &str) -> Result<(), Error> {
        match self.belongs_to_other_user() {
            true => Err(self.foreign.forbidden_error(failure)),
            false => Ok(()),
        }
    }

    pub(super) fn other_owner_error(&self) -> Option<Problem> {
        let checked = self.check_owner("cannot change the machine pools");
        checked.err().as_ref().map(Problem::from_error)
    }

    pub(super) fn other_user_warnings(&self) -> Vec<Problem> {
        match self.belongs_to_other_user() {
            true => Vec::new(),
            false => self.foreign.warnings(&self.name),
        }
    }

    pub(super) fn empty(ctx: &Context, name: &str) -> Self {
        Self {
            name: name.to_owned(),
            at_ms: ctx.now_ms(),
            maintenance_tag: ctx.policy.maintenance_tag.clone(),
            ..Self::default()
        }
    }

    /// Treats machines that do not run their pool's image as outdated, regardless of their revision annotation.
    pub(super) fn mark_machines_with_wrong_image_outdated(&mut self, document: &PoolsDocument) {
        for machine in &mut self.machines {
            let owner = self.owners.get(&machine.system_id);
            let pool = owner.and_then(|owner| owner.pool.as_ref());
            let pool = pool.and_then(|name| document.pools.iter().find(|it| it.name == *name));
            if pool.is_some_and(|pool| runs_other_image(machine, &pool.image)) {
                let annotations = &mut machine.workload_annotations;
                annotations.insert(REVISION.to_owned(), String::new());
            }
        }
    }

    /// Treats all members as up to date, so that a repair starts no rolling update.
    pub(super) fn treat_members_as_up_to_date(&mut self, spec: &ClusterSpec) {
        for machine in &mut self.machines {
            let owner = self.owners.get(&machine.system_id);
            let pool = owner.and_then(|owner| spec.pool(owner.pool.as_ref()?));
            let annotations = &mut machine.workload_annotations;
            if let Some((pool, revision)) = pool.zip(annotations.get_mut(REVISION)) {
                revision.clone_from(&pool.revision);
            }
        }
    }

    /// Whether a rolling restart has claimed the machine and has not begun its step. The claim ends without anyone's
    /// help: its holder continues, or any run drops it when the lease expires.
    pub(super) fn has_service_claim(&self, machine: &Machine) -> bool {
        machine.workload_annotations.contains_key(SERVICE)
            && !machine.locked
            && !self.tagged_for_maintenance.contains(&machine.system_id)
            && read_incident(machine)
                .service_attempt()
                .is_some_and(|it| it.phase == Phase::Claimed)
    }

    /// Treats machines as in service if a run first ends their step or waits for it: the repair of a process that has
    /// stopped, or the claim of a rolling restart. Returns each hostname, and whether that process has stopped.
    pub(super) fn assume_pending_steps_end(
        &mut self,
        is_lease_alive: fn(&str, Millis, Millis) -> bool,
    ) -> Vec<(String, bool)> {
        let mut ended = Vec::new();
        for index in 0..self.machines.len() {
            let machine = &self.machines[index];
            let step = read_incident(machine).attempt;
            let is_abandoned =
                step.is_some_and(|it| !is_lease_alive(&it.holder, it.renewed_ms, self.at_ms));
            // Once its step has begun, only a rolling restart resumes the work of another.
            let is_repair = repair_incident(machine).is_out_of_service()
                && !is_restart_or_test_running(&machine.workload_annotations)
                && !self.tagged_for_maintenance.contains(&machine.system_id);
            if is_repair && is_abandoned || self.has_service_claim(machine) {
                let machine = &mut self.machines[index];
                machine.workload_annotations.remove(REPAIR);
                machine.workload_annotations.remove(SERVICE);
                machine.tag_names.retain(|it| *it != self.maintenance_tag);
                ended.push((machine.hostname.clone(), is_abandoned));
            }
        }
        ended
    }

    /// Replaces equivalent revisions with the current one. `revisions` comes from [`PoolsDocument::revisions`].
    pub(super) fn unify_equivalent_revisions(&mut self, revisions: &BTreeMap<Rev, Rev>) {
        let machines = self.machines.iter_mut();
        for revision in machines.filter_map(|it| it.workload_annotations.get_mut(REVISION)) {
            if let Some(current) = revisions.get(revision) {
                revision.clone_from(current);
            }
        }
    }

    /// Hides in-use machines whose pool is unknown from the engine, which would release them.
    pub(super) fn hide_members_without_pool(&mut self) {
        self.machines.retain(|machine| {
            let owner = self.owners.get(&machine.system_id);
            let is_unassigned = is_in_use(machine) && owner.is_some_and(|it| it.pool.is_none());
            if is_unassigned {
                self.owners.remove(&machine.system_id);
                self.unassigned
                    .insert(machine.system_id.clone(), machine.clone());
            }
            !is_unassigned
        });
        self.index_machines();
    }

    pub(super) fn remove_machine(&mut self, system_id: &str) {
        self.machines.retain(|it| it.system_id != system_id);
        self.index_machines();
    }

    fn index_machines(&mut self) {
        if self.positions.len() != self.machines.len() {
            self.positions = self
                .machines
                .iter()
                .map(|it| it.system_id.clone())
                .zip(0..)
                .collect();
        }
    }

    /// Sorts machines that have the agent name or annotations of these pools into members and foreign machines.
    pub(super) fn classify_annotated_machines(&mut self, machines: Vec<Machine>, caller: &Caller) {
        for machine in machines {
            let owner = annotated_owner(&self.name, &machine);
            // Deploying a machine that is already allocated overwrites its agent name.
            if owner.cluster != self.name || has_left_pool(&machine) {
                continue;
            }
            if disowned_by(&machine).is_some() {
                self.disowned_nodes
                    .extend(machine.workload_annotations.get(DISOWNED).cloned());
            } else if !caller.owns(&machine) {
                self.foreign.insert(machine);
            } else if is_retiring(&machine) {
                let retiring = Retiring {
                    pool: owner.pool.unwrap_or_default(),
                    reason: removal_reason(&machine.workload_annotations),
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

    pub(super) fn add_annotated_members(&mut self, machines: &[Machine]) {
        for machine in machines {
            self.add_machine(machine.clone(), parse_owner(&machine.workload_annotations));
        }
    }

    pub(super) fn add_machine(&mut self, mut machine: Machine, owner: Option<Owner>) {
        if self.is_in_maintenance(&machine) {
            self.tagged_for_maintenance
                .insert(machine.system_id.clone());
        }
        // The tag makes the engine skip a machine that a rolling restart or a repair step is using.
        if is_restart_or_test_running(&machine.workload_annotations)
            || repair_incident(&machine).is_out_of_service()
        {
            machine.tag_names.push(self.maintenance_tag.clone());
        }
        // A machine whose status changes between two requests can be in both responses.
        if self.member_or_replaced(&machine.system_id).is_none() {
            self.owners
                .extend(owner.map(|owner| (machine.system_id.clone(), owner)));
            self.positions
                .insert(machine.system_id.clone(), self.machines.len());
            self.machines.push(machine);
        }
    }

    pub(super) fn machine(&self, system_id: &str) -> Option<&Machine> {
        self.machines.get(*self.positions.get(system_id)?)
    }

    /// Returns a member's [`machine_label`].
    pub(super) fn label(&self, machine: &Machine) -> String {
        let owner = self.owners.get(&machine.system_id);
        let pool = owner.and_then(|owner| owner.pool.as_deref());
        machine_label(&machine.hostname, pool.unwrap_or_default())
    }

    pub(super) fn member_or_replaced(&self, system_id: &str) -> Option<&Machine> {
        let retiring = self.retiring.get(system_id).map(|it| &it.machine);
        retiring.or_else(|| self.machine(system_id))
    }

    /// Returns a member's relation to its pool, in the terms of the repair state machine.
    pub(super) fn pool_membership_state(&self, machine: &Machine) -> Membership {
        let (id, annotations) = (&machine.system_id, &machine.workload_annotations);
        let has = |key| annotations.contains_key(key);
        let worker = self.cluster.find_worker(id);
        let created_ms = worker.and_then(|it| it.created_ms);
        let has_node = self
            .workers
            .as_ref()
            .is_some_and(|it| it.has_node_created_since(id, created_ms));
        let is_joining = !has(JOINED) || worker.is_some_and(|it| it.is_joining && !has_node);
        let unready = self.unready.get(id);
        let is_overdue = unready.is_some_and(|it| it.is_overdue(self.at_ms));
        match machine.status {
            NodeStatus::Releasing | NodeStatus::DiskErasing | NodeStatus::Ready => {
                Membership::Releasing
            }
            _ if has_failed_release(machine) => Membership::ReleaseFailed,
            NodeStatus::FailedDeployment => Membership::FailedToJoin,
            NodeStatus::Allocated | NodeStatus::Deploying => Membership::Joining,
            _ if is_joining && is_overdue => Membership::FailedToJoin,
            _ if is_joining => Membership::Joining,
            _ if has(LEAVING)
                || has(REMOVED)
                || repair_incident(machine).leaving_step().is_some() =>
            {
                Membership::Leaving
            }
            // Its workloads return only when `after_deploy` has run again. A step in progress must end first.
            _ if is_rejoining(machine)
                && read_incident(machine).attempt.is_none()
                && self.health_failure(machine).is_none()
                && !repair_incident(machine).is_open() =>
            {
                Membership::Joining
            }
            _ => Membership::InService,
        }
    }

    /// Returns the reason why a member is unhealthy.
    pub(super) fn health_failure(&self, machine: &Machine) -> Option<String> {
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
            None => last_stored_health_check_failure(machine),
        }
    }

    /// Whether the machine's incident says that its Node is NotReady, and the Node is Ready.
    pub(super) fn is_stored_failure_refuted(&self, machine: &Machine) -> bool {
        self.workers.as_ref().is_some_and(|workers| {
            workers.has_recovered_from(&machine.system_id, &repair_incident(machine).reason)
        })
    }

    pub(super) fn members(&self) -> impl Iterator<Item = (&Machine, &Owner)> {
        let machines = self.machines.iter();
        machines.filter_map(|machine| Some((machine, self.owners.get(&machine.system_id)?)))
    }

    pub(super) fn member_machines(&self) -> impl Iterator<Item = &Machine> {
        self.members().map(|(machine, _)| machine)
    }

    pub(super) fn pool_members(&self, pool: &str) -> impl Iterator<Item = &Machine> {
        let members = self.members();
        members.filter_map(move |(it, owner)| (owner.pool.as_deref() == Some(pool)).then_some(it))
    }

    pub(super) fn modifiable_member_machines(&self) -> impl Iterator<Item = &Machine> {
        self.member_machines()
            .filter(|it| is_modifiable_and_staying_in_pool(it))
    }

    pub(super) fn member(&self, system_id: &str) -> Option<(&Machine, &Owner)> {
        self.machine(system_id).zip(self.owners.get(system_id))
    }

    pub(super) fn annotation_timestamps(&self, key: &str) -> impl Iterator<Item = Millis> {
        self.member_machines()
            .filter_map(move |it| parse_timestamp(&it.workload_annotations, key))
    }

    pub(super) fn machine_for_node(&self, node: &str) -> Option<&Machine> {
        let mut members = self.members();
        let found = members.find(|(_, owner)| owner.node.as_deref() == Some(node));
        found.map(|(machine, _)| machine)
    }

    pub(super) fn machine_for_action(&self, action: &Action) -> Option<&Machine> {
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

    pub(super) fn to_spec_with_empty_pools(&self) -> ClusterSpec {
        let pools = self.members().filter_map(|(_, owner)| owner.pool.as_ref());
        let pools: BTreeSet<&String> = pools.collect();
        let mut spec = ClusterSpec::new(&self.name);
        spec.workers = pools.iter().map(|it| PoolSpec::worker(*it, 0)).collect();
        spec
    }

    pub(super) fn to_status_with_pause(&self) -> Status {
        self.to_status(self.is_paused().then(|| "Paused".to_owned()))
    }

    pub(super) fn to_status(&self, state: Option<String>) -> Status {
        let mut status = Status {
            at_ms: self.at_ms,
            state,
            ..Status::default()
        };
        for (machine, owner) in self.members() {
            status.machines.push(ObservedMachine {
                system_id: machine.system_id.clone(),
                hostname: machine.hostname.clone(),
                status: convert_machine_status(machine.status),
                label: machine.status_name.clone(),
                pool: owner.pool.clone().unwrap_or_default(),
                since_ms: self.at_ms,
                back: false,
            });
            status.nodes.push(self.to_node_status(machine, owner));
            let pool = owner.pool.as_deref().unwrap_or_default();
            let membership = self.pool_membership_state(machine);
            let failure = self.health_failure(machine);
            let repair = repair_status((machine, pool), membership, failure, self.at_ms);
            status.repairs.extend(repair);
        }
        for retiring in self.retiring.values() {
            let (machine, pool) = (&retiring.machine, &retiring.pool);
            let membership = Membership::Retiring(retiring.stage);
            let reason = Some(retiring.reason.clone());
            let repair = repair_status((machine, pool), membership, reason, self.at_ms);
            status.repairs.extend(repair);
        }
        status
    }

    /// Whether a user has cordoned a member's node, tainted it as out of service, or put it into Palette's maintenance
    /// mode.
    pub(super) fn is_cordoned_by_user(&self, system_id: &str) -> bool {
        self.cluster
            .find_worker(system_id)
            .is_some_and(|it| it.is_cordoned)
            || self
                .workers
                .as_ref()
                .is_some_and(|it| it.is_cordoned_by_user(system_id))
    }

    pub(super) fn is_in_maintenance(&self, machine: &Machine) -> bool {
        machine.tag_names.contains(&self.maintenance_tag)
    }

    pub(super) fn to_node_status(&self, machine: &Machine, owner: &Owner) -> ObservedNode {
        let annotations = &machine.workload_annotations;
        let is_ready = annotations.contains_key(JOINED)
            && !is_rejoining(machine)
            && self.health_failure(machine).is_none();
        ObservedNode {
            name: machine.hostname.clone(),
            uid: machine.system_id.clone(),
            system_id: Some(machine.system_id.clone()),
            pool: owner.pool.clone().unwrap_or_default(),
            zone: machine.zone.as_ref().map(|zone| zone.name.clone()),
            // The cluster back ends use the same state for a ready node.
            state: if is_ready {
                "Running".to_owned()
            } else {
                machine.status_name.clone()
            },
            ready: is_ready,
            cordoned: annotations.contains_key(LEAVING)
                || annotations.contains_key(REMOVED)
                || self.is_in_maintenance(machine),
            created_ms: parse_timestamp(annotations, CREATED),
            addresses: auto_ips::addresses_of(machine),
        }
    }

    pub(super) fn member_hostnames_or_error(&self) -> Result<Vec<String>, Error> {
        let retiring = self.retiring.values().map(|it| &it.machine);
        let machines = self.member_machines().chain(retiring);
        let machines: Vec<String> = machines.map(|it| it.hostname.clone()).collect();
        if machines.is_empty() {
            let message = format!("no machines found for \"{}\"", self.name);
            return Err(Error::new(ErrorKind::NotFound, message).with_hint(
                "check the name, and that the MAAS API key belongs to the machines' owner",
            ));
        }
        Ok(machines)
    }

    pub(super) fn add_annotations(&mut self, system_id: &str, found: Vec<(&'static str, String)>) {
        let mut machines = self.machines.iter_mut();
        let Some(machine) = machines.find(|it| it.system_id == system_id) else {
            return;
        };
        let annotations = &mut machine.workload_annotations;
        annotations.extend(found.into_iter().map(|(key, value)| (key.into(), value)));
        let created = annotations.entry(CREATED.to_owned());
        created.or_insert_with(|| self.at_ms.to_string());
        if let Some(owner) = parse_owner(annotations) {
            self.owners.insert(system_id.to_owned(), owner);
        }
    }

    pub(super) fn unknown_pool_warnings(&self) -> impl Iterator<Item = Problem> {
        self.unassigned.values().map(|machine| {
            let (name, hostname, id) = (&self.name, &machine.hostname, &machine.system_id);
            let message = format!(
                "skipping {hostname}: it was allocated for \"{name}\", but no annotation names its pool"
            );
            let annotation = format!("{NODE_ANNOTATION}={name}/POOL/{hostname}");
            let hint = message![
                "assign it to a pool with `",
                Suggestion::maas("machine", format!("set-workload-annotations {id} {annotation}")),
                "`, or release it with `",
                Suggestion::maas("machine", format!("release {id}")),
                "`"
            ];
            let warning = Problem::warning(UNCLEAR_MACHINE, message).hint(hint);
            warning.arg("machine", &**hostname)
        })
    }

    pub(super) fn readmission_times(&self) -> BTreeMap<String, Millis> {
        let machines = self.member_machines();
        let values = machines.filter_map(|it| it.workload_annotations.get(READMITTED));
        let entries = values.flat_map(|text| text.split(' '));
        let mut latest = BTreeMap::new();
        for (id, at) in entries.filter_map(|it| it.split_once('=')) {
            let at_ms = latest.entry(id.to_owned()).or_default();
            *at_ms = at.parse().unwrap_or(0).max(*at_ms);
        }
        latest
    }

    /// The members that accept annotations. A setting for the whole document is read from any of them.
    ///
    /// # Errors
    /// [`Forbidden`](ErrorKind::Forbidden) if all machines are locked or foreign. `failure` says what cannot be done.
    pub(super) fn annotatable_members(&self, failure: &str) -> Result<Vec<&Machine>, Error> {
        self.check_owner(failure)?;
        let unlocked: Vec<&Machine> = self.member_machines().filter(|it| !it.locked).collect();
        if unlocked.is_empty() {
            check_unlocked(self.member_machines(), failure)?;
        }
        Ok(unlocked)
    }

    pub(super) fn check_none_in_maintenance(&self) -> Result<(), Error> {
        let members = self.member_machines();
        let in_maintenance =
            members.filter(|it| self.tagged_for_maintenance.contains(&it.system_id));
        let hostnames = in_maintenance.map(|it| &*it.hostname).collect();
        inventory::reject_machines_in_maintenance(hostnames, "cannot delete the machine pools")
    }

    pub(super) fn is_paused(&self) -> bool {
        // A machine that was Broken when the pools were resumed still has the annotation when it returns.
        let resumed_ms = self.annotation_timestamps(RESUMED).max();
        // So does a stuck machine, which counts as a member again while it is being released.
        let members = self
            .member_machines()
            .filter(|it| !matches!(it.status, NodeStatus::Releasing | NodeStatus::DiskErasing));
        self.has_pause_tag
            || members
                .filter_map(|it| parse_timestamp(&it.workload_annotations, PAUSED))
                .any(|at_ms| Some(at_ms) >= resumed_ms)
    }

    /// Returns the members and replaced machines that may change without a MAAS event, or that are about to change.
    pub(super) fn changing_machines(&self) -> impl Iterator<Item = &Machine> {
        let changing = self.member_machines().filter(|machine| {
            self.pool_membership_state(machine) != Membership::InService
                || self.health_failure(machine).is_some()
                || self.is_in_maintenance(machine)
                || is_rejoining(machine)
                || repair_incident(machine).is_open()
                || !auto_ips::unassigned_ips_to_reserve(machine).is_empty()
        });
        changing.chain(self.retiring.values().map(|it| &it.machine))
    }

    pub(super) fn running_ids(&self) -> BTreeSet<String> {
        let running = self.members().filter(|(machine, _)| is_running(machine));
        running.map(|(it, _)| it.system_id.clone()).collect()
    }

    /// Treats new and unhealthy machines that started during the ready checks as unready until the next tick.
    pub(super) fn mark_unchecked_machines_unready(&mut self, checked: &BTreeSet<String>) {
        let was_ready = |it: &Machine| {
            it.workload_annotations.contains_key(JOINED) && !repair_incident(it).is_open()
        };
        let new = self.members().filter(|(machine, _)| {
            is_running(machine) && !was_ready(machine) && !checked.contains(&machine.system_id)
        });
        let new: Vec<String> = new.map(|(it, _)| it.system_id.clone()).collect();
        for system_id in new {
            let unready =
                Unready::without_timeout("ready checks have not run yet".to_owned(), self.at_ms);
            self.unready.insert(system_id, unready);
        }
    }

    pub(super) fn has_orphaned_nodes(&self) -> bool {
        self.workers.as_ref().is_some_and(|workers| {
            let is_leftover = |it: &Machine| {
                convert_machine_status(it.status).is_returning() && workers.has_node(&it.system_id)
            };
            // MAAS is read again after slow ready checks, so a release can end after the Nodes were listed.
            let mut system_ids = workers.system_ids();
            !workers.left_over.is_empty()
                || self.member_machines().any(is_leftover)
                || system_ids.any(|system_id| !self.owners.contains_key(system_id))
        })
    }
}

/// A machine that a repair has replaced, and that is not marked Broken yet.
pub(super) struct Retiring {
    pub(super) machine: Machine,
    pub(super) pool: String,
    pub(super) reason: String,
    pub(super) stage: Retirement,
}

impl Retiring {
    pub(super) const fn release_stage_from_status(machine: &Machine) -> Retirement {
        match machine.status {
            NodeStatus::Releasing | NodeStatus::DiskErasing => Retirement::Releasing,
            NodeStatus::Broken | NodeStatus::New => Retirement::Finished,
            _ => Retirement::NotReleased,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Unready {
    pub(super) reason: String,
    pub(super) since_ms: Millis,
    pub(super) within_ms: Millis,
    /// The part of the time since `since_ms` that counts towards a replacement.
    pub(super) counted_ms: Millis,
    /// Applies when that time is over, if the machine was ready before.
    pub(super) on_timeout: TimeoutAction,
}

impl Unready {
    /// Creates the state of a machine that has failed no check, and therefore never times out.
    pub(super) fn without_timeout(reason: String, since_ms: Millis) -> Self {
        Self {
            reason,
            since_ms,
            within_ms: Millis::MAX,
            counted_ms: 0,
            on_timeout: TimeoutAction::Keep,
        }
    }

    pub(super) fn has_no_timeout(&self) -> bool {
        self.within_ms == Millis::MAX
    }

    pub(super) fn is_overdue(&self, now: Millis) -> bool {
        now.saturating_sub(self.since_ms) >= self.within_ms
    }

    pub(super) fn must_be_replaced(&self) -> bool {
        self.on_timeout != TimeoutAction::Keep && self.counted_ms >= self.within_ms
    }

    /// Whether the pool must replace the machine with a different one.
    pub(super) fn needs_different_machine(&self) -> bool {
        self.on_timeout == TimeoutAction::Replace && self.must_be_replaced()
    }
}

/// The response to an in-use machine that stays unready for too long.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TimeoutAction {
    Keep,
    Redeploy,
    Replace,
}
