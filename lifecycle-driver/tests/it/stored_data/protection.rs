//! Two members that keep `sdb`. One has that disk hidden, and the other was deployed before its pool kept disks.

use super::fixture::read;
use crate::support::pools_fixture::{HOUR, PoolsFixture};
use crate::support::profiles_fixture::assert_contains;
use crate::support::stored_data::StoredPools;

fn assert_only_kept_disk_survived(lab: &PoolsFixture, hostname: &str) {
    let disks = lab.testbed.region().disks(hostname).unwrap();
    let survivors = disks.iter().filter(|it| it.survived).map(|it| &*it.name);
    assert_eq!(Vec::from_iter(survivors), ["sdb"], "{hostname}");
}

/// Deletes the pools without their document, and lets another user deploy the machines.
async fn assert_deletion_keeps_disks(lab: &PoolsFixture, stored: &StoredPools) {
    let settings = lab.maas.configuration();
    let set_erases = |erases: bool| settings.set("enable_disk_erasing_on_release", erases.into());
    set_erases(true).await.unwrap();
    assert_contains(lab.admin.delete("lab").await.unwrap_err(), &["would erase"]);
    assert_eq!(lab.count_requests("release"), 0);

    set_erases(false).await.unwrap();
    lab.admin.delete("lab").await.unwrap();
    for hostname in stored.hostnames() {
        let (region, system_id) = (lab.testbed.region(), lab.system_id(&hostname));
        region.allocate(&system_id, "user1", "").unwrap();
        region.deploy(&system_id, "jammy").unwrap();
        lab.testbed.clock().advance(HOUR).await;
        assert_only_kept_disk_survived(lab, &hostname);
    }
}

#[tokio::test]
async fn protected_members_are_up_to_date_and_keep_their_disks_in_an_update() {
    let stored: StoredPools = read("protected");
    let (lab, mut file) = (stored.load().await, stored.document());
    lab.admin.apply(&file).await.unwrap();
    assert_eq!(lab.count_requests("release"), 0);

    "ubuntu/noble".clone_into(&mut file.document.pools[0].image);
    lab.admin.apply(&file).await.unwrap();
    for hostname in stored.hostnames() {
        assert_only_kept_disk_survived(&lab, &hostname);
    }
}

#[tokio::test]
async fn stored_annotation_protects_disks_without_the_tag() {
    let stored: StoredPools = read("protected");
    let lab = stored.load().await;
    lab.maas.tags().delete("palette-maas_lab_db").await.unwrap();
    assert_deletion_keeps_disks(&lab, &stored).await;
}

#[tokio::test]
async fn stored_tag_comment_protects_disks_without_the_annotation() {
    let mut stored: StoredPools = read("protected");
    for machine in &mut stored.machines {
        machine
            .annotations
            .remove("palette-maas.protection")
            .unwrap();
    }
    assert_deletion_keeps_disks(&stored.load().await, &stored).await;
}
