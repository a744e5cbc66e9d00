//! Plans the deletion of several resources in order, each as the earlier deletions will leave it.

use std::collections::BTreeSet;

use sdk_transport::{Error, ErrorKind};

use super::verdict::refuse_all;
use crate::any::{AnyDocument, AnyDriver, AnyOutcome, DocumentKind};
use crate::gate::Consent;
use crate::inventory::forecast::Forecast;
use crate::{DeletionPreview, Operation, ProfileSelector};

/// A resource to delete, and its driver with any saved plan.
#[derive(Clone, Debug)]
pub struct DeletionTarget {
    /// The name of the resource.
    pub name: String,
    /// The kind of the resource.
    pub kind: DocumentKind,
    /// Absent if the user gave only the name.
    pub document: Option<AnyDocument>,
    /// Set for a cluster profile.
    pub profile: Option<ProfileSelector>,
    /// The driver that deletes it.
    pub driver: AnyDriver,
}

impl DeletionTarget {
    /// # Errors
    /// [`NotFound`](ErrorKind::NotFound), and errors of the API clients.
    pub async fn preview(&self) -> Result<DeletionPreview, Error> {
        self.preview_with(&self.driver).await
    }

    async fn preview_with(&self, driver: &AnyDriver) -> Result<DeletionPreview, Error> {
        let name = &self.name;
        match (driver, &self.profile, self.kind) {
            (AnyDriver::Clusters(driver), Some(profile), _) => {
                driver.preview_delete_profile(profile.clone()).await
            }
            (AnyDriver::Clusters(driver), _, DocumentKind::Gateway) => {
                driver.preview_delete_gateway(name).await
            }
            (AnyDriver::Clusters(driver), ..) => driver.preview_delete_or_abort(name).await,
            _ => driver.preview_delete(name, self.document.as_ref()).await,
        }
    }

    /// Returns the target's name for messages, with its kind.
    #[must_use]
    pub fn heading(&self) -> String {
        match &self.document {
            Some(document) => document.heading(),
            None => format!("{} {}", self.kind.title().to_lowercase(), self.name),
        }
    }

    pub(super) fn force_delete(&self, reason: &str) -> Result<Operation<AnyOutcome>, Error> {
        let driver = self.driver.palette("`--force`")?;
        Ok(driver.force_delete(&self.name, reason).map(to_any))
    }

    /// A cluster that Palette is still provisioning is aborted.
    pub(super) fn delete(&self) -> Result<Operation<AnyOutcome>, Error> {
        let name = &self.name;
        let deletion = match (&self.driver, &self.profile, self.kind) {
            (AnyDriver::Clusters(driver), Some(profile), _) => {
                driver.delete_profile(profile.clone()).map(to_any)
            }
            (AnyDriver::Clusters(driver), _, DocumentKind::Gateway) => {
                driver.delete_gateway(name).map(to_any)
            }
            (AnyDriver::Clusters(driver), ..) => driver.delete_or_abort(name).map(to_any),
            (driver, ..) => driver.delete(name, self.document.as_ref())?,
        };
        // A front end prints the whole result, with the leftovers.
        Ok(deletion.or_else(|error| crate::DeletedCluster::from_error(error).map(Into::into)))
    }
}

#[expect(
    clippy::unnecessary_wraps,
    reason = "the signature of `Operation::map`"
)]
fn to_any(outcome: impl Into<AnyOutcome>) -> Result<AnyOutcome, Error> {
    Ok(outcome.into())
}

/// Returns whether a preview shows that its target does not exist.
#[must_use]
pub fn is_missing(preview: &Result<DeletionPreview, Error>) -> bool {
    match preview {
        Err(error) => is_gone(error),
        // Machine pools without members have a preview.
        Ok(preview) => {
            preview.machines.is_empty()
                && preview
                    .blockers
                    .iter()
                    .any(|blocker| blocker.code == ErrorKind::NotFound.code())
        }
    }
}

/// Palette's error codes are words, whereas a router that does not know the path repeats the HTTP status.
pub(super) fn is_gone(error: &Error) -> bool {
    let is_from_server = error
        .server_code()
        .is_some_and(|code| code.parse::<u16>().is_err());
    error.kind() == ErrorKind::NotFound && (error.status().is_none() || is_from_server)
}

/// The previews of several deletions, and the earlier ones that each relies on.
#[derive(Default)]
pub(super) struct PlannedDeletions {
    pub(super) previews: Vec<Result<DeletionPreview, Error>>,
    pub(super) dependencies: Vec<BTreeSet<usize>>,
}

pub(super) async fn plan_deletions(targets: &[DeletionTarget]) -> PlannedDeletions {
    let forecast = Forecast::for_documents(targets.len());
    let mut planned = PlannedDeletions::default();
    for (index, target) in targets.iter().enumerate() {
        let driver = target.driver.clone().with_forecast(&forecast);
        let preview = target.preview_with(&driver).await;
        if let Ok(preview) = &preview
            && let Some(uid) = preview
                .agreement
                .as_ref()
                .and_then(|plan| plan.uid.as_ref())
        {
            forecast.add_deleted_cluster(index, uid, &preview.machines);
        }

        planned.previews.push(preview);
        planned.dependencies.push(forecast.take_dependencies());
    }
    planned
}

/// Previews each deletion. A gateway, profile or VM host is not in use by the clusters that are deleted before it.
pub async fn preview_deletions(targets: &[DeletionTarget]) -> Vec<Result<DeletionPreview, Error>> {
    plan_deletions(targets).await.previews
}

/// Gives the verdict from the previews of the targets. A target that no longer exists stops no other.
///
/// # Errors
/// One error for each target, if any deletion is blocked or exceeds its saved plan.
pub(super) fn refuse_blocked_deletions(
    targets: &[DeletionTarget],
    previews: Vec<Result<DeletionPreview, Error>>,
) -> Result<(), Vec<Error>> {
    let refusals = targets.iter().zip(previews).map(|(target, preview)| {
        if is_missing(&preview) {
            return None;
        }
        let proposal = preview.map(|preview| preview.into_proposal(&target.name));
        let limits = target.driver.limits();
        proposal
            .and_then(|proposal| proposal.admit(limits, Consent::NONE))
            .err()
    });
    let names: Vec<_> = targets.iter().map(|target| &*target.name).collect();
    refuse_all(&names, refusals.collect(), "deleted")
}
