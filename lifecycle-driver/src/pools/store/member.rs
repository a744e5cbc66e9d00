//! A machine with its parsed record. Code outside `store` sees annotations and tags only through this type.

use std::borrow::Borrow;
use std::collections::BTreeSet;
use std::ops::Deref;
use std::sync::{Arc, LazyLock};

use lifecycle_core::repair::{Incident, Phase};
use lifecycle_core::{Erase, Millis, Owner, Policy, Rev};
use maas_client::compatibility::ServerVersion;
use maas_client::{Machine, NodeStatus, PowerState, reserved_by};

use super::annotations::{
    ADDRESSES, ADOPTED, BROKEN, BY, COMPLETE, CREATED, DISOWNED, DOCUMENT, EARLY_HOOK, ERASE,
    JOINED, LEAVING, MEMBERS, MEMORY, NEW, NODE_ANNOTATION, NOTHING_KEPT, PAUSED, PROTECTION,
    READMITTED, REJOINING, REMOVED, RENEWED, REPAIR, RESERVED_ADDRESSES, RESUMED, RETIRING,
    REVISION, SAVED_PLAN_ID, SIZES, STARTED, TESTED, WORKER, adoption_tag, parse_addresses,
    parse_owner, pool_tag,
};
use super::incident::merge_incident;
use super::service_annotation::{self, JobProgress, SERVICE};
use super::sizes::{SizeOverrides, parse_size_overrides};
use crate::status::repairs::repair_incident;

static MAINTENANCE_TAG: LazyLock<String> = LazyLock::new(|| Policy::default().maintenance_tag);

/// The record that an event has happened to a machine.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Mark {
    Absent,
    At(Millis),
    /// A user has edited the annotation. The event still counts.
    UnknownTime,
}

impl Mark {
    fn parse(text: Option<&String>) -> Self {
        text.map_or(Self::Absent, |text| {
            text.parse().map_or(Self::UnknownTime, Self::At)
        })
    }

    pub(crate) fn is_set(self) -> bool {
        self != Self::Absent
    }

    pub(crate) const fn at_ms(self) -> Option<Millis> {
        match self {
            Self::At(at_ms) => Some(at_ms),
            Self::Absent | Self::UnknownTime => None,
        }
    }
}

/// A member of a pool, or a machine that may become one. The record of a free machine is empty.
///
/// Clones share the record, because every tick copies all machines.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Member(Arc<Record>);

/// It dereferences to the machine as MAAS returned it. [`annotations`](super::annotations) describes each stored value.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Record {
    machine: Arc<Machine>,
    /// The version of the server, which decides what the fields of the machine mean.
    pub(crate) maas_version: ServerVersion,

    /// The document, pool and node that the machine claims to belong to.
    pub(crate) assignment: Option<Owner>,
    /// The same as `document/pool/node`, which its Kubernetes Node has too.
    pub(crate) node_path: Option<String>,
    pub(crate) disowned_node_path: Option<String>,
    pub(crate) revision: Option<Rev>,
    pub(crate) saved_plan_id: Option<String>,
    pub(crate) is_worker: bool,
    pub(crate) is_in_maintenance: bool,

    pub(crate) created: Mark,
    pub(crate) adopted: Mark,
    pub(crate) tested: Mark,
    pub(crate) started: Mark,
    pub(crate) joined: Mark,
    pub(crate) leaving: Mark,
    pub(crate) removed: Mark,
    pub(crate) has_cancelled_release: bool,
    /// Whether `after_deploy` has been started before the machine was ready.
    pub(crate) has_early_hook: bool,

    /// The controller that allocated the machine or is draining it.
    pub(crate) controller: Option<String>,
    /// The fingerprint of that controller's document.
    pub(crate) fingerprint: Option<String>,
    pub(crate) renewed: Mark,

    pub(crate) erase: Erase,
    pub(crate) is_new_to_pool: bool,
    pub(crate) hides_no_disks: bool,
    pub(crate) disk_list_json: Option<String>,
    pub(crate) auto_addresses: BTreeSet<String>,
    pub(crate) reserved_addresses: BTreeSet<String>,

    /// The incident, including the step of a rolling restart.
    pub(crate) incident: Incident,
    /// The incident without that step.
    pub(crate) repair: Incident,
    pub(crate) has_repair_record: bool,
    pub(crate) job: Option<JobProgress>,
    /// If set, a newer release may have the machine out of service.
    pub(crate) has_unreadable_job: bool,
    pub(crate) broken_reason: Option<String>,
    /// The pool that a replaced machine has left.
    pub(crate) retiring_from: Option<String>,

    // Copies of the state of the whole document.
    pub(crate) complete: Mark,
    pub(crate) paused: Mark,
    pub(crate) resumed: Mark,
    pub(crate) readmitted: Vec<(String, Millis)>,
    pub(crate) sizes: Option<SizeOverrides>,
    pub(crate) listed_members: BTreeSet<String>,
}

impl Member {
    pub(crate) fn parse(machine: impl Into<Arc<Machine>>, maas_version: ServerVersion) -> Self {
        let machine = machine.into();
        let annotations = &machine.workload_annotations;
        let text = |key| annotations.get(key).cloned();
        let has = |key| annotations.contains_key(key);
        let mark = |key| Mark::parse(annotations.get(key));
        let repair = repair_incident(&machine);
        let job = JobProgress::parse(annotations);

        Self(Arc::new(Record {
            maas_version,
            assignment: parse_owner(annotations),
            is_in_maintenance: machine.tag_names.contains(&MAINTENANCE_TAG),
            node_path: text(NODE_ANNOTATION),
            revision: text(REVISION),
            controller: text(BY),
            fingerprint: text(DOCUMENT),
            saved_plan_id: text(SAVED_PLAN_ID),
            broken_reason: text(BROKEN),
            retiring_from: text(RETIRING),
            disowned_node_path: text(DISOWNED),
            disk_list_json: text(PROTECTION),
            is_worker: has(WORKER),
            is_new_to_pool: has(NEW),
            hides_no_disks: has(NOTHING_KEPT),
            has_cancelled_release: has(REJOINING),
            has_repair_record: has(REPAIR),
            created: mark(CREATED),
            adopted: mark(ADOPTED),
            tested: mark(TESTED),
            has_early_hook: mark(EARLY_HOOK).is_set(),
            started: mark(STARTED),
            joined: mark(JOINED),
            leaving: mark(LEAVING),
            renewed: mark(RENEWED),
            complete: mark(COMPLETE),
            removed: mark(REMOVED),
            paused: mark(PAUSED),
            resumed: mark(RESUMED),
            erase: match text(ERASE).as_deref() {
                Some("quick") => Erase::Quick,
                Some("secure") => Erase::Secure,
                _ => Erase::None,
            },
            auto_addresses: parse_addresses(annotations, ADDRESSES),
            reserved_addresses: parse_addresses(annotations, RESERVED_ADDRESSES),
            readmitted: parse_readmissions(&text(READMITTED).unwrap_or_default()),
            listed_members: parse_member_list(&text(MEMBERS).unwrap_or_default()),
            sizes: text(SIZES).as_deref().map(parse_size_overrides),
            incident: merge_incident(
                repair.clone(),
                job.clone(),
                machine.current_installation_result_id,
            ),
            has_unreadable_job: has(SERVICE) && job.is_none(),
            repair,
            job,
            machine,
        }))
    }

    fn edited(mut self, edit: impl FnOnce(&mut Record)) -> Self {
        edit(Arc::make_mut(&mut self.0));
        self
    }

    /// Whether both are clones of one observation.
    pub(crate) fn is_same_observation(&self, other: &Self) -> bool {
        Arc::ptr_eq(&self.0, &other.0)
    }

    pub(crate) fn as_machine(&self) -> &Machine {
        &self.machine
    }

    pub(crate) fn into_machine(self) -> Machine {
        Arc::unwrap_or_clone(Arc::unwrap_or_clone(self.0).machine)
    }

    /// Palette and Cluster API record on their own objects that a worker has joined.
    pub(crate) fn into_cluster_worker(self, at_ms: Millis) -> Self {
        self.edited(|record| record.joined = Mark::At(at_ms))
    }

    /// Returns the machine as it is after a write.
    pub(crate) fn with_annotations<'k>(
        &self,
        updates: impl IntoIterator<Item = (&'k str, String)>,
    ) -> Self {
        let mut machine = self.as_machine().clone();
        machine.workload_annotations.extend(
            updates
                .into_iter()
                .map(|(key, value)| (key.to_owned(), value)),
        );
        Self::parse(machine, self.maas_version)
    }

    pub(crate) fn runs_from_memory(&self) -> bool {
        self.maas_version.runs_from_memory(self)
    }

    pub(crate) fn with_pool_tag(self, tag: &str) -> Self {
        self.edited(|record| {
            Arc::make_mut(&mut record.machine)
                .tag_names
                .push(tag.to_owned());
        })
    }

    pub(crate) fn without_pool_tag(&self, tag: &str) -> Self {
        self.clone().edited(|record| {
            Arc::make_mut(&mut record.machine)
                .tag_names
                .retain(|name| name != tag);
        })
    }

    /// Returns the machine with the power state that its BMC has just reported.
    pub(crate) fn with_power_state(&self, state: PowerState) -> Self {
        self.clone()
            .edited(|record| Arc::make_mut(&mut record.machine).power_state = state)
    }

    /// Returns the name of its machine pool, or an empty string.
    pub(crate) fn pool_name(&self) -> &str {
        self.assignment
            .as_ref()
            .and_then(|owner| owner.pool.as_deref())
            .unwrap_or_default()
    }

    /// Returns the document that has disowned the machine, unless the machine has joined a pool since.
    pub(crate) fn disowned_by(&self) -> Option<&str> {
        match (&self.disowned_node_path, &self.node_path) {
            (Some(path), None) => path.split('/').next(),
            _ => None,
        }
    }

    /// Returns why a removed machine leaves its pool.
    pub(crate) fn removal_reason(&self) -> String {
        self.broken_reason
            .as_deref()
            .unwrap_or("an operator has removed it")
            .to_owned()
    }

    /// Whether a rolling restart or rolling test has begun on the machine, and has not finished.
    pub(crate) fn is_being_serviced(&self) -> bool {
        self.has_unreadable_job
            || self
                .job
                .as_ref()
                .is_some_and(|job| job.phase != service_annotation::Phase::Done)
    }

    /// Whether `after_deploy` may have put the machine into use, so that `before_release` must undo that.
    pub(crate) fn may_be_in_use(&self) -> bool {
        self.joined.is_set() || self.has_early_hook
    }

    /// Whether maintenance, a rolling restart or a repair step is using the machine.
    pub(crate) fn is_out_of_service(&self) -> bool {
        self.is_in_maintenance || self.is_being_serviced() || self.repair.is_out_of_service()
    }

    /// Whether a rolling restart has claimed the machine and has not begun its step. The claim ends without
    /// intervention: its holder continues, or any run drops it when the lease expires.
    pub(crate) fn has_service_claim(&self) -> bool {
        let is_claimed = self
            .incident
            .service_attempt()
            .is_some_and(|attempt| attempt.phase == Phase::Claimed);
        is_claimed && self.job.is_some() && !self.locked && !self.is_in_maintenance
    }

    /// Whether the machine is in the status Failed testing after a repair's test step, and no further step is running.
    pub(crate) fn has_failed_repair_tests(&self) -> bool {
        self.status == NodeStatus::FailedTesting
            && self.incident.has_failed_tests
            && self.incident.attempt.is_none()
    }

    /// Returns the result of the last recorded health check, for a caller that cannot run the checks itself.
    pub(crate) fn stored_health_failure(&self) -> Option<String> {
        self.repair.is_open().then(|| self.repair.reason.clone())
    }

    /// Compares the stored text, which includes the fields that only a newer release knows.
    pub(crate) fn has_same_incident(&self, other: &Self) -> bool {
        [REPAIR, SERVICE]
            .iter()
            .all(|key| self.workload_annotations.get(*key) == other.workload_annotations.get(*key))
    }

    /// Returns when this copy of the engine's memory was written, and its JSON text.
    pub(crate) fn stored_memory(&self) -> Option<(Millis, &str)> {
        let (at_ms, json) = self.workload_annotations.get(MEMORY)?.split_once(' ')?;
        Some((at_ms.parse().ok()?, json))
    }

    pub(crate) fn is_managed_by_juju(&self) -> bool {
        self.workload_annotations
            .keys()
            .any(|key| key.starts_with("juju-"))
    }

    pub(crate) fn has_pool_tag(&self, tag: &str) -> bool {
        self.tag_names.iter().any(|name| name == tag)
    }

    pub(crate) fn tags_with_prefix(&self, prefix: &str) -> impl Iterator<Item = &str> {
        let tags = self.tag_names.iter().map(String::as_str);
        tags.filter(move |tag| tag.starts_with(prefix))
    }

    pub(crate) fn has_adoption_tag(&self, document: &str) -> bool {
        self.tag_names.contains(&adoption_tag(document))
    }

    /// Returns its pool tags and its adoption tag.
    pub(crate) fn tags_of_document(&self, document: &str) -> Vec<&String> {
        let prefix = pool_tag(document, "");
        let adoption = adoption_tag(document);
        self.tag_names
            .iter()
            .filter(|name| name.starts_with(&prefix) || **name == adoption)
            .collect()
    }

    /// Returns the tag that reserves the machine for another pool.
    pub(crate) fn reservation_other_than(&self, tag: &str) -> Option<&str> {
        reserved_by(&self.tag_names, &[tag])
    }

    pub(crate) fn matches_tag_filter(&self, tags: &[String]) -> bool {
        tags.iter().all(|tag| self.tag_names.contains(tag))
    }
}

/// Returns no system IDs if somebody has edited the list, which could make the requests for its machines fail.
fn parse_member_list(text: &str) -> BTreeSet<String> {
    let system_ids: BTreeSet<String> = text.split_whitespace().map(str::to_owned).collect();
    if system_ids.iter().all(|id| is_system_id(id)) {
        system_ids
    } else {
        BTreeSet::new()
    }
}

/// MAAS generates six letters and digits. Machines from before MAAS 2.0 have `node-` and a UUID.
fn is_system_id(word: &str) -> bool {
    let is_alphanumeric = |text: &str| text.bytes().all(|byte| byte.is_ascii_alphanumeric());
    match word.strip_prefix("node-") {
        Some(uuid) => uuid.len() == 36 && uuid.split('-').all(is_alphanumeric),
        None => word.len() == 6 && is_alphanumeric(word),
    }
}

fn parse_readmissions(text: &str) -> Vec<(String, Millis)> {
    let entries = text.split(' ').filter_map(|entry| entry.split_once('='));
    entries
        .map(|(id, at_ms)| (id.to_owned(), at_ms.parse().unwrap_or(0)))
        .collect()
}

impl Deref for Member {
    type Target = Record;

    fn deref(&self) -> &Record {
        &self.0
    }
}

impl Deref for Record {
    type Target = Machine;

    fn deref(&self) -> &Machine {
        &self.machine
    }
}

impl Borrow<Machine> for Member {
    fn borrow(&self) -> &Machine {
        self
    }
}
