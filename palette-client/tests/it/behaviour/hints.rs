//! Follows the hints that name a call or an argument, and checks that each one resolves its error.

use std::time::Duration;

use palette_client::{Client, ClusterUpdate, ErrorKind, WaitOptions};
use testbed::palette::GatewayState;

use super::{InProcessTransport, create_running_cluster, start_testbed, wait_options};

#[tokio::test(start_paused = true)]
async fn force_delete_ends_a_deletion_that_timed_out() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;
    // Palette cannot release the machines while the gateway is down.
    testbed.palette().set_gateway_state(GatewayState::Stopped);
    cluster.delete().await.unwrap();
    let fifteen_minutes = WaitOptions::new().timeout(Duration::from_secs(15 * 60));
    let error = cluster.wait_deleted(&fifteen_minutes).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Timeout, "{error}");
    assert_eq!(
        error.hint(),
        Some(
            "if the deletion has been stuck for 15 minutes, force it with `force_delete()` on the cluster"
        )
    );

    cluster.force_delete().await.unwrap();
    cluster.wait_deleted(&wait_options()).await.unwrap();
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn correcting_the_arguments_as_hinted_resolves_the_error() {
    let (testbed, palette) = start_testbed().await;
    let cluster = create_running_cluster(&testbed, &palette).await;

    let tags = ClusterUpdate::new().tags(["env:prod"]);
    let both = tags.clone().labels([("env", "prod")]);
    let error = cluster.update(&both).await.unwrap_err();
    assert!(error.hint().unwrap().contains("pass only one"), "{error}");
    cluster.update(&tags).await.unwrap();
    assert_eq!(cluster.get().await.unwrap().metadata.labels["env"], "prod");

    let find_in = async |project: &str| {
        let client = Client::builder(testbed.palette_url()).api_key(testbed.palette_api_key());
        let client = client.transport(InProcessTransport::new(&testbed));
        let client = client.project(project).build().unwrap();
        client.clusters().find("c1").await
    };
    let error = find_in("nowhere").await.unwrap_err();
    assert!(error.hint().unwrap().contains("pass its UID"), "{error}");
    let projects = palette.projects().list().await.unwrap();
    find_in(&projects[0].metadata.uid).await.unwrap();
    testbed.stop().await;
}
