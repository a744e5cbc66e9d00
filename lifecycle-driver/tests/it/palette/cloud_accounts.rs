//! Cloud accounts with another URL of MAAS or a revoked key, and users with only a project role.

use lifecycle_core::spec::ClusterDocument;
use lifecycle_driver::{ApplyOptions, Driver};
use serde_json::json;

use crate::support::fault_injection::{forbid, inject_fault};
use crate::support::profiles_fixture::{ProfilesFixture, assert_contains, gateway_with};
use crate::support::request_history::write_summaries;
use crate::support::simulated_time::{advancing_clock, maas_client, palette_driver, watch_options};
use crate::support::virtual_network::{direct_transport, palette_builder};

/// The URL by which the workstation knows MAAS. No request goes to it.
const OWN_URL: &str = "https://maas.lab.test/MAAS";

fn use_own_url(lab: &mut ProfilesFixture) {
    lab.driver = lab
        .driver
        .clone()
        .account_credentials(OWN_URL, lab.testbed.maas_api_key());
}

#[tokio::test]
async fn gateways_account_is_reused_although_it_has_another_url() {
    let mut lab = ProfilesFixture::start().await;
    let folder = tempfile::tempdir().unwrap();
    let maas = json!({"url": lab.testbed.maas_url(), "api_key": {"file": folder.path().join("key")}, "share_with_projects": true});
    std::fs::write(folder.path().join("key"), lab.testbed.maas_api_key()).unwrap();
    let gateway = gateway_with(json!({"maas": maas}));
    let manifest = folder.path().join("manifest.yaml");
    lab.driver
        .clone()
        .gateway_manifest(manifest)
        .apply(&gateway, &ApplyOptions::new())
        .await
        .unwrap();

    use_own_url(&mut lab);
    lab.fields["cloud_account"] = json!({"name": "north", "gateway": "north"});
    lab.apply().await.unwrap();
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn account_with_another_url_is_refused_without_evidence_of_its_region() {
    let mut lab = ProfilesFixture::start().await;
    lab.apply().await.unwrap();

    let gateway = lab.palette.gateways().find("maas-gateway").await.unwrap();
    let path = format!("/v1/spectroclusters/{}", gateway.spec.spectro_cluster_uid);
    let _fault = inject_fault(&lab.testbed, forbid("GET", &path));

    lab.driver = palette_driver(&lab.testbed);
    use_own_url(&mut lab);
    lab.fields["name"] = json!("second");
    lab.assert_refused("write it in `cloud_account.maas_url`")
        .await;
}

#[tokio::test]
async fn document_gives_the_url_of_a_new_account() {
    let mut lab = ProfilesFixture::start().await;
    use_own_url(&mut lab);
    lab.assert_refused("set `cloud_account.maas_url`").await;

    lab.fields["cloud_account"]["maas_url"] = json!(lab.testbed.maas_url());
    lab.apply().await.unwrap();
    let account = lab.palette.cloud_accounts().find("maas-lab").await.unwrap();
    assert_eq!(account.spec.api_endpoint, lab.testbed.maas_url());
    lab.assert_up_to_date().await;
}

#[tokio::test]
async fn revoked_key_is_named_until_it_is_replaced() {
    let mut lab = ProfilesFixture::start().await;
    let maas = maas_client(&lab.testbed);
    let key = maas.api_keys().create(Some("palette")).await.unwrap();
    lab.driver = lab
        .driver
        .clone()
        .account_credentials(lab.testbed.maas_url(), key.clone());
    lab.apply().await.unwrap();
    maas.api_keys()
        .delete(key.expose().split(':').nth(1).unwrap())
        .await
        .unwrap();

    let named = [
        "MAAS rejects the API key of cloud account \"maas-lab\"",
        "replace_key",
    ];
    lab.fields["workers"][0]["size"] = json!(2);
    let check = lab.driver.check(&lab.document()).await;
    assert!(!check.ok, "{check}");
    assert_contains(check, &named);
    lab.assert_refused(named[0]).await;
    assert_contains(lab.driver.scale("shop", None, 2).await.unwrap_err(), &named);
    assert_eq!(write_summaries(&lab.testbed), [""; 0]);

    let options = ApplyOptions::new().ignore_blockers(true);
    let driver = lab
        .driver
        .clone()
        .timeout(std::time::Duration::from_secs(3600));
    let error = driver
        .apply(&lab.document(), &options)
        .await
        .unwrap_err()
        .to_string();
    assert_contains(&error, &named);
    assert!(!error.contains(key.expose()), "{error}");

    let uid = lab
        .palette
        .cloud_accounts()
        .find("maas-lab")
        .await
        .unwrap()
        .metadata
        .uid;
    let valid = lab.testbed.maas_api_key().into();
    lab.palette
        .cloud_account(uid)
        .replace_key(&valid)
        .await
        .unwrap();
    assert_eq!(lab.apply().await.unwrap().look.nodes.len(), 3);
}

#[tokio::test]
async fn project_admin_manages_a_cluster_without_a_tenant_role() {
    let lab = ProfilesFixture::start().await;
    let testbed = &lab.testbed;
    let mut users = testbed.palette_users().into_iter();
    let admin = users.find(|user| user.role == "Project Admin").unwrap();
    let palette = palette_builder(testbed)
        .shared_transport(direct_transport(testbed))
        .api_key(admin.api_key)
        .project(testbed.palette().project_name())
        .no_rate_limits()
        .clock(advancing_clock(testbed));
    let driver = Driver::new(maas_client(testbed), palette.build().unwrap())
        .account_credentials(testbed.maas_url(), testbed.maas_api_key())
        .watch(watch_options());

    let document: ClusterDocument = lab.document();
    driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    assert_eq!(
        driver
            .scale("shop", None, 2)
            .await
            .unwrap()
            .look
            .nodes
            .len(),
        3
    );
    assert_eq!(driver.delete("shop").await.unwrap().leftovers, []);
}
