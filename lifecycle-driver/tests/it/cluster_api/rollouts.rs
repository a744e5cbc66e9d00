//! The order of stages, autoscaled pools and the wording of plans, with controllers that take one step at a time.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::{Pct, Strategy, Version};
use lifecycle_driver::{APPROVAL_NEEDED, ApplyOptions, Change, WorkKind, WorkState};

use crate::support::event_collection::pause_at_event;
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::sample_documents::edge_cluster;

fn approved() -> ApplyOptions {
    ApplyOptions::new().approve_repave(true)
}

async fn start(document: &ClusterDocument) -> FakeManagementCluster {
    let management = FakeManagementCluster::start_in_region(document, 120).await;
    management.with_gradual_controllers()
}

fn set_replicas(management: &FakeManagementCluster, deployment: &str, replicas: u32) {
    let mut objects = management.objects.lock().unwrap();
    let key = ("MachineDeployment".to_owned(), deployment.to_owned());
    objects.all.get_mut(&key).unwrap()["spec"]["replicas"] = replicas.into();
    objects.run_controllers();
}

fn autoscaled_cluster() -> ClusterDocument {
    let mut document = edge_cluster();
    let pool = &mut document.workers[0];
    pool.size = 1;
    pool.min_size = Some(1);
    pool.max_size = Some(5);
    document
}

/// Returns a cluster with three control plane nodes, and its document two minor versions later.
async fn start_two_versions_behind() -> (FakeManagementCluster, ClusterDocument) {
    let mut document = edge_cluster();
    document.control_plane.size = 3;
    let management = start(&document).await;
    for image in ["custom/u-2204-0-k-1335-0", "custom/u-2204-0-k-1341-0"] {
        management.upload_image(image).await;
    }
    document.kubernetes_version = Some(Version::new(1, 34, 1));
    document.image = Some("custom/u-2204-0-k-1341-0".to_owned());
    (management, document)
}

#[tokio::test]
async fn interrupted_upgrade_never_runs_three_minor_versions_together() {
    let (management, document) = start_two_versions_behind().await;
    let mut change = management.to_change(document);
    let plan = change.preview().await.agreement.unwrap();
    assert_eq!(plan.machines_lost(), 3 + 3 + 2);

    change.verify_interruptions().await.unwrap();
    assert_eq!(
        management.objects.lock().unwrap().most_control_plane_minors,
        2
    );
}

#[tokio::test]
async fn interrupted_upgrade_resumes_under_its_saved_plan() {
    let (management, document) = start_two_versions_behind().await;
    management
        .to_change(document)
        .verify_resumed_plan()
        .await
        .unwrap();
}

#[tokio::test]
async fn plan_of_an_interrupted_upgrade_names_the_remaining_nodes() {
    let mut document = edge_cluster();
    let management = start(&document).await;
    let driver = &management.driver;
    let before = driver.status("edge").await.unwrap();
    assert_eq!(before.remaining, []);

    document.kubernetes_version = Some(Version::new(1, 33, 5));
    let mut upgrade = driver.apply(&document, &approved());
    pause_at_event(&mut upgrade, "updating workers").await;
    // The next event follows the request.
    upgrade.next().await;
    drop(upgrade);

    let plan = driver.preview(&document).await.unwrap();
    assert!(plan.has_changes() && !plan.needs_approval, "{plan}");
    let replaced: Vec<_> = (plan.remaining.iter())
        .filter(|item| item.kind == WorkKind::ReplaceNode)
        .map(|item| (&item.id, item.state))
        .collect();
    let workers: Vec<_> = (before.pool("workers"))
        .map(|node| (&node.uid, WorkState::Open))
        .collect();
    assert_eq!(replaced, workers, "{plan}");

    let applied = driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    assert_eq!(applied.look.remaining, []);
    assert!(!driver.preview(&document).await.unwrap().has_changes());
}

#[tokio::test]
async fn ordered_upgrade_does_not_wait_for_a_pool_that_it_holds_back() {
    let mut document = autoscaled_cluster();
    let mut canary = edge_cluster().workers.remove(0);
    canary.name = "canary".to_owned();
    document.workers.push(canary);
    document.update_order = vec!["canary".to_owned()];
    let management = start(&document).await;

    document.kubernetes_version = Some(Version::new(1, 33, 5));
    let mut upgrade = management.driver.apply(&document, &approved());
    pause_at_event(&mut upgrade, "updating workers for pool canary").await;
    set_replicas(&management, "edge-workers", 2);

    let status = upgrade.await.unwrap().look;
    assert_eq!(status.pool("workers").count(), 2);
}

#[tokio::test]
async fn autoscaled_pool_is_planned_at_its_current_size() {
    let mut document = autoscaled_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    set_replicas(&management, "edge-workers", 4);
    let driver = management.driver.clone().max_lost(Pct::Count(0));
    driver.apply(&document, &ApplyOptions::new()).await.unwrap();

    document.workers[0].min_size = Some(2);
    document.workers[0].size = 2;
    let preview = driver.preview(&document).await.unwrap();
    let [Change::Pool { fields, .. }] = &*preview.changes else {
        panic!("{preview}");
    };
    assert_eq!(fields, &["min_size 1 → 2"]);
    assert_eq!(preview.agreement.unwrap().machines_lost(), 0);
}

#[tokio::test]
async fn larger_pool_changes_only_its_size() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    document.workers[0].size = 3;

    let preview = management.driver.preview(&document).await.unwrap();
    let [Change::Pool { fields, .. }] = &*preview.changes else {
        panic!("{preview}");
    };
    assert_eq!(fields, &["size 2 → 3"]);
}

#[tokio::test]
async fn node_leaves_its_zone_only_after_its_successor_has_joined() {
    let mut document = edge_cluster();
    document.workers[0].machines.availability_zones = vec!["zone-a".to_owned()];
    let management = start(&document).await;

    document.workers[0]
        .machines
        .availability_zones
        .push("default".to_owned());
    let mut moving = management.driver.apply(&document, &approved());
    for _stage in ["add a node", "remove a node"] {
        pause_at_event(&mut moving, "applying Cluster API objects").await;
    }
    let status = management.driver.status("edge").await.unwrap();
    assert_eq!(status.pool("workers").filter(|node| node.ready).count(), 3);

    assert_eq!(moving.await.unwrap().look.pool("workers").count(), 2);
}

#[tokio::test]
async fn remove_first_protects_no_outdated_node_from_a_scale_down() {
    let mut document = edge_cluster();
    document.workers[0].size = 1;
    document.workers[0].skip_update = true;
    let management = start(&document).await;
    let outdated = management.driver.status("edge").await.unwrap();
    let outdated = outdated.pool("workers").next().unwrap();

    document.workers[0].size = 2;
    document.workers[0].machines.min_cpu += 1;
    let grown = management
        .driver
        .apply(&document, &approved())
        .await
        .unwrap()
        .look;
    let current = grown
        .pool("workers")
        .find(|node| node.uid != outdated.uid)
        .unwrap();

    document.workers[0].size = 1;
    document.workers[0].remove_first = vec![current.name.clone()];
    let mut change = management.to_change(document);
    let preview = change.preview().await.to_string();
    assert!(preview.contains("may remove another node"), "{preview}");
    change.verify_protections().await.unwrap();
}

#[tokio::test]
async fn autoscaled_pool_keeps_its_size_in_another_zone() {
    let mut document = autoscaled_cluster();
    let management = start(&document).await;
    set_replicas(&management, "edge-workers", 3);
    management
        .driver
        .apply(&document, &approved())
        .await
        .unwrap();

    document.workers[0].machines.availability_zones = vec!["zone-a".to_owned()];
    management
        .to_change(document)
        .verify_resumed_plan()
        .await
        .unwrap();
    let status = management.driver.status("edge").await.unwrap();
    assert_eq!(status.pool("workers").count(), 3);
}

#[tokio::test]
async fn plan_warns_about_a_paused_pool_and_a_size_outside_the_bounds() {
    let document = autoscaled_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    set_replicas(&management, "edge-workers", 6);
    let key = ("MachineDeployment".to_owned(), "edge-workers".to_owned());
    management
        .objects
        .lock()
        .unwrap()
        .all
        .get_mut(&key)
        .unwrap()["spec"]["paused"] = true.into();

    let preview = management
        .driver
        .preview(&document)
        .await
        .unwrap()
        .to_string();
    for warning in [
        "pool \"workers\" is stalled: it is paused",
        "stays at size 6, outside its bounds of 1 to 5",
    ] {
        assert!(preview.contains(warning), "{preview}");
    }
}

#[tokio::test]
async fn approval_of_an_interrupted_run_does_not_cover_other_labels() {
    let mut document = edge_cluster();
    let management = start(&document).await;
    let mut label = |value: &str| {
        document.workers[0]
            .labels
            .insert("lab.test/rack".to_owned(), value.to_owned());
        document.clone()
    };

    let first = label("a");
    let mut interrupted = management.driver.apply(&first, &approved());
    pause_at_event(&mut interrupted, "(workers)").await;
    drop(interrupted);

    let error = management
        .driver
        .apply(&label("b"), &ApplyOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.code(), APPROVAL_NEEDED, "{error}");
    management
        .driver
        .apply(&first, &ApplyOptions::new())
        .await
        .unwrap();
}

#[tokio::test]
async fn mark_on_another_machine_blocks_remove_first() {
    let mut document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let status = management.driver.status("edge").await.unwrap();
    let workers: Vec<_> = status.pool("workers").collect();
    for machine in management.objects.lock().unwrap().all.values_mut() {
        if machine["metadata"]["uid"] == workers[0].uid {
            machine["metadata"]["annotations"]["cluster.x-k8s.io/delete-machine"] = "yes".into();
        }
    }

    document.workers[0].size = 1;
    for (named, is_feasible) in [(workers[0], true), (workers[1], false)] {
        document.workers[0].remove_first = vec![named.name.clone()];
        let preview = management.driver.preview(&document).await.unwrap();
        assert_eq!(preview.feasible, is_feasible, "{preview}");
    }
}

#[tokio::test]
async fn plan_shows_a_pending_upgrade_of_workers_beside_their_own_edit() {
    let mut document = edge_cluster();
    let management = start(&document).await;
    document.kubernetes_version = Some(Version::new(1, 33, 5));
    let mut interrupted = management.driver.apply(&document, &approved());
    pause_at_event(&mut interrupted, "updating workers").await;
    drop(interrupted);

    document.workers[0].size = 3;
    let preview = management.driver.preview(&document).await.unwrap();
    let [Change::Pool { fields, .. }] = &*preview.changes else {
        panic!("{preview}");
    };
    assert_eq!(
        fields,
        &["kubernetes_version 1.32.8 → 1.33.5", "size 2 → 3"]
    );
}

#[tokio::test]
async fn contract_first_updates_one_zone_at_a_time() {
    let mut document = edge_cluster();
    let pool = &mut document.workers[0];
    pool.machines.availability_zones = vec!["default".to_owned(), "zone-a".to_owned()];
    pool.rolling_update = Strategy::ContractFirst;
    let management = start(&document).await;
    let workers = async || {
        let status = management.driver.status("edge").await.unwrap();
        Vec::from_iter(status.pool("workers").map(|node| node.uid.clone()))
    };
    let before = workers().await;

    document.workers[0].machines.min_cpu += 1;
    let mut update = management.driver.apply(&document, &approved());
    for _zone in 0..2 {
        pause_at_event(&mut update, "applying Cluster API objects").await;
    }
    let halfway = workers().await;
    let kept = before.iter().filter(|uid| halfway.contains(uid));
    assert_eq!((halfway.len(), kept.count()), (2, 1));

    update.await.unwrap();
    assert!(workers().await.iter().all(|uid| !before.contains(uid)));
}
