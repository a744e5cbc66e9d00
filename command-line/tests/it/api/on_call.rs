//! The commands that an operator types first during an incident.

use crate::support::{Shell, run};

/// Returns a shell with the cluster `edge`, and the hostnames of its control plane node and its worker.
async fn start_with_cluster() -> (Shell, String, String) {
    let shell = Shell::start().await;
    shell.succeed("init cluster edge --write edge.yaml").await;
    shell.succeed("apply edge.yaml --yes").await;

    let (_, json, _) = run(shell.command("status edge -o json")).await;
    let status: serde_json::Value = serde_json::from_str(&json).unwrap();
    let node_of = |pool: &str| {
        let mut nodes = status["nodes"].as_array().unwrap().iter();
        let node = nodes.find(|node| node["pool"] == pool).unwrap();
        node["name"].as_str().unwrap().to_owned()
    };
    (shell, node_of("control-plane"), node_of("workers"))
}

#[tokio::test(flavor = "multi_thread")]
async fn events_and_logs_show_the_named_machine_or_cluster() {
    let (shell, _, worker) = start_with_cluster().await;
    for word in ["events", "logs", "get events"] {
        assert!(
            shell
                .succeed(&format!("{word} {worker}"))
                .await
                .contains("Deploying")
        );
        assert!(
            shell
                .succeed(&format!("{word} edge"))
                .await
                .contains("ClusterCreated")
        );
        assert!(
            shell
                .fail(&format!("{word} nosuch"))
                .await
                .contains("no machine in MAAS and no cluster")
        );
    }

    let (code, out, _) = run(shell.command(&format!("ip-addresses {worker}"))).await;
    assert!(code != 0 && out.is_empty(), "{out}");
    assert!(shell.succeed("events list").await.contains("Deploying"));
}

#[tokio::test(flavor = "multi_thread")]
async fn power_calls_say_that_they_cut_the_power() {
    let (shell, _, worker) = start_with_cluster().await;
    for command in ["power-cycle", "power-off"] {
        let help = shell.succeed(&format!("{command} --help")).await;
        assert!(help.contains("--machine"), "{help}");

        let (code, out, err) = run(shell.command(&format!("{command} {worker}"))).await;
        assert_eq!(code, 0, "{err}");
        assert!(
            err.contains("W_POWER_CUT") && err.contains(&format!("--machine {worker}")),
            "{err}"
        );
        assert!(!out.contains("W_POWER_CUT"), "{out}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn reboot_and_shutdown_are_graceful_or_refuse() {
    let shell = Shell::start().await;
    let (_, json, _) = run(shell.command("maas machines list --status ready -o json")).await;
    let machines: Vec<serde_json::Value> = serde_json::from_str(&json).unwrap();
    let ready = |power_type: &str| {
        let machine = machines.iter().find(|it| it["power_type"] == power_type);
        machine.unwrap()["hostname"].as_str().unwrap()
    };
    let (soft, hard) = (ready("ipmi"), ready("redfish"));
    shell.succeed(&format!("deploy {soft} --wait")).await;
    shell.succeed(&format!("deploy {hard} --wait")).await;

    for command in ["reboot", "restart", "shutdown", "maas machine stop"] {
        shell.testbed.history().clear();
        let error = shell.fail(&format!("{command} {hard}")).await;
        assert!(
            error.contains("gracefully") && error.contains("--stop-mode"),
            "{error}"
        );

        shell.succeed(&format!("{command} {soft}")).await;
        let requests = shell.testbed.history().requests();
        let mut writes = requests.iter().filter(|it| it.method == "POST");
        assert!(writes.next().unwrap().body.contains("soft"), "{command}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn only_a_worker_is_restarted_by_name() {
    let (shell, control_plane, worker) = start_with_cluster().await;
    for command in ["service edge --reboot", "repair edge"] {
        let error = shell
            .fail(&format!("{command} --machine {control_plane} --yes"))
            .await;
        assert!(error.contains("is a control plane node"), "{error}");

        let plan = shell
            .succeed(&format!(
                "{command} --machine {worker} --shut-down true --allow replacement --dry-run"
            ))
            .await;
        assert!(
            plan.contains(&worker) && !plan.contains("W_POWER_CUT"),
            "{plan}"
        );
    }
}
