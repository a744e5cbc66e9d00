//! User scripts: when they run, and how MAAS stores them.

use std::time::Duration;

use serde_json::json;
use testbed::Testbed;

use crate::common::{MaasClient, start_paused_testbed};

/// Builds the form that uploads a script with embedded metadata.
fn script_upload_form(name: &str, kind: &str) -> String {
    let lines = [
        "#!/bin/bash",
        "# --- Start MAAS 1.0 script metadata ---",
        &format!("# name: {name}"),
        &format!("# script_type: {kind}"),
        "# --- End MAAS 1.0 script metadata ---",
        "true",
    ];
    let text = lines.join("%0A").replace(' ', "%20").replace('#', "%23");
    format!("name={name}&type={kind}&script={text}")
}

#[tokio::test]
async fn requested_release_scripts_run_before_the_machine_is_ready() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    maas.post_json("scripts/", &script_upload_form("goodbye", "release"))
        .await;
    let machine = maas.post_json("machines/?op=allocate", "name=node18").await;
    let id = machine["system_id"].as_str().expect("system_id").to_owned();
    let item = format!("machines/{id}/");
    maas.post_json(&format!("{item}?op=deploy"), "").await;
    testbed.clock().advance(Duration::from_secs(3600)).await;
    assert_eq!(maas.get(&item).await["status_name"], "Deployed");
    let release = format!("{item}?op=release");
    let (status, text) = maas.post_text(&release, "scripts=smartctl-validate").await;
    assert_eq!(status, 400, "{text}");
    assert!(text.contains("Select a valid choice"), "{text}");
    let released = maas.post_json(&release, "scripts=goodbye").await;
    assert_eq!(released["status_name"], "Releasing");
    testbed.clock().advance(Duration::from_secs(3600)).await;
    assert_eq!(maas.get(&item).await["status_name"], "Ready");
    let results = maas.get(&format!("nodes/{id}/results/?type=3")).await;
    let names: Vec<_> = results[0]["results"]
        .as_array()
        .expect("results")
        .iter()
        .map(|result| (&result["name"], &result["status_name"]))
        .collect();
    assert_eq!(names, [(&json!("goodbye"), &json!("Passed"))]);
}

#[tokio::test]
async fn changing_hardware_type_replaces_the_script_tag() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let form = format!(
        "{}&hardware_type=cpu&tags=own",
        script_upload_form("heat", "testing")
    );
    let made = maas.post_json("scripts/", &form).await;
    assert_eq!(made["tags"], json!(["own", "cpu"]));
    let changed = maas.put_json("scripts/heat", "hardware_type=memory").await;
    assert_eq!(changed["tags"], json!(["own", "memory"]));
}

#[tokio::test]
async fn healthy_region_has_a_running_rack_controller() {
    let builder = Testbed::builder().healthy(true).seed(1).paused(true);
    let testbed = builder.start().await.expect("testbed");
    let racks = MaasClient::new(&testbed).get("rackcontrollers/").await;
    let link = &racks[0]["interface_set"][0]["links"][0];
    assert_eq!(link["subnet"]["cidr"], "10.10.0.0/24");
    assert_eq!(racks[0]["ip_addresses"], json!(["10.10.0.2"]));
    let services = racks[0]["service_set"].as_array().expect("services");
    let rackd = services.iter().find(|service| service["name"] == "rackd");
    assert_eq!(rackd.expect("rackd")["status"], "running");
}
