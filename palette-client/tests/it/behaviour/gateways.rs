//! The gateway lifecycle, from pairing to deletion, and cloud account key rotation.

use palette_client::{
    ErrorKind, GatewayAccountOptions, GatewayConfigOptions, IpPoolOptions, MaasCredentials, Secret,
};

use super::{
    create_account, create_running_cluster, maas_credentials, start_testbed, wait_options,
};

#[tokio::test(start_paused = true)]
async fn gateway_can_be_created_renamed_updated_and_deleted() {
    let (testbed, palette) = start_testbed().await;
    let gateways = palette.gateways();
    let code = gateways.pairing_code().await.unwrap();
    let manifest = gateways.manifest(&code).await.unwrap();
    assert!(manifest.expose().contains(code.expose()));
    assert_eq!(format!("{code:?} {manifest:?}"), "*** ***");
    testbed.palette().apply_manifest(manifest.expose());
    let known = testbed.palette().gateway_uid();
    let found = gateways.list().await.unwrap();
    let new = found
        .iter()
        .find(|gateway| gateway.metadata.uid != known)
        .unwrap();

    let gateway = palette.gateway(&new.metadata.uid);
    let options = GatewayAccountOptions::new()
        .name("edge")
        .credentials(maas_credentials(&testbed));
    gateway.create_account(&options).await.unwrap();
    let profile = gateway.cluster_profile().await.unwrap();
    assert!(!profile.spec.published.unwrap().packs.is_empty());
    let config = GatewayConfigOptions::new()
        .domain("maas")
        .resource_pool("default")
        .size(1);
    gateway.create_config(&config).await.unwrap();
    assert_eq!(
        gateway
            .wait_running(&wait_options())
            .await
            .unwrap()
            .metadata
            .name,
        "edge"
    );
    gateway.rename("edge-1").await.unwrap();
    gateways.find("edge-1").await.unwrap();

    assert_eq!(gateway.apply_updates().await.unwrap(), 0);
    testbed.palette().offer_gateway_upgrade();
    let updates = gateway.updates().await.unwrap();
    assert!(!updates[0].packs.is_empty(), "{updates:?}");
    assert_eq!(gateway.apply_updates().await.unwrap(), 1);
    gateway.wait_running(&wait_options()).await.unwrap();

    let pools = palette.ip_pools(&new.metadata.uid);
    let range = IpPoolOptions::new()
        .name("nodes")
        .start("10.10.9.1")
        .end("10.10.9.9")
        .prefix(24)
        .gateway("10.10.9.254");
    let uid = pools.create(&range).await.unwrap();
    pools
        .update(&uid, &range.clone().end("10.10.9.20"))
        .await
        .unwrap();
    let stored = pools.list().await.unwrap();
    assert_eq!(stored[0].spec.pool.as_ref().unwrap().end, "10.10.9.20");
    pools.delete(&uid).await.unwrap();
    assert!(pools.list().await.unwrap().is_empty());

    gateway.delete().await.unwrap();
    gateways.find("edge-1").await.unwrap_err();
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_gateway_in_use_can_be_deleted_after_migrating_its_clusters() {
    let (testbed, palette) = start_testbed().await;
    create_running_cluster(&testbed, &palette).await;
    let old = testbed.palette().gateway_uid();
    let error = palette.gateway(&old).delete().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::StateConflict);
    assert!(error.message().contains("c1"), "{error}");
    assert!(
        palette
            .gateways()
            .find(testbed.palette().gateway_name())
            .await
            .is_ok()
    );

    assert!(error.hint().unwrap().contains("`migrate()`"), "{error}");
    let gateways = palette.gateways();
    let code = gateways.pairing_code().await.unwrap();
    let manifest = gateways.manifest(&code).await.unwrap();
    testbed.palette().apply_manifest(manifest.expose());
    let found = gateways.list().await.unwrap();
    let mut uids = found.iter().map(|gateway| &gateway.metadata.uid);
    let new = uids.find(|uid| **uid != old).unwrap();
    let gateway = palette.gateway(new);
    let account = GatewayAccountOptions::new()
        .name("edge")
        .credentials(maas_credentials(&testbed));
    gateway.create_account(&account).await.unwrap();
    let config = GatewayConfigOptions::new()
        .domain("maas")
        .resource_pool("default")
        .size(1);
    gateway.create_config(&config).await.unwrap();
    gateway.wait_running(&wait_options()).await.unwrap();
    gateways.migrate(&old, new).await.unwrap();
    palette.gateway(&old).delete().await.unwrap();
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn replace_key_keeps_old_key_if_new_key_is_invalid() {
    let (testbed, palette) = start_testbed().await;
    let handle = palette.cloud_account(create_account(&testbed, &palette).await);
    let error = handle.replace_key(&Secret::new("a:b:c")).await.unwrap_err();
    assert!(!error.to_string().contains("a:b:c"), "{error}");
    assert!(
        !handle.zones().await.unwrap().is_empty(),
        "the old key still works"
    );
    handle
        .replace_key(&Secret::new(testbed.maas_user_api_key()))
        .await
        .unwrap();
    let updated = handle.get().await.unwrap();
    assert_eq!(
        updated.gateway_uid(),
        Some(testbed.palette().gateway_uid().as_str())
    );
    for found in [
        handle.domains().await.unwrap().len(),
        handle.resource_pools().await.unwrap().len(),
        handle.subnets().await.unwrap().len(),
    ] {
        assert!(found > 0);
    }
    let wrong = MaasCredentials::new("http://127.0.0.1:9/MAAS", "a:b:c");
    palette.cloud_accounts().validate(&wrong).await.unwrap_err();
    testbed.stop().await;
}
