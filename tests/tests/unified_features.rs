//! Results do not depend on the features of serde_json that another crate turns on.
//!
//! `tools/build/features.sh` runs these tests again with `preserve_order` and `arbitrary_precision`.

#![allow(clippy::unwrap_used)]

use std::path::{Path, PathBuf};

use lifecycle_core::spec::fingerprint;
use lifecycle_driver::{ClusterDocument, Driver, SavedPlan};
use maas_client::MachineFilter;
use serde_json::{Value, json};
use testbed::Testbed;

fn stored(name: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("fixtures/stored-data-5c567af5")
        .join(name)
}

fn read(name: &str) -> String {
    std::fs::read_to_string(stored(name)).unwrap()
}

#[test]
fn features_are_on_if_requested() {
    let text = serde_json::from_str::<Value>(r#"{"b":1.50,"a":2}"#)
        .unwrap()
        .to_string();
    assert_eq!(
        text == r#"{"b":1.50,"a":2}"#,
        cfg!(feature = "unified-json"),
        "{text}"
    );
}

#[test]
fn saved_plans_keep_their_checksums() {
    for name in [
        "pools",
        "set",
        "gateway",
        "pack-overrides",
        "replace",
        "scale",
    ] {
        let file: Value = serde_json::from_str(&read(&format!("saved-plan-{name}.json"))).unwrap();
        let Some(plan) = file.pointer("/plan/agreement") else {
            continue;
        };
        let mut plan: SavedPlan = serde_json::from_str(&plan.to_string()).unwrap();
        let checksum = std::mem::take(&mut plan.id);
        assert_eq!(fingerprint(&plan), checksum, "{name}");
    }
}

#[test]
fn templates_keep_their_names() {
    let document: ClusterDocument = read("documents/cluster-for-manifests.yaml")
        .parse()
        .unwrap();
    let yaml = cluster_api::manifests(&document, &cluster_api::Options::new())
        .unwrap()
        .to_yaml();
    let stored = read("manifests.yaml");
    let kept = stored
        .lines()
        .map(str::trim)
        .filter(|line| line.starts_with("name: ") || line.starts_with("replicas: "));
    for line in kept {
        assert!(yaml.contains(line), "{line} is not in {yaml}");
    }
    assert!(!yaml.contains("serde_json"), "{yaml}");
}

#[tokio::test]
async fn cluster_is_created_described_and_up_to_date() {
    let bed = Testbed::builder()
        .virtual_time(true)
        .healthy(true)
        .start()
        .await
        .unwrap();
    let variables = bed.environment().unwrap();
    let variable = |name: &str| {
        variables
            .iter()
            .find(|(known, _)| *known == name)
            .map(|(_, value)| value.clone())
    };
    let maas = maas_client::ClientBuilder::from_vars(variable)
        .unwrap()
        .build()
        .unwrap();
    let palette = palette_client::ClientBuilder::from_vars(variable)
        .unwrap()
        .build()
        .unwrap();
    let driver = Driver::new(maas.clone(), palette);
    let machines = maas.machines().list(&MachineFilter::new()).await.unwrap();
    assert!(
        machines
            .complete()
            .unwrap()
            .iter()
            .any(|machine| machine.storage > 0.0)
    );

    let machines = json!({"resource_pool": "default", "min_cpu": 2, "min_memory_mib": 4096});
    let fields = json!({
        "schema_version": 1, "name": "shop", "domain": "lab.test",
        "cluster_profile": {"name": "maas-infra", "version": "1.0.0"},
        "cloud_account": {"name": "maas-lab", "gateway": "maas-gateway"},
        "control_plane": {"size": 1, "machines": machines},
        "workers": [{"name": "workers", "size": 1, "machines": machines}],
    });
    let document: ClusterDocument = fields.to_string().parse().unwrap();
    let driver = driver.account_credentials(bed.maas_url(), bed.maas_api_key());
    let options = lifecycle_driver::ApplyOptions::new();
    driver.apply(&document, &options).await.unwrap();

    let described =
        lifecycle_driver::document::write(&driver.describe("shop").await.unwrap()).unwrap();
    let described: ClusterDocument = described.parse().unwrap();
    assert_eq!(
        driver.apply(&described, &options).await.unwrap().changes,
        []
    );
}
