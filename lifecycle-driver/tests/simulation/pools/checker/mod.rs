//! Compares every write with the promises in `docs/guarantees.md`.
//!
//! The checker reads the simulator's own state and calls no code of the driver or the engine. Each promise has a module.

mod blockers;
pub(super) mod change;
mod disks;
mod fences;
mod limits;
mod ownership;
mod plans;
mod power;
pub(super) mod run;
pub(super) mod settings;
mod windows;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use sdk_transport::Error;
use testbed::Region;

use self::change::Change;
use self::disks::KeptDisks;
use self::ownership::OffLimits;
use self::power::Shutdowns;
use self::run::{Disturbance, Expectation, ReviewedPlan, Run};
use self::settings::Settings;
use super::document::{Document, Pool};
use super::hosts::{Host, Hosts};
use super::steps::{Command, OtherAction};
use crate::trace::Trace;

/// MAAS has no conditional writes, so a request may overlook a change that is younger than this.
const GAP_MS: i64 = 30_000;
/// MAAS shows a power state that is up to five minutes old, and a watch polls once a minute.
const STALE_POWER_MS: i64 = 7 * 60_000;

/// A broken promise with its evidence.
type Finding = (&'static str, String);

pub(super) struct Checker {
    trace: Arc<Trace>,
    region: Region,
    pub(super) hosts: Hosts,
    pub(super) saved_plans: Vec<ReviewedPlan>,
    /// Every version of the document, with the time when it was saved.
    documents: Vec<(i64, Arc<Document>)>,
    /// The commands that are running, by process.
    runs: BTreeMap<usize, Run>,
    /// When a person, a fault or an administrative command last changed something.
    interference_ms: i64,
    /// When a machine last failed or was powered off by a person.
    failure_ms: Option<i64>,
    erasing_since_ms: Option<i64>,
    /// The system IDs of the machines for which a deleted tag may have been the only record of a hidden disk.
    lost_disk_records: BTreeSet<String>,
    disks: KeptDisks,
    off_limits: OffLimits,
    shutdowns: Shutdowns,
    settings: Settings,
}

/// A write to a machine, before it takes effect.
struct Attempt<'a> {
    change: &'a Change,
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
            self.change.process,
            self.run.step,
            self.change.kind,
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
            interference_ms: 0,
            failure_ms: None,
            erasing_since_ms: None,
            lost_disk_records: BTreeSet::new(),
            disks: KeptDisks::default(),
            off_limits: OffLimits::default(),
            shutdowns: Shutdowns::default(),
            settings: Settings::default(),
        }
    }

    fn report(&self, findings: impl IntoIterator<Item = Finding>) {
        for (promise, evidence) in findings {
            self.trace.violate(promise, evidence);
        }
    }

    pub(super) fn sync(&mut self) {
        self.hosts.sync(self.trace.now_ms());
        self.off_limits.update(&self.hosts, self.trace.now_ms());
        self.shutdowns.update(&self.hosts);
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
                let cutoff_ms = run.started_ms.max(self.trace.now_ms() - 3 * GAP_MS);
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

    /// Whether something has changed so recently that the process cannot have seen it.
    fn is_in_gap(&self, change: &Change) -> bool {
        change.sent_ms - self.interference_ms < GAP_MS
    }

    pub(super) fn disturb(&mut self, disturbance: Disturbance) {
        self.interference_ms = self.trace.now_ms();
        if disturbance == Disturbance::Health {
            self.failure_ms = Some(self.trace.now_ms());
        }
        self.runs
            .values_mut()
            .for_each(|run| run.disturbances.extend([disturbance]));
    }

    pub(super) fn disturb_by_network(&mut self) {
        self.runs
            .values_mut()
            .for_each(|run| run.disturbances.extend([Disturbance::Network]));
    }

    pub(super) fn is_undisturbed(&self, process: usize) -> bool {
        self.runs[&process].disturbances.is_empty()
    }

    pub(super) fn expect(&mut self, process: usize, expectation: Expectation) {
        self.runs.get_mut(&process).unwrap().expectation = Some(expectation);
    }

    pub(super) fn record_read(&mut self, process: usize, body: &[u8]) {
        self.off_limits
            .record_read(process, body, self.trace.now_ms());
    }

    pub(super) fn record_other_action(&mut self, action: OtherAction, system_id: Option<&str>) {
        self.disturb(Disturbance::People);
        match action {
            OtherAction::PowerOff(_) | OtherAction::MarkBroken(_) | OtherAction::MarkFixed(_) => {
                self.disturb(Disturbance::Health);
            }
            OtherAction::DeleteTag(_) => {
                let unprotected = self
                    .hosts
                    .all
                    .iter()
                    .filter(|it| !it.has_annotation("protection"));
                self.lost_disk_records
                    .extend(unprotected.map(|it| it.id().to_owned()));
            }
            OtherAction::EraseOnRelease(false) => self.erasing_since_ms = None,
            OtherAction::EraseOnRelease(true) => {
                self.erasing_since_ms = self.erasing_since_ms.or(Some(self.trace.now_ms()));
            }
            _ => {}
        }
        let host = system_id.map(|id| self.hosts.get(id));
        self.disks.record_other_action(action, host, &self.hosts);
        self.settings
            .record_other_action(action, host, &self.hosts, self.trace.now_ms());
    }

    /// Releases a machine as its owner would, and deletes its Node.
    pub(super) fn release_by_hand(&mut self, system_id: &str) {
        self.disks.withdraw(system_id);
        self.region.release(system_id, false).ok();
        let host = self.hosts.get(system_id);
        if self.hosts.node(host).is_some() {
            let name = host.node_name.clone();
            self.hosts.cluster.nodes.remove(&name);
        }
    }

    pub(super) fn start_run(&mut self, process: usize, mut run: Run, has_standing_faults: bool) {
        run.started_ms = self.trace.now_ms();
        let has_recent_failure = self
            .failure_ms
            .is_some_and(|at_ms| run.started_ms - at_ms < STALE_POWER_MS);
        let is_unhealthy = |it: &Host| {
            it.ailment.is_some()
                || it.has_status(&["Deployed"]) && !it.is_powered()
                || it.lacks_address()
                || it.is_in_use() && (!it.is_serving() || it.is_under_repair())
        };
        if has_standing_faults || has_recent_failure || self.hosts.members().any(is_unhealthy) {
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
        self.runs.insert(process, run);
    }

    /// Records the end of a command. It has no result if its process was killed.
    pub(super) fn end_run(&mut self, process: usize, result: Option<&Result<(), Error>>) {
        let Some(run) = self.runs.remove(&process) else {
            return;
        };
        let has_succeeded = matches!(result, Some(Ok(())));
        let is_bookkeeping = run.target.is_some()
            || matches!(
                run.command,
                Command::Scale(_) | Command::Pause | Command::Resume
            );
        if run.changes.iter().any(|(kind, _)| kind.is_disruptive())
            || has_succeeded && (is_bookkeeping || run.only_reads())
        {
            self.trace.took_effect(&run.step);
        }
        if let Some(result) = result {
            self.report(self.check_run_against_plan(&run, result));
            self.report(self.check_machines_are_back_on(&run));
        }
        self.shutdowns.record_end(&run, has_succeeded, &self.hosts);
        if run.is_deletion() || run.command == Command::Resume {
            self.settings.unpaused_ms = self.trace.now_ms();
        }
        if has_succeeded {
            self.promise_disks_after(&run);
            self.record_workers_after(&run);
            self.report(self.check_released_disks_are_hidden(&run));
            self.settings
                .record_success(&run, self.runs.values(), self.trace.now_ms());
        }
    }

    /// Checks a write. `execute` performs it, and returns whether the server has accepted it.
    pub(super) fn check_change(
        &mut self,
        change: &Change,
        execute: impl FnOnce(&mut Hosts) -> bool,
    ) {
        self.withdraw_disk_promises(change);
        let host = change
            .system_id
            .as_ref()
            .map(|id| self.hosts.get(id).clone());
        let run = &self.runs[&change.process];
        if run.only_reads() {
            self.trace
                .violate("a command that only reads sends no write", &run.step);
        }
        let attempt = host.as_ref().map(|host| Attempt {
            change,
            run,
            host,
            documents: self.documents_of(run),
        });
        let findings = attempt
            .as_ref()
            .map(|it| self.check_attempt(it))
            .unwrap_or_default();
        let disk_effect = attempt.as_ref().map(|it| self.effect_on_disk_promise(it));
        let counts_as_lost = attempt.as_ref().is_some_and(|it| self.counts_as_lost(it));
        let is_administrative =
            !(run.is_apply() || run.is_deletion() || power::restarts_machines(run));
        if let Some((host, effect)) = host.as_ref().zip(disk_effect) {
            self.disks.apply(effect, host, &self.region);
        }
        if !execute(&mut self.hosts) {
            return;
        }
        self.sync();
        self.report(findings);
        self.report(self.disks.check_survival(&self.hosts, &self.region));
        if let Some(before) = &host {
            let finding = self.settings.check_change(change, before, &self.hosts);
            self.report(finding);
            self.shutdowns
                .record_change(change, before, &self.runs[&change.process]);
            self.record_allocation(change, before);
        }
        if is_administrative {
            self.interference_ms = self.trace.now_ms();
        }
        let run = self.runs.get_mut(&change.process).unwrap();
        run.lost += u64::from(counts_as_lost);
        run.changes.push((change.kind, host));
        if matches!(run.command, Command::Scale(_)) {
            self.restart_watch_limits();
        }
    }

    fn check_attempt(&self, attempt: &Attempt<'_>) -> Vec<Finding> {
        let findings = [
            self.check_disk_is_hidden(attempt),
            self.off_limits.check(attempt, &self.shutdowns),
            self.check_pause(attempt),
            self.check_max_parallel(attempt),
            self.check_max_lost(attempt),
            self.check_saved_plan(attempt),
            self.check_drained(attempt),
            self.check_window(attempt),
            self.check_fence(attempt),
        ];
        findings.into_iter().flatten().collect()
    }
}
