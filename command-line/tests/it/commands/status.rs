//! `palette-maas status`, `pools list` and `describe`.

use std::io::{BufRead, BufReader};
use std::process::{Child, Command};
use std::sync::mpsc::{Receiver, channel};

use serde_json::Value;
use testbed::Testbed;

use crate::support::{cli_for, run, testbed_builder};

/// A running command and the lines of its standard output.
struct WatchProcess {
    child: Child,
    lines: Receiver<String>,
}

impl WatchProcess {
    fn spawn(mut command: Command) -> Self {
        let mut child = command.spawn().unwrap();
        let out = BufReader::new(child.stdout.take().unwrap());
        let (sender, lines) = channel();
        std::thread::spawn(move || {
            out.lines()
                .try_for_each(|line| sender.send(line.unwrap()))
                .ok()
        });
        Self { child, lines }
    }

    async fn wait_for_line(&self, expected: &str) -> String {
        for _ in 0..600 {
            while let Ok(line) = self.lines.try_recv() {
                if line.contains(expected) {
                    return line;
                }
            }
            tokio::time::sleep(std::time::Duration::from_millis(50)).await;
        }
        panic!("no line contains {expected}")
    }

    async fn exit_code(mut self) -> Option<i32> {
        for _ in 0..2400 {
            if let Some(status) = self.child.try_wait().unwrap() {
                return status.code();
            }
            tokio::time::sleep(std::time::Duration::from_millis(50)).await;
        }
        panic!("the command is still running")
    }

    #[cfg(unix)]
    fn press_ctrl_c(&self) {
        let process = rustix::process::Pid::from_child(&self.child);
        rustix::process::kill_process(process, rustix::process::Signal::INT).unwrap();
    }
}

/// Kills the process, so that a failed test leaves nothing running.
impl Drop for WatchProcess {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn status_watch_prints_changes_until_the_cluster_is_deleted() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    let watch =
        |arguments: &[&str]| WatchProcess::spawn(cli_for(&testbed, folder.path(), arguments));
    palette_maas(&["init", "cluster", "edge"]).await;
    let all = watch(&["status", "--watch"]);
    let gateways = watch(&["gateway", "status", "-w", "-o", "json"]);
    let gateway: Value =
        serde_json::from_str(&gateways.wait_for_line("maas-gateway").await).unwrap();
    assert_eq!(gateway["ready"], true);
    assert_eq!(palette_maas(&["apply", "cluster.yaml", "--yes"]).await.0, 0);
    all.wait_for_line("edge: Running").await;

    let one = watch(&["status", "edge", "-w"]);
    one.wait_for_line("status: Running").await;
    let fields = watch(&["status", "cluster.yaml", "-w", "-o", "json"]);
    let state: Value = serde_json::from_str(&fields.wait_for_line("\"state\"").await).unwrap();
    assert_eq!(
        (&state["kind"], &state["state"]),
        (&"state".into(), &"Running".into())
    );
    // Streaming API commands also print changes as they occur.
    let events = watch(&["palette", "cluster", "follow-events", "edge", "-o", "json"]);
    let event: Value = serde_json::from_str(&events.wait_for_line("ClusterCreated").await).unwrap();
    assert_eq!(event["reason"], "ClusterCreated");
    let machines = watch(&["maas", "machines", "watch", "-o", "csv"]);
    machines.wait_for_line("present,static-deployed,").await;
    assert_eq!(palette_maas(&["delete", "edge", "--yes"]).await.0, 0);
    machines.wait_for_line("changed,node").await;
    one.wait_for_line("(control-plane): removed").await;
    for ended in [one, fields, events] {
        assert_eq!(ended.exit_code().await, Some(0));
    }
    all.wait_for_line("edge: deleted").await;
    for endless in [all, gateways, machines] {
        endless.press_ctrl_c();
        assert_eq!(endless.exit_code().await, Some(130));
    }
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn watching_idle_pools_sends_few_requests() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    palette_maas(&["init", "pools"]).await;
    assert_eq!(palette_maas(&["apply", "pools.yaml", "--yes"]).await.0, 0);
    let watching = WatchProcess::spawn(cli_for(&testbed, folder.path(), &["status", "lab", "-w"]));
    watching.wait_for_line("(workers): ready").await;
    let clock = testbed.clock();
    clock.pause();
    testbed.history().clear();
    let began = clock.now();
    clock.resume();
    clock.sleep(std::time::Duration::from_secs(1800)).await;
    clock.pause();
    let minutes = clock.now().duration_since(began).as_secs() / 60;
    let requests = testbed.history().requests().len() as i64;
    assert!(
        minutes > 5 && requests < 5 * minutes,
        "{requests} in {minutes} minutes"
    );
    watching.press_ctrl_c();
    assert_eq!(watching.exit_code().await, Some(130));
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_pools_can_be_inspected_with_list_status_and_describe() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    // MAAS alone is enough.
    let palette_maas = |arguments: &[&str]| {
        let mut command = cli_for(&testbed, folder.path(), arguments);
        command
            .env_remove("PALETTE_URL")
            .env_remove("PALETTE_API_KEY");
        run(command)
    };
    let (code, out, err) = palette_maas(&["pools", "list"]).await;
    assert!(
        code == 0 && out.is_empty() && err.contains("init pools"),
        "{out}{err}"
    );
    assert_eq!(palette_maas(&["init", "pools"]).await.0, 0);
    let file = folder.path().join("pools.yaml");
    let text = std::fs::read_to_string(&file).unwrap();
    assert!(
        text.contains("# Available: default, zone-a, zone-b"),
        "{text}"
    );
    std::fs::write(&file, text.replace("size: 1", "size: 2")).unwrap();
    assert_eq!(palette_maas(&["apply", "pools.yaml", "--yes"]).await.0, 0);

    testbed.history().clear();
    let (_, out, err) = palette_maas(&["pools", "list"]).await;
    assert!(
        out.ends_with("lab   workers  2         2 ready\n"),
        "{out}{err}"
    );
    assert!(testbed.history().requests().len() <= 3);

    let (_, names, _) = palette_maas(&["status", "lab", "-o", "name"]).await;
    let member = names.lines().next().unwrap();
    palette_maas(&["pools", "maintenance", member]).await;
    let (_, out, _) = palette_maas(&["pools", "list"]).await;
    assert!(out.ends_with("1 ready, 1 out of service\n"), "{out}");
    let restart = [
        "service",
        "pools.yaml",
        "--reboot",
        "--machine",
        member,
        "--yes",
    ];
    let (_, out, err) = palette_maas(&restart).await;
    let end = format!("`palette-maas pools maintenance {member} --end`");
    assert!((out + &err).contains(&end), "{err}");
    let (_, out, err) = palette_maas(&["plan", "pools.yaml"]).await;
    assert!((out + &err).contains(&end), "{err}");
    palette_maas(&["pools", "maintenance", member, "--end"]).await;

    assert_eq!(
        palette_maas(&["status", "lab", "-o", "name"])
            .await
            .1
            .lines()
            .count(),
        2
    );
    let (_, out, _) = palette_maas(&["status", "lab", "--no-headers"]).await;
    assert!(
        out.lines().count() == 2 && out.contains("workers  Running"),
        "{out}"
    );
    let (_, out, _) = palette_maas(&["status", "lab", "-o", "csv"]).await;
    assert!(out.starts_with("MACHINE,POOL,STATUS,"), "{out}");
    for words in [
        &["pools", "resume", "lob"][..],
        &["pools", "pause", "lob"],
        &["pools", "remove", "lob", "node01"],
        &["pools", "readmit", "lob", "node01"],
        &["status", "lob"],
        &["describe", "lob"],
    ] {
        let (code, _, err) = palette_maas(words).await;
        assert!(
            code == 1 && err.contains("available: lab"),
            "{words:?}: {err}"
        );
    }

    // The described document causes no changes. User data cannot be read back, so it needs a separate file.
    let (code, out, err) = palette_maas(&["describe", "lab"]).await;
    assert_eq!(code, 0, "{err}");
    std::fs::write(folder.path().join("described.yaml"), out).unwrap();
    let plan = ["plan", "described.yaml", "--detailed-exitcode"];
    assert_eq!(palette_maas(&plan).await.0, 0);
    let text = std::fs::read_to_string(&file).unwrap();
    let user_data = "    user_data: |\n      #cloud-config\n      packages: [jq]\n";
    std::fs::write(&file, text + user_data).unwrap();
    assert_eq!(palette_maas(&["apply", "pools.yaml", "--yes"]).await.0, 0);
    let (_, out, err) = palette_maas(&["describe", "lab"]).await;
    assert!(err.contains("workers-user-data.yaml"), "{err}");
    std::fs::write(folder.path().join("described.yaml"), out).unwrap();
    let (code, _, err) = palette_maas(&plan).await;
    assert!(code == 1 && err.contains("workers-user-data.yaml"), "{err}");
    let cloud_config = "#cloud-config\npackages: [jq]\n";
    std::fs::write(folder.path().join("workers-user-data.yaml"), cloud_config).unwrap();
    let (code, out, err) = palette_maas(&plan).await;
    assert_eq!(code, 0, "{out}{err}");
}

/// A reader such as `grep -m1 Deployed` exits after the first match.
#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn watch_exits_when_stdout_is_closed() {
    use std::io::{BufRead, BufReader};
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    for watch in [
        &["maas", "machines", "watch", "--hostname", "node01"][..],
        &["gateway", "status", "--watch"],
    ] {
        let mut watch = cli_for(&testbed, folder.path(), watch);
        let ended = tokio::task::spawn_blocking(move || {
            let mut child = watch.spawn().unwrap();
            let mut lines = BufReader::new(child.stdout.take().unwrap()).lines();
            assert!(lines.next().unwrap().is_ok());
            drop(lines);
            // No further output follows, so the command must detect the closed pipe without writing.
            for _ in 0..100 {
                if let Some(status) = child.try_wait().unwrap() {
                    return status.code();
                }
                std::thread::sleep(std::time::Duration::from_millis(100));
            }
            child.kill().unwrap();
            None
        });
        assert_eq!(ended.await.unwrap(), Some(0));
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn list_shows_machine_pools_to_people_and_only_clusters_to_scripts() {
    let shell = crate::support::Shell::start().await;
    shell.write_pools(1, "jammy");
    shell.succeed("apply pools.yaml --yes").await;
    let text = shell.succeed("status").await;
    assert!(
        text.contains("Machine pools:\nNAME") && !text.contains("No clusters"),
        "{text}"
    );
    assert_eq!(shell.succeed("status -o json").await.trim(), "[]");
}

#[tokio::test(flavor = "multi_thread")]
async fn list_shows_the_kubernetes_version_if_a_summary_names_only_an_add_on() {
    let shell = crate::support::Shell::start().await;
    let mut rules = shell.testbed.palette().rules();
    rules.summaries_name_one_profile = true;
    shell.testbed.palette().set_rules(rules);
    shell.write(
        "web.yaml",
        "name: web\nversion: 1.0.0\ntype: add-on\npacks: [{name: nginx, version: 1.13.1}]\n",
    );
    shell.succeed("init cluster").await;
    let document = shell.read("cluster.yaml") + "addon_profiles: [{name: web, version: 1.0.0}]\n";
    shell.write("cluster.yaml", &document);
    shell.succeed("apply web.yaml cluster.yaml --yes").await;

    let clusters = shell.succeed("status").await;
    assert!(clusters.contains(" 1.3"), "{clusters}");
}
