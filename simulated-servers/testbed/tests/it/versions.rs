//! Replays the recordings of other MAAS versions. They come from regions in use, so machine IDs are substituted.

use std::path::Path;
use std::time::Duration;

use reqwest::Method;
use serde_json::Value;
use testbed::Testbed;
use testbed::maas::{ADMIN_KEY, USER1_KEY, USER2_KEY};

use crate::common::MaasClient;

struct Replay {
    testbed: Testbed,
    folder: &'static str,
    system_id: String,
}

impl Replay {
    async fn start(version: &str, folder: &'static str) -> Self {
        let builder = Testbed::builder().paused(true).healthy(true);
        let testbed = builder.maas_version(version).start().await.unwrap();
        let system_id = testbed.region().machine_named("node11").unwrap().system_id;
        Self {
            testbed,
            folder,
            system_id,
        }
    }

    fn read(&self, number: u32) -> Value {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../../tests/recordings")
            .join(self.folder);
        let mut files = folder.read_dir().unwrap().map(Result::unwrap);
        let file = files.find(|file| {
            file.file_name()
                .to_str()
                .unwrap()
                .starts_with(&format!("{number:03}"))
        });

        let mut text = std::fs::read_to_string(file.unwrap().path()).unwrap();
        for recorded in ["4b48ms", "aqdsc6", "6cany3", "73rrk3", "bhcrwd", "d6bc8g"] {
            text = text.replace(recorded, &self.system_id);
        }
        serde_json::from_str(&text).unwrap()
    }

    /// Compares the statuses, the errors, the lengths of lists, and the fields and state of a machine.
    async fn compare(&self, numbers: impl IntoIterator<Item = u32>) {
        for number in numbers {
            let exchange = self.read(number);
            let (request, recorded) = (&exchange["request"], &exchange["response"]);
            let key = match request["user"].as_str().unwrap() {
                "admin" | "operator" => ADMIN_KEY,
                "user1" => USER1_KEY,
                _ => USER2_KEY,
            };
            let path = request["path"]
                .as_str()
                .unwrap()
                .trim_start_matches("/MAAS/api/2.0/");
            let fields: Option<Vec<(String, String)>> =
                serde_json::from_value(request["fields"].clone()).unwrap();
            let form = Vec::from_iter(
                fields
                    .iter()
                    .flatten()
                    .map(|(name, value)| format!("{name}={value}")),
            );

            let maas = MaasClient::with_key(&self.testbed, key);
            let response = match request["method"].as_str().unwrap().parse().unwrap() {
                Method::POST => maas.post(path, &form.join("&")).await,
                method => maas.request(method, path).send().await.unwrap(),
            };
            let status = response.status();
            let text = response.text().await.unwrap();
            assert_eq!(recorded["status"], status.as_u16(), "{number}: {text}");

            let body: Value = serde_json::from_str(&text).unwrap_or_default();
            match &recorded["json"] {
                Value::Null if !status.is_success() => {
                    assert_eq!(recorded["text"], text, "{number}");
                }
                json if !status.is_success() || json.is_array() => {
                    assert_eq!(*json, body, "{number}");
                }
                Value::Object(machine) if machine.contains_key("status_name") => {
                    let fields = body.as_object().unwrap().keys();
                    // `parent` is null for a physical machine.
                    let added = Vec::from_iter(
                        fields.filter(|name| !machine.contains_key(*name) && *name != "parent"),
                    );
                    assert!(added.is_empty(), "{number}: {added:?}");
                    for field in ["status_name", "owner", "owner_data"] {
                        assert_eq!(machine[field], body[field], "{number}: {field}");
                    }
                }
                _ => {}
            }
        }
    }

    async fn wait(&self) {
        self.testbed
            .clock()
            .advance(Duration::from_secs(3600))
            .await;
    }
}

#[tokio::test]
async fn maas_2_9_responds_as_recorded() {
    Replay::start("2.9", "maas-older/maas-2.9.3")
        .await
        .compare(2..=7)
        .await;
}

#[tokio::test]
async fn maas_3_2_responds_as_recorded() {
    Replay::start("3.2", "maas-older/maas-3.2.10")
        .await
        .compare(2..=9)
        .await;
}

#[tokio::test]
async fn maas_3_4_responds_as_recorded() {
    let replay = Replay::start("3.4", "maas-older/maas-3.4.10").await;
    replay.compare([6]).await;
    replay.wait().await;
    replay.compare(7..=13).await;

    replay.wait().await;
    replay.compare([6]).await;
    replay.wait().await;
    replay.compare(15..=17).await;
}

#[tokio::test]
async fn maas_3_8_responds_as_recorded() {
    let replay = Replay::start("3.8", "maas-3.8.0b6").await;
    let admin = MaasClient::new(&replay.testbed);
    admin.post_json("groups/", "name=team").await;
    admin
        .post("groups/3/?op=add_member", "username=user2")
        .await;
    let grant = "resource_type=maas&resource_id=0&entitlement=can_edit_global_entities";
    admin.post("groups/3/?op=add_entitlement", grant).await;
    replay.compare((5..=8).chain([10]).chain(12..=20)).await;

    admin
        .post("groups/2/?op=remove_member", "username=user2")
        .await;
    replay.compare([21]).await;

    let disk = format!("nodes/{}/blockdevices/sda/", replay.system_id);
    let efi = admin.get(&disk).await["partitions"]
        .as_array()
        .unwrap()
        .iter()
        .find(|partition| partition["filesystem"]["mount_point"] == "/boot/efi")
        .unwrap()["id"]
        .clone();
    admin
        .post_json(&format!("{disk}partition/{efi}?op=unmount"), "")
        .await;
    replay.compare([28]).await;
}
