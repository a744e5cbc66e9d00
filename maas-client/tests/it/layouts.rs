//! Tests storage and network descriptions against recorded MAAS responses and concurrent changes.

use std::time::Duration;

use maas_client::{
    Client, CreateBlockDevice, CreateLogicalVolume, DiskDescription, FilesystemDescription,
    FormatOptions, MachineDescription, MachineHandle, MachineUpdate, PartitionDescription,
    RecordedTransport, RetryPolicy, UpdateBlockDevice, VolumeDescription, VolumeGroupDescription,
};
use serde_json::{Value, json};
use testbed::{Fault, FaultKind};

use crate::common::{Exchange, load_exchanges};
use crate::operations::{client_with_key, start_testbed};

const MACHINE_PATH: &str = "/MAAS/api/2.0/machines/csgrfs/";

fn mounted_filesystem(fstype: &str, place: &str) -> FilesystemDescription {
    FilesystemDescription::new()
        .fstype(fstype)
        .mount_point(place)
}

fn recorded_response<'a>(all: &'a [Exchange], name: &str, path: &str) -> &'a Value {
    let is_it = |it: &&Exchange| it.name == name && it.request.path.ends_with(path);
    let found = all.iter().rfind(is_it).unwrap();
    found.response.as_ref().unwrap().json.as_ref().unwrap()
}

fn replay_client(transport: RecordedTransport) -> Client {
    Client::builder("http://127.0.0.1:5240/MAAS")
        .api_key("aaaa:bbbb:cccc".parse().unwrap())
        .retry(RetryPolicy::never())
        .transport(transport)
        .build()
        .unwrap()
}

/// Returns a handle for a recorded machine with these fields overridden.
fn recorded_machine_with(all: &[Exchange], fields: &Value) -> MachineHandle {
    let mut machine = recorded_response(all, "machine-node01", "machines/p77gwg/").clone();
    for (name, value) in fields.as_object().unwrap() {
        machine[name] = value.clone();
    }
    let list = |name: &str, path: &str| recorded_response(all, name, path).to_string();
    let transport = RecordedTransport::new()
        .on("GET", MACHINE_PATH, 200, machine.to_string())
        .on(
            "GET",
            "/MAAS/api/2.0/subnets/",
            200,
            list("get-subnets_", "/subnets/"),
        )
        .on(
            "GET",
            "/MAAS/api/2.0/fabrics/",
            200,
            list("get-fabrics_", "/fabrics/"),
        )
        .on(
            "GET",
            "/MAAS/api/2.0/tags/",
            200,
            list("get-tags_", "/tags/"),
        );
    replay_client(transport).machine("csgrfs")
}

#[tokio::test(start_paused = true)]
async fn partitions_are_matched_by_number_not_response_order() {
    let all = load_exchanges();
    let disks = all.iter().filter(|it| it.name == "disk");
    let disks: Vec<_> = disks
        .map(|it| it.response.as_ref().unwrap().json.as_ref().unwrap())
        .collect();
    let paths = |disk: &Value| disk["partitions"][0]["path"].clone();
    assert_ne!(paths(disks[0]), paths(disks[1]), "the order has changed");
    for disk in disks {
        let fields = json!({ "blockdevice_set": [disk], "boot_disk": disk });
        let machine = recorded_machine_with(&all, &fields);
        let described = machine.description().await.unwrap();
        let partitions = &described.disks.unwrap()[0].partitions;
        let places = partitions.iter().map(|partition| {
            let filesystem = partition.filesystem.as_ref().unwrap();
            filesystem.mount_point.clone().unwrap()
        });
        assert_eq!(places.collect::<Vec<_>>(), ["/one", "/two", "/three"]);
        // Reformat the second partition, which has ID 216.
        let [first, second, third] =
            [None, Some(mounted_filesystem("ext4", "/two")), None].map(|filesystem| {
                let mut partition = PartitionDescription::new().size(9_999_220_736);
                partition.filesystem = filesystem;
                partition
            });
        let wanted = MachineDescription::new().disks([DiskDescription::new()
            .name("sdf")
            .partitions([first, second, third])]);
        let error = machine.apply(&wanted).await.unwrap_err();
        assert!(
            error.to_string().contains("/partition/216?op=unmount"),
            "{error}"
        );
    }
}

#[tokio::test(start_paused = true)]
async fn unpartitioned_disk_returns_empty_partition_list() {
    let all = load_exchanges();
    let is_it = |it: &&Exchange| it.name == "partitions-of-a-disk-without-any";
    let found = all.iter().find(is_it).unwrap();
    let response = found.response.as_ref().unwrap().to_http_response();
    let transport = RecordedTransport::new().on_response("GET", &found.request.path, response);
    let partitions = replay_client(transport)
        .partitions("p77gwg", 2)
        .list()
        .await;
    assert!(partitions.unwrap().is_empty());
    // The simulated region behaves the same way.
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machines().find("node12").await.unwrap();
    let partitions = maas.partitions(&machine, "sdb").list().await.unwrap();
    assert!(partitions.is_empty());
    testbed.stop().await;
}

/// For a DHCP link, MAAS reports the subnet in which commissioning discovered an address.
#[tokio::test(start_paused = true)]
async fn dhcp_link_with_subnet_discovered_on_another_vlan_is_up_to_date() {
    let all = load_exchanges();
    let nic = recorded_response(&all, "dhcp-wanted-on-subnet-1", "op=link_subnet");
    let machine = recorded_machine_with(&all, &json!({ "interface_set": [nic] }));
    let described = machine.describe().await.unwrap();
    assert_eq!(
        described["interfaces"][0]["links"],
        json!([{ "mode": "dhcp" }])
    );
    let wanted =
        json!({ "interfaces": [{ "name": "eth1", "links": [{ "mode": "dhcp", "subnet": "1" }] }] });
    let wanted = serde_json::from_value(wanted).unwrap();
    assert_eq!(machine.plan(&wanted).await.unwrap(), []);
}

/// MAAS reports the discovered IPv4 subnet even if the DHCP link is for IPv6.
#[tokio::test(start_paused = true)]
async fn ipv6_dhcp_link_is_up_to_date_after_apply() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machine(&maas.machines().find("node12").await.unwrap());
    let dhcp = json!({ "mode": "dhcp", "subnet": "2001:db8::/64" });
    let auto = json!({ "mode": "auto", "subnet": "10.10.0.0/24" });
    for links in [json!([dhcp]), json!([auto, dhcp])] {
        let wanted = json!({ "interfaces": [{ "name": "eth0", "links": links }] });
        let wanted = serde_json::from_value(wanted).unwrap();
        machine.apply(&wanted).await.unwrap();
        let described = machine.description().await.unwrap();
        for description in [&wanted, &described] {
            assert_eq!(machine.plan(description).await.unwrap(), []);
        }
    }
    testbed.stop().await;
}

/// An interface without an explicit MTU inherits the MTU of a VLAN interface that is created on it.
#[tokio::test(start_paused = true)]
async fn plan_includes_mtu_affected_by_new_vlan() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machine(&maas.machines().find("node12").await.unwrap());
    let bond = json!({ "bonds": [{ "name": "bond0", "parents": ["eth0", "eth1"] }] });
    let bond = serde_json::from_value(bond).unwrap();
    machine.apply(&bond).await.unwrap();
    let wanted = json!({
        "interfaces": [{ "name": "eth1", "mtu": 1500 }],
        "vlans": [{ "parent": "bond0", "vlan": 10 }],
    });
    let wanted = serde_json::from_value(wanted).unwrap();
    let planned = machine.plan(&wanted).await.unwrap();
    let steps: Vec<_> = planned.into_iter().flat_map(|it| it.steps).collect();
    assert_eq!(steps.len(), 2, "{steps:?}");
    assert_eq!(machine.apply(&wanted).await.unwrap(), steps);
    testbed.stop().await;
}

/// When a new bridge moves a bond to another VLAN, the bond's members move too.
#[tokio::test(start_paused = true)]
async fn plan_includes_bond_members_that_change_vlan() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machine(&maas.machines().find("node12").await.unwrap());
    let bond = json!({ "bonds": [{ "name": "bond0", "parents": ["eth1"] }] });
    let bond = serde_json::from_value(bond).unwrap();
    machine.apply(&bond).await.unwrap();
    let link = json!({ "mode": "auto", "subnet": "10.10.0.0/24" });
    let bridge = json!({ "bridges": [{ "name": "br0", "parent": "bond0", "links": [link] }] });
    let bridge = serde_json::from_value(bridge).unwrap();
    let planned = machine.plan(&bridge).await.unwrap();
    let names: Vec<_> = planned.iter().map(|it| it.name.as_str()).collect();
    assert_eq!(names, ["bond0", "eth1", "br0"]);
    testbed.stop().await;
}

/// MAAS puts a new bridge on the VLAN of its NIC (`_set_default_vlan` in `forms/interface.py`). The NIC keeps its VLAN,
/// because a description cannot change the cabling.
#[tokio::test(start_paused = true)]
async fn bridge_without_address_moves_to_vlan_of_new_parent() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machine(&maas.machines().find("node12").await.unwrap());
    let on = |nic: &str| {
        let bridge = json!({ "bridges": [{ "name": "br0", "parent": nic }] });
        serde_json::from_value(bridge).unwrap()
    };
    machine.apply(&on("eth0")).await.unwrap();
    let vlans = async || {
        let interfaces = machine.get().await.unwrap().interface_set;
        let vlan = |name: &str| {
            let found = interfaces.iter().find(|it| it.name == name).unwrap();
            found.vlan.as_ref().unwrap().id
        };
        (vlan("eth0"), vlan("eth1"), vlan("br0"))
    };
    let (first, second, bridge) = vlans().await;
    assert!(first != second && bridge == first);
    machine.apply(&on("eth1")).await.unwrap();
    assert_eq!(vlans().await, (first, second, second));
    assert_eq!(machine.plan(&on("eth1")).await.unwrap(), []);
    testbed.stop().await;
}

async fn fetch_disk(machine: &MachineHandle, name: &str) -> maas_client::BlockDevice {
    let disks = machine.get().await.unwrap().physicalblockdevice_set;
    disks.into_iter().find(|disk| disk.name == name).unwrap()
}

/// Returns a machine with two extra disks of the same model and size.
async fn machine_with_similar_disks(maas: &Client) -> MachineHandle {
    let machine = maas.machine(&maas.machines().find("node12").await.unwrap());
    for (name, serial) in [("sdc", "S-ONE"), ("sdd", "S-TWO")] {
        let options = CreateBlockDevice::new().model("M 1").serial(serial);
        let disks = maas.block_devices(machine.system_id());
        disks
            .create(name, 500_000_000_000, 512, &options)
            .await
            .unwrap();
    }
    machine
}

/// Swaps two disk names, as commissioning does when the kernel detects disks in another order.
async fn swap_disk_names(maas: &Client, machine: &MachineHandle) {
    let [one, two] = [
        fetch_disk(machine, "sdc").await.id,
        fetch_disk(machine, "sdd").await.id,
    ];
    let disks = maas.block_devices(machine.system_id());
    for (id, name) in [(one, "sdx"), (two, "sdc"), (one, "sdd")] {
        let options = UpdateBlockDevice::new().name(name);
        disks.update(id, &options).await.unwrap();
    }
}

#[tokio::test(start_paused = true)]
async fn disk_is_matched_by_hardware_identity_after_rename() {
    let (testbed, maas) = start_testbed().await;
    let machine = machine_with_similar_disks(&maas).await;
    let data = |disk: DiskDescription| {
        let disk = disk.filesystem(mounted_filesystem("xfs", "/srv"));
        MachineDescription::new().disks([disk])
    };
    // Device names are unstable, so `plan` warns and suggests a stable selector.
    let by_name = data(DiskDescription::new().name("sdc"));
    let planned = machine.plan(&by_name).await.unwrap();
    let doubts = &planned[0].found_by_name;
    assert!(
        doubts.len() == 1 && doubts[0].ends_with("use `serial: \"S-ONE\"`"),
        "{doubts:?}"
    );
    let by_serial = data(DiskDescription::new().name("data").serial("s-one "));
    let planned = machine.plan(&by_serial).await.unwrap();
    assert!(planned[0].name == "sdc" && planned[0].found_by_name.is_empty());
    machine.apply(&by_serial).await.unwrap();
    let described = machine.description().await.unwrap();
    swap_disk_names(&maas, &machine).await;
    assert_eq!(fetch_disk(&machine, "sdd").await.serial.unwrap(), "S-ONE");
    for description in [&by_serial, &described] {
        assert_eq!(machine.plan(description).await.unwrap(), []);
    }
    // The name now refers to a different disk.
    let error = machine.plan(&by_name).await.unwrap_err();
    assert!(error.message().contains("\"sdd\" and \"sdc\""), "{error}");

    // The description also applies to a similar machine whose disks have different serial numbers.
    let mut of_a_kind = described.clone();
    let disks = of_a_kind.disks.get_or_insert_default();
    disks.retain(|disk| disk.identity.is_some());
    for disk in disks.iter_mut() {
        disk.identity = disk.identity.take().map(|text| text.replace("s-", "t-"));
    }
    machine.plan(&of_a_kind).await.unwrap();
    // Planning fails if only some of the identified disks are missing.
    let mut half = of_a_kind;
    half.disks.as_mut().unwrap()[0]
        .identity
        .clone_from(&described.disks.unwrap().last().unwrap().identity);
    let error = machine.plan(&half).await.unwrap_err();
    assert!(
        error.message().contains("is no longer in the machine"),
        "{error}"
    );

    // Two disks with the same serial number are ambiguous.
    let disks = maas.block_devices(machine.system_id());
    let same = UpdateBlockDevice::new().serial("S-ONE");
    disks.update("sdc", &same).await.unwrap();
    let error = machine.plan(&by_serial).await.unwrap_err();
    assert!(
        error.message().contains("match the entry \"data\""),
        "{error}"
    );
    // They remain ambiguous even if another entry claims one of them first.
    let beside = by_serial.clone().disks([
        DiskDescription::new().name("sdc"),
        DiskDescription::new().name("data").serial("S-ONE"),
    ]);
    let error = machine.plan(&beside).await.unwrap_err();
    assert!(
        error.message().contains("match the entry \"data\""),
        "{error}"
    );
    testbed.stop().await;
}

fn lvm_description() -> MachineDescription {
    let volume = |name: &str, place: &str| {
        VolumeDescription::new()
            .name(name)
            .size(10_000_000_000)
            .filesystem(mounted_filesystem("ext4", place))
    };
    MachineDescription::new()
        .tags(["database"])
        .volume_groups([VolumeGroupDescription::new()
            .name("vg0")
            .devices(["sdb"])
            .volumes([volume("data", "/srv"), volume("log", "/var/log")])])
}

/// Two clients apply the same description concurrently. If either succeeds, the machine must end up matching it.
#[tokio::test(start_paused = true)]
async fn concurrent_applies_do_not_undo_each_other() {
    let (testbed, maas) = start_testbed().await;
    let wanted = lvm_description();
    let mut finished = 0;
    for seed in 0..30 {
        testbed.reset();
        let late = FaultKind::Delay { ms: 3 };
        let fault = Fault::new("*", "/MAAS/*", late).probability(0.4);
        testbed.faults().inject(fault);
        let program = |delay: u64| {
            let maas = client_with_key(&testbed, testbed.maas_api_key());
            let wanted = &wanted;
            async move {
                tokio::time::sleep(Duration::from_millis(delay)).await;
                let machine = maas.machines().find("node04").await.unwrap();
                maas.machine(&machine).apply(wanted).await
            }
        };
        let said = tokio::join!(program(0), program(seed % 10));
        testbed.faults().clear();
        let machine = maas.machine(&maas.machines().find("node04").await.unwrap());
        let missing = machine.plan(&wanted).await;
        if said.0.is_ok() || said.1.is_ok() {
            finished += 1;
            assert_eq!(missing.unwrap(), [], "round {seed}: {said:#?}");
        }
    }
    assert!(finished > 25, "{finished} rounds were finished");
    testbed.stop().await;
}

/// A failed apply rolls back its own steps and keeps changes by other processes.
#[tokio::test(start_paused = true)]
async fn rollback_preserves_changes_by_other_processes() {
    let (testbed, maas) = start_testbed().await;
    let machine = machine_with_similar_disks(&maas).await;
    let before = machine.get().await.unwrap();
    let wanted = lvm_description()
        .zone("zone-b")
        .disks([DiskDescription::new()
            .name("sdd")
            .partitions([PartitionDescription::new()])]);
    let refused = FaultKind::Status {
        status: 400,
        retry_after: None,
        body: None,
    };
    testbed
        .faults()
        .inject(Fault::new("POST", "*", refused).op("mount"));
    let late = FaultKind::Delay { ms: 200 };
    testbed
        .faults()
        .inject(Fault::new("POST", "*/volume-groups/", late).times(1));
    let others = async {
        let group = loop {
            let group = machine.get().await.unwrap().volume_groups.pop();
            if let Some(group) = group {
                break group.id;
            }
        };
        let groups = maas.volume_groups(machine.system_id());
        let size = CreateLogicalVolume::new().size(5_000_000_000);
        let made = groups.create_logical_volume(group, "theirs", &size).await;
        made.unwrap();
        let disks = maas.block_devices(machine.system_id());
        let plain = FormatOptions::new();
        disks.format("sdc", "xfs", &plain).await.unwrap();
        let update = MachineUpdate::new().pool("pool-b");
        machine.update(&update).await.unwrap();
    };
    let both = async { tokio::join!(machine.apply(&wanted), others) };
    let ended = tokio::time::timeout(Duration::from_secs(60), both).await;
    let (error, ()) = ended.unwrap();
    let error = error.unwrap_err();
    let after = machine.get().await.unwrap();
    let names = after.virtualblockdevice_set.iter();
    let names: Vec<_> = names.map(|volume| volume.name.as_str()).collect();
    assert!(names.contains(&"vg0-theirs"), "{names:?} {error}");
    assert_eq!(after.pool.unwrap().name, "pool-b", "{error}");
    assert_eq!(after.zone, before.zone, "{error}");
    assert_eq!(after.tag_names, before.tag_names, "{error}");
    assert!(
        fetch_disk(&machine, "sdc").await.filesystem.is_some(),
        "{error}"
    );
    assert!(
        fetch_disk(&machine, "sdd").await.partitions.is_empty(),
        "{error}"
    );
    let said = "rollback: the previous configuration was restored, except for changes by another process: ";
    assert!(error.to_string().contains(said), "{error}");
    testbed.stop().await;
}

/// A later MAAS version may remove a call. MAAS 4 lists the VM host endpoints in `maasserver/api/gone.py`.
#[tokio::test(start_paused = true)]
async fn removed_call_warns_on_last_supported_version_and_fails_on_later_versions() {
    let region = |version: &str| {
        let version = json!({ "version": version, "subversion": "", "capabilities": [] });
        let transport = RecordedTransport::new()
            .on("GET", "/MAAS/api/2.0/version/", 200, version.to_string())
            .on("GET", "/MAAS/api/2.0/vm-hosts/", 200, "[]");
        replay_client(transport)
    };
    let (said, heard) = std::sync::mpsc::channel();
    let say = move |message: &str| said.send(message.to_owned()).unwrap();
    let (last, gone) = (region("3.8.0"), region("4.0.0"));
    let ask = async {
        for _ in 0..2 {
            last.vm_hosts().list().await.unwrap();
        }
        gone.vm_hosts().list().await.unwrap_err()
    };
    let error = sdk_transport::warning::heard(say, ask).await;
    assert_eq!(error.kind(), maas_client::ErrorKind::Gone);
    let warnings: Vec<String> = heard.try_iter().collect();
    assert_eq!(warnings.len(), 1, "{warnings:?}");
    assert!(
        warnings[0].contains("not available after MAAS 3.8"),
        "{warnings:?}"
    );
}
