//! The settings that a description states, omits or spells in another tool's way.

use std::collections::BTreeMap;
use std::sync::{Arc, Mutex};

use maas_client::{
    Client, CreatePhysical, Error, ErrorKind, FabricOptions, MachineDescription, UpdateInterface,
};
use sdk_transport::Environment;
use sdk_transport::warning::heard;
use serde_json::{Value, json};
use testbed::{Fault, FaultKind};

use crate::common::recordings_dir;
use crate::operations::start_testbed;

const MACHINE: &str = "node02";

/// Applies a description, and checks that no step is left.
async fn apply(client: &Client, description: Value) -> Result<Vec<String>, Error> {
    let description: MachineDescription = serde_json::from_value(description).unwrap();
    let machine = client.machine(MACHINE);
    let steps = machine.apply(&description).await?;
    assert_eq!(machine.plan(&description).await?, []);
    Ok(steps)
}

async fn describe(client: &Client) -> Value {
    client.machine(MACHINE).describe().await.unwrap().into()
}

#[tokio::test(start_paused = true)]
async fn recreated_bond_and_its_children_keep_what_the_description_omits() {
    let (_testbed, client) = start_testbed().await;
    let link = json!({"mode": "auto", "subnet": "10.10.0.0/24", "default_gateway": true});
    let bond = json!({
        "name": "bond0", "parents": ["eth0", "eth1"], "mode": "802.3ad", "xmit_hash_policy": "layer3+4",
        "lacp_rate": "fast", "updelay": 200, "tags": ["uplink"], "mac_address": "02:00:00:00:00:07",
    });
    let bridge = json!({"name": "br0", "parent": "bond0", "kind": "ovs", "stp": true, "fd": 4, "links": [link]});
    apply(&client, json!({"bonds": [bond], "bridges": [bridge]}))
        .await
        .unwrap();

    let interfaces = client.interfaces(MACHINE);
    let nic = CreatePhysical::new().name("eth2").vlan(5001);
    interfaces
        .create_physical("52:54:00:aa:00:03", &nic)
        .await
        .unwrap();
    let mut expected = describe(&client).await;
    assert_eq!(expected["bonds"][0]["xmit_hash_policy"], "layer3+4");
    assert_eq!(expected["bridges"][0]["links"], json!([link]));

    let parents = json!(["eth0", "eth1", "eth2"]);
    let larger = json!({"bonds": [{"name": "bond0", "parents": parents}], "bridges": [{"name": "br0", "parent": "bond0"}]});
    let steps = apply(&client, larger).await.unwrap();
    assert!(steps.contains(&"delete bond0".to_owned()), "{steps:?}");

    expected["bonds"][0]["parents"] = parents;
    let described = describe(&client).await;
    assert_eq!(described["bonds"], expected["bonds"]);
    assert_eq!(described["bridges"], expected["bridges"]);
    let bond = interfaces.get("bond0").await.unwrap();
    assert_eq!(bond.mac_address.as_deref(), Some("02:00:00:00:00:07"));
}

#[tokio::test(start_paused = true)]
async fn changed_parameter_does_not_recreate_the_bond() {
    let (_testbed, client) = start_testbed().await;
    let bond = |miimon: u32| json!({"bonds": [{"name": "bond0", "parents": ["eth0", "eth1"], "miimon": miimon}]});
    apply(&client, bond(100)).await.unwrap();
    let update = UpdateInterface::new().bond_downdelay(300_u32);
    client
        .interfaces(MACHINE)
        .update("bond0", &update)
        .await
        .unwrap();

    assert_eq!(
        apply(&client, bond(50)).await.unwrap(),
        ["set on bond0: miimon 50"]
    );
    assert_eq!(describe(&client).await["bonds"][0]["downdelay"], 300);
}

#[tokio::test(start_paused = true)]
async fn recreated_devices_keep_their_filesystems_cache_modes_and_tags() {
    let (_testbed, client) = start_testbed().await;
    let filesystem = json!({"fstype": "xfs", "label": "data", "mount_point": "/srv", "mount_options": "noatime"});
    let layout = |size: &str| {
        json!({
            "disks": [{"name": "sdb", "partitions": [{"size": "2G"}, {"size": size}]}],
            "bcaches": [{"name": "fast", "cache_device": "sdb-part1", "backing_device": "sdb-part2"}],
        })
    };
    let mut first = layout("10G");
    first["bcaches"][0]["cache_mode"] = "writearound".into();
    first["bcaches"][0]["filesystem"] = filesystem.clone();
    apply(&client, first).await.unwrap();
    let devices = client.block_devices(MACHINE);
    devices.add_tag("fast", "database").await.unwrap();

    let steps = apply(&client, layout("20G")).await.unwrap();
    assert!(steps.contains(&"delete fast".to_owned()), "{steps:?}");
    let bcache = &describe(&client).await["bcaches"][0];
    assert_eq!(bcache["cache_mode"], "writearound");
    assert_eq!(bcache["filesystem"], filesystem);
    assert_eq!(devices.get("fast").await.unwrap().tags, ["database"]);
}

#[tokio::test(start_paused = true)]
async fn spellings_of_maas_and_terraform_are_accepted() {
    for level in [json!("1"), json!(1), json!("RAID-1")] {
        let (_testbed, client) = start_testbed().await;
        let description = json!({
            "interfaces": [{"name": "eth0", "links": [{"mode": "AUTO", "subnet": "10.10.0.0/24"}]}],
            "disks": [{"name": "sdb", "partitions": [{"size": "500M"}, {"size": "500M"}]}],
            "raids": [{"name": "md0", "level": level, "devices": ["sdb-part1", "sdb-part2"]}],
        });
        apply(&client, description).await.unwrap();
        assert_eq!(describe(&client).await["raids"][0]["level"], "raid-1");
    }
}

#[tokio::test(start_paused = true)]
async fn plan_rejects_every_unknown_value() {
    let (_testbed, client) = start_testbed().await;
    let bond =
        |field: &str| json!({"bonds": [{"name": "bond0", "parents": ["eth0"], field: "other"}]});
    for description in [
        json!({"interfaces": [{"name": "eth0", "links": [{"mode": "other", "subnet": "10.10.0.0/24"}]}]}),
        json!({"raids": [{"name": "md0", "level": "other", "devices": ["sda", "sdb"]}]}),
        json!({"bcaches": [{"name": "b", "backing_device": "sda", "cache_device": "sdb", "cache_mode": "other"}]}),
        json!({"bridges": [{"name": "br0", "parent": "eth0", "kind": "other"}]}),
        bond("mode"),
        bond("lacp_rate"),
        bond("xmit_hash_policy"),
    ] {
        let description = serde_json::from_value(description).unwrap();
        let error = client
            .machine(MACHINE)
            .plan(&description)
            .await
            .unwrap_err();
        assert!(error.message().ends_with("\"other\""), "{error}");
        assert!(error.hint().unwrap().starts_with("use one of"), "{error}");
    }
}

#[tokio::test(start_paused = true)]
async fn power_password_is_read_from_the_environment_before_any_write() {
    for reference in [json!("env:BMC"), json!({"env": "BMC"})] {
        let (_testbed, client) = start_testbed().await;
        let description =
            json!({"description": "changed", "power_parameters": {"power_pass": reference}});

        let unset =
            Environment::new(BTreeMap::new()).during(Box::pin(apply(&client, description.clone())));
        assert_eq!(unset.await.unwrap_err().kind(), ErrorKind::InvalidInput);
        assert_ne!(describe(&client).await["description"], "changed");

        let variables = BTreeMap::from([("BMC".to_owned(), "example-value".to_owned())]);
        Environment::new(variables)
            .during(Box::pin(apply(&client, description)))
            .await
            .unwrap();
        let stored = client.machine(MACHINE).power_parameters().await.unwrap();
        assert_eq!(stored.expose("power_pass"), Some("example-value"));
    }
}

#[tokio::test(start_paused = true)]
async fn rollback_leaves_no_mtu_on_interfaces_that_had_none() {
    let (testbed, client) = start_testbed().await;
    apply(
        &client,
        json!({"bonds": [{"name": "bond0", "parents": ["eth0", "eth1"]}]}),
    )
    .await
    .unwrap();
    let before = describe(&client).await;
    assert_eq!(before["bonds"][0]["mtu"], Value::Null);

    for mode in [Value::Null, "802.3ad".into()] {
        testbed
            .faults()
            .inject(Fault::new("POST", "/MAAS/api/2.0/tags/", FaultKind::Refuse).times(1));
        let changed =
            json!({"bonds": [{"name": "bond0", "mode": mode, "mtu": 9000}], "tags": ["new"]});
        apply(&client, changed).await.unwrap_err();
        assert_eq!(describe(&client).await, before);
    }

    let error = apply(&client, json!({"bonds": [{"name": "bond0", "mtu": 0}]}))
        .await
        .unwrap_err();
    assert!(error.message().contains("at least 552"), "{error}");
}

#[tokio::test(start_paused = true)]
async fn existing_device_needs_only_its_name_and_the_change() {
    let (_testbed, client) = start_testbed().await;
    let partition = json!({"size": "10G"});
    let filesystem = json!({"fstype": "ext4", "label": "data", "mount_point": "/srv"});
    let layout = json!({
        "disks": [{"name": "sdb", "partitions": vec![partition; 4]}],
        "raids": [{"name": "md0", "level": 1, "devices": ["sdb-part1", "sdb-part2"]}],
        "bcaches": [{"name": "bc", "backing_device": "sdb-part3", "cache_device": "sdb-part4"}],
        "volume_groups": [{"name": "vg", "devices": ["bc"], "volumes": [{"name": "lv", "size": "1G", "filesystem": filesystem}]}],
        "bonds": [{"name": "bond0", "parents": ["eth0", "eth1"]}],
        "bridges": [{"name": "br0", "parent": "bond0"}],
    });
    apply(&client, layout).await.unwrap();

    let volume = json!({"name": "lv", "size": "1G", "filesystem": {"fstype": "xfs"}});
    let changes = json!({
        "raids": [{"name": "md0", "level": 1, "filesystem": {"fstype": "ext4"}}],
        "bcaches": [{"name": "bc", "cache_mode": "writearound"}],
        "volume_groups": [{"name": "vg", "volumes": [volume]}],
        "bonds": [{"name": "bond0", "updelay": 200}],
        "bridges": [{"name": "br0", "stp": true}],
    });
    let steps = apply(&client, changes).await.unwrap();
    assert!(
        steps.iter().all(|step| !step.starts_with("delete")),
        "{steps:?}"
    );

    let described = describe(&client).await;
    assert_eq!(described["bcaches"][0]["cache_mode"], "writearound");
    assert_eq!(
        described["volume_groups"][0]["volumes"][0]["filesystem"],
        json!({"fstype": "xfs", "label": "data", "mount_point": "/srv"})
    );

    for (section, field) in [("bonds", "`parents`"), ("volume_groups", "`devices`")] {
        let error = apply(&client, json!({section: [{"name": "other"}]}))
            .await
            .unwrap_err();
        assert!(error.message().contains(field), "{error}");
    }
}

#[tokio::test(start_paused = true)]
async fn simulator_refuses_a_vlan_tag_out_of_range_as_maas_does() {
    let file = recordings_dir().join("maas-3.7.3-layouts/008-vlan-by-a-vid-out-of-range.json");
    let recorded: Value = serde_json::from_slice(&std::fs::read(file).unwrap()).unwrap();

    let (_testbed, client) = start_testbed().await;
    let error = client.vlans(0).get(5007).await.unwrap_err();
    assert_eq!(error.kind(), ErrorKind::BadRequest);
    let text = recorded["response"]["text"].as_str().unwrap();
    assert!(text.starts_with(error.message()), "{error}");
}

#[tokio::test(start_paused = true)]
async fn rollback_restores_the_tags_of_recreated_devices() {
    let (testbed, client) = start_testbed().await;
    let layout = |size: &str| {
        json!({
            "disks": [{"name": "sdb", "partitions": [{"size": size}]}],
            "volume_groups": [{"name": "vg", "devices": ["sdb-part1"], "volumes": [{"name": "lv", "size": "1G"}]}],
        })
    };
    apply(&client, layout("10G")).await.unwrap();
    let devices = client.block_devices(MACHINE);
    devices.add_tag("vg-lv", "logs").await.unwrap();
    let partitions = client.partitions(MACHINE, "sdb");
    let partition = partitions.list().await.unwrap()[0].id;
    partitions.add_tag(partition, "data").await.unwrap();

    testbed
        .faults()
        .inject(Fault::new("POST", "/MAAS/api/2.0/tags/", FaultKind::Refuse).times(1));
    let mut larger = layout("20G");
    larger["tags"] = json!(["new"]);
    let error = apply(&client, larger).await.unwrap_err();

    assert!(error.to_string().contains("was restored"), "{error}");
    assert_eq!(devices.get("vg-lv").await.unwrap().tags, ["logs"]);
    assert_eq!(partitions.list().await.unwrap()[0].tags, ["data"]);
}

#[tokio::test(start_paused = true)]
async fn volume_without_a_size_grows_only_if_it_fills_its_group() {
    let (_testbed, client) = start_testbed().await;
    let layout = |devices: &[&str], volumes: Value| {
        json!({
            "disks": [{"name": "sdb", "partitions": vec![json!({"size": "10G"}); 2]}],
            "volume_groups": [{"name": "vg", "devices": devices, "volumes": volumes}],
        })
    };
    let devices = client.block_devices(MACHINE);
    let gigabytes = async |name: &str| {
        devices
            .get(name)
            .await
            .unwrap()
            .size
            .div_ceil(1_000_000_000)
    };

    let sized = json!([{"name": "logs", "size": "2G"}]);
    apply(&client, layout(&["sdb-part1"], sized)).await.unwrap();
    let without_size = layout(&["sdb-part1"], json!([{"name": "logs"}]));
    assert!(apply(&client, without_size).await.unwrap().is_empty());

    let both = json!([{"name": "logs"}, {"name": "data"}]);
    apply(&client, layout(&["sdb-part1"], both.clone()))
        .await
        .unwrap();
    assert_eq!(gigabytes("vg-data").await, 8);

    apply(&client, layout(&["sdb-part1", "sdb-part2"], both))
        .await
        .unwrap();
    assert_eq!(gigabytes("vg-logs").await, 2);
    assert_eq!(gigabytes("vg-data").await, 18);
}

#[tokio::test(start_paused = true)]
async fn filesystem_with_a_new_type_and_mount_point_inherits_no_label() {
    let (_testbed, client) = start_testbed().await;
    for filesystem in [
        json!({"fstype": "fat32", "label": "efi", "mount_point": "/mnt"}),
        json!({"fstype": "ext4", "mount_point": "/srv"}),
    ] {
        let disk = json!({"name": "sdb", "filesystem": filesystem});
        apply(&client, json!({"disks": [disk]})).await.unwrap();
        assert_eq!(
            describe(&client).await["disks"][1]["filesystem"],
            filesystem
        );
    }
}

#[tokio::test(start_paused = true)]
async fn new_bond_mode_keeps_the_vlan_interfaces_of_the_bond() {
    let (_testbed, client) = start_testbed().await;
    let layout = json!({
        "bonds": [{"name": "bond0", "parents": ["eth0", "eth1"], "mode": "802.3ad", "updelay": 200}],
        "vlans": [{"parent": "bond0", "vlan": 10}],
    });
    apply(&client, layout).await.unwrap();
    let mut expected = describe(&client).await;

    let change = json!({"bonds": [{"name": "bond0", "mode": "active-backup"}]});
    let steps = apply(&client, change).await.unwrap();

    assert_eq!(steps, ["set the mode of bond0 to active-backup"]);
    expected["bonds"][0]["mode"] = "active-backup".into();
    assert_eq!(describe(&client).await, expected);
}

#[tokio::test(start_paused = true)]
async fn description_names_the_fabric_of_a_nic_without_a_subnet() {
    let (_testbed, client) = start_testbed().await;
    let fabric = FabricOptions::new().name("fast");
    client.fabrics().create(&fabric).await.unwrap();
    let nic = |fabric: &str| json!({"interfaces": [{"name": "eth1", "fabric": fabric}]});
    apply(&client, nic("fast")).await.unwrap();
    let described = describe(&client).await;
    assert_eq!(described["interfaces"][1]["fabric"], "fast");

    apply(&client, nic("fabric-lab")).await.unwrap();
    let steps = apply(&client, described).await.unwrap();
    assert_eq!(steps, ["move eth1 to VLAN fast/0"]);

    let error = apply(&client, nic("slow")).await.unwrap_err();
    assert!(error.hint().unwrap().contains("0 in fast"), "{error}");
}

#[tokio::test(start_paused = true)]
async fn new_mount_point_keeps_the_mount_options() {
    let (_testbed, client) = start_testbed().await;
    let layout = |filesystem: Value| json!({"disks": [{"name": "sdb", "filesystem": filesystem}]});
    let first = json!({"fstype": "xfs", "mount_point": "/a", "mount_options": "nodev"});
    apply(&client, layout(first)).await.unwrap();

    let moved = layout(json!({"fstype": "xfs", "mount_point": "/b"}));
    let description = serde_json::from_value(moved.clone()).unwrap();
    let plan = client.machine(MACHINE).plan(&description).await.unwrap();
    assert_eq!(plan[0].wanted.as_deref(), Some("disk, xfs at /b (nodev)"));

    apply(&client, moved).await.unwrap();
    let described = describe(&client).await;
    assert_eq!(
        described["disks"][1]["filesystem"]["mount_options"],
        "nodev"
    );
}

#[tokio::test(start_paused = true)]
async fn exported_description_turns_spanning_tree_off_again() {
    let (_testbed, client) = start_testbed().await;
    let bridge = |stp: bool| json!({"bridges": [{"name": "br0", "parent": "eth0", "stp": stp}]});
    apply(&client, bridge(false)).await.unwrap();
    let described = describe(&client).await;

    apply(&client, bridge(true)).await.unwrap();
    let steps = apply(&client, described).await.unwrap();

    assert_eq!(steps, ["set on br0: stp false"]);
}

#[tokio::test(start_paused = true)]
async fn recreation_warns_that_an_interruption_loses_omitted_settings() {
    let (_testbed, client) = start_testbed().await;
    let bond = |parents: &[&str]| json!({"bonds": [{"name": "bond0", "parents": parents}]});
    let disk = |partition: Value| json!({"disks": [{"name": "sdb", "partitions": [partition]}]});
    let filesystem = json!({"fstype": "xfs", "mount_point": "/srv"});

    for (description, is_at_risk) in [
        (bond(&["eth0"]), false),
        (bond(&["eth0", "eth1"]), true),
        (disk(json!({"size": "1G", "filesystem": filesystem})), false),
        (disk(json!({"size": "2G", "filesystem": filesystem})), false),
        (disk(json!({"size": "3G"})), true),
    ] {
        let warnings = Arc::new(Mutex::new(String::new()));
        let sink = Arc::clone(&warnings);
        let listener = move |text: &str| sink.lock().unwrap().push_str(text);
        heard(listener, apply(&client, description)).await.unwrap();

        let warnings = warnings.lock().unwrap();
        assert_eq!(warnings.contains("recreates"), is_at_risk, "{warnings}");
    }
}

#[tokio::test(start_paused = true)]
async fn description_for_several_machines_accepts_vlan_names() {
    let (_testbed, client) = start_testbed().await;
    let filter = maas_client::MachineFilter::new().hostname(MACHINE);
    let description = json!({
        "interfaces": [{"name": "eth1", "vlan": "fabric-lab/0"}],
        "vlans": [{"parent": "eth0", "vlan": "fabric-lab/10"}],
    });
    let description = description.as_object().unwrap();
    let machines = client.machines();

    let applied = machines.apply_each(&filter, description).await.unwrap();
    assert_eq!(
        applied[0].steps,
        [
            "move eth1 to VLAN fabric-lab/0",
            "create eth0.10: VLAN 10 on eth0"
        ]
    );

    let planned = machines.plan_each(&filter, description).await.unwrap();
    assert_eq!((&planned[0].code, planned[0].differences.len()), (&None, 0));
}
