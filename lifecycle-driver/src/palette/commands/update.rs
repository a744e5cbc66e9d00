//! The `apply` operation for a cluster.

use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;
use palette_client::{ApplyAction, ProfileOptions, ProfilesOptions};
use sdk_transport::{Error, ErrorKind};

use super::create::{submit_new_cluster, wait_for_creation};
use crate::command::Command;
use crate::deletion::cluster_deleting_error;
use crate::gate::verdict::judge;
use crate::gate::{Consent, Permit};
use crate::palette::context::Context;
use crate::palette::execute::pool_removal::finish_pool_removal;
use crate::palette::execute::reconciler::UpdateReconciler;
use crate::palette::execute::repave::{Approval, clear_approval, report_and_save_approval};
use crate::palette::execute::replacement_records::remove_finished_records;
use crate::palette::execute::rollout_record::finish_rollout;
use crate::palette::observe::cluster::{ClusterMatch, find_cluster};
use crate::palette::observe::profiles::resolve_profiles;
use crate::palette::observe::project::find_cluster_of_document;
use crate::palette::plan::binding::UpdateBinding;
use crate::palette::plan::diff::ClusterDiff;
use crate::palette::plan::estimate::{Rollout, add_remaining_work};
use crate::palette::plan::profiles::compare::ProfileComparison;
use crate::palette::plan::profiles::requests::profile_options;
use crate::palette::plan::proposal::ProposedUpdate;
use crate::palette::plan::sections::cluster_settings::reject_unusable_document;
use crate::palette::plan::update::{PlannedChanges, build_bound_plan};
use crate::palette::store::cluster::ClusterState;
use crate::palette::store::profiles::{CLUSTER_PROFILE, ResolvedProfile};
use crate::plan::binding::concurrent_change_warning;
use crate::reconcile::on_heap;
use crate::reconcile::{Reporter, retry};
use crate::{AppliedCluster, DocumentRef, EventKind, Figure, Operation, Problem, Status};

/// An update that the gate has let start.
struct AdmittedUpdate {
    diff: ClusterDiff,
    /// An error if Palette is still creating the cluster.
    outcome: Result<PlannedChanges, Error>,
    permit: Permit,
}

/// Plans the update, and passes the gate. A wrong plan or a missing approval is reported even if the update must first
/// wait for the cluster's creation.
async fn admit_update(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    consent: Consent,
    binding: Option<&UpdateBinding>,
) -> Result<AdmittedUpdate, Error> {
    let plan = build_bound_plan(context, source, uid, binding).await?;
    if let Some(binding) = binding {
        binding.check(&plan.diff)?;
    }
    let mut proposed = ProposedUpdate::new(plan, source);

    let mut key_warning = None;
    // Requests whose result could not change the verdict are skipped.
    if !proposed.is_rejected() {
        if proposed.diff.changes.needs_maas() && !consent.ignores_blockers {
            key_warning = proposed.check_key(context, source).await;
        }
        if !with_plan_approval(context, consent).approves_repave {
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

async fn run_update(
    context: &Context,
    source: DocumentRef<'_>,
    admitted: AdmittedUpdate,
    consent: Consent,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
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
    let approval = Approval::new(&diff, with_plan_approval(context, consent));

    for problem in preview.warnings.iter().cloned().chain(shortages) {
        report.warn(problem);
    }

    let done = |status: Status, later_warnings: Vec<Problem>| AppliedCluster {
        is_new: false,
        changes: preview.changes.clone(),
        warnings: [preview.warnings.clone(), later_warnings].concat(),
        ..build_apply_result(name, uid.to_owned(), status)
    };

    let nothing_differs = preview.changes.is_empty();
    let has_approval = diff.stored.approved.is_some() || approval.covers_nodes();
    let mut reconciler = UpdateReconciler::new(context, source, &diff, approval, permit);
    let is_up_to_date = nothing_differs
        && reconciler.is_complete(&diff.status)
        && diff.status.unready_packs.is_empty();
    if is_up_to_date {
        if diff.stored.rollout.is_unfinished() {
            reconciler.watch.poll(None).await?;
        }
        let mut warnings = end_records(&reconciler, &diff, has_approval, report).await;
        warnings.extend(end_replacements(&reconciler, &diff.status, report).await);
        warnings.extend(reconciler.warn_of_dead_nodes(&diff.status, report));
        warnings.extend(concurrent_change_warning(name, &diff.changes.left));
        return Ok(done(diff.status, warnings));
    }

    report_and_save_approval(context, &diff, &reconciler.approval, report).await;
    report.set_eta(preview.plan.duration_p50_s);
    on_heap(|| reconciler.run(report)).await?;

    let mut warnings = end_records(&reconciler, &diff, has_approval, report).await;
    warnings.extend(end_replacements(&reconciler, &reconciler.watch.last, report).await);
    warnings.extend(reconciler.warn_of_dead_nodes(&reconciler.watch.last, report));
    warnings.extend(reconciler.concurrent_change);
    reconciler.watch.fail_if_packs_failed()?;

    // Without changes, the run has waited for an earlier operation, which this plan does not describe.
    if !nothing_differs {
        // Only MAAS shows how many machines were allocated.
        let knows_machines = !context.maas.lacks_machines_of(&reconciler.watch.last);
        for difference in reconciler.recorder.compare_with_plan(&preview.plan) {
            if knows_machines || difference.figure != Figure::PeakMachines {
                report.emit(EventKind::Difference { difference });
            }
        }
    }

    Ok(done(reconciler.watch.last, warnings))
}

/// Removes what a finished update has recorded on the cluster. Returns the warnings about what it could not verify.
async fn end_records(
    reconciler: &UpdateReconciler<'_>,
    diff: &ClusterDiff,
    has_approval: bool,
    report: &Reporter,
) -> Vec<Problem> {
    let watch = &reconciler.watch;
    reconciler
        .managed
        .finish(&watch.cluster_handle(), report)
        .await;
    let unreleased = finish_pool_removal(watch, diff, report).await;
    if has_approval {
        clear_approval(watch.context, &watch.uid, report).await;
    }
    let kept = finish_rollout(watch, report).await;
    unreleased.into_iter().chain(kept).collect()
}

/// Removes the records of finished replacements. Reports and returns the warnings about the others.
async fn end_replacements(
    reconciler: &UpdateReconciler<'_>,
    status: &Status,
    report: &Reporter,
) -> Vec<Problem> {
    Box::pin(remove_finished_records(&reconciler.watch, status, report)).await;
    let warnings = status.replacement_warnings();
    for warning in &warnings {
        report.warn(warning.clone());
    }
    warnings
}

/// A saved plan that lists nodes approves their replacement.
fn with_plan_approval(context: &Context, consent: Consent) -> Consent {
    Consent {
        approves_repave: consent.approves_repave || context.limits.plan_approves_replacement(),
        ..consent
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
    let context = &context.in_project(document.project.as_deref());
    let profiles = resolve_profiles(context, document, Vec::new(), None).await?;
    match profiles.missing.first() {
        Some(it) => {
            Err(Error::new(ErrorKind::NotFound, it.message.clone()).with_hint(it.hint.clone()))
        }
        None => Ok(profiles.at(CLUSTER_PROFILE).cloned()),
    }
}

pub(crate) fn start_apply(context: &Context, source: DocumentRef<'_>) -> Operation<AppliedCluster> {
    let context = context.for_operation();
    let (document, positions) = source.into_owned();
    let consent = context.consent;
    let supervisor = context.supervise(Command::ApplyCluster, &document.name);
    Operation::start(supervisor, |report| async move {
        let source = DocumentRef::from((&document, &positions));
        reject_unusable_document(source)?;
        let (context, found) = on_heap(|| find_cluster_of_document(&context, &document)).await?;
        let mut applied = match found {
            Some(found) => {
                on_heap(|| apply_as_update(&context, source, found, consent, &report)).await?
            }
            None => {
                on_heap(|| create_or_update_cluster(&context, source, consent, &report)).await?
            }
        };
        applied.duration_s = report.duration_s();
        Ok(applied)
    })
}

/// Creates a cluster. If another process creates it first, updates that cluster instead.
async fn create_or_update_cluster(
    context: &Context,
    source: DocumentRef<'_>,
    consent: Consent,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
    let document = source.document;
    let ignores_blockers = consent.ignores_blockers;
    let error =
        match on_heap(|| submit_new_cluster(context, source, ignores_blockers, report)).await {
            Ok((uid, permit)) => {
                let (status, warnings) = on_heap(|| {
                    wait_for_creation(context, document, &uid, ignores_blockers, permit, report)
                })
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
        Some(found) => on_heap(|| apply_as_update(context, source, found, consent, report)).await,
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
    consent: Consent,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
    let name = source.name();
    if found.state() == ClusterState::Deleting {
        return Err(cluster_deleting_error(name));
    }
    report.report_step(format!("{name} (cluster): reading current state"));
    on_heap(|| update_when_created(context, source, &found.uid, consent, report)).await
}

/// Updates a cluster. If Palette is still creating it, waits for that first.
pub(crate) async fn update_when_created(
    context: &Context,
    source: DocumentRef<'_>,
    uid: &str,
    consent: Consent,
    report: &Reporter,
) -> Result<AppliedCluster, Error> {
    let admitted = on_heap(|| admit_update(context, source, uid, consent, None)).await?;
    if admitted.outcome.is_ok() {
        return on_heap(|| run_update(context, source, admitted, consent, report)).await;
    }

    let approval = Approval::for_creation(consent.ignores_blockers);
    let AdmittedUpdate { diff, permit, .. } = admitted;
    let mut reconciler =
        UpdateReconciler::for_resumed_creation(context, source, &diff, approval, permit);
    on_heap(|| reconciler.run(report)).await?;

    let admitted =
        on_heap(|| admit_update(context, source, uid, consent, Some(&reconciler.binding))).await?;
    on_heap(|| run_update(context, source, admitted, consent, report)).await
}
