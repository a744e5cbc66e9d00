//! Runs `palette-live` against the simulator, and checks that it changes, restores and records a cluster.

#![allow(clippy::unwrap_used)]

use std::collections::BTreeMap;
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::time::Duration;

use lifecycle_driver::document::read_cluster;
use lifecycle_driver::{ApplyOptions, Driver};
use palette_client::{Client, ClientBuilder, MachineFilter};
use testbed::{Fault, FaultKind, Testbed, maas::Timings};

use crate::recording::{Counts, Phase, Recording};

const CLUSTER: &str = "
schema_version: 1
name: throw-away
cluster_profile: {name: maas-infra, version: 1.0.0}
cloud_account: {name: maas-lab, gateway: maas-gateway}
domain: lab.test
control_plane:
  name: masters
  size: 1
  machines: {resource_pool: default, min_cpu: 1, min_memory_mib: 2048}
workers:
  - name: gold
    size: 2
    machines: {resource_pool: default, min_cpu: 1, min_memory_mib: 2048}
    labels: {lab.test/tier: gold}
";

/// A testbed with a running cluster.
struct ClusterFixture {
    testbed: Testbed,
    palette: Client,
    driver: Driver,
}

impl ClusterFixture {
    async fn new() -> Self {
        let mut timings = Timings::default();
        timings.deploy = Duration::from_secs(300);
        let testbed = Testbed::builder().virtual_time(true).healthy(true).seed(5);
        let testbed = testbed.timings(timings).start().await.unwrap();
        let variables: BTreeMap<&str, String> =
            testbed.environment().unwrap().into_iter().collect();
        let palette = ClientBuilder::from_vars(|name| variables.get(name).cloned());
        let palette = palette.unwrap().build().unwrap();
        let maas = maas_client::Client::builder(testbed.maas_url())
            .api_key(testbed.maas_api_key().parse().unwrap())
            .clock(palette.clock().clone())
            .build()
            .unwrap();
        let driver = Driver::new(maas, palette.clone())
            .maas_api_key(testbed.maas_api_key())
            .interval(Duration::from_secs(20));
        let (document, _) = read_cluster(CLUSTER).unwrap();
        driver.apply(&document, &ApplyOptions::new()).await.unwrap();
        testbed.history().clear();
        Self {
            testbed,
            palette,
            driver,
        }
    }

    fn palette_live_command(&self, arguments: &[&str]) -> Command {
        let mut program = Command::new(env!("CARGO_BIN_EXE_palette-live"));
        program
            .args(arguments)
            .envs(self.testbed.environment().unwrap())
            .stdin(Stdio::null())
            .stdout(Stdio::piped())
            .stderr(Stdio::piped());
        program
    }

    async fn run_palette_live(&self, arguments: &[&str]) -> Output {
        let mut program = self.palette_live_command(arguments);
        let run = tokio::task::spawn_blocking(move || program.output().unwrap());
        run.await.unwrap()
    }

    /// Returns the write requests, including failed ones.
    fn write_requests(&self) -> Vec<String> {
        let reads = ["/search", "/validate/repave", "/dashboard/clusterprofiles"];
        let requests = self.testbed.history().requests().into_iter();
        requests
            .filter(|it| it.method != "GET" && !reads.iter().any(|end| it.path.ends_with(end)))
            .map(|it| format!("{} {}", it.method, it.path))
            .collect()
    }

    async fn fetch_cloud_config_uid(&self) -> String {
        let found = self.palette.clusters().find("throw-away").await.unwrap();
        let cluster = self.palette.cluster(&found.metadata.uid).get().await;
        cluster.unwrap().cloud_config_uid().unwrap().to_owned()
    }

    /// Returns the tenant's keys, names, addresses and UIDs, which must not appear in a recording.
    async fn private_values(&self) -> Vec<String> {
        let cluster = self.palette.clusters().find("throw-away").await.unwrap();
        let config_uid = self.fetch_cloud_config_uid().await;
        let mut private = vec![
            self.testbed.palette_api_key(),
            self.testbed.maas_api_key().to_owned(),
            self.testbed.palette_url(),
            self.testbed.palette().project_uid(),
            self.testbed.palette().project_name().to_owned(),
            cluster.metadata.uid,
            "throw-away".to_owned(),
            "gold".to_owned(),
            "masters".to_owned(),
            "maas-infra".to_owned(),
            "lab.test".to_owned(),
        ];
        for pool in ["masters", "gold"] {
            let pool = self.palette.cloud_config(&config_uid).node_pool(pool);
            let machines = pool.machines(&MachineFilter::default()).collect_all().await;
            for machine in machines.unwrap().into_items() {
                let addresses = machine.status.addresses.iter();
                private.extend(addresses.map(|it| it.address.clone()));
                private.extend([machine.metadata.uid.clone(), machine.spec.hostname.clone()]);
            }
        }
        private.push(config_uid);
        private
    }
}

fn lossy_utf8(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Parses a recording, and asserts that it has correct counts and no private values.
fn load_and_check_recording(file: &Path, private: &[String]) -> Recording {
    let text = std::fs::read_to_string(file).unwrap();
    for secret in private {
        assert!(!text.contains(secret), "{secret} is in\n{text}");
    }
    let recording: Recording = serde_json::from_str(&text).unwrap();
    let counted = Counts::from_events(&recording.start, &recording.events);
    assert_eq!(counted, recording.result, "{text}");
    recording
}

fn count_events(recording: &Recording, what: Phase) -> usize {
    let events = recording.events.iter();
    events.filter(|event| event.what == what).count()
}

#[tokio::test(flavor = "multi_thread")]
async fn default_run_is_read_only_and_continues_after_a_403() {
    let tenant = ClusterFixture::new().await;
    let output = tenant.run_palette_live(&[]).await;
    let printed = lossy_utf8(&output.stdout);
    assert!(output.status.success(), "{printed}");
    assert!(
        printed.contains("finished testing the cluster throw-away"),
        "{printed}"
    );
    assert!(printed.contains(" calls, 0 failed"), "{printed}");

    let forbidden = FaultKind::Status {
        status: 403,
        retry_after: None,
        body: Some(r#"{"code":"OperationForbidden","message":"no","ref":"r"}"#.to_owned()),
    };
    let fault = Fault::new("GET", "/v1/overlords", forbidden);
    tenant.testbed.faults().inject(fault);
    let output = tenant.run_palette_live(&[]).await;
    let printed = lossy_utf8(&output.stdout);
    assert_eq!(output.status.code(), Some(1), "{printed}");
    assert!(printed.contains("(HTTP 403)"), "{printed}");
    assert!(printed.contains("node_pool.machines"), "{printed}");
    assert!(printed.contains(" calls, 1 failed"), "{printed}");
    assert_eq!(tenant.write_requests(), Vec::<String>::new());
    tenant.testbed.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn only_the_named_cluster_is_changed_and_then_restored() {
    let tenant = ClusterFixture::new().await;
    let before = tenant.driver.describe("throw-away").await.unwrap();
    let mut private = tenant.private_values().await;
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("rollout.json");
    let record = file.to_str().unwrap();
    let cluster = ["--cluster", "throw-away", "--record", record];

    let output = tenant.run_palette_live(&cluster).await;
    let printed = lossy_utf8(&output.stdout);
    assert!(output.status.success(), "{printed}");
    let of = |step: &str| folder.path().join(format!("rollout-{step}.json"));
    let replaced = |step: &str, private: &[String]| {
        let recording = load_and_check_recording(&of(step), private);
        recording.result.replaced.len()
    };
    private.extend(tenant.private_values().await);
    let grown = load_and_check_recording(&of("grow"), &private);
    assert_eq!(count_events(&grown, Phase::Ready), 1, "{grown:?}");
    for step in ["grow", "label", "shrink"] {
        assert_eq!(replaced(step, &private), 0, "{step}");
    }
    assert!(!of("replace").exists(), "nobody has allowed it");

    let output = tenant
        .run_palette_live(&[&cluster[..], &["--replace-nodes"]].concat())
        .await;
    let printed = lossy_utf8(&output.stdout);
    assert!(output.status.success(), "{printed}");
    private.extend(tenant.private_values().await);
    for step in ["replace", "replace-again"] {
        assert_eq!(replaced(step, &private), 3, "{step}");
    }

    let after = tenant.driver.describe("throw-away").await.unwrap();
    assert_eq!(after, before);
    let pool = tenant.fetch_cloud_config_uid().await;
    let pool = format!("PUT /v1/cloudconfigs/maas/{pool}/machinePools/gold");
    // Each of the two replacements records its approval and its nodes before it begins, and removes both afterwards.
    let changes = tenant.write_requests().into_iter();
    let (records, changes): (Vec<_>, Vec<_>) = changes.partition(|it| it.ends_with("/metadata"));
    assert!(changes.iter().all(|it| *it == pool), "{changes:?}");
    // Four more writes keep the record of the managed settings.
    assert_eq!(records.len(), 8 + 4, "{records:?}");
    tenant.testbed.stop().await;
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_is_restored_after_an_error() {
    let tenant = ClusterFixture::new().await;
    let before = tenant.driver.describe("throw-away").await.unwrap();
    let refused = FaultKind::Status {
        status: 400,
        retry_after: None,
        body: Some(r#"{"code":"X","message":"no such label","ref":"r"}"#.to_owned()),
    };
    let fault = Fault::new("PUT", "/v1/cloudconfigs/*", refused)
        .after(1)
        // Reject twice, because the first rejection alone does not end the update.
        .times(2);
    tenant.testbed.faults().inject(fault);
    let output = tenant.run_palette_live(&["--cluster", "throw-away"]).await;
    let printed = lossy_utf8(&output.stdout);
    assert_eq!(output.status.code(), Some(1), "{printed}");
    assert!(printed.contains("no such label"), "{printed}");
    let after = tenant.driver.describe("throw-away").await.unwrap();
    assert_eq!(after, before, "{printed}");
    tenant.testbed.stop().await;
}

#[cfg(unix)]
fn send_sigint(child: &std::process::Child) {
    let id = child.id().to_string();
    let sent = Command::new("kill").args(["-INT", &id]).status().unwrap();
    assert!(sent.success());
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn ctrl_c_restores_the_cluster_and_ends_a_recording() {
    use std::io::{BufRead, BufReader};
    let tenant = ClusterFixture::new().await;
    let before = tenant.driver.describe("throw-away").await.unwrap();

    let mut program = tenant
        .palette_live_command(&["--cluster", "throw-away"])
        .spawn()
        .unwrap();
    let mut lines = BufReader::new(program.stdout.take().unwrap()).lines();
    while !lines
        .next()
        .unwrap()
        .unwrap()
        .contains("gold (pool): updating")
    {}
    // The progress line is printed before the request is sent.
    while tenant.write_requests().is_empty() {
        tokio::time::sleep(Duration::from_millis(5)).await;
    }
    send_sigint(&program);
    let rest: Vec<String> = lines.map(Result::unwrap).collect();
    assert_eq!(program.wait().unwrap().code(), Some(130), "{rest:#?}");
    let after = tenant.driver.describe("throw-away").await.unwrap();
    assert_eq!(after, before, "{rest:#?}");

    // Neither the update nor the restoration can finish.
    tenant.testbed.clock().pause();
    let program = tenant
        .palette_live_command(&["--cluster", "throw-away"])
        .spawn();
    let mut program = program.unwrap();
    let mut lines = BufReader::new(program.stdout.take().unwrap()).lines();
    for line in ["waiting for the update", "restoring throw-away"] {
        while !lines.next().unwrap().unwrap().contains(line) {}
        send_sigint(&program);
    }
    let rest: Vec<String> = lines.map(Result::unwrap).collect();
    assert_eq!(program.wait().unwrap().code(), Some(130), "{rest:#?}");
    let reports_original_state =
        |line: &String| line.contains("was not restored. Originally, the pool gold had size 2");
    assert!(rest.iter().any(reports_original_state), "{rest:#?}");
    tenant.testbed.clock().resume();
    let restore = tenant.driver.apply(&before, &ApplyOptions::new());
    restore.await.unwrap();

    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("watched.json");
    let watch = ["--watch", "throw-away", "--record", file.to_str().unwrap()];
    let sent = tenant.write_requests().len();
    let mut program = tenant.palette_live_command(&watch).spawn().unwrap();
    let mut lines = BufReader::new(program.stdout.take().unwrap()).lines();
    while !lines
        .next()
        .unwrap()
        .unwrap()
        .contains("change the cluster now")
    {}
    let pool = tenant
        .palette
        .node_pool(tenant.fetch_cloud_config_uid().await, "gold");
    pool.resize(3).await.unwrap();
    while !lines.next().unwrap().unwrap().contains(": Ready") {}
    send_sigint(&program);
    assert!(program.wait().unwrap().success());
    assert_eq!(tenant.write_requests().len(), sent + 1, "it reads only");
    let watched = load_and_check_recording(&file, &tenant.private_values().await);
    assert_eq!(
        (
            watched.start.pools["workers"],
            count_events(&watched, Phase::Ready)
        ),
        (2, 1)
    );
    tenant.testbed.stop().await;
}

#[test]
fn configuration_errors_name_the_variable_and_hide_the_key() {
    let right = [
        ("PALETTE_URL", "http://127.0.0.1:9"),
        ("PALETTE_API_KEY", "dear-key"),
    ];
    type EnvVars<'a> = &'a [(&'a str, &'a str)];
    let cases: [(&[&str], EnvVars<'_>, &str); 4] = [
        (&[], &[], "PALETTE_URL and PALETTE_API_KEY"),
        (&[], &right[..1], "PALETTE_API_KEY"),
        (
            &["--cluster", "a"],
            &right,
            "--cluster also needs MAAS: MAAS_URL and MAAS_API_KEY",
        ),
        (
            &[],
            &[("PALETTE_URL", "ftp://palette"), right[1]],
            "PALETTE_URL",
        ),
    ];
    for (arguments, variables, expected) in cases {
        let mut program = Command::new(env!("CARGO_BIN_EXE_palette-live"));
        for name in crate::cluster_lifecycle::CONNECTION_VARIABLES {
            program.env_remove(name);
        }
        let variables = variables.iter().copied();
        let output = program.args(arguments).envs(variables).output().unwrap();
        let printed = lossy_utf8(&output.stderr);
        assert_eq!(output.status.code(), Some(2), "{printed}");
        assert!(printed.contains(expected), "{printed}");
        assert!(!printed.contains("dear-key"), "{printed}");
    }
}
