//! Repair and health status of the workers of a Palette cluster, whose own health check also replaces nodes.

use std::time::Duration;

use lifecycle_core::spec::Repair;
use lifecycle_driver::pools::{RepairOptions, ServiceTargets};
use lifecycle_driver::{ApplyOptions, Driver, ObservedNode, Status};
use maas_client::{MachineFilter, NodeStatus};
use palette_client::NodePoolHandle;
use testbed::Testbed;
use testbed::maas::MachineSummary;

use crate::support::event_collection::{format_events, run_with_events};
use crate::support::profiles_fixture::assert_contains;
use crate::support::request_history::{shut_down_hook, write_requests};
use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::{
    maas_client, palette_client, palette_driver, run_until, testbed_builder,
};
use crate::support::status_summary::{node_state, repair_states};

const MINUTE: Duration = Duration::from_secs(60);
const HOUR: Duration = Duration::from_secs(3600);

/// A running cluster on a paused clock, and one of its workers.
struct ClusterFixture {
    testbed: Testbed,
    driver: Driver,
    name: String,
    worker: ObservedNode,
}

impl ClusterFixture {
    async fn start() -> Self {
        let testbed = testbed_builder().machines(0).start().await.unwrap();
        let (driver, (document, _)) = (palette_driver(&testbed), example_cluster());
        let applied = driver.apply(&document, &ApplyOptions::new()).await.unwrap();
        let worker = applied.look.pool("workers").next().unwrap().clone();
        Self {
            testbed,
            driver,
            name: document.name,
            worker,
        }
    }

    fn workers(&self) -> ServiceTargets {
        self.driver
            .workers(&self.name)
            .shut_down(shut_down_hook(&self.testbed))
    }

    fn machine(&self) -> MachineSummary {
        self.testbed
            .region()
            .machine_named(&self.worker.name)
            .unwrap()
    }

    async fn status(&self) -> Status {
        self.driver.status(&self.name).await.unwrap()
    }

    async fn worker_pool(&self) -> NodePoolHandle {
        let palette = palette_client(&self.testbed);
        let found = palette.clusters().find(&self.name).await.unwrap();
        let cluster = palette.cluster(&found.metadata.uid).get().await.unwrap();
        palette
            .cloud_config(cluster.cloud_config_uid().unwrap())
            .node_pool("workers")
    }

    async fn set_health_check_timeout(&self, timeout: &str) {
        let pool = self.worker_pool().await;
        let mut options = pool.get().await.unwrap().to_options();
        let check =
            format!("unhealthyConditions: [{{type: Ready, status: Unknown, timeout: {timeout}}}]");
        options.health_check_configuration = Some(check);
        pool.update(&options).await.unwrap();
    }

    fn set_worker_power(&self, is_on: bool) {
        self.testbed
            .region()
            .set_power(&self.machine().system_id, is_on)
            .unwrap();
    }

    fn count_power_on_requests(&self) -> usize {
        let requests = write_requests(&self.testbed).into_iter();
        requests
            .filter(|it| it.query.contains("op=power_on"))
            .count()
    }

    /// Requests a restart of the worker that takes so long that Palette redeploys the worker's machine.
    fn request_slow_restart(&self) -> RepairOptions {
        let region = self.testbed.region();
        for free in region.machines().iter().filter(|it| it.status == "Ready") {
            region.allocate(&free.system_id, "admin", "").unwrap();
        }
        region.slow_start(&self.worker.name, 15 * MINUTE);
        RepairOptions::new().machines([self.worker.name.clone()])
    }

    async fn assert_worker_was_redeployed_and_is_healthy(&self, log: &str) {
        let status = self.status().await;
        let node = status.nodes.iter().find(|it| it.name == self.worker.name);
        assert!(
            node.is_some_and(|it| it.uid != self.worker.uid && it.ready),
            "{status:#?}\n{log}"
        );
        assert_eq!(status.repairs, [], "{log}");
    }
}

fn watch_with_policy() -> RepairOptions {
    let mut options = RepairOptions::new().allowed(Repair::new().restart_after_s(300));
    options.watch = true;
    options
}

#[tokio::test]
async fn preview_warns_only_if_the_health_check_would_fire_before_the_repair_ends() {
    let lab = ClusterFixture::start().await;
    let by_name = RepairOptions::new().machines([lab.worker.name.clone()]);
    let policy = Repair::new().restart_after_s(600).power_cycle_after_s(1800);
    let requests = [by_name, RepairOptions::new().allowed(policy)];
    let warning = format!(
        r#"warning: the health check of "{}" replaces a machine after 10m,"#,
        lab.name
    );
    for options in &requests {
        let preview = lab.workers().preview_repair(options).await.unwrap();
        assert!(preview.to_string().contains(&warning), "{preview}");
        assert_eq!(preview.warnings[0].code, "W_REPLACED");
    }
    lab.set_health_check_timeout("6h").await;
    for options in &requests {
        let preview = lab.workers().preview_repair(options).await.unwrap();
        assert!(preview.warnings.is_empty(), "{preview}");
    }
}

#[tokio::test]
async fn watch_repairs_a_pool_that_is_added_later() {
    let lab = ClusterFixture::start().await;
    let mut options = RepairOptions::new().allowed(Repair::new().restart_after_s(60));
    options.watch = true;
    let mut watch = lab.workers().repair(&options);
    run_until(&lab.testbed, &mut watch, 5 * MINUTE, || false).await;

    let region = lab.testbed.region();
    let free = MachineFilter::new().status([NodeStatus::Ready]);
    for machine in maas_client(&lab.testbed)
        .machines()
        .list(&free)
        .await
        .unwrap()
    {
        if machine.power_type == "manual" {
            region.allocate(&machine.system_id, "admin", "").unwrap();
        }
    }

    let (mut document, _) = example_cluster();
    let mut extra = document.workers[0].clone();
    (extra.name, extra.size) = ("extra".to_owned(), 1);
    (extra.machines.min_cpu, extra.machines.min_memory_mib) = (2, 4096);
    document.workers.push(extra);
    let applied = lab
        .driver
        .apply(&document, &ApplyOptions::new())
        .await
        .unwrap();
    let name = &applied.look.pool("extra").next().unwrap().name;

    region
        .set_power(&region.machine_named(name).unwrap().system_id, false)
        .unwrap();
    let is_powered_on = || lab.count_power_on_requests() > 0;
    let log = run_until(&lab.testbed, &mut watch, 8 * MINUTE, is_powered_on).await;
    assert!(is_powered_on(), "{log}");
}

#[tokio::test]
async fn requested_repair_ends_when_palette_replaces_the_worker() {
    let lab = ClusterFixture::start().await;
    let mut repair = lab.workers().repair(&lab.request_slow_restart());
    let mut log = run_until(&lab.testbed, &mut repair, 4 * HOUR, || false).await;
    let error = repair.finish().await.unwrap_err().to_string();
    assert!(
        error.contains(&lab.worker.name) && error.contains("was replaced or redeployed"),
        "{error}\n{log}"
    );
    let mut watch = lab.workers().repair(&watch_with_policy());
    log += &run_until(&lab.testbed, &mut watch, HOUR, || false).await;
    lab.assert_worker_was_redeployed_and_is_healthy(&log).await;
    assert_eq!(lab.count_power_on_requests(), 1, "{log}");
}

#[tokio::test]
async fn suspended_repair_does_not_restart_a_new_installation_on_the_same_machine() {
    let lab = ClusterFixture::start().await;
    let mut repair = lab.workers().repair(&lab.request_slow_restart());
    let is_powered_on = || lab.count_power_on_requests() > 0;
    let mut log = run_until(&lab.testbed, &mut repair, HOUR, is_powered_on).await;
    // The repair sees neither the release nor the deployment.
    lab.testbed.clock().advance(2 * HOUR).await;
    lab.assert_worker_was_redeployed_and_is_healthy(&log).await;
    let starts = lab.machine().starts;
    log += &run_until(&lab.testbed, &mut repair, HOUR, || false).await;
    let error = repair.finish().await.unwrap_err().to_string();
    assert!(
        error.contains(&lab.worker.name) && error.contains("was replaced or redeployed"),
        "{error}\n{log}"
    );
    let machine = lab.machine();
    assert_eq!(
        (machine.starts, &*machine.power_state),
        (starts, "on"),
        "{log}"
    );
}

#[tokio::test]
async fn worker_in_maintenance_mode_is_not_powered_on_until_the_maintenance_ends() {
    let lab = ClusterFixture::start().await;
    lab.set_health_check_timeout("24h").await;
    let pool = lab.worker_pool().await;
    pool.cordon_machine(&lab.worker.uid).await.unwrap();
    lab.set_worker_power(false);
    let mut watch = lab.workers().repair(&watch_with_policy());
    let mut log = run_until(&lab.testbed, &mut watch, HOUR, || false).await;
    assert_eq!(lab.count_power_on_requests(), 0, "{log}");
    assert!(
        log.contains(&format!(
            "{} (workers): cannot be repaired",
            lab.worker.name
        )),
        "{log}"
    );

    pool.uncordon_machine(&lab.worker.uid).await.unwrap();
    log += &run_until(&lab.testbed, &mut watch, 30 * MINUTE, || false).await;
    assert_eq!(lab.machine().power_state, "on", "{log}");
}

#[tokio::test]
async fn status_shows_an_unhealthy_worker_without_a_running_repair() {
    let lab = ClusterFixture::start().await;
    let name = &lab.worker.name;
    assert_eq!(lab.status().await.repairs, []);
    lab.testbed.region().slow_start(name, 15 * MINUTE);
    for (is_on, reason) in [(false, "powered off"), (true, "is NotReady")] {
        lab.set_worker_power(is_on);
        lab.testbed.clock().advance(3 * MINUTE).await;
        let status = lab.status().await;
        assert_eq!(repair_states(&status), [format!("{name}: unhealthy")]);
        assert!(status.repairs[0].reason.ends_with(reason), "{status:#?}");
        assert_eq!(node_state(&status, name), Some("NotReady"));
    }
}

#[tokio::test]
async fn status_follows_a_worker_through_its_repair() {
    let lab = ClusterFixture::start().await;
    let name = &lab.worker.name;
    lab.set_health_check_timeout("24h").await;
    lab.testbed.region().slow_start(name, 10 * MINUTE);
    lab.set_worker_power(false);
    let mut watch = lab.workers().repair(&watch_with_policy());
    let mut log = run_until(&lab.testbed, &mut watch, 10 * MINUTE, || false).await;
    let status = lab.status().await;
    assert_eq!(
        repair_states(&status),
        [format!("{name}: in repair")],
        "{log}"
    );
    assert_eq!(node_state(&status, name), Some("NotReady"), "{log}");

    log += &run_until(&lab.testbed, &mut watch, 20 * MINUTE, || false).await;
    let status = lab.status().await;
    assert_eq!(status.repairs, [], "{log}");
    assert_eq!(node_state(&status, name), Some("Running"), "{log}");
}

#[tokio::test]
async fn dead_control_plane_node_is_named_and_not_called_healthy() {
    let lab = ClusterFixture::start().await;
    let status = lab.status().await;
    let node = &status.pool("control-plane").next().unwrap().name;
    lab.testbed.region().shut_down(node).unwrap();
    lab.testbed.clock().advance(5 * MINUTE).await;

    let options = RepairOptions::new();
    let preview = lab.workers().preview_repair(&options).await.unwrap();
    assert!(!preview.to_string().contains("All machines"), "{preview}");
    assert_contains(preview, &[node, "were examined"]);
    let (_, events) = run_with_events(lab.workers().repair(&options)).await;
    assert_contains(
        format_events(&events),
        &[node, "examined 2 worker machines"],
    );
}
