//! Hardware that commissioning discovers in newly added machines.

use std::time::Duration;

use serde_json::{Value, json};
use testbed::Testbed;

use crate::common::{MaasClient, start_paused_testbed};
use crate::hardware::machine::field_values;

/// Adds a machine, waits until it is commissioned and returns it.
async fn add_and_commission(testbed: &Testbed, form: &str) -> Value {
    let maas = MaasClient::new(testbed);
    let made = maas.post_json("machines/", form).await;
    assert_eq!(made["status_name"], "Commissioning", "{form}");
    testbed.clock().advance(Duration::from_secs(1200)).await;
    let system_id = made["system_id"].as_str().expect("an identifier");
    let machine = maas.get(&format!("machines/{system_id}/")).await;
    assert_eq!(machine["status_name"], "Ready", "{form}");
    machine
}

#[tokio::test]
async fn commissioning_finds_hardware_so_that_a_new_machine_can_be_deployed() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let machine = add_and_commission(
        &testbed,
        "architecture=amd64/generic&power_type=manual&mac_addresses=52:54:00:de:ad:01&mac_addresses=52:54:00:de:ad:02",
    )
    .await;
    assert!(machine["cpu_count"].as_u64() >= Some(2), "{machine}");
    assert!(machine["memory"].as_u64() >= Some(4096), "{machine}");
    assert_eq!(machine["storage_test_status_name"], "Passed");
    assert_eq!(
        field_values(&machine["boot_disk"]["partitions"], "bootable"),
        [&json!(true), &json!(false)]
    );
    let cards = machine["interface_set"].as_array().expect("cards");
    let modes: Vec<_> = cards
        .iter()
        .map(|card| field_values(&card["links"], "mode"))
        .collect();
    assert_eq!(modes, [[&json!("auto")], [&json!("link_up")]]);

    let item = format!("machines/{}/", machine["system_id"].as_str().expect("id"));
    let results = maas
        .get(&format!("nodes/{}results/current-testing/", &item[9..]))
        .await;
    assert_eq!(
        results["results"].as_array().map(Vec::len),
        machine["physicalblockdevice_set"].as_array().map(Vec::len),
        "a test for each disk"
    );
    maas.post_json(&format!("{item}?op=deploy"), "").await;
    testbed.clock().advance(Duration::from_secs(1200)).await;
    assert_eq!(maas.get(&item).await["status_name"], "Deployed");
}

#[tokio::test]
async fn commissioning_keeps_the_declared_cpu_and_memory() {
    let testbed = start_paused_testbed().await;
    let form =
        "power_type=ipmi&power_parameters_power_address=10.0.1.99&cpu_count=64&memory=131072";
    let machine = add_and_commission(&testbed, form).await;
    assert_eq!(
        (&machine["cpu_count"], &machine["memory"]),
        (&json!(64), &json!(131_072))
    );
    // The request specified neither an architecture nor NICs.
    assert_eq!(machine["architecture"], "amd64/generic");
    assert!(machine["boot_interface"]["mac_address"].is_string());
}

#[tokio::test]
async fn a_machine_that_is_added_again_has_the_same_hardware() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let old = maas.get("machines/?hostname=node04").await[0].clone();
    let id = old["system_id"].as_str().expect("an identifier");
    assert_eq!(maas.delete(&format!("machines/{id}/")).await, 204);
    let mac = old["boot_interface"]["mac_address"]
        .as_str()
        .expect("address");
    let form = format!("architecture=amd64&power_type=manual&mac_addresses={mac}&hostname=again");
    let new = add_and_commission(&testbed, &form).await;
    for field in ["cpu_count", "memory", "storage", "bios_boot_method"] {
        assert_eq!(new[field], old[field], "{field}");
    }
    assert_eq!(
        new["boot_interface"]["links"][0]["subnet"],
        old["boot_interface"]["links"][0]["subnet"]
    );
}

#[tokio::test]
async fn boot_interface_uses_the_default_link_type() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let setting = "name=default_boot_interface_link_type&value=static";
    maas.post("maas/?op=set_config", setting).await;
    let id = testbed
        .region()
        .machine_named("node05")
        .expect("node05")
        .system_id;
    let machine = maas
        .post_json(
            &format!("machines/{id}/?op=restore_networking_configuration"),
            "",
        )
        .await;
    let link = &machine["boot_interface"]["links"][0];
    assert_eq!(link["mode"], "static");
    assert!(link["ip_address"].is_string(), "{link}");
}
