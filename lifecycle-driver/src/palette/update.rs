//! The `update` and `apply` operations.

use std::fmt;

use call_definitions::data;
use futures_util::future::BoxFuture;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Code, MachineStatus, Plan, duration_text};
use palette_client::{ApplyAction, ProfileOptions, ProfilesOptions};
use sdk_transport::text::OneLine;
use sdk_transport::{Error, ErrorKind, write_escaped};

use super::context::Context;
use super::create::{OnBlockers, plan_creation, submit_new_cluster, wait_for_creation};
use super::diff::{ClusterDiff, PendingRepave};
use super::guarded_requests::saved_plan_for_update;
use super::plan::{
    UpdatePreview, build_update_plan, check_key_for_update, fail_if_plan_has_blockers,
};
use super::profiles::compare::ProfileComparison;
use super::profiles::lookup::resolve_profiles;
use super::profiles::requests::profile_options;
use super::profiles::{CLUSTER_PROFILE, ResolvedProfile};
use super::project::{find_cluster_and_project, find_cluster_or_fail};
use super::reconciler::UpdateReconciler;
use super::repave::{
    Approval, UpdateOptions, check_repave_approval, clear_approval, palette_requires_approval,
    report_and_save_approval,
};
use super::stored_cluster::{ClusterMatch, ClusterState, find_cluster};
use crate::deletion::cluster_deleting_error;
use crate::plan::approval::ApprovalPolicy;
use crate::plan::text::{append_lines, append_reports};
use crate::problem::problems_to_error;
use crate::reconcile::{Reporter, retry};
use crate::{
    AppliedCluster, Change, Comparison, DocumentRef, EventKind, Operation, Problem, Status,
};

pub(crate) fn preview_cluster_update<'a>(
    context: &'a Context,
    source: DocumentRef<'a>,
) -> BoxFuture<'a, Result<UpdatePreview, Error>> {
    Box::pin(async move {
        let (scoped, found) = find_cluster_or_fail(context, &source.document.name).await?;
        let plan = build_update_plan(&scoped, source, &found.uid).await?;
        Ok(UpdatePreview {
            needs_approval: palette_requires_approval(&scoped, &plan.diff).await?,
            ..plan.outcome?
        })
    })
}

pub(crate) fn start_update(
    context: &Context,
    source: DocumentRef<'_>,
    options: UpdateOptions,
) -> Operation<UpdatedCluster> {
    let (context, (document, positions)) = (context.with_machine_cache(), source.into_owned());
    Operation::start("update", context.clock.clone(), |report| async move {
        report.report_step(format!(
            "{} (cluster): reading current state",
            document.name
        ));
        let (context, found) = find_cluster_or_fail(&context, &document.name).await?;
        let source = (&document, &positions).into();
        update_cluster(&context, source, &found.uid, &options, &report).await
    })
}

pub(crate) async fn update_cluster(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    options: &UpdateOptions,
    report: &Reporter,
) -> Result<UpdatedCluster, Error> {
    let name = source.name();
    let plan = build_update_plan(context, source, uid).await?;
    let (diff, outcome) = (plan.diff, plan.outcome);
    if outcome.as_ref().is_err_and(waits_for_creation) {
        check_before_waiting(context, source.document, &diff, options).await?;
    }
    let preview = outcome?;
    let approval = authorize_changes(context, source.document, &diff, &preview, options).await?;

    for problem in preview.warnings.iter().cloned() {
        report.warn(problem);
    }

    let done = |status: Status, comparison| UpdatedCluster {
        name: name.to_owned(),
        uid: uid.to_owned(),
        changes: preview.changes.clone(),
        warnings: preview.warnings.clone(),
        plan: preview.plan.clone(),
        comparison,
        look: status,
    };

    let nothing_differs = preview.changes.is_empty();
    let was_approved = diff.stored.approved.is_some();
    let needs_annotation = approval.is_stored_in_annotation();
    let mut reconciler = UpdateReconciler::new(context, source, &diff, approval);
    let is_up_to_date = nothing_differs
        && reconciler.is_complete(&diff.status)
        && diff.status.unready_packs.is_empty();
    if is_up_to_date {
        if was_approved {
            clear_approval(context, uid, report).await;
        }
        return Ok(done(diff.status, Comparison::default()));
    }

    report_and_save_approval(context, &diff, &reconciler.approval, report).await;
    report.set_eta(preview.plan.duration_p50_s);
    reconciler.run(report).await?;

    if was_approved || needs_annotation {
        clear_approval(context, uid, report).await;
    }
    reconciler.watch.fail_if_packs_failed()?;

    let mut comparison = reconciler.recorder.compare_with_plan(&preview.plan);
    if nothing_differs {
        // The run waited for an earlier operation, which this plan does not describe.
        comparison.differences.clear();
    }
    for difference in &comparison.differences {
        report.emit(EventKind::Difference {
            difference: difference.clone(),
        });
    }

    Ok(done(reconciler.watch.last, comparison))
}

fn waits_for_creation(error: &Error) -> bool {
    error.code() == Code::UpdateWhileProvisioning.as_str()
}

/// A saved plan that lists nodes approves their replacement.
fn with_plan_approval(context: &Context, options: &UpdateOptions) -> UpdateOptions {
    UpdateOptions {
        approve_repave: options.approve_repave || context.limits.plan_approves_replacement(),
        ..options.clone()
    }
}

/// Reports a wrong plan or a missing approval now, before the caller waits for the creation to finish.
async fn check_before_waiting(
    context: &Context,
    document: &ClusterDocument,
    diff: &ClusterDiff,
    options: &UpdateOptions,
) -> Result<(), Error> {
    let required = saved_plan_for_update(context, document, diff);
    context.limits.check_saved_plan(&required)?;
    context.limits.check_settings(&diff.changes.settings)?;
    check_repave_approval(context, diff, &with_plan_approval(context, options)).await?;
    Ok(())
}

/// Makes every check that precedes the first request of an update.
async fn authorize_changes(
    context: &Context,
    document: &ClusterDocument,
    diff: &ClusterDiff,
    preview: &UpdatePreview,
    options: &UpdateOptions,
) -> Result<Approval, Error> {
    let (limits, required) = (
        &context.limits,
        saved_plan_for_update(context, document, diff),
    );
    limits.check(&required, diff.count_nodes_in_use(), document.max_lost)?;
    if options.unapproved != ApprovalPolicy::Proceed
        && let Some(problem) = diff.machine_in_maintenance_error()
    {
        return Err(problems_to_error(&[problem]));
    }

    let is_resumed = diff.resumes_approved_repave();
    let approves_pending_repave = matches!(
        diff.changes.pending_repave,
        PendingRepave::AwaitsApproval(_)
    );
    if !preview.changes.is_empty() || approves_pending_repave {
        let pools = is_resumed.then(|| diff.pool_sizes());
        if let Some(pools) = &pools {
            limits.check_resumed_replacement(&required, pools, &diff.status)?;
        }
        limits.authorize_request(&required, pools)?;
    }

    // A replacement in progress may be using the spare machines, which is not a blocker.
    let starts_change = !preview.changes.is_empty() && !is_resumed;
    if starts_change && !options.despite_blockers {
        fail_if_plan_has_blockers(&preview.plan)?;
    }
    if diff.changes.needs_maas()
        && !options.despite_blockers
        && let Some(problem) = check_key_for_update(context, diff)
            .await
            .filter(Problem::is_error)
    {
        return Err(problems_to_error(&[problem]));
    }
    check_repave_approval(context, diff, &with_plan_approval(context, options)).await
}

/// Fails if [`update_when_created`] would refuse to start. Makes no writes.
pub(crate) async fn authorize_update(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    options: &UpdateOptions,
) -> Result<(), Error> {
    let plan = build_update_plan(context, source, uid).await?;
    let (document, diff) = (source.document, &plan.diff);
    match plan.outcome {
        Err(error) if waits_for_creation(&error) => {
            check_before_waiting(context, document, diff, options).await
        }
        outcome => authorize_changes(context, document, diff, &outcome?, options)
            .await
            .map(drop),
    }
}

/// Fails if [`start_apply`] would refuse to start. Makes no writes.
pub(crate) async fn authorize_apply(
    context: &Context,
    source: DocumentRef<'_>,
    options: &UpdateOptions,
) -> Result<(), Error> {
    let (context, found) = find_cluster_and_project(context, source.name()).await?;
    match found {
        Some(found) if found.state() == ClusterState::Deleting => {
            Err(cluster_deleting_error(source.name()))
        }
        Some(found) => authorize_update(&context, source, &found.uid, options).await,
        None => {
            let context = context.ignoring_validation(options.despite_blockers);
            let creation = plan_creation(&context, source).await;
            creation
                .authorize(&context, source.document, options.despite_blockers)
                .map(drop)
        }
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
        .map(|it| it.profile.metadata.uid)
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
    let (context, (document, positions)) = (context.with_machine_cache(), source.into_owned());
    let context = context.ignoring_validation(options.despite_blockers);
    Operation::start("apply", context.clock.clone(), |report| async move {
        let source = DocumentRef::from((&document, &positions));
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
        OnBlockers::Proceed
    } else {
        OnBlockers::Fail
    };
    let error = match submit_new_cluster(context, source, on_blockers, report).await {
        Ok(uid) => {
            let status = wait_for_creation(context, document, &uid, report).await?;
            return Ok(build_apply_result(&document.name, uid, status));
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
    match update_cluster(context, source, uid, options, report).await {
        Err(error) if waits_for_creation(&error) => {}
        result => return result,
    }
    let diff = build_update_plan(context, source, uid).await?.diff;
    let mut reconciler = UpdateReconciler::for_resumed_creation(context, source, &diff);
    reconciler.run(report).await?;
    update_cluster(context, source, uid, options, report).await
}

/// The result of updating a cluster.
#[data]
pub struct UpdatedCluster {
    /// The cluster name.
    pub name: String,
    /// The cluster's UID in Palette.
    pub uid: String,
    /// The changes that were made. Empty if the cluster was up to date.
    pub changes: Vec<Change>,
    /// The warnings from before the update. See [`UpdatePreview::warnings`].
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
