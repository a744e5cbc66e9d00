//! Tests that `borrow` releases exactly its own machines, however its scope ends.

use std::time::Duration;

use maas_client::{
    AllocateOptions, Client, DeployAny, DeployOptions, Error, ErrorKind, MachineFilter,
    ReleaseOptions, WaitOptions,
};
use sdk_transport::CancellationToken;
use testbed::{Fault, FaultKind, Testbed};

use crate::operations::client_with_key;

const CANDIDATES: [&str; 2] = ["node01", "node02"];

async fn start() -> (Testbed, Client) {
    let testbed = Testbed::builder()
        .speed(500.0)
        .healthy(true)
        .start()
        .await
        .unwrap();
    let maas = client_with_key(&testbed, testbed.maas_api_key());
    (testbed, maas)
}

fn options() -> DeployAny {
    DeployAny::new().machines(MachineFilter::new().hostname(CANDIDATES))
}

fn wait() -> WaitOptions {
    WaitOptions::new().delays(Duration::from_secs(10), Duration::from_secs(10))
}

fn allocated(testbed: &Testbed) -> Vec<String> {
    let machines = testbed.region().machines().into_iter();
    let held = machines.filter(|it| {
        CANDIDATES.contains(&&*it.hostname) && !["Ready", "Releasing"].contains(&&*it.status)
    });
    held.map(|it| it.hostname).collect()
}

async fn until(condition: impl Fn() -> bool) {
    let poll = async {
        while !condition() {
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
    };
    tokio::time::timeout(Duration::from_secs(60), poll)
        .await
        .unwrap();
}

#[tokio::test(start_paused = true)]
async fn machines_are_released_after_success_even_if_a_response_is_lost() {
    let (testbed, maas) = start().await;
    testbed.faults().inject(
        Fault::new("POST", "*", FaultKind::Garbage)
            .op("release")
            .deed_done()
            .times(1),
    );
    // The future can be spawned.
    let task = tokio::spawn(async move {
        maas.machines()
            .borrow(2, &options(), &wait(), async |machines| {
                Ok::<_, Error>(machines[1].status_name.clone())
            })
            .await
    });
    assert_eq!(task.await.unwrap().unwrap(), "Deployed");
    assert!(allocated(&testbed).is_empty());
}

#[tokio::test(start_paused = true)]
async fn machines_are_released_if_the_closure_or_the_deployment_fails() {
    for (count, expected) in [
        (2, ErrorKind::InvalidInput),
        (3, ErrorKind::NoMatchingMachine),
    ] {
        let (testbed, maas) = start().await;
        let result = maas
            .machines()
            .borrow(count, &options(), &wait(), async |_| {
                Err::<(), _>(Error::invalid_input("failed"))
            })
            .await;
        assert_eq!(result.unwrap_err().kind(), expected);
        assert!(allocated(&testbed).is_empty());
    }
}

#[tokio::test(start_paused = true)]
async fn cancellation_waits_for_requests_in_flight_before_it_releases() {
    for operation in ["allocate", "deploy"] {
        let (testbed, maas) = start().await;
        testbed
            .faults()
            .inject(Fault::new("POST", "*", FaultKind::Delay { ms: 300 }).op(operation));
        let (token, machines, options) = (CancellationToken::new(), maas.machines(), options());
        let wait = wait().cancel(token.clone());
        let cancel = async {
            until(|| testbed.faults().list()[0].happened > 0).await;
            token.cancel();
        };
        let borrow = machines.borrow(2, &options, &wait, async |_| {
            std::future::pending::<Result<(), Error>>().await
        });
        assert_eq!(
            tokio::join!(borrow, cancel).0.unwrap_err().kind(),
            ErrorKind::Cancelled
        );
        tokio::time::sleep(Duration::from_millis(400)).await;
        assert!(allocated(&testbed).is_empty(), "{operation}");
    }
}

#[tokio::test(start_paused = true)]
async fn dropped_future_releases_in_the_background() {
    let (testbed, maas) = start().await;
    let task = tokio::spawn(async move {
        maas.machines()
            .borrow(2, &options(), &wait(), async |_| {
                std::future::pending::<Result<(), Error>>().await
            })
            .await
    });
    until(|| allocated(&testbed).len() == 2).await;
    task.abort();
    until(|| allocated(&testbed).is_empty()).await;
}

#[tokio::test(start_paused = true)]
async fn reallocated_and_adopted_machines_are_not_released() {
    for deployment in [DeployOptions::new(), DeployOptions::new().agent_name("ci")] {
        let (testbed, maas) = start().await;
        let result = maas
            .machines()
            .borrow(
                2,
                &options().deployment(deployment),
                &wait(),
                async |machines| {
                    let first = maas.machine(&machines[0]);
                    first.release(&ReleaseOptions::new()).await?;
                    first.wait_released(&wait()).await?;
                    maas.machines()
                        .allocate(
                            &AllocateOptions::new()
                                .system_id(&machines[0].system_id)
                                .agent_name("ci"),
                        )
                        .await?;
                    let member =
                        [("palette-maas.node".to_owned(), "lab/web/web-1".to_owned())].into();
                    maas.machine(&machines[1])
                        .set_workload_annotations(&member)
                        .await
                },
            )
            .await;
        result.unwrap();
        assert_eq!(allocated(&testbed), CANDIDATES);
    }
}

#[tokio::test(start_paused = true)]
async fn release_that_fails_at_the_bmc_is_reported_and_does_not_stop_the_others() {
    let (testbed, maas) = start().await;
    let result = maas
        .machines()
        .borrow(2, &options(), &wait(), async |_| {
            testbed.region().lose_power_controller("node01", true);
            Ok::<_, Error>(())
        })
        .await;
    let system_id = maas.machines().find("node01").await.unwrap().system_id;
    assert_eq!(
        result.unwrap_err().details().unwrap()["not_released"],
        serde_json::json!([system_id])
    );
    assert_eq!(allocated(&testbed), ["node01"]);
}
