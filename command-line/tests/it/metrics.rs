//! `/metrics` and `/healthz` during `--watch`.

use std::{
    io::{Read, Write},
    net::TcpStream,
    process::Stdio,
    time::{Duration, Instant},
};

use serde_json::Value;
use tempfile::TempDir;
use testbed::{Fault, FaultKind, Testbed};

use crate::support::{cli_for, run, testbed_builder, unused_port};

/// Returns the raw HTTP response, or `None` if the server is not listening.
pub(crate) fn http_get(port: u16, path: &str) -> Option<String> {
    let mut stream = TcpStream::connect(("127.0.0.1", port)).ok()?;
    write!(
        stream,
        "GET {path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
    )
    .ok()?;
    let mut answer = String::new();
    stream.read_to_string(&mut answer).ok()?;
    Some(answer)
}

/// Returns a testbed, a folder with `pools.yaml`, and a free port.
async fn start_testbed_with_pools_file() -> (Testbed, TempDir, u16) {
    let testbed = testbed_builder().healthy(true);
    let folder = tempfile::tempdir().unwrap();
    let document =
        "{name: lab, pools: [{name: storage, size: 2, image: ubuntu/jammy, machines: {}}]}";
    std::fs::write(folder.path().join("pools.yaml"), document).unwrap();
    let testbed = testbed.start().await.unwrap();
    (testbed, folder, unused_port())
}

#[tokio::test(flavor = "multi_thread")]
async fn metrics_are_served_while_maas_is_unresponsive() {
    let (testbed, folder, port) = start_testbed_with_pools_file().await;
    let address = format!("127.0.0.1:{port}");
    let watch = [
        "apply",
        "pools.yaml",
        "--watch",
        "--yes",
        "--listen",
        &address,
    ];
    let mut watching = cli_for(&testbed, folder.path(), &watch);
    let mut watching = watching
        .stderr(Stdio::null())
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    for _ in 0..600 {
        let requests = testbed.history().requests();
        if requests
            .iter()
            .any(|request| request.query.contains("op=deploy"))
        {
            break;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    let silent = Fault::new("GET", "/MAAS/*", FaultKind::Delay { ms: 60_000 });
    testbed.faults().inject(silent.times(100));
    let requested_at = Instant::now();
    let metrics = http_get(port, "/metrics").unwrap_or_default();
    let took = requested_at.elapsed();
    watching.kill().unwrap();
    watching.wait().unwrap();
    assert!(metrics.contains("last_good_answer_age"), "{metrics}");
    assert!(took < Duration::from_secs(20), "{took:?}");
}

#[tokio::test(flavor = "multi_thread")]
async fn watch_mode_serves_metrics_that_contain_no_hostnames() {
    let (testbed, folder, port) = start_testbed_with_pools_file().await;
    let address = format!("127.0.0.1:{port}");
    let watch = [
        "apply",
        "pools.yaml",
        "--watch",
        "--yes",
        "--log-format",
        "json",
        "--listen",
        &address,
    ];
    let mut watching = cli_for(&testbed, folder.path(), &watch);
    let log = std::fs::File::create(folder.path().join("log")).unwrap();
    let mut watching = watching.stderr(log).stdout(Stdio::null()).spawn().unwrap();
    let mut metrics = String::new();
    for _ in 0..600 {
        metrics = http_get(port, "/metrics").unwrap_or_default();
        let log = std::fs::read_to_string(folder.path().join("log")).unwrap();
        let is_there =
            metrics.contains("palette_maas_machines{pool=\"storage\",state=\"Running\"} 2");
        // The machines may be counted before the event is logged.
        if is_there && log.contains("\"kind\":\"node\"") {
            break;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    assert!(
        metrics.contains("palette_maas_calls_total{operation=\"machine.deploy\",outcome=\"ok\"} 2"),
        "{metrics}"
    );
    assert!(
        metrics.contains("palette_maas_source_up{source=\"maas\"} 1"),
        "{metrics}"
    );
    let none_failed = "palette_maas_failures_total{code=\"MACHINE_FAILED\"} 0";
    assert!(metrics.contains(none_failed), "{metrics}");
    assert!(
        !metrics.contains("node0") && metrics.contains("# TYPE palette_maas_calls_total counter"),
        "{metrics}"
    );
    assert!(
        http_get(port, "/healthz")
            .unwrap()
            .starts_with("HTTP/1.1 200")
    );
    assert!(http_get(port, "/").unwrap().starts_with("HTTP/1.1 404"));

    // A second command on the same port fails before it changes anything.
    let (code, _, err) = run(cli_for(&testbed, folder.path(), &watch[..])).await;
    assert!(code == 1 && err.contains("cannot listen on"), "{err}");

    watching.kill().unwrap();
    watching.wait().unwrap();
    let log = std::fs::read_to_string(folder.path().join("log")).unwrap();
    let lines: Vec<Value> = log
        .lines()
        .map(|line| serde_json::from_str(line).unwrap())
        .collect();
    assert!(
        lines
            .iter()
            .all(|line| line["time"].is_string() && line["message"].is_string())
    );
    assert!(
        lines
            .iter()
            .any(|line| line["kind"] == "node" && line["pool"] == "storage")
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn idle_connections_do_not_block_the_health_endpoint() {
    let (testbed, folder, port) = start_testbed_with_pools_file().await;
    let address = format!("127.0.0.1:{port}");
    let watch = [
        "apply",
        "pools.yaml",
        "--watch",
        "--yes",
        "--listen",
        &address,
    ];
    let mut watching = cli_for(&testbed, folder.path(), &watch);
    let mut watching = watching
        .stderr(Stdio::null())
        .stdout(Stdio::null())
        .spawn()
        .unwrap();
    let started = Instant::now();
    while http_get(port, "/healthz").is_none() && started.elapsed() < Duration::from_secs(60) {
        tokio::time::sleep(Duration::from_millis(20)).await;
    }
    let idle = (0..100).filter_map(|_| TcpStream::connect(&address).ok());
    let idle: Vec<TcpStream> = idle.collect();
    let health = http_get(port, "/healthz").unwrap_or_default();
    let is_open = |mut stream: &TcpStream| {
        stream.set_nonblocking(true).unwrap();
        stream
            .read(&mut [0])
            .is_err_and(|error| error.kind() == std::io::ErrorKind::WouldBlock)
    };
    let open = idle.iter().filter(|stream| is_open(stream)).count();
    watching.kill().unwrap();
    watching.wait().unwrap();
    assert!(health.starts_with("HTTP/1.1 200"), "{health}");
    assert!(
        idle.len() == 100 && open <= 32,
        "{open} of {} are open",
        idle.len()
    );
}
