//! Which disks keep their data after MAAS's storage preseed or erase script runs.

use std::time::Duration;

use reqwest::Method;
use serde_json::Value;
use testbed::Testbed;
use testbed::maas::Disk;

use super::machine::{Machine, field_values};
use crate::common::{self, MaasClient, start_paused_testbed};

const HOSTNAME: &str = "node12";

fn machine_disks(testbed: &Testbed) -> Vec<Disk> {
    testbed.region().disks(HOSTNAME).expect("node12")
}

fn intact_disks(testbed: &Testbed) -> Vec<String> {
    let disks = machine_disks(testbed).into_iter();
    disks
        .filter(|disk| disk.survived)
        .map(|disk| disk.name)
        .collect()
}

fn machine_path(testbed: &Testbed) -> String {
    let machine = testbed.region().machine_named(HOSTNAME).expect("node12");
    format!("machines/{}/", machine.system_id)
}

async fn advance_seconds(testbed: &Testbed, seconds: u64) {
    testbed.clock().advance(Duration::from_secs(seconds)).await;
}

async fn delete_disk_record(testbed: &Testbed, maas: &MaasClient, name: &str) {
    let machine = testbed.region().machine_named(HOSTNAME).expect("node12");
    let path = format!("nodes/{}/blockdevices/{name}/", machine.system_id);
    let answer = maas.request(Method::DELETE, &path).send().await;
    assert_eq!(answer.expect("answer").status().as_u16(), 204);
}

/// MAAS, `preseed_storage.py`: every physical disk that MAAS knows is wiped, even if the layout does not use it.
#[tokio::test]
async fn deployment_wipes_only_disks_known_to_maas() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let path = machine_path(&testbed);
    assert_eq!(intact_disks(&testbed), ["sda", "sdb"]);
    maas.post_json(&format!("{path}?op=deploy"), "distro_series=jammy")
        .await;
    assert_eq!(intact_disks(&testbed), ["sda", "sdb"], "it is still off");
    advance_seconds(&testbed, 1200).await;
    let second = machine_disks(&testbed).remove(1);
    assert!(second.known && !second.survived, "nothing was put on it");
    assert_eq!(
        second.wiped_by.as_deref(),
        Some("deployment of ubuntu/jammy")
    );
    assert!(second.wiped_at_ms < Some(testbed.clock().now_millis()));

    maas.post_json(&format!("{path}?op=release"), "").await;
    advance_seconds(&testbed, 120).await;
    testbed.region().fill_disks(HOSTNAME).expect("node12");
    delete_disk_record(&testbed, &maas, "sdb").await;
    maas.post_json(&format!("{path}?op=deploy"), "").await;
    advance_seconds(&testbed, 1200).await;
    assert_eq!(intact_disks(&testbed), ["sdb"]);
    assert!(!machine_disks(&testbed)[1].known, "only the machine has it");
}

/// MAAS, `release_scripts/maas_wipe.py`: the disks to erase are those that the machine's kernel lists.
#[tokio::test]
async fn erase_wipes_disks_that_were_deleted_from_maas() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let path = machine_path(&testbed);
    delete_disk_record(&testbed, &maas, "sdb").await;
    maas.post_json(&format!("{path}?op=deploy"), "").await;
    advance_seconds(&testbed, 1200).await;
    assert_eq!(intact_disks(&testbed), ["sdb"]);
    maas.post_json(&format!("{path}?op=release"), "quick_erase=true")
        .await;
    advance_seconds(&testbed, 300).await;
    let forgotten = machine_disks(&testbed).remove(1);
    assert_eq!(forgotten.wiped_by.as_deref(), Some("disk erasing"));
    assert!(!forgotten.known);
}

/// MAAS, `builtin_scripts/hooks.py`: commissioning and hardware sync make an entry for every disk that they find.
#[tokio::test]
async fn deleted_disk_is_rediscovered_with_its_data() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let path = machine_path(&testbed);
    let machine = Machine::new(&testbed, HOSTNAME);
    machine.put("blockdevices/sda/", "name=root").await;
    for (act, lasts) in [
        ("?op=commission", 1200),
        ("?op=deploy&enable_hw_sync=true", 2100),
    ] {
        delete_disk_record(&testbed, &maas, "sdb").await;
        let (op, form) = act.split_once('&').unwrap_or((act, ""));
        maas.post_json(&format!("{path}{op}"), form).await;
        advance_seconds(&testbed, lasts).await;
        let second = machine_disks(&testbed).remove(1);
        assert!(second.known && second.survived, "{act}");
        let shown = maas.get(&path).await["physicalblockdevice_set"][1].clone();
        assert_eq!(
            (&shown["name"], shown["filesystem"].is_null()),
            (&Value::from("sdb"), true)
        );
    }
    let disks = machine.get("blockdevices/").await;
    assert_eq!(
        field_values(&disks, "name"),
        ["sda", "sdb"],
        "as they are found"
    );
}

/// MAAS, `models/node.py`: storage is not configured for a deployment to memory.
#[tokio::test]
async fn ephemeral_deployments_and_failed_boots_wipe_no_disks() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    maas.post_json(
        &format!("{}?op=deploy", machine_path(&testbed)),
        "ephemeral_deploy=true",
    )
    .await;
    advance_seconds(&testbed, 1200).await;
    assert_eq!(intact_disks(&testbed), ["sda", "sdb"]);
    let region = testbed.region();
    let unpowered = region.machine_named("node23").expect("node23").system_id;
    region.deploy(&unpowered, "").expect("it is free");
    advance_seconds(&testbed, 1200).await;
    let disks = region.disks("node23").expect("node23");
    assert!(disks.iter().all(|disk| disk.survived));
}

/// MAAS, `testing_scripts/fio.py`: the script is marked as destructive, and writes to the disk.
#[tokio::test]
async fn a_destructive_test_clears_the_disk_it_tests() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    maas.post_json(
        &format!("{}?op=test", machine_path(&testbed)),
        "testing_scripts=fio&fio_storage=sdb",
    )
    .await;
    assert_eq!(intact_disks(&testbed), ["sda"]);
    assert_eq!(
        machine_disks(&testbed)[1].wiped_by.as_deref(),
        Some("test fio")
    );
}

#[tokio::test]
async fn control_api_lists_disks() {
    let testbed = start_paused_testbed().await;
    let url = |name: &str| format!("{}/_testbed/machines/{name}/disks", testbed.palette_url());
    let http = common::http_client();
    let shown: Value = http
        .get(url(HOSTNAME))
        .send()
        .await
        .expect("answer")
        .json()
        .await
        .expect("JSON");
    assert_eq!(
        (&shown[1]["name"], &shown[1]["survived"], &shown[1]["known"]),
        (&"sdb".into(), &true.into(), &true.into())
    );
    let missing = http.get(url("nope")).send().await.expect("answer");
    assert_eq!(missing.status().as_u16(), 404);
    assert_eq!(
        http.post(url(HOSTNAME))
            .send()
            .await
            .expect("answer")
            .status()
            .as_u16(),
        200
    );
}
