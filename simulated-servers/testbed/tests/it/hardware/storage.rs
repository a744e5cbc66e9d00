//! Rules for disks, partitions and virtual devices from the forms and models of MAAS 3.7.3.

use reqwest::Method;
use serde_json::{Value, json};

use super::machine::{Machine, field_values};
use crate::common::start_paused_testbed;

const GB: u64 = 1_000_000_000;
const DELETE: Method = Method::DELETE;
const POST: Method = Method::POST;
const PUT: Method = Method::PUT;

/// Follows MAAS's `models/partition.py`, `models/partitiontable.py` and `models/signals/partitions.py`.
#[tokio::test]
async fn deleting_partitions_renumbers_the_rest_and_removes_an_empty_table() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node03");
    let partitions = "blockdevices/sdb/partitions/";
    let paths = async || {
        let shown = machine.get("blockdevices/sdb/").await["partitions"].clone();
        let paths = field_values(&shown, "path").into_iter();
        let numbers = paths.map(|path| {
            path.as_str()
                .expect("path")
                .replace("/dev/disk/by-dname/", "")
        });
        numbers.collect::<Vec<_>>()
    };
    // Without UEFI, partition 1 is reserved for the boot loader.
    for _ in 0..3 {
        machine.post(partitions, "size=10G").await;
    }
    assert_eq!(paths().await, ["sdb-part2", "sdb-part3", "sdb-part4"]);
    machine.delete("blockdevices/sdb/partition/sdb-part3").await;
    assert_eq!(paths().await, ["sdb-part2", "sdb-part3"]);
    machine
        .put("blockdevices/sdb/", "partition_table_type=MBR")
        .await;
    machine.post(partitions, "size=10G").await;
    assert_eq!(
        paths().await,
        ["sdb-part2", "sdb-part3", "sdb-part5"],
        "the fourth of an MBR holds the others"
    );
    for _ in 0..3 {
        machine.delete("blockdevices/sdb/partition/sdb-part2").await;
        if paths().await.len() == 1 {
            break;
        }
    }
    let last = paths().await.remove(0);
    machine
        .delete(&format!("blockdevices/sdb/partition/{last}"))
        .await;
    let disk = machine.get("blockdevices/sdb/").await;
    assert_eq!(
        (&disk["partition_table_type"], &disk["used_for"]),
        (&Value::Null, &json!("Unused"))
    );
    machine
        .post("blockdevices/sdb/?op=format", "fstype=ext4")
        .await;
}

/// Follows MAAS's `forms/__init__.py` `AddPartitionForm`, `models/partition.py`.
#[tokio::test]
async fn partitions_require_free_space_and_a_suitable_table_type() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    let partitions = "blockdevices/sdb/partitions/";
    machine.add_disk("sdc", 5000 * GB).await;
    machine
        .post("blockdevices/sdc/partitions/", "size=1G")
        .await;
    machine
        .put("blockdevices/sdc/", "partition_table_type=MBR")
        .await;
    machine
        .post(
            partitions,
            "size=499G&uuid=6f1c1a2e-5c5f-4a52-9d64-0f2d3f9f1f10",
        )
        .await;
    machine
        .assert_all_rejected(&[
            (
                POST,
                partitions,
                "size=4M",
                "greater than or equal to 4194304",
            ),
            (
                POST,
                partitions,
                "size=501G",
                "less than or equal to 500000000000",
            ),
            (
                POST,
                partitions,
                "size=2G",
                "not enough free space on the block device",
            ),
            (POST, partitions, "size=ten", "Enter a valid value."),
            (POST, partitions, "uuid=1234", "at least 32 characters"),
            (
                POST,
                "blockdevices/sdc/partitions/",
                "size=3000G",
                "the MBR 2TiB maximum",
            ),
        ])
        .await;
    let rest = machine.post("blockdevices/sdc/partitions/", "").await;
    assert_eq!(
        rest["size"],
        json!(2_199_019_061_248_u64),
        "as much as an MBR can"
    );
    machine.post(partitions, "").await;
    // A full disk gives a different error message than a disk with too little space.
    machine
        .assert_all_rejected(&[(POST, partitions, "", "greater than or equal to 4194304")])
        .await;
    // A partition can be formatted through another disk's path, but deleted only through its own disk.
    machine
        .post(
            "blockdevices/sdc/partition/sdb-part1?op=format",
            "fstype=xfs",
        )
        .await;
    machine
        .assert_all_rejected(&[(
            DELETE,
            "blockdevices/sdc/partition/sdb-part1",
            "",
            "Partition doesn't belong to the partition table",
        )])
        .await;
}

/// Follows MAAS's `models/filesystem.py` `clean`, `forms/filesystem.py`, `api/blockdevices.py`.
#[tokio::test]
async fn format_and_mount_requests_are_validated() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    machine.add_disk("sdc", 100 * GB).await;
    let (sdb, sdc) = ("blockdevices/sdb/", "blockdevices/sdc/");
    machine
        .post("blockdevices/sdb/?op=format", "fstype=ext4&label=data")
        .await;
    machine
        .post("blockdevices/sdc/?op=format", "fstype=swap")
        .await;
    let swap = machine
        .post("blockdevices/sdc/?op=mount", "mount_point=/swap")
        .await;
    assert_eq!(swap["filesystem"]["mount_point"], "none");
    let boot = "blockdevices/sda/partition/sda-part2";
    machine
        .assert_all_rejected(&[
            (
                POST,
                "blockdevices/sda/?op=format",
                "fstype=ext4",
                "with a partition table",
            ),
            (
                POST,
                &format!("{boot}?op=format"),
                "fstype=tmpfs",
                "Virtual filesystems must be mounted.",
            ),
            (
                POST,
                &format!("{sdb}?op=mount"),
                "mount_point=/",
                "Another filesystem is already mounted at /.",
            ),
            (
                POST,
                &format!("{sdb}?op=mount"),
                "mount_point=srv",
                "Enter a valid value.",
            ),
            (
                POST,
                &format!("{sdb}?op=mount"),
                "",
                "This field is required.",
            ),
            (
                POST,
                &format!("{sdb}?op=unmount"),
                "",
                "Filesystem is already unmounted.",
            ),
            (
                POST,
                &format!("{sdc}?op=unformat"),
                "",
                "Unmount the filesystem before unformatting the block device.",
            ),
            (
                POST,
                &format!("{boot}?op=unformat"),
                "",
                "Unmount the filesystem before unformatting the partition.",
            ),
            (
                POST,
                "blockdevices/sda/partitions/",
                "",
                "greater than or equal to 4194304",
            ),
        ])
        .await;
    let long = format!("mount_point=/{}", "x".repeat(255));
    machine
        .assert_all_rejected(&[(
            POST,
            &format!("{sdb}?op=mount"),
            &long,
            "at most 255 characters",
        )])
        .await;
}

/// `models/filesystem.py` `clean` and `models/node.py` `_create_acquired_filesystems`: allocation copies and validates
/// each file system.
#[tokio::test]
async fn file_system_directly_on_the_boot_disk_blocks_allocation() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    machine
        .post("blockdevices/sdb/?op=format", "fstype=ext4")
        .await;
    machine.post("blockdevices/sdb/?op=set_boot_disk", "").await;
    let words = "Cannot place filesystem directly on the boot disk.";
    machine
        .assert_all_rejected(&[(
            POST,
            "blockdevices/sdb/?op=mount",
            "mount_point=/srv",
            words,
        )])
        .await;
    let region = testbed.region();
    let id = region.machine_named("node01").expect("node01").system_id;
    let refusal = region.allocate(&id, "admin", "").expect_err("refused");
    assert!(refusal.message.contains(words), "{refusal}");
    machine.post("blockdevices/sdb/?op=unformat", "").await;
    region.allocate(&id, "admin", "").expect("allocated");
}

/// Follows MAAS's `forms/__init__.py` `CreateRaidForm` and `UpdateRaidForm`, `models/filesystemgroup.py`
/// `_validate_raid`.
#[tokio::test]
async fn raid_must_stay_valid_after_each_change() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    for name in ["sdc", "sdd", "sde"] {
        machine.add_disk(name, 100 * GB).await;
    }
    let two = "block_devices=sdc&block_devices=sdd";
    machine
        .assert_all_rejected(&[
            (
                POST,
                "raids/",
                "name=md0&level=raid-5&block_devices=sdc&block_devices=sdd",
                "at least 3 raid devices",
            ),
            (
                POST,
                "raids/",
                "name=md0&level=raid-0&block_devices=sdc&block_devices=sdd&spare_devices=sde",
                "no spares",
            ),
            (
                POST,
                "raids/",
                &format!("level=raid-1&{two}"),
                "This field cannot be blank.",
            ),
            (
                POST,
                "raids/",
                &format!("name=sdb&level=raid-1&{two}"),
                "Name already exists.",
            ),
            (
                POST,
                "raids/",
                "name=md0&level=raid-1&block_devices=sda&block_devices=sdb",
                "sda is not one of the available choices.",
            ),
        ])
        .await;
    let raid = machine
        .post("raids/", &format!("name=md0&level=raid-1&{two}"))
        .await;
    let path = format!("raid/{}/", raid["id"]);
    machine
        .assert_all_rejected(&[
            // A single call cannot replace a disk.
            (
                PUT,
                &path,
                "remove_block_devices=sdd&add_block_devices=sde",
                "at least 2 raid devices",
            ),
            (
                DELETE,
                "blockdevices/sdc/",
                "",
                "Cannot delete block device because its part of a RAID.",
            ),
            (
                POST,
                "blockdevices/sdc/?op=format",
                "fstype=ext4",
                "has a filesystem type of raid.",
            ),
            (
                POST,
                "blockdevices/sdc/?op=unformat",
                "",
                "Remove block device from RAID before",
            ),
            (
                PUT,
                "blockdevices/md0/",
                "size=50G",
                "Size cannot be changed on this device.",
            ),
        ])
        .await;
    machine.put(&path, "add_block_devices=sde").await;
    let changed = machine.put(&path, "remove_block_devices=sdd").await;
    assert_eq!(field_values(&changed["devices"], "name"), ["sdc", "sde"]);
    // Renaming the block device also renames its RAID.
    machine.put("blockdevices/md0/", "name=md7").await;
    assert_eq!(machine.get(&path).await["name"], "md7");
    machine.delete("blockdevices/md7/").await;
    assert_eq!(machine.get("raids/").await, json!([]));
    assert_eq!(machine.get("blockdevices/sdc/").await["used_for"], "Unused");
}

/// Follows MAAS's `forms/__init__.py` `CreateVolumeGroupForm` and `CreateLogicalVolumeForm`,
/// `models/filesystemgroup.py`, `models/virtualblockdevice.py`.
#[tokio::test]
async fn volume_group_must_have_room_for_its_logical_volumes() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    for name in ["sdc", "sdd"] {
        machine.add_disk(name, 100 * GB).await;
    }
    let group = machine
        .post(
            "volume-groups/",
            "name=vg0&block_devices=sdc&block_devices=sdd",
        )
        .await;
    let path = format!("volume-groups/{}/", group["id"]);
    let create = format!("{path}?op=create_logical_volume");
    machine.post(&create, "name=lv0&size=150G").await;
    machine
        .assert_all_rejected(&[
            (
                POST,
                &create,
                "name=lv1&size=1M",
                "greater than or equal to 4194304",
            ),
            (POST, &create, "name=lv1&size=100G", "less than or equal to"),
            (POST, &create, "name=sdb&size=1G", "Name already exists."),
            (POST, &create, "size=1G", "This field is required."),
            (
                PUT,
                &path,
                "remove_block_devices=sdd",
                "cannot be smaller than its logical volumes",
            ),
            (
                PUT,
                "blockdevices/sdc/",
                "size=20G",
                "cannot be smaller than its logical volumes",
            ),
            (
                PUT,
                "blockdevices/lv0/",
                "size=300G",
                "There is not enough free space (300.0 GB) on volume group vg0.",
            ),
            (
                POST,
                "blockdevices/lv0/partitions/",
                "",
                "Cannot create a partition table on a logical volume.",
            ),
            (
                DELETE,
                &path,
                "",
                "This volume group has logical volumes; it cannot be deleted.",
            ),
        ])
        .await;
    // The delete error is plain text, not a list of form errors.
    let message = "This volume group has logical volumes; it cannot be deleted.";
    let answer = machine.send(DELETE, &path, "").await;
    assert_eq!(answer, (400, message.into()));
    machine.put("blockdevices/lv0/", "size=90G").await;
    machine.put(&path, "remove_block_devices=sdd").await;
    machine.delete("blockdevices/lv0/").await;
    machine
        .assert_all_rejected(&[(
            PUT,
            &path,
            "remove_block_devices=sdc",
            "At least one filesystem must have been added.",
        )])
        .await;
    machine.delete(&path).await;
}

/// `models/blockdevice.py` `delete`: MAAS checks only the disk itself, not its partitions.
#[tokio::test]
async fn deleting_a_disk_deletes_the_volume_group_on_its_partition() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    machine.post("blockdevices/sdb/partitions/", "").await;
    let group = machine
        .post("volume-groups/", "name=vg0&partitions=sdb-part1")
        .await;
    let create = format!("volume-group/{}/?op=create_logical_volume", group["id"]);
    machine.post(&create, "name=lv0").await;
    machine
        .assert_all_rejected(&[(
            DELETE,
            "blockdevices/sdb/partition/sdb-part1",
            "",
            "part of a volume group",
        )])
        .await;
    machine.delete("blockdevices/sdb/").await;
    assert_eq!(machine.get("volume-groups/").await, json!([]));
    let left = machine.get("blockdevices/").await;
    assert_eq!(
        field_values(&left, "name"),
        ["sda", "vg0-lv0"],
        "a volume on nothing"
    );
}

/// Follows MAAS's `forms/__init__.py` `CreateCacheSetForm` and `CreateBcacheForm`, `models/filesystemgroup.py`
/// `_validate_bcache`.
#[tokio::test]
async fn bcache_requires_one_backing_device_and_one_cache_device() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    for name in ["sdc", "sdd"] {
        machine.add_disk(name, 100 * GB).await;
    }
    machine.post("blockdevices/sdd/partitions/", "").await;
    machine.post("bcache-cache-sets/", "cache_device=sdc").await;
    machine
        .post("volume-groups/", "name=vg0&partitions=sdd-part1")
        .await;
    let group = machine.get("volume-groups/").await[0]["id"].clone();
    machine
        .post(
            &format!("volume-group/{group}/?op=create_logical_volume"),
            "name=lv0",
        )
        .await;
    let bcache = "name=bcache0&cache_set=cache0&cache_mode=writeback";
    machine
        .assert_all_rejected(&[
            (
                POST,
                "bcaches/",
                bcache,
                "Either backing_device or backing_partition must be specified.",
            ),
            (
                POST,
                "bcaches/",
                &format!("{bcache}&backing_device=lv0"),
                "cannot use a logical volume",
            ),
            (
                POST,
                "bcaches/",
                "cache_set=cache0&cache_mode=writeback&backing_device=sdb",
                "This field cannot be blank.",
            ),
        ])
        .await;
    // MAAS would create a cache partition on the boot disk, which conflicts with the old cache device.
    for _ in 0..2 {
        let first = "blockdevices/sda/partition/sda-part1";
        machine.delete(first).await;
    }
    machine
        .assert_all_rejected(&[(
            PUT,
            "bcache-cache-set/cache0/",
            "cache_device=sda",
            "Only one of partition, block device can be specified.",
        )])
        .await;
    let made = machine
        .post("bcaches/", &format!("{bcache}&backing_device=sdb"))
        .await;
    machine
        .assert_all_rejected(&[
            (DELETE, "bcache-cache-set/cache0/", "", "currently in use"),
            (
                POST,
                "blockdevices/bcache0/partitions/",
                "",
                "Cannot create a partition table on a Bcache volume.",
            ),
        ])
        .await;
    machine.delete(&format!("bcache/{}/", made["id"])).await;
    // Unformatting a cache device deletes its cache set.
    machine.post("blockdevices/sdc/?op=unformat", "").await;
    assert_eq!(machine.get("bcache-cache-sets/").await, json!([]));
}

/// `api/blockdevices.py`, `api/partitions.py`, `api/volume_groups.py`: MAAS looks up the object before it checks the
/// status. Changes need Ready, but file system changes also allow Allocated.
#[tokio::test]
async fn machine_status_restricts_storage_changes() {
    let testbed = start_paused_testbed().await;
    let machine = Machine::new(&testbed, "node01");
    machine.post("blockdevices/sdb/partitions/", "").await;
    let region = testbed.region();
    let id = region.machine_named("node01").expect("node01").system_id;
    region.allocate(&id, "admin", "").expect("allocated");
    for (method, path, status, words) in [
        (
            POST,
            "blockdevices/sdb/partitions/",
            409,
            "because the node is not Ready.",
        ),
        (
            DELETE,
            "blockdevices/sdb/partition/sdb-part1",
            409,
            "because the node is not Ready.",
        ),
        (
            DELETE,
            "blockdevices/sdb/",
            409,
            "because the machine is not Ready.",
        ),
        (
            POST,
            "raids/",
            409,
            "Cannot create RAID because the machine is not Ready.",
        ),
        (
            POST,
            "bcache-cache-sets/",
            409,
            "Cannot create cache set because the node is not Ready.",
        ),
        (DELETE, "blockdevices/sdx/", 404, "No BlockDevice matches"),
        (
            POST,
            "blockdevices/sdb/partition/sdb-part9?op=mount",
            404,
            "",
        ),
    ] {
        machine
            .assert_rejected(method, path, "", status, words)
            .await;
    }
    let partition = "blockdevices/sdb/partition/sdb-part1";
    machine
        .post(&format!("{partition}?op=format"), "fstype=ext4")
        .await;
    machine
        .post(&format!("{partition}?op=mount"), "mount_point=/srv")
        .await;
}
