//! Repair of unreachable machines: restart, power cycle, test, redeploy and replace.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::{Arc, Mutex};

use lifecycle_core::spec::{KubernetesWorkers, Repair};
use lifecycle_core::{Erase, MachineSet, Pct};
use lifecycle_driver::Operation;
use lifecycle_driver::pools::{PoolDriver, PoolsFile, RepairOptions};
use maas_client::{Client, MachineFilter, NodeStatus};
use sdk_transport::ErrorKind;
use serde_json::Value;
use tempfile::TempDir;
use testbed::maas::MachineSummary;
use testbed::{Fault, FaultKind, Testbed};

use crate::support::event_collection::run_with_events;
use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::fault_injection::inject_fault;
use crate::support::pools_fixture::{
    allocated_hostnames, driver_and_client, start_region, storage_pool,
};
use crate::support::request_history::{write_requests, write_summaries};

/// Unreachable machines by hostname, each with the boot count at which it recovers.
type Outages = Arc<Mutex<BTreeMap<String, u32>>>;

/// Sorted hostnames of the pool's machines that have power control.
async fn controllable_hostnames(client: &Client) -> Vec<String> {
    let members = MachineFilter::new().agent_name(["palette-maas.lab".to_owned()]);
    let machines = client.machines().list(&members).await.unwrap();
    let machines = machines.iter().filter(|it| it.power_type != "manual");
    let mut names: Vec<String> = machines.map(|it| it.hostname.clone()).collect();
    names.sort();
    names
}

/// A driver whose ready check passes unless the machine is in `outages`.
fn driver_with_ready_check(testbed: &Testbed, outages: &Outages) -> (PoolDriver, Client) {
    let (driver, client) = driver_and_client(testbed);
    let (known, region) = (outages.clone(), testbed.region());
    let driver = driver.is_ready(move |machine| {
        let starts = region.machine_named(&machine.name).unwrap().starts;
        let needed = known.lock().unwrap().get(&machine.name).copied();
        async move { Ok(needed.is_none_or(|needed| starts >= needed)) }
    });
    (driver, client)
}

fn make_unreachable(testbed: &Testbed, outages: &Outages, hostname: &str, more_starts: u32) {
    let starts = testbed.region().machine_named(hostname).unwrap().starts;
    let needed = starts.saturating_add(more_starts);
    outages.lock().unwrap().insert(hostname.to_owned(), needed);
}

fn pool_with_repair_policy(size: u32, repair: Repair, replace_after_s: Option<u32>) -> PoolsFile {
    let mut file = storage_pool(size, "a: 1");
    let pool = &mut file.document.pools[0];
    pool.repair = Some(repair);
    pool.ready.replace_after_s = replace_after_s;
    file
}

fn restart_then_power_cycle() -> Repair {
    Repair::new().restart_after_s(600).power_cycle_after_s(3600)
}

#[tokio::test(flavor = "multi_thread")]
async fn unreachable_machine_is_restarted_then_power_cycled() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), None);
    driver.apply(&file).await.unwrap();
    let members = controllable_hostnames(&client).await;
    for (starts, expected) in [(1, "restarting"), (2, "cutting the power of")] {
        let name = &members[starts as usize];
        make_unreachable(&testbed, &outages, name, starts);
        let preview = driver
            .preview_repair(&file, &RepairOptions::new())
            .await
            .unwrap();
        assert_eq!(preview.machines.len(), 1, "{preview}");
        assert_eq!(preview.machines[0].next.as_deref(), Some("restart"));
        let (repaired, events) = run_with_events(driver.repair(&file, &RepairOptions::new())).await;
        let repaired = repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
        assert_eq!(repaired.machines.join(" "), *name, "{events:#?}");
        let text = format!("{events:?}");
        assert!(text.contains(&format!("{expected} {name}")), "{events:#?}");
    }
    assert_eq!(self::controllable_hostnames(&client).await, members);
}

#[tokio::test(flavor = "multi_thread")]
async fn unrecoverable_machine_is_marked_broken_and_replaced() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(10_000));
    driver.apply(&file).await.unwrap();
    let members = controllable_hostnames(&client).await;
    make_unreachable(&testbed, &outages, &members[1], 100);
    let repair = driver.repair(&file, &RepairOptions::new());
    let (repaired, events) = run_with_events(repair).await;
    repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    let now = allocated_hostnames(&client).await;
    assert!(now.len() == 4 && !now.contains(&members[1]), "{now:?}");
    let broken = testbed.region().machine_named(&members[1]).unwrap();
    let broken = client.machine(&broken.system_id).get().await.unwrap();
    assert_eq!(broken.status, NodeStatus::Broken, "{events:#?}");
    assert_eq!(broken.error_description, "is_ready says no");
    let annotations = broken.workload_annotations;
    assert!(annotations.is_empty(), "{annotations:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn without_a_repair_policy_only_explicitly_requested_machines_are_repaired() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = storage_pool(4, "a: 1");
    driver.apply(&file).await.unwrap();
    let members = controllable_hostnames(&client).await;
    make_unreachable(&testbed, &outages, &members[1], 1);
    testbed.history().clear();
    let (repaired, events) = run_with_events(driver.repair(&file, &RepairOptions::new())).await;
    assert!(repaired.unwrap().machines.is_empty(), "{events:#?}");
    assert!(format!("{events:?}").contains("nothing more is allowed"));
    assert_eq!(write_summaries(&testbed), Vec::<String>::new());

    // Naming a machine authorizes its repair.
    let named = RepairOptions::new().machines([&*members[1]]);
    let (repaired, events) = run_with_events(driver.repair(&file, &named)).await;
    let repaired = repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(repaired.machines.join(" "), members[1], "{events:#?}");
    let unknown = RepairOptions::new().machines(["node99"]);
    let error = driver.repair(&file, &unknown).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound, "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn no_machine_is_repaired_if_too_many_are_unhealthy() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(10_000));
    driver.apply(&file).await.unwrap();
    let members = controllable_hostnames(&client).await;
    for name in &members[..3] {
        make_unreachable(&testbed, &outages, name, 1);
    }
    let cuts = write_requests(&testbed).len();
    let mut watch = driver.keep(file);
    while let Some(event) = watch.next().await {
        if event.to_string().contains("none is repaired") {
            break;
        }
    }
    let a_day = testbed
        .clock()
        .sleep(std::time::Duration::from_secs(86_400));
    tokio::select! {
        () = a_day => {}
        () = async { while watch.next().await.is_some() {} } => {}
    }
    let sent = &write_requests(&testbed)[cuts..];
    let acts = sent
        .iter()
        .filter(|it| it.query.contains("op=power") || it.query.contains("op=release"));
    assert_eq!(acts.count(), 0, "{sent:#?}");
}

const RESTART: &str = "nke.nvidia.com/reboot";
const REPLACE: &str = "nke.nvidia.com/terminate";

/// A pool whose machines are Kubernetes workers.
struct WorkersFixture {
    testbed: Testbed,
    driver: PoolDriver,
    client: Client,
    kubernetes: FakeKubernetes,
    file: PoolsFile,
    _folder: TempDir,
}

async fn start_workers_fixture(repair: Repair) -> WorkersFixture {
    let (testbed, driver, client) = start_region().await;
    let kubernetes = FakeKubernetes::start().await;
    kubernetes.sync_with_deployments(&testbed);
    kubernetes.sync_with_power_state(&testbed);
    let folder = tempfile::tempdir().unwrap();
    kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
    let mut file = pool_with_repair_policy(4, repair, None);
    file.document.kubernetes = Some(KubernetesWorkers::new("workers.kubeconfig"));
    let pool = &mut file.document.pools[0];
    (pool.drain_deadline_s, pool.ready.within_s) = (20_000, 1_000_000);
    let path = folder.path().join("pools.yaml");
    let file = PoolsFile::new(file.document, file.positions, path.to_str().unwrap());
    driver.apply(&file).await.unwrap();
    WorkersFixture {
        testbed,
        driver,
        client,
        kubernetes,
        file,
        _folder: folder,
    }
}

impl WorkersFixture {
    fn set_request_label(&self, hostname: &str, key: &str) {
        let mut state = self.kubernetes.state();
        let node = state.nodes.get_mut(hostname).unwrap();
        node["metadata"]["labels"][key] = "requested-by-nvsentinel".into();
    }

    /// The value of the label `key` and the boot ID of a node.
    fn label_and_boot_id(&self, hostname: &str, key: &str) -> (Value, Value) {
        let state = self.kubernetes.state();
        let node = state.nodes.get(hostname).cloned().unwrap_or_default();
        let boot_id = node["status"]["nodeInfo"]["bootID"].clone();
        (node["metadata"]["labels"][key].clone(), boot_id)
    }

    /// Runs a watch until `condition` holds, and returns its events.
    async fn watch_until(&self, condition: impl Fn() -> bool) -> String {
        let mut watch = self.driver.keep(self.file.clone());
        let mut log = String::new();
        let deadline = tokio::time::sleep(std::time::Duration::from_secs(60));
        tokio::pin!(deadline);
        while !condition() {
            let pause = tokio::time::sleep(std::time::Duration::from_millis(20));
            tokio::select! {
                Some(event) = watch.next() => log.push_str(&format!("{event}\n")),
                () = pause => {}
                () = &mut deadline => panic!("{log}"),
            }
        }
        log
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn reboot_node_label_drains_and_restarts_the_node() {
    let workers = start_workers_fixture(Repair::new().power_cycle_after_s(1_000_000)).await;
    let name = &controllable_hostnames(&workers.client).await[1];
    let (_, before) = workers.label_and_boot_id(name, RESTART);
    // While no pod can be evicted, the label stays and an event on the node gives the reason.
    for _ in 0..4 {
        workers.kubernetes.state().add_web_pod();
    }
    workers.kubernetes.state().min_available = 4;
    workers.set_request_label(name, RESTART);
    let has_event = || !workers.kubernetes.state().events.is_empty();
    let log = workers.watch_until(has_event).await;
    let event = workers.kubernetes.state().events[0].clone();
    assert_eq!(event["involvedObject"]["name"], **name, "{log}");
    let message = event["message"].as_str().unwrap();
    assert!(
        message.contains("the disruption budget shop/web"),
        "{message}"
    );
    let (label, boot_id) = workers.label_and_boot_id(name, RESTART);
    assert!(label.is_string() && boot_id == before, "{log}");

    workers.kubernetes.state().min_available = 1;
    let log = workers
        .watch_until(|| workers.label_and_boot_id(name, RESTART).0.is_null())
        .await;
    let (_, after) = workers.label_and_boot_id(name, RESTART);
    assert_ne!(after, before, "{log}");
    assert!(!log.contains("cutting the power"), "{log}");
    let state = workers.kubernetes.state();
    assert!(state.nodes[name]["spec"]["unschedulable"].is_null() && state.lost.is_empty());
}

#[tokio::test(flavor = "multi_thread")]
async fn terminate_node_label_replaces_the_machine() {
    let workers = start_workers_fixture(Repair::new()).await;
    let name = &controllable_hostnames(&workers.client).await[1];
    for _ in 0..4 {
        workers.kubernetes.state().add_web_pod();
    }
    workers.kubernetes.state().min_available = 3;
    workers.set_request_label(name, REPLACE);
    let region = workers.testbed.region();
    let is_replaced = || {
        let machines = region.machines();
        let members = machines
            .iter()
            .filter(|it| it.agent_name == "palette-maas.lab");
        let ready = members.filter(|it| it.status == "Deployed").count();
        ready == 4 && region.machine_named(name).unwrap().status == "Broken"
    };
    workers.watch_until(is_replaced).await;
    let state = workers.kubernetes.state();
    assert!(!state.nodes.contains_key(name) && state.lost.is_empty());
}

/// Each new controller resumes the repair of the previous one.
#[tokio::test(flavor = "multi_thread")]
async fn interrupted_repair_leaves_no_machine_out_of_service() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), None);
    driver.apply(&file).await.unwrap();
    let name = &controllable_hostnames(&client).await[1];
    make_unreachable(&testbed, &outages, name, 2);
    let clock = testbed.clock();
    for seconds in (600..20_000).step_by(1500) {
        let (driver, _) = driver_with_ready_check(&testbed, &outages);
        let mut watch = driver.keep(file.clone());
        let time = clock.sleep(std::time::Duration::from_secs(seconds));
        tokio::select! {
            () = time => {}
            () = async { while watch.next().await.is_some() {} } => {}
        }
    }
    driver.repair(&file, &RepairOptions::new()).await.unwrap();
    let machine = testbed.region().machine_named(name).unwrap();
    let machine = client.machine(&machine.system_id).get().await.unwrap();
    assert_eq!(machine.status, NodeStatus::Deployed);
    let annotations = &machine.workload_annotations;
    assert!(
        !annotations.contains_key("palette-maas.service"),
        "{annotations:?}"
    );
    let starts = testbed.region().machine_named(name).unwrap().starts;
    assert!(starts <= 4, "nothing is tried twice in a day: {starts}");
}

/// For days, machines hang, BMCs and hardware tests fail, and controllers are killed. `PROVE=1` simulates a month with
/// 60 machines.
#[tokio::test(flavor = "multi_thread")]
async fn repair_soak_recovers_machines_or_marks_them_broken() {
    let (size, days, machines) = match std::env::var("PROVE") {
        Ok(_) => (60, 30, 400),
        Err(_) => (12, 2, 100),
    };
    let testbed = Testbed::builder()
        .speed(6000.0)
        .seed(7)
        .machines(machines)
        .start()
        .await
        .unwrap();
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let repair = restart_then_power_cycle()
        .test_after_s(7200)
        .tests(["memtester"]);
    let mut file = pool_with_repair_policy(size, repair, Some(14_400));
    file.document.pools[0].machines = Default::default();
    file.document.pools[0].max_parallel = 3;
    driver.apply(&file).await.unwrap();
    let (region, clock) = (testbed.region(), testbed.clock());
    let before = region.machines().into_iter();
    let before: BTreeMap<String, _> = before.map(|it| (it.hostname.clone(), it)).collect();
    let is_other = |name: &String| before[name].agent_name.is_empty();
    let mut number = 0_u32;
    let mut broken = 0;
    for day in 0..days {
        for hour in (0..24).step_by(4) {
            let (driver, _) = driver_with_ready_check(&testbed, &outages);
            let mut watch = driver.keep(file.clone());
            let members = controllable_hostnames(&client).await;
            let victim = &members[(day * 24 + hour) as usize % members.len()];
            number += 1;
            // Every fifth machine never recovers, and fails its tests if the repair gets that far.
            let is_lost = number.is_multiple_of(5);
            if is_lost {
                region.fail_test(victim, "memtester", "bit 3 is stuck\n", None);
            }
            // Every fourth machine has an unreachable BMC for some hours.
            let is_cut_off = number.is_multiple_of(4);
            region.lose_power_controller(victim, is_cut_off);
            if !outages.lock().unwrap().contains_key(victim) {
                make_unreachable(
                    &testbed,
                    &outages,
                    victim,
                    if is_lost { 1000 } else { 1 + number % 2 },
                );
            }
            // Each controller is killed after four hours, at whatever step it has reached.
            let time = clock.sleep(std::time::Duration::from_secs(4 * 3600));
            tokio::select! {
                () = time => {}
                () = async { while watch.next().await.is_some() {} } => {}
            }
            region.lose_power_controller(victim, false);
            for machine in region.machines() {
                broken += u32::from(machine.status == "Broken" && !is_other(&machine.hostname));
                // Deployed machines that were never unreachable are untouched, both inside and outside the pools.
                let then = &before[&machine.hostname];
                if then.status == "Deployed"
                    && !outages.lock().unwrap().contains_key(&then.hostname)
                {
                    let state =
                        |it: &MachineSummary| (it.status.clone(), it.agent_name.clone(), it.starts);
                    assert_eq!(state(&machine), state(then), "{}", then.hostname);
                }
            }
        }
    }
    let (repaired, events) = run_with_events(driver.repair(&file, &RepairOptions::new())).await;
    let annotations = region
        .machines()
        .into_iter()
        .filter(|it| it.agent_name == "palette-maas.lab");
    let annotations: Vec<_> = annotations
        .map(|it| (it.hostname, it.annotations))
        .collect();
    repaired.unwrap_or_else(|error| panic!("{error}: {annotations:#?} {events:#?}"));
    driver.apply(&file).await.unwrap();
    assert!(broken > 0, "some are past help");
    let mut members = 0;
    for machine in region.machines() {
        if machine.agent_name == "palette-maas.lab" {
            members += 1;
            assert_eq!(machine.status, "Deployed", "{machine:?}");
            assert!(
                !machine.annotations.contains_key("palette-maas.service"),
                "{machine:?}"
            );
        }
        if machine.status == "Broken" {
            let details = client.machine(&machine.system_id).get().await.unwrap();
            assert!(
                !details.error_description.is_empty() || is_other(&machine.hostname),
                "{details:?}"
            );
        }
    }
    assert_eq!(members, size);
}

/// The error says why the machine cannot be repaired.
#[tokio::test(flavor = "multi_thread")]
async fn manual_repair_rejects_a_machine_in_maintenance_or_without_power_control() {
    let (testbed, driver, client) = start_region().await;
    let file = storage_pool(4, "a: 1");
    driver.apply(&file).await.unwrap();
    let names = controllable_hostnames(&client).await;
    let named = RepairOptions::new().machines([&*names[1]]);
    let maintained = MachineSet::Machine(names[1].clone());
    driver.begin_maintenance(&maintained).await.unwrap();
    let error = driver.repair(&file, &named).await.unwrap_err();
    assert!(
        error.to_string().contains("somebody works on it"),
        "{error}"
    );
    driver.end_maintenance(&maintained).await.unwrap();
    let repaired = driver.repair(&file, &named).await.unwrap();
    assert_eq!(repaired.machines.join(" "), names[1]);
    let by_hand = allocated_hostnames(&client)
        .await
        .into_iter()
        .find(|it| !names.contains(it));
    let by_hand = RepairOptions::new().machines(by_hand);
    let error = driver.repair(&file, &by_hand).await.unwrap_err();
    assert!(
        error.to_string().contains("MAAS cannot switch it"),
        "{error}"
    );
    assert!(
        testbed
            .region()
            .machines()
            .iter()
            .all(|it| it.status != "Broken" || it.owner.is_none())
    );
}

/// Redeployment keeps the machine's disks, so it is tried before replacement.
#[tokio::test(flavor = "multi_thread")]
async fn redeploy_in_place_pool_redeploys_an_unreachable_machine_once_before_replacing_it() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let mut file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(10_000));
    file.document.pools[0].same_machine = true;
    driver.apply(&file).await.unwrap();
    let names = controllable_hostnames(&client).await;
    let name = &names[1];
    // The machine recovers on its third boot, which the redeployment causes.
    make_unreachable(&testbed, &outages, name, 3);
    let before = testbed.region().machine_named(name).unwrap().starts;
    let (repaired, events) = run_with_events(driver.repair(&file, &RepairOptions::new())).await;
    repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(controllable_hostnames(&client).await, names, "{events:#?}");
    let text = format!("{events:?}");
    assert!(text.contains(&format!("deploying {name}")), "{events:#?}");
    assert!(testbed.region().machine_named(name).unwrap().starts >= before + 3);

    // No step is repeated within a day.
    make_unreachable(&testbed, &outages, name, 100);
    let (repaired, events) = run_with_events(driver.repair(&file, &RepairOptions::new())).await;
    repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    let text = format!("{events:?}");
    for step in ["restarting", "cutting the power of", "deploying"] {
        assert!(!text.contains(&format!("{step} {name}")), "{events:#?}");
    }
    let broken = testbed.region().machine_named(name).unwrap();
    assert_eq!(broken.status, "Broken", "{events:#?}");
}

/// Naming a machine allows a restart even if the policy does not, but never allows a replacement.
#[tokio::test(flavor = "multi_thread")]
async fn manual_repair_restarts_the_machine_but_never_replaces_it() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = pool_with_repair_policy(4, Repair::new(), Some(100_000));
    driver.apply(&file).await.unwrap();
    let names = controllable_hostnames(&client).await;
    let named = RepairOptions::new().machines([&*names[1]]);
    let repaired = driver.repair(&file, &named).await.unwrap();
    assert_eq!(repaired.machines.join(" "), names[1]);
    make_unreachable(&testbed, &outages, &names[1], 100);
    let mut repair = driver.repair(&file, &named);
    let mut log = String::new();
    while let Some(event) = repair.next().await {
        log.push_str(&format!("{event}\n"));
        if log.contains("nothing more may be done") {
            break;
        }
    }
    assert!(
        log.contains("cutting the power of") && !log.contains("replacing"),
        "{log}"
    );
    assert_eq!(controllable_hostnames(&client).await, names);
}

/// Each controller claims the machine with an annotation, and reads it back before acting.
#[tokio::test(flavor = "multi_thread")]
#[ignore = "a busy computer answers later than a region does; `make prove` runs it"]
async fn concurrent_controllers_restart_a_machine_once() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = pool_with_repair_policy(4, Repair::new().restart_after_s(60), None);
    driver.apply(&file).await.unwrap();
    let name = &controllable_hostnames(&client).await[1];
    // Slow the clock, so that a request takes as much simulated time as on a real MAAS.
    testbed.clock().set_speed(60.0).unwrap();
    let starts = || testbed.region().machine_named(name).unwrap().starts;
    let before = starts();
    make_unreachable(&testbed, &outages, name, 1);
    let programs = (0..3).map(|_| async {
        let (driver, _) = driver_with_ready_check(&testbed, &outages);
        let mut watch = driver.keep(file.clone());
        let mut log = String::new();
        let time = testbed.clock().sleep(std::time::Duration::from_secs(1200));
        tokio::pin!(time);
        loop {
            tokio::select! {
                Some(event) = watch.next() => log.push_str(&format!("{event}\n")),
                () = &mut time => return log,
            }
        }
    });
    let log = futures_util::future::join_all(programs).await;
    assert_eq!(starts(), before + 1, "{log:#?}");
    let machine = testbed.region().machine_named(name).unwrap();
    assert!(
        !machine.annotations.contains_key("palette-maas.service"),
        "{log:#?}"
    );
}

/// Its virtual machines would go down with it.
#[tokio::test(flavor = "multi_thread")]
async fn unreachable_vm_host_is_neither_restarted_nor_replaced() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(10_000));
    driver.apply(&file).await.unwrap();
    let name = &controllable_hostnames(&client).await[1];
    let machine = testbed.region().machine_named(name).unwrap();
    let host =
        serde_json::json!([{"id": 1, "name": name, "host": {"system_id": machine.system_id}}]);
    let hosts = FaultKind::Status {
        status: 200,
        retry_after: None,
        body: Some(host.to_string()),
    };
    let path = "/MAAS/api/2.0/vm-hosts/";
    let _fault = inject_fault(&testbed, Fault::new("GET", path, hosts));
    make_unreachable(&testbed, &outages, name, 1);
    let mut watch = driver.keep(file);
    let mut log = String::new();
    let time = testbed
        .clock()
        .sleep(std::time::Duration::from_secs(8 * 3600));
    tokio::pin!(time);
    loop {
        tokio::select! {
            Some(event) = watch.next() => log.push_str(&format!("{event}\n")),
            () = &mut time => break,
        }
    }
    assert!(log.contains("it is a VM host"), "{log}");
    let now = testbed.region().machine_named(name).unwrap();
    assert_eq!(
        (&*now.status, now.starts),
        ("Deployed", machine.starts),
        "{log}"
    );
}

/// Two machines are unreachable, and only one may be out of service at a time.
#[tokio::test(flavor = "multi_thread")]
async fn concurrent_repairs_stay_within_the_unavailability_limit() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let file = pool_with_repair_policy(
        4,
        restart_then_power_cycle().max_unhealthy(Pct::Percent(100)),
        None,
    );
    driver.apply(&file).await.unwrap();
    let names = controllable_hostnames(&client).await;
    for name in &names[..2] {
        make_unreachable(&testbed, &outages, name, 1);
    }
    let mut repair = driver.repair(&file, &RepairOptions::new());
    let (mut away, mut deadline) = (BTreeSet::new(), 0);
    while let Some(event) = repair.next().await {
        let event = event.to_string();
        for name in &names {
            if event.contains(&format!("taking {name} out of service")) {
                away.insert(name);
            } else if event.contains(&format!("{name} is in service again")) {
                away.remove(name);
            }
        }
        deadline = deadline.max(away.len());
    }
    assert_eq!(repair.finish().await.unwrap().machines, names[..2]);
    assert_eq!(deadline, 1);
}

#[tokio::test(flavor = "multi_thread")]
async fn disks_are_erased_before_a_machine_is_marked_broken() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let mut file = pool_with_repair_policy(4, restart_then_power_cycle(), Some(10_000));
    file.document.pools[0].erase = Erase::Quick;
    driver.apply(&file).await.unwrap();
    let name = &controllable_hostnames(&client).await[1];
    make_unreachable(&testbed, &outages, name, 100);
    testbed.history().clear();
    let (repaired, events) = run_with_events(driver.repair(&file, &RepairOptions::new())).await;
    repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    let machine = testbed.region().machine_named(name).unwrap();
    assert_eq!(machine.status, "Broken", "{events:#?}");
    assert_eq!(machine.error_description, "is_ready says no");
    let requests = testbed.history().requests();
    let erases =
        |it: &testbed::SeenRequest| it.query.contains("op=release") && it.body.contains("erase");
    assert!(requests.iter().any(erases), "{events:#?}");
}

/// The events that an operation emits within `hours` of simulated time.
async fn events_within<T>(testbed: &Testbed, mut operation: Operation<T>, hours: u64) -> String {
    let (clock, mut log) = (testbed.clock(), String::new());
    let time = clock.sleep(std::time::Duration::from_secs(hours * 3600));
    tokio::pin!(time);
    loop {
        tokio::select! {
            Some(event) = operation.next() => log.push_str(&format!("{event}\n")),
            () = &mut time => return log,
        }
    }
}

/// The queries of the requests that allocated, deployed, released or powered a machine.
fn machine_operations(testbed: &Testbed) -> Vec<String> {
    let sent = write_requests(testbed).into_iter();
    let sent = sent.map(|request| request.query);
    sent.filter(|query| query.contains("op=") && !query.contains("annotations"))
        .collect()
}

fn power_off(testbed: &Testbed, hostname: &str) {
    let machine = testbed.region().machine_named(hostname).unwrap();
    testbed
        .region()
        .set_power(&machine.system_id, false)
        .unwrap();
}

/// `apply` would power one machine on, replace another, and allocate two more.
#[tokio::test(flavor = "multi_thread")]
async fn repair_without_a_policy_changes_no_machine() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let mut file = storage_pool(4, "a: 1");
    file.document.pools[0].ready.replace_after_s = Some(600);
    driver.apply(&file).await.unwrap();
    let names = controllable_hostnames(&client).await;
    make_unreachable(&testbed, &outages, &names[0], 100);
    power_off(&testbed, &names[1]);
    file.document.pools[0].size = 6;
    testbed.history().clear();
    let repaired = driver.repair(&file, &RepairOptions::new()).await.unwrap();
    assert_eq!(repaired.silent, names[..2], "{repaired}");
    let watch = driver.repair(&file, &RepairOptions::new().watch(true));
    let log = events_within(&testbed, watch, 4).await;
    assert_eq!(machine_operations(&testbed), Vec::<String>::new(), "{log}");
}

#[tokio::test(flavor = "multi_thread")]
async fn powered_off_machines_count_as_unhealthy() {
    let (testbed, driver, client) = start_region().await;
    let file = pool_with_repair_policy(4, restart_then_power_cycle(), None);
    driver.apply(&file).await.unwrap();
    let names = controllable_hostnames(&client).await;
    names[..3].iter().for_each(|name| power_off(&testbed, name));
    testbed.history().clear();
    let preview = driver.preview_repair(&file, &RepairOptions::new()).await;
    let preview = preview.unwrap().to_string();
    assert!(
        preview.contains("3 of 4 machines") && preview.contains("none is repaired"),
        "{preview}"
    );
    let log = events_within(&testbed, driver.keep(file.clone()), 4).await;
    assert_eq!(machine_operations(&testbed), Vec::<String>::new(), "{log}");

    for name in &names[1..3] {
        let machine = testbed.region().machine_named(name).unwrap();
        testbed
            .region()
            .set_power(&machine.system_id, true)
            .unwrap();
    }
    let repaired = driver.repair(&file, &RepairOptions::new()).await.unwrap();
    assert_eq!(repaired.machines, names[..1]);
    assert_eq!(controllable_hostnames(&client).await, names);
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_still_unreachable_after_redeployment_is_replaced() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    let mut file = pool_with_repair_policy(4, Repair::new(), Some(900));
    file.document.pools[0].same_machine = true;
    driver.apply(&file).await.unwrap();
    let name = &controllable_hostnames(&client).await[1];
    make_unreachable(&testbed, &outages, name, 100);
    let (repaired, events) = run_with_events(driver.repair(&file, &RepairOptions::new())).await;
    let repaired = repaired.unwrap_or_else(|error| panic!("{error}: {events:#?}"));
    assert_eq!(repaired.replaced.join(" "), *name, "{events:#?}");
    let installed = format!("{events:?}")
        .matches(&format!("deploying {name}"))
        .count();
    let status = testbed.region().machine_named(name).unwrap().status;
    assert_eq!((installed, &*status), (1, "Broken"), "{events:#?}");
    assert_eq!(allocated_hostnames(&client).await.len(), 4);
}

#[tokio::test(flavor = "multi_thread")]
async fn repair_policy_with_a_destructive_hardware_test_is_rejected_before_any_step() {
    let (testbed, ..) = start_region().await;
    let outages = Outages::default();
    let (driver, client) = driver_with_ready_check(&testbed, &outages);
    driver.apply(&storage_pool(4, "a: 1")).await.unwrap();
    make_unreachable(
        &testbed,
        &outages,
        &controllable_hostnames(&client).await[1],
        100,
    );
    let destructive = restart_then_power_cycle()
        .test_after_s(7200)
        .tests(["badblocks-destructive"]);
    let file = pool_with_repair_policy(4, destructive, None);
    testbed.history().clear();
    let error = driver
        .repair(&file, &RepairOptions::new())
        .await
        .unwrap_err();
    assert!(error.message().contains("badblocks-destructive"), "{error}");
    assert_eq!(machine_operations(&testbed), Vec::<String>::new());
}

#[tokio::test(flavor = "multi_thread")]
async fn worker_is_not_restarted_without_a_kubeconfig_to_drain_it() {
    let workers = start_workers_fixture(Repair::new()).await;
    let name = &controllable_hostnames(&workers.client).await[1];
    workers.testbed.history().clear();
    let servers = workers.driver.servers_around(name).await.unwrap();
    let named = RepairOptions::new().machines([&**name]);
    let error = servers.repair(&named).await.unwrap_err();
    assert!(
        error.to_string().contains(&format!("--machine {name}")),
        "{error}"
    );
    assert_eq!(machine_operations(&workers.testbed), Vec::<String>::new());
}
