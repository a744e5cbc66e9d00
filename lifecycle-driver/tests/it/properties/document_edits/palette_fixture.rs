//! Edits of a Palette cluster.

use std::collections::BTreeSet;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::any::AnyDriver;
use lifecycle_driver::{AppliedCluster, ApplyOptions, ClusterPreview, Driver, Status};
use sdk_transport::Error;
use serde_json::Value;
use testbed::Testbed;

use super::cluster_test_cases::{NEWER_PROFILE, WORKER_PLACEHOLDER, full_document, parse_cluster};
use super::saved_plans::Target;
use super::test_case::{Baseline, Edit, apply_patch};
use super::verify_against_preview::{BackEnd, verify_edit};
use crate::support::guarantees::{ClusterChange, releases_in_region};
use crate::support::palette_fixture::repave_for_overrides;
use crate::support::profiles_fixture::publish_example_profiles;
use crate::support::request_history::count_writes;
use crate::support::shared_set_up::start_after;
use crate::support::simulated_time::{palette_driver, testbed_builder};

/// A cluster that is up to date with its document.
pub(crate) struct EditFixture {
    testbed: Testbed,
    driver: Driver,
    document: Value,
    before: Baseline,
}

impl EditFixture {
    async fn start(before: &Baseline) -> Self {
        let mut document = full_document();
        let mut versions = Vec::new();
        for changes in [Some(&before.created), before.changed.as_ref()]
            .into_iter()
            .flatten()
        {
            apply_patch(&mut document, changes);
            versions.push(parse_cluster(&document));
        }
        let testbed = start_after(testbed_builder(), before, async |testbed| {
            repave_for_overrides(testbed);
            publish_example_profiles(testbed).await;
            let driver = palette_driver(testbed);
            let approved = ApplyOptions::new().approve_repave(true);
            for version in &versions {
                driver.apply(version, &approved).await.unwrap();
            }
        })
        .await;
        let driver = palette_driver(&testbed);
        Self {
            testbed,
            driver,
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
            driver: AnyDriver::Clusters(Box::new(self.driver.clone())),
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
        ClusterChange {
            driver: AnyDriver::Clusters(Box::new(self.driver.clone())),
            testbed: &self.testbed,
            document: self.edited(edit).await,
            count_writes: Box::new(|| self.write_count()),
            releases: releases_in_region(&self.testbed),
        }
    }

    async fn edited(&self, edit: &Edit) -> ClusterDocument {
        let look = self.status().await;
        let workers: BTreeSet<&str> = look.pool("workers").map(|node| &*node.name).collect();
        let worker = workers.last().copied().unwrap_or_default();
        let newer = &self.testbed.palette().profile_versions()[1].1;
        let changes = edit.change.to_string().replace(WORKER_PLACEHOLDER, worker);
        let changes = changes.replace(NEWER_PROFILE, newer);
        let mut document = self.document.clone();
        apply_patch(&mut document, &changes.parse().unwrap());
        parse_cluster(&document)
    }
}

impl BackEnd for EditFixture {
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

    async fn status(&self) -> Status {
        self.driver.status(Self::CLUSTER).await.unwrap()
    }

    fn write_count(&self) -> usize {
        count_writes(&self.testbed)
    }
}
