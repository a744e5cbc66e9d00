//! Stale power states, and the automatic addresses of machines that fail their tests.

use lifecycle_driver::pools::{PoolsDocument, RepairOptions, ServiceOptions};
use maas_client::{
    IpAddressFilter, Machine, MachineUpdate, NodeStatus, PowerParameters, PowerState, TestOptions,
};
use testbed::{Fault, FaultKind};

use crate::support::event_collection::pause_at_event;
use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::request_history::{assert_no_power_cuts, power_cut_hostnames, shut_down_hook};
use crate::support::simulated_time::run_until;

/// A pool of one deployed IPMI machine.
async fn start_with_one_machine(fields: &str) -> (PoolsFixture, PoolsDocument, Machine) {
    let fixture = PoolsFixture::start_running().await;
    let file = lab_document(1, "jammy", fields);
    let id = fixture.admin.apply(&file).await.unwrap().look.nodes[0]
        .uid
        .clone();
    let mut update = MachineUpdate::new();
    update.power_type = Some("ipmi".to_owned());
    let parameters = PowerParameters::new().with("power_address", "10.250.9.9");
    update.power_parameters = Some(parameters.with("power_user", "a").with("power_pass", "b"));
    let machine = fixture.maas.machine(&id).update(&update).await.unwrap();
    fixture.testbed.history().clear();
    (fixture, file, machine)
}

/// Leaves the machine on while MAAS shows it as off.
fn make_power_state_stale(fixture: &PoolsFixture, machine: &Machine) {
    let (region, id) = (fixture.testbed.region(), &machine.system_id);
    region.set_power(id, false).unwrap();
    region.press_power_button(&machine.hostname, true).unwrap();
}

/// Lets an hour pass, after which MAAS has queried the BMC.
async fn wait_for_power_query(fixture: &PoolsFixture, machine: &Machine) {
    fixture.testbed.clock().advance(HOUR).await;
    fixture
        .testbed
        .region()
        .query_power(&machine.system_id)
        .unwrap();
}

fn memtester_options() -> ServiceOptions {
    ServiceOptions::new().tests(["memtester"])
}

async fn reserved_addresses(fixture: &PoolsFixture) -> Vec<String> {
    let reserved = fixture
        .maas
        .ip_addresses()
        .list(&IpAddressFilter::new())
        .await;
    let reserved = reserved.unwrap().into_iter();
    reserved.filter_map(|address| address.ip).collect()
}

#[tokio::test(start_paused = true)]
async fn apply_does_not_power_on_a_running_machine_that_maas_shows_as_off() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    make_power_state_stale(&fixture, &machine);
    fixture.admin.apply(&file).await.unwrap();
    assert_eq!(
        (
            fixture.count_requests("power_on"),
            fixture.count_requests("release")
        ),
        (0, 0)
    );
}

#[tokio::test(start_paused = true)]
async fn repair_does_not_restart_a_running_machine_that_maas_shows_as_off() {
    let (fixture, file, machine) =
        start_with_one_machine("repair: {power_cycle_after_s: 60}").await;
    make_power_state_stale(&fixture, &machine);
    fixture
        .admin
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap();
    assert_eq!(
        (
            fixture.count_requests("power_on"),
            fixture.count_requests("power_off")
        ),
        (0, 0)
    );
}

#[tokio::test(start_paused = true)]
async fn maintenance_shuts_down_a_running_machine_that_maas_shows_as_off() {
    for options in [ServiceOptions::new(), memtester_options()] {
        let (fixture, file, machine) = start_with_one_machine("").await;
        make_power_state_stale(&fixture, &machine);
        fixture.admin.service(&file, &options).await.unwrap();
        assert_eq!(fixture.count_requests("power_off"), 1);
        assert_no_power_cuts(&fixture.testbed);
    }
}

/// The ready check passes throughout, as an SSH port does while the test system runs.
#[tokio::test(start_paused = true)]
async fn machine_is_powered_on_after_hardware_tests() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let driver = fixture
        .admin
        .clone()
        .shut_down(shut_down_hook(&fixture.testbed));
    let driver = driver.is_ready(|_| std::future::ready(Ok(true)));
    driver.service(&file, &memtester_options()).await.unwrap();
    wait_for_power_query(&fixture, &machine).await;
    let now = fixture
        .maas
        .machine(&machine.system_id)
        .get()
        .await
        .unwrap();
    assert_eq!(now.power_state, PowerState::On);
    assert_eq!(now.workload_annotations, machine.workload_annotations);
    assert_eq!(power_cut_hostnames(&fixture.testbed), Vec::<String>::new());
}

#[tokio::test(start_paused = true)]
async fn machine_that_powers_off_while_it_starts_is_powered_on_again() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let mut service = fixture.admin.service(&file, &ServiceOptions::new());
    pause_at_event(&mut service, "for boot").await;
    fixture
        .testbed
        .region()
        .shut_down(&machine.hostname)
        .unwrap();
    service.finish().await.unwrap();
    let now = fixture
        .testbed
        .region()
        .machine(&machine.system_id)
        .unwrap();
    assert_eq!(now.power_state, "on");
}

#[tokio::test(start_paused = true)]
async fn machine_keeps_its_ip_address_after_a_failed_hardware_test() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let (region, before) = (fixture.testbed.region(), reserved_addresses(&fixture).await);
    region.fail_test(&machine.hostname, "memtester", "bad bit", Some(1));
    fixture
        .admin
        .service(&file, &memtester_options())
        .await
        .unwrap_err();
    wait_for_power_query(&fixture, &machine).await;
    // It stays out of service until its tests pass.
    fixture.admin.apply(&file).await.unwrap();
    let now = region.machine(&machine.system_id).unwrap();
    assert_eq!(now.power_state, "off");

    fixture
        .admin
        .service(&file, &memtester_options())
        .await
        .unwrap();
    let now = fixture
        .maas
        .machine(&machine.system_id)
        .get()
        .await
        .unwrap();
    assert!(!now.ip_addresses.is_empty());
    assert_eq!(now.ip_addresses, machine.ip_addresses);
    assert_eq!(reserved_addresses(&fixture).await, before);
}

/// Kills `service` during a test that then fails, so that MAAS releases the address. Returns that address.
async fn lose_ip_in_failed_hardware_test(
    fixture: &PoolsFixture,
    file: &PoolsDocument,
    machine: &Machine,
) -> String {
    let region = fixture.testbed.region();
    region.fail_test(&machine.hostname, "memtester", "bad bit", Some(1));
    let mut service = fixture.admin.service(file, &memtester_options());
    let mut changes = region.subscribe();
    tokio::select! {
        _ = changes.recv() => {}
        () = async { while service.next().await.is_some() {} } => panic!("no test was started"),
    }
    drop(service);
    wait_for_power_query(fixture, machine).await;
    let now = fixture
        .maas
        .machine(&machine.system_id)
        .get()
        .await
        .unwrap();
    assert_eq!(now.status, NodeStatus::FailedTesting);
    assert_eq!(now.ip_addresses, Vec::<String>::new());
    machine.ip_addresses[0].clone()
}

#[tokio::test(start_paused = true)]
async fn ip_unassigned_by_a_failed_hardware_test_stays_reserved_until_pool_deletion() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let address = lose_ip_in_failed_hardware_test(&fixture, &file, &machine).await;
    let mut service = fixture.admin.service(&file, &memtester_options());
    let warning = pause_at_event(&mut service, "W_ADDRESS_RESERVED").await;
    assert!(warning.contains(&address), "{warning}");
    service.finish().await.unwrap();

    assert!(reserved_addresses(&fixture).await.contains(&address));
    let status = fixture.admin.status("lab").await.unwrap();
    assert_eq!(status.nodes[0].addresses, [&*address]);
    fixture.admin.delete("lab").await.unwrap();
    assert!(!reserved_addresses(&fixture).await.contains(&address));
}

#[tokio::test]
async fn resumed_test_reserves_a_freed_address_before_the_old_lease_expires() {
    let fixture = PoolsFixture::start().await;
    let file = lab_document(1, "jammy", "");
    let name = fixture.admin.apply(&file).await.unwrap().look.nodes[0]
        .name
        .clone();
    let (region, options) = (
        fixture.testbed.region(),
        memtester_options().allow_power_cut(true),
    );
    let has_status = |status: &str| region.machine_named(&name).unwrap().status == status;
    region.fail_test(&name, "memtester", "bad bit", Some(1));

    // The first run stalls just before it could see the failure. Dropping it would end its lease at once.
    let mut stalled = fixture.admin.service(&file, &options);
    run_until(&fixture.testbed, &mut stalled, HOUR, || {
        has_status("Testing")
    })
    .await;
    fixture.run_for(&mut stalled, HOUR / 15).await;
    while has_status("Testing") {
        fixture.testbed.clock().advance(HOUR / 360).await;
    }
    let id = fixture.system_id(&name);
    let handle = fixture.maas.machine(&id);
    for _ in 0..30 {
        if handle.get().await.unwrap().ip_addresses.is_empty() {
            break;
        }
        fixture.testbed.clock().advance(HOUR / 360).await;
        region.query_power(&id).unwrap();
    }

    let mut resumed = fixture.admin.service(&file, &options);
    let events = fixture.run_for(&mut resumed, HOUR).await;
    let reserved_at = events.find("W_ADDRESS_RESERVED").expect(&events);
    let waited_at = events.find("waiting for another process").expect(&events);
    assert!(reserved_at < waited_at, "{events}");
}

#[tokio::test(start_paused = true)]
async fn machine_stays_off_while_another_machine_has_its_ip() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let address = lose_ip_in_failed_hardware_test(&fixture, &file, &machine).await;
    let mut other = lab_document(1, "jammy", "");
    other.document.name = "other".to_owned();
    let applied = fixture.admin.apply(&other).await.unwrap();
    assert_eq!(applied.look.nodes[0].addresses, [&*address]);

    for _ in 0..2 {
        let error = fixture
            .admin
            .service(&file, &memtester_options())
            .await
            .unwrap_err();
        assert!(error.message().contains(&address), "{error}");
    }
    let now = fixture
        .testbed
        .region()
        .machine(&machine.system_id)
        .unwrap();
    assert_eq!(now.power_state, "off");

    // The hint says to free the address and repeat the call.
    fixture.admin.delete("other").await.unwrap();
    fixture
        .admin
        .service(&file, &memtester_options())
        .await
        .unwrap();
}

/// Fails a test that was started in MAAS itself, and overrides the result after MAAS has released the address. Returns
/// that address.
async fn fail_test_in_maas(fixture: &PoolsFixture, machine: &Machine) -> String {
    let region = fixture.testbed.region();
    region.fail_test(&machine.hostname, "memtester", "bad bit", Some(1));
    let handle = fixture.maas.machine(&machine.system_id);
    let options = TestOptions::new().testing_scripts(["memtester"]);
    handle.test(&options).await.unwrap();
    wait_for_power_query(fixture, machine).await;
    let now = handle.override_failed_testing(None).await.unwrap();
    assert_eq!(now.ip_addresses, Vec::<String>::new());
    machine.ip_addresses[0].clone()
}

#[tokio::test(start_paused = true)]
async fn apply_reserves_an_ip_unassigned_by_a_hardware_test_run_directly_in_maas() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let address = fail_test_in_maas(&fixture, &machine).await;
    let applied = fixture.admin.apply(&file).await.unwrap();
    assert!(reserved_addresses(&fixture).await.contains(&address));
    assert_eq!(applied.look.nodes[0].addresses, [address]);
    assert_eq!(
        (
            fixture.count_requests("power_on"),
            fixture.count_requests("release")
        ),
        (1, 0)
    );
}

#[tokio::test(start_paused = true)]
async fn address_that_a_broken_machine_lost_is_not_blamed_on_a_test() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let handle = fixture.maas.machine(&machine.system_id);
    handle.mark_broken(None).await.unwrap();
    wait_for_power_query(&fixture, &machine).await;
    handle.mark_fixed(None).await.unwrap();

    let events = fixture.run_for(&mut fixture.admin.apply(&file), HOUR).await;
    assert!(events.contains("W_ADDRESS_RESERVED"), "{events}");
    assert!(!events.contains("failed test"), "{events}");
}

#[tokio::test(start_paused = true)]
async fn apply_does_not_power_on_a_machine_whose_address_is_in_use() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let address = fail_test_in_maas(&fixture, &machine).await;
    let mut other = lab_document(1, "jammy", "");
    other.document.name = "other".to_owned();
    let applied = fixture.admin.apply(&other).await.unwrap();
    assert_eq!(applied.look.nodes[0].addresses, [&*address]);

    let events = fixture.run_for(&mut fixture.admin.apply(&file), HOUR).await;
    assert!(
        events.contains(&format!("its IP address {address}")),
        "{events}"
    );
    assert_eq!(fixture.count_requests("power_on"), 0, "{events}");
}

#[tokio::test(start_paused = true)]
async fn machine_ip_is_reserved_if_maas_forbids_overriding_a_failed_hardware_test() {
    let (fixture, file, machine) = start_with_one_machine("").await;
    let region = fixture.testbed.region();
    region.fail_test(&machine.hostname, "memtester", "bad bit", Some(1));
    let forbidden = FaultKind::Status {
        status: 403,
        retry_after: None,
        body: None,
    };
    let fault = Fault::new("POST", "*/machines/*", forbidden).op("override_failed_testing");
    let _fault = inject_fault(&fixture.testbed, fault);
    fixture
        .admin
        .service(&file, &memtester_options())
        .await
        .unwrap_err();
    assert_eq!(fixture.count_requests("override_failed_testing"), 1);
    assert!(
        reserved_addresses(&fixture)
            .await
            .contains(&machine.ip_addresses[0])
    );
}
