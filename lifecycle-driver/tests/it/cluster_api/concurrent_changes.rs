//! Changes that another client makes while `apply` runs.

use lifecycle_driver::{ApplyOptions, PLAN_CHANGED};

use crate::support::fake_management_cluster::{FakeManagementCluster, Objects};
use crate::support::profiles_fixture::assert_contains;
use crate::support::sample_documents::edge_cluster;

#[tokio::test(start_paused = true)]
async fn creation_keeps_a_pool_that_another_client_adds() {
    let document = edge_cluster();
    let mut extended = document.clone();
    let mut extra = document.workers[0].clone();
    extra.name = "extra".parse().unwrap();
    extended.workers.push(extra);
    let other = FakeManagementCluster::start_with_cluster(&extended).await;
    let mut added = other.objects.lock().unwrap().all.clone();
    added.retain(|(_, name), _| name.contains("extra"));
    assert!(added.keys().any(|(kind, _)| kind == "MachineDeployment"));

    let management = FakeManagementCluster::start(document.image.as_deref().unwrap()).await;
    let objects = || management.objects.lock().unwrap();
    let mut creation = management.driver.apply(&document, &ApplyOptions::new());
    while objects().machines().is_empty() {
        creation.next().await.unwrap();
    }
    objects().all.extend(added.clone());

    assert_contains(
        creation.await.unwrap().to_string(),
        &["W_CONCURRENT_CHANGE", "extra"],
    );
    assert!(added.keys().all(|key| objects().all.contains_key(key)));
}

fn first_machine_of(objects: &Objects, pool: &str) -> Option<(String, String)> {
    let mut all = objects.all.iter();
    let found = all.find(|(key, it)| {
        key.0 == "Machine" && it["metadata"]["labels"]["palette-maas/pool"] == pool
    });
    found.map(|(key, _)| key.clone())
}

#[tokio::test(start_paused = true)]
async fn saved_plan_does_not_remove_a_node_that_joined_during_the_run() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let objects = || management.objects.lock().unwrap();
    let removed = std::mem::replace(&mut document.workers[0].name, "batch".to_owned());
    let preview = management.driver.preview(&document).await.unwrap();
    let driver = management.driver.clone().plan(&preview.agreement.unwrap());

    let mut apply = driver.apply(&document, &ApplyOptions::new());
    while first_machine_of(&objects(), "batch").is_none() {
        apply.next().await.unwrap();
    }
    let failed = first_machine_of(&objects(), &removed).unwrap();
    objects().all.remove(&failed);
    objects().run_controllers();

    let error = apply.await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert!(first_machine_of(&objects(), &removed).is_some());
}

#[tokio::test(start_paused = true)]
async fn plan_allocates_a_machine_for_a_node_that_is_being_removed() {
    let document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let objects = || management.objects.lock().unwrap();
    let pool = &document.workers[0].name;
    let leaving = first_machine_of(&objects(), pool).unwrap();
    objects().all.get_mut(&leaving).unwrap()["metadata"]["deletionTimestamp"] =
        "2026-03-02T10:00:00Z".into();

    let preview = management.driver.preview(&document).await.unwrap();
    assert_eq!(preview.agreement.unwrap().taken.get(pool), Some(&1));
}

#[tokio::test(start_paused = true)]
async fn update_keeps_a_pool_that_another_client_adds() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let objects = || management.objects.lock().unwrap();
    let machines = objects().machines().len();

    document.workers[0].size += 1;
    let mut update = management.driver.apply(&document, &ApplyOptions::new());
    while objects().machines().len() == machines {
        update.next().await.unwrap();
    }
    let mut extra = document.workers[0].clone();
    extra.name = "extra".to_owned();
    document.workers.push(extra);
    management
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();

    assert_contains(
        update.await.unwrap().to_string(),
        &["W_CONCURRENT_CHANGE", "extra"],
    );
    assert!(first_machine_of(&objects(), "extra").is_some());
}
