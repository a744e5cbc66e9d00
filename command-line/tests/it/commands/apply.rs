//! The lifecycle of clusters and machine pools, from `apply` to `delete`.

use std::io::{BufRead, BufReader};
#[cfg(target_os = "linux")]
use std::process::Command;

use testbed::Testbed;

#[cfg(unix)]
use crate::support::send_ctrl_c_after_log_line;
#[cfg(target_os = "linux")]
use crate::support::send_signal_after_log_line;
use crate::support::{Shell, cli, cli_for, parse_output, run, testbed_builder};

#[tokio::test(flavor = "multi_thread")]
async fn detailed_exit_code_reports_pending_changes() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    assert_eq!(palette_maas(&["init", "cluster", "lab"]).await.0, 0);
    let (code, _, err) = palette_maas(&["init", "cluster", "lab"]).await;
    assert!(
        code == 1 && err.contains("cluster.yaml already exists"),
        "{err}"
    );

    let plan = ["plan", "cluster.yaml", "--detailed-exitcode"];
    let (code, out, err) = palette_maas(&plan).await;
    assert_eq!(code, 2, "{err}");
    let (maas, palette) = (testbed.maas_url(), testbed.palette_url());
    let heading = format!("Cluster lab (Palette {palette}, project Default; MAAS {maas})\n");
    assert!(out.starts_with(&heading), "{out}");
    assert!(
        out.contains("\nPlan: 2 nodes to add, 0 to replace, 0 to remove."),
        "{out}"
    );
    // Without a terminal there is no prompt, and nothing starts.
    let (code, _, err) = palette_maas(&["apply", "cluster.yaml"]).await;
    assert!(code == 1 && err.contains("--yes"), "{err}");
    assert_eq!(palette_maas(&["status", "-o", "name"]).await.1.trim(), "");

    let (code, out, err) = palette_maas(&["apply", "cluster.yaml", "--yes", "-o", "json"]).await;
    assert_eq!(code, 0, "{err}");
    let applied: serde_json::Value = serde_json::from_str(&out).unwrap();
    assert_eq!(applied["is_new"], true);
    assert_eq!(palette_maas(&plan).await.0, 0);
    // The output of `describe` is a document that causes no changes.
    let (_, described, _) = palette_maas(&["describe", "lab"]).await;
    std::fs::write(folder.path().join("described.yaml"), described).unwrap();
    let (code, out, _) = palette_maas(&["plan", "described.yaml", "--detailed-exitcode"]).await;
    assert_eq!(code, 0, "{out}");
    assert_eq!(palette_maas(&["delete", "lab", "--yes"]).await.0, 0);
    let gone = palette_maas(&["delete", "lab", "--yes", "--ignore-not-found"]).await;
    assert_eq!(gone.0, 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_pools_are_found_by_name_without_palette() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let command = |arguments: &[&str]| {
        let mut command = cli_for(&testbed, folder.path(), arguments);
        for name in ["PALETTE_URL", "PALETTE_API_KEY", "PALETTE_PROJECT"] {
            command.env_remove(name);
        }
        command
    };
    let on_maas = async |arguments: &[&str]| run(command(arguments)).await;
    on_maas(&["init", "pools"]).await;
    assert_eq!(on_maas(&["apply", "pools.yaml", "--yes"]).await.0, 0);
    assert_eq!(on_maas(&["status", "-o", "name"]).await.1, "lab\n");
    // With Palette and `--yes`, a name refers to a cluster and never to machine pools.
    let cluster = ["delete", "lab", "--yes", "--ignore-not-found"];
    let cluster = cli_for(&testbed, folder.path(), &cluster);
    assert_eq!(run(cluster).await.0, 0);
    assert_eq!(on_maas(&["status", "-o", "name"]).await.1, "lab\n");
    let (code, out, err) = on_maas(&["delete", "lab", "--yes"]).await;
    assert!(
        code == 0 && out.contains("lab: released 1 machine in"),
        "{out}{err}"
    );
    let (code, _, err) = on_maas(&["delete", "lab", "--yes"]).await;
    assert!(code == 1 && err.contains("NOT_FOUND"), "{err}");
    let again = ["delete", "lab", "--yes", "--ignore-not-found"];
    assert_eq!(on_maas(&again).await.0, 0);
    let mut elsewhere = command(&again);
    elsewhere.env("MAAS_URL", "http://127.0.0.1:9/MAAS");
    let (code, _, err) = run(elsewhere).await;
    assert!(code == 1 && err.contains("CONNECT"), "{err}");
}

/// Palette may have an unrelated cluster with the same name.
#[tokio::test(flavor = "multi_thread")]
async fn force_delete_of_a_cluster_api_cluster_without_kubeconfig_fails_before_any_request() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    run(cli_for(
        &testbed,
        folder.path(),
        &["init", "cluster", "edge"],
    ))
    .await;
    let file = folder.path().join("cluster.yaml");
    let text = std::fs::read_to_string(&file).unwrap();
    std::fs::write(&file, format!("{text}\nmanaged_by: cluster_api\n")).unwrap();
    testbed.history().clear();
    let forced = ["delete", "cluster.yaml", "--force", "why", "--yes"];
    let (code, _, err) = run(cli_for(&testbed, folder.path(), &forced)).await;
    assert!(code == 1 && err.contains("kubeconfig"), "{err}");
    assert_eq!(testbed.history().requests().len(), 0);
}

#[tokio::test(flavor = "multi_thread")]
async fn check_command_passes_at_every_stage_of_cluster_creation() {
    let testbed = testbed_builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    let check = ["check", "cluster.yaml"];
    palette_maas(&["init", "cluster", "lab"]).await;
    let (code, out, err) = palette_maas(&check).await;
    assert!(code == 0 && out.contains("2 nodes to add"), "{out}{err}");
    let file = folder.path().join("cluster.yaml");
    let text = std::fs::read_to_string(&file).unwrap();

    let apply = cli_for(&testbed, folder.path(), &["apply", "cluster.yaml", "--yes"]);
    testbed.clock().pause();
    let applying = tokio::spawn(run(apply));
    while palette_maas(&["status", "lab"]).await.0 != 0 {}
    let (code, out, err) = palette_maas(&["plan", "cluster.yaml", "--detailed-exitcode"]).await;
    assert_eq!(code, 2, "{out}{err}");
    assert!(out.contains("\nCreation is still in progress"), "{out}");
    let (code, _, err) = palette_maas(&["kubeconfig", "lab"]).await;
    assert!(
        code == 1 && err.contains("cluster \"lab\" has no kubeconfig yet"),
        "{err}"
    );
    assert_eq!(palette_maas(&check).await.0, 0);
    testbed.clock().resume();
    assert_eq!(applying.await.unwrap().0, 0);

    let (code, out, _) = palette_maas(&check).await;
    assert!(code == 0 && out.contains("already up to date"), "{out}");
    std::fs::write(
        &file,
        text.replace("name: lab\n", "name: lab\ndescription: One\n"),
    )
    .unwrap();
    assert_eq!(palette_maas(&check).await.0, 0);
    let elsewhere = text.replace("domain: ", "domain: not-");
    std::fs::write(&file, elsewhere).unwrap();
    let (code, out, _) = palette_maas(&check).await;
    assert!(code == 1 && out.contains("domain"), "{out}");
    // The MAAS checks for Cluster API work without a management cluster.
    let cluster_api = format!("{text}\nmanaged_by: cluster_api\n");
    std::fs::write(&file, cluster_api.replace("name: lab\n", "name: other\n")).unwrap();
    let (_, out, _) = palette_maas(&check).await;
    assert!(out.contains("no management cluster is available"), "{out}");
    assert!(out.contains("management.kubeconfig"), "{out}");
    let named = ["check", "cluster.yaml", "--management", "none.kubeconfig"];
    let (code, out, err) = palette_maas(&named).await;
    assert!(
        code == 1 && out.is_empty() && err.contains("none.kubeconfig"),
        "{err}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_pools_can_be_planned_applied_shown_and_deleted() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let example = concat!(env!("CARGO_MANIFEST_DIR"), "/../examples/pools.yaml");
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    let plan = ["plan", example, "--detailed-exitcode"];
    let (code, out, err) = palette_maas(&plan).await;
    assert!(code == 2 && out.contains("+ pool storage"), "{out}{err}");
    let (code, out, err) = palette_maas(&["apply", example, "--yes"]).await;
    assert!(code == 0 && out.contains("5 machines"), "{err}");
    assert!(!err.contains('\u{1b}') && !err.contains('\r'), "{err:?}");
    assert_eq!(palette_maas(&plan).await.0, 0);
    let (_, out, _) = palette_maas(&["status", example, "-o", "name"]).await;
    assert_eq!(out.lines().count(), 5);
    let machine = out.lines().next().unwrap().to_owned();
    for words in [
        &["pools", "pause", "lab"][..],
        &["pools", "maintenance", &machine],
        &["pools", "maintenance", &machine, "--end"],
        &["pools", "remove", example, &machine],
    ] {
        let (code, _, err) = palette_maas(words).await;
        assert!(
            code == 0 && (err.contains("lab") || err.contains(&machine)),
            "{err}"
        );
    }
    let (code, _, err) = palette_maas(&["apply", example, "--yes"]).await;
    assert!(
        code == 1 && err.contains("\"lab\" are paused [E_PAUSED]\n  since: "),
        "{err}"
    );
    let (_, out, _) = palette_maas(&["status", example]).await;
    assert!(
        out.contains("pools resume lab") && out.contains("Running, out of service"),
        "{out}"
    );
    assert_eq!(palette_maas(&["pools", "resume", "lab"]).await.0, 0);
    assert_eq!(palette_maas(&["apply", example, "--yes"]).await.0, 0);
    let (_, out, _) = palette_maas(&["status", example, "-o", "name"]).await;
    assert!(out.lines().count() == 5 && !out.contains(&machine), "{out}");
    let (code, _, err) = palette_maas(&["pools", "maintenance"]).await;
    assert!(code != 0 && err.contains("--zone"), "{err}");
    assert_eq!(palette_maas(&["delete", example, "--yes"]).await.0, 0);
    assert!(testbed.leftovers().is_empty());
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn apply_in_watch_mode_runs_deploy_hooks_until_interrupted() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let example = concat!(env!("CARGO_MANIFEST_DIR"), "/../examples/pools.yaml");
    let hook = "test -n \"$MACHINE_ADDRESSES\" && echo $MACHINE_POOL >> deployed";
    let watch = ["apply", example, "--yes", "--watch", "--after-deploy", hook];
    let mut apply = cli_for(&testbed, folder.path(), &watch);
    let ended = tokio::task::spawn_blocking(move || {
        let mut child = apply.spawn().unwrap();
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
        let up_to_date = lines.find(|line| {
            line.as_ref()
                .unwrap()
                .contains("machine pools are up to date")
        });
        assert!(up_to_date.is_some());
        let process = rustix::process::Pid::from_child(&child);
        rustix::process::kill_process(process, rustix::process::Signal::INT).unwrap();
        child.wait().unwrap().code()
    });
    assert_eq!(ended.await.unwrap(), Some(130));
    let deployed = std::fs::read_to_string(folder.path().join("deployed")).unwrap();
    let count = |pool: &str| deployed.lines().filter(|line| *line == pool).count();
    assert!(count("storage") == 3 && count("compute") == 2, "{deployed}");
    let delete = [
        "delete",
        example,
        "--yes",
        "--before-release",
        "echo >> released",
    ];
    assert_eq!(run(cli_for(&testbed, folder.path(), &delete)).await.0, 0);
    let released = std::fs::read_to_string(folder.path().join("released")).unwrap();
    assert_eq!(released.lines().count(), 5);
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn ctrl_c_exits_with_status_130_and_prints_delete_and_resume_commands() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    run(cli_for(
        &testbed,
        folder.path(),
        &["init", "cluster", "lab"],
    ))
    .await;
    let apply = ["apply", "cluster.yaml", "--yes", "--report", "run.html"];
    let apply = cli_for(&testbed, folder.path(), &apply);
    testbed.clock().pause();
    let (code, rest) = send_ctrl_c_after_log_line(apply, "lab (cluster): waiting").await;
    testbed.clock().resume();
    assert_eq!(code, Some(130));
    // The hints are CLI commands.
    assert!(
        rest.contains("`palette-maas delete lab --project Default`"),
        "{rest}"
    );
    assert!(
        rest.contains("`palette-maas apply --project Default` with the same document"),
        "{rest}"
    );
    assert!(!rest.contains("DELETE /"), "{rest}");
    // The report is also written after an interruption.
    let page = std::fs::read_to_string(folder.path().join("run.html")).unwrap();
    let year = testbed.clock().now().to_string()[..5].to_owned();
    assert!(
        page.contains("<pre>The run was interrupted before it finished.</pre>"),
        "{page}"
    );
    assert!(
        page.contains("lab (cluster): creating")
            && page.contains(&format!("<p>Start time: {year}"))
    );
    // The partly created cluster can be deleted.
    let (code, out, err) = run(cli_for(
        &testbed,
        folder.path(),
        &["delete", "lab", "--yes"],
    ))
    .await;
    assert_eq!(code, 0, "{out}\n{err}");
}

/// `--yes` approves the plan, but replacing nodes also needs `--approve-repave`.
#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn repave_needs_approval_only_once_even_if_interrupted() {
    // With deployments of the usual length, the rollout is far from its end when the signal arrives.
    let testbed = testbed::Testbed::builder()
        .virtual_time(true)
        .healthy(true)
        .start()
        .await
        .unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    palette_maas(&["init", "cluster", "lab"]).await;
    let apply = ["apply", "cluster.yaml", "--yes"];
    assert_eq!(palette_maas(&apply).await.0, 0);
    let nodes = async || palette_maas(&["status", "lab", "-o", "name"]).await.1;
    let before = nodes().await;
    let file = folder.path().join("cluster.yaml");
    let text = std::fs::read_to_string(&file).unwrap();
    let lines = text.lines().filter(|line| !line.starts_with("ssh_keys"));
    let mut text = lines.collect::<Vec<_>>().join("\n");
    text.push_str("\nssh_keys: [ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIZyxwvutsrqponmlkjihgfedcba9876543210FEDCBA]\n");
    std::fs::write(&file, text).unwrap();

    let (code, _, err) = palette_maas(&apply).await;
    assert_eq!(code, 1, "{err}");
    assert!(err.contains("with `--approve-repave`"), "{err}");
    let names = before.lines();
    assert!(names.clone().count() > 1 && names.clone().all(|node| err.contains(node)));
    assert_eq!(nodes().await, before);

    let approved = cli_for(
        &testbed,
        folder.path(),
        &["apply", "cluster.yaml", "--yes", "--approve-repave"],
    );
    let dry_run = ["apply", "cluster.yaml", "--dry-run", "--approve-repave"];
    let advice = "Replacing nodes requires `--approve-repave`";
    assert!(palette_maas(&dry_run[..3]).await.1.contains(advice));
    let (_, plan, _) = palette_maas(&dry_run).await;
    assert!(
        plan.contains("2 to replace") && !plan.contains("approve"),
        "{plan}"
    );
    let (code, rest) = send_ctrl_c_after_log_line(approved, "(control-plane): ready").await;
    assert_eq!(code, Some(130));
    assert!(
        rest.contains("machine ") && !rest.contains(" release "),
        "{rest}"
    );
    // The rest of the repave is already approved.
    let (code, _, err) = palette_maas(&apply).await;
    assert_eq!(code, 0, "{err}");
    assert_ne!(nodes().await, before);
}

#[test]
fn invalid_input_fails_with_an_actionable_message() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("list.yaml"), "- a\n").unwrap();
    for (arguments, expected) in [
        (&["apply", "missing.yaml"][..], "palette-maas init cluster"),
        (&["apply", "."], "list.yaml:1:1"),
        (&["check", "list.yaml"], "list.yaml"),
        (&["status"], "palette-maas login"),
        (
            &["status", "--profile", "lab"],
            "palette-maas login --profile lab",
        ),
        (&["simulate", "--stop"], "palette-maas simulate"),
        (&["simulate", "--background", "--speed", "-1"], "speed"),
        (&["stauts"], "try `status`"),
        (&["plan"], "<FILE>"),
    ] {
        let (code, out, err) = parse_output(&cli(folder.path(), arguments).output().unwrap());
        // A failed `simulate` still clears the shell's previous endpoints.
        let is_start = arguments.contains(&"--background");
        let lines: Vec<&str> = out.lines().collect();
        assert_eq!(
            (code, lines.len()),
            (1, usize::from(is_start)),
            "{arguments:?}: {out}{err}"
        );
        assert!(
            !is_start || lines[0].starts_with("export MAAS_URL= "),
            "{out}"
        );
        assert!(err.contains(expected), "{arguments:?}: {err}");
        assert!(!err.contains("panicked"), "{err}");
    }
}

/// Runs `command` through a wrapper such as `nohup`.
#[cfg(target_os = "linux")]
fn prefix_command_with_wrapper(program: &[&str], command: &Command) -> Command {
    let mut wrapper = Command::new(program[0]);
    wrapper.args(&program[1..]);
    wrapper.arg(command.get_program()).args(command.get_args());
    wrapper.current_dir(command.get_current_dir().unwrap());
    for (name, value) in command.get_envs() {
        match value {
            Some(value) => wrapper.env(name, value),
            None => wrapper.env_remove(name),
        };
    }
    let pipe = std::process::Stdio::piped;
    wrapper
        .stdin(std::process::Stdio::null())
        .stdout(pipe())
        .stderr(pipe());
    wrapper
}

#[cfg(target_os = "linux")]
#[tokio::test(flavor = "multi_thread")]
async fn sighup_interrupts_apply_except_under_nohup() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let pools =
        "schema_version: 1\nname: lab\npools:\n  - {name: web, size: 2, image: ubuntu/jammy}\n";
    std::fs::write(folder.path().join("pools.yaml"), pools).unwrap();
    let hangup = rustix::process::Signal::HUP;
    let apply = cli_for(
        &testbed,
        folder.path(),
        &["apply", "pools.yaml", "--yes", "--verbose"],
    );
    // The test runner may ignore SIGHUP, and child processes inherit that.
    let apply = prefix_command_with_wrapper(&["env", "--default-signal=HUP"], &apply);
    testbed.clock().pause();
    let (code, rest) = send_signal_after_log_line(apply, "(web): allocating", hangup).await;
    assert_eq!(code, Some(130));
    assert!(rest.contains("Interrupted. Current state:"), "{rest}");

    testbed.clock().resume();
    let apply = cli_for(&testbed, folder.path(), &["apply", "pools.yaml", "--yes"]);
    let nohup = prefix_command_with_wrapper(&["nohup"], &apply);
    let (code, rest) = send_signal_after_log_line(nohup, "reading machines", hangup).await;
    assert_eq!(code, Some(0), "{rest}");
}

#[tokio::test(flavor = "multi_thread")]
async fn progress_shows_only_the_main_states_of_each_node_unless_verbose() {
    let testbed = testbed_builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |arguments: &[&str]| run(cli_for(&testbed, folder.path(), arguments));
    let pools = |size: u32| {
        let text = format!(
            "schema_version: 1\nname: lab\npools:\n  - {{name: web, size: {size}, image: ubuntu/jammy}}\n"
        );
        std::fs::write(folder.path().join("pools.yaml"), text).unwrap();
    };
    pools(4);
    let (code, _, err) = palette_maas(&["apply", "pools.yaml", "--yes"]).await;
    assert_eq!(code, 0, "{err}");
    let (_, names, _) = palette_maas(&["status", "lab", "-o", "name"]).await;
    assert_eq!(names.lines().count(), 4);
    let progress = err.split("reading machines from MAAS").nth(1).unwrap();
    for name in names.lines() {
        let states = progress.lines().filter_map(|line| line.split_once(name));
        let states: Vec<&str> = states.map(|(_, state)| state).collect();
        assert_eq!(states, [" (web): deploying", " (web): ready"], "{err}");
    }
    pools(6);
    let (code, _, err) = palette_maas(&["apply", "pools.yaml", "--yes", "-v"]).await;
    assert!(code == 0 && err.contains("Allocated → Deploying"), "{err}");
}

#[tokio::test(flavor = "multi_thread")]
async fn replacement_count_excludes_added_machines() {
    let shell = Shell::start().await;
    shell.write_pools(2, "jammy");
    shell.succeed("apply pools.yaml --auto-approve").await;
    shell.write_pools(4, "noble");
    let output = shell.succeed("apply pools.yaml --yes").await;
    assert!(
        output.contains("2 machines to add, 2 to replace"),
        "{output}"
    );
    let counts = output.lines().filter(|line| line.ends_with(" replaced)"));
    let counts: Vec<&str> = counts.filter_map(|line| line.rsplit('(').next()).collect();
    assert_eq!(counts, ["1 of 2 replaced)", "2 of 2 replaced)"], "{output}");
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn resumed_saved_plan_counts_the_remaining_replacements() {
    let shell = Shell::start_for_signals().await;
    shell.write_pools(4, "jammy");
    shell.succeed("apply pools.yaml --yes").await;
    shell.write_pools(4, "noble");
    shell.succeed("plan pools.yaml --out plan.json").await;

    let apply = "apply pools.yaml --plan plan.json";
    let (code, _) = send_ctrl_c_after_log_line(shell.command(apply), "(1 of 4 replaced)").await;
    assert_eq!(code, Some(130));
    let output = shell.succeed(apply).await;

    let mut counts = output
        .lines()
        .filter_map(|line| line.strip_suffix(" replaced)")?.rsplit('(').next());
    let (done, total) = counts.next_back().unwrap().split_once(" of ").unwrap();
    assert!(done == total && total != "4", "{output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn saved_plan_binds_the_size_of_a_scalable_pool() {
    let shell = Shell::start().await;
    let write = |size: u32, image: &str| {
        let pool =
            format!("{{name: web, size: {size}, min_size: 1, max_size: 4, image: ubuntu/{image}}}");
        shell.write("pools.yaml", &format!("name: lab\npools: [{pool}]\n"));
    };
    write(1, "jammy");
    shell.succeed("apply pools.yaml --yes").await;
    shell.succeed("pools scale lab web 2").await;
    shell.succeed("apply pools.yaml --yes").await;
    write(1, "noble");
    shell.succeed("plan pools.yaml --out plan.json").await;

    write(2, "noble");
    let error = shell.fail("apply pools.yaml --plan plan.json").await;
    assert!(
        error.contains("a different version of the document"),
        "{error}"
    );

    write(1, "noble");
    let output = shell.succeed("apply pools.yaml --plan plan.json").await;
    assert!(output.contains(": 2 machines"), "{output}");
}

#[tokio::test(flavor = "multi_thread")]
async fn offline_plan_lists_only_the_changed_fields() {
    let shell = Shell::start().await;
    let pools =
        |more: &str| format!("name: lab\npools: [{{name: web, size: 2, image: jammy{more}}}]\n");
    shell.write("old.yaml", &pools(""));
    shell.write(
        "new.yaml",
        &pools(", machines: {tags: [ssd]}, ready: {port: 22}"),
    );

    let output = shell.succeed("plan --from old.yaml new.yaml").await;
    let fields = Vec::from_iter(
        output
            .split_whitespace()
            .filter(|it| it.starts_with("pools/")),
    );
    assert_eq!(fields, ["pools/web/machines/tags", "pools/web/ready/port"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn offline_plan_gives_no_spare_machine_to_the_gateway() {
    let shell = Shell::start().await;
    let old = include_str!("../../../../examples/cluster.yaml");
    shell.write("old.yaml", old);
    shell.write("new.yaml", &old.replace("version: 1.0.0", "version: 1.1.0"));

    let output = shell.succeed("plan --from old.yaml new.yaml").await;
    assert!(
        output.contains("5 to replace") && !output.contains("W_NO_SPARE"),
        "{output}"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn warning_about_a_gateway_document_is_printed_once() {
    let shell = Shell::start().await;
    shell.succeed("init gateway edge").await;
    let document = shell.read("gateway.yaml");
    shell.write(
        "gateway.yaml",
        &document.replace("min_disk_gb: 65", "min_disk_gb: 60"),
    );
    for command in [
        "check",
        "plan",
        "plan -o name",
        "apply --yes",
        "apply --yes",
    ] {
        let output = shell.succeed(&format!("{command} gateway.yaml")).await;
        let warnings = output.matches("warning: `min_disk_gb` is 60").count();
        assert_eq!(warnings, 1, "{command}: {output}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn delete_shows_the_plan_of_its_dry_run() {
    let shell = Shell::start().await;
    shell.write_pools(1, "jammy");
    shell.succeed("apply pools.yaml --yes").await;
    let plan = shell.succeed("delete pools.yaml --dry-run").await;
    assert!(plan.ends_with("Plan: 1 machine to release.\n"), "{plan}");
    let output = shell.succeed("delete pools.yaml --yes").await;
    assert!(output.starts_with(&format!("{plan}\n")), "{output}");
    let output = shell.fail("delete pools.yaml --yes").await;
    assert!(output.starts_with("error: "), "{output}");
}
