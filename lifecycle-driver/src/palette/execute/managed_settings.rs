//! Writes the record of what documents have set.

use palette_client::ClusterHandle;
use sdk_transport::Error;

use crate::Problem;
use crate::palette::plan::diff::ClusterDiff;
use crate::palette::store::added_bindings::BINDINGS_ANNOTATION;
use crate::palette::store::cluster::StoredCluster;
use crate::palette::store::managed_settings::{ManagedSettings, RecordEdit};
use crate::palette::store::ownership::Omissions;
use crate::palette::store::profile_annotation::PROFILES_ANNOTATION;
use crate::reconcile::{Reporter, is_transient};
use crate::warning_codes::NOT_MANAGED;

/// Edits the record of a cluster, unless `record`, which is how it was last read, has the result already.
///
/// # Errors
/// Any failure to add a name to an existing record. Without the name, no later run would remove its setting.
pub(crate) async fn edit_record(
    cluster: &ClusterHandle,
    record: Option<&ManagedSettings>,
    edit: &RecordEdit,
    report: &Reporter,
) -> Result<(), Error> {
    if edit.apply_to(record).is_none() {
        return Ok(());
    }

    let cause = match Box::pin(edit.store(cluster)).await {
        Ok(true) => return Ok(()),
        Ok(false) => "Palette drops annotations, and the record is too long for labels".to_owned(),
        Err(error) if record.is_some() || is_transient(&error) => return Err(error),
        Err(error) => error.message().to_owned(),
    };
    report.warn(not_recorded_warning(&cause));
    Ok(())
}

/// What a run knows about the record.
#[derive(Default)]
pub(crate) struct RecordTracker {
    /// The names in the opening record, and those that the run has added.
    known: ManagedSettings,
    /// The cluster and the names in the last comparison.
    last: Option<Box<(StoredCluster, Omissions)>>,
}

impl RecordTracker {
    pub(crate) fn new(opening: &ClusterDiff) -> Self {
        let mut tracker = Self {
            known: opening.stored.managed.clone().unwrap_or_default(),
            last: None,
        };
        tracker.observe(opening);
        tracker
    }

    pub(crate) fn observe(&mut self, diff: &ClusterDiff) {
        self.last = Some(Box::new((
            diff.stored.clone(),
            diff.changes.omissions.clone(),
        )));
    }

    pub(crate) fn record_request(&mut self, diff: &ClusterDiff) {
        self.known
            .extend(&diff.changes.omissions.edit_before_write().entering);
    }

    /// Makes the record match a cluster that is up to date. A failure is only a warning, because the next run repeats this.
    pub(crate) async fn finish(&self, cluster: &ClusterHandle, report: &Reporter) {
        let Some((stored, omissions)) = self.last.as_deref() else {
            return;
        };
        let edit = omissions.edit_after_run(&self.known);
        let store = async {
            edit_record(cluster, stored.managed.as_ref(), &edit, report).await?;
            remove_earlier_records(cluster, stored).await
        };
        if let Err(error) = Box::pin(store).await {
            report.warn(not_recorded_warning(error.message()));
        }
    }
}

/// Removes what release 0.1.0 has recorded, which would make a setting that somebody sets again look like a document's.
async fn remove_earlier_records(
    cluster: &ClusterHandle,
    stored: &StoredCluster,
) -> Result<(), Error> {
    if stored.added_bindings.is_some() {
        cluster
            .set_own_annotation(BINDINGS_ANNOTATION, None)
            .await?;
    }
    let secrets = stored.applied_profiles.only_secrets();
    if secrets != stored.applied_profiles {
        cluster
            .set_own_annotation(PROFILES_ANNOTATION, Some(&secrets.to_json()))
            .await?;
    }
    Ok(())
}

fn not_recorded_warning(cause: &str) -> Problem {
    let message =
        "cannot record what the document has set, so a setting that you remove from it may stay";
    Problem::warning(NOT_MANAGED, message)
        .with_evidence("cause", cause)
        .hint("read the next plan's list of the settings that are not managed")
}
