//! Rolling restarts of the workers of a Palette cluster.

use std::collections::BTreeSet;
use std::time::Duration;

use lifecycle_driver::pools::ServiceOptions;
use lifecycle_driver::{ApplyOptions, Status};
use serde_json::Value;

use crate::support::event_collection::run_with_events;
use crate::support::palette_fixture::{PaletteFixture, start_palette};
use crate::support::request_history::{assert_no_power_cuts, shut_down_hook};
use crate::support::sample_documents::example_cluster;
use crate::support::virtual_network::palette_builder;

/// Palette replaces a machine that is down for ten minutes. At this speed that is two seconds, which is enough on a
/// busy test host.
const SPEED: f64 = 300.0;

fn node_uids(look: &Status) -> BTreeSet<String> {
    look.nodes.iter().map(|node| node.uid.clone()).collect()
}

#[tokio::test(start_paused = true)]
async fn palette_workers_support_rolling_restarts_but_not_hardware_tests() {
    let PaletteFixture { testbed, driver } = start_palette().await;
    let (document, _) = example_cluster();
    let name = &document.name;
    let applied = driver.apply(&document, &ApplyOptions::new()).await.unwrap();

    let workers = driver.workers(name).shut_down(shut_down_hook(&testbed));
    testbed.clock().set_speed(SPEED).unwrap();
    let mut nodes: Vec<&str> = Vec::new();
    for node in &applied.look.nodes {
        if document.workers.iter().any(|pool| pool.name == node.pool) {
            nodes.push(&node.name);
        }
    }
    nodes.sort_unstable();
    let tests = ServiceOptions::new().tests(["memtester"]);
    let preview = workers.preview_service(&tests).await.unwrap();
    let problems = preview.to_string();
    assert!(
        !preview.feasible() && problems.contains("Palette would replace"),
        "{preview}"
    );

    let error = workers.service(&ServiceOptions::new()).await.unwrap_err();
    assert_eq!(error.code(), "E_REPLACEMENT", "{error}");

    let workers = workers.allow([lifecycle_driver::Risk::Replacement]);
    let preview = workers.preview_service(&ServiceOptions::new()).await;
    let preview = preview.unwrap().to_string();
    let limit = "warning: Palette may replace a worker of pool";
    let is_warning = |line: &str| line.starts_with(limit) && line.ends_with("[W_REPLACED]");
    assert!(preview.lines().any(is_warning), "{preview}");
    let (serviced, events) = run_with_events(workers.service(&ServiceOptions::new())).await;
    let mut machines = serviced
        .unwrap_or_else(|error| panic!("{error}: {events:#?}"))
        .machines;
    machines.sort();
    assert_eq!(machines, nodes);
    let kubeconfig = driver.kubeconfig(name).await.unwrap();
    let mut lines = kubeconfig.expose().lines();
    let server = lines.find_map(|line| line.trim().strip_prefix("server: "));
    sdk_transport::install_crypto_provider();
    let listed = reqwest::get(format!("{}/api/v1/nodes", server.unwrap())).await;
    let listed: Value = listed.unwrap().json().await.unwrap();
    let listed = listed["items"].as_array().unwrap();
    assert_eq!(listed.len(), applied.look.nodes.len());
    assert!(!listed.iter().any(|it| it["spec"]["unschedulable"] == true));
    // Autoscaler scale-down was disabled for each node during its restart, and is enabled again.
    let disabled = "cluster-autoscaler.kubernetes.io/scale-down-disabled";
    let requests = testbed.history().requests();
    let is_set = format!("\"{disabled}\":\"true\"");
    let set = requests.iter().filter(|it| it.body.contains(&is_set));
    assert_eq!(set.count(), nodes.len());
    let annotated = |node: &Value| node["metadata"]["annotations"].get(disabled).is_some();
    assert!(!listed.iter().any(annotated));
    let look = driver.status(name).await.unwrap();
    assert_eq!(node_uids(&look), node_uids(&applied.look));
    assert_no_power_cuts(&testbed);
}

/// If machines boot more slowly than the health check allows, Palette would replace every one of them in turn.
#[tokio::test(start_paused = true)]
async fn rolling_restart_stops_after_palette_replaces_a_slow_booting_machine() {
    let PaletteFixture { testbed, driver } = start_palette().await;
    let (document, _) = example_cluster();
    let name = &document.name;
    driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    let region = testbed.region();
    for machine in region.machines() {
        region.slow_start(&machine.hostname, Duration::from_secs(1800));
    }
    let workers = driver.workers(name).shut_down(shut_down_hook(&testbed));
    let risky = workers.clone().allow([lifecycle_driver::Risk::Replacement]);
    let restart = ServiceOptions::new();
    let preview = risky.preview_service(&restart).await.unwrap();
    let [first, second] = &*preview.machines else {
        panic!("{preview}");
    };
    let starts = |name: &str| region.machine_named(name).unwrap().starts;
    let before = starts(second);
    testbed.clock().set_speed(SPEED).unwrap();
    let (outcome, events) = run_with_events(risky.service(&restart)).await;
    let error = outcome.unwrap_err();
    assert_eq!(error.code(), "E_NOT_SERVICED", "{error}: {events:#?}");
    let error = error.to_string();
    for expected in [first, "NotReady for 10m", "`health_check_override`"] {
        assert!(error.contains(expected), "{error}");
    }
    assert_eq!(starts(second), before, "{events:#?}");

    // With a longer health check timeout, no machine is replaced.
    let applied = driver.apply(&document, &ApplyOptions::new()).await.unwrap();
    let palette = palette_builder(&testbed)
        .api_key(testbed.palette_api_key())
        .project(testbed.palette().project_name())
        .build()
        .unwrap();
    let found = palette.clusters().find(name).await.unwrap();
    let cluster = palette.cluster(&found.metadata.uid).get().await.unwrap();
    let config = palette.cloud_config(cluster.cloud_config_uid().unwrap());
    let pool = config.node_pool("workers");
    let mut options = pool.get().await.unwrap().to_options();
    let patient = "unhealthyConditions:\n  - {type: Ready, status: Unknown, timeout: 2h}\n";
    options.health_check_configuration = Some(patient.to_owned());
    pool.update(&options).await.unwrap();
    let preview = workers.preview_service(&restart).await.unwrap();
    let preview = preview.to_string();
    assert!(!preview.contains("REPLACE"), "{preview}");
    let (serviced, events) = run_with_events(workers.service(&restart)).await;
    assert_eq!(serviced.unwrap().machines.len(), 2, "{events:#?}");
    let look = driver.status(name).await.unwrap();
    assert_eq!(node_uids(&look), node_uids(&applied.look));
    assert_no_power_cuts(&testbed);
}
