//! Setup for replays: additional objects in the recorded regions, and unrecorded requests between exchanges.

use std::time::Duration;

use reqwest::Client;
use serde_json::{Value, json};
use testbed::maas::Timings;
use testbed::{Region, Testbed};

use super::recording::{Recording, oauth_header};

/// Unrecorded requests between two exchanges of the first folder: the next exchange, the method, the path and the form.
/// A hostname in braces stands for its machine.
/// They allocated, released and repaired machines to prepare the next exchange, as the recorded responses show.
pub(crate) const UNRECORDED_REQUESTS: &[(u32, &str, &str, &str)] = &[
    (
        151,
        "POST",
        "account/?op=create_authorisation_token",
        "name=recorder",
    ),
    (357, "POST", "account/prefs/sshkeys/", "key=ssh-rsa+AAAA"),
    (357, "DELETE", "account/prefs/sshkeys/1/", ""),
    (
        475,
        "PUT",
        "machines/{rec-machine-user1}/",
        "power_type=manual",
    ),
    (510, "POST", "machines/{rec-machine-json}/?op=release", ""),
    (511, "POST", "machines/{node05}/?op=release", ""),
    (512, "POST", "machines/{node05}/?op=release", ""),
    (513, "POST", "machines/{node05}/?op=release", ""),
    (544, "POST", "machines/{rec-machine-json}/?op=release", ""),
    (595, "POST", "machines/{node09}/?op=release", ""),
    (597, "POST", "machines/{node09}/?op=release", ""),
    (610, "POST", "machines/?op=allocate", "name=node23"),
    (611, "POST", "machines/?op=allocate", "name=node24"),
    (615, "POST", "machines/{node23}/?op=release", ""),
    (616, "POST", "machines/{node23}/?op=release", ""),
    (625, "POST", "machines/?op=allocate", "name=node11"),
    (679, "PUT", "nodes/{node11}/interfaces/eth1/", "vlan=5001"),
];

/// Returns the machine timings for a folder. Each folder was recorded from a different region.
pub(crate) fn timings_for_folder(folder: &str) -> Timings {
    let mut timings = Timings::recorded();
    if folder != "maas-3.7.3" {
        timings.disk_boot = Duration::MAX;
    }
    if folder == "maas-3.7.3-rules" {
        timings.shutdown = Duration::MAX;
    }
    timings
}

/// Returns the objects that the recorded region had in addition to the sample data.
pub(crate) fn additional_objects(
    folder: &str,
    recordings: &[Recording],
) -> Vec<(&'static str, Value)> {
    if folder != "maas-3.7.3-more" {
        return Vec::new();
    }
    let shown = |name: &str| {
        let recording = recordings.iter().find(|recording| recording.name == name);
        recording.expect("it is recorded").response["json"].clone()
    };
    let mut source = shown("boot-source-read");
    let releases = ["focal", "jammy", "noble"].iter();
    source["_images"] = releases
        .flat_map(|release| ["amd64", "arm64"].map(|arch| format!("ubuntu/{release}/{arch}")))
        .collect();
    let mut second = shown("rack-read");
    for (field, value) in [
        ("system_id", "rck002".into()),
        ("hostname", "rack2".into()),
        ("interface_set", json!([])),
        ("status", 22.into()),
    ] {
        second[field] = value;
    }
    vec![
        ("rackcontrollers/", json!([shown("rack-read"), second])),
        ("regioncontrollers/", json!([shown("region-read")])),
        ("discovery/", shown("discovery-by_unknown_mac")),
        ("boot-sources/", json!([source])),
        (
            "vm-clusters/",
            json!([{ "name": "cluster1", "project": "maas", "_hosts": [40] }]),
        ),
    ]
}

pub(crate) fn prepare_region(folder: &str, region: &Region) {
    if folder == "maas-3.7.3-rules" {
        // These VM host deployments never finished in the recording, because there was no rack controller.
        for name in ["node14", "node17"] {
            region.slow_deploy(name, Duration::from_secs(3600));
        }
    }
}

pub(crate) async fn send_unrecorded_requests(
    folder: &str,
    number: u32,
    client: &Client,
    testbed: &Testbed,
) {
    if folder != "maas-3.7.3" {
        return;
    }
    for (index, (_, method, path, form)) in UNRECORDED_REQUESTS
        .iter()
        .enumerate()
        .filter(|(_, step)| step.0 == number)
    {
        let mut path = (*path).to_owned();
        if let Some((before, rest)) = path.split_once('{') {
            let (name, after) = rest.split_once('}').expect("closing brace");
            let machine = testbed
                .region()
                .machine_named(name)
                .expect("a machine of this name");
            path = format!("{before}{}{after}", machine.system_id);
        }
        let answer = client
            .request(
                method.parse().expect("method"),
                format!("{}/api/2.0/{path}", testbed.maas_url()),
            )
            .header(
                "Authorization",
                oauth_header(testbed.maas_api_key(), &format!("between-{index}"), 0),
            )
            .header("Content-Type", "application/x-www-form-urlencoded")
            .body(*form)
            .send()
            .await
            .expect("an answer");
        let status = answer.status();
        assert!(
            status.is_success(),
            "before {number}, {method} {path}: {status} {}",
            answer.text().await.expect("text")
        );
    }
}
