//! Waits for machines that fail without an event, change their owner, or have late events.

use std::sync::Mutex;
use std::time::Duration;

use futures_util::StreamExt;
use maas_client::{
    AllocateOptions, Client, DeployOptions, MachineFilter, NodeStatus, ReleaseOptions,
};
use sdk_transport::{Error, ErrorKind, WaitOptions};
use testbed::{Fault, FaultKind, Testbed};

use crate::support::pools_fixture::{PoolsFixture, lab_document};
use crate::support::profiles_fixture::assert_contains;
use crate::support::simulated_time::{maas_client, maas_client_with_key, testbed_builder};

const HOST: &str = "node09";

async fn start(version: &str) -> (Testbed, Client) {
    let testbed = testbed_builder()
        .maas_version(version)
        .start()
        .await
        .unwrap();
    let maas = maas_client(&testbed);
    (testbed, maas)
}

/// Starts a deployment whose BMC does not respond. Returns the result of the wait, and how long it took.
async fn wait_with_dead_bmc(version: &str, options: &WaitOptions) -> (Error, i64) {
    let (testbed, maas) = start(version).await;
    let machine = maas.machine(HOST);
    testbed
        .region()
        .fail_next_deploy(HOST, "an earlier failure");
    machine
        .deploy(&DeployOptions::new().wait(true))
        .await
        .unwrap_err();
    machine
        .release(&ReleaseOptions::new().wait(true))
        .await
        .unwrap();

    testbed.region().fail_power_actions(HOST, true);
    machine.deploy(&DeployOptions::new()).await.unwrap();
    let start = testbed.clock().now();
    let error = machine.wait_deployed(options).await.unwrap_err();
    (error, testbed.clock().now().duration_since(start).as_secs())
}

#[tokio::test]
async fn silent_failure_is_noticed_within_30_seconds_and_before_a_timeout() {
    let often = WaitOptions::new().delays(Duration::from_secs(1), Duration::from_secs(1));
    let (_, fails_after_s) = wait_with_dead_bmc("3.7", &often).await;

    let (error, waited_s) = wait_with_dead_bmc("3.6", &WaitOptions::new()).await;
    assert!(waited_s <= fails_after_s + 30, "{waited_s} s");
    let text = error.to_string();
    assert_contains(&text, &["records no reason", "check its BMC"]);
    assert!(
        !text.contains("install.log") && !text.contains("earlier"),
        "{text}"
    );

    let timeout = Duration::from_secs(fails_after_s.unsigned_abs() + 1);
    let (error, _) = wait_with_dead_bmc("3.6", &WaitOptions::new().timeout(timeout)).await;
    assert_eq!(error.kind(), ErrorKind::FailedState);
}

#[tokio::test]
async fn dead_bmc_fails_the_request_on_maas_3_5() {
    let (testbed, maas) = start("3.5").await;
    testbed.region().fail_power_actions(HOST, true);
    let error = maas
        .machine(HOST)
        .deploy(&DeployOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.status(), Some(500), "{error}");
}

/// Runs `wait`. After its first poll, the machine is released, and `other` allocates it.
async fn take_during<T>(
    testbed: &Testbed,
    other: &Client,
    wait: impl AsyncFnOnce(WaitOptions) -> T,
) -> T {
    let (sender, polled) = tokio::sync::oneshot::channel();
    let sender = Mutex::new(Some(sender));
    let options = WaitOptions::new().timeout(Duration::from_secs(600));
    let options = options.on_progress(move |_| {
        if let Some(sender) = sender.lock().unwrap().take() {
            sender.send(()).unwrap();
        }
    });

    let mut waiting = std::pin::pin!(wait(options));
    tokio::select! {
        biased;
        _ = polled => {}
        _ = &mut waiting => panic!("the wait has ended at once"),
    }
    let machine = testbed.region().machine_named(HOST).unwrap();
    testbed.region().release(&machine.system_id, false).unwrap();
    testbed.clock().advance(Duration::from_secs(90)).await;
    other
        .machines()
        .allocate(&AllocateOptions::new().hostname(HOST))
        .await
        .unwrap();
    waiting.await
}

#[tokio::test]
async fn every_wait_allows_for_a_new_owner() {
    for (is_admin, is_same_user) in [(true, false), (false, false), (true, true)] {
        for goal in ["released", "deployed", "ready"] {
            let (testbed, admin) = start("3.5").await;
            let user = maas_client_with_key(&testbed, testbed.maas_user_api_key());
            let own = if is_admin { &admin } else { &user };
            let other = if is_admin == is_same_user {
                &admin
            } else {
                &user
            };
            let deploy = DeployOptions::new().wait(goal != "deployed");
            let machine = own.machine(own.machine(HOST).deploy(&deploy).await.unwrap().system_id);

            let result = take_during(&testbed, other, async |options| match goal {
                "released" => machine.wait_released(&options).await.map(|it| it.is_some()),
                "deployed" => machine.wait_deployed(&options).await.map(|_| true),
                _ => machine.wait_ready(&options).await.map(|_| true),
            })
            .await;
            match (goal, result) {
                ("released", Ok(is_visible)) => assert_eq!(is_visible, is_admin),
                ("deployed", Err(error)) => {
                    assert_eq!(error.kind(), ErrorKind::FailedState, "{error}");
                }
                ("ready", Err(error)) => assert_contains(error, &["timed out", "allocated again"]),
                other => panic!("{is_admin} {is_same_user}: {other:?}"),
            }
        }
    }
}

#[tokio::test]
async fn refused_read_is_no_evidence_of_a_release() {
    for refused in ["*/machines/*", "*/machines/ID/"] {
        let (testbed, maas) = start("3.5").await;
        let deploy = DeployOptions::new().wait(true);
        let system_id = maas.machine(HOST).deploy(&deploy).await.unwrap().system_id;
        let path = refused.replace("ID", &system_id);
        let forbidden = FaultKind::Status {
            status: 403,
            retry_after: None,
            body: None,
        };
        let refusal = Fault::new("GET", &path, forbidden).after(1);
        testbed.faults().inject(refusal);

        let machine = maas.machine(&system_id);
        let error = machine
            .wait_released(&WaitOptions::new())
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::Forbidden, "{refused}: {error}");
    }
}

#[tokio::test]
async fn watch_reports_a_change_whose_event_becomes_visible_late() {
    let (testbed, maas) = start("3.6").await;
    let filter = MachineFilter::new()
        .status([NodeStatus::Allocated])
        .hostname([HOST, "node11"]);
    let allocate = async |host: &str| {
        maas.machines()
            .allocate(&AllocateOptions::new().hostname(host))
            .await
            .unwrap()
    };
    allocate("node11").await;
    let mut changes = maas.machines().watch(&filter);
    assert_eq!(changes.next().await.unwrap().unwrap().hostname, "node11");

    let start = testbed.clock().now();
    testbed.region().delay_events(Duration::from_secs(12));
    allocate(HOST).await;
    testbed.region().delay_events(Duration::ZERO);
    allocate("node02").await;

    assert_eq!(changes.next().await.unwrap().unwrap().hostname, HOST);
    assert!(testbed.clock().now().duration_since(start).as_secs() < 30);
}

#[tokio::test]
async fn result_names_the_member_that_was_locked_during_the_update() {
    for minutes in [1, 10, 20] {
        let fixture = PoolsFixture::start().await;
        let first = fixture
            .admin
            .apply(&lab_document(4, "jammy", ""))
            .await
            .unwrap();
        let mut update = fixture.admin.apply(&lab_document(4, "noble", ""));
        fixture
            .run_for(&mut update, Duration::from_secs(minutes * 60))
            .await;

        let is_old = |name: &&String| testbed_series(&fixture, name) == "jammy";
        let locked = first
            .look
            .nodes
            .iter()
            .map(|node| &node.name)
            .rfind(is_old)
            .unwrap();
        fixture.maas.machine(locked).lock(None).await.unwrap();
        let text = update.await.unwrap().to_string();
        let last = text.lines().last().unwrap();
        assert_contains(last, &["partly updated", locked]);
    }
}

fn testbed_series(fixture: &PoolsFixture, hostname: &str) -> String {
    fixture
        .testbed
        .region()
        .machine_named(hostname)
        .unwrap()
        .distro_series
}
