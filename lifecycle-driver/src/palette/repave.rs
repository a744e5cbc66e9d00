//! What Palette and the user have to say before nodes are replaced. Palette calls that a repave, and asks only when a profile changes.

use call_definitions::Setters;
use palette_client::{RepaveCheck, RepaveState};
use sdk_transport::{Error, ErrorKind};
use serde::{Deserialize, Serialize};

use super::cluster::APPROVAL_ANNOTATION;
use super::context::Context;
use super::diff::{ClusterDiff, PendingRepave, UpdateRequest};
use super::sections::profile::desired_profile_options;
use crate::plan::approval::{
    APPROVAL_NOT_CLEARED, APPROVAL_NOT_SAVED, ApprovalNeeds, ApprovalPolicy, ReplacementTargets,
    annotation_warning, approval_needed_error, describe_replacement,
};
use crate::plan::limits::Permit;
use crate::reconcile::operation::Reporter;
use crate::{APPROVAL_NEEDED, ApplyOptions, EventKind};

/// How an operation goes on, and which nodes it replaces.
#[derive(Default)]
pub(crate) struct Approval {
    /// With the approval that an earlier operation had for the same.
    pub(crate) options: UpdateOptions,
    /// As they were given.
    requested: UpdateOptions,
    replacement: ReplacementTargets,
    nodes: Vec<String>,
}

impl Approval {
    /// Whether the cluster says what is approved until all is done: for [`Driver::apply`], which asks for an approval before it begins.
    pub(crate) fn needs_annotation(&self) -> bool {
        !self.replacement.is_empty() && self.options.unapproved != ApprovalPolicy::Proceed
    }
}

/// Whether [`Driver::apply`] needs an approval of the user for what it would do.
pub(crate) async fn needs_user_approval(
    context: &Context,
    diff: &ClusterDiff,
) -> Result<bool, Error> {
    let replacement = diff.replacement_targets();
    if replacement.is_empty() {
        return palette_requires_approval(context, diff).await;
    }
    Ok(!diff.is_approved(&replacement))
}

/// Whether Palette will ask before it replaces nodes: only Palette knows.
pub(crate) async fn palette_requires_approval(
    context: &Context,
    diff: &ClusterDiff,
) -> Result<bool, Error> {
    let changes = &diff.changes;
    match changes.pending_repave {
        PendingRepave::AwaitsApproval(_) => return Ok(true),
        PendingRepave::Reverted => return Ok(false),
        PendingRepave::None => {}
    }
    let differs = changes.has_request(&UpdateRequest::Profile)
        || changes.has_request(&UpdateRequest::Variables);
    let Some(profiles) = desired_profile_options(diff).filter(|_| differs) else {
        return Ok(false);
    };
    let check = RepaveCheck::default().profiles(profiles.profiles);
    let cluster = context.palette.cluster(diff.uid());
    Ok(cluster.validate_repave(&check).await?.is_repave_required)
}

/// How an operation may go on. Changes nothing.
///
/// # Errors
/// [`Refused`](ErrorKind::Refused) with `APPROVAL_NEEDED` and the nodes that would be replaced.
pub(crate) async fn resolve_approval(
    context: &Context,
    diff: &ClusterDiff,
    options: &UpdateOptions,
) -> Result<Approval, Error> {
    let replacement = diff.replacement_targets();
    let is_approved = options.approve_repave || diff.is_approved(&replacement);
    let approval = Approval {
        options: UpdateOptions {
            approve_repave: is_approved,
            ..options.clone()
        },
        requested: options.clone(),
        replacement,
        nodes: diff.replaced_nodes(),
    };
    if is_approved || options.unapproved == ApprovalPolicy::Proceed {
        return Ok(approval);
    }
    let needs = ApprovalNeeds {
        replaces_nodes: !approval.replacement.is_empty(),
        is_profile_change_only: diff.changes.is_profile_change_only(),
        palette_requires_approval: palette_requires_approval(context, diff).await?,
    };
    match options.unapproved.allows(needs) {
        true => Ok(approval),
        false => {
            let (name, hint) = (&diff.stored.name, options.unapproved.hint());
            Err(approval_needed_error(name, &approval.nodes, hint))
        }
    }
}

/// The approval for changes that are found later. What replaces other nodes than before needs an approval of its own.
///
/// # Errors
/// As [`Driver::approval_for`].
pub(crate) async fn renew_approval(
    context: &Context,
    diff: &ClusterDiff,
    approval: &Approval,
    report: &Reporter,
) -> Result<Option<Approval>, Error> {
    let replacement = diff.replacement_targets();
    let known = approval.replacement.to_string();
    if replacement.is_empty() || replacement.is_approved_by(Some(&known)) {
        return Ok(None);
    }
    let renewed = resolve_approval(context, diff, &approval.requested).await?;
    announce_replacement(context, diff, &renewed, report).await;
    Ok(Some(renewed))
}

/// Says which nodes go, and notes on the cluster that this is approved, before anything is changed.
pub(crate) async fn announce_replacement(
    context: &Context,
    diff: &ClusterDiff,
    approval: &Approval,
    report: &Reporter,
) {
    if approval.replacement.is_empty() {
        return;
    }
    report
        .announce(describe_replacement(&diff.stored.name, &approval.nodes))
        .await;
    let is_saved = diff.is_approved(&approval.replacement);
    if approval.needs_annotation() && approval.options.approve_repave && !is_saved {
        let saved = save_approval(context, diff.uid(), approval).await;
        if let Err(error) = saved {
            report.warn(annotation_warning(APPROVAL_NOT_SAVED, &error));
        }
    }
}

async fn save_approval(context: &Context, uid: &str, approval: &Approval) -> Result<(), Error> {
    let annotation = approval.replacement.to_string();
    let cluster = context.palette.cluster(uid);
    cluster
        .set_own_annotation(APPROVAL_ANNOTATION, Some(&annotation))
        .await
}

/// Takes the note away once the cluster is as described: the next replacement needs an approval of its own.
pub(crate) async fn clear_approval(context: &Context, uid: &str, report: &Reporter) {
    let cluster = context.palette.cluster(uid);
    let cleared = async {
        let annotations = cluster.get().await?.metadata.annotations;
        match annotations.contains_key(APPROVAL_ANNOTATION) {
            true => cluster.set_own_annotation(APPROVAL_ANNOTATION, None).await,
            false => Ok(()),
        }
    };
    if let Err(error) = cleared.await {
        report.warn(annotation_warning(APPROVAL_NOT_CLEARED, &error));
    }
}

/// Notes what somebody has approved in Palette, since some of it may still have to be sent. Without the note the next operation asks once more, which does
/// no harm.
pub(crate) async fn save_external_approval(context: &Context, uid: &str, approval: &Approval) {
    if approval.options.approve_repave || !approval.needs_annotation() {
        return;
    }
    let response = context.palette.cluster(uid).repave().await;
    if response.is_ok_and(|response| response.status.state == Some(RepaveState::Approved)) {
        drop(save_approval(context, uid, approval).await);
    }
}

/// Tells what Palette asks, and answers; false if nobody knows whether the answer arrived.
pub(crate) async fn handle_pending_repave(
    context: &Context,
    uid: &str,
    approval: &Approval,
    permit: Permit,
    report: &Reporter,
) -> Result<bool, Error> {
    let cluster = context.palette.cluster(uid);
    let reasons = cluster.repave().await?.spec.reasons;
    report.emit(EventKind::RepavePending {
        reasons: reasons
            .into_iter()
            .map(|reason| reason.message)
            .filter(|message| !message.is_empty())
            .collect(),
    });
    let options = &approval.options;
    if !options.approve_repave && options.unapproved == ApprovalPolicy::Fail {
        let message = "nodes have to be replaced, and nobody has approved that";
        return Err(Error::refused(APPROVAL_NEEDED, message).with_hint(
            "the change is with Palette: apply the document again with `approve_repave`, or approve it in Palette",
        ));
    }
    if !options.approve_repave {
        report.step(
            "waiting until somebody approves it in Palette, or makes this call with `approve_repave`",
        );
        return Ok(true);
    }
    report.announce("approving that nodes are replaced").await;
    match permit.approve_repave(&cluster).await {
        // Whether it was carried out shows at the next look; if not, it is asked again.
        Err(error) if error.kind() == ErrorKind::OutcomeUnknown => Ok(false),
        Err(error) if error.kind() == ErrorKind::BadRequest => {
            // Another program that wants the same may have been quicker.
            let state = cluster.repave().await?.status.state;
            match state == Some(RepaveState::Pending) {
                true => Err(error),
                false => Ok(true),
            }
        }
        sent => sent.map(|()| true),
    }
}

/// How an update is carried out.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize, Setters)]
#[serde(default, deny_unknown_fields)]
#[non_exhaustive]
pub struct UpdateOptions {
    /// Whether to approve that nodes are replaced, if Palette asks. Otherwise the update waits until somebody does.
    pub approve_repave: bool,
    /// Whether to begin although the plan has a blocker, such as too few machines: Palette then waits until it is gone.
    pub despite_blockers: bool,
    /// What to do where nobody has approved that nodes are replaced.
    #[serde(skip)]
    pub(crate) unapproved: ApprovalPolicy,
}

impl From<&ApplyOptions> for UpdateOptions {
    fn from(options: &ApplyOptions) -> Self {
        Self {
            approve_repave: options.approve_repave,
            despite_blockers: options.despite_blockers,
            unapproved: match options.wait_for_approval {
                true => ApprovalPolicy::WaitForPalette,
                false => ApprovalPolicy::Fail,
            },
        }
    }
}
