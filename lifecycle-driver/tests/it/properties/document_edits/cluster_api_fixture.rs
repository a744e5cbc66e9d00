//! Edits of a Cluster API cluster. The fake controllers replace one machine at each poll.

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{AppliedCluster, ApplyOptions, ClusterPreview, Status};
use sdk_transport::Error;
use serde_json::{Value, json};

use super::cluster_test_cases::{NEWER_PROFILE, WORKER_PLACEHOLDER, full_document, parse_cluster};
use super::saved_plans::Target;
use super::test_case::{Baseline, Edit, apply_patch};
use super::verify_against_preview::{BackEnd, verify_edit};
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::guarantees::ClusterChange;
use lifecycle_driver::any::AnyDriver;

/// A cluster that is up to date with its document.
pub(crate) struct EditFixture {
    management: FakeManagementCluster,
    document: Value,
    before: Baseline,
}

impl EditFixture {
    async fn start(before: &Baseline) -> Self {
        let mut document = full_document();
        apply_patch(
            &mut document,
            &json!({"/managed_by": "cluster_api", "/control_plane/machines/availability_zones": []}),
        );
        apply_patch(&mut document, &before.created);
        let management = FakeManagementCluster::start_with_cluster(&parse_cluster(&document)).await;
        if let Some(changes) = &before.changed {
            apply_patch(&mut document, changes);
            let approved = ApplyOptions::new().approve_repave(true);
            let changed = management
                .driver
                .apply(&parse_cluster(&document), &approved)
                .await;
            changed.unwrap();
            management.objects.lock().unwrap().written.clear();
        }
        Self {
            management: management.with_gradual_controllers(),
            document,
            before: before.clone(),
        }
    }

    /// Reuses the previous fixture if it has this baseline and received no writes. Otherwise starts a new one.
    pub(crate) async fn reuse_or_start(before: &Baseline, previous: &mut Option<Self>) -> Self {
        match previous.take() {
            Some(previous) if previous.before == *before && previous.write_count() == 0 => previous,
            _ => Self::start(before).await,
        }
    }

    pub(crate) fn to_target(&self) -> Target<'_> {
        Target {
            driver: AnyDriver::ClusterApi(Box::new(self.management.driver.clone())),
            document: &self.document,
            file: "cluster.yaml".to_owned(),
            count_writes: Box::new(|| self.write_count()),
        }
    }

    /// Applies an edit. The error describes how the result differs from the preview.
    pub(crate) async fn verify(&mut self, edit: &Edit) -> Result<(), String> {
        verify_edit(self, edit, &self.edited(edit).await).await
    }

    pub(crate) async fn to_change(&self, edit: &Edit) -> ClusterChange<'_> {
        self.management.to_change(self.edited(edit).await)
    }

    async fn edited(&self, edit: &Edit) -> ClusterDocument {
        let look = self.status().await;
        let worker = look.pool("workers").last().map(|node| node.name.clone());
        let changes = edit.change.to_string();
        let changes = changes.replace(WORKER_PLACEHOLDER, &worker.unwrap_or_default());
        let mut document = self.document.clone();
        apply_patch(
            &mut document,
            &changes.replace(NEWER_PROFILE, "none").parse().unwrap(),
        );
        parse_cluster(&document)
    }
}

impl BackEnd for EditFixture {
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

    async fn status(&self) -> Status {
        self.management.driver.status(Self::CLUSTER).await.unwrap()
    }

    fn write_count(&self) -> usize {
        self.management.objects.lock().unwrap().written.len()
    }
}
