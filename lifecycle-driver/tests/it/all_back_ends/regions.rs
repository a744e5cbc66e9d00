//! A driver that is connected to another MAAS region, or to the cluster's region under another URL.

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use lifecycle_driver::{ApplyOptions, Driver, HolderKind, OTHER_REGION, Status};
use maas_client::MachineUpdate;
use testbed::Testbed;

use crate::support::fake_management_cluster::FakeManagementCluster;
use crate::support::pools_fixture::HOUR;
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::{edge_cluster, example_cluster};
use crate::support::simulated_time::{
    advancing_clock, maas_client, palette_client, palette_driver, testbed_builder, watch_options,
};
use crate::support::virtual_network::direct_transport;

/// Starts a region in which machines with the hostnames and system IDs of the cluster's nodes are in use.
async fn start_similar_region(cluster: &Status) -> Testbed {
    let other = testbed_builder().start().await.unwrap();
    for machine in &cluster.machines {
        other
            .region()
            .allocate(&machine.system_id, "admin", "")
            .unwrap();
        other.region().deploy(&machine.system_id, "jammy").unwrap();
        other.region().disable_swap(&machine.system_id).unwrap();
    }
    other.clock().advance(HOUR).await;
    other
}

fn client_with_other_url(testbed: &Testbed) -> maas_client::Client {
    maas_client::Client::builder(testbed.maas_url().replace("127.0.0.1", "localhost"))
        .shared_transport(direct_transport(testbed))
        .api_key(testbed.maas_api_key().parse().unwrap())
        .clock(advancing_clock(testbed))
        .build()
        .unwrap()
}

#[tokio::test(start_paused = true)]
async fn no_operation_on_a_palette_cluster_uses_another_region() {
    let testbed = testbed_builder().start().await.unwrap();
    let (document, _) = example_cluster();
    let (name, options) = (&*document.name, ApplyOptions::new());
    palette_driver(&testbed)
        .apply(&document, &options)
        .await
        .unwrap();
    let other = start_similar_region(&palette_driver(&testbed).status(name).await.unwrap()).await;
    let driver =
        Driver::new(client_with_other_url(&other), palette_client(&testbed)).watch(watch_options());
    let sent = [write_summaries(&testbed), write_summaries(&other)];

    let errors = [
        driver.status(name).await.unwrap_err(),
        driver.follow(name).await.unwrap_err(),
        driver.apply(&document, &options).await.unwrap_err(),
        driver.scale(name, None, 1).await.unwrap_err(),
        driver
            .service(name, &ServiceOptions::new())
            .await
            .unwrap_err(),
        driver
            .repair(name, &RepairOptions::new())
            .await
            .unwrap_err(),
        driver.preview_delete(name).await.unwrap_err(),
        driver.delete(name).await.unwrap_err(),
        driver.force_delete(name, "stuck").await.unwrap_err(),
    ];
    for (index, error) in errors.iter().enumerate() {
        assert_eq!(error.code(), OTHER_REGION, "{index}: {error}");
    }
    assert_eq!([write_summaries(&testbed), write_summaries(&other)], sent);

    let holders = driver.machine_holders().await.unwrap();
    assert!(
        holders
            .machines
            .iter()
            .all(|it| it.holder != HolderKind::PaletteCluster)
    );
    driver.kubeconfig(name).await.unwrap();
}

#[tokio::test(start_paused = true)]
async fn second_url_of_a_region_works_from_creation_to_deletion() {
    let testbed = testbed_builder().start().await.unwrap();
    let driver = || {
        Driver::new(client_with_other_url(&testbed), palette_client(&testbed))
            .account_credentials(testbed.maas_url(), testbed.maas_api_key())
            .watch(watch_options())
    };
    let (document, _) = example_cluster();
    driver()
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    driver()
        .gateway_status(testbed.palette().gateway_name())
        .await
        .unwrap();

    for machine in driver().status(&document.name).await.unwrap().machines {
        let renamed = MachineUpdate::new().hostname(format!("rack-{}", machine.hostname));
        maas_client(&testbed)
            .machine(machine.system_id)
            .update(&renamed)
            .await
            .unwrap();
    }
    assert_eq!(
        driver()
            .delete(&document.name)
            .await
            .unwrap()
            .machines
            .len(),
        5
    );
}

#[tokio::test(start_paused = true)]
async fn no_operation_on_a_cluster_api_cluster_uses_another_region() {
    let document = edge_cluster();
    let management = FakeManagementCluster::start_with_cluster(&document).await;
    let other = testbed_builder().start().await.unwrap();
    for machine in management.driver.status("edge").await.unwrap().machines {
        other.region().remove(&machine.system_id).unwrap();
    }
    let driver = management.driver_with(maas_client(&other));

    let errors = [
        driver.status("edge").await.unwrap_err(),
        driver
            .apply(&document, &ApplyOptions::new())
            .await
            .unwrap_err(),
        driver
            .service("edge", &ServiceOptions::new())
            .await
            .unwrap_err(),
        driver.delete("edge").await.unwrap_err(),
    ];
    for (index, error) in errors.iter().enumerate() {
        assert_eq!(error.code(), OTHER_REGION, "{index}: {error}");
    }
    assert_eq!(write_summaries(&other), Vec::<String>::new());
    driver.describe("edge").await.unwrap();
}
