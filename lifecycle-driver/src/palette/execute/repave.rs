//! Approval of node replacement. Palette calls a replacement a repave, and may hold it until it is approved.

use palette_client::RepaveState;
use sdk_transport::{Error, ErrorKind, Suggestion, deadline, message};

use crate::gate::{Consent, Permit, Repave};
use crate::palette::context::Context;
use crate::palette::observe::cluster::fetch_repave_reasons;
use crate::palette::plan::diff::ClusterDiff;
use crate::palette::plan::proposal::{palette_requires_approval, repave_of};
use crate::palette::store::cluster::{APPROVAL_ANNOTATION, cluster_to_status};
use crate::plan::approval::{
    APPROVAL_NOT_CLEARED, APPROVAL_NOT_SAVED, ApprovalPolicy, ReplacementTargets,
    approval_not_saved_warning, describe_replacement, limit_approval,
};
use crate::reconcile::Reporter;
use crate::{APPROVAL_NEEDED, EventKind};

pub(crate) struct Approval {
    /// The caller's consent, and an earlier operation's approval of the same replacement.
    pub(crate) consent: Consent,
    requested: Consent,
    replacement: ReplacementTargets,
    nodes: Vec<String>,
    /// See [`ReplacementTargets::to_annotation`].
    newest_node_ms: Option<lifecycle_core::Millis>,
}

impl Approval {
    /// `requested` must include the approval that a saved plan gives.
    pub(crate) fn new(diff: &ClusterDiff, requested: Consent) -> Self {
        Self {
            consent: Consent {
                approves_repave: requested.approves_repave
                    || (diff.resumes_approved_repave() && repave_of(diff).is_approved_earlier),
                ..requested
            },
            requested,
            replacement: diff.approval_targets(),
            nodes: diff.effect.replaced_nodes(),
            newest_node_ms: diff.newest_approved_node_ms(),
        }
    }

    /// Returns the approval of a run that only waits for a new cluster.
    pub(crate) fn for_creation(ignores_blockers: bool) -> Self {
        let consent = Consent {
            ignores_blockers,
            approves_repave: false,
            unapproved: ApprovalPolicy::WaitForPalette,
        };
        Self {
            consent,
            requested: consent,
            replacement: ReplacementTargets::default(),
            nodes: Vec::new(),
            newest_node_ms: None,
        }
    }

    /// Returns whether the run replaces nodes or removes a pool, and therefore keeps its approval in a cluster annotation.
    pub(crate) fn covers_nodes(&self) -> bool {
        !self.replacement.is_empty()
    }
}

/// Checks the approval during a run, if another client has made the update replace further pools.
pub(crate) async fn recheck_approval_for_new_targets(
    context: &Context,
    diff: &ClusterDiff,
    approval: &Approval,
    report: &Reporter,
) -> Result<Option<Approval>, Error> {
    let replacement = diff.approval_targets();
    let known = approval.replacement.to_string();
    if replacement.is_empty() {
        return Ok(None);
    }
    if replacement.is_approved_by(Some(&known)) {
        limit_open_approval(context, diff).await;
        return Ok(None);
    }

    let renewed = Approval::new(diff, approval.requested);
    if !renewed.consent.approves_repave {
        let repave = Repave {
            is_held_by_palette: palette_requires_approval(context, diff).await?,
            ..repave_of(diff)
        };
        repave.check(&diff.effect, renewed.consent.unapproved)?;
    }
    report_and_save_approval(context, diff, &renewed, report).await;
    Ok(Some(renewed))
}

/// Gives a stored approval its end, once the last nodes that the change takes down exist. A later request tries again.
async fn limit_open_approval(context: &Context, diff: &ClusterDiff) {
    let stored = diff.stored.approved.as_deref().unwrap_or_default();
    let waiting = &diff.changes.skipping_after;
    let newest_ms = diff.newest_approved_node_ms();
    if let Some(limited) = newest_ms.and_then(|ms| limit_approval(stored, ms, waiting)) {
        let cluster = context.palette.cluster(diff.uid());
        drop(
            cluster
                .set_own_annotation(APPROVAL_ANNOTATION, Some(&limited))
                .await,
        );
    }
}

/// Reports the nodes to be replaced and saves the approval on the cluster, before any change.
pub(crate) async fn report_and_save_approval(
    context: &Context,
    diff: &ClusterDiff,
    approval: &Approval,
    report: &Reporter,
) {
    if approval.replacement.is_empty() {
        return;
    }
    if diff.effect.replaces_nodes() {
        report
            .announce_step(describe_replacement(&diff.stored.name, &approval.nodes))
            .await;
    }
    let is_saved = diff.is_replacement_approved(&approval.replacement);
    if approval.consent.approves_repave && !is_saved {
        let saved = save_approval(context, diff.uid(), approval).await;
        if let Err(error) = saved {
            report.warn(approval_not_saved_warning(APPROVAL_NOT_SAVED, &error));
        }
    }
}

async fn save_approval(context: &Context, uid: &str, approval: &Approval) -> Result<(), Error> {
    let annotation = approval.replacement.to_annotation(approval.newest_node_ms);
    let cluster = context.palette.cluster(uid);
    cluster
        .set_own_annotation(APPROVAL_ANNOTATION, Some(&annotation))
        .await
}

/// Removes the approval annotation after the update, so that the next replacement needs its own approval.
pub(crate) async fn clear_approval(context: &Context, uid: &str, report: &Reporter) {
    let cluster = context.palette.cluster(uid);
    let cleared = async {
        let annotations = cluster.get().await?.metadata.annotations;
        if annotations
            .get(APPROVAL_ANNOTATION)
            .is_some_and(|value| !value.is_empty())
        {
            cluster.set_own_annotation(APPROVAL_ANNOTATION, None).await
        } else {
            Ok(())
        }
    };
    if let Err(error) = deadline::clean_up(Box::pin(cleared)).await {
        report.warn(approval_not_saved_warning(APPROVAL_NOT_CLEARED, &error));
    }
}

/// Saves an approval that was given in Palette, because some changes may still be unsent. Errors are ignored: without
/// the annotation, the next operation merely asks again.
pub(crate) async fn save_palette_ui_approval(context: &Context, uid: &str, approval: &Approval) {
    if approval.consent.approves_repave || !approval.covers_nodes() {
        return;
    }
    let cluster = Box::pin(context.palette.cluster(uid).get()).await.ok();
    let state = cluster.and_then(|cluster| cluster.status?.repave?.state);
    if state == Some(RepaveState::Approved) {
        drop(save_approval(context, uid, approval).await);
    }
}

/// Reports a pending repave and approves it if allowed. Returns false if the outcome of the request is unknown.
pub(crate) async fn approve_pending_repave_if_allowed(
    context: &Context,
    name: &str,
    uid: &str,
    approval: &Approval,
    permit: Permit,
    report: &Reporter,
) -> Result<bool, Error> {
    let cluster = context.palette.cluster(uid);
    let step = format!("{name} (cluster): approving the repave");
    report.check_reader_keeps_up().await?;
    if !report.is_postponed(&step) {
        let reasons = fetch_repave_reasons(context, uid).await?;
        report.emit(EventKind::RepavePending {
            reasons: reasons
                .into_iter()
                .map(|reason| reason.message)
                .filter(|message| !message.is_empty())
                .collect(),
        });
    }

    let consent = approval.consent;
    if !consent.approves_repave && consent.unapproved == ApprovalPolicy::Fail {
        let message = format!("the change replaces nodes of cluster \"{name}\" and needs approval");
        let error = Error::refused(APPROVAL_NEEDED, message).with_evidence(
            "current state",
            "Palette has the change, and the repave is pending",
        );
        return Err(error.with_hint(message![
            "apply the document again with ",
            Suggestion::Option("approve_repave"),
            ", or approve the repave in the Palette UI"
        ]));
    }

    if !consent.approves_repave {
        report.report_step(format!(
            "{name} (cluster): waiting for repave approval (approve in the Palette UI, or rerun with {})",
            Suggestion::Option("approve_repave")
        ));
        return Ok(true);
    }

    report.announce_prepared_step(step).await?;
    match permit.approve_repave(&cluster).await {
        // The next poll shows whether the approval arrived. If not, it is sent again.
        Err(error) if error.kind() == ErrorKind::OutcomeUnknown => Ok(false),
        Err(error) if error.kind() == ErrorKind::BadRequest => {
            // Another process may have approved the repave first.
            let current = Box::pin(cluster.get()).await?;
            if cluster_to_status(&current, context.now_ms()).repave_pending {
                return Err(error);
            }
            Ok(true)
        }
        sent => sent.map(|()| true),
    }
}
