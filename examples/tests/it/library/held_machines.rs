//! A call that fails or is dropped names exactly the machines that it has left allocated.

use std::collections::BTreeSet;
use std::time::Duration;

use palette_maas::maas::{AfterFailure, Client, DeployAny, DeployOptions, MachineFilter};
use palette_maas::{CancellationToken, Error, WaitOptions};
use serde_json::Value;

use super::{capture_log, maas_builder, start};

const MINUTE: Duration = Duration::from_secs(60);
const CALLS: [&str; 3] = ["machines.deploy", "machines.deploy_any", "machine.deploy"];

async fn deploy(call: &str, maas: &Client, wait: &WaitOptions) -> Result<(), Error> {
    let options = DeployOptions::new().agent_name("lease");
    let wanted = DeployAny::new()
        .deployment(options.clone())
        .after_failure(AfterFailure::Keep);
    match call {
        "machines.deploy" => maas.machines().deploy(3, &wanted, wait).await.map(drop),
        "machines.deploy_any" => maas.machines().deploy_any(&wanted, wait).await.map(drop),
        _ => maas
            .machine("node01")
            .deploy(&options.wait(true))
            .await
            .map(drop),
    }
}

async fn list_allocated(maas: &Client) -> BTreeSet<String> {
    let machines = maas
        .machines()
        .list(&MachineFilter::new().agent_name("lease"))
        .await
        .unwrap();
    assert!(!machines.is_empty());
    machines
        .into_iter()
        .map(|machine| machine.system_id)
        .collect()
}

fn list_reported(error: &Error) -> BTreeSet<String> {
    let entries: Vec<_> = match error.details().unwrap() {
        Value::Array(attempts) => attempts
            .iter()
            .filter(|attempt| attempt["allocated"] == true)
            .collect(),
        details => details["allocated"].as_array().unwrap().iter().collect(),
    };
    entries
        .iter()
        .map(|entry| entry["system_id"].as_str().unwrap().to_owned())
        .collect()
}

#[tokio::test(start_paused = true)]
async fn cancelled_call_lists_its_machines() {
    for call in &CALLS[..2] {
        let (servers, _connection) = start().await;
        let maas = maas_builder(&servers).build().unwrap();
        let token = CancellationToken::new();
        let wait = WaitOptions::new().cancel(token.clone());

        let (result, ()) = tokio::join!(deploy(call, &maas, &wait), async {
            tokio::time::sleep(MINUTE).await;
            token.cancel();
        });
        assert_eq!(
            list_reported(&result.unwrap_err()),
            list_allocated(&maas).await,
            "{call}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn failed_call_lists_its_machines() {
    for call in CALLS {
        let (servers, _connection) = start().await;
        let maas = maas_builder(&servers).build().unwrap();
        for machine in maas.machines().list(&MachineFilter::new()).await.unwrap() {
            servers
                .region()
                .fail_next_deploy(&machine.hostname, "the disk is gone");
        }

        let error = deploy(call, &maas, &WaitOptions::new()).await.unwrap_err();
        assert_eq!(list_reported(&error), list_allocated(&maas).await, "{call}");
    }
}

#[tokio::test(start_paused = true)]
async fn only_a_dropped_call_warns_of_its_machines() {
    for call in CALLS {
        for (limit, is_dropped) in [(MINUTE, true), (600 * MINUTE, false)] {
            let (servers, _connection) = start().await;
            let maas = maas_builder(&servers).build().unwrap();
            let log = capture_log(async {
                let result =
                    tokio::time::timeout(limit, deploy(call, &maas, &WaitOptions::new())).await;
                assert_eq!(result.is_err(), is_dropped);
            })
            .await;

            let warnings: String = log.lines().filter(|line| line.contains("WARN")).collect();
            for system_id in list_allocated(&maas).await {
                assert_eq!(
                    warnings.contains(&system_id),
                    is_dropped,
                    "{call}: {warnings}"
                );
            }
        }
    }
}
