//! The leases of one operation, and its detection of concurrent controllers.

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use lifecycle_core::{Action, Millis, Owner, Verb};
use sdk_transport::Error;

use super::progress::Hosts;
use crate::Problem;
use crate::pools::context::Context;
use crate::pools::context::desired_state::DesiredState;
use crate::pools::context::error_codes::{OTHER_DOCUMENT, OTHER_PROGRAM};
use crate::pools::observe::revision::effective_revision;
use crate::pools::observe::snapshot::Snapshot;
use crate::pools::store::lease::{
    ActiveController, ControllerId, DELETION_FINGERPRINT, LeaseHolder, other_lease_holder,
};
use crate::pools::store::member::Member;
use crate::pools::store::{RELEASE_EVENTS, last_event_by_current_user};
use crate::reconcile::Reporter;

/// How long a controller may take to annotate a machine that it has allocated.
const ANNOTATION_GRACE_MS: Millis = 120_000;

/// Returns the other controller for whose lease a release or the cancellation of a drain must wait.
///
/// The abandoned drains of a pool are cancelled together. If one were cancelled first, the engine would continue the
/// other, and release a machine that the plan keeps.
pub(crate) fn find_awaited_lease_holder(
    snapshot: &Snapshot,
    action: &Action,
    actions: &[Action],
    own: &ControllerId,
) -> Option<ControllerId> {
    let machine = snapshot.machine_for_action(action)?;
    let holder_of = |member: &Member| other_lease_holder(member, own, snapshot.at_ms);
    match action.verb {
        Verb::Release { .. } => holder_of(machine),
        Verb::CancelDrain { .. } if machine.controller.as_ref() != Some(&own.to_string()) => {
            actions
                .iter()
                .filter(|other| matches!(other.verb, Verb::CancelDrain { .. }))
                .filter_map(|other| snapshot.machine_for_action(other))
                .filter(|member| member.pool_name() == machine.pool_name())
                .find_map(holder_of)
        }
        _ => None,
    }
}

/// Evidence of another controller's work on a machine.
pub(crate) struct ForeignWrite {
    controller: ControllerId,
    hostname: String,
    at_ms: Millis,
    /// The fingerprint of its document. Older versions do not write it.
    fingerprint: Option<String>,
    /// Whether the machine's revision differs from the desired one.
    differs: bool,
}

impl ForeignWrite {
    fn from_annotations(machine: &Member, owner: &Owner, desired: &DesiredState) -> Option<Self> {
        let created = machine.created.at_ms();
        let leaving = machine.leaving.at_ms();
        let template = desired.pool_template(owner);
        let compared = template.zip(effective_revision(machine, desired));
        // A departing machine's revision says nothing about the controller that drains it.
        let differs = leaving.is_none()
            && compared.is_some_and(|(template, revision)| template.revision != revision);
        Some(Self {
            controller: ControllerId::parse(machine.controller.as_ref()?)?,
            hostname: machine.hostname.clone(),
            at_ms: created.max(leaving)?,
            fingerprint: machine.fingerprint.clone(),
            differs,
        })
    }
}

/// Finds the controllers that released the `departed` machines. For a Ready machine, only the event log shows that.
pub(crate) async fn find_releases_by_other_controllers(
    ctx: &Context,
    snapshot: &Snapshot,
    departed: Hosts,
) -> Result<Vec<ForeignWrite>, Error> {
    let mut writes = Vec::new();
    for (id, hostname) in departed {
        let Some(event) = last_event_by_current_user(ctx, &id, &RELEASE_EVENTS).await? else {
            continue;
        };
        let Some(holder) = LeaseHolder::from_event(&event.description) else {
            continue;
        };

        writes.push(ForeignWrite {
            controller: holder.controller,
            hostname,
            at_ms: event
                .created
                .map_or(snapshot.at_ms, Timestamp::as_millisecond),
            fingerprint: holder.fingerprint,
            differs: false,
        });
    }

    Ok(writes)
}

/// The identity under which this operation takes leases, and its knowledge of other controllers.
#[derive(Default)]
pub(crate) struct Lease {
    controller: Option<ActiveController>,
    fingerprint: String,
    /// Other controllers that have been reported.
    known_controllers: BTreeSet<String>,
    /// When each allocated machine without annotations was first observed, by system ID.
    just_allocated: BTreeMap<String, Millis>,
    are_pools_deleted_by_other: bool,
    /// The fingerprints that the members had when the run was planned. A watch has no such plan.
    opening_documents: Option<BTreeSet<String>>,
}

impl Lease {
    pub(crate) fn set_document_hash(&mut self, fingerprint: &str) {
        fingerprint.clone_into(&mut self.fingerprint);
    }

    /// Drops the controller ID, so that a changed document counts as newer than those of other controllers.
    pub(crate) fn reset_controller_id(&mut self) {
        self.controller = None;
    }

    pub(crate) const fn are_pools_deleted_by_other(&self) -> bool {
        self.are_pools_deleted_by_other
    }

    /// Whether another controller may be about to annotate any machine that it has allocated.
    pub(crate) fn may_other_controller_be_allocating(&self, now: Millis) -> bool {
        let mut ids = self.just_allocated.keys();
        ids.any(|id| self.is_newly_allocated(id, now))
    }

    /// Sets the start time by which concurrent controllers are ordered.
    pub(crate) fn set_start_time(&mut self, since_ms: Millis) {
        self.controller = Some(ActiveController::register(since_ms));
    }

    pub(crate) fn set_opening_documents(&mut self, snapshot: &Snapshot) {
        let members = snapshot.member_machines();
        self.opening_documents = Some(
            members
                .filter_map(|machine| machine.fingerprint.clone())
                .collect(),
        );
    }

    /// Whether a controller with the same start time has applied its document between this run's plan and its first step.
    fn is_overtaken_by(
        &self,
        write: &ForeignWrite,
        own: &ControllerId,
        snapshot: &Snapshot,
    ) -> bool {
        let documents = self
            .opening_documents
            .as_ref()
            .zip(write.fingerprint.as_ref());
        write.controller.since_ms == own.since_ms
            && self.fingerprint != DELETION_FINGERPRINT
            && documents.is_some_and(|(opening, other)| !opening.contains(other))
            && snapshot
                .member_machines()
                .all(|machine| machine.controller != Some(own.to_string()))
    }

    pub(crate) fn controller_id(&mut self, report: &Reporter) -> &ControllerId {
        let register = || ActiveController::register(report.now_ms());
        &self.controller.get_or_insert_with(register).id
    }

    pub(crate) fn holder(&mut self, report: &Reporter) -> LeaseHolder {
        LeaseHolder {
            controller: self.controller_id(report).clone(),
            fingerprint: Some(self.fingerprint.clone()),
        }
    }

    /// Whether the machine names this controller and its document.
    pub(crate) fn is_recorded_on(&mut self, machine: &Member, report: &Reporter) -> bool {
        machine.controller == Some(self.controller_id(report).to_string())
            && machine.fingerprint.as_ref() == Some(&self.fingerprint)
    }

    /// Whether another controller may be about to annotate this machine.
    pub(crate) fn is_newly_allocated(&self, system_id: &str, now: Millis) -> bool {
        let since = self.just_allocated.get(system_id);
        since.is_none_or(|since| now.saturating_sub(*since) < ANNOTATION_GRACE_MS)
    }

    pub(crate) fn track_unannotated_machines(&mut self, snapshot: &Snapshot) {
        let known = std::mem::take(&mut self.just_allocated);
        let unannotated = snapshot.members().filter(|(_, owner)| owner.node.is_none());
        let since = unannotated.map(|(machine, _)| {
            let id = machine.system_id.clone();
            let since = known.get(&id).copied().unwrap_or(snapshot.at_ms);
            (id, since)
        });
        self.just_allocated = since.collect();
    }

    /// Warns once about each other controller. Fails if a controller that started later applies a different document.
    pub(crate) fn detect_other_controllers(
        &mut self,
        desired: &DesiredState,
        snapshot: &Snapshot,
        releases: Vec<ForeignWrite>,
        report: &Reporter,
    ) -> Result<(), Error> {
        let own = self.controller_id(report).clone();
        let name = &desired.spec.id;

        let members = snapshot.members();
        let writes = members
            .filter_map(|(machine, owner)| ForeignWrite::from_annotations(machine, owner, desired));
        for write in writes.chain(releases) {
            if write.controller == own {
                continue;
            }
            let is_overtaken = self.is_overtaken_by(&write, &own, snapshot);
            if write.at_ms <= own.since_ms && !is_overtaken {
                continue;
            }

            let differs = match &write.fingerprint {
                Some(fingerprint) => *fingerprint != desired.fingerprint,
                None => write.differs,
            };
            let instance = &write.controller.instance;
            let hostname = &write.hostname;
            let deletes = write.fingerprint.as_deref() == Some(DELETION_FINGERPRINT);
            // With equal start times, a deletion counts as later. The name breaks ties the same way for both.
            let own_deletes = desired.fingerprint == DELETION_FINGERPRINT;
            let is_later = (write.controller.since_ms, deletes, instance)
                > (own.since_ms, own_deletes, &own.instance);

            if differs && (is_later || is_overtaken) {
                self.are_pools_deleted_by_other = deletes;
                let (activity, hint) = if deletes {
                    (
                        "deleting machine pools",
                        "wait until the deletion has finished",
                    )
                } else {
                    (
                        "applying a different document named",
                        "stop one of the processes, or change `name` in one of the documents",
                    )
                };
                let message = format!("another process is {activity} \"{name}\"");
                return Err(Error::refused(OTHER_DOCUMENT, message)
                    .with_evidence("process", instance)
                    .with_evidence("seen on", hostname)
                    .with_hint(hint));
            }

            if self.known_controllers.insert(instance.clone()) {
                let message =
                    format!("another process is also managing \"{name}\"; both will continue");
                report.warn(
                    Problem::warning(OTHER_PROGRAM, message).with_evidence("process", instance),
                );
            }
        }

        Ok(())
    }
}
