//! Revisions stored on machines stay valid: each recorded document still yields the revisions that an earlier release
//! stored.

use std::collections::BTreeMap;

use lifecycle_core::PoolSpec;
use lifecycle_core::spec::tree::Node;
use lifecycle_core::spec::{ClusterDocument, GatewayDocument, PoolsDocument, user_data};
use serde_json::{Value, json};

/// Returns the documents of one kind, each with its stored revisions.
fn stored_documents(kind: &str) -> Vec<Value> {
    let text = include_str!("../../../tests/fixtures/stored-revisions/revisions.json");
    let mut stored: Value = serde_json::from_str(text).unwrap();
    serde_json::from_value(stored[kind].take()).unwrap()
}

/// Returns the node revision and the in-place revision of each pool, by name.
fn revisions_by_pool<'p>(pools: impl Iterator<Item = &'p PoolSpec>) -> Value {
    let revisions = pools.map(|pool| {
        let both = json!([pool.revision, pool.inplace_revision]);
        (pool.id.clone(), both)
    });
    revisions.collect::<BTreeMap<_, _>>().into_iter().collect()
}

#[test]
fn documents_of_clusters_and_gateways_keep_their_revisions() {
    for stored in stored_documents("clusters") {
        let document = ClusterDocument::read(&Node::from_json(&stored["document"])).unwrap();
        let found = revisions_by_pool(document.plan().pools());
        assert_eq!(found, stored["revisions"], "{}", document.name);
    }
    for stored in stored_documents("gateways") {
        let document = GatewayDocument::read(&Node::from_json(&stored["document"])).unwrap();
        let found = revisions_by_pool(core::iter::once(&document.plan().pool));
        assert_eq!(found, stored["revisions"], "{}", document.name);
    }
}

/// The expected revisions were computed at commit 06eedec.
#[test]
fn values_of_packs_in_rare_notations_keep_their_revisions() {
    let mut stored = stored_documents("clusters").into_iter();
    let stored = stored.find(|it| it["document"]["name"] == "pack-values");
    let mut document = stored.unwrap()["document"].take();
    for (values, revision) in [
        ("a:\nb: ~\nc: null\n", "99c08c0268def9bb"),
        ("- \n- &x\n- *x\n", "96324dcf12723523"),
        ("b: 1.50\na: [x, '1']", "4526bd17f49890e2"),
        ("\u{feff}a: 1\n", "2218864dc02eeda0"),
        ("\u{feff}# c\na: 1\n", "64204f0743710d45"),
        ("a: b: c\n", "7ac5d4455cba9194"),
    ] {
        document["cluster_profile"]["packs"][0]["values"] = values.into();
        let document = ClusterDocument::read(&Node::from_json(&document)).unwrap();
        assert_eq!(document.plan().workers[0].revision, revision, "{values:?}");
    }
}

/// If this test fails, an upgrade would replace every machine of such pools. The stored revisions depend on how the
/// user data is formatted, but current revisions do not.
#[test]
fn machines_of_pools_keep_their_revisions() {
    for stored in stored_documents("pools") {
        let document = PoolsDocument::read(&Node::from_json(&stored["document"])).unwrap();
        let texts = &stored["user_data"];
        let texts: BTreeMap<String, String> = serde_json::from_value(texts.clone()).unwrap();
        let known = document.revisions(&texts);
        for pool in document.plan(&texts).pools() {
            let noted = stored["revisions"][&pool.id][0].as_str().unwrap();
            assert_eq!(known.get(noted), Some(&pool.revision), "{}", document.name);
            let text = texts.get(&pool.id);
            if text.is_none_or(|text| user_data(text) == *text) {
                assert_eq!(noted, pool.revision, "{}", document.name);
            }
        }
    }
}

#[test]
fn revision_ignores_how_text_is_saved() {
    let stored = stored_documents("pools").into_iter();
    let same = stored.filter(|it| {
        it["document"]["name"]
            .as_str()
            .unwrap()
            .starts_with("user-data")
    });
    let found: Vec<(String, Vec<String>)> = same
        .map(|stored| {
            let document = PoolsDocument::read(&Node::from_json(&stored["document"])).unwrap();
            let texts = serde_json::from_value(stored["user_data"].clone()).unwrap();
            let revision = document.plan(&texts).workers[0].revision.clone();
            (revision, document.revisions(&texts).into_keys().collect())
        })
        .collect();
    assert_eq!(found.len(), 6);
    for (today, known) in &found {
        assert_eq!(*today, found[0].0);
        assert!(known.contains(today));
    }
}
