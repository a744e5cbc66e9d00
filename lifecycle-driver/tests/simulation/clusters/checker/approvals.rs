//! Promise 3: no node is replaced, and no pool with nodes is removed, without an approval of that very change.

use serde_json::Value;
use testbed::palette::{ClusterSummary, NodeSummary};

use super::profiles::find_unnamed_override;
use super::wanted::wanted_settings;
use super::{Checker, Transition};
use crate::checks::{Check, Verdict};
use crate::clusters::documents::{INFRA_PROFILE, Subject};
use crate::clusters::steps::Command;
use crate::differences::items;
use crate::exemptions::Exemption;
use crate::requests::APPROVAL_ANNOTATION;

impl Transition<'_> {
    /// Whether the settings for which this write replaces nodes are those of an approved document.
    fn is_covered_by(&self, subject: Subject, approved: &Value) -> bool {
        let wanted = wanted_settings(subject, approved, &self.before.settings);
        let has_wanted_value = |path: &[String]| {
            let setting = wanted.iter().find(|it| path.starts_with(&it.path));
            setting.is_some_and(|it| it.find_mismatch(&self.after.settings).is_none())
        };

        // A changed profile replaces its nodes only when Palette gets its own approval.
        let version = ["profiles", INFRA_PROFILE, "version"].map(str::to_owned);
        let pack = &self.after.settings["profiles"][INFRA_PROFILE]["packs"]["kubernetes"];
        let has_approved_profile = subject == Subject::Gateway
            || has_wanted_value(&version)
                && find_unnamed_override("kubernetes", pack, &approved["cluster_profile"])
                    .is_none();

        let mut replacing = self.changes.iter().filter(|it| {
            matches!(
                it.segments().as_slice(),
                ["cloud", ..]
                    | ["pools", _, "cloud", ..]
                    | [
                        "pools",
                        _,
                        "config",
                        "skipK8sUpgrade"
                            | "overrideHealthCheckConfiguration"
                            | "overrideKubeadmConfiguration"
                    ]
            )
        });
        let is_ordered = |path: &[String]| {
            path.last().unwrap() == "skipK8sUpgrade" && !approved["update_order"].is_null()
        };
        replacing.all(|it| has_wanted_value(&it.path) || is_ordered(&it.path))
            && (has_approved_profile || !self.write.target.contains("/repave/approve"))
    }
}

impl Checker {
    /// Returns the document whose unfinished update a user has approved.
    pub(super) fn stored_approval(&self, cluster: &ClusterSummary) -> Option<&Value> {
        let annotation = cluster.settings["annotations"][APPROVAL_ANNOTATION].as_str();
        self.approvals
            .get(&cluster.uid)
            .filter(|_| annotation.is_some_and(|it| !it.is_empty()))
    }

    pub(super) fn record_approval(&mut self, transition: &Transition<'_>) {
        let run = &self.runs[&transition.write.process];
        let is_written = transition
            .changes
            .iter()
            .any(|it| it.segments() == ["annotations", APPROVAL_ANNOTATION]);
        if is_written && run.has_own_approval() {
            self.approvals
                .insert(transition.after.uid.clone(), run.subject_document().clone());
        }
    }

    pub(super) fn check_removals_are_approved(&self, transition: &Transition<'_>) -> Vec<Verdict> {
        let Transition {
            write,
            before,
            after,
            ..
        } = transition;
        let run = &self.runs[&write.process];
        let is_removed = |pool: &str| {
            !before.settings["pools"][pool].is_null() && after.settings["pools"][pool].is_null()
        };
        let nodes = before
            .nodes
            .iter()
            .filter(|node| node.has_joined && is_removed(&node.pool));
        let verdicts = nodes.map(|node| {
            let mut stored = run
                .stored_approval
                .iter()
                .chain(self.stored_approval(before));
            let is_approved = run.has_own_approval()
                || stored.any(|it| items(&it["workers"]).all(|pool| pool["name"] != node.pool));
            let is_recent = self.has_just_changed(write, before, &["pools", &node.pool]);
            Check::Approval
                .requires(is_approved, || {
                    format!("{} and removed pool {}", self.describe(write), node.pool)
                })
                .unless(is_recent, Exemption::ChangeBeforeRequest)
        });
        verdicts.collect()
    }

    pub(super) fn check_approval(
        &self,
        transition: &Transition<'_>,
        replaced: &[&NodeSummary],
    ) -> Option<Verdict> {
        let (write, node) = (transition.write, replaced.first()?);
        let run = &self.runs[&write.process];
        let mut stored = [
            run.stored_approval.as_ref(),
            self.stored_approval(transition.before),
        ]
        .into_iter()
        .flatten();
        let is_approved =
            run.has_own_approval() || stored.any(|it| transition.is_covered_by(run.subject(), it));

        let is_call = matches!(run.command, Command::AcceptUpdates(_));
        Some(
            Check::Approval
                .requires(is_approved, || {
                    format!("{} and replaced pool {}", self.describe(write), node.pool)
                })
                .unless(is_call, Exemption::ApprovalByCall),
        )
    }
}
