//! Counts the machines that operations make MAAS serialize. The tests and the `region_load` benchmark share this file.

use std::time::Duration;

use lifecycle_driver::pools::{RepairOptions, ServiceOptions};
use lifecycle_driver::{ApplyOptions, ClusterDocument, Operation, PoolDriver, PoolsDocument};
use maas_client::{DeployOptions, MachineFilter, NodeStatus};
use testbed::{Testbed, Timings};

use super::simulated_time::{maas_client, palette_driver, run_until, testbed_builder};

const HOUR: Duration = Duration::from_secs(3600);

pub(crate) fn large_pool(size: usize, series: &str) -> PoolsDocument {
    let pool = format!(
        "{{name: web, size: {size}, image: ubuntu/{series}, repair: {{restart_after_s: 600}}, machines: {{resource_pool: pool-a}}}}"
    );
    let text =
        format!("{{schema_version: 1, name: lab, max_concurrent_deploys: 500, pools: [{pool}]}}");
    PoolsDocument::parse(&text, "pools.yaml").unwrap()
}

async fn start_region(machines: usize) -> Testbed {
    testbed_builder()
        .timings(Timings::default())
        .machines(machines)
        .start()
        .await
        .unwrap()
}

pub(crate) async fn start_with_pool(region: usize, pool: usize) -> (Testbed, PoolDriver) {
    let testbed = start_region(region).await;
    let driver = PoolDriver::new(maas_client(&testbed));
    driver
        .clone()
        .interval(HOUR / 12)
        .apply(&large_pool(pool, "jammy"))
        .await
        .unwrap();
    (testbed, driver)
}

/// Returns the load of one hour, after the operation's initial reads.
async fn load_per_hour<T>(testbed: &Testbed, mut operation: Operation<T>) -> u64 {
    run_until(testbed, &mut operation, HOUR / 60, || false).await;
    let (before, end) = (
        testbed.region().serialized_machines(),
        testbed.clock().now() + HOUR,
    );
    let log = run_until(testbed, &mut operation, HOUR, || false).await;
    assert!(
        testbed.clock().now() >= end,
        "the operation ended early:\n{log}"
    );
    testbed.region().serialized_machines() - before
}

/// Deploys every second free machine without an agent name, as a person or Palette does.
async fn deploy_unmanaged_machines(testbed: &Testbed) {
    let maas = maas_client(testbed);
    let ready = MachineFilter::new()
        .status(NodeStatus::Ready)
        .pool(["pool-a"]);
    for machine in maas
        .machines()
        .list(&ready)
        .await
        .unwrap()
        .iter()
        .step_by(2)
    {
        maas.machine(&machine.system_id)
            .deploy(&DeployOptions::new())
            .await
            .unwrap();
    }
    testbed.clock().advance(HOUR).await;
}

/// `repair --watch` on five healthy machines, in a region that also has free and unmanaged machines.
pub(crate) async fn idle_watch_load(region: usize) -> u64 {
    let (testbed, driver) = start_with_pool(region, 5).await;
    deploy_unmanaged_machines(&testbed).await;
    load_per_hour(
        &testbed,
        driver.repair(&large_pool(5, "jammy"), &RepairOptions::new().watch(true)),
    )
    .await
}

/// Returns the load of each command for a pool of one, and the number of unmanaged deployed machines. Only the last
/// command, a deletion, changes the members.
pub(crate) async fn complete_pool_load(region: usize) -> (Vec<(&'static str, u64)>, u64) {
    let (testbed, _) = start_with_pool(region, 1).await;
    let document = large_pool(1, "jammy");
    deploy_unmanaged_machines(&testbed).await;
    let machines = testbed.region().machines().into_iter();
    let unmanaged = machines.filter(|it| it.status == "Deployed").count() as u64 - 1;

    // Free machines would count too.
    for free in testbed
        .region()
        .machines()
        .iter()
        .filter(|it| it.status == "Ready")
    {
        testbed
            .region()
            .allocate(&free.system_id, "admin", "other-tool")
            .unwrap();
    }

    let new_driver = || PoolDriver::new(maas_client(&testbed));
    let (mut loads, mut before) = (Vec::new(), testbed.region().serialized_machines());
    let mut record = |command| {
        let total = testbed.region().serialized_machines();
        loads.push((command, total - std::mem::replace(&mut before, total)));
    };

    new_driver().get("lab").await.unwrap();
    record("status");
    new_driver().preview(&document).await.unwrap();
    record("plan");
    new_driver().apply(&document).await.unwrap();
    record("apply");
    new_driver()
        .repair(&document, &RepairOptions::new())
        .await
        .unwrap();
    record("repair");
    let restart = ServiceOptions::new().allow_power_cut(true);
    new_driver().service(&document, &restart).await.unwrap();
    record("service");
    new_driver().delete("lab").await.unwrap();
    record("delete");
    (loads, unmanaged)
}

/// A rolling update of one machine at a time.
pub(crate) async fn rollout_load(pool: usize) -> u64 {
    let (testbed, driver) = start_with_pool(4 * pool, pool).await;
    load_per_hour(&testbed, driver.apply(&large_pool(pool, "noble"))).await
}

/// Returns the load of creating the example cluster, and the number of machines in its resource pools.
pub(crate) async fn cluster_creation_load(region: usize) -> (u64, u64) {
    let testbed = start_region(region).await;
    // The simulator widens its subnets for a large region.
    let subnet = if region > 200 {
        "10.10.0.0/16"
    } else {
        "10.10.0.0/24"
    };
    let document = ClusterDocument::parse(
        &include_str!("../../../../examples/cluster.yaml").replace("10.10.0.0/24", subnet),
        "cluster.yaml",
    )
    .unwrap();
    let driver = palette_driver(&testbed).interval(Duration::from_secs(20));
    driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    let load = testbed.region().serialized_machines();
    let involved = MachineFilter::new().pool(["default", "pool-a"]);
    (
        load,
        maas_client(&testbed)
            .machines()
            .list(&involved)
            .await
            .unwrap()
            .len() as u64,
    )
}
