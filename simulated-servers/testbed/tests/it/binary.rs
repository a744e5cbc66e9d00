//! Output and exit status of the `testbed` binary.

#![allow(clippy::expect_used)]

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

fn testbed_command(arguments: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_testbed"));
    command
        .args(arguments)
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    command
}

fn variable_names(lines: impl Iterator<Item = std::io::Result<String>>) -> Vec<String> {
    lines
        .map(|line| {
            line.expect("text")
                .split('=')
                .next()
                .unwrap_or_default()
                .to_owned()
        })
        .collect()
}

#[test]
fn prints_urls_and_keys_and_stops_on_ctrl_c() {
    let mut child = testbed_command(&["--speed", "100", "--seed", "3"])
        .spawn()
        .expect("starts");
    let mut stdout = BufReader::new(child.stdout.take().expect("stdout")).lines();
    let names = variable_names(stdout.by_ref().take(4));
    assert_eq!(
        names,
        [
            "MAAS_URL",
            "MAAS_API_KEY",
            "MAAS_USER_API_KEY",
            "PALETTE_URL"
        ]
    );
    let interrupt = Command::new("kill")
        .args(["-INT", &child.id().to_string()])
        .status()
        .expect("kill");
    assert!(interrupt.success());
    assert_eq!(child.wait().expect("ends").code(), Some(0));
}

#[test]
fn prints_the_paths_of_the_clock_file_and_the_certificate() {
    let mut child = testbed_command(&["--tls"]).spawn().expect("starts");
    let stdout = BufReader::new(child.stdout.take().expect("stdout")).lines();
    let mut found = stdout.map(|line| line.expect("text")).filter_map(|line| {
        let (name, value) = line.split_once('=')?;
        let is_file = ["PALETTE_MAAS_SIMULATED_CLOCK", "SSL_CERT_FILE"].contains(&name);
        is_file.then(|| std::fs::read_to_string(value).expect("a file"))
    });
    let clock: serde_json::Value =
        serde_json::from_str(&found.next().expect("the clock")).expect("JSON");
    assert_eq!(clock["speed"], 1.0);
    let certificate = found.next().expect("the certificate");
    assert!(certificate.starts_with("-----BEGIN CERTIFICATE-----"));
    let interrupt = Command::new("kill")
        .args(["-INT", &child.id().to_string()])
        .status()
        .expect("kill");
    assert!(interrupt.success());
    assert_eq!(child.wait().expect("ends").code(), Some(0));
}

#[test]
fn invalid_arguments_exit_with_an_error() {
    let output = testbed_command(&["--speed", "0"]).output().expect("ends");
    assert_eq!(output.status.code(), Some(1));
    let text = String::from_utf8_lossy(&output.stderr).into_owned();
    assert!(
        text.contains("invalid speed 0: use a positive number"),
        "{text}"
    );
    let output = testbed_command(&["--start", "yesterday"])
        .output()
        .expect("ends");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("--start"));
}
