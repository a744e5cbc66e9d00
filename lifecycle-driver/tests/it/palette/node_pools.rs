//! What a document says of how its pools change: which nodes go first, and which pool comes next.

use lifecycle_core::spec::WorkerPoolDocument;
use lifecycle_driver::document::read_checked_cluster;
use lifecycle_driver::{EventKind, UpdateOptions};

use crate::support::documents::{EXAMPLE, document};
use crate::support::events::told;
use crate::support::palette::{bench, created};
use crate::support::requests::changes;

#[tokio::test(flavor = "multi_thread")]
async fn a_smaller_pool_loses_the_nodes_that_the_document_names() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.control_plane.size = 1;
    created(&bench, &document).await;
    let same = bench.driver.update(&document, &UpdateOptions::new());
    let look = same.await.unwrap().look;
    let nodes: Vec<String> = look.pool("workers").map(|node| node.name.clone()).collect();
    for (going, staying) in [(&nodes[0], &nodes[1]), (&nodes[1], &nodes[0])] {
        let mut smaller = document.clone();
        smaller.workers[0].size = 1;
        // As MAAS shows it; the second is not needed.
        smaller.workers[0].remove_first = vec![format!("{going}.lab.test"), staying.clone()];
        let preview = bench.driver.preview(&smaller).await.unwrap();
        let text = preview.to_string();
        assert!(text.contains(&format!("without {going} ")), "{text}");
        assert_eq!(preview.warnings, []);
        if going == &nodes[1] {
            let updated = bench.driver.update(&smaller, &UpdateOptions::new());
            let look = updated.await.unwrap().look;
            let left: Vec<&str> = look.pool("workers").map(|node| &*node.name).collect();
            assert_eq!(left, [staying]);
            let again = bench.driver.preview(&smaller).await.unwrap();
            assert_eq!(again.changes, []);
        }
    }
    document.workers[0].size = 0;
    document.workers[0].remove_first = vec!["node99".into()];
    let preview = bench.driver.preview(&document).await.unwrap();
    let warned = preview.warnings.iter().map(|warning| &*warning.message);
    let warned: Vec<&str> = warned.collect();
    assert!(
        warned.contains(&"workers has no node node99: Palette chooses which one goes"),
        "{warned:?}"
    );
}

/// The pools whose nodes came, in their order.
fn rolled(events: &[EventKind]) -> Vec<&str> {
    let pools = events.iter().filter_map(|event| match event {
        EventKind::Node { pool, state, .. } if state == "Gone" => Some(pool.as_str()),
        _ => None,
    });
    let mut pools: Vec<&str> = pools.collect();
    pools.dedup();
    pools
}

#[tokio::test(flavor = "multi_thread")]
async fn pools_are_updated_in_the_order_of_the_document() {
    let bench = bench().await;
    let (mut document, _) = document();
    document.control_plane.size = 1;
    let machines = document.control_plane.machines.clone();
    let canary = WorkerPoolDocument::new("canary", 1, machines);
    document.workers.push(canary);
    document.update_order = vec!["canary".into()];
    created(&bench, &document).await;

    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = None;
    let preview = bench.driver.preview(&next).await.unwrap();
    assert_eq!(preview.replaces.len(), 4, "{preview}");
    let approved = UpdateOptions::new().approve_repave(true);
    let (updated, events) = told(bench.driver.update(&next, &approved)).await;
    let updated = updated.unwrap();
    assert_eq!(rolled(&events), ["control-plane", "canary", "workers"]);
    assert_eq!(updated.changes.len(), 1, "{:?}", updated.changes);
    assert_eq!(updated.comparison.differences, []);
    assert_eq!(bench.driver.preview(&next).await.unwrap().changes, []);

    // Left after the first turn, by whoever was killed: the rest follows in the same order.
    let mut newest = next.clone();
    let packs = &mut newest.cluster_profile.as_mut().unwrap().packs;
    packs[0].values.push_str("more: 1\n");
    newest.update_order = vec!["workers".into(), "canary".into()];
    let mut update = bench.driver.update(&newest, &approved);
    while let Some(event) = update.next().await {
        if matches!(&event.kind, EventKind::Node { pool, .. } if pool == "workers") {
            break;
        }
    }
    drop(update);
    let (updated, events) = told(bench.driver.update(&newest, &approved)).await;
    updated.unwrap();
    assert_eq!(rolled(&events), ["workers", "canary"]);
    assert_eq!(bench.driver.preview(&newest).await.unwrap().changes, []);
    let sent = changes(&bench.testbed);
    assert!(sent.last().unwrap().ends_with("/canary"), "{sent:?}");
}

#[test]
fn an_order_names_each_worker_pool_once() {
    for (order, wrong) in [
        ("[workers]", None),
        ("[control-plane]", Some("/update_order/0")),
        ("[workers, workers]", Some("/update_order/1")),
    ] {
        let text = format!("{EXAMPLE}\nupdate_order: {order}\n");
        let found = read_checked_cluster(&text).err();
        let place = found.map(|error| error.findings()[0].item.path.clone());
        assert_eq!(place.as_deref(), wrong);
    }
}
