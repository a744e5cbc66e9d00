//! The objects that an interrupted installation of a gateway left in its bootstrap cluster.

use lifecycle_driver::ApplyOptions;
use std::collections::BTreeMap;
use std::time::Duration;

use base64::prelude::{BASE64_STANDARD, Engine};
use lifecycle_driver::document::read_checked_gateway;
use serde_json::{Value, json};

use super::fixture::read_field;
use crate::support::bootstrap_server::serve_bootstrap_cluster;
use crate::support::profiles_fixture::ProfilesFixture;

const NAME: &str = "1ba6fa57/gateway-bootstrap";
const SETTINGS: &str = "/api/v1/namespaces/jet-system/configmaps/hubble-info";

#[tokio::test]
async fn installation_resumes_with_the_stored_pairing_code() {
    let mut lab = ProfilesFixture::start().await;
    let folder = tempfile::tempdir().unwrap();
    let (_server, cluster) = serve_bootstrap_cluster(&mut lab, folder.path()).await;
    let (gateway, _, _) = read_checked_gateway(&read_field::<String>(NAME, "/document")).unwrap();
    let install = |minutes: u64| {
        let driver = lab
            .driver
            .clone()
            .timeout(Duration::from_secs(minutes * 60));
        driver.apply(&gateway, &ApplyOptions::new())
    };

    // Palette knows only the codes that it has issued, so one of them replaces the recorded code.
    cluster.lock().unwrap().lacks_image = true;
    install(10).await.unwrap_err();
    let issued = cluster.lock().unwrap().objects[SETTINGS]["data"].clone();
    let recorded: BTreeMap<String, Value> = read_field(NAME, "/objects");
    let mut objects = json!(recorded).to_string();
    for (key, old) in recorded[SETTINGS]["data"].as_object().unwrap() {
        let [old, new] = [old, &issued[key]].map(|value| value.as_str().unwrap());
        objects = objects
            .replace(old, new)
            .replace(&BASE64_STANDARD.encode(old), &BASE64_STANDARD.encode(new));
    }
    cluster.lock().unwrap().objects = serde_json::from_str(&objects).unwrap();
    cluster.lock().unwrap().lacks_image = false;

    install(300).await.unwrap();
    assert_eq!(cluster.lock().unwrap().objects[SETTINGS]["data"], issued);
    let installed = lab.palette.gateways().find("north").await.unwrap();
    assert_eq!(installed.metadata.uid, issued["overlordUid"]);
}
