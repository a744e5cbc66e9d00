//! Hostnames in place of system IDs.

use testbed::{Fault, FaultKind, Testbed};

use crate::support::{Shell, cli_for, run};

#[tokio::test(flavor = "multi_thread")]
async fn hundreds_of_hostnames_are_resolved_with_few_requests() {
    let testbed = Testbed::builder().machines(300).start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |words: &[&str]| run(cli_for(&testbed, folder.path(), words));
    let ready = [
        "maas", "machines", "list", "--status", "Ready", "-o", "name",
    ];
    let (_, names, _) = palette_maas(&ready).await;
    let names: Vec<&str> = names.lines().collect();
    assert!(names.len() > 200);
    let (code, _, err) = palette_maas(&["maas", "tags", "create", "fleet"]).await;
    assert_eq!(code, 0, "{err}");

    let mut words = vec!["maas", "tags", "update-nodes", "fleet"];
    words.extend(names.iter().flat_map(|name| ["--add", name]));
    testbed.history().clear();
    let (code, out, err) = palette_maas(&words).await;
    assert_eq!(code, 0, "{err}");
    assert!(out.contains(&format!("added: {}", names.len())), "{out}");
    let sent = testbed.history().requests().len();
    assert!(sent <= 12, "{sent} requests");

    // `delete` must resolve the hostname, or it would treat the machine as already deleted.
    let (code, out, err) = palette_maas(&["maas", "machine", "delete", names[0]]).await;
    assert_eq!((code, &*out), (0, "true\n"), "{err}");
    assert!(testbed.region().machine_named(names[0]).is_none());
}

#[tokio::test(flavor = "multi_thread")]
async fn system_id_takes_precedence_over_hostname() {
    let testbed = Testbed::builder().start().await.unwrap();
    let folder = tempfile::tempdir().unwrap();
    let palette_maas = |words: &[&str]| run(cli_for(&testbed, folder.path(), words));
    let node = testbed.region().machine_named("node01").unwrap();
    let rename = [
        "maas",
        "machine",
        "update",
        "node02",
        "--hostname",
        &node.system_id,
    ];
    let (code, _, err) = palette_maas(&rename).await;
    assert_eq!(code, 0, "{err}");
    let get = ["maas", "machine", "get", &node.system_id, "-o", "name"];
    assert_eq!(palette_maas(&get).await.1, "node01\n");
}

#[tokio::test(flavor = "multi_thread")]
async fn every_command_accepts_the_same_machine_names() {
    let shell = Shell::start().await;
    // This hostname has the form of a system ID.
    shell
        .succeed("maas machine update node09 --hostname rack34")
        .await;
    shell
        .succeed("maas machine deploy rack34 --distro-series jammy --wait")
        .await;
    shell.write_pools(1, "jammy");
    let machine = shell.testbed.region().machine_named("rack34").unwrap();
    let commands = [
        "maas machine get NAME",
        "maas machines find NAME",
        "pools adopt pools.yaml NAME --allow-replacement",
        "repair NAME --allow-power-cut --dry-run",
        "repair pools.yaml --machine NAME --allow-power-cut --dry-run",
        "pools maintenance NAME",
        "pools maintenance NAME --end",
        "pools remove lab NAME",
        "pools readmit lab NAME",
        "pools disown lab NAME",
    ];
    for name in ["rack34", "rack34.maas", "rack34.MAAS.", &machine.system_id] {
        for command in commands {
            if name == "rack34" {
                for unknown in ["Rack34", "rack34.elsewhere"] {
                    let error = shell.fail(&command.replace("NAME", unknown)).await;
                    assert!(error.contains("[NOT_FOUND]"), "{command}: {error}");
                }
            }
            let output = shell.succeed(&command.replace("NAME", name)).await;
            assert!(
                output.contains("rack34") || output.contains(name),
                "{command}: {output}"
            );
        }
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn deletion_by_a_name_that_looks_like_an_id_is_rejected_with_the_real_id() {
    let shell = Shell::start().await;
    for (create, resource, name) in [
        (
            "maas machine update node09 --hostname",
            "maas machine",
            "rack34",
        ),
        (
            "maas vm-hosts update virshhost --name",
            "maas vm-hosts",
            "2024",
        ),
        (
            "palette projects create",
            "palette projects",
            "0123456789abcdef01234567",
        ),
    ] {
        shell.succeed(&format!("{create} {name}")).await;
        let delete = format!("{resource} delete {name} --ignore-not-found");
        let error = shell.fail(&delete).await;
        let id = error
            .split_once("pass its ID `")
            .expect(&error)
            .1
            .split('`')
            .next()
            .unwrap();
        shell.succeed(&format!("{resource} delete {id}")).await;
        shell.succeed(&delete).await;
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn failed_lookup_does_not_make_a_machine_count_as_deleted() {
    let shell = Shell::start().await;
    let outage = FaultKind::Status {
        status: 500,
        retry_after: None,
        body: None,
    };
    shell
        .testbed
        .faults()
        .inject(Fault::new("GET", "/MAAS/api/2.0/nodes/*", outage));
    let error = shell
        .fail("maas machine delete node09.maas --ignore-not-found")
        .await;
    assert!(error.contains("[SERVER_ERROR]"), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn objects_are_deleted_by_the_names_that_their_lists_show() {
    let shell = Shell::start().await;
    shell
        .succeed("maas reserved-ips create 10.10.0.190 52:54:00:00:00:99")
        .await;
    shell
        .succeed("maas dns-resources create www.maas --ip-addresses 10.10.0.191")
        .await;
    for target in [
        "reserved-ips delete 10.10.0.190",
        "dns-resources delete www.maas",
        "machine delete node09.maas",
    ] {
        assert_eq!(shell.succeed(&format!("maas {target}")).await, "true\n");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn resource_without_a_delete_call_does_not_delete_a_machine() {
    let shell = Shell::start().await;
    for command in [
        "events delete",
        "maas configuration rm",
        "maas node-results delete",
    ] {
        shell.fail(&format!("{command} node02")).await;
    }
    assert!(shell.testbed.region().machine_named("node02").is_some());
}

#[tokio::test(flavor = "multi_thread")]
async fn deletion_names_the_project_that_has_the_object() {
    let shell = Shell::start().await;
    shell.succeed("palette projects create Other").await;
    shell
        .succeed("palette ssh-keys create --name ops --public-key ssh-ed25519")
        .await;
    let error = shell
        .fail("palette ssh-keys delete ops --project Other")
        .await;
    assert!(error.contains("exists in project Default"), "{error}");
    let mut without_project = shell.command("palette ssh-keys delete ops --ignore-not-found");
    without_project.env_remove("PALETTE_PROJECT");
    let (code, _, error) = run(without_project).await;
    assert!(
        code == 1 && error.contains("exists in project Default [SCOPE]"),
        "{error}"
    );
    shell.succeed("palette ssh-keys delete ops").await;
}
