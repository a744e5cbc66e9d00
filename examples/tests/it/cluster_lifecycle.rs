//! Runs `cluster-lifecycle` as a subprocess, and checks its output and exit status.
#![allow(clippy::unwrap_used)]

use std::io::{BufRead, BufReader, Read};
use std::process::{Child, Command, Output, Stdio};
use std::time::Duration;

use serde_json::Value;
use testbed::{Fault, FaultKind, Testbed};

pub(crate) const CONNECTION_VARIABLES: [&str; 8] = [
    "MAAS_URL",
    "MAAS_API_URL",
    "MAAS_API_KEY",
    "PALETTE_URL",
    "SPECTROCLOUD_HOST",
    "PALETTE_API_KEY",
    "SPECTROCLOUD_APIKEY",
    "PALETTE_PROJECT",
];

/// Builds the command without connection variables and without a terminal.
fn demo_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_cluster-lifecycle"));
    command
        .args(arguments)
        .stdin(Stdio::null())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    for name in CONNECTION_VARIABLES {
        command.env_remove(name);
    }
    command
}

fn lossy_utf8(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

fn exit_code(output: &Output) -> Option<i32> {
    output.status.code()
}

/// Kills the child process on drop, even if the test panics.
struct ChildGuard(Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

fn command_for_testbed(testbed: &Testbed, arguments: &[&str]) -> Command {
    let mut command = demo_command(arguments);
    command.envs(testbed.environment().unwrap());
    command
}

/// Returns the write requests. Search and validation POSTs count as reads.
fn write_requests(testbed: &Testbed) -> Vec<String> {
    testbed
        .history()
        .requests()
        .iter()
        .filter(|seen| {
            let reads = ["/search", "/validate", "/dashboard/clusterprofiles"];
            seen.method != "GET" && !reads.iter().any(|end| seen.path.ends_with(end))
        })
        .map(|seen| format!("{} {}", seen.method, seen.path))
        .collect()
}

#[test]
fn demo_reports_each_stage() {
    // An unreachable proxy must not affect loopback connections.
    let output = demo_command(&[])
        .env("HTTP_PROXY", "http://127.0.0.1:9")
        .output()
        .unwrap();
    let (out, err) = (lossy_utf8(&output.stdout), lossy_utf8(&output.stderr));
    assert_eq!(exit_code(&output), Some(0), "{out}\n{err}");
    assert!(out.lines().count() <= 90, "{out}");
    assert!(out.lines().all(|line| line.chars().count() <= 100), "{out}");
    let unwrapped = Vec::from_iter(out.split_whitespace()).join(" ");
    for needle in [
        "in virtual time",
        "41 machines",
        "MAAS API key",
        "Gateway",
        "Running, Healthy",
        "peak machines",
        "control-plane (3 nodes, Expand First: each new node is ready before an old node is removed), then workers (2 nodes",
        "(workers): ready",
        "(workers): removed",
        "within the planned time and machine counts",
        "assumes that a released machine's disks are erased",
        "E_FORCE_TOO_EARLY",
        "all 5 machines are released",
        "left in MAAS DNS name",
    ] {
        assert!(unwrapped.contains(needle), "{needle} is missing in\n{out}");
    }
    assert!(!out.contains('≠'), "planned and seen agree:\n{out}");
    assert!(
        out.contains(" for control-plane") && out.contains("drain node"),
        "the plan is in words:\n{out}"
    );
    for id in ["/record_", "/allocate", "apply_in_place"] {
        assert!(!out.contains(id), "{id} is bookkeeping:\n{out}");
    }
    assert!(
        !out.contains('\u{1b}'),
        "piped output has no escape sequences"
    );
}

#[test]
fn json_output_contains_only_json_lines_and_traces_go_to_standard_error() {
    let output = demo_command(&["--json"])
        .env("RUST_LOG", "palette_maas=info")
        .env("NO_COLOR", "1")
        .output()
        .unwrap();
    let traces = lossy_utf8(&output.stderr);
    for step in ["(workers): ready", "operation ended result=\"ok\""] {
        assert!(
            traces.lines().any(|it| it
                .contains("operation{action=\"apply\" document=\"edge-lab\"}")
                && it.contains(step)),
            "{traces}"
        );
    }
    let out = lossy_utf8(&output.stdout);
    assert_eq!(
        exit_code(&output),
        Some(0),
        "{out}\n{}",
        lossy_utf8(&output.stderr)
    );
    let lines: Vec<Value> = out
        .lines()
        .map(|line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}")))
        .collect();
    for kind in [
        "chapter",
        "check",
        "created",
        "condition",
        "machine",
        "progress",
        "plan",
        "comparison",
        "removed",
    ] {
        assert!(
            lines.iter().any(|line| line["kind"] == kind),
            "no {kind} in\n{out}"
        );
    }
    let times: Vec<i64> = lines
        .iter()
        .filter_map(|line| line["at_ms"].as_i64())
        .collect();
    assert!(
        times.len() > 20 && times.is_sorted(),
        "events are in the order of time"
    );
}

#[test]
fn incomplete_environment_reports_the_missing_variables() {
    let output = demo_command(&[])
        .env("MAAS_API_URL", "http://127.0.0.1:1/MAAS")
        .env("SPECTROCLOUD_APIKEY", "k")
        .output()
        .unwrap();
    let err = lossy_utf8(&output.stderr);
    assert_eq!(exit_code(&output), Some(2), "{err}");
    assert!(
        err.contains("MAAS_API_KEY") && err.contains("PALETTE_URL"),
        "{err}"
    );
    assert!(
        !err.contains("PALETTE_API_KEY,") && !err.contains("MAAS_URL,"),
        "what is set is not missing: {err}"
    );
}

#[test]
fn invalid_environment_variable_is_named_in_a_usage_error() {
    for (name, value) in [
        ("MAAS_API_KEY", "only:two"),
        ("MAAS_URL", "http://"),
        ("PALETTE_URL", "ftp://palette"),
    ] {
        let output = demo_command(&["--json"])
            .env("MAAS_URL", "http://127.0.0.1:9/MAAS")
            .env("MAAS_API_KEY", "a:b:c")
            .env("PALETTE_URL", "http://127.0.0.1:9")
            .env("PALETTE_API_KEY", "key")
            .env(name, value)
            .output()
            .unwrap();
        let (out, err) = (lossy_utf8(&output.stdout), lossy_utf8(&output.stderr));
        assert_eq!(exit_code(&output), Some(2), "{name}: {out}\n{err}");
        assert!(err.contains(&format!("{name}: ")), "{err}");
        let last: Value = serde_json::from_str(out.lines().last().unwrap()).unwrap();
        assert_eq!(last["kind"], "ended");
        assert_eq!(last["exit_code"], 2);
    }
}

#[cfg(unix)]
#[test]
fn ctrl_c_at_startup_exits_with_130() {
    for (arguments, after_ms) in [(&[][..], 150), (&["--json"], 200)] {
        let mut child = ChildGuard(demo_command(arguments).spawn().unwrap());
        std::thread::sleep(Duration::from_millis(after_ms));
        let killed = Command::new("kill")
            .args(["-INT", &child.0.id().to_string()])
            .status()
            .unwrap();
        assert!(killed.success());
        assert_eq!(child.0.wait().unwrap().code(), Some(130), "{arguments:?}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn cloud_account_endpoint_omits_the_api_path() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let output = command_for_testbed(&testbed, &["--dry-run"])
        .env(
            "MAAS_URL",
            format!("{}/api/2.0/", testbed.maas_url().trim_end_matches('/')),
        )
        .output()
        .unwrap();
    let out = lossy_utf8(&output.stdout);
    assert_eq!(
        exit_code(&output),
        Some(0),
        "{out}\n{}",
        lossy_utf8(&output.stderr)
    );
    let wanted = format!(
        "\"apiEndpoint\": \"{}\"",
        testbed.maas_url().trim_end_matches('/')
    );
    assert!(out.contains(&wanted), "{wanted} is missing in\n{out}");
}

#[tokio::test(flavor = "multi_thread")]
async fn real_apis_require_the_yes_flag_without_a_terminal() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let output = command_for_testbed(&testbed, &[]).output().unwrap();
    let err = lossy_utf8(&output.stderr);
    assert_eq!(exit_code(&output), Some(2), "{err}");
    assert!(
        err.contains("--yes") && err.contains(&testbed.maas_url()),
        "{err}"
    );
    assert_eq!(write_requests(&testbed), Vec::<String>::new());
}

#[tokio::test(flavor = "multi_thread")]
async fn dry_run_prints_write_requests_without_sending_them() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let output = command_for_testbed(&testbed, &["--dry-run"])
        .output()
        .unwrap();
    let (out, err) = (lossy_utf8(&output.stdout), lossy_utf8(&output.stderr));
    assert_eq!(exit_code(&output), Some(0), "{out}\n{err}");
    for call in [
        "POST ",
        "/v1/cloudaccounts/maas",
        "/v1/spectroclusters/maas",
        "/profiles",
        "DELETE ",
    ] {
        assert!(out.contains(call), "{call} is missing in\n{out}");
    }
    assert_eq!(write_requests(&testbed), Vec::<String>::new());
    assert!(testbed.leftovers().is_empty());
    let secret = testbed
        .maas_api_key()
        .rsplit(':')
        .next()
        .unwrap()
        .to_owned();
    for secret in [secret, testbed.palette_api_key()] {
        assert!(
            !out.contains(&secret) && !err.contains(&secret),
            "a secret was printed"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_run_with_yes_flag_lists_remaining_resources() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let refuse = FaultKind::Status {
        status: 400,
        retry_after: None,
        body: Some(
            r#"{"code":"InvalidMachinePool","message":"no such thing","ref":"r"}"#.to_owned(),
        ),
    };
    testbed
        .faults()
        .inject(Fault::new("POST", "/v1/spectroclusters/maas", refuse));
    let output = command_for_testbed(&testbed, &["--yes"])
        .env("RUST_LOG", "trace")
        .output()
        .unwrap();
    let (out, err) = (lossy_utf8(&output.stdout), lossy_utf8(&output.stderr));
    assert_eq!(exit_code(&output), Some(1), "{out}");
    for needle in [
        "REAL, from the environment",
        &testbed.maas_url(),
        "Failed. These resources remain:",
        "cloud account maas-lab",
        "DELETE /v1/cloudaccounts/maas/",
    ] {
        assert!(out.contains(needle), "{needle} is missing in\n{out}");
    }
    assert!(err.contains("no such thing"), "the server's reason is told");
    let secret = testbed
        .maas_api_key()
        .rsplit(':')
        .next()
        .unwrap()
        .to_owned();
    for secret in [secret, testbed.palette_api_key()] {
        assert!(
            !out.contains(&secret) && !err.contains(&secret),
            "a secret was printed"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn json_output_lists_remaining_resources_with_removal_steps() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let refuse = FaultKind::Status {
        status: 400,
        retry_after: None,
        body: Some(r#"{"code":"X","message":"no such thing","ref":"r"}"#.to_owned()),
    };
    testbed
        .faults()
        .inject(Fault::new("POST", "/v1/spectroclusters/maas", refuse));
    let output = command_for_testbed(&testbed, &["--yes", "--json"])
        .output()
        .unwrap();
    let lines = parse_json_lines(&output);
    let exists = lines.iter().find(|line| line["kind"] == "exists").unwrap();
    let account = &exists["resources"][0];
    assert_eq!(account["kind"], "cloud_account");
    let path = format!(
        "/v1/cloudaccounts/maas/{}",
        account["uid"].as_str().unwrap()
    );
    assert!(
        account["how_to_remove"].as_str().unwrap().contains(&path),
        "{account}"
    );
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn remaining_resources_include_unconfirmed_creations() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let unavailable = FaultKind::Status {
        status: 504,
        retry_after: None,
        body: None,
    };
    let fault = Fault::new("POST", "/v1/spectroclusters/maas", unavailable);
    testbed.faults().inject(fault);
    testbed.clock().pause();
    let mut child = ChildGuard(command_for_testbed(&testbed, &["--yes"]).spawn().unwrap());
    let mut lines = BufReader::new(child.0.stdout.take().unwrap()).lines();
    while !lines
        .next()
        .unwrap()
        .unwrap()
        .contains("no response to the create request")
    {}
    send_sigint(&child.0);
    let out = lines.map(Result::unwrap).collect::<Vec<_>>().join("\n");
    assert_eq!(child.0.wait().unwrap().code(), Some(130), "{out}");
    let list = out.split("Stopped.").nth(1).unwrap();
    for needle in [
        "cluster edge-lab (requested, but not confirmed)",
        "check Palette's clusters for \"edge-lab\"",
        "cloud account maas-lab",
    ] {
        assert!(list.contains(needle), "{needle} is missing in\n{out}");
    }
}

/// Parses stdout as JSON lines, and asserts that the last line reports the exit status.
fn parse_json_lines(output: &Output) -> Vec<Value> {
    let out = lossy_utf8(&output.stdout);
    let lines: Vec<Value> = out
        .lines()
        .map(|line| serde_json::from_str(line).unwrap_or_else(|error| panic!("{error}: {line}")))
        .collect();
    let last = lines.last().unwrap_or_else(|| panic!("nothing was told"));
    assert_eq!(last["kind"], "ended", "{out}");
    assert_eq!(last["exit_code"].as_i64(), exit_code(output).map(i64::from));
    assert!(lines.iter().all(|line| line["kind"].is_string()), "{out}");
    lines
}

#[tokio::test(flavor = "multi_thread")]
async fn json_output_is_valid_on_success_and_failure() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let broken = folder.path().join("broken.yaml");
    std::fs::write(&broken, "name: [").unwrap();
    let broken = broken.to_str().unwrap();
    let refused = "consumer:token:wrong";
    let dead = "http://127.0.0.1:9";
    for (arguments, variable, expected) in [
        (&["--json", "--dry-run"][..], None, 0),
        (&["--json"], None, 2),
        (&["--json", "--speed", "5"], None, 2),
        (&["--json", "--yes", "--document", broken], None, 2),
        (&["--json", "--document", "/nowhere/c.yaml"], None, 2),
        (&["--json", "--yes"], Some(("PALETTE_API_KEY", "")), 2),
        (&["--json", "--yes"], Some(("MAAS_API_KEY", refused)), 1),
        (&["--json", "--yes"], Some(("PALETTE_URL", dead)), 1),
    ] {
        let output = command_for_testbed(&testbed, arguments)
            .envs(variable)
            .output()
            .unwrap();
        assert_eq!(
            exit_code(&output),
            Some(expected),
            "{arguments:?} {variable:?}"
        );
        parse_json_lines(&output);
        assert_eq!(
            write_requests(&testbed),
            Vec::<String>::new(),
            "{arguments:?}"
        );
    }
}

#[cfg(unix)]
fn send_sigint(child: &Child) {
    let killed = Command::new("kill")
        .args(["-INT", &child.id().to_string()])
        .status()
        .unwrap();
    assert!(killed.success());
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn ctrl_c_during_dry_run_exits_with_130_without_changes() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    testbed
        .faults()
        .inject(Fault::new("GET", "/v1/*", FaultKind::Delay { ms: 60_000 }));
    let mut child = ChildGuard(
        command_for_testbed(&testbed, &["--dry-run"])
            .spawn()
            .unwrap(),
    );
    let mut lines = BufReader::new(child.0.stdout.take().unwrap()).lines();
    while !lines.next().unwrap().unwrap().contains("Preflight") {}
    send_sigint(&child.0);
    let rest: Vec<String> = lines.map(Result::unwrap).collect();
    assert_eq!(child.0.wait().unwrap().code(), Some(130));
    assert!(
        rest.join("\n").contains("Stopped. Nothing was changed."),
        "{rest:?}"
    );
    assert_eq!(write_requests(&testbed), Vec::<String>::new());
}

/// Spawns the command on a pseudo-terminal. Returns the process and the terminal's master side.
#[cfg(unix)]
fn spawn_on_pty(mut command: Command) -> (ChildGuard, std::fs::File) {
    use rustix::pty::{OpenptFlags, grantpt, openpt, ptsname, unlockpt};
    let ours = openpt(OpenptFlags::RDWR | OpenptFlags::NOCTTY).unwrap();
    grantpt(&ours).unwrap();
    unlockpt(&ours).unwrap();
    let name = ptsname(&ours, Vec::new()).unwrap();
    let theirs = || {
        std::fs::File::options()
            .read(true)
            .write(true)
            .open(name.to_str().unwrap())
            .unwrap()
    };
    let child = command
        .stdin(theirs())
        .stderr(theirs())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    (ChildGuard(child), ours.into())
}

#[cfg(unix)]
fn read_until_prompt(terminal: &mut std::fs::File) -> String {
    let mut asked = Vec::new();
    while !lossy_utf8(&asked).contains("[y/N]") {
        let mut piece = [0; 256];
        let length = terminal.read(&mut piece).unwrap();
        asked.extend_from_slice(&piece[..length]);
    }
    lossy_utf8(&asked)
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn interrupting_or_declining_the_confirmation_changes_nothing() {
    use std::io::Write;
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let (mut child, mut terminal) = spawn_on_pty(command_for_testbed(&testbed, &[]));
    let asked = read_until_prompt(&mut terminal);
    assert!(
        asked.contains(&testbed.maas_url()) && asked.contains(&testbed.palette_url()),
        "{asked}"
    );
    send_sigint(&child.0);
    assert_eq!(child.0.wait().unwrap().code(), Some(130));
    let mut out = String::new();
    let mut stdout = child.0.stdout.take().unwrap();
    stdout.read_to_string(&mut out).unwrap();
    assert!(out.contains("Stopped. Nothing was changed."), "{out}");

    let (mut child, mut terminal) = spawn_on_pty(command_for_testbed(&testbed, &[]));
    read_until_prompt(&mut terminal);
    terminal.write_all(b"n\n").unwrap();
    assert_eq!(child.0.wait().unwrap().code(), Some(2), "no is no");
    assert_eq!(write_requests(&testbed), Vec::<String>::new());
}

#[test]
fn all_document_errors_are_reported_together() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("broken.yaml");
    let good = include_str!("../../cluster.yaml");
    let broken = good
        .replace("domain: lab.test", "domian: lab.test")
        .replace("  size: 3\n", "  size: three\n")
        .replace(
            "rolling_update: expand_first\n    #",
            "rolling_update: expand\n    #",
        )
        .replace(
            "kubernetes_version: \"1.32.8\"",
            "kubernetes_version: \"1.32\"",
        )
        .replace("    ttl_hours: 720", "    ttl_hours: 0");
    assert_ne!(good, broken);
    std::fs::write(&file, &broken).unwrap();
    let output = demo_command(&["--document", file.to_str().unwrap()])
        .output()
        .unwrap();
    let err = lossy_utf8(&output.stderr);
    assert_eq!(exit_code(&output), Some(2), "{err}");
    let findings: Vec<&str> = err
        .lines()
        .filter(|line| line.contains("broken.yaml:") && line.contains(": E_"))
        .collect();
    // The misspelt `domain` causes two findings: an unknown field and a missing field.
    assert!(findings.len() >= 5, "{err}");
    for needle in [
        "domian",
        "size",
        "rolling_update",
        "kubernetes_version",
        "ttl_hours",
    ] {
        assert!(err.contains(needle), "{needle} is missing in\n{err}");
    }
}

#[test]
fn missing_document_or_zero_speed_is_a_usage_error() {
    let output = demo_command(&["--document", "/nowhere/cluster.yaml"])
        .output()
        .unwrap();
    assert_eq!(exit_code(&output), Some(2));
    assert!(lossy_utf8(&output.stderr).contains("/nowhere/cluster.yaml"));
    assert_eq!(
        exit_code(&demo_command(&["--speed", "0"]).output().unwrap()),
        Some(2)
    );
}

#[test]
fn connection_error_names_the_unreachable_address() {
    let output = demo_command(&["--yes"])
        .env("MAAS_URL", "http://127.0.0.1:9/MAAS")
        .env("MAAS_API_KEY", "a:b:c")
        .env("PALETTE_URL", "http://127.0.0.1:9")
        .env("PALETTE_API_KEY", "key")
        .output()
        .unwrap();
    let all = format!(
        "{}{}",
        lossy_utf8(&output.stdout),
        lossy_utf8(&output.stderr)
    );
    assert_eq!(exit_code(&output), Some(1), "{all}");
    assert!(
        all.contains("CONNECT") && all.contains("127.0.0.1:9"),
        "{all}"
    );
}

#[cfg(unix)]
#[test]
fn ctrl_c_lists_remaining_resources_with_removal_steps() {
    let mut child = ChildGuard(demo_command(&["--speed", "20"]).spawn().unwrap());
    let mut lines = BufReader::new(child.0.stdout.take().unwrap()).lines();
    // Wait until the cluster exists.
    let mut seen = String::new();
    for line in lines.by_ref() {
        let line = line.unwrap();
        seen.push_str(&line);
        seen.push('\n');
        if line.contains("edge-lab (cluster): created") {
            break;
        }
    }
    let killed = Command::new("kill")
        .args(["-INT", &child.0.id().to_string()])
        .status()
        .unwrap();
    assert!(killed.success());
    for line in lines {
        seen.push_str(&line.unwrap());
        seen.push('\n');
    }
    let status = child.0.wait().unwrap();
    let mut err = String::new();
    child
        .0
        .stderr
        .take()
        .unwrap()
        .read_to_string(&mut err)
        .unwrap();
    assert_eq!(status.code(), Some(130), "{seen}\n{err}");
    for needle in [
        "cluster edge-lab",
        "DELETE /v1/spectroclusters/",
        "cloud account maas-lab",
        "DELETE /v1/cloudaccounts/maas/",
    ] {
        let list = seen.rsplit("Stopped").next().unwrap();
        assert!(list.contains(needle), "{needle} is missing in\n{seen}");
    }
}
