//! The public methods of [`Driver`] for cluster profiles.

use futures_util::future::BoxFuture;
use sdk_transport::Error;

use super::apply::start_profile_apply;
use super::delete::{preview_profile_deletion, start_profile_deletion};
use super::describe::export_profile;
use super::plan::{check_profile, plan_profile};
use super::{AppliedProfile, DeletedProfile, ProfileDocument, ProfilePreview, ProfileSelector};
use crate::gate::Assessment;
use crate::{DeletionPreview, Driver, Operation, Preflight};

impl Driver {
    /// Checks every prerequisite of [`Driver::apply_profile`] and reports all findings together. Changes nothing.
    pub fn check_profile<'a>(&'a self, profile: &'a ProfileDocument) -> BoxFuture<'a, Preflight> {
        Box::pin(check_profile(&self.context, profile))
    }

    /// Returns the plan for [`Driver::apply_profile`], without changing anything.
    ///
    /// # Errors
    /// [`InvalidInput`](sdk_transport::ErrorKind::InvalidInput) for an invalid document, or any error from the Palette
    /// client. Other problems are in [`ProfilePreview::blockers`].
    pub fn preview_profile<'a>(
        &'a self,
        profile: &'a ProfileDocument,
    ) -> BoxFuture<'a, Result<ProfilePreview, Error>> {
        Box::pin(async { Ok(self.assess_profile(profile).await?.preview) })
    }

    /// Creates or edits one version of a cluster profile, and publishes it. Repeat the call to resume an interrupted run.
    ///
    /// # Errors
    /// The blockers of [`Driver::preview_profile`], such as an edit to a version that clusters use, and its errors.
    pub fn apply_profile(&self, profile: &ProfileDocument) -> Operation<AppliedProfile> {
        start_profile_apply(&self.context, profile)
    }

    pub(crate) fn assess_profile<'a>(
        &'a self,
        profile: &'a ProfileDocument,
    ) -> BoxFuture<'a, Result<Assessment<ProfilePreview>, Error>> {
        Box::pin(async move {
            let plan = plan_profile(&self.context, profile).await?;
            let proposal = plan.to_proposal();
            Ok(Assessment::new(plan.preview, proposal))
        })
    }

    /// Exports a cluster profile, such as `base@1.2.0`, as a document. Without a version, exports the highest.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any error from the Palette client.
    pub fn describe_profile(
        &self,
        profile: impl Into<ProfileSelector>,
    ) -> BoxFuture<'_, Result<ProfileDocument, Error>> {
        Box::pin(export_profile(&self.context, profile.into()))
    }

    /// Returns the plan for [`Driver::delete_profile`], without changing anything.
    ///
    /// # Errors
    /// [`NotFound`](sdk_transport::ErrorKind::NotFound), or any error from the Palette client.
    pub fn preview_delete_profile(
        &self,
        profile: impl Into<ProfileSelector>,
    ) -> BoxFuture<'_, Result<DeletionPreview, Error>> {
        Box::pin(preview_profile_deletion(&self.context, profile.into()))
    }

    /// Deletes one version of a cluster profile, given by its document or as `base@1.2.0`. The other versions stay.
    ///
    /// # Errors
    /// [`Refused`](sdk_transport::ErrorKind::Refused) if clusters use the version, and the errors of
    /// [`Driver::preview_delete_profile`].
    pub fn delete_profile(&self, profile: impl Into<ProfileSelector>) -> Operation<DeletedProfile> {
        start_profile_deletion(&self.context, profile.into())
    }
}
