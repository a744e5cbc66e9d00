//! Conversion between cluster documents and Cluster API manifests, and the manifest check against MAAS.

use std::fs;

use lifecycle_core::ManagedBy;
use lifecycle_core::spec::tree::Positions;
use lifecycle_driver::document::read_cluster;
use lifecycle_driver::manifests::{Manifests, Options, check, document_of};
use lifecycle_driver::{ApplyOptions, CheckName, CheckOutcome};
use maas_client::{MachineFilter, MachineUpdate, NodeStatus};
use sdk_transport::Error;

use crate::support::palette_fixture::start_palette;
use crate::support::request_history::write_summaries;
use crate::support::running_clock::maas_client;
use crate::support::sample_documents::{EXAMPLE, example_cluster, example_cluster_with};

/// Written by `palette-maas manifests examples/cluster.yaml`.
const GOLDEN: &str = include_str!("../../../../examples/manifests.yaml");

fn render_manifests(text: &str, file: &str) -> Result<Manifests, Error> {
    let (document, positions) = read_cluster(text).unwrap();
    Manifests::of(&document, &positions, file, &Options::new())
}

#[test]
fn percentage_in_the_manifests_of_a_small_pool_is_read_without_a_warning() {
    let earlier = GOLDEN
        .replace("  annotations:\n    palette-maas/max-unhealthy: 40%\n", "")
        .replace(
            "unhealthyLessThanOrEqualTo: 1\n",
            "unhealthyLessThanOrEqualTo: 40%\n",
        );
    assert_ne!(earlier, GOLDEN);
    let read = |text| document_of(text, "manifests.yaml").unwrap();
    assert_eq!(read(&earlier), read(GOLDEN));
}

#[test]
fn example_document_produces_the_golden_manifests() {
    let manifests = render_manifests(EXAMPLE, "examples/cluster.yaml").unwrap();
    assert_eq!(manifests.yaml, GOLDEN);
    let omitted: Vec<&str> = manifests
        .warnings
        .iter()
        .map(|warning| warning.path.as_str())
        .collect();
    let expected = [
        "/cluster_profile",
        "/cloud_account",
        "/image",
        "/network/machine_subnet",
        "/control_plane/machines/min_disk_gb",
        "/workers/0/machines/min_disk_gb",
        "/features/machine_management",
        "/features/scan_policy",
        "/features/backup_policy",
        "/addons",
    ];
    assert_eq!(omitted, expected);
    for warning in &manifests.warnings {
        assert!(!warning.hint.is_empty(), "{warning}");
        assert!(warning.position.is_some(), "{warning}");
    }
}

#[test]
fn golden_manifests_convert_back_to_the_example_document() {
    let (read, warnings) = document_of(GOLDEN, "manifests.yaml").unwrap();
    assert_eq!(warnings, []);
    let (mut expected, _) = example_cluster();
    expected.managed_by = ManagedBy::ClusterApi;
    (expected.cluster_profile, expected.cloud_account) = (None, None);
    expected.features = lifecycle_core::spec::Features::default();
    expected.network.machine_subnet = None;
    expected.control_plane.machines.min_disk_gb = 0;
    expected.workers[0].machines.min_disk_gb = 0;
    assert_eq!(read, expected);
}

#[test]
fn addon_paths_are_relative_to_the_document() {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("cluster.yaml").display().to_string();
    let plugin = "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: cni\n";
    fs::write(folder.path().join("cni.yaml"), plugin).unwrap();
    fs::write(folder.path().join("page.html"), "<html>\n<p>404\n</html>\n").unwrap();
    let with =
        |addon: &str| render_manifests(&format!("{EXAMPLE}\naddons: [\"{addon}\"]\n"), &file);

    let manifests = with("cni.yaml").unwrap();
    let mut objects = manifests.objects.iter();
    let config = objects
        .find(|object| object["kind"] == "ConfigMap")
        .unwrap();
    assert_eq!(config["data"]["addon-1.yaml"], plugin);
    assert!(
        !manifests
            .warnings
            .iter()
            .any(|warning| warning.path == "/addons")
    );

    let refused = |addon: &str| with(addon).unwrap_err().to_string();
    assert!(refused("calico.yaml").contains("cannot read"));
    assert!(refused("page.html").contains("page.html"));
    assert!(
        refused("https://example.com/calico.yaml")
            .contains("curl -LO https://example.com/calico.yaml")
    );
}

#[test]
fn manifest_errors_include_line_numbers() {
    let text = EXAMPLE.replacen("image: ubuntu/jammy\n", "", 1).replacen(
        "on_no_spare: wait",
        "on_no_spare: refuse",
        1,
    );
    let error = render_manifests(&text, "cluster.yaml").unwrap_err();
    let problems = error.details().unwrap()["problems"].as_array().unwrap();
    assert_eq!(problems.len(), 2, "{error}");
    let line = text[..text.find("on_no_spare: refuse").unwrap()]
        .lines()
        .count();
    assert!(
        error.to_string().contains(&format!("cluster.yaml:{line}:")),
        "{error}"
    );
}

#[test]
fn terraform_file_is_identified_and_keeps_its_syntax_error_code() {
    let error = document_of("terraform {\n  tags = [\"a: b\"]\n}\n", "main.tf").unwrap_err();
    assert_eq!(
        error.message(),
        "main.tf is a Terraform configuration, not a Kubernetes manifest"
    );
    assert_eq!(error.details().unwrap()["problems"][0]["code"], "E_SYNTAX");
}

/// Templates commonly contain variables that have not been substituted yet.
#[test]
fn manifests_with_unexpanded_variables_are_rejected() {
    let template =
        "apiVersion: cluster.x-k8s.io/v1beta2\nkind: Cluster\nmetadata: {name: \"${NAME}\"}\n";
    let error = document_of(template, "template.yaml").unwrap_err();
    assert!(error.to_string().contains("NAME"), "{error}");
    let broken = "spec:\n  tags: [ ${ TAG } ]\n";
    let error = document_of(broken, "template.yaml").unwrap_err();
    assert!(
        error.hint().unwrap_or_default().contains("envsubst"),
        "{error}"
    );
}

#[tokio::test(start_paused = true)]
async fn palette_driver_rejects_a_cluster_api_document() {
    let fixture = start_palette().await;
    let (mut document, positions) = example_cluster();
    document.managed_by = ManagedBy::ClusterApi;
    let error = fixture
        .driver
        .apply((&document, &positions), &ApplyOptions::new())
        .await
        .unwrap_err();
    assert!(
        error.to_string().contains("has `managed_by: cluster_api`"),
        "{error}"
    );
    assert_eq!(write_summaries(&fixture.testbed), [""; 0]);
}

/// This is the migration path from Palette to Cluster API.
#[tokio::test(start_paused = true)]
async fn running_palette_cluster_exports_to_manifests() {
    let fixture = start_palette().await;
    let (document, positions) = example_cluster();
    let created = fixture
        .driver
        .apply((&document, &positions), &ApplyOptions::new());
    created.await.unwrap();
    let described = fixture
        .driver
        .describe_for_cluster_api(&document.name)
        .await
        .unwrap();
    // The image comes from MAAS, because in Palette the cluster profile selects it.
    let client = maas_client(&fixture.testbed, fixture.testbed.maas_api_key());
    let node = &fixture.driver.status(&document.name).await.unwrap().nodes[0].name;
    let machines = client.machines();
    let named = MachineFilter::new().hostname([node.clone()]);
    let machine = machines.list(&named).await.unwrap()[0].clone();
    let deployed = format!("{}/{}", machine.osystem, machine.distro_series);
    assert_eq!(described.image, Some(deployed));
    assert_eq!(described.kubernetes_version, document.kubernetes_version);
    let manifests = Manifests::of(&described, &Positions::default(), "", &Options::new()).unwrap();
    let (read, _) = document_of(&manifests.yaml, "manifests.yaml").unwrap();
    assert_eq!(read.workers[0].size, document.workers[0].size);
    assert_eq!(
        read.control_plane.machines.availability_zones,
        document.control_plane.machines.availability_zones
    );
}

#[tokio::test(start_paused = true)]
async fn manifest_check_validates_the_document_against_maas() {
    let fixture = start_palette().await;
    let administrator = maas_client(&fixture.testbed, fixture.testbed.maas_api_key());
    let (document, positions) = example_cluster();
    let found = check(&administrator, &document, &positions).await;
    assert!(found.is_ok(), "{found}");
    assert_eq!(write_summaries(&fixture.testbed), [""; 0]);

    for (from, to, name, expected) in [
        (
            "image: ubuntu/jammy",
            "image: custom/u-2204-0-k-1328-0",
            CheckName::Image,
            r#"image "custom/u-2204-0-k-1328-0" is not available in MAAS"#,
        ),
        (
            "domain: lab.test",
            "domain: lab.tset",
            CheckName::Domain,
            "did you mean",
        ),
        (
            "resource_pool: pool-a",
            "resource_pool: pool-z",
            CheckName::Placement,
            r#"resource pool "pool-z" does not exist"#,
        ),
        (
            "min_cpu: 8",
            "min_cpu: 512",
            CheckName::Machines,
            "need 1, found 0",
        ),
    ] {
        let (document, positions) = example_cluster_with(from, to);
        let found = check(&administrator, &document, &positions).await;
        let failed = found.check(name).unwrap();
        assert_eq!(failed.outcome, CheckOutcome::Failed, "{found}");
        assert!(found.to_string().contains(expected), "{found}");
    }

    let machines = administrator.machines();
    let free = MachineFilter::new()
        .status([NodeStatus::Ready])
        .pool(["pool-a"]);
    let free = machines.list(&free).await.unwrap();
    let fits = |it: &&maas_client::Machine| it.cpu_count >= 8 && it.memory >= 16384;
    let free = free.iter().find(fits).unwrap();
    let warning = format!("the power state of {} is unknown", free.hostname);
    let before = check(&administrator, &document, &positions).await;
    assert!(!before.to_string().contains(&warning), "{before}");
    let manual_power = MachineUpdate::new().power_type("manual");
    administrator
        .machine(&free.system_id)
        .update(&manual_power)
        .await
        .unwrap();
    let found = check(&administrator, &document, &positions).await;
    assert!(
        found.is_ok() && found.to_string().contains(&warning),
        "{found}"
    );

    let user = maas_client(&fixture.testbed, fixture.testbed.maas_user_api_key());
    let found = check(&user, &document, &positions).await;
    assert_eq!(
        found.check(CheckName::MaasKey).unwrap().outcome,
        CheckOutcome::Failed,
        "{found}"
    );
}
