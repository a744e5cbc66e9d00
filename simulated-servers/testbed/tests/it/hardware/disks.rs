//! Which disks keep their data after MAAS's storage preseed or erase script runs.

use std::time::Duration;

use reqwest::Method;
use serde_json::Value;
use testbed::Testbed;
use testbed::maas::Disk;

use super::machine::{Machine, each};
use crate::common::{self, Maas, start};

const NAME: &str = "node12";

fn disks(testbed: &Testbed) -> Vec<Disk> {
    testbed.region().disks(NAME).expect("node12")
}

fn survivors(testbed: &Testbed) -> Vec<String> {
    let disks = disks(testbed).into_iter();
    disks
        .filter(|disk| disk.survived)
        .map(|disk| disk.name)
        .collect()
}

fn path(testbed: &Testbed) -> String {
    let machine = testbed.region().machine_named(NAME).expect("node12");
    format!("machines/{}/", machine.system_id)
}

async fn pass(testbed: &Testbed, seconds: u64) {
    testbed.clock().advance(Duration::from_secs(seconds)).await;
}

async fn forget_disk(testbed: &Testbed, maas: &Maas, name: &str) {
    let machine = testbed.region().machine_named(NAME).expect("node12");
    let path = format!("nodes/{}/blockdevices/{name}/", machine.system_id);
    let answer = maas.request(Method::DELETE, &path).send().await;
    assert_eq!(answer.expect("answer").status().as_u16(), 204);
}

/// MAAS, `preseed_storage.py`: every physical disk that MAAS knows is wiped, even if the layout does not use it.
#[tokio::test]
async fn a_deployment_clears_every_disk_that_maas_knows_and_no_other() {
    let testbed = start().await;
    let maas = Maas::new(&testbed);
    let path = path(&testbed);
    assert_eq!(survivors(&testbed), ["sda", "sdb"]);
    maas.post_json(&format!("{path}?op=deploy"), "distro_series=jammy")
        .await;
    assert_eq!(survivors(&testbed), ["sda", "sdb"], "it is still off");
    pass(&testbed, 1200).await;
    let second = disks(&testbed).remove(1);
    assert!(second.known && !second.survived, "nothing was put on it");
    assert_eq!(
        second.wiped_by.as_deref(),
        Some("deployment of ubuntu/jammy")
    );
    assert!(second.wiped_at_ms < Some(testbed.clock().now_millis()));

    maas.post_json(&format!("{path}?op=release"), "").await;
    pass(&testbed, 120).await;
    testbed.region().fill_disks(NAME).expect("node12");
    forget_disk(&testbed, &maas, "sdb").await;
    maas.post_json(&format!("{path}?op=deploy"), "").await;
    pass(&testbed, 1200).await;
    assert_eq!(survivors(&testbed), ["sdb"]);
    assert!(!disks(&testbed)[1].known, "only the machine has it");
}

/// MAAS, `release_scripts/maas_wipe.py`: the disks to erase are those that the machine's kernel lists.
#[tokio::test]
async fn erasing_reaches_the_disks_that_maas_forgot() {
    let testbed = start().await;
    let maas = Maas::new(&testbed);
    let path = path(&testbed);
    forget_disk(&testbed, &maas, "sdb").await;
    maas.post_json(&format!("{path}?op=deploy"), "").await;
    pass(&testbed, 1200).await;
    assert_eq!(survivors(&testbed), ["sdb"]);
    maas.post_json(&format!("{path}?op=release"), "quick_erase=true")
        .await;
    pass(&testbed, 300).await;
    let forgotten = disks(&testbed).remove(1);
    assert_eq!(forgotten.wiped_by.as_deref(), Some("disk erasing"));
    assert!(!forgotten.known);
}

/// MAAS, `builtin_scripts/hooks.py`: commissioning and hardware sync make an entry for every disk that they find.
#[tokio::test]
async fn a_forgotten_disk_comes_back_with_its_content() {
    let testbed = start().await;
    let maas = Maas::new(&testbed);
    let path = path(&testbed);
    let machine = Machine::new(&testbed, NAME);
    machine.put("blockdevices/sda/", "name=root").await;
    for (act, lasts) in [
        ("?op=commission", 1200),
        ("?op=deploy&enable_hw_sync=true", 2100),
    ] {
        forget_disk(&testbed, &maas, "sdb").await;
        let (op, form) = act.split_once('&').unwrap_or((act, ""));
        maas.post_json(&format!("{path}{op}"), form).await;
        pass(&testbed, lasts).await;
        let second = disks(&testbed).remove(1);
        assert!(second.known && second.survived, "{act}");
        let shown = maas.get(&path).await["physicalblockdevice_set"][1].clone();
        assert_eq!(
            (&shown["name"], shown["filesystem"].is_null()),
            (&Value::from("sdb"), true)
        );
    }
    let disks = machine.get("blockdevices/").await;
    assert_eq!(each(&disks, "name"), ["sda", "sdb"], "as they are found");
}

/// MAAS, `models/node.py`: storage is not configured for a deployment to memory.
#[tokio::test]
async fn memory_deployments_and_failed_starts_clear_nothing() {
    let testbed = start().await;
    let maas = Maas::new(&testbed);
    maas.post_json(
        &format!("{}?op=deploy", path(&testbed)),
        "ephemeral_deploy=true",
    )
    .await;
    pass(&testbed, 1200).await;
    assert_eq!(survivors(&testbed), ["sda", "sdb"]);
    let region = testbed.region();
    let unpowered = region.machine_named("node23").expect("node23").system_id;
    region.deploy(&unpowered, "").expect("it is free");
    pass(&testbed, 1200).await;
    let disks = region.disks("node23").expect("node23");
    assert!(disks.iter().all(|disk| disk.survived));
}

/// MAAS, `testing_scripts/fio.py`: marked as destructive, it writes on the disk.
#[tokio::test]
async fn a_destructive_test_clears_the_disk_it_tests() {
    let testbed = start().await;
    let maas = Maas::new(&testbed);
    maas.post_json(
        &format!("{}?op=test", path(&testbed)),
        "testing_scripts=fio&fio_storage=sdb",
    )
    .await;
    assert_eq!(survivors(&testbed), ["sda"]);
    assert_eq!(disks(&testbed)[1].wiped_by.as_deref(), Some("test fio"));
}

#[tokio::test]
async fn other_processes_ask_for_disks_too() {
    let testbed = start().await;
    let url = |name: &str| format!("{}/_testbed/machines/{name}/disks", testbed.palette_url());
    let http = common::http();
    let shown: Value = http
        .get(url(NAME))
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
        http.post(url(NAME))
            .send()
            .await
            .expect("answer")
            .status()
            .as_u16(),
        200
    );
}
