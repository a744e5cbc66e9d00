//! Tests access to child resources through a handle.

use maas_client::CreateVlan;

use crate::operations::start_testbed;

#[tokio::test(start_paused = true)]
async fn child_accessor_lists_resources_and_exposes_their_calls() {
    let (testbed, maas) = start_testbed().await;
    let machine = maas.machine(&maas.machines().find("node02").await.unwrap());
    let (cards, disks) = tokio::try_join!(machine.interfaces(), machine.block_devices()).unwrap();
    let card = machine.interfaces().get(&*cards[0].name).await.unwrap();
    let disk = machine.block_devices().get(disks[0].id).await.unwrap();
    assert_eq!((card.id, disk.id), (cards[0].id, disks[0].id));

    let fabric = card.vlan.unwrap().fabric_id;
    let vlans = maas.fabric(fabric).vlans();
    let made = vlans.create(220, &CreateVlan::new()).await.unwrap();
    let all = vlans.await.unwrap();
    assert!(all.iter().any(|vlan| vlan.id == made.id));
    testbed.stop().await;
}
