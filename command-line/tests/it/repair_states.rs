//! Unhealthy, in-repair and stuck machines in `status`, `pools list`, the metrics and the alert rules.

use std::process::{Child, Stdio};
use std::time::{Duration, Instant};

use serde_json::json;
use tempfile::TempDir;
use testbed::Testbed;
use testbed::maas::MachineSummary;

use crate::metrics::http_get;
use crate::support::{cli_for, run, testbed_builder, unused_port};

const TIMEOUT: Duration = Duration::from_secs(60);
const ALERT_RULES: &str = include_str!("../../../deploy/prometheus-alerts.yaml");

/// The repair policy opens incidents, but starts no step within a test.
const POOLS: &str = "name: lab
pools:
  - {name: storage, size: 3, image: ubuntu/jammy, repair: {restart_after_s: 2000000}}
  - {name: spare, size: 0, image: ubuntu/jammy}
";

/// A testbed, and a folder with the documents.
struct Lab {
    testbed: Testbed,
    folder: TempDir,
}

impl Lab {
    async fn start() -> Self {
        let testbed = testbed_builder().healthy(true);
        Self {
            testbed: testbed.start().await.unwrap(),
            folder: tempfile::tempdir().unwrap(),
        }
    }

    /// Also returns the three machines of the pool `storage`.
    async fn start_with_pools() -> (Self, Vec<MachineSummary>) {
        let lab = Self::start().await;
        std::fs::write(lab.folder.path().join("pools.yaml"), POOLS).unwrap();
        lab.stdout_of("apply pools.yaml --yes").await;
        let mut machines = lab.testbed.region().machines();
        machines.retain(|machine| machine.agent_name == "palette-maas.lab");
        (lab, machines)
    }

    async fn stdout_of(&self, arguments: &str) -> String {
        let arguments: Vec<&str> = arguments.split(' ').collect();
        let (code, out, err) = run(cli_for(&self.testbed, self.folder.path(), &arguments)).await;
        assert_eq!(code, 0, "{arguments:?}: {out}{err}");
        out
    }

    fn spawn_watch(&self, arguments: &str) -> MetricsServer {
        let port = unused_port();
        let arguments = format!("{arguments} --watch --yes --listen 127.0.0.1:{port}");
        let arguments: Vec<&str> = arguments.split(' ').collect();
        let mut command = cli_for(&self.testbed, self.folder.path(), &arguments);
        let child = command
            .stdout(Stdio::null())
            .stderr(Stdio::null())
            .spawn()
            .unwrap();
        MetricsServer { child, port }
    }

    /// Waits until a watch has stored or removed the machine's incident.
    async fn wait_for_incident(&self, machine: &MachineSummary, is_stored: bool) {
        let (region, started) = (self.testbed.region(), Instant::now());
        let annotations = || region.machine(&machine.system_id).unwrap().annotations;
        while annotations().contains_key("palette-maas.repair") != is_stored {
            assert!(started.elapsed() < TIMEOUT, "{:?}", annotations());
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }

    /// Makes the machines unhealthy, in repair and stuck, in that order. The last two are locked, so that a watch
    /// cannot change their state.
    async fn put_one_machine_in_each_state(&self, machines: &[MachineSummary], stuck_reason: &str) {
        let region = self.testbed.region();
        region.set_power(&machines[0].system_id, false).unwrap();
        let attempt = json!({
            "step": "restart", "trigger": "user", "phase": "draining", "holder": "other",
            "phase_ms": 0, "claimed_ms": 0, "renewed_ms": 0,
        });
        let incident = json!({"attempt": attempt}).to_string();
        region
            .annotate(
                &machines[1].system_id,
                [("palette-maas.repair", &*incident)],
            )
            .unwrap();
        let replaced = [
            ("palette-maas.retiring", "storage"),
            ("palette-maas.broken", stuck_reason),
        ];
        region.annotate(&machines[2].system_id, replaced).unwrap();
        for machine in &machines[1..] {
            self.stdout_of(&format!("maas machine lock {}", machine.system_id))
                .await;
        }
    }
}

/// A running watch, which is killed when the test ends.
struct MetricsServer {
    child: Child,
    port: u16,
}

impl MetricsServer {
    /// Scrapes until the metrics contain all `samples`, which omit the prefix `palette_maas_`. Returns the metrics.
    async fn wait_for_samples(&self, samples: &[&str]) -> String {
        let started = Instant::now();
        loop {
            let port = self.port;
            let scrape = tokio::task::spawn_blocking(move || http_get(port, "/metrics"));
            let metrics = scrape.await.unwrap().unwrap_or_default();
            if samples
                .iter()
                .all(|it| metrics.contains(&format!("\npalette_maas_{it}")))
            {
                return metrics;
            }
            assert!(started.elapsed() < TIMEOUT, "{samples:#?}\n{metrics}");
            tokio::time::sleep(Duration::from_millis(100)).await;
        }
    }
}

impl Drop for MetricsServer {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn status_lists_repair_states_with_escaped_reasons_only_if_there_are_any() {
    let (lab, machines) = Lab::start_with_pools().await;
    let healthy = lab.stdout_of("status pools.yaml").await;
    assert_eq!(healthy.lines().count(), 4, "{healthy}");

    lab.put_one_machine_in_each_state(&machines, "no boot\nFORGED\u{1b}[2K")
        .await;
    let status = lab.stdout_of("status pools.yaml").await;
    let (nodes, repairs) = status.split_once("\n\n").unwrap();
    assert!(
        nodes.matches("Running").count() == 1 && !nodes.contains(&machines[2].hostname),
        "{status}"
    );
    assert!(
        repairs.lines().count() == 4 && !status.contains('\u{1b}'),
        "{status}"
    );
    let words = repairs.split_whitespace().collect::<Vec<_>>().join(" ");
    let rows = [
        "unhealthy powered off",
        "in repair repair requested",
        "stuck no boot FORGED",
    ];
    for (machine, row) in machines.iter().zip(rows) {
        assert!(
            words.contains(&format!("{} storage {row}", machine.hostname)),
            "{status}"
        );
    }
    let rows_only = lab.stdout_of("status pools.yaml --no-headers").await;
    assert_eq!(rows_only.lines().count(), 2, "{rows_only}");
}

#[tokio::test(flavor = "multi_thread")]
async fn pools_list_counts_machines_by_repair_state() {
    let (lab, machines) = Lab::start_with_pools().await;
    lab.put_one_machine_in_each_state(&machines, "no boot")
        .await;
    let list = lab.stdout_of("pools list").await;
    assert!(
        list.ends_with("  1 in repair, 1 stuck, 1 unhealthy\n"),
        "{list}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn gauges_count_each_repair_state_by_pool() {
    let (lab, machines) = Lab::start_with_pools().await;
    lab.put_one_machine_in_each_state(&machines, "no boot")
        .await;
    let samples = [
        "machines_unhealthy{pool=\"storage\"} 1",
        "machines_in_repair{pool=\"storage\"} 1",
        "machines_stuck{pool=\"storage\"} 1",
        "machines_unhealthy{pool=\"spare\"} 0",
        "machines_in_repair{pool=\"spare\"} 0",
        "machines_stuck{pool=\"spare\"} 0",
    ];
    lab.spawn_watch("repair pools.yaml")
        .wait_for_samples(&samples)
        .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn gauges_follow_a_machine_that_fails_and_recovers() {
    let (lab, machines) = Lab::start_with_pools().await;
    for command in ["apply pools.yaml", "repair pools.yaml"] {
        let watch = lab.spawn_watch(command);
        for (is_on, running, unhealthy) in [(true, 3, 0), (false, 2, 1), (true, 3, 0)] {
            lab.testbed
                .region()
                .set_power(&machines[0].system_id, is_on)
                .unwrap();
            let running = format!("machines{{pool=\"storage\",state=\"Running\"}} {running}");
            let unhealthy = format!("machines_unhealthy{{pool=\"storage\"}} {unhealthy}");
            lab.wait_for_incident(&machines[0], !is_on).await;
            watch.wait_for_samples(&[&running, &unhealthy]).await;
        }
        // The metrics recognize a stored incident by this operation name.
        let annotations = "calls_total{operation=\"machine.set_workload_annotations\"";
        watch.wait_for_samples(&[annotations]).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn unhealthy_palette_worker_is_not_counted_as_running() {
    let lab = Lab::start().await;
    lab.stdout_of("init cluster edge").await;
    lab.stdout_of("apply cluster.yaml --yes").await;
    let status = lab.stdout_of("status edge -o json").await;
    let status: lifecycle_driver::Status = serde_json::from_str(&status).unwrap();
    let worker = status
        .machines
        .iter()
        .find(|it| it.pool == "workers")
        .unwrap();
    // In virtual time, Palette's health check would soon replace the worker.
    lab.testbed.clock().set_speed(1.0).unwrap();
    lab.testbed
        .region()
        .set_power(&worker.system_id, false)
        .unwrap();
    let watch = lab.spawn_watch("repair edge --restart-after 1h");
    let samples = [
        "machines_unhealthy{pool=\"workers\"} 1",
        "machines_stuck{pool=\"workers\"} 0",
    ];
    let metrics = watch.wait_for_samples(&samples).await;
    let all_running = format!(
        "{{pool=\"workers\",state=\"Running\"}} {}",
        status.pool("workers").count()
    );
    assert!(!metrics.contains(&all_running), "{metrics}");
}

#[tokio::test(flavor = "multi_thread")]
async fn every_metric_in_the_alert_rules_is_served() {
    let (lab, _) = Lab::start_with_pools().await;
    let words = ALERT_RULES.split(|it: char| !it.is_ascii_alphanumeric() && it != '_');
    let mut samples: Vec<&str> = words
        .filter_map(|it| it.strip_prefix("palette_maas_"))
        .collect();
    assert!(samples.contains(&"machines_stuck"), "{samples:?}");
    let selector = "calls_total{operation=\"machine.list\",outcome=\"ok\"}";
    assert!(ALERT_RULES.replace(", ", ",").contains(selector));
    samples.push(selector);
    let metrics = lab
        .spawn_watch("apply pools.yaml")
        .wait_for_samples(&samples)
        .await;
    for name in &samples[..samples.len() - 1] {
        assert!(
            metrics.contains(&format!("# TYPE palette_maas_{name} ")),
            "{name}: {metrics}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn status_and_metrics_show_work_that_waits_for_a_window() {
    let (lab, _) = Lab::start_with_pools().await;
    let day = (lab.testbed.clock().now() - Duration::from_secs(86_400)).strftime("%A");
    let window = format!("{{days: [{day}], start: 22:00, duration_s: 60, time_zone: UTC}}");
    let pools = POOLS.replace("size: 3", "size: 2");
    let document = format!("{pools}maintenance_windows: [{window}]");
    std::fs::write(lab.folder.path().join("pools.yaml"), document).unwrap();
    let status = lab.stdout_of("status pools.yaml").await;
    assert!(status.contains("work is waiting"), "{status}");
    let watch = lab.spawn_watch("apply pools.yaml");
    watch.wait_for_samples(&["waiting_for_window 1"]).await;
    std::fs::write(lab.folder.path().join("pools.yaml"), POOLS).unwrap();
    watch.wait_for_samples(&["waiting_for_window 0"]).await;
}
