//! The scripts in `examples/shell`.

use std::path::Path;
use std::process::Command;

use crate::support::parse_output;

/// Runs a script from `examples/shell` and returns its output.
fn run_example(script: &str) -> String {
    let program = Path::new(env!("CARGO_BIN_EXE_palette-maas"));
    let path = std::env::var("PATH").unwrap();
    let folder = program.parent().unwrap().display();
    let examples = Path::new(env!("CARGO_MANIFEST_DIR")).join("../examples/shell");
    let output = Command::new("bash")
        .arg(examples.join(script))
        .env("PATH", format!("{folder}:{path}"))
        .output()
        .unwrap();
    let (code, out, err) = parse_output(&output);
    assert_eq!(code, 0, "{out}\n{err}");
    out + &err
}

#[test]
fn shell_examples_succeed() {
    let output = run_example("cluster.sh");
    assert!(
        output.contains("edge-lab is running and healthy"),
        "{output}"
    );
    assert!(output.contains("edge-lab was deleted"), "{output}");
    let output = run_example("machines.sh");
    assert!(
        output.contains("memtester failed (exit 1): bit 3 is stuck"),
        "{output}"
    );
    assert!(output.matches(" Deployed ").count() >= 10, "{output}");
}
