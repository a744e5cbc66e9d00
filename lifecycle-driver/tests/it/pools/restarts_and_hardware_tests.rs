//! Rolling restarts and hardware tests of machine pools.

use std::time::Duration;

use lifecycle_core::MachineSet;
use lifecycle_core::spec::KubernetesWorkers;
use lifecycle_driver::WatchOptions;
use lifecycle_driver::pools::{PoolDriver, PoolsDocument, ServiceOptions};
use maas_client::{
    Client, CreateScript, HardwareType, Machine, MachineFilter, MachineUpdate, NodeStatus,
    PowerParameters, ScriptType,
};
use sdk_transport::ErrorKind;
use serde_json::Value;
use tempfile::TempDir;
use testbed::{Fault, FaultKind, Testbed};

use crate::support::fake_kubernetes::FakeKubernetes;
use crate::support::fault_injection::inject_fault;
use crate::support::member_origin::{create_pools, is_lab_member, repeat_with_adopted_members};
use crate::support::pools_fixture::{
    PoolsFixture, allocated_hostnames, allocated_machines, storage_pool,
};
use crate::support::request_history::{
    assert_no_power_cuts, power_cut_hostnames, shut_down_hook, write_summaries,
};

/// MAAS can request a soft shutdown of only some machines. The hook shuts down the others.
fn driver_with_shut_down_hook(testbed: &Testbed) -> (PoolDriver, Client) {
    let (driver, client) = crate::support::pools_fixture::driver_and_client(testbed);
    (driver.shut_down(shut_down_hook(testbed)), client)
}

async fn start_region_with_shut_down_hook() -> (Testbed, PoolDriver, Client) {
    let (testbed, ..) = crate::support::pools_fixture::start_region().await;
    let (driver, client) = driver_with_shut_down_hook(&testbed);
    (testbed, driver, client)
}

/// Runs `service`, and returns its events and the serviced hostnames. Asserts that at most one machine is tested at a
/// time.
async fn run_service(
    testbed: &Testbed,
    driver: &PoolDriver,
    file: &PoolsDocument,
    options: &ServiceOptions,
) -> (String, Result<Vec<String>, sdk_transport::Error>) {
    let mut service = driver.service(file, options);
    let mut log = String::new();
    while let Some(event) = service.next().await {
        log.push_str(&format!("{event}\n"));
        let region = testbed.region().machines();
        let members = region.iter().filter(|it| is_lab_member(it));
        let away = members.filter(|it| it.status == "Testing");
        assert!(away.count() <= 1, "{log}");
    }
    let ended = service.finish().await;
    (log, ended.map(|serviced| serviced.machines))
}

#[tokio::test(start_paused = true)]
async fn machines_are_restarted_one_at_a_time() {
    let (testbed, driver, client) = start_region_with_shut_down_hook().await;
    let file = storage_pool(3, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    let members: Vec<String> = allocated_hostnames(&client).await.into_iter().collect();
    let options = ServiceOptions::new();
    let preview = driver.preview_service(&file, &options).await.unwrap();
    assert!(
        preview.feasible() && preview.machines == members,
        "{preview}"
    );

    testbed.history().clear();
    let (log, machines) = run_service(&testbed, &driver, &file, &options).await;
    assert_eq!(machines.unwrap(), members, "{log}");
    assert_no_power_cuts(&testbed);
    let members = self::allocated_machines(&client).await;
    let soft_shutdown = members.iter().filter(|it| it.power_type == "ipmi").count();
    let requests = testbed.history().requests();
    let switched = |op: &str| {
        let op = format!("op={op}");
        requests.iter().filter(|it| it.query.contains(&op)).count()
    };
    assert_eq!(
        (switched("power_off"), switched("power_on")),
        (soft_shutdown, 3),
        "{log}"
    );
    for machine in members {
        assert_eq!(machine.status, NodeStatus::Deployed);
        let annotations = machine.workload_annotations;
        assert!(
            !annotations.contains_key("palette-maas.service"),
            "{annotations:?}"
        );
    }
    // The pools are still up to date.
    let preview = driver.preview(&file).await.unwrap();
    assert!(preview.steps.is_empty(), "{preview}");
}

#[tokio::test(start_paused = true)]
async fn run_stopped_by_a_failed_hardware_test_can_be_resumed() {
    let (testbed, driver, client) = start_region_with_shut_down_hook().await;
    let file = storage_pool(6, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    let (by_hand, members): (Vec<Machine>, Vec<Machine>) = allocated_machines(&client)
        .await
        .into_iter()
        .partition(|it| it.power_type == "manual");
    assert!(!by_hand.is_empty() && members.len() == 4);
    // MAAS could not power these machines on again.
    let restart = ServiceOptions::new();
    let preview = driver.preview_service(&file, &restart).await.unwrap();
    let preview = format!("{preview:#}");
    for machine in &by_hand {
        let skipped = format!("skipping {}: MAAS has no power control", machine.hostname);
        assert!(preview.contains(&skipped), "{preview}");
    }
    let third = &members[2].hostname;
    let region = testbed.region();
    region.fail_test(third, "memtester", "bit 3 is stuck\n", Some(1));
    let options = ServiceOptions::new().tests(["memtester"]);

    let (log, failed) = run_service(&testbed, &driver, &file, &options).await;
    let error = failed.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState, "{error}: {log}");
    let text = error.to_string();
    assert!(
        text.contains("bit 3 is stuck") && text.contains("the same call"),
        "{text}"
    );
    let fourth = &members[3].hostname;
    assert!(
        !log.contains(&format!("{fourth} (storage): testing")),
        "{log}"
    );
    // An `apply` in the meantime does not touch the failed machine.
    let (other, _) = driver_with_shut_down_hook(&testbed);
    other.apply(&file).await.unwrap();
    assert_eq!(allocated_machines(&client).await.len(), 6);

    let preview = driver.preview_service(&file, &options).await.unwrap();
    assert_eq!(preview.machines, [third.clone(), fourth.clone()]);
    let (log, machines_done) = run_service(&testbed, &driver, &file, &options).await;
    assert_eq!(machines_done.unwrap().len(), 4, "{log}");
    let tests = log
        .lines()
        .filter(|line| line.contains(": testing ("))
        .count();
    assert_eq!(tests, 2, "a machine was tested twice: {log}");
    let machines = allocated_machines(&client).await;
    let machines = machines.iter().filter(|it| it.power_type != "manual");
    // All machines have now passed the test.
    let mut lately = options.clone();
    lately.older_than_s = Some(30 * 86_400);
    let preview = driver.preview_service(&file, &lately).await.unwrap();
    assert!(preview.machines.is_empty(), "{preview}");
    for (machine, before) in machines.zip(&members) {
        assert_eq!(machine.status, NodeStatus::Deployed);
        assert_eq!(
            (&machine.system_id, &machine.owner),
            (&before.system_id, &before.owner)
        );
    }
    assert_no_power_cuts(&testbed);
}

#[tokio::test(start_paused = true)]
async fn destructive_or_unknown_tests_are_rejected_before_any_write() {
    let (testbed, driver, client) = start_region_with_shut_down_hook().await;
    let file = storage_pool(2, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    testbed.history().clear();
    for (test, expected) in [
        ("badblocks-destructive", "it overwrites disks"),
        ("nothing-like-it", r#""nothing-like-it" not found in MAAS"#),
    ] {
        let options = ServiceOptions::new().tests([test]);
        let error = driver.service(&file, &options).await.unwrap_err();
        assert!(error.to_string().contains(expected), "{error}");
    }
    let mut unknown = ServiceOptions::new();
    unknown.pools = Some(vec!["sorage".to_owned()]);
    let error = driver.service(&file, &unknown).await.unwrap_err();
    assert!(error.to_string().contains("available: storage"), "{error}");
    let requests = testbed.history().requests();
    assert!(requests.iter().all(|request| request.method == "GET"));
    assert_eq!(allocated_hostnames(&client).await.len(), 2);
}

struct WorkersFixture {
    testbed: Testbed,
    driver: PoolDriver,
    client: Client,
    kubernetes: FakeKubernetes,
    file: PoolsDocument,
    _folder: TempDir,
}

/// `size` deployed workers, each with one pod of `shop/web`. The disruption budget allows one pod to be unavailable.
async fn start_workers_fixture(size: u32) -> WorkersFixture {
    // Create enough machines with power control.
    let machines = 39 + 4 * size as usize;
    let testbed = Testbed::builder().speed(3000.0).machines(machines).start();
    let testbed = testbed.await.unwrap();
    let (driver, client) = driver_with_shut_down_hook(&testbed);
    let all = client.machines().list(&MachineFilter::new()).await.unwrap();
    for machine in all.iter().filter(|it| it.power_type == "manual") {
        let set = MachineSet::Machine(machine.hostname.clone());
        driver.begin_maintenance(&set).await.unwrap();
    }
    let kubernetes = FakeKubernetes::start().await;
    kubernetes.sync_with_deployments(&testbed);
    kubernetes.sync_with_power_state(&testbed);
    let folder = tempfile::tempdir().unwrap();
    kubernetes.write_kubeconfig(&folder.path().join("workers.kubeconfig"));
    let mut file = storage_pool(size, "a: 1");
    file.document.kubernetes = Some(KubernetesWorkers {
        kubeconfig: "workers.kubeconfig".to_owned(),
        context: None,
    });
    let pool = &mut file.document.pools[0];
    pool.machines.resource_pool = "default".to_owned();
    // The simulated clock runs 3,000 times faster than real time.
    (pool.drain_deadline_s, pool.ready.within_s) = (1_000_000, 1_000_000);
    let path = folder.path().join("pools.yaml");
    let file = PoolsDocument::new(file.document, file.positions, path.to_str().unwrap());
    driver.apply(&file).await.unwrap();
    for _ in 0..size {
        kubernetes.state().add_web_pod();
    }
    kubernetes.state().min_available = size as usize - 1;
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
    fn assert_no_cordon_or_lost_pod(&self) {
        let state = self.kubernetes.state();
        let cordoned = |node: &&Value| node["spec"]["unschedulable"] == true;
        let cordoned: Vec<&Value> = state.nodes.values().filter(cordoned).collect();
        assert!(cordoned.is_empty(), "{cordoned:#?}");
        assert!(state.lost.is_empty(), "{:?}", state.lost);
    }
}

/// A worker counts as restarted once its node reports a new boot ID.
#[tokio::test(start_paused = true)]
async fn workers_are_drained_within_disruption_budgets() {
    let workers = start_workers_fixture(3).await;
    let WorkersFixture {
        driver,
        kubernetes,
        file,
        ..
    } = &workers;
    let boots = || {
        let state = kubernetes.state();
        let boots = state.nodes.values().map(|node| &node["status"]["nodeInfo"]);
        boots.cloned().collect::<Vec<_>>()
    };
    for options in [
        ServiceOptions::new(),
        ServiceOptions::new().tests(["memtester"]),
    ] {
        let before = boots();
        let mut service = driver.service(file, &options);
        while let Some(event) = service.next().await {
            let state = kubernetes.state();
            assert!(
                state.count_running_web_pods() >= state.min_available,
                "{event}"
            );
        }
        assert_eq!(service.finish().await.unwrap().machines.len(), 3);
        assert!(before.iter().all(|boot| !boots().contains(boot)));
        workers.assert_no_cordon_or_lost_pod();
    }
    assert_eq!(allocated_hostnames(&workers.client).await.len(), 3);

    // If no pod can be evicted, the machine stays in service.
    kubernetes.state().min_available = 3;
    let mut hurried = file.clone();
    hurried.document.pools[0].drain_deadline_s = 600;
    let restart = ServiceOptions::new();
    let preview = driver.preview_service(&hurried, &restart).await.unwrap();
    let preview = preview.to_string();
    assert!(
        preview.contains("budget shop/web allows no evictions now"),
        "{preview}"
    );
    let error = driver.service(&hurried, &ServiceOptions::new()).await;
    let error = error.unwrap_err().to_string();
    assert!(
        error.contains("disruption budget shop/web blocks the eviction"),
        "{error}"
    );
    workers.assert_no_cordon_or_lost_pod();
    assert_no_power_cuts(&workers.testbed);
}

/// Afterwards, any value that a user had given the annotation is restored.
#[tokio::test(start_paused = true)]
async fn autoscaler_scale_down_is_disabled_only_while_a_node_is_serviced() {
    const DISABLED: &str = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
    let workers = start_workers_fixture(3).await;
    let of_people = ["", "true", "false"];
    let annotations = || {
        let state = workers.kubernetes.state();
        let annotations = |node: &Value| node["metadata"]["annotations"].clone();
        state.nodes.values().map(annotations).collect::<Vec<_>>()
    };
    for (node, value) in workers.kubernetes.state().nodes.values_mut().zip(of_people) {
        if !value.is_empty() {
            node["metadata"]["annotations"][DISABLED] = value.into();
        }
    }
    let before = annotations();
    let mut service = workers
        .driver
        .service(&workers.file, &ServiceOptions::new());
    let mut away = 0;
    while let Some(event) = service.next().await {
        let state = workers.kubernetes.state();
        for node in state.nodes.values() {
            let is_away = node["spec"]["unschedulable"] == true;
            let value = &node["metadata"]["annotations"][DISABLED];
            assert!(!is_away || value == "true", "{event}: {node:#}");
            away += usize::from(is_away);
        }
    }
    service.finish().await.unwrap();
    assert!(away >= 3, "{away}");
    assert_eq!(annotations(), before);

    // The annotation is also restored if the drain fails.
    workers.kubernetes.state().min_available = 3;
    let mut hurried = workers.file.clone();
    hurried.document.pools[0].drain_deadline_s = 600;
    let refused = workers.driver.service(&hurried, &ServiceOptions::new());
    refused.await.unwrap_err();
    assert_eq!(annotations(), before);
    assert_no_power_cuts(&workers.testbed);
}

/// Each run resumes the previous one: no disruption budget is violated, and no machine stays out of service.
#[tokio::test(start_paused = true)]
async fn each_machine_is_tested_once_even_if_the_run_is_killed_repeatedly() {
    let workers = start_workers_fixture(5).await;
    // The next run waits two simulated minutes for the killed run's requests in flight. A busy test host needs part of
    // that time to deliver them.
    workers.testbed.clock().set_speed(600.0).unwrap();
    let options = ServiceOptions::new().tests(["memtester"]);
    workers.testbed.history().clear();
    // Once all machines are done, the run removes their annotations, after which a new call starts again on purpose.
    let are_all_machines_done = || {
        let machines = workers.testbed.region().machines().into_iter();
        let mut jobs =
            machines.filter_map(|mut machine| machine.annotations.remove("palette-maas.service"));
        let requests = workers.testbed.history().requests().into_iter();
        requests.filter(|it| it.query.contains("op=test")).count() >= 5
            && jobs.all(|job| job.contains("\"done\""))
    };
    let (mut seed, mut calls, mut may_kill) = (372_u64, 0, true);
    let serviced = 'calls: loop {
        calls += 1;
        assert!(calls < 100, "the run does not finish");
        let mut service = workers.driver.service(&workers.file, &options);
        seed = seed.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        let end = tokio::time::sleep(Duration::from_millis(100 + (seed >> 33) % 2100));
        tokio::pin!(end);
        loop {
            tokio::select! {
                () = &mut end, if may_kill => {
                    may_kill = !are_all_machines_done();
                    if may_kill {
                        continue 'calls;
                    }
                }
                event = service.next() => {
                    let state = workers.kubernetes.state();
                    assert!(state.count_running_web_pods() >= state.min_available, "{event:?}");
                    if event.is_none() {
                        break;
                    }
                }
            }
        }
        break service.finish().await.unwrap();
    };
    assert_eq!(serviced.machines.len(), 5);
    assert!(calls > 3, "{calls} calls");
    let requests = workers.testbed.history().requests();
    let tests = requests.iter().filter(|it| it.query.contains("op=test"));
    let mut tested: Vec<&str> = tests.map(|it| &*it.path).collect();
    tested.sort_unstable();
    let count = tested.len();
    tested.dedup();
    assert_eq!((count, tested.len()), (5, 5), "after {calls} calls");
    workers.assert_no_cordon_or_lost_pod();
    assert_no_power_cuts(&workers.testbed);
}

/// A machine that fails its tests is marked as broken before deployment, and another machine is allocated instead.
#[tokio::test(start_paused = true)]
async fn new_machines_must_pass_hardware_tests_before_deployment() {
    // With a running clock, a slow poll could miss one of the status changes.
    let fixture = PoolsFixture::start().await;
    let (testbed, driver, client) = (fixture.testbed, fixture.admin, fixture.maas);
    let plain = storage_pool(3, "a: 1");
    let preview = driver.preview(&plain).await.unwrap();
    let (_, first) = preview.steps.first().unwrap();
    let names = testbed.region().machines();
    let bad = names.iter().find(|it| first.contains(&*it.hostname));
    let bad = bad.unwrap().hostname.clone();
    let region = testbed.region();
    region.fail_test(&bad, "memtester", "bit 3 is stuck\n", None);

    let mut file = storage_pool(3, "a: 1");
    file.document.pools[0].tests = vec!["memtester".to_owned()];
    let preview = driver.preview(&file).await.unwrap().to_string();
    assert!(
        preview.contains("does not include the hardware tests")
            && preview.contains("tests: memtester"),
        "{preview}"
    );
    file.document.pools[0].tests = vec!["memtest".to_owned()];
    let preview = driver.preview(&file).await.unwrap().to_string();
    assert!(
        preview.contains(r#"test script or tag "memtest" not found"#),
        "{preview}"
    );
    file.document.pools[0].tests = vec!["memtester".to_owned()];
    let mut applying = driver.apply(&file);
    let mut log = String::new();
    while let Some(event) = applying.next().await {
        log.push_str(&format!("{event}\n"));
    }
    applying.finish().await.unwrap();
    assert!(log.contains("bit 3 is stuck"), "{log}");
    let members = allocated_machines(&client).await;
    let (failed, members): (Vec<&Machine>, Vec<&Machine>) =
        members.iter().partition(|it| it.hostname == bad);
    assert_eq!(failed[0].status, NodeStatus::Broken, "{log}");
    assert_eq!(members.len(), 3, "{log}");
    assert!(members.iter().all(|it| it.status == NodeStatus::Deployed));
    for machine in &members {
        let steps = [
            "Allocated → Testing",
            "Testing → Allocated",
            "Allocated → Deploying",
        ];
        let places =
            steps.map(|step| log.rfind(&format!("{}: MAAS status {step}", machine.hostname)));
        assert!(places[0].is_some() && places.is_sorted(), "{log}");
    }

    // Other controllers find nothing to do, and the machine is free again once it is marked as fixed.
    let other = PoolDriver::new(client.clone());
    assert!(other.preview(&file).await.unwrap().steps.is_empty());
    assert!(other.preview(&plain).await.unwrap().steps.is_empty());
    assert!(
        log.contains(&format!("mark-fixed {}`", failed[0].system_id)),
        "{log}"
    );
    region.pass_tests(&bad);
    client
        .machine(&failed[0].system_id)
        .mark_fixed(None)
        .await
        .unwrap();
    driver.delete("lab").await.unwrap();
    let all_machines = client.machines().list(&MachineFilter::new()).await.unwrap();
    assert!(
        all_machines
            .iter()
            .all(|it| it.status != NodeStatus::Deployed || it.workload_annotations.is_empty())
    );
    let fixed = all_machines.iter().find(|it| it.hostname == bad).unwrap();
    assert!(fixed.status == NodeStatus::Ready && fixed.workload_annotations.is_empty());
}

/// The timeout applies at any step. The next call resumes with the machine that is out of service.
#[tokio::test(start_paused = true)]
async fn timeout_error_names_the_machine_that_is_out_of_service() {
    let (testbed, driver, client) = start_region_with_shut_down_hook().await;
    let file = storage_pool(2, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    let members: Vec<String> = allocated_hostnames(&client).await.into_iter().collect();
    let hurried = |seconds: u64| {
        let watch = WatchOptions::new().interval(Duration::from_secs(20));
        driver
            .clone()
            .watch(watch.timeout(Duration::from_secs(seconds)))
    };
    for options in [
        ServiceOptions::new(),
        ServiceOptions::new().tests(["memtester"]),
    ] {
        // Run slowly enough that the first machine is taken out of service, but is not back before the timeout.
        testbed.clock().set_speed(100.0).unwrap();
        let began_ms = testbed.clock().now_millis();
        let error = hurried(300).service(&file, &options).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
        let expected = format!("out of service: {}", members[0]);
        assert!(error.to_string().contains(&expected), "{error}");
        let passed_ms = testbed.clock().now_millis() - began_ms;
        assert!(passed_ms < 600_000, "{passed_ms} ms");

        testbed.clock().set_speed(3000.0).unwrap();
        let serviced = driver.service(&file, &options).await.unwrap();
        assert_eq!(serviced.machines, members);
    }
    let mut between = ServiceOptions::new();
    between.between_s = 100_000;
    let error = hurried(50_000).service(&file, &between).await.unwrap_err();
    let error = error.to_string();
    assert!(error.contains("out of service: none"), "{error}");
    assert_no_power_cuts(&testbed);
}

#[tokio::test(start_paused = true)]
async fn rolling_restart_succeeds_on_maas_without_vm_host_support() {
    let (testbed, driver, _) = start_region_with_shut_down_hook().await;
    let file = storage_pool(1, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    let removed = FaultKind::Status {
        status: 410,
        retry_after: None,
        body: Some("VM host (KVM) support has been removed from MAAS.".to_owned()),
    };
    let removed = Fault::new("GET", "/MAAS/api/2.0/vm-hosts/", removed);
    let _fault = inject_fault(&testbed, removed);
    let serviced = driver.service(&file, &ServiceOptions::new()).await;
    assert_eq!(serviced.unwrap().machines.len(), 1);
    assert_no_power_cuts(&testbed);
}

#[tokio::test(start_paused = true)]
async fn hardware_test_selected_by_tag_passes_only_if_all_tagged_scripts_pass() {
    let (testbed, driver, client) = start_region_with_shut_down_hook().await;
    let file = storage_pool(1, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    let due = async |test: &str| {
        let mut options = ServiceOptions::new().tests([test]);
        options.older_than_s = Some(30 * 86_400);
        let preview = driver.preview_service(&file, &options).await.unwrap();
        assert!(preview.feasible(), "{preview}");
        preview.machines.len() == 1
    };
    let test = async |test: &str| {
        let options = ServiceOptions::new().tests([test]);
        driver.service(&file, &options).await.unwrap();
    };
    test("7z").await;
    assert!(!due("7z").await && due("cpu").await);
    test("cpu").await;
    assert!(!due("cpu").await);
    // MAAS tags each script with its own hardware type only.
    let tagged = CreateScript::new()
        .kind(ScriptType::Testing)
        .hardware_type(HardwareType::Cpu);
    let scripts = client.scripts();
    let text = "#!/bin/sh\ntrue\n";
    scripts.create("new-one", text, &tagged).await.unwrap();
    assert!(due("cpu").await);
    assert_no_power_cuts(&testbed);
}

/// Machines that are unavailable for other reasons count, both at the start and during the run.
#[tokio::test(start_paused = true)]
async fn already_unavailable_machines_count_toward_the_parallel_restart_limit() {
    let (testbed, driver, client) = start_region_with_shut_down_hook().await;
    let file = storage_pool(6, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    let mut members = allocated_machines(&client).await;
    members.retain(|it| it.power_type != "manual");
    let [first, second, third, fourth] = &*members else {
        panic!("{members:?}");
    };
    let refused = async |options: &ServiceOptions, reason: &str| {
        assert_no_power_cuts(&testbed);
        testbed.history().clear();
        let error = driver.service(&file, options).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Refused, "{error}");
        assert!(
            error.hint().unwrap().ends_with("raise `max_parallel` to 2"),
            "{error}"
        );
        let error = error.to_string();
        assert!(
            error.contains("; unavailable: ") && error.contains(reason),
            "{error}"
        );
        let requests = testbed.history().requests();
        assert!(requests.iter().all(|request| request.method == "GET"));
    };
    let restart = ServiceOptions::new();
    let mut two = restart.clone();
    two.max_parallel = Some(2);

    let maintained = MachineSet::Machine(first.hostname.clone());
    driver.begin_maintenance(&maintained).await.unwrap();
    let reason = format!("{} (in maintenance)", first.hostname);
    refused(&restart, &reason).await;
    driver.end_maintenance(&maintained).await.unwrap();
    let locked = client.machine(&first.system_id);
    locked.lock(None).await.unwrap();
    refused(&restart, &format!("{} (locked in MAAS)", first.hostname)).await;

    // One more machine may be unavailable, until maintenance uses up that allowance. The machine in maintenance is
    // skipped.
    let mut service = driver.service(&file, &two);
    let mut log = String::new();
    while let Some(event) = service.next().await {
        let event = event.to_string();
        if event.contains(&format!("{} (storage): restarting", second.hostname)) {
            let last = MachineSet::Machine(fourth.hostname.clone());
            driver.begin_maintenance(&last).await.unwrap();
        } else if event.contains("too many machines are unavailable") {
            locked.unlock(None).await.unwrap();
        }
        log.push_str(&format!("{event}\n"));
    }
    let serviced = service.finish().await.unwrap();
    let expected = [&second.hostname, &third.hostname];
    assert_eq!(
        serviced.machines.iter().collect::<Vec<_>>(),
        expected,
        "{log}"
    );
    assert!(log.contains("too many machines are unavailable"), "{log}");
    let skipped = format!("{} (storage): skipped: in maintenance", fourth.hostname);
    assert!(log.contains(&skipped), "{log}");
    let last = MachineSet::Machine(fourth.hostname.clone());
    driver.end_maintenance(&last).await.unwrap();

    // A machine that failed its tests counts as unavailable in later calls.
    let region = testbed.region();
    region.fail_test(&first.hostname, "memtester", "bit 3 is stuck\n", Some(1));
    let tests = ServiceOptions::new().tests(["memtester"]);
    driver.service(&file, &tests).await.unwrap_err();
    refused(&restart, "out of service for another test run: memtester").await;
    let serviced = driver.service(&file, &two).await.unwrap();
    assert!(!serviced.machines.contains(&first.hostname), "{serviced}");
    let serviced = driver.service(&file, &tests).await.unwrap();
    assert!(serviced.machines.contains(&first.hostname), "{serviced}");
    assert_no_power_cuts(&testbed);
}

/// MAAS cuts the power of a running machine to start a test, so the machine has to be off by then.
#[tokio::test(start_paused = true)]
async fn machine_is_shut_down_gracefully_before_hardware_tests() {
    let (testbed, driver, client) = crate::support::pools_fixture::start_region().await;
    let file = storage_pool(2, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    // MAAS can request a soft shutdown through IPMI, but not through Redfish.
    let mut names = Vec::new();
    for (machine, kind) in allocated_machines(&client)
        .await
        .iter()
        .zip(["ipmi", "redfish"])
    {
        let mut update = MachineUpdate::new();
        update.power_type = Some(kind.to_owned());
        let parameters = PowerParameters::new().with("power_address", "10.250.9.9");
        update.power_parameters = Some(parameters.with("power_user", "a").with("power_pass", "b"));
        client
            .machine(&machine.system_id)
            .update(&update)
            .await
            .unwrap();
        names.push(machine.hostname.clone());
    }
    let mut options = ServiceOptions::new().tests(["memtester"]);
    let refused = format!("cannot shut down {} gracefully", names[1]);
    for options in [&options, &ServiceOptions::new()] {
        testbed.history().clear();
        let error = driver.service(&file, options).await.unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Refused);
        assert!(error.to_string().contains(&refused), "{error}");
        // The rest of this test follows both suggestions.
        let hint = error.hint().unwrap();
        assert!(
            hint.contains("`shut_down`") && hint.contains("`allow_power_cut`"),
            "{hint}"
        );
        assert_eq!(write_summaries(&testbed), Vec::<String>::new());
    }
    options.allow_power_cut = true;
    let preview = driver.preview_service(&file, &options).await.unwrap();
    let cut = format!(
        "warning: {} will be powered off without a graceful shutdown [W_POWER_CUT]",
        names[1]
    );
    assert!(preview.to_string().contains(&cut), "{preview}");

    // MAAS powers the machine off, but its response times out.
    let late = FaultKind::Status {
        status: 500,
        retry_after: None,
        body: Some("timed out".to_owned()),
    };
    let late = Fault::new("POST", "*/machines/*", late)
        .op("power_off")
        .deed_done();
    let _fault = inject_fault(&testbed, late);
    let (log, outcome) = run_service(&testbed, &driver, &file, &options).await;
    outcome.unwrap();
    let (soft_shutdown, cut) = (&names[0], &names[1]);
    let down = log.find(&format!("{soft_shutdown} (storage): shutting down"));
    assert!(
        down.is_some() && down < log.find(&format!("{soft_shutdown} (storage): testing")),
        "{log}"
    );
    assert_eq!(power_cut_hostnames(&testbed), std::slice::from_ref(cut));

    // A `shut_down` hook can shut down the Redfish machine.
    testbed.history().clear();
    options.allow_power_cut = false;
    let careful = driver.shut_down(shut_down_hook(&testbed));
    let preview = careful.preview_service(&file, &options).await.unwrap();
    assert!(!preview.to_string().contains("W_POWER_CUT"), "{preview}");
    for options in [options, ServiceOptions::new()] {
        let (log, outcome) = run_service(&testbed, &careful, &file, &options).await;
        outcome.unwrap();
        assert!(
            log.contains(&format!("{cut} (storage): shutting down")),
            "{log}"
        );
    }
    assert_no_power_cuts(&testbed);
}

#[tokio::test(start_paused = true)]
async fn machine_that_cannot_be_restarted_is_skipped_by_following_the_hint() {
    let (testbed, driver, client) = start_region_with_shut_down_hook().await;
    let file = storage_pool(2, "a: 1");
    create_pools(&testbed, &driver, &file).await;
    let members = allocated_machines(&client).await;
    let rescued = client.machine(&members[0].system_id);
    rescued.rescue_mode().await.unwrap();
    let mut options = ServiceOptions::new();
    let error = driver
        .service(&file, &options)
        .await
        .unwrap_err()
        .to_string();
    assert!(
        error.contains("begin_maintenance(") && error.contains("`max_parallel`"),
        "{error}"
    );

    let set = MachineSet::Machine(members[0].hostname.clone());
    driver.begin_maintenance(&set).await.unwrap();
    options.max_parallel = Some(2);
    let serviced = driver.service(&file, &options).await.unwrap();
    assert_eq!(serviced.machines, [&*members[1].hostname]);
}

repeat_with_adopted_members!(
    machines_are_restarted_one_at_a_time,
    destructive_or_unknown_tests_are_rejected_before_any_write,
    timeout_error_names_the_machine_that_is_out_of_service,
    rolling_restart_succeeds_on_maas_without_vm_host_support,
    hardware_test_selected_by_tag_passes_only_if_all_tagged_scripts_pass,
    machine_is_shut_down_gracefully_before_hardware_tests,
    machine_that_cannot_be_restarted_is_skipped_by_following_the_hint,
);
