//! What an unattended pipeline relies on: the form of JSON, offline checks, projects and comments.

use serde_json::{Value, json};

use crate::support::{Shell, cli, run};

async fn run_for_json(shell: &Shell, line: &str) -> Value {
    let (code, out, err) = run(shell.command(&format!("{line} -o json"))).await;
    assert_eq!(code, 0, "{line}: {err}");
    serde_json::from_str(&out).unwrap_or_else(|error| panic!("{line}: {error}: {out}"))
}

fn write_cluster(shell: &Shell, workers: u32, more: &str) {
    std::fs::create_dir_all(shell.folder.path().join("site")).unwrap();
    let machines = "{resource_pool: default, min_cpu: 2, min_memory_mib: 4096}";
    let text = format!(
        "name: shop\ndomain: lab.test\ncluster_profile: {{name: maas-infra, version: 1.0.0}}\n\
         cloud_account: {{name: lab, gateway: maas-gateway}}\ncontrol_plane: {{size: 1, machines: {machines}}}\n\
         workers: [{{name: workers, size: {workers}, machines: {machines}}}]\n{more}"
    );
    shell.write("site/shop.yaml", &text);
}

#[tokio::test(flavor = "multi_thread")]
async fn directory_with_one_document_gives_a_list_of_plans_as_data() {
    let shell = Shell::start().await;
    write_cluster(&shell, 2, "");
    for command in ["check", "plan", "apply --yes", "delete --dry-run"] {
        let list = run_for_json(&shell, &format!("{command} -f site")).await;
        assert_eq!(
            [&list[0]["kind"], &list[0]["name"]],
            ["cluster", "shop"],
            "{command}"
        );
    }

    write_cluster(&shell, 1, "description: Checkout\n");
    let plan = run_for_json(&shell, "plan site/shop.yaml").await;
    assert_eq!(plan["kind"], "cluster");
    assert_eq!(plan["totals"], json!({"add": 0, "replace": 0, "remove": 1}));
    let diff = plan["diff"].as_array().unwrap();
    let size = diff.iter().find(|it| it["field"] == "size").unwrap();
    assert_eq!(
        [&size["subject"], &size["before"], &size["after"]],
        ["pool workers", "2", "1"]
    );
    let removal = diff.iter().find(|it| it["action"] == "remove").unwrap();
    assert_eq!(removal["count"], 1);
    assert_eq!(removal["machines"].as_array().unwrap().len(), 2, "{plan}");

    for target in [
        "shop",
        "site/shop.yaml",
        "cluster shop",
        "cluster site/shop.yaml",
    ] {
        let deletion = run_for_json(&shell, &format!("delete {target} --dry-run")).await;
        assert_eq!(deletion["name"], "shop", "{target}");
    }

    // The printed list is also a saved plan.
    shell.write(
        "plan.json",
        &run_for_json(&shell, "plan -f site").await.to_string(),
    );
    shell.succeed("apply -f site --plan plan.json").await;
    shell.succeed("delete -f site --yes").await;
    let nothing = run_for_json(&shell, "delete -f site --yes --ignore-not-found").await;
    assert_eq!(nothing, json!([]));
}

#[tokio::test(flavor = "multi_thread")]
async fn project_of_a_document_conflicts_only_with_the_option() {
    let shell = Shell::start().await;
    write_cluster(&shell, 1, "project: Default\ndeletion_protection: true\n");
    let in_other_project = |line| {
        let mut command = shell.command(line);
        command.env("PALETTE_PROJECT", "Missing");
        run(command)
    };
    for line in [
        "check -f site",
        "apply -f site --yes",
        "status site/shop.yaml",
    ] {
        let (code, out, err) = in_other_project(line).await;
        assert_eq!(code, 0, "{line}: {err}{out}");
    }
    let (code, out, err) = in_other_project("delete -f site --yes").await;
    assert!(
        code == 1 && (out + &err).contains("E_DELETION_PROTECTED"),
        "{err}"
    );

    let conflict = shell.fail("plan -f site --project Edge").await;
    assert!(
        conflict.contains("`--project Edge` conflicts"),
        "{conflict}"
    );
    shell.succeed("plan -f site --project Default").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn unset_secret_stops_only_the_run() {
    let shell = Shell::start().await;
    shell.write(
        "pools.yaml",
        "name: lab\npools:\n  - name: web\n    size: 1\n    image: ubuntu/jammy\n    user_data: join.sh\n    \
         user_data_secrets: {TOKEN: {env: UNSET_TOKEN}}\n",
    );
    let offline = || {
        run(cli(
            shell.folder.path(),
            &["check", "--offline", "pools.yaml"],
        ))
    };
    let (code, out, _) = offline().await;
    assert!(code == 1 && out.contains("join.sh"), "{out}");
    shell.write("join.sh", "#!/bin/sh\njoin ${TOKEN}\n");
    let (code, out, err) = offline().await;
    assert_eq!(code, 0, "{err}{out}");

    let plan = shell.succeed("plan pools.yaml --out plan.json").await;
    assert!(
        plan.contains("warning: ") && plan.contains("UNSET_TOKEN"),
        "{plan}"
    );
    shell.testbed.history().clear();
    assert!(
        shell
            .fail("apply pools.yaml --plan plan.json")
            .await
            .contains("UNSET_TOKEN")
    );
    let requests = shell.testbed.history().requests();
    assert!(requests.iter().all(|it| it.method == "GET"));

    let mut apply = shell.command("apply pools.yaml --plan plan.json");
    apply.env("UNSET_TOKEN", "abc.def");
    let (code, out, err) = run(apply).await;
    assert_eq!(code, 0, "{err}{out}");
}

#[tokio::test(flavor = "multi_thread")]
async fn invalid_documents_give_a_comment_with_a_limited_number_of_errors() {
    let shell = Shell::start().await;
    let unknown: Vec<String> = (0..30)
        .map(|number| format!("field{number}: 1\n"))
        .collect();
    write_cluster(&shell, 1, &unknown.concat());
    let (code, out, err) = run(shell.command("plan -f site -o markdown")).await;
    assert_eq!(code, 1);
    assert!(out.starts_with("### No plan for `site`"), "{out}");
    for text in [out, err] {
        assert_eq!(text.matches("E_UNKNOWN_FIELD").count(), 20, "{text}");
        assert!(text.contains("10 more problems not shown"), "{text}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn status_prints_as_in_the_sdks() {
    let shell = Shell::start().await;
    write_cluster(&shell, 2, "");
    shell.write_pools(2, "jammy");
    shell.succeed("apply site pools.yaml --yes").await;
    for name in ["shop", "lab"] {
        let fields = run_for_json(&shell, &format!("status {name}")).await;
        let status: lifecycle_driver::Status = serde_json::from_value(fields).unwrap();
        assert_eq!(
            shell.succeed(&format!("status {name}")).await,
            format!("{status}\n")
        );
    }
}
