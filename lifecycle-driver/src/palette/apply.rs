//! One call for a cluster in Palette that is to be as described, whatever there is now.

use lifecycle_core::Code;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Positions;
use sdk_transport::{Error, ErrorKind};

use super::clusters::ClusterFound;
use super::rollout::UpdateRollout;
use super::{Driver, UpdateOptions, clusters};
use crate::reconcile::operation::{Operation, Reporter};
use crate::reconcile::poll::retry;
use crate::status::Look;
use crate::{AppliedCluster, ApplyOptions, DocumentRef};

impl Driver {
    /// Creates the cluster that a document describes, makes the one that there is as described, or goes on with what an earlier run left. It
    /// can be called again at any time: what is done already is not done twice.
    ///
    /// No node is replaced unless [`ApplyOptions::approve_repave`] allows it. Nodes that an approved operation has left to replace need no second approval.
    ///
    /// # Errors
    /// As [`Driver::create`] and [`Driver::update`]; [`Refused`](sdk_transport::ErrorKind::Refused) with the code `APPROVAL_NEEDED` if nodes have to be
    /// replaced and nobody has approved it: `replaces` of its details has their host names, and nothing was changed;
    /// [`StateConflict`](sdk_transport::ErrorKind::StateConflict) if the cluster is being deleted.
    pub fn apply<'a>(
        &self,
        document: impl Into<DocumentRef<'a>>,
        options: &ApplyOptions,
    ) -> Operation<AppliedCluster> {
        self.begin_apply(document.into().into_owned(), options.into())
    }

    fn begin_apply(
        &self,
        (document, positions): (ClusterDocument, Positions),
        options: UpdateOptions,
    ) -> Operation<AppliedCluster> {
        let driver = self.clone();
        Operation::start(self.clock.clone(), |report| async move {
            let written = DocumentRef::from((&document, &positions));
            let (driver, found) = driver.located(written.name()).await?;
            let mut applied = match found {
                Some(found) => driver.change(written, found, &options, &report).await?,
                None => driver.create_or_change(written, &options, &report).await?,
            };
            applied.duration_s = report.duration_s();
            Ok(applied)
        })
    }

    /// Creates a cluster. If another program is quicker, that one's is made as described.
    async fn create_or_change(
        &self,
        written: DocumentRef<'_>,
        options: &UpdateOptions,
        report: &Reporter,
    ) -> Result<AppliedCluster, Error> {
        let (document, positions) = written.into_owned();
        let despite_blockers = options.despite_blockers;
        let submitting = self.submit_reporting(&document, &positions, despite_blockers, report);
        let error = match submitting.await {
            Ok(uid) => {
                let look = self.watch_creation(&document, &uid, report).await?;
                return Ok(self.applied(&document.name, uid, look));
            }
            Err(error) => error,
        };
        let is_taken =
            error.code() == Code::NameTaken.as_str() || error.kind() == ErrorKind::AlreadyExists;
        if !is_taken {
            return Err(error);
        }
        // It may take a moment to be found.
        let is_missing = |found: &Result<_, Error>| matches!(found, Ok(None));
        let find = || clusters::find(&self.palette, &document.name);
        match retry(&self.clock, &self.watch, None, is_missing, find).await? {
            Some(found) => self.change(written, found, options, report).await,
            None => Err(error),
        }
    }

    fn applied(&self, name: &str, uid: String, look: Look) -> AppliedCluster {
        AppliedCluster {
            name: name.to_owned(),
            uid,
            is_new: true,
            changes: Vec::new(),
            warnings: Vec::new(),
            duration_s: 0,
            look,
        }
    }

    /// Makes a cluster that there is as described. One that is still being created is waited for first.
    async fn change(
        &self,
        written: DocumentRef<'_>,
        found: ClusterFound,
        options: &UpdateOptions,
        report: &Reporter,
    ) -> Result<AppliedCluster, Error> {
        let name = written.name();
        if found.state == "Deleting" {
            return Err(crate::deletion::being_deleted_error(name));
        }
        report.step(format!("looking at {name}"));
        let mut changed = self.make_as(written, &found.uid, options, report).await;
        if matches!(&changed, Err(error) if error.code() == Code::UpdateWhileProvisioning.as_str())
        {
            let planned_update = self.check_update(written, &found.uid).await?.planned_update;
            let mut rollout = UpdateRollout::until_created(self, written, &planned_update);
            rollout.finish(report).await?;
            changed = self.make_as(written, &found.uid, options, report).await;
        }
        let changed = changed?;
        Ok(AppliedCluster {
            is_new: false,
            changes: changed.changes,
            warnings: changed.warnings,
            ..self.applied(name, changed.uid, changed.look)
        })
    }
}
