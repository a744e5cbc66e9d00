//! A region with few free machines, and documents that compete for them.

use std::fmt::Debug;

use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::{DocumentSet, Driver, SetOptions, SetOutcome, SetPreview};
use maas_client::{Client, CreateResourcePool, MachineUpdate};
use sdk_transport::Error;
use serde_json::{Value, json};
use testbed::Testbed;

use crate::support::request_history::write_summaries;
use crate::support::simulated_time::{maas_client, palette_driver, testbed_builder};

pub(super) const RESOURCE_POOL: &str = "site";

pub(super) struct Site {
    pub(super) testbed: Testbed,
    pub(super) driver: Driver,
    pub(super) maas: Client,
}

/// Moves `count` free machines that fit every document to [`RESOURCE_POOL`].
pub(super) async fn set_aside_machines(testbed: &Testbed, count: usize) {
    let (maas, region) = (maas_client(testbed), testbed.region());
    maas.resource_pools()
        .create(RESOURCE_POOL, &CreateResourcePool::new())
        .await
        .unwrap();

    let mut machines = region.machines();
    machines.retain(|it| it.status == "Ready" && it.cpu_count >= 4 && it.memory_mib >= 8192);
    machines.retain(|it| {
        it.architecture.starts_with("amd64") && region.disks(&it.hostname).unwrap().len() > 1
    });
    for machine in &machines[..count] {
        let update = MachineUpdate::new().pool(RESOURCE_POOL);
        maas.machine(&machine.system_id)
            .update(&update)
            .await
            .unwrap();
    }
}

impl Site {
    pub(super) async fn start(free_machines: usize) -> Self {
        let testbed = testbed_builder().start().await.unwrap();
        set_aside_machines(&testbed, free_machines).await;
        Self {
            driver: palette_driver(&testbed),
            maas: maas_client(&testbed),
            testbed,
        }
    }

    pub(super) async fn preview(&self, documents: &[Value]) -> SetPreview {
        self.driver
            .preview_set(&to_set(documents), &SetOptions::new())
            .await
            .unwrap()
    }

    /// Afterwards, the request history contains only this run.
    pub(super) async fn apply_with(
        &self,
        documents: &[Value],
        options: &SetOptions,
    ) -> Result<SetOutcome, Error> {
        self.testbed.history().clear();
        self.driver.apply_set(&to_set(documents), options).await
    }

    pub(super) async fn apply(&self, documents: &[Value]) -> SetOutcome {
        self.apply_with(documents, &approved()).await.unwrap()
    }

    /// Returns the error of a run that must have failed with this code before any write.
    #[track_caller]
    pub(super) fn assert_refused<T: Debug>(&self, result: Result<T, Error>, code: &str) -> Error {
        let error = result.unwrap_err();
        assert_eq!(error.code(), code, "{error}");
        assert_eq!(write_summaries(&self.testbed), [""; 0]);
        error
    }

    /// Returns the hostnames of the machines in the resource pool that have this status.
    pub(super) fn hostnames(&self, status: &str) -> Vec<String> {
        let machines = self.testbed.region().machines().into_iter();
        let machines = machines.filter(|it| it.pool == RESOURCE_POOL && it.status == status);
        machines.map(|it| it.hostname).collect()
    }
}

pub(super) fn approved() -> SetOptions {
    SetOptions::new().approve_repave(true)
}

pub(super) fn to_set(documents: &[Value]) -> DocumentSet {
    let parse = |it: &Value| {
        AnyDocument::parse(
            &it.to_string(),
            &format!("{}.json", it["name"].as_str().unwrap()),
        )
    };
    DocumentSet::new(documents.iter().map(|it| parse(it).unwrap())).unwrap()
}

pub(super) fn blocker_codes(preview: &SetPreview) -> Vec<(&str, &str)> {
    let documents = preview.documents.iter();
    documents
        .flat_map(|it| {
            it.blockers
                .iter()
                .map(|problem| (&*it.name, &*problem.code))
        })
        .collect()
}

fn machines() -> Value {
    json!({"resource_pool": RESOURCE_POOL, "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 65})
}

pub(super) fn pools(name: &str, size: u32, series: &str) -> Value {
    let image = format!("ubuntu/{series}");
    json!({"name": name, "pools": [{"name": "main", "size": size, "image": image, "machines": {"resource_pool": RESOURCE_POOL}}]})
}

/// A cluster with one control plane node.
pub(super) fn cluster(workers: u32) -> Value {
    json!({
        "name": "shop", "domain": "lab.test",
        "cluster_profile": {"name": "maas-infra", "version": "1.0.0"},
        "cloud_account": {"name": "shop-account", "gateway": "maas-gateway"},
        "control_plane": {"size": 1, "machines": machines()},
        "workers": [{"name": "workers", "size": workers, "machines": machines()}],
    })
}

/// A cluster that uses the highest version of [`profile`].
pub(super) fn cluster_on_latest_profile() -> Value {
    let mut document = cluster(1);
    document["cluster_profile"] = json!({"name": "base", "version": "latest"});
    document
}

pub(super) fn gateway() -> Value {
    json!({"name": "north", "domain": "lab.test", "size": 1, "machines": machines()})
}

pub(super) fn profile(version: &str, kubernetes: &str) -> Value {
    json!({"name": "base", "version": version, "packs": [
        {"name": "ubuntu-maas", "version": "22.04"},
        {"name": "kubernetes", "version": kubernetes},
        {"name": "cni-cilium-oss", "version": "1.17.6"},
        {"name": "csi-rook-ceph-helm", "version": "1.17.5"},
    ]})
}
