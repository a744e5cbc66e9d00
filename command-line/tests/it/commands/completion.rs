//! Shell completion.

use std::net::TcpListener;
use std::path::Path;
use std::time::{Duration, Instant};

use testbed::Testbed;

use crate::support::{cli, cli_for, run};

/// Returns the candidates in fish's format, without their descriptions.
fn parse_candidates(answer: &str) -> Vec<&str> {
    let lines = answer.lines().map(|line| line.split('\t').next().unwrap());
    lines.collect()
}

/// Runs a completion. Repeats it if the host was so busy that the CLI may have abandoned its lookup.
async fn complete(testbed: &Testbed, folder: &Path, words: &[&str]) -> (i32, String, String) {
    const LOOKUP_TIMEOUT: Duration = Duration::from_millis(1500);
    for _ in 0..4 {
        let started = Instant::now();
        let result = run(cli_for(testbed, folder, words)).await;
        if !result.1.is_empty() || started.elapsed() < LOOKUP_TIMEOUT {
            return result;
        }
    }
    run(cli_for(testbed, folder, words)).await
}

#[tokio::test(flavor = "multi_thread")]
async fn commands_options_and_object_names_are_completed() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("cluster.yaml"), "").unwrap();
    std::fs::write(folder.path().join("notes.txt"), "").unwrap();
    let login = cli_for(&testbed, folder.path(), &["login", "--profile", "lab"]);
    assert_eq!(run(login).await.0, 0);
    for (line, expected) in [
        ("ma", &["manifests", "maas"][..]),
        ("maas machine power_par", &["power-parameters"]),
        ("maas machine deploy node02 --dist", &["--distro-series"]),
        ("maas machine deploy node0", &["node01", "node09"]),
        (
            "maas machine deploy node02 --distro-series ubuntu/j",
            &["ubuntu/jammy"],
        ),
        ("maas machines list --status Failed-t", &["Failed-testing"]),
        (
            "maas machines list --zone ",
            &["default", "zone-a", "zone-b"],
        ),
        ("maas machines list --pool=def", &["--pool=default"]),
        ("maas machines list --tags s", &["ssd"]),
        ("maas machines list --sort-by -s", &["-status", "-storage"]),
        ("maas machines list -o custom", &["custom-columns="]),
        (
            "maas machines list -o csv=name,po",
            &["csv=name,power", "csv=name,pool"],
        ),
        // Only the interfaces of that machine.
        ("maas interfaces get node01 ", &["eth0"]),
        ("maas subnets get ", &["lab-ten"]),
        ("palette cluster-profiles get ", &[]),
        ("gateway upgrade ", &["maas-gateway"]),
        ("pools maintenance --zone zone-", &["zone-a", "zone-b"]),
        ("apply c", &["cluster.yaml"]),
        ("delete ", &["cluster.yaml"]),
        (
            "maas machine deploy node02 --user-data @no",
            &["@notes.txt"],
        ),
        ("plan cluster.yaml -o h", &["html"]),
        ("status -o h", &[]),
        ("status --profile ", &["lab"]),
        ("completion z", &["zsh"]),
        ("maas nonsense ", &[]),
    ] {
        let words = line.split(' ');
        let words: Vec<&str> = ["completion", "fish", "--", "palette-maas"]
            .into_iter()
            .chain(words)
            .collect();
        let (code, out, err) = complete(&testbed, folder.path(), &words).await;
        assert_eq!((code, &*err), (0, ""), "{line}");
        let offered = parse_candidates(&out);
        let is_offered = |name: &&&str| offered.contains(*name);
        assert_eq!(
            expected.iter().filter(is_offered).count(),
            expected.len(),
            "{line}: {offered:?}"
        );
        let is_option = |name: &&str| name.starts_with("--");
        assert!(
            !line.ends_with(' ') || !offered.iter().any(is_option),
            "{line}: {offered:?}"
        );
    }
    // Completion uses the profile on the command line.
    let words = [
        "completion",
        "fish",
        "--",
        "palette-maas",
        "--profile",
        "lab",
        "maas",
        "zones",
        "get",
        "zone-",
    ];
    let (_, out, _) = run(cli(folder.path(), &words)).await;
    assert_eq!(parse_candidates(&out), ["zone-a", "zone-b"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn completion_is_empty_if_the_api_is_unreachable() {
    let folder = tempfile::tempdir().unwrap();
    let silent = TcpListener::bind("127.0.0.1:0").unwrap();
    let words = [
        "completion",
        "fish",
        "--",
        "palette-maas",
        "maas",
        "machine",
        "deploy",
        "no",
    ];
    let mut ask = cli(folder.path(), &words);
    ask.env(
        "MAAS_URL",
        format!("http://{}/MAAS", silent.local_addr().unwrap()),
    )
    .env("MAAS_API_KEY", "a:b:c");
    let begin = Instant::now();
    assert_eq!(run(ask).await, (0, String::new(), String::new()));
    assert!(
        begin.elapsed() < Duration::from_secs(5),
        "{:?}",
        begin.elapsed()
    );
    let unknown = cli(folder.path(), &words);
    assert_eq!(run(unknown).await, (0, String::new(), String::new()));
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn bash_completion_script_returns_escaped_candidates() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let zone = ["maas", "zones", "create", "up stairs"];
    assert_eq!(run(cli_for(&testbed, folder.path(), &zone)).await.0, 0);
    let program = env!("CARGO_BIN_EXE_palette-maas");
    for (typed, replaced, expected) in [
        ("maas machine depl", "depl", "deploy "),
        (
            "maas machines list --zone=zone-a --pool=def",
            "def",
            "default ",
        ),
        ("maas zones get up", "up", "up\\ stairs "),
        ("maas zones get \"up", "up", "up stairs"),
    ] {
        let script = format!(
            "eval \"$('{program}' completion bash)\"\n\
             COMP_LINE='palette-maas {typed}'; COMP_POINT=${{#COMP_LINE}}; COMP_WORDS=('{program}')\n\
             _palette_maas palette-maas '{replaced}' ''; printf '%s\\n' \"${{COMPREPLY[@]}}\""
        );
        let mut bash = std::process::Command::new("bash");
        bash.args(["--norc", "-c", &script])
            .envs(testbed.environment().unwrap());
        let (_, out, err) = run(bash).await;
        assert_eq!(out, format!("{expected}\n"), "{typed}: {err}");
    }
}
