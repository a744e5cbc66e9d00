//! Tests deployments that preserve some disks.

use std::time::Duration;

use maas_client::{
    AfterFailure, Client, DeployAny, DeployOptions, DiskDescription, ErrorKind, Machine,
    MachineDescription, MachineFilter, NodeStatus, UpdateBlockDevice, VolumeDescription,
    VolumeGroupDescription, WaitOptions,
};

use testbed::{Fault, FaultKind};

use crate::operations::{client_with_key, start_testbed};

fn options_keeping_disk(disk: &str) -> DeployOptions {
    DeployOptions::new()
        .distro_series("jammy")
        .keep_disks([disk])
}

fn disk_names(machine: &Machine) -> Vec<&str> {
    let disks = machine.physicalblockdevice_set.iter();
    disks.map(|disk| disk.name.as_str()).collect()
}

#[tokio::test(start_paused = true)]
async fn kept_disk_is_removed_from_maas_and_survives_deployment() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(maas.machines().find("node12").await.unwrap().system_id);
    assert_eq!(disk_names(&handle.get().await.unwrap()), ["sda", "sdb"]);
    let begun = handle.deploy(&options_keeping_disk("sdb")).await.unwrap();
    assert_eq!(
        (begun.status, disk_names(&begun)),
        (NodeStatus::Deploying, vec!["sda"])
    );
    handle.wait_deployed(&WaitOptions::new()).await.unwrap();
    let survived: Vec<_> = testbed
        .region()
        .disks("node12")
        .unwrap()
        .into_iter()
        .map(|disk| (disk.name, disk.survived))
        .collect();
    assert_eq!(
        survived,
        [("sda".to_owned(), false), ("sdb".to_owned(), true)]
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn machine_allocated_by_another_process_is_not_deployed() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(maas.machines().find("node12").await.unwrap().system_id);
    // The other process allocates the machine after the disk record is deleted, but before this client allocates it.
    let slow = FaultKind::Delay { ms: 600 };
    testbed.faults().inject(Fault::new("POST", "*", slow));
    let other = async {
        tokio::time::sleep(Duration::from_millis(300)).await;
        testbed
            .region()
            .allocate(handle.system_id(), "admin", "other")
    };
    let options = options_keeping_disk("sdb");
    let (deployed, allocated) = tokio::join!(handle.deploy(&options), other);
    allocated.unwrap();
    let error = deployed.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NoMatchingMachine, "{error}");
    assert_eq!(handle.get().await.unwrap().status, NodeStatus::Allocated);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn rejected_keep_disks_deployment_leaves_machine_ready_with_all_disks() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(maas.machines().find("node12").await.unwrap().system_id);
    for (disk, said) in [
        ("sda", "the OS is installed on it"),
        ("sdx", "has no disk \"sdx\""),
    ] {
        let error = handle
            .deploy(&options_keeping_disk(disk))
            .await
            .unwrap_err();
        assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
        assert!(error.message().contains(said), "{error}");
    }
    let user = client_with_key(&testbed, testbed.maas_user_api_key());
    let own = user.machine(handle.system_id());
    let error = own.deploy(&options_keeping_disk("sdb")).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::Forbidden, "{error}");
    // If MAAS rejects the deployment, the client adds the disk back.
    let unknown = options_keeping_disk("sdb").distro_series("nonsense");
    let error = handle.deploy(&unknown).await.unwrap_err();
    assert!(
        error.to_string().contains("disk \"sdb\" was added back"),
        "{error}"
    );
    let group = VolumeGroupDescription::new()
        .name("vg0")
        .devices(["sdb"])
        .volumes([VolumeDescription::new().name("data")]);
    let description = MachineDescription::new()
        .disks([DiskDescription::new().name("sdb")])
        .volume_groups([group]);
    handle.apply(&description).await.unwrap();
    let error = handle
        .deploy(&options_keeping_disk("sdb"))
        .await
        .unwrap_err();
    assert!(error.message().contains("vg0"), "{error}");
    let machine = handle.get().await.unwrap();
    assert_eq!(
        (machine.status, disk_names(&machine)),
        (NodeStatus::Ready, vec!["sda", "sdb"])
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn deploy_any_rejects_keep_disks_and_releases_the_machine() {
    let (testbed, maas) = start_testbed().await;
    let wanted = DeployAny::new()
        .machines(MachineFilter::new().hostname(["node12"]))
        .deployment(options_keeping_disk("sdb"))
        .after_failure(AfterFailure::MarkBroken);
    let wait = WaitOptions::new();
    let deployed = maas.machines().deploy_any(&wanted, &wait).await;
    let error = deployed.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
    let handle = maas.machine(maas.machines().find("node12").await.unwrap().system_id);
    let released = handle.wait_released(&wait).await;
    let machine = released.unwrap().unwrap();
    assert_eq!(
        (machine.status, disk_names(&machine)),
        (NodeStatus::Ready, vec!["sda", "sdb"])
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn a_machine_that_another_process_allocated_meanwhile_is_not_released() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(maas.machines().find("node12").await.unwrap().system_id);
    let late = Fault::new("POST", "*/machines/*", FaultKind::Delay { ms: 500 });
    testbed.faults().inject(late);
    let take = async {
        while testbed.region().disks("node12").unwrap()[1].known {
            tokio::time::sleep(std::time::Duration::from_millis(1)).await;
        }
        let id = handle.system_id();
        testbed.region().allocate(id, "admin", "theirs").unwrap();
    };
    let options = options_keeping_disk("sdb");
    let (deployed, ()) = tokio::join!(handle.deploy(&options), take);
    deployed.unwrap_err();
    let machine = handle.get().await.unwrap();
    assert_eq!(machine.status, NodeStatus::Allocated);
    testbed.stop().await;
}

/// Returns the non-fatal storage problems of a deployable machine.
async fn storage_problems(maas: &Client, wanted: &DeployAny) -> Vec<String> {
    let checks = maas.machines().check_deployment(wanted).await.unwrap();
    assert!(checks.len() == 1 && checks[0].deployable, "{checks:?}");
    let problems = checks[0].problems.iter();
    let storage_problems = problems.filter(|problem| problem.code == "storage");
    storage_problems
        .map(|problem| problem.message.clone())
        .collect()
}

/// Some controllers report the same model and serial number for all disks. The installer uses these to select disks to
/// wipe.
#[tokio::test(start_paused = true)]
async fn keep_disks_rejects_duplicate_model_and_serial() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(maas.machines().find("node12").await.unwrap().system_id);
    let devices = maas.block_devices(handle.system_id());
    let one = DeployAny::new()
        .machines(MachineFilter::new().hostname("node12"))
        .deployment(DeployOptions::new().distro_series("jammy"));
    for (disk, model) in [("sda", "LOGICAL VOLUME"), ("sdb", "Logical_Volume ")] {
        assert_eq!(storage_problems(&maas, &one).await, [""; 0]);
        let same = UpdateBlockDevice::new().model(model).serial("PDNLH0BRH9");
        devices.update(disk, &same).await.unwrap();
    }
    let error = handle
        .deploy(&options_keeping_disk("sdb"))
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput, "{error}");
    assert!(error.message().contains("\"sdb\" and \"sda\""), "{error}");
    let machine = handle.get().await.unwrap();
    assert_eq!(
        (machine.status, disk_names(&machine)),
        (NodeStatus::Ready, vec!["sda", "sdb"])
    );
    let problems = storage_problems(&maas, &one).await;
    assert!(
        problems.len() == 1 && problems[0].contains("sda and sdb"),
        "{problems:?}"
    );
    // Once the serial numbers differ, the disk can be preserved.
    let other = UpdateBlockDevice::new().serial("PDNLH0BRH8");
    devices.update("sdb", &other).await.unwrap();
    handle.deploy(&options_keeping_disk("sdb")).await.unwrap();
    testbed.stop().await;
}
