//! Equivalent documents replace no machine, on any back end.

mod document_generators;
mod random_style_writer;

use lifecycle_driver::ApplyOptions;
use std::collections::BTreeMap;

use cluster_api::{Manifests, Options, manifests};
use lifecycle_core::ManagedBy;
use lifecycle_core::spec;
use lifecycle_core::spec::rebuilds;
use lifecycle_driver::ClusterDocument;
use lifecycle_driver::document::{decode, read_tree};
use lifecycle_driver::pools::PoolsDocument;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use random_style_writer::{StyleRng, equivalent_value, format_yaml, vary_line_endings};
use serde_json::{Value, json};

use crate::support::palette_fixture::start_palette;
use crate::support::sample_documents::EXAMPLE;

/// Serializes the document in a style that `seed` selects, and decodes it like a file.
fn serialize_in_random_style(document: &Value, seed: u64) -> String {
    let choices = &mut StyleRng(seed);
    let variant = equivalent_value(document, "", choices);
    let file = vary_line_endings(&format_yaml(&variant, choices), choices);
    decode(file.as_bytes(), "document.yaml").unwrap()
}

fn reparse_cluster(document: &Value, seed: u64) -> spec::ClusterDocument {
    let file = serialize_in_random_style(document, seed);
    let read = ClusterDocument::parse(&file, "cluster.yaml");
    read.unwrap_or_else(|error| panic!("{error}\n{file}"))
        .document
}

fn reparse_pools(document: &Value, seed: u64) -> spec::PoolsDocument {
    let file = serialize_in_random_style(document, seed);
    let read = PoolsDocument::parse(&file, "pools.yaml");
    read.unwrap_or_else(|error| panic!("{error}\n{file}"))
        .document
}

/// The specs from which Cluster API builds machines, by the name of the owning object. Replica counts are omitted.
fn machine_specs(manifests: &Manifests) -> BTreeMap<&str, Value> {
    let kinds = ["KubeadmControlPlane", "MachineDeployment"];
    let owners = manifests.objects.iter();
    let owners = owners.filter(|it| kinds.iter().any(|kind| it["kind"] == **kind));
    let made = owners.map(|owner| {
        let name = owner["metadata"]["name"].as_str().unwrap();
        let mut spec = owner["spec"].clone();
        spec["replicas"] = Value::Null;
        (name, spec)
    });
    made.collect()
}

/// Compares the document with Palette's live cluster instead of with another document.
#[tokio::test(start_paused = true)]
async fn reformatted_document_causes_no_change_on_a_running_cluster() {
    let fixture = start_palette().await;
    let mut document = read_tree(EXAMPLE).unwrap().to_json();
    let taint = |key: &str| json!({"key": key, "value": "yes", "effect": "PreferNoSchedule"});
    document["workers"][0]["taints"] = json!([taint("lab.test/dear"), taint("lab.test/slow")]);
    document["ntp_servers"] = json!(["ntp.ubuntu.com", "ntp.lab.test"]);
    let created = reparse_cluster(&document, 0);
    let creating = fixture.driver.apply(&created, &ApplyOptions::new());
    creating.await.unwrap();
    for seed in 1..=30 {
        let other = reparse_cluster(&document, seed);
        let preview = fixture.driver.preview(&other).await.unwrap();
        assert_eq!(
            (preview.changes, preview.needs_approval),
            (vec![], false),
            "{other:?}"
        );
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        cases: 150, failure_persistence: None, rng_seed: RngSeed::Fixed(20_261_222), ..ProptestConfig::default()
    })]

    #[test]
    fn reformatting_a_cluster_document_replaces_no_node(document in document_generators::cluster_documents(), seeds: (u64, u64)) {
        let (before, after) = (reparse_cluster(&document, seeds.0), reparse_cluster(&document, seeds.1));
        let replaced = rebuilds(&before, &after);
        prop_assert!(replaced.iter().all(|pool| !pool.replaced), "{replaced:?}");

        // For Cluster API, the second manifests are generated with the existing objects as input.
        let through = |document: &spec::ClusterDocument, options: &Options| {
            let document = spec::ClusterDocument { managed_by: ManagedBy::ClusterApi, ..document.clone() };
            manifests(&document, options).unwrap()
        };
        let in_use = through(&before, &Options::new());
        let now = through(&after, &Options::new().earlier(in_use.objects.clone()));
        prop_assert_eq!(machine_specs(&in_use), machine_specs(&now));
    }

    #[test]
    fn reformatting_a_machine_pools_document_replaces_no_machine(document in document_generators::pools_documents(), seeds: (u64, u64)) {
        let texts = |document: &spec::PoolsDocument| -> BTreeMap<String, String> {
            let pools = document.pools.iter();
            pools.filter_map(|pool| Some((pool.name.clone(), pool.user_data.clone()?))).collect()
        };
        let (before, after) = (reparse_pools(&document, seeds.0), reparse_pools(&document, seeds.1));
        let (before, after) = ((before.plan(&texts(&before)), before.fingerprint(&texts(&before))), (after.plan(&texts(&after)), after.fingerprint(&texts(&after))));
        let revisions = |plan: &lifecycle_core::ClusterSpec| -> Vec<String> {
            plan.workers.iter().map(|pool| pool.revision.clone()).collect()
        };
        prop_assert_eq!(revisions(&before.0), revisions(&after.0));
        prop_assert_eq!(before.1, after.1);
    }
}
