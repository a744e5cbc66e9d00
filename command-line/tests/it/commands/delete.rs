//! Which resources `delete` and its other spellings select.

use crate::support::Shell;

/// Creates a cluster with one node.
async fn create_cluster(shell: &Shell, name: &str) {
    let document = format!(
        "{{name: {name}, domain: lab.test, cluster_profile: {{name: maas-infra, version: 1.0.0}}, \
         cloud_account: {{name: maas-lab, gateway: maas-gateway}}, control_plane: {{size: 1, allow_workloads: true, \
         machines: {{resource_pool: default, min_cpu: 4, min_memory_mib: 8192}}}}}}"
    );
    shell.write("cluster.yaml", &document);
    shell.succeed("apply cluster.yaml --yes").await;
}

async fn create_pools(shell: &Shell) {
    shell.write_pools(1, "jammy");
    shell.succeed("apply pools.yaml --yes").await;
}

/// Returns the names of the clusters, and of the machine pools.
async fn existing(shell: &Shell) -> [String; 2] {
    let mut lists = [String::new(), String::new()];
    for (list, command) in lists
        .iter_mut()
        .zip(["status -o name", "pools list -o name"])
    {
        let names = shell.succeed(command).await;
        let mut names = Vec::from_iter(names.split_whitespace());
        names.sort_unstable();
        *list = names.join(" ");
    }
    lists
}

#[tokio::test(flavor = "multi_thread")]
async fn leading_kind_selects_among_resources_of_the_same_name() {
    let shell = Shell::start().await;
    create_cluster(&shell, "lab").await;
    for spelling in [
        "delete pools lab",
        "destroy --yes Pool lab",
        "delete machine-pools/lab",
        "delete pools pools.yaml",
    ] {
        create_pools(&shell).await;
        let yes = if spelling.contains("--yes") {
            ""
        } else {
            " --yes"
        };
        shell.succeed(&format!("{spelling}{yes}")).await;
        assert_eq!(existing(&shell).await, ["lab", ""], "{spelling}");
    }
    create_pools(&shell).await;
    for (operands, message) in [
        (
            "pools cluster.yaml",
            "refers to a cluster, but the command deletes machine pools",
        ),
        (
            "gateway lab",
            "is the name of machine pools, not of a gateway",
        ),
        (
            "machine lab --ignore-not-found",
            "`palette-maas maas machine delete lab`",
        ),
        (
            "cluster,pools lab --ignore-not-found",
            "write each target as KIND/NAME",
        ),
        (
            "maas-gateway",
            "`palette-maas delete gateway maas-gateway --project Default`",
        ),
    ] {
        let error = shell.fail(&format!("delete {operands} --yes")).await;
        assert!(error.contains(message), "{operands}: {error}");
    }
    assert_eq!(existing(&shell).await, ["lab", "lab"]);
    shell.succeed("delete clusters lab --yes").await;
    assert_eq!(existing(&shell).await, ["", "lab"]);
    let error = shell.fail("delete lab --yes").await;
    assert!(
        error.contains("delete pools lab") && !error.contains("not found"),
        "{error}"
    );

    shell.succeed("delete gateway maas-gateway --yes").await;
    assert_eq!(shell.succeed("gateway status -o name").await, "");
}

#[tokio::test(flavor = "multi_thread")]
async fn kind_that_is_also_a_name_is_rejected() {
    let shell = Shell::start().await;
    create_cluster(&shell, "pools").await;
    create_pools(&shell).await;
    let error = shell.fail("delete pools lab --yes").await;
    assert!(
        error.contains("is ambiguous") && error.contains("delete pools/lab"),
        "{error}"
    );
    assert_eq!(existing(&shell).await, ["pools", "lab"]);
    shell.succeed("delete pools --yes").await;
    assert_eq!(existing(&shell).await, ["", "lab"]);
}

#[tokio::test(flavor = "multi_thread")]
async fn nothing_is_deleted_until_every_target_is_resolved() {
    let shell = Shell::start().await;
    for name in ["edge", "host"] {
        create_cluster(&shell, name).await;
    }
    shell.write_pools(1, "jammy");
    for operands in [
        "edge typo",
        "cluster typo edge",
        "edge pools.yaml",
        "edge gateway/typo",
    ] {
        let error = shell.fail(&format!("delete {operands} --yes")).await;
        assert!(
            error.contains("\"edge\" was not deleted") && error.contains("NOT_FOUND"),
            "{error}"
        );
    }
    assert_eq!(existing(&shell).await, ["edge host", ""]);
    // `host` is also an alias of the kind `machine`.
    shell
        .succeed("delete host typo edge edge --yes --ignore-not-found")
        .await;
    assert_eq!(existing(&shell).await, ["", ""]);
}

#[tokio::test(flavor = "multi_thread")]
async fn cluster_in_another_project_is_named_in_the_error() {
    let shell = Shell::start().await;
    create_cluster(&shell, "edge").await;
    shell.succeed("palette projects create Other").await;
    let error = shell.fail("delete edge --yes --project Other").await;
    assert!(
        error.contains("projects with such a cluster: Default"),
        "{error}"
    );
}

#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn every_spelling_prompts_on_a_terminal_and_needs_yes_in_a_script() {
    use crate::support::run_in_terminal;

    let shell = Shell::start().await;
    create_cluster(&shell, "edge").await;
    create_pools(&shell).await;
    shell.testbed.history().clear();
    for spelling in [
        "delete cluster edge",
        "destroy pools lab",
        "delete gateway maas-gateway",
        "cluster delete edge",
        "clusters rm edge",
        "-o json cluster destroy edge",
        "cluster force-delete edge",
        "gateway delete maas-gateway",
        "gateways delete maas-gateway",
        "pcg delete-in-use maas-gateway",
    ] {
        let (code, text) =
            run_in_terminal(shell.command(spelling), vec![("[y/N]", "n".into())]).await;
        assert!(
            code == 1 && text.contains("Cancelled."),
            "{spelling}: {text}"
        );
        let error = shell.fail(spelling).await;
        assert!(error.contains("--yes"), "{spelling}: {error}");
    }
    let requests = shell.testbed.history().requests();
    assert!(requests.iter().all(|it| it.method != "DELETE"));

    for spelling in [
        "cluster delete typo --yes",
        "cluster delete -y typo",
        "palette cluster delete typo",
    ] {
        let (_, text) = run_in_terminal(shell.command(spelling), vec![("[y/N]", "n".into())]).await;
        assert!(text.contains("NOT_FOUND"), "{spelling}: {text}");
    }
    shell.succeed("cluster delete edge --yes").await;
    shell.succeed("cluster wait-deleted edge").await;
}
