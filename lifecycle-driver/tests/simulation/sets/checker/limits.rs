//! Promise 3: `max_lost` of the whole run and of each document, approval, and the saved plan.

use lifecycle_driver::{ResourceKind, SavedPlan, SetPreview};
use serde_json::Value;
use testbed::maas::MachineSummary;
use testbed::palette::ClusterSummary;

use super::{Checker, Run, document_of, worker_count};
use crate::checks::{Check, Verdict};
use crate::requests::{APPROVAL_ANNOTATION, Kind, Write};
use crate::sets::commands::StoredPlan;
use crate::sets::directory::{CLUSTER, PROFILE, key_of};
use crate::sets::steps::{Apply, Command};

/// Counts the machines that a plan releases or redeploys, for one document or for all.
pub(super) fn count_planned_losses(preview: &SetPreview, document: Option<&str>) -> usize {
    let documents = preview
        .documents
        .iter()
        .filter(|it| document.is_none_or(|name| name == it.name));
    let counts = documents
        .filter_map(|it| it.agreement.as_ref())
        .map(|plan| {
            let named = plan
                .lost
                .iter()
                .filter(|it| it.kind == ResourceKind::Machine);
            named.count() + plan.chosen.values().sum::<u32>() as usize
        });
    counts.sum()
}

impl Run {
    pub(super) fn exceeds_a_limit(&self, preview: &SetPreview) -> bool {
        let mut limits = preview
            .documents
            .iter()
            .filter_map(|it| self.max_lost(&it.name));
        limits.any(|(limit, counted)| count_planned_losses(preview, counted) as u64 > limit)
    }

    /// Counts the lost machines of one document, or of all.
    pub(super) fn count_lost(&self, document: Option<&str>) -> usize {
        let is_counted = |name: &str| document.is_none_or(|it| it == name);
        let named = self.lost.iter().filter(|it| is_counted(&self.in_use[*it]));
        named.count() + if is_counted(CLUSTER) { self.surplus } else { 0 }
    }

    /// Returns the limit that applies to a document, and the document whose machines count towards it, or none for all.
    fn max_lost<'a>(&self, document: &'a str) -> Option<(u64, Option<&'a str>)> {
        if let Command::Apply(Apply {
            max_lost: Some(limit),
            ..
        }) = self.command
        {
            return Some((limit.into(), None));
        }
        Some((
            self.directory[key_of(document)]["max_lost"].as_u64()?,
            Some(document),
        ))
    }
}

impl StoredPlan {
    fn of(&self, document: &str) -> Option<&SavedPlan> {
        let mut documents = self.preview.documents.iter();
        documents.find(|it| it.name == document)?.agreement.as_ref()
    }
}

pub(super) fn profile_version(cluster: &ClusterSummary) -> &Value {
    &cluster.settings["profiles"][PROFILE]["version"]
}

impl Checker {
    /// `machine` and `clusters` are the states before the write.
    pub(super) fn check_limits(
        &self,
        run: &mut Run,
        write: &Write,
        machine: Option<&MachineSummary>,
        clusters: &[ClusterSummary],
    ) {
        let lost_before = run.count_lost(None);
        if let Some(machine) = machine.filter(|_| write.kind == Kind::Release) {
            self.trace.record_all(record_release(run, write, machine));
            self.check_max_lost(
                run,
                write,
                document_of(machine).unwrap_or(CLUSTER),
                lost_before,
            );
        }
        if machine.is_some() || write.kind != Kind::Palette {
            return;
        }

        for after in self.clusters() {
            let lost_before = run.count_lost(None);
            let before = clusters.iter().find(|before| before.name == after.name);
            self.trace
                .record_all(check_profile_version(run, write, before, &after));
            if let Some(before) = before {
                self.trace
                    .record_all(record_cluster_change(run, write, before, &after));
            }
            self.check_max_lost(run, write, &after.name, lost_before);
        }
    }

    fn check_max_lost(&self, run: &Run, write: &Write, document: &str, lost_before: usize) {
        let has_lost_more = run.count_lost(None) > lost_before && !run.is_deletion();
        if let Some((limit, counted)) = run.max_lost(document).filter(|_| has_lost_more) {
            let lost = run.count_lost(counted) as u64;
            self.trace
                .record(Check::MaxLost.requires(lost <= limit, || {
                    format!("{} lost {lost} of {limit}", write.target)
                }));
        }
    }
}

fn record_release(run: &mut Run, write: &Write, machine: &MachineSummary) -> Option<Verdict> {
    let document = run.in_use.get(&machine.system_id)?;
    run.lost.insert(machine.system_id.clone());

    let plan = run.plan.as_ref()?.of(document);
    let is_planned = plan.is_some_and(|plan| {
        let mut listed = plan.lost.iter().chain(&plan.unfinished);
        listed.any(|it| it.uid == machine.system_id || it.name == machine.hostname)
    });
    Some(Check::SavedPlan.requires(is_planned, || {
        format!("{} is not in the plan", write.target)
    }))
}

fn record_cluster_change(
    run: &mut Run,
    write: &Write,
    before: &ClusterSummary,
    after: &ClusterSummary,
) -> Vec<Verdict> {
    let stays = |uid: &str| {
        after.state != "Deleting"
            && after
                .nodes
                .iter()
                .any(|it| it.uid == uid && !it.is_outdated)
    };
    let serving = before
        .nodes
        .iter()
        .filter(|it| it.has_joined && !it.is_outdated && before.state != "Deleting");
    let replaced = Vec::from_iter(serving.clone().filter(|it| !stays(&it.uid)));
    let known = replaced
        .iter()
        .filter(|it| run.in_use.contains_key(&it.system_id));
    run.lost.extend(known.map(|it| it.system_id.clone()));

    let workers = serving
        .filter(|it| !it.is_control_plane && stays(&it.uid))
        .count();
    let kept = |cluster| worker_count(cluster).min(workers);
    let surplus = kept(before).saturating_sub(kept(after));
    // A replaced worker may be the one that Palette would have chosen.
    run.surplus = if replaced.iter().any(|it| !it.is_control_plane) {
        0
    } else {
        run.surplus + surplus
    };
    if replaced.is_empty() && surplus == 0 {
        return Vec::new();
    }

    let mut verdicts = Vec::new();
    if let Command::Apply(apply) = run.command {
        // An interrupted run has stored its approval on the cluster.
        let stored = before.settings["annotations"][APPROVAL_ANNOTATION].as_str();
        let is_approved =
            apply.approve || replaced.is_empty() || stored.is_some_and(|it| !it.is_empty());
        verdicts.push(Check::Approval.requires(is_approved, || &write.target));
    }
    if let Some(plan) = &run.plan {
        let allowed = count_planned_losses(&plan.preview, Some(&after.name));
        let lost = run.count_lost(Some(&after.name));
        verdicts.push(Check::SavedPlan.requires(lost <= allowed, || {
            format!("{} lost {lost} of {allowed}", write.target)
        }));
    }
    verdicts
}

/// A document without a version stands for the version that was the highest when its plan was saved.
fn check_profile_version(
    run: &Run,
    write: &Write,
    before: Option<&ClusterSummary>,
    after: &ClusterSummary,
) -> Option<Verdict> {
    let (plan, version) = (run.plan.as_ref()?, profile_version(after));
    let has_changed = before.is_none_or(|it| profile_version(it) != version);
    let is_planned = version.as_str() == plan.profile_versions[&*after.name].as_deref();
    has_changed.then(|| {
        Check::SavedPlan.requires(is_planned, || {
            format!("{} installed {version}", write.target)
        })
    })
}
