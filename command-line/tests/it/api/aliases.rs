//! Command aliases and shortcuts.

use std::path::Path;

use testbed::Testbed;

use crate::support::{cli_for, run, testbed_builder};

const SCRIPT: &str = "#!/bin/sh\n# --- Start MAAS 1.0 script metadata ---\n# name: burn-in\n# --- End MAAS 1.0 script metadata ---\ntrue\n";

/// Runs a command line whose arguments are separated by single spaces.
async fn run_line(testbed: &Testbed, folder: &Path, line: &str) -> (i32, String, String) {
    let arguments: Vec<&str> = line.split(' ').collect();
    run(cli_for(testbed, folder, &arguments)).await
}

/// Runs all commands in order on a new testbed, and reports each one that fails or does not print its expected text.
async fn assert_command_outputs(commands: &[(&str, &str)]) {
    let testbed = testbed_builder().healthy(true);
    let testbed = testbed.start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("burn-in.sh"), SCRIPT).unwrap();
    let mut failures = Vec::new();
    for (line, expected) in commands {
        assert!(!expected.is_empty(), "`{line}` has no expected output");
        let (code, out, err) = run_line(&testbed, folder.path(), line).await;
        if code != 0 || !out.contains(expected) {
            failures.push(format!(
                "`{line}` exited with {code}, expected {expected:?}:\n{out}{err}"
            ));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[tokio::test(flavor = "multi_thread")]
async fn read_only_aliases_print_the_same_output_as_the_full_commands() {
    let testbed = Testbed::builder().healthy(true).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let mut failures = Vec::new();
    for (alias, full, expected) in [
        ("maas machines", "maas machines list", "node01 "),
        ("machines", "maas machines list", "node01 "),
        (
            "machines list --status ready --name node03",
            "maas machines list --status Ready --hostname node03",
            "node03 ",
        ),
        ("get machines", "maas machines list", "node01 "),
        ("get machine node03", "maas machine get node03", "node03\n"),
        (
            "describe machine node03",
            "maas machine describe node03",
            "hostname: node03\n",
        ),
        ("palette projects", "palette projects list", "Default "),
        ("maas images", "maas boot-resources list", "ubuntu/jammy "),
        ("maas pools list", "maas resource-pools list", "pool-a "),
        (
            "maas machines list -l ssd",
            "maas machines list --tags ssd",
            "node03 ",
        ),
        (
            "maas machines list -o jsonpath={.items[*].hostname}",
            "maas machines list -o name",
            "node01\n",
        ),
        (
            "maas machine get node03 -o jsonpath={.status_name}",
            "maas machine get node03 -o csv=status --no-headers",
            "Ready\n",
        ),
        ("maas machine node03", "maas machine get node03", "node03\n"),
        (
            "maas machine show node03",
            "maas machine get node03",
            "node03\n",
        ),
        (
            "maas subnet show 10.10.0.0/24",
            "maas subnets get 10.10.0.0/24",
            "10.10.0.0/24",
        ),
        (
            "maas machine disks node03",
            "maas block-devices list node03",
            "sda ",
        ),
        (
            "maas config get maas_name",
            "maas configuration get maas_name",
            "vm\n",
        ),
        (
            "maas machines list --memory 8G --state ready,deployed --columns hostname,memory",
            "maas machines list --min-memory-mib 8192 --status Ready --status Deployed -o custom-columns=hostname,memory",
            "16384",
        ),
        (
            "maas machines list --json",
            "maas machines list -o json",
            "\"hostname\": \"node01\"",
        ),
        (
            "init pool web --write -",
            "init pools web --write -",
            "name: web",
        ),
        (
            "maas machine help deploy",
            "maas machine deploy --help",
            "Start deploying",
        ),
        ("version", "--version", "palette-maas "),
    ] {
        let (code, out, err) = run_line(&testbed, folder.path(), alias).await;
        let (_, full_out, full_err) = run_line(&testbed, folder.path(), full).await;
        if code != 0 || !out.contains(expected) || out != full_out {
            failures.push(format!("`{alias}` exited with {code}, expected {expected:?}:\n{out}{err}\n`{full}`:\n{full_out}{full_err}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[tokio::test(flavor = "multi_thread")]
async fn label_selector_flag_is_rejected_for_resources_without_tags() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let line = "maas vlans list fabric-lab -l x";
    let (code, out, err) = run_line(&testbed, folder.path(), line).await;
    assert_eq!((code, &*out), (1, ""), "{err}");
    assert!(err.contains("unexpected argument '--tags'"), "{err}");
}

#[tokio::test(flavor = "multi_thread")]
async fn resource_without_subcommand_defaults_to_list_unless_help_is_requested() {
    assert_command_outputs(&[
        (
            "maas machines deploy node09 --os jammy --wait",
            "Deployed\n",
        ),
        ("maas events --level info --limit 1", "INFO"),
        ("maas machines --help", "List the machines"),
    ])
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn network_and_script_aliases_create_and_list_objects() {
    assert_command_outputs(&[
        ("maas scripts create burn-in @burn-in.sh", "burn-in\n"),
        ("maas dns create www.maas 10.10.0.9", "www.maas\n"),
        ("maas ip reserve 10.10.0.77", "10.10.0.77"),
        ("maas vlans list", "fabric-lab"),
        (
            "maas subnets create 10.50.0.0/24 --gateway 10.50.0.1",
            "10.50.0.1",
        ),
    ])
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn tag_aliases_create_assign_and_list_tags() {
    assert_command_outputs(&[
        ("maas tags add fleet", "fleet\n"),
        ("maas tag add fleet node03 node05", "added: 2"),
        (
            "maas machines add-tag node10 node11 --tag fleet",
            "added: 2",
        ),
        ("maas tag list fleet", "node03 "),
    ])
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn machine_aliases_update_and_allocate_machines() {
    assert_command_outputs(&[
        ("maas machine rename node05 web05", "web05\n"),
        ("maas machine set-zone node03 zone-b", "zone-b\n"),
        ("maas machine allocate node07", "Allocated\n"),
        ("maas machine rescue node08", "node08\n"),
    ])
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn lifecycle_aliases_deploy_power_release_and_test_machines() {
    assert_command_outputs(&[
        ("maas machine deploy node03 --os jammy --wait", "Deployed\n"),
        ("maas machine deploy node06 jammy --wait", "Deployed\n"),
        (
            "maas machine power-cycle node03",
            "node03: powered off, power-on requested\n",
        ),
        (
            "maas machine power off node06",
            "node06: power-off requested\n",
        ),
        ("release node06 --wait", "Ready\n"),
        ("maas machine release node03 --wait", "Ready\n"),
        ("maas machine test node03 node06 --wait", "node06 "),
    ])
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn machines_command_accepts_single_machine_subcommands() {
    assert_command_outputs(&[
        (
            "maas machines deploy node09 --os jammy --wait",
            "Deployed\n",
        ),
        ("maas machines power-parameters node09", "power_address"),
        ("maas machines commission static-new --wait", "Ready\n"),
        ("maas machines list --deployed-before 1s", "node09 "),
    ])
    .await;
}

#[tokio::test(flavor = "multi_thread")]
async fn alias_expansion_leaves_real_and_mistyped_commands_unchanged() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let maas = |words: &str| {
        let words: Vec<&str> = ["maas"].into_iter().chain(words.split(' ')).collect();
        run(cli_for(&testbed, folder.path(), &words))
    };
    // The MAAS CLI takes the zone first.
    let (code, _, err) = maas("machines set-zone zone-b node05").await;
    assert_eq!(code, 0, "{err}");
    assert_eq!(
        testbed.region().machine_named("node05").unwrap().zone,
        "zone-b"
    );
    // `get` takes one machine only, and a mistyped call is not treated as an object name.
    for (words, expected) in [
        ("machine get node01 node02", "'node02'"),
        ("machines lst", "try `list`"),
        // A suggestion by spelling never names a disruptive call.
        ("machine deplyo", "--help` to list the commands"),
    ] {
        testbed.history().clear();
        let (code, _, err) = maas(words).await;
        assert!(code == 1 && err.contains(expected), "{words}: {err}");
        assert_eq!(testbed.history().requests().len(), 0, "{words}");
    }
}
