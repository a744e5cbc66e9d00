//! Changing a cluster: preview, carry out, watch, compare.

use futures_util::future::BoxFuture;
use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use palette_client::ProfilesOptions;
use sdk_transport::Error;

use super::Driver;
use super::checked_update::unblocked;
use super::pack_values::with_ranges;
use super::part::exchange::exchange;
use super::rollout::UpdateRollout;
use super::update_options::UpdateOptions;
use super::updated::{UpdatePreview, UpdatedCluster};
use crate::plan::approval::ApprovalPolicy;
use crate::plan::comparison::Comparison;
use crate::problem::problems_to_error;
use crate::reconcile::operation::{Operation, Reporter};
use crate::status::Look;
use crate::{DocumentRef, EventKind};

impl Driver {
    /// What would be done to make the cluster as the document describes it: what differs, and the plan by `cluster_api`, the rules that
    /// Palette follows, with the other strategy beside it. Changes nothing.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) with the code of the rule: `E_NOT_FOUND`, `E_UPDATE_WHILE_PROVISIONING`, …; `E_UNSUPPORTED` for
    /// edits that an update does not carry out (see [`Edit`](crate::Edit)), all of them under `problems` of the details, each with its place
    /// and the way to do it by hand; and those of the two clients.
    pub async fn preview_update<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
    ) -> Result<UpdatePreview, Error> {
        self.preview_update_of(document.into()).await
    }

    fn preview_update_of<'a>(
        &'a self,
        written: DocumentRef<'a>,
    ) -> BoxFuture<'a, Result<UpdatePreview, Error>> {
        Box::pin(async move {
            let (driver, found) = self.cluster_named(&written.document.name).await?;
            let checked = driver.check_update(written, &found.uid).await?;
            Ok(UpdatePreview {
                needs_approval: driver.asks_for_approval(&checked.planned_update).await?,
                ..checked.outcome?
            })
        })
    }

    /// Makes the cluster as the document describes it, watches until it is, and compares what happened with the plan.
    ///
    /// If nothing differs but the cluster is not there yet, because its creation or an earlier update was left, it waits for that. A profile is exchanged for its other version, a pool is replaced as a whole. The engine's actions are never sent to Palette: it rolls
    /// by itself.
    ///
    /// # Errors
    /// As [`Driver::preview_update`]; [`Refused`](sdk_transport::ErrorKind::Refused) with the plan's blockers, before anything is changed;
    /// [`FailedState`](sdk_transport::ErrorKind::FailedState) and [`Timeout`](sdk_transport::ErrorKind::Timeout) of the watch.
    pub fn update<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &UpdateOptions,
    ) -> Operation<UpdatedCluster> {
        self.begin_update(document.into().into_owned(), options.clone())
    }

    fn begin_update(
        &self,
        (document, positions): (ClusterDocument, Positions),
        options: UpdateOptions,
    ) -> Operation<UpdatedCluster> {
        let driver = self.clone();
        Operation::start(self.clock.clone(), |report| async move {
            report.step(format!("looking at {}", document.name));
            let (driver, found) = driver.cluster_named(&document.name).await?;
            let written = (&document, &positions).into();
            driver.make_as(written, &found.uid, &options, &report).await
        })
    }

    /// Makes the cluster of this uid as the document describes it.
    pub(crate) async fn make_as(
        &self,
        written: DocumentRef<'_>,
        uid: &str,
        options: &UpdateOptions,
        report: &Reporter,
    ) -> Result<UpdatedCluster, Error> {
        let name = written.name();
        let checked = self.check_update(written, uid).await?;
        let (planned_update, outcome) = (checked.planned_update, checked.outcome);
        if matches!(&outcome, Err(error) if error.code() == Code::UpdateWhileProvisioning.as_str())
        {
            // Whoever waits for the cluster first hears now what is missing afterwards.
            self.approval_for(&planned_update, options).await?;
        }
        let preview = outcome?;
        let document = written.document();
        let needed = self.needed_for(document, &planned_update);
        let in_use = planned_update.in_use();
        self.limits.check(&needed, in_use, document.max_lost)?;
        let options = &UpdateOptions {
            approve_repave: options.approve_repave || self.limits.approves_replacement(),
            ..options.clone()
        };
        if options.unapproved != ApprovalPolicy::Proceed
            && let Some(problem) = planned_update.keeps_from_applying()
        {
            return Err(problems_to_error(&[problem]));
        }
        for problem in preview.warnings.iter().cloned() {
            report.warn(problem);
        }
        let done = |look: Look, comparison| UpdatedCluster {
            name: name.to_owned(),
            uid: uid.to_owned(),
            changes: preview.changes.clone(),
            warnings: preview.warnings.clone(),
            plan: preview.plan.clone(),
            comparison,
            look,
        };
        let nothing_differs = preview.changes.is_empty();
        if !nothing_differs {
            let now = planned_update
                .is_begun()
                .then(|| planned_update.pools_now());
            self.limits.permit(&needed, now)?;
        }
        let was_approved = planned_update.present.approved.is_some();
        // The spare machines that an earlier operation found may be in use by what it has begun.
        if !nothing_differs && !options.despite_blockers && !planned_update.is_begun() {
            unblocked(&preview.plan)?;
        }
        let approval = self.approval_for(&planned_update, options).await?;
        let are_noted = approval.are_noted();
        let mut rollout = UpdateRollout::new(self, written, &planned_update, approval);
        if nothing_differs && rollout.is_over(&planned_update.look) {
            if was_approved {
                self.forget_approval(uid, report).await;
            }
            return Ok(done(planned_update.look, Comparison::default()));
        }
        self.announce(&planned_update, &rollout.approval, report)
            .await;
        report.set_eta(preview.plan.duration_p50_s);
        rollout.finish(report).await?;
        if was_approved || are_noted {
            self.forget_approval(uid, report).await;
        }
        let mut comparison = rollout.recorder.compare(&preview.plan);
        if nothing_differs {
            // What was waited for is not what was planned here.
            comparison.differences.clear();
        }
        for difference in &comparison.differences {
            report.emit(EventKind::Difference {
                difference: difference.clone(),
            });
        }
        Ok(done(rollout.watch.last, comparison))
    }

    /// What an update of the profile from one document to another sends, without a look at any cluster.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound) if a document's profile is not there, and those of the client.
    pub async fn profile_options(
        &self,
        from: &ClusterDocument,
        to: &ClusterDocument,
    ) -> Result<ProfilesOptions, Error> {
        let before = self.profile_of(from).await?;
        let after = self.profile_of(to).await?;
        let to = match &after {
            Some(profile) => &with_ranges(to, profile),
            None => to,
        };
        let wanted = to.cluster_profile.clone().unwrap_or_default();
        let before = before.map(|profile| profile.metadata.uid);
        Ok(exchange(&wanted, after.as_ref(), before.as_deref()))
    }
}
