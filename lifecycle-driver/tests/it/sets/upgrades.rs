//! Upgrades that meet an autoscaler, an outage or a region that erases disks.

use std::time::Duration;

use lifecycle_driver::{PLAN_CHANGED, SetOptions, TOO_MANY_LOST, WatchOptions};
use serde_json::json;
use testbed::{Fault, FaultKind};

use super::log::{Log, concurrent, run, staged};
use crate::support::fault_injection::inject_fault;
use crate::support::fleet::{Fleet, clusters, pools, to_set};
use crate::support::profiles_fixture::assert_contains;

fn outage(path: &str) -> Fault {
    Fault::new(
        "GET",
        path,
        FaultKind::Status {
            status: 503,
            retry_after: None,
            body: None,
        },
    )
    .times(u32::MAX)
}

#[tokio::test(start_paused = true)]
async fn worker_pools_are_updated_one_after_another() {
    let documents = |version| {
        let mut documents = clusters(1, 1, version);
        let machines = documents[0]["control_plane"]["machines"].clone();
        let pool = |name| json!({"name": name, "size": 1, "rolling_update": "contract_first", "machines": machines});
        documents[0]["workers"] = json!(["a", "b", "c"].map(pool));
        documents
    };
    let fleet = Fleet::start(8).await;
    fleet.create(&documents("1.0.0")).await;
    let set = to_set(&documents("1.1.0"));
    let preview = fleet.driver.preview_set(&set, &concurrent()).await.unwrap();
    assert_eq!(
        preview.documents[0]
            .cluster
            .as_ref()
            .unwrap()
            .without_workers_s,
        0
    );

    let mut operation = fleet.driver.apply_set(&set, &concurrent());
    while operation.next().await.is_some() {
        let nodes = fleet.driver.status("c0").await.unwrap().nodes;
        assert!(
            nodes.iter().filter(|node| node.ready).count() >= 3,
            "{nodes:?}"
        );
    }
    let percent = 100 * operation.await.unwrap().duration_s / preview.duration_p50_s;
    assert!((70..130).contains(&percent), "{percent}");
}

#[tokio::test(start_paused = true)]
async fn saved_plan_covers_an_autoscaled_pool_up_to_its_maximum() {
    for (size, max_lost, expected) in [(3, 9, "ok"), (3, 2, TOO_MANY_LOST), (4, 9, PLAN_CHANGED)] {
        let documents = |version, max_size| {
            let mut documents = clusters(1, 1, version);
            documents[0]["max_lost"] = json!(max_lost);
            documents[0]["workers"][0]["min_size"] = json!(1);
            documents[0]["workers"][0]["max_size"] = json!(max_size);
            documents
        };
        let fleet = Fleet::start(7).await;
        fleet.create(&documents("1.0.0", 3)).await;
        let set = to_set(&documents("1.1.0", 3));
        let preview = fleet
            .driver
            .preview_set(&set, &SetOptions::new())
            .await
            .unwrap();
        assert_contains(&preview, &["covers up to 3 of its nodes"]);

        fleet.create(&documents("1.0.0", size)).await;
        fleet
            .palette
            .cluster(fleet.uid("c0"))
            .scale_node_pool("workers", size)
            .await
            .unwrap();
        tokio::time::sleep(Duration::from_secs(3600)).await;

        let result = fleet
            .driver
            .apply_set(&set, &SetOptions::new().plan(preview.saved_plan().unwrap()))
            .await;
        assert_eq!(
            result
                .as_ref()
                .map_or_else(sdk_transport::Error::code, |_| "ok"),
            expected,
            "{result:?}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn outage_at_the_start_of_a_document_only_delays_it() {
    for (path, name) in [
        ("/v1/*", "c0"),
        ("/MAAS/*", "c0"),
        ("/v1/*", "c1"),
        ("/MAAS/*", "c1"),
        ("/MAAS/*", "web"),
    ] {
        let fleet = Fleet::start(5).await;
        let mut documents = clusters(2, 1, "1.0.0");
        fleet.create(&documents[..1]).await;
        documents[0]["description"] = json!("changed");
        documents.push(pools("web", 1, "jammy"));

        let mut operation = fleet
            .driver
            .apply_set(&to_set(&documents), &SetOptions::new());
        Log::read(&mut operation, Some(&format!("{name}.json: "))).await;
        let fault = inject_fault(&fleet.testbed, outage(path));
        let recovery = async {
            tokio::time::sleep(Duration::from_secs(600)).await;
            drop(fault);
        };
        let ((log, result), ()) = tokio::join!(run(operation), recovery);
        assert!(
            result.is_ok() && log.text().contains("UNAVAILABLE"),
            "{path} {name}: {result:?}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn timeout_during_an_outage_blames_no_node() {
    let fleet = Fleet::start(3).await;
    fleet.create(&clusters(1, 1, "1.0.0")).await;
    let driver = fleet
        .driver
        .clone()
        .watch(WatchOptions::new().timeout(Duration::from_secs(3600)));
    let mut operation = driver.apply_set(&to_set(&clusters(1, 1, "1.1.0")), &staged());
    Log::read(&mut operation, Some("deploying")).await;

    let _fault = inject_fault(&fleet.testbed, outage("/v1/*"));
    let error = operation.await.unwrap_err().to_string();
    assert_contains(
        &error,
        &["during an outage", "UNAVAILABLE", "last successful read"],
    );
    assert!(!error.contains("waiting for"), "{error}");
}

#[tokio::test(start_paused = true)]
async fn estimate_includes_the_erasure_of_the_only_spare_machine() {
    let single_nodes = |version| {
        let mut documents = clusters(2, 1, version);
        for document in &mut documents {
            document["workers"] = json!([]);
            document["control_plane"]["allow_workloads"] = json!(true);
        }
        documents
    };
    for [before, after] in [
        ["1.0.0", "1.1.0"].map(|version| clusters(1, 1, version)),
        ["1.0.0", "1.1.0"].map(single_nodes),
        ["jammy", "noble"].map(|series| vec![pools("web", 2, series)]),
    ] {
        let fleet = Fleet::start(3).await;
        fleet.create(&before).await;
        let estimate = async || {
            fleet
                .driver
                .preview_set(&to_set(&after), &SetOptions::new())
                .await
                .unwrap()
                .duration_p50_s
        };
        let without_erasure = estimate().await;

        fleet
            .maas
            .configuration()
            .set("enable_disk_erasing_on_release", json!(true))
            .await
            .unwrap();
        assert!(estimate().await > without_erasure, "{after:?}");
    }
}
