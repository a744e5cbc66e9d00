//! The commands that compete with the pools for machines: `borrow`, and those of a Palette cluster.

use std::sync::Arc;

use lifecycle_core::spec::ClusterDocument;
use lifecycle_core::spec::tree::Node;
use lifecycle_driver::{ApplyOptions, Driver, WatchOptions};
use maas_client::{DeployAny, WaitOptions};
use sdk_transport::Error;
use serde_json::json;

use super::lab::Lab;
use crate::network::{Connection, maas_client, palette_client};
use crate::processes::{MINUTE, finish};

const CLUSTER: &str = "shop";

pub(super) async fn borrow(
    lab: &Lab,
    connection: &Arc<Connection>,
    count: u32,
) -> Result<(), Error> {
    let maas = maas_client(&lab.testbed, lab.testbed.maas_url(), connection.clone());
    let wait = WaitOptions::new().timeout(30 * MINUTE);
    let work = async |_| {
        tokio::time::sleep(2 * MINUTE).await;
        Ok(())
    };
    maas.machines()
        .borrow(count, &DeployAny::new(), &wait, work)
        .await
}

fn driver(lab: &Lab, connection: &Arc<Connection>) -> Driver {
    let testbed = &lab.testbed;
    let maas = maas_client(testbed, testbed.maas_url(), connection.clone());
    Driver::new(maas, palette_client(testbed, connection.clone()))
        .account_credentials(testbed.maas_url(), testbed.maas_api_key())
        .watch(
            WatchOptions::new()
                .interval(2 * MINUTE)
                .timeout(60 * MINUTE),
        )
}

pub(super) async fn apply_cluster(lab: &Lab, connection: &Arc<Connection>) -> Result<(), Error> {
    let machines = json!({"resource_pool": "default", "min_cpu": 4, "min_memory_mib": 8192, "min_disk_gb": 65});
    let document = json!({
        "name": CLUSTER,
        "domain": "lab.test",
        "cluster_profile": {"name": "maas-infra", "version": "1.0.0"},
        "cloud_account": {"name": "shop-account", "gateway": lab.testbed.palette().gateway_name()},
        "control_plane": {"size": 1, "machines": machines},
        "workers": [{"name": "workers", "size": 1, "machines": machines}],
    });
    let document = ClusterDocument::read(&Node::from_json(&document)).unwrap();
    let operation = driver(lab, connection).apply(&document, &ApplyOptions::new());
    finish(&lab.trace, connection, operation).await.map(drop)
}

pub(super) async fn delete_cluster(lab: &Lab, connection: &Arc<Connection>) -> Result<(), Error> {
    let driver = driver(lab, connection);
    let mut clusters = lab.testbed.palette().clusters().into_iter();
    let operation = if clusters
        .any(|it| it.name == CLUSTER && ["Pending", "Provisioning"].contains(&it.state))
    {
        driver.abort(CLUSTER)
    } else {
        driver.delete(CLUSTER)
    };
    finish(&lab.trace, connection, operation).await.map(drop)
}

pub(super) fn has_cluster(lab: &Lab) -> bool {
    lab.testbed
        .palette()
        .clusters()
        .iter()
        .any(|it| it.name == CLUSTER)
}

/// Whether Palette may allocate or release a machine without a further request.
pub(super) fn is_palette_busy(lab: &Lab) -> bool {
    let mut clusters = lab
        .testbed
        .palette()
        .clusters()
        .into_iter()
        .filter(|it| it.name == CLUSTER);
    clusters.any(|it| {
        it.state != "Running" || it.nodes.iter().filter(|node| node.is_ready).count() != 2
    })
}
