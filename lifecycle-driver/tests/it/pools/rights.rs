//! Users who lack a right in MAAS, from the start or from the middle of a run.

use lifecycle_core::MachineSet;
use lifecycle_driver::doctor::describe_maas_features;
use lifecycle_driver::pools::{PoolsDocument, RepairOptions, ServiceOptions};
use maas_client::CreateGroup;
use sdk_transport::ErrorKind;
use testbed::maas::MachineSummary;

use crate::support::event_collection::pause_at_event;
use crate::support::fault_injection::{forbid, inject_fault};
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::request_history::write_summaries;

const TESTS: &str = "tests: [smartctl-validate]";
const KEPT_DISK: &str = "rolling_update: contract_first, same_machine: true, keep_disks: [sdb]";
const REPAIR_TESTS: &str =
    "repair: {restart_after_s: 60, test_after_s: 120, tests: [smartctl-validate]}";

fn document(series: &str, fields: &str) -> PoolsDocument {
    lab_document(
        1,
        series,
        &format!("machines: {{resource_pool: pool-a, min_cpu: 8}}, {fields}"),
    )
}

fn test_options() -> ServiceOptions {
    ServiceOptions::new()
        .tests(["smartctl-validate"])
        .allow_power_cut(true)
}

/// Starts MAAS 3.8. `user1` may edit tags, and the machines of one resource pool.
async fn start_with_rights_for(resource_pool: &str) -> PoolsFixture {
    let fixture = PoolsFixture::start().await;
    fixture.testbed.region().set_version("3.8").unwrap();

    let groups = fixture.maas.groups();
    let group = groups.create("team", &CreateGroup::new()).await.unwrap().id;
    let pool = fixture
        .maas
        .resource_pools()
        .get(resource_pool)
        .await
        .unwrap()
        .id;
    groups.add_member(group, "user1").await.unwrap();
    groups
        .add_entitlement(group, "maas", 0, "can_edit_global_entities")
        .await
        .unwrap();
    groups
        .add_entitlement(group, "pool", pool, "can_edit_machines")
        .await
        .unwrap();
    fixture
}

/// Leaves `user1` with the rights of the group `Users`.
fn revoke_rights(fixture: &PoolsFixture) {
    fixture.testbed.region().set_administrator("user1", false);
}

fn only_machine(fixture: &PoolsFixture) -> MachineSummary {
    let mut machines = fixture.testbed.region().machines();
    machines.retain(|machine| machine.agent_name.starts_with("palette-maas"));
    assert_eq!(machines.len(), 1);
    machines.remove(0)
}

#[tokio::test]
async fn missing_entitlement_blocks_before_the_first_write() {
    let fixture = start_with_rights_for("pool-b").await;
    let user = &fixture.user;
    let plain = &document("jammy", "");
    user.apply(plain).await.unwrap();
    let writes = write_summaries(&fixture.testbed);

    let mut errors = vec![
        user.service(plain, &test_options()).await.unwrap_err(),
        user.begin_maintenance(&MachineSet::Zone("zone-a".to_owned()))
            .await
            .unwrap_err(),
    ];
    for fields in [TESTS, KEPT_DISK, REPAIR_TESTS] {
        let file = &document("noble", fields);
        assert!(!user.preview(file).await.unwrap().feasible, "{fields}");
        errors.push(user.apply(file).await.unwrap_err());
        errors.push(user.repair(file, &RepairOptions::new()).await.unwrap_err());
    }

    for error in errors {
        assert!(
            error
                .message()
                .contains("`can_edit_machines` for resource pool"),
            "{error}"
        );
    }
    assert_eq!(write_summaries(&fixture.testbed), writes);
}

#[tokio::test]
async fn entitlement_for_the_resource_pool_is_enough() {
    let fixture = start_with_rights_for("pool-a").await;
    fixture.user.apply(&document("jammy", TESTS)).await.unwrap();
    fixture
        .user
        .apply(&document("noble", KEPT_DISK))
        .await
        .unwrap();
    assert_eq!(only_machine(&fixture).distro_series, "noble");

    let key = fixture.testbed.maas_user_api_key();
    let client = crate::support::simulated_time::maas_client_with_key(&fixture.testbed, key);
    let features = describe_maas_features(&client).await.unwrap().join("\n");
    assert!(
        features.contains("only in pool-a, which rules out hardware tests"),
        "{features}"
    );
}

#[tokio::test]
async fn user_who_may_not_allocate_is_told_the_entitlement() {
    let fixture = start_with_rights_for("pool-b").await;
    let groups = fixture.maas.groups();
    groups
        .remove_entitlement(2, "maas", 0, "can_deploy_machines")
        .await
        .unwrap();

    let error = fixture
        .user
        .apply(&document("jammy", ""))
        .await
        .unwrap_err();
    assert!(
        error.hint().unwrap().contains("`can_deploy_machines`"),
        "{error}"
    );
    assert_eq!(fixture.count_requests("allocate"), 3);
}

#[tokio::test]
async fn denied_test_before_a_deployment_is_no_failure_of_the_machine() {
    let fixture = start_with_rights_for("pool-a").await;
    let mut operation = fixture.user.apply(&document("jammy", TESTS));
    pause_at_event(&mut operation, "allocating").await;
    revoke_rights(&fixture);

    assert_eq!(operation.await.unwrap_err().kind(), ErrorKind::Forbidden);
    assert_eq!(
        ["allocate", "release"].map(|op| fixture.count_requests(op)),
        [1, 0]
    );
}

#[tokio::test]
async fn machine_is_powered_on_after_a_denied_test() {
    let fixture = start_with_rights_for("pool-a").await;
    let file = &document("jammy", "");
    fixture.user.apply(file).await.unwrap();
    let _denial = inject_fault(&fixture.testbed, forbid("POST", "*").op("test"));

    let error = fixture
        .user
        .service(file, &test_options())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Forbidden, "{error}");
    assert_eq!(fixture.count_requests("power_off"), 1);
    assert_eq!(only_machine(&fixture).power_state, "on");
}

#[tokio::test]
async fn repair_does_not_escalate_after_a_denied_test() {
    let fixture = start_with_rights_for("pool-a").await;
    let file = &document("jammy", REPAIR_TESTS);
    fixture.user.apply(file).await.unwrap();
    let _denial = inject_fault(&fixture.testbed, forbid("POST", "*").op("test"));

    let driver = fixture.user.clone().is_ready(async |_| Ok(false));
    let error = driver
        .repair(file, &RepairOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Forbidden, "{error}");
    assert_eq!(
        ["test", "release"].map(|op| fixture.count_requests(op)),
        [1, 0]
    );
    assert_eq!(only_machine(&fixture).power_state, "on");
}

#[tokio::test]
async fn machine_is_not_released_if_its_disk_could_not_be_hidden() {
    let fixture = start_with_rights_for("pool-a").await;
    fixture.user.apply(&document("jammy", "")).await.unwrap();
    let mut operation = fixture.user.apply(&document("noble", KEPT_DISK));
    pause_at_event(&mut operation, "starting redeployment").await;
    revoke_rights(&fixture);

    for error in [
        operation.await.unwrap_err(),
        fixture.user.delete("lab").await.unwrap_err(),
    ] {
        assert!(
            error.message().contains("without exposing its kept disks"),
            "{error}"
        );
    }
    assert_eq!(fixture.count_requests("release"), 0);
}

#[tokio::test]
async fn released_machine_with_an_exposed_disk_is_held_until_its_user_releases_it() {
    let fixture = start_with_rights_for("pool-a").await;
    fixture.user.apply(&document("jammy", "")).await.unwrap();
    let file = &document("noble", KEPT_DISK);
    let denial = inject_fault(&fixture.testbed, forbid("DELETE", "*/blockdevices/*"));

    let error = fixture.user.apply(file).await.unwrap_err();
    let held = only_machine(&fixture);
    assert_eq!(held.status, "Allocated", "{error}");

    drop(denial);
    assert_eq!(
        fixture.user.apply(file).await.unwrap_err().message(),
        error.message()
    );
    fixture.release_machines(std::slice::from_ref(&held.system_id));
    fixture.testbed.clock().advance(HOUR).await;
    fixture.user.apply(file).await.unwrap();

    let machine = fixture.maas.machine(&held.system_id).get().await.unwrap();
    assert_eq!(machine.distro_series, "noble");
    assert!(
        machine
            .block_devices()
            .iter()
            .all(|disk| disk.name != "sdb")
    );
}

#[tokio::test]
async fn missing_right_to_edit_tags_blocks_the_plan() {
    let fixture = start_with_rights_for("pool-a").await;
    revoke_rights(&fixture);

    let file = document(
        "jammy",
        "rolling_update: contract_first, same_machine: true",
    );
    let preview = fixture.user.preview(&file).await.unwrap();
    assert!(
        preview.blockers[0]
            .message
            .contains("`can_edit_global_entities`"),
        "{preview}"
    );
}

#[tokio::test]
async fn pause_of_an_ordinary_user_outlasts_the_last_member() {
    let fixture = PoolsFixture::start().await;
    let file = &document("jammy", "");
    fixture.user.apply(file).await.unwrap();
    fixture.user.pause("lab").await.unwrap();
    fixture.release_machines(&[only_machine(&fixture).system_id]);
    fixture.testbed.clock().advance(HOUR).await;

    assert_eq!(
        fixture.user.apply(file).await.unwrap_err().code(),
        "E_PAUSED"
    );
    fixture.user.resume("lab").await.unwrap();
    fixture.user.apply(file).await.unwrap();
}

#[tokio::test]
async fn ending_a_maintenance_keeps_the_tag_of_hidden_machines() {
    let fixture = start_with_rights_for("pool-a").await;
    let region = fixture.testbed.region();
    let free_in = |pool: &str| {
        let mut machines = region.machines().into_iter();
        machines
            .find(|it| it.pool == pool && it.status == "Ready")
            .unwrap()
    };
    let (own, hidden) = (free_in("pool-a"), free_in("pool-b"));
    region.allocate(&hidden.system_id, "admin", "").unwrap();
    let other = MachineSet::Machine(hidden.hostname.clone());
    fixture.admin.begin_maintenance(&other).await.unwrap();

    let own = MachineSet::Machine(own.hostname);
    fixture.user.begin_maintenance(&own).await.unwrap();
    fixture.user.end_maintenance(&own).await.unwrap();
    let tags = region.machine_named(&hidden.hostname).unwrap().tags;
    assert!(tags.iter().any(|tag| tag == "maintenance"), "{tags:?}");
}
