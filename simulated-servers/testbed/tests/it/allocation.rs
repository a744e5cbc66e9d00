//! Storage and interface constraints in allocation requests.

use serde_json::json;

use crate::common::{MaasClient, start_paused_testbed};
use crate::hardware::machine::Machine;

#[tokio::test]
async fn data_disk_constraint_matches_only_unused_disks() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let allocate = "machines/?op=allocate";
    let form = "dry_run=true&name=node03&storage=root:50,data:400";
    let found = maas.post_json(allocate, form).await;
    assert!(found["constraints_by_type"]["storage"]["data"].is_array());

    let machine = Machine::new(&testbed, "node03");
    let partitions = "blockdevices/sdb/partitions/";
    let disk = machine.post(partitions, "size=10G").await;
    assert_eq!(maas.post_text(allocate, form).await.0, 409);
    let form = "dry_run=true&name=node03&storage=root:50,data:5(partition)";
    let found = maas.post_json(allocate, form).await;
    let partition = format!("partition:{}", disk["id"]);
    assert_eq!(
        found["constraints_by_type"]["storage"]["data"],
        json!([partition])
    );
}

#[tokio::test]
async fn verbose_allocation_lists_matches_for_every_machine() {
    let testbed = start_paused_testbed().await;
    let maas = MaasClient::new(&testbed);
    let form = "dry_run=true&verbose=true&storage=root:240&interfaces=nic:name=eth1";
    let machine = maas.post_json("machines/?op=allocate", form).await;
    let found = &machine["constraints_by_type"];
    let count = |field: &str| found[field].as_object().map(serde_json::Map::len);
    assert!(count("verbose_storage") > Some(1), "{found}");
    let of_card = found["verbose_interfaces"]["nic"].as_object();
    assert!(of_card.is_some_and(|of_card| of_card.len() > 30), "{found}");
    assert_eq!(found["interfaces"]["nic"].as_array().map(Vec::len), Some(1));
}
