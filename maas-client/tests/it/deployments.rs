//! Tests batch deployments in which machines fail, time out, or are allocated by other processes.

#![allow(clippy::unwrap_used)]

use std::time::Duration;

use futures_util::StreamExt;
use maas_client::{
    AfterFailure, AllocateOptions, ChangeKind, Client, DeployAny, DeployOptions, Error, ErrorKind,
    MachineFilter, NodeStatus, StorageLayout, StorageLayoutOptions, WaitOptions,
};
use testbed::{Fault, FaultKind, Testbed, maas::Timings};

use crate::in_process_transport::InProcessTransport;
use crate::operations::client_with_key;

async fn start_testbed() -> (Testbed, Client) {
    let mut timings = Timings::default();
    timings.deploy = Duration::from_secs(600);
    let testbed = Testbed::builder()
        .speed(1000.0)
        .seed(1)
        .healthy(true)
        .timings(timings)
        .start()
        .await
        .unwrap();
    let client = client_with_key(&testbed, testbed.maas_api_key());
    (testbed, client)
}

fn deploy_options_for<const N: usize>(hostnames: [&str; N]) -> DeployAny {
    DeployAny::new()
        .machines(MachineFilter::new().hostname(hostnames))
        .deployment(DeployOptions::new().distro_series("jammy"))
}

async fn machine_status(maas: &Client, hostname: &str) -> NodeStatus {
    maas.machines().find(hostname).await.unwrap().status
}

fn hostnames_in_details(error: &Error, part: &str) -> Vec<String> {
    let entries = error.details().unwrap()[part].as_array().unwrap();
    let names = entries
        .iter()
        .map(|entry| entry["hostname"].as_str().unwrap());
    names.map(str::to_owned).collect()
}

/// Returns the evidence of why no machine matches.
fn no_match_evidence(error: &maas_client::Error) -> String {
    let mut evidence = error.evidence().iter();
    let reason = evidence.find(|(label, _)| label == "reason");
    reason.unwrap().1.to_string()
}

#[tokio::test(start_paused = true)]
async fn a_machine_that_fails_is_replaced_and_an_undeployable_machine_is_skipped() {
    let (testbed, maas) = start_testbed().await;
    let bare = maas.machine(&maas.machines().find("node01").await.unwrap());
    let blank = StorageLayoutOptions::new();
    bare.set_storage_layout(StorageLayout::Blank, &blank)
        .await
        .unwrap();
    testbed
        .region()
        .fail_next_deploy("node02", "no DHCP answer");
    let wanted = deploy_options_for(["node01", "node02", "node03", "node04", "node05"])
        .after_failure(AfterFailure::MarkBroken)
        .concurrency(2);
    testbed.history().clear();
    let wait = WaitOptions::new();
    let done = maas.machines().deploy(3, &wanted, &wait).await.unwrap();
    let mut deployed: Vec<_> = done
        .machines
        .iter()
        .map(|it| it.hostname.as_str())
        .collect();
    deployed.sort_unstable();
    assert_eq!(deployed, ["node03", "node04", "node05"]);
    assert!(
        done.machines
            .iter()
            .all(|it| it.status == NodeStatus::Deployed)
    );
    assert_eq!(done.failed[0].hostname, "node02");
    assert_eq!(done.failed[0].reason, "no DHCP answer");
    assert_eq!(done.skipped[0].hostname, "node01");
    assert_eq!(done.skipped[0].problems[0].code, "root_filesystem");
    assert_eq!(machine_status(&maas, "node01").await, NodeStatus::Ready);
    assert_eq!(machine_status(&maas, "node02").await, NodeStatus::Broken);

    // Two rounds of deployments take 20 minutes. Machines are listed only after an event, or every two minutes.
    let requests = testbed.history().requests();
    let lists = requests
        .iter()
        .filter(|it| it.method == "GET" && it.path.ends_with("/machines/"));
    assert!(lists.count() < 40, "{requests:#?}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn timed_out_machine_is_released_instead_of_marked_broken() {
    let (testbed, maas) = start_testbed().await;
    testbed
        .region()
        .slow_deploy("node01", Duration::from_secs(7200));
    let wanted = deploy_options_for(["node01", "node02"]).after_failure(AfterFailure::MarkBroken);
    let wait = WaitOptions::new().timeout(Duration::from_secs(900));
    let none_waited_for = wanted.clone().free_timeout(Duration::ZERO);
    let error = maas
        .machines()
        .deploy(2, &none_waited_for, &wait)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
    assert!(error.message().contains("timed out after 15m"), "{error}");
    assert!(
        error.message().contains("deployed only 1 of 2 machines"),
        "{error}"
    );
    assert_eq!(hostnames_in_details(&error, "machines"), ["node02"]);
    assert_eq!(hostnames_in_details(&error, "failed"), ["node01"]);
    assert_eq!(error.details().unwrap()["missing"], 1);
    let late = maas.machine(&maas.machines().find("node01").await.unwrap());
    late.wait_released(&WaitOptions::new()).await.unwrap();
    assert_eq!(machine_status(&maas, "node01").await, NodeStatus::Ready);
    assert_eq!(machine_status(&maas, "node02").await, NodeStatus::Deployed);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn deployment_recovers_from_lost_responses() {
    let (testbed, maas) = start_testbed().await;
    for (operation, is_done) in [
        ("allocate", true),
        ("allocate", false),
        ("deploy", true),
        ("deploy", false),
    ] {
        let mut fault = Fault::new("POST", "*", FaultKind::ResetAfterHeaders)
            .op(operation)
            .times(1);
        if is_done {
            fault = fault.deed_done();
        }
        testbed.faults().inject(fault);
        let wait = WaitOptions::new();
        let wanted = deploy_options_for(["node01"]);
        let done = maas.machines().deploy_any(&wanted, &wait).await;
        let done = done.unwrap_or_else(|error| panic!("{operation}, {is_done}: {error}"));
        assert_eq!(done.failed, []);
        let machine = maas.machine(&done.machine);
        machine.release(&Default::default()).await.unwrap();
        machine.wait_released(&wait).await.unwrap();
        testbed.faults().clear();
    }
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn deployment_survives_maas_restart() {
    let (testbed, maas) = start_testbed().await;
    let unavailable = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    let restart = async {
        testbed.clock().sleep(Duration::from_secs(200)).await;
        testbed.faults().inject(Fault::new("*", "*", unavailable));
        testbed.clock().sleep(Duration::from_secs(200)).await;
        testbed.faults().clear();
    };
    let (wanted, wait) = (deploy_options_for(["node01", "node02"]), WaitOptions::new());
    let machines = maas.machines();
    let (done, ()) = tokio::join!(machines.deploy(2, &wanted, &wait), restart);
    assert_eq!(done.unwrap().machines.len(), 2);
    let refused = machines.deploy(9, &wanted.attempts(3), &wait).await;
    assert_eq!(refused.unwrap_err().kind(), ErrorKind::InvalidInput);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn wait_continues_through_proxy_503_errors() {
    let (testbed, maas) = start_testbed().await;
    let wanted = AllocateOptions::new().hostname("node01");
    let machine = maas.machines().allocate(&wanted).await.unwrap();
    let handle = maas.machine(&machine);
    handle.deploy(&DeployOptions::new()).await.unwrap();
    let unavailable = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: Some("no healthy upstream".to_owned()),
    };
    // Inject far more failures than the retry limit of a single call.
    testbed
        .faults()
        .inject(Fault::new("GET", "*", unavailable).times(40));
    let deployed = handle.wait_deployed(&WaitOptions::new()).await.unwrap();
    assert_eq!(deployed.status, NodeStatus::Deployed);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn watch_resumes_after_maas_restart() {
    let (testbed, maas) = start_testbed().await;
    let free = MachineFilter::new()
        .hostname("node01")
        .status(NodeStatus::Ready);
    let mut watch = maas.machines().watch(&free);
    assert_eq!(watch.next().await.unwrap().unwrap().hostname, "node01");
    let unavailable = FaultKind::Status {
        status: 503,
        retry_after: None,
        body: None,
    };
    let restart = async {
        testbed
            .faults()
            .inject(Fault::new("*", "*", unavailable.clone()));
        testbed.clock().sleep(Duration::from_secs(300)).await;
        testbed.faults().clear();
        let taken = AllocateOptions::new().hostname("node01");
        maas.machines().allocate(&taken).await.unwrap();
    };
    let (gone, ()) = tokio::join!(watch.next(), restart);
    let gone = gone.unwrap().unwrap();
    assert_eq!(
        (gone.kind, gone.hostname.as_str()),
        (ChangeKind::Removed, "node01")
    );
    testbed.faults().inject(Fault::new("*", "*", unavailable));
    let error = watch.next().await.unwrap().unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Unavailable, "{error}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_machine_that_another_user_allocates_is_replaced() {
    let (testbed, maas) = start_testbed().await;
    let taken = maas.machines().find("node01").await.unwrap().system_id;
    let region = testbed.region();
    let reallocation = async {
        while region.machine(&taken).unwrap().status != "Deploying" {
            testbed.clock().sleep(Duration::from_secs(1)).await;
        }
        region.release(&taken, false).unwrap();
        while region.allocate(&taken, "user1", "").is_err() {
            testbed.clock().sleep(Duration::from_secs(1)).await;
        }
    };
    let (wanted, wait) = (deploy_options_for(["node01", "node02"]), WaitOptions::new());
    let machines = maas.machines();
    let (done, ()) = tokio::join!(machines.deploy(1, &wanted, &wait), reallocation);
    let done = done.unwrap();
    assert_eq!(done.machines[0].hostname, "node02");
    assert!(
        done.failed[0].reason.contains("another user or process"),
        "{:?}",
        done.failed
    );
    let machine = maas.machines().find("node01").await.unwrap();
    assert_eq!(
        (machine.status, machine.owner.as_deref()),
        (NodeStatus::Allocated, Some("user1"))
    );
    testbed.stop().await;
}

/// The action of another process after an operator has released the deploying machine.
#[derive(Clone, Copy, Debug)]
enum CompetingAction {
    Allocates,
    Deploys,
}

#[tokio::test(start_paused = true)]
async fn machine_reallocated_by_same_user_is_neither_returned_nor_released() {
    let (testbed, maas) = start_testbed().await;
    let own_name = deploy_options_for(["node01"]);
    let shared_name = own_name.clone().deployment(
        DeployOptions::new()
            .distro_series("jammy")
            .agent_name("fleet"),
    );
    for (wanted, agent_name, next) in [
        (&own_name, "other", CompetingAction::Allocates),
        (&own_name, "other", CompetingAction::Deploys),
        (&shared_name, "other", CompetingAction::Deploys),
        (&shared_name, "fleet", CompetingAction::Allocates),
        (&shared_name, "fleet", CompetingAction::Deploys),
    ] {
        let taken = maas.machines().find("node01").await.unwrap().system_id;
        let region = testbed.region();
        let reallocation = async {
            while region.machine(&taken).unwrap().status != "Deploying" {
                testbed.clock().sleep(Duration::from_secs(1)).await;
            }
            region.release(&taken, false).unwrap();
            let options = AllocateOptions::new()
                .system_id(&taken)
                .agent_name(agent_name);
            while maas.machines().allocate(&options).await.is_err() {
                testbed.clock().sleep(Duration::from_secs(1)).await;
            }
            if let CompetingAction::Deploys = next {
                let noble = DeployOptions::new().distro_series("noble");
                maas.machine(&taken).deploy(&noble).await.unwrap();
            }
        };
        let (machines, wait) = (maas.machines(), WaitOptions::new());
        let (done, ()) = tokio::join!(machines.deploy(1, wanted, &wait), reallocation);
        let error = done.unwrap_err();
        assert_eq!(
            hostnames_in_details(&error, "machines"),
            [""; 0],
            "{agent_name} {next:?}"
        );
        assert!(
            error.message().contains("another user or process"),
            "{error}"
        );
        let machine = maas.machine(&taken);
        let now = machine.get().await.unwrap();
        assert_eq!(now.owner.as_deref(), Some("admin"), "{agent_name} {next:?}");
        assert!(
            matches!(
                now.status,
                NodeStatus::Allocated | NodeStatus::Deploying | NodeStatus::Deployed
            ),
            "{agent_name} {next:?}: {}",
            now.status
        );
        machine.release(&Default::default()).await.unwrap();
        machine.wait_released(&wait).await.unwrap();
    }
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn deployed_machines_are_found_by_agent_name() {
    let (testbed, maas) = start_testbed().await;
    let deployment = DeployOptions::new()
        .distro_series("jammy")
        .agent_name("fleet");
    let wanted = deploy_options_for(["node01", "node02"]).deployment(deployment);
    let wait = WaitOptions::new();
    maas.machines().deploy(2, &wanted, &wait).await.unwrap();
    let fleet = MachineFilter::new().agent_name("fleet");
    assert_eq!(maas.machines().list(&fleet).await.unwrap().len(), 2);
    // On a second run, the error lists the machines that already have this agent name.
    let error = maas.machines().deploy(2, &wanted, &wait).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NoMatchingMachine, "{error}");
    let one = AllocateOptions::new()
        .hostname("node01")
        .agent_name("fleet");
    let of_one = maas.machines().allocate(&one).await.unwrap_err();
    for error in [error, of_one] {
        let reason = no_match_evidence(&error);
        assert!(
            reason.contains("is already set on node01 (Deployed), node02 (Deployed); "),
            "{error}"
        );
        assert!(reason.contains("`wait_deployed`"), "{error}");
    }
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn deployed_machine_reallocated_during_batch_is_replaced() {
    let (testbed, maas) = start_testbed().await;
    testbed
        .region()
        .slow_deploy("node02", Duration::from_secs(1800));
    let first = maas.machines().find("node01").await.unwrap().system_id;
    let region = testbed.region();
    let reallocation = async {
        while region.machine(&first).unwrap().status != "Deployed" {
            testbed.clock().sleep(Duration::from_secs(5)).await;
        }
        // Give the batch time to observe that the first machine is Deployed.
        testbed.clock().sleep(Duration::from_secs(60)).await;
        region.release(&first, false).unwrap();
        while region.allocate(&first, "admin", "other").is_err() {
            testbed.clock().sleep(Duration::from_secs(1)).await;
        }
    };
    let (wanted, wait) = (
        deploy_options_for(["node01", "node02", "node03"]),
        WaitOptions::new(),
    );
    let machines = maas.machines();
    let (done, ()) = tokio::join!(machines.deploy(2, &wanted, &wait), reallocation);
    let done = done.unwrap();
    let mut deployed: Vec<_> = done.machines.iter().map(|it| &*it.hostname).collect();
    deployed.sort_unstable();
    assert_eq!(deployed, ["node02", "node03"]);
    assert_eq!(machine_status(&maas, "node01").await, NodeStatus::Allocated);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_deployment_can_wait_for_a_machine_to_be_released() {
    let (testbed, maas) = start_testbed().await;
    let busy = maas
        .machines()
        .allocate(&AllocateOptions::new().hostname("node01"))
        .await
        .unwrap();
    let wanted = deploy_options_for(["node01"]);
    let error = maas
        .machines()
        .deploy_any(&wanted, &WaitOptions::new())
        .await;
    let error = error.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NoMatchingMachine);
    assert_eq!(no_match_evidence(&error), "node01 is Allocated");

    let patient = WaitOptions::new().timeout(Duration::from_secs(3600));
    let release = async {
        testbed.clock().sleep(Duration::from_secs(600)).await;
        testbed.region().release(&busy.system_id, false).unwrap();
    };
    let machines = maas.machines();
    let (done, ()) = tokio::join!(machines.deploy_any(&wanted, &patient), release);
    assert_eq!(done.unwrap().machine.hostname, "node01");

    // Fail early if no such machine exists, and otherwise wait only until the timeout.
    testbed.clock().set_speed(100.0).unwrap();
    let began = testbed.clock().now();
    let missing = machines
        .deploy_any(&deploy_options_for(["node99"]), &patient)
        .await;
    assert_eq!(
        no_match_evidence(&missing.unwrap_err()),
        "no machine matches `hostname`"
    );
    assert!(testbed.clock().now().duration_since(began).as_secs() < 600);
    testbed.clock().set_speed(1000.0).unwrap();
    let soon = WaitOptions::new().timeout(Duration::from_secs(600));
    let error = machines.deploy_any(&wanted, &soon).await.unwrap_err();
    assert!(
        error
            .message()
            .contains("no machine became free within 10m"),
        "{error}"
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn allocation_error_names_the_too_strict_constraint() {
    let (testbed, _) = start_testbed().await;
    let maas = Client::builder(testbed.maas_url())
        .transport(InProcessTransport::new(&testbed))
        .api_key(testbed.maas_api_key().parse().unwrap());
    let maas = maas.build().unwrap();
    let conditions = AllocateOptions::new()
        .min_cpu(16)
        .tags("gpu")
        .zone("zone-a")
        .pool("pool-a");
    let error = maas.machines().allocate(&conditions).await.unwrap_err();
    let first = no_match_evidence(&error);
    assert!(
        first.contains("node14 would match without `zone`"),
        "{error}"
    );
    assert!(first.contains("`min_cpu` "), "{error}");
    // The explanation is cached, so a retry sends only the check for maintenance mode and the allocation request.
    testbed.history().clear();
    let again = maas.machines().allocate(&conditions).await.unwrap_err();
    assert_eq!(no_match_evidence(&again), first);
    assert_eq!(testbed.history().requests().len(), 2);
    testbed.stop().await;
}
