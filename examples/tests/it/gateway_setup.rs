//! Runs `gateway-setup` against the simulator, from the first prompt to a running gateway.

#![allow(clippy::unwrap_used)]

use std::io::Write;
use std::process::{Command, Stdio};

fn run_gateway_setup(answers: &str, arguments: &[&str], folder: &std::path::Path) -> String {
    let mut child = Command::new(env!("CARGO_BIN_EXE_gateway-setup"))
        .args(arguments)
        .current_dir(folder)
        .env_remove("MAAS_URL")
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .unwrap();
    let mut input = child.stdin.take().unwrap();
    input.write_all(answers.as_bytes()).unwrap();
    drop(input);
    let output = child.wait_with_output().unwrap();
    let printed = String::from_utf8_lossy(&output.stdout).into_owned();
    assert!(output.status.success(), "{printed}");
    printed
}

#[test]
fn guided_setup_writes_a_document_and_installs_the_gateway() {
    let folder = tempfile::tempdir().unwrap();
    // An empty line accepts the default.
    let answers = format!("\n\n\nedge-gateway\n{}", "\n".repeat(15));
    let printed = run_gateway_setup(&answers, &["--install"], folder.path());
    assert!(printed.contains("matching machines"), "{printed}");
    assert!(
        printed.contains("gateway edge-gateway is running"),
        "{printed}"
    );
    let text = std::fs::read_to_string(folder.path().join("gateway.yaml")).unwrap();
    assert!(text.contains("name: edge-gateway"), "{text}");

    let printed = run_gateway_setup("", &["--document", "gateway.yaml"], folder.path());
    assert!(!printed.contains("] > "), "{printed}");
    assert!(printed.contains("palette pcg install"), "{printed}");
}
