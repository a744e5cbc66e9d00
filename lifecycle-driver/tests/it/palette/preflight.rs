//! Preflight checks of Palette cluster documents.

use lifecycle_core::spec::tree::Position;
use lifecycle_driver::{CheckName, CheckOutcome, Preflight, Problem};
use testbed::palette::GatewayState;
use testbed::{Fault, FaultKind};

use crate::support::fault_injection::inject_fault;
use crate::support::palette_fixture::{driver_with_keys, start_palette};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::{EXAMPLE, example_cluster, example_cluster_with};

fn only_error(preflight: &Preflight) -> &Problem {
    let errors: Vec<&Problem> = preflight
        .problems()
        .filter(|problem| problem.is_error())
        .collect();
    assert_eq!(errors.len(), 1, "{preflight}");
    errors[0]
}

fn example_line_number(needle: &str) -> u32 {
    let before = &EXAMPLE[..EXAMPLE.find(needle).unwrap()];
    u32::try_from(before.lines().count()).unwrap()
        + u32::from(before.ends_with('\n') || before.is_empty())
}

#[tokio::test(start_paused = true)]
async fn example_cluster_passes_preflight_without_any_write_request() {
    let fixture = start_palette().await;
    let (document, positions) = example_cluster();
    let preflight = fixture.driver.check((&document, &positions)).await;
    assert!(preflight.ok && preflight.is_ok(), "{preflight}");
    for check in &preflight.checks {
        assert_eq!(check.outcome, CheckOutcome::Passed, "{preflight}");
    }
    assert!(
        preflight
            .check(CheckName::MaasKey)
            .unwrap()
            .summary
            .contains("administrator admin (MAAS 3.7.3)")
    );
    let addresses = preflight.addresses.unwrap();
    assert_eq!(
        (addresses.steady, addresses.peak),
        (6, 7),
        "5 nodes and the endpoint; one more while a pool is rolled"
    );
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());
}

#[tokio::test(start_paused = true)]
async fn preflight_problems_have_an_error_code_a_field_path_and_a_line_number() {
    let fixture = start_palette().await;
    for (from, to, code, path, expected) in [
        (
            "gateway: maas-gateway",
            "gateway: maas-gatewai",
            "E_PCG_MISSING",
            "/cloud_account/gateway",
            r#"did you mean "maas-gateway"?"#,
        ),
        (
            "  name: maas-infra",
            "  name: something-else",
            "E_NOT_FOUND",
            "/cluster_profile/name",
            "maas-infra",
        ),
        (
            "  version: 1.0.0",
            "  version: 9.9.9",
            "E_NOT_FOUND",
            "/cluster_profile/version",
            "1.0.0",
        ),
        (
            "    - name: kubernetes",
            "    - name: kubernets",
            "E_NOT_FOUND",
            "/cluster_profile/packs/0/name",
            "kubernetes",
        ),
        (
            "kubernetes_version: \"1.32.8\"",
            "kubernetes_version: \"1.31.0\"",
            "E_INVALID",
            "/kubernetes_version",
            "1.32.8",
        ),
        (
            "domain: lab.test",
            "domain: lab.tst",
            "E_NOT_FOUND",
            "/domain",
            "lab.test",
        ),
        (
            "image: ubuntu/jammy",
            "image: ubuntu/yammy",
            "E_NOT_FOUND",
            "/image",
            "ubuntu/jammy",
        ),
        (
            "    location: backup-store",
            "    location: backupstore",
            "E_NOT_FOUND",
            "/features/backup_policy/location",
            "backup-store",
        ),
        (
            "machine_subnet: 10.10.0.0/24",
            "machine_subnet: 10.11.0.0/24",
            "E_NOT_FOUND",
            "/network/machine_subnet",
            "10.10.0.0/24",
        ),
        (
            "  pod_cidr: 10.244.0.0/16",
            "  pod_cidr: 10.10.0.0/16",
            "E_CIDR_OVERLAP",
            "/network/pod_cidr",
            "10.10.0.0",
        ),
        (
            "  size: 3\n",
            "  size: 4\n",
            "E_CP_SIZE_EVEN",
            "/control_plane/size",
            "1, 3, 5",
        ),
    ] {
        let (document, positions) = example_cluster_with(from, to);
        let preflight = fixture.driver.check((&document, &positions)).await;
        let found = preflight
            .problems()
            .find(|problem| problem.code == code && problem.path == path)
            .unwrap_or_else(|| panic!("no {code} at {path}:\n{preflight}"));
        assert!(found.is_error());
        assert!(
            format!("{} {}", found.message, found.hint).contains(expected),
            "{found}"
        );
        assert_eq!(
            found.position.map(|Position { line, .. }| line),
            Some(example_line_number(from)),
            "{found}"
        );
    }
    assert_eq!(write_summaries(&fixture.testbed), Vec::<String>::new());
}

#[tokio::test(start_paused = true)]
async fn capacity_is_counted_per_pool_and_zone() {
    let fixture = start_palette().await;
    let (document, positions) = example_cluster_with(
        "availability_zones: [default, zone-a]",
        "availability_zones: [zone-b]",
    );
    let preflight = fixture.driver.check((&document, &positions)).await;
    assert!(
        preflight.ok,
        "pool-a has 2 fitting machines in zone-b:\n{preflight}"
    );
    let (mut document, positions) = example_cluster_with(
        "availability_zones: [default, zone-a]",
        "availability_zones: [zone-b]",
    );
    document.workers[0].size = 7;
    let preflight = fixture.driver.check((&document, &positions)).await;
    let problem = only_error(&preflight);
    assert_eq!(
        (problem.code.as_str(), problem.path.as_str()),
        ("E_CAPACITY", "/workers/0/size")
    );
    assert_eq!(
        problem.message,
        r#"not enough machines for pool "workers": need 7, found 2"#
    );
    let requirements =
        r#"requires: 8 CPUs, 16384 MiB memory, 100 GB disk, resource pool "pool-a", zone "zone-b""#;
    assert!(problem.to_string().contains(requirements), "{problem}");
}

#[tokio::test(start_paused = true)]
async fn unknown_zones_and_resource_pools_are_reported() {
    let fixture = start_palette().await;
    let (document, positions) =
        example_cluster_with("[default, zone-a, zone-b]", "[default, zone-c]");
    let preflight = fixture.driver.check((&document, &positions)).await;
    let problem = preflight
        .problems()
        .find(|problem| problem.code == "E_AZ_UNKNOWN")
        .unwrap();
    assert_eq!(problem.path, "/control_plane/machines/availability_zones/1");
    let (document, positions) =
        example_cluster_with("resource_pool: pool-a", "resource_pool: pool-x");
    let preflight = fixture.driver.check((&document, &positions)).await;
    assert!(
        preflight
            .problems()
            .any(|problem| problem.path == "/workers/0/machines/resource_pool"),
        "{preflight}"
    );
}

#[tokio::test(start_paused = true)]
async fn stopped_gateway_is_reported_with_its_document_line_number() {
    let fixture = start_palette().await;
    fixture
        .testbed
        .palette()
        .set_gateway_state(GatewayState::Stopped);
    let (document, positions) = example_cluster();
    let preflight = fixture.driver.check((&document, &positions)).await;
    let problem = only_error(&preflight);
    assert_eq!(problem.code, "E_PCG_UNHEALTHY");
    assert_eq!(
        problem.position.unwrap().line,
        example_line_number("  gateway: maas-gateway")
    );
    assert_eq!(
        preflight.check(CheckName::CloudAccount).unwrap().outcome,
        CheckOutcome::Skipped
    );
}

#[tokio::test(start_paused = true)]
async fn wrong_api_key_fails_only_the_checks_that_need_it() {
    let fixture = start_palette().await;
    let (document, positions) = example_cluster();
    let wrong_maas = driver_with_keys(
        &fixture.testbed,
        "abcdefghij:klmnopqrst:wrongsecretwrongsecret",
        &fixture.testbed.palette_api_key(),
    );
    let preflight = wrong_maas.check((&document, &positions)).await;
    let problem = only_error(&preflight);
    assert_eq!(problem.code, "UNAUTHORIZED");
    assert!(!preflight.to_string().contains("wrongsecret"));
    assert_eq!(
        preflight.check(CheckName::Machines).unwrap().outcome,
        CheckOutcome::Skipped
    );
    assert_eq!(
        preflight.check(CheckName::Gateway).unwrap().outcome,
        CheckOutcome::Passed,
        "the Palette checks still run"
    );

    let wrong_palette = driver_with_keys(
        &fixture.testbed,
        fixture.testbed.maas_api_key(),
        "wrong-key-wrong-key-wrong-key",
    );
    let preflight = wrong_palette.check((&document, &positions)).await;
    assert_eq!(only_error(&preflight).code, "UNAUTHORIZED");
    assert_eq!(
        preflight.check(CheckName::Machines).unwrap().outcome,
        CheckOutcome::Passed
    );
}

#[tokio::test(start_paused = true)]
async fn slow_maas_response_does_not_fail_preflight() {
    let fixture = start_palette().await;
    let _fault = inject_fault(
        &fixture.testbed,
        Fault::new(
            "GET",
            "/MAAS/api/2.0/machines/",
            FaultKind::Delay { ms: 1500 },
        ),
    );
    let (document, positions) = example_cluster();
    let preflight = fixture.driver.check((&document, &positions)).await;
    assert!(preflight.ok, "{preflight}");
}

#[tokio::test(start_paused = true)]
async fn os_image_that_differs_from_the_cluster_profile_causes_a_warning() {
    let fixture = start_palette().await;
    let (document, positions) = example_cluster_with("image: ubuntu/jammy", "image: ubuntu/noble");
    let preflight = fixture.driver.check((&document, &positions)).await;
    let found = preflight
        .check(CheckName::ClusterProfile)
        .and_then(|check| check.problems.first())
        .unwrap_or_else(|| panic!("{preflight}"));
    assert!(!found.is_error() && found.path == "/image", "{found}");
    assert!(
        found.message.contains("22.04") && found.hint.contains("24.04"),
        "{found}"
    );
}
