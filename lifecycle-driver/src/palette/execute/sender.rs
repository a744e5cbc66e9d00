//! The state that all requests of one update share.

use lifecycle_core::spec::ClusterDocument;
use palette_client::ClusterHandle;
use sdk_transport::Error;
use tokio::sync::Mutex;

use super::managed_settings::edit_record;
use super::rollout_record::store_record;
use crate::gate::Permit;
use crate::palette::context::Context;
use crate::palette::plan::diff::ClusterDiff;
use crate::palette::store::managed_settings::RecordEdit;
use crate::palette::store::rollout_record::RolloutRecord;
use crate::reconcile::Reporter;

pub(crate) struct UpdateSender<'a> {
    pub(crate) context: &'a Context,
    pub(crate) document: &'a ClusterDocument,
    pub(crate) diff: &'a ClusterDiff,
    pub(crate) report: &'a Reporter,
    pub(crate) permit: Permit,
    /// The record that must precede the first request, until it is stored.
    pub(crate) record: Mutex<Option<RolloutRecord>>,
    /// Likewise, the names of the settings that the requests write.
    pub(crate) names: Mutex<Option<RecordEdit>>,
}

impl UpdateSender<'_> {
    pub(crate) fn cluster(&self) -> ClusterHandle {
        self.context.palette.cluster(self.diff.uid())
    }

    /// Reports the next request, and how to resume if the operation is interrupted. Stores the records first.
    pub(crate) async fn announce_step(&self, message: String) -> Result<(), Error> {
        self.report.announce_prepared_step(message).await?;
        let name = &self.document.name;
        let call = sdk_transport::Suggestion::Apply;
        self.report.set_resume_hint(format!(
            "Palette continues to update \"{name}\": run {call} with the same document to wait for it"
        ));
        if let Some(edit) = self.names.lock().await.take() {
            edit_record(
                &self.cluster(),
                self.diff.stored.managed.as_ref(),
                &edit,
                self.report,
            )
            .await?;
        }
        if let Some(record) = self.record.lock().await.take() {
            store_record(&self.cluster(), &record, self.report).await;
        }
        Ok(())
    }

    /// Reports that a cluster-wide setting is about to be updated.
    pub(crate) async fn announce_update(&self, setting: &str) -> Result<(), Error> {
        let name = &self.document.name;
        self.announce_step(format!("{name} (cluster): updating {setting}"))
            .await
    }
}
