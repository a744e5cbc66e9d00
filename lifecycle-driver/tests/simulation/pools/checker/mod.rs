//! Compares every write with the promises in `docs/guarantees.md`.
//!
//! The checker reads the simulator's own state and calls no code of the driver or the engine. Each promise has a
//! module.

mod blockers;
mod capacity;
mod claims;
mod disks;
mod fences;
mod limits;
mod objects;
mod ownership;
mod plans;
mod power;
mod results;
pub(super) mod run;
mod serving;
pub(super) mod settings;
mod windows;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use sdk_transport::Error;
use testbed::Region;
use testbed::kubernetes::is_ready;

use self::disks::KeptDisks;
use self::power::Shutdowns;
use self::run::{Disturbance, Expectation, ReviewedPlan, Run};
use self::settings::{Settings, uid};
use super::document::{Document, Pool};
use super::host::{Holder, Host};
use super::hosts::Hosts;
use super::steps::{Command, OtherAction};
use crate::checks::{Check, Verdict};
use crate::exemptions::Exemption;
use crate::network::{Call, Failure};
use crate::region_state::RegionState;
use crate::requests::{Kind, Write, system_id_in};
use crate::sightings::{GAP_MS, Lookups, OUTSIDE, Sightings, machine_key, power_key, release_key};
use crate::trace::Trace;
use lifecycle_driver::Risk;

/// A command observes the pools at this interval, and a tick takes some time.
const POLL_MS: i64 = 60_000 + 2 * GAP_MS;
/// MAAS shows a power state that is up to five minutes old.
const STALE_POWER_MS: i64 = 5 * 60_000 + POLL_MS;
/// The setting with which MAAS erases every released machine.
pub(super) const ERASE_ON_RELEASE: &str = "enable_disk_erasing_on_release";

pub(super) struct Checker {
    trace: Arc<Trace>,
    region: Region,
    pub(super) hosts: Hosts,
    pub(super) saved_plans: Vec<ReviewedPlan>,
    /// Every version of the document, with the time when it was saved.
    documents: Vec<(i64, Arc<Document>)>,
    /// The commands that are running, by process.
    pub(crate) runs: BTreeMap<usize, Run>,
    stored: RegionState,
    sightings: Sightings,
    lookups: Lookups,
    /// The UIDs of the Nodes that were Ready at the last synchronization.
    ready_nodes: BTreeSet<String>,
    /// When a machine last failed or was powered off by a person.
    failure_ms: Option<i64>,
    /// When a machine or a hook last failed, either of which can suspend an update.
    setback_ms: Option<i64>,
    erases_on_release: bool,
    /// The risks that the user accepts.
    pub(crate) allowed: Vec<Risk>,
    /// When the last command that created the cluster started.
    cluster_applied_ms: Option<i64>,
    disks: KeptDisks,
    shutdowns: Shutdowns,
    settings: Settings,
}

/// A write to a machine, before it takes effect.
struct Attempt<'a> {
    write: &'a Write,
    run: &'a Run,
    host: &'a Host,
    /// The documents that the process may be using.
    documents: Vec<&'a Document>,
}

impl Attempt<'_> {
    /// Returns the machine's pool in each document.
    fn pools(&self) -> impl Iterator<Item = Pool<'_>> {
        self.documents
            .iter()
            .filter_map(|it| it.pool(self.host.pool()?))
    }

    fn knows_kubernetes(&self) -> bool {
        !self.documents.is_empty() && self.documents.iter().all(|it| it.has_kubernetes())
    }

    fn describe(&self) -> String {
        format!(
            "#{} ({}) sent {:?} for {}",
            self.write.process,
            self.run.step,
            self.write.kind,
            self.host.name()
        )
    }
}

impl Checker {
    pub(super) fn new(trace: Arc<Trace>, region: Region, hosts: Hosts, document: Document) -> Self {
        Self {
            trace,
            region,
            hosts,
            saved_plans: Vec::new(),
            documents: vec![(0, Arc::new(document))],
            runs: BTreeMap::new(),
            stored: RegionState::default(),
            sightings: Sightings::default(),
            lookups: Lookups::default(),
            ready_nodes: BTreeSet::new(),
            failure_ms: None,
            setback_ms: None,
            erases_on_release: false,
            allowed: Vec::new(),
            cluster_applied_ms: None,
            disks: KeptDisks::default(),
            shutdowns: Shutdowns::default(),
            settings: Settings::default(),
        }
    }

    pub(super) fn sync(&mut self) {
        let now_ms = self.trace.now_ms();
        for system_id in self.hosts.sync(now_ms) {
            self.record_outside_change(&system_id);
            self.record_allocation_by_palette(&system_id);
        }
        self.shutdowns.update(&self.hosts, now_ms);
        self.forget_unrecorded_settings();

        let ready = self.hosts.cluster.nodes.values().filter(|it| is_ready(it));
        let ready = BTreeSet::from_iter(ready.map(uid));
        for node in ready.symmetric_difference(&self.ready_nodes) {
            self.sightings.record_change(node.clone(), OUTSIDE, now_ms);
        }
        self.ready_nodes = ready;

        let members = self.hosts.members().count() as u64;
        self.runs
            .values_mut()
            .for_each(|run| run.peak_members = run.peak_members.max(members));
    }

    pub(super) fn sync_if_stale(&mut self) {
        if self.trace.now_ms() - self.hosts.synced_ms > 5000 {
            self.sync();
        }
    }

    pub(super) fn document(&self) -> Arc<Document> {
        self.documents.last().unwrap().1.clone()
    }

    pub(super) fn set_document(&mut self, document: Document) {
        self.settings.record_edit(&self.document(), &document);
        self.documents
            .push((self.trace.now_ms(), Arc::new(document)));
        self.restart_watch_limits();
    }

    /// A watch reloads its file at each poll. It may still act on a version that has just been replaced.
    fn documents_of<'a>(&'a self, run: &'a Run) -> Vec<&'a Document> {
        match run.command {
            Command::Watch => {
                let cutoff_ms = run.started_ms.max(self.trace.now_ms() - POLL_MS);
                let oldest = self
                    .documents
                    .iter()
                    .rposition(|(at_ms, _)| *at_ms <= cutoff_ms);
                self.documents[oldest.unwrap_or(0)..]
                    .iter()
                    .map(|(_, it)| &**it)
                    .collect()
            }
            _ if run.has_document() => vec![&run.document],
            _ => Vec::new(),
        }
    }

    /// Whether someone else has changed the machine since the process last read it, just before the write.
    fn is_unseen(&self, write: &Write, host: &Host) -> bool {
        self.sightings.is_unseen(write, &machine_key(host.id()))
    }

    fn is_power_unseen(&self, write: &Write, host: &Host) -> bool {
        self.is_unseen(write, host) && self.sightings.is_unseen(write, &power_key(host.id()))
    }

    fn is_node_unseen(&self, write: &Write, host: &Host) -> bool {
        let node = self.hosts.node(host);
        node.is_some_and(|it| self.sightings.is_unseen(write, &uid(it)))
    }

    /// Whether someone else has changed the machine or its Node after the observation on which the write is based.
    fn has_just_changed(&self, write: &Write, host: &Host) -> bool {
        let keys = [Some(machine_key(host.id())), self.hosts.node(host).map(uid)];
        self.sightings
            .any_is_recent(write, |key| keys.iter().flatten().any(|it| it == key))
    }

    pub(super) fn disturb(&mut self, disturbance: Disturbance) {
        if matches!(disturbance, Disturbance::Health | Disturbance::Hook) {
            self.setback_ms = Some(self.trace.now_ms());
        }
        if disturbance == Disturbance::Health {
            self.failure_ms = self.setback_ms;
        }
        self.runs
            .values_mut()
            .for_each(|run| run.disturbances.extend([disturbance]));
    }

    /// A lost response is no interference: the promises hold in spite of it.
    pub(super) fn record_failure(&mut self, process: usize, failure: Failure) {
        if failure == Failure::Deadline
            && let Some(run) = self.runs.get_mut(&process)
        {
            run.disturbances.insert(Disturbance::Deadline);
        }
        if let Some(run) = self
            .runs
            .get_mut(&process)
            .filter(|_| failure == Failure::Outage)
        {
            run.disturbances.insert(Disturbance::Outage);
        }
    }

    pub(super) fn record_kubernetes_failure(&mut self, process: usize) {
        if let Some(run) = self.runs.get_mut(&process) {
            run.disturbances.insert(Disturbance::KubernetesOutage);
        }
    }

    pub(super) fn has_no_outside_failure(&self, process: usize) -> bool {
        self.runs[&process]
            .disturbances
            .iter()
            .all(|it| *it == Disturbance::Hook)
    }

    pub(super) fn expect(&mut self, process: usize, expectation: Expectation) {
        self.runs.get_mut(&process).unwrap().expectation = Some(expectation);
    }

    pub(super) fn record_read(&mut self, process: usize, url: &str, response: &[u8]) {
        let now_ms = self.trace.now_ms();
        self.sightings.record_read(process, url, response, now_ms);
        if let Some(system_id) = system_id_in(url) {
            self.lookups.record(process, system_id, now_ms);
        }
    }

    fn record_outside_change(&mut self, system_id: &str) {
        self.sightings
            .record_change(machine_key(system_id), OUTSIDE, self.trace.now_ms());
    }

    pub(super) fn record_other_action(&mut self, action: OtherAction, system_id: Option<&str>) {
        use OtherAction::*;
        let now_ms = self.trace.now_ms();
        for run in self
            .runs
            .values_mut()
            .filter(|it| it.is_affected_by(action, system_id))
        {
            run.disturbances.insert(Disturbance::People);
        }
        if matches!(
            action,
            PowerOff(_) | PowerOn(_) | MarkBroken(_) | MarkFixed(_) | ReleaseMember(_)
        ) {
            self.disturb(Disturbance::Health);
            self.shutdowns.forget(system_id.unwrap());
            self.sightings
                .record_change(power_key(system_id.unwrap()), OUTSIDE, now_ms);
        }

        let host = system_id.map(|id| self.hosts.get(id).clone());
        let node = host.as_ref().and_then(|it| self.hosts.node(it)).map(uid);
        let changed = match action {
            Cordon(_)
            | Uncordon(_)
            | TaintOutOfService(_)
            | RequestRestart(_)
            | RequestReplacement(_) => node,
            EraseOnRelease(erases) => {
                self.erases_on_release = erases;
                Some(ERASE_ON_RELEASE.to_owned())
            }
            _ => system_id.map(machine_key),
        };
        if let Some(key) = changed {
            self.sightings.record_change(key, OUTSIDE, now_ms);
        }

        if let Some(host) = &host {
            self.withdraw_disks_after(action, host);
            self.settings.record_other_action(action, host, &self.hosts);
        }
    }

    pub(super) fn record_edited_tag(&mut self, tag: &str) {
        self.sightings
            .record_change(format!("/tags/{tag}/"), OUTSIDE, self.trace.now_ms());
    }

    pub(super) fn record_deleted_tag(&mut self, tag: &str) {
        self.withdraw_disks_recorded_in(tag);
        self.settings.deleted_tags.insert(tag.to_owned());
    }

    /// Releases a machine as its owner would, and deletes its Node.
    pub(super) fn release_by_hand(&mut self, system_id: &str) {
        self.withdraw_disks(Exemption::DiskGivenUp, |it| it.system_id == system_id);
        self.region.release(system_id, false).ok();

        let host = self.hosts.get(system_id);
        if self.hosts.node(host).is_some() {
            let name = host.node_name.clone();
            self.hosts.cluster.nodes.remove(&name);
        }
    }

    pub(super) fn start_run(&mut self, process: usize, mut run: Run, has_standing_faults: bool) {
        run.started_ms = self.trace.now_ms();
        run.first_installations = self
            .hosts
            .all
            .iter()
            .filter(|it| it.pool().is_some())
            .map(|it| (it.id().to_owned(), (it.tenure, it.installation)))
            .collect();
        let has_recent_failure = self
            .failure_ms
            .is_some_and(|at_ms| run.started_ms - at_ms < STALE_POWER_MS);
        let is_unhealthy = |it: &Host| {
            it.ailment.is_some()
                || it.repels_pods()
                || it.has_status(&["Deployed"]) && !it.is_powered()
                || it.lacks_address()
                || it.is_in_use() && (!it.is_serving() || it.is_under_repair())
        };
        if has_standing_faults
            || self.hosts.broken_applications > 0
            || self.hosts.broken_networks > 0
            || self.hosts.tainted_nodes > 0
            || has_recent_failure
            || self.hosts.members().any(is_unhealthy)
        {
            run.disturbances.insert(Disturbance::Health);
        }

        for other in self.runs.values_mut() {
            if !other.only_reads() {
                run.disturbances.insert(Disturbance::Command);
            }
            if !run.only_reads() {
                other.disturbances.insert(Disturbance::Command);
            }
        }

        self.settings.record_start(&run);
        self.sightings.record_start(process, self.trace.now_ms());
        self.runs.insert(process, run);
    }

    /// Records the end of a command. It has no result if its process was killed.
    pub(super) fn end_run(&mut self, process: usize, result: Option<&Result<(), Error>>) {
        let Some(run) = self.runs.remove(&process) else {
            return;
        };
        let has_succeeded = matches!(result, Some(Ok(())));
        let has_disrupted = run.changes.iter().any(|(kind, _)| kind.is_disruptive());
        let must_be_rejected = run.is_elsewhere() || run.command == Command::RunOutdatedPlan;
        if has_disrupted || has_succeeded && !run.changes_members() || must_be_rejected {
            self.trace.took_effect(&run.step);
        }

        self.trace.record_all(self.check_restraint(&run));
        self.trace.record_all(self.check_fences_end_during(&run));
        if let Some(result) = result {
            self.trace
                .record_all(self.check_run_against_plan(&run, result));
            self.trace.record_all(self.check_machines_are_back_on(&run));
            self.trace
                .record_all(self.check_loan_has_ended(&run, process, result));
        }

        self.shutdowns.record_end(&run, has_succeeded, &self.hosts);
        if run.is_deletion() || run.command == Command::Resume {
            self.settings.unpaused_ms = self.trace.now_ms();
        }
        if has_succeeded {
            self.trace.record_all(self.check_success(&run));
            self.promise_disks_after(&run);
            self.record_workers_after(&run);
            self.trace
                .record_all(self.check_released_disks_are_hidden(&run));
            self.settings
                .record_success(&run, self.runs.values(), self.trace.now_ms());
        }
    }

    /// Counts the checks that a run passes by sending nothing. A write that breaks them is reported at once.
    fn check_restraint(&self, run: &Run) -> Vec<Verdict> {
        let mut checks = Vec::new();
        if run.is_elsewhere() {
            checks.push(Check::OtherRegion);
        } else if run.only_reads() {
            checks.push(Check::ReadOnly);
        } else if run.changes_members() {
            checks.extend(self.checks_of_protected_machines());
            checks.extend(self.settings.paused_since_ms.map(|_| Check::Pause));
        }
        checks.into_iter().map(Check::holds).collect()
    }

    /// Returns a request as a write. For Kubernetes, it looks up the machine.
    pub(super) fn classify(&self, call: &Call) -> Write {
        let mut write = Write::of(call);
        if let Some(object) = &write.object {
            let pod = self.hosts.cluster.pods.get(object);
            let node = pod.map_or(Some(&**object), |it| it["spec"]["nodeName"].as_str());
            let host = node.and_then(|name| self.hosts.host_of_node(name));
            write.system_id = host.map(|it| it.id().to_owned());
        }
        write
    }

    /// Checks a write. `execute` performs it, and returns whether the server has accepted it.
    pub(super) fn check_write(&mut self, write: &Write, execute: impl FnOnce(&mut Hosts) -> bool) {
        self.withdraw_disks_given_up_by(write);
        let run = &self.runs[&write.process];
        if run.only_reads() {
            let check = if run.is_elsewhere() {
                Check::OtherRegion
            } else {
                Check::ReadOnly
            };
            self.trace
                .record(check.fails(format_args!("{} sent {}", run.step, write.target)));
        }

        let host = write
            .system_id
            .as_ref()
            .map(|id| self.hosts.get(id).clone());
        if let Some(host) = &host {
            self.promise_disks_before(write, host);
        }
        let run = &self.runs[&write.process];
        let attempt = host.as_ref().map(|host| Attempt {
            write,
            run,
            host,
            documents: self.documents_of(run),
        });
        let verdicts = attempt.as_ref().map(|it| self.check_attempt(it));
        let counts_as_lost = attempt.is_some_and(|it| self.counts_as_lost(&it));

        let before = self.read_objects(write);
        if !execute(&mut self.hosts) {
            return;
        }
        if write.target.starts_with("POST /v1/spectroclusters/maas") {
            self.cluster_applied_ms = Some(self.runs[&write.process].started_ms);
        }
        self.check_objects(write, &before);
        self.record_write(write, host, counts_as_lost);
        self.trace.record_all(verdicts.into_iter().flatten());
        self.check_survival(Some(write));
    }

    fn check_attempt(&self, attempt: &Attempt<'_>) -> Vec<Verdict> {
        let verdicts = [
            self.check_disks_are_hidden(attempt),
            self.check_loss_is_allowed(attempt),
            self.check_read_before_write(attempt),
            self.check_pause(attempt),
            self.check_availability(attempt),
            self.check_serving(attempt),
            self.check_release_is_planned(attempt),
            self.check_max_parallel(attempt),
            self.check_parallel_drains(attempt),
            self.check_max_lost(attempt),
            self.check_saved_plan(attempt),
            self.check_drained(attempt),
            self.check_requested_settings(attempt),
            self.check_cordon_stays(attempt),
            self.check_annotation_returns(attempt),
            Self::check_only_named_machine_is_serviced(attempt),
            self.check_window(attempt),
            self.check_fence(attempt),
        ];
        verdicts
            .into_iter()
            .flatten()
            .chain(self.check_ownership(attempt))
            .collect()
    }

    fn record_write(&mut self, write: &Write, before: Option<Host>, counts_as_lost: bool) {
        let now_ms = self.trace.now_ms();
        let run = &self.runs[&write.process];
        let (command, is_administrative) = (run.command, !run.changes_members());

        if let Some(tag) = write.form.get("name").filter(|_| write.kind == Kind::Tag) {
            self.settings.deleted_tags.remove(tag);
        }
        if let Some(before) = &before {
            let holder = match command {
                Command::Borrow(_) => Holder::Borrower(write.process),
                _ => Holder::Pools,
            };
            self.hosts.get_mut(before.id()).record_write(write, holder);
            self.shutdowns.record_write(write, before);
            if write.kind == Kind::Release {
                self.settings
                    .record_release(&self.runs[&write.process], before);
            }
            self.record_allocation(write, before);
            self.record_cordon(write, before);
        }
        self.sync();

        if let Some(system_id) = write
            .system_id
            .as_ref()
            .filter(|_| write.kind == Kind::Release)
        {
            self.sightings
                .record_change(release_key(system_id), write.process, now_ms);
        }
        // Concurrent runs must keep the limits together, so only an administrative write can surprise another run.
        let target = self.runs[&write.process].target.as_ref();
        if let Some(system_id) = write
            .system_id
            .as_ref()
            .or(target)
            .filter(|_| is_administrative)
        {
            self.sightings
                .record_change(machine_key(system_id), write.process, now_ms);
        }

        let run = self.runs.get_mut(&write.process).unwrap();
        run.lost += u64::from(counts_as_lost);
        run.changes.push((write.kind, before));
        if matches!(command, Command::Scale(_)) {
            self.restart_watch_limits();
        }
    }
}
