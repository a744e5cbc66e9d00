//! The same tasks on each MAAS version that the simulator acts as.

use lifecycle_core::MachineSet;
use lifecycle_driver::ApplyOptions;
use lifecycle_driver::doctor::describe_maas_features;
use lifecycle_driver::pools::{AdoptOptions, RepairOptions, ServiceOptions};
use maas_client::compatibility::ServerVersion;
use maas_client::{
    DeployAny, DeployOptions, EventFilter, MachineFilter, NodeStatus, PowerOffOptions, PowerState,
    ReleaseOptions,
};
use sdk_transport::ErrorKind;

use crate::support::pools_fixture::{HOUR, PoolsFixture, lab_document};
use crate::support::request_history::write_summaries;
use crate::support::sample_documents::example_cluster;
use crate::support::simulated_time::palette_driver;

const VERSIONS: [&str; 7] = ["2.9", "3.2", "3.4", "3.5", "3.6", "3.7", "3.8"];

async fn start(version: &str) -> PoolsFixture {
    let fixture = PoolsFixture::start().await;
    fixture.testbed.region().set_version(version).unwrap();
    fixture
}

#[tokio::test]
async fn filters_with_several_values_select_the_same_machines() {
    let filter = MachineFilter::new()
        .status([NodeStatus::Ready, NodeStatus::Deployed])
        .pool(["default", "pool-a"])
        .architecture(["amd64", "amd64/generic"]);

    let mut selections = Vec::new();
    for version in VERSIONS {
        let listed = start(version)
            .await
            .maas
            .machines()
            .list(&filter)
            .await
            .unwrap();
        let mut hostnames = Vec::from_iter(listed.into_iter().map(|machine| machine.hostname));
        hostnames.sort();
        selections.push(hostnames);
    }
    assert!(selections[0].len() > 10);
    assert_eq!(selections, vec![selections[3].clone(); VERSIONS.len()]);
}

#[tokio::test]
async fn machine_is_deployed_power_cycled_and_fully_erased() {
    for version in VERSIONS {
        let PoolsFixture { testbed, maas, .. } = start(version).await;
        maas.configuration()
            .set("disk_erase_with_quick_erase", serde_json::json!(true))
            .await
            .unwrap();
        let machine = maas.machine("node02");
        let deployed = machine
            .deploy(&DeployOptions::new().wait(true))
            .await
            .unwrap();

        machine.power_cycle(&PowerOffOptions::new()).await.unwrap();
        assert_eq!(
            machine.query_power_state().await.unwrap(),
            PowerState::On,
            "{version}"
        );

        let subnet = deployed.boot_interface.unwrap().links[0]
            .subnet
            .as_ref()
            .unwrap()
            .id;
        let error = maas
            .subnets()
            .delete(subnet, Some(false))
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::BadRequest, "{version}");
        assert!(maas.subnets().delete(subnet, Some(true)).await.unwrap());
        assert!(!maas.subnets().delete(subnet, None).await.unwrap());

        machine
            .release(&ReleaseOptions::new().erase(true))
            .await
            .unwrap();
        testbed.clock().advance(HOUR / 2).await;
        assert_eq!(
            machine.get().await.unwrap().status,
            NodeStatus::DiskErasing,
            "{version}"
        );
    }
}

#[tokio::test]
async fn audit_events_of_one_machine_are_refused_where_maas_ignores_the_filter() {
    for version in VERSIONS {
        let fixture = start(version).await;
        let filter = EventFilter::new().level("AUDIT").hostname(["node02"]);
        let error = fixture.maas.events().list(&filter).await.err();
        assert_eq!(
            error.map(|error| error.kind()),
            (version < "3.3").then_some(ErrorKind::ServerTooOld)
        );
    }
}

#[tokio::test]
async fn deployment_check_agrees_with_maas_about_a_missing_efi_partition() {
    for version in VERSIONS {
        let PoolsFixture {
            testbed: _testbed,
            maas,
            ..
        } = start(version).await;
        let machine = maas.machines().find("node01").await.unwrap();
        let disk = machine.boot_disk.as_ref().unwrap();
        maas.partitions(&machine, disk)
            .unmount(disk.partitions[0].id)
            .await
            .unwrap();

        let options = DeployAny::new().machines(MachineFilter::new().hostname(["node01"]));
        let checks = maas.machines().check_deployment(&options).await.unwrap();
        let deployed = maas.machine(&machine).deploy(&DeployOptions::new()).await;
        assert_eq!(
            [checks[0].deployable, deployed.is_ok()],
            [version != "3.8"; 2],
            "{version}"
        );
    }
}

#[test]
fn deployment_in_memory_is_recognized_without_its_field() {
    let fields =
        serde_json::json!({"system_id": "a", "status": 6, "osystem": "ubuntu", "netboot": true});
    let machine = serde_json::from_value(fields).unwrap();
    for (version, is_inferred) in [
        ("3.3.6", true),
        ("3.3.7", false),
        ("3.4.1", true),
        ("3.4.2", false),
    ] {
        assert_eq!(
            ServerVersion::parse(version).runs_from_memory(&machine),
            is_inferred,
            "{version}"
        );
    }
}

#[tokio::test]
async fn cluster_in_two_resource_pools_is_created_and_deleted() {
    for version in VERSIONS {
        let fixture = start(version).await;
        let (mut document, _) = example_cluster();
        document.workers[0].machines.resource_pool = "pool-a".to_owned();
        assert_ne!(document.control_plane.machines.resource_pool, "pool-a");

        let driver = palette_driver(&fixture.testbed).interval(HOUR / 6);
        driver.apply(&document, &ApplyOptions::new()).await.unwrap();
        fixture.admin.machine_holders().await.unwrap();
        driver.delete(&document.name).await.unwrap();
        let machines = fixture.testbed.region().machines();
        assert!(
            machines
                .iter()
                .all(|machine| machine.hostname.starts_with("static") || machine.owner.is_none()),
            "{version}"
        );
    }
}

#[tokio::test]
async fn maintenance_of_a_free_machine_ends() {
    for version in VERSIONS {
        let fixture = start(version).await;
        let machine = MachineSet::Machine("node02".to_owned());
        let status = || {
            fixture
                .testbed
                .region()
                .machine_named("node02")
                .unwrap()
                .status
        };

        fixture.admin.begin_maintenance(&machine).await.unwrap();
        assert_eq!(status(), "Broken", "{version}");
        fixture.admin.end_maintenance(&machine).await.unwrap();
        assert_eq!(status(), "Ready", "{version}");
    }
}

#[tokio::test]
async fn pool_commands_name_the_version_that_they_need() {
    for version in ["2.9", "3.2"] {
        let PoolsFixture {
            testbed,
            admin,
            maas,
            ..
        } = start(version).await;
        let file = &lab_document(1, "jammy", "");
        let errors = [
            admin.preview(file).await.err(),
            admin.apply(file).await.err(),
            admin.reconcile(file).await.err(),
            admin.destroy(file).await.err(),
            admin.status("lab").await.err(),
            admin.follow("lab").await.err(),
            admin.describe("lab").await.err(),
            admin.scale("lab", None, 2).await.err(),
            admin
                .adopt(file, &AdoptOptions::new().machines(["node02"]))
                .await
                .err(),
            admin.disown("lab", ["node02"]).await.err(),
            admin.remove("lab", "node02").await.err(),
            admin.readmit("lab", "node02").await.err(),
            admin.pause("lab").await.err(),
            admin.resume("lab").await.err(),
            admin.service(file, &ServiceOptions::new()).await.err(),
            admin.repair(file, &RepairOptions::new()).await.err(),
        ];
        for (index, error) in errors.into_iter().enumerate() {
            let error = error.unwrap();
            assert!(
                error.message().contains("machine pools requires MAAS 3.3"),
                "{index}: {error}"
            );
        }

        assert!(admin.list().await.unwrap().is_empty());
        assert_eq!(write_summaries(&testbed), [""; 0]);
        let features = describe_maas_features(&maas).await.unwrap().join("\n");
        assert!(
            features.contains("Not available: machine pools"),
            "{features}"
        );
    }
}

#[tokio::test]
async fn member_that_has_lost_its_owner_is_named_with_a_remedy() {
    let fixture = start("3.4").await;
    let PoolsFixture { admin, maas, .. } = &fixture;
    let file = &lab_document(2, "jammy", "");
    admin.apply(file).await.unwrap();
    let (hostname, _) = fixture.deployed_by("admin").await.pop_first().unwrap();
    let machine = maas.machine(&hostname);
    machine.mark_broken(None).await.unwrap();
    machine.mark_fixed(None).await.unwrap();

    let remedy = format!("machine release {}", fixture.system_id(&hostname));
    for text in [
        admin.preview(file).await.unwrap().to_string(),
        admin
            .disown("lab", [&hostname])
            .await
            .unwrap_err()
            .to_string(),
        admin
            .adopt(file, &AdoptOptions::new().machines([&*hostname]))
            .await
            .unwrap_err()
            .to_string(),
    ] {
        assert!(
            text.contains("has no owner") && text.contains(&remedy),
            "{text}"
        );
    }

    machine
        .release(&ReleaseOptions::new().wait(true))
        .await
        .unwrap();
    assert!(
        !admin
            .preview(file)
            .await
            .unwrap()
            .to_string()
            .contains("has no owner")
    );
}

#[tokio::test]
async fn power_cycle_with_a_dead_bmc_fails_before_the_first_write() {
    for version in VERSIONS {
        let PoolsFixture { testbed, maas, .. } = start(version).await;
        let machine = maas.machine("node02");
        machine
            .deploy(&DeployOptions::new().wait(true))
            .await
            .unwrap();
        testbed.region().fail_power_actions("node02", true);

        let error = machine
            .power_cycle(&PowerOffOptions::new())
            .await
            .unwrap_err();
        assert!(
            error.to_string().contains("query_power_state"),
            "{version}: {error}"
        );
    }
}
