//! Each test provokes a hint, runs the command that the hint names, and checks that the problem is solved.

use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::{Shell, hinted_command, run};

/// Returns the last option that a hint names.
#[track_caller]
fn hinted_option(output: &str) -> String {
    let (_, hint) = output.rsplit_once("hint: ").expect(output);
    let (_, option) = hint
        .lines()
        .next()
        .unwrap()
        .rsplit_once("`--")
        .expect(output);
    format!("--{}", option.split('`').next().unwrap())
}

#[tokio::test(flavor = "multi_thread")]
async fn hints_about_a_cluster() {
    let shell = Shell::start().await;
    shell.succeed("init cluster edge").await;
    let write = hinted_option(&shell.fail("init cluster other").await);
    shell
        .succeed(&format!("init cluster other {write} other.yaml"))
        .await;
    assert!(shell.read("other.yaml").contains("\nname: other\n"));
    shell.succeed("apply cluster.yaml --yes").await;

    let describe = hinted_command(&shell.fail("init cluster edge --write new.yaml").await);
    shell.write("new.yaml", &run(shell.command(&describe)).await.1);
    shell.succeed("plan new.yaml --detailed-exitcode").await;

    let nodes = shell.succeed("status edge -o name").await;
    let worker = nodes.lines().last().unwrap();
    let repair = hinted_command(&shell.fail(&format!("repair {worker} --dry-run")).await);
    let plan = shell
        .succeed(&format!("{} --dry-run", repair.replace("CLUSTER", "edge")))
        .await;
    assert!(plan.contains(worker) && plan.contains("restart"), "{plan}");

    let stuck = FaultKind::Trouble {
        trouble: Trouble::StuckDeletion,
        seconds: None,
    };
    shell
        .testbed
        .faults()
        .inject(Fault::new("DELETE", "/v1/spectroclusters/*", stuck));
    let force = hinted_command(&shell.fail("delete edge --yes --timeout 1h").await);
    let force = force.replace("REASON", "stuck");
    // The exit status is 1 because the machines stay allocated.
    let forced = shell.fail(&format!("{force} --yes")).await;
    assert!(
        forced.starts_with("Cluster edge (Palette ") && !forced.contains("error:"),
        "{forced}"
    );
    assert!(shell.fail("status edge").await.contains("[NOT_FOUND]"));
}

#[tokio::test(flavor = "multi_thread")]
async fn hints_about_machine_pools() {
    let shell = Shell::start().await;
    // MAAS cannot shut down the machines of this resource pool gracefully.
    let write_pools = |size: u32| {
        let machines = "{resource_pool: pool-a, min_cpu: 2}";
        let pool =
            format!("{{name: web, size: {size}, image: ubuntu/jammy, machines: {machines}}}");
        shell.write("pools.yaml", &format!("name: lab\npools: [{pool}]\n"));
    };
    write_pools(2);
    let report = hinted_command(&shell.fail("apply pools.yaml -o html").await);
    shell
        .succeed(&format!(
            "{} pools.yaml --yes",
            report.replace("FILE", "run.html")
        ))
        .await;
    assert!(shell.read("run.html").contains("<h1>lab</h1>"));

    let restart = "service pools.yaml --reboot --yes";
    let allow = hinted_option(&shell.fail(restart).await);
    assert!(
        shell
            .succeed(&format!("{restart} {allow}"))
            .await
            .contains("lab: serviced node")
    );

    shell.succeed("pools pause lab").await;
    let resume = hinted_command(&shell.succeed("status lab").await);
    let error = shell.fail("apply pools.yaml --yes").await;
    assert_eq!(resume, hinted_command(&error), "{error}");
    shell.succeed(&resume).await;

    write_pools(1);
    let error = shell.fail("apply pools.yaml --yes --max-lost 0").await;
    assert_eq!(error.matches("[TOO_MANY_LOST]").count(), 1, "{error}");
    shell
        .succeed(&format!(
            "apply pools.yaml --yes {} 1",
            hinted_option(&error)
        ))
        .await;

    let machine = shell.succeed("status lab -o name").await.trim().to_owned();
    shell.succeed(&format!("pools maintenance {machine}")).await;
    let delete = hinted_command(&shell.fail("delete lab --yes").await) + " --yes";
    let end_maintenance = hinted_command(&shell.fail(&delete).await);
    shell
        .succeed(&end_maintenance.replace("NODE", &machine))
        .await;
    shell.succeed(&delete).await;
    assert!(shell.testbed.leftovers().is_empty());
}

/// Palette registers a gateway under a generated name, and the installation renames it.
#[cfg(unix)]
#[tokio::test(flavor = "multi_thread")]
async fn hint_after_an_interrupted_gateway_installation() {
    let shell = Shell::start_for_signals().await;
    shell.succeed("init gateway edge").await;
    let apply = shell.command("apply gateway.yaml --yes");
    let (_, log) =
        crate::support::send_ctrl_c_after_log_line(apply, "edge (cluster): waiting").await;
    let leftover = log
        .lines()
        .find(|line| line.starts_with("gateway "))
        .expect(&log);
    shell
        .succeed(&format!("{} --yes", hinted_command(leftover)))
        .await;
    assert_eq!(
        shell.succeed("gateway status -o name").await,
        "maas-gateway\n"
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn hints_about_files_of_other_tools() {
    let shell = Shell::start().await;
    let json = shell
        .succeed("palette cluster-profile export maas-infra@1.0.0")
        .await;
    let profile: serde_json::Value = serde_json::from_str(&json).unwrap();
    let yaml = lifecycle_driver::document::write(&profile).unwrap();
    for (format, text) in [("json", json), ("yaml", yaml)] {
        let (file, name) = (format!("profile.{format}"), format!("from-{format}"));
        shell.write(&file, &text.replace("maas-infra", &name));
        shell
            .succeed(&hinted_command(&shell.fail(&format!("check {file}")).await))
            .await;
        let profiles = shell.succeed("palette cluster-profiles list -o name").await;
        assert!(profiles.contains(&name), "{profiles}");
    }

    let document = "{name: edge, managed_by: cluster_api, domain: lab.test, image: custom/u-2204-0-k-1335-0, \
        kubernetes_version: '1.33.5', network: {pod_cidr: 10.244.0.0/16}, \
        control_plane: {size: 3, machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192}}}";
    shell.write("edge.yaml", document);
    let (code, manifests, err) = run(shell.command("manifests edge.yaml")).await;
    assert_eq!(code, 0, "{err}");
    shell.write("manifests.yaml", &manifests);
    let convert = hinted_command(&shell.fail("check manifests.yaml").await);
    shell.write("converted.yaml", &run(shell.command(&convert)).await.1);
    assert_eq!(
        run(shell.command("manifests converted.yaml")).await.1,
        manifests
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn hints_about_a_machine() {
    let shell = Shell::start().await;
    shell.succeed("maas machine deploy node09 --wait").await;
    for state in ["off", "on"] {
        let power = format!("maas machine power-{state} node09");
        shell
            .succeed(&hinted_command(&shell.succeed(&power).await))
            .await;
        let machine = shell.testbed.region().machine_named("node09").unwrap();
        assert_eq!(machine.power_state, state);
        // Scripts get only the hostname.
        let (code, out, err) = run(shell.command(&format!("{power} -o name"))).await;
        assert_eq!((code, &*out), (0, "node09\n"));
        assert_eq!(err.is_empty(), state == "on", "{err}");
    }

    shell
        .testbed
        .region()
        .fail_test("node03", "memtester", "bit 3 is stuck\n", Some(1));
    let failure = shell
        .fail("maas machine test node03 --testing-scripts memtester --wait")
        .await;
    let diagnose = hinted_command(&failure);
    assert!(shell.succeed(&diagnose).await.contains("bit 3 is stuck"));
    let diagnose = hinted_command(&shell.succeed("maas machine get node03").await);
    assert!(shell.succeed(&diagnose).await.contains("bit 3 is stuck"));
}

#[tokio::test(flavor = "multi_thread")]
async fn hints_about_login_profiles() {
    let shell = Shell::start().await;
    let mut login = shell.command(&hinted_command(
        &shell.fail("--profile lab maas whoami").await,
    ));
    for name in ["PALETTE_URL", "PALETTE_API_KEY", "PALETTE_PROJECT"] {
        login.env_remove(name);
    }
    assert_eq!(run(login).await.0, 0);
    shell.succeed("--profile lab maas whoami").await;

    let error = shell.fail("--profile lab palette whoami").await;
    assert!(
        error.contains("\"lab\" has no Palette credentials"),
        "{error}"
    );
    shell.succeed(&hinted_command(&error)).await;
    shell.succeed("--profile lab palette whoami").await;

    let mut whoami = shell.command("maas whoami");
    whoami.env_remove("MAAS_URL").env_remove("MAAS_API_KEY");
    let (code, _, err) = run(whoami).await;
    assert!(
        code == 1 && err.contains("hint: set MAAS_URL and MAAS_API_KEY"),
        "{err}"
    );
}

/// Returns each `palette-maas` command in the text. It is in backticks, in a JSON string or on a line of its own.
fn printed_commands(text: &str) -> Vec<&str> {
    let parts = text.split(['`', '"', '\n']).map(str::trim);
    parts.filter(|it| it.starts_with("palette-maas ")).collect()
}

#[tokio::test(flavor = "multi_thread")]
async fn printed_commands_carry_the_profile() {
    let shell = Shell::start().await;
    shell.succeed("login --profile east's@2").await;
    shell.succeed("maas machine deploy node09 --wait").await;
    let mut outputs = Vec::new();
    for line in [
        "pools list",
        "init cluster edge",
        "init gateway edge",
        "init pools lab --write starter.yaml",
        "init pools lab --from-deployed",
        "pools adopt pools.yaml node09",
        "maas machine power-on node09",
        "pools maintenance node09",
        "delete pools lab --dry-run -o json",
        "pools pause lab",
        "status lab",
        "apply pools.yaml --yes",
        "delete lab --yes",
        "repair node02",
        "check missing.yaml",
    ] {
        let (_, out, err) = run(shell.command(&format!("{line} --profile east's@2"))).await;
        if !line.starts_with("pools adopt") && !line.starts_with("pools maintenance") {
            outputs.push(err + &out);
        }
    }
    outputs.extend(["cluster.yaml", "gateway.yaml", "starter.yaml"].map(|it| shell.read(it)));
    for output in &outputs {
        // JSON doubles the backslash.
        let output = output.replace(r"\\", r"\");
        let commands = printed_commands(&output);
        let has_profile = |it: &&str| it.ends_with(r" --profile 'east'\''s@2'");
        assert!(
            !commands.is_empty() && commands.iter().all(has_profile),
            "{output}"
        );
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn printed_commands_carry_the_project_and_the_management_cluster() {
    let shell = Shell::start().await;
    shell.succeed("palette projects create Other").await;
    let mut from_variable = shell.command("repair node02");
    from_variable.env("PALETTE_PROJECT", "Other");
    for command in [
        from_variable,
        shell.command("repair node02 --project Other"),
    ] {
        let (_, _, error) = run(command).await;
        let repair = hinted_command(&error);
        assert_eq!(repair, "repair CLUSTER --machine node02 --project Other");
        let error = shell.fail(&repair).await;
        assert!(error.contains("Other"), "{error}");
    }
    let error = shell
        .fail("status --management west.conf --context west")
        .await;
    let list = "`kubectl get clusters --all-namespaces --kubeconfig west.conf --context west`";
    assert!(error.contains(list), "{error}");
}

#[tokio::test(flavor = "multi_thread")]
async fn hint_about_a_tenants_account_leaves_the_selected_project() {
    let shell = Shell::start().await;
    shell.succeed("init gateway north").await;
    shell.succeed("apply gateway.yaml --yes").await;
    let gateway = shell
        .succeed("palette gateway get north -o jsonpath={.metadata.uid}")
        .await;
    let palette = palette_client::Client::builder(shell.testbed.palette_url())
        .api_key(shell.testbed.palette_api_key())
        .build()
        .unwrap();
    let credentials = palette_client::MaasCredentials::new(
        shell.testbed.maas_url(),
        shell.testbed.maas_api_key(),
    );
    let options = palette_client::CloudAccountOptions::new("shared", gateway.trim(), credentials);
    let uid = palette.cloud_accounts().create(&options).await.unwrap();

    let output = shell
        .succeed("gateway delete north --yes --project Default")
        .await;
    let hint = output
        .lines()
        .find(|line| line.contains(&uid))
        .expect(&output);
    shell.succeed(&hinted_command(hint)).await;
    assert!(palette.cloud_account(&uid).get().await.is_err());
}

#[tokio::test(flavor = "multi_thread")]
async fn check_finds_a_mask_in_every_kind_of_document() {
    let shell = Shell::start().await;
    let mask = sdk_transport::redact::TEXT_MASK;
    shell.write("values.yaml", &format!("#cloud-config\npassword: {mask}\n"));
    let machines = "machines: {resource_pool: default, min_cpu: 4, min_memory_mib: 8192}";
    let cluster = |packs: &str| {
        format!(
            "domain: lab.test\ncloud_account: {{name: a, gateway: maas-gateway}}\n\
             control_plane: {{size: 1, allow_workloads: true, {machines}}}\n\
             cluster_profile: {{name: maas-infra, version: 1.0.0, packs: [{packs}]}}"
        )
    };
    shell.write("it.yaml", &format!("name: old\n{}", cluster("")));
    shell.succeed("apply it.yaml --yes").await;

    let profile = "name: web\nversion: 1.0.0\ntype: add-on";
    let pools =
        "name: db\npools: [{name: db, size: 1, image: ubuntu/jammy, user_data: values.yaml}]";
    for document in [
        format!(
            "name: new\n{}",
            cluster("{name: cni-calico, values: values.yaml}")
        ),
        format!(
            "name: old\n{}",
            cluster(&format!(
                "{{name: cni-calico, patch: {{password: {mask}}}}}"
            ))
        ),
        format!("{profile}\npacks: [{{name: nginx, version: 1.12.3, values: values.yaml}}]"),
        pools.to_owned(),
    ] {
        shell.write("it.yaml", &document);
        for command in ["check", "plan"] {
            let output = shell.fail(&format!("{command} it.yaml")).await;
            assert_eq!(
                output.matches("has the mask").count(),
                1,
                "{document}: {output}"
            );
        }
    }
}
