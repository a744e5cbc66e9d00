//! Commands with only a Palette key, and while MAAS is unreachable.

use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::{Shell, hinted_command, run};

/// Runs a command without the MAAS variables, and returns its output.
async fn run_alone(shell: &Shell, expected: i32, line: &str) -> String {
    let mut command = shell.command(line);
    command.env_remove("MAAS_URL").env_remove("MAAS_API_KEY");
    let (code, stdout, stderr) = run(command).await;
    assert_eq!(code, expected, "{line}: {stderr}{stdout}");
    stderr + &stdout
}

fn write_cluster(shell: &Shell, name: &str, version: &str) {
    let machines =
        serde_json::json!({"resource_pool": "default", "min_cpu": 2, "min_memory_mib": 4096});
    let document = serde_json::json!({
        "name": name, "domain": "lab.test",
        "cluster_profile": {"name": "maas-infra", "version": version},
        "cloud_account": {"name": "maas-lab", "gateway": "maas-gateway"},
        "control_plane": {"size": 1, "machines": machines},
        "workers": [{"name": "workers", "size": 1, "machines": machines}],
    });
    shell.write(&format!("{name}.yaml"), &document.to_string());
}

#[tokio::test(flavor = "multi_thread")]
async fn main_job_sends_maas_no_request() {
    let shell = &Shell::start().await;
    write_cluster(shell, "old", "1.0.0");
    write_cluster(shell, "lab", "1.0.0");
    shell.succeed("apply old.yaml --yes").await;
    shell.testbed.history().clear();

    for line in [
        "init profile web",
        "apply profile.yaml --yes",
        "init cluster new",
        "status",
        "status old",
        "describe old",
        "kubeconfig old",
        "gateway status",
    ] {
        assert!(
            !run_alone(shell, 0, line).await.contains("W_MAAS"),
            "{line}"
        );
    }
    for line in [
        "check old.yaml",
        "check lab.yaml",
        "plan old.yaml lab.yaml",
        "apply old.yaml --yes",
        "delete old --dry-run",
    ] {
        let output = run_alone(shell, 0, line).await;
        assert_eq!(
            output.matches("[W_MAAS_UNCHECKED]").count(),
            1,
            "{line}: {output}"
        );
    }
    for line in [
        "apply lab.yaml",
        "apply lab.yaml --yes",
        "scale old 2",
        "scale old 2 --yes",
        "delete old",
    ] {
        let output = run_alone(shell, 1, line).await;
        let (_, error) = output.split_once("error: ").unwrap();
        assert!(
            error.contains("`--without-maas`") && error.contains("login profile"),
            "{line}: {output}"
        );
    }
    assert!(
        run_alone(shell, 1, "status typo")
            .await
            .contains("[NOT_FOUND]")
    );
    assert!(
        run_alone(shell, 1, "service old --reboot --yes")
            .await
            .contains("only MAAS can restart")
    );

    run_alone(shell, 1, "apply lab.yaml --yes --without-maas --timeout 1m").await;
    assert!(
        run_alone(shell, 1, "abort lab --yes")
            .await
            .contains("[MAAS_NEEDED]")
    );
    run_alone(shell, 0, "abort lab --yes --without-maas").await;
    run_alone(shell, 0, "login --profile remote --without-maas").await;
    run_alone(shell, 0, "apply lab.yaml --yes --profile remote").await;
    run_alone(shell, 0, "scale lab 2 --yes --profile remote").await;
    write_cluster(shell, "lab", "1.1.0");
    run_alone(
        shell,
        0,
        "apply lab.yaml --yes --approve-repave --profile remote",
    )
    .await;
    assert!(run_alone(shell, 0, "status lab").await.contains("1.33.4"));
    run_alone(shell, 0, "delete lab --yes --profile remote").await;

    let stuck = FaultKind::Trouble {
        trouble: Trouble::StuckDeletion,
        seconds: None,
    };
    shell
        .testbed
        .faults()
        .inject(Fault::new("DELETE", "/v1/spectroclusters/*", stuck));
    let force =
        hinted_command(&run_alone(shell, 1, "delete old --yes --timeout 1h --without-maas").await);
    assert!(
        run_alone(shell, 1, "delete old --force stuck --yes")
            .await
            .contains("[MAAS_NEEDED]")
    );
    // The exit status is 1 because the machines stay allocated.
    let forced = run_alone(shell, 1, &format!("{force} --yes")).await;
    assert_eq!(
        forced.matches("its MAAS status is unknown").count(),
        2,
        "{forced}"
    );

    let requests = shell.testbed.history().requests();
    assert!(
        requests
            .iter()
            .all(|request| request.path.starts_with("/v1/"))
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn login_profile_of_an_earlier_release_still_allows_changes_without_maas() {
    let shell = &Shell::start().await;
    let stored = "/../tests/fixtures/stored-data-01e37fc1/login-without-maas.json";
    let stored = std::fs::read([env!("CARGO_MANIFEST_DIR"), stored].concat()).unwrap();
    let mut profiles: serde_json::Value = serde_json::from_slice(&stored).unwrap();
    profiles["remote"]["PALETTE_URL"] = shell.testbed.palette_url().into();
    profiles["remote"]["PALETTE_API_KEY"] = shell.testbed.palette_api_key().into();
    std::fs::create_dir(shell.folder.path().join("palette-maas")).unwrap();
    shell.write("palette-maas/profiles.json", &profiles.to_string());

    write_cluster(shell, "lab", "1.0.0");
    shell.succeed("apply lab.yaml --yes").await;
    let count_nodes = || {
        let mut clusters = shell.testbed.palette().clusters().into_iter();
        clusters.find(|it| it.name == "lab").unwrap().node_count
    };
    shell.testbed.history().clear();

    run_alone(shell, 1, "scale lab 2 --yes").await;
    assert_eq!(count_nodes(), 2);
    run_alone(shell, 0, "scale lab 2 --yes --profile remote").await;
    assert_eq!(count_nodes(), 3);

    let requests = shell.testbed.history().requests();
    assert!(requests.iter().all(|it| it.path.starts_with("/v1/")));
}

#[tokio::test(flavor = "multi_thread")]
async fn unreachable_maas_is_skipped_only_by_choice_or_in_the_dry_run_of_a_gateway_upgrade() {
    let shell = &Shell::start().await;
    write_cluster(shell, "lab", "1.0.0");
    shell.succeed("init gateway north").await;
    shell.succeed("apply gateway.yaml lab.yaml --yes").await;
    shell
        .testbed
        .faults()
        .inject(Fault::new("GET", "/MAAS/*", FaultKind::Refuse));

    shell.succeed("gateway upgrade north --yes").await;
    shell.testbed.palette().offer_gateway_upgrade();
    let plan = shell.succeed("gateway upgrade north --dry-run").await;
    assert!(
        plan.contains("unreachable") && plan.contains("[W_MAAS_UNCHECKED]"),
        "{plan}"
    );

    for line in [
        "status lab",
        "check lab.yaml",
        "plan lab.yaml",
        "scale lab 2 --yes",
        "gateway upgrade north --yes",
        "delete lab --yes",
    ] {
        let output = shell.fail(line).await;
        assert!(output.contains("`--without-maas`"), "{line}: {output}");
        shell.succeed(&format!("{line} --without-maas")).await;
    }
}
