//! Names where Palette wants uids.

use palette_client::{ClusterUpdate, ErrorKind};

use super::{profile, running, testbed};

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn clusters_accounts_and_profiles_are_named_by_their_names() {
    let (testbed, palette) = testbed().await;
    let uid = running(&testbed, &palette).await.uid().to_owned();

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

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_profile_is_unique_with_its_version() {
    let (testbed, palette) = testbed().await;
    let name = testbed.palette().profile_name();
    let first = profile(&testbed, &palette, "1.0.0").await;

    let several = palette.cluster_profile(name).get().await.unwrap_err();
    assert_eq!(several.kind(), ErrorKind::InvalidInput);
    let exact = format!("{name}@1.0.0");
    assert!(several.to_string().contains(&exact), "{several}");
    let found = palette.cluster_profile(exact).get().await.unwrap();
    assert_eq!(found.metadata.uid, first);
}
