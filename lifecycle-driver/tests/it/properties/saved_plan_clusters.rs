//! Whoever has agreed to a plan for a cluster gets that, or nothing.

use std::collections::BTreeSet;

use lifecycle_core::Pct;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{Agreement, ApplyOptions, Look, NodeSeen, PLAN_CHANGED, TOO_MANY_LOST};
use proptest::prelude::*;
use sdk_transport::Error;

use crate::support::cases::try_each;
use crate::support::documents::{document, edge};
use crate::support::events::pause_at;
use crate::support::fake_management_cluster::Management;
use crate::support::palette::{Bench, bench, created};
use crate::support::requests::changes;

const KEY: &str =
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA new@colleague";

/// One node in each pool, in a resource pool with machines to spare.
fn small() -> ClusterDocument {
    let (mut small, _) = document();
    small.control_plane.size = 1;
    small.workers[0].size = 1;
    small.workers[0].machines = small.control_plane.machines.clone();
    small
}

async fn nodes(bench: &Bench) -> BTreeSet<String> {
    let look = bench.driver.status("edge-lab").await.unwrap();
    look.nodes.into_iter().map(|node| node.uid).collect()
}

async fn agreement(bench: &Bench, wanted: &ClusterDocument) -> Agreement {
    let preview = bench.driver.preview(wanted).await.unwrap();
    assert!(preview.feasible, "{preview}");
    preview.agreement.unwrap()
}

#[tokio::test(flavor = "multi_thread")]
async fn a_cluster_keeps_what_came_meanwhile() {
    let bench = bench().await;
    let options = ApplyOptions::new();
    let new = agreement(&bench, &small()).await;
    assert_eq!((new.lost.len(), new.taken["workers"]), (0, 1));
    let created = bench.driver.clone().agreed(&new).apply(&small(), &options);
    created.await.unwrap();

    let mut with_key = small();
    with_key.ssh_keys.push(KEY.to_owned());
    let plan = agreement(&bench, &with_key).await;
    assert_eq!((plan.lost.len(), plan.machines_lost()), (2, 2));
    let deletion = bench.driver.preview_delete("edge-lab").await.unwrap();

    // A colleague needs another node.
    let mut larger = small();
    larger.workers[0].size = 2;
    bench.driver.apply(&larger, &options).await.unwrap();
    let (before, sent) = (nodes(&bench).await, changes(&bench.testbed));
    let error = bench
        .driver
        .clone()
        .agreed(&plan)
        .apply(&with_key, &options);
    let error = error.await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    let deleting = bench.driver.clone().agreed(&deletion.agreement.unwrap());
    let error = deleting.delete("edge-lab").await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(changes(&bench.testbed), sent);
    assert_eq!(nodes(&bench).await, before);

    // A node that Palette chooses is counted; and whoever agrees to that needs no other approval.
    let smaller = agreement(&bench, &with_key).await;
    assert_eq!(smaller.machines_lost(), 3);
    let shrinks = agreement(&bench, &small()).await;
    assert_eq!((shrinks.lost.len(), shrinks.chosen["workers"]), (0, 1));
    let limited = bench.driver.clone().max_lost(Pct::Count(0));
    let error = limited.apply(&small(), &options).await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    let agreed = bench.driver.clone().agreed(&smaller);
    agreed.apply(&with_key, &options).await.unwrap();
    assert!(nodes(&bench).await.is_disjoint(&before));

    // The same name is another cluster.
    let plan = agreement(&bench, &small()).await;
    bench.driver.delete("edge-lab").await.unwrap();
    let error = bench.driver.clone().agreed(&plan).apply(&small(), &options);
    let error = error.await.unwrap_err();
    assert!(error.message().contains("edge-lab is gone"), "{error}");
    bench.driver.apply(&with_key, &options).await.unwrap();
    let error = bench.driver.clone().agreed(&plan).apply(&small(), &options);
    let error = error.await.unwrap_err();
    assert!(error.message().contains("another one by now"), "{error}");
}

/// Stopped after each of its events in turn, with the same agreement each time.
#[tokio::test(flavor = "multi_thread")]
async fn a_change_that_was_stopped_goes_on_with_its_agreement() {
    let bench = bench().await;
    let options = ApplyOptions::new();
    created(&bench, &small()).await;
    let before = nodes(&bench).await;
    let mut wanted = small();
    wanted.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    wanted.kubernetes_version = None;
    wanted.ssh_keys.push(KEY.to_owned());
    wanted.workers[0].machines.min_cpu = 2;
    let plan = agreement(&bench, &wanted).await;
    let driver = bench.driver.clone().agreed(&plan);
    for events in (1..).step_by(3) {
        let mut apply = driver.apply(&wanted, &options);
        let mut seen = 0;
        while seen < events && apply.next().await.is_some() {
            seen += 1;
        }
        if seen < events {
            apply.finish().await.unwrap();
            break;
        }
    }
    assert!(nodes(&bench).await.is_disjoint(&before));
}

/// A colleague needs another node while the keys are being changed.
#[tokio::test(flavor = "multi_thread")]
async fn a_node_that_comes_during_a_change_stays() {
    let bench = bench().await;
    let options = ApplyOptions::new();
    created(&bench, &small()).await;
    let mut wanted = small();
    wanted.ssh_keys.push(KEY.to_owned());
    let plan = agreement(&bench, &wanted).await;
    let mut apply = bench.driver.clone().agreed(&plan).apply(&wanted, &options);
    while let Some(event) = apply.next().await {
        if event.to_string().contains("changing SSH keys") {
            break;
        }
    }
    let palette = bench.testbed.palette_url();
    let palette = palette_client::Client::builder(palette)
        .api_key(bench.testbed.palette_api_key())
        .project("Default")
        .build()
        .unwrap();
    let uid = palette
        .clusters()
        .find("edge-lab")
        .await
        .unwrap()
        .metadata
        .uid;
    let cluster = palette.cluster(uid).get().await.unwrap();
    let config = cluster.cloud_config_uid().unwrap();
    palette
        .node_pool(config, "workers")
        .resize(2)
        .await
        .unwrap();
    let error = apply.finish().await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert!(error.message().contains("goes on by itself"), "{error}");
    let pool = palette.node_pool(config, "workers").get().await.unwrap();
    assert_eq!(pool.size, 2);
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_api_is_held_to_the_plan_as_well() {
    let management = Management::running(&edge()).await;
    let (driver, objects) = (&management.driver, &management.objects);
    let options = ApplyOptions::new();
    let mut wanted = edge();
    wanted.workers[0].machines.min_cpu += 1;
    let preview = driver.preview(&wanted).await.unwrap();
    let plan = preview.agreement.unwrap();
    assert_eq!((plan.lost.len(), plan.taken["workers"]), (2, 2));
    let deletion = driver.preview_delete("edge").await.unwrap();
    assert_eq!(deletion.machines.len(), 3, "{deletion}");

    let mut larger = edge();
    larger.workers[0].size += 1;
    driver.apply(&larger, &options).await.unwrap();
    let (before, written) = {
        let objects = objects.lock().unwrap();
        (objects.machines(), objects.written.len())
    };
    let error = driver.clone().agreed(&plan).apply(&wanted, &options).await;
    assert_eq!(error.unwrap_err().code(), PLAN_CHANGED);
    let deleting = driver.clone().agreed(&deletion.agreement.unwrap());
    let error = deleting.delete("edge").await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(objects.lock().unwrap().written.len(), written);
    assert_eq!(objects.lock().unwrap().machines(), before);

    // Stopped after each of its events in turn.
    let plan = driver.preview(&wanted).await.unwrap().agreement.unwrap();
    let driver = driver.clone().agreed(&plan);
    for events in 1.. {
        let mut apply = driver.apply(&wanted, &options);
        let mut seen = 0;
        while seen < events && apply.next().await.is_some() {
            seen += 1;
        }
        if seen < events {
            apply.finish().await.unwrap();
            break;
        }
    }
    let left = objects.lock().unwrap().machines();
    assert_eq!(left.intersection(&before).count(), 1, "the control plane");
}

/// What a cluster is to be like.
#[derive(Clone, Copy, Debug)]
struct Wanted {
    workers: u32,
    has_key: bool,
    min_cpu: u32,
}

fn wanted() -> impl Strategy<Value = Wanted> {
    // The region has two machines to spare.
    (1..3_u32, any::<bool>(), 1..3_u32).prop_map(|(workers, has_key, min_cpu)| Wanted {
        workers,
        has_key,
        min_cpu,
    })
}

impl Wanted {
    fn of(self, mut document: ClusterDocument) -> ClusterDocument {
        document.workers[0].size = self.workers;
        document.workers[0].machines.min_cpu = self.min_cpu;
        if self.has_key {
            document.ssh_keys.push(KEY.to_owned());
        }
        document
    }
}

/// What is agreed to, what somebody else makes of the cluster in between, and whether they delete it first.
fn cases() -> impl Strategy<Value = (Wanted, Wanted, bool)> {
    (wanted(), wanted(), prop::bool::weighted(0.2))
}

/// Compares the nodes before and after a call with what was agreed to.
fn check(plan: &Agreement, before: &Look, after: &Look, outcome: &Result<(), Error>) {
    let is_in = |node: &NodeSeen, look: &Look| look.nodes.iter().any(|it| it.uid == node.uid);
    let gone = before.nodes.iter().filter(|node| !is_in(node, after));
    let named = |node: &&NodeSeen| plan.lost.iter().any(|it| it.uid == node.uid);
    let chosen = gone.filter(|node| !named(node)).count();
    let may_go: u32 = plan.chosen.values().sum();
    assert!(
        chosen <= may_go as usize,
        "{chosen} more are gone: {outcome:?}"
    );
    let came = after
        .nodes
        .iter()
        .filter(|node| !is_in(node, before))
        .count();
    let may_come: u32 = plan.taken.values().sum();
    assert!(
        came <= may_come as usize,
        "{came} instead of {may_come} came: {outcome:?}"
    );
    if let Err(error) = outcome {
        assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    }
}

#[test]
fn palette_is_asked_for_nothing_else() {
    try_each(4, cases(), async |(mine, theirs, is_anew)| {
        let (bench, approved) = (bench().await, ApplyOptions::new().approve_repave(true));
        created(&bench, &small()).await;
        let wanted = mine.of(small());
        let plan = agreement(&bench, &wanted).await;
        if is_anew {
            bench.driver.delete("edge-lab").await.unwrap();
        }
        let theirs = theirs.of(small());
        bench.driver.apply(&theirs, &approved).await.unwrap();
        let before = bench.driver.status("edge-lab").await.unwrap();
        let applying = bench.driver.clone().agreed(&plan);
        let outcome = applying
            .apply(&wanted, &ApplyOptions::new())
            .await
            .map(drop);
        let after = bench.driver.status("edge-lab").await.unwrap();
        check(&plan, &before, &after, &outcome);
    });
}

#[test]
fn cluster_api_is_asked_for_nothing_else() {
    try_each(6, cases(), async |(mine, theirs, is_anew)| {
        let approved = ApplyOptions::new().approve_repave(true);
        let management = Management::running(&edge()).await;
        let driver = &management.driver;
        let wanted = mine.of(edge());
        let plan = driver.preview(&wanted).await.unwrap().agreement.unwrap();
        if is_anew {
            driver.delete("edge").await.unwrap();
        }
        driver.apply(&theirs.of(edge()), &approved).await.unwrap();
        let before = driver.status("edge").await.unwrap();
        let applying = driver.clone().agreed(&plan);
        let outcome = applying
            .apply(&wanted, &ApplyOptions::new())
            .await
            .map(drop);
        let after = driver.status("edge").await.unwrap();
        check(&plan, &before, &after, &outcome);
    });
}

/// Each update replaces the control plane and the workers, and starts within its limit.
#[tokio::test(flavor = "multi_thread")]
async fn max_lost_counts_nodes_that_are_added_during_an_update() {
    let approved = ApplyOptions::new().approve_repave(true);

    let bench = bench().await;
    created(&bench, &small()).await;
    let mut with_key = small();
    with_key.ssh_keys.push(KEY.to_owned());
    let limited = bench.driver.clone().max_lost(Pct::Count(2));
    let mut update = limited.apply(&with_key, &approved);
    pause_at(&mut update, "are replaced").await;
    let mut larger = small();
    larger.workers[0].size = 2;
    bench.driver.apply(&larger, &approved).await.unwrap();
    let before = nodes(&bench).await;
    let error = update.finish().await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    assert_eq!(nodes(&bench).await, before);

    let management = Management::running(&edge()).await;
    let mut wanted = edge();
    wanted.control_plane.machines.min_cpu += 1;
    wanted.workers[0].machines.min_cpu += 1;
    let limited = management.driver.clone().max_lost(Pct::Count(3));
    let mut update = limited.apply(&wanted, &approved);
    pause_at(&mut update, "are replaced").await;
    let mut larger = edge();
    larger.workers[0].size += 1;
    management.driver.apply(&larger, &approved).await.unwrap();
    let error = update.finish().await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    let status = management.driver.status("edge").await.unwrap();
    assert_eq!(status.pool("workers").count(), 3);
}
