//! What a watch serves while it runs.

use std::{
    io::{Read, Write},
    net::{TcpListener, TcpStream},
    process::Stdio,
    time::Duration,
};

use serde_json::Value;
use testbed::Testbed;

use super::{at, run};

/// Asks as Prometheus and Kubernetes do; nothing while nobody listens.
fn get(port: u16, path: &str) -> Option<String> {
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

#[tokio::test(flavor = "multi_thread")]
async fn a_watch_serves_metrics_without_the_name_of_a_server() {
    let testbed = Testbed::builder()
        .speed(2000.0)
        .healthy(true)
        .start()
        .await
        .unwrap();
    let folder = tempfile::tempdir().unwrap();
    let document =
        "{name: lab, pools: [{name: storage, size: 2, image: ubuntu/jammy, machines: {}}]}";
    std::fs::write(folder.path().join("pools.yaml"), document).unwrap();
    let port = {
        let free = TcpListener::bind("127.0.0.1:0").unwrap();
        free.local_addr().unwrap().port()
    };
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
    let mut watching = at(&testbed, folder.path(), &watch);
    let log = std::fs::File::create(folder.path().join("log")).unwrap();
    let mut watching = watching.stderr(log).stdout(Stdio::null()).spawn().unwrap();
    let mut metrics = String::new();
    for _ in 0..600 {
        metrics = get(port, "/metrics").unwrap_or_default();
        let log = std::fs::read_to_string(folder.path().join("log")).unwrap();
        let is_there =
            metrics.contains("palette_maas_machines{pool=\"storage\",state=\"Running\"} 2");
        // The machines may be counted before anybody is told.
        if is_there && log.contains("\"kind\":\"node\"") {
            break;
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    assert!(
        metrics.contains("palette_maas_calls_total{operation=\"machine.deploy\",outcome=\"ok\"} 2"),
        "{metrics}"
    );
    let none_failed = "palette_maas_failures_total{code=\"MACHINE_FAILED\"} 0";
    assert!(metrics.contains(none_failed), "{metrics}");
    assert!(
        !metrics.contains("node0") && metrics.trim_end().ends_with("# EOF"),
        "{metrics}"
    );
    assert!(get(port, "/healthz").unwrap().starts_with("HTTP/1.1 200"));
    assert!(get(port, "/").unwrap().starts_with("HTTP/1.1 404"));

    // The same port once more ends the command before it has done anything.
    let (code, _, err) = run(at(&testbed, folder.path(), &watch[..])).await;
    assert!(code == 1 && err.contains("cannot listen at"), "{err}");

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
