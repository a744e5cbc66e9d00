//! Compares every write with the promises in `docs/guarantees.md`.
//!
//! Palette replaces nodes itself, so the checker judges a request by what Palette stores before and after it.

mod access;
mod approvals;
mod authors;
mod blockers;
mod claims;
mod limits;
mod outcomes;
mod power;
mod profiles;
mod replacements;
pub(super) mod results;
pub(super) mod run;
pub(super) mod settings;
mod unknown_maas;
pub(super) mod wanted;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lifecycle_driver::ClusterPreview;
use sdk_transport::Error;
use serde_json::Value;
use testbed::Region;
use testbed::maas::MachineSummary;
use testbed::palette::{ClusterSummary, NodeSummary, Palette};

use self::authors::Authors;
use self::run::{ReviewedPlan, Run};
use super::documents::Subject;
use super::other_people::TROUBLE_SECONDS;
use super::steps::{Command, OtherAction};
use crate::checks::{Check, Verdict};
use crate::differences::{Difference, differences, entries};
use crate::network::Failure;
use crate::region_state::{MAINTENANCE, RegionState};
use crate::remaining_work::RemainingWork;
use crate::requests::{Write, system_id_in};
use crate::sightings::{Lookups, OUTSIDE, Sightings, machine_key};
use crate::trace::Trace;

pub(super) struct Checker {
    trace: Arc<Trace>,
    region: Region,
    palette: Palette,
    pub(super) saved_plan: Option<ReviewedPlan>,
    /// The documents with which the cluster and the gateway were created.
    pub(super) created_with: BTreeMap<Subject, Value>,
    /// The document for which each cluster stores an approval, by the cluster's UID.
    approvals: BTreeMap<String, Value>,
    /// By the cluster's UID.
    authors: BTreeMap<String, Authors>,
    runs: BTreeMap<usize, Run>,
    last_plan: Option<ClusterPreview>,
    stored: RegionState,
    sightings: Sightings,
    lookups: Lookups,
    remaining_work: RemainingWork,
    /// The machines whose BMC is unreachable, by system ID.
    pub(super) lost_bmcs: BTreeSet<String>,
    /// The pools whose nodes a run has had replaced under each saved plan, by the plan's ID.
    replaced_under_plan: BTreeMap<String, BTreeSet<String>>,
    /// Until when Palette or MAAS has an injected failure.
    troubled_until_ms: i64,
    /// Whether a machine may be left from a forced deletion, as the manual says.
    has_forced_deletion: bool,
    /// Whether another person has selected the newer cluster profile.
    has_upgraded_profile: bool,
    /// The IDs of the clusters, cloud accounts and allocated machines of other people.
    neighbours: BTreeSet<String>,
}

/// Everything that Palette stores.
pub(super) struct PaletteState {
    clusters: Vec<ClusterSummary>,
    resources: Value,
}

/// A cluster before and after a write.
struct Transition<'a> {
    write: &'a Write,
    before: &'a ClusterSummary,
    after: &'a ClusterSummary,
    /// The settings that differ.
    changes: Vec<Difference>,
}

fn is_in_maintenance(machine: &MachineSummary) -> bool {
    machine.tags.iter().any(|it| it == MAINTENANCE)
}

/// Returns the key of a setting, or of `nodes/POOL`, among the recent changes.
fn setting_key(cluster: &ClusterSummary, path: &[impl AsRef<str>]) -> String {
    let path = path.iter().map(|it| format!("{}/", it.as_ref()));
    format!("{}/{}", cluster.uid, String::from_iter(path))
}

impl Checker {
    pub(super) fn new(trace: Arc<Trace>, region: Region, palette: Palette) -> Self {
        Self {
            remaining_work: RemainingWork::new(region.clone()),
            lost_bmcs: BTreeSet::new(),
            replaced_under_plan: BTreeMap::new(),
            trace,
            region,
            palette,
            saved_plan: None,
            created_with: BTreeMap::new(),
            approvals: BTreeMap::new(),
            authors: BTreeMap::new(),
            runs: BTreeMap::new(),
            last_plan: None,
            stored: RegionState::default(),
            sightings: Sightings::default(),
            lookups: Lookups::default(),
            troubled_until_ms: 0,
            has_forced_deletion: false,
            has_upgraded_profile: false,
            neighbours: BTreeSet::new(),
        }
    }

    /// Returns the IDs of all clusters, cloud accounts and allocated machines.
    pub(super) fn existing_ids(&self) -> BTreeSet<String> {
        let PaletteState {
            clusters,
            resources,
        } = self.read_palette();
        let allocated = self
            .region
            .machines()
            .into_iter()
            .filter(|it| it.owner.is_some());
        let accounts = entries(&resources["accounts"]).map(|(uid, _)| uid.clone());
        let clusters = clusters.into_iter().map(|it| it.uid);
        allocated
            .map(|it| it.system_id)
            .chain(accounts)
            .chain(clusters)
            .collect()
    }

    /// Records that everything that exists, except for `ours`, belongs to other people.
    pub(super) fn record_neighbours(&mut self, ours: &BTreeSet<String>) {
        self.neighbours.extend(&self.existing_ids() - ours);
    }

    pub(super) fn read_palette(&self) -> PaletteState {
        PaletteState {
            clusters: self
                .palette
                .clusters()
                .into_iter()
                .map(access::with_keyed_resources)
                .collect(),
            resources: self.palette.stored_resources(),
        }
    }

    fn is_ours(&self, cluster: &ClusterSummary, subject: Subject) -> bool {
        cluster.name == subject.name() && !self.neighbours.contains(&cluster.uid)
    }

    pub(super) fn cluster(&self, subject: Subject) -> Option<ClusterSummary> {
        self.palette
            .clusters()
            .into_iter()
            .find(|it| self.is_ours(it, subject))
            .map(access::with_keyed_resources)
    }

    /// Whether someone else has just changed a setting at or below this path.
    fn has_just_changed(&self, write: &Write, cluster: &ClusterSummary, path: &[&str]) -> bool {
        let prefix = setting_key(cluster, path);
        self.sightings.any_is_recent(write, |key| {
            key.starts_with(&prefix) || prefix.starts_with(key)
        })
    }

    fn disturb_runs(&mut self) {
        self.runs
            .values_mut()
            .for_each(|run| run.is_disturbed = true);
    }

    /// A lost response is no interference: the promises hold in spite of it.
    pub(super) fn record_failure(&mut self, process: usize, failure: Failure) {
        if failure == Failure::Deadline
            && let Some(run) = self.runs.get_mut(&process)
        {
            run.is_disturbed = true;
        }
        if let Some(run) = self
            .runs
            .get_mut(&process)
            .filter(|_| failure == Failure::Outage)
        {
            (run.is_disturbed, run.has_met_outage) = (true, true);
        }
    }

    pub(super) fn is_undisturbed(&self, process: usize) -> bool {
        !self.runs[&process].is_disturbed
    }

    pub(super) fn expect(&mut self, process: usize, plan: ClusterPreview) {
        self.runs.get_mut(&process).unwrap().plan = Some(plan);
    }

    pub(super) fn record_read(&mut self, process: usize, url: &str, response: &[u8]) {
        let now_ms = self.trace.now_ms();
        self.sightings.record_read(process, url, response, now_ms);
        self.record_opening_differences(process);
        if let Some(system_id) = system_id_in(url) {
            self.lookups.record(process, system_id, now_ms);
        }
    }

    /// Records each setting, pool of nodes and resource that has changed.
    fn record_changes(&mut self, author: usize, before: &PaletteState, after: &PaletteState) {
        self.record_duties(author, before, after);

        let mut keys = Vec::new();
        for new in &after.clusters {
            let Some(old) = before.clusters.iter().find(|it| it.uid == new.uid) else {
                keys.push(setting_key(new, &[""; 0]));
                continue;
            };
            let changes = differences(&[], &old.settings, &new.settings);
            let authors = self.authors.entry(new.uid.clone()).or_default();
            authors.record_changes(&changes, author == OUTSIDE);
            keys.extend(changes.iter().map(|it| setting_key(new, &it.path)));

            let has_changed = |node: &&NodeSummary| {
                new.nodes
                    .iter()
                    .all(|it| it.uid != node.uid || it.is_outdated != node.is_outdated)
            };
            keys.extend(
                old.nodes
                    .iter()
                    .filter(has_changed)
                    .map(|it| setting_key(new, &["nodes", &it.pool])),
            );
        }
        let resources = differences(&[], &before.resources, &after.resources);
        keys.extend(resources.into_iter().map(|it| it.path[..2].join("/")));

        for key in keys {
            self.sightings
                .record_change(key, author, self.trace.now_ms());
        }
    }

    pub(super) fn record_other_action(
        &mut self,
        action: OtherAction,
        system_id: Option<&str>,
        before: &PaletteState,
    ) {
        let now_ms = self.trace.now_ms();
        self.record_changes(OUTSIDE, before, &self.read_palette());
        if let Some(system_id) = system_id {
            self.sightings
                .record_change(machine_key(system_id), OUTSIDE, now_ms);
        }

        self.disturb_runs();
        self.has_upgraded_profile |= action == OtherAction::UpgradeProfile;
        if matches!(
            action,
            OtherAction::Trouble(_) | OtherAction::PowerOff(_) | OtherAction::RestoreBmcs
        ) {
            self.troubled_until_ms = now_ms + TROUBLE_SECONDS as i64 * 1000;
        }
        for run in self.runs.values_mut() {
            run.lost_bmcs.extend(self.lost_bmcs.iter().cloned());
            match (action, system_id) {
                (OtherAction::PowerOff(_), Some(id)) => drop(run.stopped.remove(id)),
                (OtherAction::Lock(_), Some(id)) => drop(run.locked.insert(id.to_owned())),
                _ => {}
            }
        }
    }

    pub(super) fn start_run(&mut self, process: usize, mut run: Run) {
        let cluster = self.cluster(run.subject());
        let nodes = cluster.iter().flat_map(|it| &it.nodes);
        run.first_nodes = nodes.filter(|it| it.has_joined).cloned().collect();
        run.peak_nodes = cluster.as_ref().map_or(0, |it| it.node_count as u64);
        run.is_creation = cluster.is_none();
        // A resumed run continues the replacements that its saved plan has begun.
        let plan = run.saved_plan.as_ref();
        let begun = plan.and_then(|plan| self.replaced_under_plan.get(&plan.id));
        run.losses.replaced_pools = begun.cloned().unwrap_or_default();
        run.duties = self
            .remaining_work
            .duties(&self.ours(&self.palette.clusters()));
        run.lost_bmcs.clone_from(&self.lost_bmcs);

        run.stored_approval = cluster
            .as_ref()
            .and_then(|it| self.stored_approval(it))
            .cloned();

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
            || !self.lost_bmcs.is_empty()
            || self.trace.now_ms() < self.troubled_until_ms
            || self.runs.values().any(|it| !it.only_reads());
        if !run.only_reads() {
            self.disturb_runs();
        }
        self.sightings.record_start(process, self.trace.now_ms());
        self.runs.insert(process, run);
    }

    /// Records the end of a command. It has no result if its process was killed.
    pub(super) fn end_run(&mut self, process: usize, result: Option<&Result<(), Error>>) {
        let Some(run) = self.runs.remove(&process) else {
            return;
        };
        if run.writes > 0 || run.is_elsewhere || run.only_reads() && matches!(result, Some(Ok(())))
        {
            self.trace.took_effect(&run.step);
        }

        self.trace.record_all(self.check_restraint(&run));
        if let Some(result) = result {
            self.trace
                .record_all(self.check_run_against_plan(&run, result));
            self.trace.record_all(self.check_machines_are_back_on(&run));
            if result.is_ok()
                && run.applies_document()
                && !run.is_disturbed
                && !run.is_elsewhere
                && let Some(cluster) = self.cluster(run.subject())
            {
                let authors = self.authors.entry(cluster.uid).or_default();
                authors.record_finished_apply(
                    run.subject(),
                    run.subject_document(),
                    &cluster.settings,
                );
            }
        }
        self.last_plan = run.plan;
    }

    /// Counts the checks that a run passes by sending nothing. A write that breaks them is reported at once.
    fn check_restraint(&self, run: &Run) -> Vec<Verdict> {
        let machines = Vec::from_iter(
            run.first_nodes
                .iter()
                .filter_map(|it| self.region.machine(&it.system_id)),
        );
        let has_twin = self
            .palette
            .clusters()
            .iter()
            .any(|it| it.name == run.subject().name() && self.neighbours.contains(&it.uid));
        let checks = if run.only_reads() {
            vec![
                (Check::OtherRegion, run.is_elsewhere),
                (Check::ReadOnly, !run.is_elsewhere),
            ]
        } else {
            vec![
                (Check::OtherMachines, has_twin),
                (
                    Check::Locked,
                    run.restarts_machines() && machines.iter().any(|it| it.locked),
                ),
                (Check::Maintenance, machines.iter().any(is_in_maintenance)),
            ]
        };
        checks
            .into_iter()
            .filter(|(_, applies)| *applies)
            .map(|(check, _)| check.holds())
            .collect()
    }

    /// Checks a write. `execute` performs it, and returns whether the server has accepted it.
    pub(super) fn check_write(&mut self, write: &Write, execute: impl FnOnce() -> bool) {
        let run = &self.runs[&write.process];
        if run.only_reads() {
            let check = if run.is_elsewhere {
                Check::OtherRegion
            } else {
                Check::ReadOnly
            };
            self.trace.record(check.fails(self.describe(write)));
        }

        self.record_opening_differences(write.process);
        let before = self.read_palette();
        let region = self.read_region(write);
        let verdicts = self.check_machine_request(write, &before.clusters);
        if !execute() {
            return;
        }

        let after = self.read_palette();
        self.trace.record_all(verdicts);
        self.check_region(write, region);
        self.trace
            .record_all(self.check_resources(write, &before, &after));
        self.trace
            .record_all(self.check_profiles_in_use(write, &before, &after));
        for cluster in &after.clusters {
            self.record_document(write.process, cluster);
            match before.clusters.iter().find(|it| it.uid == cluster.uid) {
                Some(before) => self.check_transition(write, before, cluster),
                None => {
                    self.check_choice(write, None);
                    self.check_creation(write, cluster);
                }
            }
        }

        self.record_changes(write.process, &before, &after);
        let run = self.runs.get_mut(&write.process).unwrap();
        run.writes += 1;

        run.stopped
            .extend(write.system_id.clone().filter(|_| write.kind.takes_down()));
        self.has_forced_deletion |= run.command == Command::ForceDelete;
    }

    fn record_document(&mut self, process: usize, cluster: &ClusterSummary) {
        let run = &self.runs[&process];
        if run.applies_document() && self.is_ours(cluster, run.subject()) {
            let authors = self.authors.entry(cluster.uid.clone()).or_default();
            authors.record_document(run.subject(), run.subject_document(), &cluster.settings);
        }
    }

    fn check_transition(&mut self, write: &Write, before: &ClusterSummary, after: &ClusterSummary) {
        let transition = Transition {
            changes: wanted::effective_differences(&before.settings, &after.settings),
            write,
            before,
            after,
        };
        if !self.is_ours(after, self.runs[&write.process].subject()) {
            let is_unchanged = transition.changes.is_empty()
                && before.state == after.state
                && before.nodes.len() == after.nodes.len();
            if !is_unchanged {
                self.trace.record(Check::OtherMachines.fails(format_args!(
                    "{} and changed {}",
                    self.describe(write),
                    after.name
                )));
            }
            return;
        }

        self.trace.record_all(self.check_settings(&transition));
        self.trace.record_all(self.check_overrides(&transition));
        self.trace
            .record_all(self.check_profiles_keep_their_settings(&transition));
        self.check_choice(write, Some(&transition));
        self.check_losses(&transition);
        self.trace
            .record_all(self.check_removals_are_approved(&transition));
        self.record_approval(&transition);
    }

    fn describe(&self, write: &Write) -> String {
        format!(
            "#{} ({}) sent {}",
            write.process, self.runs[&write.process].step, write.target
        )
    }
}
