//! A repeated deletion, or a repeated removal of a pool, still knows the machines of the first run.

use std::time::Duration;

use lifecycle_driver::{ApplyOptions, DeletedCluster, Driver};
use sdk_transport::ErrorKind;
use serde_json::{Value, json};

use crate::support::event_collection::{format_events, pause_at_event, run_with_events};
use crate::support::fault_injection::{forbid, inject_fault};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};
use crate::support::simulated_time::{maas_client, maas_client_with_key, rare_polls};

const HOUR: Duration = Duration::from_secs(3600);
const UNVERIFIED: &str = "W_RELEASE_UNVERIFIED";

fn impatient(driver: &Driver) -> Driver {
    driver.clone().watch(rare_polls().timeout(HOUR / 2))
}

fn without_maas(lab: &ProfilesFixture) -> Driver {
    let driver = Driver::from_palette(lab.palette.clone());
    driver.watch(rare_polls()).without_maas(true)
}

fn system_id(lab: &ProfilesFixture, hostname: &str) -> String {
    let machine = lab.testbed.region().machine_named(hostname).unwrap();
    machine.system_id
}

fn maas_status(lab: &ProfilesFixture, hostname: &str) -> String {
    let machine = lab.testbed.region().machine_named(hostname).unwrap();
    machine.status
}

async fn node_of(lab: &ProfilesFixture, pool: &str) -> String {
    let status = lab.driver.status("shop").await.unwrap();
    status.pool(pool).next().unwrap().name.clone()
}

async fn metadata(lab: &ProfilesFixture) -> String {
    lab.call("GET", "", Value::Null).await["metadata"].to_string()
}

/// Repairs the BMC, and releases the machine unless Palette does.
async fn release(lab: &ProfilesFixture, hostname: &str) {
    let region = lab.testbed.region();
    region.lose_power_controller(hostname, false);
    drop(region.release(&system_id(lab, hostname), false));
    lab.testbed.clock().advance(HOUR).await;
    assert_eq!(maas_status(lab, hostname), "Ready");
}

/// Deploys a free machine with the MAAS user of the cloud account, so that only the events show a new use.
async fn reuse(lab: &ProfilesFixture, hostname: &str) {
    let owner = maas_client(&lab.testbed).whoami().await.unwrap().username;
    let (region, id) = (lab.testbed.region(), system_id(lab, hostname));
    region.allocate(&id, &owner, "").unwrap();
    region.deploy(&id, "").unwrap();
    lab.testbed.clock().advance(HOUR).await;
    assert_eq!(maas_status(lab, hostname), "Deployed");
}

/// Creates a cluster with the pool `old`, and removes that pool from the document. Returns the pool's machine.
async fn start_with_surplus_pool() -> (ProfilesFixture, String) {
    let mut lab = ProfilesFixture::start().await;
    let kept = lab.fields["workers"][0].clone();
    let mut old = kept.clone();
    old["name"] = json!("old");
    lab.fields["workers"] = json!([kept, old]);
    lab.apply().await.unwrap();

    lab.fields["workers"] = json!([kept]);
    let hostname = node_of(&lab, "old").await;
    (lab, hostname)
}

/// Removes the pool while its machine cannot be released, until the run times out.
async fn time_out_removal(lab: &ProfilesFixture, hostname: &str) {
    lab.testbed.region().lose_power_controller(hostname, true);
    let driver = impatient(&lab.driver);
    let error = driver
        .apply(&lab.document(), &ApplyOptions::new().approve_repave(true))
        .await;
    assert_eq!(error.unwrap_err().kind(), ErrorKind::Timeout);
}

#[tokio::test]
async fn plan_status_and_repeated_apply_know_the_machine_of_a_removed_pool() {
    let (lab, stuck) = start_with_surplus_pool().await;
    time_out_removal(&lab, &stuck).await;

    let preview = lab.driver.preview(&lab.document()).await.unwrap();
    assert!(preview.has_changes(), "{preview}");
    let status = lab.driver.status("shop").await.unwrap();
    let machine = status.machines.iter().find(|it| it.hostname == stuck);
    assert_eq!(machine.map(|it| (&*it.pool, it.back)), Some(("old", false)));

    let driver = impatient(&lab.driver);
    let error = driver.apply(&lab.document(), &ApplyOptions::new()).await;
    assert_contains(error.unwrap_err(), &["timed out", &stuck]);

    release(&lab, &stuck).await;
    lab.apply().await.unwrap();
    assert!(!metadata(&lab).await.contains("releasing"));
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn finished_removal_leaves_no_record_and_no_extra_request() {
    let (mut lab, old) = start_with_surplus_pool().await;
    let applied = lab
        .driver
        .apply(&lab.document(), &ApplyOptions::new().approve_repave(true));
    let (applied, events) = run_with_events(applied).await;
    applied.unwrap();
    assert!(!format_events(&events).contains(UNVERIFIED));
    assert_eq!(maas_status(&lab, &old), "Ready");
    assert!(!metadata(&lab).await.contains("releasing"));

    lab.assert_up_to_date().await;
    let after_removal = lab.testbed.history().requests().len();
    lab.fields["name"] = json!("fresh");
    lab.apply().await.unwrap();
    lab.assert_up_to_date().await;
    assert_eq!(after_removal, lab.testbed.history().requests().len());
}

#[tokio::test]
async fn machine_of_a_removed_pool_is_not_awaited_after_the_same_maas_user_has_reused_it() {
    let (lab, reused) = start_with_surplus_pool().await;
    time_out_removal(&lab, &reused).await;
    assert!(metadata(&lab).await.contains(&reused));
    release(&lab, &reused).await;
    reuse(&lab, &reused).await;

    let preview = lab.driver.preview(&lab.document()).await.unwrap();
    assert!(!preview.has_changes(), "{preview}");
    let applied = lab.apply().await.unwrap();
    assert_eq!((applied.duration_s, &*applied.warnings), (0, &[][..]));
    assert!(!metadata(&lab).await.contains("releasing"));
}

#[tokio::test]
async fn removed_pool_is_not_verified_without_maas_events_or_without_sight_of_its_machine() {
    let (lab, stuck) = start_with_surplus_pool().await;
    time_out_removal(&lab, &stuck).await;
    let expected = [UNVERIFIED, "not verified", &stuck];

    let applied = without_maas(&lab).apply(&lab.document(), &ApplyOptions::new());
    assert_contains(applied.await.unwrap(), &expected);
    assert!(
        metadata(&lab).await.contains(&stuck),
        "kept for a run with MAAS"
    );

    let maas = maas_client_with_key(&lab.testbed, lab.testbed.maas_user_api_key());
    let ordinary = Driver::new(maas, lab.palette.clone());
    assert_contains(ordinary.preview(&lab.document()).await.unwrap(), &expected);

    let _denied = inject_fault(&lab.testbed, forbid("GET", "/MAAS/api/2.0/events/"));
    assert_contains(lab.plan().await, &expected);
}

#[tokio::test]
async fn removed_pool_is_not_verified_if_palette_drops_the_record() {
    let (lab, stuck) = start_with_surplus_pool().await;
    lab.set_rules(json!({"annotations": "drop"}));
    time_out_removal(&lab, &stuck).await;

    let applied = lab.apply().await.unwrap();
    assert_eq!(applied.changes, []);
    assert_contains(applied, &[UNVERIFIED, "not verified"]);
    assert!(!metadata(&lab).await.contains("releasing"));
}

#[tokio::test]
async fn pool_is_removed_and_awaited_without_the_permission_to_record_its_machines() {
    let (lab, old) = start_with_surplus_pool().await;
    let _denied = inject_fault(
        &lab.testbed,
        forbid("PATCH", "/v1/spectroclusters/*/metadata"),
    );

    let applied = lab
        .driver
        .apply(&lab.document(), &ApplyOptions::new().approve_repave(true));
    let (applied, events) = run_with_events(applied).await;
    applied.unwrap();
    assert_contains(format_events(&events), &["cannot record the machines"]);
    assert_eq!(maas_status(&lab, &old), "Ready");
}

/// Starts the deletion of the cluster, stops the command, and lets Palette continue. Returns the worker's machine.
async fn interrupt_deletion(lab: &ProfilesFixture, is_stuck: bool) -> String {
    lab.apply().await.unwrap();
    let worker = node_of(lab, "workers").await;
    lab.testbed
        .region()
        .lose_power_controller(&worker, is_stuck);

    let mut deletion = lab.driver.delete("shop");
    pause_at_event(&mut deletion, "Deleting").await;
    drop(deletion);
    lab.testbed.clock().advance(HOUR).await;
    worker
}

/// Makes Palette forget the cluster without releasing the machine.
async fn force_delete_in_palette(lab: &ProfilesFixture) {
    let uid = lab
        .palette
        .clusters()
        .find("shop")
        .await
        .unwrap()
        .metadata
        .uid;
    lab.palette.cluster(&uid).force_delete().await.unwrap();
}

fn leftover_names(deleted: &DeletedCluster) -> Vec<&str> {
    let leftovers = deleted.leftovers.iter();
    leftovers.map(|it| &*it.resource.name).collect()
}

#[tokio::test]
async fn repeated_delete_names_the_machine_that_a_deleted_cluster_has_left() {
    let lab = ProfilesFixture::start().await;
    let stuck = interrupt_deletion(&lab, true).await;
    force_delete_in_palette(&lab).await;

    let error = lab.driver.delete("shop").await.unwrap_err();
    let deleted = lifecycle_driver::DeletedCluster::from_error(error).unwrap();
    assert!(leftover_names(&deleted).contains(&&*stuck), "{deleted}");
    let error = lab.driver.delete("shop").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
    assert_contains(error, &["not verified"]);
}

#[tokio::test]
async fn repeated_delete_verifies_the_release_and_ignores_a_reused_machine() {
    let lab = ProfilesFixture::start().await;
    let reused = interrupt_deletion(&lab, false).await;
    reuse(&lab, &reused).await;

    let deleted = lab.driver.delete("shop").await.unwrap();
    assert_eq!(deleted.machines.len(), 2, "{deleted}");
    assert!(deleted.machines.iter().all(|machine| machine.back));
    assert_eq!((deleted.duration_s, leftover_names(&deleted)), (0, vec![]));
    assert_contains(deleted, &["only the DNS name"]);
}

#[tokio::test]
async fn delete_without_a_record_never_says_that_only_a_dns_name_remains() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    lab.call("DELETE", "", Value::Null).await;
    lab.testbed.clock().advance(HOUR).await;

    let deleted = lab.driver.delete("shop").await.unwrap();
    assert_eq!(deleted.dns_names.len(), 1);
    assert!(!deleted.to_string().contains("only"), "{deleted}");
    assert_contains(deleted, &["the release of its machines was not verified"]);
}

#[tokio::test]
async fn delete_without_maas_names_the_machines_that_it_has_not_verified() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let worker = node_of(&lab, "workers").await;

    let deleted = without_maas(&lab).delete("shop").await.unwrap();
    assert_eq!(deleted.leftovers, []);
    assert_contains(deleted, &[&worker, "was not verified"]);
}

#[tokio::test]
async fn cluster_is_deleted_without_the_permission_to_record_its_machines() {
    let lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();
    let _denied = ["/v1/spectroclusters/*/metadata", "/v1/cloudaccounts/maas/*"]
        .map(|path| inject_fault(&lab.testbed, forbid("PATCH", path)));

    let (deleted, events) = run_with_events(lab.driver.delete("shop")).await;
    assert_contains(format_events(&events), &["cannot record the machines"]);
    assert_contains(deleted.unwrap(), &["only the DNS name"]);
}

/// Installs the gateway `north`, and deletes it while its machine cannot be released. Returns that machine.
async fn time_out_gateway_deletion(lab: &ProfilesFixture) -> String {
    let folder = tempfile::tempdir().unwrap();
    let (gateway, manifest) = (gateway_with(json!({})), folder.path().join("manifest.yaml"));
    let installed = lab
        .driver
        .clone()
        .gateway_manifest(manifest)
        .apply(&gateway, &ApplyOptions::new());
    installed.await.unwrap();
    let status = lab.driver.gateway_status("north").await.unwrap();
    let stuck = status.nodes[0].name.clone();

    lab.testbed.region().lose_power_controller(&stuck, true);
    let error = impatient(&lab.driver).delete_gateway("north").await;
    assert_eq!(error.unwrap_err().kind(), ErrorKind::Timeout);
    stuck
}

#[tokio::test]
async fn repeated_gateway_delete_keeps_waiting_for_its_machine() {
    let lab = ProfilesFixture::start().await;
    let stuck = time_out_gateway_deletion(&lab).await;

    let preview = lab.driver.preview_delete_gateway("north").await.unwrap();
    assert_eq!(preview.machines, [&*stuck]);
    let error = impatient(&lab.driver).delete_gateway("north").await;
    assert_contains(
        error.unwrap_err(),
        &["timed out", &stuck, "leave its machines allocated"],
    );

    release(&lab, &stuck).await;
    reuse(&lab, &stuck).await;
    let deleted = lab.driver.delete_gateway("north").await.unwrap();
    assert_eq!(
        (deleted.machines.len(), leftover_names(&deleted)),
        (1, vec![])
    );
    assert!(deleted.machines[0].back, "{deleted}");
}

#[tokio::test]
async fn repeated_gateway_delete_without_a_record_is_not_verified() {
    let lab = ProfilesFixture::start().await;
    let _denied = inject_fault(&lab.testbed, forbid("PUT", "/v1/overlords/*/metadata"));
    time_out_gateway_deletion(&lab).await;

    let deleted = lab.driver.delete_gateway("north").await.unwrap();
    assert_contains(deleted, &["the release of its machines was not verified"]);
}
