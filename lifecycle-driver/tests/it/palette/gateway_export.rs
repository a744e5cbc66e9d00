//! Describing an installed gateway as a document.

use lifecycle_core::spec::SecretSource;
use lifecycle_driver::{ApplyOptions, GatewayDocument, document};
use sdk_transport::ErrorKind;
use serde_json::json;

use crate::support::profiles_fixture::{ProfilesFixture, gateway_with};

#[tokio::test]
async fn exported_gateway_has_the_installed_settings_and_plans_no_change() {
    let lab = ProfilesFixture::start().await;
    let folder = tempfile::tempdir().unwrap();
    let password = folder.path().join("password");
    std::fs::write(&password, "hunter2@").unwrap();
    let url = "http://proxy.lab.test:3128";
    let written = gateway_with(json!({
        "ntp_servers": ["ntp.lab.test"], "network": {"pod_cidr": "10.200.0.0/16"},
        "machine_management": {"schedule": "0 3 * * 0", "reboot_if_required": true},
        "proxy": {
            "http_proxy": url, "https_proxy": url, "no_proxy": ["lab.test", "127.0.0.1", "10.0.0.0/8", "192.168.0.0/15"],
            "user": "lab user", "password": {"file": password},
        },
    }));
    let manifest = folder.path().join("manifest.yaml");
    lab.driver
        .clone()
        .gateway_manifest(manifest)
        .apply(&written, &ApplyOptions::new())
        .await
        .unwrap();

    let text = document::write(&lab.driver.describe_gateway("north").await.unwrap()).unwrap();
    assert!(!text.contains("hunter2"), "{text}");
    let described = GatewayDocument::parse(&text, "north.yaml").unwrap();
    let mut expected = written.clone();
    expected.proxy.as_mut().unwrap().password = Some(SecretSource::Env("PROXY_PASSWORD".into()));
    expected.network.service_cidr = described.network.service_cidr;
    expected.maas.clone_from(&described.maas);
    assert_eq!(described.document, expected);
    assert!(described.maas.is_some());

    let preview = lab.driver.preview(&described).await.unwrap();
    assert_eq!((preview.changes, preview.warnings), (vec![], vec![]));
    lab.driver
        .apply(&described, &ApplyOptions::new())
        .await
        .unwrap();

    let error = lab.driver.describe_gateway("south").await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
}
