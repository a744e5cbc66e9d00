//! `palette-maas simulate`.

use testbed::Testbed;

use crate::support::{cli, cli_for, run};

/// Runs `eval "$(palette-maas …)"` in a shell, prints the endpoint and profile variables, and then runs `then`.
#[cfg(unix)]
async fn endpoint_variables_after_eval(
    start: std::process::Command,
    then: &str,
) -> (i32, String, String) {
    let words = start.get_args().map(|word| word.to_str().unwrap());
    let script = format!(
        "eval \"$(\"$0\" {})\"\necho \"<${{MAAS_URL-unset}}> <${{PALETTE_URL-unset}}> <${{PALETTE_MAAS_PROFILE-unset}}>\"\n{then}",
        words.collect::<Vec<_>>().join(" ")
    );
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", &script, env!("CARGO_BIN_EXE_palette-maas")]);
    shell.current_dir(start.get_current_dir().unwrap());
    for (name, value) in start.get_envs() {
        match value {
            Some(value) => shell.env(name, value),
            None => shell.env_remove(name),
        };
    }
    let pipe = std::process::Stdio::piped;
    run({
        shell
            .stdin(std::process::Stdio::null())
            .stdout(pipe())
            .stderr(pipe());
        shell
    })
    .await
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn failed_simulator_start_unsets_the_previous_endpoint_variables() {
    let production = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for login in [&["login"][..], &["login", "--profile", "lab"]] {
        assert_eq!(run(cli_for(&production, folder.path(), login)).await.0, 0);
    }
    let port = url::Url::parse(&production.maas_url()).unwrap().port();
    let port = port.unwrap().to_string();
    let with_profile = |arguments: &[&str]| {
        let mut start = cli_for(&production, folder.path(), arguments);
        start.env("PALETTE_MAAS_PROFILE", "lab");
        start
    };
    let next = "\"$0\" maas whoami; exit $?";
    for arguments in [
        &["simulate", "--background", "--like", "regoin.json"][..],
        &["simulate", "--like", "regoin.json"],
        &["simulate", "--background", "--port", &port],
        &["simulate", "--background", "--speeed", "1000"],
        &["simulate", "--background", "--speed", "fast"],
        &["simulate", "--background", "-o", "html"],
        &["simualte", "--background"],
    ] {
        let (code, out, err) = endpoint_variables_after_eval(with_profile(arguments), next).await;
        assert_eq!(
            (code, &*out),
            (1, "<> <> <unset>\n"),
            "{arguments:?}: {err}"
        );
        assert!(
            err.contains("MAAS_URL is set but empty"),
            "{arguments:?}: {err}"
        );
    }
    // A successful start selects the simulator.
    let start = with_profile(&["simulate", "--background", "--speed", "1000"]);
    let next = "\"$0\" maas whoami >/dev/null && \"$0\" simulate --stop";
    let (code, out, err) = endpoint_variables_after_eval(start, next).await;
    assert!(
        code == 0 && out.contains("<http://127.0.0.1:"),
        "{out}{err}"
    );
    assert!(
        !out.contains(&port) && out.contains("<unset>"),
        "{out}{err}"
    );
}

/// The line that clears the variables is printed before the simulator starts.
#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn killed_simulator_start_unsets_the_previous_endpoint_variables() {
    use std::io::{BufRead, BufReader};
    let folder = tempfile::tempdir().unwrap();
    let start = ["simulate", "--background", "--machines", "20000"];
    let mut child = cli(folder.path(), &start).spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
    let first = lines.next().unwrap().unwrap();
    rustix::process::kill_process(
        rustix::process::Pid::from_child(&child),
        rustix::process::Signal::TERM,
    )
    .unwrap();
    assert_eq!(child.wait().unwrap().code(), Some(130));
    assert_eq!(lines.count(), 0);
    let read = format!("MAAS_URL=production; {first}; echo \"<$MAAS_URL>\"");
    let output = std::process::Command::new("sh")
        .args(["-c", &read])
        .output();
    assert_eq!(output.unwrap().stdout, b"<>\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn simulate_stop_finds_the_simulator_by_maas_or_palette_url() {
    for is_maas in [true, false] {
        let testbed = Testbed::builder().start().await.unwrap();
        let folder = tempfile::tempdir().unwrap();
        let mut stop = cli(folder.path(), &["simulate", "--stop"]);
        if is_maas {
            stop.env("MAAS_URL", testbed.maas_url())
        } else {
            stop.env("PALETTE_URL", testbed.palette_url())
        };
        let (code, _, err) = run(stop).await;
        assert_eq!(code, 0, "{err}");
        testbed.asked_to_stop().await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_strict_variable_is_named() {
    let folder = tempfile::tempdir().unwrap();
    let mut start = cli(folder.path(), &["simulate"]);
    start.env("PALETTE_MAAS_SIMULATE_STRICT", "maybe");
    let (code, _, error) = run(start).await;
    assert_ne!(code, 0);
    assert!(error.contains("PALETTE_MAAS_SIMULATE_STRICT"), "{error}");
}
