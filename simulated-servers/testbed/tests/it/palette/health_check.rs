//! Workers that are `NotReady` for longer than their cluster's health check allows.

use std::time::Duration;

use reqwest::Method;
use serde_json::json;

use super::console::{PaletteClient, pool_body};

/// Powers off a worker for `minutes`, and returns whether it stays in the pool.
async fn worker_survives_power_off(console: &PaletteClient, config: &str, minutes: u64) -> bool {
    let region = console.testbed.region();
    let worker = console
        .list_pool_machines(config, "workers")
        .await
        .remove(0);
    let name = worker["spec"]["hostname"].as_str().expect("name");
    let id = region.machine_named(name).expect("machine").system_id;
    region.set_power(&id, false).expect("power");
    let time = Duration::from_secs(minutes * 60);
    console.testbed.clock().advance(time).await;
    let now = console.list_pool_machines(config, "workers").await;
    let mut now = now.iter();
    let now = now.find(|it| it["metadata"]["uid"] == worker["metadata"]["uid"]);
    region.set_power(&id, true).expect("power");
    now.is_some_and(|it| it["status"]["instanceState"] == "Running")
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn unreachable_workers_are_replaced_after_the_timeout() {
    let mut console = PaletteClient::start(1500.0).await;
    let uid = console.create_healthy_cluster("demo", 1, 2).await;
    let config = console.config_uid(&uid).await;
    let clock = console.testbed.clock();
    clock.pause();
    assert!(worker_survives_power_off(&console, &config, 9).await);

    let project = console.testbed.palette_project_uid();
    let settings = format!("/v1/projects/{project}/preferences/clusterSettings");
    let setting = format!("{settings}/nodesAutoRemediationSetting");
    for is_off in [true, false] {
        console.project = None;
        let value = json!({"disableNodesAutoRemediation": is_off, "isEnabled": !is_off});
        console.send_ok(Method::PUT, &setting, Some(value)).await;
        console.project = Some(project.clone());
        if is_off {
            assert!(worker_survives_power_off(&console, &config, 30).await);
        }
    }

    let silence = "unhealthyConditions: [{type: Ready, status: 'False', timeout: 5m}, {type: Ready, status: Unknown, timeout: 1h30m}]";
    for (own, minutes, is_kept) in [
        (silence, 89, true),
        (silence, 91, false),
        // One of two workers is unreachable.
        ("maxUnhealthy: 0", 60, true),
        ("maxUnhealthy: 1", 11, false),
        ("maxUnhealthy: 2", 11, false),
        ("maxUnhealthy: 40%", 60, true),
        ("maxUnhealthy: 50%", 11, false),
        ("nodeStartupTimeout: 1m", 9, true),
        ("nodeStartupTimeout: 20m", 11, false),
        ("", 11, false),
    ] {
        let mut body = pool_body("workers", 2, false);
        body["poolConfig"]["overrideHealthCheckConfiguration"] = own.into();
        let path = format!("/v1/cloudconfigs/maas/{config}/machinePools/workers");
        console.send_ok(Method::PUT, &path, Some(body)).await;
        let survives = worker_survives_power_off(&console, &config, minutes).await;
        assert_eq!(survives, is_kept, "{own}");

        // A new worker replaces any removed worker.
        clock.advance(Duration::from_secs(3600)).await;
        let workers = console.list_pool_machines(&config, "workers").await;
        let states = workers.iter().map(|it| &it["status"]["instanceState"]);
        assert_eq!(states.collect::<Vec<_>>(), ["Running"; 2], "{own}");
    }
}
