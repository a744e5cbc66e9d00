//! A cluster that runs through Palette.

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{AppliedCluster, ApplyOptions, ClusterPreview, Driver, Look};
use palette_client::{VariableOptions, VariablesOptions};
use sdk_transport::Error;
use serde_json::Value;
use testbed::Testbed;

use super::cluster_edits::{A_WORKER, NEWER_PROFILE, read, whole};
use super::edit::{Before, Edit, change};
use super::judge::{BackEnd, judge};
use crate::support::requests::changes;
use crate::support::simulated_time::{builder, driver, palette, watch};

/// A cluster that is as its document says.
pub(crate) struct Running {
    testbed: Testbed,
    driver: Driver,
    document: Value,
    before: Before,
}

impl Running {
    async fn start(before: &Before) -> Self {
        let testbed = builder().start().await.unwrap();
        // What happens between two polls is tested elsewhere.
        let driver = driver(&testbed).watch(watch().interval(Duration::from_secs(300)));
        let region = VariableOptions::new().name("region");
        for (_, uid) in testbed.palette().profile_versions() {
            let profile = palette(&testbed).tenant().cluster_profile(uid);
            let variables = VariablesOptions::new().variables([region.clone()]);
            profile.update_variables(&variables).await.unwrap();
        }
        let mut document = whole();
        let seldom = watch().interval(Duration::from_secs(600));
        let seldom = driver.clone().watch(seldom);
        let approved = ApplyOptions::new().approve_repave(true);
        for changes in [Some(&before.created), before.changed.as_ref()] {
            let Some(changes) = changes else { continue };
            change(&mut document, changes);
            let applied = seldom.apply(&read(&document), &approved).await;
            applied.unwrap();
        }
        testbed.history().clear();
        Self {
            testbed,
            driver,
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
        let workers: BTreeSet<&str> = look.pool("workers").map(|node| &*node.name).collect();
        let worker = workers.last().copied().unwrap_or_default();
        let newer = &self.testbed.palette().profile_versions()[1].1;
        let changes = edit.change.to_string().replace(A_WORKER, worker);
        let changes = changes.replace(NEWER_PROFILE, newer);
        let mut document = self.document.clone();
        change(&mut document, &changes.parse().unwrap());
        judge(self, edit, &read(&document)).await
    }
}

impl BackEnd for Running {
    const MANAGED_BY: ManagedBy = ManagedBy::Palette;
    const CLUSTER: &'static str = "edge-lab";

    async fn preview(&self, document: &ClusterDocument) -> Result<ClusterPreview, Error> {
        self.driver.preview(document).await
    }

    async fn apply(
        &self,
        document: &ClusterDocument,
        options: &ApplyOptions,
    ) -> Result<AppliedCluster, Error> {
        self.driver.apply(document, options).await
    }

    async fn describe(&self, name: &str) -> Result<ClusterDocument, Error> {
        self.driver.describe(name).await
    }

    async fn status(&self) -> Look {
        self.driver.status(Self::CLUSTER).await.unwrap()
    }

    fn sent(&self) -> usize {
        changes(&self.testbed).len()
    }
}
