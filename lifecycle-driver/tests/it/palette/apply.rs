//! One call for a cluster: what it says before, meanwhile and when it cannot go on.

use std::collections::BTreeSet;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::document::{read_checked_gateway, read_cluster, write};
use lifecycle_driver::{
    APPROVAL_NEEDED, ApplyOptions, ClusterFile, EventKind, Operation, UpdateOptions,
};
use palette_client::NodePoolOptions;
use sdk_transport::ErrorKind;

use crate::support::documents::{EXAMPLE, document};
use crate::support::events::told;
use crate::support::palette::{Bench, bench, created};
use crate::support::requests::changes;

fn upgraded(document: &ClusterDocument) -> ClusterDocument {
    let mut next = document.clone();
    next.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    next.kubernetes_version = None;
    next
}

fn machines(bench: &Bench) -> BTreeSet<String> {
    let machines = bench.testbed.region().machines().into_iter();
    let held = machines.filter(|machine| machine.annotations.contains_key("palette-cluster"));
    held.map(|machine| machine.hostname).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_preview_says_what_apply_then_does() {
    let bench = bench().await;
    let (document, positions) = document();
    let preview = bench.driver.preview((&document, &positions)).await.unwrap();
    assert!(
        preview.is_new && preview.feasible && !preview.needs_approval,
        "{preview}"
    );
    assert_eq!((preview.replaces.len(), preview.changes.len()), (0, 0));
    assert!(preview.plan.duration_p50_s > 0);
    assert!(
        preview
            .to_string()
            .starts_with("edge-lab will be created; it takes about "),
        "{preview}"
    );
    assert_eq!(changes(&bench.testbed), Vec::<String>::new());

    let mut large = document.clone();
    large.workers[0].size = 500;
    let preview = bench.driver.preview((&large, &positions)).await.unwrap();
    assert!(!preview.feasible, "{preview}");
    assert!(
        preview.blockers.iter().any(|it| it.code == "E_CAPACITY"),
        "{preview}"
    );

    created(&bench, &document).await;
    let same = bench.driver.preview(&document).await.unwrap();
    assert!(
        same.feasible && !same.is_new && same.replaces.is_empty(),
        "{same}"
    );
    assert!(
        same.to_string().starts_with("edge-lab is as described\n"),
        "{same}"
    );

    let mut larger = document.clone();
    larger.workers[0].size += 1;
    let grown = bench.driver.preview(&larger).await.unwrap();
    assert!(
        grown.replaces.is_empty() && !grown.needs_approval,
        "{grown}"
    );
    assert_eq!(grown.changes.len(), 1);

    let mut smaller = document.clone();
    smaller.workers[0].size -= 1;
    let shrunk = bench.driver.preview(&smaller).await.unwrap();
    let text = shrunk.to_string();
    let removed = "1 of 5 nodes of edge-lab will be removed: 1 of workers; ";
    assert!(text.starts_with(removed), "{text}");

    let next = upgraded(&document);
    let before = machines(&bench);
    let preview = bench.driver.preview(&next).await.unwrap();
    let replaces: BTreeSet<String> = preview.replaces.iter().cloned().collect();
    assert_eq!(replaces, before, "the names that people see");
    assert!(preview.feasible && preview.needs_approval, "{preview}");
    let text = preview.to_string();
    assert!(
        text.starts_with("5 of 5 nodes of edge-lab will be replaced, 1 at a time in each pool; "),
        "{text}"
    );
    assert!(
        text.contains("approve_repave") && !text.contains("record_"),
        "{text}"
    );

    let mut elsewhere = document.clone();
    elsewhere.domain = "example.com".into();
    let refused = bench.driver.preview(&elsewhere).await.unwrap();
    assert!(!refused.feasible, "{refused}");
    assert_eq!(refused.blockers[0].path, "/domain", "{refused}");
}

/// Clusters of all kinds, each written down from what runs.
#[tokio::test(flavor = "multi_thread")]
async fn the_document_of_a_running_cluster_changes_nothing() {
    let bench = bench().await;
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
        created(&bench, &document).await;
        let described = bench.driver.describe(&document.name).await.unwrap();
        let text = write(&described).unwrap();
        let (read, positions) =
            read_cluster(&text).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert_eq!(read, described);
        let preview = bench.driver.preview((&read, &positions)).await.unwrap();
        assert_eq!(
            (preview.changes.as_slice(), preview.warnings.as_slice()),
            (&[][..], &[][..]),
            "{text}"
        );
        let sent = changes(&bench.testbed).len();
        let applied = bench
            .driver
            .apply(&read, &ApplyOptions::new())
            .await
            .unwrap();
        assert_eq!(
            (applied.changes, changes(&bench.testbed).len()),
            (vec![], sent),
            "{text}"
        );
        // It says what the first document said.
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
    let kubeconfig = bench.driver.kubeconfig("small").await.unwrap();
    assert_eq!(
        (
            kubeconfig.to_string().as_str(),
            kubeconfig.expose().contains("clusters:")
        ),
        ("***", true)
    );
    let error = bench.driver.describe("nothing").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
}

/// Goes through an update until it waits for somebody.
async fn until_asked<T>(operation: &mut Operation<T>) -> i64 {
    let mut began_ms = None;
    while let Some(event) = operation.next().await {
        let began_ms = *began_ms.get_or_insert(event.at_ms);
        if matches!(&event.kind, EventKind::Step { message } if message.contains("somebody approves"))
        {
            return event.at_ms - began_ms;
        }
    }
    panic!("it did not say that it waits");
}

#[tokio::test(flavor = "multi_thread")]
async fn an_update_that_waits_for_an_approval_says_so_at_once() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let next = upgraded(&document);
    bench.testbed.clock().set_speed(100.0).unwrap();
    let mut update = bench.driver.update(&next, &UpdateOptions::new());
    assert!(until_asked(&mut update).await < 10 * 60_000);
    drop(update);
    let waiting = ApplyOptions::new().wait_for_approval(true);
    let mut apply = bench.driver.apply(&next, &waiting);
    assert!(until_asked(&mut apply).await < 10 * 60_000);
    drop(apply);
    bench.testbed.clock().set_speed(1500.0).unwrap();

    // The change is with Palette by now, and still replaces nodes; the earlier document takes it back.
    let before = machines(&bench).len();
    let waiting = bench.driver.preview(&next).await.unwrap();
    assert!(
        waiting.changes.is_empty() && waiting.needs_approval,
        "{waiting}"
    );
    assert_eq!(waiting.replaces.len(), before, "{waiting}");
    let back = bench.driver.preview(&document).await.unwrap();
    assert!(back.replaces.is_empty() && !back.needs_approval, "{back}");
    let applied = bench
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    assert_eq!(applied.changes.len(), 1, "{applied}");

    bench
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
    let applied = bench.driver.apply(&next, &approved).await.unwrap();
    let is_new = |node: &lifecycle_driver::NodeSeen| node.ready && !old.contains(&node.uid);
    assert!(applied.look.nodes.iter().all(is_new), "{applied:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn what_somebody_else_changes_meanwhile_ends_the_operation_and_is_named() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let mut larger = document.clone();
    larger.workers[0].size = 3;
    bench.testbed.clock().set_speed(300.0).unwrap();
    let mut apply = bench.driver.apply(&larger, &ApplyOptions::new());
    let mut changed_ms = None;
    while let Some(event) = apply.next().await {
        let is_waiting = matches!(&event.kind, EventKind::Step { message } if message.starts_with("waiting until"));
        if is_waiting && changed_ms.is_none() {
            changed_ms = Some(event.at_ms);
            resize(&bench, "workers", 1).await;
        }
    }
    let error = apply.finish().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::StateConflict, "{error}");
    assert!(
        error.to_string().contains("pool workers: size 1 → 3"),
        "{error}"
    );
    let passed_ms = bench.testbed.clock().now_millis() - changed_ms.unwrap();
    assert!(passed_ms < 30 * 60_000, "{passed_ms}");
}

#[tokio::test(flavor = "multi_thread")]
async fn what_somebody_else_changes_meanwhile_replaces_no_node_without_an_approval() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let mut larger = document.clone();
    larger.workers[0].size = 3;
    bench.testbed.clock().set_speed(300.0).unwrap();
    let mut apply = bench.driver.apply(&larger, &ApplyOptions::new());
    let mut sent = 0;
    while let Some(event) = apply.next().await {
        let is_waiting = matches!(&event.kind, EventKind::Step { message } if message.starts_with("waiting until"));
        if is_waiting && sent == 0 {
            let palette = another_client(&bench);
            let found = palette.clusters().find("edge-lab").await.unwrap();
            let cluster = palette.cluster(found.metadata.uid).get().await.unwrap();
            let config = palette.cloud_config(cluster.cloud_config_uid().unwrap());
            let options = config.get().await.unwrap().spec.cluster_config.to_options();
            config
                .update(&options.ntp_servers(["ntp.lab.test"]))
                .await
                .unwrap();
            sent = changes(&bench.testbed).len();
        }
    }
    let error = apply.finish().await.unwrap_err();
    assert_eq!(error.code(), APPROVAL_NEEDED, "{error}");
    assert_eq!(changes(&bench.testbed).len(), sent, "nothing is sent");
}

fn another_client(bench: &Bench) -> palette_client::Client {
    palette_client::Client::builder(bench.testbed.palette_url())
        .api_key(bench.testbed.palette_api_key())
        .project(bench.testbed.palette().project_name())
        .build()
        .unwrap()
}

/// As another program does it.
async fn resize(bench: &Bench, pool: &str, size: u32) {
    let palette = another_client(bench);
    let found = palette.clusters().find("edge-lab").await.unwrap();
    let cluster = palette.cluster(found.metadata.uid).get().await.unwrap();
    let pool = palette.node_pool(cluster.cloud_config_uid().unwrap(), pool);
    let options: NodePoolOptions = pool.get().await.unwrap().to_options();
    pool.update(&options.size(size)).await.unwrap();
}

#[tokio::test(flavor = "multi_thread")]
async fn a_change_that_cannot_finish_ends_within_minutes() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let mut larger = document.clone();
    larger.workers[0].size = 3;
    bench.testbed.clock().set_speed(300.0).unwrap();
    let mut apply = bench.driver.apply(&larger, &ApplyOptions::new());
    let mut began_ms = None;
    while let Some(event) = apply.next().await {
        let is_sending = matches!(&event.kind, EventKind::Step { message } if message.starts_with("changing the pool"));
        if is_sending {
            // Somebody takes the machines that it counts on.
            let region = bench.testbed.region();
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
        error.to_string().contains("it cannot be finished: "),
        "{error}"
    );
    let passed_ms = bench.testbed.clock().now_millis() - began_ms.unwrap();
    assert!(passed_ms < 60 * 60_000, "{passed_ms}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_machine_that_fails_is_told_with_the_reason_of_maas() {
    let bench = bench().await;
    let (document, _) = document();
    created(&bench, &document).await;
    let region = bench.testbed.region();
    for machine in region
        .machines()
        .iter()
        .filter(|machine| machine.status == "Ready")
    {
        region.fail_next_deploy(&machine.hostname, "the disk is gone");
    }
    let mut larger = document.clone();
    larger.workers[0].size = 3;
    let (applied, events) = told(bench.driver.apply(&larger, &ApplyOptions::new())).await;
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

#[tokio::test(flavor = "multi_thread")]
async fn a_deleted_gateway_gives_its_machines_back() {
    let bench = bench().await;
    let text = "\
schema_version: 1
name: edge-gateway
domain: lab.test
size: 1
machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192, min_disk_gb: 60}
network: {pod_cidr: 10.245.0.0/16}
";
    let (gateway, positions, _) = read_checked_gateway(text).unwrap();
    let free = || {
        let machines = bench.testbed.region().machines().into_iter();
        machines.filter(|machine| machine.status == "Ready").count()
    };
    let before = free();
    let folder = tempfile::tempdir().unwrap();
    let manifest = folder.path().join("gateway.yaml");
    let install = bench.driver.install_gateway(&gateway, &positions, manifest);
    install.await.unwrap();
    assert_eq!(free(), before - 1);
    let gone = bench.driver.delete_gateway("edge-gateway").await.unwrap();
    assert_eq!(
        (gone.machines.len(), gone.leftovers.len(), free()),
        (1, 0, before)
    );
    let error = bench
        .driver
        .delete_gateway("edge-gateway")
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);

    created(&bench, &document().0).await;
    let needed = bench
        .driver
        .delete_gateway("maas-gateway")
        .await
        .unwrap_err();
    assert_eq!(needed.kind(), ErrorKind::StateConflict);
    assert!(needed.to_string().contains("edge-lab"), "{needed}");
}

#[tokio::test(flavor = "multi_thread")]
async fn a_file_knows_its_lines_after_a_change() {
    let bench = bench().await;
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("cluster.yaml");
    let missing = ClusterFile::read(&path).unwrap_err();
    assert!(missing.to_string().contains("cluster.yaml"), "{missing}");
    std::fs::write(&path, EXAMPLE.replace("size: 3\n", "sise: 3\n")).unwrap();
    let mistaken = ClusterFile::read(&path).unwrap_err().to_string();
    assert!(
        mistaken.contains("cluster.yaml:") && mistaken.contains("did you mean"),
        "{mistaken}"
    );

    std::fs::write(&path, EXAMPLE).unwrap();
    let mut cluster = ClusterFile::read(&path).unwrap();
    cluster.workers[0].size = 500;
    let preview = bench.driver.preview(&cluster).await.unwrap();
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
    let applied = bench.driver.apply(&cluster, &ApplyOptions::new()).await;
    assert_eq!(applied.unwrap().look.pool("workers").count(), 1);
}
