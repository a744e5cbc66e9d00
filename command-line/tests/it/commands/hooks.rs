//! Hooks as processes: what they leave in the background, and what an interrupted run leaves of them.

use std::time::{Duration, Instant};

use rustix::process::Signal;

use crate::support::{Shell, run, send_signal_after_log_line};

/// Waits for the file `go`, and at most for a minute.
const AWAIT_GO: &str = "for i in $(seq 600); do [ -e go ] && break; sleep 0.1; done";

async fn finish_hook(shell: &Shell) {
    let (done, began) = (shell.folder.path().join("done"), Instant::now());
    assert!(!done.exists());
    shell.write("go", "");
    while !done.exists() {
        assert!(began.elapsed() < Duration::from_secs(30));
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn background_job_of_a_hook_outlives_the_run_and_can_write_errors() {
    let shell = Shell::start().await;
    shell.write_pools(1, "jammy");
    let mut apply = shell.command("apply pools.yaml --yes --after-deploy");
    apply.arg(format!("({AWAIT_GO}; echo late >&2 && touch done) &"));

    let (code, _, log) = run(apply).await;
    assert!(
        code == 0 && log.contains("running the `after_deploy` hook"),
        "{log}"
    );
    assert!(!log.contains("still running"), "{log}");
    finish_hook(&shell).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn interrupted_run_names_the_process_of_its_hook() {
    let shell = Shell::start().await;
    shell.write_pools(1, "jammy");
    shell.succeed("apply pools.yaml --yes").await;
    let mut service = shell.command("service pools.yaml --reboot --allow-power-cut --yes --before");
    service.arg(format!("echo $$ >pid; {AWAIT_GO}; touch done"));

    let started = "running the `before_service` hook";
    let (code, log) = send_signal_after_log_line(service, started, Signal::TERM).await;
    finish_hook(&shell).await;
    let named = format!("is still running as process {}.", shell.read("pid").trim());
    assert!(code == Some(130) && log.contains(&named), "{log}");
}
