//! One call for a cluster that is to be as described, whatever there is now.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::Error;

use super::ClusterApiDriver;
use super::rollout::ClusterApiRollout;
use super::stages::Work;
use crate::plan::approval::{
    APPROVAL_NOT_CLEARED, APPROVAL_NOT_SAVED, ApprovalPolicy, annotation_warning,
    approval_needed_error, describe_replacement,
};
use crate::plan::limits::ClusterLosses;
use crate::problem::problems_to_error;
use crate::reconcile::operation::{Operation, Reporter};
use crate::status::count;
use crate::{AppliedCluster, ApplyOptions, DocumentRef};

impl ClusterApiDriver {
    /// Creates the cluster that a document describes, makes the one that there is as described, or goes on with what an earlier run left. It can
    /// be called again at any time: what is done already is not done twice.
    ///
    /// The control plane's machines are replaced before those of the workers, and one minor version of Kubernetes after the other. The objects stay
    /// those of a field manager of this program's own: what others have written is never overwritten.
    ///
    /// No machine is replaced unless [`ApplyOptions::approve_repave`] allows it. Machines that an approved operation has left to replace need no second
    /// approval. Cluster API itself asks nobody, so that `wait_for_approval` has nothing to wait for.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with everything that stands in the way, before anything is changed, or with the code `APPROVAL_NEEDED` and the nodes that
    /// would be replaced; [`StateConflict`](sdk_transport::ErrorKind::StateConflict) if
    /// the cluster or its namespace is being deleted; [`FailedState`](sdk_transport::ErrorKind::FailedState) where waiting does harm; [`Timeout`](sdk_transport::ErrorKind::Timeout);
    /// those of the clients.
    pub fn apply<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &ApplyOptions,
    ) -> Operation<AppliedCluster> {
        self.begin_apply(document.into().into_owned(), options.clone())
    }

    fn begin_apply(
        &self,
        (document, positions): (ClusterDocument, Positions),
        options: ApplyOptions,
    ) -> Operation<AppliedCluster> {
        let driver = self.clone();
        Operation::start(self.clock.clone(), move |report| async move {
            let written = DocumentRef::from((&document, &positions));
            driver.carry_out(written, &options, &report).await
        })
    }

    async fn carry_out(
        &self,
        written: DocumentRef<'_>,
        options: &ApplyOptions,
        report: &Reporter,
    ) -> Result<AppliedCluster, Error> {
        let name = written.name();
        report.step(format!("looking at {name}, and at what MAAS has for it"));
        let work = self.work(written, Some(report)).await?;
        let blockers = work.blockers.iter();
        let blockers = blockers.filter(|it| !(options.despite_blockers && it.is_about_capacity()));
        let blockers: Vec<_> = blockers.cloned().collect();
        if !blockers.is_empty() {
            return Err(problems_to_error(&blockers));
        }
        let place = self.place().await?;
        let document = written.document();
        let needed = work.needed(document, place.clone());
        let in_use = count(work.seen.in_use().iter());
        self.limits.check(&needed, in_use, document.max_lost)?;
        let (replacement, _) = work.replacement(document);
        let is_begun = replacement.is_approved_by(work.seen.approved());
        let now = is_begun.then(|| work.pools_now(document));
        self.limits.permit(&needed, now)?;
        let is_noted = self.approve(written, &work, options, report).await?;
        if work.seen.cluster.is_none() || !work.changes.is_empty() {
            let plan = self.plan(written.document(), &work).await?;
            if plan.feasible {
                report.set_eta(plan.duration_p50_s);
            }
        }
        let (is_new, at_ms) = (work.seen.cluster.is_none(), work.seen.at_ms);
        if self.ensure_namespace().await? {
            report.step(format!("made the namespace {}", self.namespace));
        }
        let before = self.look(&work.seen, &Default::default()).await?;
        let (changes, warnings) = (work.changes.clone(), work.warnings.clone());
        let approved = work.replacement(written.document()).0.to_string();
        let (limit, planned) = (
            self.limits.loss_limit(document.max_lost),
            needed.machines_lost(),
        );
        let losses = ClusterLosses::new(limit, planned, in_use, work.pools_now(document));
        let mut rollout = ClusterApiRollout::new(self, written, work, before);
        rollout.losses = losses;
        rollout.approved = approved;
        rollout.place = place;
        rollout.finish(report).await?;
        self.tidy(name, at_ms, &rollout.applied).await;
        if is_noted {
            let forgotten = self.note_approval(name, None).await;
            if let Err(error) = forgotten {
                report.warn(annotation_warning(APPROVAL_NOT_CLEARED, &error));
            }
        }
        Ok(AppliedCluster {
            name: name.to_owned(),
            uid: rollout.uid,
            is_new,
            changes: if is_new { Vec::new() } else { changes },
            warnings,
            duration_s: report.duration_s(),
            look: rollout.watch.last,
        })
    }

    /// Says which nodes go, and notes on the cluster that this is approved, before anything is changed. Whether there is such a note now.
    async fn approve(
        &self,
        written: DocumentRef<'_>,
        work: &Work,
        options: &ApplyOptions,
        report: &Reporter,
    ) -> Result<bool, Error> {
        let (name, note) = (written.name(), work.seen.approved());
        let (replacement, nodes) = work.replacement(written.document());
        if replacement.is_empty() {
            return Ok(note.is_some());
        }
        let is_approved = replacement.is_approved_by(note);
        if !is_approved && !options.approve_repave && !self.limits.approves_replacement() {
            return Err(approval_needed_error(
                name,
                &nodes,
                ApprovalPolicy::Fail.hint(),
            ));
        }
        report.announce(describe_replacement(name, &nodes)).await;
        if !is_approved {
            let note = replacement.to_string();
            let noted = self.note_approval(name, Some(&note)).await;
            if let Err(error) = noted {
                report.warn(annotation_warning(APPROVAL_NOT_SAVED, &error));
            }
        }
        Ok(true)
    }
}
