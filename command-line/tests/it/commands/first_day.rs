//! The starter documents, timeouts and hints of a first day, on a Palette that differs from the simulator's default.

use serde_json::{Value, json};
use testbed::palette::Trouble;
use testbed::{Fault, FaultKind};

use crate::support::{Shell, hinted_command};

async fn start_with(rules: Value) -> Shell {
    let shell = Shell::start().await;
    shell
        .testbed
        .palette()
        .set_rules(serde_json::from_value(rules).unwrap());
    shell
}

#[tokio::test(flavor = "multi_thread")]
async fn starter_documents_work_under_all_rules_that_have_evidence() {
    let shell = start_with(json!({
        "gateway_reads": "project", "requires_zones": true, "validation_rejects_clusters": true,
        "omits_account_name": true, "reset_keeps_cluster": true,
    }))
    .await;
    shell.succeed("init gateway north").await;
    shell.succeed("apply gateway.yaml --yes").await;

    shell.succeed("init cluster edge").await;
    let refusal = shell.fail("apply cluster.yaml --yes").await;
    assert!(
        refusal.contains("`--ignore-blockers`") && !refusal.contains("W_NO_ZONES"),
        "{refusal}"
    );
    shell
        .succeed("apply cluster.yaml --yes --ignore-blockers")
        .await;
    shell.succeed("plan cluster.yaml --detailed-exitcode").await;
    shell.succeed("delete edge --yes").await;

    let deletion = shell.fail("gateway delete north --yes").await;
    let release = hinted_command(
        deletion
            .lines()
            .find(|line| line.contains("machine release"))
            .expect(&deletion),
    );
    shell.succeed(&release).await;
    shell.succeed(&hinted_command(&deletion)).await;
}

#[tokio::test(flavor = "multi_thread")]
async fn init_avoids_zones_without_free_machines() {
    let shell = start_with(json!({"requires_zones": true})).await;
    let region = shell.testbed.region();
    let mut free = region.machines();
    free.retain(|machine| machine.status == "Ready" && machine.zone != "zone-b");
    for machine in free {
        region
            .allocate(&machine.system_id, "admin", "other")
            .unwrap();
    }

    shell.succeed("init cluster edge").await;
    assert_eq!(
        shell
            .read("cluster.yaml")
            .matches("availability_zones: [zone-b]")
            .count(),
        2
    );
    shell.succeed("check cluster.yaml").await;
}

#[tokio::test(flavor = "multi_thread")]
async fn timeout_ends_the_wait_of_each_command() {
    let shell = start_with(json!({"reset_keeps_cluster": true})).await;
    shell.succeed("init cluster edge").await;
    shell.succeed("apply cluster.yaml --yes").await;
    shell.succeed("init gateway north").await;
    shell.write(
        "gateway.yaml",
        &shell
            .read("gateway.yaml")
            .replace("resource_pool: default", "resource_pool: pool-a"),
    );
    shell.succeed("apply gateway.yaml --yes").await;
    shell.testbed.palette().offer_gateway_upgrade();
    let stuck = FaultKind::Trouble {
        trouble: Trouble::StuckDeletion,
        seconds: None,
    };
    shell
        .testbed
        .faults()
        .inject(Fault::new("DELETE", "/v1/spectroclusters/*", stuck));

    for command in [
        "scale edge 2",
        "delete edge",
        "gateway upgrade maas-gateway",
        // The upgrade is still running.
        "gateway upgrade maas-gateway",
        "gateway resize north 3",
        "gateway delete north",
    ] {
        let output = shell.fail(&format!("{command} --yes --timeout 1s")).await;
        assert!(output.contains("[TIMEOUT]"), "{command}: {output}");
    }
}

#[tokio::test(flavor = "multi_thread")]
async fn hints_about_namespaces_profile_updates_and_keys_run_as_printed() {
    let shell = Shell::start().await;
    shell.succeed("init cluster edge").await;
    let starter = shell.read("cluster.yaml");
    let key = shell
        .succeed("maas api-keys create --name palette -o json --show-secrets")
        .await;
    let key: String = serde_json::from_str(&key).unwrap();
    shell.write(
        "cluster.yaml",
        &format!("{starter}namespaces: [{{name: shop}}]\n"),
    );
    let mut creation = shell.command("apply cluster.yaml --yes");
    creation.env("MAAS_API_KEY", &key);
    assert_eq!(crate::support::run(creation).await.0, 0);

    shell.write("cluster.yaml", &format!("{starter}namespaces: []\n"));
    let delete = hinted_command(&shell.succeed("plan cluster.yaml").await);
    shell.succeed(&delete).await;
    assert!(!shell.succeed("plan cluster.yaml").await.contains("warning"));

    shell
        .succeed(&format!(
            "maas api-keys delete {}",
            key.split(':').nth(1).unwrap()
        ))
        .await;
    let replace = hinted_command(&shell.succeed("plan cluster.yaml").await);
    shell.succeed(&replace).await;
    assert!(!shell.succeed("plan cluster.yaml").await.contains("warning"));

    let palette = palette_client::Client::builder(shell.testbed.palette_url());
    let palette = palette
        .api_key(shell.testbed.palette_api_key())
        .build()
        .unwrap();
    let edit = palette_client::UpdatePackOptions::new()
        .patch(json!({"manifests": {"calico": {"vethMtu": 1400}}}));
    for (_, uid) in shell.testbed.palette().profile_versions() {
        let profile = palette.cluster_profile(uid);
        profile.update_pack("cni-calico", &edit).await.unwrap();
        profile.publish().await.unwrap();
    }
    let accept = hinted_command(&shell.succeed("plan cluster.yaml").await);
    shell.succeed(&accept).await;
    assert!(
        !shell
            .succeed("plan cluster.yaml")
            .await
            .contains("pending update")
    );
}

#[tokio::test(flavor = "multi_thread")]
async fn init_keeps_the_configured_urls_if_a_query_fails() {
    let shell = Shell::start().await;
    shell
        .testbed
        .faults()
        .inject(Fault::new("GET", "/v1/overlords", FaultKind::Garbage).times(9));
    assert!(
        shell
            .succeed("init gateway north")
            .await
            .contains("example values")
    );
    let text = shell.read("gateway.yaml");
    assert_eq!(
        text.matches(&shell.testbed.palette_url()).count(),
        2,
        "{text}"
    );
}
