//! Compares every write with the promises in `docs/guarantees.md`.
//!
//! Palette replaces nodes itself, so the checker judges a request by what Palette stores before and after it.

pub(super) mod convergence;
mod limits;
mod outcomes;
mod power;
mod profiles;
pub(super) mod run;
mod settings;

use std::collections::BTreeMap;
use std::sync::Arc;

use lifecycle_driver::ClusterPreview;
use sdk_transport::Error;
use serde_json::Value;
use testbed::Region;
use testbed::maas::MachineSummary;
use testbed::palette::{ClusterSummary, Palette};

use self::run::{ReviewedPlan, Run};
use super::documents::Subject;
use super::other_people::{MAINTENANCE, TROUBLE_SECONDS};
use super::steps::{Command, OtherAction};
use crate::trace::Trace;

/// Neither server has conditional writes, so a request may overlook a change that is younger than this.
const GAP_MS: i64 = 30_000;

/// A broken promise with its evidence.
type Finding = (&'static str, String);

pub(super) struct Write {
    pub(super) process: usize,
    pub(super) sent_ms: i64,
    /// The method, path and query.
    pub(super) target: String,
}

pub(super) struct Checker {
    trace: Arc<Trace>,
    region: Region,
    palette: Palette,
    pub(super) saved_plan: Option<ReviewedPlan>,
    /// The documents with which the cluster and the gateway were created.
    pub(super) created_with: BTreeMap<Subject, Value>,
    runs: BTreeMap<usize, Run>,
    last_plan: Option<ClusterPreview>,
    /// When a person or each process last changed something. People count as process 0.
    changed_ms: BTreeMap<usize, i64>,
    /// Until when Palette or MAAS has an injected failure.
    troubled_until_ms: i64,
    /// Whether a machine may be left from a forced deletion, as the manual says.
    has_forced_deletion: bool,
    /// Whether another person has selected the newer cluster profile.
    has_upgraded_profile: bool,
    /// The machines that were allocated at the start, by system ID.
    first_allocated: Vec<String>,
}

fn is_in_maintenance(machine: &MachineSummary) -> bool {
    machine.tags.iter().any(|it| it == MAINTENANCE)
}

impl Checker {
    pub(super) fn new(trace: Arc<Trace>, region: Region, palette: Palette) -> Self {
        let allocated = region
            .machines()
            .into_iter()
            .filter(|it| it.owner.is_some());
        Self {
            first_allocated: allocated.map(|it| it.system_id).collect(),
            trace,
            region,
            palette,
            saved_plan: None,
            created_with: BTreeMap::new(),
            runs: BTreeMap::new(),
            last_plan: None,
            changed_ms: BTreeMap::new(),
            troubled_until_ms: 0,
            has_forced_deletion: false,
            has_upgraded_profile: false,
        }
    }

    pub(super) fn cluster(&self, subject: Subject) -> Option<ClusterSummary> {
        self.palette
            .clusters()
            .into_iter()
            .find(|it| it.name == subject.name())
    }

    /// Releases the machines that a force delete has left allocated, as the manual tells the user to.
    pub(super) fn release_force_deleted_machines(&mut self) {
        if !std::mem::take(&mut self.has_forced_deletion) {
            return;
        }
        let clusters = self.palette.clusters();
        let is_node = |id: &String| {
            clusters
                .iter()
                .flat_map(|it| &it.nodes)
                .any(|it| it.system_id == *id)
        };
        for machine in self.region.machines() {
            let id = &machine.system_id;
            if machine.owner.is_some() && !self.first_allocated.contains(id) && !is_node(id) {
                self.region.release(id, false).ok();
            }
        }
    }

    fn report(&self, findings: impl IntoIterator<Item = Finding>) {
        for (promise, evidence) in findings {
            self.trace.violate(promise, evidence);
        }
    }

    /// Whether someone else has changed something so recently that the process cannot have seen it.
    fn is_in_gap(&self, write: &Write) -> bool {
        let mut others = self
            .changed_ms
            .iter()
            .filter(|(process, _)| **process != write.process);
        others.any(|(_, at_ms)| write.sent_ms - at_ms < GAP_MS)
    }

    pub(super) fn disturb_runs(&mut self) {
        self.runs
            .values_mut()
            .for_each(|run| run.is_disturbed = true);
    }

    pub(super) fn is_undisturbed(&self, process: usize) -> bool {
        !self.runs[&process].is_disturbed
    }

    pub(super) fn expect(&mut self, process: usize, plan: ClusterPreview) {
        self.runs.get_mut(&process).unwrap().plan = Some(plan);
    }

    pub(super) fn record_other_action(&mut self, action: OtherAction) {
        self.changed_ms.insert(0, self.trace.now_ms());
        self.has_upgraded_profile |= matches!(action, OtherAction::UpgradeProfile);
        self.disturb_runs();
        if matches!(action, OtherAction::Trouble(_) | OtherAction::PowerOff(_)) {
            self.troubled_until_ms = self.trace.now_ms() + TROUBLE_SECONDS as i64 * 1000;
        }
    }

    pub(super) fn start_run(&mut self, process: usize, mut run: Run) {
        let cluster = self.cluster(run.subject());
        let nodes = Vec::from_iter(cluster.iter().flat_map(|it| &it.nodes));
        run.first_nodes = nodes
            .iter()
            .filter(|it| it.has_joined)
            .map(|it| it.uid.clone())
            .collect();
        run.peak_nodes = cluster.as_ref().map_or(0, |it| it.node_count as u64);
        run.resumes_approval = cluster.as_ref().is_some_and(|it| {
            it.settings["annotations"]["palette-maas/approved"]
                .as_str()
                .is_some_and(|it| !it.is_empty())
        });
        // Palette may finish earlier work between the plan and the run.
        let is_busy = self
            .palette
            .clusters()
            .iter()
            .any(|it| !outcomes::is_settled(it))
            || self
                .region
                .machines()
                .iter()
                .any(|it| it.locked || it.status == "Releasing");
        run.is_disturbed = is_busy
            || self.trace.now_ms() < self.troubled_until_ms
            || self.runs.values().any(|it| !it.only_reads());
        if !run.only_reads() {
            self.disturb_runs();
        }
        self.runs.insert(process, run);
    }

    /// Records the end of a command. It has no result if its process was killed.
    pub(super) fn end_run(&mut self, process: usize, result: Option<&Result<(), Error>>) {
        let Some(run) = self.runs.remove(&process) else {
            return;
        };
        if run.writes > 0 || run.only_reads() && matches!(result, Some(Ok(()))) {
            self.trace.took_effect(&run.step);
        }
        if let Some(result) = result {
            self.report(self.check_run_against_plan(&run, result));
            self.report(self.check_machines_are_back_on(&run));
        }
        self.last_plan = run.plan;
    }

    /// Checks a write. `execute` performs it, and returns whether the server has accepted it.
    pub(super) fn check_write(&mut self, write: &Write, execute: impl FnOnce() -> bool) {
        if self.runs[&write.process].only_reads() {
            self.trace
                .violate("a command that only reads sends no write", &write.target);
        }
        let before = self.palette.clusters();
        let finding = self.check_machine_request(write, &before);
        let profiles = self.palette.published_profiles();
        if !execute() {
            return;
        }
        self.report(finding);
        self.report(self.check_profiles(write, &profiles, &before));
        self.record_shutdown(write);
        let run = self.runs.get_mut(&write.process).unwrap();
        run.writes += 1;
        self.has_forced_deletion |= run.command == Command::ForceDelete;
        for after in self.palette.clusters() {
            match before.iter().find(|it| it.uid == after.uid) {
                Some(before) => {
                    self.report(self.check_settings(write, before, &after));
                    self.report(self.check_packs(write, before, &after));
                    let finding = self.check_losses(write, before, &after);
                    self.report(finding);
                }
                None => {
                    let run = &self.runs[&write.process];
                    let document = match run.subject() {
                        Subject::Cluster => &run.document,
                        Subject::Gateway => &run.gateway_document,
                    };
                    self.created_with.insert(run.subject(), document.clone());
                }
            }
        }
        self.changed_ms.insert(write.process, self.trace.now_ms());
    }

    fn describe(&self, write: &Write) -> String {
        format!(
            "#{} ({}) sent {}",
            write.process, self.runs[&write.process].step, write.target
        )
    }
}
