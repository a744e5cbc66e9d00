//! What Palette and the user have to say before nodes are replaced. Palette calls that a repave, and asks only when a profile changes.

use palette_client::{RepaveCheck, RepaveState};
use sdk_transport::{Error, ErrorKind};

use super::changes::Earlier;
use super::clusters::APPROVED;
use super::part::call::Call;
use super::planned_update::PlannedUpdate;
use super::{Driver, UpdateOptions};
use crate::plan::approval::{
    APPROVAL_NOT_CLEARED, APPROVAL_NOT_SAVED, ApprovalNeeds, ApprovalPolicy, ReplacementTargets,
    annotation_warning, approval_needed_error, describe_replacement,
};
use crate::plan::limits::Permit;
use crate::reconcile::operation::Reporter;
use crate::{APPROVAL_NEEDED, EventKind};

/// How an operation goes on, and which nodes it replaces.
#[derive(Default)]
pub(crate) struct Approval {
    /// With the approval that an earlier operation had for the same.
    pub(crate) options: UpdateOptions,
    /// As they were given.
    given: UpdateOptions,
    replacement: ReplacementTargets,
    nodes: Vec<String>,
}

impl Approval {
    /// Whether the cluster says what is approved until all is done: for [`Driver::apply`], which asks for an approval before it begins.
    pub(crate) fn are_noted(&self) -> bool {
        !self.replacement.is_empty() && self.options.unapproved != ApprovalPolicy::Proceed
    }
}

impl PlannedUpdate {
    /// The host names of the nodes that are replaced.
    pub(crate) fn replaced_nodes(&self) -> Vec<String> {
        let nodes = self.look.nodes.iter();
        nodes
            .filter(|node| self.changes.replaces(&node.pool) && !node.name.is_empty())
            .map(|node| node.name.clone())
            .collect()
    }

    fn replacement(&self) -> ReplacementTargets {
        let profile = self.profile.as_ref().map(|it| &*it.metadata.uid);
        // A cluster that is being created has its nodes by the time it can be changed.
        let is_being_created = self.is_being_created();
        ReplacementTargets::new(&self.target, profile, |pool| {
            let mut nodes = self.look.pool(pool);
            let has_nodes = is_being_created || nodes.any(|node| !node.name.is_empty());
            self.changes.replaces(pool) && has_nodes
        })
    }

    /// Whether an operation that was approved has left some of this to do.
    pub(crate) fn is_begun(&self) -> bool {
        self.is_approved(&self.replacement())
    }

    fn is_approved(&self, replacement: &ReplacementTargets) -> bool {
        replacement.is_approved_by(self.present.approved.as_deref())
    }
}

impl Driver {
    /// Whether [`Driver::apply`] needs an approval of the user for what it would do.
    pub(crate) async fn needs_approval(
        &self,
        planned_update: &PlannedUpdate,
    ) -> Result<bool, Error> {
        let replacement = planned_update.replacement();
        if replacement.is_empty() {
            return self.asks_for_approval(planned_update).await;
        }
        Ok(!planned_update.is_approved(&replacement))
    }

    /// Whether Palette will ask before it replaces nodes: only Palette knows.
    pub(crate) async fn asks_for_approval(
        &self,
        planned_update: &PlannedUpdate,
    ) -> Result<bool, Error> {
        let changes = &planned_update.changes;
        match changes.earlier {
            Earlier::Waits(_) => return Ok(true),
            Earlier::TakenBack => return Ok(false),
            Earlier::None => {}
        }
        let differs = changes.has(&Call::Profile) || changes.has(&Call::Variables);
        let Some(profiles) = planned_update.profiles().filter(|_| differs) else {
            return Ok(false);
        };
        let check = RepaveCheck::default().profiles(profiles.profiles);
        let cluster = self.palette.cluster(planned_update.uid());
        Ok(cluster.validate_repave(&check).await?.is_repave_required)
    }

    /// How an operation may go on. Changes nothing.
    ///
    /// # Errors
    /// [`Refused`](ErrorKind::Refused) with `APPROVAL_NEEDED` and the nodes that would be replaced.
    pub(crate) async fn approval_for(
        &self,
        planned_update: &PlannedUpdate,
        options: &UpdateOptions,
    ) -> Result<Approval, Error> {
        let replacement = planned_update.replacement();
        let is_approved = options.approve_repave || planned_update.is_approved(&replacement);
        let approval = Approval {
            options: UpdateOptions {
                approve_repave: is_approved,
                ..options.clone()
            },
            given: options.clone(),
            replacement,
            nodes: planned_update.replaced_nodes(),
        };
        if is_approved || options.unapproved == ApprovalPolicy::Proceed {
            return Ok(approval);
        }
        let asks = ApprovalNeeds {
            replaces_nodes: !approval.replacement.is_empty(),
            is_profile_change_only: planned_update.changes.are_about_profile(),
            palette_requires_approval: self.asks_for_approval(planned_update).await?,
        };
        match options.unapproved.allows(asks) {
            true => Ok(approval),
            false => {
                let (name, hint) = (&planned_update.present.name, options.unapproved.hint());
                Err(approval_needed_error(name, &approval.nodes, hint))
            }
        }
    }

    /// The approval for changes that are found later. What replaces other nodes than before needs an approval of its own.
    ///
    /// # Errors
    /// As [`Driver::approval_for`].
    pub(crate) async fn renewed(
        &self,
        planned_update: &PlannedUpdate,
        approval: &Approval,
        report: &Reporter,
    ) -> Result<Option<Approval>, Error> {
        let replacement = planned_update.replacement();
        let known = approval.replacement.to_string();
        if replacement.is_empty() || replacement.is_approved_by(Some(&known)) {
            return Ok(None);
        }
        let renewed = self.approval_for(planned_update, &approval.given).await?;
        self.announce(planned_update, &renewed, report).await;
        Ok(Some(renewed))
    }

    /// Says which nodes go, and notes on the cluster that this is approved, before anything is changed.
    pub(crate) async fn announce(
        &self,
        planned_update: &PlannedUpdate,
        approval: &Approval,
        report: &Reporter,
    ) {
        if approval.replacement.is_empty() {
            return;
        }
        report
            .announce(describe_replacement(
                &planned_update.present.name,
                &approval.nodes,
            ))
            .await;
        let is_noted = planned_update.is_approved(&approval.replacement);
        if approval.are_noted() && approval.options.approve_repave && !is_noted {
            let noted = self.note_approval(planned_update.uid(), approval).await;
            if let Err(error) = noted {
                report.warn(annotation_warning(APPROVAL_NOT_SAVED, &error));
            }
        }
    }

    async fn note_approval(&self, uid: &str, approval: &Approval) -> Result<(), Error> {
        let note = approval.replacement.to_string();
        let cluster = self.palette.cluster(uid);
        cluster.set_own_annotation(APPROVED, Some(&note)).await
    }

    /// Takes the note away once the cluster is as described: the next replacement needs an approval of its own.
    pub(crate) async fn forget_approval(&self, uid: &str, report: &Reporter) {
        let cluster = self.palette.cluster(uid);
        let forgotten = async {
            let annotations = cluster.get().await?.metadata.annotations;
            match annotations.contains_key(APPROVED) {
                true => cluster.set_own_annotation(APPROVED, None).await,
                false => Ok(()),
            }
        };
        if let Err(error) = forgotten.await {
            report.warn(annotation_warning(APPROVAL_NOT_CLEARED, &error));
        }
    }

    /// Notes what somebody has approved in Palette, since some of it may still have to be sent. Without the note the next operation asks once more, which does
    /// no harm.
    pub(crate) async fn answered(&self, uid: &str, approval: &Approval) {
        if approval.options.approve_repave || !approval.are_noted() {
            return;
        }
        let answer = self.palette.cluster(uid).repave().await;
        if answer.is_ok_and(|answer| answer.status.state == Some(RepaveState::Approved)) {
            drop(self.note_approval(uid, approval).await);
        }
    }

    /// Tells what Palette asks, and answers; false if nobody knows whether the answer arrived.
    pub(crate) async fn repave(
        &self,
        uid: &str,
        approval: &Approval,
        permit: Permit,
        report: &Reporter,
    ) -> Result<bool, Error> {
        let cluster = self.palette.cluster(uid);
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
}
