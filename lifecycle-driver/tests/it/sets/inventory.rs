//! A set is planned against one inventory, in which each document leaves its effects for the next.

use std::time::Duration;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::pools::PoolsDocument;
use lifecycle_driver::{ApplyOptions, PoolDriver, RESERVED_MACHINE, SetOptions};
use serde_json::{Value, json};
use testbed::Testbed;

use super::fixture::{
    RESOURCE_POOL, Site, approved, blocker_codes, cluster, cluster_on_latest_profile, gateway,
    pools, profile, set_aside_machines, to_set,
};
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::profiles_fixture::assert_contains;
use crate::support::sample_documents::small_cluster_api_cluster;
use crate::support::simulated_time::{maas_client, run_until, watch_options};

#[tokio::test(start_paused = true)]
async fn free_machine_counts_for_one_document() {
    let site = Site::start(3).await;
    let mut on_own_gateway = cluster(1);
    on_own_gateway["cloud_account"]["gateway"] = "north".into();
    let cases = [
        (
            vec![pools("one", 2, "jammy"), pools("two", 2, "jammy")],
            "two",
        ),
        (vec![pools("web", 2, "jammy"), cluster(1)], "web"),
        (
            vec![pools("web", 1, "jammy"), on_own_gateway, gateway()],
            "web",
        ),
    ];

    for (documents, last) in cases {
        let preview = site.preview(&documents).await;
        assert_eq!(blocker_codes(&preview), [(last, "E_CAPACITY")], "{preview}");
        assert_contains(&preview, &["already planned"]);
        assert!(!site.driver.check_set(&to_set(&documents)).await.unwrap().ok);
        site.assert_refused(site.apply_with(&documents, &approved()).await, "E_CAPACITY");
    }
}

#[tokio::test(start_paused = true)]
async fn machine_that_an_earlier_document_releases_is_free_for_the_next() {
    let site = Site::start(3).await;
    site.apply(&[cluster(2)]).await;

    let documents = [cluster(1), pools("web", 1, "jammy")];
    let plan = site.preview(&documents).await.saved_plan().unwrap();
    site.apply_with(&documents, &SetOptions::new().plan(plan))
        .await
        .unwrap();

    assert!(!site.preview(&documents).await.has_changes);
    assert_eq!(site.hostnames("Deployed").len(), 3);
}

#[tokio::test(start_paused = true)]
async fn cluster_is_planned_with_the_profile_that_the_set_publishes() {
    let site = Site::start(3).await;
    let documents = [cluster_on_latest_profile(), profile("1.0.0", "1.32.8")];

    let plan = site.preview(&documents).await.saved_plan().unwrap();
    let outcome = site
        .apply_with(&documents, &SetOptions::new().plan(plan))
        .await
        .unwrap();

    assert!(
        outcome.documents[0].profile.is_some() && outcome.documents[1].cluster.is_some(),
        "{outcome}"
    );
}

#[tokio::test(start_paused = true)]
async fn more_documents_do_not_read_more_machines() {
    let site = Site::start(6).await;
    let load = async |count: usize| {
        let names = ["a", "b", "c", "d"].into_iter().take(count);
        let documents = Vec::from_iter(names.map(|it| pools(it, 1, "jammy")).chain([cluster(1)]));
        let before = site.testbed.region().serialized_machines();
        assert!(site.preview(&documents).await.feasible);
        site.testbed.region().serialized_machines() - before
    };

    assert_eq!(load(4).await, load(1).await);
}

/// Interrupts the redeployment of a machine with a kept disk, which leaves it free and reserved. Returns the document.
async fn reserve_machine(testbed: &Testbed) -> Value {
    let driver = PoolDriver::new(maas_client(testbed)).watch(watch_options());
    let document = |series| {
        let mut document = pools("store", 1, series);
        let pool = &mut document["pools"][0];
        (pool["same_machine"], pool["keep_disks"]) = (true.into(), json!(["sdb"]));
        pool["rolling_update"] = "contract_first".into();
        document
    };
    let file = |series| PoolsDocument::parse(&document(series).to_string(), "store.json").unwrap();
    driver.apply(&file("jammy")).await.unwrap();

    let is_released = || {
        let mut machines = testbed.region().machines().into_iter();
        !machines.any(|it| it.pool == RESOURCE_POOL && it.status == "Deployed")
    };
    run_until(
        testbed,
        &mut driver.apply(&file("noble")),
        Duration::from_secs(3600),
        is_released,
    )
    .await;
    testbed.clock().advance(Duration::from_secs(600)).await;
    document("noble")
}

#[tokio::test(start_paused = true)]
async fn palette_is_not_sent_to_a_reserved_machine() {
    let site = Site::start(5).await;
    let store = reserve_machine(&site.testbed).await;

    for documents in [
        vec![cluster(1)],
        vec![gateway()],
        vec![cluster(1), store.clone()],
    ] {
        let preview = site.preview(&documents).await;
        assert_eq!(blocker_codes(&preview)[0].1, RESERVED_MACHINE, "{preview}");
        let ignoring_blockers = approved().ignore_blockers(true);
        site.assert_refused(
            site.apply_with(&documents, &ignoring_blockers).await,
            RESERVED_MACHINE,
        );
    }
    let alone: ClusterDocument = serde_json::from_value(cluster(1)).unwrap();
    site.assert_refused(
        site.driver.apply(&alone, &ApplyOptions::new()).await,
        RESERVED_MACHINE,
    );

    site.apply(std::slice::from_ref(&store)).await;
    site.apply(&[cluster(1), store]).await;
}

#[tokio::test]
async fn cluster_api_is_not_sent_to_a_reserved_machine() {
    let mut document = small_cluster_api_cluster("edge", 1);
    document.workers[0].machines.resource_pool = RESOURCE_POOL.to_owned();
    let management = FakeManagementCluster::start(document.image.as_deref().unwrap()).await;
    set_aside_machines(&management.testbed, 3).await;
    reserve_machine(&management.testbed).await;

    let error = management
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap_err();

    assert_eq!(error.code(), RESERVED_MACHINE, "{error}");
    assert!(management.objects.lock().unwrap().written.is_empty());
}
