//! Tests operator workflows against a simulated region: descriptions, enlistment, deployment, watches, images and
//! login.

#![allow(clippy::unwrap_used)]

use crate::in_process_transport::InProcessTransport;
use std::{io::Write, time::Duration};

use futures_util::StreamExt;
use maas_client::{
    AfterFailure, BondDescription, ChangeKind, Client, Clock, CommissionOptions, DeployAny,
    DeployOptions, DiskConstraint, DiskDescription, EnsureMachine, ErrorKind,
    FilesystemDescription, InterfaceDescription, LinkDescription, LinkMode, MachineDescription,
    MachineFilter, NodeStatus, PartitionDescription, PowerParameters, PowerState, RaidDescription,
    RaidLevel, ReleaseOptions, RetryPolicy, Secret, StorageLayout, StorageLayoutOptions,
    TestOptions, UpdateTagNodes, UploadOptions, VolumeDescription, VolumeGroupDescription,
    WaitOptions,
};
use serde_json::json;
use testbed::{Fault, FaultKind, Testbed};

pub(crate) async fn start_testbed() -> (Testbed, Client) {
    let testbed = Testbed::builder()
        .speed(2000.0)
        .seed(1)
        .start()
        .await
        .unwrap();
    let client = client_with_key(&testbed, testbed.maas_api_key());
    (testbed, client)
}

pub(crate) fn client_with_key(testbed: &Testbed, key: &str) -> Client {
    let (now, sleep) = (testbed.clock(), testbed.clock());
    Client::builder(testbed.maas_url())
        .transport(InProcessTransport::new(testbed))
        .api_key(key.parse().unwrap())
        .clock(Clock::new(
            move || now.now(),
            move |duration| {
                let sleep = sleep.clone();
                async move { sleep.sleep(duration).await }
            },
        ))
        .retry(RetryPolicy::default().base_delay(Duration::from_millis(5)))
        .build()
        .unwrap()
}

fn mounted_filesystem(fstype: &str, place: &str) -> FilesystemDescription {
    FilesystemDescription::new()
        .fstype(fstype)
        .mount_point(place)
}

#[tokio::test(start_paused = true)]
async fn applying_a_description_is_idempotent() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machines().find("node12").await.unwrap();
    let handle = maas.machine(&machine);
    let boot = PartitionDescription::new()
        .size(536_870_912)
        .bootable(true)
        .filesystem(mounted_filesystem("fat32", "/boot/efi"));
    let wanted = MachineDescription::new()
        .zone("zone-b")
        .description("made so")
        .tags(["ssd", "database"])
        .kernel_opts("hugepages=64")
        .disks(vec![
            DiskDescription::new()
                .name("system")
                .max_size(250_000_000_000)
                .boot(true)
                .partitions([boot, PartitionDescription::new()]),
            DiskDescription::new()
                .name("data")
                .min_size(400_000_000_000),
        ])
        .volume_groups([VolumeGroupDescription::new()
            .name("vg0")
            .devices(["system-part2", "data"])
            .volumes([
                VolumeDescription::new()
                    .name("root")
                    .size(50_000_000_000)
                    .filesystem(mounted_filesystem("ext4", "/")),
                VolumeDescription::new()
                    .name("srv")
                    .filesystem(mounted_filesystem("xfs", "/srv")),
            ])])
        .interfaces(vec![
            InterfaceDescription::new().name("eth0").vlan(5001),
            InterfaceDescription::new().name("eth1").vlan(5001),
        ])
        .bonds([BondDescription::new()
            .name("bond0")
            .parents(["eth0", "eth1"])
            .links(vec![
                LinkDescription::new()
                    .mode(LinkMode::Auto)
                    .subnet("10.10.0.0/24"),
            ])]);
    let planned = handle.plan(&wanted).await.unwrap();
    assert!(
        planned.iter().any(|difference| difference.name == "vg0"),
        "{planned:#?}"
    );
    let steps = handle.apply(&wanted).await.unwrap();
    assert!(steps.len() > 10, "{steps:#?}");
    assert_eq!(handle.plan(&wanted).await.unwrap(), []);
    assert_eq!(handle.apply(&wanted).await.unwrap(), Vec::<String>::new());

    let now = handle.get().await.unwrap();
    assert_eq!(now.zone.unwrap().name, "zone-b");
    assert_eq!(now.volume_groups.len(), 1);
    let bond = now
        .interface_set
        .iter()
        .find(|i| i.name == "bond0")
        .unwrap();
    assert_eq!(
        (bond.parents.len(), bond.links[0].mode.clone()),
        (2, LinkMode::Auto)
    );

    // Planning the machine's own description shows no differences.
    let described = handle.description().await.unwrap();
    assert_eq!(handle.plan(&described).await.unwrap(), []);
    handle.deploy(&DeployOptions::new()).await.unwrap();
    handle.wait_deployed(&WaitOptions::new()).await.unwrap();
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn new_description_replaces_existing_storage_layout() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(&maas.machines().find("node12").await.unwrap());
    let flat = handle.description().await.unwrap();
    let mirrored = MachineDescription::new()
        .disks(vec![
            DiskDescription::new().name("sda").partitions([
                PartitionDescription::new()
                    .size(536_870_912)
                    .bootable(true)
                    .filesystem(mounted_filesystem("fat32", "/boot/efi")),
                PartitionDescription::new().size(40_000_000_000),
            ]),
            DiskDescription::new()
                .name("sdb")
                .partitions([PartitionDescription::new().size(40_000_000_000)]),
        ])
        .raids([RaidDescription::new()
            .name("md0")
            .level(RaidLevel::Raid1)
            .devices(["sda-part2", "sdb-part1"])
            .filesystem(mounted_filesystem("ext4", "/"))]);
    handle.apply(&mirrored).await.unwrap();
    assert_eq!(handle.plan(&mirrored).await.unwrap(), []);
    handle.apply(&flat).await.unwrap();
    assert_eq!(handle.plan(&flat).await.unwrap(), []);
    assert!(handle.get().await.unwrap().raids.is_empty());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn infeasible_description_is_rejected_with_details() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(&maas.machines().find("node12").await.unwrap());
    let disks = |disk: DiskDescription| MachineDescription::new().disks(vec![disk]);
    let large = disks(
        DiskDescription::new()
            .name("big")
            .min_size(9_000_000_000_000),
    );
    let error = handle.apply(&large).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::InvalidInput);
    assert!(error.message().contains("\"big\""), "{error}");
    assert!(error.to_string().contains("disks: sda (100 GB)"), "{error}");
    // A description that does not fit must not delete existing partitions.
    let before = handle.describe().await.unwrap();
    let partition = PartitionDescription::new().size(99_999_000_000);
    let crowded = disks(
        DiskDescription::new()
            .name("sda")
            .partitions([partition.clone(), partition]),
    );
    let error = handle.apply(&crowded).await.unwrap_err();
    assert!(
        error.message().contains("partitions do not fit on \"sda\""),
        "{error}"
    );
    assert_eq!(handle.describe().await.unwrap(), before);
    let dangling = MachineDescription::new().raids([RaidDescription::new()
        .name("md0")
        .devices(["nvme0n1", "nvme1n1"])]);
    let error = handle.plan(&dangling).await.unwrap_err();
    assert!(
        error
            .message()
            .contains("\"nvme0n1\", which is neither on the machine nor in the description"),
        "{error}"
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn ensure_is_idempotent() {
    let (testbed, maas) = start_testbed().await;
    let power = PowerParameters::new()
        .with("power_address", "10.250.0.1")
        .with("power_user", "root")
        .with("power_pass", "calvin");
    let wanted = EnsureMachine::new()
        .architecture("amd64")
        .mac_addresses(["52-54-00-EE-02-01"])
        .hostname("new1")
        .power_type("ipmi")
        .power_parameters(power);
    let wait = WaitOptions::new();
    let machine = maas.machines().ensure(&wanted, &wait).await.unwrap();
    assert_eq!(
        (machine.status, machine.unchanged),
        (NodeStatus::Ready, false)
    );
    let again = maas.machines().ensure(&wanted, &wait).await.unwrap();
    assert_eq!(
        (&again.system_id, again.unchanged),
        (&machine.system_id, true)
    );
    // The BMC address identifies the machine, even with a different NIC.
    let mut other_card = wanted.clone();
    other_card.mac_addresses = vec!["52:54:00:ee:02:99".to_owned()];
    let same = maas.machines().ensure(&other_card, &wait).await.unwrap();
    assert_eq!(same.system_id, machine.system_id);
    assert!(maas.machine(&machine).delete().await.unwrap());
    assert!(!maas.machine(&machine).delete().await.unwrap());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn deploy_any_tries_next_machine_after_failure() {
    let (testbed, maas) = start_testbed().await;
    testbed
        .region()
        .fail_next_deploy("node01", "no DHCP answer");
    let wanted = DeployAny::new()
        .machines(MachineFilter::new().hostname(["node01", "node02"]))
        .deployment(DeployOptions::new().distro_series("jammy"))
        .after_failure(AfterFailure::MarkBroken);
    let deployment = maas
        .machines()
        .deploy_any(&wanted, &WaitOptions::new())
        .await
        .unwrap();
    assert_eq!(deployment.machine.hostname, "node02");
    let failed = &deployment.failed[0];
    assert_eq!(failed.hostname, "node01");
    assert!(failed.to_string().contains("no DHCP answer"), "{failed}");
    let broken = maas.machines().find("node01").await.unwrap();
    assert_eq!(broken.status, NodeStatus::Broken);

    let error = maas
        .machines()
        .deploy_any(&wanted, &WaitOptions::new())
        .await
        .unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NoMatchingMachine);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn rejected_allocation_or_deployment_leaves_machine_ready() {
    let (testbed, maas) = start_testbed().await;
    let wanted = |series| {
        DeployAny::new()
            .machines(MachineFilter::new().hostname("node01"))
            .deployment(DeployOptions::new().distro_series(series))
            .after_failure(AfterFailure::MarkBroken)
    };
    let status = || async { maas.machines().find("node01").await.unwrap().status };
    let broken = FaultKind::Status {
        status: 500,
        retry_after: None,
        body: None,
    };
    testbed
        .faults()
        .inject(Fault::new("POST", "*", broken).op("allocate").times(1));
    let wait = WaitOptions::new();
    let error = maas.machines().deploy_any(&wanted("jammy"), &wait).await;
    assert_eq!(error.unwrap_err().kind(), ErrorKind::ServerError);
    assert_eq!(status().await, NodeStatus::Ready);

    let error = maas.machines().deploy_any(&wanted("no-such"), &wait).await;
    assert_eq!(error.unwrap_err().kind(), ErrorKind::BadRequest);
    let machine = maas.machines().find("node01").await.unwrap();
    maas.machine(&machine).wait_released(&wait).await.unwrap();
    assert_eq!(status().await, NodeStatus::Ready);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn check_deployment_predicts_maas_rejections() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(&maas.machines().find("node12").await.unwrap());
    let blank = StorageLayoutOptions::new();
    handle
        .set_storage_layout(StorageLayout::Blank, &blank)
        .await
        .unwrap();
    let interfaces = maas.interfaces(handle.system_id());
    for interface in &interfaces.list().await.unwrap() {
        interfaces.disconnect(interface).await.unwrap();
    }
    let filter = MachineFilter::new().hostname(["node11", "node12", "static-broken"]);
    let check = |deployment: DeployOptions| {
        let maas = maas.clone();
        let options = DeployAny::new()
            .machines(filter.clone())
            .deployment(deployment);
        async move { maas.machines().check_deployment(&options).await.unwrap() }
    };
    let checks = check(DeployOptions::new()).await;
    let codes = |hostname: &str| -> Vec<String> {
        let check = checks
            .iter()
            .find(|check| check.hostname == hostname)
            .unwrap();
        check
            .problems
            .iter()
            .filter(|p| p.fatal)
            .map(|p| p.code.clone())
            .collect()
    };
    assert_eq!(codes("node11"), Vec::<String>::new());
    assert_eq!(codes("node12"), ["network", "root_filesystem"]);
    assert!(codes("static-broken").contains(&"status".to_owned()));
    let checks = check(DeployOptions::new().distro_series("focal")).await;
    let message = &checks[0]
        .problems
        .iter()
        .find(|p| p.code == "image")
        .unwrap()
        .message;
    assert!(message.contains("ubuntu/jammy"), "{message}");
    // MAAS also accepts a release number, or an OS name for its latest release: see the recordings
    // `083-deploy-series-number` and `102-deploy-system-alone`. For a non-specific kernel name, MAAS chooses the
    // kernel: see `get_working_kernel` in `utils/osystems.py`.
    for series in ["22.04", "ubuntu/22.04", "ubuntu", "centos7"] {
        let options = DeployOptions::new().distro_series(series);
        let checks = check(options.hwe_kernel("generic")).await;
        assert!(checks.iter().any(|check| check.deployable), "{checks:?}");
    }
    // Other operating systems are installed with an Ubuntu kernel: see `094-deploy-kernel-custom-image`.
    for series in ["custom/golden", "centos7"] {
        for (kernel, is_there) in [("ga-22.04", true), ("ga-99.04", false)] {
            let checks = check(
                DeployOptions::new()
                    .distro_series(series)
                    .hwe_kernel(kernel),
            )
            .await;
            assert_eq!(
                checks.iter().any(|check| check.deployable),
                is_there,
                "{checks:?}"
            );
        }
    }
    let checks = check(DeployOptions::new().distro_series("centos/jammy")).await;
    assert!(checks.iter().all(|check| !check.deployable), "{checks:?}");
    // Custom images bring their own storage layout: see `Node.retrieve_storage_layout_issues`.
    let checks = check(DeployOptions::new().distro_series("custom/golden")).await;
    let of_node12 = checks.iter().find(|check| check.hostname == "node12");
    let problems = &of_node12.unwrap().problems;
    assert!(
        problems.iter().all(|it| it.code != "root_filesystem"),
        "{problems:?}"
    );

    let mut file = tempfile::NamedTempFile::new().unwrap();
    file.write_all(b"an image").unwrap();
    let (path, options) = (file.path().to_str().unwrap(), UploadOptions::new());
    let images = maas.boot_resources();
    let uploaded = images.upload("ubuntu/mine", "amd64/generic", path, &options);
    uploaded.await.unwrap();
    let checks = check(DeployOptions::new().distro_series("ubuntu/mine")).await;
    let mut problems = checks.iter().flat_map(|check| &check.problems);
    assert!(
        problems.any(|p| p.fatal && p.code == "kernel"),
        "{checks:?}"
    );
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn watch_reports_existing_machines_then_changes() {
    let (testbed, maas) = start_testbed().await;
    let filter = MachineFilter::new().hostname(["node01", "node02"]);
    let mut watch = maas.machines().watch(&filter);
    for _ in 0..2 {
        assert_eq!(
            watch.next().await.unwrap().unwrap().kind,
            ChangeKind::Present
        );
    }
    let handle = maas.machine(&maas.machines().find("node02").await.unwrap());
    handle.deploy(&DeployOptions::new()).await.unwrap();
    let mut seen = Vec::new();
    while seen.last() != Some(&NodeStatus::Deployed) {
        let change = watch.next().await.unwrap().unwrap();
        assert_eq!(
            (change.kind, change.system_id.as_str()),
            (ChangeKind::Changed, handle.system_id())
        );
        seen.push(change.machine.unwrap().status);
    }
    assert_eq!(seen[0], NodeStatus::Deploying);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn bulk_operations_report_an_outcome_per_machine() {
    let (testbed, maas) = start_testbed().await;
    let ids = ["p77gwg", "zzzzzz", "gfgygt"];
    let outcomes = maas
        .machines()
        .commission_each(ids, &CommissionOptions::new())
        .await
        .unwrap();
    let done: Vec<_> = outcomes.iter().map(|outcome| outcome.done).collect();
    assert_eq!(done, [true, false, false]);
    assert_eq!(outcomes[1].code.as_deref(), Some("NOT_FOUND"));
    let outcomes = maas
        .machines()
        .release_each(["gfgygt"], &ReleaseOptions::new())
        .await
        .unwrap();
    assert!(outcomes[0].done, "{outcomes:?}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn tagging_nonexistent_machines_fails() {
    let (testbed, maas) = start_testbed().await;
    let tags = maas.tags();
    let add = |ids: &[&str]| UpdateTagNodes::new().add(ids.to_vec());
    assert_eq!(
        tags.update_nodes("ssd", &add(&["p77gwg"]))
            .await
            .unwrap()
            .added,
        1
    );
    // If all machines exist, one request is enough.
    assert_eq!(testbed.history().requests().len(), 1);

    let wrong = add(&["p77gwg", "zzzzzz", "node02"]);
    let error = tags.update_nodes("ssd", &wrong).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::NotFound);
    let message = error.to_string();
    assert!(message.contains("system ID zzzzzz"), "{message}");
    let details = error.details().unwrap();
    assert_eq!(details["answer"]["added"], 2);
    assert_eq!(details["missing"], json!(["zzzzzz"]));
    let named = maas.machines().find("node02").await.unwrap();
    assert!(named.tag_names.contains(&"ssd".to_owned()));

    // Removing a tag from a possibly deleted system ID succeeds, but an unknown hostname is still an error.
    let remove = |id: &str| UpdateTagNodes::new().remove(id);
    assert_eq!(
        tags.update_nodes("ssd", &remove("zzzzzz"))
            .await
            .unwrap()
            .removed,
        0
    );
    let removed = tags.update_nodes("ssd", &remove("node02")).await;
    assert_eq!(removed.unwrap().removed, 1);
    let unknown = remove("rack.example.com");
    let error = tags.update_nodes("ssd", &unknown).await.unwrap_err();
    assert!(error.message().contains("rack.example.com"), "{error}");

    // MAAS does not name the missing machines, so the client adds them to the hint.
    let machines = maas.machines();
    let moved = machines.set_zone("zone-b", ["p77gwg", "zzzzzz"]).await;
    let error = moved.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::BadRequest);
    assert!(error.hint().unwrap().contains("zzzzzz"), "{error}");
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn call_succeeds_if_object_is_already_in_requested_state() {
    let (testbed, maas) = start_testbed().await;
    let deployed = maas.machine("gfgygt");
    assert!(!deployed.lock(None).await.unwrap().unchanged);
    let again = deployed.lock(None).await.unwrap();
    assert!(again.unchanged && again.locked);
    deployed.unlock(None).await.unwrap();
    assert!(deployed.unlock(None).await.unwrap().unchanged);
    assert!(deployed.exit_rescue_mode().await.unwrap().unchanged);
    let ready = maas.machine(&maas.machines().find("node03").await.unwrap());
    assert!(ready.mark_fixed(None).await.unwrap().unchanged);
    assert_eq!(
        ready.lock(None).await.unwrap_err().kind(),
        ErrorKind::StateConflict
    );
    assert!(!maas.tags().delete("nobody-has-it").await.unwrap());
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn image_upload_is_chunked_and_idempotent() {
    let (testbed, maas) = start_testbed().await;
    let content: Vec<u8> = (0_u32..1_300_000).flat_map(u32::to_le_bytes).collect();
    let mut file = tempfile::NamedTempFile::new().unwrap();
    file.write_all(&content).unwrap();
    let path = file.path().to_str().unwrap();
    let options = UploadOptions::new()
        .title("Golden")
        .base_image("ubuntu/jammy");
    let images = maas.boot_resources();
    let image = images
        .upload("custom/large", "amd64/generic", path, &options)
        .await
        .unwrap();
    let set = image.sets.values().next().unwrap();
    assert!(set.complete);
    assert_eq!(set.size, content.len() as u64);
    let again = images
        .upload("custom/large", "amd64/generic", path, &options)
        .await
        .unwrap();
    assert_eq!(again.id, image.id);
    assert!(images.delete(image.id).await.unwrap());

    // MAAS 3.8 appends to the file of another image with the same content, then deletes that file. See
    // `BootResourceFileUploadHandler`, and `append_chunk` in `utils/image_local_files.py`.
    let removed = FaultKind::Status {
        status: 400,
        retry_after: None,
        body: Some("Too much data received.".to_owned()),
    };
    testbed
        .faults()
        .inject(Fault::new("PUT", "*", removed).times(1));
    let shared = images.upload("custom/shared", "amd64/generic", path, &options);
    let shared = shared.await.unwrap();
    assert!(shared.sets.values().all(|set| set.complete), "{shared:?}");
    // MAAS 3.8 no longer strips `custom/`: see `BootResourceForm.clean_name`.
    let requests = testbed.history().requests();
    let created = requests.iter().rfind(|it| it.method == "POST").unwrap();
    let body = format!("{created:?}");
    assert!(
        body.contains("shared") && !body.contains("custom"),
        "{body}"
    );

    // A proxy that rejects large request bodies.
    testbed
        .faults()
        .inject(Fault::new("PUT", "*", FaultKind::Refuse));
    let ended = images.upload("custom/stuck", "amd64/generic", path, &options);
    let error = ended.await.unwrap_err();
    assert!(error.message().contains("the upload stalled"), "{error}");
    testbed.faults().clear();
    let missing = images
        .upload("custom/x", "amd64/generic", "/nowhere", &options)
        .await;
    assert_eq!(missing.unwrap_err().kind(), ErrorKind::InvalidInput);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn password_login_returns_api_key() {
    let (testbed, _) = start_testbed().await;
    let guest = Client::builder(testbed.maas_url())
        .transport(InProcessTransport::new(&testbed))
        .build()
        .unwrap();
    let error = guest.whoami().await.unwrap_err();
    assert!(error.hint().unwrap().contains("log_in"), "{error}");
    let password = Secret::new("user1");
    let key = guest
        .log_in("user1", &password, Some("laptop"))
        .await
        .unwrap();
    let maas = client_with_key(&testbed, key.expose());
    assert_eq!(maas.whoami().await.unwrap().username, "user1");
    let keys = maas.api_keys().list().await.unwrap();
    let laptop = keys.iter().find(|key| key.name == "laptop").unwrap();
    maas.api_keys().delete(&laptop.token_key).await.unwrap();
    assert_eq!(
        maas.whoami().await.unwrap_err().kind(),
        ErrorKind::Unauthorized
    );
    let wrong = guest
        .log_in("user1", &Secret::new("wrong"), None)
        .await
        .unwrap_err();
    assert_eq!(wrong.kind(), ErrorKind::Unauthorized);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn machines_are_filtered_by_typed_disk_constraints() {
    let (testbed, maas) = start_testbed().await;
    let filter = MachineFilter::new()
        .status(NodeStatus::Ready)
        .disk_constraints(vec![
            DiskConstraint::new()
                .label("root")
                .min_size_gb(150.0)
                .tags(["ssd"]),
        ]);
    let found = maas.machines().list(&filter).await.unwrap();
    assert!(!found.is_empty());
    testbed.stop().await;
}

/// A machine with a system disk and a data disk that both have a filesystem.
async fn machine_with_data_disk(maas: &Client) -> maas_client::MachineHandle {
    let handle = maas.machine(&maas.machines().find("node12").await.unwrap());
    let data = DiskDescription::new()
        .name("sdb")
        .filesystem(mounted_filesystem("xfs", "/srv"));
    let wanted = MachineDescription::new().disks(vec![data]);
    handle.apply(&wanted).await.unwrap();
    handle
}

#[tokio::test(start_paused = true)]
async fn apply_preserves_configuration_that_description_omits() {
    let (testbed, maas) = start_testbed().await;
    let handle = machine_with_data_disk(&maas).await;
    let mounted = || async {
        let machine = handle.get().await.unwrap();
        let disks = machine.blockdevice_set.iter();
        let partitions = disks.clone().flat_map(|disk| &disk.partitions);
        let found = partitions.map(|partition| &partition.filesystem);
        let found = found.chain(disks.map(|disk| &disk.filesystem)).flatten();
        let mut places: Vec<_> = found.filter_map(|it| it.mount_point.clone()).collect();
        places.sort();
        places
    };
    assert_eq!(mounted().await, ["/", "/srv"]);
    let nothing = MachineDescription::new()
        .disks(vec![])
        .tags(Vec::<String>::new());
    assert_eq!(handle.apply(&nothing).await.unwrap(), Vec::<String>::new());

    // Existing tags are kept, including automatic tags.
    let before = handle.get().await.unwrap().tag_names;
    let tags = MachineDescription::new().tags(["database"]);
    handle.apply(&tags).await.unwrap();
    let after = handle.get().await.unwrap().tag_names;
    assert!(before.iter().all(|tag| after.contains(tag)), "{after:?}");
    let gone = MachineDescription::new().remove_tags(["database"]);
    handle.apply(&gone).await.unwrap();
    assert_eq!(handle.get().await.unwrap().tag_names, before);

    // If an omitted partition would be deleted, the error names it before any change is made.
    let two = [
        PartitionDescription::new().size(20_000_000_000),
        PartitionDescription::new(),
    ];
    let disk = |partitions: &[PartitionDescription]| {
        DiskDescription::new()
            .name("sdb")
            .partitions(partitions.to_vec())
    };
    let of = |disk: DiskDescription| MachineDescription::new().disks(vec![disk]);
    handle.apply(&of(disk(&two))).await.unwrap();
    let smaller = of(disk(&[PartitionDescription::new().size(10_000_000_000)]));
    let refusal = handle.apply(&smaller).await.unwrap_err();
    assert!(refusal.message().contains("sdb-part2"), "{refusal}");
    assert_eq!(
        refusal.hint(),
        Some(
            "add them to the description to keep them, or confirm the deletion with `remove: [\"sdb\"]`; a removed disk keeps only the partitions and filesystems that the description lists"
        )
    );
    handle.apply(&smaller.remove(["sdb"])).await.unwrap();
    let machine = handle.get().await.unwrap();
    let sdb = machine
        .blockdevice_set
        .iter()
        .find(|disk| disk.name == "sdb");
    assert_eq!(sdb.unwrap().partitions.len(), 1);
    assert_eq!(mounted().await, ["/"]);
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn failed_step_rolls_back_earlier_steps() {
    let (testbed, maas) = start_testbed().await;
    let handle = machine_with_data_disk(&maas).await;
    let before = handle.describe().await.unwrap();
    let wanted = MachineDescription::new().zone("zone-b").disks(vec![
        DiskDescription::new().name("sda").partitions([
            PartitionDescription::new()
                .size(40_000_000_000)
                .filesystem(mounted_filesystem("xfs", "/")),
            PartitionDescription::new().filesystem(mounted_filesystem("ext4", "/var")),
        ]),
    ]);
    let broken = FaultKind::Status {
        status: 400,
        retry_after: None,
        body: None,
    };
    let fault = Fault::new("POST", "*", broken).op("mount").times(1);
    testbed.faults().inject(fault);
    let error = handle.apply(&wanted).await.unwrap_err();
    let details = error.details().unwrap();
    assert!(details["done"].as_array().unwrap().len() > 2, "{details}");
    assert_eq!(details["different"], serde_json::json!([]));
    assert!(
        error
            .to_string()
            .contains("rollback: the previous configuration was restored"),
        "{error}"
    );
    assert_eq!(handle.describe().await.unwrap(), before);
    handle.apply(&wanted).await.unwrap();
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn apply_each_requires_a_filter() {
    let (testbed, maas) = start_testbed().await;
    let description = |text| serde_json::from_str(text).unwrap();
    let disks = description(
        r#"{"disks": [{"name": "sda", "partitions": [{"filesystem": {"fstype": "xfs", "mount_point": "/"}}]}]}"#,
    );
    let (all, some) = (
        MachineFilter::new(),
        MachineFilter::new().hostname(["node11", "node12"]),
    );
    let machines = maas.machines();
    let refusal = machines.apply_each(&all, &disks).await.unwrap_err();
    assert_eq!(refusal.kind(), ErrorKind::InvalidInput);
    assert!(
        refusal.hint().unwrap().contains("status: Ready"),
        "{refusal}"
    );

    let planned = machines.plan_each(&some, &disks).await.unwrap();
    let applied = machines.apply_each(&some, &disks).await.unwrap();
    assert_eq!((planned.len(), applied.len()), (2, 2));
    for (planned, applied) in planned.iter().zip(&applied) {
        let steps: Vec<_> = planned
            .differences
            .iter()
            .flat_map(|it| it.steps.clone())
            .collect();
        assert!(!steps.is_empty(), "{planned:#?}");
        assert_eq!(steps, applied.steps);
        let wiped = &planned.differences[0].wiped_disks;
        assert!(wiped.contains(&"sdb".to_owned()), "{wiped:?}");
    }
    let tags = description(r#"{"tags": ["seen"]}"#);
    machines.apply_each(&all, &tags).await.unwrap_err();
    let all = all.not_tags(Vec::<String>::new());
    let everywhere = machines.apply_each(&all, &tags).await.unwrap();
    assert!(everywhere.len() > 20 && everywhere.iter().all(|it| it.code.is_none()));
    testbed.stop().await;
}

#[tokio::test(start_paused = true)]
async fn wait_for_hardware_tests_reports_failed_scripts_with_reason() {
    let (testbed, maas) = start_testbed().await;
    let region = testbed.region();
    region.fail_test("node01", "memtester", "bit 3 is stuck\n", None);
    let options = TestOptions::new().testing_scripts(["memtester"]).wait(true);
    let error = maas.machine("node01").test(&options).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState);
    let text = error.to_string();
    assert!(
        text.contains("memtester failed (exit 1): bit 3 is stuck"),
        "{text}"
    );
    let tested = maas.machine("node02").test(&options).await.unwrap();
    assert_eq!(tested.status, NodeStatus::Ready);
}

#[tokio::test(start_paused = true)]
async fn waiting_for_manual_power_fails_immediately() {
    let (testbed, maas) = start_testbed().await;
    let handle = maas.machine(&maas.machines().find("node04").await.unwrap());
    let options = WaitOptions::new();
    let waiting = handle.wait_power(PowerState::On, &options);
    let error = waiting.await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::FailedState);
    assert!(
        error.message().contains("its power type is `manual`"),
        "{error}"
    );
    testbed.stop().await;
}
