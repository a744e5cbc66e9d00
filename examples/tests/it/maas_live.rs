//! Runs `maas-live` against a simulated region.

#![allow(clippy::unwrap_used)]

use std::process::Command;

use testbed::Testbed;

#[tokio::test(flavor = "multi_thread")]
async fn all_calls_succeed_and_leave_no_resources() {
    let testbed = Testbed::builder().virtual_time(true).start().await.unwrap();
    let variables = testbed.environment().unwrap();
    let run = tokio::task::spawn_blocking(move || {
        Command::new(env!("CARGO_BIN_EXE_maas-live"))
            .args(["--machine", "node12"])
            .envs(variables)
            .output()
            .unwrap()
    });
    let output = run.await.unwrap();
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success(), "{printed}");
    assert!(printed.contains(" calls, 0 failed"), "{printed}");
    assert_eq!(testbed.leftovers(), [], "{printed}");
    testbed.stop().await;
}
