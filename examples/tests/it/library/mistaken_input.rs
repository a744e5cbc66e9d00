//! Values that a program has parsed or restored never do something else than they say.

use palette_maas::maas::{AfterFailure, DeployAny, MachineUpdate, PowerParameters, UserData};
use palette_maas::palette::{CloudAccountOptions, ClusterState, MaasCredentials};
use palette_maas::{ErrorKind, WaitOptions};
use serde_json::{from_value, json};

use super::{maas_builder, palette_builder, start};

#[tokio::test(start_paused = true)]
async fn masked_secret_is_not_written_back() {
    let (servers, _connection) = start().await;
    let machine = maas_builder(&servers).build().unwrap().machine("node01");
    let original = PowerParameters::new().with("power_pass", "hunter2");
    let restored: PowerParameters = from_value(json!(original)).unwrap();
    let error = machine
        .update(&MachineUpdate::new().power_parameters(restored))
        .await
        .unwrap_err();
    assert!(error.message().contains("mask"), "{error}");

    assert!(from_value::<UserData>(json!(UserData::from("#cloud-config"))).is_err());

    let account = CloudAccountOptions::new(
        "lab",
        "maas-gateway",
        MaasCredentials::new(servers.maas_url(), "***"),
    );
    let error = palette_builder(&servers)
        .build()
        .unwrap()
        .cloud_accounts()
        .create(&account)
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
    assert!(
        servers
            .history()
            .requests()
            .iter()
            .all(|request| request.method == "GET")
    );
}

#[tokio::test(start_paused = true)]
async fn other_spellings_are_parsed_and_an_unknown_action_allocates_nothing() {
    assert_eq!("running".parse(), Ok(ClusterState::Running));
    assert_eq!("Mark-Broken".parse(), Ok(AfterFailure::MarkBroken));

    let (servers, _connection) = start().await;
    let machines = maas_builder(&servers).build().unwrap().machines();
    let options = DeployAny::new().after_failure(AfterFailure::from("kep"));
    let error = machines
        .deploy_any(&options, &WaitOptions::new())
        .await
        .unwrap_err();
    assert!(error.message().contains("`after_failure`"), "{error}");
    assert!(servers.history().requests().is_empty());
}
