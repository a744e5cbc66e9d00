//! Promise 7, by default: after a write, every difference in Palette and MAAS must be one that its command named.

use serde_json::Value;
use std::collections::BTreeSet;
use testbed::palette::ClusterSummary;

use super::authors::Authors;
use super::run::Run;
use super::wanted::{Setting, wanted_settings};
use super::{Checker, PaletteState, Transition};
use crate::checks::{Check, Verdict};
use crate::clusters::documents::Subject;
use crate::clusters::steps::Command;
use crate::differences::{Difference, differences, items};
use crate::exemptions::Exemption;
use crate::region_state::{RegionState, is_named};
use crate::requests::{Kind, Write};

const PROTECTION_ANNOTATION: &str = "palette-maas/deletion-protection";
const PROTECTION_LABEL: &str = "palette-maas-deletion-protection";

pub(crate) fn is_protected(cluster: &ClusterSummary) -> bool {
    cluster.settings["annotations"][PROTECTION_ANNOTATION] == "true"
        || cluster.settings["labels"][PROTECTION_LABEL] == "true"
}

impl Run {
    pub(super) fn applies_document(&self) -> bool {
        use Command::*;
        matches!(self.command, Apply(_) | ApplyGateway(_))
    }

    /// Whether the command itself names a change, without a document.
    fn names_directly(&self, change: &Difference) -> bool {
        let scaled = &self.document["workers"][0]["name"];
        match (self.command, change.segments().as_slice()) {
            (_, ["annotations", PROTECTION_ANNOTATION] | ["labels", PROTECTION_LABEL]) => {
                let protects = self.subject_document()["deletion_protection"] == true;
                self.applies_document() && protects == (change.after == "true")
            }
            (_, ["annotations", key]) if key.starts_with("palette-maas/") => true,
            // It marks the removal of a pool if Palette drops annotations.
            (_, ["labels", "palette-maas-releasing"]) => self.applies_document(),
            (_, ["labels", key]) if key.starts_with("palette-maas-managed-") => {
                self.applies_document()
            }
            // `apply` only removes the record of a finished replacement.
            (_, ["labels", key]) if key.starts_with("palette-maas-replacing-") => {
                self.is_replacement() || (self.applies_document() && change.after.is_null())
            }
            (Command::AcceptUpdates(_) | Command::UpgradeGateway, ["profiles", _, "packs", ..]) => {
                true
            }
            (
                Command::Scale(size),
                ["pools", pool, "size"] | ["pools", pool, "config", "size" | "minSize" | "maxSize"],
            ) => scaled == pool && change.after == size,
            (
                Command::ResizeGateway(size),
                ["pools", _, "size"] | ["pools", _, "config", "size"],
            ) => change.after == size,
            // A pool waits for its turn by skipping updates.
            (_, ["pools", _, "config", "skipK8sUpgrade"]) => {
                self.applies_document() && items(&self.document["update_order"]).count() > 0
            }
            _ => false,
        }
    }

    /// Whether the plan has a line for this setting. A new cluster or pool has one line for all.
    fn has_planned(&self, setting: &Setting) -> bool {
        let plan = self.plan.as_ref().unwrap();
        let pool = setting
            .path
            .get(1)
            .filter(|_| setting.path[0] == "pools" && self.subject() == Subject::Cluster);
        let mut lines = plan.changes.iter().map(ToString::to_string);
        // The line of a profile covers its variables.
        let profile = setting
            .path
            .get(1)
            .filter(|_| setting.path[0] == "profiles");
        plan.is_new
            || profile.is_some_and(|name| lines.clone().any(|line| line.contains(name)))
            || lines.any(|line| {
                pool.is_none_or(|it| line.contains(&format!("pool {it}")))
                    && (line.contains(setting.field) || pool.is_some() && line.starts_with("added"))
            })
    }
}

impl Checker {
    pub(super) fn authors_of(&self, cluster: &ClusterSummary) -> Authors {
        self.authors.get(&cluster.uid).cloned().unwrap_or_default()
    }

    pub(super) fn record_opening_differences(&mut self, process: usize) {
        let run = self
            .runs
            .get(&process)
            .filter(|run| run.applies_document() && run.writes == 0);
        let Some((run, cluster)) = run.and_then(|run| Some((run, self.cluster(run.subject())?)))
        else {
            return;
        };
        let wanted = wanted_settings(run.subject(), run.subject_document(), &cluster.settings);
        let matching = wanted
            .into_iter()
            .filter(|setting| setting.is_stored_in(&cluster.settings));
        let mut paths: BTreeSet<_> = matching.map(|setting| setting.path).collect();
        if let Some(earlier) = &run.unplanned {
            paths = &paths & earlier;
        }
        self.runs.get_mut(&process).unwrap().unplanned = Some(paths);
    }

    pub(super) fn check_settings(&self, transition: &Transition<'_>) -> Vec<Verdict> {
        let Transition {
            write,
            before,
            after,
            changes,
        } = transition;
        let run = &self.runs[&write.process];
        let mut wanted = wanted_settings(run.subject(), run.subject_document(), &before.settings);
        let authors = self.authors_of(after);
        wanted.retain(|it| run.applies_document() && authors.may_write(it, run.prunes()));

        let mut verdicts = Vec::new();
        for change in changes.iter().filter(|it| !run.names_directly(it)) {
            self.trace.log(format_args!(
                "#{} changes {}",
                write.process,
                change.path.join("/")
            ));
            let setting = wanted.iter().find(|it| it.covers(change));
            let fault = setting.map_or(Some(change.to_string()), |it| {
                it.find_mismatch(&after.settings)
            });
            let is_recent = self.has_just_changed(write, after, &change.segments());
            verdicts.push(
                Check::NamedChanges
                    .forbids(fault.map(|it| format!("{}: {it}", self.describe(write))))
                    .unless(is_recent, Exemption::ChangeBeforeRequest),
            );

            if let Some((setting, unplanned)) = setting.zip(run.unplanned.as_ref()) {
                let undoes_change =
                    unplanned.contains(&setting.path) && !setting.is_stored_in(&before.settings);
                let verdict = Check::NamedChanges.requires(!undoes_change, || {
                    format!(
                        "{}, outside its opening plan: {change}",
                        self.describe(write)
                    )
                });
                verdicts.push(verdict.unless(is_recent, Exemption::ChangeBeforeRequest));
            }
            if let Some(setting) = setting.filter(|_| run.plan.is_some()) {
                let verdict = Check::PlannedSettings.requires(run.has_planned(setting), || {
                    format!("{}: {change}", self.describe(write))
                });
                verdicts.push(verdict.unless(run.is_disturbed, Exemption::Interference));
            }
        }

        let ends_cluster = before.state != after.state && after.state == "Deleting";
        verdicts.extend(
            ends_cluster
                .then(|| Check::NamedChanges.requires(run.is_deletion(), || self.describe(write))),
        );
        if ends_cluster {
            let evidence = || format!("{}, although it is protected", self.describe(write));
            verdicts.push(Check::NamedChanges.requires(!is_protected(before), evidence));
        }
        verdicts
    }

    /// A new cluster has what its document says.
    pub(super) fn check_creation(&mut self, write: &Write, cluster: &ClusterSummary) {
        let run = &self.runs[&write.process];
        self.created_with
            .insert(run.subject(), run.subject_document().clone());
        let is_named = self.is_ours(cluster, run.subject()) && run.applies_document();
        self.trace
            .record(Check::NamedChanges.requires(is_named, || {
                format!("{} and created {}", self.describe(write), cluster.name)
            }));
    }

    pub(super) fn read_region(&mut self, write: &Write) -> Option<RegionState> {
        (write.kind != Kind::Palette && write.object.is_none()).then(|| {
            self.stored = self.stored.next(&self.region);
            self.stored.clone()
        })
    }

    pub(super) fn check_region(&mut self, write: &Write, before: Option<RegionState>) {
        if let Some((before, after)) = before.zip(self.read_region(write)) {
            let unnamed = before.differences(&after).into_iter().find(|it| {
                !is_named(write, it, None) && !self.runs[&write.process].names_exclusion(write, it)
            });
            self.trace.record(
                Check::NamedChanges
                    .forbids(unnamed.map(|it| format!("{}: {it}", self.describe(write)))),
            );
        }
    }

    /// Checks the cloud accounts, gateways, profiles and all other resources.
    pub(super) fn check_resources(
        &self,
        write: &Write,
        before: &PaletteState,
        after: &PaletteState,
    ) -> Vec<Verdict> {
        let changes = differences(&[], &before.resources, &after.resources);
        let verdicts = changes.iter().map(|change| {
            let [kind, uid] = [&change.path[0], &change.path[1]];
            let (old, new) = (&before.resources[kind][uid], &after.resources[kind][uid]);
            let run = &self.runs[&write.process];
            // A deletion records its machines on the account, which outlives the cluster.
            let is_record = run.is_deletion()
                && matches!(
                    change.segments()[..],
                    [
                        "accounts",
                        _,
                        "metadata",
                        "annotations",
                        "palette-maas/releasing"
                    ]
                );
            let is_named = !self.neighbours.contains(uid)
                && (is_record || self.names_resource(run, kind, old, new));
            Check::NamedChanges.requires(is_named, || format!("{}: {change}", self.describe(write)))
        });
        verdicts.collect()
    }

    fn names_resource(&self, run: &Run, kind: &str, before: &Value, after: &Value) -> bool {
        let resource = if before.is_null() { after } else { before };
        let has_name = |name: &Value| resource["name"] == *name;
        match (kind, run.subject()) {
            // A gateway registers under a generated name, and gets its own with its account.
            ("accounts" | "gateways", Subject::Gateway) => [before, after]
                .iter()
                .any(|it| it["name"] == run.gateway_document["name"]),
            ("accounts", _) if before.is_null() => {
                has_name(&run.document["cloud_account"]["name"])
                    && resource["project"] == self.palette.project_uid()
            }
            // A failed creation removes its account, as a deletion does.
            ("accounts", _) => after.is_null() && (run.is_deletion() || run.is_creation),
            ("profiles", _) => {
                let is_profile_command =
                    matches!(run.command, Command::ApplyProfile | Command::DeleteProfile);
                is_profile_command
                    && has_name(&run.profile["name"])
                    && resource["version"] == run.profile["version"]
            }
            _ => false,
        }
    }
}
