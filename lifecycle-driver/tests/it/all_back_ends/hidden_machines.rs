//! MAAS hides a cluster's machines from an ordinary user's API key. A run needs evidence that none is protected.

use std::time::Duration;

use lifecycle_core::MachineSet;
use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::any::AnyDocument;
use lifecycle_driver::{
    ApplyOptions, DocumentSet, Driver, EventKind, HIDDEN_MACHINE, MAAS_UNCHECKED, Operation,
    SetOptions,
};
use maas_client::CreateDnsResource;
use sdk_transport::ErrorKind;
use serde_json::json;
use testbed::palette::Trouble;

use crate::support::event_collection::{pause_at_event, run_with_events};
use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};
use crate::support::sample_documents::edge_cluster;
use crate::support::simulated_time::{maas_client_with_key, rare_polls};
use lifecycle_driver::pools::{PoolDriver, PoolsDocument};

const OF_NODES: &str = "locks";

/// Creates the cluster `shop` as an administrator. Returns that driver, and gives the fixture an ordinary user's.
async fn start() -> (ProfilesFixture, Driver) {
    let mut lab = ProfilesFixture::start().await;
    lab.fields["workers"][0]["size"] = json!(2);
    lab.apply().await.unwrap();

    let maas = maas_client_with_key(&lab.testbed, lab.testbed.maas_user_api_key());
    let ordinary = Driver::new(maas, lab.palette.clone())
        .account_credentials(lab.testbed.maas_url(), lab.testbed.maas_api_key())
        .watch(rare_polls());
    let administrator = std::mem::replace(&mut lab.driver, ordinary);
    (lab, administrator)
}

async fn inject(lab: &ProfilesFixture, trouble: Trouble) {
    let cluster = lab.palette.clusters().find("shop").await.unwrap();
    lab.testbed
        .palette()
        .inject(&cluster.metadata.uid, trouble, 100_000);
}

fn approved() -> ApplyOptions {
    ApplyOptions::new().approve_repave(true)
}

#[track_caller]
fn assert_warns_once(text: impl std::fmt::Display, checks: &str) {
    let text = text.to_string();
    assert_eq!(text.matches(MAAS_UNCHECKED).count(), 1, "{text}");
    assert_contains(text, &[checks, "MAAS administrator"]);
}

/// Checks that the operation succeeds, and warns once.
async fn run_with_warning<T>(operation: Operation<T>, checks: &str) -> T {
    let (result, events) = run_with_events(operation).await;
    let warnings = events.iter().filter_map(|event| match event {
        EventKind::Warning { problem } if problem.code == MAAS_UNCHECKED => Some(problem),
        _ => None,
    });
    let warnings = Vec::from_iter(warnings);
    assert_eq!(warnings.len(), 1, "{events:#?}");
    let evidence = &warnings[0].evidence;
    assert!(format!("{evidence:?}").contains(checks), "{evidence:?}");
    result.unwrap()
}

#[tokio::test]
async fn every_edit_that_risks_a_machine_warns_once_in_its_check_plan_and_run() {
    let (mut lab, administrator) = start().await;
    for (pointer, value) in [
        ("/workers/0/size", json!(1)),
        ("/workers/0/name", json!("batch")),
        ("/workers/0/machines/min_cpu", json!(4)),
        ("/cluster_profile/version", json!("1.1.0")),
    ] {
        *lab.fields.pointer_mut(pointer).unwrap() = value;
        let document = lab.document();
        let expected = administrator.preview(&document).await.unwrap();
        assert!(!expected.to_string().contains(MAAS_UNCHECKED), "{expected}");

        let preview = lab.driver.preview(&document).await.unwrap();
        assert!(preview.feasible, "{preview}");
        assert_eq!(preview.replaces, expected.replaces, "{pointer}");
        assert_warns_once(preview, OF_NODES);
        assert_warns_once(lab.driver.check(&document).await, OF_NODES);
        run_with_warning(lab.driver.apply(&document, &approved()), OF_NODES).await;
    }
}

#[tokio::test]
async fn every_other_operation_that_releases_machines_warns_once() {
    let (mut lab, _) = start().await;
    let driver = lab.driver.clone();

    let preview = driver.preview_scale("shop", None, 1).await.unwrap();
    assert_warns_once(preview, OF_NODES);
    run_with_warning(driver.scale("shop", None, 1), OF_NODES).await;

    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    let options = ApplyOptions::default().approve_repave(true);
    run_with_warning(driver.apply(&lab.document(), &options), OF_NODES).await;

    let plan = driver.preview_delete("shop").await.unwrap();
    assert_warns_once(&plan, OF_NODES);
    let planned = driver.clone().plan(&plan.agreement.unwrap());
    let deleted = run_with_warning(planned.delete("shop"), OF_NODES).await;
    assert_contains(deleted, &["not verified"]);
}

#[tokio::test]
async fn gateway_operations_warn_once() {
    let (lab, _) = start().await;
    let (driver, gateway) = (&lab.driver, gateway_with(json!({})));
    let folder = tempfile::tempdir().unwrap();
    let manifest = folder.path().join("manifest.yaml");

    let installation = driver
        .clone()
        .gateway_manifest(manifest)
        .apply(&gateway, &ApplyOptions::new());
    installation.await.unwrap();
    let preview = driver.preview_delete_gateway(&gateway.name).await.unwrap();
    assert_warns_once(preview, OF_NODES);
    let deleted = run_with_warning(driver.delete_gateway(&gateway.name), OF_NODES).await;
    assert_contains(deleted, &["not verified"]);
}

#[tokio::test]
async fn allocation_is_refused_only_in_a_region_with_reservations() {
    let (mut lab, administrator) = start().await;
    lab.fields["workers"][0]["size"] = json!(3);
    let plan = lab.driver.preview(&lab.document()).await.unwrap();
    assert!(
        plan.feasible && !plan.to_string().contains(MAAS_UNCHECKED),
        "{plan}"
    );

    let pools = "{name: lab, pools: [{name: db, size: 1, image: ubuntu/jammy, same_machine: true, \
                 rolling_update: contract_first, machines: {resource_pool: pool-a}}]}";
    let pools = PoolsDocument::parse(pools, "pools.yaml").unwrap();
    let maas = maas_client_with_key(&lab.testbed, lab.testbed.maas_api_key());
    PoolDriver::new(maas)
        .watch(rare_polls())
        .apply(&pools)
        .await
        .unwrap();

    let error = lab
        .driver
        .apply(&lab.document(), &approved())
        .await
        .unwrap_err();
    assert_eq!(error.code(), HIDDEN_MACHINE, "{error}");
    assert!(
        administrator
            .preview(&lab.document())
            .await
            .unwrap()
            .feasible
    );

    lab.fields["workers"][0]["size"] = json!(2);
    lab.fields["workers"][0]["labels"] = json!({"team": "shop"});
    lab.driver
        .apply(&lab.document(), &approved())
        .await
        .unwrap();
}

#[tokio::test]
async fn hidden_machine_that_may_be_in_maintenance_is_not_taken_down() {
    let (mut lab, administrator) = start().await;
    let worker = administrator
        .nodes("shop")
        .await
        .unwrap()
        .pop()
        .unwrap()
        .name;
    administrator
        .begin_maintenance(&MachineSet::Machine(worker))
        .await
        .unwrap();

    lab.fields["cluster_profile"]["version"] = json!("1.1.0");
    lab.testbed.history().clear();
    let driver = &lab.driver;
    let forced = approved().ignore_blockers(true);
    for error in [
        driver.apply(&lab.document(), &forced).await.unwrap_err(),
        driver.scale("shop", None, 1).await.unwrap_err(),
        driver.delete("shop").await.unwrap_err(),
    ] {
        assert_eq!(error.code(), HIDDEN_MACHINE, "{error}");
        assert_contains(
            error.hint().unwrap(),
            &["MAAS administrator", "without_maas"],
        );
    }
    let requests = lab.testbed.history().requests();
    assert!(
        requests
            .iter()
            .all(|it| !["PUT", "DELETE"].contains(&&*it.method))
    );

    driver.scale("shop", None, 3).await.unwrap();
    driver
        .clone()
        .without_maas(true)
        .delete("shop")
        .await
        .unwrap();
}

#[tokio::test]
async fn status_names_the_nodes_whose_machines_are_hidden() {
    let (lab, administrator) = start().await;
    let status = lab.driver.status("shop").await.unwrap();
    assert_eq!(status.unknown_machines.len(), 3, "{status:?}");
    let status = administrator.status("shop").await.unwrap();
    assert_eq!(status.unknown_machines, [""; 0]);
}

#[tokio::test]
async fn cloud_accounts_own_key_protects_its_machines_without_an_administrators_rights() {
    let (lab, owner) = start().await;
    let worker = owner.nodes("shop").await.unwrap().pop().unwrap().name;
    let machine = MachineSet::Machine(worker);
    owner.begin_maintenance(&machine).await.unwrap();
    lab.testbed.region().set_administrator("admin", false);

    let error = owner.delete("shop").await.unwrap_err();
    assert_eq!(error.code(), lifecycle_driver::IN_MAINTENANCE, "{error}");
}

#[tokio::test]
async fn force_delete_lists_the_nodes_that_palette_still_has() {
    let (lab, administrator) = start().await;
    let status = administrator.status("shop").await.unwrap();
    inject(&lab, Trouble::StuckDeletion).await;
    pause_at_event(&mut administrator.delete("shop"), "Deleting").await;
    let wait = Duration::from_secs(16 * 60);
    lab.testbed.clock().advance(wait).await;

    let deleted = lab.driver.force_delete("shop", "stuck").await.unwrap();
    for node in status.nodes {
        let is_listed = deleted
            .leftovers
            .iter()
            .any(|it| it.resource.name == node.name);
        assert!(is_listed, "{}: {deleted}", node.name);
    }
}

#[tokio::test]
async fn fail_fast_counts_the_attempts_that_palette_shows() {
    let (mut lab, _) = start().await;
    inject(&lab, Trouble::FailedDeployments).await;

    lab.fields["workers"][0]["size"] = json!(3);
    let document = AnyDocument::parse(&lab.fields.to_string(), "shop.yaml").unwrap();
    let set = DocumentSet::new([document]).unwrap();
    let options = SetOptions::new().fail_fast(true);
    let error = lab.driver.apply_set(&set, &options).await.unwrap_err();
    assert_ne!(error.kind(), ErrorKind::Timeout, "{error}");
    assert_contains(error.report(), &["attempts"]);
}

#[tokio::test]
async fn cluster_api_operations_warn_once() {
    let document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    // The fake controllers never touch MAAS.
    let (testbed, region) = (&management.testbed, management.testbed.region());
    for node in management.driver.status("edge").await.unwrap().nodes {
        let system_id = node.system_id.unwrap();
        region.allocate(&system_id, "admin", "").unwrap();
    }
    // Only the provider's DNS record shows such a key that the cluster is in its region.
    let host = "edge-0a1b2c.lab.test";
    let records = management.maas().dns_resources();
    records
        .create(host, &CreateDnsResource::new())
        .await
        .unwrap();
    for object in management.objects.lock().unwrap().all.values_mut() {
        if object["kind"] == "Cluster" {
            object["spec"]["controlPlaneEndpoint"] = json!({"host": host, "port": 6443});
        }
    }
    let driver = management.driver_with(maas_client_with_key(testbed, testbed.maas_user_api_key()));

    let edits: [fn(&mut ClusterDocument); 2] = [
        |it| it.workers[0].size = 1,
        |it| it.workers[0].machines.min_cpu += 1,
    ];
    for edit in edits {
        let mut edited = document.clone();
        edit(&mut edited);
        assert_warns_once(driver.preview(&edited).await.unwrap(), OF_NODES);
        assert_warns_once(driver.check(&edited).await, OF_NODES);
    }
    let mut smaller = document.clone();
    smaller.workers[0].size = 1;
    run_with_warning(driver.apply(&smaller, &approved()), OF_NODES).await;

    assert_warns_once(driver.preview_delete("edge").await.unwrap(), OF_NODES);
    let deleted = run_with_warning(driver.delete("edge"), OF_NODES).await;
    assert_contains(deleted, &["not verified"]);
}
