//! A cluster that runs through Cluster API. The controllers do everything at once: what they take their time for is tested with the real ones.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{AppliedCluster, ApplyOptions, ClusterPreview, Look};
use sdk_transport::Error;
use serde_json::{Value, json};

use super::cluster_edits::{A_WORKER, NEWER_PROFILE, read, whole};
use super::edit::{Before, Edit, change};
use super::judge::{BackEnd, judge};
use crate::support::fake_management_cluster::Management;

/// A cluster that is as its document says.
pub(crate) struct Running {
    management: Management,
    document: Value,
    before: Before,
}

impl Running {
    async fn start(before: &Before) -> Self {
        let mut document = whole();
        change(
            &mut document,
            &json!({"/managed_by": "cluster_api", "/control_plane/machines/availability_zones": []}),
        );
        change(&mut document, &before.created);
        let management = Management::running(&read(&document)).await;
        if let Some(changes) = &before.changed {
            change(&mut document, changes);
            let approved = ApplyOptions::new().approve_repave(true);
            let changed = management.driver.apply(&read(&document), &approved).await;
            changed.unwrap();
            management.objects.lock().unwrap().written.clear();
        }
        Self {
            management,
            document,
            before: before.clone(),
        }
    }

    /// The one that an earlier edit has left as it was, or a new one.
    pub(crate) async fn with(before: &Before, left: &mut Option<Self>) -> Self {
        match left.take() {
            Some(left) if left.before == *before && left.sent() == 0 => left,
            _ => Self::start(before).await,
        }
    }

    /// Edits the cluster; the error says what is not as announced.
    pub(crate) async fn judge(&mut self, edit: &Edit) -> Result<(), String> {
        let look = self.status().await;
        let worker = look.pool("workers").last().map(|node| node.name.clone());
        let changes = edit.change.to_string();
        let changes = changes.replace(A_WORKER, &worker.unwrap_or_default());
        let mut document = self.document.clone();
        change(
            &mut document,
            &changes.replace(NEWER_PROFILE, "none").parse().unwrap(),
        );
        judge(self, edit, &read(&document)).await
    }
}

impl BackEnd for Running {
    const MANAGED_BY: ManagedBy = ManagedBy::ClusterApi;
    const CLUSTER: &'static str = "edge-lab";

    async fn preview(&self, document: &ClusterDocument) -> Result<ClusterPreview, Error> {
        self.management.driver.preview(document).await
    }

    async fn apply(
        &self,
        document: &ClusterDocument,
        options: &ApplyOptions,
    ) -> Result<AppliedCluster, Error> {
        self.management.driver.apply(document, options).await
    }

    async fn describe(&self, name: &str) -> Result<ClusterDocument, Error> {
        self.management.driver.describe(name).await
    }

    async fn status(&self) -> Look {
        self.management.driver.status(Self::CLUSTER).await.unwrap()
    }

    fn sent(&self) -> usize {
        self.management.objects.lock().unwrap().written.len()
    }
}
