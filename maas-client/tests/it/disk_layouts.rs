//! Tests which storage layouts each OS supports, following `Node.retrieve_storage_layout_issues` in MAAS's source. The
//! simulated region and the pre-deployment check must reject the same layouts.

use std::io::Write;

use maas_client::{
    Client, DeployAny, DeployFacts, DeployOptions, ErrorKind, Machine, MachineFilter,
    ReleaseOptions, StorageLayout, StorageLayoutOptions, UploadOptions, WaitOptions,
};

use crate::common::recordings_dir;
use crate::operations::start_testbed;

/// Uploads a VMware ESXi image and tags a disk as an SSD for bcache. Returns the machine's system ID.
async fn set_up_esxi_image_and_ssd(maas: &Client) -> String {
    let mut image = tempfile::NamedTempFile::new().unwrap();
    image.write_all(b"an image").unwrap();
    let (images, options) = (maas.boot_resources(), UploadOptions::new());
    let path = image.path().to_str().unwrap();
    let uploaded = images.upload("esxi/7.0", "amd64/generic", path, &options);
    uploaded.await.unwrap();
    let machine = maas.machines().find("node12").await.unwrap();
    let disks = maas.block_devices(&machine);
    disks.add_tag("sdb", "ssd").await.unwrap();
    machine.system_id
}

/// Sets a storage layout and deploys an OS. Asserts that the check predicted the result, and returns the fatal problem
/// codes.
async fn deploy_with_layout(maas: &Client, layout: StorageLayout, system: &str) -> Vec<String> {
    let handle = maas.machine(&maas.machines().find("node12").await.unwrap());
    let none = StorageLayoutOptions::new();
    handle.set_storage_layout(layout, &none).await.unwrap();
    deploy_and_list_problems(maas, system).await
}

async fn deploy_and_list_problems(maas: &Client, system: &str) -> Vec<String> {
    let handle = maas.machine(&maas.machines().find("node12").await.unwrap());
    let deployment = DeployOptions::new().distro_series(system);
    let options = DeployAny::new()
        .machines(MachineFilter::new().hostname(["node12"]))
        .deployment(deployment.clone());
    let check = &maas.machines().check_deployment(&options).await.unwrap()[0];
    match handle.deploy(&deployment).await {
        Ok(_) => {
            assert!(check.deployable, "{system}: {check:?}");
            handle.release(&ReleaseOptions::new()).await.unwrap();
            handle.wait_released(&WaitOptions::new()).await.unwrap();
        }
        Err(error) => {
            assert_eq!(error.kind(), ErrorKind::BadRequest, "{system}: {error}");
            assert!(error.message().contains("storage"), "{system}: {error}");
            assert!(!check.deployable, "{system}: {error}");
        }
    }
    let problems = check.problems.iter().filter(|problem| problem.fatal);
    problems.map(|problem| problem.code.clone()).collect()
}

#[tokio::test(start_paused = true)]
async fn storage_layout_unsupported_by_os_is_rejected() {
    let (testbed, maas) = start_testbed().await;
    set_up_esxi_image_and_ssd(&maas).await;
    let fits: [&str; 0] = [];
    for (layout, system, expected) in [
        (StorageLayout::Flat, "jammy", &fits[..]),
        (StorageLayout::Flat, "esxi/7.0", &fits),
        (StorageLayout::Bcache, "jammy", &fits),
        (StorageLayout::Bcache, "centos70", &["storage"]),
        (StorageLayout::Vmfs6, "esxi/7.0", &fits),
        (StorageLayout::Vmfs7, "esxi/7.0", &fits),
        (
            StorageLayout::Vmfs7,
            "jammy",
            &["root_filesystem", "storage"],
        ),
        (StorageLayout::Blank, "jammy", &["root_filesystem"]),
        (StorageLayout::Blank, "custom/golden", &fits),
        (StorageLayout::Blank, "esxi/7.0", &fits),
    ] {
        let found = deploy_with_layout(&maas, layout.clone(), system).await;
        assert_eq!(found, expected, "{layout:?} {system}");
    }
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn layout_without_datastore_or_boot_mount_is_rejected() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(set_up_esxi_image_and_ssd(&maas).await);
    let none = StorageLayoutOptions::new();

    let layout = StorageLayout::Vmfs7;
    handle.set_storage_layout(layout, &none).await.unwrap();
    let datastores = maas.vmfs_datastores(handle.system_id());
    let datastore = &datastores.list().await.unwrap()[0];
    datastores.delete(datastore.id).await.unwrap();
    assert_eq!(
        deploy_and_list_problems(&maas, "esxi/7.0").await,
        ["storage"]
    );

    let layout = StorageLayout::Bcache;
    handle.set_storage_layout(layout, &none).await.unwrap();
    let disks = handle.get().await.unwrap().physicalblockdevice_set;
    let mut partitions = disks.iter().flat_map(|disk| &disk.partitions);
    let boot = partitions.find(|partition| {
        let filesystem = partition.filesystem.as_ref();
        filesystem.is_some_and(|it| it.mount_point.as_deref() == Some("/boot"))
    });
    let boot = boot.unwrap();
    let of_disk = maas.partitions(handle.system_id(), boot.device_id);
    of_disk.unmount(boot.id).await.unwrap();
    assert_eq!(deploy_and_list_problems(&maas, "jammy").await, ["storage"]);
    testbed.stop().await;
}

/// Machine pools check a machine before they release it, so a deployed machine of a real MAAS must not look defective.
#[tokio::test(start_paused = true)]
async fn recorded_deployed_machine_fails_only_the_status_check() {
    let (_testbed, maas) = start_testbed().await;
    let facts = DeployFacts::gather(&maas, []).await.unwrap();
    for name in [
        "maas-3.7.3/567-set-workload-annotations.json",
        "maas-3.7.3/586-machine-custom-deployed.json",
        "maas-3.7.3-more/303-machine-deployed.json",
    ] {
        let recorded = std::fs::read(recordings_dir().join(name)).unwrap();
        let recorded: serde_json::Value = serde_json::from_slice(&recorded).unwrap();
        let machine: Machine =
            serde_json::from_value(recorded["response"]["json"].clone()).unwrap();
        let check = facts.check(&machine, &DeployOptions::new().distro_series("noble"));
        let fatal = check.problems.iter().filter(|problem| problem.fatal);
        let codes: Vec<&str> = fatal.map(|problem| &*problem.code).collect();
        assert_eq!(codes, ["status"], "{name}: {check:?}");
    }
}
