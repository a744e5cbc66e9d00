//! Saved plans for clusters: a run makes only the planned changes, or fails.

use std::collections::BTreeSet;

use lifecycle_core::Pct;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{
    ApplyOptions, ObservedNode, PLAN_CHANGED, SavedPlan, Status, TOO_MANY_LOST,
};
use proptest::prelude::*;
use sdk_transport::Error;

use crate::support::case_runners::check_async_property;
use crate::support::event_collection::pause_at_event;
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::palette_fixture::{
    PaletteFixture, create_cluster, start_palette, start_palette_with_cluster,
};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::{edge_cluster, example_cluster};
use crate::support::virtual_network::palette_builder;

const KEY: &str =
    "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA new@colleague";

/// One node in each pool, in a resource pool with machines to spare.
fn small_cluster() -> ClusterDocument {
    let (mut small, _) = example_cluster();
    small.control_plane.size = 1;
    small.workers[0].size = 1;
    small.workers[0].machines = small.control_plane.machines.clone();
    small
}

async fn node_uids(fixture: &PaletteFixture) -> BTreeSet<String> {
    let look = fixture.driver.status("edge-lab").await.unwrap();
    look.nodes.into_iter().map(|node| node.uid).collect()
}

async fn saved_plan_for(fixture: &PaletteFixture, wanted: &ClusterDocument) -> SavedPlan {
    let preview = fixture.driver.preview(wanted).await.unwrap();
    assert!(preview.feasible, "{preview}");
    preview.agreement.unwrap()
}

#[tokio::test(start_paused = true)]
async fn saved_plan_is_rejected_after_the_palette_cluster_changes() {
    let fixture = start_palette().await;
    let options = ApplyOptions::new();
    let new = saved_plan_for(&fixture, &small_cluster()).await;
    assert_eq!((new.lost.len(), new.taken["workers"]), (0, 1));
    let created = fixture
        .driver
        .clone()
        .plan(&new)
        .apply(&small_cluster(), &options);
    created.await.unwrap();

    let mut with_key = small_cluster();
    with_key.ssh_keys.push(KEY.to_owned());
    let plan = saved_plan_for(&fixture, &with_key).await;
    assert_eq!((plan.lost.len(), plan.machines_lost()), (2, 2));
    let deletion = fixture.driver.preview_delete("edge-lab").await.unwrap();

    // Another user adds a node.
    let mut larger = small_cluster();
    larger.workers[0].size = 2;
    fixture.driver.apply(&larger, &options).await.unwrap();
    let (before, sent) = (node_uids(&fixture).await, write_summaries(&fixture.testbed));
    let error = fixture
        .driver
        .clone()
        .plan(&plan)
        .apply(&with_key, &options);
    let error = error.await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    let deleting = fixture.driver.clone().plan(&deletion.agreement.unwrap());
    let error = deleting.delete("edge-lab").await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(write_summaries(&fixture.testbed), sent);
    assert_eq!(node_uids(&fixture).await, before);

    // A node that Palette selects for removal counts too. A saved plan needs no separate repave approval.
    let smaller = saved_plan_for(&fixture, &with_key).await;
    assert_eq!(smaller.machines_lost(), 3);
    let shrinks = saved_plan_for(&fixture, &small_cluster()).await;
    assert_eq!((shrinks.lost.len(), shrinks.chosen["workers"]), (0, 1));
    let limited = fixture.driver.clone().max_lost(Pct::Count(0));
    let error = limited.apply(&small_cluster(), &options).await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    let agreed = fixture.driver.clone().plan(&smaller);
    agreed.apply(&with_key, &options).await.unwrap();
    assert!(node_uids(&fixture).await.is_disjoint(&before));

    // A recreated cluster with the same name is a different cluster.
    let plan = saved_plan_for(&fixture, &small_cluster()).await;
    fixture.driver.delete("edge-lab").await.unwrap();
    let error = fixture
        .driver
        .clone()
        .plan(&plan)
        .apply(&small_cluster(), &options);
    let error = error.await.unwrap_err();
    assert!(
        error
            .to_string()
            .contains(r#""edge-lab", which was deleted after planning"#),
        "{error}"
    );
    fixture.driver.apply(&with_key, &options).await.unwrap();
    let error = fixture
        .driver
        .clone()
        .plan(&plan)
        .apply(&small_cluster(), &options);
    let error = error.await.unwrap_err();
    assert!(
        error.to_string().contains("was recreated after planning"),
        "{error}"
    );
}

/// The update is interrupted repeatedly, each time at a later event.
#[tokio::test(start_paused = true)]
async fn interrupted_update_resumes_with_the_same_saved_plan() {
    let options = ApplyOptions::new();
    let fixture = start_palette_with_cluster(&small_cluster()).await;
    let before = node_uids(&fixture).await;
    let mut wanted = small_cluster();
    wanted.cluster_profile.as_mut().unwrap().version = Some("1.1.0".into());
    wanted.kubernetes_version = None;
    wanted.ssh_keys.push(KEY.to_owned());
    wanted.workers[0].machines.min_cpu = 2;
    let plan = saved_plan_for(&fixture, &wanted).await;
    let driver = fixture.driver.clone().plan(&plan);
    for events in (1..).step_by(3) {
        let mut apply = driver.apply(&wanted, &options);
        let mut count = 0;
        while count < events && apply.next().await.is_some() {
            count += 1;
        }
        if count < events {
            apply.finish().await.unwrap();
            break;
        }
    }
    assert!(node_uids(&fixture).await.is_disjoint(&before));
}

/// Another user adds a node while the SSH keys are being changed.
#[tokio::test(start_paused = true)]
async fn saved_plan_does_not_remove_a_node_that_another_client_adds_during_the_update() {
    let options = ApplyOptions::new();
    let fixture = start_palette_with_cluster(&small_cluster()).await;
    let mut wanted = small_cluster();
    wanted.ssh_keys.push(KEY.to_owned());
    let plan = saved_plan_for(&fixture, &wanted).await;
    let mut apply = fixture.driver.clone().plan(&plan).apply(&wanted, &options);
    while let Some(event) = apply.next().await {
        if event.to_string().contains("updating SSH keys") {
            break;
        }
    }
    let palette = palette_builder(&fixture.testbed)
        .api_key(fixture.testbed.palette_api_key())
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
    assert!(
        error
            .to_string()
            .contains("changes that were already requested continue"),
        "{error}"
    );
    let pool = palette.node_pool(config, "workers").get().await.unwrap();
    assert_eq!(pool.size, 2);
}

#[tokio::test(start_paused = true)]
async fn cluster_api_driver_enforces_the_saved_plan() {
    let management = FakeManagementCluster::start_with_cluster(&edge_cluster()).await;
    let (driver, objects) = (&management.driver, &management.objects);
    let options = ApplyOptions::new();
    let mut wanted = edge_cluster();
    wanted.workers[0].machines.min_cpu += 1;
    let preview = driver.preview(&wanted).await.unwrap();
    let plan = preview.agreement.unwrap();
    assert_eq!((plan.lost.len(), plan.taken["workers"]), (2, 2));
    let deletion = driver.preview_delete("edge").await.unwrap();
    assert_eq!(deletion.machines.len(), 3, "{deletion}");

    let mut larger = edge_cluster();
    larger.workers[0].size += 1;
    driver.apply(&larger, &options).await.unwrap();
    let (before, written) = {
        let objects = objects.lock().unwrap();
        (objects.machines(), objects.written.len())
    };
    let error = driver.clone().plan(&plan).apply(&wanted, &options).await;
    assert_eq!(error.unwrap_err().code(), PLAN_CHANGED);
    let deleting = driver.clone().plan(&deletion.agreement.unwrap());
    let error = deleting.delete("edge").await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(objects.lock().unwrap().written.len(), written);
    assert_eq!(objects.lock().unwrap().machines(), before);

    // Interrupt the update after each of its events in turn.
    let plan = driver.preview(&wanted).await.unwrap().agreement.unwrap();
    let driver = driver.clone().plan(&plan);
    for events in 1.. {
        let mut apply = driver.apply(&wanted, &options);
        let mut count = 0;
        while count < events && apply.next().await.is_some() {
            count += 1;
        }
        if count < events {
            apply.finish().await.unwrap();
            break;
        }
    }
    let remaining = objects.lock().unwrap().machines();
    assert_eq!(
        remaining.intersection(&before).count(),
        1,
        "the control plane"
    );
}

#[tokio::test(start_paused = true)]
async fn resumed_cluster_api_plan_keeps_a_worker_that_it_does_not_list() {
    let management = FakeManagementCluster::start_with_cluster(&edge_cluster()).await;
    let objects = || management.objects.lock().unwrap();
    let options = ApplyOptions::new();
    let mut wanted = edge_cluster();
    wanted.control_plane.machines.min_cpu += 1;
    wanted.workers[0].machines.min_cpu += 1;
    let plan = management
        .driver
        .preview(&wanted)
        .await
        .unwrap()
        .agreement
        .unwrap();
    let driver = management.driver.clone().plan(&plan);
    pause_at_event(&mut driver.apply(&wanted, &options), ": replacing").await;

    // Cluster API replaces a deleted worker, so the pool has its size again.
    let status = driver.status("edge").await.unwrap();
    let worker = &status.pool("workers").next().unwrap().uid;
    objects()
        .all
        .retain(|_, it| it["metadata"]["uid"] != **worker);
    objects().run_controllers();
    let before = objects().machines();
    assert_eq!(before.len(), 3);

    let error = driver.apply(&wanted, &options).await.unwrap_err();
    assert_eq!(error.code(), PLAN_CHANGED, "{error}");
    assert_eq!(objects().machines(), before);
}

/// The parameters of a generated cluster document.
#[derive(Clone, Copy, Debug)]
struct DesiredState {
    workers: u32,
    has_key: bool,
    min_cpu: u32,
}

fn desired_states() -> impl Strategy<Value = DesiredState> {
    // The region has two machines to spare.
    (1..3_u32, any::<bool>(), 1..3_u32).prop_map(|(workers, has_key, min_cpu)| DesiredState {
        workers,
        has_key,
        min_cpu,
    })
}

impl DesiredState {
    fn apply_to(self, mut document: ClusterDocument) -> ClusterDocument {
        document.workers[0].size = self.workers;
        document.workers[0].machines.min_cpu = self.min_cpu;
        if self.has_key {
            document.ssh_keys.push(KEY.to_owned());
        }
        document
    }
}

/// The planned state, the state that another user applies in between, and whether that user deletes the cluster first.
fn race_scenarios() -> impl Strategy<Value = (DesiredState, DesiredState, bool)> {
    (
        desired_states(),
        desired_states(),
        prop::bool::weighted(0.2),
    )
}

/// Asserts that the nodes that were added and removed stay within the saved plan.
fn assert_within_plan(
    plan: &SavedPlan,
    before: &Status,
    after: &Status,
    outcome: &Result<(), Error>,
) {
    let is_in = |node: &ObservedNode, look: &Status| look.nodes.iter().any(|it| it.uid == node.uid);
    let gone = before.nodes.iter().filter(|node| !is_in(node, after));
    let named = |node: &&ObservedNode| plan.lost.iter().any(|it| it.uid == node.uid);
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
fn palette_changes_never_exceed_the_saved_plan() {
    check_async_property(4, race_scenarios(), async |(mine, theirs, is_anew)| {
        let (fixture, approved) = (
            start_palette().await,
            ApplyOptions::new().approve_repave(true),
        );
        create_cluster(&fixture, &small_cluster()).await;
        let wanted = mine.apply_to(small_cluster());
        let plan = saved_plan_for(&fixture, &wanted).await;
        if is_anew {
            fixture.driver.delete("edge-lab").await.unwrap();
        }
        let theirs = theirs.apply_to(small_cluster());
        fixture.driver.apply(&theirs, &approved).await.unwrap();
        let before = fixture.driver.status("edge-lab").await.unwrap();
        let applying = fixture.driver.clone().plan(&plan);
        let outcome = applying
            .apply(&wanted, &ApplyOptions::new())
            .await
            .map(drop);
        let after = fixture.driver.status("edge-lab").await.unwrap();
        assert_within_plan(&plan, &before, &after, &outcome);
    });
}

#[test]
fn cluster_api_changes_never_exceed_the_saved_plan() {
    check_async_property(6, race_scenarios(), async |(mine, theirs, is_anew)| {
        let approved = ApplyOptions::new().approve_repave(true);
        let management = FakeManagementCluster::start_with_cluster(&edge_cluster()).await;
        let driver = &management.driver;
        let wanted = mine.apply_to(edge_cluster());
        let plan = driver.preview(&wanted).await.unwrap().agreement.unwrap();
        if is_anew {
            driver.delete("edge").await.unwrap();
        }
        driver
            .apply(&theirs.apply_to(edge_cluster()), &approved)
            .await
            .unwrap();
        let before = driver.status("edge").await.unwrap();
        let applying = driver.clone().plan(&plan);
        let outcome = applying
            .apply(&wanted, &ApplyOptions::new())
            .await
            .map(drop);
        let after = driver.status("edge").await.unwrap();
        assert_within_plan(&plan, &before, &after, &outcome);
    });
}

/// Each update replaces the control plane and the workers, and starts within its limit.
#[tokio::test(start_paused = true)]
async fn update_fails_if_a_concurrent_scale_up_exceeds_the_node_replacement_limit() {
    let approved = ApplyOptions::new().approve_repave(true);

    let fixture = start_palette_with_cluster(&small_cluster()).await;
    let mut with_key = small_cluster();
    with_key.ssh_keys.push(KEY.to_owned());
    let limited = fixture.driver.clone().max_lost(Pct::Count(2));
    let mut update = limited.apply(&with_key, &approved);
    pause_at_event(&mut update, ": replacing").await;
    let mut larger = small_cluster();
    larger.workers[0].size = 2;
    fixture.driver.apply(&larger, &approved).await.unwrap();
    let before = node_uids(&fixture).await;
    let error = update.finish().await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    assert_eq!(node_uids(&fixture).await, before);

    let management = FakeManagementCluster::start_with_cluster(&edge_cluster()).await;
    let mut wanted = edge_cluster();
    wanted.control_plane.machines.min_cpu += 1;
    wanted.workers[0].machines.min_cpu += 1;
    let limited = management.driver.clone().max_lost(Pct::Count(3));
    let mut update = limited.apply(&wanted, &approved);
    pause_at_event(&mut update, ": replacing").await;
    let mut larger = edge_cluster();
    larger.workers[0].size += 1;
    management.driver.apply(&larger, &approved).await.unwrap();
    let error = update.finish().await.unwrap_err();
    assert_eq!(error.code(), TOO_MANY_LOST, "{error}");
    let status = management.driver.status("edge").await.unwrap();
    assert_eq!(status.pool("workers").count(), 3);
}
