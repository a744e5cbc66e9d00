//! Compares the writes and results of a set's commands with the promises. It reads only the simulated servers.

mod canaries;
mod claims;
mod disks;
mod limits;
mod outcomes;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use lifecycle_driver::SetPreview;
use sdk_transport::Error;
use serde_json::Value;
use testbed::Region;
use testbed::maas::MachineSummary;
use testbed::palette::{ClusterSummary, Palette};

use self::disks::KeptDisks;
use super::commands::StoredPlan;
use super::directory::{CLUSTER, PROFILE, SECOND_CLUSTER, has_file, key_of};
use super::steps::Command;
use crate::checks::Check;
use crate::differences::entries;
use crate::remaining_work::{Duties, RemainingWork};
use crate::requests::Write;
use crate::trace::Trace;

/// The name and agent name of the other user of MAAS.
pub(super) const OTHER_USER: &str = "other-team";

pub(super) struct Checker {
    trace: Arc<Trace>,
    region: Region,
    palette: Palette,
    /// The IDs of the machines, clusters and cloud accounts that existed before the history.
    neighbours: BTreeSet<String>,
    run: Option<Run>,
    disks: KeptDisks,
    remaining_work: RemainingWork,
    /// The profile version that each cluster has moved to, until its nodes have it.
    rollouts: BTreeMap<String, Value>,
    /// When the last injected failure ends.
    trouble_ends_ms: i64,
    last_preview: Option<SetPreview>,
    /// The directory of the saved plan, until anything but that plan's own runs has changed the servers.
    planned_directory: Option<Value>,
}

/// A command, and what it has done so far.
pub(super) struct Run {
    command: Command,
    directory: Value,
    plan: Option<StoredPlan>,
    preview: Option<SetPreview>,
    /// Whether a fault, another person or Palette's earlier work may have changed what the preview saw.
    is_disturbed: bool,
    writes: Vec<String>,
    /// The system IDs of the machines that were in use at the start, each with the name of its document.
    in_use: BTreeMap<String, String>,
    /// The system IDs of the machines in `in_use` that the command has released, or has made Palette replace.
    lost: BTreeSet<String>,
    /// The number of workers that the command has made surplus. Palette chooses them.
    surplus: usize,
    /// The number of nodes that Palette was already removing at the start. They go down during the run too.
    departing: usize,
    duties: Duties,
}

impl Run {
    pub(super) fn new(command: Command, directory: Value, plan: Option<StoredPlan>) -> Self {
        Self {
            command,
            directory,
            plan,
            preview: None,
            is_disturbed: false,
            writes: Vec::new(),
            in_use: BTreeMap::new(),
            lost: BTreeSet::new(),
            surplus: 0,
            departing: 0,
            duties: Duties::default(),
        }
    }

    const fn only_reads(&self) -> bool {
        matches!(
            self.command,
            Command::Check | Command::SavePlan | Command::SaveDeletionPlan
        )
    }

    fn is_deletion(&self) -> bool {
        self.command == Command::Delete || self.plan.as_ref().is_some_and(|it| it.is_deletion)
    }
}

/// Returns the name of the pools document that a machine is a member of.
fn document_of(machine: &MachineSummary) -> Option<&str> {
    machine
        .annotations
        .get("palette-maas.node")?
        .split('/')
        .next()
}

fn worker_count(cluster: &ClusterSummary) -> usize {
    let size = cluster.settings["pools"]["workers"]["size"].as_u64();
    size.unwrap_or_default().try_into().unwrap()
}

fn is_settled(cluster: &ClusterSummary) -> bool {
    cluster.state == "Running"
        && cluster.nodes.len() == 1 + worker_count(cluster)
        && cluster
            .nodes
            .iter()
            .all(|it| it.is_ready && !it.is_outdated)
}

impl Checker {
    pub(super) fn new(trace: Arc<Trace>, region: Region, palette: Palette) -> Self {
        let mut checker = Self {
            remaining_work: RemainingWork::new(region.clone()),
            trace,
            region,
            palette,
            neighbours: BTreeSet::new(),
            run: None,
            disks: KeptDisks::default(),
            rollouts: BTreeMap::new(),
            trouble_ends_ms: 0,
            last_preview: None,
            planned_directory: None,
        };
        checker.neighbours = checker.held_resources().into_keys().collect();
        checker
    }

    /// Returns the name of each allocated machine, cluster and cloud account, by its ID.
    fn held_resources(&self) -> BTreeMap<String, String> {
        let machines = self
            .region
            .machines()
            .into_iter()
            .filter(|it| it.owner.is_some());
        let clusters = self
            .palette
            .clusters()
            .into_iter()
            .map(|it| (it.uid, it.name));
        let stored = self.palette.stored_resources();
        let accounts =
            entries(&stored["accounts"]).map(|(uid, it)| (uid.clone(), it["name"].to_string()));
        machines
            .map(|it| (it.system_id, it.hostname))
            .chain(clusters)
            .chain(accounts)
            .collect()
    }

    pub(super) fn clusters(&self) -> Vec<ClusterSummary> {
        let mut clusters = self.palette.clusters();
        clusters.retain(|cluster| [CLUSTER, SECOND_CLUSTER].contains(&&*cluster.name));
        clusters
    }

    pub(super) fn is_joined_node(&self, machine: &MachineSummary) -> bool {
        let mut nodes = self
            .clusters()
            .into_iter()
            .flat_map(|cluster| cluster.nodes);
        nodes.any(|node| node.has_joined && node.system_id == machine.system_id)
    }

    /// Returns the system IDs of the set's machines that are in service, each with the name of its document.
    fn machines_in_use(&self) -> BTreeMap<String, String> {
        let machines = self.region.machines();
        let members = machines.iter().filter(|it| it.status == "Deployed");
        let members =
            members.filter_map(|it| Some((it.system_id.clone(), document_of(it)?.to_owned())));

        let nodes = self.clusters().into_iter().flat_map(|cluster| {
            let nodes = cluster
                .nodes
                .into_iter()
                .filter(|node| node.has_joined && !node.is_outdated);
            nodes.map(move |node| (node.system_id, cluster.name.clone()))
        });
        members.chain(nodes).collect()
    }

    pub(super) fn is_in_use(&self, machine: &MachineSummary) -> bool {
        self.machines_in_use().contains_key(&machine.system_id)
    }

    /// Whether MAAS or Palette will change a machine without a further request.
    fn is_busy(&self) -> bool {
        let is_changing =
            |it: &MachineSummary| ["Deploying", "Releasing", "Disk erasing"].contains(&&*it.status);
        !self.clusters().iter().all(is_settled)
            || self.trace.now_ms() <= self.trouble_ends_ms
            || self.region.machines().iter().any(is_changing)
    }

    /// Returns the version of the profile that a cluster's document stands for, once the directory is applied.
    pub(super) fn resolve_profile_version(
        &self,
        directory: &Value,
        cluster: &str,
    ) -> Option<String> {
        if let Some(version) = directory[key_of(cluster)]["cluster_profile"]["version"].as_str() {
            return Some(version.to_owned());
        }

        if has_file(directory, "profile") {
            let clusters = self.clusters();
            let current = clusters
                .iter()
                .filter(|other| other.name == cluster)
                .map(limits::profile_version);
            let versions = current
                .chain([&directory["profile"]["version"]])
                .filter_map(Value::as_str);
            return versions.max().map(str::to_owned);
        }

        let stored = self.palette.stored_resources();
        let published = entries(&stored["profiles"])
            .map(|(_, it)| it)
            .filter(|it| it["name"] == PROFILE);
        let versions = published.filter_map(|it| it["version"].as_str());
        versions.max().map(str::to_owned)
    }

    /// Returns the names that a forgery may use. `<web>` names the machine of that document.
    pub(super) fn placeholders(&self) -> Vec<(String, String)> {
        let machines = self.machines_in_use().into_iter();
        let mut names = Vec::from_iter(machines.map(|(system_id, document)| (document, system_id)));
        for cluster in self.clusters() {
            names.push((format!("{}-uid", cluster.name), cluster.uid));
            names.extend(
                (cluster.name == CLUSTER).then(|| ("config".to_owned(), cluster.config_uid)),
            );
        }
        let stored = self.palette.stored_resources();
        let profiles =
            entries(&stored["profiles"]).filter(|(_, profile)| profile["name"] == PROFILE);
        names.extend(
            profiles.map(|(uid, profile)| {
                (profile["version"].as_str().unwrap().to_owned(), uid.clone())
            }),
        );

        let theirs = self
            .region
            .machines()
            .into_iter()
            .find(|it| it.agent_name == OTHER_USER);
        names.extend(theirs.map(|it| ("theirs".to_owned(), it.system_id)));
        names
    }

    pub(super) fn start_run(&mut self, mut run: Run) {
        self.check_kept_disks();
        run.is_disturbed = self.is_busy();
        run.in_use = self.machines_in_use();
        run.duties = self.remaining_work.duties(&self.clusters());
        run.departing = self
            .clusters()
            .iter()
            .map(|cluster| cluster.node_count - cluster.nodes.len())
            .sum();
        self.run = Some(run);
    }

    pub(super) fn record_preview(&mut self, preview: &SetPreview) {
        self.run.as_mut().unwrap().preview = Some(preview.clone());
        self.last_preview = Some(preview.clone());
        self.check_plan_shows_remaining_work(preview);
    }

    pub(super) fn record_saved_plan(&mut self) {
        let run = self.run.as_ref().unwrap();
        self.planned_directory = (!run.is_disturbed).then(|| run.directory.clone());
    }

    pub(super) fn record_trouble(&mut self, seconds: u32) {
        self.trouble_ends_ms = self.trace.now_ms() + i64::from(seconds) * 1000;
    }

    pub(super) fn record_interference(&mut self) {
        self.planned_directory = None;
        if let Some(run) = &mut self.run {
            run.is_disturbed = true;
        }
    }

    /// Checks a write, which `execute` sends to the server. It returns whether the server accepted the write.
    pub(super) fn check_write(&mut self, write: &Write, execute: impl FnOnce() -> bool) {
        let mut run = self.run.take().unwrap();
        if run.only_reads() {
            self.trace.record(Check::ReadOnly.fails(&write.target));
        }
        if run.plan.is_none() {
            self.planned_directory = None;
        }

        let machine = write
            .system_id
            .as_ref()
            .and_then(|it| self.region.machine(it));
        let clusters = self.clusters();
        if execute() {
            run.writes.push(write.target.clone());
            if let Some(machine) = &machine {
                let is_theirs = machine.agent_name == OTHER_USER
                    || self.neighbours.contains(&machine.system_id);
                self.trace
                    .record(Check::OtherMachines.requires(!is_theirs, || &write.target));
            }
            self.check_limits(&mut run, write, machine.as_ref(), &clusters);
            self.check_canaries(&run, write, &clusters);
            run.duties.update(&self.record_effect(&clusters), true);
            self.record_risk_to_disks(&run, write, &clusters);
        }
        self.run = Some(run);
    }

    /// Records the end of a command. It has no result if its process was killed.
    pub(super) fn end_run(&mut self, result: Option<&Result<(), Error>>) {
        let Some(run) = self.run.take() else {
            return;
        };
        self.check_kept_disks();
        let Some(result) = result else {
            return;
        };

        self.trace.record_all(self.check_outcome(&run, result));
        if result.is_ok() && !run.only_reads() && !run.is_deletion() {
            self.promise_kept_disks();
        }
    }
}
