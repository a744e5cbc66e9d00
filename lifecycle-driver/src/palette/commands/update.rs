//! The `update` and `apply` operations.

use std::fmt;

use call_definitions::data;
use futures_util::future::BoxFuture;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, MachineStatus, Plan, duration_text};
use palette_client::{ApplyAction, ProfileOptions, ProfilesOptions};
use sdk_transport::text::OneLine;
use sdk_transport::{Error, ErrorKind, write_escaped};

use super::create::{OnBlockers, submit_new_cluster, wait_for_creation};
use crate::deletion::cluster_deleting_error;
use crate::gate::verdict::judge;
use crate::gate::{Consent, Permit};
use crate::palette::context::Context;
use crate::palette::execute::pool_removal::finish_pool_removal;
use crate::palette::execute::reconciler::UpdateReconciler;
use crate::palette::execute::repave::{
    Approval, UpdateOptions, clear_approval, report_and_save_approval,
};
use crate::palette::execute::rollout_record::finish_rollout;
use crate::palette::observe::cluster::{ClusterMatch, find_cluster};
use crate::palette::observe::profiles::resolve_profiles;
use crate::palette::observe::project::{find_cluster_and_project, find_cluster_or_fail};
use crate::palette::observe::watch::ClusterWatch;
use crate::palette::plan::binding::UpdateBinding;
use crate::palette::plan::diff::ClusterDiff;
use crate::palette::plan::estimate::{Rollout, add_remaining_work};
use crate::palette::plan::profiles::compare::ProfileComparison;
use crate::palette::plan::profiles::requests::profile_options;
use crate::palette::plan::proposal::{
    ProposedUpdate, locate_protections, palette_requires_approval,
};
use crate::palette::plan::sections::cluster_settings::reject_other_back_end;
use crate::palette::plan::update::{UpdatePreview, build_bound_plan, build_update_plan};
use crate::palette::store::cluster::ClusterState;
use crate::palette::store::profiles::{CLUSTER_PROFILE, ResolvedProfile};
use crate::plan::approval::ApprovalPolicy;
use crate::plan::binding::concurrent_change_warning;
use crate::plan::text::{append_lines, append_reports};
use crate::problem::problems_to_error;
use crate::reconcile::{Reporter, Supervisor, retry};
use crate::remaining::text::unfinished_upgrade_warnings;
use crate::{
    AppliedCluster, Change, Comparison, DocumentRef, EventKind, Operation, Problem, Status,
};

pub(crate) fn preview_cluster_update<'a>(
    context: &'a Context,
    source: DocumentRef<'a>,
) -> BoxFuture<'a, Result<UpdatePreview, Error>> {
    Box::pin(async move {
        reject_other_back_end(source)?;
        let (scoped, found) = find_cluster_or_fail(context, &source.document.name).await?;
        let plan = build_update_plan(&scoped, source, &found.uid).await?;
        let needs_approval = palette_requires_approval(&scoped, &plan.diff).await?;
        let mut preview = plan.outcome?;
        plan.shortage.map_or(Ok(()), Err)?;
        let rollout = Rollout::of_update(&plan.diff, source.document);
        let shortages = Box::pin(add_remaining_work(&scoped, rollout, &mut preview.plan)).await;
        preview
            .warnings
            .extend(unfinished_upgrade_warnings(&plan.diff.earlier_work()));
        preview.warnings.extend(shortages);

        let protections = locate_protections(&plan.diff, source);
        let problems = protections.check(&plan.diff.effect, true);
        if problems.iter().any(Problem::is_error) {
            return Err(problems_to_error(&problems));
        }
        preview.warnings.extend(problems);
        preview
            .warnings
            .extend(protections.unchecked_warning(&plan.diff.effect));
        Ok(UpdatePreview {
            needs_approval,
            ..preview
        })
    })
}

pub(crate) fn start_update(
    context: &Context,
    source: DocumentRef<'_>,
    options: UpdateOptions,
) -> Operation<UpdatedCluster> {
    let context = context.for_operation();
    let (document, positions) = source.into_owned();
    let context = context.ignoring_validation(options.despite_blockers);
    let supervisor =
        Supervisor::new("update", &document.name, &context.clock).limited_by(&context.watch);
    Operation::start(supervisor, |report| async move {
        let source = (&document, &positions).into();
        reject_other_back_end(source)?;
        report.report_step(format!(
            "{} (cluster): reading current state",
            document.name
        ));
        let (context, found) = find_cluster_or_fail(&context, &document.name).await?;
        update_cluster(&context, source, &found.uid, &options, &report).await
    })
}

/// An update that the gate has let start.
struct AdmittedUpdate {
    diff: ClusterDiff,
    /// An error if Palette is still creating the cluster.
    outcome: Result<UpdatePreview, Error>,
    permit: Permit,
}

/// Plans the update, and passes the gate. A wrong plan or a missing approval is reported even if the update must first
/// wait for the cluster's creation.
async fn admit_update(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    options: &UpdateOptions,
    binding: Option<&UpdateBinding>,
) -> Result<AdmittedUpdate, Error> {
    let plan = build_bound_plan(context, source, uid, binding).await?;
    if let Some(binding) = binding {
        binding.check(&plan.diff)?;
    }
    let mut proposed = ProposedUpdate::new(plan, source);
    let consent = Consent::from(options);

    let mut key_warning = None;
    // Requests whose result could not change the verdict are skipped.
    if !proposed.is_rejected() {
        if proposed.diff.changes.needs_maas() && !consent.ignores_blockers {
            key_warning = proposed.check_key(context, source).await;
        }
        let is_approved = with_plan_approval(context, options).approve_repave;
        if !is_approved && consent.unapproved != ApprovalPolicy::Proceed {
            proposed.check_repave(context).await?;
        }
    }

    let ProposedUpdate {
        diff,
        mut outcome,
        proposal,
    } = proposed;
    let mut verdict = judge(&proposal, &context.limits, consent);
    if let Ok(preview) = &mut outcome {
        preview.warnings.append(&mut verdict.warnings);
        preview.warnings.extend(key_warning);
        preview.warnings.extend(proposal.unchecked_warning());
    }
    Ok(AdmittedUpdate {
        permit: verdict.into_permit(proposal)?,
        diff,
        outcome,
    })
}

async fn update_cluster(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    options: &UpdateOptions,
    report: &Reporter,
) -> Result<UpdatedCluster, Error> {
    let admitted = admit_update(context, source, uid, options, None).await?;
    run_update(context, source, admitted, options, report).await
}

async fn run_update(
    context: &Context,
    source: DocumentRef<'_>,
    admitted: AdmittedUpdate,
    options: &UpdateOptions,
    report: &Reporter,
) -> Result<UpdatedCluster, Error> {
    let AdmittedUpdate {
        diff,
        outcome,
        permit,
    } = admitted;
    let mut preview = outcome?;
    let rollout = Rollout::of_update(&diff, source.document);
    let shortages = Box::pin(add_remaining_work(context, rollout, &mut preview.plan)).await;
    let name = source.name();
    let uid = &diff.uid().to_owned();
    let approval = Approval::new(&diff, &with_plan_approval(context, options));

    for problem in preview.warnings.iter().cloned().chain(shortages) {
        report.warn(problem);
    }

    let done = |status: Status, comparison, later_warnings: Vec<Problem>| UpdatedCluster {
        name: name.to_owned(),
        uid: uid.to_owned(),
        changes: preview.changes.clone(),
        warnings: preview
            .warnings
            .iter()
            .cloned()
            .chain(later_warnings)
            .collect(),
        plan: preview.plan.clone(),
        comparison,
        look: status,
    };

    let nothing_differs = preview.changes.is_empty();
    let has_approval = diff.stored.approved.is_some() || approval.is_stored_in_annotation();
    let mut reconciler = UpdateReconciler::new(context, source, &diff, approval, permit);
    let is_up_to_date = nothing_differs
        && reconciler.is_complete(&diff.status)
        && diff.status.unready_packs.is_empty();
    if is_up_to_date {
        if diff.stored.rollout.is_unfinished() {
            reconciler.watch.poll(None).await?;
        }
        let mut warnings = end_records(&reconciler.watch, &diff, has_approval, report).await;
        warnings.extend(concurrent_change_warning(name, &diff.changes.left));
        return Ok(done(diff.status, Comparison::default(), warnings));
    }

    report_and_save_approval(context, &diff, &reconciler.approval, report).await;
    report.set_eta(preview.plan.duration_p50_s);
    reconciler.run(report).await?;

    let mut warnings = end_records(&reconciler.watch, &diff, has_approval, report).await;
    warnings.extend(reconciler.concurrent_change);
    reconciler.watch.fail_if_packs_failed()?;

    let mut comparison = reconciler.recorder.compare_with_plan(&preview.plan);
    if nothing_differs {
        // The run waited for an earlier operation, which this plan does not describe.
        comparison.differences.clear();
    }
    if context.maas.lacks_machines_of(&reconciler.watch.last) {
        // Only MAAS shows how many machines were allocated.
        comparison.observed.peak_machines.clear();
        comparison
            .differences
            .retain(|difference| difference.figure != crate::Figure::PeakMachines);
    }
    for difference in &comparison.differences {
        report.emit(EventKind::Difference {
            difference: difference.clone(),
        });
    }

    Ok(done(reconciler.watch.last, comparison, warnings))
}

/// Removes what a finished update has recorded on the cluster. Returns the warnings about what it could not verify.
async fn end_records(
    watch: &ClusterWatch<'_>,
    diff: &ClusterDiff,
    has_approval: bool,
    report: &Reporter,
) -> Vec<Problem> {
    let unreleased = finish_pool_removal(watch, diff, report).await;
    if has_approval {
        clear_approval(watch.context, &watch.uid, report).await;
    }
    let kept = finish_rollout(watch, report).await;
    unreleased.into_iter().chain(kept).collect()
}

/// A saved plan that lists nodes approves their replacement.
fn with_plan_approval(context: &Context, options: &UpdateOptions) -> UpdateOptions {
    UpdateOptions {
        approve_repave: options.approve_repave || context.limits.plan_approves_replacement(),
        ..options.clone()
    }
}

pub(crate) async fn build_profile_update_request(
    context: &Context,
    from: &ClusterDocument,
    to: &ClusterDocument,
) -> Result<ProfilesOptions, Error> {
    let before = resolve_cluster_profile(context, from).await?;
    let mut options = ProfileOptions::default();
    if let Some(after) = resolve_cluster_profile(context, to).await? {
        options = profile_options(&after, &ProfileComparison::new(&after).update);
    }
    options.replaces = before
        .map(|before| before.profile.metadata.uid)
        .filter(|uid| *uid != options.uid);
    Ok(ProfilesOptions::new(options)
        .apply(ApplyAction::Now)
        .resolve_notification(true))
}

async fn resolve_cluster_profile(
    context: &Context,
    document: &ClusterDocument,
) -> Result<Option<ResolvedProfile>, Error> {
    let profiles = resolve_profiles(context, document, Vec::new()).await?;
    match profiles.missing.first() {
        Some(it) => {
            Err(Error::new(ErrorKind::NotFound, it.message.clone()).with_hint(it.hint.clone()))
        }
        None => Ok(profiles.at(CLUSTER_PROFILE).cloned()),
    }
}

pub(crate) fn start_apply(
    context: &Context,
    source: DocumentRef<'_>,
    options: UpdateOptions,
) -> Operation<AppliedCluster> {
    let context = context.for_operation();
    let (document, positions) = source.into_owned();
    let context = context.ignoring_validation(options.despite_blockers);
    let supervisor =
        Supervisor::new("apply", &document.name, &context.clock).limited_by(&context.watch);
    Operation::start(supervisor, |report| async move {
        let source = DocumentRef::from((&document, &positions));
        reject_other_back_end(source)?;
        let (context, found) = find_cluster_and_project(&context, source.name()).await?;
        let mut applied = match found {
            Some(found) => apply_as_update(&context, source, found, &options, &report).await?,
            None => create_or_update_cluster(&context, source, &options, &report).await?,
        };
        applied.duration_s = report.duration_s();
        Ok(applied)
    })
}

/// Creates a cluster. If another process creates it first, updates that cluster instead.
async fn create_or_update_cluster(
    context: &Context,
    source: DocumentRef<'_>,
    options: &UpdateOptions,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
    let document = source.document;
    let on_blockers = if options.despite_blockers {
        OnBlockers::Wait
    } else {
        OnBlockers::Fail
    };
    let error = match submit_new_cluster(context, source, on_blockers, report).await {
        Ok((uid, permit)) => {
            let ignores_blockers = options.despite_blockers;
            let (status, warnings) =
                wait_for_creation(context, document, &uid, ignores_blockers, permit, report)
                    .await?;
            return Ok(AppliedCluster {
                warnings,
                ..build_apply_result(&document.name, uid, status)
            });
        }
        Err(error) => error,
    };

    let is_taken =
        error.code() == Code::NameTaken.as_str() || error.kind() == ErrorKind::AlreadyExists;
    if !is_taken {
        return Err(error);
    }

    // A new cluster may take a moment to appear in searches.
    let is_missing = |found: &Result<_, Error>| matches!(found, Ok(None));
    let find = || find_cluster(&context.palette, &document.name);
    match retry(&context.clock, &context.watch, None, is_missing, find).await? {
        Some(found) => apply_as_update(context, source, found, options, report).await,
        None => Err(error),
    }
}

pub(crate) fn build_apply_result(name: &str, uid: String, status: Status) -> AppliedCluster {
    AppliedCluster {
        name: name.to_owned(),
        uid,
        is_new: true,
        changes: Vec::new(),
        warnings: Vec::new(),
        duration_s: 0,
        look: status,
    }
}

async fn apply_as_update(
    context: &Context,
    source: DocumentRef<'_>,
    found: ClusterMatch,
    options: &UpdateOptions,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
    let name = source.name();
    if found.state() == ClusterState::Deleting {
        return Err(cluster_deleting_error(name));
    }
    report.report_step(format!("{name} (cluster): reading current state"));
    let changed = update_when_created(context, source, &found.uid, options, report).await?;
    Ok(AppliedCluster {
        is_new: false,
        changes: changed.changes,
        warnings: changed.warnings,
        ..build_apply_result(name, changed.uid, changed.look)
    })
}

/// Updates a cluster. If Palette is still creating it, waits for that first.
pub(crate) async fn update_when_created(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    options: &UpdateOptions,
    report: &Reporter,
) -> Result<UpdatedCluster, Error> {
    let admitted = admit_update(context, source, uid, options, None).await?;
    if admitted.outcome.is_ok() {
        return run_update(context, source, admitted, options, report).await;
    }

    let approval = Approval::for_creation(options.despite_blockers);
    let AdmittedUpdate { diff, permit, .. } = admitted;
    let mut reconciler =
        UpdateReconciler::for_resumed_creation(context, source, &diff, approval, permit);
    reconciler.run(report).await?;

    let admitted = admit_update(context, source, uid, options, Some(&reconciler.binding)).await?;
    run_update(context, source, admitted, options, report).await
}

/// The result of updating a cluster.
#[data(exhaustive)]
pub struct UpdatedCluster {
    /// The cluster name.
    pub name: String,
    /// The cluster's UID in Palette.
    pub uid: String,
    /// The changes that were made. Empty if the cluster was up to date.
    pub changes: Vec<Change>,
    /// The [warnings from before the update](UpdatePreview::warnings), and one for what others have changed during it.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub warnings: Vec<Problem>,
    /// The plan from before the update.
    pub plan: Plan,
    /// A comparison of the plan with the actual run.
    pub comparison: Comparison,
    /// The last observed status of the cluster.
    pub look: Status,
}

impl fmt::Display for UpdatedCluster {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let waited_s = self.comparison.observed.duration_s;
        if self.changes.is_empty() && waited_s == 0 {
            write_escaped!(f, "{} is already up to date", self.name)?;
        } else {
            let time = duration_text(waited_s);
            write_escaped!(f, "{} is up to date after {time}", self.name)?;
        }
        append_lines(f, "  ", &self.changes)?;
        let machines = self.look.machines.iter();
        let erased = machines.filter(|machine| machine.status == MachineStatus::DiskErasing);
        let erased: Vec<&str> = erased.map(|machine| &*machine.hostname).collect();
        if !erased.is_empty() {
            let names = erased.join(", ");
            write!(f, "\nMAAS is still erasing the disks of {}", OneLine(names))?;
        }
        append_reports(f, &self.warnings)
    }
}
