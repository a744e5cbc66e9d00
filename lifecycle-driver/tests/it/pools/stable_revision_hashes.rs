//! Revisions do not depend on how a document or its user data is saved, or on the release that deployed the machines.

use std::collections::BTreeMap;
use std::fs;

use lifecycle_driver::pools::{PoolDriver, PoolsDocument};
use maas_client::{Client, MachineFilter};
use serde_json::Value;

use crate::support::pools_fixture::{allocated_hostnames, start_region, storage_pool};

const TEXT: &str = "#cloud-config\npackages: [jq]\n";

const DOCUMENT: &str = "schema_version: 1\nname: lab\npools:\n  - {name: web, size: 1, image: ubuntu/jammy, user_data: cloud.yaml}\n";

async fn assert_up_to_date(driver: &PoolDriver, file: &PoolsDocument, variant: &str) {
    let preview = driver.preview(file).await.unwrap();
    assert!(
        preview.feasible && preview.plan.steps.is_empty(),
        "{variant}: {preview}"
    );
}

async fn set_revision(client: &Client, revision: &str) {
    let members = MachineFilter::new().agent_name(["palette-maas.lab".to_owned()]);
    for machine in &client.machines().list(&members).await.unwrap() {
        let machine = client.machine(&machine.system_id);
        let annotations =
            BTreeMap::from([("palette-maas.revision".to_owned(), revision.to_owned())]);
        machine
            .set_workload_annotations(&annotations)
            .await
            .unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn user_data_encoding_and_line_endings_do_not_replace_machines() {
    let (_testbed, driver, client) = start_region().await;
    let folder = tempfile::tempdir().unwrap();
    let (document, data) = (
        folder.path().join("pools.yaml"),
        folder.path().join("cloud.yaml"),
    );
    fs::write(&document, DOCUMENT).unwrap();
    fs::write(&data, TEXT).unwrap();
    let file = PoolsDocument::read(&document).unwrap();
    driver.apply(&file).await.unwrap();

    let wide: Vec<u8> = ["\u{feff}", TEXT]
        .concat()
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    for (saved, how) in [
        (TEXT.replace('\n', "\r\n").into_bytes(), "CRLF"),
        (
            ["\u{feff}", TEXT].concat().into_bytes(),
            "a byte order mark",
        ),
        (TEXT.trim_end().as_bytes().to_vec(), "no last line end"),
        (wide, "UTF-16"),
    ] {
        fs::write(&data, saved).unwrap();
        assert_up_to_date(&driver, &file, how).await;
    }

    // These are the revisions that an earlier release stored for each variant of the text.
    fs::write(&data, TEXT).unwrap();
    let stored = include_str!("../../../../tests/fixtures/stored-revisions/revisions.json");
    let stored: Value = serde_json::from_str(stored).unwrap();
    let pools = stored["pools"].as_array().unwrap().iter();
    let same = pools.filter(|it| {
        it["document"]["name"]
            .as_str()
            .unwrap()
            .starts_with("user-data")
    });
    let mut count = 0;
    for stored in same {
        set_revision(&client, stored["revisions"]["web"][0].as_str().unwrap()).await;
        assert_up_to_date(&driver, &file, &stored["document"]["name"].to_string()).await;
        count += 1;
    }
    assert_eq!(count, 6);

    fs::write(&data, TEXT.replace("jq", "yq")).unwrap();
    let preview = driver.preview(&file).await.unwrap();
    assert_eq!(
        preview.releases.len(),
        1,
        "another meaning replaces it: {preview}"
    );
}

/// MAAS also accepts an Ubuntu release by version number, and without the `ubuntu/` prefix.
#[tokio::test(start_paused = true)]
async fn ubuntu_version_number_and_codename_are_the_same_image() {
    let (_testbed, driver, client) = start_region().await;
    let mut file = storage_pool(2, "a: 1");
    file.document.pools[0].image = "ubuntu/22.04".to_owned();
    driver.apply(&file).await.unwrap();
    let first = allocated_hostnames(&client).await;
    for image in ["22.04", "ubuntu/jammy", "jammy"] {
        file.document.pools[0].image = image.to_owned();
        let preview = driver.preview(&file).await.unwrap();
        assert!(preview.feasible && preview.steps.is_empty(), "{preview}");
        driver.apply(&file).await.unwrap();
    }
    assert_eq!(allocated_hostnames(&client).await, first);
}
