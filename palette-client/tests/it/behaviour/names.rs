//! Resolution of names in arguments where Palette expects UIDs.

use palette_client::{ClusterUpdate, ErrorKind};

use super::{create_running_cluster, profile_uid, start_testbed};

#[tokio::test(start_paused = true)]
async fn clusters_and_accounts_are_resolved_by_name() {
    let (testbed, palette) = start_testbed().await;
    let uid = create_running_cluster(&testbed, &palette)
        .await
        .uid()
        .to_owned();

    let cluster = palette.cluster("c1");
    assert_eq!(cluster.get().await.unwrap().metadata.uid, uid);
    assert_eq!(cluster.nodes().await.unwrap().len(), 3);
    let account = palette.cloud_account("lab").get().await.unwrap();
    assert_eq!(account.metadata.name, "lab");

    let changed = ClusterUpdate::new().description("lab").tags(["env:prod"]);
    cluster.update(&changed).await.unwrap();
    assert_eq!(cluster.get().await.unwrap().metadata.labels["env"], "prod");

    let error = palette.cluster("c3").get().await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
    assert!(error.to_string().contains("use one of: \"c1\""), "{error}");
}

#[tokio::test(start_paused = true)]
async fn ambiguous_profile_name_requires_a_version() {
    let (testbed, palette) = start_testbed().await;
    let name = testbed.palette().profile_name();
    let first = profile_uid(&testbed, &palette, "1.0.0").await;

    let several = palette.cluster_profile(name).get().await.unwrap_err();
    assert_eq!(several.kind(), ErrorKind::InvalidInput);
    let exact = format!("{name}@1.0.0");
    assert!(several.to_string().contains(&exact), "{several}");
    let found = palette.cluster_profile(exact).get().await.unwrap();
    assert_eq!(found.metadata.uid, first);
}

#[tokio::test(start_paused = true)]
async fn cloud_config_is_found_by_the_name_of_its_cluster_and_not_by_its_own() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    let cluster = cluster.get().await.unwrap();
    let config = palette.cloud_config("c1").get().await.unwrap();
    assert_eq!(Some(&*config.metadata.uid), cluster.cloud_config_uid());

    let by_name = palette.cloud_config(config.metadata.name);
    let error = by_name.node_pool("workers").delete().await.unwrap_err();
    assert!(error.to_string().contains("use one of: \"c1\""), "{error}");

    let unknown = palette.cloud_config("0123456789abcdef01234567");
    assert_eq!(unknown.get().await.unwrap_err().kind(), ErrorKind::NotFound);
}
