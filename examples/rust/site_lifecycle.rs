//! Builds, changes and removes a whole site in code: a gateway, a cloud account, a cluster profile and clusters.
//!
//! The example starts its own simulator, because it needs Palette to offer an upgrade and to fail a deletion.
//! In your own project, it needs `serde_json`, `tempfile` and the `testbed` feature.

use std::time::Duration;

use palette_maas::driver::{ApplyOptions, Driver, EventKind, Operation};
use palette_maas::lifecycle::Strategy;
use palette_maas::lifecycle::spec::{
    BackupPolicy, CloudAccount, ClusterDocument, ClusterProfile, ControlPlaneDocument, Features,
    GatewayDocument, MachineRequirements, OsPatching, ProfileDocument, ProfilePack, Scan,
    ScanPolicy, WorkerPoolDocument,
};
use palette_maas::testbed::palette::Trouble;
use palette_maas::testbed::{Fault, FaultKind, Testbed};
use palette_maas::{connect_in_process, maas, palette};
use serde_json::json;

type Result<T = ()> = std::result::Result<T, Box<dyn std::error::Error>>;

const GATEWAY: &str = "site-gateway";

fn machines() -> MachineRequirements {
    MachineRequirements::new("default", 4, 8192).min_disk_gb(65)
}

fn build_profile(version: &str, kubernetes: &str) -> ProfileDocument {
    let packs = [
        ("ubuntu-maas", "22.04"),
        ("kubernetes", kubernetes),
        ("cni-calico", "3.30.2"),
        ("csi-rook-ceph-helm", "1.17.5"),
    ];
    let packs = packs.map(|(name, tag)| ProfilePack::new(name).version(tag));
    ProfileDocument::new("base", version, packs.into())
}

fn build_cluster(name: &str, profile_version: &str, web_nodes: u32) -> Result<ClusterDocument> {
    let profile = ClusterProfile::new()
        .name("base")
        .version(profile_version)
        .patch(
            "cni-calico",
            json!({"manifests": {"calico": {"vethMtu": 8950}}}),
        );
    let features = Features::new()
        .machine_management(OsPatching::new().schedule("0 3 * * 0".parse()?))
        .scan_policy(ScanPolicy::new().kube_bench(Scan::new("0 1 * * 1".parse()?)))
        .backup_policy(BackupPolicy::new("backup-store", "0 2 * * *".parse()?, 720));

    Ok(
        ClusterDocument::new(name, "lab.test", ControlPlaneDocument::new(1, machines()))
            // The driver creates the cloud account, and deletes it with its last cluster.
            .cloud_account(CloudAccount::new("site-account", GATEWAY))
            .cluster_profile(profile)
            .workers([
                WorkerPoolDocument::new("web", web_nodes, machines())
                    .rolling_update(Strategy::ExpandFirst),
                WorkerPoolDocument::new("batch", 1, machines())
                    .rolling_update(Strategy::ContractFirst),
            ])
            .features(features),
    )
}

async fn create_scale_and_upgrade(driver: &Driver) -> Result {
    let options = ApplyOptions::new();
    println!(
        "{}",
        driver
            .apply_profile(&build_profile("1.0.0", "1.32.8").into())
            .await?
    );
    for web_nodes in [1, 2] {
        let cluster = build_cluster("shop", "1.0.0", web_nodes)?;
        println!("{}", driver.apply(&cluster, &options).await?);
    }

    println!(
        "{}",
        driver
            .apply_profile(&build_profile("1.1.0", "1.33.4").into())
            .await?
    );
    let upgraded = build_cluster("shop", "1.1.0", 2)?;
    let preview = driver.preview(&upgraded).await?;
    println!("{preview}");

    // Passing the plan approves the replacement of the nodes that it lists.
    let approved = driver
        .clone()
        .plan(&preview.agreement.ok_or("the upgrade is blocked")?);
    println!("{}", approved.apply(&upgraded, &options).await?);
    Ok(())
}

/// Stops waiting as soon as Palette has begun. Palette continues.
async fn start_only<T>(mut operation: Operation<T>) -> Result {
    while let Some(event) = operation.next().await {
        if matches!(event.kind, EventKind::Progress { .. }) {
            return Ok(());
        }
    }
    operation.finish().await?;
    Ok(())
}

async fn force_stuck_deletion(driver: &Driver, client: &maas::Client, servers: &Testbed) -> Result {
    driver
        .apply(&build_cluster("stuck", "1.1.0", 1)?, &ApplyOptions::new())
        .await?;
    let stuck = FaultKind::Trouble {
        trouble: Trouble::StuckDeletion,
        seconds: None,
    };
    servers
        .faults()
        .inject(Fault::new("DELETE", "/v1/spectroclusters/*", stuck).times(1));
    start_only(driver.delete("stuck")).await?;

    // Palette allows a force delete after 15 minutes. It leaves the machines allocated.
    tokio::time::sleep(Duration::from_secs(16 * 60)).await;
    let forced = driver
        .force_delete("stuck", "the deletion is stuck")
        .await?;
    println!("{forced}");
    for machine in &forced.machines {
        client
            .machine(&machine.system_id)
            .release(&maas::ReleaseOptions::new())
            .await?;
    }
    Ok(())
}

#[tokio::main(flavor = "current_thread", start_paused = true)]
async fn main() -> Result {
    let servers = Testbed::builder()
        .healthy(true)
        .machines(100)
        .start()
        .await?;
    let _connection = connect_in_process(&servers);
    let maas_client = maas::Client::builder(servers.maas_url())
        .api_key(servers.maas_api_key().parse()?)
        .build()?;
    let palette_client = palette::Client::builder(servers.palette_url())
        .api_key(servers.palette().api_key())
        .project("Default")
        .build()?;

    // With a real Palette, apply the manifest to a temporary cluster, or set `bootstrap_kubeconfig`.
    let folder = tempfile::tempdir()?;
    let driver = Driver::new(maas_client.clone(), palette_client)
        .maas_api_key(servers.maas_api_key())
        .gateway_manifest(folder.path().join("manifest.yaml"));
    let options = ApplyOptions::new();
    let mut gateway = GatewayDocument::new(GATEWAY, "lab.test", 1, machines());
    println!("{}", driver.apply(&gateway, &options).await?);
    create_scale_and_upgrade(&driver).await?;

    gateway.size = 3;
    println!("{}", driver.apply(&gateway, &options).await?);
    servers.palette().offer_gateway_upgrade();
    println!("{}", driver.preview_upgrade_gateway(GATEWAY).await?);
    println!("{}", driver.upgrade_gateway(GATEWAY, &options).await?);

    start_only(driver.apply(&build_cluster("mistake", "1.1.0", 1)?, &options)).await?;
    println!("{}", driver.abort("mistake").await?);
    force_stuck_deletion(&driver, &maas_client, &servers).await?;
    println!("{}", driver.delete("shop").await?);
    println!("{}", driver.delete_gateway(GATEWAY).await?);
    Ok(())
}

#[test]
fn every_step_of_the_site_succeeds() -> Result {
    main()
}
