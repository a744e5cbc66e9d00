//! Every argument that holds the UID of a profile or a project also accepts its name or object.

use std::collections::BTreeSet;

use palette_client::{CALLS, ErrorKind};
use sdk_transport::definition::{Field, Type, invoke};
use serde_json::json;

use super::{create_running_cluster, start_testbed};

/// Adds the text fields that are named like a reference but declare no object type, at any depth.
fn find_plain_references(owner: &str, field: &'static Field, found: &mut BTreeSet<String>) {
    let kind = match field.kind.required().0 {
        Type::List(element) => element,
        kind => kind,
    };
    if let Type::Record(record) = kind {
        for inner in record().fields {
            find_plain_references(record().name, inner, found);
        }
    }

    let name = format!("{owner}.{}", field.name);
    let is_about = |word: &str| name.to_lowercase().contains(word);
    let is_own_uid = field.name.starts_with("uid") && (is_about("profile") || is_about("project"));
    let is_reference = is_own_uid
        || ["profile", "project", "cloud_config"]
            .iter()
            .any(|word| field.name.contains(word));
    if is_reference && matches!(kind, Type::Text) && field.of.is_empty() {
        found.insert(name);
    }
}

#[test]
fn every_reference_to_a_profile_or_a_project_declares_its_type() {
    let mut found = BTreeSet::new();
    for block in CALLS {
        let calls = block.calls.iter().filter(|entry| entry.definition.public);
        for field in calls
            .flat_map(|entry| entry.definition.arguments)
            .chain(block.keys)
        {
            find_plain_references(block.class, field, &mut found);
        }
    }
    assert_eq!(found, BTreeSet::new());
}

#[tokio::test(start_paused = true)]
async fn cluster_stands_for_its_cloud_configuration() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette)
        .await
        .get()
        .await
        .unwrap();

    for reference in ["c1", cluster.uid(), cluster.cloud_config_uid().unwrap()] {
        assert_eq!(
            palette
                .node_pool(reference, "workers")
                .get()
                .await
                .unwrap()
                .size,
            2
        );
        assert_eq!(
            palette
                .cloud_config(reference)
                .node_pools()
                .await
                .unwrap()
                .len(),
            2
        );
    }
    let error = palette.node_pool("c2", "workers").get().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound, "{error}");
}

#[tokio::test(start_paused = true)]
async fn second_version_of_an_attached_profile_replaces_the_first() {
    let (testbed, palette) = start_testbed().await;
    create_running_cluster(&testbed, &palette).await;
    let update = async |profile| {
        let arguments = json!({"uid": "c1", "profiles": [profile]})
            .as_object()
            .unwrap()
            .clone();
        invoke(
            palette.clone(),
            "ClusterHandle.update_profiles",
            arguments.into(),
        )
        .await
        .map(drop)
    };

    update(json!("maas-infra@1.1.0")).await.unwrap();
    let profiles = palette.cluster("c1").profiles().await.unwrap();
    let versions: Vec<_> = profiles.iter().map(|it| &*it.profile_version).collect();
    assert_eq!(versions, ["1.1.0"]);
}
