//! Documents that say the same in other words replace no machine: neither in pools, nor through Palette or Cluster API.

mod documents;
mod writer;

use std::collections::BTreeMap;

use cluster_api::{Manifests, Options, manifests};
use lifecycle_core::ManagedBy;
use lifecycle_core::spec::tree::Positions;
use lifecycle_core::spec::{ClusterDocument, PoolsDocument, rebuilds};
use lifecycle_driver::ClusterFile;
use lifecycle_driver::document::{decode, read_tree};
use lifecycle_driver::pools::PoolsFile;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, json};
use writer::{Choices, respelled, text, yaml};

use crate::support::documents::EXAMPLE;
use crate::support::palette::bench;

/// A file with the same document as somebody else would save it.
fn file(document: &Value, seed: u64) -> String {
    let choices = &mut Choices(seed);
    let said = respelled(document, "", choices);
    let file = text(&yaml(&said, choices), choices);
    decode(file.as_bytes(), "document.yaml").unwrap()
}

fn cluster(document: &Value, seed: u64) -> ClusterDocument {
    let file = file(document, seed);
    let read = ClusterFile::parse(&file, "cluster.yaml");
    read.unwrap_or_else(|error| panic!("{error}\n{file}"))
        .document
}

fn pools(document: &Value, seed: u64) -> PoolsDocument {
    let file = file(document, seed);
    let read = PoolsFile::parse(&file, "pools.yaml");
    read.unwrap_or_else(|error| panic!("{error}\n{file}"))
        .document
}

/// What Cluster API makes machines from, by the names of the objects that make them.
fn made_from(manifests: &Manifests) -> BTreeMap<&str, Value> {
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

/// Palette's own cluster is compared with the document, not another document.
#[tokio::test(flavor = "multi_thread")]
async fn other_words_for_a_running_cluster_change_nothing() {
    let bench = bench().await;
    let mut document = read_tree(EXAMPLE).unwrap().to_json();
    let taint = |key: &str| json!({"key": key, "value": "yes", "effect": "PreferNoSchedule"});
    document["workers"][0]["taints"] = json!([taint("lab.test/dear"), taint("lab.test/slow")]);
    document["ntp_servers"] = json!(["ntp.ubuntu.com", "ntp.lab.test"]);
    let created = cluster(&document, 0);
    let creating = bench.driver.create(&created, &Positions::default());
    creating.await.unwrap();
    for seed in 1..=30 {
        let other = cluster(&document, seed);
        let preview = bench.driver.preview_update(&other).await.unwrap();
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
    fn other_words_for_the_same_cluster_replace_no_node(document in documents::clusters(), seeds: (u64, u64)) {
        let (before, after) = (cluster(&document, seeds.0), cluster(&document, seeds.1));
        let replaced = rebuilds(&before, &after);
        prop_assert!(replaced.iter().all(|pool| !pool.replaced), "{replaced:?}");

        // Through Cluster API, with a look at the objects in use.
        let through = |document: &ClusterDocument, options: &Options| {
            let document = ClusterDocument { managed_by: ManagedBy::ClusterApi, ..document.clone() };
            manifests(&document, options).unwrap()
        };
        let in_use = through(&before, &Options::new());
        let now = through(&after, &Options::new().earlier(in_use.objects.clone()));
        prop_assert_eq!(made_from(&in_use), made_from(&now));
    }

    #[test]
    fn other_words_for_the_same_pools_replace_no_machine(document in documents::pools(), seeds: (u64, u64)) {
        let texts = |document: &PoolsDocument| -> BTreeMap<String, String> {
            let pools = document.pools.iter();
            pools.filter_map(|pool| Some((pool.name.clone(), pool.user_data.clone()?))).collect()
        };
        let (before, after) = (pools(&document, seeds.0), pools(&document, seeds.1));
        let (before, after) = ((before.plan(&texts(&before)), before.fingerprint(&texts(&before))), (after.plan(&texts(&after)), after.fingerprint(&texts(&after))));
        let revisions = |plan: &lifecycle_core::ClusterSpec| -> Vec<String> {
            plan.workers.iter().map(|pool| pool.revision.clone()).collect()
        };
        prop_assert_eq!(revisions(&before.0), revisions(&after.0));
        prop_assert_eq!(before.1, after.1);
    }
}
