//! `palette-maas gateway`.

use crate::support::{cli_for, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn gateway_upgrade_installs_available_updates() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let upgrade = ["gateway", "upgrade", "maas-gateway", "--yes"];
    let palette_maas = || run(cli_for(&testbed, folder.path(), &upgrade));
    let (code, _, err) = palette_maas().await;
    assert!(code == 0 && err.contains("is up to date"), "{err}");
    testbed.palette().offer_gateway_upgrade();
    let (code, _, err) = palette_maas().await;
    assert!(
        code == 0 && err.contains("\"maas-gateway\" is running"),
        "{err}"
    );
}
