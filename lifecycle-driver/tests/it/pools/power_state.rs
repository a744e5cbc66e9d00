//! Stale power states, and the automatic addresses of machines that fail their tests.

use lifecycle_driver::pools::{PoolsFile, RepairOptions, ServiceOptions};
use maas_client::{
    IpAddressFilter, Machine, MachineUpdate, NodeStatus, PowerParameters, PowerState, TestOptions,
};
use testbed::{Fault, FaultKind};

use crate::support::events::pause_at;
use crate::support::faults::inject_fault;
use crate::support::pools::{Fixture, HOUR, lab};
use crate::support::requests::{check_power, power_cuts, powers_off};

/// A pool of one deployed IPMI machine.
async fn one_machine(fields: &str) -> (Fixture, PoolsFile, Machine) {
    let it = Fixture::start_running().await;
    let file = lab(1, "jammy", fields);
    let id = it.admin.apply(&file).await.unwrap().look.nodes[0]
        .uid
        .clone();
    let mut update = MachineUpdate::new();
    update.power_type = Some("ipmi".to_owned());
    let parameters = PowerParameters::new().with("power_address", "10.250.9.9");
    update.power_parameters = Some(parameters.with("power_user", "a").with("power_pass", "b"));
    let machine = it.maas.machine(&id).update(&update).await.unwrap();
    it.testbed.history().clear();
    (it, file, machine)
}

/// Leaves the machine on while MAAS shows it as off.
fn make_stale(it: &Fixture, machine: &Machine) {
    let (region, id) = (it.testbed.region(), &machine.system_id);
    region.set_power(id, false).unwrap();
    region.press_power_button(&machine.hostname, true).unwrap();
}

/// Lets an hour pass, after which MAAS has queried the BMC.
async fn settle(it: &Fixture, machine: &Machine) {
    it.testbed.clock().advance(HOUR).await;
    it.testbed.region().query_power(&machine.system_id).unwrap();
}

fn memtester() -> ServiceOptions {
    ServiceOptions::new().tests(["memtester"])
}

async fn reserved(it: &Fixture) -> Vec<String> {
    let reserved = it.maas.ip_addresses().list(&IpAddressFilter::new()).await;
    let reserved = reserved.unwrap().into_iter();
    reserved.filter_map(|address| address.ip).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_does_not_power_on_a_running_machine() {
    let (it, file, machine) = one_machine("").await;
    make_stale(&it, &machine);
    it.admin.apply(&file).await.unwrap();
    assert_eq!((it.requests("power_on"), it.requests("release")), (0, 0));
}

#[tokio::test(flavor = "multi_thread")]
async fn repair_does_not_restart_a_running_machine() {
    let (it, file, machine) = one_machine("repair: {power_cycle_after_s: 60}").await;
    make_stale(&it, &machine);
    it.admin.repair(&file, &RepairOptions::new()).await.unwrap();
    assert_eq!((it.requests("power_on"), it.requests("power_off")), (0, 0));
}

#[tokio::test(flavor = "multi_thread")]
async fn service_shuts_down_a_running_machine_that_maas_shows_as_off() {
    for options in [ServiceOptions::new(), memtester()] {
        let (it, file, machine) = one_machine("").await;
        make_stale(&it, &machine);
        it.admin.service(&file, &options).await.unwrap();
        assert_eq!(it.requests("power_off"), 1);
        check_power(&it.testbed);
    }
}

/// The ready check passes throughout, as an SSH port does while the test system runs.
#[tokio::test(flavor = "multi_thread")]
async fn machine_runs_after_its_tests() {
    let (it, file, machine) = one_machine("").await;
    let driver = it.admin.clone().shut_down(powers_off(&it.testbed));
    let driver = driver.is_ready(|_| std::future::ready(Ok(true)));
    driver.service(&file, &memtester()).await.unwrap();
    settle(&it, &machine).await;
    let now = it.maas.machine(&machine.system_id).get().await.unwrap();
    assert_eq!(now.power_state, PowerState::On);
    assert_eq!(now.workload_annotations, machine.workload_annotations);
    assert_eq!(power_cuts(&it.testbed), Vec::<String>::new());
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_that_powers_off_while_it_starts_is_powered_on_again() {
    let (it, file, machine) = one_machine("").await;
    let mut service = it.admin.service(&file, &ServiceOptions::new());
    pause_at(&mut service, "to start").await;
    it.testbed.region().shut_down(&machine.hostname).unwrap();
    service.finish().await.unwrap();
    let now = it.testbed.region().machine(&machine.system_id).unwrap();
    assert_eq!(now.power_state, "on");
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_test_keeps_the_address() {
    let (it, file, machine) = one_machine("").await;
    let (region, before) = (it.testbed.region(), reserved(&it).await);
    region.fail_test(&machine.hostname, "memtester", "bad bit", Some(1));
    it.admin.service(&file, &memtester()).await.unwrap_err();
    settle(&it, &machine).await;
    // It stays out of service until its tests pass.
    it.admin.apply(&file).await.unwrap();
    let now = region.machine(&machine.system_id).unwrap();
    assert_eq!(now.power_state, "off");

    it.admin.service(&file, &memtester()).await.unwrap();
    let now = it.maas.machine(&machine.system_id).get().await.unwrap();
    assert!(!now.ip_addresses.is_empty());
    assert_eq!(now.ip_addresses, machine.ip_addresses);
    assert_eq!(reserved(&it).await, before);
}

/// Kills `service` during a test that then fails, so that MAAS releases the address. Returns that address.
async fn lose_address(it: &Fixture, file: &PoolsFile, machine: &Machine) -> String {
    let region = it.testbed.region();
    region.fail_test(&machine.hostname, "memtester", "bad bit", Some(1));
    let mut service = it.admin.service(file, &memtester());
    let mut changes = region.subscribe();
    tokio::select! {
        _ = changes.recv() => {}
        () = async { while service.next().await.is_some() {} } => panic!("no test was started"),
    }
    drop(service);
    settle(it, machine).await;
    let now = it.maas.machine(&machine.system_id).get().await.unwrap();
    assert_eq!(now.status, NodeStatus::FailedTesting);
    assert_eq!(now.ip_addresses, Vec::<String>::new());
    machine.ip_addresses[0].clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn released_address_is_reserved_until_the_machine_is_released() {
    let (it, file, machine) = one_machine("").await;
    let address = lose_address(&it, &file, &machine).await;
    let mut service = it.admin.service(&file, &memtester());
    let warning = pause_at(&mut service, "W_ADDRESS_RESERVED").await;
    assert!(warning.contains(&address), "{warning}");
    service.finish().await.unwrap();

    assert!(reserved(&it).await.contains(&address));
    let status = it.admin.status("lab").await.unwrap();
    assert_eq!(status.nodes[0].addresses, [&*address]);
    it.admin.delete("lab").await.unwrap();
    assert!(!reserved(&it).await.contains(&address));
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_stays_off_while_another_machine_has_its_address() {
    let (it, file, machine) = one_machine("").await;
    let address = lose_address(&it, &file, &machine).await;
    let mut other = lab(1, "jammy", "");
    other.document.name = "other".to_owned();
    let applied = it.admin.apply(&other).await.unwrap();
    assert_eq!(applied.look.nodes[0].addresses, [&*address]);

    for _ in 0..2 {
        let error = it.admin.service(&file, &memtester()).await.unwrap_err();
        assert!(error.message().contains(&address), "{error}");
    }
    let now = it.testbed.region().machine(&machine.system_id).unwrap();
    assert_eq!(now.power_state, "off");

    // The hint says to free the address and repeat the call.
    it.admin.delete("other").await.unwrap();
    it.admin.service(&file, &memtester()).await.unwrap();
}

/// Fails a test that was started in MAAS itself, and overrides the result after MAAS has released the address. Returns that address.
async fn fail_test_in_maas(it: &Fixture, machine: &Machine) -> String {
    let region = it.testbed.region();
    region.fail_test(&machine.hostname, "memtester", "bad bit", Some(1));
    let handle = it.maas.machine(&machine.system_id);
    let options = TestOptions::new().testing_scripts(["memtester"]);
    handle.test(&options).await.unwrap();
    settle(it, machine).await;
    let now = handle.override_failed_testing(None).await.unwrap();
    assert_eq!(now.ip_addresses, Vec::<String>::new());
    machine.ip_addresses[0].clone()
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_reserves_the_address_after_a_test_that_was_started_in_maas() {
    let (it, file, machine) = one_machine("").await;
    let address = fail_test_in_maas(&it, &machine).await;
    let applied = it.admin.apply(&file).await.unwrap();
    assert!(reserved(&it).await.contains(&address));
    assert_eq!(applied.look.nodes[0].addresses, [address]);
    assert_eq!((it.requests("power_on"), it.requests("release")), (1, 0));
}

#[tokio::test(flavor = "multi_thread")]
async fn apply_does_not_power_on_a_machine_whose_address_is_in_use() {
    let (it, file, machine) = one_machine("").await;
    let address = fail_test_in_maas(&it, &machine).await;
    let mut other = lab(1, "jammy", "");
    other.document.name = "other".to_owned();
    let applied = it.admin.apply(&other).await.unwrap();
    assert_eq!(applied.look.nodes[0].addresses, [&*address]);

    let events = it.run_for(&mut it.admin.apply(&file), HOUR).await;
    assert!(
        events.contains(&format!("its address {address}")),
        "{events}"
    );
    assert_eq!(it.requests("power_on"), 0, "{events}");
}

#[tokio::test(flavor = "multi_thread")]
async fn address_is_reserved_if_the_failed_test_cannot_be_overridden() {
    let (it, file, machine) = one_machine("").await;
    let region = it.testbed.region();
    region.fail_test(&machine.hostname, "memtester", "bad bit", Some(1));
    let forbidden = FaultKind::Status {
        status: 403,
        retry_after: None,
        body: None,
    };
    let fault = Fault::new("POST", "*/machines/*", forbidden).op("override_failed_testing");
    let _fault = inject_fault(&it.testbed, fault);
    it.admin.service(&file, &memtester()).await.unwrap_err();
    assert_eq!(it.requests("override_failed_testing"), 1);
    assert!(reserved(&it).await.contains(&machine.ip_addresses[0]));
}
