//! `preview`, `apply` and `describe` for Palette clusters.

use std::collections::BTreeSet;

use lifecycle_core::spec;
use lifecycle_driver::document::{read_cluster, write};
use lifecycle_driver::{ApplyOptions, ClusterDocument, EventKind, Operation};
use palette_client::NodePoolOptions;
use sdk_transport::ErrorKind;

use crate::support::event_collection::run_with_events;
use crate::support::palette_fixture::{
    PaletteFixture, create_cluster, start_palette, start_palette_with_cluster,
};
use crate::support::profiles_fixture::assert_contains;
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::{EXAMPLE, example_cluster};
use crate::support::virtual_network::palette_builder;

fn with_newer_profile(document: &spec::ClusterDocument) -> spec::ClusterDocument {
    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = None;
    next
}

fn cluster_hostnames(fixture: &PaletteFixture) -> BTreeSet<String> {
    let machines = fixture.testbed.region().machines().into_iter();
    let held = machines.filter(|machine| machine.annotations.contains_key("palette-cluster"));
    held.map(|machine| machine.hostname).collect()
}

#[tokio::test(start_paused = true)]
async fn preview_describes_creation_resize_upgrade_and_unsupported_changes() {
    let fixture = start_palette().await;
    let (document, positions) = example_cluster();
    let preview = fixture
        .driver
        .preview((&document, &positions))
        .await
        .unwrap();
    assert!(
        preview.is_new && preview.feasible && !preview.needs_approval,
        "{preview}"
    );
    assert_eq!((preview.replaces.len(), preview.changes.len()), (0, 0));
    assert!(preview.plan.duration_p50_s > 0);
    let text = preview.to_string();
    assert!(text.starts_with("Cluster edge-lab (Palette "), "{text}");
    let totals = "Plan: 5 nodes to add, 0 to replace, 0 to remove. Estimated time: ";
    assert!(text.contains(totals), "{text}");
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());

    let mut large = document.clone();
    large.workers[0].size = 500;
    let preview = fixture.driver.preview((&large, &positions)).await.unwrap();
    assert!(!preview.feasible, "{preview}");
    assert!(
        preview.blockers.iter().any(|it| it.code == "E_CAPACITY"),
        "{preview}"
    );

    create_cluster(&fixture, &document).await;
    let same = fixture.driver.preview(&document).await.unwrap();
    assert!(
        same.feasible && !same.is_new && same.replaces.is_empty(),
        "{same}"
    );
    assert!(
        same.to_string()
            .ends_with("Plan: no changes, already up to date.\n"),
        "{same}"
    );

    let mut larger = document.clone();
    larger.workers[0].size += 1;
    let grown = fixture.driver.preview(&larger).await.unwrap();
    assert!(
        grown.replaces.is_empty() && !grown.needs_approval,
        "{grown}"
    );
    assert_eq!(grown.changes.len(), 1);

    let mut smaller = document.clone();
    smaller.workers[0].size -= 1;
    let shrunk = fixture.driver.preview(&smaller).await.unwrap();
    let text = shrunk.to_string();
    for expected in [
        "- pool workers  1 node\n",
        "Plan: 0 nodes to add, 0 to replace, 1 to remove.",
    ] {
        assert!(text.contains(expected), "{text}");
    }

    let next = with_newer_profile(&document);
    let before = cluster_hostnames(&fixture);
    let preview = fixture.driver.preview(&next).await.unwrap();
    let replaces: BTreeSet<String> = preview.replaces.iter().cloned().collect();
    assert_eq!(replaces, before, "the preview lists hostnames");
    assert!(preview.feasible && preview.needs_approval, "{preview}");
    let text = preview.to_string();
    assert!(
        text.contains("Plan: 0 nodes to add, 5 to replace, 0 to remove."),
        "{text}"
    );
    assert_eq!(text.matches("(one at a time)").count(), 2, "{text}");
    assert!(
        !format!("{preview}{preview:#}").contains("max_parallel"),
        "Palette ignores `max_parallel`: {preview:#}"
    );
    assert!(
        text.contains("approve_repave") && !text.contains("record_"),
        "{text}"
    );

    let mut elsewhere = document.clone();
    elsewhere.domain = "example.com".into();
    let refused = fixture.driver.preview(&elsewhere).await.unwrap();
    assert!(!refused.feasible, "{refused}");
    assert_eq!(refused.blockers[0].path, "/domain", "{refused}");
}

/// Covers a minimal cluster and one with autoscaling, taints and a custom rolling update.
#[tokio::test(start_paused = true)]
async fn applying_the_document_exported_by_describe_changes_nothing() {
    let fixture = start_palette().await;
    let small = "\
schema_version: 1
name: small
cluster_profile: {name: maas-infra, version: 1.0.0}
cloud_account: {name: maas-lab, gateway: maas-gateway}
domain: lab.test
control_plane:
  name: masters
  size: 1
  machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192}
  allow_workloads: true
workers: []
";
    let other = EXAMPLE
        .replace("name: edge-lab", "name: other")
        .replace("  size: 3\n", "  size: 1\n")
        .replace(
            "    size: 2\n",
            "    size: 1\n    min_size: 1\n    max_size: 3\n    node_repave_interval_s: 60\n    taints: [{key: lab.test/dear, effect: NoSchedule}]\n",
        )
        .replace(
            "    rolling_update: expand_first\n    # Without",
            "    rolling_update: {custom: {max_surge: 1, max_unavailable: 0}}\n    # Without",
        );
    for text in [small, &other] {
        let (document, _) = read_cluster(text).unwrap_or_else(|error| panic!("{error}"));
        create_cluster(&fixture, &document).await;
        let described = fixture.driver.describe(&document.name).await.unwrap();
        let text = write(&described).unwrap();
        let (read, positions) =
            read_cluster(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert_eq!(read, described);
        let preview = fixture.driver.preview((&read, &positions)).await.unwrap();
        assert_eq!(
            (preview.changes.as_slice(), preview.warnings.as_slice()),
            (&[][..], &[][..]),
            "{text}"
        );
        let sent = write_summaries(&fixture.testbed).len();
        let applied = fixture
            .driver
            .apply(&read, &ApplyOptions::new())
            .await
            .unwrap();
        // The defaults that the first document has written leave the record of managed settings.
        let writes = write_summaries(&fixture.testbed).split_off(sent);
        assert_eq!(
            (applied.changes, writes.len()),
            (vec![], usize::from(document.name == "other")),
            "{text}"
        );
        assert!(
            writes.iter().all(|it| it.ends_with("/metadata")),
            "{writes:?}"
        );
        // The described document matches the original.
        assert_eq!(
            (
                described.domain,
                described.control_plane.size,
                described.workers.len()
            ),
            (
                document.domain,
                document.control_plane.size,
                document.workers.len()
            )
        );
    }
    let kubeconfig = fixture.driver.kubeconfig("small").await.unwrap();
    assert_eq!(
        (
            kubeconfig.to_string().as_str(),
            kubeconfig.expose().contains("clusters:")
        ),
        ("***", true)
    );
    let error = fixture.driver.describe("nothing").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
}

/// Runs an update until it reports that it waits for approval. Returns the elapsed simulated time in milliseconds.
async fn run_until_approval_is_pending<T>(operation: &mut Operation<T>) -> i64 {
    let mut began_ms = None;
    while let Some(event) = operation.next().await {
        let began_ms = *began_ms.get_or_insert(event.at_ms);
        if matches!(&event.kind, EventKind::Step { message } if message.contains("waiting for repave approval"))
        {
            return event.at_ms - began_ms;
        }
    }
    panic!("no event reported the wait for approval");
}

#[tokio::test(start_paused = true)]
async fn update_reports_promptly_that_palette_is_waiting_for_repave_approval() {
    let (mut document, _) = example_cluster();
    // The recorded region has a spare in only one zone.
    document.control_plane.machines.availability_zones.clear();
    let fixture = start_palette_with_cluster(&document).await;
    let next = with_newer_profile(&document);
    fixture.testbed.clock().set_speed(100.0).unwrap();
    let waiting = ApplyOptions::new().wait_for_approval(true);
    let mut first = fixture.driver.apply(&next, &waiting);
    assert!(run_until_approval_is_pending(&mut first).await < 10 * 60_000);
    drop(first);
    let mut apply = fixture.driver.apply(&next, &waiting);
    assert!(run_until_approval_is_pending(&mut apply).await < 10 * 60_000);
    drop(apply);
    fixture.testbed.clock().set_speed(1500.0).unwrap();

    // Palette now holds the pending change, which still replaces nodes. Applying the earlier document reverts it.
    let before = cluster_hostnames(&fixture).len();
    let waiting = fixture.driver.preview(&next).await.unwrap();
    assert!(
        waiting.changes.is_empty() && waiting.needs_approval,
        "{waiting}"
    );
    assert_eq!(waiting.replaces.len(), before, "{waiting}");
    let back = fixture.driver.preview(&document).await.unwrap();
    assert!(back.replaces.is_empty() && !back.needs_approval, "{back}");
    let applied = fixture
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(applied.changes.len(), 1, "{applied}");

    fixture
        .driver
        .apply(&next, &ApplyOptions::new())
        .await
        .unwrap_err();
    let approved = ApplyOptions::new().approve_repave(true);
    let old: BTreeSet<String> = applied
        .look
        .nodes
        .into_iter()
        .map(|node| node.uid)
        .collect();
    let applied = fixture.driver.apply(&next, &approved).await.unwrap();
    let is_new = |node: &lifecycle_driver::ObservedNode| node.ready && !old.contains(&node.uid);
    assert!(applied.look.nodes.iter().all(is_new), "{applied:?}");
}

#[tokio::test(start_paused = true)]
async fn concurrent_resize_of_the_same_pool_fails_apply() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_cluster(&document).await;
    let mut larger = document.clone();
    larger.workers[0].size = 3;
    fixture.testbed.clock().set_speed(300.0).unwrap();
    let mut apply = fixture.driver.apply(&larger, &ApplyOptions::new());
    let mut changed_ms = None;
    while let Some(event) = apply.next().await {
        let is_waiting = matches!(&event.kind, EventKind::Step { message } if message.contains("waiting for the update to finish"));
        if is_waiting && changed_ms.is_none() {
            changed_ms = Some(event.at_ms);
            resize_pool_externally(&fixture, "workers", 1).await;
        }
    }
    let error = apply.finish().await.unwrap_err();
    assert_eq!(error.code(), lifecycle_driver::PLAN_CHANGED, "{error}");
    assert!(
        error.to_string().contains("pool workers: size 1 → 3"),
        "{error}"
    );
    let passed_ms = fixture.testbed.clock().now_millis() - changed_ms.unwrap();
    assert!(passed_ms < 30 * 60_000, "{passed_ms}");
}

#[tokio::test(start_paused = true)]
async fn another_clients_change_that_replaces_nodes_is_left() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_cluster(&document).await;
    let mut larger = document.clone();
    larger.workers[0].size = 3;
    fixture.testbed.clock().set_speed(300.0).unwrap();
    let mut apply = fixture.driver.apply(&larger, &ApplyOptions::new());
    let mut sent = 0;
    while let Some(event) = apply.next().await {
        let is_waiting = matches!(&event.kind, EventKind::Step { message } if message.contains("waiting for the update to finish"));
        if is_waiting && sent == 0 {
            let palette = external_client(&fixture);
            let found = palette.clusters().find("edge-lab").await.unwrap();
            let cluster = palette.cluster(found.metadata.uid).get().await.unwrap();
            let config = palette.cloud_config(cluster.cloud_config_uid().unwrap());
            let options = config.get().await.unwrap().spec.cluster_config.to_options();
            config
                .update(&options.ntp_servers(["ntp.lab.test"]))
                .await
                .unwrap();
            sent = write_summaries(&fixture.testbed).len();
        }
    }
    assert_contains(
        apply.await.unwrap().to_string(),
        &["W_CONCURRENT_CHANGE", "ntp_servers"],
    );
    assert_eq!(
        write_summaries(&fixture.testbed).len(),
        sent,
        "nothing is sent"
    );
}

fn external_client(fixture: &PaletteFixture) -> palette_client::Client {
    palette_builder(&fixture.testbed)
        .api_key(fixture.testbed.palette_api_key())
        .project(fixture.testbed.palette().project_name())
        .build()
        .unwrap()
}

/// Resizes a pool directly in Palette, as another client would.
async fn resize_pool_externally(fixture: &PaletteFixture, pool: &str, size: u32) {
    let palette = external_client(fixture);
    let found = palette.clusters().find("edge-lab").await.unwrap();
    let cluster = palette.cluster(found.metadata.uid).get().await.unwrap();
    let pool = palette.node_pool(cluster.cloud_config_uid().unwrap(), pool);
    let options: NodePoolOptions = pool.get().await.unwrap().to_options();
    pool.update(&options.size(size)).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn apply_fails_promptly_when_its_spare_machines_are_allocated_elsewhere() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_cluster(&document).await;
    let mut larger = document.clone();
    larger.workers[0].size = 3;
    fixture.testbed.clock().set_speed(300.0).unwrap();
    let mut apply = fixture.driver.apply(&larger, &ApplyOptions::new());
    let mut began_ms = None;
    while let Some(event) = apply.next().await {
        let is_sending = matches!(&event.kind, EventKind::Step { message } if message == "workers (pool): updating");
        if is_sending {
            // Another user allocates the machines that the update needs.
            let region = fixture.testbed.region();
            let machines = region.machines().into_iter();
            for machine in machines.filter(|machine| machine.status == "Ready") {
                region.allocate(&machine.system_id, "user1", "").unwrap();
            }
            began_ms = Some(event.at_ms);
        }
    }
    let error = apply.finish().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState, "{error}");
    assert!(
        error.to_string().contains("the operation is blocked; "),
        "{error}"
    );
    let passed_ms = fixture.testbed.clock().now_millis() - began_ms.unwrap();
    assert!(passed_ms < 60 * 60_000, "{passed_ms}");
}

#[tokio::test(start_paused = true)]
async fn failed_deployment_event_includes_the_maas_reason() {
    let (document, _) = example_cluster();
    let fixture = start_palette_with_cluster(&document).await;
    let region = fixture.testbed.region();
    for machine in region
        .machines()
        .iter()
        .filter(|machine| machine.status == "Ready")
    {
        region.fail_next_deploy(&machine.hostname, "the disk is gone");
    }
    let mut larger = document.clone();
    larger.workers[0].size = 3;
    let (applied, events) =
        run_with_events(fixture.driver.apply(&larger, &ApplyOptions::new())).await;
    let failures: Vec<String> = events
        .iter()
        .filter(|event| {
            matches!(
                event,
                EventKind::Machine {
                    reason: Some(_),
                    ..
                }
            )
        })
        .map(ToString::to_string)
        .collect();
    assert!(!failures.is_empty(), "{applied:?}");
    assert!(failures[0].contains("Failed deployment: "), "{failures:?}");
    assert!(failures[0].contains("the disk is gone"), "{failures:?}");
}

#[tokio::test(start_paused = true)]
async fn errors_keep_file_line_numbers_after_the_document_is_modified_in_memory() {
    let fixture = start_palette().await;
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cluster.yaml");
    let missing = ClusterDocument::read(&path).unwrap_err();
    assert!(missing.to_string().contains("cluster.yaml"), "{missing}");
    std::fs::write(&path, EXAMPLE.replace("size: 3\n", "sise: 3\n")).unwrap();
    let mistaken = ClusterDocument::read(&path).unwrap_err().to_string();
    assert!(
        mistaken.contains("cluster.yaml:") && mistaken.contains("did you mean"),
        "{mistaken}"
    );

    std::fs::write(&path, EXAMPLE).unwrap();
    let mut cluster = ClusterDocument::read(&path).unwrap();
    cluster.workers[0].size = 500;
    let preview = fixture.driver.preview(&cluster).await.unwrap();
    let line = EXAMPLE
        .lines()
        .position(|line| line == "    size: 2")
        .unwrap()
        + 1;
    let lines = preview.blockers.iter().filter_map(|it| it.position);
    assert!(
        lines.map(|at| at.line as usize).any(|at| at == line),
        "{preview}"
    );
    cluster.workers[0].size = 1;
    let applied = fixture.driver.apply(&cluster, &ApplyOptions::new()).await;
    assert_eq!(applied.unwrap().look.pool("workers").count(), 1);
}
